#!/bin/sh
# Called by: operators, in the pod that status.sh names, when there is no master.
# Changes:   lets Sentinel promote this pod's Redis. Its data then OVERWRITES all other copies.
#            If Sentinel does not promote it in time, tries to hold it back again.
. /etc/redis/library.sh

is_promoted() {
  is_master "$(local_info)"
}

master=$(current_master)
if [ -z "$master" ] || ! is_master_down; then
  die 'nothing changed: no agreement that the master is down'
fi
[ "$(key_count "$(local_info)")" != 0 ] || die 'nothing changed: no keys, or no reply'

# Sentinel skips a replica that lost its master long ago. The two REPLICAOFs reset that clock.
send "$LOCALHOST" MULTI 'REPLICAOF NO ONE' "REPLICAOF $master 6379" \
  'CONFIG SET replica-priority 1' EXEC > /dev/null
if ! retry "$PROMOTION_SECONDS" is_promoted; then
  # Otherwise Sentinel could still promote this copy, after you have chosen another.
  retry "$IDLE_SECONDS" hold_back "$LOCALHOST"
  die "not promoted: see Sentinel's log"
fi
log "$POD_NAME is the master"
