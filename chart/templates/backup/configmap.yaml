{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if .backup }}
{{- $unchangedByFlux := dict "annotations" (dict "kustomize.toolkit.fluxcd.io/substitute" "disabled") }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print .name "-backup") "component" "backup" "own" $unchangedByFlux) | nindent 2 }}
data: {{- include "redisha.jobFiles" (dict "root" $ "memberFiles" (list "redis.conf") "scripts" (list "backup.sh" "server.sh" "upload.sh" "expired.awk" "store.sh")) | indent 2 }}
{{- end }}
{{- end }}
