-- The shop's own fields. Their values are among the texts of each decision.
create table payment_fields (
    name text primary key,
    type text not null check (type in ('text', 'number', 'boolean')),
    description text
);

create table counters (
    counter_id integer generated always as identity primary key,
    name text not null,
    aggregate text not null,
    of_field text,
    per_field text not null,
    time_window text not null,
    state text not null default 'filling' check (state in ('filling', 'ready', 'deleted')),
    changed_at timestamptz not null default clock_timestamp(),
    -- The last earlier payment that has been counted.
    filled_at timestamptz not null,
    filled_id text not null default ''
);

create unique index ix_counters_name on counters (name) where state <> 'deleted';

-- What each payment adds to each counter. The key is a hash, and so is the value of a distinct count.
create table counter_entries (
    key bigint not null,
    attempted_at timestamptz not null,
    value float8 not null,
    counter_id integer not null,
    payment_id text not null references decisions on delete cascade,
    primary key (payment_id, counter_id)
);

create index ix_counter_entries_key on counter_entries (counter_id, key, attempted_at) include (value);
