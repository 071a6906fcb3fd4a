{{/* The template of the pods. It must not depend on replicas, or scaling would restart them. */}}
{{- define "multipaxos.pod" -}}
{{- $name := include "multipaxos.name" . -}}
{{- $program := .Values.program -}}
{{- $data := include "multipaxos.data" . -}}
{{- $pause := add .Values.nameCacheSeconds 5 -}}
metadata:
  labels:
    app: {{ quote $name }}
    {{- range $key, $value := .Values.podLabels }}
    {{ quote $key }}: {{ include "multipaxos.text" $value }}
    {{- end }}
  {{- with .Values.podAnnotations }}
  annotations:
    {{- range $key, $value := . }}
    {{ quote $key }}: {{ include "multipaxos.text" $value }}
    {{- end }}
  {{- end }}
spec:
  {{- with .Values.pod }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
  enableServiceLinks: false
  terminationGracePeriodSeconds: {{ add $pause 55 }}
  {{- $affinity := .Values.affinity | default dict }}
  {{- if eq .Values.spread.machines "required" }}
  {{- $required := "requiredDuringSchedulingIgnoredDuringExecution" }}
  {{- $anti := $affinity.podAntiAffinity | default dict }}
  affinity:
    podAntiAffinity: # pods on one machine would be lost together
      {{ $required }}:
        - topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app: {{ quote $name }}
        {{- with get $anti $required }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with omit $anti $required }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
    {{- with omit $affinity "podAntiAffinity" }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- else if $affinity }}
  affinity:
    {{- toYaml $affinity | nindent 4 }}
  {{- end }}
  topologySpreadConstraints:
    - topologyKey: topology.kubernetes.io/zone
      maxSkew: 1
      {{- if eq .Values.spread.zones "required" }}
      minDomains: 3
      whenUnsatisfiable: DoNotSchedule
      {{- else }}
      whenUnsatisfiable: ScheduleAnyway
      {{- end }}
      labelSelector:
        matchLabels:
          app: {{ quote $name }}
    {{- if ne .Values.spread.machines "required" }}
    - topologyKey: kubernetes.io/hostname
      maxSkew: 1
      whenUnsatisfiable: ScheduleAnyway
      labelSelector:
        matchLabels:
          app: {{ quote $name }}
    {{- end }}
  initContainers:
    - name: mark-volume # only an empty claim, so that a host with a wrong path does not start anew
      image: {{ quote .Values.image }}
      command:
        - sh
        - -ec
        - |
          claim=${DATA%/*}
          for entry in "$claim"/* "$claim"/.[!.]* "$DATA"/* "$DATA"/.[!.]*; do
            case $entry in
              "$DATA" | "$claim/tmp" | "$claim/lost+found" | "$claim/.snapshot") ;;
              *) if [ -e "$entry" ] || [ -L "$entry" ]; then exit 0; fi ;;
            esac
          done
          mkdir -p "$DATA"
          : > "$DATA/.volume"
      env:
        - name: DATA
          value: {{ $data }}
      {{- include "multipaxos.limits" . | nindent 6 }}
      volumeMounts:
        - name: data
          mountPath: /data
  containers:
    - name: {{ $program }}
      image: {{ quote .Values.image }}
      {{- if .Values.idle }}
      command: ["sh", "-c", "trap exit TERM; while sleep 1; do :; done"]
      {{- else }}
      {{- if eq $program "coordination-server" }}
      command: ["java", "-XX:MaxRAMPercentage=60", "-jar", "/opt/coordination-server.jar"]
      {{- end }}
      {{- with .Values.args }}
      args: {{ toJson . }}
      {{- end }}
      {{- $mayAwaitPort := and (eq $program "application") (ne (toString .Values.awaitPort) "false") }}
      {{- $listen := get (.Values.env | default dict) "PAXOS_SERVE_LISTEN" | toString }}
      {{- $isPortOfMember := hasSuffix (printf ":%s" (include "multipaxos.port" .)) $listen }}
      {{- $readinessAwaitsPort := and $mayAwaitPort $isPortOfMember (eq (toString .Values.awaitPort) "auto") }}
      {{- if $readinessAwaitsPort }}
      startupProbe: # once the port answers, the liveness probe ends a restore that hangs
        httpGet: {path: /live, port: status, scheme: HTTPS}
        failureThreshold: 43200 # a day, for work before the member starts
      {{- else if $mayAwaitPort }}
      startupProbe: # a web server opens its port after the status page
        tcpSocket:
          port: clients
        failureThreshold: 43200 # a day, since this probe cannot see whether a restore makes progress
      {{- else }}
      startupProbe: # the port opens before a restore, and the liveness probe then ends one that hangs
        httpGet: {path: /live, port: status, scheme: HTTPS}
        failureThreshold: 600 # 20 minutes, for work before the member starts
      {{- end }}
        periodSeconds: 2
        timeoutSeconds: 5
      livenessProbe:
        httpGet: {path: /live, port: status, scheme: HTTPS}
        periodSeconds: 10
        timeoutSeconds: 5
        failureThreshold: 3
      readinessProbe:
        httpGet: {path: {{ ternary "\"/ready?serving\"" "/ready" $readinessAwaitsPort }}, port: status, scheme: HTTPS}
        periodSeconds: 2
        timeoutSeconds: 5
        failureThreshold: 2
      lifecycle:
        preStop: # clients go elsewhere meanwhile, and name caches learn where the last new pod is
          exec:
            command: ["sleep", "{{ $pause }}"]
      {{- end }}
      env:
        {{- $address := include "multipaxos.address" . }}
        {{- $portable := regexReplaceAll (printf "^([^.]+\\.[^.]+\\.)%s([.:])" .Release.Namespace) $address "${1}$$(FLEET_NAMESPACE)${2}" }}
        {{- if ne $portable $address }}
        - name: FLEET_NAMESPACE # so that a copy of the pod in another namespace does not call the original cluster
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        {{- end }}
        - name: PAXOS_FLEET_ADDRESS
          value: {{ quote $portable }}
        - name: PAXOS_FLEET_SELF
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: PAXOS_FLEET_SIZE_FILE
          value: /etc/paxos/size
        - name: PAXOS_CLUSTER
          value: {{ include "multipaxos.cluster" . | quote }}
        - name: PAXOS_DATA
          value: {{ $data }}
        {{- if kindIs "bool" .Values.bootstrap }}
        - name: {{ eq $program "kv-server" | ternary "KV_BOOTSTRAP" "PAXOS_BOOTSTRAP" }}
          value: "{{ .Values.bootstrap }}"
        {{- end }}
        - name: PAXOS_TLS_CERT_FILE
          value: /tls/tls.crt
        - name: PAXOS_TLS_KEY_FILE
          value: /tls/tls.key
        - name: PAXOS_TLS_CA_CERT_FILE
          value: {{ empty .Values.caSecret | ternary "/tls" "/authority" }}/ca.crt
        - name: PAXOS_STATUS_LISTEN
          value: 0.0.0.0:8081
        - name: PAXOS_STATUS_TLS
          value: "true"
        - name: PAXOS_STATUS_PASSWORD
          valueFrom:
            secretKeyRef:
              name: {{ include "multipaxos.passwords" . | quote }}
              key: status
        {{- if ne $program "application" }}
        - name: PAXOS_SERVE_LISTEN
          value: 0.0.0.0:{{ include "multipaxos.port" . }}
        - name: {{ eq $program "kv-server" | ternary "KV_PASSWORD" "PAXOS_PASSWORD" }}
          valueFrom:
            secretKeyRef:
              name: {{ include "multipaxos.passwords" . | quote }}
              key: clients
        {{- end }}
        {{- $env := .Values.env | default dict }}
        {{- if .Values.calls }}
        - name: PAXOS_SERVE_HTTP_LISTEN
          value: 0.0.0.0:7201
        {{- if ne (toString .Values.calls) "own" }}
        - name: PAXOS_SERVE_PASSWORD # with a password, no certificate of the members' authority opens the port
          valueFrom:
            secretKeyRef:
              name: {{ include "multipaxos.passwords" . | quote }}
              key: clients
        - name: PAXOS_SERVE_TLS_CERT_FILE
          value: /tls/tls.crt
        - name: PAXOS_SERVE_TLS_KEY_FILE
          value: /tls/tls.key
        - name: PAXOS_SERVE_TLS_CA_CERT_FILE
          value: {{ empty .Values.caSecret | ternary "/tls" "/authority" }}/ca.crt
        {{- end }}
        {{- end }}
        {{- if not (kindIs "map" $env.JDK_JAVA_OPTIONS) }}
        {{- $env = omit $env "JDK_JAVA_OPTIONS" }}
        - name: JDK_JAVA_OPTIONS # with its counters in a file in /tmp, the JVM would freeze whenever the volume stalls
          value: {{ include "multipaxos.javaOptions" . | toJson }}
        {{- end }}
        {{- range $key, $value := $env }}
        - name: {{ quote $key }}
          {{- if kindIs "map" $value }}
          valueFrom: {{ toJson $value }}
          {{- else }}
          value: {{ include "multipaxos.text" $value }}
          {{- end }}
        {{- end }}
      ports:
        - name: clients
          containerPort: {{ include "multipaxos.port" . }}
        {{- if .Values.calls }}
        - name: calls
          containerPort: 7201
        {{- end }}
        - name: members
          containerPort: 7001
        - name: status
          containerPort: 8081
      {{- include "multipaxos.limits" . | nindent 6 }}
      volumeMounts:
        - name: data
          mountPath: /data
        - name: data # an emptyDir would make kubectl drain refuse the pod
          mountPath: /tmp
          subPath: tmp
        - name: size # with a subPath, the file would never change
          mountPath: /etc/paxos
        - name: tls
          mountPath: /tls
        {{- if .Values.caSecret }}
        - name: authority
          mountPath: /authority
        {{- end }}
  volumes:
    - name: size
      configMap:
        name: {{ $name }}-size
    - name: tls
      secret:
        secretName: {{ include "multipaxos.tls" . | quote }}
    {{- with .Values.caSecret }}
    - name: authority
      secret:
        secretName: {{ quote . }}
    {{- end }}
{{- end }}

{{/*
The options of the JVM. A JVM that is given two collectors does not start, and an image or a variable may name one already.
So unless the value collector is set, the servers only make G1 the default, which it is not with one CPU or less than 2 GB.
New JDKs drop the option for that, so unknown options are ignored. That would hide a mistake in the user's own -X options, so those turn both off.
An application without options of its own gets a file that turns off the name cache of the JVM, which the servers do themselves.
*/}}
{{- define "multipaxos.javaOptions" -}}
{{- $own := get (.Values.env | default dict) "JDK_JAVA_OPTIONS" -}}
{{- $isServer := ne .Values.program "application" -}}
{{- $isTuned := regexMatch "[\" ]-X" (pick (.Values.env | default dict) "JDK_JAVA_OPTIONS" "JAVA_TOOL_OPTIONS" | toJson) -}}
-XX:+PerfDisableSharedMem
{{- if .Values.collector }} {{ include "multipaxos.collector" . }}
{{- else if and $isServer (not $isTuned) }} -XX:+IgnoreUnrecognizedVMOptions -XX:+AlwaysActAsServerClassMachine{{ end -}}
{{- if not (or $isServer (hasKey (.Values.env | default dict) "JDK_JAVA_OPTIONS")) }} -Djava.security.properties=/etc/paxos/java.security{{ end -}}
{{- with $own }} {{ . }}{{ end -}}
{{- end }}

{{- define "multipaxos.collector" -}}
{{- $names := dict "g1" "G1" "parallel" "Parallel" "serial" "Serial" "shenandoah" "Shenandoah" "z" "Z" -}}
{{- $name := lower .Values.collector | trimSuffix "gc" | get $names -}}
-XX:+Use{{ $name | required (printf "collector=%s is unknown: choose G1, Parallel, Serial, Shenandoah or Z" .Values.collector) }}GC
{{- end }}

{{/* Returns a text, a number or a switch as a quoted text. */}}
{{- define "multipaxos.text" -}}
{{- kindIs "string" . | ternary . (toJson .) | toJson -}}
{{- end }}

{{- define "multipaxos.limits" -}}
resources:
  {{- toYaml .Values.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop: ["ALL"]
{{- end }}
