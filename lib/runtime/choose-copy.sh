#!/bin/sh
# Called by: operators, in the pod that status.sh names, when there is no master.
# Changes:   lets Sentinel promote this pod's Redis. Its data then OVERWRITES all other copies.
. /etc/redis/library.sh

is_promoted() {
  is_master "$(redis_info "$LOCALHOST")"
}

master=$(agreed_master)
if [ -z "$master" ] || is_master "$(redis_info "$master")"; then
  die 'nothing changed: there is a master, or too few Sentinels are up'
fi
[ "$(key_count "$(redis_info "$LOCALHOST")")" != 0 ] || die 'nothing changed: no keys in this pod'

# Sentinel skips a replica that lost its master long ago. The two REPLICAOFs reset that clock.
printf '%s\n' MULTI 'REPLICAOF NO ONE' "REPLICAOF $master 6379" \
  'CONFIG SET replica-priority 1' EXEC | redis "$LOCALHOST" > /dev/null
retry "$PROMOTION_SECONDS" is_promoted || die "not promoted yet: see Sentinel's log"
log "$POD_NAME is the master"
