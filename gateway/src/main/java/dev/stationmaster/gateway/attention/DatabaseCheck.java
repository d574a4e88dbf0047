package dev.stationmaster.gateway.attention;

import dev.stationmaster.gateway.cluster.ClusterQuery;
import dev.stationmaster.gateway.cluster.DatabaseRefusal;
import dev.stationmaster.gateway.contract.AttentionView;
import dev.stationmaster.gateway.contract.AttentionView.Item;
import dev.stationmaster.gateway.contract.Rights;
import dev.stationmaster.gateway.watch.Picture;
import dev.stationmaster.metadata.DatabaseHealth;
import dev.stationmaster.metadata.MetadataStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Finds out whether PostgreSQL responds, has the schema of this release, and accepts writes.
public final class DatabaseCheck implements AttentionCheck {
    /// One failed query, as after a sleep, is no outage.
    private static final long GRACE_MILLIS = 4_000;

    private final Supplier<DatabaseHealth> health;
    private final LongSupplier failingSinceMillis;

    /// Finds only those refused writes that the nodes report.
    public DatabaseCheck(Supplier<MetadataStatus> status, LongSupplier failingSinceMillis) {
        this(failingSinceMillis, () -> new DatabaseHealth(status.get(), Optional.empty()));
    }

    /// @param failingSinceMillis returns since when the polls of the database have failed; 0 while they succeed
    public DatabaseCheck(LongSupplier failingSinceMillis, Supplier<DatabaseHealth> health) {
        this.health = health;
        this.failingSinceMillis = failingSinceMillis;
    }

    @Override
    public String name() {
        return "database";
    }

    @Override
    public List<String> kinds() {
        return List.of(AttentionView.DATABASE, AttentionView.DATABASE_UNWRITABLE);
    }

    @Override
    public Result run(Picture picture, Rights rights) {
        DatabaseHealth database = health.get();
        Optional<DatabaseRefusal> refusal = DatabaseRefusal.of(database, picture);
        if (refusal.isPresent()) {
            return new Result(List.of(item(refusal.get())), true);
        }
        MetadataStatus now = database.status();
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

    private static Item item(DatabaseRefusal refusal) {
        return Item.builder(AttentionView.DATABASE_UNWRITABLE, AttentionView.CRITICAL, refusal.text())
                .nodes(refusal.nodes())
                .remedy(refusal.remedy())
                .build();
    }
}
