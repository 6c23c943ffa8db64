# The command that Argo CD runs in the source directory of an Application that uses the `rmq` plugin.
apiVersion: argoproj.io/v1alpha1
kind: ConfigManagementPlugin
metadata:
  name: rmq
spec:
  generate:
    command: [/usr/local/bin/rmq, render, -f, rocketmq.yaml]
