-- The events of visitors who had already done the same with the product in that week. Popularity leaves them out.
alter table product_days
    add column repeat_orders int not null default 0,
    add column repeat_carts int not null default 0,
    add column repeat_views int not null default 0;
