package dev.stationmaster.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class OwnedDirectoryTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @EnumSource(names = {"CLUSTER", "NODE", "GATEWAY"})
    void eachOfOurNamesIsRefusedByName(DirectoryKind kind) throws IOException {
        for (String name : kind.names()) {
            for (String file : List.of(name, name + "/mine.txt")) {
                Path project = Files.createTempDirectory(root, "project");
                write(project.resolve(file), "{\"mine\":true}");

                assertThatThrownBy(() -> OwnedDirectory.claim(project, kind))
                        .isInstanceOf(ForeignEntriesException.class)
                        .hasMessageContainingAll(project.toString(), "'" + name + "'");
                assertThat(project.toFile().list()).containsExactly(name);
                assertThat(OwnedDirectory.find(project, kind)).isEmpty();
            }
        }
    }

    @Test
    void ofASharedDirectoryOnlyOurEntriesAreDeleted() throws IOException {
        write(root.resolve("src/main.js"), "mine");
        Files.createDirectories(root.resolve("streams/lost+found"));
        OwnedDirectory owned = OwnedDirectory.claim(root, DirectoryKind.NODE);
        write(root.resolve("raft/groups/log"), "ours");

        OwnedDirectory.claim(root, DirectoryKind.NODE).delete();

        assertThat(root.toFile().list()).containsExactly("src");
        for (String name : List.of("src", "..", ".", "", "raft/../src")) {
            assertThatThrownBy(() -> owned.resolve(name)).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> owned.resolve("raft").resolve("..")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> owned.resolve("raft").sibling(".old")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> owned.sibling(".old")).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void anExistingDirectoryCannotBeCreatedOrTakenWhole() throws IOException {
        write(root.resolve("bin/psql"), "mine");

        assertThatThrownBy(() -> OwnedDirectory.create(root)).isInstanceOf(FileAlreadyExistsException.class);
        assertThatThrownBy(() -> OwnedDirectory.claim(root, DirectoryKind.POSTGRES))
                .hasMessageContaining("'bin'");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "creating a link needs a privilege")
    void aLinkIsDeletedWithoutItsTarget() throws IOException {
        Path mine = write(root.resolve("photos/cat.jpg"), "mine");
        OwnedDirectory owned = OwnedDirectory.create(root.resolve("ours"));
        Files.createSymbolicLink(owned.path().resolve("first"), mine.getParent());
        Files.createSymbolicLink(owned.path().resolve("second"), mine.getParent());

        owned.resolve("first").delete();
        owned.delete();

        assertThat(root.toFile().list()).containsExactly("photos");
        assertThat(mine).hasContent("mine");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CLUSTER | cluster.json        | {"version":1,"name":"stationmaster-0a1b2c3d","nodes":1,"diskIds":["a1"]} | true
            CLUSTER | memory.json         | {"nodeMebibytes":0}                                                      | true
            CLUSTER | cluster.json        | {"name":"production","diskIds":["vol-1"]}                                | false
            NODE    | disk.json           | {"diskId":"0a1b2c3d4e5f"}                                                | true
            NODE    | disk.json           | {"diskId":"0a1b2c3d4e5f","checksum":"1f"}                                | true
            NODE    | disk.json           | {"diskId":"17","sizeGb":100}                                             | false
            GATEWAY | gateway/history/tens/1 | x                                                                     | true
            GATEWAY | gateway/history/log | x                                                                        | false
            """)
    void directoriesOfEarlierReleasesAreRecognizedByTheirContent(
            DirectoryKind kind, String file, String content, boolean isOurs) throws IOException {
        write(root.resolve(file), content);

        assertThat(OwnedDirectory.find(root, kind).isPresent()).isEqualTo(isOurs);
    }

    @Test
    void aClustersNodesAreOursEvenWithoutTheirDiskId() throws IOException {
        OwnedDirectory.claim(root, DirectoryKind.CLUSTER);
        write(root.resolve("node-1/raft/x"), "ours");
        write(root.resolve("node-18/raft/x"), "mine");

        assertThat(OwnedDirectory.find(root.resolve("node-1"), DirectoryKind.NODE))
                .isPresent();
        assertThat(OwnedDirectory.find(root.resolve("node-18"), DirectoryKind.NODE))
                .isEmpty();
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
