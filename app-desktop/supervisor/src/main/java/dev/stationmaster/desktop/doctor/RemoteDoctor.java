package dev.stationmaster.desktop.doctor;

import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The checks of a cluster that is reachable only through its management API.
public final class RemoteDoctor {
    private RemoteDoctor() {}

    public static List<Finding> findings(ClusterView view) {
        return findings(view, Optional.empty());
    }

    /// @param problems empty if the gateway did not list them
    public static List<Finding> findings(ClusterView view, Optional<AttentionView> problems) {
        List<NodeFacts> nodes = NodeFacts.of(view);
        // A node does not report whether its full disk is exhausted.
        boolean hasFullDisk = NodeChecks.firstWithFullDisk(nodes).isPresent();
        return Stream.of(Check.values())
                .map(check -> run(check, view, nodes, problems))
                .map(finding -> hasFullDisk ? ExhaustedDisk.withoutStop(finding) : finding)
                .map(RemoteDoctor::withoutFix)
                .toList();
    }

    private static Finding run(Check check, ClusterView view, List<NodeFacts> nodes, Optional<AttentionView> problems) {
        return switch (check) {
            case PORTS, PERMISSIONS, PROCESSES, VERSION ->
                check.unknown("Can be checked only on the cluster's machine.");
            case CLOCK ->
                NodeChecks.clockProblem(nodes).orElse(check.unknown("Can be checked only on the cluster's machine."));
            case DISK -> NodeChecks.diskFull(nodes).orElse(ifAllReport(check, nodes, "No node reports a full disk."));
            case MEMORY ->
                NodeChecks.memoryFull(nodes, List.of())
                        .orElse(ifAllReport(check, nodes, "No node reports a lack of memory."));
            case DATABASE -> problems.flatMap(DatabaseCheck::unwritable).orElseGet(() -> database(view));
            case PROBLEMS -> ProblemsCheck.of(problems);
            case NODES ->
                nodes.isEmpty()
                        ? check.unknown("The gateway reports no nodes.")
                        : NodeChecks.nodes(nodes, view.groups());
            case GATEWAY -> check.ok("The gateway responds, with release " + view.version() + ".");
            case REPLICAS ->
                nodes.isEmpty()
                        ? check.unknown("The gateway reports no nodes.")
                        : NodeChecks.replicas(nodes, view.groups());
        };
    }

    private static Finding ifAllReport(Check check, List<NodeFacts> nodes, String text) {
        return !nodes.isEmpty() && nodes.stream().allMatch(node -> node.health() != null)
                ? check.ok(text)
                : check.unknown("Not all nodes reported their health.");
    }

    private static Finding database(ClusterView view) {
        return view.services().stream()
                .filter(service -> service.name().equals("database"))
                .findFirst()
                .map(service -> service.state().equals("healthy")
                        ? Check.DATABASE.ok("The gateway reaches PostgreSQL.")
                        : Check.DATABASE.failed(
                                "The gateway reports PostgreSQL as " + service.state() + ".",
                                Remedy.manual("Check the PostgreSQL server and its log.", List.of())))
                .orElse(Check.DATABASE.unknown("The gateway did not report the database."));
    }

    private static Finding withoutFix(Finding finding) {
        Remedy remedy = finding.remedy();
        String text = remedy.commands().isEmpty() ? remedy.text() : remedy.text() + " On the cluster's machine:";
        return finding.withRemedy(Remedy.manual(text, remedy.commands()));
    }
}
