-- Every event of a customer changes the same rows: with room next to them, no index has to follow.
alter table customers set (fillfactor = 70);
alter table browsers set (fillfactor = 70);
alter table touched_products set (fillfactor = 70);
alter table active_hours set (fillfactor = 70);

-- Visits are most of all marks, and wait longer than others: what looks for the others twice a second passes them over.
drop index ix_changed_customers_others;
create index ix_changed_customers_others on changed_customers (customer_id) where imported_at is null and not visit;
create index ix_changed_customers_prompt on changed_customers (customer_id)
    where imported_at is null and not visit and (live or consent or by_clock);
