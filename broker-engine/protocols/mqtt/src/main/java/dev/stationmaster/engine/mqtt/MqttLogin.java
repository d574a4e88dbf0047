package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.session.ProtocolConnection;
import io.netty.handler.codec.mqtt.MqttConnectPayload;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Checks the credentials of a CONNECT.
final class MqttLogin {
    private MqttLogin() {}

    /// Completes on the connection's event loop, and fails with an [MqttException].
    static CompletableFuture<ClientIdentity> check(
            MqttServices services, ProtocolConnection connection, MqttConnectPayload credentials) {
        String unavailable = services.stations().unavailableReason("MQTT");
        if (!unavailable.isEmpty()) {
            return CompletableFuture.failedFuture(new MqttException(ReasonCode.SERVER_UNAVAILABLE, unavailable));
        }
        String user = Objects.requireNonNullElse(credentials.userName(), "");
        byte[] password = Objects.requireNonNullElse(credentials.passwordInBytes(), new byte[0]);
        CompletableFuture<Optional<ClientIdentity>> verdict = user.isEmpty()
                        && password.length == 0
                        && !services.anonymousUser().isEmpty()
                ? CompletableFuture.completedFuture(connection.loginWithoutPassword(services.anonymousUser()))
                : connection.login(user, new String(password, StandardCharsets.UTF_8));
        return verdict.thenApply(identity -> identity.orElseThrow(() -> new MqttException(
                ReasonCode.BAD_USER_NAME_OR_PASSWORD,
                user.isEmpty() ? "a user name and a password are required" : "wrong user name or password")));
    }
}
