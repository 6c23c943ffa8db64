---
# Source: rmq/templates/service-account.yaml.j2
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rocketmq
  namespace: synced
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
  namespace: synced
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
  namespace: synced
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
---
# Source: rmq/templates/namesrv-statefulset.yaml.j2
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rocketmq-namesrv
  namespace: synced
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
  namespace: synced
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
  namespace: synced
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
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.synced.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.synced.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.synced.svc.cluster.local:9878
    controllerDLegerSelfId=n0
    controllerStorePath=/home/rocketmq/store/controller
    scanInactiveMasterInterval=30000
    scanNotActiveBrokerInterval=1000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
  rocketmq-controller-1.conf: |
    controllerDLegerGroup=rocketmq-controller
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.synced.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.synced.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.synced.svc.cluster.local:9878
    controllerDLegerSelfId=n1
    controllerStorePath=/home/rocketmq/store/controller
    scanInactiveMasterInterval=30000
    scanNotActiveBrokerInterval=1000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
  rocketmq-controller-2.conf: |
    controllerDLegerGroup=rocketmq-controller
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.synced.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.synced.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.synced.svc.cluster.local:9878
    controllerDLegerSelfId=n2
    controllerStorePath=/home/rocketmq/store/controller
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
  namespace: synced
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
---
# Source: rmq/templates/controller-statefulset.yaml.j2
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rocketmq-controller
  namespace: synced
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
        rmq.dev/config-checksum: "5140826145f2a9d967de33173cb16fed"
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
  namespace: synced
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
  name: rocketmq-agent-4d57c6a005
  namespace: synced
  labels:
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    rmq.dev/agent-build: "cargo xtask agent"
    rmq.dev/agent-sha256: "74e8fdc0bc7175f93df1b607fc45afffb056b7ba524173928a23322e34fc9011"
    rmq.dev/agent-source: agent/
immutable: true
data:
  probe.sh: |
    #!/bin/bash
    # Probes and the preStop hook. They exchange files with the agent inside the server's JVM, and start no JVM.
    #   alive            succeeds while the broker responds
    #   in-sync, ready   succeeds while the broker is the master or in sync, or while the proxy has routes
    #   live             fails, with the reason, when the coordinator has requested a restart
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
      echo "usage: $0 alive | in-sync | ready | live | hand-over" >&2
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
  # SHA-256: "74e8fdc0bc7175f93df1b607fc45afffb056b7ba524173928a23322e34fc9011"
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
    TLGWnMINxrtXmLzE9EXC/Ll+4fdz2x/mv/iX6v8xk96zTzzHw/g8AFBLAwQUAAAICAAAAEEAT2ER4/MNAADcHQAAHwAAAGRldi9ybXEvZm9yd2Fy\
    ZC9Gb3J3YXJkZXIuY2xhc3O1WQl8HOV1/z/tSrNafUayLNnIxvaCDaxWFmsScMAyTiRZxnJWspGMjAQExrsjaa3dnfXMrGQl4UggIQQSckAbO23S\
    pG3UpnYKwrpwC+mRpE2TtmmaHqFn7vu+gSjvzYxuoRj9Euknfed737vf+7755C+fehrANfRuDUWEmpQxGLeyJ+K9pjWkW6n4fq81LA1BQsVxfVCP\
    Z/RcX/zQseNG0tFQQlg/A6T3GTkn3q/HO4yMPky4qK3xljsOHErsu6O9sf1QJ4EOEkplsqn7SAuPw637Ei0zi+HDhxKJmYHSk0560DhqpR3DJtQl\
    3JMLTjoTT5q5ZMGy5CjdMbPpZLzRbVpzjtFnWA2E4mPDLlT0AqASZq6PQUqOWeaAYRE2JxaLIGEm9UyTuywbk5k0IyHUJ0yrL67n9WS/EbfM5IDh\
    MJBlZE0nzfLp8DvN7nYhqk93iaqYR1QibctSaWe6L6c7BctYSLMs71lCz42Mp2GvYDxRMAoMsnYeyE0yxWs7F88txXPAyKQ6DMbBNAi6skKOhZRj\
    rRopwuVLEcwpv9OxmDUXKpxK23ndYSGw8Crn7TnSbxl6indoadsVIau/h+WX1W1n8V4fH0sibe/PFOx+oaAiqw8f0AcN0dBhM5Nh2a3JMLBPcyPr\
    oDxte/LtdHTLJTu0h/WTSzt7CYFobRch2GymjFLUoV7DDlbvshZxJJ01bmYohasQZ+Nra00kWjtbmg+172Nb3JpYEaihGO5P+OEwH/NyhWtwLXPt\
    mO16zmSig9GDtQdLQXiFgoaQuzso+9GAGzTsYQXOSaKjkHMYr8JevJKF22c4/gyhOlqbWLKxQbA0KjShmaWX1U+2sd1Zwy73B33CEArjRrRqOMAu\
    OYehTXf6FQ7i1bw5m86xPUUP+pS2KZQiJFI7pHBYRKL50phBGZBtRxQzEZqZKpapWxTKEGI17/G10BZd0aFekhPVdoURwG0K3YhqeA2h9oKjQhi3\
    4zYhUFdQWKMhSbjiwqJDGMc80F6Fi1CuoZ+wbg600bL0YfHUMPq8fQMKVajWkCXElj2iebabSOcGjJTrX2FkPPC8wsWokZ6lsAk1GpwFkddzrEqW\
    +KDCEE6y+qwCq+/qpZKejd4Ni0wnpx/LGA0hvJZ9igHqe2c2hmHj9SLgu1i60eWAlrptbZcQe4/CZmyR3hsUtiISxn14k4b7F9DeOczOn1V4s5hr\
    KMcOIl4kQG9RuFxMjvBWhQqsld7DCpVYJxEkZzt6hiPI0G/QmhbH4doVxEf40G/v5D0XBtxpWIN80t4VCQ2z2N4p+usJ4d2EjXqEkSYHIrwzwoFx\
    gFN0xLAs07LDeAy/q+F3CJtWyAwK78EpNzcwyemMWADh1dFljGBlJvKW6ZhJMzMnCjOb1XOpBiHjvQq/h9/nSJk08xy68tFV4lotDWV4Pz6g4Q9m\
    wuOsZhQ+iD9kQ+UixOK4wFlr/UwQdve0+vOM4Y8xouFDnNaWrir8Cf6UucsZJ9mTqxaEca+MatDwZ1zkvAQzKMVZ/LmGjzC+5eoDhcfxBEfhox2t\
    bqFVdGtrmCGeFMs4t2xQnjOhl2SNrT21XSK+cYUJTHIo0lMpSVVLWaztEZqfUjgvlBV3tDTu6xSx/aXC03iGnbxft9tdCXHq6qlkO/4rhb/G3zAX\
    ejJp5Hlh6wLh93K94qTNnIRTu5A1LFePH1P4OD7B6JixFuaBEImuCCRJxcbfK3wS/8Ap1DacfTrzmJPE3eMtflrhHxFlom0pM8TF/lnhMzKjWUbG\
    0G32iTVcgiQH2vT8EfERDf+6jF/NCxga/u1CFe4FDU2kFk5zNrNEGLZHXk8ZPotnFf5LJFiZthuH9LTAdBj5TDqp8y7NyPllYld0xRJwtc5Tyg78\
    fwr/L1k/bBlJg8v2VKMjWfOLCl+SQB/gMkb8/CsKXxWpBXstwwjh63zfcPqNiOVREHHpjKTtSG8hkynDNzGu4Vtc5C0qRMP4Dr6n4bsvlsAzTLst\
    sh7oLOTzpsVe/H38gM2okMvr1sAi6/TLVCkVNb/85fQeXZIceP3KpbX5MiWx+MM38VOFn+HnYrupVKNkrpr5wM1czhquHbJbsDz6zUxKEt7zCpfi\
    Mun9UmGb5FDiapT/2DJDbJl+HV3q6++IuYiZ+QmZihW2I8IkpO3WVIbFdpZCikpdXJbRl/bK8PKZ+p0DgDEoBQCRUrTGte68ZbDIOD/fR+WKKmgt\
    69IssICqvUPTZvwwn8jlNwsx26ARJ+sNi8lpKqQzHFdCVE3YJsWGe03c7aWhyFB/OmNEfIZ49+5ImCppAwcqCkivRtFG2iSCzOeNHMeW+uViS+JF\
    Dm0QFJsVbaGtzLVjeouLg7AvtjBdSts0umymvFvInaLtFHBlwlOZHCuZrlB0pUT2EvGSQUOmahXF3GiWtluyeWdY5nYoqncTQN4wBkS+cUU76Wom\
    aEb2bpBa0Tl72Orp5Yqucf1H7Fgmdil6BV3HBiET864bXRrt5uS/5LbQclJiB5udRnztWD+3nvBKgxZRiUZ7ZyQw4yHmkAQ14eVViho9XtiENWpe\
    WN25ctSohYvRCw0mLn9yRxPB3MgFH/EtJR6tfUkFVZgfFhIa8U3m2lUFMUVt1M5WkWRFO8YsUe4aIRNtXZkaf2dzweZLwwEOJ27Bvbpw6t+myibL\
    8DnqUNRJR8SFc4OcNQjOMt6+yoMO1iZe5HKSzWcMRxS+vyBvElyi3U5dHMrpqJubWznnULeiHjcl9sp1XWZuU3S7zCj20tkre4ju4DyYMyPerT8y\
    pNsRibfDkXQuIhbJaYF0Rcco6SZTO2+KxHevugLsEoSGol7q82oAcSVCU3QVBfrCkCr2mVb4D/ynHDGgKCPcXsSkJA3be+HIDMtSTpFJeT69kBvI\
    mUNcSLQvSjieO63aRDTiuL1lDqNccS2rkOcHkHkOzlH6uhXxGzN7Zw+YhZb0wZfLKxBhK8Sn2cmbTNOxHUvPtxlOv5myw/Raer1GryNcNkeIZ6Xx\
    hJ49ltJ5o97Lr3j8GqHoLrqbLxHZuSnCp+YLxYf0kB9gJjOGvT1hmgOF/DLKeDHAI8N5Y3WL3pErw9YuXW1mnXfy5aChvISGKxAVG3mjojCi5Rq9\
    oUIMZNlSuKuC3iT5+C2KHnR9xi0svVLELi+mB9x6YdmHP4F9iCFauVSxmvk9zDZsjR7hB7sLkqZG71xgO8tt5XjjbcZOrkQC/FfM9/CL5fGKI9PF\
    8jTE7UZ5+3HbMretkHcVt+VHEm4r5RbvtnyHd1t+FGFc67lfhA0uxprZ8UYeb5o3voTH/JzA/SZ5THBbLo3cdps/3u63l7vnF4m5uueHcCWijKmW\
    R/tQ4sbT60YRq8LOcbzsSeyqwnWT2D2OV1VhX3YS+59EYhTtVbjJXe50t97s9o8+4UIXyYXax1hgaQS4TccmcGvsPG7vnsAdY7iTu8e4mxqDwd0+\
    7qbHcJy7Ge7mxmDOdU9w1+6OPcW4UDk8gdeN4e5YcAz3xibxxlF0GmN4IFY3hgdjO8bwkEdCCG/D25kQTzyPCClUyyoJ8/hj50HdsboJvKO98l2T\
    eHQSp4/umML7OJAWj+CumuIp/BHho/jw7uAoznTvLn16VyiwSxvB9prSau2qXSX153D8PM5219cEq0uCExidwlgRjt6vUbVWHfrA9LOjmPp1YIFl\
    wOTkvyCcnr5Htj7FJGAKf1sEHt0dHMffSTuOT9WP45/qH2dGCP/C/ztQMs2qL9HwWQ2f0/B+jRc0vipiWqxu/rSGD8sCceffgUh1ZJr1vQwg/2zF\
    M74G13JL8mAZO4d7z/ivlxzX/eWruS3idpMsn0L1plMo5+6DU/g8s4LiwJngmVlagyjaILj+G//jg7fKnHxSidWdw/+KJs/BGMcXRpF49H1YUzeO\
    L1d+jZX0OM+bdVP4BkuMu3dP4ts0JwP2ugh3f4gfzer8xy76rdwT9OsY5gSD/2QO3DMUwi9mOd3JW8llhcbwnMfPmlhgDC/EWF3TPPHCmflHrmdJ\
    FlHAh97iH1UptvgcGygFF55EJbMnXcNcy0lbfW5LHz2NKrZmHj5gsEk/+l4UB88EFpy2mbufmfXUDT6tZR6tbIXTvvPJ/cff9Bhvkrfz3bFN4i5s\
    VK6Zt49gY71v5GfbdrDGtMAIgsFx0up9C/ziPNI9ClhR0xxlgppcsnzz8ocazrpmxe20KHneXBG3NC1kzMExieFZPj7o69+JTVDZCH/PGaWLzlNl\
    9zqqmqD1deN08ThdMk6REdYEW8AUXU6uBrkXFftaH/MGdcLMYxN01enpz88un8IG0eJphEV3p1A6SS8bmX7PKI5O0rUj04+4Jweh0fV+2+AzK58e\
    9mt0w8bSLTXFTO+aWXpH/Xh2jxjUFPFXh49SU2IEV64NPHQD87C/7hKapNYqOjRFNxW7pM5tq/vE9LMeQfVC0Glcwc2d43TzaVzi+gzdQhhBWULC\
    2wt1z7hN7BwFT2Et26FrULzpVsITTM5h3Ma/M/qpQcnzqNCoads0B3QSXybmQAtWMf18f/Lp/wjzKSbRxqiea2OTE7djk9vF3lZRt45ew742TneO\
    oH7Hx1FeJxztGKfUCDbH2D76T4lDs1aOj0C119VPUpY3s4OHWCzXo4lO8PeVV7qtN7b9se2Pr/fH1/vjBn88I/hyFD+PS5mL8lKRf4g1xFccn/a4\
    b/MbWSSF0ywS9rEC8/HQFA3xxwPuLIgI1cz4Se6u5/YeBOheuo/ud3tvprfSw/Q296sS0dvpHfQu1PwKUEsDBBQAAAgIAAAAQQDkufwZjAkAANEU\
    AAAgAAAAZGV2L3JtcS9mb3J3YXJkL0ZvcndhcmRpbmcuY2xhc3OdWAl4E8cV/gdLXiMPlyCAIQQaApFlO5sA4TKhEcbUIpJNLWMwaUMXeWwvXu+K\
    1QrjnknbpPeRlh6kSUtpG3q4TaCxsEMJBNqmTZse6Zne992mR3qkpXHerCTbsi1xSJ92Zmfee/Pmzf+O0ePPPfwIgFVstoIpDAvaxX7V7tmndlh2\
    r2a3q1syrW52KvAwzNyr7ddUQzM71aY9e0XcUVDKsHA8V8SKa8Ym2+oWNkPpnmynJmLZnaqW0OJdQrWteLdwiCczq2ao6yzTsS3DEHYtgzfpWLZg\
    CEzK506qUZFMap0iJl+IpTRumR16J8ONRXgyNHmsde4QCZhqWGbnNtIgyTAj4u425eiGGtUScjamd5qak5Jazc6f3RAMbiQKnhSOY4j2+oQV72Jg\
    W2moV9MdMmB2KPca0804iSndoJu6s5Hh+sAlmaeylcFXfyAuEo5umUkFFQxLRk8nTESdmhGKx2mXI2QMnjqrXfhQgis5rsAihpJAZat3OPuZCoYX\
    cMyCX/aWcsyG34dluFbBcoaqS9CPI4BKhopO4WxLGUaz2JcSSafBMtpjwt6vy52HApXFdiwPIkGyyFTq5CJqy1BFkEyMTrZoewzaXQ1UBdflKxy3\
    enrITq51Vqq26DAIveoWXRjt2+kIkxzX4wY6YVto7e4ow7pAZDzca8eMxBybdKvdVTmRSsFKhml5+JAGvZFjGqbL3hoOBWXStOs41oOAM4MsNRaR\
    DMEC9pkE+FLkTRxT4ZMiX8hxM0IMV4wTWZf1jTVFBRf2DrlKHUc5OIOim0lHMwwfjW2RUJorew0cYRDk/XoylIV5s0gYelxLukjbJYkiHFFJNM3Q\
    4t3J3LycaeLYJjHp7TBSyS450swRkyNcmO2RnGcq2F4AjLboseSianO2I5EibGmUHRw70cYwi4ySP8ugFjBIAXG1Ut6tHC+R8qSRt2hJZ/yKt+Fl\
    CnbnIqaLgpBta30ENA17yO+1ZERPOgzLArdOBFDlmOAiyQhRBMjVRZU0KfL0qY3ymVOmztCF6Uh1Ozg6QdFnDqnrkmSmcpBYeyELjBE+lpNMEcde\
    ef7drr9clozKVnnUPRwmLDKY3m6IFlszk1rcDW0M15B241NMeBwVoXMfCBp0nHNztIRf01G7NDo/Q+vjcJAiDw83xlpCkUj9ZpmRRs1MuI+nbFty\
    aI7Vo8fVkNs0iw5BoxRufOhFn4IDFNYKpEkZ9zbj5Qy9gUiRnFh7cWjLGKl2PBQm2mJkdVLxlXi1gleRf1zCzjheg9vJQSl3EaAniXryhJbhtRyv\
    w+szoWok3rvwqSoAn0zQVccSk4p34Y0K3sBw7UWycLwJb2ZYRMuOOfGmxCbNiXeFTYc8TjPc+BL24a14u4K3MUwf3URUc7o43oF3Ek2PRsfnDYTD\
    lWEF76K9jJqpRe8RdhkOEgTJuDXOGHD5cDfeK1H+PkJXYLIc0CpJDnHcgw8wlCVpS+0pg4L4gkBk3AotWrK7duvWjEnv4/ggPsRwVf7eNCMXfnPJ\
    ckvxZDlGWbWIHAojH6YAfJGCKKWmRDFx4Z6EoeAjVHhcyDt9OIyPcdyPo2Rd2utmYQhH5hVHHCDMzQpUjqu1yrECn+D4JD5FoZKOl7I7w/w8sjpZ\
    aLjiCVNH8Gl5Pp8h3wxMTiMN/iCOKzhGGJ+MgiLzZ/EQBQjRk3D6MsHZH5gQiSlxxRzKXKSlW26U4wSGFAwyLL+4bM3xME4SjsgMJMgRUWLQTdEq\
    7KRbohGOt/pwCqcVPMKw8jIyNccZPEp6jvhpsyWxqF5M3h9loIh6Dl9Q8PkCybYAG8cX8Rj5WCwSaq0vVPQXWtKHL+MrCh7Pu2nE+pKOoPTwVWm2\
    MlMzLelIshr5GsccWav24hsc34Sf3D4a2rm7oSmyeXdjqLEppuBbVKmPimrpsq3e3Kl9h+O7+B4VF2SnBm3E1YrXXZRNGkI5dyrHU/ihgh8UPfux\
    HBw/wo9lfWTG+sx4rvZpTPUQuj2BrTKAncJPOX4mA57M1VHdDOfRyvD5C45f4lcUEZPFI6InEJaoP4zfcPxWGs+/RxLEqJhqSmRhU47f448K/kDL\
    TeYUHH/Cn8nqOsmk5CGza55LhLPjZIqn8TcFf6VFJs5y/B3/IH1M19vnBCYtmf9ZoMCZ5D4Q1cy+MXcCH57Bvzn+I713VpwIhfTUkNleZwjNLsd/\
    5Q7/l8sJI66s4P8MKy79CiID9zDVwIwxzMtecLLW3EYiqCftdFPxiJ3IUaqTsZMjnGclnHmYNxMwswVTl2aagk72ShKuW9mKKp4ZVbOzLq/CWRmb\
    mit3XbXrKLNqpnuvuUCxR7o5VtwyRiuRDGutj5WzaQqjva+77K1xNp3NoFguDoh4yhFZ5XZ0CXOH1i1SCYaWQOG9Xabila2ETzaLM7+8eShd5HME\
    RdxAMaSEfl66jfnljYz+CvHLa5Tb0kXHbenORjQzqD8FM7FJXo/d/uxsO8dt6f8TeQ2i5zx68xDHfCygXj31p1C7LngCC4NzcNUAlmSaq4NVaVzj\
    D3oGUX0GKwawKlg1gNVydO0ANsh24wA2HYP8TKXCcqLw21FKCwPOSbA2WqA+Qkwv2lF1ArfsoF4j/V7sPYWWtpJgGq2xNg81u2KDeGn0JOJt9CJO\
    QG8kcmO95zgSVTXVg9ifxitm+mjujjTuLDUG8ZY713hP4u42/7s9J/CeCs9c71xvGu/P6DVFVu2kj9SmgYwpt3pd8CGsTuPeSNWjOHwI807iSFvV\
    GRxO46ND+Dij0Nv/oBwbxAOySxwMA/QsAzuPpYp7JHSPzEq9j/broVYjqRuGkGa4eTF1lxw8hJnUbkrjc8dx9n54S/qDbY1n5dzVNDcjuFiaeBBf\
    GsATZJpbDmEuvdDsE+I4vn7wXig15zz9kmpJzbmS/ppzp2nh5XTfvI0W2063O9nSNc5tMwr64T2PJR7Scr4CVtGg4EnacHRE1RWu6sCijKrfpmJi\
    CN8vQUbNnxyB19Nf0j8ijogXUpfuvFn+BEnzUrsh34Bq5vWOaDWdyMbqkjR+njHnr3cexbT1nupFNFLhOe22x+R/OKimb26ZBSgZplcPqUy2VXAX\
    k50npz7rAik2svpZUqiU2k5abpV7UEP4HUP0KBqrh/AXKhxp1WfS+FdjzWMoPYq1NUN4lmG99yiWVnhdijM4v96T0fa5Ck+aTZGP0jTz0TybyXDP\
    8FPV2c4Dx0YUDMM7TLYl1cg3KY9gmDxpRN2nFQrgNORDad6QS7l4mDxjlBF4HlBLAwQUAAAICAAAAEEAP1o+fhIGAABpDQAAGgAAAGRldi9ybXEv\
    Zm9yd2FyZC9HYXRlLmNsYXNztVbpU1NXFP9dkvBieEASRUBcakXJAkZbsRbcKItEg6FAocEuPl4u4Wl4L7y8INjW7ptdp6u0X/zmFz/YqcSh7bT2\
    U2f6D3T6r3Q6pee+hEWgisw0M7nnbmf7nXPPeb//88PPAA7hWwklDFuSfDJijk9ERg3zkmImI6cUi0twMngvKJNKJK3oqUh85AJXLQmlDEcMMxVR\
    Moo6xiOmoV7kFvGafNywNLqoc8uajpwVYx+fyPGs1UuXeDZrmAylQ33Rgc5+hpJzUQZXX2dbBy1cWYvEMLTENiq5lcHNp7ias4SWfTHb7pylpSOq\
    oas50+S6FeksXujn5qSmcuKRtOyQqVmcgQ0zbCr6z0lEXWwlKF0Lh8RXmiUR4lrT/S3uK0767evE6FSNpNBGzruPqmlN16zjDI5AcJDO2ulMwjaG\
    g/cVmjENgstIR4ogCDYHHOVZMfwhhtwmMOySIcEtlqZYPipjE9xk+tGi0p7AfVx8KLeiw8FBDxzYJ2MPqoWygAwvfGIWkuHHZjFrlLEFVWK2X0YF\
    KstwAI9JOMgQfghlMh7HIUrMFF8Kfq+iUSjqA9Hgmmarxvi4oUfErVah9LCMJ3CEoZpkdPBRJZdeKWpP4MGSPGjBUQkU010PuCrjGAhvD6krPCJy\
    eQtpWPm2WgU2J2V4UCaEPyWj/V4+QquT/FxPbgtRp2TIKGco77cU9WKPkhlQRtKUYKcZav8z8gxy1lJMa2DM5EoyK6GHoWFNjYUbvYaRXtDtQQxx\
    Gb14mmFrxuS2oLZ0ut0weVGenesi+U2e0rKW0OcMUPqIuDwjYxBDDL6Fs2V1IxmIbrw2rK8aiCdYbnIBdFGCbeywB1Gck/EcEna9iBmqki6DCy/I\
    eFbsVWQKihaZrgVimlE0SB1TdJ2nI+0F2q3oyTQ32w3d4lPWA17Zsnde2GmnnCIBrcEN8lEudU6pPGNphk6RVRk2L+Xg4skm8pfLGEWKckFRLW2S\
    2zWSYhdeG0nFMsY1NdJmkyi5luLifWi4KOECQ3DdTDLSIncqNV0lb+hWm548xS0RAV2GgQx5oNFVU5iaLaQOxYeBOLMg6GUtGx8dzXKqiZlp6ieB\
    jSI8LCI8KeNFnBeOTMmYti1L8nssk/AStYqVj6mbp5PFbBBgviLjCl6lLjcybaMYWAeKMUNPEYSX8bqoqW8wXF9drUWXbv2fU229pooGEMVbMt7G\
    O/RMuE7e56jRDa42exk6G85kCe9Rl1+f6xKuMjRvSI+ED+95I1TEjEuiiHrwPj6W8Qk+pZyj+tw5ZXVp5BdFt2qhstugdSvZMaq8ZPBnVBMXoFBS\
    AsUxhfSllWk3vhCVZ3xiKXU9+ArXJHxNxXCVLBkz+IahjOJhKZqePcOnhdbV7SQ4TEWVahj9XXCjRnwO0FdfjfgOIOoVjcam1CVsSk2ZqF+0bptS\
    47YptW2ignsrqklaDa3ScEL8znvdP3kSDq8nnnD62OF4wuVjJ+OJUm99PCF598YTbn9dPOEt9W+nUfLviH+PnV7JZimzWTRi8T8iOCoERyVxeIOC\
    wxuiu7u/Q+G3B/VFzZdRQrYAPaE72BsKz6Ih1DiLYGjHLMKhKucsmhp3zCFSghZXres3yI1zaGa4AVq1lIZqS/N48i5cszhhz9vuomMWXUINQzeN\
    dSiZJ9xKJTAJUQkHGNEWoM0ecWYRgTBRRnRr6Da6fkVsBhVidhexPM4OLQkk/AV8fegvMl6hcDiIHq+bgZdYwt7665CcN+B0HKNlUGyFts+gWiy8\
    e21fCobegCRUzGHAiSUF++H0nWTz2A0HGc2YIAfIaNpyLGw5i1sSOoiL+lbRlkjRiW0ktyGP4Rn4aHZiDs8zSjOX86bj5nJHamhKJZEioNCGk1Yj\
    tpg/KSIuoleJuakARMNtJPMYGxJTsZvH+AzKQo13MDGDFqEkTJHJOdDiXMl0aajWeevs6t2mX1bviemPuJwIhRsLuy/fwWt5vHmLbPOjGacXzW+G\
    5K+ax064bBzelegNiz/myR3H0h7RD/6Gn8a/wHx0Rp2liNZ+WpUQrbWjVnkdvnAeH/k/z+PLNcCqBv4FUEsDBBQAAAgIAAAAQQADmKpwigoAAAwa\
    AAAhAAAAZGV2L3JtcS9mb3J3YXJkL0hlbGRSZXF1ZXN0LmNsYXNztVkHeBvVHf89j5wtPyeKCSFOQiJCiGXJQQlZYDO+2DiJgxJT2zgkoU0v0rMt\
    LN2Ju5Md00VHWroXbYEuOtNdQrFik5ZuKJTuTfeie4+vk/T/vzvLI3IQgvr77Pfuvfff8z0/+Og99wLYLC7TUCGwIqlGYlbmhtiAaY3qVjK2S6WT\
    PeqGnLIdDVUCwev1ET2W1o3BWPfh61XCEVjY3d/Zs6tz+5WH2vf3dfYKiC6B+g7TsB3dcPr1dE5VAlUg4H09XX2dh/q69nR2X9N3aE8vrTcFBRb1\
    MPSs5ZsnBAKWSqjUiEpuJypit0DVoO4ogaXxuVzupPU2AS1hGo46QqfD8ZQZM5TjjMUSQ7phqHSswxt36UYyrawO7yQDWZ54AtvipjUY07N6YkjF\
    LDMxrByiYamM6aRI3qxlOmbCTMd6/JUOM5MhbIQj4JiOnm4fc5TNtF0d5ZxUOkYMJXKWpQwnpjtmJpWIbXeHuGkMMu2UvcNSKikQLQGo3TTTSjcI\
    rspO3UiKWHBpykg5lwvcES6uklK1UKbgpQra3E8sd5hJFUAlVkksx2qBynBzfwDn4XwNa2b5Ve+Y7aiMxFpcIFBj6IbZl8ooF2B3LXlRk0Q9Fmpo\
    FmguWWkBhLGKoVskzsGyarg/VeClDRKNWMiziyQWIcizzRKL0cCzrRJnYQnPLpY4G0sDaMWlGsgKW8rSmsRlIJNpg8ppN5NjpJlw88F2nyFUaGgX\
    OGeGNhyLYNtzqXRSWUz7SolO7BCoJQSEWreGBZaEm+NzQdoC2IXdGrpmK9fdk7gKceJhhIOze0BgXTg+N7DbiqLcjr1sv26Bs8On77NFW/EUiR5Q\
    HpDEYecRZ0eKcojNAM0zHGaXbg/t0bMuymsk+rGP/FnPZpVB0bC+JHZ8pbgo9kscYK3UOKa3ydJfJ/FUPI3wppUx6Ay5LtQVwNNxWINOQpfmvhIJ\
    EE+1ejK53UjuVA6bbHcz5aP6XkdPDJMUffrhtNIwSJYoFocaUkSttFgUqMsZxFcqzTgFriqm5jLjVUOGfLxUWDtLKVxx2NbAFFjmDKlQRqfYtEIp\
    O8RCDBJEa4jVfwNb0JpjuAK38xuuFY5EDiPkHQlLkaqmybosC8TDXU+eAshyCTNLMZcNl4mhXMos6o0Sz2B35ND3smErniXxbDyH/GZKfLcWFaRP\
    k/RnJOif7MjZ5K+7lM5qfSI8PlfiecxjgHjsV5adMg1efoHEUbyQlu3CMkdBlxfwN0u8GC8hzyWgOJkppw+S524Nl8rIFAwrxeXiZRIvxysIoT0T\
    4bZwOfg8Fl8l8Wq8RmA5sdirrJSepgraN5ZVHV7Y91zdwQRK5XgWCpflWyReh9cTAfsMBC4Ol4XfE+FWids48dbaU4mfV98o8Sa8mZKtPSvZLg0X\
    ybUenrdK3IG3kRvaUxWoOnywnWu05ictgfbHYLTgOukUydZWrBKQs3QeSaisQ75ia3i3wKrpU12U6ywrl3VUsnBIw3tIQ2ckq6bOFhgoQLNk75N4\
    Pz5AbpOyuw01qo+5SqekfyBA5ftDEqM44hfapmAd7sLdGj5CvdfjEFViHHnSdsoYMYeVR0VgT5G0V2YQ7mYjCUxITHKXVDVA/WEtBnBS4qP4mNsy\
    7rNS3AaLAyzCxyU+gU9SjfM4EnCeTF6Kd3i0n00rhwvUjpyTs1RbA6n00xKfwWe5iifYJgKXn96VzrhOtM1EPpAzEq5d21N8cchl3OpwPx7Q8Ln5\
    CvVpXEg8iM+TbUaHlOFvkj66wo9Bp2Qh6apDqkoo246bCT2dHmO7fFHiS/gyxRAl4AS1Yq1n1rXXAezlv74ervZQmlZbHb6Kr2v42mNFwRlwSHyD\
    A6DeUtwz+bs1+BZ1zc4QVe3DFvmIFUqayg4ZphPyTBXi0u5fg9j5viNxPYZ59l2J7+H77iWJ6zJlhtayK2d/AyH8ocSP8GMKSitHFWRTSR7ienJP\
    zjDYFm2s9J9K/Aw/p25PHVGJnGNS57GuuBU7/QOUUEdSCUUt0C8ELixBvT4Pfbo9XIch/Eri1/gNXzG9pk1gJRWL+Vo68t1H8DtulH8vMBQuJsb8\
    sGXrtw5/xJ81/ElgbSm6kPgL/krhaucOZ1KOa4wifM4THYWQ0HLGsGGOkjH3zoTvG7LMUR9Buc3qPwQue3ywdHWc3bf+S+DK4n1rS4iIuI5v5pyE\
    maFxIOTGiB8IfNiXjXvcSvxH4r94lJyO27e0blOVPWvWvctdbAtQZq7QhKBnjTlbUlTyFaWeW5AUJ5e9eoabQFEtxQJuuvhK153ViTyv1khRyz0X\
    1/vp1TopJBeGIDcAU8Jyl1AnFoqgJhZRpz6fa0mxWDQQA6NcQOgusyOds+lWtLnobWs+JL7l6UItlkhxtljq8U3oer2r0YHmA6SktJ45nNTXbhDo\
    Dj+h54W57sTlUSyX+Bv+romVZIMip6bpb6SkKlZLERLnTafvnqkXn1vD/+cXkrKdX5w/S7JCm0OGpxcNx3YsPbtHOUNm0g6IdSKsiSaBNdMAXjdA\
    nTBrgQ7qA3qCQn9MimYRoQ4pM70k8NBMB/AhPeSeFuy1cdMczmWL9HnzAbp9a1mbHskzwzafvttBBbmX3Lpt0QJB70ZNRXy6iJf3B0UL+1NMinPE\
    skWauDAolgWxmtc2S3EuVtPapiAHnOwit7DcQFa2Ji4RuKAkpWmibVbrW+woZWHvMDZQjaTnTwSodlRjAX1p/CqEGvqunfHN+3UzviWC/CpG8wZ+\
    wnJHesByR3q+ckd6vHJHev9yYRrd8wH6XY4VhGklzR4gStwi3xQ5gXMjEwiNY13kJML7TyAyjmhkCdaPIxaJjmNjpGUcmyL0uSXSWDWObZH9dyO2\
    Po9L7odWeQw1PL33qM7HeWcJrjiJ7ftptWMCO09gD82uzqMvj2vzOHg0xQcbqyJ0Mo9D1x4nHgQU/d2GilNoR7UGoWFAw5CGVo3ecOilTFSdoie8\
    03YqeYdSADcxvlhr3PdnYGlwITPRYBD9SB5ZIj4B+073SlDD1wP//E5STwWNbXRoTEzgmfEozW7K4/k8viiPl/L4yjxey2NHHm/gkcS5ncdL8nhL\
    9E7/Re/teAeheifNFtD4LhxzCdxCWmY7x0ngLXm89zY0Rlt4PoEPLsGHJ3G8GoTpxPHCKg0b78Y9t6F2cVPwGKob5NFJ3Eun7sGngDzu2zets62o\
    DJ0iK1e6qrlLo7ewSm8kFZ1iF5veqCpssIIewmpfBde5/JIqmA2P+Bcm8RVBl9D6SMM3J/DtPB4+TtR/4ElB+z85iUf2R2m+aRK/FGDGT+C3k/hD\
    BWYwVwmKqxrO3z6lJt84K6pc2/zTs82/8zg1x0LgZnSOhS5i9qL3ocVX5O1YE3WnoiovtGheBAr8RCdF/VxONtIwWZD5Ql6isZFgogR/1u0I0nQb\
    e2VutlvSwWXBCs4aPuwVxA5bdHGkhQIgegxay4RoZB0VYFaioosUf4rOeQZo1cQK15FpSsjOLTCyg1TC0l0Q8TXPQrBYk2JVJRn74WOQ8Uh0igDz\
    vAwrxBqfEP0v56Am1tTQv3TWstfTGEWlWC82iI3u7CKxRWwV29zwF+Ji0SouReP/AFBLAwQUAAAICAAAAEEAWnCPdEICAAAcBAAAJgAAAGRldi9y\
    bXEvZm9yd2FyZC9JZGxlVHJhbnNhY3Rpb25zLmNsYXNztVPbThNBGP6GIgvLIiAHBRXwvD3oIOIpJVzQeAFpJaa1JsbETNuxLN3ulpkpyqPoC3hN\
    oiheGK99Cd9E/HetqcZemBiS3Zn9j9/3H/br90+fASzjvoU+hoWa3OWqucNfhOqlUDW+XvNlSYlAi6rxwkBb6GeY2Ba7greN5/OS15SqJHSDwaoI\
    U92SmmE633XIhb4v49gsw1DRqwfCtJVkeNbTaSUfqjoXLUGZuAqrDWmITUWFDam46RLhO23ZlrwgtRZ1+SgSNlu5MDDylcmuEtTAihd4ZpVhxu3N\
    JllmeO4eJ4kIoT8X1qSNBE46GMIoQ8JNlofAMO7gBAZIVu1gGJOYtjDFMNmLjoPTOMMw6BmphAkVNdhN/kZ8vaPPDmMW5yycZTj1t9XBecwRoYDI\
    EdCvDL4I6nyzsk1QWQsLDGv/X7uNeVx0cAmXGUbr0nTUsRND5g/y1TCotpWSgeF5L2jI2ppPoF5Qj72zNq7CtXCNwf3XGAdJpGgdPf2g2TJ7ccuf\
    2sjghoXrDGPdsot72simA45FGkgnZbTRBc/3PR1HbkTFLDm4hWWGKS1NXmjzRNEsIkdtRLNFTXU3kuWo+3cc3I3Bt4R+GDd6pGhEtVEQrZKo+BKL\
    NPoE/XA0omj+dFsk9WGQXtCG2HT/1AzDoXuaviKLnfqAkVT6Pcb2gU78KJ2Rz2PKGOVcSr3D2CEmGApvMZc5xAzDF8zn0we4cIArr2GnP4KEm2S6\
    zfDm6Nt+nOkenePoO8IIElbMaBbR8wNQSwMEFAAACAgAAABBAHRBiLSPAAAAnwAAACEAAABkZXYvcm1xL2ZvcndhcmQvTG9jYWxCcm9rZXIuY2xh\
    c3MdjEESwTAYhV9UFWNhbF2AVTYuwLozjIWF3a9JIxUJSbV3s3AAhzLSvs0371t839/7A2CDaYYBw1LIhvv7k5fOt+QFz11BZufdTfoMQ4Z5RQ1x\
    Q1bx/aWSRc2w0GHbkq61VUf5MLqgwJCs1meGtDSvcO3fiWEmrcidVQdnTBgB0aNbErspoojMMO456Qj8AVBLAwQUAAAICAAAAEEAzHAmc/gCAABQ\
    BgAAHQAAAGRldi9ybXEvc3RvcmUvRWxlY3RhYmxlLmNsYXNzjVTbThNRFF2nt7HtQLkKI3ipgPSCFhVvgChWFLDIQw1GHkwGOsWBaafMTBvjD/gN\
    +mbiIw+YaKCa+AF+kzHuc3qzLVrbdGafc/Zea+199u6PX1+/A5jBugQXw1BGKyWs3H7CdkxLSywZ2rajbhmaBA9Dz65aUhOGmt9JrG/t0gmDf9vM\
    Z3Urp2UYQilxXnR0I5HWnDk6Tes7edUpWhpDuPl0PtUAS5n5nbkF8pe2LHNPs2wG37ye150FBnckusHgSZoZLQA3umUEEJTQw9DbwFtW7VeEGUAI\
    3X4w9MvwwsetQRl++Ai5qpOhL9Iik+OPRzqqi25w+DOcf4RB+TMgaRq8TrqZF2BSwTILpq0FcQ4XJJxn6GoClxHGRUpRzWQWDeMfWJuUZCTaVtWx\
    1r0Ta+nT7bSapcL3tya8woEnOmdMfjyFqIwY1xukEjqqnrdJNN+fknEZV+hubP2NJi5qhTJNO+r23ppaeMa7hlQUCxnVIWO6VUXLcrU9z2xniR0d\
    VjuXiucyI+MGz9FvaTzFaoa3ZNzGHUpC2y+qBnXlYCTVOgJ0SwHM4a6EeYbuZnAZC7hH/VBSjaK2nuVXUdPTEMCJFmU8EESWljNL1OgP8UjCEhGe\
    1Bi2jMdYporn1NcMsb91T7tUTrUq4wmnclP30Z3qdrIxwO2jsfl/o7GJqzRrbvofcdGXRo9Wklidop+/aS2RTSNMT5l2JimK0XskdoSu2DeEXhyh\
    9wv6GubAJ/BPGKcxRAAVmGERPAEP2YAivONHUGqRFbseOtoWOiyUAnLsMwbiZZx14XnN24+xuvd41buiUubYPILgD6veE7hU954U3tNk8VqMxMm1\
    r4yIC+8QIpI4w+gHeD0H7gM6ZkjQk4AVQpmmCtZQrgmUt3Tko3euls+sV/Fy7jKuk1jFO1UzKiw3OcvMVMWDKN9jUvEKTs9HjCre8DFmy7gvIhTv\
    MZK1ReVgRdiHdV2nwH7ipUQdE0YKa3VxT4W4oWr5gpw7LsgPRD3wG1BLAwQUAAAICAAAAEEAtSBi2y0DAADqBQAAHwAAAGRldi9ybXEvc3RvcmUv\
    R3VhcmRMb2FkZXIuY2xhc3OVVO1SE0kUPa3gxDCugooru8vOfmlCwJFdd1eJnyB+TgQBqdIfVjWTTjJm0h17OqCP4hP4W38ES6t8AB/K8vYQzIho\
    aX7M7fQ9fe+Ze870u/ev3wI4g3sO9jAcr4p1X7ce+4lRWvjXO1xXA8WrQjsYYLindN3nbR42hK9V2BSGoGtaNYX2jeYy4aGJlPQfd0RH+FdFjXdi\
    s9JP8LgikoTXxVxDhM0gSoyQQjPsOx/JyFxk2FsorjIMzKmqyGMv9rsYxD6Gw4kws2mbOSWNVnFsT50uBF/hsxNfLq7akgdc5DGUx0EMOzjEUPqO\
    Ei5GcJjhYD3DphbVqUihuCuVULVaNI4suJzHURxzMMpw8huPuPgRxxlGo2Re8rVY9AlVaE7p0B7k8RN+cfAzw/inEi6JdhyF3E4/VdPFOIYYnEgm\
    hsfxfnj43cFvDIce8XXux1zW/eWnJEzLxR/4k6qrjmE4GqTpSPmLOpJm2WjBW+UcTjBMULMp0lSaGc80hKf7Hb26belFiWf1XydNC5hwUCRFdynn\
    ooRJota2W7GkpoUgQ8rQdp1UdHCK4djOxGwnismmOZxmmM4wCrmUyni9192d4IyXxxT+tmabtKszLv7Ff2RL3m4LWWWYyhJZWHskQlMuBl+gULYl\
    zro4hxmGnFFbSYYjhc+PlB2cJ2W3JUs5+w1OqsX8aQ70RQzR/qma0hvEM4/LmHVwhWG4X2hWqVhw6WIOVxny1ptbO1+YH1nlmrXKdYax7b69+v61\
    rUi4HG4yeJk51j6mrJwiNWI1h9sMhQyKhqyNxWxEpkHGyRyb8RxUGE70GS2JWixSXyy0hU71mH8SirZdOFigufSxQSSb1GNea0VX0V3inqnTkSZq\
    iY9nGQ4sGx42K7y9Ymk6WNk2XIpfaWi1YROYBvkb9reHVnTV0NOhf8MUGcXBiU3kXqQAZq+NXvolBtJj1YnSJtxSFz90ceQZiqVXGHuJX0f+6uLk\
    c4xVaP0GU/dH/E1MT3bxTxf/U2bkwitc2kLPW/SNHehbn6BfEKlB+rjHEfTinV5cJJPepN2gF+/04iKxXCJ2LgYeOlgeXbUP4ANQSwMEFAAACAgA\
    AABBAP1kfWq9AgAAsQUAACYAAABkZXYvcm1xL3N0b3JlL0d1YXJkZWRIYVNlcnZpY2UkMS5jbGFzc6VU21ITQRA9Q2LWwHCXKHIRJGqyAUNUEOUi\
    GChITAISoEpf4poMyRZJNuxu8A/8Al/wA+QZiiDlgx/gR4k9CcKDVeHiVu3Mmd7pc7pnuvfX7x8/ATzDvIIGhoGM2Amahe2gZRumCC6WNTMjMkta\
    Upg7elp4QwqcDOOGmQ1qJS2dE0HTSG8J+8wjbBQKuh0zst5F0yiXastVsV0Wls3gsnO65R0lnVh9oUmGxh0t7zU2Ny1BjizK4JYGUTLSOYYmic2/\
    tBOx6wVEKq4pvajbMwwffBeFFI1GotHrKvk3GJxhIyPcYGjjuAGXRB0cCm5KdIvDXUMejkY0NcKBOxwc3RSkj7QlQ8snbUsQdZkUC8JkCPrqBLRS\
    tuPCsrSsSNqaXbYoCDf6cE9BP4N6eT+OAQxSFCvra6nlNwzDV9FsxBAeKPAy9Nc/X46HeMRwU0uniUAWiffiK/G/l/x+DhUB8tWtuGbZ8mAcvtqn\
    EY7HCJ7ThhjeXkjrr5PgvNjUyvnzJMlGOYbwVMEThpErOXLquzG68Kyw5WmJOPnpRbEhTEs3itUkovLGnnNMyBvoiSRSyXeJcGp1YSUWCc8lU4nl\
    tdRCYnl9cUnWy0uOu+hhaCa29FZcK61pH/OCoXWhmM4bll7MxoWdMzIcM3hFHVYqn7fmpO9/SptHikVhhvOaZQlLwWuGoUuwUf3/y0fFRpnTP8nZ\
    1ibbBGjrkE1Snd2nMzUI7Wigl6OZ9rcQGqG9nOZBNVBBq+pRKmhXPe4KOtXupgq61AGPs8v1Hbf3IR8mz+rU9TOcVclo4AC93xBSD4ngEO3HuL+L\
    Ibk6gm8X3RIdY/gIo4Q6v3yF4tyD0zFNq67eXSiBPbgOMH6EF/tVhUkaVTjHZtkJheZQwBT0MTk6Tij6M0ODInEfmaZk4lS305gl1EEWhtrjwBzC\
    cP8BUEsDBBQAAAgIAAAAQQBlyqOpzQwAAJsdAAAkAAAAZGV2L3JtcS9zdG9yZS9HdWFyZGVkSGFTZXJ2aWNlLmNsYXNzrVkJWFTXFf4PDDwYbgQX\
    VNwXYplBHHcTMUZAIxBAIwQDWR8zD2Zk5r1x5g1KTNK0Tbo3bdp0iemWtKldbKo2DqJt1qZp07Tpvn9N933fm7ax5973hmXY1NTv0/vm3rPdc879\
    7znXZ148/QiA9XSbhhzCopDRF0jE9geStpUwAjtTeiJkhOr1ViPRFwkaGjyEaivRE9DjejBsBBJWsNewh+jDekBP2VbyQMQOhgM1/NmqPutrXAGE\
    QiNqBG29K8rfZU2j1e3ILFUT8rsSVq+RIFQ1jafPWQ3UqqHOMu2EFY0aCWbMU7IIgaaJ7dxudOupqN1sJJN6j9Eq56TKoGV2R3oIGyZhdWgCI1nr\
    1BQLKIgZth7SbZ2wIGtrze7KTt2WqopTZrdhBo1Qc8SMxFIxAjWwAVv4l72VcGPFeW36PHfqayd46qyQ4UUuSgWmYzYht8LXrmEuYc4EMfFiDkoL\
    QZgvkId8+bVQQEOB/FosUAivF0uxXMMyDtp5WSRQjosJpT2GPdavhE0VvgsKiDTsZQJFEF74UKnBT1h3AYIEVqKKMEuaFzEbzNZ+M7jHiEcjQT2p\
    HNcgNQUEilGiYQ1h3sSx17BuwvU6K97vxVpskCHZSFh9flnga5/BJ/kSgUuxmaAZB41gyuaDsJTdt0/v0wMpOxKVuwymEgnDtAM7FIWVqJ7B5m8R\
    uAycevl6MGjEbQ7pKLbulBm0I5YZYIXJVIzVebEa26SlNYSbKiZJ93K5r+opTJhUla9dOrhO4CJMUwdcT7CB3h0HpaVMmdSwkzBTiYjqZk9gaMWL\
    BlypoZFQeR6uFGhCM2E5B7wtoZtJXdmjR93UqAsbwd4hQLtygux0ZdvDAgJTCWOf7sJVGnYTdv6fRArsQSujbtKwt+tGzDL56Fd0+trl0b9aYLs8\
    +tOCYXaa0WY160lbQq6nosHXqaGDYUyaIfUnQ12BPXLcXjvCuatxrcB1UkahZSqkMEJS8g0C7dhLuCgjuTWq97GvVlQ0DQep1U5EzJ7qhhFTTRZP\
    +Dq9HO0ugSBChCIOQn1NXTTC6ULwTQoFfP1kSKuljG6BHnlyBcto4r3tiFvBsBcR9GrYx5sbnbO7E1YsbtfrjgCBKBiWtYjJ6RaNEqIVTS/h4qvO\
    3uVk94MTHkvgRtzETmy19WBvsx5vc27NYo6lhCCeto1Wg70yo2LE8eEZhfCFrZEeU7dT8i4szyLYkm3NVqVzDvoEDoAzQFNgmIhJO/oF9su54p5s\
    vdNHQYRUzIcme24cXVLTbQIvxyHW5CQ1A2mZadmR7v6RKupU+oQk/SsFXqUsiyesuJVUd9edArfLueUJoyciU3cc3ia5YMqsXlIxBcgwxExKsmXK\
    jW1VIJyD10swfQPhumxczC6opsC9KQA4F28SeDVew5d2TO/vMlrDfKJ6RzpB0rxF4C4ckufhrQJvwz2M8ak455qR5RKVOGPiWZJg1OiTN6FpKAMI\
    qyqmPIND1C52v0vgXhzmRAzrw2vKyBYZdL5J1UQGU+vOXcFEQtg978Z7NbyHUPOShQm8D+/neicokTWLvMYMKY7+83VMp3TMAwIfwAclBg+tyIxl\
    v4+IhJypLsKH8GENR5h29IrAR/BRDqoTKC6jRoLsrq59LNXF1KMCH8dDXKdGkhmo5+qlU5ZtxwSOyyVvJNkaTtkh64Cp4ZMMuOe8IQ0nR93BbeGE\
    dcBBLG88Ze8x9qcMubHqyZxUZ8ViEbvJ6infmbBSceeny6ogahBnNJwmbLwwGQKfwqcZUhnKWoyD9q7u7qQEMvZCo/TCowKPyfXZEupkcJtZQcQ0\
    2hmg1Baf4DMz+YkuXyOLzc8IPCVvHoWZ8u5ri8QMK2XLDTwt8Dm55uW1mmBvSyqW9OJxPCNrqS+MU0uNwYzGxobGxpfixFx8USCNAc4y/YAu11Qx\
    60Txy9wFDkexweQ0SaTifLGPuPeX4qsCX5Oekhts1g/uDvc7vpRp9g2Bb+JbfAO50F6jrqjGbGyRqP4dge/ie5y8nHZ6N6fKzGxE4kokD84f7i+e\
    x480/JDtHpVnhh4S+DF+ImvDqGHEZQXTKDfqw88Efo5fOBF3yrw9lkzJwLn0FMMM3Ev8Cr/R8OsJCskJ2AR+i9+xVa1NNe07JmplJ1LJdUskmQmN\
    EXI2xYf1T/iLhj9nYED5oFm3wwJ/xd84lWMRhui8ioYGH3eU28/h4p+SQsM/R2mT03m3Z4LCAf+PwH/xIkdF1llWUI86u2gIybj7sgV68Q/eGpFM\
    n8Ioz7Tr0ZRsLymX7yfyqMZndBJk/Wwce02Vj8mv8TZCGhctw1T1ejIsL0nKR2kReUloVMSpMkqMoIskuubqoRAjMBULKqHpEkL5XOgcOQaLURVP\
    gztfXUQzqVSjWeyDsauCZtMcjqjJIMSd5SgnuZBdhBNUJmiedNP0DIwwXjjnTKMFhK0XUpAOI7aX5tMiQYulBm9GQ0NIxmepoGW0nKutPhmbXd3y\
    YDaOiaTc4sWCVsiLQwvryRa1mwLZQSaT5atV3TkVlqmbifwCv8cfhnm5ib5qSl7feb/wFET1WFdIl6bNGXlL7kmZpnp38rUXEC8K1lqVecxh1KG1\
    DM60TvYf43GNbWok+DyPq4c1rsm6l4foCukS2qzRpaMwrbWfb+eYoGrawqnH9wZzO8wRi/uUiMm3E6NejDOaW/Y52WJrU5FoyEgU0Dbun+RW2AWm\
    vXmJly6jWrmTjfJru6AddIXs+ONxw+SzWjWegU0TCK+WIuoFP1txc13A6aUWs3PZleKlJmrRqDlTIIzehaBdtFFV9jwVNYedtlbi9KQ18Ji+R8JI\
    q6A2Yt8XRZJ1ThtjhMZrkjqLaC91aHQNv2lNooRreeqcoKzinqGk1rLsJPfkce7hwlYo6aXr6UaNbiAsG2aImH0MiYEmtTHZ7HVz024l+gXdRPxc\
    WBQbniI8O1KVy+kIr9fNUNRIljdZVm8qPk7iTcTY1h83LmzRUTk5r2/sah03za0MktXF+XRdCa2Sp9wQVEWreCLEEyWkTv4+QRtoI89FSmijO2cJ\
    2k1XFWtklsj2TjQwYiXqonoyaSQ1km9TU7w2qffNeL9GBwgXn5MrNeofVfeMR8pHJUN8Czed51CAcdaNLcH41YQPNV+d+ZghX1L5a4Z8R1Ujv6Kq\
    kR8t1cgvXmrkp0UeS/nvdMjnupn81c68Uk6jfwCz/Gcwp2MAZScxz195Egv8K09ikX9lGktOYoXf/zBWpFFxEquYbnXHGaztqBzA+tPYBJxGNTCA\
    y0+i9ri60kk+C3EXu4O/PfzrCqVtAc8QjyUsa0Ea9Z40WlhxW4aHH3xG8FyjeMp4JofHi5inNo1O//wBXH/UZeDHDXcjG5jFw+MSfxr605i1gEfj\
    fgh/leQ7hbC/ckHVAMyjii/O/+aC5vInv0uw/CRP5MBWoua5Gqcx57zKNFJ+3ufBjI0349AQ/S2KfhbPyl0VSPo0bj3mUt4+peRXSMl3ZCRzFz5E\
    /1pFP5eNlPTC7688jddJF78xQ33XGDtKXe8W+tmnbx7A3RlD3o53uF6SLDLc29iAd7IB9+3lj/s7mp+QQ+UgHszB3pVPHkH+yicfZQd+7F7M5ZVF\
    aXziMBvt7k+ZnMPJtBBLpMexTI2OV8uQe5Z/5mogDSc0bjh5fPgF5MxnAu4XXEMu4ZyUWbuSjThV4+h4ZJOHM+vxDv8SJ9WevJMXP7tktoed9PkB\
    PHvcLRe/hIdGZMlzSl4ff0t57a6obc74ldrcjXlHsE5a7l86gK9zxn37Xv5We5vuEi++5zDyPEdzj87C90/hB3fkUWleSegBeCXZ4bNP5Q4nzTTk\
    vYjZHg+VU8ELfLIgu2F3Tytc/093zP/pCfzyQUfuyJwrZiquU1wen5u2C5lnlXvCTuGPW5XBi9nghWywk+058uFlKOR/V+zL+fDLBJmjEso/C/9i\
    Frb632mcTVPOMZeRW6kMI+UpxtOsVeMxcobyOwaooKVKcg1SISeASonNHpUTg8Sv5Zvzj6CqLH+QZhD3tic255XlDRL/N8/ie+5DaVVZ3mM0P00L\
    T9ESh19SlhMOn32uzMO5pPG/j1YdYwPm82kNstIgutXo+CQAz1n2Qz5njEcjr0wZjdhG31lGLM+IWSeRcksK6GVU4fpvBrtU4SA7i3zKUbxeSSvd\
    9enu2cyToVbuKPHKC8Rdnq9SCCg+g+c7/DMpMEBr0rT+uEvIt4pLWO4Szj1Bm87QZR0z6fIBqvGnqS5NO9N0pcORI+8cl2M9b1hGdvHwsbm7RX5W\
    pWnPYXgrqwapPQfHR+bGIo7PtepI5VIX/w1SN/WorzD1UlR9xShO+ynBVMtY/uPOkaAkVlMqv4D66CDdzIdwkA7RrSj8H1BLAwQUAAAICAAAAEEA\
    JNe/VnkJAACgFQAAIAAAAGRldi9ybXEvc3RvcmUvTWV0YWRhdGFDb3B5LmNsYXNzrVgJeBPHFf7HlrSyvBAjE0DgBIVQkGVcceSgNk2xDQGBD4KM\
    U4dSupbW9mJ51+yuDDhN2zRt0zZt07sN9EralF5pA01kHLeEHknb9L7vi170bnofJO57u7JsY8kGEn+yNDsz782b//3vzZt97MmHTgK4SoQllAgs\
    TqmDMbN/f8yyDVONtai2klJspckYOCTBI1CxTxlUYmlF74m1de1Tk7YEn8DSwlJbFFtdzqICgfZ4y+a2Xe17WxICIi4wp8nQLVvR7Q4lnVFLgZUV\
    Ar4u0+hTTYHaZsPsiSkDSrJXjZlGsk+1Sbs7Gmt0fkjeNo10WjXrSXCDpmv2dQKrIxckWd0h4GkyUmoApZgnYw6CAqWR6o4yCMyXUQ6ZJnSbRr/A\
    pZHmic0nbFPTexz5wOaDSXXA1mg/EkIClROz8iMSlgisKWSZqfYbNqmKDZiGbSSNdGynuj+jWrZrlcBlMi7HUrLCVJWUwMICVsSrdzdKuEJg/fmt\
    0GWkDsW2NuzM6LbWr8b1biOAMK6UsRzPICxTapLWFlgZ2d04abGmtGJZ9dXN5zKgnoVXyoigWsCvWS2KZbMPCcabJNSMA6IZsXhbHhA/aglgzQ5r\
    Vlg37LDdq4b7HcEAooixJxYEsAbrJKwVqLkAn8q4ClcLzOtRbXeoLUNaG3YQ59ZEqmdih5GxY1NFaGvX4lkS1hMjL0hQRh3qXSMa0ul2Y0BLkoXd\
    Wo9AdyEaNV+A4yZpa9BTLcrAAM1JqKampLUh9UaTOojZATwbz5FAIbHj6dYtYyMayK20uUnz25WuNJFmRSTHkIytpWNJQ09mTFPV7VhTvklqHWCb\
    ZGzCZmK4i1Ii02UlTc2hxxbTyAyMI9b5VBGbpnkCpC2IS9gq0PQ0qJOxjXEJ0XamTXHQ4XBultHCSWauSWGumepOdSCtJRUJbUUSRI5jVloZVGMJ\
    /k4c0pO9pqGTRwJoxQ0cLHO5lZDRjgWUWy3VdqOwIZUyeaRDxo28qmSRLGHNfZ0ybuK+Su5rp0RgNvWqyb4dhqbbfjxPwGuzdzkKny9jL15AKXCq\
    y1sUXenhUL925sBy9MSmCxL+XUzSpMC6ixBnOFUZ3SCOzMnBSaeNplKaXFeAM5N4yRQ857G6ww+NNt3D7uJN98lIg/L+kkL+zG9908xbtyYJxopp\
    IRwM5uGAwManqotBISZazIPyJJ29bd3dRAeLIErYSrKPtupwUcKgQAmfGwfJfzMlN0eew9fKEEdcdfnFDmCehJun1AUu2mW4BS+W8CKBK5whnfJ/\
    slcxWRcZoqcUM9XkPlsyXoJbCfpd7dfvpVS7uHmaRG4mATWE25jvL6OiI388FZpZ3cHGvYLPNOcgeaWMV+HVAovImwX3IlA/y/EwAxD1vNhrZLyW\
    E8BcWsIddZAux514g4TXCyybPTHKeCPeRGdwn3ooodp0gkxJp9RVX4634G0S3koOnTIg4+24iw9gCnuFyjCBBVNk47l+UnAE75TwDoHg9FEZ78K7\
    qdjQ1YO0+vxIgePej7uphNvIrnivjPfhXvKcRUmM5kcKFyfTOxmTozI+gA9SndDDG10Rmb5SgcVZ8MMyPsIg+Qkyk2GS8NHxKmM8nJdv5rFy3If7\
    ZRzjLflome0qVbEfJ1Qn9MZ1W3WYfBwPyshimCHMVaVODRNnJSMyHmIlflLiDEn4BDl6Qk2zofcEMIqTMh7GKYGyNHVMKNnG/Pi0jM/gswJy0ujv\
    13IUYdoVS1Uz98S3VXewLx+V8TkuvaRexWolt/FSX5DxmJPv6ViyNIsQ+hIhVMARHBpfkfFVfM3N7i2qZRGhE1zHj5+/xbK7W+wnnVmx6YKk+xv4\
    loRvFsnus4jL+Da+QyTP13E7Da4vYudjzIRAfRm+hx9I+H6RIrKImIwf4kfE60RzQ8fmYteRYkv68RM6NexeKm3d1BEmz4RNOuiVpJoKc6CUJbQe\
    XbEzJu1oz6xH1YbpE6LXndccZshpzj6/mJIuaD73/0rGr/Eb55zQbUXTLYqPc+4545FIlfxv6fJx7hqNGS2d4ugZwu9l/AF/JMoNMuvbumcP6TwF\
    zyDmx18oqYS5/VcZf8PfKWC5qNLpLK8tWP8VMYXQ/yftiO8V/ZplaRyWZ/BvGf/Bfyl+bcOdfW5uy9tyFk9KeELg6vO9rLk9TRTSdKjJGBN8c0zS\
    Zc1W8zc5Z0wgHYnPXLbmZjZliFr9W+m+x1fU5ouyhCtsUSKLUuFx7yH58bRGebN4IOU1TxWo98L5W1lRLvwiIImyIhFVRF4W5YLu0gFNH6SQ4BJW\
    4LZCzL+43W67eJjOirmyuIQTv+TUBinVL+YRVUzXe8xJUUmcFPMFqiLxGZgnqOYKhrsVLU1hfkCze8N8kQ7zEotkERKL3SUa6RJBR2yEbu10GMR1\
    nSpvvlurliQuK/oKhl+mOC8r+HWK1znesJq4Vkr/XpRgMST4qV1GTipBAEF+eUFtH/3T/YBGLqHWAhorod9AdBgV0ZoHUXnMcSuFvTO2kNoeelrk\
    zL6btEv0e3u0Zl7pHcOoalkVDJ/AslMIZ7HiMOaMItoZXDWMZz4cfQCVWaxura3J4posNtR5uNWYxfV1Xlpr+yhaO3nOMHbU+UI+GtsZ8mWxi7+e\
    G9wd8rgK9mShnEAq2Bvyuh37stCpI1ozjP3HHENt+qaNnsUyCRky2ZpuuNhEZjMQj4ziQOcwDrWsGsVQZ7SmgtRUHccLh/HSLF7urnB766os7hjB\
    6wRG8GaBOu9R3BryjuCwwCkM1XnY/JAn+B5vFvew7Se998B3FHtYLOQZwftLaN6dI/jQuAL/UVwT8ucU3Fcn1daEfJ61IV/p2pA0go9x7/EsHuCH\
    E/wwmsUns/gUizwicHjsUV7dad1cm8XnJ7bdD+8Y1sMnQUgYknCAPrTTI8AYroQ0udtpHJHwRR6rQlnhMUd27RhhVUAnoUpX1UnYRh1SrHYoByxx\
    4ftyFl8/ju/emyPDj5kMExbT1MVERrqjUXNCz08d7T9z9N1C9OXk0l4zgp+PQ+g5ig2MreuD1lW1I/hlCQ5jJS8yijOd0RP43TD+FPxzFo8TSI8H\
    /0FfWfyLl2dBB75TE4YsRMkYKuB19niaPu4e15MZ9HptGvP1nFE3VIkT+F9rjt1ZIWpq5wvviJC8ZGPIkxVz7kJ03KZKUUEmVWVFsFJcSuY44/SU\
    NysrFt6ft6gc4glsl3CWPhBiCXUx2F5RJS73+anoPC2W+sr+D1BLAwQUAAAICAAAAEEAOm0fQrIAAADwAAAAJQAAAGRldi9ybXEvc3RvcmUvTWV0\
    YWRhdGFHYXRlJENvcHkuY2xhc3N1jr0KwkAQhGc1Jhp/EMTGxsZCq2vsLEVEUCwE+1PPkJBc4uUI+moWPoAPJW4aU7mwzA4zsN/783wBmKPnoUYY\
    X1QhTHITuU2NEjtl5UVauZZWTZZp9vDgEPqRLKSIpQ7E/hSpsyU4V5MmhOF0W2UHa0IdLGZHgr+6n1Vmw1TnHlqEQdX6JYTORmtllrHMc8W9DmH0\
    H4d/lkAuQKijHGK0Blz2HjuHtcnr8+2zEtrous0vUEsDBBQAAAgIAAAAQQCSkWMw4wUAAPkLAAAgAAAAZGV2L3JtcS9zdG9yZS9NZXRhZGF0YUdh\
    dGUuY2xhc3O1VulTU1cU/11CeAGeQMPigkCwMA0BG7TWtsZaFeNCidgQqWBbfSQ38OTlvfgWhG7a3e62tYto9w9+8YszAtXO9A/o9M/xY6ftuXkP\
    CQKx05lmJjn33LMv95z8/ted3wDswM8Syhg2ZfhU1MydjVq2YfJogttKRrGVQ4rNJZQz1J1RppSopujj0cGxMzxtMwSGUvsG4qcSQwzsCMO6PkO3\
    bEW3hxXN4T7A6WWoSsYPJuNDh4mLbuovklQynkqOuDi7y1B9/Oix5GAq3peKH2AIDizZGbJNVR+PBVDHsMeeUK2QyfOamlZCaUUPjfEQ18gPnqFj\
    lnwOqXZoQrFCtpFX01ZI0TMhI5u1uG3tCjGUp438DEP7wNpxdvQRS4w85NM87RCZoc11x7FVLZo29LRjmly3o3GPgZh9mjHO0FLEl3X0tK0aelTk\
    w8lxwVU5pI7riu2YnGFbKd7dK+PfQ/ISJVbj+yjprJ9Sptg2z+UpdHFTqVrCcWIl6iilXFMsO8ktRyNixW5VV+09DKfDD4z8AbGWDLFrmMH+X02s\
    mhlhtrzPyPAq+NAhow2dVJJw17CERxhqliQGDH3cfwHupxIM3TI2YpM4bZXRjE0BRJlL2SajFTXi9JiMhxAUp8dl1KNBnJ6Q0Ygmyrqhx93285//\
    2/2QQUM/oFoUmV6gkG/h/q5hv2vV6a3CXuyXsG+ZZwnFnpDRB2p+X07VGfzh/v4uqnKFag3mOV1sCK8MfZR4RoU/h2VsRotnov6id2B3g/R7VMYg\
    jpFe0yE1B0qVJ7bSRFfRVdLRdWVM47FqJJGSQE++pWQpZRwH1UZynxJ1/frwaupE/dYN2Up6MqHkU+KKZLzuZmhcJfCu4WqcxIsSXqDX+YB2k/ES\
    RqgIWdPISThNTtyvbr+jahluBjBG2mhCqDRNVs6PkFAQqsIpZESLjYhTVsY4JqhKSp6KRKXeGi6dwmUGY0LFGRmT0Gje2IZLZGgIrxQhXgZdhoE8\
    mcvSe7bIblN4dLXkCL2mcM26zyN3aJfwKACHoYMmq27YITEs10xEAOcYynaFJNBAbSp6Y6o+qYzzuGkapoRXGOqXaPHpNM+L9yzhNVo2RX459mA2\
    wXOGOeMJnl8mmJowjXOiMarwBt6S8OayVeSGIONtvEO54WcdRbPu65vFwEer8R7el0ArqLnEmJHxAT4UZU0Lh9fQRV0b0JTcWEbp6BXV+UTGCdFp\
    dfsNw7ZsU8lTL04YGasKn+ELCZ8zbFnSoupTxiSPDhQUiKbNKmlqYGrXy/iSpntu6Yrhj2L7nqSr/DAVRuNWx4BhTDr5VR7wWoKpmTz/b0TXZGnZ\
    rpXUPkXThlQaMrUVuFSHTpGyKzI+wkithG/qxMyWj9DMNPtodVncKsz0/IyE7xk6/1X0En5kaC3NSkV1mdFL9unfB6qxAX5UECYRVoYA4ZVFeBXh\
    1UW4TPg61NzDaxEUC4LOQbEeCpCWA9HXF+gb6EtLpnBu9iAN6wKkFUNQ6GlDiHBXoh1bCv/JfCgnGI4s4OFIA8JziLigJxJ8dA69ke45bI/0zGFH\
    ZOscdt4szPwQnkQn2RYaGkgDrTMESOwpkl7kiGG3x9FCtkUOHopEbiHS1oCnlV/wTBFrHAc91kuUggBBs8kveC9fg+ypLb9BF4dmUUegp/3yVUjl\
    11Hu2yltnkVjozSLmiZ/O2/AESL5F5l7Cmp6GvCsQtetkfI5HIo0+UVwtyig7jtIALfxXBl8N8Qqw/P0K6Oivn4v+xONjEUpUfTc7nnnLwRykqS3\
    d9/GaBn59StOjQSVBaS758HnoS4gdx2xhEeoJULPPM4uErYkIr4CwfYkglP0s8Rxs2CgjcxNF2AML3vwVc+9avjGJEyfkPB6K7HRqPa8O0iiQjga\
    8VGYzVdQ5aWumZIjAu6dx4VZrKPTzp7beJecp7L23rwXOAVXV1NZVyZei6czSPGXEayIdC/gY7deZfi0kCWGr8je15jFVVzzeE/S7bcVAXyHH/AT\
    Nv4DUEsDBBQAAAgIAAAAQQAPOlgLbwgAAKcRAAAiAAAAZGV2L3JtcS9zdG9yZS9Qcm9tcHRIYUNsaWVudC5jbGFzc7VXaXQT1xX+HpIZWXkOxtgO\
    kATUpCGybCNSGqB2Sm2MwXK9EOSYQpd0LD1bg8czYmZkQ9rTnC7pTtd0gbbpluAupA00yG5oE7olbZoup1u6b+meLmn7qz2c0ntHQsggk0BanSPN\
    m7fc+717v/u9p4f/c9/9AJ6Nf2pYIHBFWk3GnYk9cdezHRXf5tgTWa9H7zINZXkaggJttjMW17N6KqPijp0aV15pdkaP6znPdqcML5WJd1Iz6Td7\
    OgvrBbRtg319N/cnBURCoKbLtlxPt7xh3cypAMGoF1iYsq1RY0zg+r75PRXmxPuV6+pjKsl9XX5XOxlQWTuVcQU29D1VqN28Yothqi6eSzZCE8rT\
    07qnU0T65oakvziyVfd4ZrWpu94Ox/CUwLK+3fqkHjd1ayzuqFFTpbz4FkOZabboKn63HQJ4g2EZ3kaBO6N9FxPMpHImjZRqv9jtlaHss62x9vNt\
    sGlYINy9N6WynkHJ0tAosMRfb9jxxGBpRMNSgRVnDA/YyRz7pM2X5ggEu+y0CuNyXKnhCoH2p7F7iRVYKdA4przNalTPmV45GQSuizadJz4VlrSH\
    EcAzJOpwlcDM/y0zlTz/rxLZNBzCMwXqSpQcMiYUFdhENoxViGq4lnI0N9nbVdY0UjqnZ2tOd9ISTYgJVI1y5gQ2Rst8dJFdt9xp0nMMdjsv7ash\
    0CKxCLUhLOaXuMRi1IZxHdZqeJZA6wUFSpJMXS/QQDk/t/IF1p835fNLBgNbL1GNMLeeI3EJJLfaJWpwKYmWwSplmgLm06TFBRVeCM+j2vPFzE93\
    GJ3o0rBJ4LJ54i2xGd0CAYqPwKry1A2O7KZZczJV7AphK4lTpqTwJMvrLo6OYQrZ87l+ljDSfokBDBIYl8FcWwFMBXjD1bgRSQ3bBWrLaLbP9dSE\
    xBBuInt2juw19J3WoG1EQY+IqPSJdg075gSnwM9NOcNMKyeEnQIJinYrpd/y2iJexnAjToH/kZRuRUZUxNdolabmKG03YniRjO5GPDtrpNyIbqUj\
    9ugobchti4QxjBfybl9EaKIVimKYZ7xE4ma8lCRfz2aVRQXV+iRZmQO5nU2MSKRAK0PEJ39QoD567hKaO4qMhrEyfS6LjYTBSLUsd5kk1+PEkDM2\
    thdoZEyqwaxyfDkok/YJ0tky6hrWOIWw23H4MKtJenpqvF/PDukjptKQPe3fnzuUcewpHqCJVIAW+egncVK0MBBt2sWU8SRymKR3y57ye3vD2Itb\
    NOwTWD5/gUi8DC8XuNS2Nhtu0bSiMAWjvU3DGl5BQ3OrrerWU4UPO32VxKs5qHVUKj16AVJnOu2QOPAxcJvEHjhhvA5v0PD6Oab6dS8j8Ua8ibBO\
    GHSmVUV7exnzfrxVw1vmEtfPjMTb4LCKuN10l9rH7t8h8U7cTjHRp3TD6y/dNRorEKm3EKZ3S7wH7xW4JGXarioL4jCPHpR4HzupNlxSNuJaOowP\
    4IMa7hBYexGaKPEhfJguNH54euycq8aVyhKchEV+J3XTd52oQuFTzxjukjjkp4T3tMV2tucsi1ZwZD4m8XF8gq9me3K66Z5VMafLYFcIhwXAtj4l\
    8WncQ6QfcexxSs3Zelbh5CmVQQ+OSnyG4UuC3215zr6kcYtiVh2TyGOGcBgu8ZySt7SC0V29xZB/VuI+JkktnzdzKbIfn5P4PO6nfPBhm7DSau/g\
    KLMv0ZTg4RMSX8AXKSFubsQtlm1jNJGoiHg/vizxFTxIJJnkmzBbWvWUhMJf/FX29TUOamXzw/g6y9AjZ6nPvDE8oz434psS3+LqDFm6ZfN1opDy\
    RZs6qHhSGVqkunKOo1hndL4Dr32SI5L+CxSKlZTFX+IrZQDfl/gOvluNR/EjDT8UWH1hViR+jJ8QzKHtnQPJLd10gKy5UBx8av1M4uf4BeWBRJ5F\
    46ySLOahlw+qR/EriV/7TpM9Nw1tHtwxoOE3pFn+dIvkl8NjKdONJ4tX/zAew++Ygn7rDxJ/xJ+IjFP6uMqRbq44LesVF9Pp9meBlWfAJExTjemm\
    D74k1mE8jr/ysfS3s8hdUuJ2lse/C0TOsdSZShG5y0wFcBfWUCHwP7OFWI4q+qXY0NsChMgH3ZioXcf3Jf9JtyX/Sfc9/7nYf4ZoNl0K6Lfet7MA\
    DbgMy6i9mSwynzbEmpvzWN7SOoNIrC5Qd/UsrjmGZm62+s3VMR7PY80xrIu1HKMFy4LH0HbE52IIN+C5hIst7qG3ID076i6v20hLY3l0DFB7C7eP\
    Q+yMtZ5AT3PLDHrz6JvG8oGj2HYcwzvrXjCDXa15vDgPPQ91xN/zNYhid/HZUHya5MmiNv1bptPWbqRXOiqKmwvSW4MPxKQ2A+mN3Yu2Wbh5TNXj\
    1o5prCVIrxyIzeA1B1EVOLySxmbx2o7WB9FA7t98EJfGWlfO4O0HUBU8THPfRd8DB049EjhM1gquaxE8icX0rdGw/8p/E9QFfJwUQ/AQQQvRM0eW\
    yfm6PN5fZd6mrw9OozNWj4/kcSdDaFvYvGxhHtMHsbjuk8WWRnOCgXUau6T+Bu0gJFlpDN5+B2PlrcSaZ3A3NTbkceT0goi/v3sPnPpo8AzIDmgn\
    sYRAXk0gO8RJ+uP4L4hTaERQg6C+YBALNOyl1imOXKkzUOgUtCk6AoqbWk+84Yw0E7TZfk5Yc6C5ti2P43k8MIsvUfJaWorvD+XxMGXxHp8cYb5c\
    FI3U+xkhwsziG/X49sTd/ptg3SnOGKMZ7Kabt/m95qP4wSEsot02x6rz+Ok04tT1y0OIUtdqptYJPNbfksdvD6CBHr/fMY0aAvf4TuLXXx44Qkar\
    CHkbnijGJITAUl3DE9Xkho7KotOryCU7rSmEPRSj9P/jSCmQAQiqrv8CUEsDBBQAAAgIAAAAQQBOR2sy3gIAAEgGAAAmAAAAZGV2L3JtcS9zdG9y\
    ZS9SZXBsaWNhdGVkUHJvZ3Jlc3MuY2xhc3O1VF1PE0EUPUOLC2XF4gd+IFrFj7aAKwqCtKKxwUBSQSmSoL4M20lZ2O6U6RThn+gv8MUHjaJijPHZ\
    32SMd7oVjBokGDfZmTt35py598yd+fLtwycAg7hloYkhURSrjiqvOFUtlXBmRMX3XK5F8Z6SJSWqVQtRhvgSX+WOz4OSM72wJFxtYR/DiFQlh1e4\
    uygcJd1loYlHibLUHi0MhNbrzpRpZ8RKTVQ1UbrEKBVDy8z4/QfjhdkCQ9OjSYZm2t5dZhjN75UzQ1HyJ9zTP1LwZMBwOl+PvKY933Fl4NaUEoF2\
    ctz3+YIvCNRa8EoB1zUlGAZ3Xp3Nb8twW0pf8CAzRhQtWdf3Ak+PMUSSqTmGaE4WhYVDDAM7plNRktKWvtNIxsBawXDEhoUWhn3ZBu3j5N51+YsC\
    Jt6V/0b/Z8lSczFEcMJGJ+Im35M2WhEz1ikbbbAZ2ivhBo3tGJ4m855sBOIu8iAQvpML+wkeFH2hcjLQYk1n8ruVPPTkZLlMBJnUHnEMsfE1V1RM\
    vdFl6WE4tJ3y1kwbmnHexmkk2nARKQtJhu4dlbORRi+VkktjhsPJVP7XO5ix0M/Q8ZvAMfTBsXEZAwz2Quib435N1MvzoYWrDFd2m2y1QmkJU5gt\
    GGLoKdZEokwHw0uimuBKJAKpE2rr1UisCx3DMK5bGGEY2pOkNkZBsh5xlSDK7RDqkwz55ORPUhS0IuQ/nN7+gubu8l1emTWq01gJI26j8My53bRx\
    AwOkJ+lHfzO1x8z9pFf0oKnbek9VS3P7yW5CO6I0ewBx8nSQp5vG5uto/hibj8T7p+ej8ez0axx+hfDrxFGCheBjdUgXWRHqD6Tf4Xi6dwNd6b4N\
    dIcAZuqIFpwhO0qjs3XIBAHMPun0G3T19m3iXARTZHdv4gLDZ/S9xaVnsPqfIxZvPzj4Htde1rmy1Npo+oqzFobv0E8+k28Yeyf1jPqYYd0EvUUv\
    wpi/A1BLAwQUAAAICAAAAEEAX3obuY8CAACsBAAAJQAAAGRldi9ybXEvc3RvcmUvUmVwbGljYXRlZFJldHJpZXMuY2xhc3OdU2tP01AYfo4bdNQi\
    OrmIgIg63QWsiig6RLklGjfRbYFIYsyhO3SFrp3t2QI/RRL/AyY6jR/8Af4mY3y7cgkifKDNSXvey/M+z3ve8+vPj58A7mNWwRmG4bJo6F71g+5L\
    1xN6QdRsy+BSlAtCepbwFUQZzq/zBtdt7pj64uq6MKSCdoYx1zN1XuNGReiea2wIuQ9Tcd0N/XVd5oXvc1M8py1Du+E6a5bJMJE7PjOM0XcTi4Ft\
    rmXKEsCU5VhymmEyeSqE1BJDdM4tCxURdGrowDmGSDK11AHSqEFBjCEWcH/Fq4KhO5nKHSgvUj8cMxtDN3moY0daxdAnNoVRl2JWrFHVA/0M7/7P\
    2HCrVdfRq2HYHueFTZlNnaDwALgg/Lotsyou4bKC/mPO5NgqGgYQJ8mmkCW3ZhkKhhhGToDIW5szth3DMENbYj73JqFiBNcVXDs0I2GnNNxAgkH1\
    Jfekv2zJCkNP8mhDUysx3GJQEoWFUuFtItCS0pBGhuECEZsXNt8qWVWREw1ht87rhYox6ApuM4yfYg403MFdhkHLX3D4qi2KlFyu22LG33IMKmc1\
    hNeqsxJwGdforkwQF1/IZW7JFlDeNxdf0jAlV1JLKh7ikYLJQy0oVTzByxoeg+a206h7nnBkaPx3rkJrNoB5omE6OBCFdAcjGMMzhoE9frtKgl54\
    YdJ7wi5Kbmzkea0USCFlxJxWG614MNB01SO0OqCS5Sz99eIMvYCa/gYtnfmKrs8IHlJIGWFMF31ZkBm/uLPr7KHE0Fmh9AAyl2miLz8av9LE1W0M\
    jcZv0s9H9JM5+Qmd6S/oamJ0G7FMtIl7+9ve73jQxFT8aSs6dLKdVo2ZgBYiv5FUMBIdBP4CUEsDBBQAAAgIAAAAQQCPOaPN0QkAAJQYAAAkAAAA\
    ZGV2L3JtcS9zdG9yZS9SZXBsaWNhdGlvbkd1YXJkLmNsYXNzrVkJeBPXEf4fPlaW15fAgAIxTiBBvhAEQhKL0Ahjx25k7FiOqYGWrtfP0mJ516xW\
    Bvdumt733ZJeaRvoDUlTGXBD6N2mSdP7vu8jbdP7TMi8XdmSrcM2H/78aVdv583Mm/nnWj34xNlzALaxyyUsY6gb5hN+c+ywP24ZJvf38fGYpiqW\
    Zug3JxRzWEIxQ/UhZULxxxQ94u8ZOsRVi6F0h6Zr1k6GIl/DAENxmzHM3ShCmYwSlDJImh63lFiMYbMvZJgRvzKuqFHuNw11lFskbsg0Rrnp32Vf\
    2gzdMo1YjJsBwc3dflTl40KHuIRKhqvT8vv4SIwU0CZ4zzg3bT1nid2ohkdCDUPTEiTKWI4VDFURbnXzeFyJ8LCwBEOjryGn5o6hMmkD5ViJ1RJW\
    kaqL2yHDi8sYZBLaZoyNaVbIiDBsLChxljDgxlpx0MsZ1i+CXMI6hpb8hLv5iJKIzTm8G3W4QsaVWO/o2KmEuTmhqQtaJar4O4Mp2oDAw1UyrsZG\
    Bpc4aUyJxxmWE4e0Q+3FgIQGhkBBvkrCMuJHNEuN+oN0G7ZvZ4UJjZtkNKOFoXaeK8nXIxqZ97qCqqs2lT97I53Djy0SNjNsvYjtMq7BVoaVWjwY\
    iwXV0S49PKmrYUuxeJhbdgDtk3Atw7q0UboImBElZhPNwtuF68j8VpTXO0iujyrxejVB4sfqzXTY1se5ZWl6JO7GNtwgwrGVTOLLMHnYMuk5RZoL\
    Oyi4yVohQ1ViTmB0UchTWFfN85AbN+ImGUHsYiiz7WtFjWGGm3Iw3p/l3kyHm04E+x0OARd2M6waUyaHeDhK20czreNCB4mLKrNOZuiU0YWnMpSM\
    aDxGCuz0ZUnLcdQc8jvEfgJeiOHaAulCnU0UM7kx3q3o5GLThT0UHSOxRDyaWpHQm5VQ7SzKhzvTZ+hBn/BKmOHg0lJjaEkxTP4VeeI2GQPY6+S3\
    jgxdF4rkTNqAMPygjH3Yz1Azomix4IjFzd18zBCIYzjgWyynUGHrzPGUU2vIRU9n8M4rU0bC4rdwTjXAjQM4KAz6TIbeJRp0IWUGREkZkqGCkFZD\
    Fuyzj6xHBIWwoT+PDc0UnX/uhoDgNyIjIviJNNWhxOfxLIeGUQmH8hSxPIxlxDBGcUQsU1DopS2EBsPsVTRSdH0eRVWqEobuF0RkaIOhPnc/wIeJ\
    YcTkIhMcBpVl4rluAYYyLCSompNSjiu3MKzw5fTwEYbrCx5Xp6Q26d8jPvv44QSPpw/ooW5mUsaz8GzqQ1S75wj6FomzhKXFRIirCdPkuuVvo+3K\
    UEzULh3PFah6Xl50L0a3wAJiGgbKSNALZLwQt1OR7Gu/9bb2cD+lhmX7u4Sh75Dx4rk2vEbCSxk25GTbfpSrVBrN1CEFlF4u4xV4JYHX5BEtTkE7\
    qxrDsK/rUh9sngapCHq1jNfgtU4EOUHYQ+FrBnu7GLbkAWYqZinO/XO3kGtejzdKeEOepibvRhlvwpspEc5Yoq+3rdMwRhkaFvBvitA+TB3eKuNt\
    eLsTvr2JmZQrCELElsHjy8SWWCN838lw5VxE9puKHldUkT/bolwdpZw97sYxvFOA7l0iYBfOTuV4D94r4S6GyrkSZbwP76fWQhmmPLOS3JwVcg0D\
    Eo5TCOeL9j5OlZNTsN+NDwiNPkgB6ruo7smBwIdlfAQfJevYSXROHWW4oTAG8pdgwsJJ3CPhFKW+PBVexr34OJkiLnqtjb5sS+S2zScoVaVtSrCn\
    SmPZBrkPZS6cpjaWzDZ/WnLhLOUgy0xwQfdJGffjHEM5yU5xmLTNmNWfFO5YUmoJM56X8Sl82mnaHPsmnCGIYdNCpWgOPXH7LD4v4XPUByx+l4wv\
    4IuEtpkQmumsd/tCuYwVWJJGDBXU96mj3cp4v0iOEm73UN/xkIyH8RWaODV9guDAYCwYGYttRnK1hV0kxfFop6IPiy5BwlcLznWZLEWb/HUZ38A3\
    yUozI0/IUIYFzL3Zg4/ziJzxbXxXwndywpjseZTq2/fwffK7zo/Y37vEeK2LgWzIl4fp/kKNcf7j5qzPP6S+Nr28xwgn1KgdXrPTCfXpYS2iK1ZC\
    zM7BLKV2NO5cUmMuLPlTGT/Dzx207+ZqTDH5cIfT9rf4lsbsJH4p41f4NYGMojGoiiqmEcgoXH37xDsHV0wZGxpWNlCPcuclA1jBbDNvENqfIxHl\
    csXvKfWkl/ujpnFERIsbj+JPEv7IsDqfCBl/FqN4hZ2CyU96/+Q4RdlfZl6wZHUpxth4jFuCe0dC+FXMLn+T8Xcxz7o0SsIiB5Thn/i3hH/lSSSO\
    VdKFUox2ibiM/+C/VEPD7X0DXW3tB/f09B8MDgS7QsFdoXaG5tDiWZFzH8P/ZTyOJ6i4q47OhJOEg8Qdvrx2XfC8xPpRGvHwMGOiSGUzWpzPCMC7\
    DMOKW6Yy7ngi7mbFrFRiJdQWpMmdBOcP2UAkQmWE+gPDnJSZxFxURsbSS5QWM9VJ7XSYO4Ec3xCiliQxHihYbeZsFHC4uIeOyMJ7G7KfijY4rFk8\
    UFXKiqqRIHwxWWYVAl/VyhFFszIKbFUJKxcvMjL5kFljXNED1ayKIey79OFWzWpo9mUrZPwGvyUtl9MCIaJL16n4ibTG4xLzMly1KF9IbM2cPJqL\
    lAqdQ4zNVPyKIP5KsEy8VaXvEn2roSsTq41TcN1jE7jgRjkRyXRfTA8rBCGbpk00HLFIYxJVZ1DLEGpKYs151HU3J1GfxAaP7zgq6J4INh1DxTS2\
    DXq2T+H6Bzw+T6DoftyYxFP20n3b7H2dp/00bt7jucW+thZ71nq6xU3JNHoGG5uncGtrKQnp95aextNapWkcGGz0lk7hGa0uEqK0ltEnb3V7y84g\
    ytBaPg190FuexPh5THhLB0mnvWdxFJjCc1rle/H8wdaac9uri7ZXncBWb01t1abtld6y2kqvLDa96DxecgYvK4bXnbV0RxWrraqtvuvCQyTxVV5X\
    Eq+jg76laBrHBoVC7ziDdxchtXT3oDDCFE7Yi95i2vIhb2kSH2tpti/ekiavRNdp3Dc4hWRrpbfSM+U5k8T0XiJ9wFuZxGf2ClcwfIk+d6H4cfgk\
    rJVQV3aBxg56WVvtfJVwcua/R0KRhAMSNPv/sESTIGFNwoOgF45u8bYl5fGN5EiBhDVNjWfxZaDb80gSXysmnwwWeR4JN5/Gt06lcEDvxoh0Bgc/\
    wI/obhl+bLPx0p1gU9FIHvpJd3NxEr9otjdWuwW+MwD0O3tDK5GX0PWKliT+4HnsOJbTaf96DOSYf5zG/07A3dLkJS4XTs0enX5T8HbQweinhWX0\
    dSVdy1DE3KySVdt3HlbLVrJV9EwE1mp2GVsL75NQSwMEFAAACAgAAABBAB5vRVmNBwAAkhAAAB8AAABkZXYvcm1xL3N0b3JlL1JvdXRlS2VlcGVy\
    LmNsYXNzrVf5W1xXGX5PZuDCcEnDhDQBTUNrTYYlnaS1WgFjBooJZFjKENISK15mDnDDnXvpnTs0qVqX2rrWtS5Jq9G6RB/jQlIm0Gobl8el7nvd\
    /bF/hI/4njvDwCSASVqeB+4993zre77v/Q7P//fpZwG8Bv/WsEGgLiVnom76vmjGc1wZHXSynjwk5bR0NQQFNh0zZoyoZdgT0f6xYzLpaSgXuNlx\
    J6LGtJGclFHXSU5JjwZcmXY8k4KDA50HHWdKYGNv7O7RI7HuodG+WF9/QkD0CGgD/fH4aK9adQtUdzp2xjNsb9iwsjLAwG4VCA923XW4KzE0OtTd\
    29V/eIjS3Am8KFA+5jpT0hXYHV8thPxutMN/0LLnOpYl3TZ6zUh3xkxKgYZ4acYHsoabkqmDRiIvQeHypGVK21vLy3KihZdOX5yKtWZmUE6YGU+6\
    MhXL9BrqjYmOCFS006htevsEApHGYYFgp5OSlXgFtmt4pcB2H+isZ1rRpGMns65Lk9EhMy0PU0vHDdjBLBJdnf19dxK7HfF15dvKkP8pD9HDq3Tc\
    jFdT3XP6DNvJ0Hmkp7GnEgK7dGioYMrtheAGIleF7P8Ds3E4hACadUSwTfnbreM6bFJvUR01CIewF7dp6tCbr8KtzvK9XaBmQnr5rX5WrRsbYEHt\
    jTSulwDLO1qq0hbC6/B6DXcwuKtS1NGKtnwQpYXA3NYIYq3KUXi8Qcdm1Apcl3I65DjBHJT3ZWWG1uKR+HIXJjyXem3rm592Hc9JOtayHyedNuyU\
    fxwxdGroELj9mkzouBNdLCVmrQrYr+ZuDQeI/JXa89NSyiF045AGksIN65eRjjh62UNmsaXodUSh1q9jC64P8e0uHYPYRtIx7jdML5FNJmUm41C0\
    OuEZyaleY3rIGLOkD3BsnEYGZWaa5MMvD718AL+EczmCezTcXUK5iRPMNq1jBEeZvc3eVQ3uZ99ThXsxquEta3TOGqWm460wBLby+GIzhmkpSPqM\
    tEy4M3FTFVuYpbtMLepbWxWSkBpSxLZ0R8c4JtSxEE3DU1hfX6LdXfhOCyamNByj+ct3dVhIk5JseZz+a5csrJg5bRqcUlz8M1riuFtDyCCrwSuR\
    GZp0pcFyncH9AmUZizMtz3vDqlpO6HgAbxMILZVUjNpbVqmDxhEV/Dt0PKgqUJs0Mn2MU3l8l4534z2srwL55h1emkH+a5tSeK+Oh1WFVpo2HbrZ\
    aQ7T95HKl4W7SW4ThsWC9WTX8aSc9kzHrsAHBG7zJs1Mg+sPF6LGzw1ck5RSFE21NniTsiHPVOp72k8phEfwIcW8H14jtWENH2HvrfC/FJhMFd0T\
    o+J7RrHHx3V8Ap9knklm5sliP/uVLGBFutdvgoJkZ5a9nj5IcDhGGq+xbyrwKYGqpJVV+ao6VvPkMzo+i5Ns9OJ44OQYN1mpzWvwcpLmHDu6Upgn\
    9jg+p+EJzsgrVNHxeZwmLstul+O6tCwKR6Dw/KKOJ/ElpmGkiLr3JlNahHHXapy0yhFW4Cs8ofzR5wF4HGd0fE1FUl2MRO0U2iXwomKOszq+iW+p\
    +rdnKJA4YSdfVh7sudYTVYh8R8cszuWHTIeTOqH6tvFoh4anBA5dmdkxqkUPLKXfK9Nj0j3gOtnpJdZXdkPIYV7DBYHWqwuWY8k0LPMBxZ46FvA0\
    L1ApmfTn4a7I0Y4VMHZaRibTtgqnhXAe39XxPTy7smRWRCqwP3KlKPrpXmaBPi7iBxq+L9D+Uuzo+CF+RPYvRhlLpVzeImtK2J4TlkT9Y4Eb1+mX\
    XvN4zLJC+Cme1/CzpYni4xJ3bLbQz/ELHvyM+m+gf1xgMwk7XirDafIr/EbDr1ngJd51/Ba/43BkmAI7I5dDvuop7MUfdPyxtF1UfiHY+LOOF/AX\
    Hi45zrAyl9DoktURDX8TuGNdhOUShRZrqEiqGv4hUL9sdjBre5zyK/b/RRyW94sb2MNBFuBvGe/w9eoez/auRyXUgKvi+wboXFevWG9EWN2/+R5W\
    t2//yVsnnx3qHqX+YaCVrdhGjTqu6hDwSaP6HOpr0ZDDTeexc7YwdyNoLIjtpGklWN90AU1NzXNoaWqZwy1NzTnsyeG1c2jP6wjswxsLOj3UCfK5\
    pyWH/fu2b5o4jdD2TZOnEZxtegq35HDwJKqagnPoO4ON/NJ3EhrND8z6dhL8W4HAfxAWNSq9IRwu2K3mr7Ir8i5vUrfCwtZfuaFY8MF5DO+nyfYF\
    vFmwfcdIAMEzaK8LLmBSsGds+qysxfQ83LznGwshncJW6u6Q57DzsScY3u4LOH5q8QWl+HaBU4sXzyB0ZB7vzOGhYhLVz+CRe8Lvv4APPtcUYDqz\
    jCbIK929eLSQSAe0RYIe1CCCPEYTWGQa/lKD7X8oW+S/cCUCOjb4S6Hh0fLNBJP3Gf79qJ++oG2V8ZPMt5zPqZrAw2IeH+ttCT/GwAj5p3M4lcMX\
    WsJfLq6/yrVCpbmlFl9fwDfKSI/f7tsdPj+PuYs43xqsC+bwTA7PVc7jJwv45QaFVGtZXv/3dWU5/OnskcBZBhHBBCYJd/7590KaWyAWuQxoKmam\
    FVPPfwL/A1BLAwQUAAAICAAAAEEAkbeMYUMCAADmAwAAKAAAAGRldi9ybXEvc3RvcmUvVHJhbnNhY3Rpb25DaGVja1N0b3AuY2xhc3OFU21P01AU\
    fq5DOmrndIKoKFZA3cZLUdHEzPhBQuDDUOMIiSR+uOuOW9nWC7e3hL+ivwITBaOJfvdHGU/XxQlBbXPSe8/rc55z+uPnl28AlvDIwhmBqQbtebq7\
    60VGafI2tAwj6ZtAhcst8ts1o3YsDAlc2JZ70uvIsOm9qG+TbywMC8wr3fTkjvRb5Gnlt8n8ztRSqu29jM06RZFs0hpfBayI9F7gk4BbPV54NZa6\
    QY01WUs9KgLDT4IwME8Fpov/cy5tCgwtqwbZyCDnYATnBTLF0uYIGLoDC1mBbALpuexy9dFiqTpoqGZ0EDYrWYwKjHOV00hgC+2THxt6Rm8Zw6Az\
    gTfF6mk8+KrbVaHXTd28vvvKvqmUqn/nbZD4FUVxx1RsXME1C1cFJv/NgoMJXOc2g2hdRoZ0j4EtG5NwLdw8NsKNlibZcHALUwI5P9aaQpMqT5KT\
    aitJmhkHt1HgKTbJJDxmcZcH+QdbstOHntKWwrJRwqyF8jEAKeUO5jDPg6bdWHYigbFi9eSaVUpbFjyB/MCworXSWdwTWDUtcs2gvusndV0KG9Gc\
    WydfxhHbW0Hk1rVqk3b5FCq3o8ImX5Lgbo8pGwt4kGzN0gkM/c1I1itXM9Jvr8udDVnvEBZ5sTIsZ1kKyX7xP5VhGYHNmnN8uowz/AJ2+QhOefYT\
    8h+QPAIXOSL1yfNXJJGFSwd94xgHpsbHnDBJMFP+iPwhxt9j4jNuHGK6cOcQxXfIfcXC68LiEe5/Fwe92Ic9EGIK+AVQSwMEFAAACAgAAABBAGgs\
    HCsqOgEABnkDABkAAABkZXYvcm1xL2FnZW50L2NsYXNzZXMuamFy3P0HXFRX+j+OP2cYuDPDVYcBVAQVOw5gjyZYIiIqSjGAGtTEIIxKRDAUS7Lp\
    vWyS3TWbYHqyCdmN2VUjA2g2ZYvZvtnee+/lsz3Z9f+8zzl3GneGwWS/v/9rd4Nzy7mnl6e+n40bUpxZRC7i/5XS31b+sO6xNCL8TeQnzYEDczv2\
    XTW3cXegrWtu+f72pj1rWloDc5paGzs7P/Of0y9zmkW0zyCHoHFxEhvkFOS9svFA49zWxrbdc2t2Xhlo6hLkqSytq99RXl1f2yAop1Im6O5qaZ3b\
    EdgdODR3Y2NXV6CjbakgNxfWJbMTJNYLcu7iXAVlqU/aWtrn4gE+2MOp03Y2Nu3t3i/ItayptaWtpWuFoJSC2Zv5u7L25oCLvILyCy4uufxdntkF\
    25uvmV80/8JrZxeHL7d3+qd7yEdZBmVyq+LUy6RsGivIaGrft19Wp7igMtzGuq6OlrbdS2fHbZWbBI03KZXSuMbLdDXHFdg1afZmD6VQnkk5NMpF\
    kwRlBqyuLdsTaNq7v72lrSud8mmqQVME+YZmYdI0ms517Qh0trce4LoWxK9rdNmo5kyT3ORxUQEP2c7A7pa2Nk7eiTd+k9LJIyi1CfWQ3byVE5Uf\
    agrs72ppb+s0aC5XV+bL2VbUhN54+Ov5Ji2ghTwsHYHGZu4N+8ZvW2XQBVHzR9XXTUvoIoMuFDQl9FnTnsaOzkAXp2hsa27saC5T950mlRDPjNRN\
    9Wt28AcTKod8oVMu9fBsXo6e5tGYXLBtVfyUGBUfrTR50azirt3X2MWd0CFoYWTXInFd4KruQFtTwGYyVKmPuNTVtMagcpvZppOYtJaK5Mxva0bq\
    CpPW0wZu0u6Odsz17IKK2UOH1ENVVGNQtaDR4XeV7W27TdpIl/DC2o+24AFysJkS6zHKdSYZ5ELPbDJpM23hCctNamztjPlIreuls7d6qIG2GcRT\
    ISN6S9jY3mzSdrpMTsX9rY1NPBVzbId92yr07w5qNOgKa/Blr5R2dDQe7kQ9dnIuPEKckgsaxUPetLeqcX99407sOJyxY9sqD+2mFoP2WHMwVAbW\
    DmdyJaafielX2tq66nBXgCdsa+SEkomr2+u61XILTV+ax/2SwnufkyZgDWPzRCfxvz4sFvmbLn+d/NSkUZx+NN9l8y/+5/aNGaCMF2ncCVL/y+GM\
    VJLZnLGDfyf6+ynXX+ibOEiTHdRHM/h6lr6ebX1WSEWcuFiWI2iOzOBjXKNU/j3iP0UzBmheJf/O5t+qkzTuDC1qKDxJi/tpWZAurtZPikJPSpzF\
    QSo7Sqkpx/zFziCtG6DKPqrN4cuyHlqY48Qz+SJI9T00NceZqhIV698jj9AolFs0QJc6jxXyz+VHKR01KOQnKce4XoKa+N88SjlHKyjVIGFQs/xv\
    Nf9H9CaVjeGe461hSMv8fIX+8/gHaNfxLSkvuY7Leye3d6/ON41EucF3tDHqYFv/nTkHx/Et/mwOtgP8b2V7+/7og01k2h5sVmL7g83Alj4++pM9\
    jXNLm+SOyPtzbXllTenqHRXV9eW1m0srd1TVcasqeA6X8Xveubo2N7Z2B3h2zfJiqaE0/mx6xO7R1N7W1N3RgZxXtbY37eW1ekl3oDuAs7KuZXdb\
    Y1d3B6+AkiQ+WRaxgGu729qwfJau4IyMg+0dewMdXPJM+2zKDwWaurvaeX/rONDSJMvu6mhs69zf3sGH+9TK6B7oCOxr7+JC59ZbafiDlP3tvPFn\
    Vg7ZJZbKHbVpT0sbN2Ny5ZDO5NXeFahSCTituSfQ2Nq1pzagyp5oX+E13egWTp6f6P0yP1ofOpIvLBi+ITb1D5EbOLonmby4JysqRB7RBbblV7a0\
    7Q00R42Oh0/1SdiDp+OkNX08Kfk0noWj2N0WOFi/Rx2dMwtm2zdJJVjT2MTjdJiPAz8VGVQoaFLCEeWdsZjm8MBwEWXcyYFmlc/G9nbeHSsLkilr\
    dnKTBm2bZ9IY8uJqgUkZ5MPVIpMyKYu7rK39oOw4PokupBKDLuLhtS++ZV9gE4+ZSUtpmaD06tLqmrrysprq1XWYQgm/4Z5ZQSsNujiazjjc2RXY\
    hwN+MROTbY1t7Ujv4XqUmbxR8Wnt6mqvamltbeFF4ixYPxuk6f72zq4wIRe9rGZvTqcK2mAQJ5w6/NI0qZKquPGNzc3xTlp+29HdJmhxwTBrxL46\
    MbRarTUxZLqKNiZUO7r3dwWaQ4kwNPWS8gUBt9mkC2hxqjqJZnkxQltN2obuN6sqKisrdP+j1ZeZdDntkB3UypNoUcH6YYZk9tD2GtRokbdRLUmn\
    K6jJpGqaLA/+iQm7QleXmIxqphbQAEy4prW31beAgsUwbvZx2/YhP+7ZubE9G9r9o2oY6tR02k8dBl3FSzaZBWBSJ63lzS4gHwdiCRmuUGegjYd/\
    SUHFUPIs3s5UC4qzs2tpBZrioENoymFBzfGbUrH+PLK3bT/PyNb2eOQkk3TX0vUGXWdPGV5N13AHMJPS1djRtaqjnY8ffHCTSTfjzegOVXCtSiAp\
    N+y/6+Tmz7Rwwdatszdjit5u0jgan0530t0G3SUoN8F+b9I99G6eAS2dq9tx2oCH8fGmfR967X7mUuL3GhcXbwq816T30RHOtrN7576Wrhi2ILwE\
    hzmpRjG939K5Z2NHoK6rfT8640GTHsBZ4mpt3LezuXH6fB9TP0dNepge4dIam7BQbU6tIbNWFrmru01SJXNBeXTvk5zItfSYSY/TE7yFdgRa2xub\
    1yoOI78g4YfYTKw6LUIFzm9K8fn4Ad6u4ybjA7etM+CmZ+k5g3oFzRom5fSa7i7m0HmUP0gfwqlQs6O2vG5jTXUdb9+zK5P8mrvlaTpm0gv0YeYr\
    2nfJQzDZb4ctZam1JTmti5R0OkVBg/q424ejPkzqpwHeJ5oasa9uLjifbWLYGvqYwD6NBXFGUG2CbWTbsDnZrhgcJh81aQ2t9TH9ftqgV20YfoM+\
    xudT4rYY9Ak+WoevhUFnLZ5QlsC0S/tBteFak3gxlsKnTbqFbg0/XMB7ic1RK5fIUuy2Bn0e3fQFQWvjd1PcDOw3VKvwC0DoJdPFm3G0fdmkr9BX\
    +YRvb7Pe4HtelcN/Hy5zIbL6hknfpM/yBtzeJivKUo223QE+lbyr2tu7Opnq318V6NrT3tzpoe/Q9wz6rkXfyKa0tB3grXxupcyREzbuUjSiSd+n\
    H/Ca3Bd+JOhzkRNYf6kyX8cyHebap3MXsnhvqc08j/Nh/eH9gfN7qYpM/O3soW/LeCnWtXQFlo5Jo2/HCNtit35r+jHpvNRLP/LQT+nnBv1sCBUT\
    Gqay1ha+N+kX9CPe8Jsb+Xkbl/MT/thLk7GSfmvSQzR5jEG/4Qf62Z9MepKe4md/DD/7m0mv06387K9enCi2FOZmL/0Tad8y6TP0WU77ppc+q74X\
    wqQv0htjDJ4HMs/wFd66TfoavhAumbtZ0dYW6CgDdx1gctnQu6MhxgiakdSIGyIjij61S8o9ohJrAQ0TBbwkJ0jRDLNMvLU6yCNFMybfj5L3o/me\
    +Q8psmHuQ/4y7yHfMaErf5maCKXP4dTEeebykzy+WsDlQBQ0k+U1E/1nKL+hn6b20TT/aZpBNECz+2iuv7CP5vuL+mihEty4QDjr78fKr1mocZKW\
    DNDyIK16QR8DvB/qNOO5XMiETBakTCscpHUO2mKJgKqpht9t1IKSS2T6e7jdEHzsQ8F1A7Rp1ZQs2tK4JBXfT+H7wElqGKTtTnqVrigxcoyzNCrH\
    GIRMrffc9/l9Fu1qXMWJ8W2Q9hTJV1PGph55+Nwr4azmchtbiQap3cHfPStlO1387yhy/Ju8TudbNJ3ld/ywmw7olhRxvQz+zeeMs523Wvnkjk3N\
    dhYVn6aDOjvVOgGaUH+ZrfvAzR8sLAzSu6wkN4SSTNRJMqwk+vdGKylv5jrpxdxD6PfZnOS2szQGP4N0h6AeGu9XVco7TfeiNu+BxO22E6HWOcmR\
    mcXXTIfpzLK0XMqF8oL0flmc14FlqFNM4HohxWik4F7rIQrSo1Y6Xpo63RHunHT+vdz5UXq6IeUkPTNAz9eVGOiuwBLXWFcWfaSF+y2LTrQceZiK\
    cowUznF+TmpO2ljXHYP0opPqeim7xOP35+YYp7n2XM5LOZ5X9P3L8v4ElzaGWd4VoTblkQPSOIOlccLJArlXDHrNoI9DNvfJDK7h66GOG6unuwct\
    yc0L0qesVvAGEZquKXq6+gtP0+d0mSoVbxk6VS6f9chpjJ5nuUUpC4L0JSvh10LZRY58HQ/n19VwOuhb/G8tT6gfcj4/pl/Sr+TVr+l39Ht59Qf6\
    M/2fvPoL/Z3+Ia/+Rf+m/8irc8IhUnDFLU4VafLKEB6RzhsbNgEHU5lPi1Erc8Ro4RU+yomWKC5wPj77Dt4K8DdUorie96lSXMWoyn5vJ1EMJY6n\
    KnPVlrOWLL6k0HgjQmQVoeyC9GmUVN/wlrufz5DGlrZ4vFmMMMA3rDDAw/N+rEHZNrSa5L+4yAOoX80uEB42h8vQWrhoArewCDmzvmsilF2pnftb\
    wUDNsqv0Njudh6UIs9EaSDVYWmNnZQukNDMKtsWtlfwMyZhWnGnHrkp9WDo/KpaPSvI9vN370ddjcFUEGRr3uqepNcA6IAggPDSX5hs0b/izXarF\
    0na1d2yEfHRKQVwCXX3A3ca0Yer+jvZDh9NDarHR0e3QOjAXs5ldPAviKm8MWs5KmZjmImfFZnt45yw1aKWtpGwVlXG9dwe6Am0HuM+ipJIs0uCx\
    WUbl6KI1NvRxcoLVmBxB6y6jdSZLmLiz0xsPNrZ0VbG2GJKDFNqgRWgurpIkPZjoL4icdvLhUpz5NVolpuRpQ5j+iB6Ix8LMhaKsnjaFqLIRUH4e\
    2kINBl0a1avqnUlbpYpVyjwM2i5o7BD2oTbQ2njYRZerCTmHJ85B1n66oDoz9A2W1E4syyYM/FZbZeHFxHzyLmLpTTprOLnJ+wMdXYelNCERsR2t\
    P458BEFaCzr2SkGXFtiNZuJ5HbsUbXtequzGxZa9qrultTnQ4YIMb35TY1tbe1e+7MKi/M72/K49LZ35XIH8gyy+zce7nQGQo/no8cNYy3vJj3+u\
    MqmDQFY27t8vBXHFSW1kuvSlyKLbZOLnoBQWq5eCsgps+38GHYYQbIySoRn0LnvduZSfzZQvOllq2NHSdXju2gBT142tdfo+Iu0NrO+O6rUulrCG\
    3g/VnN4cxRhHJEzf3c3zSInlbCTOSQznVqxWKZ27QzLVvNTWdsuJyjK6GVrux+l5eAL5Mov8xl28lPMb2/L59GnvKMnXEhLjDayYe026DyK61M7W\
    QGC/Ft7ihSV9G6UFapaeJLrfI9be+016EKvM3WKdcwb1xFf8eZiyexj72CNvQ0Fk0GNM3gxZy6qDZb9gRjwhGbewon/CkMMgJD6QorOIQ6+WeaL2\
    fRBdjcI/vSY9Rx+EJiNwqEvp/KFX8dCj9DzacgxS5nh5b11fGU+juVRJmT+Mdf4Rm33dZmJENzPehvoQnUCeJ9+GeiMkJRVU/k7sP5tdFORcA62B\
    JsuKZWCoiGjReXTBZgz2SyZ9lF7mQWzp1CLfLXyeteih2oouedWk1zCKUIy5WdfycZM+QZ/kmVtRXVdfWllZvpr3KHupcmNX+76Wprml8qc2sCvQ\
    Ic1SPEzcf9qgTwkqHMFnUh7A1eCTNXZd6V0RE4uFYV+gL3Lt2tt0g3jKF9jMJXmCySGzkSl9mb5q0FeSlCl9jb7+vy5T+pKXPCB7vm2yuI13rTSl\
    BxmTSt/iN/KloB+a9CKd4tQ/CD/7mckM4Wl+9lMvvouSyRj066QlMfTbEUhi5mtTGaFNZYTk/x3MRqXxvzCWEZLlzdBMdCrLUUzF4blZODOGE3m1\
    cCNDJvy6tm+5yz9Amb6cIOUOsIL3DM1o8M3qp9lVRUEqHKA51YW+RYO02MG8duEZWtZQXDRAK/ppdYkT1ixrc5wNQVq/5TTLT1hIUxukzb1U4rus\
    0LdDfjRAjQPUvKWomBnYPeEU46uLztDeBt++fmovDtL+IHUF6dAJbuA4uoo56Wv077X693qu9Y1c16mU8h+qNWiJQTMMmnuOplCKAQtDPACXfVMW\
    d4QST6CNzdxeJ/+y5ChvgG7rPfevar8s+M6ogrPo7gF6d++5724ZoPcE6YETsqfTuOOu0b/XQzXL/8/QFUnnFOu4uMsMfuTBQaz7F4Nxje5hFgTI\
    Hl5whh5qKOTxOFp9hh5t8Afp8bwzLJfop2eC9GxxP32oxFmc4/TnOE+zboS5/OOKefdg6umWTOB2pEjJR2GRr0/3bb+VjqejTlcMuQpkB1zKmR7K\
    5CF85SR9LEhnX6VtQfqckr+gCSzWG8dJ34AUiW++wX/fpO/S9+TV9+lHLArA1U/o5ywk/SVEFfzhr+g3LBaIYeFvnfz1j+zi2Yi/8UNY+Cpmk2K4\
    9wOSe/cNTRePcY/HlLu16adTceRjC7YlwZKPjkcPekdAD/qSUPLb8fWaxZN8fQp/w2xEpVWZjVzfLq51oHGfYuHXdXdy35Tkh9jjOVc2duQfhC1j\
    /rvy+RhoaerkiyvbW9r4Z6c8CIslhdOZv620du2mqvLq+jlz5lzmYQHQJIMmRrQ8ojCT5Wv5UrLBj1rb4muds2iqZv6dgUOQJjgLKvB8JhUYNMtW\
    VDCb/CMWFaSzeHOOQcU2zPdc8P0Ga4NVflkFFRVDPncREw+pspdgbbnY3vDVZA7/wiRsMEtomQGO34ajXA7z1iSJ45W0yqBS3nuHMBEmlRFTGx4m\
    AfQTVCaGmMNjyWCvgQnrOovBjuKMdVlxyMASWo/FsiG+VQ0qWQW1Ww2LNRubm+v2dHc1tx9sW8cHUEz/WEXxN5dQnTR5yY5ezXUtzYGmRmlwWw9x\
    wVAa0EOb6VIDdrAxYpKu9vbWzrn1+BefN2DaxCMpIjKsGGr1YRGT89B8y3TGaOksbW05ELCIwZXUaNJOOan3sGDClnQKEPORu5IknfZQy/866dTs\
    pTSPMu/ZRjX8oNWLbTiGEupInhLqOg9KiKR4PEwLRVI+Lovy8fCp6CBTKotYiMt0UIZM3KbP01r/y0dpzElNAaUO0BQmh2Y4/S8PUmEKVfpTFvjm\
    B2lhD7G656KqAbr4DJU0FJ2mcqJ+qghSJR+wG3tpFCfkq038vTpht8oDMyXjLbrAoCI3n9HcUbqiF2ktRiZnx8f09h4yUnoJNsFXhD/OIkc1CwjP\
    4YHB09chpYUOaZwLrduVXP293Ix22q/P5quokzVEMWfzqZTKz/6S5er4mzTkbK7ZtYtFVHWH25piLHYflyf0+Hip4/qi1FdUlddsqk9sjOuqrdlU\
    vZrT8H037+eZtTWV5TvK1pWXbQiZ82JsmJfKrGuoqy+v2rGWP9m4Y2Nt+ZoKlu757ETenLFZVrF6R23VJTv4qx3nY0grba4mJrTQibYNnp8o7bKh\
    1YRRbDr8cFgsyFvUvgjSZlUyEpDhbIc2v81MbKscRXJNNJnGm6QoMRfIBoKp2FSQNKO1ia02Pp1pGZ/KoyqRwYdHOcEUwjcjbZ+UOwsqKkjGwCMk\
    9RM0R5MHzqb2/bznroj7fVJCV5jOLzKgQbCT40mTTXVoVwU6QaXFEUe6QGRcBElcu1w9+V04mvKb2wOdUmC6q6Urn6mudimsa2pv72hu4bnV3jGr\
    M39PoHG/Lf1hETCS/kiCgAl517R0lu/bD1E0Tj4XqI4pTXrgdfU68xs7UI/9LYFmlh1KknxNIrkwkyKzbPOQjetubT2sc4M0uBw0yHjQIPEozPIQ\
    BWIvKo47XmFRcTldYrI6c3GEqDidFQosKNwUZcI4ZO6bLMG8NML6z96SQzrk2PMP26MIhIrW1sDuxtbSjt2ceVtXRLrLo2TJNd1dNbuqeJl2HC6H\
    dHaoLLnRTlkhp7Jbmew2g6dJbW1vamyVZMqw5l17uKaJ06jlHqArMWB7NaWfTvuo3YAuIAl7uv2w3v3v2tN5cOJJ4mE4U0etPHBe2dku96LYvPF8\
    7nr+hxcsr4/MPY1KdqlJ74q2Xe0e5uuvldqEcXG+Nek6ut4S5tlP2/il3si7idr6SpubO1DYzVok6uxiSXOM7jf+voUpIVUDd8L5I7Bvp3Q+8Q7l\
    se6mdxt0jw2PdS/dx2uHKb0ObETgqiNZrAr9nHN4D73PoPdatuRRb006Qg9w1dtk1W0FmwY9OKQreV5XySq7qBBdIC1yV0mz4vqO7oCb3k+PmvQY\
    prtzT3tnF3Y3S7R/HlpyFvSLEuTxrEm99ByPgNSddG5pgSG07R61FXX4kEnPow4Gc0msb+lEV7xg0oflJrunsbNatjq9uWWXFvPyCCwd+XEUUs9G\
    CTAENZ5/VsuSUUGu4LE5ZbGq8st1jZ17qnAavUgTwYX2Y68cEDSvIFaRbEdcrGqJMIwWsIA9Qy+FHFYXJWbu7HJRvgUvoxKvCLo4thIjrtNr9HFp\
    FhtPUaWVA2EvGq0/656H9nzapI/QcQNy/MwYAQgWVDp9nr5owJZ1VFS9TBa9fYmn9t7A4TpsGNF6/jrpRfsZ+gr236+G/Tvly7L2Vq06kYfm1+mb\
    Bn2DJ6xdCuahvwXzSaNzT/euXeCK7ZhxaWwaM+BcBRiiTjRgXhrxrr4jEJDvvk8TXfRjXkMrsYZ+atLP6OdhSxM75+gKO1MTdNAvsXf+avilG1KK\
    XEO/Mem32G5Tpfctnvwe294f7CwmUMSfTPozOtzFg9qBLk+nv2AL/GvUwPBzg/4eNZKcwfRyfOOif7LepTGfl1pbMxNye5mG42M7wLQbq1YXzsvv\
    dNGbXCEpmMPh+W+T/kPneKYflBvKmsQGAKHmDnMwuoSA2ElPX7nwXSKFR/gquDtVNKfT30SqKdKwAcOKZEPgsCFc8Q0ehAfuIvuuUuxdGRPPLmHi\
    2OEd1yV4mzNZp7+vpUu9R+5eU2QgdxiESMYu9Zz+Hw+DyDbFWDGOy27rxlaunbo8IkfkGmKCjRP1kyIPs3J95EDjDc53MckUk7Gvelhs09Z5kPfT\
    ZpeYwpMuH2+nmWI6SD2WXUp+Cj7T6/FilikK8Jm7pbOumwm6zk43P/WbolDKi5uYvOHxF8WmmAMqGt5hMLedZ4r5gsWH6U28OXUFtNPGrOQsNza7\
    xCKuSn4Bcge5KxYzMSuWQFlXEZ9kdYmLuDmzMR1XusQyPi7BC8Czu6WJJ1sAs6IzH7VdYYqLxUp4M7VcreRXFS6BvinK7+xmmXBjZ74hmKrPtFll\
    8tgY4Ua7bFiqLUzBrFB8nFjLlJ9grmBTwfm4Qg1H8WEQ15tig6jkXtjZ3nxYOqi7RDUPmeI+JM2MabjRFJeIWjj/tHeUs4JbERbQglt4BCM6cVyC\
    5ZhuKVyvboT/4tfFZlNsEcwxmJ2cQ2ugq72NtwpBF9jsYYml3sqo6xqx1RTbpJXCQdY2gPwWLLQcLy4HDVZhr9kIiTgFLbc/B5MaPYzdNXQJ75Oi\
    yRTNArNrf3dXjNHScI2JfBRlNVA5zBE9opq6BMtXHddci8ruNUUrKmvyTlTTsTqwq7G7FSeuaDNFOw6UNMyhAwEfi7OuMkWH6JT0NHQH64bUKW6R\
    dpODFfHNvD674Kj2F9FtigMC1kmquIpdsDdM/NnsrTiVcHSKq01xjXhXlFVhbnz8i61RVhLLk26GHTVrJ+0WN4qbDXFTctJucYu49X9c2i1uiDkB\
    4i+DzV5xOzbBu0yxQ1zBnzITNqdgRLPbK+7Rmdxvil1iN2dyH57RCjx7wBTXiuv42REv+JVogbs4mrwTyCPJC9x5P5LkTwitwxhigjCBhYDhew/f\
    p0fcw29/FI0O3Y+JcRFhylU+HytdREZL9To0yTnSdQRv4CZCrOx3yPKzWcCf5/dN7mNhfSFcRIr6aIblxzGLCjhDJB+QgBZEW/2F0p7hdXKeYO15\
    PxVX95JP2S/M50tji29JdbH/FE0J0kVHqQC4G8VBuriHXL6yXso8Q+UNvrUs7eeHlUHaOEh1DvIX90HUn8JV9XElG/TvNvmbT5dxHXZIXbfxFqWz\
    /L7CoAXrDbrsLRgslGw1qP4c94NTwnZcYcAlX4r46/kXCnwAkqhWnNDAKLdKn5VTtPMMBRoyUu7up5aMWd5BanVSkDqqinyHgnS17wb8MzlIN1UX\
    Sk+MuwSVpPbSxTmpgzDxe5XeX+Is8j3EqYLUc5RmFaNxOc5T9MgAPc5N9D2t2hikZ3rIjRcfPI5vjwk6eu6j4rhUT+xQnhjnWACZZjXgGjTAYD6Y\
    lnL1mR/irjmh7U0a9CielA1aqodl7hl6saGf+qr9aFXxaW4Gq1QG9dMSp7+oGAYRH5VPc5zHtbMCi3jJEZE1Z5mSwRnydHKkDNCrWXS2cZUc5k+V\
    pJ6hzzSg+p8TnMmXS9Jy0gboa2foO1zC90qMM/R9vvhhiStlsTsnTXVWeq84mJOuO6ukxJPj8f0oNUg/KTFzUnM8g/QLB54P0K+D9LtB+qOgQfo/\
    /mx0r1icM1p/9reSUdnuW9xMI39q/1HKKpLzT84teLZMOc61nHLkMUrz/eM4BtM7hsfS968cE34bb2Uyr2c61ZUjZ9SgYE2LvHFninR5MQpPx6Cg\
    a7KELyiyBsR4flEyxpohOWOsmVHizfEGxcSj5D9DDQ0Ya7xXQ50p8nms8X6qGvN+MeMV3M48SlfmeE+J2d4JT5DhZM1UyuKM7IwemomK+cbIuTEh\
    x8DdoCiCZZDpL8Jdv5ib45IzymOVsVCWwZkFxQWZ4kK9gvDVFtaaocswtf5zFn0ur27NcQ2KEjgQuXyTe2E7U96QKZZyZnixnDsDGZUiW5fse2us\
    VNbhGfoWmedoDRafXmK82D5vwJX9L/yfUJP1HC2m0XFSyFX5HkOUWUkLhk9q0N9kYs+/6T6DWHbbmb1SvEWzxTkqTr4g97C1Hk/ueCmoTe4lkLEM\
    XYOiXK7BGdptK8dfKGcgT9CWfrHmlOARqyoaEDXaNQjMUOxqo9m8H8GoamKmqOO0mwZEQ7XKhyd8cb/YzjltsXyLmBcYksEmLh0ZLJUTtsiarNXF\
    cu7NDE3VyHlaHDVNi8PD7CLu34u4o70enLl61xyv3atM3gmConFQ7FRdQZyKD1Wdqo3TYG/d4i/KFHsGxZUpenFj9xkU+3iS8p7/u5JUvYfwFuA8\
    LVjfOii6+B0/FYd4zlJOke9HQXG4h7yFRTmp3B+yvC0nQpVMJfEmbeay+fDWZS/TQzCDS1K7il7NXGG6Wl0eOarX37GInBzToAcW1yu7LXEb/90h\
    7hbvllf3iveI98qr94n3iwfFQ8oFS/SIh8WjfKD+jUnjx9Lc0Tpi432zS47x9MDfuCE64o3tzTHK4eVSOTzUlyeeVtgJrXAIegny9LnMk+1r7Jq7\
    mglhQJWskbddUr06qqymek3F2h11m9bEU/bG6pVdlM5EyhymnndB5twIE5q0PRrPIg6+odFh4V/Ao0vZ1I4OmWIBpkxCJrbvZop9V8uh+DiILOkY\
    tW5dyb59JZ2dc+rq6pjxz6FcA/ZbU4dvsEl5MMtyt+/SkIb2fiKzk+k7KF0nx4IhxtO0pdA0kydQlotmcNs21qzeUV1aVe5h+mm2AZ8sG6M1PzCP\
    Qn5JSesjWBdiMg3ocgHFcMzcrn37MW2K1fgYNN9Gt+mhhbCbWDQEcQ6DxxLNxbTE0rMstanGthHAMl4EVLnRLqhYM2Td9nV3dhXryYEEy4GrNFqi\
    GpmR08MFc67MUHM6WcbXtId5vw6gIJWhb6fg83KTvJSBK5aM+MilrAzc3M+sC91ALMdIaQejbW8GKFEH42lfPbQRxrCXWL0kZ0cltID10q6sDqZX\
    Smg9riByBoXSLMVc3WwpPtXE4i4piEjLI8/6vEYW++qLUilNYwWQrdJ8nsIu2n4e+hjALJbhnx0m67Aaz1sF7IJzlnv7/mvKmGtpvdYFMCNIC+fR\
    bm2c5dGwiaXQTZ63WxaqutekVtqXjFdSO11l8GkYxwCzA56WYQPMNGxlLbuB5hkpfNC+ZC2BzqUxNq0H7XXSUpnpndvR3TZXWYfKPTKsybTHc5Ra\
    TJa31rJ+RhnSxUFU3SrVlqNk/h3tTXsDXfuugkYkpLlUGp4i+6/jNSxW/X2HLRhrkr4899grZTys/pzmgqJz1NxAV1Oo9i56D/e+P9RN79OKTF9b\
    4ODqlo6AlHCoQZM+OjbtGn7vicmIBUgPUo9BD1mYbPESmkxqPJycavZRelw6RtmqZp9giXtC1Ww63U5Pm/QBegb+aoEuzItqeaqGCoxuMz7YixX2\
    nEYISmsNtO3GIEFGjRcW7I+7s3tnp14pY8PWu9Fr5TidNOhEXKsH6ZIBSyEt0S1LLNiOmFw2E0WJhbkFQRowqN9GHz5IpxPDx6G7LZ+jsPoXNjYY\
    WelqlAV039Z26Kk+Tp+U+Dp2uDkmnaXXeU7C+rZ7/37olgMRmL7RibXh1KcBftaFTvssDp3P2R+J9v0xVBF4HnhVUViZBYmty+KsU608ANrOnXRX\
    On2Vvm7Q14Yz1/kGfXNYcx0XdJ9Tteeqapk0tVLbYb7aZzthnFRF38W5872RO6cK+oFJ62iKASyZLLuO9tAPaZpBP+WhjF49NXzA1WgYgGvo58Cj\
    +SVPQd5tKtpY/m7tNGvs0X0r42VmVRenQTifpajGr036DRyPnOiK8NSKSYnh+D29akCdmmmTIMYj/xr6s0n/h2NjdHOANSEsAC8/xBOqE7TQX01m\
    O3gnSetqVxu3LeAcKM9/mfQmvcWEmGVTzwSIhQwZoXZP+aUHdn5MZ0ATmh2tOLSMO6ARTctvhKW3S6QyW+wSBp5I12SFrCNBKrSyRdDsZHfzzTYY\
    ekNcDbnhYowpvNgT0gKyL4bi0K0QmabIkklUt7lYc0qj9WxVj/JdYjzTLx43q07zDJGbFFC3mCgmJQnUPU/km6xPnaq0uRK9mUXDBQkQuwEILcR0\
    U8wQM5ODoHaJAmisVbNkd3Or/MzFqnU3zSWKeULO4VkPLdhcDMy8eMfrtlXDT/voLwwodGPWHbTc6hs362wXG+IC3uqik4Q6NZTUZFUud2d6aX1N\
    VUXZjqqazeUwLB7uM6naKzHFUuh2nVAPsSAkwWRLvMgj8rVt7RApPdkAN5kaY3uUlLYDuEn9Mqcif33y/Wj+NyyfD2Nujx2g8S/SJEvizoyOTrJG\
    O5+VsIB+qt83fYBm9lGR3zcn5aM0b4AW9NGFfl9J6GYZSyVXNPhW9tOqPloNUf4aK891oTyXQuQBcfFJqjhDVQ0nadIA1QRhas/C28tYhLQmSJcX\
    +nb6moO0iy+DdGWQ2qyM+Gjkz7u1/OmAzLKB+wNZLvUd0nWBFf/VPWQU9tIM3w1OftiQgsI49yJVjs+jsq7j1AN0k5I/3SZt8R1vUbZBtzfyH9/z\
    +RVboMjWOFInztDdnNm7K0WVqPbdqwv33T9A74U6YpDezydoWi8thzT6EUg1b1eyp6cg5nyWXxqFOUZKjhGkXlSol5v8PAuc6KYB+sgg9UEmxV+e\
    gbD+lRznWVqATF8R1EsFVbj36PuiV6pZHeIqrmIZbFHxM+QqYjnXx4peOUPHZZv9QfoUywQ/c5ybkscczjWyoXfx/61mryIXBKKGlEIGDRhQ8X8P\
    cs8+SnQRBJSpsa/47uP/IrOUf9zuf8rZ9Hn6AgHLiKQjIsZmtfbLmFbIdfjSIH3FwZUfX+XHaPi+xQPB0rHvyCH+/gkFYs6T+ICuFA9rlUEHLB/Q\
    2HF/ULqLEFWfoR/yMPxYDoOfR+EnA/SzEmchFEK/QjfNwdXvemmm7DSXvIvXZYXHpeYqj8Wi6KPF/H+rj2ZR2jl+zB1xu0E/tDri97ojPJEd8Uf4\
    e8RUt0D7s+TxiFw4QH/awr/L9O/qIP0Fl9Y0ByyTWi/PS0cXouWA37oQ3TZA/8yif+8boHPcfbms1mHFQi+lZQpu1uV58j4tdM9d2y9cJ0Jt2E7O\
    c5AzAtFKyB/Zmqpz0MWph87QQ4PmneM+SDoxF2KGFvpYjXblQcWXFepaoCKj6GWdJhIhbHVQjD6mU2SEdqkLZQfy/FEpfEcpV86dTJGtdovVEfPH\
    amQKiaks0mRyQOfSpP2GVxXiW70FZIpxqoNOipygmDwgpvXStGqd+yxOUMhZZ7Kmgy4vjpmkk7iVEZOUt4oDk5kg4QN0yKiXaTivJci3X2AZcKZF\
    qmS9Y1QVFcpZK+ZsKfI7PyrmN6ScFAvrBsRF1oSIFvD23T8nt4R1qvibPFTAGwblifHTPSkFvfFRjM7fDSh9gM/RCOh+Db7lriqt42c7KlbHcfIZ\
    zfnNe4ch8tNZnNnS0d4GK30WUA6xvY3kby44L3PaCHHsO4XXJGjfO5FTkg2I8gDKg6/PRCUF1yJnDTw/JeT7M037/kRCScWIrGYN60HtYr0Z5R5U\
    BHU+SyfzG/OVibxm3zysJy824DVkh4M9B/LmRDDaESg4lrjZxstXyppjsHGk2FgCgbmZ37eap+L2RIuvXLAuNCFar6vdvKN09era9JAvcKw9sPQD\
    VlLtJO1gpXPOEOm59MoRS7W/jZQxjxz+TVC1STW0EewaC6gD2kaP11vBsBaq6VQLS4a6pPxENtHm/76fyKW01YAn8fB+IlJ2nZSfCHDC1DxkVUwj\
    s7pX0E7prBPfP6QMoumReYYgWwtPLJU5p32IfVJg4zPfQnsNIIQNkV8pAXUSQkNLRG0rNJT4XYmEhi7qDnUIXFhkhxw06ZBcJpI/7gwgwlY7XW0y\
    Rbk0LCwz6Np4RqsalEUCcMX3QruJ95b5C5bMmcf/n1/ioevpFmxSc110Gy+z2vKqmvqK6rU7NtbU1uPlHVLM9DZ8zK6ne0x6N92bjOD/fnqvAany\
    ME5ZwNrixeYCXCFOWMzZB0x6P/opwvYZjx8yqUd3qrZtxkb4sEmP0KNxpSsL6XEt+U0SsWChEgFPjIbzejZJz7H7IQoeB4gl6Tnmouctw3gXvQBP\
    3cpN8qRXSsf76SMmCzBPvNOm8iFmOC0pkzUzdD8qDppx2FQNh8c4iSicrfGMJ0he2CEJxywVdaqPJsE4LR/WYlMtWn26BNidoam+mfK7edolfEIv\
    +ZhIzfcVBMmfJYk9JgAv7Dn3O0WtLlPAuSlg1/n8kWhAxEyUU5J6N/CnU33LB+li2BOU+9YGqaKhxPnyipTlvbQjx5m3AEGsJgGKpiojfWCQLnES\
    GMwgbfFdFqQdQWoehG9gicGULYCM24RENk7LSfN18XvfKJnoQA+lOo/h/WFwmt+6xSHyJj557iltprBMWjcw2zBR8oBM9rOuCUYrc8glqf9y+cTg\
    mWzwZkCTwTNEpuT/Xccfq7Yd0Axh3Rm6vsF3Yz/dLBt5q9XIIN0epLvD7QrSfVbTqtCTTDkf4b8Hg3RU9WfvuYEtA/RYkJ5StPkG/v9MXW03D8Pf\
    ab1BoMv58NN1mKmZigln6P4Gb0s/c98fkrU4JmsRpA8ftyO7v7Os44FXxhPhL3cI2a0RMmJsK7okyW0PphGP3PaWb6wpWxeOhBWP6Ob+pYyaNWvq\
    yusjEksU4vgQO2NkyCTLi9vOdyiGrsuK5x47dgTwOuOHJQ6j6fJZsfWK48gOusaCxB3V3NIJEq25vrFzb2eMwXYkUGbIIcuAv7sdhi1LT3kLmazi\
    S82Ib3RhGVcMh1yrLC2SR65F2cWa4k1KLTo/ESrjPFqIdix6G6iMLjjlpMGqpGKjJxRyysamREaZGqlNSTjOlNK2tLF4uoL/KVXumNrd3S3l2Upv\
    6U8QqTP6Y5n5apNpZyatR3MW69o7rXdxzngD9PZQCMqysDe/jFVlgylZAZTjipDP+xBMybXwZU8HvM6WEfh8xszaYTAnCaGoJBF+XrHQLMp62Fho\
    krAey0XUIRRad2t0OLTNloPLecVDC2UZGxhNUumji4sBCVGs4QnSQ4T6EFK5iZqTwnbelQAbBZvmHpPJ8SuTQEwW1GrSPpyzIT3mAjvYy+HCDQVo\
    PybKVe8IjAhwSDthttQldevDgnCG2x4/Ls0Bkw7SISavJPwtlNrLC+JKJ+IDPYceWjF+PG6mGK6TDMRwAe2uBw9hJB3MLp1uolskkG/xiOacyZJn\
    5joyO/X70q41LYcCzbWNUDJeZou9tT7JKG5xq6AjXblgK5MmwxrzLL8Ls/zuWO9WN/Mt9xlgXeJaV9wPdiUdq6ADbsRx8AOuCBnHROOK2Pn1h4JY\
    46Dq0XYswxs5ucDPeDu5bwPQbdW2t3etbmGpz+P0pIHQWra6dpOekpELd4extyMgfaOMDK3wV/ZGhtKQ5e0bGXqYhzuGxflC/MjUiJT2Eay444J2\
    DYl4ZHXe0hGEQoo4fOJF2LuJTsKShufqWGuuAvhAztbV8AxGTLQ+1CoYITSIXdrzAN3rpcG3AS8cC9tWkRwxF33MLbPHMfiovVv7SzQGM1ja5nws\
    OenIJ+isARQAW+nI6wCrSiwd+QyTZtvylxddBhTpz5nQfZ2PXO4N+rIBN3YbrEUZqGqEWIsu4PyGkJhdsKgxcFhKMeK3ZfxYCDc7XQAIcBUXd4FW\
    Xo4mfN+kH9APk8LMwF70Y5N+gtMVhlTozJ+Z9HO5eYRkQL+MJwNKl3HR5TLgrajunV8fm7FGf2vS71AhFYUdodr+gIn9Rxsg6mTWF1aGNIr5y7Dh\
    TA36Gx9HQ5CD5NqJ4In+kUgC9i8+/7SBhay/NHKSJ0E+NhoYWvydpuMfC5TgvLH4/y6EKRwgj0PCLw/9VTh5j4OhjT+x6CbSfM3NCm/DFC7hhqk9\
    TzQ5lMy9rvdRmkjn7gcQwQXDdP962/73kSFGI4cxYR/Z6BTxyax4oeMWSMSTEdFDm2Hynck0nsiShtXDUU5xKbzJYqwpxsEW6PwDSsJuJ9ekXwGj\
    OiIcnnW5BML94fp6s2UyBIYFxuXMpUgYBtZm0qj2tjqc1s16IFML1q+PrMGFMdMj4VhsThezRaEBQyGbaLVYm6ZHFLPMSMyxt6ZEpwHQARy5DAUh\
    FiaM4iCtgBIic9k4S18oSgwAOCTlLC1NgP63naWXjCRSn1jBMhFRaopVYkVEGD6x0itWxA2lJ8rHpIq5XpqBCcAzeoMpvCKDv1rPD/SzjabIoV/z\
    s5rws02myCOTn9Vbz9YqxAXeYzLb20LHCIz6MIe5lIbw11dIozr+ekf4WcAUM8UsftaMZ6IciA1XYs/ZmxjvkHNukYli/Lf3J++/3THiIH7Kjzqx\
    ENzD/4aD+kUCqo62Iu7BRCxFSsRhZ5LJ0u9xLPtWmfNHApHpALf6f/4Byq08Q5MbfFP6aVrVAM2sZjlsUYnzDM1rKC7qpwUlqb4LBnS0vrKStDO0\
    tiHHmZNWeIal1v20AS6eqf20scRIPU118OfeUuLy+y4bpB3wOV0Cj8PiooYg7d5ymvbCTbi9xF1UlOM+zcoqTt1dkp7jykn3ZNHhk3TNIN1o0JZC\
    3+2DdKeDGZAKODffMwj8sqO07Ay9v4Fr95DvkSA9lvJRenqAnumn5zm/HHdOKkK+fVhl6eEsPW6PzPCEAR9AvDwF1PZ+JaI/LS1/HOfoAfhoXmHQ\
    XQYias8yADY0z6CnDVprMPFNb7J82QVRpNQekHTZHCWB+Z3SVO+mM/QS98PLlX5ps1XdS3uKB+njEMk/XVXk+3SQPjtAXyxxGjLGne9rdQ1O3zfq\
    GlJ936prSPPdXtdQ4np5sZGyOK2XCnJc2Wnc39y9qbL7inzfCdL3HiezEA9+5KAtt6SJ7LRs48lz3+BCfgq5/gOFx0MNWkWp53jQnapBPF8+AYH+\
    heEWcqs+IYMUsgj/F0RTuP1p0cl5cvHBo6dWQAcfWM3ajd/00NxCaxx/j578Uy9NrD5Df204Q39v8P2zn94sDtJbzIUU94uUV/ynRNqqwqIpp4VH\
    JlZi/LHch5m6tixDbzAoM4eLZKGDLjJLh79zFfpPC35wXLuD8t6hU+RpCySvv1DVRvA0D4psy3E0J1T9TO1eavgLiwbEBCtBXmjpjNLiCWG94r1D\
    v8rWjp9u/4CYPDkoplpJeCvRSZZpoINM/yAsZ3vJrIIbK/8394SsYRq5xQL9uyjc6ApDFLtYf7BYGm65xXJKEReLMrFaXq0Ra8U6eVUhYPqGq2qJ\
    kYOrOrFZbJFXl4rt4jJ5dbloFDvlVRO8ZuXVHtEq9ok2hTks2sVVojMWc/g77/52j5fHBH9DMYfD4scYa6PRdpjD4dRxvUvfXmj3xCYisYHU46hX\
    Y027lRYlTYSQqlOdQhnjOoU0xsWvW/8Cohq/ppo10X15IvWDjqN8jb9pdn2p6lUmRSkxHXqb7NCJCT+J16tmZc2W8rr6HWvKq8vK4+iTUphjS5MJ\
    WIk0ZtVKZrX3tbRVtIGerVXwVXwKuZVJQMX+BXF8eT0so9nX0tkplTohNdT0gqQiLIf0VJmwQsqycInTPTiWpB5peJOPCZTLJOr+UKC2pLUQE7Gx\
    T4oC9YeqajecU/Lh0eeS2HQVbV1x5leFtpVKpzTph2v11cYFeDELbrOjpBWUV73YGOqpsOmTDTCw1AOF/S+z7dDHpPPrfJNG0ygdjP1CO9qfKTs7\
    r6nIKcQdcQECsCweorfUGZh8UFwUaa6gBIVu/mypyZvdcombZAXXnpKEOY+gi6XRmTSjiuCcqyXinPKIjhucTepZDq4BmJI9wxMltIL72hrEellr\
    t5QikyJ64nqVeT33Tlukz4pcHa6WTllqc0LqkPvFcuuNK6GVnr0J0V2t2ApDVBwNwC+OAJBDadN4c9ql+mNaQcWwVhUGwigMizHcmJSliAGLqPhi\
    Da6Rb8iewuKnnfDlHUN74qtadwK6eC+CGoYEHQlR+PBFmwk4/WSMei6nDpTfmQCZLa17f7OU+a+1PZmGNQEbivsIL1/hQUUPo2lXj9xuqZDeZdK1\
    CHw4LGx4Id2AjeTGEcDpsqrEE9rAlrvgAezzxG5cy0PsSOqw7IhXwkiRdFgZJX9Hy980CSLllaGsYPKtyLYiZlN8/kJfdpDGDlBeH03lm+l800cz\
    +apAPR4gfx/Ns7iZBbRQ51Im45wzweI/K4MnLeqhjDMk4A5R0k8revmcPL5FHFd2IJRLK/lqlYoElcO6aMF/KznDMlqtM0TjZKzqjJRfcn7lWbTh\
    qjuu0BbrVMUaX5VukaZLJ8OipPAU1QwCqPwDTIWq+22Pw9pG29asUtbqE7mk7RJkKkOap6RZ5imXN3hzztDOBl9zP+2aEKSWIO3rp6u0eQp1Ubf+\
    pkOjMF0aSp3LqX0HgnSIae1D/FmJs4hrMDNI1xyl2UiV4xyg6zmh7yZOwMzSId8t/A+nmWd9oMrPceoSVXUlQEulwRMqhrT5/ce+/MG5eUT4mxqf\
    tJGR/WKsZJ6TlE3CqI+SsEm8YUeboCcgcjJryzdWVpSV7hhqsZ6xrry0sn7djrDFO7/IZDVcJqsZ62trKivLa3esrS0tK5dFpFfU1VSW1pevlncm\
    y77LLZxeLn+rFBXDEHbc0ONhI79YGt6oxw9NIQ8X2AUebOlqg+uw3dEQbTdTNETTMiTXLSozacbuZlq7pR22Otz7Ngen9RaGm9yLXd1AMhyabl1j\
    nXy5VAozcaqzRri0C4JfBc7ABLZ64DrYKGEIDgPfPtDYad/wSrwBJRkG4UAYj6H1C71GW5oDTJ2pbrBpy2rrbaT1/vlG9oygUwtNlg4U2WvLVFYJ\
    czJojh2ZhcnhoWKah9znJ0PWSNP9hdJgXwbIGms/nRBBax6SXigt+g0qiQeocBEtQ+HLw44BTKNlIwQa02gT4s8VRGBahuSrTRhRpv5Q71V4tE6a\
    auFqPYKUyatKSfmNIBgmPtoo45bhqtakGTQTJKRl9pLW3lbf0rRXG/cjzaWaTLJMqcbHGyo378KXG3RZAlJtB+zeIpXp6dRITQbttKHNmkHvRGvT\
    UR0LtsRotHaKCfGnSDpTBvtkMOe4nLRJbRimaJZVWn5PiL8MgGDSgQHutIkyM0TTG2cwEm0ZmNvdvF0kWLXobmlRfliy/a3MtOTERXRw0TXc8S2d\
    +SzN3b9fKqm66Fq0gMmfqpG3QGdrT20KUEs3oledrC7dH8tyYGneog1DnAAOh7f07DjsFlppWairoB62jDNEsJYVurJSmFxgq0QCkkRri6T/iul+\
    k94DmaeWmiy0A2lPmAlWyBF6vwFVaTx270FgmYyQpTtKjxiwChmeXX8UqyTCJB5LRNq2T7IUUk/RB1giOcRzLeLkMekZmLJLvnfRCPje0MmFQp8z\
    mQ7Mc3NxMiCEV3J4yhkIr1/A4v/wUAc1qVKztoMtCFPIuVmQJ/nDpdXgJwhkD+ZiYpytSU5mGXcwaLJkfIB3j/adnYEOOJ9fGN+WMFFmmOftiN5w\
    IzyMJxUk6B0wEMfpo0j6cihKZBfMLW6kAPrmYxCQeLFuPmHSJ7FuouRqePG6SZ/CC6YHmKOWRzwef8akz+Lx6K7G1r317RZPiEw/D2fSqdhfv4jg\
    Cssl5kqgsQPV/jLMI7jtY1gIIfcTnlM1EqxrEX0N1fq6/ekealI8qmMr9q1v2h0AoSrLAMPfxZi1SNJN4uFrA7bMO3SU4R+hdjx/FKsbQrrAdv4z\
    dNHPw64cxxEuQSlxEZ9RhYyMwMcw3sCc/L1Jf8AWMkZZcKxr1EasHvoTzp8/20iO3PQX4Ff+1W4XDk8EE97GiMkiazrUY9JN/6K3DERCiBfdxaR/\
    o2aexuYDsNnqDDSn0zkocmmIU5xwAMgj3TLJ3BA4HI9l5cqrsAd3hYKIeWi7cJnCjQgHaTzw8sSIZ6JyTpimGIV4B1HSkadUtAPeW0a3REkheM0q\
    +I67JNxRowRke0pq6TGUo5m256Xbpql73tRFjikmgBqwBDc8UwXrEf8iJnIJAOzwDxfyLFLC0xgC7mBSW2Gy5EYdAOrpXI3o4ovA7NAI6HYR0mwC\
    ysfFPWfdhN9gHb2W3wwt1BSFAiHddrW0SgfJi4aDRI9bew/r+OcZYq6NrFpHbBjW1NYhFpms4F8cYWo7N6HF/1BjCrT4QpO1/UwEGzqsQBIWGB76\
    Bs3jf8Ry3mig2LbzosAEWWmKUkkuAsIS5qQ8SXyscylDxVfbmMwmM2Dh2vOUuZB1eGItslsXl14IfcB7qgy2gMmf1soDVNqFSV9limo8GtOkpvea\
    RlaaN+PdIhl0Ae+yw5yYFl8hhcFaJpqWgMDTaeXaYnX9ZmTlbtrDw4jPXQi2sH5GZ34IzqkRQS/ysfjgIRwmskvyGzv34lFLV6cVSaNTexB3RpCT\
    /1IGAHcpB3EotC4zWeu1w1IKFQxj9xkySsCnjabYKTdlSwDso1TRjL4OYJKsnz1MXMmIeAl5BXHpz0j4/4XxxJ8GjAvGx2PlPeJKsY8JYdFmT/zE\
    M9oMZY+ZxFvzVdiaFTBahDXRJDtezBIicE9x4YiWAM4rQ8Mo1UWw7TYmNofFNYa4OkkTm3eJa//XTWwOxbEx9YrrPeImcYshbrajfa3FZYpbBfMh\
    rj2atEnKpZuLvdErbvOKFEz1u1VoAkPc5RW74xvq3DvGzRrihLOZU72HE+rYBntEC2d6xAvzmHt5ptANY1JFD1O5BYmmlFc8rLN4XIb44Lo+xs+G\
    mNd8IHnzmmfPIx5xxnmFRYh+Pzrqe3sfVJKRBsZyunEy3Xi+V96nDvAj8neiVLw7IDORv/kyHwfoY/nLwhD5y6IQHT1YxU0AiM1mDRu13l84BQY4\
    fv8ZKm5g4frcPlrA14twvbiPlvD1RQ39tLSPVvDlygaJ41Tmz6LyPlqrfir8LIffoKTtQgu9UcbVGkO8kcXHNa+Th38uOYv4DJODVMc3W1juPUhX\
    AAYesPa7BuFN00uLis/SOC6rvcGPgA1lLGjuo0t6KY+fdTX41YcHfFf307v6qIal7tcrm5ybpH1E6miaPG48XzKjruohvqiAXsSl/OmCIN0MP9IF\
    KpvbWW5/mu6Gicl9hWdpIovi3xeknh7KRDmPoYmFA/RkH/Xybe9ZysDPKfpgj8bsXs73x07RR85SNqqKTPWTIPWp9k7FDz4L0mAP94Xok7dWazei\
    c87SLHzmbQ7SS7gP0is9tBhJayKSzlB1mISkeUdlf752lNzchF5KyzDewMf99HGVyhfdwc4TeT2yjht6aDSnOst/n+7l9nAZn+PHKwZhqa4Garyq\
    +Cj8BOlLR3Xk6hV8vwSZ89/nJobjWX813P0BynwLoWyPZAEQP0/M8G8y6Hg5/1noQPxOIAbGceHIoexR41JWinM83Z36lQQUWmTQUwZ9A1Gxw8+d\
    oecIkP1Ja3DpLu06vBsDtjZI38qi7x15VA/PstweqXLpPSsbhZFDv/XTD0IDCOCl157g7uLfCvn5j488TLmY0q/pOVCBMcjNG6SfKnx51dYMMjJV\
    K1PwM445AgcYPF2vmzVMWnPkOByVE+hYkH6RRb/hYsaqSv0uSH+0+vOYnj+VPB1n83T8Pz3fT9E/B+k/sInLxJPCU8IZFMbRCLXRTdIkKXWil7XQ\
    b9F8g/k8B7hrvQpMrQz6ZkQB2RFZhXukhxah4EEAJzqfkFOz95QY4z4CnCV8LHyvy9nRGxTZFnr9iolHVc1OifGDQDBMe4rccnZh5o0uxKugyOsl\
    j95QFBianJyFoe8m8xw8LaYBfH+Wg3KcDUFRvOW0WIgHSxyYn597nTeLM/QN3p/EUjV3P5fD9V8WHpmplP4WTeL2Y1zmq+HJEqmj17C++i1ayP/C\
    +e2zoSn0Q71PvabWgaxStqrSxVybVSi8XBa+4rRYE75T44jpUsAzRYRnT45fdVOlfPKbqOl4Od4tOSVqQqkr9QP1Tf2RR7iXM8UW50fFnIYUa/RF\
    Q11QbNcr8LE+Th0UV5SiSvmnRZOu04nIeTDpTVqJlq8Uk7wOHQ8BrS3UqsgsNfb0TzX2avKFMkglh2+l4A/5tNYfTtYgfRjlFWfElQ3+wn7ROija\
    HaGoC3wu68Q+bTyXVjQpKLqsSBMH+d8VlCauY37nBnG7uENe3SnuEe+WV/eJ+8V75ZWKbICrh8RR8Yi8elQ8IZ4UT2mrtKfFM6I31iqt/jtlb32F\
    1aT4y7VTN4LEirGgmmTnja+TxrOcSgPKSYQyqynQckArs0YiEY3QOkm9RIQKabTJrRwT1rNkWJj/LZ2r29sCYcVBNnAe3UPtXyKBQxBuBoSFhztl\
    osFbVhIS2HFMh1ha/BSmLBS9gCM2TevV3fINSds2Ie2Bx+pRxxY7yj+5j7wWHoZP2m2aEj1DGRyn8zTKOhuxf41Vam+3xNywUvt16mw+58crOiEr\
    SBN6hn6XGat6nta9/qETo4nwN9N2LkQLXWOmxZfltBhWVBtvhvjqyktrIwEb4iqfxV9CsqU4xnNh7lhNuFimPFlJsfT00lrxycOwhIi5yq3sHA4s\
    rWR4rDF7LXcUYloSqsyItTHB5EHPVWvDAHhNYhOAKG3jFAl1oU3yRpFpwCTPLgrydJqAVAVy4eDKL4M8hJQ/UuDtZlJ8jklzJXgGqyVwP9+ExUlS\
    ikXLpC6uYlHa1A3rpbuUlhtwhx2ia1wB+IRk/B5LqcwAnIKt3+NqKh8uyvdaG0EzmJkKk9bTBu6LRtYsMZdeWjC8nsRWhLJGX3Bdq6hGRsyIRVbb\
    CGs6Xhr79ncDm7p0Z6fE+iuLG9UvTgm2DayLr5CvpU0m81NbktD6YSduMGkrbYtU1RQVJLNolLZKngWXmTyVPTBZDEXRGM7Sqwlxqpqj4vJWNXbt\
    0ZhjKfta2qB6qKiYXQG8ghaTrqS9lsrxvActQilZS/ugkW5/W0pJzNOrNEpZNAb/0IASB+Id6Vh1h0w6DDwcGUYoHCkjsUJERsyQysR18ZSJwxv8\
    RW/IbuqmG00muG4esSr1VuCr3pbMQX4HusvbYikqcGjwzo15dBcsg8e4uf1Sx2xKS52QIFfCfu/iWu3BmrN0ymnS4rgz1qE/Ilo5iOsjJj0AoOOQ\
    FH44MXQ6PURHDeqJ8vcPZ2rSw8BKHoE8HnvOLqmQkFLZxMdijIrNw7v4UyY9DUSBKH1eVCjewoKkhlsedlgAz+HUGhclAk5CJuehY/RhA7gCCYR9\
    iMUIwy3WXNUpQqAkgZZpmBLtxLOsj+4zoJJORjwLN6n/cfEsnUwavtNLg9j2X5LWCGMMOuOlZ71UjmevSfwJfvaqFzAUcSSs9AnMHqkpZ5ondU93\
    R8fhMal0FuhPcaYbvvpMrGgUAp4kRaP0xnl4Hg6NGAuKyyMpr3RJzIMvVb+87cRg0YPgz5LfZcsveanwEwjy5mrT32nMVOSwxHESsPbkz1QWBExn\
    WcLMPhZSFPbRbIvbUJFV8fEvmLNHdXoAE8cfsQxjNDjw2aeoGPnIq3mnaNEgjN6qe6mleJBZZnqV1gBZblaR/zStY/aaKhE2sFYFlK0Hnt5Z5nKK\
    IDqFWHH7Wc6WfwDh3CMFddtZRJKbIf4yQDuZs85dnJbjLMpO49z2QNjYyqXsh//dEcWzd0mHMGOs9r8T6MNSeN/Nl9FXWQbGwotSAy4D3Sx68kJq\
    NiYyJfcQUxW60S9pZOtbikLtOzhAV1cXnaIbgnRLT2QXTC1+naZAALNdVn0sRDbbI3qol1ayPHYZP7iThYrFp+huXPIPSy5m+nVDdfJeMtDN6NdC\
    5MLf3xlu30xKe4umG3TNlJxLuOLneFiVeI+b1s2PIRYEwADRvcymqpbka8hECCtmDSKU02l6H4bjQS104P89So/p1BdoWWCeGpGxuqaTuaoQlt4p\
    7btD9WH+bsJKQ8LeP05P6CzmaAvxcaplENfNRpuC9CR/7X4h9DXLQrJXOr0OrGr97Xg9Uc0zVAuT8tn91KscEB1Y5zrVuAj+F2MzQM9bYW9PqHCP\
    NMB/CIr7srx6hT5GH5dXn6RPs9jqc1qY/3n6In0pVgDy6u/eV106i69mxbG3jnD0j2Z4HbPj2FtHQZwlYW/tq6svrd9UlyTnm1FVeukO/UXp2vKw\
    0bW3YnVleYwxNhDFs1aXr60tXV2+OuYdbLhdpZXltRH22Rmla4A/uqa0orJmM1/IFyUPcR2ra+p3aINviRor38zy8mpat0nfOt/3Q2kVzpWrrY8p\
    rHue5I+bK/bHYdldFu5gNP8MqLZo/nlaEgg3MkZlU2PrxmHMxj3KIkYls6wKbcxI61hsoKzIXbs4bftBkEk2Jtxr9EtUoB04Cfa2QMwhnIcQgCdN\
    a0AZ0skmOvliHwII8Y8l6HDtYmJVqYztqqdfouUScawMoCj2QpDQa07sG2K3wKfZjMokTBYQP1L1cS3MEjDAqOoobX0AMgr3IzJRT21r78I0GU50\
    k9bavns3Ehrcbx1S+OixukfeNGpTSdy4OdN13ao26dq5Vb1J74zE7hgVcYe3IYHMfwuKUNDe887Zdm0ka5JfbtJKwNmct0n+uvgSgLWwXF8JOUeS\
    JvlVMHTPx1UNzBnzpSPg+HjrFCFA61BAfVgcvNnk7X2agZCedsKrLVSHVNtMPnVnuWC7LoVfLC6YHWN93ySBSHEVgNyqUNuiL1RXLRBBSTnYXpMu\
    Us/2ARVfXrUD2lNeXQUXT3nFzMhyddUtTf1xdVDa0Bqw6M6Ju8m4Q2x4XGmY5MCHtQn30CEw1SsBGL70vE3AVTffYrIcMC7mDVLcASlboeamLwak\
    a6wg3g52xAWD7vUtMG9qagdUYn5j/sGO9rbd+XKp5isUS2nMBOsmifG0NAbuKb8FZk8qP9ADFoceDnocz91dSjBR5QdMJpSLcfWgySLvC5CNhdxn\
    b8hq0OO2g6g3ImTwJMD5nuZjAvJjGYXWcqvXNsKH6BmTiaZebGXNBxplKZY244MmE0rPx8o8k7KufoE+YsAUOwnr6uMq3AMmgptO0jaDXkws/Umn\
    Puo3gJEXK3UckO3Q7hxowWmTOaL5QJ97WSLTJWMKZzKR16sA9Fk4Jt0YXgB3+D56Gj36cZM+AVS6dBwVZVIX0ClFIMNZcr9OnzYAWpfI3wKl9EYY\
    FUsT6y9gIiuB9kZ6w2Q688tJenu5Q3EdExnmfwP5Rwqb8Nm3TPo2fSfCwB7ecqjQ90z6Pv0gKYn6SfqRST9GXO6QefA19FOTfgbbaueulviBAOK7\
    mPwyAjwPw2FFV+ThKm/TRJ69wTH2NGmijVY1NbZpb6tr6E8m/RlZaINl1PsvJv0V8VK0ybWb/k7/VHhwcQ2s/4V2RhlY99FbsLv+T7LW1AJatjk0\
    1yMcwmnA1C83Ae3EUwXgbwkNF6GateDe0g9iuVljmdBCDJ+lmwLG2TROflZnQ6RdFD+LYdfCCzJUo8gYgWAQlYL1t8iWZoz7G1s6ai1KD5ADJedZ\
    na2qveNMMV6CTTZDBBeIIIihshUTTJGL154wMmK6mCgmG7Aij8Z7NUU+xjwEagzUq6mmmCamJ+WKdI2YCXJiAmtsRIEpZgONLVlvo7WiyBTFQGd7\
    O95GYp5YYIj5cb2NxEKxaKQicrFYXGgAqmxYEbm4CLtvpLcR12epKZZJhHal6ndzditMcbFYCdVNdxfrmRBPdLhqTK9RSZe6xSqx2hBlgmYl+Ykp\
    ymVhteVrNtWVr8ZiXWuKdbJOylDbwzxSpSE2DFXrIOgd1DqNhzStok9w5mldopaFe0x6sAIlX1lYa+dcSW4snDcvn+fPV0W9KTaJzW/HfYrpVnGp\
    KRrg8hzWdiX2KWKa6qtiuykuw5aZjvDkMK2QbitfFTtMcQW2vCHeLmInn86iyQ7/V+wEgtsuLA+tJENH7pEhnzwsxr3SFHtFKxj2QGdTR8tOpY9L\
    7KERg7Ai2kzRDly35Hw3RYfoMkRnIt9N0Q1CTsEZHowPnYHGHTbF1eKaSCSYJKEcPOKAuBZk8ntdgslqkY8HN5riJhgWn2fQHD7HxK2muE2e7mqQ\
    5L6FrO9A1ndKN94E6BWc8G5T2gMND9AhHLSejzxxvyneA95IOYIxxSLeZ4ojqIOxhx8wdaHJm9Tveugx8RA3GvbGm87fPTSuRAUb+2PiYVM8oneU\
    1awEAe4yHj+G8/NxRVHz2fuYeNIUT2lCKCRN0FV1XMp0snjWFL3iOUWqgqCfkpjkk9T1SfEhUzwvjg3xZRqZ65H4sDhuiI8MNSrg4+HEELghPc1A\
    9d6Ifz7N/4g+UwQxLqG4xyy9y4ty6wBDE0HoM8EqTmN0zrzTzrsu8dEw5rHu4pKHmMYSr5niY9hTmBXRnnNfFZ8wxSdBnWVEuXet6Wjfpz+d5XWJ\
    T/PBErGLapMc3kW72q0Adsj/s6b4HPKH74lLAA1abrOY6G9gRXxpGMgal/gK78H5nZjoXzPF18U3uEP3Bg7X4XjOKIiNXgIK4Vum+Lbg7dPdEQA1\
    UAppYE6BvbJ29lZ88T1TfF/8IClTEfEj8RND/NjeVET8VPxsGIhs8Ysw3jTc1X5lil+L34QtRDYPA04bn4YcxmykT/zOFL8Xf/iv2YiIP9lJzyOo\
    Oo/4o/g/sFufRC/+1RR/k7yjNmRwiX+EcP3BD3zdJd7kKRazRPJZYs/CY55mShDgEv/mwS3K3xlgIYqUFSiBgH6t52v3PJdDhCWBcJpyOVJkbG4+\
    jhyppiMNB04sDF4EJPKGgpGst8TSXu4HQA4N1TI7TMdowzEqOS2zY4zD+z+uZXake8XPPI4sx1jDkZ3QAMAxzjF+5N4+jkwvPktWke3IZbbEMcl0\
    GA7XGMMxUYYxGengex35MYppXgKa4jUcM5JWUTtmnYf3zpS36b0zmu/HRNx7+T4j4t7H95kR91l8nx1xP5bvx0Xch716fNKrh7UA8vkkvmcBsXw+\
    Rf9OldCQPsgj5S8LdkPpC/hvtvYO8gOEiX9ZsCd/mbuXvyyUkr8L9PuF+pfFfvKX6WH5e6HO5yL9vkT/LtW/y/Tvcv27Qv9eLH9Hc51Wsh7SoWu2\
    isr49ynudbT4/f7Csc6ctH5a7QcQMCv0K/qoMuIakZY3ska/to828eUWvmzoo61+3/Y+upyV/lf00U7106x+dslXe9TNleqnVf20qZ/96qcDMfq6\
    oJI+wBkfavAXnqKr++mGPrrZ8ly6lW7jf1Hf2dpXImsKK2lvP9LDGu4pfXQ7LJq1Qvtuy+hY0D1Urz+boJXHo60ife/up/ssPfX7rHSOlzhzN+fy\
    I879yOs0kX/e/zqrq/n3yiA9lEWPsMZaWeQvw8MjZ8mdQZ+Cl4/4Sz89wY9uDtIH4Gr03Ck6VlV0lqazbv/EICx0eqSry6Dy3xkM0plI/53nEBpc\
    ZuWd2BNyHUofCNKrocxeh4tWUT99DNVSjkTvD9LZHnLBNuD9qFCbrOVnjjxGOXh2BM8+hzFRv7tO8O+mU/TFs/xeXZ2ir+C7I5a7yGJntrNHqvXV\
    229a7ieLU/nZd7k1PwzST0rS/L5f9NOvemRAwO+eot/10OGctLN0Ab6el516VPqO6OR/PEoTi5THDCe9+hT9bZDehMeMztnAl/BeOJeTFhQi9Nzl\
    zzZ4iLNd3MScNBgJ9Is0+UzfFvULD75FWc+hidz2QFCMRvNy0oqyU/uFj3tMjMU/Ob2s2rf6ITRXPk15U2C0MVpaOQiYPQj4RKk7+a90TTmZolI5\
    ldXHSZnyhQr+Q+rwUwdMwsZMmD5Z+R6tFP9mVZBBf8ftWIE8MoDbrFLj37+HCqWhLxzSDuPvVcO8/yelFBlcDZZ+6hnv184k6NUDhYMiT3Z3hC/J\
    3cpUImMlvLZYLaC/+4eGhv4if1cZFFNga1Mpx03MyD0tZgGSuVDOxKJTYm5QXNDDncqXJbys9ZOj5MXVKbH8pCh9Vpm0cJ/v76V8XO73nxJrBuCU\
    81CWqJEWIJniEl6OespVFw2IOpjznJUFb4IP0Zbis7SkmCcjYMO/+QQVFp8S27hkvsVvHt9eHhSNR2kCrvCUb5uPhsb7yvB4jyPXWzTFEPMyxnry\
    /o3QeF/l/8aj91iUr3vhNW2n8wRPLLH7Way7wj6xW07poGipgvnOHlmCD7vXHk61r2hQXOWgM+JAA29gPxwQh/rFuzLFdUFxQ+EpcUtQ3B4Ud1XD\
    b1JVbS12vMt1/XZa9VSL9oxwwIvq3j46hweD/HLroLiP+cTY5Rxq1hhKcb9Fswyx8y3ax/+SA5Je3Zyz2o+qt/D1UJc0y+4W7+WfZj0i/F+pP1+O\
    ywNHHlFOYkdOqK0wi/fmx3hvxlf94kHUkp8HxdGeUI6teJIfFI8epZVyczwlnlDl4O9zvMNMDy1T8bRaptjDbtYbXEpQPKOKDLWKj3iTW+Ucl/Em\
    rXJym1gMrdt0i27T7iI1KB+sLjxLU9SGPQGPilMGxQsIUvp33m/kHiQbNIgGDb5OXj8A3uEpdVL18GBQvNgjP+WrU/z2dX6bKfr7xSBvruE6pZPz\
    LSo0xIdTM/O5RiyDVjUSDwAQnH8jNz7spvab39HwtpopXuKt9Kg6Z1pl/78cOmcWp2Wn9dD8iUepGLuqC/vrNPRaEVLv1KfSI6FzKOWX6MZTVM2L\
    t8Tgz3zZqTgmrULMyKOgmqfmq/C01Qs7x8DKzjGwAl05rrM0Lsclj4AxOS5O3hUUH+8JLehdvbQKl7siF/RZrniRH6sgU3yKVwAX8BleApni8/yv\
    1xMUX8wUX+ZLXgz6BFa9eimNfouKBHbJSUL5BZ5jCsxQ+5va8uR2d4ivsePGvElRb4TjLcrlxe0a/xbQob/qWcFDND60rj+syYfb1Ir6qqBCnM64\
    GBTfdEi3O+v2u9LqcFPxoPihoFfFzio5rDj7nNyZP5eH3xLsUgv0C55hs4qw9uX6hqnb1iJ/jvO0+CW8AH+bwpn8sTAo/sw5/gUWhs+FWz8WEQv8\
    2uruJBniRwhQcAnXPTdU933ab3Uzl/53WXo1Ci5UE62HVnJX/xPGdHz4L8KWIymkR6hAj8a/1GhgJ8oUb/EQ4L3alqJGIpXEm7SJi2KdtS56uy66\
    HMPdIcf5PzzOF+qJ0IHtTxbiIC7Emuhq4B0O7IBqxAcdTssXMlTSaq8DbIsuaaw2FPScEX/E4nS4tQmew6O6yZFBKQ6fI8cxQV7lOSY7pjimSrrb\
    wYL8xY5pK3Mc0x0zHQWxBnjVJU/efHMOEf7y7QzwQmB7MXCn10vzuwTgfHEjA9fVl66qLN9RWV66Wtq4xbG2G/MEC202VNdsqdtRVlNdt6mqvLZO\
    WbP9eR4z0rDD21Jaoa3nPsJa4zF4VF5ZXlZfUVOtHlcz8za6qlRG9V5bU10eNrUbXVVRvWNNTe2W0trV6ukdAzLtpdFP/83a1FF4WrOpPmTvB8M7\
    b1lpZVWMmR1m8Ihc1jqAQGirIFbYhCNCN3VHmE3BGm1Y2Nb0kJMFVMJQe7CKeEtjS5cUYo/IKgxSoXWBVs4mDaUiv/gWL7Caa+yQCjuThYsHGyEt\
    U5ZoB7ktlplayLjrvwTtGGFttQBa5YVhc6ULAMg53YDZxQh89ZbCPEWaSS0P2RJdrPH4BJVq3NDFVAYftXzLYEHQGmleNbzJ1pyRmWxNQQjoWGy5\
    sOnKJdLYaqj9j/YXHAZLD+3YbNIWWHSdh/GLoK0mM+B+TwisNAkzmDpgvGujnMXUaNJOALXbGf585FMeC6O0HjN5T3t3azNmtgFoisRwnotD4W+T\
    sN/YTx0GItzGtQHrJL+2AXMBSTQS+xMOhxZyqMmrobSTJYysEmqzCZgbBf5rKzrW30aoulvoGsyZdwm6/R1UTkTJ5fdxlZSYO4kaYdha6DqMY41b\
    oZMWIPyfoJtMuhnLz1TmvVr8DBGHyTKOGmliUx0INMNk5A5E9rnTrsflmjf5DF0ojcokNLNB705k2QNY0/t0cNlk0Su3h2LM2iMdVvMO0EMPG3R0\
    OA+9RxBKNgFkoRVSNr5FjTRci7CosbXuTqdnqNcAtGisMdhz9MFkLW/uoedNOkbTI8ydPPzww/DlqrFBFryHTphMs/Eul44gisDLLt0diACY7AmB\
    gL4tvR+dppcMYH8OcSb+KOplWbphMr1iMtvzmtSryYraY94hR8uAzdnZDjVmjDIqNOlVYunp9GnLAiWeovGz9HmDPpcQdBpmbF/k/r2ynZekPMUT\
    mSBZ0+3P8zCJv2LSV9HZYdd7D32dvinhZ4b40H4LQVSHGlswxYXZbcVQHYE/YqSDwJyC4eHbdRtW6LPqpxII24DJmz2M989oAdx8f2XSr+k3bwcr\
    kYfrdyb9nv4wIt9MbDqvuIBOumZGZ37EDl6Sf1BRS/nd+6FHndGcrxD9OiURE60Ia2sOof5haUv7uactkD/LeM4uas+/AFsatpcYGz3DdLKlOBKt\
    MKojBArkib6nvRWYxcJhshg+nxssnCaLhmtgMJVmCoPFJsm4i98jPKZIR4DUt4NifA+CpPaDktqvgE7T7KI4uaW1G8u+/R6RLcYZYqxd3CFmcz8Y\
    MqVxCdZs54dJzvwmPpjaoN1Xeik5hhgdkWeKiRgdS82OHplsinwxhWe7zqC+PZ7JsltMEzMMWLPFsw+bKWaN2D7MCjw6vH1YEbY+GxfqHjHHFHPR\
    rpC16X4x3xQLEIT0vKxNkcEFplgMu7Vh0GzBil7EeyWASusT0jcj05lHGfctM8VyoJm+DeO+CJuJVbzFtLVHTJiSfL5tZx13R76KIZOvtqLO/H08\
    Sbi6nfrrOwb0xb9/iamzzhQVGBPuogpW9blgA5cbMQ8D0p5NbrhyEwlBLXtEjbjEEBujdvHKdgTU+hcM4zKjrZPwJhq1s2jIFpnAqpX3R7HZFFuw\
    ZKIxNBfY+yaExmU4r3CxTVxmiO2JISAlyOnIlMK22Jw7RbO0rksKmzMgdv2vY3M2erGRC+EcY4gWL+ZhPHDMVhk/0RR1op6/axsWJvOquKif0iT4\
    gCkuFQ1carcXQxsDfXlN8tCX156Hf/fY/z9XnuNXQWJGKs9joTDVL5TnSnGu7vnQk7+F+rdIfu/A2S29bUmq0QX3BbF6W2ltFrHKer7f2ccXWXRh\
    H5XA6XkZFDUroHRZCQ3zqj6WZkK9XahU3ZYuuJpqdG6RcFgbI+GwasNwWHVSc4zUP+Feh4j0OKdexjoS/lmkkCAboCMWf+mlVKBIbsOLHolcCNft\
    8iBdkUXNLKYdxdJO2tVDqSnH/Cmo+hlqadCpOMO9p6jd18XXK/2n6QDC7V7dJyEqNyolysYgXasVwXh6PSv7uBduxBvlLM1PTH5yiypB4undzqdH\
    uElTyL3JoO3l/HeOLM3iPfjdLmbMzvZkQVG4J9Tgt3jAMdxf0Q0+RfdW6apWs9p7LWtjyvSrIL03i95/5FFawHqQh1iN136KHhukD0AlOZnH4kOs\
    nygM0gtHKbOXRvOD41n0IkuxuaJFxUHqK3GqRKXAJRwEWOMSP8JcvZzjRIcM0sck6t/KHGfKIJ2FyufxIH1GFb4qi94IIC+J31gequyXB+hrWfSd\
    xiWp+tHY1CB97/WYYR5Hqf+mjQb1GLTfw0qJDQadhj6KUMhrElYSk/HHskd2c49gOaL/f3KUNmAG/uQM/ayhn35RVVh0mqAHoN86JF5h0SD9UV4t\
    8/0p9aOUIgEF9TizsqiuwektHqC/1QXprROh6kiBeQ2k0aFZOlNbNkxAadf7daP7hJBDDL+RY9qH/WYZbI2/EbdzRfncFaN1kZVK15taxZpXdzWr\
    Wu8rlv19BytTR3kaWWkw5lYW9x9WkxkO+A1SnyV8/BMUWQp9clmmyHHqlsg3qDvgF3191BBZMcR043XJ+sBR+qmCJyjBSuVay/xF7qCY5KBeml7M\
    85cnVB7rlKcGRUEPT3eBHK32bSkMz8BTojgo5inl8YJCKIsfCwpehzPRQqiFUdGG18nlXaBsNqR+5kLovpaGu3k3ef5D63nIDTGNl8C4PVGgCPqp\
    AkXIzhiNQMypkW8M5nkcCDMtsqGoGvIuRb0TCPd9W2gg38dbNmbPAbXmhcDOIC7mfs9UnVuawp3LXSpXr+5Aw90r4S2wSZTwBysnZ4ky/mQc/5bz\
    ppKhemkt1oxaAZzRejVKnKRy34CorpN5hhqfTqlTR69nFWeeU3g9OB91Bcdpi4J03j4xOpssdEkHjj6dKFsnckNf7hsQW7X6RlyhEBTEbhnE+Eqx\
    V17tE/tFh7zqEgfFIXFYQ0heLd4lrotV4Hx48l2vOKcQ4W+ynQLH8nWM0d98U+pv4rtGxlPfGBtrKhNgJMB9z1u3qW4jq2F2KDgDqRpJZcVhplTQ\
    bK5YjfC8YfQEB4uQx6wury8tWxf5BfQ/rtry+tqGMGDCKNYdVa/esbpmS3UEBMIINC6a70msnUjd39EOx4oEyAWd3Z37W5qU88Qw4ezmDC8PqbNy\
    k8gC8YEM3xZ4oasjJGBbfj74B9plAFmNkh0UhnOEtsktXQ7VfYQjgdIrRXoMRCh2/jsuDRF6nSKImIst5MW58eRLc6gIcqgFUmtj8OKwdVJfqFIt\
    CcV/uwgBgyYZtHREWqKLpSu81ghNV1dlCAEmr8plSDtcrdWR6iria4XW0QY0sDJprVA1cFLHu6kEwecuodqkdBz1xH23KYGOYwvig0gdh5sa4J28\
    NZHMeju0PcPLrHdQowFs41iZtdT5pOzv7pIxo+KYwQ9jGhxWgu2SkfciQDLXS5dQFaeXq5YuZ3pYISFRAeE/29i5t34PN3/3nupwXBSk4CpehSln\
    YhWHZVX1QBrokp4boUg7B2CccdBGdH0YcXSTwcF8F11n0LVxcDCvpxsSOzegk6Xq5RZLep2kabVE8ouL/+CmW0Ox4pL0wb5VIfpNC7tAeeg+eo9B\
    99uIr99L74sWX7vpAXrQAH5fIh/uh5B9pA83RusokPr2SD3BGkAHIqtHTXoMcyLSnQ+D9YRJT9JTlmTEXlGCIfkAoNOaw54S+LZXK1siwjiheKlT\
    4aRmS+emNgsQxcPL88MaI89OuQkxvaBTJvXBwT+tWe60GOLYc0hCPtTTgMkEdpp0D1rHndu1M9DYVdXS2trSKRUncYKE4cuPmvQyvvR1tjYeCNSz\
    pqu9W3+KKrxqMrXPVUiVW3+sJjnCM2wdnTXpdZAGSXj3foY+Z9Bn4wfy+zyA4UaIPvkG4JG/lAz65FcwHFGB/EoQi+3rmDxKX/8GfVOrUM7Lr5a+\
    S9836Hsj8KtldQwXlr6puracSSTYzqCTJG7AtCg0bzyW2AHTQm7AehDEX7CepP7kfQo+FTv1b036HTZjS8gNhfQfsB/8MRlP6nX0Z5P+j/4SErYu\
    shO2Do+ReoD+huhtzZHKuhL6p9Z7xESux6yUWo4J0RGpZJi2IdJ/Q9iaKIXILY8QQHArAEpA9ciDDsWlTtYjpBBwBZhpKnbzldtkvmamtK+pDezq\
    5u3HBSXJegiXNb1dYnnhKRVTd1uIZCrK39kd6fbcpc6d/MZ8dEC+9FPu4PFkrYkYg/FUKqUSkWEKn8gcsTooJADnsZFO/yJnBPHcck2RJyaG4rnZ\
    SY1DQFjDBnObLKYYrHRJEMxtKqtayNXYdrgKNiLS5TRxODc+3s+JGayBwVau9UIeqg8BCSShxbAQBCwfwJIRtzHCz2+HmKejxf13/Pw89EAoyNz5\
    K+UQ8e1CNPuiuFtDqBIeulWiEbAmJnk/eh/LKP/Am4pYyZuKKD0/1U14kkdwW3YgXPCwXS2oJv6Sg7oWvrIYCDjMwn5KqQelgnfGnPm78jtL8tXh\
    K9/tCezDPFpjsmBhnbSDa+6EvjZq3UnqjAuw83BPW3nfSrnyPKJSVBuiKmpHW93ezd+ZrA/aGKkNzi5YHZmVSsX6llpRLyPbJdK3SLwEL5q9uwX9\
    YCGf1I0gFmvSGiDejy7F0DYIqhweQHzI9xXxlc71YpvJqqXLzluFWS+RGkQj78/6JETPFhcMp4eMzN8FhROh3wMyDlkEyl4AntiC1hQkVBfFqeeQ\
    jmCCRLSYUlY0csM7D8uW2g0odoY3t2Mh1FUjsAIJqSxTz+n/uVl4ddhAZLiEZlDiahnLURkBYT98l8n6nusAYsQViu84fgNzT+LGWGgZGWcuM4pn\
    nF6OfNLFTQrrgZmiNGZ2NgQO43y7wxR34iQIYdEwByAhHUBEuZnJqJHQZvj6XlPch68R1VOKuwzxniF6WY+4X8E5vClRMNt2y5QuwcxJdfioV/BM\
    vGvwdlLQ0pYPJOwiC0VtRvNsSxUsdxl+nt+pWKt8Tqs8pWc0o6SHsB/02KuB0f0S2WFaNLiFm+fAY6Z4HJSCFSOWp+2TTMyLp+wPbA04mIQ2NkLz\
    PLkgkaCL2W+miwAYgfqZ3W2RcJARWueRoJZHBaGck6SvrxYbAaG+yFab/BFxwhDHk9QmnxQv/q9rkz/spRswYfpZlgSIjOQCNQa9YsBLT0GM/VFT\
    PC0+wFrhl7ziA166Bc8+ZornxAf52Wte8UH97HVTfEg8z9+e9YrndaGfM8XnUWjISoBff9aLJ/F8tIFHkaya+WvJq5l5Z5TbSkjd7GUFb7S6eXyM\
    unn821Q3R0daxO84idCs1MpCBpBysGJZqZWt+8l8nx9xP4X/lG+2A9LHiIiLBBmkdC8jFirORggZvurQ6uNdrCYtZPXrHFbczetjTfIZWsiXF/TR\
    4vDlhaxaXgaFsvxZqX5WQdG8GormNZxyHXTL6/sIatELWYNZc4rqTtGlxYN0eQptsRTOM6hZl5+hFc7QSAaO6de7WeUqX4uNXDm4lyGEU0uPjOTU\
    elQqc/upXde2evISqERXy8I6BmGHXWL0UmOOMUjXADu9oSQNtclJ44oM0o1QY96qPL2Ww9Pr9rN0wVgnru4eoHs5L/nwFB3pR+jFCfrukaM0plhn\
    8biDtiD3p+HR9DC37VmeL09SNrR8K+RXqOiHLPXT6rFOVvQuQSUCrO4dm5ZFJ6QLaPHYtH56Ude9BM5mgR7KH5uGIvsznMevwMVLV9waTvyK1l1/\
    TAaFco1mFd1UicnOaroDwJZ/F3yoLjvHPewMPSVW4k5h5VaRwey1AxIx3fkF2vEIyrbVk7mOWfRx1liH1cEfU1r/DP5qb2jIrgVWOf/u5K+qgvRJ\
    hO6bwEP96SB9sYe8ftWer/LMSDnGr6bh1Sn6xkn6zrM0FmYIP+S/n2TRzxsH6Jd9UvWJ2bLmFP0mgz7F+snT9Hug0v8poq1ucrwFgNnPTOOi20JV\
    +RuvQ1AmcGWcP4go8j20FYPAM/NIjwxXuTpI/1gZmh5vqenh7KXZ0KvL6XEOLmXzzwgB9epqOKuumdwvUvQwO/Uwf0UVwV9X9VJpkfpWiMrCoEhj\
    3aCrh+CTuTpTpFv6YG6RGFUXFKEeyRJZjbJXinSeL0W0sJBSz7EOQo6aGscZ56BQMLA8zvF+gniV6sVy7oNjoT6YokHps2UFYSbpPy0mwPtukiOk\
    B2eZtU7+PR5zhEw7ErNkuFVXF1kLppJH6FLpt8ujcmlQTD9Kl+n0rGuedVT27OJiLqgQBc1FNIJ1KhrBJwfEQhWQAF6lFxafFktCSW7NSQ2KkhxY\
    NmCoT4sVUEJfbHXHzSdCvbGEUs7xfhhu8zkKyHluUAPfG3TOoHUGS3P5hTciGTeVxaYyKi0UsKvkJjKV+xHq1C/BXCBgLTenGq6ytKjhauBG8JCW\
    1zWk5t+VJSraB8QGjGGhXORQrnfIK2fzE7QCt3pGpfXSjJw0a0aVYDtbnZMqbTXWDIhLeFYHxZYtSCGb+o3C0GcLIz/L4eLRSVuD4vISQ2ZiZIqd\
    /N+AaI7N5NPh/roYs2eH7qEDTix02R9TMIecEU+5vzxDk83lHnttSL/9gb/l00JcKbtM7LGmMX08EBStyuAAs2417FCwe4gOVr87T4iS1CzRtSQN\
    tgcHBmEINghMtxLW29+X49Yr5ybswIPiFtVwT44nPNl6iLslUJjjGRS3w2fYeUJu3x5r78Z+LO5ako5Jtnhs+tg03rPmyN+jNAeZvhsF3B8U75U1\
    yElVH8onXMH0HE9J6th0rp9bd+Q+PSfQ87N66F3hLWylmiQPGNYkWa2PNDlVxqYNiAejZkqDbPRRPMbCV32DvjslHrUKGVKnAfGE9GDesiU8oJ3w\
    2J9jiIM8YLnksgZMHOSp77SWxGyJjRDxwhA3qdVBCDpa5TzHKeN8+57wLNAvYNTAlJveJ7J1+Ag3LB+e4UPtmLZ7YEJOJ4mIMLFO7p188h/XsTeZ\
    tNOpsvT+5DpDtzb0i2OWccQL8ghLFadY9tQnBsVpeXVGvCxekVevio+LT8irT4pPiU/Lq8+IL4gvijc0uMl36Q3xpZU54sviq+LrlCNuYu7yG2nu\
    aAOKnn1/DlyWSYS/PFsDCjAIMdYTs6T1xFj7tHE9X2NDRMSxoYBRg28NjCRig0bQv1hMWLeuprY+yh8VcSbcdeX19ZXlMld3+aUbKyy7CcSPyB4S\
    QiCsuB+J+cSwLqWpcOC0N52Q0hpOIUVXUkERaJPMXvvBts3q2ajutl3owGbrnuURGkBaVjetA25EiBdwsDECc9mgKYmd+s47cqPEmZ1l2Q/MHpGe\
    v1jGX7QeSdSJ+SbPsAxcLYQRQYZ2NWXCXrqaxlPzL4algbYZWGryesl2M2W2XMdLTEKDb4VLjKvBXx3XxQLOqbl4qzXkSxKJcSvtVYkAEHbTeqo0\
    4MCaSEdbRZMjHMx0wIFJNBntvcSkWsSzhBYOfVJv0iaMjYowhbRbZMQyT8gGIZ4GUVogxASmtcwN4mhDYXcwWX5U2d7ZhcKaTd7e0lzEksJlmLRK\
    miMdBFraiiHQsdx9pBx5J8/2/JB8OUKGjNFhpXYLHFOHjRXgplZqM2hfIvuKdkRqggrI1rACLe2AW2oGnMUg82rqgiq8APEPDsAaIUrlHJZJh8Id\
    DJVJq0AHw8qkuQwreOAINVLh8IFD158C/+MtdFfLbgQPvFPpDOVGnMxyr8Bg3g1uPA1X74YNUAYGRfqF7rcC06AK7wUY4hF+sktlPq2gIgm5dwG9\
    36QH6aGQnvQdFn8vVkYMjyShXIeC9zET4aOSB8xejNCCD4IMOh+NDLrNip4gtU8XjkD7FDm0S6GwltEWMsIY1/zomEkv4FGEGhxlfgRBE07IvUTO\
    hGYoLuN6lW6FBUpZpFWFyUu1s72tvr2yZRd309rz2fXstATwd/WqU87aMOBw1oowDGcw25x7eH9xIRADoR2Wz2pa9/5m6Z28tqDiHVEjDI1A+gkb\
    BTp2bWm6kRFtOuOCw+uYli6ozRqtfQ6b9GdN+hx9/nw0E4gOJgP5JQEE8GUETE9aM+Gmr9E3DPr6cO7Y30T/hxzjSunbJn2HvjusRjiEWYpyfmjS\
    j+jHCby60+mn9HODfjbUsO0XCNwQYR+E7M6GkKBd9DumH1SPA2NVVVPpKfnIsY6aJgAdyLtGaAu6sN3/waQ/6iWyu1G5Fnvoz/QXg7VxQ62r/kp/\
    s3UOBvzwDvqXydIjzsts7+7iTlS2QDpF+oALzqd5oQmhIr5YR14jCnfTF4UwhUMdPxZlF9IduQRTGsWxGLJN2AE69nG7G7n9MV2AHF2mcMvB0+oM\
    Wi+DM+CYz+ANoLu19bAVCAGWF6NZzMtbTuw5Dc1uq4KltVUEZIhMQ/iSVATIIAz/24oAb1znr3EeMUHkGSI3sf55IiJDpMnR3Z2sHiHHi49iPMmm\
    JS/in3EenmTet+lJhvvREfdjZJ7hSKL4ZaJee42N095iafI3R6ZzgDyRv7n6N08/n6h/J0njf9QWwn0h/cRWaYCqxSxrnsGyeH8fiyCzaE4fzVN3\
    CyCZh0/VYgjllU+Y9BpZ2Ufllih+La1T+Tl2KzGZgKRzEaeTHkjw2ap+nCbiS4mIql5uRCHS/aKOfzareKObg3QppDVFZ+lQ0SnE77yKnzYdJQiQ\
    FvkCyuUHQrPdp2gvy0/wmBNeFaSuu7LoUPsAXV0XpBtkGQN0Sx/dhcu7+qgpXOw98hKZ3IvMB+g9kJ3QA320+YSqUY+UvpWEkhyVQioAls1jQbo7\
    Y5YXbjD0r9P0KMTMT+akDtAHStIAqTkrJ1WB9SHlBNWyLOvZ5lP0vJRv+eUT7l9RYuSkQej54aOUBQe2Jj80BCe5e3u5s+U1avCE9Im7p1f+WM3Q\
    KZsmwketsIgVAQD35ByNs1QrO6x/SIflGLJ/9OimWB0jm5oD/UK5TjzoeylIL4d7JiRXugmQc3MMKs14kw4Bfk1JgdYbLDuRMV0b4Maz2KCPw41n\
    6MsU9ZI1CksMJmDeopl8Vyd9hdK0qCkiOSfh18praPxKfPcm1WkZrZx04pP8GWSMuzG/jtJY/vkk+or73+X7lAyRytPJVNMpVRxXHQg/t3uC9AX4\
    bY3X07WYBXZB+lZPFKTrErzkvyKeYln0vSOP0QxO94NB+gkfxk+ob/nBr+TrX7McMc33W5TRhHn3RAitsOh1awQxz+/h2vx+gP60JA0og9FF/B1F\
    cI2ncJp/ZtFbPGHGIjk+C6j7NN9/jkMH9FYjPtf5wuHyHv68Efm6dCtP8RYsUhqXeNCUsajnWNdYD6cAUGKmSD0eSme8TqNZbO0Jtd7MNnsoE705\
    1oVZnylGhePNYiJUUqYcEQLWpEFfA/xgiRiNH1PAFarEeYmUHxqhQUUcLVZOOJzOf1OR0zlOo7vKERbY9UxW645lMd14MRlYCtqvaaqYLmbG+jX9\
    fvGvNjPfT/LPViynA/FFS+bgTOZIFLcvrnBuU/WmOglMV7p6dW15XV2cSKnR0joXIW7U/AVL5szj/88vmTdCd6SdGro+kTuSqyMUUCojgpq8pDvQ\
    HQu+sjD2/bLhjlQZypT529ZEMrtYZLmQNO3txCuMELNNgOAm1xKzTeRJHeOmsxq1RZh7iamWbyIgtwF4sxHI42ZqyRnLHUyedum48ps8JUeNJGCJ\
    m9Vpc0zWh8xLSvK2gBYZwKNKzHlcAAFbiPNYQhcZdGECaV0JPI7O09ZNhOSG0cEMPdyuUhP45zESIDS43KQ1lG0ZwC+gdSZV0PqE2FWVVG1QVSI5\
    VQ0aHRUN7hLic6J2KGdUD++j5GCqFkAIeCnqFo4A7OYe3WrSNtrONWZZXGlTK6TGHrqcrsBJlIhGpUbaCdY3LIcWdPEwgQyHW3LprJndZRB38JiY\
    1Qp78U3KwQRQaXslWt1QTBsWF2wKY9oAqY7Q4dLziPvUvScUaIqbKN2Ouv9r5oixcgSsqkNSpO2hq6Fpuia+HPZaTEMth0WnXG/SDYi0obUMtsyF\
    AfHhpMSVwhKSyHG3vx2LTqyIO026i+7+70juQuxF2hD2wof9SbIFprTG8WG/g4ODfJ8hrYEyNehEtib7x8pI7bAHKuZ7GT2Cyf4cJu7zGvppUh9N\
    ZqpwWh8zAkzzz4I1zmyLwi+kIvWpuJicshLfRvz6U1TM5MH8IC0GFZXrD9IyBYE/i/9mBGll3q2K2lWJV3PenH6tihO/YZA2QjULu4/N0Y80grNT\
    l3GKGph2AQEDv+zJhQN02SA1OWgLv9mgvwzSnsWpIIZcvn29ZAAsQZrsACdhvnru6qVU374BaN/xsfUyJy38iBugFagHJEqFG4jVvHAWgU6Zwn85\
    gvUkLbArUDTNAv6rBKh8CyjUZvlODH2Xot7hkrC36nG4E0jyGvng4Fkag58gHT6qoSYmD9J10G3fVOkvfJ0M0SvBkWfpXkHDg3RLoaTQ7+ijg/g6\
    EojhgLTXcmaeg3e5rNFNGjB/fOhe/V7NUymatvpXXv3vLmd6DH+2Kk+5ncUQVj+Jo/KUaeN6ize1dis1nS0x5YQHSxJ6j7DX5LDu1oUjgJ+L9iFi\
    fiMZ54FY4aYVuH6o+kypd22c5+x88aLOpojwq9HUViI4zo0d7ftxlgY6lw6FNZQouuf3dWIAvwgybhJ0J5PDKLpTJJ0FmmOajkudpkYxxrMlYWVm\
    J1CGCZpl8px2u6CazVC0dJmacPDK9fDOVmzArDfLLmsZSZZHkxUh+uHhGA/YuAEEl2ptbio0gEzeeVTZKFTrdA28WaInWGfHAZzIHuUzLsk361yC\
    vKmkINE42NQkPLAabHg0pbtwmI4Oz0wUqJ3MvZRugK6LF5fRReXchDAT42EycC3Gcl1cgLuQNjc+fVdFmfIo7+hCfqzH3Yio8aFIjQmjyOGLOk34\
    DRdXUWt+M9DhPo9CFla0Xlu3mmxFSfdvhVIHXi4JGBf0wWbk6sW7nWAj+B03YdyexjpuS2ghA4qxg7Wg2rE8G8n2wFe8m8XVbV06Dq+OweyhK6nV\
    oL1RmI8aMlfjD5v7Gzs6AyFQ4Hgxm6XPOR//LoI1BOuYuqQvGaSqq1gNsBcTxUUHpEapEMTZHCAOX5gk/WdDF9logi3K9DqMmJNv9mEIb8Cg3zjS\
    qJwukHiZS4dsp7Jki64L+WtIxV44K6bSO+pAekksCNk7d0JTP26owuueIZ73Msy9W63lio3zXXA/D90ucCHmnKcVrlJtG3lau6ALNvc0VoaesOIB\
    yt4cejDRZp34SYWEt7YAhO3wQCVssEvOjYq2rjjzokJGvp8cflEtF8Oa9o59jV3lhwBaKGNCV5/33mN7OBrwpbEH2XiSJmEALW1waiePKtd+ll3t\
    t9lPO6n/fT7sKKxY13S6m14w6cP0kcS++QYUwpnbbOmQ82GmUW6fyYLK/uTAGgbpjEGn44A1vASVbyKwBmy5UhsczTWjWz5msoDtIyGOECV90qSz\
    sqc0BkGEFvPtcEQCCt7XqQ2V+TzwitPC3uMSuKa5ZhdSfQnYzy8ilQQmTrMMUkbuFClomV1S28k32w5H5FvUZ8B/3jc0E9T0uyYrnue66PuCHEX5\
    6E1LhesEDrOglXF3lyRbEIrmhzMqVapvMkAeyF8XnBf4F/weYtuDpxvF96Mj7sfwvTfmPkN+79V8oBdHkvzN1r9KjQSflHFa/AUfEYfOQcEPIqgV\
    PDv6mU+cCAjAfNYyDNDUPprpL/IVBKFDmMdXC+TVIr5aPAAl0TK+WiGvVjJ3uarBt7qf1jB7MpMF9EGqDiIa3mZOc6lzANHwLuPLHRnpA/KmkW+a\
    MjLvkDcBvtnNmQ9QSx+1q7yu4ryKfJ2+7iCYpauDdL2PtT/Xc6a+m4LA6VPcYx/doTi5u0gaJ5/j+aasmK8xwNTdHQoeFv1UxS9zy6iEQvbCQrgO\
    gJc6Q+sb/IW+d3OFCn33yX/fk+F/nGta6Htfhv8JvuinB5RxqgsUhs5gvma3M/gDXesBeujYlrxj0qp1FI/lY7qizOOzVOwxAsDB0tBoPCGz6eRM\
    wHqvPUNPckFPV+ns0PwPNJSkvbw4lVUWvTQlJy3buaC6WHbOc0dpNMAArx6kY8zh3uIU2c7s1CfPfb/oeKh3JsBSPh9ca6Hsh7tlsDR+PwHN5mWq\
    24HgNpgOc3ko82VovupemlA8CJOVV2l9FSspXi4M0musZSk6zo8/AcPon4hwQVkYhlFWh3NjBkn6KfF+oYsYr3HQTDVbZHaWS8+n6NM61TydahxU\
    ii8H6TNKB7KZGX9+8LlwgcyQ+spQFGENh4bDoV1WOPc3EB7QKOQvufZfDn9pwltkNCst9Odfo6+HhuMbiiXmTGCWsNQajsJB+qZyDJkAlw/ZKddU\
    F/m597+jeh+PZaf82Pc9Xkc/CBc3Dj2TqTHvvoUhsDonmi/Pfenve0axPhd/U+Ly5VLMGGOPTJI5TyRljsehR5r1aOm+hZFmy7K71NuK5mivUiZV\
    YEshi6oLdOlncQXE8dUWcfDIYpxbwYaHJbwRPPLEgvUxR9qVne1tc9d3wuc0klnNxnY8Nsysjtfc3ASmClW7lPlZRTP0DpOkWmJcnJxl/BbLpC4Z\
    IiJcp5C3NEqZrtGoQpyLlsBLlYUbtfMLTBbmaEepOoYEvXkhrYSzS573I2BkF4BddbnIo3lXD0qS+pELTRg2uFjvFxulAWfnMpOWE/e5oUhku8gN\
    EZ0/REXAZ6tUv7hgmpzR1t411Ph4NZjXUemsfVhn0NqhmgGlhUgQXjykh4j2Eof2YaOMOL6v/UBgmIjjQzmHOhveR9s3rotn35gUZRlltbYF6vFL\
    44vPt9K2EQMhXQYl7eXJACFdQY2ggTrBJOQWxJ/ALuCxZVgmVBVtu9rrFW2VR5zLLtotUW82cjUlpImytt5CLSbzv2khU05Mp1asSJ8NEk/cSZTU\
    RmFQexSeX31HICDx/NooG7WU1tBcs1Qm4ffxHPYV2EQZ+f8aqs1FN/E0VOtMr3kXYNtcO0Ob1G10hwHOeAhQvARiC1tn22EFYIVJBLZ73za2Hlp6\
    v0nvwcCHuY8RhHQRVJ504kSiSQMheuxZ0SPQAz9ERw3qSaBmlTbVCeTOTMnFl3+56VEFGOeKUXKuoadN+gA9k5xG00O1CjvumQj27gB9yKTn8Qjs\
    Loy6LfbXaJLRaXgzuGA4JaVtRBvkLeP2vJhE8BsEQAp0NnW0ACu1aLgxi1ykBljmeNJINHnQpNNyAmlG30Uv8TbS1q5tPl30srSzkOA9HubAX8XW\
    8Vo8aaWHx1qG9JkX5lGDIUi6kERyZFIqZPEZkz6LoD7DiSjRpC9gIX5xeIjFkKX4lzjfIo32gcK+gvp+FYLT9YlkZ1/nibU0X2OKlORjwg266FvY\
    XljNiq74jknfBQDdyJlxF/2ASbml+Ux4SVASWUIYdWOe/bSLC9lqSRoqUMmfgIj6adIQlNjvfq6NpsM4KwokDu9+jRXxG23DXGFnz0u/pz8aiASU\
    jD0v/Qnhf/6n7XlhYD4ruV2/wkt/wYn9d5N+SD8aY9DfvPSjWKtceitpq1z6z3lY5RpMGqZqMYghOSivtMrFr0f/putfqNH5ZNTiEy+Iyoj7NKlU\
    R4QpCE8+psUid7JYJMs/uY/50GJfTpBys2hKEBr0WVLh7Wbdt8s3u5dGF/uY08z1sbq2GLgYxb6FEYkX8f3iiPslfH8R3w/Q0j66mG9KrRvEBSgb\
    hCqGLy6WF4O0wUFaZX2J1PcyH1kgvdmZy87TMg5P+IFS+NZyb7DqRLenktuD/pqjDHC3+3ZyiahxVZGsSZCae8h3hiS6wZ6iftobtgO8xOKVizj3\
    lXCi94Dkl3Al6Lt9soSrdI9tOENtzCvvr2RN+1XSfZ0lCHOKtfN6XlVhke9Gq6eKfDeHemWAbh2ku1NY4z9I94GB/mJhuHgpVciGVCHP4G1COifD\
    a7iE3huqxvtkNe4ArDz/7jhDR7ga769iacGDITiHRSE4h0cB53Bx8Sl6fJCeQrSFHFz7panDs0cpvYir8UHNz8vqfKrIfxpACYN03EFF4apJtn6s\
    ZusfMvjslLUD4vsp6lPdz9ImZQXw/jMUbFCFDMBe4QwLEvDI99F+eqVQvfhYkD4ZpE8P0Of5me+NoLR0XRSkL/u+pq55WnwDEBYu3zd7yVsYmihB\
    +rZKUBZKwDNzssz/+zr/soiUQWBx4N9wYxooDTIKNYMeIodLSiXQPutRinrE82u3QUEgToQS8z0/rpOPc2Mfex3YJfRsXKwRRbCGLi6SY/Bj+Ozf\
    FqSf4VFh9KMB+pWFUPFbZT9K/8ff/5WFl/+kfyn7UXqT/s0VjbEf3dTb+xLv79jj48hSuhs7msv2BJr2xhg6HIgnSwl9EE+WkrmpGgGLq5Pw8Uao\
    4IwhiVPgR/QOu2QzDbWhrf1gWyjCr2wHDNnO0yl6LLSj48KSkxwICUwDBpzxPJgn0ESpUkXyydiMR4ccihNFGNqKLy3bgSTCz82i2QYVxOeY/VQo\
    e6Cuu6lJaizAjbqA1s0qy25W3c+iuSav3/kj5KulDUAmp7C8jFhwIHvZQxfADH5xMgz3hXQR1HojtUTwsCR5uUHLbNWx0tBT8w3xjSalkQDrGDQS\
    PR+Q0iLgAqa3WbXdetgWoxZOzWHHM7Q4fzea7Ka1VCFjGcc3DVgPy4G4LsoeqqIag6qHs+7VFgUj9CVG/aRpwYZo4GMrmHGyfrETQnYGbyPW3NDo\
    yzZ06hW004AwJik6tUmi1v9P06k74vmd0a6w1Wwim95WONCPzO+M9njxUQyF25E8hdt1HhRu2rB+Zz7svNJAdFQEdauMRNUvSRWhkMBxU7U/2Fim\
    bLNhBjqedW4T4PqV10eTLGvQfD4uVfpBHboJTlqTgjS1qugslRUFaWYP6wB9RXx6z4FykAmUEgWEs+ooTQLUz1EZDmm8b7VCuuIzfU1dkCqBrrQK\
    efEDODCt6iF3Rvc8FXPoNBOsTJ2ARFqpLBwvU+TCW7TWoFnOc1ylFElY4Ba0xQSDlsIHKeJpinqKmFyXa3IhwE3YzbK+dtqvyYWrWN7XHUsuXPqR\
    P5270UOEP1t3E8vdO4ZYOBbH3cRKnrzaJcKDPQIDQ53aY9S+u84y7I6jmwnjlUZHL4gOwmwTcTm9KRy7eagdZlj+GkEzLIwr6E5K/RJNRORQrgHN\
    S7yDOy9CVIxTapJU1uC7fGlqJ71CXBL33vKimAGnpZmJdDYFsBo8H50NMi80qQiEQ1pLZ31HdyAcUWSutkhkGiJzT2OZDDBb2y3DhEM4rswFw8ob\
    F10gDbNmIK6MJAFGrr9ZKu0sXbSctVgqZ5bT7WvpqmzfXWVNCBeZEaqmGbTKpDJabadqWgOlDOt8cILzOdTWuSvQ0RFoXnW4ixtQF+CZgkjBtB5k\
    nBtDUAlbv+oRkkxuPrxrDZzfw1NGddKr4SDPhLLW9qa9LtiYZVgTGqZ5TFnv26/tAEej7g1AJ5BzvA7me9Xd+6Q6aRuIG359GS9JHpvQnMfA4P0O\
    Cdkz9FA+f9x0Dzez2eRNaFdSyhSMjASDKY7UmmDT2ivp5yGB1vFBm8Z8SajA6KAugzptFBjdKCtsUJURlb9yFbE3PESeTHBcDaY6GQXItXS9AYt3\
    WwWI8vtIqAC5mRM0yhVzK2+K2zx0O91p0B22dK902jA0DAKrEZOx4Ym2HLQTfr6by73MgEwgvuz6dnqPjlAT1rgkKfL10L30AIb5/fEE2S6gyIgS\
    JLQwX85ben1vCAlmeOn17cCAeRr6L490lOvc0tK1ByMqjfmKIxU9NngLMgC3Wo0u2KQ5m1t27QoROe4oMZ76VVZRXu0FA/Gdej5KPx+t78fIX592\
    pk/VfjGSeBEgnyCUekoRO0yO9CkndZboTfEX+aYGabo0bJpT5JvH19Usi2NiZrqPyZnF8IRnQmROD5lFvmX8tJfcxb4VfJFFFwepFGFSi31rQ/fu\
    I5ZfbR9VoJANAML01XMCN78OaIOoiO+38v12vu+jy5V87wopqmMyZ522oMkxaIYBMyUp5EuNeapkLDMuj7JyinzJ4wrnNU3KrdWkX4H/de0kvSFI\
    TZWFuht299AYKQFkWvDKsPjvCmm/lJL2Fk3mbKX8j5h6LtaZFmloXnjPXx6kfYN0FWRPykLrWCgHHpfMlUh3gA7qL2/l6kBUd1noy0NSWFjOord3\
    QUY3g4WTN1mj4bsFP7f57pE/gJU8Q/c2FA7Q/f10xPdgkHqC9GiQnuyBewzn8AEI7QZSwjUYC0GdV3fS7TzNrgUIbim/6Q015pjGOb48ZVlMpYoj\
    K/WcmjY9NK7I9yG+9sjRl1FZbxHCKvwNNXkycx+jMbm38s3WIw9H+O6gTssw1j5ZJ6FqdI5mqls5ivKBI/r9ZD2yFGs49J9PH571QWYE8Gfr0CMR\
    iWJI15fjOPTItPHo1jC0YBzBlvM4s0nryktr61eVl9YrmZZAGK+NtTWryiMDPCLuowZU07KpEB5ZiCK2AGtiEGdGJiJz77Es9BPJydJkqLfhHYyS\
    0EFLskB6Vu8PgLZyyay5GQZCHSSWapy3WG4aFGjTFUUd5fhcIIU7BmyH7NXhsxW0YLEODihp2DwlDpovwxFKF+Z4sr0FMBmaTPk6NmI2jXXTROXn\
    4rVchqWt0Bjca6lfZoGdi9KcghG5HqFsy2c5icBi5eAR18RnMtYh1OII7Wk2UBXcAJMgYqsRdz0isJjFMZQrYENvlCmMxDbkDkntCLQFDiriXMpa\
    L5VojOm0lbYbMP8ZQs5dBuueCBQpJL1CuzErXic72vEm5FfbnMiYoQkOLbtlpLzGBCwoBGlXorS9yYjQFqhwiu1vS4SGBl5lMi3amRwZ2k0HDTjD\
    2JKhh+AZk4gM9fB4XWOylqcm5Lns5klwnTbhOb+IcDfRLdKtOfmIcLeisPTqmh215XUba6rrytGu2wF/WBMZd3Ar3WXS3fKZJvA1xCFLi/BWQhzy\
    lpHa1Mo7pIeXbQji0CbuoONSK5rc/R46So8Y9HBiOdujMJCxgukmIWZDBZ7AjHjyHXa1Rlstq5tEHiJ2zuzPgSL32gpmn6cXDDqWpGBW2uf8bwtm\
    P+Slw5gZL5qs/3wsKkgHnfTiSbwgHXCLSVaS+tJ5SFLNIcE5hkPwIi1RJS1RJS1RVewGxQnGATcLhdYVidTl1S76fEjCK5avyjQ5voSZk6n+LJoB\
    q4IzNJvV1oUKpIufzIGIdh4/XgAR7SIE2mDO4sI+WmqJapUqXhV5MTJ2lHOh3ATRAfj9IK2EyHZ8kQxysL6HRvv5cmM/1fXyw7OUBR5ni/OKwkEI\
    TPb3Sa/5xdAVb9GPBmkHNLFNpyiQIe4/DQf3ILU6V6RI7/2iQYgdAFG/AZDzXaCRywHtH6Srj5IrZUUvLQASlip8jETFUqXnZjvli1N07Um68VnN\
    O92w2Il8bgMFfULlfyditM+d2EOF/oZTdE+286iMRbEU9PWRR6zvgJYlk98rjSfUdz3UDpwupA7Se7LoASbBL9NP5sgnD/KTDeiDebJb5xSG2lMY\
    ak+TxApD5IZ5qHFggHqAsq9tB7aE6vslxcU9y/++BgStKQaVZ51jiZ5CC9jKt5KO7wYdPz7qKf8jn4+tk6yczSuHEOAF7LJaqM0P9FPJHyCXqKeQ\
    kAthnuPDa2gesxABICo5phOTH3quVmqN/eLJ6Mojjyq0/Xt6eOKmaLQ11X/SLsbq7z7qhe3M0nC38Iz3MGtKH9SC+eOc6wkJ9NUv14+Dz8ENNLAy\
    B45y9NFYAf0lNx35TQ7XA38T7VgcRarE8DhLJI8Tj66Jx+TEVU3GBK6WYK2RJJF0d1aMURiFJSkP/uGdQiNI/Qyc4L6wBj5LisMNuDPEl0yNh2ok\
    x1Zclkt55yWvyoYgfhRc/uPJq6YoeVV2GAHgfOVV2fD1nw7t/jCe49lAdSqEj0QynuNzQvqDeRDcp2l/CLe6WhRCilospeIhX740W18+9evWv9HS\
    K4hKcKQICf/YrYOstPAB4MU+n8n7fHZD0QCN66eJvnzWtmU7WdMWpNl9VAznvLkyQbFtgvn+bFatLRyaItVKcYE+MqLX1EChY10qE3X4y7VbU+Dw\
    YlbUxXJF2TODcVFARmLPMhwYmWaTYpDIRsYrj4HJitcCHPONCEdsLGaHJ+wylBTvybNWOtl4aBLlG3LFxOFCpwDWLAqcfqg+4m1ZHETKMjaNNIck\
    8OTAlzP/g8XqP8+g0PZgJRXvRM0yIOaQuB9RLE46r+yFAPWh3ARlmDz/L7D46DjwVEuSgKfKgHhkOryq3lE2x80ZS58sj5K7WLERQmRwCh+zqZos\
    VSazDsxlKaMlaUogJN7URB23JYN3p9FMjGb2KXuBcRbhqQLOIekF2lkTxEHuWRqFnyBNPKqlzLmVftFHudqec5oiAzJAYsAD1yHjzjlYcT9KmlMq\
    M9J0f2FeRsovi4NUYJXHUymUuFAm3siJpX8mCnmdSeNT0uYgO0hFeQiHNgPEyLhC2HDOAx23eGIQNEqufHwK9rbZJ0J1SuFDSkI3eXWrsvAIfr66\
    8ba758tfPP6FLbzF48/WZMDihGN20IfjmAxYyePtop66TXUbK8oqmN9PHpvSkJFDu2ClX1mxuby6vK6OVcFALWo5AE7JU7elor5sXc3m8loXjWEO\
    NRwpJj9ie8VGGbF/ZmlF6QiYe4PGD7sypA3A1MRpVBXGYT/1wifTWSBpoxCvGWHZ4w55pNrH6Lb8U4aNuDsNAvnpCVyFZspjoE1iDhWQX4aKybZz\
    J+zUpImbN5/drYEuKISnxSe3Qo6MHt6z5hnYtuLbM8zH9mUF4EmahhsHIseLbW2sXWgB9G2qDFf79kLDumDakN4UBmdCry41WQ2SFkYJQ21WmMzK\
    srrIyfNwz7AwhaGWDVv8qiiUJhdsHyKc5ywH0yHOc9LDNLHznAsC4NHNgU55rgbK0VkelvduNCB5s0P3qYDdw9iCrZFZ6ZdL32m0SWktYUb6Zoc9\
    SxOjkkr/0gSBDCxf0linXOk5mia7jFfj+ILZ9o61WClNJjUDCNMMLQfOQXoRJe98GKqRCx5j0X7RUZ6mlu9Y6xAPbySzrCgi/NvFegmpFBU8mVN2\
    Qdq8XyIqDfV5R4JDiKSz/78GuemCNnKoRdj/o0DuLoiePWFP1LD4Or69761DQGss2w07fKMK+KuOjWby9MullnvqpSNlpJPdKEC73mvSfYB+SpUB\
    yN+5mCsSQMqKf6aIyLRm3luxXzuBK2VPLieR70PwjgTQ3P7GJt7bjnL2ewORdN/Q2MSeiPt0vo+ORTxaRiBG7F1fVAzefso8oRFQIPdUr7NlIcwd\
    naFxDY5+yrVAUiaFkozTSdKRJCPl7ohEk0OJxupEHiTyTohIo2xSfTKYqVPZHKiMAJs+dYBmDVBxPy20ki+mJTr5Ui28mquS/5rz9F2oogAs95Xi\
    Y1yUTR6gclxscA4gYu1yK6NaqtMZbdES2w2+evhRDcLwe4B2crmVKus/sox2oW8XfKiQ016+2Kdzhf1sp77uBo6nurYKOUxX60Kmabp7nMryLtR2\
    lx+fXVMY8cG1dJ3+oER/MEf22B771l3PUuMbZTNTBuBUE8rnbrpH5zNBY9iM9jb7Cwfo3b73FEWke1+oglm6PJc3INNZKY7YpNgVleIBer9OMVHT\
    1hmykfQdVPpBf6g4D9ZeaLBVteRgT5AJ0Q++nnDtYmjyBf+4YNzXeBLjL9+OJq8LtLW0M4l0OIYov0YS5RPip7enyg3sbFl2DtK84bFyrr60tj6+\
    rQTiNroAM6VMHP4bIClprYFdUlqSmJSXssMIkIR1jZ17JEhCNmWFfXxwlQtFvglV585O4Kbah/SKd8pEUi4supwMOXl+AsJ6Kmx6E/jgp4fsfIdo\
    wqV5bzIaYQsk1FYjLEUFiTTCBix94yvOF9IFBvB5EpNai9GjmtRy87Z9oUkXQTwQJW322cGbLaMVBgx/Y4kwSUMnh5k+TxkDlyi5N6os8d7XDjVS\
    9/DZvMEARTyETq4EyMpwIBPLQjCg6XyKV+wq3alAQd4G2MSyEE5omgJzSdqDHN9KsPhN6jBG4yyXnliP8lCEK8wWy5wibPRoL6VL5Nm2PvV6bYyN\
    akiTX+4Vk6tR07E6sKuxu7VrODSH4d3qQcvsw8JtRtvaQQfvtzziPSGLYBt9QDdoW7cuvb49HsRk8v7iqMlhlL9XUFm8T2I20ES2P5qyEdK1eYKU\
    ZQlpGxp2ilGCHNAyPmxYEfepOvySOmNm6eMoF7SNlKD30zjlGqMvJ1hSqDw+u9RHv9f2i4/w0TppEKIBuBjfBmmTH9KmedWsaF1QfIqWDNJSuBjP\
    hj8M35dCFztA6wapOkWqWyfg4SDVsi6xl8qtB1GpilSQaJ1yMxSyFUFqCGTRZSzoyrByVpmgCjugkDygxFtN/O9KIMCN1jq+yQYvcIOnMSsPV0Y8\
    MyBfkE9Lh6SUwsFm3faZmhJC9KPx3P7SLGhFua67U3TNXlBWIhhu/c0ybVw5FaBsrX4+vlsHqG0F63WNib00ulA1uTRIVx0L1doFv/OxLOT3lnJO\
    B3VOOZokGOUv5G4u4r8gHTqmC1QjfHU0SfBo8YvX/YgrjL9JtiQBJGSxEZ615nB8vNTxhHQZZTWb4M+7Y0tF9eqaLfHPfuMNqDK0yCo3gQsBNppA\
    Y8fQ4CsxB7lUCo424CQwAm3GOHmwRx7nkxLFulT6xlytApmIOTIpcUjffOQe4dukt1LjDXxuAZ5FuTvhRYFJs/Ei0osJz6XbjRntzxSWjQ0JZihF\
    Yin7gOOpghki7SIEXFlgBTmM3rUjWKZY3zvSonLSPncObSOiFHrj9TZiSoVeFmX10Vhr3xjPs1aluoFzQwcgetSEszI4AkD/J/APL+cprFxXFg3L\
    +cU02GsgAefUS3P4atZRMvKO0jQ3J+VbPzMfA7RwFUTaCIuVN4XX4UJODVH9BLX8F8vqpk5ChAOf8EyOpZe//LPPNLKABEISprXsFkdXY2tAjU3M\
    AhmUCyQv0Rdxnd+G949P+eV/IZLS8OHLuYkt+4Zdjzp8a0It5TscImkcDHHHh1X+E0JayDztfj8pvonuRLjJZUIZn4Sa1K3w+iN99POHkUFuRhGz\
    NMmdhJ++RXEn2jck4X3+jlfukEIvvlhKKvOGtWe1/PKSdQyfqMTay9+WmtbNfXSxyQd06ZDN0fLRDxs0D+cmLw2bzyMir2XcnERE3mrMTaMjsIu7\
    cg/quFGC+blZglIv8RIT8z/S2DmW20AfXGpSA95FHCB4XA873O3a2tnOVjXllx7aiagsTfE17dIpL0rTjm8kLb4rEibCBaq1tBPbWhj/oCTfiuHc\
    0lWUvzPQ1NjdGQAuQlRwWuBwKQSvGc2YkdLe+QKL0SpXIZs6kookVkvSWe+CCBfXg8RSiUMJuGfpm6cQz0bgUFpL1wLIf3O05NvDh9dNBtz0hvB+\
    NwOJMDHvh/G6zWSx7x3nEfz9LgT1u3v44O8SvnBkwd+RuUQrfO9Iw7qX0xEs8wfecR3+TrrUzUP7kMlsQ5pt+BgXDK/XDJmQzbqQqBnZ0tWZf7Cx\
    RT7HdgTgjgOBfLgjNwPHzUOP0uMSyTCRJfcTMMl+Z/VSSUFfPEO9Bj2bpIX1c3A0/N+2sP5AXOiL5zGQHzbpI3Q8ShmeHLrFC158FoNu0Ze8TXb/\
    O4Ju4dMUdiJUC5+mvGF9LWTws1laxA8GXpK+OQhulsv8+0TYTU/uo6lhM5IZ6iNxnSLERa0Sks8cIH8VLmFNcormZaT88jRo5yCVFJ2lPOZNV/RQ\
    NvIFfkWOMmnupYwiWLwIPOV/agBpcZZ8TIpfgstTtEXFR+Mv1P3WIG3Loh0hMn+F/HaiiqpWo2Ik1wSp8aj6qkbZ0/CT3UdpG7LxXZkmETVUNVtV\
    hGSuTjuX2RmkA3UNqXz1rgG6vi5I8DvMGaA7Fzv9ugpoWjarOO6TUcXex1XulUAceFdzit4fVKVwfqfowVuPPEYXyEKPOqMK1Tnr/FjI/4jKbovs\
    BMV3PCWVCulvQTpZOCqbxoMBmcBr/E3a8iZTCw56WpsBf4gH7xidkED0Cp/jFHf7QKz5r+fpBePmsIQHf9PiMCqhjT2GU7lNciqJqaS4pov1FWUb\
    4rMp8JpKrS7fXF4LiiXEWfO2XVt+ySaW/++or6gqr9mkHSHB1XiVI2TUc6CBGZWl9eXaM/L3oEstOI4JQzfaUvVu6XmQdUkQG5b1WFor949CI2lb\
    09qye8+wOoql8XUUlgY3gbdkGph6KN7duKjnPaRNBnmNITgimKvF8S1S4ndaFF/FXMs0GBUrS1B/EsQu/CWL8FVx0uzUXO0WKf0pc8gj/SnttC0L\
    aJY2Ns6lPA3Arn0yS6QnpnalzIeJX1p7W31L017tHWg5af0eSVYh5LzHoxDUy9E+zcnFnrme9rbakMPjzIL1FcP6PIIgs4J/2WnvJRRImBiMo8dP\
    D8F/xCou6qh+5LJ8A9SqPZ3vZuZCchFbR4xQskmxGJ4o9sOjcEIk8P3o9jY520JEUW58K7PN/50ooh6uZQCzcQXGfTc8cdPQuS1a2v620bz3UbuB\
    YGTj460nkylWnllLbI0khm3W5hj+TRHwcu0r1ct5ALwdoqsNOHJ6I1SCiNHI/XQNbGectTU19SF+P+I99+Z1dINB19tqRW4EBnvaLhlBS9CGgqGf\
    J1dDOzXeProF3N2t8TwpnFM01TSK949YUw63PDbjmXKMlzAZ1r2XN4aMiHt4sylPNq/2ZCPpyaasfJW8c4KmyhA2SEjnGwdL0h2YavI6X753SwOG\
    6ZxihjyxlYbkAqbKZkrXNr/0bZvDstF0y61NerVdAJptiT/H2UcX+fNTrw35t2VI/zaV3XxN5OXBzngey0ovZurEBQ+jUvwzzx+kMkV5rFH2vD7+\
    fC1LPqzPU2RdZ/DXF0wcoIpBqoEeZRO81VDylpxUzmabf3JQ4XGg9CtYzac+92kj5zRZVfmetRm8r8pu28nqCpVujTZKLjlDmwBkNq+fmktAol0A\
    77Vdziu29tEuLh1Kmj1K/3MR/+0qLJo4SK2plONURg1eSAV0npm65Qbymxx4QSfopC6dAKY9SvLMZSz1NF7GHahS3Q9Fnk41SWfjQ5kn6SAiPV07\
    SDc7yNa2ufa57z93CatT8GdvR9Hdub+lidd/DK311Xh2FFb6eISW13JllpRRfIor9btSNlMb2NXdhS0XwBFmd1ujdqu3tCQjkR17wkFg4xhWh0Li\
    JJIup3apXWtYKTNXf0tHS1cXErsPqqsoE43qYWXGw+204XqtjyJ38uAJO9EidyaPSFU0LWQDMkOKh3X81TEKKWK2FvgJ6GgyIZAuji+QLgJJNB6W\
    +UlSUAsQdTNbkzFuns0XwGhiSVKSs4uI6YOSBGKyZfAAkjGI3bzhrDQAmhpfalwKx6EoY8YiSGRXAzI1KU+gtYjW6QnbUsSTT0qTili0Wjd/Jo0o\
    zBihqKBa0IomEljwESOkdy6FA2hDMmAW26S9exNPKnx1mUmXQ+mctqsl0NqcEEDQBdtgZQLp4W0zYAc7EWHSLsPHnA9En4taJKxeE4DTJN7nyGD1\
    XEClEEUegEVKnE8beqAL0OIjDWOJgToodTceOgyrs6uj6BSJytIJgIlr4SvZWSmtQmcUbEts/qzjkVyfyP/zKrrRpJtgqHsenp7XIfDqeLg6x/P0\
    vEN5el6nICfueRuentfBAPduwKwlDHWBhBbW2nCenun0AD1oAFhtiJnYQ4gBExFNNp6VVAU9jNCrZsgBUTNcqd81AKI2VHq6RoMmQ2L1FKby04Kq\
    7HY762QcJuaqna6pKBRO9R0FIY4I6HFeBskSFSO+PNlFH7YckACicRydc+IdNI9/Mez25KE+6jcoaKO1uAkx/Ox1Fc/TaZPOAGniv2xtbiCQzTBO\
    UbaC8dfo4wZ9LEnB+Cfok//rgvFX4wrGXwdv9BmTPkgfGmPQp5OSiHsR1CdGGv5G8tLwL5+HNNwzrL2JJQ33aWm4T0vDgUSi3mdJebgD1IX8HSef\
    p4QsUCbw1UXa8byY2bFc5sXy+2CU1UfTIdyeCUfzAv9YZoj8zKAVQX4+p4/mW/LzhdIADtl8T6MrvsTsxPRTtOgUXXiKlleqMBargDoyka/XHGWJ\
    fFGQ1vXRGkCPVPfRJb3UzW+vwtOjNIYf1rGc3Dv2CbpcXW/3XRGknb49QbrS1xak/dVgaw4UD9ChM3QdQP9u6KdbfLcH6U4ugNm+dwfp/kE64qAb\
    +ugAZ3GUH1/CDOKjRx6mdBR6tE+K9ecj5mgGfcpfeJqehGT/A4pffE5CvKT8mxYZdJVBFWPfpK1eoFR8SDf1Em3vBsP6NT3k873AFwXc2gH6SC9N\
    R618J7lO+ilXjGsEEBX/AJ0aoMHjoWKYNRp7hUEf5exe0dLvszw8n6LP0ufpC1r6/UX6En0lVvp9bq7Ytof7G3+zbNmxkNfm9I17hkL9LZdc2ZRh\
    P5PMWcROWd7WzaSTsbG2fGNpLdO30yqHzQJmNutqKlfzDr+mvLqMP0pdXVtawULB1PLK8jII99bUVFbWbOEtqbx6U9X0zaWVLCgXNH1bUpm7ljW1\
    DjWAc1EqOi9TswkhTmqs3XmoWIpxOuCnoc1pDNy4cDNRIkG4gG4sYDkjI296NAsUDo45UwbH1Ah7zBGBv8qM8HybWTA7mSZ5qJjmGjQnmsY8zIzO\
    Ph2Lwt0IqrCpff9hGUhvyCZXYfNIStbChN6S5CKb21QuBazWAoSwiPLKk/vi0sSEHWZPjILggpjXy5KoA1QDMZvxUjuDkvCHPNfkpytDsaJWKqkZ\
    8a+hf136161/PfpXxozyTpAxoyDncfGuO4bzwZ57u9z0iK4BWKovI6WffC/SWHkz3ilvcuRNbqq8yZM3k9LkzWR5M8WQN1PlzXSXvJnhZa2eaEg5\
    SWNZo3eScliNd5Ly6hrSTtLkugbjJE2ta3CdpBl1L9KsEzocDjZ7ValMbRJr+Avz+mn2Cc2w+6lQJ5iqI0CNPUmzGjak+F9uWIbyqlJyB6io6LhO\
    v4C3d5V+LGcPiZLHJ3gPW/QqieO60CXy3wv5FFGbFaslaNnKCdGb1QevfOHZIhaN4W9K4s0qeptyrIsTeSf8QTzpkU/uLRU11cPa3c5i7t2nN7Ro\
    JVwmszBjsHUN1c155VYW8ZxT1pavrairry2VpaqUcOwu3bixvHq1egDmNrOq9NId5ZsrVsscStdqFR/EWK7a8noNpepTe2J04CBPVD0anxuhRWQy\
    MquE1m9SD9MoQcs9+zsCu1i+JgX1Y+0jQkav9PkjNuqXeEqt3GXT7RgW7R8d4lvgQw8s6rDIz7LfYalHY/OqRmjGElh6Nnc0wiw4rQkBnexRX0eC\
    9Orexfm2H5Ra2OLhv1ujU8tvU/djs0r2dE0NqNjaniamJVuaecy5yMIRAKdyo/ewnEYqdmWXyUu37Ah1nd7IIsl9+3XfmiqRFVgiBK9gMwUj7bFQ\
    Dg/Qbh2MorStrb0b+SiRbTI2tK6A9hWXkUZBo+MydLZXnbdlrT3MgSQkQFGv1SaTYf+bWCf20JxH0MANWlQH753STj1P5fGfzDzGNloD/6uNgm5/\
    B1tkX99kaoS+eOq/XZNEEzS5SoI0qUPH1Vvi7M3xAI43UR3ItAYJvqEDQczBlQVhMDxlDFiD+WFSGJnslOSZlGCOQIq+x+RTdCauroRh8cxQVA48\
    aoPfn3y5P4Sp3AHt7nRcdUEEl4OrA9Dv5+LqkMnC8IkA6L1aazeHlYiHlZxxJeJS1enWZwPox+IEvmz2Qs5bgCEtKybtPmeGoaDvlE4fHhbxvduA\
    oHA4s857IQocmVknimHZ4CyA4r0vvhrivYi3UAaxYJJqiIekjTuujiKa3Gw07xENdHseBtZP0FMGLCuTMLB+GtPcMrAOmXMoo+UnVIjoD/LYN+6S\
    R35+wfrE0eWx6zxv0jF6gXPls11tc8PZ+W/FivmIScexFCSXh3xOmvQikHVHyXNiy55A2zo+XpC0z2Q+e36I43PTAJ02aHA4a/Az0vMnCnVD0EfB\
    hcxEea+YrLl9QaricYji5cegllmJq09I11c3M9afMuj1+MqVT6OMEOJ2E33WpM/R5+2NyWd59UXjcy76Cgt3wnHv8g82dubLYyrQDGNv2NWijl8z\
    6euIxJnauFMiQtqHUEEffcukb6OPFLfs4Yp/12TxyjMh03Q8+gEC7T4TqQ0y6Mfxhf0uBFJOaYH480eIklxGv4gnuEdP/cqkXyNW8gixz39HfzDo\
    98moi/5If5LTrJ2ly/viRhn5Ef2fSX+hv74N1cGPEJL4HygtpBHAaPzLpDfRfa6WTrmHyABG/4YGcSaG4BwL9eUQSEEFfyAcpkjR/b26Q4Yg4HQi\
    1RRpMp1kNpDOZQo3pqKFkBQLHz0gTOzUE91itPAaYkwCvaLIgF42Uq8oMkW2IbLsdE9irBg3bGBHPWkz73CJXN7redKGd6h8NdTNnS7Bpebyu5a2\
    YoDZhCa2lcDDjZhsinwxxSZumH+4qO8RnvpimphhiOlDVTBiJro6FOpdIIBnxApr6bSimaPH/aYolD0uyVWXYCXz7DBkWQk8MGZ0Lo1wzsjvalcL\
    lJ9jGOaaYp7UgEsXDCEWQP+by1uAWGSKC8Ti87A3EuJCuBTOTBclYpkhllpi+YQUDIjGZyxA9b/wmSxWmqIUewav+zrWRbtEGXNljWh4ZaCxg8Uf\
    yxGk1OMSLFMDKSHWIsbCUjSqwhTrJRgaAGn5ZBWVpqgSLHNL697fLPHP3ikMG3TURlNcImr/O/ZsaBerrxdSkY9lAZtNsUUgTEgjb3r7eYEtK0jE\
    I9nryyAB6N4Ho0OegltNsU1sB//R3lHeCD4qvyDhR7M347PLTbFDXCE9dpm73KeieIU/U0/ReP5hpiBF7DRFk2iWameocPLtmYGNHYFmCRDFddsl\
    9hhit7WpD83WFC3iSt7DuJeqQBPwJl2QOM/QFpD6XbShzRTtYn/iMBCYO7wXdYou7Xx34Qic76K4P5R4wBQHxaGoeBQecbV4lyGuSej8x+Vfe75+\
    f5z/9aa4Acd7OBwiduKbTHGzuCURopm4TdxhiNuH2KSKO7HbRoJpoHF3m+IeEGUqeAKe3GuK+xDqxtkpz/ycAnsejFkX8V5xxBDvS+x0UyIeSEpb\
    haIfNMVDqCSiG+D+qCkeFo8khX8iHhNPGOJxe/wT8aR4apiIGNyWD5jiGVQ25HeCTHtN8Zzc2DVMBpPb4kOmeF4cS8pO5m7xYVN8BHYmGfta2iqi\
    Dh5r2+Q9wilexLQ+lYxn5ntFEDtX//mpyXWh1IwpdsYUL8ECOOSbiXn9sileQYuHxkBz8/b+mik+Fsehy0ep4kXM0U+a4qwkfiNcIV3iU7xa4ccl\
    6WtJcTYpg2M3PSE+Y4rPYutP41nIRBAm8efRI19I3nhavDFEPe4RXxRfNsVXxFeHgqFgxL/OhI/4xtuEhBTf4g098vCG4yTzeZZTmw4xHUuZSB4n\
    f0ZzfqdHfEd8zxDftbVEF98XP0jCEt0QP7K13tACOo/4ofiJKX4qZzITZ408BKDMZuCg+gWCD63E4P7KFL/GfEjjOpc2taKLfmuK34nfv9Nucxjf\
    Ayj7T9IG3SP+T/zVgIg6FvtA/E38PYx9wPqgCh/Pvn/iQP2X/TkaVY1ER2LayvtWKlgv8R+W1kYgxu5i0VznHmaF9BjNmb8rvxNEmcdBDofhEFHE\
    7Or2bqaSeaAcKTiPVkcOj3rHi3bAkWo60hyGlAF2NnW0AG+2aDi6M8qWy+EWlMcTaQidWJS/sxt0YZTFy/lh7YSzmB++XJAYBIjPgR86vMyeARH5\
    7eEEWCUuTrAk1dAmkEWrCmWbjrGOceCEIV6XVEai/KSicaiFimOCI89w5CZnoeKY6Jj0P26h4shJHi3J62DGXTimmQ6PI50/nep1pHvpGTwrMB0m\
    PcPPZnmxI9kyfpu9jkKknWM6RjlGjzEcxV7HaK8YNyaVvsOa7rhU1VavY6FXPDUmTbzHKx5QV0/jSmW33HT4HJlc9DJ7jJiIaeR1XDwk1o/SyBqO\
    1Unb0TjWnIcdzfQRR/qZEOUvgfejI+7H8L034j6D730R95l8nxWTX3bM92Mj7sfx1+NlyB4fRLjyN0/6VPggyJW/4ThBDtbd+qRXBZ7PkAjoPog1\
    5S+LIuWvX/8Wyoic6rtivp8TcT+X/1haLa8XaCT1hRHvF/HfBfr5Yv27RP9eqH8v0r/MdMrfZbL+DummoUIQrZS/pfp3lfwdI+MdreaSyqUfgjIc\
    8vkLi4pPw1vjNK0n6qdqy8iINSH8rarVJfKbHm2z9G5/P9X64VvRT1v66NLw5Vb/SdreR43+LAr00W7108I/e/ton3QtaffnpPbRVTB16oSpUzdM\
    nQ4CX+dwUZCu7aObcX1rH90B2Mq7+uh+zv29MIA60kcPRlz3cLKHg/S4Vd0P0DOqaaJCGQoJOJl0ciL+uSNIz8IoqpGr9yy5EV71Q8fU/YefJRe3\
    54S+PfUMTSg8K3F8+vnJS0d6yMONOoVGqQT6+5fxwWuv03iUwn8fP0WfDNJnsugLRx6VkVg7Vbn85I0jj3Emvi/301d1Kd98Vrr0fjxI30FIJXn1\
    /aM0hdv3owbfT/rpZyrHXwbpt0H6c5D+FvVtHlf4n3CEVi3k3nqL6/ifUB3/8yxCBggh6y6c1nPh5OeFcGYu7BdGTzgQqtDe3jK+7MDo/DG5GWlL\
    p44bx93Ikmk9Y37IYw/7q+Oqe0Q659l9SowKCt9RZBXZZDGem5ztL3yd3JliQi+lZYo8tIA/nVSoKn04KCYNiqmID5XuzxSz9Ot01G32UcRxRbpM\
    URTytObC5ihP64N1Dan+U2I+HgTFQsyY/j56KdQdYgl3x4fRbAxsqIWTyBi3XQbqdei4vQPqV2SmTEpnRhvyc93aR2Alxr83cZ5XDYqLEP9qnGqi\
    WCKbuPzII1YtuTWhzri4B21eJdu8utKve+Vm/mwN/96vqr2uMCg2ZGTeERQ1ffRxflbnPy02EYvkGxxkLR4eam5CxAi5KCU/ZxXXliUyhda4iFeV\
    s5No4ewvlT16lD6hri8TdFo0ItuAg1Sf6vrslk3Yy1N1LJKmDIp98MM6OyCuQtjhPq4s/zMfNRsU3YgVvbwXjvWiLk8lFaOr8WGe84rwp4cREvgs\
    zchxnhLXAXf3yMNAphM3FnPPDIpbAcDn4vUu5t/iOJf3yLkXVS3vQrAwseYsmeics2paRtVzOWd0d3iy7/ZHzKE+7jv03ylqHxTvdiDu2KVWpw+I\
    98AlXtQMivc74OaF1vTIYMILiwfFowLtqNJ5YfuRTmLy8xzngHg68mNO/yzw/D4TMSDllD49oCM/R00ouhuQeW/SOse/KI9fX6FjHg+QIR4jmnsO\
    qHr6CfbXN0PzrlVbOW7kSjwYFB/kAakM7Q8+XiBe7lBYPt7/RMSiszYfcZx7CiP6IJqfIf5yWpwkCoq+iEqzvvYtmg4gl1k8j1JCJV+nsQEbdZ5v\
    yQwHAiv5ukfW5HB18Vkq5ME83UPTi4Pio0cpc7LuvVPiVYT7GOXn19fxZu88NtnN99gIe1AXb/Np8fHYqqTD3nO50xBXu3mvgQhf1+VVvdf0Yo89\
    K3fI13ivDE9hOQ9aAHTwmt7l+ShIOcZ9g6nfwiVPlBtJj9qK8VzP+MfUohVrdDc+Lref1+X+qluO7E6JT+uWYQKrVctz+HOY+l8Mii8NiK+p2cE1\
    iGiRQamZuTNENmFJWCv0SWXrJi4ecirkqj3umwrYwZszIL6NDc15zLkcwarlZAWiZXaOU0/XH1bncc//+LrleCIn5C+wo2M/Doqf9ejG/fx1mhsa\
    mF/2SMPbfRiPnNCGVDggfqNbIH6eh2/OAsNS/Fz2s4odft1yNH5Q/EGQ6gW5x+mVrKAzmlfwN3/soayJqarGvFkMiD8/xSU5+8Qf8azwtPiH3tpS\
    juX1SFdLqxvuyhJvtl/kVN3w71TZDeN56Z3jjT60yB1OdEpeuJc38jw7xwSNwsccEGpVZZwDvLn1iMSCTXJhhp4w19s45MlblCOyL+LhYjWhnnzz\
    9eST9EOmwxXnACpUIyXdQD3gEPTnQCLE544U650ZWmOjpT0fv9PfOcAZ6HewDsR3WL5bz4gfNsiJ2+8YI/efEzovJv11+myN8O0u9GeIoqAjS1sk\
    OuA0vI4Mx2RKcUxxTHfMkFczHbMdfnlV5JjrmCev5jsWOBbJqwscix1L5NWFjoscJfJqqWOFY6WjVPvdXsasx6qVExxljnLH2li76H8cfP+7r/Px\
    HsJ/sxObGtoH4xEeaXI4LYkP3yaYoQd2gGtLNypjPvcnWJxaVlNdX8ua8fLaHZs2hrxe33Ebv1T4o3YOB91RMjy8uL0tHQzKpMkdp+k8v3xCVnSj\
    tWBTOePG1BlxcGAkF/XEJn9kNGpXS0dnl5K6WfaBJlBFwo/eaYTGfBi8TLFskabZA3xMVTY9MyXoujYdzwL8un9I+rqADM2er0Ozj6VxEuN0BKZG\
    CwEjMgFXF0gDdR2hfTTiPEUYkLiZUbQgC5Nwp72YSg2Ai8c1HpLx2NPDPtX2uO0WeOEQhzwVhj0J3HYLntAWt12GW0+M236JjWYd5n8WoHhqI8v+\
    WRK1OqHO0doe7GWma/QFV9cKuhMLeCLD7IyBqWF3VyCMiV5WkBAne2gJtm28LL7x03bAmMhYPUkgdlquuvHMaXYBITNsnQK7KAmkeOWInZBbqc2A\
    v+7wViXtISdk2HhYMeDDQMZFBUnvPbO3wpCzG3F7DloK0rcz7BFKp+0APpdAjG8ryP0GBcp4USTsfLS1CWaY5eH7NlFf0J+3mnQb3R6OV1MYXxtr\
    Y//XBCu/u4D4FbKxmkP3aIhGOxsr9yc8TF7J8PMXhY1B8OwBk95PDw5r7YJdrMdkbnNC2NLwEaAtTUinx+gJgx6PWnq8u5r0JPZrrb/lRDJE/INK\
    iYrsnjWpl547L8u+D9Exg55PyrLvBekNm6zhnpuzPm4yWTZBmmzL01Kab7d0buTpJS2qdVAhjKK0wOuPjA40QuWJG9GYZXz2+IgIL9FHhw9V4aFX\
    6DUDjpqJdN4vwqn1HXIExpT7BNbeJ99hGxVpWBjf9u7T0VEUYb/3WdAGn4tvg3cxfcGkL6IbdRDBs/Qlk74MY8PztoU7GzJCHD4OcqsyQ/xOkhgO\
    t3no+/RDg36QCLvhAP1o5KgNP5GoDd+nn5n0cxgtjgy1IUqPV5icy5ukYbFN/wZj9NskIwlHKPuSsNDA3P8jeuRjts7c/0d/NegvSTpz/43+/r/u\
    zP3npE0XvPRP7HJvmfRL+tUYg9700q+8VOOR4e7pd/T7MQZc2n4f60Ao0pLWQgnXeXlzj0wLhaAlyt/QJ70NSeJyWSFKoGWCd3f4Ppt/mSEI3Y/n\
    vxzprewAya/RuFS8kklSp6JcBJewYHoyC/unstpkeh9LGkKXsyRGl4ToKmJB8Lw+WgBdySLoShZbug44/qkMP65VModTlvml+3fJKVoxiKCaLOPc\
    XjwIXJtXaSNknDOK/KeplgUxtBkBQrZDWBuky4G8dZam5qQGaedR8uakstD1FO2FJ/ioXH9RTmo/7b9hWY6ziIVFnEEXXLYPccbvguzpyVwVJ+R6\
    WSnnOe4QCDrRnRsQwuRiGP4LFrZsNACyw8L3Ju4SBEGJSMZ9xRSjbtD3dYMGuMazCosG6QZUtqm6aIBuKXGy/BERXBYVS+nR3Vl0H0uwx6Ed7zlK\
    Y3KcxZwqSEe0GIx77RQt0OkeY/G96qKH+qROiPNmiVr42QI8Kxykp6RwS8q/Fqdmp/bQHJXkGb+UMn5QudQv0g9P0Ud0AQ+H9SmyP1gb+W9EaW/i\
    1osZuQBenQ/pz8nQ4BXqGHpjY6r6aExOKSQADPeiDL6HD6/UIGJrY8a8qpeKi6wxh9h4UaFOMUCn+GrxKRoYoJclTOzHtxTpQXzjRKikDHKcgx+r\
    QXpsZvOSYcJFl5uvg2tknaGzDb5P9dNnONPPB+mNIH3VihrHxKpOPUm7rwLqjKfUN33fDdL3fD8O0k+PK+EXNguddrwWZplnaDsEX4v66ddWKt4+\
    dKopOsdsm1b9wfKN/ZP2nP0HZ/kv+jf9R16dEyzrFk7lLytSWefjjhViOd9845dOLxH+bAPUbGnpamOmKsan/59xAtTo1P8PY28Mj582LCRaRmcs\
    Z6W8XRTGmxXUOIlwG4tGDp32/3mcDQ2pNiYUccMdCiI9XGgHGUw6CaGNFSEnrtBGRsqRGGiJhIlunneLDQQhiM8NLJHQZJH4aBMR7r4ETvvDShpw\
    nC03aQUg2BQbPr9g5LBIE6lUi6HeVggOS0QVT+ihJFUjc5qxhFbDizekBMsDx1mFbKiEdVJsNTaCj5WNWY8Yksx61CnQso20CfNwswSkjcBs2NPY\
    UYfVxdy3dKDcEELGdV4p3bxzCxIR59uBcQhRg4cupysMQL7FJ/9XQLI0MvIf2VoRocMxHzMKZg8JPb2bWgzaM1SWJiFvXTJsbx0mT/S3ECCHAW1j\
    hQH76ark5I6d1G1QVxy5oxQgJZY7Ho5yU+V6Ty9HhQ3IiOJxlel0SAmAAMvN62JDgNPfYCPA9PB5etOQkBxJ47xdDW/NTMh94uG83alw3q6mu026\
    h9593gwqWnSfSfejRS5ukTx8ZIRkwjw4YiJk7EgZQNRLBs44OjzXi2Vi+W5C4iNoQfzFUmm/4uRseAKCpJpIQ/eN9BD29A9Aym9iRCxJ0jAyLCT9\
    kEnPy9y0CAwZvSCxNRFzRDpf1kRHpzkpaK62je7Mb2psa2vvymd9DILOdJZYflxwhuraw3v9bjzGPn7KpD5s1XCEQiz2fpMG4Js5Qvcng84kxnr7\
    aBjr7bTy3Xzt/0EU7wL6OI6AT7zDop+hWHkZ2lQ/En1GArJDovxp7IOfSRQid33is+ztY/G56AuRcHin6Q2TvgRZlI44HiHJeDvG/B76Gn3DoK8n\
    p0s16Zv0rbchlfTQd+h7Bn3XNhjR9+1h/WxFLz+in0hP2qRELz+ln/2vi15+6KWDkKj8yqTP0uf4wS+TBMz7jf7wD1JsyR/+3guX4hjcpr8kD6L3\
    t+TFLvDIxQkaEr8YSYeWAZjeaA2MbkaEmEmNCjGzUPO9s+KHmIm4nm6JS2Yye6nCzVzPlYElTqEKrzLrFLEkYWGlCj5zYSjyDDPIhadZEcus70qE\
    lilSgWYQDuYMbWzw1fZTfbV6uMW3LUiXsexkEMHKBom5q5LUXlqVkzoIuNpX6RBLLc7Q1Q3AGn8XHlw/QDf2060+FmDchYf34uHlvvcE6X38JEgP\
    BunhLfj8cTDnp4uD9BRENVyvp4P0TFg0AanHB4/S9uzUozI8zbEgffgoVVkSi6fPcjchasyJVMt+JdTiF5UVS25dkIKhmDS+lwpznJZ04GN9dEza\
    6z6thAOf5H9XkfvfdKFB1xt8AJ5ToA5C3bKIg4e4k2jFOZqszXL0cwOCBQg/xou5MLc+S6/r0ZynTZCn66rBoHA6DwPg2PEsN6V48mn6lBwFbf6C\
    xaC/jpBFXN3g+zz3qF913wB98bhOzStAp56sZ06mf4C+6lfDPnmAvs3tteQGP9Byg59zwl/Qr+m38up3cJqnP2sjGJYQ099ZwneIKd9/pLmj5Qcz\
    vltyaTZPYvxNHCI/CJHXMeKDs1J8EI9+jyc9sLSBvqGHcgQTbu+WEMFlpwNuzwxz2aMlFh9MVRo7wElNLNi2Kj6fYACvO8fm7UZ83eHhNZyFArLh\
    +cQZbcaTcRI8BV5E7U3d+6SK3d6fUcW3Ncg1UvYFsOT5ElR9ivyqraV9LmvouEpd4Nrbmhs7msvUPR+AUxDZJnVT/ZodFyLEz5AvdEquz3SaadAM\
    WwjqWQjtAup51WEJAzWpIH5Gs7etQtv8ErEdFjLKAVqx7Qils21VQuyesCN7S4RzdLQRUdN5ZDK8hVC4i1csVYM5TwssPAdaOlu6NCW2qOC86m8J\
    l5LmkWR8noXAC70wlgNVOPPxuPNl4M5dcBMU17hgQiOu9bBQdhVmW1k4oshQ9mOkz2EwsITKTVpDa4flhy0Y+lh+WGJaJcMP19AlEDXb88O1WHOS\
    HzbgLG3P+G5OxPjWKSFFTojxxQayzWSN3WXJMHkiZOaSelV3+5CBTsRLTlfSiEVhThpQUrswXLvjM8gtikHeFEKeP28GuY7aIZbIiWCQke82TJpO\
    jT//NjjXGgDRH4I4ImxSogCFLqJtBogGX4S7LEaUl5mLruP2bXNB+CAuS6drEAcqmidyQfYgpqL/rJCf6V3tqJWE5AJ7NHtbGVpyF3robjhJlsXv\
    B5cUMmzvnjFv0SEP3UfvMeh++9BTzZAexHHzRW0smUIohs9FBecbsceghwQ5tpUpwwvmseWBAomlR9mdSLFCYiHWEkgOjgL/KUltp6AVsdmMbPP0\
    0AfoWUM6DkYiE7RqmL1OSCkew4YBwQPnzmuG1/8+oEMWzB6Kj1hcMBxCYmThEhQ+xtrPgO2LPWbbC5Qekv6ktXWrQ0paDBl0aqi/OmupgiYrjAaG\
    +qtLRJX6ju6Am87QRw3AukfMHg3LYtLL9AoXUF+7qZyrVDkkAXfeGXrNpI/Rx4eV4wx1flT8yXzNn0BtK+FoJe/BpAY/cWsyENooD/MZHvAZoyww\
    V0B+qzSTdbifTCDInqEMxFXKDNLYfppwPJQ4TycepxVX6f6TNDFI0wZotpUIzoJwEwQJOkcmnqCVxKOtXAuLgjTXqgEfeCpTUcA1AP38df9rJBCk\
    /lUSp2jUAF1wnJ8s6aErz9BFDb6lvuW+i/uptJLfL5FqwkFaJ/XDy1iNWw3uo66qEC58rBDcIpja3jpAlw/Qzn4KSPhvfsxiWs6Wr4N0VZA6tvCH\
    B8CdvFYYpKtR2jU9tEyXdq3vel3aNYMIU8wFZaqCqhDs6ILI739tfT+9h3mYV2k6l9xLBhPpOxVc903870py+84xE8cqY1ZMXsTjVMPa5nPMOTKX\
    kQI185Tod2PC77xlBm84Hh1DCr37imIBqR0t9t3MjaxkxuHWhpLUlxc7U1b0UkVO6sRFy/O8Ux8nd553+xOUUejdHqQ78/hvSy/NyvPmP0W5hb57\
    lNNG3gDdWzcA3u1KfusulMluSRETs51Pnusv9E6VQORXhZuzgtLOMQvBzNN0g/deaMcfRCO81iOhH42aeA6zMzod5lEPHdaNyZfYv5hXPPBnI9TG\
    Nym1sUTIC83C5XpiTeYGP8ya7sfhpCKqil7HVBMNgqcus5ZF4aqa5HiLJjI3t9KQBfFmGpqrT8ks5+sKwAtylJx0YEVH8UzrpbQBejqcF7M5WasM\
    3myBwf7BUDYfktlcoNdHnsrm+VA2z/eS5wy90NBPH4nOao3B4lnBQlhrXIu020UmPnydjEL+Epc8naO+TF9jyOBoiHSqvpzH36FbclThL/aQVxX+\
    YpD6uEMmvxD6PpUc41ZCaT8YGoLQ0j5Jp1V5rx7TsUe3w2lCJsrS3eTy6wWqU3xC4zfXcb98MpafnJI5889lY4jwN9men1SMli1HGZ8vi8dTuuEZ\
    sbp8Y/26eEFWV4ZOAse2VXw+7W9nqj8aDFYxehEsphcm7xlhFjNTKnKT4/8sXtHiduNhJUlOMU8Cb+0PBPZqhCN+PBkhOqdIBKJWEBvQ3s2MKq2C\
    D93dja2lHbtlZcoPAd8KZtw2MTrfASYnkklrLPjvs2jSsWE2vBqc7fsDEoKkrAykpUDs1GKg3afsDRwe0rUh2nseLTBgt2LD9C4ERT7MCWwAsD6e\
    cMPD6/5CTI+L4okq0mkpYiYwwzYxYcdoTXUInixJhAfZQSEVtVIWOpkG5mqXR8mi480SA3xdfAtUXkReYOmsr6uptlB0PMwMbkCjK+OxLkhRbfJB\
    tvFtWJ2uQRgyGcN1eNZsNTjPLVGIZ5UtbXsDzSF3mc3kTaetsN/aNlTZexmQe9+mpbtBV8QjQHegbMvvYYiXyi5MQjBfHoXp2yLD1naGICcl88cC\
    KKNVctCtHoXu245QqWmBQ/vlzocx34zZyBOpEyrlEcsi1qjgewdlKAqUIZ0NsCHBIwsP3mXSteDZUjtZQRiQ/FFFHEb5BivGaaCzqXG/op7LUMYt\
    mBW3DsunsdZYzPPQnXS3QXfZs2hSY+ySUr4KbMH28TkqXBLyd+r2uTt3tXV0YTewIn0ZLW3NgUPQaTsLZMIHVEKX6RnlRsIHdUivNMi/SrtUujIX\
    PczpikouuzbfPcrjggWes627tdUFabcTuIouMGKpu3hP4ePjaXrGoA/Y8wky3FZYtT5rmAUSZh8+SM8b9CEbldWz4IymD5OPDk0l6MMmfYSOcxWa\
    A00tfL7ExASJ/pTZ3D28X+1erdLyfGdt8eRw6mrJWK2R/HDE7sIMVpbd92CzNrjgUOBEP4adA5KReEo3gaQknvOgJzbhKzCFj/WKigRCTRa4fIx3\
    kNA5q/a8xq78nSwRlZveJzB5P4nJWxF/8oZURylxVUcOFRlERsiA2ZaQzFskyzYGLJvP0v6oAB1IM0enyfKnsP6oklNOeFiCf0x6pVDRiFMlygIr\
    K3ySe5CILw4Zt9XBDAjyCHKtQJ/d7/de4722n2Yxx7AX+RUyKzN3sROZeq95nEy/k8tgjmCtlXAxq4Xm4mlhSdoZuqDBn9oPbnFJiZHtZHq3KCct\
    xxikkhTyI/lK2J4ePfdlvHOeUI9WTDx67sEztJrZzTUNvnX9tJ7LrArSJf206ZVQ/bPIeItl+m9RnsDvNOOf5EmTtsk5uh9+Czd1/v1wrnflB3QH\
    oN7P87OjOlIVcnqA/7bx33ZEWoH55RnazJT4pVURbZ9e5M/lJskG5TqvUE0apAZE1Q1V+vtFx8/QDv60sdrv3ea9DL3h7KX84tjPdgKlAe9XLnZm\
    O4+e+1Hxca7YbvxzZXiEisidPv3flGnQVpH/T0o9x21O1fbETUxm552DB7d8INEUmMzRLb9Yc0BTdKHckpJ+2lf0Gs3rIU/RqzSPuU9mUq8KFyZ5\
    oDyeDsxJglPgA0Zn1qX573oMRz91V8oIWTK48IHlXONDKyaCiTQnerc/Tmm95/5Q6Ad/c8DZ3E/X8MBt4ddPkIvH8JLjhZz++iDdDN3XgeW95z4e\
    Kn80MBKyYP/2FmWKCVwDPht0Da7WWq3LUdqyXG/3EwSMgQPGFfyv7+Wnab6sknEF10jOmdt4zvhlimb8q+rB5Xu9A3THe4/57s0N0v3L8x7Rk8J3\
    hLnZ9x8L1cWDvljLFRkDXqs1tLAe0N26G5ku62XmTfUEF4snsjJPUZYPMcFgDXxgIRfz8Lnv+nN1LaqKfI/w8umhVHG8yPcYXx4ls8j3hHzm4gF5\
    6jj/89zxLf6ifnrhOCIHMF1wBTNxEXPeJdx5b6Gr5mU4Vxv8zoENWldxrjYwHnOGXoR+uI/zQhMVW8Zbi5UVbzkV6mMmm/XH83T7cjHX92Gp5D0u\
    0TdCzUwJdxKz3WMk6FKZ/nqT5i8ny72h6AmNnLDcn8dt8xbxNXLNC+cwnZyjVopzQOrAJBaQZYSAC/hWTW0HiBhdRLFu3XgUkfu4taZD1TsRWbtR\
    nFS5JODTnVqPui7+sAUjh+0RHrbwy8zQqww6dx03xXEsYiNNTXHn5a5EVa8OlbdEy82mhnJ50qouskINtsoqLIzq0gzOhOknnQkinqco4ds8mIv7\
    cvNym0/SQH9YnZsvreWReJYuMTe0db6GZcAFBYGrgt3zuF3s7dZvfGf/o3zS4G8oqEHI9mJVS1tjx+F1EvUzhhNvtwM1sP0wHk8e4qsjYqyBq3Zr\
    RW0aEx/8aDhNLTOvIaqi04B9s6K1+SSvqAm98fCZygdfhvUWBz0Umqu6d+0C0ZhJWVyFgx0QSOfI8mySMWkzNhErkU1ul9RFKYdhb4h1h26lbo9E\
    7OXG1nl4kKcYlG9Pv06FY/+wmKLpfHTPMgDkGsuzFMCo+23yLC4qlGZbbbu7ub/RlGKEM5lrWUxzK1a5ZLASON9z/7poIY9Y+/7Gq7plcit2NvRp\
    kgqH2MIFbti5q7Vxt4tU5Kd9jR17QXBa9thaBOMvsO3+eExFiM1Vpt8T4n0N7bQ3pLM0mWut5RrwLAQDCbWUZms7mAsHpG7+HjmBPUyJbcCkrLSn\
    gyOe1O/paD8IKYqkGlku7Ob2rJHujjDZrJWm1fENmiVTO2IGbSNtNmkL/P4t24aRGRWA1oigrlV3bWIeqGNXa/vB0BKKlRpJz38Wlkkj7SEyFDdL\
    L5sM2pkc3S7tsZOi2y+n3RiKPQBjtgwB7Kl2jPWVJu3FNHR3WAPtYT2vG6/aMKGzQkS5IqfCZHmGFmum8v7tUvS2i0+tdIm/SNK7aRQSMtmivLre\
    YMn+mMozlM300rgq/Vtd5BvPRNCEAZo0SNOZcCzy+fm+KOJ+Xsz7BXy/KOL+wpj7kkL1YJl6oO9WcuFAU5qaI13fOMNlJanFOanqNpwcd6uPnvtu\
    L2WUOM/QKKa1c5huX/9Kka+qWBcxQDUDODdgXvQCUxkNkiYBqeA8R7eBHGVhidegGfI/eBThPHdGPsax3jCKn/Kq1h2ap9G/vGfociaMuconienU\
    XZZzlSIqkHKxJirycx+m9FwW6Ld8gNLPUAN3aOsruS+5qhDvdd8WLczfpobONGLPuE7xg31zC5g8KgCzE/eMK2tt4fuYKIEKsmdiwk/szzUDR1d+\
    nA/rOxrbOvfLc8AoLSur2VTN6z0rPIl3tbQGWJLdtWepDupXsbqyfMfG8toddeW1m8tr4wmvU7giSL6utHp13brSDQrlR1jAB9X5ULgeCjR1SyuL\
    mRGS2Kb2tqbujg7UslwngJcVi3GA6oNQM/zBAvsP6pr2BJq7WwPNvOvxRrmRpRBWHgqvp7O9VdoqJ3JakUngttPSDNlzYgChhuE10+EEl3QHugPL\
    4hXNfdimVNIsTpa4QJ282cHss3MPnyJvAxcopQsy47x4Bde3duLs6+RWoW8mx0tXJxMkiEbLR3/2XD6q5na0N+0NdCGHpqb2bkzMAluvDT8VGTjX\
    M4fOt05LYC5P96XD2CxEy3+iJy5EhfO0bVuIwptWsHWYZqJdUXTcBTxPZfadPKP4QDw8d22gDVLOOn0fQdqlAHJoPk2DVa3lBuZuCxxU8zI2TF7E\
    DFYJ1ihLaz5clsOpdYVlFRxvgXBnraRS7kcuoqwRiyC8AMK+AInLmp3cGkRvlknPDCm2nzfSdQgB+Fr0zTq4W1QkVTOpylovSeLh3Mjk4oUTgiXT\
    d+5qgUTfn8icW31lGa3DQ6wWNeQNa31Bsl8l7j3dhk0mH2Bjpfh/pm36stBlhDZgCT7darLyczxut2slAObThoAycbsg3nwakuF09cnmlsBBOZZX\
    AC4rz8OcabOU50yIv0mYFIDZ9ZhdHe37ytsOtHS0tymV4qT4nYu9RQcAnESTdQBA5hYxDVpN2gdjh3FMHTHZ234gUNNWhlADrRvbWWwvbaa2YhnG\
    UnlXxT8I6/QmBmunje3NkKXGrZs6NJnY7I7HoR2kwwYdGrI/reF/OjW+kaeFSfbGZqWnHFdgtwFBA3hQObJdz0Q+pnZpaytzaipetu0nQ6HDbqSb\
    DegphihlimF5Fk9Zux/WaPOhpJiVHL7M5rAq4//X3ZvAR1Wd/ePPmUxyJ5MbCBMCDOuwh0kCiKwBlAABAlkgCUsEjEMyQCQkmElEFLXV6utSrQu2\
    hVbrHm3RIsIkERWtda+1tbW2tfvbfbF9+9rNqvk/33PPnbkzubME7e/z/7zozdx77rlnX57zbF8bZG7D9o2X5GDbxXb6XVKEkVFfWeeiWwVcjt5O\
    d2h0aOCRUDo3AnZoTcfK4M5AV+tH89w03fCC9IWoBZmp1SfoTqU2m9Uc4J5vi7Pyqu1qazOOR7GHJu6kxRKmMC8+2EX3gXzfe1GJHE9AInwAWTwo\
    aIZtyvatfDc9pLN0pA2QvsHOlapszqYAbMY3fRzmW3aWuNfDrO5R+iqwJQNt7QBkMfTFwJN7XApKxtkvyRxzI++dOp2gk9x1VRWVlRV15StqmL4D\
    zZD0I874sYipndbZXs1Zh5RiW1Q/bXzyCkJZza1YGdKl0qTk8VcoH2lf0+k5mMQ598ndcGoK02pJpPF8M7EUh8a9AoriKxHj/gTWrt8YgK5qQ+ah\
    cNID0rckMWz4tWJh5iD63kIzphoea9MZHm/QdzX4X0ptqP0mJpvFUBuVeQsWbn2xZ1tBP9TpbWm01mQUtqyteYUc5JvPYJCvTWuU300/0emn9DNe\
    d9RQNAmv2P5S8xwf/EKn/wabK7uF2VkdHV37OrPpV/QbjX7NS2eKHKfUdHU2te8NSoc8gnKqaxpry+vW11TXlQNPO82vZfP/QWeB0Z8UDFllYdrf\
    pm4Vjf4cY1xWYdYz2GzZ8QT9j05/pf+VjigkhWPvjMC0NGxjBkcF/6mTFH+ZgZ27GE33N3ht4tZwb6zmxqip3FTOYoJ/mvMJ3xnfZNN79L5G/zZ3\
    NrxZ39F+Ccv0P6APeWZwa66vrdnSEHGoGYnBLfYPXoqY6ydg/Rj/FqvsqyID753o+cq4nA2VFJGlC+nvSFPjk2mtgVGT1TaNMRnpJ24Z4dZFDlrG\
    VVZdt7m8tnwlipmriyEYf5lNre0QxguRp4thwhOFpFl0ZuvC2hnnSTzN0YlrwPunGKGLkWIUD174i62IUTfA69G6GCPGYq/q2hFSCi4JtJjEeOHT\
    xAR7eKqJcJlvUYWwVcqROU5BjlOTqG6sE9N5qAI4syiNAWp2FmCs/BgSRRa2bFycihmbNGBspqOTJJgDPdlaUbRcV2fNzuV88G0OWSKeZaoXxGWn\
    ibPN3jHpBnA5LJPyH2KeLuZL9w1MKtQ37atuXxlsDRxwi4WiVANcwgAcrMViCXCwApdACW0tb7NI5RyM9HMlPFPc+LbU3ER8c2CortDFSrmkYRKX\
    rVhTtryy3C1WiTWaYH71qLhUIkXWmSm0lqc+03dVnGwA21oCdajpEdTOQTtucAk+3+V0tUmzf8NDx3RRq4s6AUUsE7gwqTsQnhp8vvBG6qHmTaQi\
    aIMtumhAG2i15as21vEqJraa2iTRqitkO0t3b7dGqm6v5bfB+vY17aFoJIB9Nur0ZWBsNhWmOKakMdUTnQF5t5WEaI7YIZo1wae8Kemc9XURFDvB\
    GOrasbelE3YYKdJPkP+qLvDKIBcRuxWeZ2Zgf6ClMw7Mc+AnvHbliFbBrbl3gKmWgvWUlkD26pBAJO1A8/IYuC1l8yYrxxktvKl6Q4P3/jFJso2q\
    R9m/X+I/x2ihTnEJHwPFASjKrk1BidtCIfI5dnqSEcG1sQzsy01zdrs8YufAlebRWWZnmVWnxCd1cZW4WmJJyjM796Lg49o+cY0urgUcqS75kc2r\
    lGfOBYWpSMMYoy/maAebcSJFXtfr4gZxo8XNZ4FtVAzQm3Rxs/iMpH5agwFIrhae2bYL2iJD3KqL24B4CnGrtIsBnWLtAhm4GIied+jiswJ+eJmB\
    Kjf7tEdY7GmTD3LisC6O4JSWU11WXaMOacxxEV/UxZ0Ctk4hxaATtM32yJrmKErI94tM+VfF3XzCEXyOrk3ZgXG8hNQkLUb+fbq4XwA3vklyjgye\
    ES/r3VaKh+nBzvYmMCHNPVVcIdYwvR3BZs1kWhiSiHmD8zZi0tYi1qIrMqb4GCmO6eIxLFWZ7ZBiSp5i6gNoelICQKie0MVJEY46bk+ACGvxyX67\
    6NVFn3jiP+WAnQ/74kldPIWjoKuz3UB7jfpcOTvZZE4wuiMpvwpE2WHia6hnMp6j1V3tXEG7Cv9j63uMvit2qxd08SL6G8oEzNN0i5fFq5p4xVav\
    limfb4DEPc8uMQvApSZeT7RES+Xt5a1MhXD55Nhxi2+Kb4PEfcMg4G2hKsWb4i1NfC89JzDi+0Ct/T/tBEZ8N4++hB3gxzrdRV/igB/lQU06iZpx\
    /LEhT/zMLWZL4FzBrIds6aGgOrA3yIn9gl/m0SvI4He6eFqcHqqJ33KACntHF8+Jr3PYn0DM2A2GPPGXPJqMCfCuLv4mT4qBHbzMDM0U/5uHx3Sd\
    B4t/IsN/6+I1+joX7L088MZiPdbAxmpaenIPizsaTZ1xNYczfbTLrJQObzQHn83PGrRwg08f0Qdlg8ptJp0Qa1IgP1qqOPOwtkBiDok8DyWP8orj\
    kT5x8MuyG/k7Urq48cp4AMYcI43+jOdxEtJygoznk4COwzi3SSzvFxLQ0itVDohyPVMznqLpvTTjcdPcVIBPLREqDW2OufKDO7nQkKg3+3tovv8J\
    WkjMRl1ykpb7oWHnlAE9tOokVXDAuoYnqIoAy7a8hzacpHq/0iI+SQ3+Xtp6khr9Yw5Tdi8FJPIc7YJPH4DZVTjDtMfQXGyXanyOfqo1dCA1aD5a\
    lSIRYACq7eA2hDtho9BQfO5Uxf60AljaINYdp1m9dPFhmiZvDlaeon0NRRl99AlYRE4vcpp3PXTNOphG9tJ1nps9t/TRbfBGPD1Mnzf98HATfPFY\
    pIwzgK02kwvTj/aXhXLRTP4fBZXPGcYzzAJ5TqseGK/UPjyn6O4Gv+feHrq/sohr311kGgp+WVo7Iu4JrhPGyq5eOnqcjo27JkzhwAJn8Ql6wnE3\
    MZVBeYCnfLYPuvbP0KulWd6sF2iKv8ibVTzC2UOvlWpeLUzfPkK5I5y99L3sQ3dSllc75i/i1+N66AfHNvfSj8P08+P0y1444XXwEKymBnqHpZdb\
    5K9R1yLKfJ9GOys1evUDmKi+qtEb76GPspUDoOlwSefE3TucCDNcLQPpHVmXL3FdoNIf8hdN7KG/oKgvkvs4vYuMT9E/Go7Tv3qov1Q7Ra82eLUe\
    4Sh1eTVv1kQud0Fmr8gszfZmHxfZD1KOqv8QryssdG82EuAquyb2iKGHYRDgdRVzFq91U7ZZL7PPRqMewzWR/yHN0+gfsiK/co8o5+pwgZnxOKDY\
    V/M9dHDKivJKw6JgvrOowOm8ICy8vWLcfMCg1RdlFDjDYrKPyxkW04x6oWuGnBL5Dd6sgsweMePYZnFMGjYsZWl6sfqdqQrlo4wPWULEzJHZa7lo\
    GD4GguB0J9SBxRyWOzCLUI2JZ5RN8/l+znWuv8jt6xULrguLpdw2xzb7hotlLQVOwPNxYwGZkpvg2Ga+PQbn32FR3ivW5YuasNjAoxrB3sxnxcbD\
    iL05Ehtem52GNy5xnvwtEtvk72yxSv428EwzSj+bsus1cZ5nObfkMk1sYwbFqvdZyixW5SJI1eYfXDFZG/7OAcbigIZuVtb5FVg9/MVPiPOBIxdw\
    EMqNQdArdh1WMIiNRX1iD1Aus4t5BEj338v93swi/uoi9dVmpaXdLg3pHe8TMwU7PdySzADgBS2at1w3xcWyDAuVjn2efwJPtz6x30mbnUeRlEMi\
    GOaKS9XvQZV0FokqTVzB71mOYvSQ2MShUIl7GuiEL9CQkhPiEyaE3vysgiyY7/ObkrD4VDdp/Pa6Ui0yPXlCF/eIT6uBi5WxuCEsbtn8hDhEhFhH\
    g8fF58PiC6Wu4hKe3OJLpW6vK6NPSFfm2cbXXvexaOjm4tKcbhrpzeGmil0tcrw5L/b/3ut+Vjx4mHSvOywe6hUPH4suBo10GR3kHpO/oljV+WJy\
    e+Dka5hYoYlH3qdRGt3eT/PJba4EPKlOOfn2dm5ywtQioLC6bF/zyL4C9vA59h+LKziEB9x7vPs5cDZWs6BQqcTlyxoV94mvYjhoGA7RXYS3XIwz\
    Fr9JV/3o5+Py6wlKhR4a7Q1FT4jHMWh6sNy/YGrfsSRJZTVKbSU6t/t4tH9YnHrEcFcOSio6kHkYTLFaJxVJTFPxjFDOzUFjDYi9mIuCqTa1aDgN\
    lUNc9xeXcB9iaKDHeLRz9Z53UK94KbqQ8R6Sn5HnBhWlilmgdPuzT4lvNmT1iG8p5XjxHcMPgfghMwTeFj8RP5V3Pxe/Er+Wd78Rvxd/kHd/FH8W\
    /yPv/ir+Lv4h7/4l3hcfiA+llZCT9+B1DpHlYvnKGw7HMq8jw5EJ83PejTcxwzbOpt29/1snHx5ChGt6En3DyJkmTqP+j1LnMLUgM5E+/VBoAK6q\
    Lasqb1zeUF9u73ldyCbNNQVmjasqy1ZLdyEcuLyiuqy2oXFVTW1VWT302JqYzhw2QDgDjy1tUr3cW2nqcawMdAYqEMg0ezCwFwpuzJuSkUZEItXI\
    EEsMqS1uUROzFRold5yu8+IUkdmkPqTGqJhNSKSIMpEma3CdllQ7Zwr8pWXvNhUGo+xDa+kHhPCcNy0IBjabdMc+xnxp6GEHmy0R3EyZlGjwxx4v\
    11Pa+UOkun0kPnRkZkTa39pB8F57FppzDgsWCm2jgKc2jc5S2H5DaChyX6ADoYPzhzKJpT+Rygz7nkYCiyUY4UC/AxZB/H+AYxWrPHrJIDNYko4G\
    zzlpyYKXJ7MaKaORLij3SVWLbFpNFRrU9VLqZ5TDGtv09W5nSCK9u6dhSLKB6jSqHag1JBEKP7IhyeaIyUeDxaTEBWv7zJr6NeW1LvJgiJyv8xmO\
    19oLrEYlO2ItKJpppwZLgcQWFLtgGTBIC4psupBaNbh1T8dUQSrRpWWqsI86pPacjX8JaYmfvlNFjIqLddoP7TjnjvbmAwngzy6lg9LFu72Nk7TR\
    dzETph3WLZixFfZmTkjINNR3NQX2BZpalIpXBV59SqdrkFQWD40KqGRdSv+F0XJdMtMpxLpBpxvp0+ClRJ20LXfTzXSLBk224XbLB7r01qiTTUG3\
    63QIFvlSs682AowwuTAdVZVphu3+VVLkEOCltTOD+vv7pel+LvNDAq0tzb6dHRIfbTx02fLhrMzel4VGdyflemt0bzIHGjD9hwMNE9tBOtFw0z10\
    J/5063AlZHGSkdS03AUcwAJpjx5a7EOqrS0sRPS1GCk+gsQeHbyjjXsMGMDj6Tja+BLKHQUDdBoKQJmFhtWVacOfjr2gsuJP0/wPi4L0+P6Uaf6E\
    EFMLzdBnHyxERDO9oNOL9FK8V7jMfvVPqpyl0tqSXtGVjZsLWmeElN/Q6Tv03cGDDnyPvq8BaM9GTfQH9EMeS6bqFQuNTBkANA3hV/hHGMc/hgvH\
    ikF42dm6fC0G+U+lkRemzs91+gXmYrZUF+9qhfzDYIuCMjDh9HJC0HfhPW4X2i2z8LwKY97+Tqffg3gzVW6K6HdJnGmni2XmUFhmDollhl+PPFZr\
    Mc61rR4UDOfapgcFMBMd0qWxUwIxIXalssA9u+hF6WfL20050qt2mHxVzOKb1nCKChuKw8Spze6hsyWEWZjmn6RS4zC2RLnjWq1xLeGb7BxOL5rH\
    ubKcy2Rep7neKOvjp6iMOYcrqks8K4tO0KpeWttH6zNoc4lnU4blYYvnPPN2GwyKt0ub/O2WGI3W6IFidddLTcepJUztpU5OvkvdZ+a5vM6nL/Bm\
    Pn1BLx0AL8ebFaYrteYwXc0v5N8wXQsAtWthvl+K19eH6Sau+W2mNTKvxvFNKCZLu3Oi3wHNKkyfXaJ+l47NG3XwnLGew1fMd47R7qG8cc77KKeA\
    75vvp9xTNL7Bc4S5jqfHeFz309RT9CVu6nsaPPf10ANjwvSg58thOupx8V2YvtpDj5/2FzDb70Rp5jjn3ZTjzeyl3m5y4ffp0iw/J1oAhwQnmC2Y\
    5dkUpmezw/S8+8rsQxH2hKvAdbj/fH67jd8Op5f5PZd0+zWHjvSvkYy5LM/KyJvr+Ok1fvK8zjxGvg/wvVfrpTd76O1jkY4v5Kr3U7HhtQGqcpQ9\
    XZru/2SlRs0f4GjRzA/SdBzwY/Gjb7Q66g+Rlm7cbDy0flasrLjpv01/73yuzohAkHmdGWH6Jddosz9Mv33MOBgTjAAig5F5mQD+whxUCZQoC0fd\
    GNp/wOfGpxq5rZ+uNT6NPe0Om/2G/xiXE9eUxKddRa3GHXUXyaNuCgo30TnXaWwLONymUDGIpf8X28VJk8hPRnbFaVVYzrNKHKjstfKF4RCvAN6x\
    R0h63F5XPYNGIYrXxHkfE4PbXt8RDMpzw2gaBbp5vDS2wp1PGs7jbpLEEYu69U5Dd1s5+s5pCa1q71jewYKhDqMC52UbHr1zYVrvgqEH1D3TgmyA\
    RX1L5+6UaLvpQ65kRNxyp6JIciIwYnaaAoAQW/iRDzcRZ6tO3nsMdu4wi6tV7FPDFBgEKTAIzHPD0eow6dvDYMy5/GM8nh4abkqmeHyoGDOVe45J\
    vOKO5L1nNG8SY0/SOP+YkzQB0qSJMKWdfJJmmN8WSXeRw+T+Z7hv1PxOfu835S2GyxhEGKcSH8YrwDjpibWPzoZ3G1ufEX/55aEf3cx1xFWYcsZj\
    TMXN+go569MYi4lmfsGGjeXMoFrBnKuNVeW1jTWrVtWV1ycyiuXhOmLj+pVl9eXxX+DtUKbN1duy6pWNK2rLcVtfs75ihWwSHlary+sbyyorjUCk\
    sapC8soK+J36dHltzTpONvqOJ+0wfDfgxWjOz/KidmN1fQVz6iqqV9Xg9Vjm3eA1eHjRQo43QyuqLaETVFIom03Nirgx1m+sb1y3yZI9L025+CYm\
    kBfFvJXlleVckZhwZhYMgwrq6oq6ek7aKDJe8FQegVRqazbWl6PozGmMtllLbBVXVG6Un5tVvJDJ/4EtXrdxed2K2or19RU11as53fWIypS3z6zh\
    gAiWgr7MJ87NFevLGzfXVtRLQ+kqbghLgV/j8RbbjZVcJ+aS1lQ1VjOn1DCrRsxvqo5TDdpYV19WX4cX31K1WrdJfsoVlh+uL1tRjtdv8+vyLSvW\
    lFWvjgyHNWVmpTNuUOMo+gYJb0TKGTfyp5xdfW1NZSW/445YgQGARsPr3/Ohz/JajoPy+jJuwGjyf+L1Py5OXUP1CplJeSOiItY7fE6trqmvWNUQ\
    GX41lTwrZKFXIsZfeMWqX7Eeqv/LyzNwxEnsn6Vc58Vgue1WEc/giyyQ41geEUvge+MIfG8Mga/zc67leQg/D7U85/HzMMuzh5/zLc/D+bnA8jyC\
    n0danuEwzGt5Hs1PYyzPY/l5nOV5PD9PsDz7+Hmi5XkSP0+2PE/h56mW52n8PN3yXMjPMyzPfn4usjwX83OJ5XkmP8+yPM/m57Msz3P4+WzL81x+\
    nmd5ns/PCyzPC/l5keW5lJ8XW56X8PNSy/M5/Hyu5XmZPFDxMIB9cpy3jJWmt4xVzLUyXl+nXu+TftiIeWgkd8VmvvZgIVK/O9XvbvXbon4vVL+v\
    qd9vqt+3jd+M36vfP6nfd/CbcdRpyETXGMoS/waAUdyeduvCS+4cx6G4ipPtaTFqOHH72hC5r6WpwpOQqjUtp9NWgIqTZmSbtoSIt7FtT1v7/rYY\
    /fcBSFl6atvuiMIRkKWUnxSY90TnMggaEDxu5e4ZGj25Wa7YZu743i9/zqxTIEpIj4Mpco1r31tl+6YqakKxWG35KhZ3rWncXFZRr/xixJMLphUG\
    OFay4VI5oliUpqggvs9wktBaZYvyqWX7YNxZxGhi7d3XGpQwqUo33fLlpvaWZuXSIqtVKYulbVcf4ydkQgore8sW8TFa7lt2Gj4GDY85BqVtxh89\
    G7kpR52Nhhh3k6QoCndTIHHIt9reDca0KW76zUhp7gfttiKdl5mSqPrw8pTtZg9EvLzFomE8i87SaPZA+c0c+OTSlNKxoPI0lY0tadta285L3A9x\
    wxJFMwWGOaaF0DrDJbc9NqnpEjvewkqhNe9taTMtrLJ5WVkhJWupLKhXQrg2aAvqufCbIdGXDR7yGdl6oAHWIZnKtDVGNXgNs7dcg4ONtA1HINBL\
    z3BkoMeHjTYyK+lGw868JCp+X5JC1T7ZUOHpVP0RPrdZAOGWxHTeYVh5VKSebMmZ8RGDDQyPC3QKQD7p4rTLQgfamng9T+KQIPGKl34LWXBamwvP\
    eLNIP0dUc6eSqWa1hFa2twWjjh4u1KEyGQPuai8ny6E2YrKnPW0SSaeLgC85eIoI040nfBcAWD6y0/ZLUtNTNmCvl9HlEtYqLbBX6aHk/zbY66V5\
    dDFGy9U6NVHzUI2uyqNmPr0h7Do452vlsP/Kwy4fh2eUZdLLN6cP6HpLSv32iMgp08YJN9z7CYXRmsvPQyzP0FA3REweqaNu4LcaDrhHSLQYg5c2\
    NZ5RF7mdAMHTRPDsJpvSp6l8MHRIZTGQ0YUyoZuVBi6QWycU+Z/gsyGLT2dCW29uqVNy6vpoPrQfc4eTy9dLpcy49y3I9DpHZB6nZWFatVkKAoyI\
    a6HrXQXlxll8yFtKNep3g0RmgTKu8324BZu7zNnPdTS0m+udHCC1mzeh6tCMdqhmOE+WcYySpw31Fz0BB3yc2eRealSKf+hp1SqzlDCjoPgFcjOD\
    MXiYcqDC2BIF46mTZ8WMHG0ZZ8of85BQHy9WquOjZV34z0Su0F4Ht0aImZRRcUUBH+f3q5T4qLBF4yf+8IAS/H2CS/BJ+hRdI++upevpBrpRgZ62\
    8WefznLRTfQZ+jR5Y08td7wz+fkuJxGukqSnlhivA7ayjnSdWshTjIX6KWcBtMV3wWAcXMS7xjAtqmPty2NcRvCr8uqNVVM2lVVuhAKhf+sgckvk\
    py4Tc92jXOxGTgz2qAxSrW+ElGO4SMODF+INfpASjrE69w0/ZGcbADjZeHArqt5tyD6mKNlHBhBcs6T2UwjQ3zO2DsI1yAwq0oAsYyNtl/R7ttRg\
    aWrfdyBug1LbR4VNkJQFRdWxlp6J7aOliBnQ35sJUUiMFaVh4pqcjsGgsheORV4vSbskOGjGMRYWpFaOiBowLTN5hFnLDB4h8a+mfl3qN1v9uvGb\
    N1oJVZz83rAiggpASCoWE+2CVYsnL6OHhj1OBfJhpFM+jJIPozPlwxj5MC5LPoyXDz5NPkx0PcVPGcepoK7BeZxG1TXwwjqmriHrOI2va9CO08S6\
    x8013KG0DIZKeYuxBWj+orE9NNVEtZvGC7wRYZIyLhpxnCY3rMvwP92wBDlVZbAIp7DYRM2byaumEX+EEuC4PcLfS7OfIWHK3M9WXL55Ea7LfFq4\
    LG79ynn93gefyyHCNTX1+hW3bj2aiusiP0rEddHqNq5YUV5Xl0g4gxoa0hxmTDeuqtlYvVK2DM9xK8O/0eD4I075Fma/K0mK1m6MncEth0pwrFRy\
    EshyIyJlbxKP40oYLJHCsvczubMCFqEGZymywp2Bto1aM7OZ/zxeA1MyfV9IE6R4NurjRtBEIIxNErQ1fb9Ggy4wlqEpyGdqVCt7upQV424GxNhy\
    US6KMF1KJNMFd7PA3SnAHS9kI2jkf8INkwvcCp4PvCI5LpNIyIslfnJiBdIltPRM/Wh/VLt25cpcwsJZfH0ZR66ButPZLaG6rqamINwc5LWElIHA\
    qkBLK6/oGEJrdKrAqDA3foStA+jykHgSQCmj2QrSJdvBxr13LdVrcNqZjs7sRsAvp6UzWwMk5lE4V6Zy7w3HRh3t+4IdUE1NW42OD+k6VVG1C07L\
    hRsZBnTaAV+cmaF9rS2dCdCWtto1TDCxficS3qWzIKPlDFztQE9wD5qhNTEENB8/xVJENI/LZwyn1mycmastOhVuC3CzW3J3QpulIodtac5D9Mt0\
    OkiXg+ccbNuFqIa2cA1dqTPd/cm0fFlxbD4nfgpFcXLQXo2uZZ7TVrtl2olpB2dDyfQ4BTSOy2kF5v2nMbVvSqVNKj1qStQuDZqOabik4u7lYcgT\
    ci/yOySRCFxAgB7TEUT/Bpt9hpav1G7wFWIP8qHRP49+O5xSsfcL3JIzSn1omzsxUO+K86gZIZ232g/3u4F2wCW6l+nqjuDOrpAqUFPEnkiqIg9p\
    Cfksvp2wVDwIqOYhMecDF1SS85rbg4D76/QpvrnUPh7a3NJsBvJy1jzgPG/SexGZcPagZcLDlBLNMCkLxq9xIh+mTuTD5Hkcv7ydSMtFoaChRstD\
    q0umNNTP1NyY4hIcmHvIZ9JxvFeqiHO4eCChpvFRfjIO7dP8fHwv9JecJL/f6zxJxX5v5kma6R+RdZJmm2Qec9vV9xMp2ziXgqj0OzxzPfN7aWHG\
    k65szu6YEo4ajvFHS+s8VxRt2em3RF5mquwYvvFHS9QugySESeU0rseDFmDclYYNoM635ZEPrDC6hUcGxkZRV0Vil6jkRxnJr36AW0verX2AMiMC\
    VfUpdJR4KY00r1N+OvQU1QC3ZuZxwM9sNqtwHvMJjIhdCjAB2MTbPOeH6YIoQPHZ3sxxc6qKT1FzQ1Ev7eyhCz17w9QeplAYNu3DigGq7LwgTFeE\
    6apjJhTxa+JYpFwjKQOYWVmSkVEjzeevYdkuqvVfUg6NIqxQjTKei3C9Acg7s5du7CaX52Zu/WObjR8ZB0PpFpV4DmUMW6nRImZVIOi2SOUvVZU/\
    jxO8/TAww5obPHdw8dHqYfqc5wjXgu/9nvMzw/TFjDlGpY5x9C8dpgLV2g9y/vd0U6bnvmNGyAMIeQghX47WcAhlzSooQ+WGyL+CjqpTAPwiPBJ/\
    CvjggZd2fp3HPa4kMAiGK+e4M8DlSWEQjE8SQu6WVa6uqa2oX1OVgNKOPRS4IMB2rdkbaKpbU3YWTtiStJHSogwONRO5ZFZTx4F9ne0sF2qySiDT\
    dbgcJ7YblrabeYtccjgo3IIoxTtSMh+wXo3RcDzJiy+oggHKkdZ5qHNTMBnNElNHxergE68GuN8JMRFC+4JNs7ioHcFO+N/gp2zu5KkaTUmPMJsG\
    c8S0CDM7jogyZpIckfSNmdy8Js1CC86GeaJJ5MUrwXppjoLhdaKHowyjSEdxhWV/fkyuy2L5IdvPLJU01YnlGWSgTm82kyjnaDiApDT+OxeA1Sk9\
    rC2i5WjoFVEbz7gooCTLMVfNyZYTsT+0V5tdS+s+BtlKVTLDqBrpynw1bdD5jFFn4eGNivG1taKdKTJDTI3RuVFnZjVsDS9sh5B4WUIvlFYTSMDm\
    xnsjj9BOM6hBx7Z1RgR8Jc4ZuZA92hPw6GopQcxS3AR80qSAkM6YlK+MnDlSG2x5DfzgvUB5bV/V0gaU1ywQx1uX83k53npRNvnyQCg4f66yXoS7\
    0fI2kLMdIGKtXWPEm6Lecl4X0yXMlDddmNrE0ZlbfylToUH5WB8p+4ioPWHs5hFPXKp0IsRlhq14J0uy/XOULENIctIhWW3YvvOkA6L5iknnZ+ov\
    H9TfCL/H1UujTjK1cAKMQl9D8XGaFKZCj6uHZobpLIMC9DEzDshFC5SCnUfqsTmlmGjbKVrUUHSCFvdQWVWxZyUnNKKPVrEU4xRVNniqYaUjqJfq\
    e2lLD23jmI1h2hGmndXIssTILkwXljqLPW291A6rnC4jgWKTwLpMEQEXc88djPdNsOXWkucuZBIZly8xEVDfGoqlAMRwSQEkMYRPgoI03tiqID8N\
    hVpnbZk3e1F9R1eosyrQFpDGYVrN5urG9TUr0yQQcnihOmvOgpmz+b+z4D9gf5sEnfBVxmZUV1dpGMWbkCY8WNv5zNMB8S0PllzzZKaeBwL9WHeC\
    9EB/InSI/XSPozpGngnVMRoilDEG1eGmcTRBg354mipREgbk40IxmQy+Xp60LBkd2/TW/nUbvEAJR6hFBNznFm6tTPxNhABK2JeKm8iLq5tPK7M0\
    +JuyoUlmS3DCAegUZ+tgmvMQ6LRkGrJ3uj4jaUFRjgVQKssdqD9TOmDsx1fjDHBdgKXG545zbYVSUiE7KVIITzJ3bdWGxvrKusYVZS5aJXfZNbRW\
    g45TvOrYOmgsfXyAIRIgiAUlLixzACxxR9iHowY0FA8/sCMV1zCWZp6ZhGYemMRiZMP8xAYAHCoycvOA8ceD2+zUpD0eR37KqRqsZYq63fCVURtR\
    N8rbZbp8j3T3pMKUI1u6PshYu64uCg80YgDFW8dRg2iaIGSaCamDAZ8w0bXL4ngEmDoxfkV2UjWylXiJcOva2g7z7dH2nkG2rlAcyMwtM3lRj9IK\
    U2Mzb2Lm7KwV/KdlZwtcDqwyFV82UsgeZSy++AlSkM4VunTe65ioGL5Lrp2dQUu8UJR2ivdqYk9C5jABcpkGGmS43XvF3HS1gGKUyrEjYuZYhQrn\
    dK6kT2r0Cd7SBr7V6Sq6GvxFG257hDa+xtRhSdgIGgCGEtPP17OsoyngpmuNLmXG503QoXGGWi4NmmzZa+kWnW6l29J1MIAvmLd5BxibqUnLHWBu\
    HqYjfIjgM5+l5OVtnZgM8xKe1RPWWeqRXUlf1OlOubLvDoSquRU1OA2dnvzTyF7qAsCQ9LkA6Cc4Rwhid3DTXWip++lBjR6wugRqszih6MbOa5qu\
    P0xf0ejLMeqQEeBXnbkxj/CCGmhuruvatw96aRDhjCpMiBL7VRaF8ZLouzjYYZSYi+prCwabQ76Ab315lW9Fma8pWh1fS5sP3fEYOvD4YM8ILjrB\
    wwP85DD1avDUYKfTqVMfetqCKOCiUzyE1q+r2OKmp+i0Rk8rBoP9YmmZ6c/II3nKVdvm68XI6mtYvp+LwgoMXNmw9j5Fz+v0AgCEsPbWx27uEwqT\
    b+Ua7MjsPEGdgX8nN71Gr2uwJhvooelb9G3TQ1NEZ9Fyqh2AnUHfoTc1+IqwVQfW6XvoI6QHOjYCLiLo+zq9Qj8QND8RsEoCVcpIFUrobZ1+BI8R\
    WXxqDgDOMpHC9mv0U51+hvVF44Ksl74gFhnwPr9kCoIZUzxkjYSjFETSAlWcZ+c169dqxbPZP930K/qtTr/DDB0ihVURFE83/YH+pNEfFWhIzMeR\
    SJZR/w5Qe6T3+EBXKGjxnhU3bXPof+h/NfrrAJgEehetBpiEbCbX/q7TPwDCk8Fi4QiThofYeq6ouR+56D1ewSL4ZqW+GLGRdd637/ShPr1u+oD6\
    NYD15NskqDNdN1wKpTiotY1LKhy6yJCdabjI5q2paXewaY8BxSBnAlaoUkUYxS2kOLVZ12FbTzhCM1dh+WJjW4iXPsk0qtmHrc+qme4SsFRC5WSF\
    sQxDbBTwYQ0MBTt4GXSLLMgAjWLWyaBIMT3cO+BWwbSiIhTqkjN8ujnDUxReE0NNoV7SiPEaTQAG+qhOkWdHnCI7lVPkqJW46c0EKqfGb9RGHMaN\
    2cqbiUOKt5xSP3KUtHUzfDXOZV6F198LLdNJfudTNKUhw1/XS9MgsALc9GHpx8TfTW6WqsyRL+YbrkoWSi1URz9zuwwfwyXK+XBW5Nn4XcQFXsxM\
    q/giTCbDeGqk4Ut4qWeFp7yPVkNdtaQHmqf4dwNOgQM+jbgG9tT00obKIuEXYdrM5d1qeqWEglPcV2KT8pjyHU9jLwUqgWZzinY2cAvsLnUWCU6i\
    xbNX8Ug6+6DGXZrVTYXerD74rHqGPlWayeKZaxs81/XQDZzZjWH6DAtt4OPkc4jEAtcj/d/FiyPwSHJXg+fuHrr3tNf5AtUhzfu6aV0Vnlzyqfh0\
    dfGL5Cqp6qbc4pIHyFVcEqaHik9X4VOZz6OcD8t5jnke5z/FYTrJP5whEvU80UtPVkGo9Sy/+Dq80A6nNsXKuY7/g+HiXfzfS+r3LtVlG8jdTzNJ\
    0+AOcIdGD8v/7+eGuZJoSj+YX/GvqJJv3iM3y4wezs7u54QcRhT0bhguPF6hVy2t/ZLsI6/yUJDrB9D4N8L0RpjeMp2R8C4z4IOnlSOEy4o97jD9\
    MDLyNP6ZX11ShMr+hBvu58/Qr0olOPlvummFdNZLv3+W7jpMZ3PMScwR+wt0nFkI9jfZiv/iViw2WxGR/200Y5je92aeNj4RwgGEc8jtppKfh+4f\
    VHPNoMy8FTyG++HdVA7n12TdF2m8d/DTH96nJfz3PTAFhVNkSrmxlCVKVmDOKZHVkC9cPcJ92uC2iZxIpFzJbeQw5YBB6CJXvYpYxWY8JYYoPp3I\
    M/h0YhhLhPLj+XQLfrvttSf5Dte0JHw6E0c8Tl6nSW5dSvTxxJ5V/pNwmFligAnpAB8TDwQ2ffgcC1RxTRxQ/8729tYQc46b9rS274pjVO6VVR+T\
    5INEtR5St2JN+cqNlcr7Q/rSyvzYDxu38D9e89eUVa4yQlwwsR0FrktdQ11jfW1ZdV1j9C03QauBSpsXjz8by4GcEvc6AQsyh89EiloPGY5ogLFn\
    aHaNq7RrGJNNwjEDJjlqUV9M+o09l9PKrBxhMiulJqNFnCQxNFARN4tFRyvrTKUyOEnyiZQedwGEqszihG8aEHdcSPRC195gR2Vgl7S5THwMLuIN\
    o0nF9rUGdvm6DBsenH0KoYY4AqxDe3atm3frORoOmrYDSunYKflkOrhrhTRfuZw5Y9lOIZXqvAPPtRzAcyKA5QNgiiVAeTK4LreBLC6NI7Vm4Nsp\
    TcO1zCvES6k9uBYOI9HqXW1SBLvWXhmtUooIZBq+vWoIWttbAYSXS8YrL0IByVQJtLKwzwVDRV9MqE0StjaKY5KMT2muOIAvDEDvgUK9gsK1dnh3\
    tJ1nkU8qCuaZRfKh7/itiwJMnUULqoIxbpskXDukPzxAdoLrlhWQ9GqUyxyd6AmMe81Rzt1eTy06XQjnpMN3tneUB5p2my9Xd7TDtntecktAu1RZ\
    xKdB8GfnVaqVRmNYmVqF6XC8Ouliiepty/EyfJYm5XhdmoYrsINpAhAfoCsws69Uzrdc0DzMbbK2GOJILcNrPn73VPVwhHodOHCZO4OdTZz0xjPY\
    S9PRFL6RbtLgSjU1dPDNUqUxtbqkxBDPad+5E6CXBr5j1Nlq1t6g4QdzVWHCBAbnY1MYnlgPS8TDvbyc21vEpMgt6gx6E8bhF3T6It0ZZQ8agp8c\
    +hLdI721xos57gW4uCsIrqQUicUKTiALzKEHYLz6YPxJX6OHYvY0nPwkdzOHWYVf1ukrGPYQyPAJEKvOI1h1Hk0fbJOO8eelct9Cisd1ehwpgjch\
    CRDsByexpYTjdpKEaZo7iaDAmbdzcv2WynbDI/amqMPXxIr20smrZoyrkL3M6jSfw3dI/0I1clhi1Dyr09fAD9RaDP/VUiY0iCHJ29vzBjq2XBKi\
    Cb+o8wnmZQmYvq+laYCyR2Klche9yh1jUnno7Nd0+ia9npbqtAs8QReXvTF0INToAhp4liwAbzxvcqsU+yI0zC6sXryZvkU/0Oj7MVaCaHgMsB8C\
    8DBmM5NdggnwI51+TD/5OIV6b9HPdPq5VB9q5VzksERO/63TL5ETtIQwEH6t02/ot2dqVOGi3/OnsklcYOQRknxHpz+jr6TdAog1E0Y7e2+glbfJ\
    vaBlzkojnxh6jreiv6Wl8+0CEHZmp7FI1tO/dHoPa748Prnofd4JASncUcvsydDK5eVtRsQb6UOd+lHsiOGCWwiRoQmHPVqdE2NIl62mwlyCD1GL\
    fHuCwX0hn8wjSoKwWEBlWOxj1qYvoqXdBOIN3MS9aKkSyX8bJj82Bv/y4O6WtmYXH2lpqAxmOoET7Kzu4g/6DKjs3xpuMFwij2mi2Vxp4eF5KPLT\
    1rtc6xYFYqQmRtigJ48S3lj0ZJeAy0tVM4m9XBm8ONiKbMfpYjzQrjUueKeUQS1MrwB2VPkmMVEXk8Tkwdt+uCRWtonrqah/ozl5BSgEVvYCYGWn\
    EKoJ4ddFkSiGMov8GCznCjvtfm4TPq2IYhR6Ngp91iDsACTmdb69gYAEuxYLpBccSX5AbmBbhFRkiwvQ2MNWVKxsjDnxotcW62IJZogW6OyEzC2b\
    bgQ89rlimcWdKyIu18UKAVWFkGHZtLNr0PwIRSKlJqJQiFW6WC3WpGX15xJFLrGO63ARUB8rmt3MeazRAKVth71wHtCyEyAuoKIR4Gy0eou08lo1\
    mG05mRWaxU3IOQNOHIPJwx7KskFs1cBdSAvKchuQuf9vQ1luiVs2Eu+im/JEI6bcDl1sFJv404C9RkuSHskTzQOEE7vTdpABMPAUDjIsEJOZkqCN\
    eMzIsnHS7rY857DIImqNDR+NZIPpmKVc/8GswuCS/pS5x7DcvkMKMU7R2IYeGh/jLoNfTO2miVCGnADX6x4OAJt9VpjmhWlRHy1hvi/0NZd7VvXQ\
    6pio6xJErfKsj4+6wSbqY1x1uIL0cTOcQ2toHf+2UIguls1ieNDI6gemneE5Ay4z+Hf2uMrIH24KZqSoyl7ODYDKLp2QfeguWmTmPUEqfhbDDfk8\
    LsK8Ce5DR8jlOR+mHxfEFN15knY8FnGcMRPWLjNk5k5kzSz9pRoVgrsfCcswwvg2TzobGaOK8q5C1ntZNTkcjkyEJ4+iJ+CYMUy7N5+iVn7TVlXU\
    B/c9pc5uWuJ19kF55xnaxGKXAw3D6Fs9dLnnE1zoq0oz/SV+MxHpMz5MN3hu6aHbinvos/jwCGQrzzBv/y7BVNz9RpJlkSS7I31R0gdLM86kl46i\
    Xb6KdumjxwQX60RsY0TSPRVtFi85+5n9b7D6ufJfIgDx0ULvUm4BPnQqpV8H9UiR0nCF1djLAoZeS+Eyu+lOb6ZZuFKnH3k9hoc+z9M99Iz1+ev8\
    HFyQNSJLgk52U7N8aVSih14odXldnldYgnKE1vLdt+TdMjns3uAKel1cQc93+U+R0dul2SVe/J/dS9/ro7chTnsrTD8dkRWQAb/IYEFHpqp4Y7Ti\
    azEe8pX1EzNe+yJ172dBiGYN1qibXzjx5gK7D7h1+DykxsoiJQby+lmA+CvP77hPPX8I05+ObTZcv/zltGH7xZP+XVUUXhjWa/zkAI/RSEZcwc3M\
    DS2KIsMEYyhvLA8hNVr+zilXxrwcLV/+s6rYwxKfD3oF996kUzRbYjAYmWOE5ItMo+F6hHY6e3nmU7SpIYNFNnUNznzhrmsodT09X8uYzx0z3esq\
    yJpTmjkxW451gETq+WIoV6ZXDOsVwwPLP5UlCrIKtHv6v28WJF+MDouxPDuF7+n5mTKZHUUoQL6YwpkXZAEicxrnzmmxAPJPwCF9kfL8eRM8nFmP\
    mNEtbbwme7V8UcIZzsqYw5ktcHEZ8sarKNkjXJx70FKCzHv675z4SKRvy0j7gM6XXXRjPy9JBsAgngCvB9xMmtxPk1RfynCgD7wPJdlNG5zvSaSL\
    GrMv6AruIYhut6MIORlcgmUTMHYzsx/JG8IBvWJutVn/Es8n8sVCnuJhUQqh3QmxNG/E3TR0Amoovw0+MsEva+jsFWUnRHm+qMCEiJZ+KEApPc4P\
    aK5GB7hsLK0pkhCLoyRmgrEqjo2MizHF47gA3O+RtB4xZMIgVtVXU5V4zotxgmHi+R3PnqvyxdqxvaISBoLKtJMZBuqT8eoTj+x7wCfKYcyd8YgF\
    zUJERJ8ZUvRpxu0VGwwXR27s3yracOXiyOUvkquSsicVm+VGJ8T5lCEuEE0iKHYaTofELtEi9nDy3fQl0ZoVJwE8urRj+rzpRLimJZKASZ6I5GbG\
    6+u/bicBHPhVQrcdFdVrymsrEvpU5wGVKX1tZ8g6krO2vEw67uDkCqRX8EbT3arytYiXfMDS19fAl3c0LJOTX1lbVlFdvrIR72Qgn251PjjUl1eZ\
    IjKvhX7tYOr5klnrcYboAJ2bvngrC0ZBoLE/HklbhvQQm9MW2Bs0tFN4g3CFgq1Sb8fOniA9GwI+C+ziTEEjj7etUK16n8TZ0jRBjxZOrS2vr22Y\
    enDqysoNUw+ap7GDJpfpoOL+rAkyd2p5MNBZd6CtKdhRDx7LjJn+gzP93InrK5Vn94PLg21Nu+ExpZ5PeQdtZJ4HDd/zjVU1m7gzyzeVV9cfNISd\
    HHfFOunTXjq7N9KrK4cEtLyu3ngGJ9NvkeUN7GodmAbKk2lLazCp6MxmoEAoMzPe/ZQvuXTT8GwyR6dZwGuZO0BUUgee4dk0R1kBjKPxuFsEkeUI\
    F2HEra3B0HZHJHTJhFVKXJethLAgwqekqKIcvNmGDG8kjZJWfLp0TF+7qbFs5cpavFutM7E3KofJz3UaRHkDpISVsMSLtZLAdzWwVx010OOI4UYz\
    f6AUqyJ6BEo+d2ZUSMmdvTC4njajwbcARs5eSxsCnfOk4UJFRNk+otUW51QiIl66wEYQKJEFfQd5cevsCh3E8bQ50Bk4KPV7DzJvru3g/kALF6mR\
    mnUKAhBB2xtggU4wlIiRm809vVvns8GFqfT9mKNRvxH8olLfjkBot8/gcJdI9m7It9Uok++gzywV38py8S9Kxj8o23bfVsOXfwl6febMmdvdET+b\
    tnqBhjzP1AtMDGoHXFe7sVqPvy641nSabXOJMttLqSUq6KCCH8wylsko1mt0FJ2H3v0EL21mxfHdVTpdjf0jV5a7Sr1xQXhnamMLCN2uAfogdNtd\
    dAOXEA2FN6byey7z1tYHO/a2hEKGURWPlQpEkGrwnH4e6rSxjQuzsiOAvUKj25N5d7mN5uDzz+r0Ofo8l7k5GGrqaNkRBMsvIcPPGCVHdPqCHCXt\
    4I+3wa3HXVBjz5RVTNCIm6LsvuQz7DwDbe1ene7DGUa6AN/Ih/nZNrLnpHsMFoIHpdmYC7IuDxQ1jQ0KTol8gU4fWuHLmLEdLjoqyFHsw6B4VKev\
    Qnr18Rni3maIv06csfKEC1IyMRMp9UK1/YnURgzZLJ96WoOIamyyVtLpNBTcs4zJO9BrfA7Tnl/XIK+KFz0+Ty/wd3uCiQWPL9ErUjM9XsX4VYAP\
    ZvFeUQZlrYRL5XlI4Zs6vY7o2R1BON/mL7B0flunNyBpSke4/ya9pdH3Egj3vw8182TCfZRB6pJfCiRR5QHcBenQiOp2tfIpwRaoqWYfPuDN6ufJ\
    NW/c9DP6MgbbL3X6FXTDB22h7YJIY6ivQuofh/a08Lhqnona/l6nP8hdUYmQUaBvu3k0vINd+s8AGk2+M5udJ0VS37A4PpeN/xK9i33rUhf9nfOP\
    awMXlMXzObC9tTnmhQYlcVvDJEEr09t4k092VPADTOUP5UqRWvHLsoxs4rnCxAcfDUYBIMzooZBLZIAi4U5VSt0+RMvUWYKlSZpjnYGzIM6TAqm5\
    KwJtEFa1cpJS891a/ZAPehq8XPoCcpioFGcyb1Hk6FC4tCjZTCxMR6mGV+8nRZ4uhqFLeW/HqhZiak3k62I4i6pIV9o2kio+Uy0bnmxiJAu4MPyh\
    jIUMRuss3SpIoM6jiXHSraALMq6MkpIS3iCiQioFa6wVbl1eIVE128RU7OuTNTE9xg++TXHAd57Bu5Xwx63JCUVmSbYxF0RWXkwdljoG2kw9LR9o\
    lyAUvn4mZupiFhZaqw0RhFbC7YI0Ks/o3+iejKaJiKI+DuHeUrFIF6VisVVVIF1hpSaWJtcldYsl4lyeLxBgnYGiJDrDFHVlykazL5udXlo2Zw2x\
    lcRSlQqkLpzVh0uhLzCE23hRUaU0cU0c+KhKZ2GVFqsn6pJiqsinAfPLUrfP5xK13Ajy3d7AAX5/cTA+AvMJMuQNkye5BoEQaC5pb2s94IJYREcQ\
    Bq0hAG8U5+liK4uEpEZWJyTqim4ck5BIAPXYJs4HidSBPr1AZ6HJDrRaKwvBlZYXmrNZF0EQciOUQE3O21B5ayi4f3cQUBQVvJ1CVJJK1QwyknRU\
    zZiN04oRsMMleBlzG+MZ6x3e7NPFRaLj41cwWyo6ddElLo7oav9n9Mtc4hLoRbfLpbatOeTrbOdO5kVspBwKWONLrSsxvzwoaMlmpqE5Hd/Z83wh\
    Hy9vvn0d7c1dzFqQCYS4LZp24046Y4hd4WeiD6/QxZVYj91dIcWO4AH6SUHF1fwFEt7PY1RS/c0zffEbhlQRCZWCghBX6+JTiuzB2ZB3Xpe4lvdb\
    d30kIsypXIIPDUN8gY5gVNPUJfj8sMMuQ/42FPkanjmldsXO9i6eIHIZPGBTsWJfqF214f72Lt7WZdvxnElmFZmcUeThlroJu97NcVR9XTC1QqlL\
    3MLUZvziu5RJY3EbE9ni9lQ6Czy478Cw/2xCAFOX4APRENU9XfuaYbvmEkek2alLfJHJhJm+2q425YVw714sMIFdTCHNjBFdD1IwGgNEsTS+WQaV\
    lEvcy/NrH7eOW9wvHtTEA0n02ES3eOgMccY58S/r4iviaDzOODRIHtXFV8WxCN+BX52deJEcwPuqMj7iPI6LE5p43Ia5pqKAvVGFOTPSVtjfK57Q\
    RF+awv5T4sn/68L+nsEI+5/GovasLu4Ud/Gnz+SJu1TYC7r4kribw57nsAHy/FfTl+e/lr48PyLHzx0k2LrOz7FYjKPjsBhHx2ExjrbI+0fI35ES\
    ddqrsBY9YEvGPI+Nex4n8aeN5wkSbxHWQHlc1kk0GcYhEvZBGK43PVN7afrjVGKiasySVUWUy5TYciUL/M/yn6KzWZo97yTNh2rBQn+RpzRMS07S\
    cr5bKe9WQf60vA/uzwzDtVWG4dryk1RtCFnXm/aSS5Rd5FJlL5kReTZ+K6SVXi1nb9SiDgUSTuUQ6qFTVN9Q1EObqopVbi5PAywIM/poKyA7GqtL\
    gC/edESC8y48Qbs8e8K0N/Oov7jE0xWm/YdJy+gmp7OHLivxXCkDgG7/yW6qKvF8Sj67+PnaoyWe69XbvKweuvGo+Tlif6Yb4vbbuFUOSel2D92x\
    2cjuMCzzvqhcha6XkmX3+zSS68Uc3EZ519jPQ8FpVFb+32hWvR8CoZgXhnZEhfDkDh0K8BDmBUZa5m60jCNkmHWK//KjD6p76J6T9ADK5unuoYc9\
    X0FgLz0Spsc8J/lPmHognZxfpJoPAr0HTtCpPnpWsGDNyeEvQkOAo1jf9NFrHMovv2WI91shRP8uhPSNEltlPoT2P3TQEaqVef+Y80ZLPFZi5Fma\
    NfawdIk6v49+inxzT9HPGrzcsL84rfoJ33mzeum/UezfGJ9xzyGj30Faf4tZ5F2RsXaEtqLSq7jSUroaKewfDePVs2GXqkqZ6XVCteJPqJW8UYaS\
    slDI5H9hA5mlMnvZUtRZKCpKZxnjLs/foGLyD6O4qpKoTHS0/5D0flpl9qdAb/Kflyx9LFTXv6TRv/pZaJllCdaYpUL9zDnRooHy/zfxlrIhyLaJ\
    vyQ2/pNG+Kx+XqismXLMKTEBThf4Cfz/+fw/tGCsLzOtLzkA6jDMJI0MxH/LNePzaoo2nqIn0VQLeZq+X1V8gvqNUePsphkYJUZ/VFt6PV84oo2I\
    LneqXvhO8QnhPEJD0AEwI+X2VeA3aODp0NkYo5RVKiKVnYrAjGggSni1ufiJ0Qol6NknhJuoEstJjxhSZXT3H41ibokt5gMlYTE0MqbOso6pYtTC\
    m1kUFp4+MYIHUDTAawRERtSrkVrdXxxpkLPNnMRY1SCH88V4bgL1UJJR8nRY+NRTWEyJJPJydKCthiLVWKMdxDSsoGowjDUGgwwzxo7xpgTDIT76\
    cEAOMU9e7QD/VNbi1zmXxrRNe7K2GW1tm7H+Em6IHlF4xdJII/yim2ZKM/LbGkqMqZMvirjfoUyC/s8Xs81R8NjmjKWR2t409iiXawxV89bwM1Xt\
    TZTZzzub0f23ibhKc4i1yiP6eTvOjH3Bvz/rJ39cCmgF4Vet0KdGy0HZr8X5Yk5YzO0VCxc4T4klcpAX94hzSrNKikZAfwOl9madEOVqlRhdki/W\
    IHCEc7hYe2X2IeVHugSRKg9Tdr6o6aasfLEBkThynfzaWK6Ntths2UqKyPkBVTo15klUc4H7uajGEmCsDLfhDdaT2zBp3eCSqGpUK9eMU+UqZjT8\
    BLNEXIiNshCbjaaPTrCRzFFT+XCqjc5I2g7IflTan5SOGYjO8zRUZiztpmq1L1b7S3hX5DqOdV7A+0rG0iIeKg1HKJ/7uadSjWieJ9tx6wqLRr+5\
    bhjb2Pu8jY3Ny7qn/3h0pBdQ5gdQ32kU71MBl2WZGPUekz0OSLHU/K5Q4/ZZf49owuzGos30QiVwsFb1iZ1qc5Njtrqb9peYI7YqurttidvdFnq5\
    v3c1DKPXesSefLG3OCzawyK0GaM5K2Yh288tWyw77wCGdZYxrON2svtL1M21kTl/mZrzeZPREhroDa5QBTXTrsiAb8OALzRXZnO8my67Y2Y4dBtj\
    guOGvO0n2bFJkwOMIdWsn1Zm5+8qWrDS2oZeSxv6eUJcbtAQZi1/2U2+KnMPzRefkE0kLHump6EqltZQa01d7Fozv0SRGIuLeGxxLuIqB+DMiksz\
    kXKxuaBco8iOfPFflqWF86qKrCcPF8m9/QhNi5brevlxXZEx+4qtWzpo/bm0gHviEh75hyI9cjG5+nlQGs32ktFsBf18CHCoELT32KjzhJcsO/U0\
    S1hM7xTaRJ6nNjQZhp5hdo+5/Yob5Txs4RmO7XeZ6iHZpEWR1Zmbc1zc7ltS/AT3K4v4PJsjDfPT4pjprxxiGEuMqqCXM2bZsBoYjUoF9BVMkDyv\
    0ZSf4aYcExa3ogHFoaqMc6JbCM+uz1pnl3N+lqTInJIiQwxXN9V7XZEYmpx/WrEx30pLs2Pm2+dMOjNfHEZnZ5v7yBci0y5jfpbzHCQoK/hQQdZh\
    Gh6h1cdcI5ft6NzcOQ4TryFm4l2GiVckJw1vmbsiW81EyjaDjB6MvPEOeBPTxfMTfjghPpc8N07Baq3NlduT6TKDX/FhWL1ayoswlvhC3qTuCYv7\
    uCEedsv1fdRxKuFx8EhYPHYEIIJ94qTUzza7OYPEdB5FYQM3SzxFGeK0+Jp4Tt59XbwoXhIvK9cbr4hviG/Go/0NvaZg+l6WKOFK5HpC8fTjvG78\
    NLHriYg1ur26nRtqUTUbFSy5ncZdPnMohy7fWLmuMRqVg7tmG/oDibRMTB2U7E7T5wezcCpT+QWBE4mg1SVpchD0eYOxDbXqubUF2tqBQszCOjt2\
    JWwW4TuvtUWaq2bvC3TsqeZPQkniRxicFh2vuwtT1ziugraNmSQwScFTlhQ8yxcGXcQ0W/n/dUUijj/GAbdofBQbQQKvDx0AvJ5Derbh2iPXuCuM\
    oIH5FRqY6+JAR4uheJa2Je5MqRxmOu+I17mQ7jo+LgNYjebbKJadgRafvZRzRjpSfQ2qhvbKdMwEl3qTLngMztq6LbR4e5GbN+AyiVA0eItHN5XT\
    ag1ug/Pi8gspnPSsQAhZM/OycGvCFoxW202lQCMbBechifX9cpjoX68BE2CA8uIGeA6xaP/ZqZ5JWTILG2HaB98m2Xzc2iJ9g6RCjZc+g3Oqy6pr\
    0gaNz6Ft0M/frkA6kswpnckflp1mw5ddCC9gNW7ikGV3tteZZZbigDhpJ+og3fyjdqpw+F767m2SBuxytcyhvdSuwU3vhBQzWKd98N4bUaFArpsG\
    qn+a1pv/KaljTgQnIKUHK6V4+J91WKX0FkMkp9MVOl0J9cT/F6appv8QN3N8rtHoU+n4+bgWXoGtmIDQ5tVgdZtMk0qjG5OpOc6jm5QHkTPAwLiB\
    bsX8vi0xiN0heNhBRFOP8oy9I11tqFV+MQrHltAX0w10l05fQlQL3t118H7yMeidaFC6TOnN5sE0vdncRw+hBaWS65cx5jtR06M6PQKF+KgbAS7+\
    V3U6Blu0j+YB4WPSe2IJ+qC/WzIIGe05iyVKSZg3IymP5zR2tuyKeK0xlTw1VRdBa+xM5c+sZrZ6Wy5oio4AwmFTR4v0ESGD1cLZ9XHkPuj2QUs8\
    ozNjqzObB83XdHqOvm6FrnXTCziIv5jMScvL9ArvA6rGVcoH0Hxb0KZUbbdJg0ZGGt41pPfk5MpsGmry8ZvOo0W+o9N31Uq6nsk4eQwavAKZm75P\
    P9SgHTvAS8vb9CPjTBMKIiDB4rhWg5LshOiLaqkgsIpndiDaVBGZriulTDdPwd7ARltXrmaHyt886afSo8CsPQpD0aMwFBFnlGSWeJR0doyESHTI\
    lAGROBbS1Akw1J4IiMTJEiJxqoRInO73Zp2kGaZglslRyf4m5m4bgtk82PsVeZgjNgsmrvNMz6ILaGEkx0Xyi2LFGPCdotIGOLVd4jknTMt6aWUP\
    ra0qRhJVjggcDrG8td6SFyTFecdpI2c3vQ/e38J0wSMqZjMFVcwNijs4LxLtOO0cw3y4lkBZt4RcnDGCOUytGeSLxAhuW+DMPnRn/68MTkSHZDE4\
    PqARTud7kqPE5INKfoyqAkR1E4qKh+Vf10ddTjJLfCAScaSKmFPkL2IG3mW9dLkZ6ZORSBMUMzy/SCXXNVsmF4nsAr2iIi9TjoLhxPWqI2CgX8fs\
    whvARP90D93iuT1Md/Ar5j3dEaY7e+ju00XHIvXh5pvBP/fQvSq1hYpXPt7PIpD7pIlud1gyjL9SXfIiuZj3+OjpkmgCLmJG91hNopUfp8cjPXtC\
    1daoCPN08go8J4t7DN49/p0aEHmUiqz7i4bRy54no7EdWPMjsZ+WsberDp1mFHSsLOfpE/Qs/M2WeJ299Hw3ZW+W5fVmHpPTYDRLJF9VBR8H1qEp\
    oJyHS3qOfR2Pr2Zyvb5F31ZtAg4zWngIN+MbR1j2jjRjG1HnD96k76kPiiCOkJ3cS289slnGl+MU4scfq694Bpdr/BTnJvUPmx/xt/DHuBLxqtSW\
    HsermpqYVxWhCJ0K1sdYeGq72uAVyOIUPy8U5IN566ZgB3THNlasNIDPY3lXpuqpSAMbKcI8GAIgxZyP7sbJk4ymHU4jNKA32qAGjYRS7RlQusNo\
    iAseSkdD1Q9a6pHyKzhc2CkNA29kPE34CFTuMIC6T4Kaa2oQDt56ItuDGLA9OOQ6BYBcYzMwxmKWn4XduY+p5cPwQa5LEXWmHJpj4OT7FA3DupHf\
    Q17P6DCNDZOvh6aoKRs7Tptv/8HpC/KIcI1PME7Xtre0xQ3SN+UgHZUodiJuamScWSxiMaqydVTeNF+cm466NqArARICI9Ldi2FVlmux6RxKwzTK\
    S2XT6aH8M+AG5fDuO1KjETYMDwkMH2utKUddjN2nC852s/wzmYGw082bxESNfCaPKFIrwP+E1EjytAX3r2QySirsGTxBQasL7dohMXqEGS0uocUS\
    Iyyxj97pPJDX16xsRAXQrDN0FuoVnQnrLw0wsMFP6ynAC8sE0zDRAZZZgJmqqafQQp1pldKPML2n0BKdJSDnpJ7eObyjL9dgNOwZ2E86rQDcl6bg\
    ue0dhc2w62CsGqt0Wg2xv4KAKrYdCdZhu944hbYEQ8yAXRujCi89A/M6Y/Lwhtt9pTh5APpSgQc+wgHcJRlrRhEq1ksjzU06bcaokgb7oX2BJh4F\
    GjWkMO1z0xbaiu7fJmj54Eyi7AE/t9D54PtdYDGSsnFIgPm/Q6cmak7PPm8n7ZbQXrb2edIaOZl9XjZPuladGYVtqayWmfs4pw52clCLjxpoSQMv\
    idPha2/j/4NWswBYAnUQ8ztCiWySuzC5olglO2m/zrJpb9T8Dr1wKdbSy9K1vLscoAdXmCfIRCuTtDSODJOzMESvwkAscoHbJkpddC2PZBgXBNuA\
    apPDLJYbJDct3hzzRrjhTcGGRqlu1ukz2IVMs+Vb6XaprWMPIiW97qYNIqXR55ITdS442p2mdPJhpGO1sWuS3JMuA6cFfTYFjnQXgUM2ONeybvos\
    nY2WGim97SY2I0ev3ou5dd8ZmBsigx1Y70fiT7dOD8keMGzQMaCl+902Q0DqAhjXXTD7aGoFgkwHDJenhnyBVrTCAdPqyWgIwwR1aqiUr5k+w1+K\
    YXsomyuEkS2HN3d1hzTG8wWZL2KYfUwP+Zjl0xkMGe43DZsPTPSZvo0hWE41t+zcGYTEgDugNRgIGWnNnNomIcCk9XQJUL34hPRxWk93wE9wGEhf\
    WXKe8Qa4xGYiJRbZDFgK+li2tEIas0j3onLy798dlLYvnbu5fVVz7gjCL6y0/encLY3DZLVLfRrAxOwBt2JlDi7AjDm2zUTLMCvrWfraGbjqBK8o\
    I3RxkwaLazsvmDHgrFgJsjWwvUbFLiA1vKfXyDggq76h02vgUw1h6skCFBdlRcXul1srEyVmaWUrTCGK8S3sxN+OTvt4JMNNQAi7WSKE2YHWRah/\
    kjg7Ufo/AkvCzBuXSewbhwF+nfFD/stcH0eZ36OHaUgf/KYs9Y+FsvBoKAsjsFqUarxIFnnG9tL40mw+XU9p8Humhamwl/hIPsczL0wLwrS4j851\
    MEeivNTtdXsqPOvCVFXq5Ns6edtLG6HztKXBXwI/feeV5nhzTtD2PjjXL82Fq67cPgBdPkMlpTpzOfYgG087p+/VjfTDdBHiXAyVlze9OVChOVCa\
    5c3ug8N4JFEWSWJZqe7VUZQh3iyk4x0CtflPqvJezelxCPN6PmmW/L+g9momfsqb/QJtQcI3Qb+8ulRDgFsFeLXTpS64/HJ7XaVaNw3zal7XA/yk\
    wbHbLXitnaLPNsjyfx7l18J0JAw86DtPQ6v0LqhZZmYclY3hx7FqCJTBNU4AVTLc0WV30zxkqFrExV0yxuviRgzTA0coT95CJfzBw5TrzYKqkKxC\
    tqrCi9aMuDUf9hzNeooyGjI8j5b00rG6BqfXWdeQ6XkU2uvH6sJ0YrNXi3RHNrrDkjkSkNXpRXVc0e4ws3vTeZRHn1/kirE8wCaJElECZpyoFJXM\
    pxHQaBbtNLyf+YwZPOA0ANozW2Wo8l1oBDjkTUk/UzJDVJgGlckSAFNpdKv8/3KNqjXeUTSmH+ACbfzAuBpdZxt7KZTa3NHYXMJIPJTm1vcol+ns\
    W3NzoT3qtETkP098SKMjyefACaTbNl+VVz8foxNEkDc7DeXFFGkUQHHUNgK/nJv868k8y5kSVsvAuerQP9HveYq5YpVFT2fdT8OLsuZ4npNjKLso\
    cw7m+zqDifWk9GfmeJ/Ga/R8GdrfjYMCJ/GiAoB6Qib7ObnWEBRoqxt66CWJ0OXPeIpe7qVXS51FGNCvAz9rJu7e6KZpUTStN2zRtG4pBiPNwQNl\
    LM2QpZjP/5llmg618RlQ71sme9bove+o3gPc1a3Z2f/CghfLm/jnog0bXud1DtekBLwJ8ywQx5/4ieRPJD09JOJRZFeV1dWX1zZWrEwfZ0jMTuJh\
    JFYla1WaykJJDUyljlaSI0raftKsXh6iXhbO3EGapmg4C6tn0NSjdJgxiE/svWlEHa6N5erAwxqg7FdUbkTnunkFYhpnQioG0UReFc+I1SE1qEaC\
    tfIxHEylEsNHbRB7JwcZ0OoaCdduBgxUkT3kjJ8KlY82JkI0mp1IpWmWEe9sqVEGfrw1NcAvSq9sc41YCyNAUqXQJ8vKoSV0jkZLbfhq52KnSees\
    vZxWatCdsj1rl0M3KjnQzRob7pR0zJZSYaAyTYWBCgAtjQSrRTlGGE8bdKoF0Pp/1GGAmzbSZg147akVVbaA9ZIWIA2L14YaZwmg2yrx/nZoGp+f\
    TGh9AQiWM7LI5uZq0iEQ/M9Il4Wht9ViInMN0sTdTXtorwb/cclRydrgAy41KhlmxEUoT0ditsVy6gST5uKBkDpLIt7fLMDi2YbG1DAIYGJPcui3\
    K3WWR34yOehLTkTjKV55U+o3pcDquR5T/IaBWD2ftsfqAQEj2TIXR/nqOczQuVWn2zCbI2g7LhqBCtyhM4NjUgR2ZLUBc94RYT7gWwlBtMqC/SMM\
    daO7Y2UB6fCyXHQvMy2jEyCExrlfpwegP5Ql2dlW/OiBkPYPoTkeTuA5ykVfkcqy19NFSNd02wbUlo+gFXvmbi1QiMd1FvN2WHxmcQtqUPMZ6H4T\
    0Xsx1/tSM/QjkDUn6RSWxyeTaZwiViGa5bTOJ51nrb7Tkntbux5n8a8nkzyuphd0ppZfOiNhxHP0Csr+amJhxGvwyaQ8AFk89RlkFxJ4XWGQn7GA\
    4jlDPabdIqBwwTmcY7EPtfu+Tj8ABtHHx7zaA0ZMjHuENGAJ8iySTQfl8jNUXcznPKnwEoUlMMMLpMoLtAUypVLCKOn6gKR50mjpDjpTuYMuKi7y\
    jAnTuB6abGq2jIRTABV9GqKLucqA7x5mskz3nyI/n4WKT1IJ387i27NO0hy+ncu380/SAijOLCrugzo3TIsqYMdThpP2anliOkUVDXkX9lBVmNaH\
    qb40y+/lw7o3y3NemLb10o4e2tlNw6UN3xxvVpgu7KN9DsNDfAhn8cdhXj6nD6q1xfLvvaQ5Yc14ki57jFugjHYBY5DvLpeKKJkw1TK0Hvi0t0Tj\
    vtV4L5AnzJhg+f9yBOyBEavtJz5lWGYGG/4SKC4UpmbQoODtUYqrSVRDdMvx3i4O0xV9dBUs6q4zTMCegaGXbJ8bYQK2KEw3HaGpuCvpo1sQvh0q\
    LduMd4fC9Lkj8Ml/vb9EusznZg3TnaWZRdHY9xgNybyjLJnbfcit2zDjGg9WisxtO3NkMr2a58ucaB8dRRO7VBP/hPNawD3CnJBtIvKaA0sieaI7\
    HoHjfqf6ZomhM4Q2D6DN85WRGrfpdrP15lvCNLoxEpodF8qyichXo/vp7AFJ8T/ehSKj9DE5qMsVBDfsgkuK+ug4XAmMPkUnG1RAD5xRPNRDT3ST\
    G8E99NSxSKH5GDxllcbrJdDJ45O+Wc2XtVDWurMKOSzoo6eho9UHPu5hOusU7UE+lx2GC/fnGop66fkeetnzjTB9U3IGdM+bGLe99FYPvW2azF8u\
    1c8y+mmxMibkKl5PDheNdqHiLmtohhGqAY9c0I8M8y/epK+mH8f7Xf/RRS/tfzeHCNeEBOwAKbuI4wU8LHkBiUUdCT2t121csaK8LpHdF2qqrSqr\
    qNxYW246Xt9YV7badLyeSNdhmETSNXUdpibXwo04b7ayEBal/iaBa2c3L4NeDSo04xIcAla0tvAzHMqMAeZSe8f69mbDY2PSD1hMOY4maDArsp6f\
    DvC+tld6qE0uvNSg5pBYCYGP0ZOVZKyJ47NQB8IeYKkxBb2B5UYoAsRik2g6WrcwMWrwJBgvSWfl9ltsGhK0STgHz8IhOLWKzxyAKZydSLY6DyU1\
    ZasaLUjOjnBzEy/SqVQ6L2faNdh2sR19jp5YqtM5ss1Z3IV9dJnO82e51ZwF9O2MlIZlHh7jK9XBOWJ7kuRDiwPP+YAnzoXV0f/vjfyw4qyDBLtS\
    smtSzsfkfukrmMdpLzvTaD1Tk/JFKNjUxdLJA7NWB5lwCrTWqeeEcjYNDAKLINoScdMZLgcpquGOGGLZ6OtI2ysXU7K7V0hsOMOv9zYTGjOEj01d\
    ihS+x6Wjd0mPuqBRkRvjbF2DY/fR9ku3kU8QPt1zcWJPAzAgSHvQz632LvJdEEnnzgp2Ns3qkGvL3ovctI86NJhe5Q+UGYak5ZHJyFicQmSbXKvH\
    tKtKqFKHch84Q904DboZKRFH3HQp7cafPdk8eydI/YthG5XfWOUG0Fhkr8ISevXgDyfX0H9p0NpIzhy5DkurhTki+QVxLEE7T3h0E31Ggyv5dDzh\
    0S0STPn/sic88FRgUZlHt2PrkAZct1tsuznGHXkIkcaEeXTETXcCdOouc5GKN6NsBXgpL55Ne7C6Shu/u0E4R82/Ockv5iEo1l8ePZC2vzxQ9Gn7\
    yztLHTAzpNK59YA5Ks62YlScv7wMeew0kfCs4vY848CYLc+eDukkDydPRGvnhKBUX9ZLI1j8Nbb6OI09RZMaPFN6aBpLwWaEif+e5TwKXfb5cBOy\
    8Dgt4UhPMAObZW8riHpodS+tPSopejj8qVK/NZz/BkN8x2Rx7fs0SmNSzYU9KVKIelmIdxQW3xf8DdVh2vgVkv5auA2+sfwHcM8wic76sR+4czPG\
    /H0N/5aWeLaGafsRGt9NK6THOr6f0E0LSjxN8n5iN3Fxgw0sZN/F54ALjxZ79rIscFMvtfdSF8u7L8Wrg/zq8qPFJ+gKWeMrucZ+KYlHjTOPVuMN\
    335K1l8WcAvPx2t4o9gpf3fxUonfTuCi869R3Ynkel/i3uXk5Oi5OkS9GRLkjE9K83FGuIbrfaPhL4IZfhl0SGLD4e4L0trhPnVguJ8eZF5anL+I\
    K1d9+MoibgtcvoQHBmwjsScGR6E8MSTZdhIdGfJWlpetrKyoLm+MmCTbnh0cWzhQQgBZAZc4z6F19WWVleUrrcFMU7sB4tQoYZ1shZIu6DqL+Ty+\
    a2pXlteWr3RBs7lAAVOb4LcdvAq3HhgUKpOxm/+n3ExEML5XK9Gpa3+go43ffjSZZtPuAOCRwZmVwMl1LczRYqnUGQClcxMYaXwEkajiKUcYxbKy\
    0nytNsg0alPAEL6O2suS09qgVFqLsVwcDCaS5ZxZorPMfaYp2Jsd41+2sqVtT7AZAjkp3ptFJUpsN4JG4m4eDoAj5YnEXtA33/iiFPBFY3G3ROcz\
    +UiJo2SbjxT8LTW+KpOCVQWNNByGHh8HbFEOraG1cCQ4UHy4DpR9OuJDUwvaVnwodaCTiw/rbYGMuFfmG4jx2+qKfNuaLzureNHlhXgo9G2dM3f+\
    9hnnzjj3oIGxIQPbMVODzTPOdVMdbVHUdmp4I9O3QXKZtqTJkx/GdyQ7jPNUWF1+yT6JpOa7wKgXrAN8GzaWbyyv822tb1hfvp0rdnDuwfnbL+DK\
    +C4w6iZjbVWV234BaMkA7cQw3ZX4wB6gFh2cz4/AEw/QXiVyS31gv4h4ce9IdGDvREmjB/aLkwMxAS1dtg+68VKdLkM3unkj6OgMbW7p3O2iyw3r\
    +rqI4G2wqpMphHEfUVSECXG9TjfAA0GsdNHNgy3idyDGf4cLdDUp2zLHFszyO2BUleWCBrQUQzBnUacj9AUmEzvwaRMfVaTsxlNo44OkLgK/9PEJ\
    LeroHp2phxujQkWERQR3yQ+smGgP6fSwnEdSgZnFdNnKs36prN8jOj2KtVeXQwXEtkSS2kbHdOa9Ho9zF+ICcNLI6naf2riU6/pgsDnYPFPa0M/j\
    5jH92kN12dw3TfCV4CXwsd/e5gteHOw4oLR7Zw7U1e0TYgRYluUrS30wGWz2SciWndC6Pmu2b29LG9SjZ/pWtO/d1xrEBDeLBA/8e5jjwO+kNnFU\
    OT1UOrXN59vTtYNbp9VX0uabetaUkI+Pb759fCrzlbT6eN7OxPuOtiBS50kFnMD2Np4wS400prati7xnwRh3E/9KjeS17Tt8oZZLZGm5YGWyqFBh\
    LubzLIroa+mUTcKZtB6QxeJzasvOYKgzZPisty2e+vZCTn3qnCkhaHif4uYyLZ3q1petKEd/PaXT03T6zDwdPRtjOiXoOZ2+jrQ0Pk8HO2p2YrEx\
    pY0fl+L3K5hEJVvPL5m53T/j3MJtM2fyzxQMblMdmqfcvtZAU3BVS0eo8yNY8aAh0vKAhH1ZwlnNlJYVwUAHFq3v6jC0TYGvZVroxxt0GAb6aQp9\
    v0/fdsEFo2aA8dWhW3+u0y/ov8/A9g/9+Cudfo19IDuyeCH0tzr9jn7PRB6MEZhpDrMbaRqbzA7WVudjDf1Rpz9hIYIOCp7vcdFf4owIkeVfdfpf\
    FCRXKcLUSuMGjf6WCprrXfqHTv+M00FxAcFKP79w6/kzfTx4ttX5XfQ+r9hTztKAOZUSlIXSVID6QDiw5R/nfhBOXWSKLNOXzn9M9Um4hFsDhlVK\
    1SeRI/S0VJ8A9DKE6yGGJsXCFMOktyheuCXdLPJFgSaGJwOrGAGYhzNTjdomvLoYLcb8R1SjuOjjdDEeu3YmU9J7Qwjx6WIiljSpbsNTTUzWxRS5\
    hRrWVph99/DqI6brolDMOBMUOFHER6OIzgRGuMStMehOpL/WJXhlcfoO4ITxLu1kikOcpdMUGoI7PtNMpSEuMS9i9Vjbjgm7TSzQxUIsiKZLIZco\
    5arVVZZtKseHfKCZRtPhi/IcXZyLxWtER6AlFFQ29aGKnby3clc3u0QZjgVdra1okRW6WIkezJTuQwB/BiQoscYiP6m0XxMMzsLiQaLFoCZrdbFO\
    VH5MjoFQ42pd1AB2akhkhVNJDlIdDjg4q1DCOl3Uo4S2nnmQ4yZdbJZAV5EcY6OIBrFVwyk53lkLD6ttODnG4HDJwzvvMuJ8XTSCDo7xKIjEArrY\
    Ado1G/ZPMd4QABMs+FBSSNORwm4e0KIlbQUml+CDyqxSX8DXYZztJXihMVAWY+A2wTgzEEWODR1oa3KJvXaIPy7RbovC9oG4CAtPR0J4H7S4BKHK\
    UjqlqMh+LC0tqPsBXVwqLkvHw41L4IBS4hJXcsNLxsSGrmBXsLrLmP2f1MVV4up4aByXuIbnWqCTE9mB/cgl0AF7jU1mZifzrV3iehO9h9v6Rl18\
    WtzEUeSUVqu6oOrBDLW1aQBzfSA+o4tbxK0fN+SXC4hMrovQMCF5pAX60oVAXxpbuDYZTFO++LwuDuMQEvVk5BK8vmb5CoFq5RJ3cuvPcAkgz1ZV\
    bGGunriH31bX1FaVVbrEfdwpRdZ25RHzAHh2fAscp27wnlpb2/fj4WHQmF076rp2uAQfV8Qcl3hEng/5+auwvsPNYybHjz94XBk8CnFSF2Gg6mRK\
    ElvQBYWpmiRhP6VFa27ChtGHmf0EBuZa213hSZ70PqPRfS3MXIXBrMQLe5r3zVKf3H4w1VQUA9kL4qI2aVjb0uFTLRdCFZ/RxbPiaxI3uaMtbR9S\
    vL1/HUd8bm/O+AWJpmctCtP1/lLjBIWi8EHFKMYOJtb3GGc2hBvqCyFNvGJv/OgS3+Ckm43FSy7ELsH7Vlb98s1nzeZ+/JakAAPNlrn5hviuJr4T\
    s1pWwe2AeFMwzZ2xNwDWROFaOVu/z7eSJ4MR+UNdvI0RmdUSqu/oCrrFj8VPNfETU71TpsSCN6bi29BBP8MadJ61g9RLLvQvmGUqB9OqllY+tNXL\
    if9LXhrqKqpXA52+bLVL/Nqc93UHQqtaA7wJ/xbUIJ++gyjO73XxB/HH5PrIzL4U72BB/DPOPnEv0Uf/A70H7CLS34H4Xx7Yl12OJfFvuvg7dgdN\
    HYmQ4z918S8QKgaSp0v8m2sRe9rmjv2AUyw2uXSgQf7IybFYiRn4nFwOM10qdpbtkPPZkQHgR4N86TQ3BRysXY5MbotSBb+GZ00+GwoueGZ61VWq\
    CB2XI4fLySfwIJ/2Y0DYPhqQWgwm20CRqmOYI19zeNITqTqGOwr+j4tUHXmDABdzjOSlxTFad+iO3KGaw5sn1quwCbpjiAwbnweiJ1ZY6piStrDU\
    Me0MwMXyzghcbEjkeagEExtiAROLdUjH5LrSyYWnrthnFhZEnsfxNV5q83ogOoiE+/iZxQOR58l8MTEv76eqX6bM5W+h/M3jawYBSaWI76qU47oy\
    FuYWx+ryqtu5fohne2jhSRYNRkIX8+1Svj33JC2Dv7zlpubwSirnBI3CrEIWvEQ6IWMU5UV9tFoCU2yEczuokNZVFXs2hmkzy1iBB3KCtp6iQIOn\
    qYeCxWHaHabWMO3LZBnr/jAdMBDM5hgIZnOLPQfDdIVzTnEfXZUhQS2ukzgCSCdMny7z3CIhQnDvCw6n2w7dpVSE52dy8KH5WZ7PcpU/30tfhFVy\
    mO42IKcOFWTdDdXatTLsCBUaFsv3sUTYKGG3LOGXuYSIoYro1UqdBZmHKZuTPOqEMfLyzDB9tbv/E9DYldUGDs8YWCwbFS/NVMnBwHkfwmXxf44i\
    HJElwUvP4/zSvD/J9wp1pof/fgqmxW6ldbyGh1c1FGlnmgEa1cmgoSs0ujqKbBaJONwM4J86ovxl4kOaJjigrnjIP8ndD4g8SwT51UjA+MR8xp3M\
    rFs1lhZxLCgGlJgl7s2U9th49DwRpifrGmSXeJ7h+176Wl2Ynt9sjBs3mH0qmQLl3zDb73nZc0uYXjX94TETPDK0XpdDa4OyzT2mhmil0dy8x/PN\
    4j5gwvPNsj56y9Bd5rsfy6Dlnp+E6WfmeJwcHY9+lt7/spuGSTX1XvpNH/3BER1dP+Qh/A7wSTKLjslU/pw4lf9JkgqsfyskatK79BkW03+Of41e\
    vZK0fjo3vrOGxfUq376LHoqLlq8ATtbEfDOoRLgnmDGnemKU6gndH6a/e/7l+belM5iXpmL9VDklvBstUnSKPmgYRt/sEUwGZ4SFVoV1wtDW597o\
    EbnVRcX5Ii8sPL1iVFiMNSZHJmBQMo32E/mlzhKvk7teTOgTk5Tev2y5n5b0ialo//mn6N0GzMSiXjGN52K+4CLu5rfF0HM3eoED8oE6gjnaI2Yp\
    CDg0cgnUrc9V47tOE/kaUyWy+t5+qJDHhKOyvzYrK9wKeeo5XvTEbH8RD+OTYo6EWSzKF3PDYn6+WMTrxUmx2N8jluaLZb1i+cA2kPH9JU+IcgC9\
    VGw2So5mGGE2A68RgDAs7hFVkfr/WiU010zIWOOKON4TPBk4qVpo48u0spCWdb3xZnJaGyNLza+j7TGPnP0sNrVpD08/LVTAXSo8+ooc4PSoQfAc\
    DwHMxAfUmrvMf0IsPkLTsa4v5vs5E3rFlj6xPYP7tyEsLggOF02HvqCW5HP8406K4LjD1GLG7hO7jBlrrrgINLv6wsi6izf5opVDEZXjzM4XbdwH\
    RgSjcRCKQZnn9Tp7xD7g1URrrlPG+3S2c5l4H/xdBxg5RoUyPqG8hqxCvxX1iYthOFAnN53qkkwuyyULnCXwMFBQkjUnXxyUe0Q238PFwC2lWTzI\
    r+BBnh0Wn1ig8cOn+CFfXMt/5cAuzeaw6/A0FE/ukqe1+/lzDZ973aU5RcVALruB43hzwuLmUl2tcKW5I7QRzkNfpJXeXKP2t3HtRzjD4lBxWHzu\
    MI03Qo8gVOPQfPFFozVkuYxbYznyZuWLu7jYh2mYNxtmIlwBtUUOKRhyhKZ6s+W2WIt3vBWuNTIYgu/ulrEXenWumJHhvdgRs1TPiJs3m8W73xKu\
    8s3xuuXn55pxHkScHG4JFCY7XzzUTSO9Ofniy2bAUQmE9mhMKrlqKT7b79WLjXSOcTpFRiQj4LgcL8e9ubzNmwvBCdmAd1Eh9M4CDSO0XtEro53i\
    GLIh88VTZuTTaIhy2RBHaKlqiHmR5ioy0sgXz6EG2XLFeZ7/ygrnixcjyURGnCgkzwd0tiZedpbxnAIyZHZ0enEo3znlAs27qxFjE+kJYsj/P8Da\
    7ZDLegC+RlJHzjAic0DOKIz8QjG3n4nF3FQfimg2eYOK7UgntqVUi4r/zbSjG5wutbx8hmcj1OSuljN5GO8unv1+Hmb54tV88Zq8ed3HC/Drasr1\
    im/zeiPDr0D4FQPD3+Lgtzg4LH7QK34kg37OQT+X8/S/eVLKoF9x0K8iH+NLtQGCA6v2hEW89mFPeBErc+xS8XTm/eYax8vbmGKPx1wA8sVv5OhW\
    M85pTK68AifAoE6I4BFyPubP4GURJDe//F2P+BO8/OaLvxQZJC/uP5Uv/sobTJ94lwPGYSZnejy8cPzIiGJsxi95M3vFP3jtg51dlpor70Xnyjg5\
    x96XCwTPj+jqeAG5xmCAjBX4W8DXMklMzrJsCSAZr+Y+VLvmB3KXqMNAtImTaY2DIe4As0z18T94A1FbiFjMyw7oNWMv+NDYC+TOoPYXuZv0yyoa\
    hACWebVBOBygBeK3f3MvKMIO4G9gOtt5wUk6ZLvHGJ2Rne9wYuFxZKn0cBJQO0+0kZZRxr9pE/bJgbXT6CI1AQa8yzDeGY3A7DTVCJXKVfYCY/9E\
    dRfF7X8OF5cCXZfv4HV0d7F1VYwWiym3+XkOnKZVytM4CFNoWFGxpKpwWikuYeoi5ps8/mZIym82xn5DDsdQQ+3UMYIyHKMcYxxj5d04h88x0THJ\
    UDt1THZMdUyH2qlwDKeo4unfl/2s7i4mIHGNo/h/sdyY8n3tTbvh7dXQQY1Pau3bM/eP5EdcsUn9IGtAUhfzXz7t77NPao7zSzOu41rhik2qaEx8\
    UmuZqVCGO/ukrpnwva/u5AUC16iYpN7xxydVFTC9B8enciKj8tXfcklwjY9J5YY58anU7NzJcro6lpbYp6XdPqP0KDMhcI2MSevR9fFpsXTePpGT\
    t8wcU5pDVKosDKP/PrNzQCId7ZccWBMMtHbutk/s7SUdd5zmxsE1JiaxrI74xOpamoNNgY4ECd30w8PMd4KKb1wzfXhDfEK7A7PKpFQvZJ/WY5kP\
    O47wPa7JMWmt/bRNWoZ5iIHdYZ/gO1974+FZY4lwTYpJcOodCRNc3RXoSNAF9W+veJ8PAjgMxLXaocds0gNvzj6hyV1rP/8Yc4twTYtJ6O7H7RJq\
    b+vsgOi+YzPULO3TfOZPt1eXMccJV2xl7/iabZrMIm5pg/aofXrVpfdcfbWXaQCvoaAe/Tfi9zbprQyyxK4z4jE+PrVHJ9xw2jmRCFfs6H2LmdAD\
    UoM2CLxk2id2eO9fg9vziXCNjUls1FS7xKB/l2CEzP/dpgnZXKTs+GJ9daFdSu0QWSUq1ntj6/90Pq9fuGKLlbPcJjEpPLZPacyT/9idO4wI18SY\
    lO7bkCgllvh3Jqjlxu7uJ//CqyGu2OT+vMMuOcwAqUlnn9yWr/5P/yfdRLhiG238Hpvk1gRQtK4Ek/7Dlw9Mf1gnwhXbaD/qskmsEi5A7VPacNWh\
    P3h5M8cVu4WcvsomJQOOxj6p3iLHmkwmjnDFTvT8a22SWt+eaKI//fqxb27mBXvzgEV7w402CSkZZYKmmvPPeSPf5C7EFTsjf/VZm8Tqgm0t7bDb\
    tE/tzpLHr/g586Jxxa7c/7zLLjWmAhJOozd+9UqghTsQV+zaU3CvXVqdgdZglfQrYp+e+745I2fylMQVuxM8/ah9ep2cXtPulrYEBax96CcPbcjl\
    Vs+Nb7qSXrsEu0Is2OKdyj61/lli624m1HBNj0ntyeftUmORftNuLGdT1u9OOHwfvvCRB4sLiXDFTtKWV5Imap/cP/d/9qYrPES4ZsQk992/Jk0u\
    +Rh0/vtbv3WyTMOZFz9qDmc6Bia7uaWzjUXZ9mlN/VHplgLeAXHFkY8F8WlF5IL2SU3Mn/bXFbzs4oqdZzOm2Ca1HuolCZqu9a23993JBCyu2KZ7\
    +Oz4xCLqBct5L+0AzdWcKNmQ+OneWdy5uGIH9U2lCZM1PBgkmCX7v3XyYW47XLHD8IMdiRNsZ3mepMLsEx02+w3/MV5BcU2JSfQPFyVMVI0Z+xT/\
    8stDP7qZmxJXYUyKP+5KlSK0Mu1TvXXhJXeOYzoMV3FMqo8dTJKqhDToUDJK+5Q7vvfLn4d4IcM1NZa6uCJlyvZJ3vHO5Oe7eLHAVRKT5DdvSJak\
    1PucUtPV2dS+N0E75Lx+74PP8e6CK7a0N38mZdL2SX7wwEs7v857DK7YgXroCwmThMVdoupvubXkuQuZVsMVu/oevi9hgvWtCZaNBb/d9ho8tz5J\
    8cRzWU/i1ExvDvZpPhDY9OFzo7kVR8cvvmW9DlvbzOWBpj2t7QkOHkeXdkyfx1MSV2wRV3wnQXIWW3f7NOMBxi2bznuO1HDj8cnFY0BF/+3OzUiN\
    CBWfXDxUT/RfXl5GCuCeAVtXnGvd6L+jvow0HO3Gpxfvmyf679TsjFSeeuITi7fbjf7745KMlFa869dlQnbHsttFdBMT9027wH36/wBQSwECFAAU\
    AAAICAAAAEEAj3q9VUYAAABfAAAAFAAAAAAAAAAAAAAAAAAAAAAATUVUQS1JTkYvTUFOSUZFU1QuTUZQSwECFAAUAAAICAAAAEEANRcP9Y4FAACa\
    CgAAHAAAAAAAAAAAAAAAAAB4AAAAZGV2L3JtcS9hZ2VudC9MYXVuY2hlci5jbGFzc1BLAQIUABQAAAgIAAAAQQCEWh+/HAAAABoAAABhAAAAAAAA\
    AAAAAAAAAEAGAABNRVRBLUlORi9zZXJ2aWNlL29yZy5hcGFjaGUucm9ja2V0bXEuYnJva2VyLnRyYW5zYWN0aW9uLkFic3RyYWN0VHJhbnNhY3Rp\
    b25hbE1lc3NhZ2VDaGVja0xpc3RlbmVyUEsBAhQAFAAACAgAAABBAJR/cQCbAQAAtwIAABwAAAAAAAAAAAAAAAAA2wYAAGRldi9ybXEvYWdlbnQv\
    aGEvUmVsYXkuY2xhc3NQSwECFAAUAAAICAAAAEEAT2ER4/MNAADcHQAAHwAAAAAAAAAAAAAAAACwCAAAZGV2L3JtcS9mb3J3YXJkL0ZvcndhcmRl\
    ci5jbGFzc1BLAQIUABQAAAgIAAAAQQDkufwZjAkAANEUAAAgAAAAAAAAAAAAAAAAAOAWAABkZXYvcm1xL2ZvcndhcmQvRm9yd2FyZGluZy5jbGFz\
    c1BLAQIUABQAAAgIAAAAQQA/Wj5+EgYAAGkNAAAaAAAAAAAAAAAAAAAAAKogAABkZXYvcm1xL2ZvcndhcmQvR2F0ZS5jbGFzc1BLAQIUABQAAAgI\
    AAAAQQADmKpwigoAAAwaAAAhAAAAAAAAAAAAAAAAAPQmAABkZXYvcm1xL2ZvcndhcmQvSGVsZFJlcXVlc3QuY2xhc3NQSwECFAAUAAAICAAAAEEA\
    WnCPdEICAAAcBAAAJgAAAAAAAAAAAAAAAAC9MQAAZGV2L3JtcS9mb3J3YXJkL0lkbGVUcmFuc2FjdGlvbnMuY2xhc3NQSwECFAAUAAAICAAAAEEA\
    dEGItI8AAACfAAAAIQAAAAAAAAAAAAAAAABDNAAAZGV2L3JtcS9mb3J3YXJkL0xvY2FsQnJva2VyLmNsYXNzUEsBAhQAFAAACAgAAABBAMxwJnP4\
    AgAAUAYAAB0AAAAAAAAAAAAAAAAAETUAAGRldi9ybXEvc3RvcmUvRWxlY3RhYmxlLmNsYXNzUEsBAhQAFAAACAgAAABBALUgYtstAwAA6gUAAB8A\
    AAAAAAAAAAAAAAAARDgAAGRldi9ybXEvc3RvcmUvR3VhcmRMb2FkZXIuY2xhc3NQSwECFAAUAAAICAAAAEEA/WR9ar0CAACxBQAAJgAAAAAAAAAA\
    AAAAAACuOwAAZGV2L3JtcS9zdG9yZS9HdWFyZGVkSGFTZXJ2aWNlJDEuY2xhc3NQSwECFAAUAAAICAAAAEEAZcqjqc0MAACbHQAAJAAAAAAAAAAA\
    AAAAAACvPgAAZGV2L3JtcS9zdG9yZS9HdWFyZGVkSGFTZXJ2aWNlLmNsYXNzUEsBAhQAFAAACAgAAABBACTXv1Z5CQAAoBUAACAAAAAAAAAAAAAA\
    AAAAvksAAGRldi9ybXEvc3RvcmUvTWV0YWRhdGFDb3B5LmNsYXNzUEsBAhQAFAAACAgAAABBADptH0KyAAAA8AAAACUAAAAAAAAAAAAAAAAAdVUA\
    AGRldi9ybXEvc3RvcmUvTWV0YWRhdGFHYXRlJENvcHkuY2xhc3NQSwECFAAUAAAICAAAAEEAkpFjMOMFAAD5CwAAIAAAAAAAAAAAAAAAAABqVgAA\
    ZGV2L3JtcS9zdG9yZS9NZXRhZGF0YUdhdGUuY2xhc3NQSwECFAAUAAAICAAAAEEADzpYC28IAACnEQAAIgAAAAAAAAAAAAAAAACLXAAAZGV2L3Jt\
    cS9zdG9yZS9Qcm9tcHRIYUNsaWVudC5jbGFzc1BLAQIUABQAAAgIAAAAQQBOR2sy3gIAAEgGAAAmAAAAAAAAAAAAAAAAADplAABkZXYvcm1xL3N0\
    b3JlL1JlcGxpY2F0ZWRQcm9ncmVzcy5jbGFzc1BLAQIUABQAAAgIAAAAQQBfehu5jwIAAKwEAAAlAAAAAAAAAAAAAAAAAFxoAABkZXYvcm1xL3N0\
    b3JlL1JlcGxpY2F0ZWRSZXRyaWVzLmNsYXNzUEsBAhQAFAAACAgAAABBAI85o83RCQAAlBgAACQAAAAAAAAAAAAAAAAALmsAAGRldi9ybXEvc3Rv\
    cmUvUmVwbGljYXRpb25HdWFyZC5jbGFzc1BLAQIUABQAAAgIAAAAQQAeb0VZjQcAAJIQAAAfAAAAAAAAAAAAAAAAAEF1AABkZXYvcm1xL3N0b3Jl\
    L1JvdXRlS2VlcGVyLmNsYXNzUEsBAhQAFAAACAgAAABBAJG3jGFDAgAA5gMAACgAAAAAAAAAAAAAAAAAC30AAGRldi9ybXEvc3RvcmUvVHJhbnNh\
    Y3Rpb25DaGVja1N0b3AuY2xhc3NQSwECFAAUAAAICAAAAEEAaCwcKyo6AQAGeQMAGQAAAAAAAAAAAAAAAACUfwAAZGV2L3JtcS9hZ2VudC9jbGFz\
    c2VzLmphclBLBQYAAAAAGAAYAJoHAAD1uQEAAAA="
---
# Source: rmq/templates/acl-provider.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-acl-a0ef6338ca
  namespace: synced
  labels:
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    rmq.dev/agent-build: "cargo xtask agent"
    rmq.dev/agent-sha256: a0ef6338cae89154952e3db6ffca20818ca309542485c00afdae1b1106b48c2e
    rmq.dev/agent-source: agent/
immutable: true
binaryData:
  # The rmq ACL provider: it makes brokers and proxies deny the requests that RocketMQ leaves unchecked.
  # SHA-256: a0ef6338cae89154952e3db6ffca20818ca309542485c00afdae1b1106b48c2e
  # To rebuild it byte for byte, run `cargo xtask agent` in the rmq repository.
  rmq-acl.jar: "\
    UEsDBBQAAAgIAAAAQQDdFSZHVQYAAIIQAAAYAAAAZGV2L3JtcS9hY2wvQ2hlY2tzLmNsYXNzvVf7dxNVEP5u07A0XCqUFoyIgFBN0tYABcUWgbYo\
    FELBpi22KLLdbNulSTbsboCiIoLvN4oP8K1ofaBChT706PEnf/D4N/iniDPJ9p1CWznm5LHn3pk733wzc2fy5z8//wZgPa4oyBMoiulHwlbicFjV\
    4uG6Ll3rthXkCyw4pB5Rw3E12Rne035I1xwBRYunbUe3SCkyuht1LCPZWS3gUeNx0stupR0jHo4YtkMbBVGjM6k6aUsXODBhe1PEtDrDakrVuvSw\
    ZWrdusNY0k5X5su0jOOqY5jJsGYmHf2YE96md6jpuFMzdrMuu1e9mYz5jJiedIwOQ48JiHqBOZuMpOFsFigNTEY9EWywRcC+sdxNRs1W8+vMmO6D\
    B0US87GI6AwEWxSUCCwatV1jWWoPA/ChGEUFELhVQsFcfrpNwos583A77lCwTKBwPGSJ5VhBbKixWA3HyR8Y41OdGY9TiAlUdbCNj7hTYhVWEyrb\
    OK5nsNSzjbsk5kEKzI86qta9W001qe1xXUFwXL5kOSPlONmlZAkEJ+fEwUmLNz0TvFpcVy32JixRwZTKLtWuicUMlrQzXrWRmGOmDE1ga46w78+J\
    STMTCcKhZggL17i8tfiwAfcpuFdgwzQ9SVDI4+FG3TbTlqZLbMT9VGVmR1MW0a4ciIKRWZ1d7aPoVUtswgMCcykHGtQEF8jRXLk+Owsz4opo77TM\
    dIo52ypR4zq+ndcocSxdJXAlufwnmh/EdgUPCVTmMmjpCdMhyXDKMh1TM+NhdtUmKb2ZUk1iB+hSkIbdqDtWj8t0TkttCnYJBKbrVQF2YrdEA/ZQ\
    ZkWbawVC02eEw/OwxGZU8lNUYh0qCaWdbrc1y0ixjMDdU15M4xkiKrnyMmW+IXA9EJYbvJEoNvWkdDqhAK3Yr6BtCo6n0t6rOtQekhKP4jEioaah\
    lQBEZnFCNefF4xIHoQrkmR0CfbPwY5qpfSMssy05TghNIsYJkR+pjzZxaDskOtHFzTJGGa4H/p9iqwjM9CLrlohzURaYHXXDXX++GktQL7UdS3VM\
    i90zJVKZfK+JRNg7i3uQQTeM24R7cl9is1sJtvBdfkTiKI5RilNtRDL9pThQXz+pw7DocYkn8CSjIfgMWWDxuLZT766T9AmcVPA0NavJuxLP4BSF\
    MEmNha0FIxNHo2oFzwrsvHn9y4fn8aKCFwTWXfdQJlkbmyDNtm5x2bwksGPm3SPncVSLp/GKxKt4jaYrW3eiaXcerArM8DhXkyI5F2/QdFblwxm8\
    reAtgdVjTsqmpZ1BXulC57vbljiLd2gg4msxs1qrd5iWHlE5DTZO73acvMT+vSfxPuoE5rF/mRKrT/H6eYkPeF3Sel2Xmkzq8foYb3wk8TFvMCGN\
    KY2HN06iTyU+w1rKTpo0GjKBPIMvJC7gS1oz7Fqy2y2wdCxUOtaK6ofTepLqOtjGZdQrkcAiH77Bdwq+HZ6tRidAIuIivudhzs6WQGlg/+SknFQT\
    jPtHzo5LAn/PNnazvLAmYvkPk8105j8u/z6+an+a0NyHuWnDGiLaQ3+EaOLmwZmeiniUptUCes6Djz407NJzIX3m03eeu3MLFtBvM2my/trQABaG\
    fkFx6wAWX8WSUNlV+Mv/QGHoCpaUD2FpHvaF+HkIKwWuovQyKVEzzxgU12jO9igQCgIKYeZXCGUjpsozphaSvKBfLx9zCdkXTbS0yNtLSZC3b8la\
    uYcmD49rh19rsNYVDLqCxSNw6KH0Arz5Fz0XR1B5IIpwkicQV20J8jOezguVlQ1iffkAqrJnn+SBJafQllEhoBZ1rtAW4jmPgZDItnMoCZXl/4qd\
    rZ4+RKL92NuLovErjaNc5SPPz4FoIuKzh5XRYWxx+QSdUPm4Q4dRtGCfq7jKRUGhEn14ZBAHhhXaowPQhxWok7kKK1yFYo6jfxCHsvJlY6UTI+Eo\
    dlmeG+pDsh+HhyVsOK7EWcKt0K/OceAQjMRjCGkPfVHfrJrTizX+OUN4SuB3nK7y+r1E2nP9eNnvLS96fRBv9uNdv7eiH+f8Xn9+Pz5k4U8Ezl/7\
    a4p0W4a8a+SLMpxu7pugnABl2in+dzDCrYcYB0rI5ufn4Av146teFITKK1yXR4JS6CVFGmlcxZVEGwelhCGIsvJBfC0G8cMQLlMZuEz8C1BLAwQU\
    AAAICAAAAEEAcGeU1cEDAAAUCQAAJwAAAGRldi9ybXEvYWNsL0RlbnlCeURlZmF1bHRQcm92aWRlci5jbGFzc71V61LbRhg9CyYyikISEpqQ0oYk\
    TWoMVM2tF0xpwaSE1kBqU1qntyzyYivIkpBWTugz9An6FOlMx+6UmeZ/H6rNt8IGx5gZJjf90K52v+/bs2fPHv3739//ALgFS0MPw6WSqJlBdcvk\
    lmPOC3d7bntebPDIkfcCr2aXRKAhwZDzgrLJfW5VhBl41qaQKiWSlfjlBfavXNqea/rNJLNZZLZ9tlWR4di07dpyhqE3NbbGkMh6JaGjF/0G+nCM\
    4bgrHmU9V4rHMmTYSuVsz3SFlNumVeGuKxwzu9ve5W7JEUEzNtMVZiCqnrTdsgInPctzzHxzJOtVq1QgM5Z7yGvcjKTtmDk7lBmG/oJddrmMAsHw\
    9E2vP31Uuq3ddbuy3cI0k9FwkmGw/aCzFWFthv1gOG1gEGcYdFWYUjbsMsPE4etbcYg5uxed0TGEcxreYkgfPcvAeQwzDJSFzDpRKEWwzKtE9dlU\
    kwuHE2EFGRBLGaWMtw3oOK5jAO8ojbzLcDV1MLLzHMfWNIwyDLfvvUV+PnJEqOMiLquCVxhqr/uYcwePgBAqCFcNXMP7DH3c951tOqzUAUlqGGNY\
    OKIuxGNL+HHvOUncaQ1rGGc410nfXGQ7dD2TmCTKLNq4J0dbdcVoILYiEcpRHWmYirIPGYa6nIHa0Q3c0nCT4fYLEWXgNj5i0JQ4yBhil1hUy35i\
    4FNMkX0QTcItMYykFg/qpbmNTBLTDD1TMeAZlfk5w2Q3wIdW0DGLrIY5hlP7ISvrD4UlDczjDkMyFjAPyaXOPCfdeJAKLGBRw12Gkx1TBr5SF+AE\
    5Rfsqu8IpX+FNGdgSc0kpbcLRkcKK4rve3TDDtV8PLJaCbxHfN0RsfDzDNf25/JiwyHcdk2s+CLolMMqw4W22MiVdlXszRPOguTW5hL3V1V5Dd9R\
    7aNdFg1F4ma/dlvRXHzhyoFvmUtC8hKXPJOzvKpZ9ryyI3b1sR5tmAvCVZBFaUmEIS+LtZvdLPv3V1juFTuwcrCflIPd1/ELuIYHdHfa3WCBUMeG\
    pIxgneHBS+ylq8100oXrZP69UE8v9eivS2+Nvk5Ty6jtSzeQ/CMOYMp60QOD+j04EYf9Rgl91OZ3MFBM/4lTdZxNj080cKGBkeUdXCyOT0w2cKmO\
    955MJXaQKu4gXRykgA8m6rhex8eDmTo+G07U8UUdX1K3jq+HEw0sP6U1hnAZV/BNsy0Qgm9prfNg/9NnQgPTQAK/odHvgLrfxwjv7yH8IUaYIoQJ\
    akc6Ef6oEBK6v/Dzk3h/eAZQSwMEFAAACAgAAABBAKXgmuhRBgAAZg4AABsAAABkZXYvcm1xL2FjbC9HcnBjUnVsZXMuY2xhc3O1V+l3E1UU/702\
    5bXhAbJViyKiFdO0dRT3FpGSplCbhpqkVXCp0+Q1HZjMhJkJWvcFV9x34r4gLojKh7B49MAXPMd/w3/AzxyOeN8k0EJzICj29Mybefe+u/7ufTd/\
    /H3oNwA34keOOobFGblNc3JbNT1tauucfDpRMKXLEWC4aLO+TddM3cpqG8Y2y7THMGuVYRneaob6UNsIQyBiZ2QQ9WgSaMAshgY9nzcnGR4MxQxb\
    y5I4bVB6ekb39O5Y2s5pWdvOmlLLO7ZnjxXGtXXSko7uycygdF09K0du6I5NtygyIdNb3O62mG9LwTNMLWa4XjdDU9LIWrpXcCTD3v9Z3aqY7WQ1\
    Pa+nJ6Tm2Okt0lMHCt6E/7Ad4xHdM2xLS9uWJx/2tF45rhdMr2c6MVKmda/ubsQ8ClXWsQv5IBjmCyzAQgbhSNcuOGkZ13PkVDxUswtTiUp6jmFl\
    TzowfSuIxbiYo/m0vJZpApeghYEbbjSX9yb97G7iuJQhVM1vsipHvupp3+Uef2nCEiwVuBzL6HRyeC1DOFbrWTJtOa7iuJJhwcxkCMxDK8Oa0EyX\
    7q1dRdtII1ZQ0D07b6SVvpDACrSqt7BAOzoIzCZlmkwIzQDbbFyrQqcxzD2dorJ3vcBK3EBZtKTMuHF7SDo5w3VJKUN7zSls26RMuUngZlVGc/RM\
    jgrN9YjLdjhuZUieFYHS8ox0GYJjBcPMSGc6BKeoFQyuLfMEcQua1KNbYBVup/D4hxle/g/11Bar1dIqxTLDUsLGHejhWMNwQeUKrEWEYXZWesOu\
    dCy/4haFqtRNE6JYx9FHmT4L2kin6+mW57fQSOWDsLse/YSaRHRwQyo62tPbm4gmkwzNM8LbOiAnydcBDHLEqETPpAvEsYFKi+yl0gpVPz/d+nLH\
    9q2/SyChzAhG1vfE49HYaH9vECmMcAwzrKgtrQJ34x6KEOnvlW7aMfIEzD7bSU3mKXDXUuCqyZlidVun3snPTbiP417ypPZTAvefzFhfwTRVj1Ql\
    MyrwIHSGRiOjkjxO3WugSqv4dzttI6r00wIZSKXCk35BUgJPaxL9lX1qFFkYHBPURWZSBTZjC7UZi+B3JtYq2eLIMdx54e6aIGxs5cgzrKy1eHJ0\
    o5uaqgkBBy5DnT3OsD5U7Y45f5mUehMFgW14iPDoSi9ZqEwWXaHzFFc56ecoi0mBR/w7bEJ3436A5yQ9Pb1lUM+n9DFTKsg9LvAEnmSYN25YmT5D\
    mpm1k+WrNlrVvXNh0xdxGqxTeFrgGTxLWFEwVXRf+PlKqgqN5xguPTM821ZqicrQEMR2vCDwoioSTtqVZxwvM2jnqZ3jFYarqmhaL3XHG5O6l5Bb\
    C1LdfjvwmsDreIOiTRojpkFZKneE5QTvKiKmWKgzvYV3ON5mWHpWRoF38R4FdCixoXc4Ek0wLKtB8gcCO9WxiyOx/mg8NZraOBQdHY4nh6KR/r7+\
    aC/Hh9WdTElT5qTnTEaosetWJogiPhb4RIFrNoErKT2P4OGq/c8EPlf7C2k/NeFIPeNjLuXoKh1FfCnwlaI3E31EOtScKv2UckYVy/E1XSpVbIjb\
    qpFVPFLjhOUDvxJ2GhT7LerPEVN3XTWqf0shOUeOqdimvqgCZqT8B+pI1e4UunLoieto0KmH+gugTo369M3paz6tjNaG8H40/uwzNCKI2cQk6L0O\
    c3y2v+iAWg+1L5h7ABfFO4/i5s4SFhWhdXQGfsWSjfX7cFmyhCvaF1xNDF2BlsBRLOxoCUwnXtNRQttBdDJK7dz2A7iuCE5bN/6CWzbux23h9hK6\
    SljdFaBz4X3oLeHOw1hMb0PlN6KTlI0lPFAWNEZdZ9ZutLTMOgjqcYdhdjW0NLQEDsAqwVO7DzMUT/ypuH8i6xkepWcrAsexmmNx8wkaTTjHAEeK\
    Yznt0D+5mQUtQTXSV4KUoDgEaA2HyQAy4rHBjt/B2W40hkn0U/HOI9i+E3M6D2N7Cc/vpp9eU9qalbb5HC8RYuv9t/o13JdPQ2dF/laSX0frQPgI\
    duzE0vBh7Cjh1Vj7Pry5C4KW93ehoX5PYA8xFHdiOTEUY2TIR0UspOXTIjGV8EXxFNOuPacMWKQMWMbx1jGw47iSo3jMz/luoi0hTGzCN/gOLXiJ\
    1u9p3UMzzN5A0z9QSwMEFAAACAgAAABBAOkJixaDCwAAMxkAAB8AAABkZXYvcm1xL2FjbC9SZW1vdGluZ1J1bGVzLmNsYXNzpVgJeFxVFf5vMsmb\
    TG66TFtKukFLl2Qm7dCWltKU0iRNF0iakKQtULS8zLwkQyczw3tvagOouCuoLIraahXcRqFKC3SSsFlFoeCGguKG8Llb9xVFoP73vZdlmqRfAvly\
    57x3l3PP8p9zz31PvvrAIwDOExdpKBAojxl7I2b3NRE9moi0GN0pO57sbMkkDEuDT2DK1fpePZLQk52RpvarjagtMGlTU8vOmpaN9Rt3b2+tbxEI\
    NgxNarVNrq8WKKtLJS1bT9o79ETG8KNEQOM22y3DzGPRXF/f4od0R5sNNapFu/Rk0kgIVDTEU5GkYds9Ea8vUufSLXoyljBMbmIb++xqtdy4JmNY\
    lO/8hpTZGdHTerTLiJip6B7Dpnqmp1okbabsVDQ1pGxdqrub3MijmCuieyyB6Q3DrVLn9KrxdfFk3F4vsHfcgr1GWUbbv3KHgK8uFTMCKMRMiWk4\
    U6CwonJHCQRmSZRhknqaIzEZU9TTPImpCAoU6el0ood+qqh0PZWx44lIQ9xSdgvU74saaTtOb2k4R2DxkC9bjI4EPR7fazSlDVNXcwYnC5S0xjuT\
    up0xDYGrRnBeN6riesbucn5SZvxah2Ek6hoqstHo0DMJu2b44IAR11cHqM4SiQql8mQ9FqtLxI2k7RomgBCqNISp4EirSSzF2bRbgjKVIoLlGs4l\
    /vKFlViBlYRQ3KrvTts9jlWvUFuuklitRqYmDSNmbUs1G2Z33LIomhpdI3GBEugMClQT6yY2LNs1k7O3kqtaYp1iILt0qyYWizt29oMQKqmJRg3L\
    usToUaw2SNSglq7qiBuJGL1QMTKmKkd2qaUbJeqxiSqmneCZXjHGvC0SW3GxgD8eo+niHVRzySi7jLIvcVfWauvRPY16uk1vTzCaGymqnUrHo340\
    cZROtDLdhrnZTGXSAVyKVg1MDKteE/gl2rCd3ug0bIV2xxtblQY7JS7D5fSeE6Ythm32tBpJWmvGaNba4ccuAdGu4Q1MJKNJEuV+RKAedYBY45AS\
    XIndEldB577N2+mSUMN411Yrj0clGkGZNowi067xs6rcoTTukOhUPitzNK7zrBxAHHs0XC2wcnwG3qZ3GxZnGduJeIkEuonIuOVYsE15cQwTMgZS\
    uEZDWmD+aSRvjO+rSZCvqRBcRrcNMQ7Axl4NmbyDxGUv8SbsY05l2tYT1ikSuGeNI0EI10pcp+KsTB8KspSp4c0C9eMzQHsq1hOp1e1oVw1RzLDT\
    O40W97yo5ZAy9VslbsDbGEZqrsCi4dLUJXTLyos/T74Arsc7JN6pUozCK7lbKsu8W+I9eK+KNdtwhGWSyEuRW73+6lLciPdruInJa+SoxAfwQYqU\
    ZBI8NbI9CTTcMm4Y5FkhgJtxm8SHVOrwU3TPXTfjdomPqM4pTvzlxXUIH5PYrwAprUy7FTXjzlmgdPi4xCecHMpEt43iavjkxLxzacYwe2qYWzuT\
    3cxPed45iNvUz+0aPi1QMwGmTh52z4o8hnfisxKfw+cFplHL1mG6bNRtRv5Gmnp823QZumm3G7odOZULwfEF3Kbhi8wFr5eXkvhuiUMDzvL88WUc\
    1nBPfnC6MWk5IFkZYfEVj+m2IXEE93JtMmXXcmSPwIo8gHfpZqsyUDJq5OE8b0AB4H6JoyoH+0xDj6m46ZXoU8EZGErKqvsBiQdV9xSnu83Uk5Y+\
    mGAflnjESbCb69sU02MSX8XXVOGXyFi2OsWWVkwkVZbg63hMwzcEzj3NKtOwUhkzavC8cR/aetI0zOM4zsOsral5ax2t0jBRBo5VnpT4Jr5FBVSZ\
    wVzIo69i4pxcRb4j8V1HpM0tTdubNXxP4MKJ4mfLwJMLnqfwtMQz+AGTDMHTbKZimahhqrFWg4llal5qYhez0rOqUvoRc27egB8/YVfaY+Ch8Gf4\
    uYbnBBaOiUI34avDh/XY83iBaImzmhqA4uyxoXiFhl8ILB9vHeGEuCoaFMp+JfFrB2Wt22uVk34r8Tt1Mhd1unKfwB81/IGl8/CqsZVp14h5RwSl\
    /RP+zDOq3eiKq0Jj07jr/sqGsblWqwrprxJ/U5m0lMVj/T57k6r7/PgHN0t1dFiGHcC/8KKGfw8Uq45xGlLq3PwP/sv6Ma2blqE6xji8L1Ya/k/i\
    ZbwiUKDbKuQvrjwdKrtd+SKenJSKkp5kDmMZhaUTWugXvFpOVsNxuyHV2eSpFBI+KYpUXiiKJohRTZB3ZPycnTulX/AuGWipr2nY7UQtZRSlUkhV\
    fZS6+OZ1xe4pFZPEFE1MZjU9PqfxCiWm8gLFcBhrQXWpmCZmaGK6wJljzZHiDDGTJo8TMPNOw2trjNzKxWxNzCIIx54lxRyV9wO6pbzdRkFZVYl5\
    UpwlVNmxV92vmzoUCraOWvqHxAKW/oJ3u0vGVe+P704QEIvEEk0sJqxOG52eIwdq/C1Ggs6RokJUsiZyMOwp6swweEli+l82dpyNfg26VISlqBJL\
    WZkQAQPx5FSVw3PbFt3q4iWmOiAiYrkmeBOcOmJQihWChUxhp0qNi0crSkd2MUWta1s7sn/9iCpyXVsbr7OV/FVCr5bifLHGrR1rnbrTV1G5qzYg\
    1op1miDbtRO7QbUaZpwn/rXqkibFhYL3zOKYEXVuUUsqdtWOp6bFuYz2Qn4hKsIstmK+aXwrgJ/vgWHvpQiqbw58DqovDg7l9wbSMrZpmM6ZM/h0\
    Nuf6SKeHenFGKHwU5aGqo5gdWnoUc4/A/TuLswoxn08+rlqAhc4Oi5z1bRwRpOu5fnHofszNobIfywQr0UnsOu8ANJLz3ZG1+zE1FApe2IuL2FnX\
    i83eisPkwAhwdiiYN5Pc+TGBv0N7cq+CNdSviBNPhIINZNEQCm4jaSSP2Tk0361EFc/wR8kVYLuPrZTtRbZZHHuSdC7pQdJ5Hj3Lo/O9ceomHiJd\
    RPoo6TLS69hWueNiNfseJN3g0Y2kx0nrSZ8jjbv7iVvYdqOwzCQtJ7U8mvHos6QLQuFe7MiKObTJFdTEeZmsTBL2PYwrLy+8F29szaE9i5dUpzvp\
    lJEXQuGqXhjhPnTtx9Phqj4kc7AO4Lhr2Z4sHnFnZHE0FLy+F285hutzeHs/3kUA+7KYW+7rx/sEjuHmbWrN0hxuZftwDh9VIwcEDpx8Pot9oeBB\
    Z/HBgVmfYruDs7K4MhS80xm7c61PDZb7cvhMDllF73JmrKV8X9qZDw8HLeEc7ssSbr3IZR0M9mdRNih64ZFBXKzDlFdwXIOt/uX08vn+k/RzkQbh\
    9hH2NwLlJyFRONSJ2fPnFReXEEn8FuQh/ga+KcR2DsPNZU5EuchZzzaHbTlb2KNPsFGKwpvUuxLvXjyUw1eyWOi+PJrDE1nMdF++7bwEPC2GVNBQ\
    tEZKWcz9+d3Kk2aPJ02zJ81dfL6AbQHbOZ5EkVDwKce+T+Xw/X78UFlPK8zC5zsUCv6YmOjDTw9566csugNFvkOFhwa3LUHxnJkbWJOUcSt+sPA2\
    vojBpBJJKN8rcwe8omjVANh+SbD9ZkgThnwlmfF7j8csAqUVo8zF4Yw8DI9cXM7JfSMDHPfwWcm0h+vL+/D7hvDjOFspFvS7WSOHvzivpSp98OVI\
    OBT8u2OAf+bwUqMj8+PQRBZaVQ6vKjWCfo4/hlkh9ykULHUibfMI96yA72VUajhxEuUehk5orLBIQycp1rCuAnYRXguowIOjqHGrZ9qdg2o8hsZw\
    aJoQQ6JWUSQlopvKGLL7PcSIwmFaBKqmCX9OBPKCfkjkCvhewWpXqEscMYtHEfMlxkSB+rzoOWsloa7EW+J4qUoJ2S/KBPpFUP2w/vOw1Ccoznz3\
    FChQ3zE9BuUQDmbLBpf2iYWHvWn8UupNW803BYq5DjsRclWa6r2Fc2LZMdiHh4VHwaRGFbQF6lsPf51jRpzn8DrT4yXd1avCfeICd0f8H1BLAwQU\
    AAAICAAAAEEAxWkUgDoFAAB5CgAAIAAAAGRldi9ybXEvYWNsL1N0b3JlZE1lc3NhZ2VzLmNsYXNznVZbVxtVFP4OSZgkTAtSLqYV6c2aQHF6UWpJ\
    qw0BbDAESii9LBWHySFMmcykkwmC9X6/X9bqU12+ymulSouu5dKnrqXv/gB/R63uMxPKpdDS5mHOzDl7f/vb15M/b//yG4Cn8a2EKobtOT6t2IWL\
    iqoZStaxbJ4b4KWSmuclCX6GugvqtKoYqplXBscvcM1haBhInB1LZXp6z46dSaRGxjKJzGCWgfUTmjga7h1Kp5KJkdRgZpVAoCTgGaJpy84ralHV\
    JrliW9oUd8i+e6hUbLtE4gzBY5qhm7rzHIMvGhtl8CetHA9hK+ok1DK0uOzKjm4ommVqZdvmpqOM6AV+mrRkPIJ6BinbmxzM9BCD1vQ95eNhAm6Q\
    0Ygm0nKsjGpaJbIZ7Y/1h8DwqIwAqgPwfj6x9ZgMCdUM1ccqNNs37V1sNAwfdspoQY2A2i0jiBBBjfNJ3cwx9EXTuqWY3HFmFW1SNU1uKElvPama\
    OYPbSct0+IwTj6U3ziJFMdw7o/Gio1sm5fRJhp3LOU0ZBs+rRkLTSPyOWA1iaJfQxrBvcwxk7EcHxWzS22XYE43dj3w8CIW8dSb10t4DYRzEYQmH\
    KIArwqdZhQKRdqkeVmw+YVABKn06N3KnKYclmcr4GYaQzdWcu8twNJpeW7HxFTtZx9bNfPx87G4pCUdWW7+TPJsXLIfUlOHKS5bb09yuQSeOyugC\
    hbg5z50ePqGWDWeI9CiYlj2k6pVIrAfq+aYIIaq743heApVP631EZZxAgjJK5jzaB6kfo+t6k6RgrIc2bltT3FaKSzSVRK6gm93u7h3uQfRS73ui\
    Ise2RYViS3hhgxBVQLvXKITRh5SMfrzIUEucVzYAQ9sGoVmnWcLUIAOiVR5n2JJ1VG1qQC2OqOMGwVSpNJQOUZPeK84FD20JtXdGdPswRiRkVw25\
    7GzJ4QUZp0HTJmjSBBDTwR0//WLunJVxTgwVeSCVTqcqk2VpJATCeBljEl6hxll30hjEqqSk6ZktF4uWTY3zKlSq4KJqT60YN6M10MAlUEHv21yE\
    ZEwgz9C4JsiUigmd9o/cM9SaK6XcrUgx0jEl4QLD4YdQl2GgQAkjUl5lDFsiYcpmyCwrxEOwcFFCcYPa20BNhg0KZyCbToxSMXc8kEkR/7KMaVEF\
    dUTf9ccuDE5MlLgjDmdkzGKIYZthWVMVz7tnvfMwLuFNCW+Q0QeqSBlv4W2qOrI3YhV1bW1rV4aXgH9Xxnt43xsEp8q8zFM5t0ZTgtuHMj7Cx8RN\
    FIM645FKma4cQ1P0bshUrF+gfirjM+Hx1iXUZX+/kPElvmKIuMEoFHQnbeXXIDevh0x3p4RvVveYe4QD1NM+cZFiu7hX6W27uExprRc3Ia1+WsOo\
    ITmZvva40kDzPLaEF7DtmvvWgIj7vuNH97BKzIiKQhN9VdEabruO1rb2n7HLkwkS1F46ecI1QS3mShcIXjRyX9siogz1T/lv4MDv6Ey3L+JZmj77\
    b0Jic5D2L+BYpuMPdF9BgF3tqO/x5Pq6/L+CnYv4F3DyOtJXCYkhQ89G+P5Fq4ROCceTEny3EJJcTwYxVCH6DxkO03rtBk51z6F2HmcacJ7cuoGX\
    2n7CrkWMMyxgch7mD2jxdmjmtV7+HrWksovPY8fl7/77S5y0LuI1H7oCkcBNwS8SWMDrXdVieadTIuEjwTlsIQPhZfhIdaO0iA98EFKfEGgdyTUF\
    CbWZUP9eEnFPF/F5gAxfQTASmKM/iMt+tiB0C5K/pv0W6iVcuo1GCV8zf2j3jhP0CfwPUEsBAhQAFAAACAgAAABBAN0VJkdVBgAAghAAABgAAAAA\
    AAAAAAAAAAAAAAAAAGRldi9ybXEvYWNsL0NoZWNrcy5jbGFzc1BLAQIUABQAAAgIAAAAQQBwZ5TVwQMAABQJAAAnAAAAAAAAAAAAAAAAAIsGAABk\
    ZXYvcm1xL2FjbC9EZW55QnlEZWZhdWx0UHJvdmlkZXIuY2xhc3NQSwECFAAUAAAICAAAAEEApeCa6FEGAABmDgAAGwAAAAAAAAAAAAAAAACRCgAA\
    ZGV2L3JtcS9hY2wvR3JwY1J1bGVzLmNsYXNzUEsBAhQAFAAACAgAAABBAOkJixaDCwAAMxkAAB8AAAAAAAAAAAAAAAAAGxEAAGRldi9ybXEvYWNs\
    L1JlbW90aW5nUnVsZXMuY2xhc3NQSwECFAAUAAAICAAAAEEAxWkUgDoFAAB5CgAAIAAAAAAAAAAAAAAAAADbHAAAZGV2L3JtcS9hY2wvU3RvcmVk\
    TWVzc2FnZXMuY2xhc3NQSwUGAAAAAAUABQB/AQAAUyIAAAAA"
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-broker-config-controller-v2
  namespace: synced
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
    brokerIP1=rocketmq-broker-0.rocketmq-broker-headless.synced.svc.cluster.local
    brokerIP2=rocketmq-broker-0.rocketmq-broker-headless.synced.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.synced.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.synced.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.synced.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.synced.svc.cluster.local:9878
    haListenPort=10912
    allAckInSyncStateSet=true
    minInSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    authenticationEnabled=true
    authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
    authorizationEnabled=true
    authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
    authorizationProvider=dev.rmq.acl.DenyByDefaultProvider
    authorizationWhitelist=29,30,31
    autoCreateTopicEnable=false
    checkSyncStateSetPeriod=1000
    deleteWhen=04
    endTransactionThreadPoolNums=24
    fileReservedTime=72
    flushCommitLogLeastPages=0
    haHousekeepingInterval=5000
    haMaxTimeSlaveNotCatchup=5000
    haSendHeartbeatInterval=500
    mappedFileSizeCommitLog=16777216
    maxHashSlotNum=10000
    maxIndexNum=20000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
    migrateAuthFromV1Enabled=true
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    registerBrokerTimeoutMills=3000
    registerNameServerPeriod=10000
    syncControllerMetadataPeriod=2000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=10000
    transactionMetricFlushInterval=3000
    waitTimeMillsInSendQueue=1000
  rocketmq-broker-1.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker
    brokerIP1=rocketmq-broker-1.rocketmq-broker-headless.synced.svc.cluster.local
    brokerIP2=rocketmq-broker-1.rocketmq-broker-headless.synced.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.synced.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.synced.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.synced.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.synced.svc.cluster.local:9878
    haListenPort=10912
    allAckInSyncStateSet=true
    minInSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    authenticationEnabled=true
    authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
    authorizationEnabled=true
    authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
    authorizationProvider=dev.rmq.acl.DenyByDefaultProvider
    authorizationWhitelist=29,30,31
    autoCreateTopicEnable=false
    checkSyncStateSetPeriod=1000
    deleteWhen=04
    endTransactionThreadPoolNums=24
    fileReservedTime=72
    flushCommitLogLeastPages=0
    haHousekeepingInterval=5000
    haMaxTimeSlaveNotCatchup=5000
    haSendHeartbeatInterval=500
    mappedFileSizeCommitLog=16777216
    maxHashSlotNum=10000
    maxIndexNum=20000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
    migrateAuthFromV1Enabled=true
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    registerBrokerTimeoutMills=3000
    registerNameServerPeriod=10000
    syncControllerMetadataPeriod=2000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=10000
    transactionMetricFlushInterval=3000
    waitTimeMillsInSendQueue=1000
  rocketmq-broker-2.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker
    brokerIP1=rocketmq-broker-2.rocketmq-broker-headless.synced.svc.cluster.local
    brokerIP2=rocketmq-broker-2.rocketmq-broker-headless.synced.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.synced.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.synced.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.synced.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.synced.svc.cluster.local:9878
    haListenPort=10912
    allAckInSyncStateSet=true
    minInSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    authenticationEnabled=true
    authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
    authorizationEnabled=true
    authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
    authorizationProvider=dev.rmq.acl.DenyByDefaultProvider
    authorizationWhitelist=29,30,31
    autoCreateTopicEnable=false
    checkSyncStateSetPeriod=1000
    deleteWhen=04
    endTransactionThreadPoolNums=24
    fileReservedTime=72
    flushCommitLogLeastPages=0
    haHousekeepingInterval=5000
    haMaxTimeSlaveNotCatchup=5000
    haSendHeartbeatInterval=500
    mappedFileSizeCommitLog=16777216
    maxHashSlotNum=10000
    maxIndexNum=20000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
    migrateAuthFromV1Enabled=true
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    registerBrokerTimeoutMills=3000
    registerNameServerPeriod=10000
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
  users.yml: |
    accounts:
    - accessKey: "orders"
      secretKey: orders/password
      admin: false
      defaultTopicPerm: DENY
      topicPerms:
      - "orders=PUB|SUB"
      - "payments=PUB|SUB"
      defaultGroupPerm: SUB
  broker.sh: |
    exec bash /opt/rmq-agent/probe.sh "$@"
---
# Source: rmq/templates/headless-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-broker-headless
  namespace: synced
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
  - name: replication
    port: 10912
    targetPort: 10912
    protocol: TCP
---
# Source: rmq/templates/broker-statefulset.yaml.j2
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rocketmq-broker
  namespace: synced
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
        rmq.dev/config-checksum: "89c0d24f7372f1e1a68959a6c0bc030e"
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
      initContainers:
      - name: credentials
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - "-c"
        args:
        - |
          # Writes the credentials from Secrets into RocketMQ's config files, on a memory-backed volume.
          set -eu
          umask 077

          # Prints the Secret file $1. Fails if the value is not valid in RocketMQ's config files.
          secret() {
            local text
            text=$(cat "/secrets/$1")
            case $text in
            '' | *[!!-~]* | *['"'\\]*)
              echo "The Secret value for $1 must be 1 to 64 ASCII characters, without spaces, quotes or backslashes." >&2
              exit 1
              ;;
            esac
            [ ${#text} -le 64 ] || { echo "The Secret value for $1 is longer than 64 characters." >&2 && exit 1; }
            printf %s "$text"
          }

          cd /run/rocketmq
          name=$(secret admin/username)
          password=$(secret admin/password)
          printf '%s\n%s\n' "$name" "$password" > account
          printf 'accessKey: "%s"\nsecretKey: "%s"\n' "$name" "$password" > tools.yml
          inner="{\"accessKey\":\"$name\",\"secretKey\":\"$password\"}"
          if [ -e "/etc/rocketmq/${POD_NAME-}.conf" ]; then
            { cat "/etc/rocketmq/$POD_NAME.conf" && echo "innerClientAuthenticationCredentials=$inner"; } > "$POD_NAME.conf"
            while IFS= read -r line; do
              case $line in *'secretKey: '*) line="${line%%:*}: \"$(secret "${line#*: }")\"" ;; esac
              printf '%s\n' "$line"
            done < /etc/rocketmq/users.yml > users.yml
          elif [ -e /etc/rocketmq/rmq-proxy.json ]; then
            # The last line of the file is the closing brace.
            { sed '$d' /etc/rocketmq/rmq-proxy.json && printf ',"innerClientAuthenticationCredentials": "%s"}\n' \
              "$(printf %s "$inner" | sed 's/"/\\"/g')"; } > rmq-proxy.json
          fi
        env:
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
        - name: config
          mountPath: /etc/rocketmq
          readOnly: true
        - name: secrets
          mountPath: /secrets
          readOnly: true
        - name: credentials
          mountPath: /run/rocketmq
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
        - "-Drocketmq.acl.plain.file=../../../run/rocketmq/users.yml"
        - "-XX:+UseSerialGC"
        - "-Xss512k"
        - "-XX:TieredStopAtLevel=1"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=broker,election"
        - "-cp"
        - "/home/rocketmq/rocketmq-5.5.0/conf:/home/rocketmq/rocketmq-5.5.0/lib/*"
        - org.apache.rocketmq.broker.BrokerStartup
        - "-c"
        - "/run/rocketmq/$(POD_NAME).conf"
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

        - name: store
          mountPath: /home/rocketmq/store
        - name: logs
          mountPath: /home/rocketmq/logs
        - name: tmp
          mountPath: /tmp
        - name: credentials
          mountPath: /run/rocketmq
          readOnly: true
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
        - name: rmq-acl
          mountPath: /home/rocketmq/rocketmq-5.5.0/lib/rmq-acl.jar
          subPath: rmq-acl.jar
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
        - name: store
          mountPath: /home/rocketmq/store
        - name: tmp
          mountPath: /tmp
        - name: credentials
          mountPath: /run/rocketmq
          readOnly: true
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
          - secret:
              name: orders-account
              items:
              - key: password
                path: orders/password
      - name: credentials
        emptyDir:
          medium: Memory
          sizeLimit: 1Mi
      - name: rmq-agent
        configMap:
          name: rocketmq-agent-4d57c6a005
      - name: rmq-acl
        configMap:
          name: rocketmq-acl-a0ef6338ca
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
  namespace: synced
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
  namespace: synced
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
      "authenticationEnabled": "true",
      "authenticationMetadataProvider": "org.apache.rocketmq.proxy.auth.ProxyAuthenticationMetadataProvider",
      "authorizationEnabled": "true",
      "authorizationMetadataProvider": "org.apache.rocketmq.proxy.auth.ProxyAuthorizationMetadataProvider",
      "authorizationProvider": "dev.rmq.acl.DenyByDefaultProvider",
      "authorizationWhitelist": "29,30,31",
      "enableAclRpcHookForClusterMode": "true",
      "grpcServerPort": 8081,
      "grpcShutdownTimeSeconds": 3,
      "maxDelayTimeMills": 259200000,
      "metricsExporterType": "PROM",
      "metricsPromExporterHost": "0.0.0.0",
      "metricsPromExporterPort": 5557,
      "namesrvAddr": "rocketmq-namesrv-0.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.synced.svc.cluster.local:9876",
      "proxyMode": "CLUSTER",
      "remotingAccessAddr": "rocketmq-proxy.synced.svc.cluster.local",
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
  namespace: synced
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
  # The port numbers must match: the proxies advertise the port that they listen on.
  - name: remoting
    port: 8080
    targetPort: 8080
    protocol: TCP
---
# Source: rmq/templates/proxy-deployment.yaml.j2
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-proxy
  namespace: synced
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  replicas: 1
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
        rmq.dev/config-checksum: c5f4a7dac96c5587a6753582bc1d01a1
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
      initContainers:
      - name: credentials
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - "-c"
        args:
        - |
          # Writes the credentials from Secrets into RocketMQ's config files, on a memory-backed volume.
          set -eu
          umask 077

          # Prints the Secret file $1. Fails if the value is not valid in RocketMQ's config files.
          secret() {
            local text
            text=$(cat "/secrets/$1")
            case $text in
            '' | *[!!-~]* | *['"'\\]*)
              echo "The Secret value for $1 must be 1 to 64 ASCII characters, without spaces, quotes or backslashes." >&2
              exit 1
              ;;
            esac
            [ ${#text} -le 64 ] || { echo "The Secret value for $1 is longer than 64 characters." >&2 && exit 1; }
            printf %s "$text"
          }

          cd /run/rocketmq
          name=$(secret admin/username)
          password=$(secret admin/password)
          printf '%s\n%s\n' "$name" "$password" > account
          printf 'accessKey: "%s"\nsecretKey: "%s"\n' "$name" "$password" > tools.yml
          inner="{\"accessKey\":\"$name\",\"secretKey\":\"$password\"}"
          if [ -e "/etc/rocketmq/${POD_NAME-}.conf" ]; then
            { cat "/etc/rocketmq/$POD_NAME.conf" && echo "innerClientAuthenticationCredentials=$inner"; } > "$POD_NAME.conf"
            while IFS= read -r line; do
              case $line in *'secretKey: '*) line="${line%%:*}: \"$(secret "${line#*: }")\"" ;; esac
              printf '%s\n' "$line"
            done < /etc/rocketmq/users.yml > users.yml
          elif [ -e /etc/rocketmq/rmq-proxy.json ]; then
            # The last line of the file is the closing brace.
            { sed '$d' /etc/rocketmq/rmq-proxy.json && printf ',"innerClientAuthenticationCredentials": "%s"}\n' \
              "$(printf %s "$inner" | sed 's/"/\\"/g')"; } > rmq-proxy.json
          fi
        env:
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
        - name: config
          mountPath: /etc/rocketmq
          readOnly: true
        - name: secrets
          mountPath: /secrets
          readOnly: true
        - name: credentials
          mountPath: /run/rocketmq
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
        - "-XX:+UseSerialGC"
        - "-Xss512k"
        - "-XX:TieredStopAtLevel=1"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=proxy"
        - "-cp"
        - "/home/rocketmq/rocketmq-5.5.0/conf:/home/rocketmq/rocketmq-5.5.0/lib/*"
        - org.apache.rocketmq.proxy.ProxyStartup
        - "-pc"
        - /run/rocketmq/rmq-proxy.json
        env:
        - name: TZ
          value: UTC
        - name: ROCKETMQ_HOME
          value: /home/rocketmq/rocketmq-5.5.0
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.synced.svc.cluster.local:9876"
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
        - name: credentials
          mountPath: /run/rocketmq
          readOnly: true
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
        - name: rmq-acl
          mountPath: /home/rocketmq/rocketmq-5.5.0/lib/rmq-acl.jar
          subPath: rmq-acl.jar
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
      - name: rmq-agent
        configMap:
          name: rocketmq-agent-4d57c6a005
      - name: rmq-acl
        configMap:
          name: rocketmq-acl-a0ef6338ca
---
# Source: rmq/templates/disruption-budget.yaml.j2
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rocketmq-proxy
  namespace: synced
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
  namespace: synced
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
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-toolbox
  namespace: synced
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
  namespace: synced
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
      initContainers:
      - name: credentials
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - "-c"
        args:
        - |
          # Writes the credentials from Secrets into RocketMQ's config files, on a memory-backed volume.
          set -eu
          umask 077

          # Prints the Secret file $1. Fails if the value is not valid in RocketMQ's config files.
          secret() {
            local text
            text=$(cat "/secrets/$1")
            case $text in
            '' | *[!!-~]* | *['"'\\]*)
              echo "The Secret value for $1 must be 1 to 64 ASCII characters, without spaces, quotes or backslashes." >&2
              exit 1
              ;;
            esac
            [ ${#text} -le 64 ] || { echo "The Secret value for $1 is longer than 64 characters." >&2 && exit 1; }
            printf %s "$text"
          }

          cd /run/rocketmq
          name=$(secret admin/username)
          password=$(secret admin/password)
          printf '%s\n%s\n' "$name" "$password" > account
          printf 'accessKey: "%s"\nsecretKey: "%s"\n' "$name" "$password" > tools.yml
          inner="{\"accessKey\":\"$name\",\"secretKey\":\"$password\"}"
          if [ -e "/etc/rocketmq/${POD_NAME-}.conf" ]; then
            { cat "/etc/rocketmq/$POD_NAME.conf" && echo "innerClientAuthenticationCredentials=$inner"; } > "$POD_NAME.conf"
            while IFS= read -r line; do
              case $line in *'secretKey: '*) line="${line%%:*}: \"$(secret "${line#*: }")\"" ;; esac
              printf '%s\n' "$line"
            done < /etc/rocketmq/users.yml > users.yml
          elif [ -e /etc/rocketmq/rmq-proxy.json ]; then
            # The last line of the file is the closing brace.
            { sed '$d' /etc/rocketmq/rmq-proxy.json && printf ',"innerClientAuthenticationCredentials": "%s"}\n' \
              "$(printf %s "$inner" | sed 's/"/\\"/g')"; } > rmq-proxy.json
          fi
        env:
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
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.synced.svc.cluster.local:9876"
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
        - name: credentials
          mountPath: /home/rocketmq/rocketmq-5.5.0/conf/tools.yml
          subPath: tools.yml
          readOnly: true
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
      - name: rmq-scripts
        configMap:
          name: rocketmq-toolbox
---
# Source: rmq/templates/topics-job.yaml.j2
apiVersion: batch/v1
kind: Job
metadata:
  name: rocketmq-topics-b32ac3
  namespace: synced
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
      initContainers:
      - name: credentials
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - "-c"
        args:
        - |
          # Writes the credentials from Secrets into RocketMQ's config files, on a memory-backed volume.
          set -eu
          umask 077

          # Prints the Secret file $1. Fails if the value is not valid in RocketMQ's config files.
          secret() {
            local text
            text=$(cat "/secrets/$1")
            case $text in
            '' | *[!!-~]* | *['"'\\]*)
              echo "The Secret value for $1 must be 1 to 64 ASCII characters, without spaces, quotes or backslashes." >&2
              exit 1
              ;;
            esac
            [ ${#text} -le 64 ] || { echo "The Secret value for $1 is longer than 64 characters." >&2 && exit 1; }
            printf %s "$text"
          }

          cd /run/rocketmq
          name=$(secret admin/username)
          password=$(secret admin/password)
          printf '%s\n%s\n' "$name" "$password" > account
          printf 'accessKey: "%s"\nsecretKey: "%s"\n' "$name" "$password" > tools.yml
          inner="{\"accessKey\":\"$name\",\"secretKey\":\"$password\"}"
          if [ -e "/etc/rocketmq/${POD_NAME-}.conf" ]; then
            { cat "/etc/rocketmq/$POD_NAME.conf" && echo "innerClientAuthenticationCredentials=$inner"; } > "$POD_NAME.conf"
            while IFS= read -r line; do
              case $line in *'secretKey: '*) line="${line%%:*}: \"$(secret "${line#*: }")\"" ;; esac
              printf '%s\n' "$line"
            done < /etc/rocketmq/users.yml > users.yml
          elif [ -e /etc/rocketmq/rmq-proxy.json ]; then
            # The last line of the file is the closing brace.
            { sed '$d' /etc/rocketmq/rmq-proxy.json && printf ',"innerClientAuthenticationCredentials": "%s"}\n' \
              "$(printf %s "$inner" | sed 's/"/\\"/g')"; } > rmq-proxy.json
          fi
        env:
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
      containers:
      - name: topics
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /opt/rmq-agent/run.sh
        args:
        - topics
        - "topic orders 8 NORMAL"
        - "topic payments 8 NORMAL"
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
          value: "rocketmq-broker-0.rocketmq-broker-headless.synced.svc.cluster.local:10911 rocketmq-broker-1.rocketmq-broker-headless.synced.svc.cluster.local:10911 rocketmq-broker-2.rocketmq-broker-headless.synced.svc.cluster.local:10911"
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.synced.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.synced.svc.cluster.local:9876"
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
        - name: credentials
          mountPath: /run/rocketmq
          readOnly: true
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 16Mi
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
      - name: rmq-agent
        configMap:
          name: rocketmq-agent-4d57c6a005
