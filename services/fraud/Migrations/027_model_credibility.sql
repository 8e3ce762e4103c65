-- Null if the model counted in full.
alter table decisions add column model_credibility float8;
