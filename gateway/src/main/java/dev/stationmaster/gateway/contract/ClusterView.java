package dev.stationmaster.gateway.contract;

import dev.stationmaster.engine.contract.NodeHealth;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// `GET /api/console/cluster`: the cluster as one picture.
///
/// @param sync `always` or `interval`
/// @param state `healthy`, `degraded`, `down` (no node runs) or `unknown` (no current reading)
/// @param sentence the state in words, with what to do when it is not healthy
/// @param trouble what the sentence says, for who speaks another language; null when the nodes are healthy
/// @param events the newest 200 that are about no station, newest first
/// @param ageMillis how old the figures are; a value that could not be refreshed is old, never guessed
/// @param missing numbers of nodes that did not answer
/// @param standardPorts null without a supervisor that hands them over, or while it does not respond
public record ClusterView(
        String name,
        String version,
        String sync,
        long uptimeMillis,
        String state,
        String sentence,
        @Nullable Trouble trouble,
        List<Node> nodes,
        List<Service> services,
        List<Group> groups,
        List<Placement> partitions,
        Totals totals,
        List<EventView> events,
        long ageMillis,
        List<Integer> missing,
        @Nullable StandardPorts standardPorts) {

    /// A cluster whose nodes do not hand over the standard ports.
    public ClusterView(
            String name,
            String version,
            String sync,
            long uptimeMillis,
            String state,
            String sentence,
            @Nullable Trouble trouble,
            List<Node> nodes,
            List<Service> services,
            List<Group> groups,
            List<Placement> partitions,
            Totals totals,
            List<EventView> events,
            long ageMillis,
            List<Integer> missing) {
        this(
                name,
                version,
                sync,
                uptimeMillis,
                state,
                sentence,
                trouble,
                nodes,
                services,
                groups,
                partitions,
                totals,
                events,
                ageMillis,
                missing,
                null);
    }

    /// Why the cluster is not healthy, the worst first.
    public enum TroubleKind {
        /// No broker responds.
        SILENCE,
        /// Some or all partitions of `stations` have no quorum of in-sync replicas; `nodes` hold the missing ones.
        HALTED,
        /// The meta group has no quorum, so stations cannot be created, changed or deleted.
        NO_CHANGES,
        /// `stations` wait for a new leader.
        NO_LEADER,
        /// No messages are stored in `stations`.
        DISK_FULL,
        /// `nodes` are down and all stations are available; `stations` may stop if one more node fails.
        AWAY,
        /// One of `nodes` is degraded; its own reason says why.
        NODE,
        /// Replicas on `nodes` are down, behind or damaged, and not all of these nodes are down. All stations are
        /// available; `stations` may stop if one more node fails.
        REPLICAS
    }

    /// @param stations that it is about, at most a few of them; `more` there are
    /// @param nodes that are away, or to be started
    public record Trouble(TroubleKind kind, List<String> stations, int more, List<Integer> nodes) {
        /// Stations named at most.
        private static final int NAMED_MAX = 3;

        public Trouble {
            stations = List.copyOf(stations);
            nodes = List.copyOf(nodes);
        }

        public static Trouble of(TroubleKind kind, List<String> stations, List<Integer> nodes) {
            int named = Math.min(NAMED_MAX, stations.size());
            return new Trouble(kind, stations.subList(0, named), stations.size() - named, nodes);
        }
    }

    /// @param state `healthy`, `starting`, `degraded`, `unknown`, `unreachable`, `stopped`, `killed`, `crashed`
    /// or `restarting`
    /// @param reason why the state is not healthy, `""` otherwise
    /// @param leads groups that this node leads
    /// @param holds groups that it has a copy of
    /// @param restarts times the supervisor started it again; null where no supervisor runs
    /// @param websocket `host:port`, `""` when not served; so `client` and `monitor`
    /// @param health the node's own assessment, with the progress of repairs; null if it did not respond or runs an
    /// earlier release
    public record Node(
            int id,
            String name,
            String state,
            String reason,
            boolean metaLeader,
            int leads,
            int holds,
            @Nullable Integer connections,
            @Nullable Long slowConsumers,
            @Nullable Double inPerSecond,
            @Nullable Double outPerSecond,
            @Nullable Double cpuPercent,
            @Nullable Long memoryBytes,
            @Nullable Long diskBytes,
            @Nullable Long diskFreeBytes,
            @Nullable Long uptimeMillis,
            @Nullable Integer restarts,
            @Nullable Exit lastExit,
            @Nullable Long pid,
            String client,
            String websocket,
            String monitor,
            @Nullable NodeHealth health,
            ProtocolAddresses protocols) {

        public Node {
            // A gateway of an earlier release omits it.
            protocols = Objects.requireNonNullElse(protocols, ProtocolAddresses.NONE);
        }

        /// A node without MQTT, AMQP and gRPC.
        public Node(
                int id,
                String name,
                String state,
                String reason,
                boolean metaLeader,
                int leads,
                int holds,
                @Nullable Integer connections,
                @Nullable Long slowConsumers,
                @Nullable Double inPerSecond,
                @Nullable Double outPerSecond,
                @Nullable Double cpuPercent,
                @Nullable Long memoryBytes,
                @Nullable Long diskBytes,
                @Nullable Long diskFreeBytes,
                @Nullable Long uptimeMillis,
                @Nullable Integer restarts,
                @Nullable Exit lastExit,
                @Nullable Long pid,
                String client,
                String websocket,
                String monitor,
                @Nullable NodeHealth health) {
            this(
                    id,
                    name,
                    state,
                    reason,
                    metaLeader,
                    leads,
                    holds,
                    connections,
                    slowConsumers,
                    inPerSecond,
                    outPerSecond,
                    cpuPercent,
                    memoryBytes,
                    diskBytes,
                    diskFreeBytes,
                    uptimeMillis,
                    restarts,
                    lastExit,
                    pid,
                    client,
                    websocket,
                    monitor,
                    health,
                    ProtocolAddresses.NONE);
        }
        /// @deprecated leaves `health` null; use the canonical constructor
        @Deprecated
        public Node(
                int id,
                String name,
                String state,
                String reason,
                boolean metaLeader,
                int leads,
                int holds,
                @Nullable Integer connections,
                @Nullable Long slowConsumers,
                @Nullable Double inPerSecond,
                @Nullable Double outPerSecond,
                @Nullable Double cpuPercent,
                @Nullable Long memoryBytes,
                @Nullable Long diskBytes,
                @Nullable Long diskFreeBytes,
                @Nullable Long uptimeMillis,
                @Nullable Integer restarts,
                @Nullable Exit lastExit,
                @Nullable Long pid,
                String client,
                String websocket,
                String monitor) {
            this(
                    id,
                    name,
                    state,
                    reason,
                    metaLeader,
                    leads,
                    holds,
                    connections,
                    slowConsumers,
                    inPerSecond,
                    outPerSecond,
                    cpuPercent,
                    memoryBytes,
                    diskBytes,
                    diskFreeBytes,
                    uptimeMillis,
                    restarts,
                    lastExit,
                    pid,
                    client,
                    websocket,
                    monitor,
                    null);
        }
    }

    /// How a node's process ended last.
    ///
    /// @param failureCode as in [SupervisorStatus.Exit]
    public record Exit(int code, long atMillis, @Nullable String failureCode) {
        public Exit(int code, long atMillis) {
            this(code, atMillis, null);
        }
    }

    /// @param name `gateway` or `database`
    /// @param state `healthy`, `degraded` or `down`
    public record Service(String name, String state, List<Integer> ports) {}

    /// A Raft group; `leader` 0 means that there is none now.
    public record Group(String id, int leader, long term, long commitIndex, List<Member> members) {}

    /// @param state `leader`, `follower` or `down`
    /// @param lag entries behind the leader's commit index
    /// @param inSync whether the replica keeps up with the leader and counts for the quorum
    /// @param replica a state of [NodeHealth.Replica], or `unknown`; `""` from a gateway of an earlier release,
    /// which does not report `inSync` either
    public record Member(
            int node, String state, long lag, @Nullable Boolean inSync, String replica) {
        public Member {
            replica = Objects.requireNonNullElse(replica, "");
        }

        /// @deprecated leaves `inSync` and `replica` unset; use the canonical constructor
        @Deprecated
        public Member(int node, String state, long lag) {
            this(node, state, lag, null, "");
        }
    }

    /// Where one partition of a station, or a NATS stream, lives.
    ///
    /// @param group id of the Raft group that stores it
    /// @param leader node, 0 for none
    /// @param inPerSecond messages stored
    /// @param members whose lag is 0 where they have all messages of this partition
    public record Placement(
            String station,
            int partition,
            String group,
            int leader,
            @Nullable Double inPerSecond,
            List<Member> members) {
        public Placement {
            // A gateway of an earlier release may omit it.
            group = Objects.requireNonNullElse(group, "");
        }

        /// @deprecated leaves `group` empty; use the canonical constructor
        @Deprecated
        public Placement(
                String station, int partition, int leader, @Nullable Double inPerSecond, List<Member> members) {
            this(station, partition, "", leader, inPerSecond, members);
        }
    }

    public record Totals(
            @Nullable Double inPerSecond,
            @Nullable Double outPerSecond,
            @Nullable Long lag,
            @Nullable Long deadLetters) {}

    public ClusterView {
        nodes = List.copyOf(nodes);
        services = List.copyOf(services);
        groups = List.copyOf(groups);
        partitions = List.copyOf(partitions);
        events = List.copyOf(events);
        missing = List.copyOf(missing);
    }

    /// Without what grows with the cluster: `groups`, `partitions` and `events` are empty.
    public ClusterView brief() {
        return new ClusterView(
                name,
                version,
                sync,
                uptimeMillis,
                state,
                sentence,
                trouble,
                nodes,
                services,
                List.of(),
                List.of(),
                totals,
                List.of(),
                ageMillis,
                missing,
                standardPorts);
    }
}
