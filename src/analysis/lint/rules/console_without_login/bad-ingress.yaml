console:
  ingress:
    host: console.example.com  # RMQ701
