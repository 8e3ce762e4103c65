-- The table has a row once a demo has been started in this installation.
create table demo_status (
    id boolean primary key default true check (id),
    status jsonb not null
);
