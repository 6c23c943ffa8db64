apiVersion: v1
kind: ConfigMap
metadata:
  name: note  # a comment
data:
  text: "yes"
---
apiVersion: v1
kind: Secret
metadata:
  name: hook
  annotations:
    helm.sh/hook: pre-install
