package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.stationclient.GroupSpec;
import dev.stationmaster.engine.stationclient.StationSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/// What a client declares of a queue.
record QueueSettings(boolean isDurable, boolean isExclusive, boolean isAutoDelete, QueueArguments arguments) {
    /// Of a station that is used without a declaration.
    static final QueueSettings UNDECLARED = new QueueSettings(true, false, false, QueueArguments.NONE);

    boolean isTemporary() {
        return isExclusive || isAutoDelete;
    }

    StationSpec stationSpec() {
        long ttl = arguments.messageTtlMillis();
        return new StationSpec(
                isTemporary() ? StationSpec.Kind.TEMPORARY_QUEUE : StationSpec.Kind.QUEUE,
                ttl < 0 ? Duration.ZERO : Duration.ofMillis(Math.max(ttl, QueueArguments.TTL_MILLIS_MIN)),
                arguments.lengthMax());
    }

    GroupSpec groupSpec(String group) {
        GroupSpec usual = GroupSpec.of(group);
        long limit = arguments.deliveryLimit();
        int deliveriesMax =
                limit == QueueArguments.UNLIMITED ? -1 : limit < 0 ? usual.deliveriesMax() : (int) limit + 1;
        return new GroupSpec(group, List.of(), false, usual.ackWait(), deliveriesMax, true);
    }

    /// By the names that clients use.
    Map<String, Object> byName() {
        Map<String, Object> named = arguments.byName();
        named.put("durable", isDurable);
        named.put("auto_delete", isAutoDelete);
        return named;
    }
}
