#!/bin/sh
# Called by: the kubelet, as the startup and readiness probe of the container "redis".
# Changes:   nothing.
# The startup probe allows a day, because a member may wait for a master or load a large file.
# Redis's and Sentinel's liveness probes are a PING without a login: even NOAUTH counts as alive.
. /etc/redis/library.sh

if ! info=$(local_info); then
  die "no answer from Redis; see its log. $info"
elif is_loading "$info"; then
  die 'loading its data'
elif is_master "$info"; then
  exit 0
elif ! is_linked "$info"; then
  die 'not connected to a master; see /etc/redis/README'
elif ! is_held_back "$info"; then
  exit 0
elif replicates_member "$info"; then
  die 'catching up with the master, or writing its copy to disk'
elif ! redis_info "$SELF" > /dev/null; then
  # A migration starts without Sentinel, so init.sh has not checked this.
  die "this pod can't reach its own Service yet, which needs hairpin traffic"
fi
