# Three pods of kv-server in Kubernetes 1.30 or later, without Helm. ../docs/operate/deploying.md has the procedures.
# This is what the chart renders with chart/examples/manifest.yaml.
# JDK_JAVA_OPTIONS makes G1 the default with an option that new JDKs drop. So the JVM ignores unknown options, also yours.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: "kv"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: "kv"
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kv-size
  labels:
    multipaxos.github.io/guarded: "true"
data:
  size: "3" # always the replicas of the stateful set
---
# Gives each pod a name. The pods must find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: "kv"
  labels:
    app: "kv"
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: "kv"
  ports:
    - name: members
      port: 7001
---
# For clients: leads to any pod that is ready.
apiVersion: v1
kind: Service
metadata:
  name: kv-clients
  labels:
    app: "kv"
spec:
  selector:
    app: "kv"
  ports:
    - name: clients
      port: 6379
      targetPort: clients
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: "kv"
  labels:
    multipaxos.github.io/guarded: "true"
spec:
  serviceName: "kv"
  replicas: 3 # always the size in the config map
  podManagementPolicy: Parallel # no pod is ready alone, so they must not wait for each other
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      partition: 0
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app: "kv"
  template:
    metadata:
      labels:
        app: "kv"
    spec:
      automountServiceAccountToken: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      enableServiceLinks: false
      terminationGracePeriodSeconds: 90
      affinity:
        podAntiAffinity: # pods on one machine would be lost together
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: "kv"
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: "kv"
      initContainers:
        - name: mark-volume # only an empty claim, so that a host with a wrong path does not start anew
          image: "kv-server:0.1.0"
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
              value: /data/kv
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: "1"
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: data
              mountPath: /data
      containers:
        - name: kv-server
          image: "kv-server:0.1.0"
          startupProbe: # the port opens before a restore, and the liveness probe then ends one that hangs
            httpGet: {path: /live, port: status, scheme: HTTPS}
            failureThreshold: 600 # 20 minutes, for work before the member starts
            periodSeconds: 2
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /live, port: status, scheme: HTTPS}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet: {path: /ready, port: status, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 2
          lifecycle:
            preStop: # clients go elsewhere meanwhile, and name caches learn where the last new pod is
              exec:
                command: ["sleep", "35"]
          env:
            - name: PAXOS_FLEET_ADDRESS
              value: "kv-{}.kv:7001"
            - name: PAXOS_FLEET_SELF
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: PAXOS_FLEET_SIZE_FILE
              value: /etc/paxos/size
            - name: PAXOS_CLUSTER
              value: "default"
            - name: PAXOS_DATA
              value: /data/kv
            - name: PAXOS_TLS_CERT_FILE
              value: /tls/tls.crt
            - name: PAXOS_TLS_KEY_FILE
              value: /tls/tls.key
            - name: PAXOS_TLS_CA_CERT_FILE
              value: /tls/ca.crt
            - name: PAXOS_STATUS_LISTEN
              value: 0.0.0.0:8081
            - name: PAXOS_STATUS_TLS
              value: "true"
            - name: PAXOS_STATUS_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: "kv-passwords"
                  key: status
            - name: PAXOS_SERVE_LISTEN
              value: 0.0.0.0:6379
            - name: KV_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: "kv-passwords"
                  key: clients
            - name: JDK_JAVA_OPTIONS # with its counters in a file in /tmp, the JVM would freeze whenever the volume stalls
              value: "-XX:+PerfDisableSharedMem -XX:+IgnoreUnrecognizedVMOptions -XX:+AlwaysActAsServerClassMachine"
          ports:
            - name: clients
              containerPort: 6379
            - name: members
              containerPort: 7001
            - name: status
              containerPort: 8081
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: "1"
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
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
      volumes:
        - name: size
          configMap:
            name: kv-size
        - name: tls
          secret:
            secretName: "kv-tls"
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 20Gi
---
# Refuses a change that could take the quorum, because scaling and rolling updates ignore the disruption budget.
# Policies belong to no namespace. Give them other names in each copy of this file, or deleting one leaves the others unguarded.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: kv.default.multipaxos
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
        resourceNames: ["kv"]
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
        + ' annotate --overwrite statefulset/kv multipaxos.github.io/force=' + string(oldObject.metadata.generation)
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
# A rollout waits until each new pod is ready, and no pod is ready without a majority. So this prints the next step.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: repair.kv.default.multipaxos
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
        resourceNames: ["kv"]
  validations:
    - expression: >-
        object.spec.template == oldObject.spec.template || 2 * oldObject.status.?readyReplicas.orValue(0) > oldObject.spec.replicas
      messageExpression: >-
        'no majority of the pods is ready, so they will not get this change by themselves. Once it is accepted, '
        + (oldObject.status.?readyReplicas.orValue(0) > 0
        ? 'pause the rollout as docs/operate/deploying.md says, since the ready pods may have a quorum. Then delete the others'
        : 'and while no pod is ready, run: kubectl -n ' + request.namespace + ' delete pod -l app=kv --wait=false')
---
# A refused apply still changes the config map. With too small a size, empty pods could found a second cluster.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: size.kv.default.multipaxos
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
        resourceNames: [kv-size]
  validations:
    - expression: >-
        int(object.data.size.trim()) >= int(oldObject.data.size.trim())
        || (int(object.data.size.trim()) >= 3 && 2 * int(object.data.size.trim()) > int(oldObject.data.size.trim()))
      message: keep a size of at least three, and more than half in each step, with three minutes between the steps. To go on anyway, first delete this config map
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: kv.default.multipaxos
spec:
  policyName: kv.default.multipaxos
  validationActions: [Deny]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: repair.kv.default.multipaxos
spec:
  policyName: repair.kv.default.multipaxos
  validationActions: [Warn]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: size.kv.default.multipaxos
spec:
  policyName: size.kv.default.multipaxos
  validationActions: [Deny]
