-- The method that a planner wants for a product, in place of the one that back-tests choose.
create table fixed_methods (
    product_id text primary key,
    method text not null,
    updated_at timestamptz not null,
    updated_by text not null
);

-- Products whose sales or method changed since they were forecast. Each change has a row of its own, so that no order
-- waits for another, and one that commits during an update stays for the next.
create table stale_forecasts (
    product_id text not null,
    noted_at timestamptz not null default now()
) with (autovacuum_vacuum_scale_factor = 0.0, autovacuum_vacuum_threshold = 1000);

alter table forecasts
    add fixed_method text,
    -- Units of the day after the origin that it counts with; null if that day has not changed it.
    add units_today int;

-- Last whole day that a run knew. Null until it has ended, and in a run from before this column.
alter table forecast_runs add origin date;
