{{/*
Checks a value against limits from files/types.json, as lib/core/checks/limits.ts does. The limits
are declared beside the library's props. Takes (dict types format path value type); `type` is
the name of the type, and is needed only for a value with a unit.
*/}}
{{- define "redisha.checkFormat" }}
{{- $units := get .types.units (.type | default "") }}
{{- range get .types.formats .format }}
  {{- include "redisha.checkLimit" (dict "limit" . "units" $units "path" $.path "value" $.value) }}
{{- end }}
{{- end }}

{{/* Takes (dict limit units path value). */}}
{{- define "redisha.checkLimit" }}
{{- if or (not (has (kindOf .value) (list "map" "slice"))) (and .limit.nonEmpty (not .limit.field)) }}
  {{- if include "redisha.breaks" . }}
    {{- include "redisha.refuseValue" (dict "hint" .limit "path" .path "value" .value) }}
  {{- end }}
{{- else if kindIs "slice" .value }}
  {{- range $index, $each := .value }}
    {{- include "redisha.checkLimit" (dict "limit" $.limit "units" $.units "path" (printf "%s[%d]" $.path $index) "value" $each) }}
  {{- end }}
{{- else if .limit.field }}
  {{- $names := splitList "." .limit.field }}
  {{- $inner := set (deepCopy .limit) "field" (rest $names | join ".") }}
  {{- range $name, $each := pick .value (first $names) }}
    {{- include "redisha.checkLimit" (dict "limit" $inner "units" $.units "path" (print $.path "." $name) "value" $each) }}
  {{- end }}
{{- else }}
  {{- range $key, $each := .value }}
    {{- include "redisha.checkLimit" (dict "limit" $.limit "units" $.units "path" (printf "%s['%s']" $.path $key) "value" (empty $.limit.keys | ternary $each $key)) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes (dict hint path value). */}}
{{- define "redisha.refuseValue" }}
{{- /* Messages end up in CI logs, so they show no password, not even in a URL. */}}
{{- $got := regexReplaceAll `(://).*(@)|(\?[\w-]+=)[^"]+` (toRawJson .value) "${1}${3}***${2}" | abbrev 103 }}
{{- if .hint.sensitive }}{{ $got = "a value that is not shown" }}{{ end }}
{{- include "redisha.refuse" (dict
  "path" .path
  "reason" (printf "%s (got %s, allowed: %s)" .hint.reason $got .hint.allowed)
  "fix" .hint.fix
) }}
{{- /* `helm lint` only logs a refusal. A missing template makes it fail. */}}
{{- include "a value is refused: see above" . }}
{{- end }}

{{/* Whether one value breaks a limit. Takes (dict limit units path value). */}}
{{- define "redisha.breaks" }}
{{- $text := include "redisha.text" .value }}
{{- $numbers := dict }}
{{- with $bounds := pick .limit "minimum" "maximum" }}
  {{- range $name, $each := merge (dict "value" $.value) $bounds }}
    {{- with $.units }}
      {{- $each = mulf (regexFind "^[0-9.]+" (toString $each)) (get . (regexFind "[a-zA-Z]*$" (toString $each))) }}
    {{- end }}
    {{- $_ := set $numbers $name (float64 $each) }}
  {{- end }}
{{- end }}
{{- if or
  (and .limit.nonEmpty (empty .value))
  (and .limit.pattern (not (mustRegexMatch .limit.pattern $text)))
  (and .limit.except (mustRegexMatch .limit.except $text))
  (and .limit.maxLength (gt (len $text) (int .limit.maxLength)))
  (and (hasKey .limit "minimum") (lt $numbers.value $numbers.minimum))
  (and (hasKey .limit "maximum") (gt $numbers.value $numbers.maximum))
  (and .limit.whole (not (regexMatch `^-?\d+$` $text)))
  (has $text (toStrings .limit.noneOf))
}}true{{ end }}
{{- end }}
