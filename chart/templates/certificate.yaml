{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .tls.issuerRef }}
{{- $hosts := concat (list .name) .memberNames (list (print .name "-headless") (print .name "-metrics")) }}
{{- range omit .services "client" }}{{ $hosts = append $hosts .name }}{{ end }}
{{- if .proxy }}{{ $hosts = append $hosts (print .name "-proxy-metrics") }}{{ end }}
{{- range .memberNames }}{{ $hosts = append $hosts (print . "." $s.name "-headless") }}{{ end }}
{{- $names := list }}
{{- range $hosts }}
  {{- $local := print . "." $s.namespace }}
  {{- $names = concat $names (list . $local (print $local ".svc") (print $local ".svc." $s.tls.clusterDomain)) }}
{{- end }}
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .tls.secret "component" "database") | nindent 2 }}
spec:
  secretName: {{ .tls.secret }}
  issuerRef:
    name: {{ quote .tls.issuerRef.name }}
    kind: {{ .tls.issuerRef.kind | default "Issuer" | quote }}
    group: {{ dig "group" "cert-manager.io" .tls.issuerRef | quote }}
  {{- pick .tls "duration" "renewBefore" | toYaml | nindent 2 }}
  privateKey: { algorithm: ECDSA, size: 256, rotationPolicy: Always }
  usages: [digital signature, key encipherment, server auth, client auth]
  dnsNames: {{- concat $names (list "localhost") (.tls.dnsNames | default list) | uniq | toYaml | nindent 4 }}
  ipAddresses: {{- prepend (.tls.ipAddresses | default list) "127.0.0.1" | uniq | toYaml | nindent 4 }}
{{- end }}
{{- end }}
