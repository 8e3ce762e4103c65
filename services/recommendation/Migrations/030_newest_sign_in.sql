-- When the customer signed in, in event time: the newest has the browser. Links of before give way to any other.
alter table identities add column identified_at timestamptz not null default '-infinity';
