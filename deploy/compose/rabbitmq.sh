#!/bin/sh
# Runs the given command with RabbitMQ 4.2 if the volume lacks the feature flags that later versions require.
# That is the case if 3.13 created it.
set -eu

flags=/var/lib/rabbitmq/mnesia/rabbit@rabbitmq-feature_flags
upgraded=/var/lib/rabbitmq/ecom-upgraded

if [ -f $upgraded ] || [ ! -f $flags ] || { grep -qF rabbitmq_4.2.0 $flags && grep -q khepri_db $flags; }; then
    # There is no way back, whichever flags a later version lists.
    touch $upgraded
elif [ -d /opt/4.2/rabbitmq ]; then
    echo "This volume needs RabbitMQ 4.2. See 'Upgrade the servers' in docs/operate/upgrade.md."
    export RABBITMQ_HOME=/opt/4.2/rabbitmq ERL_ROOTDIR=/opt/4.2/erlang/lib/erlang
    export RABBITMQ_PLUGINS_DIR="$RABBITMQ_HOME/plugins" PATH="$RABBITMQ_HOME/sbin:$ERL_ROOTDIR/bin:$PATH"
fi

# The image keeps the engine's limit of open files, which can be 1,024. If 65,536 is refused, take the maximum.
ulimit -Sn 65536 2>/dev/null || ulimit -Sn "$(ulimit -Hn)"

exec "$@"
