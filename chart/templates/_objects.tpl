{{/* The parts that several objects share. They take the settings, unless they say otherwise. */}}

{{/* Takes (dict settings component labels). */}}
{{- define "redisha.labels" }}
{{- $s := .settings }}
{{- mergeOverwrite dict $s.labels (.labels | default dict) (get $s.selectors .component) | toYaml }}
{{- end }}

{{/*
Takes (dict settings name component own). `own` is optional, and has the labels, annotations and
namespace of this one object. In another namespace, the name begins with the release's.
*/}}
{{- define "redisha.metadata" }}
{{- $s := .settings }}
{{- $own := .own | default dict }}
{{- $namespace := $own.namespace | default $s.namespace }}
{{- $annotations := mergeOverwrite dict $s.annotations ($own.annotations | default dict) -}}
name: "{{ if ne $namespace $s.namespace }}{{ $s.namespace }}-{{ end }}{{ .name }}"
namespace: {{ quote $namespace }}
labels: {{- include "redisha.labels" (dict "settings" $s "component" .component "labels" $own.labels) | nindent 2 }}
{{- with $annotations }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{/* The metadata of a member or a proxy. Takes (dict settings component labels annotations). */}}
{{- define "redisha.podMetadata" }}
{{- $s := .settings }}
{{- $annotations := mergeOverwrite dict $s.annotations ($s.pod.annotations | default dict) .annotations }}
{{- $labels := mergeOverwrite dict ($s.pod.labels | default dict) (.labels | default dict) }}
{{- if or (eq .component "proxy") (not $s.hasReplicas) }}
  {{- $labels = mergeOverwrite $labels $s.masterEndpointLabels }}
{{- else }}
  {{- $_ := set $labels "cdk8s-redis-ha/endpoint" "none" }}
{{- end -}}
labels: {{- include "redisha.labels" (dict "settings" $s "component" .component "labels" $labels) | nindent 2 }}
annotations: {{- toYaml $annotations | nindent 2 }}
{{- end }}

{{/*
The annotation that makes Velero's file backup skip the pod's copy of the passwords, besides the
volumes that the user lists, as JSON. Takes the pod's other annotations.
*/}}
{{- define "redisha.veleroExclusion" }}
{{- $key := "backup.velero.io/backup-volumes-excludes" }}
{{- $volumes := append (get . $key | splitList ",") "run" }}
{{- dict $key ($volumes | compact | uniq | join ",") | toJson }}
{{- end }}

{{/*
Flux would replace the scripts' variables. It and Argo CD would also prune a ConfigMap or Secret
that pods still need. The user's own options are kept.
*/}}
{{- define "redisha.gitOpsAnnotations" -}}
annotations:
  kustomize.toolkit.fluxcd.io/substitute: disabled
  {{- if not (hasKey .annotations "kustomize.toolkit.fluxcd.io/prune") }}
  kustomize.toolkit.fluxcd.io/prune: disabled
  {{- end }}
  {{- range $kind, $option := dict "sync" "Prune=false" "compare" "IgnoreExtraneous" }}
  {{- $key := printf "argocd.argoproj.io/%s-options" $kind }}
  {{- $given := get $.annotations $key }}
  {{- if not (regexMatch (splitList "=" $option | first | printf `\b%s\b`) $given) }}
  {{ $key }}: {{ list $given $option | compact | join "," | quote }}
  {{- end }}
  {{- end }}
{{- end }}

{{/* With label tracking, Argo CD takes the PVCs for its own once their StatefulSet is gone. Takes the claim. */}}
{{- define "redisha.claimAnnotations" -}}
argocd.argoproj.io/sync-options: Prune=false,Delete=false
argocd.argoproj.io/compare-options: IgnoreExtraneous
{{- with .annotations }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "redisha.podDefaults" -}}
automountServiceAccountToken: false
enableServiceLinks: true
{{- /* Always set: Kubernetes keeps a name that an apply removes, and with it a cloud identity. */}}
serviceAccountName: {{ .pod.specFields.serviceAccountName | default "default" | quote }}
{{- with omit .pod.specFields "serviceAccountName" }}
{{ toYaml . }}
{{- end }}
{{- with .pod.imagePullSecrets }}
imagePullSecrets: {{- toYaml . | nindent 2 }}
{{- end }}
securityContext:
  {{- with .pod.ids }}{{ toYaml . | nindent 2 }}{{ end }}
  runAsNonRoot: true
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- end }}

