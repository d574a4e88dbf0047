package dev.stationmaster.engine.config;

import java.util.List;

/// A configuration file that cannot be used. The message has one line for each error.
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ConfigException(List<String> errors) {
        super(String.join("\n", errors));
    }

    ConfigException(Location location, String error) {
        super(location + ": " + error);
    }
}
