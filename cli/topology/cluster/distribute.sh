#!/bin/sh
# Called by: `restore`, in its helper pod, after library.sh, server.sh and restore-mark.sh.
# Usage:     distribute.sh check|replace
# Changes:   check changes nothing, and prints keys=COUNT, master_keys=COUNT,COUNT,... and
#            used_memory=BYTES of the fullest target. replace REPLACES all keys and functions of
#            the targets, and prints keys=COUNT as it goes. It writes only as LOADER, so only while
#            clients are blocked.
# It reads these variables:
#   FILES      words of FILE/SLOTS: the RDB files, and the slots that each stands for
#   TARGETS    words of ADDRESS/SLOTS: the masters, and the slots that each is to have
#   LUA        distribute.lua, and LARGE_KEY_LUA large-key.lua
#   LARGEST    the most bytes in what cannot be split: an element, or a key of a module's type
#   check      The backup is on standard input: an archive, or if BYTES is set, a dump.rdb.
#              UNREADABLE is the message for a file that does not load.
#   replace    LOADER is the user that gate.sh has added. With CLAIM=yes, the slots have no living
#              owner. MEMBERS is all members, and REPLICAS those that follow the targets.

TIMEOUT_SECONDS=60
CATCH_UP_SECONDS=3600
# shellcheck disable=SC2034 # for `redis` and `retry`: no failover is waiting for these replies
REPLY_SECONDS=30 RETRY_SECONDS=$BUSY_SECONDS

# FLUSHALL may be disabled, and would block a large master until it is taken for dead.
UNLINK_PAGE="#!lua flags=allow-cross-slot-keys
  local page = redis.call('SCAN', ARGV[1], 'COUNT', 50000)
  for _, key in ipairs(page[2]) do redis.call('UNLINK', key) end
  return page[1]"

# as_loader HOST COMMAND...: the CLI sends a user name only with a password.
as_loader() {
  REDISCLI_AUTH=${REDISCLI_AUTH:-none} timeout "$REPLY_SECONDS" \
    "$CLI" $CLI_OPTIONS --user "$LOADER" -p 6379 -h "$@" 2>&1
}

# for_each_target FUNCTION: calls it with ADDRESS and SLOTS.
for_each_target() {
  local target
  for target in $TARGETS; do
    "$1" "${target%/*}" "${target#*/}"
  done
}

# load FILE: when asked to, Valkey reads a newer Redis format unless it meets a type that it lacks.
# MIGRATE uses TLS if the cluster bus would.
load() {
  start_server "dbfilename $1" "$(grep '^tls-cluster' /etc/redis/cluster.conf)" \
    "$([ "$SERVER" != valkey-server ] || echo rdb-version-check relaxed)"
  wait_for has_loaded && return
  wait "$server_pid"
  [ $? != 137 ] || exit 137
  die "${UNREADABLE:-$1 does not load}: $(last_warnings)"
}

# fail_with REPLY: the error of a script.
fail_with() {
  local reason="${1%% script: *}"
  is_server_running || exit 137
  case $reason in
    TOOLARGE*) die "${reason#TOOLARGE }; raise the memory limit" ;;
    *) die "$reason" ;;
  esac
}

# send_piece ADDRESS: sends the commands on standard input. Without a LOADER, it only reads them.
send_piece() {
  local reply
  if [ -z "${LOADER:-}" ]; then
    cat > /dev/null
  else
    reply=$(as_loader "$1" --pipe) || die "$1 replied: $(echo "$reply" | sed -n 2p)"
  fi
}

