-- Gift cards that were sold are not part of the total.
-- Compatible: whole rows occur only inside statements that then name their columns.
alter table sales
    add column list_reductions bigint not null default 0,
    add column gift_cards bigint not null default 0,
    add column estimated boolean not null default true;

-- The quantity is null unless the units are rounded.
-- Compatible: whole rows occur only inside statements that then name their columns.
alter table sale_lines
    add column list_reductions bigint not null default 0,
    add column quantity numeric;

-- Compatible: it only allows another kind, edit, whose amounts every release adds up.
alter table sales drop constraint sales_kind_check;

alter table blocks
    add column list_reductions bytea,
    add column gift_cards bytea,
    add column other_charges bytea,
    add column estimated_orders bytea;

-- Compatible: reports read the rows of a stale day until its blocks have been packed again.
insert into stale_days (day, source) select distinct day, source from blocks where source <> 'visits';
