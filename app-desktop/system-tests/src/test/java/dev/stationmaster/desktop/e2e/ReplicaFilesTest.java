package dev.stationmaster.desktop.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaFilesTest {
    @Test
    void aSearchReachesWhatLiesBeforeManyLargeMessages(@TempDir Path node) throws IOException {
        Path stream = Files.createDirectories(node.resolve("streams/r3-1/7"));
        String filler = "x".repeat(1 << 20);
        Files.writeString(stream.resolve("000000000001.seg"), "first" + filler);
        Files.writeString(stream.resolve("000000000040.seg"), filler + "second" + filler);
        ReplicaFiles files = new ReplicaFiles(node, "r3-1", "7");

        assertThat(contains(files, "second")).isTrue();
        assertThat(contains(files, "first")).isTrue();
        assertThat(contains(files, "third")).isFalse();
    }

    private static boolean contains(ReplicaFiles files, String word) {
        return files.searchBackwards(text -> text.toString().contains(word) ? 1 : 0) == 1;
    }
}
