broker:
  config:
    autoCreateSubscriptionGroup: true  # RMQ347
