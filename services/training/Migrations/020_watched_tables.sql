call watch_tables('runs');
