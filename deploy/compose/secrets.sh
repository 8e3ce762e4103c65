#!/usr/bin/env bash
# Generates the passwords and API keys of docker-compose.yml: .env, which Compose reads, and the key files in
# .local/compose. When run again, it keeps all secrets and adds what a newer version needs. To start over, delete .env
# and the volumes.
set -euo pipefail
umask 077
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

services=(ingestion feature-store training recommendation forecasting profiling fraud analytics console)
keys=.local/compose
newline=$'\n'

random() { od -An -N20 -tx1 /dev/urandom | tr -d ' \n'; }
variable() { echo "$1_$2" | tr a-z- A-Z_; }
json_list() { echo "[\"$1\"]" | sed 's/,/","/g'; }
get() { sed -n "s/^\(export \)\{0,1\}$1=//p" <<<"$environment" | tail -n 1 | tr -d "\"'\r"; }
set_if_missing() { [ -n "$(get "$1")" ] || environment+="${environment:+$newline}$1=$2"; }

# prepend TEXT PATTERN ITEM: makes ITEM the first member of the JSON array or object that PATTERN opens.
prepend() {
    [[ $1 =~ $2 ]] || { echo "A key file in $keys is not valid. Nothing was changed." >&2; return 1; }
    local opening=${BASH_REMATCH[0]} comma=, empty='^[[:space:]]*[]}]'
    local rest=${1#*"$opening"}
    [[ ! $rest =~ $empty ]] || comma=
    printf %s "${1%%"$opening"*}$opening$3$comma$rest"
}

add_key() {
    local entry="\"client\":\"$client\",\"sha256\":\"$hash\",\"scopes\":$(json_list "$scopes")"
    [ "$rate" = - ] || entry+=",\"requestsPerSecond\":$rate"
    [ "$origins" = - ] || entry+=",\"origins\":$(json_list "$origins")"
    hashed=$(prepend "$hashed" '"keys"[^[]*\[' "$newline{$entry}")
    clear=$(prepend "$clear" '[{]' "$newline\"$client\":\"$key\"")
}

# Only the services' own keys gain scopes. A key whose entry was removed stays revoked.
update_key() {
    local pattern="[{][^{}]*\"$hash\"[^{}]*[}]" before entry scope
    [[ $hashed =~ $pattern ]] || return 0
    before=${BASH_REMATCH[0]} entry=${BASH_REMATCH[0]}
    if [[ ,$scopes, == *,service,* ]]; then
        for scope in ${scopes//,/ }; do
            pattern="\"scopes\"[^]]*\"$scope\""
            [[ $entry =~ $pattern ]] || entry=$(prepend "$entry" '"scopes"[^[]*\[' "\"$scope\"")
        done
    fi
    if [[ $rate != - && $entry != *'"requestsPerSecond"'* ]]; then
        entry=$(prepend "$entry" '[{]' "\"requestsPerSecond\":$rate")
    fi
    [ "$entry" = "$before" ] || echo "Updated the key of $client."
    hashed=${hashed%%"$before"*}$entry${hashed#*"$before"}
}

environment='' hashed='{"keys":[]}' clear='{}' has_keys=false
[ ! -e .env ] || environment=$(<.env)
if [ -n "$(get PRIVACY_HASH_KEY)" ] && [ -e "$keys/keys.json" ]; then
    hashed=$(<"$keys/keys.json") has_keys=true
    [ ! -e "$keys/clear-keys.json" ] || clear=$(<"$keys/clear-keys.json")
fi

for server in POSTGRES REDIS RABBITMQ; do
    set_if_missing "${server}_PASSWORD" "$(random)"
done
set_if_missing PRIVACY_HASH_KEY "$(random | base64)"
for service in "${services[@]}"; do
    set_if_missing "$(variable "$service" DB_PASSWORD)" "$(random)"
done

while read -r client scopes rate origins; do
    name=$(variable "$client" KEY)
    existing=$(get "$name")
    key=${existing:-$client-$(random)}
    hash=$(printf %s "$key" | sha256sum | cut -d ' ' -f 1)
    set_if_missing "$name" "$key"
    if $has_keys && [ -n "$existing" ]; then update_key; else add_key; fi
done < <(grep '^[a-z]' deploy/settings/keys.txt)

mkdir -p "$keys"
printf '%s\n' "$clear" >"$keys/clear-keys.json"
# Written in place, because the containers mount this file. It holds only hashes, which the services' user must read.
printf '%s\n' "$hashed" >"$keys/keys.json"
chmod 755 .local "$keys"
chmod 644 "$keys/keys.json"
printf '%s\n' "$environment" >.env.new
cmp -s .env.new .env && rm .env.new || mv .env.new .env
echo ".env and $keys are up to date. The API keys are in $keys/clear-keys.json."
