{{- /*
A release of an exported chart has no values that Helm could reuse. An upgrade to this chart without them would apply
the default cluster, without ACL or TLS. `rmq render -o chart` lists the exported values on the first broker group.
*/ -}}
{{- if .Release.IsUpgrade -}}
{{- $name := include "rmq.fullname" . -}}
{{- $marker := "rmq.dev/exported-values" -}}
{{- $brokers := lookup "apps/v1" "StatefulSet" .Release.Namespace (printf "%s-broker" $name) -}}

{{- /* A parent chart can have other clusters, but this chart alone would replace an exported one of another name. */ -}}
{{- if and .Chart.IsRoot (not $brokers) -}}
{{- range (lookup "apps/v1" "StatefulSet" .Release.Namespace "").items -}}
{{- $annotations := .metadata.annotations | default dict -}}
{{- if and (hasKey $annotations $marker) (eq (get $annotations "meta.helm.sh/release-name") $.Release.Name) -}}
{{- $exported := get .metadata.labels "app.kubernetes.io/instance" -}}
{{- fail (printf "this release runs the exported cluster %q, and this upgrade would replace it with a new cluster %q. Pass the values that you exported with `-f values.yaml`, and add `--set fullnameOverride=%s`" $exported $name $exported) -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{- $given := include "rmq.values" . | fromYaml | include "rmq.given" | fromJson -}}
{{- $missing := list -}}
{{- range dig "metadata" "annotations" $marker "" $brokers | splitList " " | compact -}}
{{- $keys := splitList "." . -}}
{{- $parent := eq (len $keys) 1 | ternary $given (get $given (first $keys) | default dict) -}}
{{- if not (hasKey $parent (last $keys)) -}}
{{- $missing = append $missing . -}}
{{- end -}}
{{- end -}}
{{- if $missing -}}
{{- fail (printf "the cluster %q was installed from an exported chart, so Helm has no values to reuse, and this upgrade would reset these to their defaults: %s. Pass the values that you exported with `-f values.yaml`. Remove a value only in a later upgrade" $name (join ", " $missing)) -}}
{{- end -}}
{{- end -}}
