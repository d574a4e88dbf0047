package dev.stationmaster.engine.amqp;

import dev.stationmaster.engine.session.ClosedReason;
import java.util.Optional;

/// Sends heartbeats, and notices a client that has gone silent or has stopped reading. It counts ticks, not time, so a
/// pause of the broker is not held against the client. Confined to the event loop.
final class ConnectionWatch {
    static final int TICK_MILLIS = 500;
    static final int STALL_SECONDS = 30;

    private static final int TICKS_PER_SECOND = 1000 / TICK_MILLIS;

    static final int STALL_TICKS = STALL_SECONDS * TICKS_PER_SECOND;

    private final FrameWriter out;
    private int heartbeatTicks;
    private int silentTicks;
    private int idleTicks;
    private int stalledTicks;
    private long batchesStarted;
    private long batchesSent;

    ConnectionWatch(FrameWriter out) {
        this.out = out;
    }

    /// @param seconds 0 for none
    void setHeartbeat(int seconds) {
        heartbeatTicks = seconds * TICKS_PER_SECOND;
    }

    void onRead() {
        silentTicks = 0;
    }

    /// @param isReading false while the broker itself does not read the client's heartbeats
    /// @return why the connection must be dropped
    Optional<ClosedReason> onTick(boolean isReading) {
        silentTicks += isReading ? 1 : 0;
        idleTicks = out.batchesStarted() == batchesStarted ? idleTicks + 1 : 1;
        stalledTicks = out.pendingBytes() > 0 && out.batchesSent() == batchesSent ? stalledTicks + 1 : 0;
        batchesStarted = out.batchesStarted();
        batchesSent = out.batchesSent();
        if (heartbeatTicks > 0 && idleTicks >= heartbeatTicks / 2) {
            out.heartbeat();
        }
        if (heartbeatTicks > 0 && silentTicks > 2 * heartbeatTicks) {
            return Optional.of(ClosedReason.STALE_CONNECTION);
        }
        return stalledTicks > STALL_TICKS ? Optional.of(ClosedReason.SLOW_CONSUMER_DEADLINE) : Optional.empty();
    }
}