{{- define "redisha.jobPodDefaults" -}}
restartPolicy: Never
{{ include "redisha.podDefaults" . }}
{{- with pick .placement "nodeSelector" "tolerations" "priorityClassName" }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{- define "redisha.containerDefaults" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- with .pod.imagePullPolicy }}
imagePullPolicy: {{ . }}
{{- end }}
{{- end }}

{{/* The address of a Service, for a container's variable. Takes its name. */}}
{{- define "redisha.address" -}}
$({{ upper . | replace "-" "_" }}_SERVICE_HOST)
{{- end }}

{{/* The variables from which the scripts learn who is who. */}}
{{- define "redisha.identityEnv" -}}
- name: POD_NAME
  valueFrom:
    fieldRef: { apiVersion: v1, fieldPath: metadata.name }
- name: MEMBERS
  value: {{- range .memberNames }} {{ include "redisha.address" . }}{{ end }}
{{- end }}

{{/* Takes (dict name secret key). */}}
{{- define "redisha.secretEnv" -}}
- name: {{ .name }}
  valueFrom:
    secretKeyRef: { name: {{ .secret | quote }}, key: {{ .key | quote }} }
{{- end }}

{{- define "redisha.secretMounts" }}
{{- if .auth.secret }}
- { name: auth, mountPath: /run/secrets/redis, readOnly: true }
{{- end }}
{{- if .tls }}
- { name: tls, mountPath: /run/tls, readOnly: true }
{{- end }}
{{- end }}

{{/* A file for each login's password, and one for its second password during a rotation. Takes logins. */}}
{{- define "redisha.passwordVolume" }}
{{- $secrets := list }}
{{- range . }}{{ $secrets = append $secrets .secret | uniq }}{{ end -}}
- name: auth
  projected:
    defaultMode: 288 # 0440
    sources:
      {{- range $isSecond := list false true }}
      {{- range $secret := $secrets }}
      - secret:
          name: {{ quote $secret }}
          {{- if $isSecond }}
          optional: true
          {{- end }}
          items:
            {{- range $ }}
            {{- if eq .secret $secret }}
            - key: {{ $isSecond | ternary (include "redisha.secondKey" .key) .key | quote }}
              path: "{{ .name }}{{ if $isSecond }}.other{{ end }}"
            {{- end }}
            {{- end }}
      {{- end }}
      {{- end }}
{{- end }}

{{/* Takes the TLS settings. */}}
{{- define "redisha.tlsVolume" -}}
{{- $pair := list (dict "key" .certificateKey "path" "tls.crt") (dict "key" .privateKeyKey "path" "tls.key") }}
{{- $ca := dict "key" .authority.key "path" "ca.crt" -}}
- name: tls
  {{- if hasKey . "ca" }}
  projected:
    defaultMode: 288 # 0440
    sources:
      - secret: { name: {{ quote .secret }}, items: {{ toJson $pair }} }
      - {{ .authority.kind }}: { name: {{ quote .authority.name }}, items: [{{ toJson $ca }}] }
  {{- else }}
  secret:
    secretName: {{ quote .secret }}
    defaultMode: 288 # 0440
    items: {{ append $pair $ca | toJson }}
  {{- end }}
{{- end }}

{{/* Takes (dict name tls). */}}
{{- define "redisha.authorityEnv" -}}
- name: {{ .name }}
  valueFrom:
    {{ .tls.authority.kind }}KeyRef: {{ pick .tls.authority "name" "key" | toJson }}
{{- end }}

