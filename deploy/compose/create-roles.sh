#!/bin/bash
# Creates one role and one schema for each service that has none yet. It runs before the services at every start.
set -euo pipefail

run() { psql -v ON_ERROR_STOP=1 --no-psqlrc --quiet "$@"; }

run <<'SQL'
revoke all on database :"DBNAME" from public;
revoke all on schema public from public;
SQL

for password in $(compgen -e | grep '_DB_PASSWORD$'); do
    service=${password%_DB_PASSWORD}
    run -v schema="${service,,}" -v role="ecom_${service,,}" -v password="${!password}" <<'SQL'
set client_min_messages = warning;
select format('create role %I login password %L', :'role', :'password') where to_regrole(:'role') is null \gexec
create schema if not exists :"schema" authorization :"role";
grant connect, temporary on database :"DBNAME" to :"role";
alter role :"role" in database :"DBNAME" set search_path = :"schema";
alter role :"role" in database :"DBNAME" set parallel_setup_cost = 20000;
SQL
done

# Compose always defines this variable. An empty value disables the login of BI tools.
if [[ -v BI_PASSWORD ]]; then
    run -v password="$BI_PASSWORD" -f "$(dirname "$0")/bi-role.sql" -f - >/dev/null <<'SQL'
select format('alter role ecom_bi login password %L', :'password') where :'password' <> '' \gexec
select 'alter role ecom_bi nologin password null' where :'password' = '' \gexec
select pg_terminate_backend(pid, 5000) from pg_stat_activity where usename = 'ecom_bi' and :'password' = '';
SQL
fi
