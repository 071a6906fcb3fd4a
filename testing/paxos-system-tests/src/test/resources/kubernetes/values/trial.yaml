# One coordination server, which founds its cluster alone.
program: coordination-server
replicas: 1
bootstrap: true
