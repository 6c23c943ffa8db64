traffic: {perSecond: 1, size: 100Mi}  # RMQ608
