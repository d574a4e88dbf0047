package dev.stationmaster.engine.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.consumer.ConsumerPosition;
import dev.stationmaster.engine.group.GroupMachine;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.partition.Partitions;
import dev.stationmaster.engine.replication.CommandCodec;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.replication.PartitionCommand.Firing;
import dev.stationmaster.engine.router.Router;
import dev.stationmaster.engine.schedule.MessageTtl;
import dev.stationmaster.engine.sequence.SequenceSet;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Defects that prove the checker. Each wraps a part of the product and must be reported as a violation of its
/// [#invariant].
enum PlantedDefect implements Seams {
    /// A checkpoint names files that it has not flushed.
    CHECKPOINT_WITHOUT_FSYNC(Invariant.NO_INTERNAL_ERROR) {
        @Override
        public GroupMachine machine(GroupMachine machine, GroupScope scope) {
            return replace(GroupMachine.class, machine, "filesOfImage", _ -> GroupMachine.FileFlush.NOTHING);
        }
    },

    /// The leader confirms a publish that no follower has.
    COMMIT_WITHOUT_QUORUM(Invariant.CONFIRMED_IS_KEPT) {
        @Override
        public int commitQuorum(int majority) {
            return 1;
        }
    },

    /// A batch that is sent again is applied again, because it belongs to no origin session.
    RESEND_WITHOUT_DEDUPLICATION(Invariant.STORED_AT_MOST_ONCE) {
        @Override
        public Batch batch(Batch batch) {
            return new Batch(
                    batch.group(),
                    0,
                    batch.session(),
                    batch.number(),
                    0,
                    batch.count(),
                    batch.lasting(),
                    batch.commands(),
                    batch.payloads());
        }
    },

    /// Now and then a message waits until the next one has entered the origin.
    PUBLISH_OVERTAKEN(Invariant.PUBLISH_ORDER) {
        @Override
        public BiConsumer<PartitionCommand, OutcomeHandler> ingest(
                BiConsumer<PartitionCommand, OutcomeHandler> origin) {
            List<Runnable> held = new ArrayList<>();
            return (command, handler) -> {
                if (command instanceof PartitionCommand.Append append && append.payload().length % 40 == 0) {
                    held.add(() -> origin.accept(command, handler));
                } else {
                    origin.accept(command, handler);
                    held.forEach(Runnable::run);
                    held.clear();
                }
            };
        }
    },

    /// A leader applies commands with its own clock in place of the entry's time.
    APPLY_READS_THE_CLOCK(Invariant.REPLICAS_EQUAL) {
        @Override
        public GroupMachine machine(GroupMachine machine, GroupScope scope) {
            return replace(
                    GroupMachine.class,
                    machine,
                    "apply",
                    values -> machine.apply(
                            (ByteBuffer) values[0], (ByteBuffer) values[1], scope.leaderTimeNanos(), (long) values[3]));
        }
    },

    /// A new leader skips the last message of a backlog as lost, although it is intact.
    INTACT_MESSAGE_COUNTED_AS_LOST(Invariant.LEDGER_BALANCES) {
        @Override
        public GroupMachine machine(GroupMachine machine, GroupScope scope) {
            return replace(GroupMachine.class, machine, "onLeaderReady", _ -> {
                machine.onLeaderReady();
                PartitionView state = ((Partitions) machine).named("STATE");
                if (state != null) {
                    scope.propose(
                            new PartitionCommand.SkipLost(state.streamId(), "replaced", state.lastSequence()), _ -> {});
                }
                return null;
            });
        }
    },

    /// A new leader puts a consumer back to the start of its stream.
    CONSUMER_RESET_AT_FAILOVER(Invariant.ACK_FLOOR_NEVER_FALLS) {
        @Override
        public GroupMachine machine(GroupMachine machine, GroupScope scope) {
            return replace(GroupMachine.class, machine, "onLeaderReady", _ -> {
                machine.onLeaderReady();
                ConsumerPosition start = new ConsumerPosition(0, new SequenceSet(), Long.MAX_VALUE);
                scope.propose(new PartitionCommand.MoveConsumer(SimulatedStream.ORDERS.id(), "all", start), _ -> {});
                return null;
            });
        }
    },

    /// A message counts as acknowledged when it is sent.
    SETTLED_WHEN_SENT(Invariant.ACK_FLOOR_SKIPS_NOTHING) {
        @Override
        public Router router(Router router, Consumer<GroupRequest> broker) {
            return replace(Router.class, router, "deliver", values -> {
                Message message = (Message) values[1];
                if (message.reply().startsWith(AckSubject.PREFIX)) {
                    broker.accept(ack(message));
                }
                return router.deliver((String) values[0], message);
            });
        }
    },

