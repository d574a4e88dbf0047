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

    private static Map<String, String> environment(DataDirectory data, Optional<String> url) {
        Map<String, String> environment = new HashMap<>(Map.of(VARIABLE, INHERITED));
        DetachedSupervisor.updateEnvironment(
                environment, ClusterOptions.builder(data).postgresUrl(url).build());
        return environment;
    }
}
