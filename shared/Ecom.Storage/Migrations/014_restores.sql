-- What a restore leaves for the service. The command also runs this file, because older backups lack the tables.

-- There is one row after a restore.
create table if not exists restore_state (
    id boolean primary key default true check (id),
    stage text not null check (stage in ('switching', 'pending', 'republishing', 'done')),
    backup_at timestamptz not null,
    -- The SHA-256 of the privacy key that the service must have.
    privacy_key_hash bytea not null,
    started_at timestamptz,
    -- The progress of a service that republishes in the background.
    position bigint not null default 0,
    end_position bigint not null default 0
);

-- Files in chunks, which the service deletes when it has read them.
create table if not exists restore_files (
    name text not null,
    number int not null,
    content bytea not null,
    primary key (name, number)
);

do $$
begin
    if to_regclass('shared_settings') is not null then
        comment on table shared_settings is 'ecom:keep-on-restore';
    end if;
end $$;
