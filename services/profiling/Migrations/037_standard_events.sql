-- Interactions are counted with the custom events. Of earlier ones, only these three kinds were stored.
insert into custom_events (owner, name, day, at, times)
select owner, name, (hour at time zone 'utc')::date, at, sum(times)
from active_hours
cross join lateral (
    values ('Product Viewed', views), ('Product Added', carts), ('Products Searched', searches)) as kind (name, times)
where times > 0
group by 1, 2, 3, 4
on conflict do nothing;

alter table cancelled_orders add column cancelled_at timestamptz;

-- Orders, cancellations and refunds as events. A row without a day does not count; "at" decides who owns an anonymous
-- one. Earlier cancellations and refunds have no time and count on the day of their order. There are no joins, because
-- audiences read this once for each customer with nested loops disabled.
create view order_events as
select customer_id, anonymous_id, 'Order Completed'::text as name, placed_at as at,
    case when (select true from cancelled_orders x where x.order_id = o.order_id) is null
        then (placed_at at time zone 'utc')::date end as day
from orders o
union all
select customer_id, anonymous_id, 'Order Cancelled'::text, placed_at,
    (select (coalesce(cancelled_at, placed_at) at time zone 'utc')::date
     from cancelled_orders x where x.order_id = o.order_id)
from orders o
union all
select customer_id, anonymous_id, 'Order Refunded'::text, ownership_time(r),
    (coalesce(refunded_at, (select placed_at from orders where order_id = r.order_id)) at time zone 'utc')::date
from refunds r;

-- Saved audiences that count events are filled again, without announcements.
update audiences set filled_at = null where retired_at is null and condition like '%events\_%';
