{{/*
The server's family, version and image, with what the library knows of that version.

`facts.engines` has an entry for each line of versions, such as `redis-8.2`. For 8.2.x:
  fixedIn      the first x without the TLS vulnerability; absent if no 8.2.x has the fix
  securePatch  the last known x with security fixes of any kind
  support      the last day of support, or "ended"; absent if it is unknown
  misreadsBefore  the first x that reads the data of other versions correctly, if some do not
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

{{- /* What to use in place of a line that has ended or never existed. It is never lower. */}}
{{- $successor := (get .facts.images $family).tag }}
{{- if semverCompare (print ">" $successor) (print $line ".0") }}{{ $successor = get .facts.latestVersions $family }}{{ end }}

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
    "fix" (print "use " $successor)
  ) }}
{{- end }}
{{- $id := print $familyPrefix ($isNewer | ternary .facts.newerLine $line) }}
{{- $engine := get .facts.engines $id | deepCopy }}

{{- /* A version without a patch level is the latest patch release, which has every fix there is. */}}
{{- $hasPatch := ne $patch "" }}
{{- $lacksSecurityFixes := and $hasPatch (lt (atoi $patch) (int $engine.securePatch)) }}
{{- $predatesTlsFix := and $hasPatch (lt (atoi $patch) (int $engine.fixedIn)) }}
{{- $lineHasTlsFix := hasKey $engine "fixedIn" }}
{{- $hasEnded := and $engine.support (or (eq $engine.support "ended") (lt $engine.support (now | date "2006-01-02"))) }}
{{- $upgrade := empty $hasEnded | ternary (printf "%s.%d" $line (int $engine.securePatch)) $successor }}
{{- if $isNewer }}
  {{- $warnings = append $warnings (printf "%s %s is newer than the versions that this chart knows, so its scripts may not work with it; upgrade the chart, or try a failover and a restore before you rely on it" $family $version) }}
{{- else if $hasEnded }}
  {{- $fixes := ternary "may get no more" "gets no" $lineHasTlsFix }}
  {{- $warnings = append $warnings (printf "%s %s reached end of life and %s security fixes; upgrade to %s" $family $version $fixes $upgrade) }}
{{- else if $lacksSecurityFixes }}
  {{- $warnings = append $warnings (printf "%s %s has known vulnerabilities; upgrade to %s" $family $version $upgrade) }}
{{- end }}

{{- /* A version without a patch level gets the workarounds of its line's first release. */}}
{{- $oldest := printf "%s.%d" $line (atoi $patch) }}
{{- $quirks := dict }}
{{- range $quirk, $ranges := .facts.quirks }}
  {{- $applies := false }}
  {{- range $ranges }}
    {{- $constraint := printf ">=%s%s" (.from | default "0.0.0") (empty .before | ternary "" (print ", <" .before)) }}
    {{- $applies = or $applies (and (eq .family $family) (semverCompare $constraint $oldest)) }}
  {{- end }}
  {{- $_ := set $quirks $quirk $applies }}
{{- end }}

{{- $official := list (print (get .facts.images $family).repository ":" $version) $given.digest | compact | join "@" }}
{{- $engine = mergeOverwrite $engine (dict
  "id" $id
  "family" $family
  "version" $version
  "image" (include "redisha.mirrored" (dict "registry" .settings.registry "image" ($given.image | default $official)))
  "upgrade" $upgrade
  "quirks" $quirks
  "isVulnerable" (or (not $lineHasTlsFix) $predatesTlsFix)
) }}
{{- dict "engine" $engine "warnings" $warnings | toJson }}
{{- end }}
