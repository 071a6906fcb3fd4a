# Three nodes of kv-server in Kubernetes 1.27 or later. ../operate/deploying.md explains what to prepare and what to do when a
# volume is lost.
apiVersion: v1
kind: ConfigMap
metadata:
  name: kv-members
data: # the options of each pod; the id belongs to its volume
  kv-0: --id=1 --members=1=kv-0.kv:7001,2=kv-1.kv:7001,3=kv-2.kv:7001
  kv-1: --id=2 --members=1=kv-0.kv:7001,2=kv-1.kv:7001,3=kv-2.kv:7001
  kv-2: --id=3 --members=1=kv-0.kv:7001,2=kv-1.kv:7001,3=kv-2.kv:7001
---
# Gives each pod a name. The nodes must find each other before they are ready.
apiVersion: v1
kind: Service
metadata:
  name: kv
  labels:
    app: kv
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: kv
  ports:
    - name: members
      port: 7001
---
# For clients: leads to any node that is ready.
apiVersion: v1
kind: Service
metadata:
  name: kv-clients
  labels:
    app: kv
spec:
  selector:
    app: kv
  ports:
    - name: clients
      port: 6379
      targetPort: clients
---
# Two of three nodes must run. Maintenance of the cluster therefore takes one at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kv
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: kv
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kv
spec:
  serviceName: kv
  replicas: 3
  podManagementPolicy: Parallel # no node is ready alone, so the pods must not wait for each other
  updateStrategy:
    # A rolling update ignores the disruption budget, and deletes a pod while another one is down.
    # ../operate/deploying.md restarts the pods by eviction, which the budget refuses in that case.
    type: OnDelete
    rollingUpdate: null # removes the default from an existing set, which would otherwise refuse the type
  selector:
    matchLabels:
      app: kv
  template:
    metadata:
      labels:
        app: kv
    spec:
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints: # nodes on one machine would be lost together
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app: kv
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: kv-server
          image: kv-server:0.1.0
          args:
            - "@/etc/kv/$(POD_NAME)"
            - --data=/data/kv
            - --bind=0.0.0.0
            - --status-port=8081
            - --status-bind=0.0.0.0
            - --status-tls
            - --tls-cert-file=/tls/tls.crt
            - --tls-key-file=/tls/tls.key
            - --tls-ca-cert-file=/tls/ca.crt
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: KV_BOOTSTRAP # an empty volume never founds a cluster; ../operate/deploying.md has the very first start
              value: "false"
            - name: KV_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: kv-passwords
                  key: clients
            - name: PAXOS_STATUS_PASSWORD
              valueFrom:
                secretKeyRef:
                  name: kv-passwords
                  key: status
            - name: PAXOS_TLS_CERT_FILE # these are for the command paxos: kubectl exec kv-0 -- paxos status
              value: /tls/tls.crt
            - name: PAXOS_TLS_KEY_FILE
              value: /tls/tls.key
            - name: PAXOS_TLS_CA_CERT_FILE
              value: /tls/ca.crt
          ports:
            - name: clients
              containerPort: 6379
            - name: members
              containerPort: 7001
            - name: status
              containerPort: 8081
          startupProbe: # a long log takes minutes to read
            httpGet:
              path: /live
              port: status
              scheme: HTTPS
            periodSeconds: 5
            failureThreshold: 240
          livenessProbe:
            httpGet:
              path: /live
              port: status
              scheme: HTTPS
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          readinessProbe:
            httpGet:
              path: /ready
              port: status
              scheme: HTTPS
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 2
          lifecycle:
            preStop: # new clients go elsewhere meanwhile; then the node transfers its leadership and stops
              exec:
                command: ["sleep", "5"]
          resources:
            requests:
              cpu: "1"
              memory: 1Gi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: members
              mountPath: /etc/kv
            - name: tls
              mountPath: /tls
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: members
          configMap:
            name: kv-members
        - name: tls
          secret:
            secretName: kv-tls
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 20Gi
