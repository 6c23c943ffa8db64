console:
  service: NodePort
  auth:
    existingSecret: console-users
    plaintext: true
acl:
  enabled: false
