package dev.stationmaster.desktop.doctor;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/// The result of one check.
public record Finding(Check check, Status status, String text, Remedy remedy) {
    /// The most severe first.
    public enum Status {
        FAILED,
        WARNING,
        UNKNOWN,
        OK;

        @JsonValue
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public boolean isProblem() {
        return status == Status.FAILED || status == Status.WARNING;
    }

    Finding withRemedy(Remedy other) {
        return new Finding(check, status, text, other);
    }
}
