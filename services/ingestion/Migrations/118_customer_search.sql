-- Finds customers by the hash of an e-mail address. Cutting it out of the text is cheaper than parsing each payment.
create index ix_customers_email_hash on customers (email_hash) where email_hash is not null;
create index ix_events_payment_email on events (left(split_part(body, '"emailHash":"', 2), 32))
    where kind = 'PaymentAttempted';
