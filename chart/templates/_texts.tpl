{{/*
Fills a template of the library, whose syntax is described in lib/core/template.ts.
Takes (dict template values).
*/}}
{{- define "redisha.fill" }}
{{- $text := regexReplaceAll `(?s)\{\{!.*?\}\}\n` .template "" | replace "\\\n" "" }}
{{- include "redisha.fillSections" (dict "text" (regexReplaceAll `(?m)^(\{\{[#^/][a-z0-9-]+\}\})\n` $text "$1") "values" .values) }}
{{- end }}

{{/* Takes (dict text values). */}}
{{- define "redisha.fillSections" }}
{{- if contains "{{/" .text }}
  {{- $tag := regexFind `\{\{[#^/][^}]+\}\}` .text }}
  {{- $name := trimAll "{#^}" $tag }}
  {{- $opened := splitn $tag 2 $.text }}
  {{- $closed := splitn (print "{{/" $name "}}") 2 $opened._1 }}
  {{- if eq (len $closed) 1 }}{{ fail (print "a template has an unpaired " $tag) }}{{ end }}
  {{- $value := get .values $name }}
  {{- template "redisha.requireValue" (dict "name" $name "values" .values) }}
  {{- template "redisha.fillValues" (dict "text" $opened._0 "values" .values) }}
  {{- if contains "^" $tag }}
    {{- if not $value }}{{ template "redisha.fillSections" (dict "text" $closed._0 "values" .values) }}{{ end }}
  {{- else if kindIs "slice" $value }}
    {{- range $entry := $value }}
      {{- $scope := mergeOverwrite dict $.values $entry }}
      {{- template "redisha.fillSections" (dict "text" $closed._0 "values" $scope) }}
    {{- end }}
  {{- else if $value }}
    {{- template "redisha.fillSections" (dict "text" $closed._0 "values" .values) }}
  {{- end }}
  {{- template "redisha.fillSections" (dict "text" $closed._1 "values" .values) }}
{{- else }}
  {{- template "redisha.fillValues" . }}
{{- end }}
{{- end }}

{{/*
In one pass, because a value may itself contain braces, and without a regular expression, which Helm
would compile for each call. Takes (dict text values).
*/}}
{{- define "redisha.fillValues" }}
{{- $pieces := splitList "{{" .text }}
{{- first $pieces }}
{{- range rest $pieces }}
  {{- $parts := splitn "}}" 2 . }}
  {{- if hasKey $.values $parts._0 }}
    {{- template "redisha.text" (get $.values $parts._0) }}{{ $parts._1 }}
  {{- else if hasPrefix " " . }}
    {{- "{{" }}{{ . }}
  {{- else if hasPrefix "{" . }}
    {{- "{" }}{{ template "redisha.fillValues" (dict "text" (print "{" .) "values" $.values) }}
  {{- else }}
    {{- template "redisha.calculate" (dict "formula" $parts._0 "values" $.values) }}{{ $parts._1 }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes (dict formula values). */}}
{{- define "redisha.calculate" }}
{{- $sum := 0 }}
{{- range splitList " + " .formula }}
  {{- $parts := splitList " / " . }}
  {{- $term := 1 }}
  {{- range splitList " * " (first $parts) }}{{ $term = mul $term (include "redisha.operand" (dict "name" . "values" $.values)) }}{{ end }}
  {{- range rest $parts }}{{ $term = div $term (include "redisha.operand" (dict "name" . "values" $.values)) }}{{ end }}
  {{- $sum = add $sum $term }}
{{- end }}
{{- $sum }}
{{- end }}

{{/* A number, or the value with that name. Takes (dict name values). */}}
{{- define "redisha.operand" }}
{{- if trimAll "0123456789" .name }}
  {{- template "redisha.requireValue" . }}
  {{- template "redisha.text" (get .values .name) }}
{{- else }}
  {{- .name }}
{{- end }}
{{- end }}

{{/* Not empty if an entry's `when` and `unless` hold. Takes (dict entry values). */}}
{{- define "redisha.isSelected" }}
{{- $holds := true }}
{{- range .entry.when }}
  {{- template "redisha.requireValue" (dict "name" . "values" $.values) }}
  {{- $holds = and $holds (get $.values .) }}
{{- end }}
{{- range .entry.unless }}
  {{- template "redisha.requireValue" (dict "name" . "values" $.values) }}
  {{- $holds = and $holds (not (get $.values .)) }}
{{- end }}
{{- if $holds }}true{{ end }}
{{- end }}

{{/* Takes (dict name values). */}}
{{- define "redisha.requireValue" }}
{{- if not (hasKey .values .name) }}{{ fail (printf "a template has no value named %q" .name) }}{{ end }}
{{- end }}
