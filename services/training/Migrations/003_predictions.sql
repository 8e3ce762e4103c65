-- What the models of a run were predicted to take, before anything was fitted.
alter table runs add column predictions jsonb;
