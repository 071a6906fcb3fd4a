# A Spring Boot application: paxos-examples/seats, in an image of yours.
program: application
image: seats:0.1.0
awaitPort: false
env:
  SERVER_ADDRESS: 0.0.0.0
  SERVER_PORT: 8080
