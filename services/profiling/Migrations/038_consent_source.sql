alter table consents add column source text;
