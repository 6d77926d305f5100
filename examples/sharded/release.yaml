# yaml-language-server: $schema=../../release.schema.json
# Five shards, each with a master and a replica. Clients must support cluster mode. The engine is
# Valkey 9.1, because Redis 8.2 lacks atomic slot migration.
kind: RedisCluster
name: cache
namespace: shop
shards: 5
resources:
  redis: { memoryLimit: 2Gi } # for each member
