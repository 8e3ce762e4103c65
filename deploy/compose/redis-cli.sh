#!/bin/sh
# Replaces redis-cli in the container of Redis, so that it needs no password.
REDISCLI_AUTH=$(cat /run/secrets/password) PATH=/usr/local/bin:/usr/bin exec redis-cli "$@"
