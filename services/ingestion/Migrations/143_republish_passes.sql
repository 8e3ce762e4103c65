-- The position at which the second pass over the log starts. It is null once that pass has begun.
alter table restore_state add column second_pass_position bigint;
