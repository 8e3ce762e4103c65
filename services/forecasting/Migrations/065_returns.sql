-- The goods of each refund that counts. A refund without an order has the order id "refund:" and its own id.
create table return_lines (
    order_id text not null,
    refund_id text not null,
    product_id text not null,
    returned_at timestamptz not null,
    -- The ledger counts only the units that the order has left.
    units int not null,
    stated_units int not null,
    restocked boolean,
    imported boolean not null,
    primary key (order_id, refund_id, product_id)
);

create index ix_return_lines_product_id on return_lines (product_id, returned_at);

-- Unlike changed_orders, this also covers unknown orders, and nothing that an earlier release has consumed.
create table return_versions (
    order_id text primary key,
    version int not null
);

-- The same lines with bundles replaced by their parts, as in demand_lines.
create view returned_goods as
select order_id, product_id, returned_at, units::bigint, stated_units::bigint, restocked, imported
from return_lines
where product_id not in (select bundle_id from bundle_parts)
union all
select order_id, parts.product_id, returned_at, units::bigint * quantity, stated_units::bigint * quantity, restocked,
       imported
from bundle_parts as parts
join return_lines on return_lines.product_id = parts.bundle_id;

-- Its one row counts the changes of return_lines, and tracks the reading of earlier refunds from ingestion's log.
create table return_state (
    changes bigint not null,
    fill_passes int not null,
    fill_cursor text,
    fill_resumes_at timestamptz
);

insert into return_state (changes, fill_passes) select 0, case when exists (select from order_lines) then 2 else 0 end;

-- What was learnt from the sales and returns up to the origin.
create table return_estimates (
    product_id text primary key,
    origin date not null,
    rate double precision not null,
    rate_variance double precision not null,
    resale_share double precision not null,
    delay_days double precision not null,
    shares double precision[] not null,
    due double precision[] not null,
    sold bigint not null,
    returned bigint not null,
    assumed bigint not null,
    excess bigint not null
);

-- Compatible: only this release writes the table.
create trigger mark_projection_stale after insert or update or delete on return_estimates for each row
execute function mark_projection_stale();

alter table stock_summaries add column net_per_day double precision;

alter table proposal_projections
    add column expected_demand int,
    add column expected_returns int,
    add column order_on date,
    add column revised_on date;

-- Goods that customers returned between two reports are no delivery.
-- Compatible: the view keeps its columns.
create or replace view reported_deliveries as
with delivered as not materialized (
    select increase_id, product_id, reported_at,
           units + (
               select coalesce(sum(line.units), 0) from demand_lines as line
               where line.product_id = stock_increases.product_id and imported_at is not null
                 and day between previous_at::date - 1 and reported_at::date + 1
                 and placed_at > previous_at and placed_at <= reported_at) - (
               select coalesce(sum(back.units), 0)::bigint from returned_goods as back
               where back.product_id = stock_increases.product_id and restocked is not false
                 and returned_at > previous_at and returned_at <= reported_at) as units
    from stock_increases
)
select increase_id, product_id, reported_at,
       units - (
           select coalesce(sum(listed.units), 0) from listed_receipts as listed
           where listed.product_id = delivered.product_id and listed_at >= delivered.reported_at - interval '1 day'
             and delivered.increase_id = (
                 select other.increase_id from delivered as other
                 where other.product_id = listed.product_id and 2 * other.units >= listed.units
                   and other.reported_at <= listed_at + interval '1 day'
                 order by abs(extract(epoch from other.reported_at - listed_at)), other.increase_id
                 limit 1)) as units
from delivered;
