package dev.stationmaster.desktop.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The layout of the [HostFiles].
record HostDirectories(Path root) {
    static final String NODE_FILE = "node.json";
    static final String GATEWAY_FILE = "gateway.json";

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
        return list(root).isEmpty();
    }

    void requireCluster() {
        if (!Files.exists(node(1).resolve(NODE_FILE))) {
            throw ClusterException.failed(
                    "SM-CONFIG",
                    root + " has no node-1/" + NODE_FILE + "; name the directory that `hosts init` created");
        }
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

    /// Deletes a directory with its files, if it exists. A subdirectory, which may be a node's data, stays.
    static void delete(Path directory) {
        try {
            for (Path file : list(directory)) {
                if (!Files.isDirectory(file)) {
                    Files.delete(file);
                }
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
                .filter(entry -> Files.exists(entry.resolve(NODE_FILE)) || Files.exists(entry.resolve(GATEWAY_FILE)))
                .toList();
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
