-- The imported history that the service's shop-wide models have not learnt from yet.
create table arriving_history (
    singleton boolean primary key default true check (singleton),
    began_at timestamptz not null,
    last_at timestamptz not null,
    orders bigint not null
);

call watch_tables('arriving_history');