    /// Delivery silently steps over a message, as if its record were unreadable.
    MESSAGE_SKIPPED(Invariant.DELIVERY_ORDER) {
        @Override
        public Router router(Router router, Consumer<GroupRequest> broker) {
            return replace(Router.class, router, "deliver", values -> {
                Message message = (Message) values[1];
                if (message.reply().startsWith(AckSubject.PREFIX)
                        && AckSubject.parse(message.reply()).sequence() == 17) {
                    broker.accept(ack(message));
                    return true;
                }
                return router.deliver((String) values[0], message);
            });
        }
    },

    /// A leader skips the occurrences of a downtime without reporting them.
    MISSED_OCCURRENCES_NOT_REPORTED(Invariant.OCCURRENCE_ONCE_OR_MISSED) {
        @Override
        public GroupScope leaderScope(GroupScope scope) {
            return withFirings(
                    scope, firing -> new Firing(firing.sequence(), firing.dueNanos(), firing.nextNanos(), 0));
        }
    },

    /// An occurrence that follows a downtime stays due, and is published again.
    OCCURRENCE_REPEATED(Invariant.OCCURRENCE_ONCE_OR_MISSED) {
        @Override
        public GroupScope leaderScope(GroupScope scope) {
            return withFirings(
                    scope,
                    firing -> firing.missed() == 0
                            ? firing
                            : new Firing(firing.sequence(), firing.dueNanos(), firing.dueNanos(), 0));
        }
    },

    /// A TTL of four seconds ends after three.
    TTL_SHORTENED(Invariant.TTL_ENDS_ON_TIME) {
        @Override
        public BiConsumer<PartitionCommand, OutcomeHandler> ingest(
                BiConsumer<PartitionCommand, OutcomeHandler> origin) {
            return (command, handler) -> origin.accept(
                    command instanceof PartitionCommand.Append append
                                    && "4".equals(HeaderBlock.value(append.headers(), MessageTtl.HEADER))
                            ? new PartitionCommand.Append(
                                    append.streamId(),
                                    append.subject(),
                                    HeaderBlock.of(MessageTtl.HEADER, "3"),
                                    append.payload())
                            : command,
                    handler);
        }
    },

    /// The messages of an atomic batch are proposed one by one.
    BATCH_SPLIT(Invariant.BATCH_WHOLE_OR_NONE) {
        @Override
        public BiConsumer<PartitionCommand, OutcomeHandler> ingest(
                BiConsumer<PartitionCommand, OutcomeHandler> origin) {
            return (command, handler) -> {
                if (command instanceof PartitionCommand.AppendBatch(long stream, List<Message> messages)) {
                    messages.forEach(one -> origin.accept(
                            new PartitionCommand.Append(stream, one.subject(), one.headers(), one.payload()), _ -> {}));
                } else {
                    origin.accept(command, handler);
                }
            };
        }
    },

    /// Only the first leader of a group serves pulls.
    NO_DELIVERY_AFTER_FAILOVER(Invariant.PROGRESS) {
        @Override
        public GroupMachine machine(GroupMachine machine, GroupScope scope) {
            boolean[] first = {false};
            GroupMachine watched = replace(GroupMachine.class, machine, "onLeaderReady", _ -> {
                first[0] = scope.groupTimeNanos() == 0;
                machine.onLeaderReady();
                return null;
            });
            return replace(GroupMachine.class, watched, "onRequest", values -> {
                if (first[0]) {
                    machine.onRequest((GroupRequest) values[0]);
                }
                return null;
            });
        }
    };

    final Invariant invariant;

    PlantedDefect(Invariant invariant) {
        this.invariant = invariant;
    }

    private static GroupRequest ack(Message delivery) {
        return new GroupRequest(Message.of(delivery.reply(), "+ACK".getBytes(UTF_8)), ClientIdentity.ofNode(1));
    }

    private static GroupScope withFirings(GroupScope scope, UnaryOperator<Firing> change) {
        return replace(GroupScope.class, scope, "propose", values -> {
            PartitionCommand command =
                    CommandCodec.read(ByteBuffer.wrap((byte[]) values[0]), ByteBuffer.wrap((byte[]) values[1]));
            if (command instanceof PartitionCommand.FireSchedules(long stream, List<Firing> firings)) {
                command = new PartitionCommand.FireSchedules(
                        stream, firings.stream().map(change).toList());
            }
            scope.propose(
                    CommandCodec.header(command), (byte[]) values[1], (boolean) values[2], (OutcomeHandler) values[3]);
            return null;
        });
    }

    /// A decorator that forwards every method of a public interface but one.
    static <T> T replace(Class<T> type, T target, String method, Function<Object[], Object> replacement) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, called, values) -> {
            try {
                return called.getName().equals(method) ? replacement.apply(values) : called.invoke(target, values);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }
}
