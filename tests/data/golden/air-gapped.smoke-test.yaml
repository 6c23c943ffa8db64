---
# Source: rmq/templates/smoke-test-job.yaml.j2
apiVersion: batch/v1
kind: Job
metadata:
  name: rocketmq-smoke-test-d033a2
  namespace: default
  labels:
    app.kubernetes.io/component: smoke-test
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 180
  ttlSecondsAfterFinished: 600
  template:
    metadata:
      labels:
        app.kubernetes.io/component: smoke-test
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
      annotations:
        config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
        sidecar.istio.io/nativeSidecar: "true"
    spec:
      restartPolicy: Never
      serviceAccountName: rocketmq
      automountServiceAccountToken: false
      enableServiceLinks: false
      imagePullSecrets:
      - name: registry-login
      terminationGracePeriodSeconds: 5
      securityContext:
        runAsNonRoot: true
        runAsUser: 3000
        runAsGroup: 3000
        fsGroup: 3000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      initContainers:
      - name: credentials
        image: registry.internal:5000/apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - "-c"
        args:
        - |
          # Writes the credentials from Secrets into RocketMQ's config files, on a memory-backed volume.
          set -eu
          umask 077

          # Prints the Secret file $1. Fails unless the value is printable ASCII.
          secret() {
            local text
            text=$(cat "/secrets/$1" 2> /dev/null) || :
            case $text in
            '' | *[!\ -~]*)
              echo "The Secret value for $1 is missing, or is not printable ASCII." >&2
              return 1
              ;;
            esac
            printf %s "$text"
          }

          # Prints $1 as a string of JSON and YAML.
          quote() {
            printf '"%s"' "$(printf %s "$1" | sed 's/["\\]/\\&/g')"
          }

          cd /run/rocketmq
          name=$(secret admin/username)
          password=$(secret admin/password)
          printf '%s\n%s\n' "$name" "$password" > account
          printf 'accessKey: %s\nsecretKey: %s\n' "$(quote "$name")" "$(quote "$password")" > tools.yml
          inner="{\"accessKey\":$(quote "$name"),\"secretKey\":$(quote "$password")}"
          if [ -e "/etc/rocketmq/${POD_NAME-}.conf" ]; then
            cat "/etc/rocketmq/$POD_NAME.conf" > "$POD_NAME.conf"
            printf 'innerClientAuthenticationCredentials=%s\n' "$inner" | sed 's/\\/&&/g' >> "$POD_NAME.conf"
            # A user without a valid password is left out, so that it does not stop the broker.
            while IFS= read -r line; do
              case $line in
              '- accessKey: '*) user=${line#*\"} && password=$(secret "${user%\"}/password") || password= ;;
              '  secretKey: '*) line="  secretKey: $(quote "$password")" ;;
              esac
              [ -z "$password" ] || printf '%s\n' "$line"
            done < /etc/rocketmq/users.yml > users.yml
          elif [ -e /etc/rocketmq/rmq-proxy.json ]; then
            # The last line of the file is the closing brace.
            { sed '$d' /etc/rocketmq/rmq-proxy.json && printf ',"innerClientAuthenticationCredentials": %s}\n' "$(quote "$inner")"; } > rmq-proxy.json
          fi
        env:
        - name: LC_ALL
          value: C
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        resources:
          requests:
            cpu: 10m
            memory: 32Mi
          limits:
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: secrets
          mountPath: /secrets
          readOnly: true
        - name: credentials
          mountPath: /run/rocketmq
      - name: rmq-namespace
        image: registry.internal:5000/apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - "-c"
        args:
        - |
          # Stops a copy of this Pod in another namespace, whose addresses would still lead to the original cluster.
          [[ $POD_NAMESPACE == "$RENDERED_FOR" ]] && exit
          echo "rmq: this Pod was rendered for the namespace $RENDERED_FOR, and would change the cluster there. Render the values again with '-n $POD_NAMESPACE', and apply them: see docs/guides/backup.md." |
            tee /dev/termination-log
          exit 1
        env:
        - name: RENDERED_FOR
          value: default
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        resources:
          requests:
            cpu: 10m
            memory: 32Mi
          limits:
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts: []
      containers:
      - name: smoke-test
        image: registry.internal:5000/apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - /bin/sh
        - "-c"
        args:
        - |
          # Sends a test message and reads it back. mqadmin exits with 0 even on failure, so the script checks its output.
          mqadmin() {
            in_time || return
            java -Xms64m -Xmx256m -XX:-UsePerfData -Duser.home=/home/rocketmq -Drocketmq.client.logUseSlf4j=true \
              "-Drmq.logback.configurationFile=$ROCKETMQ_HOME/conf/rmq.tools.logback.xml" -cp "$CLASS_PATH" \
              org.apache.rocketmq.tools.command.MQAdminStartup "$@" -n "$NAMESRV_ADDR" >> /tmp/answer 2>> /tmp/errors
          }
          in_time() { [ "$(date +%s)" -lt "$deadline" ]; }
          topic=rmq-smoke-test
          body="smoke-$POD_UID"
          message=
          deadline=$(($(date +%s) + TIMEOUT))
          while in_time; do
            : > /tmp/answer
            : > /tmp/errors
            if [ -z "$message" ]; then
              mqadmin updateTopic -c "$CLUSTER_NAME" -t "$topic" -r 1 -w 1
              mqadmin sendMessage -t "$topic" -k "$body" -p "$body"
              message=$(awk '$3 == "SEND_OK" { print $4 }' /tmp/answer)
              [ -n "$message" ] && echo "SEND_OK $message"
            fi
            if [ -n "$message" ]; then
              mqadmin queryMsgByUniqueKey -t "$topic" -i "$message"
              read_back=$(cat "/tmp/rocketmq/msgbodys/$message" 2> /dev/null)
              [ "$read_back" = "$body" ] && echo "read back $message: $read_back" && exit 0
            fi
            sleep 3
          done
          if [ -n "$message" ]; then echo "FAILED: $message was sent, but not read back"; else echo "FAILED: no message could be sent"; fi
          grep -hv -e '^[[:space:]]*at ' -e '^[[:space:]]*\.\.\. ' /tmp/answer /tmp/errors
          exit 1
        env:
        - name: TZ
          value: UTC
        - name: POD_UID
          valueFrom:
            fieldRef:
              fieldPath: metadata.uid
        - name: ROCKETMQ_HOME
          value: /home/rocketmq/rocketmq-5.5.0
        - name: CLASS_PATH
          value: "/home/rocketmq/rocketmq-5.5.0/conf:/home/rocketmq/rocketmq-5.5.0/lib/*"
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
        - name: CLUSTER_NAME
          value: DefaultCluster
        - name: TIMEOUT
          value: "120"
        startupProbe:
          exec:
            command:
            - "true"
          periodSeconds: 1
          timeoutSeconds: 60
          failureThreshold: 3600
        resources:
          requests:
            cpu: 100m
            memory: 128Mi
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
        - name: credentials
          mountPath: /home/rocketmq/rocketmq-5.5.0/conf/tools.yml
          subPath: tools.yml
          readOnly: true
      volumes:
      - name: logs
        emptyDir:
          sizeLimit: 256Mi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: secrets
        projected:
          sources:
          - secret:
              name: rocketmq-admin
              items:
              - key: username
                path: admin/username
              - key: password
                path: admin/password
      - name: credentials
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
