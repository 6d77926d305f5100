#!/bin/sh
# Called by: this pod's Sentinel, whenever it learns of a new master (client-reconfig-script).
# Changes:   if this pod's Redis was the master and still acts as one, makes it a replica.
# Sentinel would wait 8 seconds to do that, and could meanwhile promote it again, with stale data.
. /etc/redis/library.sh

OLD_MASTER="$4"
NEW_MASTER="$6"

# This container can't see the file STOPPING, only the setting from pause_writes in stop-redis.sh.
is_stopping() {
  has "$(redis "$LOCALHOST" CONFIG GET repl-ping-replica-period)" "$NEVER_SECONDS"
}

[ "$OLD_MASTER" = "$SELF" ] || exit 0

# Redis may hang. Sentinel kills this script after a minute, and runs it again later.
until info=$(local_info) && named=$(master_named_by "$LOCALHOST") && [ -n "$named" ]; do
  sleep "$RETRY_SECONDS"
done

if is_master "$info" && [ "$named" = "$NEW_MASTER" ]; then
  log "replaced by $NEW_MASTER: stepping down"
  hold_back "$LOCALHOST"
  # As in shortcut.sh, or a proxy would lead the clients back here, to READONLY.
  ! is_stopping || configure bind "$LOCALHOST"
  # As Sentinel does: clients reconnect, and ask for the master again. One transaction, or a
  # client in BLPOP would get the error UNBLOCKED, on which workers such as Celery's exit.
  set -- 'CLIENT KILL TYPE normal' 'CLIENT KILL TYPE pubsub' "REPLICAOF $NEW_MASTER 6379"
  # The pause of fence.sh would also hold up replication.
  send MULTI "$@" 'CLIENT UNPAUSE' EXEC
  # Above maxmemory, Redis 7.0 and 7.2 refuse every transaction.
  ! is_master "$(local_info)" || send "$@" 'CLIENT UNPAUSE'
fi
