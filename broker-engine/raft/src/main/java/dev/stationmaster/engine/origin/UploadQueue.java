package dev.stationmaster.engine.origin;

import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
/// timeout of its own. Commands for the same stream wait behind it, because they must keep their order. What waits here
/// counts as offered when a part was last applied, so it times out only when the uploads stall.
///
/// [#add] and [#tryHold] are called from any thread under the origin's lock. The rest is for the pump, which holds that
/// lock while it releases commands.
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

    /// @param parts those that are not yet released; the last one has the upload's outcome
    /// @param followers the commands for its stream that came before that stream's next upload
    private record Upload(long streamId, ArrayDeque<Waiting> parts, List<Waiting> followers) {}

    private final Batches batches;
    private final LongSupplier ticker;
    private final AtomicLong waitingBytes;
    private final Predicate<Outcome> endsSession;
    private final ArrayDeque<Upload> uploads = new ArrayDeque<>();
    private final Map<Long, Upload> lastByStream = new HashMap<>();

    private long windowBytes = WINDOW_BYTES_MIN;
    private long inFlightBytes;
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
        Upload upload = new Upload(parts.getFirst().streamId(), new ArrayDeque<>(), new ArrayList<>());
        parts.forEach(part -> upload.parts().add(waiting(part, true, handler)));
        uploads.add(upload);
        lastByStream.put(upload.streamId(), upload);
    }

    /// Keeps the command if an upload to its stream precedes it.
    boolean tryHold(PartitionCommand command, boolean lasting, OutcomeHandler handler) {
        Upload before = uploads.isEmpty() ? null : lastByStream.get(command.streamId());
        if (before != null) {
            before.followers().add(waiting(command, lasting, handler));
        }
        return before != null;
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
        if (uploads.isEmpty() && inFlightBytes == 0) {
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
            while (upload.parts().size() > 1) {
                if (inFlightBytes >= bytesMax) {
                    return;
                }
                releasePart(upload);
            }
            upload.parts().forEach(last -> pass(last, last.handler()));
            upload.parts().clear();
            upload.followers().forEach(follower -> pass(follower, follower.handler()));
            upload.followers().clear();
            uploads.removeFirst();
            lastByStream.computeIfPresent(
                    upload.streamId(), (_, last) -> last.parts().isEmpty() ? null : last);
        }
    }

    private void releasePart(Upload upload) {
        Waiting part = upload.parts().removeFirst();
        int bytes = part.bytes();
        long releasedTicks = ticker.getAsLong();
        inFlightBytes += bytes;
        pass(part, outcome -> {
            inFlightBytes -= bytes;
            if (endsSession.test(outcome)) {
                fail(upload, outcome);
            } else {
                onPartApplied(bytes, releasedTicks);
            }
        });
    }

    private void pass(Waiting waiting, OutcomeHandler handler) {
        long offeredTicks = progressTicks - waiting.offeredTicks() > 0 ? progressTicks : waiting.offeredTicks();
        batches.add(waiting.command(), waiting.lasting(), handler, offeredTicks);
        waitingBytes.addAndGet(-waiting.bytes());
    }

    private void onPartApplied(int bytes, long releasedTicks) {
        progressTicks = ticker.getAsLong();
        long change = progressTicks - releasedTicks < LATENCY_TARGET_NANOS ? bytes : -bytes;
        windowBytes = Math.clamp(windowBytes + change, WINDOW_BYTES_MIN, WINDOW_BYTES_MAX);
    }

    /// Does nothing once the last part is released, which then gets its own outcome.
    private void fail(Upload upload, Outcome outcome) {
        Waiting last = upload.parts().peekLast();
        if (last != null) {
            upload.parts().forEach(part -> waitingBytes.addAndGet(-part.bytes()));
            upload.parts().clear();
            last.handler().onOutcome(outcome);
        }
    }
}
