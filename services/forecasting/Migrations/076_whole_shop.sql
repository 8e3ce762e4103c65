-- The shop's sales divided by those that the forecasts of its products cover.
alter table shop_estimates add column whole_shop_factor double precision not null default 1;
