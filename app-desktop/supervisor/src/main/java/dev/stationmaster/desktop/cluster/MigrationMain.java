package dev.stationmaster.desktop.cluster;

import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataException;
import dev.stationmaster.metadata.MetadataStores;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Brings the metadata of a running cluster to the schema of this release: `MigrationMain DATA`. Supervisors of
/// earlier releases run it, so its name, its word and its line, that of any [Child], must stay as they are.
/// It is the only code of this release that runs before they stop a node, so it also validates the class path.
public final class MigrationMain {
    private MigrationMain() {}

    public static void main(String[] words) {
        try {
            ClassPathCheck.requireFiles(Installation.ofThisProcess().classPath());
            ClassPathCheck.requireClasses(
                    ClassLoader.getSystemClassLoader(),
                    List.of(Programs.STANDARD.nodeMain(), Programs.STANDARD.gatewayMain()));
            migrate(new DataDirectory(Path.of(words[0])));
            end(0, Map.of("event", "ready"));
        } catch (ClusterException cause) {
            end(1, Map.of("event", "error", "code", cause.code(), "message", cause.text()));
        } catch (MetadataException cause) {
            end(1, Map.of("event", "error", "code", cause.code(), "message", String.valueOf(cause.getMessage())));
        }
    }

    private static void migrate(DataDirectory data) {
        Credentials kept = Credentials.read(data)
                .orElseThrow(
                        () -> ClusterException.failed("SM-CREDENTIALS", "failed to read " + data.credentialsFile()));
        MetadataConfig connection = new MetadataConfig(kept.jdbcUrl(), kept.jdbcUser(), kept.jdbcPassword());
        try (MetadataStores stores = MetadataStores.connect(connection)) {
            Database.migrate(stores, connection);
        }
    }

    private static void end(int exitCode, Map<String, String> line) {
        System.out.println(JsonFile.JSON.writeValueAsString(line));
        System.exit(exitCode);
    }
}
