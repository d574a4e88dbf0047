package dev.stationmaster.engine.leader;

import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.jsapi.Answers;
import dev.stationmaster.engine.jsapi.archive.ArchiveWriter;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.message.ResentCopies;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.RepairWait;
import dev.stationmaster.engine.partition.StoredMessage;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.storage.DamagedRecordException;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sends one archive of a stream to who asked for it, in chunks that each want an answer: no more than a window of
/// bytes is unanswered, and one chunk is made in a turn of the loop. Messages that are removed meanwhile are left out.
/// Confined to the group loop.
final class SnapshotSender {
    static final String ACK = "$JS.SNAPSHOT.ACK.";
    private static final int WINDOW = 8 << 20;
    private static final long SUBSCRIBER_POLL_NANOS = 10_000_000L;
    private static final int SUBSCRIBER_POLLS = 1000;
    private static final int WILDCARD_POLLS = 200;
    private static final List<String> PUBLISHED = ResentCopies.selection(List.of(), "");
    private static final int MESSAGES_PER_TURN = 4096;
    private static final byte[] NOTHING = {};

    private final GroupScope context;
    private final PartitionView partition;
    private final Router router;
    private final Answers answers;
    private final String deliverSubject;
    private final String ackPrefix;
    private final int chunkBytes;
    private final Duration flowTimeout;
    private final Runnable onEnd;
    private final ArchiveWriter writer;
    private final ByteArrayOutputStream made = new ByteArrayOutputStream();
    private final long through;
    private byte[] ready = NOTHING;
    private int sent;
    private GroupScope.@Nullable Timer timer;
    private long next;
    private long index;
    private int unanswered;
    private boolean finished;
    private boolean ended;
    private boolean queued;

    /// @param id tells this snapshot from others of the stream
    /// @param flowTimeout how long a full window may stay unacknowledged
    /// @param onEnd runs once, however it ends
    SnapshotSender(
            GroupScope context,
            PartitionView partition,
            Router router,
            String id,
            String deliverSubject,
            int chunkBytes,
            Duration flowTimeout,
            ArchiveWriter writer,
            boolean withConsumers,
            Runnable onEnd) {
        this.context = context;
        this.partition = partition;
        this.router = router;
        this.answers = new Answers(router);
        this.deliverSubject = deliverSubject;
        this.ackPrefix = ACK + partition.config().name() + "." + id + ".";
        this.chunkBytes = chunkBytes;
        this.writer = writer;
        this.flowTimeout = flowTimeout;
        this.onEnd = onEnd;
        this.next = partition.stats().firstSequence();
        this.through = partition.stats().lastSequence();
        made.writeBytes(writer.head(partition.archiveHead(withConsumers)));
    }

    void start() {
        awaitSubscriber(0);
    }

    /// The `nats` command subscribes only after it has the response to its request. Until then the subject matches the
    /// wildcard subscription for its responses, which would discard the chunks.
    private void awaitSubscriber(int polls) {
        int pollsMax = router.hasInterest(deliverSubject) ? WILDCARD_POLLS : SUBSCRIBER_POLLS;
        if (polls >= pollsMax || router.hasPatternUnder(deliverSubject)) {
            waitForAnswer();
            later();
        } else {
            timer = context.schedule(SUBSCRIBER_POLL_NANOS, () -> awaitSubscriber(polls + 1));
        }
    }

    /// One chunk arrived there.
    ///
    /// @param subject ends with the chunk's length and number
    void onAck(String subject) {
        if (ended || !subject.startsWith(ackPrefix)) {
            return;
        }
        int dot = subject.indexOf('.', ackPrefix.length());
        try {
            int bytes = Integer.parseInt(subject, ackPrefix.length(), dot < 0 ? subject.length() : dot, 10);
            unanswered = Math.max(0, unanswered - bytes);
        } catch (NumberFormatException e) {
            return; // not one of our subjects
        }
        waitForAnswer();
        later();
    }

    private void later() {
        if (!queued && !ended) {
            queued = true;
            context.execute(this::send);
        }
    }

    private void send() {
        queued = false;
        if (ended || unanswered >= WINDOW) {
            return;
        }
        if (sent == ready.length) {
            try {
                fill();
            } catch (DamagedRecordException damaged) {
                // A copy without it would pass for a whole one.
                queued = true;
                RepairWait.then(
                        context, damaged, this::send, () -> end("500 Message " + damaged.sequence() + " Is Damaged"));
                return;
            }
            ready = made.toByteArray();
            made.reset();
            sent = 0;
        }
        if (sent < ready.length) {
            byte[] chunk = Arrays.copyOfRange(ready, sent, Math.min(ready.length, sent + chunkBytes));
            sent += chunk.length;
            String reply = ackPrefix + chunk.length + "." + ++index;
            unanswered += chunk.length;
            if (!router.deliver(deliverSubject, new Message(deliverSubject, reply, NOTHING, chunk))) {
                end("408 No Interest");
                return;
            }
        }
        if (finished && sent == ready.length) {
            router.deliver(deliverSubject, new Message(deliverSubject, "", NOTHING, NOTHING));
            end("");
        } else {
            later();
        }
    }

    /// Gathers messages until there is enough for a chunk. The limit on their number keeps the loop's turn short when
    /// they compress well.
    private void fill() {
        for (int count = 0; !finished && made.size() < chunkBytes && count < MESSAGES_PER_TURN; count++) {
            StoredMessage message =
                    next > through ? null : partition.loadNext(next, writer.keepsCopies() ? List.of() : PUBLISHED);
            if (message == null || message.sequence() > through) {
                made.writeBytes(writer.end());
                finished = true;
            } else {
                made.writeBytes(writer.message(message));
                next = message.sequence() + 1;
            }
        }
    }

    private void waitForAnswer() {
        if (timer != null) {
            timer.cancel();
        }
        timer = context.schedule(flowTimeout.toNanos(), () -> {
            if (unanswered >= WINDOW) {
                end("408 No Flow Response");
            } else if (!ended) {
                waitForAnswer();
            }
        });
    }

    /// @param status what went wrong, `""` for nothing
    private void end(String status) {
        if (ended) {
            return;
        }
        ended = true;
        if (timer != null) {
            timer.cancel();
        }
        if (!status.isEmpty()) {
            answers.sendStatus(deliverSubject, status);
        }
        onEnd.run();
    }

    /// The stream or the leadership is gone.
    void close() {
        end("408 No Flow Response");
    }
}
