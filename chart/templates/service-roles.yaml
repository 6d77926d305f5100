{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- /* The Services <name>-master and <name>-replicas lead to the proxy, or else to the only member. */}}
{{- $component := empty .proxy | ternary "database" "proxy" }}
{{- range $role, $service := omit .services "client" }}
---
apiVersion: v1
kind: Service
metadata: {{- include "redisha.metadata" (list $s .name $component $service) | nindent 2 }}
spec:
  {{- with omit $service "name" "nodePort" "labels" "annotations" }}{{ toYaml . | nindent 2 }}{{ end }}
  selector: {{- get $s.selectors $component | toYaml | nindent 4 }}
  ports:
    - name: tcp-redis
      port: 6379
      targetPort: tcp-{{ empty $s.proxy | ternary "redis" $role }}
      protocol: TCP
      appProtocol: tcp
      {{- with .nodePort }}
      nodePort: {{ . }}
      {{- end }}
{{- end }}
{{- end }}
