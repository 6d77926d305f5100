{{/* `exporters` is empty without metrics. An optional object is empty if it is off. */}}
{{- define "redisha.resolve.metrics" }}
{{- $given := .values.metrics | default dict }}
{{- $metrics := dict "tls" (and (not (empty .settings.tls)) (dig "tls" true $given)) "exporters" list }}
{{- $metrics = merge $metrics (pick $given "serviceAnnotations") }}
{{- range $name := list "serviceMonitor" "alerts" "dashboard" }}
  {{- if include "redisha.isOn" (get $given $name) }}
    {{- $_ := set $metrics $name (merge (dict "enabled" true) (get $given $name)) }}
  {{- end }}
{{- end }}
{{- $needsSentinel := and .settings.hasReplicas (not (empty (or $metrics.alerts $metrics.dashboard))) }}
{{- $hasSentinel := dig "sentinel" $needsSentinel $given }}
{{- $port := $given.port | default 9121 }}
{{- $sentinelPort := $given.sentinelPort | default 9122 }}
{{- $ports := concat .settings.ports (list $port) (ternary (list $sentinelPort) list $hasSentinel) | toStrings }}
{{- $timeout := ($metrics.serviceMonitor).scrapeTimeout }}
{{- $timeoutMs := include "redisha.milliseconds" $timeout | int64 }}
{{- $interval := ($metrics.serviceMonitor).interval | default (gt $timeoutMs 30000 | ternary $timeout "30s") }}
{{- $intervalMs := include "redisha.milliseconds" $interval | int64 }}
{{- $_ := set $metrics "scrapeTimeout" ($timeout | default (lt $intervalMs 10000 | ternary $interval "10s")) }}
{{- $scrape := include "redisha.milliseconds" (($metrics.alerts).scrapeInterval | default $interval) | int64 }}

{{- if and $given.tls (not .settings.tls) }}
  {{- include "redisha.refuse" (dict
    "path" "metrics.tls"
    "got" true
    "reason" "the release has no certificate"
    "fix" "leave it out, or turn on TLS"
  ) }}
{{- else if and $needsSentinel (not $hasSentinel) }}
  {{- include "redisha.refuse" (dict
    "path" "metrics.sentinel"
    "got" false
    "reason" "alerts and the dashboard need Sentinel metrics"
    "fix" "leave it out"
  ) }}
{{- else if and $given.sentinelPort (not $hasSentinel) }}
  {{- include "redisha.refuse" (dict
    "path" "metrics.sentinelPort"
    "got" $sentinelPort
    "reason" "there is no Sentinel exporter"
    "fix" "set metrics.sentinel: true, or leave it out"
  ) }}
{{- else if ne (len $ports) (len (uniq $ports)) }}
  {{- include "redisha.refuse" (dict
    "path" "metrics.port"
    "got" $ports
    "reason" "two containers of a pod would listen on one port"
    "fix" "use another port"
  ) }}
{{- else if gt $timeoutMs $intervalMs }}
  {{- include "redisha.refuse" (dict
    "path" "metrics.serviceMonitor.scrapeTimeout"
    "got" $timeout
    "reason" (printf "longer than the interval of %s, which Prometheus does not accept" $interval)
    "fix" "lower it, or raise the interval"
  ) }}
{{- else if and $metrics.alerts (gt $scrape 120000) }}
  {{- include "redisha.refuse" (dict
    "path" "metrics.alerts"
    "reason" "the scrape interval is above 2m, so Prometheus could treat samples as stale"
    "fix" "use 30s"
  ) }}
{{- end }}

{{- if dig "enabled" true $given }}
  {{- $exporter := dict "name" "exporter" "endpoint" "http-metrics" "port" $port "serverPort" 6379 }}
  {{- $exporters := list (merge $exporter (pick $given "env" "volumeMounts")) }}
  {{- if $hasSentinel }}
    {{- $exporters = append $exporters (dict "name" "sentinel-exporter" "endpoint" "http-sentinel" "port" $sentinelPort "serverPort" 26379) }}
  {{- end }}
  {{- $_ := set $metrics "exporters" $exporters }}
{{- else if hasKey (.values.resources | default dict) "exporter" }}
  {{- include "redisha.refuse" (dict
    "path" "resources.exporter"
    "reason" "metrics are disabled, so there is no exporter"
    "fix" "enable metrics, or leave it out"
  ) }}
{{- end }}
{{- $metrics = mergeOverwrite $metrics (dict "interval" $interval "scrapeSeconds" (div (add $scrape 999) 1000) "defaultRunbooks" .facts.runbooks) }}
{{- dict "metrics" $metrics | toJson }}
{{- end }}

{{/* The link of an alert. Takes (dict settings alert). */}}
{{- define "redisha.runbook" }}
{{- $metrics := .settings.metrics }}
{{- $default := replace "{anchor}" (lower .alert) $metrics.defaultRunbooks }}
{{- dig "runbooks" $default $metrics.alerts | replace "{alert}" .alert | include "redisha.escapeTemplate" }}
{{- end }}

{{/* Keeps a text as it is in a label or an annotation, which Prometheus expands as a template. */}}
{{- define "redisha.escapeTemplate" }}
{{- replace "{{" `{{ "{{" }}` . }}
{{- end }}

