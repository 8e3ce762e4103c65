-- Who asked for an entry that has no effect until someone else approves it.
alter table list_entries add column requested_by text;
