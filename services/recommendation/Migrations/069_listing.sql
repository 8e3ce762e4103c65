-- An earlier release leaves listing_version behind, and these facts are then read from ingestion.
alter table products
    add column listed boolean not null default true,
    add column backorders_allowed boolean not null default false,
    add column display_price bigint,
    add column listing_version bigint not null default 0;

-- Compatible: changes of products wait only for one scan of the catalogue.
create index ix_products_without_listing on products (product_id) where listing_version < version;

-- Compatible: the arguments and the result keep their types.
create or replace function has_active_product(id text) returns boolean language sql stable
return coalesce((select active and listed from products where product_id = id), false)
    or coalesce((select bool_or(active and listed) from products where group_id = id), false);

-- The products of the page or the cart, which rules can depend on.
alter table answer_samples add column page text[] not null default '{}';
