{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .metrics.alerts }}
{{- $values := dict
  "name" .name
  "namespace" .namespace
  "metrics-service" (print .name "-metrics")
  "scrape-seconds" .metrics.scrapeSeconds
  "members" .members
  "groups" 1
  "several-groups" false
  "claims" (and .storage.claim (printf "data-%s-[0-9]+" .name))
  "memory-limit" .memory.limit
  "evicts" (ne .maxmemoryPolicy "noeviction")
  "evicts-any-key" (hasPrefix "allkeys-" .maxmemoryPolicy)
  "password" .auth.secret
  "certificate" .tls.secret
  "cert-manager" .tls.issuerRef
  "replicas" (sub .members 1)
  "failover-seconds" .failover.electionSeconds
  "down-after-seconds" (div (add .failover.downAfter 999) 1000)
  "min-replicas" .failover.minReplicas
  "max-lag-seconds" .failover.maxLagSeconds
  "development" $.Values.development
  "proxy" .proxy
  "proxy-metrics-service" (print .name "-proxy-metrics")
  "master-service" (.services.master).name
}}
{{- $subject := print .namespace "/" .name }}
{{- $labels := dict "namespace" .namespace "release" .name }}
{{- range $key, $value := .metrics.alerts.alertLabels }}
  {{- $_ := set $labels $key (include "redisha.escapeTemplate" $value) }}
{{- end }}
{{- $groups := $.Files.Get "files/alerts.json" | fromJsonArray }}
{{- $overrides := .metrics.alerts.overrides | default dict }}
{{- include "redisha.checkOverrides" (dict "overrides" $overrides "groups" $groups "values" $values) }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .name "component" "database" "own" .metrics.alerts) | nindent 2 }}
spec:
  groups:
    {{- range $group := $groups }}
    {{- $alerts := list }}
    {{- range .alerts }}
      {{- $isOn := dig .name "enabled" true $overrides }}
      {{- if and $isOn (include "redisha.isSelected" (dict "entry" . "values" $values)) }}{{ $alerts = append $alerts . }}{{ end }}
    {{- end }}
    {{- if $alerts }}
    - name: {{ $subject }} {{ $group.name }}
      rules:
        {{- range include "redisha.fillSections" (dict "text" (toRawJson $alerts) "values" $values) | mustFromJson }}
        {{- $override := get $overrides .name | default dict }}
        {{- $ownLabels := merge (dict "severity" ($override.severity | default .severity)) $labels }}
        {{- range $key, $value := $override.labels }}
          {{- $_ := set $ownLabels $key (include "redisha.escapeTemplate" $value) }}
        {{- end }}
        - alert: {{ .name }}
          expr: {{ include "redisha.withThreshold" (dict "alert" . "override" $override.threshold) | quote }}
          {{- with hasKey $override "duration" | ternary (include "redisha.seconds" $override.duration | int) .seconds }}
          for: {{ . }}s
          {{- end }}
          labels: {{- toYaml $ownLabels | nindent 12 }}
          annotations:
            summary: {{ print $subject ": " .summary | quote }}
            description: {{ quote .description }}
            runbook_url: {{ include "redisha.runbook" (dict "settings" $s "alert" .name) | toJson }}
        {{- end }}
    {{- end }}
    {{- end }}
{{- end }}
{{- end }}
