package dev.stationmaster.engine.group;

/// How long a group was without a leader before the one it has, as this node saw it. Thread-safe.
///
/// The pause begins when the link to the leader breaks, which a killed process shows at once, or else when the group's
/// log
/// gives the leader up.
final class LeaderPause {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private int leader;
    private long term;
    private boolean lost;
    private long lostNanos;
    private long millis;

    synchronized void onLinkDown(int node, long nowNanos) {
        if (node == leader) {
            lose(nowNanos);
        }
    }

    /// The link alone was broken.
    synchronized void onLinkUp(int node) {
        if (node == leader) {
            lost = false;
        }
    }

    /// @param node 0 when there is none
    synchronized void onLeader(int node, long newTerm, long nowNanos) {
        if (node == 0) {
            if (leader != 0) {
                lose(nowNanos);
            }
            return;
        }
        if (node != leader || newTerm != term) {
            millis = lost ? (nowNanos - lostNanos) / NANOS_PER_MILLI : 0;
        }
        leader = node;
        term = newTerm;
        lost = false;
    }

    private void lose(long nowNanos) {
        if (!lost) {
            lost = true;
            lostNanos = nowNanos;
        }
    }

    /// 0 when no pause was seen.
    synchronized long millis() {
        return millis;
    }
}
