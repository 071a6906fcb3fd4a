# The values of ../../kubernetes.yml, as the release kv.
cluster: default
address: kv-{}.kv:7001
tlsSecret: kv-tls
passwordsSecret: kv-passwords
admissionPolicy: true
