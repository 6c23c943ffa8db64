traffic: {perSecond: 1000, size: 1Ki}  # RMQ608
