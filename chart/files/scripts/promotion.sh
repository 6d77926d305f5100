# Sourced by: stop-redis.sh, failover.sh and fence.sh.
# Changes:    nothing by itself. These are the steps that give a release its next master.
# Sentinel would need most of a second for them, because it takes one at each tick of its timer.
# Sentinels learn of a new master from a "hello" message with a higher epoch (failover number) than
# their own. That is their protocol and no documented command, so its effect is checked.
. /etc/redis/writes.sh

# A Sentinel ignores a hello in its own name, so this pod's gets them in the name of another.
PEER=${OTHERS##* }
FROM_SELF="$SELF,26379,$(sentinel_id "$SELF")"
FROM_PEER="$PEER,26379,$(sentinel_id "$PEER")"

# hello HOST MASTER HIGHEST_EPOCH MASTER_EPOCH: tells that pod's Sentinel. Prints "ADDRESS:FLAGS" of
# the master that it knows afterwards.
hello() {
  local host="$1" sender="$FROM_SELF"
  if [ "$host" = "$SELF" ]; then
    host=$LOCALHOST sender=$FROM_PEER
  fi
  set -- $(printf '%s\n' "PUBLISH __sentinel__:hello $sender,$3,$MASTER_NAME,$2,6379,$4" \
    "SENTINEL MASTER $MASTER_NAME" | redis "$host" -p 26379)
  # The reply is 1, and then name, ip, port, runid (which may be empty) and flags, with values.
  [ "${4-}" = ip ] || return
  host=$5
  shift 8
  [ "$1" = flags ] || shift
  echo "$host:$2"
}

# count_matches WORDS PATTERN
count_matches() {
  local word count=0
  for word in $1; do
    # shellcheck disable=SC2254 # a pattern
    case $word in
      $2) count=$((count + 1)) ;;
    esac
  done
  echo "$count"
}

# Prints an epoch for the shortcut. Any later failover outranks it, even if this one runs late.
# Fails unless a majority of the Sentinels answer, and none has begun to replace this master.
reserve_epoch() {
  local epoch views
  epoch=$(sed -n 's/^sentinel current-epoch //p' "$SENTINEL_CONF")
  epoch=$((${epoch:-0} + 1))
  views=$(in_parallel "$MEMBERS" hello "$SELF" "$epoch" 0) # with 0, they keep their master
  is_majority "$(count_matches "$views" "$SELF:*")" || return
  case $views in
    *_down* | *failover*) return 1 ;;
  esac
  [ "$(count_matches "$views" "$SELF:*")" = "$(count_matches "$views" '*')" ] && echo "$epoch"
}

# promote HOST: clients that wanted a replica are dropped, as by Sentinel; subscribers can stay.
promote() {
  set -- $(send "$1" MULTI 'REPLICAOF NO ONE' 'CLIENT KILL TYPE normal' EXEC)
  [ "${1-} ${3-} ${4-}" = 'OK QUEUED OK' ] # the replies to MULTI, its last command, and REPLICAOF
}

# gather_replicas MASTER: has all replicas that Sentinel knows follow it, and waits for those that
# it needs. Clients that learned of it earlier would get NOREPLICAS.
gather_replicas() {
  local host port
  sed -n 's/^sentinel known-replica [^ ]* //p' "$SENTINEL_CONF" | while read -r host port; do
    [ "$host $port" = "$1 6379" ] || replicate "$host" "$port" "$1" &
  done
  redis "$1" WAIT $((REPLICAS_FOR_HANDOVER - 1)) "$JOIN_MS" > /dev/null
}

# majority_switches MASTER EPOCH
majority_switches() {
  is_majority "$(count_matches "$(in_parallel "$MEMBERS" hello "$1" "$2" "$2")" "$1:*")"
}

# announce MASTER EPOCH
announce() {
  retry "$ANNOUNCE_SECONDS" majority_switches "$@" && log "announced $1 in epoch $2"
}

no_shortcut() {
  log "leaving the failover to Sentinel: $*"
  return 1
}

# take_shortcut CLASSES EPOCH DEADLINE: call it when this pod's Redis takes no more writes. After
# the deadline, an election may have begun.
take_shortcut() {
  local ranking master
  ranking=$(rank_successors "$1")
  master=${ranking%% *}
  [ -n "$master" ] || no_shortcut 'no replica that can be promoted has all writes' || return
  [ -n "$2" ] || no_shortcut 'too few Sentinels are up, or they doubt this master' || return
  is_before "$3" || no_shortcut 'an election may have begun' || return
  # Or it could win the next failover, before it has caught up.
  ! has_class "$1" behind || in_parallel "$(field "$1" behind)" hold_back
  promote "$master" && is_before "$3" || no_shortcut "$master was not promoted in time" || return
  gather_replicas "$master"
  announce "$master" "$2" || no_shortcut 'too few Sentinels have switched' || return
  log "took the shortcut: promoted $master"
}
