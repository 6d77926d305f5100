# shellcheck disable=SC2034
# Sourced by: every script. Start reading here.
# Changes:    nothing outside the shell that sources it.
#
# Sentinel promotes replicas. The scripts decide which replicas it may promote, and whether a
# member that it names as master may start. They also make pod 0 the first master, ask for a
# failover as soon as the master has exited, and demote a master that was replaced.
#
#   held back   replica-priority 0,   replica-announced no    Sentinel won't promote or list it
#   released    replica-priority 100, replica-announced yes
#
# Every Redis starts held back. An operator's priority 0 on a released replica looks different (it
# is still announced), and lasts until that Redis restarts, becomes master, or fails to answer a
# stopping master.
#
#   CONTAINER  SCRIPT          WHEN             WHAT
#   redis      init.sh         start            waits until it is safe to start, runs Redis
#              reconcile.sh    always           releases a replica in sync, holds back a new master
#              ready.sh        probe            only reads
#              stop-redis.sh   preStop          a master waits until a replica has every write
#   sentinel   sentinel.sh     start            runs Sentinel
#              failover.sh     Redis exits      orders a failover if that was the master
#              step-down.sh    after failover   demotes this pod's Redis if it was replaced
#              report-disk.sh  always           tells the other pods what is on this disk
#
# timing.sh lists the scripts' waits. A release with one member has no failover scripts.
set -u
. /etc/redis/release.env
. /etc/redis/timing.sh

REDIS_LOCK=/data/lock            # locked for as long as the redis container runs
ORDER_LOCK=/run/redis/order.lock # locked while failover.sh may still order a failover
REDIS_CONF=/run/redis/redis.conf # exists once init.sh has started Redis
STOPPING=/run/redis/stopping     # stop-redis.sh has begun: do not release this member
LAST_WRITE=/data/last-write      # see remember_last_write in startup.sh
SECRET=/run/secrets/redis
PASSWORDS=/run/redis/passwords # the copy of SECRET that this pod started with
LOCALHOST=127.0.0.1

# The pod sets POD_NAME, and MEMBERS: the addresses of the per-pod Services, in pod order.
# A recreated Service has a new address: delete all pods together to make them learn it.
# In a pod that is no member (the optional backup Jobs), SELF is empty.
ORDINAL="${POD_NAME##*-}"
MEMBER_COUNT=0
SELF=''
OTHERS=''
for member in $MEMBERS; do
  if [ "$MEMBER_COUNT" = "$ORDINAL" ]; then
    SELF=$member
  else
    OTHERS="$OTHERS $member"
  fi
  MEMBER_COUNT=$((MEMBER_COUNT + 1))
done

# The CLI logs in with REDISCLI_AUTH, which stays unset in a release without passwords.
load_password() {
  local file
  for file in "$SECRET/default" "$PASSWORDS/default"; do
    if [ -e "$file" ]; then
      IFS= read -r REDISCLI_AUTH < "$file"
      export REDISCLI_AUTH
    fi
  done
}

# is_password FILE: a blank first line, as from `echo "$UNSET" | base64`, is never a password.
is_password() {
  [ -e "$1" ] && head -n 1 "$1" | grep -q '[^[:space:]]'
}

log() {
  printf '%s %s: %s\n' "$(date -u +%FT%TZ)" "${0##*/}" "$*" >&2
}

die() {
  log "$*"
  exit 1
}

now() {
  date +%s
}

# retry SECONDS COMMAND...: repeats the command until it succeeds. Fails when the time is up.
retry() {
  local deadline=$(($(now) + $1))
  shift
  until "$@"; do
    [ "$(now)" -lt "$deadline" ] || return 1
    sleep "$RETRY_SECONDS"
  done
}

# --- Talking to servers. A reply may be an error message, or empty after a timeout.

# ask PORT HOST COMMAND...
ask() {
  local port="$1" host="$2"
  shift 2
  timeout "$REPLY_SECONDS" "$CLI" $CLI_OPTIONS -p "$port" -h "$host" "$@" 2>&1
}

# redis HOST COMMAND...
redis() {
  ask 6379 "$@"
}

# redis_ok HOST COMMAND...: succeeds if the reply is OK.
redis_ok() {
  [ "$(redis "$@")" = OK ]
}

