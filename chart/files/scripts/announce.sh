# Sourced by: failover.sh and shortcut.sh.
# Changes:    nothing by itself. These are the steps that announce a promoted replica.
# Sentinels learn of a new master from a "hello" message with a higher epoch (failover number) than
# their own. That is their protocol and no documented command, so its effect is checked. Like any
# failover, it starts step-down.sh, which may be the first to disconnect this server's clients.

HELLO='PUBLISH __sentinel__:hello'

# A Sentinel ignores a hello in its own name, so this pod's gets them in the name of another.
PEER=${OTHERS##* }
FROM_SELF="$SELF,26379,$(sentinel_id "$SELF")"
FROM_PEER="$PEER,26379,$(sentinel_id "$PEER")"

# Sentinel lists only released replicas. It flags the one that it chose in a failover as promoted.
count_healthy_replicas() {
  sentinel_info REPLICAS | grep -cx -e flags:slave -e flags:slave,promoted
}

# Sentinel may take a replica for down, or know more than this pod does, as after scaling up.
sentinel_sees_members() {
  [ "$(count_healthy_replicas)" = $((MEMBER_COUNT - 1)) ]
}

# The highest epoch that this pod's Sentinel has seen, also in a vote. No command shows it.
saved_epoch() {
  sed -n 's/^sentinel current-epoch //p' "$SAVED_CONF"
}

# announce HOST NEWS: sends a hello to that pod's Sentinel, and prints the master that it names.
# NEWS is "HIGHEST_EPOCH,MASTER_NAME,MASTER,PORT,EPOCH_OF_THAT_MASTER".
announce() {
  local sender="$FROM_SELF"
  [ "$1" != "$SELF" ] || sender=$FROM_PEER
  printf '%s\n' "$HELLO $sender,$2" "SENTINEL GET-MASTER-ADDR-BY-NAME $MASTER_NAME" |
    redis "$1" -p 26379
}

# majority_switches MASTER NEWS: tells every Sentinel directly, in case one was not listening.
majority_switches() {
  local word switched=0
  for word in $(in_parallel "$MEMBERS" announce "$2"); do
    [ "$word" != "$1" ] || switched=$((switched + 1))
  done
  [ "$switched" -gt $((MEMBER_COUNT / 2)) ]
}

# join HOST MASTER: a replica follows the new master, and that waits for the replicas that it needs.
join() {
  if [ "$1" = "$2" ]; then
    redis "$2" WAIT $((REPLICAS_FOR_HANDOVER - 1)) "$JOIN_MS"
  else
    # A replica rejects WAIT. If a later failover has promoted it, the CLI times out there instead.
    printf '%s\n' 'WAIT 99 0' "REPLICAOF $2 6379" | redis "$1"
  fi
}
