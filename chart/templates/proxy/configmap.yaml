{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if .proxy }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .proxyConfigMap "component" "proxy" "own" (include "redisha.gitOpsAnnotations" . | fromYaml)) | nindent 2 }}
immutable: true
data: {{- include "redisha.fileData" .proxyFiles | indent 2 }}
{{- end }}
{{- end }}
