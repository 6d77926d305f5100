{{/* Checks the variables, volumes and mounts that the user adds to the members. Takes what a step takes. */}}
{{- define "redisha.checkExtras" }}
{{- $pod := .values.pod | default dict }}
{{- $metrics := .values.metrics | default dict }}
{{- include "redisha.checkNames" (dict "path" "pod.env" "elements" $pod.env "reserved" list) }}
{{- include "redisha.checkNames" (dict "path" "pod.volumes" "elements" $pod.volumes "reserved" list) }}
{{- include "redisha.checkNames" (dict "path" "metrics.env" "elements" $metrics.env "reserved" .facts.exporter.reservedEnv) }}
{{- range $index, $variable := $metrics.env }}
  {{- include "redisha.checkOption" (dict "path" (printf "metrics.env[%d]" $index) "variable" . "rules" $.facts.exporter.rules) }}
{{- end }}

{{- $volumes := list "config" "data" "run" (and .settings.auth.secret "auth") (and .settings.tls "tls") | compact }}
{{- range $index, $volume := $pod.volumes }}
  {{- $sources := omit . "name" | keys | sortAlpha }}
  {{- if gt (len $sources) 1 }}
    {{- include "redisha.refuse" (dict
      "path" (printf "pod.volumes[%d]" $index)
      "got" $sources
      "reason" "Kubernetes accepts only one source per volume"
      "fix" "write a volume for each source"
    ) }}
  {{- end }}
  {{- $volumes = append $volumes .name }}
{{- end }}
{{- range $path, $mounts := dict "pod.volumeMounts" $pod.volumeMounts "metrics.volumeMounts" $metrics.volumeMounts }}
  {{- include "redisha.checkMounts" (dict "path" $path "mounts" $mounts "volumes" $volumes "reserved" $.facts.reservedPaths) }}
{{- end }}
{{- end }}

{{/* Takes (dict path elements reserved). */}}
{{- define "redisha.checkNames" }}
{{- $taken := .reserved }}
{{- range $index, $element := .elements }}
  {{- if has .name $taken }}
    {{- include "redisha.refuse" (dict
      "path" (printf "%s[%d].name" $.path $index)
      "got" .name
      "reason" "the release or another element already has this name"
      "fix" "rename or remove it"
    ) }}
  {{- end }}
  {{- $taken = append $taken .name }}
{{- end }}
{{- end }}

{{/* The variable's value may be a password, and is not shown. Takes (dict path variable rules). */}}
{{- define "redisha.checkOption" }}
{{- range .rules }}
  {{- $isSafe := has ($.variable.value | toString | lower) .safeValues }}
  {{- if and (mustRegexMatch .pattern $.variable.name) (not $isSafe) }}
    {{- include "redisha.refuse" (dict
      "path" $.path
      "got" $.variable.name
      "reason" .reason
      "fix" .fix
    ) }}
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
      {{- include "redisha.refuse" (dict
        "path" (print $path ".mountPath")
        "got" $folder
        "reason" (print "the release mounts a volume at " .)
        "fix" "mount the volume at another path"
      ) }}
    {{- end }}
  {{- end }}
  {{- if has $folder $taken }}
    {{- include "redisha.refuse" (dict
      "path" (print $path ".mountPath")
      "got" $folder
      "reason" "another mount has this path"
      "fix" "mount one of the volumes at another path"
    ) }}
  {{- else if not (has .name $.volumes) }}
    {{- include "redisha.refuse" (dict
      "path" (print $path ".name")
      "got" .name
      "reason" (printf "the pod has no such volume (allowed: %s)" (join ", " $.volumes))
      "fix" "add it to pod.volumes"
    ) }}
  {{- end }}
  {{- $taken = append $taken $folder }}
{{- end }}
{{- end }}
