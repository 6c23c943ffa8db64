version: 4.9.7
acl:
  enabled: false
