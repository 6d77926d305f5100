{{/* The contents and the names of the ConfigMaps. A name ends in a hash, so a change rolls the pods. */}}
{{- define "redisha.resolve.files" }}
{{- $s := .settings }}
{{- $read := .root.Files }}
{{- $files := dict
  "redis.conf" (include "redisha.redisConf" (dict "settings" $s "template" ($read.Get "files/redis.conf")))
  "users.acl" (include "redisha.usersAcl" (dict "settings" $s "template" ($read.Get "files/users.acl") "facts" .facts))
}}
{{- if $s.hasReplicas }}
  {{- $_ := set $files "sentinel.conf" (include "redisha.sentinelConf" (dict "settings" $s "template" ($read.Get "files/sentinel.conf"))) }}
{{- end }}
{{- $conditions := dict
  "replicas" $s.hasReplicas
  "append-only" $s.data.appendOnly
  "tls" $s.tls
  "defrag" (and (ne $s.maxmemoryPolicy "noeviction") (not (hasKey $s.directives "activedefrag")))
}}
{{- $conditions = merge $conditions $s.engine.quirks }}
{{- $helpers := dict "redis" list "sentinel" list }}
{{- range .facts.fixedFiles }}
  {{- if include "redisha.isSelected" (dict "entry" . "values" $conditions) }}
    {{- $_ := set $files .name ($read.Get (print "files/scripts/" (.source | default .name))) }}
    {{- if .runsIn }}{{ $_ := set $helpers .runsIn (append (get $helpers .runsIn) .name) }}{{ end }}
  {{- end }}
{{- end }}
{{- $_ := set $files "release.env" (include "redisha.releaseEnv" (dict "settings" $s "template" ($read.Get "files/release-env.txt") "helpers" $helpers)) }}
{{- $split := include "redisha.splitFiles" (dict "files" $files "facts" .facts) | fromJson }}
{{- /* Kubernetes would refuse only the ConfigMap, and Helm would still replace a pod that needs it. */}}
{{- $bytes := values $split.settings | join "" | len }}
{{- if gt $bytes (int .facts.maxFileBytes) }}
  {{- include "redisha.refuse" (dict
    "path" "size"
    "reason" (printf "Kubernetes would refuse the files of the ConfigMap %s-config as too large (got %d, allowed: at most %d bytes)" $s.name $bytes (int .facts.maxFileBytes))
    "fix" "use fewer users or directives"
  ) }}
{{- end }}
{{- $proxyFiles := dict }}
{{- if $s.proxy }}
  {{- $proxyFiles = dict "haproxy.cfg" (include "redisha.haproxyCfg" (dict "settings" $s "template" ($read.Get "files/haproxy.cfg"))) }}
  {{- if hasKey $s.tls "ca" }}{{ $_ := set $proxyFiles "run-proxy.sh" ($read.Get "files/run-proxy.sh") }}{{ end }}
{{- end }}
{{- $descriptor := printf
  `{"version":%v,"topology":"sentinel","group":{"name":%q,"members":%d},"engine":{"family":%q,"version":%q},"auth":%q,"tls":%t}`
  .facts.descriptorVersion $s.name (int $s.members) $s.engine.family $s.engine.version $s.auth.mode (not (empty $s.tls))
}}
{{- dict
  "files" $split
  "configMap" (dict
    "settings" (print $s.name "-config-" (toRawJson $split.settings | sha256sum | trunc 8))
    "scripts" (print $s.name "-scripts-" (toRawJson $split.scripts | sha256sum | trunc 8))
  )
  "proxyFiles" $proxyFiles
  "proxyConfigMap" (print $s.name "-proxy-" (toRawJson $proxyFiles | sha256sum | trunc 8))
  "descriptor" $descriptor
| toJson }}
{{- end }}

