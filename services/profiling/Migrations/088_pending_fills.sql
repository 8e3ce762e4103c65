-- Compatible: the upgrade to 1.3 needs a full stop.
insert into pending_fills
select 'catalogue', null from log_fill where stage in ('products', 'only-products')
union all
select 'events', case when stage = 'events' then cursor end from log_fill where stage in ('products', 'events');

-- Compatible: the upgrade to 1.3 needs a full stop.
update products set version = version - 1 where exists (select from pending_fills where name = 'catalogue');

-- Compatible: the upgrade to 1.3 needs a full stop.
drop table log_fill;

call watch_tables('pending_fills');
