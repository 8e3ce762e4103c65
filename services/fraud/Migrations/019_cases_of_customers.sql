-- An erasure finds a customer's cases, closed ones too, by the start of their key.
create index ix_cases_key_start on cases (dedup_base collate "C");
