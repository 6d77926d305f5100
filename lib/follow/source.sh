# Sourced by: the scripts of a standby and of a migration.
# Changes:    nothing. The source is the external server that this release replicates from until
#             it takes over. An ADDRESS is two words: host and port.
. /etc/redis/startup.sh
. /etc/redis/source.env

# shellcheck disable=SC2034
readonly SENTINEL_FILE=/data/sentinel/sentinel.conf

source_password() {
  head -n 1 /run/secrets/source/password 2> /dev/null | tr -d '\n'
}

# ask_source ADDRESS COMMAND...: queries any server, using the source's password.
ask_source() (
  host=$1
  port=$2
  shift 2
  # shellcheck disable=SC2034 # for `ask`
  CLI_OPTIONS=$SOURCE_OPTIONS
  REDISCLI_AUTH=$(source_password)
  export REDISCLI_AUTH
  [ -n "$REDISCLI_AUTH" ] || unset REDISCLI_AUTH
  ask "$port" "$host" "$@"
)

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
      "$(echo "$replies" | paste -s -d ';' -)"
    return 1
  fi
  echo "$replies" | grep -Ex '[^ ]+ [0-9]+'
}

# Prints the ADDRESS of the source if it receives writes. Otherwise fails, and prints why.
live_source() {
  local address role
  if ! address=$(source_address); then
    echo "$address"
    return 1
  fi
  role=$(ask_source $address ROLE | head -n 4 | paste -s -d ' ' -)
  case "$STANDBY:$role" in
    :master* | yes:master* | 'yes:slave '*' connected') echo "$address" ;;
    *)
      echo "no master at $address: ${role:-no answer}"
      return 1
      ;;
  esac
}

# This pod's Sentinel monitors a master, so the release has taken over.
is_monitored() {
  grep -qs '^sentinel monitor' "$SENTINEL_FILE"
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
