{{/* `tls` is empty without TLS. */}}
{{- define "redisha.resolve.tls" }}
{{- $tls := dict }}
{{- if and .values.tls (ne .values.tls.choice "none") }}
  {{- $tls = merge (deepCopy .values.tls) (dict
    "secret" (print .settings.name "-tls")
    "certificateKey" "tls.crt"
    "privateKeyKey" "tls.key"
    "caKey" "ca.crt"
    "clientAuthentication" "no"
  ) }}
  {{- $_ := set $tls "asksClients" (ne $tls.clientAuthentication "no") }}
  {{- $_ := set $tls "requiresClients" (eq $tls.clientAuthentication "yes") }}
  {{- $certificate := ternary "withCertificate" "withoutCertificate" $tls.asksClients }}
  {{- $_ := set $tls "cliOptions" (get .settings.engine.cliOptions $certificate) }}
  {{- $_ := set $tls "probeOptions" (get .facts.probeOptions $certificate) }}
  {{- $_ := set $tls "authority" (include "redisha.authority" (dict "tls" $tls "given" .values.tls) | fromJson) }}
  {{- if and .settings.engine.isVulnerable (not $tls.acceptRemoteCodeExecution) }}
    {{- $flaw := get .facts.vulnerabilities .settings.engine.family }}
    {{- include "redisha.refuse" (dict
      "path" "engine"
      "got" .settings.engine.version
      "reason" (printf "this version has %s: %s" $flaw.name $flaw.problem)
      "fix" (printf "use %s, or set acceptRemoteCodeExecution: true in the TLS settings" .settings.engine.upgrade)
    ) }}
  {{- end }}
{{- end }}
{{- if $tls.issuerRef }}
  {{- $_ := merge $tls (dict "duration" "2160h" "clusterDomain" "cluster.local") }}
  {{- $duration := include "redisha.milliseconds" $tls.duration | int64 }}
  {{- $renewBefore := include "redisha.milliseconds" $tls.renewBefore | int64 }}
  {{- if ge $renewBefore $duration }}
    {{- include "redisha.refuse" (dict
      "path" "tls.certManager.renewBefore"
      "got" $tls.renewBefore
      "reason" "must be less than the duration"
      "fix" "leave it out"
    ) }}
  {{- end }}
{{- end }}
{{- dict "tls" $tls "hasSentinelWithTls" (and .settings.hasReplicas (not (empty $tls))) | toJson }}
{{- end }}

{{/*
Where the CA is, as JSON: (dict kind name key), with the kind "secret" or "configMap". Takes
(dict tls given): the settings with their defaults, and without.
*/}}
{{- define "redisha.authority" }}
{{- $path := print "tls." .tls.choice }}
{{- $authority := dict "kind" "secret" "name" .tls.secret "key" .tls.caKey }}
{{- $keyPath := print $path ".caKey" }}
{{- if hasKey .tls "ca" }}
  {{- if .given.caKey }}
    {{- include "redisha.refuse" (dict
      "path" $keyPath
      "got" .given.caKey
      "reason" "with ca, the CA is not read from the certificate's Secret"
      "fix" "leave it out, and name the key in ca"
    ) }}
  {{- end }}
  {{- $ca := .tls.ca }}
  {{- $authority = dict
    "kind" (eq $ca.choice "fromSecret" | ternary "secret" "configMap")
    "name" ($ca.secret | default $ca.name)
    "key" ($ca.key | default "ca.crt")
  }}
  {{- $keyPath = printf "%s.ca.%s.key" $path $ca.choice }}
{{- end }}
{{- if and (eq $authority.kind "secret") (eq $authority.key .tls.privateKeyKey) }}
  {{- include "redisha.refuse" (dict
    "path" $keyPath
    "got" $authority.key
    "reason" "the same key as privateKeyKey, so applications would receive the private key"
    "fix" "put the CA certificate under its own key"
  ) }}
{{- end }}
{{- toJson $authority }}
{{- end }}

