console:
  service: NodePort  # RMQ714
  ingress:
    host: console.example.com
    tlsSecret: console-tls
