package dev.stationmaster.desktop.cluster;

import dev.stationmaster.engine.DeferredPorts;
import dev.stationmaster.engine.DiskReserve;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// The node processes of a cluster and the plan that they run by. Scaling changes both. Thread-safe.
final class SupervisedNodes {
    /// Read together, so that each process has its ports in the plan.
    record Current(ClusterPlan plan, Map<Integer, Supervised> processes) {}

    private final ClusterOptions options;
    private final Programs programs;
    private final Optional<PortChoice> automaticPorts;
    private final NodeDisks disks;
    private final Releases releases;
    private final NodePorts nodePorts;
    private final Function<Supervised.Program, Supervised> supervise;
    private final long initialHeapMebibytes;
    private volatile Current current;

    SupervisedNodes(
            ClusterOptions options,
            Programs programs,
            ClusterPlan plan,
            Optional<PortChoice> automaticPorts,
            NodeDisks disks,
            Releases releases,
            NodePorts nodePorts,
            Function<Supervised.Program, Supervised> supervise) {
        this.options = options;
        this.programs = programs;
        this.automaticPorts = automaticPorts;
        this.disks = disks;
        this.releases = releases;
        this.nodePorts = nodePorts;
        this.supervise = supervise;
        options.diskLimit().ifPresent(size -> NodeLimits.writeDisk(plan.data(), size));
        this.initialHeapMebibytes = NodeMemory.chooseMebibytes(
                plan.data(), options.nodeMemory(), plan.nodes().size(), NodeMemory.machineMebibytes());
        this.current = withProcesses(plan, Map.of());
    }

    Current current() {
        return current;
    }

    ClusterPlan plan() {
        return current.plan();
    }

    Map<Integer, Supervised> processes() {
        return current.processes();
    }

    NodePorts ports() {
        return nodePorts;
    }

    String diskId(int node) {
        return disks.ids().get(node - 1);
    }

    /// The present ports, and those of the nodes that would be added.
    ///
    /// @throws ClusterException if one of the new ports is in use
    ClusterPorts portsFor(int nodes) {
        ClusterPlan plan = plan();
        PortCheck check = new PortCheck(options.host());
        ClusterPorts ports = automaticPorts
                .map(choice -> choice.extend(plan.ports(), nodes, options.bases()))
                .orElseGet(() -> PortAssignment.extend(options, plan.ports(), nodes, check));
        ClusterPorts.names(nodes, ports.protocols()).stream()
                .filter(name -> name.node() > plan.nodes().size())
                .forEach(name -> check.require(ports, name));
        return ports;
    }

    /// Records the identity durably, and adds or drops processes to match it. Added ones are not started, and dropped
    /// ones must have been stopped.
    synchronized void record(ClusterIdentity.Change change, ClusterPorts ports) {
        if (options.portsAuto()) {
            JsonFile.write(options.data().portsFile(), new PortChoice.Kept(ports.byName()));
        }
        ClusterIdentity identity = disks.record(change);
        ClusterPlan plan = plan().with(identity, ports.upTo(identity.nodes()));
        releases.setNodes(plan.nodes());
        current = withProcesses(plan, processes());
    }

    private Current withProcesses(ClusterPlan plan, Map<Integer, Supervised> existing) {
        Map<Integer, Supervised> processes = new TreeMap<>(existing);
        processes.keySet().retainAll(plan.nodes());
        for (int node : plan.nodes()) {
            processes.computeIfAbsent(node, _ -> supervise.apply(program(node)));
        }
        return new Current(plan, Collections.unmodifiableMap(processes));
    }

    private Supervised.Program program(int node) {
        String name = Supervised.nodeName(node);
        NodeMemory memory = new NodeMemory(name, initialHeapMebibytes, NodeMemory.machineMebibytes());
        return new Supervised.Program(
                name,
                () -> command(node, memory),
                new BoundedLog(options.data().log(name)),
                RestartPolicy.ofNode(() -> DiskReserve.isTouched(options.data().node(node))),
                memory::tryGrow,
                child -> nodePorts.watch(node, child, plan().address(PortKey.MONITOR, node)));
    }

    private synchronized List<String> command(int node, NodeMemory memory) {
        memory.reload(options.data(), plan().nodes().size());
        List<String> jvmOptions =
                new ArrayList<>(JavaCommand.clusterOptions(options.data(), JvmSettings.nodeCompiler()));
        jvmOptions.addAll(NodeLimits.nodeOptions(options.data()));
        if (node == 1 && nodePorts.prepareFirstNode(!releases.isEarlier(Supervised.nodeName(node)))) {
            jvmOptions.add("-D" + DeferredPorts.PROPERTY + "=true");
        }
        List<String> command = JavaCommand.node(
                releases.classPath(Supervised.nodeName(node)),
                JavaCommand.isTraining() && node == 1 ? Training.NODE_MAIN : programs.nodeMain(),
                memory.mebibytes(),
                plan().nodes().size(),
                jvmOptions);
        command.addAll(
                List.of("--config", plan().writeNodeConfig(node, disks.ids()).toString()));
        return command;
    }
}
