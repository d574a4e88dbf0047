package dev.stationmaster.engine.ingest;

import dev.stationmaster.engine.contract.RejectionsReply;
import dev.stationmaster.engine.time.Ticker;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The schema rejections of the last few minutes on this node, by station. Thread-safe.
final class RecentRejections {
    private static final long WINDOW_NANOS = RejectionsReply.WINDOW.toNanos();

    private record Entry(RejectionsReply.Station station, long lastNanos) {
        boolean isExpired(long nowNanos) {
            return nowNanos - lastNanos >= WINDOW_NANOS;
        }
    }

    private final Ticker ticker;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    RecentRejections(Ticker ticker) {
        this.ticker = ticker;
    }

    /// @param station external name
    void count(String station, String producer) {
        long now = ticker.nanos();
        if (!entries.containsKey(station)) {
            removeExpired(now);
        }
        entries.compute(station, (_, before) -> {
            long count = before == null || before.isExpired(now) ? 1 : before.station.count() + 1;
            return new Entry(new RejectionsReply.Station(station, count, System.currentTimeMillis(), producer), now);
        });
    }

    List<RejectionsReply.Station> list() {
        removeExpired(ticker.nanos());
        return entries.values().stream().map(Entry::station).toList();
    }

    private void removeExpired(long nowNanos) {
        entries.values().removeIf(entry -> entry.isExpired(nowNanos));
    }
}
