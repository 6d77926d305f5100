# shellcheck disable=SC2034
# Sourced by: library.sh, whose helpers it uses. Start reading here.
# Changes:    nothing outside the shell that sources it.
#
# Sentinel promotes replicas. The scripts decide which replicas it may promote, and whether a
# member that it names as master may start. They also make pod 0 the first master, ask for a
# failover as soon as the master has exited, and fence and demote a master that is replaced. Only in
# a planned stop does a script promote a replica itself: see shortcut.sh.
#
#   held back   replica-priority 0,   replica-announced no    Sentinel won't promote or list it
#   released    replica-priority 100, replica-announced yes
#
# Every Redis starts held back. Until it is released, a replica answers reads only while it has a
# link to a master. An operator's priority 0 on a released replica looks different (it is still
# announced), and lasts until that Redis restarts, becomes master, or fails to answer a stopping
# master.
#
#   CONTAINER  SCRIPT          WHEN             WHAT
#   redis      init.sh         start            waits until it is safe to start, runs Redis
#              reconcile.sh    always           releases a replica in sync, holds back a new master
#                              once             has the Sentinels reconnect to a new pod
#              ready.sh        probe            only reads
#              stop-redis.sh   preStop          a master hands over to a replica with every write
#   sentinel   sentinel.sh     start            runs Sentinel
#              failover.sh     Redis exits      for a master, orders and announces a failover
#              fence.sh        in a failover    stops the writes of a master that still runs
#              step-down.sh    after failover   demotes this pod's Redis if it was replaced
#              report-disk.sh  always           tells the other pods what is on this disk
#
# timing.sh lists the scripts' waits.
. /etc/redis/group.sh

SAVED_CONF=/data/sentinel/sentinel.conf
REDIS_LOCK=/data/lock            # locked for as long as the redis container runs
ORDER_LOCK=/run/redis/order.lock # locked while failover.sh may still order a failover
ORDERED=/run/redis/ordered       # failover.sh has just ordered one
CAUGHT_UP=/data/caught-up        # as the master stops, each promotable replica has every write

# A shared lock, because BusyBox opens the file read-only, and NFS then refuses an exclusive one.
wait_for_redis_exit() {
  flock -s "$REDIS_LOCK" true
}

# send COMMAND...: sends several commands to this pod's Redis, on one connection.
send() {
  printf '%s\n' "$@" | redis "$LOCALHOST" > /dev/null
}

# A clock in steps of 10 ms. BusyBox's `date` has only whole seconds.
uptime_ms() {
  local seconds
  read -r seconds _ < /proc/uptime
  echo "${seconds%.*}${seconds#*.}0"
}

list_members() {
  printf '%s\n' $MEMBERS
}

# sentinel SUBCOMMAND...: asks this pod's Sentinel.
sentinel() {
  redis "$LOCALHOST" -p 26379 SENTINEL "$@"
}

# sentinel_info MASTER|REPLICAS|SENTINELS: what this pod's Sentinel knows, as name:value lines.
sentinel_info() {
  sentinel "$1" "$MASTER_NAME" | paste -d : - -
}

# Prints one line, such as "flags:s_down,master", or nothing if this pod's Sentinel does not answer.
master_flags() {
  sentinel_info MASTER | grep ^flags:
}

# In the opinion of this pod's Sentinel. If that does not answer, the master is neither down nor up.
is_master_down() {
  master_flags | grep -q s_down
}

is_master_up() {
  master_flags | grep -qv s_down
}

# Sentinel counts its own start as a reply. It has no run ID until Redis has really answered.
was_master_until_now() {
  local info
  info=$(sentinel_info MASTER)
  ! has "$info" runid: || return
  has "$info" "ip:$SELF" && [ "$(field "$info" last-ok-ping-reply)" -lt "$MAX_SILENCE_MS" ]
}

