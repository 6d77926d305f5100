# yaml-language-server: $schema=../../release.schema.json
# Valkey whose data lives in the pods: a copy survives as long as one member does. For caches and sessions.
name: sessions
namespace: shop
engine: { valkey: '9.1' }
storage: { emptyDir: { sizeLimit: 4Gi } }
auth: { fromSecret: { secret: sessions-auth, key: password } }
maxmemoryPolicy: allkeys-lru
