#!/bin/sh
# Called by: Kubernetes, as the command of the container "redis" in a migration.
# Changes:   as init.sh, but runs Redis as a replica of the source. Once the release has taken
#            over, it just runs init.sh.
. /etc/redis/source.sh
. /etc/redis/run-redis.sh

has_taken_over() {
  is_monitored || [ -n "$(current_master)" ]
}

# print_config SOURCE
print_config() {
  print_template '' /etc/redis/redis.conf
  print_users redis
  print_setting masterauth "$(source_password)"
  echo "replicaof $1"
  # Held back: the source's Sentinels neither promote this replica nor report it to clients.
  printf '%s %s\n' $HELD_BACK
  # Exit rather than skip a write that fails here: the source still has the data. A crash report
  # would contain some of that data.
  echo 'propagation-error-behavior panic-on-replicas'
  echo 'crash-log-enabled no'
}

# run_replica SOURCE
run_replica() {
  log "starting Redis as a replica of $1"
  recover_from_last_run
  print_config "$1" > "$REDIS_CONF"
  prepare_disk
  run_redis
}

main() {
  local source logged=''
  prepare_container /data
  until has_taken_over; do
    if source=$(live_source); then
      run_replica "$source"
    fi
    [ "$source" = "$logged" ] || log "waiting: $source"
    logged=$source
    sleep "$BUSY_SECONDS"
  done
  exec sh /etc/redis/init.sh
}

main
