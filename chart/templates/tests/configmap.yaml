{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- /* All hooks of the test have the pod's name, because `helm test --logs` takes each for a pod. */}}
{{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-weight" "-1" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "redisha.metadata" (list . (print .name "-test") "verification" (dict "annotations" $hook)) | nindent 2 }}
data: {{- include "redisha.jobFiles" (list $ list (list "verify.sh")) | indent 2 }}
{{- end }}
