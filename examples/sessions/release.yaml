# yaml-language-server: $schema=../../release.schema.json
# Sessions with failover, which survive a restart of all pods. When full, the idlest ones go.
# docs/how-to/cache-queue-sessions.md gives the reason for each setting.
name: sessions
namespace: shop
maxmemoryPolicy: volatile-lru
storage: { persistentVolumeClaim: { size: 8Gi } }
resources:
  redis: { memoryLimit: 1Gi }
proxy: {}
placement: { antiAffinity: REQUIRED } # needs three nodes
networkPolicy:
  allowFrom:
    - pods: { app: web }
