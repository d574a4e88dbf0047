package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.stationclient.StationException;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Why a packet is refused or a connection is closed. The message is for the client.
final class MqttException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(MqttException.class);

    private final ReasonCode code;

    MqttException(ReasonCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    ReasonCode code() {
        return code;
    }

    static MqttException malformed(String message) {
        return new MqttException(ReasonCode.MALFORMED_PACKET, message);
    }

    static MqttException protocolError(String message) {
        return new MqttException(ReasonCode.PROTOCOL_ERROR, message);
    }

    /// Unwraps the failure of a future, and logs one that is a bug.
    static MqttException of(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof MqttException known) {
            return known;
        }
        if (cause instanceof StationException refused) {
            return new MqttException(ReasonCode.of(refused.kind()), String.valueOf(refused.getMessage()));
        }
        LOG.error("An MQTT request failed with an internal error", cause);
        return new MqttException(ReasonCode.UNSPECIFIED_ERROR, "internal error; see the broker's log");
    }
}
