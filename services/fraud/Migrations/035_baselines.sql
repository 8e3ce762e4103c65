-- What a rebuild needs to count a payment as it was first counted. Null in decisions from earlier releases.
alter table decisions
    add column new_buyer boolean,
    add column familiar boolean,
    add column was_blocked boolean,
    add column gift_cards bigint;

-- What is usual in the shop. The table has at most one row.
create table baselines (
    id boolean primary key default true check (id),
    body jsonb not null
);
