{{- $family := .Chart.Name }}
{{- $role := eq $family "valkey" | ternary "primary" "master" }}
{{- $name := contains $family .Release.Name | ternary .Release.Name (print .Release.Name "-" $family) }}
{{- $name = .Values.fullnameOverride | default $name }}
{{- $all := dict "app.kubernetes.io/name" $family "app.kubernetes.io/instance" .Release.Name }}
{{- $selector := merge (dict "app.kubernetes.io/component" $role) $all | toJson }}
{{- $labels := merge (dict "helm.sh/chart" (print $family "-" .Chart.Version)) $all | toJson }}
{{- $shared := printf "namespace: %s, labels: %s" .Release.Namespace $labels }}
{{- $key := print $family "-password" }}
{{- $master := .Values.master }}
{{- if not .Values.auth.existingSecret }}
apiVersion: v1
kind: Secret
metadata: { name: {{ $name }}, {{ $shared }} }
type: Opaque
data: { {{ $key }}: {{ .Values.auth.password | default (randAlphaNum 10) | b64enc }} }
{{- end }}
---
apiVersion: v1
kind: ServiceAccount
metadata: { name: {{ $name }}-{{ $role }}, {{ $shared }} }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: {{ $name }}-configuration, {{ $shared }} }
data:
  {{ $family }}.conf: |
    {{- .Values.commonConfiguration | nindent 4 }}
    {{- range $master.disableCommands }}
    rename-command {{ . }} ""
    {{- end }}
---
apiVersion: v1
kind: Service
metadata: { name: {{ $name }}-headless, {{ $shared }} }
spec:
  clusterIP: None
  selector: {{ toJson $all }}
  ports: [{ name: tcp-redis, port: 6379, targetPort: redis }]
---
apiVersion: v1
kind: Service
metadata: { name: {{ $name }}-{{ $role }}, {{ $shared }} }
spec:
  selector: {{ $selector }}
  ports: [{ name: tcp-redis, port: 6379, targetPort: redis }]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: {{ $name }}, {{ $shared }} }
spec:
  podSelector: { matchLabels: {{ toJson $all }} }
  policyTypes: [Ingress, Egress]
  egress: [{}]
  ingress:
    - ports: [{ port: 6379 }]
      {{- if not .Values.networkPolicy.allowExternal }}
      from:
        - podSelector: { matchLabels: { {{ $name }}-client: "true" } }
        - podSelector: { matchLabels: {{ toJson $all }} }
      {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: {{ $name }}-{{ $role }}, {{ $shared }} }
spec:
  maxUnavailable: 1
  selector: { matchLabels: {{ $selector }} }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: {{ $name }}-{{ $role }}, {{ $shared }} }
spec:
  replicas: 1
  serviceName: {{ $name }}-headless
  selector: { matchLabels: {{ $selector }} }
  template:
    metadata: { labels: {{ $selector }} }
    spec:
      serviceAccountName: {{ $name }}-{{ $role }}
      securityContext: {{ toJson $master.podSecurityContext }}
      terminationGracePeriodSeconds: {{ $master.terminationGracePeriodSeconds }}
      containers:
        - name: {{ $family }}
          image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
          command:
            - sh
            - -c
            - >-
              exec {{ $family }}-server /config/{{ $family }}.conf --dir /data
              --requirepass "$(cat /secrets/{{ $key }})"
          securityContext:
            {{- toYaml $master.containerSecurityContext | nindent 12 }}
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            seccompProfile: { type: RuntimeDefault }
          env:
            - { name: BITNAMI_DEBUG, value: "false" }
            - { name: {{ upper $family }}_PASSWORD_FILE, value: /secrets/{{ $key }} }
            - { name: {{ upper $family }}_TLS_ENABLED, value: "{{ ternary "yes" "no" .Values.tls.enabled }}" }
            - { name: {{ upper $family }}_PORT, value: "{{ $master.containerPorts.redis }}" }
          ports: [{ name: redis, containerPort: {{ $master.containerPorts.redis }} }]
          readinessProbe: { tcpSocket: { port: redis }, periodSeconds: 2 }
          resources: {{ toJson $master.resources }}
          volumeMounts:
            - { name: config, mountPath: /config }
            - { name: {{ $key }}, mountPath: /secrets }
            - { name: {{ $family }}-data, mountPath: /data }
      volumes:
        - name: config
          configMap: { name: {{ $name }}-configuration }
        - name: {{ $key }}
          secret:
            secretName: {{ .Values.auth.existingSecret | default $name }}
            items: [{ key: {{ .Values.auth.existingSecretPasswordKey | default $key }}, path: {{ $key }} }]
  volumeClaimTemplates:
    - metadata: { name: {{ $family }}-data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: {{ $master.persistence.size }} } }
