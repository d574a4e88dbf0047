package dev.stationmaster.gateway.export;

import dev.stationmaster.engine.metrics.registry.MetricsRegistry;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.watch.Picture;
import io.micrometer.core.instrument.Tags;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// The samples of `memphis_problems` in successive scrapes.
public final class MetricsDisplay {
    private final MetricsCollector collector =
            new MetricsCollector(new MetricsRegistry(Optional.empty(), "test"), MetricsSettings.DEFAULT, Tags.empty());

    public List<String> scrape(Picture picture, AttentionView view) throws IOException {
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        collector.writePage(
                new ClusterReading(
                        picture, new DatabaseProbe.Reading(true, Optional.empty()), List.of(), Optional.of(view)),
                page);
        return page.toString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> line.startsWith("memphis_problems{"))
                .toList();
    }
}
