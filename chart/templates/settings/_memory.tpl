{{/*
maxmemory, the buffers, the memory limit and the volume, each derived from those that are given.
The data gets half the limit minus 8 MiB. lib/server/configuration/memory.ts explains the shares.
*/}}
{{- define "redisha.resolve.memory" }}
{{- $warnings := list }}
{{- $Mi := 1048576 }}
{{- $data := .settings.data }}
{{- $storage := .values.storage | default (dict "choice" "persistentVolumeClaim") }}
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

{{- $given := (.values.resources).redis | default dict }}
{{- /* An emptyDir on disk is ephemeral storage, so that limit applies to it too. */}}
{{- $volumePath := "storage" }}
{{- $diskLimit := include "redisha.bytes" $given.ephemeralStorageLimit | int64 }}
{{- $isEmptyDirOnDisk := and (eq $storage.choice "emptyDir") (not $inMemory) }}
{{- if and $diskLimit $isEmptyDirOnDisk (or (not $volume) (lt $diskLimit $volume)) }}
  {{- $volume = $diskLimit }}
  {{- $volumePath = "resources.redis.ephemeralStorageLimit" }}
{{- end }}
{{- $limit := include "redisha.bytes" $given.memoryLimit | int64 }}
{{- $isClaim := eq $storage.choice "persistentVolumeClaim" }}
{{- $isDurable := and $isClaim (or $data.appendOnly $data.snapshots) }}
{{- $defaultLimit := mul $Mi (empty .values.development | ternary 1024 256) }}
{{- $usualLimit := max $defaultLimit (include "redisha.bytes" $given.memoryRequest) }}
{{- $buffers := pick $data "backlog" "replicaBuffer" }}
{{- $smallestRoom := mul 12 $Mi }}
{{- $smallestLimit := include "redisha.memoryNeeded" (dict "room" $smallestRoom "buffers" $buffers) | add $inMemory }}
{{- if and $limit (lt $limit $smallestLimit) }}
  {{- include "redisha.refuse" (dict
    "path" "resources.redis.memoryLimit"
    "got" $given.memoryLimit
    "reason" "leaves too little memory for data"
    "fix" (print "raise it to at least " (include "redisha.quantity" $smallestLimit))
  ) }}
{{- end }}

{{- /* One server gets the same volume and room as several members, so that it can grow into them. */}}
{{- $replicatedMax := include "redisha.bytes" .values.maxmemory | int64 }}
{{- if and (not .values.maxmemory) $limit }}
  {{- $room := include "redisha.roomForData" (dict "memory" (sub $limit $inMemory) "buffers" $buffers) }}
  {{- $replicatedMax = include "redisha.maxmemoryFor" (dict "room" $room "buffers" $buffers) }}
{{- else if not .values.maxmemory }}
  {{- /* Larger buffers raise the limit, and a small volume lowers maxmemory. */}}
  {{- $room := include "redisha.roomForData" (dict "memory" $usualLimit "buffers" dict) }}
  {{- $replicatedMax = include "redisha.maxmemoryFor" (dict "room" $room "buffers" $buffers) }}
  {{- if and $volume (eq $usualLimit $defaultLimit) }}
    {{- $smallest := include "redisha.maxmemoryFor" (dict "room" $smallestRoom "buffers" $buffers) }}
    {{- $largest := include "redisha.largestMaxmemory" (dict "volume" $volume "data" $data) }}
    {{- $replicatedMax = min $replicatedMax (max $largest $smallest) }}
  {{- end }}
{{- end }}
{{- /* The inverse of redisha.maxmemoryFor. */}}
{{- $backlog := $buffers.backlog | default (div (add $replicatedMax (mul 8 $Mi)) (mul 17 $Mi) | mul $Mi) }}
{{- $room := sub $replicatedMax $backlog }}
{{- if not .settings.hasReplicas }}
  {{- $backlog = $buffers.backlog | default $Mi }}
  {{- if .values.maxmemory }}{{ $room = sub $replicatedMax $backlog }}{{ end }}
{{- end }}

