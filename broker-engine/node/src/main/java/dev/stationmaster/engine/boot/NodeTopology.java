package dev.stationmaster.engine.boot;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.NodeConfig.Member;
import dev.stationmaster.engine.group.GroupLayout;
import dev.stationmaster.engine.group.NodeGroups;
import dev.stationmaster.engine.group.ScalePhase;
import dev.stationmaster.engine.group.Topology;
import dev.stationmaster.engine.link.Links;
import dev.stationmaster.engine.scaling.LocalTopology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings this node's directory, groups and links in line with a topology. Thread-safe.
///
/// New Raft state is created before the topology is stored and old state is deleted afterwards, so after a crash the
/// directory has everything that its stored topology names.
final class NodeTopology implements LocalTopology, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeTopology.class);

    private final NodeConfig config;
    private final NodeDirectory directory;
    private final NodeGroups groups;
    private final Links links;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Topology current;
    private volatile @Nullable Clients clients;

    // Guarded by the lock.
    private boolean running;
    private boolean closed;
    private boolean linksStarted;
    private boolean complete = true;

    /// The node's side towards its clients.
    ///
    /// @param onChange called after each adopted topology
    /// @param connections counts the clients that are connected
    record Clients(Runnable onChange, IntSupplier connections) {}

    /// The groups and links must not be started yet.
    NodeTopology(NodeConfig config, Topology stored, NodeGroups groups, Links links) throws InterruptedException {
        this.config = config;
        this.directory = new NodeDirectory(config);
        this.groups = groups;
        this.links = links;
        this.current = stored;
        List<Member> members = stored.phase() == ScalePhase.WAITING
                ? config.members()
                : stored.members().stream()
                        .map(member -> find(config.members(), member.node()).orElse(member))
                        .toList();
        groups.reconfigure(members, stored.layout());
        links.reconfigure(members, stored.layout().groupsOf(config.node()));
    }

    /// Starts the links, unless the node is the only one. The groups must be started.
    void start() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            startLinksIfNeeded();
            running = true;
        } finally {
            lock.unlock();
        }
    }

    private void startLinksIfNeeded() throws InterruptedException {
        if (!linksStarted && groups.nodes().size() > 1) {
            links.start();
            linksStarted = true;
        }
    }

    /// Also calls it now.
    void setClients(Clients listener) {
        clients = listener;
        listener.onChange().run();
    }

    @Override
    public Topology current() {
        return current;
    }

    @Override
    public boolean tryAdopt(Topology next) throws IOException, InterruptedException {
        if (!lock.tryLock()) {
            return false;
        }
        try {
            if (closed || !running) {
                return false;
            }
            if (next.epoch() > current.epoch()) {
                requireAdoptable(next);
                directory.prepare(current, next);
                current = next;
                complete = false;
                LOG.info(
                        "Cluster topology {}: {} nodes, phase {}",
                        next.epoch(),
                        next.members().size(),
                        next.phase().label());
            }
            if (!complete) {
                reconfigure();
                complete = true;
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void requireAdoptable(Topology next) throws IOException {
        int node = config.node();
        if (current.departs(node)
                && !current.phase().isBefore(ScalePhase.REMOVING_NODES)
                && next.epoch() != current.epoch() + 1) {
            throw new IOException(config.directory() + " belongs to a node that was removed from the cluster");
        }
        boolean isNew = current.phase() == ScalePhase.WAITING || current.joins(node);
        if (next.phase() == ScalePhase.CONNECTING && next.joins(node) && !isNew) {
            throw new IOException(config.directory() + " was not formatted to join a cluster");
        }
        if (current.phase() == ScalePhase.WAITING) {
            String expected = find(next.members(), node).map(Member::diskId).orElse("");
            if (next.phase() != ScalePhase.CONNECTING || !next.joins(node)) {
                throw new IOException("it is formatted to join, but the cluster already has a node " + node);
            }
            if (!expected.equals(directory.diskId())) {
                throw new IOException("its disk ID is " + directory.diskId() + ", but the request named " + expected);
            }
        }
    }

    private void reconfigure() throws IOException, InterruptedException {
        List<Member> members = current.members().stream().map(this::resolve).toList();
        GroupLayout layout = current.layout();
        groups.reconfigure(members, layout);
        links.reconfigure(members, layout.groupsOf(config.node()));
        try {
            startLinksIfNeeded();
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            throw new IOException("cannot listen on link port " + config.ports().link() + ": " + e.getMessage(), e);
        }
        directory.deleteDroppedGroups();
        Clients listener = clients;
        if (listener != null) {
            listener.onChange().run();
        }
    }

    /// The configuration may still list an earlier node of the same number.
    private Member resolve(Member stored) {
        return find(groups.nodes(), stored.node())
                .or(() -> find(config.members(), stored.node())
                        .filter(member -> member.diskId().equals(stored.diskId())))
                .orElse(stored);
    }

    private static Optional<Member> find(List<Member> members, int node) {
        return members.stream().filter(member -> member.node() == node).findFirst();
    }

    @Override
    public List<String> pending() {
        List<String> pending = new ArrayList<>();
        groups.changingGroups().forEach(group -> pending.add("Raft group " + group));
        Clients listener = clients;
        if (listener != null
                && !current.servesClients(config.node())
                && listener.connections().getAsInt() > 0) {
            pending.add("the clients of node " + config.node());
        }
        return pending;
    }

    /// Waits for a change that is in progress, so that no replica is opened while the groups close.
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
        } finally {
            lock.unlock();
        }
    }
}
