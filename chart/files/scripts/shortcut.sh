# Sourced by: stop-redis.sh, whose helpers it uses.
# Changes:    nothing by itself. These are the steps by which a stopping master promotes a replica.
#
# Sentinel needs most of a second for that, because it takes one step at each tick of its timer.
. /etc/redis/announce.sh

no_shortcut() {
  log "leaving the failover to Sentinel: $*"
  return 1
}

# Sets epoch and successor (PRIORITY:HOST), while clients are still served.
prepare_shortcut() {
  [ "$SHORTCUT" = yes ] || no_shortcut 'this release has no shortcut' || return
  # shellcheck disable=SC2034 # for `classify`
  offset=0 # for now, a replica need not have every write
  classify_replicas
  can_hand_over || no_shortcut 'a member is down, or none can be promoted' || return
  has_spare_successor || no_shortcut 'too few replicas can be promoted' || return
  sentinel_sees_members || no_shortcut "Sentinel's replicas are not the other members" || return
  hears_majority || no_shortcut 'too few Sentinels are up' || return
  reserve_epoch || no_shortcut "this pod's Sentinel has not saved a new epoch" || return
  # Last, because it holds only for a moment: no Sentinel is about to start an election.
  is_undisputed_master || no_shortcut "this pod's Sentinel doubts this master" || return
  # As Sentinel does, prefer the lowest priority. All will have the same writes.
  successor=$(field "$replicas" successor | sort -n | head -n 1)
}

# If the promotion goes unanswered, only a failover to another replica can outrank it.
has_spare_successor() {
  [ "$(field "$replicas" successor | wc -l)" -ge 2 ]
}

# Makes any later failover outrank this one, even if the hook is killed or the promotion runs late.
# The hello raises the highest epoch. Its last field, 0, makes the Sentinels keep their master.
reserve_epoch() {
  epoch=$(($(saved_epoch) + 1)) # 1 if a new Sentinel has not saved one yet
  in_parallel "$MEMBERS" announce "$epoch,$MASTER_NAME,$SELF,6379,0" > /dev/null
  [ "$(saved_epoch)" = "$epoch" ]
}

is_undisputed_master() {
  has "$(master_flags)" flags:master && was_master_until_now
}

# promote HOST NEWS: one transaction, so the Sentinels, which listen on every replica, hear of any
# promotion. Clients that wanted a replica are disconnected, as by Sentinel; subscribers can stay.
promote() {
  set -- $(printf '%s\n' MULTI 'REPLICAOF NO ONE' 'CLIENT KILL TYPE normal' \
    "$HELLO $FROM_SELF,$2" "$HELLO $FROM_PEER,$2" EXEC | redis "$1")
  [ "${1-} ${5-} ${6-}" = 'OK QUEUED OK' ] # the replies to MULTI, its last command, and REPLICAOF
}

# Call it with writes paused, and only if every replica that can be promoted has them all.
# The new master may still lose to a failover, until a majority of the Sentinels have accepted it.
# So the other replicas, which let it take writes, join only then. This server may join it earlier.
take_shortcut() {
  local master="${successor#*:}" news
  news="$epoch,$MASTER_NAME,$master,6379,$epoch"
  has "$replicas" "successor:$successor" || no_shortcut "$master was just held back" || return
  promote "$master" "$news" || no_shortcut "$master has not confirmed its promotion" || return
  majority_switches "$master" "$news" || no_shortcut 'too few Sentinels have switched' || return
  in_parallel "$OTHERS" join "$master" > /dev/null
  # Stop listening first, or a proxy would lead the disconnected clients back here.
  send "CONFIG SET bind $LOCALHOST" 'CLIENT KILL TYPE normal' 'CLIENT KILL TYPE pubsub'
  log "took the shortcut: promoted $master in epoch $epoch"
}
