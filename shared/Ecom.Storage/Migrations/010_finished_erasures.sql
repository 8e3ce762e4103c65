-- When the service had deleted everything about a customer. An id is recorded before the deletion starts.
alter table erased_ids add column if not exists finished_at timestamptz;

-- Earlier erasures recorded no end.
update erased_ids set finished_at = erased_at where finished_at is null;
