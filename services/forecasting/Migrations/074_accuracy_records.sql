-- Forecasts beside the sales that followed. A row holds a product's consecutive periods of "days" days after an origin,
-- and each array has one element for a period.
create table accuracy_records (
    source text not null,
    days int not null,
    origin date not null,
    product_id text not null,
    method text,
    expected double precision[] not null,
    -- The low and high ends of the 80 % interval, and then those of the 95 % interval.
    bounds double precision[][],
    -- The mean of the eight weeks up to the origin, for one period. It is set when the first period is compared.
    plain double precision,
    -- These two cover the periods that have ended.
    sold bigint[] not null default '{}',
    days_in_stock smallint[] not null default '{}',
    -- The last day of the next period to compare; null after the last one.
    due_on date
);

-- A period that was left out for a stock-out has no day in stock, so it still does not count.
insert into accuracy_records
select 'live', 28, origin, product_id, method, array[expected], array[[low80, high80, low95, high95]],
       case when sold is not null then plain end,
       case when sold is null then '{}' when was_out then '{0}' else array[sold] end,
       case when sold is null then '{}' when was_out then '{0}' else array[28] end,
       case when sold is null then origin + 28 end
from forecast_records;

insert into accuracy_records
select 'live', 7, origin, product_id, null, expected, null, case when sold <> '{}' then plain end,
       array_replace(sold, null, 0::bigint),
       array(select case when units is null then 0 else 7 end from unnest(sold) as units), due_on
from forecast_weeks;

insert into accuracy_records
select 'backtest', days, origin, product_id, min(method), array_agg(coalesce(expected, 0) order by ahead),
       array_agg(array[low80, high80, low95, high95] order by ahead), min(plain),
       array_agg(coalesce(sold, 0) order by ahead),
       array_agg(case when sold is null then 0 else days end order by ahead)
from (select days, origin, product_id, generate_series(1, max(ahead)) as ahead
      from backtest_records group by days, origin, product_id) as periods
left join backtest_records using (days, origin, product_id, ahead)
group by days, origin, product_id;

alter table accuracy_records add primary key (source, days, origin, product_id);
create index ix_accuracy_records_due_on on accuracy_records (due_on) where due_on is not null;

-- Compatible: every upgrade to 1.2 needs a full stop.
drop table forecast_records, forecast_weeks, backtest_records;

-- The share of the shop's products that the backtest covers.
alter table backtest_progress add sample_share double precision;

-- Compatible: it only makes the backtest due, which now counts all products.
update backtest_progress set plans = -1;
