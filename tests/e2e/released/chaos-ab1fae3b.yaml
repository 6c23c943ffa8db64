---
# Source: rmq/templates/service-account.yaml.j2
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rocketmq
  namespace: chaos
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
  namespace: chaos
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
  namespace: chaos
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
  namespace: chaos
  labels:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
spec:
  serviceName: rocketmq-namesrv-headless
  replicas: 3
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
  namespace: chaos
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
  namespace: chaos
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
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.chaos.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.chaos.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.chaos.svc.cluster.local:9878
    controllerDLegerSelfId=n0
    controllerStorePath=/home/rocketmq/store/controller
    clientChannelMaxIdleTimeSeconds=10
    clientSocketSndBufSize=4096
    scanInactiveMasterInterval=30000
    scanNotActiveBrokerInterval=1000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
  rocketmq-controller-1.conf: |
    controllerDLegerGroup=rocketmq-controller
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.chaos.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.chaos.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.chaos.svc.cluster.local:9878
    controllerDLegerSelfId=n1
    controllerStorePath=/home/rocketmq/store/controller
    clientChannelMaxIdleTimeSeconds=10
    clientSocketSndBufSize=4096
    scanInactiveMasterInterval=30000
    scanNotActiveBrokerInterval=1000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
  rocketmq-controller-2.conf: |
    controllerDLegerGroup=rocketmq-controller
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.chaos.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.chaos.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.chaos.svc.cluster.local:9878
    controllerDLegerSelfId=n2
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
  namespace: chaos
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
  namespace: chaos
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
  replicas: 3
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
        rmq.dev/config-checksum: "9c4cc6d80fcde56c4e53e8ce4004b83c"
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
  namespace: chaos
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
  name: rocketmq-agent-7881f65e6a
  namespace: chaos
  labels:
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    rmq.dev/agent-build: "cargo xtask agent"
    rmq.dev/agent-sha256: "5977262f4cf61a7ddfb4a67dd4141800a75f28b1d8a903458beadd6dc0a7d14e"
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
  # SHA-256: "5977262f4cf61a7ddfb4a67dd4141800a75f28b1d8a903458beadd6dc0a7d14e"
  # To rebuild it byte for byte, run `cargo xtask agent` in the rmq repository.
  rmq-agent.jar: "\
    UEsDBBQAAAgIAAAAQQCPer1VRgAAAF8AAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUaFyiEOgDAMBVC/U+wCa8DOYlmCwjfwgSashHZwfo6Af4VV\
    NnhLM8zl0hx76kJh0TSc7J7jipes3sQ7tNHIjy4HLEyG+q8+UEsDBBQAAAgIAAAAQQA1Fw/1jgUAAJoKAAAcAAAAZGV2L3JtcS9hZ2VudC9MYXVu\
    Y2hlci5jbGFzc41W+1cTVxD+LgnsJi4VA6ixWLRVm5CQaKtWCaUC1YomxIJCMX2tyQUWQzZsNtFY+7Stfb9fttrn6eFXPccuWlrtT/Wc/i/9A+xp\
    S+cm4REIFcjZx9yZuTPffDN3//j35xsAduIHCVUMaxM8FzTGJ4LqCE+ZwbCaTcVHuSHBztA4pubUYFJNjQS7k2omE9bVBDcYpLh44xmG1eGCStbU\
    ksGImg4xOPq1kZRqZg3OsLV8tT0876/fNLTUSCjW1UE2Ne1aSjM7GGwe7wCDc//pOE+bmp7KSKhlqC+YaXqwJzq3wmDv1hPcCYY6BWvgYmgY4WZ/\
    PmPy8bJg3R5vuGIeISdsaFDQKIwdZHxENQgCIV2nwIH1DBs8y5h6ByRsYFgzn99BNTNKOTrhRpOwdjootHsUVKNGwiaGpnnVM1o6eFxL96TSWZNw\
    4Oq4jHsZVpVQDYyphhNbsE3CVkJ4UQAK7oeHMKF4+3hGzxpx3pkpemHwepZCXMpewDe/IeXejBYRp49hvaeiindAKLUqCCDIoNCGvfy0uT9lGnmB\
    jDe8JKPCWkjCDoaNsx678ibvNAw1H82ac76d2I4m4X2ngl3YTcUkaYKh2hPr8vaI1T0K9qKNJKcMzSQqSbTS0yNCakeHhIeJuJW3V/AI9pG+CFcd\
    J8uGsvqXQBFbdCnoxqOEu6nPBUmReLyxrlU4gIMSHmOoLWOwgh4cIppSIgx7FoIdPTHG42ZoqcS7VCQSDyuIwEn5xZN6hmgcxeMSjsxyvaB9dNTQ\
    T6knklxBH/opFDWR6M+m0wYnliTmy1auHBIdVNtvqvGTFPBRIZJAoqpYFyU3rmrUOms9sQo8IUofZ9g2v9DHh5MUr5bj0TQ3VNF2c/0nGq9JxlMM\
    LhogARoggcIACURoB7H4jIJnoVJjJaljCsylebA8PecJHpIxKIHyq49VqtsWDCsYwWixZSPcHNVJd18Fz7ElnhfuZRSTCxY9EGnHaJIsLpUTSaQk\
    UGetX85SgY40jTAtldNPEt32VmBFbEW0INJSbYsVaqyE1IAMot26crwPkVqneJIxIeFUWRJFQ0JqWEsVayDhDMOmRbj06uYBPZtKLBiunpVUqr2l\
    g3B7nkJarNuV1ZI0Jp3I4UUFL+Flys3g6aQa54J93d0VWzKHcwpexWuknFOTWR4dJjp6/h+7OeOzOC/GmSHjTapGoDBLhfRtBe/gXRKp6TRPEVVa\
    75BaWQYFx+8r+EDMFNnUi4tiPHyk4GN8QrOAWHjnMEsiGZ8VT9wFBRxVA308qeZF/l8ouIAvKVg+kVWTmUU8mPV7XHTBRQWXRH9Jw7ohBp0TeZwX\
    jfetgu/wPY21BKey81LrVToZChN1SZNgBzmx0RcCtbY4vegu0VsVZNjpSicbXVeRxE4rCu4ixc30LJPkass1rLZQP4W1LdNwD03h7p+wcc0m/CKH\
    WYT1TqN5yMVcmy3cNwVvm91tt+Bvq57EwWlsJ+0H2mrcdp+FB3dLk2hw1/hsjZKFh2ZljdLFmT9brmKju9pCyF1jofM69tswWPLjrr41c91t/x0B\
    ITg8iW0R8SYX3vw3e/23ILdGJlHrb/0Rsr/VQq//5hXKJohzVGHQWL5E/yLzo3Q9DOcMHUJ0fDMJxyREC79miU4g/IN6CdtZ3W00z9DXR/UiHfEW\
    /QvOTro5HLfJoQODeKIEXA3dFQwJ6OgzTAAMeKbBCIGY60kLT7tO2H/FliGbK95vgTN60YZsLfR8cvAKxJ8DEzBW4i0jvGVL3nLLeLPjNFQq+WxR\
    86WCP1fwOUI+BR3CAvlpnB3y1QXqghZeuIZXpvC66w0Lb1l47zo+rMJvOBbxuT618PkFyL5r+OoyYa5MIz/km8LXN1t8fpv/hoVvLs+B7EDV39hF\
    2CnAf1BLAwQUAAAICAAAAEEAhFofvxwAAAAaAAAAYQAAAE1FVEEtSU5GL3NlcnZpY2Uvb3JnLmFwYWNoZS5yb2NrZXRtcS5icm9rZXIudHJhbnNh\
    Y3Rpb24uQWJzdHJhY3RUcmFuc2FjdGlvbmFsTWVzc2FnZUNoZWNrTGlzdGVuZXJLSS3TK8ot1CsuyS9K1XMvTSxK8clPTEkt4gIAUEsDBBQAAAgI\
    AAAAQQCUf3EAmwEAALcCAAAcAAAAZGV2L3JtcS9hZ2VudC9oYS9SZWxheS5jbGFzc5WS3UrrQBSF17Y9TWrrOZ76dzz//oAV0dx411KQWkUIprRF\
    qDcyJtMaiRNNpoqPJV4ICj6ADyXuRFFRb5yb4Vt79t6LxdzdX98CWMW8gSHCpCdPrejoxBJ9qbR1IKyWDMS5gSxh9FCcCisQqm85+4fS1QSz2XKa\
    jVanSyjZL+W2jnzVrxBG6qGKtVB6RwQDaSJPKPD0lV4YnYnIY3I2NtqNzl7daXZNFLmDy06vF0tdD4/PCfmt7XZnzbYb64TlxxUD7QeWGyp3EEWJ\
    SaHDI9+11tKrJXuSVVfy9nzb7yuhB5EkbH6mt2p/HEOlxlPNqhv4ytc1Qqa8uEPI1kNPGpggLH1ixzDGMVXED5QIuWo6MA/CzyJG8JVg8ACVZjxW\
    fmXd9mNdSZYuvFWr7/OvpS+zB2HgpV53OZKn5DshYaL8viVpyPnxlhdwZkYkAylimSM2luFfksE0viDHZDANwWQefsUFZnbP/C3lUa6Z+I4SK2Os\
    TLGWnMINxrtXmLzE9EXC/Ll+4fdz2x/mv/iX6v8xk96zTzzHw/g8AFBLAwQUAAAICAAAAEEA5u/bRnMCAAAEBQAAHgAAAGRldi9ybXEvYnJva2Vy\
    L1Jlc3BvbnNlcy5jbGFzc51TXU8TQRQ90w/WtlspKoKK4gdiv3QFAZVFlDSgJDU1SDDxbWgnZWm7U2anID+lPvnkEy/4gOCDP8AfZbxTPhJNSGr3\
    YWf3zj3nzplz76/fP34CmMIrCyGG4YrYdlRjy1lXsiaUsyKCpvQDEViIMKQ2+TZ36tyvOqX1TVHWDH1znu/peYZwOrPGECnIiogjjJiNKPoYkl7V\
    l0oEi0pJFTDMpotSVR3e5OUN4ShZrglN5ZRoSO0Rb1NJLcuyTpWPIwXZaHC/4mY+xpFEv4WLDNM9UdhIYYDBqgptTtk58rKFywwT3fJttUSgjyUm\
    MWjjKoYYEkRYpDtp8SqRzqQzXSo8xRg+N4ZruGHhOsPk/6NtjOAmQ+h1iWGql+rk03vNy7W3vLnK1+skI+YFCzvc06JipN6xcRf3SKoXlHyxw3dX\
    3hU690emMNy3EUeCzA+EX2Fop4uedHyh9a5T3uC+L+pO4Xh9QzbUhSpIX4tP2u2xFXrtoDVz2IyNUSSMqJyNvGmIGPlXanLy1kQf2XDwmKLBaZSE\
    pZcNOIlJG09MV6caXNVOZ2N1tykSmMZTCzMM491pt/EMz6kZT5IYRqhvzoO6Cbh4YWGOBvS8HBvzeEk+7igybcGvLNVbwQa1Q7r479C65xdaaumW\
    Ei4m6KLCME8EITPI9G/R3wCtjNZo9jsu7HcSYsb7k+08JZvtoewB7NTYF/TTx5VvGP6KaGQvvEdbDLfoHQYbJOToGfLBCfElAtxuw84eYuwzouG9\
    yF+gFIHGO8kGtEjlzCmd3CHSbWTzVLWNeK6DHcnnDkBsDyk6kT3CFEP+CLMhfNg/YyRxg8PAH1BLAwQUAAAICAAAAEEAsFEKY7kNAAB5HQAAHwAA\
    AGRldi9ybXEvZm9yd2FyZC9Gb3J3YXJkZXIuY2xhc3O1WQl8HOV1/z9ppVmtPluyLNnIxvaCDaxWFmsCNsQyppIsY5mVbCQjIwGB8e5IWmt3Zz0z\
    K1lNOBJICIGEHKaNnTZp0jZqUycFYV24haRH0qZJ0zQ9Q+87bXOfBBLlvZlZ3ShGv0S29J3vfe9+7/vmsz9+7nkAN9BTGooItUljKGZlTsX6TGtY\
    t5Kxg15rWBoChMqT+pAeS+vZ/tiREyeNhKOhlLChAKT3G1knNqDHOo20PkJY2950572HjsQP3NvR1HGki0CHCWUy2dxzrJXHobYD8dbCYujokXi8\
    MFB6wkkNGcetlGPYhPq4e3LeSaVjCTObyFuWHKU7ZiaViDW5TVvWMfoNq5FQcmLEhYpcAlTczPYzSOkJyxw0LMKW+GIRxM2Enm52l2VjIp1iJISG\
    uGn1x/ScnhgwYpaZGDQcBrKMjOmkWD6dfqfF3S5E9esuUZXziIqnbFkq60r1Z3UnbxkLaZblfUvouZXxNO4XjKfyRp5B1s0DuV2meG3X4rmleA4Z\
    6WSnwTiYBkFXns+ykLKsVSNJuGopgjnldzkWs+ZChZIpO6c7LAQWXtW8PccGLENP8g4tZbsiZPX3svwyuu0s3uvjY0mk7IPpvD0gFFRm9JFD+pAh\
    GjpqptMsuzVpBvZpbmIdVKRsT75djm65ZAf3sX6yKWc/oThS100ItJhJowz1aNCwk9W7rEUcS2WMOxhK4VrE2Pja2+Lxtq7WliMdB9gWt8VXBGos\
    gfsTeiLEx1yvcAN2M9eO2aFnTSY6EDlcd7gMhBsVNATd3QHZj0bcrGEfK3BOEp35rMN4FfbjFhZuv+H4M4SaSF18ycZGwdKk0IwWll5GP93OdmeN\
    uNwf9glDMIRb0abhELvkHIZ23RlQOIzbeHMmlWV7ihz2KW1XKENQpHZE4aiIRPOlUUBZLNuOKWYiWJgqkak7FcoRZDXv87XQHlnRoV6TE9V1h1CM\
    uxV6ENHwBkLdJUeFEO7B3UKgrqCwRkOCcPWlRYcQTnigfQprUaFhgLB+DrTJsvQR8dQQ+r19gwrVqNGQIUSXPaJlthtPZQeNpOtfIaQ98JzCZaiV\
    nqWwGbUanAWR13OsKpb4kMIwTrP6rDyr77qlkp6N3o2LTCern0gbjUH8IvsUAzT0FTaGYONNIuD7WbqR5YCWum1dtxD7oMIWbJXemxW2IRzCw3ir\
    hkcW0N41ws6fUXibmGswyw4iXiRAb1e4SkyO8A6FSqyT3hMKVVgvESRrO3qaI8jwz9CaFsfhuhXER/joz+/kfZcG3GVYQ3zS/hUJDbHY3iP66w3i\
    fYRNepiRJgbDvDPMgXGQU3TYsCzTskN4Cr+s4ZcIm1fIDArvx1k3NzDJqbRYAOG2yDJGsDITOct0zISZnhOFmcno2WSjkPEBhV/Br3KkTJg5Dl25\
    yCpxrZaGcnwIH9bwa4XwOKsZhY/g19lQuQixOC5w1tpQCMLunjZ/njH8JkY1fJTT2tJVhd/CbzN3WeM0e3L1gjDulVGNGn6Hi5zXYAZl+Dh+V8Mn\
    GN9y9YHC03iGo/Dxzja30Cq6qy3EEM+KZVxYNijPmdBrssa23rpuEd+EwiSmOBTpyaSkqqUs1vUKzc8pXBTKSjpbmw50idh+X+F5vMBOPqDbHa6E\
    OHX1VrEdf0rhD/CHzIWeSBg5Xti2QPh9XK84KTMr4dTOZwzL1eMfK3wan2F0zFgr80AIR1YEkqRi408VPos/4xRqG84BnXnMSuLu9RY/r/DniDDR\
    tpQZVSjCpzhucs2RGGzXc8fEKTT85TKONC9CaPirS9WwFyU0EVMoxenLEu5tj57ecnwRf6/wZRFZVcpuGtZTAtNp5NKphM67NCPr14XdkRVrvtV6\
    Sxl77D8p/LOk+ZBlJAyu05NNjqTJf1X4N4nsxVy3iGP/h8J/iuACfZZhBPHffMFwBoyw5VEQdukMp+xwXz6dLsdXMKHhf7mqW1R5hvD/+JqGr75a\
    xk4z7bbIerArn8uZFrvt1/ENtpt8Nqdbg4vM0a9LpTbU/HqX83lkSTbg9WuWFuPL1MDiAF/BdxW+h++LsSaTTZKqaucDt3D9ariGx37A8hgw00nJ\
    cD9UuAJXSu8Vhe2SNAk/VpgRUwyyKfqFc5mvv2PmImbmZ2AqVtiBMJOQstuSEqc1y0gbus29ikKVzm5uDEmaJwoqKhPlaDnLYDlxFn6YyhUpWsMK\
    NPMslRrvpJQZO8rHcJHNkss0alRB2LiYhuZ8Ks3RI0jrCNulpHAvg3u9ZBMeHkiljbDPBe/eGw7RWlrP4YhIejWKNtBGkV4uZ2Q5gjQsF0Hir3Jo\
    o6CoVbSJNrPYHNNbXBxqfVmFaAtt02hroYhbyJ2iMJErE55KZ1mzdKWi7RK/S8U1hgyZukrR1W7MStmtmZwzInMRRXVumM8ZxqDIt17RTmpgggqy\
    d0PRih7Zy6ZOMUW7XKcR45WJ1ym6nm5gK5CJeZeKbo32cIpfcidoPS0Bg21No5s4Y82tx70CoFVUotHeggQKbmEOSyQTXvYputnjhe1Wo1sW1nCu\
    HDVq4pLzUiOIy5/cxEQwLVzW0QFCLFL3msqmEB2kQxrdSti9qsilqE0eIKoTrGjHmCXKXSOkI20rU+PvbMnbfDU4xDHELatXF0P9O1P5VDm+RB2K\
    jtBR8dvsEKcKgrOMi6/yoMN18Ve5gmRyacMRhR/My8sDF2L3UCfHb+pyM3AbJxq6Q1G3m/j65FIuM3cq6pEZxV46ezEP0l2c/LJm2Lvbh4d1OyxB\
    diScyobFIjkX0D2K3kD3ukHJzpki8b2rrvO6BaGu6AQlvEwvrkRojqyiDF8YR8U+uXr6G/ytHNGvaEC4XcukJAzbe8dIj8jSSUWDxKFZy2cHs+Yw\
    lwsdi7KM506rNhGNGOfWOYxykbWsfI6fOeY5eI5w04r4jcLe2QNmoSVncHF6NcJshfg8O3mzaTq2Y+m5dsMZMJN2iIbotEbDhCvnCPGsNBbXMyeS\
    Om/U+/itjt8cFI0Q3yfLM3NThM/NF4oP6SE/xEymDXtH3DQH87lllPFqgMdGcsbqFr0jV4atW7rawjrv4itAY0Up5SsRERt5QFEpIhUa3V8pBrJs\
    wdtdSW/mqpseUfRW12fc8tGrP+yKEnrYLRKWfd4T2Ed98McVPSHgQcvoT4l/Meg7eJkRtnH5YrXwo5ht2Bq9h1/tLknYGr1vgWktt5XDkbcZu7gm\
    KebfEr6MXyYvWBy4LpP3IW43yQOQ25a7baU8rrgtv5RwWyVXebfli7zb8ssI49rA/SJsdDHWzo438XjzvPHlPOY3Be43y4uC23K55Lbb/fEOv73K\
    Pb9IrNk9P4hrEGFMdTw6gFI33N40hmg1dk3gdc9iTzVumsLeCfxCNQ5kpnDwWcTH0FGN293lLnfrHW7/+DMudJHcqn2MeZZGMbep6CTuil7EPT2T\
    uHcc93H3BHeT4zC428/d1DhOcjfN3ew4zLnuKe7aPdHnGBeqRibxxnE8EA2M46HoFN4yhi5jHI9G68fxWHTnOB73SAjinXgXE+KJ50khha5nlYR4\
    /IWLoJ5o/STe3VH13imcmcK54zun8UGOsyWjuL+2ZBq/QfgkPrY3MIbzPXvLnt8TLN6jjWJHbVmNdu2e0oYLOHkRH+9pqA3UlAYmMTaN8SIcf0Sj\
    Gq0m+OGZF8cw/dPAipcBk5N/j3Bu5kHZ+hyTgGn8URF49EBgAn8i7QQ+5y1+obD4NLNE+Av+24nSGTaCUg1f1PAlDR/SeEHjmyOXyWx/86c1fEwW\
    iDt/DYRrwjOs+WUA+WcbXvB1uY5bkvfL6AU8dN5/zOQE4C9fx20Rt5tl+SxqNp9FBXcfm8bfMVMoKT4fOD9LawBFGwXXi/gHH7xN5uQLS7T+Av5R\
    dHoBxgT+ZQzxMx/EmvoJ/HvVf7G6nuZ5s34a/8Oy4+4DU/g/mpMB+1+Yu9/Et2a1/20X/TbuCfr1DHOKwb8zB+6ZDOEHs5zu4q3kskLjeMnjZ020\
    eBwvR1lxP+KJl8/PP3IDS9L970Jv9Y+qEqt8iU2VihaeRIHZk25gruWkbT63ZWfOoZrtmoePGmzcZz6AksD54gWnbWEMJbM+u9Gntdyjle3xRwU3\
    5NuRv6nWJ2lNdLM4znxqiiQ++9s+4uvAiU4SW24kPkahi7S2Zz1VTlJV/QRVT9BlE3T5KCNiLUzTFeRKkXs7RMcbot7gGvGfpyYpem7my7PLZ7FR\
    JHkOIZHfWZRN0bWjM+8fw/Epum505kn35AA02u23N/osy9eAgxq9flPZ1toSprdslt4xP7o8KEqdJn59/CTtj4/imnXFj9/MPDTXX05T1FpNt01T\
    e4lL6ty2+s/MvOgR1CAEncPV3Nw3Qbefw+Wu3dIxwijK4xJsXq5/wW2iF6joLNaxLbhK5U3HCc8wOUdxN/8raKkWpa+gUqP922c4vJL4EzEHWqCa\
    6efLjk//J5hP+cLRzqheame1i+mz2vewxVfWr6detvcJunsUDTs/jYp64WjnBN03ii3RwAQlz4pTsVb6RqE66humKMWb2cmCLJbXo5ky/MnjFrf1\
    xqY/Nv3xbn+82x/f6I8Lgq9AySu4grmoKBP5B1lDfB/xaY/5dreJRXLqHIuE7fwU8/H4NHFOlM4Cr6xhxh3uhlFMb+TfN9GD9JDbewu9jd7u9h6j\
    d9K76En3kw/Ru+m9dAa1PwFQSwMEFAAACAgAAABBAOS5/BmMCQAA0RQAACAAAABkZXYvcm1xL2ZvcndhcmQvRm9yd2FyZGluZy5jbGFzc51YCXgT\
    xxX+B0teIw+XIIAhBBoCkWU7mwDhMqERxtQikk0tYzBpQxd5bC9e74rVCuOeSduk95GWHqRJS2kberhNoLGwQwkE2qZNmx7pmd733aZHeqSlcd6s\
    JNuyLXFIn3ZmZ9578+bN/47R4889/AiAVWy2gikMC9rFftXu2ad2WHavZrerWzKtbnYq8DDM3Kvt11RDMzvVpj17RdxRUMqwcDxXxIprxibb6hY2\
    Q+mebKcmYtmdqpbQ4l1Cta14t3CIJzOrZqjrLNOxLcMQdi2DN+lYtmAITMrnTqpRkUxqnSImX4ilNG6ZHXonw41FeDI0eax17hAJmGpYZuc20iDJ\
    MCPi7jbl6IYa1RJyNqZ3mpqTklrNzp/dEAxuJAqeFI5jiPb6hBXvYmBbaahX0x0yYHYo9xrTzTiJKd2gm7qzkeH6wCWZp7KVwVd/IC4Sjm6ZSQUV\
    DEtGTydMRJ2aEYrHaZcjZAyeOqtd+FCCKzmuwCKGkkBlq3c4+5kKhhdwzIJf9pZyzIbfh2W4VsFyhqpL0I8jgEqGik7hbEsZRrPYlxJJp8Ey2mPC\
    3q/LnYcClcV2LA8iQbLIVOrkImrLUEWQTIxOtmh7DNpdDVQF1+UrHLd6eshOrnVWqrboMAi96hZdGO3b6QiTHNfjBjphW2jt7ijDukBkPNxrx4zE\
    HJt0q91VOZFKwUqGaXn4kAa9kWMapsveGg4FZdK06zjWg4Azgyw1FpEMwQL2mQT4UuRNHFPhkyJfyHEzQgxXjBNZl/WNNUUFF/YOuUodRzk4g6Kb\
    SUczDB+NbZFQmit7DRxhEOT9ejKUhXmzSBh6XEu6SNsliSIcUUk0zdDi3cncvJxp4tgmMentMFLJLjnSzBGTI1yY7ZGcZyrYXgCMtuix5KJqc7Yj\
    kSJsaZQdHDvRxjCLjJI/y6AWMEgBcbVS3q0cL5HypJG3aEln/Iq34WUKducipouCkG1rfQQ0DXvI77VkRE86DMsCt04EUOWY4CLJCFEEyNVFlTQp\
    8vSpjfKZU6bO0IXpSHU7ODpB0WcOqeuSZKZykFh7IQuMET6Wk0wRx155/t2uv1yWjMpWedQ9HCYsMpjebogWWzOTWtwNbQzXkHbjU0x4HBWhcx8I\
    GnScc3O0hF/TUbs0Oj9D6+NwkCIPDzfGWkKRSP1mmZFGzUy4j6dsW3JojtWjx9WQ2zSLDkGjFG586EWfggMU1gqkSRn3NuPlDL2BSJGcWHtxaMsY\
    qXY8FCbaYmR1UvGVeLWCV5F/XMLOOF6D28lBKXcRoCeJevKEluG1HK/D6zOhaiTeu/CpKgCfTNBVxxKTinfhjQrewHDtRbJwvAlvZlhEy4458abE\
    Js2Jd4VNhzxOM9z4EvbhrXi7grcxTB/dRFRzujjegXcSTY9Gx+cNhMOVYQXvor2MmqlF7xF2GQ4SBMm4Nc4YcPlwN94rUf4+QldgshzQKkkOcdyD\
    DzCUJWlL7SmDgviCQGTcCi1asrt269aMSe/j+CA+xHBV/t40Ixd+c8lyS/FkOUZZtYgcCiMfpgB8kYIopaZEMXHhnoSh4CNUeFzIO304jI9x3I+j\
    ZF3a62ZhCEfmFUccIMzNClSOq7XKsQKf4PgkPkWhko6XsjvD/DyyOllouOIJU0fwaXk+nyHfDExOIw3+II4rOEYYn4yCIvNn8RAFCNGTcPoywdkf\
    mBCJKXHFHMpcpKVbbpTjBIYUDDIsv7hszfEwThKOyAwkyBFRYtBN0SrspFuiEY63+nAKpxU8wrDyMjI1xxk8SnqO+GmzJbGoXkzeH2WgiHoOX1Dw\
    +QLJtgAbxxfxGPlYLBJqrS9U9Bda0ocv4ysKHs+7acT6ko6g9PBVabYyUzMt6UiyGvkaxxxZq/biGxzfhJ/cPhraubuhKbJ5d2OosSmm4FtUqY+K\
    aumyrd7cqX2H47v4HhUXZKcGbcTVitddlE0aQjl3KsdT+KGCHxQ9+7EcHD/Cj2V9ZMb6zHiu9mlM9RC6PYGtMoCdwk85fiYDnszVUd0M59HK8PkL\
    jl/iVxQRk8UjoicQlqg/jN9w/FYaz79HEsSomGpKZGFTjt/jjwr+QMtN5hQcf8Kfyeo6yaTkIbNrnkuEs+NkiqfxNwV/pUUmznL8Hf8gfUzX2+cE\
    Ji2Z/1mgwJnkPhDVzL4xdwIfnsG/Of4jvXdWnAiF9NSQ2V5nCM0ux3/lDv+Xywkjrqzg/wwrLv0KIgP3MNXAjDHMy15wstbcRiKoJ+10U/GInchR\
    qpOxkyOcZyWceZg3EzCzBVOXZpqCTvZKEq5b2YoqnhlVs7Mur8JZGZuaK3ddtesos2qme6+5QLFHujlW3DJGK5EMa62PlbNpCqO9r7vsrXE2nc2g\
    WC4OiHjKEVnldnQJc4fWLVIJhpZA4b1dpuKVrYRPNoszv7x5KF3kcwRF3EAxpIR+XrqN+eWNjP4K8ctrlNvSRcdt6c5GNDOoPwUzsUlej93+7Gw7\
    x23p/xN5DaLnPHrzEMd8LKBePfWnULsueAILg3Nw1QCWZJqrg1VpXOMPegZRfQYrBrAqWDWA1XJ07QA2yHbjADYdg/xMpcJyovDbUUoLA85JsDZa\
    oD5CTC/aUXUCt+ygXiP9Xuw9hZa2kmAarbE2DzW7YoN4afQk4m30Ik5AbyRyY73nOBJVNdWD2J/GK2b6aO6ONO4sNQbxljvXeE/i7jb/uz0n8J4K\
    z1zvXG8a78/oNUVW7aSP1KaBjCm3el3wIaxO495I1aM4fAjzTuJIW9UZHE7jo0P4OKPQ2/+gHBvEA7JLHAwD9CwDO4+linskdI/MSr2P9uuhViOp\
    G4aQZrh5MXWXHDyEmdRuSuNzx3H2fnhL+oNtjWfl3NU0NyO4WJp4EF8awBNkmlsOYS690OwT4ji+fvBeKDXnPP2SaknNuZL+mnOnaeHldN+8jRbb\
    Trc72dI1zm0zCvrhPY8lHtJyvgJW0aDgSdpwdETVFa7qwKKMqt+mYmII3y9BRs2fHIHX01/SPyKOiBdSl+68Wf4ESfNSuyHfgGrm9Y5oNZ3IxuqS\
    NH6eMeevdx7FtPWe6kU0UuE57bbH5H84qKZvbpkFKBmmVw+pTLZVcBeTnSenPusCKTay+llSqJTaTlpulXtQQ/gdQ/QoGquH8BcqHGnVZ9L4V2PN\
    Yyg9irU1Q3iWYb33KJZWeF2KMzi/3pPR9rkKT5pNkY/SNPPRPJvJcM/wU9XZzgPHRhQMwztMtiXVyDcpj2CYPGlE3acVCuA05ENp3pBLuXiYPGOU\
    EXgeUEsDBBQAAAgIAAAAQQC/jAgA1QUAAAMNAAAaAAAAZGV2L3JtcS9mb3J3YXJkL0dhdGUuY2xhc3O1VutTE1cU/13y2BAWCFEEatW2PsgDXG3F\
    WrBViiDRYChQabAPl80lrC67YbNBsO93a1/Tt/ST3/rFD3YqcWg7rf3Umf4Dnf4rnU7tuZvwEKgiM81M7rl79zx/59xz9vd/fvgZwAF8I6GCYXOG\
    Tyn2xKQyZtkXVDujHFcdLsHLEDqnTqmKoZpZJTV6jmuOBD/DIcvOKmpO1ca5Ylvaee6QrM0nLEcnRpM7zoxySqwDfLLA804/MfF83rIZ/MMDiaHu\
    QYaKMwkG30B35zF68OUdUsPQntyo5g6GAJ/mWsERVvYkXb8Ljm4ommVqBdvmpqN0lxkGuT2la5xkJD0/bOsOZ2AjDJXl+Dmp2JpcCUrPwkuS8+dJ\
    hWBrvbPHA+XNoMtOgl7NyghrFHzgsGbopu48weCJRE/Tuy56J+E+hv13VJqzLYLLMpQyCELMA091Xix/iKVQCYYdMiQExKMtHh+SUYkAuX64bLQv\
    cocQ7ymsxEj0dBAe7JGxEw3CWERGCHViF5MRxiaxa5GxGfVit1dGDWqrsA8PS9jPEL8HYzIewQEqzCxfSn6/qlMqdkUS0TXd1qyJCctUBFeHMHpQ\
    xqM4xNBAOo7xMbVgrFS1M3J3TUG047AEyumOu7DKeByEd5DMlS4RhbyZLKy8Wx0Cm6MygqgSyp+U0XW7HKHVTXGup7aFquMyZFQzVA86qna+T80N\
    qaMGFdgJhqb/zDyDnHdU2xkat7mayUvoY2he02KJo9+yjAXbQSSRktGPpxi25GzuKuo0jC7L5mV9bq2L4rd5Vs873BYJGZLxNOgC1C0cLmsYmUhi\
    401hfW1A3L1qmwuEyxpcL0eCSGBExhk84zaKpKWpRhV8eE7GsDiryZUMLQpdjiR1q+yQNq6aJjeUrhLtVc2Mwe0uy3T4tHOX67XsgpdOuqiYSEFH\
    dINyVETd0xrPObplUkpHGTYtFd/im0qKNyODY4yKQNUcfYq7zZGSFl8bSdWxJnRN6XRJgkLLcnExxnFOgs4QXbeQjPOiaGp1U6NoiKvTzBznjsjA\
    hAwTFkWgE6stXCV/vJERkR+GSRk26EDW86mxsTynZpiboUES2SjCIyLDBRnP4wURyAUZ065nGX6bZxIu0oxYeYt6uZEpV4MA8yUZL+MVGm+jMy6K\
    kXWgmLTMLEE4g9dEM32d4crqNi3Gc8f/XGrrdVV0/gTelPEW3qZrwk2KvkAT7vRqt5ehs+FKlvAujff1hS7hfYa2DdmR8MFtd4S6l3VBdM8g3sNH\
    Mj7GJ1Rz1Ji7p50eneKi7NYvtHQXtF41P04tlxz+lJrhAhRqVqA4rpI9Q50J4HPReSYml0o3iC/xtYSvqBmu0iXjMmYZqigfjqqb+ZN8RlhdPUei\
    I9RUqYfR34cAGsV3AH3uNYoPAKIhMWFcSuPBpTSNiYbFzHYpTWyX0rwmKqS3oIG0NdKTAS/E72wo8FMw7QkFU2lvHTuYSvvq2NFU2h/alUpLod2p\
    dCC8NZUO+cP30yqFt6W+x/aQ5IpUuSI6iYQfEBI1QqKWJEJRIRGKEe+D36H024ldZcsXUUG+AH2xG9gdi8+hOdYyh2hs2xzisXrvHFpbts1DqUC7\
    r8n3G+SWebQxfAt6avfHmvxFPHYTvjkccfedN3FsDj3CDEMvrVtRcYtw80tgEhIS9jGi7UCnu+LkIgJxoozolth19PyK5CxqxO4mkkWcGl5SSPgL\
    +AYWBXcQdEJwE7FH6R+PCbl5DHpRipaJwVJmVspW7iOe5iLSs6ij3ZF5PMswC5/3qufqckuNtKWeRRCdpQNhR3XV/EmQ+YheIuHWkqfN16EVkR0W\
    W3FahDGLqljLDeRm0S6MxAk6x4N270qhqeEm77VTq09bf1l9JrY/YiYdi7eUTl+8gVeLeOMa+RZGG04sut8GKVx/C9vhc7F/R6JLJv64ReF4ls6I\
    XvobYVr/Aqujd9T6y2jtpacKok0C1lDtFdTFi/gw/FkRX6wBVgPwL1BLAwQUAAAICAAAAEEA604fGF4KAAA9GgAAIQAAAGRldi9ybXEvZm9yd2Fy\
    ZC9IZWxkUmVxdWVzdC5jbGFzc7VZCXhU1RX+bxZeMrmQIQISUBiVZTITHBARTVy+JAYIDsQmMQjY0sfMTfLMzHvje28SYje70Np9s63aza60dpOv\
    ZEikpbtWa/d9sftm93352krPeW8yWRhgHDTfl9z77r1nX+65Jw8/fv9xAJeKTRoqBJYn1UjMTt8SG7DsUd1OxrapVLJH3ZJVjquhSiB4sz6ix1K6\
    ORjr3n+zSrgCC7r7O3u2dbZdu699d19nr4DoEpjfYZmOq5tuv57KqkqgCgS8q6err3NfX9eOzu4b+vbt6KX1tUGB+h6GnrV8+4RAwFYJZYyoZBtR\
    EdsFqgZ1Vwksic/lciuttwpoCct01QE6HY4bVsxUrjsWSwzppqlSsQ5/3KabyZSyO/yTDGT74glsjlv2YEzP6IkhFbOtxLByiYat0pZrkLwZ23Kt\
    hJWK9eRXOqx0mrARjoBruXqqfcxVDtP2dJR1jVSMGEpkbVuZbkx3rbSRiLV5Q9wyB5m24WyxlUoKREsAareslNJNgqtyjFtJEfOuNEzDvVrgnnBx\
    lZSqhTIFL1XQpn5iucNKqgAqsUJiGVYKVIab+gO4ABdpuHCWX/WOOa5KS6zCaoEaUzetPiOtPIDtteRFayXmY4GGJoGmkpUWQBgrGLpZ4lwsrYb3\
    UwVeWi/RiAU8u0SiHkGeXSqxEA08u0ziHCzi2eUSi7EkgBZcqYGssKksrUlcBTKZNqjcdis5RpoJN+1tzzOECg3tAufO0IZrE2x71kgllc20r5Xo\
    xBaBWkJAqHV7WGBRuCk+F6Q1gG3YrqFrtnK9PYnrECceRjg4uwcE1oTjcwO7tSjKNuxk+3ULLA6fvM8WbcHTJHpAeUASh50H3C0G5RCHAZpmOMw2\
    3RnaoWc8lDdI9GMX+bOeySiTomFdSezkleKh2C2xh7VS41r+Jkt/k8TT8QzCm1LmoDvkuVBXAM/Efg06CV2a+0okQDzV6slkm5ncqlw22fYmykfz\
    e109MUxS9On7U0rDIFmiWBxqMIhaabEoUJc1iS8jxTgFrium5jLjVUOafLxUWCdDKVxx2NbAEljqDqlQWqfYtEOGE2IhBgmiJcTqv4UtaM8xXIHb\
    UxuuBa5EFiPkHQlbkaqmyXosC8TDXU+eAshyCStDMZcJl4mhXMos6q0Sz2J35ND3s2ELniPxXDyP/GZKfO8uKkifIulPSzB/siPrkL9uUzqr9Wx4\
    fL7EC5jHAPHYr2zHsExefpHEQbyYlp3CMkdBlx/wt0u8FC8jzyWgOJkpqw+S514WLpWRKRhWisfFKyReiVcRQmcmws3hcvD5LL5G4rV4ncAyYrFX\
    2Yaeohu0byyjOvyw77m+gwmUyvEsFB7Ld0i8AW8kAs5pCFweLgu/L8KdEndx4q11phI/r75Z4i14KyVbZ1ayXRIukmt9PG+XuAfvIDd0pm6g6vDe\
    dr6jtXzSEmg/A6MF10kZJFtrsZuAnKXzQEJlXPIVR8N7BVZMn+qiXGfb2YyrkoVDGt5HGjotWTV1tsBAATqAe/FBDR+gRDWVgvfb1rCyC5nMkfgQ\
    Pkz6M5y2Ud1wuexqKTsP7AlQRXCfxCgO5O/utcE6HEFOwziVc09AexJHQdWuNMwR4rfbVKM62WRHkUxaJq/b2e4C90sc48KraoBKzloM4OMSx/EJ\
    rwrdZRtcWYs9LMKnJD6Nz9C16XMk4D6ZvBQvGmk/k1Iu33lbsm7WVq0NpNLPSTyAB7kwSLCZBa4+udCd8UJpnYl8IGsmPFdpN/gtkk17F85D+IKG\
    h09195/EhcQj+CLZZnRImflN0kdX+Ax0ShaSXk+kqoRynLiV0FOpMbbLVyS+iq9RWFJOT1B113J6XftFxU7+m9fD9T5Ky26twzfwLQ3fPFNgnQaH\
    xLfxHap1bMVlWM/UY4lKqT01+B6V4+4QlQN+rIWSlnJCpuWGfIOFuGbIv6/YBX8gcTOGefZDiR/hx97ri6PzrEKxv4EQ/lTiZ/g58WVn6WraWJKf\
    eP7ckzVNtkgrq/6XEr/Cr6mMVAdUIutaVNKsKW7LzvwBytQjRkJRbfUbgYtLUHKehz7dGa7DEH4n8Xv8gd+ufjUocB7dQqeqFcmDH8OfuAL/s8BQ\
    uJgYp4YtW791+Cv+ruFvAqtK0YXEP/BPClonuz9tuJ4xivB5ihgpBIaWNYdNa5SMuXMmfN+QbY3mEZRbBf9H4KonBktv0tkF8f8Eri1eEDeHiIjn\
    +FbWTVhpGgdCXozkA4EP52Xj4rkSJyRlXkFOx3VhSnfo+j5n1oPOW2wNiEpRrQlqwtTP2ZJiHr995nNtY3CK2amnqbq8V9RIUSsC3C/wnlV3hZ/q\
    hkC5HkbPcyGlmC8W+A9bemj1+g+tPU17SDMpPb0/qa9aL9AdPqtmxVwf4ptRNEj8C//WxCJSfJFT0/Q3UD4V50qxVDROZ+5CSrzzqVZv2R4vls+S\
    rFA0UWuA+iOu49p6Zodyh6ykExArREgTVCdcOA3gFwJUV7MW6KA+oCco3sekuEBQ86YuPb0k8MjMcM1D+sh9LTir4pY1nM0UqRpPBehVwWVt+iRP\
    D9t08m4H3cW9VBK11s8T59MdV6QfUaRD0R8Uq9if1kpRL4L1mlgTFMEgVvJasxSLsZLWokEuwmQXuYXtRa9yNLFBYHVJStPExlmFdLGjlHr9w1hP\
    FyM1UxGgC6Ma8+hL4x4Taui7dsY379fN+JYIco+N5g3cEPNGaod5IzXDvJFaYd5I3TQPptE7H6DfZVhOmM6j2UNEiavj2yJHcX5kAqFxrIkcQ3j3\
    UUTGEY0swrpxxCLRcWyINI9jY4Q+N0Uaq8axObL7CGLrcrjiQWiVh1DD0+MHdT7OO4twzTG07abVjglsPYodNLs+h74cbsxh70GDDzZWRehkDvtu\
    PEw8CCj6uxkVJ9COag1Cw4CGIQ0tGnWEqO8mqk5QQ/CknUreoRTAlUterAu9bjawJLiAmWgwiX4khwwRn4Bzn/caqOGXQf78VlJPBY2tdGhMTODZ\
    8SjNbsvhhTy+JIeX8/jqHF7PY0cOb+KRxLmbxytyeFv0vnx/8J14F6F6N83m0fgeHPII3EFaZjvHSeBNE3j/3WiMNvvzjyzC4Ul8tBqEafJwYZWG\
    DUfwsbtQu3Bt8BCqG+TBSXySTt2PzwI5fH7XtM4uQ2XoBFm50lPNEY06a5X+SCo6wS42vVFV2GAFfQkr8yq4yeOXVMFs+MS/PImv052E+ZGG707g\
    +zk8epio/8SXgvZ/cQyP7Y7SfOMkfivAjB/FHyfxlwrMYK4S4nxSNuXvPKW1eeMsr/Js81/fNo/nRMUcC4Er0DxQhPAwe4uZvegDqGeyTDE6IbRZ\
    xNj5jxXEupiXaGyks9GqnKi7G0GabmbHy872PDq4NFjBiSEPew1RZKMtjDSTj0cPQWueEAtZDQWY81DRRbo9Qed8Hbdo4hzPV2lKyBYXGNlCUrMA\
    qyN55U4JMCmWVJI9Hz0EGY9Epwgwz0uxXCzLE6J//uzVxLIa+h8QY1tC40WoFKtFWDR5s4hYJy4WMS/ChVgvLhGXovH/UEsDBBQAAAgIAAAAQQBa\
    cI90QgIAABwEAAAmAAAAZGV2L3JtcS9mb3J3YXJkL0lkbGVUcmFuc2FjdGlvbnMuY2xhc3O1U9tOE0EY/oYiC8siIAcFFfC8Pegg4iklXNB4AWkl\
    prUmxsRM27Es3e6WmSnKo+gLeE2iKF4Yr30J30T8d62pxl6YGJLdmf2P3/cf9uv3T58BLOO+hT6GhZrc5aq5w1+E6qVQNb5e82VJiUCLqvHCQFvo\
    Z5jYFruCt43n85LXlKokdIPBqghT3ZKaYTrfdciFvi/j2CzDUNGrB8K0lWR41tNpJR+qOhctQZm4CqsNaYhNRYUNqbjpEuE7bdmWvCC1FnX5KBI2\
    W7kwMPKVya4S1MCKF3hmlWHG7c0mWWZ47h4niQihPxfWpI0ETjoYwihDwk2Wh8Aw7uAEBkhW7WAYk5i2MMUw2YuOg9M4wzDoGamECRU12E3+Rny9\
    o88OYxbnLJxlOPW31cF5zBGhgMgR0K8MvgjqfLOyTVBZCwsMa/9fu415XHRwCZcZRuvSdNSxE0PmD/LVMKi2lZKB4XkvaMjamk+gXlCPvbM2rsK1\
    cI3B/dcYB0mkaB09/aDZMntxy5/ayOCGhesMY92yi3vayKYDjkUaSCdltNEFz/c9HUduRMUsObiFZYYpLU1eaPNE0SwiR21Es0VNdTeS5aj7dxzc\
    jcG3hH4YN3qkaES1URCtkqj4Eos0+gT9cDSiaP50WyT1YZBe0IbYdP/UDMOhe5q+Ioud+oCRVPo9xvaBTvwonZHPY8oY5VxKvcPYISYYCm8xlznE\
    DMMXzOfTB7hwgCuvYac/goSbZLrN8Obo236c6R6d4+g7wggSVsxoFtHzA1BLAwQUAAAICAAAAEEAdEGItI8AAACfAAAAIQAAAGRldi9ybXEvZm9y\
    d2FyZC9Mb2NhbEJyb2tlci5jbGFzcx2MQRLBMBiFX1QVY2FsXYBVNi7AujOMhYXdr0kjFQlJtXezcACHMtK+zTfvW3zf3/sDYINphgHDUsiG+/uT\
    l8635AXPXUFm591N+gxDhnlFDXFDVvH9pZJFzbDQYduSrrVVR/kwuqDAkKzWZ4a0NK9w7d+JYSatyJ1VB2dMGAHRo1sSuymiiMww7jnpCPwBUEsD\
    BBQAAAgIAAAAQQCDUs6i5QgAAK4TAAAkAAAAZGV2L3JtcS9zdG9yZS9CYWNrZ3JvdW5kV3JpdGVzLmNsYXNzvVgHeBtXHf+dJfsc+bVJnIUDadR+\
    SZDkuEpLCaFOA7Isx0o0XJ3sVG6pepbO8sWSTrk7ZbChLavMUobDnoEmQOrUsp3QJqwCpYyyy96z7FmgDf93Um3Zlo2d76P5vvie3/u///j95/P9\
    j52+F8BVAkTUCbgkrRz06rkDXsPUdMXbIaeGM7pWzKf36aqpGCLsAlbslw/K3qycz3ijA/uVlCmiQUCbpme8ckFODSleXUsNK+YUlyFNG/b2FM2w\
    YhhyRummXwU0xQLxWCIZ8UWikgBhj4DmeCDcE435aLfLFwz1xgJ0sDxkSSuaatYrKWa7gGWSmsnLZlFXBFwz83RnaH4lpuVLJt022ncRL2YO6Yqc\
    7tGVQfUwaRCaNk0ydTWf4fJUQzK1QkFJC9hUJW+wmE+Zqpb3dmhaVpHzUrFQyKqKTlfqLZECNtQi76osiO7Whc5rG5PScjkiypVN8VZMChw2O3Rt\
    WNGD+TxpsCgYYopRzJoWDE26QqqnZC5WwJNDM4MgNn1YhoPHAmEjYF0VXnELyZCWkrNEtbX2yc6q7QpslgKNO1NZNa+auwTYXO4+AXa/llaWYQM2\
    iriEgJzGKaXlU0VdV/KmN67mlF66xeDEpeTMcDAUCkoBfzTSSZGzMbTgpfZ6lP+lHSRmM8MWPJWSwNQicl4zSAPXHveeZRDgZpQajcvQijYRWwV4\
    Fh9jDJfDS4AGI0kpEfEnY4GeUNDvk5KRaDwZiER7d3dzqJYQtFyNKxiu5GzXSIFYX9AfsLj5+ihlfB2hAKe4iuHpnKI5KiV7fLsDSb/P3x1IdvRK\
    CX78DIYd/LjFHwv44oFk2NfTE+hMdgVDASvzAp2c6mqGdotJV6hX6k52BqW9yXgwHIj2xvnxNQy7+PFFvZG9kei+SDIQi0VjDjwbHSJ8AlZOox/I\
    F3OUnQx+dAqo0wYFbHdVRQI/b79+9oY7NIdDO/dHF8MyOAQ07KxEzAHX3LRdTJ4umJwL5ACPz4f+DzKfsIRf0DYHbNjLsBvrmyk5wgwRRCkrM4pJ\
    KeVy1zJgyjoHroUkIkaxWTP9GeLopXJzSDWHguQ8Vc5Oh8I8PN3z1BgeCvsY1mIdXyUYLsLFfHU9w3Ks4KvnMKxEM18lGVZjDZUZ3okico5K82qX\
    e64HRaSoqM3e7iiq2bSiN4Ku2Qg2BwaQ4QgNkZ014oBjOID9DMMg8xpkah156h1ttUhD8whr5yzyDBpkUtvUyoeknHJYSRVNpUMZJNdN+5asdS0t\
    fEj2EoLGAQNFEeaM7l92B8NBHKI6UCmw5c3ZAJd3LTZHGJ7LrRIppLgvHHg+XijiBTNYl+1leBFeLMBhmLJuGvsoauZBvJ9H3kt5rN48W3J5RCHX\
    3vp4TaruPg7cgpczvAKvpP4xUN7rk7NFxWpE/fz4NoZX4zWk70G+H6XitdbV767RyLgOr2N4Pd5Alw2eLzN0rSji7hPxRgE7LjTXHRTPb2J4M95C\
    c8YhPpUJGHJdeOlYUhiQm6kRpYbDciEuD2QVEUcFrJrhZu0QP3Dgdryd4R14J6FOWOyTVVPiPMNGJrqXd9d+d18T3o33ingPdaJ5KxLD+/B+slQp\
    aKkhyyl7mvBBfEjEMWqsC1RThg/jTrpI6Zc9ImBLLVfUCpMTi+zwZUQcOI6PMnwMJwkHCujZDVvA5S73Uhp8E0Zxt4hThPSM0ZZhDCUqBTTJmLKa\
    N+YJrn4eHhMMkzjN66xs+Kzqw2dXr2spni5z+jjDPbiXMlM+RA6MVU+JfD7q54PAOYZP8EGgoac3nozu5Yh8iuHT+AwhYtRCZJGKVADh1fSz+LyI\
    z5ETa050WeJgeKkrDPOmoemE1f34Ak2qBVkfrprmKN6+iC+L+JKAy/53q2b4ilUUyKk+o3Im4qv0IqmaU3Rdo77wdQGd5pBqOK2XkpPwNrY6B5SU\
    XDQUpzmkOAesfHOShQXDqelOIs1rzqyWz9AuJ8jJhslT+0FkOH7fYvg2HqJCw4VbDpzhHAFXLBhUNa5Qcfouvi/iews+1GpcZPgBh8GuGtFhnq8/\
    YvgxfkLVkBwwqOo5Aa0Ebe1R26/lClnF5PWgq8gfbKTFz/ALET+fz5VzbjD8kpd0+35NzXPxv2b4DdenUTXCFma0zMq5gbS8aRtPiVp1mcKXlqZh\
    6nIhrJhDWtpw4A/4k4g/Ph4JFr2aP0hu8oYsdkQoD8opgoX61Z/xF8qm3PSWgAeqs69ys8y8W86ns4qxKUSzRrHQPt+cOPdi/EhBubDDssiF77rn\
    nvrlbFaiBtK+vAG/X4Gbecb/g+G3eJg2/r4CD1P4W03Cn5UNg7/+/yNg86LMFvEY/TFhYVIqGWVibCPBNvpfTy+t9fy1RZPnej7l014TrevA0MwH\
    PFo38/HO+tJwN3W+itY04ln7NBJO7T+JeDWihbhRt6CdTpSffTtG8ZTVuKyETafgGoWn8R60Jmyj2CYl7KN4mpSoH8V2KdEwimdKCXEUO6UJPOsU\
    AndVHo270U3cyzKCFucracV5b/GMY4/nNELABHrG0OdpHcN1nq1j6Pe0jeEGT4t9DDeW+Qi4CXJFM6eFALD6DAYSzelxDHruxnUlqCXkTlaoCzhQ\
    oTZImp2+105AL+FwmfR5I1hFq74SXnIOt5TwshHUCyf5jn0CryrhtZ7Wc7h9HHdE+J6tvNd2Mlz129azJKAN2+mpxgW+lX42wuYUbhIxQiJp6qgo\
    cBupy80dbrWX8LZj6CEmN07iXQJ8tLqhdRIfqMM5HL+a4Ay0EM1HJnFXHY6iocV+soX0GR/BWo9zHGdGcHELEZ0t4ZN0NArXBO4jFv2TeEDAyPk7\
    z+DBRPPXxvGNs1MqXQx746NotYs4vv4RUsPB+11FMQ99OY5rPCV88z4s558SvkNQ2E/YTkyxILBXkUHU3Sr3ZMLTRt/gMVzKbdk4iR/aUMJPp6C0\
    n5il3FFsKFv9K1IUK6cQ2HjHyPmzVbIaYLetq9+8wsFTqyJupaUkUM+BL/u3Dr+jn4wO/kqa/A3/xCP4F+3wLPg3HsV5tPwXUEsDBBQAAAgIAAAA\
    QQDkWxgtwwUAAFcNAAAkAAAAZGV2L3JtcS9zdG9yZS9EdXJhYmxlRXBvY2hGaWxlLmNsYXNzrVb7VxRVHP9cWJjdZSjDF1aaGumyC06a2WNJwxWM\
    WgSFMMSyYfbCjszOjDOzINq77Gnvp73rnI6/RicWzGP2U53Tf1Q/VN87y2OXHY7hETjcO/d+3/fz/dz75z+//ApgN76XUMWwKcPHFSd3SnE9y+HK\
    gbyjDhu8w7a0bKducAkhBsVyRhXVVrUsVxxLG+MeyWtWLmeZSt7TDVdJZbk2Zlu66QklhtCIP6xJn1THVcXULUUsKL2ql00yRDyesy1HdSYZah2u\
    ZrjDsDO9Qi/CUJ8+aqpe3iFffKX6bYEKDs9Znm6OKrZjeZZmGYpfiw7TcyaTe8ln7YSjeyJgyRpJCV2GDcU0DZXUHD5icM1TOnVuZIR4m27q3l6G\
    tbESqT7PIR/J5gGGaMdpjduebpmuhNUM2xaljhRt6eO8x+aOKmQWhKnGKSvDo6jGOhk3Yz3DUICHlRalafGzjzu6auhnuENxStjAsCfIWBE3WVVR\
    857lTuiellUW4OMXKIzbKE1twXAUG3GHhE0V4DvCbUPX/DwP5lUnI2MztjDUjIhaMuwtzS9lqK6bDCjpsmcRAcOdMupxk4S7GFYtVY1iO5olxBhW\
    V6LWlRFHgqF6lHsMyYBKDy0bSzn869AKRcIOhobKXRl3YyfDTZ7VPuxaRt7jYpVhXSzQlkjpHhk1qJVwL8P6pRHsz+sGNVeUuv0+AZL7KYFY84D4\
    flBGEm2ET9W2uUnVbS3NqWf4JBWurJhlFpNhEKRrdpj8tCesPSystS8xEnAi5UaEZkrGAXQwhD2ruEmsEatU8VM9KENCbZRmXTIexWMUAQFHG6Od\
    WFB5mldMKcJLt4wwImLWI0NGRMJhhs2LAXUZBh9VjXZN465b0o9nb0wM10VLAlSpKBrxuDjmVVEcxaCEJ8ogUdYNAs7HiGyucehzS0R2uul6qmH4\
    2L8+GkgK4B3FUzJO4GkCois6aXtAAAEhEU+GxEVBTTMPDlE7Ja27XlJCZr5nqfRdPSVn0lkhfV3lFSw7KkPFMEHO539yGFsah4jyYOxG+GseqIMB\
    U0KOuKDcngwLtjgPtyNne5N+Qx8T8TkystBFc5BMHuOCN428S+SxPhiYxOmnGRrLt1KWPdnjFy+CM3hGwtl57C+I9HmqmSF2XhSV8SyeY6hr7+/p\
    7kqd6O4ZoIbemr6WGpX1Bbwk4cUKxhWYIcZ9Ga/QueescSr3YGASQWtD6eVSWp6QX5XxmiDeCNF7r+pwk6BZTxFrY92q3S9eRBLerCgW3cpm0XIU\
    5/GOhLcZNi6IaFnVNDn1t98BxQ8Z7+I9yskiTYbe2P+Jf9FLafxB1pMijA9kfIiPxOlbjiaeYrFjovHO4xMZn4oboEYzLJceDhfwhYTP52vvt1t/\
    1rEmRLYyvsRXVAI1k+nL27ZDTMepyRpLu3VB2Ae+3EUROP6tzOkh8y3DgRvx9KDbIGiZrklCPj1ja9Agrj+aNYi7wR+JvWk3SvMq1NG3vOSbXgA0\
    F7JElbR2C81CJNGANTTLkt0qGo/HE2wGa+MNjQ23zuL2aWyNJ6qvoGkW2y6hhWEau+KXsXtwBnviP2NXAQ80PFTAvgL2z0lNozMeF1szeGQaaX/e\
    6c8PTQF+NHSHkbd5/71zMR7x42iiNRFHI6ltvYzGwcQl9DHMoL+Agd9Q/SOKP0M4XpJDr6+7bi6HqNBNxAt4suiRCQor8ajNeeS+1hpaYTSGSStd\
    wEjRwxZBKwE6J32dw1RH4amNoqN7+AJCU6R9KFHAKZHuLFwxiCqErmBisPonTPbN4vmjYuUSzjGQxJQf2ev0vxosSuaJvUpS0nxH52glROM+lmbd\
    cSrxG7N461BrqID3W39HorWAjy+iKU1zScwTV7sTfyDckr6I+kTLDwgnWgr4LHF1iszU00lv9I3H6HfedxNq/6XlkIRWCRf8v/NgNP6NcDsNkchf\
    JFm1gKOvRX1p5RuK+rvayH9QSwMEFAAACAgAAABBAJyLV4DZBwAAwREAAB0AAABkZXYvcm1xL3N0b3JlL0VsZWN0YWJsZS5jbGFzc6VXi18cVxX+\
    7jK7E3YngUAobpPQ0JCU3QU3aaJWwFiCWKAkqZISi1o77A4wYXdmszOspL7fj/pufSTWNrVqfKC22pRsqrW+YltbH/+PP/GcO7PvTUDl94OdOffc\
    c7/7ne+cPbz672svAjiKf6oICHSnjUIynz2XdFw7byTHM0bK1eczhgpFoP2sXtCTGd1aTJ6aP0srAq0p21ow81kjLdA2LddXXDOTnDHcYVqdMRct\
    3V3JGwK9tasj05Vg07a1OHyM/INGzk4tCYhJ2muUzhbYdtY2LSM96tYeckLP0abDtZaGwM0OCo2YlukeE2jpj80KKGN22gijBZ0a2tCuoktgZyXq\
    hO4sEeQwdqGzFQJv0BBEiJ9u1RBBSMWeBn9CEsZuz/82DRq2C6g+WQKd/XVcTTKMA/2bckR+DKOPcR4QiFbvGLMzTJlpW8OxWT73Dg2tCEcQQ0JF\
    XGB7DVEaBtBOnKcyhp4nDphjgSP1yKpeF1YsGV6CmVnJ5TKmkR9m5OObI99CnAgO44iKO2uQUjSN5PkmUoHpGnmddClwS3+sKt6kbx+O4C14q4q7\
    BDoaVzUMgVKvWMYq6WhXKUKVnIdVvE1gRy10BvV2DXdjlBBQAl3dtByBrv7G7bG5CMYwruIdlPNNrqvhnbiHVL5ouKMOL0gtToUxgkkNU7iX5FLQ\
    MyvGqQWWy1SsnlFO6wkNJ3FKIJJbcScXRucdw6Kr3dUEWhOwjSam710a3o0ZOnxJd05KpgjWHGVkxtVTyySb015Jqnq6oFspg5mshzbFRMTwHg0P\
    gLa20B0FDvZvCQMT8D4N75fkZCjaLJPASfiAhoc4CS16mpqNOp+3l408ZWJnjRa8xrO/3tZEkAzR0LCAeeoHy8Z58uJjljSYOEsmOmY0k7lJjTEr\
    pnO/VdUCOxu48KiwNNiMPVIS0L3GeTrCdGb0BUnhVEM/mGPKprbQEOQBVCMrfJFtpIA8X0XFBwlOTcH3jfNaBAWc1/Aw18I2yozPbwEf1vARNobI\
    SPCYi49p+DhzUYZNhLD9kxo+hU9TLTnmw4ZUCDXskLGa0y0iobe+hUw1JmgLDWNq8xSGqcl9QcMX8QjdJZe3c7ajU8YO3aSH3QBPyFnKm9aywMJ/\
    1cn+L+Rf1fA1fJ16lT5PvNnWFDVgZ3w1ZeSoXDrq7+C1x0c1PMYZac0bnBA/H9/S8G3fmrULhm+9oOEiiy5knFvRMw6bHtfwPVndpjOezbkyyU9q\
    uCTdvM1hfB8/UPE0tbhmsnc0/BA/opxn9VWB+I1qo7GwBfo2pzY220HDyE80/BQ/I3m5hkNUTPRP32AqqU9srNmXzH15I22mdNcY5tv+XMMv8EuS\
    i3fbyYU6vTbZxqUYMZ2xSpk3Jmdua9cjNzWrU31a6aZDwNwWhwDyC9vWSdsdzZgFg/tdfahm88U9Wwi9lQmEG841Vg3B2JbRs/Npve+QwO3Ny666\
    F9IMedy2XcfN67kThrtkp50wfoffq3iJ9lfcTatA3T05LWOTo76gpyj11Lf+gD9SNrIVk8Br1U3X3+kFn6C6yhhO37RtL6/kqvHMuFTuNbNhzcbT\
    53PG/7boHXnzvbHG1TE9k5mh+Wa4LYQX2zHK/eEvGl7Ab9pUXG8HdTVt0rKM/FhGdxzDUfEaSWVL11bxN4Gem7tS9XvONA/KbwmqFKpxqkUFAR52\
    6U2ltwC20S8NlfI5UmPv4CG3/L6DBlTBwzT93UmWOymaoM+D8XV0xF/ArgfWccsVdFceo/S4mx73XkHPs+CfXuyj34Af8XYZ5wghYlx3yI2Jdezn\
    IHuuUOCKIRp/Dj1F9AuUAg3ijeVASRlomQIF6fN4oggS75ByGcmoUsSbBV7CyEmK0D1YxLEA9dBuDjc4UMRxgauYKGK6BWfY9z6Bixuv8xkCp+lv\
    NwIbxEpQhVBxWKVhUKWRCgkCcD9mfSYm/IMHOSodfibABw4pUeU6tu+LKs/jvY89jmDLGq1Haf3BAM4oa+UzWhH4F3pUjFDjgo758rVSMnqc2AnQ\
    Zw+zwZcgQqYTHh/Uc4pYpHCJZ3xalpHxURF0uS/io8oGsOY75XCufEheOl+iK/C76cV1OC5zGLqMI9GQz2FhKHhbNFjEqiSUb/UEugbZ8iH2l8zS\
    Ldlf8vgKE9JdxEcDuIB24v4T9BWkPIWgstZSuf4BtGygk//nEgpxLDyGkxvYD6VsY9SfwWfLqD8nUfcQ7Qp9evJjdombxL51fL5Ex5fwSHnPl+We\
    Q1L8QF+clPWVKk6HgtEg0fQNYjMeDQ70lqMEeBypi/IoJYWjrMYHKEpiwNtXhYKjkfWbnBuPhe8wC8eYre8SOTia6JXKe4I9pO0CuhLR4FU8ReR6\
    IrmMHYkEGXwvb8ODpXRXqechIilM4Gj6KAO9LIHu99XTXRZMPHENPwbla40ClarpGaqr0sZfNcinOyHhl+TzazxXdr4inbkUuYaje8j74CVKiKd0\
    mfnadFPT6KYYz2O9HOOqjHHRf8/6MfZ1KcrTuNUjj5RDL9sT8in4JJRnE2WBHi0LdGQoKOUolbiXb8xvxQCuo40R8RszWVboy5VK3w3lADaoD6pe\
    rYuKFg+1B7hv+3V11L/rXs66PGkXxy69qNR2lKr7BhHYfbegPb+lF42Mf6Ldf8bLeAWvsnRp5a94HX9HlCb2GP4Rav0PUEsDBBQAAAgIAAAAQQCu\
    9NHYKQYAAOkNAAAeAAAAZGV2L3JtcS9zdG9yZS9Hcm91cFBlZXJzLmNsYXNzrVf5V1RVHP9cZrnweC7gUmNaaqYzgI1Wkg5owQQ6xgAJQkJlj5kL\
    PBneG957KGj7Qvtui1a2R4uVnWoEO6fjb53TH1P/QEf73jfDMGyGFufMvMe93/XzXeePSxd+A3AHznEUMVyfFEfD1uBQ2HZMS4T3WuZwulUIy+bw\
    Miw/oh3VwinN6Au39BwRCYfDz7BxJk+reUxYTaZtR/tFYmCTy82gtMfiDS0H2w/H2xhYjGFJ1DRsRzOcDi01LDxA6QSDv8cyB4TFsLXJtPrCWlpL\
    9IuwZSYGhEMKsrfhevdB/I5lplLCqiHGWt3QnT0M24JXxRnqYPBGzaRQ4EGZiiUoZ/AEQx0lYFipohQqCdeNtlEjwbAp2DSNQJtj6UZfTSh7NOzo\
    qXCTbjtkjNIwkhBpRycHOQIMK6aZ8jcMJW16n6E5w5Zg2LkIwbVzSfbUKFiHmzhuZKi8CrdVrMcGhmV9wslf9ep9JCQYmhe+hDk4aBrhQmJSfTNu\
    4djEsGWRLCo2YwtFPq+2WRsk51cGQ3NdUxBCJUcFw6ppGKLS+oQLrIoqbCVZNhGnhGMaEqJZEcrm6NwIKQhjO8c2hsh8llti0HRIbDhtmY6ZMFPh\
    A7mTNmHpWko/rvWkhIrbcDvlhjASlD4Mq+fT3F3PsYNh+2LVDA0L25HpyHEnw+7FsfWYydEczgdEOqUnNDtm9JoKZfAuFRFQRno0e4C8nSfLYt31\
    BYfRlGbbNaG5niioxm4Ve3AXxYviV6ioXcLBUBYsBDqupWtKUYcoRz2FacaFinvQQEaRHIbNC0es8IhjL8P+/wTIppnohBBTsR/3UiWKwbQzmk2g\
    8uA86bIOcRXNaKHrAt/jmqH1yWa1a4GqyVVfIl934Vms5NV9U+3B1VdnWZpriIJWlCloRLuKg9LGMlIcc9vQlIxSdOIQx/0MS2carKIL3QzFuiMs\
    jVqyzM1Cp2K5c4rPgzjM8RC5NfdWxcPQqDkaYsSZXaP5mFBPjP8vMYklheHozqiCHlBp9YKaUWm+T8SSBYFxLWgy3R6hY4DjCMOOa4JfRUrqWVXY\
    BnOksaQCA2kOcwrevFoVQ7Bk4Q8NaymabKvmS+Au6QhFYlg2vOV5BXXJpCVsWxpOIR6RCkZnjNVsVcrQnlDxiNTj0ZJJGajHVDyOJxh4v2Y3uzGh\
    MdVFpdXmaIkBqiq3DDmeZijqppLjul3XL7TkLAOnhksXx3OL7n9u8BrSZqK/gQAajUp6BWN4QcWLeIlBJQfj2khLb68tsobtl0XziopX8Vp2zsTJ\
    bcK8Ta4IDBULVEx2gyikpSR9A29xvEmdYnEcKk5Km5ZlbWrtH50yq7G2PTI3VHsW1xRr29tp3IboW8G7OMXx3gJZt/D0iNJE1IykitN4nyoqYQnN\
    Efme794xpIKxpiuKzVFGh8nzwX0UYLnFNF2TJa4rH6o4g48oXwijeoozgy/YXR/qUPAJPuP4lGHNzP0uLhwtqTla1EyPqvgcX1CTsNxEO3F1u9dc\
    3K/RjRjNWTnTx1V8ha+pNJMiO5O3BBc33SiDY4ZBxkkCQUvbWYa1V9pqCaTcXrtsVgMjUYX9DdtoCnvo40MR1oCjmN5LaOEugoJyuV7Su5c+S7CU\
    bpbR22q6K6KnUnEeyysqf8GKHyH/qJDpzoPrXA5a1UmelHOD5GKHSINC//9U8TNWZLA2g43xqgkEJ3Brc0VlmefPreXV57HzIqozqK2axN1FuIjG\
    iDfg/R18AvvOZfmaIr5f0XroPA5E/J5qHvBm0DYJWpIjJeOoD5RM4gFGjD2R4kBxBsmAL4P+DAZPocRbzcexXp7a8vRoBsdOY3nA755M4ngROiX7\
    owynL19YxU+hOOAfh1+qdp17kr5Pwn8JOzlGOJ7iaLxMG6bCwdyD3BmHztFJ6UotEZexYSECjp4cydp/k7ECxQsQgNa3TrLtGTxLQE8DL8NUR4DT\
    rxZskej+xcrHXHTH4lUZPJ/F8uVJvM5w8gx83rOes3knKQP+lovzGImk5WyeiL7tKqiiMz89169lE3gn4gv4tmbwgRRdGfCVlU5M4OOAdwJfnstl\
    xzf0vYak+fAtvvMX0/ypxveUa430/AEl/wBQSwMEFAAACAgAAABBALByajFOBAAAJAkAAB8AAABkZXYvcm1xL3N0b3JlL0d1YXJkTG9hZGVyLmNs\
    YXNznVbZUhtHFD1tMCOLMRhsIMaJo1QS0GIYkzhxgrwkYHAWyTgsckzWZmhJg0bTYqbF8in+grz4xXkQqqQqH5CPSuX2aIRkjFzGetAdTd8+59yl\
    b+vf//76B8At7Bs4x3B1W+xZfnXXCpT0hfWwzv3tnOTbwjfQz7Ah/ZLFa9wuC8uXdkUoct3yZUX4lvK5F3BbOdKzduuiLqwHosjrrlrvLHA3L4KA\
    l8RiWdiVnBMo4QmfYeCO4znqHkNfMlVg6F+U2yKOPlwwcR4DDJcDoRZCmkXpKV+6rt51M5l7jZ6T/tlUQUNeNBHHYBzDGDFwiSFzBggTo7jMMFzq\
    UlN0SgSSTJ0qxZbVKqWj2zkbxxgmDIwzTL/hFhPv4CrDuBMseXzLFR1BecpTmLTNOBiumXgX7zGYjhco7rph9c6ephDrfRMJfECV8UVN+oph7mwo\
    m6mCgQ9JdLuhqOiessrcWhUuP4zhY4ZBej9blP4+yYxjGikDSYaRHb7HLZd7JWtBSldwz0QaGYa4TnvrDcNYMtfxW1O+45VC5TOwDMwyTLZ5I3xr\
    uWXJz8RNDDIYUZYu4BPcMvApw6UuxENqzaqJz/A55VfWKQFjLUJHWo+JTRGn4NVsDF8wJIhoJgxwPlE85kk4QUKEBaPo5nHHQJY6+RQQE3dBvW/U\
    9Cu3V3CUz68YJk4uLNQdl45nDAsMyS4dFJuvtIp9R5UpgC5h84k47uOBPlv39NOyiYf4hmrNazXhUcfMdPOvbO0IW2VTuR7MWQ3xnYnvkWOIKdla\
    ZLiSfHVL1sAjhqnO61VRdAnd2RMrNeFzPSOWDmxR0w8GHlP/dHxzjleh4JZ8X9I0WqUad+HUPeVUxfFehotrituVPK+t6woY2GjnPvRfL/tyXy/E\
    8UR3zI8M118efaui5jp2qCg8RzFsMqS7EqzKIuF3nBIl7aVrzsN4YviZDk2Xv809T6pE1HWnb9eVGcavJn7D79SP1PCtCVBvpYZhtseg8UVV6mpb\
    L/lTabawbcA+fbBThlQ9MCFQpMpJLxz0vQdGD45NPVeHUTbhYIca9Hg45gXV3A7y3KMM0LjO9tAejZBqy906bTMF4oIaospw+y0hTEjUGIa65WlV\
    U6SKjqOkzlfCFRrikPCdY7DQL8wkYQSgSTAgDlozcTr5JltThRj2GO6+2gut2Rq2AjWFEglZ7NUXmKOh3Af96acnuhXp26BfI2QZ2fPpI8RehA5M\
    33DR8gG5623L6cwRzEwDQw1ceYbBTKaJySauj37UxNQzpOjnjT8xN3q7gS//wGSenv/G/aejXx9h8UYDSw18SysvCGsCGcwiH9mVyP5AfGvEE0Pf\
    BE2q9XHSQJdRpOIJqThHdjrdREHTPCWw/ue5NstPxJI5Zul7Hko2MUQ0LbsS2TYNRf+IWIiEbqmIpBCFOpNu4JdrTXCypQYqTex2R1Q/EZHWNUp3\
    8kpk2xT0f2gjDAT/A1BLAwQUAAAICAAAAEEAuJVqT40EAADFCQAAHwAAAGRldi9ybXEvc3RvcmUvR3VhcmRTdGF0dXMuY2xhc3OdVm1XE0cUfiZB\
    NiaLxqhVoNWoWJOIXWzVamPfAEUxFBUKBdrSye4kLGx21t1ZTvkB/RH+Aj9Xz1Gw5/SjH3r6m2rvJCmB4uFFDmdnd+be59773JfJX/+8/hPANSgD\
    CYZeR6xaYeOJFSkZCmss5qEzpbiKIwNdDNllvsotj/t1a7K6LGzF0GNLv+bW45ArV/oMgxUZ1i0ecHtJWKG0V4QiuFA0pHJJbWSrdJkh7UYjshF4\
    QgkGNs/Qfdv1XfUVQ7JQnGHoGpGOSCOJHhOHkWZISb8iuSMchqHCQWzNF2cOg+GYiUPoTuE4w3EK9LEIPNduSjSDTeEkGVVhLFI4Rd7UuOsJJ02K\
    vSb60M9gBHHVc6MlhkuFSoePKRWSzfLOneKM1v7IxBmcZchEQnUC7irM6yB7iGJ7ZYIH07zqCQPntzHdwjEwwFDaf7wMJ6Q/IRR3uOJjXIm7zUgo\
    JPFrIEPVdN+VlgyEr4QnGkKFa4TtWvrNtSOLlEVI7qdQZDhDXC2GHbIW65qtRbsdSgaXccXAIMP5vTFNfAKLwazzuC6GY9dzRMhw5x1sFnf3cFRS\
    KsTYFphyClcZrl/Nu7U897x8wEMV5WUtr5ZEfov7+ab7eR6KvOtHikSFk8FnuG7gGoN1QKsmbuiAjlBuR0Vkh26gbWi8myZu4QsqGlmrSL8eMVwt\
    7BGUltsWUo7687aJL0FN0c1tWwSUvLME06QrVq5n1WLf1iZ1CURxg5Qy+AbDBr5luHIgayZGMEpdUtWfs65aGiFuqlSdDI8Ku1rcI6zJaiTCVV3f\
    mybLuh/vmjCQSuEeQ/87+vG/XknjHMZNPECFyFzlXiwmawwnqX92Vo2B76j6O74+DMmtULkiSmMCPfrxyMRjTLXasX28xnBzfw1d+f8ULKdxAd+b\
    mMEsVUEo6m5EZd5qR4bRrbx1fCGcA03KlMcbVYcPDDGUCwfhekLwKCZYkqZuzmABPxn4keHG+2GY+BmLVImhsGXo6Bk2rmdYdlhKFamQB9TjS9Ih\
    rqtwDNg0Ejp8uf6qXBFWpRmKnk41btNNs2ZCgPKZaXS2GP7emo62Zgv8HvcdT0QDFSlX4qC8a9a2KU6vBeL9Dlsmd9ct7jzV7TPlKlE+2g2uC3Zn\
    8RRnsljSd8SKiR8wR4LLWczRfLzv+1RFHo8iQddvwHBxX3QYoGl6ZndRyl9LGENkOEkTJoG0vhjpbVw3JK30g0BfuXSeoa9jtDJaD5Vewfwd+q+A\
    IzjaPh4m4QStvaUXyOZy/U+Ryp14hkO5D9Zxun8dH2oVhjw9TyExaeDcW/pMGLjQfJ6jf8K7uGku3zQGZJ4j+wZGchtCEixNLn6MS23pW2Rbyw+U\
    3uB8KVfYQCmB3NAGPk1gA58zvEYZ9PZ1ArPbYC6QQbqX2zB9bZgjfS9wJzfWt4775H0r2LS+/dtyA6SqOTv9BybmXmFyYrB0+SUezpKvgy8x3TSB\
    bFpnc9PBZBP5eOk57jyF0fUMXcnfNjCfRMefE0g8MLDwVm/QqnlZIHbwC22YJFMnEBceGvCbDjFIPEGE3n8BUEsDBBQAAAgIAAAAQQD9ZH1qvQIA\
    ALEFAAAmAAAAZGV2L3JtcS9zdG9yZS9HdWFyZGVkSGFTZXJ2aWNlJDEuY2xhc3OlVNtSE0EQPUNi1sBwlyhyESRqsgFDVBDlIhgoSEwCEqBKX+Ka\
    DMkWSTbsbvAP/AJf8APkGYog5YMf4EeJPQnCg1Xh4lbtzJne6XO6Z7r31+8fPwE8w7yCBoaBjNgJmoXtoGUbpgguljUzIzJLWlKYO3paeEMKnAzj\
    hpkNaiUtnRNB00hvCfvMI2wUCrodM7LeRdMol2rLVbFdFpbN4LJzuuUdJZ1YfaFJhsYdLe81NjctQY4syuCWBlEy0jmGJonNv7QTsesFRCquKb2o\
    2zMMH3wXhRSNRqLR6yr5NxicYSMj3GBo47gBl0QdHApuSnSLw11DHo5GNDXCgTscHN0UpI+0JUPLJ21LEHWZFAvCZAj66gS0UrbjwrK0rEjaml22\
    KAg3+nBPQT+Denk/jgEMUhQr62up5TcMw1fRbMQQHijwMvTXP1+Oh3jEcFNLp4lAFon34ivxv5f8fg4VAfLVrbhm2fJgHL7apxGOxwie04YY3l5I\
    66+T4LzY1Mr58yTJRjmG8FTBE4aRKzly6rsxuvCssOVpiTj56UWxIUxLN4rVJKLyxp5zTMgb6IkkUsl3iXBqdWElFgnPJVOJ5bXUQmJ5fXFJ1stL\
    jrvoYWgmtvRWXCutaR/zgqF1oZjOG5ZezMaFnTMyHDN4RR1WKp+35qTvf0qbR4pFYYbzmmUJS8FrhqFLsFH9/8tHxUaZ0z/J2dYm2wRo65BNUp3d\
    pzM1CO1ooJejmfa3EBqhvZzmQTVQQavqUSpoVz3uCjrV7qYKutQBj7PL9R239yEfJs/q1PUznFXJaOAAvd8QUg+J4BDtx7i/iyG5OoJvF90SHWP4\
    CKOEOr98heLcg9MxTauu3l0ogT24DjB+hBf7VYVJGlU4x2bZCYXmUMAU9DE5Ok4o+jNDgyJxH5mmZOJUt9OYJdRBFoba48AcwnD/AVBLAwQUAAAI\
    CAAAAEEAM74fAoQVAABKNAAAJAAAAGRldi9ybXEvc3RvcmUvR3VhcmRlZEhhU2VydmljZS5jbGFzc61aCXxU1bn/vpPlJpODhIBARCFAwMmEOLii\
    hKIhbIkJiUkEg1q9zNwkA5OZcZZAbLW21dq60NraWuhqN9pXbMWaCctrtWpfN7vv+74vr/tiq7z/d++dyWSZSUIfvx+5N+d+2/n285185oWTHyOi\
    S9RhgxTT0qA15I8P3uJPJKNxy78tZcaDVnC72W3Fh0IBy6BipsZovN9vxszAgOWPRwP7rGQWfsD0m6lkNLE/lAwM+Jvw2m2/bm/KEihlqh7PpMuK\
    hUMBMxmKRpjKrbAVSJp7whbg2sYDbsl8amQq3ROP7rPiTA1tU4njfPVvsh/N0UgyHg2HrTgQS2xaTP62/NvYbPWZqXCy3UokzH6rW9aEZSAa6Qv1\
    M11aANWB8eeiNttLIFA2aCXNoJk0mc6dsLV298s2Mymsyq1YNDCwNSRaqJkAujkVFx1syUAA3GODN4s8orW95pDpD5uRfn/c6hOd+beGrHBQtpAM\
    DVrxxGSiGRtYwR4bArBzU5E+KxKwgu2hSGgwNcjELVg1AwErlky4CCDFu0F3A2CSG5lu8s7KHLO0Qd1O7HXLAREAzpIwaBnT6rHddjm7DQ1ZHTEr\
    bjtUFpipuDkatDxURCs0LaGVTEXeup0GrWJalMfNPFRLK8qJyavJoLIymu+hemowaM2kQMnxYTtmNF1AfjhbnyieaaM3xyjNYTORaMxZ6E7GQ5H+\
    xrq8hhMZLtQ0nxbI28Wayskjb5dqqiDtoXV0hUGXIxZmpU5N6wl2PrvfSk52V6Z13roz8nMR7EWa5tBZHrqSmgy6CiKfASFNm6iZaYGIF4q0RLqH\
    I4Exr4PxWoTTFk2LaLFB2yaZZGKciDQtmlrpamfPNqtOMzmwZSzWFnjrJtvFQ1upXXxmBxC9U9htpwjSqWkeVRnUldc3MrHloR6C413LVD+LWNG0\
    i65jmgfJu6zBaBKcJadKCvTnsVTchfOPR2isoN10g0HX5xEgD5qmG+nFCBYI4DpTJ1Bgtmi80wxBjJV5xAhEBwejEb8AQZc30x6DkAGXTQOqKUCI\
    HA/YdezZi1i4cKJ5nOVGg/qYLi+4kYiVTA77d8jPLuuWlJUYE70KxW9AU4j2IkMEzHCYqcnbVrgKZiI1lQyFxX8DqXjciiT9zUC3y5NYOKxpkJB2\
    qrAB2+7NA1ZgXywaiiQRDwVjy07S/glIjVVwspimWwiqLoqnQLp5dsk2V3ddqUjEFfUaSopzp5ge9radqRobp9HIrHc7laxOoO3XdDYtNGiY6Zz8\
    RdSgl+T93hyNDXvoVrpN9n0709pZ6nFnFSm6Q9PL6RVMhnXACqSSSB7LvXn8YosNASVVofrcqekuehVKplNIEQjj0PpSkYBUET8YJlLQCSx0gF4t\
    kr6G6WZvgb6hVvbVOI0IBVk5Cr5X01yqRDhITWe6yDvrKm3Qa5nm25xCUX9LR7YKS/l9QNN9dL+H3kBvNOhBJJQ8VU/Tm+ghuDriB1XeOznwp8wF\
    h5gum2l/mk38duckaf4tmt5Kb4NRQ5FE0k4GjYV2X4gc1OChg/QOsdw7mRbnbqBnIB7d77q0Qe9COzb2rQU+1m+GmwISWDnty5zupBnY127Gepzm\
    GH2sGU8a9L6Mpm3sHE330Ps1fYD+C4lZUlDcjCRM295m2DWXHW5uTmO6Ok9OcsMgOUbAPx0x+OxR+pBBjzBt+38iqenD9Cga4wSqj4mEJA2dd7fo\
    uIce0/QRetypjU60diAg402d6FcvLLyraCrpH48CH0ozLRkfZshzsWjCDNsSVVExHRfvPMF05axqRTbiulMx9AR2cI/QKXGR/2Za78173ilIo0W0\
    8DF60qAn8rSAeTer6eP0FJr6uNUfSmCpq7N5ezS6j6lumlLgAtpOXkTPaHqPdNRnBQbghFZPtN0UamKilrrdBn0KBx4hJ3QSwT3+Lnlu3pR1Vsk6\
    n9FUTedIsntW0+eEWjnad9GAFZQi9aww+qKmT9D/IBgyjLrD5pA1IT24bVlLzlJbVPq03ULnq5q+5lLfLLsR6kzf0PRN+hZTBVxoe1Mz9Cpluq5g\
    mUb0Z0AbhcZ3NH1XOlYNGm1QgJ0PPPR9+qFBP4AGJrnUYCy53XQISN75EVN45tlmisN148QdFzpkOpb7iaYv0ZfhAYgrabCRZJJWt2TcKm+O02HF\
    PnyVd4f6I2YyJQfo2gkAGyZy39johOevNP2afuN0QpkGvt2MIMDhIVcUjs9Atuz6J6BC5b+j/zXo9zgGnREBTX+gP2Ln/RN33jhdOx2LR5PRQDTs\
    3xMNDvtzkSHUn+mvBv0Fx6czJKHpb5ljT+6y60y19A9N/6TnUKLsg1Mcx/L5Ey3V4tj235p+Sj9DWhzXYAiA06tPZz1wgzMz0/Pg5qgz4QjWFkWn\
    PF5pC9C6x5BVmh2pOvr6ErKMY1oroptLNRtcJhkiGolYdgJrQ8ZhqswRQ1bAtYg9mou4GDHFWvMcPguO5/Jvsj2zdeKGRNRKzfO4Co1VKNFt9tmH\
    udZJikEKWMcLNJ/NGGQtxlbGybs5FIds4WGDF0HU8YIZXD2u0mZrODq4VAxhNX7ruwasiJ2cmgL7xkyUk4x2isznaV7KGGLMCSWujbgGtYJTwu8W\
    dSzXvIKRvCozRnDSeUtQtFI3EUdUuUrzObzE4PMzG8p+BkoEztg3bJfePiveHR20JGW32u7D9Zq9XCfGa9B8AfvF9PFoKpYFzzQOFxfOWdumQGr0\
    8IV8scEXoUDPGhlySQKvHjSH91hbDsTMSNCZDuR44yT9uZtap/kSvlRUf4Xm9YxIMMzgkBkJWFMj2Vp/keaNwrE0jjlbHOSrHcXl8my2C1LQw03c\
    bPAmmGhic6p5M2/BEFCcTiZAYuW6SWOhKirhbZq3y6ytHKBNCcdWXbPuwqfqGYRWTu9Ry1drbuN2WH0vTl1yLp0QMdMScdTaoflKSTUrM43EFKqR\
    ILIikvNrvNOcQuyjbQGQDdPmro32Ka2Ue3DaYkxabpi2Tyss0jQntCLepbmTr8FpxvbK7gG0IPtylSAwuzVfR8+LR92g+UZJq+VuOhTHWc03ab5Z\
    8lJ5GJvYaYZTMoHkPZoDjAAvTdhE7eNqXiPJr62T0/0cMxhszmZepgu80/Y1WWjXxAOaLe6r4L0cNlg6xBkT0Dwo0VMSCEcTCLNKKYJD1th3STEx\
    zbcwXKN2wBz7YOtuh4SaO1rNppzmmYufjwhSUJKHDMbco+k/JqZ5Px9gOi8g54MJ4E2RoI0xPFu1767ghXyr5pfwS+3cI1qbMIHMnITtNHW75pfx\
    HcgwoUSm/0b5tSveKzS/Uj55UBsHUslgdD+cwIN67c5xpjnnNmMsF0LB6a+187Hzq4sq7sF382sMfnXBo3chGprvEb+fg3y3wzqQdCqoyH2f5vvl\
    y0J7XgtltoN0KGLtRCsAHRmMOUNN4cCuvRCDX35A8+ulrbK7PSnLMm/CeUhEf1DzG+WbjBpRrXekBhMePsgP4VjGb55i5jIpdbS2trS2/gfqQ3Qd\
    1nwn34XgMPeboWTObYLBGEcszRkPRGDYeCqGlJFz1md+h+Z3iqbKrEiwow+8Ssj55/Hwe/h9Br93XElC92KZQc1HuE5GCWHLimEaPL6xyp3jobkL\
    W/ZZdGtK2n/klKtmDp2boDdFo2HLjCBDG/xBDM0KjIHbQweawmEx0SNiiw8hCrzQtWiM+bD8OKb5Mf4IKilMtwuKcwLNiYr8Z/9svE1EQU4Y4VGD\
    0wWvUqZA1HzcPlPuN/dZqZgr9EnNpxjn+tK+lHNi8nlnrN4qMvhjmp/gJ2EeE7V2WBQ+rSNOWae2ui/Y3VP8jMFPZy7NphVD8ycYp+3yJJrZJkeI\
    bd6CLGa8QQnKT2n+NH/GiXunke2KSj/tn8nN0xhCYzk/y583+HN57jPyoGn+An8R2u1ua9q5Jd89cj6WEDqMcVz2GlSc8Suav8pfQ1sdGndXJfnE\
    aavR0pVYzjluHX9T87f42860IJsgmM4vuPcsIGz5Xf6+wd9DzzUDcM0/4B86J3BMEGNWUMaU16SsFLTdUJDjBHDw/TH/1OCfFGwAJiBp/pmkpvk2\
    9wO7cPS1OqOJkNOK6FBi7ILM0dNuD/+Kf2Pwr8edWdpxVaf5t/w7lLVBaVZLvC0tdS0ld7iJTiYSrdOfag3+E47EY1DbzcSA9Gf8R1pRwX/lvxv8\
    N1h3HBnN/5AaXIQuSmryc5r/xf+WQpuUa+YoCu3CcaHd4q43VvALCpF8Gqqf/FUrlhuu4ghKHvoqVaRVsehpXqZGoRg5pdBQpbhDPpPJ0Fg/4VEl\
    qkyrcuHgyXBokb5TVWil1RwchYak5+zok5NJ66TTpOxlrlaV0kcYA/BriA0dmPagunatPRCaNj9Jo6Jw/v45/2IMFzd718xgjjrbv9coC5uDe4Km\
    NAA9qlqrc9QSZ3xh3zXlAmOENNMLuXE8POo8tcxQSwueYvMga1UjJaMqgVQh08Iu1GMBak+MSY7j8SLv1DdhZUqGM9BXQ+aPSlDn1WrUSXW+Pb6d\
    Amuqq2tg0TNjHC8uV/WqwVBrxnUL3cNoJwe1ukBhClCEtgltaFvmeqcTlNCcoZ8YbDTUheMudBw2m1KhcNCKl6mLMWAVkaGDSHJ9jUetpXb8UJdp\
    tU5dLndiyBuRoOSkwn8eMY5uo5BYr1Wj3OyXwfftjx71InWloTbmXETlSKrVVXKdb8RkKRwZU8BlUn4KnvYmjUVxSFObtdqitmIHlj2PkMvA6U5l\
    grZdqxbVCq2EEs1j05/Jo9fdFapN7TAUTupLCsiGw67qyHNE2Dm2x3VMm7yFGtbO1FgsYdqbGKf7TANXrrrVtYbqQV8zc0pa7VS7oKbOa3tu6oC5\
    1sxGCskdvZq/jtGgul7daKgbMpk8VzBJZi+WjLx7Kqnh13hNJnD3FMM8fCAaTHiUqQKG2sO0Ygw+FBlCsfe32RqTwXkfLqei8WGtggr5omJwbInp\
    2VyFu5gO8e1whrCVqG3DZUkqNkUE5kPsGY5ZZ/bRYVkYt27yV7mq70ZBa5xbqm6uJLkVUSHNb+E75paoAXGqqdRZqfZV0kqBjWq1iG4HcgQLlWqF\
    rCW1Wq5WYC2BhUrVIWvQYB3twNqBStoBPnMNvr6Snq+Uee869XKtXiEVaq7TK3QODDsVEDLcARCXxt1aNalNcw31qkr6WSU9JGv3adWprsHavfZf\
    cPyHzl2pDiK9tqB4xu25nJUw1Osx6Z3m9t3+K7PYsKHeyLRqRi5hqIfGne+mAkW8OMBIDZNPkLQWrU8R/peQh6rkD9XQDFXJn4jZzwrS9nMOnWU/\
    cbVvP+dRlf2cTwvwrJS/qbB/X0SL8dwkl3F4rsT/JXQuKToPb8XgspRq8PY28CnC8wHfKC33naLa3lFaPULn+6qKquqOk2+E1vrqR+gi35oRusS3\
    Jk2XjdAGn+9x2pCmjSO0GShbe51ft49S2wh1YOWa3vo0dZ+gXqY03fQkWb6T1E+ExX31JylKNEqJERoC5IHeU3Rrb/0ovfQkvYzoJL1SPt49Qvcc\
    c3vB++j+HKEP2kJvhcgi9CofMF8H7h34v9aXptc/SW9O0+EjNKf9FB3sXTNKb3/imK3RRdDCw3h7N9AMUrjLfFguK3HbmUP9vTb1RirFO5EfRC9K\
    05HiNH3QeT12ikZks+djP6NEeNs8SifT9FEo7+mMwLjXzCH5SZvkKqwoPKt9xSP0aeDdk6bP4jGUps/7lozSF466yLjDw09BaQJ6MZ5rfEUOCmC/\
    gi1+/ZO04Fw8v/0waV+DkDpO3/PVn9swSj8+atOQLcKNavGKayPw/TkWFP3CJns+PokkS2Qb9c62fpmm36bpT2n6u+jzX5mN/IGezyK/YCMvwKpo\
    pkyQ03T6UQeS1YwhcRvk7m8ftCz7u8D3OJf0tj3lG+XyJoGu8dWMckVxmuceIqPmCHmweEma59c//Uj900+Ag0E+qgdmPTXYT2fHS6joeVpu8MLi\
    rcWnRd0G4aZqofxYDMa4O3EZN7saWOyzVZDmcw+BR5rBqrh+lGuPZUlWk+oGldOyL5va6uyT5UrFJVjteuMc37JRBlFek+a1rhLlksIFW+MadJGv\
    Hhu8zGZek+bLsUvsfcOxXNtBbJnDT7DdSuArm4Jru0t603zVrpO8lSjNrQ5LJVccLsvFABcraJ9rhlHekREMQ+4Mee5yoR3FALr+JHcjEHlnBvq6\
    SRZeiaDijDDYQC/+Xy9qTPOL02xmDI5RsyvMLqA6QSsGb38KeJ8+RBVwOe4/QuX1JziENuLpI1S65mkErdh5KS0HwnLwWp7VTiUV/5sWwrIlm2HZ\
    52SHHMkySbpMrgCTKGyb2JXlxiVgMaxoV4YHhL3tEM1z3OvlhzNmUGBxnk2shlbYz4w3FJ3Gr0W2B+zNuBYEgK/LzM+V4HKk51IxN7i/qskhfu+6\
    Yt8pPtjrq7EzJb/uLnx8Q81C8bc3jfKhY+7BFzV6LHXwW90dldr0elxSV0HKt28quqzkCPIxVL/ctzwbLueM29K9yx48TCXFR4uOLuCHj/O77yzh\
    s0sqg++yvf22w6efKRrLF2dRyQs0v7iYV3HZcygxTP/k92f94wO2JBtgEXHgtaf4brH22zObUaN8dIevIc0fBuFH0/w4Xk/4lp3kj4pffjzjCphp\
    uzpa7frlPIfCJx/jz77XkTQ3COYC50tZHK9dGonm+8rT/GW3AL1rMtY8YH09m2UWuJzKXJU84sbIO7MQ57gQZzkQ30jzd9L8owwcjrcunM/NV0sl\
    67vsj/MvN4oNlknkV5wHGxx18W6cIiMWuZIs4N8D+lEXErfiWT3/wYY8CT4GnqFT/MfeUf7zjgYJqxP8F/iu7c3ri213PsH/ZFpfeoQaqktPMC6h\
    nuS960uqS04ozCOWPfgWOruhuuRJVZJWxnHlcfABqXALf/j0F6qLEQYGfj7R8CgEWEI3UwBMA9RnPx19+gm5tI5K4fPFBv9VnN7gF4jqTqP9KM5Z\
    dUKhqLJMzVNVrsaq3LxYCu2o+bZm8P1stdD9Ps+tESWieVsdlR5pPbOmy5SQtFqcVucecyHQiLoQS+wKSzT3FL+n1zdfrRxVq9LKmwFEd+oC1rqA\
    ix9TvlNqbe98ddGougR0L02rK9Jqg4OhpBd1MRrdZL3azW7ZzKaad8hSQ1ptO0ye+oYT6mpF43L3KhBCA+sSWusSqm54THW9jyrB9DqJS6MY5abo\
    uNr9aBa3BKnkKialbsIvXVSm+qhI9au9Kmy/DaqYusV+i6uUGrLf9qtb1Uvst5eq29Tt9tvL1CvVnfbbXerV6jX22z3qfvVa9TrQXUHFfNBJN+oB\
    OqDeUFqmHlRvUm+maky6v6sOUfn/AVBLAwQUAAAICAAAAEEArTNWyJkJAABKFgAAIAAAAGRldi9ybXEvc3RvcmUvTWV0YWRhdGFDb3B5LmNsYXNz\
    rVgJfBRXGf+/ZHdnsxlojha6HGWhCJtN4nL0wAQrSaCwNAeyITVFxMnuJBmymQkzswGCVWutVavWWwterVa8qoDtJmmU4tGq9b7vCy+8rfUWG79v\
    Jtkk7G44Sn7Z3Tfvve973/H/jjePP/XwCQDXiKUSigQWJNXBqNm/N2rZhqlGW1RbSSq20mQMHJDgESjbowwq0ZSi90TbuvaoCVuCT2BJfqrNiq0u\
    Z1KBQHusZVPbjvbdLXEBEROY02Tolq3odoeSSqvFwMoyAV+XafSppkBts2H2RJUBJdGrRk0j0afaxN1djTY6P0Rvm0YqpZr1RLhe0zX7BoFV4Qui\
    rOoQ8DQZSTWAYpTLmIMKgeJwVUcJBC6XUQqZNnSbRr/AFeHmKeXjtqnpPQ59YNP+hDpga6SPhKBA5dSu7IqEhQKr80lmqv2GTayiA6ZhGwkjFd2u\
    7k2rlu1KJbBYxlVYQlKYqpIUmJ9HiljVzkYJSwXWnd8JXUbyQHRLw/a0bmv9akzvNgII4WoZy/EMsmVSTdDZAivDOxunHdaUUiyrvqr5bATUM/FK\
    GWFUCfg1q0WxbPYhmfEWCdWTBtGMaKwtaxA/asnAmh3SrJBu2CG7Vw31O4QBRBBlT8wLYDXWSlgjUH0BPpVxDa4VKO9RbXepLU1cG7YR5laHq2ZD\
    h5G2ozNJSLXr8SwJ6wiRF0Qoow71rhANqVS7MaAlSMJurUegOx+Mmi/AcdO4NejJFmVggPbEVVNTUtqQerNJE4TsAJ6N50igkNh2qXnL2IAGcisp\
    N21/u9KVItCsCE8gJG1rqWjC0BNp01R1O9qUHRJbx7BNMjZiEyHctVI83WUlTM2Bx2bTSA9MWqzz6Vosh/OUkTYjJmGLQNMlYCdjK9slSOrkbHGs\
    w+HcLKOFk8xck8JcM9Xt6kBKSygS2gokiAmMWSllUI3G+Tt+QE/0moZOHgmgFc/lYJnLo7iMdsyj3GqpthuFDcmkySsdMm7mUyWLaMnWPNcp4xae\
    q+S5dkoEZlOvmujbZmi67cfzBbw2e5ej8AUyduOFlAJnurxF0ZUeDvXrZw8sh080l5Ds38UgTQisvQhyNqcqoxuEkTkT5qRqo6mUJtfmwcw0XDIE\
    z3qs6vBDI6V72F2sdJ+MFCjvL8znz6zqG2dX3ZpGGC3EhexgMA4HBDY8XV5sFEKixTgoTVDtbevuJjhYZKK4rST6SFUHixIGBYq4buwn/82W3Bx6\
    Dl8rTRhx2WUP24dyCQdn9AWutUtwK14i4cUCS50lnfJ/olcxmRcJoicVM9nkPlsyXorbyPQ72m/cTal2QXMOxcROMtQQbme8v5yajmx5yrezqoOF\
    ewXXNKeQvFLGq/BqgSvJm3l1Eag/R3mYxRD1fNhrZLyWE8BcOsJddSxdirvxBgmvF1h27sQo4414E9XgPvVAXLWpgsxIpzRVX4q34G0S3koOnbEg\
    4+24hwswhb1CbZjAvBm0sYl5YnAY75TwDoGK3FUZ78K7qdnQ1f10+uXhPOXej3uphdvArnivjPfhfvKcRUmM9ofzNye5k2yTIzI+gA9Sn9DDiq4I\
    556U53Am/LCMj7CR/GQyk80k4aOTXcZkOC/fxGuleABHZRxjlXx0zE0qdbEfJ6tO8Y3ptuog+TgekpHBMJtwoit1epgYMxmV8TAz8RMTZ0nCJ8jR\
    U2yaDb0ngDGckPEITgqUpGhiislWxsenZXwGnxWQE0Z/vzYBEYZdoVQ1+0xsa1UH+/IxGZ/j1kvqVaxWchsf9QUZjzv5nsqSpVlkoS+RhfI4gkPj\
    KzK+iq+52b1FtSwCdJz7+Mn6Wyi7u81+wtkVzSUk3t/AtyR8s0B2Pwe5jG/jOwTybB+33eD+Ino+wkwR1Jfge/iBhO8XaCILkMn4IX5EuI43N3Rs\
    KnQdKXSkHz+hqmH3Umvrpo4QeSZkUqFXEmoyxIFSEtd6dMVOm6TRrnOWqvW5GyI3nNceRsgpzj6/mJEuaD/P/0rGr/Ebp07otqLpFsXHWfecyUik\
    Tv63dPk4+4zGtJZKcvQM4fcy/oA/EuQGGfVt3ecO6SwETyPqx18oqYR4/FcZT+JvFLDcVOlUy2vz9n8FRCHr/4M04ntFv2ZZGoflafxLxr/xH4pf\
    23B3n53bsrKcwVMS/idw7fle1tyZJgppKmoyxgXfHBN0WbPV7E3OWRNIhWOzt60TO5vSBK3+LXTf4ytq80VJQqoIUUR3R1EscPDCbsV58HhxMvDF\
    lDp94ZWFT0jufSi7J6VR/i4c0FnuMwnqS0WJKJVEoEBAFyCThSzm0F1d0wdJWe6gBW4PXzJFt168l86Iy2RRxnVHclqTpOoXlLn9pgseDglBbyKe\
    FFcILArHZgG+mE8lPdStaCnKMvs0uzfE9/gQHxGUxQKx0D2ike4wVOHD5BuqRTFdJ9/z1V61JHFVwTdA/C7HeVfCb3O8TnXFKoJ6MX28KMICSPDT\
    uIReJhUhgAp+d0JjiT50PaGVy2g0j9aK6DcQGUZZpPohVB4D/1HWcdbm09hDT1c6u+8l7kx/Z6S6vPiuYSxqqakIjWDZSYQyWHEIc8YQ6ayoGcYz\
    H4k8iMoMVrXWVmdwXQbr6zw8aszgxjovnXXTGFo7ec8wttX5gj5a2x70ZbCDv55XsTPocRnsykAZQbKiN+h1J/ZkoNNEpHoYe485gtr0TYqewTIJ\
    aRLZyhVcbCSx2RCPjmFf5zAOtNSMYagzUl1GbBYdx4uG8bIM7nBPuLO1JoO7RvE6gVG8WaDOewS3Bb2jOCRwEkN1HhY/6Kl4jzeD+1j2E9774DuC\
    XUwW9Izi/UW07+5RfGiSgf8Irgv6Jxg8UCfVVgd9njVBX/GaoDSKj/Hs8Qwe5IcRfhjL4JMZfIpJHhU4NP4Yn+6MDtZm8PkptfvhHcc6+CQICUMS\
    9tE/aXoYGMfVkKZPO4PDEr7Ia4tQkn/NoV0zTrbKw5OsSjflabaNOKBY5UAOWOia78sZfP04vnv/BBh+zGCYkpi2LiAw0hWRhlN8fupw/5nD71aC\
    r5d+26tH8fNJE3qOYD3b1vVBa03tKH5ZhENYyYeM4XRnZAS/G8afKv6cwRNkpCcq/k5fGfyTj2dCx3wnpwSZj6JxlMHr6HiK/l0d15EY9HYvB/mL\
    aUzvRFHOSlYvEiP4b/nKshEhjjrh4ue0nkOUnNBka4QiISM81TWL7xgVfi+pE/RkxNx7UDspfqUoJ+lraDIjKivFPBLe2UJPWSUy4sqjMxG/UaLy\
    KMQiema/eMViscTnp/b4lAj5Sv4PUEsDBBQAAAgIAAAAQQA6bR9CsgAAAPAAAAAlAAAAZGV2L3JtcS9zdG9yZS9NZXRhZGF0YUdhdGUkQ29weS5j\
    bGFzc3WOvQrCQBCEZzUmGn8QxMbGxkKra+wsRURQLAT7U8+QkFzi5Qj6ahY+gA8lbhpTubDMDjOw3/vzfAGYo+ehRhhfVCFMchO5TY0SO2XlRVq5\
    llZNlmn28OAQ+pEspIilDsT+FKmzJThXkyaE4XRbZQdrQh0sZkeCv7qfVWbDVOceWoRB1folhM5Ga2WWscxzxb0OYfQfh3+WQC5AqKMcYrQGXPYe\
    O4e1yevz7bMS2ui6zS9QSwMEFAAACAgAAABBAGPNoQgKBgAAPAwAACAAAABkZXYvcm1xL3N0b3JlL01ldGFkYXRhR2F0ZS5jbGFzc7VW6VNTVxT/\
    XUJ4ITwRw+KCSrQ4DQEbtNa2YqmKcSuIBaQFW/WS3MCTl/fiW1DaWu1ud1vtItp9sR/84oyA2pn+AZ3+OX7stD037yFBIHY608wkdznr75xzz8nv\
    f935DcAW/KKghGFVWowlrOzJhO2Ylkh0CYenucP3ckcoKGWoOsHHeELnxnCie+iESDkMod6+nZ3JY129DGw/w5IO07Adbjj9XHdFAHBbGcI9yT09\
    yd59xEU31edJqifZ1zPgndldhorDBw/1dPclO/qSuxkinbN2eh1LM4bbQqhiaHdGNDtqiZyupXg0xY3okIgKnfwQadpmyOeo5kRHuB11zJyWsqPc\
    SEfNTMYWjr0tylCaMnPjDOs6F8fZ2EEsbeShOC1SLpEZGjx3XEfTEynTSLmWJQwnkfQZiDmgm8MMawr4Mq6RcjTTSMh4uFkhucp7tWGDO64lGDYV\
    490+H387ySsUWF3spKCzAxQy7jgimyPo8qZcs6XjxErUQQq5zm2nR9iuTsSy7ZqhOe0Mx2MPRP4ArEUhNvUzOP+riQUjI82WdphpEUYAjSoasIFS\
    EmvqV/AwQ+WsRKdpDAfPwfuUg6FZxUqskruNKuqxKoQE8yibVKxFpdw9qmIZInL3mIpq1Mjd4ypqUUdRN42kV37Bs397HzJoGrs1m5AZeQr5FjvQ\
    1B/0rLqtYezALgU753jWxZ0RFR2g4g9kNYMhGDtwoImyXKbZ3TlBFyti86EPEs+g9GefitVY45uoPu9v2N0I/R5U0Y1DpNdySc3uYulpm2+iqeCq\
    xzUMPqSLtgr0oE8BPfk1RVOp4jAoN4r3lKjql8cWUifzt6TX4anRLp7rk1ck41c3Q+0CwJv6K3AELyp4gV7nA8pNxVEMUBIylplVcJycuF/dLlfT\
    08IKYYi0UYfQqJvM7x9RqSAaxjGkZYkNyF1GxTBGKEs8R0miVG+MFQ/hHINtUsUJFaPQqd84pkdkqInNFyFeBkOFiRyZy9B7tsluXWxwoeCEYcFR\
    YDOsnBucvS630hRpx7VVuPKZ1JhGYcT2cE0XaenXKQnt9H2IvKZfBFEILzE0Umc2TCcqm+2igQzhFYaSbVEFrxKOgjeqGaN8WCQty7QUnGOonqUl\
    T6dETvYDBa/TsCrwy3W6M10ia1rjvuCbcwT7RizzlCysMN7GeQXvzBllHgQV7+I9iq046XLdvq/uZoAPVuADfKTgQ4b6Im1Kxce4IMsiJR1eRBdV\
    fUjn2aE0b2yV2b2o4nlZqVW7TNOxHYvnKDMjZtoO43N8qeALhvWzWjRjzBwVic68ApnCDE9RjqncL2OCpkN29orhj0L7vqSnfB8lRhd2Y6dpjrq5\
    BRrAYoJ94znx34ieyeKyTfOpHVzXezVqUkvL8FkVNsiQfa3iEwwsVfBVlSxmdT/1XKuDRp8t7PxMyI0r+JFhw79Cr+BnhrXFWSmpHjNayT79e0EF\
    ViCIMjopdCpBiM7lBecwnSsKziqdl6Dy3nkpInLA0D4ix0t+peFC9OV5+gr60pDK7+v9lZp9fqURRavU04AonT2JdVif/08XQCmtsfg0HorXIDaJ\
    uLe0xCOPTKI13jyJzfGWSWyJb5zE1hv5mRHFE9hAtqWGGtJA4xAhEnuSpGc42rDd51hDtmUMlsXjNxFvqMFT/BaeLmBNYo/PeoFCEKLVqgtK3ktX\
    ofpqS6/Txd4JVNHSsu7SFSil11Aa2KqsnkBtrTKByrrgOlGD/UQKzjC35NW01OAZTtdr46WT2BuvC0pwNwlQ8x10AbfxbAkC1+UoxHP0q6KsunoH\
    +xO1jCUoUPTcfO8uUgolkKMkvbn5NgZLyK9fcWwgwqeRap6CmII2jew1tHfdwkmftpRoLVMYm6Gt74oH8oRxXyjyMv3MctzI22ggi2fyazvO+utr\
    vocVCAwpOHNEwRtriY26ve/gHhKVwol4gJDWX0bYj149xUdibp3CWxNYQrutLbfxPvlPmW29cQ874auqLK8qkQ/G1xmhEJTQWhZvnsanXspKcCkf\
    KIYrZO8qvsG3+M7nPUK335eF8AN+wjWs/AdQSwMEFAAACAgAAABBAIvdW8nwAAAAigEAACgAAABkZXYvcm1xL3N0b3JlL1Bvd2VyTG9zc0NoZWNr\
    JFBlZXJzLmNsYXNzjVCxTsNADH0ObdKGAgXExoQ6wHQLA1IREqoYkCJRKRvbkVrplXCBu2uBX2PgA/gohAsSGUBVvdh+z3623sfn2zuAU+wliAhH\
    E14o9/CkfKgdq3H9zC6rvR9NubgfjJmdT9Ai9Gd6oVWlbalu7mZcBEJsbP5qC8LgOGvYPDhjy+HJDzQPplKZ8WFISK9eCn4MprYi2SXsN0u/DKGb\
    m9LqMHdMOFtD+PzvyIUcS4y/nLKeEA7+E7kl9K6tZTeqtPcsD/UJh6u8ILS/3YgBwgaWEYkvbcSIkEjXEryDdIljU5getgRpGMK21Klkwg52484X\
    UEsDBBQAAAgIAAAAQQAs6tBytQoAABEWAAAiAAAAZGV2L3JtcS9zdG9yZS9Qb3dlckxvc3NDaGVjay5jbGFzc61YCXwcZRX/f8luZruZXktSmhba\
    7YVJ2nS5BGnKkaQpDWySmqQpScE62Z0kQ2ZntjOzaSMeKCgq3uLR4k9R0OKBpqU5SuVQvEC87xPvC2/FA5H4/2Y2V3NQ+jPt7sx83/vevPd///e+\
    9+2jz9z3AIALRbmCAoGz0np/wsnsS7ie7eiJnfZ+3UnarlvXq6f6FIQEllyv9WsJU7N6Es1d1+spT0GRwHrb6UloWS3VqyccO9Wne9Th6BnbMyjY\
    srNuh233CRQ31lyzd3dNQ9vexlYBcZVApKW+raXDf1xYZ1uup1leu2bm9DD8v+JRf1XL1fUte7c3JOsFYslJC1o9h/qrI1hCKZpd1WXbXpWRFoju\
    amqvb2nY3lC/LYIz+Jyz+nXH6DZ0ThZlNKdPdwRKAl2WYSe6DZP+al5vNeelmgYKhrO67rh0LzkfLut3SimuC6dM+i6wJlCb8wwz0Z2zUp5hW4mk\
    bfW05rJZ09Adyi6gq46np2s8Gme47RPGiU76YukHPF+3nI7YXRROmTpvt6ZMwzK8ywQKyyvaBUJ1dlpfgPU4R8EGgbMnX5yyrVTOcXTLS7QZGX0X\
    V6l4HsoFlMaGpl1t9YR8dXJe+ep8EBCO8g2bVFRhM23w7EbDNA3iEiq/quKqBRA4V4WCCJHbmrfOKp8N2pmhOxVgnxXNivYoCnGhivOwRsFFAosm\
    3yMFwzfm/ZCmblGxCpEItorg+TIVq7FI3l2hYllwV6viTCyXd9tUlGFFMbZjh4Iryb6ZXqloAJmsOLprm/0MUnn5TD8rZoNDviCpogSlxWjCTgXN\
    DMmzOKvihWghfXp0r8aVEz4T/CC0qViJSJR37Sp24xrGx9G19KRB099eMdPKKDpxrYI909I8mFNxHV5ELw23PpP1Bvy3dkr5F6vQ0MXQ6/tymklS\
    lE51P6gR1RWdEch80rpshxWjW2D5dIuShtXXnJXeRtGL6xUYAmdMF9nOL1dFH0z5sgOG6/Fl58/q2p7kXNppiYTKUnEWzpZQZVXswxpC5Woydgtb\
    mWl9jVq2TesydQVMv7XPTlGBAps+NZYnZ6uDXY7NapOo9S8scp5jm6ak7bzkZzAO4CUKCPXG56BVxQ14KYNAfjTqrqv16K1SOQW6DXLl4vKKWW0M\
    LEj5UomZC2nMy3GjglcIXHAay1W8Eq9iQGmUPyqD1MIau82QRbh8VibejNcoePUMFsilZMEteC0pSH0C1bOk255TzMAIXs+US2TpSMIdcBOE0tLN\
    hKNZaTuTkNvAXiOt4A3k6/RYXenYuawf+yhuxZtk6Xkzy+BzJEB7jEXprTKl3yawbhyHeSqdZOxt8mXnCyxO27V6N41pYebpLpFIzoJEct6dmY57\
    dso2Ey35kTo7k6Hzfkl9Nw4pOCjw/NNSoeJ2vIcFgzGSe5RfMBoUvFfgvFPV57slF0u371DxfnxAQO02rHTzxI54ztzFduqQgrsEzjx5uDZnmGnd\
    ieBDApfv1wxpwKZ4l57Scq4e93oNNx7ELp7RBuK9rBBx03a9eM7qNnNur56OZwKuu1viUdyJu2VoPnxSCRw3ql1KfFTFx3APC5iWzeoWS2LVKdmf\
    N7RaqviEikGZTdyHg0mJzlEV98o3F5p2j4Kh8X3EV9FAsvVoJiubp9cfSOn5MnsMd/skqun2dKdFd7NsvwjoTf8/Ep0294rh4j4VJ/BJImVYrQNW\
    ik3Y3Ej5GZPkjsCEfoAlyuvV46mJPGPg3Lhle3H2LOy44nLWsKpcas2HNx++h2RwPnVSTMZ3sDljUoyH8VkFnxlvOyaMUfE5fJ5xMoivxqohsGxa\
    ijfkx6nhEXxRwaPj7cW0WRWP4Uvcn2RLeHKxzNsm4fqKiq/ia/4GXdPr7/qzktDfsr+h4pv4FmX7Zafd3H1SFs3pMdH9Dm308cyw8EywP4LvCSyN\
    p209ANrx2ZSWfv1AxQ/9xoGLmuhCBD/mhiaDY1g5P9000+u1cz29E9r8ZOsKUm1LXMFPxjcB35QJBi/Az/ALBT9nvz1R2VO9muPqHu0lkTQnXRc8\
    c8P4JX7F/mNX2/a9LxBYkZyxIi/pt0C/UfFb/I6RY+2qHfB07u+ryudeUrGnVsHvZ7Q0zUzwyZbmjyr+hD/ThP0O+SBw5eyNS+3Jrcuklrl2sL+y\
    a0lplsTd1x2P4O9sSCRy/xhHjksamqfkfi/+peLfeIrlVLaINaaZ93P57K3inlqJy9OyvP2XtaV8T+08cLRL2TGV/TWrVIjMySwQBSKkiMLpfeUA\
    szGjirDgAbLQzpHdpclxa3eSb+wVaFymOiIi+eMd2WGRElERFaoiiqd4N0VeFQtlJVSycsi0GEZTy3SltfXnRmnGElUslQ10xNIsWx50gjPO4tor\
    aFwtN3zXc7Rso05Opt2oWCaWK+JMNoGTdhtWP2tGIukrpaDWraWYpwOqKBMraGhmckjgsamJlV8ZKN9BhrKhXZ/kyTiXne1oNMfCtoGsfnqTwSvn\
    X1sxc7ZOM81WEqt6cZEoXYIW7jdilSoWoYUDZy+RaKoNlsXWxtRcV7Io7HdGilgvsOGU3FfEOcyx+UW5FQTCOJcbXiE/YahYLg+eDOByHuYiHIvy\
    vgDFWIGFWDTxvJjPS6c8x/iPxy7ex+SZz7/yxOdfed7zryt9vQXyoOBfV+WfV/vyUT7FsYYa1/KpjPbIv4VHsa4EFcPYeC8SR/KnTnZrebEnKabw\
    ekvlCC6oLMHFQ7ikMlY9hEsrNw3h8sqqIdRUloWGUFe5Mbb4OOoLMISrOXIcjYK3rZXHcPUodm0JbxpGxyEs2VQWHsbeg1BChxEqvKiosiwci3Hk\
    EFaVFh1C6cZYytdSeD/0UfQcygsOIUMLbGmggMPvaxEewy4UKRAKtivoVOAqaOINcIUYwzooM6eEHBF1/IxRxawCBRxkriGH/jwE1QSAlQGJExAd\
    lcPYP4yX0brOUdwUe13+hh6ewK0dNPGN9+EtwAjePugjKfAOvDOv6C6GP8TrzYTiXUsLn7gDUaKTOYjQEV7rfMR4c8ltt2Nb5cYRvK+pysdsTRVH\
    L/UxWnYCd3bEPjiCw5z6yDA+PoojMgaXVk5oKEGxJoPkL+HqxSdwrEM+jWD4wcrQDCAXIbwUT4P9ZudTKC3l6AhG8xYv5EdaLAJiFMh+NpgSWzlR\
    xDFpes3G4zhegMbDKG3yDbw/MPBBGjgYq27adByf5s8Y4cPYURY+ji8IPITOLSG5UhLlywU4iM1yYVloFF/n2ti3A+8Gd08b/W4w2iSVfF/g0Nix\
    AKDNU+Fr1Y8iQQjLfEt+NA2qWPVg1SDd4K909PtxbCGNruM1QMJAETnw+NNYquDhMTofkIvseFjSSmFvgDFsnj7s/39EDjw+xvScdUk1QtOGJZL7\
    JjLxBqaYNGm7TJWAEJIXlx8GM+MofjqMX5NlT4ziD7sPY13Sd+svdEuKE+PY3+jexgBsunjE5+pabGDqBm6tRKiFNB9DwH7JcMl5/njz5GoWBf7s\
    kjfkIoZULibJOjsqR/FPvnwE/xnGM4O7iZw/t5RlZlxxEQQVP0kdbOTzOtbndSw/KoS09AyhSFODCAyLBT6RlkRlKc6vKPEZBkRGxeISEcvcE1BN\
    lPBbZS6uRKE4S6wWcbHGL3IFbB2FWFsUEevEBvE8lP0PUEsDBBQAAAgIAAAAQQB/d9gDoQgAABISAAAiAAAAZGV2L3JtcS9zdG9yZS9Qcm9tcHRI\
    YUNsaWVudC5jbGFzc7VXCXQT1xW9H8mMrIzBGNvBJAQ1aYgs2YiUBqidUhtjY7leCHJMoUs6lr6tweMZMTOygaZNup/uW2gLbdMlKW5PSRtokN3Q\
    JnRL2jTdt9Mt3bd0T5c0OZzS90aykEEmgbQ+x/p//vz/3n3v3ffenwf+c/c9AJ6JxxUsELg0JSdi9vjumONatoxtta3xjNutdRi6NF0FfoEWyx6N\
    aRktmZYx20qOSbe4O63FtKxrOZO6m0zH2mma8Kbd7fnzAsrWgd7eG/oSAiIuUNVhmY6rme6QZmSlj2DUCixMWuaIPipwTe/8mvJ7Yn3ScbRRmeC1\
    Dm+plQTIjJVMOwIbep8s1E4+0aUbsoP3kozAuHS1lOZq5JHeuS7pK7zZorm8s9LQHHe7rbtSoKF3lzahxQzNHI3ZcsSQSTfWpUsjxRIdyc+WTQCv\
    1U3d3Shwe7j3QpyZkPaEnpStF2peCcpeyxxtPZeBjUMCwc49SZlxdQqWgnqBpd553YrFB4pvFCwTuOy04H4rkWWdZHxxj4C/w0rJIC7BCgWXCrQ+\
    BetVXIaVAvWj0t0sR7Ss4ZaSQeDqcOM5/FPmSGsQPjxNRQ0uF5j+v0WmnOb/VSAbhwJ4ukBNkZKD+rikBBvPBLEKYQVXUYzmBnubzBh6UuPwbMlq\
    dkpFIyICFSMcOYGN4RIdHSTXKVWacG2d1c5L+0oINKlYjOoAlvBDTMUSVAdxNdYqeIZA83k5SqUydY1AHcX87MwXWH/OkM9fMhjYehWVCPLsWSou\
    gsqzVhVVWERFS+cqZRgCxlOkxXklXgDPodzzipkX7iDa0aFgk8DF8/hbxWZ0CvjIPwKrSkM3MLyLds2JVGEpgC1UnNLFCk9led2F0TFILnsu589S\
    Rtqnoh8DBMZhMFeVAVMG3lAlrkNCwTaB6hKa7XVcOa5iENeTPCtL8up6Z2vQVqKgS0SU2nirgu1znJPn56asbqSkHcAOgTh5u5nCb7otITetOyE7\
    z/9QUjNDwzLk1WiZoukImRvS3VBac0KuldGTTkgzUyFrZIQMclpCQQzh+WztCwhNuExSDPGOF6m4AS+mkq9lMtKkhGp+gqjMgdzKIoZVJEEnA8Qn\
    76VAbfjsI7R3BGkFoyX1ucQ3KnRGqmR4yTCDGMO4AqJ0w1wOekUg4Wpu1lFhwiJllllKzC6N4k1wfOHGIQW7iWenkWzLk1GfkAMZaXtFpaRBUEeu\
    L0kA3RyjQHTatmUryAosL5GTNV2qXCWNo4ogJcf6tMygNmxIBXtmrfT2D6Zta5Jf0EZKc5Mw9FEJlLYHcycT80YVL8XL6Nm0Jr3VniBuxisUvJw0\
    z5+GKl6JVwkssszNulMQzdb7wz1s/mvo1dycrrjpVP6Plb5exRs4dDWUkN1aHlJ7KmVTCeJm8yYVe7EviLfgbQreOkdUn+amVbwd7yCs4zo5oCLc\
    08OY9+NdCt45Nz28+Kt4N/ZxrXI66ca2l9UfVPEevJd8ok1quttXvNHUl6FrT95Nt6p4Pwf9oqRhOTKPmNc/qOJDLL5Sd6hyEpdTQdyOQwo+LLD2\
    Amquiil8hMjnOabbyjpyTMoMAYmbpHFCM7wYxSuQ/6tlDIdV3OEFg63psmxiiUkn2CefUHEnjvDVb3dWM5wzMnI2zXYG8EkBsKxjKnKYpqQatq0x\
    CsqZ9bJMZyumWTc+peJuhq8S/E7Ttfcm9H2S+fRpFZ/BPYRDdygDKGzLygjd2VNw9gkVn2V6VHM/m0uO/fi8ii/gixQJbuZxMyX3DIww7+KNcX59\
    v4ov4csUECc77BTKQn04Hi+LeD++ouJBfJXoMcE3bZa06kkVIu/w11nXN9ip5cUP4Vtc5r59RnWb14enq9t1+K6K73FeBkzNtPi6kg/54k1tlDbJ\
    NB2SHVnbllzHNL5jr32CFkzfGvk0pbrhHfEqsQ8/VvED/LASD+FnCn4qsPr8pKj4OX5BMAe3tfcnujqpQa05XxzcFX+l4tf4DcWBmgiXizOSsRCH\
    Hm6ED+F3Kn7vKU10Xz+4eWB7v4I/zNZJk8o7u8eUhhNLFD4tgngYf2IK7uPZX1T8FX8jMk5qYzKboavfbNsoe5i6598FVp4GEzcMOaoZHvhiKQ7i\
    EfyT296/ziB3sQa3cmH8t0DoLEntySSRu0SUD4exhhKBv/wWYjkq6Jd8Q08LECAddCOjeQ3fx7yRbmPeSPdJb1zijQHaTZcO+q315CxAHS5GA803\
    k0Tm04ZINJrD8qbmaYQiNb6aK2Zw5TFEedrsTVdH+H0Oa45hXaTpGB1o8B9DyxGPiwFci2cTLpZ4Iz35aeyouaRmIx2N5NDWT/Munh+H2BFpPoHu\
    aNM0enLoncKK/qPYehxDO2qeN42dzTm8MActBzmDXUc8QVcijExhrCuMdmF0SekEzenDnBr7ZAM9Ur8o2OmnpzoPk0FzFtUTuQstM3hJDjfV4rVt\
    U1hL6F7XH5nGGw+iwnd4Jb2bwZvbmu9DHSG55SAWRZpXTuPAAVT4D9Pe99H/Bw6cetB3mKTlVVfDfxJL6L9Kwf4Vj1OkFnBPKXjjfoIWoDFLkkn5\
    uhxuqzBera33T6E9UouP5vAxhtCyMNqwMIePH8SSmqOFmUJ7/L51Cquk9TrlIFSSUu+/5VbGyqZEotO4iyYbcpiZPRDy7Dt+4NRt/tMg26CcxFIC\
    eQWBbBMn6Rv1MYhTqIdfgaA1vx8LFNxMs1PsueKiL78oyCjqBgWj1hOFmJBRgnZvH8cu6otWt+TwuRzum8EDFMempsLz13L4JgX0To8nQb5hFITU\
    ehEh7szgO7X4/vgd3pPgElTYMUo7WE0nm/mj6FH85BAWk7XRSGUOv5xCjJZ+ewhhWlrNLDuBh/uacvjjAdTR8OftU6gicI/sIKr9494jJLSCkLfg\
    0YJPAvAt0xQ8WklqqGsWlF5OKllpVd7tgQiF/7EjRUf6ICjR/gtQSwMEFAAACAgAAABBALcWPxDNAwAAmAgAACEAAABkZXYvcm1xL3N0b3JlL1By\
    b3Bvc2FsQ2hlY2suY2xhc3OtVe9WG0UU/02hXUgXKZTWUsRGq3YTiEuxtSWLLSSijaYFkxalWHXZHcKWzc52M+GIX30LP/UR7DkSqj1H+8kPPoDv\
    4Et4vLOJmkDhYI7J2dk7M/f//d27v/35088AroBrOMYw5vItM6o+MmtSRNxcikQoaraf3+DOpoZehlMP7S3b9O2gYi6uPeSO1HCC4Q0RVUw7tJ0N\
    bkbC2eSSVES8KqRHjKWl/C0hNhn6uU8S9prPGUaLnaYW/r6yiM8RQUBb7jKMF2OLden55no9cKQnArNcD0Pf45HiLXuVwJb1iHTOHcY723ZZ5rK1\
    jSMpiqBi3aA/w1DVCwpBeTtwSpzEHLvGwAoMJ2a9wJM3GLLGgY4f6mkhtczwoDvho7ge6+/NC5cn0IMRHYM4w9BjpJb7wfCyDg19ihrV0Y+EosZ0\
    DOAlhkFX5Pg6eVPij+q8JhmKRpuFsoyoiFbx0BKHkZDCEb5Zap3kRbVqB66VWk7gAl7TkGS42pUKHa/jIoNW4VJFF8dU0PAmw+Wj6ovDaqaG4ZIO\
    AymqqMudWF9kdBvbEeXWhLttKkiVpS05FdBKYAIZDZMM17pUoeNtmFQ7ykr7MQHYSHWiJTZ2Wce0yuLIHv6FUDgbCWr/dzVcJZgcgE4d13CdalC1\
    t8s8oK48bewxUkjd15BluPAvcAq+zyu2H5ta+NrhocK0hlkysxddubrnuzzqAzXYmNzwasmwNXmSRIu6dEmHm00mYGFOQXue4cwLQKrQZiGv430s\
    UIXtMIy9zbSzNseWlSoe4ISlVHyo4xao7fukaF5S6oz9IsQ7gzmGAQrS2bxth3ebw41aan5d8qjEa6EIanTy7f/XUl13ooZFhumjSjc9V11zEp+g\
    rKFEtTlkSOm4i3vUnRWFws5ktVKu4VNKVQduFPRWdNzHKkNCBHeEnPe9LcrXxX0A2we4eLI80PEFvmyOhxw1Cc1AI7WaS8CGo2GN5vV/y1aZR57t\
    e980UW+A0HPJWM21BZP37VrNekF4mKLp0kPPcVqH1bylD+uwmrZ0dpLoY9BpTzOX6F56BnGKzpo3Q3QDJIlSNyPpXZxOT+zgbHpyB+fS4zs4/wTq\
    x/AKxmlV3ItkSXFnJxt4dajnj8eYnnyKt+6kf8DZTANpeqYaeOc7jD3DzMozWCvD7+3iJh3nGvhgFx/98iTW+DGt5PcMkUXcbim/R8qP03vuH+XX\
    M7/iSkbttN8fI61MZXuVrdFeMqaWKdqd+xFLDM+xTPT5Bj7rMHGTckHDt2VilKJl9B5IN/D58MRTfPUcE9/HYeIvUEsDBBQAAAgIAAAAQQBedtUO\
    LAIAAJ8DAAAlAAAAZGV2L3JtcS9zdG9yZS9SZXBsaWNhdGVkUmV0cmllcy5jbGFzc31S224SURRdp0BnioMUbK0XakVFh9Jx6rUPGBMvTUyEtg7E\
    xiY+nA7HYcrA4MyhwU/Rr6gvaHzwA/wmY9wDRNJWOsmZc1nnrL332uvXnx8/ATzEhoIZhpWGODSD9kczlH4gTEt0PdfmUjQsIQNXhAriDPMH/JCb\
    Hu845vb+gbClglkGww8ck3e53RRm4NstIf/RNH2/Ze70ZFWEIXfEK9oyzD5xO658yhDTi28Z4i/8hkgihnMaFKgMavRqi7cFw4JerExi1iiTjlNW\
    kSaEcj2VJMOS6Au7J8Vz8YHiTyIzvNcr/8vT9tttv2O2R9fM8fXNviwXK9PrmhBbIux5spzEBSwqWJiixtQoGi4iRSU7Qtb9rmsruMSQP4Oi6vaf\
    eZ6KKwyJwsvKm0ISOVxTsHysOyOlNKzgOkMylDyQ4a4rmwyL+mlBi3sqbjAoBWuzbr0jxlu4raBwjLHeDARvaLgDnSFl94JAdOTo8GSbRqfliGZV\
    QymqT6H6oo4qMBhyJ60mg087VCeJ4gcqTAaNUCMY9dRQcY8hXSMxGj1PjKWL9H6gkXsfMWRCIXe5K2sRXTV0tl+TqfS9yFupmuR2q8q7db7vCayD\
    TEcjQcaP0SC70W6OVhmaGc2J1W9IfkX0URpIjeH0GI5lzx+Nwfnhmwi0MIM4zRulAbLVtezlAa5+gbaWzdPiM/LfcXOA4paRvTsEMkZ2fbhQS/EB\
    7rOjId1j+s9h5jeWFOSWgb9QSwMEFAAACAgAAABBAIJidnyFAgAAEQUAACYAAABkZXYvcm1xL3N0b3JlL1JlcGxpY2F0ZWRTY2hlZHVsZS5jbGFz\
    c61U21ITQRA9k0DWJAtCAI0XBBExWZBFxRsLqKF8g6LKULGKt8nuEBbW3TiZoL/iF/iqVQLig+WzH6X2ZLlpFMoq9mEuPae7T5+e2e8/vnwFMI2S\
    gQTDsCe2bPnqtd1QkRT2C1EPfJcr4ZXddeE1A2Ggg2EmkjWb1znZbBm5m0KRR1VGm0LajX2gfeCxJBoNXhNlIbd8VzD08DfcVweR/ShkGFrc4Fvc\
    bio/sN0odJtSilDZCzwIeDUQDkO67NdCrpqSAkyfjJ6NjwMe1uxSFAWCh848hcjIw2IYcsdAZSX9sEaI1Kwf+mqeYbmweEKFpda0EIVKRkEgpHMK\
    +2KFwTvLiH+vUKfpWIg8kUESPSay6GWY+r+8xUoaDH0mOpHSYQZMXMBFUkaELkVmGCisFtul006XTKSRIagnDqDtwGIlQ9BBE9cwxNBdE2p5ba0h\
    1Ioui2GsUPxH5YfLJV53sriOGwZGGEZOR5sYxU2GTpdkkgzJguaQxC0Tl3EliyLGDVjE6UTFTUzgNsnr0p6hv3Bcg+XqhnCVY8Bm6G1rTAaTuGPi\
    Lu4xmNXYVuFBU7SorGZwHw8NPKBnceS6si4F90w8wmOGrn0usfHP5LHV0WEcE7O60rQfKiFls64M0F3uOwI/f+uKevziusqKu5skT0t5A89+IxB3\
    C1PUqyT9HBLI6QtBO6O1O4eS7jWt9WkWJtniky500zxMdn3Sb43v4rw1sY2cZXXson8b+Y/QH9Pi06jRo4RN0Jy3dnB1D8MM2m2szYMu4r7HKuF1\
    /IkWZMn6hNweCgzfMLmDqXeUjVLm3yPz8jOmdzBDgPwH8k1hkLjN0eqJZofET03VAGMGnoKGuRTwC1BLAwQUAAAICAAAAEEAcFR/vZYEAACSCgAA\
    JAAAAGRldi9ybXEvc3RvcmUvUmVwbGljYXRlZFRpbWVycy5jbGFzc7VWXVMbVRh+TgkshAWBQiWtlCiKSYCuYKuVIGpSLGD4KGC0Zfw4bA5hYbMb\
    9oOPX+BfcHrnlTde4IyJ4IU6OtMLf5LTcXzPLoVWIkpGk8mes+e873ue9+s5+e2PH34EcBP7Ci4xXC+IHc0pbWuuZztCWxJl09C5JworRkk4roII\
    Q8cm3+Gaya2itrC2KXRPQRPDbdsparzM9Q2hOba+JTyy4oiS7RkkaAnP29fm5XNJbPvC9RZJSLiu7TA00mH6FsN4rl4baULFd7nhPQFs2BZDfy5A\
    6nuGqem2pfuOIyxPy3LT5GumIKWWZaNocc93BMPN86UncqduZ2zbFNxKT5KJKIHVt8q2YXkMozU9CGPpyQhqQRyzJypkoNm2lsSuYRUYup86Y8m3\
    rGOUUeckDQxNE4ZleJMMXyXqD9c/BObCXtTCncwzVP83jLXT8Z8Bj2TtgoiiAc+r6EIvQ0MimW8Bw1UVCprl7AUVLYjK2XUVbWiXs7iK59BBdWVb\
    UyZ1hihEMYBXFLzMoF0Qm4pBvEr5FpZOWBimExf2Lhm6Zxm2ltn3RMZfXxdOOookhhSkGC7X2FYxjBHqSe44fJ8CkUiuZqLkmqbiNYwSnoII8dxK\
    rGaSF4Yko/S6ik60M7Qte1zfmuPlFRn3IGp3ZGWEUXtTxW28xdBZFF6Ou9TaPGChOTfIxqyUSauYwNsk456ViSRmk3kp9I6Kd6WhGBmaIyHhBKDu\
    +cIXC+vrpCqlMiqy0lTM/TupVkzhroL3GbrOVo2K6aBMHJ+Ip70cVvFxTTN8mchRkMNq1ze4ZQlTy4bjNLcKJoXItjyx56XP7xeyS1Rpm0TM4UrW\
    LpXIQDpZpx6Ry9SeLsqSMInd557URODbyU4rGrGgYgazrbiHZQVLDH3ntqeKFXxIOdDpnXgtkcz99dJIK/iIEnemi6PI476KB1hlUNfCtTw3fRFk\
    /YGCTxjG/q2zbpncErKXm/EZw0DBF/ESJYYXhRvnjohbthc/Zdf4vqwFDl3BGhV4XSFVUQBh7dEdQSZPIQSbDLnEzFOhWPYc0qw7exJrUcUGDAaF\
    qjsbNCaFaUbubKkwZSvLnYxdoAveeia9KxuOvSuTJQmhrGIbdBdHdh1epi4Imrs2ewzAk1zgB5RUSyRZxy3Y5ghZFccdIwtuT8UOVukg8oh+jfTt\
    ktxL/1a6JPPSWivNL0EyNPFvsE7sG6x1Bu9Nwdpleg8lu9FD4yDNGmm8mvoeV1JDFcRSwxVcS41U0JeKRSro/xbyE8eL6KVTpM4N0mE0xlLfoe8R\
    ulNyPMRLVSQOcaOCMalC/yHoSWB7SffWie7dAD8wRjpjjzAiVeW0ijeqGD99m6zivRSrBHL9R7jD8IzRUZpSBxKQD2ghQm+5wPwXtCndWSS12NDw\
    EeYbME/za0dYZPgZ+So+fojWjvauTw/x+UHq/njklxBJz0gV6w/RnqJxM3QjFvn1ayj0/GnkgE4aIvCzZHsWc8EYgulB5DEGFfDH6FPAphSUficQ\
    UXlBHPvcTaP0uTl1CPsQ7kEQURZkNJS4ciwRlbCPsMvwTSCDPwFQSwMEFAAACAgAAABBAKEzpQbSAAAAKwEAAB8AAABkZXYvcm1xL3N0b3JlL1Jl\
    cGxpY2F0aW9uLmNsYXNzjU9BTgJBEKxGcEHFePUHEA9z8bbGGE08EIyJ3rw1Y4uDszPrzCyP48ADeBRh2JBwpS+Vrq7qVG22qzWAe1wX6BBuv2Wp\
    QvWvYvJB1IfU1mhOxrsCXcLNgpesLLu5ep8tRCdC38Q3jkkC4Ww0/iIMLeu/eHBGQk9qr3/b64RQaO9+TKgId6PJeNr+a5KxKvO6CUFcUi++qq0k\
    nll5bVITpCQMPs3c8X4hPJ3ufJgeEz97b4Vd+VieAzkP9tPNrXrIRMbigH0MWrzAZdZdZVUHQ2AHUEsDBBQAAAgIAAAAQQCbLxamqw0AAFUkAAAk\
    AAAAZGV2L3JtcS9zdG9yZS9SZXBsaWNhdGlvbkd1YXJkLmNsYXNztVoHfBPnFf8/D04Wn7EsZ4kSxwEC8iAKgSwLCMZgcJDBWARiSCCHfLaFZZ24\
    OxmcnZBm71lI093QkbYkTcUqCd1tms606Ur33judCX3fnWzZ1rCdUH780Ke7973vjf8b3xPPv3b4WQAL6VEFRYTqLm0gYPTvCJiWbmiBDi0Ri0ZU\
    K6rHVyZVo0tBCcGzXR1QAzE13hNYu227FrEIUxZF41FrCaHYX7uBUNKsd2luFKNMoBRTCEo0blpqLEY4xx/SjZ6AmlAjvVrA0CN9msXHbTP0Ps0I\
    LLM/mvW4ZeixmGYEJTf3il0RLSFlMBVMI8zJnN+hdcdYgOiAtjahGbacw8RueOBVUEmon8SJAlU4iVDRo1ltmmmqPVpYWoJQ56/NKbljqJG0wak4\
    BacpOJVFndgOAR+mEwQf2qz390etkN5DmFvwxGHCoBszpKKnE2ZNgFzBGYR5+QmXa91qMjZKeTeqcabATMxyZFylhjVjIBoZ1yq9amBVU5o2KPFw\
    lsAczCW4pKYx1TQJVcwh41D7YVBBLSFYkK+atHRzZ9SK9AaaeBm2l8OHSYnrBRowj3DyGFeyr7ujbN4LCooesakC2RtZjwDmKziHsOB1bBc4FwsI\
    p0TNplisKdLXGg8PxiNhS7W0sGbZAbRJwXmEMzJGaWVg9qgxm2gY3i5cwOa3erUaB8k1vapZE0ny8f01RiZsa0zNsqLxHtONhbhIhmMjm8Q/wuRh\
    y+D3HGkuLOLgZmuF9IgacwKjlUOew7pijIfcWIylAk1YRiiz7Wv16l2EpTkYb85y70iHG04EBxwOQReWE07tVwe3aeFe3t430joutPBxveqwkwmr\
    BFpxCaG0O6rFWIAl/qzTcqia4/wWuZ+BFyKcVyBdRIYTxVBuNNvUOLvYcGENR0d3LGn2Dj9pZ0ebzKYrGdOGoODIrqAjK9naGVbrWpXRbx3WS49d\
    Stg6ubQZmlR8s+9lDtkocBk6ndzXMkKP8aJ8JG1QOmWzwOW4glDZrUZjTd2WZizX+nWJRsLl/olyChW2zigvOnWI3beV4BtTwvSkpa3WNK4PbmyB\
    Kg26jdA+SYOOJ8wGBQy/mtzlU+sKp1Hg5VrbLdCDXq6SEbsiNvknqGnSisYkACNJw9DiVqCZt6vbYjKzRrBd6tVHWDtJvQpzlsCIoF8gLpNWSUxX\
    u1xIEBoiajyuWzXyQY3MQQlD7zEYUjV6t/29S4upgzUxbUCLmbIQc101wemtkrHVYYMh3iPVk+gK5EGXkaYLjN7A5XUAuxTszFPY82wTGMRVnFtY\
    gHQItPMWFlk32tUoizErjxgRrpx6PCCJ2NLX4DoF13J6HodU4HrcwL0LH+eA81zCSf6cmL2JMDunG1bs0iJc24zhnHEzYcZYhFnG4LAiCm4hzC9o\
    FHaUpUf0GO/ckdRMS3Zq0qC3CdyOO5z8P8Yws/2tE7PMXQJ3j1aa6+S9hAsLShTnAjUYWCP/Tcs0fL4bu3G/BPYDhMv8odfLZmz0juhqbYQTHhJ4\
    GI9w6kskhzLjKl3v4/Zk0xvKE6NOGhFroahpscnegr0K9mQ5tV3fqRkh3TSbe7VIn8BjeCuhSO8mtE2yew4VYhyUgfk2gbfLwJRdUotqjglON96J\
    dyt411DTbwvfZBjqoCnwHryXO3/VlMoQzvJvzgZ3ls5TsQ/vV/A+wrTRbwQ+gA9yYxi1ZB+vM+xO8Y/c3Zp+zhw+hI8o+DDBm/1WYL8EYElc22WV\
    cfl8WuCjeIaltKL9msHurAnly9DrbQo7uaQEDuAgJytD62HRNGMYSYQuf+sbwOFEwtyG5G4cFjiCj7NFhoTIe3fKlydrN0hbPSvwnEzeCveHa9gs\
    0umfEPgkPuVkYwc0a7lIGk3trZw+8qTBNMa4mgZGb2EYfQafU/DZPNeKvBsFPo8vcMwNKdjR3iyDjlA7np4OoW2oanxR4AV8yUFw+6jwdYDp9edE\
    4VcEvoqvSQB3dTXJOjydPZuha5YRFHECd5MbL+KbCr7B5SNP5yjwEr7F3bspe/i5/uxIyBEbG6QrviPwXXyPpbQL46iOknBRYV/kb0a5qnyf601G\
    HcYgN0BWVONq/DLKXPgR37w4DMZe8F34CYePZSQ1SfczgZ/jF4Sppl0UJIdBTuc5mvzCTXZaY6nvrwR+jd84dca5ESWdezvh7PH6gFH0zO13+IOC\
    33N7OvFdAn/Enzj5DGFu6DK43B/KZazgpCQilPNVJdLXpibWy/aJLyvhaE9ctZJygHDn/62SLCp0Bec4CIwOi+AShsffCw4BcuxS8I+sG8syVrbH\
    0JPxro0GJ27ThX9xUmnXEx3aAM9k0gltq5cr7H8E/otXnflBk7lM12Oayj4PT7agZTTvTsbt+AykmYWTCTYRE3lRhOOCQMT3QpUfMmZX+ic6vMl5\
    REt6waB7hYq5IyGeg+3IGweF5St4QMFWxUU8S6tZb6hxU7XJ1Vhadrugp+3tRTG52NxURoj7CzA88aZXaCq3xvlKrGxWZQYiN1g0T9S0YSIHG3oi\
    ofH1aXFBNCSG6miA5yZpvTO1lbM0ecirUGWehnMiXARVEU//TpKlZAyKuXlo9NdunpiAYzcH3XQKnabQqYWnC/kZCPLJIl4WNdPGksq+SdAM4rGf\
    z8wWV85MkixziX8TFxomPkNQjWThi5pjaTuS8TiD18vD3ZmCZtFsrorR+ACLRNDHvZ1O9D6fa+rSyqc4YFylxrtiNoLmFBybjmTJUyjyC6qlOs7o\
    QxPFEF9JZe30Zc8VnVfsiwY6W6F5Oas5Q2HXoKAA8XzPE9d22t9b5fQ6Lued2/x5mG4uNHfKr26uCyHxVbE683iNHk5Geu0uY3j4Z08Nxhy4qG7J\
    pGZd0nrnCTqfLnCq8XItElMNravFmaTN80+O2Yt0kaBGCcdyhmNTRAI5ahdBV0zt39alzp4/+ek/d14eWiLoYlrKFwJZOrJjlrCocJtUOG/w9Y+W\
    CSqnaRlJOUxWn7jEuWkqtdAqhVZmz6YyPAW1yuh0RbmFk42JVHy1oBC18WSCFR8v6UuJC1rByjAIjMeMQ2StTFc8v1x5glhmjMuz7cdOWFIp2GiP\
    mS3nv5+ODr/13BpnHq/vNfSdsptz0wa6TKGNhNPyHSGoU/66UW738tz1xdcPJjSFNg/9ZpU1Z9P7EzHNktxbkrJL5JEvrSqjLXSlQlvzNLbpq3wy\
    M8KVmV6QSjzWPDm8omNDa/OKrWvWrt/atKGpNdS0LLSCB3ahibNi728i1kUjnjhURBwZOS8knT52kb/wPb+QfkFpxF5ZY6LydpPNaGI+4oTFnYdl\
    MgATjuW5qYhRXKF+wswMuVPEAiEbeEyodjNCdYPzu048xZzan3lEeGGkOOmdDnMnWZuzQ9wGJxPBgrefURul+1/fS+fIwntrs9/KwW2YO/FgxRTq\
    8+AGiSdLUFKmFo+6U41aI1JORSmZ8regkXzSDV3QQzs9WCBz49WCgrSI+V3lkVzm+CfkIQ9dx7+C0o2CbqLdPBHMzNUIvf5C08R+h2yoKV+xKz2h\
    aI3H7Xo5ERx3aCbPd4MVZXSDh3anFblNUDMtZ0VutRUJ+0987vDQnfKkewStow4+6W5+wFceW3S7RmumQg/yrGxCQFPo4VGNQC5S7tQcYpzDl6xi\
    yD9lfP/hX935u8LfKvmT+LO07gBcT9kELrgxlYkEr0v4ZbkkLKrhTVUAPV6XQsUhnEwI1afwpmOobmtIoSaF2V7/EyjnNROcvRflR7Cw03v+AVz4\
    nNfvDRYfxeIULt7I6+bhdbV3xUGsXONdbX82lnhneNvkotTr8a6ViylHsK6zruEAwo0Kn7bBpxzEpkbXEWzprPMpB3BlY9kRROS6kwXYeBgaeDYX\
    bXT73CnEhoTQpRAs1Y5G4ROHkCSkcPUx3NjIr3d3+oRn9iHcWsQP7zyGeyTb+xqn1cmjHmysqDuIRxs9pUcx0FnsE+HOEubzePgg3nEIT3DL792H\
    OT7vITxJOIaBxkpfpWeRT3kGT/nKD+FjJfBN81WmcEiSHCXsPf4Sbz/mK0vh0/bCwwu22PPFPjbpl4ux0TelTor+dZ8859s+hZfzGuwPX2m9z8Wf\
    R/By5wH8QB7l/aH3xyn8dCOT/lIe89uN0oGEP/O/O1D6KvwKZiioLjuOmzFVgcf5quDFEX/XKShWsEXhH3JwHJ2oGp9OwYCCGxXsVrBP4Sm1wnNE\
    /vnfLYfkjJu/8PFF+KsNL5XhJmF3qURN25Sj+Ftn8RG80un9Z91h/BtoSPvtNaD+ABWxfeXbKiqtrztMSo73pUfI3XmAhHTBfhuubtmcpdF8Ph8s\
    0Vxdl6KK4nNTdPIeuOqKUzSdH1TvgVK8DyUlTw5baQqKK93cO7rlL5JpHrUMdCny6VKEM4G2KjorRXNLGLSdxbwONxyk+v3pSOFfl5k4HSk039Gd\
    FtiMfCyMZFReV5+ihW0NJSm6sMHe6HHLpJk+76R0BLpYxMUHqenJNAVnozSFjN0iybDuEHGx3oNKZnhJitbszVKoFEWnLiXezRkmE8IUtvkEWZxS\
    /pw5L0WXVtGmJ1DFZ16+F+JpuuIgRfbBPa/ex2L27B9mqKBoegu7nrXaLv8jEM82dvAAwaAB2mWvBukautZeXU8305vt1S10O91hr+6ie+k+ul+6\
    icV4gB6iR+D7H1BLAwQUAAAICAAAAEEAeRiW+tEGAAAWEgAAIgAAAGRldi9ybXEvc3RvcmUvUmV0cnlQcm9jZXNzb3IuY2xhc3PNVwt3E8cV/saS\
    vba8xsaEFLchGOrEsmQqaJNSUJIWCwGiAoxlCHaT0vVqbC9e7YrdlUF9N+nr9P1I25Cm70f6oC3pKRiHc/oDevqTcpp+syvLJhjjKMk5sSXtzM6d\
    +/junXvv/Od/r/0bwGO4rqFN4KGyXMx4lUsZP3A9mZmQgVcf91xT+r7raYgL9F00Fo2MbThzmdMzF6UZaOgQ+JjrzWWMqmHOywzJF2RAHp6suIFF\
    QkcGQT1zSv1OyEs16QdreHYKDG24e2I8d9x1FwR6Jo9P5A8fuTA+kT9aOC/QX1zVpRR4pM2SKOc6fmA4wTnDrslO9AjoNGivR1Ms6e8V0CI2JQFR\
    iNF2mp04czZ/Nn+hVJjO881wn0A7ATAp81CxVcuoS7cnq7ZlGoHlOgIfKL4Z3OYiaTvlFWnWuCDwaGRXLbDsjOk6Zs3zpBNk8g2CkvQWLVNyT8cT\
    lmMFTwmcT7au5gZajZwTiOfcskwghp06BvCwQCw5ck7DoMDwulpOznvSKI+7rr2ibxf2YEjDBwV2rr/DqsiztEPHI3iU7inlc6dPKffsKm5In9WQ\
    FEiuS1O0nAVZHrOJBO0/U5M12jCMlLIhTaOSBWUEg2F0PdxMt1JxnYYpRw2TRtQLlaqdwCgyisU+gQeTd0fftGL6YYHHN4nM0BHLNw2P7wh5PYH9\
    2JnALjyuRHxU4OVkoXDiPhisv3yH4fegucO6e9BMSHXCZTlSmCFx3HDKtvQYGV3gqdfxPuxQo0M6tuEBNXpCx3Y8yHj25JzlB5LxvO8+0TnRGKjA\
    Dnl34xMY03BYIP0WNurI4YhA74rgZt4YuZ/8iDCrvHdUYP+GxFXPZWZw7UzjIKnjofQ9rqOAEwJbV8Q3T5hAOVl4G+dzU8lAHdXesjsmZ3mIGzwE\
    iusEaXGz5kVvcjwLdDoFJHAK4xpOC+xYSRkznrsgPdL6VWZd6es4gwnmYGvOoRp+3vNcz2d0JFsVOp3AJOiWszxULbHQ8bRKWj0Vw1s47cjLRp3e\
    5rwUGObCSaM6aczYMoTu8KyKmYYlAs+/c9C1jDj19MIT2HQok++0wJZqFB3N1y8mi5bbiCJz3nAcaWdy0bNxYlkVA3klaFmXFvextOavmLKqcoev\
    wRDYtopqc6UbJqSGssDAPYuRjlnMsS7LqmvOh0Cc6EY7LB2fwjOKwYIOG88QMpue9Rs7/QRTEve6qLIc1xzKtuzI5QeTrRqlDgKzjQ8iH/elQ72v\
    vtsOaDmGFEiLOp7Fp9VRuqKjjs+yyM7JMHOFQBYUfJ/X8QV8kStMMrOWV2HuTZ4YWT/5kHvVloHC8WgtqHky288+6ss6voLn2JUYpvKrwI33Kihr\
    rJqtOaYKr4xqG2sVlp8Evoqva/ga+7DNGa/jG/gmAz2Yl87hhunHkhvK2DSuGr4l8ORbM7NU91fSmHJxJ77DmkblBqNsPWjSA24wGJ6wQeIxuNKl\
    cjao2uT6oONeVtHyPR3fxw8EtptsFQK5yjXEUZWXwt1JsvVU0WkblZmyMcTu6tp7NHTWmDvGRk4aTlgYX8BPNfyExf+uZR0/U0lJn4mm4aVEw1UG\
    1+bs44WLnAI/8IzqSRnMu2WmtJfxSw2/ENizKs5yFuncTDFEkITGbNTY6fgVfs3UV1l9JfDftbWtsTNiHgn3h4rsh2rV7Dol8B4bJ+tV2dpiJHLj\
    vSN3r+YM2y5Zgcz2duDnDNG1JkUXU3qmD79VBeAPOn6IH5Hw92/q21d92IdX6KUCHeDlbMNnL6PhrwKPbAonDX8TeHhjUubFiJgV6o62H/uoYQxt\
    zNO8SmMHuqB07lY3U+h4P7agtznv43zrmnk//9l4c9yv2u7wyZacz05+B0jNeydHx9ADddfNppbwUOo2dk21t3f9E7tvY3hq63DfEkZuY3SqX48v\
    4UO3sX9qCR9ZwmM3cCCVvoGDqdEbyL6K6O9JPNVguhtxqgBsT6eW8fE2pPuGUql/4cAyjsURkQt8EsUmuQh10Edv4eRVaKM3UXo1pDnP3xhEN4dT\
    mG6Q9/AbV8srnFjnG0tb+BTK/ti1xhrLG1W5EG4R+ExI9RzHHXya1Cm7jBmBMY4OLoPtw0vojd5eZO1GT5oqVW7hkriuKNKjy6jFcKh9oP0mLl+F\
    nh4daF9Zze5exudiUK9ew5eAm3j+aXG9aQZhfh174l2vY6fGDJpQnUdD620hWIAW7//2LXxX7UFfQkVmg+BZgqAsfiCV3nsTP1YQvYKOSLNVoA6g\
    7Q2KiWt4kRLCzwtoi2ZvUMSdC7HmjEsvKfTJ5jcU9Dv8EX/Cn8OIacNfcA1/Z7zs5/XzH+j6P1BLAwQUAAAICAAAAEEAHm9FWY0HAACSEAAAHwAA\
    AGRldi9ybXEvc3RvcmUvUm91dGVLZWVwZXIuY2xhc3OtV/lbXFcZfk9m4MJwScOENAFNQ2tNhiWdpLVaAWMGiglkWMoQ0hIrXmYOcMOde+mdOzSp\
    Wpfauta1Lkmr0bpEH+NCUibQahuXx6Xue939sX+Ej/ieO8PAJIBJWp4H7j33fOt7vu/9Ds//9+lnAbwG/9awQaAuJWeibvq+aMZzXBkddLKePCTl\
    tHQ1BAU2HTNmjKhl2BPR/rFjMulpKBe42XEnosa0kZyUUddJTkmPBlyZdjyTgoMDnQcdZ0pgY2/s7tEjse6h0b5YX39CQPQIaAP98fhor1p1C1R3\
    OnbGM2xv2LCyMsDAbhUID3bddbgrMTQ61N3b1X94iNLcCbwoUD7mOlPSFdgdXy2E/G60w3/Qsuc6liXdNnrNSHfGTEqBhnhpxgeyhpuSqYNGIi9B\
    4fKkZUrbW8vLcqKFl05fnIq1ZmZQTpgZT7oyFcv0GuqNiY4IVLTTqG16+wQCkcZhgWCnk5KVeAW2a3ilwHYf6KxnWtGkYyezrkuT0SEzLQ9TS8cN\
    2MEsEl2d/X13Ersd8XXl28qQ/ykP0cOrdNyMV1Pdc/oM28nQeaSnsacSArt0aKhgyu2F4AYiV4Xs/wOzcTiEAJp1RLBN+dut4zpsUm9RHTUIh7AX\
    t2nq0Juvwq3O8r1doGZCevmtflatGxtgQe2NNK6XAMs7WqrSFsLr8HoNdzC4q1LU0Yq2fBClhcDc1ghircpReLxBx2bUClyXcjrkOMEclPdlZYbW\
    4pH4chcmPJd6beubn3Ydz0k61rIfJ5027JR/HDF0augQuP2aTOi4E10sJWatCtiv5m4NB4j8ldrz01LKIXTjkAaSwg3rl5GOOHrZQ2axpeh1RKHW\
    r2MLrg/x7S4dg9hG0jHuN0wvkU0mZSbjULQ64RnJqV5jesgYs6QPcGycRgZlZprkwy8PvXwAv4RzOYJ7NNxdQrmJE8w2rWMER5m9zd5VDe5n31OF\
    ezGq4S1rdM4apabjrTAEtvL4YjOGaSlI+oy0TLgzcVMVW5ilu0wt6ltbFZKQGlLEtnRHxzgm1LEQTcNTWF9fot1d+E4LJqY0HKP5y3d1WEiTkmx5\
    nP5rlyysmDltGpxSXPwzWuK4W0PIIKvBK5EZmnSlwXKdwf0CZRmLMy3Pe8OqWk7oeABvEwgtlVSM2ltWqYPGERX8O3Q8qCpQmzQyfYxTeXyXjnfj\
    PayvAvnmHV6aQf5rm1J4r46HVYVWmjYdutlpDtP3kcqXhbtJbhOGxYL1ZNfxpJz2TMeuwAcEbvMmzUyD6w8XosbPDVyTlFIUTbU2eJOyIc9U6nva\
    TymER/AhxbwfXiO1YQ0fYe+t8L8UmEwV3ROj4ntGscfHdXwCn2SeSWbmyWI/+5UsYEW612+CgmRnlr2ePkhwOEYar7FvKvApgaqklVX5qjpW8+Qz\
    Oj6Lk2z04njg5Bg3WanNa/BykuYcO7pSmCf2OD6n4QnOyCtU0fF5nCYuy26X47q0LApHoPD8oo4n8SWmYaSIuvcmU1qEcddqnLTKEVbgKzyh/NHn\
    AXgcZ3R8TUVSXYxE7RTaJfCiYo6zOr6Jb6n6t2cokDhhJ19WHuy51hNViHxHxyzO5YdMh5M6ofq28WiHhqcEDl2Z2TGqRQ8spd8r02PSPeA62ekl\
    1ld2Q8hhXsMFgdarC5ZjyTQs8wHFnjoW8DQvUCmZ9OfhrsjRjhUwdlpGJtO2CqeFcB7f1fE9PLuyZFZEKrA/cqUo+uleZoE+LuIHGr4v0P5S7Oj4\
    IX5E9i9GGUulXN4ia0rYnhOWRP1jgRvX6Zde83jMskL4KZ7X8LOlieLjEndsttDP8Qse/Iz6b6B/XGAzCTteKsNp8iv8RsOvWeAl3nX8Fr/jcGSY\
    Ajsjl0O+6insxR90/LG0XVR+Idj4s44X8BceLjnOsDKX0OiS1RENfxO4Y12E5RKFFmuoSKoa/iFQv2x2MGt7nPIr9v9FHJb3ixvYw0EW4G8Z7/D1\
    6h7P9q5HJdSAq+L7BuhcV69Yb0RY3b/5Hla3b//JWyefHeoepf5hoJWt2EaNOq7qEPBJo/oc6mvRkMNN57FztjB3I2gsiO2kaSVY33QBTU3Nc2hp\
    apnDLU3NOezJ4bVzaM/rCOzDGws6PdQJ8rmnJYf9+7ZvmjiN0PZNk6cRnG16CrfkcPAkqpqCc+g7g4380ncSGs0PzPp2EvxbgcB/EBY1Kr0hHC7Y\
    reavsivyLm9St8LC1l+5oVjwwXkM76fJ9gW8WbB9x0gAwTNorwsuYFKwZ2z6rKzF9DzcvOcbCyGdwlbq7pDnsPOxJxje7gs4fmrxBaX4doFTixfP\
    IHRkHu/M4aFiEtXP4JF7wu+/gA8+1xRgOrOMJsgr3b14tJBIB7RFgh7UIII8RhNYZBr+UoPtfyhb5L9wJQI6NvhLoeHR8s0Ek/cZ/v2on76gbZXx\
    k8y3nM+pmsDDYh4f620JP8bACPmncziVwxdawl8urr/KtUKluaUWX1/AN8pIj9/u2x0+P4+5izjfGqwL5vBMDs9VzuMnC/jlBoVUa1le//d1ZTn8\
    6eyRwFkGEcEEJgl3/vn3QppbIBa5DGgqZqYVU89/Av8DUEsDBBQAAAgIAAAAQQB72K50J3wBAJU2BAAZAAAAZGV2L3JtcS9hZ2VudC9jbGFzc2Vz\
    Lmphcty9B1yV1/0H/DuXC8/l8qhwGYqg4sYLuKMJjoiIijIMoAZNYhCuSkQwDEfS7D3apI0Z2Ow2JW1Na4xcQDM7THfTvUfaf9t075m0vr/vOee5\
    87kDk77v+2ni5VnnOc/Z5ze/v00bU5w5RC7i/yrob6t+3PhoGhF+k/hOm+/AvO59V85r2e3r7J1Xtb+rdc/a9g7f3NaOlp6ez/3n1IucZjHtM8gh\
    aHyMxAY5BWVe0XKgZV5HS+fuefU7r/C19gpy11Q0Nu2oqmtqaBaUXyMT9PW2d8zr9u32HZq3qaW319fduUxQOn+sV2YnSGwQ5NzFuQrKUa90tnfN\
    ww28sIdTp+1sad3bt1+Qa3lrR3tne+9KQSnFc7bwe5VdbT4XZQoqKr6w/LJ3uecUX9J29YLSBedfM6cseHpJj3eGmzyUY1A21ypGuUzKpTxBRmvX\
    vv2yOGXFNcE6NvZ2t3fuXjYnZq3SSdAEk1IpjUu8XBdzfLFdleZscVMKFZqUT2NcNFlQts9q2so9vta9+7vaO3szqIimGTRVkCc6C5Om0wwua7ev\
    p6vjAJe1OHZZw7+NYs4yKZ3cLirmLtvp293e2cnJe/DEa1IGuQWltqIcspm3caKqQ62+/b3tXZ09Bs3j4sp8Odvq+sATN7+9wKSFtIi7pdvX0sat\
    YV/57asNOi9s/KjyptNSusCg8wVNDbzWuqelu8fXyylaOttautsq1XWPSeXEIyN1c9PaHfzCxJqoN3TKZW4ezSvQ0twbU4q3r46dEr3ioVUmT5rV\
    3LT7Wnq5EboFLQptWiRu9F3Z5+ts9dkMhlr1En91Da01qMpmtOkkJq2jUjnyO9uQutqkDbSRq7S7uwtjPbe4ek50l7qpluoNqhM0Nvispqtzt0mb\
    6CKeWPtRF9xADjZDYgN6udEkg1xomc0mbaGtPGC5Si0dPREvqXm9bM42NzXTdoN4KGSFLwmbutpMuoQulUNxf0dLKw/FfNtu374a7buDWgy63Op8\
    2SoV3d0th3tQjp2cC/cQp+QPjeEub91b27K/qWUnVhzO2LF9tZt2U7tBe6wxGPgG5g5ncgWGn4nhV9HRsfpwr48HbEfogJKJ67oa+9R0Cwxfms/t\
    ksJrn5MmYg5j8UQj8V8PJos8Zsijk++aNIbTj+WrXD7iv3TPuGHKeo7GP0vqv3zOSCWZwxk7+DjJO0QF3hLPpBGa4qBBmsnns/X5HOu1EirlxGXy\
    O4Lmygw+wSVK5eMR70maOUzza/g4h4+1J2j8aVrcXHKClgzRcj9dWKfvlAbulDvL/FR5lFJTjnnLnH5aP0w1g9SQz6eV/bQo34l78oGfmvppWr4z\
    VSUq08cjD9MYfLd0mC52Hivhw2VHKQMlKOE7Kce4XIJa+W8hpZyllZRqkDCoTf5bw/+I3qTKcdxyvDRE1czLZ2g/t3eYdh3fmvK867i8dnJ99+p8\
    00hUGXxFm8I2tg3fm3twPF/iZ7OxHeC/NV1d+8M3NpFtu7FZie03NgNL+oTwV/a0zKtolSsir88NVTX1FWt2VNc1VTVsqajZUdvItarmMVzJz3nl\
    6t3S0tHn49E1OxNTDV/j12aErB6tXZ2tfd3dyHl1R1frXp6rF/X5+nzYKxvbd3e29PZ18wwoT+KV5SETuKGvsxPTZ9lKzsg42NW919fNX55ln03V\
    IV9rX28Xr2/dB9pb5bd7u1s6e/Z3dfPmPq0mvAW6ffu6evmj85qsNPxCyv4uXviza6JWiWVyRW3d097J1ZhSE9WYPNt7fbUqAac19/haOnr3NPjU\
    tyfZF3htH5qFkxfFe77ci9oHtuTzixNXxKb8AXIDW/dkkyf3FEWFyC262Pb7Ne2de31tYb3j5l19MtbgGdhpTQ8PSt6NZ2MrTu/0HWzao7bOWcVz\
    7KukEqxtaeV+OszbgZdKDSoRNDluj/LKWEZzuWP4E5XcyL42lc+mri5eHWuKk/nWnOQGDeo236RxlImzhSZlkQdni03Kphxuss6ug7LheCc6n8oN\
    uoC71/7z7ft8m7nPTFpGywVl1FXU1TdWVdbXrWnEEIr7DrfMSlpl0IXhdMbhnl7fPmzwS5iY7Gzp7EJ6N5ej0uSFindrV29XbXtHRztPEmfxhjkg\
    Tfd39fQGCbnwaTVnSwZV00aDOOG0xFPTpBqq5cq3tLXF2mn5aXdfp6AlxQnmiH1xImi1BmtgyHTVnUyodvft7/W1BRKha5ok5QsCbotJ59GSVLUT\
    zc5ED20zaTua36ytrqmp1u2PWl9q0mW0QzZQBw+ixcUbEnTJnOj6GtRikbdhNcmgy6nVpDqaIjf+SXGbQheXmIxqo3bQAEy4pnV1NrWDgkU3bvFw\
    3fYhP27ZeZEtG1j9w0oYaNQM2k/dBl3JUzaZCWBSD63jxc4nb/siCRkuUI+vk7t/aXF1NHkWa2VqAMXZ07usGlVx0CFU5bCgtthVqd5wDtnb1p9H\
    ZEdXLHKSSbpr6DqDrrWnDK+iq7kBmEnpbenuXd3dxdsPXrjRpJvwZGy3+nCDSiApN6y/6+Xiz7Rw8bZtc7ZgiN5m0niakEF30F0G3SmoIM56b9Ld\
    9G4eAe09a7qw24CH8fCifQ9a7V7mUmK3Gn8u1hB4n0n30RHOtqdv57723gi2IDgFE+xUY5jeb+/Zs6nb19jbtR+N8aBJ92MvcXW07NvZ1jJjgYep\
    n6MmvZ8e5q+1tGKi2uxaUaNWfnJXX6ekSuaB8ujbJzmRa+hRkx6jx3kJ7fZ1dLW0rVMcRlFx3BexmFhlWowCnNuQ4v3xg7xcx0zGG25njy+dPkRP\
    GzQgaHaClDPq+3qZQ+de/jB9BLtC/Y6GqsZN9XWNvHzPqUnybW6WD9Axk56hjzFf0bVLboLJvpvwK8usJclpnaRk0EnyGzTIzZ6I+jBpiIZ5nWht\
    wbq6pfhclomEJfQwgX0KE+K0oIY4y8j2hDnZzhhsJi+YtJbWeZh+P2XQyzYMv0Gf4P0pfl0M+hRvrYlLYdAZiyeUX2DapeugWnCtQbwEU+GzJt1M\
    twRvLuS1xGarlVNkGVZbg76IZvqSoHWxmylmBvYLqvXx80DoJdPEW7C1fdWkr9HXeYfv6rSe4H2elYnfD35zEbL6lknfps/zAtzVKQvKUo3O3T7e\
    lTJXd3X19jDVv7/W17unq63HTd+jHxj0fYu+kVVp7zzAS/m8GpkjJ2zZpWhEk35IP+I5uS94S9AXQgewflNlvp5lOsy1z+AmZPHeMptxHuPFpsP7\
    fef2UH0y/rtzop9W8lRsbO/1LRuXRt+NELZFLv3W8GPSeVkmve6m/6OfG/SzKCom0E2VHe18bdIv6HVe8Nta+H4nf+en/HImTcFM+o1JD9GUcQb9\
    mm/oe3806Ql6ku/9IXjvbya9Srfwvb9mYkexpTC3ZNI/kfYtkz5Hn+e0b2bS59X7Qpj0ZXptnMHjQOYZPMPTdJO+gTeES+ZuVnd2+rorwV37mFw2\
    9OpoiHGCZibV44bICqNP7ZJyi6jEWkDDRAFPyYlSNMMsEy+tDnJL0YzJ12Pk9Vi+Zv5DimyY+5BH5j3kMyZ05ZGpiUD6fE5NnGcB3ynks4X8HYiC\
    ZrG8ZpL3NBU1D9G0QZruPUUziYZpziDN85YM0gJv6SAtUoIbFwhn/X6efJuFGido6TCt8NPqZ/Q2wOuhTjOBvwuZkMmClOklI7TeQVstEVAd1fOz\
    TVpQcpFMfzfXG4KPffhw4zBtXj01h7a2LE3F+1P52neCmkfoEie9TJeXG/nGGRqTb4xApjZw9of8PId2tazmxHjXT3tK5aOpealH3n/2pWBW87iO\
    HUQj1OXg9z4kZTu9/HcMOf5NmU7nWzSD5Xd8s48O6JqUcrkMPhZxxrnOW6x8CvJSc52lZafooM5O1U6AJtRv5uo2SOcXFpX46V1WkusDSSbpJFlW\
    En28wUrKi7lOeiG3ENp9Die59QyNw2GEbhfUTxO8qkiFp+g9KM17IXG79dlA7ZzkyM7hc6bDdGY5Wi7lwvf89ID8XKYD01CnmMjlQoqxSMGt1k/k\
    p0esdDw1dboj3DgZfLzM+QJ9oDnlBD01TB9tLDfQXL6lrjxXDn28ndsth55tP/J+Ks03UjjHBfmp+Wl5rttH6DknNQ5Qbrnb6y3IN05x6fk7z+e7\
    X9LXL8rrZ/lr45jlXRmoUyE5II0zWBonnCyQe8mgVwz6JGRzn87iEr4aaLg8PdzdqElBoZ8+Y9WCF4jAcE3Rw9Vbcoq+oL+pUvGSoVMV8F6PnMbp\
    cVZQmrLQT1+xEn4jkF1ozzdyd35TdaeDvsN/G3hA/Zjz+Qm9Qb+UZ7+i39Lv5Nnv6U/0Z3n2F/o7/UOe/Yv+Tf+RZ2eFQ6TgjGucKtLkmSHcIoMX\
    NiwCDqYyPyDGrMoXY0Wm8FB+uESx41/PrnmelwL8oiWKG3idqsBZhKrsz3YSxUDiWKoyV0MVa8liSwqN10JEViHKLkifxkj1DS+5+3kPaWnvjMWb\
    RQgDPAmFAW4e93kG5UZXp6erk4VZkLCPl19uR2k7Oty8dhbwcmxD3Jnc0ZM45QFUqH4XKBWb3Si62C7sLaIUOU81aRpN5xW/Z38HOK7ZdrXcbqck\
    mUmzDZplq2Yopjlgq3pq2iHWmVm8PWap5GtItkxK2KL5WxeVgafad2WZvFVeBHHcPHTOOJxJbRg3lru1w8dKI0gsoHJZIrVfiYiBpdCDpe3q6t4E\
    gerU4pgUvXqBm62cG2p/d9ehwxm0nFYatMLSEQXqYfIauYqHHvOlvTxsYmp7DOi/8iOqi5wVXx7UbdmI1tbRei73bl+vr/MAt1mYGJNlINw3LLlH\
    E220IaiTk8RG5AjiuIJqQaRzY2e0HGxp761l9TJEDSm0yeQNlMVgLi6SpFWYSygOHXby5jIQCSwG20xbLAFclJQgpAVi8TyL6WKTNWXbAmTcKEhF\
    N6vRLjOgScuMfGay2gw6WSkkkSKzvCh+o8HX0XLYRa1qQM7lgXOQ1aUuSM8MfYEpJaflHnT8Nlvt4hq6wmRVC/OdGawS5Srv93X3Hpbih3jUebjC\
    OfQWJG+daNguQRcX2/Vm/HEdORVtW15K58ZHfnt1X3tHm6/bRdznC1pbOju7eotkE5YW9XQV9e5p7yniAhQdZHlvEZ7t9IF+LUKLH8Zc3k/z8OeA\
    ySTMIawZ+/dLyV1ZUguZ/voyZHGVyQTNu6R0WT0UlFNs2/5eutak62icEroZdIO9st2gm3hBlQ96WMzY3d57eN46H5PjLR2N+jokLbO7E8NarZdF\
    soHn0arW28M46ZCEGbv7eBwpOZ6NiDqJ7tyG2SrobpPeDTGei6fauj45UO/hxVgLCjk9d4+vSGZR1LKLp3JRS2cRb1dd3eVFWqRivIYZc5/JBNb9\
    mBsdPt9+Le3FgwfBMvVz3bQEzlKshLd7yNx7v0kPY5alt1sbo0GPxtYUuukRehzr2BNvQ6NkMDVChVFzWTWwbBeMiKdMJlsGgpYBE6M2g4C8waAP\
    h216DcxEde1z09M0Bn8sgZer03eoVxkJQBHjZmL1OOryLMTSsfLetqEmlgp0mRJLP4d5ftJmXbcZGOHVjLWgPkJ+5Dn0NvQhAbGqoKp3Yv3Z4oLI\
    zOXr8LVaZi8s6LpDjuagTGnxOTTBFnT2KyZr+z/Jndjeo2XEW3k/a9ddtQ1N8mmTzqAXoUlLZ2bsMyZ9lj7HI7e6rrGpoqamag2vUfZi6Jbern3t\
    rfMq5KHBt8vXLe1Y3EzRf4kFXYJKRvGaFBZwMXhnjZxXelXEwLKkVuldnbpCPOSLbcaS3MFkl9kIob5F3zHo20kKob5L3/tfF0J9M5PcIHt+ZDKT\
    w6tWmlKcjEulH/IT+VDQz0wWVoxw6v8L3vuVyRzjS3zvl5l4L0yIY9Dvkxbd0B9HIbpZoG1rhLatEVJg4GC+K43/wrpGSB45S3PdqSx4MRVLmM7S\
    nHGcKFNLQ7Jkwu9og5h3D1O2d5gmeCb7IX+YUXOavM2e0iGaW1vqp/nDtKiuxHPBCC1zMH9ecpoqmstKh6lyiKrLnbCAqcl3NvupfuspaoRgZ6uf\
    tg9QuWdniadNvjRMu4apfWtpGTO9+4IpJtSVnqb9zZ7uIeot81Ofnw776ZpnuY4Tmfc+yPILdbxRH2/mgt/KxZ1GKf+hzQYtN8hr0OKzNJVSDMpX\
    N8CZ35bDbcFriW6PNq6yk48sbSocprsGzv6rzis//J6wD+fQvcP0voGz3986TA/46eizsrHTuO2u18eboc7l/7N0QTI4xXr+3KUG33JjL9ZNjP64\
    XjcyCw9kIy88TY80l3CXPFZ3mp5s9vrpg4Wn6WkWin3ETx8tG6KPlzvL8p3efOcpOgHJwKBi+N0YfbomE7keKVJaUlLqOaXb9nkrHY9Ina4MshjI\
    G/grL/dTdskwfeoEveqnz7NYS4sSVBVYFDieIFNgyRNffJ9/P6DXWWiAs5/Sz1mcirM36Nf0GxYfkBxkv6M/sAAhgu1/4sfv//o9/HH8Zkaz/Rbr\
    O6Oqs5UZ8O4I9n9Isv9TErwkxQA5FiXHotL9fb28vvha9vEsYZpHrqG5NVaCTbzy6OcwXWFScDcoLk/06sRkQYfvgI8JdmeHtq2xMoH5m+R6Qz9n\
    Gd8yZQJbvYCIYXmx7ceTovpDZRNZsIzzWJYxOZZtR6ziuFkwmwUF73iTOyjDRfkCc56VMiYLdF04myRtanE2RZot4mwqqBUX1/0gk7rQqRdXY/vM\
    pplSZICz2ZrVd/a0X6WUwNUYASUmCyzLQIq37PXVyBaLQYoLsPLzaYFkq7lFBF2QFBNk30CRVgAwdKyWhT6PlhqwR4ktcjkfNjIuaIJ7embMR23n\
    wBJyGa0wYJmRbdNxaIZFSHKhSavQH6m7Ovp69qBWM1kuICsUQthPKK6xUZ1JCrUqZNyq+mxFm3eDV8wywO2Hf996ug5s/hiw+dnBoaUeSlLHsmO1\
    09lpY9Zx+1WFuOH0cJ0QMUpD8lsDq9Ym1bWay3KBm0+tamiobzDo4tgcopu20SUGbbeVYl1Kl52DFMtNW+ly1L8ltuHEVpi4tIFDP2fWciux/DCX\
    SUXmmup31cCoPtiptt/d5qIreJN1490OfH5fXDt3269uoy6Tudorw0RJBbGtpLdhPvI47sU4zujtCqwE6axEOGTQweQsvg/TVUlafG+jd6Htr0nG\
    4jubrjN5y8MUYfbTx1zfjWFG28qGb31Lzx6evG66gbJcYKidvdJy7DxYptxOdwTn54IQ4z2kmcfSl30tvfPWMK8CU6i18rJXNuRd9G6D7uZhHUxd\
    v2sXF8JKbLK+4h7LZq4wLNvwhJzZe+k+g95nkchxP62Z5jT1PLiwyZdYjMekZEvHvCZ9UiEr1tVtN84z6EHqN+ghXuDCpHImHaX3wxy0rzdCeKRH\
    dfxxrm+5KN0FJjytV/LpbnqcnjTAcduIyD4AM5Mkuf3H6UMmDWCtMHjjrWvZ52MVlgvmJMY+riovwC46xhulLygY/xgdN+jjUav0FbxKy6UaC+5l\
    GHknTHoOTDAEjtIAnenk4jhDcPvqaFWqJhoCNump5NE26Z4Qm3R1dEu6yYHdUlqsQ1c3VmqDiOnuFEk/zmTiLZMpx2ym2XIHKc/rmTBIE6FJLIQK\
    c7K3bJCKFL09Ffunfn2VJsa8BZnux6SiK6/ATzMGqACnfpr1KOvl+LSIs+csmepW5NlCpVLLGi9zW6Rze5LvoQqHJw3T4hc/yLRd4aTLnW2LMt2P\
    k+EcIGfKEv6XOkCFJYW5qZcv4lS5qYuCz25OFbnOfjJzU/H+E2e/j6tc/jynn+Sncpz5aeWzMo9Mr8rETxV4L3XSE2f/ECwc6zAmrBL/JkMIzyrh\
    /BeNyXuLUqWSaDVV6vLewk2Oxlt/mtZwu62tZf5hXTPzFtXMN3ib6z7hZRajAe3o2XyatjajEYaJU+5ghdZOP+3iAk3kNin75ACllX3ypWe5LScw\
    ubmG82QBujyq4hRAVbeGnNJwvlZazQt5+i9+pYh20x5dpDm6QyYha3zT064+t9fTzn/4m37qPKZVaUzm6Ndm69cKTtO2ZtV13Seob4iurlFX15Yc\
    1y/Nl7waXnq/7q57TtMNXKmbwDB5bh6mW4fpTj/dO0IPpNBWvvVwSeD0kWF6zE9PBa6f5twnB64+XBo4/WiZOkUV8p3D9IxqN6sSJ8DYPFsOPXJh\
    fmpKfuqLId2r9b6DmqIXvAT7aWI4RX9L96GPXc7n+E2KTdFHUPK32CryrMSSgrcjtVjBU924o6quYrWUvAiW/jubqmurAgb+8XcB3hGrtlTVNe1g\
    2U1Dk3RygfWoWgF4Y6xJwFksi+0Wl8VnWKBc8Hob21B70Y6a+nU71tY31FY0uVkHO96Av5uNEmcCyPCAEmdWUuQBL6sFNMmgQlsqajK0egmcjDRh\
    zwudC1q/wsP8X1ltbVlb2+ym2evXl+/bV97TM7exsfHiiy8OqviS2u4kJ5DetUv76tnrM5LatNMVD8GrsNT+pV89DemnlU9Lp3m0wKD5ydEy0k0u\
    KVqmgM4zaQktHc2OgkJeoJXE7xSHF6ZKXmkZQ3Nmmzt7+vZD+MSKZAxJfiFE97AqMW/sZrXkaunQhwm9BmeYPMUJRz5ksetUM5adD+azGu9uEFQa\
    rGoY77vNrmporBrpjBHUa6fz7KjXXEhKV19M3twF+jutp7eN07hoM8+36rq19ajGakywgDaQ+6UeuUyw7wMUIpcuAbOBD7L6wQXLemQsz5mJcG6t\
    aKhDnpJn0HlWdbNgYZdFP8pqVTAJ0Y2mr4K2xAVd3wSWD3QfLtqwpbZI91RPkW4yH9R95bCX98bnbUN5QhtmVjJqHZ2xTM4M2m/P6KHru2Ex3zsa\
    phSTwtLKnQNndmFAHzc6zgkjjLVz++BEEMmNnwv9n5juc/JKrOi+iZrumxjii2hqD8UgvVcmt3km4jyZHs8w5fDG+BwVeaaxZPQ5ptBKT9BcPy1+\
    js63LM14zvEry7VsdYXMBEY8TmnEc5oubC4pZQFfxRBVWhY6PDmjXpmoCQyW7qV41g7RepCWGy3DuNpA+Zq5NpDvnn+Civpp8WkSzSeoztPgaRqi\
    LcOgB3Bju+cyz+Xyxs4BGrfxNPmaPbuZump/CVZOabyYl/B3BezUuP6OvQatyIB/B3Xqz1yorYvmlLxCXf3SdmxjycvU5acrB5j4xdWwlJ0eJZe3\
    ZAiSW9L5cT1yPZkuVsFerzPL1P6dzhN0vqSS+OkNLNmNeuo9rkmTmzRpcqE0T4sgTa7+8Q+eepypdPwmRJEmtcxLR1AlV0uqxBOdLpZlUSyroXTt\
    m+5UJkN5xduTWOjHxtI/Z45C//xOGR6lhS7QdoZHmnyRhkdYRWMv20yN1PWB0SsvCtjvzL2ipbvoILyzi95VxHqq9tYePrmiq72TDzulpq5MqmBx\
    u6W1o6zncGdr0faKhnVz58691M3MznSDpsWSx82A4C3GQhkiFMoPCi59h2D0pEWbJVRmwF/cxqJpLlzyR2nRlMF0/iKDFtrYCC2GeZLR07dT5ZdT\
    XF0d9boL9EiqbCs3XUCsdy63JfuWwwopoW/5hVQhCQUbrp7ZsaS5+ipaZ9BaVhFF2TqYtJ6qeWQzAaXvoDAROmfclnZAGy03PWkHVFwc/a0Y2uoL\
    QTOk0qbY3oIoZIPJyiYm9Me1tLU17ulj2uFg53rWk0W0j/UpfmcLXWzAST83fG40trf5Wlu6UdrmoJQ1VFXtpu3EKp5Loqy5eru6OnrmNeEvXr8M\
    wybW/h+SYXX01m/pvOej+jtNaqU2zNKeio72Az5LZ11Fu0xmYzGo97R09NpqeK+gDgOESFIaXrkH/29reNszKQ27CPfv5dTEN67MxAIYobA9mLzC\
    9vA5KGxJmv0GVbahClqXpaCFBMohqREXjFN5X8ySia/UOr/NUNK+eJTGndCKWhbgzGJRidfpfXGE5qewNCVloWeJn87vp6nDtLJ2mNaA9Cg9RRuI\
    hqjOTxfxhr15gMZwQj7bxu+rLXuH3GpTct6i8wxakM6qRG4rXdYLtIF2NmfH2sSWfjJSWJLEWl9f8OUcctSxjuMsbhggHKTCw8ESF5IOBV1cg/2g\
    T6lP7+ossaarIlWIJ1NqPv8GSxrwmxy1qytRbSPvFhFgBI/JvX1CrNQxYXYgXqjf3BQfZ8DVUL+5bg2n4es+plOzG+prqnZUrq+q3BhAKkD3fIYf\
    NTY3NlXV7ljHr2zasamham31xbbaRgm1Y1ZWr9kBaQK/teNcMAKkO+mkuM6H4bAHC+KlXR5dTPj7Z0DLuam7i1epfSFE0epkbLUSuUVueZuZ2BY5\
    jFibBCHMZEXDuahIK0WngQoaq9EDtF/9LMuvXu5W8XzZ3ArfpwRkRNo+aSErWeUkfNdClKJzTRZ0gO1p7drPS8rKmO8nKTRaSIsNCEPsLA6lN7ra\
    t2uVXD6GttYFa+kLYDPYJWdPUS92p6K2Ll+PNO3c1d5bxIRXlzQrbO3q6mYpRQvvG7N7ivb4oNYphwnGMlsaZgWkHQlpmPIgcFB7T9W+/TCaxebn\
    IpYJTm3VHa+L11PU0o1y7G/3tRW17JbE/Np4FqysZZ1tm4esXF9Hx2GdG+xWq6B5nQDNaywis0qZS9fH0jwmoQOsootMapA4Cpa6NYOXXmb1N4d5\
    Z0eNfZMVjxeHODbHkhhsi8V5XBJGI1R3dPh2s46qezdnHiI+MEDUhFi9svilflctT9Puw1IyEm31amtWLYdyukIjaAM3lNrR1drSIaUuCT1XWfYy\
    LX4aNd2lFGYC7dXEfgaTN10GKJwkXIWlGva/6yrs5v2vz4CIJpEXt8m740EtdMZaFJl3QFvGE5bnR/aeFmVlqanv6s5dXW6WzFxjQDgTW9N2LV1n\
    mR3aD9vYX72BVxO19FW0tXXjYzdph2Bnr+9Qb9LCbgwJS/PLOsN9OyWuTmY0m2WpeKPYLKnYdcF8AQsR+PFQLqta3+ccLL2uJ/qp1uM6O2XRbU0w\
    DXowqil5XNfKIruoBE0gwQZWS8SEpu4+Xzo9QI+Y9CiGu3NPV08vVrfHpbvpOfnzsF5WlCMPqXR9mntAWnn3bG3v3RNL1oYyfMSkj6IMBjNKrJrv\
    QVM8Y7ImFovsnpaeOlnrjLb2XdoglXtg2ei3o4AjSZjoQ1DLuWe1PBmh+krum5MWtyrfDBgZPEeTwIgOYa0cFjS/ONLlxY64WN0egvkg4Nx/mp4P\
    YPEtjs/f2eWiYFNeRCFeYmlWZCFGXaZX6JPS4z+WSb1Jn6JPhwIEaUv/vvmoz2dN+jh08J+39oWgDAQTKoO+SF824KYfaYjwGn2Fh/Ze3+FGLBjh\
    HkmNUsXyOfoa1t+vB6Hr5MPKrg5t5C03zW/Stw36Fg9YuxTMRn8HnuFGz56+XbvAGNvx49KPPqLDuQjwsWfN2Y/CnjV1+3zy2Q9pkot+wnNoFebQ\
    /5n0M/p50CfODvex2s4pDg30BtbOXyaeugHz7avp1yb9BsttqgQWxJ3fYdn7vZ1vFz7xR5P+hAZ3cad2o8kz6C9YAv8a1jGNsLP5e1hPcgas2OF3\
    XPRPVv61FPFU62wrgpleTxFv2z6m3Vo6ixbNL+px0ZtcICmhw+b5b5P+Q2d5pB+UC8ra+JqMQHUTbIwuISB50sNXTnyXSOEevhJITtVtGfQ3kWqK\
    NGlIw3vRRt9hQ7hiu2YJN5Bw9l2p2LtKJp5dwsS2wyuuS/AyZ7Z27dvX3queI/dMU2Qhd+j9JGOXelb/x90gck2RJ8bztzv7sJRrvCq3yBcFhpho\
    gw/5hCjEqNwQ2tF4gv1dTDbFFKyrbpbcdPYc5PW0zSWm8qArwtPpppgBUo/Fl5KfAhzkBjyYbYpivJbe3tPYJ/Uf6XzXa4oSKWmGNoP7X5SZYi6o\
    aABfAUlgvikWCJY9ZrTy4tTr03g0s5PzMdviEou5KEXFyB3krljCxKxYCgOp6tgkq0tcwNWZg+G4yiWW83YJXgCgle2tPNh8GBU9RSjtSlNcKFaF\
    WY66BNqmlPVnLBxu6SkyBFP12dvtzHFbRr3QLk9ItQUpmJWKjxPrmPITzBVsLj4XlKdEFB86cYMpNooaboWdXW2HpVmCS9Rxlynuo0lp764Wm0xx\
    kWgArlFXd1VL6x5FWMBfxzK8G9WO4xIsGU2XUnaYZfGqK7aYYqtgjsHs4Rw6fL1dnbxUCDpvNEZlIe6nV4ttptgOUkYZD/MKIi7l5V9cBhqs2l4n\
    EpByssbLfh9MqvfQd1fTRbxOilZTtAnf27aQC/NvqkmwRY+qpC7Rzr1+9TUo7F5TdKCwJq9E9d1rfLta+jqw44pOU3RhQ0nDGDrg87A460pTdIse\
    SU9DfbA+qkwxP2k3ODbxQsTzsxcYXH8RfaY4IA7CbVB+rnoXPKPjvzZnG3YlbJ3iKlNcLd6VtNFqmD/XiqSrYUfN2gm8xQ3iJkPcmJzAW9wsbvkf\
    F3iL6yN2gNjTYEumuA2L4J2m2CEu51eZCZtbPKrRnSnu1pnca4pdYjdncg/u0Urcu98U14hr+d6RTPAr4TJ3cTR5fJuHk5e5w1Id5E9A+W9EOUtB\
    +R+8dvN1Rsg1IEmVKYC6HheBfsOUq7yfJ9FvxkovIOig8yUqDp4AAQcWoA75/VyW8Rd6PVMGaSrU+dNhKTrTMhyYzTpKIZMPS6xeom3QpM+pLX2V\
    nM96S0qHqKxugDzKzWoBnxpbPUvrylj5PtVPFxylYkAKl/npwn5yeSoHKPs0VTV71g1RNd+s8dOmEWp0EAxTp8KdKYMrkctUhzpul8ciulRL8ReT\
    8RZlsBKymlWaGwy69C34VZVvM6jpLLeDMqy83ADaaDlE/E18hMUCsJZVLZ7Vdha3SDiek7QTVgdZKXcNUXvW7MwR6nCSn7prSz2H/HSV53r8meKn\
    G+tKJMjMnYLKUwfowvzUEQAMvkwPlDtLPQ9xKj/1H6XZZahcvvMkPTxMj3EVPR9QdfTTU/2UjgcfPo53jwk6evYFcTygnpgIy9AVlGZV4GpUwGA+\
    WNptMD/ETfOsNsVo1r14QlZome6WeafpueYhGqzzolZlp7garFIZ0XfLnd7SMvhtvSDv5jstO1AW8ZIjJGvOMiVL2iGTI2WYXs6hMy2rZTd/pjz1\
    NH2uGcX/guBMvlqelp82TN84Td/jL/yg3DhNP+STH5e7Upak56epxsoYEAfzM3RjlZe7892e11P99NNyMz813z1Cv3Dg/jD9yk+/HaE/CBqhP/Nr\
    YwfEkvyx+rW/lY/JTb85nWnkz+w/SjmlcvzJsQXQnqnHuZRTjzxKaZ5/HEdnZo7jvvT8K98EJM1b2czrmU515sgfMyJY0yIv0rNFhjwZg7vj8KGr\
    c4THL3KGxQR+UD7OGiH546yRUZ6Zn+kXk46S9zQ1N6Ov8Vx1dbYogpshP5+m+nxIzHwJl7OO0hX5mSfFnMyJARvnrNysfpqFgnnGybExMd/A1Ygo\
    hQOj6S3F1ZCYl++SI8ptfWOR/AZn5hfnZYvz9QzCW1tZa4Ymw9D6zxm0uTy7Jd81IsqBjeTyTBmAi19Vc7ZYxpnhASvtZUYVyNYl297qK5V1cIS+\
    ReZZWovJp6cYT7YvGkDp/Av/E2qwnqUlNDZGCjkr32uISitpceKkBv1NJnb/m+4xiGW3PbmrxFusXz5LZcl/KD1hqSdQeqwU1CnXEshYouegqJJz\
    cKZGpMr3lsgRyAO0fUisPSm4x2pLh0W9tqkCMxQ522iONsOalC0aOe3mYdFcp/LhAV82JC7hnLZaRlnMC0RlsFnbry+TA7bUGqx1ZXLszQoM1dBx\
    WhY2TMuC3ewibt8LuKEz3dhz9ao5QSNHmbwS+EXLiNipmoI4FW+qOlUnp8HautVbmi32jIgrUvTkxuozIvbxIOU1/7flqXoN4SXAeUrsJxoRvfyM\
    74pDPGYpv9Tzul8c7qfMktL8VG4P+b2tQWVuKok3aQt/mzdv/e3lugtm8pfUqqJnMxeYrlKnR47q+XcsJCfHdOYAHeI65V4qbuXf7eIu8W559h7x\
    XvE+eXafeEA8KB5S6FKiX7xfPMIb6t+YNH40LT1cR7x19shX3uLhgd/4KB3xpq62COVwpVQOR6MOxdIKj87ofExlfd3a6nU7GjevjaXsjdQruyiD\
    iZS5TD3vgsy5BVY0aXs0VG+M0C1GtwXtC7Aq5f0/NmCThQgM0iG1azdT7LvaD8W2ZWdJx5hQG/CiIPRUUhbg0ibsHbMAnxIZ5yWWpi2Fpps8gHJc\
    sP5ybapfs6OuorbKzfTTHAOY7zbWa16ATY3W+B6FKpMusy5Yg42b17tvP4ZNmeofA26sUbpNNy2C3cTiqGAa6LwebXWu9CzLbIqxfRQRZy6AP95Y\
    F1SsWbJs+/p6esv04ECCFYCMHysB283Q4eGiCi5eoDo9LONr3cO8XzcA3ivRtlPxepVJmcqRmCUjHrgGw8ognTZQjQFNaGyzwlo4oUZ4cLhgw8UE\
    dgMoxUareeSwqIH6T7nmKbAoKa0eH2bxG0izDIM0YAT+9r3t0nncXKJdUuOZpcsQK7G9XecHDbVGbz29gyrxhwWKe6j9nBXILmg70y/Zf3Ul8zwd\
    17jghgpZ4/yAa6lbx5OpgGbznOGnUFTpedqXDPrSQTpswKjc3oLzKgR6CFpwRlrCpWFhbN8Nu/VQUYbG0Gr39SyLsK293l7D7YIDaua87r7Oecro\
    VK64btZS3iqhnOwD39wG1CaW3jawtkeVJ0boKR7cTIGPkfl3d7Xu9fXuuzIAyfSegL6o1P5t+4oZIA5tolQliVl0xF6l46b7aLoL+ssx83y9rYHS\
    uoDrlOYNNItEbnqEC9DpO7imvdsn5SOWb9Y623okXrkiMmLx02P0hAEQ9UlxE5r0JECdklHsPkUDBn0ohmL3aSA5xVPsZtA99FGTjtEzwOXy9WIc\
    1Mk9OfDB8DrjhR7MsOMmE2knACvh69yNTlLYCPPppEmDTPhTek/fzh49U/KC5r/hc2UYqN4jMW0mtPYxbZ+WB1fGF4uHDCabgaKEylyDF+llA8rI\
    KG36K1Asxourgeb+lEmfBkx4UHkMCx30rIRQykHYs44uaLk+D1r/C7HACb5EX+YxCfPdvv37oZn2tcX1VhH0FZPeRdeg0b6GLevr9huqfXtEqxHP\
    Acg/LIhQcXzbtBjzVKse6LsmM0fvy6Dv0w8N+kEiY58f0Y8TGvtI9eY0jdCnaiYNtdTyV6TW1R6YNu2A/nMPwLRHi5Qg6BewAp9qQFydY9fQbnoD\
    Bvy/sdypArOnnje4eu2mcDPUn7+HRGIsrzbVnSEwLmvtw57VxMrMKi5W/2A+y1CMP5n0ZzCZTjRFmNdYaEp0x9/oMyGK1PAEEcijN9O/THoT28TY\
    Nh/rUVh8XnWIB1QPKCmpQ30GnvZdauG2jcTBdKtwmALwupRlGeUzFWOFzAlR2qe8wSuKcDGdIdLR7xvsTEMEMxRpRS0wFXeJMTiX4IsQwY4zRSbg\
    wS2ElznJruNbbMKKRIGpcZWlAhWrQZpPtkJ0aI6VIt8UE2US1WAuaFDH6nGqbhW5xGTAaaSLIjHNgMY0Ce9PMV3MSNL7c76YZYrZong03p9oPqhg\
    RWlyUflcYi403apasrm5VqzpcqgZN90lENJxLo93HkTiPHTMklgb6/bViQd8+BuGOD9qxkE7rt5JZyHVckMgxFd4kkCjBpKaLLZiTiyjoqm+trpy\
    R239lioYJCd6bRkqtcoUFVDxOqFWYgFKnMEWf3qH5Gtb2yjpPtlg2Zsa2mGMlNIDy14dmcORR498Ppb/BuX6wTCEecM04TmabEnqmUHSSdZqL71y\
    FuxP83pmDNOsQSr1euamvACotIWDdL7XUx64WM7SzJXNnlVDtHqQ1kAFsNbKc30gz81avrL8BFVDllg/QOYJmjxMF/lpa+0J2n6adjSXDlPLEPlY\
    DrXWT7tKPFd4OvzUKdEKuv10QAlwrlbefBnrDW4jwnbJhb1WS7Sukx9rRgJItDw36FLWsPTqpn4ySgZopucOJ99sTsEX+VP6ox63+k4jpx6mu44H\
    vmWS4y3KNeieFv7xNe9pkR8UuRp0/9nTdB/LsO+vEbWizvOA/rjnoWE6CgXHCDBKytMGaAXk2x+EnPQeJc36CASnH+OHRkm+kZJv+OnjKNDH2/z0\
    HIuw6K5hGhqhFyDl4jc/CfH/S/nOM7QQmb4qaICKa3Ht1telL9WxgsVVVstS3dKyp8hVypKzz5W+dJqGZZ29fnqNpYxfPc5VKaQOXdE7+X+r2qvJ\
    BRGrIeWaLxr0efnvMW7Zp4gugMgzNfIRX33+X2RW8CE9/Z9ynH2Dvslf+JYcsd+WfbNGO3tML+EyfGeEvufgwk+o9aI3PK9zR7C87aeyv3/+rIr4\
    yMP7umC/1xp0XY6EontPVL8/KH1QiOpO0xvcDb+S3eDlXvj1MIsNnSVQMf0RzTQXZ38doFmy0VzyKlaTlRyXurBCFrSijZbw/1Ybzaa0s3ybG4Kl\
    y29YDfE33RDu0Ib4BzxIIopbrJ1kCrlHzh+mf27l43J9XMMqBJxaM+msID2TPiy9ZyCuxWtotmEhckTqvmFhcPMVsKIoW7gHKNVTzyO6UF6a1iU3\
    7JAYG5xIl5DzLOSWAP8X8iDrsuMsCeumM3CTJ9xZboGkE/NHPIEFIE8HBnCj2MtLdClQkGw6o9OEBlNYwwLXYzrF+MDqdb5sPh49KsWEo1QgR062\
    KFALx5qQ0WNVMoXENBaRMpmgc2nVcImrS0JWnWwxSTXQCTHFL2YOizkDNL1O517GCUo462wxjxOVRQzRyVzLkCHKC8V1U1i0xBtrVJ9X6sgHS5Hv\
    kFjglZkuVF/W60VtaYkcs2Lx1lKv8wWxtDnlhLigcVhcaA2HcIHxV8uyPvOnTCL8pkQLjINw5BEew/+UguPY+O3n7laUMcz7a0iUUx2nIL22opHv\
    7aheE8NpaCznN/8djiaaweLR9u6uTlj9s8AzypY3lOM575zMc0PEu+8UUr2gfe9ETklWIMyjqBC+Q5OUVF2LsHWMzqkBX6Lp2pcoFEQ/Qmg1O6Ev\
    twt+ngUHFaFdxELPopYiZXKvGbqgM7NdyEDpzRwv4mAI/rclvrZxHJay6whUcCmGlnHD01kCYFVPhTgPl+a5YK1oQlTf2LBlR8WaNQ0ZtIpWGxBG\
    R9oXV8LDR0nJk7Srlc4+UdJ46eUjlmn/nY1Ucy6BLwTVmVQP8bXJTHuvT9v88XwrTmjxmhGQdyfhdyKF3/9tv5OLaZsB3+bEfifb4RaUlN8Ji84z\
    1Dhk1U5LDzxGd0rnn9j+JpUIqzA6TxNky8XaRTyMU5mj2ocw0cU2bvjttNcAImOURKsDIvFkxIhddKXEV7EVI3Yj+EE8MaILknHdIHCJkQ1y0KRD\
    cppIvrmHq4bPSNSUZUHxmQGARXsjWA1HLWXcsb3aWM7tXrBw6dz5/P+CcjdvpTdjkZrnolt5mjVU1dY3Vdet27GpvqEJD2/XMOvn7LN2XUDInVgV\
    cC+9z6D3JnTyQlBQnmwuBGrBDosxe79JD6CdQmypMTEfMqkfC/B4bpuW9m45l1qkuKxyj691bw9elaLsZaH21FgsrfCdMWQyi+jJ0cEfLlKeOJNC\
    gx24mQD9qAGGpdCGcJDrfGcL0AKOYUR5FEwiNwQ/VvqqIERixGyNqqgWP1tQHrFdAE9GNT8v0h0+pko6tdcFXGX8GDMnYOc2bDK3dcpyhb0oXgCX\
    mvj5xkJ4eB580QuJo/e8hHiX5xIDZhF9wqRPomtUtBcXPGKKeoNNWNQq21A6f+6HQWJbEbZc8IY2qfa1HC5SQtWW1j1F+7u72vpafd1SlHodPGru\
    QNyA0YlSpVx8Vkh9fLukD8wBH0t6eNUB9FTQCfNLvHCFuBu0d+7lFpMOmAZiB8QJS2LQV+3l7wbE50n5Vd5L38TY+Jb2q3TRdyy3ERciBJiVNZsl\
    3apU8vfSD3T8ynfWkSTMenx6ccKRtwWD+qcm/R/E3ApjBat/jJD0Nkgab9CvpJQ7KSSNX0Pg/b+NpPGLTJqEBfgPiJXw+jiDfp+JCRaBpPHX5JE0\
    /j7qqJUA1k/GmtcMXI+JEcMyaMVrSCDTCQHr3XzOAeI+h+SBc1jIVwCh3WTY7RbBkHaaJXSYIcMqztQM7Cz53nyNljFxgDyAdPUU+8mbI/lWL5A5\
    zv5WMd4K+MuRMlajhwn59pf4HrjW6/nVaZ4VI3QhTK2qPOv8VN1c7nxxZcqKAdqR7yxcCMTRyQgmUJuVMTxCFzkJkjIWFnou9dMOP7WNwG263GAm\
    HeErO4WMZ5mWn+bp5eeeMTLRgX5KdR7D88MQmX3nZoconPTE2Se1BddyafjFEpBJUpjFEgyD5Yl0lnkLlxRkVMk7Bm+4BtM1NAXij9CU/N+1/LKq\
    28NaqrArZflpuq7Zc8MQ3SSreYtVTT/d5qe7alGzUtTMT/dYlatjmcKRfhpTcJTSncv54YNoXNzk31E/PaKaeODswNZhesJPTynJw2X8/yxdk0JK\
    eYsZ+n9TJRecy3yWe11ohNhZBLtQq6S9WgZXOUxPQzL6DKx8WRw4WOstPUVDsNU+7adXZPd+irt3gArQHUWyWme4WiwK+QzXhB+pEBKzycuqUHX8\
    oj5+WReLhQxXGPQVxGBgfkOXYJaW40w8Tfc2Z7YP0Tc835Zt9V3ZVn76/nEdC5Jnon4nEAuyBGXx008so8afawyW33JZfkd/lJEfFQbLX1gY949I\
    DJZp6UUXz2EhOn7T7MUlATImQmJyq5SYxCV8YglNxmxqqL+4ecemisqNFeuqkrSjY43YxK7u3XNb9vO27JtrGTbMleH75saGcBsrgyTYkl8xyPsI\
    7j076a3bBTA2U7ZBIwiRvv1uFaVBYsNqxeTMBAS4iq3nogLW8Kh2kiC3Oyrq1uxoXL+5aU391jq3CvEgAWJTd7X7OtokqEhkJvE/1K1qMm8t3l8W\
    hGIbHyOJhmMbFdfuguyjcL/V4HNro/pASj5yJN1W0RnA9lKmLMHIE9rAJoHLl00lA9KDeVHsYgYvbQs0qmwyPKMVc8KWZzwfID+SZwziooyL6A8N\
    i8IsTrUc2a2+2IYX5wWhUcIMLwwITooiMq7r6l0Lx9+QgcjCkukwB5Czo4izYJK2qNaGAamk9Zgg1bHjoYZLeTClarQFYIL4kAa4vJBNv66L+bM9\
    ciyF4IaGyhwrosbwcu/KUQ7j8kBMyiwu3hofr1rMTMqnPTIewPa4c8CyPLRA7mMyuzaRJy30mx0h6DfIs8WknRCHjGFlszJVbJfWZs5iyYuWK6kH\
    N+gY/mhjH68rcqmVYCixLRLL6WKUYq8We5yDWeJuWu+CFETMxbmFKXvOooLdCmB2W4iowM37HCsnr+K1O3az2zvkz7EbCm7WcF5n0LUWokDwaQ0v\
    rrCduR5wJTloR2kaHPIM6vyoTNUjOWwsUBOE/lQ9v8KmWNti5BA9/ANkbHQEr1RJvAKA1YwAiBtjAcCCjnVI3TWoA49MeKUOTbDRkzNMeZ6Jw1Qo\
    /FS00TOLL2u8nuJh8r5Mc0cANVU3QDllIxD01sJs/wKm/kqP840LQfz98jRVNnuqhmjdS7J8GxSq21mg3hvSDYyLeh6QWl0SEj+yIPma/BjDZC5w\
    YQv5WHRcl5x3JcQ00i/U00Wy0g3yxQ/KSPREO72sWizncjU2l6e9uCQ1ZYlzgCbnp+U6F4L628pE1fZ+cpexMvLysuM3O0WuMzf1ibOv8xtttaWv\
    nv3MaapvPk27EVirfZiuGKJOD6Bq+b0r/UDpPxSs2HxKfQuUajnc2gzp0XIJagi69TCzA1ztDFlnfR/kEjz8gnWo1HW4WtZhBpRocOTA9z0u/rRX\
    fdU5TO8aphuP2+mlvre8+/6XJhDhVxBFaGlUyghnhl5JYdkDWMYirTKrNtVXrg9g1e2IpZXi2lNW/dq1jVVNIYllRPPYpNQ4jfitZEV2YB0RpFNO\
    LDyqvFEg4U5IqD0J30RmR5YrBnIc6AtW8EwCZNyYtvYe7G5tTS09e3siPKRDY+gGEFAMAMzZhbeeJq3gpwBtLgP0UiwvB8ubIZFYTLk2JB/UGt8u\
    0yqhpCyJF8QL2DqfFqEei99GwFYXiKY0uHFUb3IzocTz7AJbJ45lCMw1+ggKK2mVdIFQBoqdvl4eI7zPKvwjTUSlS0Mwtap7Y2cc8bLMfI3JyiUm\
    p8ZyFuu7eqxnMegCGdwrOjptZRA+zwDYvk242WoEQK8OgMxFhZtdB/C4DITl3joKkKWIUZsgHG0wnnd6p++gJRGfFUYRh4Q4VQnWKhlYiOppsm3q\
    qkM8tzllj9Y85fEnGpmVa+vDvJNZberqkqqx6mS+F6NQgSyt7zX6ug+0t/qUGmtsWRkwGMs0HmBGQJMVpUuSvh5JhH3fFQeMFIvmHpP1VVckEUxd\
    ILaYBOkNmP4utJVgxjVcBrjPfgyUK98R3E6EKO6Bn1CvNEdPGJ83WPdY6gARDEMgI2PDDnxFcUz1fWz5f+CmVm6TO53lUNdKDdsk+/HDsvLNvLMh\
    Wjgr2YzGqsr6ujWNgfiPsdIz83cj3Szjh5eNasyZdAvUctk9+nlF79r2Q762hhZY515qq+HYsCFBWRIN+7V92AZ5tN8OHmR/V+seHuV3YpTfFQkn\
    lc6KvXsM6PZiOiTcC31eBmZBN3C7YgD2XR6IKR4O5GkHpFeFIsHxAhtVv455ltgPyAVvlcweblsfjEIbWIK/pp25IMvDxNY8HY4ly5Wrh7552IDO\
    z8ar70P0tIGA4fZefR+Gku/te/W5Wcl5DJPzmZiuRjzjUujjmHHHBe2KnBeBxoucd4Et2yZgdsjmYz+BMLxlCDYeq3nWWAXSoBytawDF5WFCeBCl\
    8odISCKn9nxoEzPh4HLOkccjHcSqkyPmwre55fbAgS/Y48g9T+Mwgl/WDjHJiII+RWcMKBltRUGvAh06vvkAKxBTtxetKL3UzTroL5gsJ/7SuRiu\
    vEZfNYAbZxPfQIYPH2V8Axd9MyRIuwuhww1sltLOBjh9yiKpxwVEPldZWS9o5RWowg+1z0oSIJVYi35i0k+xu8L3CI35M5Pl1veHGkm8EctIIkMq\
    aeU04KWo8Z2fH1swR39jsgD9frg24WuII/h7DOw/2MSoT2Z+YWYE3FP2d6FHYgU7MOhvvB1FQfXKuRPCE/0jnonIv3j/054JsvzSL0juBEVYaKDI\
    /jvNwB8LBfCcY6n+XQhTOEAeh4h8/iqcvMaJ1FEFSEqnB4RhChc8X2SwZdmVzL1u8FCayODmB/LfeQmaf4Nt+3vIEGORw7gImU4gRWwyKzxdGL7V\
    /FHSQ1vgY53NNJ7IkQ7NiSinmBTeFJFnivFiwjn4tFnFXwyHlwKTfkm/Ct48L3i6FNZvidp6C3xtikwxFQwLnLqZS5G4h4L53jFdnY3Yrdt0R6YW\
    b9gQWoLzI4ZH3L7YkiHmiBJDeK01N+wVzE3TLcpYogO3HPugWVMkgqLUYHR07TbgnxPPkkKclwAK2wad7HxRbgAxMSl0smXAU/zfRidbOgoznkyx\
    Ep5yFaZYDY8kbQfEmazKFCtjmTtliqpxqWJeJs3EAOARvVF6wPFbG/iGvrfJFPn0K75XH7y32RSFZPK9JuveOgVxyGtMNmv0rG0E3nAYw/yV5uDb\
    l5tikpjMb+8I3vOZYpaYzffacE9UASLxCqw5e+MHGOCc22WiCMC0/ckDpnWfg2mFI6FphZv/KuOKMREy6rGWjBq+VSnSzgJuGNmIjslyU5U5vyRK\
    +T4kpn/2DrPW/DRNafZMHaLptcM0q44luaXlztM0v7msdIgWlqd6zhumpcO0wk+V5WmIGpvvzE8rOU3VzUO0EZhKqUO0qdxIPUWNUMpvLXd5PZeO\
    0A4o85cC4qestNlPu7eeor3A5eoqTy8tzU8/Rd1I3Veeke/Kz3Dn0OETdPUI3WCwjNlz2wjd4WAGpBpoYnePADD8KC0/TQ80c+ke8jzsp0dTXqAP\
    DNNTQ/RRzi8/PT813zhFH1NZujlLd7pbZvisAdAdPDxJrLIfUoYfp6T+nwXM9wMU6XKD7jRoioEgnO82aL5BHzAQfulGojdpE7cViyKlTQpJjCQ0\
    +zeZ7IaP242n6XluhxdrvCNw5Wbh/p4y6fv0Mn2gttTzWT99fpi+XO40uLjNKZ5vNDY7Pd9qbE71fKexOc1zG0vZXS8uMVKWpA1Qcb4rN43bm5s3\
    VTZfqed7fvrBY2SW4MbrDtp6c5rITcs1njj7Lf7I/0FhcH/J8UCFVlPqWe50p6oQj5dPwUzk/GANuVaf4nMpYP8F0VSuf1p4ch5cvPHooeXjgQgW\
    HgFnft1P80qsfvwdWvKPAzSp7jT9laX9f2/2/HOI3mT9wFvMhZQNiZSXvCdF2uqS0qmnhFsmVpYgedyG2bq0LENvZh1+PgGp4pD+ZI7WX7hKvKcE\
    3ziu8ZeUW8wYZUAiU2R6S1RpBA9zv8i1kJryA8XP1nhOhrekdFhMtBIUBqbOGC2eENYjXjv0o1ztCZjuHRZTpvjFNCsJLyU6yXKNLJjtHYFH6wCZ\
    0OcI/jfvWVnCNEoXC/VxcbDS1YYoc7H+YIn0bEoXKyhFXCgqxRp5tlasE+vlWbWAZxjO6iQoLc4axRaxVZ5dLC4Rl8qzy0SL2CnPWgFTJc/2iA6x\
    T3QqAxPRJa4UPZEGJi88dMeuk+OI8JsRrfeIMOSLMDF5SypAEpizxtKEhPrcxFCCwA/H3VhdU1VXWaU8cxADKH1tRWVTfUN1VWNMS20ZKcVOFBKu\
    iZhpz7sGPFK8rNGEy0x66x4m130dUN5OtFGTqrUcNjFSgOcLiKAV9EIsACgDVic2LhMFrAkNGMMorUHFpmotVnXBzC+/y7JtiX48hfezEKvZyATa\
    OUbqieyRngK7d4SyaFbSdjYQqxYjeHyeQd5YOChzqFgDPEkQJdh/9CipXG1LJw8llh1Z4fwSWG/L4H5v1wJFRv8zWmVr9UgNSPZ2u1TLpCu+EtOq\
    tnUhHuAYPUSkWKRH6jvCfWoyeLJVGtB1REmy1yA8VzycD7TnOh3vL4GY2k0bEW29xs66ReotxlrvJ1a6uxC4d3J711zWuPQenqtrOLdSHZUc0827\
    /WYDof9iKfy3IMpfOrggXexkDaya0R/qW6jVdpPXyUuVqkhNOEGrEsj6VFZzYk9ZjMAd0lXMTS3UatDOsMDD4akRLadaGYE0+LjynaCxXZSNTHbD\
    y8zjohxcMF2ZgwChkdF4zIS2zxglLNW9krqTE3T10gEDzi62gi4pxI8Pt7MyEDY4ENvALpxEBl1L+w2ETIiMd3CDfbyDDLpe2WscCgQSwCC+VWM6\
    JXJVwet3mnQXXg9ECoBq4t06xowpF9bqXXKzSYiyH6INem88wcx9gkpkxm1FLUBo0VtYUW8XXwPpzNddpOO2FHXtKoJ5/f1Y5h6IrUW+V7nIHH0b\
    Mpx76VY3PUKPGfDIt/MufBwFANOM8WC5zYSbpYX4Fz5NHzGAw2TjX/hR4KiG+Re64Oi/JNgUPWiL8JbwWUG7ijpYGwpoG9mCkGI9HYBlStKJ52kF\
    15QX6sRj0FACn4qRhAYIBp22D8bmphfoJYNetNV3v0yvxIaEcYG6z4QgzHLYQwopdY6IUuFmivpVkz6D3NLRRiruhcacznTB98TaPqxFtYW+ZNKX\
    4U2SpvjFIMJe6LDZnqRr5letFrQU6I3SOlfTKW76Cn3dBP6BCksXIF8Cyp5ovbugb+voMC64nXYdgJqwJOY0jMwAe9oE+r5JP6Af6rCG1Z1tvkOg\
    sODXUu2mH9NPDHo9rDVrWQMD0TSzPCn7Wg5BZlUt006gn5vMyryRJMzXr+g3Bv06pkXCb+l3KixARUeHZZRQEkfoH906f6A/GfRHW8G/FDKPOrBx\
    Bf3NZHlwVYjG20BImUmBAmzu3Nspg+6GBX2PCMZ+TmjsZgC3RYUHd7BcIdR/Qx1z5BHQIrnM3wmJBjtdWsMRjU97gSYw2zsRbG8h2N7Jjc9RkeW6\
    MY0TOiT3AWOumXhVFPA5oNyfZ3nGbO9pmsPcdckglZZ45g7T/NoTVBRimFavDNNKy/iRZwn/eZnOby53v7gkPWWJa4Bm5btzXQvLDYCJ5BuecqRa\
    LlOtHKFV4KddIteVm/7E2e8ELNmOs4RhrZ821HnLPJv81OC5mCUNLObYNkiXARXiMj9d7vEF7u0K3NsTuNeuZAws7aBaOG7M1AAlKQYM1PikA3z5\
    ZA3YnCL/TVD38fd8bhjgOUe/xP+puPBoqEncUEDceQK1G6EuKXzwsVygB8KHlbWl0p9kBEp3wLlXQIYgH11f7vQCgeVGgITfgrM7AHV+dz9NKoGn\
    g+d9Q3QkkOBBP73fTw/j7ScgcDhdpk8eyqGnhmlg4OyNteq1Z/i10sALA+TeOkwf99NzyvviBv5/pj765bGfZTWqlRp48MBrRQFzPMKDsBctlK+h\
    4h8xaCVuydsr0DQRCbMAgy9v8J9TWw0aTuNxxfRC5Ohi6kIBybcM0/Olnk/IsfApP53x5dBnjzxMqSnH0J2lHhbazOf+TPHTF+v4zq4yfQGAnFfo\
    K/3kKcl3vkxf8dPXhulbR/WL7Vayrc5jgSEwhlLy/01LVE/yNMbiqafJRVrKMMebkuLNLPfT94bpR376WW3pMP1ymH5fMkJ/hRRNhfo9tjXlGL/I\
    MlWaRf/QuY+FP80MHj+rxCpD3v2Xdiu5nmm8NyNhm7NdN2V/j+c1fjOjuP4o59YItn9Qsv2JPGLt+X4DCMPToynsat7lWiUXqUSi3dJZlHepcO+T\
    gAeIoby7eSSX2dtbMAm8r711XoU8MLOqoulFCADmj+Zd2DePlmfOSppnDjHjzAFLnBtEtRhvAk3LBWlBTtCpHfsS09ucp5sKEGqtMCGjLP1R3r6r\
    xlTeDkfRbhqEIx2Wq5Z/NKo5y0TEjYQcrQsihBxlIXLosIw7pq13JNxGJJsL33IrnO87yioGo/rGYRBlaN93gGSTsX89IWIcXWV0dbm2xHzHHIss\
    A83YjkUV6Cd4XIDj1SDVSmoxGmcjt0KyZkoCnVRt0gagWI9CIOHmjbTegCOGTVHl8DBZTs9Ci8xO30E9+C1Hnp3FMTLdHq/1Yi5P9vVbSY0mNSFa\
    cEqPrzf52D/SUiJeyoixmCzdf3EsZWsRbUMPbo8ZYPXSSPkVhj9LSi6HLWYC3xsXfGkmM3sYsicAl2T14dWB1QtmkLulcaaNf44C4Y4fnTojxLUm\
    biBMEUDfNlvaDsDujLnTCs53eXy02tBImXZMhBU/uCTeaGlq6ea2Con9LWMJyxWvpa/HFwKyHmFwEW1pdWGyxcU+ZStTsYIQ59i9hSia7SHsBZJf\
    bzJ9dmNykigLydtWEnUbRpr2vkuhO4De1xJmkuILoJjY8oI+ulcC9CbJ3x2hBwyYB8Xg7x6kh94Wf2dAnBPb7+sIPWwyDdoSZZKOejwGcc0T5+QN\
    1k8fwOL5wdjCJh8wUN4LK8nc4uoYeXzYpI/QR9+GF1k/3YHe/pgMXRvt/ngiEVMqIVDGx2hazZoK6YHlkSCiYC7TJSmboUOCOSWUwFgZDkxR9ZmS\
    +ZyudYLjmWfMBkxAnrfEM2GYJr5MRQGkABezAtGvXqpxSy9iHedMzxym30v8TFmWeBUlv6C2FPdZ/X1BnZOfNaewknNFI/TjgvXaflo9RGvLU8tK\
    852IxLQeutthhJxpUB8VTBhsCfnoVvnRPZp1Ww1vcj81v0yXlDs5s8s8O/3U1k8FAHzMK3OWORe+TD6wYlcIZpY6G0v5hTwuwYLjCmeg+yXOcz5d\
    QOW8KgnWomokUNZgX1Jt8D0XFkBpL4AWPIyvC2afuFWJ7ihhnfVV4C9SvceZ1bhOcpB7mb+7SRDqfTu4HbAldy1hpXRKLn/wnmG6r7k8/cUlrpQl\
    xgAtyk/PNRaWpzGf3t+cn8ac3zA9OkRP5juR+Ck/Pe2nY7JKafnO4zcbItfIdT1x9gvMzmzl7zwDPvJ9XmBXllIXXcMiw/10lTyqylxGhqn5PSb6\
    ruZhcTP4vVJyqxuSqbqZzxXYwXNEpQ6kT4t+bNCzZ9EJoTlF+YK9+7v9rGeExzCTzJHcUdAlI4ItGivZogmxUscMcdMjp+FSuzCdiQHHtsTHlZMq\
    SWn0qbbeGHhLkTjRivdIE1pOxHIdp1AzxCnUpHQC21cd4SiJo6k06eFt+Wzqhx1H+Ry/6XZtqcpVKc3LbREMJsV9JVarmjX1W6sam3ashe44hno5\
    heWFaTIBq5bHrV7F9MO+9s7qTtj4NagYukwmpCuWq3r/whhACG7m5fa19/RIJi7AHs4oTogFF+a7lw3owhzV8C7KcMNUR/rWJcaJmwiNsWu/NqAf\
    hWfWJBi7TLasrgPS891Q2xWBzXPJANnVnb0xxle15u0yKE0GA7LaatNCPJiN2D1jJIBApnqwKdBSQbxEG/pP+sYFd0j7zQxfWGDyWj5GkKNrl40D\
    HOwhmde0C74QOoS4ISzogFzbDIAecEEofpna69L5tWUmLYf619Wte4OV60lgADI1J5EqJfZiiDVxnQx7rcIyhUgGIklBF7M3a32SrZmWyJAf5NNa\
    +Hivs5tKoUlNqobrGzJv4tbpDIW+l7PD1d4jv9oW12KO22UTNRhgw2J6rTRCYWyoMBr2Hitb6GIDiuMoZbl0/g+JYo2vTQczrNpjenF1QvAqg3Yk\
    xMCTPmdJAHIZ4HViaxR9wDWJXFNWuGknFMbjaE9sWm4ntMh7qSOEUosbChxvMBHfBbyAxEiAlwFNYBwEwTHDQ6f17W+TflDrbHemhLiR0cHnwfoI\
    Nwp6GFW7avS0Zwm9y2S64NqE3CGSXo+F5IakCWwX6B13YAFb4ZLcjDty4VoR0J6kJtSeZMpYtiSd8sfI41h5TJOkYCanzJI40YpsBcyShynWXD/l\
    DVMhU6x8MYMvBmkWnxWr28PkHaT5Fi27kBbpXCq11/tk7xmawFTs4n7KAnXKpGL5EK1kUksc3yqOKyQjliKt4rPVMl5uSj6LfyA2XsUZVrJUQGWI\
    yiHx2KyUNzi/qhzaeOXtl2uYa+CL6HSLta3eFFCxJSepfgTyjw9Spr7e/hhwrTSK1WoFcT2Jv3SJjHSbJQGW0iyApcuaM/NP085mT9sQ7Zrop3Y/\
    7RuiK7XLPkJe6Xe6tQT/4kDqAk7tOeCnQ0wYH+LXmJTmEszy09VHaQ5S5TuH6TpO6LmREzBde8hzM//hNPOtF9T38536i6q4MkpkjcEDKoK0+d0n\
    vvrheYVE+E2LTdqsgxNlBHLA03bYTOFvSMIm/oKdlA0diJzshqpNNdWVFTuiYa6z1ldV1DSt3xGEyeYH2bfzO5X1dU0N9TU1VQ071jVUSAM8fLCx\
    vqaiqWqNvDKZ96vS8oMexJiT7jNAvxwfvT1s4gfLggv1hOgUay0J/cH23k6f0lgmsOArjbLgi8p1q8pMGfIxrd3eBfwCbn2bjdN6Cjk/t2JvH8Kp\
    R6db39IoHy6TDh7Y1dtYpNQLZxgV440JbHXDdbBFRi/j76V2+Fp67CtegyegJIORALnvbcoXeIy6tPn2A8MKzWBTlzXW01CdxdKY2/a2uJ7nIXRq\
    CaT2pfYehCqruDkZNNeOzMLgcFMZzUfuC5Iha6RmZJE03TJg/5dnP5zcvD7NR9LzJQy4QeWx7BEvoOX4+Iqg3oVptFyYMDKNNjH2WHHzurkcydeY\
    gCtM/bFeq3BrvYSvwNkGk6aosxpJ+SFuZ2eA2yostmk0qerQFd1kMvc0A2cNJhR/ICEtKIA0FjO2Q1EmLXaQxsJIsuAlJsTqqvQASlJMUm0HrHFC\
    HYwzAoZyUbRZG+idcA9jbRsnJbpGi7VSTIw9RDKYMthngO6JyUmbrPxeEcmySrjoibGngZtJo250cI/E9k7g/RqjM+ItGRjbfbxcxJm1aG4JQ31Y\
    sv0dzLTkxwwM56KrueHbe4pYDbp/v5SS9tI1qAGTP7Wjr4HO1p7aFErWuwLl6oX1VySoWBlgrKWzvLO3Za9PaWns2S3U0oK1Tu1A2FBbxhkSMEvo\
    q9RIU4ptHesQkK6jXdJ/ZQE5sJaaLLIhIKvjZoIZYsmHY7F7UkA8SpbuKD1swFM+Mbv+CGZJCI42pogUC0+2nPSepA8aCLiYH3PnMekpRFmUfO/i\
    UfC9gZ0LH33aZDqwMJ0/9xHY/mVKDk9FEMDjZzD5PxYd1UK6GVrLwVaYs3Jux+kEi9aiUPaj08KN/aRCggZzMSnG0iQH8zKsrX6ThmiYV4+unbAP\
    99kz+hpfJV5mGOdddArj/LSMNxa7dcBAHKcXkPRFDbSM2fcybkh99icgIMnEvJHxF1dEyNXwQJr8rZD0AHPUcovH7c+Z9HncHstq8L1NXRZPiEy/\
    aNJUmob19csmvYZEqTLWHYr9VbiMc93HsRBCric8puplxODF9A0U65v2u3ugSrGojm1Yt75ttwEEivxdk74Hl/LUnnZJumGfsULiZd+OFD826XWU\
    zgXoRLC6gYB5WM5/hib6eRDb/Ti9YTm2AksS1pxhYfaM1zAmZUxCXkLGKa/29S0BLcofsf/8yUZylA4QVYl6XBBnIMCQ7h9SS4+SRodZSad/wbPl\
    zShkjMAiatK/UTJ3UJ+YQWfh3EpRkTSEQ6To/RNatY2+w7FYVi68SDVFmowGoOrspkuEyxTpAphf3PFyx4jltn9WmKYYI8ZGSEeeFJmmyMLaMrY9\
    TArBc1ZkmyJHfo+HmdRdPSk9l9GVY5m2D/Hi4UVdRQ7MCwpueKQK083FnsRfQMhAb2ypULSEp0V6JotpktRWoR0LwjYAdXeeDgzpYdH+DFPMFLOw\
    BcnwHyuLa+JxUPZu2kwutHH1eT3IEMXCa4g5lvwm+qM63mDarvYOGVXlguL4OcYuvVvMFfMNMc9GVm2KBWJhEvBDDrHYFOchSmEAfmheXBS0aAdz\
    1Ph8U1wgyhWKYlULXBESeqW76Vs0n/+IFbzQwNnXDlkOAwQRByW52Mk6VVis8CDxUIqoRMHX2MAIJdNhwdLzkDnfw2zxOmS3Pia9EHiB11SxwRQb\
    MfjTOriDKnox6GtNUYdb47RZ+9qW9g5wa+nMmG8yxUV4lhvkxLT4CikMwUzv9DgEnk4r59ZmU2xBVtJ5bDded4mLmRGY2VMUiAqLAAYtRZh8CCsU\
    JLLLi1p69uJWe29PUbeesDrsUE8IOfkv5RR9p4oqBSe/S01xmdhhKYWKExg9BQxQ8GqLKXbKRdkSAHsoVbShrX0YJBviN3YQOGAB+JmY9CfiElkp\
    F8USfxpwuJ4Qi5V3iyvEPiaERac98RMLyCaQPUYSL81XYmlWflchCAuT7XgxS4jALcUf7zPFAQlgq2OyNoaw7TawA4fF1Ya4KknYgXeJa/7XYQcO\
    xbA6yhTXucWNgvXDN9nRvtbkMsUt4lbpd9CoRTRJxIHiz96QKW7NFCkY6neZ8JEdZ4g7M8Xu2OAF7xmXLrrij2ZO9V5OiEzvN8Ue0c6ZHskEZMB7\
    eKTQ9eNSRT9TucXxhlSmeL/O4jFTdIseLuujfC8KcuCDyUMOfGgUkAMLtDw7KylvgOC1KVEEwp+PDXvfPtoDjkEfAQdN4GsV58EBfkQeJ0nFuwMy\
    E3kskvk4QB/L43Rp0O2QNtDKznm2DFGJuJdbtC3HBm/JVIASeL2nqayZhevzBmkhny/G+ZJBWsrnFzQP0bJBWsmnq5plUNhKbw5VDdI6daj2shx+\
    o2XEoYTe+MZV8JiHATmLj+tfJTcfLjpDzme9U/zUyBdbWe49QpcL6qdxMByXphsDtLjsDI3nb3U1e8v4diULmgfpogEq5Hu9zV714gHPVUP0rkGq\
    Z6n7dcqH4EbprJE6lqaMnyCN5leocogvqzgO4mJ+daGfbkLog4Uqm9tYbn+K7oLb/T0lZ2gSi+Lv81N/P2XjO4+iiiXD9MQgDfDlwBnKwuEkfbif\
    DCdrC1JW8PWxk/TxM5SLoiJTfcdPg6q+03DAa34a6ee2EIPy0qrtJjTOGZqN1zLb/PQ8rv30Uj8tQdL6kKQzVRkmI2nhUdmerxyldK7CAKVlGa/5\
    pSPIJ1UqT3gDO58t7Jdl3NhPYznVGf59doDrw9/4At9eOQL0LtVRE1TBx+Dgp68c1Tb1K/l6KTLn3xcmWZb2fvp6sPl9lP0WcOOP5KxifUChmOnd\
    bNDxKv6dBQKAdDw4IuCBcFw48il3zPiUVeIsD3enfiTjji426EmDvqVNUPR9Z+A+vw9uUg+yO3Xoi93osHV++k4O/eDII7p7lhf0S5XLwBlZKfQc\
    2m2IfhToQMRqfeVxbi4+VsvXf3Lk/VSAIf2KHgPV6IOCwhH6vxQK1jWLjGxVyxQcxgsExGAGT5frJh1zuS20H47KAXTMT7/IoV/zZ/JUoX7rpz8E\
    PBf0+Knh4TiHh+Of9Xg/Sf8cof/AAikbd0pOCqdfGEdD1EY3SgeK1EmZrIV+ixYYzOc5wF3rWWBqZdC3Qz6QG5JVsEX6aTE+PIIg7c7H5dAcOCnG\
    pR9BcFa8LDyvytEx4Be5R/VrKycdVSU7KSaMiAJeOZ+kdDm6MPLGIsTHVr8oHCC3XlBU/GQ5OEsC703hMXhKTCcaEbMdlO9s9ouyrafEItxY6sD4\
    /MKrvFicpm/x+iSWqbH7hXwu//Jgz0yjjLdoMtcf/bJAdU+OSB27lvXVb8FbvgWAoJ8PDKEf63XqFTUPZJFyVZEu5NKsxser5MdXnhJrg1eqHzFc\
    inmkiODoyfeqZqqRd34dNhylY9TSk6I+kLpG31DvNB15mFs5W2x1viDmNqdYvS+aG/3iEj0DHx3k1H5xeQWKVHRKtOoyPRs6Dia/SatQ81VicqYD\
    O7mubYlWReaovqd/qr5Xgy+QQSo5PKsEv8i7tX5xirQ3JNnLK0+LK5q9JUOiY0R0qQ8D8YP3ZZ3YowFF0kon+0WvDuwiDvLflZQmrmV+53pxm7hd\
    nt0h7hbvlmf3iHvF++TZfeIB8aA8e0gcFQ/Ls0fE4+IJ8aRG6viAeEoMRCJ1NH2v8q2vsZoUvwI7dSNIrAgLqsl2COU6aSzLqTSERgxRZrX62g9o\
    ZdZoJKIhWiepl4iM+DIuqGfJMrFjSxHHmq5OX1BxkIug8enR9i+hkQSZUjRBWASdYBJLYMczHWJp8VOYslD0ArbYNK1XT5dPKCQIQJ7udSyxY7xT\
    BinTcl/0SCwbU8apUiBMGTyMcs6ErF95Su2dLqNbWam9OnUu7/MTFJ2Q46eJ/dHvZUeqnqf3bXjo2bFE+M2yHQvhQteIYfFVOSwSimpjjRBPY1VF\
    QyiIfUzls/hLQLYUw3guyB2rARfJlCcrKZbol1orPiUBS8h5QkvdkyjCcnniAMX2Wu4wP7EkVJkhc2OiyZ1eoOaGAaiX+CYAYdpGBeuiTfLGkGnA\
    JC8CUVV6csygiUhVLCcOzrxA6MsKKH+kwDudSXHpSGUqtQSurXA8SSgWLZO6mIpFaVOXELl4Ga0w4OwUpWtcCY+lZBwTLNgVW8cE6cQUDyJD2s1F\
    CZrBzFj+S6ktrFk6LGPjJNST2IpQ1uoTLqvl3hQZjlk6NfHU2Le/r9dXvatiZ48MEF4Z02koxhdsK9gYWyHfQJs1gEtCrR9W4maTtsHTI6iqKS1O\
    ZtIobZXcCy6VjoIwWbScjRJaerXClLvNBihABipO2dfeaQEFAMO93aQraK+lcjznTgtRSjbQPmiku96WUhLj9Eod2jjcpSIaRuZArC0ds+6QSYfh\
    aemEDNYd8PmJrxC5Flb/Upm4PpYyMbHBX/iCnE59dIPJBNdNo1al3kK3GdA0J97Ib0dzZbZbigpsGrxyYxzdCcvgcelcf6ljNqWlTkCQy23c7dvF\
    pdqDOWfplNOkxXFPJMh5iCMYiOsjJt0PwJWAFD6RGDqDHqKjBvXHdLx6Pz08Knk81pxdUiEhpbLxt8UIFZubV3ELIiZMnxcW0bWkOKnulpsdJsDT\
    2LXGh4mAk5DJuekYfcyA+0ccYZ/yMkrvYc1VoyIEyuNomRKGrbUJLfscHNpPJhla1g80mv/t0LInknbozaQRLPvPS2uEcQadzqQPZVIV7r0iMfn5\
    3suZgOaPIWGlT2H0SE050zype/q6uw+PS6UziIgTY7jhrc9FBbr9UvKBbl87BzTWaKAUkj5pJA1oTXkco49jpZeXR4Kv4qjYgxz5Xq58Mw/BTgmC\
    vHna9Hc6MxX5LHGcjKi28jCNBQEzWJYwa5CFFCWDNMfiNkqoVL/8C+bsUZx+hBjll1iGMRYc+JyTVIZ85Nn8k7R4BEZvdQPUXjbCLDO9TGsR1nV2\
    qfcUrWf2mmpS+F4DhBZ+aoJH2RnmckohOoVY8ZIznC0f4JjWLwV1l7CIpCBL/GWYdjJnXbAkLd9ZmpvGue2BsLGDv7IfHl1HFM/eK0EyjTyNSSrQ\
    hhVw31ogcT1YBsbCiwoDLgN9LHrKhNRsXGhKbiGmKnSln9eBa28uDdTv4DBdVVd6kq730839oU0wrexVmgoBzCWy6HkQ2VwS0kIDtIrlscv5xh0s\
    VCw7SXfhlA8suZjl1RXVyQcI8DFFaNcS5MLv3xGs3yxKk/AbV0/Nv4gLfhZx4KR4j6vWBz8zAJM4MT7ew2yqqkmRDk4MYcXsEYCanaL70B0PaqED\
    //cIPapTn6dlgYWqR/J0SadwUSEsvUPadwfKw/zdxFX4LtFj9LjOYq62EB+vagZx3RwVnfYJfjv9mcDbLAvJXeXMdGBW63cn6IFqnqYGmJTPGaIB\
    K+otz3OdanwI/4u+GaaPHtdxb5+VNU6hYf6dohfoRXn2En2CPinPPk2fZbHVF7Qw/4v0ZfpKpADk5d/eV1cxm89mx7C3DgE/D2d4HXNi2FuHhX1K\
    wt7a09hU0bS5MUnON6u24uId+o2KdVVBo+vM6jU1VRHG2BnDvEisqVrXULGmak3EM9hwuypqqhpC7LOzKtYizPvaiuqa+i18Ih+UP8RlrKtv2qEN\
    vpuq69YFgVON9Zv1pfO+H0urcBW5NvxjffMlf9xWvT8Gy+6yYrGF88/wtg/nn6cnEfVDQqK1tnRsSmA27lYWMSqZZVVoY0bayGIDZUXu2sVpuw6C\
    TLIx4V6rH6IAXcCOt7cFYg7hHIQAEpVQGdLJKjr5BDAFOFiCDtcuJlaVytiuePohai6jMElMHXshSOAxJ/ZE2S0AcLMmCZOFZfB+lEVugFkCOhhF\
    HaOtD0BG4XpUJuqpnV29GCaJRDdpHV27dyOhwe3WLYWPbqt55EWLNpXERTpnur5PlSZDO7eqJxk9ofEMxoRc4WlAIPPfCs8maO8552w7N5I1ya8y\
    aRVCfJyzSf762BKAdbBcXwU5R5Im+bUwdC/CWT3MGYukI+CEWPPUzaKNRnygKSgO3gJIzekSvMROeLWVGpFqu8m77mwXbNdJo7jOibC+b5XBGXHm\
    g9yqRNuiL1Jn7RBBSTnYXpMuUPeYkS9XZ10A2ZFnV8LFU57JANHyrE+a+uPsoLShNWDRnR9zkUkPsOExpWGSA09oE+6mQ2CqVwGUY9k5m4CrZr5Z\
    xwu3jwOCFLdDylaiuekLEeYyUhBvF4rBBYPuDe0wb2rtQvi4opaig91dnbuL5FQtUpH9pDETrJtk3JtlESFwitph9qTyAz1gceiGnu+x3d2lBBNF\
    vl9GJsfZgxIhGtlY0czsDVkNesy2E/VChAyeQMCyD/A2AflxDTYhy61e2wgfoqdMJpoGsJS1HVDIQ5Y2w0LeCJd5JmVd/Qx93IApdhLW1ceBY61k\
    5ul0grYb9Fx86U8GDdKQgbhhkVLHYVkP7c6BGpwymSNagIhcL8poXcmYwplM5A1Ilc0mFo5JN4ZnwB3eRx9Ai37SpE8BMzUDW0Wl1AX0SBFIIkvu\
    V+mzBgJ5xfO3wFcGQoyKpYn1lzCQlUB7E71mMp351SS9vdLp6/RNg74R3zD/W8g/VNiE175j0nfpeyEG9vCWQ4F+YNIP6UdJSdRP0Osm/YQmhpgH\
    X03/Z9LPYFvt3NUeG8wltovJGyEBxdAdvzLp1/Qb2V1VnZrIszc4xpomTbRRq9aWTu1tdTX90aQ/IQttsIxy/8Wkv9LsgMl1Ov2d/qliZMU0sP4X\
    6hlmYD1Ib8Hu+j/JWlMLaNnm0jy3cAinAVO/gji0Ew8VBMSKa7gI1awVAitD4nhbfRnXQgyvZZgCxtk0Xr7WaEOkXRA7i4Rz4RkxTsbVGYVgEIWC\
    9bfIlWaM+1vauxssSg+QA+XnWJxtqr7jTTFBBuBrkwERQghiqGzFRFMU4LE7GC0uQ0wSUwxYkYdDjJuiCH0ewKVCJKBpppguZiTlinS1mAVyYiIQ\
    b4pNMQcRqpL1NlonSk1RhohVb8fbSMwXCw2xIKa3kVgkFo9WRC6WiPMNhG9KKCIXF2D1DfU24vIsM8VyGbVaqfrTObuVprhQrILqpq+X9UxcjDmJ\
    ijGjXiVdli5WizWGqBQ0O8lXTFElP9ZQtXZzY9UaTNZ1plgvy6QMtd3MI9UYYmO0WkfUirog/vOGwA7OPK1LNCBgQW8RK1CKlIW1ds6V5Mai+fOL\
    ePx8XTSZYrPY8nbcp5huFRebohkuz0FtV3yfIqapvi4uMcWlWDIz2nsapGmFdFv5uthhisux5EV5u4idvDuLVruYqGInolrtwvTQSjI0JNMAS2ip\
    m8W4V5hir+gAw+7rae1u36n0cfE9NCIQVkSnKboQ6yo5303RLXoN0RPPd1P0gZBTId4OxoFR48odNsVV4upzwUoTB8Q1IJPf5xJMVosi3LjBFDfC\
    sPgcgc94HxO3mOJWuburTpLrFrK+HVnfId1446BXcMK7TGkPlBigQzhoA2954l5TvBe8kXIEY4pF3GeKIyiDsYdvMHWhyZvU77vpUfEQVxr2xpvP\
    3T00pkQFC/uj4v2meFivKGtYCYJYtLj9KPbPxxRFzXvvo+IJUzypCaGANEEX1XEx08niQ6YYEE8rUhUE/dT4JJ+krk+Ij5jio+JYlC/T6FyPxMfE\
    cUN8PNqogLeHZ6PghgLgns/TDfjzWf4jBk3hR7+ktTH11OtzCZbeFYa5dYChCSH0mWAVp9A7p99p512XeCEYB1Y3cflDTGOJV0zxCawpRovlOfd1\
    8SlTfBrUWVaYe9fa7q59wYAE4rO8sYSsotokh1fR3q4iNfSLkP/nTfEF5A/fE5dAhFy5zGKgv4YZ8ZUEkDUu8TVeg4t6MNC/YYpvim/FhfIEhfAd\
    U3xX8PKZ3u0DNVABaWB+cQzUzm144wem+KH4UVKmIuJ18VND/MTeVET8n/hZgrDB4hfBGLxwV/ulKX4lfh20ENmSIGBnbBoygdnIoPitKX4nfv9f\
    sxERf7STnodQdW7xB/FnsFufRiv+1RR/k7yjNmRwiX8EYp2DH/imS7zJQyxiihSxxJ6FxzzMlCDAJf7NnVtatNPHQhQpK1ACAf1Yj9e++S6HCEoC\
    4TTlcjCx7ygv4u3IkWo60rDhRMLghYSJ3Vg8mvkWX9rL7QDIoWgts8N0jDUcY5LTMjvGOTL/x7XMjoxM8TO3I8eRZzhy4xoAOMY7Joze28eRnYnX\
    klVkOwqYLXFMNh2GwzXOcEwStLB41J2f6SiKirhhaIrXcMxMWkXtmH0O3jtT36b3zli+HhdyncnXWSHXHr7ODrnO4evckOs8vh4fch306vFIrx7W\
    Asj7k/maBcTy/lR9nCahIT2QR8ojC3YD6Yv5N0d7B3kBwiRRQsvkkbl7eWShlDwu1M8X6SOL/eSR6WF5PF/nc4F+Xq6Py/RxuT6u0MeV+nihPCL+\
    ySrWQzp0yVZTJR+f5FZHjR/wluQ589OGaI0XwVFZoV89SDUh53V8vok1+g2DtJlPt/Jp8yBt83ouQUiRHLp8kHaqQ5s67JKP9qiLK9ShQx061WG/\
    OnR7SwepFyrpA5zxoWZvyUm6aoiuH6SbLM+lW+hW/ovyztG+EjlTWUl725F+1nBPHaTbYNGsFdp3WUbHgu6mJv3aRK08Hmt90vPuIbrH0lPfZ6Vz\
    PM+Zp3Mur3PuR16lSXx44FVWV/PxCj89lEMPs8ZaWeQvx80jZyg9iz4DLx/xlyF6nG/d5KcPwtXo6ZN0rLb0DM1g3f6zI7DQ6ZeuLiPKf2fET6dD\
    /XeeLujXWWVO6g+4DmUM++nlQGavwkWrdIg+gWIpR6IH/HSmn1ywDXgABeqUpfzckUcpH/eO4N4X0CfquOtZPm4+SV8+w8/V2Un6Gt47YrmLLHHm\
    OvulWl89/bblfrIkle99n2vzYz/9tDzN6/nFEP2yn27C3ZP02346nJ92hs7D2/NzU49K3xGd/A9HaVKp8pjhpFedpL+N0JsyJojK2cCb8F44m5/m\
    FyJw3+XNNbiLc11cxfw0GAkMiTR5T1+WDgk33sW3nkYVue4+vxiL6uWnleamDgkPt5jIw5/8AVbtW+0QGCufpcKpMNoYK60cJMaugE+UupJ/pWvK\
    iRSVyqmsPk7IlM9U8w+pg3cdMAkbN3HGFOV7tEr8m1VBBv0dl3kCeWQhlq1Kjb9/D3yUoh+okDB/r03w/J+UUmpwMVj6qUe8VzuToFUPlIyIwpAQ\
    LIG6p5IjaxW8tlgtoN/7hw6X+2V+r8YvpsLWpkb2m5hZcErMRpjaEjkSS0+KeX5xXj83Kp+W87TWd45SJs5OihUnRMWHlEkLt/n+ASrC6X7vSbF2\
    GE45D+WIemkBki0u4umoh1xd6bBohDnPGfnhzfAh2lp2hpaW8WBEKOVvP04lZSfFdv4yX+JYyJeX+UXLUZqIM9zly7ajgf6+Itjf48n1Fk01xPys\
    PHfhv6ncoK/zvwloPRbl61Z4RdvpPM4DS+z+EOZdyaDYLYe0X7TXwnxnj/yCB6vXHk61r3REXOmg0+JAMy9gPx4Wh4bEu7LFtX5xfclJcbNf3OYX\
    d9aVyUBLeHEdVrzLdPl2WuVUk/a0cMCL6j2DdBY3RvjhthFxD/OJkdM5UK1xlJL+Fs02xM63aB//JQckvbo6Z7Qf1UDJq4EmaZPNLd7HhzbdI/yv\
    wlsk++X+Iw8rJ7Ejz6qlMIfX5kd5bcZbQ+JBlJLv+8XR/kCOHbhT5BePHKVVcnE8KR5X38HvC7zCzAhMU/EBNU2xht2kF7gUv3hKfTJQK97iTa6V\
    c3zWm7TayXViMbSu0826TrtLVad8uK7kDE1VC/ZE3CpLGRHPOOhl+juvN3INkhUaQYVGXqVML4Jew1PqhGrhEb94rl++ymcn+emr/DRbDA2JEV5c\
    g2XKIOdbVGKIj6VmF3GJWAatSiTuR5BkPoYufFhN7Re/o8FlNVs8z0vpUbXPdMj2fzGwzyxJy03rpwWTjlIZVlUX1tfpaLVSpN6pd6WHA/tQyhto\
    xpNUx5O33ODXPLmp2Catj5ihW0EdD82X4WmrJ3a+gZmdb2AGuvJdZ2h8vktuAePyXZy81y8+2R+Y0LsGaDVOd4VO6DNc8FIvZkG2+AzPAP7A53gK\
    ZIsv8t9Mt198OVt8lU95MugdWLXqxTT2LSoVWCUnC+UXiNhZKnzY39WSJ5e7Q3yOFTfiSYp6IhxvUQFPbteEt4AO/XX3Su6iCYF5/TFNPtyqZtTX\
    BZVgd8bJiPi2Q7rdWZffl1aHm8tGxI8FvSx21spuxd7n5Mb8udz8lmKVWqgf8AibXYq5L+c3TN22lXrznafEG/AC/E0KZ/KHEr/4E+f4F1gYPh2s\
    fR6iuHu11d0JMsTrCNp+EZe9IFD2fdpvdQt//e/y6wjq9f0SNdD6aRU39T9hTMeb/2IsOZJCepiKdW/8S/UGVqJs8RZ3AZ6rZSmsJ1JJvEmb+VOs\
    s9afvkR/ugrd3S37+T/cz+frgdCN5U9+xEH8EWugq453OLACqh4fcTgtX8jAl9ZkOsC26C/laUNB92nxB0xOR7o2wXO4VTM5sijF4XHkOybKs0LH\
    FMdUxzRJdztYkL/EMX1VvmOGY5ajONIAr678iZtuyifCr8jOAC8AthcBd3qdNL+LA84Xy9Mss7GpYnVN1Y6aqoo10sYthrXduMdZaLOxrn5r447K\
    +rrGzbVVDY3Kmu1P85mRhh3e1opqbT33cdYaj8Otqpqqyqbq+jp1u46Zt7G1FY2wqltXX1cVNLUbW1tdt2NtfcPWioY16u7twzLtxeF3/83a1DG4\
    W7+5KWDvB8O7zMqKmtoIMzuM4FG5rHUDgdBWQaywCUeFbpoeYjYFa7SEsK0ZAScLqISh9mAV8daW9l4pxB6VVRikQutl5Ko0fBX5xbZ4kcHcu6XC\
    zmTh4sEWSMuUJdpBrotlphYw7vovQTuGWFsthFZ5UdBc6TwAcs4wYHYxCl+9ZTBPkWZSKwK2RBdqPD5BFRo3dIkKtFVkGSwIWivNqxKbbM0dncnW\
    VJoWjS0XNF25SBpbRdv/aH/BBFh6qMcWk7bCouscjF8EYlWVkNcdACtNwgymERjv2ihnCbWYtBNA7XaGPx//jNvCKG3CSN7T1dfRhpFtAJoiPpzn\
    EuowEYszKfuN/dRtIAxVTBuwHkS6kzZgLiCJhmJ/wuHQQg6VkYt6WMLIKiH+8urieOC/tqJj/W6IqrudrsaYeZeg295B5USYXH4fF0mJuZMoEbqt\
    na5FP9anK3TSYpqBjrrRpJsw/Uxl3qvFzxBxmCzjqJcmNnU+XxtMRm6nOw1ENc2zn/MIML5IGpVJaGaD3h3PsgewpveYdC9CiCeLXnkJ3WfSEUCN\
    2iMd1vEK0E/vlwGl4nvoPUyPxIUsfIyeMOjxeBY10nAtxKLG1ro7g56iAQPQopHGYE8jZnhyljd300dNOkYzQsyd3HxTRoyqt0EWvJueNZlmK9LB\
    v4CXXbHbFwIw2R8AAX1bej86Rc/LSOBRzsQvoFyWpRsG00s6+rehdV/2mHfI0TJgc/Z0QY0ZoYwKDHqVWHo6fdayQImlaPw8fdFAUPA4oNMwY/sy\
    t+8VXTwl5S4ezwTJGm5/mo9B/DWTvo7GDrreu+mb9G0JPxPlQytDfEcbWzDFhdH9Q5N+RD8elT9iqIPA3OLE8O26Div1XvV/EgjbgMmbPYz3z2gh\
    3Hx/adKvEOL73LESubt+a9Lv6Pej8s3EovOSC+ika2f2FIWs4OVFBxW1VNS3H3rUmW1FCtGvRxIx4YqwzrYA6h+mtrSf+4AF8mcZz9lF7fkXYEuD\
    9hJ54SNMJ1uGLfHfJv2Hzo4aKJAH+p6uDmAWC4fJYvgirrBwmiwarofBVJopDBabJOMufrdwmyKD5RFvC8X4bjEWSwOvo/sV0GmaXRSndGntxrJv\
    r1vkivGGyLOLO8Rs7ocDpjQuwZrtoiDJWdTKG1MntPtKLyX7EL0jCk0xCb1jqdnRIlNMUSSm8mjXGTR1xTJZThfTxUwD1myx7MNmidmjtg+bI1i+\
    4k3GPqwUS5+NC3W/mGuKeahXwNp0v1hgioVi0TlamyKD80yxBHZrCdBswYpewGslgEqb4tI3o9OZhxn3LTfFCqCZvg3jvhCbidW8xHR2hQyY8iK+\
    7GIdd3eRiiFTpJainqJ9PEi4uD367duH9cm/38DQWW+KavQJN1E1q/pcsIErCBmHPmnPJhdcuYgEoJbdol5cZIhNYat4TRcCav0LhnHZ4dZJeBKO\
    2lkatUTGsWrl9VFsMcVWTJlwDM2F9r4JgX5J5BUutotLDXFJfAhICXI6OqWwLTbnTtEmreuSwub0iV3/69icLZlYyIVwjjNEeybGYSxwzA4k6zJF\
    o2ji9zoTwmReGRP1U5oEHzDFxaKZv9qXia6NgL68Onnoy2vOwb877//nynMcFSRmqPI8EgpTHaE8V4pzdc2bnjyW6GOpfN+BvVt625JUoyN+KLF6\
    W2ltFrPKeoHXOcgnOXT+IJXD6Xk5FDUroXRZBQ3z6kGWZkK9XaJU3ZYuuI7qdW6hcFibQuGwGoJwWI1Sc4zUP+VWh4j0OKdezjoSPixWSJDN0BGL\
    vwxQKlAkt+NBv0QuhOt2lZ8uz6E2FtOOYWkn7eqn1JRj3hQU/TS1N+tUnOHek9Tl6eXzVd5TdICYaLhqUEJUblJKlE1+ukYrgnH3Olb2cSvcgCfK\
    WZrvmHznZvUFiad3G+8ewSpNpfTNBl1Sxb+zZGkW78bxEjFzTq47B4rCPYEKv8Udju7+mq7wSXpPrS5qHau917E2plI/8tP7cuiBI4/QQtaDPMRq\
    vK6T9OgIfRAqySncFx9h/USJn545StkDNJZvHM+h51iKzQUtLfPTYLlTJaoALuEIwBqXehHm6sV8JxpkhD4hUf9W5TtTRugMVD6P+elz6uOrc+g1\
    H/KS+I1VgcJ+dZi+kUPfa1maqm/lpfrpB69GdPN4Sv03bTKo36D9blZKbDToFPRRhI+8ImElMRh/IltkN7cIpiPa/6dHaSNG4E9P08+ah+gXtSWl\
    pwh6APqNwissHaE/yLPlnj+mvkApElBQ9zMrixqbnZllw/S3Rj+99WygOFJgXg9pdGCUztKWDRPxteu8utKDQsguht/IMe3DfpMMtsbviNu4oLzv\
    irH6kzVK15tay5rX9DpWtd5TJtv7dlamjnG3sNJg3C0s7j+sBjMc8JulPkt4+OAXOQp9cnm2yHfqmsgnKDvgFz2D1BxaMMR043nJ+sAx+q6CJyjH\
    TOVSy/xFwYiY7KABmlHG45cHVCHrlKf5RXE/D3eBHK36bS0JjsCToswv5ivl8cISKIsf9Queh7NQQ6iFUdDmV8mVuVDZbEj9zPnQfS0LNvNucv+H\
    NnCXG2I6T4Hxe8JAEfRdBYqQmzX2LJ1PqaFPDOZ5+OE6Q+RCURX1LEU9E25+eGugI+/jJRuj54Ca80JgZRAXcrtnq8atUMGc35KzVzegkT4g4S2w\
    SJTzC6um5IhKfmU8H6t4UclSrbQOc0bNAM5og+olTlKzb1jUNco8A5XPoNRpYzewirPQKTLd2B91Acdri4IMXj7RO5stdEkHtj6dKFcnSoe+3DMs\
    tmn1jbhcISiI3fzbI64Qe+XZPrFfdMuzXnFQHBKHNYTkVeJd4tpIBc7Hptz5knMqEX5T7BQ4lq9jhP7m21J/E9s1Mpb6xthUXxMHIwHue5mNmxs3\
    sRpmh4IzkKqRVFYcZksFzZbqNQjPG0RPcLAIedyaqqaKyvWhb0D/42qoampoDgImjGHdUd2aHWvqt9aFQCCMQuOi+Z742onU/d1dcKyIg1zQ09ez\
    v71VOU8kCGc3N7E8pNHKTSILxAYyfFvgha7ugIBtxbngH2iXAWQ1RjZQEM4R2qZ06XKorkMcCZReKdRjIESx899xaQjR65RCxFxmIS/OiyVfmkul\
    kEMtlFobgyeHrZP6IpVqaSD+2wUIGDTZoGWj0hJdKF3htUZohjqrRAgweVYlQ9rhbJ2OVFcdWyu0njaigjVJa4XqgJM6IZ3KEXzuImpISsfRRNx2\
    m+PoOLYiPojUcaRTM7yTt8WTWV8CbU9imfUOajGAbRwps5Y6n5T9fb0yZlQMM/gEpsFBJdguGXkvBCRzg3QJVXF6uWgZcqQHFRISFRD+sy09e5v2\
    cPV376kLxkVBCi7ilRhyJmZxUFbVBKSBXum5EYi0cwDGGQdtRNeHEUc3GRzMd9G1Bl0TAwfzOro+vnMDGlmqXm62pNdJmlZLJL+Y+A/pdEsgVlyS\
    Pti3KES/6UEXKDfdQ+816F4b8fX76L5w8XU63U8PGsDvi+fD/RCyD/XhRm8dBVLfHqknWAvoQGT1iEmPYkyEuvOhsx436Ql60pKM2CtK0CUfBHRa\
    W9BTAu8OaGVLSBgnfF7qVDip2d6zudMCRHHz9PyYxsizU25CTC/opEmDcPBPa5MrLbo4ch+SkA9NNGwygZ0m3YPWc+P27vS19Na2d3S090jFSYwg\
    YXjzBZNexJueno6WA74m1nR19elXUYSXTab2uQipcumP1CSHeIatpzMmvQrSIAnv3s/RFwz6fOxAfl8EMNwo0SdfAzzyV5JBn/wauiMskF85YrF9\
    E4NH6etfo29rFco5+dXS9+mHBv1gFH61rI7hj2VsrmuoYhIJtjNoJIkbMD0MzRu3JXbA9IAbsO4E8RfMJ6k/uU/Bp2Kl/o1Jv8VibAm5oZD+PdaD\
    PyTjSb2e/mTSn+kvAWHrYjtha2KM1AP0N0RvawtV1pXTP7XeIyJyPUal1HJMDI9IJcO0RUn/DWFrohQgt9xCAMGtGCgBdaMPOhSTOtmAkELAFWCm\
    qSydz9JN5mtmSfuaBt+uPl5+XFCSbIBwWdPb5ZYXnlIx9XUGSKbSop19oW7PvWrfKWopQgMUST/lbu5P1pqIcehPpVIqF1mm8IjsUauDAgJw7hvp\
    9C/yRxHPrcAUhWJSIJ6bndQ4AISVMJjbFDHVYKVLnGBu01jVQq6WzsO1sBGRLqfxw7nx9n5WzGQNDJZyrRdyU1MASCAJLYaFIGD5AJaPuo4hfn47\
    xHwdLe6/4+fnpvsDQebOXSmHiG/no9oXxFwaAoVw0y0SjYA1Mcn70XtYRvl7XlTEKl5URMW5qW6CgzyE27ID4YKH7RpB9bGnHNS18JVFR8BhFvZT\
    Sj0oFbwz5y7YVdRTXqQ2X/lsj28fxtFakwUL66UdXFsP9LVh805SZ/wBOw/3tFX3rJIzzy1qRJ0hasNWtDVdffyeyfqgTaHa4NziNaFZqVSsb2kQ\
    TTKyXTx9i8RLyES1d7ejHSzkk8ZRxGJNWgPE69HF6NpmQTWJAcSj3q+OrXRuEttNVi1des4qzCaJ1CBaeH3WOyFatqw4kR4yNH8XFE6EdvfJOGQh\
    KHs+eGILWlscV10Uo5xRDcEEiWg3paxo9IZ3bpYtdRlQ7CQ2t2Mh1JWjsAIJqCxTz+r/0ll4ddhAZLi4ZlDiKhnLURkBYT18l8n6nmsBYsQFiu04\
    fj1zT+KGSGgZGWcuO4xnnFGFfDLEjQrrgZmiNGZ2NvoOY3+73RR3YCcIYNEwByAhHUBEpTOTUS+hzfD2e0xxD95GVE8p7jLEe6P0sm5xr4JzeFOi\
    YHbulildgpmTuuBWr+CZeNXg5aS4vbMISNilForazLY5lipYrjJ8v6hHsVZFnFZ5Ss9sw5cewnrQb68GRvNLZIfp4eAW6TwGHjXFY6AUrBixPGyf\
    YGJePGm/YWvAwSS0sSGa5ynF8QRdzH4zXQTACJTP7OsMhYMM0TqPBrU8LAjl3CR9fbXYCAj1pbba5I+LZw1xPElt8gnx3P+6NvljmXQ9BswQy5IA\
    kZFcoEZ/phjOpCchxn7BFB8QH2St8POZ4oOZdDPufcIUT4sP871XMsWH9b1XTfER8VF+90ym+Kj+6BdM8UV8NGAlwI8/n4k7sXy0gUeRrJr5G8mr\
    mXlllMtKQN2cyQrecHXzhAh184S3qW4Oj7SI43iJ0KzUykIGkHKwYlmpla3rKXxdFHI9lX/KN9sB6WNIxEWCDFK6lxELFecghAyfdWv18S5Wk5aw\
    +nUuK+7mD7Im+TQt4tPzBmlJ8PR8Vi0vh0JZHlapw2oomtdA0byWU66HbnnDIEEtej5rMOtPUuNJurhshC5Loa2WwnkmtenvZ2mFMzSSvmP68W5W\
    ucrHYhMXDu5lCOHU3i8jOXUclcrcIerSpa2bshQq0TXyY90jsMMuNwaoJd8YoauBnd5cnobS5KdxQUboBqgxb1GeXivg6XXbGTovz4mzu4bpPZyX\
    vHmSjgwh9OJEffXwURpXprN4zEFbkfsH4NH0fq7bh3i8PEG50PKtlG+hoB+x1E9r8pys6F2KQvhY3ZuXlkPPShfQsry0IXpOl70czma+firKS8Mn\
    h7Kcxy/HyfOX3xJM/JLWXX9CBoVyjWUV3TSJyc5qugPAln8XfKguPcst7AzcJVbiTmXlVqnB7LUDEjHd+MXa8QjKtjVTuIw59EnWWAfVwZ9QWv8s\
    fmtvoMuuAVY5H3fyW7V++jRC903krv6sn77cT5leVZ+v88hIOcaPpuPRSfrWCfrehygPZgg/5t9Pc+jnLcP0xqBUfWK0rD1Jv86iz7B+8hT9Dqj0\
    fwypazo53gLA7Oem86c7A0X5G89DUCZwZVwwgijy/bQNncAj80i/DFe5xk//WBUYHm+p4eEcoDnQq8vhcRYuZQtOCwH16ho4q66dMiRSdDc7dTd/\
    TX2C364doIpS9a4QNSV+kca6QVc/wSdzTbbIsPTBXCMxptEvAi2SI3JaZKuU6jyfD6lhCaWeZR2E7DXVjzPPQqFgYHqc5fUE8SrVgxXcBscCbTBV\
    g9LnygLCTNJ7SkyE991kR0APzjJrnfwH3OcImXYkYspwra4qtSZMDffQxdJvl3vlYr+YcZQu1elZ1zz7qGzZJWX8oRJ8aB6iEaxX0Qg+PSwWqYAE\
    8Co9v+yUWBpIckt+ql+U58OyAV19SqyEEvpCqzluejbQGksp5Syvh8E6nyWfHOcGNfO1QWcNWm+wNJcfZIYk46qy2FRGpYUCdrVcRKZxO0Kd+hWY\
    C/is6eZU3VWZFtZdzVwJ7tKqxubUojtzRHXXsNiIPiyRkxzK9W555mx7nFbiUo+otAGamZ9mjahyLGdr8lOlrcbaYXERj2q/2LoVKWRVv1USeG1R\
    6Gv5/Hk00ja/uKzckJkY2WIn/xsWbZGZfDbYXhdi9OzQLXTAiYku22MqxpAz5C63lzs62TxusVei2u33/C7vFuIK2WRijzWM6ZM+v+hQBgcYdWtg\
    h4LVQ3Sz+t35rChPzRG9S9Nge3BgBIZgI8B0K2e9/T356Xrm3IgVeETcrCruzncHB1s/cbP4SvLdI+I2+Aw7n5XLt9tau7EeizuXZmCQLcnLyEvj\
    NWuuPB6lucj03fjAvX7xPlmC/FT1orzDBczId5en5mVw+dJ1Q+7TYwItP7uf3hVcwlapQXK/YQ2SNXpLk0MlL21YPBg2UpplpY/iNia+ahu03Unx\
    iPWRqDINi8elB/PWrcEO7YHH/lxDHOQOKyCX1WHiIA99pzUl5khshJAHhrhRzQ5C0NFa51lOGePd9wZHgX4Aowam3PQ6kavDR6TD8uEp3tSOabsH\
    JuR0kpAIE+vl2sk7/3Ede5NJO50qR69PrtN0S/OQOGYZRzwjt7BUcZJlT4NiRJySZ6fFi+Ilefay+KT4lDz7tPiM+Kw8+5z4kviyeE2Dm3yfXhNf\
    WZUvviq+Lr5J+eJG5i6/lZYebkDRv+9PvkuzifArtDWgAIMQYT0xW1pP5Nmnjen5GhkiIoYNBYwaPGthJBEZNIL+xWLCxvX1DU1h/qiIM5HeWNXU\
    VFMlc02vunhTtWU3gfgRuVEhBIKK+9GYTyR0KU2FA6e96YSU1nAKKbqSCgpfp2T2ug52blH3xvR17kIDtlnXLI/QANKyuGndcCNCvICDLSGYywZN\
    je/Ud86RGyXO7GzLfmDOqPT8ZTL+onVLok4sMHmEZeFsEYwIsrSrKRP20tU0lpp/CSwNtM3AMpPnS246U2YrdLzEJDT4VrjEmBr8NTFdLOCcWoCn\
    WkO+NJ4Yt8ZelQgA4XTaQDUGHFjj6WhraUqIg5kOODCZpqC+F5nUgHiW0MKhTZpM2oy+URGmkHarjFjmDtggxNIgSguEiMC0lrlBDG0o7A6myJdq\
    unp68bE2k5e3NBexpHA5Bq2S5kgHgfbOMgh0LHcfKUfeyaO9KCBfDpEho3dYqd0Ox9SEsQLSqYM6DdoXz76iC5GaoAKyNaxATbvhlpoFZzHIvFp7\
    oQovRvyDA7BGCFM5B2XSgXAH0TJpFeggoUyav2EFDxylRioYPjB6/inwP15Cd7XvRvDAO5TOUC7EyUz3anTmXeDG03D2btgAZaFTpF/ofiswDYrw\
    PoAhHuE7u1Tm04urk5B7F9MDJj1IDwX0pO+w+HuJMmJ4OAnlOhS8j5oIH5U8YPYShBZ8EGTQuWhk0GxW9ASpfTp/FNqn0K5dBoW1jLaQFcS45lvH\
    THoGt0LU4PjmxxE04Vm5lsiR0AbFZUyv0m2wQKkMtaowear2dHU2ddW07+JmWncuq56dlgD+rplql7MWDDicdSAMw2mMNuceXl9cCMRAqIfls5rW\
    t79NeievK65+R9QI0RFIP2WjQMeqLU03ssJNZ1xweB3X3gu1WYu1zmGR/rxJX6AvnotmAtHBZCC/JIAAvoqA6UlrJtLpG/Qtg76ZyB3722j/gGNc\
    BX3XpO/R9xNqhAOYpfjOj016nX4Sx6s7g/6Pfm7Qz6IN236BwA0h9kHI7kwACdpFv2X6QbU4MFZVMZWekrcca6tpBdCBvGqBtqAXy/3vTfqDniK7\
    W5RrsZv+RH8xWBsXbV31V/qbrXMw4Id30L9Mlh5xXmZXXy83orIF0ikyhl1wPi0MDAgV8cXa8lrw8XT6shCmcKjtx6LsArojl2BKoywSQ7YVK0D3\
    Pq53C9c/ogmQo8sU6bLztDqDNsjgDNjms3gB6OvoOGwFQoDlxVgW8/KSE7lPQ7PboWBpbRUBWSLbEJ4kFQEyCMP/tiIgM6bz13i3mCgKDVEQX/88\
    CZEh0mTv7k5Wj5CfiZciPMmmJy/in3kOnmSZb9OTDNdjQ67HyTyDkURxZKJee42N195iafKYL9M5QJ7IY4E+Fur7k/RxsjT+R2kh3BfST2y1Bqha\
    wrLmmSyL9w6yCDKH5g7SfHW1EJJ5+FQtgVBe+YRJr5FVg1RlieLX0XqVn2O3EpMJSDoXczrpgQSfrbrHaBLelIio6uEmfES6XzTyYYuKN7rFTxdD\
    WlN6hg6VnkT8ziv5butRggBpscenXH4gNNt9kvay/AS3OeGVfuq9M4cOdQ3TVY1+ul5+Y5huHqQ7cXrnILUGP3u3PEUm70Hmw/ReyE7o/kHa8qwq\
    Ub+UvpUHkhyVQioAls1nQXp61uxMuMHQv07RIxAzP5GfOkwfLE8DpObs/FQF1oeUE1XNcqx7W07SR6V8yyvvcPuKciM/DULPjx2lHDiwtXqhITjB\
    zTvAjS3PUYLHpU/c3QPyYFVDp2ydBB+1klJWBADck3M0zlCDbLChqAbLN2T76N5NsRpGVjUf+oUqnXjE87yfXgy2TECudCMg5+YaVJH1Jh0C/JqS\
    Am0wWHYiY7o2w41niUGfhBtP9MMU9ZA1CksNJmDeoll81Sh9hdK0qCkkOSfhx8praMIqvPcmNWoZrRx04tP8GmSMuzG+jlIeHz6NtuL2d3k+I0Ok\
    8nAy1XBKFcdVA8LP7W4/fQl+WxP0cC1jgZ2fvtMfBum6FA/5V8pDLId+cORRmsnpfjRCP+XN+HH1Lt/4pXz8K5Yjpnl+g2+0Ytw9HkArLH3V6kGM\
    87u5NL8bpj8uTQPKYPgn/o5PcImncpp/5tBbPGDykByv+dR1muc/x6EDeqsFr+t84XB5N7/egnxdupYneQkWKS1L3ahKHsqZ58pzcwoAJWaL1OOB\
    dMarNJbF1u5A7c1cs5+y0Zp5Loz6bDEmGG8WA6GGsmWPELAmDfoG4AfLxVgcTAFXqHLnRVJ+aAQ6FXG0WDnhcDr/TaVO53iN7ip7WGDVM1mtm8di\
    ugliCrAUtF/TNDFDzIr0a/rdkl9uYb6f5M9WLKcD8YVL5uBM5ogXty+mcG5z3eZGCUxXsWZNQ1VjY4xIqeHSOhchbtSChUvnzuf/F5TPH6U70k4N\
    XR/PHcnVHQgolRVCTV7U5+uLBF9ZFPl8eaItVYYyZf62I57MLhJZLiBNezvxCkPEbBMhuCmwxGyTeFBHuOmsQWkR5l5iqhWZCMhtAN5sFPK4WVpy\
    xnIHk4ddBs68Jg/JMaMJWJLO6rS5JutD5icleVtIiw3gUcXnPM6DgC3AeSylCww6P460rhweR+do6yYCcsPwYIZurleFCfzzCAkQKlxl0lrKtQzg\
    F9J6k6ppQ1zsqhqqM6g2npyqHpUOiwZ3EfE+0RDNGTXB+yg5mKqFEAJejLIFIwCnc4tuM2k7XcIlZllcRWsHpMZuuowux04Uj0alFtoJ1jcohxZ0\
    YYJAhommXAZrZncZxA08LmK2wl58s3IwAVTaXolWF41pw+KCzUFMGyDVERpceh5xm6bvCQSa4ipKt6O+/5o5YqQcAbPqkBRpu+kqaJquji2HvQbD\
    UMth0SjXmXQ9Im1oLYMtc2FAfDg5fqEwhSRy3G1vx6ITM+IOk+6ku/47krsAe5EWxV54sD5JtsCU1jgerHdwcJDPs6Q1ULYGncjVZH+ejNQOe6Ay\
    vpbRI5jsz2fivrB5iCYP0hSmCqcPMiPANP9sWOPMsSj8EipVr4oLySkL8V3Erz9JZUweLPDTElBRBV4/LVcQ+LP5N9NPqwpvUdSuSryG8+b061Sc\
    +I0jtAmqWdh9bAm/pRGcnfobJ6mZaRcQMPDLnlIyTJeOUKuDtvKTjfpNP+1ZkgpiyOXZN0AGwBKkyQ5wEhao+64BSvXsG4b2HS9bD/PTgre4AlqB\
    ekCiVKQDsZonzmLQKVP5ly9YT9IOuwJF0yzkXw1A5dtBobbJZyL6WYp6hlPC2qr74Q4gyWvkg4NnaBwOfjp8VENNTBmha6HbvrHGW/IqGWJAgiPP\
    1q2Civvp5hJJod8+SAfxdigQwwFpr+XMPgvvclmiGzVg/oTAtTpexUMpnLb6V2HTby9jegw/W5WnXM4iCKufxlB5yrQxvcVbO/qUms6WmHLCgyUJ\
    vUfQazKhu3XJKODnwn2ImN9IxnkgUrhpBa6PVp8p9a6N85ydL17Y3hQSfjWc2ooHx7mpu2s/9lJfz7JoWEOJontub8cH8Ash4yZDdzIliKI7VdJZ\
    oDmm67jUaaoXIzxb4hZmThxlmKDZJo/pdBdUs1mKlq5UAw5euW5e2coMmPXm2GUtI8lyb7IiRN88HOEBGzOA4DKtzU2FBpDJO7f6Nj6qdboGnizV\
    A6yn+wB2ZLfyGZfkm7UvQd5UXhyvH2xKEuxYDTY8ljJc2EzHBkcmPqidzDMpwwBdFysuo4uquApBJsbNZOA69OX6mAB3AW1ubPqulrLlVt7di/xY\
    j7sJUeMDkRrjRpHDG42a8EsUV1FrfrPQ4B63QhZWtF5nnxpspUm3b7VSB14mCRgX9MFm6OzFs51gI/gZV2H8npZGrktgIgOKsZu1oNqxPBfJ9sBX\
    vI/F1Z29Og6vjsHspiuow6C9YZiPGjJX4w+b+1u6e3wBUOBYMZulzzlv/y6CNQTrmHqlLxmkqqtZDbAXA8VFB6RGqQTE2VwgDp+fJP1nQxfZaIIt\
    yvRa9JiTL/ahC69Hp98w2qicLpB42cuillP5ZYuuC/hrSMVeMCum0rsbQXpJLAjZOndAUz8+WuF1d5TnvQxzn67mcvWmBS64nwcuF7oQc87dAVep\
    zk08rF3QBZt7WmoCd1jxAGVvPj0Yb7GOf6dawltbAMJ2eKASNtglx0Z1Z2+McVEtI99PCT6ok5NhbVf3vpbeqkMALZQxoevOee2x3RwN+NLYg2w8\
    QZPRgZY2OLWHe5VLP9uu9Nvth53U/3406CisWNcMuoueMelj9PH4vvkGFMLZ223pkHNhpvHdQZMFlUPJgTWM0GmDTsUAa3geKt94YA1YcqU2OJxr\
    RrN8wmQB28cDHCG+9GmTzsiW0hgEIVrMt8MRCSh4X6VOFOaLwCtOC3qPS+CatvpdSPUVYD8/h1QSmDjNMkgZvVOkoOV2SW0H3xw7HJHv0KAB/3lP\
    dCYo6fdNVjzPc9EPBTlKi9CalgrXCRxmQatiri5J1iAQzQ97VKpU32SBPJBHF5wX+Ah+D7HtwdON4euxIdfj+Doz4jpLvp+p+cBMbEnymKuPSo0E\
    n5TxWvwFHxGHzkHBDyKoFTw7hphPnAQIwCLWMgzTtEGa5S31FPuhQ5jPZwvl2WI+WzIMJdFyPlspz1Yxd7m62bNmiNYyezKLBfR+qvMjGt4WTnOx\
    cxjR8C7l0x1ZGcPyooUvWrOyb5cXPr7YzZkPU/sgdam8ruS8Sj09nj4/mKWr/HSdh7U/13Gmnhv9wOlT3OMg3a44uTtJGief5fGmrJivNsDU3RUI\
    HhZ+V8UvS5dRCYVshUVwHQAvdZo2NHtLPO/mApV47pF/35vlfYxLWuK5L8v7OJ8M0f3KONUFCkNnsECz21n8gi71MD10bGvhMWnVOob78lFdUObx\
    WSr2KAHgYFmgNx6X2fRwJmC9152mJ/hDH6jV2aH6H2wuT3txSSqrLAZoan5arnNhXZlsnKeP0liAAV41QseYw73ZKXKdualPnP1h6fFA60yEpXwR\
    uNYS2Q53yWBp/Hwiqs3TVNcDwW0wHOZxVxbJ0Hx1AzSxbAQmKy/ThlpWUrxY4qdXWMtSepxvfwqG0T8VwQ/loBvGWA3OlRkh6afE64X+xASNg2aq\
    0SKzs1x6PkOf1anm61TjoVJ80U+fUzqQLcz4840vBD/IDKmnEp8izOFAdzi0ywrn/hrCAxol/CaX/qvBN014i4xlpYV+/Rv0zUB3fEuxxJwJzBKW\
    Wd1RMkLfVo4hE+HyIRvl6rpSL7f+91Tr47ZslJ94fsDz6EfBz41Hy2RrzLvvoAusxgnnywue//ueMazPxW9qTL5cihkj7JFJMufxpMyxOPRQsx4t\
    3bcw0mxZdpd6Wt0W7lXKpApsKeSnGn29+l5MAXFstUUMPLII51aw4UEJbwiPPKl4Q8SWdkVPV+e8DT3wOQ1lVnOxHOcFmdUJmpubyFShqpcyP6tu\
    g95hslRLjI+Rs4zfYpnUJUNEBMsU8JbGV2ZoNKoA56Il8FJlkY7SeQUGC3O0Y1QZA4LewoBWwtkr9/tRMLILwa66XOTWvKsbX5L6kfNNGDa4WO8X\
    GaUBe+dyk1YQt7mhSGS7yA0hjR+lIuC9VapfXDBNzurs6o02Pl4D5nVMBmsf1hu0LlozoLQQccKLB/QQ4V7i0D5skhHH93Ud8CWIOB7NOTTa8D7a\
    vnF9LPvGpCjLMKu1rVCPXxxbfL6Nto8aCOlSKGkvSwYI6XJqAQ3UAyahoDj2AHYBjy3LMqGq7tzV1aRoq0LiXHbRbol6s4mLKSFNlLX1Vmo3mf9N\
    C5hyYjh1YEZ6bJB4Yg6ipBYKg7rC8Pyaun0+iefXSbkopbSG5pKlMgm/j8ewp9gmysj/11BtLrqRh6GaZ3rOuwDb5toZWKRupdsNcMZRQPESiC1o\
    nW2HFYAZJhHY3vO2sfVQ03tNei86Psh9jCKki6CqpBPHE00aCNFjz4oegR74ITpqUH8cNau0qY4jd2ZKLrb8K50eUYBxrggl51r6gEkfpKeS02i6\
    qUFhxz0Vwt4doI+Y9FHcArsLo26L/TVaZXQaXgzOS6SktI1og7xl3J7nkgh+gwBIvp7W7nZgpZYm6rPQSWqAZY4ljUSVR0w6JQeQZvRd9DwvI51d\
    2ubTRS9KOwsJ3uNmDvxlLB2vxJJWurmvZUif+UEe1R+ApAtIJEcnpUIWnzPp8wjqk0hEiSp9CRPxy4khFgOW4l/hfEs12gc+9jWU9+sQnG6IJzv7\
    Jg+sZUUaU6S8CANuxEXfwfLCalY0xfdM+j4A6EbPjLvoR0zKLStiwkuCksgvBFE35tsPu5iQrZakoRqF/CmIqP9LGoIS693PtdF0EGdFgcTh2a8w\
    I36tbZir7ex56Xf0BwORgJKx56U/IvzP/7Q9LwzMZye36ldn0l+wY//dpB/T6+MM+lsmvR5plUtvJW2VS/85B6tcg0nDVC0GMSQHlSmtcnF062OG\
    PkKNzjujFp9kgqgMuU6TSnVEmILw5BNaLHIHi0VyvFMGmQ8t8+T7qSCHpvqhQZ8tFd7prPt2eeYM0NgyD3OaBR5W15YBF6PMsygk8WK+XhJyvZSv\
    L+DrYVo2SBfyRYV1gbgAlSNQxfDJhfJkhDY6SKusL5L6XuYji6U3O3PZhVrG4Q7eUArfBm4NVp3o+tRwfdBec5UB7iWenfxFlLi2VJbET2395DlN\
    Et1gT+kQ7Q3aAV5k8cqlnPsqONG7QfJLuBK03T75hSt1i208TZ3MK++vYU37ldJ9nSUIc8u083phbUmp5warpUo9NwVaZZhuGaG7UljjP0L3gIH+\
    cknw81KqkAupQqHBy4R0TobXcDm9L1CM+2QxbgesPB93nKYjXIwHalla8GAAzmFxAM7hEcA5XFh2kh4boScRbSEf515p6vCho5RRysX4sObnZXE+\
    U+o9BaCEETruoNJg0SRbn6fZ+ocM3jtl6YD4fpIGVfOztElZATxwmvzN6iPDsFc4zYIE3PK8MEQvlagHn/DTp/302WH6It/zvOaXlq6L/fRVzzfU\
    OQ+LbwHCwuX59gBllgQGip++qxJUBhLwyJwi8/+hzr8yJKUfWBz4G6xMM6VBRqFG0EPkcEmpBOpn3UpRt3h87TbID8SJQGK+5tuN8nZB5O1MB1YJ\
    PRqXaEQRzKELS2Uf/AQ++7f66We4VRJ+a5h+aSFU/EbZj9Kf+f2/svDyn/QvZT9Kb9K/uaAR9qObBwae5/Uda3wMWUpfS3db5R5f694IQ4cDsWQp\
    gRdiyVKyN9chYHFdEj7eCBWcFZU4BX5E77BLNtNQGzu7DnYGIvzKesCQ7RydovOgHR0flJzkQ0hgGjDgjOXBPJEmSZUqkk/BYjw24FAcL8LQNrxp\
    2Q4kEX5uNs0xqDg2x+ylEtkCjX2trVJjAW7UBbRuVln2sep+Ns0zef4uGCVfLW0AsjmF5WXEggPZym46D2bwS5JhuM+nC6DWG60lgpslySsMWm6r\
    jpWGnppviG00KY0EWMegkeh5g5QWAecxvc2q7Y7Dthi1cGoOOp6hxkW7UeV0WkfVMpZxbNOADbAciOmi7KZaqjeoLpF1r7YoGKUvMconTQs2hgMf\
    W8GMk/WLnRiwM3gbseaioy/b0KmX004Dwpik6NRWiVr/P02n7ojld0a7glaz8Wx6O+BAPzq/M9qTiZciKNzu5Cnc3nOgcNMS+p15sPJKA9ExIdSt\
    MhJVR5IqQiGB46Zpf7A8pmxzYQY6gXVuE+H6VThIky1r0CLeLlX6ER26CU5ak/00rbb0DFWW+mlWP+sAPaW8e8+FcpAJlHIFhLP6KE0G1M9RGQ5p\
    gmeNQrriPX1to59qgK60GnnxDTgwre6n9Ky++Srm0CkmWJk6AYm0Slk4XqrIhbdonUGznWe5SCmSsMAlaIuJBi2DD1LI3RR1FzG5LtPkgo+rsJtl\
    fV20X5MLV7K8ry+SXLj44388e4ObCD9bdxPL3TuCWDgWw93ESp682iXEgz0EA0Pt2uPUurveMuyOoZsJ4pWGRy8ID8JsE3E5ozUYuznaDjMofw2h\
    GRbFFHQnpX4JJyLyqcCA5iXWxl0YIirGLjVZKmvwXpE0tZNeIS6Je295UcyE09KseDqbYlgNnovOBpmXmFQKwiGtvaepu88XjCgyT1skMg2Rvael\
    UgaYbeiTYcIhHFfmgkHljYvOk4ZZMxFXRpIAo9ffLJN2li5awVoslTPL6fa199Z07a61BoSLzBBV00xabVIlrbFTNa2FUoZ1PtjBeR/q7Nnl6+72\
    ta0+3MsVaPTxSEGkYNoAMi4dXVADW7+6UZJM6bx5NxjYvxNTRo3Sq+Egj4TKjq7WvS7YmGVZAxqmeUxZ79uv7QDHouzNQCeQY7wR5nt1ffukOmk7\
    iBt+fClPSe6bwJhHx+D5DgnZE70pnztuupur2WbyIrQrKWUKekaCwZSFak2waO2V9HNUoHW80KkxX+IqMLqp16AeGwVGH74VNKjKCstfuYrYGx4i\
    TyY4rgJTnYwC5Bq6zoDFu60CRPl9xFWA3MQJWuSMuYUXxe1uuo3uMOh2W7pXOm0YGgaB1YjJ2PCEWw7aCT/fzd+91IBMILbs+jZ6r45QE9S4JCny\
    ddN76H508wOxBNkuoMiIciS0MF/OWXr9ngASTGLp9W3AgPkA9F9u6SjXs7W9dw96VBrzlYUqemzwFmQAbjUbXbBJc7a179oVIHLSw8R46qisojK1\
    FwzEd+r+GH1/rL4eJ48e7Uyfqv1iJPEiQD5BKPWkInaYHBlUTuos0ZvqLfVM89MMadg0t9Qzn8/rWBbHxMwMD5MzS+AJz4TI3H4ySz3L+e4ApZd5\
    VvJJDl3opwqESS3zrAtcpx+x/GoHqRof2QggTE8TJ0jnxz5tEBXy/ja+voSvB+kyJd+7XIrqmMxZry1o8g2aacBMSQr5UiPuKhnLzMvCrJxCH3K/\
    wnlNk3LrNOlX7H1VO0lv9FNrTYluht39NE5KAJkWvCIo/rtc2i+lpL1FUzhbKf8jpp7LdKalGpoX3vOX+WnfCF0J2ZOy0DoWyIH7JXsV0h2gg/rN\
    W7g4ENVdGnjzkBQWVrHo7V2Q0c1k4eSNVm94bsbhVs/d8gBYydP0nuaSYbp3iI54HvRTv58e8dMT/XCP4Rw+CKHdcEqwBHkQ1GXqRrqNh9k1AMGt\
    4CcDgcoc0zjHl6UsjyhUWWihnlbDpp/Gl3o+wudu2fsyKuvNQlgff00NnuyCR2lcwS18se3I+0N8d1Cm5ehrjyyTUCU6S7PUpexFecMR/nyK7lmK\
    NBz6z2cPz/4wMwL42Tr0SESiCNL1xRgOPTJtLLo1CC0YQ7DlPM5s0vqqioam1VUVTUqmJRDGa1ND/eqq0ACPiPuoAdW0bCqARxagiC3AmgjEmdGJ\
    yNL3WBb68eRkaTLUW2IHoyR00JIskJ7V+32grVwya66GgVAH8aUa5yyWmw4F2gxFUYc5PhdL4Y4B2yF7dfgcBS1YpoMDShq2UImDFshwhNKFOZZs\
    byFMhqZQkY6NmEt56TRJ+blkWi7D0lZoHK611C+72M5FaW7xqFyP8G3LZzmJwGJV4BHXxmYy1iPU4ijtaTZSLdwAkyBi6xB3PSSwmMUxVClgw8ww\
    UxiJbcgNktrt6/QdVMS5lLVeLNEYM2gbXWLA/CeKnLsU1j0hKFJIerl2Y1a8Tm64403Ar7YtnjFDKxxadstIeS1xWFAI0q7A1/YmI0JbqMIpdr0t\
    ERoqeKXJtGhPcmRoHx004AxjS4YegmdMPDLUzf11tclanvqA53I6D4JrtQnPuUWEu5Fulm7NyUeEuwUfy6ir39FQ1bipvq6xCvW6DfCH9aFxB7fR\
    nSbdJe9pAl9DHLK0CE8lxCEvGamtHbxCunnaBiAObeIOOi62osnd66aj9LBB748vZ3sEBjJWMN0kxGwowOMYEU+8w67WqKtldRPPQ8TOmf1pUOSZ\
    toLZj9IzBh1LUjAr7XP+twWzH8mkwxgZz5ms/3w0LEgHncjEnVhBOuAWk6wk9flzkKSaUcE5EiF4kZaokpaokpaoKnaDYgTjgJuFQusKRerK1C76\
    vEnCK5bPKjU5vpSZk2neHJoJq4LTNIfV1iUKpIvvzIWIdj7fXggR7WIE2mDO4vxBWmaJapUqXn3yQmTsqOKPchVEN+D3/bQKItsJpTLIwYZ+Guvl\
    001D1DjAN89QDnicrc7LS0YgMNk/KL3ml0BXvFXfGqEd0MS2niRflrj3FBzc/dThXJkivfdLRyB2AET9RkDO94JGrgK0v5+uOkqulJUDtBBIWOrj\
    4yQqlvp6Qa5TPjhJ15ygGz6keafrlziRz62goJ9V+d+BGO3zJvVTibf5JN2d6zwqY1EsA3195GHrPaBlyeTvkcYT6r1+6gJOF1L76b05dD+T4Jfq\
    O3PlnQf5zka0wXzZrHNLAvUpCdSnVWKFIXLDfJTYN0z9QNnXtgNbA+X9iuLiPsR/XwGC1lSDqnLOskRPoQVs40tJx/eBjp8Qdpf/yPt5jZKVs3nk\
    EAK8gF1Wi7T5gb4r+QPkEnYXEnIhzLO8eUXnMRsRAMKSYzgx+aHHao3W2C+ZgqY88ohC27+7nwduikZbU+0n7WKs9h6kAdjOLAs2C494N7Om9GEt\
    mD/OuT4rgb6G5Pxx8D64kYZX5cNRjl6IFNBfdOORX+dzOfCbZMfiKFIlgsdZKnmcWHRNLCYnpmoyInC1BGsNJYmku7NijIIoLEl58Cd2Cg0h9bOw\
    g3uCGvgcKQ434M4QWzI1AaqRfFtxWQEVnpO8KheC+DFw+Y8lr5qq5FW5QQSAc5VX5cLXfwa0+wk8x3OB6lQCH4lkPMfnBvQH8yG4T9P+EOnqbHEA\
    KWqJlIoHfPnSbH351DFdH8OlVxCVYEsREv6xTwdZaecNIBPrfDav87nNpcM0fogmeYpY25brZE2bn+YMUhmc8+bJBGW2CRZ4c1m1tig6RaqV4jy9\
    ZYTPqeESx/pUJurwK7CbU+DwImbUhXJG2TODMVFARmPPkgiMTLNJEUhko+OVx8FkJdMCHPOMCkcsD6PDHXQZSor35FErnWzcNJmKDDljYnChUwFr\
    FgZOH62PeFsWB6GyjM2jzSEJPDnw5cz/YLJ6zzEotD1YSfU7UbIsiDkk7kcYi5PBM3sRQH2oIM43TB7/51l8dAx4qqVJwFNlQTwyA15V7yibk84Z\
    S58st5K7WLERAmRwCm+zqZosVSazDoxlKaMlaUogJN7UJB23JYtXp7FMjGYPKnuB8RbhqQLOIel52lkTxEHBGRqDg58mHdVS5oIarxikAm3POV2R\
    AVkgMeCB65Bx5xysuB8jzSmVGWmGt6QwK+WNMj8VW9/joRRIXCITb+LE0j8TH3mVSeOT0uYg10+lhQiHNhPEyPgS2HDOBx23ZJIfNEqBvH0S9ra5\
    zwbKlMKblIRuytS1ysEt+Pnqytuuni9++fiXtvISj5+tyYDFCUesoO+PYTJgJY+1irobNzduqq6sZn4/eWxKQ0YO7YWVfk31lqq6qsZGVgUDtaj9\
    ADgld+PW6qbK9fVbqhpcNI451GCkmKKQ5RULZcj6maMVpaNg7g2akHBmSBuAafHTqCKMx3qaCZ9MZ7GkjQK8ZohlT3rAI9U+Rrfln5Iw4u50CORn\
    xHEVmiW3gU6JOVRMXhkqJtfOnbBHkybpvPjs7vD1QiE8PTa5FXBkdPOaNd/AshXbnmEBli8rAE/SNNx4EDmZWNby7EILoG1TZbjatxca1gXThozW\
    IDgTWnWZyWqQtCBKGEqz0mRWltVFTh6HexLCFAZqlvDzq8NQmlywfQhxnrMcTKOc56SHaXznORcEwGPbfD1yX/VVobHcLO/dZEDyZofuUw27h7zi\
    baFZ6YfL3mm0SWktYYb6Zgc9S+Ojkkr/0jiBDCxf0kinXOk5miabjGfjhOI59o61mCmtJrUBCNMMTAfOQXoRJe98GCiRCx5j4X7RYZ6mlu9YR5SH\
    N5JZVhQh/u1ig4RUCguezCl7IW3eLxGVon3ekeAQIuns/69BbrqgjYy2CPt/KZC7C6Jnd9ATNSi+jm3ve0sUaI1lu2GHb1QNf9W8cCZPP1xmuade\
    PFpGOtmFArTre0y6B9BPqTIA+TsXc0UCSFnxzxQRmdbGayvWaydwpezJ5STyfQjekQCa29/SymvbUc5+ry+U7ouOTewOuc7g6/BYxGNlBGLE3vWE\
    xeAdouxnNQIK5J7qca78CHNHp2l8s2OICiyQlMmBJON1kgwkyUq5KyTRlECiPJ3IjUSZE0PSKJtUjwxm6lQ2ByojwKZPG6bZw1Q2RIus5EtoqU6+\
    TAuv5qnkv+I8PeerKAArPBV4GSeVU4apCicbncOIWLvCyqiBGnVGW7XEdqOnCX5UIzD8Hqad/N0alfUfWEa7yLMLPlTIaS+f7NO5wn62R5/3AcdT\
    nVsfOUxX6Y9M13T3eJXlnSjtLi9eu7ok5IVr6Fr9Qrl+Ya5ssT32tbuOpcY3yGqmDMOpJpDPXXS3zmeixrAZm9nmLRmmd3veWxqS7r5AAXP091yZ\
    PpnOSnHEJsWusBT30wM6xSRNW2fJStL3UOgHvYHPuTH3Ap2tiiU7e6JMiHbw9AdLF0GTL/zHeeO/wYMYvyI7mrzR19nexSTS4Qii/GpJlE+Mnd6e\
    KjewsuXYOUjzgsfKuaaKhqbYthKI2+gCzJQycfhvgKSkdfh2SWlJfFJeyg5DQBLWt/TskSAJuZQT9PHBWQEU+SZUnTt7gJtqH9Ir1i4TSrmw6HIK\
    5ORFcQjrabDpjeODnxGw843ShEvz3mQ0whZIqK1GWIoK4mmEDVj6xlacL6LzDODzxCe1lqBFNamVzsv2+SZdAPFAmLTZYwdvtpxWGjD8jSTCJA2d\
    HGb6fGUMXK7k3iiyxHtfF22k7ua9eaMBijiKTq4ByEoikInlARjQDN7Fq3dV7FSgIG8DbGJ5ACc0TYG5JO1BjnclWPxmtRmjcpZLT6RHeSDCFUaL\
    ZU4RNHq0l9LF82zbkHqdNsZGMaTJL7eKycWo717j29XS19GbCM0hsVs9aJl9mLhtqFsX6OD9lke8O2ARbKMP6ANtm66/3tQVC2IyeX9xlOQwvr9X\
    UGWsVyIW0Hi2P5qyEdK1eaKUZQlpGxp0ilGCHNAyHixYIdepOvyS2mNm6+2oALSNlKAP0XjlGqNPJ1pSqELeu9RLv9P2iw/z1jp5BKIBuBjfCmmT\
    F9Km+XWsaF1YdpKWjtAyuBjPgT8MX1dAFztM60eoLkWqWyfi5gg1sC5xgKqsG2GpSlWQaJ1yCxSy1X5q9uXQpSzoyrJyVpmgCDugkDygxFut/HcV\
    EODGah3fFIMnuMHDmJWHq0LuGZAvyLsVUSmlcLBN132WpoQQ/WgC178iB1pRLuvuFF2yZ5SVCLpbv7NcG1dOAyhbh5e3745h6lzJel1j0gCNLVFV\
    rvDTlccCpXbB7zyPhfyZFZzTQZ1TviYJxnhLuJlL+eenQ8f0B1UPXxVOEjxS9ty1r3OB8ZtsSxJAQhYZ4VlrDifESh1LSJdVWb8Z/rw7tlbXranf\
    GnvvN16DKkOLrAriuBBgofG1dEcHX4nYyKVScKwBJ4FRaDPGy409dDufHC/WpdI3FmgVyCSMkcnxQ/oWIfcQ3ya9lBqv4XUL8CzM3QkPik2agweh\
    Xky4L91uzHB/pqBsLCqYoRSJpewDjqcKZoi0ixFwZaEV5DB81Q5hmSJ970iLykn73Dm0jYhS6E3Qy4gpFXo5lDNIeda6MYFHrUp1PeeGBkD0qIln\
    ZHAEgP5P5ANP56msXFcWDSv4wXTYayAB5zRAc/ls9lEyCo/S9HROypdeZj6GadFqiLQRFqtwKs/DRZwaovqJavovkcVNnYwIBx7hnhJJL2+/lUck\
    1wq/abaTo7elw6f6JmKCPCwnSGG8N2I6vyX2j095478QSSlx+HKuYvu+RPPxnQ5/ZANFqDWME7VrfWFs89sC6OCzoFFMQgWqUflD/e+LEsgXt+AT\
    MyHinp2UD/4cwIx6468J0nPu3J2q0mkeLTCg14ktcloIk+WEtqrngfRemrzTd0EAv/9tqGDTuY2sIEwRC5/0xB8H0+tKWP6sSewCr+j00UfbtQj5\
    JKLt1mBsGt2+XdyULN+0BNvxOZqLEMgpkn9AzaVpc0PYloDbm9xc5YtNakbgdjvr05Q3XBA2r+7B8hLEISjnCihxWFF7b2nRTl9rS1+PDwAFYVFi\
    AYiloLRmtmH4SBp+kcXxVAYE0UmE9KojppD34OWAr6mF5B+TjZVw/gp6bBSenXUqpFNDuAjaDfdl6VAexYTJ+O3xmTA0s+W1N+oo7JYLXzyjX+nJ\
    986qMFDmmzDvbn6HFeZJwS/cTncasCdMysr3LkQV+N+28r0tJvzCezBCLPfHEIVscggL92bitQiEhYeStws+eg52wak2obcUlRcbWYFCsMJma/Fy\
    gcQKg4UEAmsh6FYBbHYnDVKRRQSqsLx46ff8MTBDnwfQtp9mDFNxLU75l3+S5malvHGKySvy0/mlZ6iQ+aLl/ZSLfFcp24XVflo/QCY/dMG4AndX\
    nSEPU4DIZtVJalRhuZRFxCqJ+rU1h7YHqMuV8jVmvhBea7zn0jSJ0qA+v0NF3eXP7OQMd/mpvbE5lc+6hqm7kVktnSsKyuLdd8nwVDdqiLJbZHsZ\
    b0EkNceVSxNAdV4EMIZbtc3nu7m17mFpMaTBCozhQYS6iLT1dH9g4fi5zM7jNz0GVRrYAyPI0lslWRp/24xpp9ZUXbkxNk0KF5nUuqotVQ3YzAJs\
    FFMXDVUXbWZh746m6tqq+s3a6w0kbKbyegu7D+gno6aiqUq7wf0OhIqFvTAxeqmqUM+WncM+n8SGZpkKpXVw+yjoic61He279yQUSC+LLZC21HVx\
    XOPSwMFBy5qOkyaerJ0yomfEphZCbS+JbX4Qu9HCCO3ZJg+nYsvsz5sE9QN6thRvlSVNX8/TPnDSeS6f3NJ5zk60vpBma8vSAirUaNvaAa9cut1p\
    v7ki2HOldXU2tbfu1a5glkfO75BkNeKLu90KLrsK9dOkfeTm5u7qbAh4t80q3lCd0MENm74V6clOVStxH4IERwylbUYA6yFSSt1ITaMX3BrwjLM3\
    n0xn2tIiIkcJR7GZLoH3nDuMMnUrUAiJcj62q1OOtgBZUxDbpGjLfydkpJtL6cNoXIl+3w23yzQ0brsWrb5t6OZ91GWAVJ0Qaz6ZtBMy5KW2GvGE\
    1doSQdpzJ3X6Dsq5r+Ts54DmdYiuMuC1lxmi/0FAPm6nq2Eo4Wyor28KMIAhz7k1r6XrDbrOVgR+AwC303bJcEmCNhZHv55cCe10NvvoZsjYb4ll\
    Nu+cqsmTMbx+ROrt0+W2GUtvP0FiIljXmbwwZIVcw3VJuS1larclkm5LyqRTCbcmavIHMWKE9LRwsNjUgaEmz4vk83SprZ7BKWbKHVuJw89jMmiW\
    9GPySkemuSwIy7B8mKQL03kgkpZ6852DdIG3KPWagDNTlnRmUtkt0FRVIYxK57Ng7MIjjzKtM2WQKvBnPiuLKxXFsVYZb3r49XW0PvB6iizrTH77\
    vEnDVD1C9RCab4ZrEr68NT+Vs9nuneJX4Av4+uXMD6rXPdqiNU0WVT5nao3XVdlsO1k2rdKt1Rao5adpM1Cr5g9RWzlop/PgqrTLefm2QdrFX4dE\
    fo8S9l/Av10lpZNGqCOV8p1Kg53JLF63zjNb19xAflN8z+gEPdSrE8COQ4kZ+RvL3C2XcgOqVPdCa6NTTdbZePDNE3QQYX2uGaGbHGRryNrw9A+f\
    vohl5/jZK837eva3t/L8j6C1vh5LaW6ljxls3fJblZRRbIor9fsSB6fBt6uvF0suUALMvs4W7UNticRHIyh0ByN+xrCiDcQ/iSdKTO1Vq1ZCkSIX\
    f2t3e28vEqcfVGdh+vi6hELERCttsFwbwsidQrg9TrLInSmj0gtMDyj8Z0p5oQ62OU7BAsyRoRpwVgJKhSWUZbEllKUgiSZAXJckBbVQRmrXZEw6\
    j2ZLTJeEdOYCYvqgPI4oZjncPWTA2XRecFYZkMLFFiNWwEskzHKtFBCZa4CPmZTbxzqEZnQH5W2x3D6k/jwSmjSdX5MaczNCXiaoAbSiiQQWVsAo\
    6Z2L4e3XnAxywXZp3NzKgwpvXWrSZdAwpu1q93W0xUWLc8EQVNm7uXnZ9NlhDITYL8tYIeeCx+aidomh1gqULAnuODoMNRcgCESpG8iAEtTRhh6Q\
    MdRHG7MQHXVQCvPddBgmRleF0SkSgqMHaALXwDGup0aaAM4s3h7f1lUHn7gunrPflXSDSTfCKvMc3PquRZTNCfBrjeXWd7ty67tW4Qvc/Tbc+q6F\
    teVdwNSKG9cACQOSpQRufRksXnjQAIpWlE3QQwj4ERI6NJZJTDW9H3E2zYC3mWa4Ur9vADErWv65ViPkQqnwJIbyBwTV2q121s6YIMCmnfKhNBA7\
    8x1FnA2J3nBO1qcSAiG2RNhFH7O8TYCYcByN8+w7aAv9XNDHxU2DNGSQ30YyfiMCttnLwz9Kp0w6DViB/7JpsYGoJQk8YGwl0K/QJw36RJIS6E/R\
    p//XJdAvx5RAvwre6HMmfZg+Ms6gzyYles5EBJcIsfNryYudv3oOYmd3QuMCS+zs0WJnjxQ6K9gJ9ZwpJPlunnzPAWpAw0woc4OJfHaB9jIuY3as\
    gHmxokFY4AzSDEiTZ8GruNibxwyRlxm0Ugis5w7SAktgvUhaOyGbH2goveeZnZhxkhafpPNP0ooaFbNgNSAmJvH52qOUB8ue9YO0FjgTdYN00QD1\
    8dMrcfcojeObjSdpa2be43SZOr/Ec7mfdnr2+OkKT6ef9teBrTlQNkyHTtO1QHi7fohu9tzmpzv4A8z2vdtP947QEQddP0gHOIujfPsiZhAfOfJ+\
    ysBHj6KGXC4EmMyiz3hLTtETEKV/UPGLT0s8j5R/02KDrjSoOu9N2pYJSIKP6KpepI2bYEW9tp88nmf4pJhrO0wfH6AZKJXnBJdJ3+WCcYmAmOEd\
    ppPDNHI88BlmjfIuN+gFzu4lLf0+w93zGfo8fZG+pKXfX6av0Ncipd9n54nte7i98Ztty44FXPRmbNoTjeu2QnJlUxO+JpmzkJWyqrOPSSdjU0PV\
    pooGpm+n1yTMAorw9fU1rKdOXVtVV8kvpa5pqKhmoWBqVU1VJYR7a+trauq38pJUVbe5dsaWihoWlAuasT2pzF3LWzuirZ1clIrGy9ZsQoCTyrPb\
    DxVLMV5HdzS0VYWBCxcuJkm3fxegbAXQhGWYRbdmgYKREGfJSIgaTo05IvBX2SFuTrOK5yRTJTeV0TyD5obTmIeZ0dmnAw+kt4AqbO3af1hGTYta\
    5KptbknJWpDQW5pcGGubwqWA1VqIeAVhLlhyXUwQHR6jJ0JBcF7E4+VJlAGqgYjFeJmdrUHwRR5r8tVVgcBAq5TUjPho6KNLH9P10a2PMkBQ5kQZ\
    IAhyHhevuuM4H6y5t8lFj+hqIGN6slKGyPMc5cmLCU55kS8vClLlRaG8mJwmL6bIi6mGvJgmL2a45MXMTFa3ieaUE5THqrYTlM/6tRNU2NicdoKm\
    NDYbJ2haY7PrBM1sfI5mP6tjn2CxV4XK1vaPhrekcIjmPKsZdi+V6ATTdLifvBM0u3ljivfF5uX4Xm1KwTCVlh7X6Rfy8q7S53H2kCi5PYLXsMUv\
    kziuP7pU/j2fdxG1WLFagpavmhi+WH34imc+VMqiMfymxl+swpcpx/oYYVaCL8SSHnnk2lJdX5fQyHI2c+8evaCFK+GymYUZh6UrWjeXKZeykPuc\
    sqFqXXVjU0OF/KpKCS/eik2bqurWqBtgbrNrKy7eUbWleo3MoWKdVvFBjOVqqGrSuJketSaGR4lxh5Wj5elRmr8lI7OKaw4l9TAtEqHavb/bt4vl\
    a1JQn2cf/i98pi8YtQW3BM/p4CabYcewaGfYAN8Ch2kADwdFfqm7VPFY6tHStroFmrE4Zn1t3S2wAU1rRfQee4jP0cB6pu/ifLsOSi1sWeL31urU\
    8t3U/Viskt1dU30qkLK7lWnJ9jbuc/5kyShQMrnSe1hOIxW7ssnkabpsCHWe0cIiyX37dduaKpEVRSDgS28zBJX3bKVMgO9wB+3WkQcqOju7+pCP\
    EtkayFQy7LFhXVw+7Rgsw0qCRsdpYG+vPWdTS3ufdklIgKJep4E/g84WkR7LgTEPq4+NWlQHV42KHj1O5fafzDjGMloPZ5tNgm57B2tkX95kSoS2\
    ePK/XZJ4AzS5QoI0aUTDNVni7C2x0Gw3UyPItGaJtKBR/+fizPJXT0wZw4d9QZAURiY7JXkmJZijkKLvMXkXnYWzKxDdYVYgBANudcLJSz7cHwDQ\
    7YZ2dwbOeiGCy8fZAej3C3B2yGRh+CSgsV6ltZsJJeJBJWdMibhUdabrvQH0Y1kcxyV7IefNAAyWBbvVZLppVhD39w5p4e9mEd+7DQgKJ8VdRkx6\
    D0SB0AqvVet7YpVBNT7DssHZQEC7L7Ya4n0A16+EWDBJNcRD0ocQZ0cROmwOqvewRjU9B4vbx+lJA8imSVjcfgDD3LK4DZhzQCOAbGQ84A9z37fs\
    klt+UfGG+KHEsep81KRj9Aznynu7WuYSGX5vw4z5uEnHMRUkl4d8Tpj0HGBUx8h9YuseX+d63l6QdNBkPntBgONLp2E6ZdBIIkPh09LNIwxiQdAL\
    4EJm4Xsvmay5fUaq4rGJ4uEnoJZZhbNPST/HdGasP2PQq7GVK5/FNwLwyq30eZO+QF+0tzOenalPWp520ddYuBMMclZ0sKWnSG5TvjYYFCOmC8r4\
    DZO+ibCLqS07JfyffbwMtNF3TPou2khxy24u+PdNFq88FUD8wq0fIarqU6HaIIN+ElvY70LU3JR2iD9fR0jcSvpFLME9WuqXJv0KgXFHCXT9W/q9\
    Qb9LRl30B/qjHGZdLF3eFzOkxOv0Z5P+Qn99G6qD1xF/9h/4WkAjgN74l0lvovlc7T1yDZHRav4NDeIsdMFZFurLLpCCCn5BOEyRott7TbfEm+d0\
    ItUUaTKdZDaQzmWKdAxFCw4nEit4WJhYqSeli7Ei0xDj4ugVRRb0sqF6RZEtcg2RY6d7EnlifMIofnrQZt/uEgW81vOgDa5QRaqr23pcgr9awM/a\
    O8uAXBIY2FYCN1diiimKxFSbIFGjiOGeIaaLmYaYEa2CEbPQ1IG43gLRGkNmWHuPFboaLe41RYlscUmuugQrmecE8anKYeU/s2dZkaYui3gO9Hap\
    Ccr30Q3zTDFfasClmb8QC6H/LeAlQCw2xXliyTnYGwlxPvzHZmWIcrHcEMsssXxcCgZE41MWevZfeE8Wq0xRgTWD530j66JdopK5shZUvMbX0s3i\
    jxWISOl2CZapgZQQ66TjCSpVbYoNEvkK6KO8s4oaU9QKlrml9e1vk2BX7xRgCRpqkykuEg3/HXs21IvV14uo1MOygC2m2CoQE6KFF739PMGWF8fj\
    kez1ZZAA9O2D0SEPwW2m2C4uAf/R1V3VAj6qqDjuS3O24LXLTLFDXC7dM5m73KdCNgVfU3dReT4wU5AidpqiVbRJtTNUOEX2zMCmbl+bRAPisu0S\
    ewyx21rUo7M1Rbu4gtcwbqVa0AS8SBfHzzOwBKR+H3XoNEWX2B8f8x9jh9eiHtGrvbHOH4U3Vhj3hy8eMMVBcSgs+IBbXCXeZYir43qD8fevOVdH\
    MM7/OlNcj+09GPsOK/GNprhJ3BwPvkrcKm43xG1RNqniDqy2ocgJqNxdprgbRJlCysed95jiHsQ1cfbIPT+/2J4HY9ZFvE8cMcR98d1mysX9SWmr\
    8OkHTfEQCgkoe1wfNcX7xcNJgV2IR8XjhnjMHuxCPCGeTBD+gOvyQVM8hcIGHDyQ6YApnpYLu8ZEYHJbfMQUHxXHkrKTuUt8zBQfh51J1r72zuqw\
    jcdaNnmNcIrnMKxPJuOq9z7hx8o1dG5qcv1RasMQO22K52EBHHDWw7h+0RQvocbRAa/SeXl/xRSfQHU8PYg/hxh1XX29KnaNh1LFcxijnzbFGUn8\
    hnjJucRneLa29/bITc0nKc5WZXCcTo+Lz5ni81j603gUMhGEQfxFtMiXkjeeFq9Fqcfd4sviq6b4mvh6NPIFevybTPiIb71N/D/xHV7QQzdvOOcx\
    n2c56Ol4wpGUieRxima2FfW4xffEDwzxfVtLdPFD8aMkLNEN8bqt9YYW0LnFj8VPTfF/ciQzcdbCXQDKbCY2ql8g0swqdO4vTfErjIc0LnNFawea\
    6Dem+K343Tvt+Ib+PYBv/1HaoLvFn8VfDYioIx3dxd/E34OO7qwPqvbw6PsnNtR/2e+jYcWItyWmrbpnlcJwEv9haW0IPOguFs317GFWSPfR3AW7\
    inpAlLkd5HAYDhFGzK7p6mMqmTvKkYL9aE1o96hnPGmHHammI81hSBlgT2t3O8BFSxPRnWG2XI50QYU8kKLoxNKinX2gC8MsXs4NWCWYxYLg6cL4\
    iC+8D/zYkcnsGeBv357juPXFJXGmpOraOLJoVaBc05HnGA9OGOJ1SWXEy08qGqMtVBwTHYWGoyA5CxXHJMfk/3ELFUd+8tA4mQ5m3IVjuulwOzL4\
    1WmZjoxMegr3ik2HSU/xvdmZWJFsGb8tmY4SpJ1rOsY4xo4zHGWZjrGZYvy4VPoea7pjUlXbMh2LMsWT49LEezPF/ersAzhT2a0wHR5HNn96uT0g\
    SMgwynRcGBXYRWlkDceapO1oHGvPwY5mxqjDukwM85fA87Eh1+P4OjPkOouvPSHX2XydE5FfbsT7eSHX4/ntCTI+iwciXHkslD4VHghy5TEYFMbB\
    uluP9KrA/ZkS7toDsaY8sihSHr36WCLDL6r3yvh6bsj1PP6xtFqeL9Sw2YtCni/m33n6/hJ9XKqP5+vjBfrITKc8Lpfld0g3DRVvZpU8Vujjankc\
    J4PbrOEvVUk/BGU45PGWlJadgrfGKdpANER1lpERa0L4XVWqi+Q7/dpm6d3eIWrwwrdiiLYO0sXB023eE3TJILV4c8g3SLvVoZ0Pewdpn3Qt6fLm\
    pw7SlTB16oGpUx9MnQ4CTOVwqZ+uGaSbcH7LIN0OjMI7B+lezv19MIA6MkgPhpz3c7L3++kxq7gfpKdU1US1MhQScDLp4UR8uN1PH4JRVAsX70OU\
    jliaHzmmrj/2IXJxfZ7VlyefooklZyRoyxDfef5IP7m5UidRKZVAv/8iXnjlVZqAr/Dvkyfp0376XA596cgjMuxmj/ou33ntyKOcieerQ/R1/ZVv\
    f4jOwzt++h7i58izHx6lqVy/15s9Px2in6kc3/DTb/z0Jz/9LezdQi7wP+F5rGrIrfUWl/E/gTL+50PAhxdCll04rfvCyfdLgARfMiSM/mDUS6Hd\
    qmUw0eGxReMKstKWTRs/npuRJdN6xPyY+x72V8dV84gMzrPvpBjjF56jyCq0ymICVznXW/IqpWeLiQOUli0KUQN+dXKJKvRhv5g8IqYhGFCGN1vM\
    1o8zULY5RxG0E+myRWnABZo/Nle5QB9sbE71nhQLcMMvFmHEDA3S84HmEEu5OT6GaqNjAzWcTMb4S2RUVocO0jqsjiI7ZXIGnKGfswYRPQwrMT7e\
    yHleOSIuQLCj8aqKYqms4oojD1ul5NoEGuPCftR5tazzmhqvbpWb+LW1fLxXFXt9iV9szMq+3S/qB+mTfK/Re0psJhbJNzvImjzc1VyFkB5yUUpR\
    /mouLUtkSqx+ES8rZyfRztlfLFv0KH1KnV8q6JRoQbY+B6k21eXZLauwl4dqHpKmjIh98MM6MyyuRIzZQS4s/1mAko2IPgQGXjFA9bgsVEnF2Dq8\
    WOi8PPjqYcR/PUMz850nxbUAWT3yfsCQiRvKuGVGxC1AW3PxfBcLbnacLXz47HOqlHciMpRYe4ZMNM4ZNSzDyrmCM7orONh3e0PG0CC3HdrvJHWN\
    iHc7EGTqYqvRh8V74QUv6kfEAw64eaE2/TJy7KKyEfGIQD1qdV5YfqSTmHw93zksPhD6Mqf/EMDbPhfSIVWUMcOnw/yGDSi6C/hob9J6x7+okB9f\
    rgPcDpMhHiWadxYQavoO1tc3A+OuQ1s5buJCPOgXH+YOqQmsDx6eIJncoLB8vPfxkElnLT7iOLcUevRBVD9L/OWUOEHkF4MhhWZ97Vs0g4soZvM4\
    Sgl8+VoNBNei83xLZjjsA4hBvyzJ4bqyM1TCnXmqn2aU+cULRyl7im69k+JlxHYY4+XH1/Ji7zw2JZ2vsRD2oyyZbafEJyOLkgF7zxVOQ1yVzmsN\
    RPi6LC/rtWYAa+wZuUK+wmtlcAjLcdAOsIRX9CrPW0HKMW4bDP12/vIkuZD0q6UY9/WIf1RNWrFWN+Njcvl5Va6vuubI7qT4rK4ZBrCatTyGv4Ch\
    /2W/+Mqw+IYaHVyCkBoZlJpdMFPkEqaENUOfULZu4sKoXaFArXHfdso1LjN/WHwXC5rzmHMFIhPLwQr4wtx8px6uP64r5Jb/ybUrcEcOyF9gRcd6\
    7Bc/69eV+/mrNC/QMW/0S8PbfeiP/MCCVDIsfq1rIH5eiHfOALBQ/Fy2swoUfe0KVH5E/F6QagW5xumZrAAr2lbyO3/op5xJqarEvFgMiz89yV9y\
    Doo/4F7JKfEPvbSlHCvsl66WVjPcmSPe7LrAqZrh36myGSbw1DvLC31gkjucaJTCYCtv4nF2lgkaBYY4LNSsyjoLLGvrFomFm+XEDNxhrrcl6s5b\
    lC9yL+DuYjWhHnwL9OCT9EO2wxVjAypRPSXdQN3gEPTrgJ3D644U65kZmGNjpT0fP9PvOcAZ6GfTZJR0ktN322nx42Y5cIcc4+T686zOi0l/nT5X\
    wzmnl3izRKnfkaMtEh1wGl5PhmMKpTimOmY4ZsqzWY45Dq88K3XMc8yXZwscCx2L5dl5jiWOpfLsfMcFjnJ5tsyx0rHKUaH9bi9l1mP1qomOSkeV\
    Y12kXfQ/Dj7w7ms9vIbwb058U0P7yCvCLU0Opyfx4ttErnPDDnBdxSZlzJf+KRanVtbXNTWwZryqYcfmTQGv13fcxi8V/qg9iaA7yhNjSdvb0sGg\
    TJrccZqec8snYEU3Vgs2lTNuRJkR9ARGcmF3bPJHRmN2tXf39Cqpm2UfaAJVJHjrnYbsK4LBy1TLFmm6PcDHNGXTM0sibGvT8RxgbXuj0jf6ZBzu\
    Ih2HO4/GS0DLUZgaLQKMyEScnScN1HU47rEI6hNiQJLOjKIMu7IiKXfaC6nCAJJ0TOMhGXw7I+hTbQ/SbYXejnLIUzG3kwDptgJt24J0y9ja8UG6\
    L7LRrMP8z0KPTm1h2T9LotbE1Tlay4O9zHStPuHiWhFWIgFPZEyVcTA17Ov1BQGwK4vjgiJHf8G2jpfGNn66BDAmMjBLEhCOlqtuLHOaXYjlE7RO\
    gV2URLC+YtROyB3UacBfN7FVSVfACRk2HlbA7yBqbWlx0mvPnG0w5OzTcHlKQfp2uj1E6XRJAFvvbUU030jXmEwqXxCKMR5ubYIRZnn4vk3UF7Tn\
    LSbdCmA3KzhJSWxtrI39Xyus/O5E7K6AjdVcutukdyMer52NVfqn3ExeyVjjFwSNQXDvfpMeoAcTWrtgFes3mducGLQ0fBhoSxMz6FF63KDHwqYe\
    r64mPYH1WutvOZGMB/6gUqIiuw+ZNEBPn5Nl30fomEEfTcqy7xnpDZus4V46Z33cZLJsojTZlrulNN9u79nEw0taVOsIMuhFaYE3FBoKZpTKk3SE\
    3pXBuGMjIjxPLySOS+Cml+gVA46a8XTez8Gp9R1yBMaQ+xTm3qffYRsVaVgY2/bus+Eh82C/93nQBl+IbYN3IX3JpC+jGXXEuDP0FZO+CmPDc7aF\
    OxMwQkwc9LZDmSF+L0kMh1vd9EP6sUE/iofdcIBeHz1qw08lasMP6Wcm/RxGi6NDbQjT45Uk5/ImaVgs079GH/0mybCxIcq+JCw0MPb/gBb5hK0z\
    95/prwb9JUln7r/R3//Xnbn/lLTpQib9E6vcWya9Qb8cZ9CbmfTLTKp3y9jm9Fv63TgDLm2/i3QgFGlJa6GE65y8uUenhUKECuVv6JHehiRxuax4\
    FNAywbs7eJ3LR2YIAtcT+JcvvZUdIPk1GpcKTjFZ6lSUi+BSFkxPYWH/NFabzBhkSUPgdLbE6JIQXaUsCJ4/SAuhK1kMXckSS9cBxz+V4Se1SuZw\
    ynKvdP8uP0krR4BOzTLOS8pGgGvzMm2CjHNmqfcUNbAghrYgGsQlENb66TIgb52hafmpftp5lDLzU1noepL2whN8TIG3ND91iPZfvzzfWcrCIs6g\
    Fy7bhzjjd0H29ESBCgpxnSyU8yw3CASdaM6NiFdxIQz/BQtbNhkA2WHheys3CSJehCTjtmKKUVfoh7pCw1zi2SWlI3Q9CttaVzpMN5c7Wf6IcB2L\
    y6T06K4cuocl2ONRj/cepXH5zjJO5acjWgzGrXaSFup0j7L4XjXRQ4NSJ8R5s0QteG8h7pWM0JNSuCXlX0tSc1P7aa5K8pRXShk/rFzqF+ubJ+nj\
    +gPvD+pTZHuwNvLfCMndyrUXMwsAuLoA0p8Tgc4r0QHT8iKK+khETikkAAz3nIy0hhev0CBi6yL6vHaAykqtPofYeHGJTjFMJ/lsyUkaHqYXJTLs\
    J7eW6k587dnAl7LIcRZ+rAbpvvl/unsP+Kiq9H/4OckkdzK5QJjQhjr0MDOh1wBKCAECKZgEMBQxJANEQoKZBMS6a1tdy1rXBXuNuqiIMEmIiq5r\
    2XVd3V7c3n7be1c37/M999w7JXdK0P1/Pu8qk5l77rnnnn6e+n1m8JJhwkW916siKQzrpdfq3G900Re50LfC9E6Yvm6GCGNiVeUer9xXAXXGU+rb\
    7u+F6fvun4TpZ8cM4Rc2C5V3lBJm6b20DYKv+V30azMXbx8q10RV4nCbVv3B9I39k/Kc/ScX+W/6gP4jf/UJlnULh+EvK7JY55MTL8RyvPfOLx15\
    RPjYRiPZ3NTewkxVnE//vxJEI1G5/x8GWkiNn5YSEm1oKJ6zMrxdDIw3M4JtkgjwpjBn/sCh02KkOCMBXjYqEnhhtBV4YawKvDA+MUs9DkKgfDAV\
    afoTTbaA1KYCSG2wBXBmRgxOhfUvIwenIbQxw6EkFNrIsCgSAy2ZMDGH591CDZGBE3MDiyQ0WTQ+2rhIiIRUkgYcZ2YgBIMNn1MwcFikcYiZIMVQ\
    HyomgymiSiT0MCRVA3OaMYVWqcUbUoLlguOsgWxoCOuk2GpEFB8rG7MOAQOZ9agxQMs20EbMw00SkDYKs2FPfVsNVhdz39KBcr2FjOu4QLp5jylI\
    RpxvA8YhRA0uOo/O1wD5lpj8PwuSpYGR/yjWjLoQCfA3tGBGvzjDu6lJoz39ZWkS8tYpY7TWYPLEPgsBcgTQNl4YsJ8uTE/uaMZasJU7SgFScrnj\
    oRg3Va73lFJUWIOMKBFXmUsXGQIgwHLzulgf5PwfsxFguvg8vVKnqxAY4Qxw3i6Gt2Y+5D6JcN6uN3DeLqYbdLqRbjpjBhUt+pROt6BFTm6Rik9/\
    m2QAz6M7dCDCD5QBRL0+ozMddSQ114tlYvpuQuIjaG7ixVJuv+LkbHgAgqSqaEP3DfQZ7OmPQMqvY0RMSVIKGRayPqnTZ2VpSgSGgp6S2Jou3pCk\
    82VVtKjVSccFzVK20SFvQ31LS2u7l/UxCGwSKjL9uOAM1b6H9/rdSMY+fkKnk9iq4QiFwNtdOnXDN3OA7k8a9SbHenshgvV2yvDdfPn/QcjmAnoF\
    R8Dn/+vhQYYqU/1o9BkJyA6J8hewD34xWTzUdcnPsg+PxeekL0fD4Z2id3T6CmRRKrx0lCTjwxjzu+gb9C2NvpmeLlWnb9N3PoRU0kXv0vc1+p4N\
    rN9V9AN7WD9b0cuP6afSkzYt0cvP6Of/66KXH+XRQUhUfqXTm/QlTvhlmoB5v1EP/kGKLfnB3+fBpTgOt+mv6YPo/T19sQs8cnGCWuIXLe0YLgDT\
    G6yA0XVl4OuWUWBIwqILCak3T/G901l8IkPpeSAWGcMik3GwCp0AhLnI7ymmuGQas5eyAHEFVwaWOH4jTsr0E8SShHnlRjjuxZCSwFJmDDPI/lOs\
    iGXWd0XgNRqEMJ9hWneEHM/20oY6d3UX1VYaiZvdW8O0nWUnPcTnew8xd1WU1UkrPVk9gKt9iS5iqUUvXVwHrPFLkXBFN328i65xswDjk0i8GYnn\
    uW8N0+2cEqa7wnT3Zjx+P5jzU4VhegiiGq7Xw2F6NCKagNTjiSO0bXjWERrEd4+G6ekjVGFKLB5+jbuJW+l+NisqhozR4ucMK5YxNWEKQwDiwYX7\
    eb/HYUoHPneSjkp73YcN4cCr/Hcl5XxAizUEmipl2Y4EdRDGJYs4eIhDRGf10QRllqPSNQgWIPwYJWbB3Po1el2N5mxlgjxFVQ0GhVN4GADHjrQx\
    mYUTTtEbchSU+QsWg3o6ShZxcZ37Le5Rn9F93fT2MZWbV4DKPUHNnHxfN33dZwz7hG76LrfXlBv8UMkNfsEZ/49+Tb+Vv34Hp3n6szKCYQkx/YMl\
    fBcx5fvP7JxY+cHU7xWdO5wnMT7j+skPLPI6TnzwmhQfJKLfE0kPTG2gu/+hHMWE27slRHHZuYDb0yNc9mCJxQdTlfo2cFLjCrauTMwnaMDr9tjc\
    3YCn21y8hofhBcPh+cQFbULKSAmeAi+i1oaOfVLFbu/PaAQz1cg5UPYFsOReCao+UT7V0tQ6izV0XKV2cO0tjfVtjSXGNR+AExHZJmtj7eodixHi\
    p98TKifXZwpN02iqLQT1dIR2AfW88pCEgRpfkLigGVtXom0+idgOCxnDAdpg2xFKZ+vKpNg9EUf2pijn6FgjooYzKCS1hVCki89aagzmbCWwcB1o\
    CjW1K0psfsEZ1d8ULqXNI8n4PPOAF7o4ngM1cOYTcefLwJ074SYoLnHChEZc5mKh7ErMtpJIRJH+7MdA02EwsMgK2Z6CHzZh6OP5YYlplQ4/XEXn\
    QNRszw9XY81JfliDs7Q947spGeNbYwgpPBbjiw1kq84au+3pMHnCMnPJurCjtd9AJ+MlpxjSiPkRThpQUrswXLsTM8hNBoO80UKeP2MGuQYB2vfL\
    TctkkFHuVkyakMKf/xCcaxWA6C+COCI2bD2K36qBaHBHuctiRHmZORHsUWx1QvggtufSJYgDFcsTOSF7EJPQfxL66TommttbUSsJyQX2aMbWErTk\
    k+ihG+AkWZK4H5xSyLCtY+rs+Re56FN0q0a32IeeaoT0IIGbL2pjyhSsGD5LCs40Yo8MQ5ixtcQwvGAeWx4okFi6DLsTKVZILsRaBMnBEeA/pant\
    FHRWfDED2zxd9Ag9pknHwWhkgmYFsxeClOI+bBgQPHDpvGZ4/e8DOmTBjP74iIUFqRASo18uQeHjrP002L7YY7Y9RbmW9Ce7pcM4pKTFkEYn+vur\
    s5YqrLPCqLu/v7pEVKlt6wjmUC+9oAHWPWr2KFgWnV6k0/yC2uqNpVyl8n4ZuPN66WWdPkevpJTj9Hd+NPiTOYo/gdpWwtFK3oNJDU7JUWQgtFEu\
    5jNc4DMGmWCugPw28kxQ4X7ygSDbS0MRVyk/TCO6aPQxK/NYlXmkUlzl+o7TuDBN7qYZZiY4C8JNECToTJl5tFISDzZL9QfCNMusAR94RqGigGsA\
    +vmbvpdJICL5SyRO0KBuWnCMUxYdpgt6aUmde6l7ufvsLiou5/uLpJqwh9ZK/fAyVuNWgvuoqfDDhY8VgpsFU9tbuum8btrZRUEJ/83JLKblYvl3\
    mC4MU9tmfvAAuJOX/WG6GG+75DAtU2+7zH2FetslPQg4yy/KN15UgWBHC6Kf/7X5/JTDzMO8hICb53WSxkT6TgOu+0r+u4Jy3H3MxLHKmBWTS3ic\
    qljb3MecI3MZmVAzT4y9NyRyL69E4w3HpWJIoXdPGywgtaLF7qu4keXMOFxTV5T14kJH5lmdVObJGjd/+di8SfdTzti8bQ/QUH/etjBdP5Y/mztp\
    +tg870M0xu++0XDaGNtNN9d0g3e7gO/m+GW2qzPFuOGOB/u6/HmTJBD5hZHmnEXZfcxCMPM0ReO9F9rxu9CIPDNJqKRB4/owO2PzYR4dpkOqMV6J\
    /Yt5xQP/WpTa+EpDbSwR8qxZuFxNrAnc4LtZ030/nFREReB1TDVRJ3jqMmsZiFRVp4z3aRxzcys0+SLeTK25+pAsco6qALwgB8lJB1Z0EM+0Tsru\
    pocjZTGbM2ylxpstMNifsIp5UhazQK2PsUYxn7WK+WwnuXrpqboueia2qNUai2cFC2HNcQ0ot4t8PPg6aX5+Ej95Osc8mbtak8HRnmVFvPHkbH4O\
    3eIxXv7cYcozXv5cmE5yh0x4yno+izJGroDSvscaAmtpH6dTxvteOqpij26D04TMNEx1k9OnFqjK8XmF31zD/fJqPD85MX/an0uGEOEzwZ6fNBgt\
    W44yMV+WiKfMgWfEqtINtWsTBVldYZ0EGVtX8vm0v5Wp/lgwWIPRi2Ix82DyPjTCYuZLRW56/J/JK5rcbiKsJMkpjpXAW/uDwb0K4YiTJyBE50SJ\
    QNQMYgPau2kxbyvjQ3d3fXNx225ZmdKLgG8FM26bGJ0fAZMTzaTVF/z3WTTp2DADXg2O1v1BCUFSUgLSUiB2aiHQ7jP3Bg/161qL9p5NczXYrdgw\
    vfNAkac4gTUA1icSbrh43S/G9FiSSFSRS0sRM4EZtnFJO0Zpqi14sjQRHmQHWSpqQ1noYBqYq10aI4tONEs08HWJLVB5EeUBS2ddTVWliaLjYmZw\
    PRpdnoh1QY5KnQ+yDR/C6nQ1wpDJGK6pWbNV4Dw3xyCelTe17A02Wu4ymygvl7bAfmtrf2XvdiD3fkhLd43OT0SA7sC7Tb+Hfl4quzAJwXy5DEzf\
    Jhm2NmRBTkrmjwVQWrPkoJtdBrpvK0KlZgcv2i93Poz5JsxGnkghqJQHLItYbQTfOyhDUeAd0tkAGxI8spBwqU6XgWfLCrGCMCj5o7IEjPLHzBin\
    wVBD/X6Dei7BO67GrLgmJZ/GWmMx20XX0w0afdKeRZMaY6eU8pVhC7aPz1HmlJC/k7bN2rmrpa0du4EZ6UtramkMXgSdtqNAZrzTyOjUXYNykPEu\
    FdIrG/Kv4nYjX4mT7uZ8gaLtl3lzBrmcsMBztHQ0Nzsh7XYAV9EJRixrF+8pfHw8TI9q9Ig9nyDDbUVU69NTLJAI+/AEfVajJ21UVo+BM5qSohwV\
    mkrQ0zo9Q8e4Co3BhiY+X+JigsQ+ymzuHt6vdq8y8vJ8Z23xhEjuSslYrZb8cNTuwgzWMLvnwWatd8KhwIF+jDgHpCPxlG4CaUk8Z0NPrMNXYCIf\
    62VlSYSaLHD5HO8g1jlr7Hn17d6dLBGVm97nMXlfxeQtSzx5LdVRZkLVUYYRGURGyIDZlpDMWzTLNgQsm9vU/hgBOpBnpsozzJfJ+qNyzjn6bgn+\
    Mf6036ARJ0mUBVZWuCX3IBFfMmTc1gxmQFBGmGsF+uwWX94leZd10XTmGPaiPD+zMrMWOlBo3iX3k+5z8DuYI1hjZlzIaqFZSPUXZffSgjpfVhe4\
    xUVF2nAH07sBT7ZH66GiTPIh+wrYnh7p+yruOZ41ks4ad6Tvrl5axezm6jr32i5ax++sCNM5XbTxtFX/YaS9zzL992mswPdk7V/kypa2yR7VD7+F\
    mzp/Pz0mb8UjqgNQ789y2hEVqQol3cmfrfzZhkgrML/spU1MiZ9bEdX2KQHfGG6SbNAYx/lGk3qoDlF1rUr/IHCsl3bwo/WVvrytedvRG45O8hbG\
    P7YTKA24v2KhY7jjSN+PC49xxXbjzwWREQpQTu6UDyhfoy3C+y/K6uM2Zyl74gYms8f2wYNbJkg0BSZzVMvPVhzQRPVSbklRF+0LvEyzD5Mr8BLN\
    Zu6TmdQLIy+TPNBYng7MSYJT4ANGFdau+O9aDEcXdZTLCFkyuPCB5Vzji84aByZSH5e37X7K7uz7g98H/uaAo7GLLuGB28y3HyAnj+E5x/yc/4ow\
    XQXd14HlnX2vWO8fDIyEYbB/e5/yxWiuAZ8NqgYXK63WeXjbsjF5HQ8QMAYOaOfzX/eLD9McWSXtfK6RnDPX8pzxyRyN+GvUg9+fl9dN19121H3z\
    mDDdsnzsPWpSuO9gbvbTR626uNAXa7giQ8BrNVsL607VrbtR6LJOZt6MnuDXIkVW5iEa5kZMMFgDH5jHr7m773u+MaoWFQH3Pbx8DlOWOBZw38c/\
    j5AecD8g05w8IA8d4z+PH9vsC3TRU8cQOYDpgvOZiYua806RM/Z9dNXsoY5VGt/LwAatqjhLGRgP6aXnoB8+yWWhiQZbxluLWRRvOWXGw0w2q4dn\
    q/aNwVzfh6Uy9n6JvmE1MzPSScx2D5GgSyXq6Y2Kv5wg94bAAwo5YblvLLctL8C/UerYSAlTyDFohegDUgcmsYAswwIu4EtjameAiFGvKFStG4VX\
    jLnfXNNW9Z6Nrt0gzmq4JODRnUqPujbxsIWjh+0eHrbIzXzr1lDqu5ybknE0aiPNyswZO2YFqnqx9b5FSm42ySrlQbO6KAo12CKrMC+mS4dyIUw/\
    qUIQ8TzTEL7Nhrm4e8zYMY3Hqbsros71Smt5ZJ6u3jjG2jpfxjLgF4WBq4Ld85hd7O3mb727/14+afDpD2pg2V6sbGqpbzu0VqJ+xnHirXagBrYP\
    JuLJLb46KsYauOocpajNZuKDk1Jpapl5taiKkAb7ZoPW5pO8rMq64+IzlQ++oeZdHPRQaK7s2LULRGM+DeMqHGyDQNoj32eTjUmbEclYieGU45S6\
    KMNhOM9i3aFbqdkjEXu5sTUuHuSJGnnt6ddJcOxPiSmay0f3dA1ArvE8SwGMuj8kz+IkvzTbatndwf2NphQinMks02KaW7HSKYOVwPme+9dJ83jE\
    WvfXX9ghs5uxs6FPk1Q4xBZOcMOOXc31u51kRH7aV9+2FwSnaY+tRDC+AtvuT8RUWGyuYfo9OtHT0E7nWTpLnbnWaq4Bz0IwkFBLKba2jblwQOp6\
    98gJ7GJKbD0mZbk9HRyVUrunrfUgpCiSamS5cA63Z7V0d4TJZrU0rU5s0CyZ2gEzaBtok06b4fdv2jYMzKgAtEYUdW1010bmgdp2NbcetJZQvNRI\
    ev6zsEwaafeToeSw9LJBo53p0e3SHjstuv082o2h2AMwZtMQwJ5qx1hfoNNeTMOcNnOgXaznzcGtFkzoYRZRbpBTEbJ8qBJrZvH+7TTobSefWrkS\
    f5Gkd9MgZGSyxfDqeocl+0PKe2k400sjK9R3ZcA9iomg0d00voemMOEYcPv4OhB1PTvu/ly+nh91vTjuushvJCwzEtTVCn450JQmeaTrGxe4rCir\
    0JNlXEay42rVkb7vddLQIkcvDWJa28N0+7rTAXdFoXpFN1V149yAedFTTGXUSZoEpIKjj64FOcrCkjyNpsp/8CjCee6ITsaxXjeIU3lVqw4dq9C/\
    8nrpPCaMucrHienUXaZzlUFUIOdCRVR4x9xNuWNYoN/0COX2Uh13aPPpMc87KxDvdd9mJczfagydrsWfcSHxw32zCpg8KgCzk/CMK2lu4uu4KIEG\
    ZM+4pI/Yn2saji5vggdr2+pbQvvlOaAVl5RUbazk9T4sMol3NTUHWZLdvmepCupXtqq8dMeG0uodNaXVm0qrEwmvM7kiyL62uHJVzdri9QbKjzCB\
    Dyq9ULheFGzokFYW06IksQ2tLQ0dbW2oZanKAC8rFuMA1QehZviBufYP1DTsCTZ2NAcbedfjjXIDSyHMMgy8nlBrs7RVTua0IrPAbaepEbLn5ABC\
    dak105EM53QEO4LLEr2a+7DFUEmzOFniAoV4s4PZZ2gPnyIfAhcosx0y47GJXlzbHMLZF+JWoW8mJMpXIzMkiUbLR//wWXxUzWprbdgbbEcJDQ2t\
    HZiYBbZeGz4KaDjX8/vPt5ApMJen+9IUNgux8p/YiQtR4Wxl22ZReJMLtqRoJtoVQ8ct4Hkqiw/xjOID8dCsNcEWSDlr1HUUaZcJyKE5NBlWtaYb\
    WE5L8KAxL+PD5EXNYCPDasPSmg+X5XBqPcu0Ck60QLizVlAx9yO/oqQeiyCyACK+AMnfNSO9NYjeLJGeGVJsP3ug6xAC8DXom7VwtyhLq2ZSlbVO\
    ksSp3Mjk4oUTginTd+xqgkTfl8yc23jKNFqHh1g1asgb1rqCdJ9K3nuqDRt1PsBGSPH/NNv8vAeon1HagEV4dIvOys9RuNymlACYT+uDhonbgkTz\
    qV+BU4xHNjUFD8qxPB9wWWNdzJk2SnnO6MSbhE5BmF0P2dXWuq+05UBTW2uLoVIcn7hzsbeoAIDjaYIKAMjcIqZBs077YOwwkqkjJntbDwSrWkoQ\
    aqB5QyuL7aXN1BYsw3gq78LEB2GN2sRg7bShtRGy1IR1Mw5NJjY7EnFoB+mQRhf1259W85+QwjdyNTHJXt9o6ClHFthtQNAAHjQc2a5gIh9Tu7i5\
    mTk1I1627SP9ocM+Tldp0FP0U8oUwvIskbJ2P6zR5kBJMT09fJlNEVWGTWRuw/eNt+RgywE7+y6pwsisLa9x0q0CkKO3050a3dGfJZTgRogdWtW2\
    KrirvqP5wyE3TTdQkO6OeJCZVn2C7lVms9mN9TzyLXFeXtUdLS0GexTLNPEgLZVhCvPik530MMj3fRcWyvmESISP4hWPCZphW7J9Lz9Aj+usHWlB\
    SN9g+ypVN0dDPXzGN30U7lt2nrjXw63uaXoGsSXrW1oRkMWwF4NM7jmpKBlnvyVzzo18dup0gk7y0FWUlZeX1ZSWVDF9B5oh6UP84mctVzutvbWS\
    Xx1Shm0R+7TxyRsIYzWXEmVISKVJyfOXKIy0z+n0ClziHPvlaTg1hWu1JNJ4vZmxFIfE3UIUxS9azv0JvF2/1C+6qg2Zh8pJBKR3JDFs4FqxMnMA\
    Yx9FM6aaHuvSmR5fpa9rwF9K7aj9DSy2KEdtNOZb8HDrieVtBX1Xp3el01qDUdnilsYSOck3n8EkX5fWLH+AfqDTD+lHvO+oqWgSXrHjpdY5HviJ\
    Tj+FmCunicVZbW0d+9tz6Of0fxr9grfOFG+cUtXR3tC6LygBeQTlVlbtqC6t2VBVWVOKeNppPi27/zc6K4x+p8KQlRek/WzqXtHoDzHOZWVmO4ON\
    USeeoD/p9Gf6iwSikBSOPRiB6WnYwgKOMv5TIyn+YiN27lJ03d+A2sS94dpYyZ1RVb6plNUE/zTXE54znsmhf9P7Gr1nnmy4s6Gt9SLW6X9A/+GV\
    wb25obrq3DoLUNPKwT32D96KWOon4P0Yfxe77JsiE/cdGPnyuDcbJikiWxcS70hT85Nprf5Zk7U2jTlpjRP3jHDpIhc94yyurNlcWl26CtUcpIvB\
    mH9ZDc2tUMYLkaeLocIdCUmz5Mz2hXUztsh4mqMTt4DPTzFCFyPFKJ68wIstizE3wO3RuhgjxuKs6tgZUgYuCayYxHjh1cQE+/BUEwGZH2UKYWuU\
    I984BW+cmsR0Y72YzlMVgTP9aUxQc7AQxsqHKeGPEsvG5SmbsUlDjM10bJIES6AnRzcUPdfRXrVrJTO+jaGojHNM84K412linjk6Jt0AKUfUovyH\
    WKCLhRK+gUmF2ob9la2rgs31h1xisSjSEC6hXxyspWIZ4mDVXwQjtHV8zKKUszDTz5bhmeLmd1TLzYhvGZiqJbpYJbc0LOLikrXFK8tLXWK1WKsJ\
    llePiivFqrLOQqF1vPSZvqvgYutxrCUwh5puRe0cMHCDUzB/l9vRIt3+DYSO6aJaFzUChlhm4MKkcCC8NJi/8FjtUOvGagj64Fxd1KEPtOrS1Rtr\
    eBcTW01rkkjTVWS7qOHeHp2psrWa7wZrW9e2hiKZEOxzh05PIsZmQ0EKNiWNpZ6IB+TTVhKiuWKnaNQEc3lT0uH1dREUuyAY6ti5r6kdfhgpyk/w\
    /tUdkJVBLyL2qHieWfUH65va44J59n+E965c0Sy4N/f1c9VSYT2lJ5C9OSQikrahe3kO3Jaye5PV44w23lSjoQG9f0yS10bMo+zvL/OdZfRQu7iI\
    2UBxCIay61JQ4rahEJmPnZ5kRnBroib2ZaY7u907YtfAFSbrLF8Xtap6xcd1caW4SsaSlDw7j6Jgdm2/uEYX1yIcqS7lkY2rFTLnooJUpGGM0xdL\
    tION4Ejxrut18UlxQxTM53DbrJigN+niZvEpSf00B+uhuVp8ZscuaItMcasubkPEU6hbpV8M6JToIZCJSxHR805dfFoAh5cFqPKwT3uGxXKbzMiJ\
    w7o4Ai4tt7K4skoxaSxxEffo4l4BX6eQEtAJ2mbLsqY5ixLK/awl/6Z4gDkcwXx0dcoBjJMlpCZpMfMf1sUjAnHjG6TkyJAZ8bbeGU3xMD3Y3toA\
    IaR5porLxVqmt63YrFlMC0MTsWBgaCMmbS1iPbqsOcVspDimi2exVWW1QospZYqpGdD0tAQIoXpCFydFOALcniAibBQm++2iWxc94tR/C4CdmX3x\
    vC5eACvobG81or1GMFfmJVvMCWa3VfKbiCg7VHwO7Uwmc4yGq50vaHfBf21/j7F3xWn1mi5ex3jDmIBlmi7xBfGmJr5oa1fLlM+XQOJusSssKsCl\
    Jt5OtEVL4+2VzUyFcP3k3HGJL4uvgMT9qkHA24aqFN8Q39LEN9MDgRHfRtTa/2kQGPH1PLofJ8D3dbqP7ueE7+XBTDqJmXE825AnfuQSs2XgXMGi\
    hxyJUFBZvy/Ihf2Eb+bRF/GCX+niRXF6iCZ+yQkq7fe6eEV8ntN+B2LGbjLkiT/m0WQsgL/q4m+SU6zfydvMkCzxlzxcpgseLP6JF76ni7fo81yx\
    f+dBNhaLWAMfq2np6T2i4Gg0xeNqGY70o11mpwS80TKYN58zYOUGcx+RC+WDyn0mQYg1qZAfLU2ceVpHhcQcbF0PIbdCxXFLTBx8s+5Gfo+UEDce\
    mQ+BMcdIpz/jepwMaTlB5vPKgI5D+W2TWN8vZEBLjzQ5IBrknpr5Ak3vphnPme6mAnJqGaHSsOaYLx+4lysNjXqjr4sW+k7RYmIx6rKTtNIHCzuH\
    TOii1SepjBPW152iCkJYtpVddM5JqvUpK+KTVOfrpq0naYdvzGHK6aZ6GXmOdgPTB8Hsyhxh2mtYLrZKM76MPqo2bCA1WD5GG0UiwQiotpP7EHDC\
    RqVh+Nyuqn2jCrB0jlh/nGZ104HDNE3+uLS8l/bX+TN76GPwiJzud5i/uuia9XCN7Kbr3De7b+mh24BGPD1MnzFxeLgL7jlm1XEGYqvN5Mr0of9l\
    pZw0k/+hovI607iGWyCvaTUC45XZh7uXHqjzuR/qokfK/dz6Tr/pKPik9HZE3hPcJsyV3d109DgdG3dNmML1ixyBE3Qq4wFiKoPyEJ7y5R7Y2r9E\
    bxZle7Jfoyk+vyc7MMLRRW8VaR4tTF85QoNGOLrpmzl33EvZHu2Yz8+3x3XRd45t7qbvh+nHx+ln3QDhzeApWEl19HvWXp4rv422+inrfRrtKNfo\
    zQ/govqmRl/9N8YoRwEATQcknQO/fs+FsMA1aiL9Xrblfm4LTPpDPv/ELvojqvo6uY7TX/HiXvpH3XH6Vxf1FWm99GadR+sSGUVOj+bJnsj1Hp7V\
    LbKKcjw5x0XOY5Sr2j/Y4wwL3ZODArjJzoldYshhOAR4nAF+xVudlGO2yxyz0WjHME3k/4cWaPQP2ZCfu0aUcnO4wix47Fftq/g3bHCK/XlFYTF8\
    ocM/3OE4Pyw83WLcQoRBq/VnDneExWQv1zMsphntwtAM7hX5dZ7s4VldYsaxzeKYdGxYztr0gPqeqSrlpcz/sIaIhSOz13HVMH2MCILTHTAHFnNZ\
    78AiQjUnXlI+zef5+K3zfX6Xt1ssui4slnPfHNvsHSZWNA13IDwfdxYiU3IXHNvMP48B/DssSrvF+nxRFRbn8KxGsifrZbHxMHJvtnIDtdlhoHGJ\
    LfLbL7bJ79litfyu45Vm1H425dRqYot7JffkCk1sYwHF6vdZyyxWD0KSas0/uGGyNfxcBgSL/Tq6UXnnl2H38AVOifMQR64+g1BvTIJusfuwCoO4\
    w98j9iLKZU6AZ4CE/17p82T5+akL1VOblZV2q3Skz3ifWCjY7uaeZAEAb2iRd8t9UxyQdVisbOzzfBN4ufWIgw7a7DiKojJkBMNB4mL1fakqOptE\
    hSYu5/usRzFGSGziVJjEvYjohK/R4MIT4mNmCL2F2cOz4b7PdwrD4upO0vjudUWatTx5QQe6xI1q4mJnDNSFxS2bT4k7iJDraPC4+ExY3F3kDBTy\
    4hb3F7k8zsweIaHMc4ynPa5jkdTNgaLcThrpyeWuit0tcj25r/f92uN6WTx2mHSPKywe7xZPHItsBjvoErqUR0x+i4Bq8wFyuQHyNVSUaOKp92mU\
    Rrf30UJymTsBL6peB/+8nbucsLQIUVidtrd5Zl8Of/hc+4fF5ZzCE+7ffPplgDdWq6BAmcTlyxYFesQzmA4apkPkFOEjF/OM1W8Sqh/jfFw+PUGZ\
    0MOivc5/SjyHSdOF7f410/qONUnqVaPUUaJzv49H/4dF71MGXDkoqchE5mkwJdo7yS9jmoqXhAI3B43VL/dSrgqW2lT/MBoip7juCxTyGGJqYMR4\
    tnPzXs2gbvFGZCPjMyQ/M88FKkpVc7iy7c/pFV+uy+4S7yjjePE1A4dAfJcFAu+KH4gfyl8/Fj8Xv5C//k/8WvxG/vqt+IP4k/z1Z/F38Q/561/i\
    ffGB+I/0EnLwGbw+Q2Q7Wb/y1YyMFZ6MzIwsuJ/zabyJBbZxPu2ug++cfGIwET7Tk9gbWjxNnEX9b6XNYWpFZiJ7+iGwAFxdXVxRumNlXW2pPfK6\
    kF06yFSY7VhdXrxGwoVw4sqyyuLquh2rq6orimthx9bAdObQfsoZILa0SPNyT7lpx7Gqvr2+DIlMswfr98HAjWVTMtMIK1OVTInKIa3Fo8zEbJVG\
    yYHTdd6cLJ1NaiY1xsRsQiJDlIk0WQN0WlLrnCnAS8vZYxoMRsSH0bXvl8Jr3vQg6N9tEo59jHnTsMMONkZlcDFlUqgBjz1er6es8wdLc3srP2xk\
    Zlj9Hz1AQK+dg+6cy4qFAtsskKlNozkqtt9gGoK3L9IRoYPfD2OSqPFEKTPsRxoFLJXBCPvjDkQp4v8LEqtY49GLBviCZelY8JyVli54ZTKvkWIa\
    6YRxnzS1yKE1VKbBXC+lfUYpvLFNrHc7RxKJ7p6GI8k5VKNRdX+rIRmh8EM7kmy2XD7qolxKnPC2z6qqXVta7SQ3psh5OvNwvNeeH+1UsjPWg6KR\
    dmnwFEjsQbEbngED9KDIoQuoWQOsezquCtKILi1Xhf3UJq3nbPAlpCd++qCKmBUHdDoI6zjHztbGQwnCn11Ml0qId3sfJ+mj72QhTCu8W7Biy+zd\
    nFCQ6ajvbKjfX9/QpEy8ynDrap2uQVHZPDXKYJJ1MX0Cs+W6ZK5TyPVJnW6gGyFLiYC0rXTRzXSLBku2YXbbB4b01gjIpqDbdboDHvnSsq/aCoww\
    uSAdU5Vphu/+lVLlUM9ba3sm9fX1Sdf9QSwPqW9uavTuapPx0cbDli0fYGX2WBYaPZBU6q3RQ8kANOD6DwANM7aDBNFw0YN0L/506oASigLJSOpa\
    7kQcwOHSHz201ItSm5tYiehtMkp8CoU9PXCgjQeNMIDH0wHauB/1jgQDdBgGQFkFhteV6cOfjr+g8uJP0/0Pm4JEfH/BdH9CimmFZtizDzRERCO9\
    ptPr9EY8KlxWn/pPmpylstqSqOjKx80JqzNCyV/V6Wv09YEHHfgmfVtDoD0bM9Hv0Hd5LpmmV6w0MnUAsDQErvD3MI+/DwjHsgGg7GxduQ6T/IfS\
    yQtL58c6/QRrMUeai3c0Q/9hiEVBGZjh9HJDsHfhM243+i2rYEuZsW5/pdOvQbyZJjd++lUSMO10Y5llqFhmGTKWGb7dkq3WYsC1oxEUDHBtE0EB\
    wsQMCWnskIGYkLtceeDO878ucbY8nZQrUbXD5K1gEd+0ul4qqAuEiUub3UXzZAizMC08SUUGM7ZMwXGt0biVwCY7i8uLvONsWc8V8l2nud2o63O9\
    VMySw5LKQvcq/wla3U3remhDJm0udG/KjLo4173F/LkNDsXbpU/+9qgcO6Kz1wfUr25qOE5NYWotcnDxHep3Vp7T43jxfE/Wi+d30yHIcjzZYbpC\
    awzTVXxD/g3TtQigdi3c94tw+/ow3cQtv830RubdOL4LxWTpd070K0SzCtOnl6nv5WPzRl161lj34csXOsZoD1LeOMfDlDucfzc+QoN6aXyd+whL\
    HU+PcTsfoam9dD939YN17oe76NExYXrM/WSYjrqd/CtMz3TRc6d9w1nsd6Ioa5zjAcr1ZHVTdyc58f1iUbaPCx0OQIITLBbMdm8K08s5YXrVdUXO\
    HZZ4wjncebjvPL67je8Ooy/wfa7p9mvuONK3Vgrmst2rrDvX8dVbfOV+m2WM/Luef3u0bvpGF717zBr4Am56HwUM1AaYylHOdOm6/4NVGjV+ANai\
    kS+k6zjCj8XPvtGK1R8sPd2423hq/SigvLjppybeO/PVmVYIMo8jM0w/4xZt9oXpl88ajDHBCcCajCzLROAvrEFVQKHycNSNqf0bPG48qpEr+tF1\
    xqOx3O7Q2V/1HeN64jMlMberqNU4VneJZHVTULiJ+FyHcSyAuU1hYhBL/y+1y5MmkZ+M7IqzqojiZ5U6UPlr5QsDEG840LFHSHrc3lY9k0Yhi8eM\
    8z4mJm57bVswKPmG0TQKdPN46WyFX17pOI9fk2QcsQisdxq22wroO7cptLq1bWUbK4bajAZsyTEQvQfBtd4JRw+Ye6YVsgEe9U3te1JG200/5Eqm\
    BcudiiLJtcKI2VkKIITY4g/N3Fhgqw4+ewxx7tAoqFWcU0NVMAhSwSCwzg2g1aES28MQzDl9Y9zuLhpmaqZ4fqgcMxU8xyTecUfy2TOaD4mxJ2mc\
    b8xJmgBt0kS40k4+STPMZ/0SLnKoPP8M+EbN5+D7PlPfYkDGIMM4VfhQ3gHGSSTWHpoHdBtbzIjFF17ytfv5rMKnIOWKx5yKW/Wb5apPYy4mWvnD\
    z9lYygKqEpZcbaword5RtXp1TWltIqdYnq4jNm5YVVxbGv8E7g5h2lzdLa5ctaOkuhQ/a6s2lJXILuFptaa0dkdxebmRiDJWl0lZ2XC+px5dWV21\
    nouN3ONFOxTP9bsxmt8XdaN6Y2VtGUvqyipXV+H2WJbd4DZkeJFKjjdTyyqjUieoolA3m5b5uTM2bKzdsX5T1Ot5axqEZ2ISeVPMW1VaXsoNiUln\
    YcFQmKCuKaup5aKNKuMGL+URKKW6amNtKarOksZInzXFNrGkfKN83GziBUz+9+/xmo0ra0qqyzbUllVVruFyNyArU95es4X9MkRV9AvMcW4u21C6\
    Y3N1Wa10lK7gjoiq8Fs832KHsZzbxFLSqoodlSwpNdyqkfPLauBUh+6oqS2urcGNd1Sr1m+Sj3KD5YMbiktKcftdvl16bsna4so11nRYW2w2OvOT\
    ah5F7qDgjSg58wZ+lF9XW11VXs73eCBKMAHQabj9a2b6om7LeVBaW8wdGCn+d7z/x+WpqasskS8p3YGsyPV75lMrq2rLVtdZ06+qnFeFrPQq5Pgj\
    z4TijbVrzVHZWCPrkNtjpquBM9NPmelq+pjpvTxhZbrsKzOVWbMh0aUUl5Qj+bSZrApRyS/xVI2UoRI/x1tqbckG+CasLM0ED5YYQKZGOaPanGXx\
    EkhrB5/CCpNYDsQTx4F4YjgQna8HRV0P5ushUdd5fD006trN1/lR18P4enjU9Qi+Hhl1DUQzT9T1aL4aE3U9lq/HRV2P5+sJUddevp4YdT2JrydH\
    XaO9U6Oup/H19KjrAr6eEXXt42t/1HWArwujrmfy9ayo69l8PSfqei5fz4u6ns/XC6KuF/L1oqjrxXy9JOq6iK+XRl0v4+vlUddn8fXZUdcr+Lo4\
    6nolX5dEXa/i69Ko69V8vSbqei1fl0Vdr+Pr9VHX5XxdEXVdKTlMnnacck4cfEi1CR9SC6xrefs6dXu/BKYjFiqSJBMa+bMXO7P63qW+96jvJvV9\
    gfp+S31/WX2/a3xn/lp9/059/x7fmUcdhpJ4k2E98h4iOsUd8rcuvujecZyKTyDZIR9jlxR30A+WB32aNk0JyXzTlTxti7A49U6O6VyJfBtb9ra0\
    HmyJcQjoFzpMT+3sbllgIdSWAo6Bv1Nk7wCFBwrQpfCvYeI0KNsZ281t3/zZj1mWjBAbEoIxxVvj+vdW2b+pqppQT1hdupr1f2t3bC4uq1VAIfH0\
    k+mWAhGe7LhUyBxL0tSdxI8ZWCutWfYos3HbB4LvEWOatm9/c1DGjVXG+lFPbmptalQYH9nNynoubaCBGOCUCSlgB6KOpI8QyiDqZGO+cFgMX5g2\
    rkGEWXRRrmIWBxu/JkndHH5NgQomP9oZcSC+XnHLb0ZK/0eY+/l13mYKI/bUK1P2m31k5pVNUSbXs2iORrP7K7TmAqRMU1bYgkrTtL6OKtvW/XhB\
    4nGIm5aomqlBzTVdptYbGOX2wVpNjPB4lzMVvnpfU4vpcpbD20qJVDWmcilfBW3jgF3K5wNIRIajNoTqZ+T8gg5Yj2LK0zah1QCjZu/KByIvbU8a\
    aDjT86TpD4Gx0UaJJ3FF7PxtIvYIy1L4HiSbKrycKj/E4zYbIHBaTDQTw+2lLPViS66dsDxYMD3O16keClsnl10cOtTSwPt5EoSGxDte+j0UFbi2\
    seCMD4v034hm7lJK5uym0KrWlmAE+eICHTakMdFu7RWHudRCTPa0pk0i6XQhAm4OnCLCcuMF34GINB8axf6i1PSUTfTbS+gyGecrrei3ErLlfzv6\
    7cV5dACz5SqdGqhxiEZX5lEjc4tIuw5ohc2c9ok8nPJxAZ6yTXr55vQj3N6S0uDf0sFl2aCSA+9QqKC1g/h6cNQ1TPYNnZtbGu0bAW0NRPIRMnyO\
    IVycGi+5tH5OgCZuIoSYk0113FRmRDOk9RzI6AJZ0M3KJBmhbCf4faeYF2V98kyYL84vckjRZQ8thDnooGHk9HZTEWsyvIuyPI4RWcdpRZhWb5aa\
    ESPjOhi/V8DacxYzlcuZZTO+z5GhamCd7HgfOGnzVzj6uI2GuXetgxOkufcmNB2m4hmqG7bIOo5RCsYhPv8pIBLyyyZ30w5lCYmRVr0yS2l3hgde\
    IxdLXIOHKRc2nU2R6EQ1klfMzNVW8Ev5YZ4S6uGlypZ+tGwL/5nIDdqXwb0RYqltRH8znMUHB1VJzCqcq/EVP3hIaUI/xjX4OF1N18hf19L19Em6\
    QUWBbeHHbsx20k30KbqRPLFcy52/n/xqh4MIn8KkXEsMDIOt8iddlA/JxURRP6WskY8CcxgI4kc8VojpYh7rcB+DocG3Sis3VkzZVFy+ERaVvq0D\
    eFsi4L4srHW3why2OAb7MBXSznGEVOw4ScOFB/oevpAqn7E6jw1f5OQYEYFycOFSVL3LUAZNUcqgTIS0zZbmYCHEQp+xdQBYKTPIryHUjo35gaTf\
    c6RJT0Pr/kNxB5Q6PspskqRyLGKftvxMnEGjqpgJg8aZ0A3FuJUaPr/J6RhMKnttoXV7Wdo1AaMZJ1hYlNpaJOLRtcKUSWavMGSSxN+a+naq7xz1\
    7cJ33milZXLwfcOtCjYRIWlpTbQbbj7uvMwuGvocDZcXIx3yYpS8GJ0lL8bIi3HZ8mK8vPBq8mKi8wW+yjxOw2vqHMdpVE0db6xjauqyj9P4mjrt\
    OE2sec7cwzOU2cUQqYAyjgDN5x/bRVPNMH/TeIM3MkxS3lYjjtPkuvWZvhfrluFNFZms0yoImGEEZ/KuaeQfoTRaLrfwddPsl0iYRgjzlFRxgSV1\
    WUiLV8TtX7lvP/TYK7lE+ExNvX/F7VtPp5K6yIcSSV20mo0lJaU1NYm0VWihod5iSf2O1VUbK1fJnuE1Hq0B2WGoQJCn9FyWjyvVktZqzJ2BbYdK\
    k65slBIoty0duycJBLvSjsvQaTkHmdwpgYusIVmydrgzMD9Se2YOy7vHaxBKpg8ONUHqqyOgP4ImIuTaJEFb0wd6GnCFsQ1NwXumRszUp0vlOX7N\
    gF5fbsp+S+hSKIUu+DUL0p3h+MUb2Qga+d/ApXJCWsHrgXekjEtkaOilMqB0YovaZbT8TIHFP6yjv8J2l3HyosDPDJarvzF5TlOopqOhIQjch7ym\
    kPKYWF3f1Mw7OqbQWp1l+oMjBz/S1iMK9eB4EkBZ59laFkixgw3eeTXVakAxTceIeCPiUadlRFyF0NSjwFemwjsH0lNb6/5gG2x107YrZCZdZ01G\
    pRMo7sKFF9brtBPgpFmh/c1N7QnCT22165hgYoNXFLxbZ0VG0xlgD8Fwci+6oTlxTGxmP8VyZDTZ5TOOL9do8MyVUUYmrqhI1i4p3QltlpYttrXZ\
    guyX6HQpXQaZc7BlN7Ia5tNVdIXOdPfH0wL34tzMJ16Nqjg4aZ9G17LMaavdNu3AsgP6UjLDVgET7FIqwbq/EUv7plTmtRJiVIYx02D6mQZGFw8v\
    T0NekPvwvjtkaAYnQmKPaQtifIONXsPsWZp7eAtwBnnR6Z/BuB1Oael8N/fkjCIv+uZeTNT74iBGLdJ5q/10fwDhH7hGDzFd3Rbc1RFSFWqwHKyk\
    bfbgppA3CuwKW8VjiF09OIY/cMJGO6+xNYj4h+1eJTeX5thDGpsazUTezhr78fMmvWfpoHMGrIMeqqyKhkrdM74Njnyo4siHSn4c33ycSFdOoWJl\
    jZZMq1OWNMTH1NyYQCEY5i7ymnQcn5Uq41yuHkioaczKTwbTPs3H7HuBr/Ak+Xwex0kK+DxZJ2mmb0T2SZptknksbVfPT6Qcgy8FUenLcM93L+ym\
    xZnPO3P4dceUctSIFDBauis6I+GnHb6ozCtMGyYjWMBoGcbMIAnhYzqN2/FYVKTgVYZTpM4/S60HouMKFxzpnxtVXW3lLlTFjzKKX/Mo95b8te5R\
    yrIUqupRGG3xVmp1r0M+OqSXqhDIZ+ZxxOPZbDZhC8sJjIwdKoIEgjVvc58XpvMjEZvnebLGza0I9FJjnb+bdnXRBe59YWoNUygMJ/+hAUSZdpwf\
    psvDdOUxMzbzW+KYVa+RlIkgYtlSkFEl8QSuYd0umvUJqYdGFUpUp4znKlxvRCie2U03dJLTfTP3/rHNxpfMg6l0iyo8lzKHrtJoCYsqkHSb1fiL\
    VeO3cIG3H0YQtcY6951cffR6mO5yH+FW8G+f+7ysMN2TOddo1DHOfv9hGq56+zF+/4OdlOV++JiR8ihSHkfKk5EWDqbsWcOL0bjB8q+go4oLAFDE\
    U/FcwAePvrHr8zzv8UkSF8LAto7jAS5LGhfCeCRhDOLi8jVV1WW1aysSUNqxTIETCmzn2n31DTVri+eAw5akjdQWZXKqWchFsxraDu1vb2W9UEO0\
    BjJdBOo4td3QtHH3o/SSw0DhDo9QvCOl8AH71RgN7ElefEVVXKRc6a6INjcEk9EsMW1Uog7meDXEP54QkyG0P9gwi6vaFmwHIAlf5fAgT9VoSnqE\
    2TT4Z6ZFmNlJRJR3l5SIpO/d5eI9aRZ6cDb8NU0iL94q2ENzVVxiB0Y4IjCyBoobLMfzI8Jyi5WHbD+zUtK0r5Y8SH8j5xwmUc7SwICk9IY8GxG8\
    U0LOLaGV6OiSiNNrXBZQkqVYq+Ziy7UcMu3tiNfR+o9At1KRzFOsSmK7r6FzdOYxaqJkeKNiwMdKWpkiM9TUmJ0bdRZWw/nyglYoiVckhOWM9glF\
    HOF4eHaLdppBdTqOrTMi4MvBZwyC7tGegMdQSw1itpIm4JEGFRnqjEn5covnSO3B5jECKu9D2NvW1U0tCHubDeJ460rml+PdOWWXr6wPBRfOV+6c\
    wF8tbQE52wYiNnpojHxT1F1+1wG6iIXyJqarTR6dpfUXMxUalJe1Vt1HRBwsYw+PeOJSlWMRl5m26p1sKfbPVboMIcnJDClqw/GdJxGZFiohnY+p\
    v3xQfyN8bmc3jTrJ1MIJCAq9dYHjNClMBW5nF80M0xyDAvSyMA6hnBYpgz63tGNzSDXRtl5aUuc/QUu7qLgi4F7FBY3oodWsxeil8jp3JdyWBHVT\
    bTed20XbOOeOMO0M065KvLLQeF2YLihyBNwt3dQKN6UOo4CASWBdooiAAzxyl8aDNZx7a+ErFzCJjI83MRFQ2xyKpQDEMEkBJEEGSBIWarxxVEF/\
    Ggo1zzp3wewltW0dofaK+pZ66S2nVW2u3LGhalWaBEIub1Rz5i6aOZv/nwNAhYMtMgqHtzz2RTU15QZKgBnjhSdrK/M8bVDf8mQZZHJm6rp/5KPo\
    kyC9KEgWHWK/3OOojpFnQnWMhgpljEF1uGgcTdBgMJ+mSZSMi/JRhXWZDLlennS1GR3b9dHj6zJkgTI+o2YpuM8u2Fqe+BmLAEo4lkqayJuri7mV\
    WRoAuGxoktkyWmO/cB3zdAjNeQq0R700ZI9CPyNpRVGPRTAqG9Tffqao39yPb8YZBLpBcDnmO862VUoVwxAqaegUXmSu6opzdtSW1+woKXbSannK\
    rqV1Gmyc4k3H1sNi6aOLoCIjJrGixIltDhFcXJb4cFS/juLpB3GkkhrG0swzk9DM/YtYitewPLEOER8VGbm53/zjyW0OatIRjyM/5VINVjNF3WqA\
    h1Rb5kZ5u00MfGu4JxWknNkSCyJz3fqaSLykEf0o3hrOGkTXBKHTTEgd9HuEia7dUUgsCDIUA7SyiyrxWhlAEji3za3wZx9tD5WytURJILPOncmb\
    eoRWmBr78gYWzs4q4T9Nu5qAwbDaNHzZSCH7sGvx1U9QgkSb6ND5rGOiYthuuXe2B6PyhSK0UzzMiz0JmcsEyCUaaJBhdveVcNPZBIpRGseOiFlj\
    ZSqdy7mCPq7Rx/hI639XpyvpKsgXbaTtFm18jWnDkrATNERcSkw/X8+6joZ6F11rDCkLPm+CDY0j1HRx0BTLXku36HQr3ZYu4gKeYNnmnRBspiYt\
    d0K4eZiOMBPBPF9UzUtb2rEYFiTk1RO2WdqRXUH36HSv3Nn31IcquRc1oKhOT/6odZY6EXFJglAgFhbQIoI4HVx0H3rqEXpMo0ejMZJaolA5OnHy\
    mr78T9BnNXoyxhzSioSrszTmKd5Q6xsbazr274ddGlQ4owoShs19hlVhvCV6DwTbjBpzVb0twWBjyFvv3VBa4S0p9jZEmuNtavFiOJ7FAB4fKI/g\
    pBM8PSBPDlO3BugKO5tOnXow0lEhFpzUy1Now/qyc130Ap3W6EUlYLDfLKNW+kuSJU+5a9s8vRSv+hy271cicRb672zYe1+gV3V6DRGVsPfWxh7u\
    EwqSH+UaHOvsoLHOAPDKRW/R2xrc6/pDVr1DXzEhqyybxSiutl8wEfoafUMDeIatObBO38QYoTzQsVa0FUHf1umL9B1BCxNFmklgSmk1oZDe1el7\
    gNDIZq65HvE9Exlsv0U/1OlH2F80rsgGCY6xxIh39DOmIFgwxVPWKDhCQSStUNkWOxixX6gdz+b8dNHP6Zc6/QordLBUVllhTV30G/qdRr9VUVRi\
    HrYyRc363yOMkYTTr+8IBaPgxOKWbS79if6i0Z/7xY2gv6LXEDcih8m1v+v0D0QlymS1sCWk4Sm2gRtqnkdO+jfvYFbAtyJvjNooet237vKiPd0u\
    +oD6NEQvyrcpUGe6bphUSnFScwvXVGToIlMOpoEZzkdTw55gw14jNoVcCdihihRhFLeRgmuL3odtoYGEZu7C8sbGlhBvfVJoVLUfR1+0ZbpTwFMJ\
    jZMNxjYMtVG9F3tgKNjG26BLZEMHaFSzRiZZ1XTz6EBaBdeKslCoQ67w6eYKT1F5TQwxlXpJM8ZbNCFS0odFiZ5toUQ7FEp0xG3ehHeByanxHXGa\
    hzNljoJ3yZDqLYe0jxwlfd0M8Mr5LKvw+LphZTrJ53iBptRl+mq6aRoUVoi/fVgCu/g6ycValbnyxkIDu2WxtELN6GNplwG6XKjQmLOta+N7CVd4\
    KQut4qswmQznqZEGuPJyd4m7tIfWwFy1sAuWp/jvk+AC+z1qYSW7q7rpnHK/8Ikwbeb6bjVhOmHgFPeU2KQgZL7m3tFN9eUI79NLu+q4B/YUOfyC\
    i2hy71MykvYemHEXZXdSgSe7ByBeL9HVRVmsnrm2zn1dF32SX3ZDmD7FShuAvtyFTKxwPdL3ddw4AoiW++rcD3TRQ6c9jteoBmU+3EnrK3DllFeB\
    05WB18lZWNFJgwKFj5IzUBimxwOnK/CofM/T/B7W8xxzP8d/AmE6yV/8QhTqPtVNz1dAqfUy3/g8YHmHUYsS5VzH/8Nx8T7+/w31fZ8asnPI1Ucz\
    SdOAj7hToyfkv0e4Y64gmtIH4Vf8LSrnH/8mF+uMnsjJ6eOCMowsGN0wME2+SG9G9fYbcow8CrJhkA+R178Upq+G6VsmOgufMv0eeFEhQ1wScLvC\
    9F1r5mn8tbCy0I/G/oA77scv0c+LZLT2/+ukEoleTL9+me47TPM45ySWiP0RNs6sBPub7MV/cS8GzF5E5veMbgzT+56s08YjQmQg5Dv0dlPJx1P3\
    N6q7ZlBWXgnP4T7Avcrp/JZs+xKNzw6++s37tIz//htCQeEQWVJvLHWJUhSY2yuy6/KFs0u4ThvSNpFrZRokpY2cphAphC4GqVuWV2zmC2KwktOJ\
    PENOJ4ayRig/Xk636Jfb3nqef+EzLYmczgysHqev06S0LmU49sRQM//N+KDZop8LaT/Qjc2/OrhxO+96+Ezs1/721tbm0KzihubqjuZ4c8VvyqaP\
    SfJAQlPFVaWrizeW16avptQsmUh2ycaa2qoKJ3xps0v4iGrdB6BAFWFYxoTvaIPgQquXfORHJW1sCq0Kthwy8HdyjHeUwaM0Lz60L5OtcUmpBJiV\
    aSlS7bnoLfGvh+TzwJkXaFvXLek0KMaPdBxsqcZH9LVenLYmctBg2ApM6aeOqwFhOZmm4dHpQHq0b7FRoDR0zFOiST6olaHjcNizao08UsVYV3PS\
    sAqMmbFMHDKvm8kPu1gVukCDNnS4XTWYGVgIG8ecEJfZHGwH6zI5sarKmnso1oogL5lhdCgvhIJ+MaLBWCxXxommeaS/IKEh1Yz+E3Fd+rmXJe2V\
    swyI2SgFpQxTgwcBLztOqjSdchE2BZkjMjWaiY0+Da3mGYEnrqEKQM9KmGgWxYZyaQNVa3SOTSztGqpNT4S0ic6V7pa2IiRDmJlEhOSkbTzruJ5t\
    3Hon5JEuY0OCvxYqbHouDgyT0UmDnZA68lY9xGUEXW+CNDoLpfB79nLbGoMNTQaSLW+DWTxvWw+6qJUu1Gi/rZS+DXLAFDymk4ajTyUebMjgrdBD\
    h1SIdFMSlMhK9uyBzDqbjQRqPNOEMbteMh4srynot9HZeVLj5OjYJ0GHNxiWjddAFdLaVlrfsIe3oYKkD2ELy25vXScNHRcm9/eMrkPs8bUx9YOp\
    VlsCQ1oT3lZrb1Vyvf56B+m9lxgL+iYal8tSrNs1SCLjdRAS9vZDmhqg4yUE7iURbZATgkkt1CFzYD1IoeJ9A8ZRloC49tapi+I7Ylk6gHBnLZXR\
    3x3G0Z65F6ZPCUyyO5NZHrfSEzo9iRaZhgsueoyOYvN+KrFBMYshhRcZWbB4nJ77EFYIjxmwuI/GiIoBGli/L1gckvM+2YQzNHWndOZZHs1lSph3\
    jxfiBS0Y1wtjHKJNZUhkOSRe97Yxy+gVelUDiG5arrtS1vi/7br7uQQ78qY8+gJG6Es6naaXOOObMuhv4t7Ogzg0zkXsq+k79X49pVOv5SwchbA7\
    Ks78Y5Q0/zCvc1m8MkgyIHkgAOV3rMglTwXmypOBucz0kVIUM0oG2hqqkKrGSHRSw6Z1OoshxsJoRIEV9tLkOhaDTIX58HCHtB/OOkkBEyHJcPUa\
    I61HNMkqDpOOaE6fezYLahzdtLiLlkWbDJuvXYGnRNBwjKMnFZxuuQ/4ravDVN4DM6rKTrqusAdwDi/RmoqAe2vUvaKsTqr3ZJl3WXSCNwfc2zmP\
    OzdMOzwOdwN+Nxq/d4WB0rubf11gprqbw9RiRs/iG+1GFq5xD3WAE8+S4pcjfXcXqh8dfsOM9VL++wRlQ07h0GiNxqtZ+hoj1la2kSD/bjKTy2KT\
    1U1O28Cabf6nUav8twEBieyyav2zspDLbf+2nNha8cxpiur6y+SATVUu0B6r67ln/afocnhrX5lBfnPUrqVPWI9eJ0fNx5MFcElfUI9WZL1ArXWZ\
    7tyaOofbWVNXlP3iwqzMhY5OutKTPdwxt1LlK9L8xtDlQJ6Vo4ZOFDk9zhM0oVAORp5H8zi76Ho1Ajmq47/eSzdxEZ9CXvd2Ho5bMvmu073Vo6nf\
    mtT4HCE94HEaD1/tEMMdw7Me7LtMPVxZ6D7sM7IXulcF1K9uujsyqFWU1UeT0Nutslc3SAPs+9GpHkQQUqlAg0C61cUsslpm8xS6mGkMq/8elF1/\
    jZJJrVX1Kve7G+AdblTI794Fo2vzop0vAuYFzLF9h8npfgg21c0qOVJ9PyShZymJ5634vpXrpGRlMinTSNJkmB4+oNTy9Sl04vG99BiM3yd00+Nd\
    9Fn30yykQtWkrOqEKTfrom71XLWaRct59vSwZKxHDuJsNMAvG9ELIZgX1eZr3wPSVDzgl016Ebci9vyXGkb5S/Nc2JZV+VHiO7lk5ciaHg8vSxQ2\
    CO4yWZT3loxxZdiQfQWqp3h3+JErb1jx3kgifJLIZmoOtTTEGZE1JpXN4IFEshm9urR41Q4Ltsfel5TLzgWQaO1a5JYoll4JfNRiMDjjbMkN00aE\
    OV/W9bSFYBLB9FbEdBlK4lkb6tv3ALMrJG2sYWm4UwIs2staoiU589Kisg24xs317Q17pBgGLFRzvfT6m2z7wCp1fyPqbGB87d6N7P3lSgO0XFtb\
    kLSf7DrGLi1e8uIxJS8aRsWeaZ9A45RdWR4NdfHeOl2jaYllHdKkzCnlFdKSLZbvQOOVKGYEjVSimFzSlc+p8k2dA5ENc7SAyDJQQmtcrG1YpNHC\
    BFPVskuSeFY59YbCFdTHlILkyEVyduTGgVtFCQYkuFU6ggET8spWMCBxrpLblqyx4cKdsP+CK+Fqwzm0IuIJmbajmYZjaUKK+e1iMck5mA/Vglal\
    M9dSuXKgR2uVmRjEAokkCOg30wosubhAo+1m58ZMauhTWxsRbXcA4pJ6Ho2tM4u2m/BTIwtsl0uZ9COdnTzkOaueg/WNG1oRb8XAjULjTWPvGNOe\
    vbRPgwlXPwi1FkAwmRBqZWXI20gXYkAUXOwmyDra4WTYIag2IZOG/Xppys0sQfj4g3QoClopMWibIdsZAF5bI12mAJVGmPHn4bK6uumiYOOqYDPi\
    79jDc637yMLRC/q4svDS2oK7eHPYk1CSeo0OupDPLSly4DnY3hGK+DDZbbLRMnVsVNfrrFVFxJFQczC4H3OgHV9TClKPjBRZ3yy977Emb4Ec51Y5\
    sVMfOHh4gRWUKJlhg0Z3JbNSg+dr7Z6gt7ik3Av0NPiNSkdjb/0u3tJYEvFpuhuT855EIgucL/fpTCY+oGw2QHPwCROz9RlwKC56iB7RIFwZEndL\
    ZxLuMcN4xVjeCUzaPk2P68yyPPkhxCKfhgjmKbwtys/6GXpWo2MJTDlYDnNPxJTDRScorNHJmOhnPI3bm4D/wDSlYbClUuJDfavkpTIukcduoGvx\
    Fy95XqcX5J6wp76ZdYWnzbBP0eVEAQ2+HNOrpUBA0GCxZWcdh1mWlthVo9f6BYe0mY8uepXewCz5QgS8Mx0SBc+9qdOXgJgeJZlKbwlsyeGn34Y9\
    11ADhADe3yFsyGa0o2w+jaTKJ6HaaEskxJEtsaFgHBDt6LEYQzwNEOx2uqrvgoaqpLfxR9pkceWyWlrbg1yzn9BXNfppfyHaUiOM0ZZo4egvWZ1V\
    eiDYdshrULoyUBfMdSSVDOtDXBg+WTNRdC3+/Ean39LvuOUhFR9xTMw4G6mz1NYAaMY/6PRH+pNUQkDjtDz5cWMrXt/AQ2LY9eTSX+hvGv01RtYc\
    806d/k7/kB5zze1wPVlSkLzExJXH/vcvnf4t97/WjnbAiL2v0wcwyLIUBPMLbPfEVFqCvzDHI4TIGKCWYGk650YCNSkT3yKLV5DITqbkdAmncGmw\
    3OrvfCByhZ44IJeCVs78pUvkCbcmhsZQJuWtUAM9JfKxXa2zjWuyVAxnGk/0iyBjiSOxs7IaYZvw6GK0GGO4DICbMzZ0i5iO7R1+SjB38oQYH7eT\
    JxT4Wya0gvkYx8yW4EG8dJIuJgtWHw9WYAg1TTubpcC7IPHxEFsTTUwzPeOsG1V8xFQZ4VlFgfBpYkZ0lEOZBS0M6cIvAhHNRV2SiRDr8bi1PNEL\
    E1VyZr9KlrTuP2Q8kyNmi7maYGW1NzaL5XFsZdXFPMFq7Nzi2qqKspIdFVWbmGuZVJ7qsaXoh4W6WCQWc+cbZox1aW/48a2NKte2tU5RBEFDfQss\
    E2Xfep1imTKc/ibdrYmzE1kMWyoJ2PisVCqyVBipzKL8RKzWxRqwMk4TKdlOSyHWiXJNrE9PSwHbuP9xLYUoy6Px6OpqXaygG4do4hxOyCPE4BOb\
    dVEiVnHapjyxKqE2Q2wZkkVP54HUirP6PD9tJYXYeQZKCmfKMICmr6pbAZ/ALtT4zpPGZW6FQLdSAZ9kSLQKM32UlNx5uFRDGPiAAkBpl0qKXprA\
    wtOJsBjtpinSUhTIJgEAmxSepNl+99wwze+BMxt0BYsgzV8BgfNqmO2512aFaV1RNgzveqmyzu/JzpyLeHovOhrndtGGHqpRGoDNkD+/alibbjUC\
    vvUhFoYUqC7QaBv/42oVQ4nipPNoh6rtCCVSdfnc5+NdmXNN8elOalB5Ps0P4oDZDrwNVKUHwXzyvN10QRftrzBS0ACWpU/wOFQDKisDvsJTFCLK\
    cR2nA2G6dDPuyYp+38+d87FuuhpyVn7tdZ19f7SqPh3YIlOUBSHXu9Go9xhoDDIjiaSk1kYdG1jaj9Eu4hJvqgi8RvMQeupTneRH/QIn6LZe+nSd\
    +zNddITT7w3Tg2HqDNNnw/R0Nz3nCFPvs1KEO5hH/EX1/ZKqEMtVz9Hoc9M5A/OdUm+Fl39eqhn8yvn4HTXS5b30qgRm4c/sLnq9IoAahemLR8iJ\
    Yb/Jz5X5cg99JQPgqsMqfEKmhekbxmD20ne5mO/F9uqUqF71F56g7xvPB/jnD3rox9IeU3XttwN+I4W/fiZYdq0H3P/XQ79C9h76tSDfKfo9tCd/\
    ziCjZ/5Zxx2y+RS9h9Q+TuVa+vzHZMSJebSQd2KjG4op+wMq0IDt9mofLxVDWL8Uf76Z18crwxgxvv0TY8S8fTRZjZhMhNTb0NPIDhSZcuSe5LUI\
    SMmL0YH+LuGoCGR2C22YGLSvWwzpEcMyyYex6xIjfT1ilKCwGJsvJhjD1yMmZlAg8wUxtVtMryz0OV4QhXWZx8Wsmm6xgPt3Omt1vlmHx/PFEh57\
    n3x4KT9cyL+4gC6x/PSzEl6mmsmfs1RTR2D1bETdt8m6o5HirMl5Gdj91IxzK6VCto8rXfysAcqLndBSVhj386VaoUeUQpFgaPGOWnM9izKGImij\
    WCu1k5miij8bRI2olb82inNFnfy1VWwT28V5yqp1h6gXDfGag0frN/3nldFE+CTSHKxkMRyLsuM0B/sSaw7UA4k0B4NrStaWrtpYroKcpW/cmR/7\
    4I5z+T/mwNYWl682UqSx5yj40tbU1eyorS6urNkRucvEGNN/wdT6gTTtMnOZ/VKsX8iw90xfsaHVm05GUaCUAxS8xojzR0OkPsYU549LJM4fS6Mt\
    M8vBysxSWUVOgVVkNkRg0xCCES47XEmTmymv3y0jaSQWG/mZoG9Qub3N9bu9HQYyOwizAgj6R8AhPJHAaDbN1WBSmZzllqgzUSx3QqFQAS1UkRXP\
    WChUQEU6L+L5UUKhXFpOZ2t0lo2iYAUVJxd1o2NLlCpAa4TYU+FHrmPNN25KTMh1iIuOXu9okcA66+wtgsol8IMsw7tPTcHo/pZe3VV41aB2mJYb\
    Js71zU6qckLI741JtSnCNvJEMt2LtIrsp8FwsQa5P1SLPT/phIRfeCX8Y55ZJS/GTqpCWGY/NFJRlYx52wD0OTdOB54gu+BLbfH6cwrSMgZc2WTx\
    7C6qpSadLoDN5DDF6Js317S1ImJPYhfZhKXO2LpSg92lXfDUZhqNaWViRaaja2qnAxoUAba6poOQ4SfXNV2cRsTbS9OKj+miQ3Q5VvYVSk/hhDHm\
    oIboHkMe08Lyo47CWkuf0Ok6+FVn7Qq2QyZja1SZEi8qNf7rDXSTBn4xFeqyTjdLoMrUIJhOSPZzW3ftCgXb5RrDsjXF99n7gka499WJzbcGZg0t\
    DGvLwxAEduzj7dwe5zzF2yzzUej42qEGuIfujdfd5bLk/0FpgxlvOPoQBP1OGEAnUg/nstR/vwbJaqxEVKPHY840+PNJ29Zc6qQndfospj1gNtYH\
    D2HXeQq7ztNpW4w6IenPLpLnFko8rtNzKBHaC0mA4Dw4iSMlPFChlKD6M+/n5NapkNEpUWEP9Ur9QWJL+udhq6kZ8ypkj0TC+gTdEC1XyWmJWfOy\
    Tp+DzkBjWWlQYgPNHNCU5OPtVT4vzS0hUvDrOr0B5YDW3rq/qaEfhFcy/e2bPDAmlYfBfkunL9PbaQHiOuHp7eS67wgdCu1w0tekJTdXgA+eb3Cv\
    BLwWDbMbuxcfpt+i72j0bRvh6Bb6LpRaMYeZHBIsgO/p9H36wUcJ1fIt+pFOP5agcM38Fjkt8aaf6vQzvAkG2ZgIv9Dp/6ArODOobCf4vSzZJU64\
    ZxOK/L1Of8BYSb8EEGt/0unPkInn7Ktv5mNyH2iZ9J1oFD3HR9Hf0kLydUJBkNVubJK1hoz/euUU56T3+SSE4quturVhb2jVytIWI+MN9B+d+lBt\
    C47axSL8TA1S/ChFHUvymoP1LP50YA7pstdUmhOy9yXevazHZU0L3hEhQVjdol4Y8LIcyWth7zaAeIMqZh96qlB6VQ+VDxuTf2VwT1NLo5OF8zRE\
    JjOdwAW2V3bwAz1ikC4GY/jg9OJkyTwJFljWCjevQwjj00TTXOcSw8VIDcL5eHMD5oc9ErnzIjNimxOy+aGqZVIlXx48EGzGa8fpLIafIM2s2tul\
    9HxxehWwo8o3iYm6mMRS+QEjejvF1CjzAUX9G93JO0CBmM5bM4uhU0GlCOFTcvls4+CF7UeZnSkN9wlzKyKASs9GpecMxOiGJem2/geowQJdLGRh\
    OSwRJPkBDxLbKqQiW5xiCY9aSdmqHTEcL0ZtqS6WYYVo9e3tMMbKoRvEWTqLxldYsRZEGTKulHJY7JwGXv2ujgF7mSoSKTURhUpAki7WphXLwSn8\
    TojTNW5tR7Cs0cUy8yoNYvOhsdEcdwOkcAtLQKCGih59dRN0IoTQEJDA8fPCjiZpxbd6IMdystgCUb4OZ/X3dRjAO2y9H1iYs1WDdCEtvQIkPv/j\
    eoVz47aNxKcoaxB2YMnt1FkqtokfrbfHKUvmISEa+ykf9qSvfLggfeUDb4qSoLWUENk2Soj+nhJmjB1E+jbw1klirg+T38OlE4KuwLIN3/cfsugU\
    wtM7JTRFL41l2fH4mCBofGNqJ00ExOWEXiqoc3MCwBNmhWlBmJb00DKWDAOFc6V7dReticm6PkHWCveG+Kzn2GR9lpuOgOJe7oazaC2t5+8mVggc\
    kN1ixEXL7oPY04iHBht1/p49rtz6w13BghTV2MuUpHj5hJw77qMl5rsnSDjPgHsbv5ursGCC6w6WtbvPg/H5+TFVd5yknc9a4dBmQs8wQ77cgVez\
    PHu5RgWwQ7fSMo00/pknQ8iNUVX5K1cl23AukF2OMHITEZ/NfwqqiTDtYUF+M99pqWA5fKshxV8GIX0IUvxNLJY+VDeU3umiy9wf40pfWZTlK/SZ\
    hQB44dowfdJ9SxfdFuiiT+PBI5Duv8Qy/PsEU3GPGEUWW0V2WmNR2IP4AfySbjqKfnkG/dJDz7LknE7EdoZVbm+kWzzk6KNCJcxfDgcBjblDWuxZ\
    zj3ATKeCcs2gLgkUMoz7AW4W3azC6I6qHCuz7oViyqhckcOHdz2Lix73i130UvT15/k6uCh7RHbOHfdSdic1yptGI7roNelO8cUwfekIreNf78hf\
    K+S0+yo30OPkBrq/zn/8xmgX5RR68C+nm77ZQ+8CJOVbYfrhiOx6mfCTTENlJhu+I9LwdZgP+UplxoLXHqvtfbQYbhORZI06+YYDd863e4B7h/kh\
    NVeWKO8Aj8/fTT93/4rH1P2bMP3u2GYjoN8fTxuI/rzo/6qqwhvDBo2vEFK+1ChGXM7d7ILCyZommEN5Y3kKqdnydy65PObmaHnznxUB93th+qAb\
    6iDWI86uQ98ZL8cMyRdZRsd1Ce10zsqsF2hTXWa+cNbUOfKFq6auyPniQi1zIQ/MdI9zePbcoqyJOXKu8zwVer4Ywo3pFkO7xbD6lVdni+HZw7UH\
    +75tViRfjGZVC69O4ZUON1zMTj8qkC+m8MuHZzvOD4tp/HYuS3BJRZpHe53yfHkT3PyyLjGjU7pjTPZo+aKQXzgrcy6/bJGT65A3XmXJGeHktwej\
    apD1YN+9E5+yxraYtA/oPDlEN/TxluSUY4YrB7xgxFyiyXCpyY6kCx6U9wF9uukcx79Z2J4BIawa0st5hKRGFFXIzeQarJiAuZuV81TeYE7oFvMr\
    zfYXuj+WLxbzEg+LIuh0T4jleSMeoCET0EL5bPCpCT7ZQke3KD4hSvNFGRZEpPZDKON9cjs+oPkaDHtvYG0NE76qLgVqVxxrzYsxgXFcAR53q6yn\
    DKQfEKvqqakKdMWDeYJp4v4Vr54r88W6sd2iHGEflPsKCwzUI+PVI2459gEeLjmNeTCeUnlZ3KXyelTeQVbebnGOEbjShfNbZRumAlc6WUGGXUn5\
    zIjNhs8M67syxfmiQQTFLkPjJnaLJrGXi++k+0Vzdhyuy9HlbdMXTCfCZ1oiDZiUiUhpZjwK89t2uC79n0qIcFJWuba0uqw2kQMNT6iszXy/VHnT\
    OOBHg99c3PDqqo21pTuqS1dXl9asNV1xcJMZLH1DVXl5dFoWF7+qurissnTVDtyTiczd6sw41JZWmCoyTxT92sbU80Uwu2HhMujc9NVb2YB6B439\
    0WjaMlknwVRtS/2+oIE5xgeEMxRslmhsZ+5fw7zAbn4paOTxtg2qVveThNCcJujpgqnVpbXVdVMvnbqq/Jypl5rc2KWmlOlSJf1ZG2Tp1MpgfTsM\
    J4NttZCxzJjpu3SmjwdxQ3mdMQaXrgy2NOxBHLxa5vIutdF5Xlq1enVNaa200Fq1o3RTaWXtpYayk/OWrN8hPa7KKtQjl9aUQgNaWlNrXEOS6YvS\
    5fUfap38FFDx6aXrVWEKL5rYiQKlzMz4oKLe5NpNw2Z8rk6zaLIEU7Gzo51HcxW28zgaj19LJJCLExAf2euqMLVdloYuuaOQVNcN2FEox9DhjaRR\
    EshEryyuKK2p3rSjeNWqatxbozOxNyqXyc/1GlR5/bSE0ocnFvsaz1UhCsmo/ggZhndKfn8tVlmEBUphRVomNXf2yuBa2owOPzeZeakTJsiEJpkQ\
    yhZWYVyoMEu9dL6tK9NOngOXhqQ7xaVgTxvr2+svlaitl7JsruXSg/VNXKUd1KhTEKZC2j64RARDiQS5OTzSEujkglQojizRqN0IeVGRd2d9aI8y\
    ni6U4t2Qd6tRJ++lXrNW/FPWi79RM/5C3bZ7txrOaIUY9ZkzZ253WdHT7V0EpD7PdBFIpPnWELAhsdG/EwHTHWbfXKSCMaTE/hR0qc6sz+VQ9sht\
    ErrA+Fm0BaP7Md7azIbjuSt1ugrnxyBZ7wp1xwnlnYmxK6B0u4auM9yanPRJriE6CndMSONBLFvbEGzb1xQKGVD5BdKrSRjgxlx+Htq0sYUrs6qt\
    HmeFRrcnQ864jebi8U/rdBd9RjpjhhramnYGJcBBIoGfMUuO6HS3nCWtkI+3IFjbfQAnzpJNTGR8GBH3JV9hW7B1CXpIp4fBw2Q3MzO/kZn52Ta6\
    56RnDDaCx2QwACd0XW7AbxoHFEJNeuvbveiFJ7Fi25x0VFBGwItJ8bROz0B79dGFV7nNUH+dOGPjCSe0ZGImSuoGYPGp1NDUOayfelHCiYxN1ksS\
    2AKKPrl4Y49+6LBymfb8vPRxiVc9vgq3ley9wcSKxzfoixJvOB449k36Ulp+Iyjhyzq9jew5bUEYCvMT2Dq/otNXoWlKR7n/DfqWRt9MoNz/NsCD\
    kyn3UQeJEHxxlLWyE9qhEZWtptuIodgCNdXoxQN8WP04ueWNi35ET2Ky/UynnwPxd8Bxd6T3yhBvmUSVDe1t4nnVOBOt/bVOv5GnolIho0JfcfFs\
    +D1O6T/EoaXZnMzm4EmVFHd9rtls2flv0F9xbl3spL/z++P6wAkI4HxObG1ujLmhAfrXFm5eOsimc/AmX+xo4AdYyv+RO0Vqw69oJ0NeK9IbBSSD\
    c5cxQiGnyARFwoOqoHq9yJalswZLkzTH+hZJRYstUiE1X5nQN3OR0m0ouvkhL+w0eLv01stpokqcybJFkasDRjPKyGZiQTpGNbx7Py/ydDEUQ8pn\
    O3a1EFNrIl8Xw1hVRbqytpFU8Zla2fBiEyNZwYXpD2MsvGC0ztqt4QnMeTQxTgaLdkLHlVlYWMgHRERJpXw3tIKtKxEjHvem4lyfrInpMY6yNtWB\
    3HkGn1bCF7cnp8BZtD3GnFBZebB0WOtY32LaaXlBuwRh8PUjMVMXs7DRRiPDQ2klXE5oo/KM8Y2cyegaSxX1USj3losluigSS6NNBdJVVmpieXJb\
    UpdYJs7m9QIF1hkYShoeH4aqK0t2mn3d7OzScvjV0gFklGlA6gSvPkwqfeGB18KbiqqlcqmiDDxUobOySou1E3VKNZX1aL35ZJHL63WKau4EeW9f\
    /SG+fyAYn4HlBJnyB5MngwwCob6xsLWl+ZATahEdSZi0hgJ8h9iiSyNgaZHVDo26ohvHJCQSQD22iPNAIrVhTM/XWWmyM8qZuaDM6M5GXQRByI1Q\
    CjW5bkOlzaHgwT1MsODY+6JUlaQyNYOOJB1TMxbjNGMG7HQK3sZcxnzGfoc7+3VxoWj76A3Mlot2XXSIAxYC73/HvswpLoJddKvcalsaQ972Vh5k\
    3sRGyqmAPb4oeifmm5cKWraZaWguxztvgTfk5e3Nu7+ttbGjAc6gXECI+6JhD37JEFuxO/xMjOHlurgC+7ELDqTGADrFxwUFKvkJFHyQ56ik+htn\
    euMPDGkiEioCBSGu0sXViuwBb8gnr1Ncy+etq9bKCJB8p2CmYbC3vi0YsTR1CuYfdtq9kJ8NWU8j3rq0rtjV2sELRG6Dh2waFvCGWlUfHmzt4GNd\
    9h2vmWSxLpILitzcUzfh1Ls5jqqvCaY2KHWKW5jajN98lzNpLG5jIlvcnspmgSf3nZj2n473soyYAwtmiAar4enY31gvfeKOSJ84p7iHyYSZ3uqO\
    FhVbet8+bDD1u5lCmhmjuh6gYjTGdW55fLcMqCineIjX137uHZd4RDymiUeT2LGJTvH4GSLCcuFP6uKzgnmn7JYOw77SUbBuxjpYkDyti2fEMUvu\
    wLfmJd4k+8m+KoyH+B3HxQlNPGcjXFNZIN6owJoZaavs7xanNNGTprK/Vzz/v67s7xqIsv9FbGov6+JecR8/+lKeuE+lvaaL+8UDnPYqp/XT57+Z\
    vj7/rTNwJhyU0plwdFw09dESAdG8HszXQ6Ku8/h6aNS1m68j+v4R8ptFlHzfo3AQ3RBLxlyPjbtmgap1PYE/XukNlMd1nUST4RyCoOlS5UiU457a\
    TdOfo8JnFbUzSzYVWS5RastVrPCf4+uleazNXnCSFsK0YLHP7y4K07KTtJJ/rZK/VkP/tLIHENBGOILVRjiClSep0lCybjCjYCxTvmPLVRSMTOva\
    +C6TsReA2ma0ogYVEg7lafd4L9XW+btoU0VAvc3prkNciMwe2prByt4dlYXu+jA1HKGh/P7FJ2i3e2+Y9mUd9QUK3R1hOmj6YXXRJYXuK2SCi1v5\
    8U6qKHRfLa+dfH3t0UL39epuXnYX3XDUfBy5P9UJdftt3Ct3SO12F9252XjdYcRbuEcBxm2QmmXX+zSS28US3B3y144+ngoOo7Hy3w6z6YBWjL1h\
    WEeUCfegIUPGSGTEy62eeQA9kxEygnWIT/gwBpVd9OBJehR1c3d20RPuzyKxm54K07Puk/wnTF3QTi70q+6DQu/RE9TbA5AR7hdOfx0WApwl+k4P\
    vWW4Fb5jqPeboUT/OpT0O7gDODOU9t/NoCNULd/9fX43euLZQuOdRdljD8tA9wt76Id476Be+lGdhzv2J6fVOOE5T3Y3/RTV/j/jMR45vOhX0Nbf\
    YlZ5tzXXjtBWNHo1N1pqV63K/tYISTIP0UZULbM8DphW/A6tkj9U+AtZKbzkL/CkzFYv+0JUVWehqqhd1Bx3uv8GE5N/GNVVjURjIrP9u6T30Wpz\
    PAVGk/+8ETXGQg39Gxr9q4+VltlRyRqLVKiPJSdaJFH++wbuUg4U2Tb5l8Xmf95In6UAN63cBCfb6ASHE/IE/nce/4MVTPTNrOibnABzGBaSWhPx\
    PblnfEYt0R299Dy6ajEv0/crAieoz5g1jk6agVlijEdl1Kjni4xIJ2LIHWoUvhY4IRxHaDAGAMFBuH8Dx6wOlr7CY5SxSpnV2KlIzIwkooZXmZuf\
    GM21xHb78inhIirHdtIlBlcYw/1bo5rnxlbz0cKwGGLNqTnRcwr+vYs9Wf6wcPeIEXCztRI8RoI1o960WvVIwOqQeeabxFjVIYfzxXjuAnVRmFn4\
    Ylh41VVYTLEK+UJkoq2BIdVYox/ENOygajKMNSaDTDPmjnGnENMhPvuwWdxPLJNXJ8A/VQyg6xzLY/qmNVnfjI7um7G+Qu6ILlFw+XKrE37SSTNl\
    cKDb6gqNpZMv/DzuMCbB+OeL2eYseHZz5nKrtTeNPSo9ayv5aPiRavYmAKHmqeG/TcQ1mlOimzyij4/jrNgb/P2jPvLFlYBeED7VCz1qtlwqxzWQ\
    L+aGxfxusXiRo1csk5M80CXOKsou9I+A/QZq7ck+IUrVLjG6MF+sReIIxzCx7oqcO44YaKKFyFR+mHLyRVUnZeeLc5CJM9fIp43t2uiLzVFHiZ8c\
    H1C5Q2OZRCVXuI+ramwBxs5wG+5gP7kNi9al3JHRjEoVcHuq3MWMjp9g1ogrsVFWYrPR9ZEFNpIlauo9XOoOh1V2BnQ/quyPy3BbRFvcdeWZyzup\
    Up2Llb5CPhW5jWMd5/O5krncz1Ol7gjl8zh3lasZzetkO346w2KHz9w3jGPsfT7GxuZlP9h3PDLTh1PWBzDf2SHep+FclxVi1L+BdgAtllrfZWre\
    vuzrEg1Y3di0mV4o9+Og6BG71OEm52xlJx0sNGdsReR0OzfudFvs4fHeXTeU3uoSe/PFvkBYtIZFaDNmc3bMRnaQezYgB+8QpnW2Ma3jTrJHCtWP\
    a601f4la83mT0RMa6A1uUBk10m5rwrdgwheYO7M534eZx0D0dIdtY0xy3JS3fSQntmjKgGBIdeuNKpjQXxUtWB7dh56oPvTxgrjMoCHMVv6sk7wV\
    5hmaLz4mu0hEnZnuuopYWkPtNTWxe83CQkViLPXz3OK3iCsljkKgKAslB8wN5RpFduSLT0RtLfyuCms/ecIvz/YjNC1Sr+vlwzV+Y/UFoo900Prz\
    aRGPxEU88++wRuQAOYF9YHTbG0a3De9jJiBDpaC/x0ZCYr0RdVJPi0qLGZ0Cm8wL1IEm0zAyLO4xj19xg1yHTbzCcfyuUCMku9Rv7c7cnePiTt/C\
    wCkeV1bxuTdbHfPDQMzyV2HOjC1GNRDA7KwbVhNjhzIB/SIWSJ7H6MpPcVeOCYtb0YHijorMsyJHCK+uT0evLsfCbEmROSRFhhzOTqoFQLbKocn1\
    pwWM9VZUlBOz3u4y6cx8cRiDnWOeI3dbyy5zYbbjLBQoG/j48OzDNMyi1cdcI7ftyNrcNQ4Lry5m4V2CheeXi4aPzN3WUTORcswkYwStO55+d2KG\
    eGHCByfEvyXPBS5Y7bWD5PFkBkLjW8wMq1vLFQZKAR9SD4bFw9wRT7jk/j7qOBXyPHgqLJ49QrlAozgp7bPNYc4kMZ1nUdiAvhAvUKY4LT4nXpG/\
    Pi9eF2+ILyjoiS+KL4kvx0NPrL5ueWZwHBE+U5Ma3klwvzi7u3uk3d2EFA8lMrsz0Pc+KvM0C2jwzBAgbOEvPiJYCDeiaOWbsBDDE1kCDSM3zA9G\
    6diu8Wu0DhEFfo3VeQhz8Wu8jliYwDM91NKQNiipRpPsHd8nklujqWm6mbMUSIFLO5plHKx8S2gajePsR+jAgI3h1UyWoKalfp9D8zSam0D9Pp8W\
    pPKtX5RYdOkEOLUTonZI8l28mpfqzHgtP9P4VmdTsQaAn+SWbiup5L/h9SQN4AiNWKPTWgBVDyxmVS6tpwoNQBbxhhqVQKz+0MGF5gDQuppq4n3T\
    pTlc1HS0Ah7VktsJU7hI+KEtAPLZmjxyobKJO5Owa+gBM95XCpf4RkzrYH+X+N32LvE5fKjv1WDylBqmVadmGRGsrUPKLvvb0+yiVp32Y+Ir73rU\
    m9dCCIZrlq3FekREsrdG02DC1s8gEAVLc7YFUU72qPglOl1KlyFUY1tHiwGsg+VvBvoavEeKWTe2YBvAfJ41kPm8BcYTTQYcBbc6Zz8fKQdb2xpD\
    aNS1WI2fSG3RYjlkCwPq+QbuB2yJxQ0NBmxLmur+hDOFu+ymZEg7n+LxwuAVuehGuhU7/G2JgXVupDt0uhMRRM4YCedG+ozOXOmR1FZcLrqH7tOA\
    CJEoQIDEhE4R0BCDIe3pquLc5zVErrI987EWWUUDP2oXS5g60SmPR2yH4t0xYyG7hQEgcRRRGnkcq42lsDD1xOr3bnn4xlvxzux/VC1LOPjAVz6W\
    UmkOdOrjaONzlkb+bCO0V9d/Gwolx4KaSA2FIiEnHDtbGw9JIxucFqexY77E5FHB1pXJDreF9DmdXsFkMYI3Ahb6dQk9nRwhSkJKfFhUgjfTQiWQ\
    1oquplBVW2NTSz2Ub8libW1xQkogj3/ovZyIs5VdyZWsb3ZRB31dZ6q93TLtxaT8lk5v0Zdx8zs6S4XfPSOru+/z/INVSL031MEaVgkVHfAe3NME\
    ywBWCEuA95YgbAoajDkMKkqiVLebNlTP0E90+imQAT9a8wonLAmzUCOvNA90ehuDzUHe1dF6aRf424gR1oKCVMXZw338XtBSM5J9DEK2gdpgQDs0\
    AdxeOsBblm/ny/PnfCf9EQS+Oiewv/1Zp78Az1q3IrryUo8zWEtFq1jnKyb639HSd9HN/8SS/ldiRT+9h05qaAuyir/RSR8IWtV/bEOtsjlmlWUr\
    5eke23xlhcHPcEl9ygbECHfgFAIYZU0hw4yoQ2TqCL3Np7gxOct2t7S2BUvqQ8GEKCuwe5ohrTlUMY3enTBpamk0uj3UXn8ock9aJOpWjaWlSK5s\
    qpySjTn0iAGLkc1TcC+vPhgiwphQuKMMEauTBVgw2JHkBiB2uN9+MUwXwwGjMQDcb9R3lC48qK9mWGSEkDZGF2ORliPnOQ5EvGC8LiYAuDpdgHYL\
    2DolQLsRtDEFQLuYJgqkPWNCgHYxA0aMzvqWQ9KGASafKSDaQbKJgC4KAaKRbfQAK9kL0oiUuskpZsfExc2hLWKuLuaB9VTxu51iQVQIb2RYpIsF\
    NEgiYjgx2Y05xHy0w9va4o0Y7X6YWKubMFhA0ZBchXLiYTZBFOtiJUvNP3RIWKcAto+xVmX912ANGL3HW8/ZokwX63DCm7AegIsp10UFKpTTFKox\
    MDxyOGeVLjaIcwyfh0SeMS5RIzZqsClMFv9LF5vA3ZlRdqSdIcC2xRaxTRNbEzi/iO1SMWLFx+gRO3RxPurJB2ZxSwjmXLzsmfUpmAorxgukKx9v\
    T7ydGYtebsReYJV4pzYWeadys3qk0aHYFY1hIvaICzTRZA8K8l2xNwkoSIfgeraIVqCR4Bxuj8QeiB6VremdtOJCI0prjwjpol0GslViIZAut8aY\
    WqVpFstLgYkKTZ1RTnEJjyR3UX273FhDwXZzT423xUo2kVMGeN0irtDFx9AAI86tjZHSVeIaTVydppHSteIT/+tGSlcmRjC/Hjvhjbo4IA4O0cQN\
    eXRbHgH+TNyqi0vFZfzwLWmE3c2DnWCc1dJd6VstHf4QKCQO6EpjrJfyYqyXnOSGgFBaHelS0pwrobCHcA4gksxRXt1TfV00lHV1w1jJMOIkjYz8\
    9MA6aAyAR8aZFkUTyGs8Lnr5VSwwFu29NJGzT67wDc19oYum9ZDP0E4UQAcxGzL/hZXQto4rdC8OU1E3nSUDrrLuZ12mAXW9QYXbZM09barkcj5n\
    lZMFmIIss5wiR6HH4Wa1ZpEswuPopjpVTJYq5husi98BlVOD8fRZ1tO7ihz+E7QHL2xBhguheZrgU9cvUQd+HZTv4XwXd9HlVqEvcsKVseV2RJcb\
    KYO1h55sq6COABTl18CMaWEXXXeYzi7spRvr3Dd30S2sSqTbw3RXN93dQw8C1sLPqhFPdi89UifraT7p97D28DGoRczqfMKQ9cNRfwEUVh6l0mnS\
    mD/XeGARG9SEP0CilT7ZUzT2PbqQZweLbPmvMVOelvNhu9Ipz+OxGoPx6qVn6sZ0Qety4gR1VwReZNUy17aTXKyZezFML0vMi3Hd9HlgXozkAn30\
    RVWvPMp8nyZp9KXVGvlXaJzuAs+kph6QYGCyNtTnfhuD+RWEx+U/XzuqsAdYoqSy3sq1ghbsYn7nN4/QZH7jSPQha/W+zb3o/p7Riz30A6k63Dju\
    MM1HxYfm9nLV3Yv9YfqxtOiSHf9zfoRTboc5Eh7rol/xQ974Qn8XXWiks7l/ps8HdgSLllT13ldq1O+7/8AV/FM3/Y3n6Os0z6hCDwzJ/lGU5fNk\
    GTWJrcS/rUocLZStmxRfkfejK5J5tND9H3Pu5wM6PeOwxIiIfiRfZEc/U+j+g/kEK0C/doQWGDU7ZVczaZEjq5YvXJEOUgjnT0l9leN9uHF3TJ3z\
    HpVwT7BwRu0Hl3NP5PC305rhfqOIysAJofv8p8QQ4jM4P4PU/lLkMH9kcY6RxnrXWCOIuLpyZW0pyuY7o3vgCuTJPiUmooCpGbTQOdx5mJwe3mSy\
    PFlYKGgqHpPL43M+vyerS/jls2apO6NLNfrgJUyQzaxd/HG+mAU7jTny53z8XIhp4/R5nEa/LLb6pYj/qgwxs8h6+xF+u4PfHpk2jTDnKVYoJR0a\
    oqrxXz//MxZlHwWk+jDupkZbJPA2lAn+Ps6asIDx79F5rHRjmt5c0mKZnJ271eLZEOiBH88RKus3OEZXnC4MdIsVmBFYKkanGC1fZbV8daSx0UtC\
    vEdV/FoWCagl8byCMHnA3EdYV7m2sjAs1h+WcRTGnBCVKFvuHaLanLa8q98eMF4RFnWdtIOfOO8wzeVsnnxRn83Ky7pM9UxNnaPwhGjoFrtr6rIC\
    Nd2i2Vz/MxCwwSpdFb2fi+XS2lQDRMdp1CYyq13YrHhW9yyYmpcBgkC1ZL6pgu23xi5Slc0XF0etNlOJy+SDKmGUChugcx9c7uNPZI8TH1f62etY\
    K/tJcZO4Wf76lLhN3CHuVAApnxafEUd4f99F68Xd8QAp3/ls89wTOhE+yfW0MohhrJ6WXkmlp5UPJdLTDq8uraktrq5VwBYpog0D4kQicUTjnrhY\
    xFxSVbGhuLqspqoy+s4yJksjd7hUb4JwksF99fv3sMRj6f8fFMdRjlEQKQBpJO2Ixc6dTOrXyhCFOdByluwJNjAHJQBlIa9b97Giq0nyuPaAKBpc\
    wsYn70YXEw1TdZpG06PU3FKKDS3zDBma4COKQwsVeACvYsZsJs3WoAVOpJmYA7VvCs0EKjgf4YnznAhGTLheDNCPkRrCrsQhBGd9TJGzyHYWMD5k\
    LOUVOo03fq2UkT7xa5UVEXm1zsuZi1ubDA1hHZUzsZWCcacKqjyD8Lgu2kDVGp1jo7TTqYZqz0AM7aI1tAnDsDmRnspJdSxJMOW0DZh3LA44BNSX\
    NbRVp20IDnDGCqw1tEOn8xFCILUCayYCCjRKbasl4DXmw5SC5PJca4bsBvhNnhX4Ne3orYL2ImDmaBftQxz7llSq/f10oRH/vLWlUcX004CdlxLc\
    vyNNq4s2moq6mLAj/1UXSBerfS/XoPlNrVe6ArAlaUHsXxnBjb6artUAY5IYIf0TEtPkDGwxJAbKIHPz5ENp3370mwmG8tFbX6A1Ekml0sLk3hCJ\
    HZAaHUaGAmhSEE88CU2/5ayIAje5mu1+LKaYQCzx8UIeSsf6wEmj0FGP6vQYdX4kfuhOQEAOMzeSetM3lMWpaNomDVreVFZjLuY3nsZ29cwZOptP\
    omcRIZjlziPqG+TQb2yBT3xbWwdrDnc2H8IbmJ46aYQI580az3Tp1I1ntDbWDrByJYczzcef3bkWOEo/wyYJhxKLKKXR5+xD/H5IjzSEt1shISdZ\
    2qo8z1Zgp4u6dqtwd26JN4vvUfI7Qwa7w/cYdc2HofweL78dXAdD6DNR0rOZcjrqvTSpjsUSU56jAlM0NI18Kte5Cse2nCVLfl83FZ5koYJ7wUla\
    5BtGS0/ScuPrbIiXiiFeKkH0vFIWPK2B0W9ZN1V10Ub3uWHaEqbzumnnSdplvmUPNam3/FwxN4/BEPyCx0hzSKv0sYdlkK7iMDXz1/I77iHHs7jm\
    T0kvtUmMzQNhOhimS2A0W1Lo/niYroJr2FXddIN7QZg+VeTgQsZ7YCi+KEy3GT5VqsCz77gbAIdd9GnU/gLmltAsdX8YHa7n5nXSsEpEgrvAx3zU\
    3Wb9eWuXtsb38K8HpPOcpq8Q79Mw8QFVaXS1Rhsc8HYwDIMfFPh7T56EaTWb/Fdlmn/EbJD74TA9wj9KuZpHqKCX7qlDJ+KW6sTHuRONDOjLLnry\
    dC99ts58voueqjhOBWE6FmAm77lO0ivlZbjwtPHtC5ygHgwff5/iZvgiPbGrh3ql51TeMubD81zXcNPPRjOraQv/T6qZKyhrGXybVLM0Xjb8/TKL\
    rWZGp8HA2mGi9ao0CdzLxFws2zPkmuHT97GeEZ9EkdHULhDH8vwwcWQ0K1iSPbvjAmpf1cbaHRWJeJx8PqGGrNxYvn5HJCsnd8xOruoxIdJyZNyn\
    /a1t7YjsmuCcrTXzIMZZsOVAU1trCwwf+luHxTI9CwYSuiSaC2qpb2k1uI6JdnpFkNI1Hfv3NzfJaCo5fGDtreRHQknyW8rYKBbjgYLULY5roG1n\
    JklMUvGUNQUP9dqAq5hmL/+/bohlgDwO7Mx4g0dUkedYN6Aiz+XRUBV5Lpf0HCPy3CDjV4HFGvkka8TT5ACznmak+jRpgZkSu9CMLRdvaSqjyX1U\
    8Vk0MIT9OKYzAJm0J35mpCNR0ICEaW/hzXpBCevpZOUwZW/dFlq63e9iuX6xshAeaEAOF5XSGo1Wm22OvC+k7IGz60MG3zS1YGsajJOLimg9Jkt5\
    MjjKXKqkDRoMA/tRQucgsF0UOKUd7RvPLuXQJjpXhq4bZyuzwK7EpBuXXgcczNzK4soqSwg1oTzpM0tzmWs9TwPjOiHFmtJpB/jqHJ6KxSHcQFCj\
    eh3hdLFnt9aYdZZoFXFgPGgDc5x7UEFNVQ7PX6DTXjyvtbfK3TLX4ionpFjBirO0DGvwVhu7RtMK4b/FEebSAbpIg4rLm2pTjGVQN51BdcrS4VAl\
    rGZI6m8R9k6yof8vIqeYNp0uuoquYRouHR75WpgyR4xCTNbg+uScnQZr5sRypwV0kwpwdwYyoE/CVnlUYltlJ91hmFB80oL5PGOJz1UG6uc9ESuM\
    hAKfT9J94GfviRIOueg6WGx8BOyoBkzQlPKYx9KUxzxMj6MHg8pk+RBm4lV0VGf1QiA6yhVX/xmdjiFUwoczhf2IYPkE7Rzwc8sGICg5Cy+RoKN5\
    Ei6Ky9jVtNsKqmhikEYs+NbaRXI6s5bZwgo6wauPCHXsBEitNBaWyWrj7Pgo3j7g/kFPvKSzxrs9hyeNtK7+fKx19mvwE309mYTsC/RFPgdUiytU\
    iMqFBVtXDrzvWBTzpTTNrL+cCmtRQ0v+G1K21+hrOn1d7aQbmIyTbNDA8Q1d9G36rgbw1n5BBN+l7xk8TSiIhASbIwt2f2Ae3PJGpcSvWi3t1qyu\
    sgQ8zpQCnjyQ3NKCYpD8dkuTHXwzUc75jHD1+f0EOkOkeMZjBbQfLeOWz1Ua4WksihkLicUEyFsmQt4yWcoupvo8WSdpus+TfZJmmEIWJkdV3POx\
    CjcoD+Eo/O7CHpoFU5UFx1TORbTYeuMS+URAKU29vVRU52OpwjL3WWFa0U2sSV5XEUARFcDVMEtgxUXUu2AVknecNvLrpvfAxytM5z+lcrLsX+U8\
    R1ldLLCyHaddY64JU1N9cScN5tQZIxw91JwpTTuMHMFtixw5d9zb93NDed0m9b4ZH9AIh+Pf0uGZyQdV/BjVBCDJTPAHhuZf10MdDjJrfMjKOFJl\
    zPX7/KwOvqSbLjMzfdzKNEHZ1eT7VXEds2VxVmYn6BWVeQWCyGMEEL/jCPAdrmOJzieB8XAjDEJY13wn3zrMX2G6t4seOO0/ZrWHu28Gfz1ID6nS\
    Fit50Xifv5celhFkOsMSz+CzlYWvk5P12U+fLowU4CSWR43VmJog7tHnrJE9oVprNCTX588b7j4Z6DKgJfBfb7/Mo1Rm3ecfSl9wPx/JnYE938r9\
    osy9XQ3oNKOiY2U9T5+gl4uyPFmFsPN6tZNyNsv6erKOyWUwmoVKb6qKj4Nnu4mfswAfjd7S6G1cvpnF7XqHvqL6BAAI6OHB3I1fPcKyPJQZ24k6\
    P/AN+qZ6wK90+Ln89m89tVnml/MU6DjfV0/xCi7V+CpOVnX7O4U79+WzrCof6Db2sqoYuXucM/VgKbFKLa5PJLdybiiuqdlcVb0qefyQKJe+xB6H\
    sTKl6jSlHWlbcZ+1NNrt70MIrSKqextbgDT1/wacbOLgIiMRRXJi4eXTpm09b9K2bdu3XzInsHD+ZS7ef8doNDpZBA8Wr3+4CB4TpC94lPjMr4po\
    YYHRLi4UufcstUsz9O6TgWU/TLp427l/T6HJSs6TQy4l5xlELum+bS/C8BtPzJL6d5flqZ0fW4PV/CekXLV1wOMWNzeXG908zbYFtircRTpOQg0e\
    28nZpaXJHDWXcxUULidq4oWM42x0y4rE/ppFsAoooVWJmJ+U8aadEMqMkn5ALa3SJ8hrGdU3zsQL1uIFZQNnqqSARoYwSa1GX0xnO2Gp5pIOZnLh\
    57LIvlaDD0A/2c1G2iTJqsbgRWApbYU3ZRiXc3VYqMmgJNLnVnlHgLY145NEczzzEox4Mp4H1TT9sh2hpouDRpwLJFuxSZiyN2RbwwrK7HAIqq3Q\
    JOlgDjQTE7n7EmAOtNL+VJgDbbYBV9oNZvpCOqDTQcQyH7iI72K6VKNLbEV8RnCRgYn40C8fAwdypalmtw8h44SEw4GZi+pfqxTzaai1P6nTDXQj\
    vIdATsf58drtW/3ccaIrezPdokHUES82vhUijA8JUIDamn7ZcpfaoI4kQUsHABYfv+9iLpm+2vG4B/dEueqUVVk8Q3/N/f3mTIwpHct/shNq/YXY\
    T6xFlmij8Vbz3oWkdgtsuCmdkUgQTWFgp7wTjuKalFkU+ZzStEAy4EU+Fz1Bn9XoyVSwDkfpKfhABlsOyagf6YtOzErgRVIIU2E40jjpOC/I5U6E\
    VclAPS6ksE5d1C3RHxpTBK1n6YUDDXci9IOmtBVOepGXRUlHqL11nxN2AAhXbcY/SWTmJuOgpDBzQ93fwDn1BUGVA5iO8fL6Lf29+7Cs3tTpS/QW\
    V93wROXTKqYKUQXg0H8bFXknmVJAgy+1XbhtJ8CgJFSC14mYKiMwQVl8YEzRIi/L1duC7d5cuo++rdN36LvS+CLU2gwNQkHi0zF2AjvBwUe5CM+h\
    H+j0Q/pRhP5YeajdaKbtqt26Mod+Qj/T6KdMg1sZuJK8h7Xzm+tbGuvbGkuM65AKwOIqq6nasXjxgiU7WLE1urzfYyr7UsyzX6IHf8UknSWoscsJ\
    AexveJq5/NsudtLvJLrLhfQHnf5If5JN2d9c3xBc3dQWav9QcSI89Bed/kp/+9BQ2/QP+peGCC6Jobb/LTdCFUkMzXlfpw8Qc2XgnvQCNpzelmCw\
    EQ7X0b7KcwCxv3C+t7impKwM+19bfQOimwQsX/LQfu65UMApMoDof2EHbIi9rW0ytkOIOTGu3Ew+HIVDF1nSBo11htKF2udtbA0apkzBi3gBBfCU\
    ijnBe4r3fLMe58/U4EOdAYmkk4X+9fuCxaF0TQ+34GC+Fivz2n7BpyEh0iSfCbcvHFu5yiQIkqPI9WC+NkyDjOuh0hgo+hp+XICpFlKeFAGTHtFN\
    o56j8aZQCMjTMot42oiXLBCOepKvl6bUddE0CJGsnzP4p59/sphpJgLlzj5JCztp4uZeWlwHuZB7WRedxQx4sbs0TGvCtK6LKk/DtmShu6qHzoFn\
    lmHOc1KCO24+QiPkzTp587CUXGwFzvBCh4FEZ7hmZfKf3Yb32RVwwtoLf48LKwvdoTB1dNMhSBNk3uwHaYQnK7OHroCH1YXuq8J0zZFIqdM9WQ7z\
    nt+Tla2ekm/oput76KZMrldUJk9WlvmTBR234913wRnkMtjDTKVCHr27+de93I0XAup3tjJzuY//4fvucdUSO5ui02ESI8ZaSLBGosaEBPWxhjzb\
    StPoQk7VeKog2PPKfrl5MjD9rYZ3OostMMBjzKFgGZIPA/GgNRCGmMYFik0GMyeJDoyBv1nNuO+pga7IeoEurMt0P1JT53A/VlNXlC2DAnP3j/dk\
    D3fMrQwUdtPjYXoaX0avXe0Qwx0I6PtjvzVWF8WM1bM8VhioF7Pul9KZrSzxyZzrfi5MJw9TPnf6XHePHC5jhizM7qUn6gAC6HT3AsL5BWSX2U4b\
    o57ZTS930etFWsCjcV3gqXOT8jyUg3Q15mqgBxL0LvqyIQnCSD2AkZoE9FnuSx6fm4Hjx3IkGt3HqyYrkqzGZDzGRKWZY8K5x6zggR0SVYx1j7cF\
    J93E/2D3ZHs/07jPKQpfMuaVPC5Mp6qB/Y1Ctn1Crq+vGetrjfsb/CdgDG2Ro5Bb+S2WvL0rv7rp+wDavLDOk3WcftxF/+f+tfu3Yfp9UfZxjF+Y\
    /hymvxvWdDP88LJCr3XSOr6eiZdALPcev8fdx+XnC2G8pUdkSk+cyZvj80nXtEiWZ6V8DUCv5tIooMz/UD2aL5yRJgvZHxcaE10ulgk8Qi6Rqxq+\
    XMnnCvyvsTT7hPTeXNgjdOwTw2Xd+dMjBuFagvVaA8yivmnxErvfbH7K18TF4ZPIukwxpHHWZVMTW5dZQgmW0o2OnGDVHS3tTfuCURR/Hu/7TfXN\
    m3j35+uNZasMH49YazPTJlhEyYDshRZR5j6DJVrgh0fgcSfTQg+jERLL0MY/YSSiNJ2BbnooDXbSGO42xI6B3bBVf5bcGCp1ZBoH140JH0IvPZQm\
    6gipkI4IheUk1nEs+il0MuTmidlpqG+M2ZkNm9FBzyqBv3Eg63I/zjL3Y8H78VBI+vO7yOMeHaaxYfJ20RQlZI+dp423f+f0+XlE+IxPME/XtTJ3\
    FztJvyEn6ahEuRPJka15FiUFxazKUbJIIx7u/HRMsuNo7DKnhA8xgwQPoaEaPDSS+1e4gZw5YPutXN4uRmo0wkbMxYqzeGNtOetiAgk7IbnN9s1s\
    YCW2i9U6EzUYhdtLOeVMcrcED65ixacEV6hRGDJrkvDayTiauIKWSvltYgnndAj/q1btQAPQrTN08pH/TIz1XEy+zNJgsWezrGfDfO8MlvUUmoep\
    Mz+xyclCZhBVV0+BK9cS+HGd8fKeQst0PinOSr28c1kHt1JDFGobWYsSAJ8BL+oyPMjWwH3M0dxaz20IpJR6bzDsRpqCIeZl18W4EDphjsf7jGl1\
    N8zuKWV7l8siPZV46EN5cMAUzqhC2QYZ9XeTTpsxq2QEeMlMVe3S4DGWNFasi86F61gWbRO0cmAxNu3mSg4Xdx4s9c6Pirppo/3B+t+pUwM1pif9\
    3UV7JJKnrfRXypCTSX9zeNE167QPdn3Jw2CzGHluDQKvIs5aJOKnjBgqHe6AlNTaEoyOM4fQkm3ULr3K7INcd2BxmTg/aMxBnS6S25wSP2IULsZe\
    ekm6oVwvo50apMvjku5MMnS1NU3mYIpeiYnol9JjUeSka3kmS5TQlg2tbe25TAF+Utq/xcf3lSLjFIajqNXNOn0Kp5AZB/tWul2Gf7BztVGuWIP4\
    8ICRpzxAGiMSoNjMUoR1V3KizkmHed+LViZFBW1tkPZOHTxnmJzDmE2hu7GV3TNQ3ZGL6fx56Ck+wB5IFpcco/oQ1tbDZxC/Fi/Yif1+JP506vS4\
    HAFDvo8JLeE4WwyXBicEsfchjmBDcweixiIS9lSWwTSjFw6ZYTSNjjBiGk8NAS9qptdw6TIg/QywQ8xsOb15qNsksKA3WN+wx4gjOD3kZRlxu4kM\
    aAQRxEKf6WVBCb+ksWnXriBsfL3KQ0uWNXNqixOeYjIcd6Hh+fXcRxmOu81C9syW64wPwGUDwqnqtxX0CFpeIqMjWt623oN7gjKYosSXUt25M9jc\
    2rJbBpOUyFyq2UVeDT456WgTpIg6Y9tM9MxLOr0M17SB6qGcsO7KDB1okPCfdnJeXuhWDULYCXI0sNmjYjeQKj7Tq2QekFVfkuia0rH9YFkLa3NM\
    ymm17Xm5tTxRYVG9HFXOUlTjHZzEX4ks+7gsUPd+DYz416M7M5LBov5hBJIRRf/DQAvUfBZLxpwmsW8wA3w787v8dwhzCcU+tx6mwT00jMfbNxai\
    i9EQXSCxUhRpvEn63WO7aXxRjh+iFp97WpgKuollS3PhobYoTEt76Gyw8KVFLo/LXeZeH6aKIgf/rJE/u2kjePtz63yF7vVdtKUo15N7grb3wDu0\
    aBBAlQb1wJX6JSos0plJ3ovXuFu5fI9ulB9mqRbnOSBBlTy5iMlwqCjbk9NDlxpFFFtFrCjSPTqqMhjwRVPqPIMRh+3jqr4sW1vEKddwilnzTwCu\
    xSy815PzGp2Lgm9CwLLKIg0JLpXg0U4XOT3a65zgBI7LUI/mcT7KV/wVpltwW+ulT9fJ+n8G9WcZzxF+SxfdexpCi/vgo5aVeVR2hg9s1WBEF9O4\
    ADSpB3bARTmdtAAvVD3i5CEZ43FyJ4bp0SOUJ38ixthjh2mQJxuxJ2QTclQTXo9+EffmE+6jBl6JG5KvYywd8zhq6rLcTyMc2rGaMJ3Y7NGs4cjB\
    cES9HAXI5nSjOc7IcJiv+4bjKM8+nxgkxvIEmyQKRSHM50S5KKdTPNWeZ7a0lYb10QiIE4dILHqWmwxR7nVGQob8UdjHlMxglaYhBk8h/+Npeqv8\
    d5lGlRqfKBrTDzQZIq5+eTW6zjb3ckRJcUVycw2tfKjNrf+mQUxn3zpoEMIROaIy8p9T/6HRVvG5fSx7dtm+V72rj9noBBnkj11GNJwUZQwHwo5t\
    Br45P/nTk3mVMyWstoGzFdM/0ed+IUyny/0vZj9Cw/zZc92vyDmU48+ai/W+3hA2IqSZThnv03iNXi1G/wMZYS0X8brcYQSPKoq9S+41hIhMlSx+\
    faNcVIhKX+YL9IVuerPI4ceEftvjeI1m4tdXO1lAiyunvAqcrgy8Ts7CCgRXLHyUnIFCXj8BmL5l8EQZSzNkLRby/2adpgO4aAZkcCvkyBqj9zU1\
    ei6u6a05Of+ifh6a/1xyzjlv8z6Hz6QEsgmTF4iTT/xAyieScg+JZBQ5FcU1taXVOyA0swVgiZWiOYnVMkA0zTbiLqcyeFs9EIO3RBGLpYFaEhYl\
    bQM1llWsR5hmw2SPFWkgwOLaAKIdADOpqwWDNIOGixL1DJh6TBMaJoVBQcTIbiw3p7rinB1Vmyt3lJRvxOC6eAdiGmdCKgHRRMQ2ORNRh/R5HAnR\
    ykfAmEq3ow/bIYnQcwpQzxlmABm/vS2fjwpgnDVTCn814J/ZW/DNMvLNkz6gsKCNj8RRA8CX+UauxUBRGYZfRfAAzc6lZXSWBpu6fnK1s3HSpMNr\
    r6RVGrwdbXntUhjOJbe0WmsjndIgMknp4lOepotPGVWix6ssXP/xViCT/zL8ykbarMEML7Vr2bkQvaQFv7KV15bBSxSzFFU55GxH6KrzkrmZSKie\
    MwuKM96C7/lv+IMIw9OyyVDRDzhmuov20j7WqaVCV2mh1jh0lQQyxGV0IerTllhssZLaIaQ5EG8PhmctXJ+IlWOO4eM4FAqYWE4O42YGYdH2Sdef\
    UHy0GiNijOmjGG83Jz0SU0S6uR5L/JP9I93caB/pBgSMFMsciMjVc1mgc6tOt2E1W5FlnDQCDbhTZwHHJAszZ41hLNdmCR/wLEtO7sGzKtwNBv0+\
    M25JlC4gHVmWNJfLjSyAEDrnEZ0ehcdfauunXBaMcHc8ESN2jdx30mele/v1dCHKfVqnZxA65ENaJgpalLpltkcIKvGcTifQn9GBgTQ45sUdG1wG\
    sndjrfcMIOTOSerF9vh8MnMw5CpAt5zWmdN5GZDqQdRFGvIlfGwLnrhZepIl1jyuodd0ppbfOCNlxCv0RdT9zcTKiLe4fqZ5T5ukQwGT7jXILhTw\
    tg4Xkw+hoHjFcGhrjVJQSMu4jKVetM60gvvohFd7IYiJQa7uhzCd3U+3mRel2cygQXxt4Ekb13nSRc0ttZ6GQZGRPlw6qWVLuFC4EY2SZkoR7CGP\
    8hUa5PMH/O4xYRrXRZNNs6ORiDKvsk9DdjFfRYR9kIUssDnyMS8UOEmF/HMW/5xzkubyz/n8cyGweQpP0pJAD/wBgNtcBlueYnDaayTH1EtldXkX\
    dFFFmDaEqRb4zcyse7LdW8K0rZt2dtGuThomg8LOhU3EBT20P8PAmw6BF38OVktzJd5zQP59yLJcugQWDsW0my7gzhbM9cJ1LAuxPw3bHeb2lmk8\
    thqfBZLDjEmW/1YiYS+iIts+4lWRSs1koYyIYlOlHRH3ngGdhB6shOqW870bCNPlPbD67oF1G2xxXoJZjOyfGwCPtCRMNx2RZhVLCnvoFqRvhxPa\
    NuPeHWG66whld9L1Pr59RHZrmO4tyvJHcj9odCTLjrLl2x7G2zqNuKDjIUqRb9vOEpksj+Z+kgvtoaPoYqfq4h8Ah4lHhCUh24R1mxMLrXdiOJ5S\
    Nj3ymWWGlx/6vB59nq8sSbhPt5u9tzAqTaMbrNScuFTWTVhPjYbpVXxR/B+fQtYsfVZO6lIpGiQC9Hmhv4eOw/5kdC+drFMJXTAXe7yLTnWSC8ld\
    9MIxq9LMBk9ZrfF+SVz1+KJvVutlHdwr763AGxb10IvwquyBHPcwzemlvXjPJYfJ00uvALj21S76gvtLYfqylAzo7m9g3nbTt7roXTMG+2XSYTSz\
    j5YqMzRu4vWwURrtRMOd0amZRipfwWnze0Y8UT6kr6Lvx+PUrnuw5v2RebyS8xLj1EaF6oqTCHw7MU5t1EMJhQKVVTuKS2rLqirteONo/j49PjkS\
    IMaWe581QHP4SBQaFT8nfYTaBJ5p+Vzkxpa9kA24LHuHRCbn0uwhx0LTjKOdbLxF0G2gRMfE+6ClE89NUH3BAPtnwJFgwBl74WSXJ8Ob2nO7E8mL\
    Rky1PNymI4CqywK5dSXhp725Fl5tP25XAtWmw+3Op4WSybbldhfR4lTcblFyJwkXaxhNcwcjVIgtl4KDeoXOC3Qln/xMtzQfgiW6bVSi1eoH130V\
    8b5U2p+JkJYNQ+DXyJq6sl3FOw2X/JKE5G6CN9gGDZ1J63RaD17dYO8SMVXzwaRXwb0tnqlaRdUKJNdSKA8gnKS0czhXGn5IY3spHYuf8EkjhWxC\
    FbbotBVGD6k5DDe/1LRpsOB+VhSkDnOYImrWTmrUgD1ky7eYTnTpx9Pqjz1UNeAlnqrbZhqASc2pXNNaIo5FWAA8JS8Ew/PhXIWWWFx6lPF+yqgw\
    Tnj1mY5NOVzIxTpdAr1ZdlNoFVcHUltpSZHYfutjvJjqvcjsNcJmtTAfcBksKcbSVYkYFbzqGpOfN6Nw2UrDUZYZI/WMeZbLDNChaKMq1EDi37pw\
    sMj3l+0PYRAlCO6GiDTACQ+70fUtXsW6w5yTi5BTDK1FSVIIgFBt9caJhTQpBfiEFXEMQ3QfOuX+/4JH1Ex6UGeC/mH0UWNjCjYV+4SJlzuovi1Y\
    ykIuXudyFxzobrEF735CpychSYjxdZ1JT+n0NMwaUvi6agAZipXWfOSrkyfxCTsJgoueMw5KiZxbHiXFOUYP4k9XTNStNNH3okJp5RfYkRf9A2LR\
    y4hz8Ln0AmLR5+nV//GAWPRSHtVion5Bp156nhPeyIPMJkGQLPoS8rJs4wV6kdUCX86D0UhstCuYSKQZ7QrijHSjXUVFuRptE+XKZV3n8rUedz0o\
    6nqwdG+KYCNH3Jvc3TTsORptyhnGyqhEmoI+5qyigCuA6zdYzjDBp8JcnaQpkZ/TIj8LlByiklmwQkPU4ANXOg/86RIZuIq1+KdYI8LcbwkwdGaC\
    WS1TsoQKMK1f9VvPLu3/rHR94sfASL8uIYmnmSV0Uq4MO9UFKwVV2MvMHLM2wHeKuVR+Zb0RnoTl5FAggyVerGQKM+W/VdzU+UTThvWxMkiLvqHR\
    Er7Fv8Eda3YPcY8xdWT13h7Ze16+wvVf/Zk98KbgllQGuC3ufd3UGqbQEcovdB80f2uZLDNxLMwqPEGHDpN/eNYR7twT6NXL6txXdNHH+cbVYbou\
    TDcaTS6EsGIrp36qB6Z+R6jKyn6nTfbAa+QKyLJzjtPoTtL44i4EAlpSx1mPILsnOxPFdbH4giVAr9NQLnAKj8gDsoNn+eHG8ohRrSl+B994HIKM\
    o/A5e8CQR1jjEenp0ZTzAflkFy4B2PNsMS+rRKNjHrefJymfFVavHZfT82ml4t/aS8/xdDpZ4TOmBDd2IUo3pkQlusnPnwe4E7nOftkNYbjNZWUe\
    DXDSXT3Uk2HIQ+RseC3gl4mnMuioVbli+ItJychMWcNjxnD2MZceSTOGnyBYcvXLmufCNqKW1jAV1cupFoX0W8jLwOahcuQrNCnN5xc8V59VeECn\
    jUg49Brffp2+SG/KX29J0J6vKsnC1+gb9C3yxEoW7hoyTJ86iKUKgwCzZC9ZkFaRcTKFHilTSGxEmUiaoNVsLCkprUkY5wa7zurisvKN1aWZhoNO\
    1saa4jXyIiOxF8VQFVnF8KJIKxhrWazwYkk6UVTttO1lLhawejQ454xLoF4saW7iayDNjzECcm5obUSk2YSqS+MBlhOMowkaIIajNbOHWGK+D27P\
    E5ObRct4NYnJY1bQT1Y2t0bUZWlGWt3asJd1c+d4G2QVYHA7Ccz9ICpIjOsyCQA3fqDbnCGuC4pgDfssqNdTOw/NxV46L5HV9gLU1LTa1mhRckMH\
    F3fxEp2KINyGVizYcsBO84eRWK7TWbLPWzvaoxn/CLQthDgzUoJMu42YOFIlbzGmSR60mEUE1F6LoSj7/wHgN3ac9bCNL5eGICnXY1IrjxllGsKB\
    2FnlauCIpskboWBDR1tT+6FZa4JMXtU316jrJHggNTEm7lEZN53hdpCiGS4LlNnGE0jiMDtZ6rKnRIYABrvihLDDWd/QXGiE0tgUkWkkx4xxAuMn\
    W0KGhpzw15B6LyekE4MMrW2hYbWlEYspRttv5HjYBfULZt3ehGy71b5NyLwPo95iy2GUSVeNQbOC7Q2z2uROs+/CeC+MGNvkkBIdGHKLpSlMw5N7\
    D11EF2t0KInrnvLkOCMfPBndx5s4+IqUZIQQCOgC/NmnwdYgWYgrJ2QU+bKnzNGf1WHElbmGBaez+KCbZWG9uehj9AmM0XUS/3Wg1bcH3JGRf4bO\
    at+3H4UVRubgxxD9xw3T4pH2/ldlObxTTXBCfTVUSdK9LNbcxxyKcaDchuPi9oGLS+6kuzQIPZKbmHwGx0iUiYkGFVecqNmW1b2X7tdghJwWq/sA\
    Aoz8b7O69xhI8nn0MI7Jx3SmtR+OimnBOR7NQ4oEUc+jJ130FD2j0dPmhhwPH9/MSz7EB0XDXpwkEtv8GOCKImEvuMijeUiKY5FPps8idw2ARZ6j\
    WORMCbYZzSKPisOUHRUXNChTKu8Hc8qQOKeFvGdVXDxo8DOYpDf098jWygUBTLS4m0ZUdNLYyuM0FmGA3FO6aFphmGaEif/OcRwFhudCBPJZfJyW\
    cSbJ9J6iEqIuWtNN645KHgBoBRXqu4rff45hBM3Kxer3aZTGZCkCWJdblahFJcQ8FVz0m766yjBt/Cwq+wRKuXHT9f/hb9+XVn5nCn8vpDnf9/H3\
    yhlj/r4WHG+he2uYth+h6k46UOiul7/Hd9IFhe4G+XtCJ51X6A7K3xM7qbqXdtcFuqiJNazNRwPu1swXaFM3XdhNB4/20qW4dTnfuoIvPlYXcF+p\
    bruvVj+66Fr39ep3mG44yuzmzbKzmL+c5gvTrUZnZR2txJ1CqUnnrpO8XzO9wXvFPrpYfl9Cn5Df1zFviO9ngAbN30aPTSbX+1BHbcrl//RB+jRY\
    3bOadpNGhzXuBWbV7+TOu1txWA/x0D9Cj3OX4ddnWSQAmFeDwzpBYRbWxXFYV6z+zxeXcEfi403IYeGkjWWxMgoki5XkZE7EY+WtKi1eVV5WWZoi\
    qGjGuXZBRfmdQ2pqi8vLS1dFJzMT4qrmcndsri6rLbWViDvhdi4W8iKpql5VWl26SupShzcYRKHajKvaeCuHniz9qKCKivlvxegZ3BANbw7I0oP1\
    bS1898OZlxtIXCEYyQX3NLU01jS1QJMwbyC1BE0tS8s2yvgQ1ulWZFVlsycbK7G/q1kh19RQb9jBj9rXEWqvDkr/wRjY9yjeOyUVGMWYF+o0A47v\
    ho317BhAq/Kmlr3BRthGS83wLCpUFtQqXOgCcMwjJQtnr4VeaDxRhCilY/GLVbYT8MRZCd4jBevLjaeKpY07fpXIeDym8MCObI049KUSBuTSWlqn\
    gUPrp9uWytd0dNumQ7qtblu6oyfXbdfaYmbyqCyUC8m7rcbv3dZ4yZzAkssKcFHg3Tp3/sLtM86ecfalkicwEluxUoONM852sdb3XMWemIBjieD8\
    cqzAMMndCyQLk1x6sTOZ9IKXwprSi/Zzg4ON3vONdgGowXvOxtKNpTXerbV1G0q3c8MunX/pwu3nA1vsfKNtMtdW1bjt54MgraddmKa7E0s46qlJ\
    hxHah1D11YMxaokxT0wo4biQQhL61F7C0Y6aRiQcB5LJ4aQeNUv2D4ZRalG3ALq2vb6tXQIzOsG5AE21xrKBHqgXawq76A9ptYsFYSpaY20SXDzZ\
    rKAtMcGPnIhxQgrmJ+NcrPI7gW+T7YQzurQIFXRYZ2nv3RL/D0Qq8y9SP2kLGllD9+p0H1SkH539aI2hG70hotFFmmVDnZy/x0J7XGcy5HzTl5z1\
    nDmb65sgBCqS7ZNqTt57dTlVQLFzPvTZMR1kS1ysJYneObKyVaGchrwHeYFIUMBg40wZgGQBd4/XOIulF7l5bnoNQYIB4wfFc/BAsO2QcrSe2d9t\
    ukeIEZDxlq4q8gK9qdELIMH6XXCAnzPbu6+pBZ7qM70Iyd0cxAI3q8Q6YS9svPiedOyO4ASEiqa2eL17O3Zy7zR7C1u8U+dMCXmZB/TuZ9bOW9js\
    5XU7E/fbWoIoHSiRXH5rCy+Y5UYZU1vWW/dZl87DxN/SOXxd605vqOkiWVuuWLGsKrzJA15pzRaUULDcJdIGSFaLmd2mXayPDxkQsbbVU89ewKVP\
    nTslBGf7Xu4uE3SmZkNxSSnG6wWd5f+nzyxM3MsxKDaCXoGSlsvSmCkPtlXtwmZjGn5/VD74X8QiKtx6XuHM7b4ZZxdsmzmTv6Zgcpue6R8V5CY6\
    Iq3wcTiXv6KzLmSmBLkI1rdh0/q6jigF3PC9wcR+G2Z4k3hsDSO6SZr299+mrzjph9ztK6ur1pdW12BYf6zTTwCMOmAYJozjz3X6Bc6BHGvzQuov\
    dfoV/ZqJPOBCbDCjo88pSApJZut+s5Z+q9PvsBHBXgzXDzrpj3F4Tnjln3X6CyoySPkkVUucCQ0gqMnENC76K/1Dp3/GuQM56d/8jvMKtp4308uT\
    Z1uNz0nv8449ZY4GbNNUvmhgw9PyRftAZODIP87jIKFJRbYZiOy/5oUmnMIlkUxTeqGJXKGn5YXGxKwYzO0QQ5I5jTjFUBlqjzduSTeLfDFcE8OS\
    eKmJEWLkmXqpbRMeXYwWY/4rXmpc9XG6GI9TO4sp6X0hpHh1MRFbmvR84qUmJutiijxCDTtFrL4HefcR03VRIGacEUKun1kjy30FM9zLajzjMPSi\
    /HVOwTuLw3sIHMZfaRdTHGKOTlNoMH4xTzOVBjvFAguAqroVC3abWKSLxdgQzXhsTlHETaspL95UigeXIVT3dF5m4ixdnI3Na0RbfVMoqOANQ2W7\
    +GzloW50imKwBR3NzeiREl2swghmSbB4VlaJ1bpYI9ZGKZzK7fcEQ7IQ54htbxMZFfEKLVmni/Wi/COKqoYWV+qiSrByZ7C1w6kiB+iZyPo2sRo1\
    rNFFLWpoG9YMb9yki8144wjrjbFZRJ3YqoFLjo90xdNqGzjHdTPimXc+ZcR5utgBOjgmHCsKq9fFTtCuOYCiiQGmHI/BZ6akgKajhD08oUVT2va2\
    TsGMyqwib723zeDtgQ0eMibKUkzcBuBk1XshvG6sb6/3Qq7vFPv4/DNm54Zg276mEGbYcqfgDTovPhkb6IXYeCQfW2bPNG0T7browM4q3XvRkIPY\
    WprQ9kO6uFhckk54MKcAg1LoFFdwx0vBxDkdwY5gZYex+j+uiysF60qyWzqMmG0ykKhTsJbEVd/OhezEeeQUGIB9xiEzs52F305xPefdz03C0N+g\
    ixsFazR0uaTVrp7AHjLRVFs3I9UpgW77lC5uEcydOA5KVPzVyUkfa5BTlOwUrE5xXoiOCUmWVjC/c4FgXcnY2FkZx5ZyB35GF4fBhETCwDkF76/Z\
    3oKDvN85xb3c+zOcglmfrIqyc1mqJ1jxkV1ZVV1RXO4ULP4f7I/uV54xj0Jmxz+L+GnEJ+DBbz2IiydAY3bsrOnY6RTMroi5TvGU5A/5+hkAIeHH\
    s6bEjx94TmFPCXFSF2HRFTGzP78gVZckHKe0aM1NODB6sLJPYWKusz0VnudF7zU63dvEwlVgl7Xu4nq/yOdmkVceP1hqKstBiUsFnVOLxDhravOq\
    nguhiS/p4mXxOcwMlj+mHYCPj/fPg8Xn/uYXv8ZTOLYqTNf7igwOClVhRsWoxk4m1vcaPBvSDXuPkCa+mCDegPgSF91obF5yI3YKPreya1dunjOb\
    x/EdSQHWN0atza+Kr2viazG7ZQUQIMU3BNPcmfvqIZooWCdX67f5p5TJYEZ+VxfvSrPqplBtW0fQJb4vfqiJH5h2srIk1t4xFd+CAfoR9qAt0QOk\
    bnKlf8IiUzmZVjc1M9NWKxf+z3hrqCmrXFNeuqO2eI1T/MJc9zWHQqub6/kQ/iWoQea+g6jOr3XxG/Hb5K7hLL4Uv8eG+AfwPnE3MUZ/gqEIThEJ\
    PSn+whP7ksuwJf5NF3/H6WA6RuCN/9TFv0CoZMntzinek34h0dw2D+wHXGLAlNKBBvktF8e6KRbgc3G5LHQxfUicGZl86inypd08FMBYOzOyuC+K\
    VKghXGvy2rAIwjXTq84iReg4M3K5nsyBB5nbj7E/Xl4QRzEM6ISOMUzur5fNGJqRr2W409PLZgzLGP4/rpfNyIvbHBJL0zblZYzkrSVjtJ6hZwwa\
    omV48sQGlTZBzxgs08bngeiJ1bhmTElb45ox7QyMkvNSRvEcHadxHa30rcb1EL4eGnXtjovmyeS6co9GmMPYa1YWWNfjpK1ytnxuQlQ+L1+zesC6\
    nswfJubl76nqe5oMSJgBIk22iJih9PETfv5Voew0i1kjHIh1q1Y/5/ug4+2ixSdZNWilLuWfy/nn2SdpBYKNrjSNq1dRKRdoVGY1XsFbpAM6RlHq\
    76E1TKp00sZCaav6EtVUBNwbwwj6MMF3glaegDFsfZ27oYuCgTDtYYVsmPZnsVL2YBgGvS44snaSxl/zA+5Lw3S5Y26gh67MpM2F0q35SN/jKCdM\
    Nxa7bylyqN/e4DC67Y77zCgCWZx8x8Js96e5yZ/ppnsAEBemBw7LIKB3DM9+AF7O62TaESowwOMeZhWyUcNOWcMnuYbIoaro0Yocw7MOUw4XedQB\
    XLiVWWF6prPvY3Cels0u4kLHADzOaHhRlioOWHP7kS6r/2NU4YisCW4iFMJ+8/dJ/q0g7bv479VAeXMpB/C1PL0qYc8700zQqEYmDSnR6Ko+nglx\
    GYeZCfxVQ5S/QvyHpiHqQU1g8D/J1cezODsqg3xqJCJUxDzGg8yiWzWXlnAuWBcUmjXuzpLQeLh0nwrT8zV1ckjcL/HvbvpcTZhe3fysCkHBwj5V\
    zHAVHDbH5/6C+5YwvWkGE2UhuDW13pZT6xxlQ31MTdFyo7v5jOcfS3voa/LHChkDYbPx6/syaaX7B2H6kTkfJ0fmo4/V/T/rpKESMaCb/q+HfpMR\
    mV3f5Sn8e5igZ/mPyVL+kLiUPyUpBUBsZdyj5zAL/im6g+7ib2NUryCtj86OH6yhcaPKP/+KEYrLli8BAJAQ/cyACuGRYMGcGolRaiR0X5j+7v6X\
    +72owWBZmsr1QxWk5gH0iL+XPqgbSl/uEkwGZ4aFVoF9wgBO4NHoEoMq/YF8kRcW7m4xKizGGosjq5PGKX+Gl0S+9IPgoRcTesQk5TYhe+6HhT1i\
    Kvp/YS/9tQ4r0d8tpvFazBdcxT18NwBLfWMUOCFfFBprtEvMOv2stXQK4fl+tprfNZrI15gqkc339MGbPyYdjf2F2VjhUrE3XuFNT8xGwJvPnRRz\
    fbLp+WJ+WCzMF0t4vzgplvq6xPJ8saJbrOzfBzK/r/CUKCXWWJRtNmqObhhhdgPvEQ6fxxHoEhVW+3+hCppvFmTscX7Od4oXAxdVDUcAWVY2yore\
    bzxZXNZGa6v5RaQ/FsA7oM6uP9xwHtGi0yO3KAOSHjUJXuEpgJX4qNpzV/hOiKVHaDr29aX8e+6EbnFuj9ieyeNbFxbnB4eJhjvuVlvyWb5xJ0Vw\
    3GFqMnP3iN3GijV3XCSaQ32Bte/iTr5o5lRk5Tyz80ULj4GRwegcpGJS5nk8ji6xPyxCmyMt1ynzfZrngL8Giw8yIMgxGpT5MQXguhrj5u8RB+DX\
    UiMPncrCLK7LRYschQB7HF6YPTdfXCrPiBz+DbTHW4qyeZJfzpM8Jyw+tkjji6v5Il9cy3/lxC7K4bTrcDUEV67CF7VH+HENj3tcRbn+wAhHt/gk\
    5/HkhsXNRbra4YoGjdBGOO64h1Z5Bhmtv41bP8IRFncEwuKuwzTeSD2CVI1T88U9Rm/Iehk/je3Ik50v7uNqH6ahnhwgdjxsBdoZPHzwEZrqyZHH\
    YjXu8VG4znjBYDz3gMy92KNzw4wXPoQTMVuNjLh5s1m9R6LS1XtzPS75+NlmnseQJ5d7ApXJyRePd9JIT26+eNJMONpJ/NKnY0oZpLbieT6PHjDK\
    Ocbl+I1MRsJxOV+OewbxMW9uBCdkB95HBTBeq68boXWLbpmtl3PIjswXL5iZT6MjSmVHHKHlqiMWWN3lN8rIF6+gBTlyx3mV/8oG54vXrWKsGScK\
    yP0BzdPEFxzFvKb6aJkCIZHLi1P5l0Nu0Hy6Gjk2kZ4gh/z3AfbuDLmt1wP2NXXmTCMzJ+SOwswvEPPhCDQo1YMi8pq8AeXOSCd3VK2WBN5j2tEF\
    SZfaXj7FqxHGgFfJlTyUTxf3QR9Ps3zxZr54S/5428sb8NtqyXWLr/B+I9MvR/rl/dO/xcnf4uSw+E63+J5M+jEn/Viu05/yopRJP+ekn1sP40l1\
    AEICq86EJbz34Ux4HTtz7FbxYtYj5h7H29uYgNttbgD54v/k7FYrzmEsrrzhjiOUy1tW8Ag5nvVl8rYIkptv/qpL/A6xsvLFH/0GyYvfV+eLP/MB\
    0yP+ygnjsJKz3G7eOL5nZDEO4zc8Wd3iH7z3AfIoW62Vf0fWyji5xt6XGwSvj8jueD45x2CCjBX4O5w/KyQxOSvqSADJeBWPoTo1P5CnRI0KcxWf\
    Jys6D6Z4BoRlaoz/wQeIOkLEUt52QK8ZZ8F/jLNAngzqfJGnSZ9sokEIYJtXB0RGBmiB+OPfPAv8OAF8dUxnO84/SXfYnjHGYOTkZziw8WRkq/LA\
    CaiTJ9JJKyjzPdqEc7J/62QwK7kA+t3LNO4ZncDiNNUJ5TzNwXcuMs5PNHdJ3PmX4eRaYOjyM3gf3ROI3hUj1WLKbWFeBrhpVfI0TsISGuoPSKoK\
    3EqgkKmLmGfy+JnBKZ/ZGPsMZWQMMcxOM0ZQZsaojDEZY+WvcRnejIkZkwyz04zJGVMzpsPsVGQMo4jh6d9X/KjmPiYg8RlH8f/FSmNK97c27EHg\
    HcMGNb6ode/OPDiSL/GJLeo72f2KOsB/mdvfb19U87+fXfU8twqf2KL8Y+KLWsdChWL8si/qwR/d/fVP5fImlmugIkX+m+TvVxRLmmSo9CmlLQ2s\
    AW6zL/KatouePp9/4xNbu78uTFikfVGX/Oj7jz7A2xc+o2KK+tTZ8UVV1JthpuJLOZFZ/uYvuSb4jI8pJbgmvpSqXbtYiwjnEfuyNk/v+cr7LCLB\
    Z2RMWdcH48va0NpoX8hXC4e+8WeWdeAzIaaQU5f0K6St9aJDa4P1ze177AublOM9d0YOy01yDJjryH+/utG2sLIWFuK21Dcn6PN3l7XdeZo7G58x\
    MeVVfzq+vJqmxmBDfYJ58MJnrt91gmcoPlNiClr3TL+CWLEGRWGLAoWyLzHfeVX+uzoRPrGTdcXp+BKlC58B2CHtnBK19qbvHmZRIKyu4+bGeV+K\
    L3JP/aziZNV7NuuJjCP8G5/JMWU9+ZZNWYZTU4mMzWJf4O8/99UnZo0lwid2aK/5ZsIC13TUtyWYd7XvlrzPvBn4s7ih/eufbcqDuNS+oMkd6z7z\
    LAvw8JkWuyf+za6g1pb2NlhTtG2G5at9mS/97vbKYhYC4hPb2L+x5N2mTJbaN7XAoNe+vMqiB6+6ysNkmcfwGYj8d8BvU96qICtR2614ivGlPT3h\
    k6cdE4nwiV2yi0ptSoOBDmLI2Bd2eN+fg9vzifAZG1PYRbvsCoNJZIIZsvBXmybwwpefmJKGXGxXUiu0iImq9e+xtb87jxcrPrHV2nuVTWFSn29f\
    0pjn/7Fn0FAifCbGlJR5e6KSeAtoT9DKjZ2dz/+RjwB8YouresSuuA4ZD5sXvX1x5z7zp76Pu4jwie20y4/aFLe2HlXrSLDo//OFQ9Of4P0In9hO\
    W9ZlU1g5AuTYl3TOlXf8xsP0FT6x5+aEz9uUVCEVafZFdfsz1mYxvYpP7EIPvW5T1IbWRAv9xbePfXkzkwb4xHbVs1+yKUipjRN01dx/Lhj5DR5C\
    fGJXZOm3bQqrCbY0tcL32L60ewufu/zHrB7AJ3bnPvdHdqUxYZZwGW29tqWdldWET+ze0/FTu7JwWlVI1F378lwPzx05k5ckPrEnQe7v7ctr5/Ia\
    9jAlZF9g9eM/ePycQUT4xHbdxf+wK7AjxLpGPqnsS+ubJbbuYdoZn+kxpeVkZdiUdrCJd21sZ1M27Ek4fZ+44KnHAgVE+MQu0nBO0kLti/vnwU/f\
    dLmbl6SbZEyQyH8T5yYtLvkcdLz3zi8dTHY58uJnzS9W2RS7uamdidMEZU39XtG5w/kExCd2wU7bGF+Wpaq1L2pi/rQ/l/C2i0/sOjvQYFvUBlj8\
    JOi65m+9u/9e5inwie26v7fFF2ZZfKzks7QNhGZCuj4kfrhvFg8uPrGT+ruHEhZroHAkWCUH3zn5BPcdPrHTcN1DiQu0iET7QofO/qrvGO+g+MRS\
    nYufTViomjP2JS6+8JKv3c9bFj4FMSX6TqYqEYay9qXeuviie8cxHYZPIPbkfiFJqTLgZ5tSG9uX3PbNn/04xKdRqB+VfODFlCXbF3nn7ye/2sGb\
    BT6FMUUG3kxWpDTFnVLV0d7Qui9BP+S+/dBjr/Dp8ko/BvS3b6cs2r7IDx59Y9fnebDwiZ2of343YZFwgkzU/HNvLXzlAqbV8Indff/x04QF1iZi\
    sBb9cttbiGv0PMUTz/f/I3FpJiJJArb0Vwc3bmdia3s/guv+f2ZQEvQ8++JGrrxhxXvM3uITW9xSVyYlQVywL+7R+k3/eWU0j/Ho+OI6JtkXt7K+\
    YW9zawK26OjytukLeMPAJ7YDDy5PUFwUfoR9mauvW54Z5E0cn9hp+MfGZGVuBJyEfZHf+Wzz3BO8Bk/0W4efuTJZkUl4pCHXDJ++jw9EfGI78lOf\
    si9SOQvaF3f7O4U79/Gcxid2A176kH1xq4JcUFuwMUmz40PXR/773cnM1IHs44uLjzAe+e/O7swU8cb70RRxEcEi/835QmYa8cH6ifTiIMWj5BHf\
    yUwPYDy+yHgssch/R36VmQpZLL6weLf5yH/v/z0zpRP9hvVZ2YbVzCrSWdwVmghx6/8HUEsBAhQAFAAACAgAAABBAI96vVVGAAAAXwAAABQAAAAA\
    AAAAAAAAAAAAAAAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQAFAAACAgAAABBADUXD/WOBQAAmgoAABwAAAAAAAAAAAAAAAAAeAAAAGRldi9y\
    bXEvYWdlbnQvTGF1bmNoZXIuY2xhc3NQSwECFAAUAAAICAAAAEEAhFofvxwAAAAaAAAAYQAAAAAAAAAAAAAAAABABgAATUVUQS1JTkYvc2Vydmlj\
    ZS9vcmcuYXBhY2hlLnJvY2tldG1xLmJyb2tlci50cmFuc2FjdGlvbi5BYnN0cmFjdFRyYW5zYWN0aW9uYWxNZXNzYWdlQ2hlY2tMaXN0ZW5lclBL\
    AQIUABQAAAgIAAAAQQCUf3EAmwEAALcCAAAcAAAAAAAAAAAAAAAAANsGAABkZXYvcm1xL2FnZW50L2hhL1JlbGF5LmNsYXNzUEsBAhQAFAAACAgA\
    AABBAObv20ZzAgAABAUAAB4AAAAAAAAAAAAAAAAAsAgAAGRldi9ybXEvYnJva2VyL1Jlc3BvbnNlcy5jbGFzc1BLAQIUABQAAAgIAAAAQQCwUQpj\
    uQ0AAHkdAAAfAAAAAAAAAAAAAAAAAF8LAABkZXYvcm1xL2ZvcndhcmQvRm9yd2FyZGVyLmNsYXNzUEsBAhQAFAAACAgAAABBAOS5/BmMCQAA0RQA\
    ACAAAAAAAAAAAAAAAAAAVRkAAGRldi9ybXEvZm9yd2FyZC9Gb3J3YXJkaW5nLmNsYXNzUEsBAhQAFAAACAgAAABBAL+MCADVBQAAAw0AABoAAAAA\
    AAAAAAAAAAAAHyMAAGRldi9ybXEvZm9yd2FyZC9HYXRlLmNsYXNzUEsBAhQAFAAACAgAAABBAOtOHxheCgAAPRoAACEAAAAAAAAAAAAAAAAALCkA\
    AGRldi9ybXEvZm9yd2FyZC9IZWxkUmVxdWVzdC5jbGFzc1BLAQIUABQAAAgIAAAAQQBacI90QgIAABwEAAAmAAAAAAAAAAAAAAAAAMkzAABkZXYv\
    cm1xL2ZvcndhcmQvSWRsZVRyYW5zYWN0aW9ucy5jbGFzc1BLAQIUABQAAAgIAAAAQQB0QYi0jwAAAJ8AAAAhAAAAAAAAAAAAAAAAAE82AABkZXYv\
    cm1xL2ZvcndhcmQvTG9jYWxCcm9rZXIuY2xhc3NQSwECFAAUAAAICAAAAEEAg1LOouUIAACuEwAAJAAAAAAAAAAAAAAAAAAdNwAAZGV2L3JtcS9z\
    dG9yZS9CYWNrZ3JvdW5kV3JpdGVzLmNsYXNzUEsBAhQAFAAACAgAAABBAORbGC3DBQAAVw0AACQAAAAAAAAAAAAAAAAAREAAAGRldi9ybXEvc3Rv\
    cmUvRHVyYWJsZUVwb2NoRmlsZS5jbGFzc1BLAQIUABQAAAgIAAAAQQCci1eA2QcAAMERAAAdAAAAAAAAAAAAAAAAAElGAABkZXYvcm1xL3N0b3Jl\
    L0VsZWN0YWJsZS5jbGFzc1BLAQIUABQAAAgIAAAAQQCu9NHYKQYAAOkNAAAeAAAAAAAAAAAAAAAAAF1OAABkZXYvcm1xL3N0b3JlL0dyb3VwUGVl\
    cnMuY2xhc3NQSwECFAAUAAAICAAAAEEAsHJqMU4EAAAkCQAAHwAAAAAAAAAAAAAAAADCVAAAZGV2L3JtcS9zdG9yZS9HdWFyZExvYWRlci5jbGFz\
    c1BLAQIUABQAAAgIAAAAQQC4lWpPjQQAAMUJAAAfAAAAAAAAAAAAAAAAAE1ZAABkZXYvcm1xL3N0b3JlL0d1YXJkU3RhdHVzLmNsYXNzUEsBAhQA\
    FAAACAgAAABBAP1kfWq9AgAAsQUAACYAAAAAAAAAAAAAAAAAF14AAGRldi9ybXEvc3RvcmUvR3VhcmRlZEhhU2VydmljZSQxLmNsYXNzUEsBAhQA\
    FAAACAgAAABBADO+HwKEFQAASjQAACQAAAAAAAAAAAAAAAAAGGEAAGRldi9ybXEvc3RvcmUvR3VhcmRlZEhhU2VydmljZS5jbGFzc1BLAQIUABQA\
    AAgIAAAAQQCtM1bImQkAAEoWAAAgAAAAAAAAAAAAAAAAAN52AABkZXYvcm1xL3N0b3JlL01ldGFkYXRhQ29weS5jbGFzc1BLAQIUABQAAAgIAAAA\
    QQA6bR9CsgAAAPAAAAAlAAAAAAAAAAAAAAAAALWAAABkZXYvcm1xL3N0b3JlL01ldGFkYXRhR2F0ZSRDb3B5LmNsYXNzUEsBAhQAFAAACAgAAABB\
    AGPNoQgKBgAAPAwAACAAAAAAAAAAAAAAAAAAqoEAAGRldi9ybXEvc3RvcmUvTWV0YWRhdGFHYXRlLmNsYXNzUEsBAhQAFAAACAgAAABBAIvdW8nw\
    AAAAigEAACgAAAAAAAAAAAAAAAAA8ocAAGRldi9ybXEvc3RvcmUvUG93ZXJMb3NzQ2hlY2skUGVlcnMuY2xhc3NQSwECFAAUAAAICAAAAEEALOrQ\
    crUKAAARFgAAIgAAAAAAAAAAAAAAAAAoiQAAZGV2L3JtcS9zdG9yZS9Qb3dlckxvc3NDaGVjay5jbGFzc1BLAQIUABQAAAgIAAAAQQB/d9gDoQgA\
    ABISAAAiAAAAAAAAAAAAAAAAAB2UAABkZXYvcm1xL3N0b3JlL1Byb21wdEhhQ2xpZW50LmNsYXNzUEsBAhQAFAAACAgAAABBALcWPxDNAwAAmAgA\
    ACEAAAAAAAAAAAAAAAAA/pwAAGRldi9ybXEvc3RvcmUvUHJvcG9zYWxDaGVjay5jbGFzc1BLAQIUABQAAAgIAAAAQQBedtUOLAIAAJ8DAAAlAAAA\
    AAAAAAAAAAAAAAqhAABkZXYvcm1xL3N0b3JlL1JlcGxpY2F0ZWRSZXRyaWVzLmNsYXNzUEsBAhQAFAAACAgAAABBAIJidnyFAgAAEQUAACYAAAAA\
    AAAAAAAAAAAAeaMAAGRldi9ybXEvc3RvcmUvUmVwbGljYXRlZFNjaGVkdWxlLmNsYXNzUEsBAhQAFAAACAgAAABBAHBUf72WBAAAkgoAACQAAAAA\
    AAAAAAAAAAAAQqYAAGRldi9ybXEvc3RvcmUvUmVwbGljYXRlZFRpbWVycy5jbGFzc1BLAQIUABQAAAgIAAAAQQChM6UG0gAAACsBAAAfAAAAAAAA\
    AAAAAAAAABqrAABkZXYvcm1xL3N0b3JlL1JlcGxpY2F0aW9uLmNsYXNzUEsBAhQAFAAACAgAAABBAJsvFqarDQAAVSQAACQAAAAAAAAAAAAAAAAA\
    KawAAGRldi9ybXEvc3RvcmUvUmVwbGljYXRpb25HdWFyZC5jbGFzc1BLAQIUABQAAAgIAAAAQQB5GJb60QYAABYSAAAiAAAAAAAAAAAAAAAAABa6\
    AABkZXYvcm1xL3N0b3JlL1JldHJ5UHJvY2Vzc29yLmNsYXNzUEsBAhQAFAAACAgAAABBAB5vRVmNBwAAkhAAAB8AAAAAAAAAAAAAAAAAJ8EAAGRl\
    di9ybXEvc3RvcmUvUm91dGVLZWVwZXIuY2xhc3NQSwECFAAUAAAICAAAAEEAe9iudCd8AQCVNgQAGQAAAAAAAAAAAAAAAADxyAAAZGV2L3JtcS9h\
    Z2VudC9jbGFzc2VzLmphclBLBQYAAAAAIgAiALEKAABPRQIAAAA="
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-broker-config-controller-v2
  namespace: chaos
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
    brokerIP1=rocketmq-broker-0.rocketmq-broker-headless.chaos.svc.cluster.local
    brokerIP2=rocketmq-broker-0.rocketmq-broker-headless.chaos.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.chaos.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.chaos.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.chaos.svc.cluster.local:9878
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
    brokerIP1=rocketmq-broker-1.rocketmq-broker-headless.chaos.svc.cluster.local
    brokerIP2=rocketmq-broker-1.rocketmq-broker-headless.chaos.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.chaos.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.chaos.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.chaos.svc.cluster.local:9878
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
    brokerIP1=rocketmq-broker-2.rocketmq-broker-headless.chaos.svc.cluster.local
    brokerIP2=rocketmq-broker-2.rocketmq-broker-headless.chaos.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.chaos.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.chaos.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.chaos.svc.cluster.local:9878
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
  namespace: chaos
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
  namespace: chaos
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
        rmq.dev/config-checksum: "667e02deb70f430b444add39cc593b8e"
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
        - "-Xms384m"
        - "-Xmx384m"
        - "-XX:MaxDirectMemorySize=768m"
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
            memory: 8Gi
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
          name: rocketmq-agent-7881f65e6a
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
  namespace: chaos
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
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-proxy-config-v2
  namespace: chaos
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
data:
  rmq-proxy.json: |
    {
      "grpcServerPort": 8081,
      "grpcShutdownTimeSeconds": 3,
      "maxDelayTimeMills": 259200000,
      "metricsExporterType": "PROM",
      "metricsPromExporterHost": "0.0.0.0",
      "metricsPromExporterPort": 5557,
      "namesrvAddr": "rocketmq-namesrv-0.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876",
      "proxyMode": "CLUSTER",
      "remotingAccessAddr": "rocketmq-proxy.chaos.svc.cluster.local",
      "remotingListenPort": 8080,
      "rocketMQClusterName": "DefaultCluster",
      "topicRouteServiceCacheRefreshSeconds": 3,
      "useEndpointPortFromRequest": true
    }
  rmq.proxy.logback.xml: |
    <?xml version="1.0" encoding="UTF-8"?>
    <configuration>
      <appender name="file" class="ch.qos.logback.core.rolling.RollingFileAppender">
        <file>/home/rocketmq/logs/proxy.log</file>
        <rollingPolicy class="ch.qos.logback.core.rolling.FixedWindowRollingPolicy">
          <fileNamePattern>/home/rocketmq/logs/proxy.%i.log</fileNamePattern>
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
      <logger name="RocketmqProxyWatermark" level="WARN"/>
      <root level="INFO">
        <appender-ref ref="file"/>
        <appender-ref ref="stdout"/>
      </root>
    </configuration>
  proxy.sh: |
    exec bash /opt/rmq-agent/probe.sh "$@"
---
# Source: rmq/templates/proxy-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-proxy
  namespace: chaos
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
  ports:
  - name: grpc
    port: 8081
    targetPort: 8081
    protocol: TCP
    appProtocol: tcp
  # The port numbers must match: the proxies advertise the port that they listen on.
  - name: remoting
    port: 8080
    targetPort: 8080
    protocol: TCP
    appProtocol: tcp
---
# Source: rmq/templates/proxy-deployment.yaml.j2
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-proxy
  namespace: chaos
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  replicas: 2
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
  template:
    metadata:
      labels:
        app.kubernetes.io/component: proxy
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
      annotations:
        rmq.dev/config-checksum: c7f26442c17a735e3857b7b27fef5075
    spec:
      serviceAccountName: rocketmq
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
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
                  app.kubernetes.io/component: proxy
                  app.kubernetes.io/instance: rocketmq
                  app.kubernetes.io/name: rocketmq
      containers:
      - name: proxy
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - java
        args:
        - "-Xms256m"
        - "-Xmx256m"
        - "-XX:+ExitOnOutOfMemoryError"
        - "-XX:-UsePerfData"
        - "-Dsun.net.inetaddr.ttl=5"
        - "-Duser.home=/home/rocketmq"
        - "-Duser.timezone=UTC"
        - "-Dtls.server.mode=disabled"
        - "-Drmq.logback.configurationFile=/etc/rocketmq/rmq.proxy.logback.xml"
        - "-Drocketmq.client.localOffsetStoreDir=/tmp/offsets"
        - "-XX:ActiveProcessorCount=4"
        - "-XX:+UseSerialGC"
        - "-Xss512k"
        - "-XX:TieredStopAtLevel=1"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=proxy"
        - "-cp"
        - "/home/rocketmq/rocketmq-5.5.0/conf:/home/rocketmq/rocketmq-5.5.0/lib/*"
        - org.apache.rocketmq.proxy.ProxyStartup
        - "-pc"
        - /etc/rocketmq/rmq-proxy.json
        env:
        - name: TZ
          value: UTC
        - name: ROCKETMQ_HOME
          value: /home/rocketmq/rocketmq-5.5.0
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876"
        - name: CLUSTER_NAME
          value: DefaultCluster
        - name: REMOTING_PORT
          value: "8080"
        ports:
        - name: grpc
          containerPort: 8081
          protocol: TCP
        - name: remoting
          containerPort: 8080
          protocol: TCP
        - name: metrics
          containerPort: 5557
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: 8081
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 720
        livenessProbe:
          tcpSocket:
            port: 8081
          periodSeconds: 20
          timeoutSeconds: 5
          failureThreshold: 6
        readinessProbe:
          exec:
            command:
            - bash
            - /opt/rmq-agent/probe.sh
            - ready
          periodSeconds: 3
          timeoutSeconds: 5
          failureThreshold: 3
        lifecycle:
          preStop:
            exec:
              command:
              - sleep
              - "5"
        resources:
          requests:
            cpu: 500m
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
        - name: logs
          mountPath: /home/rocketmq/logs
        - name: tmp
          mountPath: /tmp
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
      volumes:
      - name: config
        configMap:
          name: rocketmq-proxy-config-v2
      - name: logs
        emptyDir:
          sizeLimit: 2Gi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: rmq-agent
        configMap:
          name: rocketmq-agent-7881f65e6a
---
# Source: rmq/templates/disruption-budget.yaml.j2
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rocketmq-proxy
  namespace: chaos
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
---
# Source: rmq/templates/metrics-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-broker-metrics
  namespace: chaos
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
  namespace: chaos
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
  namespace: chaos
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
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876"
        - name: RMQ_TOOLBOX_BROKER_GROUPS
          value: "rocketmq-broker=3"
        - name: RMQ_TOOLBOX_PROXIES
          value: rocketmq-proxy:8080
        - name: RMQ_OWN_CLUSTER
          value: DefaultCluster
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
---
# Source: rmq/templates/topics-job.yaml.j2
apiVersion: batch/v1
kind: Job
metadata:
  name: rocketmq-topics-980566
  namespace: chaos
  labels:
    app.kubernetes.io/component: topics
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  backoffLimit: 6
  template:
    metadata:
      labels:
        app.kubernetes.io/component: topics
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
      - name: topics
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /opt/rmq-agent/run.sh
        args:
        - topics
        - "topic normal 4 NORMAL"
        - "topic lite-pull 4 NORMAL"
        - "topic ordered 4 NORMAL"
        - "topic delayed 4 NORMAL"
        - "topic timer 4 NORMAL"
        - "topic transactional 4 NORMAL"
        - "topic retried 4 NORMAL"
        - "topic dead-lettered 4 NORMAL"
        - "topic go-normal 4 NORMAL"
        - "topic go-ordered 4 NORMAL"
        - "topic go-delayed 4 NORMAL"
        - "topic go-timer 4 NORMAL"
        - "topic go-transactional 4 NORMAL"
        - "topic go-retried 4 NORMAL"
        - "topic go-dead-lettered 4 NORMAL"
        - "topic java-grpc-normal 4 NORMAL"
        - "topic java-grpc-simple 4 NORMAL"
        - "topic java-grpc-ordered 4 FIFO"
        - "topic java-grpc-timer 4 DELAY"
        - "topic java-grpc-transactional 4 TRANSACTION"
        - "topic java-grpc-retried 4 NORMAL"
        - "topic java-grpc-simple-retried 4 NORMAL"
        - "topic java-grpc-dead-lettered 4 NORMAL"
        - "topic go-grpc-normal 4 NORMAL"
        - "topic go-grpc-simple 4 NORMAL"
        - "topic go-grpc-ordered 4 FIFO"
        - "topic go-grpc-timer 4 DELAY"
        - "topic go-grpc-transactional 4 TRANSACTION"
        - "topic go-grpc-retried 4 NORMAL"
        - "topic go-grpc-simple-retried 4 NORMAL"
        - "topic go-grpc-dead-lettered 4 NORMAL"
        - "group mixture-java-grpc-ordered ordered"
        - "group mixture-go-grpc-ordered ordered"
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
        - name: BROKERS
          value: "rocketmq-broker-0.rocketmq-broker-headless.chaos.svc.cluster.local:10911 rocketmq-broker-1.rocketmq-broker-headless.chaos.svc.cluster.local:10911 rocketmq-broker-2.rocketmq-broker-headless.chaos.svc.cluster.local:10911"
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.chaos.svc.cluster.local:9876"
        - name: RMQ_AGENT_HEAP
          value: 256m
        resources:
          requests:
            cpu: 50m
            memory: 64Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 16Mi
      - name: rmq-agent
        configMap:
          name: rocketmq-agent-7881f65e6a
