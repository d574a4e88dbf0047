package dev.stationmaster.gateway.contract;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/// Where a user logs in; [#word] is its name in JSON.
public enum UserKind {
    /// Everywhere. There is one.
    ROOT,
    /// A person: console, dashboard, command line and management API.
    MANAGEMENT,
    /// A program: the brokers and the REST gateway.
    APPLICATION;

    @JsonValue
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
