package dev.stationmaster.engine.mqtt;

import dev.stationmaster.engine.session.ClosedReason;
import dev.stationmaster.engine.session.ProtocolMeters.Refusal;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Closes a connection whose client sends nothing within its keep alive, or reads nothing. Confined to the event loop.
final class ConnectionTimers {
    private static final long WRITE_STALL_SECONDS = 30;

    private final Channel channel;
    private final PacketWriter writer;
    private final MqttConnection connection;
    private final KeepAliveTimer keepAlive;
    private @Nullable Future<?> writeStall;

    ConnectionTimers(Channel channel, PacketWriter writer, MqttConnection connection) {
        this.channel = channel;
        this.writer = writer;
        this.connection = connection;
        this.keepAlive = new KeepAliveTimer(channel.eventLoop(), connection::isPaused);
    }

    void onActivity() {
        keepAlive.onActivity();
    }

    /// @param seconds 0 for none; the client gets one and a half times as long
    void startKeepAlive(int seconds) {
        if (seconds > 0) {
            keepAlive.start(
                    Duration.ofMillis(1500L * seconds),
                    () -> connection.fail(new MqttException(
                            ReasonCode.KEEP_ALIVE_TIMEOUT,
                            "no packet within 1.5 times the keep alive of " + seconds + " s")));
        }
    }

    void onUnwritable() {
        if (writeStall == null && !connection.isClosed()) {
            long writes = writer.completedWrites();
            writeStall = channel.eventLoop().schedule(() -> checkWrites(writes), WRITE_STALL_SECONDS, TimeUnit.SECONDS);
        }
    }

    private void checkWrites(long earlierWrites) {
        writeStall = null;
        if (channel.isWritable()) {
            return;
        }
        if (writer.completedWrites() == earlierWrites) {
            connection.counters().countRefusal(Refusal.LIMIT);
            connection.end(ClosedReason.SLOW_CONSUMER_DEADLINE);
        } else {
            onUnwritable();
        }
    }

    void stop() {
        keepAlive.stop();
        if (writeStall != null) {
            writeStall.cancel(false);
        }
    }
}
