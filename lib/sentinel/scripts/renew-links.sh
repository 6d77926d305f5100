#!/bin/sh
# Called by: init.sh. Runs beside Redis, once in the pod's life.
# Changes:   closes the Sentinels' connections to this pod. Writes LINKS_RENEWED.
# While a Service has no pod, kube-proxy rejects connections to it. If the new pod accepts one on
# a later attempt, the error stays on its socket, and keeps that Sentinel in a busy loop for as long
# as the connection lasts (redis/redis#9956). The next connection is clean.
. /etc/redis/library.sh

LINKS_RENEWED=/run/redis/links-renewed        # outlives the container, but not the pod
LINK_NAME='sentinel-[0-9a-f]{8}-(cmd|pubsub)' # what Sentinel calls its connections

# Sentinel passes over a replica that it is not connected to, even the one with the most data.
may_be_chosen_now() {
  local info
  info=$(local_info) || return 0
  ! has_priority_zero "$info" && ! is_master "$info" && ! is_linked "$info"
}

# close_links PORT: in one go, because Sentinel reconnects to a server only once a second. Fails in
# a failover, without links, and unless the server answers each CLIENT KILL with a count.
close_links() {
  local commands replies
  commands=$(redis "$LOCALHOST" -p "$1" CLIENT LIST |
    sed -nE "s/^id=([0-9]+) .* name=$LINK_NAME .*/CLIENT KILL ID \1/p")
  [ -n "$commands" ] || return
  ! may_be_chosen_now || return
  replies=$(echo "$commands" | redis "$LOCALHOST" -p "$1" | grep -cx '[01]')
  [ "$replies" -eq "$(echo "$commands" | wc -l)" ]
}

[ ! -e "$LINKS_RENEWED" ] || exit 0
sleep "$RENEW_LINKS_SECONDS"
for port in 6379 26379; do
  until close_links "$port"; do
    sleep "$IDLE_SECONDS"
  done
done
touch "$LINKS_RENEWED"
log "closed the Sentinels' first connections to this pod; they reconnect"
