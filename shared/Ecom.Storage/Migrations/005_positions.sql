-- Numbers what is recorded, one a second: so what Redis lost at a crash is found again. Services whose tables use the
-- numbers have made the sequence before.
create sequence if not exists positions;
select nextval('positions');

-- Who was erased since a number must not come back with what Redis held then.
alter table erased_ids add column position bigint;
alter table erased_ids alter column position set default pg_sequence_last_value('positions');
