# What makes a cluster small enough for two cores; everything else is as a user gets it.
# Twelve Java machines that start at once compile so much that a proxy misses the three seconds which RocketMQ gives the
# name servers to answer it: here they compile once, and quickly.
namesrv:
  jvm:
    heap: 96Mi
    options: ["-XX:+UseSerialGC", "-Xss512k", "-XX:TieredStopAtLevel=1"]

controller:
  jvm:
    heap: 96Mi
    options: ["-XX:+UseSerialGC", "-Xss512k", "-XX:TieredStopAtLevel=1"]

proxy:
  jvm:
    heap: 256Mi
    options: ["-XX:+UseSerialGC", "-Xss512k", "-XX:TieredStopAtLevel=1"]

broker:
  jvm:
    heap: 256Mi
    direct: 512Mi
    options: ["-XX:+UseSerialGC", "-Xss512k", "-XX:TieredStopAtLevel=1"]
  resources:
    requests:
      cpu: 10m
      memory: 256Mi
    limits:
      memory: 1Gi
  config:
    mappedFileSizeCommitLog: 16777216
    maxHashSlotNum: 10000
    maxIndexNum: 20000
  # Each second, the timer of RocketMQ 5 writes all of its wheel: that takes a broker 7 % of a core. 4.9 has no such key.
  configUnchecked:
    timerFlushIntervalMs: 10000
