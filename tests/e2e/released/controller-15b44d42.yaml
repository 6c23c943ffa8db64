# Rendered by rmq 15b44d42. Do not edit: it represents a live cluster.
# rmq render rocketmq -n mq --set namesrv.replicas=1,controller.replicas=1,console.enabled=false -f tests/e2e/values/small.yaml
---
# Source: rmq/templates/service-account.yaml.j2
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rocketmq
  namespace: mq
  labels:
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
automountServiceAccountToken: false
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-namesrv-config
  namespace: mq
  labels:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
data:
  namesrv.conf: |
    listenPort=9876
    needWaitForService=true
    waitSecondsForService=12
  rmq.namesrv.logback.xml: |
    <?xml version="1.0" encoding="UTF-8"?>
    <configuration>
      <appender name="file" class="ch.qos.logback.core.rolling.RollingFileAppender">
        <file>/home/rocketmq/logs/namesrv.log</file>
        <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
          <fileNamePattern>/home/rocketmq/logs/namesrv.%i.log</fileNamePattern>
          <minIndex>1</minIndex>
          <maxIndex>7</maxIndex>
        </rollingPolicy>
        <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
          <maxFileSize>131072KB</maxFileSize>
        </triggeringPolicy>
        <encoder>
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %m%n</pattern>
        </encoder>
      </appender>
      <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %m%n</pattern>
        </encoder>
      </appender>
      <logger name="RocketmqColdCtr" level="WARN"/>
      <logger name="RocketmqPop" level="WARN"/>
      <logger name="RocketmqRemoting" level="WARN"/>
      <logger name="RocketmqTraffic" level="WARN"/>
      <logger name="RocketmqWaterMark" level="WARN"/>
      <root level="INFO">
        <appender-ref ref="file"/>
        <appender-ref ref="stdout"/>
      </root>
    </configuration>
---
# Source: rmq/templates/headless-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-namesrv-headless
  namespace: mq
  labels:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
spec:
  clusterIP: None
  # Pods must resolve each other's names before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
  ports:
  - name: namesrv
    port: 9876
    targetPort: 9876
    protocol: TCP
    appProtocol: tcp
---
# Source: rmq/templates/namesrv-statefulset.yaml.j2
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rocketmq-namesrv
  namespace: mq
  labels:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
spec:
  serviceName: rocketmq-namesrv-headless
  replicas: 1
  podManagementPolicy: Parallel
  minReadySeconds: 15
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      # Without this, Kubernetes 1.37 keeps recreating a broken Pod from the old revision and deleting it.
      partition: 0
  selector:
    matchLabels:
      app.kubernetes.io/component: namesrv
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
  template:
    metadata:
      labels:
        app.kubernetes.io/component: namesrv
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
      annotations:
        rmq.dev/config-checksum: "13dc0dc3539673b6d0ed17983feeaac4"
    spec:
      serviceAccountName: rocketmq
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 3000
        runAsGroup: 3000
        fsGroup: 3000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: namesrv
                  app.kubernetes.io/instance: rocketmq
                  app.kubernetes.io/name: rocketmq
      containers:
      - name: namesrv
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - java
        args:
        - "-Xms96m"
        - "-Xmx96m"
        - "-XX:+ExitOnOutOfMemoryError"
        - "-XX:-UsePerfData"
        - "-Dsun.net.inetaddr.ttl=5"
        - "-Duser.home=/home/rocketmq"
        - "-Duser.timezone=UTC"
        - "-Dtls.server.mode=disabled"
        - "-Drmq.logback.configurationFile=/etc/rocketmq/rmq.namesrv.logback.xml"
        - "-XX:+UseSerialGC"
        - "-Xss512k"
        - "-XX:TieredStopAtLevel=1"
        - "-cp"
        - "/home/rocketmq/rocketmq-5.5.0/conf:/home/rocketmq/rocketmq-5.5.0/lib/*"
        - org.apache.rocketmq.namesrv.NamesrvStartup
        - "-c"
        - /etc/rocketmq/namesrv.conf
        env:
        - name: TZ
          value: UTC
        - name: ROCKETMQ_HOME
          value: /home/rocketmq/rocketmq-5.5.0
        ports:
        - name: namesrv
          containerPort: 9876
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: 9876
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 60
        livenessProbe:
          tcpSocket:
            port: 9876
          periodSeconds: 20
          timeoutSeconds: 5
          failureThreshold: 6
        readinessProbe:
          tcpSocket:
            port: 9876
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        resources:
          requests:
            cpu: 100m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: config
          mountPath: /etc/rocketmq
          readOnly: true
        - name: data
          mountPath: /home/rocketmq/namesrv
        - name: logs
          mountPath: /home/rocketmq/logs
        - name: tmp
          mountPath: /tmp
      volumes:
      - name: config
        configMap:
          name: rocketmq-namesrv-config
      # Holds only the name server's KV config. Brokers register their routes again after a restart.
      - name: data
        emptyDir:
          sizeLimit: 64Mi
      - name: logs
        emptyDir:
          sizeLimit: 2Gi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
---
# Source: rmq/templates/disruption-budget.yaml.j2
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rocketmq-namesrv
  namespace: mq
  labels:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/component: namesrv
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-controller-config
  namespace: mq
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "1"
data:
  rocketmq-controller-0.conf: |
    controllerDLegerGroup=rocketmq-controller
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.mq.svc.cluster.local:9878
    controllerDLegerSelfId=n0
    controllerStorePath=/home/rocketmq/store/controller
    clientChannelMaxIdleTimeSeconds=10
    clientSocketSndBufSize=4096
    scanInactiveMasterInterval=30000
    scanNotActiveBrokerInterval=1000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
  rmq.controller.logback.xml: |
    <?xml version="1.0" encoding="UTF-8"?>
    <configuration>
      <appender name="file" class="ch.qos.logback.core.rolling.RollingFileAppender">
        <file>/home/rocketmq/logs/controller.log</file>
        <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
          <fileNamePattern>/home/rocketmq/logs/controller.%i.log</fileNamePattern>
          <minIndex>1</minIndex>
          <maxIndex>7</maxIndex>
        </rollingPolicy>
        <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
          <maxFileSize>131072KB</maxFileSize>
        </triggeringPolicy>
        <encoder>
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %m%n</pattern>
        </encoder>
      </appender>
      <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %m%n</pattern>
        </encoder>
      </appender>
      <!-- The liveness probe reads this file, and restarts a controller whose master epochs are wrong. -->
      <appender name="miscounted" class="ch.qos.logback.core.FileAppender">
        <file>/tmp/miscounted</file>
        <append>false</append>
        <encoder>
          <pattern>%m%n</pattern>
        </encoder>
      </appender>
      <logger name="io.openmessaging.storage.dledger.statemachine.StateMachineCaller" level="ERROR">
        <appender-ref ref="miscounted"/>
      </logger>
      <logger name="RocketmqColdCtr" level="WARN"/>
      <logger name="RocketmqPop" level="WARN"/>
      <logger name="RocketmqRemoting" level="WARN"/>
      <logger name="RocketmqTraffic" level="WARN"/>
      <logger name="RocketmqWaterMark" level="WARN"/>
      <root level="INFO">
        <appender-ref ref="file"/>
        <appender-ref ref="stdout"/>
      </root>
    </configuration>
---
# Source: rmq/templates/headless-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-controller-headless
  namespace: mq
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "1"
spec:
  clusterIP: None
  # Pods must resolve each other's names before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
  ports:
  - name: controller
    port: 9878
    targetPort: 9878
    protocol: TCP
    appProtocol: tcp
---
# Source: rmq/templates/controller-statefulset.yaml.j2
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rocketmq-controller
  namespace: mq
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "1"
spec:
  serviceName: rocketmq-controller-headless
  replicas: 1
  # Start Pods in parallel: controllers need a quorum to become ready, so an ordered start would deadlock.
  podManagementPolicy: Parallel
  minReadySeconds: 15
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      # Without this, Kubernetes 1.37 keeps recreating a broken Pod from the old revision and deleting it.
      partition: 0
  # Keep the PVCs: controllers that lose their state reject the existing brokers.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
  template:
    metadata:
      labels:
        app.kubernetes.io/component: controller
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
      annotations:
        rmq.dev/config-checksum: "19aa329a41a3cfcf6ebe1e429699bb8b"
    spec:
      serviceAccountName: rocketmq
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 3000
        runAsGroup: 3000
        fsGroup: 3000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app.kubernetes.io/component: controller
                app.kubernetes.io/instance: rocketmq
                app.kubernetes.io/name: rocketmq
      containers:
      - name: controller
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - java
        args:
        - "-Xms96m"
        - "-Xmx96m"
        - "-XX:+ExitOnOutOfMemoryError"
        - "-XX:-UsePerfData"
        - "-Dsun.net.inetaddr.ttl=5"
        - "-Duser.home=/home/rocketmq"
        - "-Duser.timezone=UTC"
        - "-Dtls.server.mode=disabled"
        - "-Drmq.logback.configurationFile=/etc/rocketmq/rmq.controller.logback.xml"
        - "-XX:+UseSerialGC"
        - "-Xss512k"
        - "-XX:TieredStopAtLevel=1"
        - "-cp"
        - "/home/rocketmq/rocketmq-5.5.0/conf:/home/rocketmq/rocketmq-5.5.0/lib/*"
        - org.apache.rocketmq.controller.ControllerStartup
        - "-c"
        - "/etc/rocketmq/$(POD_NAME).conf"
        env:
        - name: TZ
          value: UTC
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: ROCKETMQ_HOME
          value: /home/rocketmq/rocketmq-5.5.0
        ports:
        - name: controller
          containerPort: 9878
          protocol: TCP
        - name: metrics
          containerPort: 5557
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: 9878
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 60
        livenessProbe:
          exec:
            command:
            - bash
            - "-c"
            - |
              # After this error, the controller counts master epochs wrongly until it restarts.
              grep -s '^Apply task exception' /tmp/miscounted && exit 1
              # Every 30 s, request the controller's metadata. It responds without a quorum.
              printf -v now '%(%s)T' -1
              grep -qsx "$((now / 30))" /tmp/responded && exit 0
              # The port is still closed while a name server starts its embedded controller.
              exec 3<> /dev/tcp/127.0.0.1/9878 || exit 0
              printf '\x00\x00\x00\x11\x00\x00\x00\x0d{"code":1005}' >&3
              # Only a timeout is a failure: a server that requires TLS closes the connection instead of responding.
              read -r -t 20 -N 1 -u 3
              (($? > 128)) && echo "the controller has not responded for 20 s" && exit 1
              read -r -t 0.2 -N 4096 -u 3
              echo "$((now / 30))" > /tmp/responded || true
          periodSeconds: 3
          timeoutSeconds: 30
          failureThreshold: 2
        readinessProbe:
          tcpSocket:
            port: 9878
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        resources:
          requests:
            cpu: 100m
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: config
          mountPath: /etc/rocketmq
          readOnly: true
        - name: store
          mountPath: /home/rocketmq/store
        - name: logs
          mountPath: /home/rocketmq/logs
        - name: tmp
          mountPath: /tmp
      volumes:
      - name: config
        configMap:
          name: rocketmq-controller-config
      - name: logs
        emptyDir:
          sizeLimit: 2Gi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: store
    spec:
      accessModes:
      - ReadWriteOnce
      volumeMode: Filesystem
      resources:
        requests:
          storage: 1Gi
---
# Source: rmq/templates/disruption-budget.yaml.j2
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rocketmq-controller
  namespace: mq
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "1"
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
---
# Source: rmq/templates/agent.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-agent-287657a409
  namespace: mq
  labels:
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-options: "PruneLast=true"
    kustomize.toolkit.fluxcd.io/prune: disabled
    rmq.dev/agent-build: "cargo xtask agent"
    rmq.dev/agent-sha256: f91ff2a4cb49dc51fb848ba47b7c0ae4617e054229b0258ac41fb7a7514e0bd7
    rmq.dev/agent-source: agent/
immutable: true
data:
  probe.sh: |
    #!/bin/bash
    # Probes and the preStop hook. They exchange files with the agent inside the server's JVM, and start no JVM.
    #   alive            succeeds while the broker responds
    #   in-sync, ready   succeeds while the broker is the master or in sync, or while the proxy has routes
    #   live             fails, with the reason, when the coordinator has requested a restart
    #   acl-sync         fails, with the reasons, unless every broker has the declared ACL users
    #   hand-over        if the broker is the master, waits for a switchover and the end of forwarding
    state=${RMQ_AGENT_STATE:-/tmp}

    # The agent rewrites its report every few seconds. An old report means that the JVM is frozen.
    reports() {
      local time health now
      read -r time health 2> /dev/null < "$state/rmq-health" || { echo "the server has not started yet" && return 1; }
      printf -v now '%(%s)T' -1
      ((now - time <= 10 && time - now <= 10)) || { echo "the server's JVM has not run for $((now - time)) s" && return 1; }
      [[ " $health " == *" $1 "* ]] || { echo "the server is not $1" && return 1; }
    }

    # await_removal FILE SECONDS
    await_removal() {
      local end=$((SECONDS + $2))
      while [ -e "$1" ]; do
        ((SECONDS < end)) || return 1
        sleep 0.1
      done
    }

    case ${1-} in
    alive) reports alive ;;
    in-sync | ready) reports ready ;;
    live)
      IFS= read -r reason 2> /dev/null < "$state/must-restart" || exit 0
      echo "$reason"
      # Events are rate-limited; the termination message is not.
      echo "$reason" 2> /dev/null > /dev/termination-log
      exit 1
      ;;
    acl-sync)
      mapfile -t -n 6 lines 2> /dev/null < "$state/rmq-acl-sync" || { echo "the sync has not started yet" && exit 1; }
      printf -v now '%(%s)T' -1
      ((now - lines[0] <= 30)) || { echo "the sync has not run for $((now - lines[0])) s" && exit 1; }
      ((${#lines[@]} == 1)) || { printf '%s\n' "${lines[@]:1}" && exit 1; }
      ;;
    hand-over)
      reports alive || exit 0
      : > "$state/rmq-switchover"
      # Forwarding takes longer than a switchover, but a frozen JVM must not use up the grace period.
      for _ in 1 2 3; do
        await_removal "$state/rmq-switchover" 45 && exit 0
        reports alive || break
      done
      echo "the switchover did not finish within $SECONDS s"
      ;;
    *)
      echo "usage: $0 alive | in-sync | ready | live | acl-sync | hand-over" >&2
      exit 2
      ;;
    esac
  run.sh: |
    #!/bin/bash
    # Starts the agent in a JVM of its own. The first argument is the command.
    # With these options the JVM needs about half the memory that it would by default.
    set -eu
    if [[ ${1:-} == broker-groups ]]; then
      # Use TLS if mqadmin does, except with a joined cluster, whose servers may not support it.
      export TLS=
      [[ -n ${JOINED:-} || ${JAVA_TOOL_OPTIONS:-} != *-Dtls.enable=true* ]] || TLS=required
    fi
    # These options are meant for RocketMQ's JVMs. Another garbage collector or heap size would stop this one.
    unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS
    sizes=(-Xms4m -Xmn2m)
    # The JVM fails to start unless its arguments, here all topics, fit into the young generation.
    [[ ${1:-} != topics ]] || sizes=(-Xmn12m)
    # The code cache keeps its default size: in a small one, Java 8 keeps evicting and recompiling methods.
    exec java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CICompilerCount=1 \
      "${sizes[@]}" "-Xmx${RMQ_AGENT_HEAP:-48m}" -Xss256k -XX:MaxDirectMemorySize=8m -XX:-UsePerfData \
      -Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=1 -jar "${BASH_SOURCE[0]%/*}/rmq-agent.jar" "$@"
binaryData:
  # The rmq agent: failover, readiness and topic creation. It also runs inside the JVMs of brokers and proxies.
  # SHA-256: f91ff2a4cb49dc51fb848ba47b7c0ae4617e054229b0258ac41fb7a7514e0bd7
  # To rebuild it byte for byte, run `cargo xtask agent` in the rmq repository.
  rmq-agent.jar: "\
    UEsDBBQAAAgIAAAAQQCPer1VRgAAAF8AAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUaFyiEOgDAMBVC/U+wCa8DOYlmCwjfwgSashHZwfo6Af4VV\
    NnhLM8zl0hx76kJh0TSc7J7jipes3sQ7tNHIjy4HLEyG+q8+UEsDBBQAAAgIAAAAQQBlIDp+0AUAACkLAAAcAAAAZGV2L3JtcS9hZ2VudC9MYXVu\
    Y2hlci5jbGFzc41W+VcTVxT+HgnMJIwVw6LRonRBkwBJtWoVqBWoVmxYJBbEdBuSBwyGTJxMQGir3Vtbu6+2dq+HX/UcO2hptT/Vc/q/9A+wpy29\
    bxIIgVA9cGa5791v7v3ud+/LH//+fB3ATlyUUMJQE+cTIWP8ZEgd4UkzFFYzydgoNyQ4GarH1Ak1lFCTI6GOhJpOh3U1zg0GKSbeeJphbdjekjG1\
    RKhLTbUwuCLaSFI1MwZnqC9cbQ3n8SKmoSVHWqLt+8inrFVLauY+BofP38/gPnAqxlOmpifTEtYwVNpumh7q7FlcYXB26HHuBkOFgnXwMFSNcDMy\
    lTb5eEGwXp8/XDSPFjccqFJQLZxd5NyrGkSBgFyvwIUNDBt9q7j6+4XzegmbGNblkzykpkcpUTc2olZAuF0EtkVBKcok3MNwd37rtJYKHddSnclU\
    xiQyuDou4z6G8hy1wTHVcKMe2yRsJZqXRaHABz8RQ0H38bSeMWK8LZ1FYfD7VvKco0BwmP8gEVCHBhFnI8MGX9EtItE6BBWE8ACDQh/s5qfMA0nT\
    mBL0+MMrMrLXWiTsYKhdQGyfMnmbYahTPRlzEduN7agV6LsU7MZDVFGyxhlKfdF2f6dY3augGaSP0klDM0lPEq10doqQHsYjEkgwNcU/r2A/2mi/\
    CFcdJ8+qAhHkSBGf6FDwKA4Q76a+GCRF4vNH28vxGDolHGJYUyBjBYfxOGmVEmHYs5TsnqExHjNbVlr8K00i8S4F3XBTfrGEniYt96JPwpEFwdu7\
    j44a+qQ6lOAKIjhKoajxeCSTShmcVBLPl61wc4toozURU42doICPCpOEAYaSaDslN65q1D81vmgRnfRLiDJszS/08eEExatN8J4UN1TRe4tNKFql\
    VsbTDB6aIkGaIkF7igS76Ati8VkFKoaouxLUNrZyaSisLs+8wFtkHJNAhauMFqtbPUYUjELL9m0XN0d14mJ/EeToCuSl3zKyyYWyCCTaEzROlpfK\
    jXHoEoiyDat5KkjhJM0xLTmhn6Co9xZRRfSOZEGipdpmK1RdjKl+GRkaUIV8H6ZtbeJJBk3uUwVJZB0JTdRgQDNHI9yY4EZHds5IeI6hbhlH3bp5\
    UM8k40umre9OqtYaENPcNawls8WWcIZCXe7XntESNEPdmMRLCl7GK5SzwVMJNcaFKjs6irbqJF5T8DreoM0TaiLDe4ZJpr7/53TR+TTOijGXlvE2\
    VSloz1hhfUfBu3iPTGoqxZMkoabbpFmQgQ38gYIPxayRTT27KMbGxwo+wac0I0idtw8zZ5LxefY4XlLYUTXYxxPqlMj/CwVf4gIFy09m1ER6mT4W\
    cI+L7vhawTei76Rh3RAD0I1pnBUN+b2CH/Ajjbs4pyrxXEsWOzHsSbuieWhiUlb084FaXpxqdJforQQyPZeIE4+u5WRx0oqCu+hpPVkY3csDV7HW\
    QuUsai4DthOdscu3s2307CLLlUDDLLyBOWwcnMXdP2Hzujr8InexbtbsnEPdoId57rVw/ywCzaXeUgtNzWUzODSH7bT9wWbJW9poYedueQZVXqnR\
    US1b2LNgq5YvzP8ZuILN3jILrV7JQvs1HHRgIIfjLbs5f81b+jt2CEN4BoFu8Sbbb003mp1NN+HyOrtnsLbJ67wIF10t9DTduEzZNOAMzlH8m3Ce\
    /gRRT9D1CNzz2AVJApPgkEBjttf+r5PoLMM/qJSwnVXcwpZ5+jFTtnKbMPT+BXcb3crLbxGsC8cwmKNPcK/guM33TrsqgG8OjLh40vOUhWc8Meev\
    qB90eOIRC8OMXsYGHQF6Tgxki+GCgfSdoJkCbSKHNrkq2hSGSCd5tOmcTp63UTfRmkBdK1BJFqSJAOFesp2deGHRWeii0HWEAIUAw6KAczg92FAR\
    rAhZePEqXp3Fm563LJyz8P41fFSC39Df1eD5zML585AbruKrS403ocxhepC09e2NQEOjo/G6he8uLdbJhZK/sYuIV4D/AFBLAwQUAAAICAAAAEEA\
    lH9xAJsBAAC3AgAAHAAAAGRldi9ybXEvYWdlbnQvaGEvUmVsYXkuY2xhc3OVkt1K60AUhde2PU1q6zme+nc8//6AFdHceNdSkFpFCKa0Rag3MibT\
    GokTTaaKjyVeCAo+gA8l7kRRUW+cm+Fbe/bei8Xc3V/fAljFvIEhwqQnT63o6MQSfam0dSCslgzEuYEsYfRQnAorEKpvOfuH0tUEs9lymo1Wp0so\
    2S/lto581a8QRuqhirVQekcEA2kiTyjw9JVeGJ2JyGNyNjbajc5e3Wl2TRS5g8tOrxdLXQ+Pzwn5re12Z822G+uE5ccVA+0HlhsqdxBFiUmhwyPf\
    tdbSqyV7klVX8vZ82+8roQeRJGx+prdqfxxDpcZTzaob+MrXNUKmvLhDyNZDTxqYICx9YscwxjFVxA+UCLlqOjAPws8iRvCVYPAAlWY8Vn5l3fZj\
    XUmWLrxVq+/zr6Uvswdh4KVedzmSp+Q7IWGi/L4lacj58ZYXcGZGJAMpYpkjNpbhX5LBNL4gx2QwDcFkHn7FBWZ2z/wt5VGumfiOEitjrEyxlpzC\
    Dca7V5i8xPRFwvy5fuH3c9sf5r/4l+r/MZPes088x8P4PABQSwMEFAAACAgAAABBAC4k5X8KAwAAfAUAAB8AAABkZXYvcm1xL3N0b3JlL0d1YXJk\
    TG9hZGVyLmNsYXNzlVTbUhNBED0jgQlxvQVFvMcLmnBb8S5BRQIimgBlEIryadgMyZJlN8xOon6E38EzPgRLS1+t8pMsy7I3CSZcpMpU7c7s9Jnu\
    06e78+P3528A7mCW4xDDmZysmGpt3fS1p6Q5VRYql/ZETiqOEMNrT+VNURJWQZrKs4pSE3RZeUWpTK2E6wtL255rrpdlWZoTckWUHT3fNAgnI31f\
    5GWqIK1i2va1dKVi6Bi1XVs/ZmiLJxYYQikvJyNoQ6eBdnQwdPlSj9fCpDxXK89xgls34+kD+OzGJxMLgcsjBiI4HMaxerJDlOxQLdmh+oU5obQf\
    wQl0cUQZurcFIdKuNtOi7FIwZeAkTjGcckibRVsXslJVKJgjfF/6DL3x9KqoCNMRbt7MamW7+WSi5agGTIZxmoHbrq+F43CcYTi2C8JxjqH/P5KM\
    oAcXDFzEJYbOvNQZqQtejmFsH0Jv9hBqpajkiiMtbdY9JDkuMxxvmmeXV8kawVX0clxj6PnXTQPXcYMqbLsVosrwsJVJ3csOJo2jxN6jCBLo5+ij\
    dmja5gvKeyuWHWlgAIMMYUo6Jco+RTodb3XyF5jshIlhjps78sm+p15cM3ALt6kLvbKm4tZv2545R3ppUk2KNRLiLrneLeZ42XZoSMK4zzBM7TJY\
    a5eRmCVc19OxRo1juiBjSpYc2xLBOMTywXyNxCI0fw+DVh+hqPu1zkKAGDXwCDQjHaJUki4VdTB+sG47qCUDF2MGnmKcVNJe3chwMr73CmEn8Ixj\
    clvqnRoYmAqY8lJw5Lgc0y246dnJd5YsBelxvGS43nT+qt4YdkXOlqSqKdCCzdCwNbFp2y2ShpNKeTTpR7JaWMWMKM0HFcQwqEYIfodoR/8Q9Ob0\
    dYJWRmt73xbCmzUAC6a9Yf5AwBCtc339WzCiRz/heLQ79BU9S23Rs9kqzjP6iC219dP+yuIG+jIDVcS/gw9s0EPbmY8Y+oI7S9F7W3gwWEWyiidV\
    pDaJTDt6EcfzxvqisaYp8gxF7EKowJH4hcP0TtHzE93AH1BLAwQUAAAICAAAAEEAhFofvxwAAAAaAAAAYQAAAE1FVEEtSU5GL3NlcnZpY2Uvb3Jn\
    LmFwYWNoZS5yb2NrZXRtcS5icm9rZXIudHJhbnNhY3Rpb24uQWJzdHJhY3RUcmFuc2FjdGlvbmFsTWVzc2FnZUNoZWNrTGlzdGVuZXJLSS3TK8ot\
    1CsuyS9K1XMvTSxK8clPTEkt4gIAUEsDBBQAAAgIAAAAQQDrMxzNe3UCAPkjBwAZAAAAZGV2L3JtcS9hZ2VudC9jbGFzc2VzLmphctz9B3xUx9U+\
    jp+RVrqr1QWkVQEhytKFCt2ARTFCCBCoYEkUgW28SCuQkbSyCsWOey+JnRgXEdc0OYmdYButJHBLw6lvnN7bmzflTe95kzjhf56ZuVvvrlbY+X9/\
    nyQWe8vcudPuzJnnnPOcHdtTHblETuL/VdBfNvyw8fF0IvxN5yutviOLezqvXuw96OvqW1zV7W85tLm9w7eopcPb2/vZf515mdOsoE6DUgRNjpPY\
    IIegrKu8R7yLO7xdBxfXH7jK19InyFVT0di0v6quqaFZUEGNTNDf196xuMd30Hds8Q5vX5+vp2uNoAx+WZ/MTpDYJsjRxrkKylWPdLX7F+MCHjjE\
    qdMPeFsO93cLcq5t6Wjvau9bLyi1aOEufq7S3+pzUpYgT9El5Ve8zbWw6LLWa5eWLl193cKy0OFlvcVzXeSmXINyuFZxymVSHuULMlr8nd2yOGVF\
    NaE6Nvb1tHcdXLMwbq0ySNAUk9IonUu8VhdzcpFdlRbuclEqTTOpgCY4aYagHJ/VtJWHfC2Hu/3tXX2Z5KHZBs0S5I7NwqQ5NJfL2uPr9Xcc4bIW\
    xS9r5LtRzPkmZZDLSUXcZQd8B9u7ujh5L+4Um5RJLkFpLSiHbOa9nKjqWIuvu6/d39Vr0GIursyXs62uD95x8dNLTVpGy7lbenzeVm4N+8rv22jQ\
    RRHjR5U3g1bRxQatFjQr+FjLIW9Pr6+PU3i7Wr09rZXqvNekcuKRkbazafN+fmBqTcwTOuUaF4/mdWhp7o2ZRfs2xk+JXnHTBpM/mo3ctJ3ePm6E\
    HkHLw5sWiRt9V/f7ulp8NoOhVj3Eb91Emw2qshltOolJW6hUjvyuVqSuNmkbbecqHezxY6znFVUvjO1SF9VSvUF1giaG7tX4uw6atIMu5Q+rG3XB\
    BeRgMyS2oZcbTTLIiZbZadIu2s0Dlqvk7eiNekh912sW7nVRM+0ziIdCduSUsMPfatJldLkcit0d3hYeigW23b5vI9p3P3kNutLqfNkqFT093uO9\
    KMcBzoV7iFPyiyZwl7ccrvV2N3kPYMbhjFP2bXTRQWo36JA1BoPvwLfDmVyF4Wdi+FV0dGw83ufjAdsRPqBk4jp/Y7/63ILDl5Zwu6Ty3OegqfiG\
    MXmikfhfNz4W+Zspfx181aQJnH4in+XxL/6X4Z40Qtkv0OTnSP2vgDNSSRZyxin8O714mAqLS9zTR2lmCg3RPD5eoI8XWo+VUCknLpPvEbRIZvBx\
    LlEa/54oPk3zRmhJDf8u5N/a52nyWVrRXPI8rRymtQG6pE5fKQ1eKXeUBajyJKWlPlNc5gjQ1hGqGaKGAj6sHKDlBQ5ckzcC1DRAswscaSpRmf49\
    8ShNwHtLR2iP45kS/rniJGWiBCV8JfUZLpegFv53GqWep/WUZpAwqFX+t4n/I/oHVU7iluOpIaZmxXyE9nMVj1Dbqd2pLzpPyXMH1/ewzjedRJXB\
    Z7QjYmHb9p1FRyfzKf5sFrYj/G+N398dubCJHNuFzUpsv7AZmNKnRD5yyLu4okXOiDw/N1TV1Fds2l9d11TVsKuiZn9tI9eqmsdwJd/nmatvl7ej\
    38eja0EWPjW8jR+bGzZ7tPi7Wvp7epDzxg5/y2H+Vi/t9/X7sFY2th/s8vb19/AXUJ7EI2vDPuCG/q4ufD5r1nNGxlF/z2FfD795vn02Vcd8Lf19\
    fp7feo60t8h39/V4u3q7/T28uM+uiWyBHl+nv49furjJSsMPpHb7eeLPqYmZJdbIGbXlUHsXV2NmTUxj8tfe56tVCTitecjn7eg71OBT755uX+DN\
    /WgWTu5JdH9tMWofXJJXF41dEZvyB8UNLN0zTP64ZyopRC7RRbbvr2nvOuxrjegdF6/qMzAHz8VKa7p5UPJqvABLcUaX72jTIbV0zi9aaF8llWCz\
    t4X76TgvB8VUalCJoBkJe5RnxjJaxB3Dr6jkRva1qnx2+P08O9YUJfOuhckNGtRtiUmTKAtHy0zKJjeOVpiUQ7ncZF3+o7LheCVaTeUGXczda//6\
    9k7fTu4zk9bQWkGZdRV19Y1VlfV1mxoxhBI+wy2znjYYdEmknHG8t8/XiQV+JQuTXd4uP9K7uByVJk9UvFo7+/y17R0d7fyROIq2LYRo2u3v7QsJ\
    cpGf1cJdmVRN2w3ihLPH/jRNqqFarry3tTXeSst3e/q7BK0sGuMbsS9OlKzWYA0Mma66iwXVnv7uPl9rMBG6pklKvhDgdpl0Ea1MUyvRgiz00F6T\
    9qH5zdrqmppq3f6o9eUmXUH7ZQN18CBaUbRtjC5ZGFtfg7yWeBtRk0y6klpMqqOZcuGfnrApdHGJxahWaocMwIJrur+rqR0SLLpxl5vr1on8uGUX\
    R7dscPaPKGGwUTOpm3oMupo/2WQ+AJN6aQtPdj552RctyHCBen1d3P2riqpjxbN4M1MDJM7evjXVqEoKHUNVjgtqjV+V6m0XkL1t/XlEdvjjiZMs\
    0l1HNxh0vb1keA1dyw3Am5Q+b0/fxh4/Lz944GaTbsGdiT3qxQ0qgZTcMP9ulZM/y8JFe/cu3IUheodJk2lKJt1F9xh0t6DCBPO9SffS23kEtPdu\
    8mO1wR7GzZP2fWi1+3mXEr/V+HXxhsC7THqATnC2vf0HOtv7orYFoU9wjJVqAsv77b2HdvT4Gvv83WiMh016EGuJs8PbeaDVO3epm6Wfkya9mx7l\
    t3lb8KHarFoxo1a+sq2/S0oliyF59HfKnch19LhJT9CTPIX2+Dr83tYtaofhKUr4ICYTq0wrUIALG1K8Pr6Pp+u4yXjB7er1ZdAH6GmDBgUtGCPl\
    3Pr+Pt6hcy9/kD6EVaF+f0NV4476ukaevhfWJPk0N8t76RmTnqWP8L7C3yYXwWSfHfMta6wpyWEdpGbSaQoYNMTNPpb0YdIwjfA80eLFvLqr6EKm\
    iTFL6GYB+ww+iLOCGhJMI/vGzMn2i8Fi8pJJm2mLm+X3Mwa9arPhN+jjvD4lrotBn+SldexSGHTO2hPKN7Ds4j+qJlxrEK/Ep/AZk26l20IXl/Fc\
    YrPUyk9kDWZbg76AZvovQVviN1PcDOwnVOvlF0HQS6aJd2Fp+7JJX6Gv8grv77Lu4Hn+Ksd+PvTO5cjqGyZ9kz7HE7C/SxaUUY2ugz5elbI2+v19\
    vSz1d9f6+g75W3td9B36nkHfteQbWZX2riM8lS+ukTlyQm+bkhFN+j79gL/JztAlQZ8PH8D6SZX5VsZ0eNc+l5uQ4b01NuM8zoNNx7t9F3ZTvTLx\
    swtj71byp9jY3udbMymdvh0FtkVP/dbwY9F5TRb9yEX/Qz816CcxUkywmyo72vncpJ/Rj3jCb/Xy9S5+z4/54SyaiS/pVyY9QjMnGfRLvqCv/d6k\
    p+g9fO13oWt/Mek1uo2v/TkLK4qthLkri/6GtG+Y9Fn6HKf9RxZ9Tj0vhElfpNcnGTwOZJ6hI9zNMOlreEI4Ze5mdVeXr6cSu2sfi8uGnh0NMUnQ\
    vKR63BDZEfKpXVJuEZVYAzQsFPAnOVVCM7xl4qk1hVwSmjH5fII8n8jnvP+QkA3vPuQv7z3kPRZ05S9LE8H0BZyaOM9CvjKNj5bxewAFzWe8Znrx\
    WfI0D9PsIZpTfIbmEY3QwiFaXFwyREuLS4douQJunBCc9fP58mkGNZ6nVSO0LkAbn9XLAM+HOs0Ufi8wIZOBlDklo7Q1hXZbEFAd1fO9HRoouVSm\
    v5frDeCjEy9uHKGdG2fl0m7vqjQ8P4vPfc9T8yhd5qBX6cpyo8A4RxMKjFFgaoPnv8/3c6nNu5ET49kAHSqVt2blp5149/lXQlkt5jp2EI2SP4Wf\
    +4DEdvr43wmU8k/KcjjeoLmM3/HFfjqia1LK5TL418MZ5zlus/IpzE/Lc5SWnaGjOjtVOwGZUD+Zp9sggx9YXhKgt1lJbgwmma6TZFtJ9O9NVlKe\
    zHXSS7iF0O4LOcnt52gSfkbpTkEDNKVYFWnaGXoHSvNOIG63PxesnYNScnL5mOUwnVmuxqWceF+AHpKvy0rBZ6hTTOVyIcVEpOBWGyAK0GNWOv40\
    dboT3DiZ/HuF4yV6b3Pq8/T+EfpwY7mB5vKtcuY7c+mj7dxuufRc+4l3U2mBkco5Li1IK0jPd945Si84qHGQ8spdxcWFBcYZLj2/58UC1yv6/GV5\
    /hy/bRJvedcH6zSNUoDGGYzGCQcDcq8Y9DGDPgFs7lPZXMLXgg2Xr4e7CzUpnBagT1u14AkiOFxT9XAtLjlDn9fvVKl4ytCpCnmtR06T9DgrLE1d\
    FqAvWQm/FswuvOcbuTu/rrozhb7F/zbwgPoh5/Pf9HP6X3n0C/o1/UYe/Zb+QH+UR3+iv9L/yaO/0z/pX/LovEgRqTjiGqeJdHlkCJfI5IkNk0AK\
    S5nvFRM2FIiJIku4qSASUTyY+pGBKSyx4c8Tgyhu6elu0UJJb5S2bIMEFafGTx9PYZbp7e7uaG/xQvLmjXDsdM3TXVu7r6M1qE6TN3t8bR18l0Fv\
    vhWObSmtWAQEMIFlhLDFSj3ZfsRX3+3rke8NJg7Dt7K0gsjN4upBrseiI8sWoT61vt5eL+uLDlaEyu3ijyXfoDzu2agdYI//2HGJOXSxakFu4HiZ\
    6FXbZEgucTVW4S2A3d9UqVbTOrPpUJg5D/r65NLDQl9R+FPyohQ/PSbNotm8RkDDslk1YmlRTNKFcdtVo3S80vD7enwtPm41VgflFtkCGQzgecKg\
    lo4O30FvRwXv3np7w3RkFlw3Oc5LNU6XytWLaiFr/bYbI46jLLBFiSVWttW8qKqOUitqj5Qmc4HMLYaypNHmJXGbJMn8pX4vbGG39C2cRdhoCwe2\
    F8d0DFDb+H3jBGyYdzBiSGJYt/cdR+XWoNsYtFof29+JB130W/ibyrHeEvaOaFQnqD1KIbfWHrm19siBaY5FlBS5CmBBN6Xmo0ivH9NYyJhU7M4e\
    oZwhKsBCVRCgwhGayQKHJRDMo/lhzy+Qz0/Rz0sBQj218JROv5jLE52+QM/g0OUUSKFjhJaqF7jwofBt64EVLMmgKqvkg4v1i7iQq0eo/NTuYvc6\
    /MqL6VzLFXx0idLTbMFZlJ7mk8feRl9hAQt/sXqabdz0FTiKmlL/bKenCSaON586G6qaGprj61+M12Mmy+CcN0HOeTxDdbNk7m3viod4Rc2v7jEh\
    1tAEGV2dXn8Xqwh8cm7Em9tR2o4OF3dWIQu5Nltmk5fP6ZzyCCpU3zb2HKGL7YTELkqR8yyTO3sOLyy9PIVzmy2wq+U+O9XzPFpg0Hxb5W0RLQRY\
    1VvTDrB8XtG+uKWSjyHZGjkRxqKGTioDUtV5dZm8VO7BrLkYnTMJR9LGgBvL1dLhY1U8cGAoslfKOWesLdYqWBekt/l7dkBNNasoLk6iHuBmK+eG\
    6sZClklrab1B6yzNe7AeJg/+DTz0GO3r42ETV4duwKqgwGaJVGhnyGLARmGxhbZyuXlR8HUd4TaLUA7xHMR9w/pQNNF2G5giOf1WVI5YJCqoFtCH\
    C3LKUW97X62XS9ODb2WHyduShjGXYWy9WLmwk3ZZao0Y7DWsBeIhSStoj0nNMD7Qm+NxbMBddBldYcA+ISv6nkn7paWLhJ6dUESkH5AItUEtgvJj\
    EJ0GX4f3uBPqCAzORTyIjnp7eLQyNG7oE3xe7fhEr8Ig2Gtrv7GJOkzqhCIis9fXx9VnOQwLyuqihPiHzVqlL0G30Y1GZg3FniK7nk08xqM/S9te\
    MKg3QmhR797Y397R6utxUj/3bIu3q8vf55HNWerp9Xv6DrX3ergAnqOsUfPg3gEfEAIPWv84vuseWox/WJ1xnK7B/NHdLXUjZUlNavrta5DF20zG\
    9q6X+jt1M1pOC7Z/Md1o0k00Sak1DLrF3pzJAEioBOdeVuT08KK/eIuPAQ9vR6M+D0t7B8uoEa3Wx0qvMFEn2pjl7gisMixh5sF+HkdKU2KjBEyi\
    O/fiyxX0DpPuo3shuPZ3bemXA/WdPDFrVQyn5+7xeWQWHm8bf9Yeb5eHly5/T7lHg9bG6/h6HjTpIXoY30mHz9et9Wm4MWDSSXo3103rOCzVdWS7\
    h32Hj5n0OL64jHZrkTSglIhni+FincV7MKe9903o7A16f8y+hL9l1cCyXTAiBk16mj4Ysr2aGrMwBBFdgz4csQA2sNDr73TRh2gC/vmISR+lU1Au\
    +471KTMsqLpd9D56HnV5AYq/eHnv3VYTz8hkjVL8DeE7D9jM8TYDI7Ka8SbXJ2gEeY6+CY1zUHElqOqtmH92OeklztUnN6rKsPAVk+6RozmE2q+4\
    gCbYhc7+hEmfpE9xJ7b3ai3cbl7b2nVX7UWTvGbSp9GLsFXIoAP0WZORi8/zyK2ua2yqqKmp2sRzlL2iz9vn72xvWVwhf3i37euRloIu+i963aAv\
    CioZx2MmfYm+bO0GbfedGFhfBS77dS6dv0tXiId8kc1YkiuY7DIbmP9b9B0D2HZSMP936Xv/6TD/N7PIBRHoRyYDUTxrpSvV9KQ0+iHfkTcF/cyk\
    M3SWU/80dI3B+lfpY3yNwXpXFExu0O+TBsfpj+MAx5fq/afQ1otCQrIpvAdL53+x/xRye5etcc003nWaaveXwbu8SZwoS+/+smXC/9Emh4/wvrR4\
    hKa4ZwSA8M6tOUvFze7SYVpUWxqgJSO0vK7EffEorUlhBLTkLFU0l5WOUOUwVZc7YGNYU+BoDlD97jPUCOh8d4D2DVJViftK/Ui5u7XE3SZPRujQ\
    CB3eXVrGCKM/lHhKXelZ6ml29w3TkbIAHQ3QtQG64Tmu7lS6gW7m/6vfW/Xv7VyHO7nkvKP9F+1kGMCgYt6WnmegOtWgAnUBMOhdudwsPK3opmnl\
    2mOzztD+tBF6++D5v9cVyxffH/HiXHrXCJ0YPP/d3SP0SIAefU62ezo3483693bYzvD/s3VBMjnFVn7d5QZfcmFZ1q2NrrlZtzcjtbK9l52lJ5pL\
    uHeeqjtL72suDtAHpp2lD7EG4pkAPVs2TM+VO8oKHMUFjjOsUWYYdlihqy4MRF2TqVyPVAlNl5S6X9Rt+7KVjgenTlcG4BtQAr/l4wOUw4jAuefp\
    MwH6wqt0IEBfUQA5qsB6l8mc9BuA+fnk+/z3A/oxDxIc/UTitN8P4rS/lZCCoN8xVvunaIz1qR+++6v38cvxNy8WDbB2xHOrulp4X94ThQoMS1Rg\
    5hgPSXQg1xLqWC/V3d/HU43P28kfDIs/cjrNq7ES7OBJSN8HlspS4UEIX+7YiYolhA7fER9r5R0d2pDRygS2xnIzHP46y9OBhRQgnkHkYW2R7cuT\
    2gCEQxbZMEN2W2aIuZYhXbziuFgLlg1Uc7LJHZTppAKBz5814CaDUk4cTZdIK45mSuQTR7MguDAGmnaUpV4YMBVVYyXNoXkSScDRAo0AOHrbr1EW\
    N9UYASUmf3RlkMq9h301ssXiSOUCO/wltFTutrlFBF2c1H7IvoGiTa5gVV4tC30RrTJg/BcfiVkNZNHplcDt3CWo7UKYna+hdRJRzLHpODTDciS5\
    xKQN6I+0to7+3kOo1TyGC2SFwmT8KUU1NnYKUlitChu3qj670eY92DZmGwABIt9v3d2C3f8E7P5zQkNL3ZRSj+U0YGcgoT0HJnWrCnHD6eE6JWqU\
    huW3CS4ETapr9YbLiU1+WlVDQ32DQXvibxZdtJcuM2ifLbh1OV1xAeCWi3bTlai/N76V2m7YE7Zi937Bu8zdxLBiHkuNvIGqb6uBB1OoU23fu9cJ\
    JEC48GwHXt+Z0KnI9q17yW9SNzb3YQhTYXyXlL34Hnkc92EcZ/b5gzNBBmtsjxl0NDn3GrkhT8q9Zi823xPoumTca3LoBpO1u/hEeCfq4w3gzREe\
    Mspgequ39xB/vC7epmc7sQ939Ekz3YtgBngn3RX6PpeGWUojzWIGYjq9fYs38bYFdqeb5WmfbMh76O0G9hBTQqnr29q4EFZik5XD91kGytMiso1M\
    yJm9kx4w6F2WtJzw1SargB9UqCNfCE1s8iFG91iq9HYsbtIHSmPk77Eb55n0MA0Y9AhPcBFgnd6Ip/JEH4Ujxepz4quRnJThpMexQsotu4uepPcY\
    9JQtcvZe2PQlufF/kj5g0iDmCoMX3jpvp89JhhO2e0an1N3w+TO8UPpCePlH6JRBH42Zpa/iWVpO1Zhwr8DI4z31C3Ra4ZDS24dF5qIEQ3Dfxli7\
    FS00BFU4aTEqHDgAqV+XlJtSsFpK9yAYRkyUqndiETxVyo/zWHjLYskxh2W2vCHKL3ZPGaKpMNuYBnuRGcVlQ+RRojfULnP04xu0MFZcmOV6QloV\
    5BcGaO4gFeIwQPMfp2xohzycPWfJArgSz5Yp+4XsyTK35Tq39/A1VOH49BFa8fL7WLabNv1KR+vyLNeTZDgGyZG6kv9LG6RpJdPy0q5czqny0paH\
    7t2aJvIcA2TmpeH5p85/F2d5/HpOPz1A5TgK0PrnZB5ZxSqTAFXgubTpT53/XahwrNqYskH8kwwh3BuE4+80If8NSpMa+Y1Uqct7Gzc5Gm/rWdrE\
    7ba5lrcSW5p5m1HNW4ji5rqPF/NuowHt6N55lnY3oxFGiFPuLwlAVm3jAk3lNin7xCCll33ilee4LaewuLmJ82RcXf6q4hTCLmITOaSXUq10URLy\
    8O/8iIcO0iFdpIW6Q6Yja7zT3a5ed9jdzv/wOwPU9Yy2W2AxRz+2QD9WeJb2Nquu63me+ofp2hp1dn3JKf3QErltw0Pv1t1131m6iSt1C/ZO7ltH\
    6PYRujtA94/SQ6m0my89WhI8fGyEngjQ+4PnT3PuM4JnHywNHn64TB2iCgWOEXpWtZtVCS5bgDcVMNqZVpCWWpD2clj3aiObIS3RC56CAzQ1UqK/\
    refYR67kY/xNjy/RR0nyt9nq96zEUoK3E7VY71PduL+qrmKjBGEEKwUcTdW1VUFvqsSrAK+IVbuq6pr2M4zT0CQ9CmGqr2YAXhhrxthZrInvg5zN\
    R5ignHAxnthQe+n+mvot+zfXN9RWNLkojyYbcC620e1MgRge1O3MT0o84Gm1kKYbNM1WipoBZd8YHp1asOeJzgll4LTj/L+y2tqy1tYFTQu2bi3v\
    7Czv7V3U2Ni4Z8+ekOYvqeVO7gQy/G3aMdpetZHUop2h9hA8C0ulYMa1s5F+dvnsDNZKLzVoSXKyjPRJTkqWKaSLTFZ+rxrPioJCXqx1x2/VDi9C\
    w7ze8jzhzHZ29fZ3A4di/TKGJD8QpobYMPbe2MXayo3Sexof9CYc4eMpGnPkA5bdopqxbDU2n9V4dlvIpiZqq71mr13V0Fg10vMtpO7O4K+jXu9C\
    Uv39cffmTsjf6b19rZzGSTv5e6uu21yPamzEBxZUEnK/1COXKfZ9gELk0WXYbOCFrIlwwo0JGctj3kQ4dlc01CFPuWfQeVb1MLDQZsmPsloVLEL0\
    SBsqKE6ccEuewvhAz3HPtl21Ht1TvR7dZD66Ck12WFBx4r1t+J7QZjMrN2odXfHsew3qtt/ooet74J7UN55NKT6KIyYdpWMXtDO7hK4x6Vp623h3\
    Thhh12tFafRu/ELk/7HlPgfPxErum6rlvqlhjt+mdgcPyXtlcplnIc6d5XaPUC4vjC+Qxz2bQdIXWEIrfZ4WBWjFC7TasuLhb44fWath1nUyE1hM\
    OqRxzVm6pLmklAG+imGqtMwh+eOMeWSqFjAY3Ut1bx6mrRAtt1tWyLXB8jVzbQD1rn6ePAO0gsHB5uepzt3gbhqmXSOQB3Bhn/sK95XywoFBmrT9\
    LPma3QdZump/BSal6TyZl/B7BYyCuf4phw1alwlnOurSr7lEm3IuLPkY+Qekoe72klfJH6CrB1n4xdkIRIzjJ8lZXDJM1ynJsEOJrXnuLCejtjfq\
    zLK0M73jeVotpSS+exNjpDF3i09p0eQWLZpcIm2Bo0STkTWL3vltltLxF2vQWeOH51mLr707xqDziJ1BZ3j6BI7ic5KwkZNmB364J9rafE5gsN/b\
    0a5hfk4sFbNBuDEib2ni1NMPLUyUs/jsxKmj3KLtJ5NYY6fxG5PmweAtX4lLmiRFrug5ISFmDMtRKdBM6O7xc5v5O7TBybwxJCVlguKEd3Z+dd2u\
    iprqTfsbqiqrqnc07d9aUbeppsrFm695BnhUJkU9ZtJ8WqCEAG05OhZsE2k46OLdQwmrGRIZekpkdFyGnhkKJs1A4/HMN8uyzG3xd3b6u6SBrmy5\
    MMuzQlpu8nieCcTa722V2GeMxIh2WG3SxTB2mgiLntAggZvjvqRsZsPHIQq6VmLMoVVe+mInMJGGw3Ye/mHppJI2jW1yi69+M4bWJDy11aRqSCPj\
    NYWFn6jUrCVtCas0cGv2JdVlcVFXF8s7DJReGiFPRL7CZJVZUwg1iYOdS9x1cot04OIKtve2c+6b+nu0bfZFIbko8YbASZcJTJwMwGbxG/VEpxoK\
    44gBVi9cRrRb4vbEjaULl2wjtVrzSrRevNLf2d3Bamauk3KhdVEL5Umjq0IYsPSoYnoOyXJ62ns9jKPBBrideKm6ytKIxBupJq9DvKfM7PIdrZaW\
    osC9FxQlV2wUxcJm81pUQUNGP9xKx+OLVXvRpBKlreGe6eaPqr4rjlGxkH4t9liUkHJJCkslqdLvKVKPm8NHldolYxWv6bmQFCa7C0Zoam1xqdsT\
    oNkiQEVDtKjYzZrcZWkv0Zzm1NLGZof7osYArRqiNZZYsY7yY7KeK49ZfXiW1jOisGF7MUQK1iWyBFMVoC0WerCdasKerZXPdnKxoO7cxbBOvXtn\
    gHYPUKV7X5ljmfvy1JcodYT2y2uLz1IL5+0DIMKyxBouYmozHGQWoZRtXMpDr1ItAzGMdJziy5NLy0ao55R8b78E88Q/+PVRJsl75mQMnWaZAH9T\
    YuSCWsbYo+SBa6U84I5NF88QOZ6RcYYmCHMoC+P8on1JbAAnxjNRyxqHidpbZaecHr5xs7NT1rCGtFPG7ir+do5XpQP9AIDLPUFz30VXeXs8R0GR\
    5Xmbp8/f3d7SywdX+du7+EfZZ5ZJKy1c9rZ0lPUe72rhQy5SN7c8H/X4DkB54tlX0bBl0aJFl8O6fY4BTxB73d1cKOnibKrCFEgFISWn7xjsprUa\
    tITKDBB52RhFLwJX2jiNojMZE1xu0DIbM+MVsHA2evsPqPxyi6qrYx53ArtIk+3n4gWdp9ZyW4hoLQyZxyT9uoQqJKhgowFg6DZpDUAVbTFoM08b\
    MSaSJm2lah7tWHDUFRQmylQNl6Up8XaLP0WaEhcVxb4rjpHbJcAX0mhHfBoXFLJBL7iTvK2tjYf6GWc42rXV7z8c1T7Wq/iZXbTHAHtaXuT30tje\
    6mvx9qC0zSGNbLiFm4v20eUGVtwog/A+v7+jd3ET/sXjV9iLuTEZVsfCBJap3BJU/4DJa1Urvtzeio72Iz7L1K2K2kyGvDGoD3k7+mwNw64ilt0O\
    J2kYpgyb/6MNw9qz4IomAKVcSU184eosTIpRdl5Hk7fzOn4Bdl4kF/yQpVe4XZfTsuuChJAiJQQn/FtYOsiWia/W9kE7Ydv18kma9Ly272Jlz3xW\
    qxQ7il8epSWprHlJXeZeGaDVAzRrhNbXjtAmwBSlZ2gb0TDVBehS3tzvHKQJnJCP9vLzanu/X27LU3PfoIsMWpqR5UJb6bJerB2Kcjg7lha8A2Sk\
    stbJESBf6OFcSqkzqOo8LhgAGaRxRAprZ0h6evu5Bt3AsuQyj/5g7TZdE21udDq15nM/Z60E/mbErPRKrdvIK0gUS9wTcr2fEi91XP5TqCLqdzYl\
    JoBzNtTvrNvEafi8nzGtnIb6mqr9lVurKrcHKeTQPZ/mW43NjU1Vtfu38CM79u9oqNpcvcfWMklyoJqV2OKy5oGf2n8h5G2S52d6QlaYSIhhaaK0\
    a2OLCcQhExZRvE/lWaozTFDamIyJ91h8NbveZCa2RY4Q4KZDYTNDyXVO8mgDqtmQjCZqh1FNeDbfIjyTq1UikhGXIl4tgRiR3imdbCSsngSpSJgB\
    1SI4dAIibfF3H5euj3GeT1LBtIxWGFCc2DkqSJowtW4r/8v4u1NWuVyMnZpffj0euZXztPp9vdIjpK29j0W3Pr/0Rmjx+3tYo+HldWNBr+eQDyYg\
    5TDXXGMrw6yDZmRMGaY8xOja3luFzaFa/JzAGGa16I7Xxev1eHtQju52X6vHe1AK+JsTOb5s5e2ibR6ycv28B9S5wd2lClZaU2ClFU/IrFIeV/Xx\
    rJSSsBeqoktNapAEd5ZpViZPvawW2BlBmxUz9k3aDbutIONUPO3C3ni7kcsiZATLA7rnIGcepmowINSEOcuwqqa+rZY/057jVQrljHaW8dp5Y8mh\
    nKFo4lqxQ0rrYGynQ2poxqQUYj3N7MRp1OcuNTZT6LAW9jNZvPEbkHCS4HCSsMC/l8PJxetfvwF1zlj0Wiavjke1ghpzUXTeQcsa/mD5+8g55FXO\
    GVr6ru5q87tYi3OdAUVOfKuc6+kGC9K0H7bx33oTzyZq6qtobe3By27RTE2OPt+xvqQV4xgSlpWY0enrPCAJT7Nit1mWOVjMNksagTlh6uiVAGh+\
    hLdltb7OOVg2YO7Yu9rmy9Elix6HMeDhmKbkcV0ri+ykEjSBZIHbKKnsmnr6fRn0kHKimgh5nbURmN2elDxAF+QS/D4WUsqRhzTQepp7QDqH9e5u\
    B/mevV4OZfiQSR9GGQzeKPXw9I+meNakj8hJ9pC3t07WOrO1vU37sXAPrBn/chT0RY2AQwR5Lzyrtcko4Ndz35y2dqvyyaBB4gs0HRvRYcyVI4KW\
    FEV7zdoJFxvbw8j4BFjXztKLQZL0FYn3d3a5KD7Ll1GIV1jzFV2IcZfpY/QJScUWzxNPO0yFmFu1g2D/EtTnM9LlzQCdWE4UBoIPKpO+QF80wJ8W\
    bbT4On2Jh/Zh3/FGTBiRTs2N0hzjs/QVzL9fDXGKy5uV/g7tGyYXza/TNw36Bg9YuxS8jf4W3JqM3kP9bW3YGNvtxyXBWVSHcxFAfsYKqh9E3Gvq\
    8fnkve/TdCf9N39DG/AN/Y9JP6Gfhtzq7Qj5q+386tFAP8fc+b9JK4IwN/zSpF9huk2TjO+48htMe7+1cw/HK35v0h/Q4E7u1B40eSb9CVPgnyM6\
    phE2uX+N6EnOYG4VnnHS31hT5/Xwp9bV6oFJf6+Hl20fy27eLs/yJZ5eJ/2DCyRROyye/zTpX3QeOhk5oWxObPUQrO4YC6NTCCBPevjKD98pUrmH\
    rwbFbnVrJv1FpJkiXRrd8lq03XfcEM74Ht3CBYrSzqvV9q6ShWenMLHs8IzrFDzNmdCvtfep+8g9yxTZyB3qQbmxSzuv/8fdIPJMkS8m87u7+jGV\
    ayJhlygQhYaYakPc/5SYhlG5LbyjcQfru5hhipmYV12M3HT1HuX5tNUpWKUpPLg7xxRzIeoxfCn3U+Dp34YbC0xRhMcy2nsb+6WtRAZfLTZFiUSf\
    YfnA/S/KTLEIUjQYiUHxtsQUSwVjj5ktPDn1+TRR6ILkXNN3OcUKLoqnCLlD3BUrWZgVq2BMXR1fZHWKi7k6CzEcNzjFWl4ulWJHEgzxL0ZFrwel\
    XW+KS8SGCC8Tp0DblHp6+xkw9vZ6DMFSfc4+O9cd77gn2rVjSm0hCWa92seJLSz5Cd4V7Cy6EPrdsSQ+dOI2U2wXrDVyHPC3HpcmjE7BSsZMtfto\
    UsrFa8UOU1wqGkA46++p8rYcUoIF3HwtI/1xrThOwchohkTeoYzkWVfsMsVuwTsGE8w4rPvyd9VC9XrReAzQwxgsrhV7TbEPooxyNOIZRFzO07+4\
    AjJYtb2eJIhyClpnvw4m1Xvou2vpUp4nRYspWoXvTVvTR7hF14yxRI+rpE7Rzr1+7XUo7GFTdKCwJs9E9T2bfG3e/g6suKLLFH4sKOkYQ0d8boaz\
    rjZFj+iV8jTUB1tjyhT3lXaDYwdPRCAAAznyn0S/KY6Io1Jnj9dVt4FcJfFjC/diVcLSKa4xxbXibUk7uES4ga9Luhp20qwd4C1uErcY4ubkAG9x\
    q7jtPxzwFjdGrQDxP4NdWeIOTIJ3m2K/uJIf5U3YoqJxje4sca/O5H5TtImDnMl9uEbrce1BU1wnrudrJ7KwX4nE3MXJ5IlHH00ec4dXG8SfoKGg\
    EeNjDUPB0LmLzzPDzhErQpkNqvNJUbSkLLnK6/mSlnSi9BiGXrpA0pXiDqhJ4S2SIt+fxxj/tGL3zCGaBYX+HHiVzLOMDBewjlLI5CMyiArRXljd\
    LawtfY0czxWXlA5TWd0guZV39lI+NHa7V9WVse58VoAuPklFiPVSFqBLBsjprhyknLNU1ezeMkzVfLEmQDtGqTGF4MQy6znJGebmQjbr333y10OX\
    axR/BRlvUCYrIatZpbnNoMvfgA92+V6Dms5zOygnjCsNhIEoB8TfxL+wbkQQHFWL57RN5m2Ssuw0HYCFYnbqPcPUnr0ga5Q6HBSgntpS97EAXeO+\
    Ef/MDNDNdSWS/fNuQeVpg3RJQdoomN9fpYfKHaXuRzhVgAZO0oIyVK7AcZoeHaEnuIru96o6Buj9A5SBGx88hWefEXTy/EviVFA9MRVeJOso3arA\
    taiAwftgaePJ+yFumue0xUOz7sXnZYXW6G5ZfJZeaB6mobpi1KrsDFeDVSqj+mq5o7i0DD7eL8mrBQ7LZ0RRu4Wy5ixTs6XPEqWkjtCruXTOu1F2\
    86fL087SZ5tR/M8LzuTL5ekF6SP0tbP0HX7D98qNs/R9PvhhuTN1ZUZBumqszEFxtCBTN1Z5uavA5f5RWoB+XG4WpBW4RulnKbg+Qr8I0K9H6XeC\
    RkFTUD5xUKwsmKgf+0v5hLyMWzNYRv5090nKLZXjT44tsKnOOsWlnHXicUp3/98pdGbWJO5L998LTHCFvpHDez3ToY5SCiaMCta0yJOMHJEpDybg\
    6iS86Npc4Q6I3BExhW+UT7JGSMEka2SUZxVkBcT0k1R8lpqb0de4r7o6R3jATsD3Z6s+HxbzXsHp/JN0VUHWabEwa2rQHyo7L3uA5qNg7klybEwt\
    MHA2KkpBYmAWl+JsWCwucMoR5bLesVy+gzMLiItyxGr9BeGp3aw1Q5NhaP3rHNpcHt1W4BwV5SCtdbpnDoIOoKo5R6zhzHCDlfYyowpk65Rtb/WV\
    yjo0Qt8g8zxtxsenPzH+2L5gIHzCn/g/oQbreVpJE+OkkF/lOw1RaSUtGjupQX+RiV3/pPsMYuy2N2+DeIP1y+epLPkXZYxZ6imUES8Fdcm5BBhL\
    7DcoquQ3OE9TBRcUl8gRyAO0fVhsPi24x2pLR0S9tr/GZij6a6OF2mR7eo5o5LQ7R0RzncqHB3zZsLiMc9ptGXDzXiAmg53a122NHLCl1mCtK5Nj\
    b35wqIaP07KIYVoW6mYncftezA2d5cKaq2fNKZrS1+SZICC8o+KAagriVLyo6lRdnAZz6+7i0hxxaFRclao/bsw+o6KTBynP+b8uT9NzCE8BjjOi\
    m2hU9PE9viqO8ZilglL3jwLi+ABllZQWpHF7yPftDilzpRXWLn43L9763Wt1F8zjN6lZRX/NXGC6Rh2eOKm/v2fCckqZwzvAFHGDoqIQt/PfneIe\
    8XZ59A7xTvEuefSAeEg8LB5RtL9iQLxbPMYL6l9YNH48PSNSRzznjuNPvcHDA3+TY3TEO/ytUcrhSqkcjiUujKcVHp+D2oTK+rrN1Vv2N+7cHE/Z\
    G61XdsLONm0RS89twJylrWj6IR1DJU5MTaPHirkCvktFGjQxaKeF0HiSvMJ/kCX2tvZj8f3eGOmYEO4v5gmxVyblLSbtxN4yb7GZ0QE442naUmmO\
    yQMo1wnrL+eO+k376ypqq1wsPy2UXL42Fm3F4Kscr6MeClUm6TWcsAabtLivsxvDpkz1jwFDbhuD7OWwm1gRE+UQnderPdSUnmVNUWKr27FCgV4M\
    3/2JTqhYs2XZOvt7+8r04ECCdYjlNVFab5vhw8NJFVy8YHV6GeNrOcR7vx5YY1eibWfh8SqTshTpCCMjbtCIwMogg7ZRjQFNaHxTw1qYTkd5ezph\
    w8UCdgMkxUareeSwqIH6T7nxK75JiVZPjvAOCqZZg0EaNIx+8575GTxuLtP0FYlc2GTsy/jMGEtChlrj97TaT5X4hwHFQ9R+wQpkJ7SdGZd1X1vJ\
    e56O65wwjwbWuCRo6uzSgT4roNm8YNZKFFXaP/cnQ9p4lI4bcECzt+C8Bj4eIQvOaEu4dEyM7QdhjB0OZWjqzXZf75ooe9sb7TXcTpBVZC3u6e9a\
    rAxR5YzrYi3l7ZIt0j4i6R0IQcDobQNre1R54sQE5sHNEvgEmX+Pv+Wwr6/zauhX7jXp7fSOoL6o1P5p+4oZEA5twgcnSXV4wl6l46IHaI4T+ssJ\
    i319LcHSOmmAW7s42CzvNulReowL0OU7uqm9xyfxEcuPe4ttPcaeuaIyYvjpCXpKEklOT5jQpPeASTIZxe77adCgD8RR7EqiyESK3Uy6jz5s0jP0\
    LOg84UDU4VP+G8EXRtYZD/TiCztlspD2PCiofF0H0UmKR2kJnTZpCLSPGb39B3r1l5IfMv+N/FZGEG5pNK7NhNY+pndqPLgyMSweNphsBooClbkG\
    L9OrBpSRMdr0j0GxmCjgIZr7kyZ9CvGbQspjWOigZz9t0mdgRJXW0uGHlutzkPU/H4/I6L9AsDgB5rv93d3QTPtaE3q2CvqSSW+j69BoX8GS9VX7\
    BdW+PWLViBcQYS0iumtRYtu0ON+pVj3Qt03eHL0rk75L3zfAz5jY2OcH9MMxjX2kenO2JvZVNZOGWmr686h5tRemTfuh/zyEKEfjZVWSJIpbaZYB\
    uDrXrqFd9HMY8P/KcpUKfj31vMDVa9eFW6H+/C0QiYnSmSeM8m2zfTzqmniZWcXF7B/KZw2K8QeT/ohNpnSmi/AwD0+J7vgLfTpMkRqZIIq8/Fb6\
    u0n/wDIxsdUHH6Lqtqpj7dolTupQnwUrj19N3LYhElluFSmmQNwTyraM8lmKsWKZhintU3/OM4pwspwhMtDv2+xMQwRvKNI9XpiKO8UEHEvOZkCw\
    k0yRhbhNFhvcwmTn8V028R5jOFi5ylKBitkg3SdbITZm4npRYIqpMolqMCc0qBP1OFWXPE4xA9RbGcIjZhvQmCbBFCHmiLlJMkUsEfNNsUAUjYcp\
    As0HFawoTS5culMsgqZbVUs2N9eKNV0p6oub4xTLeSgu4vHOg0hchI5ZGW9h3bdx7AEf+YQhVsd8cdCOq2cyGKRaa4g1VtSTYJJgowaTmgxb8U4s\
    s6Kpvra6cn9t/a6qoHNygsfWoFIbTFEBFa8DaiUGUBIMtsSfd1i+trUNWtYbwfjvsUHGTO16N0Gi9Agypn55hyN/3fL+RP43hOuH4sPnj9CUF2iG\
    5RbHGySdZLP26C9nYH92sXvuCM0fotJi96LUl8CwumyIVhe7y4Mna4vhcOfeMEwbh2gTVACbLfR/azDPnRpfWfs8VQNLrB8k83maMUKXBmh37fO0\
    7yztby4dIe8w+RiH2hygthL3Ve6OAHVJZqOeAB1RAM61yvM/c6shNSC8XHJhr9eI1g3yZc1IAETLfZMuZQ2jV7cMkFEySPPcdzn4YnMq3siv0i91\
    u9R7Gjn1CN1zKvguk1LeoDyD7vPyH1/jNS36hSJPR0N77iw9wBj2gzWiVtS5H9Ivdz8yQieh4BgFn1l5+iCtA779PuCk9yk060MATj/CN42SAiO1\
    wAjQR1Ggj7YG6AWGsOieERoepZeAcvGTnwD8/0qB4xwtQ6avCRqkolqcu/R56St1rGBxltUyqlta9n5yljJy9tnSV87SiKxzcYBeZ5Txy6e4KtOo\
    Q1f0bv6/Ve2N5ATEakhc82WDPif/e4Jb9v1EFwPyTIu+xWef+zuZFfyTkfE3Oc6+Rl/XPK0p9E3ZN5u0s8ecEi7Dt0bpOylc+Cm1xegN94+4Ixhv\
    +7Hs758+J7Nw8fC+IdTvtQY4b13Yg8T0+8PSB4Wo7iz9nLvhF7IbirkXfjnCsKGjBCqm36OZFuHoz4M0XzaaU57Fa7KSU1IXNo2BVrTRShmMRhVn\
    AaWf58vcEIwu/9xqiL/ohnCFN8T/wYMkqrhF2klmGvfI6hH6227+Xat/N7EKAYfWl3RekP6SPii9ZwDX4jE024gQuSKtc0QY3HyFrCjKEa5BSnPX\
    84ieJk9N65QbdlhMDH1Il5HjPHBLRGUT8kfWZf95EtZFR/Aif3DnuQWSTswvcQcngHwd78eFYq8t0aVAQXLonE4THuVuEwOuz+gUk4Oz12rt4ztH\
    pZhykgrlyMkRhWri2BQ2eqxKppKYzRApiwk6lxZNrbyxJGzWyRHTVQM9L2YGxLwRsXCQ5tTp3Ms4QQlnnSMWc6KyqCE6g2sZNkR5orhhJkNLvLDG\
    9HnQ/xn5DoulxTLTZerNer6oLS2RY1as2F1a7HhJrGpOfV5c3DgiLrGGQyRg/OBzv5/u4czxNzMWMA5FNIkCjudL4Dh+CJgLdyvKHOH11fIdUp5F\
    CHWUUVvRyNf2V2+K4zQ0kfNbciGeQt2In5Njw8DP5WB4tL3H3wWrfwY8Y2x5w3c8F12QeW4YvPtWBbsR1PlW5JRkBSI8iqbBd2h6iB5lJgDXLM3P\
    pn2J5mhfovA4PFGg1YIx/bud8PMsPKoEbQ+Dnh6vR5nc6w1dyJnZLpa79GZOFAo+LGyIBV/bOA5L7DoqmIiEocuBQWcwAmBVDxhANJonI7KZgOob\
    G3btr9i0qSGTNtBGA2B0tH2xZBEZF8GKdPaJQeOll49Yo/13toOxYfyxswTVmVQP+NrkTXufT9v88fdWNKbFa2YQ707C70SC3/9uv5M9tNeAb/PY\
    fif74BaUlN8JQ+eZahyyasfbC4/RA9L5J76/SSUiNY3P0wTZcrHawCCSxjuqTt62uYts3PAtApEYREsyhiQDI/rpasnFZgsj9iCgUiIYUQZV0g0C\
    lxjZIEdNOiY/E7lv7uWq4TWSYW1NCD4zQMZsbwSro1hIjDu+Vxvj3K6ly1YtWsL/X1ru4qX0VkxSi510O39mDVW19U3VdVv276hvaMLNO026C9j1\
    Bfus3RAEucdWBdxP7zIQymgMJy+TMWr+2JyI9YYVFmNWhjJaE2FLjQ/zEZMGMAFP1LQWDb5ubzvae49CsNeEm1FjjnzcZOH7ybhQzHKELRoPQ/Jy\
    5YAzPTw0khMw87Ruhtal0mlRMMzlDuuSiz5MzxqwGhmDPesjoFIed9xVF2PRLxiAo6M+cjnXeCWcWHnI13KY33CahkKsIPE9B4djeo3n9g4fCzNd\
    2lnDRQEaxVAbgnncWZNeRCgg5UF7aaLQcTWJ841HDPEKYiK/OnbcwI9jC3gh0eeW06dMFrenh+LMfZpn8b5QE3paZBtKn1HQAPlaPVipP8tbSptU\
    nd7jHoXFelsOeXh0tPa3+HokAnsDfR6f4RfGj8B+kb5k0OsxfbOz6zCrULssxFh285cx3dkG2nICOy8+2LCj0mO5ZvR6/G0eP+PFPSjpMUZyZS0x\
    EH2tTkQsWhSVHtWTY8gKSSYfxDV/t6zkN0Hl962EzHwo5nQn/HmW7jjedwhtlyD/Ni8jQK3cnn09x8s9Bn0/phl4NoArROtub08XNxsP0e/RNPhf\
    /Qij87/HNy6jM7Mfl076H+7+sdqmywNtO4Doco8Tnkdufs9++Z79FhsVZJafm/S/9ItwlXK80IQfRuyiX9Nv4EzrPYAwJ0l7fgB4nx9UFGBWlIqC\
    XiDcGAbBYHNo5D8kzSIoLbryw9xi2rsOczbSUZg3/gmj7hn0f/Z6IoP+nqT/7/30Biajf2r/XydQAeXeJJ2QzMqanXJ/pUxH7heppgw8/hY7PEV4\
    OcwpGnOq4yUoIDJM4cLnqriAIrwRYrKIHZWcxfegHrCxjs8SbgP4f1LW8Tki9z/dOn5SFk0HsD/FFOnCmGSIyXxBX5tuIvQ8X5uWhSUgylx9dvLm\
    6nPHQRFjmamnJ2WmbgbPJ0hAO0sC2fbm6U7J5j8laJZewDnACi9Fgju5jF4XAo2eAYN0DyzEZ1to2lyazqnmaWRmvnxuiaaBmTpIbsQ1cBcFqDhX\
    AjLFoJw5/2uFKCn225TUiZpCV8in/4uvoTw38qOz3etG6RLYEFa5twSournc8fL61HWDtL/AMW0ZaPdnIKJWbXbmyChd6iBAwIyCuy8PgGWudRR8\
    AOUGo08Fxii8+1+lK2Er7e7j++4JMtGRAUpzPIP7x4EFf+vWFDFt+lPn36NNE9dKi0aG9qZLlJa73mCgnM7zptkpEboqecVgkdJAbLOZwPXCU/L/\
    rueHVd0e1XBZW+ras3RDs/umYbpFVvM2q5oBuiNA99SiZqWoWYDusypXx2DZiQGaUHiSMhxr+ebDaFxc5L+TAXpMNfHg+cHdI/RUgN6vILUr+P/z\
    dU2mUeobjFT9kyq54Fzm89zrQodJQCDyAauk4t26pL9yrHU/PUIfqmVs79RZCiByw0hdcdkZOgNHhJcD9EnZxa9xF7Ogi4J7ZNU+w1VjAPpzXBu+\
    lboWN0bov2Tir0Qn/lpU4hH6RsT970TdP0vfY1T6B7XFpWfoh1Y5Ip74cdQT7p8UjtDPRuiXg1QYSvXbiFTPSZbFEu7a3+vfP+rfP7P+ZQ/veH+v\
    f/+of/9M/bxtu5avq98/6t8/04P0IXqWr6vfP+rfP9Nr9Dp9ha+r3z/q3z/r/plHLoysFEDA6JO/FjTgnyr8sxv/bOd/EK+N8QY9pBZoHLfwLN3f\
    nNU+TP9w/wtDKgd6EB5TAZGi+JZTMIvph/I0tXNGCZoiIBSxFCfhSS1OkgmW5fRECUGnsKYmVeSLAjFVHhWyUnam8CjGJlbKzhHzohmbXJOOfKgl\
    hzHjHITwswVXg3sb25jxCXdD8SDWCTsa6vc0799RUbm9YktVkla3vEBO9fccXOTtZmnct8gyg1okhdZF8UkgJ1rUuOPdk0VBfjlJy1FOsDqasika\
    sQ3p73apMHAy+IS2ZkiWULmQ1cKquWQUjf0VdZv2N27d2bSpfnedS8WQk4TNaW2KOnl9UUwm4+NStvgb43MpSw7HcUF9TgCmuXJPVtEVpPtT1m2C\
    FmprX21ztzopsltbQLEsBkHKpNJgsLtkYCQLS7WFkSSamghGCrFAxnJcSxJIBkNC1LfxTLSWq9B2FdEmWgZYID1RGdf5+zaDIiBMEq9KhDZtYbwZ\
    +wO11+P8eYvrQYy5anwn2+LbcF+MUBLSTHgCd31jO/Y8CZiSkaUVuP6CoapNKqB9XRhU5WLdbXUsbVGzDZR8ITuryxk4ZQm6p72ld5H8gmvVSa23\
    i2c4Fbwio6ZiYxUrfip2SMQ0EgnPtFiS3gqvZs2vnSRXtvqCk6TiNmC27IllkJK4WxhL7Sw6rFFYUGNDRgd9QuxMhQFiGS1LWnNcreGpDsqFgtgH\
    1K0wViWb+UZ2gGZTyuryHdWri/X9HCiKk+m+RFNggkax+6Bn0XHYPF/Lvdnr60veOTeMaPrfQ3V+Qzyq85voFhnpLwHVuaR6ClKxX2xTvmRJue+g\
    uwwY05UkauAmGQU2jM/ubrpHmXJVevt7fWGOA1Fmo1i/3w6SqE6dHJ0pzazDNmh1fkaLD8nBHxYQIVzxWREzUBCOYXzL4sV0wmSJ8SGePrkgm3ws\
    DDGiLe/2ygCG+xKuqRL2rgvxywfx7hAzMJJZYPcEHmvqU2yXVuyOor1qDpZgd6eeg/tZ9JBCGe48giwtbqkL4Kf6EEu3ixAwudqACeTU+PX5t9DS\
    QxB4zqTn6QUQxHCLtPf41HAVtCqp98TyMyPPIRNhm0GfJY1ve0M8Usl+fHvxST1u0BkG56NHnXosbLocRfO9FKUQCs7njRdWkbXxCwz6rFfjOQ68\
    QhMxMj6hKaXcYQNXI0wsP9qPXJ09qv4I/pGm4Z9Vg3+Ht4dHMEtFlSx4KNmkGnIWQ+JfwHiGATrOvwjWqYoQFaQBiKxwjLd91YRZVdSLsOz0SkFj\
    n83CY+HUhQmAJZO+A5Ta1Rm8EjUQYmNtxIJTeNX3oc78AcKvjp1WRrPvlE48PBF14boBtNkdW4vYiCtFyWwQMI/BVPoX0qA7z3Y5NOmXWJRzMWNI\
    57qwe076NQ+e6C3VkWWLkOlvTfoddiwZ2LFUWvOMZZVtsLJPyX/rbEq6N87SHCs4BCE0EQOhmRI4swIvhLMuT7BCJQBDS5EGodhyu2XCOzgbmEdc\
    4c4doXz31BGaJgLkqSnms9oS9/wRKnqVSkeJN43ljkHKg1XhMkF1MIlbzdBT2SlcWQ/o6WdnaWMzomTK2E8MS2wPUH2AGodp1yuyyLslSpdynvf8\
    jDDtMWAqdjFXYDnK66S9DEhEF69IuwtPc1+G4l2hi1dbykhYcckoWd68qB5rzsOePySfX6g9mqc7XqKLm1NLAnRVY11JcRk8+rvKGBPqCdAxKwNl\
    QGplcL3MoEzHTp1QgjifN54CiHX7K7Jt07nod+hqcU9swZkTu7OYWhRoLGICw4f3lnAd+NdzSr+Vd6QImK4fuA9u5Jz4XfLB93Hx0cEHimsHqZwL\
    8EBzefrLK9NSV3JfzChIz3MsQ4Ee5nqdHCBXmYNRtLJTtzpEniMv7anzP+Innqotfe38p8/SfbJr+MXvG6H3c/+4P8i9U2L10IdDPbSE0t5A/1wM\
    HgzDgAv3HvQT8EDGFCdz/2XKntPXie6EIjem0nfqkbW/uKT0ZQbfgmNoth5Dr9JNdeiC0wM0CSUfKVNNHBxQ3z5Lo1ap741T8LNRQysbRU+VRXtR\
    Da0Z3Ma8Uoa18ahu45dlOb/HpYQh9dvP0isMyn2sDm9DObfBGPTjzeXOl1caqSvTB6mkwJmXvkxhtOdUk+fh+LVpT5JZBuPdz6XQ7lvTRV56nvHU\
    +a/i+adg7fva+eGyURANDlBRUnXSbvSo1XpK/ycirJfKHskCvQCqJ9QV2StfYhibqz7Bqrp1j/5OywiK62E9K1TrwQyj36/Upq5nxLF0+jIGKwP0\
    vQD9sGQ6fxWrT1Ja6jO3porppS8/df7HjmeCJeFe/ye5DPqxyMeE8xMe1qE23ajb9KfyRXM0qDeZMUs5I/wK0eBU/QL0G2voT0mQxVwZYEbGcOHn\
    naHnHRIH/f0pO/vHHz3Q//R7WQWAv7kxEF20NinKCHKDBOnGULK+6fBq7prquqrG/Ttg/KjNIuOYTkqzukjTSZC0Z26vZlirpqpuS9NWpPLwozUV\
    TVX7G6oad9TXNVbFsah08xa2RVoNSCSjBfvCDqiYFamdNvoyauq3bKmu2yJxuWl2GGKH/yCsPfhjzlBQhT2PbeSuYm4CKU3LdtJ6sgVSUq+dcebK\
    8dgzAlVlBELmib1Qje8IoI2p8cWpKMrwKIA0AtyceyGh5hZIv3MDho728mcRLYA9ZanJ4PRkA3NlvLhT1mGQ+7VMPboUdE6FTjCjF7UcWnS1vxd9\
    dYChHzXQ21sW9Xa3L6quUR0oSVQh9VuBZccJtk63xe4g9azVDOgZskXVtmTDGGwA8cO36Q5CDTeYrN+Z4aSZOKk0eeHkEyB4GKe9HW0rrlqEyvl6\
    NiudrkTwUAp11QAYZmNEuZ3r3lBf3+RiyK5exkVLAAfIYLBvARwgY8bmWijrZn9PhfUxuRjFY2XJrjHNp/YAyfu3RD3bZwvqYhxfbrI6bn8YwmCP\
    cEFJ6zXpAMwgg66ci2P5bRN6oWaySGhZRGZpssgGH+JTScByTB9WJ2C7adGfgr/Ht8hqa8kpkMlbMOsChm+nSV3kHycydzXxzNCTCJmThAL/b5C5\
    zCBNQYzNqETrkgH799J1mkY9sW3oTdJZlAHnQ1ab4lmLMj0SpI+Fpu+Ms+GzjEXi2HhpA+8FWS7Gv+43wJNuY+D9TnCiRxh4w1rqBIbpg4KW2Wad\
    cIhh9nzYpEcwQDO5rvLbZDQJpZAM6Y8mbWn5DgVnzQq3tDToqTFN50M03eOKG5LJW4sPGPT+WNt0CYkl4L7OZEUwj6UPR5MzI8dntUmn5vYch3X7\
    cxExuPTy7aJT9IK24XS2a8HI4h4Q4DofAZ1AWkd7Z3tfHGUMI0xnE6l4AD/x1ODpALWLx88Z9amQGGfoFSzZr8ZX8pyhj5v0CfpkmM4mMZ0w/ILT\
    YHM2Gw9/Gg9/ZvwsKJ9jcVFm8AVNKzCWZXImbxC+ovCkhH73B2AoGS/Y7r8Hl/9GPFy+lr5l0rex0IQQZK6LFjFq6bsm79u+GIKInYCZnK1+Nee4\
    aKvCk36cRBgWQT8xec/BSTPbe+uP+HpqMJywCEv7xK8FlRMG/dIeq8S6+AUnrBNleHZpcphW1dBQ34CCBDGg8RPnbKW/mPRXDH9NvOGiv9E/pJVg\
    GFd3rbfvkElvwBgwtROxG9NAwFGNx8+bQjrjJUXPcUqkclHhqJ8fOYwtaRp8ZemmkJzlaTzkEUZ0VlEcFv/N+pCH3/uES5qb8VM80CBe705KMTRG\
    xrbA+FYx0RSTRFZSISMM4U5CSTweeFHkicmGyI8LL4opkCxs4UU8O9UUhRDFQyiiraXjDOExxMwkLR1nwZzvP9vScXoWfZVlHEl8gA8ZoPqkDDGP\
    L/N/LlEqFhmizNZ5TCzGFA/nsUlpoiQLJxesg84Sy/AVXWSKlfJj5HmVC7ciirnF+ppsLtl9dFkgO4iyz1ybvH3m+nHbZwqJh02JohiARWboXBEH\
    h84n8jnQZes8m89zws5zGRPMh62eDGoL+0y3pA62zqfx+XQZBs+NTZ10niXJQ5AiTa0AD82BlaZw8VsB9nybge35xWepiCG74iEq4cMyPlw8REvc\
    jGitqCkuca9OZdA3QGuG6BI+qwiebXRv4hTuzQoTdm9lSGpNbalwyAi+7m18WlNX5m5Q0X6bXqW9xaeppDlAl+0+Q1cSw4etKaSfPcQZNZanlbmv\
    Uk8XpAFZ7ihIY/y8u5Gfhgc349RHlB3nNNhpvg2e/2XuG/UT6TIZbtwM0POHyrb0dulMzKheQNtpMtxay/CexJwNlqhly93F2mEhrVcrtFO1JxcM\
    AW8vtsr7AHEODw2e/+XuERpgdFjZVE7h/z+p3wKCBN5uPsmHj0gEXXXJe2S292lO4INcjSWjoKkahftP3SDVlcmavEpbYY64hFUEz8AA9FSAnmdM\
    N9C60pHneJyKSs7SmWb3i8P0ch6joR9zf4rhUkZ5X3N/lv8J0OdH6fUUKtN1/2io7vmou1t7kX9J1fgftI3v7mCdV2hUfF0W8y7ZMER7OOtvulM/\
    QK7SYpBCn+Lz77i/z9gmY8xA/Yfpf1hpIU6JckeoY9Kh10hXHcPgLgI1/4xh23Rdqp8pjmNVrpnkyJoMHFbRIaTKXvmF6pi90GMAv/xx9LClt+t2\
    vIrfegl8ulMlZ+qvakvdv+bSnaSJpe7fygMGXznNRisNI511Zalclz9neUbo/wL0L1nyJQUOx4hIOSPSwHma4dAtX8DgaOB9MAjW5r+3S11Qyhs0\
    16Ct0mx2K/9HoJUa1SNngbZ2zip2ZwfEBBXzMi0rN5RBGqVMYNWkCzARV1TXTGSrkSJyZDYhyFfkyj7P5T4vVp0cEAWaJVpM0+yoc/hvrigSC+VR\
    sVgilsqj5WKVuFiUazvMNWKduCTaDvM7a3sefIVfjb/CGJBXh7iNwnb7JLZrHw03nuVlVtWO+sqtQZR2fzwXd9i6Ztdv3txY1RSWGDdc8S0tJ5kw\
    cbc8yOwi/0ShjrnxgtvljyPU9pQk9pPhsO2CogS4bdh2ElL0NAnOcfu0tvdCiG9t8vYe7o0KtxCD+mBLaQDDjl2bnbCs5GEwE6ErM2FHGW8nZlGj\
    juUsp3hS4XgJSHJWfP9m9cAavLtM+5cnRUu4NH6oKrDlLUc9VkgJ40I8+oForeQKgBO2eoeLVoOe+mJbRtg1tHb8jLBg9dog+VQV21mXD/iSr69C\
    BVPTwSozJKuU0mYXx8846mGZ+SaTquDIDmRtq7/Xuhdn32rAu31aTFtXhmJxGrDBDAtv3sASjb/TxXquSfjHiljpBGCFuEWKbsxFWxCJMhPWlrvH\
    EbEtatRui32yIujoBPyzSbu8ZzDmZ6E/8yO2S2GwvkqgceswP/YZtqmrjvG3zSl7tRt7Pr+ikbU0rf347mRWO/x+6Wdfncz74hQqmKX1vkZlFq58\
    4ieWlSGga5kOLpoZdIuPARklcWxYDBX7rbiMkBk3sjEmTd7mtsPzfUzwWVCHjvgdBJ8vCN7zUTcGytVvSRBg3j6DWDYLBpyVdqWpiVf3eE7Cgo6Y\
    DO0eAw7S7+1pBankuqK4XCDxvYKDFzWQSq4MehtdL931p9uPn/ZO305e2Uy6AR77RmNVZX3dJl4iZ9YkTM9wwM10q0G3MPA1rjFn0m3w8c/p1fcr\
    +ja3H/O1NnhB9Xe5rd/ztm1jlGWsYb+5H8sgj/Y7gSN1+1sO8Si/G6P8nmj4M4NFvPsMEAXEZTe9H+QAmfgKehAEME70zyvpAR2jMzIqsF1UzioU\
    CSyuWKgGTDpJ706GVNgJ6tusXm5bHxjmGhhf2NTOaKtFV2vLdQmW2rWKN1ZfZBT4fbYU4R+gpw0ajEcR/kFYT755inAXPUTP4ON8Ni5vMX9xqfRR\
    fHGnBLVFfxfBxov+7oJL9pqaRIuP/QeE4f28SS9grOZbYxUYlBytmxDXj3c1sLTMAm9uflGcT3sJjSDJKMKixRZD8nPWso6FUWv7j3tXLNt0dXLC\
    XOQyt9Y+CulL9kEpX6RJGMGvanbdZPRKn6RzhjS4tHMieQ2kBIn1TZ9l0WyfZ13p5S56r7Kq/K8LYcF5nb5sIAhlVpRyngfsV4CLp3t70WRQj+9L\
    HDNOfseSRMDp06E+nfRN/pyxWEp9M4J+KnqjXkkH4Cwr64OsvA5V+L4mwE0CvsRc9N8m7zZbLTvSTyos+8FwxpWfx2NcyZTUDfIz6JUA/1v9fezC\
    Nyod9x8ETzLe5ubN5G8xsH8nFVfj/77wZQS5brv96JHJ9qQXu6Qb/swYrw357UT64sdXDzHSPl2TB8jyS2MZuRJ4MNFAUfRXmot/rJCi9v47SZBd\
    /FUwQp4C8TjMf+fPwsFzHDz3ixO75YTTR2fQQ8IwGaXPAJLMA012Je9et7kpXWRy8wOLv2iM5t9m2/5uMhhh5xwmRdmyBlPEF7Mi00UEy1syTnlo\
    FwI25LCMBzf+i4vGlJziSngzRb4pJospF0CQbRV/BZCKQs1lYV28KHS4ClRaY7X1LhD3ehitx4YFESJ4lyKDqAre907wdzVitW7VHZlWtG1beAlW\
    Rw2PhH2xK5NBlxKDMRc950Y8gm/TdDFYzmqeRfG0czNlOFbp2cjAuQGy30R0F+KiiPv1/X31bbUsPvccl3QZtiqO1aLcQPjVpFQca4CI/2erOFaN\
    g9wnS6wH7XaFKTYC/9fsQJzJhiyxPp6KN0tUsQZkcRbNwwDgEb1d0mnzU9v4gr62wxQF9Au+Vh+6ttNkUM/ka03WtS0qXirPMTn+ruAyAmptjGF+\
    S3Po6StNMV3M4Kf3h675TDFfLOBrrbgmqhBv9SrMOYdl+M04G/aFuzjndpkoSl3Snby6pOcC6CxSxqSzcPG/itBiQpRt/kTL9hxEzamS2wKcrjmU\
    x9qSAp05PyRKpYk/0R9ZsVBYc5ZmNrtnDdOc2hGaX8cgd2m54ywtaS4rHaZl5Wnui0Zo1QitC1BlefpZ2tJcwGg2I/HVrCHZjgBtacO0o9xIO0ON\
    IB/YXe4sdl8+SvtBoLAK8cLKSll9cJDVB4cR5M9fnlFaWpBxhnqQur88s8BZkOnKpePP07WjdJNBu0vcd4zSXSm8AalGaMJ7R2Fpc5LWnqWHmrl0\
    j7gfDdDjjGi/V5o7f5jzK8goSCswztBHVJYuztKV4ZIZPmcgghdunobyYlgpBc4oqPo8PQgT6CsNutugmQYtMBAqfIlB7zVoi8HCN2sJdnBbQZuU\
    olvwrGz2r7PYDW3UzWfpRW6Hl2uKRxEXglUZh8okkfKr9F6G4z8ToM+N0BfLHQYXlzU8X2tsdri/0dic5v5WY3O6+47GMIPwIssg3AHjb26+Uvd3\
    AvS9J8gswYUfhVuDf4Nf8j9QJzxYcipYoY2UprUcqBCPl0+CmmN1qIZcq0/ysTTz/hnRLK5/emRyHly88Oih5dM295sYeP/lAC0usfrxN2jJ3w/S\
    9Lqz9Ofms/TXZvffhukfrFd4g3chZcMi9ZXi0yJ9Y0nprDOsY0NipSnK5zbM0aVlDL3ZoJwCQtibY/qVudq3wVlSfEbwhVM6mJvi2J2gSDtkiiyp\
    lOLSCB7mAZFnhX0rCBY/R3t7GMUlpSNiqpVgWvDTmaDhCWHd4rlD38rTtOIZxSNi5syAmG0l4alEJ1mrw5TmFI+CHn+QzFoEoeP/Fj8nS5hOGWKZ\
    /l0RqnQ1K4+drD9YKWmSM8Q61lNcIirFJnm0WWwRW+VRtQDNNI7qZIRrHDWKXWK3PNojLhOXy6MrhFcckEctiHknjw6JDtEpurTewy+uFr3Reo+X\
    Hrmr7fQkIvzFGrdHsy1FMVC8YWfcHv1MPE1IuBV6HCUISH1djdU1VXWVVSFb9YzNFZVN9Q3VVY1xaR/7sIqNbUA+z37vGjQHLy5eL629M1oOsbju\
    64CdTUJz7wkSwPMFIWgVxyVeNDkDvl02psOFggo6LQJEpTWo2FEdND+ezrf9lll47O2ZvJ6FcelFJ9BMu1JPZB82LsxAK0JZND9pE3XAqkUm6/Ty\
    DSqOZ5u+kIp0tDgZkY21IRM1QYh29XfRUlpuwKlnDJPlFXTRm+eucMJExlC+DL1SA2JnlSUjx020YFrVtk64XE7QQ0TCIr1S3xFNS1ABTelGGyR7\
    E8zNEwUNQntuQdiY6jFhahdth/K4xo4AQ+otxmGA7IRV+ox2/yLWuPQdX6RruKhS/Soc08Wr/U6DmuL7Pu6i3ZG2R8n6AjSjP9S7UKt9Js+Tl/8b\
    HAD2S95pF3mpxaADCe30WyXzBRegIehP6qQcZHIQlNVuJ+XihOXKXLjGRBsim2PaHGOUMKp7Nay+kwG6+uiIARNwW6BLgviJY3etV2y6iEbvQ9Tv\
    uPa511O3ZDyIBKgNWGbnRIzzuTJ6eCbdqMyzjymN4XbfcQzi23WAuLGtS2+ku026B49jwMsFAaoJyUVwHwvjcmKtbpOLzZj0ImHaoHcmAmYeEFQi\
    M271eMFFqZcwT58f3Jn+nk4QUaq5HRa3YEx8ENPcQ/G1yPcr4oGTbwLDuZ9ud9Fj9ISB8B52VOVPogDYNGM8WGS8kUbxYWTlT9OHDJjb2Niyfxj0\
    uhG27E5EDVkZaopetEVkS2ie0y6/p4O1oYiTJVsQKNbTwRhvSRqsP61iv+VHGqwPj0F8OTqmAYK01w6DHcJWqpfoFYNettV3v0ofix9fygnpPgtA\
    mMX+jRQSdQ4zo4WC2MUS9WsmfRq5ZaCN5GgOehc4EeDNWj6sSdVL/2XSF0FT+xZ4BUkz7akRCvRG6Xin5RQXfSno9Q+HtaD4ElT2xOrdBX3TpG8B\
    dXaCw95/BGrCkrifYXQGWNOmKIPr77MoiGas7mr1HYOEBfLRahf9kP7boB/ZGCX/GFue1E7vsZBR8hT6qclbmZ8naZT8C/qVtLuOY5EgOWFNNERH\
    h2WUUJIA9I9tnd/RHwz6vS3wL0HmcQL/WBWk0XZVmMbboL8Fg0D6gvzFsIAIs7uJAC1gQI7JOQgyGElyZlpBoFiokNezIjgz1W+u/EWcojze3wkZ\
    WnqOdAwmmpz+Ek3hbe9UbHunYds7o/EF8lh0mbM5YYrcfTik+Rg/Kgr5OJOvvMh4xoLis7SQd9clQ1Ra4l40QktqnydPmNN6vXJah43dEvdK/udV\
    Wt1c7np5ZUbqSucgzS9w5TmXlRuITFRguMuRaq1MtX6UNmA/7RR5zryMp85/K+jlDiO/zQHaVldc5t4RoAb3HkYaGObYO0RXIMTMFQG60u0LXmsL\
    XjsUvNauMAZGO6gWZJnzQuZ9qXLv3YF9+Qwd/T1V/jdFXce/q7lhEBw+9iH+Xyd1qTYW07mhEL7rKdRuFIbgDD74GBfoBfiwvrZUcniOQulenjZI\
    FcAQ5K0byx3F8Iq/WfDG/DYc3SUYl7l3gKaXgDbR/a5hOhFM8HCA3h2gR/H0UwAczpbpg0dy6f0jNDh4/uZa9diz/Fhp8IFBcu0eoY8G6IXn5JC7\
    if8/T/8G5O8AYzWqlRp48IApVNlnPsaDsA8tVEDp6oJB63FJXl6HpolKmC05InGB/zmz26CRdB5XLC9Ejy6WLpTlpHeEXix1f1yOhU8G6Jwvlz5z\
    4lFtLnlFqZtBmyXKZvILdXylrUyfwP/+Y/SlAXKXFDhepS8F6Csj9A3LzrLdSrZbO7oflihDasE/aaXqSf6MMXnqz+RSjTIsLE5NLc4qD9B3RugH\
    AfoJ6EX/d4R+WzJKfwaKBhtKh+OZ3anP8IOMqdJ8+j+d+0RwmM7l8bMBHue4+ne16+eqrqd/RMeAf2K791tP8ueFv3kxu/4Yyvuobf/75bZ/LJ78\
    N+3UnsbQbsvhSMfzIJGPoUJF8Egus7e3YBG4s71lcYX84c2qj6+2+KIAgCXjeRa+GOPdM2dfiFt3LrbEeaEQOZNN2M07gRbkhiJkYF1ieZvzdFEh\
    HKenjblRljyVb57kcZbFNpZcu+mIPhmwXLWiJqCa803GXovG3NE6ASHkKguRY8cbYOygrXdk7J5YX/ESWmTSYlryFm8VXbSMVhhwhE+wQbxI2lK+\
    FY7crH5zh8E4usro6nJtifmWEY5aBprxCUeljea4CEcx9WyS0A6KvNmkLTC8/DfSKf67vAm3x9NXemAKWgHHftu9tYF4LJEQEEZQg8mASVPIxzDO\
    BtgJG88ZvMMKm1YRJ2jj8Y3BCSBkzxmDIWoLzjHcFDOpnq4waT9dmdA5F115QNtbmt7WIzDd4g1eBee7NnH06EqYpMX61QXl8EJqM+kgMJUgVWO0\
    fdElyb4Bs7MtknCYOllqijBACz0Fr/zLwoRqJH8L8Zc6jb9gupMslk0Rhhh76G0mXUfXx9kB7aEbTRaQbk5yV3Mr3W7AHT7OrkYCL29iV2Mg5lE8\
    7ARvl0GNmmIMsVGP+7Sh4gW4q94F08UJdCI+xLKHHkIzPYwU1XHyCNoxXigR7l10HL1t0UNG8wK/Z6ytmDRrnBynacOc5FJ4G2XouLsZUoDL1M5x\
    Dhm0YCL/O0nLsllyyzVHa8Im804pBwEJ8otL3FNGaOqr5AnGJHCyABz76Abo/SDSsWZvnnshS60lAZanSoqV/Lq0thTXWel7Me+tzpJgFW6A1g1T\
    5QhVWXF9L6LqsHy3yXybtHhdDs51Vg2/SvXlDn70UvfOAO0eoEKERc0vc5Q5lr1Ke7DHYFx3hLyNnD4fuzif0mYekiUXb0AVW89HPAVJpTcapB1v\
    ErwH4EYiuquEFa9XQUhOKz5VYm2DDqttEKpxDCI7ZOtrV7JmNTUvLUA3jNAtzeUZL690pq40Bml5QUaesaw8nTebdzUXpAfg8vaOYXpXgQOJH2SF\
    M29nZPHTCxynbjVEnpHnfOr851km383veQyboXcVI5prKfn5q36KuvmDx6+qyBVkmHrTssfgaUZvWkrBfoULcmfQB6Ytuc97L1FpCtKnx9426Knz\
    aPDwnKJZq95R0v+Bz/HuAn+xir3oaEdRnk11doq96GfetIA/uaHq0p1VjU37rYCfQXtvsS1aG2jZkKeCxql+S8gnqq5xjJ1CouCdlr6HZ9hg7DF+\
    QS/rO8DLpRVRPG1aVzYer259E1E+4zr+YmdhagxQvyTHRhmJlUqWGAkSayJ9sPJu1MXmzLv7ew9ZXQdVm6QPD13IVO4sBwFiCipKYl8EaHNNPNVm\
    Bm8rF0iV4ViW/kVgrzJqq+t2NlUlYenv4oxLTP5qyvipPn+dt8vfq7DqbdhnLDYRtTxsl1ZkJxTaaV6iNm4rxqXsXAmC+9kGhPb5ybWci8pprQFt\
    og3wLImunF1cN9UdysFoFaiqloDPVULzQboqD46qpKyNoy0yoKoTUtVENVjgQXSkve94SDc4xj5RKgrf7D4RZbkUqrWJkpXK3RkT0g8pdpo8j3MK\
    1hEWHOzpblEq1cbIDxAJm6Fg44T7+MuorKmuqsN00YTAjI2KCP7yaHFb6/ZyKc8JByK3zF59YkEy+Ra+bn1RwXvySR+iRfCTLHHltPg7O/1dio6e\
    P5k+KdFtp3aTrgLX0zg5zjqVw4OqafUmA4tV7C62i67WYTPfcoVnv+Z0O8qDzGpp1EdKqIejiXCd0A4q5uI2b39Hn0Uy5WKd4I1SJ5hgPyyl17dg\
    P4xi32rSNIyA2/lTVY2n9K93Ip7Jzsat+3nxaNxZW9WAxpPaw3sVuLBZ7ZPHEvmit8UW6VP8bbHkfhrXtjhDcUNNRz1YaTepsbp2R01VsOQZKj7n\
    DNxmleF0FpfbW719viYEYavoarXma2mciC571GS08/G3jrDbCeE2q8d3sL1X0kur1zkh306VhOcHelt62uW8J8tQKd2CnBBu8yQNS3gKbFjDA2XG\
    0XkbIIeKCnG4hb9VHRCOh+YgrcQ/HzbpGXjmOHsQ/PAIlq04QUAEPHSW0FI8ZXGaa+yhqOj/MaAQiAcoXA/vnFGwnI8JDrwojVBkI2h2SRe9TK8a\
    sD20AQOk38wYYIATnFOTIYIc9HFztEve+039arGTLFMzWe971NvTqt/Y5N/EC0QNzx++nkv7fUo/b7GUp3lb/XCQLEqK9mQvBsHnxxfDwMV6YktH\
    mlQgA0Ff1m43LlaVb/a2d0hpbUpRHIcHfF5fN+kbdDqMrOlbCeIzfiehmjrWGuT79iZGmXQZ3Y9/JNnUx7V3H8CJ7b7jMlbmpBCpqG747UH957+B\
    udEpXRAQe0SGgqRfqTP5/TtpFC0ricp/L79MNXOMWYJxXMHg+GMyTjd/TmTb8VeeTrv8HuXHKMPBW8FGPdIJ3+OiP9HfMGv8PT7U8CdEyPwn/etN\
    WHOw9tcUAl95GBD0B/obLDQdpkgT6ZLrsIc/7ZD0vu0CG9PW5ucy4TRFhmA0PrO7v6+6reIAImu/CYoiJzx/Mvr8VluLiRpo6u/zN/i6fEcNUGeF\
    UfFt9Ps7fN4ul5gk3DpqpnlAXQvR8e11gvIKcTjCFnv41EyR9ldybYB47O/vC754KlzceJnycd/C4WOamGGI6TEWGSaisoWjUTlFEY5JcmvjBMVV\
    ftSiF3zTXO6/XusjELzPmcxgbXjK3mDSIpVUfT3wkEGdqo51A/rB3CpYi5EjxZQO/nLCbyziifQAsnGJJWKZIZZaVnZRKGavKZaDEipDbvqUZYFN\
    lHenWKms18IbdLWaT8KL7hTlmk4svD7SapN7bC1abx1W84iwurpP5fi6xBQbIBppykbeuoiNkJbW42iTKarEZpi8+Du7vT0+xCODBCX9j7jTWU2w\
    VnvHydjJHq8nIjawBxNrh6cdkXd54Lb28mGvx9qgl3tcDB7UGGK7PTNXLT5v2EqFYW4gmoompjI1BgfEjSJChapzt/7N0b+8y+Dn8+Xzk/l8Sti5\
    RUyFdNN0+un6d4b+5W2cBLucNItmS4YfcM+nSswj83ma6wpQ8Qu0SMcbhGzD/y7TqNtymfw3Wo383wwEXsQo1qpmBu6G6ZIh2ghYcBPilG5mbHDr\
    CG0boh2wWNjhbpAnTepklzzZg5M97r188ipdpu0ddriv5HP3Aetia7G7bYQOuTsYKuwKUPcQ9RW7j4zQMfe1+opQIOJ1Q3RLsfs23LkjQHeJAL19\
    iB7QVx4MXnlYvmMgbYTevVsePuHUh03up6yre9zvlYcWpvl++kBMK8yTICpRwVkabB6mD9aUALhkXPND3CwfCdApC7i8iU6HPTwkH36dj2H6Av+S\
    YSCG7rMBemllWl7aSZrMZ5/gs5M0gY8+xUcDVAz6J0Yx89KG6bVBKmT0sCD9Y/S5AcoEgviFQUorSB+mL3HZNwHX/NopWEazCn0Vl1b9flP/whjg\
    u9JUJO2fVASTNAbhhuDIETQAud6g7+EGX5cBSs/DUMfupjKDGPq79KJgeSy6kcRyBn5h1vM3LlifZoW6TnJAXQE09gcpVJ42fYDMgrTXyHAwwpm6\
    Mp1vtuLmD4GyZuSlnyTHc5wmq9T9Y0Vq9hNOV+r+X31SbpS6f2kdO3XvKnIyo7HZUeBs5Bu7C5zuX1uJZJ6TiksKHPDjGabfPKd7Xz5Vgocy8FC5\
    q8D1Gk07S39oPkt/anb/ZZj+ryAjQP8I0PlhkfJKcWmBUeAaFqnlmTqzTM5M1a0gc1QYOryHau8iMmR7wyxjA0PNeSKLtaGp/6IayyYn9Q2EJGSQ\
    HYtzTFNWae64n/ILbskRmVZtHCU5YoI+eVVMCohsAM85Ik8xtOWlDZCLH3lgkGCX9LBqDb4/WT+TIwpUylxyjYjC4P1Z1gvSC9JzxByVpiTY1Cod\
    35kX7IcCI0csUOlK1W2+sFA/mCNKwp/UH5nqJ35bmXWz2VGGBKeC7VYLt6lybZqTGvxP6HgRL8vh+D0eo6k2adIj0sjGhQAZ8zG/Dq8ZuFehicrT\
    RsRirjbrDhaibBdZNZTtuirYbhcHWwhDtlSO2JWGnlSCY6mssTmtIK2xmZuxsdlIHRFrZAMM0pRyZ55xkiaqh8X6FOJR+spzMpZEO3XQ53QDrCBH\
    0J7nPKtBnFG1tOrKFz/3BoJtfE59j7wF0fN7M881MN3awPN0BfjZAqJilcOT7/BlnHg3leJKvsPzPC3yBkQla034wmaM+ByxhYd8iRrxAVEdGsxc\
    hH/SJQ5HtDLgO2//9gCLYIS/GTHKgBDJUJShz0SpBpgSL3U8zx5Hr5SMV1k0QRG62zGiv1dj4431OZ4QLrEOSWOgNOEsOvb4wJSz1eft6JN+zHv3\
    ymRtDAH3HtrR42vs83crdDpdaMtHojSHkLaPqINUuDmw/KtfhDzCr6l8wyLb8rm0D6ac5GP8zbFrS1UuhYxENejtskGnJ3wkXquaNfW7oSzZDG+o\
    OA5TqbwDTJcJGlNp0sYNLAN1tndVd8FrvcHX3dHe4gWgqIyIqruXxYn862KQu7NdCqFhUPrcovidpyyg10Sw0eUAiM5VDe+kTBecTyVb3MwxspHw\
    JAvN3ZoSZhxcY9PhvjnDjvdbhspApt6eXgY44lJ7a2ulTEp3whfdaqsdy3BjAdQLE5xQWWSpGzuCLQXDozJpkmSDwEi2t9B+w15RreNtTKQJglL8\
    bTaUbvDw5/39Ghu2uPAhxA1xEa0yYIuUZ5uBSavh4ZTR3tvYL4Mcqh1XBj+2RgfK5a286g1Bs8bsd2AAl0i9gwH9RHiUvv7OAz5Eouj09sXFQiSb\
    2tHNPhm6YPZY1DQwjdgMysktdp9SeFKTddPbVOZN3DpdSpOiVIny63C298q3tib0Aed22UENBryh4vIwKaOeTh9qa8/BtAvK2t027l/NtBdzZvs1\
    moYeb5sD8y7VHnMwVsaYNQ2Qms9InEiyqM1OnEZ5JbYkwlF8UOVEzynrXHQALlCT6FB88OQA/KIOwxQnOWp7PNFlsi69e2yHIRer13vw/l5pIGO/\
    cKT3d7dKZq8ttiuTzQwzRrNLFYpwoaDHUbVrxm9XUhI0ARqTU74E5kCL4HGVdEjRW3guD05g65ywDnK7oieudUF/gLQx/QGyMDHKDataG7ENniCd\
    m1M0VzMCb63WJimlvOVy844zL0D5IzRtiGbzyVw+GaL5fFSkLo+Aa3mJtadbxqKfyqVSB+uaUXyOphQHaMUAZWMvx2JQ+TCt592GOLVbnJJpsL3e\
    IEU0GVKsgEV4GEJv4AwraZPOEJVD4onZqT/n/KpyafvVd175jLYsqGW1p0q3Qnufz4T5Sslpqh+lnYLeR1n6fN8TYWS4eGMqzPCdcE/UOcyXjcZv\
    PEtXNGfxVvRAs7t1mNqmBqg9QJ3DdLWONIYALvqZHm00syeYupBTu48E6FgZ//Fj5Q7IhPMDdO1JWohUYOa9gRO6b+YEMHJx38r/gMnXekC9v8Ch\
    36iKK01qeHtTEi3a/ObjX/7g4mlE+JsdX7TZAlrAKIuRp6VkMy3RE1KwSTxhJ+UVDiEnp6FqR011ZcX+yFBmcBjP3lpVUdO0NWhUIm/k3Am1cX1d\
    U0N9TU1Vw/4tDRXSpRwvbKxHpLNN8sw85O2tslA1fv9eSQgFRH1y7PKwg2+sCU3UU2JTbLZszo+293X5lA/OGD7ppTE+6TG57laZKdd0lrXb/WDk\
    5da3WTitu7Bc51bs6+cSFMam2+ptlDfXSMoirOqtvtaKPmWJ41ICtrrgPOrtbWDFz3HESPF5e+0rXoM7kCR7ueYth/xSWTfdpnzB26hLq4+lM9UM\
    NnXZZN0Nt8JfFXfZ3puQSzVMTi2BHXqpPSeeyiphTjKsWp7t4EAUtSXIfWkyYo206FgunZENeLTn2w8nF89PS5B0NSwicmXANHsPexk0bYEMCKw9\
    CVhGy4NTfkWMwjV8rLh43lyboQy4C2hq2g/1XIVLWyUhM462yVBpOKqRkh/3n78ruNuaVmTTaNJ4X1d0h8m7p7k4ajDhygIR0iK3TWdtXzsMuoKG\
    Lnu0mGQRJk+J11UZPAtfIY1B4opq++FfGk6ZmRl0/Y6RzVoh70RyZmpv70OIA2Z4rZliavwhEjJBjruThhnyuugtqwHBZ2r8z8DFolEPOrgXlLxj\
    8TnG6YxEUwbGdj9PFwm+WjT3UZOOwceMt/0dvGkpiM2yVorFLI9cK+PheHq5dt1S8dWHAGALIP7Ujr8GOlt7aVMo4+l1KFcf/Jkjtxz4NG/V9K+O\
    Pi+sUwrsSLjldgu1vNNEYARMeqyP7rDdOMP0VRpBv8OyCplpH8imsb+b5WYp/5XR/dqORKMmy20EyOqEmeALOUEPGSBEjLfde5geGfeW7iQ9asBm\
    euzt+mP4SlztvRVdvUd9Pb5WfCJPwC99hkU79x56n4FADwVxVx4TaL7e964Yx743uHLhpU+bLAdOy+DXfQje7Flyh1crWTFx+1l8/B/hudiOOM+a\
    DnaDoIFzO0XPyxBinrHSgpj1tDRClZuL6XGmJjmY12BuDZg0TCM8e/gPSA2X/UZfM4Ynygzj3E9nMM7P8v6vKEHrYANxil5C0peVg8EufH2v4oL0\
    0Po4AJIsfDefNOlT+G4icDXckE7s66Q8wDtqucTj8mdNxkT58sQ+b8fhJr+1J0SmXzChzsL8KkPRr5OMOD5vD4otrTG47pMYhJDzCY8pRMrC+vY1\
    FOvr9qt7sErxpA5pTfJNuwUgWORv62j0ab3tUnST9qPaxDjnTqT4oUk/Qul4/Kitrr6b+nNM5z9BE/3UwhrRsj+3qBpb/Uel4Uc41sByKcbkb0z6\
    LaaQSYqndas36CHxe6w/f7BBjjLoT/QXadlQmGAgwDX8/6SdHUoaa5+cQX8HV9M/Yrieg5MorBq4ZK6Qe08mnQddI8UE8xMpIjXSKCXelpULL9JM\
    1plwzumqzq4w64N07ni5YsQjoj0vTFNMgDVBBDryHpFlimzMLRPbI1AI/mZFjily5ft4mEm/lPdILk505USW7cN4qXhSFwWmmAppwAJueKQKEzYa\
    0/kNYoZkwIyHCsUiPF7JtQmzARa1e3zeTqBK4enUVVSRf8AoL+aaYh6sBxx9MlDy+qKaRDsoe+JRFhdaufo8H2SKIlFsiIUWfhP7UlOUwNwgvU3a\
    GoQsMuPlGL/0LrFILDHEYhus2hRLxbIkCPVTxApTXASjhAuP5so1Xm0iuAt3oo7mmgTPqou+QUv4H7GOJxrQV9rFSsEA2WCKCikudnk7ffDB5EHi\
    Zq1OJQq+yYYYP5kOC4tF6xWr3bwt3oLstsaVF4IP8JwqtpliOwZ/egd3UEUfBn2tKepwaZImaoFxG3ZrGbwx32GKS3EvL7QT0/AVUhiCN71zEgh4\
    lhEmXrPTFLuQVYayEuTHnWIPbwTmycDfMNjgkdFyyOP14OPjr9gTErLLPd7ew7gEY40e/cFKMyyvpzdMnPy7ovm8W/ltwCjqclNcIfZbSqGiouTM\
    2CABCq8pDshJ2QKA3ZQmWtHWPgySbYkbO0SFuxT7mbjyJ0LOWimXx4M/DVCITom3lXeJq0QnC8Kiy174iUfNHsweI4mn5qsxNSsmsTDO4Bl2ezEL\
    ROCW4pf3m+IIdl7ZOmZ7Y9i23YZI97i41hDXJEmk+zZx3X86ke6xOJbIWeIGl7hZ3GqIW+xkX+vjMsVt4nbJpNOoIZrZRWOCz/zam7LE7VkiFUP9\
    HhOsj5MMcXeWOBifjvcdkzKEP/Fo5lTv5ITI9EFTHBLtnOmJLJDgvoNHCt04KU0MsJRblGhIZYl36yyeMEWP6OWyPs7XYkh035c8ie4HxkGiu1Tj\
    2dlJ8duEzlUEwsj7EyOeDzcEs/hvcuVviPUGwe7cAE7kMe9H5K+KRJiiIxGmQNiWv7Mk0poCMET+gtVDMXcsoCL+dyGf7VKaatpWXDILljHFMjBh\
    sYxMuIyPV+B45RCt4uOLm4cRjnA9H27gw41DVFmcS1VDtEX9VBczDr/dMoJSoDfecY32BfUyfFz/mrRNufQcOZ4rnhkg+GXuZtx7FJ7iCHp3mtpG\
    ETNnkFaUnaPJ/C5/c3EZX65koHmILh2kaXytr7lYPXjEfc0wvW2I6hl1v0FZK9wsrRXSJtLMyVMkDcw6VQ7xRS4Fl0Ps4UeXBeiWGvyqbO5g3P4M\
    3QMi2ftKztF0huIfCNDAAOXgPY+jiiUj9NQQDfLp4DnKxs9p+uCAtmFax+fPnKaPnqM8FBWZ6isBGlL1nY0fPBag0QFuCzEkT63a7kDjnKMFeCyr\
    NUAv4jxArwzQSiStD0s6T5VhBpJOOynb82MnKYOrMEjp2cbrAUlt9AmVyh3ZwI7npg3IMm4foImc6hz/fWaQ68Pv+DxfXj+KeBSqo6aogk/AT4C+\
    dFKzxKzn81XInP8+P93ijgnQV0PN76OcN+CDdiIXdk/TxLzinQadquK/8+C0leYsJwSMyU6JlALKmzA5dYM4z8PdoW8JJFph0HsM+ob2R9XXHcHr\
    /Dx2k3qQ3c1dmyojP3KxtgToW7n0vROP6e5ZWzggVS6D52Sl0HNot2H6QbADp6EVn+Tm4t9q+fh/n3g3FWJIf0yPgWr0QeG0UfqfVArVNZuMHFVL\
    aeQ1mXcEKdjg6XLdIr2rWeER3g8n5QB6JkA/y6Vf8mvyVaF+HaDfBbl49Pip4eG4kIfjH/V4P01/G6V/wVAuB1dKTgtHQBgnw9RGN0tKoLTpWayF\
    foOWGrzPS8HuWn8FplYGfTPsBXlhWYVaZIBW4MWjIpOb/Uk5NAdPi0kZJ05Kg6FnTgv3a3J0DAZE3kn92PrpJ1XJTospo6KQZ873UIYcXRh5E0tw\
    KyCmDZJLTyiwhdSDsyT43Eweg2fEHASLXJBCBY7mgCjbfUYsx4VVKRifn3+NJ4uz9A2en8QaNXY/X8DlXxvqmdmU+QbN4PqjX5aq7skVaRM3s776\
    DfC/ehHi6nPBIfRDPU99TH0Hskh5qkiXcGk24uVV8uXrz4jNoTPVjxguRTxSRGj0FBSrZqqRV34ZMRyl6euq06I+mLpGX1DPNJ14lFs5R+x2vCQW\
    NadavS+aGwPiMv0FPj7EqQPiSlh4rfecES26TM+Fj4MZ/6ANqPkGMSMrBSu5rm2JVkXmqr6nv6m+V4MvmEEapbg3CH6QV2v94ExtBoteXn9WXNVc\
    XDIsOkaFX70YHNa8LuvEbk2RnV46IyD6tI2xOMr/rqd0cT3vd24Ud4g75dFd4l7xdnl0n7hfvEsePSAeEg/Lo0fESfGoPHpMPCmeEu/R3NPvFe8X\
    g9Hc003fqXzjK6wmxV+hnboRIlaUBdUMu5ibOmk8y6l0+DeEKbOk35RSZo0HEQ3TOkm9RJgKaaLJtZwU0rNkm1ixJcSxyd/lCykO8mBXnhFr/xKy\
    xMHKXwCn2JwQrdPYCOxklkMsLX4qSxZKXiBtYIgWz5B3SNq2CWn8m697HVPshOKZQ5RlEfK5JTu7KaOqqrACmTyMcs+FzV/5Su2dIc3UrdTFOnUe\
    r/NTlJyQG6CpA7HP5USrnuf0b3vkuYlE+JtvOxYiQdeoYfFlOSzGhGrjjRB3Y1VFQ3hY1rjKZ/GnILYUx3gutDtWAy56U54sUizjOWmt+MwxtoSc\
    J7TUvWNRE5THpyawt8+0tNwRzGdJqDLDvo2pJnd6ofo2DJCXJzYBiNA2KqJybZI3gUwDJnlRMcIksdJcmopURfLDwVExYs5kB5U/EvDOYFFcUoOZ\
    Si2B86UmLE6SUixaJnVxFYvSpm7MWHxraJ0B+q4YXeN6cHAlQzpkEYnbkg5JMvFEpM/Sbi4GaMZmptqkbeC7SvOyZol36RVFY+tJbCGUzfqAy1pL\
    9QZokKJAZNoBa7pJcAHq7/OFfNAq4/qgxXmDbQUb4yvkG8A4ICnJx9T6uRTrwF5QDoRUNaVFyXw0Slsl14LLJfUdTBb3m3QljPDGtPRqIZ8Btq0Y\
    6ts20BGkdrZ3WdS3iEpq0RAoleMFd1qYUrKBOqGR9r8ppSTGqUVhEEmXFOsKeyTeko6v7phJx8Ed6AAG66Jr6ToDlASJFSLXg5hAKhO3xlMmjm3w\
    FzkhZ1A/3WSywHXLuFWpt9EdBjTNYy/kd6K5stotRYV2U8Y4uhuWwZMyuP5Sx2xKS50gkMtt3ONr41Idwjdn6ZTTpcVxb3TYzjBeNgjXJ0x6EGwE\
    QRR+LBg6kx6hkwYNxCVVezc9Oi48HnNOm1RISFQ28bIYpWJz8SxukZ5H6PNCGOiSOExncRY7fABPY9WaHAEBJ4HJuegZ+ogBjoIEYB99FKFDM3pZ\
    c9WoBIHyBFqmMd5oB8+yPnrIgEo6GXgWwZD+w+FZENAnyc+RpfzZX5TWCJMMOptFH8iiKlz7mIwyy9dezUKw2TgIK30So0dqylnmSTvU39NzfFIa\
    6BOmFsUZbnjqs9HQKACeJKFRMCCMO75YLPU3Sb456W8qhXnsS9XvREnv5pbhxJTvKwT+XPlcnnySPxW+AiBvsTb9ncObigJGHGcMkUf9zGYgYC5j\
    CfOHGKQoGaKF1m6jhEr1wz/T7pcDvHHw8EMn4IbFxwtPUxnykUdLTtOKURi91Q1Se9kob5npVdpcyzcXlBafoa28vaaaVL7WANAiQE3laQVp53iX\
    UwroFLDiZeekd9dlpQG6YkACdZcxRFKYLf40Qgd4Z124Mr3AUZqXzrkdAtjYwW/pBr3bCbVn75Nhn4x8HWVLoA0rwOW2VLq6MQbG4EWFAZeBfoae\
    soCaTQpPyS3EUoWu9IsK8KRbS4P1OzpC19SVnqYbA3TrQHgTzC57jWYBgLlMFj0fkM1lYS00SBsYj13LF+5iULHsNN2DQ/5h5GJ+sa6oTq4cDz1o\
    1xLkws/fFarffEqXhNLXziq4VLqapmp4j6vWz5elj6kD4+MdvE1VNfFwvYQGKxaMgjrnDD2A7nhYgw78v8focZ36Io0FTlM9kq9LOpOLCrD0Lmnf\
    HSwP7++mbsB7CQSMOotF2kJ8sqoZ4LqFqFOAnuKnM54NPs1YSN4GR1aK9BhWz07RA9U8Sw0wKV84TIMqzFgKvnOdanLY/hd9M0IfPqVdsJ+TNU6l\
    Ef47Qy/Ry/LoFfo4fUIefYo+w7DV5zWY/wX6In0pGgB59dcP1FUs4KMFceytw8J5Rm54UxbGsbcOeyIpe2t3Y1NF087GJHe+2bUVe/brJyq2VIWM\
    rrOqN9VURRljZ47wJLGpaktDxaaqTVH3YMPtrKipagizz86u2MxJ9m+uqK6p38UH8kb5I1zGuvqm/drgG4RfoVBgxtad+tTxwA+lVTgXjvOMfFn/\
    Erk/bq3ujrNld7a290IQjaL2A/lt5P55ThJxrGWQjxZvx44xzMZdyiJGJbOsCm3MSBsZNlBW5M42Tus/CjHJxoR7s76JAvgRDdXeFoh3CBcAAsg4\
    O8qQTlbRwQedCLTGPxbQ4WxjYVWpjO2Kp2+i5gdhGyFZ4u1BkOBtTuyOsVtACKmaJEwW1sD7URa5AWYJ6GAUdYK2PoAYhfNxmaindfn7MEzGgm7S\
    O/wHDyKhwe3WI8FHl9U88sSrTSVxksGZbu1XpcnUzq3qTmZveITeCWFnuBsEZHbHNx9MRJ6M8T2GkfzhC87Z9ttI1iS/yqQNCFp9wSb5W+MjAFtg\
    ub4BOEeSJvm1QZLFepgzeqQj4JR436mLoY1GvKApBAfvQpCoOZK71Q682k2NSLXP5FV3gRO266S5CxdGWd+3mIyxlmh6wmXq6KBJy9VROyAoiYMd\
    NulidY038uXqyA/aeHl0NVw85VEvuCZLNCdggXr2qLShNWDRXRB3kskIbsPjomFyBz6mTbiLjmFTvQE8gWsu2ARcNfOtJuOAcSNbI8WdQNlK9G76\
    EiqJBeLtggs7YdC9TRLOtPDqKqODHe3xdx30yE/V45eRwaUxE6ybZCT3NVFB3T3tMHtS+UEesHbohv7e47u7SwQTRX5Q0p7i6GEZ8xDZWLzW9oas\
    Bj1h24l6IkIGT5n0HhhmTwJ+XINFyHKr1zbCx+j9JgtNg5jKWo945VssbcYHTRaUPhyNeSZlXf0sfdSAKXYS1tWnEJlRYeYZ9DztM8Dmlwj9yaQh\
    GpZEe9Go44ish3bnQA3OaJrAF0FG8VJypnAmC3mDUmWzg8Ex6cbwLHaHD9B70aKfMOmTiAKWiaWiUuoCeiUEMpYl92v0GYM+ndjfAm8ZDDMqlibW\
    /4WBrADtHfS6yXLml5P09sqgr9LXDfpaYsP8byD/cLAJj33LpG+D8i5oYA9vORToeyZ9n36QFKL+vOK4mxpmHnwt/Y9JP4FttaOtPT5Re3wXEwiW\
    Pg1EoTt+YdIvQVnH3VXVpYU8e4NjzGnSRBu1avF2aW+ra+n3Jv0BWWiDZZT7Tyb9mRYETa4z6K/0NwM22PENrP+OekYYWA8F2eSSs6YW0LItosUu\
    kSIcBkz9ChPITjxURNoYhotQzRqmcApWSWbKyJRWXya0EMNjmaaAcTZNlo812ghpF8fPYsxv4VkxSUaKHwcwiELB+lvkSTPGbm97T4Ml6YFyoPwC\
    i7NX1XeyKabgs3a3yhC/YQIxVLZiqikKcdvVgraXS0immC5mGrAijwyaaQoP+jwYcwKx7WebYg445ZJwRbpWzIc4MRX090WmWAhGuWS9jbaIUlOU\
    gVfuzXgbhcjo7L2NFBnd+CBysVKsNsSqJCBycTFm33BvIy7PGlOsxSylVf0ZnN16U1wiNkB109/HeiYuxsKxijG3XiVdkyE2ik2GqBS0IMlHQGqH\
    lzVUbd7ZWLUJH+sWU2yVZVKG2iFeumi1jqgVdaGIhtuCKzjvaZ2iASF4+zysQPEoC2vtnCvFjeVLlnh4/HxVNJlip9j1ZtynWG4Ve0zRDJfnkLYr\
    sU8Ry1RfFZeZ4nJMmZntvQ3StEK6rXxV7DfFlZjyYrxdxAFenUWLjRKSbwluyTZJsKmUZGhIlgFW0ioXw7hXmeKw6MCG3QdiwgNKH5fYQyOKYUV0\
    mcIvupP13RQ9os8QvYl8N0W/pIHmHZ8hjiYIkcKVO26Ka8S1FxIHRRwR10FMfpdTsFgtPLhwkyluhmHxBQY14XVM3GaK2+XqrjpJzlvI+k5kfZd0\
    403AXsEJ7zGlPdDYBB0ihbbxkifuN8U7sTdSjmAssYgHTHECZTAO8QWWLrR4k/ZdFz0uHuFKw95454W7h8ZFVDCxPy7ebYpH9YyyiZUgPH+34vLj\
    WD+fUBI1r72Pi6dM8R4tCAXRBF3UlD0sJ4sPmGJQPK1EVQj0sxKLfFK6fl58yBQfFs/E+DKNz/VIfEScMsRHY40KeHl4LoZuKEiT/SLdhH8+w/+I\
    IVME0C/prSw99fmcgtG7aRFuHdjQhAn6LLCKM+ids2+1865TvITQHP7u43yum7j8EZaxxMdM8XHMKYbX8pz7qvikKT4F6Sw7wr1rc4+/MxRiV3yG\
    F5awWVSb5PAs2uf3qKHvQf6fM8XnkT98T5yCVTBpcprFQH8dX8SXxqCscYqv8Bzs6cVA/5opvi6+kTCyFiSEb5ni24Knz4weH6SBCqCBBUVxgmjt\
    xRPfM8X3xQ+SMhURPxI/NsR/25uKiP8RP0lsKuIUP5NWSFLKgbva/5riF+KXIQuRXbbGBkEEOsGGfQyzkSHxa1P8Rvz232YjIn5vh56HSXUu8Tvx\
    R2y3PoVW/LMp/iL3jtqQwSngbym3973YD3zdKf7BQyzqE/EwYs/gMQ8zBQQ4xT+5c0s9B3wMoijaWgkI6Nt6vPYvcaaIEBIIpylnCgv7KeUeXo5S\
    0syUdCw40TR4lqZ6meTeHsf3lhjt5XYA5VCsljnFTJlopExITsucMikl6z9cy5ySmSV+4krJTck3UvISGgCkTE6ZMn5vn5ScLDyWrCI7pZC3JSkz\
    zBQjxTnJSJkuaFnRuDs/K8UTE0Pa0BKvkTIvaRV1yoIL8N6Z9Sa9d0DrPCnsPIvPs8POQcqcE3aey+d5Yef5fD457Dzk1eOWXj2sBZDXZwTpm92A\
    h+XvbEkN6QYeKX8Z2A2mL+K/hdo7qBgkTDJkWJn85d19kN+ZJB2qur9c/zLsJ39ZHpa/q3U+F+v75fp3jf5dq3/X6d/1+vcS+YuI3htYD5miS7aR\
    Kvn3PdzqqPFDxSX5DtAXb2LN/Ra4GFUPUU3YcR0f72CNfsMQ7eTD3XzYPER7i92SNDqXrhyiA+qnVf20yVuH1MlV6qdD/XSpn2710wOu6j6opI9w\
    xseai0tO0zXDdOMQ3WJ5Lt1GtyMAEsIma1+J3FmspL3jxABruGcN0R2waNYK7Xsso2NB91KTfmyqVh5PtF7pfvsw3WfpqR+w0qW8yJlncC4/4txP\
    vEbT+eeh11hdzb9XBeiRXHqUNdbKIn8tLp44RxnZ9Gl4+Yg/DdOT4AUO0PvgavT0aXqmtvQczWXd/nOjsNAZkK4uo8p/ZzRAZ8P9d54uHNBZZU0f\
    CLoOZY4E6NVgZq/BRat0mD6OYilHoocCdG6AnLANeAgF6pKl/OyJx6kA107g2ufRJ+q3DTTLO0/TF8/xfXV0mr6C505Y7iIrHXmOAanWV3e/abmf\
    rEzja9/l2vwwQD8uTy92/2yY/neAbsHV0/TrATpekH6OLsLTS8ChXRJK/ruTNL1Uecxw0mtO019G6R8yyrXK2cCT8F44X5AeECJ43VmcZ3AX5zm5\
    igXpMBIYFunymj4tHRYuPIt3PY0qct19ATER1StIL81LGxZubjGRj38KBlm1b7VDcKx8hqbNgtHGRGnlIDTZdoo+k/9K15TnU1Uqh7L6eF6mfLaa\
    /5A6dDUFJmGTps6dqXyPNoh/sirIoL/iNF8gj2zKsFLj378GX0qxNxS7919rx7j/N0otNbgYjH7qEV+snUnQqkdKRsW0sKDiwbqnUUr2BnhtsVpA\
    P/d/fBEf2Bf5uZqAmAVbmxrZb2Je4RmxgBhqL5EjsfS0WBwQFw1wo/JhOX/W+spJysLRabHueVHxAWXSwm3ePUgeHHYXnxabR+CU80iuqJcWIDni\
    Uv4c9ZCrKx0RjTDnOSdfvBM+RLvLztGqMh6MBQ7+50kqKTst9oF43SF/p/HpFQHhPUlTcYSrfNp6MtjfV4X6ezI536BZhliSne+a9k8qN+ir/N8U\
    tB5D+boVPqbtdJ7kgSUOfgDfXcmQOCiHdEC018J855B8gxuz1yFO1Vk6Kq5OobPiSDNPYD8cEceGxdtyxPUBcWPJaXFrQNwREHfXwW9SFW0LZrwr\
    dPkOWOVUH+1ZkQIvqncM0XlcGOWbe0fFfbxPjP6cg9WaRKkZb9ACQxx4gzr5X0oB0qurc077UQ2WvBZsklbZ3OJdoL7WPcL/VRR7ZL88eOJR5SR2\
    4jk1Feby3Pw4z814alg8jFLy9YA4ORDMsQNXPAHx2EnaICfH0+JJ9R78fZ5nmLnBz1S8V32mmMNu0RNcakC8X70yWCte4k2ulWNy9j9oo4PrxDC0\
    rtOtuk4HS1WnfLCu5BzNUhP2VFwqSx0Vz6bQq/RXnm/kHCQrNIoKjb5GWVyhF6Wn1POqhUcD4oUB+Sgfnea7r/HdHDE8LEZ5cg2VKZMcb1CJIT6S\
    luPhEjEGrUokHlQE5iJ84sNsaj/5nQxNqzniRZ5KT6p1pkO2/8vBdWZlel76AC2dfpLKMKs6Mb/OQauVIvUBvSo9GlyHUn+OZjxNdfzxlhv8mBv0\
    8xOCLzHDl4I6HpqvwtNWf9gFBr7sAgNfoLPAeY4mFzjlEjCpALT+fQHxiYHgB902SBtx2Bb+QZ+TbOb4CnLEp/kL4Bd8lj+BHPEF/jfLFRBfzBFf\
    5kP+GPQKrFp1D018g0oFZskZQvkFnmcJTIU8+Kua8uR0d4yPMeNG3UlVd0TKG1TIH7dzyhtgh/6qaz130ZTgd/0RLT7crr6orwoqweqMg1HxzRTp\
    dmedfldaHe4sGxU/FPSqOFAruxVrn4Mb86dy8VuFWWqZvsEjbEEpvn35fcPUbW9pcYHjjPg5vAB/lcqZ/K4kIP7AOf4JFoZPh2qfD4L9Ym119zwZ\
    4kdE/6BLueyFwbJ3ar/VXfz2v8q31+HFJWqgDdAGbmrEeLiLF/8VmHKkhPQoFene+LvqDcxEOeIN7gLcV9NSRE+kkfgH7eRXsc5av/oy/eoqdHeP\
    7Od/cT+v1gOhB9OffEkK8Uusga46PiUFM6Dq8dEUh+ULGXzTpqwUbFv0m/K1oaDrrPgdPs6UDG2Cl+JSzZSSTakp7pSClKnyaFrKzJRZKbOl3J3C\
    QP7KlDkbClLmpsxPKYo2wKsrf+qWWwqI8OexM8ALku1F0Z3eIM3vEpDzxfM0y2psqthYU7W/pqpik7Rxi2NtN+lJBm2219XvbgwGB2xU1mx/WMIb\
    adjh7a6o1tZzH2Wt8SRcqqqpqmyqrq9Tl+t48zaxtqIRVnVb6uuqQqZ2E2ur6/Zvrm/YXdGwSV29c0Sm3RN59Z+sTZ2Aq/U7m4L2fjC8y6qsqKmN\
    MrPDCB6Xy1oPGAhtFcSKm3Bc7KYZYWZTsEYbk7Y1M+hkAZUw1B6sIt7tbe+TIPa4rMKACm2VMSbT8VbkF9/iBVZzMpQd76x1RD3LEu0o18UyUwsa\
    d/2bqB3DrK2WQau8PGSudBEIOecaMLsYh6/eGpinSDOpdUFboks0H5+gCs0buhIxazeRxzJYELRZmleNbbK1aHwmW7Nodiy3XMh05VJpbBVr/6P9\
    Bcfg0kM9dpm0GxZdF2D8ImivyRvwYleQrDQJM5hGcLxro5yV5DXpAIja7Qx/Pvppl8VR2oSRfMjf39GKkW2AmiIxnedK6jB5WelKyn6jm3oMujqB\
    DVgvFWsbMCeYRMO5P+FwaDGHymBxvTqCmKCNRYnIf22hY/1smKq7na7FmHmboDveQuVEBC6P8GUK5k6iROi2droe/VifodhJi2guOupmk27B52cq\
    814NPwPiMBnjqJcmNnU+XytMRu6kuw26y67F5TePoLfLpVGZpGY26O2JLHtAa3qfSffTO5Nnr7yMHjDpBKhG7ZkO63gGGKB3Gwhfm9hD71F6LCFl\
    4RP0lIFotPEtaqThWphFja11dya9nwYNUItGG4M9TR9M1vLmXhV7dm6YuZOLL34Evlz1NsyC96qoszzLZbLY0Ae+7IqDvjCCyYEgCeib0vvRGXrR\
    APdnjDPxSyiXZemGwfSKyduej0m9miyoPecdcrQM2By9fqgxo5RRwUGvEktPp89YFijxFI2foy/IAK8JSKdhxvZFbt+r/PxJylU8kQmSNdz+sASD\
    +CsmfRWNHXK9d9HX6ZuSfibGh/Zb9G07YwuWuDC6v2/SD+iH4/JHDHcQWFQ0Nn27rsN6vVb9jyTCNmDyZk/j/RNaBjff/zXpF/TLN8OVyN31a5N+\
    Q78dl28mJp1XnGAn3Tyv1xM2g5d7jippydPfDT3qvFaPYvTrlUJMpCKsqzXI+odPW9rPvdci+bOM5+yi9vwdtKUhe4n8yBGmk63BkvhPk/5F58dN\
    FMgD/ZC/A5zFIsVkGN7DFUYkVqJ6GEylm8Jg2CQZd/F7hcsUmQiG+mZYjO8VEzE18DzarYhO0+2iOGVIazfGvotdIk9MNhArNTbuEG9zPxg0pZHh\
    UT0hkdOjAt97tGFnr+xD9I6YZorp6B1LzY4WmWkKj5jFo11n0OSPZ7KcIeaIeQas2eLZh80XC8ZtH7ZQML5SnIx9WCmmPhsX6gGxyBSLUa+gtWm3\
    WGqKZWL5BVqbIoOLTLESdmtjsNliK3oxz5UgKm1KKN+MT2ceYdy31hTrwGb6Joz7wmwmNvIU0+UPGzDlHj71s467x6NiyHjUVNTr6VTRqHv103eO\
    6IN//hxDZ6spqtEn3ETVrOpzwgauMGwc+qQ9m5xw5SQSpFp2iXpxqSF2xAbwpb/DMM4ubG+Ey3ZpzBSZwKqV50exyxS78clEcmgus/dNCPbLWF7h\
    Yp+43BCXJaaAlCSn41MK23JzHhCt0rouKW5On2j7T+fm9GZhIhfCMckQ7VkYh/HIMTuQzG+KRtHEz3WNSZN5dVzWT2kSfMQUe0Qzv7U/C10bRX15\
    bfLUl9ddgH93/v/HlecqBvKMsNjHbhsqTPUL5blSnKtzXvTkb4n+LZXPp2Dtlt62JNXogtuCWL2ttDYrWGW9tNgxxAe5tHqIyuH0vBaKmvVQumyA\
    hnnjEKOZUG+XKFW3pQuuo3qdWzgd1o5wOqyGEB1Wo9QcI/WPudUBkZ7i1GtZR8I/KxQTZDN0xOJPg5QGFsl9uDEgmQvhul0VoCtzqZVh2gmMdlLb\
    AKWlPlOciqKfpfZmnYozPHya/O4+Pt5QfIaOEAsN1wxJisodSomyI0DXaUUwrt7Ayj5uhZtwRzlL8xWTr9yq3iD59O7g1SNUpVmUsdOgy6r4D8GG\
    lWbxXvxeJuYtzHPlQlF4KFjhN7jD0d1f0RU+Te+o1UWtY7X3FtbGVOpbAXpXLj104jFaxnqQR1iN5z9Nj4/S+6CSnMl98SHWT5QE6NmTlDNIE/nC\
    qVx6gVFsLmhpWYCGyh0qUQV4CUdB1riqGGGuXi5AFOMNo/Rxyfq3ocCROkrnoPJ5IkCfVS/fmEuv+5CX5G+sChb2yyP0tVz6jndVmr6Unxag770W\
    1c2TEaB5h0EDBnW7WCmx3aAz0EcRXvIxSSuJwfjfskUOcovgc0T7//gkbccI/PFZ+knzMP2stqT0DEEPQL9SfIWlo/Q7ebTW/XsVgjfUz6wsamx2\
    ZJWN0F8aA/TGc8HiSMC8Hmh0cJTO15YNU/G2G4p1pYeEkF0Mv5FntA/7LTLYGj8j7uCC8rorJupX1ihdb1ota14z6ljVel+ZbO87WZk6weVlpcGk\
    2xjuP64GMxzwm6U+S7j5JyByFfvk2mAUY30HZQf9onuImsMLhphu/F2yPnCCvqroCcrxpXKpZf6icFTMSKFBmlvG45cH1DTWKc8OiKIBHu4COVr1\
    210SGoGnRVlALFHK42UlUBY/HhD8Hc5HDaEWRkGbXyNn1jJlsyH1M6uh+1oTauaD5PoXbeMuN8Qc/gQmH4ogRdBXFSlCXvbE87QacZBDdwze8/DN\
    LYbIg6Iq5l6quidcfPP2YEc+wFM2Rs8R9c0LgZlBXMLtnqMat0KF7n5Dfr26AY2MQUlvgUminB/YMDNXVPIjk/m3iieVbNVKW/DNqC+AM9qmeomT\
    1HSOiLpGmWew8pmUNnviNlZxTnOILBfWR13AydqiIJOnT/TOTotdMgVLn06UpxNlQF/uHhF7tfpGXKkYFMRB/jskrhKH5VGn6BY98qhPHBXHxHFN\
    IXmNeJu4PlqB85GZd7/imEWEv5l2ChzL1zFKf/NNqb+J7xoZT31j7KivScCRAPe9rMadjTtYDbNf0RlI1UgaKw5zpIJmV/UmhOcNsSekMIQ8aVNV\
    U0Xl1vAnoP9xNlQ1NTSHCBMmsO6obtP+TfW768IoEMahcdH7nsTaibTuHj8cKxIwF/T293a3tyjniTHC2S0aGw9ptHKTzALxiQzfFHmhsycIsK27\
    EP4D7TKArCbIBgrROULblCFdDtV5mCOB0iuFewyEKXb+PS4NYXqdUkDMZRbz4uJ4+NIiKgUOtUxqbQz+OGyd1JerVKuC8d8uRsCgGQatGZeW6BLp\
    Cq81QnPVUSVCgMmjKhnSDkdbdKS66vhaoa20HRWsSVorVAee1CkZVI7gc5dSQ1I6jibittuZQMexG/FBpI4jg5rhnbw3EWZ9GbQ9Y2PW+8lrgNs4\
    GrOWOp/U7v4+GTMqjhn8GKbBISVYm4y8F0aSuU26hKo4vVy0TDnSQwoJyQoI/1lv7+GmQ1z9g4fqQnFRkIKLeDWGnImvOIRVNYFpoE96bgQj7RyB\
    ccZRG+j6OOLoJsOD+Ta63qDr4vBg3kA3JnZuQCNL1cutFnqdpGm1ZPKLy/+QQbcFY8Ul6YN9m2L0mxNygXLRffROg+63ga/fRQ9EwtcZ9CA9bIC/\
    L5EP9yPIPtyHG711Ekx9h6SeYDOoA5HVYyY9jjER7s6HznrSpKfoPRYyYq8oQZe8D9RprSFPCTw7qJUtYWGc8HqpU+GkZnvvzi6LEMXFn+dHNEee\
    nXITML2g0yYNwcE/vVXOtOji6HVIUj400YjJAna6dA/ayo3bd8Dn7att7+ho75WKkzhBwvDkSya9jCfdvR3eI74m1nT5+/WjKMKrJkv7XIQ0OfVH\
    a5LDPMO20jmTXoNokIR372fp8wZ9Ln4gvy+AGG6c7JOvgx75S8mwT34F3RERyK8csdi+jsGj9PWv0ze1CuWC/Grpu/R9g743Dr9aVsfwyzJ31jVU\
    sYgE2xk0kuQNmBPB5o3LkjtgTtANWHeC+BO+J6k/eUDRp2Km/pVJv8ZkbIHcUEj/FvPB75LxpN5KfzDpj/SnINi6wg5sHZsj9Qj9BdHbWsOVdeX0\
    N633iIpcj1EptRxTIyNSyTBtMei/IWxNlILilksIMLgVgSWgbvxBh+JKJ9sQUgi8ArxpKsvgowyT9zXzpX1Ng6+tn6cfJ5Qk2wAua3m73PLCUyqm\
    /q6gyFTqOdAf7vbcp9Ydj9eDBvBIP+Ue7k/WmohJ6E+lUioX2aZwi5xxq4OCADj3jXT6FwXjiOdWaIppYnownpsdahwkwhozmNtMMctgpUuCYG6z\
    WdVCTm/X8VrYiEiX08Th3Hh5Py/msQYGU7nWC7moKUgkkIQWw2IQsHwAy8ddxzA/v/1iiY4W9+/x83PRg8EgcxeulEPEt9Wo9sVxp4ZgIVx0m2Qj\
    YE1M8n70bsYof8uTitjAk4qouDDVTWiQh+227Ei44GG7SVB9/E8O6lr4yqIj4DAL+ymlHpQK3nmLlrZ5ess9avGV9w75OjGONpsMLGyVdnCtvdDX\
    Rnx3UjrjF9h5uKdvuG+D/PJcokbUGaI2Ykbb5O/n50zWB+0I1wbnFW0Kz0qlYn1Lg2iSke0S6VskX0IWqn2wHe1gMZ80jiMWa9IaIJ6P9qBrmwXV\
    jE0gHvN8dXylc5PYZ7Jq6fILVmE2SaYG4eX5Wa+EaNmyorH0kOH5O6FwIrS7T8YhC2PZ88ETW9DmooTqojjljGkIFkhEuymxovEb3rkYW/IbUOyM\
    bW7HINTV47ACCaos087r/2UweHXcQGS4hGZQ4hoZy1EZAWE+fJvJ+p7rQWLEBYrvOH4j757ETdHUMjLOXE7EnnFuFfLJFDcrrgfeFKXzZme77zjW\
    tztNcRdWgiAXDe8AJKUDhKgM3mTUS2ozPP0OU9yHpxHVU8JdhnhnjF7WJe5XdA7/kCyYXQdlSqfgzUldaKlX9Ew8a/B0UtTe5QETdqnFojavdaGl\
    CpazDF/39KqtlYfTKk/pea140yOYDwbs1cBofsnsMCeS3CKDx8DjpngCkoIVI5aH7VMszIv32C/YmnAwCW1smOZ5ZlEioIu33ywXgTAC5TP7u8Lp\
    IMO0zuNhLY8IQrkoSV9fDRuBob7UVpv8UfGcIU4lqU1+Xrzwn65N/kgW3YgBM8xYEigykgvUGMgSI1n0HsDYL5niveJ9rBV+MUu8L4tuxbWPm+Jp\
    8UG+9rEs8UF97TVTfEh8mJ89lyU+rF/6eVN8AS8NWgnw7c9l4Uo8H23wUSSrZv5a8mpmnhnltBJUN2exgjdS3TwlSt085U2qmyMjLeJ3smRoVmpl\
    IQNIpbBiWamVrfOZfO4JO5/Ff8o3OwXoY1jERQIGKd3LiEHFhQghw0c9Wn3cxmrSEla/LmLF3ZIh1iSfpeV8eNEQrQwdrmbV8loolOXPBvWzEYrm\
    TVA0b+aUW6Fb3jZEUIuuZg1m/WlqPE17ykbpilTabSmc51Grfn+2VjhDI+l7Rt8+yCpXeVvs4MLBvQwhnNoHZCSnjpNSmTtMfl3aupmroBLdJF/W\
    Mwo77HJjkLwFxihdC+705vJ0lKYgnQsySjdBjXmb8vRaB0+vO87RRfkOHN0zQu/gvOTF03RiGKEXp+qzR0/SpDKdxRMptBu5vxceTe/mun2Ax8tT\
    lAct33r5FAr6IUv9tCnfwYreVSiEj9W9+em59Jx0AS3LTx+mF3TZy+Fs5hsgT346Xjmc7Th1JQ5evPK2UOJXtO764zIolHMiq+hmS052VtMdAbf8\
    2+BDdfl5bmFH8CqxEncWK7dKDd5epwAR041fpB2PoGzbNJPLmEufYI11SB38caX1z+anDge77DpwlfPvAX6qNkCfQui+qdzVnwnQFwcoq1jV56s8\
    MlKf4VtzcOs0feN5+s4HKB9mCD/kvx/n0k+9I/TzIan6xGjZfJp+mU2fZv3kGfoNWOl/H1bXDEp5AwSzn53Dr+4KFuUv/B1CMoEr49JRRJEfoL3o\
    BB6ZJwZkuMpNAfq/DcHh8YYaHo5BWgi9uhwe5+FStvSsEFCvboKz6uaZwyJVd7NDd/NX1Cv46dpBqihVzwpRUxIQ6awbdA4QfDI35YhMSx/MNRIT\
    GgMi2CK5ItcrW6VU5/liWA1LKO086yBkr6l+nHceCgUDn8d5nk8Qr1LdWMdt8EywDWZpUvo8WUCYSRafEVPhfTcjJagHZ8xaJ/8e9zlCpp2I+mS4\
    VteUWh9MDffQHum3y72yJyDmnqTLdXrWNS84KVt2ZRm/qAQvWoxoBFtVNIJPjYjlKiABvEpXl50Rq4JJbitIC4jyAlg2oKvPiPVQQl9iNcctzwVb\
    YxWlnuf5MFTn8+ST49ygZj436LxBWw1Gc/lGVlgyrirDpjIqLRSwG+UkMpvbEerUL8FcwGd9bg7VXZXpEd3VzJXgLq1qbE7z3J0rqv0jYjv6sER+\
    5FCu98gjR+uTtB6nekSlD9K8gnRrRJVjOttUkCZtNTaPiEt5VAfE7t1IIav6jZLgY8vDHyvg16OR9gbEFeWGzMTIEQf4vxHRGp3JZ0LtdQlGz37d\
    Qkcc+NBle8zCGHKEXeX2csUmW8wt9rGYdvstP8urhbhKNpk4ZA1j+oQvIDqUwQFG3SbYoWD2ED2sfnc8J8rTckXfqnTYHhwZhSHYKDjdyllvf19B\
    hv5ybsYMPCpuVRV3FbhCg22AuFl8JQWuUXEHfIYdz8np22XN3ZiPxd2rMjHIVuZn5qfznLVI/p6kRcj07XjB/QHxLlmCgjT1oLzCBcwscJWn5Wdy\
    +TJ0Q3bqMYGWXzBAbwtNYRvUIHnQsAbJJr2kyaGSnz4iHo4YKc2y0idxGR++ahu03WnxmPWSmDKNiCelB/Pu3aEO7YXH/iJDHOUOKySn1WHiKA99\
    h/VJLJTcCGE3DHGz+joIQUdrHec5ZZxn3xkaBfoGjBpYctPzRJ4OH5EBy4f386L2jLZ7YEFOJwmLMLFVzp288p/SsTdZtNOpcvX85DxLtzUPi2cs\
    44hn5RKWJk4z9jQkRsUZeXRWvCxekUevik+IT8qjT4lPi8/Io8+K/xJfFK9rcpPv0uviSxsKxJfFV8XXqUDczLvLb6RnRBpQDHT+wXd5DhH+ptka\
    UGCDEGU9sUBaT+Tbp43r+RodIiKODQWMGtybYSQRHTSC/s4wYePW+oamCH9UxJnIaKxqaqqpkrlmVO3ZUW3ZTSB+RF5MCIGQ4n485hNjupSmwYHT\
    3nRCojWcQkJXUkHh65KbPf/Rrl3q2oT+rjY0YKt1zniEJpCWxU3vgRsR4gUc9YZxLhs0K7FT3wVHbpQ8swss+4GF49Lzl8n4i9YlyTqx1OQRlo2j\
    5TAiyNaupizYS1fTeGr+lbA00DYDa0z+XvIyWDJbp+MlJqHBt8IlxtXgb4rrYgHn1ELc1RryVYlg3Bp7VSIIhDNoG9UYcGBNpKOtpZlhDmY64MAM\
    mon6XmpSA+JZQguHNmkyaSf6RkWYQtrdMmKZK2iDEE+DKC0QogLTWuYGcbShsDuYKR+q8ff24WWtJk9v6U5ipHAtBq1Cc6SDQHtXGQAdy91H4sgH\
    eLR7gvhyGIaM3mGldjscU8eMFZBBHdRlUGci+wo/IjVBBWRrWIGa9sAtNRvOYsC8WvqgCi9C/IMjsEaIUDmHMOlguINYTFoFOhgTk+Z3WMEDx6mR\
    CoUPjP3+FPkfT6Ft7QcRPPAupTOUE3Eyn3s1OvMe7MbTcfR22ABlo1OkX2i3FZgGRXgXyBBP8JU2lfmcouokcO8iesikh+mRoJ70LYa/VyojhkeT\
    UK5Dwfu4ifBRyRNmr0RowYchBl2IRgbNZkVPkNqn1ePQPoV37RoorGW0hewQxzVfesakZ3EpTA2Od34UQROek3OJHAmtUFzG9SrdCwuUynCrCpM/\
    1V5/V5O/pr2Nm2nLhcx6dloC+LtmqVXOmjDgcNaBMAxnMdoch3h+cSIQA6Eels9qen93q/RO3lJU/ZaoEWIjkH7SRoGOWVuabmRHms444fA6qb0P\
    ajOvNc9hkv6cSZ+nL1yIZgLRwWQgvySIAL6MgOlJayYy6Gv0DYO+PpY79jfR/kHHuAr6tknfoe+OqREOcpbiPT806Uf03wm8ujPpf+inBv0k1rDt\
    ZwjcEGYfhOzOBZmgnfRrlh9Ui4NjVRVT6Sl5ybGWmhYQHcgzL7QFfZjuf2vS7/QnctCrXItd9Af6k8HauFjrqj/TX2ydg0E/vJ/+bjJ6xHmZ/v4+\
    bkRlC6RTZI444Xw6LTggVMQXa8nz4uUZ9EUhTJGilh9LsgvqjpyCJY2yaA7ZFswAPZ1cby/XP6oJkKPTFBmy87Q6g7bJ4AxY5rN5Aujv6DhuBUKA\
    5cVEhnl5yolep6HZ7VC0tLaKgGyRYwh3kooAGYThP1sRkBXX+WuyS0wV0wxRmFj/PB2RIdJl7x5MVo9QkIWHojzJ5iQP8c+7AE+yrDfpSYbziWHn\
    k2SeoUii+GWhXnuNTdbeYunyt0CmS4F4In8L9e80fX26/p0hjf9RWoD7QvqJbdQEVSsZa57HWHzxEEOQubRoiJaos2VA5uFTtRKgvPIJk14jG4ao\
    yoLit9BWlV/KQQWTCSCdKzid9ECCz1bdEzQdT0pGVHVzB14i3S8a+WeXije6K0B7gNaUnqNjpacRv/NqvtpykgAgrXD7lMsPQLODp+kw4ye4zAmv\
    DlDf3bl0zD9C1zQG6Eb5jhG6dYjuxuHdQ9QSeu298hCZvAOZj9A7gZ3Qg0O06zlVogGJvpUHk5yUIBUIy5YwkJ6RvSALbjD09zP0GGDmpwrSRuh9\
    5emg1FxQkKbI+pByqqpZrnVt12n6sMS3iuUVbl9RbhSkA/T8yEnKhQNbSzE0BM9z8w5yY8tjlOBJ6RN376D8saqhU7ZMh49aSSkrAkDuyTka56hB\
    NthwTIMVGLJ9dO+mWg0jq1oA/UKVTjzqfjFAL4daJogr3QzKuUUGVWT/g46Bfk2hQNsMxk5kTNdmuPGsNOgTcOOJvZmqbrJGYZXBAswbNJ/PGqWv\
    ULqGmsKScxK+rbyGpmzAc/+gRo3RykEnPsWPAWM8iPF1kvL551NoK25/p/vTMkQqDydTDac0cUo1IPzc7g3Qf8Fva4oermUM2AXoWwMRlK6rcJP/\
    SnmI5dL3TjxO8zjdD0bpx7wYP6me5Qv/K2//gnHEdPev8I4WjLsng2yFpa9ZPYhxfi+X5jcj9PtV6WAZjHzFX/EKLvEsTvO3XHqDB0w+kuMxnzpP\
    d//rFHRAb3jxuM4XDpf38uNe5OvUtTzNU7BI9a5yoSr5KGe+M9/FKUCUmCPSTgXTGa/RRIatXcHam3nmAOWgNfOdGPU5YkIo3iwGQg3lyB4hcE0a\
    9DXQD5aLifgxBVyhyh2XSvzQCHYq4mixciLF4fgnlTockzW7q+xhgVnPZLVuPsN0U8RMcClov6bZYq6YH+3X9JuV/7uL9/0k/2xhOR2ILxKZgzNZ\
    SqK4fXHBuZ11OxslMV3Fpk0NVY2NcSKlRqJ1TkLcqKXLVi1awv9fWr5knO5IBzR1fSJ3JGdPMKBUdpg0eWm/rz+afGV59P21Yy2pMpQp7287EmF2\
    0cxyQTTtzcQrDIPZpgK4KbRgtuk8qKPcdDahtAhzLznVPCYCchugNxsHHjdfI2eMO5g87DJxVGzykJwwnoAlGaxOW2SyPmRJUsjbMlphgI8q8c7j\
    IgBswZ3HKrrYoNUJ0LpyeBxdoK2bCOKGkcEMXVyvChP851EIECpcZdJmyrMM4JfRVpOqaVtC7qoaqjOoNhFOVY9KR0SDu5R4nWiI3Rk1wfsoOZqq\
    ZQAB96BsoQjAGdyie03aR5dxiRmLq2jpAGrsoivoSqxEiWRU8tIBbH1DOLSgS8YIZDjWJ5fJmtk2g7iBJ0V9rbAX36kcTECVdliy1cVy2jBcsDPE\
    aQOmOkKDS88jbtOMQ8FAU1xF6XbU/28zR4zGEfBVHZOQtouugabp2vg47HUYhhqHRaPcYNKNiLShtQy2mwsD8OGMxIXCJySZ4+54Mxad+CLuMulu\
    uuffg9wFtxfpMdsLN+YnuS0wpTWOG/MdHBzk/WxpDZSjSSfytNifLyO1wx6ojM9l9AgW+wtYuJ/WPEwzhmgmS4VzhngjwDL/AljjLLQk/BIqVY+K\
    S8ghC/FtxK8/TWUsHiwN0EpIUYXFAVqrKPAX8N+8AG2YdpuSdlXiTZw3p9+i4sRvH6UdUM3C7mNX5CXN4OzQ7zhNzSy7QICBX/bMkhG6fJRaUmg3\
    39munwzQoZVpEIac7s5BMkCWIE12wJOwVF13DlKau3ME2nc8bN0sSA9d4gpoBeoRyVKRAcZq/nBWQE6ZxX8FgvUk7bArUDLNMv6rAal8OyTUVnlP\
    xN5LVfdwSJhbdT/cBSZ5zXxw9BxNwk+Ajp/UVBMzR+l66LZvrikueY0MMSjJkRfoVkHFA3RriZTQ7xyio3g6nIjhiLTXcuSch3e5LNHNmjB/SvBc\
    /V7DQylStirc9pH6K1gew5+tylNOZ1GC1Y/jqDxl2rje4i0d/UpNZytMOeDBkoTeI+Q1Oaa7dck46OcifYh4v5GM80A0uGkFro9Vnyn1ro3znJ0v\
    XsTaFBZ+NVLaSkTHuaPH34211Ne7JpbWULLoXtjTiQn8wsS4GdCdzAyx6M6SchZkjjk6LnW66sUoz5aEhVmYQBkmaIHJYzrDCdVstpKlK9WAg1eu\
    i2e2MgNmvbl2WctIstybrAjRF49HecDGDSC4Rmtz06ABZPHOpd6Nl2qdroE7q/QA6+05ghXZpXzGpfhmrUvAm8qLEvWDTUlCHavJhidSphOL6cTQ\
    yMQLtZN5FmUakOvixWV0UhVXIbSJcbEYuAV9uTUuwV1QmxtfvqulHLmU9/QhP9bj7kDU+GCkxoRR5PBEoxb8xoqrqDW/2Whwt0sxCytZr6tfDbbS\
    pNu3WqkDr5ACjBP6YDP868W9A9hG8D2uwuRD3kauS/BDBhVjD2tBtWN5HpIdgq94P8PVXX06Dq+Oweyiq6jDoMMRnI+aMlfzD5vd3p5eX5AUOF7M\
    Zulzzsu/k2ANwTqmPulLBlR1I6sBDmOgOOmI1CiVQDhbBMbh1UnKfzZykY0m2JJMr0ePOfikE114Izr9pvFG5XRCxMtZEzOdyjdbcl3QX0Mq9kJZ\
    sZTe0wjRS3JByNa5C5r6ybEKr3tjPO9lmPsM9S1X71jqhPt58HSZEzHnXB1wlerawcPaCV2wechbE7zCigcoewvo4USTdeIr1ZLe2iIQtuMDlbTB\
    Tjk2qrv64oyLahn5fmboRp38GDb7ezq9fVXHQFooY0LXXfDcY7s4GvClsSfZeIpmoAMtbXBaL/cql36BXen32Q87qf/9cMhRWG1dM+keetakj9BH\
    E/vmG1AI5+yzlUMuZDON9w6ZDFQOJ0fWMEpnDToTh6zhRah8E5E1YMqV2uDIXTOa5eMmA2wfDe4I8aZPmXROtpTmIAjTYr6ZHZGAgvc16kJhvgC+\
    4vSQ97gkrmmtb0OqL4H7+QWkksTE6ZZByvidIgWttUtqO/gW2vGIfIuGDPjPu2MzQUm/a7LiebGTvi8opdSD1rRUuA7wMAvaEHd2SbIGwWh+WKPS\
    pPomG+KB/HXCeYF/sd9DbHvs6Sbw+cSw80l8nhV1ni2fz9L7wCwsSfI3T/8qNRJ8UiZr+As+Iik6B0U/iKBW8OwY5n3idFAAeljLMEKzh2h+cam7\
    KAAdwhI+WiaPVvDRyhEoidby0Xp5tIF3lxub3ZuGaTNvT+YzQB+gugCi4e3iNHscI4iGdzkf7s/OHJEnXj5pyc65U574+OQgZz5C7UPkV3ldzXmV\
    unvd/QFslq4J0A1u1v7cwJm6bw6Ap0/tHofoTrWTu5ukcfJ5Hm/KivlaA5u6e4LBwyKvqvhlGTIqoZCtsByuA9hLnaVtzcUl7rdzgUrc98l/35ld\
    /ASXtMT9QHbxk3wwTA8q41QnJAydwVK93c7mB3SpR+iRZ3ZPe0ZatU7gvnxcF5T3+IyKPU4gOFgT7I0nZTa9nAm23lvO0lP8ovfW6uxQ/fc1l6e/\
    vDKNVRaDNKsgPc+xrK5MNs7TJ2kiyACvGaVneId7q0PkOfLSnjr//dJTwdaZCkt5D3atJbId7pHB0vj+VFSbP1NdDwS3wXBYzF3pkaH56gZpatko\
    TFZepW21rKR4uSRAH2MtS+kpvvxJGEb/WIRelItumGA1OFdmlKSfEs8X+hVTNA+aqUaLzM5y6fk0fUanWqJTTYZK8eUAfVbpQHbxxp8vfD70Qt6Q\
    uivxKoFvONgdKdplhXN/HeEBjRJ+kkv/5dCTJrxFJrLSQj5O9DX6erA7vqG2xJwJzBLWWN1RMkrfVI4hU+HyIRvl2rrSYm7976jWx2XZKP/t/h5/\
    Rz8IvW4yWiZHc959C11gNU7UvvzFvx6awPpc/M2Kuy+XMGOUPTLJzXkilDneDj3crEej+xZHmu2W3anuVrdGepWyqAJbCvmqRl+fvhYXII6vtojD\
    Rxbl3IpteAjhDdsjTy/aFrWkXdXr71q8rRc+p+Gb1TxMx/mhzeoUvZubylKhqpcyP6tuhd5hhlRLTI6Ts4zfYpnUJSNEhMoU9JbGW+ZqNqrgzkUj\
    8FJlkYHSFQsMFt7RTlBlDAK904JaCUefXO/HsZFdhu2q00kuvXd14U1SP7LahGGDk/V+0VEasHauNWkdcZsbSkS2i9wQ1vgxKgJeW6X6xQnT5Owu\
    f1+s8fEmbF4nZLL2YatBW2I1A0oLkSC8eFAPEeklDu3DDhlxvNN/xDdGxPHYnUOjzd5H2zdujWffmJRkGWG1thvq8T3x4fO9tG/cREiXQ0l7RTJE\
    SFeSFzJQLzYJhUXxB7ATfGzZlglVdVebv0nJVtOIc2mjg5L1ZgcXU1KaKGvr3dRu8v43PWjKieHUgS/SbcPEE3cQJTVRGOSP4PNr6vH5JJ9fF+Wh\
    lNIamkuWxiJ8J49hd5FNlJH/11RtTrqZh6H6zvQ37wRtm/NAcJK6ne40sDOOIYqXRGwh62w7rgB8YZKB7R1vmlsPNb3fpHei40O7j3GEdBFUlXTi\
    RNCkgRA99lvRE9ADP0InDRpIoGaVNtUJcGeW5OLjXxn0mCKMc0YpOTfTe016H70/OY2mixoUd9z7w7Z3R+hDJn0Yl7DdhVG3tf01WmR0Gp4MLhpL\
    SWkb0QZ5y7g9LyQR/AYBkHy9LT3t4EotHavPwj9SA1vmeGgkqjxq0hk5gPRG30kv8jTS5dc2n056WdpZSPIeF+/AX8XU8bF4aKWL+1qG9FkS2qMG\
    gpR0QURyfCgVsvisSZ9DUJ+xIEpU6b/wIX5xbIrFoKX4lzjfUs32gZd9BeX9KoDTbYmws6/zwFrj0Zwi5R4MuFEnfQvTC6tZ0RTfMem7IKAb/2bc\
    ST9gUW6NhwUvSUoi3xBi3VhiP+ziUrZaSEM1CvljCFH/kzQFJea7n2qj6RDPiiKJw71f4Iv4pbZhrraz56Xf0O8MRAJKxp6Xfo/wP//R9rwwMF+Q\
    3KxfnUV/wor9V5N+SD+aZNBfsuhH0Va59EbSVrn0rwuwyjVYNEzTMIghd1BZ0ioXvy79m6l/oUbnlVHDJ1kQKsPO06VSHRGmAJ58XMMidzEskls8\
    c4j3oWXuggAV5tKsADToC6TCO4N13073wkGaWObmnWahm9W1ZeDFKHMvD0u8gs9Xhp2v4vOL+XyE1gzRJXxSYZ0gLkDlKFQxfHCJPBil7SmkVdaX\
    Sn0v7yOLpDc777KnaYzDFbqgFL4N3BqsOtH1qeH6oL0WKQPcy9wH+I0ocW2pLEmAWgfIfZYku8Gh0mE6HLIDvNTaK5dy7hvgRO+CyC/pStB2nfIN\
    V+sW236Wuniv3F3Dmvarpfs6IwiLyrTz+rTaklL3TVZLlbpvCbbKCN02SvekssZ/lO7DBvqLJaHXS1QhD6jCNIOnCemcDK/hcnpXsBgPyGLcCVp5\
    /t1/lk5wMR6qZbTg4SCdw4ogncNjoHO4pOw0PTFK70G0hQIcF0tThw+cpMxSLsYH9X5eFufTpcVnQJQwSqdSqDRUNLmtz9fb+kcMXjtl6cD4fpqG\
    VPMz2qSsAB46S4Fm9ZIR2CucZSABl9wvDdMrJerGxwP0qQB9ZoS+wNfcrwekpeuKAH3Z/TV1zMPiG6CwcLq/OUhZJcGBEqBvqwSVwQQ8MmfK/L+v\
    868MSxkAFwf+DVWmmdKBUagR9AilOCUqgfpZl1LVJR5fBw0KgHEimJjP+XKjvFwYfTkrBbOEHo0rNaMIvqFLSmUf/Dd89m8P0E9wqSTy0gj9r8VQ\
    8StlP0p/5Of/zODl3+jvyn6U/kH/5IJG2Y/uHBx8ked3zPFxsJR+b09r5SFfy+EoQ4cj8bCU4APxsJScnXUIWFyXhI83QgVnxyROhR/RW+ySzTLU\
    9i7/0a5ghF9ZDxiyXaBTdD60o5NDyEkBQALTgAFnPA/mqTRdqlSRfCYm44lBh+JEEYb24knLdiCJ8HMLaKFBRfF3zMVUIlugsb+lRWossBt1gq2b\
    VZb9rLpfQItN/n6XjnNfLW0AcjiF5WXEwIFsZRddBDP4lclsuFfTxVDrjdcSwcVI8jqD1tqqY6Whp943xDealEYCrGPQTPS8QEqLgItY3mbVdsdx\
    W45aODWHHM9QY89BVDmDtlC1jGUc3zRgGywH4roou6iW6g2qG8u6V1sUjNOXGOWTpgXbI4mPrWDGyfrFTg3aGbyJWHOx0Zdt5NQr6YABMCYpObVF\
    stb/R8up++P5nVFbyGo2kU1vBxzox+d3Roey8FCUhNuTvITbdwESbvqYfmduzLzSQHRCmHSrjETVL0kVoZDEcbO1P1g+S7Z5MAOdwjq3qXD9mjZE\
    MyxrUA8vlyr9qA7dBCetGQGaXVt6jipLAzR/gHWA7lJevRdBOcgCSrkiwtl4kmaA6uekDIc0xb1JMV3xmr65MUA1YFfaiLz4AhyYNg5QRnb/EhVz\
    6AwLrCydQETaoCwcL1fiwhu0xaAFjvNcpFQpWOAUssVUg9bABynsaqq6iphcV2hxwcdVOMhYn5+6tbhwNeN9/dHiwp6P/v78TS4i/Nm6m1ju3lHC\
    wjNx3E2s5MmrXcI82MM4MNSqPUnNu1stw+44upkQX2lk9ILIIMw2EZczW0Kxm2PtMEP4a5jMsDwu0J2U+iVSiCigQgOal3gL97QwqBir1AyprMFz\
    HmlqJ71CnJL33vKimAenpfmJdDZFsBq8EJ0NMi8xqRSCQ3p7b1NPvy8UUWSxtkhkGSLnkLdSBpht6JdhwgGOK3PBkPLGSRdJw6x5iCsjRYDx62/W\
    SDtLJ61jLZbKmXG6zva+Gv/BWmtAOMkMUzXNo40mVdImO1XTZihlWOeDFZzXoa7eNl9Pj6914/E+rkCjj0cKIgXTNohxGeiCGtj61Y1TZMrgxbvB\
    wPo9tmTUKL0ajvJIqOzwtxx2wsYs2xrQMM1jybqzW9sBTkTZm8FOIMd4I8z36vo7pTppH4Qbvn05f5LcN8Exj47B/f2Ssid2Ub5w3nQXV7PV5Emo\
    LSllCnpGksGUhWtNMGkdlvJzTKB1PNClOV8SKjB6qM+gXhsFRj/eFTKoyo7IX7mK2BseIk8WOK7BpjoZBch1dIMBi3dbBYjy+0ioALmFE3jlF3Mb\
    T4r7XHQH3WXQnbZyr3TaMDQNAqsRk7HhibQctAM/387vvdwAJhAfu76D3qkj1IQ0LklCvi56Bz2Ibn4oHpDtBIuMKEdCi/PlgtHrdwSZYMZGr+8A\
    B8x7of9ySUe53t3tfYfQo9KYryxc0WPDtyADcKuv0QmbNEdre1tbUMjJiIDx1K+yisrSXjCA79T1Cfr6RH0+Sf66tTN9mvaLkcKLgPgEUOo9Sthh\
    cWRIOakzojeruNQ9O0BzpWHTolL3Ej6uYyyOhZm5bhZnVsITngWRRQNklrrX8tVByihzr+eDXLokQBUIk1rm3hI8zzhh+dUOUTVesh1EmO4mTpDB\
    t33aICrs+b18fhmfD9EVCt+7UkJ1LOZs1RY0BQbNM2CmJEG+tKirCmOZd0WElVP4Te5XOK9pUW6LFv2Kil/TTtLbA9RSU6Kb4eAATZIIIMuCV4Xg\
    vyul/VJq+hs0k7OV+B+x9FymMy3V1Lzwnr8iQJ2jdDWwJ2Wh9UwwB+6XnA1Id4SO6idv4+IAqrs8+OQxCRZWMfT2NmB08xicvNnqDfet+Lndfa/8\
    Aa3kWXpHc8kI3T9MJ9wPB2ggQI8F6KkBuMdwDu8DaDeSGipBPoC6LN1Id/Awuw4kuBV8ZzBYmWc0z/EVqWujClUWXqin1bAZoMml7g/xsUv2vozK\
    eqsQ1stfV4Mnp/BxmlR4G5/sPfHuMN8dlGkt+totyyRUic7TfHUqe1FeSIm8P1P3LEUbDv3rM8cXfJA3AvizdeiRjERRouvLcRx6ZNp4cmuIWjAO\
    sOU4xdukrVUVDU0bqyqaFKYlEMZrR0P9xqrwAI+I+6gJ1TQ2FeQjC0rEFmFNFOPM+CCyjEOWhX4inCxdhnob28EoCR20FAukZ3W3D7KVU2bN1TAQ\
    6iAxqnHBsNwcKNDmKok6wvG5SII7BmyH7NXhCxW1YJkODihl2GkKDloqwxFKF+Z42N4ymAzNJI+OjZhH+Rk0Xfm5ZFkuw9JWaBLONeqXU2TnorSo\
    aFyuR3i35bOcRGCxKuwRN8ffZGxFqMVx2tNsp1q4ASYhxNYh7npYYDFrx1CliA2zIkxhJLchN0haj6/Ld1QJ5xJr3SPZGDNpL11mwPwnRpy7HNY9\
    YSxSSHqldmNWe528SMeboF9tayJjhhY4tByUkfK8CbagANKuwtsOJwOhLVPhFP1vCkJDBa82WRbtTU4M7aejBpxhbMXQY/CMSSSGuri/rjVZy1Mf\
    9FzO4EFwvTbhubCIcDfTrdKtOfmIcLfhZZl19fsbqhp31Nc1VqFed4D+sD487uBeutuke+Q1LeBrikNGi3BXUhzylJHW0sEzpIs/2yDFoU3cwZQ9\
    VjS5+110kh416N2JcbbHYCBjBdNNAmZDAZ7EiHjqLXa1Rl0tq5tEHiJ2zuxPQyLPsgVmP0zPGvRMksCstM/5zwZmP5RFxzEyXjBZ//l4RJAOej4L\
    V+IF6YBbTLJI6osXgKSaMcE5xmLwIo2okkZUSSOqartBcYJxwM1CsXWFM3VlaRd9XiThFctHlVocX8Wbk9nFuTQPVgVnaSGrrUsUSRdfWQSIdglf\
    XgaIdgUCbfDOYvUQrbGgWqWKV6+8BBmnVPFLuQqiB/T7AdoAyHZKqQxysG2AJhbz4Y5hahzki+coF3uc3Y4rS0YBmHQPSa/5ldAV79aXRmk/NLEt\
    p8mXLe4/Awf3AHU41qdK7/3SUcAOoKjfDsr5PsjIVaD2D9A1J8mZun6QloEJS718kmTFUm8vzHPIG6fpuufppg/ovdONKx3I53ZI0M+p/O9CjPbF\
    0weopLj5NN2b5zgpY1GsgXx94lHrObBlyeTvkMYT6rkB8oOnC6kD9M5cepBF8Mv1lUXyysN8ZTvaYIls1kUlwfqUBOvTIrnCELlhCUrsG6EBsOxr\
    24HdwfJ+Se3iPsD/fgwMWrMMqso9z4ieYgvYy6dSju+HHD8l4ir/I6/nN8qtnM2tFCGwF7DLark2P9BX5f4AuURcBUIuhHmeF6/YPBYgAkBEcgwn\
    Fj/0WK3RGvuVM9GUJx5TbPv3DvDATdVsa6r9pF2M1d5DNAjbmTWhZuER7+KtKX1QA/OnONfnJNHXsPx+Ungd3E4jGwrgKEcvRQP0l9584pcFXA78\
    Tbfb4ihRJWqPs0ruceLJNfE2OXFVk1GBqyVZa7hIJN2d1cYoxMKSlAf/2E6hYaJ+NlZwd0gDnyvhcAPuDPGRqSlQjRTYwmWFNO2C8Ko8APET4PIf\
    D6+apfCqvBADwIXiVXnw9Z8L7f4YnuN5YHUqgY9EMp7ji4L6gyUA7tO1P0SGOloRZIpaKVHxoC9fuq0vn/rN0L+R6BWgEiwpQtI/9usgK+28AGRh\
    ns/heT6vuXSEJg/TdLeHtW15Dta0BWjhEJXBOW+xTFBmm2BpcR6r1pbHpkizUlykl4zIb2qkJGVrGgt1+Cu0+6aww4v6oi6RX5T9ZjAuC8h47FnG\
    IiPT26QoJrLx7ZUnwWQlyyIcc4+LRywfo8MVchlKau/Jo1Y62bhoBnkM+cXE2YXOAq1ZBDl9rD7iTVkchGMZO8ebQxJ8ctiX8/4HH2vxBQaFticr\
    qX4rSpYNmEPyfkRscTL5y14OUh8qTPAOk8f/RdY+Og491aok6KmyAY/MhVfVW7rNyeCMpU+WS+EuVmyEoBicystsmhZLlclsCsayxGhJmhIIyTc1\
    XcdtyebZaSILozlDyl5gsiV4qoBzSHqRdtaEcFB4jibgJ0DTT2qUubCmWAxRobbnnKPEgGyIGPDATZFx51JYcT9BmlMqM9LM4pJp2ak/LwtQkfU+\
    HkrBxCUy8Q5OLP0z8ZLXWDQ+LW0O8gJUOg3h0OZBGJlcAhvOJZDjVk4PQEYplJdPw94277lgmVJ5kZLUTVm6Vrm4BD9fXXnb2fPlL576r908xePP\
    1mTA2glHzaDvjmMyYCWPN4u6Gnc27qiurOb9fvLclIaMHNoHK/2a6l1VdVWNjawKBmtR+xHslFyNu6ubKrfW76pqcNIk3qGGIsV4wqZXTJRh82eu\
    VpSOY3Nv0JQxvwxpAzA7cRpVhMmYT7Pgk+kokrJRcK8ZZtmTEfRItY/RbfmnjBlxdw4A+bkJXIXmy2WgS3IOFVGxDBWTZ+dO2KtFkwyefA52+Pqg\
    EJ4TX9wKOjK6eM5aYmDaim/PsBTTlxWAJ2kZbjKEnCxMa/l2oQXQtmkyXO2bCw3rhGlDZkuInAmtusZkNUh6iCUMpVlv8laW1UUOHoeHxqQpDNZs\
    zNdvjGBpcsL2Icx5znIwjXGekx6miZ3nnACAJ7b6euW66qtCY7kY791hAHmzY/epht1DftHe8Kz0zTVvNduktJYww32zQ56liVlJpX9pgkAGli9p\
    tFOu9BxNl03GX+OUooX2jrX4UlpMagURphn8HDgH6UWUvPNhsEROeIxF+kVHeJpavmMdMR7eSGZZUYT5t4ttklIpIngyp+wD2twtGZVifd6R4Bgi\
    6XT/2yg3ndBGxlqE/f8pkLsT0LMr5Ikagq/j2/veFkNaY9lu2PEbVcNfNT9yk6dvrrHcU/eMdyOd7EQB2fUdJt0H6qc0GYD8rYu5IgmkrPhnSohM\
    b+W5FfO1A7xS9uJyEvk+Au9IEM11e1t4bjvJ2R/2hct9sbGJXWHnmXweGYt4ooxAjNi77ogYvMOU85xmQAHuqW7nyZfw7ugsTW5OGaZCiyRlRjDJ\
    ZJ0kE0myU+8JSzQzmChfJ3IhUdbUsDTKJtUtg5k6lM2Bygi06bNHaMEIlQ3Tciv5Slqlk6/R4NVilfwXnKd7tYoCsM5dgYdxUDlzhKpwsN0xgoi1\
    66yMGqhRZ7RbI7bb3U3woxqF4fcIHeD31qisf8cY7XJ3G3yokNNhPujUucJ+tlcf94PHUx1bLzlO1+iXzNFy92SV5d0obVsxHru2JOyB6+h6/UC5\
    fmCRbLFD9rW7gVHjm2Q1U0fgVBPM5x66V+czVXPYTMxqLS4Zobe731kalu6BYAFz9fucWT6ZzkpxwiZFW0SKB+khnWK6lq2zZSXpOyj0w8XB17nw\
    7QU7WxVLdvZUmRDt4B4IlS5KJl/2fxdN/hoPYvx57GTyRl9Xu59FpONRQvm1UiifGj+9vVRuYGbLtXOQ5gmPlXNNFQ1N8W0lELfRCZopZeLw7yBJ\
    Se/wtUm0JLEoL7HDMJKErd7eQ5IkIY9yQz4+OCqEIt+EqvNAL3hT7UN6xVtlwiUXhi5nAif3JBCsZ8OmN4EPfmbQzjdGEy7Ne5PRCFskobYaYQkV\
    JNIIG7D0ja84X04XGeDnSSxqrUSLalErg6ft1SZdDHggAm1229GbraX1Bgx/o4UwKUMnx5m+RBkDlyvcG0WWfO9bYo3UXbw2bzcgEcfIyTUgWRmL\
    ZGJtkAY0k1fx6raKA4oU5E2QTawN8oSmKzKXpD3I8awki9+pFmNUznLpifYoD0a4wmixzClCRo/2KF0iz7ZtaTdoY2wUQ5r8cquYXIz6nk2+Nm9/\
    R99YbA5ju9VDlunEh9uKuvkhB3dbHvGuoEWwjT6gH7Jthn57kz8exWTy/uIoyXG8/7CgyniPRE2giWx/tGQjpGvzVIllCWkbGnKKUUAOZBk3Jqyw\
    8zQdfkmtMQv0clQI2UYi6MM0WbnG6MOpFgo1jdcu9dBvtP3io7y0zhgFNAAX49uBNhUDbVpSx4rWZWWnadUorYGL8UL4w/B5BXSxI7R1lOpSpbp1\
    Ki6OUgPrEgepyroQkapUBYnWKXdBIVsdoGZfLl3OQFe2lbPKBEXYD4XkEQVvtfC/G8AAN1Hr+GYa/IEbPIxZebgh7JoBfEFerYhJKcHBVl33+VoS\
    QvSjKVz/ilxoRbmsB1N1yZ5VViLobv3MWm1cORukbB3FvHx3jFDXetbrGtMHaWKJqnJFgK5+JlhqJ/zO8xnkz6rgnI7qnAq0SDChuISbuZT/AnTs\
    Gf1C1cPXRIoEj5W9cP2PuMD4m2ErEgAhi47wrDWHU+KljgfSZVfW74Q/7/7d1XWb6nfHX/uN16HK0JBVYQIXAkw0Pm9PbPCVqIVcKgUnGnASGIc2\
    Y7Jc2MOX8xmJYl0qfWOhVoFMxxiZkTikrwe5h/k26anUeB2PW4RnEe5OuFFk0kLcCPdiwnXpdmNG+jOFsLGYYIYSEkvtBI+nCmaItCsQcGWZFeQw\
    ctYO2zJF+96RhspJ+9ylaBsRpdCboqcRUyr0cil3iPKteWMKj1qV6kbODQ2A6FFTz8ngCCD9n8o//DnPYuW6smhYxzfmwF4DCTinQVrERwtOkjHt\
    JM3J4KR8WsybjxFavhGQNsJiTZvF3+FyTg2ofqr6/FfK4qbNQIQDt3DNjJaX993OI5Jrhb/Zth9Hn7fDp/om6gN5VH4g0xI9Edf5bWz/+NSf/xsi\
    KY0dvpyr2N451vf4Voc/sqEi1BrGqdq1flp889tC6OCzoVFMQgWqWfnD/e89Y+CLu/CKeYC4FyTlg78QNKPFiecE6Tl34U5VGbSYlhrQ68SHnJbB\
    ZHlMW9WLIHqvSt7puzDI3/8mVLAZ3EZWEKaoiU964k+C6XUlLH82je0Cr+T08UfbtQT5JKLt1mBsGj2+Nm5KxjctYDvxjuZSBHKK3j+g5tK0uSFi\
    ScDlHS6u8h6TmhG43c76NPXnToDNG3sxvYR4CMq5AgoO87T3lXoO+Fq8/b0+EBRERIkFIZai0prXiuEjZfjl1o6nMghEJxHSq45YQj6Eh4O+phaT\
    f9xtrKTzV9Rj4/DsrFMhnRoiIWgX3JelQ3nMJkzGb0+8CUMzW157447CbrnwJTL6lZ58b60KA2W+Bd/drW+xwjwp+oU76W4D9oRJWfneg6gC/9lW\
    vnfEpV94B0aI5f4YppBNjmHh/iw8FsWw8EjydsEnL8AuOM0m9JaS8uIzK1AYV9gCDS8XSq4wWEggsBaCbhXCZnf6EHksIVCF5cVDv+WXYTP0ORBt\
    B2juCBXV4pD/Ck7TouzUn59h8YoCtLr0HE3jfdHaAcpDvhuU7cLGAG0dJJNvOmFcgasbzpGbJUBks+E0NaqwXMoiYoNk/dqdS/uC0uV6+RhvvhBe\
    a7L78nTJ0qBev19F3eXXHOAM2wLU3ticxkf+Eepp5K2WzhUFZXj3bTI81c2aouw22V7GG4CkFjrzaAqkzktBxnC7tvl8O7fWfYwWAw1WZAwPI9RF\
    tK2n673LJi/i7Tz+5sSRSoNrYJRYersUSxMvm3Ht1JqqK7fHl0nhIpNWV7WrqgGLWXAbxdJFQ9WlOxns3d9UXVtVv1N7vUGEzVJebxHXQf1k1FQ0\
    VWk3uN9AULG4F6bGTlUV6t6aC1jnk1jQLFOh9A5uH0U90bW5o/3goTEB6TXxAWlLXZfANS4dOzhoWTNw0MQfa5eM6Bm1qIVJ2yvjmx/Eb7QIQXuB\
    ycOpyDL7K05C+oE8W4qnypKWrxdrHzjpPFdALuk8ZwetL6MF2rK0kKZptm3tgFcu3e6035wH9lzp/q6m9pbD2hXM8sj5DZJsRHxxl0vRZVehflq0\
    j17cXP6uhqB32/yibdVjOrhh0bciPdmpaiXvQ0jgiKO0zQxyPUSj1I3UNH7g1oBnnL35ZAbLlpYQOU46ip10GbznXBGSqUuRQkiW84n+LjnagmJN\
    YXyTol3/npCRLi6lD6NxPfr9INwu09G47RpafdPUzZ3kNyCqTon3PZl0ABjyKluN+JjV2hUl2nMndfmOym9f4ewXwOZ1jK4x4LWXFab/QUA+bqdr\
    YSjhaKivbwpuAMPuc2teTzcadIMtBH4TCLfT22S4JEHbi2IfT66EdjqbTroVGPtt8czmHbO0eDKB549ovX2GXDbj6e2nSE4E6zyLJ4bssHO4Lim3\
    pSzttkTSbUmZdCpwa6oWfxAjRkhPixSGTVMw1OSxR97PkNrquZxinlyxFRx+EYtB86UfU7F0ZFrEQFim5cMkXZgugpC0qrjAMUQXF3vSrgs6M2VL\
    ZyaV3VItVU2DUekSBsYuOfE4yzozh6gC/yxhZXGlkjg2K+NNNz++hbYGH0+VZZ3HT180fYSqR6keoPlOuCbhzbsL0jibfcUzA4p8AW+/kveD6nG3\
    tmhNl0WV91la43lVNtsBxqZVus3aArX8LO0Ea9WSYWoth+x0EVyV2hxX7h2iNn47EPlDCuy/mP/aSkqnj1JHGhU4lAY7i7d4PTrPHF1zA/nN9D2r\
    E/RSn04AOw4FM/I71ri8l3MDqlT3Q2ujU83Q2bjxzufpKML6XDdKt6SQrSFrw9Pff/pSxs7xZ6807+/tbm/h7///x917wEdVpf3jz0kmuTOTC4QJ\
    AUIdepiZ0KQZQAkhQCAFkwAGUAzJANGQYCYBsa9t7WvbdcFeWesiwiQhKrquZXXd4vZe3u19993q6vJ/vuece6dkWtD9fT7/d1cyt5x7ennq94mj\
    tb6eTGlupU8abN3yW5WUUXKKK+f7EgenLrijuwtbLlACzO72Ju1DbYnEByModEcifiaxorXjn6QSJeZ0qV0rrUiRq7+ps7WrC4ld+9RVjD6+Jq0Q\
    Md1OG6nX2hhyZxzcHsdb5M7EQekFptgK/2lSXqiDbQ5TsAAzZagGXPlBqbCEsiS5hDIAkmg0xHUZUlDzZKR2Tca4eDZbYroMpDOnE9MHpSlEMUvh\
    7iEDzrp4w1luQAqXXIxYBi+RGMu1ACAyVwIfMyO3j9UIzeiOyNuSuX1I/Xk8NKmLP5MaczNOXiaoDrSiiQQWVsAg6Z2z4e3XmAlywRZp3NzMkwpf\
    nWPSudAw5u5oDba1pESLc8IQVNm7uXnbDCbCGIiyX5axQk4Fj81JrRJDrRkoWRLccXAYak5AEIiAG8iAEtQxAT0gY6gPNmYhBmqfFOa7aT9MjC6O\
    oVMkBEcIaAKXwTEuVCVNAKcVb0lt66qDT1yRytnvQvqYSVfBKvMU3PouR5TN0fBrTebWd71y67tc4Qvc/CHc+i6HteVNwNRKGdcACW3JUhq3vjwW\
    L9xtAEVrgE3QpxHwIyp0aDKTmEq6B3E2TdvbTDNcOd83gJg1UP65SiPkQqnwMKbyI4KqE+121smYJsBmIuVDwI6d+ZEizkZFbzgl61MJgZBcIuyk\
    Zy1vEyAmHEbnPPcR2kI/H/FxcdMx6jEonEAyfhUCtiWWhz9Fx03qB6zAf9m02EDUkjQeMAkl0K/QqwZ9LkMJ9Ofptf/rEuiXk0qg3wBv9JZJT9CT\
    wwz6Qkai53xEcIkTO38lc7Hzu6cgdnanNS6wxM4eLXb2SKGzgp1Q75lCkt+OlN9lgRrQMBPK3GAMX52uvYxLmB0by7yY9xgscI7RVEiTp8OruNg3\
    khkiHzNoAQisZx2juZbA+jRp7YRsfqCh9F5gdmLqUZp/lBYfpWVVKmbBCkBMjOfrVQdpJCx71hyjVcCZqDlGZx2ibn57IZ4epGH8sP4obcof+SCd\
    q663es4L03bPrjCd72kP054asDV7S3rpon66HAhvV/bQNZ6Ph+kGLoDZvlvCdFsf3ZVFVx6jvZzFQX58FjOI9911D+Wh0INoIdcLASaH05s+/3F6\
    CKL0RxW/+BmJ55H9Ac036EKDKkf+mzbnA5LgSd3Us7RxE6yoVx0gj+cZvijm1vbSZw/RVNTKc4TrpJ9yxbhGQMzw9dLRXuo7bBfDrNHI8wx6kbM7\
    oaXfr/PwvElv0zv0JS39/jJ9lb4WL/0+OVts2cX9jX8zErJjtove1PW7BuK6LZNc2aS0n0nmLGqnrGjvZtLJWF9Xsb6sjunbKVVps4AifE1tFeup\
    c1ZV1JTzRzkr68oqWSiYU1FVUQ7h3qraqqraTbwlVdRsqJ66sayKBeWCpm7JKHPn0ua2gdZOTspB5xVoNsHmpEYmOg8VSzFKR3c0tFWFgRsnbsZL\
    t38noGwF0IRlmEW3ZoEikRCny0iIGk6NOSLwVwVRbk7Ti2dm0iQ3ldBsg2bF0pj7mdHZrQMPuJpAFTZ37Nkvo6YN2OQqEzySkrUIobcoszDWCSqX\
    DVZrHuIVxLhgyX0xTXR4zJ44BcGCuNdLM6gDVANxm/GSRLYGkQ95rslPl9uBgZYrqRnxr6F/nfrXpX/d+lcGCMofIwMEQc7j5F13GOeDPffjctMj\
    ugTImJ7h2T3keZ5GypvRDnlTJG/G5sibcfJmQq68mShvJhnyZrK8meqUN9PyWd0mGrOP0EhWtR2hItavHaFx9Y25R2hifaNxhCbXNzqP0LT652nG\
    czr2CTZ7VakCbf9o+Pzjemjmc5ph95FfJ5isw/2MPEIzGtdl+15qXIryqrPH9lIgcFinn8fbu0o/krOHRMntEbyHzX+ZxGFd6CL5dzGfImqzYrUE\
    LV0+JnazeuL8Zx4PsGgM/yal3qxit6msNUnCrEQ+SCY98si9pbK2Jq2R5Qzm3j16Q4tVwhUwCzMMW9dA3Vy+3MqinnPKuorVlfUNdWWyVJUSXrxl\
    69dX1KxUD8DcFlSXnb2tYmPlSplD2Wqt4oMYy1lX0aBxMz1qT4yNEuOOqUfTZwZp/paJzCqlOZTUwzRJhGr3ns7gDpavSUH9yMTh/2JX+txBW3BL\
    8Jw27rKpiRgW7Qxr8y1wmAbwcETkl7NDVY+lHk0tK5qgGUth1tfS2QQb0NxmRO9JDPE5GFhP1w7Ot2Of1MKWpP9ulU4tv83Zg80q09M1J6gCKbub\
    mZZsbeEx5yL9g0DJ5EbvYjmNVOzKLpOXLtkR6jqviUWSu/fovjVVIiuKgO1Ln2AKKu/ZcpkA5fAA7dSRB8ra2zu6kY8S2RrIVDLsyWFdnEHtGCzD\
    SoJGx6V9tlefsqllYp92SUiAol6tgT8jzhbxHsv2nIfVxzotqoOrRllIz1N5/Gcyj7GN1sLZZr2gj3+ELUpc30xqhL54+L9dk1QTNLNKgjSpR8c1\
    WOLsjcnQbDdQPci0Rom0oFH/Z+HK8ldPTxnDh31uhBRGJtsleSYlmIOQou8y+RSdjqvzEd1huh2CAY/a4eQlX+6xAXQ7od2diqsuiOCKcLUX+v2x\
    uLrIZGH4eKCxXqy1m2kl4hElZ1KJuFR1uvTZAPqxJIXjUmIh5zUADJYVu85kuml6BPf3Bmnh72YR3y0GBIXjU24jJt0KUSC0wqvU/p5eZVCJYlg2\
    OAMIaHcmV0PcAXD9cogFM1RDfFr6EOLqIEKHzUTz7tWopqdgcfsgPWwA2TQDi9tHMM0ti1vbnAMaAWQj4wE/wWPftEMe+d7italDiWPXecqkp+kZ\
    zpXPdrXNpTP83owV81mTDmMpSC4P+Rwx6XnAqA6R58SmXcH2NXy8IOkxk/nsuTbH56JeOm5QXzpD4X7p5hEDsSDoRXAh01HeCZM1t89IVTwOUbz8\
    HNQyy3H1eenn6GLG+k2D3kiuXPkCyrDhlZvpbZO+SO8ktjOeka8vmj7jpK+xcCcS5My7rynklcdUsAUGxYjpgjp+w6RvIuxiTtN2Cf+XOF4G+ug7\
    Jn0XfaS4ZTdX/Psmi1cesxG/8OhHiKr6WLQ2yKCfJhf2OxE1N7sV4s+fICRuOf0ymeAePfVrk36DwLiDBLr+Pf3RoD9koi76E/1ZTrMOli7vThpS\
    4if0vyb9lf72IVQHP0H82X+iNFsjgNF4z6R/o/ucrSG5h8hoNR9AgzgdQ3CShfpyCKSggj8QWabI1v29slPizXM6kWOKXJlOMhtI5zSFC1PRgsOJ\
    xwruFSZ26vEuMVTkG2JYCr2iGA69bLReURSIQkOMSKR7EiPFqLRR/PSkLbjeKcbyXs+TNrJDedVQt4Scgksdy+9a20uAXGJPbCuBmxsx0RReMSlB\
    kKhBxHDPE1PENENMHaiCEdPR1XZcb4FojVErrDVkha5Gj/tM4Zc9LslVp2Al88wIPlUprPynhZZ4NXXp5TXQ1aEWKD/HMMw2xRypAZdm/kLMg/53\
    LG8BYr4pFoiFp2BvJMRi+I9NzxOlYqkhllhi+ZQUDIjGxyz07L/ymSyWm6IMewav+3rWRTtFOXNlTWh4VbCpk8UfyxCR0u0ULFMDKSFWS8cTNKrS\
    FGsl8hXQR/lkFVWmqBYsc8vt3tMiwa4+KsASdNR6U5wl6v479mxoF6uvT6OAh2UBG02xSSAmRBNvent4gS0tTsUjJdaXQQLQvRtGhzwFN5tii9gK\
    /qOjs6IJfJS3OOVHMzfis3NNsU2cJ90zmbvcrUI2RT5TT9F4/mGmIFtsN0WzaJFqZ6hwvImZgfWdwRaJBsR12yF2GWKntakPzNYUreJ83sO4l6pB\
    E/AmXZw6T3sLyPk+2tBuig6xJzXmP+YO70Uh0aW9sRYPwhsrhvtDiXtNsU9cFBN8wC0uFpca4pKU3mBc/mWn6gjG+V9hiitxvEdi32EnvsoUV4tr\
    UsFXievE9Yb4+ACbVHEDdtto5AQ07iZT3AyiTCHl48mtpvgE4po4QvLMLypOzIMx6yLuEHcZ4s7UbjOl4pMZaatQ9N2m+DQqCSh73B80xT3i3ozA\
    LsT94kFDPJAY7EI8JB5OE/6A2/KoKR5DZW0HD2R6yBSfkRu7xkRgcls8aYqnxNMZ2cncJJ41xWdhZzJ8d2t7ZczBY22bvEc4xPOY1kczcdW7Q4Sx\
    c/WcmppcF0otmGL9pngBFsC2sx7m9UumOIEWDwx45eLt/RVTfA7N8YQQfw4x6jq6u1TsGg/liOcxR18zxeuS+I3yknOKN3m1tnaF5KEWlBRnszI4\
    dtGD4i1TvI2tP5dnIRNBmMTvoEe+lLnxtPjKAPW4W3xZvGuKr4mvD0S+wIh/kwkf8a0Pif8nvsMbevThDec85vMsBz0dTzieMpE8jndaizfkFt8T\
    PzDE9xNaoosfih9lYIluiJ8ktN7QAjq3+LH4H1P8TM5kJs6aeAhAmU3DQfVLRJpZjsH9tSl+g/mQy3Uua25DF/3OFL8Xf/ioHd8wvntR9p+lDbpb\
    /K/4mwERdbyju/i7+EfE0Z31QZUenn3/woH6XuJzNKYaqY7E3OWfWK4wnMR/WFobBQ+6g0VzoV3MCukxmjV3hzcEosydRVlZRpaIIWZXdnQzlcwD\
    lZWN82hl9PCod7xoe7NyzKzcLEPKAEPNna0AFw2koztjbLmyXILG8UQaQCcGvNu7QRfGWLycGrBKJIu5kct5qRFf+Bz4cVY+s2eAv/1wjuNWiQtT\
    LEk1tClk0apChWbWyKxR4IQhXpdURqr8pKJxoIVK1piscUbW2MwsVLLGZ034P26hklWUOTROfhYz7iJripnlzsrjTyfnZ+Xl02N4VmxmmfQYP5uR\
    jx0pIeO3MT/Lj7SzzKwhWUOHGVkl+VlD88WoYTn0PdZ0J6WqNudnnZYvHh6WK27PF59UV4/gSmW3zMzyZBVw0UsTA4JETaP8rDMHBHZRGlkja2XG\
    djRZq07BjmbqoMO6jInxl8D7oVH3w/g+P+p+ON97ou4L+H5EXH6Fcd+PjLofxV+PlvFZPBDhyt9x0qfCA0Gu/I0Ehcli3a1HelXg+TQJd+2BWFP+\
    sihS/vr0r1+GX1TflfD9rKj72fyPpdXyep6GzT4t6v18/rdAP1+ofxfp38X693T9y0yn/F0q658l3TRUvJnl8rdM/66Qv8NkcJuVXFKF9ENQhkMe\
    nz9QchzeGsdpLVEP1VhGRqwJ4W9Vrc6S3xzQNku3+Hqozgffih7adIzOjlxu9h2hrceoyTeCgsdop/pp5Z8LjtFu6VrS4SvKOUYXwtQpBFOnbpg6\
    7QOYyv5AmC47Rlfj+tpjdD0wCm88Rrdx7nfAAOquY3R31PUBTnZPmB6wqvsoPaaaJiqVoZCAk0mIE/HP9WF6HEZRTVy9x8mFWJpPPq3un32cnNye\
    5/Tt0cdojP91CdrSw09euOsAublRR9EolUB//xI+eOUNGo1S+N+rR+m1ML01gr50130y7GZIlctPvnLX/ZyJ590e+rou5duP0wJ8E6bvIX6OvPrh\
    QZrE7ftJo+d/eujnKsdfhel3YfpLmP4e8+04rvC/4HmsWsi99T7X8T92Hf/zOPDhhZB1Fw7ruXDwcz+Q4P09wjgQiXoptFu1DCbaO9Q7bOzw3CWT\
    R43ibmTJtJ4xP+axh/3VYdU9Io/z7D4qhoSF5yCyim6yGM1NLvT53yBXgRhziHILxDi0gD+d4FeV3h8WE/rEZAQDyvMViBn6dR7qNvMggnYiXYEI\
    2C7QXNgs5QK9r74xx3dUzMWDsDgNM6bnGL1gd4dYxN3xLJqNgbVbOIGMUVtlVNYsHaS1V/2KguwJeXCGft6aRHQvrMT49yrO88I+cTqCHY1STRSL\
    ZBOX3XWvVUtujd0ZZx5Am1fINq+s8uleuZo/W8W/t6lqr/GHxbrhBdeHRe0xepWf1fuOiw3EIvnGLLIWDw81NyFqhJyU7S1awbVliYzfGhfxsnJ2\
    Eq2c/dmyRw/S59X1OYKOiyZkG8wi1ae6PjtlEy7gqToSSbP7xG74Yb3eKy5EjNljXFn+Mxc16xPdCAy87BDV4nacSiqG1uDDcY7zIp/uR/zX12la\
    keOouBwgq3fdAxgy8bES7pk+cS3Q1py83sXca7JOjrv35POqljciMpRY9TqZ6JzX1bSMqecyzuimyGTf6YuaQ8e479B/R6mjT9yShSBTZ1ud3itu\
    hxe8qO0Tn8qCmxdac0BGjj2tpE/cJ9COap0Xth/pJCY/L3L0ikeiP+b0jwO87a2oAamgvKlBHeY3ZkLRTcBH+zetyXqPxvHr83SA214yxP1Es08C\
    Qk0/wf76b3vetWkrx/VcibvD4gkekCp7f/DwAsnnDoXl420PRi06a/MRh7mnMKJ3o/nDxV+PiyNEYXEsqtKsr32fpnIVxQyeR9l2yZdrILgmnef7\
    MsPeIEAMDsia7K8peZ38PJjHD9DUkrB48SAVTNS9d1S8jNgOQ3z8+nLe7B1PT3TxPTbCA6hLfstx8Wp8VfJg77nMYYiLXbzXQISv6/Ky3msOYY99\
    Xe6Qr/BeGZnCch60AizhFb3L81GQ/TT3DaZ+K5c8Xm4kB9RWjOd6xt+vFq1YpbvxAbn9vCH3V91yZHdUfEG3DBNYrVqew1/E1P9yWHy1V3xDzQ6u\
    QVSLDMopGDtNFBKWhLVCH1K2buLMAafCWLXHfdsh97j8ol7xXWxojqcdyxCZWE5WwBcWFjn0dP1xzTju+Z9evgxP5IT8JXZ07Mdh8fMDunG/eINm\
    2wPzqwPS8HY3xqPI3pD8veK3ugXiF+PwzesALBS/kP2sAkVfvgyN7xN/FKR6Qe5xeiUrwIqWM/ibPx2gEeNzVI15s+gVf3mYS3IcE3/CM/9x8U+9\
    tWU/Pe6AdLW0uuHGEeLfHac7VDd8kCO7YTQvvZO80duLPMuBThkX6eX1PM9OMkGjwBB7hVpVw08Cy9p6RGLeBrkw7SfM9TYNePI+FYnC03m4WE2o\
    J99cPfkk/VCQ5UxyAPnVSEk3UDc4BP05YOfweVa29c6019hQac/H7/R3WeAM9LvJMko6yeW7uV/8uFFO3J6sYXL/eU7nxaS/Tl+o4Zxdft9wEQhn\
    jdAWiVlwGl5DRtZEys6alDU1a5q8mp41M8snrwJZs7PmyKu5WfOy5surBVkLsxbJq8VZp2eVyqslWWdkLc8q03635zDrsWL5mKzyrIqs1fF20f/c\
    96lbLvfwHsL/ZqY2NUwceUW4pcnhlAw+/JDIdW7YAa4uW6+M+VyfZ3FqeW1NQx1rxivqtm1Yb3u9fuQ2fjnwRw2lg+4oTY8lndiWDgZl0uSO04RO\
    LR/bim6oFmwqZ9y4OiPoCYzkYp4kyB8ZDdnR2hnqUlI3yz7QBKpI5NFHDdnnhcHLJMsWaUpigI/JyqZnukTY1qbjI4C17RuQvj4o43B7dRzukTRK\
    AloOwtToNMCIjMHVAmmgrsNxD0VQnygDEhczijLsyrKM3GnPpDIDSNJJjYdk8O28iE91YpBuK/T2AIc8FXM7A5BuK9B2QpBuGVs7NUj3WQk06zD/\
    s9Cjc5pY9s+SqJUpdY7W9pBYZrpKX3B1rQgr8YAnMqbKMJgadncFIwDY5cUpQZEHlpCwjeckN37aChgTGZglAwhHy1U3mTnNDsTyiVinwC5KIlif\
    P2gn5DZqN+Cvm96qpMN2QoaNhxXwO4JaGyjOeO+ZuRmGnN0aLk8pSD/MsEcpnbba2HofKqL5OrrMZFL59GiM8VhrE8wwy8P3Q6K+oD+vNek6ALtZ\
    wUn8ybWxCez/mmHldyNid9k2VrPoZpNuQTzeRDZWrs+7mbySscZPjxiD4NknTfoU3Z3W2gW72AGTuc0xEUvDe4G2NCaP7qcHDXogZunx7mrSQ9iv\
    tf6WE8l44HcrJSqye9ykQ/SZU7Lse5KeNuipjCz7npHesJka7rk468Mmk2VjpMm2PC2l+XZraD1PL2lRrSPIYBSlBV5PdCiYQSpPXAi9K4NxJ0dE\
    eIFeTB+XwE0n6BUDjpqpdN7Pw6n1I3IExpT7PNbeax+xjYo0LExue/eF2JB5sN97G7TBF5Pb4J1JXzLpy+hGHTHudfqqSe/C2PCUbeFet40Q0we9\
    bVNmiN/LEMPhOjf9kH5s0I9SYTfspZ8MHrXhfyRqww/p5yb9AkaLg0NtiNHj+TNzeZM0LLbp32KMfpdh2NgoZV8GFhqY+39Cj3wuoTP3/9LfDPpr\
    hs7cf6d//F935v5LxqYL+fQv7HLvm/Qr+vUwg/6dT7/Op1q3jG1Ov6c/DDPg0vaHeAdCkZuxFko4T8mbe3BaKESoUP6GHultSBKXy4pHAS0TvLsj\
    94X8ywyBfT+a/xVJb+UskPwajUsFp5ggdSrKRXARC6YnsrB/MqtNph5jSYN9OUNidEmIrgALgucco3nQlcyHrmShpeuA45/K8FWtktmfvdQn3b9L\
    j9IZfUCnZhnn1pI+4Nq8TOsh45wW8B2nOhbE0EZEg9gKYW2YzgXy1us0uSgnTNsPUn5RDgtdj9IF8AQfMtYXKMrpoT1XLi1yBFhYxBl0wWX7Is74\
    UsieHhqrgkJcISvlOMkdAkEnunMd4lWcCcN/wcKW9QZAdlj43sxdgogXUcm4r5hi1A36oW5QL9d4hj/QR1eiss01gV66ptTB8keE65hfIqVHN42g\
    T7AEexTacftBGlbkKOFUYbpLi8G4147SPJ3ufhbfqy769DGpE+K8WaIWeTYPz/x99LAUbkn518KcwpwDNEslecwnpYxPKJf6+frhUfqsLuCeiD5F\
    9gdrIz9ASO5mbr2YNhaAq3Mh/TliD55fB0wbGVfV++JyyiYBYLjnZaQ1fHi+BhFbHTfm1YeoJGCNOcTG8/06RS8d5auFR6m3l16SyLCvbgroQfzK\
    c3ZJwynrJPxYDdJjM5OXDBMuulyvjqQwop9eb/S82UNvcabvhOkrYfq6FSKMiVWdeoJ2XwXUGU+pb3u+H6YfeH4app8dVsIvbBY67WgtzDL7aSsE\
    X/N76DdWKt4+dKpJOsfCBK36o+Ub+2ftOftPzvI9+oD+I69OCpZ1C4fylxU5rPNxxQuxHP/+yq8c+UT4lzAayabWrnZmquJ8+v+VJBqJTv3/MNBC\
    evy0tJBow0PxnJXydlEYb1YE2xQR4C1hzvzBQ6fFSHFGAbxsdCTwwhg78MI4HXhhQnKWejyEQAVgKjL0J5piA6lNA5DaUBvgzIoYnA7rX0YOzkBo\
    Y4VDSSq0kWFRJAZaKmGii+fdQgORgZNzA4skNFk0Ptr4SIiEdJIGHGdWIATFhs8tHjws0njETJBiqA8Vk8ESUSUTeihJ1eCcZiyhVXrxhpRgueE4\
    q5ANlbBOiq1GRvGxsjFrETCQWY96BVq2njZgHm6UgLRRmA27mjrrsbqY+5YOlOtsZFzH+dLNe2xxKuJ8KzAOIWpw07l0ngHIt+Tk/xmQLA2O/Ee2\
    VtSFSIC/4cUzB8QZ3kmtBu0aKEuTkLdOGaO1HpMn9lsIkCOAtvHCgD10YWZyRyvWQkK5oxQgpZY77o9xU+V6T61AhQ3IiJJxlXl0kRIAAZab18W6\
    IKe/MoEA083n6VUmXY3ACKeA83YxvDULIPdJhvN2g8J5u5huMulmuuWUGVS06BMm3YYWOblFOj79HZIBPJfuMoEIP1gGEPX6tMl01MH0XC+WieW7\
    CYmPoHnJF0tV4hUnZ8ODECTVRhu6r6dPY09/FFJ+EyNiSZLSyLCQ9EmTnpK5aREYMnpGYmu6eUOSzpe10aJWJx0RNFvbRoe8zU3t7R1dXtbHILBJ\
    qNTy44IzVNcu3ut34jH28aMmHcNWDUcoBN7uMakXvpmDdH8yqD811tuLEay348p385X/ByGbi+lVHAGf/6+HBxmuTfWj0WckIDskyl/APvhWqnio\
    a1OfZR8ei89JX4qGwztOXzHpq5BF6fDSUZKMD2PM76Zv0LcM+mZmulSTvk3f+RBSSTd9j35g0PcTwPpdTT9MDOuXUPTyE/of6UmbkejlZ/Tz/+ui\
    lx/n0z5IVH5t0tv0RX7wqwwB836rP/yjFFvyh3/Ih0txHG7TXzMH0ft75mIXeOTiBLXFL0bGMVwApjdUA6Ob2sDXI6PAkIRFFxJS7zTN985g8YkM\
    pVcEschYFpmMh1XoRCDMRa6nWuKS6cxeygzEFVwZWOL4VZyUGUeJJQmnValw3IshJYGlzFhmkP3HWRHLrO/ywOs0BGE+w7T2IDme66f1jZ66Hmqo\
    UQ83ebaE6RyWnfQRn+99xNxVac4hWlGU0we42pfpIpZa9NPFjcAavxQPruilj/XQtR4WYNyIh7fi4bme28N0Jz8J091humcTPn8AzPnxkjA9DFEN\
    1+uRMD0WEU1A6vHEQdpamHOQhvDbp8P07EGqtiQWj7zO3cSt9DyXExVDRrX4eWXFMrY+TGEIQIpw43nBX+SwpAOfO0ZPS3vdR5Rw4DX+u4JcH9Bi\
    A4GmKli2I0EdhLplEQcPcYjojJM0UZvl6OcGBAsQfowWs2Fu/Tq9oUdzjjZBnqqrBoPCqTwMgGPHs7HZJROP05tyFLT5CxaD/jpKFnFxo+cd7lGf\
    6r5e+vJhnZpXgE49Uc+cAl8vfd2nhn1iL32X22vJDX6k5Qa/4IS/pN/Q7+TV7+E0T3/RRjAsIaZ/sITvIqZ8/5nripUfTPt+6dmFPInxb/wA+YFN\
    XseJD16X4oNk9Hsy6YGlDfQMPJSjmPDEbglRXHYe4PbMCJc9VGLxwVSlqROc1PjiLSuS8wkG8LqLErxdj6873byGR6CAQng+cUYb8WSUBE+BF1FH\
    c/duqWJP7M+ogpka5Bws+wJYcq8EVZ8kv2pv7ZjNGjquUhe49vaWps6WcnXPB+AkRLbJ2dCwattihPgZ8IVOyfWZStMNmpYQgnoGQruAel6xX8JA\
    TShOntHMLSvQNp9EbIeFjHKAVmw7QulsWZESuyfiyN4a5Rwda0TUfAqZpLcQinTxGUvUYM7RAgv33tZQa5emxOYXn1L9LeFSxjySjM9zGvBCF8dz\
    oApnPhl3vhTcuRNuguISJ0xoxGVuFsquwGwrj0QUGch+DPY5DAYW2SHb0/DDFgx9PD8sMa0y4Ydr6SyImhPzw3VYc5IfNuAsnZjx3ZiK8a1XQooi\
    m/HFBrLFZI3dOZkwecI2c8m5sLtjwECn4iWnKmnE/AgnDSipHRiunckZ5FbFIG+wkedPmUGuR4D2PXLTshhk5LsFkyak8ec/BOdaCyD6iyCOiA1b\
    j+y3GCAaPFHushhRXmZOBHsUW5wQPohz8ugSxIGK5YmckD2Iyeg/Cf10PRPNXR2olYTkAns0c0s5WnIjeugmOEmWJ+8HpxQybO2eNmf+RW76BN1u\
    0G2JQ0+1QHqQxM0XtbFkCnYMn9OLTzVijwxDmLWlXBleMI8tDxRILN3K7kSKFVILsRZBcnAQ+E8ZajsFnRGfzeA2Tzc9So8b0nEwGpmgTcPshSCl\
    uB8bBgQPnDuvGV7/u4EOWTxzID5iSXE6hMTowiUofJy1nwHbl8SYbc9Qni39yW3vVoeUtBgy6OhAf3XWUoVNVhj1DvRXl4gqDZ3dQRf104sGYN2j\
    Zo+GZTHpJTrBBTTUbajgKlUNSMCd10+vmPQ5ejWtHGeg86PiT+Zq/gRqWwlHK3kPJjX4iUuTgdBGuZnPcIPPGGKBuQLyW6WZqMP9FABBtp+GI65S\
    QZhG9tCYw3bicTrxKK24yvMdofFhmtJLM61EcBaEmyBI0Fky8RitJB5q5eoPhGm2VQM+8FSmophrAPr5m75XSCAi+cskjtKQXlpwmJ8sOkDn99Pp\
    jZ4lnmWeM3uorIrfL5Jqwj5aI/XDS1mNWwPuo77aDxc+VghuEkxtb+6lc3tpew8FJfw3P2YxLWfL12G6MEydm/jDveBOXvGH6WKUdskBWqpLu8xz\
    hS7tkj4EnOWCClRB1Qh2tCD6+99Y3089wDzMywi4ee4hMphI367guq/iv8vJ5TnJTByrjFkxeTqPUy1rm08y58hcRjbUzJNi3w2LvMsvN3jDcesY\
    UujdE4oFpA602HM1N7KKGYdrG0tzXlroyD7jEFUW5Yyfv2xc/uQHyDUuf+uDNNyfvzVMN4zjf5sO0Yxx+d6Haazfc7Ny2hjXS7fW94J3O5/fuvwy\
    2TXZYnyh46GTPf78yRKI/MJIc86g3JPMQjDzNNXgvRfa8bvRiHzrkdCPhow/idkZmw7z6ADt143xSuxfzCse+Nej1MZXKbWxRMizZ+EyPbEmcoPv\
    YU33A3BSEdWBNzDVRKPgqcusZSBSVZOy3qfxzM0tN2RBvJnac/VhmeVcXQF4QQ6Rkw6s6BCeaYcot5ceieTFbM6IFQZvtsBgf8LO5kmZzQK9Psap\
    bJ6ys3nqELn76ZnGHvpsbFarDBbPChbCWuMa0G4XBfjwDTL8/CUueTrHfJm3ypDB0Z5jRbz6cg5/h24pUoU/f4DyVeHPh+kYd8jEZ+zvcyhr1HIo\
    7fvsIbCX9hE6rsp7+Wkde3QrnCZkohG6m5w+vUB1is9r/OZ67pfX4vnJSQXT/1I+jAj/JibmJxWjlZCjTM6XJeMpXfCMWFmxvmFNsiCry+2TIGvL\
    Cj6f9nQw1R8LBqsYvSgWMx8m78MjLGaBVORmxv9ZvKLF7SbDSpKc4jgJvLUnGLxAIxzx44kI0TlJIhC1gdiA9m56TGmVfOjubGor69wpK1NxEfCt\
    YMadIEbnR8DkRDNpTcX/fRZNOjbMhFeDo2NPUEKQlJeDtBSInVoCtPvsC4L7B3StTXvPoXkG7FYSML2ngSJPcwIbAKxPJtxw87pfjOlxejJRRR4t\
    QcwEZtjGp+wYram24ckyRHiQHWSrqJWy0ME0MFe7IkYWnWyWGODrklug8iLKB5bO2vraGgtFx83M4Do0uioZ64IUNSYfZOs/hNXpKoQhkzFc07Nm\
    K8F5bopBPKtqbb8g2GK7y2yk/DzaDPutLQOVvecAufdDWrobdF4yAnQbyrb8HgZ4qezAJATz5VaYvq0ybG3IhpyUzB8LoIw2yUG3uRW6bwdCpeYG\
    L9ojdz6M+UbMRp5IIaiUBy2LWKWC7+2ToShQhnQ2wIYEjyw8uNSky8Cz5YRYQRiU/FFlEkb5SivGaTDU3LRHUc/lKOMazIpr0/JprDUWc9x0A91k\
    0I2JWTSpMXZKKV8ltuDE8TkqnRLyd/LW2dt3tHd2YTewIn0Zre0twYug03YUy4SfVAmdpnuICwnv1iG9ciH/KutS6cqddA+nC5Sec5nXNcTthAWe\
    o727rc0JabcDuIpOMGI5O3hP4ePjEXrMoEcT8wky3FZEtT4jzQKJsA9P0FMGPZlAZfU4OKOpafLRoakEPWvSZ+kwV6El2NzK50tcTJDYT5nN3cX7\
    1c6VKi3Pd9YWT4ykrpGM1SrJD0ftLsxgjUj0PdisdU44FDjQjxHngEwkntJNICOJ5xzoiU34CkziY72yMoVQkwUun+MdxD5n1Z7X1OXdzhJRuel9\
    HpP3NUzeyuST11YdZSdVHWWpyCAyQgbMtoRk3qJZtmFg2TyW9kcF6ECaWTrNCF8264+qOOWYeyT4x4QTfkUjTpYoC6ys8EjuQSK+ZMm4rVnMgCCP\
    MNcK9NltvvxL8i/roRnMMVyA/PzMysxe6ECm+Zc8QKbPwWUwR7DaSriQ1UKz8dRfmttPCxp9OT3gFheVGoUOpncDRblFRh+VZpMPyZfD9vTgyXfx\
    zvGcenTG+IMn7+6nlcxurmr0rOmhtVxmdZjO6qENJ+z6jyDjfZbpv0/jBH6nGP8id660TS7S/fA7uKnz77Nj85c/qjsA9X6Knx3UkaqQ0yf53xb+\
    txWRVmB+2U8bmRI/uzqq7VMDvrHcJNmgsY7zVJP6qBFRde1K/zBwuJ+28adNNb78LfnnoDcch8hbEv/ZdqA04P3yhY5Cx8GTPyk5zBXbiT/nR0Yo\
    QK68qR9QgUGbhfdflHOS25yj7YmbmcwedxIe3PKBRFNgMke3/EzNAU3ShXJLSntod+AVmnOA3IGXaQ5zn8ykXhgpTPJA43g6MCcJToEPGJ1Zl+a/\
    GzAcPdRdJSNkyeDCe5dxjS86YzyYSHN8/tYHKPfQyT/6feBv9jpaeugSHrhN/PpBcvIYnnXYz+mvCNPV0H3tXXbo5Kt2+UOBkTAC9m/vU4EYwzXg\
    s0HX4GKt1ToXpS0dm9/9IAFjYK9xHv/1vPQIzZVVMs7jGsk5cx3PGZ9M0YK/qh5cfn5+L11/x9OeW8eG6bZl4+7Vk8JzF3Ozn3rarosbfbGaKzIM\
    vFabvbA+qbt1JzJdeoiZN9UTXCyeyMo8TCM8iAkGa+C9p3Ex95z8vm+srkV1wHMvL58DlCMOBzz38+VBMgOeB+UzJw/Iw4f5z2cOb/IFeuiZw4gc\
    wHTBeczERc15p3CNex9dNWe4Y6XB77KwQesqztYGxsP66Xnoh49xXmiiYst4a7Gy4i2nUn3MZLP+eI5u31jM9d1YKuMekOgbdjOzI53EbPcwCbpU\
    rr/eoPnLiXJvCDyokROW+cZx2/IDfI1cx0VymEqOIcvFSSB1YBILyDJs4AK+VVM7C0SMLqJEt240ihj7gLWm7eo9F127IZxUuSTg0+1aj7om+bCF\
    o4ftXh62yMsC+9VwOnk5NyXr6aiNNCfbNW7sclT1Yru8RVpuNtnO5SGrusgKNdgsq3BaTJcO50yYftKZIOJ5thK+zYG5uGfsuLEtR6i3J6LO9Upr\
    eSSeoUsca2+dr2AZcEFh4Kpg9zycKPZ227e+t+c+PmnwbyCogW17saK1valz/xqJ+hnHiXckAjVI+GEyntzmq6NirIGrdmlFbS4TH/wonaaWmVeb\
    qggZsG9WtDaf5JW19hs3n6l88A233uKgh0JzRfeOHSAaC2gEV2FfJwTSRbK8BMmYtBmZipUoJJdT6qKUw3C+zbpDt1K/SyL2cmPr3TzIkwzyJqZf\
    J8OxPy2maB4f3TMMALnG8yzFMOr+kDyLk/zSbKt9Zzf3N5pSgnAmsy2LaW7FCqcMVgLne+5fJ53GI9axp+nCbpncip0NfZqkwiG2cIIbduxoa9rp\
    JBX5aXdT5wUgOC17bC2C8RUn7P5kTIXN5irT7zHJvoZ2Ot/WWZrMtdZxDXgWgoGEWkqztZ3MhQNS17tLTmA3U2LrMCmrEtPBUU8adnV27IMURVKN\
    LBd2cXtWSXdHmGzWSdPq5AbNkqkdNIO2njaatAl+/5Ztw+CMCkBrRFHXqrs2MA/UuaOtY5+9hOKlRtLzn4Vl0kh7gAzFxdLLZoO2Z0a3S3vsjOj2\
    c2knhmIXwJgtQ4DEVDvG+nyTLsA0dHVaA+1mPa8Lr9oxoUfYRLkipyJk+XAt1szh/dup6G0nn1p5En+RpHfTECRkskV5dX2FJfvDqvqpkOmlUdX6\
    tybgGc1E0JhemtBHU5lwDHh8fB+Iup8T934e38+Pul8cd1/qVw+Wqgf6bjkXDjSlyUXS9Y0zXFqaU1KUo24jyXG38uDJ7x+i4aWOfhrCtHYR0+1r\
    TwQ81SW6iF6q7cW5AfOiZ5jKaJQ0CUgFx0m6DuQoC0vyDZom/4NHEc5zR/RjHOuNQ/gpr2rdoeM0+ld+P53LhDFX+QgxnbrDcq5SRAVSLtREhXfs\
    PZQ3lgX6rY9SXj81coe2nRj7grMa8V53b9LC/C1q6Ewj/owLiR/tnl3M5FExmJ2kZ1x5Wyvfx0UJVJA941N+kvhcM3B0eZN82NDZ1B7aI88Bo6y8\
    vHZDDa/3EZFJvKO1LciS7K5dS3RQv8qVVRXb1lfUbauvqNtYUZdMeJ3NFUHyNWU1K+vXlK1TKD/CAj6o8ULhelGwuVtaWUyPksQ2d7Q3d3d2opYV\
    OgG8rFiMA1QfhJrhD+Yl/qC+eVewpbst2MK7Hm+U61kKYeWh8HpCHW3SVjmV04pMAred1hbInlMDCDWm10xHEpzVHewOLk1WNPdhu1JJszhZ4gKF\
    eLOD2WdoF58iHwIXKLsLMuNxyQpuaAvh7Atxq9A3E5Olq5cJUkSj5aO/cDYfVbM7O5ovCHYhh+bmjm5MzOKEXhs+Chg41wsGzreQJTCXp/uSNDYL\
    sfKf2IkLUeEcbdtmU3hTijenaSbaFUPHLeB5KrMP8YziA3H/7NXBdkg56/V9FGmXDcihuTQFVrWWG5irPbhPzcv4MHlRM1glWKUsrflwWQan1jMs\
    q+BkC4Q7azmVcT9yEeVNWASRBRDxBUhd1szM1iB6s1x6Zkix/ZzBrkMIwFejb9bA3aIyo5pJVdZaSRKncyOTixdOCJZM37GjFRJ9XypzbvWVZbQO\
    D7E61JA3rLXFmX6Vuvd0GzaYfICNlOL/6QnTl9uXUdqARfh0s8nKz9G43aqVAJhP64LKxG1Bsvk0IMOp6pONrcF9cizPA1zWODdzpi1SnjMm+SZh\
    UhBm18N2dHbsrmjf29rZ0a5UihOSdy72Fh0AcAJN1AEAmVvENGgzaTeMHUYxdcRkb8feYG17OUINtK3vYLG9tJnajGUYT+VdmPwgrNebGKyd1ne0\
    QJaatG7q0GRiszsZh7aP9ht00YD9aRX/CWl8I3crk+xNLUpPOao40QYEDeA+5ch2BRP5mNplbW3Mqal42Qk/GQgd9jG62oCeYoBSpgSWZ8mUtXtg\
    jTYXSooZmeHLbIyoMhJE5la+b7wlB9v3JrLvkiqM7IaqeifdLgA5eid90qC7BrKEEtwIsUNrO1cGdzR1t3045KYZCgXpnogHmWXVJ+g+bTab29LE\
    I98e5+VV193ertijWKaJB2mJDFOYH//YSY+AfN99YYmcT4hE+BiKeFzQzIQ5J+7lB+kzJmtH2hHSN9i1UtfN0dwEn/GNH4X7ViJP3BvgVvcsfRax\
    JZvaOxCQRdmLQSb3vFSUjE+8JXPKDXx2mnSUjvHQVVdWVVXWV5TXMn0HmiHlR1zwc7arndHVUcNFh7RhW8Q+bULqBsJYza1FGRJSaXLq9OUaI+1z\
    Jr0KlzjHHnkaTkvjWi2JNF5vVizFYXGvEEXxLdu5P4m36xcHRFdNQOahchIB6SuSGFa4VqzMHMTYR9GM6abH2kymx7v0dQP4S+kdtb+BxRblqI3G\
    fAsebn2xvK2g75r0Pem01qwqW9beUi4n+aZTmORrM5rlD9IPTfoR/Zj3HT0VLcIrdrz0OscHPzXpfyDmcrWyOKuzs3tPl4t+Tr806Be8daYpcWpt\
    d1dzx+6gBOQRlFdTu62uon59bU19BeJpZ/i17P7fmqww+r0OQ1ZVnPG36XvFoD/GOJdVWu0MtkSdeIL+bNJf6H8lEIWkcBKDEViehu0s4KjkP/WS\
    4i9TsXOXoOv+BtQm7g33hhrujNqqjRWsJvintZ7wnfrGRe/R+wb92zrZ8GZ9Z8dFrNP/gP7DK4N7c31d7dmNNqCmnYJ77B+8FbHUT8D7Mf4tdtm3\
    RTbeOzDyVXElK5MUkWsKiXdk6PnJtNbApKlam8GctMeJe0a4TZGHnnGW1dRvqqirWIlqDjHFUMy/nOa2Dijjhcg3xXDhiYSkOf3U9oW1MzfLeJpj\
    kreAz08x0hSjxGievMCLrYwxN8DrMaYYK8bhrOreHtIGLkmsmMQE4TXExMThqSYBMj/KFCKhUY4scSpKnJbCdGOdmMFTFYEz/RlMUGuwEMbKhynh\
    jxLLxqWpnLnRQIzNTGySBEugp0Q3FD3X3VW7YwUzvi2hqIRzLfOCuOIMcZo1OhbdAClH1KL8h1hgioUSvoFJhYbmPTUdK4NtTfvdYrEoNRAuYUAc\
    rCViKeJgNV0EI7S1fMwilzMw08+U4Zni5ndUy62Ib1mYquWmWCm3NCzisvI1ZSuqKtxilVhjCJZXj47Lxa6yyUKhtbz0mb6r5mybcKwlMYeaYUft\
    HDRwg1Mwf5fX3S7d/hVCxwxRZ4p6AUMsK3BhSjgQXhrMXxTZ7dDrxm4I+uBsUzSiD4y6ilUb6nkXE1ssa5JI03Vku6jhPic6UU1HHb8NNnSs6QhF\
    EiHY5zaTnkSMzebiNGxKBks9GQ/Ip60kRPPEdtFiCObypmbC65siKHZAMNS9fXdrF/ww0uSfpPxV3ZCVQS8idul4njlN+5pau+KCeQ78hPeuPNEm\
    uDd3D3DV0mE9pSdQYnNIRCTtRPfyHLgjbfemqscpbbzpRsMAev/YFMVGzKMSv1/qO0P1UJe4iNlAsR+GsmvTUOIJQyEyHzsjxYzg1kRN7Mssd/ZE\
    ZcSugSss1lkWF7Wq+sXHTHGVuFrGkpQ8O4+iYHZtj7jWFNchHKkp5ZEtqzQy56LidKRhjNMXS7SDLeBIUdYNprhR3BQF81mYMCkm6C2muFV8QlI/\
    bcEmaK4Wn9qxC9oiW9xuijsQ8RTqVukXAzolegjkwyWI6PlJU3xKAIeXBajysM94hsVym8zIiQOmOAguLa+mrKZWM2kscRH3muI+AV+nkBbQCdqa\
    kGXNcBYllfvZS/5t8SBzOIL56Lq0AxgnS0hP0mLmP2KKRwXixjdLyZGSGfG2fiia4mF6sKujGUJI60wVl4s1TG/bsVlzmBaGJmLB4NBGLNpaxHp0\
    2XOK2Uhx2BTPYavK6YAWU8oU0zOgmWkJEEL1qCmOiXAEuD1JRNgoTPY7Ra8p+sTx/xYAOzP74gVTvAhW0NnVoaK9RjBXTku1mJPMbjvntxFRdrj4\
    HNqZSuYYDVc7X9DO4v/a/h5j74rT6nVTvIHxhjEByzTd4gvibUO8ldCulimfL4LE3Zwos6gAl4b4crItWhpvr2hjKoTrJ+eOW3xJfBUk7ruKgE8Y\
    qlJ8Q3zLEN/MDARGfBtRa/9Pg8CIr+fTAzgBfmDS/fQAP/h+PsykU5gZx7MN+eLHbjFHBs4VLHpwSYSCmqbdQc7sp/wyn95CAb82xUvixDBD/Iof\
    6Gd/MMWr4vP87PcgZhJNhnzxp3yaggXwV1P8TXKKTdt5mxmWI/43H7eZggeLf6LAf5viHfo8V+y9fMjGYhFr4GM1PTO9RxQcjaF5XCPLkXm0y9y0\
    gDdGFvPmcwet3GDuI3KjfVC5zyQIsSEV8mOkiTNP66iQmEPt+2Hk0ag4HomJg1/W3cjfURLipkimQ2DMsdLpT92PlyEtJ8p0XhnQcTiXNpn1/UIG\
    tCySJgdEQzzTsl+kGb0083nL3VRATi0jVCprjvnyg/u40tCot/h6aKHvOC0mFqMuPUYrfLCwc8gHPbTqGFXyg3WNx6maEJZtRQ+ddYwafNqK+Bg1\
    +nppyzHa5ht7gFy91CQjz9FOYPogmF2lI0wXKMvFDmnGl3WS6pQNpAHLx2ijSDxQAdW2cx8CTlhVGobPXbraN+sAS2eJdUdodi/tPUDT5cWlVf20\
    p9Gf3UdXwiNyht9hXfXQtevgGtlL13tu9dzWR3cAjXhGmD5t4fBwF9x72K7jTMRWm8WVOYn+l5Vy0iz+DxWV99nqHm6BvKb1CEzQZh+efnqw0ed5\
    uIcerfJz6w/5LUfBJ6W3I9Ie5TZhruzspaeP0OHx14Yp3LTIEThKx7MeJKYyKB/hKV/pg639y/R2aW5R7us01ecvyg2MdPTQO6VGkRGmrx6kISMd\
    vfRN1133UW6Rcdjn59fje+g7hzf10g/C9JMj9LNegPBm8RSsoUb6A2svz5a/qq1+ynmfxjiqDHr7A7iovm3Qu+9hjFwaAGgGIOkcuPoDZ8IC16iJ\
    9AfZlge4LTDpD/n8k3roT6jqG+Q+Qn9Fwf30j8Yj9K8eOllq9NPbjUVGj8gqdRYZRbmTuN6FOb0ip9RV5DoiXI9Tnm7/0CJnWJhFLmTATXZO6hHD\
    DsAhoMgZ4CLeOUQuq13WmI1BO0YYouA/tMCgf8iG/Nw9soKbwxVmweOAal/N17DBKfPnl4ZF4UKHv9DhOC8sinrF+IUIg9bgzy50hMUUL9czLKar\
    dmFohvaLgsai3MKcHjHz8CZxWDo2LGNtekD/ztKV8lL2f1hDxMKROWu5apg+KoLgDAfMgcU81juwiFDPiZe1T/O5Pi51vs/v9vaKRdeHxTLum8Ob\
    vCPE8tZCB8LzcWchMiV3weFNfHkY4N9hUdEr1hWI2rA4i2c1HhflvCI2HEDqTXZqoDY7FBqX2Cx//WKr/J0jVsnfRl5pqvZzyNVgiM2eFdyTyw2x\
    lQUUq95nLbNYNQSPdGv+wQ2TreHvsiBYHNDRLdo7vxK7hy9wXJyLOHJNWYR6YxL0ip0HdBjEbf4+cQGiXLoCPAMk/PcKX1GOn7+6UH+1SVtpd0hH\
    +qz3iYWCXR7uSRYA8IYWKVvum2KvrMNibWOf75vIy61P7HPQJsfTyCpLRjAcIi7Wv5fqrHNJVBvicn7PehQ1QmIjP4VJ3EuITvg6DS05Kq60Qugt\
    zC3Mhfs+vykJi2sOkcFvry817OXJCzrQI27WExc7Y6AxLG7bdFzcRYRUTwePiE+HxT2lzkAJL27xQKm7yJndJySUuUt9XeQ+HHm6KVCad4hGFeVx\
    V8XuFnlFeW+c/E2R+xXx+AEyi9xh8Zle8cThyGawjS6hS3nE5K8I6DbvJbcHIF/DRbkhnnmfRht050laSG5rJ+BF1e/gyzu5ywlLixCF1ZnwNc/s\
    y+EPn5f4Y3E5P+EJ9x6fflngjfUqKNYmcQWyRYE+8VlMBwPTIXKK8JGLecbqNwnVj3E+Ir+eqE3oYdHe6D8unsek6cF2/7plfceaJF3UaH2UmNzv\
    E9D/YdH/jIIrByUVmcg8DaZGeyf5ZUxT8bLQ4OagsQakXsJVwVKb5h9Bw+QUN32BEh5DTA2MGM92bt5rWdQr3oxsZHyGFGTnu0FF6WoWatt+V7/4\
    UmNuj/iKNo4XX1M4BOK7LBD4nvih+JG8+on4ufiFvPql+I34rbz6nfij+LO8+ov4u/iHvPqXeF98IP4jvYQcfAavyxK5TtavvJuVtbwoKzsrB+7n\
    fBpvZIFtnE+7e99Xjj0xlAj/ZqSwN7R5mjiL+t9Jm8P0isxk9vTDYAG4qq6sumLbisaGisTI60J26RBLYbZtVVXZagkXwg9XVNaU1TVuW1VbV13W\
    ADu2ZqYzhw9QzgCxpV2alxdVWXYcK5u6mirxkGn2YNNuGLixbEomGmknqpVPolJIa/EoM7GESqPUwOkmb062ziY9kxpjYjYxmSHKJJpiADotpXXO\
    VOCluXZZBoMR8WF07Qc84TVveRAM7DYJxz7WeqnssIMtUQncTJmUGMBjj9fraev8odLc3k4PG5mZdv9HDxDQa+eiO+exYqE4YRLI1KbTXB3bbygN\
    Q+mLTETo4PJhTBI1nshlZuKRRgZLZDDCgbgDUYr4/4LEKtZ49KJBFrA0EwueMzLSBa9I5TVSRqOcMO6TphYuWk2VBsz10tpnVMAb28J6T+RIItHd\
    M3AkOYvqDaobaDUkIxR+aEeSTbbLR2OUS4kT3vY5tQ1rKuqc5MEUOddkHo732vOinUq2x3pQtNAOA54CyT0odsIzYJAeFC46n9oMwLpn4qogjegy\
    clXYQ53Sei4BvoT0xM8cVBGzYq9J+2Ad59je0bI/Sfizi+lSCfGe2MdJ+ug7WQjTAe8WrNjKxG5OyMhy1Hc2N+1pam7VJl6VeHWNSdciq1yeGpUw\
    ybqYPo7Zcn0q1ymkutGkm+hmyFIiIG0r3HQr3WbAkm1Eou0DQ3p7BGRT0J0m3QWPfGnZV2cHRphSnImpynTlu3+VVDk08dbalU0nT56UrvtDWB7S\
    1Nba4t3RKeOjTYAtWwHAyhJjWRj0YEqpt0EPpwLQgOs/ADSs2A4SRMNND9F9+HPIBJRQFEhGStdyJ+IAFkp/9NASL3Jta2UlordV5fgMMnt28EAb\
    D6kwgEcyAdp4APWOBAN0KAOgnGLldWX58GfiL6i9+DN0/8OmIBHfX7Tcn/DEskJT9uyDDRHRQq+b9Aa9GY8Kl3NS/0+anKWz2pKo6NrHzQmrM0LO\
    75r0Nfr64IMOfJO+bSDQXgIz0e/Qd3kuWaZXrDSydACwNASu8Pcxj38ACMfKQaDsbFmxFpP8R9LJC0vnJyb9FGvRJc3Fu9ug/1BiUVAGVji9vBDs\
    XfiM24l+yyneXKnW7a9N+g2IN8vkxk+/TgGmnWkssywdyyxLxjLDr0ey1UYMuHY0goIC17YQFCBMzJKQxg4ZiAmpq7QH7mn+NyTOVtEhypOo2mHy\
    VrOIb3pjPxU3BsLEuc3podNkCLMwLTxGpYoZW6rhuFYb3Epgk53B+UXKOFPWc7ks6wS3G3V9vp/KWHJYXlPiWek/Sqt6aW0frc+mTSWejdlRN2d7\
    NluXW+FQfI70yT8nKsW26ORNAX3VS81HqDVMHaUOzr5bX+fkO4scL51XlPPSeb20H7KcotwwXWG0hOlqfiH/huk6BFC7Du77pXh9Q5hu4ZbfYXkj\
    824c34ViivQ7J/o1olmF6VNL9e+ycfmjLz1jnOfA5QsdY42HKH+84xHKK+TrlkdpSD9NaPQcZKnjibEe56M0rZ8e4K5+qNHzSA89NjZMj3ueDNPT\
    HidfhemzPfT8CV8hi/2OluaMdzxIeUU5vdR7iJz4fak018eZFgKQ4CiLBXM9G8P0iitMr7mvcN1liyechc4DJ8/lt1v57Qj6Ar/nmp5z7V0HT66R\
    grlcz0r7zfV89w7feb7MMka+buLrIqOXvtFD3ztsD3wxN/0kBRRqA0zlyDVDuu7/cKVBLR+AtWjhG+k6jvBj8bNvjGb1h0pPN+42nlo/Dmgvbvof\
    C++d+epsOwRZkSM7TD/jFm3yhelXzynGmOAEYE9GlmUi8BfWoM6gRHs4mmpq/xafq08Nckd/ulZ9GsvtDp/zru8w1xP/pibndjW1Gsfqni5Z3TQU\
    bjI+16GOBTC3aUwMYun/JYnSZEjkpyK74qwqovhZrQ7U/loFQgHiFQIde6SkxxPbqmfTaCQpsuK8j42J297QGQxKvmEMjQbdPEE6W+HKKx3ncTVZ\
    xhGLwHpnYLutgb7zWkOrOjpXdLJiqFM1YLNLIXoPgWu9E44eMPfMKGQDPOpbu3aljbabeciVbBuWOx1FkmeHEUtkKYAQYos/NHNjg606+OxR4tzh\
    UVCrOKeG62AQpINBYJ0roNXhEttDCeacvrEeTw+NsDRTPD90ilkanmMy77ij+OwZw4fEuGM03jf2GE2ENmkSXGmnHKOZ1rd+CRc5XJ5/Cr7R8Dn4\
    vc/StyjIGCQYrzMfzjvAeInE2kenAd0mIWZE1fnn3fIdPqvwrzjtisecilv1jXLVZzAXk638wrM2VLCAqpwlVxuqK+q21a5aVV/RkMwplqfryA3r\
    V5Y1VMR/gbfDmDbXb8tqVm4rr6vAZUPt+spy2SU8rVZXNGwrq6pSD5HHqkopKyvkd/rTFXW16zjbyDtetMPx3YAXY7i8qBd1G2oaKllSV1mzqhav\
    x7HsBq8hw4tUcoL1tLIm6ulEnRXqlqBlfu6M9Rsatq3bGFU8b01D8E3MQ94U81dWVFVwQ2Kes7BgOExQV1fWN3DWqsp4wUt5JHKpq93QUIGqs6Qx\
    0metsU0sr9ogP6/UTTyfyf+BPV6/YUV9eV3l+obK2prVnO96JGXK22u1cECCqIp+gTnOTZXrK7ZtqqtskI7S1dwRURV+h+db7DBWcZtYSlpbva2G\
    JaXKrRopv6QHTnfotvqGsoZ6vPiKbtW6jfJTbrD8cH1ZeQVef49fV5xdvqasZrU9HdaUWY3OvlHPo8gbZLwBOWffxJ9ycQ11tVVV/I4HohwTAJ2G\
    179hpi/qtZwHFQ1l3IGR7H/P+39cmvrGmnJZSMU2JEWqPzCfWlPbULmq0Z5+tVW8KmSlVyLFnzhFVD5l69dX2WkrZYq/8Vwp29Cwxhq3DfWylnl9\
    1nM9tNbz49ZzPcGs5/08peVz2ZvWU2behkXnUlZehccnrMc6E/34ZZ7MkTz0w8/xpttQvh7eCysqssGlJYeY2WCy0Ksu4WkXL6O09/hprFKJ5VGK\
    4niUohgexeT7IVH3Q/l+WNR9Pt8Pj7r38H1B1P0Ivi+Muh/J96Oi7oF5VhR1P4bvxkbdj+P78VH3E/h+YtS9l+8nRd1P5vspUfdT+X5a1P10vp8R\
    dV/M9zOj7n1874+6D/B9SdT9LL6fHXU/h+/nRt3P4/vTou7n8/2CqPuFfL8o6n4x358edV/K90ui7pfy/bKo+zP4/syo++V8XxZ1v4Lvy6PuV/J9\
    RdT9Kr5fHXW/hu8ro+7X8v26qPsqvq+Ouq/h+9qo+/WSJ+VpKDGSYwFHGizAkY20Sb++Tb++SELZEXVLkgJ6ZEJwIgrq3x36d5f+bdW/5+vfd/Tv\
    l/Tv99Rv9m/07+/17x/079/wm/20Q6mXz1Z2J/+G+DKOPLh98UX3jeen+BdIRR7EWDTFkQhDJYmQoTVUUgbBckLP2JYsTjHkstwykW5D+wXtHfva\
    Y1wJBgQdM9O7ydu2WwjSpSFn4CkV2VNAG4J2dGvkbBhHDcl1xnZz5zd/9hOWQiM4hwRvTFNqXP/eLvs3XVWTahjrKlax5nDNtk1llQ0aYiSe8rIc\
    WiD8kx2XDtPj9Ay1LvFjBqbMaJM9ygzgOYNBBokxatu9py0oI85qM/+oLzd2tLZodJDcNm13lzFEQQzkysQ0gAVRR9VHCIIQdeIxRzkihqPMGBEh\
    wma6KU+zmUPV1WSp1cPVVChvCqLdGAfjJRa3/Gam9ZyEoaDf5G2mJGKJvSJtvyWO6byiNcpYezbNNWjOQFXYPMCbGdp+W1BFhnbbUXkndFxekHwc\
    4qYlqmbpXvMsZ6t1Ct08cZhXC1083llNB77e3dpuOau5eFspl0rKdM7oK6GnHLQz+nxAkMhA1kocf0puM+iAdcimKmPjWwMAbImdAIFVkrEPDijF\
    zHxwBoJnbEig/pOIJIk8dSKWDEvTeC2kmiq8nGo+xOcJNkAgvFg4KMphpjL9Ykut17B9XzA9zjOpCapeJ+ddFtrf3sz7eQpsh+Q7XuY9FBXytqX4\
    lA+LzEtEM3do9XRua2hlR3swgplxvgnr05g4uYlVjnnUTkz2dGRMIpl0IUJ1Dp4iwnLjBd+NWDYfGv/+ovT0VIK4uZfQZTJCWEZxcyXYy//tuLkX\
    59NezJarTWqmlmEGXZVPLcxF4tn1wDls42cfz8cpHxcaKteil2/NPDbubWldBWztXU4CPHMgJQod7nYI3w+Nuoexv9LWeaS5vwqFq7DMR8rAO0os\
    OS1e5mlfToQObxLEn1MsRd40ZlCzpN0dyOhimdGt2pgZQXAn+n3HmUdlTfQsGD7OL3VIoWcfLYQh6ZAR5PT2UinrQLyLcoocI3OO0PIwrdokdSoq\
    4VqYzVfDTnQ2M5vLmJlTv2dpDs1LjveBsDZ/ueMkt1EZijc4+IE0FN+IpsPIPEt3w2ZZx7FaNTnM5z8OLEMubEovbdM2lBhp3SuztV6oMPA6uVlW\
    GzxAebAGbY3ENaqXPGN2nrGcC+WPeUroj5doK/wxsi38ZxI3aHcW90aI5b0RzU8hixX26ZyYVTjb4Dv+cL/WoV7JNfgYXUPXyqvr6Aa6kW7S8WPb\
    +bObc510C32CbqaiWK7lk3+Y8lq3g7lWB8ngSBkCOCRUG2WKDyK5mCjqp4J1+VEwEIPBColHGbGc02Nd9WPQN/hVRc2G6qkby6o2wBbTt2UQpSWD\
    /MvBWvdotGKbY0gc4EJaSI6UKiEnGbgpgqaIb6SyaJzJY8M3LpeKJeTCjVtT9W6lRpqq1UjZCIabKw3JQoiiPnPLIFBWZpLfQJCeBIYLkn53SWOg\
    5o49++MOKH18VCZ4JNVqEcu2ZafiRhpVxWyYQs6CVinGIVV5C6emYzCpEusZ7ddLM64JGM04wcKi9HYmEV+w5ZasMne5klUS/xr616l/XfrXjd/8\
    MVo/5eD3yiFrmBT8OOSmuhMOQp787B4a/jwVyptRDnkzWt6MyZE3Y+XN+Fx5M0HeeA15M8n5It9lH6HC+kbHERpd38gb69j6xtwjNKG+0ThCk+qf\
    t/bwLG2wMUyqrtQRYPj843pomhUgcDpv8CrBZO2nNfIITWlcl+17qXEpSqrOZm1YccAKQDiLd02VfqTWhbk9wtdLc14mYZkvnKaljQtsqctCWrw8\
    bv/K+/LDj7+aR4R/09LvX3H71rPppC7yo2RSF6N+Q3l5RX19Mj0XWqgUYyzj37aqdkPNStkzvMajdSfblPIEaSrOZrm5VkoZHWruDG471Dp4bd2U\
    RC1ua+eLUoC3a726DLrm2sfkTjmca5Vkyd7hTsFwSe+ZLpaDTzAglMwcVmqi1HRH4IIETUKwtsmCtmQOETXoCmMbmopypkUM3GdItTuuZsIiQG7K\
    flvoUiKFLriaDelOIa54IxtJo/4biFZOSCt4PfCOlHWJDCq9RIaiTm6Lu5SWnSok+YeFCNCo8DLCXhRsmmK5Bpqhu1pD9d3NzUEgRuS3hrSvxaqm\
    1jbe0TGF1pgs6x8aOfjxbB3iVw+NJwG0XV9CmwQpdkiAlF5HDQbwTzMxP96ASNYZmR/XIqj1aPCV6ZDSgRHV2bEn2Akr34wtEplJN1nDUeME/rtw\
    o8Amk7YD1jQntKettStJ4KotiTommNxUFhnvNFmh0XoKqEUwubwA3dCWPJo2s59iGRJa7PIpR6ZrUTxzTZR5ijsqBrZbSndCm6RNTMLabEbyS0y6\
    lC6DzDnYvhNJleF1LV1hMt39sYxgwTg184nXoCoOfrTboOtY5rQl0TbtwLIDblMqk1gB4+0KKse6vxlL+5Z0hrkSnFQGQDNgNJoBuhcPL09DXpC7\
    Ud5dMqiDE8G0x3YGMb7BFq8ymJaGIt5inEFedPqnMW4H0tpI38M9ObPUi765DxP1/jhwUpt03pJ4uj+IwBFco4eZru4M7ugO6Qo1265Z0qp7aGvI\
    GwWTha3icUS9HhrDHzhh3Z3f0hFE5MQur5abS0PuYS2tLdZD3s5aBvDzFr1n66Zdg9ZND9f2SMOlThq/iiMfrjny4ZIfxy8fJ9IJVOgoW2Mk0+qU\
    OQ3zMTU3NlAChrmHvBYdx2elTjiPqwcSajqz8lPAtE/3Mfte7Cs5Rj5fkeMYBXxFOcdolm9k7jGaY5F5LG3X308il+JLQVT6sjzzPQt7aXH2C04X\
    F3dYK0lVjIEx0tHRGQlc7fBFJV5uWT+pMANjZAA0RRLCO3U6t+PxqBjDK5U7pcmXFfYH0RGJiw8OTI2qrrJTl+jsR6vsVz/GvSWv1j5GObZCVX8K\
    cy/eSu3udchPh/VTLUIAzTqCSD6brCZsZjmBStitY08gzPNWz7lhOi8S6/m0opzx86oD/dTS6O+lHT10vmd3mDrCFAoDHmB4APGpHeeF6fIwXXXY\
    iur8jjhs12sUZSP8WK4UZNRKJIJrWbeLZn2crtdVKNedMoGrcIOKbTyrl246RE7Prdz7hzepH5kGU+k2nXkeZQ9fadDpLKrAozvsxl+sG7+ZM7zz\
    AMKvtTR6PsnVR6+H6W7PQW4FX/s85+aE6d7seapRhzn5AweoUPf241z+Q4cox/PIYfXkMTz5DJ48GWnhUMqdXViGxg2VfwU9rbkAQEw8E88FfPDY\
    mzs+z/Me/1JElFCo2HE8wGUpI0qoT5JGLy6rWl1bV9mwpjoJpR3LFDihwHau2d3UXL+mbC44bEnaSG1RNj+1MrlodnPn/j1dHawXao7WQGaKXR2n\
    thueMWJ/lF5yBCjcwgjFO0oKH7BfjTXAnuTHV1RHVMqTjo5oc3MwFc0S00Yt6mCO10Dk5IkxCUJ7gs2zuaqdwS5AmfCdiwd5mkFTMyPMpsOzMyPC\
    LJFERPuFSYlI5n5hbt6TZqMH58DT0yLy4u2Ji2iejmjswAhHBEb2QHGD5Xh+RChwsfKQc04tlwwtsyUPMtA82sUkyhkGGJC0fpRnIvZ3WrC602kF\
    Oro84i4blwSUZAXWqrXY8mxXzsQWyGtp3UegW6lO5WNWK1HhV9NZJvMY9VEyvNExsGXlHUyRKTU1ZucGE3ZHIAw7oCRenhTQM9qbFBGI44Hdbdpp\
    JjWaOLZOiYCvAp8xBLrHxAQ8hlpqEHO1NAGfNOuYUqdMylfZPEd637ciFYp5NwLmdqxqbUfA3FwQx1tWML8c7wgqu3xFUyi4cL52BAVya0U7yNlO\
    ELHRQ6PSTdVvuay9dBEL5S002ARpTJbWX8xUaFDeNth1HxlxzYw9POKJS52PTVxmJ1Tv5Eqxf57WZQhJTmZJURuO73yJ5bRQC+l8TP0VgPob6fM4\
    e2n0MaYWjkJQ6G0MHKHJYSr2OHtoVpjmKgrQy8I4BIFapA39PNKezSHVRFv76fRG/1Fa0kNl1QHPSs5oZB+tYi1GP1U1emrg8CSolxp66ewe2sop\
    t4Vpe5h21KDIElVcmM4vdQQ87b3UAQenbpVBwCKwLtFEwF4euUvjYR7Ovr3k1fOZRMY/b3IioKEtFEsBiBGSAkiBKZAioNQEdVRBfxoKtc0+e8Gc\
    0xs6u0Nd1U3tTdLPzqjdVLNtfe3KDAmEPN6o5s5bNGsO/38uoBj2tcv4Hd6q2ILq66sUvoAVHYYnawfzPJ1Q3/JkGWJxZvp+YMyk6JMgs/hJNh2S\
    eLnHUR2jToXqGAMVylhFdbhpPE00YGqfoUmUjKjyUQWEmQK5Xr500hkT2/XR4+tWskAZ2dGwFdxnFm+pSv6NTQAlHUstTeTN1c3cymwD0F0JaJI5\
    Ms7jgEAfp5kQmvMU6IoqNJQYv35myoqiHotgVDZkoP1M6YC5H9+MUwiRg7B0zHecmVApVQZDqJRBV3iRueuqz9rWUFW/rbzMSavkKbuG1hqwcYo3\
    HVsHi6WPLvaKjLXEihIntjnEfnHb4sPRAzqKpx/EkVpqGEszz0pBMw/MYgmKYXliI2JFajJy04D5x5PbGtSUIx5HfsqlGqxjirpDwY7U2eZG+Tst\
    9Hx7uCcXp53ZEkUie+26+kikpZEDKN56ThpE1wSh00xKHQz4hImunVEYLghPFAPRsoNqUKwMPQmE3LYOeMKPSQyysqVcSyBzzp7Fm3qEVpgWW3gz\
    C2dnl/Of1h2tQG9YZRm+bKBQ4oBt8dVPkoPEqeg2+axjomLETrl3dgWj0oUitFM8QExiEjKPCZBLDNAgIxK918JNZysoRmkcOzJmjVXq55zPFfQx\
    g67kI23gW5OuoqshX0wgbbdp42stG5aknWAgVlNy+vkG1nU0N7npOjWkLPi8BTY0jlDrxUFLLHsd3WbS7XRHplgN+IJlm5+EYDM9abkdws0DdJCZ\
    COb5ompe0d6FxbAgKa+etM3SjuwKutek++TOvqspVMO9aAB/dUbqT+2z1IlYTRK+AlG0gDMRxOngpvvRU4/S4wY9Fo2u1B6F53EIJ6+FAvAEPWXQ\
    kzHmkHYMXZOlMc/whtrU0lLfvWcP7NKgwhldnDTg7mdZFcZbondvsFPVmKvqbQ8GW0LeJu/6impveZm3OdIcb2u7F8PxHAbwyGB5BCcd5ekBeXKY\
    eg2AXiSy6TSpDyMdFZzBSf08hdavqzzbTS/SCYNe0gKGxJtl1Ep/WbLkaXftBF8vQVGfw/b9aiRCw8CdDXvvi/SaSa8jFhP23obYw31iceqj3IBL\
    XiJQrVOAynLTO/RlA455A8GuvkJftcCubJvFKK52QBgS+hp9wwDsRkJzYJO+iTFCfqBj7Tgtgr5t0lv0HUELk8WoSWJKaTehhL5n0vcBvpHLXHMT\
    IoMmM9h+h35k0o+xvxhckfUSVuN0FSnpZ0xBsGCKp6zKOEJBpKxQ5eZEAGS/0DtegvPTTT+nX5n0a6zQoVJZZQdEddNv6fcG/U7HX4n52E4UNev/\
    gABIEoi/qTsUjAIii1u2efRn+l+D/jIg4gT9Fb2GiBMuJtf+btI/EM8om9XCtpCGp9h6bqh1HjnpPd7B7FBxpd4YtVH0uu/Y4UV7et30AZ00EPeo\
    IEGGJtN1I6RSih+1tXNNRZYpsuVgKrRxPpqadwWbL1BRLeRKwA5VqgmjuI0UXFv0PpwQVEgY1i4sX2xoD/HWJ4VGtXtw9EVbpjsFPJXQONlgbMNQ\
    GzV5sQeGgp28DbpFLnSAqpr18pFdTQ+PDqRVcK2oDIW65QqfYa3wNJU3xDBLqZcyYbxFE2IsfVh86Tk2vrRD40tHHO4tYBiYnKrfiLs9nCxdGhgm\
    S6q3HNI+cjRfXaBhL+ezrKLI1wsr08k+x4s0tTHbV99L06GwQuTuAxISxneI3KxVmSdfLFSoL4ulFWrWSZZ2KbjmEo3jnGvfq9/TucJLWGgVX4Up\
    pJynRilY5mWeck9FH62GuWpJDyxP8b8bwQUO+NRGWfbU9tJZVX7hE2HaxPXdYgF8wsAp7iuxUYPPfM2zrZeaqhAYqJ92NHIP7Cp1+AVn0erZrWUk\
    XX0w4y7NPUTFRbl9gP96ma4pzWH1zHWNnut76EYu7KYwfYKVNoCLuRuJWOF68OTX8eIgwF3ub/Q82EMPnyhyvE71yPORQ7SuGndOeRc4URN4g5wl\
    1YdoSKDkMXIGSsL0mcCJanwqy3mWy2E9z2HP8/wnEKZj/MMFIlPP8V56oRpKrVf4xecB6DuC2rUo53r+PxwX7+f/v6l/79dDdha5T9IsMgwgK243\
    6An536PcMVcQTT0J4Vf8K6rii/fIzTqjJ1yuk5xRlkqC0Q0DDeUtejuqt9+UY1SkwR6G+BCz/YthejdM37JwXfiUGfDBSxpT4pKAxx2m79ozz+Cf\
    hTUlfjT2h9xxP3mZfl4q47z/8hCVS9xj+s0rdP8BOo1TTmaJ2J9g48xKsL/JXvwX92LA6kUk/rfqxjC9X5RzQn0iRBaCxUNvN418PHV/q7trJuXk\
    l/McPgmgWDmd35FtP93gs4Pvfvs+LeW/70EoKBwiR+qNpS5RigLz+kVuY4Fw9gj3CSVtE3l2oiFS2sjPNJaFMMUQ/cr2js1+UQzVcjqRr+R0Yjhr\
    hAri5XSLfrX1nRf4Cv+mp5DTWSHZ4/R1hpTWpQ3knhyk5r8ZWTRXDHAhHQDXsenX+zacw7se/k0a0P6ujo620Oyy5ra67rZ4c8VvyqaPTfFBUlPF\
    lRWryjZUNWSupjRsmUhu+Yb6htpqJ3xpc8v5iOrYDYhBHZtYRpPv7oTgwmiSfORHJW1sDa0Mtu9XyD0uVUYlPErz44MCM9ka9yidALMmI0VqYi56\
    c3zxkHzuPfUME9Z1cyYNivEjHQ9bqgkRfa0Xp62FOTQUtgJTB6jj6kFYTqHp+HQGMCITt1hlKA0d87Vokg9qbehYCHtWo4VHqgzram4GVoExM5aJ\
    Q+Z1s/ljN6tCFxjQhhYmqgYzAwth4+gKcZ5twS6wLlOSq6rsuYds7djzkhlGh/JCKB4QXRqMxTJtnGiZR/qLkxpSzRw4Eddmnnppyl45Q4HTRiko\
    ZYAbfAhg2vFSpemUi7A1yByRpdFMbvSptJqnBLu4mqoBWisBplkUG8qj9VRn0FkJonDXU0NmIqSNdLZ0t0woQlLCzBQiJCdt5VnH9ezk1jshj3Sr\
    DQn+Wqiw5bk4ODRHJw11QurIW/UwtwrX3gppdA5y4XIu4La1BJtbFQYub4M5PG879rmpgy40aE9CKX0n5IBpeEwnFaJPJZJsSPFW6KH9Ori6JQlK\
    ZiV75mBmXYKNBGo8y4Qxt0kyHiyvKR6w0SXypMbJ0b1bwhWvV5aN10IV0tFZ0dS8i7eh4pQfYQvL7epYKw0dF6b294yuQ+zxtSH9h+lWWxJDWgsY\
    1+jq0HK9gXoH6b2XHEX6Fhqfx1KsOw1IIuN1EBIw90OaGqDjJXjuJRFtkBOCSSPULVNgPUih4v2DRmCWULqJrVMXxXfE0kyg5M5YIuPGO9TRnn0B\
    TJ+SmGQfSmV53EFPmPQkWmQZLrjpcXoam/czyQ2KWQwpvEjIgsUj9PyHsEJ4XAHqPhYjKgbcYNPuYFlIzvtUE05p6o6bzLM8lseUMO8eL8YLWjCu\
    F8Y4RAcGLMnk6z5htDN6lV4zAL+bkeuulDX+33bd/VySHXljPn0BI/RFk07Qy5zwbRkuOHlv50McGuci9m7mTr1fT+vUazsLR2Hzjo4z/xgtzT+s\
    +zwWrwyRDEg+CED5GytyydchvfJlSC/r+SgpihktQ3QN1whWYyWuqbJpncFiiHEwGtEwh/00pZHFINNgPlzokPbDOccoYCElKVevsdJ6xJCs4gjp\
    iOb0eeawoMbRS4t7aGm0ybBV7HJ8JYLKMY6e1EC8VT4gv64KU1UfzKhqDtH1JX2Ac3iZVlcHPFui3pXmHKKmohzrLYtOUHLAcw6n8eSFaVuRw9OM\
    6xZ1vSMMfN+dfHW+9dTTFqZ2K+4Wv+hSSbjGfdQNTjxHil8OnrynRF90+5UZ66X89wnKhZzCYdBqg1ez9DVGlK5c9UD+3Wg9rox9rF/ys/Ws2eb/\
    DOqQ/61HKKNESY2BSVnI5Ulcmiu2VjxzWqO6/jI5YNO0C3SR3fXcs/7jdDm8ta/KIr81atfRx+1Pr5ej5uPJArikL+hPq3NepI7GbE9efaPD46xv\
    LM19aWFO9kLHIbqqKLfQMa9Gpys1/GroXJBnufTQiVJnkfMoTSyRg5FfZBQ5e+gGPQIu3fFf76dbOItPIK3nHB6O27L5rdOzpcjQ14bU+BwkM1Dk\
    VB9f4xCFjsKch05epj+uKfEc8KnkJZ6VAX3VS/dEBrWWck7SZPR2h+zV9dIA+wF0ahFiD+mnQIPAc7uLWWS1NMFX6GKmMez+e0h2/bVaJrVG16vK\
    72mGd7iqkN+zA0bX1k0X3wSsG5hj+w6Q0/MwbKrb9ONI9f2QhJ6hJZ634/d2rpOWlclH2eqRIQP88AGll69P4xpP6KfHYfw+sZc+00NPeZ5lIRWq\
    JmVVRy25WQ/16u/q9CxaxrOnjyVjfXIQ56ABftmIfgjBvKg23/selKbiAb9s0kt4FbHnv1QZ5S/Jd2Nb1vlHie/kkpUja3k8vAIcZSm4y2ZR3jsy\
    OpayIfsqVE/x7vA/zV79td+MI8K/FLKZ+v3tzXFGZIdTymbwQTLZjFlXUbZymw3bk9iXlPPOAwRpwxqklviXXgl81K4YnPEJyQ3LRoQ5X9b1dIZg\
    EsH0VsR0GUri2eubunYBsyskbaxhabhdAi8mlrVES3JOy4jKVjCOm5q6mndJMQxYqLYm6fU3JeEHK/X7DaizwvjauRPJB8qVBmm5tqY4ZT8l6phE\
    z+IlL0WW5MXAqCRm2ifSeG1Xlk/D3by3zjBoenJZhzQpc0p5hbRki+U70HgtihlJo7QoJo9M7XOqfVPnQmTDHC0gshRmaL2btQ2LDFqYZKradkkS\
    z8rVpBSuoD6mpkEukrMjLw7cKkowIMGtMhEMWJBXCQUDEucqtW3J6gRcuBP2X3AlXKWcQ6sjnpAZO5oZOJYmppnfbhaTnIX5UCdoZSZzLZ0rB3q0\
    QZuJQSyQTIKAfrOswFKLCww6x+rcmEkNfWpHC+L0DkJc0sSjsWVW6TkW/NSo4oTLpRIbbtCkHVgnplSAMnHb2drMVDIXPCd1FHXWSQebWtZ3IISL\
    ApRCr9hmXNE2PxYK0wBsNek+amGrVVYi7U74hBZRt4aDhxBkH7wPmZhoSMq9YSNfknaXSxKR3ooClA7NTcYDMgYB5LbTjgo00gppD1/WVa0XBVtW\
    BtsQ0icxbtfajyzCvVDRh66TUIM7eNfYlVTEer0JfBo+0KQsgidnV3co4tyUaPeNFrZjB5P2Xt1YxG3B4B7p0GpWVzTUVZbXb1tfW9eANLebdAcc\
    oJ17mzpb0VisfmnftTkiJzHo7uhQQTA9UQYXtqnJAbrHgDAlURyve+k+CGEhKK6EdWtCsQPPtE8R7/8P0sMGjLMmNXfsnh3qbpcF7urq2qPsAWav\
    4UtlB2DSI3BXzVWGJRJAMXkNoZVKmyOv1Me5prN3q0UH2LjPmMydPMml7JL8JdZ8yowUGwrRx4MQszyDsEVDVA3LLSJkayI5XAZ5piw4Yuf6oIp6\
    NMFC43PxKD9v0lE6ltr8RJqAJbcl7OMFWd7UDgMNWaxX95K3o90LTaK0I+vHVvFCMskSUrwkRQWnLFJyQhahjdY+j6xei8shqZAuIpQK0xsmU7pf\
    yMR+8W2oh7+YxL6GvoS2WvY1BqDWE9mOSRFHBv7jUr4xMpIOElLeOisAJGHQNxMbGfL0CnE/ymW6vgmBCPmoTjFPKnTAwnhPBDd9j35g0PeZ9Mrg\
    a5N+iMBKsMCxlLoq+FVI2Tcny0Kl4VH8CW9Fcsq2d5VAAuWk/2HNGmbw7D1tTa3tS7w6ht4yuHjMh2HXL6Xp14TUWZv0K/o1z/NQsCtzR1A7LhY6\
    4ffa9qsA3TqgcXwqSqyT79GfTfqLXGTSEhQHbFdwjyQA0x57UlH4d4l5Akronyb9L/1LkhPpyXzIZ//NUraGXUFvWXmVF3CTcLSXyAzeph1MA3pB\
    bn9g0n/opDZhAwvGLYqZ4godyi2EyDZElmWkGHllCgeWCGz5QO24Ra5wSuuu4TEHZBcfgaZwCbeyEdVPsAPEne54vMQQrB0vStTKBvxFIUNNMUxS\
    G7ua2roMMdw6eKLziSwZURBT8woFujK9OCOFjiFGDghYm6DP3aJQjOaNTRRFYIEzYX7w3VhTjBPjY2TemQ3zZhd/PdEUXvglOzWuBKsUl4jJppgi\
    pmIHbWmRyuSkCunNbjFdFBtiRhI2RgPEmGImRjrKxNcQ/oRacJZXMXdWIybiz2xTzEHlcvhICIbyxDwx2RCnDRTPL6G7nII5qZkVvE73exXTLKMF\
    wvJPMtwwZMaNcu+cxXlRAzI83RSlAoxpSAdpHRszsOrpbH1+eZj7X2aKM8SZUp8J5fWy1ARqQk3deh4DZSKYJ8oQMjs2+GlMmaZYKSqk821bF7zY\
    Ti9OnWPyyvMhLVabYo08pDu6uzyULdaaYp2oitI1zi9OeHCnUThyK2pMUSvWD1LhuCQTSjOJxQXz8aIeS6Yhlb2EW2wUZxtiUyI/JtEIg5ZkUQE1\
    Snv2r9ziXHGeIbbF8DJVHdAovymasA2tTRhcaYloZnZRtMSHsbI1GyATWCO5Vew0xS7RqryPIBhSrJ/Nl8f2jlOw7tsxqz24D59yK9oF2CyNjlLf\
    ur1NEhvFKYBsY/IzxIWWq6z9opbpploV6VmERLchuqIDpsokqCdv4HvFvogqszHFcMa6QG+pSlZgskruH1DJ8o49+9U3LnGJuMwQl/Kci01iQxDY\
    SU1xuQAMbllDbXVl+bbq2o28uCZXpftsCfrhY6a4SsCjRtk1N2a8T8e3NirfJEN8LSSPihKWfevlbRY+EbYKEjZ9N+BQ/2vk4bxkiEnY524xxa0Q\
    XTgtZPREWklxu7jTEHdkppUUd4lP/h/XSorb8mkCuvqAKT5Ofx1miE/zg3z6Np7db9K36Nuc6D5+kE+I4CkeMcWN4iZO93C+uCmpRlM8PiyH3soH\
    ZR9n+f10xopK8ewpKCqdaYOIWv7qHg1+BNtw9ZsvDUw9GoVyhQY/ypKINdbz0VLTVMS5KoXAgxoEqUsqKvtpIitQJsFqvJemSmtxoBsFAG5Ucozm\
    +D3zwjS/Dw6t0BcugkZvOZROq2C661mTE6a1pbkwvu2nmkZ/UW72PETjfMnRMq+H1vdRvdYCboIO6jVlcb5FhYs8iTg5UqmywKCt/B9XqwyKVCed\
    S9t0bUdqtYrb5zkPZWXPs1Qo26lZpznIH+JkaOIWtfTTTqhfJvcBAyHf20u7eyhUrZ6gEaxTm1jk0I2oqQn4So7TXiKX+wjtD9MVm/BOVvYHfs7u\
    6l76OPQtXPRNh07+ya7+DGAMFWtLYq77TlX3sdAcZkceov93yJiUqOftrPXLlhBBnKPn1jDdVuWXYEGO5/rpU4A7+nQP3Z/dSw+wpvax43SI+DB6\
    alMgTJ89RDPQhsBROtJP4UZPbw8d529f9LzCfzjBq2F6PUxvPQfMW5rHHftl/ftV/fs1XfEhlP0+eQxatd2gb0zhqcHLhSv5HW3B/WVZ0ekay2gM\
    66S+6/mx56dh+plvOL05gn4Tpt/xwz9ZCiTe63TjmnXjSrmaf6sOvE6nITLfPw6RP6bi73HF+fn7YcFte1HVulfkOMJiyHNSTzWUact8/evRlWbl\
    0Vlc3RmcgGVoUjkPnc8IqUsNaISFr+qpXNUvCiX6FP+b0yNGVQdQo7AYc5CcmNd/8weOigl9YlIWEKRHVPuEfBYW09Rs7Re+xh4RiJ0yU6OmjL/k\
    qChR3wf4clafmCuNzvW8+XbAr57wz3wBkO5AgVjQJxYhfZ9YLMh3XCxlHbFYnkWya8SqRu6RTcdFJZ5W81Oups9/WMbVOY21EdN1P5RR7gdUbBAf\
    vYUneSiVSnIJ/xHT80/y2lfzkV/PU/PRe5Km6vkoH0K3B/BrqwfPkkPHengJnLsfPejvEXXVgexesWGE2LK7V5zTJ7Znkw+D1yOCvj6xAyP3aoE4\
    X41fn2jLokD2i2JPr+isKfE5XhQXNWYfERfX94oruYOn1/QLRB4ONxaIa3jwefa8KmdtiZq1PeK6E89JDK06luN/Wbd0JLaHDaj6VlRdtpG+PDk/\
    C1u+nnEerTnN9XGdr39OIY9jq7c1sup9gdSd9omboS1VpgpP2ws5h7KGI6at+IT8wiE+xRT43eKguEde3SseEA/Kq4fEo+IxeXVIfEY8IZ7URvxP\
    iWfEZ+MVpb887QrvpImsJJ2YXFG6grUOrLmLU5Ten1xRqj9IpigdWl++pmLlhiodDTJzW/aC2A+3nc3/Y7ZwTVnVKvVE2raPBnRAfWP9toa6spr6\
    bZG3TGoydRtMrw7N0Aw9j1lEzY+GlHl7XguLYaqCXV1SFDOU36+MedCs2JeWho49LJg8dT1o5vpio8ny3YzC+h2kPitGSzrR5CnrtbSkk5NpSSfR\
    RMiQptk6zBkwNh8qYw9F8e2wrpTW68UqfUAaouNqlrTfxtUck5dcLhQOEmWLyx7KjbI4waqmnTLMT3K58CJmhnTHd3rbmnZ6u1WADMho58OkfCz2\
    zmQCYQvlKqV8QkFcRcknkopr5wPlqhwIF6dssjifVpm0GgXa0uE8qqR1Bq1NoK+VStJUGkd0bK1J62EGbrRAyaRhfNc6aT1eWmpLp+z17naJb7Y2\
    sWHm2RJ/R+bB4ne1NKL7W9Bmk3ezsySqSVN7SHmaNLU5aYu0/vbGPE2ShbQJ19Mgan05JQoFVqC3TT2JfDZQebojteZc6jMH6J+hobP0lRGgrcQs\
    vIK99TqlObnVEi+GXCqyWRgzPNI+/RjTvQvYoR6cetKM/KIo8crczEy5V7TaYhI3Beliky5BmJcRWrZivVzd2YF4awtSG10nynXmlhUGVJuJgmZf\
    RhMxGz+m8SMysRS4lj4u0XMTWgpcD4yI1JYCN2UQ6fyWjOIiu5ni+AQ2hNu0Mtkpjb2bo3sMaSx4iY86+nbQBqPI2RHsghhswyn4t2WC3n0v8fl9\
    X3rMfJMegOl4BhDGErY3r2PHDtZsNCg9raBHTXoMKsvc3cHd2yGAXJXc+HZwvixRmk8eGz4FEkepSFOabfwPC41rbYVorOVFHh2mIwY9N9Ds/3kg\
    VDjhvpLMuCePSdCPScVlrNTZgLqyICa7qdIzIY96oaR8AdMeIEnrgvux67yEXedExvb+TnqFPy+Vxx1yfNWkzyNHKFskPYVj5HWcRG8MVj0pqOnU\
    +zm1bwHEolo6+xZ90YCxdnI/qHdgqW2oeRVKjCPF6k5TSfNr5bTErHnXZA7z67AcUNp/idM0iCnJp+I3I5RcVMbfNpk3/a50MWHibgAAY3LrG0yR\
    dU6AHjgtyhUjLrEqfpIRprnUTTq5AdtC+0PbnPRz6YzDteDT55fcNQGvTf/sxBbGp+iv6bcG/SaBUPoCIFAUxJ5oclywCv5g0h/pTx8l2tav6S+Q\
    QzJB4GrjUuTcREl/M+nvKAk+NZgNrIL8F9AnTi3agZPeh/MXusQJMArmh97iVgiBAZOuZUzoiWwT/tRck91NbXxW7gYdlLkfpKYFl0gVZAbKdBYZ\
    CBef8FBMVifRySo+asBelf7QFyY8u/nQN/WhLzkOcIHDTJEPnWWu2qlh6lWZyHJurZs1l4WGGDHQCIuVkqMk0PFFVoBLJzSPBQqUvcUbRYI5xVg+\
    thO8CDmhdJR2EvNZi0jlwgvPjLXJ9x2mjVizyIJDjxPKxZwudcYExXRTzMCRKT3CnYIZDA9UsJ11Hc0XhFauqGhXCe8VfpNFMN+NisXgFrPEHEPM\
    jlEZs1i7LdjEov650gZAzjf9zAnt4eneC4LBPawbRBkRCo4VhLrAgJcFqF4beL4ZJDOUh7vBTJwuNY3D5cdq71gR3NXa3uKEuGWYfMzjyBl21XTv\
    xiwtNcUSTHx4fDoFMyJiDhp9Jm9jYnnGFgQ8QqwlHK5rK03JqoJ7g23IaqXJKsJV0m64q0tqfxZnlmki/manWGOKSsSWGWyICic0ibbZm+ajVBdt\
    wySpwSSpTReDQPBOIgKoRz3q0TAYw1BW9iX0kcOyOVvr+wwdHAFejgnXTTrizCm28kCUV67cFiOmwECca4pt0t+viVfI7j1dLp6zTabYLprteECi\
    EglZIb5D7MTRoGKq7OgeNBKCJgTTk4qoRKspzofeMIN4Q06R7xQINMGt7Q5WtrjFHtEplYSJDO8uYL0Y9JvRA6pfyl2sW6sInej1VmlpvmowxEeq\
    +DdR/nhnDPTHG0QZG2Piii4rjtutB5WVU1zGK2fayqqzpjFZIK4wxZXg3221m5N1iMCEbWo5C/3Le0RiTdy14uOGuC5DTdz14ob/65q4a+L2oeRE\
    CuvXbsKCv9UUF4n9/OktiZE8U/kQsuJPZXKXKS4Wl7BC705+NkBddyBzdd09mavreP5IRsJW27kSqO0G+hdakemyKF9HKSHpVxj7fIR87tF+hsO0\
    n6FHehni+Rjp4jdUhthAhIfxLL2ewSJ7CO2/wlqqCSyen8S6jynHaGrkcjpfFvOl7xj5odUrgVphNiefe4gmAVZ6aj/Nb/Qs7KHFLItfEqayMFX0\
    0RrWUwD5usZT10P1MUk3JUna6Nkan/ScREl7aJtONF0m2p4g0XPcqtnQevCx3sCKwCb+vYKVFjfz75P0LD3Hv4JapP+d8yQnU+qNINRt/Lt0fJX9\
    ZxX+cFeynE11GotRlKZj2UTXXffT6VZtJ/ZSK1cFgUbKuD5lE913sbLI0wEXsQtjWuA4RiGlxEQNZkELOFPWwIHyWR9TadB8eIvZz7LVM77Ml1H7\
    vLoqf+Wq5CoXQDleCPZawv9m+49TNxR/+zf102X85opqfx/QRKGGWgot0zVQQ+2s6acbG4fTV3roVs/tXOk7S3N8JT4rE4llFaZ7PA/10COBHjqE\
    D5+CeurlQB8cvftgcYQsy+wse+3RK+mj47KQXnoR/fIy+qUPJrhhei22M+x8+yPdUkSOk1SilVHc+MMkI7AsLlrGPcDCBQ24nkVvypk8hfsBKurP\
    s17wC1GVY3XzE1Adq8qVOnwo63O4ecvz5R76avT9N/g+uChXPlJV76FvlTq5QX44M36Pqzsy13XXfZR7iBqKnJ7vh+mHB2ktX/1UXi2X8/Fn3Ngi\
    JzfW8wv+41cjX+oqKcJ/rl76VR/9HrBmvw7Tn0fmNskHf81WCm7ZCfWRTqjG3CjQCm4Wpr9l98NJntfO6McGcDivlbOFX65P9I1U0X5XT53TtUtf\
    kY9Vxv/w/JuH2PNBmE4eRsjf2b0i64QKw0P5IlfXhn/XG3yXBRmv3kHmaEOAH+h5Zs9An/+4YEVWWOSxDtMej5pD9HSJNRrVrkWO7IXcmQtHOnz5\
    EwJWrxfm9oihTYscIx0uX/7E2Me9whNc5LgmVxTmXhvQI4eevOueky9yel6QVSMdWHmuAjH6EOUWiDHSsmC6PTZ2fjwyBWIc/x3JiuMJRblxa1RM\
    KtEDclZkQMrgbeyDX6+IGgqP7m1rELjj5r1H01kSu/MkLY5Nzb23XoZNRu9dyXOWZ62IrDksyPxxvB7V0isQU3hgqmLejsFbMa2aNcLFYeHrFSUH\
    YDixtBFNlIMnF1yBmKda1CPmn3CtyHmRdjZmsxK5vtFRIBbVN5Y6X1poyO6fUeQszJ1XmjPJJbcOXvbi9AKxlCdDrziDO7xphezvQuOhk9+2alIg\
    ysKinDc7sVp6GXM22/2oQIFYx4UX5jrOC4tqLp3zEpxTqVFkvEH5PJ4epxzIQ9IHdXaRUSDWc4F12fO4sEVOrkP+BJ3ENdKJ4Y6qQc5DJ++b9EzU\
    aBgf0Hlyit97kjtULQjcOeD6KzYQTYEfcW7kOcsV6H3gve88y/Een4NZUHnoJXE5z3AYAZyDKuRlcw2WT8Ryz3E9kz+UH/SKTTVW+0s8txeILQCO\
    E+fAiOWoOC9/5IM0bCJaKL8NPjPRJ1vo6BUtR8WuAtGG/SVS+2GU9T55HB9gX7+R68Y6W2b/dV2K9SEzzp4ZYwPjuQI88HZezyh4Q3A/+qtpGmmu\
    CBMF88TzbxiHFIjd43pFB19ZgV9ZzqY/maA/8cixD/BwyW2AB+MZnZalxDptkU47xE7bK7pUtG43SDKdbISO1u1khTlWk6VVZ3pLp1gu4SuJ/DyH\
    L+W98wBNwS4b6BOXZ9FBGukP+EoKxMe4jfb2GFmD2XB9zxJXKw2/uJG16TeLT4jb5dUd4pPiU+JupdkXn2Yd/L1c7V46LO7LjQPJm33DJ7f+YgYR\
    /k1Ppl+XIkqpXIgPafGNRCB5A79KChdXWbOmoq6yIZk3Mk/UnE38vkK7JjvglIxrzq6wrnZDQ8W2uopVdRX1ayy/ZrycwpTs+tqqquhnLDYbsrKu\
    rLKmYuU2vJMPczkhc7gNFdWWAr4oijnqZDbvIpgssjiofVBK7VzEzQEz+NHo8bNZRcgMUHvT7qBys2Ji2hkKtklo21NX0jPTupMLBTs1IWGD6vT7\
    FPHIpwt6tnhaXUVDXeO0SyVbeKklNrjUkvdequWwa4IsJ14RbOqC6XiwU0r8Zs7yXTrLx4O4vqpRjcGlK4LtzbsQVLiBxRGXJrCouLR21ar6igZp\
    3bpyW8XGipqGS5UpBactX7dNuq9XVutPLq2vgH1FRX2Duocq3yfV/KOSDLVJfgrI4d69R/qxl6RxSY6dKNo4IDZCuze1TYMK/jvPZHp9ikSmSwSg\
    dxrN04EyxtMEXJ0ujRGcwEvLXVuLqe2mZXSmQWek87peTmWn4HWNMstN5qdGS1Q4s6asuqK+buO2spUr6/BuNTSTo9Pp+mMDibiUdn8cjR4IN6Zc\
    fQsGKpUrI9xyGjt6ppk3JDMBaaBN6PCzUxnYO+HESWiSFY/CBn6Oi7tqa3vPS+gXvp3nwKUh6YJ6KSQZLU1dTZdKx6dLWdbbfum+plau0jZqMVnJ\
    ugOKI3g6BUPJVCouHmmJGnd+OkhsFr01bICsstS7vSm0S7uPlEhFS8i7RdXJe6nXqhVfynrxL2rGP6jbOd4tyrO/BKM+a9ascyJO0Ild+6QntOXa\
    l8x+xUD0q+TuTE7aCyW27puLdGSrtEDqgi7Vzs25apuEaj5+Fm3G6DI36LQaju+uMulqnB9DZL2r9RsnsOasgAWCPg4H5OuVK7gTDsYOdBTeWPEh\
    hrBQeH2wc3drKKTiDhVXKt90GSmC889Hmza0c2VWdjbhrDDozlQwZHfQPHz+KZPupk9LZItQc2fr9qBEi0ombFaz5KBJ98hZ0gFNVTsi396PSA85\
    sonJrLgjcunUK2wzti5BD1u+xG0s49nAMp45CUxBUp4x2Agel5GVnPQZVpEAy1wdUIjb7W2Ce+wd9CRWbKeTnmbdTMCLSfGsSZ9lwuYjjFV3Bx3R\
    mvNTdrENM0EzCzn1IvrD8fR+si5WqL8ksdnGpeoly/VXLd7Yox+y3Dz6HGKTvjrQEuA1ep2/uyCY3A7gTfAGXxiIwv82vHczcJVDDl8y6ctI7uoM\
    QhzMX2Dr/KpJ77I2KCNbm2/Qt6SnbkJbm28jEkMqWxvUQYZbuDhaJk0/5AJrOizHOaViBjXV4sUHfFj9JLX9nJs13U9isv3MpJ/Dh3bQQQyd9Cse\
    LW+lhOgPXdDK86plFlr7G5N+K09FbdGBCn3VzbPhDzil/xgHPZvgZLYGT3rTctfnWc2Wnf8m/RXn1sVO+juXH9cHTsRTKOCHHW0tMS8MKPQSxu6R\
    aCOZHLypFzsa+AGW8n/kTpHe3DMamMElPUuYNWCSwblDjRArHrJBkfCg6rgHXiTLMUUu1N1Mc6xrl1S02CxjJszX7kdtnKV0nIxufsgLsyneLr1N\
    cproHGexaFnkmcAkj7J5m1ScXt3dgN37BZFvMmf7R3m2Y1cLMbUmCkzWYBfG6cFP1eiNF5sYZYrRmP4wqUQBY0xWcRcmsa4zpJJ7ywqnmMhflJSU\
    8AEhJplispgS8XsziresqKzEPt8upuFcnyIdYsenrA60CzP5tBK+uD05DWh1wmPMKZgeL8LSYS12U7tlNukF7RKEiv7HYpYpZmOjjQ6zI1jdJdxS\
    KZ6vxjdyJqNrFpis6170ESmWl9m+thHLnUyV34ZYltpS3S2WQqM+Gxr1UzCPxmCsMEW5WKkgLTCqieqWyEzUxUWvMsVqrDZlno4nlaZYiyfRBuXY\
    6t9yimoYVMDCAA7K7bzj6Cbgs1pTrMd6jLZMx/M6U9TjeZxFulMw8T7SzqzJyqvU7fU64fU6Vr7b3bSf3+8Nxido5DnNF9rVlbKc4hw+3hRh0dRS\
    0tHett8Jx1cTjzDZlSHGNlupPaRZASxUaHpzbFLiAlRnO+u9mbTqxFywfF4VcIw21sQwXGCKNhCAI7XGWFnaV7SFgvt2MaFjQDedzliUVdYZGYuK\
    3aITk6bVCQ9Xt1oCCopgt9hrsuL6oo/eRHSZuNgUl8BbVUdA+O9YiDrF5XDU6JC7c3tLyNvVwSPO5PwoOR1wLJRGb95eqZleuonJbs7He9oCb8jL\
    O6J3T2dHS3czbLE5gxD3RfMuXMkQp7GHwiwM3zWmuBZbuBte92rsnOLjggI1/AUy3sfzVDIKLbO88WeMtO8KlYLoEDeYLKlTlBLYyTJYBt3MR7S7\
    wU6IIEVOwdzEUG9TZzBiK+6EqnZ7ogL525D99T6eTtLAZ0dHNy8SuXPuT9CwgDfUoftwX0c3UwKy73jdpIo1llq2BNOxO3FQ3hXHCNQH05uEO1l0\
    ScPj9+tlTE2LTzNdDq106vB6PLnvwbS/N941PeIHIO7nXtXD072nBRGhnOJBae/lFA8zZTHLW9etEBVYCrQbm0zTTiaqZsWYZQxS7Z7cDKM+2DVY\
    MwxmkRx7uHfc4knxtCGeSmGJKp6BN+0pIfJz5odN8Zw4wgRPe7eykHYUr525lqVo4qgpjomwLargV6cl3x8HiMuq1UdcRq84boi+BPI4nQQSkWqs\
    mVEJTUleEi8b4kSGpiSviM/9XzcleXEwpiSfx6b2hikeEY/yp6/ni0f1sy+a4jHxOD97m58NsAz5auaWIV87BUfuIWkducewTC5yDwesIVH3Q/l+\
    WNR9Pt8Pj7qHHYhCpFaWIvhlqSa/L9I41B5IMmPux8Xdj5fOyOp+Iv/zSvfEfK7rZJrCbxAEqlBqj4lcnmm9NON5KnlOkyKzZVOR5BKtgV4JaxJf\
    P53G+uMFx2ghzEwW+/ye0jAtPUYr+GqlvFoFVdiKPoTgUOGgVqlwUCuOUY3SDq23opAt1V6ty3QUsmz7Xv1WythXQM1VrahHhYRDOwF/pp8aGv09\
    tLE6oEtzehoRlyu7j7Zksep4W02JpylMzQdpOJe/+Cjt9FwQpt05T/sCJZ7uMO2zXER76JISzxXygZtb+bFDVF3iuUbeO/n+uqdLPDfot/m5PXTT\
    09bnSP2JQzSxn+7gXrlL2i300Cc3qeIOIN7VvRqwF41eS+73aRS3i4W+2+TVtpM8FRyW8QQeW00HtHXsC2X8Uik8Q4YNGyuRqS+3e+ZB9ExWSAVL\
    Ex/3YQxqeuihY/QY6uY51ENPeJ7Cw156JkzPeY7xnzD1QFG60K+7D7rFx45Sfx9cH7hf+PkbULJzkug3ffSO9HiGcwAMN9pgEvF16Oq3cQdwYhhm\
    fBcKwjpZ9g+4bPTEcyWqzNLccQdoGBL2AWDsAOKu/bixiDv2pyf0OOG7otxe+h9U+5fqMx45FPRrqPpvs6q8055rB2kLGr2KGy0VvXZlf6dCwp2G\
    aG+6ljlFDhjN/B6tkhc6/JisFAr5Xzh55+rCvhBV1dmoKmoXNcednr/BeOgfqrq6kWhMZLZ/l8yTtMoaT4HR5D9vRo2x0EP/pkH/Osl6ztyoxwZL\
    YegkC1uMyEP53zfwllzQqSdIvzQ2/Qvq+WwNeG6nJviNRz9wOCGC4P/O5f9g3xT9Mif6JT+AoRPLVe2J+G+5Z3xaL9Ft/fQCumoxL9P3qwNH6aSa\
    NY5DNBOzRI1HTdSoF4isSCdiyB16FL4WOCocB2koBgDB2bh/A4ftDpYYDWMjZki6sdPwMDvyEDW82tr8xBiuJbbbV44LN1EVtpMeMbRaDffvVDXP\
    jq3mYyVhMcyeU3Oj5xSgBxYX5fjDwtMnRgIAwH5QpB7YM+ptu1WPBuwOOc0qSYzTHXKgQEzgLtA3JdklL4WFV9+FxVQ7ky9EJtpqGL6MU/0gpmMH\
    1ZNhnJoM8pmaO+pNCaZDfPIRs7mfWIyvT4B/6hiM1zuWxfRNR6q+GRPdN+N8JdwRPaL48mV2J/z0EM2SwRnvaCxRS6dA+HncYdeC8S8Qc6xZ8Nym\
    7GV2a28Z97R0+q/ho+HHutkbAUSfr4f/DhHXaH4S3eSRJ/k4zol9wb8/hsVQbA7oBeHTs2URzxaEg3hHjmsAdjtifq9YvMjRL5bKSR7oEWeU5pb4\
    Rzp6RRlqjRlVlHtUVPAhBcsaXK/pE+uyFAK/3D2GlhSIKiQ+RMvxvuYgDcPvWQf14bTQWVLoPABDqQZpKLURifmjs4sMtZerjtoUtSMN0bnzYSiL\
    lzcLncgmf6RjhNh8heuug1Fg8ujCs8n1H9rsMMRSngYFywUwJ5Shjtpr7tCvhOygk6B5Er7lPewOfvQejSysFO9TAXOiEOvoqVTDUwn00zS5h6ph\
    n2hViJu4VTbxXDXwkeU9ikWAulTOf5vDKoXvb7dpmY9pa5XNnsaq7GWHqEafyjW+Ej6TuQfHOc7jDs1e5ueJet5BKuBZ1lOl1xOv0hZcOsNih8/a\
    tdQh+j4fouPycx86eSSyzgop5wN0wDZuYiHXZbkY/R5wbqB20/OlUq+aV3w94nzMBAwQT4QqP44pNQvs5VRziPaVWOulOnK2nh13ti4u4tm2u3E4\
    vdMjLiwQoUBYdIfF/k1YS7kx2+hl3LMBOTuuwKLKVYsq7hx9tERfXGfvOB/TO07+FPSEAWqHG1RJLbTTXm7tWG7F1rlgrbYR1iEUvdhgMxvzOG7B\
    JfzEFZs1ZUEipbv1Zh1K8q+aEq2K7sOiqD708XK8WlEwVit/doi81dYJXiCuk10kok5sT2N1LKWjd7r62J1uYYkmcJb4eW5xKeJ6CTATKM1BzgFr\
    O7tJEz0F4paojY3LqrZ3syf8krI4CMtHq16fkB+f7VfLOxBNUIDTmE+LeCQu4pl/lz0ie2EfXai77U3VbYUnmQXJ0k/Q3+MiAVHfjKITpkc9ixmd\
    4gSJF+jjVD7DyLCwyTr8xe1yHbbyCsfhv1yPkOxSv302cHeOjzv7SwLHxR0wQvVssjvmR4GY5a+D3KoNRzcQYXlYma0nxjZtWvwWFkh+kerKT3JX\
    jg2Lu9GB4mB19hmRA4xX16eiV5djYa6kBx2SHkQKp7QftlMYcv0ZAbXeSktdMevtPovKLRAPYLBd1in2kL3sshfmOs5AhrKBnynMPUAjbE5h7LXy\
    0IiszR3jsfAaYxbeJVh4frlo+MDebR90k8hlPVIjaL8pGvAmZogXJv1wYnwp+W7w4HqvHSIPRysMLr9iVly/WqbBoYr5iDwUFk9wR3zWLff30Ueo\
    hOfB82HRc5DyANPTn2VZDK5XFoMzeBa9oC0GX6Vs8Zp4U3xBXr0l3hFfEl/WSDxfEe+Kr8cj8Yw+f/+fdvFMxL9pKS0F61mwEhdSVuyShoIT03yU\
    zE4wb1VlXX3Dtor1teVrMofjcc51z3HPKZkDZN2qssj3qYz8HJ0sYEoauiQ3uKejeRfM71pbuAGtsGIaprExKu0nubBegzwsWxoPTE6ir9m9u7Wr\
    qmNnRXtLCgM71rEMdRdvbfHPLOE/W0O+qRB+jDNobCoDtvHAVf4wBmxekydCXpQBW4zef73yT20NhrTl2lSTF0mhNAfMD2Eg0V913JMrWzsjBncj\
    EuWgre0ADqof7s/YM92gWQlBUObQPAPRXgsGDmIIED3zLXHokgTlbMkQWRTdtNBEsHknLeZJabe7AnMEAKJO4PYUBK3b8l3B5gv2dLB2EBYzS01e\
    y2dAiitjYqxP0r+D0EcOrN5yROTl6gGA166eWm7WbHUC6mfo9phn+HQVQroMUaFek1olraap+GOFOklsLpMWsMGJgCc5JXApRW5nIbe6wcMOrY4A\
    AaU1thGIYZKPrgEoFi/Nks7gduSUR1vp3GSRS0w+lM+TLrYSjHYQKLQocTtwc4aggAYsiSAm/o4PpXIuURaA2Cz40e4YNHoDdn+JsPQx93iH6ADs\
    jwN60Egz4uC3E+2yTmumoHReS10AGs/jnb6rsr0leBEsYrStWwmCnFxE+xFIuXt7SI9HYSLNDec7jPW7ZXv2tLUGW1Z1cPbKONSgywbg4gLTX4P3\
    0hWALrkyCXivwvfJDV7E6reQVJtngF0byX1JogC40XprbQnogSXg1OKZ6Td5F91IN0s0IG+6tNqM0MZAkP7qraGa4D6UersM14suvhORXaPCsWob\
    wWvpEhRmYfW4WkMrm3Y3ychWQlrc3ot6FzgR1tTVLMuFhp4/eRAb+UNJ4+tslMFeWSHWyRsHqwWmaKVkwLs92NzUDeUjq8w4L2jUW1SZMiRIXnuH\
    DUWAA8zCxvmQuiNuytNYVhudQMURy9EnMnbHkVPw74fF32mYyl65ZXunhQKyKW3B9p1d6rY9uI/V0zZY1rQQ/g+g696o2B+JNFh9GCXHjtb2Fh3k\
    4wWsjBxthvUSd4TuSTcTw58zwB4NQD55FQFVI5ZniTBQMOqvm/QGJo9L7vjA/XbTF+htA4giyqwcKA6zKxW1ZNIX6R3W73TskMeWhAiX+Gk67+i0\
    3EVfljGrWf3jDnj1lunF1vs1zJuvJw+I+01W2gZYE40o1sEW7/b93iZrfngxvzBwFkBNLrBNmroiYPDJTudU4YS/HweVoNNyn/PuHexygi0swMa/\
    PcjFBa39v0TaAk6LnftMF3W2bu/uUjtLmXWH/ed/TPoZ4GyGqwg1TO4EoVZshVarLqMdJ0nmic8RTPhfIkLHQ0DgausO7XICJMcxa3vTBU5wVe7t\
    wZ2t7e3cBzwt/0B/MmCskB9n/s5745/pLzivQypE/bTiLanj2+uga3+lvxv0twSG/f+AJWEm5p3v0fsGom8kNO/8AOaAqcw7wZvA8g/RNmw7/MEE\
    lOAKCIcpcqKDnSNTwxROZOoEdArwyxGOwzQEU8CT7IyadwFqpSuCn67uQ7AHHMrjsaFh1TYmBMdUDfhCp8SRLY0AhUchXa3Y34WJMqE4+Sczt6xA\
    BUeYohCxNiybvKLEc2uF5BzAfqCoIt4zxJjMbVTFONjL8bQWE0wxEYA3Q1uCbcGuYOWOCn2KJjkXNgOs3wqr4QIp34SgA0lR/lGGhMXhE9rV3tGl\
    ssfTmabwIXaGCdKkrK1Nd9HoxOXC5HGrKDHFLBQcHWAAz+cwwQYbQF8q+ia+Yn8Qp5livlgQ5WYAA0juWlbLLFJ23avF6UykitI0ligstNXWlWfo\
    mAYGDPiSRyPg9q/AQJcLWp1kgAcfWqAiZWiB1aLSEGsyCi2wVqw7ldAC3KhqU9QAGue/HlrALc4S9Yaos6xT9Ypqbw/CmFvyYPLGFA0wLZR+GxHe\
    K3XZiXs6Ue6yGptMcTYsEHP4eGlGdKNiuErwiy2m2EqFtj+JHX4jUWwqUzSJ7UyGNrW01Hfv2SO9tVoiqyE2seTFSwQTj5MEFziRZ22KfWWjAYSe\
    SbFtrOmo71bMqs0vpETXZxmBNJ4wpcjKA25To+oP0aj66ne4Fmkx0SnBO5wSX19I04uIkcSoXip6niZaRhKTaLJO0gZwaf49z9dDU3x+z7Qwzch+\
    kVixNfsYLfDxk0We03toyTE6EzdlnnJ5U8GqhtUsI61kMWBFmNZ6asK0Pkz19qeboNNe4GmUFg3HqMnCYmfGXJfs19ggE/3QSy0okSn7AOQappYw\
    7dRZWUj6TIny5+drCPgLZBaIH4AW5nEGTb20m7+ykl+YIPlUbRAyGpVWyav8ftYXUKfjvDDttb5lDkDXcQGnRwFQXlZwhS7tpcsPSqzuTfZdTvbT\
    Gqr7GiUKnCBjP18yoPhpGrA+H5YZR+kGgAlEVFn6Y+CnfCLBx2fops70hem2g9Kd+UzZhDsO0Eh+9knWvql87z44MNcZcoJcPyDXRTz6yHUyZ3fP\
    G1Tkg1+3HLj75HD00APH6B68PBydHVysHx7YweIcnr+Yz/erChXqCsHS4BFYGjx2+AhNtGt+CLHIn/KwquCz2fOqPc87X6TsxmzWpB47QHl+lkgf\
    xzcv1jc6dIf10on6xhx181ovvVnfmBuQHeD0fOkQFWBGer7SQ+8G1FysbzSiKvANZPal+l76VqQpz5BrZJnB9PFJXopKPRDGLWsjmFr9Hv8nLJgU\
    /SYn8saACro46WfDUn02/FRKAwoGnTdgDH+q9UphjJvsgx9yH/hVH8hR5Kn64176KdQZC3rpFzkv0tbG7Mj6PRPr99cx6xd9jlnwW/k9d9rva3h9\
    /q9SPhRC0v8vqBa2wmCFlUYn+QmcRA6e/CXyC/QKaCTO9DiPCBaiD+sVcsUgIdaR/m1CskBkMGSwjVatVyuRmPp/5fn0HpY+iVH09QEtn8XXWXr2\
    NqE9/l4xmtteIMaq1tjFP6eRDJi8HZCLXyPwj/T5Ue9eMf4Amb4+MUkQd9Zz0fO+kLNwJsjiRq04avXJXUFMQ7QMzqmYlXl9cLDoE7OzqCZnIauQ\
    FgVK+EWvmIc0fmsUZCoehwKxkKte6AiLxdbo1VzjECXWbnPy8yUB3R5Vq2HkMP9DowzBjNlWkTeDENht5IAarucpgpW50ipQlrUsZtCrA/7sF8WZ\
    rM3BUP0igCgJKxElYVV9r6jaFNMlUGYwqzSgnGv5CTb1M0WVqPap7NbXlHB7Npa8TtBfbz5EU6v42sC1/0S1/w1yBqpY4e8PPEZOgD6c45f6wiHS\
    EhCZF/P/rfZOhZ3IeKyZrYY4V/53FmxAzn2PnGX843L9i1O6IYQbULnT9AbMO0VJI4aH50ePaD68yfOlw/LFUBomduiC+DSuNfiOYlU1T/z518f3\
    c7XwL7WqRsbKi1PV3JtOVSM/SqaqUcHsPiroAztu36nFFEioKfqIAg14IFwvsAINFCbzMh9BHkjcRpvYAXE1xoQtK67GSSULriZIPQJCYO5vb844\
    jqUMb5AI43wS4tJMyxBRXIY+kFHgHW1SGlBg8zTRvL8f210gAe8/i2ZnxvvPpdMMmpeE95+PGAmpYdQXJbdxdyKKvBM+GXD5cLPidYlJSxEW4ZTM\
    3ulM4hN3eToUhRVU/t+AfpTgCoRGrDZpDax+HGreZ4zXvI6qDeZPBzgB10DTAsTiDwGJjHFkFU0d1cfDkEuohbjYGXI6NpBHRl5g0bHMw02bcXBu\
    SdK/Zc1tdd3M+yi8BQtQ2V+coisHzNZ1KgjD9rTo5y2Y1sGB6Oc7E6Ofu/jwv8CAO336qKcm8y27IXDslkbuA321d1CHySfAAhtIHfXmtRACKILt\
    x8vPkyEdGIBHGKD/RMYSKmFBFJ46Kn6JSZdCo5K7p7O7XYWEwfK/wqQr6WPS+Q72+BvasQ1gPs8ezHzeDMfcVrra5IOJW+3aw0fKvo7OlhAadR1W\
    48fTS6Iicj66wWSKhXUledgSy5qbVWCPDF1Jk86UzTLSQvJYLJ+AHI8Hr9RNN0PPMhTWislCr9xsx1k45VgpN9tKmvSRtK2QCIWJHLNDOhCCC8C8\
    +5VY11OccGVIrIbaOJB0gx5LcuZjLZbLmNUsoHuUDqFTPhPxS4/HpI321MY4PmnSU4BrcGEc69RSWJh+Yg0oWx6+8fq4WQOPqqVJB/8MPkMOp/Wu\
    dNNngf8wlJ63vTbPpGMm0709/+2oFy6WLPQb8GJOH/XiBWBFOLZ3tOyXIkacFiewY77M5BELflIdbgvpc1AmPQiVIivdeVRfozcM4EOkjiEkA75/\
    SOx5hEzIKJA7t87dGqrtbGltb4KX1rgU2/9mGUlBHv8qEvq7vCJroERqc1M3fd2kb2BH1fJcTMpvyfAMePkdk77LnOupIDr8gOcf9JxN3lD3nmCn\
    DMQc8O7b1QoXUlaDysDi7UE4n6qY7yFQUTJsQpfln/9Z+qlJ/0M/+6j9cJ1AqchBjbwSesLpVZL8FrReYk78LqJMWFCcLrvEQR3+IGgJOgBelDHx\
    pxXCvIKhb0VQdYkCbqMqnCfPn/OciJ/gtM4J7G9/0SFfzRAXwdXtaOelHgeGkI5Wsc9XTPS/o6XfQzf/E0v6X8k9QqGUcnqVFo9V1h8IWjlwbEMd\
    sjlWlWUr5eke23ztrsvfcE4ntbNwvcRZcjJ3T0ZLa0i5mnfbMR3y1eSs3NnO2sjyplAwaSwN+MnPlG6/OhupTsXZrbqdVbX7I+8k2oVp11i6FOfJ\
    psop2eJiNf4QkyV6uTwFL+DVB5ALS0dlg1zUJYn/EGEHl6S2MEsQVZv8tlZrEFG1Ud/RpihCfQ3luhvCM4SJxzOXnOc4EFGApcfKMPy5sHVYacOf\
    42RKH/7cCh6fPPz5TABkOJva90tTAcCJpAmADpJNBExRwjovylU9AA1uSrwQfR47xRyejXs62lqb92OndNFmMc8Up4H1zFWPndB8OWHh1M1qCyRY\
    ZIoFNMQpwGFhsqs5BFNJb0e7NwIIk6LopSl78QypmPWLM0xxpuQqbGOWzaLMFCugDsvt6lgrIzwtzKShiXSbFfC1l2tV1n811oDqPd56zlSAFj2R\
    2AZuFodVmaIaFXK1hupVIAMXp5QYFmcpPK1kqGtuUS82GIjukIzDAQaiKTaCuzP2dLRAZelkhZGMOCI2C5YbbUkCrMYC7DsiwGqo5zZTnId68oFZ\
    1h6C3z8ve2Z9iqcB6eJ8CRPJ2xNvZ2rRy43Yi4AN3mktpd5p3Kw+Vhux0mhHdCAHsUucbwDEIlFkhO8i3kLSyAjdduT2j8CYw4noDMKLlrKuvUtG\
    oNBiIZAut8f45GcIucJLgYkKQ59RTnEJjyR3UVOX3FhZQWbtqfFO+6kmcuq9YjPmswyYwA3IvgBcXQJv9qvFtQaiAWTkzX4doCf+b3uzX5U8zPgN\
    2AlvlhE4hhnipny6I5+kNcftprhUXIb45kmBNyOjki/uHODefnfm7u0HPkTgAwec6mI0qvkxbu5OFi7HaljzlPyXUyDYwVyNRDyNNUjDWSs2goXm\
    I4/RqMhlEdzIxyJawXhLqzpRopbz56Kfi2KBsejSuPnVvuF5L/bQ9D7yKUeSYriLzIEOZWEN1J/jSzws8C/tpTPgjL6KlS1rs1W45vVQq3xdunjS\
    xhrO53N2PjmA1s6x8il1lBQ5PJs4F5lFkaOXGnU2OTqbbwT6aJtQSlZ8fYb99Y5Sh/8o7UKB7UhwIZyEJvr0/cvUjat9shxOd3EPXW5n+hI+jM23\
    OzrfSB6lub6iXE59FVwpr4Wje3fAvlzYQ9cfoCUl/XRzo+fWHroNgOl3hunuXrqnjx4Cor2/1OAM+unRRrs2/iKjhx7vURj8sjofV7qRZ6T21gk/\
    EuV902owf27wwNLUCGQ3HtrPpxSVjvs3K46zILLlv2qmPCvnwzna/e80HquxGK9++mzj2B44yBw9Sr3VgZcOkotreojcrDt5KUyvSJz78b30eeDc\
    j+IMffSWrlc+wptPNuiLqwzyLzf4uRs8k55647XOebjP82UM5ld5MPHna09rFTpLlHTS27lW0DtdzGV+UymFR6H//L30be5BBBBAD/bRD6WX1wbW\
    bM1HxYfn9XPVPYtZSfgT6fovO/3n/AnQvOG3js966Nf8kTc+099HZxrpbO6fGfOBd86iJb0K8rVm8reeP3IF/9xLf+M5+gYtU1XoA+LAP0pzAq+z\
    UrsoR9UmtiLv2RU5oHTaJbKdk+Or9H50lTiV5z/WKmAlQlhkHaBJcZ8UiNzob7gOq0s8f7S+YgXy1w5CmYp6Htf1jKmjdOS+TWGfuyPdpQ0B0B8F\
    cLRcbVC3QZ99j8S0uf+m1dw7LLDRvXM5946Lf532jPerjGoCR4WJ8AbDEGm9IIv0nlPqsC5yOMUotQcYh6gUTrNytW0uzeU3Y/oAPVeUe1xMQgbT\
    srQHrbOIN56cohwsuR9qT165ZD7n8xfl9Ai//NbKdXt0rqonXsak2VTCXVAgZsM/d668nI/LhZhKTl+RU/XOYrt3SvmvThAzs+zSD3LpDi49MpVa\
    oOMr02663H+Pyr9+/k8t1JMUkN5fcS8N2ixdU6Bg8J/kpEkzmPBvOpcVcUznW8tcLJULaqdeUOsDfcCNO0iVAwZHdcUJqGGXY15g+ahOUS1fabd8\
    VaSx0ctE/JtquVgWE+hV/IKG4n/Q2lv8YbGmhtWj6w7QLDw7KmqQt9xPRJ01gXmnvzOgigiLxkO0jb849wDN42RFBaIpV1pT6G9Yn19yVDT3ip31\
    jTkBVue2WXvCzH56rdHOXWe9h7Pl3Dp1A0T3CdQmMrfd2MDONKhvwbT8LBAJuiXzLQ+6AavtIl3ZAnFx1LqzfPCYpNA5jNbKeJP74HIf/4vse+Jj\
    2r3uesoWN4pbxK3y6hPiDnGX+KQG5P8UIPl5z99B68Q98YD833mqbd5Rkwj/UutuN4FjjNXd0qvpdLfyo2S628K6ivqGsroGDaSu4fOTgfMDUl8i\
    v0fj7LtZ7FxeW72+rK6yvrYm+s1SJlUjbzhXbxTfxsqO5u5O2Iyy+mV3055dLAVZ8v8HZXIUqh7EDEC2bwEAf3r9LZxpmPyHgT6MYLk06SCmnD2G\
    yvuO3az8apV8b2L/QANQghNSd6ObCYlpJk2nGVGqbynZhuZ5JgjLoZKLH5wuPLFKJJsCKIqZtVk0x4BmOJm2Yi5UwWm0FajgfDii5TtpoUCkMFZc\
    AmR+lAHXujgPiZwrNYmLZGcAU368doKboK5WIDpnIa5WmrxIR2k/t9HILqWf21qqYgIsDTNP1VQTYeYz1ta6aT3VGQgwO0CRZ1I9NZyCaBoOGRsx\
    DJuSO2Q0Ih6qlt02Y96xiGA/ogyspi0mbYUH3CkrtVbTNpPOo6ZMlFqziHuuRWpgbaGvmg9TizPwScAQ7kSwhXwYT3QBajND4wl8eYHJu/AYN+2m\
    DgPkf2p1/x66UGLF8iJDjElehmsNCmUQ2707Q0uMTpqGulgw9/9V/Ew3q4Ivl/516XVNV8DHLqMI61dF4t5eQ9cZgM1PHiD74xJD/xTsMyTm/hBr\
    8+RDCY6ju23w/Y/eIgOtkcj9NXY05vXK9+6TGUUjuNukT1Or9sjmSWgh0uZElLqpVW8PYDFFQRvHa0INxLZPb5HgpNHoqMdMepwOfSS4x056AnC/\
    eiNpsoBFWcSKpm00oPlNZ0nmZn7jWWxXnz1FcOPJ9JxJR4hl0SObmuXQb2gHBnNnZzdrE7e37UcJTE8dwxhIEyt802NSL74xOlljwAoXFyeajz87\
    82ww/gHGThJ+PzaCiYH4a4mM9z8knOFQGSKKzz5+Plxbzy/HThd175F29KAq+TiTv6PlLyBDxsjfsfp+nDRTzMJRKCVPTi0ImiTp2Ww5Hc1+mtzI\
    ooqpz1OxJS6aTj6d6mxtCl/F0ia/r5dKjrGgwbPgGC3yjYC1/TL1cyZETmUQOZX7SiwbfOasK3uptoc2eM4O0+YwndtL24/RDquUXdSqS/m5Zm4e\
    B47P+Y+T4ZCgQuMOSIP2sjC18c+yu+6F7Srf87/yfuqU0eL2hmlfmC4B5kl5iedjYboauIJX99JNngVh+kSpgzOZUASb4UXSINsTyfDMu+5BoK4e\
    +hRqfz5zS2iWfj+CDjRx8w7RiBqfwFvmo+6x6s9bu4SKuZevHpT284a5XLxPI8QHVGvQNQatdwAqSxlMPyTxne4FrNun7Sb/VSMrHbQa5HkkTI8q\
    n4U7DlJxP93biE7EK92Jn+FOVAnQlz305Il+eqrR+r6Hnqk+QsVhOhxgJu/5Q2TWyNtwyQn16wscpT4MH/8e52b4Ij2xo4/6Jexe/lLmw/Pd13LT\
    z0Qz62gz/590M5dTzlKYuOpmGbxs+PcVFmXNin4GfBxHxF5cPpPxPEW8yeol7xzsC/CUx79kcciiPaTj+J63kschi/4qGePjrC5bXVm+bePchLzO\
    dx/xHoqkmYf7p3gNrqitq9m2pra+YVtl/bbK9RsXYhUxHZIjE+ooZcPWr2msrywvq9qmolbh8bhI2LFVVWWrJXfEOkd3fUNtXYUMXYUniznVmoqy\
    lRV121Y0NlTIVFVxPuERH994L2+Dxg8gkKPo/+T+3TEYApMTYwhEWcFOA3U93bKCLU7pru+jAEs3krnrlwDMI+IMeEoe+waEQYksYmeDtPLRadrQ\
    1NMe3Gf56u6v17rhBRm5CcZ9xnrsRXS6gdEanzKhSaUI1JWJoawVwyuhoawM3ZXaULY8IXpFHq2gCpNW0epYT8mkTpr4oNJk5mddekLeKaOAz5mz\
    teWSuYsvc7Pw6CwDkrMEPI2yHE0T3srNW+YGkzaChXFJC1A1gROmXovUjSZvT1vSOchjJpxjsmBt20dgCLuMmkzaDn1CrCEspgQTbTuwLqyoUbvo\
    fAPkR0IvP7oAaB2D8PKbbUN45CMSlAIgWqeD+4yJmVc1TXtbd+JDZe/aicmKoPaJU6Anu03aC8WFq417TO6AitlBsfsl9IRFtg/CnPMyky6nK0B+\
    NTe1J/PnXavYso/JGHPxNC7W7zXAtrgOubReHEy6i61FJteDihprUdpVMLW8VRp/RnYf+Bav6N6xA/rsT9BtsMNoa+tolgYVo23VdmzKJRK/cpS1\
    Ka5s6mqqbOeJpBa5QXcxKW+9VF8EW2ISfCqlA7DPtgdlCdC+qA8jvMxgvVSxdUfyWZJN0rj8TsQBmwAAEMuVPC6dtHy8HYAgE0C2jE6cSpnBPmLS\
    o7AfzWmC3wOkS9Jt/XYYi34GHIIL3tyrutvaAHoB80T52VMm6xmeUdbPlbDu1dAxN9NnTTpMz/G64jdq4ePVWmQZxB9JzD+D8++C1j3SRVzib4yw\
    qlhRuyrKlrAvlWynFydDL71g0ovA4ThlDKOXIVBBlJLtLCBA2AmWvXWpAj6HvF8dvByFiWaghbyOIXgjmSgHc/0LkGOMtvmNvP8n8OmR+xF8Xxh1\
    r7xeR8uFV6R/eS1qULsJGi5dOT1NoilMU3Zq9NefM28x1Z/9Is3opZnwPeun2axMmlstagQrf3tpXmkOlKgLlfpnIfQzS6H+WVGaC43RSuh31wBc\
    sMjpqQpTDVP5gSJnLzX00tnQ1W6VKp3zoNJ5vSjndYVH3QIs10AN7t36vuSE1AK6ihw1h2gY66wfI1cJAAh3lpxgFcHuPsiCoEX24wNZhXFh6lrh\
    C0ziksJ0EVdpUg9dyhT1lXChdTyHdLLcr8JvbAq10SVSj3oj/x9U9VX89wLKA9CuQpVcAR3SBK0fWmEgXPMu+d8iAoY7zQPeZG6Ct/xg13tksoJp\
    V17ev0hizUbSkfoazra8IcePRNa3eLawSk90e7m3r25a5PA1HqWPj3R4uREe/hlBNzQx96XYsiuP0cfzq5jBKs0VpYYoZb3a7cyq3NmIIfxkL93t\
    uaeH7u2hB0pd3kXuQ/S9IhcG4eEwPV6Umx2mJxeaRbkGfocUDvE4HyA3/7gfZCV3bj5357MjEcN8ZKGZX/UQDRvpLjSvbRrp4IqUqEq5vfx6eKF5\
    kJyFQw5E1anI9TorEl1hOvJckQuftzAbJH8foAn9FOY69vK0Os7cUb/nBOvBw/T5HnrtBBc7lWuTn3+5ldvCoazMLxwKfmgl+KHFXKtj9KZPVeYY\
    XYkBXuQe6Ua/oG4nJ6Lw02Xhh2huqRGpS5Fxguel8QZPMidm7/Aio8j5GN/xD08sfv0cD0QtvSBW8ZC8IU6XvwvodYTw5vsN8lfOFDEHOMtTNCLp\
    CoeE7BUigniOR2C08GyO1kPyMwMAVGqe3M4s5wesExATAW2alzCFEFa+2WlTUPIUqiJDKJAP4OOhZCZJKPTMvxkcY/JEipe8WfwTGKyjrQUSm1Av\
    gjye8buGDPkXNp5YfnPYtYUzdnuI8G9SUn5TSp3iWM0fSVYzlag4GZfpBmtXu6FhW3UynVoBS0SHrdhQtW5bJCk/7p6T2tzQCgHr6upsamepbWfX\
    QNRJW67bYKXhz/KC7XtbOzvad0uwlngPpVgl24LYt0szkRhKrVt7U3uHYlEnJbJtxfkOsretlQ89Re1fUMOfhFKktw2Co1jaB4vTtziugQk7M8XD\
    FBVPW1Pw1q8PuooZ9vL/64bY7P94qM8mKPZf44YOpWG4mgyAxeG4mmoytWHiajqUjfKq2FbF+aQqjqfJXlZ1Kq+eDDVnTggMOGsL7TPe21HifMY4\
    OX0Ibs8AzTGAmz2FINqJhe0zM9FgGxAgJPYyFrRMAqk66UxeElu2hpac43fz2VGmvVQHC4bnpgrYBa1KCB4mfVIHCR7mZvHHOkyWqlThtvOohtYb\
    cE4bIHk/C5igUcG3E+la4tVzLhYgnG1AhjA+oY4cuxKrCjj3RgkEWlNWU2sbPUysSvnNkghU6MQ0awq4oQ0KF6sshBdurpclOnCxZMWqswytFRc0\
    EG1gqckuVNDQlcP350NqANFDV4fcLfNsLebENCtYazJt5w6UmsC3zrKE/29pIPNYynCRAUGDN92mGKsQ3XgK1anMRCMqw4aHpA0xXa7Vnu6Qsvzf\
    0T3oknW+6Uu2/ArddDVdyzqDTHSy18GdNuKYYKmibkitSZToo8l54QV0i0m3wgn2FGwOboS/7Ojk/rJOyEZgxn+jHcb8lC0MrlZRze+NeAIkNTC4\
    ke6H/vTeKBmmm66H18BHoP40AIKaVv//eIb6/0cAizqagtptdj9m4tUAOH0GwAuwXpLw2Ki+JSD5cO6YH1HYYUHbB/3d0kEo5s9AITKoer6Mbcl5\
    7GjdqYWCwo6xHvEiW5OgOpWn1rKEYZOd0A2PBKxxc2erFDLJx3rj7P4oSh90/6AnXjbpY9Tl4knzOQ0XG+0h/DrCSryRyiLjC8CIHaJbXB1U8R4X\
    2jhyg+k7VgZ9MUNX3y+liyVtoCX/DauO14Fb+3W9k64HMCzYoMHHb3bTt+m7BoLTDwDt/R6QaNNrMAzEqJ8YeVEjg22ukr5TmUHxxQr48kFySyv+\
    IfLXI91GFCTfcE7nkekKBhgQDJPmAEVSyKciHUJsN09bIE9n8dw4aMgnQr8/Cfr9KVJXPs1XlHOMZrCs5BjNtJT6TI7KUFIE9bcU/eWztGSS31PS\
    R7PhKrHAwrJbRIvtEk+XXwS0ka63n0obfSynWeo5I0zLe2llD62tDiCLapjEWznUU0NUWRLA7ght4OJm9EEpFKbzntEpWyioU56lLf8X2MmO0I6x\
    14aptansEA3lpzNHOvqoLVu6F6gUwa2LHK677jv5c2Us3SntjLM+oJEOx3syPgqTDzr7sboJCHs30R8YXnB9H3U7yKrxfjvhKJ0wz+/zs2zxkl66\
    zEr0MTvRRO3bUeDX2XXPkdnZiZ2gV3Ti5Rov0c8dd9VBhIO6vlGC5vXSzXBFuDNMn+RXB/gnTPf10IMn/Ift9nD3zeSfh+hhndtibZ8wwefvp0ca\
    88f00KGwDH/0VA3LSJ0sKHz2REkkAyeJ9xGhYgFfH6Hn7ZE9qlurGpLn8+cXeo4FelQkKvyvf0Di0Tqx6fMPpy94XoikBgrjcTv1SzL1OXpAp6uK\
    jpP1PHGUXoHQuAS+Rq8dItcmWd+inMNyGYxhEezbuuLjAe5mBftbgH8GvWPQl3H7dg636yv0Vd0niJeEHh7K3fguyx99yDO2E03+4Bv0Tf2BBeCW\
    x6V/65lNMr2cpwjl9wP9Fa/gCoPv4mRVteN+dbx1KBH+zUwhq+oEKyUdzeOir9B3pMxqSgYfJpNdZW4wrUDNWWMUl25X02x5SkJm08bqIGywCU2q\
    rQj1RUl3bsRsYJ4JOLMSFQamELnqSZRAqDmNLVmS6g0yprMtChkBgUehEoU4IdGQdshFMF9242qsjQDGQhODnLiaCCwwfsuyd2lsMTJxnUyaCsN6\
    hwK3mk7FBoy5k5/jM+EfcyqWlahTQIprQE7MMhGoVmrv0LUhsAOB4mT9lpD6FjRPC2IMZRoYGiyS00JaLKG/BggETocJeCbmFEvpDANQYAnNKc4E\
    zFcqcwoZPSUq7MV0GI9XQDISGxEbXbdGGtM7aS3MU+UXZUo6hM+qtIX4YMG8ltJ6Lf2ItTIYaAO6IZ1YelNCEZaOArL11JbLzKoMdhWeCVvoHIA/\
    JpInSWuMQcuTptsiFAvHJENWVeJ9pWXadmbItLVQKxb++UmhRbC620yWzrRrUC/VL4m8WgCVxov9Qur874tf3Exa7JW26emFDfvoogwNwFlKM7wz\
    yFKv5qZQZfuODs2kTYdk5TLM4QihraHHmB41gD6WXCqxUYGKNUekEm6mdK7Dpx9PLmxgSYhrmo7qEMIHN5l0M+w/TlnocCV9wqTbJN5AGmuoWMXJ\
    qsz3u9TgVZ9MLP110t28Pba2wwulTvc9uvyASQfpHgvlKaGDjZvugh1IfrQdyECprBNYUcPbO7oqY8rA3iyxxB5Fp7YArT9FLrxfuRHhJLRakQc5\
    MsiKktNKK/K83U0h3pYr1ONcdeeEAfkQdV1mOWLlAaAuVB9s21GW1IAs56T+H+bPEcyf55F0bcJTaqMN8JXGmB9ruc9kwrMfNkhcgYFUCm+MinPm\
    w/RFOmHAqGRUkiQmM0EITtfUshfhvqTV14IMDuxEq7mFXsVAfl6LjZ3A88prbutGz8HMD1V/Eyy+G8Sceo6v3tYRYD5q/Kkvx/jGyZgxw5pUhKcV\
    9mH6NUQs/XoCtvkaRIxJZMDnpG/LLWYnMAo7pccc9mGbNc5lml5xAR4QWfLXJTkzj2aJs7RtPZhdt/QWy4piio/qqNXXMqtb4POMPEajwfCOAcM7\
    DgzvBGZ4A0fJG6Zpx8gvkaVL+LqX5vbBshTBmctgirIENiHTwXl4yvi9K0zlzLmtvut+muyLenaMVuO2km89I8O0jsvD17WwFOlXTGa9xZpYIccb\
    DJpkwLliOld1KWJCOulsVmGoFtzPrUcLOnNepI2N2X6ua30jbGdK6ntpcy+dV91PLY3Ds//AzNSuGn59gap4ziFlDSMrvlG6DHPDOsIU8uzn2sHA\
    hpnTAzS8n0Qj3KERU/7yw/hE1vZ1cdiuroTJPg2clF3XFlXXeQQzwjm6rlM0sz6qn66E+bq3l67qoWs914fpxjDdeliDODMByYN0hxy8O+WHszWq\
    9pR+uqvR5/kUVzBMn+6he6v8Ps8D6q6PHmIRgd/iLh+jOl3qCA1T7+QSmX+75Gmd4nE6pFOM0fWCEMAPa3s5VpYI4UnYF8h0YzUMwjCZ7ilrEK0i\
    n6FndcLLOUPw0GcjoTVXag7R8hJrprBQA3NiBH02DDP/57hiRw+QNxCZGvzpuKPUe5RekK9yHE+X6K5/UQPp18vGZcGGSJmBbFSdzv/x2feKrksU\
    zDbmwd966HOe11Tmb4TpLc+XcC1n9Vuer2DOupt66V3cfYsr9RYQ2sfwvwksAOjQLY3lV9++sO2nFxYQ4d+MJPxqjF9SHAD1UMmtpndnSmrNv76s\
    vn5Tbd3K1KE+o2BQk6O0xh7ldRlq5zNGvjpjSTRU6ocwsoi4Nifwlc7QPzqnrVX2R7JYpKMQU2tSyeXTp285d/LWreecc8ncwML5l7lZXjjWoDGp\
    ApKOgzvChwlIOlFyz1Hc/WDCPoE9n2KSl0ZIWOxEDgJTaYq2S3Apdt0HXs4tIa8Tq9z96ovZ0j/ZbaNbJ3ZukF4HVkyjKtXN01P5G8S6uC5CvL58\
    AyjXqdV7S1KB2zIPbJY3tcNTDzXxQid/JrpleXKM21J4TZfDsPKULWOZVR4tsRPbOySOotcGImuZhQLWoIDKwdPjpXbg0fRuxovpTCf8EdwSlFMu\
    /Dw+D/h0qk8gWpBRRFkNoCNaJqQFK3UUUSYyVBRRmbNClANrs1XjV0dr6E5LMuKpdHSopoVlrc3eeVFW4nGLybLsHQpXW/HOI4orE2G316lAoedn\
    Ji9pI1bK7E4iL1FxQ1O6n3QmkDI4AXkK5e+FtFfzk4M3SbmYLjXgfJBAhHAZXX4K8ezq6EpozK6yhGVx0UltCRBr5B2Yuaj+ddpxOQO33xtNuolu\
    BuIi1D9x2MeJ9q0BEIbRlb2VbjOgmo83c7odKvcP6cuC2lpY1nKXWq+PpMQhkpM9GRhur832Z4jHir83mWtZvFTrgYTeTFj+U5xwe16I/cReZMk2\
    Gm8d71141OVt2tnU2j5LUGsmI5HwqJw5yFPeCecIQ+rYS31O6XotueBSn5ueoKcMREJNDYUv/SSMlmD7fsllZ67qtyqBgqTRQLUCH3QiRKpYJoOe\
    ZqEeF1LYpB7qlYj5LaFNkhtMAkELbbtDiR5e4Gpp6zoZxzS3nDnLjt3SH0IE3PQ5+rwB34dkMCCvgU9NAwOCur+Jc+oLTDMPYjrGyyA2D0RExbKy\
    OOBchd4LX5eZiTPAof9lVOQrqcQlBvCnCxJGmP26hpf3yoioY7y868Bz3kYULvXWB5s7g13ePGbjrHiopxBv2gmtcxS08lz6oUk/oh9nHlfRRT+l\
    nxn0PxkFwKSfA27aXVlfu23x4gWnb5ubJgrmhfQr9OKv0wepc9Jveaq5/VsvdtLvpePShfRHk/5Ef5ZN2dPW1Bxc1doZ6vpQgbSL6H9N+isim37Y\
    eMT/oH8ZiIWaPBLwe3Iz1O6PaM77OvDp4BHIwcWe4W0PBlsAVB2N8TzX29XhXTjfW1ZfXlmJPbCzqZmP8FDAxuAO7eGeCwVk1NNR3gu7gbPk7ej0\
    bue9N8TcGFduFh+QKlrq9QquXEJP+7wtHUEF9yBDawfwFfyeeBrzvuI9z6rHebMMYE9nwYrG2RqqZylQWShTeJbNOJyvw+q8Lkq0M0aLdvK1aCdf\
    inaEhMWEGxOsHSL3Q/lewSeo++ESMCH6HviXBVIcUBgTiHBkL41+niZYhgxeFp3JJOJZ/oQrIKawdGiyr5+mNvbQdBg+2Jcz+dLPlywpmuVjTn/O\
    MVp4iCZt6qfFjbBl8CztoTOYjS7zVIRpdZjW9lDNCfjfL/TU9tFZQLRUnieITniUNh2kkfJlo3x5QGrbt5zAIwAZLLQgLbP5z06F2nkFcCcvgEzh\
    wpoSTyhM3b20X7lNQc3yEI0sysnuoyuAZ3mh5+owXXswkuuMohyH9c5flJOrv5Il9NINfXRLNtcrKlFRTo51yfKkO1H23RBJXAbMgGlUwqN3D1/d\
    J6MduiIh7O7n//B7z/g6g6T7SNRz6VIyDrAJOZGHBhMTpKVK+plBF/JTg6cKOU7SigGpeTIwDa6Hd4YOrDXWGooeetCHgXjIHghL3sRUG88PNUse\
    kQN/q55x39cDXc3CtQsbsz2PsmjN83h9Y2nuSwtzshE6bUJRbqFjXk2gpJdYbvQsflSvXeMQhY7CnIdO/sRvj9VFMWP1HI8VBuqlnAekRcGWEzxS\
    8zzPy2CDBdzp8zx9cri0b1JuPz3RWJiLwIH9MgohkstkJ9SoZ/fSKz30RqkRKDK4LnB9u0UjtspBugZzNdAHq68e+pIS32GkHsRITYa0kfuSx+dW\
    hEimr7JcDFEBcyKP9ZhMwJjoZ9aYcOqxy2WIQWPgO94WnHQL/wdPn4Tvs9V7fnKSxZzxRfK4MK2qB/a3WmT7hFxfX1Pra7XnG/wnoIa21FHCrfxW\
    Fnm+J3966QelOf08gEU5R+gnPfRLz288vwvTH0pzj2D8wvSXMP1dIY7M9EMci147RGv5fhYKgSnJv7kcz0nOv0AIVUqfyJZohVM2xaeTQJ6RJM9J\
    m5Br6Xp7aRRT9n+oCc0XzkiTheyPC9VEl4tlIo+QW+Tphi/TNiXF/tdpGnYDP3YEYWKfKJR15399YgjuI9E271PmKdPjpXa/3fSMr5Wzw79kHlGa\
    KY2zLpmW3CPKFkywpG5M5ASr625HYPkoqj+f9/3WpraNvPvz/YbKlcqqI9ZDyvLmFlFyoMSCiyi7jKEyytqHj1ziSaWjHEEjZQy4BHgH0pX9FOyp\
    h8OSYCyoRGhL+YC368/SG6X2QaLx8A6e+CHUmsNpksmLfUomYhSWldjHsRhghJglN0/MTmVyqGZnLnB1hjynjdTUgWzK/TjH2o8F78fDYZ1W0ENF\
    njFh+NJ6e2hqQulyy53fOXFePhH+TUgyT9d2MIcXO0m/ISfp6GSpk8mS7XkWJQnFrHJpeWQ2i5IEzc8EtiqOxq50yrALa2sraypWurljWA+enw6D\
    zoOIg4P2Ocrj7WKUQSMTiLpGU1E8oJWcdWZNWXVFfd3GbWUrV9Y5Ib3N9c1q7mhn3ftEaHS8ySSdciYlxFdZnYLfTsXRxCOuSBlucinnDCgAaldu\
    QwPQrTNN8gF1ZvAOZm4mX2Yb8DJLsKznwOXsFJb1VIDQ5MAiKpnlwkJmEnVXTwXcpTR0OuXlPZWWmghonX5559FyeIiXJZS3aCHwKfCiboWyuRp+\
    +Y62DpgaBdJKvtcrX4fWYGiJNKeKUSVXSUbQ8hQbkegrbTEFnBv9cP+HQrmD+5a2AVs/Dy3aaNImzKo82ORJZqp2hwFUzXEJ45hJfXXnfjfrabdg\
    +LcKWpHJnhEfXS3etOhsOhfeZefx6O5QJ1UiDRDW/3aTmoFskIkEeAd8qHcmkQBLOXIqCbCLF51l8KT8khN7LTshSp5Xf0Hrnj3cHBk/KTLKCpQU\
    EWY62oNedDIfg517g52lXgBldkkQm4TxUahbmhvq+ChozD6TLpLbnBZBYhQuxl56SSSMXbL9U6HmXEbbDUiYU0M8OeEwZk+TuZiiV2Ei+qUEWZQ6\
    AV3jltEV29d3dHblMQV4o/TZio0+qcXGaZwdUatbAVyTG0EZup3ulPg0iVGGJFxlxihDBniEVESdkw7wvhetUIoMobdZ+uh085xhcg5jNpXuwVZ2\
    72D1R26m809DT/EB9iCL3RJVqAF/MaoPY209ImjO4NYW5IDX03bs96PwR8LW3GzL+DGhZRjDduWG74Qw9v4Gbqy2o/E2dXmnsQymDb2wX0pDbChM\
    TN0Wfos4O7O8yvRFhUJTQeIws+X05qHulIaM3mBT8y5vB7/tnBHyspy4y4qoFoJk1ouFPsvLghIupKVVQgy1YwAkiqXMa9a0difQNLMCXjRHomMi\
    nOH5TOjExdCMkWxFx/LBet/eFkx8iHVGDKbkOuMDcOmg4vsM2Ar6BC0r7+hua4kgEnv37QqiE1RcHt2d24NApQpBviUjGulml3oN2GRlolGQYuqs\
    rbPQMy+b9ArgOweri3LCzio7tLdZhk1MJOuNAdLDTuAywGangH6aSF+UUQn/e9BPqMZXcBJ/NSWe09fAiH89ujMjCWzqn6QBToT+H65tanJYMua0\
    iH3FDPDr7O/y32HMJZT5PGaYhvbRCB5v3ziILsZAdIGHNQpDxu8Z10sTSl1+iFp8nulhKu4lli3NA4rnojAt6aMzwcJXlLqL3J5Kz7owVZc6+LJe\
    XvbSBvD2Zzf6SjzremhzaV5R3lE6pw8IuqVDEIxmSB8MgF+mklKTmeQLUIyng/MvMlX+YZZqcZq9MhhNUR5Qf/aX5ha5+uhSlUWZncXyUrPIRFWG\
    IuTL1MaioZ4rwvQxXV+WrS3iJ9fyE6vmH0dICyvzfmDDnI2MbwECUY0Ci3HrB6nhYm7Da6OfPtUo6/9p1J9lPAe5lB667wSEFvcDxzMn+2nZGT6w\
    VUN76CEuxJBN6oPdZqnrEC1AgbpHnDwkYwGYtCFMjx2kfHlZlBOmxw/QkKLcIqdugks34Y3ogrg3n/A8rWI6eCD5OszSsSJHfWOO59miXNyG6eim\
    IsMeDheGI6pwZCCb04vmOCPDYRX3DcfTPPt8YogYxxNssigRJRJPs0pU0XGeai8wW9pBI07SSIgTh8kY3iw3GaYhSNWDLHlRcpIpmaH6GfPuBgJB\
    l/A0vV3+d5lBNQafKAbTDzQFIq4BaQ26PmHqZUClcUdSE0VyRW1uf4+GMJ19+5AhJ3kJOaIS8p/j/6ExdvZ5J1n27E5Yri7rJLPRSRLIC5nElS6P\
    QoDoJEzAL+en/noKr3KmhPU2cKZm+if5PC+G6USV/6XcR2mEP3ee51U5h1z+nHlY7+uUsPEF+HZR1vs0waDXytD/QI9fw1m8oVGpjsts75Z7DVFN\
    P9Ww+PXNKlEtanzZL9IXeuntUocfE/rLRY7XaRau3j3EAlrcOeVd4ERN4A1yllQfoiGBksfIGSjh9ROAuxawysZJnyqTFvL/rTrNQHCXmZDBLZcj\
    q0bva3r03FzT212uf9EAFNvfTA5PHT6Gd8MxyWVodcomPc7mbUtyGZr+IJmEImc1S8sqkvhSxcrPnMQKmbn1wSDrcJpDs3d2t7YEQ7Ph3cO0x6zd\
    LVO0vXxJU4k6bku0L5e5vraqKjoeSLYMdkI5MlwIS3UEeu4j9RHLkdC2wABKDh9e36XChGS1MiHr2NHZsRta3I62boANqRB7w5kYk5RGkKne3btl\
    LGHY+9lyncZT9BJLV6sYaZEXFnCTIjA5U2xwnGlSpoOrGRISx0kzmQCoqz5rW13Fig2VVSu3Va6E2rlEWqKlFg7NQryNwYs5UPhcoPDkOuk0nmLR\
    ha+qq63G+wWQY/L7RUzX4P3G2qoN1RV4c7qpYOiWpBKPWoi2CeQoEs/2FOQopVSOTl2ZXI6yikd6uTYwq4QQ4ZRlKKW281Y6GQp6ZD3QGG3RYAye\
    ckNiEtUWKNSAlQPtiy6zEG0zsDSSkLaTEOhXEtVqort42liWY6nQw5wQC7g2NbXCgh+smsX+J2avW6UcyA4/6kcUjTbYi8XA1gxEb91DnQZwZzLx\
    QpUwLP9vPNOcoCzKWXkdcc3S8nVo1UOSSVPuqrO8ZV69QWqlO79r7YTyvLN79ywXCxkuNmh/Ci/OS0BBZuA3cjldaQAsN7nfyMfkBNvT0YJ+le5R\
    18b510CSi6nxcZNZWxYxDGOOH7En6rs797buhfjn9OKMOiiJIkC6U/F8HR7SGa7uCIakKYaLq2QJJrRXLqbz7SbdQXfCBLOrqbMrpYER8v+kyYw/\
    SyAK5HrYpMwW9FHIpGNmdd+csPIH6B4DVhgT0+zhJt2LFubyYroAu9gBBSXDPT2MT5Uy5cyyqkN6shygh0x6GO/y+J0O0yFjzT9q0mPIxpRnXmVo\
    HQ+SXPFSynCDZss15stT0t9JmkNFBmpicWrdFEp/1qTPyg0q4qm6TDH+10bk+9La69oG8M3ydJWSChhly9Dw9uSexuKG7d1dcupHOSwy0SCZc8wy\
    Kcwo39XBUiclxtCVVcZ1Slqxs3WvJQ6aZWXdxCtnn7e1Ra4WaXCWa/s1C9u1iqXMO7pDTW2Jg0tvSe+PFK+7ezGNXBa1OQFvrFe0RLdeyhoTyVKR\
    9FWTPi8DkNt+VC8ApXcc0FU+ErHuC4D0fQt6GB46OWGcgFNZy9tUlCjU3qd0ZHrYO3a3Y3jabdmJFCPpUcCot7a1eflcmoXu/pJJX4Ypm8kP2rno\
    9UHZ5NmJW2D1VQLx6Lv0HFPH8WJMJ32DNxkuPxQcWAE1RdQGur6D99Ld3JMs3fHK+O3BllKvk76lJVjL6DtYKt/9SERX36cfGvSDGE3YBiagtXmc\
    u5Or1bF7g1RAx5oi4pmkBX4KcuJ/Bi/H3EM/x5e/OHUfv1/RbwxpNZfWY/e3WPYReDBpPDfKOsogbY867ZCvtKmriQ6sfYD+YtL/0l/hGhOUAScG\
    ofE5QH836R8gFBzYPJ30L1b/1dnbS6lXngGohz5hd+Dg8Co/z1leiFalqrvTi1z5HOa9qrUdm860dtAn/zbpffrgo5I+xvr4lA9u+idGagRObZyb\
    CdD1mU3i7n5BWtWJ3FhNbmaaiHeF0xQu4c5IkSNMMdRgYUlCRY4YJvJTK3LcdJHwmKIAbEUO0xq1O1B+oSlGgiyFRSBKGG2KInnIaO0Kb5BirMkC\
    mldg5yjplVCemCCchpg4QAHNtI6YZIrJcjfVnWGIqen988X0zPzzxRRRjJ2ZZ7Rf+EzhF4H/F771vxKzTDFbEmWtobL20D7EAeAtQMw1xTxNVKiT\
    44CYb4oFSJnTyv23D4kWmWKxOD3WRxrPl5hiKUioaAdop2C+KhhZW9oWE3vpTmyz24PNTd36lI4+zNVObJ/l9daCjGgmJIXQ3W5Z0LNOQbD07DoU\
    0dEmTU5VEime1xHAmMLsggFqNCkR0qJ6LcGXGz3Syj0AVARk/ShRfdTllYSSfUC0e7Wdr8pFsfeznGIF70jJthRFZmggAlnzlTCk0WeMxOdX/a82\
    Hs6NmcXC+C6SneMUrLceqQgi1LrLpp5m8TvmKs+x+1wqwXDyeHcr+k+2nV83Kx3Z9lhaaZZXKjqb2tUZzacg9rhYgmmWwbLNlFo4Ph5FjSlqxXqe\
    VDskYJgk7QexHcYaFdehp6JoRElU2G4UbrGOypnLFRtkfA2n2AT/AS/mcaMpNsszJKT4z5TxCGzVQML4AwqmjKTBboH8jcCUKd/uUfp3tP4tkr8W\
    YJkpgcDGc47SQkhHLjubdRMT4c09Gd7cU+HNPd3n9xSHyXeM5vDVPHk1n68WyqvFPgk/dpTm9NLSHlohbXb5dj7sC5X97rpjVGvZCZ/FMr8sGKNK\
    yWW9LLtVg3ut9QxF4LQNLIRcjKhcZyMSeg9t5dwmH6Vt0nSxmYtQFousyAgGqvCORe/ny+8CnqH81YGTrymn8HYZVy77A6CuL+P/WHqUBQHCgAoc\
    1Z7HNyE3/je1lzqq/G9Qrqf7MG6P0r6jdJlq1NnLFGDYCNYC5MFs67pDZHDpNx72H6VbOE0tC04PktvnH9dDd+Fz1s58Gu/42zPGH5AAb/zovgOc\
    /dDD41WMNX7wICt6OJ9HDiPTxw/bLRhFxvtUYNCe92mqKEdgghHv00QB0zFmWuPbwtukdG0Xbp3rQZnrEyd0RXQFD1BAPXgmTIcP8oh7ns+x4kzP\
    YY2EavWx+h7qPdFPLzRaHXOUXlI/n+uh16oDR+nNg9yMtw/7WJnzTk1JH9RmB6lIDtXXMRu+ySqOb6vxOqwnSq2aKL30vTD9hJ9r2fTPYNYbpl8e\
    pNHy899xGjz4g/5az4TpqGGY/lyaixt8+Dc9Pzz/jGlCUS6rUt7bxH1sd2UR5Qw7/X3gSL3AnWnQux/IeWEwcZcFMp///keukJNyWnxJx9l7iNmt\
    xh6RVe3X3RIW2X2w84d58vgiR5/Ig3JmWQ36dGpJWAzvEyOypA2xGAWVzI/kdzqeOz5aZX90eU2Jmlp6kslZPwMtKjkqvP1iSmNWj5gRFjPDouQA\
    DQ0gdVzu4UCkhWNh5D1eG8a+wC0kQ/BCLxrzb1rB7fqU1BLETv5P6KjlIZ7Q4/xhwZ17ODIpY6aPOI2nLydZiHAdysD6jPEHaaTfmkui9KA1idWY\
    FIhlCedV/Mi4yTF+JGICjgJm3GcGzmt6RFfzamQhqymGR1akWOi+6z5WosiLg2SM43/ZXD8H6ueUy1O34CCN9xWIM+1aLVa1miOnOtKopfo3uwFl\
    jkgD4qs9lHLeZ2F0NmruElO40izv0TvqVI2PMFpP+/lq2heIcj2hNUbfY/YXs/UXU/BFgajg1NaEgwn1auyoztiPWRYyoKemy2OCaAy3szK+nfPR\
    TvX1VRAkDPh6gUY+mIn11i/WSTcAf6BXVFv1PyuqHj2i3qrKuQl29nrtT3CG76hoOEin+xzHREPUdh6Z91bmG9XpwSN1tr3LR3Zz7p9l8fqkf55+\
    1llfZr05/k1Oqk9SjEmcvesPpUIppdQjmUbJVV1W31BRt03ywBlqlcQcxHEC4ZYWRGHVYEAUknFYEvQghclbxqAHloBFqYUMRRbGtQGsF4K6p69W\
    RCYUpWIatDVShuHY0zipRoAbxnFzoLWp3VSzrbxqAwbXzXPYa8BwPLVOaRJgCU/FdFbGfRgFU92PQCImodc/bIcki1hfjHrOtEJY+hPjQ/io2KUg\
    Ed0gueYkQ4WYrdKdJuNgAEU0Orc1TaFdMsjefJVqMSKXj8BVqdS/RbAKB9hpS5zCTGw3V9DKqAiQcbabErcwtff+mgRaOgPas7SIeVUZIuZVUg16\
    vFZrijATz9JhIf/LIc830CYD0A7p5Wdnw5Q3I8Q7loQMi2A9al3XObTNAPhDcojO82AAcyoQneiuZhMwxv8dTGyhok20KgEPz/hBZcyjeQHtNhDO\
    MnVE83bqiItonsQmfSldiPp0JjeDXUFdMPrdOzAM51K6yAodEUHOcKk4D8Ph0BOvozwHiIRXAo7Qklzx+o1ZaTjO8uw4DfFYDDIqg5Ob26lCccZ+\
    qyR4N2CJ3xgvLEdAq+gthbObWtEuTcZXK23a3ogeJ49uUuo0Xs1O7kN9DI9EA6TebLIdp361AmDotNXI+PYeaLZWqcCL64L7MehSs/Xg4CWSEoIh\
    L7IAQugcqfJ6PBOP+jymh7k7nogx44+8d9JTMsTPDXQh8pVKrsMfGu1C0KL0LUt4hKASz5vMU3dqLE9WdoW4Bw0EJxgo70XyXqz1vkHESj1G/dge\
    X0gFMYBUxegWS2nl6gyiLmkgGPHFrRJNP7mpxmpost6gN0/JKONVegt1fzu5UcY7XL+IuEyh+LHq0ZKGvgp8ha+A0z5lY41XFah/R5SxhkRbyFri\
    RessVIWPzhj6Ahj2mpXt7cHOcpDgmPA5cu0OcF2PSMDyozzlgEiYLwH6rft8Kf/ySMmWclBXzwttCViOjrGZpd8UcQlSCCDLG+LzB/yesWEa30NT\
    LPEUE2N28ulILuZzclToIeaH4MPua+whloyV+HTYzWM0jy/n8+XCY7QI8rLTAxKvDmCBlfANLwOfv1pKOfqpsjH//B6qDtP6MDWwDKPIAZBAz+Yw\
    be2l7T204xCNkKKNefCxPb+P9oDV51xCYPWfhxf8vD4EBArIvw/bnvCXwGO2jHbS+dzZgi6T8Pk5J8HPSWHABIOWGjy2Omjm/NjH8r8VeHABkPES\
    fuLVgHnWY6Gd0mOfSr907j0+HqX7I4kauAJyuu+x3O7yPiAJ9QEtAXKQl+FmLfvnphpu2elhuuWgdNM9nUVJt+H5OQDi36re3RWmu1ncdIhu8PHr\
    g7JbWZBWmuOPpH5IdaRCYuTSHkFphxDtFG7nTl3aOaVGUU6R4XmSM+2jp9HFTt3FP+SyFvGIMIO7Vdiv+WGJXSaG4xntIy6/Wao4VPR5E/q8QAtg\
    uE/PsXpvYdQzg26yn7rinhp0g/3VGLjyx2fF/+NTyJ6lz8lJXaGxHiGBKvH30RH4M4/pp2ON+kEP4Ac+00PHD5Ebj3voxcN2pZkNnrrK4P2SuOrx\
    Wd+q18tahJi4rxolLOqjlxBZog9+AQdobj9dgHIuOQDJ36uN/l56rYe+4PlimL4kLU1Nzzcwb3vpWz30vROBSMHzKPskLdGwBtzEG+DzPsaJhjuj\
    n2arp3wHCcn3pcBI8CF9Nf0g1xUrDlj7UP37o/J5JfO/acnEAd1twXIprY+DVaRvS4nAxDQfJRUK1NRuKytvqKytScQbR/P3mfHJLqnoh1lcQu59\
    9iAhlnhn/f+4+w7AqI5r7TOrle5qdQVihQSiLl2sJESxKRIYBAgQqGBEscA2XqQFZIQkayUwcY1bnDiJHbcYXOJOiuPY2KwkE9skTuz03nteen/p\
    zQ7/+Wbm3m13VytB3nt/Eou9ZWbu9PKdc76juNfgRu2A9GuWIQCQiu2wkJPcprQpvLb9bCoaI2lGmxvmNLlQODTMKE3PQIZqi3oFiAELZpQ6H4jj\
    8YFg6TDrZ5jB1clYqq0WSM8EzqfdaeTXSqyaNZHFEKa6mqv5E1Oep/15NI/mGxAuJ512F4BJMZPT7nm0WB6yHU+7S2jpUKfdqvTEW15aZpvPKn1i\
    x1MKFupVJg/Q1fCB3t0NN+dT47JsezVapy8472uJ56Xa5EOEtJQdDbWsvt5Q3d6aPcot0ZqU290UX3AoMKp8o0mbcFZXx7tUh6rzcEhvAmVi4qFq\
    LW0x4W8nxkAx472tVnO9SKp4SaGuRMcSO3y6vglbvbW006RdMKId+oTh449aNrK2y8NVKXQ8otNgtWPr2f6t8mgPtRngpHc8t1jEjLZHMn9p2uSc\
    /C82DXuID1Vt85TTyI6h6A47o2R1GAC2R4Kzop9bZp/SY8ig/KXpM73TA6ZIiywvlxN5k9aizWkPr+XsALWVlrmp+QCuB/G4H4H94PiFSbGXF+gb\
    MLfdmOqggk/dbJ3nYfPe14O+6nPa/19DbzXpbfCsOOIzyzXK8WKskT5ycAfYHb1YWOT367rDaMS7YMm7OVar817ejAY7/froDrVATkJ2MZQWKUkQ\
    QOrYqBULzyQK8BYoUXV1tLceQRM9hEp5z7+BZW+eUo99LCNPAZgnnjBBxw1z5Z5QLYNcPM7lLDjc2WInvv0+k94PJCGOP3UefdCkp2EmOwR/qgFH\
    i/FozTkfndyJn3fUGKPn1ELZb9IAZm0bxXmGHsE//dxlOoIH97QFZ87P2AOxFWMBOPadthcFq7u6erkTBbsbQr37u+BA4yP0ioEtcYxLv/bOQwz7\
    VNbLxDhgcG9QWsNDO/bjcOgQfSToM7FZ0zFV4huCnW0dofDM+q6uA87+l1JE3HqkOzSyl+qT6ePOTX67htHpZt6VVI/OodMFtBUd9ZMmCxo/zA8+\
    UQDMxnE93V5An0FYxjZepJdYLPC5Ahghx2EG0uR2VkZVZADOmJI+KPcUFdjGINwOGISiz1P3eXxvJtznx9yPknR5ir9nTBxdnm+Axj5HEyycAYo3\
    Lh1pCoKKUs4A7j8hFXBO0TQ+os2ABo59OTt6WapxiEY+glUoqCGAU+kinE+XVbkroBdR/QJLRPj0uwZ+BOfhsFqnsYQGHFq/VGbHrU6OK6n0OBoO\
    0q8pbQArheOUFyjJKXH3w+pVJ/YRPhyzNCDwAp9S+ZNBHB5xyNsHg0QciZdqTGGe/G8tF/U8llSPPcPCICP2hUHL+BVf43RsOEWSOjwX2bW3X9ae\
    n+9w/6eyrEGwc3FJGsu5LL6DA9I9wzEqrPAdtq6VasDi7Irn6chRKivKPibVSrhWr2nxXddPb+YXN0Xo1gi9XRW5AmDFLn56+yCoI45Rkx38Hofg\
    5a+St1ymnXuCJhwng2/eXZVzipa1cNBjCF6Sk4Xk+hm+YAToNRoj1RoG6WFZwZVloEV7XGVrZpmbX7wXQMZT4DB8WOERdntEa3oC5b5BAVmFy6CS\
    MF8syl5j0DMlvjLupHDdYNXaCdk9n9Ymo7tO0XPcnU42BFSXcMPNhdvqEtBQOVLGfw9zJXKey2Q1REDDmJ31FDRS3j1Ig0ojRfWGV8vL5MMXXPSU\
    nbkaqKZIZGSezOEzqjnP8Ck9+kw1PwFY8iYFLfBiGtFDa6x2K+HRg0KqIRS4MHnoEIXao6YRKBPcV5/Vegov87/F/Psqv36NPkWflleflY4Lv6SR\
    hS/TV+nrVBKPLHz4tie+dYBRBfxNTYEsSJaNBEzh5xJTSE3KkdKdYPO2NWtqm6UtaaI+gaQX4CDraurqt22pzVKEb9nbmmvW12q701SsXGOkAzbL\
    9G5W6ZD+Garn1sWDF8tKM/Dp4CRtr/MywFpigOxtcgrx4pqOdr6XepNKV3NzF+8Vp5WmFF2qCIwTTKapjELGS2aPMGJ+EDS609LT7Bgg5Eq9PWYB\
    /QzN4dLK4XuVjuqWrtYDLJu70N8qswAFz+k43OdTaWpfAdPhNKEMdqoj9BWAJCyng0OT0S3EXLoolZni+cipZaYoPQimU3TwchUvM6kK4DakYqHO\
    Q06SP7TECpMukHXe1dcbe/DP5Wg1YeXkd4bz4R8vwb3DddojD6a2K0HrYJomon1Y9DKyKj0Nctd9uDRV39naE+xkaXZPHEiAMjh2kjQP0xRhyKyi\
    Vwi4afBh77o6g/GYVstjbp0BBWMnE1oDJ6LZ8kU41NrX0957pHJ9iLdXwY5mfZ+GY745jjIpJuD2EU4HQxQDLscucvbHaFIL3El4GHXZj2lNHVc8\
    ADs8wdaOCriZQHQb00hvHeyB9W+OdJseloa+Uu7lATqRH2vjzy/3S1RGqp17wPFlsGyzm1OR0vwJzlM8koUErBP9sSvlgd4uudQPuAL9ocfx7FEn\
    HUXkV4Z6Wyt75Bx08AovHaIrDUiECpONjcJawK8Qjeoh9N7TWy1dTdcadE0akkjk+7oRsj1KJ4f+1BanEuOQjgo78c8VBkxCUmGTcMPnwdm9UNaU\
    1S8q4fUgLH0fjqrkJbDS9izkpZtgsZsPLYMNw8++s3sHD72TJ8nK3oPdSKwi2jtvAnLhg6fEcc5Mf3W5PIet8NDdcVyNi+lek95N941M4Ww7HTPp\
    fhCMDZ9JHRQ2LrXIPYwl7JHhQjgGoI2h7IkNuIEYEx+ItwDSIQRvzR6nOfjHsgLOURRqidBmDDOilxGVp9GoH0pAU2LCYMQ9qgyB50dNMyTakI5s\
    BBmx/EFYZB0TkjYqtqk9YIoXkJNT/05CDXzlRXSsUeg+U6WPiTFaRAMz5oN89EUjWj4n0msgfRwVEqOB5IH1brneCgWl2WQMod0cyxymy+K2A+XY\
    J5NkF47YyWfocwY0HzLCTqRJ7n82dvJpZdJWQF/CvuurJn0NLjM8ncHOrq3tB0Mc4isFeALHyoydfDNqtTs7WtvcCryug/uusoNXijDvPFoPYGvC\
    ex5Y835TelbrOdDIqYY5yW8X4FEC5vLjzDGXnw4Dc1mgMZcs6cE+FnMZz5hL9N7L93kx96Y81sE/pQBdWhyrWoE65OVKlRAXnxGVQgiCdcHGAOe4\
    ASpuOE6TGk/QpFM0vcU3s59mV0RobgTe/Ba4nwqUnaLFLeUDtPQELedAEkV5gdYQj/T1A7TxKXmoBJ16g/5t4u9fqFiaWFq95XUab/A5x4MNnZ2J\
    rZLarZRD84FbXBVoaYzQtg+QVDAhynn79rfC8qTqM6u/OZN/19GC7wb4d8vciX/ZwL+XrrrqYdhsXd771B6kd6jCtytClxyjy4/T7yt8QXm9+Dj9\
    pMLXKq+XHKdvVvhC8nrZcfpshW+fvL7/OH2kwtcur7cdp5OQ3Jf300EW7Xc/Ve4LZ71I2wfAi3/VU3A3ya9u4Fc38s1NLeW+W/Rr3636op/e5nuH\
    vo7Q7U8xznEnKrUcWhv3DNBRrlvfgxF6zyl6tOUUPd7ie7IflP/v65eGR/xC1ToI2PTLKjfAiHKAUCcRCxcI3k+DEfpwFj7xkmy3lzntgJ1C9lON\
    eMOXH5Gt2GiHezWhfaVj07tFM0+B99Cj8vcxXh3w+wyDhvj9uhiNXzFGLJW/VeJC+RzxgtzsiIdfxMMv4uEX8fhXxsMv4uG56h5lNPp1cGVtz5P/\
    M/PN2ctKwYOWJZ1/fsLgCZvBro82oGe5GJlQOMUXub9/mdGIb8irb9EP6If0Xxqn+BH9hH6WiFNct+5fn1rGvQd//pQ4BXal8UCFq1QCFWl2samQ\
    ioK1tTVr6+saa2PprxwgCxcLNfO31G7d0mIF1FjF6OatNfX1tWtjH08BjRKnu3vHlrqtztxdHpCBi8U8MzRtWVu7pXat1EgoalVHK71mNfXw5gPS\
    5sypt/RZYCgjjZE6ohylM6j3szyrHw72gFzi7Iw0lP0pfD/vCe1v72xrbu+EPG7RcHIp/QcjtRyVxlnYeARtV9R7opt3SbignWMra5LxMDjeEpKs\
    rmti6yUGwRryxBQDb1WYNBd05MpSYX6cm6H69s4DoTZYGEj9ikqq0HYIxTROM3hNgBLLklS6HItVjCqTJtIkXC03GQocJ3m7HL8jxVMrVKwaaSmC\
    qzWSxsyC4JyOeFGa1aEgtTzaQBsN4BxJGiJShSETDRGLJtxRQ0SShKfXENnq6M2QW2WxHEj+i5vL/Be3XbWgfNk1pbgp9e9aeN7iS+aunLvyarlx\
    Vg+7MFJDbXNXeqkZbiPlId9yA5WKBymXLqZLDbpkKCMdCQSkxwD3pMMAeSisr70SZ/1Qm/8yVS4cyfwXbqvdVtvs37W1ZXPtJVywq8+7evEll2EP\
    fJkqmwy1Sxfuksuw+w7SXnTTfalxwiC1m1DlPAuBeZAOahuCoXHCKygsnVI644S9yGkUJzyUDs2W2gjZsn7QjFIXYWcco5UH+AH8XDbblgTD5RYe\
    wrrgLHXfMSAsdYV4zR4vdzaphXA7zomhVhALqX26Byd50s5XXBflKnauKeADfLfWqxZ01GSZyf3SKxt25nzWl1J+R3d+zfSgSQ9B0eDcaWE3Kw2D\
    26J6EXhmWyKkR8kw0N5r0vvkOJIM3x+Ip8QTSllgnkWxh2MKh0OdPWOyPPBEAv2dZNoa19il/U+G/SAAkaxxobZ5HlgLnM/V41drsWS6sNZNxX4R\
    Vs7VoL4ROhTqOWLRQiSTWQ8KUQxJSe3aKj986rT54d4tuBfkFgvm+w+2d4I/fJ5/jU3zZWUJpDrQlIyl4NA8TVWzOv3+A317uHY6/BWd/lkLZobh\
    rNDfDaqmig4/j9t5eN/TGULq8N3H6Xd18oBZodKY1bnJfu/vCXEzhcKKPGNj1x5/uP1KmVvOWI3MKkhEyjX5k3TSyVUiNelktvhk3743FO4NK34x\
    x+zpuJdz6rMWzgyDAp3RiHwLXmreXLOmFu3FCMJL9PJIMCYPLC1i8CqhiMA4LYMRiFBP015MNpb5xLliRv8UBlHFrksr5l0SmLuy9OJ58/hnJjq3\
    xRd+rhwhoiLmZrIyY13+oskSxXnS9UAo2INJ6ysmSxa/xgU/EEpt/fQN+paBc3iix4Nvw2NlplYsfFzw0Pe52ldvadpUu6UZzfpDk08OPxqBcxy0\
    409M+inWgVx78sLTn5v0C/olb/LAicNAHehapPJbOrI5RyO2DfRrk36DiUiyJvH9Ix767wQvO/ik5NzijORry74tkv3fgGvK9CQwf6K/mvS3BKM6\
    D/2Dv3Fp6a5L5/m581zcHPDQ6zxjz1xgwOPkkBxLlKFF5xvChSX/BLeDTW2VvZeR6f3/NltO4RFe6V9ySFtOAZKqTGw5waQzisvBB900plcePgFT\
    rpy45b5ZFIoiQ4xNY+spisFlMTJbz4tFiSkmiIn/FltPzvpkU0zBqp3NO+mDYTzxm2IapjRpP8hDTcwwxUy5hCptX4y+R3j2EXNMUSrmjshvaRkf\
    jWwjMPRwsL2pxdCP9Dd6BM8sbv8RnDD+RHvBN7TApJkAfoXgM80sGuUR59tugbZ0YcBeLHmzMCHy9qUXncDDKAVlN9fXbAdVseADzWxg7EJcYIqV\
    mLyKe4Lt4ZB2Oheu28trKzd1m0fU4FjQ19GBGlljirVowWzpxptFvmKdKdaDFsoW29Y7zwkKWUigM3DWLF7dHiPfvVhsNMUmMD+ZWoNYpuRMHDhE\
    anN3rUaJLYqoUfYMp5Mcpn0vS63FOuSw2RRbkcOxOodx51t8cbspduCLxfYX44OIFrHLwCl5VPwRHd3qYpwcN85NPLzzKiMuNcVu7INNHk9NPdr1\
    NBILmmIP9q65cBAS5y5wChqfDyWlNAcp7OcOLdoz1lr3CD6oVFb5gxafmF9SY8mOUo2O2ypJx/xA7NuCvUE/ZGAecZDXP9U7N4d6DraH0cNWeARP\
    0AWJjzGBXoGJR55j65wPTReLXlP0YWaVRvIoyGFMLe0o+xFTvElcpQDvcEjpIDievnhk4YBS4REsxxwlgYkL+0J9ocY+NfrfbIobxI3cszv7YP6s\
    IHiOBCK7YC8nsgfrkUegATTJ2bxeRvw9AkS2LHQ6iKa/zRRvF+/gIHJI61k9hVZxqq62ce5QqwSq7XZT3CH4dOI+LOmE16Xf+qRgi01K2SPu4gn3\
    ClRMWB5pBZ93Lhf3CpoU3ysTjqVcgfeZ4igOIQwFbQZvZmevR/D8muMvPczznUc8yLU/1yP46JPdUHcRo3qCZY05jU1bGmrqPYKFiKPKYuuVe8wT\
    wOz4sopjw3M8N37XYdy8D3vMvj3NfXs8go8rYqFHfFCeD/n+Q3BPg4tnLcSPIzyn+VSFOGmKiOiPGqtcVjpUlaRsp4z2mtuxYAxiZL+AjrnRcVX4\
    MA96v6p0fzuDq/Ao1bWX8/0Sr5tVfrn8YKjpIIeltyAI2mwi2YNR2mVx2hQfER9Fz2D80fn07WihLD6GIz7XN3/4Ve7C8VnhfX2gSp2gkBU+qKhs\
    7OHN+gF1ZpPsqlJrKmyIT6XwBC8+w0m3qclLTsQewetWztbVOxbM53b8gtwBBttixuaXxFcM8eW42bIBfvnEVwXvubMOBgFNlG6Uo/UbfCkxGfTI\
    b5ni29I4oT28tacv5BXfFd83xPcsbXOZEosseRffiQb6AeagON5s/ZIz/V8MmcrOtK69gw9tW+XAZxGat7mucX197e6tNes94qfWuG8+El7XEeRF\
    +OfYDfLpO4Ts/NIUvxK/Tk+wwPCl+C0mxN/h7JPwEm30e6hbYRWRDgHFH7ljX3UNpsQ/m+IvWB0s8yJ88W+m+Ds2KtlyuvOIf0rrqtjTNjfsG5xi\
    uYXSYQ/ya06OBXIM4HNyeQy6WJZYHlcWr3o2zaZeFHCw9riyuS6q/MoQEfeGvFd6dbjn/aqnSm90PK48ziefwEN82o/T4l9RmrBjGNYKHafenyyM\
    do1xFRouX2bCaNdYV9F/uDDaVZAwOaRG07YXuMbx1OKaYLpMV/5ow1VSIDbrZ1NN1yj5bEoBNj3xYmbXzIzFzK7ZI1DtL3Ag2IwXM09IEDNP0EJm\
    dT+a78fE3PviCDfH8fPxmmTAByFC3D0LC+z7yVLjXxFyTo0J5+d7Fg/Y9yCTmylllS5s5TUjwRz5Wyp/C8DSRgGOUcZXDVrbuYbF4OXx5AT68rwA\
    BNv9tPQkiwbtp9V8uYIvV56kVeD9XG2ZKKylWk5QZWYdPsFTpBsyRlFbNkjreatynLZVSI3v09TcUO7bFqEdoJJ8nlY/D5XyoGTrDJVHaH+EOljA\
    nM0S5sMRqMWDnHIheDOfp/PKfVdH6Fr3wvJBuiGLdlRIcoBjZ96LdCL09hrfHVVufe0PjaU7berBxdn8+O7FOb57ucj3DdADcNsleTRH40VRzsPg\
    Ctgonx2jUuXS67FjNEXl8LjM4fs5hwihs1hiVLmLso9SLif5lBveulZnR+hDx89cDwoCWewqTnQiXHqpgldl6+TAVdmN5zL7P0QWjsmc4CUc1Hdb\
    1yf5Wjsa7+d/b4LvLa+mUdjA3asRWvHzrAcGNctHo9cYdOMZ7gkJAcdaD/inmahwlfgXzYYv+ubyUX8j7xnQxsYEkLHGneEeGReNG5mhW92XlnEo\
    qFRUWDkesGkEV/teYDG84hJc7TvN1wP00eYIfXyH6jdegH06mSLNZ5gb8H3Sd0eEPm1RBTIIbnetz8uudaG2RHhGd9F6Vd28xvNF9SCI8/lilfRM\
    v0NdfVc+Wu37XoR+YPXHGdH+CEbSHx+nMZJ3Y4B+Nki/ckV717e4C/8WhhzZZc/IVH6XOpXfp0kF7rHquEYv5CP47XQ3vZt/VateR8YZWpnYWGMS\
    WpUv/4QWSghWKGk08CA2zrAS4ZZgYE63xHjdEmYgQn/x/d33z5jGYCxNh/q+nCCJHkaNlJ2iN1rG0Of6BW+DsyLCaMA8oehHuDX6RX5jWXmhKIgI\
    34AYHxGT1ODIBiOqsgo6LQqlNRE3vZg6KKZr4yNZc9+vGBSzUP+LT9GfWjASywbEbB6LhYKzuJ/flsPeRbUCPygUFWqM9ovKl5+1h04F+CNW6v7d\
    bIhCg3clsvglZ8CJEfcchf2pVVjhlao7RK/wpCfmB8q4G58UCwOy6IXivIhYXCiW8XxxUlQH+sWKQrFqQKxOrgMZPlDxgqgllljU7VA5RzUUW9XA\
    c4Q7UOIu7xcNdvl/qhM6z0pIzXFlHO4FHgyc1BZJ8Fqu5pviuPmmJJvT2mZPNT+N1sf5sLFpcaoPH0ywjNjn0VfkAtKjO8Er3AUwEp/Qc+6qwPOi\
    +hjNwbxezdcLpw6IiwbFJVncvi0RcVlorGi9+36LDTYw+aQITT5K7VboQbFPjVhrxsVDq6kvt+ddvCkUHfwUQTnM/ELRyW2gAqjKwVN0yoKSEne/\
    6I6I8I5oyU3Kep0WuWH1xPCBC0COKlDW9dqt5jq0W9mgOATrsGa56DRWZHNerlziroALvqKKnIWF4mq5RuTyNXzw3VGVw538Wu7kuRFx/RKDb27i\
    m0JxC/8rO3ZVLj+7FXejceeteMl4nKMbiF7ircorKy92D4i3cZiSvIh4Z5WpZ7iq/GKj2H33A7S2JF+V/k4ufbE7Iu4uj4h3H6Up6ukxPDX4aaF4\
    QNWGzJe6VNNRSU6heIizfZTGlOSC94YLoJfIUUWjjtGskly5LG7BO14KN6oPjEK8h2XopSUmF0x98FGsiDm6ZcQ7d1jZezzmuf5uXolXRl9phXkS\
    YfK4JpCZ3ELx3uM0riSvULzfevDUceKPPh2XSr6eihcFSsxylc4znE6ZCqQenJD95URJPi/z1kTwvKzAh6gUGnvBlmJjQAzIYKc4hKzIQvGiFfhl\
    VEStrIhjtEJXxPl2dZWpNArFKyhBrpxxPs7/ygIXitfsZOweJ0rJ9wYtMsQn3TU8ps7Qck3lI4cXP+Urt5ygeXVVIbaTmSKE/O8NzN0uOa0H4Yxz\
    6MBZKjA/yBuPnl8qzoM5Xf5QEUX0MwXDCu3KJHRMrpaV/5P3jl4gXXp6uZ1Ho6RxliN5DK8uvsMB7maF4tOF4rPy4vN+noA/r4fcgPgizzfy+bV4\
    fm3y86/z46/z44j45oD4jnz0Q370QzlOf8SDUj76CT/6iR0ZMfUCCARWrwnLFHc6vYaZOX6qeCn7cZvx+ihNLPf5rAmgUPxM9m494txqcBUUuY9R\
    Hk9ZoWPkfjaQxdMittz88hf94jegOi8U/12mtry4vqlQ/IEXmEHxJ34wGSM52+fjieM7KohajD9Rkj0g/spzH4jDcvRY+Ud0rEyWY+x1OUHw+IjO\
    jpeRZyI6yCSBf4uE1EO8MWp8i/bElvFGbkO9ar4hV4lmdESHMNmxYdDFXQDLdBv/VfOmP4Glg6cd7NfUWvAvtRbIlUGvL3I1OSOLqDYCmOb1AuFy\
    YS+QuPxba0EZVoBAC++z3ZedpLsd1xjVGLmFLjcmHleOTg8nAb3yRCtpFWX9k7ZjnUwunQFjEzkAkt5lqXeqEhhO05VQr50aLFHrJ4q7LGH9c3k4\
    F2i6QhfPo/vLY2fFaLZ457a4wIXTtE55tvZWMKasXO6qcFopr+DdRVycAo4zasg42+LjkMs1WqmduoopyzXeNdE1SV5Ndvld01zTldqpa4ZrlmtO\
    otrpT3/37XVubnb8TYlRO1VIvi1rTLSOXSWVTsenCp1K5TSVdWuu5orKb9/X2cXgcm1PTxcAtKrS+q6efZXBbhbDhGyzqSiG293T1dvV2tXBX1ZP\
    1ihbCUm1kQ+a4lEsWhpREtKPKY8iFsZEjdUMaKouyDS9GDlyPhVJfUWGnDjBeq6TPkkNu5gRwsySs+IgvepcBigmGjRB0MLhxwYTymReHtY3CTpv\
    JF9PZvRhmUDN4SDDTm0o6jSTEZEZXNT2cFNn6HDwyJbNa6JuG2dJomnpLRL6cUdL69u7KjtZrHmkEuhzZ6gDelL4VahQj21fM7KuMNIeJA0850JT\
    NA+FKjOpHB0CxrBN3UFuWzy1bHpzw9ZTm/s5nxaatAi9ugCewqyxAeAuj7f8SwxazJK6zMpu8vS2TCsL80tIa+amrDYWJlbDPcZyHqCpwsDSdyW3\
    owSOazrb1nX0hfdL+z8HmVKqRNb1QaO62rYJIUlnGIXrYm08PJaNR9Q9TrnmAhjHZ0ezYObDDLtEaOwJGv8kZbuf0lDLFDXHFXHMqXbMOTphH0fw\
    H+Xz8QDNlLQG7rhIYAGZLQMbkmzRJXNZyYfG0qMU4InbZEyrTMadBM81nFoFP10QGKTzJFVnlT2lT1GFKxqf6MfgmQu9rUcmE+Evll6Apacsnmmr\
    XKd+Qz0JXrHviacXSAruPIMa6E7JTli3hDqCjF+Paqi5aPeGpnpocTU2QZ1/o3R5cNHu1S1ba/neW7eWZRn6pVd6vtY3JtiTDoV2oDvwvFtW72iN\
    FOztOtjeWlkjf+q4Z+5j2SCLH/YckbFKM4glpd1QVJcrRqxSv1UF9V0sBVbmcQioBE4sJ0s/ju3hq4gFYNunKBMdVPNjrQFSkx1Z+VkPd6vQjc+W\
    4jmW6sREkWIsfjc/8VlyOhtCHW2WzBHJ5fV1ciV1StVknhWTE3BU0Pe2tYe7pW51T7xxxdb9EKsptw+yCrU3cMU/nMLdBc/bcuQjBzxLHdkQPCRl\
    7Ju7OqBSms9dtlfnuYbbYHR7WNWv9KmGSM4Uk7m2W+/Jjj0COqbbOJZ27G021NXX19lGKFPr00aq1soP3rfDRfMik3cj53Ope7ukOZyW60OTd4nJ\
    496TreYlbIGsWTFGPLilrxPKmno6hIKZfgJhbqx4RT+uRio1Jq2GI4JcFk02cL+D7AjaxJZWhgdszHXyVJUo06SNtAkyTagGK5kmctoAlkkPaq3J\
    pM2oEkPXhpVkFoJtxcrpsR5l49FFJk+KnpiNVUNp2gE1rEGkqDIvhkp/qST9n5vxrAC+9ouRwSBoM/Mln+DszGYHL+1RUfdqTxP7U9l17FPhDki7\
    DAOOugOOn1hjXyoTDzm+vNShondLjlNc9cBApMSAnX5B4sACH8Yhkw5DT14ZgCxIrml79q5O6DqdUrvbA3P+fBiU77UCeikMyv4WKNfPLXWK5Mzh\
    J6CEP1nq/9CbsUfxe23legcqlVvQXW0rVES6FapmHly9Te50cfV2WCAXKnqEXumu4vA57E1J5jJpqk/Qk/++Ly/PLLJylAxrnTQZxR7xXdLmxQP3\
    lROCfunUW2r98cR4gJdof0geZrx0D73bAKHhxDQrg0n30VG5NnCW2zvU7nqTo2rlyLa1yIakR3wQ6lZd3Tx1dY/4kDXCeHn0HnrEgE+GJOMnSaSY\
    ifHTE3TcgO6mo/HTe+F2Ib3x0wd4kzOMbpBLH6QPGfQ0p+e0PzDpGVAp5kijR17CXLvqvBzjOfSM5x0n5WgXGlZvrNsJzsn32AwG6ahukecXwOHH\
    OcuGTWYzqs0yEog3kQFlz0dM+ijIBWzdzxREvzFUse+hj5v0KugFhkEIizlPOgH/tDo3rQ1yGTuxcO9ULz9r0ufAcZQtrY/gMvEjycQ2X3IYSDEz\
    hCQdLBvGLCG5ML3tvHz1oPRhlZ+defRF+Oj+FqrMp0+5HEcbQ3IoI9Sp94XbS9Pu+UY6WnJ5xH4PZv8eOPEOtYZ4n95W04tlUloGrFEa2BjYPzbp\
    J6g4996eUMhDP+MDhvI+K3Og1Mug47m3D2qWv6CIASOA0Qk7Ty/9mn5rwK92xpwEv4PKf05fJ1gJErqj3pdib2jo/W4qbs4MjSe3I+t/Nukv9NeM\
    SFe5PuDWFyvcP2xjztdNmkHS/OlfJgtnuSt6uCvqjXOubr+tXalZdIXIgt62X6qf1bVhnjZ6Qh2hYJivRlu7dB7msHKC2h68W2vmrhDXE6/CN4o8\
    U5jwYg3LrJQWjtDaT2nhCJ39GZKjZp9kM5OLjf/w/vYOqXqOUihDLzFKFPJ0JASuirTq/kjZzDgJW3t/KCtFMVlMNcSUFFaKwg+H4paVIresmG6K\
    GZi/ba38X4hZppgt5yzbS9AvRKkp5sppvjsUOoD6LTNZ7lrBGbLqPs4C2XFEMh71a1Fpivly0KDz4sFCUywS58VybGi+DgNG6xOSzgRRpi6xlFes\
    GM1utQGQYKYBhf3CuGHRdRgzGcqy3BQrVFm43xpipZOjMijujwR5FGINb+vgJbpyKKwxYdvkFevEBkOsHzGCKuoAQIxVSoJ2puQ7QR2ldelzo0Ou\
    6Qvz0WADzyFyWz2yOVSfmfIG8lhwb/uUVipognqdNGhH9qGNc+tTHEGkjSIaXKNmfEISW3j+Fs0WbfMXxTZTbJcL314cyvHkIlO04InJo9Q+mHvE\
    Ll78OrssT9/Qv8YkewRettEjeS0Ql5jiUrFbTkoAHtvOBkzfjgRhhSBa1UqPoSRZ74a/DU/UnhYiBJacr+MT+0yxH6UdxVkBS5GcjjuO4NXlpjgg\
    OuALQ7EiJejc28NpxF3EEJ1x+ok4yPb09HUzzBEzwLsFLU2bfsgKa3/Ajo01oweGOn7uhSBNSlZhFYfElYY4nJkKqzgi3vQfrsIq+gqoFH3kWlPk\
    UOloQ1xTkMTTGVViFW/mXbe4yRQ3yzEjt49q/xEenQ3jj5JSZ3gPcd+io8PEA9E9lhMvjvq2AmkXEqf6CuOMDFVfYXQxTNVXngSkD3hDAs3gVvJI\
    qmCv/s2Tv+C1zpe/oyRdkrN3eV6UpBrVOJliiX0/QSq5Ru8n8f1kCXWvBqIgf6dJ77yrsVmSvzP17yz5fSi3+uX3PYyzl0JgInVQc+R0u/QEBcbC\
    7ffC52jxWFo6QFURWjWW1h4coHXPUf0JahxLF8rXzTLoNnm9w+L85VO1TrFPezNqZ0nCrsApuqSln3afpMv4cg9ftp2kEF/u48v2k3Q5X3bwZedJ\
    6opeXsGX4ZbAC5wW+Y7001Un6dqA+yRdz8KDG05Qc+gkvQWatG8NlJ+k21QWPPQOeidnRFXP7ciKWMRN4uX7z58i0QKn73c0+u4coLsH6BhcKz2k\
    1Miugc7Y41D9en+V+wQ91VKV+9JiT9Zi4zjNLMktMuYtzql4ni4/RR9sqShxF+W4++nEIJ1kecNNhigyijyPnPn2CRocKlqWQzR8+cPQMLsOQV/g\
    LNAgfcxFfHctC9A/gd8IfUa9/Lz1Unl3+gLYqygHjtRzDPqiQV826D2GFKA8AR3GCfB7E31s0PvxAvoFXyXyF/nPcMs7RCTIRl7WbRmVCj1P1z+l\
    wUxeAPRrCJOgET0Rr49S0USlGPzWQfqGoFghzxeUSGYc0vo2fUdHr9Mutc4LlD1P30WbPk+hCP3gBNXf/RDls5TnR76fcnNBf7SrbJB+rnQbrh2g\
    X4loHWSBm1zQ7+kPduv/USY/la+QfCHHuYKj/ykaXXUZQX+zSzpfC7gmBsRJ+rsqT34g6yT9M8AN9wY/+OdTsZ8sBhs0/pOxp+hP+dAr/w4f3K74\
    Lwm3/aXztMfuqbq0uXcfo7Hcr/n2LSHu3HffHyNS01+bzClk22N2nM5rnsor98c3rGHIpyMdqERnKT8wEQMnNjcuzM862KO6DXoD/YJ7bmn9CeE9\
    JUa1FIqCfuEri4ixEal7epwT4lYYFNOErEW+mok2Lg6omzkYP/f0i8CxM9+yXx9leSHX5DGpjf7Po5Q7IOYdP3PfCdoxIBYcP3O7xfMmzte/S3SR\
    IQ1YZ4hlE3KnlGRzfnPt/J7Qs8t1aNRBUQ0l2Avqj9OcMVm3reAyrC6bJAZE7VixaVA0ZMusRoOVvXbm2ypD0Lv+pyJ/vywiLmShouy3Yqug45RX\
    j8nmn2Uvy5/A88J1lMZAwcilAu0QBFeAm+li/r/VSiWU8zoVGOKCGWcgxsR4ElwCg+WPLhx2dP6f5nJCwtHASf29gZsdXZ+bfTH3+IKyQrGT+3tE\
    XHycpZuv0ugylKg8Ii47TpMD7ohoO4pBxa2y9ziZjWUVA6KdA/Mg83C1LKPV4iCLPFbKX3Xfpe+79P35+v58fb9E31sVP5qyX6dpXIrRuah/D8ww\
    xFqd90rd7yZwlVxxjKuE+/kVXI7bBkVYqorfFjcqi7jgvQSGtCxxFf9dLa4T18urG8Qt4lZ59VbxDvFOcbvSehF3iDvF3YlaLzf+6XuNzzGkjz9/\
    aqktb4sS9F7+O55sLTl8GrltOrgqRiLqLOjUGjYqNLQCegBxSOmrZO+EJNMpnnxZqVkTFN1oDAHr+WniqDBxUdfIR9XaElkLCdOzrRUm8JgFApBi\
    mjBj7+CddXcXzuk4JpoaWdOPrFtNhxbrcX441QNYyWvvwMMGnNn5Yzb5HGhfsKNGcqLGkGPbikmTTN4/TVbCzewz+n/Aj6ZJP8u4mgFX5z4v74jm\
    GDQ7BeiYIn+w3J7L21LG7zYzJqfPyBsYrQLe246S16Q4tesU0RBADXD2cE6CxU5l3CW7oy+1S+gKqjRAFRCbYXDNcj3J2lnEp5q9gNEq17UzarKN\
    mzBs8qK2QLKJBNvk0wS/AskmZvp0sdMRhV+USAWl+dzyJR+CluCiai0G+9FRCpBm1e0DKerHoeMjyRXSoR+SXGnSKvgVLUpIco0eG0vSJpx6dGiq\
    uDwyo5I04Izr0JWKcbXB5G3KxhR4sqUmVW9SAwKxDJ7hVus93kgZ8WQLJcAT6bZucgJKYNC24ck4UCk7tIP4MZCEx70dBn6kZRVIb5fJy1mLquR1\
    Upkg/ouX0mUG7bZmzKiAlztaUPK7B8OKe3hW6a70bie1QyvukIvTZlJpMjXi33h8AtllkfM+yJvHcnZlEPXK6hJLh6qBmMRjY3JVtMJDXRGY4ZaV\
    jiwNgM4HqcuAE7sUKkAmddMVPDrrGjUzJ1aToaXuW0J7Qz2SkwzSlz4pAE+tmWTy+e7Q/55o2EtX0psMYqyjbBgl0771ssLKO6ATepBH19L1Bljw\
    Z2c2n5j0ZrhFLua+wrKp3lADR2jvtDhXlEoIGONvkYT3i0Ywl5j0FhgL5fMXVtt0MKkHYlxq0Qg8I72N3m7AUr5sGNFMHH4tkplU25JUn/TSHXSn\
    AXY9B22Eu1BtcdoI90CFg1fTML0bEnCfgy5bovzv/lRw+rU2BR+IVDYE7ZU0/UrBY2hDjbVk5tEj9JhBj6btC7ExTHocFPi+9k44MLBma/AbKNlB\
    HTrCcS2ZxuzS0N5ZFxdWocCYhD5g0lOMQ9EUDiZ9nSjPhsEOq4NYBVqXfmvQG41bmSYdnjQ/xMtNhglJGWK65OoY6EYpJDH/c2rFtrc9chYtS5Ft\
    tfeojA3M/egk9RtgFZyTYRR4E+Q6nhxfeU3dqyESkqDuoWAHkpWicQZKJofThbTVeZ+ml0w+b3PP9e1BgGZea5u6ddnzaGFUfD6k49Y8+ji9ZtCr\
    KV2sfgL0+5loQXyaPmvQZ1JoQXyOPj+UFsQXU6yWDpvLhmDnkZgNppdPZF826Sv0Vd4stHLAEGbuGpbXgDTPkR0zjzEeLvY3ktQ+DPpWCkX29Jtc\
    dLPvmPRd+h4LSPUWWjfIZiVAQOWtSD9Kuq2QlU7RuQN+k35ggrybpzLYAqglOSM9bMSVIvmfWhuqeBHYstKRa/H8nH5psOSQlo24aCb9ioWdND50\
    Zai1z5bP7dgf6twRPBACk/PW1Kr5I9eqR6f9LTQGNkZ1ULQGOTBvgzFohXn7pLI4fvOkZ3tfjPcAFyPOq3EAk9eF+nes/M2RzgOKJd5NEhcbz7gl\
    9L8VKrWMMeSJDDZPOUl+9TM9wLDgTF/APUDlp2khOBcYcluMp0tP0nL8XmBTLOTy9ic58e0agtkoUeF+qq3nSOt3MDy8aQdfNfLfhdkv0taWrECE\
    tsMQP0I7mwfokoZT1NrCNyGGrhtPUEdZRfkA9UTosAUn8kmB/8U3HtTfCDIqsnwQGoOrgPf57z5KBcos68YT9NYngeYEWho/infT7wZ6OhVFHKDb\
    YW7FGTpKxXwDpgPGiO69+wEyKl5xP4VQ/opXsp6qeOVlbovZfKK4lD+2DUTN8GVAl8lfAHBoC4Z0/G4hnSaIkg0Go3YunFd0Vhdqy/XJKqsP8J50\
    kB7OIpXNJx+NQSOPKmBnogS/Juv43ZpYYDlHWByh99eXfYSePkqV6vaZhvIIPX9BeVaEBstO09MRevEixhKr3OWT+UmJ+2X5CzhtGpXz/63PTIDd\
    ebm2lMsy6CTgNDqW+3fZkM321z/KGYIEY58y9T4Nm/aPCWo4TvDc+SleLPmrX4jQlxorXgNZxdKKQbCDAvefAfT9U8AtvynNnzm334bZ2vfxz48i\
    9DO8/w3Q+W+W64sPPWtnsA4+N33IGoDzTwNxL4pm99MGT6AE0omcuEcy5NQz3DOjERPNFF5+u4eyWFKEvwkOgBekYAlQ1zEJdTmqu6UBuZZmfviS\
    803MRB2rPWdprCl4q5WPTVX1I00ZboHVJIevzHY+ENXqANamSCqbSHMIpUefa6vsMpCXVnM1J6zPyxXDOi1LdUzYmcEHg7NavTT4Gr4OSBa3ehj/\
    fB3/9GG/PVUCK7jtwe10qX+eXov8LBQWAaTNhr6VpOsvtfWNA1LfGFflUoUbV/Ok0ncew0wLDSBNwwEwYG51nlqm7cbfHGzvAV1uXdo9J0JV46OL\
    TVpCS9V2QjMwJiQ1o3TolLwMVi03gFdNHSKoSSvghQCGB2oQLUixV0PdrJKWc0h8tUlr4uNxbfEhbWYmfRtJrZdq+cmnqo3pTv4JInUD3BZznG01\
    ZIjNXV0d1re9VK+Aqwt5O9sNP+6cUE1Hxxo+Sen01AkoRvCOBtlq8hLEA2CM9TBmwmgbSoUo3aSQ2TSAsZffE0IN22SPCqGro50m7aKLogY3ebxk\
    XWLCzXFUg8WOdN+/28xxpFvJBHx8j7O/yFwub5tJIXhXPAtbMS/tp8sNah+OKYlJB9BpRrMggEvDofiQsR76rnW2p4RktV2goleY1EP8wGwPN+3d\
    G4YdL9Tdz8KmGC3cZ/I+aDcKcthkKAo5awvF5cyAmUc6JX9U5tUmXUPXjsB2zktH6HpMpm+O85Eap87y77aozTCrmPnr6EaToY+b/wcUpQ3wGWZo\
    UGvAk+TI1BolkOYEPXnpVtvNBKCn2it7pYgkHGNLJitNu7KplvhYCihXmpPAVijadaMWJGOS0rLsRuAsKchCh02hI6nMAmIUjDxJCkYF0j43U8Ui\
    krGjPHod8nxCdFmB58PelqwCb1OLe4xY3NSSPUasamrJKZjZ1GIUzGpq8fgmNrUU5Pgm8b+Gb3LTczSlwJBR8mSUdo7i8yPGKMQYzTEK5iJGQYDD\
    TrPI7mbQTP3lN2kf6Q18wJmF09scqPHMDUw+SWWBIha5V5RPHqRKF4HD4zUyefN9PsTyfCdZOSK07DRln6SV8rrmNK09SevUxhye3CaS6wzXm9p3\
    18FBEf9WSYYY/pc22TVQppVbinnvv+4jVH+URuHqNNXzIXBHNEEpyoaujRVxqtbggGLJXP4rgw7EukFqdpN1EuSFRQeu1F9hoTnNiVDLUemIfuUg\
    XOkejTlb6S+N50ues7iKLtOH1qBM5pvKrx29jSNXqJzOeZ5aI7QPKg5z8DRCHUcpD3xq3UepCh8p46rrzSJ5uomLdGhHifuZxuSnFS8nP8PlKTrS\
    EigrV0+v6qfrInTDM5w3H53P50gr++eT4SuCPpJi8GAs/VbCH4HVIyv6jH/f9jr5+N9/kBjD73jq17U1T2utlKBaC0Y/TGP4NP52350RutuhssYl\
    Hp1+1Th1/Ao+M+FvmsPRKWbqSrDxPl+eoNKtBKl4MkY1ba/dsgFu1LTltqNjNrRkgTw07d5a11DbtG3r7gY4YZtTwIuSdMIW9/jWgTgDEiV2d8NM\
    mmch54Uk1v1axhsYqXOstz1LRr4r6e1iyenqYVuW825sXU8ItsmZbEwsBmDQUbS/KVbR4P/82hqjpTAFtKdT1VnRy510hkHTHSUvM2lWjORFiahw\
    HJgjRe4GdBHmZlxpXipVBqh8ehtH47WOvZvwaL5JJUqGv9DkBaQAV+fZKhOLoTIxFldLtVDcOi+NlKtFnqLA1bK6q+0I9oBzd622DKVdBpzYp7Kg\
    wbctZ/W5SuotjZhSuNyy3LY5eDeXjtuG7TPCy1NMI9qvKbVbsSq60OS1ojnDfQWS3GYyJrlj5BY+nESLSTtRK7aFD0p/sUmXwBQ8pyPUuQ/E9Epq\
    dRntMSiYsY23yfLwNuXRRu2Ztdl+8oF0X0oIqj3jzd6/055Wmp0vzDSuooDBsPXg3DJeeYCSRhztYZt8HcT8NTi+bIdzt+E6kKuiXpP6IKIvsixv\
    rM9quUO9oyeGEc/U/1tmxCiqdFR3aZSmCc+uMVkGfN3/DcMj5OfNJt2APAKs0coBeHyTSTfTLfCxZz+2hY1VsM9/K73tHNFFIcG3a3l+Xjg2wSWl\
    I0lPZfEOk95FdzJkDgWIUE97sINXUBh1rFHDXrI+Lck4x3FJyCzfbfKJh487E8JpPrC0dETpqyLcZ/J+uUmZIauJH08t+3hoKcZMtsWlDnOtSuc9\
    Jj1Mjyj3PGoFyi7dtVravJ5La6kErObJoQ2W6L1nYbDkpffTU9JUPiXRm0kfhFF8lP/rLDnbBJwOHqYr9do9pyCPnoeZ8snhGXNr63hTWdooEjKJ\
    ap87Oz9JDyZ1CKZqg+tc2hu1ro8RHqAItnLA/6rNIcSjlsG+beV/wVBozFA+nT4JMdSnUq39Sbkw6TMwfjMPs6TZct3IYs7Sobw9ZVrIJPNBtMsX\
    TPoiKAPOgTQpj75CXzOg9zBiWZcJx+DOwLIHuhBzpDdJNdb8bV0h5Y9DNZg/xqIfXfA70uEsriRJwA/OkcUnCCH+y6Qf0Y8tvptFGfWTePIaVP1P\
    TfoZ/XwkMjjJTjAvg0q29ZrDB/IYmJUeCX+bMV0eKNf/Gzvw3wva78zB8+9Qg/gj/dmgP2Uos7HYDsJ9ew7C5e4ix3ymGCP2wPj3Gc/SPwWtGF5c\
    PpPGb4jfELTWeUNc7teekOABlqVnIbgskmPEorbgS102bJ6z6IwJSyrudFJlJwiH5oVxBzr5sNorskS2IdwWCUb0FexN1ynVy+Z2TDHwx8MLoqRx\
    EN7/L+grS4UJdolR6mDLB61mddDaCU6MGK88TaVnBVYk9iFp1O2Dz86/S/eRTlh5jCsfnk/FOFOMFyX/P4nNDHBfOEnKHM26pwi/IaZmaNY9TUz/\
    TzfrnjwMz0RiJvrTHFOMFgWjDTG7QBQU0FQ8KzcZRJ/Kz8oKsAlLMM9ekLl59qIReCbyDtszUYFUYIPsZLT0AuTTCmyQqIyVv0XS1tQHNE17IRol\
    vwSdHShITeKrT0q7PKLrWdIxOTBA/pM0O3CKSlv6KQBhx1iqOEmVEIEsgAhkUYBvzw+UsAhkCVi3KxnSX/YaGVnHyYPLl24OIjjejKWVp6imhZ+u\
    GaD1/dTAV5sjtDVCF0Vo183tCFgC2L8yQrsvUrKMELiyIRxZrQH6vQbtZ6GIwYgQnKG4zzAgmPQGuD3PuR7sXHSxpmv5R3HBKGTC18nfD0Somz8+\
    QOFntDk2nwx0+PUa1K/mQEfEAF1dX8ZX10foRvy+JUK34ff2CN2F3zURejd+uTjH8LssQg+VPaPxwUfpMU7qca06+ARLhfCBu7VRKHzanD9A7ztG\
    JVJYwdcfGkvPDtJz2SCMHXzWfso/C56nDx+l3DFzCsDmbt48SKc51Av0MaIIfWJHtM4WU5b/DBy8yKp5XrsFeF5y8FeBvT3mhdt+gQr6HIuKVBVc\
    LPPLVYFsqI9/XjomgZWx75sD9O0IffdZ/voPVSn4/U9O0S9ayvh60SD9SppXnt9PvxukP9hEtyHLONiD+Vt/aY5unIlu2Tavq7b5V0S4EloI3mh+\
    oCMFtGurImSv7FVpxb0IXywbEEbcx9D5T9nFmqd1B6W4xh0RecekeuMSdLy++J4H2VaBCxODjrtSc/yOCZRzHy87Tkb5gBiDarDjTCIXC/DEGQ6n\
    6rjKEJbjnipOrMjOyDqtMDoroCvXKsCgKM7i9vzucTLrA2XWB4QUo04UE/SHWPizyxATPCwDmqTY2cUMyhKzpG9hXAVEhZgnKrWd6nyxUJyXaKfa\
    W3Pr8+/hK/w5yZ5iLG4StPe8zrKnOIY0Z9lTSqs0y+LM0kmLszbLIZsEOsstlEsit1DSZf5V0uUEydqNWz736NMsTcbfzJjSKfOK1YwDw4dhZ5vS\
    NEkQrpEs4JT0cdIoKlakMezgmb5yc59lFbiBb3lB3lK7dUtLLLOyb2ttw+amLTX8dF1NXf22LRDUjU5wcBhvDbsi/u3yNPYo0e/DuKgvLNl/zV6l\
    WNUT2tt+ZWpO3+beLkb9eXc60/FQrcQ3IG9jsCTWhHiyU/B1+oLD3Zzu/fJ0anHaf6ll48SomuqEcsmuzqga+LDQ16Gpky3XlHK/FVXHVFG2RF+q\
    6kBfkARl45J46eR44FDlzm+WOzgLRQZS0R5PpqkGTRma9thP00ZKe0xtXv7MLOnw25H2eK7U7YxSMAcy72Oaj3liXePu5pbGNbu31G6ur1tT07y7\
    sWnr7trGpm3rN6CqhtFpkY0FJi1EskXNtVu2162planVbOchU7O6vhYhWDJ4PkL4mpp3b65ZX7t7Tc2aDbW7V29rbsHrJaC/59cla1iozcLuhprN\
    m2vX7l5XV18rR17tWoSqMqlaJrKuflvzht1r65o3WfJvvF4Bjmd+nb+tcVNj047G3bVbtjRt8dIqWm3ADDhGp6a2s+8gj07oWK4V5OraC+A9pifg\
    ffWuxAexh2+dgtTaXCctjmMky1dk6uo8YZymHZxpxgD65zf/Dd/8HxvwacuG0/4mk/eDE7CXbjCpEYA+GDFTEpjapfPShfAGs4X7puPwN2krjKjz\
    4IK7jhuvHfZgi0vTpjk3xRyDrrBD+gDBVYtt477Llo9fYsvHd0t1aJ5msBIBeEghjpa02impIQkCfq42MIXuQw3tTy1h3gPz5APUkUpgnIHccQ91\
    mtQFIXAMJeQ4bV20OsQ7kFC0bbm0pcPrPtVzh9NpoobMSUzeJh2iwzwP6AlWPUysYM1aimSOmPQmlAoiRgUCXU3XGjC/cdABuI6uh0QPys3hHdJx\
    u2ON70TPuwF99caUtnk3O/mxhhnpW0y6FeqL5h71TKoDWWrJN9FtJr2d3hGriZDC6zXycLtJd0ALMZ1htAFVxKUjHeteZd57L73b8lMtUdYRTx3D\
    6gbJ+gTHUulu3kkPmPQg+LvGcF3s4A2wNMRuCO9r2qS5ifNYyPeoATlfScoZyeTD5ONc0pCiMYGCTR49Se816DgvrGlmU5Pex+ii7bd+KO0Ru5s8\
    leEKr2rESx+gp036ED3D9SBNJuMXbMbbS+cOZ4HPoxM4nT4XR+QhF8+TsNr1WAqpqbRR0T0GTBqkFzDPBsM1cvbB3rWydDgtrVL6sEkv0ks8MoM4\
    wWyJ3SVif7QTG4HTJn0EG4Gczdu27m7ahBp5xeQT+se5RsJONZJhRnSFYDZ9jT5p0CeGwZ+suLAT+Wbz6LP0eYM+Z+GGaZdqk74gJwUgvWH9TrJk\
    xyDbkonWA2bstQo9x0nJz/UdLvfvCbUG+8IhibJryROXsDvs75JQfGeXH1a4/DQK0XtZprYP9fd1k75B31RUCKoB4xoHvhLSdSqHKDw5fZu+a9B3\
    0h7UHCKa9D1Ug7s93HQA49Wy3TUkR0HPQZifD4ek9cf0U4N+Mgzh5s8wpbsv72rvxOd/YdIvkR9Pe7hBO2KJAd7jXYxEdRGTEWT6Hf3eAMl2Jggy\
    /YH++B+OINNvC+hGjPi/SjNmfvCXAlgzx2PA9HrGGDD9a0QUnQYjs4am5IS5spDa80B7fY5or/W+MMkPvXo+ntPyMO4LEGmipNLMtqg0J42l6RGa\
    +RyVnqCA50Uqa8k6QfObW9wnaFFzS/YJWtzcknOCljW3GCdoefMArXyOai1N+fVwUqq/USdTXqhNbGczjryRQcJ6ogHafJK2Azq+CNDxTkDHF0vo\
    +FJLB/0yCuqc+TVMNxYUnL62ftrL0BgDxe0ROviMDt1NV+jQYf4abAMulMbNV6qgVx2V6u7bI/Tm03RThG45StkCxIzb3QP0tgi9M1B2mu7sp7uh\
    Vb49Sz2reKYh5q4cDIgVDKeukR+8T6LEWX5xmcEoqAu7Dp2B2zi7KO4BhhTp/uO0mRO5dBAsITV8dXHZID0Bt6EfAFtnLYx1PzhIz8LneU6J+xk4\
    Ee8/SsUBfz+dggteDvRyhD7Kr05Q6QC9yknsHAQRw9Ez7z9FX2zxfbmfvvqynaVR5Pa8wWCmQR+Y8HfOhhfrnc5YQOvyAyb92qvSB9rXIvStWM30\
    +xTUySglVjcdL6g9VdYdp2koy9RB+j5QyR/ZVel+KiFzx6Q9Npf658CIx9g1MPXuo2dejvlWDrmzxmXPKvBiaOnPjZGZJMpGxVtOyH8jaRUF/Ylz\
    8meJF/9DoZn0T3qDziSimTlX/fzM86OJ8Dc1Ge+Ti85m7JwTsMzPx/tKSwo+Um+TUT83w2aVi3qXHB7dm/Qpea4Zx7w8nRQZNHakJEPSL2WhpDHC\
    IS3Yu38Lrz9rYe2aQgva8j6Z0CYyPu+6pGGrdDI5SiLGNXt55dvUjpp2PoB6IL+bEvTL0Eq4DyWX1q5DoZ5Qm39vO0+/XsW6Jz1L5jMAyBunhvZw\
    WB4zA6Vpl6144XS+jZ6dLTfNXCozKDAcbppyquBtUnu4VipsRHtGg+ViVG5jKzXNnqk76Po+qUE43F4q07IcpOWoKpN+q4aTyk5VZUu0C8qzIuCL\
    OqbMmGJL+mUrijupAI9XpHAOJDMSy5sQ3y2VTqCSCADwW4Pxv9Y+1K2DbG29gzMiSdKnPOwUx6lM20djD1T+S2PQaPRdKIaEuQcHe/3B8AF/b5c/\
    fKC929/Oh69G2mwAnkoQW8B9SAwFUVjaeXuAS5VhIDDWLx1K4Trc3d7Zyd3bH0PK5FdSATSTZS6Nnfjmru5kNpzlGbPhJMfmHn8R7TTA57d0pGnA\
    ZvpiQeNV/lb37d3LnT/UE8NqdcEwcpgcvzrKKTg5uZLXwDlXN+/Ne2UdM6qzsvRsPoYewBBceWIrtfO3/OHWoOwPm5s2K69g6sMGcLni+LxtC2PM\
    dR/xwN7Bx8/nBVs75vF5Jdy7ng9p3V5qpwMGXe5o1NMBE4Q8RXrQHerpTUQPUmJ3XFdt1IXBkIcraS+dA6sM5d+xr9sDAG0KClSzpt7Pp8OeMArU\
    xU969CGRi3MojRHrlRDWcHG0/NHLUNrVBl3lBG1pg2ivNOKRT1KDZ9djHL05LRFvLleZZXqczr2OB1bD/hgPOlGvOTj3huREzRl/K91mQCHf0YsN\
    I26To15sPNCz9+6N4QS+IyZeXVOMevadqR3G0N3pnc1AM352zHvF1dp+KNTUDQYwDhIT9r5UykoZ0uoZ0IdPjTTzJnJSTBVK/BMVCOCc697vpQfo\
    EXS0ybh6TLPljRBq9gBKc1XJRN+HpN4/fOumB+gpqK6Pi7Nu+hB61TNJs3MMjCQXYg+d4FUvprhqsxJdA/YhFDqPIkrwwAXcgpjwPC9An1cv7s7R\
    Ubx8282bZB6TW4i+Ho1nzRvKsCIuPBf5BfqwQaeS9myySJb4T4Jnnq7O+q6gxODmlw7nG3qrIAG2jyoOFbWd4GN0T3srIyCdXAO8CFWnn+IPquCV\
    TpG5IB+jVw2gdUtGmITJ+ByDc6Nis4dczVZKwjyHdvaGOkJI4gin324nJsPJmvyUSZ/GiSondKXaVM0pzSQqlgtG81Yk9wW1OVMrPLhEo3vgpH4R\
    4247exjutsUOrdD0PrjbjpBvgMYfJ2+9b0rZAPmzlvPTmRE4xs4PDNC85YGJA7SQny0ehNpR1ila1TKxn1YPUm0WcbQG36ZyjsZBG+TdhfIuQs0R\
    2jFAl8hne/DMt3eA9r9K409RG3jROiPULV+G5cvDA3TkKJVwMtedoBt8t0ToVvn2HXj7rGQeQI+6Xf++S//exafmGsZG3qV/76JN1ERb+F793kUt\
    1Ep76R79+y79excd5KXjRgYF1O+76G30ED3C4dSvdX+X5uOaSfkNLDLIeZ2FcS24WId/6vHPNvyzHf9wjvhMYvs0VzpDfi7OKXqgxfdQPz3M9fKo\
    70n+pyxC743QB7iUqnm82ObrmLt1zDlcGU+jMp7lYO6n6q2EnuOEovH5tO6Wh+9RsnLwe4/+fZf+tQrB3aMR/GxenAP0x7Zr8KCCs3aSW3qQfxnQ\
    eGWAPnmcJjRY3/wsf7M8Js8uraX4Lv1rfYLP56iP4kQFH9+E3//9SUZd8OdPOvDHbssTTvzN8TT7yeHPpWJPc23j2t1bN8BgPoVKTbzlvYfyOFxz\
    FHlWwkLecRaDtHZLrUxwbW19Tcvu+trttfUw30dtc5bH7A+Gt2B2iNmSSzfdFlQhzyQxWEURhMLFCsKAaHi8FBcPLRr20CQ+rHHlxdba/6Y81k/T\
    DWi9OMhjZ9DMjOWxfjCJzQH2EJXHWsfwimEVAIfxCcpCYGtXd3ur5MKfliaJhvYrazo6PMTAffastfUXzvIyiHqeJLF3kASfT4szkgR7QDdmzJLa\
    ZbNwYJd6LHxENqF7Ls2DegHgrx1u+zjjLNzFimo722JOm7r3emgVj7jNlv49CyHjezeqWdKO+ZwlpIkbyXW8JUzcR8X2ew/co5tYCXuwRobCFR4c\
    t0c3c/Ha+jpC+uv4rKTCb1QcqmtxroBOVH3oECx7lPn5XNpssjR7i8paYhhpVBsD2mdp0B5qiZaqNvQxrPtRNmjvlssqYPtCpcIpp0AvL2Rj4QJn\
    nAWLK8C+UDo7UYtwlm+ihYLDpZZ62aVR8KYBmhqhWQ08n5c2VvgqI7TgGJkVviV8cZR8DMyOO0plZbwILjtOM8p9XhmgqNy3QoUs962UIT0As2u0\
    36K1Cmh+g6YY4M5bOGqCW/q8X64/vk7nvrLMt14lU+ark8m4nw0gnTL5HZCJRmiT8Th5AkaEmp61E+eK84E8Mn6Op9/dvCCXS4y/suQ5XiF43Or7\
    erhBZ+q9dMJ0XyCn+1kZRU0F9ua2h3GClnCg0lbNVVLKWpwwIIdPsJ7NS3UkSpAhjUpCEhJyxsNX5y1GCdaVoASr+hbUqDHGTQ2TC8DIOZ74Gv1i\
    y71fn871jL8ZQ9Voglbs1bIm0+c3zdrpSzYq4wxvbqqvj1V8jV8OpYCq+tinuDBjELJ59+baLbvX1Gzeum1LrbX0ebmyLSVZ+X5L7eamLVvxKuss\
    fN/k4Ejcwy3gT6EjFmrbKkMoUhr5jDfr9Rn1NFAbAHnmtUjNpZ28xceDSkDkeMu9i6GXXN7Dt7W3SR4dx+1DHqzU2vkLsivm28G3yuhjwGwd3san\
    +441wW6lJzxqb5C/06bvwzH7g8PDQ2+HqpYMayJuSzIT+quzoluSObbe2lyb16VM87o4+ZgZWkoiwe9zLyVZROcb0BwfmZRkMS0ZlpTEAFyetDHw\
    gOVGLnvdupK9tIJWGliYC5N7WVg7qVH6jNUOO4hdKaGT+O6q3dKMo/HKoNdr494Za6lIPDxJS8V2VjNLOzBO3Avgy7w8T6b8XOWrpoTy82grbZce\
    ajKb9TWtZuIkjwR3wnR3Iq4uNnmlzUd+LjX5PMX5KWhVI2iNNeTQIzmxPUBtz1KUESIG9vYOQ5SxH5Q18qPBKzfvP6KI/aIcTAcgMvMg9xatpTsc\
    PBSK8k7ENnGdqncJ2S6BdosqJ6pVsr+0xy5/SP2wySJXWTdSn/EqW4a2jmcaOeeMT2ESvF3qOjotldJZSgxE2dTX27S3gbGhniMawnxzKuvP3K7O\
    tQCRQm0G3cTfju+wwEGbNAXFLXSrJHZMGBzrIBLUHCm5jKDUXskiG+6SC0udOv+u+lQf0FIyix3F0lCc65iM05Y6PbibBsCVlVALzBZImzz3ISf3\
    mgxPzJLyusPtnW2ogKMmH98ZmB3VFgJZQt1eq7DjHHOJMwWjtcJrAJeNgZfX7A/2NMOytrOVB4Ll4WRK+iUCACv3ME90uqqgJ03GgN6rpDgWQYPq\
    zplCfF0ydKVj5Ooo78iSESahaUlyuKRSsFoUrwFriz8qQDfyLPBcuGBLOHpkKpEK62iVzvH5M8+jOCf5aDfyVLwsfu2Hb5NBrV0mqDZ2wMa2bdya\
    EPfCoRJy6RS9aMARioNoSXKZpJOeGPSRdHKBV7hik8HOvm5MxQxwnwYbiR+OUFLppZ+mT5j0SbCLjJDIzAOYVgoLTtPnkNTnh6/Zfpq+aNKX5CiI\
    CgssEhBnedDXUShLHhR38EByMz30bZ5r5sE3Sy59l75vwIXJNHsst3KboW/zMtrZxqDvGnXPY/EH9EOOuG3rut2MGkyoT4qhQ1aju/zIpB9DdREI\
    h+ZRnFKaOsrcXasN+lnSXMzSpM7oXPwLzJO/FLTeeZpdnTjRRmM770q89Gv6rQFHCAnT0FoWKvBKIb1BYq6Hx5D/1pv4IAZlWZoZOmE+ZNjjD1wN\
    FXsk6FXh5R7/J5P+jEVyjIU68VzX0N7R0S7b56/oKH8DbcjGdP3iFvqHSf/ECsRyAMzIePSGSf+iM9jjMWrCeJGu+fHOU/Wu1dxSQvAoEC7Yq+xa\
    naaBtkumiklWh9vWKaXKobaYRQeEFjlIzYh+Mn5ZksNqqcg1hVfkwfSPp3uwezpuMnY5TZqPiHysUa/CanW0KQrEGC5tR9dhaw4OpxjOjNM8LwpN\
    MRZjI6ct1CrPE8+LYlOMw4pndIMFLdzrARPEkthpQ0/xfjXlh/3yY6E2fxB6RVpOsgfNIse5mMjNJyah+erSNd/7aSYIPQrxj1/TLkAopEqxVW1U\
    ZpemVBa2LkEDlidmitmGmBWnqp0qtCnmiFKuggOhI5KRY0zcN2A3licCotwQZUla9dJkOBPXULAnlhwITq6hxCJxXnrXUB7B6KVYhWIt5SOIWJa5\
    RQIcI8c79UQqK0xxAQrt4SroQbENscqaPK1wM2vxLk+sFKtNsQZZzOHm2BQ6YojaOI0BzQzvFWvFelNskB4z2jUcoSBB3p6LTaaoFw3qzNbQ3qma\
    ta7zQkVC7ryr3ugVTeJCQ2y21IHk6wYeq6bYIhj/yDoYvBLsbhs3Iuxasc0U2+G8OdbaJq7X2dT3okXsMoD1xyQsuTA5gYtBTxM310iS1zxRJS41\
    xW5xmVLsb+rRPikk7V0m9BnJj5CPPaZolUcEqPTLWkN9hUyx166v4JVx9YVq4SpoV1XQ3olGOmCKDjQS1hclGBGdcoaWQxGjinv6FQJuI4BSt/da\
    J57q9Np6KZ/UwSaCOzYPgz7peEG7j8Knig3B7VK4ywl/iQP0omgdN6PscDHIcP6QyPAERnij9wVDknisxmlXhp0g9WhdOOTJ38n6+RT9O1X+mlK1\
    ehqcskhqjRwJGJcx4jwDitmzoZhdCsXsANxSsXBuoftFWtqS5atqHqDltpcqILazdCLTtYvt/LHkHaBaoLvHz/xFBmpUmsWI0WCHf6dmezjEOHQT\
    /134sORuCAyCgFZ7Z7/wJL8SJ6kF7ux3PctPWl6jiaAR2eVu28mPHmQ5coGXLzjnl+D1q5zt52l2hC4bBPUrX19+9/0Mo+MdPtRPHTLBZ+2McdHH\
    sXSac7/bztseTSqxLMDpduP7KmfcrCfpcmTm0HGaUq+yxrk55L6Mc3Mop/sYw9ll/XSlEmJO4Nq/Wv9eqz/HyOklBl0/gav/Bvt72/X3KpDYhe7L\
    TtKF8GGV9SLdOEA3K1/0q5GVAbrtOOXW29/wMnQ7m2Wz6vdd0W/sNejqbP7GXXS3/sY6UFFA2hz9xsSjZHCq9yD1AbpvByfdABL2K5+VBOnI9u06\
    SQ+j8hsNuj1bcp4v0Wkul1oBRPN9D+S8SA+1ZHFKpRF6GJ7HZCs8kRWh9zW3ZKu7DzH+/xx3oIiSWUwH/qBTqtYyiwmTVFcYizyVqeI2Bip0nuAp\
    oNDOExezWWeJoQadUKUWcM84QS+cotMtvo/208eUQ7DXfJ+O0Ge5P78WgV+tL1vScT6Sc5RvaOD8dp0fVVuVSKOfvhlA9G9xdI7KzbKUR0HZCfpO\
    hP6L7346QD/nihugXz2rVdbfbTft57U7tUfRfPVWajo/v+cEB+iPEfpLTLJc6Gjj//0oTT/FI0810ev8yX7GwY5TfsMpkdVS3i+yXy7jyo8ID+wV\
    SsuzFkaEGSh3L+wXoy7QtV6ezQ99+iYiinTNFIrxXDWTI2KCVR2Ym+qpya7gQlDuNGnWkqX45/ZcBv55K6YKJ/7CbcDTkSg9Re9v6ReTG8rLImKK\
    bvpGPRCr3FmLsysiYuqgmCH4YDmXT6jGcfppiTEoKuHDbGlVTklOoTg/m0tR5SnxZC2syi3n8CU5g2KJi3daVVXeitj7mYNiuZWSeZzuLDFVSmJl\
    VV5J3qCowfXaiFi3OD+3xF2SW5Q/KDZm0YBoXDKqxPsaeYpHHacJJd6i/AGxtXjUgLhoUFySxXFaIiK4pKC4wIrUhkj7lviQ6OVCByj23f0QTSnx\
    vJT9MI2rKBQHSzzuhQhf7IuIrpuyBbIThs+1y1FEeVXM+T9UlP2UPet8mHLOsEjKo6rWoPfL/3jDYIj58DpQR/mJr3Aj5hvisLyoskKeDwuBtCEN\
    sZJvBffC7e4zLPnJNOXcVNnjHfkRufi4GAgU4k05Hl6nq8RVObnxIqY161v/60VebvCXzLySePZKkNY96cS8khhHCpkq00issekLV0YVctdJSUt6\
    gUsugxKMWQYhD8/pkczMghbUD/MrCZwsoeHGX54hZZysC7nDkJwhORJa5AwbXXvXIC5jIzG7lR6lv1kp2YarYyQ+ztBIgjCzMGNd0BhBTjF0ScYJ\
    2pUpF22aSpkZvbWJlnskPFqSwses7UQ52NfbFT7c3tu6v9LuPrKCPDSRixlVnfba/CpDaGhqgpXsvahLyXCbSPyYHgCKbwvA5zO0g4RZDiIdL82h\
    uQaVphLgBKjsXAhw8mxhmi/5rZaZjertqtkT7uro65UCqpjjYbIwaJG0gjJgG5LaN8J5MPwYDRUV5VviPFs9ZcR43AUW8oXUViG1muFDcudBlrUW\
    Lu9iyCYcxXDa2x2Lt4Gu15m0kTZFeYCdcay5w55S8JUGk6fXXFw1wbtergHnYP6YkyALN/cFO2paoQATMx6vOjd5GNG0hE61xssnlW1Sr8zLYrYW\
    A2ercSlGA7rzzozBgFgbu+rS+pFNAxKx2qFkepdZVBWZ0kfydKf0yRxthdqcRTfKtXp86BFVL2ZZFh0H4VbPEi0VlibmA7lcX3ouvgdzpg7qlE4p\
    ksyZuqhbEpPXHuyGjYgyNsuiHimZxOCw/EaMDGRNFPvGyhot4rgUAislYkwAniHobdLOB6+jNxtgVvHHB7HxcTsoXC3cKCivZmtTQ92a3Q1N23mK\
    mF4/VDRuqJvpLQbcMTjLGSXhivtgF+SxLRlXSiIaHvPBlFO8pG9ZoCh7NweBGBoQTKZB5e+gO6UnucmxyDEYcsMy95ou18SJk8sAHXWWx2ckJnVG\
    751Sr0Y2pOjyPrR2Vw96j5Zp3kHHTLofa0h2a0dXmDvGg/QeA0wrTrJh7UkhP9jWBsUDiBwhH00pnU7S13qcsY9zsXnh9cTpsU0Amw0v2NJPNDyW\
    q1+PdH7klSfNPL43E+4VJYAh9QQL+NkYfbT1SexovwYbLg6UiX4qCvjG+yYM0CTpoJwPnTMHaPYgGN1O0sLAKTqPz6uL+SS3MELLoBi4MiKPpgh1\
    ktYFAIws7KcNJ6leXq+T143WOZhXQf6a9f3NOo9bZD5m6pP6eHgQP0XjW8ok9NMPKtjtpynL4vrcRRfHlGGzjFusy+BFXFCtXmIBUkEJ3lihW/UX\
    QzLWWK016eFY9RHaq74wDROTQ5zLZZxFWp9xCufuAPTQ3YCh4Gn9ChQdRR6gsIKTDiucy8sNxDNcTKZbZVIBzaQKU4grywKMqF0NcoVrGRG5aQej\
    SyzhGQDOoVAJQBqJKdysUZKVgJwD3AzvGKDbGysYVrmn4lUqq4jQ0eM0s56vDVyXvdxQxqfdcuAFZeVPkKeMkbwHyl4GcpTPvWGyTLyU/2/lfiaO\
    pZPBBVth0IPyvztwBHzwH+Sp4Z/cXJC1uuy+9qjWMHyMy/1E4vHvgdt2XP8RLgD+Jicd/6ROAkZXwrnvi/LcNy5F4JR6mZp4BYM4PTnmtERyzAQ0\
    HIcoi1cJkH9uyPo27wIhElde7WI/AtEMTohxT5ISdvpQKu6AQrlPMsDOluCFsxk+accqf9bj5d4aVxNMsEAb0MZP9trpZUi4UPvjlu6Yoyw1cbsE\
    1FUdsjGrdMg6kppBY6GkNxqnlZLYGGugX9eqpYBadS+XvHm2Bn283AYa8gVy1g4Fe2y1g0WJOXOiw0NmopR426PKCmlynkE6ebSAFhm0MJltStq4\
    ZyAXY4R0mYG1yEkuRlXQzksnFzNoRZIAB5laqfX0huS7yqM1VGvA+nzqEMU1GRher6n7w3ihVMW8jO1ap5io0MlResTNavEh5nX39dbt5bMh7yfO\
    QniE6rNc0VnSF0vdOn73x++DbYeCna3SQCUxaxtREXPpIpNacJpQh+MMzxSoAOmFbn28AGsBaBMvk8qS0mTf0AbKTvJV5cZ9qA6JLPJ+ZC9271pY\
    i8/wYbsdptg58F6Hk03KMYZaaQ+znD46BRYm1YWqCsmdWJPowTenPdwc3CurcGPSfCCPYRszmBDkB+Tmfk+sABYsiI4CWF4h5ca9Oka2h4fSZ3W1\
    LZVFXVxn0vWoCzvbXCF4foNJN0KxT3vVVI7dYS0pXbBNS5xCNiY3UAYTxsahmxBL4FtNeht8NkOFrbsrHFR8LynnsBT5yQnvZzyBNxp7hzWTnVXO\
    LXZGX3AP11tX50aegDVygANtQh7V9HiXyYIlbpHcnhAaRLeH3JqrpzjE6KdSsbAGDXNFX7AjjEeSBLE5ek7EM+ndrEZCrojs5c3F4wY9ZrGmJnR7\
    Pi09AddkSlIeSDU2nMCCmUNXLTwTEcy+3w/9QHev9BKyobQ+xa4ksWEd+WA394TapMpjNUr7QZOepg9xd1Glrdub0F8domEo5kE12R7myY2zM7Pi\
    cTDjYPBIs4TWHDYBOzPcBHA4b1dnY1dvTUc7Dq0zkpJy2l+szyDpTHYgmHBeQK+JdzQz3XnYxc6FjuR3L9NHDJbxZEZ+J/2s/WeT371UQDWYH16D\
    +7kPs5Tp1QJQ9yYchD+TOfnd5zInv7O1JiwzdHecETocobik3bk6h8Q+92ldCkPrUsBWDudgIQ9TC7UmAgjpfHy+Hcvn2+KTLGG3L0v4ciJfTj5J\
    U57VJ0ToSrh0itNlOou0bfMcGZHl8TOQyCTlJsV6AOcSUwaB2VsJVUg/4SqhSpnQAbgugQoHHzC581a5j8P/ySDsOk/TcghRx1UM0gUgiYMawJSK\
    8kE4Gh6gDYNUn0U7EHYzZIyfVYfQrfzvOAhu87RHlAUGbwYN3lJRGWdgG23XNbFBf7gCqfLHd4CZbnmVu8T9KuX7QU636+4HKDvrKX5fwu8vddEO\
    91P2N1gS/DqMABmknyZP3VaxWmXqll+OKagNFIIrpL5M1QfPOYO0j5Mrs07gBxhPVLkap8/beTpXB130lA4Enj/rIz0y8MNcBNy3q3TDSBd1mHOc\
    FrG0WNXhoarsqSXZgyCJ4fKhVA9RUQWeXIXwsma5lAgv6/GTqJBxg3Sti0/7BVz3b+YlyP1IDFMeij+Lss6wgDwHPmYMIGmyhivP0AycnvUz5Ppm\
    usXO9VtkrqdwteMUr7ofapfrpszfT7da1fF2us2O8w4ZZ74GgWZC9eOdMXValV2SzdV0J9dmoCS7fJqdigvbkYRU7uJGQSpXQsvjnWXlKl5MLpAa\
    P70HbaNq4T7UwgWorfuhlnNe2TTZ8x5CCPnsKBWVlWQP0CNcuaqTHKdRZQxxPKJDqQiXWs0d03su40rycuZ492Fn9LjM6Azde8bZHSZQ9gK9l7i9\
    ntJOZFBPz9CzdsQTSd1nXJnMvtV9nqPn7cAnZeB52o9LCZROZj8sTWLR02XLxzc3TxrjOI0Iw1NWGgMyjWP6/qBOw1/kdj9GE1Tlcc/hm/wyeZX9\
    HsaOyuwOep7dQZdXZcvuKHsiuBOn4G7QRcqbTQnuUJN2D/1EdKRPJPcsFtV7yVBjXUT74vwCF+ZtPa7O02WdjFaXX4KKTYl1Y/C0444pbza5Jq4S\
    kgpSkS9+jGN/nD4BLXkt+v80eIOphHfsc+kLidjP0+aovf8sIMLflCTsR7JNbQ7xsSkB/PmSBH/GpwqdxqZ0enyczdDdre8KhyW4OlPH9iSFq2vj\
    g0p77xEVrOlwpzzKebVHh90NzQoEirdF5XrMGzgbe1IL9Rk2IWQiRDQ2ah9ZLGXH0vdr85HO1ug+0EHYGRUKJQj4U3qbi0XQlmaQ8PLkIOqwMdWS\
    msOBDi/zl52Fl/Q9XW1HdC1ZPoTqOvd2zYy9qYZq3CwD3A+pzhGSpDE3hHNISsK/KP3D8GxMJROjb1/IYgmPshMtS2/u02onUpkQldGhyrgjdU1P\
    T1Dm3MszWmGULmLjuatFEE3MUdQIdbJ7WS+jSFeSIFCiXJlgZZZhqiNWJvGu9FjZGhaKn5OiWpOBl1ZTrQbG8mz+prpY8W70MOGlOtpkwGb1/BE1\
    p0n1+E5RLEmoDlrXFuVyTFTnVjwU+kidmvZ+tc3VWGB/oKatTREKpKBdraOtXkbM+Ls7HfRQ0OISGNuiIDC0n4TEghmAde3hmv1STu7MUiItXRdk\
    6ipTOu/EdGjA50jVMLpAVJotRf+YlyzHJFnB8AHp0jhZL9yymolR8HEEDvcpmK1badPbOu4WsDoXsvAwOA/P0jT4EF0p0bWMTYOPIE/JpsFeybQo\
    175hcDrOo2uwAl2bDvzHXHS9SW/G3DEWRDpdDtOHRZ+YAdCZyzvotxp0qzOxo4Tf3Fu3bGNhfKGjJ5LV9A6T3km3K8RRYxbO9Phe/tRmNNadWqR9\
    tiy+99J9BryTZM7iexTDNt/+rGIhmkH3m/QALG/zQUrcEert6lSr1szUwHbsOvYeesSghzMeL7YfZS2aVsLzR4HL2XavxU5fhp3fExm7a04xM3vp\
    cTpu8sb/faoDxb7Tc0o87C6tpOgD9EHpsiRR0CQRt2GJAQStW761Kvn5BZlNEMu3bgXcxv96bQ8m54/IFbD2dDK2tSfEWKA9+cl3gjpK64aiUJQh\
    1/TxvHBwg9RpHbFTYhTFcqZihMGj2nYExkq7VmPEz7Xdo4yxu25TH6/nNZvrUrvosKyt+3or46NIw9iPSgPgBKI2wHFtwd4g1F1MeoU+ZithXVM6\
    zG9kqJg6dNXUSVPL99Crmv1R2x9CkSyz1SMJXvt0jHtNhyMLf0IdWiS6NindIYibSB6DeCpL2O/wR2MHltY9cUnHE66ULidytH6JOl/Gslb5YENU\
    ZGlkwEIpi8+JSpFhgnR6CrskjiXyJWJHdDNgjSkNcKc6QNPhnKEIpFWnaB4DcfOlBUF5hBbIAzOMB1aVGINAnk7TahgPRGhtRYQ2RKjhKOW6F2cf\
    p6l42MwPd0ToomMEjX48GKRdOEhz5EtxkP5wUfZR8pTw2TcHn5XZ3QObJMp5HXq4C8/wmV8pwbdIuqs6Q/Jg8JaHD93+5FcG3PzJlxNTx1OoUfwr\
    xFsi9TzapEdmq7LGyNN0toYay8Zk/U749vVT+2na18A1clDV1BWD1CeIca0oaLFHGu2I13H22cf3Sp0kPuEBThbYxY127SvHGHbdo8776Wpggnx5\
    3SDd4FKA42KFYdQAktDNwMhRbDPMxm20AcadoFvw5O0RuoPbSL58BrFlO5wS0bpn6Od1MmXdl2tUI1pRqgpXcEkUIhtfnioNrM1TZXhXhO5pKB+g\
    YwP0UCPq7rcVvsdl3T0eoScZ+Xg/EM+FFlwGDDK5nz4jU4ZVEfr7jEligJ5FWblk/eozpxj+GpM3MEAvw4HHxy0+tk9qd9MGAyafyYE3bYZL+Hc1\
    L2lf4CG1kH+/SAmwycA9lzd9PJcIf8m+K2JIdBNwk14n3xUxwVOpzeS3xtP9lg+HiJd3jpBGSd9EoQSCyQR9lnztnfJsSH8BcoyRGi8eGCIUckGT\
    OZOLIK3rAXvmOM6N4rfC5FUi6Xtg/d23p6MdSqJzMjIPVWwpk0H5M5WnwDCYSKwCaxLNRErC6Q6HJok/BDIvLy/0XZ3WAreeF/x1siQjogKey1IX\
    rqvdMSS/uyXJ7+5WXZQ824vr9KHT1N5bzX3Bvn0hrSqfwBJiHxvSpra2i5sitD4mmWoPwMvzF/jb9/pBWd0NVsuUHMX+YE/IYrcO8THU4t2qHOZX\
    wbnFBRolKR3DrT3tEvJCektNWgZeYqNrL87cYbV9SZs8wsUVCXLk5SZPWRfghNOqhOopPIZaJDO8g7X8xVYM62val+wYaRoNOlCI8/YEsfZfWJr2\
    i0MUq2lPONRzCP3b/qTldZZRVUmyOdFhPFpjxcuT9UaTNsGPRVSbyJkuxwAH59hoXrW7gXY41WgAt1SDrRuE4Rj1RrA0swHtdGKfAcOE7bSDe0FP\
    aF87CK2sQ97a2HqL5qV67vBmyhjxdHXpcOq6IRQMM+p6kENL1YtddIkB1xaLR5aGSZfCaUUOvN70tGluNUdp+B5qk45fM5KGhwDc/GdLw4OpHJcW\
    0H6vIla7iFo44OUFcF2SsI3vzlxK3jNsF3GKQ0AJCDdqR3GGlo+rfXssabupNualWjSeJ+kD1Oa9JPAcFfh8E3lT7Bt7nLJ9xQM0fuIATVICJ78S\
    sDUZNO0M1IANOEnif6fxf5zeLPtzfu3GK+8EFbxKRlZcClpDmlF3HXqZZg6YGXiVpgd8pYMUcJFv/iAtdPEhkzfHL1A1JH8rteTPTmYGf5DXZZ3M\
    BJ3MqAnPUa1v/YQBquPcW+rU4EVQ4WZq0+7xp6iBTxdNDeXgONi8g/PKm9ytSrhYACc0LXYGlc5AYeAE1R7VsrKbB2lnFkXzM5ZcDAPvOoMH/It6\
    2QUB2mVagLaPE2mHFxXq1ErTXSzPDid6L3uj7ZrLn2WxPP5mO+8AQ9wPNF/XzAUJG8G1ciPoHyqW3A+msZdcI5k06rv2zZTCN3WrQQfwoe5vD2Mq\
    S+RDTfwQtog83c/s0kgjaF1z8UDrV+fhusdKdmn9yDIUK1G7rHSoLG3cWLdx40i/ZG9qsfgV2OrXPrkM4mosNroeLY/zwuNNFtS0Tdin5pTyt5HC\
    qMPBAyFOWoIx2D0N1/drrm2iGsg8nha8aYe0qfb6Kb4ZlaJNSV+/WpzmCUr7Q3SSmUM3CSQVM8DrKo1YY7yYKuuxGVShd51WsgvkhmaIZNNB6Zrh\
    Jg5R99pq3xXDiqjVwoslaSvv1Rs4XntnaDt4prCVV9Sbk5VzM26BiXWNu5tbGteAnbi+bk1N8+7Gpq27axubtq3fgP5Spc8qidKT0bWdsGxqx4KO\
    1UC7LfN290WHZlrzxyG7dsKitVrQjAxS4/6fnJ5cA6TiVkGBWpoKfGpp4t9c/evVoBJplS3AShUcFvQ00wAijQ4UGydpTKA49yTPviV5DCsF/MXu\
    opz+KCu6mtkR9Ratk7Wx7ARNepIW8PkcChRjGNs5SjNwJ12PQCtr9ABYbebzVeHdlvbDCpznJ/H8XsZ40AlaHKFlanqvlvpM7vNXiTOctSyJSUwW\
    +DfrDNQqrAc85fP1ZH60XKIIM3jbv0prSwhtzZQFXoTEY//Tlx6eMXEpEf5mDjnpx0/5rk87ESUkxpETfnWmlrE1fNksLzfU2AnkpHNIHm8nU5JS\
    UZYbqh28/3yGlYxPvAUtc2Y+Y/HvwfbWyhr5E3VaPGKli+ywErFVDnNW4E+26rPA+SNihOZZ66A+yTNCW+8MYuOMXx3Df8pnxPSk2bBqClkGzMkr\
    cSJRRrVyzRgEj/TE+pT+NLFgy1QzoY4YBiv66L7OvaAGbWvgdfpg30GlVTNanYfDFvicgCHtHiYJ+fDaNYncYtZIyC1KTd76zlV4l4HFK5Xhmpdn\
    kFLsC+bJvYIBNbC5GXd8LyOQpZpOgXf1HirxMmqxVELHQ7JUSAzjHLJULAe39gRcXQCzMxNXq6T2ESSsa6VCxnBX0Fp48jjXXOzI2AbNOLCR6g0Y\
    M42MlV06BhmrGP7iJdjK6sQmH59iQC9iCNYa5MZSyyiKpXqvjQ7oFLoZF8KaaRoOmM6ELcjILsmKb9Al6TzneuliqG1MA9fBwtJhjx18Z4/keZf0\
    BkOwO3tpL+034HVyeNpT0gBqjJT72lLoQ2rDPAT+Eh+hOspXUDaMaFqLY5x0CCNrwfYrs1nOpDPSawAgELdZD+B5zOhDBNW8CHBNqcCFBSlVnq5M\
    4RvVLkhnqLf3SGUj/tUbMjvrQCTfZLI46Gqex1olaUZNBntpZ8JRji7XdbTwtSZdB/oEqLvJdo8atsOeM90YlktJZUKkanjEsUy84ExA0JphKkzW\
    J3sa4ay20i3o+W8R9MgQQog01Vg9RI0Mu7ROeVUD7a0mb3EnGVBvSSMD99LboN4yDTwOw1Yslfzy6R26eOl2KMNMo7v+9/yDoDbuke4/pC7NhNSb\
    Key5LUZ7Q7sjg4lVio5cK0N0Aa/PogdNegik9hnj9dDueQRV86gDAhGbq5loqOohspAeqJd18Lh0hsLjF1slA55KnQhmsEF5H+zkLvPaKjGpGXeG\
    rxxj0LMjZt3CUvacSc+DsP5csfc8Ce76afBkmsbLxAsZsSUlnr2zpYs1A2otTgrSmP4sh6QzMP1FHZ8FO/TSKYe6zfa/Kb0iTIzf7cqhEotxVrr+\
    HCWp1VdyIRML8mTYadOs7LW9kp4b9R6pt5Kg4bJZW9DKHPn4IP0F9M4vSjfaw1in7MFjm/Z7WQb/ZXSRr0gVzwysOZPTkMwHX6NvGPT1FNvclIU1\
    6Zv0LfhL1DKmLZvXKOeQc4dYhnRA2cmz6DsmfRhUcN9zcHPooR8kOf75Lv0XyvyjqL+R+EXGWer9XVCvf5e+wyd2UPHsC23tslA5eLrbadAv+DiL\
    bCO/4bY9lVvwu3a1PSgwUf0KDmH8mB9/Y9JvcVKKuiMBBv7fJv0ee2toytZz8nJUY6X5I4J/Amv1b1Dmv5j0U7gNyLfy0twhvdY4qavWJdt7Ih3J\
    oj831ikMvvMP5OJfJrj0lbL3hhrlyxK1NTf9bGQFrfYKl3AbIitZA6uHJaC9G4IqHE93IhvKevVnAcQkWbOmQxRkhxGGSX+FowFfL2+isO7WdTLw\
    3t7WELbZHlaLPFOYIjdZPxgJjDKFR+TykUEUmGKM8OHoDlL8rSo9dSSGJNEQYy3KidjpVcKiMd4DCqmfk+DEcZKSLyVDvYOtebzlSUaW2zxHiYmm\
    mCQmn3PLC6+YKqYZwj9iXX8xHRy4qOL4kleXDsvmJTYyZ2qWmGOI2Sn82GSQhClKrfNt7GM9FgMiYIoyUT4Ubww6yjxTFItxI+fCwNcWwnFAZSyz\
    BjJW38VHlfhKGwv9FZ5atUG86q486YglplgKXwKjOL+dSnlcqUgXJKtDZ4lqU5yPzi2U9wBG1HP1l2tkn0xiaUAma0yxWqwZijoD46rWFOswrsZb\
    ztWtnK5tZyF8b8cRQ2xIsp4xIClz9mk1Vfm1iUtqx/5Qp5wQa6Dq4UD+sR15bjRFE1wOZEIWgurYYopmsVVZjsjqH8IOJktsN8UmUW+Ii5LsVThK\
    J3fDvUfkzmNvqKe5C9rsWWKXKVoE3PqJS0xxqdiN1oYwwQ5nbZgWpZ801ztE4qERFK2G2JPCqCRtZM4XVouSg8Eje3juAqWIQn5iOqAD44wcBvtM\
    0SYA+Yl2U1wuDgxJU4PqPmiKTnwxR3lM40+rGov95hq5+rV5xRUibMDnQZJOnyl6RZ+yb5DoHpp3bhLk56NscdgUV4oj8dQ/W4aNBA1Jp4RauMoU\
    V4trzorbiRFQcZ0prhdv1jnubJNtgG0pCCbFjabowtQzw9pdOdQbhlZImrn4h1CH2i6xhjRBlg85lykWkRxxK58mxVsFXTzk5nUIDa30J9AscZsp\
    bhI3o6LeYYp3Yv+uSEzHyS7cLIllYisFcd5littFJbrfXaa4G9Nurp400ct2iHtN8W7MXlEKJLTnUVMcE/fHsNWMgOkG1Itr7PmZcfHSITdbdmi9\
    r3mPKR4QD+aJR8RjhuCj99yMEzDF4xhqiimSR5EiYYm+x3x03BTvFe/jTcf+YPSFrLtGjEuNsdvz05rMs58qEZ6vPiA+aAg+ptecdWKmeFrwgX6y\
    JLZOCM6DR8Y4Mtxq35kn1otnTXFCPGcT9aQ2PhTipCkiot9BpL9aDJriBbzy8gq6v6+3retw5zmUZXvFS+K0IV4esZaLKT6Cfg/zK1g0Wnvh1eIV\
    U3wMb1KI+w3xagb6NywBEJ8wxSex7ZK7QSzeAMP40Iisf9oUn8E7YMG8pjf2HQx7xcfF5/gcJz7/P6DlgtH1RVOcEnDYFzwcbO+NESsZ4itxKmrw\
    PdTT09fNU0YMICLE10zxddSUJ9TZ1rSXv5WtZeBePliKb5viOzhJZIc7QqFuWNNtTOkDS2qRYvuzrg8HAZ49VmUeermDdd8F1Ybgg/K0NIh8Q/uV\
    NR0daAycnsWPbP0dFO2L+OenpviZ+LnyZAQ/9WpIWar1C4Y6PSZG4dH/S/FrQ/wqrfTMIaIpfiPPtUqrSGf6d6b4b/F76MD3qbNToDTj6vWRIf5o\
    ij+JP3PzBHkJPoIKH1qLx2mFWqcvuHR/FX83xN9SeQJOyoYp/iH+CW8MvLmtUZlYX5r2ExkXEMPvDVP8S5yJNbDc0oX9dWUmwsZohOpcl3BlGS5X\
    CtFSimimy+1iKCC7ub4G3NEVw/okZ7qD0Ulbbs6d0eUxXbkuL2+z2+PEk5g51Nm8zqI15UnMlW+6RrlGK9glRo9nTtqy2wGrva4xrkLD5ctMP8h0\
    jXUVqbN4A+j824Daav9oFekNnuOD83fHuUoM1/i0S31CJNM1AZOQdje2gw/Boc1d4Xa16TDbw1FhhKqnnV7XFJffcE1N9s3mmuaarhyTwdyxrm5u\
    Xfb1ekoDNpEB3Z7hmuPI6OqaTaV5roCr3HAle+NzVWC1lbb2Yr2r0nTNdy3IiFnBtch1vuE6z5lZwbUYwkbJrMA7KNdS07UM9TTGWo142VGLnuHi\
    DnfBSBCr6M7B66pyrTBdF+ALXusLddhhulaZrhrX6iFZRrksa01XLXYMUZaB4WsZCled6ZromvRvViWMKvzzUr/X1Wi6mlybFZAhRV7xVv/nZyob\
    jVdXdG1xbTVczWkPtykim65tWDJ8YZ4qALtuYehYOicNR3O+MEqknyiU9LhaNMoc1Wyyoi3KdV3sutRwXeLk6te123XZEK5+XXvSuPp18SDNi/HZ\
    6XUF6SL+x8WTzH5Xeyp/IUO7+uAkDpiuDmhkRL3vujpd3YarK4X3XdcVUMOIet+1KmCx1OdNd1hLQjn5TOXqM12HXIeHRV+KaEdM15tcV2VADJnn\
    usZ1neG6lqUtafLGZ1XX9aksHaJlXCJodenGYSktO+zCcl03uW4xXDcPT43Z9RbXrSNXYxaut5muPMb7XG93vdNwvcORSoJnpNsxre50yrWTtYzr\
    TtfdhuuuzKxlXPe47v0Pt5ZxvauADqGyj5niS6J/dLbraCqijQLXAwU0F2EfNl319E6O/B5+UODagWdPmK7trh387HF+UOC6Hs/eb7p2wtLG9b4C\
    auHvjDbEnQWiskDkjs4WXv7R4U6arh5XeLTher5AjCugD+HZC6brza4b+Nmg1Ho5yw5c4PpwotK067SgWRmpM0RdhBquVxjXHUJrQCoddh8xXK9m\
    bErk+sRwCDedlLhjfZZq9W3yad5NH3T/5K/iA/BJNgAa0lepD9qD0pXjRGljDT8EU6QR0lRpSDNTsvXBnegMbYs9U1rCfIq/jxPkS4F+yboZaOmn\
    8pNUwZeVfLkA/ip8Wb7zBuj8k1QN7fEVcGO6MlAeoZqTtB7uKdZHqA4+RU/RhS3qtrmfdpyknfzk4pbyfrr0JAX5urWlLEIh6fEhQlecpsOBF+gI\
    ET+8puwFejNRP918km49RW8D0+fbq9wc5/YWUCbeWuLup3edpLv5yb0tJe4X6D6iF+gBRHn4JD1maa0/QZfFlPBJWULLRecs2OO/lxPbyX/VgQi9\
    /zQ9E6ET0u0jPYl8Rl5W7hrHcVUO8tUpZfLFUtlBiF1ZPhyT+osy9S2UI1Nfx4muiNDL7gi9oi4/eYo+i+qo4FJ+nkj5Sf1ShL7KNf3tU/RdvLvb\
    9/1++mFDOcf6MVfoT6xysFQ25ks/l19q1uZk5QH3SfolR34sQr9GGlyU31na9hH6A6orQn8KTOynPyvWAhSjiFy7DLodhlTwPCnV6m+HdJZlmPzv\
    bE1dCkP/RXDF+kuVzN/xgQi9zt944zUaOwnfeoTMANg8HxsQIlA2qaJf5ES/w/26jJNnwWZSAXZqnszZHHdlRHhXBfpF/mq+CU6NiNHHaXRV9ilR\
    2FKS3S+KXp72QelOo4g796D+fVJ/wgce1vHSQMDthpHAi3n8RZaQkUtgKLhEifzeHE13ORGNUCYbRUyIiCkRMTMi5nJvEBW6vlmAWGlHni8jx3o1\
    qYiIBZqAQJyXcUgWf+mKPaA9Ac8LPC8Wt9R/lMtdVYPQ/oC/Xyx3R8Sqo2T4j0vHK1wza8te+WDZKy9LDswAlcGHMFXIX1UBEynrDWKJ6Xr3OjdM\
    JaQrUbEe/9Txh1lYpD+8RtfA+ICsgohoOMrfiIgLuatw8bc9aydZIr2+Cqt7GGKH/SsgStIJluixlB+Y2i94HImLI+IyqxJZOKODleueNC5QxgXc\
    Kz/uj4j90jOu6Hg2trcUc8yupLabod3YjLPabmVLRHTveEEcIoqIN2lPOBDt2J9U1iCIsJBr9NpjNCqgW6Rf3JD0Scb07U/eIlPw68oaGwiUvSDe\
    wlOLeBsSy4qIt1tFvD2p9WfwdGF9t4ILdwf/3Ykqjoh7IuI+qzMwoq4zukNThs6SnaHhoxzvl0cpD93xoeOUWzYoHubt1yvHKaf8lZcVEesUnrkx\
    e8+Qv6oYBeR+nYq51bPXcqv/A6UXT9gf6dUfWcYfeZLb/f077K+JxfyJZ1y0w/oGZ/b5ozRGdb2BY1YTwUH2ZLl0+HnZ8Mf0lCyQtEjzHPGI1e04\
    AzwOAG3qHCzl1QuDHb5rX6xRiX90Cc/o4uMtAb9cJcRrN/PLT/mL0Rc/2y++8Kw+9fPeJjp5iC/rEuXI9LbqpDB5fHV1FlhpzkPVTwtMs4fShLgi\
    fXTq3ccUhctY8Y0B8a2bskVRdkHbo3IkPH/szMeyorPXKMr+FxW63Sz89/wDxlMsov+u3eLfkzlZzi2Czj3/lHipBbmwCuPqFz9sDHCH+zEn/JOI\
    +AVf/jYw9QXxB/TZv1hdgaF7XUezdZ8do1J4/YSLF7Ao2YzuraN5g5Vjxym1rWZzIy5DL76PJscaw7Hy7BlorP6SR1fJB/X4+bodwrbzlSFcZsRV\
    EHEV63A42+twAT2XTdEOxvH5AddkeEWumIpZYflkboOndPp3O8yWWTonY10zOLTmiYGKgBXSNUuGfMGioT7lmt3S7yptrMCwGnTNBSkzenOVW3bn\
    Qdc8xZtTUZIz6FoIh8KPgEtm0MXnqal33y9pqU+7qiKu5QOulSo+Qq4BR87nS9w8DAz+9+WKZ7gKJvIGopU/2kp75a+qz0rieXaupqV2BdDpDdci\
    orlneHfmjnmqhkJWgce1zrVe15hPz5k5XDuuDbJm+P1G1yb9PmpFzjX/jDKTxpbdbjpreYm4GiKuC7UhNTbwOsRE7fN9tNxUFLou4i2FtZfggDul\
    xfVs7RsMAcefcO065Qq2FLpa+10hTndvxHV5xHVQxXBhf28vIG6b+0dOhHqWs2c4Vy+41CsqIq4rj5G3rGLQdbWL4ibbCk6QDwc6wfk6wZKKE64b\
    n6QC/vhbp9q2ggOu256x42bzlAKyZNcdcpvlcb2bslz3ue53PSivHnI94npUXj3metJ1XF691/UB11Py6oOup10fklfPuJ51nZBXz7kirn55NeA6\
    5XrR9ZLsztmul+l210dyPOLjavpxfZTudX0sx+P6uOs11yepRLzEuOynEo0LCz7Q/Od8rkz8lSYZFzoRICfYlI+SBoYZECenYhkaCcFkgnFWbipi\
    4gSTVTNDurQc0uap/OsWMZ4F0O882pueV3boPMrP8cRX6eTRX5v0KCeBv2npqzShLrfLukyXxTQc1zMzURLlInZpGuuZ9UO3GYQJSuEk1KZbyOfU\
    GrZV3pzSTFKNY38aDTOxgihVtTKXZ8lnW9fq0F5pkqRFvvWl54yKD6haMcyTxo2ccpEPqtwrpIykTfsXkj7Whk9Rm8dbI78BDqkMxhG0daePbNhI\
    E/2hFDA9NJslKCBViqoq+hlU93d29fo7oCPTJimXtBocDPBL0YRzo452UgBQ8ar2ZWmQXPBiTwePhF/Ww5yw/pq/bq1/TwjaJmF/b5cfZpOV+Pb8\
    VBZvCLHQpEWgfhop+stJLDZpCWisM3H0XCWNMOEh7ALpqS2J7suklbRqSHbmXNtaMhkoVwaR6YBySbo0MwYLR+NZuk+ch3KuxtZgXzjkjxo/OuLY\
    1IDKtXBsNHalAT8DzvNtEilBW1cNVIG3hMLdPFPzkxvP3Rge8dBPWBfsaT8G0HLZgJblSAbLQZ7kaslPILQcBTRpjAV5FMqdDsI8qF2odDEiUjQm\
    61fvUd5Bx5QN0mQXNR6nMVXuUzSjxTcLqNCclyte4wBArnwM4cyriNCCCJ1f5QZEsSxC1cdoaqDiJC07QTUy0HoOBD8sCMWbV6SEdBpflqtSMU9P\
    TXx1odx6Zec1GNT0OuUbtJzPW0v5h99tYSxGZTVfrm2cfasUW/UCN4X/tiUucB9a97f22zk4/mY4LHAdoajhWuJ24QK5xE1OG0Uucqn0AKxL7b6S\
    h0dYkg9rDZttdWsVk0y8UwZLuUSkZiEcJSlZYu2NVqa1Y+u2bP0qN3d1r+7buxdCtB5GhC2pYKIJeWHGJuTStWfVyL+t+A33yOde7ggTDSxVQ5qC\
    TwJNxTkyBUfnGeXFmdsAq0lqw7IZWJOG60/ddiDorEweaxUwP4Vieby/weVbN1Vv3S71MpHzgMkwVXmyp/J5NF/6V0jlLGIB1k6PdBahVChhkj8L\
    DxN5IBcnCvIF7Vy+yYFLersTv3R9ZoPDLlXSTrjK2e2idNgUz4tt+9qy2MTAqRLvaytLThYMXkrEP5ZNLF/NJ54kV9MIOFUf4wp9YyWVGGPigqH6\
    KRGaak1DsyS2MEd+p1RGKtOp+xjBnXuUcgeo4jigHsXUKniGkVB3/hqDzrej8tqt57NlVE0rEt3RTPz0bTMf5MLgb6bjfBZjEZc4oXU4EawkxpEz\
    WkyFS5H7VulMwNgT7OUhzqtQsTOxfXx3vtgx0PJMrQWvgNKLRWIgNWCaumGKG7qyN97lcGrafkm98W/MROKknEujo4cDRfEaO0kP25jZyyD8OIOK\
    h0s3MB4sXVNSmG/air7rzs5y01o8pLOd4dVnmuTqDnZ3gOTOYqotkJwF4N7U1e5MlM9IrSSsTSTKnwk2lBypkROGNe1c566Cip5j8ride/b+ESwK\
    2sz9I0hGsMnxzdXUvRqDTaqkHoIPVpzZosReiRpdirlL+RBVGl2SUmV0wjj20DIoifNeO6ZRwqBgqUbvXZ7gAkEvnTsVefAF+rSwGCQpNSDV8oS5\
    cG192D5PiB1o9pxRvXGjE7NwrSO6AmaEPBaJbTSoLo45NdpQmno1E2c8lr8ZR2c80udMemc8WwWtPvtJwsv71u0mSyAuUh1LP9ZKg+WpVFnr2zsP\
    hNpWd/BHuQG0ziBL8y6WXIylmcaBd5tLk7cGl9EeAzSgDqe1VpCgjNFJSkWq9g4+SFvWlc2016R98FJTFFZ2rjt6uC0QkOe4g93aehK1L/3QXBpV\
    cotZlH0OizJOLpZDOiWOjz235OPcUmCt0BDIqwX8Yk5H+pzkJXZsfdlHaMIx+KY7TRMiNGmQ/IIaCljmQLMjFMjpGKD5N68+RYtbfEv59FGFNZyP\
    LyumTYvQSgWgrrHI5vn0sRa0wJJZFF/apiHlhXzEKRiEo6OG4zSlfJAawBrfXM8S9W0RamFhX9kA7WaZO79qB9z9/WjKYyBFzZdyHC5pIyQAFL+8\
    P/aVB7PGT2K4eBJJ+U9qkoz4pV3skUt7GlKNNGjcUAobEuLKVBVkaI9zcwr+r3qcy4XqWfeRdu07fifWoUlyeRve8jsZhJZn6RPJOo1k7BNJHk6g\
    Bm0rew71RWkUY63iebx9LTXAeDk7sxgmS2cCI7c0z2Px8TwD4NmsjCKYLBGar+dQNTtJKBCcT3OHabBUnWt7lps3vJjwHsenIc/WLTWNzetqeQ2Z\
    P9xvo09ZdOznmiYsCuSNjBxMYn1nbUZgg4HDMiNQOOGIzQgSwLzcg9JIqxYQKlauBHij3hkURJ9sNBmL2qyU/DcEla3XUH7mttBWAzTuQ3AmSJo0\
    j5o1YJHdUJrhWMnQkZkApVoLfN3lg4q4vSdkmao1nq1vyg01W/o6oYKtPVFeTJdKWralI03DpN3Y5E2UxgyKpl4bWdhu5uQWZfgCCtRDq0ltFLLd\
    KI1z4taQDo4uJu72+7FQD9vBESIfMKmDxsdYBRrU6cxg5AH/2tj2Xn+7Ek5AKqH6qJcOwo/eaAqnEgwY8Inj2sX7bfde7lKYQa6ED7w3nTvPVFfT\
    tQZdM3waGEmTNka6oOvY2tXd3mpNYXvPtsfFpFbT2QZTmBjfbaEdPRCQQOBxA91k0I2CNp/rtE04vFbmNjHh9fwyO7UNmnWJcykq9laT3kpvU+c7\
    rqXmvj22aw6tp6pqrOVsaywp5WglvZ3eadA7eBN6DpIz6XbUSwmMXxKDbFUEoYLeZdKd2GGN0hORpR8M/4ML0vSxMMxpKqVRDYy/WAjXyS3ipbvo\
    Xk1/eRfdB4eCYbgNtOYOzM94Ix0KjoUvN44L80F+9pBJ78GzQjyLMtVtBnrvoUd4yelF62JQPWbS4/D0VxTf5DbdypIh8BJEqUyOyPV/HJ30vSmW\
    5SGiozrfb9IHpBtAXZ28S22HdcSilEJMGxpJuIUfnactp8Uo9DMmPUsn1Eyc1J520demL3o4JmJlqlS4Hp5HPzwpaNXZpoVK6TdpAP0gr5X37GrJ\
    CEtWtOL4ZXhbGKtL9xEPfZiXdX4+L9jaMW9ve0+4d72qhZfotEEvO56HJREa9rhR9ywZOxYdpHvxz8dNOkSvSgcsZ+vMD2vBJxy9Mn0qEfoywGy2\
    JN0HZY3Z9jKqAu3q/TQV5tLn6YsGfUHQNJlyJ69orfuDPYjF263ONvjFUfcsTvgSfZm71bat63az7HlCfVIMHZKr5TX6Ksby18BGaC21TiEBOn2a\
    voH1OYye+i2Tvg0WL80/k5zr1OxDGRS5Gh/7nknfx+Q2Csyl8q2c0fLoh/Qjg/7LsopJO+mb9GP6Ce8nDoRSCX3y6Gf0C4N+nmQfSb+kX2UGbv2G\
    fmfQb1OAW/9Nv08Pbnnoj3w2X4Wm+LNJf6G/wnidJ2gOX+q8VUp+iDr5u0n/oH8Ok2sREd8w6V+oJFs2ZkBS4iTlyaMzwmWKLBQphz+zKXTEAPXY\
    mHirffRZ4RaGpPdCFWq4QcGmSASsYEgEfDLylSFGJZH7eEW+JAbD1jSWKOTTotAUYwVLOs1WuU+1PA5XZ+SqyaFKJUj2GzHOFOOxgbRAMnxqgikm\
    ylWsG2JiUCixqLPQoQk8gvHxiVL1RKucQPUF7sWCraE2P5ozVhxzyZCLhYOv+8AFGYVBaT5JP+J/xExTzAKHVx5UcoIs++AmS6U4YojS1Jo13D2j\
    hF22Te1QvcyafcUc6vGABkb4+VosMMVCsWjEijUeweh6HjbvB9vDcFyBNMHOhaNi1M5SVInlhqgesZ6WWCEu+L/iGlcIRvnbRM3/vhfaq8UaU6wV\
    tfEM2hbklDGDtgU8ifWiTlKVlQ0jmik2ik3geJGmZ9ibnlP9oI0jbifucg2maMSsZ+n3ecCN5tHeiGTv34LeD4CitC5dH9/GC4pfuZr0H27v3e/H\
    idiPT+wwxUWiRX1CeUl2l87FiTReVi8uHop7OcZWEBRpaXiPtZlggkx/KF++3mH48lVhNuswi5UT1JJBSB0HITasL3uVppUNQvvvBC14kopUiCUR\
    qj5BNU/GGACst8QGjCqWg6uf6jjNjVqFYJP8zkJtHzLb4TtlUowwQBc2BFggsSNCu7QVAOCcpJRgYuSWKZWNybqtn/Y0lPsuHqC9p+nixooIXX6M\
    8k/RwRZfVz9dARV7K4d5JN6gmQZI3C/mR4conJT009pe7M0w3NuxQ2X1cEM5SzeuitCbG3HxlgjdVuXmGr3jFN0Fi7qifroH2v/87t3wh3sM/zzo\
    e7hCRX80Qk8O0Pt8HyxxqwcfitBz/ACfiPhODdCLr1LhKRrUSb2Cb3zsWTvXE2Eidb32NPyaQVcb9En5312yggaSSyHWchfJ5ScfP0WfbumnzzaU\
    n6LXWgJlBfzFPSfoc/30lQh9XWXmm43lEfruINhmB+mngqqyj9ObS7IH6deQ67ymClri9v2By/QnuGh+KftRyjlOlyAaPAj/Db53fzhIr1sJeI7T\
    4hKPTuBMlVFRVpLjXliSk7WwxBgUAsYS7ojIwY0XN/kRMToifBxFFENg9Cp/XV1dVRERJdGaOEjZZ2hptCY+zf9xSX8DV8wztIdh/Vhe/MYQk/Bu\
    EuU6v5NxF57hunJIk2v1TmnEYtXtQdlDFmhjkklxg+EJGoUuVyimoM9Fs8xhJxI4u5/iSzsh4Zf2J9NkgtfxiIYIb3vZoJhu1aH7OF2AylWN0Fhe\
    MShmuOgYzcVXTok5LYEBMbdfVBSKeRExn6tpfqE4j/+NiMXIAEdVNfhSNCvjIHwroGxZTPQgVcwqLiFjhUkjYbq2miieJAbEskY9EsoqxswpGBDK\
    ZoSHPK+PSTGDukDrAxGxuqx88s2DYl02wfV0RNQfpQqrCIWiiUtQzg8j4sJCsZWzL4NIMw9djIjY/kz8DFNjiCpem3dK+6EsMsQucQmcMotLxWX8\
    e4Z3YMFEpaGqg1NX/zdf4W9WSqmiLe9ztJoYWkjobDIhIctUyObIbSOGXjjOzjCi9bOPeJab0uNtGkEsPpdQW+9NJ4hF+FQV5WneWlNfm1ps2sfS\
    L++W2nVbaps3cCh+Ungrx9pSu3VLi7oXf+KibGvcvKVpa+2arbVrHQ0gPLBfuEAeGrQjYn9rsNO/J+QPKTJrvoQlAx8f5HFCwlJhP+81/Or4HK7y\
    w92GXJqnDekhAGc87Q4AnqDS+wvg9uoAe9PktKQj8aeaBRlwW8aWH5pjBvSxQjXaj2NesLcXapChNjyJlQHDiZO3Q7LKhPs6etN5ZzzXvhEE9f5b\
    P+FYM3FC8pkgPJ9lOYSak3RWthmjIEEvsz0pVcDFxwQPNJrkmwXQ4xqlPT6NIRDk0vnS8QWulkgPP7Fc6tnXnVH/4w92da5tD9ssnlq3RKtH9833\
    2r6lk5ShpPNoi95q40bI/3Law0188kvwqGApOHGYndrJ0iSarD9ReKu+EH8CDYQlGVQOXNama54hJHY2AVGeLTqcnLYpteww6v4jFZ9RsiTU0L07\
    1RQcdcQ81AwPj8stekI34G0ptUnMHk6tVWLUDvOHHwn4vSwAbEMXa8GVpVU0YruX3UrfqGNouxdM+Z3aIVLOXh7P4f2SIcfZJMdyeVTiwKtleSPt\
    wzBxdHOPfB1G0a5MKFFK4CLqQJ6lezN5ZoawEJNtyor0wP2Rq8pv0LVcjpgx2t55gIHN2p6eLhZLXu+8tBp0Ay9WMfnqY2irgc+YPUd0xJuc6bu9\
    dAvdasDzkIPNkJR3DWEzlGcLpdKzON0Ofz62/5qh6Jzmo3Xvkg6sHX2B30v3SX87GfkCP0rH/tN9gd9TQLNQZSwlexe1jDbowQJ05gSbI8XXQ49n\
    7vr7yRG4/s7jI3m8XuB4nEzsey/f58XcQ80Zh37rfnQKwh4c9vF+PP8pwh7YnKtfnuzl7xQJHhhS09/P9yoGyHuwp1PH7VI+Cc4IjKXSkxRQP+UB\
    37yTNB/AwkIw9JwHo6fFCmLw80ltFn97erwBPi3j2FaIamnahBCT+dtZkpaADxqBqWNpRXCAVsYEraV1OugdXAXYpPYUw3o9cPcDZOpk3U+BHOAY\
    FfBP+bS779cW3ouNSceoqMg4RqOKs6eFxlIdv8q2ApfLZMrH0qYgP54Copv1geJsFO55LlDZC9QAl+UXMnihsI4d0sltTmHhKj6NFAmwDWgP48jd\
    XdyEKMilsF5nWGOni/N1ina3+IL91Aouogi199NBPt81DNAV+t1ofsfn6UPWu+kNgSz54oiO5LsKGpV2iGflN6byF6+RvxfwKVL9vlnnMI+y9hh0\
    zS6DbpzCwXi21xm0qIkqwbizfiLIWVTtTeT6QZnnR+hmRlD4anH5IN3G+eeWnf+sXXYuX8Go3AIXBoxO06chpBxAGndqohS6W/tLv5+/9wALoR+m\
    R3TYXfz0UT6sPUZPsGg4wW96S/5PO7v5Gn/JftM38+oI+C+l0dpBJ7/pybHSqIOm4+zlERtDKAYrbakcmqE9t3dzU3397saaxqZmvfXuiXW8O7E+\
    pdVXtWQ4VdZj6/pgSzHTaXer6cxstn1eGJa3diTb0OXyBFFkQMjivO+CnsA2jmXy9DGOP91QV19f11y7pqlxbXPKY4wVqdoy4OPlv5Amals1o7er\
    MdjZpTlsN2KzOVXq08ecKlaXpqmBTMqr3CrNgIP0Anxhlu3WdI5WcfWgCRuDB1M55vQA7SziHCR3GZ5H9f5T2bpH+4GULaWxdjioglk6h7VX9qbl\
    IY0mrM5d1XAau0A6mk1yE2UyrroI3pS0xvp+pfEVXzb1VCbDR4/FMPIAkI1q8MBUusjRMtHL2NByg6odtzgr6IIhtzjRA4qzgSg09cN8lmo9gAbs\
    6unVB5fc7mDPgZjOIo0v1pmMAW2Q51Op4h9Smo07HQ2Z/71kBA3UZIDTfaRkBJvpwmQyguaR6PrxVJ7fk0fb6SKDdsRJ51MNEShIblB60jVh/U7a\
    VMxP039r9nDjaH+ZMVvnSwStGF4VNB8JW+blUlBDLAIp6+3q8nPFHPFvbtrsb42ONz/Y6v3ckP6gBdXABCSI0b0HR5Y6Z0jt/6Yhe57tOTe173X4\
    yd0Qo02JOFLFckMiUXicNChLS4OSmRwNbc6pJD0lGg7MP0G+sTQ+QhOeoymaAIvrdJoONlELakbzfm869nYzsQOYbUmOSiX/2RgpZ1L2nVm+gCaa\
    YuFPhX65RO8J/AM0L0Ln+RgoX3aUCo9T7gmawns7Trz22Jm/CAXv1qmNxZhsbG830iadyAreeCIrpbz1qfdtfZim8bZk9iCxoO4oi6M4iaMA3ne2\
    ZPsu7afLNPBep4D3OVCEZWxbJZVgNu/CbKJfLdDlAKQ/cxB6s4rIi68vx3VUzqVTTjJbue27uz7JRz4c+xyYeTZ3HQ711HeFw4oaZHMomZnH58TM\
    4xQvFXqao9jio57VHICDqLesTHHnWKBxaQYJp8Ib28M1++W65IjB7EwCuAuSdcnj6oJhLVkbMRi3S2PcrhiM26usqdywYMpPQL9H2ej3aBqTiH6X\
    //ILPWOK+ThSTHKDmy4vCYZIpbIl0+b+7ImB8hpqLtq9o6ZOWxltjMHBU7Ap5A3IWFs21W7Zva6uvjY1Ni5ZufcwclDRzg3m3da4vXZL3bq62rUe\
    sCJ4+zpZnt2+V6pf5hzkhRp6Z2OjWmx7GfephAt0GCshGXgZy+4OOfIYOfXwauXNB408bUh3UvBsCn+uCrv2toe325kDeJ0HJTCZNl57uvZw4Fbs\
    EVJti2fSbAMAwFDb4jlUyt2poa5x29baYeyIs738hXKTJ8l5EqizjAvtLfF8Tahkb4k7S52q1mE5y6BiM3LOlUXngRthmqQ9SAd5VwHY9nhgMyvv\
    LwCYKYHuVTg2yKvV0rE8rtZKgDyPj58bDBgP+pJLZfL0yj3Z6AmFuzrgjag09YwTXx34QL3JMENR1Ox16hCF1TawsT7TYCiDpLYCwvdgcrAsV7Ud\
    RaljYzhirJapqsPW2dEkdSddZrLkdM+Qm2rIXCk7iB2ZQXsZzo/PEVDPJu24Zz9dbsC0ozA+CBxqhDVYnBO6kqftMKzInIq2qz5V6tVKXtApT3eo\
    qm6TroC9njss3bkmWjz3ZrS6MZDbtTelYVBq5/DpUubGuJLeZNCR4VoxXgVg+dybqF1L1xt03UhN1N4MwLpQeqzCEZQbaQvPsWvbe1Ki/TfRLQbd\
    nNQLEJV7wVvoVkt/1UmXc1eGI9CDrc9UyXVTGT4SruSq7Ax1VPbw3rfrYCWWgd3tbQa9nftrgiABGuiy7b10G70TU8/tIzBuBer5LgzpOxPdk6by\
    ZSjobnxs4f/AefE+OmbQ0ZGfF++nB5LPiw+N1DbsYZNxuEd5S8Syn7Yme0XMmJbu8XSCL8a9V+LYFkdbFquhezB4hMXqh0L+jq5wr7+vc29HX3g/\
    i8k0RMLCdS/Dgu9F07wvNVHcY/QBk56iD56FwOwx+pBJz2A0RdVXuXZOmPQcvgxBvDTVGNIHMj0Py5b/q4fOML1g0ilYfgzvhOChl3iKGppZsL2z\
    AoZFFsOgar7TaJyPDFfkl0ev0McN+liSD12TXqXXMrML+CQUuD6Vwi7gM/TZ9HYBqK7Pm/QFeKgf6syCJfvLJn2FvjoC7WwPXM77ZH0ehK6J1fs9\
    9E0+kvrbukJhzQKI3tSGcn3bpO/E0kl44DW+DI3T3tknh1uwg8VLffv226nJwbZHDTXIR3/gfMzLpf+iHxvwKp+JnctPoJ+WkZ3LTvq5Sb+gXyqb\
    g9VHeiH0mlKaxuBlF6OFv07a0kBtIbql+a1Jv6P/5iwcBvFG1JNcwsZldeLWJZpKqhXsD4BRlcBZps2S5T9pyfJfnI1akZ+/mfR3+gecKHFnqeno\
    0OUc77xVhDr3Tnod09sbmdj/7KQzJu+veZZyc885mGu7p0821RLZImcIoknhSXC6JLzCNEReCj5JkY+ZMNkv0nwvZ0OaifAG2tPJQC0OOuqMM3r1\
    KifBsygW4w049c1E8CxKxIT/cMGzKCqgLbAxmGKKUbSFH0wuQG0mCJ4VymGImRlLnmF5MkzJM3ATyJIVhyZkzpZ2IJhoJmgZs1fLmCcwZBa99/H/\
    +dglIcdi7Twm3jmMD2epBFmzup+qMRiPxh6nx0OUM8bS3AiVPUeVFkTJuzUd7M/Q/OTftzAEuIjll0tO0rKAr9p2FMNi6JpACYty1wTKfKMHqdZF\
    J2lTABq1DYIvmxnd2zRA26qyGVhsYYlxOVS2dx+1JMY5gZJsn4+fHKMpRTksPS7ztcpUsl6k0ADts8jDT9JBzkGXgh17JB9P9hnaptWJ1xm00yCG\
    sxr5gmiViKopx70SeCLWaF8YjgGU/xQP9dEhXQXVZEjQshIsPoEIHY7QNZy7nQN0o++t+oJLeIpua+EsvuMFlptTP91lAbX30L06oce5+QGM3sRV\
    8e4xWb96WLoEOXhUMaCukTUGWlOWjq+FfPc90LHnOptWoXzOcB0Vn6LHWnxP9NNxfvX+CD09QM+iDVYE7BTGUl4QjSSjcOzRp+h5KLyvgAccCN0T\
    KnIUZY+h14n3mzv/wcJ7mLvSgM5xEpTL+1n1SiznF9DfR9ZrWPw+6AJNUVGjzOCLKoMvcwaf8VU3snT7o0rffQP03T8BVeudVdDRr0FH+ZyLod95\
    iFjiHqAvcVzf11TpntkR9/Qb6mkjEvkWlK6fVxU0L7b6mkMnqJKrsETm5LtxVeWrfkY6AoDUfhR9n8VuFzNI8H1dE+2Uw33g+6/TGINeAX2S6lzc\
    O15Bt4IiN52hefGP5X+fxIPvn+Hh6RilWroRiD5GTV5hj8SrtGsSOBnapDqEdBVznHhknADb/8+4l/1qgH6z4zjNqJfF+j0XC8G5jn1/5OKVqcrm\
    Ij4r++p0msVDVxVrIrm3cDc/Q6r3o4ejzzN48+epPCkw7KIzslhTTxYD5w8M0F/54/30zwj965kdXHPKmwVPM1bCLEHghP/MafBGXqcR9UIgBHJa\
    KAxkVbVARORqvwWYim2VFbdScR8Qo8cK30HLe8VYpdQgJlKWmCSmCr+YppUawvDpk+MRM8QsFj0kKDV88Q+7gv8oJMKfA6AcR5SSACgXOQLKcTEk\
    oFw1Isee2ojMkJoJKXWvoSmQ06qhj/NHBHwAa4LTWl5+ltZnmtVaxABetQZhoc4QdVM5KZ3+KQx6FelU5bAdfuawsDEIQCVRH0MG2CJfAnjusNjf\
    WKSXklsXHIFSsRzHFh+fVBXUgKU4vD94IKTQexvufby0fiTNaJFYjbRiE520pqvaJKuFSc6bYwMkYDFbkcau5j58k2slRsKk1a0t+srqsyi9Jrss\
    loSZSQ07lB9vp74ANHwOtkYM9vf/21rG6cvnqiFBdxHgjteRxFTotfnHhuSalsRj54hrGqDxQqn+7qEirQtfZOvCS4aTZVj1q9LqYTlUmUnLQfx1\
    rvFaZGyl1FOSiiwlKWcEKLusQV9ZK8H04TW3ouFbZxsIbLD1ljZqvaUoiW7HWXbEYQ11D/RcvHLilh3MS5uJV9cL07GEN4M6dFiUCB5JDLbfXs1Y\
    4rJ4ZAMAEN5Oyf+LnF6shS3DoyzPHZIfNK3bYwhlUgOk+wXVxZzAz84OyUshqP2Ph3fLVFBpiDjXndSVCiodEpZDEleYvLUKZ2Jb0EeHDbgjd3ZQ\
    cSVyGnVQ8SYYs16V3rjgGqj1OxoXWKY51w+Dq/+GNCYCN8VZAmiutpQOM6Tuv5NlAFAkZbJjsc8pCZ+g20x6OxT+szq7DluEsrfTuwxo+KcxmAOV\
    1F2prIEMuidZTGuZEOGjR006hqZz4PPD8vaASbfSW730ED1s0HscTImkrCDWlMjLJ8YnDfBEOcg2j9Nbo7JNfP59Jr2fPsB1EoRYoMHevTnRLEu/\
    7svogyY9jWqSBKLBKzfv1+RGmA6fkRqpNlB/LWg2GN7URH94ftKkCDKR2x7muZV7fJuXD44vGDQ4UpGbRM9LZPVt6GJ5xoFQCHxp8czUloR/LPJw\
    GrxJaDKUeV1XDwyUpHzhcXrFpI/RxzOQ8jLgLfVTPmnSp+jT/1bexB30WZM+h1JCLVCyDTRL1rHb6QsmfZG+lIn1WB5D4V8zgIZnymf6dXTLgn2x\
    JGayUz5O3zTpW/RtbltsW+o620JXAlt3l9aBAfxx+q5J36PvQ/Wjj8VXajoqBue3U+Eepx+aDHD/aCQcKhz5J/jWT9FMzsmHAHJ30i+GL4C6jH5l\
    0q/R0Z0gVB+jwZ37QvFUr4tKh8u2qjQ6/iAx81z6E/2FT8YjYH39K/3tbFlfV9E/TPonRsXoIARlW3tYMBtUKPpmRYh0BpapoV6ljFHs0EYbsTj/\
    SQhTuGSGmjds27q2aUejAQPnCbFAOn+9I1zZrE9eXkbMc9CT34orjylywTyQc5jPX/CXPaV0bn3qyNUGf29oMSCj6KN4KRajE8ZInCMtMUaQPyml\
    mtZ4xVpR6CyoQVOets2FcpN8e4zEn/dYGbdYGvx4pJFQiWQXIalKN5Eh26l8vUub9DcFyhjT8ZdX9NNsuOieO0BlJ2kBLhfJy/MCeH+SFgP5Wxyh\
    pSfpgsApWgWob3E/rT5JtUBo10twts7iM99E8B6MD13NdwBe1vim+Ro4RYZomhr5ehuuJdJZcZp2lJX3U0uEdh2nyY0naPcpCrX49vVTO0NqHRHq\
    jlDvAB15ViY0i0qlbQx+J+rfN+vfG/mjNysfJPsNuqWEb3kt1MUHYDRR5umwZkLYxmWoG6C3ReidY+neVce5ZBG6r5Fxy/uPUXbWU1P53QA9uKri\
    VfJzTh47RiWBiqn99N6jVKCr46mT9CH3UxztWf57/uiZj2i90pst77pj3JJ6/fHSf0j4jZdOXTGvaXi+jz/CaV0Qof7sjpuDSxiGrmEA/EVG2pCb\
    qpyykpwIffQYjfG9qq8sKyh8kp/DEMrkVIrddz+EbKNUgbIB+oTyrPoZK4JfFvXzR8885o5mchUZr1MhZ5KP64/DAKpY/B2wdbHGEh93u6WXb74C\
    lh19mKUeAsPm5UwXapl2ZF4RGAR7XgMasiyrrKAqQgyqfmeAfsCNWl6u73/MkCO3rkKwwen5Dp1MFKujX46l32isTmDO0yHepPWINwPA/n3ZCfrj\
    kzSBy1vLfx9SHscXBHIj9Ppxqiw7AS/updL6i3vfaZHVUB4R2UepiH+MHdJ1u8hrKe8X+dJXcjatplpRoH7B1iIrykNZM4KG4NOcG3sBnY/pti9r\
    2RYeOK8d+6xduyyLMRNVi/uLVxbcx9f4m+aEHHZ3hYMdTh4qQ04eKuMinL0iaq6cJNW2tyThKFlrvQJYFrNvdWQ3iNXojFE6XpUu7HJHZ1HRo+0F\
    Uvl4DO9d66Tqg6U8r0BOG3OrKk2Z8bQ5rQMSdsnIImeS9bo4OoKxQEeKopz946SmKK5KJDyBq4kaLPi3azRNhX6of+QaTdNpRrJG06yRajRZjmts\
    Cuue0pGWbVh8w9yl5CagWao7WG5vlowwCe0GB6ee2MdOBJr42AJYfnEtjk0IL/EQLw//xQY84oxL0Tu1k0zjYPBIswQFCksTPlI3d6eE4Yba+Ug/\
    ZKkBjwssisZuPfOARJDxEz4GhtoAYVRDX3g0wLVUEEY1gLW1cJozYgijmtabYCXLBMJYJr0A/H/hHVNqOi/MNHbU8CqPLqRmAwoHE9NMUiZthaWN\
    gvJSeAnakUjiiq7XYrI4cRf83nY2dvXWdLRDI3hGUgdL6nByZrkEPBu7k6j2vBSkVgMK0lXDtDnTvOaq15cCv8uU4j5GQSLLdjLqS8G859bMey79\
    Ru21YUyPN2N5m1gIY6pi7H/HByafpAmWRRUUI4QM3aRl8VUsi58yJusXD9PC8gGaDfatYt5SBvhvfoQWHaOJp2hZyymqbvGxAH0lP14doXX9tFFb\
    QG1Sm4ll0IunBp34Nr2JX2UnvpS3qudV4M742sMUwKek/LsYvkoD+Gc+340fBOvLadrO1xMidFHcJ1ZyXSiLMJ9U33BJOSv2Nxf7eFN52WkqUxu2\
    hG3NDXsOXT2Gc4O/ZCtvSwYRamvWDrYS9jarnay8k2OlFoxaZNs6YKUVI9FHXIHErbbEmmmnMPaAdo+124nZwZyXPnTsyq/NMeWuxdtjF2YoP95N\
    w1OWHiL32HS0ncsUnUsYt7cpgLhjzAjUvrHpKZRuBpFMkTZXzwl1qn1AUenOFI6fSyzTc2vLkGrtEbYjvgRO7Ix9IER982VEni1lmNmtXE0KOd6u\
    hZATaGIej7MyA/K8yWlr3IQZJjjKpLwoxcRdGcchrRsGXlMXaJNyc496FuWRZnT2fFoiDYMc7NCXwrVehnbo58Pd3nKUNLcdMGpPXzcfOy7IzFW1\
    FMQlYc82LuJKcq+2OsEttOVmTc3bfn0mG4uz4WjMzr5AwN1PY3matmboCfJcN0pqkii1mPEBy8Eaos1OigFERcXYqc1py2WQBp5EfYMQKJ+GXez8\
    o/w1LAjHybtjgM6LUBVmXGi15PCq4KcVkD/KM67rDLIKPTCDj+H8z4qcxEl11gnfto35RPibmWZSlW4gwo7EfVPSx0lzYkzvCqcz1Nt7pLIR/+rd\
    +2bLL7LS1YC9X1X9SNOo/l+cqaMm62DjSw2MQpzUUxl1wSGjQEGkq3NL6HA7trVjnVjNEhYDe95/pHTk1TVExQy7FKnY2CL/tjw6N8c5y7i9No3D\
    Dm989Nw9wT53T7LP3VPkuRtXfqnDEMvn56UZNMuAb7rKYebN5I3RnJjVbEPpsEsXg2tDL11xfPD8a60jhQ6v9eqRHezpCUY335x9k6fYBTFL5vm8\
    i5477CzZTIijHLyWsYgTPUPV2hK9poD0vF6SUAblLNRge+OcoZaRZUo8p8RI8nvKB6lcrLXjVunaLadHjzMpyYTOQbdNy52CDWatAD68Lh1Lv+Ww\
    1UEcKp21RuVORSyxdTpx1oJb0YeznPM2xAOFC+FHwGZ9KBux3VMt7UASF4EMfWP6gDtNBv5XxxlIbYgezxIMWDeAmGMPtUZdacxxytkuZyHaPqk2\
    kSDH1p7JQAcTDimpkGP9yJ5guSLLlhZleGKRHI4JJ/cfTSszA57HwghUEk7VgfJsnQZf8lwBlYbxFiXmqG41d9mo232l9Ty01Byn5Uqw7sCv0sXv\
    sVxp/5vxqsR4CRp816RyB5hN10lHa3ksM7lRak8MtfO8Caam6Xeeb3Heed5CbzXpbehacTtPaTQ6AojDQ+9kzKGtL2pc5Q/2hLRVlbWa+o9ggriD\
    7jToXSNHM++CV68iy2mFlQXttaLekaZmxF4p7oAjsHfTfYnwKd4cg6loRRQ5MejBVOSVc+k9JgjZuK0O9wTR/+Vk7rxazIBnsPkQ3mwodQwydwS7\
    nvyeEPqDHivoasdNeoJ2x2Au2UNiLpZk0yWNUkiS3kO6aWEwyjRltpTSEEt8+hl+YQymBFvuibBQmCwFkVOftSlw4BUBceZpJKOEt+OTX+XDAX4H\
    aHqESgdo3klaqFCQ8xQKMp7jnm/HPY+/hrhTwQH4Kn8WvxHpYIF/qvppRUAkpjBFbuBX6xTqtL464JfJr5HHt+Y4zT5FtRCjTuaUBmh9PzX4Nkdo\
    i3rCErLtEWp5xk6SN/PmHoNnZeKlr0knu1qTE1aoQpWyrPbiYzStDAld1hAoz1o4QG3lbvyLTMqUL4/LZjlXy0ocP3TFZumK5aBTI3QQv9MidAX/\
    Th2Ezb91HOI5hGNepeWqV8vYb9GxN3PokrLyQbo2i4B0TRyEStdpuiVCtx6jvIJRvncM0O3PBFqq3B9VNVrEmNU9x2gU8LCjqjlK3K8cJ4P/fVma\
    UpTReslKv5HRr412AYogYp1t0B2v02Q+SNUa9ADkrF5sbHSRxmouIE9ggB4aoEctexn0TBWiWIeANUTJICyen3ICuB5Z9EROGYfD39SUZzGeZR3Z\
    5lNzRKWkT7dIo2xatDjCKB5PUovTcgdrSIWnnoOCyuxtQDIycbC7IyTFBev6cEZKFM5lHtN5tx5D3+PW9D0onaF/PRjPbpia5Wkn5DizJ9Tzq3ed\
    +GdhKRH+ZqarZ6lVmGBb8Zl0Z14rTkrKpeXJDDI4MeRKQCpWZXcEvrrj1udRqTTsCzJWffTCUM8Ag8/wSDAkO/lZuvIeTxMMKhmGK++JsCkw5fqm\
    neJiN5nui3ZAXq6moKAM2M3IILh0MT48RXMvz/UzNE43cnfjGtWTckuYR0sZBKRwc5MEEwbmkLMxjECOK7R48dzzmSygRQZoNEamXHkehJTF7eGa\
    jo6a1gNKTh8VfWImM2jJ0EJIDw6BARASxHiCa5WOwPwxHKt+3s9jPxX20mKcHbMhu0x15rpAaSfWd/FuVg2MOp4L+Bg5OqGFvLwkrra4K2X9wtoW\
    82N6QpVkuZOlSa9S4OMnDp4sot0Tat7P0Q/E1o5HsmHuD9qNLI0F5InzHNlqpCa51NNFlBrCmjTD2pukByIjUx7F7CcsbSwOO4pZDFgMTHFQAg+1\
    bYiWrxl0TNmQOO4epnxiuMYYmEMsGSbmvnUx5RhqlMeGlTQz1oF5DByLSRmyxDgkQHlxaaYp1aevnWrHk1YweSPBkvfQplCoG8DFZfATng2B6OZh\
    VuhQmdkuj/NDiucgMtwP0svL7TNjTWmGJU2JXQJO6EC5Dp570RjS7jKpG5OWu6Mr2OYh7hDlmjUCDyQpioUq+bv2yvu2UEfwiL8jdCjUEcZC3Auf\
    CYfi3fmheOhdGbvzUxF4eU3LbpUimma3Ghe1lbNx183S9nFGimxoRlgEiuGymjpEUM1b5YUITXbOhSnRgZsEzUzrC8SeM25JsordEurtOWIXxAC1\
    1fA1ilChbzPpNuAOBcrxcWzFzIQieCY18074bogr9AKJMoxYTuKlm+HaIRtow0Vng6un5thGD/fZCAMsKTd3devJMUZeszy9m+FuK2SlQ2yum2P0\
    gEH3p6iJTNIw6UHwX41X+UtmrsbKl3kOk+NXoxYsniwsAPZMIfdKZenHRmzg6qi1zJwMo8CI5r1qo8aZW8Pw+JUqh7DJsHTl3p8Bxb2PF5+nTPog\
    /J3H8T0Lai09m9qpm5sJF7uX3gdznWx69hwRuwt6zqTnwclVsIePtvDg3tkmjVp547zzrFawuDGQSIXlpX4aNGhgCFZXk16gU/8WAkODXkxvefph\
    ehkVfXpElqeI/lGTXsGRtbitp6t7W6fGBkJtsAVqD4UR5ONg4eIgheB8lfB4eJvF3obh8gmTPok1Df12nUTbY9cbOBf/rHTJXhCt3RpImMIwPfo8\
    BBph1LagWaW7Uur2RRslj75IXzZgmpREFiYpuTIhC/s6fdOgb6QgC/uWJF0CWVgu7zy/Y9J3QbiVI+FM7m/++vSCcrku/8CkH8Jr+pie0D5QpvXE\
    zKFtQ3kzHr5oNGGFlG17M/1Yc3Z5rEykxCNSbTHAI3elTeY12krHVgKfO1RyKqBM5+v0a5N+g/1T1OW3j36nnbaPseday5dyarP91O6XvfRH+rkB\
    8q6KYUWUPF8J+vJ1bVyz7b1HtL7839ISWP4VNk7ZlOelP4PjKxscX3MSp764FGc2He5Eb0FT+SXXFxykyrk/zsuIGhq+UqdxILJM4YZP+JxgGxjI\
    WEZdGqtbuQaTTKsmbUV4y0t8FodP5NG3raBh0JQvTZ+qRr5UmGIUDKJy+di9NsjdAYQPpTuR+BhRaAhfGjNy5W5+eJbb3JWkR3lRouxdEw6lgpal\
    70upz7PVhpjIW9ZopcKOItTTi8lRTKBcj5jCUyM3ciJ46BF+yd3WF+JwYropZoDMKy8s95VI4Ygzs3r6c7ouMco72xRz4EW+QMJl2ED09Wj1l3lD\
    HSXiwld7RUCUG4LBpkDmsUxRIebxJGxNCtYeaW2stm+0sqqHlSMHDYEY+Pm2f9uSv7x+WC6AGMk2xCIetolfONTOon800vmmWCyWqB01w1xnsaN2\
    iM0Nt1As4+lGVAlaUTrydGCguHzY/o/EBUnYzeqE7ZlHMGo2hmcIWSXW5LDbx+A742YfFGtkvh1rrzqjvaaPskStKdaJ9VBc4YdHJDFkhgi14yfW\
    6Quu3RWiDrXLUpMrUo7U9PlL+4G05zGPYDzPv7Un2BkOyuDBDp13uX7oqvSxiKIRNdkkGePT7LWHty3NqOqzxYWm2CKaJcUs6AYFdQ2J4mSKezmh\
    k3X8FVUerUXBw29bWvFCbJKM1oodprhItCidXomL1jN0gwWiJBl/V6+4G+wSlxjiYscli8fQlUdMcalgnK+gM3RY3tdJDi2cRveUpkh0Vzp8NnVx\
    nYATEcyAbakmKSPLAxcMCxNG7fHiHBJ71ZKzNsQStZ5Q2zqFOA+ljZSQGG8D9puiHXuE/DCmRsxE7XKmt8hGF0gc/axOqzuxlzloik6cq+UWU4YK\
    ta3ZpM7U1rfOE7Tp3I2enXmiR/QaIpzW5Y/ow2bYlt5itThsiisFz2AzOKtDjXzkOO3S0RtNoHKoxLhBrhLXGIKRwfXnKElTXIvyRdk4orW9WND9\
    52yeSLtBTBCr7MqIlMgQN6TQnhE3iVsMcbNFVOzwCVO8BYK9fLkH5d1KJyhhDfHWVJ7QkuTlLO0Qvbni7eKdhnhHig1ZorM4zZgjbhd38F6kuXbL\
    9ro1tbsbm7burtleU1dfsxpeX8rrM0+Ku8Ot4k5T3CUYcRzdqvLIQ71P7b+Wl6Y/p6fVJEAl3otl493YlScnlFkbOVINHxMPGOL+DKmGHxQP/adT\
    DR8toBvQnx41xWMYi0mK8qOzxSMQg851UNIoEE8U0PlgKn6fKS4XBzi99/IDPONd5zUc9YMFSDRDpq8C8UwejRfPmeJ5wUCetzvGh+L+YfpQ1DJZ\
    ECYPz53i6FxxokCc1OV6wRRdopvLNSgL0lx67qeSAvEivnTaFNeJ6/lLL/ODRJ9X4uNJHlKckALeZKkLQ3wic1LoT43AHbHiA4la0ozRek/ZgX7y\
    WMwdUM1xSdWcHKmcMxpBXe/mu3H86w1EaMwgTLLqyyI0+TT5G8oj0KGb7Qs8Sfl8zf/NP0b5p2hxi29pP1W97Av4VmS9SCsjVLODr2vta79v/QDV\
    Nfoa5G+V2zfF14SLbJ/PdyEuck5Rc0ugvJ+2VRn8tYtKjAG6uMpzii5rCZQY/bSnKhf8EnzdwhnY8QLtAyHygSpviTdCnVYmrkAmONvhKrPEHKTD\
    giJ0zWm6sYpf39xSYhbMHKS3uvjhO07THUj2zqpRHPyeCB2tGs0X74nQY4sLTtH7WkqMktFFBS/QB/CZD1WNCSBDJ6p8gQGKVBWeog+3cF5fqhpb\
    MjZCH8E/H8t+ka5sySoxm1vcnNJrzQP0qUH6AgMwxcepsqR4kL4Gtbgrq4pKigqWlxjP07dL8gfp+24qGVVSFKEflRSVcG3/zEUI+yswEX+W0/lt\
    SW6E/oCLU/TnllP0V/BB/10y6MqnJYV8we3wr6wS36BwZdEOdTNmUORkUclod0R4S3ICXEuioIQzJopLDL6sKJc/JdllJR7+PSUmtPSLSchboZhc\
    KKZGxLQdHHgW50zM3SGVCEWl5BXOfoNKDZpikD/3DN1EeQa83+HWEGOi/8E+OcugywwWudIZuovGDR3OoCsN6CnfDE57g95n0BcN6jcYvTYYeKQy\
    grOOk9y7Ta2IOFrMl6y+C2QPb6dcaX17CbptwymxsIULcF6/WNqY/aKobsk6JVa0FIqVFar/iBqicn25lhPvFxu44VSYTWWBF0RD8ntuUYu+5FKp\
    UIjPztVamZMRaTNRQ6HYGhHb3dzzW7L4url8QOx8JoYqx86/uEznf49MqERbmuUHyiKitaGcW25f+TOa2pjnbv29WdozI/db0THxEU338pTdQtnk\
    MlcJjsLToo6COcEltWEHxRXSPSJ/4VBEvOkYGVkc2x0Xe5yMzVOdnhqQ0zfLdKq1yuf0ioi4sVDc+iQVcibedozME+K2AfGu4+StKCvhfN/zjJ2g\
    Qa4J6+Dk0iXu49sLWAjxHj7uPyweF0/Kq+Pi/eID8uop8bT4kLx6VkREv7waEKfEh+XVS+Ij4qPiFUXXLD5Gfxav5njEa+KT4tOJdM1Hxt/7j2If\
    Ef6mOygVxoqZE/Q3n3Gia04UTJ97I7rhuKHO37phS23N2t2bt9Suq7sohXlxPAe0h/Lh4uLgFRU9ISkSgpq5SkZyRkvDS17PL9xWu612d3Pdzlp+\
    MqfgHJn2DcdNtiekpSC8J8lMTBKjyflvE6vHqIdOhie8KRZ5JaPDc5x9B0pb2c28DbPym8tdcaYBzo+hvBPOotncPBn76zZgjlrqGAYMmaE26XCZ\
    yy/Ffl6aQwGUoUxR8m2XJMLlabZuqijr1P66jk8C4B6uRBLznYkgdyLRhYLOz7BmZoIYkw+Om7u4yo9AJXEymCTOxyf4lPlAaV3dxiHqwPl1XMFT\
    hIkrXYowW6StA8tTZYZjkRxpU7jUdpNYJamRcbVc696endjOcsA9PN0gqcl4NnI+aTE3EtWbVaA+lm4g/9dkpv8D9EmWj0pblKiBFct4KKydU+az\
    sIOzEZYEtWHJVDXCj+700lbiZtk2ciunHZi08iH9b2KEM3iEW/v/F5qcRGsjy0Ti/1uDvWAqg71WsL61pfcxvhdOyGOtQWB81Q5bz4uRgDSkvDjR\
    fsSrnH1Kg8q8vk7+dnuHavJlpSO3ZmtU9pe9cBsqrVmP/rsb4Cxc6WXTIcknjqF0pTSLTDTCQ/VdrSmrR2ZgA43Y67W2ZE6wFe0q6OT/1Upxkg9h\
    29h3UOp/WZ5HM8Q8tTNSb+/+UGeNLvr60rTfyLheDfgnXTFM4qgj4XiD0rfzmhZjYqC1fuUIk7zstl2pP+jHNvmIv7PrMHqLVAW943/IRjTGT5ug\
    p/6Pdh0HpBEL4910ryQ0T7YPhkrqxUmmwUe5c2VWPiekmB6gh6SNbCZIMb2HHv4PR4qhk+tIR769gB7FAvCESe+iOzng4wn79mgbFtDxRGQT9O8Z\
    ApXw6JopUMkrVNy2XwOXgCxhQDg+wWR4Ao1idNK6L5B+7KL3vjhS5OIYP3YeCaxMkGzAROsZ48RZt5oxtEmBUzS1JTs79wRNO0VzWsbMKeinuacY\
    9PGZ7n64DlvQ0k+L+um8k7QEZsfLYHZcbXmzW8FQhkp0GiMkQFeKygKDtNJFZQUzYTK8ZJDWu20LWsWRrIIrgNYsH6CGo2QwXNesjHQvUka6sJZs\
    oZ06eIK3NIF1Xr8apSFdV9ZT+h0vb5yV3Roeu0yGukH7VGvlPFUPgoFvNfzBDcKXxTEarZ5eDlQov4yzdHCArhDPIARsevuyqCobzvUOHyWzrLwk\
    23pbPW2QrsoiPHoBDM0RunGHeMYuBlfz6zTdnSstdbdyS/LOQ+e6UFYWA0Nu320D9A4NcKFn6gCXcCUozr2yigjdhSo6TjkqZ9GKWgJGpXxQFN/H\
    X5D/3Q3uYtydAWtf3Iss+45fHVNOwOgR/tBj9CS9l96nnYC9n56ip7m/LODj54coNx5V+lzVfFHPNYm/iQ6oklR4SYCTtks4yVmzKJVham539MhU\
    NXJ1IEilO9d1tO/bz2mOjllpwWoWr4q1OP7t8rRaMggQCChyXht5OTu9pYTt8eiMzWJjcBkfSOgKLVymyFqEZJY3BCFp7vbyDCH984y3SYAmSGNf\
    6QTr/EyVFOK0oDw4Vo1v79wrK1q90ucR+UU/TZdGqkN6aZoBjqFzZPnnpdnA6OdkaqPh0Com49oBRU+bWGR5kp27q35E9cV5m0jlJlXQPKW/o583\
    Bg+GUlK6zqeFBriLUjstWkTnDdNpkeTBy4/r1nl0PrCcZaDNzeqGj6ClmWmuOkm2E0nvVnBqI62zeAUMRdgzkWpMXoJWoq0tfl2w4CRGVroAluIu\
    B5ZMuis5cHs4Mazt6GQj1Ru0yZEnsAFWpRnyBG6kzYBC5qmDFpoYVbwQ/2w1aRuGq6JKTGL/I80dIiQniIsXEJfN/pevl7dRkjvkWr6GbKKZl/Qx\
    vKSP5UW7+CSNk0Qhvom+yQM0tYEFirNaqnJeWpydtZjFJdNLcorcC0FWMY5XmLJy/qfyNJ0/SEtYfHaTWxS5i7IfOfNdtdhUK9HMGQY9lW/X2Qay\
    yxfLiaZIkcZKDoa8bNGsI8vBLcGfzFoYoVVHKQ+3WRG57vLjdUc1b/84lntGqGmQtrhIfp7BXk3WXy3L6BqXl8iXMKWrtuVO/hb+HHgpovahCQvR\
    Dxx5KaLBz55LflRDzUW7d9TUbd3dWNPY1Kw8Iw7lmJJRYt+WWhY7NG/dvbWuobZp21YOzW+yfs6rixoZgiqGpbkl3ZBo7Sr/UApKcIypnWhWZAbP\
    auc83Onb+YCpQM5QW41N3yEYmfIs50ST2CVy4ZBDrjVDSQAkY2nmEgDLe1EOpgWL3MDo7WoMdnZptqyNuYppXQqa7GX7nBsOYyUuAy+ChMMrJJ1e\
    rmKfG0O+KNvA8FgsJMvAuTIuWULLDHCnD8+4xKQqqo43+bWcr2Zs8qt7DupjhRQU/A9g1TW0xgAJ3EhhY7muJFL9rx8Z1X8dbTIgGxiCKsAE6XUS\
    Iw5qrUkKVXAsvNDkyXY8TzpSGaq5r9XaMP//gWjDaVeLdJTo4KNQ8hbYTqUsjPcS2m3AGWLZMLqayUfAoDITr7EQX6zCzT2H0lgkWSB0kmWeRJ4z\
    scxrpwMGjpSOlnkdsOyXlnkpjci7HNgYrTluoZcR5z4DoLPD7uQQVH6ywx28ptksgYIY/nkTHBV6rS4FN2yOvCE7kflrTN5VNMSauIVtVDfDnU+Y\
    bjLpZvTQWIbkt2TChPJWQYu0X0ksLurEE+91IQbF5OcHtebxLfBQWAqY05kSxQClXgw8U2dlLBSrYx5zEsPs8S7tvnCshX3q8ayhz46hRHo65BrJ\
    5bIhJNXmRwqNeoAt5rV29KG86MdYT95t0n0AEs/Wzvt+etCgB4Zj5/0QHC6OjX42mq+UB5kaesSkR+kxLkawjWu9V+vdz8nMhGy7B5boXtX0qgLu\
    B+/ee5GTfDsneKOHS9bPMXNYZuRehciBhuaczoMbRy5CqoGR+bN0IslhhEHPM2o2DGcs663iN4QO7gn1SMNOa9ZHul7GqAYM6j9LDxSD9EIMiW6m\
    rijgzf7DJr1IL8V2mZicwkxiWO5rklLgb5ymjxr0EUHLzyYd2JJ/TJ3N1Tt4dgwn+rEBiGTQq4KmpRkvDe1X1nR0eOkT9CmDPulAEPtpmJRHCXYL\
    4yltpSulPPocfcGAiXn8YV17thzWmR/zxVdM+mr8cEH5vNRJXzfpG/TNIX17GnBtmV7RK2RNoXYfiiF9+25aP7UGPGM6CYdjiDUNxrMVseaEJJQ8\
    P+Z+VErXgas1Sp7DqYyTxJcl8pSrFIfzT9CEseSP0PTnaLaFdysvISWajzNL83EGcMwuBzA+D64D50do8UlabkHV6mRcIokclR+V+Yx2r7pgcsG+\
    95B3csH+95D7WT4Iz4vQBhyT3Sep8TiN4ieNjPpy8pvVEbxZeWR7nXxiDIq3lbEDlW4COj4du0L96lv8ArPgtQO0fRUnuXwQEigJgFcxBrC8xC0h\
    8NPUyd/MHUvdA9SjvjxNZ+kYTujbp4ZO0Oy7H+DsVfTTlcfOfAMRr4Z67mnF+n8dY992IfJP0S0tvlv76W0vB7K4OM9ybty8pbtEurtrlnVvnOFK\
    h289IBftUI/NV7cGdcoH2Wf4CBcXwAS0zbeMOrwjBwg672f439s1FPIOWeJHNXRyYEzWzWKA7mgo993NGeMqvzdCxyL0cLnvcfv+Sb5HrZSVj6X3\
    DdIHsnl6/FBjhe+5ATp5mp6rcsN/zKkIvZw7QK8N0mcBUXRWZav4X4ZI4GtP7WDBg4t7xj7az9Wtfr+ji1kEv4L7pccDWawa/H4vEc647gvt/7qA\
    846/ZDgjhiUjgflxpxOcERM8FbaeV9u4dUvL7tUtW2tTYhJjldojgPHKYdJxSARXSrlK0tCyjUpr7Kil41JnLeaoPgJqkARYvTADC0MbTi/G0X2c\
    gi88YH8cfRCU5W1w1a71CC0wY0hoW6IZ5wjaxjFwGqB+E1cztB+YUZLJRB70NrWDQiHVDnhOKirOuSz2tF6gjFGHcIuHJEaU9b052Ltf7Qw3hDq6\
    gVpIwkbJ3LOnq6cXiSYsVOmcOpfCkctomoWrRRoByQldyQeCcNQjuUWxr0jTsUTXx5ZBqU7FHYiR3HITwks+mXRwautUdx1TalG7W3ERcpXJQ/R8\
    6T5a1UmpDTVbgG5K5v31kmKt9UD02O9AsC8P+gVqva2TynJrguFU7nx24vsMAWwGnX5ObxdqPOYQClJrDL5KPOdR1mwZ+Nkv4AK7SdOpbqMdBm23\
    kLg4z8EoqlZCMFnU2MIF6ZLOszeXOn1pV32qr1Q7+SWOSb0a2dhlsjz3ErRhVw8QS43Tb6PdOL2Pkwh5V5jrfg+1GeDnd7JpNCkExr58PlTAshvk\
    dZAUpPZkjJVvWny+rQmhI3Yzwof4GfHBlJHv2lBne8yx0SAec6MTehBP+0kfwQuFc8RMOiloiwwWNQ/tbjkKBwyPB1ZjBTbvRs9B5S/Ack4RRQ1y\
    rpB0SSnQkmvoOgMKY0loyfX05szQkhvpZsmb54iW3ALQIB1agpxK5v3bAHZxReraW9fTxThLeWl9ZisNnHMjK+8w6Z3x9D6C7pB6IxioPTw649LX\
    EEuY7jbpHvTW4h4+GR0K9Wzt6m5vlSlrIM6ZeErQfSYdpWP8Qblw4hSwLeM8pyUxjl+uqqPqQnMzjqS1hiwPJtG3UOZO9/GOrn2yu0djcDs/So8b\
    OPqXDyceSPWf5L4R1jSmobbNXeF2vViXSp+LD9B7TXofOrNNdhpq27GfpRL45gdMegrvUAgkiHazXKs8DXOXD8Wdyxp4StMH8qyD7Z3a18pGfOV5\
    k06iG4wOx3/FySV8mAZwVNZ5agheuXn/EeurYTpl0odBijZijuiX6SMG+NIy4Yg26aP0iiIUSmhe8B0MrwsJ8KjdS+NQsa+ZfK7lQ22ertgovx/C\
    fdqkz9BnoajbI1e0tNs3h+5Sh+H4KH3epC9IttL9XR1yuHzJpC/TV+C5GeluZVB3+GlvVGl/zaSvY8gaPSGWwYZlb/kmmNO+jTbmPVwo6iOCQeRS\
    Z/8SiPVdk3f2n1ST6Q5GF0JWHzXoB0mnfi/9F/3YoB+lcl8k2c5yOKU6CFfQx+sQxeIvMySnM5zJ4NVGnIj5kPQba7HnxLYwstR1UC0TKC9yKBnK\
    aqONha2Lh/4gyNVz2Eu/pj9hs/XnzIE4xPmrSX/DeHCHQ6EDGEz/wMD5J4ZMncz0r+kNk/5FZ/jJYRDpcOYZLqqTg/bXQpjCJbL4HbK0Fqxfc+PW\
    z7WhcGtPe3evZAjKFoYhwPDnHMIUHrSkO8zIHr67GxaU5ILnp3yRb4pRGImFaiSqYVjXqXfx+aLAFGPs9+2dSe8LLTIvCbVIdejU3U2ulZVrrpBy\
    SVhNW4Re0GDo6+nugC5C2lUpLoWNcqMrJppikpgsE9nMexzp/reydBhDV6aTL6aawi+7fBuD2D1dRyyhwlie38RMU8xCe/p61UQWWtve03tEbpAR\
    d44pSlFNPntCC7e3WnNavgiYokzGDie/FhWi0gDP1uzMim2K+RhO6OqYVRB/oSkW4es5UiEHyq+SlQrLk0/26Z7Y9ckQS+O0cAH17wv1ZF135swZ\
    r6gWKyRTVDrytgsyBtXiVcmWlw6HjStuNQcN12prVogyTCINr6iB3C9ss0SNVds2O/IwfXrywX+TAf2ETHx6inrBp5QciVKGsame68zOlyeaeC8o\
    NscRzUXfG2JLksKRuBD5SGXVE9cxYgorBTd7g608s11jcyEpNkBnyNJWr8lihDDeuaZPO9f0SeUakm54lBvkMRpb8knEcJp2nFnEqFxRwJfvGz9A\
    E06SH/jfdItOYKY0TrYizpYRF0rQkmjyKSptCQwQx2eUcOFRGiUf8N0ALVYwX5XSf53EGeJjbWJKAro/gLduCkSour7sVZpe1lKV/dJid9YFx2l0\
    SfbkhQ3lnNZNWWJykfuRM79/lsOtPEo7+Ge1b53E8zZxSzbyfWPWi7RlgLYC5cqK0M4S96tUCcDr0uM0pwF3HnlX/nJj+WvkqWg4TvnlFU+QB6pC\
    wfKXdzzL+apnsHG3dNDTwf+HdfQN/P99+rddF2g7ec8wGJZjQCPvgNQbOkCUdwaMC/oZ43uLKVvdGLRH/rcNcNmef5C3hn9yc8/AgttKwqCDqO8u\
    RhFVHYG8YTZ1y/o+qGHPWkbqpkeoZ9XUXAYvGWZl8FLilgA/xwLDvAHgZ35joGJqP92KB28HqPnzAN/eriLfFW2XYsCvo902VMkd6EaS2PK9djbQ\
    VCoTXdpXdb39Va7BpeXWN+vhdPXdjVyX96MFXqXJ3AyD9IiLKvjZceTl/YIG6IMReq5c5+vj0byMUaq/gBZVNuAcKMJyyuTaaNWQ6HpVoP7V6veF\
    CL2Ej2eXZL9KuVOn3f0gaihCHyvJnlqSLb8ewi/LN27mbNw6QJ8KTONqiebBS643aDpXxaMYR+9y/PgHuDdjnLXE1f2auLrnerAzMhef/Bw0sTkT\
    Uwfoi9ytq3Lw8KsMKOa8bF1ZTTUIcHkh97dqO1tLiZtoVGwTQW8tW4HL+ZJd4VHZs2QHjAnGBeJ9ZdLo3a+Vx+sCg6DabeSf7zAk5i5yL84+Tjk3\
    ZY8tyg7IenqUJlQUZRd4LovQDx+iUXwdoZ9NvfuBM98ryi5yP065gaJsrsZoDXJH+hcVG/RfQrgY0fNiv5z0/T9z+wEqvsP3qw97GtTXLxBVblGV\
    fYp+3cIPfssz1O/76Y9cUTmTb47QXyZObltsHKfxJTnlWUVG+UsD9PcIvY4rfl5kPHjmFyU5EUER4S7JeZWW4Sb3OC2okrceeVvifplbxP0aeUuy\
    0WRjStwl2U/wnRu4d5BfP8s5ncFyiKCcOrv5/1ax1pDnDDeKhytaGMIrrAH9a54Ex55hnN5IeqOHeh7LPPfk5/9d8jvweT5pVN3HTYX+1FcWEeYS\
    zldusdsbWuIudvOD0Xc/RL4yPIgIn39AFB8782P5wuThv0wOOFQRAgyICUfJw6+mPIsHY8W09oiYUcJvefCpezX2yjjMbD+uxdzY4Zf9OuW6s8e/\
    TtOkC67JDMHyHo9fj5Wu19xyrRkfeJVXiogoP0om/yyYevf9lO1+SjFVyITc5GKs3YutnY67S3e3VWDuaJyKnFSo0YhS5nIKc4rdFWpccrEmVMhe\
    Wey+VfW7QrHs4YRvMEr8Bl3AVQ4bDQYakip1vKbTMHlm8HN5q07TA4qtQwtZxEpJjrBKhn5Br0Edp0RNS79YUy/nE7F2UGxg2ZJoFBBgra9QA1xc\
    2FA+CGJF+aKKB8wMDGH5Si49H6H8ozS6rMTNc8Gg2O6iHXgvx/Y3K/RFpOwZuzDLMbony2FrMPCkx3cJFhc8MMSFeCQfTz0DNpTYgImil8nTxp7Z\
    MZkIf5OSRC/bwlB06D6SIHfZJuUuxc5hUwpd1tVtad66e/2Wpm2bM6SryOVw/IF5wdaOeXuxt9VCcm9USVTzVhTeCox7a82Wrds2x2qejlh5NLsv\
    LImaLnSMF+zr3S//AbeTQjsgUD/U3sap1cQ9h/lZW7A3uFm/Rto9fRJub0qfdldP+5sckrYfO6ScSuO0hCayuHhojdNJNHkkGqfLvfwFnr2ng9fC\
    QeN0lnStHCPGGrYvNQij5sKXcjHSK5MapV6qoEoDeuXD0yOVDpAh+EdtWmpCqWiWZWtoCU80PJ9pF9H5BswNajPtH9rgMKF7rLMsExfDQ1ahcjwV\
    16yCrisdTtbmnvMeiypfplV3q2mFAX9bazLsurGltp/GFJo7wzXnsnjDHjQo3Cqth5sb7GU5WU+vnGNihaZrnbUxAMWtM2k9nHh5GCrfpuYM5fBs\
    43CVi9Gf67VpBU62kgFDqXBavXTpUNpBMdwZsTGrIX/bjPHDQrNQ6cjSGFYrbccXpZ/rYilI51pF+baDguKis9fT20kXG1CQzVxP7xKozY7S8spw\
    zyHo+6TU0Kujy0ze1e0RNLGvG+qWUl9WEqsgHkOKSnPWWcDspTbaa1DIUa93H4RuCXq96EeXm3yo64AEhKH5ms4j3LNKh6nVHlsUu49W2zqAXt7r\
    9EhxmoPKrORvSFCZrQNXwmHJXxPe39fb1nW4M9mi6U2pvBPX2SwKSdqRdZ17u6T52HBU3WLicgtdTzcYEK0tHlkKJu+FblKgWVT9S8NHySpuaJ9b\
    NLOBEe7q65Hmb/7ShGCx0ZpDEAu+jd5uQCSXH/fCpHdACTcTqaDl1dpRKihdVqfXob7XQeAeK29z75UCvLXD7WpO3R65fQBenTZEBYfxsOD1pUOb\
    mGbWnj2wWdKZWsvTOcOGCbXvkDZDi3CWPS4WmQQzFgxDm4HfPkxzMbU8DnHbpYm6tBjVUsv2fUqAEHX9kLE6xwfogwY95eg+52lI4IbtPudZ9K8T\
    SWLnPHqeIgacLCVqS/bDA1IeXGQE2zvDm0JHUoGFSOIFk07Rh4dtUflSxqMysRW99CKdNukj9FEHzdOiuDGijXm5Uj9Grxr0cSdLX5Neo09khNny\
    QP2U1kO1/a+UlKZyv4KF7HMmfT6+jyCbSOiLJn0JtZyD8h7iGfIrI7GTMcATumgYkxv2HpjZMLq/YdI36VtQvZG9KXT2o7sulXpztDcaQGUWDiPH\
    Na0dKsPfg13i91P0Gp1La5/BK3Av9nStHWusG+2fyavf8quUNMTpc5L53vIgt1AHonHX+TH91KCfMLZ5TvelJv2Mfs6zpzK4kGW6uHT42cucypt+\
    Sb82QDibMdHPb+Tyc3lXO++Dv6pkq5eqqRF9sVPa+f6B/mTQH/moe47PJCZjgn9RsjF8LIHHPH4OzqTwf6N/GPR3QUsy74IK77D74D/pdTWz4oHK\
    04FhdUJrAA/jAKfaGRGrUdX/r7kzgW6qSgPwvV2StgSllC4UCgECBZpSqANCAaEtaymlG5aKKCEJNJAmMUkpdR31MCMggwxTR3QAgcOmgm2BNhUY\
    FHQQGRRR5GCVAcaDIEe2cWfp/P97Sdv73r2pw5w5ZwJ/+5I0X+5+/+Xe+27rMMqMPUFqNHIiHup/J7hfXXSRxEJDdBDBBqdPqBN3y8e2xK/zoRbA\
    oILElI+U4tbxyirKqrDZoTYjaAQlvfBgUtM8+JoMvdnpslkt+szsXL3kh9GjmqLHAHgUGjFz8Eqnox0pOhUw3un4FbetYL5SiqZLMW9osxFep181\
    ojE0VguBz9b1oW0yoaNxaBJoXfiS3QFFThN04PH8AU9rgiEQS066xVT6f17ieGOpJB3tQXu2diE87UesJvN4VkdFuSct8NmRkbQX7aOlvQVDa/sE\
    HTXQvmAXFE3PHw9xy+F3mhBw1I4qzlArC/f9D2amUcXFCm1Qij9Lr0bR/nSglg64452wNIUa/z+2wUXRQXSwlqZRksj6YQNDJfpidXQITYdBWt6l\
    +MR/X9p3mNjJA2ZmRdHf0GFaOhRGCJ5e5dHRe3G9QqS13OWtEm5MjaQZdJSWjmy7ptRcZnJ7rF5II3yXyW3Jlp8DcTSuYAifXjzhYSAn5qo+4f9L\
    mACqKTiB+tFMcHq2bObi/SWYOTSbjtdSXKsDjoY0k902xzTHBI4uj3e+x+lIT8spmpbnX6AQ5cJPSTo+NLngq4pEahVuT2hvvyimf4p/iULrRqr2\
    NPbAKm284VSc3gPdV2/Sl5vsc524/lZvl5ZcTKJR0pqFYLuVaLG0zKhlgQEe3MUuMEiUbjIQeC5vUbpLiprxtyZFwD/cnETxFgRttyQldCE96ol+\
    JzEEtiT1I8n+PzP6gzh6iLT2xyUJA3E3ktFH0neT4f7LjN1kTOCTmfAFISTLHwjKlhiv+WNPLmCMXw3x4D1kcimEdyAsPEX+ZWwAxz3AClPk59Pr\
    SWk9edhHzJkYX7NhqBDCtma9tY4YIByngUBhFzy2yul/G0KKzee2EF1GOFAquobvx18YxO1N5sA/DPMswlwQTcRtdDJPhgBO9l26ZjxEXQrlTMYf\
    VXhjB/AY+fN+xh9lLsB8PlZPnmogiyHarslLraF5ED1fIoeeemBoaQWGnaszwgbiKe3kz1tIBMYE8/CtVzDYdFrOu5ZuIWGpNXJcDOopm6RASHMo\
    /JYTWE600yBlNzFVS3FzkhyAmgzP4GVIzQsYl4plX9aSanwDXshuxqLmfaSLP2QVeJmMxZ8h6H+Bn2ulJrROyvUmf21V7SGvljaQDVNbqmRjXvg+\
    Ul0amlpUGtY5wkc2F/nIa42kRi6G9LbFkIKh9J0YF+xmlK4bcZfTvnqyv54cbCSH/QE5qWg+MMrfcLSRHIPXjTUt1ZWIyxEG+zO0S0p5tZyhQfCu\
    HHNkmhql/jNrGgNNLcUY3WFf5xM+cjIPLw90boJLbC9yujVbSK+uGn+6m6RNWGPwKLYvG8k/8WYWF0vwXSmZTaktHxna8pET0keGY/D6ciO5Jn3k\
    EARnpdd85MdGckuBOSSnLLGO0j00vDSGahtopLGedoBAM8SXa1syPwzaajO0X22g3qCSa+G/XABJXYY0QycNV76J9Qi+c38LnuXfUJiBCaKNNF5K\
    zNukVsoKtOWuRjkjNBG6H+1eR/WbMMxr9Cf2K3+8d1FgbUjXwNqQF3AfWhSaxPAFrXUgNSTaT/ryKv8Kkdzu1EeT5a4RHfOcj6biooxDJNJH79lC\
    YvZAk+oaXkdHNNAxqT6aVVOyh04qxbJJ8dEcKJwYmicXTwPN3w/fEiPt/ynwJyuGhN4iPbS0v5YWQdepHQuxWgzI0pAupDUk+8PYM0VrNYSgJBHl\
    IzDZS5py2ng8ABjX+skRWiUqp2lQZTw8RWFRpzQq1EL4met0uvioeaE7VieALxlFz6BSuilRE90us1858vBp7y56nHxyN5GETdjTeiUtByaeTLzi\
    o9afeeXTFR0IQenLoFYMVqFgggafn9VjGO/ArdtuPnKxe9GO2XCNwqbONEqI5KN8Iwet/Bx6OQpbbDfHKVG5Trzjttlqc4mKbUafyN0wtuD4Ip1r\
    2froMlVJmwoePj5lV2jukQuQL5QeDOV2sZIir13FswL4rD6/r1p/MxZyAxLPsHp7lKx8p4UPqa69lqQHAEpPBlK0RAXBuzKC7mz3lvFhUXcvfM0c\
    QwhKbwZWs5YLkxZSOkx2QZmfXVWxdSMkDMXAJq5OySu0utAwsJSY3HiEmoDYNMpdvR+qD6UbQxz+vpJYBN4Os0nQTve9tGTuLuhBKGzSBp9Vgbwm\
    uxX8FQ6/us0nrptiOvUqdKRXVZ2p3zUlsc1dA6WbWwmQf0ip2HwEmgYKm8jIW0rkdMcCB0SZAkdDi8pv+eerO1FCUNj2GxdLFcQyE/jBgmS4Nnxb\
    yMtwjdKHYc2J47DaxhT5wMsHjm9L604ICtv8RvcUAqUtsnxecVP2zU8goyhsY3ljJIeHJwELempFzku1oHOj9GNAvtE8UMuKiRKT1yzoa29/uyov\
    MxmukpWZ3Z7LZTrdFpsDo1d8Xl7G+mef7UoICjtaDvJyeOOsLozWuwWz346eS/eH9YLpvpdyWLmynEObYLLZcdMaH7a6/Lp1FgwpKN3ZvvYmD2Z1\
    mAXJujzs4v09IyFJkcpkHTrAI0ElOCtFyeqWs2PaQ9D9Udhk9fk7ByYtoBKQ9v5Y1jEajKxoXOfd9rGnSUSSrFA+bvqWLXuvwjSFwuK03/JwFZLh\
    DsOIYOZ781rz01GgHkQpC23Y9xzcJJN84iUfdvtwVfI2HSEobKF918yB5eK+KD6p4Jk/XeoKWisKqymc1IWoSfIBKwJNISVkUjgoVyhsR0/pxEHl\
    O0Ud/a8f1XxYAuM3CltUtlgOKLiilv7T0PgTUIUnVPrLLT0HVmQFp4nb5q3i09ak7nzyLNiTKOzI3WkAjwaKrbAbzfydw3s/tAYUduxJNfJYOP/J\
    534J9IaN6fGDoEuisDPBwWF8nhd45jLQ/fjAwq2ntxZ0BJO8o7Lo0sfygBUel80MMxWf1pxGZ5aFEYKSzNDemcqjVdpg1MbhzJBfJmy+2+Zv32zs\
    D56T/spO6igMCuXjfqp8cfmT4MZBGcCaG48GxQVvg2E3jl0IAy8RCttq1i7nYEtsXlDHBay+X2TMiIUZEIXtsKfXKFnozpP0ez6qV0y/69kw7KKw\
    /WzQG1xUPjoDBUVnP9nkWgM2GQpbdDv2KGEt/tYsmEvdVbIjmY/10H+Up0HlorCN+o8HhFh51Zegl1Qe270Nyg6FbYYhl8TAFrWTD40efHxgDYyg\
    KKyKePVnIdTfZvjE3Pmzl5+CIQulP0M8d6s9Iobf+dSVwxetSQI9DMXIUPEum0Kqx2nHfijf8YBPdn/21VkPzEYorN5dpm2XLDCqLvd5rwIGC5RU\
    BtmjSzCkdFSaAWIA4N0WlEOHjzZsPgizy0GVlXA6oV00H3lr0/tz34XKQmEb6lcGIRKXFomyP2Nl6sH5oKuhsKPvRaMQWCwyAu+98ODRvXC1lyiV\
    55VjxTQ0kFxOt6CNllysnD4LlK1ZKoVrZaaS6XU67R6M6BdWiHw950InfvINaDMoLC61SIgTG/Zf3/OUvhcMa5IwuPtdfFyWybzA7hSYRWlLqh88\
    DwMGCluA9SsEONkyQjVTUCkJ86uuloGlgMI2wzMNwZjSyR+CCfHaxbeqYF5AYZHLPg6GlFb+8pGnXren74JuvUvVtSdeCYYMYnY9dvTlRiMMwEaV\
    KXffTT6y5RyE8Q6BnXn34tjkcpi3Udj63hEVJmBKN+Xh46Z1v/CWDZKHws5nDySJcbLBGcSqOPKI/dwj0KNR2OknysjHjrMCyG21BKmhSyXbB9pA\
    I0Vhs/72GD4UTUWh2WlZdWr/bFBVZqvUlbIsPi7HKXLVfdO73hCdCA7tRGXSwor4rELrHFzhIFDQRhQUfATqCgqrMxeXi3DS8bMCfT5nfdHNeMgm\
    Ctu2zU8IeBXywUfzRA7Tvcs2fb4AcAs6KbWqfcv5yGL8yYc9NeH2ByMGEoLCTgLWtSIYKOEC2vkrTRPCwDpDYSv2i/dbacrbQPJZNQVR5sBAw2az\
    +4etLIjEVoJdDD4A6bdornv2u9N5O6HforDZPH5JCIMZik/b/3wECQWbBSWRNYRuq2kThX31Ul7PhNEAGK1qu7c7hKs4k6x2S1CVzpv53K51cLWO\
    KHGP9lPjcp1mk10eSAVlVvjhhh0wiqCwOueM5HDFNjic2ebBROSwlOAJHoIq1Tx2oTngjWWrdNJIFVFKGRgEIpunc+K1nzdDO9usCreMmKKEyfp6\
    sKSRK4uHRILSipLC0JIKVDQ0yKwWcI3Pw40OBv9Jfnzwx6UvnuwN9YvCqm3OwnbAfGD2RPO5fdDwUNhqOW5XAsdVuHElWjsxsL8sK/ntO6BiobAW\
    38ePKonjcTEKMgUORd1dc2/AuHRDNbIffV6JkhSXfKtw0vFVz5/2Hrga3lN5AcPWqljoHAvm0LpleWJ+LbQUFFYh0GzlwtoctG8YIsjsQ5V9ug0H\
    X9RwZU3c2N4ek0/s9HrR9x2hBaKwRtmM80riZAuuJvNWSS5Bw7RKh7Agk+7+rPsGsJpR2HHh9a+DUvm4Nyf8ZFsBJhMK26Kfv6zG4WQGKBdM4KKe\
    3O3IMsMasGpQ2HJ88F88YJuwioC48dM1oQmg5aOwY8PIG0pi29VgfFpGec+sq2hqE+UcvjJeI6DhoG8QI81H10eMAnUXhU3guwnBkHxaacfzDhdc\
    oyi03b5KWr7VgRNbu5Wy7MuZh5dCM1yqaorXU1VM9L5DbNYjt8Ugfdr4zTF3dBxoa3FK9epAWnCqYHS9PtP0C8xPv6hCmTETVDy3s9zlnWQK5rxp\
    iBvT6SW4RmG7ytQHODyX02OyB0neM3MWPh4NI060atQxmDWEfx6s1VJkLrNahFZs37rO03Ng7M9Rjf9VZWImbqUTVcr6ezZpUnDeo8qBNnyhiCj0\
    VP1tVd2NGGgwKGzyyiuDwILE96oSXvwlDvQ2FEWbWacmgibecnM2Pk95f8LWR0KdJtjdCpUg5T2mWh9rfJr27jilUsQVJzy3PuyHNe2d96wa8RVn\
    FrQ+vj6nCXqCQf6UcA3+nRv+LYDRfZG0AOvfUEsBAhQAFAAACAgAAABBAI96vVVGAAAAXwAAABQAAAAAAAAAAAAAAAAAAAAAAE1FVEEtSU5GL01B\
    TklGRVNULk1GUEsBAhQAFAAACAgAAABBAGUgOn7QBQAAKQsAABwAAAAAAAAAAAAAAAAAeAAAAGRldi9ybXEvYWdlbnQvTGF1bmNoZXIuY2xhc3NQ\
    SwECFAAUAAAICAAAAEEAlH9xAJsBAAC3AgAAHAAAAAAAAAAAAAAAAACCBgAAZGV2L3JtcS9hZ2VudC9oYS9SZWxheS5jbGFzc1BLAQIUABQAAAgI\
    AAAAQQAuJOV/CgMAAHwFAAAfAAAAAAAAAAAAAAAAAFcIAABkZXYvcm1xL3N0b3JlL0d1YXJkTG9hZGVyLmNsYXNzUEsBAhQAFAAACAgAAABBAIRa\
    H78cAAAAGgAAAGEAAAAAAAAAAAAAAAAAngsAAE1FVEEtSU5GL3NlcnZpY2Uvb3JnLmFwYWNoZS5yb2NrZXRtcS5icm9rZXIudHJhbnNhY3Rpb24u\
    QWJzdHJhY3RUcmFuc2FjdGlvbmFsTWVzc2FnZUNoZWNrTGlzdGVuZXJQSwECFAAUAAAICAAAAEEA6zMczXt1AgD5IwcAGQAAAAAAAAAAAAAAAAA5\
    DAAAZGV2L3JtcS9hZ2VudC9jbGFzc2VzLmphclBLBQYAAAAABgAGAPkBAADrgQIAAAA="
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-broker-config-controller-v2
  namespace: mq
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/sync-wave: "2"
data:
  rocketmq-broker-0.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker
    brokerIP1=rocketmq-broker-0.rocketmq-broker-headless.mq.svc.cluster.local
    brokerIP2=rocketmq-broker-0.rocketmq-broker-headless.mq.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.mq.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.mq.svc.cluster.local:9878
    haListenPort=10912
    allAckInSyncStateSet=true
    minInSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    autoCreateTopicEnable=false
    channelExpiredTimeout=70000
    checkSyncStateSetPeriod=1000
    deleteWhen=04
    endTransactionThreadPoolNums=24
    fileReservedTime=72
    flushCommitLogLeastPages=0
    haHousekeepingInterval=5000
    haMaxTimeSlaveNotCatchup=5000
    haSendHeartbeatInterval=500
    heartbeatThreadPoolNums=32
    mappedFileSizeCommitLog=16777216
    maxHashSlotNum=10000
    maxIndexNum=20000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    registerBrokerTimeoutMills=3000
    registerNameServerPeriod=10000
    rmqReplicationGuard=expected
    sendMessageThreadPoolNums=4
    syncControllerMetadataPeriod=2000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=10000
    transactionMetricFlushInterval=3000
    waitTimeMillsInSendQueue=1000
  rocketmq-broker-1.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker
    brokerIP1=rocketmq-broker-1.rocketmq-broker-headless.mq.svc.cluster.local
    brokerIP2=rocketmq-broker-1.rocketmq-broker-headless.mq.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.mq.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.mq.svc.cluster.local:9878
    haListenPort=10912
    allAckInSyncStateSet=true
    minInSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    autoCreateTopicEnable=false
    channelExpiredTimeout=70000
    checkSyncStateSetPeriod=1000
    deleteWhen=04
    endTransactionThreadPoolNums=24
    fileReservedTime=72
    flushCommitLogLeastPages=0
    haHousekeepingInterval=5000
    haMaxTimeSlaveNotCatchup=5000
    haSendHeartbeatInterval=500
    heartbeatThreadPoolNums=32
    mappedFileSizeCommitLog=16777216
    maxHashSlotNum=10000
    maxIndexNum=20000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    registerBrokerTimeoutMills=3000
    registerNameServerPeriod=10000
    rmqReplicationGuard=expected
    sendMessageThreadPoolNums=4
    syncControllerMetadataPeriod=2000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=10000
    transactionMetricFlushInterval=3000
    waitTimeMillsInSendQueue=1000
  rocketmq-broker-2.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker
    brokerIP1=rocketmq-broker-2.rocketmq-broker-headless.mq.svc.cluster.local
    brokerIP2=rocketmq-broker-2.rocketmq-broker-headless.mq.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.mq.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.mq.svc.cluster.local:9878
    haListenPort=10912
    allAckInSyncStateSet=true
    minInSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    autoCreateTopicEnable=false
    channelExpiredTimeout=70000
    checkSyncStateSetPeriod=1000
    deleteWhen=04
    endTransactionThreadPoolNums=24
    fileReservedTime=72
    flushCommitLogLeastPages=0
    haHousekeepingInterval=5000
    haMaxTimeSlaveNotCatchup=5000
    haSendHeartbeatInterval=500
    heartbeatThreadPoolNums=32
    mappedFileSizeCommitLog=16777216
    maxHashSlotNum=10000
    maxIndexNum=20000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    registerBrokerTimeoutMills=3000
    registerNameServerPeriod=10000
    rmqReplicationGuard=expected
    sendMessageThreadPoolNums=4
    syncControllerMetadataPeriod=2000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=10000
    transactionMetricFlushInterval=3000
    waitTimeMillsInSendQueue=1000
  rmq.broker.logback.xml: |
    <?xml version="1.0" encoding="UTF-8"?>
    <configuration>
      <appender name="file" class="ch.qos.logback.core.rolling.RollingFileAppender">
        <file>/home/rocketmq/logs/broker.log</file>
        <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
          <fileNamePattern>/home/rocketmq/logs/broker.%i.log</fileNamePattern>
          <minIndex>1</minIndex>
          <maxIndex>7</maxIndex>
        </rollingPolicy>
        <triggeringPolicy class="ch.qos.logback.core.rolling.SizeBasedTriggeringPolicy">
          <maxFileSize>131072KB</maxFileSize>
        </triggeringPolicy>
        <encoder>
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %m%n</pattern>
        </encoder>
      </appender>
      <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %m%n</pattern>
        </encoder>
      </appender>
      <logger name="RocketmqColdCtr" level="WARN"/>
      <logger name="RocketmqPop" level="WARN"/>
      <logger name="RocketmqRemoting" level="WARN"/>
      <logger name="RocketmqTraffic" level="WARN"/>
      <logger name="RocketmqWaterMark" level="WARN"/>
      <root level="INFO">
        <appender-ref ref="file"/>
        <appender-ref ref="stdout"/>
      </root>
    </configuration>
  broker.sh: |
    exec bash /opt/rmq-agent/probe.sh "$@"
---
# Source: rmq/templates/headless-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-broker-headless
  namespace: mq
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/sync-wave: "2"
spec:
  clusterIP: None
  # Pods must resolve each other's names before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
    rmq.dev/group: "0"
  ports:
  - name: broker
    port: 10911
    targetPort: 10911
    protocol: TCP
    appProtocol: tcp
  - name: replication
    port: 10912
    targetPort: 10912
    protocol: TCP
    appProtocol: tcp
  - name: vip
    port: 10909
    targetPort: 10909
    protocol: TCP
    appProtocol: tcp
---
# Source: rmq/templates/broker-statefulset.yaml.j2
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rocketmq-broker
  namespace: mq
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/sync-options: "Prune=confirm"
    argocd.argoproj.io/sync-wave: "2"
spec:
  serviceName: rocketmq-broker-headless
  replicas: 3
  podManagementPolicy: Parallel
  minReadySeconds: 10
  updateStrategy:
    type: RollingUpdate
    rollingUpdate:
      # Without this, Kubernetes 1.37 keeps recreating a broken Pod from the old revision and deleting it.
      partition: 0
  # Keep the PVCs, and their messages, when the StatefulSet is deleted or scaled down.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  selector:
    matchLabels:
      app.kubernetes.io/component: broker
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
      rmq.dev/group: "0"
      rmq.dev/mode: controller
  template:
    metadata:
      labels:
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
        rmq.dev/group: "0"
        rmq.dev/mode: controller
      annotations:
        kubectl.kubernetes.io/default-container: broker
        rmq.dev/config-checksum: "2ced1da1e73c7842e11321148208c8ee"
    spec:
      serviceAccountName: rocketmq
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 120
      securityContext:
        runAsNonRoot: true
        runAsUser: 3000
        runAsGroup: 3000
        fsGroup: 3000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels:
                app.kubernetes.io/component: broker
                app.kubernetes.io/instance: rocketmq
                app.kubernetes.io/name: rocketmq
                rmq.dev/group: "0"
      containers:
      - name: broker
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - java
        args:
        - "-Xms256m"
        - "-Xmx256m"
        - "-XX:MaxDirectMemorySize=512m"
        - "-XX:+ExitOnOutOfMemoryError"
        - "-XX:-UsePerfData"
        - "-Dsun.net.inetaddr.ttl=5"
        - "-Duser.home=/home/rocketmq"
        - "-Duser.timezone=UTC"
        - "-Dtls.server.mode=disabled"
        - "-Drmq.logback.configurationFile=/etc/rocketmq/rmq.broker.logback.xml"
        - "-XX:+UseSerialGC"
        - "-Xss512k"
        - "-XX:TieredStopAtLevel=1"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=broker,election"
        - "-cp"
        - "/home/rocketmq/rocketmq-5.5.0/conf:/home/rocketmq/rocketmq-5.5.0/lib/*"
        - org.apache.rocketmq.broker.BrokerStartup
        - "-c"
        - "/etc/rocketmq/$(POD_NAME).conf"
        env:
        - name: TZ
          value: UTC
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: ROCKSDB_SHAREDLIB_DIR
          value: /tmp
        - name: ROCKETMQ_HOME
          value: /home/rocketmq/rocketmq-5.5.0
        ports:
        - name: broker
          containerPort: 10911
          protocol: TCP
        - name: vip
          containerPort: 10909
          protocol: TCP
        - name: replication
          containerPort: 10912
          protocol: TCP
        - name: metrics
          containerPort: 5557
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: 10911
          periodSeconds: 2
          timeoutSeconds: 5
          failureThreshold: 1800
        livenessProbe:
          exec:
            command:
            - bash
            - /opt/rmq-agent/probe.sh
            - live
          periodSeconds: 5
          timeoutSeconds: 60
          failureThreshold: 2
        readinessProbe:
          exec:
            command:
            - bash
            - /opt/rmq-agent/probe.sh
            - in-sync
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 3
        lifecycle:
          preStop:
            exec:
              command:
              - bash
              - /opt/rmq-agent/probe.sh
              - hand-over
        resources:
          requests:
            cpu: 10m
            memory: 256Mi
          limits:
            memory: 1Gi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: config
          mountPath: /etc/rocketmq
          readOnly: true
        # The config that the broker started with. A subPath mount does not follow ConfigMap updates.
        - name: config
          mountPath: /run/broker.conf
          subPathExpr: $(POD_NAME).conf
          readOnly: true

        - name: store
          mountPath: /home/rocketmq/store
        - name: logs
          mountPath: /home/rocketmq/logs
        - name: tmp
          mountPath: /tmp
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
      - name: coordinator
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /opt/rmq-agent/run.sh
        args:
        - watch
        - "--tasks=election,copying,masters,epochs"
        - "--copy-offsets"
        env:
        - name: TZ
          value: UTC
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: POD_IP
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        resources:
          requests:
            cpu: 20m
            memory: 64Mi
          limits:
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: config
          mountPath: /etc/rocketmq
          readOnly: true
        - name: config
          mountPath: /run/broker.conf
          subPathExpr: "$(POD_NAME).conf"
          readOnly: true
        - name: store
          mountPath: /home/rocketmq/store
        - name: tmp
          mountPath: /tmp
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
        startupProbe:
          exec:
            command:
            - "true"
          periodSeconds: 1
          timeoutSeconds: 60
          failureThreshold: 3600
      volumes:
      - name: config
        configMap:
          name: rocketmq-broker-config-controller-v2
      - name: logs
        emptyDir:
          sizeLimit: 2Gi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: rmq-agent
        configMap:
          name: rocketmq-agent-287657a409
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: store
    spec:
      accessModes:
      - ReadWriteOnce
      volumeMode: Filesystem
      resources:
        requests:
          storage: 20Gi
---
# Source: rmq/templates/disruption-budget.yaml.j2
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rocketmq-broker
  namespace: mq
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/sync-wave: "2"
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: broker
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
      rmq.dev/group: "0"
---
# Source: rmq/templates/metrics-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-broker-metrics
  namespace: mq
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  selector:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
  ports:
  - name: metrics
    port: 5557
    targetPort: metrics
    protocol: TCP
    appProtocol: http
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-toolbox
  namespace: mq
  labels:
    app.kubernetes.io/component: toolbox
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
data:
  smoke-test: |
    POD_UID=$(cat /proc/sys/kernel/random/uuid)
    CLASS_PATH="$ROCKETMQ_HOME/conf:$ROCKETMQ_HOME/lib/*"
    CLUSTER_NAME=DefaultCluster
    TIMEOUT=120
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
---
# Source: rmq/templates/toolbox-deployment.yaml.j2
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-toolbox
  namespace: mq
  labels:
    app.kubernetes.io/component: toolbox
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: toolbox
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
  template:
    metadata:
      labels:
        app.kubernetes.io/component: toolbox
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
      annotations:
        rmq.dev/config-checksum: "04fc29370d68bf622ce3d145f06137eb"
    spec:
      serviceAccountName: rocketmq
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 1
      securityContext:
        runAsNonRoot: true
        runAsUser: 3000
        runAsGroup: 3000
        fsGroup: 3000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
      # Run admin tools here with `kubectl exec`, to avoid starting a second JVM in a broker Pod.
      - name: toolbox
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        workingDir: /home/rocketmq/rocketmq-5.5.0/bin
        command:
        - sleep
        - infinity
        env:
        - name: TZ
          value: UTC
        - name: ROCKETMQ_HOME
          value: /home/rocketmq/rocketmq-5.5.0
        - name: NAMESRV_ADDR
          value: rocketmq-namesrv-0.rocketmq-namesrv-headless.mq.svc.cluster.local:9876
        - name: RMQ_TOOLBOX_BROKER_GROUPS
          value: "rocketmq-broker=3"
        - name: RMQ_OWN_CLUSTER
          value: DefaultCluster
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
        - name: rmq-scripts
          mountPath: /home/rocketmq/rocketmq-5.5.0/bin/smoke-test
          subPath: smoke-test
          readOnly: true
      volumes:
      - name: logs
        emptyDir:
          sizeLimit: 1Gi
      - name: tmp
        emptyDir:
          sizeLimit: 1Gi
      - name: rmq-scripts
        configMap:
          name: rocketmq-toolbox
