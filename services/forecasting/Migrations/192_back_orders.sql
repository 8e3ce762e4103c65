alter table products
    add column backorders_allowed boolean not null default false,
    add column is_add_on boolean not null default false;

-- Compatible: the upgrade to 1.3 needs a full stop.
with incomplete as (update products set version = version - 1 returning product_id)
insert into pending_fills select 'catalogue' where exists (table incomplete);
