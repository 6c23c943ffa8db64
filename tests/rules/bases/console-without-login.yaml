acl:
  enabled: false
console:
  service: NodePort
