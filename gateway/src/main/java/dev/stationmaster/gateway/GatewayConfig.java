package dev.stationmaster.gateway;

import dev.stationmaster.engine.contract.AllowedOrigins;
import dev.stationmaster.engine.contract.TlsFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/// What a gateway is told at start; the supervisor writes it as JSON with these names.
///
/// @param host address that every port binds to
/// @param brokers `nats://host:port` of every node
/// @param monitors `host:port` of every node's monitoring port
/// @param supervisorSocket where node actions are passed to, null where no supervisor runs
/// @param jwtSecret signs access tokens; `refreshJwtSecret` the others
/// @param allowedOrigins web pages that may call, besides those of this machine
/// @param connectionToken of the cluster, `""` for none
/// @param tls null for a cluster without
/// @param trustedProxies addresses and CIDR ranges of reverse proxies; see [TrustedProxies]
public record GatewayConfig(
        String host,
        Ports ports,
        List<String> brokers,
        List<String> monitors,
        String internalUser,
        String internalPassword,
        Metadata metadata,
        @Nullable String supervisorSocket,
        @Nullable String dataDirectory,
        String jwtSecret,
        String refreshJwtSecret,
        List<String> allowedOrigins,
        String connectionToken,
        @Nullable Tls tls,
        List<String> trustedProxies) {

    /// @param listeners of all ports of the gateway
    /// @param brokers with which it connects to them
    /// @param clients which clients are told to use
    public record Tls(TlsFiles listeners, TlsFiles brokers, TlsFiles clients) {}

    /// Port 0: any free one.
    public record Ports(int rest, int api, int exporter) {
        public static final Ports DEFAULT = new Ports(4444, 9000, 7777);
    }

    /// Where the metadata is: a PostgreSQL by URL.
    public record Metadata(String jdbcUrl, String user, String password) {
        @Override
        public String toString() {
            return "Metadata[" + jdbcUrl + " as " + user + "]";
        }
    }

    /// A configuration that cannot be used, with everything that is wrong with it.
    public static final class InvalidConfigException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InvalidConfigException(String message) {
            super(message);
        }
    }

    @SuppressWarnings("NullAway") // JSON may leave anything out; that is what this constructor is for.
    public GatewayConfig {
        host = host == null ? "127.0.0.1" : host;
        ports = ports == null ? Ports.DEFAULT : ports;
        brokers = brokers == null ? List.of() : List.copyOf(brokers);
        monitors = monitors == null ? List.of() : List.copyOf(monitors);
        allowedOrigins = allowedOrigins == null ? List.of() : List.copyOf(allowedOrigins);
        connectionToken = connectionToken == null ? "" : connectionToken;
        trustedProxies = trustedProxies == null ? List.of() : List.copyOf(trustedProxies);
        List<String> problems = new ArrayList<>();
        try {
            AllowedOrigins.of(host, allowedOrigins);
            TrustedProxies.of(trustedProxies);
        } catch (IllegalArgumentException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        check(!brokers.isEmpty(), "brokers is empty (expected: nats://host:port of each node)", problems);
        check(internalUser != null && !internalUser.isEmpty(), "internalUser is missing", problems);
        check(internalPassword != null, "internalPassword is missing", problems);
        check(metadata != null && metadata.jdbcUrl != null, "metadata.jdbcUrl is missing", problems);
        check(jwtSecret != null && !jwtSecret.isBlank(), "jwtSecret is missing", problems);
        check(refreshJwtSecret != null && !refreshJwtSecret.isBlank(), "refreshJwtSecret is missing", problems);
        checkPort("rest", ports.rest, problems);
        checkPort("api", ports.api, problems);
        checkPort("exporter", ports.exporter, problems);
        if (!problems.isEmpty()) {
            throw new InvalidConfigException(String.join("; ", problems));
        }
    }

    /// A configuration without trusted proxies.
    public GatewayConfig(
            String host,
            Ports ports,
            List<String> brokers,
            List<String> monitors,
            String internalUser,
            String internalPassword,
            Metadata metadata,
            @Nullable String supervisorSocket,
            @Nullable String dataDirectory,
            String jwtSecret,
            String refreshJwtSecret,
            List<String> allowedOrigins,
            String connectionToken,
            @Nullable Tls tls) {
        this(
                host,
                ports,
                brokers,
                monitors,
                internalUser,
                internalPassword,
                metadata,
                supervisorSocket,
                dataDirectory,
                jwtSecret,
                refreshJwtSecret,
                allowedOrigins,
                connectionToken,
                tls,
                List.of());
    }

    /// @throws InvalidConfigException when it is no JSON, or lacks something
    public static GatewayConfig read(Path file) {
        try {
            return Json.mapper().readValue(file.toFile(), GatewayConfig.class);
        } catch (JacksonException e) {
            if (e.getCause() instanceof InvalidConfigException invalid) {
                throw new InvalidConfigException(file + ": " + invalid.getMessage());
            }
            throw new InvalidConfigException(file + ": " + e.getOriginalMessage());
        }
    }

    /// The same with what the environment says where no supervisor has decided it: `HTTP_PORT` and
    /// `MEMPHIS_HOST`.
    public GatewayConfig with(Environment environment) {
        if (supervisorSocket != null) {
            return this;
        }
        int rest = (int) environment.number("HTTP_PORT", ports.rest, 0, 65535);
        return new GatewayConfig(
                host,
                new Ports(rest, ports.api, ports.exporter),
                environment
                        .text("MEMPHIS_HOST")
                        .map(name -> List.of("nats://" + name.replaceFirst("^https?://", "") + ":6666"))
                        .orElse(brokers),
                monitors,
                internalUser,
                internalPassword,
                metadata,
                null,
                dataDirectory,
                jwtSecret,
                refreshJwtSecret,
                allowedOrigins,
                connectionToken,
                tls,
                trustedProxies);
    }

    public void write(Path file) {
        Json.mapper().writerWithDefaultPrettyPrinter().writeValue(file.toFile(), this);
    }

    /// Which web pages may call.
    public AllowedOrigins webPages() {
        return AllowedOrigins.of(host, allowedOrigins);
    }

    private static void check(boolean fine, String problem, List<String> problems) {
        if (!fine) {
            problems.add(problem);
        }
    }

    private static void checkPort(String name, int port, List<String> problems) {
        check(port >= 0 && port <= 65535, "ports." + name + " is " + port + " (expected: 0 to 65535)", problems);
    }

    /// Without any secret, so that it can be logged.
    @Override
    public String toString() {
        return "GatewayConfig[host=" + host + ", ports=" + ports + ", brokers=" + brokers + ", monitors=" + monitors
                + ", internalUser=" + internalUser + ", metadata=" + metadata + ", supervisorSocket="
                + supervisorSocket + ", allowedOrigins=" + allowedOrigins + ", trustedProxies=" + trustedProxies + "]";
    }
}
