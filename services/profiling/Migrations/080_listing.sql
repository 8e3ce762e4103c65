-- Whether shoppers can find the product, and the price that its page shows.
alter table products add column is_listed boolean not null default true, add column display_price bigint;

-- Compatible: every release can read the log again, and ends the fill after a stage that it does not know.
insert into log_fill (stage) select 'only-products' where exists (select from products)
on conflict (only_row) do update set cursor = null, resume_at = null,
    stage = case when log_fill.stage = 'only-products' then log_fill.stage else 'products' end;

-- Compatible: the index is empty, so changes of products wait only for one scan.
create index ix_products_unlisted on products (product_id) where not is_listed;
