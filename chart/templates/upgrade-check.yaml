{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- /* Renders nothing. Without a cluster to ask, as in Argo CD, it checks nothing. */}}
{{- range (lookup "apps/v1" "StatefulSet" .namespace "").items }}
  {{- $state := dig "annotations" "cdk8s-redis-ha/chart" "{}" .metadata | fromJson }}
  {{- $wasRenamed := and (include "redisha.owns" (list $ .)) (eq ($state.alias | default "") $.Chart.Name) }}
  {{- $hasDescriptor := dig "template" "metadata" "annotations" "cdk8s-redis-ha/descriptor" "" .spec }}
  {{- if and $hasDescriptor (or (eq .metadata.name $s.name) $wasRenamed) }}
    {{- include "redisha.checkUpgrade" (list $ .) }}
  {{- end }}
{{- end }}
{{- end }}
