create index product_history_changed on product_history (changed_at);

-- The unusual drops in sales, which are also the events of webhooks.
create table sales_alerts (
    position bigint generated always as identity primary key,
    -- This is also the id of the message on the bus.
    event_id uuid not null unique,
    day date not null unique,
    kind text not null,
    version integer not null default 1,
    body text not null,
    at timestamptz not null
);

create table webhooks (
    webhook_id uuid primary key,
    url text not null,
    kinds text[] not null,
    secret bytea not null,
    previous_secret bytea,
    previous_until timestamptz,
    seen bigint not null,
    created_by text not null,
    created_at timestamptz not null
);

create table webhook_deliveries (
    delivery_id uuid primary key,
    number bigint generated always as identity unique,
    webhook_id uuid not null references webhooks on delete cascade,
    position bigint not null references sales_alerts on delete cascade,
    state text not null default 'pending' check (state in ('pending', 'delivered', 'dead')),
    attempts integer not null default 0,
    next_at timestamptz not null,
    last_status integer,
    last_error text,
    finished_at timestamptz,
    unique (webhook_id, position)
);

create index webhook_deliveries_due on webhook_deliveries (webhook_id, next_at) where state = 'pending';
create index webhook_deliveries_state on webhook_deliveries (webhook_id, state, number);
create index webhook_deliveries_position on webhook_deliveries (position);
create index webhook_deliveries_delivered on webhook_deliveries (finished_at) where state = 'delivered';
