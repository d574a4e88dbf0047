package dev.stationmaster.gateway.map;

import dev.stationmaster.engine.contract.ClientFlows;
import dev.stationmaster.gateway.map.ClientUse.UseKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Remembers the uses that have ended, for a limited time and up to a limited number. Not thread-safe.
final class RecentUses {
    static final int GONE_MAX = 2_000;

    /// The oldest first.
    private final Map<UseKey, Long> lastSeenMillis = new LinkedHashMap<>();

    /// The reported uses and the remembered ones, without those that ended too long ago.
    List<ClientUse> update(Collection<ClientUse> reported, long nowMillis) {
        long oldest = nowMillis - ClientFlows.RETENTION.toMillis();
        reported.forEach(use -> lastSeenMillis.remove(use.key()));
        lastSeenMillis.values().removeIf(seen -> seen < oldest || lastSeenMillis.size() > GONE_MAX);
        List<ClientUse> all = new ArrayList<>();
        lastSeenMillis.forEach((key, seen) -> all.add(new ClientUse(key, 0.0, seen)));
        for (ClientUse use : reported) {
            if (use.isLive()) {
                lastSeenMillis.put(use.key(), nowMillis);
            }
            if (use.isLive() || use.goneSinceMillis() >= oldest) {
                all.add(use);
            }
        }
        return all;
    }
}
