-- Messages of an imported history, until they are taken in by the time of their events. at_ms is that of the earliest
-- event that is still to come. Bodies are read about once: compressing them would only cost time.
create table imported_messages (
    position bigint generated always as identity primary key,
    at_ms bigint not null,
    message_id uuid not null,
    queue text not null,
    type text not null,
    body bytea not null,
    received_at timestamptz not null default now()
);

alter table imported_messages alter column body set storage external;
create index ix_imported_messages_at on imported_messages (at_ms, message_id, position);
create index ix_imported_messages_payments on imported_messages (at_ms, message_id, position)
    where type = 'Ecom.Contracts.Payments.PaymentAttempted';
