package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.input.TextFiles;
import dev.stationmaster.metadata.ForeignEntriesException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The layout of the [HostFiles].
record HostDirectories(Path root) {
    static final String NODE_FILE = "node.json";
    static final String GATEWAY_FILE = "gateway.json";
    private static final long FILE_BYTES_MAX = 1 << 20;
    private static final List<String> OUR_FILES = List.of(
            NODE_FILE,
            GATEWAY_FILE,
            HostCertificates.CERTIFICATE,
            HostCertificates.TRUSTED,
            "ca-key.pem",
            "client.pem",
            "client-key.pem");

    Path node(int node) {
        return root.resolve("node-" + node);
    }

    List<Path> nodes() {
        return matching("node-\\d+");
    }

    List<Path> gateways() {
        return matching("gateway-\\d+");
    }

    List<Path> hosts() {
        return matching("(node|gateway)-\\d+");
    }

    boolean isEmpty() {
        return list(root).stream().allMatch(entry -> entry.endsWith("lost+found"));
    }

    void requireCluster() {
        if (!isHost(node(1))) {
            throw ClusterException.failed(
                    "SM-CONFIG",
                    root + " has no node-1/" + NODE_FILE + "; name the directory that `hosts init` created");
        }
    }

    /// Refuses a directory that [#delete] would not remove, and whose name is needed.
    static void requireRemovable(Path directory) {
        list(directory).stream()
                .filter(entry -> !OUR_FILES.contains(name(entry)))
                .findFirst()
                .ifPresent(entry -> {
                    throw inTheWay(directory, "contains " + name(entry));
                });
    }

    static ClusterException inTheWay(Path directory, String reason) {
        return ClusterException.failed(
                ForeignEntriesException.CODE,
                directory + " " + reason
                        + ", and Stationmaster needs its name; nothing was changed. Move the directory away");
    }

    Path create(String name) {
        try {
            return Files.createDirectories(root.resolve(name));
        } catch (IOException cause) {
            throw failed("create " + root.resolve(name), cause);
        }
    }

    static void move(Path source, Path target) {
        try {
            Files.move(source, target);
        } catch (IOException cause) {
            throw failed("rename " + source + " to " + target, cause);
        }
    }

    /// Deletes the files that `hosts` has written in a directory, and the directory unless it has others.
    static void delete(Path directory) {
        try {
            for (String name : OUR_FILES) {
                Files.deleteIfExists(directory.resolve(name));
            }
            if (list(directory).isEmpty()) {
                Files.deleteIfExists(directory);
            }
        } catch (IOException cause) {
            throw failed("delete " + directory, cause);
        }
    }

    private List<Path> matching(String pattern) {
        return list(root).stream()
                .filter(entry -> name(entry).matches(pattern))
                .filter(HostDirectories::isHost)
                .toList();
    }

    /// Whether the directory has the configuration of a node or gateway, and not another program's file of that name.
    private static boolean isHost(Path directory) {
        return Stream.of(NODE_FILE, GATEWAY_FILE)
                .map(directory::resolve)
                .filter(Files::isRegularFile)
                .anyMatch(file -> TextFiles.readLenient(file, FILE_BYTES_MAX).contains("\"internalPassword\""));
    }

    /// Refuses a directory in which a file would be replaced that `hosts` did not write.
    void requireUsable(String name) {
        Path directory = root.resolve(name);
        Optional<Path> taken =
                OUR_FILES.stream().map(directory::resolve).filter(Files::exists).findFirst();
        if (taken.isPresent()
                && !isHost(directory)
                && !GeneratedPem.isIssuedByCluster(directory.resolve(HostCertificates.CERTIFICATE))) {
            throw ClusterException.failed(
                    ForeignEntriesException.CODE,
                    taken.get() + " was not created by Stationmaster, which needs that name; move the file away");
        }
    }

    private static List<Path> list(Path directory) {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (IOException cause) {
            throw failed("list " + directory, cause);
        }
    }

    static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    static ClusterException failed(String action, IOException cause) {
        return ClusterException.failed("SM-DATA", "failed to " + action + ": " + DataDirectory.reason(cause));
    }
}
