-- Grants that were copied without a date of their own got the time of their record, and so ended withdrawals. In the
-- log, these are:
--  * grants of imports and connectors that have exactly the time of their event,
--  * grants of Brevo, which states only when a contact was created, and
--  * grants with which a mail tool took back its own withdrawal a millisecond later.
-- A dated grant that looks the same is treated the same, because a withdrawal wins in doubt.
-- Compatible: it corrects rows, which every release reads and publishes in the same way.
with logged as materialized (
    select customer_id, client, message_id, occurred_at, backfill, consent ->> 'purpose' as purpose,
        consent ->> 'granted' is not distinct from 'true' as granted, (consent ->> 'at')::timestamptz as at,
        consent ->> 'source' as source
    from events, json_array_elements(body::json -> 'consents') as consent
    where kind = 'CustomerIdentified' and body like '%"consents":[{%'
), withdrawals as (
    select distinct on (customer_id, purpose) customer_id, purpose, at, source, client
    from logged
    where not granted and coalesce(source, '') not like '%: not subscribed'
    order by customer_id, purpose, at desc
), grants as (
    select customer_id, purpose, g.at,
        coalesce(
            g.client = 'destinations'
                and (g.source = 'brevo' or g.source = w.source and g.at = w.at + interval '1 millisecond')
            -- A connector that reports a subscription after its own withdrawal has seen the state change.
            or g.at = g.occurred_at and g.message_id ~ '-[0-9a-f]{16}$'
                and coalesce(starts_with(g.message_id, g.source || '-'), g.backfill)
                and not (g.client like 'connector-%' and g.client is not distinct from w.client),
            false) as is_copied
    from logged g left join withdrawals w using (customer_id, purpose)
    -- Ingestion's own messages only repeat a grant, as after a merge.
    where g.granted and g.client <> 'ingestion'
), doubtful as (
    select customer_id, purpose, w.source, own_at, coalesce(w.at >= own_at and w.at < copied_at, false) as is_withdrawn
    from (
        select customer_id, purpose, max(at) filter (where is_copied) as copied_at,
            coalesce(max(at) filter (where not is_copied), 'epoch') as own_at
        from grants group by 1, 2) latest
    left join withdrawals w using (customer_id, purpose)
    where copied_at > own_at
)
-- The time stays, because a withdrawal at the time of a grant wins in every service.
update consents c
set granted = not is_withdrawn, unpublished = unpublished or is_withdrawn,
    source = case when is_withdrawn then d.source else c.source end,
    earliest_at = case when not is_withdrawn then own_at end
from doubtful d
where (c.customer_id, c.purpose) = (d.customer_id, d.purpose) and c.granted;
