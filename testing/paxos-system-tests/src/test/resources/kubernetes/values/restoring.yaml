# An application whose readiness waits for its port, so the chart need not wait for that port.
program: application
image: registry.example.com/shop:1.0
awaitPort: false
