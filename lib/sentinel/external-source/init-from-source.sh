#!/bin/sh
# Called by: Kubernetes, as the command of the container "redis" in a standby or a migration.
# Changes:   as init.sh, but runs Redis as a replica of the source. Once the release has taken
#            over, it just runs init.sh.
. /etc/redis/source.sh

has_taken_over() {
  is_monitored || [ -n "$(current_master)" ]
}

# A standby must also run while the source is down: that is when it is needed.
find_source() {
  if [ "$STANDBY" = yes ]; then
    source_address
  else
    live_source
  fi
}

# print_config SOURCE
print_config() {
  print_template '' /etc/redis/redis.conf
  print_users redis
  print_setting masterauth "$(source_password)"
  echo "replicaof $1"
  # Held back: the source's Sentinels neither promote this replica nor report it to clients.
  echo 'replica-priority 0'
  echo 'replica-announced no'
  if [ "$STANDBY" = yes ]; then
    # They see a standby when its upstream replica is promoted, but ignore this address.
    echo "replica-announce-ip $POD_NAME.standby.invalid"
    # A harmless setting that promote.sh can read from any pod.
    print_setting proc-title-template \
      "{title} {listen-addr} disk $(disk_state) $(last_write) $(grep -s . "$SKIPPED_WRITES")"
    invalid_login blocked # until guard.sh has checked the primary
  else
    # Exit rather than skip a write that fails here. The source still has the data, unlike a
    # standby's primary when it matters. A crash report would contain some of that data.
    echo 'propagation-error-behavior panic-on-replicas'
    echo 'crash-log-enabled no'
  fi
}

# run_replica SOURCE
run_replica() {
  log "starting Redis as a replica of $1"
  recover_from_last_run
  print_config "$1" > "$REDIS_CONF"
  prepare_disk
  if [ "$STANDBY" = yes ]; then
    sh /etc/redis/guard.sh 9>&- &
  fi
  run_redis
}

main() {
  local source logged=''
  prepare_container /data
  until has_taken_over; do
    if source=$(find_source); then
      run_replica "$source"
    fi
    [ "$source" = "$logged" ] || log "waiting: $source"
    logged=$source
    sleep "$BUSY_SECONDS"
  done
  exec sh /etc/redis/init.sh
}

main
