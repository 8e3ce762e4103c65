-- Imported stock raises reorder proposals like any other.
alter table products drop stock_live;
