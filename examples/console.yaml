# RocketMQ Dashboard on your own host name, with TLS. Log in as the ACL administrator.
# Two replicas keep it available while a node restarts.
mode: controller
version: 5.5.0

console:
  replicas: 2
  ingress:
    # This name must resolve to the ingress controller.
    host: rocketmq.example.com
    tlsSecret: rocketmq-console-tls
    # To have cert-manager create the Secret, set an issuer:
    # annotations: {cert-manager.io/cluster-issuer: letsencrypt}
