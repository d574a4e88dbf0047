package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// `POST /api/console/schemas/{name}/try`: which messages would fit a version, before it is activated.
///
/// @param looked messages that were judged; fewer than asked for where there are no more, or they are so large that it
/// takes ten seconds
/// @param failures of them, the newest first, [#FAILURES_MAX] at most; `failed` there are
/// @param producers of the invalid messages, sorted by name, [#PRODUCERS_MAX] at most
/// @param keepsDeadLetters whether the station keeps rejected messages as dead letters; null without a station
public record SchemaTrial(
        int version,
        int looked,
        int failed,
        List<Failure> failures,
        List<String> producers,
        @Nullable Boolean keepsDeadLetters) {
    public static final int FAILURES_MAX = 100;
    public static final int PRODUCERS_MAX = 10;
    public static final int MESSAGES_MAX = 1_000;

    /// One of `payload` and `station`.
    ///
    /// @param version null for the newest
    /// @param payload one message, base64
    /// @param station whose last messages are judged
    /// @param messages of the station, 1 to [#MESSAGES_MAX]; null for as many
    public record Request(
            @Nullable Integer version,
            @Nullable String payload,
            @Nullable String station,
            @Nullable Integer messages) {}

    /// @param place null for a payload that was sent along
    /// @param rule in the words of the schema's language, such as `required`
    /// @param field path of the value at fault, `""` for the message itself
    public record Failure(@Nullable MessagePlace place, String rule, String field, String text) {}

    public SchemaTrial {
        failures = List.copyOf(failures);
        // Gateways of earlier releases do not send it.
        producers = producers == null ? List.of() : List.copyOf(producers);
    }

    public SchemaTrial(int version, int looked, int failed, List<Failure> failures) {
        this(version, looked, failed, failures, List.of(), null);
    }
}
