package dev.stationmaster.engine.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.consumer.ConsumerConfig;
import dev.stationmaster.engine.consumer.PriorityGroups;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.replication.PartitionCommand;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/// The client of one durable pull consumer. It pulls through random brokers and acknowledges, rejects or ignores what
/// it receives.
final class SimulatedConsumer {
    static final long ACK_WAIT_NANOS = 700 * Timeline.MILLISECOND;

    private static final ClientIdentity CLIENT = new ClientIdentity(1, 1, "", "", "java", false, false);

    final String name;
    final SimulatedStream stream;
    final String inbox;

    private final Simulation simulation;
    private final Timeline timeline;
    private final String filter;
    private final BitSet acknowledged = new BitSet();

    /// Whether it pulls rarely while there are faults, and so has to read old messages from disk afterwards.
    private final boolean slow;

    /// @param filter one subject, or `""` for all
    SimulatedConsumer(Simulation simulation, String name, SimulatedStream stream, String filter) {
        this.simulation = simulation;
        this.timeline = simulation.timeline;
        this.name = name;
        this.stream = stream;
        this.filter = filter;
        this.inbox = "_INBOX." + name;
        this.slow = timeline.oneIn(2);
    }

    boolean isFiltered() {
        return !filter.isEmpty();
    }

    boolean wants(Publication message) {
        return message.stream == stream && (filter.isEmpty() || filter.equals(message.subject));
    }

    /// Whether this client has received the message and sent an ack for it.
    boolean hasAcknowledged(long sequence) {
        return acknowledged.get((int) sequence);
    }

    void start() {
        boolean idle = slow && simulation.hasFaults();
        timeline.after(idle ? timeline.millis(500, 2500) : timeline.millis(150, 500), this::start);
        String body = "{\"batch\":" + (1 + timeline.random.nextInt(idle ? 4 : 60)) + ",\"expires\":400000000}";
        send("$JS.API.CONSUMER.MSG.NEXT." + stream + "." + name, inbox, body);
    }

    /// A leader sends a message to this client, which may never receive it.
    void onSent(String route, Message message) {
        if (!route.equals(inbox)) {
            simulation.checker.onAckConfirmed(this, Long.parseLong(route.substring(inbox.length() + 1)));
        } else if (message.hasReply()) {
            simulation.checker.onDeliverySent(
                    this, AckSubject.parse(message.reply()).sequence(), message);
        }
    }

    void onReceived(Message message) {
        if (!message.hasReply()) {
            return;
        }
        long sequence = AckSubject.parse(message.reply()).sequence();
        timeline.observe(message.reply().hashCode());
        int roll = simulation.hasFaults() ? timeline.random.nextInt(20) : 19;
        if (roll == 0) {
            send(message.reply(), "", timeline.oneIn(2) ? "-NAK" : "-NAK {\"delay\":300000000}");
        } else if (roll > 1) {
            acknowledged.set((int) sequence);
            send(message.reply(), roll < 6 ? inbox + "." + sequence : "", "+ACK");
        }
    }

    private void send(String subject, String reply, String body) {
        GroupRequest request =
                new GroupRequest(new Message(subject, reply, HeaderBlock.NONE, body.getBytes(UTF_8)), CLIENT);
        simulation.send(stream, request);
    }

    PartitionCommand createCommand() {
        return createCommand(name, stream, filter);
    }

    static PartitionCommand createCommand(String name, SimulatedStream stream, String filter) {
        return createCommand(name, stream, filter, -1, 32, Map.of());
    }

    static PartitionCommand createCommand(
            String name,
            SimulatedStream stream,
            String filter,
            int deliveriesMax,
            int ackPendingMax,
            Map<String, String> metadata) {
        ConsumerConfig config = new ConsumerConfig(
                name,
                true,
                true,
                "",
                ConsumerConfig.DeliverPolicy.ALL,
                0,
                0,
                ConsumerConfig.AckPolicy.EXPLICIT,
                ACK_WAIT_NANOS,
                deliveriesMax,
                List.of(),
                filter.isEmpty() ? List.of() : List.of(filter),
                !filter.isEmpty(),
                false,
                0,
                "",
                512,
                ackPendingMax,
                0,
                false,
                false,
                0,
                0,
                0,
                "",
                "",
                0,
                0,
                false,
                false,
                metadata,
                false,
                PriorityGroups.NONE);
        return new PartitionCommand.PutConsumer(stream.id(), name, config, PartitionCommand.Action.CREATE_OR_UPDATE);
    }
}
