{{/* `services` has the Services for clients that exist. `policy` is empty if it is disabled. */}}
{{- define "redisha.resolve.network" }}
{{- $s := .s }}
{{- $services := deepCopy (.v.services | default dict) }}
{{- range $name, $_ := omit $services "client" }}
  {{- if not $s.hasMasterService }}
    {{- include "redisha.refuse" (list (print "services." $name) "" "the release has no such Service" "set proxy: {}, or leave it out") }}
  {{- end }}
{{- end }}
{{- range list "client" (and $s.hasMasterService "master") (and $s.proxy "replicas") | compact }}
  {{- $_ := set $services . (get $services . | default dict) }}
{{- end }}
{{- range $name, $service := $services }}
  {{- include "redisha.checkService" (list $s (print "services." $name) $service) }}
{{- end }}
{{- with and $s.hasReplicas $services.client.nodePort }}
  {{- include "redisha.refuse" (list "services.client.nodePort" . "the Service has 2 ports, which cannot share one node port" "leave it out, or set it in services.master") }}
{{- end }}
{{- with ($services.master).name }}
  {{- $taken := $s.memberNames }}
  {{- range list "" "-headless" "-metrics" "-replicas" "-proxy-metrics" }}{{ $taken = append $taken (print $s.name .) }}{{ end }}
  {{- if has . $taken }}
    {{- include "redisha.refuse" (list "services.master.name" . "the release uses this name for another Service" "choose another, or give the release another name") }}
  {{- end }}
{{- end }}
{{- range $role, $service := omit $services "client" }}
  {{- $_ := set $service "name" ($service.name | default (print $s.name "-" $role)) }}
{{- end }}

{{- $given := .v.networkPolicy | default dict }}
{{- if and (hasKey $given "allowMetricsFrom") (not $s.metrics.exporters) (not $s.proxy) }}
  {{- include "redisha.refuse" (list "networkPolicy.allowMetricsFrom" "" "metrics are disabled, so there is nothing to scrape" "enable metrics, or leave it out") }}
{{- end }}
{{- $policy := dict }}
{{- if dig "enabled" true $given }}
  {{- $prometheus := dict "choice" "podsAnywhere" "labels" (dict "app.kubernetes.io/name" "prometheus") }}
  {{- range $field, $default := dict "allowFrom" (dict "choice" "pods") "allowMetricsFrom" $prometheus }}
    {{- $peers := list }}
    {{- range $index, $peer := dig $field (list $default) $given }}
      {{- $peers = append $peers (include "redisha.peer" (list (printf "networkPolicy.%s[%d]" $field $index) $.types $peer) | fromYaml) }}
    {{- end }}
    {{- $_ := set $policy $field $peers }}
  {{- end }}
{{- end }}
{{- include "redisha.add" (list $s (dict "services" $services "policy" $policy)) }}
{{- end }}

{{/* Takes (list settings path service). */}}
{{- define "redisha.checkService" }}
{{- $s := first . }}
{{- $path := index . 1 }}
{{- $service := last . }}
{{- $type := $service.type | default "ClusterIP" }}
{{- range $field, $value := omit $service "name" "type" "labels" "annotations" }}
  {{- if not (or (eq $type "LoadBalancer") (and (eq $type "NodePort") (has $field (list "externalTrafficPolicy" "nodePort")))) }}
    {{- include "redisha.refuse" (list (print $path "." $field) $value (print "Kubernetes rejects this setting on a Service of type " $type) "set the type, or leave it out") }}
  {{- end }}
{{- end }}
{{- range $service.loadBalancerSourceRanges }}
  {{- include "redisha.checkRange" (list (print $path ".loadBalancerSourceRanges") .) }}
{{- end }}
{{- if not (or (eq $type "ClusterIP") $service.loadBalancerSourceRanges $s.auth.secret $s.tls.requiresClients) }}
  {{- include "redisha.warn" (list $s (printf "%s: the release has no password, so anyone who reaches this %s Service can read and delete all data; set a password in auth" $path $type)) }}
{{- end }}
{{- end }}

