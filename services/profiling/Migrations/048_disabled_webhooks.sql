-- Deliveries wait while their webhook is disabled (410 Gone) or paused (Retry-After).
alter table webhooks
    add column disabled_at timestamptz,
    add column disabled_reason text,
    add column paused_until timestamptz;
