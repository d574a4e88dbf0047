package dev.stationmaster.desktop.logs;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/// The severity of a log record, lowest first.
public enum LogLevel {
    DEBUG,
    INFO,
    WARN,
    ERROR;

    @JsonValue
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
