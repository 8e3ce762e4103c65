-- A migration lists here what must be read again from ingestion. The cursor is that of the next page.
create table pending_fills (name text primary key, cursor text);
