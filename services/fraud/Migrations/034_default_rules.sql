-- Whether the shop uses the graded default rules. The service writes the only row when it first starts.
create table default_rules (
    is_only_row boolean primary key default true check (is_only_row),
    state text not null check (state in ('current', 'offered', 'proposed', 'dismissed', 'accepted')),
    proposed_by text,
    -- The earlier default rules that the shop keeps as they were stored.
    frozen text[] not null
);
