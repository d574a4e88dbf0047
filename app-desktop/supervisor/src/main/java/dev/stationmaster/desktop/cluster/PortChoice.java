package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.ClientProtocol;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

/// `--ports auto`: free ports below the ephemeral range, kept in `ports.json` and used again while they are free.
final class PortChoice {
    static final int LOWEST = 10_000;
    private static final int EPHEMERAL_DEFAULT = 32_768;

    private final PortCheck check;
    private final int highest = ephemeralStart() - 1;

    /// All ports follow this one. Two clusters that start together cannot see each other's choice, and two ranges
    /// overlap far less often than two sets of scattered ports.
    private final int start;

    PortChoice(PortCheck check, RandomGenerator random) {
        this.check = check;
        this.start = random.nextInt(LOWEST, highest + 1);
    }

    /// The same ports for the same folder while they are free, so that those of a survey are those of the start.
    static PortChoice of(PortCheck check, DataDirectory data) {
        return new PortChoice(
                check,
                new SplittableRandom(data.root().toAbsolutePath().toString().hashCode()));
    }

    /// Ports as they were remembered.
    record Kept(Map<String, Integer> ports) {}

    static Map<String, Integer> saved(DataDirectory data) {
        return JsonFile.readIfWhole(data.portsFile(), Kept.class)
                .map(Kept::ports)
                .orElse(Map.of());
    }

    /// @param bases ports that were given all the same; these are not chosen
    ClusterPorts choose(int nodes, Set<ClientProtocol> protocols, PortBases bases, DataDirectory data) {
        Map<String, Integer> kept = saved(data);
        Set<Integer> used = new LinkedHashSet<>();
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (ClusterPorts.Name name : ClusterPorts.names(nodes, protocols)) {
            int wanted = bases.of(name.key())
                    .map(base -> base + name.offset())
                    .orElse(kept.getOrDefault(name.toString(), 0));
            boolean given = bases.of(name.key()).isPresent();
            int port = given || (wanted > 0 && !used.contains(wanted) && check.isFree(wanted))
                    ? wanted
                    : free(other -> used.contains(other) || kept.containsValue(other));
            used.add(port);
            ports.put(name.toString(), port);
        }
        return new ClusterPorts(ports);
    }

    /// The ports of a running cluster with this number of nodes. Only those of added nodes are chosen.
    ClusterPorts extend(ClusterPorts current, int nodes, PortBases bases) {
        Set<Integer> used = new LinkedHashSet<>(current.byName().values());
        Map<String, Integer> ports = new LinkedHashMap<>();
        for (ClusterPorts.Name name : ClusterPorts.names(nodes, current.protocols())) {
            int port = Optional.ofNullable(current.byName().get(name.toString()))
                    .or(() -> bases.of(name.key()).map(base -> base + name.offset()))
                    .orElseGet(() -> free(used::contains));
            used.add(port);
            ports.put(name.toString(), port);
        }
        return new ClusterPorts(ports);
    }

    private int free(IntPredicate isReserved) {
        for (int i = 0; i <= highest - LOWEST; i++) {
            int port = LOWEST + (start - LOWEST + i) % (highest - LOWEST + 1);
            if (!isReserved.test(port) && check.isFree(port)) {
                return port;
            }
        }
        throw new ClusterException(
                "SM-PORT-TAKEN", ClusterException.PORT_TAKEN, "no free port between " + LOWEST + " and " + highest);
    }

    static int ephemeralStart() {
        try {
            String range = Files.readString(Path.of("/proc/sys/net/ipv4/ip_local_port_range"));
            int start = Integer.parseInt(range.strip().split("\\s+")[0]);
            return start > LOWEST + 1_000 ? Math.min(start, EPHEMERAL_DEFAULT) : EPHEMERAL_DEFAULT;
        } catch (IOException | NumberFormatException unknown) {
            return EPHEMERAL_DEFAULT;
        }
    }
}
