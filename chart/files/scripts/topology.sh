# shellcheck disable=SC2034
# Sourced by: library.sh, whose helpers it uses. Start reading here.
# Changes:    nothing outside the shell that sources it.
#
# Every failover has the same steps: stop the writes (writes.sh), find the best replica, promote it
# and announce it (promotion.sh), and let the clients go. The master's own pod takes them if it can,
# which is the "shortcut". Otherwise Sentinel chooses the replica, after an election or an order
# (SENTINEL FAILOVER), and fence.sh takes the other steps. Where that fails, Sentinel does.
#
# Every Redis starts "held back": Sentinel won't promote or list it, and it answers reads only while
# it has a link to a master. It is "released" once it is in sync. An operator's priority 0 on a
# released replica lasts until that Redis restarts or becomes master.
#
#   EVENT                    CONTAINER  LISTENER        WHAT IT DOES
#   start                    redis      init.sh         waits until it is safe to run Redis
#                            sentinel   sentinel.sh     runs Sentinel, and the listeners beside it
#   preStop                  redis      stop-redis.sh   takes the shortcut, or prepares an order
#   SIGTERM                  redis      run-redis.sh    hurries a master whose hook was cut short
#                            sentinel   sentinel.sh     waits for Redis's exit and the failover
#   Redis exits              sentinel   failover.sh     takes the shortcut, or gives an order
#   a pod falls silent       sentinel   watch.sh        finds out whether the master's pod is gone
#   a pod is gone, a vote    sentinel   elections.sh    sets how long Sentinel waits
#   an election or an order  sentinel   fence.sh        stops the writes, checks and promotes
#   a new master             sentinel   step-down.sh    saves it, and has this member follow it
#   replicas don't confirm   redis      heartbeat.sh    pauses a master that is cut off
#   a renewed certificate    redis      reload-tls.sh   has Redis load it
#                            sentinel   tls.sh          restarts Sentinel
#   timer                    redis      reconcile.sh    releases, holds back or unpauses this member
#                            redis      renew-links.sh  has the Sentinels reconnect, once
#                            sentinel   report-disk.sh  tells the other pods what is on this disk
#                            sentinel   valkey.sh       restarts a Sentinel that has stale votes
#
#   A DEAD NODE  POD     FUNCTION
#   after 0.8 s  master  heartbeat.sh: beat         pauses writes, if the pod is only cut off
#   after 1.1 s  others  watch.sh: is_gone          finds it silent and unreachable
#                others  elections.sh: hurry        has Sentinel hold the election now
#   after 1.5 s  winner  fence.sh: guard_choice     compares the replicas, and promotes the best
#                all     step-down.sh               follows the new master
#
#   SIGNAL         FROM                    TO                         MEANING
#   STOPPING       stop-redis.sh           all                        the preStop hook has begun
#   HOOK_ENDED     stop-redis.sh           run-redis.sh, end_if_hung  it was not cut short
#   REDIS_LOCK     init.sh                 failover.sh, sentinel.sh   the container "redis" runs
#   ORDER_LOCK     failover.sh             sentinel.sh                Sentinel must not exit yet
#   GONE           watch.sh                elections.sh, fence.sh     the master's pod is gone
#   EVENTS         notify, Sentinel        elections.sh               change Sentinel's timing
#   COOLDOWN_END   elections.sh            its next run               the last master hung
#   STARTING_OVER  start_over              sentinel.sh                Sentinel did not crash
#   FUSE           end_if_hung             run-redis.sh               kill Redis
#   SENTINEL_CONF  Sentinel                all                        its master, replicas and epoch
#   a write pause  claim_writes            claim_writes, in any pod   a failover is under way
#   no more PINGs  pause_writes            reconcile.sh               the pause is a failover's
#   a heartbeat    heartbeat.sh            watch.sh, in other pods    the master still replicates
#   a client name  report-disk.sh          disk_report, in any pod    what is on this disk
#   an ACL right   fence.sh                whoever gives an order     fence.sh is listening
#
# timing.sh lists the scripts' waits.
. /etc/redis/group.sh

# Both containers see /data and /run/redis/shared. Each has its own /run/redis.
STOPPING=/run/redis/shared/stopping
HOOK_ENDED=/run/redis/shared/hook-ended
REDIS_LOCK=/data/lock
ORDER_LOCK=/run/redis/order.lock
GONE=/run/redis/gone
EVENTS=/run/redis/shared/events
COOLDOWN_END=/run/redis/cooldown-end
STARTING_OVER=/run/redis/starting-over
FUSE=/run/redis/shared/fuse
SENTINEL_CONF=/run/redis/shared/sentinel.conf # in memory, because it has the password
SAVED_CONF=/data/sentinel/sentinel.conf       # see save_state

CHANNEL=__scripts__ # the scripts publish only here; ACL users cannot

# Sentinel prefers the lowest priority. A stock server that someone attaches has 100.
MEMBER_PRIORITY=99
HELD_BACK="replica-priority 0 replica-announced no replica-serve-stale-data $STALE_READS_HELD_BACK"

# A shared lock, because BusyBox opens the file read-only, and NFS then refuses an exclusive one.
wait_for_redis_exit() {
  flock -s "$REDIS_LOCK" true
}

# send HOST COMMAND...: sends several commands on one connection, and prints the replies.
send() {
  local host="$1"
  shift
  printf '%s\n' "$@" | redis "$host"
}

# A clock in steps of 10 ms. BusyBox's `date` has only whole seconds.
uptime_ms() {
  local seconds
  read -r seconds _ < /proc/uptime
  echo "${seconds%.*}${seconds#*.}0"
}

