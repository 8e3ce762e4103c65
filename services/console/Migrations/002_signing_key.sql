-- The private key with which the console signs its tokens for the services. There is one row.
create table signing_key (
    id boolean primary key default true check (id),
    pkcs8 bytea not null
);
