{{- /*
Helm replaces a list with that of a later values file, and rmq never sees the first one. So a list may not drop a user
of the running cluster. Maps add up, so a user that a map lacks was removed on purpose.
*/ -}}
{{- $users := (.Values.acl | default dict).users -}}
{{- if and .Release.IsUpgrade (kindIs "slice" $users) -}}
{{- $names := list -}}
{{- range $users -}}
{{- if kindIs "map" . -}}{{- $names = append $names (toString .name) -}}{{- end -}}
{{- end -}}
{{- $sync := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-acl-sync" (include "rmq.fullname" .)) -}}
{{- $dropped := list -}}
{{- range dig "data" "users" "" $sync | splitList "\n" -}}
{{- $words := splitList " " . -}}
{{- if and (eq (first $words) "user") (not (has (index $words 1) $names)) -}}
{{- $dropped = append $dropped (index $words 1) -}}
{{- end -}}
{{- end -}}
{{- if $dropped -}}
{{- fail (printf "this upgrade would remove these ACL users: %s. Helm replaces the list `acl.users` with that of a later values file. Write it as a map by name, such as `users: {orders: {rules: [{topic: orders}]}}`: maps add up, and a user that none of them has is deleted" (join ", " $dropped)) -}}
{{- end -}}
{{- end -}}
