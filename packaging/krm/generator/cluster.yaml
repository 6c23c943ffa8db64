apiVersion: rmq.dev/v1alpha1
kind: RocketMQCluster
metadata:
  name: rocketmq
  namespace: mq
  annotations:
    config.kubernetes.io/local-config: "true"
    # kustomize looks up rmq on the PATH.
    config.kubernetes.io/function: |
      exec: {path: rmq, args: [post-render]}
spec:
  broker: {groups: 2}
