package dev.stationmaster.engine.monitor;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.leaf.LeafReport;
import dev.stationmaster.engine.monitor.NodeReport.HealthError;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// `/healthz`: the whole node, or the part of it that the parameters select.
final class HealthzPage implements Page {
    private static final String NOT_ACCEPTING = "not yet accepting client connections";

    /// A replica under load is always a few entries behind.
    private static final long CAUGHT_UP_LAG_MAX = 64;

    private final MonitorSources sources;
    private volatile boolean hasCaughtUp;

    HealthzPage(MonitorSources sources) {
        this.sources = sources;
    }

    /// The response before the other pages exist.
    static Answer recovering() {
        return new Answer(
                500,
                JsonNodeFactory.instance.objectNode().put("status", "error").put("error", NOT_ACCEPTING));
    }

    @Override
    public Answer answer(Query query) {
        boolean details = query.flag("details");
        Optional<NodeHealth> health = query.flag("report") && sources.serving().getAsBoolean()
                ? sources.report().health()
                : Optional.empty();
        Optional<HealthError> failure =
                checkParameters(query).or(() -> checkConnections(query)).or(() -> checkJetStream(query, health));
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("status", "ok");
        failure.ifPresent(error -> {
            boolean unavailable = !details && (error.status() == 503 || error.status() == 404);
            json.put("status", unavailable ? "unavailable" : "error");
            if (details) {
                ObjectNode entry = json.putArray("errors").addObject().put("type", error.type());
                List.of("account", "stream", "consumer")
                        .forEach(name -> OptionalFields.put(entry, name, query.text(name)));
                entry.put("error", error.text());
            } else {
                json.put("error", error.text());
            }
        });
        health.ifPresent(report -> json.putPOJO("health", report));
        return new Answer(failure.map(HealthError::status).orElse(200), json);
    }

    private static Optional<HealthError> checkParameters(Query query) {
        return requires(query, "stream", "account").or(() -> requires(query, "consumer", "stream"));
    }

    private static Optional<HealthError> requires(Query query, String name, String required) {
        return query.text(name).isEmpty() || !query.text(required).isEmpty()
                ? Optional.empty()
                : Optional.of(new HealthError(
                        400, "BAD_REQUEST", "parameter '" + name + "' requires parameter '" + required + "'"));
    }

    private Optional<HealthError> checkConnections(Query query) {
        if (!sources.serving().getAsBoolean()) {
            return Optional.of(new HealthError(500, "CONNECTION", NOT_ACCEPTING));
        }
        if (!query.flag("leaf-remotes-connected")) {
            return Optional.empty();
        }
        int configured = sources.leafs()
                .get()
                .map(leafs -> leafs.settings().remotes().size())
                .orElse(0);
        long connected =
                sources.leafReports().stream().filter(LeafReport::spoke).count();
        return connected >= configured
                ? Optional.empty()
                : Optional.of(new HealthError(
                        503, "CONNECTION", connected + " of " + configured + " leaf node remotes are connected"));
    }

    /// @param health an assessment that the result must agree with
    private Optional<HealthError> checkJetStream(Query query, Optional<NodeHealth> health) {
        if (query.flag("js-enabled-only") || query.flag("js-enabled") || query.flag("js-server-only")) {
            return Optional.empty();
        }
        if (query.flag("caught-up")) {
            return checkCaughtUp();
        }
        NodeReport report = sources.report();
        if (query.flag("js-meta-only")) {
            return unavailable(report.metaProblem());
        }
        String account = sources.accounts().resolve(query.text("account"));
        return account.isEmpty()
                ? unavailable(health.map(NodeHealth::failure).orElseGet(report::problem))
                : unavailable(report.metaProblem())
                        .or(() -> report.check(account, query.text("stream"), query.text("consumer")));
    }

    /// For a readiness probe. It holds back a rolling update until the node has caught up. Afterwards only a fault
    /// of this node alone fails it: a disruption budget must count that, but a lost quorum must leave pods in
    /// service.
    private Optional<HealthError> checkCaughtUp() {
        if (sources.clients().isLameDuck()) {
            return Optional.of(new HealthError(503, "CONNECTION", "no longer accepting client connections"));
        }
        if (hasCaughtUp) {
            return unavailable(sources.report().localFault());
        }
        Optional<String> behind = sources.report().health().stream()
                .flatMap(health -> health.replicas().stream())
                .filter(replica -> !replica.inSync() || replica.lag() == null || replica.lag() > CAUGHT_UP_LAG_MAX)
                .findFirst()
                .map(replica ->
                        "its replica of group " + replica.group() + " has not caught up since the node started");
        if (behind.isEmpty()) {
            hasCaughtUp = true;
        }
        return unavailable(behind);
    }

    private static Optional<HealthError> unavailable(Optional<String> problem) {
        return problem.map(text -> new HealthError(503, "JETSTREAM", text));
    }
}
