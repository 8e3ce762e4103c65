call watch_tables(
    'forecast_runs', 'launches', 'order_lines', 'return_state', 'stale_forecasts', 'stale_projections');