{{- $needed := include "redisha.memoryNeeded" (dict "room" $room "buffers" $buffers) | add $inMemory }}
{{- $roundedUp := div (add $needed (mul 64 $Mi) -1) (mul 64 $Mi) | mul 64 $Mi }}
{{- $limit = $limit | default (ternary $usualLimit $roundedUp (le $needed $usualLimit)) }}
{{- $available := sub $limit $inMemory }}
{{- $safeRoom := include "redisha.roomForData" (dict "memory" $available "buffers" $buffers) | int64 }}
{{- $largestRoom := div $available (mul 6 $Mi) | mul $Mi | add $safeRoom }}
{{- $raiseLimit := printf "raise resources.redis.memoryLimit to %s, or leave maxmemory out" (include "redisha.quantity" $needed) }}
{{- $onDisk := include "redisha.volumeNeeded" (dict "maxmemory" $replicatedMax "data" $data) | int64 }}
{{- if lt $room $smallestRoom }}
  {{- include "redisha.refuse" (dict
    "path" "maxmemory"
    "got" .values.maxmemory
    "reason" "leaves too little memory for data beside the replication backlog"
    "fix" (print "raise it to at least " (include "redisha.quantity" (add $smallestRoom (max $backlog $Mi))))
  ) }}
{{- else if gt $room $largestRoom }}
  {{- include "redisha.refuse" (dict
    "path" "maxmemory"
    "got" .values.maxmemory
    "reason" "the container would exceed its memory limit"
    "fix" $raiseLimit
  ) }}
{{- else if and $volume (gt $onDisk $volume) }}
  {{- include "redisha.refuse" (dict
    "path" $volumePath
    "got" (include "redisha.quantity" $volume)
    "reason" "the volume is too small for the data files, and a full volume makes a member fail"
    "fix" (printf "raise the size to at least %s, or lower maxmemory" (include "redisha.quantity" $onDisk))
  ) }}
{{- else if gt $room $safeRoom }}
  {{- $risk := "maxmemory: a full server can be OOM-killed while it saves or syncs; " }}
  {{- $warnings = append $warnings (print $risk $raiseLimit) }}
{{- end }}

{{- $memoryInUse := add $room (mul 8 $Mi) | mul 2 | min $available }}
{{- $memory := dict
  "limit" $limit
  "maxmemory" (add $room $backlog)
  "backlog" $backlog
  "replicaBuffer" (div $available (mul 4 $Mi) | mul $Mi)
  "clientBuffers" (div $available (mul 4 $Mi) | mul $Mi)
  "largestValue" (div (mul 3 $available) (mul 32 $Mi) | min 512 | mul $Mi)
  "ignoredFragmentation" (div $memoryInUse (mul 16 $Mi) | mul $Mi)
}}

{{- $defaultVolume := mul $Mi (empty .values.development | ternary 8192 1024) }}
{{- range until 20 }}{{ if lt $defaultVolume $onDisk }}{{ $defaultVolume = mul $defaultVolume 2 }}{{ end }}{{ end }}
{{- /* Kubernetes limits a pod to the sum of its containers' limits, so Redis must add its share. */}}
{{- $limited := list }}
{{- range $container := list "sentinel" "exporter" }}
  {{- if dig $container "ephemeralStorageLimit" "" ($.values.resources | default dict) }}
    {{- $limited = append $limited $container }}
  {{- end }}
{{- end }}
{{- if and $isEmptyDirOnDisk $limited (not $diskLimit) }}
  {{- $names := join " and " $limited }}
  {{- include "redisha.refuse" (dict
    "path" "resources.redis.ephemeralStorageLimit"
    "reason" (printf "Kubernetes would count the data in the emptyDir against the ephemeral storage limit of %s, and evict every member once the data outgrows it" $names)
    "fix" (printf "set resources.redis.ephemeralStorageLimit to %s, or remove the limit of %s" (include "redisha.quantity" ($volume | default $defaultVolume)) $names)
  ) }}
{{- end }}
{{- $claim := merge (deepCopy $storage) (dict "size" (include "redisha.quantity" $defaultVolume) "accessModes" (list "ReadWriteOnce")) }}
{{- $sharedClass := (.root.Values.global).storageClass | default (.root.Values.global).defaultStorageClass }}
{{- if and $sharedClass (not (hasKey $claim "storageClassName")) }}
  {{- /* In other charts, a dash stands for no class. */}}
  {{- $_ := set $claim "storageClassName" (eq $sharedClass "-" | ternary "" $sharedClass) }}
  {{- $path := empty .root.Values.global.storageClass | ternary "global.defaultStorageClass" "global.storageClass" }}
  {{- include "redisha.checkFormat" (dict "types" .types "format" "storageClass" "path" $path "value" $claim.storageClassName) }}
{{- end }}
{{- dict
  "memory" $memory
  "storage" (ternary (dict "claim" $claim) (dict "emptyDir" $storage) $isClaim)
  "isDurable" $isDurable
  "warnings" $warnings
| toJson }}
{{- end }}

