#!/bin/sh
# Called by: Kubernetes, as the second container of a restore, after download.sh has succeeded.
# Changes:   nothing in the release. A private Redis loads the backup and serves it until the
#            release has a master. A member fetches it from there with init-from-backup.sh.
. /etc/redis/job.sh
. /etc/redis/server.sh

# `cdk8s-redis-ha status` shows this message.
report() {
  if [ -e /dev/termination-log ]; then
    echo "$*" > /dev/termination-log
  fi
}

# Prints how often the backup was fetched. Fails if the server does not answer.
count_fetches() {
  field "$(private_slow INFO stats | tr -d '\r')" sync_full | grep .
}

main() {
  local keys fetches
  prepare_job
  cd /backup || exit 1
  start_listening_server
  wait_for has_loaded ||
    give_up "Nothing changed: the backup is damaged, or this engine can't read it: $(last_warnings)"
  keys=$(private_key_count)

  log "loaded $keys keys; waiting for a member to fetch them"
  wait_for has_master || die "the server with the backup has exited: $(last_warnings)"
  fetches=$(count_fetches) || die "the server with the backup has exited: $(last_warnings)"
  [ "$fetches" -gt 0 ] ||
    give_up 'Nothing changed: the release is not new. To keep its data, remove "restore" and' \
      'delete this Job.'
  log "the release has started with the backup: $keys keys"
  report "$keys keys from $(cat /backup/name)"
}

main
