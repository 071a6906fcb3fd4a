paxos:
  servers: ["a:7101", "b:7101", "c:7101"]
  trusted-network: true
