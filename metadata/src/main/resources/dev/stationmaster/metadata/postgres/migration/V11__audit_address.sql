-- Where a change was asked from.
alter table audit_logs add column address text not null default '';
