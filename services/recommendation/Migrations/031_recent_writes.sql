-- Whose values were written to Redis in the last minutes: after a crash of Redis only those are made again. A row
-- without visitors is a position. Unlogged, as it may be lost: without its position, all lists are made again.
create unlogged table recent_writes (
    at timestamptz not null default clock_timestamp(),
    visitors text[],
    imported boolean not null default false
);
create index recent_writes_at on recent_writes (at);
