{{/* Refuses objects that are too large for Kubernetes. Takes the chart's context. */}}
{{- define "redisha.checkSizes" }}
{{- $limits := (.Files.Get "files/facts.json" | fromJson).sizeLimits }}
{{- $files := values .settings.files | join "" }}
{{- include "redisha.checkSize" (dict "sources" (pick .Values "auth" "redisConfig" "sentinelConfig") "part" "the files of the ConfigMap" "text" $files "limit" $limits.files) }}
{{- /* No value is copied ten times, so small values spare the second rendering. */}}
{{- if gt (toRawJson .Values | len | mul 10) (int $limits.annotations) }}
  {{- $annotations := include "redisha.pickAnnotations" (omit .Values "global") | mustFromJson }}
  {{- $common := list "statefulset" "configmap" "certificate" "networkpolicy" "proxy/deployment" "backup/cronjob" }}
  {{- $services := list "service" "service-roles" "service-members" "service-headless" }}
  {{- $monitoring := list "monitoring/service" "monitoring/servicemonitor" "monitoring/prometheusrule" "monitoring/dashboard" }}
  {{- range $file := concat $common $services $monitoring }}
    {{- range include (printf "%s/%s.yaml" $.Template.BasePath $file) $ | splitList "\n---\n" }}
      {{- include "redisha.checkObjectSize" (dict "root" $ "object" (fromYaml .) "limits" $limits "annotations" $annotations) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* Takes (dict root object limits annotations). */}}
{{- define "redisha.checkObjectSize" }}
{{- $spec := ((.object.spec).jobTemplate).spec | default .object.spec | default dict }}
{{- $title := printf "the %v %v" .object.kind (.object.metadata).name }}
{{- range concat (list .object $spec.template) ($spec.volumeClaimTemplates | default list) | compact }}
  {{- $annotations := dig "metadata" "annotations" dict . }}
  {{- $text := concat (keys $annotations) (values $annotations) | join "" }}
  {{- include "redisha.checkSize" (dict "sources" $.annotations "part" (print "the annotations of " $title) "text" $text "limit" $.limits.annotations) }}
{{- end }}
{{- include "redisha.checkSize" (dict "sources" (omit .root.Values "global" "redisConfig" "sentinelConfig") "part" (print "the manifest of " $title) "text" (toRawJson .object) "limit" .limits.object) }}
{{- end }}

{{/* Takes (dict sources part text limit), where `sources` are the values that the part is made from. */}}
{{- define "redisha.checkSize" }}
{{- if gt (len .text) (int .limit) }}
  {{- include "redisha.refuse" (dict
    "path" (include "redisha.largestValue" .sources)
    "reason" (printf "makes %s too large for Kubernetes (got %d, allowed: at most %d bytes)" .part (len .text) (int .limit))
    "fix" "make this setting smaller"
  ) }}
{{- end }}
{{- end }}

{{/* The path of a map's largest value, or of the part that makes up most of it. Takes the map. */}}
{{- define "redisha.largestValue" }}
{{- $largest := "" }}
{{- $most := 0 }}
{{- range $key, $value := . }}
  {{- $length := toRawJson $value | len }}
  {{- if gt $length $most }}{{ $largest = $key }}{{ $most = $length }}{{ end }}
{{- end }}
{{- $largest }}
{{- $value := get . $largest }}
{{- if kindIs "map" $value }}
  {{- range $value }}
    {{- if gt (toRawJson . | len | mul 2) $most }}.{{ include "redisha.largestValue" $value }}{{ end }}
  {{- end }}
{{- end }}
{{- end }}

{{/* A map of values with nothing but the annotations in it, as JSON. */}}
{{- define "redisha.pickAnnotations" }}
{{- $picked := dict }}
{{- range $key, $value := . }}
  {{- if hasSuffix "annotations" (lower $key) }}
    {{- $_ := set $picked $key $value }}
  {{- else if kindIs "map" $value }}
    {{- $_ := set $picked $key (include "redisha.pickAnnotations" $value | mustFromJson) }}
  {{- end }}
{{- end }}
{{- toJson $picked }}
{{- end }}
