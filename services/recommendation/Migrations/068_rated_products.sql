create index concurrently if not exists ix_visitor_products_rated on visitor_products (product_id)
    where rating is not null;
