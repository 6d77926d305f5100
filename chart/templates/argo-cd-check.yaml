{{- include "redisha.resolve" . }}
{{- /*
Renders nothing. Argo CD adds the cluster's kinds to Helm's built-in API versions. A bare
`helm template` has no kinds, and a dry run on a cluster has no version that Kubernetes has removed.
*/}}
{{- $versions := .Capabilities.APIVersions }}
{{- $isArgoCd := and ($versions.Has "apps/v1/StatefulSet") ($versions.Has "apps/v1beta1") }}
{{- with $s := .settings }}
{{- if and $isArgoCd .auth.isGenerated (not .password) }}
  {{- $keys := list }}
  {{- range .auth.passwords }}
    {{- if eq .secret $s.auth.secret }}{{ $keys = append $keys .key | uniq }}{{ end }}
  {{- end }}
  {{- $setting := eq .auth.mode "users" | ternary "auth.acl.secret" "auth.fromSecret" }}
  {{- $problem := "Argo CD renders without access to the cluster, so the chart can't generate or keep a password" }}
  {{- $create := printf "create a Secret with %s, and set %s to its name" (join ", " $keys) $setting }}
  {{- if eq .auth.mode "password" }}{{ $create = print $create ", or set auth.password" }}{{ end }}
  {{- $swap := "If this replaces another chart, the release starts empty, and Argo CD can prune the old PVCs and Secret" }}
  {{- $fix := printf "%s.\n%s: first read docs/how-to/gitops.md#replace-another-chart" $create $swap }}
  {{- include "redisha.refuse" (dict "path" "auth" "reason" $problem "fix" $fix) }}
{{- end }}
{{- end }}
