package dev.stationmaster.desktop.e2e;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A small tmpfs for each node directory of a three-node cluster, so that one node's disk can be filled.
final class NodeVolumes implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String FILLER = "filler";

    private final List<Path> mounted = new ArrayList<>();
    private String problem = "";

    /// Without the permission to mount, the directories are ordinary ones and [#problem] has the reason.
    NodeVolumes(Path data) throws IOException {
        for (int node = 1; node <= 3 && problem.isEmpty(); node++) {
            Path directory = Files.createDirectories(data.resolve("node-" + node));
            Product.Result mount = Product.run(
                    TIMEOUT, List.of("mount", "-t", "tmpfs", "-o", "size=256m,mode=755", "tmpfs", "" + directory));
            if (mount.exit() == 0) {
                mounted.add(directory);
            } else {
                problem =
                        "mount exited with " + mount.exit() + ": " + mount.err().strip();
            }
        }
    }

    /// Empty if all volumes are mounted.
    String problem() {
        return problem;
    }

    /// Takes all free space, as another program would.
    void fill(Path directory) throws IOException {
        if (!mounted.contains(directory)) {
            throw new IllegalArgumentException(directory + " is not a volume of this test");
        }
        try (OutputStream out = Files.newOutputStream(
                directory.resolve(FILLER), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            byte[] block = new byte[1 << 20];
            try {
                while (true) {
                    out.write(block);
                }
            } catch (IOException full) {
                // The last write took whatever was left.
            }
        }
    }

    void free(Path directory) throws IOException {
        Files.delete(directory.resolve(FILLER));
    }

    @Override
    public void close() {
        mounted.forEach(directory -> Product.run(TIMEOUT, List.of("umount", "--lazy", directory.toString())));
        mounted.clear();
    }
}
