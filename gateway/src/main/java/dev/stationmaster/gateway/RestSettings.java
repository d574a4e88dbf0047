package dev.stationmaster.gateway;

import dev.stationmaster.gateway.broker.Credentials;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// How the REST gateway behaves where its users want it otherwise.
///
/// @param tokenMinutes how long an access token lives when a login does not say; `refreshMinutes` the other
///     one
/// @param secrets that sign tokens
/// @param nameless whose tokens without a user name are, as the first gateways gave them; empty where they are none
/// @param forwardedHeaders which headers of a request become the message's: `safe`, `all` (cookies too),
///     `none`, or names in lower case; credentials never do
/// @param ackTimeout how long a produce call waits until its message is stored
/// @param consumeWaitMax the longest that a consume call may wait for a message
/// @param bodyBytesMax largest body, 0 for what the brokers take and room for a batch around it
/// @param connectionsMax open at one time
/// @param requestsPerSecond of each user, 0 for as many as he likes
/// @param logsAccess whether each request gets a line in the log
/// @param tellsUsage whether `/monitoring/getResourcesUtilization` is there
/// @param tls where callers must speak TLS
public record RestSettings(
        long tokenMinutes,
        long refreshMinutes,
        Secrets secrets,
        Optional<Credentials> nameless,
        List<String> forwardedHeaders,
        Duration ackTimeout,
        Duration consumeWaitMax,
        long bodyBytesMax,
        int connectionsMax,
        long requestsPerSecond,
        boolean logsAccess,
        boolean tellsUsage,
        Optional<PemFiles> tls) {
    public static final RestSettings DEFAULT = of(new Environment(Map.of()));

    /// An answer must begin within two minutes.
    private static final long WAIT_MILLIS_MAX = 100_000;

    private static final long MINUTES_MAX = Integer.MAX_VALUE;
    static final String NAMELESS = "REST_GW_NAMELESS_TOKENS";
    private static final String CERTIFICATE = "REST_GW_TLS_CERT_PATH";
    private static final String KEY = "REST_GW_TLS_KEY_PATH";

    /// Each is empty where the cluster's own one serves.
    public record Secrets(Optional<String> access, Optional<String> refresh) {
        @Override
        public String toString() {
            return "Secrets[…]";
        }
    }

    /// @param certificate with those that vouch for it behind
    /// @param key PKCS #8, without a password
    public record PemFiles(Path certificate, Path key) {}

    public RestSettings {
        forwardedHeaders = List.copyOf(forwardedHeaders);
    }

    /// What is wrong is told by [Environment#check].
    public static RestSettings of(Environment environment) {
        // All bodies together may hold no more.
        long heldBytesMax = Runtime.getRuntime().maxMemory() / 4;
        return new RestSettings(
                environment.number("JWT_EXPIRES_IN_MINUTES", 15, 1, MINUTES_MAX),
                environment.number("REFRESH_JWT_EXPIRES_IN_MINUTES", 300, 1, MINUTES_MAX),
                secrets(environment),
                nameless(environment),
                Stream.of(environment.text("FORWARD_HEADERS").orElse("safe").split(","))
                        .map(name -> name.strip().toLowerCase(Locale.ROOT))
                        .toList(),
                Duration.ofMillis(environment.number("REST_GW_ACK_TIMEOUT_MS", 15_000, 100, WAIT_MILLIS_MAX)),
                Duration.ofMillis(environment.number("REST_GW_CONSUME_WAIT_MAX_MS", 60_000, 100, WAIT_MILLIS_MAX)),
                environment.number("REST_GW_BODY_BYTES_MAX", 0, 1024, heldBytesMax),
                (int) environment.number("REST_GW_CONNECTIONS_MAX", 4096, 1, 262_144),
                environment.number("REST_GW_REQUESTS_PER_SECOND", 0, 0, 1_000_000),
                environment.flag("REST_GW_ACCESS_LOG"),
                environment.text("DEV_ENV").equals(Optional.of("true")),
                tls(environment));
    }

    private static Secrets secrets(Environment environment) {
        Secrets secrets = new Secrets(environment.text("JWT_SECRET"), environment.text("REFRESH_JWT_SECRET"));
        if (secrets.access.isPresent() && secrets.access.equals(secrets.refresh)) {
            environment.wrong("REFRESH_JWT_SECRET", "the same as JWT_SECRET", "a different secret");
        }
        return secrets;
    }

    private static Optional<Credentials> nameless(Environment environment) {
        if (!environment.flag(NAMELESS)) {
            return Optional.empty();
        }
        String user = environment.text("ROOT_USER").orElse("root").toLowerCase(Locale.ROOT);
        Optional<String> password = environment.text("ROOT_PASSWORD");
        if (password.isEmpty()) {
            environment.wrong("ROOT_PASSWORD", "not set", "the password of " + user + ", required by " + NAMELESS);
        }
        return password.map(given -> new Credentials(user, given, "", Credentials.ACCOUNT));
    }

    private static Optional<PemFiles> tls(Environment environment) {
        Optional<Path> certificate = file(environment, CERTIFICATE);
        Optional<Path> key = file(environment, KEY);
        boolean hasCertificate = environment.text(CERTIFICATE).isPresent();
        if (hasCertificate != environment.text(KEY).isPresent()) {
            environment.wrong(
                    hasCertificate ? KEY : CERTIFICATE,
                    "not set",
                    "a PEM file; certificate and key must be set together");
        }
        return certificate.flatMap(path -> key.map(other -> new PemFiles(path, other)));
    }

    private static Optional<Path> file(Environment environment, String name) {
        Optional<Path> path = environment.path(name);
        path.filter(given -> !Files.isReadable(given))
                .ifPresent(given -> environment.wrong(name, given.toString(), "a readable PEM file"));
        return path;
    }
}
