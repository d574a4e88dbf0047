package dev.stationmaster.desktop.doctor;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/// What the doctor checks, in the order of its report.
public enum Check {
    PORTS,
    DISK,
    MEMORY,
    CLOCK,
    PERMISSIONS,
    PROCESSES,
    VERSION,
    DATABASE,
    NODES,
    GATEWAY,
    REPLICAS,
    /// The list of problems that `status` prints.
    PROBLEMS;

    @JsonValue
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    Finding ok(String text) {
        return new Finding(this, Finding.Status.OK, text, Remedy.NONE);
    }

    Finding unknown(String text) {
        return new Finding(this, Finding.Status.UNKNOWN, text, Remedy.NONE);
    }

    Finding warning(String text, Remedy remedy) {
        return new Finding(this, Finding.Status.WARNING, text, remedy);
    }

    Finding failed(String text, Remedy remedy) {
        return new Finding(this, Finding.Status.FAILED, text, remedy);
    }
}
