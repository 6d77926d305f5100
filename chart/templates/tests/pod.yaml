{{- include "redisha.resolve" . }}
{{- with .settings }}
{{- $annotations := merge (dict "helm.sh/hook" "test") (.pod.annotations | default dict) }}
{{- $annotations = mergeOverwrite $annotations (include "redisha.veleroExclusion" $annotations | fromJson) }}
{{- $own := dict "labels" .pod.labels "annotations" $annotations }}
apiVersion: v1
kind: Pod
metadata: {{- include "redisha.metadata" (dict "settings" . "name" (print .name "-test") "component" "verification" "own" $own) | nindent 2 }}
spec:
  {{- include "redisha.jobPodDefaults" . | nindent 2 }}
  containers:
    - name: verification
      image: {{ .engine.image }}
      command: [sh, /etc/redis/verify.sh]
      {{- include "redisha.containerDefaults" . | nindent 6 }}
      terminationMessagePolicy: FallbackToLogsOnError
      env:
        {{- include "redisha.identityEnv" . | nindent 8 }}
        - { name: WAIT_SECONDS, value: "240" }
        - { name: CLIENT_SERVICE, value: {{ include "redisha.address" .name }} }
        {{- if not .hasReplicas }}
        - { name: MASTER_SERVICE, value: {{ include "redisha.address" .services.master.name }} }
        {{- else if .clientRedisPort }}
        - { name: READ_SERVICE, value: {{ include "redisha.address" .name }} }
        {{- end }}
        {{- if .proxy }}
        - { name: WRITE_PROXY, value: {{ include "redisha.address" .services.master.name }} }
        - { name: READ_PROXY, value: {{ include "redisha.address" (print .name "-replicas") }} }
        {{- end }}
        {{- if .proxy.originatesTls }}
        - { name: PROXY_OPTIONS, value: "" }
        {{- end }}
      resources:
        requests: { cpu: 50m, memory: 32Mi }
        limits: { memory: 128Mi }
      volumeMounts:
        - { name: config, mountPath: /etc/redis, readOnly: true }
        - { name: run, mountPath: /run/redis }
        {{- include "redisha.secretMounts" . | indent 8 }}
  volumes: {{- include "redisha.jobVolumes" (dict "settings" . "configMaps" (list (print .name "-test"))) | nindent 4 }}
{{- end }}
