call watch_tables('api_keys', 'notifications', 'password_requests');
