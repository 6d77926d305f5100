{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- /* A member's Service is its address for life. */}}
{{- range .memberNames }}
---
apiVersion: v1
kind: Service
metadata: {{- include "redisha.metadata" (dict "settings" $s "name" . "component" "database") | nindent 2 }}
spec:
  publishNotReadyAddresses: true
  selector:
    {{- toYaml $s.selectors.database | nindent 4 }}
    statefulset.kubernetes.io/pod-name: {{ . }}
  ports: {{- include "redisha.memberPorts" $s | nindent 4 }}
{{- end }}
{{- end }}
