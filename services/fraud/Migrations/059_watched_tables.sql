call watch_tables(
    'alert_events', 'baselines', 'counters', 'generations', 'imported_messages', 'labels', 'model_roles', 'policies',
    'recent_changes', 'rule_changes', 'uncounted', 'waiting_bank_results', 'webhook_deliveries', 'webhooks');
