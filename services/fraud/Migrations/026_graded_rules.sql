-- A graded rule has the weight 0, so the previous release applies only its action, and skips it if it has none.
alter table rules add column points text;
alter table rules add column evidence_group text;
