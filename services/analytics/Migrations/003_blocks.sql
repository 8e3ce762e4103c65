-- The days whose blocks are out of date. The table has no unique key, so writers never wait for each other.
create table stale_days (
    marked_at timestamptz not null default now(),
    day date not null,
    source text not null
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 1000, vacuum_truncate = false);

-- The rows of each day, packed by column, so that a report reads only the columns that it needs. A block has the
-- columns of its source: sales, lines or visits. BlockColumn describes their format.
create table blocks (
    source text not null,
    day date not null,
    part integer not null,
    row_count integer not null,
    time bytea,
    sale bytea,
    customer bytea,
    product bytea,
    channel bytea,
    campaign bytea,
    coupon bytea,
    landing_page bytea,
    country bytea,
    device bytea,
    customer_type bytea,
    orders bytea,
    cancelled_orders bytea,
    gross_sales bytea,
    discounts bytea,
    discounted_sales bytea,
    refunds bytea,
    net_sales bytea,
    tax bytea,
    shipping bytea,
    total_sales bytea,
    units bytea,
    units_ordered bytea,
    units_returned bytea,
    margin bytea,
    costed_sales bytea,
    costed_lines bytea,
    visits bytea,
    product_visits bytea,
    cart_visits bytea,
    checkout_visits bytea,
    order_visits bytea,
    primary key (source, day, part)
);

-- Decompression would take longer than the rest of a report.
do $$
declare
    name text;
begin
    for name in select attname from pg_attribute where attrelid = 'blocks'::regclass and atttypid = 'bytea'::regtype
    loop
        execute format('alter table blocks alter %I set storage external', name);
    end loop;
end $$;

-- The arguments of the trigger are the sources that read its table.
create function mark_stale_days() returns trigger language plpgsql set search_path from current as $$
declare
    days date[];
begin
    case tg_op
        when 'INSERT' then days := array(select distinct day from new_rows);
        when 'UPDATE' then days := array(select day from old_rows union select day from new_rows);
        when 'DELETE' then days := array(select distinct day from old_rows);
        else days := array(select distinct day from blocks);
    end case;
    if days <> '{}' then
        insert into stale_days (day, source) select * from unnest(days) as day, unnest(tg_argv) as source;
    end if;
    return null;
end $$;

-- Each replica caches the customers' segments in buckets. The rows of a bucket change with each write to its customers.
create table segment_versions (
    version uuid not null default gen_random_uuid(),
    bucket integer not null
);

create function customer_bucket(customer_id text) returns integer language sql immutable parallel safe
return (hashtextextended(customer_id, 0) & 63)::integer;

create index customers_bucket on customers (customer_bucket(customer_id));

create function renew_segment_versions() returns trigger language plpgsql set search_path from current as $$
declare
    buckets integer[] := '{}';
begin
    if tg_op in ('INSERT', 'UPDATE') then buckets := array(select customer_bucket(customer_id) from new_rows); end if;
    if tg_op in ('UPDATE', 'DELETE') then
        buckets := buckets || array(select customer_bucket(customer_id) from old_rows);
    end if;
    if tg_op = 'TRUNCATE' then buckets := array(select bucket from segment_versions); end if;
    if buckets <> '{}' then
        delete from segment_versions
        where ctid = any(array(select ctid from segment_versions where bucket = any(buckets) for update skip locked));
        insert into segment_versions (bucket) select distinct unnest(buckets);
    end if;
    return null;
end $$;

do $$
declare
    statement text;
begin
    for statement in
        select format(
            'create trigger mark_%1$s after %1$s on %2$I %3$s execute function %4$s',
            operation, name, transition, handler)
        from (values
                ('sales', 'mark_stale_days(sales, lines)'),
                ('sale_lines', 'mark_stale_days(lines)'),
                ('visits', 'mark_stale_days(visits)'),
                ('customers', 'renew_segment_versions()')) tables (name, handler),
            (values
                ('insert', 'referencing new table as new_rows'),
                ('update', 'referencing old table as old_rows new table as new_rows'),
                ('delete', 'referencing old table as old_rows'),
                ('truncate', '')) operations (operation, transition)
    loop
        execute statement;
    end loop;
end $$;
