# The post-renderer removes this object. If it does not run, the install fails on this unknown kind, whose name gives the fix.
apiVersion: rmq.dev/v1alpha1
kind: InstallWithRmqPostRenderer
metadata:
  name: {{ include "rmq.fullname" . | quote }}
  namespace: {{ .Release.Namespace | quote }}
