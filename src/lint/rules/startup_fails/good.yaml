broker:
  config:
    messageDelayLevel: 1s 5s 10s
  jvm:
    options:
    - -XX:+PrintGCDetails
