external:
  type: loadBalancer  # RMQ710
  domain: mq.example.com
acl:
  enabled: false
