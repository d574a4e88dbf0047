package dev.stationmaster.engine.group;

import dev.stationmaster.engine.NodeConfig;
import dev.stationmaster.engine.error.JetStreamError;
import dev.stationmaster.engine.error.JetStreamErrors;
import dev.stationmaster.engine.origin.BatchReply;
import dev.stationmaster.engine.replication.Outcome;
import dev.stationmaster.engine.replication.OutcomeCodec;
import dev.stationmaster.engine.time.Ticker;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Which nodes are short of heap, and so what their groups refuse. Every replica has to apply what its leader admits,
/// so the member under the highest pressure decides for a group.
///
/// A node under pressure reports it to all others each second, and once more when it is over. A report that is not
/// renewed expires, so a node that is down holds up no group. Thread-safe.
public final class MemoryAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(MemoryAdmission.class);
    private static final String METHOD = "memory";
    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(15);

    private record Report(int node, MemoryStatus status, long ticks) {}

    private final NodeConfig config;
    private final Supplier<List<NodeConfig.Member>> nodes;
    private final PeerRpc peers;
    private final Ticker ticker;
    private final Map<Integer, Report> reports = new ConcurrentHashMap<>();
    private final LongAdder refusals = new LongAdder();
    private volatile MemoryBudget budget = MemoryBudget.PROCESS;

    /// What the others were told last, and when. Confined to the caller of [#turn].
    private MemoryPressure reported = MemoryPressure.NONE;

    private long reportedTicks;

    MemoryAdmission(NodeConfig config, Supplier<List<NodeConfig.Member>> nodes, PeerRpc peers, Ticker ticker) {
        this.config = config;
        this.nodes = nodes;
        this.peers = peers;
        this.ticker = ticker;
        peers.register(METHOD, this::onReport);
    }

    /// Gives this node a budget of its own instead of the process's. Before its groups start.
    public void useBudget(MemoryBudget own) {
        budget = own;
    }

    /// Of this node.
    public MemoryStatus status() {
        return budget.status();
    }

    /// What is refused because of this node, why, and the remedy; `""` while nothing is.
    public String problem() {
        MemoryStatus own = status();
        return own.pressure() == MemoryPressure.NONE ? "" : describe(config.node(), own);
    }

    /// Messages that this node has refused for lack of memory on any node.
    public long refusals() {
        return refusals.sum();
    }

    /// Whether any node is under pressure, as hardly ever: asked for each message.
    boolean isUnderPressure() {
        return status().pressure() != MemoryPressure.NONE || !reports.isEmpty();
    }

    MemoryPressure pressure(List<Integer> members) {
        Report worst = worst(members);
        return worst == null ? MemoryPressure.NONE : worst.status.pressure();
    }

    /// Whether every member is less than a quarter above its limit.
    boolean hasReserve(List<Integer> members) {
        Report worst = worst(members);
        return worst == null || worst.status.usedBytes() < worst.status.limitBytes() + worst.status.limitBytes() / 4;
    }

    /// The error for a message to a group that takes none, which counts as refused; null when it takes some.
    @Nullable
    JetStreamError tryRefuse(List<Integer> members) {
        Report worst = worst(members);
        if (worst == null || worst.status.pressure() != MemoryPressure.MESSAGES) {
            return null;
        }
        refusals.increment();
        return error(worst);
    }

    /// Adds the reason to the refusals in a reply. Apply cannot: its outcomes are the same on every replica and in
    /// every release.
    ///
    /// @param count commands of the batch
    BatchReply explain(BatchReply reply, int count, List<Integer> members) {
        Report worst = worst(members);
        if (worst == null || reply.outcomes().length == 0) {
            return reply;
        }
        Outcome explained = new Outcome.Refused(error(worst));
        OutcomeCodec.Reader in = new OutcomeCodec.Reader(reply.outcomes());
        OutcomeCodec.Writer out = new OutcomeCodec.Writer();
        for (int i = 0; i < count; i++) {
            Outcome outcome = in.next();
            if (outcome.equals(Admission.OUTCOME)) {
                refusals.increment();
                outcome = explained;
            }
            out.add(outcome);
        }
        return new BatchReply(
                reply.group(), reply.session(), reply.number(), reply.kind(), reply.value(), out.toBytes());
    }

    void onHeapChanged(long bytes) {
        budget.add(bytes);
    }

    /// Reports to the other nodes when that is due, and lets their reports expire.
    void turn() {
        long now = ticker.nanos();
        if (!reports.isEmpty()) {
            reports.values().removeIf(report -> now - report.ticks >= EXPIRY_NANOS);
        }
        MemoryStatus own = status();
        if (own.pressure() != reported) {
            LOG.warn(
                    "{}",
                    own.pressure() == MemoryPressure.NONE
                            ? "Memory use is below the limit; accepting messages again"
                            : problem());
        } else if (reported == MemoryPressure.NONE || now - reportedTicks < REPORT_NANOS) {
            return;
        }
        reported = own.pressure();
        reportedTicks = now;
        for (NodeConfig.Member member : nodes.get()) {
            if (member.node() != config.node()) {
                // A report that is lost is repeated, or expires.
                var _ = peers.call(member.node(), METHOD, own.toBytes());
            }
        }
    }

    private CompletableFuture<byte[]> onReport(int node, byte[] bytes) {
        MemoryStatus status = MemoryStatus.read(bytes);
        if (status.pressure() == MemoryPressure.NONE) {
            reports.remove(node);
        } else {
            reports.put(node, new Report(node, status, ticker.nanos()));
        }
        return CompletableFuture.completedFuture(new byte[0]);
    }

    private @Nullable Report worst(List<Integer> members) {
        Report worst = null;
        MemoryPressure highest = MemoryPressure.NONE;
        for (int node : members) {
            Report report = node == config.node() ? new Report(node, status(), 0) : reports.get(node);
            if (report != null && report.status.pressure().compareTo(highest) > 0) {
                worst = report;
                highest = report.status.pressure();
            }
        }
        return worst;
    }

    private JetStreamError error(Report report) {
        return JetStreamErrors.INSUFFICIENT_RESOURCES.about(describe(report.node, report.status));
    }

    private String describe(int node, MemoryStatus status) {
        return String.format(
                Locale.ROOT,
                "streams on node %d use %,d MiB of memory (limit %,d MiB), so %s are rejected;"
                        + " purge or delete streams, or raise %s",
                node,
                status.usedBytes() >> 20,
                status.limitBytes() >> 20,
                status.pressure() == MemoryPressure.MESSAGES ? "messages" : "new subjects",
                config.isBare() ? "the broker's heap (-Xmx)" : "--node-memory");
    }
}
