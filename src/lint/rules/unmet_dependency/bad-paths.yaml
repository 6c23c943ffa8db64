namesrv:
  config:
    kvConfigPath: /home/rocketmq/namesrv/kv.json  # RMQ342
    configStorePath: /tmp/namesrv.properties
broker:
  config:
    authConfigPath: /home/rocketmq/store/../auth  # RMQ342
    storePathBrokerIdentity: /home/rocketmq/store/cache/identity  # RMQ342
    tieredStoreFileReservedTime: 720  # RMQ342
  extraVolumes: [{name: cache, emptyDir: {}}]
  extraVolumeMounts: [{name: cache, mountPath: /home/rocketmq/store/cache/}]
