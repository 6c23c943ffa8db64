broker:
  persistence:
    type: claim
