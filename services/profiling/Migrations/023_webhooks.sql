-- Who came into audiences and went out, in the order of commits, for as long as webhooks may need it.
create table audience_events (
    position bigint generated always as identity primary key,
    -- Also the id of the message on the bus.
    event_id uuid not null unique,
    audience_id uuid not null references audiences,
    customer_id text not null,
    kind text not null,
    version integer not null default 1,
    body text not null,
    at timestamptz not null
);

create index ix_audience_events_customer_id on audience_events (customer_id);

create table webhooks (
    webhook_id uuid primary key,
    url text not null,
    -- Empty: all.
    kinds text[] not null,
    -- Audiences; empty: all.
    subjects text[] not null,
    -- Encrypted. The one before signs next to it until its time is over.
    secret bytea not null,
    previous_secret bytea,
    previous_until timestamptz,
    -- Position of the last event that has its delivery.
    seen bigint not null,
    created_by text not null,
    created_at timestamptz not null
);

create table webhook_deliveries (
    delivery_id uuid primary key,
    number bigint generated always as identity unique,
    webhook_id uuid not null references webhooks on delete cascade,
    position bigint not null references audience_events on delete cascade,
    state text not null default 'pending' check (state in ('pending', 'delivered', 'dead')),
    attempts integer not null default 0,
    next_at timestamptz not null,
    last_status integer,
    last_error text,
    finished_at timestamptz,
    unique (webhook_id, position)
);

create index ix_webhook_deliveries_due on webhook_deliveries (webhook_id, next_at) where state = 'pending';
create index ix_webhook_deliveries_state on webhook_deliveries (webhook_id, state, number);
create index ix_webhook_deliveries_position on webhook_deliveries (position);
create index ix_webhook_deliveries_delivered on webhook_deliveries (finished_at) where state = 'delivered';
