{{/*
Sets `.settings` on the chart's context: the values, checked and with their defaults. Every object is
rendered from it. It is empty if the chart is disabled. This is the only helper that changes its
argument, because Helm has no other way to compute something once for all templates.

Each step, redisha.resolve.*, takes (dict settings values types facts root): the settings so far, the
values as redisha.read returns them, files/types.json, files/facts.json, and the chart's context. It
returns its own settings as JSON, with any `warnings` for NOTES.txt. A helper named redisha.validate*
returns warnings, one in each line.

Like the numbers in a values file, those in the settings are floats. Apply `int` to compare one, or
to print one that can reach a million.
*/}}
{{- define "redisha.resolve" }}
{{- if not (hasKey . "settings") }}
  {{- $settings := dict }}
  {{- if ne (toString .Values.enabled) "false" }}
    {{- if ne (.Values.kind | default "Redis") "Redis" }}
      {{- include "redisha.refuse" (dict
        "path" "kind"
        "got" .Values.kind
        "reason" "the chart has only the kind Redis"
        "fix" (print "for shards, " (include "redisha.useReleaseFile" .))
      ) }}
    {{- end }}
    {{- if contains "\r" (.Files.Get "files/redis.conf") }}
      {{- fail "\nthe chart's files have Windows line endings, which break its scripts; copy the chart again, with its .gitattributes" }}
    {{- end }}
    {{- $types := .Files.Get "files/types.json" | fromJson }}
    {{- $given := omit .Values "global" }}
    {{- /* The password is kept from the code that shows values in its messages. */}}
    {{- if hasKey ($given.auth | default dict) "password" }}
      {{- $choices := omit $given.auth "password" }}
      {{- $_ := set $given "auth" (without (values $choices) nil | empty | ternary nil $choices) }}
    {{- end }}
    {{- $type := dict "name" "RedisProps" }}
    {{- $values := include "redisha.read" (dict "root" . "types" $types "type" $type "path" "" "given" $given) | mustFromJson }}
    {{- $facts := .Files.Get "files/facts.json" | fromJson }}
    {{- $warnings := list }}
    {{- range $step := list "identity" "images" "engine" "tls" "failover" "metrics" "auth" "password" "modules" "directives" "memory" "pods" "probes" "proxy" "network" "backup" "files" "adopt" }}
      {{- $arguments := dict "settings" $settings "values" $values "types" $types "facts" $facts "root" $ }}
      {{- $part := include (print "redisha.resolve." $step) $arguments | mustFromJson }}
      {{- $settings = merge $settings (omit $part "warnings") }}
      {{- range $part.warnings }}{{ $warnings = append $warnings . }}{{ end }}
    {{- end }}
    {{- $_ := set $settings "warnings" $warnings }}
  {{- end }}
  {{- $_ := set . "settings" $settings }}
{{- end }}
{{- end }}

{{/* Takes (dict path got reason fix). `got` is optional. */}}
{{- define "redisha.refuse" }}
{{- $shown := eq (get . "got" | toString) "" | ternary "" (printf " (got %s)" (toRawJson .got)) }}
{{- fail (printf "\n%s: %s%s; %s" .path .reason $shown .fix) }}
{{- end }}

{{/* The fix for whatever only the library can do. */}}
{{- define "redisha.useReleaseFile" -}}
install these values as a release file, with `cdk8s-redis-ha apply`
{{- end }}
