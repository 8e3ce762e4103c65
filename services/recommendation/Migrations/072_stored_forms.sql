-- Without the time of a view, the last event was a view if it was nothing else.
-- Compatible: the upgrade to 1.3 needs a full stop.
update visitor_products set viewed_at = last_at
where viewed_at is null and not bought and not wished and wished_at is null
    and last_at > coalesce(greatest(cart_at, rated_at), '-infinity');

-- Compatible: the upgrade to 1.3 needs a full stop.
update products set added_at = coalesce(added_at, 'epoch'), received_at = coalesce(received_at, 'epoch')
where active and (added_at is null or received_at is null);
