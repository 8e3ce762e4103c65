alter table decisions
    add column risk jsonb,
    add column cleared_reasons text[],
    add column can_step_up boolean not null default false,
    -- True while the result of a step-up is outstanding. Afterwards, step_up_result says how it ended.
    add column step_up boolean not null default false,
    add column step_up_result text,
    -- What the bank reported after the first decision. The vector and texts never include it.
    add column late_result jsonb,
    -- The first decision and each later one, once there is a late result. The other columns hold the newest.
    add column revisions jsonb;

-- Results whose message overtook that of their payment.
create table waiting_bank_results (
    position bigint generated always as identity primary key,
    payment_id text not null,
    result jsonb not null,
    received_at timestamptz not null
);
