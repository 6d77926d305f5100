{{/* `data` is what redisConfig says about the data files and the replication buffers. */}}
{{- define "redisha.resolve.directives" }}
{{- $warnings := list }}
{{- $table := .root.Files.Get "files/directives.json" | fromJson }}
{{- $policy := .values.maxmemoryPolicy | default "noeviction" }}
{{- range $table.groups }}
  {{- $syntax := get .syntax "maxmemory-policy" }}
  {{- range $line := .lines }}
    {{- if and $syntax (has $line $.settings.engine.probed) (not (include "redisha.accepts" (dict "syntax" $syntax "args" (list $policy)))) }}
      {{- include "redisha.refuse" (dict
        "path" "maxmemoryPolicy"
        "got" $policy
        "reason" "this engine does not have the policy, and would not start"
        "fix" "use an LRU policy, or upgrade the engine"
      ) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- $loads := list }}
{{- range .values.modules }}{{ $loads = append $loads (print "loadmodule " (get $.facts.modules .).file) }}{{ end }}
{{- $lines := dict "redisConfig" $loads "sentinelConfig" list }}
{{- $given := dict }}
{{- range $config := list "redisConfig" "sentinelConfig" }}
  {{- $_ := set $given $config dict }}
  {{- range $key, $value := get $.values $config | default dict }}
    {{- $entry := dict "path" (printf "%s['%s']" $config $key) "key" $key "value" $value "inSentinel" (eq $config "sentinelConfig") "repeatable" $table.repeatable }}
    {{- $directive := include "redisha.parseDirective" $entry | mustFromJson }}
    {{- $found := include "redisha.validateDirective" (dict "directive" $directive "table" $table "settings" $.settings "facts" $.facts) }}
    {{- $warnings = concat $warnings (splitList "\n" $found | compact) }}
    {{- if hasKey (get $given $config) $directive.setting }}
      {{- include "redisha.refuse" (dict
        "path" $directive.path
        "reason" (print "another key also sets " $directive.setting)
        "fix" "remove one of them"
      ) }}
    {{- end }}
    {{- $_ := set (get $given $config) $directive.setting $directive.argument }}
    {{- $name := $directive.isPerMaster | ternary (printf "sentinel %s %s" $directive.name $.settings.masterName) $directive.name }}
    {{- $_ := set $lines $config (append (get $lines $config) (print $name " " $directive.text)) }}
  {{- end }}
{{- end }}

{{- $redis := $given.redisConfig }}
{{- $data := dict
  "appendOnly" (ne (get $redis "appendonly") "no")
  "snapshots" (ne (get $redis "save") "")
  "copies" .settings.hasReplicas
  "rewritePercentage" (get $redis "auto-aof-rewrite-percentage" | default "50" | atoi)
  "rewriteMinSize" (include "redisha.confBytes" (get $redis "auto-aof-rewrite-min-size") | int64)
  "backlog" (include "redisha.confBytes" (get $redis "repl-backlog-size") | int64)
  "replicaBuffer" (include "redisha.confBytes" (get $redis "client-output-buffer-limit replica") | int64)
}}
{{- $downAfter := int .settings.failover.downAfter }}
{{- $busyThreshold := get $redis "busy-reply-threshold" | default (toString $downAfter) | atoi }}
{{- if le (get $redis "repl-timeout" | default "15" | atoi) (get $redis "repl-ping-replica-period" | default "5" | atoi) }}
  {{- include "redisha.refuse" (dict
    "path" "redisConfig['repl-timeout']"
    "reason" "replicas would keep disconnecting from an idle master"
    "fix" "raise it above repl-ping-replica-period, or lower that"
  ) }}
{{- else if and .settings.hasReplicas (or (le $busyThreshold 0) (gt $busyThreshold $downAfter)) }}
  {{- include "redisha.refuse" (dict
    "path" "redisConfig['busy-reply-threshold']"
    "got" $busyThreshold
    "reason" (printf "must be from 1 to %d, or a master could be replaced during a script, and still acknowledge its writes" $downAfter)
    "fix" "leave it out, also as lua-time-limit; for longer scripts, raise failover.downAfter"
  ) }}
{{- else if and $data.appendOnly (not $data.rewritePercentage) }}
  {{- include "redisha.refuse" (dict
    "path" "redisConfig['auto-aof-rewrite-percentage']"
    "got" 0
    "reason" "the append-only file would grow until the volume is full"
    "fix" "leave it out"
  ) }}
{{- else if and (hasKey $redis "client-output-buffer-limit replica") (not $data.replicaBuffer) }}
  {{- include "redisha.refuse" (dict
    "path" "redisConfig['client-output-buffer-limit replica']"
    "got" 0
    "reason" "must be a limit above 0, because it counts toward the memory budget"
    "fix" "leave it out"
  ) }}
{{- else if and (not $data.appendOnly) (not $data.snapshots) (eq (get $redis "rdb-del-sync-files") "no") }}
  {{- include "redisha.refuse" (dict
    "path" "redisConfig['rdb-del-sync-files']"
    "got" "no"
    "reason" "persistence is off, so a restarted member would load outdated data"
    "fix" "leave it out"
  ) }}
{{- else if and $data.appendOnly (or .settings.modules .settings.engine.hasModules) (eq (get $redis "aof-use-rdb-preamble") "no") }}
  {{- include "redisha.refuse" (dict
    "path" "redisConfig['aof-use-rdb-preamble']"
    "got" "no"
    "reason" "with modules or vector sets, a rewrite of the append-only file could fail"
    "fix" "leave it out"
  ) }}
{{- end }}
{{- dict "maxmemoryPolicy" $policy "data" $data "directives" $redis "addedLines" $lines "warnings" $warnings | toJson }}
{{- end }}

