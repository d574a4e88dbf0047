package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.engine.input.InvalidInputException;
import dev.stationmaster.gateway.broker.TimingHeaders;
import dev.stationmaster.gateway.contract.MessageTiming;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `produce` that schedule a message or give it a TTL.
final class TimingOptions {
    @Option(names = "--delay", paramLabel = "DURATION", description = "Publish after this duration, such as 10m.")
    private @Nullable String delay;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Publish at this time, such as 18:00 or 2030-01-01T09:00Z.")
    private @Nullable String at;

    @Option(
            names = "--every",
            paramLabel = "DURATION",
            description = "Publish repeatedly at this interval, until the schedule is canceled.")
    private @Nullable String every;

    @Option(
            names = "--cron",
            paramLabel = "EXPRESSION",
            description =
                    "Publish repeatedly by a cron expression: five fields, six with the seconds first, or a name such as @daily.")
    private @Nullable String cron;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description =
                    "Time zone of --at and --cron, such as Europe/Berlin. Without it, --at is local time and --cron is UTC.")
    private @Nullable String timeZone;

    @Option(
            names = "--ttl",
            paramLabel = "DURATION",
            description = "Delete each message this long after it is published.")
    private @Nullable String ttl;

    boolean schedules() {
        return timing().schedules();
    }

    /// A delay counts from each call.
    boolean isRelative() {
        return delay != null;
    }

    /// Returns `headers` followed by those of the options.
    List<Map.Entry<String, String>> append(List<Map.Entry<String, String>> headers) {
        try {
            return new TimingHeaders(ZoneId.systemDefault(), option -> "--" + option)
                    .append(headers, timing(), Instant.now());
        } catch (InvalidInputException e) {
            throw ClusterException.wrongUsage(String.valueOf(e.getMessage()));
        }
    }

    private MessageTiming timing() {
        return new MessageTiming(delay, at, every, cron, timeZone, ttl);
    }
}
