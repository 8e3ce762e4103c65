create index concurrently if not exists ix_order_lines_tax on order_lines (product_id, tax_stated, placed_at)
    where tax_rate is not null;
