alter table supplier_details
    add column order_days text[],
    add column closed_periods jsonb;
