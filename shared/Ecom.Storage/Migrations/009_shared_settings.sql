-- The settings that all services share, as JSON: the original in the service that owns it, and elsewhere the last copy.
create table shared_settings (
    name text primary key,
    value text not null
);
