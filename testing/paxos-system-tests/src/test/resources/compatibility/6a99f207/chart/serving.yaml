# The member itself opens the port for clients, so the chart follows the start on the status port.
program: application
image: registry.example.com/bank:1.0
port: 7101
awaitPort: auto
env:
  PAXOS_SERVE_LISTEN: 0.0.0.0:7101
