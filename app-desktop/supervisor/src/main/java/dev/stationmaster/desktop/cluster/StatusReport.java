package dev.stationmaster.desktop.cluster;

import dev.stationmaster.gateway.contract.ScaleProgress;
import dev.stationmaster.gateway.contract.StandardPorts;
import dev.stationmaster.gateway.contract.SupervisorStatus;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Puts the supervisor's state into the contract's form. Called on the loop.
final class StatusReport {
    private StatusReport() {}

    static SupervisorStatus of(
            ClusterPlan plan,
            Database database,
            Map<Integer, Supervised> nodes,
            Supervised gateway,
            Releases releases,
            @Nullable ScaleProgress scaling,
            StandardPorts standardPorts,
            String state,
            long uptimeMillis) {
        List<SupervisorStatus.Node> views = nodes.entrySet().stream()
                .map(entry -> node(plan, entry.getKey(), entry.getValue(), releases))
                .toList();
        return new SupervisorStatus(
                true,
                true,
                state,
                plan.identity().name(),
                plan.identity().sync(),
                views,
                new SupervisorStatus.Service(
                        gateway.state().word(),
                        gateway.child().map(Child::pid).orElse(null),
                        plan.ports().of(PortKey.API)),
                new SupervisorStatus.Service(
                        database.state().word(),
                        database.process().map(ProcessHandle::pid).orElse(null),
                        plan.secrets().externalDatabase().isPresent()
                                ? 0
                                : plan.ports().of(PortKey.POSTGRES)),
                ProcessHandle.current().pid(),
                (plan.tls().isPresent() ? "https" : restScheme(gateway)) + "://" + plan.address(PortKey.REST),
                plan.url(PortKey.API),
                plan.url(PortKey.EXPORTER) + "/metrics",
                uptimeMillis,
                plan.data().toString(),
                releases.status(),
                "unknown",
                scaling,
                plan.protocols(),
                standardPorts);
    }

    /// Only the gateway knows whether it was told to speak TLS there.
    private static String restScheme(Supervised gateway) {
        return gateway.child()
                .map(Child::ready)
                .filter(ready -> ready.isDone() && !ready.isCompletedExceptionally())
                .map(ready -> ready.join().path("rest").asString(""))
                .filter(rest -> rest.startsWith("https:"))
                .map(_ -> "https")
                .orElse("http");
    }

    /// `host:port` of the database, as in its URL.
    static String postgresAddress(ClusterPlan plan) {
        String url = plan.database().jdbcUrl();
        String rest = url.substring(url.indexOf("//") < 0 ? "jdbc:postgresql:".length() : url.indexOf("//") + 2);
        return rest.contains("/") ? rest.substring(0, rest.indexOf('/')) : rest;
    }

    private static SupervisorStatus.Node node(ClusterPlan plan, int number, Supervised node, Releases releases) {
        return new SupervisorStatus.Node(
                number,
                node.state().word(),
                node.reason(),
                node.child().map(Child::pid).orElse(null),
                node.restarts(),
                node.lastExit()
                        .map(exit -> new SupervisorStatus.Exit(exit.code(), exit.at(), node.failureCode()))
                        .orElse(null),
                node.startedAt(),
                plan.address(PortKey.CLIENT, number),
                plan.address(PortKey.WEBSOCKET, number),
                plan.address(PortKey.MONITOR, number),
                plan.address(PortKey.CLUSTER, number),
                plan.address(PortKey.LINK, number),
                releases.of(node.name()).toString(),
                null,
                plan.protocolAddresses(number));
    }
}
