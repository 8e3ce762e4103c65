-- A product that an earlier release stored has an older listing_version, and is looked up before the next run.
alter table products
    add column listed boolean not null default true,
    add column listing_version bigint not null default 0;
