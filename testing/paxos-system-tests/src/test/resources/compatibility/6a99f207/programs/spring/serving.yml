paxos:
  serve:
    listen: 0.0.0.0:7101
    trusted-network: true
