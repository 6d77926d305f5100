{{- include "redisha.resolve" . }}
{{- with .settings }}
apiVersion: v1
kind: Service
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print .name "-headless") "component" "database") | nindent 2 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- toYaml .selectors.database | nindent 4 }}
  ports: {{- include "redisha.memberPorts" . | nindent 4 }}
{{- end }}
