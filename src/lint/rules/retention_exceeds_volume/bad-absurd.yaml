traffic: {perSecond: 10000000, size: 1Mi}  # RMQ608
