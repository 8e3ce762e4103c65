-- Compatible: the upgrade to 1.3 needs a full stop.
insert into pending_conversions select 'order-entries' where exists (select from orders);
