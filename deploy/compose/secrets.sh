#!/bin/sh
# Generates the secrets in .local/compose without starting anything else. "docker compose up" also does this.
set -eu
cd "$(dirname "$0")/../.."

compose="docker compose"
$compose version >/dev/null 2>&1 || compose=docker-compose
DOCKER_BUILDKIT=1 $compose build secrets
$compose run --rm -T secrets </dev/null
