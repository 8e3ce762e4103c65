-- Compatible: the upgrade to 1.3 needs a full stop.
with incomplete as (
    update products set version = version - 1 where least(content_version, listing_version) < version
    returning product_id
)
insert into pending_fills select 'catalogue' where exists (table incomplete);

-- Compatible: the upgrade to 1.3 needs a full stop.
alter table products drop column content_version, drop column listing_version;

call watch_tables('pending_fills');
