#!/bin/sh
# Called by: `cdk8s-redis-ha restore`, in the pod of each member, after library.sh.
# Usage:     gate.sh LOADER ROLE, where ROLE is master or slave, as in INFO
# Changes:   takes the keys away from all users, adds the user LOADER for distribute.sh, and prints
#            state=closed. Undoes that when the dots on standard input stop, however the caller
#            exits. Nothing here outlives the server's process.

LOADER="$1"
ROLE="$2"
TIMEOUT_SECONDS=20
# shellcheck disable=SC2034 # for `redis`: no failover is waiting for these replies
REPLY_SECONDS=10

# A string may be longer than a client could send. Without maxmemory, none is evicted.
LIFTED='maxmemory 0 maxmemory-clients 0 proto-max-bulk-len 1000gb client-query-buffer-limit 1000gb'

# Sends the commands on standard input, which keeps password hashes out of the arguments.
apply() {
  local replies
  replies=$(redis "$LOCALHOST") && [ "$(echo "$replies" | sort -u)" = OK ]
}

# print_users [RULE...]: the commands that give the users their saved rules, and then these.
print_users() {
  escape "$users" | sed -E "s/[^ ]+/\"&\"/g; s/^\"user\" ([^ ]+)(.*)/ACL SETUSER \1 reset\2 $*/"
}

# Sets "users" and "limits". Only servers log in as "replica", which reconcile.sh may be changing.
save_settings() {
  users=$(redis "$LOCALHOST" ACL LIST | grep '^user ' | grep -v '^user replica ') &&
    limits=$(redis "$LOCALHOST" CONFIG GET $(printf '%s %.0s' $LIFTED)) && has "$limits" maxmemory
}

# No replica is elected while it is held back, and the manager orders no failover and no move.
# reconcile.sh releases no member while RESTORE_LOCK is locked.
close_gate() {
  {
    print_users | sed -n "s/^ACL SETUSER \"default\"/ACL SETUSER $LOADER/p"
    print_users resetkeys clearselectors -@read -@write
    echo "CONFIG SET $LIFTED"
  } | apply && hold_back "$LOCALHOST"
}

open_gate() {
  trap - EXIT
  until redis "$LOCALHOST" ACL DELUSER "$LOADER" | grep -qx '[01]' &&
    redis_ok "$LOCALHOST" CONFIG SET $limits && print_users | apply; do
    sleep "$BUSY_SECONDS"
  done
}

main() {
  exec 8> "$RESTORE_LOCK"
  retry "$TIMEOUT_SECONDS" flock -n 8 || die 'another restore is running'
  retry "$TIMEOUT_SECONDS" save_settings || die "$POD_NAME does not answer"
  has "$(local_info)" "role:$ROLE" || die "$POD_NAME has changed its role"
  trap open_gate EXIT
  close_gate || die "$POD_NAME can't block its clients"
  echo state=closed
  while [ "$(timeout "$TIMEOUT_SECONDS" dd bs=1 count=1 2> /dev/null)" = . ]; do
    continue
  done
  open_gate
}

# In a separate process, which finishes even if the runtime kills this one with the connection.
trap '' HUP INT PIPE
exec 7<&0
main <&7 &
wait $!
