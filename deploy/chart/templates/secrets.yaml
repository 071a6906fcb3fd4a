{{- /*
Hooks are no part of a release: no upgrade, rollback or uninstall touches these secrets, and helm get manifest lacks them.
Argo CD would replace them at each sync, so multipaxos.checkValues refuses to render them without a cluster.
*/ -}}
{{- $namespace := .Release.Namespace -}}
{{- /* A dependency can be added or enabled by an upgrade of its parent. */ -}}
{{- $live := dict -}}
{{- include "multipaxos.readLive" (list . $live) -}}
{{- $isNew := or .Release.IsInstall (not $live.size) -}}
{{- $hook := .Release.IsInstall | ternary "pre-install" "pre-upgrade" -}}
{{- $tls := lookup "v1" "Secret" $namespace (include "multipaxos.tls" .) -}}
{{- $authorityCertificate := dig "data" "ca.crt" "" $tls | b64dec -}}
{{- if and $isNew (not .Values.tlsSecret) (not $tls) }}
{{- $clients := printf "%s-clients" (include "multipaxos.name" .) }}
{{- $pods := regexReplaceAll "^[^.]+(.*):7001$" (include "multipaxos.address" .) "*${1}" }}
{{- $names := list $pods $clients (printf "%s.%s" $clients $namespace) (printf "%s.%s.svc" $clients $namespace) (printf "%s.%s.svc.cluster.local" $clients $namespace) }}
{{- $authority := genCA (printf "%s authority" (include "multipaxos.name" .)) 3650 }}
{{- $certificate := genSignedCert (include "multipaxos.name" .) nil $names 3650 $authority }}
{{- $authorityCertificate = $authority.Cert }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "multipaxos.tls" . }}
  annotations:
    helm.sh/hook: {{ $hook }}
type: kubernetes.io/tls
immutable: true
data:
  tls.crt: {{ b64enc $certificate.Cert }}
  tls.key: {{ b64enc $certificate.Key }}
  ca.crt: {{ b64enc $authority.Cert }}
{{- end }}
{{- if and $isNew (not .Values.passwordsSecret) (not (lookup "v1" "Secret" $namespace (include "multipaxos.passwords" .))) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "multipaxos.passwords" . }}
  annotations:
    helm.sh/hook: {{ $hook }}
immutable: true
data:
  clients: {{ randAlphaNum 32 | b64enc }}
  status: {{ randAlphaNum 32 | b64enc }}
{{- end }}
{{- if and (not .Values.tlsSecret) $authorityCertificate }}
---
# For clients, which must not be able to read the members' key.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "multipaxos.name" . }}-authority
data:
  ca.crt: {{ toJson $authorityCertificate }}
{{- end }}
