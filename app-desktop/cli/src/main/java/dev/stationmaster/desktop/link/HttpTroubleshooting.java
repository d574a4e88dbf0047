package dev.stationmaster.desktop.link;

import dev.stationmaster.desktop.doctor.Check;
import dev.stationmaster.desktop.doctor.DiagnosticsBundle;
import dev.stationmaster.desktop.doctor.Finding;
import dev.stationmaster.desktop.doctor.Redactor;
import dev.stationmaster.desktop.doctor.RemoteDoctor;
import dev.stationmaster.desktop.logs.LogFeed;
import dev.stationmaster.desktop.logs.LogFilter;
import dev.stationmaster.engine.input.Variables;
import dev.stationmaster.gateway.api.AttentionEndpoints;
import dev.stationmaster.gateway.api.ClusterEndpoints;
import dev.stationmaster.gateway.api.MonitoringEndpoints;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.ClusterView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Works through the management API alone.
public final class HttpTroubleshooting implements TroubleshootingLink {
    private final ApiClient api;

    public HttpTroubleshooting(ApiClient api) {
        this.api = api;
    }

    @Override
    public LogFeed logs(LogFilter filter) {
        return new HttpLogFeed(
                filter,
                (source, sequenceMax) -> api.send(MonitoringEndpoints.LIST_LOGS
                                .call()
                                .query(MonitoringEndpoints.LOG_TYPE, "external")
                                .query(MonitoringEndpoints.LOG_SOURCE, source)
                                .query(MonitoringEndpoints.LOG_START, Long.toString(sequenceMax)))
                        .logs());
    }

    @Override
    public Optional<Path> logDirectory() {
        return Optional.empty();
    }

    @Override
    public List<Finding> check() {
        return RemoteDoctor.findings(api.send(ClusterEndpoints.GET.call()), problems());
    }

    /// Empty from a gateway of an earlier release.
    private Optional<AttentionView> problems() {
        try {
            return Optional.of(api.send(AttentionEndpoints.LIST.call()));
        } catch (LinkException _) {
            return Optional.empty();
        }
    }

    @Override
    public void fix(Check check) {
        throw LinkException.refused("SM-USAGE", "Remedies can be applied only on the cluster's machine");
    }

    @Override
    public DiagnosticsBundle diagnostics() throws IOException {
        ClusterView view = api.send(ClusterEndpoints.GET.call());
        DiagnosticsBundle bundle = new DiagnosticsBundle(
                new Redactor(Set.of(api.password()), Variables.all()), RemoteDoctor.findings(view, problems()));
        bundle.addCluster(view);
        try {
            bundle.addLogs(this::logs);
        } catch (LinkException refused) {
            bundle.addJson("logs-unavailable.json", "Why the logs are missing", refused.problem());
        }
        return bundle;
    }
}
