package dev.stationmaster.desktop.drill;

import dev.stationmaster.gateway.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;

/// The reports in `drills` of a data directory: a JSON file and an SVG picture for each.
public record DrillReports(Path data) {
    private static final int LISTED_MAX = 50;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    /// Without an extension.
    public static String fileName(DrillReport report) {
        return TIME.format(Instant.ofEpochMilli(report.startedAtMillis())) + "-"
                + report.drill().id();
    }

    public static String json(DrillReport report) {
        return Json.mapper().writerWithDefaultPrettyPrinter().writeValueAsString(report);
    }

    public Path file(DrillReport report, String extension) {
        return directory().resolve(fileName(report) + "." + extension);
    }

    public void save(DrillReport report) throws IOException {
        Files.createDirectories(directory());
        Files.writeString(file(report, "json"), json(report));
        Files.writeString(file(report, "svg"), DrillChart.svg(report));
    }

    /// The newest reports first, without files that are not a complete report.
    public List<DrillReport> list() throws IOException {
        if (!Files.isDirectory(directory())) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory())) {
            return files.filter(file -> file.toString().endsWith(".json"))
                    .sorted(Comparator.reverseOrder())
                    .flatMap(file -> read(file).stream())
                    .limit(LISTED_MAX)
                    .toList();
        }
    }

    private static Optional<DrillReport> read(Path file) {
        try {
            return Optional.ofNullable(Json.mapper().readValue(file, DrillReport.class))
                    .filter(report -> report.drill() != null && report.outcome() != null)
                    .filter(report -> report.samples() != null && report.events() != null);
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    private Path directory() {
        return data.resolve("drills");
    }
}
