{{/* Generated from the library by `npm run generate`. */}}
{{- define "redisha.onCallCard" }}
{{- if $.hasReplicas }}
NO MASTER FOR 2 MINUTES? Add -n NAMESPACE to every command.
{{- end }}
{{- if and $.hasReplicas $.isDurable }}
1. Get {{ $.failover.quorum }} of the {{ $.members }} pods running, and read their logs. Don't delete or roll back a PVC with data.
{{- end }}
{{- if and $.hasReplicas (not $.isDurable) }}
1. Get {{ $.failover.quorum }} of the {{ $.members }} pods running, and read their logs. Don't delete a pod that has keys.
{{- end }}
{{- if $.hasReplicas }}
2. Compare the copies, from any running pod N. This only reads, and prints the command for step 3:
     kubectl exec {{ $.name }}-N -- sh /etc/redis/status.sh
3. If the last master can't come back with its data, run that command. The copy that you choose
{{- end }}
{{- if and $.hasReplicas $.isDurable }}
   OVERWRITES all others, even a master that returns later. Snapshot volumes you may need first.
{{- end }}
{{- if and $.hasReplicas (not $.isDurable) }}
   OVERWRITES all others, even a master that returns later.
{{- end }}
{{- if $.hasReplicas }}
{{ "" }}
EVENT                        WRITES STOP FOR                          ACKNOWLEDGED WRITES LOST
master drained or deleted    ~1 s; up to 1 min if replicas lag        none
{{- end }}
{{- if and $.hasReplicas $.isDurable }}
  and no replica catches up  until that pod is back                   none
{{- end }}
{{- if and $.hasReplicas (not $.isDurable) }}
  and no replica catches up  up to 1 min, or until step 3             those not on every replica
{{- end }}
{{- if $.hasReplicas }}
master crash, force delete   ~2 s                                     those not on every replica
master's node dies           {{ print "~" (add (div (add $.failover.downAfter 500) 1000) 3) " s" | printf "%-41s" }}those not on every replica
{{- end }}
{{- if and $.hasReplicas $.failover.minReplicas }}
master hangs or is cut off   {{ print "~" (add (div (add $.failover.downAfter 500) 1000) 3) " s" | printf "%-41s" }}unreplicated, plus up to {{ add $.failover.maxLagSeconds 2 }} s
{{- end }}
{{- if and $.hasReplicas (not $.failover.minReplicas) }}
master hangs or is cut off   {{ print "~" (add (div (add $.failover.downAfter 500) 1000) 3) " s" | printf "%-41s" }}all that it takes meanwhile
{{- end }}
{{- if and $.hasReplicas $.isDurable }}
all pods restart             {{ print "until the last master and " (sub $.failover.quorum 1) " more are up" | printf "%-41s" }}none
{{- end }}
{{- if and $.hasReplicas $.isDurable $.data.appendOnly (eq $.data.appendFsync "always") }}
power cut on all nodes       {{ print "until the last master and " (sub $.failover.quorum 1) " more are up" | printf "%-41s" }}none
{{- end }}
{{- if and $.hasReplicas $.isDurable $.data.appendOnly (not (eq $.data.appendFsync "always")) (eq $.data.appendFsync "everysec") }}
power cut on all nodes       {{ print "until the last master and " (sub $.failover.quorum 1) " more are up" | printf "%-41s" }}about the last 2 s
{{- end }}
{{- if and $.hasReplicas $.isDurable $.data.appendOnly (not (eq $.data.appendFsync "always")) (not (eq $.data.appendFsync "everysec")) }}
power cut on all nodes       {{ print "until the last master and " (sub $.failover.quorum 1) " more are up" | printf "%-41s" }}the last 30 s or so
{{- end }}
{{- if and $.hasReplicas $.isDurable (not $.data.appendOnly) }}
power cut on all nodes       {{ print "until the last master and " (sub $.failover.quorum 1) " more are up" | printf "%-41s" }}all since the last snapshot
{{- end }}
{{- if and $.hasReplicas (not $.isDurable) }}
all pods restart             until all pods are up                    ALL: the data is not persisted
{{- end }}
{{- if and $.hasReplicas $.failover.minReplicas }}
This assumes healthy replicas. Writes need {{ $.failover.minReplicas }} of them. If no current one can be promoted, Sentinel
{{- end }}
{{- if and $.hasReplicas (not $.failover.minReplicas) }}
This assumes healthy replicas. If no current one can be promoted, Sentinel
{{- end }}
{{- if $.hasReplicas }}
may promote one that was unreachable or frozen, and all that it missed is lost.
{{- end }}
{{- if and $.hasReplicas $.isDurable }}
After a full restart the master waits up to {{ add (div $.failover.downAfter 500) 32 }} s for missing pods, or longer if its log says so.
{{- end }}
{{- if $.hasReplicas }}
A dead node's pod stays down until the node returns, is deleted, or is tainted out-of-service.
MOVE THE MASTER by deleting its pod. SENTINEL FAILOVER by hand can lose writes.
{{- end }}
{{- if and $.hasReplicas $.isDurable }}
DISK GONE FOR GOOD? Give its pod a new one: kubectl delete pvc/data-{{ $.name }}-N pod/{{ $.name }}-N
{{- end }}
{{- if not $.hasReplicas }}
REDIS IS DOWN? There is one member and no failover: Redis is down whenever its pod is.
See what it waits for (add -n NAMESPACE):  kubectl logs {{ $.name }}-0
{{- end }}
{{- if and (not $.hasReplicas) $.isDurable $.data.appendOnly (eq $.data.appendFsync "always") }}
A planned restart loses nothing. Lost in a power cut: none.
{{- end }}
{{- if and (not $.hasReplicas) $.isDurable $.data.appendOnly (not (eq $.data.appendFsync "always")) (eq $.data.appendFsync "everysec") }}
A planned restart loses nothing. Lost in a power cut: about the last 2 s.
{{- end }}
{{- if and (not $.hasReplicas) $.isDurable $.data.appendOnly (not (eq $.data.appendFsync "always")) (not (eq $.data.appendFsync "everysec")) }}
A planned restart loses nothing. Lost in a power cut: the last 30 s or so.
{{- end }}
{{- if and (not $.hasReplicas) $.isDurable (not $.data.appendOnly) }}
A planned restart loses nothing. Lost in a crash or power cut: all since the last snapshot.
{{- end }}
{{- if and (not $.hasReplicas) (not $.isDurable) }}
The data is not persisted: a new pod starts empty.
{{- end }}
{{ "" }}
{{- if and $.auth.secret (eq $.auth.mode "users") }}
PASSWORD: {{ $.auth.client.key }} in the Secret "{{ $.auth.client.secret }}", which must exist.
The members' own is on each volume. To change {{ $.auth.client.key }}, with all pods Ready:
{{- end }}
{{- if and $.auth.secret (not (eq $.auth.mode "users")) }}
PASSWORD: {{ $.auth.client.key }} in the Secret "{{ $.auth.client.secret }}", which must exist. It grants all rights.
It is also on each volume, in Sentinel's file. To change it, with all pods Ready:
{{- end }}
{{- if $.auth.secret }}
1. Add NEW as {{ $.auth.client.key }}-other. 2. Swap the two values. 3. Move clients, remove -other.
After EACH step: kubectl rollout restart sts/{{ $.name }} && kubectl rollout status sts/{{ $.name }}
{{- end }}
{{- if $.hasReplicas }}
CLIENTS ask the Sentinels {{ $.name }}-N:26379 (list all) for "{{ $.masterName }}". {{ $.name }}:6379 is often a replica.
{{- end }}
{{- if not $.hasReplicas }}
CLIENTS ask Sentinel at {{ $.name }}:26379 for "{{ $.masterName }}".
{{- end }}
Generated by cdk8s-redis-ha; see its runbooks. To review the scripts, start at topology.sh.
{{- end }}
