alter table rejections add column discarded_at timestamptz;

-- The events that still need a decision.
create index ix_rejections_open on rejections (position)
    where not line and replayed_at is null and discarded_at is null;
