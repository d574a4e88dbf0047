package dev.stationmaster.desktop.remote;

import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.TemporaryDirectory;
import dev.stationmaster.desktop.preferences.Preferences;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.gateway.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/// The clusters of the switcher, stored in the preferences. The default local cluster is always the first.
public final class KnownClusters {
    private static final Logger LOG = LoggerFactory.getLogger(KnownClusters.class);
    private static final String LOCAL_KEY = "clusters.local";
    private static final String REMOTE_KEY = "clusters.remote";

    private final Preferences preferences;
    private final KnownCluster.Local standard;

    public KnownClusters(Preferences preferences, Path defaultData) {
        this.preferences = preferences;
        this.standard = new KnownCluster.Local(defaultData);
    }

    public KnownCluster.Local standard() {
        return standard;
    }

    public List<KnownCluster> all() {
        List<KnownCluster> all = new ArrayList<>(List.of(standard));
        read(LOCAL_KEY, String[].class).stream()
                .map(Path::of)
                .filter(data -> !TemporaryDirectory.isRemoved(new DataDirectory(data)))
                .forEach(data -> all.add(new KnownCluster.Local(data)));
        all.addAll(remotes());
        return all.stream().distinct().toList();
    }

    /// Adds a cluster; it replaces an entry of the same directory or account.
    public void add(KnownCluster cluster) {
        write(Stream.concat(without(cluster), Stream.of(cluster)).toList());
    }

    public void remove(KnownCluster cluster) {
        write(without(cluster).toList());
    }

    /// Returns `given`, with the stored TLS files of its account if it names none.
    public KnownCluster.Remote complete(KnownCluster.Remote given) {
        return remotes().stream()
                .filter(known ->
                        given.tls().equals(TlsFiles.NONE) && known.account().equals(given.account()))
                .findFirst()
                .orElse(given);
    }

    private List<KnownCluster.Remote> remotes() {
        return read(REMOTE_KEY, KnownCluster.Remote[].class);
    }

    private Stream<KnownCluster> without(KnownCluster cluster) {
        return all().stream().filter(known -> !id(known).equals(id(cluster)));
    }

    private static String id(KnownCluster cluster) {
        return switch (cluster) {
            case KnownCluster.Local local -> local.data().toString();
            case KnownCluster.Remote remote -> remote.account();
        };
    }

    private <T> List<T> read(String key, Class<T[]> type) {
        try {
            return List.of(Json.mapper().readValue(preferences.get(key, "[]"), type));
        } catch (JacksonException damaged) {
            LOG.warn("Ignoring preference {}, which is not a valid list of clusters: {}", key, damaged.getMessage());
            return List.of();
        }
    }

    private void write(List<KnownCluster> clusters) {
        List<String> directories = clusters.stream()
                .filter(cluster -> cluster instanceof KnownCluster.Local && !cluster.equals(standard))
                .map(KnownClusters::id)
                .toList();
        preferences.put(LOCAL_KEY, Json.mapper().writeValueAsString(directories));
        preferences.put(
                REMOTE_KEY,
                Json.mapper()
                        .writeValueAsString(clusters.stream()
                                .filter(KnownCluster.Remote.class::isInstance)
                                .toList()));
    }
}
