package dev.stationmaster.desktop.cluster;

import static dev.stationmaster.desktop.cluster.PortBlock.LOWEST;

import dev.stationmaster.gateway.contract.ClientProtocol;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/// `--ports auto`: free ports below the ephemeral range, kept in `ports.json` and used again while they are free.
final class PortChoice {
    private final PortCheck check;
    private final int highest = PortBlock.endExclusive() - 1;
    private final int start;

    /// @param start new ports are the first free ones from here on
    PortChoice(PortCheck check, int start) {
        this.check = check;
        this.start = start;
    }

    /// The choice that a start would make now, without reserving its [PortBlock].
    static PortChoice of(PortCheck check, DataDirectory data, PortBases bases) {
        int block = PortBlock.candidates(data, bases).stream()
                .filter(check::isFree)
                .findFirst()
                .orElse(LOWEST);
        return new PortChoice(check, block + 1);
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
        Map<String, Integer> kept = withoutLostBlock(saved(data));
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

    /// Another cluster may have reserved this one's block while it was stopped. Ports that were saved without a block
    /// rarely begin where one does, and are kept.
    private Map<String, Integer> withoutLostBlock(Map<String, Integer> saved) {
        Map<String, Integer> kept = new LinkedHashMap<>(saved);
        for (int port : saved.values()) {
            int block = PortBlock.firstOf(port);
            if (port >= LOWEST
                    && port == block + 1
                    && port != start
                    && !saved.containsValue(block)
                    && !check.isFree(block)) {
                kept.values().removeIf(other -> PortBlock.firstOf(other) == block);
            }
        }
        return kept;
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
}
