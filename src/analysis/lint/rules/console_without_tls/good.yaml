console:
  ingress:
    host: console.example.com
    tlsSecret: console-tls
  auth:
    existingSecret: console-users
