{{- if .Values.admissionPolicy }}
{{- $name := printf "%s.%s.multipaxos" (include "multipaxos.name" .) .Release.Namespace -}}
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
        resourceNames: [{{ quote (include "multipaxos.name" .) }}]
  matchConditions:
    - name: stops-pods
      expression: >-
        object.spec.replicas < oldObject.spec.replicas
        || (object.spec.updateStrategy.type != 'OnDelete'
        && (object.spec.template != oldObject.spec.template || oldObject.spec.updateStrategy.type == 'OnDelete'))
    - name: not-forced # each value is good for one change
      expression: object.metadata.?annotations[?'multipaxos.github.io/force'].orValue('') != string(oldObject.metadata.generation)
  variables:
    - name: lowers
      expression: object.spec.replicas < oldObject.spec.replicas
    - name: isSettled # a paused rollout may go on with outdated pods
      expression: >-
        oldObject.status.?observedGeneration.orValue(0) == oldObject.metadata.generation
        && [oldObject.status.?replicas, oldObject.status.?readyReplicas].all(it, it.orValue(0) == oldObject.spec.replicas)
        && (oldObject.status.?updatedReplicas.orValue(0) == oldObject.spec.replicas
        || (oldObject.spec.updateStrategy.type == 'OnDelete' && !variables.lowers))
    - name: isRepair # without a ready majority there is no quorum to protect, but pods that are not ready may vote
      expression: >-
        2 * oldObject.status.?readyReplicas.orValue(0) <= oldObject.spec.replicas && !variables.lowers
        && oldObject.spec.template.spec.containers[0].?env.orValue([])
        .all(it, !(it.name in ['PAXOS_CLUSTER', 'PAXOS_FLEET_ADDRESS']) || it in object.spec.template.spec.containers[0].env)
    - name: force
      expression: >-
        ' If you have changed size in the config map, set it back. To go on at the risk of the quorum, first run: kubectl -n ' + request.namespace
        + ' annotate --overwrite statefulset/{{ include "multipaxos.name" . }} multipaxos.github.io/force=' + string(oldObject.metadata.generation)
  validations:
    - expression: variables.isSettled || variables.isRepair
      messageExpression: >-
        'a pod is not ready, is stopping or is not up to date, so to stop another could take the quorum.'
        + ' Apply this again when kubectl rollout status succeeds. If only this change can mend the pod, pause the rollout'
        + ' as docs/operate/deploying.md says.' + variables.force
    - expression: object.spec.template == oldObject.spec.template || !variables.lowers
      messageExpression: >-
        'this lowers replicas while the pods change, which stops too many at once. Change the pods first.' + variables.force
    - expression: >-
        !variables.lowers || (object.spec.replicas >= 3 && 2 * object.spec.replicas > oldObject.spec.replicas)
      messageExpression: >-
        'so few replicas lose the quorum or leave absent voters. Keep at least three, and more than half in each step,'
        + ' with three minutes between the steps.' + variables.force
    # A policy has no clock, but Kubernetes notes in managedFields when each client last changed the set.
    # It notes no time for kubectl scale. The times of all others count then, since the controller has changed the status after it.
    - expression: >-
        !variables.lowers || oldObject.metadata.generation == 1
        || dyn(oldObject.metadata).?managedFields.orValue([]).all(last, !has(last.time)
        || (!last.fieldsV1[?'f:spec'][?'f:replicas'].hasValue() && dyn(oldObject.metadata).managedFields.all(it, has(it.time)))
        || dyn(object.metadata).managedFields.exists(it, has(it.time) && timestamp(it.time) - timestamp(last.time) >= duration('3m')))
      messageExpression: >-
        'the last change was less than three minutes ago. If it lowered replicas, the stopped pods may still count as voters.'
        + ' Wait, and check that paxos status shows ' + string(oldObject.spec.replicas) + ' voters.' + variables.force
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
---
# A rollout waits until each new pod is ready, and no pod is ready without a majority. So this prints the next step.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: repair.{{ $name }}
spec:
  matchConstraints:
    objectSelector:
      matchExpressions:
        - {key: multipaxos.github.io/guarded, operator: Exists}
        - {key: app.kubernetes.io/managed-by, operator: NotIn, values: [Helm]}
    resourceRules:
      - apiGroups: [apps]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [statefulsets]
        resourceNames: [{{ quote (include "multipaxos.name" .) }}]
  validations:
    - expression: >-
        object.spec.template == oldObject.spec.template || 2 * oldObject.status.?readyReplicas.orValue(0) > oldObject.spec.replicas
      messageExpression: >-
        'no majority of the pods is ready, so they will not get this change by themselves. Once it is accepted, '
        + (oldObject.status.?readyReplicas.orValue(0) > 0
        ? 'pause the rollout as docs/operate/deploying.md says, since the ready pods may have a quorum. Then delete the others'
        : 'and while no pod is ready, run: kubectl -n ' + request.namespace + ' delete pod -l app={{ include "multipaxos.name" . }} --wait=false')
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: repair.{{ $name }}
spec:
  policyName: repair.{{ $name }}
  validationActions: [Warn]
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
        resourceNames: [{{ include "multipaxos.name" . }}-size]
  validations:
    - expression: >-
        int(object.data.size.trim()) >= int(oldObject.data.size.trim())
        || (int(object.data.size.trim()) >= 3 && 2 * int(object.data.size.trim()) > int(oldObject.data.size.trim()))
      message: keep a size of at least three, and more than half in each step, with three minutes between the steps. To go on anyway, first delete this config map
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: size.{{ $name }}
spec:
  policyName: size.{{ $name }}
  validationActions: [Deny]
{{- end }}