# Together with this one, the Sentinels that it has heard from lately are a majority.
hears_majority() {
  local age heard=1
  for age in $(field "$(sentinel_info SENTINELS)" last-hello-message); do
    [ "$age" -ge "$MAX_HELLO_AGE_MS" ] || heard=$((heard + 1))
  done
  [ "$heard" -gt $((MEMBER_COUNT / 2)) ]
}

# Stable across restarts: with a new id, a Sentinel could count its previous run as another voter.
sentinel_id() {
  echo "$1" | sha256sum | cut -c 1-40
}

# master_named_by HOST: the address that this Sentinel gives to clients.
master_named_by() {
  redis "$1" -p 26379 SENTINEL GET-MASTER-ADDR-BY-NAME "$MASTER_NAME" | head -n 1
}

# Prints the member that a majority of the Sentinels name as master and none disputes, or nothing.
current_master() {
  in_parallel "$MEMBERS" master_named_by | grep -xF "$(list_members)" | sort | uniq -c |
    awk -v members="$MEMBER_COUNT" '
      { votes = $1; address = $2 }
      END { if (NR == 1 && votes > members / 2) print address }'
}

# disk_report HOST: prints "STATE LAST_WRITE" from report-disk.sh in that pod, or nothing.
# Any client can name itself, so only a local one counts.
disk_report() {
  redis "$1" -p 26379 CLIENT LIST |
    sed -nE 's/.* addr=127.0.0.1:.* name=disk:([a-z]+):([0-9]+).*/\1 \2/p'
}

hold_back() {
  redis_ok "$1" CONFIG SET replica-priority 0 replica-announced no
}

# tune_sentinel INFO_PERIOD: two settings that only SENTINEL DEBUG offers. See timing.sh.
tune_sentinel() {
  [ "$(sentinel DEBUG info-period "$1" min-link-reconnect-period "$RECONNECT_MS")" = OK ]
}

is_held_back() {
  has "$1" replica_announced:0
}

# Held back, or set by an operator: either way, Sentinel will not promote this replica.
has_priority_zero() {
  has "$1" slave_priority:0
}

# True of any replica, except in a migration, where the members replicate from outside.
replicates_member() {
  has "$MEMBERS" "$(field "$1" master_host)"
}

# print_template MASTER FILE...
print_template() {
  local master="$1"
  shift
  sed "s/@SELF@/$SELF/; s/@MASTER@/$master/" "$@"
}

# Speed: after SIGTERM, a master waits for the acknowledgment that replicas send once a second. In a
# forced deletion, the failover needs that second. So this rejects writes, and has WAIT ask the
# replicas now. If one lags, the CLI times out before the last command, and Redis waits as usual.
confirm_writes() {
  [ ! -s "$STOPPING" ] || return 0 # the preStop hook has reached its end
  set -- $(printf '%s\n' \
    'CONFIG SET min-replicas-to-write 99 hz 100' \
    'CLIENT UNPAUSE' \
    'PUBLISH stopping now' \
    "WAIT $((MEMBER_COUNT - 1)) 0" \
    'CONFIG SET shutdown-timeout 0' | redis "$LOCALHOST")
  if [ "${1-} ${4-}" = "OK $((MEMBER_COUNT - 1))" ]; then # the replies to CONFIG SET and WAIT
    touch "$CAUGHT_UP"
  fi
}

# Runs Redis with REDIS_CONF, and the HELPERS beside it. The shell stays PID 1, because Redis
# would not reap the orphans that BusyBox's `timeout` leaves behind.
run_redis() {
  touch "$HAD_MEMBERS" # keeps a release of one server from starting on this volume
  rm -f "$CAUGHT_UP"
  for helper in $HELPERS; do
    sh "/etc/redis/$helper" 9>&- &
  done
  "$SERVER" "$REDIS_CONF" &
  trap 'confirm_writes; kill $!; wait $!; exit $?' TERM
  wait $!
  exit
}
