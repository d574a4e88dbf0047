package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.amqpcodec.MessageProperties;
import dev.stationmaster.engine.message.HeaderBlock.Header;
import io.netty.buffer.ByteBufUtil;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Decides which text headers are stored beside a message's properties, for the other protocols. AMQP consumers get
/// all headers from the properties.
final class PlainHeaders {
    private static final String DEDUPLICATION_ID = "msg-id";

    /// For the exchange, the routing key, the topic and the broker's own headers.
    private static final int RESERVED_BYTES = 2048;

    /// What NATS clients and nodes of an earlier release accept.
    private static final int USUAL_BYTES_MAX = 64 * 1024;

    private static final int BESIDE_LARGE_PROPERTIES_BYTES = 8 * 1024;

    private PlainHeaders() {}

    /// Removes the largest headers until the rest fits beside the properties.
    static void trim(List<Header> headers, MessageProperties properties) {
        long left = USUAL_BYTES_MAX - RESERVED_BYTES - properties.encoded().length * 4L / 3;
        long available = left < 0 ? BESIDE_LARGE_PROPERTIES_BYTES : left;
        long needed = 0;
        for (Header header : headers) {
            needed += sizeOf(header);
        }
        if (needed <= available) {
            return;
        }
        List<Header> bySize = new ArrayList<>(headers);
        bySize.sort(Comparator.comparingInt(PlainHeaders::sizeOf));
        while (needed > available && !bySize.isEmpty()) {
            Header largest = bySize.removeLast();
            headers.remove(largest);
            needed -= sizeOf(largest);
        }
    }

    private static int sizeOf(Header header) {
        return ByteBufUtil.utf8Bytes(header.name()) + ByteBufUtil.utf8Bytes(header.value()) + ": \r\n".length();
    }

    /// A queue that AMQP created does not deduplicate, because a retry republishes a message with all its headers.
    static List<Header> forQueue(Queue queue, List<Header> headers) {
        if (queue.stationId() != Queue.NOT_OWNED) {
            for (Header header : headers) {
                if (isDeduplicationId(header)) {
                    return headers.stream()
                            .filter(each -> !isDeduplicationId(each))
                            .toList();
                }
            }
        }
        return headers;
    }

    private static boolean isDeduplicationId(Header header) {
        return header.name().equalsIgnoreCase(DEDUPLICATION_ID);
    }
}
