{{- define "redisha.resolve.identity" }}
{{- $root := .root }}
{{- $v := .v }}
{{- if and $v.namespace (ne $v.namespace $root.Release.Namespace) }}
  {{- include "redisha.refuse" (dict
    "path" "namespace"
    "got" $v.namespace
    "reason" (print "Helm installs into " $root.Release.Namespace)
    "fix" (print "add --namespace " $v.namespace ", or leave it out")
  ) }}
{{- else if and $v.name $v.fullnameOverride (ne $v.name $v.fullnameOverride) }}
  {{- include "redisha.refuse" (dict
    "path" "fullnameOverride"
    "got" $v.fullnameOverride
    "reason" "name is set too"
    "fix" "keep one of them"
  ) }}
{{- end }}

{{- $derived := $root.Chart.IsRoot | ternary $root.Release.Name (print $root.Release.Name "-" $root.Chart.Name) }}
{{- with $v.nameOverride }}
  {{- $derived = contains . $root.Release.Name | ternary $root.Release.Name (print $root.Release.Name "-" .) }}
{{- end }}
{{- $name := coalesce $v.name $v.fullnameOverride (lower $derived) }}
{{- include "redisha.checkFormat" (dict "types" .types "format" "releaseName" "path" "name" "value" $name) }}
{{- if and $v.backup (gt (len $name) 45) }}
  {{- include "redisha.refuse" (dict
    "path" "name"
    "got" $name
    "reason" "must be at most 45 characters with backups"
    "fix" "set a shorter name"
  ) }}
{{- else if and (include "redisha.isOn" $v.proxy) (gt (len $name) 49) }}
  {{- include "redisha.refuse" (dict
    "path" "name"
    "got" $name
    "reason" "must be at most 49 characters with a proxy"
    "fix" "set a shorter name"
  ) }}
{{- end }}

{{- $members := $v.members | default 3 | int }}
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
{{- include "redisha.add" (dict "to" .s "entries" (dict
  "name" $name
  "namespace" $root.Release.Namespace
  "masterName" ($v.masterName | default $name)
  "members" $members
  "memberNames" $memberNames
  "hasReplicas" (gt $members 1)
  "hasMasterService" (or (eq $members 1) (not (empty (include "redisha.isOn" $v.proxy))))
  "selectors" $selectors
  "masterEndpointLabels" (dict "cdk8s-redis-ha/release" $name "cdk8s-redis-ha/endpoint" "master")
  "ports" (gt $members 1 | ternary (list 6379 26379) (list 6379))
  "labels" ($v.labels | default dict)
  "annotations" ($v.annotations | default dict)
)) }}
{{- end }}

{{/* One member is a plain server, and refuses the settings that need Sentinel or replicas. */}}
{{- define "redisha.resolve.singleServer" }}
{{- if not .s.hasReplicas }}
  {{- $v := .v }}
  {{- $hint := .facts.singleServerRefusal }}
  {{- range $path, $isGiven := dict
    "proxy" (include "redisha.isOn" $v.proxy)
    "services.replicas" (hasKey ($v.services | default dict) "replicas")
    "masterName" $v.masterName
    "failover" $v.failover
    "sentinelConfig" $v.sentinelConfig
    "resources.sentinel" ($v.resources).sentinel
    "passwordlessDiscovery" $v.passwordlessDiscovery
    "metrics.sentinel" ($v.metrics).sentinel
    "metrics.sentinelPort" ($v.metrics).sentinelPort
  }}
    {{- if $isGiven }}{{ include "redisha.refuse" (dict "path" $path "reason" $hint.reason "fix" $hint.fix) }}{{ end }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "redisha.resolve.engine" }}
{{- $given := .v.engine | default (dict "choice" "redis" "version" .facts.images.redis.tag) }}
{{- $family := $given.family | default $given.choice }}
{{- $version := $given.version }}
{{- $path := print "engine." $given.choice }}
{{- $line := regexFind `^\d+\.\d+` $version }}
{{- $patch := regexFind `^\d+\.\d+\.\d+` $version | splitList "." | last }}
{{- if and $given.digest (not $patch) }}
  {{- include "redisha.refuse" (dict
    "path" $path
    "got" $version
    "reason" "a digest pins one patch release"
    "fix" "add the patch level of that image"
  ) }}
{{- end }}

{{- $known := list }}
{{- $isNewer := true }}
{{- range $name, $_ := .facts.engines }}
  {{- $other := trimPrefix (print $family "-") $name }}
  {{- if and (ne $other $name) (ne $other $.facts.newer) }}
    {{- $known = append $known $other }}
    {{- $isNewer = and $isNewer (semverCompare (print ">" $other ".0") (print $line ".0")) }}
  {{- end }}
{{- end }}
{{- if not (or $isNewer (has $line $known)) }}
  {{- $problem := printf "this version is too old, or does not exist (allowed: %s and newer)" (join ", " $known) }}
  {{- include "redisha.refuse" (dict
    "path" $path
    "got" $version
    "reason" $problem
    "fix" (print "use " (get .facts.images $family).tag)
  ) }}
{{- end }}
{{- $id := print $family "-" ($isNewer | ternary .facts.newer $line) }}
{{- $engine := get .facts.engines $id }}

