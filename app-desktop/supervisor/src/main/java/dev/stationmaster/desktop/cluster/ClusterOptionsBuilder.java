package dev.stationmaster.desktop.cluster;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Builds [ClusterOptions]. What is not set keeps its saved value, or gets the default.
public final class ClusterOptionsBuilder {
    private final DataDirectory data;
    private @Nullable String host;
    private Optional<Integer> nodes = Optional.empty();
    private boolean portsAuto;
    private boolean movesTakenPorts;
    private PortBases bases = PortBases.NONE;
    private Optional<String> password = Optional.empty();
    private Optional<String> sync = Optional.empty();
    private Optional<String> postgresUrl = Optional.empty();
    private @Nullable List<String> allowedOrigins;
    private Optional<String> token = Optional.empty();
    private TlsChoice tls = TlsChoice.UNSAID;
    private Optional<String> nodeMemory = Optional.empty();
    private Optional<List<String>> trustedProxies = Optional.empty();
    private Optional<String> diskLimit = Optional.empty();
    private ProtocolChoice protocols = ProtocolChoice.UNSPECIFIED;

    ClusterOptionsBuilder(DataDirectory data) {
        this.data = data;
    }

    /// @param value null for the saved address
    public ClusterOptionsBuilder host(@Nullable String value) {
        host = value;
        return this;
    }

    public ClusterOptionsBuilder nodes(Optional<Integer> value) {
        nodes = value;
        return this;
    }

    public ClusterOptionsBuilder portsAuto(boolean value) {
        portsAuto = value;
        return this;
    }

    public ClusterOptionsBuilder movesTakenPorts(boolean value) {
        movesTakenPorts = value;
        return this;
    }

    public ClusterOptionsBuilder bases(PortBases value) {
        bases = value;
        return this;
    }

    public ClusterOptionsBuilder password(Optional<String> value) {
        password = value;
        return this;
    }

    public ClusterOptionsBuilder sync(Optional<String> value) {
        sync = value;
        return this;
    }

    public ClusterOptionsBuilder postgresUrl(Optional<String> value) {
        postgresUrl = value;
        return this;
    }

    /// @param value null for the saved origins
    public ClusterOptionsBuilder allowedOrigins(@Nullable List<String> value) {
        allowedOrigins = value;
        return this;
    }

    public ClusterOptionsBuilder token(Optional<String> value) {
        token = value;
        return this;
    }

    public ClusterOptionsBuilder tls(TlsChoice value) {
        tls = value;
        return this;
    }

    public ClusterOptionsBuilder nodeMemory(Optional<String> value) {
        nodeMemory = value;
        return this;
    }

    public ClusterOptionsBuilder trustedProxies(Optional<List<String>> value) {
        trustedProxies = value;
        return this;
    }

    public ClusterOptionsBuilder diskLimit(Optional<String> value) {
        diskLimit = value;
        return this;
    }

    public ClusterOptionsBuilder protocols(ProtocolChoice value) {
        protocols = value;
        return this;
    }

    /// @throws ClusterException if a value is not valid, or the saved settings cannot be read
    public ClusterOptions build() {
        return new ClusterOptions(
                data,
                nodes,
                host == null ? SavedNetwork.read(data).host() : host,
                portsAuto,
                bases,
                password,
                sync,
                postgresUrl,
                allowedOrigins == null ? SavedNetwork.read(data).allowedOrigins() : allowedOrigins,
                token,
                tls,
                nodeMemory,
                trustedProxies,
                diskLimit,
                protocols,
                movesTakenPorts);
    }
}
