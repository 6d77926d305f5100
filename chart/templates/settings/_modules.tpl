{{/* `modules` has the files that the servers load: those of `modules`, then those of redisConfig. */}}
{{- define "redisha.resolve.modules" }}
{{- $warnings := list }}
{{- $engine := .settings.engine }}
{{- if and .values.modules (not $engine.bundlesModules) }}
  {{- $problem := printf "%s %s does not include the Redis modules" $engine.family $engine.version }}
  {{- include "redisha.refuse" (dict
    "path" "modules"
    "got" .values.modules
    "reason" $problem
    "fix" (printf "use redis %s, or load a file from your image with redisConfig.loadmodule" .facts.images.redis.tag)
  ) }}
{{- end }}
{{- $files := list }}
{{- range .values.modules }}{{ $files = append $files (get $.facts.modules .).file }}{{ end }}
{{- range $key, $value := .values.redisConfig }}
  {{- $entry := dict "path" (printf "redisConfig['%s']" $key) "key" $key "value" $value "inSentinel" false }}
  {{- $directive := include "redisha.parseDirective" $entry | mustFromJson }}
  {{- if eq $directive.name "loadmodule" }}
    {{- if not (first $directive.args) }}
      {{- include "redisha.refuse" (dict
        "path" $directive.path
        "reason" "has no file path"
        "fix" "write it like loadmodule: /modules/json.so"
      ) }}
    {{- end }}
    {{- $files = append $files (first $directive.args) }}
  {{- end }}
{{- end }}
{{- if ne (len $files) (len (uniq $files)) }}
  {{- include "redisha.refuse" (dict
    "path" "modules"
    "got" $files
    "reason" "a module would be loaded twice"
    "fix" "remove one of them"
  ) }}
{{- end }}

{{- range $file := $files }}
  {{- range $.settings.auth.users }}
    {{- $isConfined := and (or .keys .readableKeys) (not (has "*" (.keys | default list))) }}
    {{- if and $isConfined (has (base $file) (list "rejson.so" "redisbloom.so" "redisearch.so")) }}
      {{- $warnings = append $warnings (printf "the user %s may reach other users' keys, because some commands of %s ignore key patterns; give applications that distrust each other their own releases" .name (base $file)) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- dict "modules" $files "warnings" $warnings | toJson }}
{{- end }}

{{/*
Not empty if a loaded module may define a directive. Those of a module that is not official have a
dot in their names. Takes (dict files officialModules name).
*/}}
{{- define "redisha.isModuleDirective" }}
{{- range .files }}
  {{- $pattern := dig (base . | trimSuffix ".so") "directives" `\.` $.officialModules }}
  {{- if regexMatch $pattern $.name }}true{{ end }}
{{- end }}
{{- end }}

{{/* The backup Job loads the modules too, but has none of the members' volumes. Takes the settings. */}}
{{- define "redisha.checkBackupModules" }}
{{- $folders := list "/data" }}
{{- range .pod.volumeMounts }}{{ $folders = append $folders (print "/" .mountPath | clean) }}{{ end }}
{{- range $file := .modules }}
  {{- range $folders }}
    {{- if or (not (isAbs $file)) (hasPrefix (print . "/") (print (clean $file) "/")) }}
      {{- $fix := (print "put the module in the image, or " (include "redisha.useReleaseFile" .)) }}
      {{- include "redisha.refuse" (dict
        "path" "backup"
        "got" $file
        "reason" "the chart does not give the Job a module from a volume"
        "fix" $fix
      ) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
