{{/* maxmemory, the buffers, the memory limit and the volume, each derived from those that are given. */}}
{{- define "redisha.resolve.memory" }}
{{- $Mi := 1048576 }}
{{- $data := .s.data }}
{{- $storage := .v.storage | default (dict "choice" "persistentVolumeClaim") }}
{{- $volume := include "redisha.bytes" ($storage.size | default $storage.sizeLimit) | int64 }}
{{- $inMemory := eq ($storage.medium | default "") "Memory" }}
{{- if and $inMemory (not $volume) }}
  {{- include "redisha.refuse" (dict
    "path" "storage.emptyDir.sizeLimit"
    "reason" "a memory-backed volume counts against the memory limit, so it needs a size limit"
    "fix" "set one, like 1Gi"
  ) }}
{{- end }}
{{- $inMemory = ternary $volume 0 $inMemory }}

{{- $given := (.v.resources).redis | default dict }}
{{- /* An emptyDir on disk is ephemeral storage, so that limit applies to it too. */}}
{{- $volumePath := "storage" }}
{{- $diskLimit := include "redisha.bytes" $given.ephemeralStorageLimit | int64 }}
{{- if and $diskLimit (eq $storage.choice "emptyDir") (not $inMemory) (or (not $volume) (lt $diskLimit $volume)) }}
  {{- $volume = $diskLimit }}
  {{- $volumePath = "resources.redis.ephemeralStorageLimit" }}
{{- end }}
{{- $limit := include "redisha.bytes" $given.memoryLimit | int64 }}
{{- $isClaim := eq $storage.choice "persistentVolumeClaim" }}
{{- $isDurable := and $isClaim (or $data.appendOnly $data.snapshots) }}
{{- /* One server keeps room for later replicas, unless its limit is for a cache or a given maxmemory. */}}
{{- $_ := set $data "isCompact" (and (not .s.hasReplicas) $limit (or (not $isDurable) .v.maxmemory)) }}
{{- $defaultLimit := mul $Mi (empty .v.development | ternary 1024 256) }}
{{- $usual := max $defaultLimit (include "redisha.bytes" $given.memoryRequest) }}
{{- $backlog := div (add $data.backlog $Mi -1) $Mi | mul $Mi }}
{{- $smallest := add (mul 12 $Mi) ($backlog | default (mul 2 $Mi)) }}

{{- $max := include "redisha.bytes" .v.maxmemory | int64 }}
{{- if and (not .v.maxmemory) $limit }}
  {{- $max = max $smallest (include "redisha.largest" (list "redisha.memoryNeeded" $data (sub $limit $inMemory))) }}
{{- else if not .v.maxmemory }}
  {{- /* Larger buffers raise the limit, and a small volume lowers maxmemory. */}}
  {{- $plain := dict "maxmemory" (include "redisha.largest" (list "redisha.memoryNeeded" dict $usual)) }}
  {{- include "redisha.addBuffers" $plain }}
  {{- $max = add (sub $plain.maxmemory $plain.backlog) ($backlog | default $plain.backlog) }}
  {{- if le (include "redisha.memoryNeeded" (list $max $data) | int64) $usual }}
    {{- $max = include "redisha.largest" (list "redisha.memoryNeeded" $data $usual) | int64 }}
  {{- end }}
  {{- if and $volume (eq $usual $defaultLimit) }}
    {{- $max = min $max (max $smallest (include "redisha.largest" (list "redisha.volumeNeeded" $data $volume))) }}
  {{- end }}
{{- end }}

