# Values of redis-ha. Paste yours:
# helm get values redis
replicas: 3
auth: true
existingSecret: redis
hardAntiAffinity: true
haproxy:
  enabled: true
persistentVolume:
  size: 10Gi
redis:
  masterGroupName: mymaster
  resources:
    limits:
      memory: 2Gi
exporter:
  enabled: true
