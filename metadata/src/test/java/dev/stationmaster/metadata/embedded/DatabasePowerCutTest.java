package dev.stationmaster.metadata.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.stationmaster.metadata.EmbeddedDatabase;
import dev.stationmaster.metadata.TestDatabase;
import dev.stationmaster.testing.LongRunOnly;
import dev.stationmaster.testing.LoopDisk;
import dev.stationmaster.testing.StartsProcesses;
import dev.stationmaster.testing.TestDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@StartsProcesses
class DatabasePowerCutTest {
    private final Binaries shared = new Binaries(TestDatabase.binaries());

    @TempDir
    private Path directory;

    @BeforeEach
    void unpack() throws IOException {
        TestDirectories.runLocked(TestDatabase.binaries(), shared::unpack);
    }

    @Test
    void aProgramThatKeptItsSizeButNotItsContentIsUnpackedAgain() throws IOException {
        Binaries binaries = new Binaries(directory.resolve("postgres-bin"), TestDatabase.binaries());
        binaries.unpack();
        Path program = binaries.program("pg_ctl");
        Files.write(program, new byte[(int) Files.size(program)]);

        binaries.unpack();

        assertThat(Files.mismatch(program, shared.program("pg_ctl"))).isEqualTo(-1);
    }

    @Test
    void programsWhoseListHasLostABlockAreUnpackedAgain() throws IOException {
        Binaries binaries = new Binaries(directory.resolve("postgres-bin"), TestDatabase.binaries());
        binaries.unpack();
        Path list = directory.resolve("postgres-bin/unpacked");
        byte[] bytes = Files.readAllBytes(list);
        Arrays.fill(bytes, bytes.length - 512, bytes.length, (byte) 0);
        Files.write(list, bytes);

        binaries.unpack();

        assertThat(list).hasSameBinaryContentAs(TestDatabase.binaries().resolve("unpacked"));
    }

    @Test
    @LongRunOnly
    void aNewDatabaseSurvivesAPowerCut() throws IOException {
        try (LoopDisk disk = LoopDisk.makeOrSkip(directory, 256 << 20)) {
            Path data = disk.root().resolve("postgres");
            EmbeddedDatabase.Config config =
                    new EmbeddedDatabase.Config(data, TestDatabase.binaries(), 1, "password", directory.resolve("log"));
            new DatabaseFiles(config, shared).make(EmbeddedPostgres.USER);
            disk.cutPower();

            try (LoopDisk _ = disk.mountCopy(1)) {
                assertThat(data.resolve("PG_VERSION")).isNotEmptyFile();
            }
        }
    }
}
