{{/* The cluster name, which prefixes every object name. In a subchart, it includes the chart's name or alias. */}}
{{- define "rmq.fullname" -}}
{{- if .Values.fullnameOverride -}}
{{- .Values.fullnameOverride -}}
{{- else if .Chart.IsRoot -}}
{{- .Release.Name -}}
{{- else -}}
{{- printf "%s-%s" .Release.Name .Chart.Name -}}
{{- end -}}
{{- end -}}

{{/* The standard Helm labels for every object in a release. */}}
{{- define "rmq.labels" -}}
app.kubernetes.io/managed-by: {{ .Release.Service | quote }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | quote }}
{{- end -}}

{{/* The values for rmq, without the keys that belong to Helm or to this chart. */}}
{{- define "rmq.values" -}}
{{- omit .Values "global" "enabled" "fullnameOverride" | toYaml -}}
{{- end -}}

{{/* A mapping without its nulls, as JSON: null means that a value is unset. */}}
{{- define "rmq.given" -}}
{{- $given := dict -}}
{{- range $key, $value := . -}}
{{- if kindIs "map" $value -}}
{{- $_ := set $given $key (include "rmq.given" $value | fromJson) -}}
{{- else if not (kindIs "invalid" $value) -}}
{{- $_ := set $given $key $value -}}
{{- end -}}
{{- end -}}
{{- toJson $given -}}
{{- end -}}

{{/* The values merged with rmq's defaults, as JSON. */}}
{{- define "rmq.complete" -}}
{{- $defaults := .Files.Get "files/defaults.json" | fromJson -}}
{{- mergeOverwrite $defaults (include "rmq.given" .Values | fromJson) | toJson -}}
{{- end -}}

{{/* Whether a boolean, quoted or not, is true. */}}
{{- define "rmq.isOn" -}}
{{- if has (toString . | lower) (list "true" "yes" "on" "y") -}}true{{- end -}}
{{- end -}}

{{/* The RocketMQ image, in the mirror registry if one is set. Argument: the merged values. */}}
{{- define "rmq.image" -}}
{{- $tag := .image.tag | default .version -}}
{{- $reference := printf "%s%s%s" .image.repository (ternary "@" ":" (hasPrefix "sha256:" $tag)) $tag -}}
{{- $registry := .image.registry -}}
{{- $parts := regexSplit "/" $reference 2 -}}
{{- if and $registry (eq (len $parts) 2) (regexMatch "[.:]|^localhost$" (first $parts)) -}}
{{- $reference = last $parts -}}
{{- end -}}
{{- if $registry -}}{{ $registry }}/{{ end -}}{{ $reference }}
{{- end -}}

{{/* The name server addresses. Argument: a list of the name, the namespace and the merged values. */}}
{{- define "rmq.nameServers" -}}
{{- $name := index . 0 -}}
{{- $namespace := index . 1 -}}
{{- $values := index . 2 -}}
{{- $addresses := list -}}
{{- range $ordinal := until (int $values.namesrv.replicas) -}}
{{- $domain := printf "%s-namesrv-headless.%s.svc.%s" $name $namespace $values.dns.clusterDomain -}}
{{- $addresses = printf "%s-namesrv-%d.%s:%d" $name $ordinal $domain (int $values.namesrv.port) | append $addresses -}}
{{- end -}}
{{- $addresses | default $values.namesrv.join | join ";" -}}
{{- end -}}

{{/* hostAliases for a Pod that connects to brokers, as JSON under `items`. Argument: a list of the name and the merged values. */}}
{{- define "rmq.hostAliases" -}}
{{- $name := index . 0 -}}
{{- $values := index . 1 -}}
{{- $hosts := dict -}}
{{- if and (eq $values.external.advertise "name") $values.external.domain -}}
{{- range $group := until (int $values.broker.groups) -}}
{{- range $ordinal, $node := $values.nodes -}}
{{- if lt $ordinal (int $values.broker.replicas) -}}
{{- $broker := printf "%s-broker%s-%d" $name (ternary (printf "-g%d" $group) "" (gt $group 0)) $ordinal -}}
{{- $host := printf "%s.%s" $broker $values.external.domain -}}
{{- $_ := set $hosts $node.address (append (get $hosts $node.address | default list) $host) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- $aliases := list -}}
{{- range $address := keys $hosts | sortAlpha -}}
{{- $aliases = append $aliases (dict "ip" $address "hostnames" (get $hosts $address)) -}}
{{- end -}}
{{- dict "items" $aliases | toJson -}}
{{- end -}}

{{/* Requests and limits as JSON, with quantities as strings. Empty ones are omitted. */}}
{{- define "rmq.resources" -}}
{{- $resources := dict -}}
{{- range $kind, $amounts := . -}}
{{- $texts := dict -}}
{{- range $name, $amount := $amounts -}}
{{- $_ := set $texts $name (kindIs "string" $amount | ternary $amount (toJson $amount)) -}}
{{- end -}}
{{- if $texts -}}{{- $_ := set $resources $kind $texts -}}{{- end -}}
{{- end -}}
{{- toJson $resources -}}
{{- end -}}

{{- /* Converts a Kubernetes quantity to a number. */ -}}
{{- define "rmq.amount" -}}
{{- $unit := regexFind "[a-zA-Z]*$" . -}}
{{- $factors := dict "m" 0.001 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824 "Ti" 1099511627776 -}}
{{- mulf (trimSuffix $unit .) (get $factors $unit | default 1) -}}
{{- end -}}
