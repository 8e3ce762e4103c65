#!/bin/sh
# Starts Redis with the given command, in its data folder. If it fails, whatever is unfinished at the end of its file
# is cut off, so that the next start works. See docs/decisions/0018-recovery-as-large-as-the-loss.md.
"$@" --requirepass "$REDISCLI_AUTH" --aof-load-truncated no &
trap 'kill $!; wait $!; exit' TERM INT
wait $!
status=$?

# Above 128 it was killed, which seldom damages the file.
if [ $status -eq 1 ] && cd appendonlydir; then
    tail -n 1 appendonly.aof.manifest >last.manifest
    echo y | redis-check-aof --fix last.manifest
    rm last.manifest
fi
exit $status
