# The launcher adds server.port, seats.page, paxos.id, paxos.members and paxos.data.
paxos.cluster: seats
server.address: 127.0.0.1
# Streams of events never drain, so do not wait 30 seconds for them.
spring.lifecycle.timeout-per-shutdown-phase: 2s
