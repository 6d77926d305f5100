#!/bin/sh
# Called by: the kubelet, as the startup and readiness probe of the container "redis".
# Changes:   nothing.
. /etc/redis/library.sh

state=$(read_state "$LOCALHOST") || die 'no answer, or loading its data'
has "$state" released:1 || die 'held back: joining, catching up, receiving slots, or stopping'
is_master "$state" || is_linked "$state" || die 'not connected to its master'
