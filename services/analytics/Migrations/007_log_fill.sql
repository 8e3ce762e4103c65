-- The progress of reading what happened before the service's first start. The table has one row.
create table log_fill (
    stage text primary key default 'products' check (stage in ('products', 'events', 'segments', 'done')),
    cursor text,
    messages bigint not null default 0,
    reached_at timestamptz,
    started_at timestamptz not null default now(),
    changed_at timestamptz not null default now()
);

insert into log_fill default values;
