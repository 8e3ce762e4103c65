-- The keys that were created through the API, and the changes made there to keys of the key file.
create table api_keys (
    sha256 text primary key,
    name text not null,
    scopes text[] not null,
    origins text[],
    requests_per_second integer,
    visitor_requests_per_second integer,
    from_file boolean not null,
    created_at timestamptz,
    expires_at timestamptz,
    revoked_at timestamptz
);
