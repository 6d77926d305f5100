{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .metrics.serviceMonitor }}
{{- $interval := .metrics.interval }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {{- include "redisha.metadata" (list . .name "database" .metrics.serviceMonitor) | nindent 2 }}
spec:
  selector:
    matchLabels:
      cdk8s-redis-ha/metrics-of: {{ quote .name }}
  endpoints:
    {{- range .metrics.exporters }}
    - port: {{ .endpoint }}
      interval: {{ $interval }}
      scrapeTimeout: {{ lt (include "redisha.milliseconds" $interval | int) 10000 | ternary $interval "10s" }}
      {{- if $s.metrics.tls }}
      scheme: https
      tlsConfig:
        serverName: {{ $s.name }}.{{ $s.namespace }}.svc
        ca:
          secret: { name: {{ quote $s.tls.secret }}, key: {{ quote $s.tls.caKey }} }
      {{- end }}
      {{- if eq .endpoint "http-sentinel" }}
      metricRelabelings:
        - sourceLabels: [__name__]
          regex: redis_(up|sentinel_.+|acl_access_denied_auth_total|start_time_seconds)
          action: keep
      {{- end }}
    {{- end }}
{{- end }}
{{- end }}
