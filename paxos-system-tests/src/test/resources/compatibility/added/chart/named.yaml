enabled: true
fullnameOverride: locks
