# yaml-language-server: $schema=../../release.schema.json
# Five members that survive the loss of two, each on a separate node and volume, with a maxmemory of 8 GiB, for named clients only.
name: orders
namespace: shop
members: 5
storage: { persistentVolumeClaim: { size: 48Gi, storageClassName: fast } }
auth: { fromSecret: orders-redis }
resources:
  redis: { cpuRequest: '1', cpuLimit: '2', memoryRequest: 16Gi, memoryLimit: 16Gi }
maxmemory: 8Gi
placement:
  antiAffinity: REQUIRED
  zoneSpread: REQUIRED
  nodeSelector: { node-role.example.org/database: '' }
  tolerations: [{ key: dedicated, operator: Equal, value: database, effect: NoSchedule }]
  priorityClassName: database
networkPolicy:
  allowFrom:
    - pods: { orders.example.org/redis-client: 'yes' }
    - podsIn: { namespace: reports, labels: { app: nightly } }
  allowMetricsFrom:
    - podsIn: { namespace: monitoring, labels: { app.kubernetes.io/name: prometheus } }
redisConfig: { notify-keyspace-events: Ex }
labels: { team: orders }
verification: {} # a Job that checks all addresses once
