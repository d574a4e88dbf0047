package dev.stationmaster.metadata.postgres;

import org.jdbi.v3.core.Handle;

/// A counter in the table `versions` that does not repeat its values when an older copy of the database is put back.
///
/// Each change jumps to the time in milliseconds, or adds one if the clock is behind. A row `NAME>FROM` records the
/// jump, so a value from another history of the database is recognized even after the counter has passed it. Earlier
/// releases add one and skip nothing, so they can share the counter.
record VersionCounter(String name) {
    private static final int JUMPS_KEPT = 1000;

    void raise(Handle handle) {
        advancePast(handle, 0);
    }

    void advancePast(Handle handle, long floor) {
        handle.createQuery("select version from versions where name = :name for update")
                .bind("name", name)
                .mapTo(Long.class)
                .findOne()
                .ifPresent(from -> jump(handle, from, Math.max(Math.max(from, floor) + 1, System.currentTimeMillis())));
    }

    private void jump(Handle handle, long from, long to) {
        handle.execute("update versions set version = ? where name = ?", to, name);
        handle.execute(
                "insert into versions (name, version) values (?, ?) on conflict (name) do update set version = excluded.version",
                name + ">" + from,
                to);
        handle.execute(
                "delete from versions where name in (select name from versions where name like ? order by version desc offset ?)",
                name + ">%",
                JUMPS_KEPT);
    }

    boolean hasIssued(Handle handle, long version) {
        return handle.createQuery("""
                        select not exists (select from versions where case
                            when name = :name then version < :version
                            when name like :jumps then split_part(name, '>', 2)::bigint < :version and :version < version
                        end)""")
                .bind("name", name)
                .bind("jumps", name + ">%")
                .bind("version", version)
                .mapTo(Boolean.class)
                .one();
    }
}
