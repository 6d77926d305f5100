{{/* Generated from the library by `npm run generate`. */}}
{{- define "redisha.releaseEnv" }}
# The settings of this release that the scripts need.
{{- if eq $.engine.family "valkey" }}
SERVER=valkey-server
CLI=valkey-cli
{{- end }}
{{- if not (eq $.engine.family "valkey") }}
SERVER=redis-server
CLI=redis-cli
{{- end }}
{{- if and $.tls $.tls.asksClients $.auth.discovery }}
CLI_OPTIONS='--user members --tls --cacert /run/tls/ca.crt --cert /run/tls/tls.crt --key /run/tls/tls.key'
{{- end }}
{{- if and $.tls $.tls.asksClients (not $.auth.discovery) }}
CLI_OPTIONS='--tls --cacert /run/tls/ca.crt --cert /run/tls/tls.crt --key /run/tls/tls.key'
{{- end }}
{{- if and $.tls (not $.tls.asksClients) $.auth.discovery }}
CLI_OPTIONS='--user members --tls --cacert /run/tls/ca.crt'
{{- end }}
{{- if and $.tls (not $.tls.asksClients) (not $.auth.discovery) }}
CLI_OPTIONS='--tls --cacert /run/tls/ca.crt'
{{- end }}
{{- if and (not $.tls) $.auth.discovery }}
CLI_OPTIONS='--user members'
{{- end }}
{{- if and (not $.tls) (not $.auth.discovery) }}
CLI_OPTIONS=''
{{- end }}
# The script that knows the data files, and whether the data outlives a pod.
{{- if $.data.appendOnly }}
PERSISTENCE=aof
{{- end }}
{{- if not $.data.appendOnly }}
PERSISTENCE=snapshots
{{- end }}
{{- if $.isDurable }}
DURABLE=yes
{{- end }}
{{- if not $.isDurable }}
DURABLE=no
{{- end }}
# What Sentinel calls the master, and how long it may be silent.
MASTER_NAME={{ $.masterName }}
DOWN_AFTER_MS={{ $.failover.downAfter }}
# The next master, and the replicas that it needs to take writes.
{{- if $.hasReplicas }}
REPLICAS_FOR_HANDOVER={{ min (add1 $.failover.minReplicas) (sub $.members 1) }}
{{- end }}
{{- if not $.hasReplicas }}
REPLICAS_FOR_HANDOVER=0
{{- end }}
# The scripts that run beside Sentinel.
{{- if and $.hasReplicas (eq $.engine.family "valkey") $.tls }}
HELPERS='failover.sh report-disk.sh valkey.sh tls.sh'
{{- end }}
{{- if and $.hasReplicas (eq $.engine.family "valkey") (not $.tls) }}
HELPERS='failover.sh report-disk.sh valkey.sh'
{{- end }}
{{- if and $.hasReplicas (not (eq $.engine.family "valkey")) $.tls }}
HELPERS='failover.sh report-disk.sh tls.sh'
{{- end }}
{{- if and $.hasReplicas (not (eq $.engine.family "valkey")) (not $.tls) }}
HELPERS='failover.sh report-disk.sh'
{{- end }}
{{- if and (not $.hasReplicas) $.tls }}
HELPERS='tls.sh'
{{- end }}
{{- if and (not $.hasReplicas) (not $.tls) }}
HELPERS=''
{{- end }}
{{- end }}