{{/* A peer as a NetworkPolicy has it. Takes (list path types peer). */}}
{{- define "redisha.peer" }}
{{- $path := first . }}
{{- with last . }}
{{- if eq .choice "addresses" }}
  {{- include "redisha.checkRange" (list $path .cidr) }}
  {{- dict "ipBlock" (pick . "cidr") | toYaml }}
{{- else }}
  {{- $peer := omit . "choice" }}
  {{- if ne .choice "of" }}
    {{- $peer = dict "podSelector" (hasKey . "labels" | ternary (dict "matchLabels" .labels) dict) }}
    {{- if eq .choice "podsAnywhere" }}{{ $_ := set $peer "namespaceSelector" dict }}{{ end }}
    {{- if eq .choice "podsInNamespaces" }}{{ $_ := set $peer "namespaceSelector" (dict "matchLabels" .namespaceLabels) }}{{ end }}
    {{- with .namespace }}{{ $_ := set $peer "namespaceSelector" (dict "matchLabels" (dict "kubernetes.io/metadata.name" .)) }}{{ end }}
  {{- else if not $peer }}
    {{- include "redisha.refuse" (list $path "" "selects no pods" "add a podSelector or a namespaceSelector") }}
  {{- end }}
  {{- range $field, $selector := $peer }}
    {{- include "redisha.checkFormat" (dict "types" (index $ 1) "format" "labelSelector" "path" (print $path ".of." $field) "value" $selector) }}
    {{- include "redisha.checkSelector" (list $path $selector) }}
  {{- end }}
  {{- toYaml $peer }}
{{- end }}
{{- end }}
{{- end }}

{{/* A NetworkPolicy's peer in words. Takes (list namespace peer). */}}
{{- define "redisha.describePeer" }}
{{- $peer := last . }}
{{- $where := print "the namespace " (first .) }}
{{- $name := dig "namespaceSelector" "matchLabels" "kubernetes.io/metadata.name" "" $peer }}
{{- $byNameAlone := dict "matchLabels" (dict "kubernetes.io/metadata.name" $name) }}
{{- if deepEqual $peer.namespaceSelector $byNameAlone }}
  {{- $where = print "the namespace " $name }}
{{- else if $peer.namespaceSelector }}
  {{- $where = print "namespaces with " (toJson $peer.namespaceSelector) }}
{{- else if hasKey $peer "namespaceSelector" }}
  {{- $where = "any namespace" }}
{{- end }}
{{- if $peer.ipBlock -}}
The addresses {{ $peer.ipBlock.cidr }}
{{- else -}}
All pods{{ with $peer.podSelector }} with {{ toJson . }}{{ end }} in {{ $where }}
{{- end }}
{{- end }}

{{/* Takes (list path selector). */}}
{{- define "redisha.checkSelector" }}
{{- $path := first . }}
{{- $selector := last . }}
{{- if and $selector (not (values $selector | compact)) }}
  {{- include "redisha.refuse" (list $path $selector "an empty selector matches everything" "add a label; to allow all, leave the labels out") }}
{{- end }}
{{- range $selector.matchExpressions }}
  {{- $operators := empty .values | ternary (list "Exists" "DoesNotExist") (list "In" "NotIn") }}
  {{- if not (has .operator $operators) }}
    {{- include "redisha.refuse" (list $path . "Kubernetes would reject this selector" "use In or NotIn with values, or Exists or DoesNotExist without") }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Refuses all but the first address of an IPv4 range. Takes (list path cidr). */}}
{{- define "redisha.checkRange" }}
{{- if contains ":" (last .) }}
  {{- include "redisha.refuse" (list (first .) (last .) "the chart takes only IPv4" "for IPv6, install these values as a release file, with `cdk8s-redis-ha apply`") }}
{{- end }}
{{- $numbers := regexFindAll `\d+` (last .) -1 }}
{{- $bits := "" }}
{{- range initial $numbers }}{{ $bits = printf "%s%08b" $bits (atoi .) }}{{ end }}
{{- if contains "1" (substr (last $numbers | atoi) 32 $bits) }}
  {{- include "redisha.refuse" (list (first .) (last .) "the address has bits set beyond the prefix length" "write the first address of the range") }}
{{- end }}
{{- end }}
