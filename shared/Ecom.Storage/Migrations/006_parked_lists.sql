-- After a storm of failures the table is long: pages by state or queue, and the inbox's pruning, must not read it all.
create index ix_parked_messages_waiting on parked_messages (position) where state = 'parked';
create index ix_parked_messages_handled on parked_messages (state, position) where state <> 'parked';
create index ix_parked_messages_queue on parked_messages (queue, position);
create index ix_parked_messages_message_id on parked_messages (message_id);
