package dev.stationmaster.engine.link;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.group.BatchTransport;
import dev.stationmaster.engine.group.FeatureLevel;
import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.group.GroupStatus;
import dev.stationmaster.engine.group.MemoryAdmission;
import dev.stationmaster.engine.group.PeerRpc;
import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.replication.OutcomeHandler;
import dev.stationmaster.engine.replication.PartitionCommand;
import dev.stationmaster.engine.router.SwitchBoard;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/// One of two nodes that consist of a router and their links.
final class LinkedNode {
    final int number;
    final SwitchBoard board = new SwitchBoard();
    final FakeHost host = new FakeHost(board);
    final Links links;

    /// @param port of its own links
    /// @param members where it dials the others
    /// @param beat how often it asks for a sign of life
    LinkedNode(int number, String secret, int port, List<NodeConfig.Member> members, Duration beat) {
        this(number, secret, port, members, beat, NodeConfig.Network.DEFAULT);
    }

    LinkedNode(
            int number,
            String secret,
            int port,
            List<NodeConfig.Member> members,
            Duration beat,
            NodeConfig.Network network) {
        this.number = number;
        NodeConfig config = new NodeConfig(
                number,
                "n" + number,
                "test",
                secret,
                Path.of("."),
                "127.0.0.1",
                new NodeConfig.Ports(0, 0, 0, 0, port),
                members,
                NodeConfig.Sync.ALWAYS,
                Duration.ofSeconds(1),
                1 << 20,
                new NodeConfig.Access(false, "", "", "", List.of()),
                Optional.empty());
        links = new Links(config.withNetwork(network), () -> host, board, new AppliedWatch(number), beat);
        board.join(links);
    }

    boolean isUp() {
        return links.isUp(3 - number);
    }

    static final class FakeHost implements GroupHost {
        final AtomicInteger requests = new AtomicInteger();
        final AtomicInteger withoutInterest = new AtomicInteger();
        final AtomicInteger downs = new AtomicInteger();

        /// As the group's own, forgotten when the link to the leader ends.
        final Map<GroupId, Integer> leaders = new ConcurrentHashMap<>();

        volatile LeaderListener leaderListener = (group, term, leader) -> {};
        private final SwitchBoard board;

        private final PeerRpc peers = new PeerRpc(BatchTransport.NONE);
        private final FeatureLevel features = new FeatureLevel();

        FakeHost(SwitchBoard board) {
            this.board = board;
        }

        @Override
        public FeatureLevel features() {
            return features;
        }

        @Override
        public CompletableFuture<byte[]> askReplica(GroupId group, int node, byte[] request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public PeerRpc peers() {
            return peers;
        }

        @Override
        public void onRequest(int fromNode, GroupId group, GroupRequest request) {
            if (!board.hasInterest(request.message().reply())) {
                withoutInterest.incrementAndGet();
            }
            requests.incrementAndGet();
        }

        @Override
        public void start() {}

        @Override
        public void close() {}

        @Override
        public List<NodeConfig.Member> nodes() {
            return List.of();
        }

        @Override
        public boolean isJoining(GroupId group) {
            return false;
        }

        @Override
        public List<GroupId> groups() {
            return List.of();
        }

        @Override
        public List<GroupStatus> status() {
            return List.of();
        }

        @Override
        public List<Integer> members(GroupId group) {
            return List.of();
        }

        @Override
        public void proposeRaw(GroupId group, byte[] command, OutcomeHandler handler) {}

        @Override
        public void onBatch(int fromNode, Batch batch, Consumer<BatchReply> reply) {}

        @Override
        public void onBatchReply(int fromNode, BatchReply reply) {}

        @Override
        public void onLeaderHint(GroupId group, long term, int leader) {
            leaders.put(group, leader);
        }

        @Override
        public void onLinkUp(int node) {}

        @Override
        public void onLinkDown(int node) {
            leaders.values().removeIf(leader -> leader == node);
            downs.incrementAndGet();
        }

        /// Nodes that said so.
        final Set<Integer> fullDisks = ConcurrentHashMap.newKeySet();

        volatile Consumer<Boolean> diskListener = full -> {};

        @Override
        public MemoryAdmission memory() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void onDisk(int node, boolean full) {
            if (full) {
                fullDisks.add(node);
            } else {
                fullDisks.remove(node);
            }
        }

        @Override
        public boolean isAtDiskLimit() {
            return false;
        }

        @Override
        public boolean isDiskFull(int node) {
            return fullDisks.contains(node);
        }

        @Override
        public boolean hasRoom(GroupId group) {
            return true;
        }

        @Override
        public void onOwnDisk(Consumer<Boolean> listener) {
            diskListener = listener;
        }

        @Override
        public void onLeaderChange(LeaderListener listener) {
            leaderListener = listener;
        }

        @Override
        public void propose(GroupId group, PartitionCommand command, OutcomeHandler handler) {}

        @Override
        public void request(GroupId group, GroupRequest request) {}

        @Override
        public int leader(GroupId group) {
            return 0;
        }
    }
}
