{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .proxy }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .proxy.configMap "component" "proxy" "own" (include "redisha.gitOpsAnnotations" . | fromYaml)) | nindent 2 }}
immutable: true
data: {{- include "redisha.fileData" .proxy.files | indent 2 }}
{{- end }}
{{- end }}
