# shellcheck disable=SC2034
# Sourced by: topology.sh, wherever scripts deal with other servers. It uses library.sh's helpers.
# Changes:    nothing outside the shell that sources it.
#
# topology.sh defines current_master, which prints the address of this group's master, or nothing.

STOPPING=/run/redis/stopping # the preStop hook has begun: do not release this member
LAST_WRITE=/data/last-write  # see recover_from_last_run in startup.sh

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

now() {
  date +%s
}

# repeat COMMAND...: until it succeeds. Fails after GIVE_UP_AT, which is a value of `now`. Unlike
# `retry`, it reads the clock only after a failure.
repeat() {
  until "$@"; do
    [ "$(now)" -lt "$GIVE_UP_AT" ] || return 1
    sleep "$RETRY_SECONDS"
  done
}

# retry SECONDS COMMAND...: repeats the command for at most this long.
retry() {
  local GIVE_UP_AT=$(($(now) + $1))
  shift
  repeat "$@"
}

# --- Talking to servers.

# in_parallel HOSTS FUNCTION [ARGUMENT...]: a host that does not answer delays no other.
in_parallel() (
  all_hosts=$1 for_each=$2
  shift 2
  for host in $all_hosts; do
    "$for_each" "$host" "$@" &
  done
  wait
)

# redis_ok HOST COMMAND...: succeeds if the reply is OK.
redis_ok() {
  [ "$(redis "$@")" = OK ]
}

# redis_info HOST: prints name:value lines. After an error or a timeout it prints that, and fails.
redis_info() {
  local info
  info=$(print_lines "$(redis "$1" INFO persistence replication keyspace)")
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

# --- Reading replies. INFO is name:value lines, as from redis_info. What a stopping master needs
# starts no program, because each one prolongs its write pause.

LINE_ENDS=$(printf '\n\r')

# print_lines TEXT: without carriage returns.
print_lines() {
  local IFS="$LINE_ENDS"
  printf '%s\n' $1
}

# field INFO NAME: prints the value, or one value per server if INFO describes several.
field() {
  local line IFS="$LINE_ENDS"
  for line in $1; do
    case $line in
      "$2":*) printf '%s\n' "${line#*:}" ;;
    esac
  done
}

is_loading() {
  has "$1" loading:1
}

is_master() {
  has "$1" role:master
}

is_linked() {
  has "$1" master_link_status:up
}

# has_offset INFO OFFSET: this replica has applied its master's writes up to OFFSET.
has_offset() {
  is_linked "$1" && [ "$(field "$1" slave_repl_offset)" -ge "$2" ]
}

# key_count INFO: in all databases.
key_count() {
  printf '%s\n' "$1" | awk -F '[=,]' '/^db[0-9]+:/ { keys += $2 } END { print keys + 0 }'
}

# --- Writing configuration.

# print_setting DIRECTIVE VALUE
print_setting() {
  printf '%s "%s"\n' "$1" "$(escape "$2")"
}
