-- Copies of ingestion's look-up files, so that a replica can start while ingestion is unavailable.
create table lookup_copies (
    name text primary key,
    version text not null,
    content bytea not null
);

-- The exact hashes of the spellings that were entered, if the value is known to be the hash of their normal form.
alter table list_entries add column spellings text[];
