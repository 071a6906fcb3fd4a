# Three pods of kv-server in Kubernetes 1.30 or later, without Helm. ../operate/deploying.md has the procedures.
# This is what the chart renders with chart/examples/manifest.yaml.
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
          startupProbe: # a long log takes minutes to read
            httpGet: {path: /live, port: status, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 600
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
            - name: KV_BOOTSTRAP # with false, as in the image, empty volumes never found a cluster
              value: "true"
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
      expression: object.spec.template != oldObject.spec.template || object.spec.replicas < oldObject.spec.replicas
    - name: not-forced # each value is good for one change
      expression: object.metadata.?annotations[?'multipaxos.github.io/force'].orValue('') != string(oldObject.metadata.generation)
  variables:
    - name: force
      expression: >-
        ' If you have changed size in the config map, set it back. To go on anyway, as to undo a failed rollout, first run: kubectl -n ' + request.namespace
        + ' annotate --overwrite statefulset/kv multipaxos.github.io/force=' + string(oldObject.metadata.generation)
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
      message: keep a size of at least three, and more than half in each step. To go on anyway, first delete this config map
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
  name: size.kv.default.multipaxos
spec:
  policyName: size.kv.default.multipaxos
  validationActions: [Deny]
