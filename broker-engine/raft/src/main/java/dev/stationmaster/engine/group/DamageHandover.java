package dev.stationmaster.engine.group;

import java.util.List;
import java.util.function.IntPredicate;

/// Decides when a leader with unrepaired damage hands its group over, and to whom. Only an intact replica is a
/// successor, so leadership stays where it is while all are damaged. For one thread.
final class DamageHandover {
    /// Most repairs take one round trip, which costs clients less than a change of leader.
    private static final long GRACE_NANOS = 1_000_000_000L;

    private static final long RETRY_NANOS = 5_000_000_000L;

    private boolean damaged;
    private long dueTicks;
    private int attempts;

    /// @param leadsDamaged whether this replica is the Raft leader and has unrepaired damage
    /// @param isFit whether a peer's replica is known to be intact and able to lead
    /// @return the node to hand leadership to now, 0 for none
    int successor(long nowTicks, boolean leadsDamaged, List<Integer> peers, IntPredicate isFit) {
        if (leadsDamaged && !damaged) {
            dueTicks = nowTicks + GRACE_NANOS;
        }
        damaged = leadsDamaged;
        if (!damaged) {
            return 0;
        }
        List<Integer> fit = peers.stream().filter(isFit::test).toList();
        if (fit.isEmpty() || nowTicks - dueTicks < 0) {
            return 0;
        }
        dueTicks = nowTicks + RETRY_NANOS;
        return fit.get(Math.floorMod(attempts++, fit.size()));
    }
}
