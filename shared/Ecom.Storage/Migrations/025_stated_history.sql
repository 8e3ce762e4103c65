-- Ingestion states whether history is arriving. In the other services, last_at is the time of its newest statement.
alter table arriving_history add column is_arriving boolean not null default false;
