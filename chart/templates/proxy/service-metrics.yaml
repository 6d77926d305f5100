{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if .proxy }}
{{- $scraped := dict "labels" (dict "cdk8s-redis-ha/metrics-of" .name) }}
apiVersion: v1
kind: Service
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print .name "-proxy-metrics") "component" "proxy" "own" $scraped) | nindent 2 }}
spec:
  publishNotReadyAddresses: true
  selector: {{- toYaml .selectors.proxy | nindent 4 }}
  ports:
    - { name: http-metrics, port: 8405, targetPort: http-metrics, protocol: TCP, appProtocol: http{{ if .metrics.tls }}s{{ end }} }
{{- end }}
{{- end }}
