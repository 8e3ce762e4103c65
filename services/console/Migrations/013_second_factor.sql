-- The authenticator's key is encrypted, and the recovery codes are keyed hashes.
alter table people add column authenticator_key bytea;
alter table people add column recovery_codes text[] not null default '{}';

-- Whether the person gave a code for this session.
alter table sessions add column has_second_factor boolean not null default false;

-- The primary key lets each code work once. A used recovery code does not expire.
create table used_codes (
    email text not null references people on delete cascade,
    code_hash text not null,
    expires_at timestamptz,
    primary key (email, code_hash)
);

-- There is at most one row.
create table sign_in_policy (
    id boolean primary key default true check (id),
    require_second_factor boolean not null
);
