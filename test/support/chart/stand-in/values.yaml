architecture: standalone
image: { repository: redis, tag: '8.2' }
auth: { enabled: true, password: '', existingSecret: '', existingSecretPasswordKey: '' }
commonConfiguration: |-
  appendonly yes
  save ""
master:
  disableCommands: [FLUSHDB, FLUSHALL]
  containerPorts: { redis: 6379 }
  containerSecurityContext: { runAsUser: 1001, runAsGroup: 1001 }
  podSecurityContext: { fsGroup: 1001 }
  terminationGracePeriodSeconds: 30
  resources: { limits: { memory: 192Mi } }
  persistence: { size: 8Gi }
networkPolicy: { allowExternal: true }
tls: { enabled: false } # only sets the variable
