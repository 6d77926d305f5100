# Values of bitnami/redis. Replace them with yours: helm get values redis
architecture: replication
sentinel:
  enabled: true
  masterSet: mymaster
auth:
  existingSecret: redis
  existingSecretPasswordKey: redis-password
commonConfiguration: |-
  appendonly yes
  maxmemory-policy allkeys-lru
replica:
  replicaCount: 3
  persistence:
    size: 16Gi
  resources:
    limits:
      memory: 2Gi
metrics:
  enabled: true
  serviceMonitor:
    enabled: true
