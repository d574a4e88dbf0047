package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.desktop.remote.KnownCluster;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.gateway.api.ClusterEndpoints;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Which cluster a command speaks to: the one of `--data`, or the one of `--api`.
final class Remote {
    @Mixin
    private final Common common;

    @Option(
            names = "--api",
            paramLabel = "URL",
            description = "Management API URL of a remote cluster, such as https://host:9000.")
    private @Nullable String api;

    @Option(names = "--user", paramLabel = "USER", description = "User to log in as (default: root).")
    private @Nullable String user;

    @Option(
            names = "--password",
            paramLabel = "PASSWORD",
            parameterConsumer = VerbatimValue.class,
            description = "Password of the user. Not needed for root on the local cluster.")
    private @Nullable String password;

    @Option(
            names = "--tls-ca",
            converter = OptionalFile.class,
            paramLabel = "FILE",
            description = "CA certificate (PEM) to verify the cluster's certificate.")
    private String authorities = "";

    @Option(
            names = "--tls-cert",
            converter = OptionalFile.class,
            paramLabel = "FILE",
            description = "Client certificate (PEM) for mutual TLS.")
    private String certificate = "";

    @Option(
            names = "--tls-key",
            converter = OptionalFile.class,
            paramLabel = "FILE",
            description = "Private key (PEM) of the client certificate.")
    private String key = "";

    /// An empty value names no file, as when the option is left out.
    static final class OptionalFile implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            return value.isEmpty() ? "" : new PathWord().convert(value).toString();
        }
    }

    Remote() {
        this(new Common());
    }

    Remote(Common common) {
        this.common = common;
    }

    boolean json() {
        return common.json();
    }

    void report(Object value, List<String> lines) {
        common.report(value, lines);
    }

    void report(Object value, String line) {
        common.report(value, line);
    }

    /// A command to copy into a shell that acts on the same cluster as the same user. The password is left out.
    String shellCommand(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        addOption(all, "--api", api);
        addOption(all, "--user", user);
        addOption(all, "--tls-ca", authorities);
        addOption(all, "--tls-cert", certificate);
        addOption(all, "--tls-key", key);
        return common.shellCommand(all);
    }

    /// A command for the cluster's own machine.
    String localShellCommand(List<String> arguments) {
        return common.shellCommand(arguments);
    }

    /// Empty with `--api`.
    Optional<DataDirectory> dataDirectory() {
        return api == null ? Optional.of(common.data()) : Optional.empty();
    }

    private static void addOption(List<String> arguments, String option, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            arguments.addAll(List.of(option, value));
        }
    }

    Optional<String> user() {
        return Optional.ofNullable(user);
    }

    String password() {
        return password == null ? "" : password;
    }

    KnownCluster cluster() {
        if (api == null) {
            return new KnownCluster.Local(common.data().root());
        }
        String url = api;
        return new KnownCluster.Remote(
                KnownCluster.Remote.parseAddress(url).orElseThrow(() -> invalidAddress(url)),
                user().orElse("root"),
                tlsFiles());
    }

    private TlsFiles tlsFiles() {
        return new TlsFiles(certificate, key.isEmpty() ? certificate : key, authorities);
    }

    private static ClusterException invalidAddress(String url) {
        return ClusterException.wrongUsage(
                "Invalid --api '" + url + "': expected http://host:port or https://host:port");
    }

    /// The cluster of `--api`, or the one that runs on `--data`.
    ApiClient connect() {
        return new ApiClient(credentials());
    }

    /// Its brokers. The supervisor has their addresses, but only the API has their host name for TLS.
    StationClient brokers() throws InterruptedException {
        if (api == null) {
            SupervisedCluster.Access local = local();
            if ("http".equals(local.root().api().getScheme())) {
                return StationClient.connectWithoutTls(local.brokers(), withGivenUser(local.root()));
            }
        }
        Credentials own = credentials();
        try (ApiClient asked = lookups()) {
            return StationClient.connect(asked.send(ClusterEndpoints.GET_CONNECTION.call()), own);
        }
    }

    /// For what a command has to know before it connects to the brokers, which may be as an application user.
    ApiClient lookups() {
        return new ApiClient(api == null ? local().root() : credentials());
    }

    private Credentials credentials() {
        return withGivenUser(api == null ? local().root() : new Credentials(address(api), "root", "", tlsFiles()));
    }

    private Credentials withGivenUser(Credentials known) {
        String name = user == null ? known.user() : user;
        String word = password != null ? password : name.equals(known.user()) ? known.password() : "";
        if (word.isEmpty()) {
            throw ClusterException.wrongUsage("--password is required to log in as " + name);
        }
        return new Credentials(known.api(), name, word, known.tls());
    }

    /// The data directory, where the command is given by who owns it and names nobody else.
    Optional<DataDirectory> owned() {
        return api == null && user == null && password == null ? Optional.of(common.data()) : Optional.empty();
    }

    private SupervisedCluster.Access local() {
        Path data = common.data().root();
        return new SupervisedCluster(data)
                .access(data)
                .orElseThrow(() -> ClusterException.failed(
                        "SM-NOT-RUNNING",
                        "No cluster is running in " + data + ". Start one with: "
                                + common.shellCommand(List.of("up"))));
    }

    private static URI address(String url) {
        if (!url.matches("https?://[^/\\s]+/*")) {
            throw invalidAddress(url);
        }
        return URI.create(url);
    }
}
