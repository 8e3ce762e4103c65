-- Creates the role that reads only the views of analytics. It cannot log in until it is given a password.
-- The command replaces the role's name with that of the installation.
do $$
begin
    if to_regrole('ecom_bi') is null then
        create role ecom_bi;
    end if;
    alter role ecom_bi connection limit 10;
    alter role ecom_bi set search_path = analytics;
    alter role ecom_bi set default_transaction_read_only = on;
    alter role ecom_bi set statement_timeout = '5min';
    alter role ecom_bi set idle_in_transaction_session_timeout = '5min';
    execute format('grant connect on database %I to ecom_bi', current_database());
    if to_regnamespace('analytics') is not null then
        grant usage on schema analytics to ecom_bi;
    end if;
end $$;
