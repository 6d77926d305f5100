#!/bin/sh
# Called by: `cdk8s-redis-ha backup download` and `restore`, in a member.
# Changes:   prints a snapshot of this pod's Redis, without using its volume.
. /etc/redis/library.sh

"$CLI" $CLI_OPTIONS --rdb -
code=$?

# Sentinel takes whoever syncs from its master for a replica, and never forgets one. In a larger
# release the snapshot comes from a replica.
if [ "$MEMBER_COUNT" = 1 ]; then
  ask 26379 "$LOCALHOST" SENTINEL RESET "$MASTER_NAME" > /dev/null
fi
exit "$code"
