package dev.stationmaster.desktop.cluster;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/// The node processes by node number. For threads other than the loop.
final class NodeProcesses implements NodeReplacement.Nodes, Scaler.NodeControl {
    private final SupervisedNodes nodes;
    private final SupervisorLoop loop;
    private final ProcessControl processControl;

    NodeProcesses(SupervisedNodes nodes, SupervisorLoop loop, ProcessControl processControl) {
        this.nodes = nodes;
        this.loop = loop;
        this.processControl = processControl;
    }

    @Override
    public Set<Integer> ready() {
        return loop.callAndWait(() -> nodes.processes().entrySet().stream()
                .filter(node -> node.getValue().state() == Supervised.State.HEALTHY)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet()));
    }

    @Override
    public String failureCode(int node) {
        return loop.callAndWait(process(node)::failureCode);
    }

    @Override
    public void stop(int node) {
        processControl.stop(process(node));
    }

    @Override
    public void start(int node) {
        processControl.start(process(node));
    }

    @Override
    public void launch(int node) {
        var _ = processControl.launch(process(node));
    }

    void kill(int node) {
        processControl.kill(process(node));
    }

    private Supervised process(int node) {
        return Objects.requireNonNull(nodes.processes().get(node));
    }
}
