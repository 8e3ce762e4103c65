-- Amounts are minor units of the base currency, and days are those of the shop's time zone.
-- A dimension without a value holds the empty string.

create table products (
    product_id text primary key,
    version bigint not null,
    name text not null,
    category text not null default '',
    brand text not null default '',
    -- The variant group, or the product's own id if it has none.
    group_id text not null,
    group_name text not null
);

-- The changes of each product's price, cost and availability. Null is unknown.
create table product_history (
    product_id text not null,
    version bigint not null,
    -- The versions up to this one changed none of these values.
    last_version bigint,
    changed_at timestamptz not null,
    price bigint,
    cost bigint,
    in_stock boolean,
    active boolean not null,
    primary key (product_id, version)
);

create index product_history_costs on product_history (product_id, changed_at, version) where cost is not null;

-- A product's cost at a time, or else its first cost. The function returns a table so that it is inlined.
create function catalogue_cost(product text, at timestamptz) returns table (cost bigint)
language sql stable parallel safe as $$
    select coalesce(
        (select cost from product_history where product_id = product and cost is not null and changed_at <= at
            order by changed_at desc, version desc limit 1),
        (select cost from product_history where product_id = product and cost is not null
            order by changed_at, version limit 1))
$$;

-- What is known about each order, as JSON. Its rows in sales and sale_lines are derived from it.
create table orders (
    order_key text collate "C" primary key,
    ledger text not null
);

create table customers (
    customer_id text primary key,
    segment text not null,
    assigned_at timestamptz not null
);

-- One row for each order, refund and cancellation, on the day on which it happened.
-- A refund or cancellation has the dimensions of its order. Net sales are gross - discounts - refunds.
create table sales (
    sale_id bigint generated always as identity primary key,
    occurred_at timestamptz not null,
    -- The time of the order, or of the refund if its order is unknown.
    ordered_at timestamptz,
    -- When ingestion first received an order; null if it was imported.
    received_at timestamptz,
    day date not null,
    gross bigint not null default 0,
    discounts bigint not null default 0,
    refunds bigint not null default 0,
    -- These are negative in a refund or cancellation.
    tax bigint not null default 0,
    shipping bigint not null default 0,
    total bigint not null default 0,
    units bigint not null default 0,
    -- The cost and the net sales of the lines whose cost is known.
    cost bigint not null default 0,
    costed_sales bigint not null default 0,
    costed_lines integer not null default 0,
    kind text not null check (kind in ('order', 'refund', 'cancellation')),
    order_id text,
    refund_id text,
    -- A guest's order named no customer, and belongs to the owner of its browser if there is one.
    guest boolean not null default false,
    customer_id text,
    anonymous_id text,
    -- The visit in which the order was placed.
    visit_id bigint,
    -- Erasure removes the ids and keeps the amounts.
    erased boolean not null default false,
    channel text not null default '',
    campaign text not null default '',
    landing_page text not null default '',
    country text not null default '',
    device text not null default '',
    customer_type text not null default '',
    coupon text not null default ''
);

create index sales_day on sales (day);
create index sales_order on sales (order_id);
create index sales_customer on sales (customer_id, occurred_at) where customer_id is not null;

-- A customer, or else a browser. No id contains a line break.
create function buyer_key(customer text, browser text) returns text
language sql immutable parallel safe
return coalesce(customer, E'\n' || browser);

-- The second condition also keeps other queries about orders from scanning the whole index.
create index sales_buyer
    on sales (buyer_key(customer_id, anonymous_id), customer_type, occurred_at, order_id collate "C")
    where kind = 'order' and customer_type <> '';

-- The lines add up to their sale exactly. A refund without any known product has one line with an empty product id.
create table sale_lines (
    sale_id bigint not null,
    gross bigint not null default 0,
    discounts bigint not null default 0,
    refunds bigint not null default 0,
    cost bigint,
    -- The time at which the catalogue's cost applies; null if the order's line has its own.
    costed_at timestamptz,
    units integer not null default 0,
    day date not null,
    kind text not null,
    product_id text not null,
    primary key (sale_id, product_id)
);

create index sale_lines_day on sale_lines (day);
create index sale_lines_catalogue_costs on sale_lines (product_id, costed_at) where costed_at is not null;
