{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if .adopt }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "redisha.adoptMetadata" . | nindent 2 }}
data: {{- include "redisha.jobFiles" (dict "root" $ "memberFiles" (list "redis.conf") "scripts" (list "server.sh")) | fromJson | include "redisha.fileData" | indent 2 }}
  adopt.sh: | {{- $.Files.Get "scripts/adopt.sh" | trimSuffix "\n" | nindent 4 }}
{{- end }}
{{- end }}
