package dev.stationmaster.engine.browse;

import dev.stationmaster.engine.contract.BrowseRequest;
import dev.stationmaster.engine.group.GroupScope;
import dev.stationmaster.engine.partition.PartitionView;
import dev.stationmaster.engine.stream.StreamConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// The [MessageTap] of each watched queue of one Raft group. A tap exists only while pages ask for it. Confined to the
/// group loop.
final class MessageTaps {
    /// Shared equally by the taps.
    static final long BYTES_MAX = 8L * 1024 * 1024;

    /// A tap ends after a whole period without a page.
    static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final GroupScope group;
    private final Map<PartitionView, MessageTap> taps = new HashMap<>();
    private final Set<PartitionView> used = new HashSet<>();

    MessageTaps(GroupScope group) {
        this.group = group;
    }

    /// Starts or prolongs the stream's tap, if the request asks for one.
    MessageTap of(PartitionView stream, BrowseRequest request) {
        if (!Boolean.TRUE.equals(request.includesAcknowledged())
                || stream.config().retention() == StreamConfig.Retention.LIMITS) {
            return MessageTap.NONE;
        }
        used.add(stream);
        MessageTap tap = taps.get(stream);
        if (tap == null) {
            tap = new MessageTap();
            taps.put(stream, tap);
            shareMemory();
            stream.setTap(tap);
            maybeEnd(stream);
        }
        return tap;
    }

    private void maybeEnd(PartitionView stream) {
        if (used.remove(stream)) {
            group.schedule(PERIOD_NANOS, () -> maybeEnd(stream));
        } else {
            // If this node was elected again meanwhile, the stream has the tap of the new term.
            if (Objects.equals(taps.remove(stream), stream.tap())) {
                stream.setTap(null);
            }
            shareMemory();
        }
    }

    private void shareMemory() {
        taps.values().forEach(tap -> tap.limitTo(BYTES_MAX / taps.size()));
    }
}
