package dev.stationmaster.engine.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.consumer.ConsumerConfig.AckPolicy;
import dev.stationmaster.engine.consumer.ConsumerConfig.DeliverPolicy;
import dev.stationmaster.engine.consumer.ConsumerLedger;
import dev.stationmaster.engine.consumer.ConsumerPosition;
import dev.stationmaster.engine.consumer.ConsumerProgress;
import dev.stationmaster.engine.consumer.ConsumerProgress.Exhausted;
import dev.stationmaster.engine.consumer.ConsumerProgress.Range;
import dev.stationmaster.engine.consumer.DispositionRanges;
import dev.stationmaster.engine.message.Disposition;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.RemovalCause;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.PartitionCommand.Action;
import dev.stationmaster.engine.replication.PartitionCommand.PurgeStream;
import dev.stationmaster.engine.replication.PartitionCommand.PutConsumer;
import dev.stationmaster.engine.sequence.SequenceSet;
import dev.stationmaster.engine.stream.HeaderRules;
import dev.stationmaster.engine.stream.StreamConfig.Retention;
import dev.stationmaster.testing.IntegrationTest;
import dev.stationmaster.testing.StandstillGuard;
import dev.stationmaster.testing.TestRun;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares the ledgers with a [LedgerModel] under random commands, on two replicas whose segments differ in size.
@IntegrationTest
class LedgerPropertyTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int[] SEGMENT_BYTES = {2_000, 1 << 20};
    private static final List<String> SUBJECTS = List.of("s.a", "s.b", "s.b.c");
    private static final List<List<String>> FILTERS = List.of(
            List.of(),
            List.of("s.a"),
            List.of("s.>"),
            List.of("s.*"),
            List.of("s.b", "s.b.>"),
            List.of("t"),
            List.of("s.a", "*.b.c", "t.1", "t.2", "t.3"));

    @TempDir
    private Path directory;

    private final Set<RemovalCause> counted = EnumSet.noneOf(RemovalCause.class);
    private final Set<RemovalCause> reported = EnumSet.noneOf(RemovalCause.class);

    @Test
    void everyTermAgreesWithTheModel() throws IOException {
        for (int round = 0; round < TestRun.repetitions(60, 1_000); round++) {
            StandstillGuard.moved("round " + round);
            long seed = TestRun.seed() + round;
            try {
                new Round(new Random(seed), directory.resolve("round" + round)).run();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("failed in the round that runs first with -Dstationmaster.seed=" + seed, e);
            }
        }
        assertThat(counted).containsExactlyElementsOf(ConsumerLedger.CAUSES);
        assertThat(reported)
                .contains(RemovalCause.AGE, RemovalCause.SIZE, RemovalCause.TTL, RemovalCause.PURGE)
                .contains(RemovalCause.DELETE);
    }

    @Test
    void aMessageThatOnlyALaterFilterIncludesIsNotAcknowledgedAfterGoingBack() throws IOException {
        new Round(new Random(253_458_176), directory).run();
    }

    @Test
    void aMessageSettledAheadKeepsItsDispositionAfterGoingBack() throws IOException {
        new Round(new Random(253_458_321), directory.resolve("removed")).run();
        new Round(new Random(777_032), directory.resolve("skipped")).run();
    }

    private record Stored(String subject, long timeNanos) {}

    private final class Round {
        private final Random random;
        private final Path base;
        private final Settings settings = new Settings();
        private final List<String> subjects;
        private final List<Partition> replicas = new ArrayList<>();
        private final TreeMap<Long, Stored> messages = new TreeMap<>();
        private final Map<Long, RemovalCause> causes = new HashMap<>();
        private final TreeMap<String, LedgerModel> models = new TreeMap<>();
        private long time = SECOND;
        private long lastRemoved;

        Round(Random random, Path base) {
            this.random = random;
            this.base = base;
            settings.retention = random.nextInt(4) == 0 ? Retention.INTEREST : Retention.LIMITS;
            settings.hold = 1_000_000 * SECOND;
            settings.maxAge = pick(List.of(0L, 30 * SECOND));
            settings.maxPerSubject = pick(List.of(-1L, -1L, 100L));
            settings.duplicateWindow = 0;
            subjects = random.nextInt(3) == 0 ? List.of("s.a") : SUBJECTS;
            for (int bytes : SEGMENT_BYTES) {
                Partition replica = Partition.create(7, settings.stream(), time, base.resolve("r" + bytes), bytes);
                replica.ledgers().start();
                replicas.add(replica);
            }
        }

        void run() throws IOException {
            for (int step = 0; step < 80; step++) {
                switch (random.nextInt(20)) {
                    case 0 -> purge();
                    case 1 -> delete();
                    case 2, 3 -> expire();
                    case 4 -> limit();
                    case 5, 6, 7 -> putConsumer();
                    case 8 -> restart();
                    case 9, 10, 11, 12, 13, 14, 15 -> changeConsumer();
                    default -> append(random.nextInt(3) == 0 ? 150 : 5);
                }
                replicas.forEach(this::compare);
            }
            replicas.forEach(Partition::close);
        }

        private Partition first() {
            return replicas.getFirst();
        }

        private void apply(Consumer<Partition> command) {
            for (Partition replica : replicas) {
                replica.ledgers().setTime(time);
                replica.ledgers().setRecordsDispositions(true);
                command.accept(replica);
                replica.flushWrites();
            }
        }

        /// Enters the messages that the stream no longer has in the model.
        private void onRemoved(Function<Stored, RemovalCause> cause) {
            messages.entrySet().removeIf(message -> {
                if (first().has(message.getKey())) {
                    return false;
                }
                causes.put(message.getKey(), cause.apply(message.getValue()));
                lastRemoved = message.getKey();
                models.values().forEach(model -> model.remove(message.getKey(), causes.get(message.getKey())));
                return true;
            });
        }

        private void append(int count) {
            for (int i = 0; i < count; i++) {
                String subject = pick(subjects);
                byte[] headers = random.nextInt(30) == 0 ? HeaderBlock.of("Nats-TTL", "10s") : HeaderBlock.NONE;
                apply(replica -> replica.append(subject, headers, new byte[20], HeaderRules.TIMED_STATION, time));
                long sequence = first().lastSequence();
                if (first().has(sequence)) {
                    messages.put(sequence, new Stored(subject, time));
                }
                models.values().stream().filter(model -> model.wants(subject)).forEach(model -> model.offer(sequence));
            }
            onRemoved(_ -> RemovalCause.SIZE);
        }

        private void expire() {
            time += random.nextInt(25) * SECOND;
            apply(replica -> replica.expire(time));
            onRemoved(message -> settings.maxAge > 0 && message.timeNanos() + settings.maxAge <= time
                    ? RemovalCause.AGE
                    : RemovalCause.TTL);
        }

        private void purge() {
            long before = random.nextBoolean() ? anySequence() : 0;
            long keep = before == 0 && random.nextBoolean() ? random.nextInt(100) : 0;
            PurgeStream command = new PurgeStream(7, pick(List.of("", "", "s.a", "s.>")), before, keep);
            apply(replica -> replica.purge(command));
            onRemoved(_ -> RemovalCause.PURGE);
        }

        private void delete() {
            long sequence = anySequence();
            apply(replica -> replica.deleteMessage(sequence));
            onRemoved(_ -> RemovalCause.DELETE);
        }

        private void limit() {
            // Any update also removes the messages that no consumer needs, which the new limits are not the cause of.
            apply(replica -> replica.update(settings.stream(), time));
            onRemoved(_ -> RemovalCause.CONSUMED);
            settings.maxMessages = pick(List.of(-1L, -1L, 50L));
            settings.maxBytes = pick(List.of(-1L, -1L, 3_000L));
            apply(replica -> replica.update(settings.stream(), time));
            onRemoved(_ -> RemovalCause.SIZE);
        }

        private void putConsumer() {
            String name = pick(List.of("a", "b", "c"));
            List<String> filters = pick(FILTERS);
            LedgerModel known = models.get(name);
            if (known != null) {
                changeFilters(name, known, filters);
                return;
            }
            DeliverPolicy policy = filters.isEmpty() || settings.retention == Retention.INTEREST
                    ? DeliverPolicy.ALL
                    : pick(List.of(DeliverPolicy.ALL, DeliverPolicy.NEW, DeliverPolicy.LAST_PER_SUBJECT));
            put(Settings.consumer(name, pick(List.of(AckPolicy.values())), policy, 0, filters.toArray(String[]::new)));
            LedgerModel model = new LedgerModel(filters);
            models.put(name, model);
            startingAt(policy == DeliverPolicy.NEW ? Long.MAX_VALUE : 0, model, policy)
                    .forEach(model::offer);
            onRemoved(_ -> RemovalCause.CONSUMED);
        }

        private void put(ConsumerConfig config) {
            PutConsumer command = new PutConsumer(7, config.name(), config, Action.CREATE_OR_UPDATE);
            apply(replica -> assertThat(replica.putConsumer(command, time)).isEqualTo(Outcome.Done.EMPTY));
        }

        private TreeSet<Long> startingAt(long first, LedgerModel model, DeliverPolicy policy) {
            Map<Object, Long> chosen = new HashMap<>();
            messages.tailMap(first).forEach((sequence, message) -> {
                if (model.wants(message.subject())) {
                    chosen.put(policy == DeliverPolicy.LAST_PER_SUBJECT ? message.subject() : sequence, sequence);
                }
            });
            return new TreeSet<>(chosen.values());
        }

        private void changeFilters(String name, LedgerModel model, List<String> filters) {
            PartitionView.ConsumerView view = first().consumer(name);
            if (view.config().deliverPolicy() != DeliverPolicy.ALL) {
                return;
            }
            model.filters = filters;
            model.forgottenThrough = Math.max(model.forgottenThrough, model.passedThrough);
            TreeSet<Long> next = startingAt(view.deliveredStreamSequence() + 1, model, DeliverPolicy.ALL);
            view.settledAhead().forEach(next::remove);
            next.addAll(view.pending().keySet());
            model.replaceBacklog(next);
            put(Settings.consumer(
                    name, view.config().ackPolicy(), DeliverPolicy.ALL, 0, filters.toArray(String[]::new)));
            onRemoved(_ -> RemovalCause.CONSUMED);
        }

        private void changeConsumer() {
            if (models.isEmpty()) {
                return;
            }
            String name = pick(List.copyOf(models.keySet()));
            LedgerModel model = models.get(name);
            switch (random.nextInt(8)) {
                case 0 -> reset(name, model);
                case 1 -> move(name, model);
                case 2 -> {
                    long sequence = anySequence();
                    model.remove(sequence, RemovalCause.LOST);
                    apply(replica -> replica.skipLost(name, sequence));
                }
                default -> progress(name, model);
            }
            onRemoved(_ -> RemovalCause.CONSUMED);
        }

        private void reset(String name, LedgerModel model) {
            long sequence = anySequence();
            model.replaceBacklog(
                    startingAt(sequence, model, first().consumer(name).config().deliverPolicy()));
            apply(replica -> replica.resetConsumer(name, sequence));
        }

        private void move(String name, LedgerModel model) {
            if (first().consumer(name).initialThrough() > 0) {
                return;
            }
            long delivered = anySequence() - 1;
            TreeSet<Long> next = startingAt(delivered + 1, model, DeliverPolicy.ALL);
            SequenceSet unsettled = new SequenceSet();
            startingAt(0, model, DeliverPolicy.ALL).headSet(delivered, true).stream()
                    .filter(_ -> random.nextInt(20) == 0)
                    .forEach(unsettled::add);
            unsettled.forEach(next::add);
            model.replaceBacklog(next);
            apply(replica -> replica.moveConsumer(name, new ConsumerPosition(delivered, unsettled, Long.MAX_VALUE)));
        }

        /// Delivers some messages, and settles some of the backlog, also above the delivered mark. Applied twice.
        private void progress(String name, LedgerModel model) {
            PartitionView.ConsumerView view = first().consumer(name);
            AckPolicy policy = view.config().ackPolicy();
            long delivered = Math.min(first().lastSequence(), view.deliveredStreamSequence() + random.nextInt(60));
            List<Range> settled = new ArrayList<>();
            List<Exhausted> exhausted = new ArrayList<>();
            List<DispositionRanges.Entry> forwarded = new ArrayList<>();
            long reach = policy == AckPolicy.EXPLICIT ? delivered + 5 : delivered;
            for (long sequence : List.copyOf(model.backlog.headSet(reach, true))) {
                int roll = random.nextInt(10);
                if (policy == AckPolicy.NONE) {
                    if (sequence > view.deliveredStreamSequence()) {
                        model.acknowledge(sequence);
                    }
                } else if (roll == 0 && sequence <= delivered) {
                    exhausted.add(new Exhausted(sequence, 3, ""));
                    model.deadLetter(sequence);
                } else if (roll == 6 && policy == AckPolicy.EXPLICIT) {
                    settled.add(new Range(sequence, sequence));
                    forwarded.add(new DispositionRanges.Entry(sequence, sequence, Disposition.FORWARDED));
                    model.settle(sequence, Disposition.FORWARDED);
                } else if (roll < 6) {
                    settled.add(new Range(sequence, sequence));
                    List.copyOf(model.backlog.subSet(policy == AckPolicy.ALL ? 0 : sequence, sequence + 1))
                            .forEach(model::acknowledge);
                }
            }
            ConsumerProgress record =
                    new ConsumerProgress(delivered, 0, settled, List.of(), List.of(), exhausted, forwarded);
            apply(replica -> Letters.apply(replica, name, record));
            apply(replica -> Letters.apply(replica, name, record));
        }

        private void restart() throws IOException {
            int at = random.nextInt(replicas.size());
            ByteArrayOutputStream image = new ByteArrayOutputStream();
            replicas.get(at).writeImage(new DataOutputStream(image));
            replicas.get(at).close();
            DataInputStream in = new DataInputStream(new ByteArrayInputStream(image.toByteArray()));
            replicas.set(at, Partition.restore(in, base.resolve("r" + SEGMENT_BYTES[at]), SEGMENT_BYTES[at]));
        }

        private void compare(Partition replica) {
            assertThat(replica.isHalted()).isFalse();
            models.forEach((name, model) -> {
                ConsumerLedger ledger = replica.consumer(name).ledger();
                long backlog = replica.backlogThrough(name, replica.lastSequence());
                assertThat(backlog).as("backlog").isEqualTo(model.backlog.size());
                assertThat(ledger.acknowledged()).as("acknowledged").isEqualTo(model.acknowledged);
                assertThat(ledger.deadLettered()).as("dead-lettered").isEqualTo(model.deadLettered);
                for (RemovalCause cause : ConsumerLedger.CAUSES) {
                    assertThat(ledger.removed(cause)).as("%s", cause).isEqualTo(model.removed.getOrDefault(cause, 0L));
                }
                assertThat(ledger.finished() + backlog).as("offered").isEqualTo(model.offered);
                counted.addAll(model.removed.keySet());
                compareDispositions(replica.consumer(name), model);
            });
            for (int i = 0; i < 10; i++) {
                long sequence = i == 0 ? lastRemoved : 1 + random.nextLong(replica.lastSequence() + 1);
                assertThat(replica.removalCause(sequence)).isEqualTo(first().removalCause(sequence));
                if (causes.containsKey(sequence)
                        && replica.removalCause(sequence).isPresent()) {
                    assertThat(replica.removalCause(sequence)).contains(causes.get(sequence));
                    reported.add(causes.get(sequence));
                }
            }
        }

        /// A message is shown as acknowledged, forwarded or dead-lettered exactly if it was.
        private void compareDispositions(PartitionView.ConsumerView consumer, LedgerModel model) {
            Set<Disposition> settlements =
                    EnumSet.of(Disposition.ACKNOWLEDGED, Disposition.FORWARDED, Disposition.DEAD_LETTERED);
            model.passedThrough = Math.max(model.passedThrough, consumer.deliveredStreamSequence());
            consumer.settledAhead().forEach(ahead -> model.passedThrough = Math.max(model.passedThrough, ahead));
            model.forgottenThrough = Math.max(model.forgottenThrough, consumer.initialThrough());
            messages.forEach((sequence, message) -> {
                if (!model.wants(message.subject()) || model.backlog.contains(sequence)) {
                    return;
                }
                Disposition expected = model.dispositions.get(sequence);
                Disposition recorded = consumer.disposition(sequence);
                boolean isForgotten = recorded == Disposition.NOT_RECORDED && sequence <= model.forgottenThrough;
                if (!isForgotten && (settlements.contains(expected) || settlements.contains(recorded))) {
                    assertThat(recorded).as("message %d", sequence).isEqualTo(expected);
                }
            });
        }

        /// From the first message to the next sequence.
        private long anySequence() {
            long from = first().stats().firstSequence();
            return from + random.nextLong(first().lastSequence() - from + 2);
        }

        private <T> T pick(List<T> choices) {
            return choices.get(random.nextInt(choices.size()));
        }
    }
}