{{/* A buffer that is larger than its share takes the excess from the room. Takes (dict memory buffers). */}}
{{- define "redisha.roomForData" }}
{{- $Mi := 1048576 }}
{{- $besideBacklog := sub (div (mul .memory 17) 32) .buffers.backlog }}
{{- $besideReplicaBuffer := sub (div (mul .memory 3) 4) .buffers.replicaBuffer }}
{{- $half := min (div .memory 2) $besideBacklog $besideReplicaBuffer }}
{{- sub (div $half $Mi) 8 | mul $Mi }}
{{- end }}

{{/* The inverse of redisha.roomForData. Each division rounds up. Takes (dict room buffers). */}}
{{- define "redisha.memoryNeeded" }}
{{- $Mi := 1048576 }}
{{- $half := div (add .room $Mi -1) $Mi | add 8 | mul $Mi }}
{{- $withBacklog := div (add $half .buffers.backlog | mul 32 | add 16) 17 }}
{{- $withReplicaBuffer := div (add $half .buffers.replicaBuffer | mul 4 | add 2) 3 }}
{{- $needed := max (mul 64 $Mi) (mul 2 $half) $withBacklog $withReplicaBuffer }}
{{- div (add $needed $Mi -1) $Mi | mul $Mi }}
{{- end }}

{{/* The room plus the backlog, which is 1/32 of the memory that the room needs. Takes (dict room buffers). */}}
{{- define "redisha.maxmemoryFor" }}
{{- $Mi := 1048576 }}
{{- $memory := add .room (mul 8 $Mi) | mul 2 }}
{{- add .room (.buffers.backlog | default (div $memory (mul 32 $Mi) | mul $Mi)) }}
{{- end }}

{{/* The volume that a maxmemory needs. Takes (dict maxmemory data). */}}
{{- define "redisha.volumeNeeded" }}
{{- $max := .maxmemory }}
{{- with .data }}
  {{- if .appendOnly }}
    {{- $newFile := add $max (max $max 67108864) }}
    {{- $oldFile := max (div (add (mul $newFile (add 100 .rewritePercentage)) 99) 100) .rewriteMinSize }}
    {{- add $oldFile $newFile $max }}
  {{- else }}
    {{- mul $max (add (ternary 2 0 .snapshots) (ternary 1 0 .copies)) }}
  {{- end }}
{{- end }}
{{- end }}

{{/* The largest maxmemory, in whole mebibytes, whose data files fit a volume. Takes (dict volume data). */}}
{{- define "redisha.largestMaxmemory" }}
{{- $found := 0 }}
{{- $step := 4398046511104 }}
{{- range until 23 }}
  {{- $needed := include "redisha.volumeNeeded" (dict "maxmemory" (add $found $step) "data" $.data) | int64 }}
  {{- if le $needed $.volume }}{{ $found = add $found $step }}{{ end }}
  {{- $step = div $step 2 }}
{{- end }}
{{- $found }}
{{- end }}
