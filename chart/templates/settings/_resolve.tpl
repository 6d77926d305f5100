{{/*
Sets `.settings` on the chart's context, once: the values, checked and with their defaults. Every
object is rendered from it. It is empty if the chart is disabled.

The templates in this folder take (dict s v types facts root): the settings so far, the values as
redisha.read returns them, files/types.json, files/facts.json, and the chart's context.
Each adds its part to `s`.
*/}}
{{- define "redisha.resolve" }}
{{- if not (hasKey . "settings") }}
  {{- $s := dict }}
  {{- if ne (toString .Values.enabled) "false" }}
    {{- if ne (.Values.kind | default "Redis") "Redis" }}
      {{- include "redisha.refuse" (dict
        "path" "kind"
        "got" .Values.kind
        "reason" "the chart has only the kind Redis"
        "fix" "for shards, install these values as a release file, with `cdk8s-redis-ha apply`"
      ) }}
    {{- end }}
    {{- $types := .Files.Get "files/types.json" | fromJson }}
    {{- $given := omit .Values "global" }}
    {{- /* The password is kept from the code that shows values in its messages. */}}
    {{- if hasKey ($given.auth | default dict) "password" }}
      {{- $choices := omit $given.auth "password" }}
      {{- $_ := set $given "auth" (without (values $choices) nil | empty | ternary nil $choices) }}
    {{- end }}
    {{- $read := dict "root" . "types" $types "type" "RedisProps" "path" "" "given" $given }}
    {{- include "redisha.read" $read }}
    {{- $_ := set $s "warnings" list }}
    {{- $call := dict "s" $s "v" $read.result "types" $types "facts" (.Files.Get "files/facts.json" | fromJson) "root" . }}
    {{- range list "identity" "singleServer" "engine" "images" "failover" "tls" "metrics" "auth" "password" "modules" "directives" "memory" "pods" "extras" "proxy" "network" "backup" "files" "adopt" }}
      {{- include (print "redisha.resolve." .) $call }}
    {{- end }}
  {{- end }}
  {{- $_ := set . "settings" $s }}
{{- end }}
{{- end }}

{{/* Takes (dict path got reason fix). `got` is optional. */}}
{{- define "redisha.refuse" }}
{{- $shown := eq (get . "got" | toString) "" | ternary "" (printf " (got %s)" (toRawJson .got)) }}
{{- fail (printf "\n%s: %s%s; %s" .path .reason $shown .fix) }}
{{- end }}

{{/* Adds a line to NOTES.txt. Takes (dict settings text). */}}
{{- define "redisha.warn" }}
{{- $_ := set .settings "warnings" (append .settings.warnings .text) }}
{{- end }}

{{/* Adds entries to a map. Unlike `merge`, it keeps false and 0. Takes (dict to entries). */}}
{{- define "redisha.add" }}
{{- range $key, $value := .entries }}{{ $_ := set $.to $key $value }}{{ end }}
{{- end }}
