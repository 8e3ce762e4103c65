-- Versions without a protocol were not measured by a replay.
alter table versions add column replay jsonb, add column protocol text;
