{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .proxy }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "redisha.metadata" (list . .proxy.configMap "proxy" (include "redisha.gitOpsAnnotations" . | fromYaml)) | nindent 2 }}
immutable: true
data: {{- include "redisha.fileData" .proxy.files | indent 2 }}
{{- end }}
{{- end }}
