package dev.stationmaster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.gateway.backup.VerifiedBackup;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;

class BackupApiTest {
    /// The fake node always has one queued.
    @Test
    void deadLettersThatStayQueuedAreReportedInTheBackup() throws Exception {
        try (RunningGateway gateway = new RunningGateway();
                HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create(gateway.api() + "/api/console/backup"))
                    .header("Authorization", "Bearer " + gateway.adminToken())
                    .POST(HttpRequest.BodyPublishers.ofString("{}"))
                    .build();
            byte[] file =
                    http.send(request, HttpResponse.BodyHandlers.ofByteArray()).body();

            assertThat(VerifiedBackup.read(new ByteArrayInputStream(file), _ -> {})
                            .warnings())
                    .containsExactly(
                            "The backup lacks up to 1 dead letter that the nodes had not yet written to the database.");
        }
    }
}
