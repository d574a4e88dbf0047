package dev.stationmaster.engine.contract;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;

/// The values that an MQTT 5 publisher chose and that are not stored as plain headers.
///
/// @param correlationData as UTF-8 text, or in hexadecimal if it is not printable; `""` for none
public record MqttStoredProperties(String correlationData, List<String> userValues) {
    /// The header in which a message stores them.
    public static final String HEADER = "sm-mqtt";

    private static final MqttStoredProperties NONE = new MqttStoredProperties("", List.of());
    private static final int FORMAT_VERSION = 1;
    private static final int PAYLOAD_FORMAT = 0x01;
    private static final int CONTENT_TYPE = 0x03;
    private static final int RESPONSE_TOPIC = 0x08;
    private static final int CORRELATION_DATA = 0x09;
    private static final int USER_PROPERTY = 0x26;

    public MqttStoredProperties {
        userValues = List.copyOf(userValues);
    }

    /// A value that is not valid has no properties, since any NATS client can set the header.
    public static MqttStoredProperties decode(String header) {
        try {
            ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(header));
            // A byte of flags follows the version.
            return in.get() == FORMAT_VERSION ? read(in.position(2)) : NONE;
        } catch (IllegalArgumentException | BufferUnderflowException _) {
            return NONE;
        }
    }

    private static MqttStoredProperties read(ByteBuffer in) {
        String correlationData = "";
        List<String> userValues = new ArrayList<>();
        while (in.hasRemaining()) {
            switch (in.get()) {
                case PAYLOAD_FORMAT -> in.get();
                case CONTENT_TYPE, RESPONSE_TOPIC -> readBinary(in);
                case CORRELATION_DATA -> correlationData = printable(readBinary(in));
                case USER_PROPERTY -> {
                    readBinary(in);
                    userValues.add(new String(readBinary(in), StandardCharsets.UTF_8));
                }
                default -> in.position(in.limit());
            }
        }
        return new MqttStoredProperties(correlationData, userValues);
    }

    private static byte[] readBinary(ByteBuffer in) {
        byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(bytes);
        return bytes;
    }

    private static String printable(byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return text.chars().anyMatch(character -> character == 0xFFFD || Character.isISOControl(character))
                ? HexFormat.of().formatHex(bytes)
                : text;
    }
}
