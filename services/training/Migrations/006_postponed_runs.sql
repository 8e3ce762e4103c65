-- A retraining that is asked for too soon after the last one waits until then.
alter table runs add column not_before timestamptz;
