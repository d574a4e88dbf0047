package dev.stationmaster.engine.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.Message;

/// The dead-letter exchange of the queues. While there are faults, it sometimes fails, has no route or does not
/// respond.
record SimulatedExchange(Timeline timeline, KeyOrderWorkload workload) {
    private static final ClientIdentity IDENTITY = new ClientIdentity(1, 99, "", "", "java", false, false);

    void onEvicted(Message message) {
        AckSubject delivery = AckSubject.parse(message.reply());
        OrderedGroup group = workload.group(delivery.consumer());
        String reply = switch (workload.hasFaults() ? timeline.random.nextInt(30) : -1) {
            case 0 -> "-NAK";
            case 1, 2 -> "+TERM no route";
            case 3 -> null;
            default -> "+ACK";
        };
        if (reply != null) {
            Message response = new Message(message.reply(), "", HeaderBlock.NONE, reply.getBytes(UTF_8));
            workload.send(group.stream, new GroupRequest(response, IDENTITY));
        }
    }
}