{{/*
Takes (dict path key value inSentinel repeatable). Returns JSON with `path`, `inSentinel`, and:
  name         the directive's name
  text, args   all that follows the name, as written and as a list
  isPerMaster  whether the key began with "sentinel"
  setting      the name, and the first argument if the directive may be repeated
  argument     the next argument
*/}}
{{- define "redisha.parseDirective" }}
{{- $value := kindIs "bool" .value | ternary (empty .value | ternary "no" "yes") (include "redisha.text" .value) }}
{{- $key := .inSentinel | ternary (regexReplaceAll `(?i)^ *sentinel +` .key "") .key }}
{{- $words := splitList " " $key | compact }}
{{- $argument := `("[^"]*"|'[^']*'|[^ "']+)` }}
{{- if or (regexMatch `[[:cntrl:]\\]|@[A-Z_]+@` (print .key $value)) (not (regexMatch `^[a-zA-Z][\w.-]*$` (first $words | default ""))) }}
  {{- include "redisha.refuse" (dict
    "path" .path
    "reason" "must be one directive on one line, without backslashes or placeholders like @MASTER@"
    "fix" "give each directive its own key"
  ) }}
{{- else if and .inSentinel (rest $words) }}
  {{- include "redisha.refuse" (dict
    "path" .path
    "reason" "the key must be just the directive, because the release adds the master name"
    "fix" "write it like 'sentinel parallel-syncs': 1"
  ) }}
{{- end }}
{{- $name := regexReplaceAll "^primary" (first $words | lower) "master" | replace "slave" "replica" | replace "lua-time-limit" "busy-reply-threshold" }}
{{- $words = rest $words }}
{{- if or (trim $value) (le (len $words) (eq $name "rename-command" | ternary 1 0)) }}
  {{- $words = append $words (trim $value | default `""`) }}
{{- end }}
{{- $text := join " " $words }}
{{- if not (regexMatch (printf "^%s( +%s)*$" $argument $argument) $text) }}
  {{- include "redisha.refuse" (dict
    "path" .path
    "reason" "has unbalanced quotes, so the server would not start"
    "fix" "put quotes only around whole arguments"
  ) }}
{{- end }}
{{- $args := list }}
{{- range regexFindAll $argument $text -1 }}
  {{- $args = append $args (regexReplaceAll `^["'](.*)["']$` . "${1}") }}
{{- end }}
{{- $isRepeatable := has $name .repeatable }}
{{- dict
  "path" .path
  "inSentinel" .inSentinel
  "name" $name
  "text" $text
  "args" $args
  "isPerMaster" (ne $key .key)
  "setting" ($isRepeatable | ternary (print $name " " (first $args | lower | replace "slave" "replica")) $name)
  "argument" ($isRepeatable | ternary (rest $args) $args | first | default "" | lower)
| toJson }}
{{- end }}

{{/* Returns its warnings. Takes (dict directive table settings facts). */}}
{{- define "redisha.validateDirective" }}
{{- $table := .table }}
{{- $engine := .settings.engine }}
{{- with $directive := .directive }}
{{- $reserved := concat (ternary list $table.reservedInRedis .isPerMaster) (ternary $table.reservedInSentinel list .inSentinel) }}
{{- range $reserved }}
  {{- if regexMatch .pattern $directive.name }}
    {{- include "redisha.refuse" (dict
      "path" $directive.path
      "reason" (print "the release sets this directive, because " .reason)
      "fix" .fix
    ) }}
  {{- end }}
{{- end }}

