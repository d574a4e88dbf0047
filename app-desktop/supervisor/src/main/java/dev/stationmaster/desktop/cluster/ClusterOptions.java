package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.contract.AllowedOrigins;
import dev.stationmaster.gateway.TrustedProxies;
import dev.stationmaster.metadata.PasswordRule;
import java.util.List;
import java.util.Optional;

/// What `up` was asked for. Immutable.
///
/// @param nodes empty: the stored count, 1 at first
/// @param portsAuto whether ports that were not given are chosen
/// @param password of root at first start; must match later
/// @param sync `always` or `interval`; empty: the stored one, `always` at first
/// @param postgresUrl an external database instead of the bundled one
/// @param allowedOrigins web pages that may use the cluster, besides those of this machine
/// @param token connection token, `""` for none; empty: the stored one
/// @param nodeMemory heap of each node, such as `2g`, or `auto`; empty: the stored one
/// @param trustedProxies addresses and CIDR ranges of reverse proxies; empty: the stored ones
/// @param diskLimit of each node, such as `10GB`, or `none`; empty: the stored one
/// @param movesTakenPorts whether each port that is in use and was not given is replaced by a free one
public record ClusterOptions(
        DataDirectory data,
        Optional<Integer> nodes,
        String host,
        boolean portsAuto,
        PortBases bases,
        Optional<String> password,
        Optional<String> sync,
        Optional<String> postgresUrl,
        List<String> allowedOrigins,
        Optional<String> token,
        TlsChoice tls,
        Optional<String> nodeMemory,
        Optional<List<String>> trustedProxies,
        Optional<String> diskLimit,
        ProtocolChoice protocols,
        boolean movesTakenPorts) {
    public static final String LOOPBACK = "127.0.0.1";
    public static final String DEFAULT_PASSWORD = PasswordRule.DEFAULT;

    public ClusterOptions {
        try {
            allowedOrigins = AllowedOrigins.of(host, allowedOrigins).configured();
        } catch (IllegalArgumentException cause) {
            throw ClusterException.wrongUsage("--allow-origin: " + cause.getMessage());
        }
        try {
            trustedProxies.ifPresent(TrustedProxies::of);
        } catch (IllegalArgumentException cause) {
            throw ClusterException.wrongUsage("--trusted-proxy: " + cause.getMessage());
        }
        nodes.filter(count -> count != 1 && count != 3 && count != 5).ifPresent(count -> {
            throw ClusterException.wrongUsage("--nodes must be 1, 3 or 5, got " + count);
        });
        sync.filter(mode -> !mode.equals("always") && !mode.equals("interval")).ifPresent(mode -> {
            throw ClusterException.wrongUsage("--sync must be always or interval, got '" + mode + "'");
        });
        if (!token.orElse("").matches("[!-~]{0,256}")) {
            throw ClusterException.wrongUsage("--token must be at most 256 printable ASCII characters, without spaces");
        }
        nodeMemory.ifPresent(size -> NodeMemory.parse(size, NodeMemory.machineMebibytes()));
        diskLimit.ifPresent(NodeLimits::parseDisk);
        if (host.isBlank()) {
            throw ClusterException.wrongUsage("--host must not be empty");
        }
        password.filter(String::isEmpty).ifPresent(empty -> {
            throw ClusterException.wrongUsage("--password must not be empty");
        });
        postgresUrl.filter(url -> !url.startsWith("jdbc:postgresql:")).ifPresent(url -> {
            throw ClusterException.wrongUsage(
                    "--postgres must be a JDBC URL such as jdbc:postgresql://host:port/database");
        });
        postgresUrl.ifPresent(ExternalDatabase::requireNoLoginBeforeHost);
    }

    /// Without `movesTakenPorts`. New code uses [#builder].
    public ClusterOptions(
            DataDirectory data,
            Optional<Integer> nodes,
            String host,
            boolean portsAuto,
            PortBases bases,
            Optional<String> password,
            Optional<String> sync,
            Optional<String> postgresUrl,
            List<String> allowedOrigins,
            Optional<String> token,
            TlsChoice tls,
            Optional<String> nodeMemory,
            Optional<List<String>> trustedProxies,
            Optional<String> diskLimit,
            ProtocolChoice protocols) {
        this(
                data,
                nodes,
                host,
                portsAuto,
                bases,
                password,
                sync,
                postgresUrl,
                allowedOrigins,
                token,
                tls,
                nodeMemory,
                trustedProxies,
                diskLimit,
                protocols,
                false);
    }

    /// With the stored protocols.
    public ClusterOptions(
            DataDirectory data,
            Optional<Integer> nodes,
            String host,
            boolean portsAuto,
            PortBases bases,
            Optional<String> password,
            Optional<String> sync,
            Optional<String> postgresUrl,
            List<String> allowedOrigins,
            Optional<String> token,
            TlsChoice tls,
            Optional<String> nodeMemory,
            Optional<List<String>> trustedProxies,
            Optional<String> diskLimit) {
        this(
                data,
                nodes,
                host,
                portsAuto,
                bases,
                password,
                sync,
                postgresUrl,
                allowedOrigins,
                token,
                tls,
                nodeMemory,
                trustedProxies,
                diskLimit,
                ProtocolChoice.UNSPECIFIED);
    }

    /// With no web pages but those of this machine.
    public ClusterOptions(
            DataDirectory data,
            Optional<Integer> nodes,
            String host,
            boolean portsAuto,
            PortBases bases,
            Optional<String> password,
            Optional<String> sync,
            Optional<String> postgresUrl) {
        this(
                data,
                nodes,
                host,
                portsAuto,
                bases,
                password,
                sync,
                postgresUrl,
                List.of(),
                Optional.empty(),
                TlsChoice.UNSAID,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /// Everything as it is stored, or the defaults.
    public static ClusterOptions standard(DataDirectory data) {
        return builder(data).build();
    }

    /// Starts from what is stored in the data directory, or the defaults.
    public static ClusterOptionsBuilder builder(DataDirectory data) {
        return new ClusterOptionsBuilder(data);
    }

    /// Whether it listens on the loopback alone.
    public boolean isLocal() {
        return isLoopback(host);
    }

    static boolean isLoopback(String host) {
        return host.equals(LOOPBACK) || host.equals("localhost") || host.equals("::1");
    }
}
