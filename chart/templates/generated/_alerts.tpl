{{/* Generated from the library by `npm run generate`. */}}
{{- define "redisha.alertGroups" }}
- name: "{{ $.namespace }}/{{ $.name }} failover"
  rules:
    - alert: 'RedisDown'
      expr: 'absent(redis_up{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"} == 1)'
      for: '{{ add $.failover.electionSeconds (mul 2 $.metrics.scrapeSeconds) }}s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'critical'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: no Redis server is responding'
        description: 'Reads and writes fail, or Prometheus cannot reach the exporters. Check that the pods are running.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisDown") | toJson }}
    - alert: 'RedisNoMaster'
      expr: 'count(redis_up{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"} == 1) unless count(redis_instance_info{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics",role="master"})'
      for: '{{ add $.failover.electionSeconds (mul 2 $.metrics.scrapeSeconds) }}s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'critical'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: no member is responding as master'
        description: 'Writes fail: there is no master, or it has reached maxclients. The redis container logs show what each member is waiting for.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisNoMaster") | toJson }}
{{- if $.hasReplicas }}
    - alert: 'RedisSeveralMasters'
      expr: 'count(redis_instance_info{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics",role="master"}) > 1'
      for: '{{ add (div (add $.failover.downAfter 999) 1000) (mul 2 $.metrics.scrapeSeconds) }}s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'critical'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: {{ "{{" }} $value }} members claim to be master'
        description: 'Writes to one of them may be lost when it becomes a replica again.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisSeveralMasters") | toJson }}
    - alert: 'RedisSentinelsDisagree'
      expr: 'count(count by (master_address) (redis_sentinel_master_status{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-sentinel"})) > 1'
      for: '120s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'critical'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: the Sentinels report {{ "{{" }} $value }} different masters'
        description: 'Some clients are sent to a member that rejects writes.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisSentinelsDisagree") | toJson }}
    - alert: 'RedisQuorumUnreachable'
      expr: 'max(redis_sentinel_master_ckquorum_status{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-sentinel"}) == 0'
      for: '{{ mul 2 $.metrics.scrapeSeconds }}s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'critical'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: no Sentinel can reach a majority'
        description: 'If the master fails now, there is no failover.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisQuorumUnreachable") | toJson }}
    - alert: 'RedisSentinelMissing'
      expr: 'min(redis_sentinel_master_ok_sentinels{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-sentinel"}) < {{ $.members }}'
      for: '600s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: a Sentinel sees only {{ "{{" }} $value }} of {{ $.members }} Sentinels'
        description: 'The release tolerates fewer failures. Check for a missing pod or a network partition.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisSentinelMissing") | toJson }}
    - alert: 'RedisGhostSentinel'
      expr: 'max(redis_sentinel_master_sentinels{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-sentinel"}) > {{ $.members }}'
      for: '600s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: a Sentinel knows {{ "{{" }} $value }} Sentinels instead of {{ $.members }}'
        description: 'Stale Sentinels count toward the majority, so a failover may not get enough votes.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisGhostSentinel") | toJson }}
    - alert: 'RedisGhostReplica'
      expr: 'max(redis_sentinel_master_slaves{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-sentinel"}) > {{ sub $.members 1 }}'
      for: '600s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: a Sentinel knows {{ "{{" }} $value }} replicas instead of {{ sub $.members 1 }}'
        description: 'A server outside the release is replicating, or a member was removed.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisGhostReplica") | toJson }}
    - alert: 'RedisFailoversFlap'
      expr: 'changes(max(redis_sentinel_master_config_epoch{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-sentinel"})[1h:{{ $.metrics.scrapeSeconds }}s]) > 4'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: the master changed {{ "{{" }} $value }} times within an hour'
        description: 'Each change briefly interrupts writes. Check why the masters fail: memory, nodes, slow scripts.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisFailoversFlap") | toJson }}
    - alert: 'RedisSentinelTilt'
      expr: 'max(redis_sentinel_tilt{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-sentinel"}) == 1'
      for: '{{ add 60 (mul 2 $.metrics.scrapeSeconds) }}s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: a Sentinel is in TILT mode'
        description: 'It cannot take part in a failover. Its node is short of CPU, or its clock is jumping.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisSentinelTilt") | toJson }}