{{- $isOfModule := and (not .inSentinel) (include "redisha.isModuleDirective" (dict "files" $.settings.modules "officialModules" $.facts.modules "name" .name)) }}
{{- if eq .name "rename-command" }}
  {{- if not (and (has (first .args | upper) $table.optionalCommands) (eq (toJson (rest .args)) `[""]`)) }}
    {{- include "redisha.refuse" (dict
      "path" .path
      "got" .text
      "reason" (print "can only disable " (join ", " $table.optionalCommands))
      "fix" "write it like 'rename-command KEYS': '', or use ACL users"
    ) }}
  {{- end }}
{{- else if not (or $isOfModule (eq .name "loadmodule")) }}
  {{- /* A version that was not probed lies between two that were, and one of them must accept it. */}}
  {{- $syntaxes := list }}
  {{- range $group := $table.groups }}
    {{- range $engine.probed }}
      {{- if has . $group.lines }}{{ $syntaxes = append $syntaxes (get $group.syntax $directive.name) }}{{ end }}
    {{- end }}
  {{- end }}
  {{- $syntaxes = .isPerMaster | ternary (list (get $table.perMaster .name)) $syntaxes | compact }}
  {{- $accepting := 0 }}
  {{- range $syntaxes }}
    {{- if include "redisha.accepts" (dict "syntax" . "args" $directive.args) }}{{ $accepting = add1 $accepting }}{{ end }}
  {{- end }}
  {{- if not $syntaxes }}
    {{- include "redisha.refuse" (dict
      "path" .path
      "reason" (printf "%s %s has no such directive, and would not start" $engine.family $engine.version)
      "fix" "correct the name, or leave it out"
    ) }}
  {{- else if not $accepting }}
    {{- include "redisha.refuse" (dict
      "path" .path
      "got" .text
      "reason" (printf "not a valid value (allowed: %s)" (first $syntaxes).allowed)
      "fix" "correct it, or leave the directive out"
    ) }}
  {{- else if and (lt $accepting (len $engine.probed)) (not .isPerMaster) }}
    {{- printf "%s: cannot verify that %s %s supports it; if it does not, the pods will not start" .path $engine.family $engine.version | println }}
  {{- end }}
{{- end }}

{{- with get $table.unsafe .name }}
  {{- $matches := include "redisha.matches" (dict "condition" (.when | default .unless) "arg" $directive.argument) }}
  {{- if hasKey . "when" | ternary $matches (not $matches) }}
    {{- if .reason }}{{ include "redisha.refuse" (dict "path" $directive.path "got" $directive.text "reason" .reason "fix" .fix) }}{{ end }}
    {{- printf "%s: %s" $directive.path .warning | println }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* `accepts` of lib/server/configuration/syntax.ts. Takes (dict syntax args). */}}
{{- define "redisha.accepts" }}
{{- $args := .args }}
{{- if and .syntax.isList (eq (len $args) 1) }}{{ $args = first $args | splitList " " | compact }}{{ end }}
{{- $conditions := .syntax.args }}
{{- $accepts := eq (len $args) (len $conditions) }}
{{- if .syntax.repeats }}{{ $accepts = not (mod (len $args) (len $conditions)) }}{{ end }}
{{- range $index, $arg := $args }}
  {{- $condition := index $conditions (mod $index (len $conditions)) }}
  {{- if not (include "redisha.matches" (dict "condition" $condition "arg" $arg)) }}{{ $accepts = false }}{{ end }}
{{- end }}
{{- if $accepts }}true{{ end }}
{{- end }}

{{/* `matches` of the same file. Takes (dict condition arg). */}}
{{- define "redisha.matches" }}
{{- $condition := .condition }}
{{- $text := empty $condition.matchCase | ternary (lower .arg) .arg }}
{{- $matches := regexMatch (printf "^(%s)$" ($condition.pattern | default ".*")) $text }}
{{- if and $matches (or $condition.minimum $condition.maximum) }}
  {{- $number := contains "." $text | ternary $text (include "redisha.confBytes" $text) | float64 }}
  {{- if and $condition.minimum (lt $number (float64 $condition.minimum)) }}{{ $matches = false }}{{ end }}
  {{- if and $condition.maximum (gt $number (float64 $condition.maximum)) }}{{ $matches = false }}{{ end }}
{{- end }}
{{- if $matches }}true{{ end }}
{{- end }}
