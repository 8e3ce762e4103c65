-- How often fraud has said that the orders to hold may have changed. The table has one row.
create table hold_signals (received bigint not null);
insert into hold_signals values (0);

call watch_tables('hold_signals');
