package dev.stationmaster.gateway.deadletter;

import dev.stationmaster.metadata.DeadLetter;
import dev.stationmaster.metadata.DeadLetterChoice;
import dev.stationmaster.metadata.DeadLetterStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The letters of one step of a job, read with one call; long ones are read one by one, when they are asked for.
public final class StepLetters {
    private static final int HEAD_BYTES = 64 * 1024;

    private final DeadLetterStore store;
    private final Map<Long, DeadLetter> heads;

    public StepLetters(DeadLetterStore store, List<Long> ids) {
        this.store = store;
        this.heads =
                store
                        .list(new DeadLetterStore.Filter(DeadLetterChoice.ofIds(ids), null, ids.size(), HEAD_BYTES))
                        .stream()
                        .collect(Collectors.toMap(DeadLetter::id, Function.identity()));
    }

    /// With its whole payload; empty when it is no dead letter any more.
    public Optional<DeadLetter> whole(long id) {
        DeadLetter head = heads.get(id);
        return head == null || head.payload().length == head.size() ? Optional.ofNullable(head) : store.byId(id);
    }
}
