{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- /*
Helm would delete the previous ConfigMaps at once, and a pod of the old revision could not start
again after its node restarts. They stay in the release until an upgrade finds no pod that uses them.
*/}}
{{- $names := list }}
{{- range (lookup "v1" "Pod" .namespace "").items }}
  {{- range .spec.volumes }}
    {{- range $source := (.projected).sources | default (list .) }}
      {{- $name := ($source.configMap).name | default "" }}
      {{- if regexMatch (printf "^%s-(config|scripts|proxy)-[0-9a-f]{8}$" $s.name) $name }}{{ $names = append $names $name }}{{ end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- range without (uniq $names) .configMap.settings .configMap.scripts .proxyConfigMap }}
{{- $old := lookup "v1" "ConfigMap" $s.namespace . }}
{{- if include "redisha.owns" (dict "root" $ "object" $old) }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- pick $old.metadata "name" "namespace" "labels" "annotations" | toYaml | nindent 2 }}
immutable: true
data: {{- include "redisha.fileData" $old.data | indent 2 }}
{{- end }}
{{- end }}
{{- end }}
