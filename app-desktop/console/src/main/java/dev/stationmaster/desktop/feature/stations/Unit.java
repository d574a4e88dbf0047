package dev.stationmaster.desktop.feature.stations;

import java.util.List;

/// In what people say for how long, or how much, a station keeps.
enum Unit {
    MILLISECONDS("ms", 1),
    SECONDS("s", 1_000),
    MINUTES("m", 60_000),
    HOURS("h", 3_600_000),
    DAYS("d", 86_400_000),
    MESSAGES("", 1),
    BYTES("", 1),
    KILOBYTES("kB", 1_000),
    MEGABYTES("MB", 1_000_000),
    GIGABYTES("GB", 1_000_000_000),
    TERABYTES("TB", 1_000_000_000_000L);

    static final List<Unit> WINDOW = List.of(MILLISECONDS, SECONDS, MINUTES, HOURS);
    private static final List<Unit> AGE = List.of(SECONDS, MINUTES, HOURS, DAYS);
    private static final List<Unit> SIZE = List.of(BYTES, KILOBYTES, MEGABYTES, GIGABYTES, TERABYTES);

    /// As the command line takes it behind a number.
    final String word;

    /// Milliseconds, messages or bytes.
    final long size;

    Unit(String word, long size) {
        this.word = word;
        this.size = size;
    }

    /// Those that a retention of this type is said in.
    static List<Unit> of(String retentionType) {
        return switch (retentionType) {
            case "message_age_sec" -> AGE;
            case "bytes" -> SIZE;
            default -> List.of(MESSAGES);
        };
    }
}
