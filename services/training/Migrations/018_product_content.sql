-- A product that was stored without these facts has an older content_version, and is looked up before the next run.
alter table products
    add column group_name text,
    add column currency text,
    add column other_categories text[] not null default '{}',
    add column attributes text[] not null default '{}',
    add column details json,
    add column description_terms int[],
    add column content_version bigint not null default 0;
