# A harmless change that restarts the brokers.
mode: controller
broker:
  config: {fileReservedTime: 96}
