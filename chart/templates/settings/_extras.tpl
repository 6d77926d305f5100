{{/* Checks the variables, arguments, volumes and mounts that the user adds to the members. */}}
{{- define "redisha.resolve.extras" }}
{{- $pod := .s.pod }}
{{- $metrics := .v.metrics | default dict }}
{{- include "redisha.checkNames" (list "pod.env" $pod.env list) }}
{{- include "redisha.checkNames" (list "pod.volumes" $pod.volumes list) }}
{{- include "redisha.checkNames" (list "metrics.env" $metrics.env .facts.exporter.reservedEnv) }}
{{- range $index, $variable := $metrics.env }}
  {{- include "redisha.checkOption" (list (printf "metrics.env[%d]" $index) .name $.facts.exporter.env) }}
{{- end }}
{{- range $index, $argument := $metrics.args }}
  {{- include "redisha.checkOption" (list (printf "metrics.args[%d]" $index) . $.facts.exporter.args) }}
{{- end }}

{{- $volumes := list "config" "data" "run" (and .s.auth.secret "auth") (and .s.tls "tls") | compact }}
{{- range $index, $volume := $pod.volumes }}
  {{- $sources := omit . "name" | keys | sortAlpha }}
  {{- if gt (len $sources) 1 }}
    {{- include "redisha.refuse" (list (printf "pod.volumes[%d]" $index) $sources "Kubernetes accepts only one source per volume" "write a volume for each source") }}
  {{- end }}
  {{- $volumes = append $volumes .name }}
{{- end }}
{{- range $path, $mounts := dict "pod.volumeMounts" $pod.volumeMounts "metrics.volumeMounts" $metrics.volumeMounts }}
  {{- include "redisha.checkMounts" (dict "path" $path "mounts" $mounts "volumes" $volumes "reserved" $.facts.reservedPaths) }}
{{- end }}
{{- end }}

{{/* Takes (list path elements reservedNames). */}}
{{- define "redisha.checkNames" }}
{{- $taken := last . }}
{{- range $index, $element := index . 1 }}
  {{- if has .name $taken }}
    {{- include "redisha.refuse" (list (printf "%s[%d].name" (first $) $index) .name "the release or another element already has this name" "rename or remove it") }}
  {{- end }}
  {{- $taken = append $taken .name }}
{{- end }}
{{- end }}

{{/* The option's value may be a password, and is not shown. Takes (list path option rules). */}}
{{- define "redisha.checkOption" }}
{{- $option := index . 1 }}
{{- range last . }}
  {{- if mustRegexMatch .pattern $option }}
    {{- include "redisha.refuse" (list (first $) (splitList "=" $option | first) .reason .fix) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes (dict path mounts volumes reserved). */}}
{{- define "redisha.checkMounts" }}
{{- $taken := list }}
{{- range $index, $mount := .mounts }}
  {{- $path := printf "%s[%d]" $.path $index }}
  {{- $folder := print "/" .mountPath | clean }}
  {{- range $.reserved }}
    {{- if hasPrefix (print . "/") (print $folder "/") }}
      {{- include "redisha.refuse" (list (print $path ".mountPath") $folder (print "the release mounts a volume at " .) "mount the volume at another path") }}
    {{- end }}
  {{- end }}
  {{- if has $folder $taken }}
    {{- include "redisha.refuse" (list (print $path ".mountPath") $folder "another mount has this path" "mount one of the volumes at another path") }}
  {{- else if not (has .name $.volumes) }}
    {{- include "redisha.refuse" (list (print $path ".name") .name (printf "the pod has no such volume (allowed: %s)" (join ", " $.volumes)) "add it to pod.volumes") }}
  {{- end }}
  {{- $taken = append $taken $folder }}
{{- end }}
{{- end }}
