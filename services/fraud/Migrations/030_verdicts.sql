-- The reasons that no longer count for a customer and card, because the team found their payments genuine.
create table clearances (
    clearance_id uuid primary key,
    -- The latest of the cleared payments.
    payment_id text not null references decisions on delete cascade,
    -- The customer, or what identifies a guest, such as "email:" and a hash.
    holder text not null,
    card_hash text,
    devices text[] not null,
    addresses text[] not null,
    reasons text[] not null,
    max_amount bigint not null,
    created_by text not null,
    created_at timestamptz not null,
    expires_at timestamptz not null,
    ended_at timestamptz,
    ended_because text
);

create index ix_clearances_payment_id on clearances (payment_id);
create index ix_clearances_holder on clearances (holder);
create index ix_clearances_card_hash on clearances (card_hash);
create index ix_clearances_expires_at on clearances (expires_at);

-- The identifiers and reasons through which later payments find the case of a flagged payment.
create table case_links (
    payment_id text not null references alert_payments on delete cascade,
    key text not null,
    -- Whether the payment was flagged because of it.
    is_cause boolean not null,
    at timestamptz not null,
    primary key (payment_id, key)
);

create index ix_case_links_key on case_links (key, at);

alter table cases add column linked_by text;
alter table alerts add column expected_loss bigint, add column risk text;
alter table alert_payments add column expected_loss bigint;

-- The values by which analysts search for payments.
create function payment_identifiers(card_hash text, device_id text, texts jsonb) returns text[]
language sql immutable parallel safe
return array_remove(array[
    card_hash, device_id, texts ->> 'email', texts ->> 'mailbox', texts ->> 'phone', texts ->> 'shipping_address',
    texts ->> 'normalized_shipping_address'], null);
