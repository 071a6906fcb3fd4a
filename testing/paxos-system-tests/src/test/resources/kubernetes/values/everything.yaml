# Sets every value of the chart, for the release kv. Only program and idle keep their defaults.
replicas: 5
program: kv-server
image: registry.example/kv:7
port: 6380
args: ["--set", "election-timeout=2s"]
env:
  PAXOS_STATUS_CHANGES: true
  WORKERS: 4
  REGION: north
  TOKEN: {secretKeyRef: {name: a, key: b}}
tlsSecret: own-tls
passwordsSecret: own-passwords
cluster: shop
address: kv-{}.kv.shop.svc.example:7001
bootstrap: false
nameCacheSeconds: 10
spread:
  machines: preferred
  zones: required
storage:
  size: 50Gi
  className: fast
resources:
  requests:
    cpu: "2"
    memory: 3Gi
  limits:
    memory: 4Gi
pod:
  automountServiceAccountToken: true
  imagePullSecrets: [{name: registry}]
  nodeSelector: {disk: ssd}
  tolerations: [{key: dedicated, operator: Exists}]
  securityContext:
    runAsNonRoot: false
    runAsUser: 2001
    runAsGroup: 2002
    fsGroup: 2003
    seccompProfile:
      type: Unconfined
idle: false
admissionPolicy: true
force: once-2-abcd
global:
  team: shop
