# The launcher adds server.port, seats.page, paxos.id, paxos.members and paxos.data. A fleet has the variables
# PAXOS_FLEET_* in place of the id and the members.
# With --paxos.serve.http.listen=127.0.0.1:7201, that port takes the requests as JSON.
paxos:
  cluster: seats
  main: seats # this service owns the data directory
  coordination: true # the lock service runs beside it
server.address: 127.0.0.1
seats.page: http://127.0.0.1 # the origin whose scripts may call the service
# Streams of events never drain, so do not wait 30 seconds for them.
spring.lifecycle.timeout-per-shutdown-phase: 2s
