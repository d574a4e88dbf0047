package dev.stationmaster.desktop.doctor;

import java.util.List;

/// What to do about a finding.
///
/// @param commands arguments of `stationmaster` without `--data`, to run in order on the cluster's machine
/// @param automatic whether `doctor --fix` applies it; such a remedy loses no data and stops nothing that works
public record Remedy(String text, List<List<String>> commands, boolean automatic) {
    public static final Remedy NONE = new Remedy("", List.of(), false);

    static Remedy manual(String text, List<List<String>> commands) {
        return new Remedy(text, commands, false);
    }

    static Remedy automatic(String text, Check check) {
        return new Remedy(text, List.of(List.of("doctor", check.id(), "--fix")), true);
    }
}
