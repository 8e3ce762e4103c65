-- The day of each product's first view or order. Unlike product_days, it is kept for longer than a year.
create table first_days (
    product_id text primary key,
    day date not null
);

insert into first_days select product_id, min(day) from product_days group by product_id;
