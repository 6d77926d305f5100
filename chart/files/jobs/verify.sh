#!/bin/sh
# Called by: Kubernetes, as the command of the verification Job. Fails if any check fails.
# Changes:   writes KEY, which expires, and deletes it again.
# The Job sets WAIT_SECONDS and the addresses of Services: CLIENT_SERVICE and, if the release has
# them, READ_SERVICE (the client Service, with the Redis port besides Sentinel's), WRITE_PROXY,
# READ_PROXY and METRICS (with ports). A single server has MASTER_SERVICE.
. /etc/redis/job.sh

readonly KEY="verification:$POD_NAME"
readonly DEADLINE=$(($(now) + WAIT_SECONDS)) # a new release may still be starting
readonly VALUE="$DEADLINE"

# Set by check.
exit_code=0

# check WHAT PATTERN COMMAND...: repeats the command until its output matches the pattern.
check() {
  local what="$1" pattern="$2" reply
  shift 2
  while true; do
    reply=$("$@" | tr -d '\r' | tr '\n' ' ')
    # shellcheck disable=SC2254 # a pattern
    case $reply in
      $pattern) break ;;
    esac
    if [ "$(now)" -gt "$DEADLINE" ]; then
      echo "FAILED  $what: ${reply:-no answer}"
      exit_code=1
      return
    fi
    sleep "$BUSY_SECONDS"
  done
  echo "ok      $what"
}

read_key() {
  redis "$1" GET "$KEY"
}

write_key() {
  redis "$1" SET "$KEY" "$VALUE" EX 900
}

# With PROXY_OPTIONS, the proxy's options differ from the members': it adds TLS itself.
via_proxy() (
  CLI_OPTIONS=${PROXY_OPTIONS-$CLI_OPTIONS}
  "$@"
)

# metrics_url HOST:PORT: an IPv6 address needs brackets.
metrics_url() {
  case $1 in
    *:*:*) echo "http://[${1%:*}]:${1##*:}/metrics" ;;
    *) echo "http://$1/metrics" ;;
  esac
}

# The Alpine images have wget, and the Debian images have bash.
fetch_metrics() {
  if command -v wget > /dev/null; then
    wget -q -T 5 -O - "$(metrics_url "$1")"
  else
    timeout 5 bash -c 'exec 3<> "/dev/tcp/${0%:*}/${0##*:}"
      printf "GET /metrics HTTP/1.0\r\n\r\n" >&3
      cat <&3' "$1"
  fi
}

health_metric() {
  fetch_metrics "$1" 2> /dev/null |
    grep -E '^(redis_up 1|haproxy_backend_active_servers.proxy="master". 1)'
}

# check_replication MASTER
check_replication() {
  local member
  check "write to the master, $1" 'OK ' write_key "$1"
  for member in $MEMBERS; do
    check "read from $member" "$VALUE " read_key "$member"
  done
}

check_services() {
  local endpoint
  if [ -n "${READ_SERVICE:-}" ]; then
    check 'read through the client Service' "$VALUE " read_key "$READ_SERVICE"
  fi
  if [ -n "${MASTER_SERVICE:-}" ]; then
    check 'read through the client Service' "$VALUE " read_key "$CLIENT_SERVICE"
    check 'write through the master Service' 'OK ' write_key "$MASTER_SERVICE"
  fi
  if [ -n "${WRITE_PROXY:-}" ]; then
    check 'write through the proxy' 'OK ' via_proxy write_key "$WRITE_PROXY"
    check 'read through the proxy' "$VALUE " via_proxy read_key "$READ_PROXY"
  fi
  for endpoint in ${METRICS:-}; do
    check "metrics at $endpoint" '* 1 ' health_metric "$endpoint"
  done
}

main() {
  local master
  prepare_job
  retry "$WAIT_SECONDS" has_master
  master=$(current_master)
  master=${master:-none}
  if [ "$MEMBER_COUNT" -gt 1 ]; then
    . /etc/redis/verify-sentinels.sh
    check_sentinels "$master"
  fi
  check_replication "$master"
  check_services
  redis "$master" DEL "$KEY" > /dev/null
  exit "$exit_code"
}

main
