{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if .metrics.dashboard }}
{{- $given := .metrics.dashboard }}
{{- $labels := mergeOverwrite (dict "grafana_dashboard" "1") ($given.labels | default dict) }}
{{- $annotations := and $given.folder (dict "grafana_folder" $given.folder) }}
{{- $own := dict "labels" $labels "annotations" $annotations "namespace" $given.namespace }}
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
