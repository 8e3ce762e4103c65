-- The sales that lower the stock, from when it was reported.
create index ix_order_lines_live on order_lines (product_id, placed_at) where imported_at is null;
