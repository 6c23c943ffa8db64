{{- /* Helm 3 does not post-render hooks, so this duplicates the Job from `rmq render --only smoke-test`; a test keeps them equal. */ -}}
{{- $values := include "rmq.complete" . | fromJson -}}
{{- $name := include "rmq.fullname" . -}}
{{- $test := $values.smokeTest -}}
{{- /* As in rmq, `null` removes a default request, and a limit replaces it. */ -}}
{{- $given := (.Values.smokeTest).resources | default dict -}}
{{- $requested := $given.requests | default dict -}}
{{- $hasNone := and (hasKey $given "requests") (kindIs "invalid" $given.requests) -}}
{{- range $resource := keys $test.resources.requests -}}
{{- $isNull := kindIs "invalid" (index $requested $resource) -}}
{{- if and $isNull (or $hasNone (hasKey $requested $resource) (hasKey $test.resources.limits $resource)) -}}
{{- $_ := unset $test.resources.requests $resource -}}
{{- end -}}
{{- end -}}
{{- /* As in rmq, the component's own values override the top-level ones, and `null` removes an inherited key. */ -}}
{{- $overrides := .Values.smokeTest | default dict -}}
{{- range $shared, $key := dict "commonLabels" "labels" "podAnnotations" "podAnnotations" "nodeSelector" "nodeSelector" -}}
{{- $map := get $values $shared | default dict | deepCopy -}}
{{- range $entry, $value := get $overrides $key | default dict -}}
{{- $_ := set $map $entry $value -}}
{{- end -}}
{{- $_ := set $test $key (include "rmq.given" $map | fromJson) -}}
{{- end -}}
{{- range $key := list "tolerations" "priorityClassName" -}}
{{- if kindIs "invalid" (index $overrides $key) -}}
{{- $_ := set $test $key (get $values $key) -}}
{{- end -}}
{{- end -}}
{{- $nativeSidecars := dict "sidecar.istio.io/nativeSidecar" "true" "config.alpha.linkerd.io/proxy-enable-native-sidecar" "true" -}}
{{- $selector := dict "app.kubernetes.io/name" "rocketmq" "app.kubernetes.io/instance" $name "app.kubernetes.io/component" "smoke-test" -}}
{{- $own := merge (dict "app.kubernetes.io/version" $values.version) $selector (include "rmq.labels" . | fromYaml) -}}
{{- $hook := dict "helm.sh/hook" "test" "helm.sh/hook-delete-policy" "before-hook-creation,hook-succeeded" -}}
{{- $wave := dict "argocd.argoproj.io/sync-wave" (add 2 (int $values.broker.groups) | toString) -}}
{{- $home := $values.image.home | default (printf "/home/rocketmq/rocketmq-%s" $values.version) -}}
{{- $env := list
  (dict "name" "TZ" "value" $values.timezone)
  (dict "name" "POD_UID" "valueFrom" (dict "fieldRef" (dict "fieldPath" "metadata.uid")))
  (dict "name" "ROCKETMQ_HOME" "value" $home)
  (dict "name" "CLASS_PATH" "value" (printf "%s/conf:%s/lib/*" $home $home))
  (dict "name" "NAMESRV_ADDR" "value" (include "rmq.nameServers" (list $name .Release.Namespace $values)))
  (dict "name" "CLUSTER_NAME" "value" $values.clusterName)
  (dict "name" "TIMEOUT" "value" ($test.timeout | int | toString)) -}}
{{- $fixedIds := include "rmq.isOn" (dig "podSecurity" "fixedIds" true $values) | not | not -}}
{{- $java := ternary list (list "-Duser.home=/home/rocketmq") $fixedIds -}}
{{- $ca := dict "mounts" list "volumes" list -}}
{{- if and (include "rmq.isOn" $values.tls.enabled) (ne $values.tls.mode "offered") -}}
{{- $java = append $java "-Dtls.enable=true" -}}
{{- if include "rmq.isOn" $values.tls.verify -}}
{{- $java = append $java "-Dtls.client.authServer=true -Dtls.client.trustCertPath=/run/tls-ca/ca.crt -Dtls.test.mode.enable=false" -}}
{{- $secret := dict "secretName" ($values.tls.secret | default (printf "%s-tls" $name)) "items" (list (dict "key" "ca.crt" "path" "ca.crt")) -}}
{{- $ca = dict
  "mounts" (list (dict "name" "ca-for-tls-verify" "mountPath" "/run/tls-ca" "readOnly" true))
  "volumes" (list (dict "name" "ca-for-tls-verify" "secret" $secret)) -}}
{{- end -}}
{{- end -}}
{{- if $java -}}
{{- $env = append $env (dict "name" "JAVA_TOOL_OPTIONS" "value" (join " " $java)) -}}
{{- end -}}
{{- $script := .Files.Get "files/smoke-test.sh" -}}
{{- if eq (int $values.namesrv.replicas) 0 -}}
{{- $script = replace "topic=rmq-smoke-test" (printf "topic=rmq-smoke-test-%s" $name) $script -}}
{{- end -}}
{{- $account := dict "first" list "mounts" list "volumes" list -}}
{{- if include "rmq.isOn" $values.acl.enabled -}}
{{- $items := list (dict "key" "username" "path" "admin/username") (dict "key" "password" "path" "admin/password") -}}
{{- $init := dict "requests" (dict "cpu" "10m" "memory" "32Mi") "limits" (dict "memory" "64Mi") -}}
{{- $set := include "rmq.resources" $values.initResources | fromJson -}}
{{- /* As in rmq, a default never contradicts a given amount. */ -}}
{{- range $resource, $default := deepCopy $init.requests -}}
{{- $limit := dig "limits" $resource $default $set -}}
{{- if lt (include "rmq.amount" $limit | float64) (include "rmq.amount" $default | float64) -}}
{{- $_ := unset $init.requests $resource -}}
{{- end -}}
{{- end -}}
{{- $needed := divf (dig "requests" "memory" "0" $set | include "rmq.amount") 1048576 | ceil | int64 -}}
{{- $_ := set $init.limits "memory" (printf "%dMi" (max 64 $needed)) -}}
{{- $init = mergeOverwrite $init $set | include "rmq.resources" | fromJson -}}
{{- $account = dict
  "first" (list (dict
    "name" "credentials"
    "image" (include "rmq.image" $values)
    "imagePullPolicy" $values.image.pullPolicy
    "command" (list "bash" "-c")
    "args" (list (.Files.Get "files/credentials.sh"))
    "env" (list (dict "name" "LC_ALL" "value" "C") (dict "name" "POD_NAME" "valueFrom" (dict "fieldRef" (dict "fieldPath" "metadata.name"))))
    "resources" $init
    "securityContext" (dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")))
    "volumeMounts" (list
      (dict "name" "secrets" "mountPath" "/secrets" "readOnly" true)
      (dict "name" "credentials" "mountPath" "/run/rocketmq"))))
  "mounts" (list (dict "name" "credentials" "mountPath" (printf "%s/conf/tools.yml" $home) "subPath" "tools.yml" "readOnly" true))
  "volumes" (list
    (dict "name" "secrets" "projected" (dict "sources" (list (dict "secret" (dict "name" ($values.acl.adminSecret | default (printf "%s-admin" $name)) "items" $items)))))
    (dict "name" "credentials" "emptyDir" (dict "medium" "Memory" "sizeLimit" "1Mi"))) -}}
{{- end -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ printf "%s-smoke-test" $name | quote }}
  namespace: {{ .Release.Namespace | quote }}
  labels:
    {{- merge $own $test.labels ($values.commonLabels | default dict) | toYaml | nindent 4 }}
  annotations:
    {{- merge $hook $test.annotations ($values.commonAnnotations | default dict) $wave | toYaml | nindent 4 }}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ add (int $test.timeout) 60 }}
  ttlSecondsAfterFinished: 600
  template:
    metadata:
      labels:
        {{- merge $selector $test.labels | toYaml | nindent 8 }}
      annotations:
        {{- merge $test.podAnnotations $nativeSidecars | toYaml | nindent 8 }}
    spec:
      restartPolicy: Never
      serviceAccountName: {{ $test.serviceAccount | default $name | quote }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- with $values.image.pullSecrets }}
      imagePullSecrets:
      {{- range . }}
      - name: {{ quote . }}
      {{- end }}
      {{- end }}
      {{- with $test.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      terminationGracePeriodSeconds: 5
      securityContext:
        runAsNonRoot: true
        {{- if $fixedIds }}
        runAsUser: 3000
        runAsGroup: 3000
        fsGroup: 3000
        {{- else }}
        supplementalGroups:
        - 3000
        {{- end }}
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      {{- with (include "rmq.hostAliases" (list $name $values) | fromJson).items }}
      hostAliases:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- range $field, $value := dict
        "nodeSelector" $test.nodeSelector
        "affinity" $test.affinity
        "tolerations" $test.tolerations
        "topologySpreadConstraints" $test.topologySpread
        "initContainers" (concat $account.first $test.initContainers) }}
      {{- with $value }}
      {{ $field }}:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      containers:
      - name: smoke-test
        image: {{ include "rmq.image" $values | quote }}
        imagePullPolicy: {{ $values.image.pullPolicy }}
        command:
        - /bin/sh
        - "-c"
        args:
        - |
          {{- $script | nindent 10 }}
        env:
          {{- concat $env $test.extraEnv | toYaml | nindent 10 }}
        startupProbe:
          exec:
            command: ["true"]
          periodSeconds: 1
          timeoutSeconds: 60
          failureThreshold: 3600
        {{- with include "rmq.resources" $test.resources | fromJson }}
        resources:
          {{- toYaml . | nindent 10 }}
        {{- end }}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: logs
          mountPath: /home/rocketmq/logs
        - name: tmp
          mountPath: /tmp
        {{- with concat $account.mounts $test.extraVolumeMounts $ca.mounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with $test.sidecars }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
      volumes:
      - name: logs
        emptyDir:
          sizeLimit: 256Mi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
      {{- with concat $account.volumes $test.extraVolumes $ca.volumes }}
      {{- toYaml . | nindent 6 }}
      {{- end }}
