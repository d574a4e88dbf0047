package dev.stationmaster.engine.simulation;

import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.jsapi.AckSubject;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.stationclient.EvictedMessages.Result;
import dev.stationmaster.engine.stationclient.Settlement;

/// The dead-letter exchange of the queues. While there are faults, it sometimes fails, has no route or does not
/// respond.
record SimulatedExchange(Timeline timeline, KeyOrderWorkload workload) {
    private static final ClientIdentity IDENTITY = new ClientIdentity(1, 99, "", "", "java", false, false);

    void onEvicted(Message message) {
        AckSubject delivery = AckSubject.parse(message.reply());
        OrderedGroup group = workload.group(delivery.consumer());
        Result result = switch (workload.hasFaults() ? timeline.random.nextInt(30) : -1) {
            case 0 -> Result.RETRY;
            case 1, 2 -> new Result(Settlement.GIVE_UP, "no route");
            case 3 -> null;
            default -> Result.FORWARDED;
        };
        if (Result.FORWARDED.equals(result)) {
            group.checker.onForwarded(delivery.sequence());
        }
        if (result != null) {
            workload.send(group.stream, new GroupRequest(Message.of(message.reply(), result.payload(true)), IDENTITY));
        }
    }
}
