{{/* Adds `auth.password`: the one from the values, or "". No message or annotation may show it. */}}
{{- define "redisha.resolve.password" }}
{{- $auth := .s.auth }}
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
  {{- $stored := include "redisha.storedPasswords" (dict "settings" .s "login" $auth.own) | fromJsonArray }}
  {{- if and $stored (not (has $password $stored)) }}
    {{- $problem := printf "differs from %s in the Secret %s, and a member with a new password could not join the others" $auth.own.key $auth.secret }}
    {{- $fix := "set the current password, or first rotate it as in docs/how-to/rotate-passwords.md. If the Secret is left over from an uninstalled release, delete it" }}
    {{- include "redisha.refuse" (dict "path" "auth.password" "reason" $problem "fix" $fix) }}
  {{- end }}
  {{- include "redisha.warn" (dict "settings" .s "text" "auth.password: anyone who can read the values or Helm's history has the password; for production, name a Secret in auth.fromSecret") }}
{{- end }}
{{- $_ := set $auth "password" $password }}

{{- range $family, $shared := pick (.root.Values.global | default dict) "redis" "valkey" }}
  {{- /* Some parents describe a Secret here, with a map. */}}
  {{- if and (kindIs "map" $shared) $shared.password (not (kindIs "map" $shared.password)) }}
    {{- include "redisha.checkGlobalPassword" (dict "settings" $.s "path" (printf "global.%s.password" $family) "password" (toString $shared.password)) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* A parent chart gives this password to its application. Takes (dict settings path password). */}}
{{- define "redisha.checkGlobalPassword" }}
{{- $s := .settings }}
{{- $valid := compact (list $s.auth.password) }}
{{- $unseen := list }}
{{- range $s.auth.users | default (compact (list $s.auth.own)) }}
  {{- $stored := include "redisha.storedPasswords" (dict "settings" $s "login" .) | fromJsonArray }}
  {{- $valid = concat $valid $stored }}
  {{- $isGenerated := and $s.auth.isGenerated (eq .secret $s.auth.secret) }}
  {{- if not (or $stored $isGenerated) }}{{ $unseen = append $unseen .secret }}{{ end }}
{{- end }}
{{- if not (has .password $valid) }}
  {{- with $unseen }}
    {{- include "redisha.warn" (dict "settings" $s "text" (printf "%s: cannot verify it before the Secret %s exists; only the password in that Secret works" $.path (first $unseen))) }}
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
{{- range pick $data .login.key (print .login.key "-other") }}
  {{- $passwords = append $passwords (b64dec . | trimSuffix "\n") }}
{{- end }}
{{- toJson $passwords }}
{{- end }}
