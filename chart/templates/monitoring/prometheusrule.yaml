{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .metrics.alerts }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{- include "redisha.metadata" (list . .name "database" .metrics.alerts) | nindent 2 }}
spec:
  groups: {{- include "redisha.alertGroups" . | indent 4 }}
{{- end }}
{{- end }}
