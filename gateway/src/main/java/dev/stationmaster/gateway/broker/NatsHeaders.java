package dev.stationmaster.gateway.broker;

import dev.stationmaster.engine.message.HeaderBlock;
import dev.stationmaster.engine.message.HeaderText;
import dev.stationmaster.gateway.Refusal;
import io.nats.client.Message;
import io.nats.client.impl.Headers;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/// Writes and reads headers of any bytes through the NATS Java client, whose [Headers] accept only US-ASCII.
public final class NatsHeaders {
    private NatsHeaders() {}

    /// Headers to publish, in this order, encoded by [HeaderText]. Pass no `PublishOptions` with them: to add its own
    /// headers, the client would copy these by name and find none.
    ///
    /// @throws Refusal `INVALID` when a header contains a line break
    public static Headers of(List<Map.Entry<String, String>> headers) {
        headers.forEach(Outgoing::checkSingleLine);
        StringBuilder block = new StringBuilder("NATS/1.0\r\n");
        for (Map.Entry<String, String> header : headers) {
            block.append(header.getKey()).append(':').append(header.getValue()).append("\r\n");
        }
        return new Encoded(HeaderText.encode(block.append("\r\n").toString()));
    }

    /// The headers of a message from a connection of [NatsConnections], with U+FFFD for what is not valid UTF-8. The
    /// values of one name are in order; the names are not.
    public static List<Map.Entry<String, String>> read(Message message) {
        List<Map.Entry<String, String>> entries = new ArrayList<>();
        Headers headers = message.getHeaders();
        if (headers == null) {
            return entries;
        }
        String wrapped = headers.getFirst(HeaderWrappingStream.WRAPPER);
        if (wrapped == null) {
            headers.forEach((name, values) -> values.forEach(value -> entries.add(Map.entry(name, value))));
        } else {
            HeaderBlock.headers(Base64.getDecoder().decode(wrapped))
                    .forEach(header -> entries.add(Map.entry(header.name(), header.value())));
        }
        return entries;
    }

    /// The client sends read-only headers as they serialize themselves, without copying or validating them.
    private static final class Encoded extends Headers {
        private final byte[] block;

        Encoded(byte[] block) {
            super(null, true);
            this.block = block;
        }

        @Override
        public boolean isEmpty() {
            return false;
        }

        @Override
        public int serializedLength() {
            return block.length;
        }

        @Override
        public int serializeToArray(int position, byte[] destination) {
            System.arraycopy(block, 0, destination, position, block.length);
            return block.length;
        }
    }
}
