{{/*
For a parent chart: the variables with which a container connects, as a YAML list.

  env: {{- include "redisha.env" .Subcharts.redis | nindent 12 }}
  env: {{- include "redisha.env" (dict "chart" .Subcharts.redis "style" "spring" "user" "shop") | nindent 12 }}

`style` is host, sentinel or spring. The default is host for one member, and otherwise sentinel. With
a proxy, it is required. The host stays the same when one member grows into three with a proxy.
`user` is an ACL user, and required if auth.acl has several. `database` is the number of a logical
database. `prefix` goes before each name. `url` says whether the style host has REDIS_URL, which by
default it has only without a password.
*/}}
{{- define "redisha.env" }}
{{- $chart := .chart | default . }}
{{- include "redisha.resolve" $chart }}
{{- $s := $chart.settings | default nil | required "redisha.env: the chart is disabled" }}
{{- if and (not .style) $s.hasMasterService $s.hasReplicas }}
  {{- include "redisha.refuse" (dict
    "path" "redisha.env"
    "reason" "the release has both a host and Sentinel, so the application must choose one"
    "fix" "pass the style sentinel to keep the REDIS_SENTINEL variables of a release without a proxy, or host to keep the REDIS_HOST of one server"
  ) }}
{{- end }}
{{- $style := .style | default (ternary "host" "sentinel" $s.hasMasterService) }}
{{- $usesHost := and $s.hasMasterService (ne $style "sentinel") }}
{{- $prefix := print (.prefix | default "") (eq $style "spring" | ternary "SPRING_DATA_REDIS_" "REDIS_") }}
{{- $isShared := and (eq $s.auth.mode "password") (not .user) }}
{{- $login := and $isShared $s.auth.own }}
{{- if and (not .user) (not $isShared) (gt (len ($s.auth.users | default list)) 1) }}
  {{- include "redisha.refuse" (dict
    "path" "redisha.env"
    "got" ""
    "reason" "the release has several users, so the application must name its own"
    "fix" "pass one of the users in auth"
  ) }}
{{- end }}
{{- $database := kindIs "invalid" .database | ternary "" (toString .database) }}
{{- $databases := get $s.directives "databases" | default "16" | atoi }}
{{- if and $database (not (has $database (until $databases | toStrings))) }}
  {{- include "redisha.refuse" (dict
    "path" "redisha.env"
    "got" $database
    "reason" "the release has no such database"
    "fix" (printf "pass a number below %d, or raise redisConfig.databases" $databases)
  ) }}
{{- end }}
{{- range $s.auth.users }}{{ if and (not $isShared) (eq .name ($.user | default .name)) }}{{ $login = . }}{{ end }}{{ end }}
{{- if and (or .user (eq $s.auth.mode "users")) (not (has $login $s.auth.users)) }}
  {{- include "redisha.refuse" (dict
    "path" "redisha.env"
    "got" (.user | default "")
    "reason" "the release has no such user"
    "fix" "name one of the users in auth"
  ) }}
{{- end }}
{{- $domain := printf ".%s.svc" $s.namespace }}
{{- $sentinels := list }}
{{- range $s.memberNames }}{{ $sentinels = append $sentinels (print . $domain ":26379") }}{{ end }}
{{- $hasTls := and $s.tls (not (and $usesHost $s.proxy.originatesTls)) }}

{{- if not (has $style (list "host" "sentinel" "spring")) }}
  {{- include "redisha.refuse" (dict
    "path" "redisha.env"
    "got" $style
    "reason" "the style must be host, sentinel or spring"
    "fix" "correct it, or leave it out"
  ) }}
{{- else if $usesHost -}}
- { name: {{ $prefix }}HOST, value: {{ $s.services.master.name }}{{ $domain }} }
- { name: {{ $prefix }}PORT, value: "6379" }
{{- else if not $s.hasReplicas }}
  {{- include "redisha.refuse" (dict
    "path" "redisha.env"
    "got" $style
    "reason" "the release is one server, which has no Sentinel"
    "fix" "leave the style out, or set members: 3"
  ) }}
{{- else if eq $style "sentinel" -}}
- { name: {{ $prefix }}SENTINELS, value: {{ join "," $sentinels | quote }} }
- { name: {{ $prefix }}SENTINEL_MASTER, value: {{ quote $s.masterName }} }
- { name: {{ $prefix }}SENTINEL_HOST, value: {{ $s.name }}{{ $domain }} }
- { name: {{ $prefix }}SENTINEL_PORT, value: "26379" }
{{- else if eq $style "spring" -}}
- { name: {{ $prefix }}SENTINEL_MASTER, value: {{ quote $s.masterName }} }
- { name: {{ $prefix }}SENTINEL_NODES, value: {{ join "," $sentinels | quote }} }
{{- else }}
  {{- include "redisha.refuse" (dict
    "path" "redisha.env"
    "got" $style
    "reason" "the release has no proxy"
    "fix" "set proxy: {}, or leave the style out"
  ) }}
{{- end }}

