{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if and .proxy (gt (int .proxy.replicas) 1) }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print .name "-proxy") "component" "proxy") | nindent 2 }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{- toYaml .selectors.proxy | nindent 6 }}
{{- end }}
{{- end }}