{{/* Divides a pod's files between its ConfigMaps, as JSON: (dict settings scripts). Takes (dict files facts). */}}
{{- define "redisha.splitFiles" }}
{{- $split := dict "settings" dict "scripts" dict }}
{{- range $name, $text := .files }}
  {{- $isScript := and (regexMatch $.facts.scriptName $name) (not (has $name $.facts.startScripts)) }}
  {{- $_ := set (ternary $split.scripts $split.settings $isScript) $name $text }}
{{- end }}
{{- toJson $split }}
{{- end }}

{{/* Takes (dict settings template). */}}
{{- define "redisha.redisConf" }}
{{- $Mi := 1048576 }}
{{- with $s := .settings }}
{{- $evicts := ne .maxmemoryPolicy "noeviction" }}
{{- $values := dict
  "listen" (include "redisha.listen" (dict "tls" .tls "port" 6379))
  "own-address" (and .hasReplicas "@SELF@")
  "maxmemory" (include "redisha.confSize" .memory.maxmemory)
  "maxmemory-policy" .maxmemoryPolicy
  "ignored-fragmentation" (and $evicts (include "redisha.confSize" .memory.ignoredFragmentation))
  "urgent-fragmentation" (and $evicts 30)
  "clients" (include "redisha.confSize" .memory.clientBuffers)
  "largest-value" (include "redisha.confSize" .memory.largestValue)
  "shutdown" (ternary "nosave force" "force" .data.appendOnly)
  "rewrite-percentage" 50
  "rewrite-min-size" (include "redisha.confSize" (min .memory.maxmemory (mul 64 $Mi)))
  "min-replicas-to-write" .failover.minReplicas
  "min-replicas-max-lag" (and .failover.minReplicas .failover.maxLagSeconds)
  "down-after" (and .hasReplicas .failover.downAfter)
  "stale-reads" (and .hasReplicas "no")
  "backlog" (include "redisha.confSize" .memory.backlog)
  "replica-buffer" (include "redisha.confSize" .memory.replicaBuffer)
  "delete-copies" (and (not .data.appendOnly) (not .data.snapshots) "yes")
}}
{{- include "redisha.fillConf" (dict "template" $.template "values" $values "lacks" .engine.lacks "added" .addedLines.redisConfig) }}
{{- end }}
{{- end }}

{{/* Takes (dict settings template). */}}
{{- define "redisha.sentinelConf" }}
{{- $Mi := 1048576 }}
{{- with .settings }}
{{- $values := dict
  "listen" (include "redisha.listen" (dict "tls" .tls "port" 26379))
  "clients" (div (include "redisha.bytes" .resources.sentinel.limits.memory) (mul 4 $Mi) | printf "%dmb")
  "master-name" .masterName
  "quorum" .failover.quorum
  "failover-timeout" .failover.timeout
  "parallel-syncs" (and (gt (int .members) 3) (sub .members 1))
  "verify-names" (and .tls (get .engine.quirks "verifies-names") "no")
  "sentinel-user" (and .auth.discovery "members")
}}
{{- include "redisha.fillConf" (dict "template" $.template "values" $values "lacks" list "added" .addedLines.sentinelConfig) }}
{{- end }}
{{- end }}

{{/* Takes (dict settings template facts). */}}
{{- define "redisha.usersAcl" }}
{{- with .settings }}
{{- $users := list }}
{{- range .auth.users }}{{ $users = append $users (dict "user" .name "on-redis" .onRedis "rules" .rules) }}{{ end }}
{{- $isAcl := eq .auth.mode "users" }}
{{- include "redisha.fill" (dict "template" $.template "values" (dict
  "replicas" .hasReplicas
  "password" (ne .auth.mode "none")
  "acl" $isAcl
  "discovery" .auth.discovery
  "exporter" (and $isAcl (not (empty .metrics.exporters)))
  "exporter-rules" $.facts.exporterRules
  "proxy" (and $isAcl .hasMasterService)
  "set-info" .engine.hasSetInfo
  "users" $users
)) }}
{{- end }}
{{- end }}

