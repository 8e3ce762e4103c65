create index concurrently if not exists ix_rejections_email on rejections
    (substring(payload from '"email": *"sealed:([0-9a-f]{32})')) where customer_id is null;
create index concurrently if not exists ix_connector_objects_order on connector_objects (value)
    where key like 'order:%';
create index concurrently if not exists ix_buyer_emails_earlier on buyer_emails (email_hash)
    where customer_id is null and is_guest and order_id is not null;
