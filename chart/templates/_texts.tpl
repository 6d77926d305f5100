{{/*
Fills a template of the library, whose syntax is described in lib/core/template.ts.
Takes (list template values).
*/}}
{{- define "redisha.fill" }}
{{- $text := regexReplaceAll `(?s)\{\{!.*?\}\}\n` (first .) "" | replace "\\\n" "" }}
{{- include "redisha.fillSections" (list (regexReplaceAll `(?m)^(\{\{[#^/][a-z0-9-]+\}\})\n` $text "$1") (last .)) }}
{{- end }}

{{/* Takes (list text values). */}}
{{- define "redisha.fillSections" }}
{{- $values := last . }}
{{- if contains "{{/" (first .) }}
  {{- $tag := regexFind `\{\{[#^/][^}]+\}\}` (first .) }}
  {{- $name := trimAll "{#^}" $tag }}
  {{- $opened := splitn $tag 2 (first $) }}
  {{- $closed := splitn (print "{{/" $name "}}") 2 $opened._1 }}
  {{- if eq (len $closed) 1 }}{{ fail (print "a template has an unpaired " $tag) }}{{ end }}
  {{- $value := get $values $name }}
  {{- template "redisha.requireValue" (list $name $values) }}
  {{- template "redisha.fillValues" (list $opened._0 $values) }}
  {{- if contains "^" $tag }}
    {{- if not $value }}{{ template "redisha.fillSections" (list $closed._0 $values) }}{{ end }}
  {{- else if kindIs "slice" $value }}
    {{- range $entry := $value }}
      {{- $scope := omit $values }}
      {{- template "redisha.add" (list $scope $entry) }}
      {{- template "redisha.fillSections" (list $closed._0 $scope) }}
    {{- end }}
  {{- else if $value }}
    {{- template "redisha.fillSections" (list $closed._0 $values) }}
  {{- end }}
  {{- template "redisha.fillSections" (list $closed._1 $values) }}
{{- else }}
  {{- template "redisha.fillValues" . }}
{{- end }}
{{- end }}

{{/*
In one pass, because a value may itself contain braces, and without a regular expression, which Helm
would compile for each call. Takes (list text values).
*/}}
{{- define "redisha.fillValues" }}
{{- $values := last . }}
{{- $pieces := splitList "{{" (first .) }}
{{- first $pieces }}
{{- range rest $pieces }}
  {{- $parts := splitn "}}" 2 . }}
  {{- if hasKey $values $parts._0 }}
    {{- get $values $parts._0 }}{{ $parts._1 }}
  {{- else if hasPrefix " " . }}
    {{- "{{" }}{{ . }}
  {{- else if hasPrefix "{" . }}
    {{- "{" }}{{ template "redisha.fillValues" (list (print "{" .) $values) }}
  {{- else }}
    {{- template "redisha.calculate" (list $parts._0 $values) }}{{ $parts._1 }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes (list formula values). */}}
{{- define "redisha.calculate" }}
{{- $sum := 0 }}
{{- range splitList " + " (first .) }}
  {{- $parts := splitList " / " . }}
  {{- $term := 1 }}
  {{- range splitList " * " (first $parts) }}{{ $term = mul $term (include "redisha.operand" (list . (last $))) }}{{ end }}
  {{- range rest $parts }}{{ $term = div $term (include "redisha.operand" (list . (last $))) }}{{ end }}
  {{- $sum = add $sum $term }}
{{- end }}
{{- $sum }}
{{- end }}

{{/* A number, or the value with that name. Takes (list word values). */}}
{{- define "redisha.operand" }}
{{- if trimAll "0123456789" (first .) }}
  {{- template "redisha.requireValue" . }}
  {{- get (last .) (first .) }}
{{- else }}
  {{- first . }}
{{- end }}
{{- end }}

{{/* Not empty if an entry's `when` and `unless` hold. Takes (list entry values). */}}
{{- define "redisha.isSelected" }}
{{- $values := last . }}
{{- $holds := true }}
{{- range (first .).when }}
  {{- template "redisha.requireValue" (list . $values) }}
  {{- $holds = and $holds (get $values .) }}
{{- end }}
{{- range (first .).unless }}
  {{- template "redisha.requireValue" (list . $values) }}
  {{- $holds = and $holds (not (get $values .)) }}
{{- end }}
{{- if $holds }}true{{ end }}
{{- end }}

{{/* Takes (list name values). */}}
{{- define "redisha.requireValue" }}
{{- if not (hasKey (last .) (first .)) }}{{ fail (printf "a template has no value named %q" (first .)) }}{{ end }}
{{- end }}
