package dev.stationmaster.engine.mqtt;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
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

    /// Messages of QoS 1 that an earlier connection left unacknowledged, by position and by packet ID.
    private final Map<MessagePosition, Integer> unacknowledgedIds = new HashMap<>();

    private final Map<Integer, MessagePosition> unacknowledged = new HashMap<>();

    /// The packet IDs whose PUBREL waits for the cluster.
    private final Set<Integer> releasing = new HashSet<>();

    /// Random, so that a late PUBACK for the previous connection is unlikely to match a message of this one.
    private int lastPacketId;

    private int retainedInFlight;

    /// @param position null if no source would deliver the message to this session again
    private record InFlight(
            int qos, Receipt receipt, @Nullable MessagePosition position) {
        static final InFlight RELEASED = new InFlight(2, Receipt.NONE, null);

        boolean isRetained() {
            return position != null && position.inRetained();
        }
    }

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

    /// Continues the exchanges of the previous connection.
    void resume() {
        unacknowledged.putAll(qos2.resume().unacknowledged());
        unacknowledged.forEach((packetId, position) -> unacknowledgedIds.put(position, packetId));
        // A message that expired or left its station never comes again, and its packet ID must not stay taken.
        int excess = qos2.outgoing().size() - 2 * MqttLimits.RECEIVE_MAXIMUM;
        for (Map.Entry<Integer, Qos2State.Outgoing> exchange : qos2.outgoing().entrySet()) {
            MessagePosition position = exchange.getValue().position();
            if (excess-- > 0 || exchange.getValue().released() || position == null) {
                Optional.ofNullable(position).ifPresent(qos2::noteReceived);
                inFlight.put(exchange.getKey(), InFlight.RELEASED);
                writer.acknowledge(PacketWriter.PUBREL, exchange.getKey(), ReasonCode.SUCCESS, "");
            } else {
                resendIds.put(position, exchange.getKey());
            }
        }
    }

    /// The messages that an earlier connection sent, and that are to be sent again.
    Stream<MessagePosition> toResend() {
        return Stream.concat(unacknowledgedIds.keySet().stream(), resendIds.keySet().stream());
    }

    /// By packet ID: the messages of QoS 1 that the next connection is to send again.
    Map<Integer, MessagePosition> unacknowledged() {
        Map<Integer, MessagePosition> positions = new HashMap<>();
        inFlight.forEach((packetId, sent) -> {
            if (sent.qos() == 1 && sent.position() != null) {
                positions.put(packetId, sent.position());
            }
        });
        // Some never come again, and must not pile up.
        if (positions.size() + unacknowledged.size() <= MqttLimits.RECEIVE_MAXIMUM) {
            positions.putAll(unacknowledged);
        }
        return positions;
    }

    /// Gives the messages in flight from a deleted station other receipts.
    void replaceReceipts(long stationId, Function<MessagePosition, Receipt> receipts) {
        inFlight.replaceAll((_, sent) -> {
            MessagePosition at = sent.position();
            return at == null || at.inRetained() || at.stationId() != stationId
                    ? sent
                    : new InFlight(sent.qos(), receipts.apply(at), at);
        });
    }

    boolean hasInFlight(Predicate<MessagePosition> which) {
        return inFlight.values().stream().map(InFlight::position).anyMatch(at -> at != null && which.test(at));
    }

    boolean hasRetainedInFlight() {
        return retainedInFlight > 0;
    }

    boolean hasRoom() {
        return inFlight.size() < receiveMaximum
                && queuedBytes < QUEUED_BYTES_MAX
                && writer.isWritable()
                && !connection.isClosed();
    }

    /// Call only while [#hasRoom].
    ///
    /// @param position null if no source would deliver the message to this session again
    /// @return false if the message exceeds the client's maximum packet size; the delivery is then not settled
    boolean trySend(
            ApplicationMessage message,
            PacketWriter.Options requested,
            Receipt receipt,
            @Nullable MessagePosition position) {
        if (position != null && qos2.wasReceived(position)) {
            receipt.ack();
            return true;
        }
        Integer earlierId = null;
        int qos = requested.qos();
        if (position != null && !resendIds.isEmpty() && resendIds.containsKey(position)) {
            earlierId = resendIds.remove(position);
            qos = 2;
        } else if (position != null && !unacknowledgedIds.isEmpty() && unacknowledgedIds.containsKey(position)) {
            earlierId = unacknowledgedIds.remove(position);
            unacknowledged.remove(earlierId);
            qos = 1;
        }
        PacketWriter.Options options = earlierId == null
                ? requested
                : new PacketWriter.Options(qos, requested.retain(), requested.subscriptionIds());
        if (!writer.fits(message, options)) {
            connection.count(ReasonCode.PACKET_TOO_LARGE);
            return false;
        }
        int packetId = 0;
        if (options.qos() > 0) {
            packetId = earlierId == null ? nextPacketId() : earlierId;
            InFlight sent = new InFlight(options.qos(), receipt, position);
            inFlight.put(packetId, sent);
            retainedInFlight += sent.isRetained() ? 1 : 0;
        }
        boolean mustSave = options.qos() == 2 && qos2.isDurable();
        boolean isDuplicate = earlierId != null || (options.qos() == 1 && position != null && receipt.isRepeated());
        if (!mustSave && queue.isEmpty()) {
            write(message, options, packetId, isDuplicate, receipt);
            return true;
        }
        if (mustSave) {
            qos2.putOutgoing(packetId, new Qos2State.Outgoing(position, position == null));
        }
        int id = packetId;
        enqueue(new Queued(
                () -> write(message, options, id, isDuplicate, receipt),
                message.payload().length + message.properties().size() + MqttLimits.TOPIC_BYTES,
                mustSave ? qos2.save() : CompletableFuture.completedFuture(null)));
        return true;
    }

    private void write(
            ApplicationMessage message,
            PacketWriter.Options options,
            int packetId,
            boolean isDuplicate,
            Receipt receipt) {
        writer.publish(message, options, packetId, isDuplicate);
        connection.counters().onMessageSent(message.payload().length);
        if (options.qos() == 0) {
            receipt.ack();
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
                || unacknowledged.containsKey(lastPacketId)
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
            qos2.noteReceived(position);
            inFlight.put(packetId, InFlight.RELEASED);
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
            // The message must not come again once its packet ID is free.
            whenSaved(qos2.save().thenCompose(_ -> sent.receipt().ackConfirmed()), () -> {
                releasing.remove(packetId);
                writer.acknowledge(PacketWriter.PUBREL, packetId, ReasonCode.SUCCESS, "");
            });
        }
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
        retainedInFlight -= sent.isRetained() ? 1 : 0;
        if (reasonCode >= ReasonCode.FIRST_FAILURE) {
            sent.receipt().reject("rejected by an MQTT client with reason code 0x" + Integer.toHexString(reasonCode));
        } else {
            sent.receipt().ack();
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
