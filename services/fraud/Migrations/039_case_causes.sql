-- Whether the case is about a specific identifier, so that no network, card range or surge links it to others.
alter table cases add column is_specific boolean not null default false;
