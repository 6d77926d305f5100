# yaml-language-server: $schema=../../release.schema.json
# A job queue with failover, which never evicts, writes each job to disk, and is backed up hourly.
# docs/how-to/cache-queue-sessions.md gives the reason for each setting.
name: queue
namespace: shop
maxmemoryPolicy: noeviction
storage: { persistentVolumeClaim: { size: 8Gi } }
redisConfig: { appendfsync: always }
resources:
  redis: { memoryLimit: 1Gi }
backup:
  schedule: '0 * * * *'
  retention: 24
  acceptFewerKeys: true # a drained queue is no loss
  to: { volume: queue-backups } # a PVC, which the command apply creates if it is missing
placement: { antiAffinity: REQUIRED } # needs three nodes
networkPolicy:
  allowFrom:
    - pods: { app: worker }
