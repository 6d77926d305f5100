{{/* The contents and the names of the ConfigMaps. A name ends in a hash, so a change rolls the pods. */}}
{{- define "redisha.resolve.files" }}
{{- $s := .s }}
{{- $read := .root.Files }}
{{- $files := dict
  "redis.conf" (include "redisha.redisConf" (list $s ($read.Get "files/redis.conf")))
  "sentinel.conf" (include "redisha.sentinelConf" (list $s ($read.Get "files/sentinel.conf")))
}}
{{- range $name, $template := dict "README" "onCallCard" "users.acl" "usersAcl" "release.env" "releaseEnv" }}
  {{- $_ := set $files $name (include (print "redisha." $template) $s | trimPrefix "\n" | printf "%s\n") }}
{{- end }}
{{- range $name, $source := include "redisha.scriptNames" $s | fromYaml }}
  {{- $_ := set $files $name ($read.Get (print "files/scripts/" $source)) }}
{{- end }}
{{- $_ := set $s "files" $files }}
{{- $_ := set $s "configMap" (print $s.name "-config-" (toRawJson $files | sha256sum | trunc 8)) }}

{{- with $s.proxy }}
  {{- $_ := set . "files" (dict "haproxy.cfg" (include "redisha.haproxyCfg" $s | trimPrefix "\n" | printf "%s\n")) }}
  {{- $_ := set . "configMap" (print $s.name "-proxy-" (toRawJson .files | sha256sum | trunc 8)) }}
{{- end }}
{{- $_ := set $s "descriptor" (printf
  `{"version":%v,"topology":"sentinel","group":{"name":%q,"members":%d},"engine":{"family":%q,"version":%q},"auth":%q,"tls":%t}`
  .facts.descriptorVersion $s.name $s.members $s.engine.family $s.engine.version $s.auth.mode (not (empty $s.tls))
) }}
{{- end }}

{{/* Takes (list settings template). */}}
{{- define "redisha.redisConf" }}
{{- $Mi := 1048576 }}
{{- with $s := first . }}
{{- $mebibytes := div .memory.maxmemory $Mi }}
{{- $buffer := max .memory.replicaBuffer .memory.backlog }}
{{- $values := dict
  "listen" (include "redisha.listen" (list .tls 6379))
  "maxmemory" (include "redisha.confSize" .memory.maxmemory)
  "maxmemory-policy" .maxmemoryPolicy
  "clients" (max 8 (min (div $mebibytes 8) 48) (div $mebibytes 16) | printf "%dmb")
  "shutdown" (ternary "nosave force" "force" .data.appendOnly)
  "rewrite-percentage" 50
  "rewrite-min-size" (include "redisha.confSize" (min .memory.maxmemory (mul 64 $Mi)))
  "min-replicas-to-write" .failover.minReplicas
  "min-replicas-max-lag" (and .failover.minReplicas .failover.maxLagSeconds)
  "backlog" (and .hasReplicas (include "redisha.confSize" .memory.backlog))
  "replica-buffer" (and .hasReplicas (include "redisha.confSize" $buffer))
  "replica-buffer-soft" (div $buffer (mul 2 $Mi) | printf "%dmb")
  "delete-copies" (and (not .data.appendOnly) (not .data.snapshots) "yes")
}}
{{- include "redisha.fill" (dict "template" (last $) "values" $values "lacks" .engine.lacks "added" .addedLines.redisConfig) }}
{{- end }}
{{- end }}

{{/* Takes (list settings template). */}}
{{- define "redisha.sentinelConf" }}
{{- with first . }}
{{- $values := dict
  "listen" (include "redisha.listen" (list .tls 26379))
  "clients" (div (include "redisha.bytes" .resources.sentinel.limits.memory) 10485760 | max 4 | printf "%dmb")
  "master-name" .masterName
  "quorum" .failover.quorum
  "failover-timeout" .failover.timeout
  "step-down" (and .hasReplicas "/etc/redis/step-down.sh")
  "parallel-syncs" (and (gt .members 3) (sub .members 1))
  "sentinel-user" (and .auth.discovery "members")
}}
{{- include "redisha.fill" (dict "template" (last $) "values" $values "lacks" list "added" .addedLines.sentinelConfig) }}
{{- end }}
{{- end }}

{{/*
Fills a conf template of the library. Takes (dict template values lacks added). A line is dropped if
it has no value or the engine lacks its directive, and a block if only comments are left.
*/}}
{{- define "redisha.fill" }}
{{- $blocks := list }}
{{- range splitList "\n\n" (trim .template) }}
  {{- $lines := list }}
  {{- range $line := splitList "\n" . }}
    {{- range $name, $value := $.values }}
      {{- if $value }}{{ $line = replace (print "{{" $name "}}") (toString $value) $line }}{{ end }}
    {{- end }}
    {{- if not (or (contains "{{" $line) (has (splitList " " $line | first) $.lacks)) }}
      {{- $lines = append $lines $line }}
    {{- end }}
  {{- end }}
  {{- if regexMatch "(?m)^[^#]" (join "\n" $lines) }}{{ $blocks = append $blocks (join "\n" $lines) }}{{ end }}
{{- end }}
{{- with .added }}
  {{- $blocks = append $blocks (prepend . "# Added by the settings of this release. These override the lines above." | join "\n") }}
{{- end }}
{{- join "\n\n" $blocks | printf "%s\n" }}
{{- end }}

{{/* Takes (list tls port). */}}
{{- define "redisha.listen" }}
{{- with first . -}}
port 0
tls-port {{ last $ }}
tls-replication yes
tls-cert-file /run/tls/tls.crt
tls-key-file /run/tls/tls.key
tls-ca-cert-file /run/tls/ca.crt
tls-auth-clients {{ .clientAuthentication }}
{{- else -}}
port {{ last . }}
{{- end }}
{{- end }}
