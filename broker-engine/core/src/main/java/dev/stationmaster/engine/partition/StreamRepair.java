package dev.stationmaster.engine.partition;

import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.partition.RepairProtocol.Answer;
import dev.stationmaster.engine.partition.RepairProtocol.Status;
import dev.stationmaster.engine.storage.DamagedRecordException;
import dev.stationmaster.engine.storage.IdRepair;
import dev.stationmaster.engine.storage.RecordDamage;
import dev.stationmaster.engine.storage.RecordRepair;
import dev.stationmaster.engine.storage.StorageException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Repairs the damaged records and message ids of one stream from the other replicas, one batch at a time.
///
/// A message is lost only when every other replica has answered, in the same round, that its copy is damaged too. While
/// one is silent or behind, the rounds repeat. Confined to the group loop.
final class StreamRepair implements RecordDamage.Repairer {
    private static final Logger LOG = LoggerFactory.getLogger(StreamRepair.class);
    private static final long FIRST_RETRY_NANOS = 50_000_000L;
    private static final long RETRY_NANOS_MAX = 1_000_000_000L;
    private static final int LOSSES_LOGGED_MAX = 1000;

    private final GroupScope group;
    private final Partition partition;
    private final RecordRepair records;
    private final RecordDamage damage;
    private final IdRepair ids;
    private final Consumer<StreamRepair> onChange;
    private final SequencedSet<IdRepair.Run> damagedIds = new LinkedHashSet<>();

    /// Where the next batch begins, so that records which wait for an absent replica hold up no others.
    private long cursor;

    private long retryNanos = FIRST_RETRY_NANOS;
    private long losses;
    private boolean running;
    private boolean closed;

    /// @param onChange is called when [#damagedCount] or [#blocksApply] may have changed
    StreamRepair(GroupScope group, Partition partition, Consumer<StreamRepair> onChange) {
        this.group = group;
        this.partition = partition;
        this.records = new RecordRepair(partition.files().segments());
        this.damage = records.damage();
        this.ids = new IdRepair(partition.files().ids());
        this.onChange = onChange;
    }

    /// @param needed sequences of the records at which apply stopped before the replica was reopened
    void start(List<Long> needed) {
        for (long first : needed) {
            // Damage often covers a whole sector, and apply would stop again at the next record.
            long sequence = first;
            while (sequence != 0 && records.verify(sequence, true) > 0) {
                sequence = partition.nextMessage(sequence + 1);
            }
        }
        damage.attach(this);
    }

    void close() {
        closed = true;
    }

    Partition partition() {
        return partition;
    }

    long damagedCount() {
        return closed ? 0 : damage.pendingCount() + damagedIds.size();
    }

    boolean blocksApply() {
        return damage.nextBlocking(0) != 0;
    }

    @Override
    public boolean isLive(long sequence) {
        return partition.has(sequence);
    }

    @Override
    public void onDamage(long sequence) {
        if (group.peers().isEmpty()) {
            giveUp(sequence);
        } else {
            wake();
        }
    }

    void onDamagedIds(IdRepair.Run run) {
        if (damagedIds.add(run)) {
            LOG.error("[stream {}] Checksum mismatch in message IDs: {}", name(), run);
            wake();
        }
    }

    /// What this replica has of a record that another one asks for.
    Answer answer(long sequence) {
        RecordRepair.Copy copy = records.export(sequence);
        if (copy != null && copy.intact()) {
            return new Answer(Status.INTACT, copy.bytes());
        }
        if (copy != null && isLive(sequence)) {
            return new Answer(Status.DAMAGED, copy.bytes());
        }
        return sequence > partition.lastSequence() ? Answer.UNKNOWN : Answer.REMOVED;
    }

    byte[] answer(IdRepair.Run run) {
        return ids.export(run);
    }

    private void wake() {
        onChange.accept(this);
        if (!running) {
            running = true;
            retryNanos = FIRST_RETRY_NANOS;
            group.execute(this::nextRound);
        }
    }

    private void nextRound() {
        if (closed) {
            return;
        }
        long blocking = damage.nextBlocking(0);
        if (blocking != 0 && group.isLeader()) {
            // Filtered consumers would pass over a message whose subject is wrong in the index.
            group.health().addNeededRecord(partition.streamId(), blocking);
            group.reopen("the index of stream " + name() + " was rebuilt from damaged record " + blocking);
            return;
        }
        Round round = new Round();
        round.guarded(round::start);
    }

    private void giveUp(long sequence) {
        damage.markUnrecoverable(sequence);
        if (isLive(sequence) && group.health().addLostMessage(name(), sequence) && losses++ < LOSSES_LOGGED_MAX) {
            LOG.error("[stream {}] Message {} is lost: no replica has an intact copy", name(), sequence);
        }
    }

    private String name() {
        return partition.config().name();
    }

    /// One batch of records, and one run of ids, asked of all other replicas at once.
    private final class Round {
        private final List<Integer> peers = group.peers();
        private final List<Long> batch = new ArrayList<>();
        private final List<List<Answer>> replies = new ArrayList<>();
        private boolean progressed;
        private boolean over;

