{{/*
Checks a value against limits from files/types.json, as lib/core/checks/limits.ts does. The limits
are declared beside the library's props. Takes (dict types format path value type); `type` is
the name of the type, and is needed only for a value with a unit.
*/}}
{{- define "redisha.checkFormat" }}
{{- $units := get .types.units (.type | default "") }}
{{- range $limit := get .types.formats .format }}
  {{- include "redisha.checkLimit" (dict "limit" $limit "units" $units "path" $.path "value" $.value) }}
{{- end }}
{{- end }}

{{/*
Applies a limit to a single value, or to everything in a list, a struct or a map.
Takes (dict limit units path value).
*/}}
{{- define "redisha.checkLimit" }}
{{- $limit := .limit }}
{{- $units := .units }}
{{- $path := .path }}
{{- $value := .value }}
{{- $isCollection := has (kindOf $value) (list "map" "slice") }}
{{- /* `nonEmpty` is about a list or map as a whole. All other limits are about what is in it. */}}
{{- $appliesToCollection := and $limit.nonEmpty (not $limit.field) }}
{{- if or (not $isCollection) $appliesToCollection }}
  {{- if include "redisha.breaks" (dict "limit" $limit "units" $units "value" $value) }}
    {{- include "redisha.refuseValue" (dict "hint" $limit "path" $path "value" $value) }}
  {{- end }}
{{- else if kindIs "slice" $value }}
  {{- range $index, $element := $value }}
    {{- include "redisha.checkLimit" (dict "limit" $limit "units" $units "path" (printf "%s[%d]" $path $index) "value" $element) }}
  {{- end }}
{{- else if $limit.field }}
  {{- /* Go one step down a field path such as `ports.containerPort`. */}}
  {{- $names := splitList "." $limit.field }}
  {{- $name := first $names }}
  {{- $innerLimit := set (deepCopy $limit) "field" (rest $names | join ".") }}
  {{- if hasKey $value $name }}
    {{- include "redisha.checkLimit" (dict "limit" $innerLimit "units" $units "path" (print $path "." $name) "value" (get $value $name)) }}
  {{- end }}
{{- else }}
  {{- range $key, $entry := $value }}
    {{- $checked := empty $limit.keys | ternary $entry $key }}
    {{- include "redisha.checkLimit" (dict "limit" $limit "units" $units "path" (printf "%s['%s']" $path $key) "value" $checked) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes (dict hint path value). */}}
{{- define "redisha.refuseValue" }}
{{- /* Messages end up in CI logs, so they show no password, not even in a URL. */}}
{{- $got := regexReplaceAll `(://).*(@)|(\?[\w-]+=)[^"]+` (toRawJson .value) "${1}${3}***${2}" | abbrev 103 }}
{{- if .hint.sensitive }}{{ $got = "a value that is not shown" }}{{ end }}
{{- $reason := printf "%s (got %s, allowed: %s)" .hint.reason $got .hint.allowed }}
{{- $fix := .hint.fix }}
{{- /* A long list of allowed values would bury the fix. */}}
{{- if gt (splitList ", " .hint.allowed | len) 12 }}
  {{- $reason = printf "%s (got %s)" .hint.reason $got }}
  {{- $fix = printf "%s (allowed: %s)" .hint.fix .hint.allowed }}
{{- end }}
{{- include "redisha.refuse" (dict "path" .path "reason" $reason "fix" $fix) }}
{{- /* `helm lint` only logs a refusal. A missing template makes it fail. */}}
{{- include "a value is refused: see above" . }}
{{- end }}

{{/* Whether one value breaks a limit. Takes (dict limit units value). */}}
{{- define "redisha.breaks" }}
{{- $text := include "redisha.text" .value }}
{{- $units := .units }}
{{- /* The value and its bounds, as numbers in the base unit: 2Ki becomes 2048. */}}
{{- $numbers := dict }}
{{- $bounds := pick .limit "minimum" "maximum" }}
{{- if $bounds }}
  {{- range $name, $amount := merge (dict "value" .value) $bounds }}
    {{- if $units }}
      {{- $digits := regexFind "^[0-9.]+" (toString $amount) }}
      {{- $suffix := regexFind "[a-zA-Z]*$" (toString $amount) }}
      {{- $amount = mulf $digits (get $units $suffix) }}
    {{- end }}
    {{- $_ := set $numbers $name (float64 $amount) }}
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
