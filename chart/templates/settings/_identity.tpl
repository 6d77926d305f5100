{{/* The names and labels of the release and its members. */}}
{{- define "redisha.resolve.identity" }}
{{- $root := .root }}
{{- $values := .values }}
{{- if and $values.namespace (ne $values.namespace $root.Release.Namespace) }}
  {{- include "redisha.refuse" (dict
    "path" "namespace"
    "got" $values.namespace
    "reason" (print "Helm installs into " $root.Release.Namespace)
    "fix" (print "add --namespace " $values.namespace ", or leave it out")
  ) }}
{{- else if and $values.name $values.fullnameOverride (ne $values.name $values.fullnameOverride) }}
  {{- include "redisha.refuse" (dict
    "path" "fullnameOverride"
    "got" $values.fullnameOverride
    "reason" "name is set too"
    "fix" "keep one of them"
  ) }}
{{- end }}

{{- $derived := $root.Chart.IsRoot | ternary $root.Release.Name (print $root.Release.Name "-" $root.Chart.Name) }}
{{- with $values.nameOverride }}
  {{- $derived = contains . $root.Release.Name | ternary $root.Release.Name (print $root.Release.Name "-" .) }}
{{- end }}
{{- $name := coalesce $values.name $values.fullnameOverride (lower $derived) }}
{{- include "redisha.checkFormat" (dict "types" .types "format" "releaseName" "path" "name" "value" $name) }}
{{- $maxCronJobName := 52 }}
{{- $maxServiceName := 63 }}
{{- $maxWithBackup := sub $maxCronJobName (len "-backup") }}
{{- $maxWithProxy := sub $maxServiceName (len "-proxy-metrics") }}
{{- if and $values.backup (gt (len $name) $maxWithBackup) }}
  {{- include "redisha.refuse" (dict
    "path" "name"
    "got" $name
    "reason" (printf "must be at most %d characters with backups" $maxWithBackup)
    "fix" "set a shorter name"
  ) }}
{{- else if and (include "redisha.isOn" $values.proxy) (gt (len $name) $maxWithProxy) }}
  {{- include "redisha.refuse" (dict
    "path" "name"
    "got" $name
    "reason" (printf "must be at most %d characters with a proxy" $maxWithProxy)
    "fix" "set a shorter name"
  ) }}
{{- end }}

{{- $members := $values.members | default 3 | int }}
{{- if eq $members 1 }}{{ include "redisha.checkSingleServer" . }}{{ end }}
{{- $memberNames := list }}
{{- range until $members }}{{ $memberNames = append $memberNames (print $name "-" .) }}{{ end }}
{{- $selectors := dict }}
{{- range list "database" "proxy" "backup" "verification" }}
  {{- $_ := set $selectors . (dict
    "app.kubernetes.io/name" "redis"
    "app.kubernetes.io/instance" $name
    "app.kubernetes.io/component" .
    "cdk8s-redis-ha/release" $name
    "cdk8s-redis-ha/topology" "sentinel"
  ) }}
{{- end }}
{{- dict
  "name" $name
  "namespace" $root.Release.Namespace
  "masterName" ($values.masterName | default $name)
  "members" $members
  "memberNames" $memberNames
  "hasReplicas" (gt $members 1)
  "hasMasterService" (or (eq $members 1) (not (empty (include "redisha.isOn" $values.proxy))))
  "selectors" $selectors
  "masterEndpointLabels" (dict "cdk8s-redis-ha/release" $name "cdk8s-redis-ha/endpoint" "master")
  "ports" (gt $members 1 | ternary (list 6379 26379) (list 6379))
  "labels" ($values.labels | default dict)
  "annotations" ($values.annotations | default dict)
| toJson }}
{{- end }}

{{/* One member is a plain server, and refuses the settings that need Sentinel or replicas. Takes (dict values facts). */}}
{{- define "redisha.checkSingleServer" }}
{{- $values := .values }}
{{- $hint := .facts.singleServerRefusal }}
{{- range $path, $isGiven := dict
  "proxy" (include "redisha.isOn" $values.proxy)
  "services.replicas" (hasKey ($values.services | default dict) "replicas")
  "masterName" $values.masterName
  "failover" $values.failover
  "sentinelConfig" $values.sentinelConfig
  "resources.sentinel" ($values.resources).sentinel
  "passwordlessDiscovery" $values.passwordlessDiscovery
  "metrics.sentinel" ($values.metrics).sentinel
  "metrics.sentinelPort" ($values.metrics).sentinelPort
}}
  {{- if $isGiven }}{{ include "redisha.refuse" (dict "path" $path "reason" $hint.reason "fix" $hint.fix) }}{{ end }}
{{- end }}
{{- end }}
