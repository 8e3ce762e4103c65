create index concurrently if not exists ix_decisions_other_ids on decisions using gin (other_ids)
    with (fastupdate = off) where other_ids is not null;
create index concurrently if not exists ix_decisions_reporters on decisions (reporters) where reporters is not null;
create index concurrently if not exists ix_labels_alert_due on labels (position) where alert_due;
