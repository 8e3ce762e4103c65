-- Whether the browser was ever linked to another customer. If not, all of its events are this customer's.
alter table customer_browsers add column shared boolean not null default false;

update customer_browsers set shared = true
where anonymous_id in (select anonymous_id from customer_browsers group by 1 having count(*) > 1);

-- Times of sign-ins were not stored. Ingestion publishes those of shared browsers again after its own upgrade.
insert into sign_ins (anonymous_id, at, customer_id)
select anonymous_id, '-infinity', customer_id from customer_browsers where not shared;

-- Whether an anonymous event of a browser belongs to the linked customer. Without a link the result is true.
create function owns(link customer_browsers, event_at timestamptz) returns boolean
language sql stable parallel safe
as 'select link.shared is not true or browser_owner(link.anonymous_id, event_at) = link.customer_id';

-- Rows of browsers keep their event time, because a late sign-in can change their owner. Rows of customers, and older
-- rows of browsers, are totals at 'epoch'.
alter table touched_products add column at timestamptz not null default 'epoch',
    drop constraint touched_products_pkey, add primary key (owner, product_id, at);
alter table active_hours add column at timestamptz not null default 'epoch',
    drop constraint active_hours_pkey, add primary key (owner, hour, at);
alter table custom_events add column at timestamptz not null default 'epoch',
    drop constraint custom_events_pkey, add primary key (owner, name, day, at);
alter table refunds add column refunded_at timestamptz;

create table browser_visits (
    anonymous_id text not null,
    at timestamptz not null,
    views bigint not null,
    carts bigint not null,
    primary key (anonymous_id, at)
);

-- Totals of shared browsers count at the end of their hour or day. Product interests have no time and no known owner.
delete from touched_products where owner in (select 'b:' || anonymous_id from customer_browsers where shared);

update active_hours set at = least(hour + interval '59:59.999', last_seen_at)
from browsers
where owner = 'b:' || anonymous_id and anonymous_id in (select anonymous_id from customer_browsers where shared);

update custom_events set at = least((day + time '23:59:59.999') at time zone 'utc', now())
where owner in (select 'b:' || anonymous_id from customer_browsers where shared);

insert into browser_visits (anonymous_id, at, views, carts)
select anonymous_id, at, sum(views), sum(carts)
from (
    select anonymous_id, last_seen_at as at, 0 as views, 0 as carts from browsers where last_seen_at is not null
    union all
    select anonymous_id, 'epoch', views, carts from browsers where views + carts > 0
    union all
    select substr(owner, 3), 'epoch', -views, -carts from active_hours where at > 'epoch'
    union all
    select substr(owner, 3), at, views, carts from active_hours where at > 'epoch'
) parts
group by anonymous_id, at;

-- A browser's row remains as the lock of its writers.
alter table browsers drop column last_seen_at, drop column views, drop column carts;

create or replace view customer_orders as
select customer_id, order_id, placed_at, spent, products, discounted
from (
    select customer_id, order_id, placed_at, spent, products, discounted from orders where customer_id is not null
    union all
    select b.customer_id, o.order_id, o.placed_at, o.spent, o.products, o.discounted
    from customer_browsers b join orders o on o.anonymous_id = b.anonymous_id and owns(b, o.placed_at)
) own
where not exists (select from cancelled_orders x where x.order_id = own.order_id);

-- The time that decides who owns an anonymous refund: that of its order, if it names one.
create function ownership_time(refund refunds) returns timestamptz
language sql stable parallel safe cost 10 as $$
    select case when refund.order_id is null then refund.refunded_at else (
        select placed_at from orders where order_id = refund.order_id and anonymous_id = refund.anonymous_id) end
$$;

create or replace view customer_refunds as
select customer_id, amount, order_id, products
from (
    select customer_id, order_id, amount, products from refunds where customer_id is not null
    union all
    select b.customer_id, r.order_id, r.amount, r.products
    from customer_browsers b join refunds r on r.anonymous_id = b.anonymous_id and owns(b, ownership_time(r))
) own
where not exists (select from cancelled_orders x where x.order_id = own.order_id);

insert into changed_customers (customer_id, live, visit)
select distinct customer_id, false, false from customer_browsers where shared;
