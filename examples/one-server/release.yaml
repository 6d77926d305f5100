# yaml-language-server: $schema=../../release.schema.json
# A job queue on one server with a PVC. For failover, set `members: 3` and `proxy: {}`.
name: queue
namespace: shop
members: 1
maxmemory: 100Mi
resources:
  redis: { memoryLimit: 256Mi }
storage: { persistentVolumeClaim: { size: 2Gi } }
