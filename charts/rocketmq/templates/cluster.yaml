apiVersion: rmq.dev/v1alpha1
kind: RocketMQCluster
metadata:
  name: {{ include "rmq.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- include "rmq.labels" . | nindent 4 }}
  {{- with include "rmq.ignoredGlobals" . }}
  annotations:
    rmq.dev/ignored-global-values: {{ quote . }}
  {{- end }}
spec:
  {{- include "rmq.values" . | nindent 2 }}
