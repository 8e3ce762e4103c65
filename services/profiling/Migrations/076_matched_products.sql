-- What a mail shows of a product.
alter table products add column url text, add column image_url text, add column is_active boolean not null default true;

-- Compatible: every release can read the log again, and ends the fill after a stage that it does not know.
insert into log_fill (stage) select 'only-products' where exists (select from products)
on conflict (only_row) do update set stage = 'products', cursor = null, resume_at = null;

-- The units of a product in an order that were not returned. Nothing is kept of an order that was refunded in full.
create function kept_quantity(id text, product text) returns bigint
language sql stable parallel safe strict as $$
    select case when refunded.amount >= nullif(o.spent, 0) then 0 else greatest(0, ordered.units - returned.units) end
    from orders o,
    lateral (select sum(amount) as amount from refunds where order_id = id) refunded,
    lateral (
        select sum(coalesce(units, 1)) as units from unnest(o.products, o.quantities) as line (product_id, units)
        where product_id = product) ordered,
    lateral (
        select coalesce(sum(coalesce(units, 1)), 0) as units
        from refunds r, unnest(r.products, r.quantities) as line (product_id, units)
        where r.order_id = id and product_id = product) returned
    where o.order_id = id
$$;

-- Compatible: it starts a pass over all replenishments, which every release can run.
update audience_calendar set replenished_after = '';
