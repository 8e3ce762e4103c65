-- Pages of these lists, in their order.
create index ix_corrections_made_at on corrections (made_at desc, correction_id);
create index ix_events_first_day on events (first_day, event_id);
create index ix_promotions_first_day on promotions (first_day, promotion_id);

-- Each run looks for the forecasts that are yet to be compared.
create index ix_forecast_records_waiting on forecast_records (origin) where sold is null;

-- Proposals ask whether the shop ever told of a delivery, and whether what is bought once has been bought.
create index ix_purchase_orders_received on purchase_orders (received_at) where received_quantity > 0;
create index ix_purchase_orders_product_id on purchase_orders (product_id, placed_at);

-- The few open orders, in the order of their list.
create index ix_purchase_orders_open_placed_at on purchase_orders (placed_at desc, order_id)
    where cancelled_at is null and received_quantity < quantity;
