-- Older payments are history, so the orders that a connector already has raise no alerts when they change.
alter table connectors add column screened_from timestamptz not null default now();

-- The orders that fraud wants held, and what has been written to the shop. An erasure deletes their objects.
create table order_holds (
    connector_id text not null,
    key text not null,
    order_id text not null,
    is_wanted boolean not null default true,
    -- Someone in the shop has ended the hold, so a later one is not Ecom's.
    is_lifted boolean not null default false,
    state text not null,
    detail text,
    failures int not null default 0,
    changed_at timestamptz not null,
    -- Null when nothing is left to write.
    next_at timestamptz,
    primary key (connector_id, key),
    foreign key (connector_id, key) references connector_objects on delete cascade
);

create index ix_order_holds_order_id on order_holds (order_id);
create index ix_order_holds_due on order_holds (connector_id, next_at) where next_at is not null;
