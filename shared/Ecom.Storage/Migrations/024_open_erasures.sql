-- Erasures that still wait for a fraud case or a destination, with the encrypted id and the last reported status.
create table open_erasures (
    id_hash text primary key,
    person bytea not null,
    status text not null
);

call watch_tables('open_erasures');
