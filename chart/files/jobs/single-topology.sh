# shellcheck disable=SC2034
# Sourced by: library.sh, as topology.sh in the Jobs of a release with one server.
# Changes:    nothing outside the shell that sources it.
. /etc/redis/group.sh

RETRY_SECONDS=0.1

current_master() {
  echo "$MEMBERS"
}
