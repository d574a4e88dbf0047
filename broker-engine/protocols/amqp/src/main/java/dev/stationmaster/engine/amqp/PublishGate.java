package dev.stationmaster.engine.amqp;

import com.rabbitmq.client.AMQP;
import dev.stationmaster.engine.amqpcodec.WireFormat;
import dev.stationmaster.engine.stationclient.StationClient;

/// Holds back a connection's next publish while the broker cannot take it, and sends `connection.blocked` if that
/// lasts. Requests before that publish are still read. Confined to the event loop.
final class PublishGate {
    private static final int NOTICE_AFTER_TICKS = 2;
    private static final int FULL_PAUSE_TICKS = 4;

    private final StationClient client;
    private final FrameWriter out;
    private final boolean wantsNotice;
    private final Runnable resume;
    private boolean isWaiting;
    private int waitedTicks;
    private int fullTicksLeft;
    private boolean isBlocked;

    /// @param resume runs when the gate opens again
    PublishGate(StationClient client, FrameWriter out, boolean wantsNotice, Runnable resume) {
        this.client = client;
        this.out = out;
        this.wantsNotice = wantsNotice;
        this.resume = resume;
    }

    boolean tryPass() {
        if (isWaiting || fullTicksLeft > 0) {
            return false;
        }
        if (client.isWritable()) {
            return true;
        }
        isWaiting = true;
        waitedTicks = 0;
        client.whenWritable(() -> {
            isWaiting = false;
            maybeOpen();
        });
        return false;
    }

    /// Only a publish can find out whether there is space again, so the gate opens after a pause.
    void onStorageFull(String reason) {
        fullTicksLeft = FULL_PAUSE_TICKS;
        block(reason);
    }

    void onTick() {
        if (isWaiting && ++waitedTicks >= NOTICE_AFTER_TICKS) {
            block("the broker is congested");
        }
        if (fullTicksLeft > 0 && --fullTicksLeft == 0) {
            maybeOpen();
        }
    }

    private void block(String reason) {
        if (wantsNotice && !isBlocked) {
            isBlocked = true;
            out.method(
                    0,
                    new AMQP.Connection.Blocked.Builder()
                            .reason(WireFormat.shortened(reason))
                            .build());
        }
    }

    private void maybeOpen() {
        if (isWaiting || fullTicksLeft > 0) {
            return;
        }
        if (isBlocked) {
            isBlocked = false;
            out.method(0, new AMQP.Connection.Unblocked.Builder().build());
        }
        resume.run();
    }
}
