# ../../docs/operate/deploying.md has the procedures.

# For a parent chart whose dependency has "condition: multipaxos.enabled". If you disable a running fleet, its pods stop,
# and its volumes and secrets stay.
enabled: true

# Takes the place of the release's name in all names, and of RELEASE below. It also names the volumes, so it cannot change.
# helm upgrade refuses a change, except while the fleet is disabled, or if you change an existing value and the alias
# together. helm template and the admission policies cannot refuse it.
fullnameOverride: ""

# The number of pods, and of voters.
replicas: 3

# kv-server, coordination-server, or application: your image, which takes PAXOS_… variables as settings.
program: kv-server

# ../Containerfile builds the image of both servers. Any image needs sh, mkdir and sleep; backups also need tar and coreutils.
image: kv-server:0.1.0

# The port for clients. Default: 6379, 7101, or 8080 for an application.
port: null

# true: the pod of an application has started when that port is open, and gets a day for that. false: it gets as long
# as its restore makes progress, like a server. Choose false if /ready waits for the port, as with the Spring Boot starter.
# auto: true, unless PAXOS_SERVE_LISTEN in env names that port. The pod then gets a day to open its status port, from there
# as long as its restore makes progress, and is not ready before the library serves clients on that port. Choose true if a
# server of your own opens it.
awaitPort: auto

# true: an application takes calls over HTTPS, on port 7201 of the service RELEASE-clients. Callers and remote clients then need
# the password clients, and see the certificate of the pods. own: the same port, secured by your own settings serve.*.
# If the application opens no other port, also set awaitPort to false.
calls: false

# More arguments and variables. A variable is a text, or a valueFrom such as {secretKeyRef: {name: a, key: b}}.
# If an application sets JDK_JAVA_OPTIONS, the chart no longer turns off the JVM's name cache, so the pods find a restarted
# pod up to 30 seconds later. Add -Djava.security.properties=/etc/paxos/java.security, or use JAVA_TOOL_OPTIONS instead.
# A garbage collector in JAVA_TOOL_OPTIONS can keep the script "paxos" from starting, so choose one with collector.
args: []
env: {}

# A secret with tls.crt, tls.key and ca.crt, and one with the passwords clients and status.
# Default: RELEASE-tls and RELEASE-passwords, which helm install creates unless they exist. The config map
# RELEASE-authority then has ca.crt alone, for clients. helm template and Argo CD need both names.
tlsSecret: ""
passwordsSecret: ""

# A secret with ca.crt, if your tlsSecret lacks it.
caSecret: ""

# Both are stored with the data. Default: RELEASE.NAMESPACE and RELEASE-{}.RELEASE.NAMESPACE.svc:7001.
# Each pod puts its own namespace into the address, so the pods of a copied namespace connect only to each other, and need
# a certificate for it. But if address names another namespace than the release's own, the copies keep calling that one.
cluster: ""
address: ""

# false: empty volumes found no cluster, even if you create the file new-cluster.
bootstrap: null

# How long your name servers keep an answer. A pod that is told to stop votes for this long and five
# seconds more, until the others have found the pod that was replaced before it.
nameCacheSeconds: 30

spread:
  machines: required # one pod on each. preferred lets one machine hold the majority
  zones: preferred # required leaves pods pending until there are three zones

storage:
  size: 20Gi
  className: ""

# The servers take 60 % for the heap. All limits of the coordination server at once need 3Gi.
resources:
  requests:
    cpu: "1"
    memory: 1Gi
  limits:
    memory: 1Gi

# The garbage collector: G1, Parallel, Serial, Shenandoah or Z. By default the servers use G1. In an application, or if
# env has -X options of yours, the JVM chooses, which with less than two CPUs or 2 GB means Serial.
# The chart passes its options in JDK_JAVA_OPTIONS, before
# yours from env. If yours are a valueFrom, they replace the chart's, and must contain -XX:+PerfDisableSharedMem.
collector: ""

# Annotations and more labels of the pods.
podAnnotations: {}
podLabels: {}

# The affinity of the pods, which is added to the anti-affinity of spread.machines.
affinity: {}

# More fields of the pod's spec, such as imagePullSecrets, nodeSelector and tolerations.
pod:
  automountServiceAccountToken: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    seccompProfile:
      type: RuntimeDefault

# true: the pods have their volumes and run nothing, for a recovery or a restore.
idle: false

# true: a change reaches only the pods that you delete. It lets you mend one pod without stopping another.
paused: false

# true: Kubernetes itself refuses unsafe changes, for tools that use helm template, in which the chart can refuse none.
# It needs Kubernetes 1.30, and the right to create admission policies.
admissionPolicy: false

# The word that a refusal names. It overrides the refusals of that one upgrade.
force: ""
