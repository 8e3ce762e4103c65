create index concurrently if not exists ix_labels_disputes on labels (payment_id) where source = 'dispute';
