{{/*
Reads a value by its type in files/types.json, checks type and limits, and sets `.result`.
Takes (dict root types type path given).

The result has no nulls, one spelling of each enum, and whole numbers. A choice such as
`auth: { fromSecret: redis }` becomes { choice: fromSecret, secret: redis }.
*/}}
{{- define "redisha.read" }}
{{- $type := trimSuffix "!" .type }}
{{- $result := .given }}
{{- with get .types.scalars $type }}
  {{- if or (not (has (kindOf $result) .kinds)) (and .oneOf (not (has $result .oneOf))) }}
    {{- /* A password may stand where its Secret or key belongs, or anywhere in a map or list. */}}
    {{- $sensitive := and $result (or (regexMatch "(?i)(secrets?|key)[^a-z]*$" $.path) (has (kindOf $result) (list "map" "slice"))) }}
    {{- include "redisha.refuseValue" (dict "hint" (merge (dict "sensitive" $sensitive) .) "path" $.path "value" $result) }}
  {{- end }}
{{- end }}
{{- with get .types.shorthands $type }}
  {{- $isMap := hasPrefix "string{}" (get (get $.types.structs $type) .) }}
  {{- if or (not (kindIs "map" $result)) (and $isMap $result (not (kindIs "map" (get $result .)))) }}
    {{- $result = dict . $result }}
  {{- end }}
{{- end }}
{{- if kindIs "slice" $result }}
  {{- $result = list }}
  {{- range $index, $item := .given }}
    {{- $call := dict "root" $.root "types" $.types "type" (trimSuffix "[]" $type) "path" (printf "%s[%d]" $.path $index) "given" $item }}
    {{- include "redisha.read" $call }}
    {{- $result = append $result $call.result }}
  {{- end }}
{{- else if kindIs "map" $result }}
  {{- $call := dict "root" .root "types" .types "type" $type "path" .path "given" $result }}
  {{- include "redisha.read.map" $call }}
  {{- $result = $call.result }}
{{- else if eq $type "Secret" }}
  {{- $result = include "redisha.secretName" (dict "root" .root "name" $result) }}
{{- else if hasKey .types.enums $type }}
  {{- $result = dig $type .given .given .types.enums }}
{{- else if and (kindIs "float64" $result) (eq $result (floor $result)) }}
  {{- $result = int64 $result }}
{{- end }}
{{- $_ := set . "result" $result }}
{{- end }}

{{- define "redisha.read.map" }}
{{- $isStruct := hasKey .types.structs .type }}
{{- $fields := get .types.structs .type | default dict }}
{{- $element := hasSuffix "{}" .type | ternary (trimSuffix "{}" .type) "" }}
{{- $result := dict }}
{{- range $key, $value := .given }}
  {{- $path := print $.path "." $key | trimPrefix "." }}
  {{- if not (kindIs "invalid" $value) }}
    {{- if and $isStruct (not (hasKey $fields $key)) }}
      {{- include "redisha.refuseKey" (dict "call" $ "key" $key "path" $path) }}
    {{- end }}
    {{- $call := dict "root" $.root "types" $.types "type" (get $fields $key | default $element) "path" $path "given" $value }}
    {{- include "redisha.read" $call }}
    {{- range get $.types.limits (print $.type "." $key) | default list }}
      {{- include "redisha.checkFormat" (dict "types" $.types "format" . "type" $call.type "path" $path "value" $call.result) }}
    {{- end }}
    {{- $_ := set $result $key $call.result }}
  {{- else if contains "[" $path }}
    {{- /* Helm does not merge lists, so this null unsets nothing. In a selector, it would select too much. */}}
    {{- include "redisha.refuse" (dict
      "path" $path
      "reason" "is empty, perhaps from a blank template value"
      "fix" "give it a value, or write {}"
    ) }}
  {{- end }}
{{- end }}

{{- range $key, $type := $fields }}
  {{- if and (hasSuffix "!" $type) (not (hasKey $result $key)) }}
    {{- include "redisha.refuse" (dict
      "path" (print $.path "." $key)
      "reason" "a required field is missing"
      "fix" "add it"
    ) }}
  {{- end }}
{{- end }}
{{- if and $isStruct (eq (toString $result.enabled) "false") }}
  {{- range $key, $value := omit $result "enabled" }}
    {{- if not (and (kindIs "map" $value) (eq (toString $value.enabled) "false")) }}
      {{- include "redisha.refuse" (dict
        "path" (print $.path "." $key)
        "reason" (print $.path " is disabled, so this setting would have no effect")
        "fix" "enable it, or set this to null"
      ) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- if has .type .types.choices }}
  {{- if ne (len $result) 1 }}
    {{- $fix := printf "write one of %s, with {} if it has no settings. To replace the choice of an earlier values file, set that one to null" (keys $fields | sortAlpha | join ", ") }}
    {{- include "redisha.refuse" (dict
      "path" .path
      "got" (keys $result | sortAlpha)
      "reason" "must have exactly one key"
      "fix" $fix
    ) }}
  {{- end }}
  {{- $result = set (values $result | first) "choice" (keys $result | first) }}
{{- end }}
{{- $_ := set . "result" $result }}
{{- end }}

{{/* A parent chart often names its Secrets after the Helm release. Takes (dict root name). */}}
{{- define "redisha.secretName" }}
{{- if contains "{{" (toString .name) }}{{ tpl .name .root | trim }}{{ else }}{{ .name }}{{ end }}
{{- end }}

{{/* Checks a global value like the key that it stands for. Takes (dict call type key value). */}}
{{- define "redisha.checkGlobal" }}
{{- include "redisha.read" (dict "root" .call.root "types" .call.types "type" .type "path" "global" "given" (dict .key .value)) }}
{{- end }}

{{/* Takes (dict call key path). */}}
{{- define "redisha.refuseKey" }}
{{- $types := .call.types }}
{{- $type := .call.type }}
{{- $name := print $type "." .key }}
{{- if hasKey $types.leftOut $name }}
  {{- $ways := list (get $types.leftOut $name) "install these values as a release file, with `cdk8s-redis-ha apply`" }}
  {{- include "redisha.refuse" (dict
    "path" .path
    "reason" "the chart does not have this setting"
    "fix" (compact $ways | join ", or ")
  ) }}
{{- end }}
{{- $convert := "To convert the values of another chart, see docs/how-to/install-with-helm.md" }}
{{- with get $types.hints $name }}
  {{- include "redisha.refuse" (dict "path" $.path "reason" "unknown key" "fix" (print . ". " $convert)) }}
{{- end }}
{{- $known := get $types.structs $type | keys | sortAlpha | join ", " | default "none" }}
{{- $fix := print "correct the name. " $convert }}
{{- include "redisha.refuse" (dict "path" .path "reason" (printf "unknown key (allowed: %s)" $known) "fix" $fix) }}
{{- end }}

{{/* Whether an optional feature is on: it is given, and not with `enabled: false`. */}}
{{- define "redisha.isOn" }}
{{- if and (kindIs "map" .) (dig "enabled" true .) }}true{{ end }}
{{- end }}
