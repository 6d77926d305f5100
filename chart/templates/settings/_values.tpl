{{/*
Checks a value against its type and its limits, and returns it as JSON, in one form: without nulls
or shorthands, and with one spelling of each enum.

All helpers named redisha.read* take (dict root types type path given):
  root   the chart's context
  types  files/types.json
  type   the value's type, such as { name: Peer, collection: list }: see tables/props.ts
  path   where the value is, for messages
  given  the value. To `kindIs`, a list is a "slice", and null is "invalid"
*/}}
{{- define "redisha.read" }}
{{- /* The path ends with the value's key, so this checks keys too. */}}
{{- if regexMatch "[\u0085\u2028\u2029]" (print .path (kindIs "string" .given | ternary .given "")) }}
  {{- include "redisha.refuse" (dict
    "path" .path
    "reason" "has a Unicode line break, which could inject YAML"
    "fix" "remove U+0085, U+2028 and U+2029"
  ) }}
{{- end }}
{{- if .type.collection }}
  {{- include "redisha.readElements" . }}
{{- else if hasKey .types.scalars .type.name }}
  {{- include "redisha.readScalar" . }}
{{- else if has .type.name .types.choices }}
  {{- include "redisha.readChoice" . }}
{{- else if include "redisha.isShorthand" . }}
  {{- include "redisha.readShorthand" . }}
{{- else if hasKey .types.structs .type.name }}
  {{- include "redisha.readStruct" . }}
{{- else }}
  {{- /* values.schema.json has checked all other types, such as the structs of Kubernetes. */}}
  {{- include "redisha.readElements" . }}
{{- end }}
{{- end }}

{{- define "redisha.readScalar" }}
{{- $scalar := get .types.scalars .type.name }}
{{- $hasKind := has (kindOf .given) $scalar.kinds }}
{{- $isListed := or (not $scalar.oneOf) (has .given $scalar.oneOf) }}
{{- if not (and $hasKind $isListed) }}
  {{- /* A password may stand where its Secret or key belongs, or anywhere in a map or list. */}}
  {{- $namesSecret := regexMatch "(?i)(secrets?|key)[^a-z]*$" .path }}
  {{- $isCollection := has (kindOf .given) (list "map" "slice") }}
  {{- $hint := merge (dict "sensitive" (and .given (or $namesSecret $isCollection))) $scalar }}
  {{- include "redisha.refuseValue" (dict "hint" $hint "path" .path "value" .given) }}
{{- else if eq .type.name "Secret" }}
  {{- include "redisha.secretName" (dict "root" .root "name" .given) | toJson }}
{{- else if eq .type.name "Cpu" }}
  {{- toString .given | toJson }}
{{- else if and (eq .type.name "scalar") (kindIs "float64" .given) (ge (float64 .given) 9007199254740992.0) }}
  {{- include "redisha.refuse" (dict
    "path" .path
    "reason" "Helm rounds a number of this size"
    "fix" "write it in quotes"
  ) }}
{{- else if hasKey .types.enums .type.name }}
  {{- /* A member's name stands for its value: ALLKEYS_LRU for allkeys-lru. */}}
  {{- $valuesByName := get .types.enums .type.name }}
  {{- hasKey $valuesByName .given | ternary (get $valuesByName .given) .given | toJson }}
{{- else }}
  {{- toJson .given }}
{{- end }}
{{- end }}

{{/* Reads each element of a list or a map. Any other value stays as it is. */}}
{{- define "redisha.readElements" }}
{{- $type := dict "name" .type.name }}
{{- if kindIs "slice" .given }}
  {{- $list := list }}
  {{- range $index, $given := .given }}
    {{- $path := printf "%s[%d]" $.path $index }}
    {{- $element := dict "root" $.root "types" $.types "type" $type "path" $path "given" $given }}
    {{- $list = append $list (include "redisha.read" $element | mustFromJson) }}
  {{- end }}
  {{- toJson $list }}
{{- else if kindIs "map" .given }}
  {{- $map := dict }}
  {{- range $key, $given := .given }}
    {{- $path := print $.path "." $key }}
    {{- if kindIs "invalid" $given }}
      {{- include "redisha.checkNull" $path }}
    {{- else }}
      {{- $element := dict "root" $.root "types" $.types "type" $type "path" $path "given" $given }}
      {{- $_ := set $map $key (include "redisha.read" $element | mustFromJson) }}
    {{- end }}
  {{- end }}
  {{- toJson $map }}
{{- else }}
  {{- toJson .given }}
{{- end }}
{{- end }}

{{/* `{ fromSecret: { secret: redis } }` becomes { choice: fromSecret, secret: redis }. */}}
{{- define "redisha.readChoice" }}
{{- $chosen := include "redisha.readStruct" . | mustFromJson }}
{{- $names := keys $chosen | sortAlpha }}
{{- if ne (len $names) 1 }}
  {{- $allowed := get .types.structs .type.name | keys | sortAlpha | join ", " }}
  {{- include "redisha.refuse" (dict
    "path" .path
    "got" $names
    "reason" "must have exactly one key"
    "fix" (printf "write one of %s, with {} if it has no settings. To replace the choice of an earlier values file, set that one to null. Instead of --reuse-values, which ignores the null, pass the output of `helm get values -o yaml` with -f" $allowed)
  ) }}
{{- end }}
{{- merge (dict "choice" (first $names)) (values $chosen | first) | toJson }}
{{- end }}

