{{/* The metadata of an object that lasts as long as the Job runs. Takes the settings. */}}
{{- define "redisha.adoptMetadata" }}
{{- $hook := dict "helm.sh/hook" "pre-upgrade" "helm.sh/hook-weight" "9998" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- include "redisha.metadata" (dict "settings" . "name" .adopt.name "component" "backup" "own" (dict "annotations" $hook)) }}
{{- end }}

{{/* The command that makes the old servers accept writes again. Takes the settings. */}}
{{- define "redisha.liftCommand" }}
{{- $family := .adopt.family -}}
for pod in {{ join " " .adopt.pods }}; do kubectl -n {{ .namespace }} exec $pod -c {{ $family }} -- sh -c '
  {{- if .auth.secret }}
  export REDISCLI_AUTH="${ {{- upper $family }}_PASSWORD:-$(cat "${{ upper $family }}_PASSWORD_FILE")}"
  {{- end }}
  n=$({{ $family }}-cli CONFIG GET min-replicas-to-write | tail -n 1)
  {{ $family }}-cli CONFIG SET min-replicas-to-write $((n % {{ .adopt.fence }}))'; done
{{- end }}
