# What is pasted into the page, whose commands are then typed into a shell: one broker and one name server.
version: 4.9.7
acl: {enabled: false}
namesrv:
  replicas: 1
  jvm:
    heap: 96Mi
    options: ["-XX:+UseSerialGC", "-Xss512k"]

broker:
  replicas: 1
  jvm:
    heap: 256Mi
    direct: 512Mi
    options: ["-XX:+UseSerialGC", "-Xss512k"]
  resources:
    requests:
      cpu: 10m
      memory: 128Mi
    limits:
      memory: 1Gi
  config:
    mappedFileSizeCommitLog: 16777216
    maxHashSlotNum: 10000
    maxIndexNum: 20000
