#!/bin/sh
# Called by: Kubernetes, as the second container of a backup, after backup.sh has succeeded.
# Changes:   adds DUMP to the store, then deletes old backups of this release in this cluster.
#            Writes RESULT, and sends metrics to the PUSHGATEWAY if there is one.
. /etc/redis/store.sh

# Kubernetes copies this file into the pod status, where `cdk8s-redis-ha status` reads it.
readonly RESULT=/backup/result
readonly PUSH_TIMEOUT_SECONDS=10
readonly WAY_BACK_DAYS=30
readonly HEADER=/backup/header
# In an archive, the first RDB file follows the list of slots, which has at most 100 kB.
readonly HEADER_BYTES=131072

fail() {
  log "No backup: $*. Earlier backups are unchanged."
  exit 1
}

# A release accepts fewer keys for all backups. An operator does so for one, by the name of its Job.
accepts_fewer_keys() {
  [ "${ACCEPT_FEWER_KEYS:-no}" = yes ] && return
  case $POD_NAME in
    "$RELEASE"-backup-*) false ;;
    accept-fewer-keys*) true ;;
    *) false ;;
  esac
}

# has_lost_most_keys KEYS EARLIER_BACKUP
has_lost_most_keys() {
  [ -n "$2" ] && [ $(($1 * 2)) -lt "$(keys_in "$2")" ]
}

# expired_by_good BACKUPS: what a good backup replaces.
expired_by_good() {
  echo "$1" | awk -v retention="$RETENTION" -f /etc/redis/expired.awk
}

# expired_by_suspect BACKUPS KEYS: a suspect backup replaces only suspect ones of its own size.
# That bounds the store's size while unattended, and a second loss cannot erase the first.
expired_by_suspect() {
  for backup in $1; do
    if is_suspect "$backup" && ! has_lost_most_keys "$2" "$backup"; then
      echo "$backup"
    fi
  done | tail -n "+$RETENTION"
}

# data_format: reads the start of a backup, and prints the first RDB header, such as REDIS0012.
data_format() {
  head -c "$HEADER_BYTES" | tr -c A-Z0-9 '\n' | grep -oE 'REDIS[0-9]{4}|VALKEY[0-9]{3}' | head -n 1
}

delete() {
  rclone deletefile "$STORE/$1" >&2 && log "deleted $1"
}

# is_recent BACKUP
is_recent() {
  oldest_day=$(date -u -d "@$(($(date +%s) - WAY_BACK_DAYS * 86400))" +%Y%m%d)
  [ "$(echo "$1" | cut -d . -f 4 | cut -c 1-10 | tr -d -)" -ge "$oldest_day" ]
}

# read_format BACKUP
read_format() {
  rclone cat --count "$HEADER_BYTES" "$STORE/$1" > "$HEADER" && data_format < "$HEADER"
}

# prune ALL_BACKUPS BACKUP...: deletes them, newest first, except the last before each change of the
# data format, which is the way back after an upgrade of the engine. Prints how many it could not
# read or delete. They do not fail the Job, whose retry would add a file.
prune() {
  failures=0
  [ $# -lt 2 ] || newer_format=$(read_format "$(echo "$1" | grep -B 1 -xF "$2" | head -n 1)")
  shift
  for backup in "$@"; do
    if is_recent "$backup"; then
      delete_unless_last "$backup"
    else
      delete "$backup"
    fi || failures=$((failures + 1))
  done
  echo "$failures"
}

# delete_unless_last BACKUP: compares it with "newer_format", and sets that.
delete_unless_last() {
  format=$(read_format "$1") || return
  if [ "$format" = "$newer_format" ]; then
    delete "$1"
  else
    log "keeping $1, the last one from before the engine changed"
    newer_format=$format
  fi
}

# check_stored FILE EARLIER_BACKUPS: rclone 1.76.1 takes any reply with status 200 for a listing,
# even a maintenance page. FILE was then compared with no earlier backup, and might replace them.
check_stored() {
  listed=$(backups_in "$(list_store)" "$cluster")
  if ! echo "$listed" | grep -qxF "$1"; then
    withdraw "$1" 'the store accepted the file, but does not list it'
  elif [ -z "$2" ] && [ "$listed" != "$1" ]; then
    withdraw "$1" 'the store was listed as empty, but is not'
  fi
}

# withdraw FILE REASON
withdraw() {
  delete "$1"
  fail "$2"
}

# report FILE KEYS SECONDS UNDELETED LAST_GOOD: LAST_GOOD is empty unless the file is suspect.
report() {
  bytes=$(stat -c %s "$DUMP")
  printf '{"file":"%s","keys":%d,"bytes":%d,"seconds":%d,"undeleted":%d%s}\n' \
    "$1" "$2" "$bytes" "$3" "$4" "${5:+,\"lastGood\":\"$5\"}" | tee "$RESULT"
  if [ -n "${PUSHGATEWAY-}" ]; then
    push_metrics keys "$2" size_bytes "$bytes" duration_seconds "$3" \
      last_success_timestamp_seconds "$(date +%s)" suspect "$(is_suspect "$1" && echo 1 || echo 0)"
  fi
}

# push_metrics NAME VALUE...
push_metrics() {
  printf 'redis_backup_%s %d\n' "$@" > /backup/metrics
  url=$PUSHGATEWAY/metrics/job/$RELEASE-backup/namespace/$NAMESPACE
  timeout "$PUSH_TIMEOUT_SECONDS" wget -q -O /dev/null --post-file /backup/metrics "$url" ||
    log "The backup is stored, but $PUSHGATEWAY did not accept its metrics."
}

main() {
  read -r keys started_at < /backup/loaded
  cluster=$(cluster_id) || fail 'the ConfigMap kube-root-ca.crt is empty'
  files=$(list_store) || fail 'cannot list the store'
  earlier=$(backups_in "$files" "$cluster")
  last_good=$(newest_good "$earlier")

  name=$NAMESPACE.$RELEASE.$cluster.$(date -u +%Y-%m-%dT%H-%M-%SZ).$keys-keys
  if has_lost_most_keys "$keys" "$last_good" && ! accepts_fewer_keys; then
    log "suspect: $keys keys, down from $(keys_in "$last_good"). Keeping all good backups."
    file=$name.suspect.$EXTENSION
    expired=$(expired_by_suspect "$earlier" "$keys")
  else
    last_good=''
    file=$name.$EXTENSION
    expired=$(expired_by_good "$earlier")
  fi

  # Asked about a file that does not exist, S3 may answer 403 if the credentials can't list the
  # whole bucket (Amazon S3 API Reference, HeadObject). The name is new, so rclone need not ask.
  rclone copyto --no-check-dest "$DUMP" "$STORE/$file" || fail 'the store did not accept the file'
  # rclone does not flush a file on a PVC, so a power failure could leave no backup at all.
  if [ -d "$STORE" ]; then
    sync "$STORE/$file" || fail 'the volume did not accept the file'
  fi
  check_stored "$file" "$earlier"
  # shellcheck disable=SC2046 # one name per word
  undeleted=$(prune "$(printf '%s\n' "$file" "$earlier")" $(echo "$expired" | grep -vxF "$file"))
  if files=$(list_store); then
    log 'the backups of this release, newest first:'
    backups_in "$files" "$cluster" >&2
  fi
  report "$file" "$keys" $(($(date +%s) - started_at)) "$undeleted" "$last_good"
}

main
