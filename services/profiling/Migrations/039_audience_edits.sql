-- Whether the condition has changed since all customers were last evaluated.
alter table audiences add column is_updating boolean not null default false;

-- The number of members at the last count of each of the shop's days.
create table audience_sizes (
    audience_id uuid not null references audiences,
    day date not null,
    size bigint not null,
    primary key (audience_id, day)
);
