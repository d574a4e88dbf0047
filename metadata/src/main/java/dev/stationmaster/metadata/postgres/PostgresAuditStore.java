package dev.stationmaster.metadata.postgres;

import dev.stationmaster.metadata.AuditEntry;
import dev.stationmaster.metadata.AuditStore;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/// Table `audit_logs`.
final class PostgresAuditStore implements AuditStore {
    private final Database database;

    PostgresAuditStore(Database database) {
        this.database = database;
    }

    @Override
    public void addAll(List<AuditEntry> entries) {
        database.run(handle -> {
            for (AuditEntry entry : entries) {
                handle.createUpdate("""
                                insert into audit_logs (station, action, target, message, created_by, address, created_at)
                                values (:station, :action, :target, :message, :user, :address, :at)""")
                        .bind("station", StorableText.argument(entry.station()))
                        .bind("action", entry.action())
                        .bind("target", StorableText.argument(entry.target()))
                        .bind("message", StorableText.argument(entry.message()))
                        .bind("user", StorableText.argument(entry.user()))
                        .bind("address", StorableText.argument(entry.address()))
                        .bind("at", entry.at())
                        .execute();
            }
        });
    }

    @Override
    public List<AuditEntry> ofStation(String station, int limit) {
        return database.call(handle -> handle.createQuery("""
                        select * from audit_logs where station = :station
                        order by created_at desc, id desc limit :limit""")
                .bind("station", StorableText.argument(station))
                .bind("limit", limit)
                .map((row, context) -> entry(row))
                .list());
    }

    @Override
    public List<AuditEntry> list(long below, int limit) {
        return database.call(
                handle -> handle.createQuery("select * from audit_logs where id < :below order by id desc limit :limit")
                        .bind("below", below)
                        .bind("limit", limit)
                        .map((row, context) -> entry(row))
                        .list());
    }

    @Override
    public int removeBefore(Instant limit) {
        return database.call(handle -> handle.createUpdate("delete from audit_logs where created_at < :limit")
                .bind("limit", limit)
                .execute());
    }

    private static AuditEntry entry(ResultSet row) throws SQLException {
        return new AuditEntry(
                row.getLong("id"),
                row.getString("station"),
                row.getString("action"),
                row.getString("target"),
                row.getString("message"),
                row.getString("created_by"),
                row.getString("address"),
                row.getTimestamp("created_at").toInstant());
    }
}
