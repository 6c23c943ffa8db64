broker:
  persistence:
    storageClass: alicloud-disk-efficiency  # RMQ610
