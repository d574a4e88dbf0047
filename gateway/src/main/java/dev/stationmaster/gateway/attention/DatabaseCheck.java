package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.cluster.ClusterQuery;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.metadata.MetadataStatus;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Finds out whether PostgreSQL responds, with the schema of this release.
public final class DatabaseCheck implements AttentionCheck {
    /// One failed query, as after a sleep, is no outage.
    private static final long GRACE_MILLIS = 4_000;

    private final Supplier<MetadataStatus> status;
    private final LongSupplier failingSinceMillis;

    /// @param failingSinceMillis returns since when the polls of the database have failed; 0 while they succeed
    public DatabaseCheck(Supplier<MetadataStatus> status, LongSupplier failingSinceMillis) {
        this.status = status;
        this.failingSinceMillis = failingSinceMillis;
    }

    @Override
    public String name() {
        return "database";
    }

    @Override
    public List<String> kinds() {
        return List.of(AttentionView.DATABASE);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        MetadataStatus now = status.get();
        long since = failingSinceMillis.getAsLong();
        if (now instanceof MetadataStatus.Unavailable
                && (since == 0 || Math.abs(System.currentTimeMillis() - since) < GRACE_MILLIS)) {
            return Result.UNKNOWN;
        }
        return ClusterQuery.describe(now)
                .map(text -> Item.builder(AttentionView.DATABASE, AttentionView.CRITICAL, text)
                        .sinceMillis(since)
                        .remedy("Check PostgreSQL and its log.", "doctor", "database")
                        .build())
                .map(item -> new Result(List.of(item), true))
                .orElse(Result.NONE);
    }
}