{{/*
Whether a choice has just the value of its main field, as in `fromSecret: redis`. The long form,
`fromSecret: { secret: redis }`, is always a map. Takes (dict types type given).
*/}}
{{- define "redisha.isShorthand" }}
{{- with $field := get .types.shorthands .type.name }}
  {{- $fieldIsMap := eq (dig $.type.name $field "collection" "" $.types.structs) "map" }}
  {{- if not (kindIs "map" $.given) -}}
    true
  {{- else if and $fieldIsMap $.given }}
    {{- /* Both forms are maps: `pods: { app: web }` and `pods: { labels: { app: web } }`. */}}
    {{- if not (kindIs "map" (get $.given $field)) }}true{{ end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Reads `fromSecret: redis` as `fromSecret: { secret: redis }`. */}}
{{- define "redisha.readShorthand" }}
{{- $struct := dict (get .types.shorthands .type.name) .given }}
{{- include "redisha.readStruct" (dict "root" .root "types" .types "type" .type "path" .path "given" $struct) }}
{{- end }}

{{- define "redisha.readStruct" }}
{{- $fields := get .types.structs .type.name }}
{{- $struct := dict }}
{{- range $key, $given := .given }}
  {{- $path := print $.path "." $key | trimPrefix "." }}
  {{- if kindIs "invalid" $given }}
    {{- include "redisha.checkNull" $path }}
  {{- else if not (hasKey $fields $key) }}
    {{- include "redisha.refuseKey" (dict "types" $.types "struct" $.type.name "key" $key "path" $path) }}
  {{- else }}
    {{- $type := get $fields $key }}
    {{- $field := dict "root" $.root "types" $.types "type" $type "path" $path "given" $given }}
    {{- $value := include "redisha.read" $field | mustFromJson }}
    {{- range $format := index $.types.limits (print $.type.name "." $key) }}
      {{- include "redisha.checkFormat" (dict "types" $.types "format" $format "type" $type.name "path" $path "value" $value) }}
    {{- end }}
    {{- $_ := set $struct $key $value }}
  {{- end }}
{{- end }}

{{- range $key, $type := $fields }}
  {{- if and $type.isRequired (not (hasKey $struct $key)) }}
    {{- include "redisha.refuse" (dict "path" (print $.path "." $key) "reason" "a required field is missing" "fix" "add it") }}
  {{- end }}
{{- end }}
{{- if include "redisha.isDisabled" $struct }}
  {{- include "redisha.checkHasNoSettings" (dict "path" .path "feature" $struct) }}
{{- end }}
{{- toJson $struct }}
{{- end }}

{{/*
A null unsets a key of an earlier values file. Helm does not merge lists, so a null inside one unsets
nothing, and in a selector it would select too much. Takes the path of the null.
*/}}
{{- define "redisha.checkNull" }}
{{- $isInList := contains "[" . }}
{{- if $isInList }}
  {{- include "redisha.refuse" (dict
    "path" .
    "reason" "is empty, perhaps from a blank template value"
    "fix" "give it a value, or write {}"
  ) }}
{{- end }}
{{- end }}

{{/* A disabled feature may contain only features that are disabled too. Takes (dict path feature). */}}
{{- define "redisha.checkHasNoSettings" }}
{{- range $key, $value := omit .feature "enabled" }}
  {{- if not (include "redisha.isDisabled" $value) }}
    {{- include "redisha.refuse" (dict
      "path" (print $.path "." $key)
      "reason" (print $.path " is disabled, so this setting would have no effect")
      "fix" "enable it, or set this to null"
    ) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Refuses a key that a struct does not have. Takes (dict types struct key path). */}}
{{- define "redisha.refuseKey" }}
{{- $field := print .struct "." .key }}
{{- $convert := "To convert the values of another chart, see docs/how-to/install-with-helm.md" }}
{{- if hasKey .types.leftOut $field }}
  {{- $fix := list (get .types.leftOut $field) (include "redisha.useReleaseFile" .) | compact | join ", or " }}
  {{- include "redisha.refuse" (dict "path" .path "reason" "the chart does not have this setting" "fix" $fix) }}
{{- else if hasKey .types.hints $field }}
  {{- $fix := print (get .types.hints $field) ". " $convert }}
  {{- include "redisha.refuse" (dict "path" .path "reason" "unknown key" "fix" $fix) }}
{{- else }}
  {{- $known := get .types.structs .struct | keys | sortAlpha | join ", " | default "none" }}
  {{- $fix := print "correct the name. " $convert }}
  {{- include "redisha.refuse" (dict "path" .path "reason" "unknown key" "fix" (printf "%s (allowed: %s)" $fix $known)) }}
{{- end }}
{{- end }}

{{/* A parent chart often names its Secrets after the Helm release. Takes (dict root name). */}}
{{- define "redisha.secretName" }}
{{- if contains "{{" (toString .name) }}{{ tpl .name .root | trim }}{{ else }}{{ .name }}{{ end }}
{{- end }}

{{/* Checks global values like the same keys of one of our structs. Takes (dict root types struct given). */}}
{{- define "redisha.checkGlobal" }}
{{- $type := dict "name" .struct }}
{{- $_ := include "redisha.readStruct" (dict "root" .root "types" .types "type" $type "path" "global" "given" .given) }}
{{- end }}

{{/* Whether an optional feature is on: it is given, and not with `enabled: false`. */}}
{{- define "redisha.isOn" }}
{{- if and (kindIs "map" .) (dig "enabled" true .) }}true{{ end }}
{{- end }}

{{/* Whether a value is a feature with `enabled: false`. */}}
{{- define "redisha.isDisabled" }}
{{- if and (kindIs "map" .) (eq (toString .enabled) "false") }}true{{ end }}
{{- end }}
