-- The newest report of each service about each id of a pending erasure.
alter table privacy_requests add column reports jsonb not null default '{}';

-- The services report on a pending erasure when it is sent again.
-- Compatible: pending requests are few, and the previous release at most sends one again earlier.
update privacy_requests set sent_at = 'epoch' where state = 'pending';
