package dev.stationmaster.engine.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Collects the errors and warnings of a configuration, so that all are reported together.
final class Diagnostics {
    private static final int REPORTED_MAX = 50;

    private record Finding(Location location, String message) {}

    private final Set<Finding> errors = new LinkedHashSet<>();
    private final Set<Finding> warnings = new LinkedHashSet<>();

    void error(Location location, String message) {
        errors.add(new Finding(location, message));
    }

    void warn(Location location, String message) {
        warnings.add(new Finding(location, message));
    }

    /// @throws ConfigException if there is an error
    void throwIfInvalid() {
        if (!errors.isEmpty()) {
            throw new ConfigException(lines(errors, "errors"));
        }
    }

    List<String> warnings() {
        return lines(warnings, "warnings");
    }

    private static List<String> lines(Set<Finding> findings, String kind) {
        List<String> lines = new ArrayList<>();
        findings.stream()
                .sorted(Comparator.comparing(
                        Finding::location, Comparator.comparing(Location::file).thenComparingInt(Location::line)))
                .limit(REPORTED_MAX)
                .forEach(finding -> lines.add(finding.location() + ": " + finding.message()));
        if (findings.size() > REPORTED_MAX) {
            lines.add("and " + (findings.size() - REPORTED_MAX) + " more " + kind);
        }
        return lines;
    }
}
