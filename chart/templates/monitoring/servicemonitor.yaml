{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .metrics.serviceMonitor }}
{{- $given := .metrics.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .name "component" "database" "own" $given) | nindent 2 }}
spec:
  {{- if ne ($given.namespace | default .namespace) .namespace }}
  namespaceSelector:
    matchNames: [{{ quote .namespace }}]
  {{- end }}
  selector:
    matchLabels:
      cdk8s-redis-ha/metrics-of: {{ quote .name }}
  endpoints:
    {{- range .metrics.exporters }}
    - port: {{ .endpoint }}
      interval: {{ $s.metrics.interval }}
      scrapeTimeout: {{ $s.metrics.scrapeTimeout }}
      {{- with pick $given "honorLabels" "relabelings" }}{{ toYaml . | nindent 6 }}{{ end }}
      {{- if $s.metrics.tls }}
      scheme: https
      tlsConfig:
        serverName: {{ $s.name }}.{{ $s.namespace }}.svc
        ca:
          {{ $s.tls.authority.kind }}: {{ pick $s.tls.authority "name" "key" | toJson }}
      {{- end }}
      {{- if eq .endpoint "http-sentinel" }}
      metricRelabelings:
        - sourceLabels: [__name__]
          regex: redis_(up|sentinel_.+|acl_access_denied_auth_total|evicted_clients_total|start_time_seconds)
          action: keep
        {{- with $given.metricRelabelings }}{{ toYaml . | nindent 8 }}{{ end }}
      {{- else }}
      {{- with pick $given "metricRelabelings" }}{{ toYaml . | nindent 6 }}{{ end }}
      {{- end }}
    {{- end }}
{{- end }}
{{- end }}
