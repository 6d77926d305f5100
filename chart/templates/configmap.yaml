{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "redisha.metadata" (list . .configMap "database" (include "redisha.gitOpsAnnotations" . | fromYaml)) | nindent 2 }}
immutable: true
data: {{- include "redisha.fileData" .files | indent 2 }}
{{- end }}
