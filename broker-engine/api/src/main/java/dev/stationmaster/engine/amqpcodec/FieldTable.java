package dev.stationmaster.engine.amqpcodec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// An AMQP field table. Of fields with the same name the first counts. Immutable.
///
/// @param fields in the order in which they were sent
public record FieldTable(Map<String, FieldValue> fields) {
    public static final FieldTable EMPTY = new FieldTable(Map.of());

    /// Reads the fields up to the end of the buffer, without the length before them.
    public static FieldTable parse(ByteBuf in) {
        if (!in.isReadable()) {
            return EMPTY;
        }
        Map<String, FieldValue> fields = new LinkedHashMap<>();
        while (in.isReadable()) {
            fields.putIfAbsent(WireFormat.readShortString(in), FieldValue.read(in));
        }
        return new FieldTable(fields);
    }

    public static FieldTable parse(byte[] encoded) {
        return parse(Unpooled.wrappedBuffer(encoded));
    }

    /// The fields, without the length before them.
    public byte[] encode() {
        ByteBuf out = Unpooled.buffer();
        fields.forEach((name, value) -> {
            WireFormat.writeShortString(out, name);
            value.writeTo(out);
        });
        return ByteBufUtil.getBytes(out);
    }

    public Optional<FieldValue> get(String name) {
        return Optional.ofNullable(fields.get(name));
    }

    public Optional<String> text(String name) {
        return get(name).flatMap(FieldValue::text);
    }

    public FieldTable with(String name, FieldValue value) {
        Map<String, FieldValue> changed = new LinkedHashMap<>(fields);
        changed.put(name, value);
        return new FieldTable(changed);
    }

    public FieldTable without(String name) {
        Map<String, FieldValue> changed = new LinkedHashMap<>(fields);
        changed.remove(name);
        return new FieldTable(changed);
    }

    /// Sorted and with integers of one width, so that equivalent tables have the same encoding.
    public FieldTable normalized() {
        Map<String, FieldValue> sorted = new TreeMap<>();
        fields.forEach((name, value) -> sorted.put(name, value.normalized()));
        return new FieldTable(sorted);
    }
}
