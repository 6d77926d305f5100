#!/bin/sh
# Called by: operators. This is the CLI, logged in; add -p PORT for another server of the pod.
# Changes:   what you tell it to. Example: kubectl exec POD -- sh /etc/redis/cli.sh INFO
. /etc/redis/library.sh

exec "$CLI" $CLI_OPTIONS "$@"
