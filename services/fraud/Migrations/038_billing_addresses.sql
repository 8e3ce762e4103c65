create index concurrently if not exists ix_decisions_billing_address on decisions ((texts ->> 'billing_address'))
    where texts ->> 'shipping_address' is null
        and texts ->> 'billing_address' <> texts ->> 'normalized_billing_address';
