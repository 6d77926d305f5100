{{/* Generated from the library by `npm run generate`. */}}
{{- define "redisha.haproxyCfg" }}
# Clients of port 6379 reach the master, those of port 6380 a replica.
# HAProxy asks each member what it is, by INFO replication.
global
  nbthread 2
  maxconn {{ add (mul 2 $.proxy.maxConnections) 100 }}
  hard-stop-after 1s
{{- if $.tls }}
  ssl-load-extra-del-ext   # the key of tls.crt is tls.key
{{- end }}
{{ "" }}
defaults
  mode tcp
  maxconn {{ $.proxy.maxConnections }}
  retries 0
  timeout connect 1s
  # A connection pool may be idle for days. Keepalives find the clients that are gone.
  timeout client 24d
  timeout server 24d
  option tcpka
  # A member is out when two answers in a row are wrong, or do not come: after {{ $.failover.downAfter }} ms, as for Sentinel.
  option tcp-check
  timeout check {{ div $.failover.downAfter 2 }}ms
{{- if and $.tls $.tls.asksClients $.proxy.originatesTls }}
  default-server check inter 200ms fall 2 rise 1 init-state down on-marked-down shutdown-sessions ssl verify required ca-file /run/tls/ca.crt crt /run/tls/tls.crt
{{- end }}
{{- if and $.tls $.tls.asksClients (not $.proxy.originatesTls) }}
  default-server check inter 200ms fall 2 rise 1 init-state down on-marked-down shutdown-sessions check-ssl verify required ca-file /run/tls/ca.crt crt /run/tls/tls.crt
{{- end }}
{{- if and $.tls (not $.tls.asksClients) $.proxy.originatesTls }}
  default-server check inter 200ms fall 2 rise 1 init-state down on-marked-down shutdown-sessions ssl verify required ca-file /run/tls/ca.crt
{{- end }}
{{- if and $.tls (not $.tls.asksClients) (not $.proxy.originatesTls) }}
  default-server check inter 200ms fall 2 rise 1 init-state down on-marked-down shutdown-sessions check-ssl verify required ca-file /run/tls/ca.crt
{{- end }}
{{- if not $.tls }}
  default-server check inter 200ms fall 2 rise 1 init-state down on-marked-down shutdown-sessions
{{- end }}
{{ "" }}
# A master that too few replicas follow refuses writes (min-replicas-to-write), so it gets no clients.
listen master
  bind :::6379 v4v6
{{- if $.auth.secret }}
  tcp-check send-lf "*3\r\n\$4\r\nAUTH\r\n\${{ len $.auth.logins.proxy.name }}\r\n{{ $.auth.logins.proxy.name }}\r\n\$%[env(REDIS_PASSWORD),length]\r\n%[env(REDIS_PASSWORD)]\r\n"
{{- end }}
  tcp-check send "INFO replication\r\nQUIT\r\n"
{{- if $.failover.minReplicas }}
  tcp-check expect rstring "role:master\r\nconnected_slaves:[0-9]+\r\nmin_slaves_good_slaves:[{{ $.failover.minReplicas }}-9]"
{{- end }}
{{- if and $.failover.minReplicas (not $.tls) }}
  default-server downinter 50ms
{{- end }}
{{- if not $.failover.minReplicas }}
  tcp-check expect rstring "role:master\r\nconnected_slaves:[0-9]+\r\n"
{{- end }}
{{- if and (not $.failover.minReplicas) (not $.tls) }}
  default-server downinter 50ms
{{- end }}
{{- range $.memberNames }}
  server {{ . }} "${{ print "{" (upper . | replace "-" "_") }}_SERVICE_HOST-no-Service}:6379"
{{- end }}
{{ "" }}
{{- if $.failover.minReplicas }}
# Replicas that are in sync, or that lost their master less than ten seconds ago, as in a failover.
{{- end }}
{{- if not $.failover.minReplicas }}
# Replicas that are in sync, or that lost their master less than ten seconds ago, as in a failover; and a master without replicas.
{{- end }}
listen replicas
  bind :::6380 v4v6
{{- if $.auth.secret }}
  tcp-check send-lf "*3\r\n\$4\r\nAUTH\r\n\${{ len $.auth.logins.proxy.name }}\r\n{{ $.auth.logins.proxy.name }}\r\n\$%[env(REDIS_PASSWORD),length]\r\n%[env(REDIS_PASSWORD)]\r\n"
{{- end }}
  tcp-check send "INFO replication\r\nQUIT\r\n"
{{- if $.failover.minReplicas }}
  tcp-check expect rstring "master_link_status:up|master_link_down_since_seconds:[0-9]\r"
{{- end }}
{{- if not $.failover.minReplicas }}
  tcp-check expect rstring "master_link_status:up|master_link_down_since_seconds:[0-9]\r|role:master\r\nconnected_slaves:[0-9]+\r\n(slave[0-9]+:ip=[^,]*[.]invalid,[^\r]*\r\n)*[^s]"
{{- end }}
  default-server inter 1s fastinter 200ms
{{- range $.memberNames }}
  server {{ . }} "${{ print "{" (upper . | replace "-" "_") }}_SERVICE_HOST-no-Service}:6379"
{{- end }}
{{ "" }}
frontend http
  mode http
{{- if $.metrics.tls }}
  bind :::8405 v4v6 ssl crt /run/tls/tls.crt
{{- end }}
{{- if not $.metrics.tls }}
  bind :::8405 v4v6
{{- end }}
  timeout client 10s
  monitor-uri /ready
  monitor fail if { nbsrv(master) eq 0 } { nbsrv(replicas) eq 0 }
{{- if $.metrics.tls }}
  # HAProxy reads its certificate at the start. Three minutes before the certificate ends, the liveness probe fails, and HAProxy starts again.
  http-request set-var(txn.end) ssl_f_notafter,bytes(0,12)
  http-request return status 503 if { path /alive } { date(180),utime(%y%m%d%H%M%S),sub(txn.end) gt 0 }
{{- end }}
  http-request return status 200 if { path /alive }
  http-request use-service prometheus-exporter if { path /metrics }
{{- end }}
