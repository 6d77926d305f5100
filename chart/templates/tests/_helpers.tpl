{{/*
The metadata of an object that the test's pod needs. It has the pod's name, because
`helm test --logs` takes each hook for a pod. Takes the settings.
*/}}
{{- define "redisha.testMetadata" }}
{{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-weight" "-1" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- include "redisha.metadata" (dict "settings" . "name" (print .name "-test") "component" "verification" "own" (dict "annotations" $hook)) }}
{{- end }}
