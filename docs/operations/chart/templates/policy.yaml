{{- if .Values.admissionPolicy }}
{{- $name := printf "%s.%s.multipaxos" .Release.Name .Release.Namespace -}}
# Refuses a change that could take the quorum, because scaling and rolling updates ignore the disruption budget.
# Policies belong to no namespace. Give them other names in each copy of this file, or deleting one leaves the others unguarded.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
spec:
  matchConstraints:
    objectSelector:
      matchExpressions:
        - {key: multipaxos.github.io/guarded, operator: Exists}
        - {key: app.kubernetes.io/managed-by, operator: NotIn, values: [Helm]} # the chart has its own refusals
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets]
        resourceNames: [{{ quote .Release.Name }}]
  matchConditions:
    - name: stops-pods
      expression: object.spec.template != oldObject.spec.template || object.spec.replicas < oldObject.spec.replicas
    - name: not-forced # each value is good for one change
      expression: object.metadata.?annotations[?'multipaxos.github.io/force'].orValue('') != string(oldObject.metadata.generation)
  variables:
    - name: force
      expression: >-
        ' If you have changed size in the config map, set it back. To go on anyway, as to undo a failed rollout, first run: kubectl -n ' + request.namespace
        + ' annotate --overwrite statefulset/{{ .Release.Name }} multipaxos.github.io/force=' + string(oldObject.metadata.generation)
  validations:
    - expression: >-
        oldObject.status.?observedGeneration.orValue(0) == oldObject.metadata.generation
        && [oldObject.status.?replicas, oldObject.status.?readyReplicas, oldObject.status.?updatedReplicas]
        .all(it, it.orValue(0) == oldObject.spec.replicas)
      messageExpression: >-
        'a pod is not ready, is stopping or is not up to date, so to stop another could take the quorum.'
        + ' Apply this again when kubectl rollout status succeeds.' + variables.force
    - expression: object.spec.template == oldObject.spec.template || object.spec.replicas >= oldObject.spec.replicas
      messageExpression: >-
        'this lowers replicas while the pods change, which stops too many at once. Do one after the other.' + variables.force
    - expression: >-
        object.spec.replicas >= oldObject.spec.replicas
        || (object.spec.replicas >= 3 && 2 * object.spec.replicas > oldObject.spec.replicas)
      messageExpression: >-
        'so few replicas lose the quorum or leave absent voters. Keep at least three, and more than half in each step.'
        + variables.force
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
---
# A refused apply still changes the config map. With too small a size, empty pods could found a second cluster.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: size.{{ $name }}
spec:
  matchConstraints:
    objectSelector:
      matchExpressions:
        - {key: multipaxos.github.io/guarded, operator: Exists}
        - {key: app.kubernetes.io/managed-by, operator: NotIn, values: [Helm]}
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [configmaps]
        resourceNames: [{{ .Release.Name }}-size]
  validations:
    - expression: >-
        int(object.data.size.trim()) >= int(oldObject.data.size.trim())
        || (int(object.data.size.trim()) >= 3 && 2 * int(object.data.size.trim()) > int(oldObject.data.size.trim()))
      message: keep a size of at least three, and more than half in each step. To go on anyway, first delete this config map
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: size.{{ $name }}
spec:
  policyName: size.{{ $name }}
  validationActions: [Deny]
{{- end }}
