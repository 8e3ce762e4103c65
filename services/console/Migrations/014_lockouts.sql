-- Each kind of attempt has its own lock, so that a stranger's wrong passwords do not lock the owner out.
create table lockouts (
    email text not null references people on delete cascade,
    kind text not null,
    attempts integer not null default 0,
    locked_until timestamptz,
    primary key (email, kind)
);

insert into lockouts
select email, kind, failed_attempts, locked_until from people, unnest(array['Password', 'Code']) as kind
where failed_attempts > 0 or locked_until > now();

-- Compatible: every upgrade to 1.2 needs a full stop, and no later release uses these columns.
alter table people drop column failed_attempts, drop column locked_until;
