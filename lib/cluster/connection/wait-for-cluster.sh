# shellcheck shell=sh
# Called by: Kubernetes, as an init container of an application, together with network/wait.sh.
# Changes:   nothing.
# Reads:     REDIS_HOST and REDIS_PORT; with a login, REDIS_USERNAME and REDIS_PASSWORD.

# Whether the cluster is up, and every slot has an owner.
is_ready() {
  ask "$REDIS_USERNAME" "$REDIS_PASSWORD" "$REDIS_HOST" "$REDIS_PORT" CLUSTER INFO
  [ "$(echo "$reply" | grep -c -e ^cluster_state:ok -e ^cluster_slots_assigned:16384)" = 2 ]
}
