-- A cluster that exists already keeps one hour as the retention of new stations. A new database has no user yet, and
-- stays without rows, so that a dump can be loaded into it.
insert into settings (key, value)
select 'station_original_retention', 'message_age_sec=3600'
where exists (select from users)
on conflict (key) do nothing;
