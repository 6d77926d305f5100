{{/*
Refuses an override for an unknown alert, or one that changes an alert that the release lacks.
Takes (dict overrides groups values).
*/}}
{{- define "redisha.checkOverrides" }}
{{- range $name, $override := .overrides }}
  {{- $known := list }}
  {{- $own := list }}
  {{- range $.groups }}
    {{- range .alerts }}
      {{- $known = append $known .name }}
      {{- if include "redisha.isSelected" (dict "entry" . "values" $.values) }}{{ $own = append $own .name }}{{ end }}
    {{- end }}
  {{- end }}
  {{- $path := print "metrics.alerts.overrides." $name }}
  {{- if not (has $name $known) }}
    {{- $suggestion := include "redisha.closestName" (dict "name" $name "known" $known) }}
    {{- include "redisha.refuse" (dict
      "path" $path
      "reason" "unknown alert"
      "fix" (printf "did you mean %s? (allowed: %s)" $suggestion (uniq $own | join ", "))
    ) }}
  {{- else if and (not (has $name $own)) (dig "enabled" true $override) }}
    {{- include "redisha.refuse" (dict
      "path" $path
      "reason" "with its other settings, the release lacks this alert"
      "fix" "leave it out"
    ) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The known name that has the most three-letter pieces of a name. Takes (dict name known). */}}
{{- define "redisha.closestName" }}
{{- $name := lower .name | trunc 60 }}
{{- $closest := "" }}
{{- $best := -1000 }}
{{- range $candidate := .known }}
  {{- /* Of two names with the same pieces, the shorter one wins. */}}
  {{- $score := sub 0 (len $candidate) }}
  {{- range until (len $name) }}
    {{- if contains (substr . (add . 3 | int) $name) (lower $candidate) }}{{ $score = add $score 10 }}{{ end }}
  {{- end }}
  {{- if gt $score $best }}{{ $closest = $candidate }}{{ $best = $score }}{{ end }}
{{- end }}
{{- $closest }}
{{- end }}

{{/* An alert's expression with its own threshold, or the user's. Takes (dict alert override). */}}
{{- define "redisha.withThreshold" }}
{{- $path := printf "metrics.alerts.overrides.%s.threshold" .alert.name }}
{{- $own := .alert.threshold | default dict }}
{{- $value := .override | default $own.value | int }}
{{- if and .override (not $own) }}
  {{- include "redisha.refuse" (dict "path" $path "got" $value "reason" "this alert has no threshold" "fix" "leave it out") }}
{{- else if and $own.isPercentage (ge $value 100) }}
  {{- include "redisha.refuse" (dict "path" $path "got" $value "reason" "the threshold of this alert is a percentage" "fix" "write a number from 1 to 99") }}
{{- end }}
{{- replace "$threshold" (toString ($own.isPercentage | empty | ternary $value (divf $value 100))) .alert.expression }}
{{- end }}
