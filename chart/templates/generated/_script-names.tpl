{{/* Generated from the library by `npm run generate`. */}}
{{- define "redisha.scriptNames" }}
library.sh: library.sh
startup.sh: startup.sh
cli.sh: cli.sh
{{- if $.data.appendOnly }}
aof.sh: aof.sh
disk.sh: disk-aof.sh
{{- end }}
{{- if not $.data.appendOnly }}
snapshots.sh: snapshots.sh
disk.sh: disk-snapshots.sh
{{- end }}
topology.sh: topology.sh
timing.sh: timing.sh
init.sh: init.sh
reconcile.sh: reconcile.sh
ready.sh: ready.sh
sentinel.sh: sentinel.sh
{{- if $.hasReplicas }}
failover.sh: failover.sh
report-disk.sh: report-disk.sh
{{- end }}
{{- if and $.hasReplicas (eq $.engine.family "valkey") }}
valkey.sh: valkey.sh
{{- end }}
{{- if $.tls }}
tls.sh: tls.sh
{{- end }}
{{- if $.hasReplicas }}
stop-redis.sh: stop-redis.sh
step-down.sh: step-down.sh
status.sh: status.sh
choose-copy.sh: choose-copy.sh
{{- end }}
master.conf: master.conf
replica.conf: replica.conf
{{- end }}
