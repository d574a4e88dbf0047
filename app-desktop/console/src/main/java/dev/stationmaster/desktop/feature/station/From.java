package dev.stationmaster.desktop.feature.station;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import dev.stationmaster.desktop.i18n.TypedNumbers;
import dev.stationmaster.engine.input.Instants;
import dev.stationmaster.engine.input.InvalidInputException;
import java.time.Instant;
import java.time.LocalDateTime;

/// Where reading begins: what a person chooses and types, and how the cluster is asked (`seq:1812`).
enum From {
    NEWEST("newest"),
    OLDEST("oldest"),
    SEQUENCE("seq:"),
    TIME("time:");

    private final String word;

    From(String word) {
        this.word = word;
    }

    static From of(String asked) {
        for (From from : values()) {
            if (asked.startsWith(from.word)) {
                return from;
            }
        }
        throw new IllegalArgumentException("Invalid start position: " + asked);
    }

    /// How the cluster is asked for what was typed; a time of day is today's.
    ///
    /// @throws InvalidInputException when the text is not a sequence or a time
    String asked(String typed) {
        return switch (this) {
            case NEWEST, OLDEST -> word;
            case SEQUENCE ->
                word
                        + TypedNumbers.whole(typed)
                                .orElseThrow(() -> new InvalidInputException(t("messages.wrong.SEQUENCE")));
            case TIME -> word + millis(typed);
        };
    }

    /// What a person would type for it.
    String typed(String asked) {
        return switch (this) {
            case NEWEST, OLDEST -> "";
            case SEQUENCE -> asked.substring(word.length());
            case TIME ->
                LocalDateTime.ofInstant(
                                Instant.ofEpochMilli(Long.parseLong(asked.substring(word.length()))), Figures.zone())
                        .toString()
                        .replace('T', ' ');
        };
    }

    private static long millis(String typed) {
        return Math.max(0, Instants.parse(typed, Figures.zone(), Instant.now()).toEpochMilli());
    }
}
