# The cluster of the `misbehaving` scenarios. It declares no consumer group.
proxy: {enabled: true, replicas: 1}
broker:
  config:
    # The default levels up to one minute, so that the last retries end soon after a repair.
    messageDelayLevel: 1s 5s 10s 30s 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m
topics:
- {name: failing, queues: 4}
- {name: go-failing, queues: 4}
- {name: java-grpc-failing, queues: 4}
