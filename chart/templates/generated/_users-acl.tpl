{{/* Generated from the library by `npm run generate`. */}}
{{- define "redisha.usersAcl" }}
{{- if and $.auth.secret (eq $.auth.mode "users") }}
# Server, user, rights. Members log in as default.
{{- end }}
{{- if or (not (eq $.auth.mode "users")) (not $.auth.secret) }}
# Server, user, rights. Members and clients log in as default.
{{- end }}
{{- if $.auth.secret }}
redis    default ~* &* +@all
{{- end }}
{{- if and $.auth.secret $.auth.discovery }}
redis    members ~* &* +@all
{{- end }}
{{- if and $.auth.secret (eq $.auth.mode "users") $.metrics.exporters }}
redis    exporter +ping +info +select +client|setname +slowlog|get +slowlog|len +latency|latest +latency|histogram +client|list
{{- end }}
{{- if and $.auth.secret (eq $.auth.mode "users") $.proxy }}
redis    proxy +info
{{- end }}
{{- if not $.auth.secret }}
redis    default nopass ~* &* +@all
{{- end }}
{{- if $.engine.hasSetInfo }}
{{- range $.auth.users }}{{ if .onRedis }}
redis    {{ .name }} {{ .rules }} +ping +echo +select +info +role +command +client|setname +client|getname +client|id +client|setinfo{{ .groupReads }}
{{- end }}{{ end }}
{{- end }}
{{- if and $.auth.secret $.auth.discovery $.engine.hasSetInfo }}
sentinel default nopass &* +ping +client|setname +subscribe +psubscribe +unsubscribe +punsubscribe +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +client|setinfo
{{- end }}
{{- if not $.engine.hasSetInfo }}
{{- range $.auth.users }}{{ if .onRedis }}
redis    {{ .name }} {{ .rules }} +ping +echo +select +info +role +command +client|setname +client|getname +client|id{{ .groupReads }}
{{- end }}{{ end }}
{{- end }}
{{- if and $.auth.secret $.auth.discovery (not $.engine.hasSetInfo) }}
sentinel default nopass &* +ping +client|setname +subscribe +psubscribe +unsubscribe +punsubscribe +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels
{{- end }}
{{- if and $.auth.secret $.auth.discovery }}
sentinel members ~* &* +@all
{{- end }}
{{- if and $.auth.secret (not $.auth.discovery) }}
sentinel default ~* &* +@all
{{- end }}
{{- if and $.auth.secret (eq $.auth.mode "users") $.metrics.exporters }}
sentinel exporter +ping +info +client|setname +sentinel|masters +sentinel|ckquorum +sentinel|sentinels +sentinel|slaves
{{- end }}
{{- if not $.auth.secret }}
sentinel default nopass ~* &* +@all
{{- end }}
{{- if $.engine.hasSetInfo }}
{{- range $.auth.users }}
sentinel {{ .name }} &* +ping +client|setname +subscribe +psubscribe +unsubscribe +punsubscribe +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +role +info +command +client|getname +client|id +sentinel|myid +sentinel|ckquorum +client|setinfo
{{- end }}
{{- end }}
{{- if not $.engine.hasSetInfo }}
{{- range $.auth.users }}
sentinel {{ .name }} &* +ping +client|setname +subscribe +psubscribe +unsubscribe +punsubscribe +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +role +info +command +client|getname +client|id +sentinel|myid +sentinel|ckquorum
{{- end }}
{{- end }}
{{- end }}
