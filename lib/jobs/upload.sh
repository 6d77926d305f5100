#!/bin/sh
# The second container of a backup. It knows the store, and not the password of redis.
log() { echo "$(date -u +%FT%TZ) $*" >&2; }
file=$RELEASE.$(date -u +%Y-%m-%dT%H-%M-%SZ).rdb
if ! rclone copyto /backup/dump.rdb "$STORE/$file"; then log 'No backup: the store did not take the file. Earlier backups stay.'; exit 1; fi

rclone lsf --files-only "$STORE" | grep -x "$RELEASE\.[-0-9TZ]*\.rdb" | sort -r | tail -n "+$((KEEP + 1))" | while IFS= read -r old; do
  rclone deletefile "$STORE/$old" && log "deleted $old"
done
log 'the store has:' $(rclone lsf --files-only --format ps --separator ' (' "$STORE" | sed 's/$/ bytes)/')

# Kubernetes keeps the file `result` in the status of the pod, where `cdk8s-redis-ha status` reads it.
read -r keys began < /backup/loaded
bytes=$(wc -c < /backup/dump.rdb) seconds=$(($(date +%s) - began))
printf '{"succeeded":true,"loaded":true,"keys":%d,"bytes":%d,"seconds":%d,"file":"%s"}\n' "$keys" "$bytes" $seconds "$file" | tee /backup/result

if [ -n "$PUSHGATEWAY" ]; then
  printf 'redis_backup_%s %d\n' keys "$keys" size_bytes "$bytes" duration_seconds $seconds last_success_timestamp_seconds "$(date +%s)" > /backup/metrics
  timeout 10 wget -q -O /dev/null --post-file /backup/metrics "$PUSHGATEWAY/metrics/job/$RELEASE-backup/namespace/$NAMESPACE" ||
    log "The backup is stored, but $PUSHGATEWAY did not take its metrics."
fi
