package dev.stationmaster.desktop.cluster;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.stationmaster.engine.contract.AllowedOrigins;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The listen address, the ports and the allowed origins that a start uses unless it is given others, stored in
/// `network.json`. Immutable.
///
/// @param portBases node 1's ports by the keys of `--port-base`
/// @param movedPorts single ports that replace what the bases give, by names such as `client-2`
record SavedNetwork(
        String host, Map<String, Integer> portBases, Map<String, Integer> movedPorts, List<String> allowedOrigins) {
    private static final int FORMAT_VERSION = 2;

    /// Written while no origin is allowed, so that release 0.4.0 can still read the file.
    private static final int VERSION_WITHOUT_ORIGINS = 1;

    static final SavedNetwork DEFAULT = new SavedNetwork(ClusterOptions.LOOPBACK, Map.of(), Map.of(), List.of());

    /// The file, in which every field is optional.
    private record Stored(
            @Nullable Integer formatVersion,
            @Nullable String host,
            @Nullable Map<String, Integer> portBases,
            @Nullable Map<String, Integer> movedPorts,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
            List<String> allowedOrigins) {}

    SavedNetwork {
        portBases = new TreeMap<>(portBases);
        movedPorts = new TreeMap<>(movedPorts);
    }

    /// @throws ClusterException if the file is damaged or has a newer format
    static SavedNetwork read(DataDirectory data) {
        return JsonFile.read(data.networkFile(), Stored.class)
                .map(stored -> validate(stored, data))
                .orElse(DEFAULT);
    }

    private static SavedNetwork validate(Stored stored, DataDirectory data) {
        int version = Objects.requireNonNullElse(stored.formatVersion(), FORMAT_VERSION);
        if (version > FORMAT_VERSION) {
            throw ClusterException.failed(
                    "SM-DATA-VERSION",
                    data.networkFile() + " has format version " + version + ", but this release reads up to "
                            + FORMAT_VERSION + "; start the newer release");
        }
        return new SavedNetwork(
                Objects.requireNonNullElse(stored.host(), ClusterOptions.LOOPBACK),
                validate(stored.portBases(), data),
                validate(stored.movedPorts(), data),
                validateOrigins(Objects.requireNonNullElse(stored.allowedOrigins(), List.of()), data));
    }

    private static List<String> validateOrigins(List<String> origins, DataDirectory data) {
        try {
            // A null in the file is reported like any other invalid origin.
            return new AllowedOrigins(
                            false, origins.stream().map(String::valueOf).toList())
                    .configured();
        } catch (IllegalArgumentException cause) {
            throw ClusterException.failed("SM-DATA-DAMAGED", data.networkFile() + ": " + cause.getMessage());
        }
    }

    private static Map<String, Integer> validate(@Nullable Map<String, Integer> ports, DataDirectory data) {
        if (ports == null) {
            return Map.of();
        }
        ports.forEach((name, port) -> {
            if (port == null || port < 1 || port > 65_535) {
                throw ClusterException.failed(
                        "SM-DATA-DAMAGED",
                        data.networkFile() + ": port " + name + " must be between 1 and 65535, got " + port);
            }
        });
        return ports;
    }

    /// Writes nothing if the file would not change.
    void write(DataDirectory data) {
        if (!equals(read(data))) {
            int version = allowedOrigins.isEmpty() ? VERSION_WITHOUT_ORIGINS : FORMAT_VERSION;
            JsonFile.write(data.networkFile(), new Stored(version, host, portBases, movedPorts, allowedOrigins));
        }
    }

    int port(ClusterPorts.Name name) {
        int base = portBases.getOrDefault(name.key().word(), name.key().standard());
        return movedPorts.getOrDefault(name.toString(), base + name.offset());
    }

    boolean hasPortsOf(SavedNetwork other) {
        return portBases.equals(other.portBases) && movedPorts.equals(other.movedPorts);
    }

    SavedNetwork withHost(String newHost) {
        return new SavedNetwork(newHost, portBases, movedPorts, allowedOrigins);
    }

    SavedNetwork withOrigins(List<String> origins) {
        return new SavedNetwork(host, portBases, movedPorts, origins);
    }

    /// Each base replaces all saved ports of its kind.
    SavedNetwork withBases(PortBases bases) {
        Map<String, Integer> newBases = new TreeMap<>(portBases);
        Map<String, Integer> newMoved = new TreeMap<>(movedPorts);
        bases.given().forEach((key, port) -> {
            newBases.put(key.word(), port);
            ClusterPorts.names(ClusterPorts.NODES_MAX, key).forEach(name -> newMoved.remove(name.toString()));
        });
        return new SavedNetwork(host, newBases, newMoved, allowedOrigins);
    }

    /// Records each of these ports that the present settings would not give.
    SavedNetwork withPorts(ClusterPorts ports) {
        Map<String, Integer> newMoved = new TreeMap<>(movedPorts);
        for (PortKey key : PortKey.values()) {
            for (ClusterPorts.Name name : ClusterPorts.names(ClusterPorts.NODES_MAX, key)) {
                Integer port = ports.byName().get(name.toString());
                if (port != null && port != port(name)) {
                    newMoved.put(name.toString(), port);
                }
            }
        }
        return new SavedNetwork(host, portBases, newMoved, allowedOrigins);
    }

    /// What to save once a start with these options and ports has succeeded.
    SavedNetwork afterStart(ClusterOptions options, ClusterPorts ports) {
        SavedNetwork next = withHost(options.host()).withOrigins(options.allowedOrigins());
        return options.portsAuto() ? next : next.withBases(options.bases()).withPorts(ports);
    }
}
