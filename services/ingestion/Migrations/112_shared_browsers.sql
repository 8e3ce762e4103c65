-- Browsers that were ever linked to several customers. One is pending until its earlier sign-ins are published.
create table shared_browsers (
    anonymous_id text primary key,
    pending boolean not null default true
);

create index ix_shared_browsers_pending on shared_browsers (anonymous_id) where pending;

insert into shared_browsers (anonymous_id) select anonymous_id from identities group by 1 having count(*) > 1;

-- The event time decides who owns an anonymous rejection. Older rows use the time of receipt.
alter table rejections add column occurred_at timestamptz;
