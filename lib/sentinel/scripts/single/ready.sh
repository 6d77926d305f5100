#!/bin/sh
# Called by: the kubelet, as the startup and readiness probe.
# Changes:   nothing.
. /etc/redis/library.sh

info=$(local_info) || die "no answer from Redis; see its log. $info"
has "$info" loading:0 || die 'loading its data'
is_master "$info" || die 'no longer the master'
