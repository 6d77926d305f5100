# Values of bitnami/redis. Paste yours:
# helm get values redis
fullnameOverride: redis
image:
  tag: 8.2.13-debian-12-r0
architecture: replication
sentinel:
  enabled: true
  masterSet: mymaster
auth:
  existingSecret: redis
  existingSecretPasswordKey: redis-password
commonConfiguration: |-
  appendonly yes
  maxmemory 1000mb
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
