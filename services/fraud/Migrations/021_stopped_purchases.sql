create index ix_decisions_flagged on decisions (attempted_at) where decision <> 'Allow' and not backfill;
