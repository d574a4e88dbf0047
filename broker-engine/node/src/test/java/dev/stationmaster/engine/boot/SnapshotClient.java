package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.Connection;
import io.nats.client.Message;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/// Uploads an archive as `nats backup restore` does.
final class SnapshotClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private SnapshotClient() {}

    /// Returns the broker's final reply.
    static String restore(Connection connection, String stream, String config, List<byte[]> chunks)
            throws InterruptedException {
        byte[] body = ("{\"config\":" + config + ",\"state\":{}}").getBytes(UTF_8);
        String accepted = request(connection, "$JS.API.STREAM.RESTORE." + stream, body);
        String subject =
                JsonMapper.shared().readTree(accepted).path("deliver_subject").asString("");
        assertThat(subject).as(accepted).isNotEmpty();
        for (byte[] chunk : chunks) {
            request(connection, subject, chunk);
        }
        return request(connection, subject, new byte[0]);
    }

    private static String request(Connection connection, String subject, byte[] body) throws InterruptedException {
        Message reply = connection.request(subject, body, TIMEOUT);
        assertThat(reply).as("reply to %s", subject).isNotNull();
        return new String(reply.getData(), UTF_8);
    }
}
