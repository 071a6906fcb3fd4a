{{- define "multipaxos.name" -}}
{{- .Values.fullnameOverride | default .Release.Name -}}
{{- end }}

{{/* With the namespace in both, an outdated address cannot lead to a pod that takes the caller for a peer. */}}
{{- define "multipaxos.cluster" -}}
{{- $name := printf "%s.%s" (include "multipaxos.name" .) .Release.Namespace -}}
{{- if gt (len $name) 40 }}{{ $name = printf "%s-%s" (trunc 31 $name) (sha256sum $name | trunc 8) }}{{ end -}}
{{- .Values.cluster | default $name -}}
{{- end }}

{{- define "multipaxos.address" -}}
{{- .Values.address | default (printf "%s-{}.%s.%s.svc:7001" (include "multipaxos.name" .) (include "multipaxos.name" .) .Release.Namespace) -}}
{{- end }}

{{- define "multipaxos.port" -}}
{{- .Values.port | default (get (dict "kv-server" 6379 "coordination-server" 7101 "application" 8080) .Values.program) -}}
{{- end }}

{{- define "multipaxos.tls" -}}
{{- .Values.tlsSecret | default (printf "%s-tls" (include "multipaxos.name" .)) -}}
{{- end }}

{{- define "multipaxos.passwords" -}}
{{- .Values.passwordsSecret | default (printf "%s-passwords" (include "multipaxos.name" .)) -}}
{{- end }}

{{- define "multipaxos.data" -}}
{{- eq .Values.program "kv-server" | ternary "/data/kv" "/data/paxos" -}}
{{- end }}
