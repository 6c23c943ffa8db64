{{- /* Helm 3 hides the post-renderer's warnings. It logs a hook of an unknown type, and leaves it out of the release. */ -}}
{{- if semverCompare "<4.0.0-0" .Capabilities.HelmVersion.Version }}
{{- range include "rmq.ignoredGlobals" . | splitList " " | compact }}
---
apiVersion: notices.rmq.dev/v1alpha1
kind: RmqNotice
metadata:
  name: rmq
  annotations:
    helm.sh/hook: {{ printf "rmq: warning[RMQ017] %s: `global.%s` is ignored; help: to apply it, set `inheritGlobal: true` in this chart's values" (include "rmq.fullname" $) . | quote }}
{{- end }}
{{- end }}
