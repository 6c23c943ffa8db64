proxy:
  enabled: true
  podAnnotations:
    linkerd.io/inject: enabled
broker:
  labels:
    istio.io/rev: stable
    sidecar.istio.io/inject: "false"
