{{- include "multipaxos.checkValues" . -}}
{{- $live := dict -}}
{{- include "multipaxos.readLive" (list . $live) -}}
{{- include "multipaxos.checkName" (list . $live) -}}
{{- include "multipaxos.checkStorage" (list . $live) -}}
{{- include "multipaxos.checkChange" (list . $live) -}}
{{- $name := include "multipaxos.name" . -}}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-size
  {{- if .Values.admissionPolicy }}
  labels:
    multipaxos.github.io/guarded: "true"
  {{- end }}
  {{- with lt (int64 .Values.replicas) $live.size | ternary (dateInZone "2006-01-02T15:04:05Z" now "UTC") $live.loweredAt }}
  annotations:
    multipaxos.github.io/lowered-at: {{ quote . }}
  {{- end }}
data:
  size: "{{ .Values.replicas }}" # always the replicas of the stateful set
  {{- if eq .Values.program "application" }}
  java.security: |
    networkaddress.cache.ttl=0
    networkaddress.cache.negative.ttl=0
  {{- end }}
---
# Gives each pod a name. The pods must find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ quote $name }}
  labels:
    app: {{ quote $name }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: {{ quote $name }}
  ports:
    - name: members
      port: 7001
---
# For clients: leads to any pod that is ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}-clients
  labels:
    app: {{ quote $name }}
spec:
  selector:
    app: {{ quote $name }}
  ports:
    - name: clients
      port: {{ include "multipaxos.port" . }}
      targetPort: clients
    {{- if .Values.calls }}
    - name: calls
      port: 7201
      targetPort: calls
    {{- end }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ quote $name }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: {{ quote $name }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ quote $name }}
  {{- if .Values.admissionPolicy }}
  labels:
    multipaxos.github.io/guarded: "true"
  {{- end }}
  annotations: {multipaxos.github.io/pods: {{ include "multipaxos.pod" . | sha256sum | quote }}{{ if .Values.fullnameOverride }}, multipaxos.github.io/alias: {{ quote .Chart.Name }}{{ end }}}
spec:
  serviceName: {{ quote $name }}
  replicas: {{ .Values.replicas }} # always the size in the config map
  podManagementPolicy: Parallel # no pod is ready alone, so they must not wait for each other
  updateStrategy:
    {{- if or .Values.paused $live.isHeld }}
    type: OnDelete
    rollingUpdate: null
    {{- else }}
    type: RollingUpdate
    rollingUpdate:
      partition: 0
    {{- end }}
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app: {{ quote $name }}
  template:
    {{- include "multipaxos.pod" . | nindent 4 }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size }}