{{/* Takes (dict settings template helpers). */}}
{{- define "redisha.releaseEnv" }}
{{- with .settings }}
{{- $options := list
  (and .auth.discovery "--user members")
  .tls.cliOptions
}}
{{- include "redisha.fill" (dict "template" $.template "values" (dict
  "server" (print .engine.family "-server")
  "cli" (print .engine.family "-cli")
  "cli-options" (compact $options | join " ")
  "append-only" .data.appendOnly
  "durable" .isDurable
  "replicas" .hasReplicas
  "master-name" .masterName
  "down-after" .failover.downAfter
  "failover-timeout" .failover.timeout
  "stale-reads-held-back" (get .directives "replica-serve-stale-data" | default "no")
  "stale-reads-released" (get .directives "replica-serve-stale-data" | default "yes")
  "replicas-for-handover" (min (add1 .failover.minReplicas) (sub .members 1))
  "min-replicas" .failover.minReplicas
  "copy-seconds" (int .pod.copySeconds)
  "quick" .failover.isQuick
  "helpers" (join " " $.helpers.redis)
  "sentinel-helpers" (join " " $.helpers.sentinel)
)) }}
{{- end }}
{{- end }}

{{/* Takes (dict settings template). */}}
{{- define "redisha.haproxyCfg" }}
{{- with .settings }}
{{- $members := list }}
{{- range .memberNames }}{{ $members = append $members (dict "member" . "variable" (upper . | replace "-" "_")) }}{{ end }}
{{- $user := dig "proxy" "name" "" .auth.logins }}
{{- include "redisha.fill" (dict "template" $.template "values" (dict
  "port" 6379
  "replicas-port" 6380
  "metrics-port" 8405
  "keepalive" (int .proxy.keepalive)
  "keepalive-interval" (div .proxy.keepalive 3 | max 1)
  "connections" .proxy.maxConnections
  "down-after" .failover.downAfter
  "wait" (empty .tls | ternary 2000 .failover.downAfter)
  "min-replicas" .failover.minReplicas
  "migration" false
  "tls" .tls
  "client-certificate" .tls.asksClients
  "originates-tls" .proxy.originatesTls
  "metrics-tls" .metrics.tls
  "user" $user
  "user-length" (len $user)
  "members" $members
)) }}
{{- end }}
{{- end }}

{{/*
Fills a conf template of the library. Takes (dict template values lacks added). A line is dropped if
it has no value or the engine lacks its directive, and a block if only comments are left.
*/}}
{{- define "redisha.fillConf" }}
{{- $blocks := list }}
{{- range splitList "\n\n" (trim .template) }}
  {{- $lines := list }}
  {{- range $line := splitList "\n" . }}
    {{- $applies := not (has (splitList " " $line | first) $.lacks) }}
    {{- if contains "{{" $line }}
      {{- range regexFindAll `\{\{[a-z-]+\}\}` $line -1 }}{{ $applies = and $applies (get $.values (trimAll "{}" .)) }}{{ end }}
    {{- end }}
    {{- if $applies }}{{ $lines = append $lines $line }}{{ end }}
  {{- end }}
  {{- if regexMatch "(?m)^[^#]" (join "\n" $lines) }}{{ $blocks = append $blocks (join "\n" $lines) }}{{ end }}
{{- end }}
{{- $blocks = list (include "redisha.fillSections" (dict "text" (join "\n\n" $blocks) "values" .values)) }}
{{- with .added }}
  {{- $blocks = append $blocks (prepend . "# Added by the settings of this release. These override the lines above." | join "\n") }}
{{- end }}
{{- join "\n\n" $blocks | printf "%s\n" }}
{{- end }}

{{/* Takes (dict tls port). */}}
{{- define "redisha.listen" }}
{{- with .tls -}}
port 0
tls-port {{ $.port }}
tls-replication yes
tls-cert-file /run/tls/tls.crt
tls-key-file /run/tls/tls.key
tls-ca-cert-file /run/tls/ca.crt
tls-auth-clients {{ .clientAuthentication }}
{{- else -}}
port {{ .port }}
{{- end }}
{{- end }}
