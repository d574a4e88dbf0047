package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.Delivery;
import dev.stationmaster.engine.stationclient.Settlement;
import dev.stationmaster.engine.stationclient.StationException;
import dev.stationmaster.engine.stationclient.StationException.Kind;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/// Sends messages within the client's Receive Maximum, and settles their deliveries when it acknowledges them.
/// Confined to the event loop.
final class OutgoingPublishes {
    private static final int PACKET_ID_MAX = 0xffff;
    private static final int QUEUED_BYTES_MAX = 1 << 20;

    private final MqttConnection connection;
    private final PacketWriter writer;
    private final Qos2State qos2;
    private final int receiveMaximum;
    private final Runnable onRoom;
    private final Map<Integer, InFlight> inFlight = new HashMap<>();

    /// Messages whose QoS 2 state is being saved, and those behind them.
    private final ArrayDeque<Queued> queue = new ArrayDeque<>(1);

    private long queuedBytes;

    /// Messages of QoS 2 that an earlier connection sent, and that their group may deliver again.
    private final Map<MessagePosition, Integer> resendIds = new HashMap<>();

    /// The same, if the client has confirmed their receipt.
    private final Set<MessagePosition> received = new HashSet<>();

    /// The packet IDs whose PUBREL waits for the cluster.
    private final Set<Integer> releasing = new HashSet<>();

    /// Random, so that a late PUBACK for the previous connection is unlikely to match a message of this one.
    private int lastPacketId;

    /// @param delivery null if no group is waiting for the acknowledgement
    private record InFlight(int qos, @Nullable Delivery delivery) {}

    private record Queued(Runnable write, int bytes, CompletableFuture<Void> ready) {}

    /// @param onRoom runs when [#hasRoom] may have become true
    OutgoingPublishes(SessionScope scope, Qos2State qos2, int receiveMaximum, Runnable onRoom) {
        this.connection = scope.connection();
        this.writer = scope.writer();
        this.qos2 = qos2;
        this.receiveMaximum = receiveMaximum;
        this.onRoom = onRoom;
        this.lastPacketId = qos2.isDurable() ? ThreadLocalRandom.current().nextInt(PACKET_ID_MAX) : 0;
    }

    /// Continues the QoS 2 exchanges of the previous connection.
    void resume() {
        // A message that expired or left its station never comes again, and its packet ID must not stay taken.
        int excess = qos2.outgoing().size() - 2 * MqttLimits.RECEIVE_MAXIMUM;
        for (Map.Entry<Integer, Qos2State.Outgoing> exchange : qos2.outgoing().entrySet()) {
            MessagePosition position = exchange.getValue().position();
            if (excess-- > 0 || exchange.getValue().released() || position == null) {
                Optional.ofNullable(position).ifPresent(received::add);
                inFlight.put(exchange.getKey(), new InFlight(2, null));
                writer.acknowledge(PacketWriter.PUBREL, exchange.getKey(), ReasonCode.SUCCESS, "");
            } else {
                resendIds.put(position, exchange.getKey());
            }
        }
    }

    boolean hasRoom() {
        return inFlight.size() < receiveMaximum
                && queuedBytes < QUEUED_BYTES_MAX
                && writer.isWritable()
                && !connection.isClosed();
    }

    /// Call only while [#hasRoom].
    ///
    /// @param position null unless the session's own group delivered it
    /// @return false if the message exceeds the client's maximum packet size; the delivery is then not settled
    boolean trySend(
            ApplicationMessage message,
            PacketWriter.Options requested,
            @Nullable Delivery delivery,
            @Nullable MessagePosition position) {
        if (delivery != null && position != null && !received.isEmpty() && received.remove(position)) {
            delivery.ack();
            return true;
        }
        Integer earlierId = position == null || resendIds.isEmpty() ? null : resendIds.remove(position);
        PacketWriter.Options options = earlierId == null
                ? requested
                : new PacketWriter.Options(2, requested.retain(), requested.subscriptionIds());
        if (!writer.fits(message, options)) {
            connection.count(ReasonCode.PACKET_TOO_LARGE);
            return false;
        }
        int packetId = 0;
        if (options.qos() > 0) {
            packetId = earlierId == null ? nextPacketId() : earlierId;
            inFlight.put(packetId, new InFlight(options.qos(), delivery));
        }
        boolean mustSave = options.qos() == 2 && qos2.isDurable();
        boolean isDuplicate = earlierId != null
                || (options.qos() == 1 && position != null && delivery != null && delivery.count() > 1);
        if (!mustSave && queue.isEmpty()) {
            write(message, options, packetId, isDuplicate, delivery);
            return true;
        }
        if (mustSave) {
            qos2.putOutgoing(packetId, new Qos2State.Outgoing(position, position == null));
        }
        int id = packetId;
        enqueue(new Queued(
                () -> write(message, options, id, isDuplicate, delivery),
                message.payload().length + message.properties().size() + MqttLimits.TOPIC_BYTES,
                mustSave ? qos2.save() : CompletableFuture.completedFuture(null)));
        return true;
    }

