{{/*
What the next `helm upgrade` needs to know besides the descriptor, as JSON. It is an annotation of
the StatefulSet. Takes the chart's context.
*/}}
{{- define "redisha.state" }}
{{- with .settings }}
{{- $passwords := dict }}
{{- range .auth.passwords }}{{ $_ := set $passwords .name (print .secret "/" .key) }}{{ end }}
{{- $disabled := list }}
{{- range list "flushall" "flushdb" }}
  {{- if hasKey $.settings.directives (print "rename-command " .) }}{{ $disabled = append $disabled . }}{{ end }}
{{- end }}
{{- $modules := list }}
{{- range .modules }}{{ $modules = append $modules (base .) }}{{ end }}
{{- $claim := .storage.claim | default dict }}
{{- dict
  "alias" $.Chart.Name
  "masterName" .masterName
  "discovery" (not (empty .auth.discovery))
  "passwords" $passwords
  "givesUrl" (eq .auth.mode "none")
  "clientAuthentication" (.tls.clientAuthentication | default "")
  "certificate" (pick .tls "secret" "certificateKey" "privateKeyKey" "caKey" "ca" "issuerRef")
  "proxy" (empty .proxy | ternary "" (empty .proxy.originatesTls | ternary "passthrough" "originate"))
  "persistence" (.data.appendOnly | ternary "aof" (.data.snapshots | ternary "snapshots" "none"))
  "isDurable" .isDurable
  "databases" (get .directives "databases" | default "16" | atoi)
  "disabled" $disabled
  "modules" $modules
  "maxmemory" .memory.maxmemory
  "policy" .maxmemoryPolicy
  "hasBackups" (not (empty .backup))
  "retention" ((.backup).retention | default 0)
  "room" (sub .memory.maxmemory .memory.backlog)
  "size" (include "redisha.bytes" $claim.size | int64)
  "volume" (pick $claim "storageClassName" "accessModes")
  "runAsUser" (.pod.ids.runAsUser | default 0)
  "network" (list .policy .services | toJson | sha256sum | trunc 8)
  "pods" (list .configMap .engine.image (and .metrics.exporters .images.exporter) .resources .pod .placement .labels .annotations .auth.passwords .tls .metrics.exporters .metrics.tls .storage.emptyDir | toJson | sha256sum | trunc 8)
| toJson }}
{{- end }}
{{- end }}

{{/*
The IDs of the rows in files/changes.json that apply, one in each line. Takes (dict old new facts),
where a side is a descriptor together with its state.
*/}}
{{- define "redisha.findChanges" }}
{{- $old := .old }}
{{- $new := .new }}
{{- $differs := dict }}
{{- range $key, $value := $new }}{{ $_ := set $differs $key (ne (toJson $value) (toJson (get $old $key))) }}{{ end }}
{{- $keepsAuth := and (ne $old.auth "none") (ne $new.auth "none") }}
{{- $keepsTls := and $old.tls $new.tls }}
{{- $clients := print $old.clientAuthentication " " $new.clientAuthentication }}
{{- $isSingle := eq (int $new.group.members) 1 }}
{{- $wasSingle := eq (int $old.group.members) 1 }}
{{- $grows := and $wasSingle (not $isSingle) }}
{{- $goesBack := and $isSingle (not $wasSingle) }}
{{- $restarts := dict
  "password" (ne (eq $old.auth "none") (eq $new.auth "none"))
  "acl" (and $keepsAuth $differs.auth)
  "tls" $differs.tls
  "client-auth-switch" (has $clients (list "no yes" "yes no"))
  "master-name" (and $differs.masterName (not $grows) (not $goesBack))
  "discovery" (and $keepsAuth $differs.discovery)
}}
{{- $restartsAll := has true (values $restarts) }}

{{- $moved := false }}
{{- $reused := false }}
{{- range $user, $place := $new.passwords }}
  {{- $before := get $old.passwords $user }}
  {{- if and $before (ne $before $place) }}
    {{- $moved = true }}
    {{- $reused = or $reused (has $before (values $new.passwords)) }}
  {{- end }}
{{- end }}

