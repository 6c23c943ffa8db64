version: 5.1.0  # RMQ405 RMQ607 RMQ708
mode: controller
acl:
  enabled: false
