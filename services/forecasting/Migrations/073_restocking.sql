-- Whether the shop buys a product or a group again. A variant's own row wins over that of its group.
create table restocking (
    target_id text primary key,
    restocked boolean not null,
    updated_at timestamptz not null,
    updated_by text not null
);

-- A cause of the last withdrawal that the stock at that time does not show: not_restocked or can_wait.
alter table proposal_projections add column withdrawn_because text;
