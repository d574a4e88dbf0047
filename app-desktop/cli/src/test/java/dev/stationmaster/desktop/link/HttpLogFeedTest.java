package dev.stationmaster.desktop.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.desktop.logs.LogFeed;
import dev.stationmaster.desktop.logs.LogFilter;
import dev.stationmaster.desktop.logs.LogRecord;
import dev.stationmaster.gateway.compat.LogsForm;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HttpLogFeedTest {
    private final List<LogsForm.Entry> stored = new ArrayList<>();
    private final LogFeed feed = new HttpLogFeed(
            LogFilter.ALL,
            (_, sequenceMax) -> stored.stream()
                    .filter(entry -> entry.messageSeq() <= sequenceMax)
                    .sorted(Comparator.comparingLong(LogsForm.Entry::messageSeq).reversed())
                    .limit(100)
                    .toList());

    @Test
    void pagesArriveOldestFirstAndOnlyOnce() throws IOException {
        IntStream.rangeClosed(1, 250).forEach(millis -> store(millis, "memphis-0"));
        assertThat(feed.pollNewest(1_000))
                .hasSize(250)
                .isSortedAccordingTo(Comparator.comparingLong(LogRecord::atMillis));

        store(240, "rest-gateway");
        store(251, "memphis-0");

        assertThat(feed.pollNewest(1_000).stream().map(LogRecord::process)).containsExactly("gateway", "node-1");
    }

    private void store(long millis, String source) {
        stored.add(new LogsForm.Entry(
                millis * 1_000 + source.length(),
                "info",
                source,
                "text",
                Instant.ofEpochMilli(millis).toString()));
    }
}
