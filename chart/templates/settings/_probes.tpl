{{/* The timings of the members' probes. The limits keep a probe from acting on a healthy member. */}}
{{- define "redisha.resolve.probes" }}
{{- $given := (.values.pod).probes | default dict }}
{{- $facts := .facts.probes }}
{{- $afterFailover := add (div (add .settings.failover.downAfter 999) 1000) $facts.failoverMarginSeconds }}
{{- $serverRules := merge (dict "patienceSeconds" (max $afterFailover $facts.liveness.patienceSeconds)) $facts.liveness }}
{{- $liveness := include "redisha.probeTimings" (dict "name" "liveness" "given" $given "rules" $serverRules) | mustFromJson }}
{{- $sentinel := include "redisha.probeTimings" (dict "name" "liveness" "given" $given "rules" $facts.liveness) | mustFromJson }}
{{- $readiness := include "redisha.probeTimings" (dict "name" "readiness" "given" $given "rules" $facts.readiness) | mustFromJson }}
{{- $most := div $facts.maxReadinessSeconds $readiness.periodSeconds }}
{{- if gt (int $readiness.failureThreshold) $most }}
  {{- include "redisha.refuse" (dict
    "path" "pod.probes.readiness.failureThreshold"
    "got" $readiness.failureThreshold
    "reason" "a member that is not in sync would count as ready, so a drain could stop another"
    "fix" (printf "use at most %d, or shorten the period" $most)
  ) }}
{{- end }}
{{- dict "probes" (dict "liveness" $liveness "sentinelLiveness" $sentinel "readiness" $readiness) | toJson }}
{{- end }}

{{/* One probe's timings as JSON. Takes (dict name given rules), where `given` is pod.probes. */}}
{{- define "redisha.probeTimings" }}
{{- $given := get .given .name | default dict }}
{{- $period := include "redisha.seconds" $given.period | int | default (int .rules.periodSeconds) }}
{{- $timeout := include "redisha.seconds" $given.timeout | int | default .rules.timeoutSeconds }}
{{- $fewest := div (add .rules.patienceSeconds $period -1) $period | add1 }}
{{- $threshold := $given.failureThreshold | default $fewest }}
{{- if lt (int $threshold) $fewest }}
  {{- include "redisha.refuse" (dict
    "path" (printf "pod.probes.%s.failureThreshold" .name)
    "got" $threshold
    "reason" .rules.reason
    "fix" (printf "use at least %d, or lengthen the period" $fewest)
  ) }}
{{- end }}
{{- dict "periodSeconds" $period "timeoutSeconds" $timeout "failureThreshold" $threshold | toJson }}
{{- end }}
