alter table consents
    add column source text,
    -- The earliest possible time of a grant whose time is uncertain.
    add column earliest_at timestamptz,
    -- Other services have yet to be told.
    add column unpublished boolean not null default false;

create index ix_consents_unpublished on consents (customer_id) where unpublished;

-- Withdrawals with an impossible time were logged under the year 1, and lost to any grant. They count from receipt.
update consents c set granted = false, at = lost.at, unpublished = true
from (
    select customer_id, consent ->> 'purpose' as purpose, max(received_at) as at
    from events, json_array_elements(body::json -> 'consents') as consent
    where kind = 'CustomerIdentified' and body like '%"0001-01-01T%'
        and consent ->> 'at' like '0001-%' and consent ->> 'granted' is distinct from 'true'
    group by 1, 2) lost
where c.customer_id = lost.customer_id and c.purpose = lost.purpose and c.at <= lost.at;

-- What is left under the year 1 is a grant, or no longer in the log.
update consents c
set at = coalesce((select changed_at from customers where customer_id = c.customer_id), now()),
    earliest_at = case when granted then timestamptz 'epoch' end,
    unpublished = true
where at < 'epoch';

-- Recommendation and the feature store did not keep this purpose. They need grants too, or an older objection that
-- arrives late would win there.
update consents set unpublished = true where purpose = 'profiling';
