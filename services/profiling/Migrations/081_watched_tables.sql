call watch_tables(
    'audience_events', 'audience_members', 'audiences', 'campaigns', 'changed_customers',
    'destination_erasures', 'destination_properties', 'destination_syncs', 'destinations', 'log_fill', 'products',
    'promoted_models', 'rule_runs', 'scorings', 'segment_models', 'webhook_deliveries', 'webhooks');
