console:
  service: NodePort  # RMQ714
  ingress:
    host: console.example.com
    tlsSecret: console-tls
  auth:
    existingSecret: console-users
