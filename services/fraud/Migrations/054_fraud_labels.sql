create index concurrently if not exists ix_labels_frauds on labels (payment_id) where fraud;
