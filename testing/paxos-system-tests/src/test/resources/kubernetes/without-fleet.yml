# The manifest as it was before fleets, for the test that adopts its data. Only --port is added.
apiVersion: v1
kind: ConfigMap
metadata:
  name: kv-members
data:
  kv-0: --id=1 --members=1=kv-0.kv:7001,2=kv-1.kv:7001,3=kv-2.kv:7001
  kv-1: --id=2 --members=1=kv-0.kv:7001,2=kv-1.kv:7001,3=kv-2.kv:7001
  kv-2: --id=3 --members=1=kv-0.kv:7001,2=kv-1.kv:7001,3=kv-2.kv:7001
---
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
  podManagementPolicy: Parallel
  updateStrategy:
    type: OnDelete
    rollingUpdate: null
  selector:
    matchLabels:
      app: kv
  template:
    metadata:
      labels:
        app: kv
    spec:
      terminationGracePeriodSeconds: 60
      topologySpreadConstraints:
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
            - --port=6379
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
            - name: KV_BOOTSTRAP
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
            - name: PAXOS_TLS_CERT_FILE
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
          startupProbe:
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
            preStop:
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
