-- What is written to Redis carries the last number that was drawn, so that a crash costs only what came after the
-- number in Redis. Null is older than every number. No index: it would cost every write, and only a crash asks.
create sequence if not exists positions;
select nextval('positions');

alter table profiles add column redis_position bigint;
alter table profiles alter column redis_position set default pg_sequence_last_value('positions');
alter table predictions add column redis_position bigint;
alter table predictions alter column redis_position set default pg_sequence_last_value('positions');
