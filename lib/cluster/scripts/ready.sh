#!/bin/sh
# Called by: the kubelet, as the startup and readiness probe of the container "redis".
# Changes:   nothing.
# A member that is held back again, as while it receives slots, stays ready: from Kubernetes 1.37
# on, a rollout would delete all unready members of its shard at once.
. /etc/redis/library.sh

state=$(read_state "$LOCALHOST") || die 'no answer, or loading its data'
has "$state" released:1 || [ -e "$WAS_RELEASED" ] || die 'held back: joining, or catching up'
is_master "$state" || is_linked "$state" || die 'not connected to its master'
