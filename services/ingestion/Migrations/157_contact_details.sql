-- One encrypted value for each customer and field. A value that was typed at a checkout never replaces one that the
-- account has. words has the keyed hashes of the words of a name.
create table contact_details (
    customer_id text not null,
    field text not null,
    value bytea not null,
    is_typed boolean not null,
    at timestamptz not null,
    words text[],
    primary key (customer_id, field)
);

create index ix_contact_details_words on contact_details using gin (words) where words is not null;

-- The customer of a guest's checkout, or '' if there is none. With a customer, email_hash is the hash of their id.
alter table buyer_emails add column customer_id text;
