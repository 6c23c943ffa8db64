mode: standalone
broker:
  config:
    messageStorePlugIn: org.apache.rocketmq.tieredstore.TieredMessageStore
    tieredBackendServiceProvider: org.apache.rocketmq.tieredstore.provider.PosixFileSegment
    tieredStoreFilePath: /archive
  extraVolumes: [{name: archive, persistentVolumeClaim: {claimName: archive}}]
  extraVolumeMounts: [{name: archive, mountPath: /archive}]
