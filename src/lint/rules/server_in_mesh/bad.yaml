podAnnotations:  # RMQ343
  linkerd.io/inject: enabled
