# shellcheck shell=sh
# Called by: Kubernetes, as an init container of an application, together with network/wait.sh.
# Changes:   nothing.
# Reads:     REDIS_HOST and REDIS_PORT, or REDIS_SENTINELS (host:port,host:port) and
#            REDIS_SENTINEL_MASTER; if the release needs them, REDIS_[SENTINEL_]USERNAME and
#            REDIS_[SENTINEL_]PASSWORD.

# is_master HOST PORT
is_master() {
  ask "$REDIS_USERNAME" "$REDIS_PASSWORD" "$@" ROLE
  [ "$(echo "$reply" | head -n 1)" = master ]
}

# names_master HOST PORT: whether that Sentinel names a master that answers.
names_master() {
  ask "$REDIS_SENTINEL_USERNAME" "$REDIS_SENTINEL_PASSWORD" "$@" \
    SENTINEL GET-MASTER-ADDR-BY-NAME "$REDIS_SENTINEL_MASTER"
  # The reply is a host and a port, or an error.
  set -- $reply
  [ $# = 2 ] && is_master "$@"
}

is_ready() {
  if [ -z "$REDIS_SENTINELS" ]; then
    is_master "$REDIS_HOST" "$REDIS_PORT"
    return
  fi
  for sentinel in $(echo "$REDIS_SENTINELS" | tr ',' ' '); do
    if names_master $(echo "$sentinel" | tr ':' ' '); then
      return 0
    fi
  done
  return 1
}
