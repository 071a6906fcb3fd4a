paxos:
  coordination: true
