# Sets the values that shape the pods and their rollout.
tlsSecret: own-tls
caSecret: own-authority
collector: Parallel
podAnnotations:
  prometheus.io/port: 8081
podLabels:
  team: shop
affinity:
  nodeAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: Exists}]}]
  podAntiAffinity:
    requiredDuringSchedulingIgnoredDuringExecution:
      - {topologyKey: rack, labelSelector: {matchLabels: {app: db}}}
    preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 5, podAffinityTerm: {topologyKey: room}}
paused: true