# send_large_key ADDRESS KEY: the key is in hexadecimal.
send_large_key() {
  local position=0 line
  until [ "$position" = end ]; do
    line=$(private_slow -d '' EVAL "$LARGE_KEY_LUA" 0 "$2" "$position" "$LARGEST" | {
      IFS= read -r line
      printf '%s\n' "$line"
      [ "${line%% *}" != at ] || send_piece "$1"
    }) || exit
    [ "${line%% *}" = at ] || fail_with "$line"
    position=${line#at }
  done
}

# The least memory in which a master holds the loaded keys. Their tables count half, because a full
# server does not double them when one that loads the file does.
data_memory() {
  private_slow MEMORY STATS | awk '{ stats[name] = $1; name = $1 }
    END { tables = stats["overhead.db.hashtable.lut"]
      printf "%.0f", stats["total.allocated"] - stats["startup.allocated"] - tables / 2 }'
}

# scan SLOTS: counts the keys in the file "counts", and sends them if there is a LOADER.
scan() {
  local cursor=0 address key
  echo "file $(data_memory)" >> counts
  while true; do
    printf %s "${REDISCLI_AUTH:-none}" |
      private_slow -x EVAL "$LUA" 0 "$cursor" "$1" "$TARGETS" "$LARGEST" "${LOADER:-}" > page
    cursor=$(head -n 1 page | grep -xE '[0-9]+') || fail_with "$(cat page)"
    sed -n 's/^count //p' page >> counts
    sed -n 's/^large //p' page > large-keys
    while read -r address key; do
      send_large_key "$address" "$key" < /dev/null
    done < large-keys
    [ -z "${LOADER:-}" ] || print_counts
    [ "$cursor" != 0 ] || return 0
  done
}

# The estimates for small keys are too high, so they only divide each file's memory among targets.
scale_counts() {
  awk 'FNR == 1 { file = 0 } $1 == "file" { memory[++file] = $2; next }
    NR == FNR { sum[file] += $3; next }
    $1 { printf "%s %s %.0f\n", $1, $2, ($3 ? $3 * memory[file] / sum[file] : 0) }' counts counts
}

print_counts() {
  scale_counts |
    awk '{ all += $2; keys[$1] += $2; bytes[$1] += $3; if (bytes[$1] > most) most = bytes[$1] }
      END { printf "keys=%.0f\nused_memory=%.0f\nmaster_keys=", all, most
        for (n = 1; n in keys; n++) printf "%s%.0f", (n > 1 ? "," : ""), keys[n]; print "" }'
}

receive() {
  if [ -n "$BYTES" ]; then
    cat > dump.rdb || die 'the helper pod has no room for the file'
    [ "$(stat -c %s dump.rdb)" -eq "$BYTES" ] || die 'only part of the file arrived'
  elif [ -n "$FILES" ]; then
    tar -xf - $(printf '%s\n' $FILES | cut -d / -f 1) 2> tar.log ||
      die "the archive is incomplete, or the helper pod has no room: $(head -n 1 tar.log)"
  fi
  cat > /dev/null
}

check_databases() {
  local others
  others=$(private_slow INFO keyspace | sed -nE 's/^db([1-9][0-9]*):.*/\1/p' | paste -s -d , -)
  [ -z "$others" ] ||
    die "it has keys in database $others, and a cluster has only database 0; move or delete them"
}

# Adds the loaded file's libraries to those of the earlier files, as send_functions will.
check_functions() {
  local reply
  private_slow -D '' FUNCTION DUMP > functions
  [ ! -e merged ] || private_slow -X payload FUNCTION RESTORE payload FLUSH < merged > /dev/null
  reply=$(private_slow -X payload FUNCTION RESTORE payload REPLACE < functions)
  [ "$reply" = OK ] ||
    die "the functions of its shards conflict ($reply); restore one shard at a time, with --shard"
  private_slow -D '' FUNCTION DUMP > merged
}

is_reachable() {
  [ "$(redis "$1" PING)" = PONG ]
}

check_reachable() {
  retry "$TIMEOUT_SECONDS" is_reachable "$1" ||
    die "the helper pod can't reach the master $1: $(redis "$1" PING)"
}

# This reads every key as `replace` will, so that whatever would fail there fails here.
check() {
  local file LOADER=''
  receive
  for file in $FILES; do
    load "${file%/*}"
    check_databases
    check_functions
    scan "${file#*/}"
    stop_server || exit # as when it ran out of memory at the very end
  done
  for_each_target check_reachable
  print_counts
}

# knows_owner MEMBER ID SLOTS
knows_owner() {
  redis "$1" CLUSTER NODES | grep -q "^$2 .*connected $(echo "$3" | tr , ' ')\$"
}

# try_claim HOST SLOTS: succeeds if all members already say that HOST owns them. A new epoch is not
# enough, because a member may credit the lost node with the epoch of the one at its address. So a
# member that disagrees drops the slots, and gives them to the first master that claims them.
try_claim() {
  local ranges id member agreed=yes
  ranges=$(echo "$2" | tr , '\n' | awk -F - '{ printf " %s %s", $1, $NF }')
  id=$(redis "$1" CLUSTER MYID)
  knows_owner "$1" "$id" "$2" ||
    printf '%s\n' MULTI "CLUSTER DELSLOTSRANGE$ranges" "CLUSTER ADDSLOTSRANGE$ranges" \
      'CLUSTER BUMPEPOCH' EXEC | as_loader "$1" > /dev/null
  knows_owner "$1" "$id" "$2" || return
  for member in $MEMBERS; do
    if [ "$member" != "$1" ] && ! knows_owner "$member" "$id" "$2"; then
      redis "$member" CLUSTER DELSLOTSRANGE $ranges > /dev/null
      agreed=no
    fi
  done
  [ "$agreed" = yes ]
}

claim() {
  retry "$TIMEOUT_SECONDS" try_claim "$1" "$2" || die "not all members accept $1 as the new owner"
}

is_serving() {
  has "$(read_state "$1")" cluster_state:ok
}

has_freed_old_data() {
  has "$(redis "$1" INFO memory | tr -d '\r')" lazyfree_pending_objects:0
}

# expect_ok HOST COMMAND...
expect_ok() {
  local reply
  reply=$(as_loader "$@")
  [ "$reply" = OK ] || die "$1 replied: ${reply:-nothing}"
}

await_cluster() {
  retry "$TIMEOUT_SECONDS" is_serving "$1" || die "$1 says that the cluster is down"
}

# mark HOST: the mark replaces all functions in one step, so that an earlier mark never lapses.
mark() {
  local reply
  reply=$(printf '%s\n' MULTI 'FUNCTION FLUSH' "FUNCTION LOAD $MARK_LIBRARY" EXEC | as_loader "$1")
  has "$reply" "$MARK" || die "$1 replied: ${reply:-nothing}"
}

unmark() {
  expect_ok "$1" FUNCTION DELETE "$MARK"
}

erase() {
  local cursor=0
  await_cluster "$1"
  while true; do
    cursor=$(as_loader "$1" EVAL "$UNLINK_PAGE" 0 "$cursor")
    echo "$cursor" | grep -qxE '[0-9]+' || die "$1 replied: ${cursor:-nothing}"
    [ "$cursor" != 0 ] || break
  done
  retry "$CATCH_UP_SECONDS" has_freed_old_data "$1"
}

# The library of any file goes to every master, because its keys may now be on any of them.
send_functions() {
  expect_ok "$1" -X payload FUNCTION RESTORE payload REPLACE < functions
}

# has_caught_up REPLICA: it has all that its master has. One that is down or has taken over is not
# waited for: the first returns held back, and check_unchanged notices the second.
has_caught_up() {
  local info offset
  info=$(redis_info "$1") && ! is_master "$info" || return 0
  offset=$(field "$(redis_info "$(field "$info" master_host)")" master_repl_offset)
  [ -z "$offset" ] || has_offset "$(redis_info "$1")" "$offset"
}

# A replica that took over in between may lack keys. A master that restarted has lost LOADER.
check_unchanged() {
  is_master "$(redis_info "$1")" && [ "$(as_loader "$1" ACL WHOAMI)" = "$LOADER" ] && return
  die "the master $1 has stopped or changed"
}

replace() {
  local file replica
  for_each_target check_unchanged
  [ "$CLAIM" = yes ] || for_each_target await_cluster # the mark erases the functions
  # The mark comes first: with its slots, an empty shard looks healthy and would be backed up.
  for_each_target mark
  [ "$CLAIM" != yes ] || for_each_target claim
  for_each_target erase
  for file in $FILES; do
    load "${file%/*}"
    private_slow -D '' FUNCTION DUMP > functions
    for_each_target send_functions
    scan "${file#*/}"
    stop_server
  done
  for replica in $REPLICAS; do
    retry "$CATCH_UP_SECONDS" has_caught_up "$replica"
  done
  for_each_target check_unchanged
  for_each_target unmark
}

umask 077
cd /data || exit 1
: > counts
"$1"
