package dev.stationmaster.engine.simulation;

import static dev.stationmaster.engine.simulation.PlantedDefect.replace;

import dev.stationmaster.engine.delivery.DeadLetterSink;
import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.PartitionView.ConsumerView;
import dev.stationmaster.engine.partition.Partitions;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeHandler;
import java.nio.charset.StandardCharsets;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/// As [PlantedDefect], for the scenario [Scenario#KEY_ORDER].
enum KeyOrderDefect implements Seams {
    /// A new leader takes its progress records for committed as soon as it has proposed them.
    KEY_RELEASED_BEFORE_THE_COMMIT(Invariant.KEY_PREDECESSOR_SETTLED) {
        @Override
        public GroupScope leaderScope(GroupScope scope) {
            return replace(GroupScope.class, scope, "propose", values -> {
                scope.propose((byte[]) values[0], (byte[]) values[1], (boolean) values[2], _ -> {});
                scope.execute(() -> ((OutcomeHandler) values[3]).onOutcome(Outcome.Done.EMPTY));
                return null;
            });
        }

        @Override
        public Partitions leaderPartitions(Partitions partitions) {
            return withConsumers(partitions, consumer -> replace(ConsumerView.class, consumer, "needs", _ -> false));
        }
    },

    /// A new leader does not know which messages are pending.
    PENDING_MESSAGES_FORGOTTEN(Invariant.KEY_PREDECESSOR_SETTLED) {
        @Override
        public Partitions leaderPartitions(Partitions partitions) {
            return withConsumers(
                    partitions, consumer -> replace(ConsumerView.class, consumer, "forEachPending", _ -> null));
        }
    },

    /// A new leader does not know which keys wait for a dead letter.
    HELD_KEYS_FORGOTTEN(Invariant.KEY_WAITS_FOR_DEAD_LETTER) {
        @Override
        public Partitions leaderPartitions(Partitions partitions) {
            return withConsumers(
                    partitions, consumer -> replace(ConsumerView.class, consumer, "heldKeys", _ -> new TreeMap<>()));
        }
    },

    /// A leader never learns that a dead letter was resolved.
    HELD_KEY_NEVER_RELEASED(Invariant.PROGRESS) {
        @Override
        public DeadLetterSink deadLetters(DeadLetterSink sink) {
            return replace(DeadLetterSink.class, sink, "findUnresolved", _ -> new CompletableFuture<>());
        }
    },

    /// A deposed leader goes on delivering.
    LEASE_IGNORED(Invariant.KEY_NEVER_GOES_BACK) {
        @Override
        public GroupScope leaderScope(GroupScope scope) {
            return replace(GroupScope.class, scope, "mayServe", _ -> true);
        }
    },

    /// A reply to an earlier delivery counts as one to the current delivery.
    LATE_ACK_FREES_THE_KEY(Invariant.KEY_WAITS_FOR_HOLDER) {
        @Override
        public GroupMachine machine(GroupMachine machine, GroupScope scope) {
            return withReplies(machine, reply -> {
                String[] tokens = reply.subject().split("\\.");
                tokens[4] = "1000";
                return new Message(String.join(".", tokens), reply.reply(), reply.headers(), reply.payload());
            });
        }
    },

    /// A nak is followed by the next delivery after a nanosecond.
    BACKOFF_SKIPPED(Invariant.RETRY_WAITS) {
        @Override
        public GroupMachine machine(GroupMachine machine, GroupScope scope) {
            byte[] nak = "-NAK {\"delay\":1}".getBytes(StandardCharsets.UTF_8);
            return withReplies(machine, reply -> reply.payload()[0] == '-' ? Message.of(reply.subject(), nak) : reply);
        }
    };

    final Invariant invariant;

    KeyOrderDefect(Invariant invariant) {
        this.invariant = invariant;
    }

    /// Changes the consumers of the streams that a leader finds when it takes over.
    private static Partitions withConsumers(Partitions partitions, UnaryOperator<ConsumerView> change) {
        return replace(
                Partitions.class,
                partitions,
                "all",
                _ -> partitions.all().stream()
                        .map(stream -> withConsumers(stream, change))
                        .toList());
    }

    private static PartitionView withConsumers(PartitionView stream, UnaryOperator<ConsumerView> change) {
        PartitionView listing = replace(
                PartitionView.class,
                stream,
                "consumers",
                _ -> stream.consumers().stream().map(change).toList());
        return replace(PartitionView.class, listing, "consumer", values -> {
            ConsumerView consumer = stream.consumer((String) values[0]);
            return consumer == null ? null : change.apply(consumer);
        });
    }

    private static GroupMachine withReplies(GroupMachine machine, UnaryOperator<Message> change) {
        return replace(GroupMachine.class, machine, "onRequest", values -> {
            GroupRequest request = (GroupRequest) values[0];
            boolean isReply = request.message().subject().startsWith(AckSubject.PREFIX);
            machine.onRequest(isReply ? new GroupRequest(change.apply(request.message()), request.from()) : request);
            return null;
        });
    }
}