        void start() {
            repairIds();
            long bytes = 0;
            for (long at = damage.nextPending(cursor);
                    at != 0 && batch.size() < RepairProtocol.BATCH_RECORDS_MAX && bytes <= RepairProtocol.BATCH_BYTES;
                    at = damage.nextPending(cursor)) {
                cursor = at + 1;
                int length = records.verify(at, false);
                if (length == 0) {
                    progressed = true;
                    break;
                }
                batch.add(at);
                bytes += length;
                // Finds the rest of a damaged range before a reader has to wait for each record of it.
                records.verify(at + 1, false);
            }
            if (batch.isEmpty()) {
                finish();
                return;
            }
            byte[] request = RepairProtocol.recordsRequest(partition.streamId(), group.progressNanos(), batch);
            for (int peer : peers) {
                group.askReplica(peer, request, reply -> guarded(() -> onReply(peer, reply)));
            }
        }

        private void repairIds() {
            damagedIds.removeIf(run -> !ids.has(run));
            if (damagedIds.isEmpty()) {
                return;
            }
            IdRepair.Run run = damagedIds.removeFirst();
            damagedIds.addLast(run);
            rewriteIds(run, ids.export(run));
            byte[] request = RepairProtocol.idsRequest(partition.streamId(), run);
            peers.forEach(peer -> group.askReplica(peer, request, copy -> rewriteIds(run, copy)));
        }

        private void rewriteIds(IdRepair.Run run, byte @Nullable [] copy) {
            if (!closed && copy != null && damagedIds.contains(run) && ids.tryRewrite(run, copy)) {
                damagedIds.remove(run);
                retryNanos = FIRST_RETRY_NANOS;
                group.health().addRepairedRecords(1);
                LOG.warn("[stream {}] Repaired message IDs: {}", name(), run);
                onChange.accept(StreamRepair.this);
            }
        }

        private void onReply(int peer, byte @Nullable [] reply) {
            List<Answer> answers =
                    RepairProtocol.readRecordsReply(reply == null ? RepairProtocol.NOTHING : reply, batch.size());
            replies.add(answers);
            List<RecordRepair.Copy> copies = new ArrayList<>();
            for (int i = 0; i < batch.size(); i++) {
                Answer answer = answers.get(i);
                copies.add(new RecordRepair.Copy(batch.get(i), answer.status() == Status.INTACT, answer.bytes()));
            }
            RecordRepair.Rewritten rewritten = records.rewrite(copies);
            if (rewritten.records() > 0) {
                progressed = true;
                group.health().addRepairedRecords(rewritten.records());
                LOG.warn("[stream {}] Repaired {} records from node {}", name(), rewritten.records(), peer);
            }
            if (rewritten.indexIsWrong()) {
                onChange.accept(StreamRepair.this);
                group.reopen("the index of stream " + name() + " is being rebuilt after a repair");
            } else if (replies.size() == peers.size() || batch.stream().noneMatch(damage::isPending)) {
                for (int i = 0; i < batch.size(); i++) {
                    decide(i);
                }
                finish();
            }
        }

        /// What follows for a record that no reply has repaired.
        private void decide(int position) {
            long sequence = batch.get(position);
            if (!damage.isPending(sequence)) {
                return;
            }
            List<Status> found =
                    replies.stream().map(reply -> reply.get(position).status()).toList();
            if (found.contains(Status.INTACT)) {
                group.requestSnapshot("record " + sequence + " of stream " + name() + " cannot be repaired in place");
            } else if (isLive(sequence) && found.contains(Status.REMOVED)) {
                // This replica removes the message too when it catches up, unless it cannot apply without it.
                if (damage.nextBlocking(sequence) == sequence) {
                    group.requestSnapshot("message " + sequence + " of stream " + name()
                            + " is damaged here and already removed on other replicas");
                }
            } else if (!found.contains(Status.UNKNOWN)) {
                giveUp(sequence);
                progressed = true;
            }
        }

        void guarded(Runnable work) {
            if (closed || over) {
                return;
            }
            try {
                work.run();
            } catch (DamagedRecordException _) {
                // An index was rebuilt; the next round uses it.
                finish();
            } catch (StorageException e) {
                if (retryNanos < RETRY_NANOS_MAX) {
                    LOG.error("[stream {}] The repair failed and will be retried", name(), e);
                }
                group.requestSnapshot("stream " + name() + " cannot be repaired: " + e.getMessage());
                finish();
            }
        }

        private void finish() {
            over = true;
            onChange.accept(StreamRepair.this);
            boolean wraps = damage.nextPending(cursor) == 0;
            cursor = wraps ? 0 : cursor;
            if (damagedCount() == 0) {
                running = false;
            } else if (progressed) {
                retryNanos = FIRST_RETRY_NANOS;
                group.execute(StreamRepair.this::nextRound);
            } else if (wraps) {
                group.schedule(retryNanos, StreamRepair.this::nextRound);
                retryNanos = Math.min(2 * retryNanos, RETRY_NANOS_MAX);
            } else {
                group.schedule(FIRST_RETRY_NANOS, StreamRepair.this::nextRound);
            }
        }
    }
}
