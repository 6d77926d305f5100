# shellcheck disable=SC2034
# Sourced by: library.sh, whose helpers it uses. Start reading here.
# Changes:    nothing outside the shell that sources it.
#
# The servers detect failures and elect masters. The scripts decide which replicas may be elected,
# and keep a master that comes back from overwriting a replica with newer data.
#
#   held back   cluster-replica-no-failover yes   never elected, no slots start to move
#   released    cluster-replica-no-failover no
#
# A member is held back from its start until it has its place and its data, while its shard
# receives slots, while the command line restores into it, and once it is stopping. Only the first
# of these keeps its pod from being Ready.
#
#   POD      SCRIPT        WHEN      WHAT
#   member   init.sh       start     lets a replica take over, runs the server
#            bus.sh        (sourced) lets only members speak on the cluster bus
#            reconcile.sh  always    releases the member, ends a server that hangs
#            ready.sh      probe     only reads
#            stop.sh       preStop   a master hands over
#   manager  manager.sh    always    joins members, assigns slots, spreads masters
#            move.sh       (sourced) chooses the slots to move, and guards the move
#            outage.sh     (sourced) elects a replica after a long outage of most masters
#
# Failover, restarts and rolling updates do not need the manager. timing.sh lists the scripts'
# waits, and engine.sh has the commands that differ between Redis and Valkey. In a member, MEMBERS
# is its own shard.
. /etc/redis/group.sh

RESTORE_LOCK=/run/redis/restore.lock # locked while this member's data is being replaced
WAS_RELEASED=/run/redis/was-released # this server has been released since it started

# read_state HOST: prints the name:value lines of state.awk.
# Fails if the server does not answer, or is loading its data.
read_state() {
  local state
  state=$(printf '%s\n' 'INFO persistence replication' 'CLUSTER INFO' 'CLUSTER NODES' |
    redis "$1" | tr -d '\r' | awk -f /etc/redis/state.awk)
  echo "$state"
  has "$state" loading:0
}

# owns_slots STATE
owns_slots() {
  is_master "$1" && has "$1" serving:1
}

# Prints the member that owns this shard's slots, or nothing if none or several do.
current_master() {
  for member in $MEMBERS; do
    ! owns_slots "$(read_state "$member")" || echo "$member"
  done | awk '{ master = $0 } END { if (NR == 1) print master }'
}

# successor [WORD]: prints this member's released replica with the most data, or nothing. Its state
# must have that word.
successor() {
  local member state
  for member in $OTHERS; do
    state=$(read_state "$member")
    for word in released:1 serving:1 "master_host:$SELF" "$@"; do
      has "$state" "$word" || continue 2
    done
    echo "$(field "$state" slave_repl_offset) $member"
  done | pick_highest
}

# Reads lines of "NUMBER NAME", and prints the name with the highest number.
pick_highest() {
  sort -rn | sed -n '1s/.* //p'
}

# silence HOST ID: prints the seconds since that member has heard from this node, or nothing.
silence() {
  printf '%s\n' 'INFO server' 'CLUSTER NODES' | redis "$1" |
    awk -v id="$2" -f /etc/redis/silence.awk
}

# hold_back HOST [DIRECTIVE VALUE]: the priority only shows the state in INFO and in metrics.
hold_back() {
  local host="$1"
  shift
  redis_ok "$host" CONFIG SET cluster-replica-no-failover yes replica-priority 0 "$@"
}

# order HOST SUBCOMMAND...: sends a CLUSTER command that changes something, and logs the reply.
order() {
  local host="$1"
  shift
  log "$host, CLUSTER $*: $(redis "$host" CLUSTER "$@")"
}
