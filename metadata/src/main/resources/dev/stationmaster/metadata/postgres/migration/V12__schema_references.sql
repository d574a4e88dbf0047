-- The versions of other schemas that a version is compiled with. A version without a row here was stored by an earlier
-- release; it is pinned before the next change to any schema, because only the application can parse its text.
-- A table rather than a column: nodes of that release have prepared "select *" on schema_versions while this runs.
create table schema_references (
    version_id     integer primary key references schema_versions (id) on delete cascade,
    referenced_ids integer[] not null
);
