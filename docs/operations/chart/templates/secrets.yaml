{{- /*
Hooks are no part of a release: no upgrade, rollback or uninstall touches these secrets, and helm get manifest lacks them.
They are immutable, so that applying the output of helm template again cannot replace them.
*/ -}}
{{- $namespace := .Release.Namespace -}}
{{- if and .Release.IsInstall (not .Values.tlsSecret) (not (lookup "v1" "Secret" $namespace (include "multipaxos.tls" .))) }}
{{- $clients := printf "%s-clients" .Release.Name }}
{{- $pods := regexReplaceAll "^[^.]+(.*):7001$" (include "multipaxos.address" .) "*${1}" }}
{{- $names := list $pods $clients (printf "%s.%s" $clients $namespace) (printf "%s.%s.svc" $clients $namespace) (printf "%s.%s.svc.cluster.local" $clients $namespace) }}
{{- $authority := genCA (printf "%s authority" .Release.Name) 3650 }}
{{- $certificate := genSignedCert .Release.Name nil $names 3650 $authority }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "multipaxos.tls" . }}
  annotations:
    helm.sh/hook: pre-install
type: kubernetes.io/tls
immutable: true
data:
  tls.crt: {{ b64enc $certificate.Cert }}
  tls.key: {{ b64enc $certificate.Key }}
  ca.crt: {{ b64enc $authority.Cert }}
{{- end }}
{{- if and .Release.IsInstall (not .Values.passwordsSecret) (not (lookup "v1" "Secret" $namespace (include "multipaxos.passwords" .))) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "multipaxos.passwords" . }}
  annotations:
    helm.sh/hook: pre-install
immutable: true
data:
  clients: {{ randAlphaNum 32 | b64enc }}
  status: {{ randAlphaNum 32 | b64enc }}
{{- end }}
