#!/bin/sh
# Called by: Kubernetes, as the first container of a restore. restore.sh follows.
# Changes:   copies the file BACKUP from the store to DUMP. Never writes to the store.
# "latest" is the newest backup of NAMESPACE and RELEASE from this cluster. Where that could be the
# wrong data, the Job fails and an operator picks the file.
. /etc/redis/store.sh

# The Job's podFailurePolicy does not retry after this exit code.
readonly DO_NOT_RETRY=3

# give_up FILES REASON: `cdk8s-redis-ha status` shows the last line.
give_up() {
  log 'the store has:'
  printf '%s\n' "${1:-nothing}" >&2
  log "$2"
  exit "$DO_NOT_RETRY"
}

# newest_of_each FILES: one backup for each namespace, release and cluster, on one line.
newest_of_each() {
  printf '%s\n' "$1" | grep "\.$EXTENSION\$" | sort -r |
    awk -F . '!seen[$1, $2, $3]++' | head -n 10 | paste -s -d ' ' -
}

# latest FILES: prints its name, or fails and prints why there is none.
latest() {
  own=$(backups_in "$1" "$(cluster_id)")
  newest=$(echo "$own" | head -n 1)
  foreign=$(backups_in "$1" "$ANY_CLUSTER")
  if is_suspect "$newest"; then
    echo "The newest backup has far fewer keys. Set restore.backup to $(newest_good "$own")" \
      "only if they were lost, or to $newest if a queue drained or they expired."
  elif [ -n "$newest" ]; then
    echo "$newest"
    return 0
  elif [ -n "$foreign" ]; then
    echo "All backups of $NAMESPACE/$RELEASE are from other clusters. To restore one, set" \
      "restore.backup. Newest: $(newest_of_each "$foreign")"
  else
    echo "The store has no backup of $NAMESPACE/$RELEASE. Set restore.namespace and" \
      "restore.release, or restore.backup. Newest: $(newest_of_each "$1" | grep . || echo none)"
  fi
  return 1
}

main() {
  files=$(list_store) || exit 1
  if [ "$BACKUP" = latest ]; then
    file=$(latest "$files") || give_up "$files" "$file"
  elif printf '%s\n' "$files" | grep -qxF -e "$BACKUP"; then
    file=$BACKUP
  else
    give_up "$files" "The store has no file $BACKUP. Newest: $(newest_of_each "$files")"
  fi

  log "restoring $file"
  echo "$file" > /backup/name # for restore.sh
  rclone copyto "$STORE/$file" "$DUMP" || exit 1
  # rclone takes a file that has just been deleted for an empty directory, and succeeds
  # (rclone 1.76.1, NewFsSrcDstFiles in cmd/cmd.go). The release would start without data.
  if [ ! -f "$DUMP" ]; then
    log "$file is no longer in the store."
    exit 1
  fi
}

main
