mode: dledger  # RMQ609
