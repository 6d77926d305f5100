# Sourced by: take-over.sh and go-back.sh.
# Changes:    nothing by itself. These steps move the master role between the source
#             and this release, and redirect the source's Sentinels.
. /etc/redis/source.sh
. /etc/redis/blocked-clients.sh

# Writes wait this long for the new master to catch up. Then the old master resumes by itself.
readonly CATCH_UP_MS=1500

# It does not resume if it can't connect to the new master or log in, so we abort after these polls.
readonly POLL_COUNT=35
readonly POLL_SECONDS=0.05

# A Sentinel that has lost its connection takes up to a second to open another.
readonly RECONNECT_SECONDS=1.5

# More votes than there are Sentinels.
readonly UNREACHABLE_QUORUM=1000

# lack_of_room INFO: prints nothing if the data fits. A replica ignores maxmemory, and as master it
# would evict keys or reject writes.
lack_of_room() {
  local used limit
  limit=$(field "$1" maxmemory)
  [ "${limit:-0}" != 0 ] || return 0
  used=$(($(field "$1" used_memory) - $(field "$1" mem_not_counted_for_evict)))
  [ "$used" -lt "$limit" ] ||
    echo "the data needs $((used >> 20)) MiB, and maxmemory is $((limit >> 20)) MiB"
}

# pod_at HOST: the name of the member with this address.
pod_at() {
  local position
  position=$(list_members | grep -nxF "$1")
  echo "${POD_NAME%-*}-$((${position%%:*} - 1))"
}

refuse() {
  die "nothing changed: $*"
}

# role_after_failover ADDRESS: waits until its FAILOVER is over. Fails after the last poll.
role_after_failover() {
  local info polls=0
  while true; do
    info=$(ask_source $1 INFO replication | tr -d '\r')
    has "$info" master_failover_state:no-failover && break
    [ $((polls += 1)) -lt "$POLL_COUNT" ] || return 1
    sleep "$POLL_SECONDS"
  done
  field "$info" role
}

# hand_over FROM TO: the master at the ADDRESS FROM pauses writes until its replica TO has them
# all, and they swap roles. On failure FROM accepts writes again, and this prints why.
hand_over() {
  local reply role
  source_password | ask_source $1 -x CONFIG SET masterauth > /dev/null
  # As a writable replica, it would acknowledge writes that never reach the new master.
  ask_source $1 CONFIG SET replica-read-only yes > /dev/null
  pause_and_close_blocked ask_source $1
  reply=$(ask_source $1 FAILOVER TO $2 TIMEOUT "$CATCH_UP_MS")
  if ! role=$(role_after_failover "$1"); then
    ask_source $1 FAILOVER ABORT > /dev/null
    role=$(role_after_failover "$1")
  fi
  [ "$role" != slave ] || return 0

  ask_source $2 REPLICAOF $1 > /dev/null # it may have promoted itself just before the abort
  [ "$role" != master ] || ask_source $1 CLIENT UNPAUSE > /dev/null
  echo "$1 could not hand over to $2 (FAILOVER: ${reply:-no answer}); see its log"
  return 1
}

# disconnect_clients ADDRESS: they have waited since hand_over, and now find the new master.
disconnect_clients() {
  printf '%s\n' 'CLIENT KILL TYPE normal' 'CLIENT UNPAUSE' | ask_source $1 > /dev/null
}

# Once roles start to change, the script must finish even if kubectl is interrupted.
ignore_interrupts() {
  trap '' HUP INT PIPE
}

# locate_sentinel ID_PREFIX CLIENT SERVER: prints the address of the Sentinel behind a connection.
# One that reaches its own pod through a Service, as in redis-ha, seems to call from the node.
locate_sentinel() {
  case $(ask_old_sentinel "$3" MYID) in
    "$1"*) echo "$3" ;;
    *) echo "$2" ;;
  esac
}

# list_old_sentinels ADDRESS: the Sentinels that monitor it, found by their connection names.
# Fails without a list, which always has at least our own connection. The list has IPv6 addresses
# in brackets, which the CLI does not accept.
list_old_sentinels() {
  local first second id client server host='\([^ ]*\):[0-9]*'
  first=$(ask_source $1 CLIENT LIST | grep ' addr=') || return 1
  sleep "$RECONNECT_SECONDS"
  second=$(ask_source $1 CLIENT LIST | grep ' addr=') || return 1
  printf '%s\n' "$first" "$second" |
    sed -n "s/.* addr=$host laddr=$host .* name=sentinel-\([^ ]*\)-cmd .*/\3 \1 \2/p" |
    tr -d '[]' | sort -u | while read -r id client server; do
    locate_sentinel "$id" "$client" "$server"
  done | sort -u
}

# old_settings SENTINEL: prints name:value lines.
old_settings() {
  ask_old_sentinel "$1" MASTER "$SOURCE_MASTER_NAME" | paste -d : - -
}

# set_quorum SENTINEL EXTRA_VOTES PUBLISH_COMMAND
set_quorum() {
  local quorum
  quorum=$(field "$(old_settings "$1")" quorum)
  [ -n "$quorum" ] && [ "$(ask_old_sentinel "$1" SET "$SOURCE_MASTER_NAME" \
    quorum $((quorum % UNREACHABLE_QUORUM + $2)) rename-command PUBLISH "$3")" = OK ]
}

# A suspended Sentinel still reports the master to clients, but starts no failover. It publishes
# nothing either, so this release's Sentinels do not discover it.
suspend_sentinel() {
  set_quorum "$1" "$UNREACHABLE_QUORUM" NOTHING
}

resume_sentinel() {
  set_quorum "$1" 0 PUBLISH
}

# redirect_sentinel SENTINEL ADDRESS: points it at another master with the same settings.
redirect_sentinel() {
  local settings
  settings=$(old_settings "$1" | grep -E '^(quorum|down-after|failover-timeout|parallel)' |
    tr ':\n' '  ')
  {
    # From Redis 8.12 on, it would take a master for down whose certificate lacks this address.
    # Other versions refuse the setting, and without TLS it has no effect.
    echo 'SENTINEL CONFIG SET tls-verify-hostnames no'
    echo "SENTINEL REMOVE $SOURCE_MASTER_NAME"
    echo "SENTINEL MONITOR $SOURCE_MASTER_NAME $2 $UNREACHABLE_QUORUM"
    echo 'CLIENT KILL TYPE pubsub' # subscribed clients reconnect, and ask for the master
    print_setting "SENTINEL SET $SOURCE_MASTER_NAME $settings auth-pass" "$(source_password)"
  } | ask_source "$1" "$SOURCE_PORT" > /dev/null
}
