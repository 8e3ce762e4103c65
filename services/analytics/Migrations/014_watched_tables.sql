call watch_tables('log_fill', 'sales_alerts', 'stale_days', 'webhook_deliveries', 'webhooks');
