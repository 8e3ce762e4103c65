#!/bin/sh
# Starts Redis in a container with the given command, in its data folder. If it fails, whatever is unfinished at the
# end of its file is cut off, and it starts once more. See docs/decisions/0018-recovery-as-large-as-the-loss.md.
run() {
    "$@" --requirepass "$REDISCLI_AUTH" &
    wait $!
}

trap 'kill $!; wait $!; exit' TERM INT
run "$@"
status=$?

# Above 128 it was killed, which seldom damages the file.
[ $status -eq 1 ] || exit $status
(
    cd appendonlydir || exit 1
    trap 'rm -f last.manifest' EXIT
    tail -n 1 appendonly.aof.manifest >last.manifest
    echo y | redis-check-aof --fix last.manifest
) && run "$@"
