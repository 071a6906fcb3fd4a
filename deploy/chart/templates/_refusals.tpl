{{/* Refuses values that the schema cannot explain. */}}
{{- define "multipaxos.checkValues" -}}
{{- $name := include "multipaxos.name" . -}}
{{- if eq (toString .Values.enabled) "false" -}}
  {{- fail (printf "enabled=false has no effect by itself: add \"condition: %s.enabled\" to the dependency in your Chart.yaml" .Chart.Name) -}}
{{- end -}}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,51}$" $name) -}}
  {{- fail (printf "the release %s names a service and its pods: begin with a letter, and use at most 52 letters, digits and dashes, or set fullnameOverride" $name) -}}
{{- end -}}
{{- if not (regexMatch (printf "^%s-\\{\\}\\.%s[.:]" $name $name) (include "multipaxos.address" .)) -}}
  {{- fail (printf "address must begin with %s-{}.%s, the name of the pods of this release" $name $name) -}}
{{- end -}}
{{- if has (include "multipaxos.port" .) (list "7001" "8081") -}}
  {{- fail "the ports 7001 and 8081 are for the members and the status page: choose another port" -}}
{{- end -}}
{{- if and .Values.calls (ne .Values.program "application") -}}
  {{- fail "calls is for an application with a TableMachine: set program=application, or remove it" -}}
{{- end -}}
{{- if and .Values.calls (or (eq (include "multipaxos.port" .) "7201") (hasKey (.Values.env | default dict) "PAXOS_SERVE_HTTP_LISTEN")) -}}
  {{- fail "with calls, the chart opens the port 7201 itself: choose another port, and remove env.PAXOS_SERVE_HTTP_LISTEN" -}}
{{- end -}}
{{- range $key, $_ := .Values.env -}}
  {{- if and (eq (toString $.Values.calls) "true") (regexMatch "^PAXOS_(PASSWORD|SERVE_(PASSWORD|TLS|SSL|TRUSTED|CERTIFICATES))" $key) -}}
    {{- fail (printf "with calls=true, the chart sets the password and the TLS of the clients: remove env.%s, or set calls=own" $key) -}}
  {{- end -}}
  {{- if regexMatch "^(FLEET_NAMESPACE|KV_(BOOTSTRAP|PASSWORD)|PAXOS_(FLEET_.*|CLUSTER|DATA|BOOTSTRAP|TLS_(CERT|KEY|CA_CERT)_FILE|STATUS_(LISTEN|TLS|PASSWORD)))$" $key -}}
    {{- fail (printf "env.%s is set by the chart: remove it, and see values.yaml for what you can choose" $key) -}}
  {{- end -}}
{{- end -}}
{{- range $key, $_ := .Values.pod -}}
  {{- if eq $key "affinity" -}}
    {{- fail "pod.affinity is set by the chart: move yours to the value affinity, which the chart adds to its own" -}}
  {{- else if has $key (list "containers" "enableServiceLinks" "initContainers" "terminationGracePeriodSeconds" "topologySpreadConstraints" "volumes") -}}
    {{- fail (printf "pod.%s is set by the chart: remove it, and see values.yaml for what you can choose" $key) -}}
  {{- end -}}
{{- end -}}
{{- range $key, $_ := .Values.podLabels -}}
  {{- if has $key (list "app" "controller-revision-hash") -}}
    {{- fail (printf "podLabels.%s is set by the chart or by Kubernetes: choose another label" $key) -}}
  {{- end -}}
{{- end -}}
{{- if and .Values.caSecret (not .Values.tlsSecret) -}}
  {{- fail "caSecret names your own authority, so set tlsSecret to a secret with a certificate that it has signed" -}}
{{- end -}}
{{- /* A cluster answers with a list even if it has no pods. Without a cluster, lookup returns nothing. */ -}}
{{- if not (or (and .Values.tlsSecret .Values.passwordsSecret) (lookup "v1" "Pod" .Release.Namespace "")) -}}
  {{- fail "without access to the cluster, as with helm template and Argo CD, each rendering would create another authority and other passwords. Create both secrets yourself, as docs/reference/chart.md says, and name them in tlsSecret and passwordsSecret. To preview an installation by Helm, use --dry-run=server" -}}
{{- end -}}
{{- end }}

