-- Logical replication cannot publish the deletions of a table without a key. Equal rows are separate changes, so the key
-- is a new column. It comes last and fills itself, because earlier releases insert three values by position.
alter table dead_letter_counts add column id bigint generated always as identity primary key;
