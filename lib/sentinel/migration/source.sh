# shellcheck disable=SC2034
# Sourced by: the scripts of a migration.
# Changes:    nothing by itself. The source is the external server that this release replicates
#             from until it takes over. An ADDRESS is one string, "HOST PORT". Without quotes, it
#             gives the two arguments HOST and PORT.
. /etc/redis/startup.sh
. /etc/redis/disk.sh
. /etc/redis/source.env
. /etc/redis/source-options.sh

source_password() {
  head -n 1 /run/secrets/source/password 2> /dev/null | tr -d '\r\n'
}

# ask_source HOST PORT COMMAND...: queries any server, using the source's password.
ask_source() (
  host=$1
  port=$2
  shift 2
  CLI_OPTIONS=$(source_options "$host")
  REDISCLI_AUTH=$(source_password)
  export REDISCLI_AUTH
  [ -n "$REDISCLI_AUTH" ] || unset REDISCLI_AUTH
  redis "$host" -p "$port" "$@"
)

# source_info HOST PORT: all default sections, because Redis 6.2 can't list several.
source_info() {
  ask_source "$1" "$2" INFO | tr -d '\r'
}

# ask_old_sentinel HOST SUBCOMMAND...: a Sentinel of the source, which may have no password.
ask_old_sentinel() {
  local host="$1"
  shift
  ask_source "$host" "$SOURCE_PORT" SENTINEL "$@" | grep -v 'without any password'
}

source_named_by() {
  ask_old_sentinel "$1" GET-MASTER-ADDR-BY-NAME "$SOURCE_MASTER_NAME" | paste -s -d ' ' -
}

# Prints the ADDRESS of the source. Fails, and prints why, unless all responding Sentinels agree.
source_address() {
  local replies
  if [ -z "$SOURCE_MASTER_NAME" ]; then
    echo "$SOURCE_HOSTS $SOURCE_PORT"
    return
  fi
  replies=$(in_parallel "$SOURCE_HOSTS" source_named_by | sort -u)
  if [ "$(echo "$replies" | grep -Ecx '[^ ]+ [0-9]+')" != 1 ]; then
    echo "the Sentinels do not agree on the master $SOURCE_MASTER_NAME:" \
      "$(echo "${replies:-no answer}" | paste -s -d ';' -)"
    return 1
  fi
  echo "$replies" | grep -Ex '[^ ]+ [0-9]+'
}

# Prints the ADDRESS of the source if it receives writes. Otherwise fails, and prints why.
live_source() {
  local address info role
  if ! address=$(source_address); then
    echo "$address"
    return 1
  fi
  info=$(source_info $address)
  role=$(field "$info" role)
  if has "$info" "config_file:$REDIS_CONF"; then
    # If its pods restarted after the takeover, they would choose a master among themselves.
    echo "$address belongs to a cdk8s-redis-ha release. Use the copy setting instead."
  elif is_master "$info"; then
    echo "$address"
    return
  else
    echo "no master at $address: ${role:-${info:-no answer}}" | paste -s -d ' ' -
  fi
  return 1
}

# This pod's Sentinel monitors a master, so the release has taken over.
is_monitored() {
  grep -qs '^sentinel monitor' "$(last_conf)"
}

# The takeover counts as an election, whose epoch is the current time. That outranks the elections
# at the source, whose announcements a lagging member replays to our Sentinels. All of them must
# start with the same epoch, so each Redis keeps it in a setting that only Redis Cluster uses.
readonly EPOCH_SETTING=cluster-link-sendbuf-limit
