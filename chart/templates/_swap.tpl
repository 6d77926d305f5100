{{/* A swap is an upgrade in which this chart takes the place of another Redis or Valkey chart. */}}

{{/*
The StatefulSets and Deployments of the servers that this upgrade replaces, as a JSON array. It is
empty unless the upgrade is a swap. Takes the chart's context.

A subchart can't see which other subcharts stay. It replaces those whose alias or names it takes.
*/}}
{{- define "redisha.findOldServers" }}
{{- $s := .settings }}
{{- $isInstalled := include "redisha.isOurs" (lookup "apps/v1" "StatefulSet" $s.namespace $s.name) }}
{{- $names := include "redisha.serviceRoles" $s | fromJson }}
{{- $found := list }}
{{- range $kind := list "StatefulSet" "Deployment" }}
  {{- range (lookup "apps/v1" $kind $s.namespace "").items }}
    {{- $isOther := and (include "redisha.owns" (dict "root" $ "object" .)) (not (include "redisha.isOurs" .)) }}
    {{- $isLeftOver := or .metadata.deletionTimestamp (and $isInstalled (include "redisha.isKept" .)) }}
    {{- if and $isOther (not $isLeftOver) (include "redisha.findServerContainer" .) }}
      {{- $hasName := or (hasKey $names .metadata.name) (hasKey $names (.spec.serviceName | default "")) }}
      {{- $hasAlias := eq (include "redisha.chartOf" .) $.Chart.Name }}
      {{- /* One that outlived our install under another name is a subchart of another subchart. */}}
      {{- $isNested := and $isInstalled (ne (dig "labels" "app.kubernetes.io/name" $.Chart.Name .metadata) $.Chart.Name) }}
      {{- if or $.Chart.IsRoot $hasName (and $hasAlias (not $isNested)) }}
        {{- $found = append $found . }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- toJson $found }}
{{- end }}

{{/* Whether this chart or the library made an object. */}}
{{- define "redisha.isOurs" }}
{{- dig "metadata" "labels" "cdk8s-redis-ha/release" "" . }}
{{- end }}

{{/* Whether Helm leaves an object in place when it is no longer rendered. */}}
{{- define "redisha.isKept" }}
{{- if eq (dig "metadata" "annotations" "helm.sh/resource-policy" "" .) "keep" }}true{{ end }}
{{- end }}

{{/* The name or alias of the chart that made an object. */}}
{{- define "redisha.chartOf" }}
{{- $labels := dig "metadata" "labels" dict . }}
{{- regexReplaceAll `-v?\d+\.\d.*` (or (get $labels "helm.sh/chart") (get $labels "chart")) "" }}
{{- end }}

{{/* A workload's container that runs Redis or Valkey, as JSON, or nothing. */}}
{{- define "redisha.findServerContainer" }}
{{- $found := list }}
{{- range .spec.template.spec.containers }}
  {{- $listens := false }}
  {{- range .ports }}{{ $listens = or $listens (eq (int .containerPort) 6379) }}{{ end }}
  {{- if or (has .name (list "redis" "valkey")) (and $listens (regexMatch "redis|valkey" (base .image))) }}
    {{- $found = append $found . }}
  {{- end }}
{{- end }}
{{- with $found }}{{ first . | toJson }}{{ end }}
{{- end }}

{{/* The role of each of the release's Services by its name, as JSON. Takes the settings. */}}
{{- define "redisha.serviceRoles" }}
{{- $roles := dict (print .name "-headless") "headless" }}
{{- range $role, $service := .services }}
  {{- $_ := set $roles ($service.name | default $.name) $role }}
{{- end }}
{{- toJson $roles }}
{{- end }}

{{/*
Whether the Service <name> keeps port 6379 beside Sentinel's although the values do not ask for it,
because the old chart's Service had both. An annotation tells later upgrades. Takes (dict root settings).
*/}}
{{- define "redisha.inheritsRedisPort" }}
{{- $service := lookup "v1" "Service" .settings.namespace .settings.name }}
{{- $ports := include "redisha.servicePorts" $service | splitList " " }}
{{- $isOld := and (include "redisha.owns" (dict "root" .root "object" $service)) (not (include "redisha.isOurs" $service)) }}
{{- $hasInherited := dig "metadata" "annotations" "cdk8s-redis-ha/inherited-redis-port" "" $service }}
{{- if or $hasInherited (and $isOld (has "6379" $ports) (has "26379" $ports)) }}true{{ end }}
{{- end }}

