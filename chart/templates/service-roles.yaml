{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- /*
The Services <name>-master and <name>-replicas lead to the proxy, or else to the only member. The
first has the same selector and port for both, so that it keeps an endpoint while a release grows.
*/}}
{{- $component := empty .proxy | ternary "database" "proxy" }}
{{- range $role, $service := omit .services "client" }}
{{- $isMaster := eq $role "master" }}
---
apiVersion: v1
kind: Service
metadata: {{- include "redisha.metadata" (dict "settings" $s "name" .name "component" $component "own" $service) | nindent 2 }}
spec:
  {{- with omit $service "name" "nodePort" "labels" "annotations" }}{{ toYaml . | nindent 2 }}{{ end }}
  selector: {{- ternary $s.masterEndpointLabels $s.selectors.proxy $isMaster | toYaml | nindent 4 }}
  ports:
    - name: tcp-redis
      port: 6379
      targetPort: {{ ternary 6379 "tcp-replicas" $isMaster }}
      protocol: TCP
      appProtocol: tcp
      {{- with .nodePort }}
      nodePort: {{ . }}
      {{- end }}
{{- end }}
{{- end }}
