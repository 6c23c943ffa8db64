broker:
  persistence:
    type: emptyDir  # RMQ601
