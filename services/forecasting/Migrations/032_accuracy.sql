-- Every forecast week by week, to be compared with what came. The first element is the first week ahead.
create table forecast_weeks (
    origin date not null,
    product_id text not null,
    expected real[] not null,
    -- What the mean of the last eight weeks said of each week.
    plain real not null,
    -- Of the weeks that are over; null for one in which it was out of stock.
    sold bigint[] not null default '{}',
    -- Last day of the next week to compare; null after the last one.
    due_on date,
    primary key (origin, product_id)
);

create index ix_forecast_weeks_due_on on forecast_weeks (due_on) where due_on is not null;

-- The days of a correction that were forecast, on which it is judged.
alter table corrections
    add judged_from date,
    add judged_until date;
update corrections set judged_from = first_day, judged_until = last_day where corrected is not null;

-- The largest orders that a forecast leaves out. Null without any, and in a forecast from before this column.
alter table forecasts add orders_set_aside jsonb;
