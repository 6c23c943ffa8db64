version: 4.9.7
broker:
  config:
    isolateLogEnable: true
acl:
  enabled: false
