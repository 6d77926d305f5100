#!/bin/sh
# Starts Sentinel, which elects the master.
. /etc/redis/library.sh
mkdir -p /data/sentinel; cd /data/sentinel || exit 1
lock_folder

if [ -e sentinel.conf ]; then
  # The master of the last run. Services that were deleted and created again have new addresses. The line `# members` has the old ones, in the order of MEMBERS,
  # so the position of the old address leads to the new one.
  old_address=$(awk '$2 == "monitor" { print $4 }' sentinel.conf)
  position=$(sed -n 's/^# members //p' sentinel.conf | tr ' ' '\n' | grep -nxF "$old_address" | cut -d : -f 1)
  if [ -n "$position" ]; then MASTER=$(echo "$MEMBERS" | cut -d ' ' -f "$position"); fi
fi
if [ -z "$MASTER" ]; then MASTER=$(find_master); fi
if [ -z "$MASTER" ]; then MASTER=${MEMBERS%% *}; fi   # nobody knows a master: the first member

# sentinel_id ADDRESS: the same after each start. With a new id, a sentinel could take a late message of its previous run for one more voter.
sentinel_id() { echo "$1" | hash | cut -c 1-40; }

{
  users sentinel
  fill_template /etc/redis/sentinel.conf
  if [ -n "$REDISCLI_AUTH" ]; then setting "sentinel auth-pass $MASTER_NAME" "$REDISCLI_AUTH"; setting 'sentinel sentinel-pass' "$REDISCLI_AUTH"; fi
  # All members are known from the start.
  echo "sentinel myid $(sentinel_id "$SELF")"
  for member in $OTHERS; do echo "sentinel known-sentinel $MASTER_NAME $member 26379 $(sentinel_id "$member")"; done
  for member in $MEMBERS; do if [ "$member" != "$MASTER" ]; then echo "sentinel known-replica $MASTER_NAME $member 6379"; fi; done
  # Each election has a number, the epoch. Where sentinels disagree, the newest election wins.
  if [ -e sentinel.conf ]; then grep -e current-epoch -e "-epoch $MASTER_NAME " sentinel.conf; fi
  echo "# members $MEMBERS"
} > /run/redis/sentinel.conf
file=/data/sentinel/sentinel.conf
if ! { cp /run/redis/sentinel.conf new && mv new "$file"; }; then file=/run/redis/sentinel.conf; fi   # the volume is full

# When redis in this pod ends, planned or not, and was the master, Sentinel promotes a replica at once. By itself it would wait for DOWN_AFTER, at least four
# seconds. It is not asked if the last answer of redis is older than 1.5 seconds: another sentinel may start a failover too, and two at once could make two
# masters. In its first four seconds it is not asked either: it may not know the last election yet.
while sleep 4; do
  # By itself, Sentinel reads the state of each redis (INFO) every ten seconds. Reading it every second, it knows better which replica has most.
  ask_sentinel 127.0.0.1 SENTINEL DEBUG info-period 1000 > /dev/null
  flock /data/lock true   # waits until redis has ended
  last_answer=$(ask_sentinel 127.0.0.1 SENTINEL MASTER "$MASTER_NAME" | grep -A 1 -x last-ok-ping-reply | tail -n 1)   # milliseconds
  if [ "${last_answer:-9999}" -lt 1500 ] && [ "$(find_master)" = "$SELF" ]; then log "failover: $(ask_sentinel 127.0.0.1 SENTINEL FAILOVER "$MASTER_NAME")"; fi
done &

log "starting Sentinel; the master is $MASTER"
exec "$SERVER" "$file" --sentinel
