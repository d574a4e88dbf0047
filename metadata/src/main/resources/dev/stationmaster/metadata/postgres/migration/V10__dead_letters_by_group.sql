-- The letters of a group are counted in its own few bytes, without reading the letters.
alter table dead_letter_groups add column station text not null default '';
update dead_letter_groups g set station = d.station from dead_letters d where d.id = g.dead_letter_id;