# seconds MILLISECONDS: at least 0.
seconds() {
  set -- $(($1 > 0 ? $1 : 0))
  printf '%d.%03d\n' $(($1 / 1000)) $(($1 % 1000))
}

# is_before DEADLINE: a value of uptime_ms.
is_before() {
  [ "$(uptime_ms)" -lt "$1" ]
}

list_members() {
  printf '%s\n' $MEMBERS
}

is_majority() {
  [ "$1" -gt $((MEMBER_COUNT / 2)) ]
}

# knock HOST SECONDS: prints HOST for each port that accepts a connection. Without a login or a
# handshake, only the kernel has to answer, so a busy pod passes.
knock() (
  unset REDISCLI_AUTH
  for port in 6379 26379; do
    error=$(timeout "$2" "$CLI" -h "$1" -p "$port" < /dev/null 2>&1) && [ -z "$error" ] &&
      echo "$1" &
  done
  wait
)

# has_lost_network SECONDS: a forced deletion may leave a pod only the connections that are open. It
# then ends its Sentinel, so that watch.sh in the other pods finds it gone.
has_lost_network() {
  [ -e "$STOPPING" ] && [ -z "$(in_parallel "$OTHERS" knock "$1")" ]
}

# may_end_sentinel SECONDS: for a pod whose Redis may still run. It looks the same if the other pods
# are being replaced. If those start without a disk, only this Sentinel can tell them the master.
may_end_sentinel() {
  [ "$DURABLE" = yes ] && has_lost_network "$1"
}

# --- Sentinel.

# sentinel SUBCOMMAND...: asks this pod's Sentinel.
sentinel() {
  redis "$LOCALHOST" -p 26379 SENTINEL "$@"
}

# sentinel_info MASTER|REPLICAS: what this pod's Sentinel knows, as name:value lines.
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

no_failover_in_progress() {
  master_flags | grep -qv failover_in_progress
}

# Prints the priority of each released replica that Sentinel hears from.
healthy_replicas() {
  sentinel_info REPLICAS |
    sed -n '/^flags:/ h; /^slave-priority:/ { G; s/.*:\(.*\)\nflags:slave$/\1/p; }'
}

# silent_peers HOST MILLISECONDS [MASTER]: prints "ADDRESS WAIT" for each Sentinel, or the master,
# that has left a PING of that pod's unanswered for that long, or is out of touch.
silent_peers() {
  redis "$1" -p 26379 SENTINEL "${3:-SENTINELS}" "$MASTER_NAME" |
    awk -v limit="$2" -v hello_limit="$MAX_HELLO_AGE_MS" -f /etc/redis/silent-peers.awk
}

# hears_majority SILENT_PEERS
hears_majority() {
  set -- $1
  is_majority $((MEMBER_COUNT - $# / 2))
}

# Stable across restarts: with a new id, a Sentinel could count its previous run as another voter.
sentinel_id() {
  echo "$1" | sha256sum | cut -c 1-40
}

# master_named_by HOST: the address that this Sentinel gives to clients.
master_named_by() {
  redis "$1" -p 26379 SENTINEL GET-MASTER-ADDR-BY-NAME "$MASTER_NAME" | head -n 1
}

# The same for this pod's Sentinel, from its file, which is cheaper and works while it is suspended.
named_master() {
  sed -n 's/^sentinel monitor [^ ]* \([^ ]*\) .*/\1/p' "$SENTINEL_CONF"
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

own_down_after() {
  echo $((DOWN_AFTER_MS + ORDINAL * STAGGER_MS))
}

# start_over SENTINEL_PID: after a SIGTERM, a suspended Sentinel could still save its choice.
start_over() {
  : > "$STARTING_OVER"
  kill -KILL "$1" 2> /dev/null
}

# subscribe EVENT...: prints three lines for each subscription and event: "subscribe" or "message",
# a name, and details.
subscribe() {
  "$CLI" $CLI_OPTIONS -p 26379 SUBSCRIBE "$@" 2> /dev/null
}

# notify EVENT [DETAILS]: sends elections.sh an event in that form.
notify() {
  printf 'message\n%s\n%s\n' "$1" "${2-}" 1<> "$EVENTS"
}

# Has Sentinel read each replica's priority and offset now.
refresh_sentinel() {
  notify refresh
  sleep "$REFRESH_SECONDS"
}

# Prints the path of the file that Sentinel's last run has left.
last_conf() {
  if [ -e "$SENTINEL_CONF" ]; then echo "$SENTINEL_CONF"; else echo "$SAVED_CONF"; fi
}

# What the next pod needs of Sentinel's file: the master, the members and the epochs.
print_state() {
  grep -E '^(sentinel (monitor|(current|config|leader)-epoch)|# members) ' "$SENTINEL_CONF"
}

# Without the sync, a power cut can leave an empty file, and the master would be forgotten.
save_state() {
  {
    flock 7 && print_state > "$SAVED_CONF.new" && sync "$SAVED_CONF.new" &&
      mv "$SAVED_CONF.new" "$SAVED_CONF" && sync "${SAVED_CONF%/*}"
  } 7>> /run/redis/save.lock
}

# --- Members.

hold_back() {
  redis_ok "$1" CONFIG SET $HELD_BACK
}

# release HOST PRIORITY
release() {
  redis_ok "$1" CONFIG SET replica-priority "$2" replica-announced yes \
    replica-serve-stale-data "$STALE_READS_RELEASED"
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
