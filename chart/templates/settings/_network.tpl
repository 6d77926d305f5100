{{/*
`services` has the Services for clients that exist. `policy` is empty if it is disabled.
`clientRedisPort` is whether the Service <name> has port 6379.
*/}}
{{- define "redisha.resolve.network" }}
{{- $warnings := list }}
{{- $s := .settings }}
{{- $services := deepCopy (.values.services | default dict) }}
{{- $inheritsRedisPort := false }}
{{- if and $s.hasReplicas (not (hasKey $services "clientRedisPort")) }}
  {{- $inheritsRedisPort = include "redisha.inheritsRedisPort" (dict "root" .root "settings" $s) | empty | not }}
{{- end }}
{{- $clientRedisPort := dig "clientRedisPort" (or $inheritsRedisPort (not $s.hasReplicas)) $services }}
{{- if not (or $clientRedisPort $s.hasReplicas) }}
  {{- include "redisha.refuse" (dict
    "path" "services.clientRedisPort"
    "got" false
    "reason" "one server has no Sentinel, so the Service would have no port"
    "fix" "leave it out"
  ) }}
{{- end }}
{{- $services = omit $services "clientRedisPort" }}
{{- range $name, $_ := omit $services "client" }}
  {{- if not $s.hasMasterService }}
    {{- include "redisha.refuse" (dict
      "path" (print "services." $name)
      "reason" "the release has no such Service"
      "fix" "set proxy: {}, or leave it out"
    ) }}
  {{- end }}
{{- end }}
{{- range list "client" (and $s.hasMasterService "master") (and $s.proxy "replicas") | compact }}
  {{- $_ := set $services . (get $services . | default dict) }}
{{- end }}
{{- range $name, $service := $services }}
  {{- $found := include "redisha.validateService" (dict "settings" $s "path" (print "services." $name) "service" $service) }}
  {{- $warnings = concat $warnings (splitList "\n" $found | compact) }}
{{- end }}
{{- with and $s.hasReplicas $clientRedisPort $services.client.nodePort }}
  {{- include "redisha.refuse" (dict
    "path" "services.client.nodePort"
    "got" .
    "reason" "the Service has 2 ports, which cannot share one node port"
    "fix" "leave it out, or set it in services.master"
  ) }}
{{- end }}
{{- with ($services.master).name }}
  {{- $taken := $s.memberNames }}
  {{- range list "" "-headless" "-metrics" "-replicas" "-proxy-metrics" }}{{ $taken = append $taken (print $s.name .) }}{{ end }}
  {{- if has . $taken }}
    {{- include "redisha.refuse" (dict
      "path" "services.master.name"
      "got" .
      "reason" "the release uses this name for another Service"
      "fix" "choose another, or give the release another name"
    ) }}
  {{- end }}
{{- end }}
{{- range $role, $service := omit $services "client" }}
  {{- $_ := set $service "name" ($service.name | default (print $s.name "-" $role)) }}
{{- end }}

{{- $given := .values.networkPolicy | default dict }}
{{- if and (hasKey $given "allowMetricsFrom") (not $s.metrics.exporters) (not $s.proxy) }}
  {{- include "redisha.refuse" (dict
    "path" "networkPolicy.allowMetricsFrom"
    "reason" "metrics are disabled, so there is nothing to scrape"
    "fix" "enable metrics, or leave it out"
  ) }}
{{- end }}
{{- $policy := dict }}
{{- if dig "enabled" true $given }}
  {{- $labels := dict "app.kubernetes.io/name" "prometheus" }}
  {{- $scrapers := list (dict "choice" "pods" "labels" $labels) }}
  {{- range list "monitoring" ($s.metrics.serviceMonitor).namespace | compact | uniq }}
    {{- $scrapers = append $scrapers (dict "choice" "podsIn" "namespace" . "labels" $labels) }}
  {{- end }}
  {{- range $field, $default := dict "allowFrom" (list (dict "choice" "pods")) "allowMetricsFrom" $scrapers }}
    {{- $peers := list }}
    {{- range $index, $peer := dig $field $default $given }}
      {{- $peers = append $peers (include "redisha.peer" (dict "path" (printf "networkPolicy.%s[%d]" $field $index) "types" $.types "peer" $peer) | fromYaml) }}
    {{- end }}
    {{- $_ := set $policy $field $peers }}
  {{- end }}
{{- end }}
{{- range $index, $cidr := $given.podNetwork }}
  {{- include "redisha.checkRange" (dict "path" (printf "networkPolicy.podNetwork[%d]" $index) "cidr" $cidr) }}
{{- end }}
{{- $podNetwork := dig "podNetwork" .facts.privateRanges $given }}
{{- dict
  "services" $services
  "clientRedisPort" $clientRedisPort
  "inheritsRedisPort" $inheritsRedisPort
  "policy" $policy
  "podNetwork" $podNetwork
  "warnings" $warnings
| toJson }}
{{- end }}

{{/* Returns its warnings. Takes (dict settings path service). */}}
{{- define "redisha.validateService" }}
{{- $s := .settings }}
{{- $type := .service.type | default "ClusterIP" }}
{{- range $field, $value := omit .service "name" "type" "labels" "annotations" "trafficDistribution" }}
  {{- if not (or (eq $type "LoadBalancer") (and (eq $type "NodePort") (has $field (list "externalTrafficPolicy" "nodePort")))) }}
    {{- include "redisha.refuse" (dict
      "path" (print $.path "." $field)
      "got" $value
      "reason" (print "Kubernetes rejects this setting on a Service of type " $type)
      "fix" "set the type, or leave it out"
    ) }}
  {{- end }}
{{- end }}
{{- range .service.loadBalancerSourceRanges }}
  {{- include "redisha.checkRange" (dict "path" (print $.path ".loadBalancerSourceRanges") "cidr" .) }}
{{- end }}
{{- if not (or (eq $type "ClusterIP") .service.loadBalancerSourceRanges $s.auth.secret $s.tls.requiresClients) }}
  {{- printf "%s: the release has no password, so anyone who reaches this %s Service can read and delete all data; set a password in auth" .path $type | println }}
{{- end }}
{{- end }}