{{/* The ports of a Service, with spaces between them. */}}
{{- define "redisha.servicePorts" }}
{{- range dig "spec" "ports" list . }}{{ int .port }} {{ end }}
{{- end }}

{{/*
Refuses a swap that would strand the clients or the data. Takes the chart's context.
Each redisha.swap.* takes (dict root settings servers), and prints its objections, one in each line.
*/}}
{{- define "redisha.checkSwap" }}
{{- with $servers := include "redisha.findOldServers" . | fromJsonArray }}
  {{- $call := dict "root" $ "settings" $.settings "servers" $servers }}
  {{- $reasons := list }}
  {{- range list "services" "masterName" "password" "data" "nodes" }}
    {{- $reasons = concat $reasons (include (print "redisha.swap." .) $call | splitList "\n" | compact) }}
  {{- end }}
  {{- if and $reasons (ne (int $.Values.confirmRevision) $.Release.Revision) }}
    {{- $problem := printf "Nothing was changed. This upgrade would replace %s, and:" (first $servers).metadata.name }}
    {{- fail (printf "\n%s\n\n* %s\n\nTo accept all of this, add --set %s" $problem (join "\n* " $reasons) (include "redisha.confirmation" $)) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The `name` that keeps the names of an old workload's chart, or nothing. */}}
{{- define "redisha.suggestName" }}
{{- $prefix := .spec.serviceName | toString | regexFind `.*-headless$` | trimSuffix "-headless" }}
{{- /* Our StatefulSet would have that name, and can't take over another chart's. */}}
{{- if ne $prefix .metadata.name }}{{ $prefix }}{{ end }}
{{- end }}

{{- define "redisha.swap.services" }}
{{- $s := .settings }}
{{- $roles := include "redisha.serviceRoles" $s | fromJson }}
{{- $chart := include "redisha.chartOf" (first .servers) }}
{{- $prefix := include "redisha.suggestName" (first .servers) }}
{{- range (lookup "v1" "Service" $s.namespace "").items }}
  {{- $name := .metadata.name }}
  {{- $isOld := and (include "redisha.owns" (dict "root" $.root "object" .)) (not (include "redisha.isOurs" .)) (eq (include "redisha.chartOf" .) $chart) }}
  {{- $ports := list }}
  {{- range .spec.ports }}
    {{- if or (has (int .port) (list 6379 26379)) (regexMatch `^tcp-(redis|sentinel)$` (toString .name)) }}
      {{- $ports = append $ports (int .port) }}
    {{- end }}
  {{- end }}
  {{- /* The old servers find each other through -headless or -announce-N. */}}
  {{- if and $isOld $ports (not (regexMatch `-(headless|announce-\d+)$` $name)) }}
    {{- $role := get $roles $name }}
    {{- $hasSentinel := and $s.hasReplicas (eq $role "client") }}
    {{- $lost := ternary (without $ports 6379 26379) (without $ports 6379) $hasSentinel }}
    {{- if not $role }}
The Service {{ $name }} would be deleted [service]. These values give {{ keys $roles | sortAlpha | join ", " }}. Move its clients, or keep it: name{{ with $prefix }}: {{ . }}{{ end }} sets the prefix, {{ if $s.hasReplicas }}proxy: {} adds -master and -replicas, {{ end }}and services.master.name names the Service for writes.
    {{- else if $lost }}
The Service {{ $name }} would lose the port {{ join ", " $lost }} [port]. Move its clients to 6379{{ if $s.hasReplicas }}, or to 26379 on {{ $s.name }} for Sentinel{{ end }}.
    {{- else if and $hasSentinel (not (has 26379 $ports)) }}
The Service {{ $name }} would {{ if $s.clientRedisPort }}also lead to replicas, which reject writes [read-only]{{ else }}lead only to Sentinel [port]{{ end }}. Set another name, proxy: {} and services.master.name: {{ $name }}.
    {{- else if and $hasSentinel (has 6379 $ports) (not $s.clientRedisPort) }}
The Service {{ $name }} would lose the port 6379 [port]. Move its clients to Sentinel or the proxy, or set services.clientRedisPort: true.
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "redisha.swap.masterName" }}
{{- /* Sentinel's configuration is in a container's command, or in a ConfigMap. */}}
{{- $pod := (first .servers).spec.template.spec }}
{{- $texts := list $pod }}
{{- range $pod.volumes }}
  {{- with .configMap }}{{ $texts = append $texts (lookup "v1" "ConfigMap" $.settings.namespace .name).data }}{{ end }}
{{- end }}
{{- $name := toJson $texts | regexFind `sentinel down-after-milliseconds [\w.-]+` | splitList " " | last }}
{{- if and $name (not .settings.hasReplicas) }}
The clients ask Sentinel for the master, but one member has no Sentinel [sentinel]. Move them to {{ .settings.services.master.name }}, or set members: 3.
{{- else if and $name (ne $name .settings.masterName) }}
Sentinel would call the master {{ .settings.masterName }}, but the clients ask for {{ $name }} [master-name]. Set masterName: {{ $name }}.
{{- end }}
{{- end }}

