package dev.stationmaster.engine.mqtt;

import io.netty.buffer.ByteBufUtil;
import java.util.regex.Pattern;

/// The rules for topic names (section 4.7 of the specification), and this broker's limits on them.
final class TopicNames {
    /// What the decoder puts in place of bytes that are not valid UTF-8.
    private static final char REPLACEMENT = (char) 0xfffd;

    private static final Pattern RESERVED = Pattern.compile("\\$(SYS|share)(/.*)?", Pattern.DOTALL);
    private static final Pattern BRIDGE_STATE = Pattern.compile("\\$SYS/broker/connection/[^/]+/state");

    private TopicNames() {}

    /// Whether a PUBLISH may carry it.
    static boolean isName(String topic) {
        return !topic.isEmpty() && topic.indexOf('+') < 0 && topic.indexOf('#') < 0 && topic.indexOf('\0') < 0;
    }

    /// @param what the kind of string, for the error
    /// @throws MqttException if it was not valid UTF-8 or contains U+0000
    static void requireText(String what, String text) {
        if (text.indexOf('\0') >= 0 || text.indexOf(REPLACEMENT) >= 0) {
            throw MqttException.malformed(what + " is not valid UTF-8, or contains U+0000 or U+FFFD");
        }
    }

    /// @throws MqttException if the protocol forbids it
    static void requireName(String topic) {
        requireText("topic", topic);
        if (!isName(topic)) {
            throw MqttException.protocolError("topic name is empty or contains a wildcard");
        }
    }

    /// Why this broker does not serve a topic or filter that the protocol allows; `""` if it does.
    static String problem(String topic) {
        int bytes = ByteBufUtil.utf8Bytes(topic);
        if (bytes > MqttLimits.TOPIC_BYTES) {
            return "topic of " + bytes + " bytes exceeds the limit of " + MqttLimits.TOPIC_BYTES + " bytes";
        }
        return "";
    }

    /// Whether clients may not publish to it. Bridges report their state under `$SYS`.
    static boolean isReserved(String topic) {
        return topic.startsWith("$")
                && RESERVED.matcher(topic).matches()
                && !BRIDGE_STATE.matcher(topic).matches();
    }
}
