-- The recent rate of a forecast, and what each cause adds to it.
alter table outlooks add explanation jsonb;

-- The choices between Ecom's forecast and recent sales. The one for the shop has neither a product nor a category.
create table forecast_bases (
    product_id text,
    category text,
    basis text not null,
    updated_at timestamptz not null,
    updated_by text not null
);
create unique index forecast_bases_target on forecast_bases (product_id, lower(category)) nulls not distinct;

-- For each coming four weeks, the shop's sales divided by those that the forecasts of its products cover.
alter table shop_estimates add whole_shop_factors double precision[] not null default '{}';
-- Compatible: the upgrade to 1.3 needs a full stop.
update shop_estimates set whole_shop_factors = array[whole_shop_factor];
-- Compatible: the upgrade to 1.3 needs a full stop.
alter table shop_estimates drop column whole_shop_factor;

-- The default forecast has taken the place of this method.
-- Compatible: the upgrade to 1.3 needs a full stop.
delete from fixed_methods where method = 'new-product';

-- Stored forecasts may follow a season that was growth, so they are made again at once.
-- Compatible: the upgrade to 1.3 needs a full stop.
insert into forecast_runs (state) select 'queued' where exists (select from forecasts)
on conflict ((true)) where state in ('queued', 'running') do update set again = true;
