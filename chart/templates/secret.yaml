{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- $old := and (eq (toString .auth.secret) .name) (lookup "v1" "Secret" .namespace .name) | default dict }}
{{- /* The values may name a Secret that the chart has generated earlier. */}}
{{- $isOurs := dig "metadata" "labels" "cdk8s-redis-ha/release" "" $old }}
{{- if or .auth.isGenerated $isOurs }}
{{- /*
The Secret is a hook, and is rendered only while a password is missing. So Helm never tracks it, and
no upgrade, rollback or uninstall changes a password. Without a cluster to ask, as in Argo CD,
`lookup` returns no list at all, not even an empty one, and no password is generated.
*/}}
{{- $hasCluster := lookup "v1" "Service" .namespace "" }}
{{- $data := deepCopy ($old.data | default dict) }}
{{- $missing := list }}
{{- range .auth.passwords }}
  {{- if and (eq .secret $s.name) (not (hasKey $data .key)) }}
    {{- $missing = append $missing .key }}
    {{- $_ := set $data .key ($s.password | default (randAlphaNum 48) | b64enc) }}
  {{- end }}
{{- end }}
{{- /*
A Secret that the previous chart made stays an ordinary object, with the data that it has. Otherwise,
Helm would fail halfway through a rollback to that chart, because of an object that it does not know.
*/}}
{{- $isInherited := include "redisha.owns" (dict "root" $ "object" $old) }}
{{- if and $old $missing (not $isInherited) (not $isOurs) }}
  {{- include "redisha.refuse" (dict
    "path" "auth"
    "reason" (printf "the Secret %s lacks the keys %s, and the chart did not create it" .name (join ", " $missing))
    "fix" "add the keys"
  ) }}
{{- end }}
{{- if and $hasCluster (or $missing $isInherited) }}
{{- $annotations := dict "helm.sh/resource-policy" "keep" }}
{{- if not $isInherited }}
  {{- $hook := dict "helm.sh/hook" "pre-install,pre-upgrade" "helm.sh/hook-weight" "-100" }}
  {{- $annotations = merge $annotations $hook (dig "metadata" "annotations" dict $old) }}
{{- end }}
apiVersion: v1
kind: Secret
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .name "component" "database" "own" (dict "annotations" $annotations)) | nindent 2 }}
type: Opaque
data: {{- toYaml $data | nindent 2 }}
{{- else if and (not $hasCluster) .password }}
{{- /*
Here the chart can't compare the password with the one that the members run with. The Secret is
immutable, so that the API server refuses a change instead.
*/}}
{{- $annotations := dict "helm.sh/resource-policy" "keep" }}
{{- $annotations = merge $annotations (include "redisha.gitOpsAnnotations" . | fromYaml).annotations }}
# WARNING: this has the password from auth.password. To change it, see the chart's README.
apiVersion: v1
kind: Secret
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .name "component" "database" "own" (dict "annotations" $annotations)) | nindent 2 }}
type: Opaque
immutable: true
data: {{- toYaml $data | nindent 2 }}
{{- end }}
{{- end }}
{{- end }}