- name: "{{ $.namespace }}/{{ $.name }} replication"
  rules:
{{- end }}
{{- if and $.hasReplicas $.failover.minReplicas }}
    - alert: 'RedisWritesBlocked'
      expr: '(count(redis_connected_slave_lag_seconds{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics",slave_ip!~".*standby.invalid",slave_state="online"} <= {{ $.failover.maxLagSeconds }}) or vector(0)) < {{ $.failover.minReplicas }} and count(redis_instance_info{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics",role="master"})'
      for: '{{ add $.failover.maxLagSeconds (mul 2 $.metrics.scrapeSeconds) }}s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'critical'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: the master has {{ "{{" }} $value }} in-sync replicas, but needs {{ $.failover.minReplicas }} to accept writes'
        description: 'Writes fail with NOREPLICAS. Bring the other members back; writes then resume automatically.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisWritesBlocked") | toJson }}
{{- end }}
{{- if $.hasReplicas }}
    - alert: 'RedisReplicaDown'
      expr: 'min(redis_sentinel_master_ok_slaves{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-sentinel"}) < {{ sub $.members 1 }}'
      for: '600s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: a Sentinel can reach only {{ "{{" }} $value }} of {{ sub $.members 1 }} replicas'
        description: 'The release tolerates fewer failures. Check which pod is down, and why.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisReplicaDown") | toJson }}
    - alert: 'RedisReplicaDisconnected'
      expr: 'redis_master_link_up{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"} == 0'
      for: '600s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: {{ "{{" }} $labels.pod }} is not connected to the master'
        description: 'Its data is going stale, and it cannot become master. Its log shows the master''s reply.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisReplicaDisconnected") | toJson }}
    - alert: 'RedisReplicaLags'
      expr: 'max by (slave_ip) (redis_connected_slave_lag_seconds{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics",slave_ip!~".*standby.invalid"}) > {{ $.failover.maxLagSeconds }}'
      for: '300s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: the replica {{ "{{" }} $labels.slave_ip }} is {{ "{{" }} $value }} s behind'
        description: 'It does not count toward min-replicas-to-write, and a switchover leaves it behind. Check its node''s CPU, disk and network.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisReplicaLags") | toJson }}
    - alert: 'RedisStandbyLags'
      expr: 'max(redis_connected_slave_offset_bytes{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics",slave_ip=~".*standby.invalid"}) < max(redis_master_repl_offset{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"} offset {{ add 60 $.metrics.scrapeSeconds }}s)'
      for: '600s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: the standby is more than a minute behind'
        description: 'If it is promoted now, these writes are lost. The link between the clusters is too slow for the write load.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisStandbyLags") | toJson }}
    - alert: 'RedisFullSyncLoop'
      expr: 'sum(increase(redis_replica_resyncs_full{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"}[1h])) > {{ mul 3 $.members }}'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: replicas needed {{ "{{" }} printf "%.0f" $value }} full syncs within an hour'
        description: 'A full sync keeps failing and restarting. The master''s log shows why it closes the connection.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisFullSyncLoop") | toJson }}
{{- end }}
- name: "{{ $.namespace }}/{{ $.name }} servers"
  rules:
    - alert: 'RedisWritesRefused'
      expr: 'sum by (err) (rate(redis_errors_total{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics",err=~"MISCONF|NOREPLICAS|OOM"}[{{ mul 4 $.metrics.scrapeSeconds }}s])) > 0'
      for: '{{ mul 5 $.metrics.scrapeSeconds }}s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'critical'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: the master is rejecting writes with {{ "{{" }} $labels.err }}'
        description: 'The reason: {{ "{{" }} if eq $labels.err "MISCONF" }}it cannot write to its disk{{ "{{" }} else if eq $labels.err "NOREPLICAS" }}too few replicas are in sync{{ "{{" }} else }}its memory is full{{ "{{" }} end }}.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisWritesRefused") | toJson }}
    - alert: 'RedisPersistenceFails'
      expr: 'redis_aof_last_write_status{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"} == 0 or redis_aof_last_bgrewrite_status{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"} == 0 or redis_rdb_last_bgsave_status{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"} == 0'
      for: '300s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'critical'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: {{ "{{" }} $labels.pod }} cannot write its data to disk'
        description: 'If it crashes, it loses the unsaved writes. The usual cause is a full volume.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisPersistenceFails") | toJson }}
{{- if or (not (hasPrefix "allkeys-" $.maxmemoryPolicy)) (not (ne $.maxmemoryPolicy "noeviction")) }}
    - alert: 'RedisMemoryNearLimit'
      expr: 'max(redis_memory_used_bytes{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"} / redis_memory_max_bytes{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"}) > 0.9'
      for: '600s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: {{ "{{" }} $value | humanizePercentage }} of maxmemory is in use'
        description: 'At 100%, writes fail with OOM. Stop the client that is filling it, delete data, or raise maxmemory.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisMemoryNearLimit") | toJson }}
{{- end }}
{{- if ne $.maxmemoryPolicy "noeviction" }}
    - alert: 'RedisEvictsKeys'
      expr: 'sum(increase(redis_evicted_keys_total{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"}[1h])) > max(sum by (pod) (redis_db_keys{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"}))'
      for: '600s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: {{ "{{" }} printf "%.0f" $value }} keys were evicted within an hour, more than are stored'
        description: 'The working set does not fit in memory, so most of it is evicted before it is read again.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisEvictsKeys") | toJson }}
{{- end }}
    - alert: 'RedisConnectionsRejected'
      expr: 'sum by (pod) (increase(redis_rejected_connections_total{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"}[{{ mul 4 $.metrics.scrapeSeconds }}s])) > 0 or max by (pod) (redis_connected_clients{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"} / redis_max_clients{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics",endpoint="http-metrics"}) > 0.9'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: {{ "{{" }} $labels.pod }} is at or near maxclients'
        description: 'At the limit, it rejects new connections. Check which application is leaking connections.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisConnectionsRejected") | toJson }}
{{- if $.storage.claim }}
    - alert: 'RedisVolumeNearFull'
      expr: 'kubelet_volume_stats_available_bytes{namespace="{{ $.namespace }}",persistentvolumeclaim=~"data-{{ $.name }}-[0-9]+"} / kubelet_volume_stats_capacity_bytes{namespace="{{ $.namespace }}",persistentvolumeclaim=~"data-{{ $.name }}-[0-9]+"} < 0.1'
      for: '900s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: the volume {{ "{{" }} $labels.persistentvolumeclaim }} has {{ "{{" }} $value | humanizePercentage }} left'
        description: 'A master with a full volume rejects writes. Expand the PVCs.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisVolumeNearFull") | toJson }}
{{- end }}
{{- if $.auth.secret }}
    - alert: 'RedisPasswordsRefused'
      expr: 'sum(increase(redis_acl_access_denied_auth_total{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics"}[10m])) > 10'
      for: '900s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: {{ "{{" }} printf "%.0f" $value }} logins failed within ten minutes'
        description: 'An application has an old password, or an attacker is guessing. ACL LOG shows the user and the address, which may be a proxy''s.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisPasswordsRefused") | toJson }}
{{- end }}
{{- if and $.tls $.tls.issuerRef }}
    - alert: 'RedisCertificateExpires'
      expr: 'time() - certmanager_certificate_renewal_timestamp_seconds{namespace="{{ $.namespace }}",name="{{ $.tls.secret }}"} > 3600'
      for: '600s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: the certificate in the Secret {{ $.tls.secret }} was not renewed'
        description: 'When it expires, members and clients refuse all new connections.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisCertificateExpires") | toJson }}
{{- end }}
{{- if and $.tls (not $.tls.issuerRef) }}
    - alert: 'RedisCertificateExpires'
      expr: 'x509_cert_not_after{secret_namespace="{{ $.namespace }}",secret_name="{{ $.tls.secret }}"} - time() < 1209600'
      for: '600s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: the certificate in the Secret {{ $.tls.secret }} expires in {{ "{{" }} $value | humanizeDuration }}'
        description: 'When it expires, members and clients refuse all new connections.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisCertificateExpires") | toJson }}
{{- end }}
    - alert: 'RedisBackupFails'
      expr: 'max(kube_job_status_start_time{namespace="{{ $.namespace }}",job_name=~"{{ $.name }}-backup-[0-9]+"} and on (job_name) kube_job_failed{namespace="{{ $.namespace }}",job_name=~"{{ $.name }}-backup-[0-9]+",condition="true"} == 1) > (max(kube_cronjob_status_last_successful_time{namespace="{{ $.namespace }}",cronjob="{{ $.name }}-backup"}) or max(kube_cronjob_created{namespace="{{ $.namespace }}",cronjob="{{ $.name }}-backup"}))'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: the backup started at {{ "{{" }} $value | humanizeTimestamp }} failed'
        description: 'It could not be taken, test-restored or uploaded. Older backups are intact. Check the Job''s log.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisBackupFails") | toJson }}
    - alert: 'RedisBackupSuspect'
      expr: 'max(redis_backup_suspect{namespace="{{ $.namespace }}",job="{{ $.name }}-backup"}) == 1'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: the latest backup has lost most keys'
        description: 'Restore the last good backup, or accept the loss if it was intended.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisBackupSuspect") | toJson }}
    - alert: 'RedisBackupTooOld'
      expr: 'max(kube_cronjob_status_last_schedule_time{namespace="{{ $.namespace }}",cronjob="{{ $.name }}-backup"}) > (max(kube_cronjob_status_last_successful_time{namespace="{{ $.namespace }}",cronjob="{{ $.name }}-backup"}) or max(kube_cronjob_created{namespace="{{ $.namespace }}",cronjob="{{ $.name }}-backup"})) or max(kube_cronjob_next_schedule_time{namespace="{{ $.namespace }}",cronjob="{{ $.name }}-backup"}) < time() or max(kube_cronjob_spec_suspend{namespace="{{ $.namespace }}",cronjob="{{ $.name }}-backup"}) == 1'
      for: '7200s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: a backup is overdue'
        description: 'Its Job is failing, stuck or not starting, or the CronJob is suspended.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisBackupTooOld") | toJson }}
