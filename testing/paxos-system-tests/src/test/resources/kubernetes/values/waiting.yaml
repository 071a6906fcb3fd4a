# By default, an application has started when its port for clients is open.
program: application
image: registry.example.com/shop:1.0
