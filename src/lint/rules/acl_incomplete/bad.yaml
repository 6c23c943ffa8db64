acl:
  enabled: true
  adminSecret: rocketmq-admin
broker:
  config:
    authorizationProvider: com.example.Provider  # RMQ712
