{{- include "redisha.resolve" . }}
{{- with .settings }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .configMap.scripts "component" "database" "own" (include "redisha.gitOpsAnnotations" . | fromYaml)) | nindent 2 }}
immutable: true
data: {{- include "redisha.fileData" .files.scripts | indent 2 }}
{{- end }}
