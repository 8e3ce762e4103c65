#!/bin/sh
# Runs the given command with the version of PostgreSQL that wrote the volume, or with the image's own if it is empty.
set -eu

if [ -s "$PGDATA/PG_VERSION" ]; then
    version=$(cat "$PGDATA/PG_VERSION")
    if [ ! -x "/usr/lib/postgresql/$version/bin/postgres" ]; then
        echo "The volume has data of PostgreSQL $version. Set POSTGRES_VERSION=$version in .env, and build again." >&2
        exit 1
    fi
    PATH=/usr/lib/postgresql/$version/bin:$PATH
fi

exec "$@"
