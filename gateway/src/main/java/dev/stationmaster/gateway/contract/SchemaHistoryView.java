package dev.stationmaster.gateway.contract;

import java.util.List;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/stations/{name}/schema`: which version was in force from which sequence on.
///
/// @param terms the oldest first; the last hundred
public record SchemaHistoryView(List<Term> terms) {
    /// @param untilMillis null while it is in force
    /// @param first of each partition the first message that was stored in that time and is still there
    public record Term(
            String schema,
            int version,
            long fromMillis,
            @Nullable Long untilMillis,
            List<MessagePlace> first) {
        public Term {
            first = List.copyOf(first);
        }
    }

    public SchemaHistoryView {
        terms = List.copyOf(terms);
    }
}
