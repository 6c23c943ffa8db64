broker:
  persistence:
    storageClass: alicloud-disk-efficiency
controller:
  size: 20Gi
