package dev.stationmaster.desktop.traffic;

import dev.stationmaster.desktop.link.ConsoleLink;
import dev.stationmaster.desktop.link.LinkException;
import dev.stationmaster.desktop.task.BackgroundTask.Progress;
import dev.stationmaster.gateway.contract.ProduceRequest;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// What the producer is to send.
///
/// @param isTemplate whether the gaps of a template are filled in
/// @param perSecond at most; a slow cluster gets fewer
public record Sending(String text, Map<String, String> headers, boolean isTemplate, int times, int perSecond) {
    public static final int TIMES_MAX = 100_000;
    public static final int PER_SECOND_MAX = 1_000;

    public Sending {
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
    }

    /// The message of a number, from 1.
    public String message(long number, Clock clock) {
        return isTemplate ? new String(MessageTemplate.of(text, clock).fill(number), StandardCharsets.UTF_8) : text;
    }

    /// Sends them one after the other and returns where the last one is stored.
    public ProduceRequest.Produced to(ConsoleLink cluster, String station, Clock clock, Progress progress)
            throws InterruptedException {
        long begun = System.nanoTime();
        for (int number = 1; ; number++) {
            ProduceRequest.Produced stored;
            try {
                stored = cluster.produce(
                        station,
                        new ProduceRequest(
                                null, message(number, clock), headers, null, number > 1 ? Boolean.TRUE : null));
            } catch (LinkException failure) {
                throw number == 1 ? failure : brokenOff(failure, number - 1);
            }
            if (number == times) {
                return stored;
            }
            progress.report((double) number / times, number + " / " + times);
            long due = begun + number * TimeUnit.SECONDS.toNanos(1) / perSecond;
            TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
        }
    }

    private LinkException brokenOff(LinkException failure, int stored) {
        return LinkException.refused(
                failure.problem().code(),
                failure.problem().message() + "; " + stored + " of " + times
                        + " messages were stored before the failure");
    }
}
