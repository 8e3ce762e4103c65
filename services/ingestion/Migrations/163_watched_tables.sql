call watch_tables(
    'connector_deliveries', 'connectors', 'imports', 'lookup_files', 'order_holds', 'pending_matches',
    'privacy_requests', 'products', 'rejections', 'shared_browsers', 'training_requests');
