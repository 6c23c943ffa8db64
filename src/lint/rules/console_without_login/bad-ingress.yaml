console:
  ingress:
    host: console.example.com  # RMQ701
acl:
  enabled: false
