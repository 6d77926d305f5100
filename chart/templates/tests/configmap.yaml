{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- $scripts := .hasReplicas | ternary (list "verify.sh" "verify-sentinels.sh") (list "verify.sh") }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "redisha.testMetadata" . | nindent 2 }}
data: {{- include "redisha.jobFiles" (dict "root" $ "memberFiles" list "scripts" $scripts) | fromJson | include "redisha.fileData" | indent 2 }}
{{- end }}