{{- $lines := dict }}
{{- range $side, $engine := dict "old" $old.engine "new" $new.engine }}
  {{- $line := regexFind `^\d+\.\d+` $engine.version }}
  {{- $id := print $engine.family "-" $line }}
  {{- $patch := regexFind `^\d+\.\d+\.\d+` $engine.version | splitList "." | last }}
  {{- $_ := set $lines $side (dict
    "hasOwnListpacks" (and (ne $patch "") (lt (atoi $patch) (dig $id "misreadsBefore" 0 $.facts.engines | int)))
    "id" (hasKey $.facts.engines $id | ternary $id (print $engine.family "-" $.facts.newerLine))
    "version" (print $line ".0")
    "isRedis8" (and (eq $engine.family "redis") (semverCompare ">=8" $line))
  ) }}
{{- end }}
{{- $reads := has $lines.old.id (get .facts.engines $lines.new.id).reads }}
{{- $isOlder := semverCompare (print "<" $lines.old.version) $lines.new.version }}
{{- $returnsToOlderLine := and $isOlder (eq $old.engine.family $new.engine.family) }}
{{- $misreads := ternary (not $lines.old.hasOwnListpacks) (and $lines.old.hasOwnListpacks $returnsToOlderLine) $lines.new.hasOwnListpacks }}
{{- /* A new pod continues from its snapshot, without a full sync. */}}
{{- $resumes := and $old.isDurable (not $isSingle) (not (has "aof" (list $old.persistence $new.persistence))) }}
{{- $disables := false }}
{{- range $new.disabled }}{{ $disables = or $disables (not (has . $old.disabled)) }}{{ end }}
{{- $history := dict
  "fewer-databases" (lt $new.databases $old.databases)
  "disable-command" (or $disables (and $resumes $differs.disabled))
  "engine-downgrade" (and $reads (or $isOlder (and (eq $old.engine.family "valkey") (eq $new.engine.family "redis"))))
  "engine-hincrbyfloat" (and $reads (ne $lines.old.isRedis8 $lines.new.isRedis8) (or $lines.old.isRedis8 $resumes))
}}

{{- $unloads := false }}
{{- range $old.modules }}{{ $unloads = or $unloads (not (has . $new.modules)) }}{{ end }}
{{- $keepsHost := and (or $old.proxy $wasSingle) (or $new.proxy $isSingle) }}
{{- /* The backlog of a server's first replicas takes too little room to stop its growth. */}}
{{- $losesRoom := and (lt $new.room $old.room) (gt (int $old.group.members) 1) }}
{{- $shrinks := or (lt $new.maxmemory $old.maxmemory) $losesRoom }}
{{- $canEvict := and $new.evictsAnyKey (not $old.isDurable) }}
{{- $scales := ne $old.group.members $new.group.members }}
{{- $dropsAntiAffinity := and (gt $new.group.members $old.group.members) $old.requiresAntiAffinity (not $new.requiresAntiAffinity) }}
{{- $replays := and $old.isDurable (eq $old.persistence "aof") $differs.persistence (not $isSingle) (has true (values $history)) }}
{{- $locksChange := or $restarts.password $restarts.tls $restarts.discovery (ne (eq $old.clientAuthentication "yes") (eq $new.clientAuthentication "yes")) }}
{{- $gainsRedisPort := and $new.clientRedisPort (not $old.clientRedisPort) (not $isSingle) }}
{{- $losesData := and (not $new.isDurable) (or $restartsAll (and $isSingle $differs.pods)) }}
{{- $needsVolumes := or $differs.volume (lt $new.size $old.size) }}
{{- $movesVolumes := and $needsVolumes (not $isSingle) (not $wasSingle) }}
{{- $others := dict
  "name" (ne $old.group.name $new.group.name)
  "password-source" (and $moved (not $differs.auth))
  "password-reuse" (and $reused (not $differs.auth))
  "exposure" (and $locksChange (or $differs.network $gainsRedisPort))
  "proxy-exposure" (and $restarts.password (has "originate" (list $old.proxy $new.proxy)) (contains "yes" $clients))
  "certificate-source" (and $keepsTls $differs.certificate)
  "client-auth-required" (eq $clients "optional yes")
  "proxy-tls" (and $keepsTls $keepsHost (ne (eq $old.proxy "originate") (eq $new.proxy "originate")))
  "memory-unknown" (and $shrinks (not $canEvict))
  "smaller-cache" (and $shrinks $canEvict)
  "eviction" (or (and (eq $old.policy "noeviction") $differs.policy) (and $new.evictsAnyKey (not (hasPrefix "allkeys-" $old.policy))))
  "more-databases" (and $resumes (gt $new.databases $old.databases))
  "persistence-single" (and $differs.persistence $new.isDurable $isSingle)
  "persistence-off" (and $differs.persistence (eq $new.persistence "none") (not $isSingle))
  "starts-empty" (and $losesData (not $old.isDurable))
  "volatile" (and $losesData $old.isDurable)
  "engine-upgrade" (and $reads (not (has $lines.new.id (get .facts.engines $lines.old.id).reads)))
  "engine-unreadable" (not $reads)
  "engine-misreads" (and $reads $misreads)
  "remove-module" $unloads
  "fewer-members" (lt $new.group.members $old.group.members)
  "growth-without-proxy" (and $grows (not $new.proxy))
  "client-redis-port" (and $old.clientRedisPort (not $new.clientRedisPort))
  "back-to-one" $goesBack
  "combined" (gt (list $scales $differs.persistence $restartsAll $replays $movesVolumes $dropsAntiAffinity | compact | len) 1)
  "larger-volumes" (and $old.size (gt $new.size $old.size) (not $needsVolumes))
  "volume-metadata" (not (empty $new.claimEdits))
  "first-volumes" (and $movesVolumes (not $old.size))
  "new-volumes" (and $movesVolumes $old.size $new.size)
  "no-volumes" (and $movesVolumes (not $new.size))
  "other-volumes" (and $needsVolumes (not $movesVolumes))
  "fewer-backups" (and $new.retention (lt $new.retention $old.retention))
  "file-owner" (and $old.size $differs.runAsUser)
}}
{{- range $id, $applies := merge dict $restarts $history $others }}
{{- if $applies }}
{{ $id }}
{{- end }}
{{- end }}
{{- end }}

