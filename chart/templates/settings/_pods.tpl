{{- define "redisha.resolve.pods" }}
{{- $pod := deepCopy (.values.pod | default dict) }}
{{- /* lib/sentinel/grace-period.ts explains the time for a copy. */}}
{{- $awaitsCopy := and .settings.hasReplicas (not .settings.isDurable) }}
{{- $copiedPerSecond := mul 10 1048576 }}
{{- $syncSeconds := div (add .settings.memory.maxmemory $copiedPerSecond -1) $copiedPerSecond }}
{{- $grace := ternary (min (add 120 $syncSeconds) 3600) 60 $awaitsCopy }}
{{- with $pod.terminationGracePeriod }}
  {{- $grace = div (include "redisha.milliseconds" . | add 999) 1000 }}
{{- end }}
{{- $given := $pod.securityContext | default dict }}
{{- $user := $given.runAsUser | default 999 }}
{{- $group := $given.runAsGroup | default $user }}
{{- if and $given.assignedByPlatform (or $given.runAsUser $given.runAsGroup) }}
  {{- include "redisha.refuse" (dict
    "path" "pod.securityContext"
    "got" $given
    "reason" "the platform assigns the IDs"
    "fix" "leave the IDs or assignedByPlatform out"
  ) }}
{{- end }}
{{- $secretNames := $pod.imagePullSecrets | default list }}
{{- with and (not (hasKey $pod "imagePullSecrets")) (.root.Values.global).imagePullSecrets }}
  {{- if not (kindIs "slice" .) }}
    {{- include "redisha.refuse" (dict
      "path" "global.imagePullSecrets"
      "reason" "must be a list"
      "fix" "write it like [regcred]"
    ) }}
  {{- end }}
  {{- /* Other charts accept both `- regcred` and `- name: regcred`. */}}
  {{- range . }}
    {{- $secretNames = append $secretNames (kindIs "map" . | ternary . (dict "name" .)).name }}
  {{- end }}
  {{- include "redisha.checkGlobal" (dict "root" $.root "types" $.types "struct" "RedisPodProps" "given" (dict "imagePullSecrets" $secretNames)) }}
{{- end }}
{{- $pullSecrets := list }}
{{- range $secretNames }}
  {{- $pullSecrets = append $pullSecrets (dict "name" (include "redisha.secretName" (dict "root" $.root "name" .))) }}
{{- end }}
{{- $specFields := dict }}
{{- range .facts.podSpecFields }}
  {{- $specFields = mergeOverwrite $specFields (pick $pod .) }}
{{- end }}
{{- $pod = mergeOverwrite $pod (dict
  "specFields" $specFields
  "graceSeconds" $grace
  "copySeconds" (ternary (sub $grace 60) 0 $awaitsCopy)
  "ids" (empty $given.assignedByPlatform | ternary (dict "runAsUser" $user "runAsGroup" $group "fsGroup" $group) dict)
  "imagePullSecrets" $pullSecrets
) }}

{{- $isProduction := empty .values.development }}
{{- $resources := dict }}
{{- range $container, $defaults := dict
  "redis" (dict "cpuRequest" (ternary "100m" "50m" $isProduction) "memoryLimit" (include "redisha.quantity" .settings.memory.limit))
  "sentinel" (ternary .facts.resources.sentinelWithTls .facts.resources.sentinel .settings.hasSentinelWithTls)
  "exporter" .facts.resources.exporter
}}
  {{- $given := get ($.values.resources | default dict) $container }}
  {{- $_ := set $resources $container (include "redisha.resources" (dict "path" (print "resources." $container) "given" $given "defaults" $defaults) | fromYaml) }}
{{- end }}
{{- $warnings := list }}
{{- range $container := list "redis" "sentinel" }}
  {{- $limit := dig $container "limits" "cpu" "" $resources }}
  {{- if and $.settings.hasSentinelWithTls $limit (lt (include "redisha.millicores" $limit | int64) 1000) }}
    {{- $warnings = append $warnings (printf "resources.%s.cpuLimit: with TLS, %s slows the handshakes after a failover, so clients may not get back in; set it to 1 or more, or leave it out" $container $limit) }}
  {{- end }}
{{- end }}
{{- $placement := include "redisha.placement" (dict
  "path" "placement"
  "given" .values.placement
  "selector" .settings.selectors.database
  "size" .settings.members
  "antiAffinity" (ternary "spread" "preferred" $isProduction)
) | fromYaml }}
{{- include "redisha.checkExtras" . }}
{{- dict "pod" $pod "resources" $resources "placement" $placement "warnings" $warnings | toJson }}
{{- end }}

