package dev.stationmaster.engine.ingest;

import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.jsapi.ApiLevel;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.meta.StreamRef;
import dev.stationmaster.engine.time.Ticker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Gathers atomic batches (NATS ADR-50) on the publisher's node until their commit, which is then one command. Nothing
/// is replicated before that, so a leader change does not affect an open batch. Thread-safe.
final class AtomicBatches {
    static final String ID = "Nats-Batch-Id";

    private static final String SEQUENCE = "Nats-Batch-Sequence";
    private static final String COMMIT = "Nats-Batch-Commit";
    private static final int ID_LENGTH_MAX = 64;
    private static final int MESSAGES_MAX = 1000;
    private static final int OPEN_PER_STREAM_MAX = 50;
    private static final int OPEN_MAX = 1000;
    private static final long BATCH_BYTES_MAX = 16L << 20;
    private static final long OPEN_BYTES_MAX = 64L << 20;
    private static final long IDLE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /// What became of one message.
    sealed interface Step {}

    record Staged() implements Step {}

    record Refused(JetStreamError error) implements Step {}

    /// @param problem the first one that was passed to [#add]
    record Complete(
            String id, List<Message> messages, @Nullable JetStreamError problem) implements Step {}

    /// Told of a batch that is dropped without a commit.
    interface AbandonListener {
        void onAbandoned(String stream, String batch, String reason);
    }

    private record Key(long streamId, String stream, String id) {}

    private static final class Open {
        final List<Message> messages = new ArrayList<>();
        long bytes;
        long lastTicks;

        @Nullable
        JetStreamError problem;
    }

    private final Ticker ticker;
    private final BiConsumer<Long, Runnable> timer;
    private final AbandonListener listener;
    private final Map<Key, Open> open = new HashMap<>();
    private long openBytes;
    private boolean sweepScheduled;

    /// @param timer runs a task after so many nanoseconds, on another thread
    /// @param listener must not block or publish on the calling thread
    AtomicBatches(Ticker ticker, BiConsumer<Long, Runnable> timer, AbandonListener listener) {
        this.ticker = ticker;
        this.timer = timer;
        this.listener = listener;
    }

    /// @param problem why the stream would refuse this message; it is reported at the commit, which always has a reply
    synchronized Step add(StreamRef stream, String id, Message message, @Nullable JetStreamError problem) {
        if (id.length() > ID_LENGTH_MAX) {
            return new Refused(JetStreamErrors.ATOMIC_BATCH_ID_INVALID);
        }
        String number = HeaderBlock.value(message.headers(), SEQUENCE);
        if (number == null || !number.matches("[0-9]{1,18}")) {
            return new Refused(JetStreamErrors.ATOMIC_SEQUENCE_MISSING);
        }
        long sequence = Long.parseLong(number);
        String commit = HeaderBlock.value(message.headers(), COMMIT);
        boolean onlyCommits = "eob".equals(commit);
        Key key = new Key(stream.id(), stream.name(), id);
        if (sequence - (onlyCommits ? 1 : 0) > MESSAGES_MAX) {
            return abandon(key, "large", JetStreamErrors.ATOMIC_BATCH_TOO_LARGE.with("size", MESSAGES_MAX));
        }
        if (!open.containsKey(key) && sequence == 1 && !tryOpen(key)) {
            return new Refused(JetStreamErrors.ATOMIC_TOO_MANY_IN_FLIGHT);
        }
        Open batch = open.get(key);
        if (batch == null || sequence != batch.messages.size() + 1L || (onlyCommits && sequence == 1)) {
            return abandon(key, "incomplete", JetStreamErrors.ATOMIC_BATCH_INCOMPLETE);
        }
        if (commit != null && !onlyCommits && !commit.equals("1")) {
            return abandon(key, "incomplete", JetStreamErrors.ATOMIC_COMMIT_INVALID);
        }
        if (ApiLevel.isAbove(message.headers())) {
            return abandon(key, "unsupported", JetStreamErrors.JETSTREAM_MINIMUM_API_LEVEL_REQUIRED);
        }
        if (onlyCommits) {
            Message last = batch.messages.removeLast();
            batch.messages.add(withHeaders(last, HeaderBlock.append(last.headers(), List.of(new Header(COMMIT, "1")))));
        } else {
            JetStreamError tooLarge = stage(batch, message, problem);
            if (tooLarge != null) {
                return abandon(key, "large", tooLarge);
            }
        }
        if (commit == null) {
            return new Staged();
        }
        close(key);
        return new Complete(id, batch.messages, batch.problem);
    }

    private @Nullable JetStreamError stage(Open batch, Message message, @Nullable JetStreamError problem) {
        long bytes = message.size() + 3L * message.subject().length();
        if (batch.bytes + bytes > BATCH_BYTES_MAX) {
            return JetStreamErrors.ATOMIC_BATCH_TOO_LARGE.with(
                    "size", (batch.bytes + bytes) + " bytes exceed the limit of " + BATCH_BYTES_MAX);
        }
        if (openBytes + bytes > OPEN_BYTES_MAX) {
            return JetStreamErrors.ATOMIC_TOO_MANY_IN_FLIGHT.about(
                    "the open batches of this node exceed " + OPEN_BYTES_MAX + " bytes");
        }
        batch.messages.add(withHeaders(message, HeaderBlock.without(message.headers(), "Nats-Required-Api-Level")));
        batch.bytes += bytes;
        openBytes += bytes;
        batch.lastTicks = ticker.nanos();
        batch.problem = batch.problem == null ? problem : batch.problem;
        return null;
    }

    private static Message withHeaders(Message message, byte[] headers) {
        return new Message(message.subject(), "", headers, message.payload());
    }

    private boolean tryOpen(Key key) {
        long ofStream = open.keySet().stream()
                .filter(other -> other.streamId() == key.streamId())
                .count();
        if (open.size() >= OPEN_MAX || ofStream >= OPEN_PER_STREAM_MAX) {
            return false;
        }
        open.put(key, new Open());
        scheduleSweep();
        return true;
    }

    private Step abandon(Key key, String reason, JetStreamError error) {
        if (close(key)) {
            listener.onAbandoned(key.stream(), key.id(), reason);
        }
        return new Refused(error);
    }

    private boolean close(Key key) {
        Open batch = open.remove(key);
        openBytes -= batch == null ? 0 : batch.bytes;
        return batch != null;
    }

    private void scheduleSweep() {
        if (!sweepScheduled && !open.isEmpty()) {
            sweepScheduled = true;
            timer.accept(TimeUnit.SECONDS.toNanos(1), this::sweep);
        }
    }

    private synchronized void sweep() {
        sweepScheduled = false;
        long now = ticker.nanos();
        Map.copyOf(open).forEach((key, batch) -> {
            if (now - batch.lastTicks >= IDLE_NANOS_MAX) {
                close(key);
                listener.onAbandoned(key.stream(), key.id(), "timeout");
            }
        });
        scheduleSweep();
    }
}
