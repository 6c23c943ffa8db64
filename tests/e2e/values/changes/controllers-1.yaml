# A single controller.
controller: {replicas: 1}
