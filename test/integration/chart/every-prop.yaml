# Releases that together set every prop, with all the objects that a release can have.
namespace: shop
members: 5
engine: { redis: '8.2' }
imageRegistry: registry.example.com/mirror
masterName: shop
failover: { downAfter: 4s }
labels: { team: shop }
annotations: { note: '{{ "not" }} for {{{ Helm' }
storage: { persistentVolumeClaim: { size: 20Gi } }
resources: { redis: { memoryLimit: 2Gi } }
maxmemory: 512Mi
maxmemoryPolicy: allkeys-lru
redisConfig: { hz: 20 }
sentinelConfig: { loglevel: verbose }
modules: [JSON]
auth: { acl: { users: [{ name: shop, keys: ['{{shop}}:*'] }] } }
passwordlessDiscovery: true
tls: { certManager: { issuerRef: { name: ca } } }
placement: { nodeSelector: { pool: data } }
pod:
  annotations:
    vault.hashicorp.com/agent-inject-template-a: |
      {{- with secret "a" -}}
      {{ .Data.key }}
      {{- end }}
metrics: { sentinel: true, serviceMonitor: {}, alerts: {}, dashboard: {} }
networkPolicy: { allowFrom: [{ podsIn: billing }] }
proxy: {}
services: { master: { type: LoadBalancer } }
backup: { schedule: '0 2 * * *', to: { s3: { bucket: backups, secret: store } } }
verification: {}
---
namespace: restored
development: true
metrics: { alerts: { format: CONFIG_MAP } }
restore: { from: { volume: backups } }
---
namespace: shop
name: copied
copy: { from: { server: { host: old } } }
---
namespace: shop
name: migrated
masterName: mymaster
migration: { from: { sentinel: { hosts: [old] } } }
