broker: {persistence: {storageClass: "-"}}
namesrv: {persistence: {enabled: true}}
