package dev.stationmaster.desktop.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DetachedSupervisorTest {
    private static final String VARIABLE = "STATIONMASTER_POSTGRES";
    private static final String INHERITED = "jdbc:postgresql://localhost/inherited";
    private static final String REQUESTED = "jdbc:postgresql://localhost/requested";

    @Test
    void anInheritedUrlDoesNotMoveTheEmbeddedDatabase(@TempDir Path directory) throws IOException {
        DataDirectory data = new DataDirectory(directory);
        data.create();
        assertThat(environment(data, Optional.empty())).containsEntry(VARIABLE, INHERITED);

        Secrets secrets = Secrets.loadOrMake(ClusterOptions.standard(data));
        Files.createFile(data.credentialsFile());
        assertThat(environment(data, Optional.empty())).doesNotContainKey(VARIABLE);
        assertThat(environment(data, Optional.of(REQUESTED))).containsEntry(VARIABLE, REQUESTED);

        secrets.withExternalDatabase(REQUESTED).save(data);
        assertThat(environment(data, Optional.empty())).containsEntry(VARIABLE, INHERITED);
    }

    @Test
    void anEmptyTokenIsPassedAsAnArgumentAndRemovesTheSavedOne(@TempDir Path directory) {
        DataDirectory data = new DataDirectory(directory);
        data.create();
        ClusterOptions withToken =
                ClusterOptions.builder(data).token(Optional.of("letmein")).build();
        ClusterOptions removing =
                ClusterOptions.builder(data).token(Optional.of("")).build();

        assertThat(DetachedSupervisor.words(withToken, "--mode")).doesNotContain("letmein");
        assertThat(DetachedSupervisor.words(removing, "--mode")).containsSequence("--token", "");
        assertThat(Secrets.loadOrMake(withToken).connectionToken()).isEqualTo("letmein");
        assertThat(Secrets.loadOrMake(removing).connectionToken()).isEmpty();
    }

    private static Map<String, String> environment(DataDirectory data, Optional<String> url) {
        Map<String, String> environment = new HashMap<>(Map.of(VARIABLE, INHERITED));
        DetachedSupervisor.updateEnvironment(
                environment, ClusterOptions.builder(data).postgresUrl(url).build());
        return environment;
    }
}
