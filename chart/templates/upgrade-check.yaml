{{- /* Renders nothing. Without a cluster to ask, as in Argo CD, it checks nothing. */}}
{{- include "redisha.resolve" $ }}
{{- if $s := $.settings }}
{{- range $set := (lookup "apps/v1" "StatefulSet" $s.namespace "").items }}
  {{- $state := dig "annotations" "cdk8s-redis-ha/chart" "{}" $set.metadata | fromJson }}
  {{- $isFromThisRelease := include "redisha.owns" (dict "root" $ "object" $set) }}
  {{- /* A parent may include this chart twice. The alias finds our StatefulSet even after a rename. */}}
  {{- $isOurs := and $isFromThisRelease (eq ($state.alias | default "") $.Chart.Name) }}
  {{- $hasOurName := eq $set.metadata.name $s.name }}
  {{- $hasDescriptor := dig "template" "metadata" "annotations" "cdk8s-redis-ha/descriptor" "" $set.spec }}
  {{- if and $hasDescriptor (or $hasOurName $isOurs) }}
    {{- $service := lookup "v1" "Service" $s.namespace $set.metadata.name }}
    {{- include "redisha.checkUpgrade" (dict "root" $ "installed" $set "service" $service) }}
  {{- else if $hasOurName }}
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