{{/* `proxy` is empty without a proxy. */}}
{{- define "redisha.resolve.proxy" }}
{{- $s := .settings }}
{{- $proxy := dict }}
{{- if include "redisha.isOn" .values.proxy }}
  {{- $given := .values.proxy }}
  {{- $replicas := $given.replicas | default 2 | int }}
  {{- $originates := eq ($given.tls | default "") "originate" }}
  {{- $resources := include "redisha.resources" (dict "path" "proxy.resources" "given" $given.resources "defaults" .facts.resources.proxy) | fromYaml }}
  {{- $available := sub (include "redisha.bytes" $resources.limits.memory) .facts.proxy.baseBytes }}
  {{- $connections := div $available (mul .facts.proxy.connectionBytes (ternary 4 2 $originates)) | min .facts.proxy.maxConnections }}

  {{- if and $originates (not $s.tls) }}
    {{- include "redisha.refuse" (dict
      "path" "proxy.tls"
      "got" $given.tls
      "reason" "the members accept only plaintext"
      "fix" "leave it out, or turn on TLS"
    ) }}
  {{- else if and $originates $s.tls.requiresClients (not $s.auth.secret) }}
    {{- include "redisha.refuse" (dict
      "path" "proxy.tls"
      "got" $given.tls
      "reason" "client certificates are the only authentication, and the proxy would present one for any client"
      "fix" "leave it out, or set a password in auth"
    ) }}
  {{- else if and $s.tls.asksClients (not $s.metrics.tls) }}
    {{- include "redisha.refuse" (dict
      "path" "metrics.tls"
      "got" false
      "reason" "the proxy would keep presenting its old client certificate after a renewal"
      "fix" "leave it out"
    ) }}
  {{- else if lt $connections 10 }}
    {{- include "redisha.refuse" (dict
      "path" "proxy.resources.memoryLimit"
      "got" $resources.limits.memory
      "reason" "too little memory for ten connections"
      "fix" "use 128Mi"
    ) }}
  {{- else if eq (($given.placement).antiAffinity | default "") "required" }}
    {{- include "redisha.refuse" (dict
      "path" "proxy.placement.antiAffinity"
      "got" "required"
      "reason" "a rollout starts all new proxies before the old ones stop, and would wait forever for free nodes"
      "fix" "leave it out"
    ) }}
  {{- end }}

  {{- $placement := include "redisha.placement" (dict
    "path" "proxy.placement"
    "given" $given.placement
    "selector" $s.selectors.proxy
    "size" $replicas
    "antiAffinity" "preferred"
    "matchLabelKeys" (list "pod-template-hash")
  ) | fromYaml }}
  {{- $keepalive := get $s.directives "tcp-keepalive" | default .facts.proxy.keepaliveSeconds | int }}
  {{- $proxy = dict "replicas" $replicas "keepalive" $keepalive "originatesTls" $originates "resources" $resources "maxConnections" $connections "placement" $placement }}
{{- end }}
{{- dict "proxy" $proxy | toJson }}
{{- end }}

{{/* `backup` is empty without backups. */}}
{{- define "redisha.resolve.backup" }}
{{- $backup := deepCopy (.values.backup | default dict) }}
{{- with $backup.to }}
  {{- if regexMatch (printf `^data-%s-\d+$` $.settings.name) (.claim | default "") }}
    {{- include "redisha.refuse" (dict
      "path" "backup.to.volume"
      "got" .claim
      "reason" "this is a member's PVC, so the backups would be deleted with the data"
      "fix" "create a separate PVC"
    ) }}
  {{- else if and .bucket (not .secret) (not $.settings.pod.serviceAccountName) }}
    {{- include "redisha.refuse" (dict
      "path" "backup.to.s3"
      "reason" "the store has no Secret with access keys, so it needs a ServiceAccount identity"
      "fix" "set its secret, or pod.serviceAccountName"
    ) }}
  {{- else if and .provider (not .endpoint) }}
    {{- include "redisha.refuse" (dict
      "path" "backup.to.s3.provider"
      "got" .provider
      "reason" "without an endpoint, the store is Amazon S3"
      "fix" "set endpoint, or leave provider out"
    ) }}
  {{- else if and (has .provider (list "AWS" "Intercolo" "Zata")) (hasPrefix "http://" (.endpoint | default "")) }}
    {{- include "redisha.refuse" (dict
      "path" "backup.to.s3.provider"
      "got" .provider
      "reason" "with this provider, rclone can upload only over TLS"
      "fix" "use https://, or leave provider out"
    ) }}
  {{- else if and .forceVirtualHostedStyle (or (contains "." .bucket) (regexMatch `^https?://(\[|[\d.:]+$)` (.endpoint | default ""))) }}
    {{- include "redisha.refuse" (dict
      "path" "backup.to.s3.forceVirtualHostedStyle"
      "reason" "the bucket and the endpoint do not make a host name that rclone would use"
      "fix" "use a bucket name without dots and an endpoint that is not an IP address, or leave forceVirtualHostedStyle out"
    ) }}
  {{- end }}
  {{- if not .endpoint }}
    {{- $_ := set . "provider" "AWS" }}
  {{- else if not .provider }}
    {{- $isGoogle := regexMatch `(?i)^https?://storage\.googleapis\.com(:\d+)?$` .endpoint }}
    {{- $_ := set . "provider" (ternary "GCS" "Other" $isGoogle) }}
  {{- end }}
  {{- include "redisha.checkBackupModules" $.settings }}
  {{- $_ := set $backup "retention" ($backup.retention | default $.facts.backupRetention) }}
  {{- $_ := set $backup "deadlineSeconds" (add 1800 (mul 120 (div $.settings.memory.limit 1073741824))) }}
{{- end }}
{{- dict "backup" $backup | toJson }}
{{- end }}
