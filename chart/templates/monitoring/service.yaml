{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .metrics.exporters }}
{{- $scraped := dict "labels" (dict "cdk8s-redis-ha/metrics-of" .name) "annotations" .metrics.serviceAnnotations }}
apiVersion: v1
kind: Service
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print .name "-metrics") "component" "database" "own" $scraped) | nindent 2 }}
spec:
  publishNotReadyAddresses: true
  selector: {{- toYaml .selectors.database | nindent 4 }}
  ports:
    {{- range .metrics.exporters }}
    - { name: {{ .endpoint }}, port: {{ .port }}, targetPort: {{ .endpoint }}, protocol: TCP, appProtocol: http{{ if $s.metrics.tls }}s{{ end }} }
    {{- end }}
{{- end }}
{{- end }}
