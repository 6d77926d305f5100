{{/* A Kubernetes quantity in bytes: 1Gi is 1073741824. Nothing is 0. */}}
{{- define "redisha.bytes" }}
{{- $text := . | default "0" }}
{{- $decimal := dict "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 }}
{{- $binary := dict "Ki" 0x1p10 "Mi" 0x1p20 "Gi" 0x1p30 "Ti" 0x1p40 "Pi" 0x1p50 }}
{{- mulf (regexFind "^[0-9.]+" $text) (get (merge $decimal $binary) (regexFind "[a-zA-Z]*$" $text)) | floor | int64 }}
{{- end }}

{{/* Bytes as a Kubernetes quantity, rounded up to whole mebibytes. */}}
{{- define "redisha.quantity" }}
{{- $mebibytes := div (add . 1048575) 1048576 }}
{{- if mod $mebibytes 1024 }}{{ $mebibytes }}Mi{{ else }}{{ div $mebibytes 1024 }}Gi{{ end }}
{{- end }}

{{/* A size from redis.conf in bytes: 1kb is 1024. Nothing is 0. */}}
{{- define "redisha.confBytes" }}
{{- $factors := dict "" 1 "b" 1 "k" 1e3 "m" 1e6 "g" 1e9 "kb" 0x1p10 "mb" 0x1p20 "gb" 0x1p30 }}
{{- mul (regexFind "^-?[0-9]+" . | atoi) (get $factors (regexFind "[a-z]*$" (lower .))) }}
{{- end }}

{{/* Bytes as a size for redis.conf. */}}
{{- define "redisha.confSize" }}
{{- if mod . 1048576 }}{{ int64 . }}{{ else }}{{ div . 1048576 }}mb{{ end }}
{{- end }}

{{/* Nothing is 0. */}}
{{- define "redisha.milliseconds" }}
{{- $text := . | default "0s" }}
{{- $factors := dict "ms" 1 "s" 1000 "m" 60000 "h" 3600000 }}
{{- mul (regexFind "^[0-9]+" $text | atoi) (get $factors (regexFind "[a-z]+$" $text)) }}
{{- end }}

{{- define "redisha.millicores" }}
{{- mulf (trimSuffix "m" .) (hasSuffix "m" . | ternary 1 1000) | int64 }}
{{- end }}

{{/* A scalar as text. Helm reads numbers as floats, and would print 1000000 as 1e+06. */}}
{{- define "redisha.text" }}
{{- if and (kindIs "float64" .) (eq . (floor .)) }}{{ int64 . }}{{ else }}{{ . }}{{ end }}
{{- end }}

{{/* A duration in whole seconds, rounded up. */}}
{{- define "redisha.seconds" }}
{{- div (include "redisha.milliseconds" . | int64 | add 999) 1000 }}
{{- end }}