{{/* Takes (dict settings configMaps). */}}
{{- define "redisha.jobVolumes" -}}
- name: config
  projected:
    sources:
      {{- range .configMaps }}
      - configMap: { name: {{ . }} }
      {{- end }}
- name: run
  emptyDir: { medium: Memory, sizeLimit: 1Mi }
{{- with .settings.auth.own }}
{{ include "redisha.passwordVolume" (list .) }}
{{- end }}
{{- with .settings.tls }}
{{ include "redisha.tlsVolume" . }}
{{- end }}
{{- end }}

{{/* The files of a Job, as JSON. Takes (dict root memberFiles scripts). */}}
{{- define "redisha.jobFiles" }}
{{- $files := dict }}
{{- $ofMembers := merge dict .root.settings.files.settings .root.settings.files.scripts }}
{{- range concat (list "library.sh" "group.sh" "topology.sh" "timing.sh" "release.env") .memberFiles }}
  {{- $_ := set $files . (get $ofMembers .) }}
{{- end }}
{{- /* A Job talks to a server in another pod, and needs helpers that one server does not carry. */}}
{{- if not .root.settings.hasReplicas }}
  {{- $_ := set $files "group.sh" (.root.Files.Get "files/scripts/group.sh") }}
  {{- $_ := set $files "topology.sh" (.root.Files.Get "files/jobs/single-topology.sh") }}
{{- end }}
{{- range append .scripts "job.sh" }}
  {{- $_ := set $files . ($.root.Files.Get (print "files/jobs/" .)) }}
{{- end }}
{{- toJson $files }}
{{- end }}

{{/* Takes a map of texts. `toYaml` would drop the last one's final line break. */}}
{{- define "redisha.fileData" }}
{{- range $name, $text := . }}
{{ $name }}: | {{- trimSuffix "\n" $text | nindent 2 }}
{{- end }}
{{- end }}

{{/* The command of a liveness probe. Takes (dict settings port). */}}
{{- define "redisha.ping" }}
{{- $s := .settings -}}
[{{ $s.engine.family }}-cli
{{- range $s.tls.probeOptions }}, {{ . }}{{ end }}, -p, "{{ .port }}", PING]
{{- end }}

{{- define "redisha.memberPorts" -}}
- { name: tcp-redis, port: 6379, targetPort: tcp-redis, protocol: TCP, appProtocol: tcp }
{{- if .hasReplicas }}
- { name: tcp-sentinel, port: 26379, targetPort: tcp-sentinel, protocol: TCP, appProtocol: tcp }
{{- end }}
{{- end }}

{{/* A rule of a NetworkPolicy, unless it has no peers or no ports. Takes (dict direction peers ports). */}}
{{- define "redisha.rule" }}
{{- if and .peers .ports }}
- {{ .direction }}: {{- .peers | toYaml | nindent 4 }}
  ports:
    {{- range .ports }}
    - { port: {{ . }}, protocol: TCP }
    {{- end }}
{{- end }}
{{- end }}

{{/* A rule for the release's own pods. Takes (dict settings direction components ports). */}}
{{- define "redisha.ownRule" }}
{{- $peers := list }}
{{- range .components }}
  {{- $peers = append $peers (dict "podSelector" (dict "matchLabels" (get $.settings.selectors .))) }}
{{- end }}
{{- include "redisha.rule" (dict "direction" .direction "peers" $peers "ports" .ports) }}
{{- end }}

{{/* The rules for clients, scrapers and backups. Takes (dict settings ports metricsPorts). */}}
{{- define "redisha.clientIngress" }}
{{- $s := .settings }}
{{- include "redisha.rule" (dict "direction" "from" "peers" $s.policy.allowFrom "ports" .ports) }}
{{- include "redisha.rule" (dict "direction" "from" "peers" $s.policy.allowMetricsFrom "ports" .metricsPorts) }}
{{- if $s.backup }}
  {{- include "redisha.ownRule" (dict "settings" $s "direction" "from" "components" (list "backup") "ports" (concat .ports .metricsPorts)) }}
{{- end }}
{{- end }}
