package dev.stationmaster.metadata;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The messages of one stream that have a dead letter of one group.
public record DeadLetterSequences(String station, long streamId, String group, List<Long> sequences) {
    /// A store lists at most so many in one call, those of the newest dead letters.
    public static final int MAX = 200_000;

    /// A limit for [DeadLetterStore#sequences] that excludes no row.
    public static final Instant ANY_TIME = Instant.parse("9999-01-01T00:00:00Z");

    public DeadLetterSequences {
        sequences = List.copyOf(sequences);
    }

    /// Leaves out the messages that a schema rejected, which have no group.
    public static List<DeadLetterSequences> of(Collection<DeadLetter> letters) {
        Map<DeadLetterSequences, List<Long>> byGroup = new LinkedHashMap<>();
        for (DeadLetter letter : letters) {
            for (String group : letter.groups()) {
                byGroup.computeIfAbsent(
                                new DeadLetterSequences(letter.station(), letter.streamId(), group, List.of()),
                                _ -> new ArrayList<>())
                        .add(letter.sequence());
            }
        }
        return byGroup.entrySet().stream()
                .map(entry -> new DeadLetterSequences(
                        entry.getKey().station, entry.getKey().streamId, entry.getKey().group, entry.getValue()))
                .toList();
    }

    /// The group's name in its stream.
    public String consumer() {
        return group.replace('.', '#');
    }
}
