package dev.stationmaster.engine.net;

import io.netty.channel.Channel;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// Connections of one listener that have yet to say what they want. There are only so many, for each holds a file of
/// the process; for one more the oldest is closed. Thread-safe.
public final class Strangers {
    private final int max;
    /// Guarded by `this`.
    private final Set<Channel> waiting = new LinkedHashSet<>();

    public Strangers(int max) {
        this.max = max;
    }

    /// To be taken back by [#leave] when the connection ends, at the latest.
    public void enter(Channel channel) {
        // Closed outside the lock: its end comes back here.
        add(channel).ifPresent(Channel::close);
    }

    private synchronized Optional<Channel> add(Channel channel) {
        waiting.add(channel);
        if (waiting.size() <= max) {
            return Optional.empty();
        }
        Channel oldest = waiting.iterator().next();
        waiting.remove(oldest);
        return Optional.of(oldest);
    }

    public synchronized void leave(Channel channel) {
        waiting.remove(channel);
    }
}