{{- $needed := add (include "redisha.memoryNeeded" (list $max $data)) $inMemory }}
{{- $onDisk := include "redisha.volumeNeeded" (list $max $data) | int64 }}
{{- if lt $max $smallest }}
  {{- include "redisha.refuse" (dict
    "path" "maxmemory"
    "got" .v.maxmemory
    "reason" "leaves too little memory for data"
    "fix" (print "raise it to at least " (include "redisha.quantity" $smallest))
  ) }}
{{- else if and $limit (gt $needed $limit) }}
  {{- include "redisha.refuse" (dict
    "path" "resources.redis.memoryLimit"
    "got" $given.memoryLimit
    "reason" "the container would exceed it"
    "fix" (printf "raise it to at least %s, or lower maxmemory and the buffers" (include "redisha.quantity" $needed))
  ) }}
{{- else if and $volume (gt $onDisk $volume) }}
  {{- include "redisha.refuse" (dict
    "path" $volumePath
    "got" (include "redisha.quantity" $volume)
    "reason" "the volume is too small for the data files, and a full volume makes a member fail"
    "fix" (printf "raise the size to at least %s, or lower maxmemory" (include "redisha.quantity" $onDisk))
  ) }}
{{- end }}

{{- $roundedUp := div (add $needed (mul 64 $Mi) -1) (mul 64 $Mi) | mul 64 $Mi }}
{{- $memory := merge (dict "maxmemory" $max) (pick $data "backlog" "replicaBuffer") }}
{{- include "redisha.addBuffers" $memory }}
{{- $_ := set $memory "limit" ($limit | default (ternary $usual $roundedUp (le $needed $usual))) }}
{{- if not (or .s.hasReplicas $data.isCompact .v.maxmemory) }}
  {{- /* A server allocates its backlog when it gets a replica, and counts it toward maxmemory. */}}
  {{- $_ := set $memory "maxmemory" (sub $max $memory.backlog) }}
{{- end }}
{{- if and (not .s.hasReplicas) $limit (not .v.maxmemory) }}
  {{- include "redisha.warnOfSmallShare" (list .s $memory) }}
{{- end }}

{{- $defaultVolume := mul $Mi (empty .v.development | ternary 8192 1024) }}
{{- range until 20 }}{{ if lt $defaultVolume $onDisk }}{{ $defaultVolume = mul $defaultVolume 2 }}{{ end }}{{ end }}
{{- $claim := merge (deepCopy $storage) (dict "size" (include "redisha.quantity" $defaultVolume) "accessModes" (list "ReadWriteOnce")) }}
{{- $sharedClass := (.root.Values.global).storageClass | default (.root.Values.global).defaultStorageClass }}
{{- if and $sharedClass (not (hasKey $claim "storageClassName")) }}
  {{- /* In other charts, a dash stands for no class. */}}
  {{- $_ := set $claim "storageClassName" (eq $sharedClass "-" | ternary "" $sharedClass) }}
  {{- $path := empty .root.Values.global.storageClass | ternary "global.defaultStorageClass" "global.storageClass" }}
  {{- include "redisha.checkFormat" (dict "types" .types "format" "storageClass" "path" $path "value" $claim.storageClassName) }}
{{- end }}
{{- include "redisha.add" (dict "to" .s "entries" (dict
  "memory" $memory
  "storage" (ternary (dict "claim" $claim) (dict "emptyDir" $storage) $isClaim)
  "isDurable" $isDurable
)) }}
{{- end }}

