{{/* The mirror, and the images other than the server's. */}}
{{- define "redisha.resolve.images" }}
{{- $registry := .values.imageRegistry }}
{{- with and (not $registry) (.root.Values.global).imageRegistry }}
  {{- include "redisha.checkGlobal" (dict "root" $.root "types" $.types "struct" "RedisProps" "given" (dict "imageRegistry" .)) }}
  {{- $registry = . }}
{{- end }}
{{- $images := dict }}
{{- range $name, $given := dict "exporter" (.values.metrics).image "haproxy" (.values.proxy).image "rclone" (.values.backup).rcloneImage }}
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
