-- What a vendor lists, while a connector compares itself with it. It holds no personal data.
create table vendor_orders (
    connector_id text not null references connectors on delete cascade,
    vendor_id text not null,
    listed text not null,
    primary key (connector_id, vendor_id)
);

alter table connectors add column comparison text;
