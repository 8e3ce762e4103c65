-- The event that a message repeated under another message id. The message keeps its event_id, which dates the key.
alter table message_keys add column if not exists original_id uuid;
