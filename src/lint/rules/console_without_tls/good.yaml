console:
  ingress:
    host: console.example.com
    tlsSecret: console-tls