{{- $asksSentinel := and (not $usesHost) (not (and $isShared $s.auth.discovery)) }}
{{- if $login }}
{{- range $asksSentinel | empty | ternary (list $prefix) (list $prefix (print $prefix "SENTINEL_")) }}
{{- if not $isShared }}
- { name: {{ . }}USERNAME, value: {{ quote $login.name }} }
{{- end }}
{{ include "redisha.secretEnv" (dict "name" (print . "PASSWORD") "secret" $login.secret "key" $login.key) }}
{{- end }}
{{- end }}

{{- if and $hasTls (eq $style "spring") }}
- { name: {{ $prefix }}SSL_ENABLED, value: "true" }
- { name: {{ $prefix }}SSL_BUNDLE, value: redis }
{{ include "redisha.authorityEnv" (dict "name" (print (.prefix | default "") "SPRING_SSL_BUNDLE_PEM_REDIS_TRUSTSTORE_CERTIFICATE") "tls" $s.tls) }}
{{- else if $hasTls }}
- { name: {{ $prefix }}TLS, value: "true" }
- { name: {{ $prefix }}TLS_SERVERNAME, value: {{ $s.name }}{{ $domain }} }
{{ include "redisha.authorityEnv" (dict "name" (print $prefix "TLS_CA") "tls" $s.tls) }}
{{- end }}

{{- if and (hasKey . "url") (ne $style "host") }}
  {{- include "redisha.refuse" (dict "path" "redisha.env" "reason" "this style has no REDIS_URL" "fix" "leave url out") }}
{{- end }}
{{- $hasUrl := ne (toString .url) "false" }}
{{- if and (eq $style "host") (kindIs "invalid" .url) $login }}
  {{- include "redisha.checkLosesNoUrl" $s }}
  {{- $hasUrl = false }}
{{- end }}
{{- if and (eq $style "host") $hasUrl }}
{{- with $login }}{{ include "redisha.checkUrlPassword" (dict "settings" $s "login" . "given" ($chart.Values.auth).password) }}{{ end }}
- name: {{ $prefix }}URL
  value: "redis{{ if $hasTls }}s{{ end }}://
  {{- with $login }}{{ .name }}:$({{ $prefix }}PASSWORD)@{{ end }}
  {{- $s.services.master.name }}{{ $domain }}:6379{{ with $database }}/{{ . }}{{ end }}"
{{- end }}
{{- with $database }}
- { name: {{ $prefix }}{{ eq $style "spring" | ternary "DATABASE" "DB" }}, value: {{ quote . }} }
{{- end }}
{{- end }}

{{/*
Refuses an upgrade that would silently take REDIS_URL from an application, as adding a password
would. Takes the settings. An installed release that has no record of it gave the URL by default.
*/}}
{{- define "redisha.checkLosesNoUrl" }}
{{- $installed := lookup "apps/v1" "StatefulSet" .namespace .name }}
{{- $isOurs := dig "spec" "template" "metadata" "annotations" "cdk8s-redis-ha/descriptor" "" $installed }}
{{- $state := dig "metadata" "annotations" "cdk8s-redis-ha/chart" "{}" $installed | fromJson }}
{{- if and $isOurs (dig "givesUrl" true $state) }}
  {{- include "redisha.refuse" (dict
    "path" "redisha.env"
    "reason" "the application would lose REDIS_URL, which a release with a password sets only on request [lost-url]"
    "fix" "pass url true if the application reads REDIS_URL, and otherwise url false"
  ) }}
{{- end }}
{{- end }}

{{/*
Refuses a password that would break REDIS_URL, where Kubernetes inserts it without encoding. Takes
(dict settings login given), where `given` is auth.password.
*/}}
{{- define "redisha.checkUrlPassword" }}
{{- $stored := get ((lookup "v1" "Secret" .settings.namespace .login.secret).data | default dict) .login.key }}
{{- if regexMatch `[^\w.~=-]` (print (.given | default "") (b64dec $stored)) }}
  {{- include "redisha.refuse" (dict
    "path" "redisha.env"
    "reason" (printf "%s in the Secret %s would break REDIS_URL, because it has a line break or another character besides letters, digits and -_.~=" .login.key .login.secret)
    "fix" "change the password as in docs/how-to/rotate-passwords.md, or pass url false if the application does not read REDIS_URL"
  ) }}
{{- end }}
{{- end }}

{{/* For a parent chart: the name that the release's objects begin with. Takes the subchart. */}}
{{- define "redisha.name" }}
{{- include "redisha.resolve" . }}
{{- .settings.name }}
{{- end }}
