{{/* `adopt` is empty, except in the upgrade that replaces the old servers. */}}
{{- define "redisha.resolve.adopt" }}
{{- $warnings := list }}
{{- $adopt := dict }}
{{- if hasKey .values "adopt" }}
  {{- $s := .settings }}
  {{- if not (lookup "v1" "Service" $s.namespace "") }}
    {{- include "redisha.refuseAdopt" "the chart can't see the cluster, as under Argo CD, `helm template` or a dry run without =server [no-cluster]" }}
  {{- end }}
  {{- $context := dict "settings" $s "Chart" .root.Chart "Release" .root.Release "Values" .root.Values }}
  {{- $servers := include "redisha.findOldServers" $context | fromJsonArray }}
  {{- if $servers }}
    {{- include "redisha.checkAdopt" (dict "settings" $s "servers" $servers) }}
    {{- $service := (first $servers).spec.serviceName }}
    {{- $pods := list }}
    {{- range $set := $servers }}
      {{- range until (int .spec.replicas) }}{{ $pods = append $pods (printf "%s-%d" $set.metadata.name .) }}{{ end }}
    {{- end }}
    {{- /* No old Service may select the Job's pod. The old NetworkPolicy admits NAME-client. */}}
    {{- $labels := dict "cdk8s-redis-ha/adopt" $s.name (print (trimSuffix "-headless" $service) "-client") "true" }}
    {{- /* The Job adds the fence to min-replicas-to-write, so that the old master refuses writes. */}}
    {{- $adopt = dict
      "name" (print $s.name "-adopt")
      "labels" $labels
      "service" $service
      "pods" $pods
      "family" (include "redisha.findServerContainer" (first $servers) | fromJson).name
      "fence" 1000
      "timeoutSeconds" (.values.adopt.timeoutSeconds | default .facts.adoptTimeoutSeconds)
    }}
  {{- else if lookup "apps/v1" "StatefulSet" $s.namespace $s.name }}
    {{- $warnings = append $warnings "adopt: no old servers are left; remove it" }}
  {{- else }}
    {{- $fix := "upgrade the Helm release that has them, with their subchart's alias or their name. To start empty, remove adopt" }}
    {{- include "redisha.refuse" (dict
      "path" "adopt"
      "reason" "found no old servers that this release replaces [no-source]"
      "fix" $fix
    ) }}
  {{- end }}
{{- end }}
{{- dict "adopt" $adopt "warnings" $warnings | toJson }}
{{- end }}

{{/* Takes (dict settings servers). redisha.swap.data refuses the PVCs of an earlier attempt. */}}
{{- define "redisha.checkAdopt" }}
{{- $s := .settings }}
{{- $service := (.servers | first).spec.serviceName | default "" }}
{{- range .servers }}
  {{- $name := .metadata.name }}
  {{- $container := include "redisha.findServerContainer" . | fromJson }}
  {{- $env := dict }}
  {{- range $container.env }}{{ $_ := set $env .name (toString .value) }}{{ end }}
  {{- $prefix := upper $container.name }}
  {{- if not (and .spec.serviceName (hasKey $env "BITNAMI_DEBUG") (has $container.name (list "redis" "valkey"))) }}
    {{- include "redisha.refuseAdopt" (print $name " is not a StatefulSet of bitnami/redis or bitnami/valkey [other-chart]") }}
  {{- else if ne .spec.serviceName $service }}
    {{- include "redisha.refuseAdopt" (printf "%s and %s lead to separate sets of servers [several-sources]" $service .spec.serviceName) }}
  {{- else if or $s.tls (eq (get $env (print $prefix "_TLS_ENABLED")) "yes") }}
    {{- include "redisha.refuseAdopt" "does not work with TLS, on the old servers or the new ones [tls]" }}
  {{- else if ne (get $env (print $prefix "_PORT")) "6379" }}
    {{- include "redisha.refuseAdopt" (print $name " does not listen on port 6379 [port]") }}
  {{- else if eq (dig "persistentVolumeClaimRetentionPolicy" "whenDeleted" "" .spec) "Delete" }}
    {{- $patch := dict "spec" (dict "persistentVolumeClaimRetentionPolicy" (dict "whenDeleted" "Retain")) | toJson }}
    {{- include "redisha.refuse" (dict
      "path" "adopt"
      "reason" (printf "the upgrade would delete the PVCs of %s, which a rollback needs [old-retention]" $name)
      "fix" (printf "keep them with: kubectl -n %s patch statefulset %s -p '%s'" $s.namespace $name $patch)
    ) }}
  {{- end }}
{{- end }}
{{- if not (and $s.isDurable $s.storage.claim) }}
  {{- include "redisha.refuseAdopt" "needs PVCs, and the append-only file or snapshots [volatile]" }}
{{- end }}
{{- if eq ($s.storage.claim.retentionWhenDeleted | default "") "Delete" }}
  {{- include "redisha.refuse" (dict
    "path" "adopt"
    "reason" "a rollback would delete the new PVCs, with every write since the upgrade [new-retention]"
    "fix" "set storage.persistentVolumeClaim.retentionWhenDeleted only after you have removed adopt"
  ) }}
{{- end }}
{{- if lookup "v1" "Service" $s.namespace $service | dig "spec" "selector" "cdk8s-redis-ha/release" "" }}
  {{- $problem := printf "after an earlier attempt, the Service %s no longer leads to the old servers [half-applied]" $service }}
  {{- include "redisha.refuse" (dict
    "path" "adopt"
    "reason" $problem
    "fix" "roll back first, as docs/how-to/move-your-data.md describes"
  ) }}
{{- end }}
{{- end }}

{{/* Takes the problem. */}}
{{- define "redisha.refuseAdopt" }}
{{- include "redisha.refuse" (dict
  "path" "adopt"
  "reason" .
  "fix" "remove it, and keep the data by another method: see docs/how-to/move-your-data.md"
) }}
{{- end }}
