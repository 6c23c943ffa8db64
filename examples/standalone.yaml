# Two brokers on RocketMQ 5.5, without replication. While a broker is down, its messages are unavailable.
mode: standalone
version: 5.5.0

broker:
  groups: 2
