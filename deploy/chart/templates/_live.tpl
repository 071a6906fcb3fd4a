{{/*
Reads what runs now. It takes a list of the root context and a dictionary, into which it writes:

  set, map     the stateful set and the config map of the size. Each is empty if it does not exist.
  pods         the pods by name
  size         the number of pods that may vote, or 0 for a new installation
  unready      the names of the pods within that size that are missing, stopping or not ready
  surplus      the names of the pods above that size
  outdated     the revisions of the pods that these values would replace, by the names of the pods
  changesPods  whether these values change the template of the pods
  loweredAt    when the size was lowered, as long as the stopped pods may still be voters
  wait         the seconds for which they may
  rolls        whether these values begin or resume a rollout, unless it is paused
  hasMajority  whether more than half of the pods are ready
  hasGap       whether a ready pod has a higher ordinal than one that is not
  isHeld       whether the chart pauses the rollout by itself
*/}}
{{- define "multipaxos.readLive" -}}
{{- $live := last . -}}
{{- with first . -}}
{{- $name := include "multipaxos.name" . -}}
{{- $namespace := .Release.Namespace -}}
{{- $set := lookup "apps/v1" "StatefulSet" $namespace $name -}}
{{- $map := lookup "v1" "ConfigMap" $namespace (printf "%s-size" $name) -}}
{{- $size := max (dig "spec" "replicas" 0 $set) (dig "data" "size" "0" $map | trim) -}}

{{- /* Without a set, pods that have an owner are about to be deleted with it. Those that --cascade=orphan has left go on voting. */ -}}
{{- $pods := dict -}}
{{- range dig "items" list (lookup "v1" "Pod" $namespace "") -}}
  {{- if and (regexMatch (printf "^%s-[0-9]+$" $name) .metadata.name) (eq (dig "metadata" "labels" "app" "" .) $name) (or $set (not .metadata.ownerReferences)) -}}
    {{- $_ := set $pods .metadata.name . -}}
    {{- if not (or $set .metadata.deletionTimestamp) -}}
      {{- $size = max $size (splitList "-" .metadata.name | last | add1) -}}
    {{- end -}}
  {{- end -}}
{{- end -}}

{{- $unready := list -}}
{{- $surplus := keys $pods | sortAlpha -}}
{{- range until (int $size) -}}
  {{- $podName := printf "%s-%d" $name . -}}
  {{- $pod := get $pods $podName | default dict -}}
  {{- $isReady := false -}}
  {{- range dig "status" "conditions" list $pod -}}
    {{- if and (eq .type "Ready") (eq .status "True") }}{{ $isReady = true }}{{ end -}}
  {{- end -}}
  {{- if or (not $isReady) (dig "metadata" "deletionTimestamp" "" $pod) }}{{ $unready = append $unready $podName }}{{ end -}}
  {{- $surplus = without $surplus $podName -}}
{{- end -}}

{{- /* Kubernetes copies the annotations of a set, and so the hash of its template, to each revision that it creates. */ -}}
{{- $hash := include "multipaxos.pod" . | sha256sum -}}
{{- $hasTemplate := eq (dig "metadata" "annotations" "multipaxos.github.io/pods" "" $set) $hash -}}
{{- $outdated := dict -}}
{{- range $podName, $pod := $pods -}}
  {{- $revision := dig "metadata" "labels" "controller-revision-hash" "none" $pod -}}
  {{- $isCurrent := false -}}
  {{- if and $hasTemplate (eq (dig "status" "observedGeneration" 0 $set | int) (int $set.metadata.generation)) -}}
    {{- $isCurrent = eq $revision (dig "status" "updateRevision" "" $set) -}}
  {{- else -}}
    {{- $isCurrent = lookup "apps/v1" "ControllerRevision" $namespace $revision | dig "metadata" "annotations" "multipaxos.github.io/pods" "" | eq $hash -}}
  {{- end -}}
  {{- if not $isCurrent }}{{ $_ := set $outdated $podName $revision }}{{ end -}}
{{- end -}}

{{- /* A stopped pod votes during its preStop pause, and the leader must learn the new size before it removes the pod. */ -}}
{{- $loweredAt := dig "metadata" "annotations" "multipaxos.github.io/lowered-at" "" $map -}}
{{- $age := sub (now | unixEpoch) (toDate "2006-01-02T15:04:05Z07:00" $loweredAt | unixEpoch) -}}
{{- $wait := max 0 (sub (max 180 (add .Values.nameCacheSeconds 150)) $age) -}}

{{- range $key, $value := dict "set" $set "map" $map "pods" $pods "size" $size "unready" $unready "surplus" $surplus "outdated" $outdated "wait" $wait -}}
  {{- $_ := set $live $key $value -}}
{{- end -}}
{{- $_ := set $live "changesPods" (empty $set | ternary (not (empty $outdated)) (not $hasTemplate)) -}}
{{- $_ := set $live "loweredAt" (gt $wait 0 | ternary $loweredAt "") -}}

{{- $resumes := and (not .Values.paused) $outdated (eq (dig "spec" "updateStrategy" "type" "" $set) "OnDelete") -}}
{{- $_ := set $live "rolls" (or $live.changesPods $resumes) -}}
{{- $ready := sub $size (len $unready) -}}
{{- $_ := set $live "hasMajority" (gt (mul 2 $ready) $size) -}}

{{- /* A rollout begins at the highest ordinal, and waits until each new pod is ready. So it is safe if only the highest pods are down. */ -}}
{{- $lowestUnready := first $unready | default (printf "%s-%d" $name $size) | splitList "-" | last | int64 -}}
{{- $_ := set $live "hasGap" (gt $ready $lowestUnready) -}}

{{- /* A minority of the pods can be a majority of the voters, as when a new pod has never joined. A ready pod is a sign of that. */ -}}
{{- $_ := set $live "isHeld" (and $live.rolls (gt $ready 0) (not $live.hasMajority) (or $live.hasGap $wait $surplus)) -}}
{{- end -}}
{{- end }}

{{/* Returns the bytes of a quantity. Kubernetes stores 1.5Gi as 1536Mi, so the texts cannot be compared. */}}
{{- define "multipaxos.bytes" -}}
{{- $units := dict "" 1 "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 "Pi" 1125899906842624 -}}
{{- mulf (regexFind "^[0-9.]+" .) (get $units (regexFind "[A-Za-z]*$" .)) | floor | int64 -}}
{{- end }}
