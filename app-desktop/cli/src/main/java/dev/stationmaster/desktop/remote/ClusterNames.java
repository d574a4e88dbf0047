package dev.stationmaster.desktop.remote;

import dev.stationmaster.engine.input.InvalidInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds a saved cluster by the name that is given to `--cluster`.
public final class ClusterNames {
    private static final String STANDARD = "local";

    private ClusterNames() {}

    /// A local cluster is named by its directory or the last part of that, the default one also `local`. A remote one
    /// is named by its URL, `host:port` or host, each optionally after `user@`.
    ///
    /// @throws InvalidInputException unless exactly one cluster has the name
    public static KnownCluster find(KnownClusters known, String name) {
        if (name.equals(STANDARD)) {
            return known.standard();
        }
        List<KnownCluster> all = known.all();
        List<KnownCluster> found = named(all, name);
        if (found.size() == 1) {
            return found.getFirst();
        }
        String choices = (found.isEmpty() ? all : found)
                .stream()
                        .map(cluster -> cluster.equals(known.standard()) ? STANDARD : shortestName(all, cluster))
                        .collect(Collectors.joining(", "));
        throw new InvalidInputException(
                found.isEmpty()
                        ? "The console has no saved cluster named '" + name + "'. Expected one of: " + choices
                        : "Several saved clusters are named '" + name + "'. Use one of: " + choices);
    }

    private static List<KnownCluster> named(List<KnownCluster> all, String name) {
        return all.stream().filter(cluster -> names(cluster).contains(name)).toList();
    }

    private static String shortestName(List<KnownCluster> all, KnownCluster cluster) {
        List<String> names = names(cluster);
        return names.stream()
                .filter(name -> !name.equals(STANDARD) && named(all, name).size() == 1)
                .findFirst()
                .orElse(names.getLast());
    }

    /// The last one is unique.
    private static List<String> names(KnownCluster cluster) {
        return switch (cluster) {
            case KnownCluster.Local(Path data) -> List.of(String.valueOf(data.getFileName()), data.toString());
            case KnownCluster.Remote remote ->
                Stream.of(
                                remote.api().getHost(),
                                remote.api().getAuthority(),
                                remote.api().toString())
                        .flatMap(address -> Stream.of(address, remote.user() + "@" + address))
                        .toList();
        };
    }
}
