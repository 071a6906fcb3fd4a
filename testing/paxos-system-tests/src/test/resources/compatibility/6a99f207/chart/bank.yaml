# The values of the tutorial's bank, from the page on deploying.
program: application
image: registry.example.com/bank:1.0
port: 7101
env:
  PAXOS_SERVE_LISTEN: 0.0.0.0:7101
  PAXOS_SERVE_TLS_CERT_FILE: /tls/tls.crt
  PAXOS_SERVE_TLS_KEY_FILE: /tls/tls.key
  PAXOS_SERVE_TLS_CA_CERT_FILE: /tls/ca.crt
  PAXOS_SERVE_PASSWORD: {secretKeyRef: {name: bank-passwords, key: clients}}
  PAXOS_STATUS_CHANGES: true
