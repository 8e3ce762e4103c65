-- A visit ends after 30 minutes without an event, and counts on the day on which it started.
create table visits (
    visit_id bigint generated always as identity primary key,
    started_at timestamptz not null,
    ended_at timestamptz not null,
    -- The times of the events that gave the customer, the channel and the landing page. An earlier event replaces them.
    customer_at timestamptz,
    channel_at timestamptz,
    landing_page_at timestamptz,
    day date not null,
    -- The furthest step: 0 visit, 1 product, 2 cart, 3 checkout, 4 order.
    step smallint not null default 0,
    -- The step without orders, which a late event can move to another visit.
    browsing_step smallint not null default 0,
    searched boolean not null default false,
    erased boolean not null default false,
    -- Only set if an event named the customer. See customer_visits.
    customer_id text,
    anonymous_id text,
    channel text not null default 'direct',
    campaign text not null default '',
    landing_page text not null default '',
    country text not null default '',
    device text not null default '',
    -- The recommendation responses that were clicked.
    recommendation_ids text[] not null default '{}',
    -- When products were opened, which tells whether a search had a click.
    click_times timestamptz[] not null default '{}'
) with (fillfactor = 85);

-- No index contains ended_at, so extending a visit writes to none.
create index visits_day on visits (day);
create index visits_browser on visits (anonymous_id, started_at) where anonymous_id is not null;
create index visits_customer on visits (customer_id, started_at) where customer_id is not null;
create index visits_without_browser on visits (customer_id, started_at)
    where customer_id is not null and anonymous_id is null;

-- The visits that name a customer, and the anonymous visits that the customer owns.
create function customer_visits(customer text) returns setof visits
language sql stable parallel safe as $$
    select * from visits where customer_id = customer
    union all
    select * from visits
    where anonymous_id = any(array(select distinct anonymous_id from sign_ins where customer_id = customer))
        and case when customer_id is null then browser_owner(anonymous_id, started_at) = customer end
$$;

-- What the order itself says about its origin.
alter table sales
    add column own_channel text not null default '',
    add column own_campaign text not null default '',
    add column own_device text not null default '';

create index sales_by_browser on sales (anonymous_id, occurred_at) where anonymous_id is not null;
create index sales_by_visit on sales (visit_id) where visit_id is not null;

-- A search has the dimensions of its visit.
create table searches (
    search_id bigint generated always as identity primary key,
    visit_id bigint,
    searched_at timestamptz not null,
    sales bigint not null default 0,
    orders integer not null default 0,
    day date not null,
    -- Null is unknown.
    results integer,
    clicked boolean not null default false,
    term text collate "C" not null,
    customer_id text,
    anonymous_id text,
    channel text not null default '',
    campaign text not null default '',
    landing_page text not null default '',
    country text not null default '',
    device text not null default ''
) with (fillfactor = 85);

create index searches_day on searches (day);
create index searches_visit on searches (visit_id) where visit_id is not null;
create index searches_customer on searches (customer_id) where customer_id is not null;

-- The sums of all searches (empty dimension), and of those of each channel, country and device.
create table monthly_searches (
    sales bigint not null,
    searches integer not null,
    without_results integer not null,
    unknown_results integer not null,
    without_clicks integer not null,
    orders integer not null,
    month date not null,
    dimension text collate "C" not null,
    value text collate "C" not null,
    term text collate "C" not null,
    primary key (dimension, value, month, term)
) with (fillfactor = 85);

create function sum_searches() returns trigger language plpgsql set search_path from current as $$
declare
    added searches[];
    removed searches[];
    emptied tid[];
begin
    if tg_op <> 'DELETE' then added := array(select n::searches from new_rows n); end if;
    if tg_op <> 'INSERT' then removed := array(select o::searches from old_rows o); end if;
    with changed as (
        insert into monthly_searches as m
        select sum(sign * sales) as sales, sum(sign) as searches,
            sum(sign * (results is not distinct from 0)::int) as without_results,
            sum(sign * (results is null)::int) as unknown_results,
            sum(sign * (results is distinct from 0 and not clicked)::int) as without_clicks,
            sum(sign * orders) as orders, date_trunc('month', day::timestamp)::date as month, dimension, value, term
        from (select 1 as sign, * from unnest(added) union all select -1, * from unnest(removed)) s,
            lateral (values ('', ''), ('channel', channel), ('country', country), ('device', device))
                d (dimension, value)
        group by month, dimension, value, term
        on conflict (dimension, value, month, term) do update
        set sales = m.sales + excluded.sales, searches = m.searches + excluded.searches,
            without_results = m.without_results + excluded.without_results,
            unknown_results = m.unknown_results + excluded.unknown_results,
            without_clicks = m.without_clicks + excluded.without_clicks, orders = m.orders + excluded.orders
        returning ctid, m.searches
    )
    select array_agg(ctid) into emptied from changed where searches = 0;
    if emptied is not null then delete from monthly_searches where ctid = any(emptied); end if;
    return null;
end
$$;

create trigger searches_inserted after insert on searches
    referencing new table as new_rows for each statement execute function sum_searches();
create trigger searches_updated after update on searches
    referencing old table as old_rows new table as new_rows for each statement execute function sum_searches();
create trigger searches_deleted after delete on searches
    referencing old table as old_rows for each statement execute function sum_searches();

-- One row for each batch of events. They are added to the sums together, which saves an update for most views.
create table new_product_views (
    batch_id bigint generated always as identity primary key,
    days date[] not null,
    product_ids text[] not null,
    views integer[] not null,
    carts integer[] not null
);

create table daily_product_views (
    day date not null,
    views integer not null,
    carts integer not null,
    product_id text not null,
    primary key (day, product_id)
) with (fillfactor = 85);

create table monthly_product_views (
    month date not null,
    views integer not null,
    carts integer not null,
    product_id text not null,
    primary key (month, product_id)
) with (fillfactor = 85);
