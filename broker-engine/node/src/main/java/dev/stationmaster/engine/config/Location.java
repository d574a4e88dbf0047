package dev.stationmaster.engine.config;

import java.nio.file.Path;

/// A line of a configuration file, counted from 1.
record Location(Path file, int line) {
    @Override
    public String toString() {
        return file + ", line " + line;
    }
}
