#!/bin/sh
# For people: makes this standby master, when the other side is lost or was stopped. Run it in any pod.
. /etc/redis/source.sh

if is_watched; then log 'nothing has changed: this release has a master already'; exit 1; fi
if [ "$1" != --two-masters ] && find_source; then
  log "nothing has changed: the other side has a master, and clients there would go on writing. Stop it first, or add --two-masters: then each side has its own data."
  exit 1
fi
number=0
for member in $MEMBERS; do
  offset=$(ask_redis "$member" INFO replication | tr -d '\r' | sed -n 's/^slave_repl_offset://p')
  if [ "${offset:-0}" -gt "${most:-0}" ]; then most=$offset MASTER=$member name=${POD_NAME%-*}-$number; fi
  number=$((number + 1))
done
if [ -z "$MASTER" ]; then log 'nothing has changed: no member has a copy'; exit 1; fi

ask_redis "$MASTER" REPLICAOF NO ONE > /dev/null
for member in $MEMBERS; do
  ask_redis "$member" CONFIG SET replica-announce-ip "$member" replica-announced yes replica-priority 100 > /dev/null
  printf '%s' "$REDISCLI_AUTH" | ask_redis "$member" -x CONFIG SET masterauth > /dev/null   # until now the password of the other side
  if [ "$member" != "$MASTER" ]; then ask_redis "$member" REPLICAOF "$MASTER" 6379 > /dev/null; fi
done
log "$name is master. Now apply the release without the prop 'follow'."
