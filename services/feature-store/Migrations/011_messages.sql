-- A rebuild reads history in pages of whole messages.
create index ix_shop_events_message_id on shop_events (message_id);
