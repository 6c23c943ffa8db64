version: 4.9.7  # RMQ405
mode: controller
acl:
  enabled: false
