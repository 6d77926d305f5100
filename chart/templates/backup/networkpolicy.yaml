{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if and .backup .policy }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print .name "-backup") "component" "backup") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- toYaml .selectors.backup | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    {{- if .backup.to.bucket }}
    - {}
    {{- else }}
    {{- include "redisha.ownRule" (dict "settings" . "direction" "to" "components" (list "database") "ports" .ports) | indent 4 }}
    {{- end }}
{{- end }}
{{- end }}
