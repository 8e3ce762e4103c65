-- A person has a password hash after accepting an invitation, or an external id from single sign-on.
create table people (
    email text primary key,
    roles text[] not null,
    disabled boolean not null default false,
    password_hash text,
    external_id text unique,
    failed_attempts integer not null default 0,
    locked_until timestamptz,
    last_sign_in_at timestamptz
);

-- A link sets a person's password, or signs in with a key's rights. Only the hash of its token is stored.
create table one_time_links (
    token_hash bytea primary key,
    email text unique references people on delete cascade,
    key_hash bytea,
    expires_at timestamptz not null,
    used boolean not null default false,
    check ((email is null) <> (key_hash is null))
);

-- One row for each signed-in browser. Activity moves expires_at, but never beyond max_expires_at.
create table sessions (
    id uuid primary key,
    cookie_id uuid not null,
    email text references people on delete cascade,
    key_hash bytea,
    expires_at timestamptz not null,
    max_expires_at timestamptz not null,
    check ((email is null) <> (key_hash is null))
);

create index ix_sessions_email on sessions (email);
create index ix_sessions_expires_at on sessions (expires_at);

-- The keys with which ASP.NET Core protects cookies and forms.
create table data_protection_keys (
    name text primary key,
    xml text not null
);