# redis_info HOST: prints name:value lines. After an error or a timeout it prints that, and fails.
redis_info() {
  local info
  info=$(redis "$1" INFO persistence replication keyspace | tr -d '\r')
  printf '%s\n' "$info"
  is_master "$info" || has "$info" role:slave
}

local_info() {
  redis_info "$LOCALHOST"
}

# configure DIRECTIVE VALUE...: changes this pod's Redis until it restarts.
configure() {
  redis_ok "$LOCALHOST" CONFIG SET "$@"
}

# send COMMAND...: sends several commands to this pod's Redis, on one connection.
send() {
  printf '%s\n' "$@" | redis "$LOCALHOST" > /dev/null
}

# sentinel SUBCOMMAND...: asks this pod's Sentinel.
sentinel() {
  ask 26379 "$LOCALHOST" SENTINEL "$@"
}

# sentinel_info MASTER|REPLICAS|SENTINELS: what this pod's Sentinel knows, as name:value lines.
sentinel_info() {
  sentinel "$1" "$MASTER_NAME" | paste -d : - -
}

# In the opinion of this pod's Sentinel.
is_master_down() {
  sentinel_info MASTER | grep -q s_down
}

# master_named_by HOST: the address that this Sentinel gives to clients.
master_named_by() {
  ask 26379 "$1" SENTINEL GET-MASTER-ADDR-BY-NAME "$MASTER_NAME" | head -n 1
}

# Prints the member that a majority of the Sentinels name as master and none disputes, or nothing.
agreed_master() {
  in_parallel "$MEMBERS" master_named_by | grep -xF "$(list_members)" | sort | uniq -c |
    awk -v members="$MEMBER_COUNT" '
      { votes = $1; address = $2 }
      END { if (NR == 1 && votes > members / 2) print address }'
}

# disk_report HOST: prints "STATE LAST_WRITE" from report-disk.sh in that pod, or nothing.
# Any client can name itself, so only a local one counts.
disk_report() {
  ask 26379 "$1" CLIENT LIST |
    sed -nE 's/.* addr=127.0.0.1:.* name=disk:([a-z]+):([0-9]+).*/\1 \2/p'
}

# in_parallel HOSTS FUNCTION [ARGUMENT]: a host that does not answer delays no other.
in_parallel() (
  for host in $1; do
    "$2" "$host" "${3:-}" &
  done
  wait
)

list_members() {
  printf '%s\n' $MEMBERS
}

hold_back() {
  redis_ok "$1" CONFIG SET replica-priority 0 replica-announced no
}

# tune_sentinel INFO_PERIOD: two settings that only SENTINEL DEBUG offers. See timing.sh.
tune_sentinel() {
  [ "$(sentinel DEBUG info-period "$1" min-link-reconnect-period "$RECONNECT_MS")" = OK ]
}

# --- Reading replies. INFO is the output of redis_info or sentinel_info.

# field INFO NAME: prints the value, or one value per server if INFO describes several.
field() {
  printf '%s\n' "$1" | sed -n "s/^$2://p"
}

# has WORDS WORD: needs no new process, which keeps the probe and reconcile.sh cheap.
has() {
  local word
  for word in $1; do
    [ "$word" = "$2" ] && return 0
  done
  return 1
}

is_master() {
  has "$1" role:master
}

is_loading() {
  has "$1" loading:1
}

is_linked() {
  has "$1" master_link_status:up
}

is_held_back() {
  has "$1" replica_announced:0
}

# Held back, or set by an operator: either way, Sentinel will not promote this replica.
has_priority_zero() {
  has "$1" slave_priority:0
}

# True of any replica, unless the release replicates from outside (a standby or a migration).
follows_member() {
  has "$MEMBERS" "$(field "$1" master_host)"
}

# has_offset INFO OFFSET: this replica has applied its master's writes up to OFFSET.
has_offset() {
  is_linked "$1" && [ "$(field "$1" slave_repl_offset)" -ge "$2" ]
}

# key_count INFO: in all databases.
key_count() {
  printf '%s\n' "$1" | awk -F '[=,]' '/^db[0-9]+:/ { keys += $2 } END { print keys + 0 }'
}

# --- Writing configuration. Values go through printf, because dash's echo expands backslashes.

# print_setting DIRECTIVE VALUE
print_setting() {
  printf '%s "%s"\n' "$1" "$(escape "$2")"
}

escape() {
  printf '%s\n' "$1" | sed 's/["\\]/\\&/g'
}

load_password
