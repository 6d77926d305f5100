{{/* The server's family, version and image, with what the library knows of that version. */}}
{{- define "redisha.resolve.engine" }}
{{- $warnings := list }}
{{- $given := .values.engine | default (dict "choice" "redis" "version" .facts.images.redis.tag) }}
{{- $family := $given.family | default $given.choice }}
{{- $version := $given.version }}
{{- $path := print "engine." $given.choice }}
{{- $line := regexFind `^\d+\.\d+` $version }}
{{- $patch := regexFind `^\d+\.\d+\.\d+` $version | splitList "." | last }}
{{- if and $given.digest (not $patch) }}
  {{- include "redisha.refuse" (dict
    "path" $path
    "got" $version
    "reason" "a digest pins one patch release"
    "fix" "add the patch level of that image"
  ) }}
{{- end }}

{{- $known := list }}
{{- $isNewer := true }}
{{- range $name, $_ := .facts.engines }}
  {{- $other := trimPrefix (print $family "-") $name }}
  {{- if and (ne $other $name) (ne $other $.facts.newer) }}
    {{- $known = append $known $other }}
    {{- $isNewer = and $isNewer (semverCompare (print ">" $other ".0") (print $line ".0")) }}
  {{- end }}
{{- end }}
{{- if not (or $isNewer (has $line $known)) }}
  {{- $problem := printf "this version is too old, or does not exist (allowed: %s and newer)" (join ", " $known) }}
  {{- include "redisha.refuse" (dict
    "path" $path
    "got" $version
    "reason" $problem
    "fix" (print "use " (get .facts.images $family).tag)
  ) }}
{{- end }}
{{- $id := print $family "-" ($isNewer | ternary .facts.newer $line) }}
{{- $engine := get .facts.engines $id | deepCopy }}

{{- /* A version without a patch level is the latest patch release, which has every fix there is. */}}
{{- $isOutdated := and $patch (lt (atoi $patch) (int $engine.securePatch)) }}
{{- $predatesFix := and (ne $patch "") (lt (atoi $patch) (int $engine.fixedIn)) }}
{{- $upgrade := printf "upgrade to the latest patch release, or to %s" (get .facts.images $family).tag }}
{{- if $isNewer }}
  {{- $warnings = append $warnings (printf "%s %s is newer than the versions that this chart knows; check that it exists" $family $version) }}
{{- else if and $engine.support (or (eq $engine.support "ended") (lt $engine.support (now | date "2006-01-02"))) }}
  {{- $warnings = append $warnings (printf "%s %s reached end of life and gets no security fixes; upgrade to a supported version" $family $version) }}
{{- else if $isOutdated }}
  {{- $warnings = append $warnings (printf "%s %s has known vulnerabilities; %s" $family $version $upgrade) }}
{{- end }}

{{- $official := list (print (get .facts.images $family).repository ":" $version) $given.digest | compact | join "@" }}
{{- $engine = mergeOverwrite $engine (dict
  "id" $id
  "family" $family
  "version" $version
  "image" (include "redisha.mirrored" (dict "registry" .settings.registry "image" ($given.image | default $official)))
  "isVulnerable" (or (not (hasKey $engine "fixedIn")) $predatesFix)
) }}
{{- dict "engine" $engine "warnings" $warnings | toJson }}
{{- end }}
