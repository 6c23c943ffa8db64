broker:
  extraEnv:
  - {name: JAVA_OPT_EXT, value: -Xmx1536m}  # RMQ323
