{{/* Times are in milliseconds, unless their name says otherwise. */}}
{{- define "redisha.resolve.failover" }}
{{- $second := 1000 }}
{{- $defaultDownAfter := mul 4 $second }}
{{- $defaultDownAfterWithTls := mul 10 $second }}
{{- $defaultLag := mul 3 $second }}
{{- $defaultTimeout := mul 5 $second }}
{{- $longestTimeout := mul 10 $second }}
{{- $given := .values.failover | default dict }}
{{- $members := int .settings.members }}
{{- $minority := div $members 2 }}
{{- $quorum := $given.quorum | default (add1 $minority) | int }}
{{- $minReplicas := dig "minReplicasToWrite" $minority $given | int }}
{{- $lag := include "redisha.milliseconds" $given.minReplicasMaxLag | int64 | default $defaultLag }}
{{- $downAfter := include "redisha.milliseconds" $given.downAfter | int64 }}
{{- $timeout := include "redisha.milliseconds" $given.timeout | int64 }}
{{- $withoutTls := $downAfter | default (max $defaultDownAfter (add $lag $second)) }}
{{- if not $downAfter }}
  {{- $downAfter = $withoutTls }}
  {{- if .settings.hasSentinelWithTls }}
    {{- $downAfter = max $downAfter (min $defaultDownAfterWithTls ($timeout | default $defaultDownAfterWithTls)) }}
  {{- end }}
{{- end }}
{{- $timeout = $timeout | default (max $defaultTimeout $downAfter) }}

{{- if or (le $quorum $minority) (gt $quorum (max 1 (sub $members 1))) }}
  {{- include "redisha.refuse" (dict
    "path" "failover.quorum"
    "got" $quorum
    "reason" "must be a majority of the members that is left when one fails"
    "fix" "leave it out"
  ) }}
{{- else if or (lt $timeout $downAfter) (gt $timeout (max $longestTimeout $downAfter)) }}
  {{- include "redisha.refuse" (dict
    "path" "failover.timeout"
    "got" $given.timeout
    "reason" "must be from downAfter to the larger of downAfter and 10s"
    "fix" "leave it out"
  ) }}
{{- else if ge $minReplicas $members }}
  {{- include "redisha.refuse" (dict
    "path" "failover.minReplicasToWrite"
    "got" $minReplicas
    "reason" "the master has fewer replicas, and would never accept a write"
    "fix" "leave it out"
  ) }}
{{- else if and (lt $minReplicas $minority) (not $given.allowMinorityWrites) }}
  {{- include "redisha.refuse" (dict
    "path" "failover.minReplicasToWrite"
    "got" $minReplicas
    "reason" "a master on the minority side of a network partition would accept writes, and lose them"
    "fix" "leave it out, or set failover.allowMinorityWrites: true to accept the data loss"
  ) }}
{{- else if and $given.minReplicasMaxLag (not $minReplicas) }}
  {{- include "redisha.refuse" (dict
    "path" "failover.minReplicasMaxLag"
    "got" $given.minReplicasMaxLag
    "reason" "the master needs no replicas, so their lag would have no effect"
    "fix" "leave it out"
  ) }}
{{- else if ge $lag $downAfter }}
  {{- include "redisha.refuse" (dict
    "path" "failover.minReplicasMaxLag"
    "got" $given.minReplicasMaxLag
    "reason" "must be below downAfter, or an isolated master would lose writes"
    "fix" "leave it out"
  ) }}
{{- end }}
{{- dict "failover" (dict
  "quorum" $quorum
  "downAfter" $downAfter
  "timeout" $timeout
  "minReplicas" $minReplicas
  "isQuick" (and (ge $minReplicas $minority) (le $withoutTls $defaultDownAfter))
  "maxLagSeconds" (div $lag $second)
  "electionSeconds" (div (add $downAfter (mul 2 $timeout) $second -1) $second)
) | toJson }}
{{- end }}
