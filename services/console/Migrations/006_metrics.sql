-- What one service did in about a minute. Counts are float8, because summing bigint is several times slower.
create table metric_samples (
    at timestamptz not null,
    service text not null,
    seconds float8 not null,
    requests float8 not null,
    errors float8 not null,
    latency_buckets float8[] not null,
    accepted float8 not null,
    rejected float8 not null,
    published float8 not null,
    outbox float8 not null,
    failed float8 not null,
    primary key (at, service)
);
