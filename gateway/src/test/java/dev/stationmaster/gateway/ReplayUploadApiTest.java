package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.testing.IntegrationTest;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@IntegrationTest
class ReplayUploadApiTest {
    private static RunningGateway gateway;
    private static String root;

    @BeforeAll
    static void start() throws IOException {
        gateway = new RunningGateway(new FakeBrokers(), RunningGateway.config());
        root = gateway.adminToken();
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"payload":"aGk"}                                               | 200 | "messages":1
            {"partition":1,"sequence":1,"size":1,"headers":[],"text":"a"}   | 200 | "messages":1
            {"payload":"ON"}                                                | 400 | Element 3 cannot be replayed
            {"payload":"PAID","payload_encoding":"string"}                  | 400 | payload_encoding
            {"id":1,"text":"Thanks"}                                        | 400 | has no field 'id'
            """)
    void onlyExportedMessagesAreAccepted(String message, int status, String text) {
        HttpResponse<String> response = RunningGateway.call(
                "POST",
                gateway.api() + "/api/console/replay-uploads/" + UUID.randomUUID(),
                "{\"lines\":[{\"number\":3,\"element\":true,\"message\":" + message + "}]}",
                "Authorization",
                "Bearer " + root);

        assertThat(response.body()).contains(text);
        assertThat(response.statusCode()).isEqualTo(status);
    }
}
