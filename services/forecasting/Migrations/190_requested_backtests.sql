call watch_tables('backtest_progress');