{{/* A peer as a NetworkPolicy has it. Takes (dict path types peer). */}}
{{- define "redisha.peer" }}
{{- with .peer }}
{{- if eq .choice "addresses" }}
  {{- include "redisha.checkRange" (dict "path" $.path "cidr" .cidr) }}
  {{- dict "ipBlock" (pick . "cidr") | toYaml }}
{{- else }}
  {{- $peer := omit . "choice" }}
  {{- if ne .choice "of" }}
    {{- $peer = dict "podSelector" (hasKey . "labels" | ternary (dict "matchLabels" .labels) dict) }}
    {{- if eq .choice "podsAnywhere" }}{{ $_ := set $peer "namespaceSelector" dict }}{{ end }}
    {{- if eq .choice "podsInNamespaces" }}{{ $_ := set $peer "namespaceSelector" (dict "matchLabels" .namespaceLabels) }}{{ end }}
    {{- with .namespace }}{{ $_ := set $peer "namespaceSelector" (dict "matchLabels" (dict "kubernetes.io/metadata.name" .)) }}{{ end }}
  {{- else if not $peer }}
    {{- include "redisha.refuse" (dict
      "path" $.path
      "reason" "selects no pods"
      "fix" "add a podSelector or a namespaceSelector"
    ) }}
  {{- end }}
  {{- range $field, $selector := $peer }}
    {{- include "redisha.checkFormat" (dict "types" $.types "format" "labelSelector" "path" (print $.path ".of." $field) "value" $selector) }}
    {{- include "redisha.checkSelector" (dict "path" $.path "selector" $selector) }}
  {{- end }}
  {{- toYaml $peer }}
{{- end }}
{{- end }}
{{- end }}

{{/* A NetworkPolicy's peer in words. Takes (dict namespace peer). */}}
{{- define "redisha.describePeer" }}
{{- $where := print "the namespace " .namespace }}
{{- $name := dig "namespaceSelector" "matchLabels" "kubernetes.io/metadata.name" "" .peer }}
{{- $byNameAlone := dict "matchLabels" (dict "kubernetes.io/metadata.name" $name) }}
{{- if deepEqual .peer.namespaceSelector $byNameAlone }}
  {{- $where = print "the namespace " $name }}
{{- else if .peer.namespaceSelector }}
  {{- $where = print "namespaces with " (toJson .peer.namespaceSelector) }}
{{- else if hasKey .peer "namespaceSelector" }}
  {{- $where = "any namespace" }}
{{- end }}
{{- if .peer.ipBlock -}}
The addresses {{ .peer.ipBlock.cidr }}
{{- else -}}
All pods{{ with .peer.podSelector }} with {{ toJson . }}{{ end }} in {{ $where }}
{{- end }}
{{- end }}

{{/* Takes (dict path selector). */}}
{{- define "redisha.checkSelector" }}
{{- if and .selector (not (values .selector | compact)) }}
  {{- include "redisha.refuse" (dict
    "path" .path
    "got" .selector
    "reason" "an empty selector matches everything"
    "fix" "add a label; to allow all, leave the labels out"
  ) }}
{{- end }}
{{- range .selector.matchExpressions }}
  {{- $operators := empty .values | ternary (list "Exists" "DoesNotExist") (list "In" "NotIn") }}
  {{- if not (has .operator $operators) }}
    {{- include "redisha.refuse" (dict
      "path" $.path
      "got" .
      "reason" "Kubernetes would reject this selector"
      "fix" "use In or NotIn with values, or Exists or DoesNotExist without"
    ) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The bits of an IP address, or of the part of one on either side of `::`. Takes that text. */}}
{{- define "redisha.bits" }}
{{- range splitList ":" . | compact }}
  {{- if contains "." . }}
    {{- range splitList "." . }}{{ printf "%08b" (atoi .) }}{{ end }}
  {{- else }}
    {{- printf "%016b" (print "0x" . | int) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Refuses all but the first address of a range, and IPv4-mapped ones. Takes (dict path cidr). */}}
{{- define "redisha.checkRange" }}
{{- $parts := splitList "/" .cidr }}
{{- $sides := first $parts | splitList "::" }}
{{- $bits := include "redisha.bits" (first $sides) }}
{{- range rest $sides }}
  {{- $end := include "redisha.bits" . }}
  {{- $bits = print $bits (repeat (sub 128 (print $bits $end | len) | int) "0") $end }}
{{- end }}
{{- $reason := "" }}
{{- if regexMatch "^0{80}1{16}" $bits }}
  {{- $reason = "the address is IPv4-mapped" }}
{{- else if contains "1" (substr (last $parts | atoi) (len $bits) $bits) }}
  {{- $reason = "the address has bits set beyond the prefix length" }}
{{- end }}
{{- if $reason }}
  {{- include "redisha.refuse" (dict
    "path" .path
    "got" .cidr
    "reason" $reason
    "fix" "write the first IPv4 or IPv6 address of the range"
  ) }}
{{- end }}
{{- end }}
