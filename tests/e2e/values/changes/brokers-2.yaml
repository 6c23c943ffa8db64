# Two brokers in the group.
broker: {replicas: 2}
