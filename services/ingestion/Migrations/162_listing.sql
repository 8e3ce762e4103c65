-- Whether shoppers can find a product: a person's choice, else what its sender states, else no inference against it.
-- listing_version is the version that was last published with these facts. Earlier releases leave it behind.
alter table products
    add column listed_choice boolean,
    add column listed boolean,
    add column inference text,
    add column listing_version bigint not null default 0,
    add column is_from_orders boolean not null default false,
    add column requires_shipping boolean,
    add column backorders_allowed boolean not null default false,
    add column display_price_minor bigint;

-- Compatible: it fills a new column.
update products p set is_from_orders = true
from derived_products d where d.product_id = p.product_id and d.event_id = p.event_id and not p.is_undone;

-- Versions 1.0 and 1.1 kept no such record. They sent these products as history, dated by the last order.
-- Compatible: it fills a new column.
update products p set is_from_orders = true
from events e
where e.kind = 'ProductChanged' and e.event_id = p.event_id and e.client = 'importer' and e.backfill
    and e.occurred_at < e.received_at and not p.is_undone
    and num_nonnulls(p.stock, p.cost_minor, p.attributes, p.group_id, p.url, p.image_url, p.description) = 0;

-- Connectors have kept the newest version of each product. A variation of WooCommerce is hidden with its parent.
-- Compatible: it fills new columns.
with known as materialized (
    select connector_id, key, value::json -> 'Json' as body, value::json -> 'ProductIds' as ids
    from connector_objects where key like 'product:%' and strpos(value, '\u0000') = 0
), stated as (
    select json_array_elements_text(own.ids) as product_id,
        coalesce(parent.body, own.body) ->> 'catalog_visibility' in ('hidden', 'search')
            or coalesce(parent.body, own.body) ->> 'post_password' <> ''
            or json_typeof(own.body -> 'published_at') = 'null' as is_hidden,
        own.body ->> 'backorders_allowed' = 'true' as backorders_allowed
    from known own
    left join known parent
        on parent.connector_id = own.connector_id and parent.key = 'product:' || (own.body ->> 'parent_id')
)
update products p
set listed = case when is_hidden then false end, backorders_allowed = s.backorders_allowed is true
from stated s where s.product_id = p.product_id and (is_hidden or s.backorders_allowed);

-- Compatible: in every release, the next pull then reads the whole catalogue. This one asks for more fields.
update connectors set pull = pull - 'NextFullAt';
