call watch_tables('generations', 'log_fills', 'shop_events');
