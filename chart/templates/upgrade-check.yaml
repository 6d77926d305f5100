{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- /* Renders nothing. Without a cluster to ask, as in Argo CD, it checks nothing. */}}
{{- range (lookup "apps/v1" "StatefulSet" .namespace "").items }}
  {{- $state := dig "annotations" "cdk8s-redis-ha/chart" "{}" .metadata | fromJson }}
  {{- $wasRenamed := and (include "redisha.owns" (dict "root" $ "object" .)) (eq ($state.alias | default "") $.Chart.Name) }}
  {{- $hasDescriptor := dig "template" "metadata" "annotations" "cdk8s-redis-ha/descriptor" "" .spec }}
  {{- if and $hasDescriptor (or (eq .metadata.name $s.name) $wasRenamed) }}
    {{- include "redisha.checkUpgrade" (dict "root" $ "installed" .) }}
  {{- else if eq .metadata.name $s.name }}
    {{- /* No confirmation helps: Helm would change the Services, and then fail on the selector. */}}
    {{- $fix := print "set another name. To keep the clients' address, also set services.master.name: " $s.name }}
    {{- if not $s.hasMasterService }}{{ $fix = print $fix " and proxy: {}" }}{{ end }}
    {{- include "redisha.refuse" (dict
      "path" "name"
      "got" $s.name
      "reason" "a StatefulSet that this chart did not make has this name [name-taken]"
      "fix" $fix
    ) }}
  {{- end }}
{{- end }}
{{- include "redisha.checkSwap" $ }}
{{- end }}
