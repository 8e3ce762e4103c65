-- With the included columns, scoring reads visits from the indexes alone.
-- Compatible: it has the key of the index that it replaces.
create unique index concurrently if not exists ix_events_of_customer on events (customer_id, name, at, event_id)
    include (quantity, is_in_totals) where customer_id is not null;

-- Compatible: it has the key of the index that it replaces.
create unique index concurrently if not exists ix_events_of_browser on events (anonymous_id, name, at, event_id)
    include (quantity, is_in_totals) where anonymous_id is not null;

drop index concurrently if exists ix_events_customer;
drop index concurrently if exists ix_events_browser;
