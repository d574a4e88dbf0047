package dev.stationmaster.engine.group;

import dev.stationmaster.engine.time.Ticker;
import dev.stationmaster.engine.time.WallClock;
import dev.stationmaster.engine.worker.IdleDetector;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/// The wall clock that a majority of the nodes agrees on: this node's own if it is part of that majority, else the
/// majority's. An agreement lasts until this node's wall clock jumps against its monotonic clock, so it outlives the
/// loss of the other nodes. Thread-safe; no call blocks.
final class ClusterClock {
    /// Clocks that differ by at most this much agree.
    static final long TOLERANCE_NANOS = TimeUnit.SECONDS.toNanos(10);

    static final long UNKNOWN = Long.MIN_VALUE;

    /// Reply: `wall clock:i64 | whether it agrees with a majority:u8`.
    private static final String METHOD = "wall-clock";

    private static final long JUMP_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long SETTLE_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);
    private static final long POLL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long IDLE_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1900);
    private static final long URGENT_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(90);

    /// Counted from the request, so it also bounds the round trip and with it the error of a sample.
    private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(4);

    private record Sample(long aheadNanos, boolean agrees, long askedTicks) {}

    /// @param bootNanos wall clock minus monotonic clock, which changes only when one of them jumps
    /// @param sinceTicks of the start or the latest jump
    /// @param offsetNanos what to add to this node's wall clock, or [#UNKNOWN]
    private record Agreement(long bootNanos, long sinceTicks, long offsetNanos) {}

    private final PeerRpc rpc;
    private final Supplier<List<Integer>> otherNodes;
    private final Ticker ticker;
    private final IdleDetector idle;
    private final Map<Integer, Sample> samples = new ConcurrentHashMap<>();
    private volatile WallClock wallClock;
    private volatile Agreement agreement;

    /// Confined to the caller of [#turn].
    private long polledTicks;

    ClusterClock(PeerRpc rpc, Supplier<List<Integer>> otherNodes, Ticker ticker, WallClock wallClock) {
        this(rpc, otherNodes, ticker, wallClock, IdleDetector.neverIdle());
    }

    ClusterClock(
            PeerRpc rpc, Supplier<List<Integer>> otherNodes, Ticker ticker, WallClock wallClock, IdleDetector idle) {
        this.idle = idle;
        this.rpc = rpc;
        this.otherNodes = otherNodes;
        this.ticker = ticker;
        this.wallClock = wallClock;
        this.polledTicks = ticker.nanos() - POLL_NANOS;
        this.agreement = initialAgreement();
        rpc.register(METHOD, (_, _) -> CompletableFuture.completedFuture(reply(ownNanos(), agrees())));
    }

    /// The clock of a node without peers.
    static ClusterClock standalone(Ticker ticker, WallClock wallClock) {
        return new ClusterClock(new PeerRpc(BatchTransport.NONE), List::of, ticker, wallClock);
    }

    static byte[] reply(long wallNanos, boolean agrees) {
        return ByteBuffer.allocate(Long.BYTES + 1)
                .putLong(wallNanos)
                .put((byte) (agrees ? 1 : 0))
                .array();
    }

    /// Replaces the machine's wall clock, in tests.
    void useWallClock(WallClock replacement) {
        wallClock = replacement;
    }

    long ownNanos() {
        return GroupClock.nanos(wallClock.now());
    }

    /// The agreed time since 1970, or [#UNKNOWN].
    long agreedNanos() {
        while (true) {
            Agreement known = agreement;
            long wall = ownNanos();
            if (!hasJumped(known, wall - ticker.nanos())) {
                return known.offsetNanos() == UNKNOWN ? UNKNOWN : wall + known.offsetNanos();
            }
            checkForJump();
        }
    }

    /// Whether an agreement is expected shortly, after a start or a jump.
    boolean isSettling() {
        return agreedNanos() == UNKNOWN && ticker.nanos() - agreement.sinceTicks() < SETTLE_NANOS;
    }

    /// Whether this node's clock is known to agree with a majority.
    boolean agrees() {
        return agreement.offsetNanos() == 0;
    }

    /// False also if the node has not replied recently.
    boolean isKnownToAgree(int node) {
        Sample sample = samples.get(node);
        return sample != null && isRecent(sample) && sample.agrees();
    }

    /// False also if the node has not replied recently, as one of an earlier release never does.
    boolean isKnownToDisagree(int node) {
        Sample sample = samples.get(node);
        return sample != null && isRecent(sample) && !sample.agrees();
    }

    /// How far this node's clock is ahead of the majority's; empty while that cannot be measured.
    OptionalLong aheadNanos() {
        long offset = agreement.offsetNanos();
        long measured = offset == 0 ? majorityOffset(recentOffsets()) : offset;
        return measured == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(-measured);
    }

    /// Asks the other nodes when that is due. Called by one thread, ten times a second unless idle.
    void turn() {
        long now = ticker.nanos();
        long period = idle.isIdle() ? IDLE_POLL_NANOS : POLL_NANOS;
        if (now - polledTicks < (agreement.offsetNanos() == UNKNOWN ? URGENT_POLL_NANOS : period)) {
            return;
        }
        polledTicks = now;
        evaluate();
        for (int node : otherNodes.get()) {
            long asked = ticker.nanos();
            var _ = rpc.call(node, METHOD, new byte[0]).thenAccept(reply -> onReply(node, asked, reply));
        }
    }

    private synchronized void onReply(int node, long askedTicks, byte[] reply) {
        ByteBuffer in = ByteBuffer.wrap(reply);
        long ahead = in.getLong() + (ticker.nanos() - askedTicks) / 2 - ownNanos();
        // A reply from before a suspend would look like a clock that is hours behind.
        if (askedTicks - agreement.sinceTicks() >= 0) {
            samples.put(node, new Sample(ahead, in.get() != 0, askedTicks));
            evaluate();
        }
    }

    private synchronized void evaluate() {
        checkForJump();
        long[] offsets = recentOffsets();
        long offset = countNear(offsets, 0) >= majority() ? 0 : majorityOffset(offsets);
        Agreement known = agreement;
        // The other clocks may be about to make the same jump.
        boolean premature = offset != 0 && ticker.nanos() - known.sinceTicks() < SETTLE_NANOS / 3 * 2;
        if (offset != UNKNOWN && !premature) {
            agreement = new Agreement(known.bootNanos(), known.sinceTicks(), offset);
        }
    }

    private synchronized void checkForJump() {
        Agreement known = agreement;
        long boot = bootNanos();
        if (hasJumped(known, boot)) {
            samples.clear();
            agreement = initialAgreement();
            idle.onActivity();
        } else {
            agreement = new Agreement(boot, known.sinceTicks(), known.offsetNanos());
        }
    }

    private Agreement initialAgreement() {
        return new Agreement(bootNanos(), ticker.nanos(), majority() == 1 ? 0 : UNKNOWN);
    }

    /// Reads twice, because a pause between the readings of the two clocks lowers the result.
    private long bootNanos() {
        long first = ownNanos() - ticker.nanos();
        long second = ownNanos() - ticker.nanos();
        return second - first > 0 ? second : first;
    }

    private static boolean hasJumped(Agreement known, long bootNanos) {
        return Math.abs(bootNanos - known.bootNanos()) > JUMP_NANOS;
    }

    private boolean isRecent(Sample sample) {
        return ticker.nanos() - sample.askedTicks() < SAMPLE_NANOS;
    }

    private int majority() {
        return (otherNodes.get().size() + 1) / 2 + 1;
    }

    /// How far each clock is ahead of this node's, which is included; ascending.
    private long[] recentOffsets() {
        LongStream others = otherNodes.get().stream()
                .map(samples::get)
                .filter(Objects::nonNull)
                .filter(this::isRecent)
                .mapToLong(Sample::aheadNanos);
        return LongStream.concat(LongStream.of(0), others).sorted().toArray();
    }

    /// The median, if a majority is near it; else [#UNKNOWN].
    private long majorityOffset(long[] offsets) {
        long median = offsets[(offsets.length - 1) / 2];
        return countNear(offsets, median) >= majority() ? median : UNKNOWN;
    }

    private static long countNear(long[] offsets, long offset) {
        return LongStream.of(offsets)
                .filter(other -> Math.abs(other - offset) <= TOLERANCE_NANOS)
                .count();
    }
}
