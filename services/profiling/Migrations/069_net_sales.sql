-- These come from the order's ledger, and are null in the rows of earlier releases.
-- Compatible: "select o.*" occurs only inside a statement that then names its columns.
alter table orders add column net_amounts bigint[];

alter table refunds add column net_sales bigint;

alter table campaign_members add column net_sales numeric;

-- The net sales that remain of an order after its refunds and disputes took back an amount.
-- The part of that amount without a ledger is taken back in proportion.
create function kept_net_sales(id text, taken_back numeric) returns numeric
language sql stable parallel safe strict as $$
    select greatest(0, round(
        coalesce(net_sales, spent) * (1 - greatest(0, taken_back - known.amount) / greatest(spent, 1)) - known.net))
    from orders, lateral (
        select coalesce(sum(amount), 0) as amount, coalesce(sum(r.net_sales), 0) as net
        from refunds r where r.order_id = id and r.net_sales is not null) known
    where order_id = id
$$;
