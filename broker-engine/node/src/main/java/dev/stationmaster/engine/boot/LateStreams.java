package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.contract.NodeHealth;
import dev.stationmaster.engine.message.ClientIdentity;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.monitor.NodeReport;
import dev.stationmaster.engine.monitor.StreamsQuery;
import dev.stationmaster.engine.router.NoStreams;
import dev.stationmaster.engine.router.StreamSink;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// Stands in for the rooms of streams where clients are served before these are open. Thread-safe.
final class LateStreams implements StreamSink, NodeReport {
    private record Rooms(StreamSink sink, NodeReport report) {}

    private final Supplier<List<RouteReport>> routes;
    private final Supplier<ClusterListener> cluster;
    private final Optional<String> problemBefore;
    private final StreamSink none = new NoStreams();
    private volatile @Nullable Rooms open;

    /// @param routes links with other brokers
    /// @param cluster `/varz`'s `cluster`
    /// @param problemBefore what is wrong as long as the rooms are not open
    LateStreams(Supplier<List<RouteReport>> routes, Supplier<ClusterListener> cluster, Optional<String> problemBefore) {
        this.routes = routes;
        this.cluster = cluster;
        this.problemBefore = problemBefore;
    }

    void join(StreamSink sink, NodeReport report) {
        open = new Rooms(sink, report);
    }

    private StreamSink sink() {
        Rooms rooms = open;
        return rooms == null ? none : rooms.sink();
    }

    private NodeReport report() {
        Rooms rooms = open;
        return rooms == null ? NodeReport.NONE : rooms.report();
    }

    @Override
    public boolean captures(String subject) {
        return sink().captures(subject);
    }

    @Override
    public boolean offer(Message message, ClientIdentity from) {
        return sink().offer(message, from);
    }

    @Override
    public boolean congested() {
        return sink().congested();
    }

    @Override
    public void whenWritable(Runnable resume) {
        sink().whenWritable(resume);
    }

    @Override
    public Optional<String> problem() {
        return open == null ? problemBefore : report().problem();
    }

    @Override
    public Optional<String> metaProblem() {
        return open == null ? problemBefore : report().metaProblem();
    }

    @Override
    public Optional<String> localFault() {
        return report().localFault();
    }

    @Override
    public Optional<HealthError> check(String account, String stream, String consumer) {
        return report().check(account, stream, consumer);
    }

    @Override
    public ObjectNode raftGroups(String account, String group) {
        return report().raftGroups(account, group);
    }

    @Override
    public Optional<NodeHealth> health() {
        return report().health();
    }

    @Override
    public ObjectNode jetStream() {
        return report().jetStream();
    }

    @Override
    public Optional<ObjectNode> streams(StreamsQuery query) {
        return report().streams(query);
    }

    @Override
    public List<RouteReport> routes() {
        return routes.get();
    }

    @Override
    public Optional<ClusterListener> cluster() {
        return Optional.of(cluster.get());
    }
}
