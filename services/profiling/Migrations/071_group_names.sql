alter table products add column group_name text;
