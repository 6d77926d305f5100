{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- $version := dict "app.kubernetes.io/version" .engine.version }}
{{- $own := dict "labels" $version "annotations" (dict "cdk8s-redis-ha/chart" (include "redisha.state" $)) }}
{{- $podAnnotations := dict "kubectl.kubernetes.io/default-container" "redis" "cdk8s-redis-ha/descriptor" .descriptor }}
{{- $givenAnnotations := mergeOverwrite dict .annotations (.pod.annotations | default dict) (.pod.memberAnnotations | default dict) }}
{{- $podAnnotations = mergeOverwrite $givenAnnotations (include "redisha.veleroExclusion" $givenAnnotations | fromJson) $podAnnotations }}
{{- $podLabels := mergeOverwrite dict (.pod.memberLabels | default dict) $version }}
apiVersion: apps/v1
kind: StatefulSet
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .name "component" "database" "own" $own) | nindent 2 }}
spec:
  replicas: {{ .members }}
  serviceName: {{ .name }}-headless
  podManagementPolicy: Parallel
  minReadySeconds: 10
  revisionHistoryLimit: 3
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: { partition: 0 }
  selector:
    matchLabels: {{- toYaml .selectors.database | nindent 6 }}
  template:
    metadata: {{- include "redisha.podMetadata" (dict "settings" . "component" "database" "labels" $podLabels "annotations" $podAnnotations) | nindent 6 }}
    spec:
      {{- include "redisha.podDefaults" . | nindent 6 }}
      {{- with .placement }}{{ toYaml . | nindent 6 }}{{ end }}
      terminationGracePeriodSeconds: {{ int .pod.graceSeconds }}
      containers:
        - name: redis
          image: {{ .engine.image }}
          command: [sh, /etc/redis/init.sh]
          {{- include "redisha.containerDefaults" . | nindent 10 }}
          env:
            {{- if not (has "availability-zone" .engine.lacks) }}
            - name: NODE_ZONE
              valueFrom:
                fieldRef: { apiVersion: v1, fieldPath: "metadata.labels['topology.kubernetes.io/zone']" }
            {{- end }}
            {{- include "redisha.identityEnv" . | nindent 12 }}
            {{- range .pod.env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - { name: tcp-redis, containerPort: 6379 }
          resources: {{- toYaml .resources.redis | nindent 12 }}
          volumeMounts:
            - { name: config, mountPath: /etc/redis, readOnly: true }
            - { name: data, mountPath: /data }
            - { name: run, mountPath: /run/redis, subPath: redis }
            {{- if .hasReplicas }}
            - { name: run, mountPath: /run/redis/shared, subPath: shared }
            {{- end }}
            {{- include "redisha.secretMounts" . | indent 12 }}
            {{- with .pod.volumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
          startupProbe:
            exec: { command: [sh, /etc/redis/ready.sh] }
            periodSeconds: 1
            timeoutSeconds: {{ .probes.readiness.timeoutSeconds }}
            failureThreshold: 86400
          readinessProbe:
            exec: { command: [sh, /etc/redis/ready.sh] }
            {{- toYaml .probes.readiness | nindent 12 }}
          livenessProbe:
            exec: { command: {{ include "redisha.ping" (dict "settings" . "port" 6379) }} }
            {{- toYaml .probes.liveness | nindent 12 }}
          {{- if .hasReplicas }}
          lifecycle:
            preStop:
              exec: { command: [sh, /etc/redis/stop-redis.sh] }
          {{- end }}
        {{- if .hasReplicas }}
        - name: sentinel
          image: {{ .engine.image }}
          command: [sh, /etc/redis/sentinel.sh]
          {{- include "redisha.containerDefaults" . | nindent 10 }}
          env: {{- include "redisha.identityEnv" . | nindent 12 }}
          ports:
            - { name: tcp-sentinel, containerPort: 26379 }
          resources: {{- toYaml .resources.sentinel | nindent 12 }}
          volumeMounts:
            - { name: config, mountPath: /etc/redis, readOnly: true }
            - { name: data, mountPath: /data }
            - { name: run, mountPath: /run/redis, subPath: sentinel }
            - { name: run, mountPath: /run/redis/shared, subPath: shared }
            {{- include "redisha.secretMounts" . | indent 12 }}
          livenessProbe:
            exec: { command: {{ include "redisha.ping" (dict "settings" . "port" 26379) }} }
            {{- toYaml .probes.sentinelLiveness | nindent 12 }}
            terminationGracePeriodSeconds: 5
          lifecycle:
            preStop:
              exec: { command: [sh, -c, "test ! -e /data/lock || exec flock -s /data/lock true"] }
        {{- end }}
        {{- range .metrics.exporters }}
        - name: {{ .name }}
          image: {{ $s.images.exporter }}
          args: [--disable-scrape-endpoint]
          {{- include "redisha.containerDefaults" $s | nindent 10 }}
          env:
            - { name: REDIS_ADDR, value: "redis{{ if $s.tls }}s{{ end }}://127.0.0.1:{{ .serverPort }}" }
            - { name: REDIS_EXPORTER_WEB_LISTEN_ADDRESS, value: ":{{ .port }}" }
            - { name: GOGC, value: "20" }
            - { name: GOMAXPROCS, value: "1" }
            {{- with $s.auth.logins.exporter }}
            {{- if ne .name "default" }}
            - { name: REDIS_USER, value: {{ .name }} }
            - { name: REDIS_EXPORTER_EXCLUDE_COMMANDLOG_METRICS, value: "true" }
            {{- end }}
            {{- include "redisha.secretEnv" (dict "name" "REDIS_PASSWORD" "secret" .secret "key" .key) | nindent 12 }}
            - { name: REDIS_EXPORTER_CONFIG_COMMAND, value: "-" }
            {{- end }}
            {{- if $s.tls }}
            - { name: REDIS_EXPORTER_SKIP_TLS_VERIFICATION, value: "true" }
            - { name: REDIS_EXPORTER_TLS_CLIENT_CERT_FILE, value: /run/tls/tls.crt }
            - { name: REDIS_EXPORTER_TLS_CLIENT_KEY_FILE, value: /run/tls/tls.key }
            {{- end }}
            {{- if $s.metrics.tls }}
            - { name: REDIS_EXPORTER_TLS_SERVER_CERT_FILE, value: /run/tls/tls.crt }
            - { name: REDIS_EXPORTER_TLS_SERVER_KEY_FILE, value: /run/tls/tls.key }
            {{- end }}
            {{- range .env }}
            - {{ toJson . }}
            {{- end }}
          ports:
            - { name: {{ .endpoint }}, containerPort: {{ .port }} }
          resources: {{- toYaml $s.resources.exporter | nindent 12 }}
          {{- if or $s.tls .volumeMounts }}
          volumeMounts:
            {{- if $s.tls }}
            - { name: tls, mountPath: /run/tls, readOnly: true }
            {{- end }}
            {{- with .volumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- end }}
          livenessProbe:
            httpGet: { path: /health, port: {{ .endpoint }}{{ if $s.metrics.tls }}, scheme: HTTPS{{ end }} }
            periodSeconds: 30
            timeoutSeconds: 5
            failureThreshold: 3
        {{- end }}
      volumes:
        - name: config
          projected:
            defaultMode: 365 # 0555
            sources:
              - configMap: { name: {{ .configMap.scripts }} }
              - configMap: { name: {{ .configMap.settings }} }
        - name: run
          emptyDir: { medium: Memory, sizeLimit: 1Mi }
        {{- with .storage.emptyDir }}
        - name: data
          emptyDir: {{ pick . "sizeLimit" (empty .medium | ternary "" "medium") | toJson }}
        {{- end }}
        {{- with .auth.passwords }}{{ include "redisha.passwordVolume" . | nindent 8 }}{{ end }}
        {{- with .tls }}{{ include "redisha.tlsVolume" . | nindent 8 }}{{ end }}
        {{- with .pod.volumes }}{{ toYaml . | nindent 8 }}{{ end }}
  {{- with .storage.claim }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: {{ .retentionWhenDeleted | default "Retain" }}
    whenScaled: {{ .retentionWhenScaled | default "Retain" }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        {{- with .labels }}
        labels: {{- toYaml . | nindent 10 }}
        {{- end }}
        annotations: {{- include "redisha.claimAnnotations" . | nindent 10 }}
      spec:
        {{- pick . "accessModes" "storageClassName" | toYaml | nindent 8 }}
        volumeMode: Filesystem
        resources:
          requests:
            storage: {{ quote .size }}
  {{- end }}
{{- end }}
