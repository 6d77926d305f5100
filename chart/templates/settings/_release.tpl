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
{{- if and $values.backup (gt (len $name) 45) }}
  {{- include "redisha.refuse" (dict
    "path" "name"
    "got" $name
    "reason" "must be at most 45 characters with backups"
    "fix" "set a shorter name"
  ) }}
{{- else if and (include "redisha.isOn" $values.proxy) (gt (len $name) 49) }}
  {{- include "redisha.refuse" (dict
    "path" "name"
    "got" $name
    "reason" "must be at most 49 characters with a proxy"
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

{{- define "redisha.resolve.engine" }}
{{- $warnings := list }}
{{- $given := .values.engine | default (dict "choice" "redis" "version" .facts.images.redis.tag) }}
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
{{- $engine := get .facts.engines $id | deepCopy }}

{{- /* A version without a patch level is the latest patch release, which has every fix there is. */}}
{{- $isOutdated := and $patch (lt (atoi $patch) (int $engine.securePatch)) }}
{{- $predatesFix := and (ne $patch "") (lt (atoi $patch) (int $engine.fixedIn)) }}
{{- $upgrade := printf "upgrade to the latest patch release, or to %s" (get .facts.images $family).tag }}
{{- if $isNewer }}
  {{- $warnings = append $warnings (printf "%s %s is newer than the versions that this chart knows; check that it exists" $family $version) }}
{{- else if and $engine.support (or (eq $engine.support "ended") (lt $engine.support (now | date "2006-01-02"))) }}
  {{- $warnings = append $warnings (printf "%s %s reached end of life and gets no security fixes; upgrade to a supported version" $family $version) }}
{{- else if $isOutdated }}
  {{- $warnings = append $warnings (printf "%s %s has known vulnerabilities; %s" $family $version $upgrade) }}
{{- end }}

{{- $official := list (print (get .facts.images $family).repository ":" $version) $given.digest | compact | join "@" }}
{{- $engine = mergeOverwrite $engine (dict
  "id" $id
  "family" $family
  "version" $version
  "image" (include "redisha.mirrored" (dict "registry" .settings.registry "image" ($given.image | default $official)))
  "isVulnerable" (or (not (hasKey $engine "fixedIn")) $predatesFix)
) }}
{{- dict "engine" $engine "warnings" $warnings | toJson }}
{{- end }}

{{- define "redisha.resolve.images" }}
{{- $registry := .values.imageRegistry }}
{{- with and (not $registry) (.root.Values.global).imageRegistry }}
  {{- include "redisha.checkGlobal" (dict "root" $.root "types" $.types "struct" "RedisProps" "given" (dict "imageRegistry" .)) }}
  {{- $registry = . }}
{{- end }}
{{- $images := dict }}
{{- range $name, $given := dict "exporter" (.values.metrics).image "haproxy" (.values.proxy).image "rclone" (.values.backup).image }}
  {{- $default := get $.facts.images $name }}
  {{- $image := $given | default (print $default.repository ":" $default.tag) }}
  {{- $_ := set $images $name (include "redisha.mirrored" (dict "registry" $registry "image" $image)) }}
{{- end }}
{{- dict "registry" $registry "images" $images | toJson }}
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
{{- $given := .values.failover | default dict }}
{{- $members := int .settings.members }}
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
{{- dict "failover" (dict
  "quorum" $quorum
  "downAfter" $downAfter
  "timeout" $timeout
  "minReplicas" $minReplicas
  "maxLagSeconds" (div $lag 1000)
  "electionSeconds" (div (add $downAfter (mul 2 $timeout) 999) 1000)
) | toJson }}
{{- end }}
