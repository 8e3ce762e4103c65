-- The payment that fills a pending list would have to move thousands of entries into the index while a checkout waits.
-- Compatible: it changes only when entries are written, and vacuum empties the existing list.
alter index ix_decisions_identifiers set (fastupdate = off);
