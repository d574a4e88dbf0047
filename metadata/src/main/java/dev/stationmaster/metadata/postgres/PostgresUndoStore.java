package dev.stationmaster.metadata.postgres;

import dev.stationmaster.metadata.Undo;
import dev.stationmaster.metadata.UndoStore;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;

/// Table `undos`.
final class PostgresUndoStore implements UndoStore {
    private final Database database;

    PostgresUndoStore(Database database) {
        this.database = database;
    }

    @Override
    public Undo add(String kind, String target, String data, String user) {
        return database.call(handle -> handle.createQuery("""
                        insert into undos (kind, target, data, created_by)
                        values (:kind, :target, :data, :user) returning *""")
                .bind("kind", kind)
                .bind("target", StorableText.argument(target))
                .bind("data", data)
                .bind("user", StorableText.argument(user))
                .map((row, context) -> undo(row))
                .one());
    }

    @Override
    public Optional<Undo> byId(long id) {
        return database.call(handle -> handle.createQuery("select * from undos where id = :id")
                .bind("id", id)
                .map((row, context) -> undo(row))
                .findOne());
    }

    @Override
    public Optional<Undo> take(long id) {
        return database.call(
                handle -> handle.createQuery("update undos set taken = true where id = :id and not taken returning *")
                        .bind("id", id)
                        .map((row, context) -> undo(row))
                        .findOne());
    }

    @Override
    public void giveBack(long id) {
        database.run(handle -> handle.createUpdate("update undos set taken = false where id = :id")
                .bind("id", id)
                .execute());
    }

    @Override
    public int removeBefore(Instant limit) {
        return database.call(handle -> handle.createUpdate("delete from undos where created_at < :limit")
                .bind("limit", limit)
                .execute());
    }

    private static Undo undo(ResultSet row) throws SQLException {
        return new Undo(
                row.getLong("id"),
                row.getString("kind"),
                row.getString("target"),
                row.getString("data"),
                row.getString("created_by"),
                row.getTimestamp("created_at").toInstant());
    }
}