{{/*
Refuses a change that could take the quorum, because scaling and rolling updates ignore the disruption budget.
It takes a list of the root context and what multipaxos.readLive has read.
No message may advise helm rollback: it renders nothing, so nothing checks it.
*/}}
{{- define "multipaxos.checkChange" -}}
{{- $live := last . -}}
{{- with first . -}}
{{- $name := include "multipaxos.name" . -}}
{{- $set := $live.set -}}
{{- $size := $live.size -}}
{{- $wanted := int64 .Values.replicas -}}
{{- $anyPod := get $live.pods (keys $live.pods | sortAlpha | first | toString) | default dict -}}
{{- /* --reuse-values keeps force, so each word is good for one upgrade. */ -}}
{{- $word := printf "once-%d-%s" .Release.Revision (or $set $live.map $anyPod | dig "metadata" "uid" "" | trunc 4) -}}
{{- if and $size (ne (toString .Values.force) $word) -}}
  {{- $reasons := list -}}
  {{- $lowers := lt $wanted $size -}}
  {{- $lowestUnready := first $live.unready | default (printf "%s-%d" $name $size) | splitList "-" | last | int64 -}}
  {{- if and $lowers (lt $lowestUnready $wanted) -}}
    {{- $reasons = append $reasons (printf "Not ready: %s. Pods that are not ready may still vote, so a lower size could take the quorum. Wait or mend that first (kubectl describe pod %s)." (join ", " $live.unready) (first $live.unready)) -}}
  {{- else if and $live.rolls (not .Values.paused) $live.hasMajority $live.hasGap -}}
    {{- $reasons = append $reasons (printf "Not ready: %s. This change would stop a ready pod, which could take the quorum, and so could a rollback. Wait or mend that first (kubectl describe pod %s). If only this change can mend it, add --set paused=true, which stops no pod and prints the next step." (join ", " $live.unready) (first $live.unready)) -}}
  {{- end -}}

  {{- if or $lowers (and $live.rolls $live.hasMajority) -}}
    {{- if $live.wait -}}
      {{- $reasons = append $reasons (printf "The size was lowered at %s, and the stopped pods may still count as voters. Wait another %d seconds, and check that paxos status shows %d voters." $live.loweredAt $live.wait $size) -}}
    {{- else if $live.surplus -}}
      {{- $reasons = append $reasons (printf "The pods above the size (%s) are still stopping, and count as voters. Wait until paxos status shows %d voters." (join ", " $live.surplus) $size) -}}
    {{- end -}}
  {{- end -}}

  {{- if and $lowers (or $live.changesPods $live.outdated) -}}
    {{- $reasons = append $reasons (printf "This lowers replicas from %d to %d while the pods change, which stops too many at once. Change the pods first, and lower replicas when the rollout is complete. If you meant only one of them, add --reuse-values." $size $wanted) -}}
  {{- end -}}
  {{- if and $lowers (or (lt $wanted 3) (le (mul $wanted 2) $size)) -}}
    {{- $reasons = append $reasons (printf "Going from %d replicas to %d loses the quorum or leaves absent voters. Keep at least three, and more than half in each step, with three minutes between the steps." $size $wanted) -}}
  {{- end -}}

  {{- /* Helm writes the size first, and keeps it if Kubernetes refuses the set. So a new size must come with nothing that could be refused. */ -}}
  {{- if and (gt $wanted $size) $live.changesPods -}}
    {{- $reasons = append $reasons (printf "This raises replicas from %d to %d while the pods change. If Kubernetes refused the new pods, the size would change without them. Change the pods first, and raise replicas afterwards." $size $wanted) -}}
  {{- end -}}
  {{- if ne (toString $wanted) (dig "data" "size" "" $live.map) -}}
    {{- with include "multipaxos.rivalManagers" $set -}}
      {{- $reasons = append $reasons (printf "The stateful set was changed by%s, so Kubernetes may refuse the change of replicas while the size changes. When nothing else is refused, add both --force-conflicts and force." .) -}}
    {{- end -}}
  {{- end -}}

  {{- with dig "spec" "template" $anyPod $set -}}
    {{- $had := dict -}}
    {{- range (first .spec.containers).env }}{{ $_ := set $had .name .value }}{{ end -}}
    {{- $root := first $ -}}
    {{- $address := $had.PAXOS_FLEET_ADDRESS | default "" | replace "$(FLEET_NAMESPACE)" $root.Release.Namespace -}}
    {{- if not $address -}}
      {{- $reasons = append $reasons "These pods are no fleet yet. First apply the present kubernetes.yml, as docs/reference/chart.md says." -}}
    {{- else if or (ne (toString $had.PAXOS_CLUSTER) (include "multipaxos.cluster" $root)) (ne $address (include "multipaxos.address" $root)) -}}
      {{- $reasons = append $reasons (printf "The data belongs to cluster=%v and address=%s. Set these values, or add --reuse-values." $had.PAXOS_CLUSTER $address) -}}
    {{- end -}}
  {{- end -}}
  {{- range list (include "multipaxos.tls" .) (include "multipaxos.passwords" .) .Values.caSecret | compact -}}
    {{- if not (lookup "v1" "Secret" (first $).Release.Namespace .) -}}
      {{- $reasons = append $reasons (printf "The secret %s does not exist, so no pod could start again. Create it, or name another." .) -}}
    {{- end -}}
  {{- end -}}

  {{- with $reasons -}}
    {{- fail (printf "nothing was changed. %s To go on in spite of all this, add --set force=%s" (join " " .) $word) -}}
  {{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{/*
Refuses an upgrade that may rename a fleet, because Helm would replace it by one with empty volumes.
It takes the same list as multipaxos.checkChange.
*/}}
{{- define "multipaxos.checkName" -}}
{{- $root := first . -}}
{{- $word := printf "once-%d-new" $root.Release.Revision -}}
{{- if and $root.Release.IsUpgrade (not (last .).size) (ne (toString $root.Values.force) $word) -}}
  {{- range dig "items" list (lookup "apps/v1" "StatefulSet" $root.Release.Namespace "") -}}
    {{- $notes := dig "metadata" "annotations" dict . -}}
    {{- /* A set without fullnameOverride does not say which alias it belongs to. */ -}}
    {{- $alias := get $notes "multipaxos.github.io/alias" | default $root.Chart.Name -}}
    {{- if and (hasKey $notes "multipaxos.github.io/pods") (eq (get $notes "meta.helm.sh/release-name") $root.Release.Name) (eq $alias $root.Chart.Name) -}}
      {{- fail (printf "nothing was changed. This release has the fleet %s, and %s would start with other volumes. To keep the data, set fullnameOverride=%s. If you want a new fleet, set force=%s" .metadata.name (include "multipaxos.name" $root) .metadata.name $word) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}
{{- end }}

{{/*
Lists who else has changed those fields of a stateful set that the chart sets, such as kubectl scale.
Their changes conflict with Helm's only if Helm uses server-side apply, so the list is empty otherwise.
*/}}
{{- define "multipaxos.rivalManagers" -}}
{{- $managers := dig "metadata" "managedFields" list . -}}
{{- $applies := false -}}
{{- range $managers -}}
  {{- if and (eq .manager "helm") (eq .operation "Apply") }}{{ $applies = true }}{{ end -}}
{{- end -}}
{{- range $managers -}}
  {{- $spec := dig "fieldsV1" "f:spec" dict . -}}
  {{- if and $applies (ne .manager "helm") (or (omit $spec "f:template") (dig "f:template" "f:spec" dict $spec)) }} {{ .manager }}{{ end -}}
{{- end -}}
{{- end }}

{{/*
Refuses to change the claims of an existing set. Kubernetes would refuse that too, but only after Helm has changed the size.
So force does not override it. It takes the same list as multipaxos.checkChange.
*/}}
{{- define "multipaxos.checkStorage" -}}
{{- $root := first . -}}
{{- $wanted := $root.Values.storage -}}
{{- range dig "spec" "volumeClaimTemplates" list (last .).set -}}
  {{- $size := .spec.resources.requests.storage -}}
  {{- $class := .spec.storageClassName | default "" -}}
  {{- if or (ne (include "multipaxos.bytes" $size) (include "multipaxos.bytes" $wanted.size)) (ne $class ($wanted.className | default "")) -}}
    {{- fail (printf "nothing was changed. Kubernetes cannot change the claims of a stateful set, which has storage.size=%s and storage.className=%q. Set these values, or add --reuse-values. For other volumes, follow \"Grow the volumes\" in docs/operate/deploying.md" $size $class) -}}
  {{- end -}}
{{- end -}}
{{- end }}
