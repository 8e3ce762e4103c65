create index ix_events_changed_order on events (subject) where kind = 'OrderChanged';
