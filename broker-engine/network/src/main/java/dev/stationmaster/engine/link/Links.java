package dev.stationmaster.engine.link;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.group.BatchTransport;
import dev.stationmaster.engine.group.GroupHost;
import dev.stationmaster.engine.group.GroupRequest;
import dev.stationmaster.engine.message.Message;
import dev.stationmaster.engine.metrics.TrafficCounter;
import dev.stationmaster.engine.origin.Batch;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.replication.GroupId;
import dev.stationmaster.engine.router.InterestListener;
import dev.stationmaster.engine.router.RemoteDelivery;
import dev.stationmaster.engine.router.RemoteRoutes;
import dev.stationmaster.engine.tls.PeerTls;
import dev.stationmaster.engine.worker.FailureReport;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// This node's links to all others: carries core messages for the switchboard, batches and requests for the groups, and
/// tells the others this node's interest, the leaders it knows and how far it has applied the meta group.
///
/// Interest travels on both lanes. On the core lane it keeps its order with core messages; on the log lane it arrives
/// before a request whose answer needs it. Counts are absolute, so hearing one twice changes nothing.
/// Thread-safe; one event loop of its own runs all connections.
public final class Links implements BatchTransport, RemoteDelivery, InterestListener, AutoCloseable {
    /// Connections that a node opens to each other node: one for each lane.
    public static final int CONNECTIONS_PER_PEER = 2;

    /// How long a node that connects may take to authenticate.
    public static final int AUTH_TIMEOUT_SECONDS = IncomingLink.PROOF_SECONDS_MAX;

    /// Core messages that wait for a slow node before the next ones are dropped.
    private static final long CORE_BYTES_MAX = 64L << 20;

    /// Beyond this, requests and batches are refused, and their senders wait.
    private static final long LOG_BYTES_MAX = 256L << 20;

    private record Peer(OutgoingLink core, OutgoingLink log, TrafficCounter traffic) {
        /// Sends a frame that counts as a message of `bytes`; `queuedBytes` count toward the queue's limit.
        boolean send(OutgoingLink link, LinkFrame frame, int bytes, int queuedBytes) {
            boolean queued = link.send(frame, queuedBytes);
            if (queued) {
                traffic.sent(bytes);
            }
            return queued;
        }

        OutgoingLink lane(LinkFrame.Lane lane) {
            return lane == LinkFrame.Lane.CORE ? core : log;
        }
    }

    /// The rooms of streams on this node.
    private record Streams(int node, GroupHostSource groups, AppliedWatch applied) {}

    private final String host;
    private final int port;
    private final LinkTls tls;
    private final Membership members;
    private final RemoteRoutes routes;
    private final Receiver receiver = new Receiver();
    private final Duration beat;
    private final EventLoopGroup loop;

    /// By slot.
    private final Map<Integer, Peer> peers = new ConcurrentHashMap<>();

    /// Those that are there from the start.
    private final @Nullable Streams fixedStreams;

    /// Set when this node's groups are open; before, no connection of the log lane is made or taken.
    private volatile @Nullable Streams streams;

    private final Map<GroupId, LinkFrame.Hint> hints = new ConcurrentHashMap<>();

    /// The latest connection of each node and lane. Confined to the event loop.
    private final Map<String, IncomingLink> incoming = new HashMap<>();

    private final PendingCalls calls = new PendingCalls();
    private final LongAdder coreDropped = new LongAdder();

    /// Written by the meta group's loop, read when a link comes up.
    private volatile long appliedHere;

    /// Written by the groups' pump, read when a link comes up.
    private volatile boolean ownDiskFull;

    private @Nullable Channel listener;

    /// What others dialled.
    private final FailureReport failures = new FailureReport("cluster connection maintenance");
    private final ChannelGroup taken = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

    /// Gives the host of the groups once it exists; the two know each other.
    public interface GroupHostSource {
        GroupHost host();
    }

    /// Links between the fixed members of a cluster.
    public Links(NodeConfig config, GroupHostSource groups, RemoteRoutes routes, AppliedWatch applied) {
        this(config, groups, routes, applied, Heartbeat.EVERY);
    }

    /// @param beat how often another node is asked for a sign of life
    Links(NodeConfig config, GroupHostSource groups, RemoteRoutes routes, AppliedWatch applied, Duration beat) {
        this(
                config.peerHost(),
                config.ports().link(),
                new LinkTls(PeerTls.of(config)),
                new FixedMembers(config),
                routes,
                new Streams(config.node(), groups, applied),
                beat);
    }

