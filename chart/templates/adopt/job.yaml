{{- include "redisha.resolve" . }}
{{- with $s := .settings }}
{{- if .adopt }}
{{- /* The last hook, because a parent's hooks may need to write. */}}
{{- $hook := dict "helm.sh/hook" "pre-upgrade" "helm.sh/hook-weight" "9999" "helm.sh/hook-output-log-policy" "hook-failed" }}
apiVersion: batch/v1
kind: Job
metadata: {{- include "redisha.metadata" (dict "settings" . "name" .adopt.name "component" "backup" "own" (dict "annotations" $hook)) | nindent 2 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ int .adopt.timeoutSeconds }}
  # If the upgrade fails later, the log says how to lift the fence.
  ttlSecondsAfterFinished: 86400
  template:
    metadata:
      {{- /* It joins the old members, so a mesh or a policy must treat it as a member. */}}
      labels: {{- merge dict .adopt.labels (.pod.memberLabels | default dict) (.pod.labels | default dict) .labels | toYaml | nindent 8 }}
      {{- $annotations := merge dict (.pod.memberAnnotations | default dict) (.pod.annotations | default dict) }}
      annotations: {{- mergeOverwrite $annotations (include "redisha.veleroExclusion" $annotations | fromJson) | toYaml | nindent 8 }}
    spec:
      {{- include "redisha.jobPodDefaults" . | nindent 6 }}
      {{- /* The volume may stay where this pod runs, so member 0 must be allowed there. */}}
      {{- with .placement.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      containers:
        - name: adopt
          image: {{ .engine.image }}
          command: [sh, /etc/redis/adopt.sh]
          {{- include "redisha.containerDefaults" . | nindent 10 }}
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - { name: POD_NAME, value: adopt }
            - { name: MEMBERS, value: "" }
            - name: OLD_SERVERS
              value: {{- range .adopt.pods }} {{ . }}.{{ $s.adopt.service }}{{ end }}
            - { name: ROOM, value: "{{ (include "redisha.state" $ | fromJson).room | int64 }}" }
            - { name: FENCE, value: "{{ .adopt.fence }}" }
            - name: LIFT_COMMAND
              value: |- {{- include "redisha.liftCommand" . | nindent 16 }}
            {{- range .pod.env }}
            - {{ toJson . }}
            {{- end }}
          resources: {{- toYaml .resources.redis | nindent 12 }}
          volumeMounts:
            - { name: config, mountPath: /etc/redis, readOnly: true }
            - { name: run, mountPath: /run/redis }
            - { name: data, mountPath: /data }
            {{- include "redisha.secretMounts" . | indent 12 }}
            {{- with .pod.volumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
      volumes:
        {{- include "redisha.jobVolumes" (dict "settings" . "configMaps" (list .adopt.name)) | nindent 8 }}
        - name: data
          persistentVolumeClaim: { claimName: data-{{ .name }}-0 }
        {{- with .pod.volumes }}{{ toYaml . | nindent 8 }}{{ end }}
{{- end }}
{{- end }}
