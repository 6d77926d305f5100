{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- /* All hooks of the test have the pod's name, because `helm test --logs` takes each for a pod. */}}
{{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-weight" "-1" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
{{- $scripts := .hasReplicas | ternary (list "verify.sh" "verify-sentinels.sh") (list "verify.sh") }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print .name "-test") "component" "verification" "own" (dict "annotations" $hook)) | nindent 2 }}
data: {{- include "redisha.jobFiles" (dict "root" $ "memberFiles" list "scripts" $scripts) | indent 2 }}
{{- end }}