{{/* Warns if a limit below 1Gi leaves less than half for data. Takes (list settings memory). */}}
{{- define "redisha.warnOfSmallShare" }}
{{- $s := first . }}
{{- with last . }}
{{- if and (lt .limit 1073741824) (lt (mul 2 .maxmemory) .limit) }}
  {{- $limit := mod .limit 1048576 | empty | ternary (include "redisha.quantity" .limit) (print .limit " bytes") }}
  {{- $problem := printf "resources.redis.memoryLimit: %s leaves only %s for data" $limit (include "redisha.quantity" .maxmemory) }}
  {{- if and $s.data.isCompact (or $s.data.appendOnly $s.data.snapshots) }}
    {{- $fix := "to get more, raise the limit, or save nothing, with redisConfig: { appendonly: 'no' }" }}
    {{- include "redisha.warn" (dict "settings" $s "text" (printf "%s, because the rest is kept for saving to disk; %s" $problem $fix)) }}
  {{- else if $s.data.isCompact }}
    {{- include "redisha.warn" (dict "settings" $s "text" (print $problem "; to get more, raise the limit")) }}
  {{- else }}
    {{- $largest := include "redisha.largest" (list "redisha.memoryNeeded" (dict "isCompact" true "appendOnly" true) .limit) | int64 }}
    {{- $fix := print "to get more, raise the limit, or set maxmemory to at most " (include "redisha.quantity" $largest) }}
    {{- include "redisha.warn" (dict "settings" $s "text" (printf "%s, because the rest is kept for saving to disk and for adding members later; %s" $problem $fix)) }}
  {{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Takes (dict maxmemory backlog replicaBuffer), and sets each buffer that is 0 or missing. */}}
{{- define "redisha.addBuffers" }}
{{- $Mi := 1048576 }}
{{- $max := .maxmemory }}
{{- $backlog := max (min (div $max 10) (mul 32 $Mi)) (div $max 20) (mul 2 $Mi) | min (mul 512 $Mi) }}
{{- $buffer := max (min $max (mul 32 $Mi)) (min (div $max 2) (mul 256 $Mi)) (div $max 4) }}
{{- $_ := set . "backlog" (.backlog | default (div $backlog $Mi | mul $Mi)) }}
{{- $_ := set . "replicaBuffer" (.replicaBuffer | default (div $buffer $Mi | mul $Mi)) }}
{{- end }}

{{/* The memory limit that a maxmemory needs. Takes (list maxmemory data). */}}
{{- define "redisha.memoryNeeded" }}
{{- $Mi := 1048576 }}
{{- $max := first . }}
{{- $plan := dict "maxmemory" $max "backlog" (last .).backlog "replicaBuffer" (last .).replicaBuffer }}
{{- include "redisha.addBuffers" $plan }}
{{- /* In fortieths of a byte, to stay exact: data is 1.1 times maxmemory, and a fork copies a part of it. */}}
{{- $data := mul 44 $max }}
{{- $smallestCopy := min $data (mul 40 64 $Mi) }}
{{- if (last .).isCompact }}
  {{- $savesData := or (last .).appendOnly (last .).snapshots }}
  {{- $copyOnWrite := max (div $data 2) (empty $savesData | ternary 0 $smallestCopy) }}
  {{- div (add (mul 40 7 $Mi) $data $copyOnWrite 39) 40 }}
{{- else }}
  {{- $server := min (add (mul 40 16 $Mi) (mul 5 $max)) (mul 40 64 $Mi) }}
  {{- $copyOnWrite := max (div $data 4) $smallestCopy }}
  {{- add (div (add $server $data $copyOnWrite 39) 40) (max (sub $plan.replicaBuffer $plan.backlog) 0) }}
{{- end }}
{{- end }}

{{/* The volume that a maxmemory needs. Takes (list maxmemory data). */}}
{{- define "redisha.volumeNeeded" }}
{{- $max := first . }}
{{- with last . }}
  {{- if .appendOnly }}
    {{- $newFile := add $max (max $max 67108864) }}
    {{- $oldFile := max (div (add (mul $newFile (add 100 .rewritePercentage)) 99) 100) .rewriteMinSize }}
    {{- add $oldFile $newFile $max }}
  {{- else }}
    {{- mul $max (add (ternary 2 0 .snapshots) (ternary 1 0 .copies)) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The largest maxmemory, in whole mebibytes, whose need fits. Takes (list needTemplate data available). */}}
{{- define "redisha.largest" }}
{{- $found := 0 }}
{{- $step := 4398046511104 }}
{{- range until 23 }}
  {{- $need := include (first $) (list (add $found $step) (index $ 1)) | int64 }}
  {{- if le $need (last $) }}{{ $found = add $found $step }}{{ end }}
  {{- $step = div $step 2 }}
{{- end }}
{{- $found }}
{{- end }}
