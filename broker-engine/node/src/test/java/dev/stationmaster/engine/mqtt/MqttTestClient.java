package dev.stationmaster.engine.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.engine.boot.InProcessCluster;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.mqtt.MqttConnAckMessage;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttPubReplyMessageVariableHeader;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.netty.handler.codec.mqtt.MqttReasonCodeAndPropertiesVariableHeader;
import io.netty.handler.codec.mqtt.MqttSubAckMessage;
import io.netty.handler.codec.mqtt.MqttSubscriptionOption;
import io.netty.handler.codec.mqtt.MqttVersion;
import io.netty.util.ReferenceCountUtil;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// A blocking MQTT client on Netty's codec that acknowledges nothing by itself.
public final class MqttTestClient implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("mqtt.timeout", 60));

    private final Socket socket;
    private final EmbeddedChannel codec = new EmbeddedChannel(new MqttDecoder(4 << 20), MqttEncoder.INSTANCE);

    /// Packets that arrived while another type was awaited.
    private final List<MqttMessage> skipped = new ArrayList<>();

    private final byte[] chunk = new byte[64 * 1024];
    private int lastPacketId;

    public record Received(
            String topic, byte[] payload, int qos, boolean retain, boolean dup, int id, MqttProperties properties) {
        public String text() {
            return new String(payload, StandardCharsets.UTF_8);
        }
    }

    public MqttTestClient(int port) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    MqttTestClient(Socket socket) throws IOException {
        this.socket = socket;
        socket.setTcpNoDelay(true);
    }

    /// A clean session of root.
    public static MqttMessageBuilders.ConnectBuilder v5(String clientId) {
        return MqttMessageBuilders.connect()
                .protocolVersion(MqttVersion.MQTT_5)
                .clientId(clientId)
                .cleanSession(true)
                .username(InProcessCluster.ROOT)
                .password(bytes(InProcessCluster.PASSWORD));
    }

    static MqttMessageBuilders.ConnectBuilder v3(String clientId) {
        return v5(clientId).protocolVersion(MqttVersion.MQTT_3_1_1);
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /// @param idsAndValues of integer properties, in turn
    public static MqttProperties numbers(int... idsAndValues) {
        MqttProperties properties = new MqttProperties();
        for (int i = 0; i < idsAndValues.length; i += 2) {
            properties.add(new MqttProperties.IntegerProperty(idsAndValues[i], idsAndValues[i + 1]));
        }
        return properties;
    }

    public static MqttMessageBuilders.PublishBuilder message(String topic, String text, int qos) {
        return MqttMessageBuilders.publish()
                .topicName(topic)
                .qos(MqttQoS.valueOf(qos))
                .payload(Unpooled.wrappedBuffer(bytes(text)));
    }

    public MqttConnAckMessage connect(MqttMessageBuilders.ConnectBuilder connect) throws IOException {
        send(connect.build());
        return awaitConnAck();
    }

    public MqttConnAckMessage awaitConnAck() throws IOException {
        return (MqttConnAckMessage) next(MqttMessageType.CONNACK);
    }

    public void sendAndEndOutput(MqttMessage... packets) throws IOException {
        for (MqttMessage packet : packets) {
            send(packet);
        }
        shutdownOutput();
    }

    /// @return the reason code of the acknowledgement; 0 for QoS 0
    public int publish(MqttMessageBuilders.PublishBuilder builder) throws IOException {
        int id = nextPacketId();
        MqttPublishMessage packet = builder.messageId(id).build();
        int qos = packet.fixedHeader().qosLevel().value();
        send(packet);
        if (qos == 0) {
            return 0;
        }
        int code = code(next(qos == 1 ? MqttMessageType.PUBACK : MqttMessageType.PUBREC));
        if (qos == 2 && code < ReasonCode.FIRST_FAILURE) {
            reply(MqttMessageType.PUBREL, id, 0);
            next(MqttMessageType.PUBCOMP);
        }
        return code;
    }

    /// With QoS 1, which must succeed.
    public void publish(String topic, String text) throws IOException {
        assertThat(publish(message(topic, text, 1))).isZero();
    }

    /// @return the granted QoS or the reason code
    public int subscribe(String filter, int qos) throws IOException {
        return subscribe(filter, MqttSubscriptionOption.onlyFromQos(MqttQoS.valueOf(qos)), new MqttProperties());
    }

    int subscribe(String filter, MqttSubscriptionOption option, MqttProperties properties) throws IOException {
        send(MqttMessageBuilders.subscribe()
                .messageId(nextPacketId())
                .properties(properties)
                .addSubscription(filter, option)
                .build());
        return ((MqttSubAckMessage) next(MqttMessageType.SUBACK))
                .payload()
                .reasonCodes()
                .getFirst();
    }

    void unsubscribe(String filter) throws IOException {
        send(MqttMessageBuilders.unsubscribe()
                .messageId(nextPacketId())
                .addTopicFilter(filter)
                .build());
        next(MqttMessageType.UNSUBACK);
    }

    public void reply(MqttMessageType type, int packetId, int code) throws IOException {
        MqttQoS flags = type == MqttMessageType.PUBREL ? MqttQoS.AT_LEAST_ONCE : MqttQoS.AT_MOST_ONCE;
        send(new MqttMessage(
                new MqttFixedHeader(type, false, flags, false, 0),
                new MqttPubReplyMessageVariableHeader(packetId, (byte) code, MqttProperties.NO_PROPERTIES)));
    }

    public Received receive() throws IOException {
        return received(next(MqttMessageType.PUBLISH));
    }

    public Optional<Received> receive(Duration timeout) throws IOException {
        try {
            return Optional.of(received(next(MqttMessageType.PUBLISH, timeout)));
        } catch (SocketTimeoutException _) {
            return Optional.empty();
        }
    }

    /// The payloads of the next messages, which are acknowledged.
    public List<String> take(int count) throws IOException {
        List<String> texts = new ArrayList<>();
        while (texts.size() < count) {
            Received message = receive();
            texts.add(message.text());
            acknowledge(message);
        }
        return texts;
    }

    public void acknowledge(Received message) throws IOException {
        if (message.qos() == 1) {
            reply(MqttMessageType.PUBACK, message.id(), 0);
        } else if (message.qos() == 2) {
            reply(MqttMessageType.PUBREC, message.id(), 0);
            next(MqttMessageType.PUBREL);
            reply(MqttMessageType.PUBCOMP, message.id(), 0);
        }
    }

    /// A round trip.
    ///
    /// @return how many unread packets came before its end
    int ping() throws IOException {
        send(MqttMessage.PINGREQ);
        next(MqttMessageType.PINGRESP);
        return skipped.size();
    }

    /// Sends DISCONNECT, and waits for the server to close.
    public void disconnect() throws IOException {
        send(MqttMessage.DISCONNECT);
        awaitClose();
    }

    /// @return the reason code of the server's DISCONNECT; -1 if it closed without one
    public int awaitClose() throws IOException {
        try {
            return code(next(MqttMessageType.DISCONNECT));
        } catch (EOFException | SocketException _) {
            return -1;
        }
    }

    static int code(MqttMessage packet) {
        return Byte.toUnsignedInt(
                switch (packet.variableHeader()) {
                    case MqttPubReplyMessageVariableHeader header -> header.reasonCode();
                    case MqttReasonCodeAndPropertiesVariableHeader header -> header.reasonCode();
                    default ->
                        ((MqttConnAckMessage) packet)
                                .variableHeader()
                                .connectReturnCode()
                                .byteValue();
                });
    }

    void send(MqttMessage packet) throws IOException {
        send(encode(packet));
    }

    void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    byte[] encode(MqttMessage packet) {
        codec.writeOutbound(packet);
        ByteBuf encoded = codec.readOutbound();
        try {
            return ByteBufUtil.getBytes(encoded);
        } finally {
            encoded.release();
        }
    }

    void shutdownOutput() throws IOException {
        socket.shutdownOutput();
    }

    MqttMessage next(MqttMessageType type) throws IOException {
        return next(type, TIMEOUT);
    }

    MqttMessage nextOfAnyType() throws IOException {
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        return skipped.isEmpty() ? read() : skipped.removeFirst();
    }

    private MqttMessage next(MqttMessageType type, Duration timeout) throws IOException {
        socket.setSoTimeout((int) Math.max(1, timeout.toMillis()));
        for (int i = 0; ; i++) {
            if (i == skipped.size()) {
                skipped.add(read());
            }
            if (skipped.get(i).fixedHeader().messageType() == type) {
                return skipped.remove(i);
            }
        }
    }

    private MqttMessage read() throws IOException {
        while (codec.inboundMessages().isEmpty()) {
            int count = socket.getInputStream().read(chunk);
            if (count < 0) {
                throw new EOFException("the server closed the connection; unread: " + skipped);
            }
            codec.writeInbound(Unpooled.wrappedBuffer(Arrays.copyOf(chunk, count)));
        }
        MqttMessage packet = codec.readInbound();
        if (packet.decoderResult().isFailure()) {
            throw new AssertionError(
                    "the server sent an invalid packet", packet.decoderResult().cause());
        }
        return packet;
    }

    static Received received(MqttMessage packet) {
        MqttPublishMessage publish = (MqttPublishMessage) packet;
        try {
            return new Received(
                    publish.variableHeader().topicName(),
                    ByteBufUtil.getBytes(publish.content()),
                    publish.fixedHeader().qosLevel().value(),
                    publish.fixedHeader().isRetain(),
                    publish.fixedHeader().isDup(),
                    publish.variableHeader().packetId(),
                    publish.variableHeader().properties());
        } finally {
            publish.release();
        }
    }

    private int nextPacketId() {
        lastPacketId = lastPacketId % 0xffff + 1;
        return lastPacketId;
    }

    /// Closes the socket without a DISCONNECT.
    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        skipped.forEach(ReferenceCountUtil::release);
        skipped.clear();
        codec.finishAndReleaseAll();
    }
}
