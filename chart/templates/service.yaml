{{- include "redisha.resolve" . }}
{{- with .settings }}
apiVersion: v1
kind: Service
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .name "component" "database" "own" .services.client) | nindent 2 }}
spec:
  {{- with omit .services.client "nodePort" "labels" "annotations" }}{{ toYaml . | nindent 2 }}{{ end }}
  selector: {{- toYaml .selectors.database | nindent 4 }}
  {{- $ports := include "redisha.memberPorts" . | fromYamlArray }}
  {{- with .services.client.nodePort }}{{ $_ := set (first $ports) "nodePort" . }}{{ end }}
  ports: {{- toYaml $ports | nindent 4 }}
{{- end }}
