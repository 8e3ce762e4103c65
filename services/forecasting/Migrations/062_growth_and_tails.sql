-- The factors of the lower bound, the upper bound and the safety stock. Null stands for 1.
-- Compatible: no release returns whole rows of this table.
alter table outlooks add column tails double precision[];

-- What the last run learnt about the whole shop.
create table shop_estimates (
    single boolean primary key default true check (single),
    growth jsonb,
    service jsonb
);

create table planned_growth (
    single boolean primary key default true check (single),
    rate double precision not null,
    updated_at timestamptz not null,
    updated_by text not null
);
