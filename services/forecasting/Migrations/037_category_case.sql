-- Category filters ignore case. The index also gives the planner statistics on this expression.
drop index ix_products_category;
create index ix_products_category on products ((upper(category) || ' / ') text_pattern_ops);
analyze products;
