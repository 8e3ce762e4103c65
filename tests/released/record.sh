#!/usr/bin/env bash
# Runs a released commit, fills a small shop, and writes its backup and its answers to format-N.tar.gz.
# Usage: tests/released/record.sh N COMMIT
set -euo pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
archive="$here/format-$1.tar.gz"
work=${WORK:-$(mktemp -d)}
chmod 755 "$work"
[ -d "$work/shop" ] || git clone -q "$here/../.." "$work/shop"
cd "$work/shop"
git checkout -q "$2"
trap './ecom down --purge' EXIT

# Parked messages hold stack traces, which would name the folder.
export PathMap="$PWD=/ecom"

# Prints the lines of a file without comments, and with a date for each @DAY-3 or @DAY+9.
expand() {
    local text day
    text=$(grep -v '^#' "$here/$1")
    for day in {-,+}{1..9}; do
        text=${text//@DAY$day/$(date -u -d "$day days" +%F)}
    done
    echo "$text"
}

port() { jq -er --arg name "$1" '.[] | select(.name == $name) | .port' <<<"$status"; }

# Takes the service, the method, the path and the body.
call() {
    local port
    port=$(port "$1") && curl -s --fail-with-body -X "$2" "http://127.0.0.1:$port$3" ${4:+--json "$4"} \
        -H "X-Api-Key: $(jq -r .admin .local/secrets/keys.json)"
}

# Runs a statement for each table of orders outside ingestion.
alter_orders() {
    PGPASSWORD=$(jq -r .postgres .local/secrets/secrets.json) psql -q -h 127.0.0.1 -p "$(port postgres)" -U postgres ecom <<SQL
select format('alter table %I.%I $1', table_schema, table_name) from information_schema.tables
where table_schema <> 'ingestion' and table_name in ('orders', 'order_lines', 'sales') and table_type = 'BASE TABLE'
  and (table_schema, table_name, 'order_id') in (select table_schema, table_name, column_name from information_schema.columns)
\gexec
SQL
}

Messaging__LaterRetryDelays__0=00:00:01 ./ecom up
./ecom simulate --customers 25 --days 20
status=$(./ecom status --json)
while read -r service method path body; do
    call "$service" "$method" "$path" "$body" >"$work/answer" || echo "Not stored: $path $(cat "$work/answer")"
done < <(expand requests.txt)

# The services refuse one order, and so park its message.
alter_orders "add constraint refused check (order_id <> ''parked'') not valid"
call ingestion POST /v1/track '{"messageId":"parked","userId":"cid","event":"Order Completed","properties":{
    "order_id":"parked","currency":"GBP","products":[{"product_id":"p-0001","price":12.5,"quantity":3}]}}'
sleep 30
alter_orders "drop constraint refused"

rm -rf "$work/format" && mkdir "$work/format"
while read -r service path fields; do
    if call "$service" GET "$path" >"$work/answer" && [ -s "$work/answer" ]; then
        jq -c --arg service "$service" --arg path "$path" --arg fields "$fields" \
            '{$service, $path, fields: ($fields / ","), answer: .}' "$work/answer" >>"$work/format/answers.jsonl"
    else
        echo "Not answered: $path"
    fi
done < <(expand questions.txt)

# The first release has no such command, so its shops take the backup with that of the next version.
if [ -d deploy/cli/Backup ]; then command=.local/cli; else cp -r "$here/../../.local/cli" "${command:=.local/next}"; fi
dotnet "$command/ecom-cli.dll" backup "$work/format/backup" --secrets "$work/format/secrets.json"
tar -czf "$archive" --owner=0 --group=0 -C "$work/format" .
