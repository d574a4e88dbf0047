package dev.stationmaster.engine.delivery;

import dev.stationmaster.engine.consumer.ConsumerProgress.Exhausted;
import dev.stationmaster.engine.group.GroupScope;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A consumer's messages past their last delivery that found no room in the group's outbox. They are brought again: one
/// a second while there is none, and ever more at a time once there is. For the replicas they are pending, so who leads
/// next finds them. Confined to the group loop.
final class PostponedLetters {
    private static final Logger LOG = LoggerFactory.getLogger(PostponedLetters.class);
    private static final long FULL_NANOS = 1_000_000_000L;
    private static final long ROOM_NANOS = 100_000_000L;
    private static final int AT_ONCE_MAX = 1_024;

    private final GroupScope context;
    private final ProgressRecorder recorder;
    private final TreeMap<Long, Exhausted> letters = new TreeMap<>();
    private int atOnce = 1;
    private boolean armed;
    private boolean reported;
    private boolean closed;

    PostponedLetters(GroupScope context, ProgressRecorder recorder) {
        this.context = context;
        this.recorder = recorder;
    }

    /// The outbox had no room for this one.
    void add(Exhausted letter) {
        if (!reported) {
            reported = true;
            LOG.warn(
                    "[group {}] The dead-letter write queue is full; new dead letters are kept in the consumer state until PostgreSQL catches up",
                    context.group());
        }
        letters.put(letter.sequence(), letter);
        atOnce = 1;
        arm();
    }

    int size() {
        return letters.size();
    }

    private void arm() {
        if (!armed && !letters.isEmpty()) {
            armed = true;
            context.schedule(atOnce == 1 ? FULL_NANOS : ROOM_NANOS, this::bringAgain);
        }
    }

    private void bringAgain() {
        armed = false;
        if (closed) {
            return;
        }
        for (int i = 0; i < atOnce && !letters.isEmpty(); i++) {
            Exhausted letter = letters.pollFirstEntry().getValue();
            recorder.draft().exhausted(letter.sequence(), letter.deliveries(), letter.reason());
        }
        recorder.changed();
        atOnce = Math.min(2 * atOnce, AT_ONCE_MAX);
        arm();
    }

    void close() {
        closed = true;
    }
}
