{{/* `password` is auth.password from the values, or "". No message or annotation may show it. */}}
{{- define "redisha.resolve.password" }}
{{- $warnings := list }}
{{- $auth := .settings.auth }}
{{- $password := (.root.Values.auth).password | default "" }}
{{- if $password }}
  {{- if not (and (eq $auth.mode "password") $auth.isGenerated) }}
    {{- include "redisha.refuse" (dict
      "path" "auth.password"
      "reason" "would have no effect with acl, none or a Secret that you name"
      "fix" "set one of the two to null"
    ) }}
  {{- else if regexMatch `[[:cntrl:]]|^ | $` $password }}
    {{- include "redisha.refuse" (dict
      "path" "auth.password"
      "reason" "has a control character, such as a line break, or a space at one end"
      "fix" "remove it"
    ) }}
  {{- end }}
  {{- $stored := include "redisha.storedPasswords" (dict "settings" .settings "login" $auth.own) | fromJsonArray }}
  {{- if and $stored (not (has $password $stored)) }}
    {{- $problem := printf "differs from %s in the Secret %s, and a member with a new password could not join the others" $auth.own.key $auth.secret }}
    {{- $fix := "set the current password, or first rotate it as in docs/how-to/rotate-passwords.md. If the Secret is left over from an uninstalled release, delete it" }}
    {{- include "redisha.refuse" (dict "path" "auth.password" "reason" $problem "fix" $fix) }}
  {{- end }}
  {{- $warnings = append $warnings "auth.password: anyone who can read the values or Helm's history has the password; for production, name a Secret in auth.fromSecret" }}
{{- end }}

{{- range $family, $shared := pick (.root.Values.global | default dict) "redis" "valkey" }}
  {{- /* Some parents describe a Secret here, with a map. */}}
  {{- if and (kindIs "map" $shared) $shared.password (not (kindIs "map" $shared.password)) }}
    {{- $found := include "redisha.validateGlobalPassword" (dict "settings" $.settings "path" (printf "global.%s.password" $family) "global" (toString $shared.password) "own" $password) }}
    {{- $warnings = concat $warnings (splitList "\n" $found | compact) }}
  {{- end }}
{{- end }}
{{- dict "password" $password "warnings" $warnings | toJson }}
{{- end }}

{{/*
A parent chart gives the global password to its application. Returns its warnings.
Takes (dict settings path global own), where `own` is auth.password.
*/}}
{{- define "redisha.validateGlobalPassword" }}
{{- $s := .settings }}
{{- $valid := compact (list .own) }}
{{- $unseen := list }}
{{- range append $s.auth.users (and (eq $s.auth.mode "password") $s.auth.own) | compact }}
  {{- $stored := include "redisha.storedPasswords" (dict "settings" $s "login" .) | fromJsonArray }}
  {{- $valid = concat $valid $stored }}
  {{- $isGenerated := and $s.auth.isGenerated (eq .secret $s.auth.secret) }}
  {{- if not (or $stored $isGenerated) }}{{ $unseen = append $unseen .secret }}{{ end }}
{{- end }}
{{- if not (has .global $valid) }}
  {{- with $unseen }}
    {{- printf "%s: cannot verify it before the Secret %s exists; only the password in that Secret works" $.path (first $unseen) | println }}
  {{- else }}
    {{- $fix := "set it to that password, or to null. For a new release, set auth.password to the same value" }}
    {{- include "redisha.refuse" (dict
      "path" $.path
      "reason" "is not the release's password, so an application that uses it could not log in"
      "fix" $fix
    ) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* A login's passwords on the cluster, as JSON: two during a rotation. Takes (dict settings login). */}}
{{- define "redisha.storedPasswords" }}
{{- $data := (lookup "v1" "Secret" .settings.namespace .login.secret).data | default dict }}
{{- $passwords := list }}
{{- range pick $data .login.key (include "redisha.secondKey" .login.key) }}
  {{- $passwords = append $passwords (b64dec . | trimSuffix "\n") }}
{{- end }}
{{- toJson $passwords }}
{{- end }}

{{/* The key that holds a second password during a rotation. Takes the key of the first. */}}
{{- define "redisha.secondKey" }}{{ . }}-other{{ end }}
