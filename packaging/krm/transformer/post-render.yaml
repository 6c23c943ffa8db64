apiVersion: rmq.dev/v1alpha1
kind: PostRenderConfig
metadata:
  name: post-render
  annotations:
    config.kubernetes.io/local-config: "true"
    # kustomize looks up rmq on the PATH.
    config.kubernetes.io/function: |
      exec: {path: rmq, args: [post-render]}
spec:
  images: {registry: registry.example:5000}
