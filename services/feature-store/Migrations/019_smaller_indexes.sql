-- Only payments are looked up by device or address. Browsers and sessions are read whole, and without the time their
-- events share index entries.

-- Compatible: a partitioned table has no concurrent build, and events wait in their queues meanwhile.
create index ix_shop_events_device on shop_events (device) where kind = 'PaymentAttempted';

-- Compatible: a partitioned table has no concurrent build, and events wait in their queues meanwhile.
create index ix_shop_events_ip on shop_events (ip) where kind = 'PaymentAttempted';

-- Compatible: a partitioned table has no concurrent build, and events wait in their queues meanwhile.
create index ix_shop_events_anonymous on shop_events (anonymous) where anonymous is not null;

-- Compatible: a partitioned table has no concurrent build, and events wait in their queues meanwhile.
create index ix_shop_events_session on shop_events (session) where session is not null;

-- Compatible: the previous release gets the same results, although its erasures take longer.
drop index ix_shop_events_device_at, ix_shop_events_ip_at, ix_shop_events_anonymous_at, ix_shop_events_session_at;
