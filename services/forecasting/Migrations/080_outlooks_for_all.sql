-- A forecast without the coming year continues at the mean of its last week, until the queued run replaces it.
-- An 80 % interval is 2.5631 standard deviations wide.
-- Compatible: the upgrade to 1.3 needs a full stop.
insert into outlooks (product_id, forecasted_at, daily_units, dispersion, level_variance, drift_variance)
select product_id, forecasted_at, point::real[] || array_fill(last_week::real, array[765]),
       coalesce(((total_high80 - total_low80) / 2.5631) ^ 2 / nullif(month, 0), 1), 0, 0
from forecasts, lateral (
    select avg(units) filter (where day > cardinality(point) - 7), sum(units) filter (where day <= 28)
    from unnest(point) with ordinality as days (units, day)) as sums (last_week, month)
where (product_id, forecasted_at) not in (select product_id, forecasted_at from outlooks)
on conflict (product_id) do update
set forecasted_at = excluded.forecasted_at, daily_units = excluded.daily_units, dispersion = excluded.dispersion;
