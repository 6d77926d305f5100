{{/*
The server's family, version and image, with what the library knows of that version.

`facts.engines` has an entry for each line of versions, such as `redis-8.2`. For 8.2.x:
  fixedIn      the first x without the TLS vulnerability; absent if no 8.2.x has the fix
  securePatch  the last known x with security fixes of any kind
  support      the last day of support, or "ended"; absent if it is unknown
Each family also has an entry for all lines that are newer than the known ones. `facts.newerLine` is
its made-up number.
*/}}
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

{{- $knownLines := list }}
{{- $isNewer := true }}
{{- $familyPrefix := print $family "-" }}
{{- range $name, $_ := .facts.engines }}
  {{- $otherLine := trimPrefix $familyPrefix $name }}
  {{- if and (hasPrefix $familyPrefix $name) (ne $otherLine $.facts.newerLine) }}
    {{- $knownLines = append $knownLines $otherLine }}
    {{- $isNewer = and $isNewer (semverCompare (print ">" $otherLine ".0") (print $line ".0")) }}
  {{- end }}
{{- end }}
{{- if not (or $isNewer (has $line $knownLines)) }}
  {{- $problem := printf "this version is too old, or does not exist (allowed: %s and newer)" (join ", " $knownLines) }}
  {{- include "redisha.refuse" (dict
    "path" $path
    "got" $version
    "reason" $problem
    "fix" (print "use " (get .facts.images $family).tag)
  ) }}
{{- end }}
{{- $id := print $familyPrefix ($isNewer | ternary .facts.newerLine $line) }}
{{- $engine := get .facts.engines $id | deepCopy }}

{{- /* A version without a patch level is the latest patch release, which has every fix there is. */}}
{{- $hasPatch := ne $patch "" }}
{{- $lacksSecurityFixes := and $hasPatch (lt (atoi $patch) (int $engine.securePatch)) }}
{{- $predatesTlsFix := and $hasPatch (lt (atoi $patch) (int $engine.fixedIn)) }}
{{- $lineHasTlsFix := hasKey $engine "fixedIn" }}
{{- $upgrade := printf "upgrade to the latest patch release, or to %s" (get .facts.images $family).tag }}
{{- if $isNewer }}
  {{- $warnings = append $warnings (printf "%s %s is newer than the versions that this chart knows; check that it exists" $family $version) }}
{{- else if and $engine.support (or (eq $engine.support "ended") (lt $engine.support (now | date "2006-01-02"))) }}
  {{- $warnings = append $warnings (printf "%s %s reached end of life and gets no security fixes; upgrade to a supported version" $family $version) }}
{{- else if $lacksSecurityFixes }}
  {{- $warnings = append $warnings (printf "%s %s has known vulnerabilities; %s" $family $version $upgrade) }}
{{- end }}

{{- $official := list (print (get .facts.images $family).repository ":" $version) $given.digest | compact | join "@" }}
{{- $engine = mergeOverwrite $engine (dict
  "id" $id
  "family" $family
  "version" $version
  "image" (include "redisha.mirrored" (dict "registry" .settings.registry "image" ($given.image | default $official)))
  "isVulnerable" (or (not $lineHasTlsFix) $predatesTlsFix)
) }}
{{- dict "engine" $engine "warnings" $warnings | toJson }}
{{- end }}
