{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if and .adopt .policy }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "redisha.adoptMetadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- toYaml .adopt.labels | nindent 6 }}
  policyTypes: [Ingress, Egress]
  egress:
    {{- include "redisha.rule" (dict "direction" "to" "peers" (list (dict "podSelector" dict)) "ports" (list 6379)) | indent 4 }}
    - ports: # DNS, which OpenShift has on 5353
        {{- range list 53 5353 }}
        - { port: {{ . }}, protocol: UDP }
        - { port: {{ . }}, protocol: TCP }
        {{- end }}
{{- end }}
{{- end }}
