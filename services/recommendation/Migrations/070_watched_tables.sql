call watch_tables(
    'bought_orders', 'bought_together', 'changes', 'customer_token_secret', 'experiments', 'exposures', 'generations',
    'identities', 'outcome_events', 'product_days', 'products', 'profiling_consents', 'rating_models',
    'rollout_visitors', 'rollouts');
