package dev.stationmaster.desktop.cli;

import dev.stationmaster.desktop.cluster.ClusterException;
import dev.stationmaster.desktop.cluster.ClusterOptions;
import dev.stationmaster.desktop.cluster.ClusterOptionsBuilder;
import dev.stationmaster.desktop.cluster.Credentials;
import dev.stationmaster.desktop.cluster.ParentProcess;
import dev.stationmaster.desktop.cluster.ProtocolChoice;
import dev.stationmaster.desktop.cluster.StartedCluster;
import dev.stationmaster.desktop.cluster.TemporaryCluster;
import dev.stationmaster.desktop.cluster.TemporaryDirectory;
import dev.stationmaster.desktop.link.ApiClient;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.gateway.contract.ClientProtocol;
import dev.stationmaster.gateway.contract.DefinitionsRequest;
import java.net.URI;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What `up --temporary` and `run` share: a temporary cluster that has its definitions, and ends with the parent
/// process.
final class TemporaryStart {
    private final TemporaryCluster cluster;
    private final ClusterOptions options;
    private final Optional<DefinitionsRequest.Builder> definitions;

    private TemporaryStart(
            TemporaryCluster cluster, ClusterOptions options, Optional<DefinitionsRequest.Builder> definitions) {
        this.cluster = cluster;
        this.options = options;
        this.definitions = definitions;
    }

    /// A new directory, free ports on the loopback address, and by default a random password and all protocols.
    static ClusterOptionsBuilder options(@Nullable String password, ProtocolChoice protocols) {
        return ClusterOptions.builder(TemporaryDirectory.choose(Variables.all()))
                .host(ClusterOptions.LOOPBACK)
                .portsAuto(true)
                .password(Optional.of(password == null ? TemporaryCluster.randomPassword() : password))
                .protocols(new ProtocolChoice(
                        protocols.protocols().or(() -> Optional.of(EnumSet.allOf(ClientProtocol.class))),
                        protocols.mqttAnonymous(),
                        protocols.mqttMaxInflight(),
                        protocols.localLogin()));
    }

    /// Reads the definitions, so that a mistake in them starts nothing, and begins the start.
    static TemporaryStart launch(ClusterOptions options, @Nullable Path definitionsFile) {
        ParentProcess parent = ParentProcess.ofThisProcess();
        Optional<DefinitionsRequest.Builder> definitions =
                Optional.ofNullable(definitionsFile).map(DefinitionsFile::read);
        TemporaryCluster cluster = TemporaryCluster.launch(options);
        parent.onExit(cluster::close);
        return new TemporaryStart(cluster, options, definitions);
    }

    TemporaryCluster cluster() {
        return cluster;
    }

    /// Blocks until the cluster is ready and has its definitions.
    ClusterAddresses awaitReady() throws InterruptedException {
        StartedCluster started = cluster.awaitReady();
        started.warnings().forEach(Output.stderr()::printNotice);
        started.protocols().warnings().forEach(Output.stderr()::printNotice);
        Credentials credentials = Credentials.read(options.data())
                .orElseThrow(() -> ClusterException.failed("SM-STOPPED", "stopped during startup"));
        definitions.ifPresent(request -> apply(request, started, credentials));
        return new ClusterAddresses(started, credentials);
    }

    /// Short passwords are allowed, because test suites often have credentials such as `guest`.
    private static void apply(DefinitionsRequest.Builder request, StartedCluster started, Credentials credentials) {
        try (ApiClient api = new ApiClient(new dev.stationmaster.desktop.link.Credentials(
                URI.create(started.api()), credentials.rootUser(), credentials.rootPassword(), credentials.tls()))) {
            DefinitionsCommand.applyToEmptyCluster(
                            api, request.allowShortPasswords(true).build())
                    .forEach(Output.stderr()::printNotice);
        }
    }
}
