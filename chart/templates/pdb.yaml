{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if .hasReplicas }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .name "component" "database") | nindent 2 }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{- toYaml .selectors.database | nindent 6 }}
{{- end }}
{{- end }}
