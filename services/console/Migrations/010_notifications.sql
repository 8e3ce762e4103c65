-- The incoming webhook of a chat. Its URL is a secret, and is encrypted.
create table chat_channels (
    name text primary key,
    host text not null,
    url bytea not null
);

-- A topic that a person or a channel gets, with the incidents that they have been told of.
create table subscriptions (
    id uuid primary key default gen_random_uuid(),
    email text references people on delete cascade,
    channel text references chat_channels on delete cascade,
    topic text not null,
    incidents jsonb not null default '{}',
    checked_at timestamptz,
    unique (email, topic),
    unique (channel, topic),
    check ((email is null) <> (channel is null))
);

-- The outbox. The content is encrypted because it can hold a password link, and is removed when the message is finished.
create table notifications (
    id uuid primary key,
    email text references people on delete cascade,
    channel text references chat_channels on delete cascade,
    kind text not null,
    subject text not null,
    content bytea,
    state text not null default 'pending' check (state in ('pending', 'sent', 'failed', 'withdrawn')),
    attempts integer not null default 0,
    error text,
    created_at timestamptz not null,
    next_at timestamptz not null,
    attempted_at timestamptz,
    check ((email is null) <> (channel is null))
);

create index ix_notifications_due on notifications (next_at) where state = 'pending';
create index ix_notifications_created_at on notifications (created_at);
create index ix_notifications_attempted_at on notifications (attempted_at);

-- The addresses that were entered under "Forgot your password?" in the last hour, with or without an account.
create table password_requests (
    email text primary key,
    requested_at timestamptz not null,
    handled boolean not null default false
);

-- A restore must not send these again.
comment on table notifications is 'ecom:omit-from-backup';
comment on table password_requests is 'ecom:omit-from-backup';
