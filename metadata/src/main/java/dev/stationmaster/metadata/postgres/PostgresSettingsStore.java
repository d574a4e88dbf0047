package dev.stationmaster.metadata.postgres;

import dev.stationmaster.metadata.SettingsStore;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Table `settings`.
final class PostgresSettingsStore implements SettingsStore {
    private final Database database;

    PostgresSettingsStore(Database database) {
        this.database = database;
    }

    @Override
    public Optional<String> get(String key) {
        return database.call(handle -> handle.createQuery("select value from settings where key = :key")
                .bind("key", key)
                .mapTo(String.class)
                .findOne());
    }

    @Override
    public void put(String key, String value) {
        database.run(handle ->
                handle.createUpdate("""
                        insert into settings (key, value) values (:key, :value)
                        on conflict (key) do update set value = excluded.value""").bind("key", key).bind("value", value).execute());
    }

    @Override
    public boolean compareAndSet(String key, Optional<String> expected, String value) {
        return database.call(handle -> {
            var update = expected.isPresent()
                    ? handle.createUpdate("update settings set value = :value where key = :key and value = :expected")
                            .bind("expected", expected.get())
                    : handle.createUpdate(
                            "insert into settings (key, value) values (:key, :value) on conflict do nothing");
            return update.bind("key", key).bind("value", value).execute() > 0;
        });
    }

    @Override
    public boolean remove(String key) {
        return database.call(handle -> handle.createUpdate("delete from settings where key = :key")
                        .bind("key", key)
                        .execute()
                > 0);
    }

    @Override
    public Map<String, String> all() {
        Map<String, String> settings = new LinkedHashMap<>();
        database.read(handle -> handle.createQuery("select key, value from settings order by key collate \"C\"")
                .map((row, context) -> settings.put(row.getString("key"), row.getString("value")) == null)
                .list());
        return settings;
    }
}
