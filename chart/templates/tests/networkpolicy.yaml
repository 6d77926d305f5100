{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if .policy }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "redisha.testMetadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      cdk8s-redis-ha/release: {{ quote .name }}
    matchExpressions:
      - { key: app.kubernetes.io/component, operator: In, values: [database, proxy] }
  policyTypes: [Ingress]
  ingress: {{- include "redisha.ownRule" (dict "settings" . "direction" "from" "components" (list "verification") "ports" (empty .proxy | ternary .ports (append .ports 6380))) | indent 4 }}
{{- end }}
{{- end }}
