{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .backup }}
{{- $unchangedByFlux := dict "annotations" (dict "kustomize.toolkit.fluxcd.io/substitute" "disabled") }}
{{- $files := include "redisha.jobFiles" (dict "root" $ "memberFiles" (list "redis.conf") "scripts" (list "backup.sh" "server.sh" "upload.sh" "expired.awk" "store.sh")) | fromJson }}
{{- $split := include "redisha.splitFiles" (dict "files" $files "facts" ($.Files.Get "files/facts.json" | fromJson)) | fromJson }}
{{- range $suffix, $data := dict "-backup" $split.settings "-backup-scripts" $split.scripts }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "redisha.metadata" (dict "settings" $s "name" (print $s.name $suffix) "component" "backup" "own" $unchangedByFlux) | nindent 2 }}
data: {{- include "redisha.fileData" $data | indent 2 }}
{{- end }}
{{- end }}
{{- end }}