{{/* Where a workload reads the default user's password: {secret, key} as JSON, or {}. */}}
{{- define "redisha.findOldPassword" }}
{{- $place := dict }}
{{- /* The volumes of Bitnami's charts and of the official Valkey chart, with their default keys. */}}
{{- $keys := dict
  "redis-password" "redis-password"
  "valkey-password" "valkey-password"
  "valkey-auth-secret" "default-password"
  "valkey-users-secret" "default"
}}
{{- range .spec.template.spec.volumes }}
  {{- if and .secret (hasKey $keys .name) }}
    {{- $key := (.secret.items | default list | first).key | default (get $keys .name) }}
    {{- $place = dict "secret" .secret.secretName "key" $key }}
  {{- end }}
{{- end }}
{{- range (include "redisha.findServerContainer" . | fromJson).env }}
  {{- if has .name (list "REDIS_PASSWORD" "VALKEY_PASSWORD" "AUTH") }}
    {{- with (.valueFrom).secretKeyRef }}{{ $place = dict "secret" .name "key" .key }}{{ end }}
  {{- end }}
{{- end }}
{{- toJson $place }}
{{- end }}

{{- define "redisha.swap.password" }}
{{- $s := .settings }}
{{- $new := $s.auth.client }}
{{- with $old := include "redisha.findOldPassword" (first .servers) | fromJson }}
  {{- $secret := lookup "v1" "Secret" $s.namespace $old.secret }}
  {{- $isOfOldChart := and (include "redisha.owns" (dict "root" $.root "object" $secret)) (eq (include "redisha.chartOf" $secret) (include "redisha.chartOf" (first $.servers))) }}
  {{- $isInheritable := and $isOfOldChart (eq $old.secret $s.name) }}
  {{- /* The chart inherits a Secret that has the release's name, unless auth names that Secret. */}}
  {{- $inheriting := dict "fromSecret" (pick $old "key") | toJson }}
  {{- $fix := print "Set auth: " (dict "fromSecret" $old | toJson) }}
  {{- if $isInheritable }}
    {{- $fix = print "Set auth: " $inheriting }}
  {{- else if and $isOfOldChart (eq $old.secret (include "redisha.suggestName" (first $.servers))) }}
    {{- $fix = printf "Set name: %s and auth: %s" $old.secret $inheriting }}
  {{- end }}
  {{- $password := "" }}
  {{- if eq $s.auth.mode "password" }}
    {{- $password = lookup "v1" "Secret" $s.namespace $new.secret | dig "data" $new.key (b64enc $s.password) }}
  {{- end }}
  {{- if or (not $password) (ne $password (dig "data" $old.key "" $secret)) }}
