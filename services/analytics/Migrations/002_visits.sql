-- A visit ends after 30 minutes without an event, and counts on the day on which it started.
create table visits (
    visit_id bigint generated always as identity primary key,
    started_at timestamptz not null,
    ended_at timestamptz not null,
    day date not null,
    -- The furthest step: 0 visit, 1 product, 2 cart, 3 checkout, 4 order.
    step smallint not null default 0,
    erased boolean not null default false,
    customer_id text,
    anonymous_id text,
    channel text not null default 'direct',
    campaign text not null default '',
    landing_page text not null default '',
    country text not null default '',
    device text not null default '',
    -- The recommendation responses that were clicked.
    recommendation_ids text[] not null default '{}'
) with (fillfactor = 85);

create index visits_day on visits (day);
