create index concurrently if not exists ix_decisions_identifiers
    on decisions using gin (payment_identifiers(card_hash, device_id, texts)) with (gin_pending_list_limit = 512);
create index concurrently if not exists ix_cases_closed_at on cases (closed_at) where closed_at is not null;
create index concurrently if not exists ix_cases_merged_into on cases (merged_into) where merged_into is not null;
