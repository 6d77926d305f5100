{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if .adopt }}
{{- /*
The StatefulSet finds this PVC by its name. Without a delete policy, Helm would first delete an
existing one. This policy concerns only a failure of the PVC itself, not of the Job.
*/}}
{{- $hook := dict "helm.sh/hook" "pre-upgrade" "helm.sh/hook-weight" "9998" "helm.sh/hook-delete-policy" "hook-failed" }}
{{- $annotations := include "redisha.claimAnnotations" .storage.claim | fromYaml | merge $hook }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print "data-" .name "-0") "component" "database" "own" (dict "labels" .storage.claim.labels "annotations" $annotations)) | nindent 2 }}
spec:
  {{- pick .storage.claim "accessModes" "storageClassName" | toYaml | nindent 2 }}
  volumeMode: Filesystem
  resources:
    requests:
      storage: {{ quote .storage.claim.size }}
{{- end }}
{{- end }}
