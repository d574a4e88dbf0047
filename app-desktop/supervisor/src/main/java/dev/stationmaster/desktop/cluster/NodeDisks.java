package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.boot.ClusterStorage;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/// The disk ids that `cluster.json` records, and the node directories that they name. Thread-safe.
final class NodeDisks {
    private final DataDirectory data;
    private final String clusterSecret;
    private volatile ClusterIdentity identity;

    /// A change of node directories.
    interface Change {
        void apply(ClusterStorage storage) throws IOException;
    }

    NodeDisks(DataDirectory data, ClusterIdentity identity, Secrets secrets) {
        this.data = data;
        this.identity = identity;
        this.clusterSecret = secrets.clusterSecret();
    }

    /// Of node 1, 2, …
    List<String> ids() {
        return identity.diskIds();
    }

    List<Integer> nodes() {
        return IntStream.rangeClosed(1, identity.nodes()).boxed().toList();
    }

    ClusterStorage storage() {
        return new ClusterStorage(
                identity.name(), clusterSecret, nodes().stream().map(data::node).toList(), ids());
    }

    /// From now on these nodes refuse to start from their present directories.
    synchronized void recordNewIds(Collection<Integer> nodes) {
        record(stored -> stored.withNewDisks(nodes));
    }

    /// Returns the new identity once it is durable.
    synchronized ClusterIdentity record(ClusterIdentity.Change change) {
        ClusterIdentity changed = change.apply(identity);
        JsonFile.write(data.clusterFile(), changed);
        identity = changed;
        return changed;
    }

    void change(Change change) {
        try {
            change.apply(storage());
        } catch (IOException cause) {
            throw new ClusterException(
                    "SM-DATA",
                    ClusterException.FAILED,
                    "failed to update the node directories in " + data + ": " + DataDirectory.reason(cause)
                            + "; fix the cause and run the command again",
                    cause);
        }
    }
}
