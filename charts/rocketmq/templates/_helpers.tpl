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
{{- $values := omit .Values "global" "inheritGlobal" "enabled" "fullnameOverride" -}}
{{- if .Values.inheritGlobal -}}
{{- range include "rmq.globalDefaults" . | fromJson -}}
{{- $values = mergeOverwrite (deepCopy $values) . -}}
{{- end -}}
{{- end -}}
{{- toYaml $values -}}
{{- end -}}

{{/* The conventional keys of `global` that would change this cluster, each with the values that it implies, as JSON. */}}
{{- define "rmq.globalDefaults" -}}
{{- $own := include "rmq.given" .Values | fromJson -}}
{{- $global := $own.global | default dict -}}
{{- $defaults := dict -}}
{{- if not ($own.image).registry -}}
{{- if $global.imageRegistry -}}
{{- $_ := set $defaults "imageRegistry" (dict "image" (dict "registry" $global.imageRegistry)) -}}
{{- else if and (kindIs "map" $global.cattle) ($global.cattle).systemDefaultRegistry -}}
{{- $_ := set $defaults "cattle.systemDefaultRegistry" (dict "image" (dict "registry" $global.cattle.systemDefaultRegistry)) -}}
{{- end -}}
{{- end -}}
{{- if and $global.imagePullSecrets (not ($own.image).pullSecrets) -}}
{{- $names := list -}}
{{- range kindIs "slice" $global.imagePullSecrets | ternary $global.imagePullSecrets (list $global.imagePullSecrets) -}}
{{- if kindIs "map" . -}}{{- $names = append $names .name -}}{{- else -}}{{- $names = append $names . -}}{{- end -}}
{{- end -}}
{{- with compact $names -}}
{{- $_ := set $defaults "imagePullSecrets" (dict "image" (dict "pullSecrets" (uniq .))) -}}
{{- end -}}
{{- end -}}
{{- $store := ($own.broker).persistence | default dict -}}
{{- if and (eq ($store.type | default "claim") "claim") (not $store.storageClass) (not $store.existingClaim) -}}
{{- $key := ternary "defaultStorageClass" "storageClass" (empty $global.storageClass) -}}
{{- with get $global $key -}}
{{- $_ := set $defaults $key (dict "broker" (dict "persistence" (dict "storageClass" .))) -}}
{{- end -}}
{{- end -}}
{{- toJson $defaults -}}
{{- end -}}

{{/* The keys of `global` that `inheritGlobal: true` would apply, separated by spaces. */}}
{{- define "rmq.ignoredGlobals" -}}
{{- if not .Values.inheritGlobal -}}
{{- include "rmq.globalDefaults" . | fromJson | keys | sortAlpha | join " " -}}
{{- end -}}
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
{{- mergeOverwrite $defaults (include "rmq.values" . | fromYaml | include "rmq.given" | fromJson) | toJson -}}
{{- end -}}

{{/* Whether a boolean, quoted or not, is true. */}}
{{- define "rmq.isOn" -}}
{{- if has (toString . | lower) (list "true" "yes" "on" "y") -}}true{{- end -}}
{{- end -}}

{{/* The RocketMQ image, in the mirror registry if one is set. Argument: the merged values. */}}
{{- define "rmq.image" -}}
{{- $tag := .image.tag | default .version -}}
{{- $reference := printf "%s%s%s" .image.repository (ternary "@" ":" (hasPrefix "sha256:" $tag)) $tag -}}
{{- $registry := .image.registry | default "" | trimSuffix "/" -}}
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
