-- The shop's look-up files in compiled form. The version is the SHA-256 of the content.
create table lookup_files (
    name text primary key,
    version text not null,
    content bytea not null,
    entries integer not null,
    description text not null,
    built_at timestamptz,
    uploaded_at timestamptz not null,
    uploaded_by text not null
);
