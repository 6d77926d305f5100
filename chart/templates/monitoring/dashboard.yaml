{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .metrics.dashboard }}
{{- $own := dict "labels" (dict "grafana_dashboard" "1") "annotations" dict "namespace" .metrics.dashboard.namespace }}
{{- include "redisha.add" (dict "to" $own.labels "entries" (.metrics.dashboard.labels | default dict)) }}
{{- with .metrics.dashboard.folder }}{{ $_ := set $own.annotations "grafana_folder" . }}{{ end }}
{{- $uid := printf "cdk8s-redis-ha %s/%s" .namespace .name | sha256sum | trunc 32 }}
{{- $file := ternary "files/dashboard.json" "files/single-dashboard.json" .hasReplicas }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print .name "-dashboard") "component" "database" "own" $own) | nindent 2 }}
data:
  {{ .namespace }}-{{ .name }}.json: |-
    {{ $.Files.Get $file | trim | replace "@UID@" $uid | replace "@NAMESPACE@" .namespace | replace "@NAME@" .name }}
{{- end }}
{{- end }}
