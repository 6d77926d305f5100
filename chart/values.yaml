# The common settings. README.md has all keys: `helm show readme` prints it.
#
# The values are the defaults, and the comments have examples. Choices and optional features are
# commented out, because Helm would merge a default choice with yours, and `{}` turns a feature on.

# The number of pods, spread over the nodes: 3 survive the loss of one, and 5 of two. 1 is a plain
# server without Sentinel. To add failover to it, set 3 and a proxy: <name>-master stays its host.
members: 3

# true runs on any cluster, even with one node. Not for production.
development: false

# Either redis or valkey, with a version. The default is Redis, in the chart's appVersion.
# engine:
#   valkey: '9.1.5'

# For an image from another repository, write this in engine instead:
# `fromImage: { image: 'example.com/redis:8.2.13', family: redis, version: '8.2.13' }`.

# Modules of Redis 8: JSON, SEARCH, BLOOM and TIME_SERIES.
modules: []

# One of fromSecret, acl (users with their own permissions) and none. By default, the chart
# generates a password, in the Secret named after the release. `password: TEXT` sets that password,
# for anyone who can read the values to see. A Secret's name may be a template.
# auth:
#   fromSecret:
#     secret: my-redis
#     key: redis-password

# Either persistentVolumeClaim or emptyDir. The default is a PVC that fits the memory limit.
# storage:
#   persistentVolumeClaim:
#     size: 20Gi
#     storageClassName: fast

# For the containers redis, sentinel and exporter. About half of a server's memory is for data.
resources: {}
  # redis:
  #   cpuRequest: 500m
  #   memoryLimit: 2Gi

# What happens when the memory is full: noeviction rejects writes. For a cache, use allkeys-lru.
maxmemoryPolicy: noeviction

# Additional directives for redis.conf.
redisConfig: {}
  # notify-keyspace-events: Ex

# HAProxy with the Service <name>-master, for clients without Sentinel support. Off by default.
# proxy:
#   enabled: true
#   replicas: 3

# Either fromSecret or certManager. Off by default.
# tls:
#   certManager:
#     issuerRef:
#       name: my-issuer

# Scheduled backups, to s3 or to a volume. Off by default.
# backup:
#   schedule: '0 2 * * *'
#   to:
#     s3:
#       bucket: my-backups
#       secret: my-access-keys

# A Prometheus exporter in every pod.
metrics:
  enabled: true
  # serviceMonitor:
  #   namespace: monitoring
  #   labels:
  #     release: prometheus
  # alerts: {}
  # dashboard: {}

# Who may connect. Without allowFrom, every pod in the release's namespace may.
networkPolicy:
  enabled: true
  # allowFrom:
  #   - pods: { app: shop }
  #   - podsIn: billing
  # podNetwork: [10.244.0.0/16] # by default, members may reach all private ranges on their ports

# For the Services client, master and replicas. The last two take a nodePort, and master a name.
services: {}
  # clientRedisPort: true # port 6379 on the Service <name>, for reads from any member
  # client:
  #   annotations:
  #     example.com/owner: shop

# Where the members run. By default, they are spread across zones where possible.
placement: {}
  # nodeSelector:
  #   pool: data
  # tolerations:
  #   - key: dedicated
  #     operator: Exists

# The pods' metadata, image pulls, security context, variables and volumes.
pod: {}
  # terminationGracePeriod: 5m
  # imagePullSecrets: [my-registry]
  # env:
  #   - { name: TZ, value: UTC }
  # volumes:
  #   - { name: functions, configMap: { name: my-functions } }
  # volumeMounts:
  #   - { name: functions, mountPath: /functions }
  # securityContext:
  #   assignedByPlatform: true # for OpenShift

# When Sentinel replaces the master. The other timings adapt to the ones that you set.
failover: {}
  # downAfter: 20s

# true lets clients ask Sentinel for the master without a password.
passwordlessDiscovery: false

# Additional directives for sentinel.conf.
sentinelConfig: {}
  # loglevel: verbose

# Labels for all objects.
labels: {}
  # team: shop

# Annotations for all objects.
annotations: {}
  # example.com/owner: shop

# Settings that a parent chart shares with its subcharts.
global: {}
  # imageRegistry: registry.example.com/mirror
  # storageClass: fast
