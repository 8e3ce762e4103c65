-- The decision was made while Redis was unavailable, so the features of earlier events are unknown.
alter table decisions add column without_history boolean not null default false;

-- The payment could not be counted when it was decided. Until it is, the online state is incomplete.
alter table uncounted add column deferred boolean not null default false;

-- Compatible: the table holds only payments in flight, so the index is built at once.
create index ix_uncounted_deferred on uncounted (payment_id) where deferred;
