# The pods have their volumes and run nothing.
idle: true
