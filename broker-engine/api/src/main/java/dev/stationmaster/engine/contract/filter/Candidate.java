package dev.stationmaster.engine.contract.filter;

import dev.stationmaster.engine.contract.AmqpProperties;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/// A stored message as a [MessageFilter] looks at it.
public interface Candidate {
    /// Header that names the producer.
    String PRODUCER = "$memphis_producedBy";

    long sequence();

    /// What it was published to.
    String subject();

    /// Its MQTT topic, if it has one.
    default Optional<String> topic() {
        return Optional.empty();
    }

    long storedNanos();

    /// Bytes of headers and payload.
    long size();

    /// All values of a header, in the order stored; the case of the name does not count.
    List<String> header(String name);

    /// Whether the payload begins like gzip, zstd, LZ4 or zlib data, in which a filter finds nothing.
    static boolean isCompressed(byte[] payload) {
        int start = payload.length < Long.BYTES ? 0 : ByteBuffer.wrap(payload).getInt();
        // The fourth zlib header, 0x785e, is also the text `x^`.
        boolean isZlib = start >>> 16 == 0x7801 || start >>> 16 == 0x789c || start >>> 16 == 0x78da;
        return start >>> 8 == 0x1f8b08 || start == 0x28b52ffd || start == 0x04224d18 || isZlib;
    }

    /// Visits the name and value of each header. A candidate that visits none is searched by its payload alone.
    default void forEachHeader(BiConsumer<String, String> action) {}

    /// What became of it in one of the [MessageFilter#groups]; empty if it is not for that group.
    default Optional<String> disposition(String group) {
        return Optional.empty();
    }

    /// Empty unless an AMQP client published it.
    default Optional<AmqpProperties> amqp() {
        return header(AmqpProperties.HEADER).stream().findFirst().flatMap(AmqpProperties::decode);
    }

    /// The whole payload, if the filter [MessageFilter#readsPayload]; else it is not asked for.
    byte[] payload();

    /// The JSON in which fields are looked up. A schema may give a value there in several forms, as an array.
    default byte[] fields() {
        return payload();
    }
}
