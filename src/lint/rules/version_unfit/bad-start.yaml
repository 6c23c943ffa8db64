version: 5.1.2  # RMQ019 RMQ405 RMQ607
mode: controller
acl:
  enabled: false
