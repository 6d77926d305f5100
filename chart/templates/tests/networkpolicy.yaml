{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .policy }}
{{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-weight" "-1" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "redisha.metadata" (list . (print .name "-test") "verification" (dict "annotations" $hook)) | nindent 2 }}
spec:
  podSelector:
    matchLabels:
      cdk8s-redis-ha/release: {{ quote .name }}
    matchExpressions:
      - { key: app.kubernetes.io/component, operator: In, values: [database, proxy] }
  policyTypes: [Ingress]
  ingress: {{- include "redisha.ownRule" (list . "from" (list "verification") (empty .proxy | ternary .ports (append .ports 6380))) | indent 4 }}
{{- end }}
{{- end }}
