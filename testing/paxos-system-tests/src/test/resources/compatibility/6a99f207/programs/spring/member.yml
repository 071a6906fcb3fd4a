paxos:
  id: 1
  members: ["1=a:7001", "2=b:7001", "3=c:7001"]
  data: /var/lib/bank
  trusted-network: true
