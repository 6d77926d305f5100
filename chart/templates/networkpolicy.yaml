{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if .policy }}
{{- $metricsPorts := list }}
{{- range .metrics.exporters }}{{ $metricsPorts = append $metricsPorts .port }}{{ end }}
{{- $peers := ternary (list "database") list .hasReplicas }}
{{- $callers := empty .proxy | ternary $peers (append $peers "proxy") }}
{{- $ingress := print
  (include "redisha.ownRule" (dict "settings" . "direction" "from" "components" $callers "ports" .ports))
  (include "redisha.clientIngress" (dict "settings" . "ports" .ports "metricsPorts" $metricsPorts))
}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .name "component" "database") | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- toYaml .selectors.database | nindent 6 }}
  policyTypes: [Ingress, Egress]
  {{- with $ingress }}
  ingress: {{- . | indent 4 }}
  {{- end }}
  {{- if .hasReplicas }}
  egress:
    {{- include "redisha.ownRule" (dict "settings" . "direction" "to" "components" $peers "ports" .ports) | indent 4 }}
    {{- /* A force-deleted master has no labels, but its replicas must still get its last writes. */}}
    {{- $ranges := list }}
    {{- range .podNetwork }}{{ $ranges = append $ranges (dict "ipBlock" (dict "cidr" .)) }}{{ end }}
    {{- include "redisha.rule" (dict "direction" "to" "peers" $ranges "ports" .ports) | indent 4 }}
  {{- end }}
{{- end }}
{{- end }}
