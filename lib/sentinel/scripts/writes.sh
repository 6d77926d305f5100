# shellcheck disable=SC2034
# Sourced by: the scripts that take part in a failover.
# Changes:    nothing by itself. This stops a master's writes, and finds the replicas with them.

# Unlike a long pause, this does not block Sentinel's own PUBLISH, which makes a master look down.
REJECT_WRITES='CONFIG SET min-replicas-to-write 99
CLIENT UNPAUSE'

# As Sentinel does: clients reconnect, and ask for the master again.
DROP_CLIENTS='CLIENT KILL TYPE normal
CLIENT KILL TYPE pubsub'

# For a server that is about to exit, or a proxy would lead the dropped clients back to it.
STOP_LISTENING="CONFIG SET bind $LOCALHOST"

# pause_writes HOST MILLISECONDS [COMMAND...]: sends those commands first. Prints the offset of the
# last write, or else "replica", "busy" (in a script), "exited" or "silent".
pause_writes() {
  local host="$1" duration="$2" reply
  # One more PING would put a replica ahead of the next master, and it would need a full sync.
  local settings="repl-ping-replica-period $NEVER_SECONDS"
  shift 2
  # Redis checks the minimum of replicas first, so clients would get NOREPLICAS once the replicas
  # have left. Only a pause without end may take the place of that guard.
  [ "$duration" != "$ENDLESS_MS" ] || settings="$settings min-replicas-to-write 0"
  reply=$(send "$host" "$@" "CLIENT PAUSE $duration WRITE" "CONFIG SET $settings" ROLE)
  case $reply in
    *OK?OK?master?[0-9]*)
      set -- ${reply#*OK?OK?master}
      echo "$1"
      ;;
    *OK?slave*)
      send "$host" "$(resume_commands)" > /dev/null
      echo replica
      ;;
    *BUSY*) echo busy ;;
    *refused*) echo exited ;;
    *) echo silent ;;
  esac
}

# claim_writes HOST MILLISECONDS: the same, for the first failover that asks. The pause blocks the
# PUBLISH of any other, to which the master is then silent.
claim_writes() {
  pause_writes "$1" "$2" MULTI "PUBLISH $CHANNEL failover" "CLIENT PAUSE $2 WRITE" EXEC
}

is_offset() {
  case $1 in
    [0-9]*) true ;;
    *) false ;;
  esac
}

# restore_commands DIRECTIVES: prints the commands that give these their configured values.
restore_commands() {
  sed -nE "s/^($1) /CONFIG SET &/p" /etc/redis/redis.conf
}

# For a former master. The pause would now hold up its replication.
resume_commands() {
  restore_commands 'min-replicas-to-write|repl-ping-replica-period'
  echo 'CLIENT UNPAUSE'
}

# replicate HOST PORT MASTER: a replica rejects WAIT. If a later failover has promoted it, the CLI
# times out there instead.
replicate() {
  printf '%s\n' 'WAIT 99 0' "REPLICAOF $3 6379" | redis "$1" -p "$2" > /dev/null
}

# demote HOST NEW_MASTER: one transaction, or a client in BLPOP would get the error UNBLOCKED, on
# which workers such as Celery's exit.
demote() {
  local host="$1"
  set -- "CONFIG SET $HELD_BACK" "$DROP_CLIENTS" "REPLICAOF $2 6379" "$(resume_commands)"
  case $(send "$host" MULTI "$@" EXEC) in
    # Above maxmemory, Redis 7.0 and 7.2 refuse every transaction.
    *EXECABORT*) send "$host" "$@" > /dev/null ;;
  esac
}

# Has run-redis.sh kill this pod's Redis unless it answers. When a master that hangs goes on, it
# acknowledges the writes that were waiting, even if it has been replaced.
end_if_hung() {
  local REPLY_SECONDS="$FUSE_SECONDS"
  [ ! -e "$HOOK_ENDED" ] || return 0 # it takes no more writes, and may be saving its data
  case $(redis "$LOCALHOST" PING) in
    '' | BUSY*)
      log 'Redis hangs, and is being replaced: ending it'
      echo 1<> "$FUSE"
      ;;
  esac
}

# has_writes INFO MASTER OFFSET: OFFSET is a number, or "any", or "final" after the master's exit.
has_writes() {
  has "$1" "master_host:$2" || return
  case $3 in
    any) true ;;
    final) ! is_linked "$1" ;; # the link goes down once it has applied all that it received
    *) has_offset "$1" "$3" ;;
  esac
}

# classify HOST MASTER OFFSET: prints "CLASS:HOST". A "successor" has the writes, and is followed by
# its offset and priority. The others are "silent", "held" (priority 0), "behind", or "acting" as a
# master with replicas of its own.
classify() {
  local info received
  if ! info=$(redis_info "$1"); then
    echo "silent:$1"
  elif has_priority_zero "$info"; then
    echo "held:$1"
  elif has_writes "$info" "$2" "$3"; then
    echo "successor:$1 $(field "$info" slave_repl_offset) $(field "$info" slave_priority)"
  elif ! is_master "$info"; then
    echo "behind:$1"
  elif ! has "$info" connected_slaves:0; then
    echo "acting:$1"
  else # it was just promoted, and counts with what it had by then
    received=$(($(field "$info" second_repl_offset) - 1))
    if is_offset "$3" && [ "$received" -lt "$3" ]; then
      echo "behind:$1"
    else
      echo "successor:$1 $received 0"
    fi
  fi
}

# has_class CLASSES CLASS
has_class() {
  case $1 in
    *"$2":*) true ;;
    *) false ;;
  esac
}

# await_replicas HOSTS MASTER OFFSET MILLISECONDS: prints their classes when none is behind, or
# after that time.
await_replicas() {
  local classes deadline=$(($(uptime_ms) + $4))
  while true; do
    classes=$(in_parallel "$1" classify "$2" "$3")
    if ! has_class "$classes" behind || ! is_before "$deadline"; then
      break
    fi
    sleep "$POLL_SECONDS"
  done
  echo "$classes"
}

# rank_successors CLASSES: prints "HOST OFFSET PRIORITY", the most data and lowest priority first.
rank_successors() {
  field "$1" successor | sort -k 2,2nr -k 3,3n
}
