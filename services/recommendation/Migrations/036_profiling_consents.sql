-- Each customer's newest grant or withdrawal of the purpose "profiling".
create table profiling_consents (
    customer_id text primary key,
    granted boolean not null,
    at timestamptz not null,
    updated_at timestamptz not null default now()
);

-- Replicas keep objections in memory, and read only what changed.
alter table identities add column updated_at timestamptz not null default '-infinity';
alter table identities alter column updated_at set default now();

create index ix_profiling_consents_updated_at on profiling_consents (updated_at);
create index ix_identities_updated_at on identities (updated_at);
