package dev.stationmaster.engine.ingest;

import dev.stationmaster.engine.message.ClientIdentity;
import java.util.regex.Pattern;

/// Recognizes the names that the broker or a library gives to a client that has none.
public final class GeneratedNames {
    /// Of this broker, MQTT.js, Mosquitto's tools and Paho.
    private static final String CLIENT_IDS =
            "auto-[0-9a-f-]{36}|mqttjs_[0-9a-f]{8}|mosq[-/][0-9a-z]{18}|mosq[ps]ub[-|/]\\d+-.*|paho\\d{9,}";

    private static final Pattern CLIENT_ID = Pattern.compile(CLIENT_IDS, Pattern.CASE_INSENSITIVE);
    private static final Pattern MQTT_PRODUCER = Pattern.compile("mqtt-(" + CLIENT_IDS + ")(\\.[0-9a-f]{32})?");

    private GeneratedNames() {}

    public static boolean isMqttClientId(String clientId) {
        return CLIENT_ID.matcher(clientId).matches();
    }

    static boolean isProducer(String producer, ClientIdentity client) {
        return switch (client.lang()) {
            case "mqtt" -> MQTT_PRODUCER.matcher(producer).matches();
            case "amqp" -> producer.equals("amqp-" + client.clientId());
            case "grpc" -> producer.equals("grpc");
            default -> false;
        };
    }
}
