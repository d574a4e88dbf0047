package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.FieldTable;
import java.util.List;

/// The arguments of `basic.consume` that have an effect.
///
/// @param timeoutMillis for an acknowledgement; -1 for that of the queue
record ConsumerArguments(int priority, long timeoutMillis) {
    static final ConsumerArguments NONE = new ConsumerArguments(0, -1);
    static final String PRIORITY = "x-priority";

    private static final List<String> UNSUPPORTED = List.of("x-stream-offset", "x-stream-filter", "x-credit");

    static ConsumerArguments parse(FieldTable table) {
        ArgumentReader arguments = new ArgumentReader(table);
        arguments.refuse(UNSUPPORTED, "consumer");
        return new ConsumerArguments(
                table.get(PRIORITY).isEmpty()
                        ? 0
                        : (int) arguments.number(PRIORITY, Integer.MIN_VALUE, Integer.MAX_VALUE),
                arguments.number(QueueArguments.CONSUMER_TIMEOUT, 1, QueueArguments.TTL_MILLIS_MAX));
    }
}
