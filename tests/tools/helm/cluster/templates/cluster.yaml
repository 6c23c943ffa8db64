apiVersion: rmq.dev/v1alpha1
kind: RocketMQCluster
metadata:
  name: {{ .Release.Name }}
  namespace: {{ .Release.Namespace }}
spec: {{ .Values | toJson }}
