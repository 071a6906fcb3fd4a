{{/* Refuses values that the schema cannot explain. */}}
{{- define "multipaxos.checkValues" -}}
{{- $name := .Release.Name -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,51}$" $name) -}}
  {{- fail (printf "the release %s names a service and its pods: begin with a letter, and use at most 52 letters, digits and dashes" $name) -}}
{{- end -}}
{{- if and (lt (int .Values.replicas) 3) (not (kindIs "bool" .Values.bootstrap)) -}}
  {{- fail "fewer than three replicas survive no failure, and may be the remains of a larger cluster. For a trial, add --set bootstrap=true" -}}
{{- end -}}
{{- if not (regexMatch (printf "^%s-\\{\\}\\.%s[.:]" $name $name) (include "multipaxos.address" .)) -}}
  {{- fail (printf "address must begin with %s-{}.%s, the name of the pods of this release" $name $name) -}}
{{- end -}}
{{- if has (include "multipaxos.port" .) (list "7001" "8081") -}}
  {{- fail "the ports 7001 and 8081 are for the members and the status page: choose another port" -}}
{{- end -}}
{{- range $key, $_ := .Values.env -}}
  {{- if regexMatch "^(KV_(BOOTSTRAP|PASSWORD)|PAXOS_(FLEET_.*|CLUSTER|DATA|BOOTSTRAP|TLS_(CERT|KEY|CA_CERT)_FILE|STATUS_(LISTEN|TLS|PASSWORD)))$" $key -}}
    {{- fail (printf "env.%s is set by the chart: remove it, and see values.yaml for what you can choose" $key) -}}
  {{- end -}}
{{- end -}}
{{- range $key, $_ := .Values.pod -}}
  {{- if has $key (list "affinity" "containers" "enableServiceLinks" "initContainers" "terminationGracePeriodSeconds" "topologySpreadConstraints" "volumes") -}}
    {{- fail (printf "pod.%s is set by the chart: remove it, and see values.yaml for what you can choose" $key) -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/*
Refuses a change that could take the quorum, because scaling and rolling updates ignore the disruption budget.
helm rollback renders nothing, so it is never refused.
*/}}
{{- define "multipaxos.checkChange" -}}
{{- $name := .Release.Name -}}
{{- $namespace := .Release.Namespace -}}
{{- $set := lookup "apps/v1" "StatefulSet" $namespace $name -}}
{{- /* --reuse-values keeps force, so each word is good for one upgrade. */ -}}
{{- $word := printf "once-%d-%s" .Release.Revision (dig "metadata" "uid" "" $set | trunc 4) -}}
{{- if and $set (ne (toString .Values.force) $word) -}}
  {{- $reasons := list -}}
  {{- $size := max $set.spec.replicas (lookup "v1" "ConfigMap" $namespace (printf "%s-size" $name) | dig "data" "size" 0) -}}
  {{- $wanted := int64 .Values.replicas -}}
  {{- $changesPods := ne (dig "metadata" "annotations" "multipaxos.github.io/pods" "" $set) (include "multipaxos.pod" . | sha256sum) -}}

  {{- $unready := list -}}
  {{- range until (int $set.spec.replicas) -}}
    {{- $pod := lookup "v1" "Pod" $namespace (printf "%s-%d" $name .) -}}
    {{- $isReady := false -}}
    {{- range dig "status" "conditions" list $pod -}}
      {{- if and (eq .type "Ready") (eq .status "True") }}{{ $isReady = true }}{{ end -}}
    {{- end -}}
    {{- if or (not $isReady) (dig "metadata" "deletionTimestamp" "" $pod) -}}
      {{- $unready = append $unready (printf "%s-%d" $name .) -}}
    {{- end -}}
  {{- end -}}

  {{- if $unready -}}
    {{- $reasons = append $reasons (printf "Not ready: %s. To stop another pod could take the quorum. Wait or mend that first (kubectl describe pod %s), or undo the last upgrade with helm rollback %s." (join ", " $unready) (first $unready) $name) -}}
  {{- else if and (lt $wanted $size) (or $changesPods (lt (int (dig "status" "updatedReplicas" 0 $set)) (int $set.spec.replicas))) -}}
    {{- $reasons = append $reasons (printf "This lowers replicas from %d to %d while the pods change, which stops too many at once. Do one after the other. If you meant only one of them, add --reuse-values." $size $wanted) -}}
  {{- else if and $changesPods (gt (int (dig "status" "replicas" 0 $set)) (int $set.spec.replicas)) -}}
    {{- $reasons = append $reasons "The pods above the size are still stopping, and count as voters. Wait until they are gone." -}}
  {{- end -}}
  {{- if and (lt $wanted $size) (or (lt $wanted 3) (le (mul $wanted 2) $size)) -}}
    {{- $reasons = append $reasons (printf "Going from %d replicas to %d loses the quorum or leaves absent voters. Keep at least three, and more than half in each step." $size $wanted) -}}
  {{- end -}}

  {{- $had := dict -}}
  {{- range (first $set.spec.template.spec.containers).env }}{{ $_ := set $had .name .value }}{{ end -}}
  {{- if not $had.PAXOS_FLEET_ADDRESS -}}
    {{- $reasons = append $reasons "These pods are no fleet yet. First apply the present kubernetes.yml, as docs/operate/deploying.md says." -}}
  {{- else if or (ne (toString $had.PAXOS_CLUSTER) (include "multipaxos.cluster" .)) (ne $had.PAXOS_FLEET_ADDRESS (include "multipaxos.address" .)) -}}
    {{- $reasons = append $reasons (printf "The data belongs to cluster=%v and address=%s. Set these values, or add --reuse-values." $had.PAXOS_CLUSTER $had.PAXOS_FLEET_ADDRESS) -}}
  {{- end -}}
  {{- range list (include "multipaxos.tls" .) (include "multipaxos.passwords" .) -}}
    {{- if not (lookup "v1" "Secret" $namespace .) -}}
      {{- $reasons = append $reasons (printf "The secret %s does not exist, so no pod could start again. Create it, or name another." .) -}}
    {{- end -}}
  {{- end -}}

  {{- with $reasons -}}
    {{- fail (printf "nothing was changed. %s To go on anyway, add --set force=%s" (join " " .) $word) -}}
  {{- end -}}
{{- end -}}
{{- end }}
