package dev.stationmaster.desktop.link;

import dev.stationmaster.desktop.cluster.DataDirectory;
import dev.stationmaster.desktop.cluster.DataInspection;
import dev.stationmaster.desktop.cluster.LastStart;
import dev.stationmaster.desktop.doctor.Check;
import dev.stationmaster.desktop.doctor.DiagnosticsBundle;
import dev.stationmaster.desktop.doctor.Finding;
import dev.stationmaster.desktop.doctor.LocalDoctor;
import dev.stationmaster.desktop.doctor.Redactor;
import dev.stationmaster.desktop.logs.LogDirectory;
import dev.stationmaster.desktop.logs.LogFeed;
import dev.stationmaster.desktop.logs.LogFilter;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.gateway.api.AttentionEndpoints;
import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.ClusterView;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Works on a data directory, so it needs no running cluster.
public final class LocalTroubleshooting implements TroubleshootingLink {
    private static final Duration GATEWAY_TIMEOUT = Duration.ofSeconds(5);

    private final DataInspection inspection;

    public LocalTroubleshooting(Path data) {
        this.inspection = new DataInspection(new DataDirectory(data));
    }

    @Override
    public LogFeed logs(LogFilter filter) {
        return new LogDirectory(inspection.logs(), filter);
    }

    @Override
    public Optional<Path> logDirectory() {
        return Optional.of(inspection.logs());
    }

    @Override
    public List<Finding> check() {
        LocalDoctor doctor = LocalDoctor.examine(inspection.data());
        // The gateway adds only the lag of nodes that do not respond.
        boolean needsView = doctor.status().stream()
                .flatMap(status -> status.nodes().stream())
                .anyMatch(node -> node.health() == null);
        return doctor.findings(needsView ? view(doctor) : Optional.empty(), () -> problems(doctor));
    }

    @Override
    public void fix(Check check) throws IOException {
        LocalDoctor.examine(inspection.data()).fix(check);
    }

    @Override
    public DiagnosticsBundle diagnostics() throws IOException {
        LocalDoctor doctor = LocalDoctor.examine(inspection.data());
        Optional<ClusterView> view = view(doctor);
        DiagnosticsBundle bundle = new DiagnosticsBundle(
                new Redactor(inspection.secrets(), Variables.all()), doctor.findings(view, () -> problems(doctor)));
        bundle.addJson(
                "settings.json",
                "Options of the last start, and memory",
                Map.of("lastStart", LastStart.read(inspection.data()), "memory", inspection.memory()));
        doctor.status().ifPresent(status -> bundle.addJson("status.json", "Processes and their health", status));
        view.ifPresent(bundle::addCluster);
        bundle.addLogs(this::logs);
        return bundle;
    }

    private Optional<ClusterView> view(LocalDoctor doctor) {
        return request(doctor, api -> api.send(ClusterEndpoints.GET.call()));
    }

    private Optional<AttentionView> problems(LocalDoctor doctor) {
        return request(doctor, api -> api.send(AttentionEndpoints.LIST.call()));
    }

    /// Empty if the gateway does not respond, or the root password is not in the data directory.
    private <T> Optional<T> request(LocalDoctor doctor, Function<ApiClient, T> call) {
        Optional<Credentials> credentials = doctor.status()
                .filter(status -> status.gateway().state().equals("healthy"))
                .flatMap(status -> dev.stationmaster.desktop.cluster.Credentials.read(inspection.data())
                        .filter(kept -> !kept.rootPassword().isEmpty())
                        .map(kept -> new Credentials(
                                URI.create(status.api()), kept.rootUser(), kept.rootPassword(), kept.tls())));
        if (credentials.isEmpty()) {
            return Optional.empty();
        }
        try (ApiClient api = new ApiClient(credentials.get(), GATEWAY_TIMEOUT)) {
            return CompletableFuture.supplyAsync(() -> Optional.of(call.apply(api)), Thread.ofVirtual()::start)
                    .exceptionally(_ -> Optional.empty())
                    .completeOnTimeout(Optional.empty(), GATEWAY_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    .join();
        }
    }
}
