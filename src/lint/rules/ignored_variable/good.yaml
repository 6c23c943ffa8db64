broker:
  jvm:
    options: ["-Dregion=$(JVM_REGION)"]
  extraEnv:
  - {name: JVM_REGION, value: eu}
