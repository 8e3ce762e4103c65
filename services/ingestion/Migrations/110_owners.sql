-- Whose an event is, for exports and erasures. A hash is smaller than the id, and cheaper to add for each event.
create index ix_events_owner on events (hashtext(coalesce(customer_id, anonymous_id)));
create index ix_rejections_owner on rejections (hashtext(coalesce(customer_id, anonymous_id)));
