package dev.stationmaster.engine.origin;

import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/// The large commands of an [Origin] that are still to be sent in parts, one after another.
///
/// Only a window of parts is in the origin's batches, so commands for other streams pass an upload, and each part has a
/// timeout of its own. Commands for the same stream wait behind it, because they must keep their order, and then pass
/// through the same window. What waits here
/// counts as offered when a command was last applied, so it times out only when the uploads stall.
///
/// [#add], [#tryHold] and [#hasInFlight] are called from any thread under the origin's lock. The rest is for the pump,
/// which holds that lock while it releases commands.
final class UploadQueue {
    private static final long WINDOW_BYTES_MIN = 1 << 20;

    /// Less than the batches in flight can hold, so that other commands still find one.
    private static final long WINDOW_BYTES_MAX = 6 << 20;

    /// The window grows while parts are applied within this time, and shrinks otherwise. Other commands wait as long.
    private static final long LATENCY_TARGET_NANOS = TimeUnit.MILLISECONDS.toNanos(600);

    /// The origin's batches.
    interface Batches {
        void add(PartitionCommand command, boolean lasting, OutcomeHandler handler, long offeredTicks);
    }

    private record Waiting(
            PartitionCommand command, boolean lasting, OutcomeHandler handler, long offeredTicks, int bytes) {}

    private static final class Upload {
        final long streamId;

        /// Those that are not yet released; the last one has the upload's outcome.
        final ArrayDeque<Waiting> parts = new ArrayDeque<>();

        /// The commands for its stream that came before the next upload.
        final ArrayDeque<Waiting> followers = new ArrayDeque<>();

        Upload(long streamId) {
            this.streamId = streamId;
        }
    }

    private final Batches batches;
    private final LongSupplier ticker;
    private final AtomicLong waitingBytes;
    private final Predicate<Outcome> endsSession;
    private final ArrayDeque<Upload> uploads = new ArrayDeque<>();
    private final Map<Long, Upload> lastByStream = new HashMap<>();

    private long windowBytes = WINDOW_BYTES_MIN;
    private final AtomicLong inFlightBytes = new AtomicLong();
    private long progressTicks;

    /// @param waitingBytes includes what waits here
    /// @param endsSession whether the origin has given up a part, after which the group drops the upload
    UploadQueue(Batches batches, LongSupplier ticker, AtomicLong waitingBytes, Predicate<Outcome> endsSession) {
        this.batches = batches;
        this.ticker = ticker;
        this.waitingBytes = waitingBytes;
        this.endsSession = endsSession;
        this.progressTicks = ticker.getAsLong();
    }

    void add(List<PartitionCommand> parts, OutcomeHandler handler) {
        Upload upload = enqueue(parts.getFirst().streamId());
        parts.forEach(part -> upload.parts.add(waiting(part, true, handler)));
    }

    boolean hasInFlight() {
        return inFlightBytes.get() > 0;
    }

    private Upload enqueue(long streamId) {
        Upload upload = new Upload(streamId);
        uploads.add(upload);
        lastByStream.put(streamId, upload);
        return upload;
    }

    /// Keeps the command if an upload to its stream precedes it.
    boolean tryHold(PartitionCommand command, boolean lasting, OutcomeHandler handler) {
        Upload before = uploads.isEmpty() ? null : lastByStream.get(command.streamId());
        if (before == null) {
            return false;
        }
        // A busy stream must not keep the head of the queue.
        boolean yields = before.parts.isEmpty() && uploads.size() > 1 && before.equals(uploads.getFirst());
        (yields ? enqueue(before.streamId) : before).followers.add(waiting(command, lasting, handler));
        return true;
    }

    private Waiting waiting(PartitionCommand command, boolean lasting, OutcomeHandler handler) {
        int headerBytes = CommandCodec.headerLength(command);
        int bytes = (headerBytes < 0 ? CommandCodec.header(command).length : headerBytes)
                + CommandCodec.payload(command).length;
        waitingBytes.addAndGet(bytes);
        return new Waiting(command, lasting, handler, ticker.getAsLong(), bytes);
    }

    /// Passes on what the window allows.
    void release() {
        if (uploads.isEmpty() && !hasInFlight()) {
            windowBytes = WINDOW_BYTES_MIN;
        }
        releaseUpTo(windowBytes);
    }

    void releaseAll() {
        releaseUpTo(Long.MAX_VALUE);
    }

    private void releaseUpTo(long bytesMax) {
        while (!uploads.isEmpty()) {
            Upload upload = uploads.getFirst();
            while (!upload.parts.isEmpty() || !upload.followers.isEmpty()) {
                ArrayDeque<Waiting> next = upload.parts.isEmpty() ? upload.followers : upload.parts;
                if (hasInFlight() && inFlightBytes.get() + next.getFirst().bytes() > bytesMax) {
                    return;
                }
                boolean hasOwnOutcome = upload.parts.size() <= 1;
                Waiting released = next.removeFirst();
                release(released, hasOwnOutcome ? released.handler() : outcome -> failIfSessionEnded(upload, outcome));
            }
            uploads.removeFirst();
            lastByStream.remove(upload.streamId, upload);
        }
    }

    private void release(Waiting waiting, OutcomeHandler handler) {
        int bytes = waiting.bytes();
        long releasedTicks = ticker.getAsLong();
        inFlightBytes.addAndGet(bytes);
        pass(waiting, outcome -> {
            inFlightBytes.addAndGet(-bytes);
            if (!endsSession.test(outcome)) {
                onApplied(bytes, releasedTicks);
            }
            handler.onOutcome(outcome);
        });
    }

    private void pass(Waiting waiting, OutcomeHandler handler) {
        long offeredTicks = progressTicks - waiting.offeredTicks() > 0 ? progressTicks : waiting.offeredTicks();
        batches.add(waiting.command(), waiting.lasting(), handler, offeredTicks);
        waitingBytes.addAndGet(-waiting.bytes());
    }

    private void onApplied(int bytes, long releasedTicks) {
        progressTicks = ticker.getAsLong();
        long change = progressTicks - releasedTicks < LATENCY_TARGET_NANOS ? bytes : -bytes;
        windowBytes = Math.clamp(windowBytes + change, WINDOW_BYTES_MIN, WINDOW_BYTES_MAX);
    }

    /// Does nothing once the last part is released, which then gets its own outcome.
    private void failIfSessionEnded(Upload upload, Outcome outcome) {
        Waiting last = upload.parts.peekLast();
        if (last != null && endsSession.test(outcome)) {
            upload.parts.forEach(part -> waitingBytes.addAndGet(-part.bytes()));
            upload.parts.clear();
            last.handler().onOutcome(outcome);
        }
    }
}
