{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .auth.isGenerated }}
{{- /*
The Secret is a hook, and is rendered only while a password is missing. So Helm never tracks it, and
no upgrade, rollback or uninstall changes a password. Without a cluster to ask, as in Argo CD, a
list is nothing at all, and no password is generated.
*/}}
{{- $hasCluster := lookup "v1" "Service" .namespace "" }}
{{- $old := lookup "v1" "Secret" .namespace .name }}
{{- $data := deepCopy ($old.data | default dict) }}
{{- $missing := list }}
{{- range .auth.passwords }}
  {{- if and (eq .secret $s.name) (not (hasKey $data .key)) }}
    {{- $missing = append $missing .key }}
    {{- $_ := set $data .key (randAlphaNum 48 | b64enc) }}
  {{- end }}
{{- end }}
{{- /* The chart that this one replaces made it, and Helm is about to delete it. */}}
{{- $isInherited := include "redisha.owns" (list $ $old) }}
{{- if and $old $missing (not $isInherited) (not (dig "metadata" "annotations" "helm.sh/hook" "" $old)) }}
  {{- include "redisha.refuse" (list "auth" "" (printf "the Secret %s lacks the keys %s, and the chart did not create it" .name (join ", " $missing)) "add the keys") }}
{{- end }}
{{- if and $hasCluster (or $missing $isInherited) }}
{{- $annotations := omit (dig "metadata" "annotations" dict $old) "meta.helm.sh/release-name" "meta.helm.sh/release-namespace" }}
{{- include "redisha.add" (list $annotations (dict "helm.sh/hook" "pre-install,pre-upgrade" "helm.sh/hook-weight" "-100" "helm.sh/resource-policy" "keep")) }}
apiVersion: v1
kind: Secret
metadata: {{- include "redisha.metadata" (list . .name "database" (dict "annotations" $annotations)) | nindent 2 }}
type: Opaque
data: {{- toYaml $data | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