    private void write(
            ApplicationMessage message,
            PacketWriter.Options options,
            int packetId,
            boolean isDuplicate,
            @Nullable Delivery delivery) {
        writer.publish(message, options, packetId, isDuplicate);
        connection.counters().onMessageSent(message.payload().length);
        if (options.qos() == 0 && delivery != null) {
            delivery.ack();
        }
    }

    private void enqueue(Queued message) {
        queue.addLast(message);
        queuedBytes += message.bytes();
        whenSaved(message.ready(), () -> {
            while (!queue.isEmpty() && queue.getFirst().ready().state() == Future.State.SUCCESS) {
                Queued first = queue.removeFirst();
                queuedBytes -= first.bytes();
                first.write().run();
            }
            onRoom.run();
        });
    }

    private int nextPacketId() {
        do {
            lastPacketId = lastPacketId % PACKET_ID_MAX + 1;
        } while (inFlight.containsKey(lastPacketId)
                || (qos2.isDurable() && qos2.outgoing().containsKey(lastPacketId)));
        return lastPacketId;
    }

    /// A PUBACK. One for an unknown ID is ignored: it may be meant for the previous connection.
    void handleAck(int packetId, int reasonCode) {
        InFlight sent = inFlight.get(packetId);
        if (sent != null && sent.qos() == 1) {
            finish(packetId, sent, reasonCode);
        }
    }

    /// A PUBREC.
    void handleReceived(int packetId, int reasonCode) {
        Qos2State.Outgoing state = qos2.outgoing().get(packetId);
        MessagePosition position = state == null ? null : state.position();
        if (position != null && resendIds.remove(position) != null) {
            received.add(position);
            inFlight.put(packetId, new InFlight(2, null));
        }
        InFlight sent = inFlight.get(packetId);
        if (sent == null || sent.qos() != 2) {
            writer.acknowledge(PacketWriter.PUBREL, packetId, ReasonCode.PACKET_IDENTIFIER_NOT_FOUND, "");
        } else if (reasonCode >= ReasonCode.FIRST_FAILURE) {
            finish(packetId, sent, reasonCode);
        } else if (!qos2.isDurable()) {
            writer.acknowledge(PacketWriter.PUBREL, packetId, ReasonCode.SUCCESS, "");
        } else if (releasing.add(packetId)) {
            qos2.putOutgoing(packetId, new Qos2State.Outgoing(position, true));
            whenSaved(qos2.save().thenCompose(_ -> confirm(sent.delivery())), () -> {
                releasing.remove(packetId);
                writer.acknowledge(PacketWriter.PUBREL, packetId, ReasonCode.SUCCESS, "");
            });
        }
    }

    /// The group must not deliver the message again once its packet ID is free.
    private static CompletableFuture<Void> confirm(@Nullable Delivery delivery) {
        if (delivery == null) {
            return CompletableFuture.completedFuture(null);
        }
        // Any other failure means that it is settled already, or that the group is gone.
        return delivery.settleConfirmed(Settlement.ACK, "")
                .exceptionallyCompose(failure -> StationException.of(failure).kind() == Kind.UNAVAILABLE
                        ? CompletableFuture.failedFuture(failure)
                        : CompletableFuture.completedFuture(null));
    }

    /// A PUBCOMP.
    void handleComplete(int packetId) {
        InFlight sent = inFlight.get(packetId);
        if (sent != null && sent.qos() == 2 && !releasing.contains(packetId)) {
            finish(packetId, sent, 0);
        }
    }

    private void finish(int packetId, InFlight sent, int reasonCode) {
        inFlight.remove(packetId);
        Delivery delivery = sent.delivery();
        if (delivery != null && reasonCode >= ReasonCode.FIRST_FAILURE) {
            delivery.giveUp("rejected by an MQTT client with reason code 0x" + Integer.toHexString(reasonCode));
        } else if (delivery != null) {
            delivery.ack();
        }
        if (sent.qos() == 2 && qos2.isDurable()) {
            qos2.endOutgoing(packetId);
            whenSaved(qos2.save(), () -> {});
        }
        onRoom.run();
    }

    private void whenSaved(CompletableFuture<Void> saved, Runnable next) {
        saved.whenComplete((_, failure) -> {
            if (failure != null) {
                connection.fail(failure);
            } else if (!connection.isClosed()) {
                next.run();
            }
        });
    }
}
