-- Each customer's newest grant or withdrawal of the purpose "profiling".
create table profiling_consents (
    customer text primary key,
    granted boolean not null,
    at timestamptz not null
);

create index ix_profiling_consents_objections on profiling_consents (customer) where not granted;