{{/* Requests and limits. A default yields to what is given. Takes (dict path given defaults). */}}
{{- define "redisha.resources" }}
{{- $given := .given | default dict }}
{{- $limit := $given.memoryLimit | default .defaults.memoryLimit }}
{{- $memory := coalesce $given.memoryRequest .defaults.memoryRequest $limit }}
{{- if gt (include "redisha.bytes" $memory | int64) (include "redisha.bytes" $limit | int64) }}
  {{- if and $given.memoryRequest $given.memoryLimit }}
    {{- include "redisha.refuse" (dict
      "path" (print .path ".memoryRequest")
      "got" $memory
      "reason" "the request is larger than the limit"
      "fix" "lower the request or raise the limit"
    ) }}
  {{- end }}
  {{- $limit = $given.memoryRequest | default $limit }}
  {{- $memory = $limit }}
{{- end }}
{{- $cpu := $given.cpuRequest | default .defaults.cpuRequest }}
{{- $millicores := include "redisha.millicores" $cpu | int64 }}
{{- if and $given.cpuLimit (gt $millicores (include "redisha.millicores" $given.cpuLimit | int64)) }}
  {{- if $given.cpuRequest }}
    {{- include "redisha.refuse" (dict
      "path" (print .path ".cpuRequest")
      "got" $cpu
      "reason" "the request is larger than the limit"
      "fix" "lower the request or raise the limit"
    ) }}
  {{- end }}
  {{- $cpu = $given.cpuLimit }}
{{- end }}
{{- $disk := $given.ephemeralStorageRequest }}
{{- $diskLimit := $given.ephemeralStorageLimit }}
{{- if and $diskLimit (gt (include "redisha.bytes" $disk | int64) (include "redisha.bytes" $diskLimit | int64)) }}
  {{- include "redisha.refuse" (dict
    "path" (print .path ".ephemeralStorageRequest")
    "got" $disk
    "reason" "the request is larger than the limit"
    "fix" "lower the request or raise the limit"
  ) }}
{{- end }}
requests:
  cpu: {{ quote $cpu }}
  memory: {{ quote $memory }}
  {{- with $disk }}
  ephemeral-storage: {{ quote . }}
  {{- end }}
limits:
  {{- with $diskLimit }}
  ephemeral-storage: {{ quote . }}
  {{- end }}
  memory: {{ quote $limit }}
  {{- with $given.cpuLimit }}
  cpu: {{ quote . }}
  {{- end }}
{{- end }}

{{/* The fields of a pod spec that place it. Takes (dict path given selector size antiAffinity matchLabelKeys). */}}
{{- define "redisha.placement" }}
{{- $given := .given | default dict }}
{{- $result := pick $given "nodeSelector" "tolerations" "priorityClassName" "affinity" | deepCopy }}
{{- $selector := dict "matchLabels" .selector }}
{{- $several := gt (int .size) 1 }}
{{- range $given.tolerations }}
  {{- if and (not .key) (ne (.operator | default "") "Exists") }}
    {{- include "redisha.refuse" (dict
      "path" (print $.path ".tolerations")
      "got" .
      "reason" "has neither a taint key nor the Exists operator"
      "fix" "add the taint key"
    ) }}
  {{- end }}
{{- end }}

{{- $apart := $given.antiAffinity | default (ternary .antiAffinity "none" $several) }}
{{- if has $apart (list "required" "preferred") }}
  {{- if hasKey ($given.affinity | default dict) "podAntiAffinity" }}
    {{- include "redisha.refuse" (dict
      "path" (print .path ".affinity.podAntiAffinity")
      "reason" "the release sets it, from antiAffinity"
      "fix" "set antiAffinity to spread or none, or leave it out"
    ) }}
  {{- end }}
  {{- $term := dict "labelSelector" $selector "topologyKey" "kubernetes.io/hostname" }}
  {{- $term = eq $apart "required" | ternary $term (dict "weight" 100 "podAffinityTerm" $term) }}
  {{- $rule := dict (print $apart "DuringSchedulingIgnoredDuringExecution") (list $term) }}
  {{- $_ := set $result "affinity" (set ($result.affinity | default dict) "podAntiAffinity" $rule) }}
{{- end }}

{{- $constraints := list }}
{{- $zones := $given.zoneSpread | default (ternary "preferred" "none" $several) }}
{{- if ne $zones "none" }}
  {{- $otherwise := eq $zones "required" | ternary "DoNotSchedule" "ScheduleAnyway" }}
  {{- $zone := dict "maxSkew" 1 "topologyKey" "topology.kubernetes.io/zone" "whenUnsatisfiable" $otherwise }}
  {{- $constraints = list (merge $zone (pick . "matchLabelKeys")) }}
{{- end }}
{{- if eq $apart "spread" }}
  {{- $node := dict "maxSkew" 1 "topologyKey" "kubernetes.io/hostname" "whenUnsatisfiable" "DoNotSchedule" }}
  {{- $constraints = append $constraints (merge $node (pick . "matchLabelKeys")) }}
{{- end }}
{{- $constraints = concat $constraints ($given.topologySpreadConstraints | default list | deepCopy) }}
{{- $seen := list }}
{{- range $constraints }}
  {{- $pair := print .topologyKey " " .whenUnsatisfiable }}
  {{- if has $pair $seen }}
    {{- include "redisha.refuse" (dict
      "path" (print $.path ".topologySpreadConstraints")
      "got" $pair
      "reason" "two constraints have this topologyKey and whenUnsatisfiable"
      "fix" "remove one, or set zoneSpread: none for zones, or antiAffinity: none for nodes"
    ) }}
  {{- end }}
  {{- $seen = append $seen $pair }}
  {{- $_ := set . "labelSelector" (dig "labelSelector" $selector .) }}
{{- end }}
{{- with $constraints }}{{ $_ := set $result "topologySpreadConstraints" . }}{{ end }}
{{- toYaml $result }}
{{- end }}
