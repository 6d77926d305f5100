#!/bin/sh
# The first container of a restore. It knows the store, and not the password of redis.
log() { echo "$(date -u +%FT%TZ) $*" >&2; }
files=$(rclone lsf --files-only "$STORE") || exit 1
if [ "$BACKUP" = latest ]; then BACKUP=$(echo "$files" | grep -x "$RELEASE\.[-0-9TZ]*\.rdb" | sort | tail -n 1); fi
if ! echo "$files" | grep -qxF "${BACKUP:-none}"; then
  log "The store has no backup ${BACKUP:-of $RELEASE}. It has:" $(rclone lsf --files-only --format ps --separator ' (' "$STORE" | sed 's/$/ bytes)/' | grep . || echo nothing)
  exit 3   # Kubernetes does not try again
fi
log "restoring $BACKUP"
echo "$BACKUP" > /backup/name   # for restore.sh
rclone copyto "$STORE/$BACKUP" /backup/dump.rdb
