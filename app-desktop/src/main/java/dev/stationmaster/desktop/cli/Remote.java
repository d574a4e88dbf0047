package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.desktop.link.Credentials;
import dev.stationmaster.desktop.link.LocalCluster;
import dev.stationmaster.desktop.link.StationClient;
import dev.stationmaster.desktop.link.SupervisedCluster;
import dev.stationmaster.engine.contract.TlsFiles;
import dev.stationmaster.gateway.contract.ConnectView;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Which cluster a command speaks to: the one of `--data`, or the one of `--api`.
final class Remote {
    @Mixin
    private final Common common = new Common();

    @Option(names = "--api", paramLabel = "URL", description = "Management API of another cluster.")
    private @Nullable String api;

    @Option(names = "--user", paramLabel = "U", description = "User of that cluster.")
    private @Nullable String user;

    @Option(names = "--password", paramLabel = "P", description = "Its password.")
    private @Nullable String password;

    @Option(names = "--tls-ca", paramLabel = "FILE", description = "Who vouches for that cluster's certificate (PEM).")
    private String authorities = "";

    @Option(names = "--tls-cert", paramLabel = "FILE", description = "Your certificate, where it asks for one.")
    private String certificate = "";

    @Option(names = "--tls-key", paramLabel = "FILE", description = "Its key.")
    private String key = "";

    boolean json() {
        return common.json();
    }

    Optional<String> user() {
        return Optional.ofNullable(user);
    }

    String password() {
        return password == null ? "" : password;
    }

    /// The cluster of `--api`, or the one that runs on `--data`.
    ApiClient connect() {
        return new ApiClient(credentials());
    }

    /// Its brokers. The API lets no application in, so the owner of `--data` asks it where they are.
    StationClient brokers() throws InterruptedException {
        Credentials own = credentials();
        try (ApiClient asked = new ApiClient(api == null ? local() : own)) {
            return StationClient.connect(asked.get("connect", ConnectView.class), own);
        }
    }

    private Credentials credentials() {
        Credentials known = api == null
                ? local()
                : new Credentials(
                        address(api),
                        "root",
                        "",
                        new TlsFiles(certificate, key.isEmpty() ? certificate : key, authorities));
        String name = user == null ? known.user() : user;
        String word = password != null ? password : name.equals(known.user()) ? known.password() : "";
        if (word.isEmpty()) {
            throw ClusterException.wrongUsage("the password of " + name + " is not known here; add --password");
        }
        return new Credentials(known.api(), name, word, known.tls());
    }

    /// The data directory, where the command is given by who owns it and names nobody else.
    Optional<DataDirectory> owned() {
        return api == null && user == null && password == null ? Optional.of(common.data()) : Optional.empty();
    }

    private Credentials local() {
        Path data = common.data().root();
        return new SupervisedCluster(data)
                .running(data)
                .map(LocalCluster.Running::credentials)
                .orElseThrow(() -> ClusterException.failed("SM-NOT-RUNNING", "nothing runs on " + data));
    }

    private static URI address(String url) {
        if (!url.matches("https?://[^/\\s]+/*")) {
            throw ClusterException.wrongUsage("--api " + url + " (expected: http://host:port or https://host:port)");
        }
        return URI.create(url);
    }
}