- name: "{{ $.namespace }}/{{ $.name }} reach"
  rules:
{{- if $.proxy }}
    - alert: 'RedisProxyWithoutMaster'
      expr: 'absent(haproxy_backend_active_servers{namespace="{{ $.namespace }}",job="{{ $.name }}-proxy-metrics",proxy="master"} > 0)'
      for: '{{ add $.failover.electionSeconds (mul 2 $.metrics.scrapeSeconds) }}s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'critical'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: no proxy can find a master that accepts writes'
        description: 'Writes through the Service {{ $.name }}-master fail. If the release has a master, check the proxy logs.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisProxyWithoutMaster") | toJson }}
{{- end }}
    - alert: 'RedisExporterDown'
      expr: 'up{namespace="{{ $.namespace }}",job="{{ $.name }}-metrics"} == 0'
      for: '600s'
      labels:
        {{- with $.metrics.alerts.alertLabels }}{{ toYaml . | nindent 8 }}{{ end }}
        severity: 'warning'
        namespace: '{{ $.namespace }}'
        release: '{{ $.name }}'
      annotations:
        summary: '{{ $.namespace }}/{{ $.name }}: Prometheus cannot scrape {{ "{{" }} $labels.pod }} at {{ "{{" }} $labels.instance }}'
        description: 'The other alerts do not cover this member. If the pod is running, check its exporter logs and the NetworkPolicy.'
        runbook_url: {{ include "redisha.runbook" (list $ "RedisExporterDown") | toJson }}
{{- end }}
