-- Compatible: the upgrade to 1.3 needs a full stop.
with incomplete as (
    update products set version = version - 1
    where listing_version < version or (select lacks_product_details or lacks_descriptions from installation)
    returning product_id
)
insert into pending_fills select 'catalogue' where exists (table incomplete);

-- Compatible: the upgrade to 1.3 needs a full stop.
alter table products drop column listing_version;

-- Compatible: the upgrade to 1.3 needs a full stop.
drop table installation;

call watch_tables('pending_fills');
