create index concurrently if not exists ix_decisions_step_ups on decisions (attempted_at)
    where step_up or step_up_result is not null;
