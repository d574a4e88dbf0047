package dev.stationmaster.desktop.feature.connect;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/// The files for Prometheus and Grafana that ship with the product.
public enum MonitoringFile {
    ALERT_RULES("stationmaster-alerts.yml"),
    DASHBOARD("stationmaster-dashboard.json");

    private final String fileName;

    MonitoringFile(String fileName) {
        this.fileName = fileName;
    }

    public String fileName() {
        return fileName;
    }

    public String read() {
        String resource = "/monitoring/" + fileName;
        try (InputStream in = Objects.requireNonNull(MonitoringFile.class.getResourceAsStream(resource), resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read " + resource, e);
        }
    }
}
