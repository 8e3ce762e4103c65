-- The service keeps this row equal to the shop's settings. A minor unit is, for example, 0.01.
create table shop_currency (currency text, minor_unit numeric);
insert into shop_currency default values;
analyze shop_currency;

-- These views are a public interface. They contain no id of a customer, a browser or an order.
create view bi_sales as
select sale_id, kind, day, occurred_at, currency,
    gross * minor_unit as gross_sales,
    discounts * minor_unit as discounts,
    refunds * minor_unit as refunds,
    (gross - discounts - refunds) * minor_unit as net_sales,
    tax * minor_unit as tax,
    shipping * minor_unit as shipping,
    total * minor_unit as total_sales,
    case when costed_lines <> 0 then (costed_sales - cost) * minor_unit end as margin,
    costed_sales * minor_unit as costed_sales,
    units, channel, campaign, coupon, landing_page, country, device, customer_type,
    case when s.erased then '(erased)' else coalesce(segment, '') end as segment
from sales s left join customers using (customer_id) cross join shop_currency;

create view bi_sale_lines as
select sale_id, kind, day, product_id, currency,
    gross * minor_unit as gross_sales,
    discounts * minor_unit as discounts,
    refunds * minor_unit as refunds,
    (gross - discounts - refunds) * minor_unit as net_sales,
    (gross - discounts - refunds - cost) * minor_unit as margin,
    units
from sale_lines cross join shop_currency;

create view bi_products as
select product_id, name, group_id, group_name, category, brand from products;

create view bi_visits as
select day, channel, campaign, landing_page, country, device,
    count(*) as visits,
    count(*) filter (where step >= 1) as product_visits,
    count(*) filter (where step >= 2) as cart_visits,
    count(*) filter (where step >= 3) as checkout_visits,
    count(*) filter (where step >= 4) as order_visits
from visits
group by day, channel, campaign, landing_page, country, device;

-- Only a role that may use this schema can reach them, so granting that gives access to the views and nothing else.
grant select on bi_sales, bi_sale_lines, bi_products, bi_visits to public;
