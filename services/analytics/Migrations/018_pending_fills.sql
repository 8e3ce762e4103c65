-- Compatible: the upgrade to 1.3 needs a full stop.
insert into pending_fills select 'sales-channels', cursor from sales_channel_fill;

-- Compatible: the upgrade to 1.3 needs a full stop.
drop table sales_channel_fill;

call watch_tables('pending_fills');
