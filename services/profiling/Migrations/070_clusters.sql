-- The last training of the clusters, with the shop's totals at that time: one row.
create table cluster_models (
    only_row boolean primary key default true check (only_row),
    trained_at timestamptz not null,
    orders bigint not null,
    categorised_products bigint not null,
    model jsonb not null
);

create table clusters (
    cluster_id int primary key,
    name text not null,
    description text not null
);

-- An erasure or a merge deletes the profile, and with it this row.
create table customer_clusters (
    customer_id text primary key references profiles on delete cascade,
    cluster_id int not null
);

create index ix_customer_clusters_cluster_id on customer_clusters (cluster_id, customer_id);
