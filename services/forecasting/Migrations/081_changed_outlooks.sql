create index concurrently if not exists ix_outlooks_changed on outlooks (product_id) where change_warning is not null;
