{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if .proxy }}
{{- $podAnnotations := dict "kubectl.kubernetes.io/default-container" "haproxy" }}
{{- if .proxy.originatesTls }}{{ $_ := set $podAnnotations "cdk8s-redis-ha/originates-tls" "true" }}{{ end }}
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print .name "-proxy") "component" "proxy") | nindent 2 }}
spec:
  replicas: {{ .proxy.replicas }}
  minReadySeconds: 5
  revisionHistoryLimit: 3
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 100%, maxUnavailable: 0 }
  selector:
    matchLabels: {{- toYaml .selectors.proxy | nindent 6 }}
  template:
    metadata: {{- include "redisha.podMetadata" (dict "settings" . "component" "proxy" "annotations" $podAnnotations) | nindent 6 }}
    spec:
      {{- include "redisha.podDefaults" . | nindent 6 }}
      {{- with .proxy.placement }}{{ toYaml . | nindent 6 }}{{ end }}
      terminationGracePeriodSeconds: 30
      containers:
        - name: haproxy
          image: {{ .images.haproxy }}
          {{- if hasKey .tls "ca" }}
          command: [sh, /etc/haproxy/run-proxy.sh, /etc/haproxy/haproxy.cfg]
          {{- else }}
          command: [haproxy, -f, /etc/haproxy/haproxy.cfg]
          {{- end }}
          {{- include "redisha.containerDefaults" . | nindent 10 }}
          env:
            {{- with .auth.logins.proxy }}
            {{- include "redisha.secretEnv" (dict "name" "REDIS_PASSWORD" "secret" .secret "key" .key) | nindent 12 }}
            {{- end }}
            - name: POD_IPS
              valueFrom:
                fieldRef: { apiVersion: v1, fieldPath: status.podIPs }
          ports:
            - { name: tcp-master, containerPort: 6379 }
            - { name: tcp-replicas, containerPort: 6380 }
            - { name: http-metrics, containerPort: 8405 }
          resources: {{- toYaml .proxy.resources | nindent 12 }}
          volumeMounts:
            - { name: config, mountPath: /etc/haproxy, readOnly: true }
            {{- if .tls }}
            - { name: tls, mountPath: /run/tls, readOnly: true }
            {{- end }}
          livenessProbe:
            httpGet: { path: /alive, port: http-metrics{{ if .metrics.tls }}, scheme: HTTPS{{ end }} }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet: { path: /ready, port: http-metrics{{ if .metrics.tls }}, scheme: HTTPS{{ end }} }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 10
          lifecycle:
            preStop:
              exec: { command: [sleep, "20"] }
      volumes:
        - name: config
          configMap: { name: {{ .proxyConfigMap }} }
        {{- with .tls }}{{ include "redisha.tlsVolume" . | nindent 8 }}{{ end }}
{{- end }}
{{- end }}