{{/*
Refuses a change to the installed release that a rolling update can't make. Takes (dict root
installed service): the installed StatefulSet, and the Service of the same name.
`confirmRevision` lets it pass, unless the table of changes says that it is not possible.
*/}}
{{- define "redisha.checkUpgrade" }}
{{- $s := .root.settings }}
{{- $state := include "redisha.state" .root }}
{{- $new := $s.descriptor | fromJson }}
{{- $new = mergeOverwrite $new (fromJson $state) }}
{{- /* What is not recorded counts as unchanged. A release from kubectl has only its descriptor. */}}
{{- $old := fromJson $state }}
{{- $recorded := dig "annotations" "cdk8s-redis-ha/chart" "{}" .installed.metadata | fromJson }}
{{- $descriptor := get .installed.spec.template.metadata.annotations "cdk8s-redis-ha/descriptor" | fromJson }}
{{- /* A merge into $old would mix the entries of nested maps, such as `passwords`. */}}
{{- range $key, $value := mergeOverwrite $recorded $descriptor }}{{ $_ := set $old $key $value }}{{ end }}
{{- $_ := set $old "clientRedisPort" (include "redisha.servicePorts" .service | splitList " " | has "6379") }}
{{- $_ := set $new "clientRedisPort" $s.clientRedisPort }}
{{- $_ := set $old "requiresAntiAffinity" (include "redisha.requiresAntiAffinity" .installed.spec.template.spec) }}
{{- $_ := set $new "requiresAntiAffinity" (include "redisha.requiresAntiAffinity" $s.placement) }}
{{- $_ := set $new "evictsAnyKey" (hasPrefix "allkeys-" $s.maxmemoryPolicy) }}
{{- $_ := set $new "claimEdits" (include "redisha.claimEdits" (dict "settings" $s "installed" .installed) | trim) }}
{{- $facts := .root.Files.Get "files/facts.json" | fromJson }}
{{- $table := .root.Files.Get "files/changes.json" | fromJson }}

{{- $reasons := list }}
{{- $steps := list "apply" "wait" }}
{{- $isPossible := true }}
{{- $ids := include "redisha.findChanges" (dict "old" $old "new" $new "facts" $facts) | splitList "\n" | compact }}
{{- if and (has "starts-empty" $ids) (not $s.hasReplicas) (eq (int $old.group.members) 1) }}
  {{- range $id, $row := $table.rows }}{{ if $row.concernsOldData }}{{ $ids = without $ids $id }}{{ end }}{{ end }}
{{- end }}
{{- range $id := $ids }}
  {{- $row := get $table.rows $id }}
  {{- $reasons = append $reasons (list (printf "* %s [%s]." $row.title $id) $row.why $row.instead | compact | join "\n  ") }}
  {{- $steps = concat $steps ($row.steps | default list) }}
  {{- /* Only the user knows whether the data may be lost. */}}
  {{- $isPossible = and $isPossible (or (not $row.instead) (eq $id "volatile")) }}
{{- end }}

{{- $replacesPods := ne $old.pods $new.pods }}
{{- if and $replacesPods $s.hasReplicas (not $old.isDurable) (not (has "restart-all" $steps)) }}
  {{- with include "redisha.describeUnavailable" .installed }}{{ $reasons = append $reasons . }}{{ end }}
{{- end }}

{{- /* The upgrade itself replaces a release's only pod. */}}
{{- if not $s.hasReplicas }}{{ $steps = without $steps "restart-all" }}{{ end }}
{{- $steps = without $steps (ternary "save-data" "upgrade-backup" $old.hasBackups) }}
{{- $turnsPersistenceOff := and $old.isDurable (not $new.isDurable) }}
{{- if and $turnsPersistenceOff (not $s.hasReplicas) }}{{ $steps = append $steps "delete-volume" }}{{ end }}

