package dev.stationmaster.desktop.control;

import static dev.stationmaster.desktop.i18n.Texts.t;

import dev.stationmaster.desktop.i18n.Figures;
import java.io.IOException;
import java.io.StringWriter;
import java.time.DateTimeException;
import java.util.HexFormat;
import org.msgpack.core.ExtensionTypeHeader;
import org.msgpack.core.MessageFormat;
import org.msgpack.core.MessageInsufficientBufferException;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessagePackException;
import org.msgpack.core.MessageUnpacker;
import org.msgpack.value.ValueType;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.cbor.CBORMapper;

/// The fields of a MessagePack or CBOR value as JSON; bytes among them are texts such as `0x0a0b`.
///
/// @param json of what could be read
/// @param problem where and why no more could be, `""` when all of it was
record FieldText(String json, String problem) {
    private static final int DEPTH_MAX = 400;
    private static final byte TIMESTAMP = -1;
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final CBORMapper CBOR = CBORMapper.builder().build();

    /// Whether somebody who stores this means named fields. Numbers, texts and lists of them are not guessed to be
    /// packed: almost any bytes are some.
    boolean isSurelyMeant() {
        return problem.isEmpty() && (json.startsWith("{\"") || json.startsWith("[{\""));
    }

    static FieldText ofMessagePack(byte[] bytes) {
        StringWriter text = new StringWriter();
        String problem = "";
        MessageUnpacker in = new MessagePack.UnpackerConfig()
                .withActionOnMalformedString(java.nio.charset.CodingErrorAction.REPORT)
                .newUnpacker(bytes);
        try (in;
                JsonGenerator out = JSON.createGenerator(text)) {
            try {
                value(in, out, bytes.length, 0);
                if (in.hasNext()) {
                    problem = wrong(in.getTotalReadBytes(), t("payload.fields.more"));
                }
            } catch (MessageInsufficientBufferException _) {
                problem = wrong(bytes.length, t("payload.fields.end"));
            } catch (MessagePackException | DateTimeException | ArithmeticException | IOException fault) {
                problem = wrong(in.getTotalReadBytes(), String.valueOf(fault.getMessage()));
            }
        } catch (IOException impossible) {
            throw new java.io.UncheckedIOException(impossible);
        }
        return new FieldText(text.toString(), problem);
    }

    private static void value(MessageUnpacker in, JsonGenerator out, int size, int depth) throws IOException {
        if (depth > DEPTH_MAX) {
            throw new MessagePackException(t("payload.fields.deep", DEPTH_MAX));
        }
        MessageFormat format = in.getNextFormat();
        switch (format.getValueType()) {
            case NIL -> {
                in.unpackNil();
                out.writeNull();
            }
            case BOOLEAN -> out.writeBoolean(in.unpackBoolean());
            case INTEGER -> {
                if (format == MessageFormat.UINT64) {
                    out.writeNumber(in.unpackBigInteger());
                } else {
                    out.writeNumber(in.unpackLong());
                }
            }
            case FLOAT -> {
                if (format == MessageFormat.FLOAT32) {
                    out.writeNumber(in.unpackFloat());
                } else {
                    out.writeNumber(in.unpackDouble());
                }
            }
            case STRING -> out.writeString(in.unpackString());
            case BINARY -> out.writeString(hex(in, in.unpackBinaryHeader(), size));
            case ARRAY -> {
                int count = in.unpackArrayHeader();
                out.writeStartArray();
                for (int i = 0; i < count; i++) {
                    value(in, out, size, depth + 1);
                }
                out.writeEndArray();
            }
            case MAP -> {
                int count = in.unpackMapHeader();
                out.writeStartObject();
                for (int i = 0; i < count; i++) {
                    out.writeName(name(in, size, depth + 1));
                    value(in, out, size, depth + 1);
                }
                out.writeEndObject();
            }
            case EXTENSION -> {
                ExtensionTypeHeader header = in.unpackExtensionTypeHeader();
                out.writeString(
                        header.getType() == TIMESTAMP
                                ? in.unpackTimestamp(header).toString()
                                : hex(in, header.getLength(), size));
            }
        }
    }

    /// A key that is no text stands as its JSON.
    private static String name(MessageUnpacker in, int size, int depth) throws IOException {
        if (in.getNextFormat().getValueType() == ValueType.STRING) {
            return in.unpackString();
        }
        StringWriter key = new StringWriter();
        try (JsonGenerator out = JSON.createGenerator(key)) {
            value(in, out, size, depth);
        }
        return key.toString();
    }

    /// A length is believed only as far as there are bytes.
    private static String hex(MessageUnpacker in, int length, int size) throws IOException {
        if (length > size - in.getTotalReadBytes()) {
            throw new MessageInsufficientBufferException();
        }
        return hex(in.readPayload(length));
    }

    private static String hex(byte[] bytes) {
        return "0x" + HexFormat.of().formatHex(bytes);
    }

    static FieldText ofCbor(byte[] bytes) {
        StringWriter text = new StringWriter();
        String problem = "";
        try (JsonParser in = CBOR.createParser(bytes);
                JsonGenerator out = JSON.createGenerator(text)) {
            try {
                int depth = 0;
                JsonToken token = in.nextToken();
                if (token == null) {
                    problem = wrong(0, t("payload.fields.end"));
                }
                while (token != null) {
                    if (token == JsonToken.VALUE_EMBEDDED_OBJECT) {
                        // What CBOR calls undefined is there without bytes.
                        byte[] raw = in.getBinaryValue();
                        out.writeString(raw == null ? String.valueOf(in.getEmbeddedObject()) : hex(raw));
                    } else {
                        out.copyCurrentEvent(in);
                    }
                    depth += token.isStructStart() ? 1 : token.isStructEnd() ? -1 : 0;
                    token = depth == 0 ? null : in.nextToken();
                }
                long end = in.currentLocation().getByteOffset();
                if (problem.isEmpty() && end < bytes.length) {
                    problem = wrong(end, t("payload.fields.more"));
                }
            } catch (JacksonException fault) {
                problem = wrong(in.currentLocation().getByteOffset(), fault.getOriginalMessage());
            }
        }
        return new FieldText(text.toString(), problem);
    }

    private static String wrong(long at, String why) {
        return t("payload.fields.wrong", Figures.count(at), why);
    }
}
