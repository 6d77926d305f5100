{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
apiVersion: v1
kind: Service
metadata: {{- include "redisha.metadata" (list . .name "database" .services.client) | nindent 2 }}
spec:
  {{- with omit .services.client "labels" "annotations" }}{{ toYaml . | nindent 2 }}{{ end }}
  selector: {{- toYaml .selectors.database | nindent 4 }}
  ports: {{- include "redisha.memberPorts" . | nindent 4 }}
{{- end }}
