{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .policy }}
{{- $ports := list 6379 26379 }}
{{- $metricsPorts := list }}
{{- range .metrics.exporters }}{{ $metricsPorts = append $metricsPorts .port }}{{ end }}
{{- $callers := empty .proxy | ternary (list "database") (list "database" "proxy") }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "redisha.metadata" (list . .name "database") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- toYaml .selectors.database | nindent 6 }}
  policyTypes: [Ingress, Egress]
  ingress:
    {{- include "redisha.ownRule" (list . "from" $callers $ports) | indent 4 }}
    {{- include "redisha.clientIngress" (list . $ports $metricsPorts) | indent 4 }}
  egress: {{- include "redisha.ownRule" (list . "to" (list "database") $ports) | indent 4 }}
{{- end }}
{{- end }}
