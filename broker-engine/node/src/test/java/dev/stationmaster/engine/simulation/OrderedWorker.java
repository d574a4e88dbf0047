package dev.stationmaster.engine.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.jsapi.LeaderSubjects;
import dev.stationmaster.engine.jsapi.QueueRequest;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;
import java.util.ArrayList;
import java.util.List;

/// A member of an [OrderedGroup], which pulls or subscribes to the queue. While there are faults, it sometimes outlasts
/// the ack wait, and retries, gives up or ignores a message.
final class OrderedWorker {
    private static final int WINDOW = 3;

    final OrderedGroup group;
    final String inbox;

    private final Timeline timeline;
    private final KeyOrderWorkload workload;
    private final ClientIdentity identity;
    private final boolean subscribes;
    private final List<Long> held = new ArrayList<>();
    private boolean wasActive;

    OrderedWorker(Timeline timeline, KeyOrderWorkload workload, OrderedGroup group, int number) {
        this.timeline = timeline;
        this.workload = workload;
        this.group = group;
        this.inbox = "_INBOX.ordered." + group.name + "." + number;
        this.identity = new ClientIdentity(1, number, "", "", "java", false, false);
        this.subscribes = group.queue.isPresent() && (number > 1 || timeline.oneIn(2));
    }

    void start() {
        timeline.after(timeline.millis(100, 400), this::start);
        if (subscribes) {
            // A leader that does not know this subscriber responds with a status.
            sendDemand(QueueRequest.Kind.UPDATE, List.of());
        } else {
            pull(1 + timeline.random.nextInt(WINDOW));
        }
    }

    private void pull(int batch) {
        String body = "{\"batch\":" + batch + ",\"expires\":400000000}";
        send("$JS.API.CONSUMER.MSG.NEXT." + group.stream + "." + group.name, inbox, body.getBytes(UTF_8));
    }

    private void sendDemand(QueueRequest.Kind kind, List<Long> sequences) {
        QueueRequest.Demand demand = new QueueRequest.Demand(true, WINDOW, 0, 1 << 20, true, 0, wasActive);
        send(
                LeaderSubjects.QUEUE + group.stream,
                inbox,
                new QueueRequest(group.name, kind, sequences, demand, 0).toBytes());
    }

    void onReceived(Message message) {
        if (!message.hasReply()) {
            if (subscribes && new String(message.headers(), UTF_8).contains("Leadership")) {
                sendDemand(QueueRequest.Kind.REGISTER, List.copyOf(held));
            }
            return;
        }
        timeline.observe(message.reply().hashCode());
        wasActive = true;
        held.add(AckSubject.parse(message.reply()).sequence());
        boolean isSlow = workload.hasFaults() && timeline.oneIn(10);
        if (isSlow && timeline.oneIn(3)) {
            timeline.after(timeline.millis(100, 500), () -> send(message.reply(), "", "+WPI".getBytes(UTF_8)));
        }
        timeline.after(isSlow ? timeline.millis(500, 1500) : timeline.millis(0, 30), () -> finish(message.reply()));
    }

    private void finish(String ackSubject) {
        AckSubject delivery = AckSubject.parse(ackSubject);
        held.remove(Long.valueOf(delivery.sequence()));
        String reply = workload.hasFaults() ? randomReply() : "+ACK";
        if (reply != null) {
            group.checker.onReplySent(delivery, reply);
            send(ackSubject, "", reply.getBytes(UTF_8));
        }
        if (!subscribes) {
            pull(1);
        }
    }

    /// Null for none.
    private String randomReply() {
        return switch (timeline.random.nextInt(40)) {
            case 0, 1, 2, 3 -> "-NAK";
            case 4 -> "-NAK {\"delay\":200000000}";
            case 5 -> KeyOrderChecker.RELEASE;
            case 6 -> "+TERM";
            case 7 -> "+TERM invalid";
            case 8 -> null;
            default -> "+ACK";
        };
    }

    private void send(String subject, String reply, byte[] body) {
        workload.send(group.stream, new GroupRequest(new Message(subject, reply, HeaderBlock.NONE, body), identity));
    }
}
