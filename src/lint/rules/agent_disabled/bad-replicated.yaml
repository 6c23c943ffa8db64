mode: replicated
version: 5.5.1
agent:
  enabled: false  # RMQ417
broker: {groups: 2}
acl:
  enabled: false
