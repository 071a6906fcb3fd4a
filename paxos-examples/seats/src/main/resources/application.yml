# The launcher adds server.port, seats.page, paxos.id, paxos.members and paxos.data.
paxos:
  cluster: seats
  main: seats # this service owns the data directory
  coordination: true # the lock service runs beside it
server.address: 127.0.0.1
# Streams of events never drain, so do not wait 30 seconds for them.
spring.lifecycle.timeout-per-shutdown-phase: 2s