{{- if and $reasons (not (and $isPossible (eq (int .root.Values.confirmRevision) .root.Release.Revision))) }}
  {{- $text := printf "\nThe release %s was not changed, because a rolling update can't do this:\n\n%s" $old.group.name (join "\n" $reasons) }}
  {{- if $isPossible }}
    {{- $text = print $text "\n\nTo make the change:" }}
    {{- $number := 0 }}
    {{- range $table.steps }}
      {{- if has .id $steps }}
        {{- $number = add1 $number }}
        {{- $text = printf "%s\n%d. %s" $text $number .text }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- $removed := list }}
  {{- range untilStep (int $s.members) (int $old.group.members) 1 }}{{ $removed = append $removed (print $s.name "-" .) }}{{ end }}
  {{- $oldPods := list }}
  {{- range until (int $old.group.members) }}{{ $oldPods = append $oldPods (print $s.name "-" .) }}{{ end }}
  {{- $values := dict
    "name" $s.name
    "namespace" $s.namespace
    "members" $s.members
    "pods" (join " " $s.memberNames)
    "removed-pods" (join " " $removed)
    "unused-pods" (join " " (empty $s.storage.claim | ternary $oldPods $removed))
    "old-pods" (join " " $oldPods)
    "memory-settings" (printf "maxmemory-policy %s repl-backlog-size %d maxmemory %d" $s.maxmemoryPolicy (int64 $s.memory.backlog) (int64 $s.memory.maxmemory))
    "min-replicas" $s.failover.minReplicas
    "size" ($s.storage.claim).size
    "stop-options" (ternary "" "--grace-period=1" $old.isDurable)
    "label-volumes" $new.claimEdits
    "confirm" (include "redisha.confirmation" .root)
  }}
  {{- include "redisha.fillValues" (dict "text" $text "values" $values) | fail }}
{{- end }}
{{- end }}

{{/* Whether these pods must run apart. Takes a pod spec, or its fields that place it. */}}
{{- define "redisha.requiresAntiAffinity" }}
{{- if dig "affinity" "podAntiAffinity" "requiredDuringSchedulingIgnoredDuringExecution" nil . }}true{{ end }}
{{- end }}

{{/*
The reason to ask before a rollout of members that keep nothing on disk, or nothing. Takes their
StatefulSet. One member down in an unfinished rollout is what the next upgrade usually repairs.
*/}}
{{- define "redisha.describeUnavailable" }}
{{- with .status }}
  {{- $unavailable := sub $.spec.replicas (.availableReplicas | default 0) }}
  {{- $isUnfinished := ne (toString .currentRevision) (toString .updateRevision) }}
  {{- if gt $unavailable (ternary 1 0 $isUnfinished) -}}
* Replace the pods while members are unavailable [unavailable-members].
  Members are unready, or only just ready ({{ $unavailable }} of {{ int $.spec.replicas }}), so several may stop at once.
  The data is not on a disk, and is lost unless a new pod copies it within the grace period.
  Wait until they are available, and try again. Go on now only if they need this change to recover.
  {{- end }}
{{- end }}
{{- end }}

{{/*
The commands that give the existing PVCs the new labels and annotations, indented for a step.
Takes (dict settings installed).
*/}}
{{- define "redisha.claimEdits" }}
{{- $claim := .settings.storage.claim }}
{{- $template := first (.installed.spec.volumeClaimTemplates | default list) }}
{{- if and $claim $template }}
  {{- $wantedByField := dict "labels" $claim.labels "annotations" (include "redisha.claimAnnotations" $claim | fromYaml) }}
  {{- range $field, $verb := dict "labels" "label" "annotations" "annotate" }}
    {{- $old := get $template.metadata $field | default dict }}
    {{- $wanted := get $wantedByField $field | default dict }}
    {{- $edits := list }}
    {{- range $key, $value := $wanted }}
      {{- if not (and (hasKey $old $key) (eq (get $old $key) $value)) }}{{ $edits = append $edits (print $key "=" $value) }}{{ end }}
    {{- end }}
    {{- range $key, $_ := $old }}
      {{- if not (hasKey $wanted $key) }}{{ $edits = append $edits (print $key "-") }}{{ end }}
    {{- end }}
    {{- if $edits }}
     kubectl -n {{ $.settings.namespace }} {{ $verb }} pvc -l cdk8s-redis-ha/release={{ $.settings.name }},app.kubernetes.io/component=database --overwrite --
      {{- range $edits }} {{ replace "'" `'\''` . | squote }}{{ end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The argument of --set that confirms this upgrade. Takes the chart's context. */}}
{{- define "redisha.confirmation" }}
{{- if not .Chart.IsRoot }}{{ .Chart.Name }}.{{ end }}confirmRevision={{ .Release.Revision }}
{{- end }}

{{/* Whether this Helm release owns an object. Takes (dict root object). */}}
{{- define "redisha.owns" }}
{{- if eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .object) .root.Release.Name }}true{{ end }}
{{- end }}
