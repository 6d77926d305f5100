# Sourced by: the script of every Job that talks to the members.
# Changes:    nothing by itself.
. /etc/redis/library.sh

# The podFailurePolicy of the restore and copy Jobs does not retry after this exit code.
readonly DO_NOT_RETRY=3

readonly NETWORK_SECONDS=30

prepare_job() {
  umask 077
  trap 'exit 1' TERM # PID 1 ignores signals that it has no handler for
  # A pod that was created before the Services does not know their addresses. The next one will.
  case $MEMBERS in
    *SERVICE_HOST*) die "a Service is missing, or enableServiceLinks is false: $MEMBERS" ;;
  esac
}

# await_network COMMAND...: repeats a Job's first request. A NetworkPolicy may admit a new pod only
# after some seconds, and a retry of the Job would be a new pod again.
await_network() {
  RETRY_SECONDS=1 retry "$NETWORK_SECONDS" "$@"
}

give_up() {
  log "$*"
  exit "$DO_NOT_RETRY"
}

# Prints the member that topology.sh names. Fails unless it responds as master.
running_master() {
  local master
  master=$(current_master)
  [ -n "$master" ] && is_master "$(redis_info "$master")" && echo "$master"
}

has_master() {
  running_master > /dev/null
}