{{/*
A login is (dict name secret key). `passwords` has all logins that a member needs, `logins` those of
the exporter and the proxy, and `client` the one that applications use by default.
*/}}
{{- define "redisha.resolve.auth" }}
{{- $warnings := list }}
{{- $given := .values.auth | default (dict "choice" "fromSecret") }}
{{- $mode := get (dict "none" "none" "fromSecret" "password" "acl" "users") $given.choice }}
{{- $auth := dict "mode" $mode "discovery" .values.passwordlessDiscovery "users" list "passwords" list "logins" dict }}
{{- if ne $mode "none" }}
  {{- $isAcl := eq $mode "users" }}
  {{- $secret := $given.secret | default .settings.name }}
  {{- $key := coalesce $given.key $given.internalKey (ternary .facts.passwordKeys.internal .facts.passwordKeys.shared $isAcl) }}
  {{- $own := dict "name" "default" "secret" $secret "key" $key }}
  {{- $internal := $auth.discovery | empty | ternary $own (merge (dict "name" "members") $own) }}
  {{- $passwords := list $own $internal | uniq }}
  {{- /* One server has the proxy's user too, because the proxies log in to it while it grows. */}}
  {{- range $name, $isUsed := dict "exporter" .settings.metrics.exporters "proxy" .settings.hasMasterService }}
    {{- $login := ternary (dict "name" $name "secret" $secret "key" (print $name "-password")) $internal $isAcl }}
    {{- $_ := set $auth.logins $name $login }}
    {{- if and $isAcl $isUsed }}{{ $passwords = append $passwords $login }}{{ end }}
  {{- end }}

  {{- $users := list }}
  {{- $path := print "auth." $given.choice }}
  {{- $app := dict "name" "app" "passwordKey" "redis-password" "keys" (list "*") "channels" (list "*") }}
  {{- range $index, $user := dig "users" (ternary (list $app) list $isAcl) $given }}
    {{- $user = merge (deepCopy $user) (dict "secret" $secret "key" ($user.passwordKey | default (print $user.name "-password"))) }}
    {{- $resolved := include "redisha.resolveUser" (dict "user" $user "path" (printf "%s.users[%d]" $path $index) "settings" $.settings "facts" $.facts) | mustFromJson }}
    {{- $users = append $users (merge $user (pick $resolved "rules" "onRedis")) }}
    {{- $warnings = concat $warnings $resolved.warnings }}
  {{- end }}
  {{- if or $isAcl $users }}
    {{- $reserved := list $own }}
    {{- range list "exporter" "proxy" }}{{ $reserved = append $reserved (dict "name" . "secret" $secret "key" (print . "-password")) }}{{ end }}
    {{- include "redisha.checkLogins" (dict "path" $path "logins" (concat $reserved $users)) }}
  {{- end }}
  {{- $auth = mergeOverwrite $auth (dict
    "secret" $secret
    "isGenerated" (not $given.secret)
    "own" $own
    "users" $users
    "passwords" (concat $passwords $users)
    "client" (and $isAcl (first $users) | default $own)
  ) }}
{{- else if $auth.discovery }}
  {{- include "redisha.refuse" (dict
    "path" "passwordlessDiscovery"
    "got" true
    "reason" "the release has no passwords, so this would have no effect"
    "fix" "leave it out"
  ) }}
{{- end }}
{{- dict "auth" $auth "warnings" $warnings | toJson }}
{{- end }}

