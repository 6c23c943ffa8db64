broker:
  config:
    innerClientAuthenticationCredentials: '{"accessKey":"inner","secretKey":"example"}'  # RMQ702
  configUnchecked:
    auditPassword: example  # RMQ702
