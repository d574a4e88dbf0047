package dev.stationmaster.desktop.e2e;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The clusters that the test classes of one JVM share. Each starts on first use and stops when the JVM exits.
///
/// Classes run one after the other, in any order. A test therefore uses station, schema and user names of its own, does
/// not assume that the cluster is empty, and does not close it. It may kill or stop nodes, the gateway or the whole
/// cluster: the next call starts them again on the same data, perhaps with other process ids and ports.
final class SharedClusters {
    /// The connection token of both clusters.
    static final String TOKEN = "letmein";

    private static final Map<Integer, RunningCluster> byNodeCount = new ConcurrentHashMap<>();

    private SharedClusters() {}

    static RunningCluster singleNode() {
        return healthy(1);
    }

    static RunningCluster threeNodes() {
        return healthy(3);
    }

    private static synchronized RunningCluster healthy(int nodeCount) {
        RunningCluster cluster = byNodeCount.get(nodeCount);
        if (cluster == null) {
            cluster = start(nodeCount, Product.newData("shared-" + nodeCount));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(nodeCount), "stop-shared-cluster"));
        } else if (!cluster.isAlive()) {
            cluster = start(nodeCount, cluster.data());
        }
        cluster.restoreHealth();
        return cluster;
    }

    private static RunningCluster start(int nodeCount, Path data) {
        RunningCluster cluster = RunningCluster.start(data, "--nodes", Integer.toString(nodeCount), "--token", TOKEN);
        byNodeCount.put(nodeCount, cluster);
        return cluster;
    }

    /// Keeps the logs, which a failed test needs, and deletes the rest of the data.
    private static void stop(int nodeCount) {
        RunningCluster cluster = byNodeCount.get(nodeCount);
        cluster.close();
        Product.deleteExceptLogs(cluster.data());
    }
}
