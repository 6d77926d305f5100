# yaml-language-server: $schema=../../release.schema.json
# A cache with failover, which evicts old keys and keeps nothing on disk.
# docs/how-to/cache-queue-sessions.md gives the reason for each setting.
name: cache
namespace: shop
maxmemoryPolicy: allkeys-lru
storage: { emptyDir: {} }
redisConfig: { appendonly: 'no' }
resources:
  redis: { memoryLimit: 1Gi }
proxy: {}
placement: { antiAffinity: REQUIRED } # needs three nodes
networkPolicy:
  allowFrom:
    - pods: { app: catalog }
