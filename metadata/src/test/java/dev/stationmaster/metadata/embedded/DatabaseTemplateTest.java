package dev.stationmaster.metadata.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.MetadataConfig;
import dev.stationmaster.metadata.MetadataStatus;
import dev.stationmaster.metadata.MetadataStores;
import dev.stationmaster.metadata.TestDatabase;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@StartsProcesses
class DatabaseTemplateTest {
    private static Path template;
    private static String templatePassword;

    @TempDir
    Path directory;

    private EmbeddedDatabase database;

    @BeforeAll
    static void writeTemplate(@TempDir Path source) throws IOException {
        EmbeddedDatabase.Config config = TestDatabase.config(source);
        template = source.resolve("template.zip");
        templatePassword = config.password();
        TestDirectories.runLocked(TestDatabase.binaries(), () -> EmbeddedDatabase.writeTemplate(config, template));
    }

    @AfterEach
    void stop() {
        database.stop(Duration.ofMinutes(1));
    }

    @Test
    void aCopyIsMigratedAndEmptyAndAcceptsOnlyItsOwnPassword() {
        MetadataConfig own = start(template);

        try (MetadataStores stores = MetadataStores.connect(own)) {
            assertThat(stores.status()).isInstanceOf(MetadataStatus.Ready.class);
            assertThat(stores.users().all()).isEmpty();
        }
        assertThatThrownBy(() -> DriverManager.getConnection(own.jdbcUrl(), own.user(), templatePassword)
                        .close())
                .hasMessageContaining("password authentication failed");
    }

    @Test
    void aDamagedTemplateIsReplacedByInitdb() throws IOException {
        byte[] bytes = Files.readAllBytes(template);
        Arrays.fill(bytes, bytes.length / 2, bytes.length / 2 + 4096, (byte) 0);

        try (MetadataStores stores =
                MetadataStores.connect(start(Files.write(directory.resolve("damaged.zip"), bytes)))) {
            assertThat(stores.status()).isInstanceOf(MetadataStatus.WrongSchema.class);
        }
    }

    private MetadataConfig start(Path file) {
        EmbeddedDatabase.Config usual = TestDatabase.config(directory);
        database = EmbeddedDatabase.of(
                new EmbeddedDatabase.Config(
                        usual.dataDirectory(),
                        usual.binariesDirectory(),
                        usual.port(),
                        "it's its own",
                        usual.logFile(),
                        true),
                file);
        database.start();
        return database.connection();
    }
}
