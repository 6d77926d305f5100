#!/bin/sh
# Called by: Kubernetes, as the command of the container "sentinel" in a migration.
# Changes:   waits until a member is the master, resets SENTINEL_CONF, and runs sentinel.sh.
#            Until then this release has no Sentinels, and no failover of its own.
. /etc/redis/source.sh

# Prints this member if it is the master, or the member that it replicates from. In a member that
# missed the takeover, Redis waits for this Sentinel, so ask the others. Fails if none is master.
member_master() {
  local info
  info=$(redis_info "$LOCALHOST")
  if is_master "$info"; then
    echo "$SELF"
  elif replicates_member "$info"; then
    field "$info" master_host
  else
    current_master | grep .
  fi
}

epoch_at() {
  redis "$1" CONFIG GET "$EPOCH_SETTING" | grep -x '[1-9][0-9]*'
}

# Restarted members have forgotten the epoch. It must still correct a Sentinel that starts without
# a file, which assumes that pod 0 is the master, in epoch 0.
record_takeover() {
  local epoch
  epoch=$(in_parallel "$MEMBERS" epoch_at | sort -n | tail -n 1)
  printf 'sentinel %s %s\n' current-epoch "${epoch:-1}" "config-epoch $MASTER_NAME" "${epoch:-1}" \
    > "$SENTINEL_CONF"
}

main() {
  trap exit TERM # PID 1 ignores signals that it has no handler for

  unset INITIAL_MASTER # sentinel.sh runs this script again after a SHUTDOWN
  if ! is_monitored; then
    until INITIAL_MASTER=$(member_master); do
      sleep "$BUSY_SECONDS"
    done
    export INITIAL_MASTER
    record_takeover
  fi
  exec sh /etc/redis/sentinel.sh "$0"
}

main