    /// Links that streams [#join] later, if at all.
    Links(String host, int port, Membership members, RemoteRoutes routes) {
        this(host, port, LinkTls.NONE, members, routes, null, Heartbeat.EVERY);
    }

    private Links(
            String host,
            int port,
            LinkTls tls,
            Membership members,
            RemoteRoutes routes,
            @Nullable Streams streams,
            Duration beat) {
        this.beat = beat;
        this.fixedStreams = streams;
        this.streams = streams;
        this.host = host;
        this.port = port;
        this.tls = tls;
        this.members = members;
        this.routes = routes;
        this.loop =
                new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("link", true), NioIoHandler.newFactory());
    }

    /// Binds the link's port and dials the others.
    ///
    /// @throws UncheckedIOException with a [BindException] if the port is in use
    public void start() throws InterruptedException {
        Refusals refusals = new Refusals();
        ChannelFuture binding = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel fresh) {
                        taken.add(fresh);
                        Heartbeat heartbeat = new Heartbeat(beat);
                        fresh.pipeline()
                                .addLast("isolation", new IsolationFilter())
                                .addLast("heartbeat", heartbeat)
                                .addLast("codec", new LinkCodec())
                                .addLast(
                                        "incoming",
                                        new IncomingLink(members, receiver, incoming, refusals, heartbeat, fresh));
                        tls.secure(fresh.pipeline(), false);
                    }
                })
                .bind(host, port)
                .await();
        if (binding.cause() instanceof BindException cause) {
            throw new UncheckedIOException(
                    "Cannot listen on link port " + port + " of " + host + ": " + cause.getMessage(), cause);
        }
        Channel bound = binding.sync().channel();
        listener = bound;
        loop.submit(() -> members.start(this, ((InetSocketAddress) bound.localAddress()).getPort()))
                .sync();
        routes.addListener(this);
        Streams fixed = fixedStreams;
        if (fixed != null) {
            join(fixed.node(), fixed.groups(), fixed.applied());
        }
    }

    /// This node's groups are open: from now on they talk with those of the others.
    public void join(int node, GroupHostSource groups, AppliedWatch applied) {
        streams = new Streams(node, groups, applied);
        groups.host().onLeaderChange(this::onOwnHint);
        groups.host().onOwnDisk(this::onOwnDisk);
    }

    /// Links this node with exactly these nodes, before or after [#start], and sends them the leaders again: a node
    /// ignores those of groups that it does not know yet. Blocks briefly.
    ///
    /// @param ownGroups in which this node has a replica
    public void reconfigure(List<NodeConfig.Member> nodes, List<GroupId> ownGroups) throws InterruptedException {
        hints.keySet().retainAll(ownGroups);
        loop.submit(() -> {
                    members.update(this, nodes);
                    peers.values().forEach(peer -> hints.values().forEach(peer.log()::sendAlways));
                })
                .sync();
    }

    /// Ends the connections to and from a node that has left the cluster. On the event loop.
    void disconnect(int slot) {
        forget(slot);
        List.copyOf(incoming.values()).forEach(link -> link.closeIfFrom(slot));
        calls.onDisconnected(slot);
    }

    boolean isJoined() {
        return streams != null;
    }

    /// Dials another node, on both lanes.
    ///
    /// @param wanted asked before each attempt, by lane
    void open(
            int slot,
            OutgoingLink.Target target,
            Function<LinkFrame.Lane, Introduction> introductions,
            Predicate<LinkFrame.Lane> wanted) {
        Peer peer = new Peer(
                outgoing(slot, target, LinkFrame.Lane.CORE, introductions, wanted, CORE_BYTES_MAX),
                outgoing(slot, target, LinkFrame.Lane.LOG, introductions, wanted, LOG_BYTES_MAX),
                new TrafficCounter());
        peers.put(slot, peer);
        peer.core().dial();
        peer.log().dial();
    }

    /// Asks whoever answers at an address who it is, again and again while wanted.
    void ask(
            OutgoingLink.Target target,
            Supplier<Introduction> introduction,
            BooleanSupplier wanted,
            Runnable onFailed) {
        new OutgoingLink(0, target, LinkFrame.Lane.ASK, introduction, wanted, receiver, loop, tls, 0, beat, onFailed)
                .dial();
    }

    private OutgoingLink outgoing(
            int slot,
            OutgoingLink.Target target,
            LinkFrame.Lane lane,
            Function<LinkFrame.Lane, Introduction> introductions,
            Predicate<LinkFrame.Lane> wanted,
            long bytesMax) {
        return new OutgoingLink(
                slot,
                target,
                lane,
                () -> introductions.apply(lane),
                () -> wanted.test(lane),
                receiver,
                loop,
                tls,
                bytesMax,
                beat,
                () -> {});
    }

    void moved(int slot, OutgoingLink.Target to) {
        Peer peer = peers.get(slot);
        if (peer != null && !peer.core().target().equals(to)) {
            peer.core().moved(to);
            peer.log().moved(to);
        }
    }

    /// Ends this node's connections to another one for good.
    void forget(int slot) {
        Peer peer = peers.remove(slot);
        if (peer != null) {
            peer.core().close();
            peer.log().close();
        }
    }

    void tell(int slot, LinkFrame.News news) {
        Peer peer = peers.get(slot);
        if (peer != null) {
            peer.core().sendAlways(news);
        }
    }

    boolean isCoreUp(int slot) {
        Peer peer = peers.get(slot);
        return peer != null && peer.core().isUp();
    }

    /// Runs on the thread of all connections, again and again, also after it has failed.
    void every(long millis, Runnable task) {
        Runnable guarded = () -> {
            try {
                task.run();
            } catch (Throwable failure) {
                failures.onFailure(failure);
            }
        };
        loop.next().scheduleWithFixedDelay(guarded, millis, millis, TimeUnit.MILLISECONDS);
    }

    void execute(Runnable task) {
        loop.execute(task);
    }

    /// Whether this node can send to the other one.
    public boolean isUp(int node) {
        Peer peer = peers.get(members.slot(node));
        return peer != null && peer.log().isUp() && peer.core().isUp();
    }

    /// Empty unless the connection for core messages is up.
    ///
    /// @param slot the node's number in a cluster with fixed members
    public Optional<RouteStats> stats(int slot) {
        return Optional.ofNullable(peers.get(slot))
                .filter(peer -> peer.core().isUp())
                .map(peer -> new RouteStats(
                        slot,
                        peer.core().target().host(),
                        peer.core().target().port(),
                        peer.core().connectedAt(),
                        peer.core().roundTripNanos(),
                        peer.core().pendingBytes() + peer.log().pendingBytes(),
                        peer.traffic().totals()));
    }

    /// Core messages dropped because another node did not take them in time.
    public long coreDropped() {
        return coreDropped.sum();
    }

    @Override
    public boolean sendBatch(int node, Batch batch) {
        Peer peer = peers.get(members.slot(node));
        int bytes = batch.encodedLength();
        return peer != null && peer.send(peer.log(), new LinkFrame.Commands(batch), bytes, bytes);
    }

    @Override
    public boolean sendRequest(int node, GroupId group, GroupRequest request) {
        Peer peer = peers.get(members.slot(node));
        int bytes = request.message().size();
        return peer != null && peer.send(peer.log(), new LinkFrame.Request(group, request), bytes, 200 + bytes);
    }

    @Override
    public boolean predatesCalls(int node) {
        Peer peer = peers.get(members.slot(node));
        return peer != null && peer.log().predatesCalls();
    }

    @Override
    public CompletableFuture<byte[]> call(int node, String method, byte[] request) {
        int slot = members.slot(node);
        Peer peer = peers.get(slot);
        return calls.call(
                slot, method, request, call -> peer != null && peer.log().sendCall(call));
    }

    @Override
    public void send(int slot, String routeSubject, Message message, boolean plain, List<String> queues) {
        Peer peer = peers.get(slot);
        LinkFrame frame = new LinkFrame.Core(routeSubject, plain, queues, message);
        if (peer == null || !peer.send(peer.core(), frame, message.size(), 200 + message.size())) {
            coreDropped.increment();
        }
    }

    @Override
    public void onLocalInterest(String pattern, String queue, int count) {
        LinkFrame frame = interest(pattern, queue, count);
        peers.values().forEach(peer -> {
            peer.core().sendAlways(frame);
            peer.log().sendAlways(frame);
        });
    }

    /// This node has applied the meta group up to here.
    public void onAppliedHere(long index) {
        appliedHere = index;
        Streams own = streams;
        if (own != null) {
            own.applied().onApplied(own.node(), index);
        }
        peers.values().forEach(peer -> peer.log().sendAlways(new LinkFrame.Applied(index)));
    }

    private void onOwnHint(GroupId group, long term, int leader) {
        LinkFrame.Hint hint = new LinkFrame.Hint(group, term, leader);
        hints.put(group, hint);
        peers.values().forEach(peer -> peer.log().sendAlways(hint));
    }

    private void onOwnDisk(boolean full) {
        ownDiskFull = full;
        peers.values().forEach(peer -> peer.log().sendDisk(full));
    }

    private static LinkFrame interest(String pattern, String queue, int count) {
        return new LinkFrame.Interest(false, List.of(new LinkFrame.Interest.Entry(pattern, queue, count)));
    }

    @Override
    public void close() {
        Channel open = listener;
        if (open != null) {
            open.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
        }
        taken.close();
        peers.values().forEach(peer -> {
            peer.core().close();
            peer.log().close();
        });
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
    }

    private Streams streams() {
        Streams own = streams;
        if (own == null) {
            throw new IllegalStateException("This node's Raft groups are not open yet");
        }
        return own;
    }

    private final class Receiver implements LinkReceiver {
        @Override
        public void onInterest(int slot, LinkFrame.Interest interest) {
            if (interest.reset()) {
                routes.dropNode(slot);
            }
            for (LinkFrame.Interest.Entry entry : interest.entries()) {
                routes.setRemoteInterest(slot, entry.pattern(), entry.queue(), entry.count());
            }
        }

        @Override
        public void onCore(int slot, LinkFrame.Core core) {
            countReceived(slot, core.message().size());
            routes.deliverFromRemote(core.routeSubject(), core.message(), core.plain(), core.queues());
        }

        @Override
        public void onBatch(int slot, Batch batch, Consumer<BatchReply> reply) {
            countReceived(slot, batch.encodedLength());
            streams().groups().host().onBatch(members.node(slot), batch, reply);
        }

        @Override
        public void onBatchReply(int slot, BatchReply reply) {
            streams().groups().host().onBatchReply(members.node(slot), reply);
        }

        @Override
        public void onRequest(int slot, GroupId group, GroupRequest request) {
            countReceived(slot, request.message().size());
            streams().groups().host().onRequest(members.node(slot), group, request);
        }

        @Override
        public CompletableFuture<byte[]> onCall(int slot, String method, byte[] request) {
            return streams().groups().host().peers().onCall(members.node(slot), method, request);
        }

        @Override
        public void onCallResult(LinkFrame.CallResult result) {
            calls.onResult(result);
        }

        @Override
        public void onHint(int slot, LinkFrame.Hint hint) {
            streams().groups().host().onLeaderHint(hint.group(), hint.term(), hint.leader());
        }

        @Override
        public void onApplied(int slot, long metaIndex) {
            streams().applied().onApplied(members.node(slot), metaIndex);
        }

        @Override
        public void onDisk(int slot, boolean full) {
            streams().groups().host().onDisk(members.node(slot), full);
        }

        @Override
        public void onUp(int slot, LinkFrame.Lane lane) {
            Peer peer = peers.get(slot);
            if (peer == null) {
                return;
            }
            OutgoingLink link = peer.lane(lane);
            if (lane == LinkFrame.Lane.CORE) {
                link.sendAlways(new LinkFrame.Interest(true, List.of()));
            }
            routes.localInterest((pattern, queue, count) -> link.sendAlways(interest(pattern, queue, count)));
            if (lane == LinkFrame.Lane.LOG) {
                tellGroups(link);
                streams().groups().host().onLinkUp(members.node(slot));
            }
            members.onOwnLink(slot, lane, true);
        }

        @Override
        public void onDown(int slot, LinkFrame.Lane lane) {
            if (lane == LinkFrame.Lane.LOG) {
                calls.onDisconnected(slot);
                streams().groups().host().onLinkDown(members.node(slot));
            }
            members.onOwnLink(slot, lane, false);
        }

        @Override
        public void onHeard(int slot, LinkFrame.Lane lane) {
            Peer peer = peers.get(slot);
            if (peer != null && lane == LinkFrame.Lane.LOG && peer.log().isUp()) {
                // It forgot the leaders of this node when its own connection ended.
                tellGroups(peer.log());
            }
        }

        private void countReceived(int slot, int bytes) {
            Peer peer = peers.get(slot);
            if (peer != null) {
                peer.traffic().received(bytes);
            }
        }

        private void tellGroups(OutgoingLink link) {
            hints.values().forEach(link::sendAlways);
            link.sendAlways(new LinkFrame.Applied(appliedHere));
            link.sendDisk(ownDiskFull);
        }

        @Override
        public void onSilent(int slot, LinkFrame.Lane lane) {
            if (lane == LinkFrame.Lane.CORE) {
                routes.dropNode(slot);
            } else {
                streams().applied().onDown(members.node(slot));
            }
        }
    }
}
