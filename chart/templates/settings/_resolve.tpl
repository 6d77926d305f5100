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
        "fix" (print "for shards, " (include "redisha.useReleaseFile" .))
      ) }}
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
    {{- $_ := set $s "warnings" list }}
    {{- $call := dict "s" $s "v" $values "types" $types "facts" (.Files.Get "files/facts.json" | fromJson) "root" . }}
    {{- range list "identity" "singleServer" "images" "engine" "failover" "tls" "metrics" "auth" "password" "modules" "directives" "memory" "pods" "extras" "proxy" "network" "backup" "files" "adopt" }}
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

{{/* The fix for whatever only the library can do. */}}
{{- define "redisha.useReleaseFile" -}}
install these values as a release file, with `cdk8s-redis-ha apply`
{{- end }}

{{/* Adds a line to NOTES.txt. Takes (dict settings text). */}}
{{- define "redisha.warn" }}
{{- $_ := set .settings "warnings" (append .settings.warnings .text) }}
{{- end }}

{{/* Adds entries to a map. Unlike `merge`, it keeps false and 0. Takes (dict to entries). */}}
{{- define "redisha.add" }}
{{- range $key, $value := .entries }}{{ $_ := set $.to $key $value }}{{ end }}
{{- end }}
