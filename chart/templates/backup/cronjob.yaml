{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- if .backup }}
{{- $store := .backup.to }}
{{- $memory := printf "%dMi" (div (add .memory.limit 1048575) 1048576) }}
{{- /* Only the container that uploads gets the identity of the ServiceAccount. */}}
{{- $annotations := and $store.bucket (not $store.secret) | empty | ternary dict (dict "eks.amazonaws.com/skip-containers" "backup") }}
{{- $annotations = mergeOverwrite $annotations (.pod.annotations | default dict) }}
{{- $annotations = mergeOverwrite $annotations (include "redisha.veleroExclusion" $annotations | fromJson) }}
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print .name "-backup") "component" "backup") | nindent 2 }}
spec:
  schedule: {{ quote .backup.schedule }}
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 2
      activeDeadlineSeconds: {{ int .backup.deadlineSeconds }}
      template:
        metadata:
          labels: {{- include "redisha.labels" (dict "settings" . "component" "backup" "labels" .pod.labels) | nindent 12 }}
          annotations: {{- toYaml $annotations | nindent 12 }}
        spec:
          {{- include "redisha.jobPodDefaults" . | nindent 10 }}
          initContainers:
            - name: backup
              image: {{ .engine.image }}
              command: [sh, /etc/redis/backup.sh]
              {{- include "redisha.containerDefaults" . | nindent 14 }}
              terminationMessagePolicy: FallbackToLogsOnError
              env:
                {{- include "redisha.identityEnv" . | nindent 16 }}
                - { name: SYNC_TIMEOUT_SECONDS, value: "{{ div .backup.deadlineSeconds 3 }}" }
              resources:
                requests: { cpu: 100m, memory: {{ $memory }} }
                limits: { memory: {{ $memory }} }
              volumeMounts:
                - { name: config, mountPath: /etc/redis, readOnly: true }
                - { name: run, mountPath: /run/redis }
                {{- include "redisha.secretMounts" . | indent 16 }}
                - { name: backup, mountPath: /backup }
          containers:
            - name: upload
              image: {{ .images.rclone }}
              command: [sh, /etc/redis/upload.sh]
              {{- include "redisha.containerDefaults" . | nindent 14 }}
              terminationMessagePath: /backup/result
              terminationMessagePolicy: FallbackToLogsOnError
              env:
                - { name: RCLONE_CONFIG, value: /dev/null }
                - { name: RCLONE_LOW_LEVEL_RETRIES, value: "3" }
                - { name: RCLONE_RETRIES, value: "1" }
                - { name: RCLONE_CONTIMEOUT, value: 5s }
                - { name: RCLONE_TIMEOUT, value: 1m }
                {{- if $store.bucket }}
                - { name: STORE, value: "store:{{ $store.bucket }}{{ with $store.prefix }}/{{ . }}{{ end }}" }
                - { name: RCLONE_CONFIG_STORE_TYPE, value: s3 }
                - { name: RCLONE_CONFIG_STORE_PROVIDER, value: {{ quote $store.provider }} }
                {{- with $store.endpoint }}
                - { name: RCLONE_CONFIG_STORE_ENDPOINT, value: {{ quote . }} }
                {{- end }}
                {{- if $store.forceVirtualHostedStyle }}
                - { name: RCLONE_CONFIG_STORE_FORCE_PATH_STYLE, value: "false" }
                {{- end }}
                {{- with $store.region }}
                - { name: RCLONE_CONFIG_STORE_REGION, value: {{ quote . }} }
                {{- end }}
                - { name: RCLONE_CONFIG_STORE_NO_CHECK_BUCKET, value: "true" }
                - { name: RCLONE_IGNORE_CHECKSUM, value: "true" }
                - { name: RCLONE_CONFIG_STORE_USE_MULTIPART_ETAG, value: "false" }
                {{- with $store.secret }}
                {{- include "redisha.secretEnv" (dict "name" "RCLONE_CONFIG_STORE_ACCESS_KEY_ID" "secret" . "key" "access-key-id") | nindent 16 }}
                {{- include "redisha.secretEnv" (dict "name" "RCLONE_CONFIG_STORE_SECRET_ACCESS_KEY" "secret" . "key" "secret-access-key") | nindent 16 }}
                {{- else }}
                - { name: RCLONE_CONFIG_STORE_ENV_AUTH, value: "true" }
                {{- end }}
                {{- else }}
                - { name: STORE, value: /store }
                {{- end }}
                - { name: RETENTION, value: "{{ .backup.retention | int }}" }
                - name: NAMESPACE
                  valueFrom:
                    fieldRef: { apiVersion: v1, fieldPath: metadata.namespace }
                - { name: RELEASE, value: {{ quote .name }} }
                - name: POD_NAME
                  valueFrom:
                    fieldRef: { apiVersion: v1, fieldPath: metadata.name }
                {{- if .backup.acceptFewerKeys }}
                - { name: ACCEPT_FEWER_KEYS, value: "yes" }
                {{- end }}
              resources:
                requests: { cpu: 50m, memory: 64Mi }
                limits: { memory: 256Mi }
              volumeMounts:
                - { name: config, mountPath: /etc/redis, readOnly: true }
                - { name: backup, mountPath: /backup }
                - { name: cluster, mountPath: /run/cluster, readOnly: true }
                {{- if $store.claim }}
                - { name: store, mountPath: /store }
                {{- end }}
          volumes:
            {{- include "redisha.jobVolumes" (dict "settings" . "configMaps" (list (print .name "-backup-scripts") (print .name "-backup"))) | nindent 12 }}
            - name: backup
              emptyDir: {}
            - name: cluster
              configMap: { name: kube-root-ca.crt }
            {{- with $store.claim }}
            - name: store
              persistentVolumeClaim: { claimName: {{ quote . }} }
            {{- end }}
{{- end }}
{{- end }}
