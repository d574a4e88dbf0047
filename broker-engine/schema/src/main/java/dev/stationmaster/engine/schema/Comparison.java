package dev.stationmaster.engine.schema;

import java.util.List;

/// What a new version means for who writes and who reads.
///
/// @param differences field by field, in the order of the new text; empty when both take the same messages
public record Comparison(List<Difference> differences) {
    public Comparison {
        differences = List.copyOf(differences);
    }

    /// Whether everything written with the old version can be read with the new one.
    public boolean isBackward() {
        return differences.stream().noneMatch(Difference::breaksBackward);
    }

    /// Whether everything written with the new version can be read with the old one.
    public boolean isForward() {
        return differences.stream().noneMatch(Difference::breaksForward);
    }

    /// @param field path of what differs, as in [Violation]
    /// @param text what changed and what follows from it, in one sentence without a full stop
    public record Difference(String field, boolean breaksBackward, boolean breaksForward, String text) {}
}
