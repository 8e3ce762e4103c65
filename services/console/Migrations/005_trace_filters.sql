-- Failed and slow spans are rare, so these indexes stay small.
create index ix_spans_failed on spans (started_at desc) where status = 2;
create index ix_spans_slow on spans (started_at desc, duration_us) where duration_us >= 100000;