{{/* Refuses a name or a password that two logins would share. Takes (dict path logins). */}}
{{- define "redisha.checkLogins" }}
{{- $names := dict }}
{{- $usersByKey := dict }}
{{- range $login := .logins }}
  {{- if hasKey $names .name }}
    {{- include "redisha.refuse" (dict
      "path" (print $.path ".users")
      "got" .name
      "reason" "two users have this name"
      "fix" "rename or remove one of them"
    ) }}
  {{- end }}
  {{- $_ := set $names .name true }}
  {{- range list .key (include "redisha.secondKey" .key) }}
    {{- $key := print $login.secret "/" . }}
    {{- with get $usersByKey $key }}
      {{- include "redisha.refuse" (dict
        "path" $.path
        "reason" (printf "the users %s and %s would share a password, so each could log in as the other" . $login.name)
        "fix" "give each user its own key, or its own Secret"
      ) }}
    {{- end }}
    {{- $_ := set $usersByKey $key $login.name }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Returns a user's `rules`, `onRedis` and `warnings` as JSON. Takes (dict user path settings facts). */}}
{{- define "redisha.resolveUser" }}
{{- $warnings := list }}
{{- $user := .user }}
{{- $access := ($user.access).choice | default "readWrite" }}
{{- $rights := get .facts.access $access }}
{{- if not (or $rights.onRedis .settings.hasReplicas) }}
  {{- $hint := .facts.singleServerRefusal }}
  {{- include "redisha.refuse" (dict
    "path" (print .path ".access")
    "got" $access
    "reason" $hint.reason
    "fix" $hint.fix
  ) }}
{{- end }}
{{- include "redisha.checkPatterns" (dict "user" $user "path" .path "rights" $rights "hello" .facts.helloChannel) }}

{{- $writesAll := false }}
{{- $writable := list }}
{{- $reach := list }}
{{- range $user.keys }}
  {{- $writesAll = or $writesAll (regexMatch `^\*+$` .) }}
  {{- $reach = append $reach (print (ternary "%R~" "~" $rights.readsOnly) .) }}
  {{- if not (hasSuffix ")" .) }}{{ $writable = append $writable (print "~" .) }}{{ end }}
{{- end }}
{{- range $user.readableKeys }}{{ $reach = append $reach (print "%R~" .) }}{{ end }}
{{- if has "~*" $reach }}{{ $reach = list "~*" }}{{ end }}
{{- range $user.channels }}
  {{- range eq . "*" | ternary $.facts.allChannels (list .) }}{{ $reach = append $reach (print "&" .) }}{{ end }}
{{- end }}
{{- if $rights.unlimited }}{{ $reach = list "~*" "&*" }}{{ end }}
{{- if and $rights.onRedis (not $reach) }}
  {{- $warnings = append $warnings (printf "the user %s has no keys, so it cannot read or write anything; list them, or write keys: ['*']" $user.name) }}
{{- end }}

{{- /* The servers can mistake a key for an option of SORT or XREADGROUP, and then not check it. */}}
{{- if and (eq $access "readWrite") (not $writesAll) }}
  {{- range $pattern := concat ($user.keys | default list) (without ($user.readableKeys | default list) "*") }}
    {{- $start := regexFind `^[^*?[]*` $pattern | lower }}
    {{- $isRisky := false }}
    {{- range $.facts.optionWords }}
      {{- $isRisky = or $isRisky (eq (lower $pattern) .) (and (ne $start (lower $pattern)) (hasPrefix $start .)) }}
    {{- end }}
    {{- if $isRisky }}
      {{- $warnings = append $warnings (printf "the user %s can get around the key pattern %s with sort and xreadgroup; begin the pattern with a fixed prefix, like '%s:'" $user.name $pattern $user.name) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* XREADGROUP changes a stream, so a user may not run it on keys that it may only read. */}}
{{- $groupReads := "" }}
{{- if and (eq $access "readWrite") $user.readableKeys (not (has "~*" $reach)) }}
  {{- $groupReads = print " -xreadgroup" (empty $writable | ternary "" (printf " (%s +xreadgroup)" (join " " $writable))) }}
{{- end }}
{{- $rules := concat $reach $rights.rules (ternary $rights.rulesForAllKeys $rights.rulesForSomeKeys $writesAll) }}
{{- $rules = concat $rules (list .facts.connectRules) (ternary (list "+client|setinfo") list .settings.engine.hasSetInfo) }}
{{- /* PSUBSCRIBE compares patterns literally, unless the user has `&*`. Every preset allows it. */}}
{{- $anyPattern := has "*" ($user.channels | default list) | ternary (print " " .facts.anyPatternRule) "" }}
{{- dict "rules" (print (join " " $rules) $groupReads $anyPattern) "onRedis" $rights.onRedis "warnings" $warnings | toJson }}
{{- end }}

{{/* Takes (dict user path rights hello). */}}
{{- define "redisha.checkPatterns" }}
{{- range $field, $patterns := pick .user "keys" "readableKeys" "channels" }}
  {{- $path := print $.path "." $field }}
  {{- if or $.rights.unlimited (not $.rights.onRedis) }}
    {{- include "redisha.refuse" (dict
      "path" $path
      "got" $patterns
      "reason" "would have no effect with this access"
      "fix" "leave it out, or change the user's access"
    ) }}
  {{- end }}
  {{- range $pattern := $patterns }}
    {{- if and (eq $field "channels") (ne . "*") }}
      {{- /* A class or an escape counts as anything, which errs on the safe side. */}}
      {{- $glob := regexReplaceAll `[[\\].*` . "*" | regexQuoteMeta | replace `\*` ".*" | replace `\?` "." }}
      {{- if regexMatch (printf "^%s$" $glob) $.hello }}
        {{- include "redisha.refuse" (dict
          "path" $path
          "got" .
          "reason" (printf "may match %s, and a client that publishes there can make any address the master" $.hello)
          "fix" "begin it with a fixed prefix, like 'orders:*'"
        ) }}
      {{- end }}
    {{- else if and (eq $field "readableKeys") (not $.rights.readsOnly) }}
      {{- range $.user.keys }}
        {{- if or (eq . $pattern) (and (regexMatch `^[^*?[\\]*\*+$` .) (hasPrefix (trimAll "*" .) $pattern)) }}
          {{- include "redisha.refuse" (dict
            "path" $path
            "got" $pattern
            "reason" (printf "keys includes %s, so the user could still change these keys" .)
            "fix" "list in keys only what the user may write"
          ) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
