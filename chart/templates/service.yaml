{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- $own := deepCopy .services.client }}
{{- if .inheritsRedisPort }}
  {{- $_ := merge $own (dict "annotations" (dict "cdk8s-redis-ha/inherited-redis-port" "true")) }}
{{- end }}
apiVersion: v1
kind: Service
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .name "component" "database" "own" $own) | nindent 2 }}
spec:
  {{- with omit .services.client "nodePort" "labels" "annotations" }}{{ toYaml . | nindent 2 }}{{ end }}
  selector: {{- toYaml .selectors.database | nindent 4 }}
  {{- $ports := include "redisha.memberPorts" . | fromYamlArray }}
  {{- if not .clientRedisPort }}{{ $ports = rest $ports }}{{ end }}
  {{- with .services.client.nodePort }}{{ $_ := set (first $ports) "nodePort" . }}{{ end }}
  ports: {{- toYaml $ports | nindent 4 }}
{{- end }}
