console:
  ingress:
    host: console.example.com  # RMQ714
  auth:
    existingSecret: console-users
