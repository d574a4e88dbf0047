package dev.stationmaster.metadata;

import java.util.Collection;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Which dead letters are meant: those that fit every part given. Immutable.
///
/// @param ids empty for any
/// @param station external name, `""` for all
/// @param partition 0 for all
/// @param kind null for both
/// @param group one that failed, `""` for any
/// @param cause as [DeadLetterStore.Cause] has it, null for any: `""` is that of letters without a reason
/// @param text part of the reason or of the payload (see [SearchText]), `""` for any
public record DeadLetterChoice(
        Set<Long> ids,
        String station,
        int partition,
        DeadLetter.@Nullable Kind kind,
        String group,
        @Nullable String cause,
        String text) {
    public static final DeadLetterChoice ALL = new DeadLetterChoice(Set.of(), "", 0, null, "", null, "");

    public DeadLetterChoice {
        ids = Set.copyOf(ids);
    }

    /// @param ids none for no letter at all
    public static DeadLetterChoice ofIds(Collection<Long> ids) {
        Set<Long> some = ids.isEmpty() ? Set.of(0L) : Set.copyOf(ids);
        return new DeadLetterChoice(some, "", 0, null, "", null, "");
    }

    public static DeadLetterChoice ofStation(String station) {
        return new DeadLetterChoice(Set.of(), station, 0, null, "", null, "");
    }

    /// Of both kinds, in all partitions.
    public static DeadLetterChoice of(
            Collection<Long> ids, String station, String group, @Nullable String cause, String text) {
        return new DeadLetterChoice(Set.copyOf(ids), station, 0, null, group, cause, text);
    }

    public DeadLetterChoice ofKind(DeadLetter.Kind only) {
        return new DeadLetterChoice(ids, station, partition, only, group, cause, text);
    }

    public DeadLetterChoice ofPartition(int only) {
        return new DeadLetterChoice(ids, station, only, kind, group, cause, text);
    }
}
