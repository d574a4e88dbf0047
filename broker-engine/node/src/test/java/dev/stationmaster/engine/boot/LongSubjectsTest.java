package dev.stationmaster.engine.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import io.nats.client.Connection;
import io.nats.client.Subscription;
import io.nats.client.api.StreamConfiguration;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Subjects are as long as a control line allows; a record has room for 65,535 bytes.
@IntegrationTest
class LongSubjectsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path store;

    @ParameterizedTest
    @ValueSource(ints = {1, 600_000})
    void whatNoRecordHoldsIsRefused(int payload) throws Exception {
        try (BareBroker broker = BareBroker.start(store, "{'max_control_line': 200000}");
                Connection connection = broker.connect()) {
            connection
                    .jetStreamManagement()
                    .addStream(StreamConfiguration.builder()
                            .name("long")
                            .subjects("long.>")
                            .build());
            Subscription answers = connection.subscribe("answers");
            connection.flush(PATIENCE);
            String longest = "long." + "a".repeat(65_530);
            try (Socket socket = new Socket("127.0.0.1", broker.port())) {
                OutputStream out = socket.getOutputStream();
                out.write("CONNECT {\"verbose\":false}\r\n".getBytes(UTF_8));
                for (String subject : new String[] {longest, longest + "b"}) {
                    out.write(("PUB " + subject + " answers " + payload + "\r\n").getBytes(UTF_8));
                    out.write(new byte[payload]);
                    out.write("\r\n".getBytes(UTF_8));
                }
                // A large message is answered when all its parts are there, a refusal at once.
                assertThat(List.of(next(answers), next(answers)))
                        .anySatisfy(answer -> assertThat(answer).contains("\"seq\":1"))
                        .anySatisfy(answer -> assertThat(answer).contains("10003", "subject of 65,536 bytes"));
            }
            assertThat(connection.jetStreamManagement().getMessage("long", 1).getSubject())
                    .isEqualTo(longest);
        }
    }

    private static String next(Subscription answers) throws Exception {
        return new String(answers.nextMessage(PATIENCE).getData(), UTF_8);
    }
}