{{- $level := $patch | default "999" | atoi }}
{{- $upgrade := printf "upgrade to the latest patch release, or to %s" (get .facts.images $family).tag }}
{{- if $isNewer }}
  {{- include "redisha.warn" (dict "settings" .s "text" (printf "%s %s is newer than the versions that this chart knows; check that it exists" $family $version)) }}
{{- else if and $engine.support (or (eq $engine.support "ended") (lt $engine.support (now | date "2006-01-02"))) }}
  {{- include "redisha.warn" (dict "settings" .s "text" (printf "%s %s reached end of life and gets no security fixes; upgrade to a supported version" $family $version)) }}
{{- else if lt $level (int $engine.securePatch) }}
  {{- include "redisha.warn" (dict "settings" .s "text" (printf "%s %s has known vulnerabilities; %s" $family $version $upgrade)) }}
{{- end }}

{{- $official := list (print (get .facts.images $family).repository ":" $version) $given.digest | compact | join "@" }}
{{- include "redisha.add" (dict "to" $engine "entries" (dict
  "id" $id
  "family" $family
  "version" $version
  "image" (include "redisha.mirrored" (dict "registry" .s.registry "image" ($given.image | default $official)))
  "isVulnerable" (lt $level (dig "fixedIn" 1000 $engine | int))
)) }}
{{- $_ := set .s "engine" $engine }}
{{- end }}

{{- define "redisha.resolve.images" }}
{{- $registry := .v.imageRegistry }}
{{- with and (not $registry) (.root.Values.global).imageRegistry }}
  {{- include "redisha.checkGlobal" (dict "root" $.root "types" $.types "struct" "RedisProps" "given" (dict "imageRegistry" .)) }}
  {{- $registry = . }}
{{- end }}
{{- $images := dict }}
{{- range $name, $given := dict "exporter" (.v.metrics).image "haproxy" (.v.proxy).image "rclone" (.v.backup).image }}
  {{- $default := get $.facts.images $name }}
  {{- $image := $given | default (print $default.repository ":" $default.tag) }}
  {{- $_ := set $images $name (include "redisha.mirrored" (dict "registry" $registry "image" $image)) }}
{{- end }}
{{- include "redisha.add" (dict "to" .s "entries" (dict "registry" $registry "images" $images)) }}
{{- end }}

{{/* An image of Docker Hub on the mirror, if there is one. Others stay. Takes (dict registry image). */}}
{{- define "redisha.mirrored" }}
{{- $host := regexFind `^(localhost|[a-zA-Z0-9-]+[.:][a-zA-Z0-9.:-]+)/` .image }}
{{- $path := trimPrefix $host .image }}
{{- if and .registry (has $host (list "" "docker.io/")) }}
  {{- trimSuffix "/" .registry }}/{{ if not (contains "/" $path) }}library/{{ end }}{{ $path }}
{{- else }}
  {{- .image }}
{{- end }}
{{- end }}

{{/* Times are in milliseconds, unless their name says otherwise. */}}
{{- define "redisha.resolve.failover" }}
{{- $given := .v.failover | default dict }}
{{- $members := .s.members }}
{{- $minority := div $members 2 }}
{{- $quorum := $given.quorum | default (add1 $minority) | int }}
{{- $minReplicas := dig "minReplicasToWrite" $minority $given | int }}
{{- $lag := include "redisha.milliseconds" $given.minReplicasMaxLag | int64 }}
{{- $downAfter := include "redisha.milliseconds" $given.downAfter | int64 | default (max 4000 (add $lag 1000)) }}
{{- $timeout := include "redisha.milliseconds" $given.timeout | int64 | default (max 5000 $downAfter) }}
{{- $lag = $lag | default (sub $downAfter 1000) }}

{{- if or (le $quorum $minority) (gt $quorum (max 1 (sub $members 1))) }}
  {{- include "redisha.refuse" (dict
    "path" "failover.quorum"
    "got" $quorum
    "reason" "must be a majority of the members that is left when one fails"
    "fix" "leave it out"
  ) }}
{{- else if or (lt $timeout $downAfter) (gt $timeout (max 10000 $downAfter)) }}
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
{{- $_ := set .s "failover" (dict
  "quorum" $quorum
  "downAfter" $downAfter
  "timeout" $timeout
  "minReplicas" $minReplicas
  "maxLagSeconds" (div $lag 1000)
  "electionSeconds" (div (add $downAfter (mul 2 $timeout) 999) 1000)
) }}
{{- end }}
