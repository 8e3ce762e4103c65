-- The payment search finds allowed payments by their order too.
drop index ix_decisions_order_id;
create index ix_decisions_order_id on decisions (order_id) where order_id is not null;
