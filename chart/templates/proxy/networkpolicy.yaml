{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if and .proxy .policy }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print .name "-proxy") "component" "proxy") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- toYaml .selectors.proxy | nindent 6 }}
  policyTypes: [Ingress, Egress]
  {{- with include "redisha.clientIngress" (dict "settings" . "ports" (list 6379 6380) "metricsPorts" (list 8405)) }}
  ingress: {{- . | indent 4 }}
  {{- end }}
  egress: {{- include "redisha.ownRule" (dict "settings" . "direction" "to" "components" (list "database") "ports" (list 6379 26379)) | indent 4 }}
{{- end }}
{{- end }}