The clients' password, {{ $old.key }} in the Secret {{ $old.secret }}, would stop working [password]. {{ $fix }}.
  {{- else if and $isOfOldChart (eq $new.secret $old.secret) (not $s.auth.isGenerated) (not (include "redisha.isKept" $secret)) }}
Helm would delete the Secret {{ $old.secret }} with the old chart [secret].
    {{- if $isInheritable }} {{ $fix }}.
    {{- else }} Run: kubectl -n {{ $s.namespace }} annotate secret {{ $old.secret }} helm.sh/resource-policy=keep
    {{- end }}
  {{- end }}
{{- else }}
  {{- if $new }}
The clients would need a password, but the old servers read none from a Secret [password]. If they have none, set auth: { none: {} }.
  {{- end }}
{{- end }}
{{- end }}

{{- define "redisha.swap.data" }}
{{- $s := .settings }}
{{- $adopts := kindIs "map" .root.Values.adopt }}
{{- $claims := list }}
{{- range $s.memberNames }}
  {{- if and $s.storage.claim (lookup "v1" "PersistentVolumeClaim" $s.namespace (print "data-" .)) }}
    {{- $claims = append $claims (print "pvc/data-" .) }}
  {{- end }}
{{- end }}
{{- if $claims }}
  {{- $problem := "The PVCs of an earlier attempt would bring back its data [stale-volumes]" }}
  {{- $command := printf "kubectl -n %s delete --ignore-not-found statefulset/%s job/%s-adopt %s" $s.namespace $s.name $s.name (join " " $claims) }}
  {{- $fix := print "if its pods ever ran, their writes are only there. To discard them, roll back whatever Helm has applied, and run: " $command }}
  {{- /* No confirmation helps here: the old data could win over the copy. */}}
  {{- if $adopts }}{{ include "redisha.refuse" (dict "path" "adopt" "reason" $problem "fix" $fix) }}{{ end }}
{{ $problem }}; {{ $fix }}
{{- else if not $adopts }}
The release would start without the old data [empty]. To keep it, see docs/how-to/move-your-data.md: from a Bitnami chart, put adopt: {} in the values file.
{{- end }}
{{- end }}

{{/*
After the fence, one pending member means an outage. A lookup of the nodes would fail the upgrade
for a user who may not list them, so this goes by where the old pods run.
*/}}
{{- define "redisha.swap.nodes" }}
{{- $s := .settings }}
{{- if $s.adopt }}
  {{- $nodes := list }}
  {{- $places := list }}
  {{- range (lookup "v1" "Pod" $s.namespace "").items }}
    {{- if and (has .metadata.name $s.adopt.pods) .spec.nodeName }}
      {{- $nodes = append $nodes .spec.nodeName | uniq }}
      {{- $statefulSet := regexReplaceAll `-\d+$` .metadata.name "" }}
      {{- $places = append $places (list $statefulSet .spec.nodeName) }}
    {{- end }}
  {{- end }}
  {{- /* The scheduler keeps the pods of a StatefulSet apart while it has nodes for that. */}}
  {{- $isCrowded := lt (len (uniq $places)) (len $places) }}
  {{- $isRequired := dig "affinity" "podAntiAffinity" "requiredDuringSchedulingIgnoredDuringExecution" list $s.placement }}
  {{- $isSpread := false }}
  {{- range $s.placement.topologySpreadConstraints }}
    {{- if and (eq .topologyKey "kubernetes.io/hostname") (eq .whenUnsatisfiable "DoNotSchedule") }}{{ $isSpread = true }}{{ end }}
  {{- end }}
  {{- if and $nodes (lt (len $nodes) (int $s.members)) }}
    {{- if $isRequired }}
The {{ $s.members }} members need a node each, but the old pods run on only {{ len $nodes }} [nodes]. Unless the cluster has enough, set placement.antiAffinity: preferred.
    {{- else if and $isSpread $isCrowded }}
The old pods share a node, so the {{ $s.members }} members may have to as well [nodes]. They can't while any node is tainted or cordoned, as a control plane often is. Set placement.antiAffinity: preferred.
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}
