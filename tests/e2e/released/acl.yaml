---
# Source: rmq/templates/service-account.yaml.j2
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rocketmq
  namespace: upgraded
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
  namespace: upgraded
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
  namespace: upgraded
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
  namespace: upgraded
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
  namespace: upgraded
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
  namespace: upgraded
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
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.upgraded.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.upgraded.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.upgraded.svc.cluster.local:9878
    controllerDLegerSelfId=n0
    controllerStorePath=/home/rocketmq/store/controller
    scanInactiveMasterInterval=30000
    scanNotActiveBrokerInterval=1000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
  rocketmq-controller-1.conf: |
    controllerDLegerGroup=rocketmq-controller
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.upgraded.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.upgraded.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.upgraded.svc.cluster.local:9878
    controllerDLegerSelfId=n1
    controllerStorePath=/home/rocketmq/store/controller
    scanInactiveMasterInterval=30000
    scanNotActiveBrokerInterval=1000
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
  rocketmq-controller-2.conf: |
    controllerDLegerGroup=rocketmq-controller
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.upgraded.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.upgraded.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.upgraded.svc.cluster.local:9878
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
      <!-- The liveness probe looks at it: who has miscounted is started anew. -->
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
  namespace: upgraded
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
  namespace: upgraded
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
        rmq.dev/config-checksum: f5de204a47c8c8aa1ee89b58758a82a5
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
            - "! grep -qs '^Apply task exception' /tmp/miscounted"
          periodSeconds: 3
          timeoutSeconds: 10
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
  namespace: upgraded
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
  name: rocketmq-agent-aeabb88a8c
  namespace: upgraded
  labels:
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    rmq.dev/agent-build: "cargo xtask agent"
    rmq.dev/agent-sha256: "72ade1506e5a7d8a5e68444647c41bd71237e17c024d07427f9e4d1b8c5eec79"
    rmq.dev/agent-source: agent/
immutable: true
data:
  probe.sh: |
    #!/bin/bash
    # Probes and the preStop hook. They exchange files with the agent inside the server's JVM, and start no JVM.
    #   alive            succeeds while the broker responds
    #   in-sync, ready   succeeds while the broker is the master or in sync, or while the proxy has routes
    #   live             fails, with the reason, when the coordinator has requested a restart
    #   hand-over        if the broker is the master, waits for a switchover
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
      await_removal "$state/rmq-switchover" 45 || echo "the switchover did not finish within 45 s"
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
  rmq-agent.jar: "\
    UEsDBBQAAAgIAAAAQQCPer1VRgAAAF8AAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUaFyiEOgDAMBVC/U+wCa8DOYlmCwjfwgSashHZwfo6Af4VV\
    NnhLM8zl0hx76kJh0TSc7J7jipes3sQ7tNHIjy4HLEyG+q8+UEsDBBQAAAgIAAAAQQA5txwfTwUAADAKAAAcAAAAZGV2L3JtcS9hZ2VudC9MYXVu\
    Y2hlci5jbGFzc41WbXcTVRB+bpN2k7DVkrZAsFhQwCRNE1BEaGqlqSCFpEECLSG+LcltuyXdDZtNIIivqPj+/n70o6df5RzcglXwk5zjf/EH4FHr\
    3CRNSJsKbU5279yZuTPPPDM3f/z783UAu/CthBaGdRleDBmzZ0LKFNfMUFQpaOlpbkiwM3TPKEUllFW0qdBIVsnno7qS4QaDlBYrnme4N1pWKZhq\
    NhRTcmEGZ0Kd0hSzYHCGbY27g9G6v4RpqNpUOBUZIpu2QVVTzSEGm9c3zuDafy7Nc6aqa3kJ7QydZTNVD43GazsM9hE9w11g6JCxFm6GriluJkp5\
    k882BOvx+qJN8wi7YEOXjG5h7CTjI4pBEAjpehlObGDY6F3F1DcuYSPD2np+B5X8NOXoggc9wtrlpNDul9GKNgmbGXrqqufVXOikmhvVcgWTcODK\
    rAMPMKypohqcUQwXtmK7hG2E8LIAZDwEL2FC8R7leb1gpPlwvuKFweddCXE1ewFf/UDKvRd+EWcfwwZvUxXfuFDqlxFEiEGmA8f4OXO/ZholgYwv\
    uiKj8l5Ywk6GTUseIyWTDxuGUooXzJpvF3agR3jfJeNR7KZikjTD0OpNRXyjYnePjL0YIMlZQzWJShLtjI6KkAYxJOFxIm7z42U8gX2kL8JVZsmy\
    q6H+VVDEEREZI3iScDf1WpAUideXiqzBARyU8BRDewODZYziENGUEmHYczvY8VMzPG2GV0p8K0Ui8aiMGFyUXzqr54nGcTwt4cgS18vax6YN/axy\
    KstlHEWCQlEymUQhlzM4sSRTL1ujclh0UHvCVNKnKeBjQiSBRC2pCCU3q6jUOuu8qSY8IUqfZNhe3zjKJ7MUr1rk8Rw3FNF2tf4TjdfjwLMMbhog\
    QRogwfIACcboBLH5vIwXoFBjZaljysylebA6PesEDzswIYHy60w1q9tWTMqYwnSlZWPcnNZJd18Tz6kVnm8/y6gkF6p4INLO0CRZXioXstAkUGdt\
    WM1Sho4cjTBVK+qniW57m7AidVe0INJSbSsV6m6G1LgDRLv1jXgfIrVh8ebAGQlnG5KoGBJSk6pWqYGE8wybl+EyppsH9IKWuW24eu+mUoP+IcLt\
    JQppuW6koGZpTLpQxCsyXsVrlJvBc1klzQX7RkaatmQRF2W8gTdJuahkCzw+SXT0/j92NeMLuCTGmeHAO1SNYHmWCul7Mt7HByRScjmuEVX675Ba\
    QwZlxx/J+FjMFIepVzbFePhUxmf4nGYBsfDOYdY6v4RLoju+kvE1vqHZk+FUG17tj2bjuzz2VjAZO8mJja5x6j9xxdBTolULHLDTN10/9L2GJHba\
    kXEPKW6hdwdJrviv4l4LnfNY51+AJzmP+37CprWb8YsjymJsbAG9STdzb7Hw4Dx8A3aP3UJgoHUOBxewg7QfHmjz2PssPLJbmkOXp63P1i1ZeGxJ\
    1i19t/in/wo2eVothD1tFoavYb8NE1U/ntabi9c89t8RFILDc9geEytHeRW4MRa4CUd/bA7tgf4f4Aj0WxgL3LhM2YRwkcoAmp3f07/I/Bh9H4Zr\
    kW4KumOZhOMS4uVPr0TXBP5Bp4QdrOMWehfpJ0LrMh2xiv8F1zA9nM5b5NCJCZyoAtdGTxlJAR39VhIAA94FMEIg5X7GwnPuU/ZfsTVpc6cTFjij\
    hZq0+en99MRliD8nzsC4G2954a1Q9VZcxZsd56BQyZeKWqoW/MWyzxPkU9BhSCC/gAvJvo5gR8jCy1fx+jzecr9t4V0LH17DJy34DcdjhLK8gFKy\
    bx5f3PD3BWyB6xa+/LEGqwPsb+witID/AFBLAwQUAAAICAAAAEEAWMgoWgUaAQDIHgMAGQAAAGRldi9ybXEvYWdlbnQvY2xhc3Nlcy5qYXLcvQdc\
    VFf6P/wcGLgzw1VhABVFxY4UeyxYIiIqhmIANaiJGWFUIoKhWJJN73VTTMH0ZBNSdzWRATR1szHZbMvub3vvvW+2xl3f53vOudO4UzDZ//v57G5w\
    bjn39PLU77P+nGRHFpGT+H+l9LcVP6x7OJUIf+P4SZNv36z2PRfP8u70tXbOKt/b1rhrdXOLb2Zji7ej493/HH+V08ynPQYlCRoVJbFBDkHpF3n3\
    eWe1eFt3zqrZfpGvsVOQu7K0rn5beXV9bYOgnEqZoKuzuWVWu2+n78Cs9d7OTl976xJBLi6sU2YnSKwT5NjBuQrKUp+0NrfNwgN8sItTp273Nu7u\
    2ivIubSxpbm1uXO5oOT8GRv5u7K2Jp+T0gXl5Z9dcsHH3DPytzZdOqdozqLLZhQHL7d2FExxk4eyDMrkVkWpl0nZNFKQ0di2Z6+sTnF+ZbCNdZ3t\
    za07l8yI2ioXCRptUgqlco2X6mqOyrdr0oyNbkqmXJNyaJiTxgvK9FldW7bL17h7b1tza2ca5dEkgyYK8gzOwqTJNIXr2u7raGvZx3XNj17X8LJR\
    zWkmucjtpHwesu2+nc2trZy8A28KTEojt6CURtRDdvNmTlR+oNG3t7O5rbXDoFlcXZkvZ1tRE3jj5q/nmDSX5vGwtPu8Tdwb9o3fstKgs8Lmj6qv\
    ixbSYoMWCZoY+Kxxl7e9w9fJKbytTd72pjJ132FSCfHMSNlQv3obfzCmctAXOuUSN8/mZehpHo0J+VtWRk+JUfHQCpMXzUru2j3eTu6EdkHzQrsW\
    iet8F3f5Wht9NpOhSn3Epa6i1QaV28w2ncSkNVQkZ35rE1JXmLSOzuEm7Wxvw1zPzq+YMXhI3VRFNQZVCxoefFfZ1rrTpPV0Li+svWgLHiAHmymx\
    DqNcZ5JBTvTMBpM20iaesNwkb0tHxEdqXS+ZsdlNDbTFIJ4KGeFbwvq2JpO20vlyKu5t8TbyVMyxHfYtK9G/28hr0IXW4MteKW1v9x7sQD22cy48\
    QpySCxrGQ964u8q7t967HTsOZ5y0ZaWbdlKzQbusORgoA2uHM7kI08/E9CttaVl5sNPHE7YldELJxNVtdV1quQWmL83mfknmvc9BY7CGsXmik/hf\
    DxaL/E2Tvw5+atIwTj+c77L5F/9zeUb0U8ZLNOooqf/lcEYqyQzOOIl/xxX00diCQs+4AZqQRL00la+n6+sZ1meFVMSJi2U5gmbKDD7NNUrh30MF\
    x2hqP82u5N8Z/Fv1Io06QfMbCl+kBX201E9nV+snRYEnJY5iP5UdppTk5wuKHX5a20+VvVSbw5dl3TQvx4Fn8oWf6rtpUo4jRSUq1r+HHqRhKLeo\
    n85zPF/IPxccpjTUoJCfJD/P9RLUyP/mUvJpWk4pBgmDmuR/q/g/og+obAT3HG8Ng1pWwFfoP3dBP+04sin5ZecRee/g9u7W+aaSKDf4jtaHHWzr\
    vjNz/yi+xZ/NwbaP/61sa9sbfrCJTNuDzUpsf7AZ2NJHh3+yyzurtFHuiLw/15ZX1pSu2lZRXV9eu7G0cltVHbeqgudwGb/nnatzo7ely8eza3o6\
    lhpK48+mhOwejW2tjV3t7ch5ZUtb425eq+d2+bp8OCvrmne2eju72nkFlCTwydKQBVzb1dqK5bNkOWdk7G9r3+1r55Kn2WdTfsDX2NXZxvtb+77m\
    Rll2Z7u3tWNvWzsf7pMqw3ug3benrZMLnVVvpeEPkve28cafWTlol1gid9TGXc2t3IwJlYM6k1d7p69KJeC05i6ft6VzV61PlT3OvsKru9AtnDwv\
    1vulBWh94EhelB+/ITb1D5AbOLrHm7y4JygqRB7R+bblVza37vY1hY2Om0/18diDp+CkNT08Kfk0no6j2NXq21+/Sx2d0/Jn2DdJJVjtbeRxOsjH\
    QQEVGVQoaHzMEeWdsZhm8sBwEWXcyb4mlc/6tjbeHSvzEylrRmKTBm2bbdIISsfVXJMyyIOr+SZlUhZ3WWvbftlxfBItohKDFvPw2hffvMe3gcfM\
    pCW0VFBadWl1TV15WU31qjpMoZjfcM8spxUGnR1OZxzs6PTtwQG/gInJVm9rG9K7uR5lJm9UfFo7O9uqmltamnmROPLXzQBpuretozNIyIUvqxkb\
    06iCzjGIE06KvzRNqqQqbry3qSnaSctv27taBS3Ij7NG7KsTQavVWhNDpqtoZUK1vWtvp68pkAhDUy8pXxBwG006ixakqJNoejpGaLNJW9D9ZlVF\
    ZWWF7n+0+nyTLqBtsoNaeBLNz18XZ0hmDG6vQV6LvA1rSRpdSI0mVdMEefCPi9kVurrEZFQTNYMGYMI1ta21vhkULIZxo4fbtgf5cc/OiuzZwO4f\
    VsNAp6bRXmo36GJesoksAJM6aA1vdj752BdJyHCFOnytPPwL8ysGk2fRdqZaUJwdnUsq0JQkOoCmHBTUFL0pFevOIHvb9vOMbGmLRk4ySXcZXWHQ\
    5faU4SV0KXcAMymd3vbOle1tfPzgg6tNugZvhrergmtVAkm5Yf9dKzd/poXzN2+esRFT9AaTRtHoNLqJbjHoZkFjY+z3Jt1Kt/EMaO5Y1YbTBjyM\
    hzftj6PX7mAuJXqvcXHRpsBdJt1Nhzjbjq7te5o7I9iC4BKMc1INY3q/uWPX+nZfXWfbXnTGfSbdg7PE2eLds73JO2WOh6mfwyY9QA9yad5GLFSb\
    U2vQrJVF7uhqlVTJLFAeXXskJ3IZPWzSI/Qob6HtvpY2b9MaxWHk5cf8EJuJVaf5qMCZTSk+Hz/B23XUZHzgtnb4XPQUPW1Qj6DpcVJOqenqZA6d\
    R/kZehanQs222vK69TXVdbx9z6hM8GvulifoeZNeoE8yX9G2Qx6CiX4bt5Ql1pbksC6S0+gY+Q3q5W6PR32Y1Ef9vE80erGvbsw/k20ibg09TGAf\
    x4I4Iag2xjayJW5OtisGh8krJq2mNR6m348b9LoNw2/Qp/l8it0Wgz7DR2v8Whh00uIJZQlMu7TtVxuuNYkXYCl81qRr6brgw7m8l9gctXKJLMFu\
    a9AX0E1fFLQmejdFzcB+Q7UKPwuEXiJdvBFH21dM+j/6Kp/wba3WG3zPqzL+98Ey5yGrb5j0Tfocb8BtrbKiLNVo3enjUyl9ZVtbZwdT/XurfJ27\
    2po63PQd+p5B37XoG9mU5tZ9vJXPqpQ5ckLvDkUjmvR9+gGvyT3BR4I+HzqB9Zcq87Us02GufQp3IYv3ltjM8ygf1h/c6zuzl6rI2N/OGPy2jJdi\
    XXOnb8mIVPp2hLAtcuu3ph+TzkvS6Udu+in93KCfDaJiAsNU1tLM9yb9gn7EG36Tl5+3cjk/4Y/TaQJW0m9Nup8mjDDoN/xAP/uTSY/R4/zsj8Fn\
    fzPpbbqOn/01HSeKLYW5MZ3+ibSnTHqXPsdpP0inz6nvhTDpS/TeCIPngcwzeIW3LpO+hi+EU+ZuVrS2+trLwF37mFw29O5oiBGCpiY04obICKNP\
    7ZJyj6jEWkDDRAEvyTFSNMMsE2+tSeSWohmT74fJ++F8z/yHFNkw9yF/mfeQ75jQlb9MTQTS53Bq4jzH8pNcvprL5UAUNI3lNeMKTlBeQx9N6qXJ\
    BcdpKlE/zeilWQWFvTSnoKiX5inBjROEs/5+pPyahRov0sJ+WuanlS/oY4D3Q51mNJcLmZDJgpTJhQO0Nok2WSKgaqrhd+u1oORcmf5WbjcEH3tQ\
    cF0/bVg5MYs2eRem4PuJfO97kRoGaKuDXqcLS4wc4yQNyzEGIFPrOf19fp9FO7wrOTG+9dOuIvlq4siUQw+cfi2Y1SxuYwvRALUl8XdPSdlOJ/87\
    jJL+TekOxymawvI7fthF+3RLirheBv/mccbZjuusfMaOTMl2FBUfp/06O9U6AZpQf5mt+8DFH8wr9NPHrCRXBpKM00kyrCT69yorKW/mOunZ3EPo\
    9xmc5PqTNAI/A3SjoG4aXaCqlHucbkdt7oTE7fqjgdY5KCkzi6+ZDtOZZWm5lBPl+eleWVx6EpahTjGG64UUw5GCe62byE8PWel4aep0h7hz0vj3\
    Ascr9ERD8ov0ZD89V1dioLt8C50jnVn0qWbutyw62nzoASrKMZI5xzk5KTmpI503DtBLDqrroewSd0HB2BzjONeey3k5x/2avn9V3h/l0kYwy7s8\
    0KZcSoI0zmBpnHCwQO41g94w6E3I5t7K4Bq+Hei4kXq6u9GSsbl+esdqBW8QgemarKdrQeFx+rwuU6XiLUOnGstnPXIaoefZ2KLkuX76spXwa4Hs\
    Qke+jofz62o4k+hb/G8tT6gfcj4/pl/Sr+TVr+l39Ht59Qf6M/1FXr1Pf6d/yKt/0b/pP/LqtEgSybjiFqeIVHllCLdI440Nm0ASU5lPiGErcsRw\
    kS48lBMuUZw19097k1gqib/BEsV1vE+V4ipCVfZ1O4liIHE0VZmztpy1ZNElhcZ7ISKrEGUXpE/DpPqGt9y9fIZ4m1uj8WYRwgBPXGGAm+f9SIOy\
    bWg1yX9xkftQv5odIDxsDpfBtXDSGG5hEXJmfdc4KLtSOva2gIGablfpLXY6D0sRZqM1kGqwVG9HZTOkNFPzt0StlfwMyZhWnGbHrkp9WBo/KpaP\
    SvLcvN0XoK9H4KoIMjTudXdji491QBBAuGkWzTFodvyzXarFUne0ta+HfHRiflQCXX3A3ca0Ycre9rYDB9MCarHh4e3QOjAns5mdPAuiKm8MWsZK\
    mYjmImfFZrt55yw1aIWtpGwllXG9d/o6fa37uM/CpJIs0uCxWUrl6KLVNvRxYoLViBxB6y6ltSZLmLiz07z7vc2dVawthuQgmc7RIjQnV0mSHkz0\
    54dOO/lwCc78Gq0SU/K0QUx/SA9EY2FmQVFWTxsCVNkQKD83baIGg84L61X1zqTNUsUqZR6QTG1FTVmFdl6+XffEniiRc9u2KQbkdKMiF9bKruaW\
    Jl+7EzK4OY3e1ta2zjxZp6K8jra8zl3NHXlcgbz9LA/Nw7vtPtB3eWjCQSyOC6gA/3B7fLQDi3DvXinZKk5oZ9ClL0EWrM5upouk9FW9FJSVb6v9\
    nEotJu2hEUooZVCbvTJaiuumyRcdLIZrb+48OGuNj8lVb0udvg9Jy5NoTFivdbLIMvB+sCpyXxinGZIwbWcX66iVnMtGhJvAcG7G9GcayWQK6AB3\
    CM/dNcjTSZfx7qYFaZyeh8eXJ7PI8+7gtZHnbc3j7bytvSRPixyM9zAFrzLparoGk63F59urpaF4cZ1J19MN3DYtobIUD+H9HjKZbzLpZkxbV7N1\
    cBh0a3RNmptuoduxMXz8Q2hcDLqT6YVBvLXqYNkvmBF3m0xk3RPUnI8ZtLsG+HGD7gs7RWqZyWjb46Z7aRj+saRuzlbfgU6lRIeiwk13QITmokcg\
    to2W9+Z1ldFUhEuU2PYxrPPHbTZKm4kR3sxoO9Qt9Ank+eSH0BcExI6Cyj+K/Wejk57hXH0tvkbLLOQ5k5mAA2Eyl/ln0AUbMdifMukIHeVBbO7Q\
    MtRNfEA066HajC55yWRZ24NK04Sh80OgxmvA1daqP7GVcxynlw1IwxKSc7xCr/6vyzkG0smNo/jTJnMNvPBTlWx+RAq9wW/kS0HvmExS93Dqt4PP\
    WF72PL3Azz6fju/C5AQGfSVh6QBkXQlLB+Zo8w2hzTeE5EmTmLRP5X9hwCEkG5ahGbsU5u1NxXW4WGAwghOla4Y7QyZ8S9tcHCzop0xPjp/G9rPS\
    8QRNbfBM76MZVUV+KuynmdWFnvkDtCCJ+b/CE7S0obion5b30aoSByws1uQ4Gvy0btNx5ulZcFDrp409NKOomHmoLcEHo6uLTtAFDZ4L+2h7sZ8a\
    /bTTT7uPcntGQQ9Grfp3r/5t1yzeJEr+D9UatNCgqQbNOs0tSDZg5IYHYPS6srjdvPR025u4eQ7+ZeFFbj8d7Dn9r+oCWfDHwgrOosv76cqe09/d\
    1E/X+unGo7JjU7mfWvVvO7SD/P8MXZE0TrGWizvf4EduHF26O9H3rbpDmReVHTr3BN3SUMjdf1v1CbqjocBPd+WeoHtZxnK/n7qL++ihEkdxjqMg\
    x3GcHgWj+YTiH92YabolY7gdyZL5LizyPC37v5+etdLx7NPppmi2dQSX8slucvOIvein3iDnzwKl4YSPWX7BN6/x3+v0GR58XJ2kzzILjKvP0Rcl\
    m0tyHn2Z5bBfi2Qer5vw9U/t4DmHv9GDmMcqJtAj+MZ9km/0DE4XjWWMxg66tNGhQ/GCI/O3JMAMDo9GOKUPgXDyJKBetuMoNXMhOcpk/oY5l0qr\
    Muu5vp1ca593j2Ie13Z1cN+U5AUYs5kXedvz9sOKLu9jebybNzd28MVFbc2t/LNdnhjFkhToyNtSWrtmQ1V5df3MmTPPd7PoYbxB40JaHlKYyZKd\
    PMlT86OW1uj6ziyapNlOh+8A+FhHfgWeT6N8g6bbMqkzqGDITGoaC9ZmGlRsw/bNAsdpsB5S5ZeVX1Ex6HMn8SmbInsJdn4L7E0uTeYtFyVg/VdC\
    Sw3wmja8zDIYViZIRa6glQaV8g47iNo2qYxW8RRltk4/QWUiqB48lqzdahhPrrVYuzCeTJcVhV4qoXVYLOdEt+dAJaug8KlhgZq3qaluV1dnU9v+\
    1rV8zET0j1UUf3Mu1Ulji+zw1VzX3ORr9EpTz3owqoOJJTdtpPMMWGBGMOidbW0tHbPq8S8+b8C0iUY4hGRYMdjewKK6ZqP5ltGG0dxR2tK8z2dR\
    TSvIa9J2Oal3MUtsSyD5iBmuHQkSSLuo+X+dQGpKp1S3MizZQjX8oCUd23AEvdOeOL3TeQb0DskTLkjxhNI3Tou+cfNhmESmVFOw+JCpnQyZuFUf\
    o7UFrx6mES9qOielnyYy0TPVUfDqABUmU2VB8lzPHD/N6yZWNCyu6qezT1BJQ9FxKiemrCv8VMnn6voeGsYJ+WoDf69O2M3ywEzOOEVnGVTk4qOZ\
    O0pXdLGWn2dydnw6b+0mI7mHYI16YfDjLEqqZtHUaTwwePomSTlVkjQLhb7nIq7+bm5GG9NG6my+mDpYNxFxNp9b8usLnmKJLv7GDzqba3bs6PB1\
    1h1sbYywFe2WJ/ToaKmjekHUV1SV12yoj20G6qyt2VC9itPwfRfv55m1NZXl28rWlpedEzAkxdi8w6/qGurqy6u2reFP1m9bX1u+uoLlSh47YStn\
    bJZVrNpWW3XuNv5q25mYcEprn3ExbUPCrVLnxEq7dHA1YY6ZBg8QlsHxFrUnhLRZmYioIJ7VysYPmYltlcNIrnEm03jjFSXmBNlAMFKaBJJmuDbu\
    1GaP0yyzR3lUxTI1cCv3i0J4BaTukRJPQUX5iZgWBMRjgmZq8sDR2LaX99zlUb+P6i4SnuNcmm9Adm0n8JLGgurQrvJ1gEqLIrdzgshYDJFVm1w9\
    eZ04mvKa2nwdUrK4o7kzj6muNinVamxra29q5rnV1j69I2+Xz7vXlv6wCBhJfyRAwAT8Opo7yvfs7TyoTj4nqI6JjXrgdfU68rztqMfeZl8TC9kk\
    Sb46lgCVSZHptnnIxnW1tBzUuUFsWg4aZDRokGgUZnmAArGXqUYdr6BMtZzONVmRtiBEpprGomyWqG0IM54bNPdNFvWdF2J3Zm9DIF1B7PmHrWEE\
    QkVLi2+nt6W0fSdn3toZku6CMKFrTVdnzY4qXqbtB8shxhwsdGUh9Uj7qexSxqJN4GlSWtoavS2STIlrWLSLaxo7jVruProIA7ZbU/ppLH9uM2BJ\
    moAl114Iov+7llxunHiSeIhnZGeyzn4/V+eijja5F0Xmjeez1vE/vGB5fWTu8iohnya9K1p3tIG5v8ygjw0S/Aa+NelyuoIXF28K0aZt9FKv4t1E\
    bX2lTU3tKOwaba/l6GSRbITWMfq+hSlxg0k30k1wO/Dt2S7dHtIH81i30G1SjD2Ix7odgmsnU3rt2IjAVYeyWBX6OedwJ91t0F2WFXPYWy2XdrTK\
    qofvjAED6PsGdSXP6ypZZScVogukVHqlNGitb+/yuVhQ/ZBJD2O6O3a1dXRid3tUWgOdkX72E0yklCCPp0yWrzzNIyCVDB2bmmGCa7tHbUYdnjXp\
    OdTBYC6JFRMd6IoXTPqk3GR3eTuqZavTmpp37PC1w12OR2DJ0I+jgGIwTIAhyHvmWS2NyWAETnyDjlmsqvxyrbdjVxVOo5doHLjQPuyV/YJm50eq\
    MO2Ii5XNISa5AraXJ+jlgKvk/NjMnV0uyqr9VVTiNUFnR1ZiyHV6g96UBpnRNDom5GKh/hta0dQ1G+35rEmfoiMGjAozIwQgWFBp9AX6kgErymFh\
    9TJZqPZlntq7fQfrsGGEa5jrpP/mu/R/2H+/GvQslC/L2lq0jkEeml+nbxr0DZ6wdimYh/4WDPeMjl1dO3aAK7ZjxqWZY8SAcxVgAjnOgGFjyLv6\
    dp9Pvvs+jXPSj3kNrcAa+qlJP6OfB20c7NxyK+yMHNBBv8Te+av4S1c/wt7wG5N+i+02Rfp94snvse39wU5XjyL+ZNKf0eFOHtR2dHkavY8t8K9h\
    A8PPDfp72EhyBlPK8Y2T/sk6OW8eL7XWJibkdjMNx8e2j2k31kHOm53X4aQPuEJSMIfD898m/YdO80zfLzeU1fkxV1+guXEORqcQEDvp6SsXvlMk\
    8whfDEebiqY0+ptIMUUqNmDYL5zjO+gUTuaOWIe9p7lTcXFI5DZFGhLBokDyZymn9f+4N8UIU6TDSjG1tQs7svYKcotMkW2ILBsv3MfESEyudaHj\
    hTc4psVoU+Rge3Sz9KW1Yz9vi01OMZbnTh7ejjPFeFBsLIKUbBGcbtfhxURTTMJnruaOui6myzo6XPx0iimmSrFvI1MpPIxiuinyQQzDvQj2mgWm\
    KBTMTKQ18h7T6dNW/9PzE9n9mK0RM7kqefnIHVSrmM00qWAtYa6dY7JFeToF8wpiBmbVCqfgxmSBpIdrcHMjzxkfBrcjD7VdZIrFogTuMM2XKDFU\
    hVMs5b4pyuvoYtGutyPPENyaTJvFInf/Ie6XS+MSX0FCZLlix0QpE3CCO35D/pn40sQj3DCIq0xRLpi3cGxvazooPZydgrmJNMVESNIX03CdKc4R\
    lfAeaWsvZ4Wuog+g9bUc2od0cDhFNc8mKSOv9sIB7utivSnOFSzBNDs4hxZfZ1srr3hBZ9lsRbGF18oq6FJRb4oNoEhS9rPSAFS02MS7uDgPpFSF\
    vYIiIKkUtMz+OEto9DB2l9K5vN2J801xgdgGt9Qu5UOTeGNCH4VpySvjnLRDqqlTNPKoX3oZKuszxQ5U1uSdqKZ9lW+Ht6sFB6fYZYpmnAupmEP7\
    fB6WSu02RYvYI8liqADWDqpT1CLtJgerxZt4fXbC0+l90WaKveJiGJ/I4ip2wGAt9mczNuNwwQkoOk3RJfaFmaWNjQ6gsDnMKmBZws2wI0rthNbi\
    UnGZIT6WmNBaXC6u+B8XWotLIk6A6MtgY7q4CpvgtaZoEJv502tYupQ/pNmdLq7XmdxsiguFlzO5Cc9oOZ593BT7xQF+dns62I5wubk4lLgXwb2J\
    y815P5JUTADuwRhkLzCGZXnBezffp4Xcw/F7GA0P3I+I8DFgAlQ+Hyl9DIZL5TgUwjnS9wBv4GdANJGvUH42y+lzCzwTelnmXggfg6Jemmo5Akyn\
    fM4QyfslIgLR5oJCaXzwNjmOsu67j4qre8ijjA3m8KWxybOwurjgGE300+LDlA/gBtbsn91NTk9ZD2WeoPIGzxoW2vPDSj+tH6C6JCoo7oXEPpmr\
    6uFKNujfLfI3j87nOmyTKmvjFKWxGL7CoLnrDDr/FMwNSjYbVH+a+8EhcR8uNODTLSX19fzr4GYC0UK14qhG1rhOOj0co+0nyNeQkXxLHzVnTE8f\
    oBYHq/vbq4o8B/x0iedK/DPBT1dXF0pT/psFlaT00Nk5KQNw43yd7i1xFHnu51R+6j5M04vRuBzHMXqwnx7hJnqeUG3005Pd5MKLZ47g2+cFHT79\
    ijgitQzblCn/aZYjploNuBQNMJidpSVcfWZruGuOauOQBj2KL8oGLdHDMusEvdTQR73VBWhV8XFuBmtGBvTTEkdBUTHMGV6RT3McR7S1O0tqKSkk\
    a84y2ckZ8nQS/+qn17PopHelHOZ3SlJO0LsNqP7nBWfylZLUnNR++toJ+g6X8L0S4wR9ny9+WOJMXuDKSVWdldYjWnPSdGeVlLhz3J4fpfjpJyVm\
    TkqOe4B+kYTn/fRrP/1ugP4oaID+wp8N7xHFOcP1Z38rGZbtutYlMuidvYcpq0jOPzm34Box8QjXcuKhhynV848jGMz0ETyWnn/lmDD8P5XJLJvp\
    UFdJOcMGBCtM5I2BGxfyvzRLmH4xvF94+EXJCGti5IywJkRJek66X4w6TAUnqKEBQ4z3aoQzxRgeYrzPVUPdJya8htu8w3RRTvoxMTl9zKNkOFiv\
    lLwgIzujm6ahPp4RckqMyTFwNyCmwXrHLCjCXZ+YkeOUE8ltlVEsy+DM/GJWppirFw6+2sQ6L/QUZtR/voSulle35zgHxHw4njg9E3pg8FLekCnO\
    4szwYiH3ATJagmydssutIVJZByfmKTJP02qsOb2yeI19wYAL9Pv8n1Bz9DQtoOFRUsjFeKchlllJ8+MnNehvMrH733S9QSx57cheIU7RDHGaihMv\
    yBW31qPJFS0FtcotBBKSwUtPnC2X3lTt7pNTUCgnHs/L5j6x4pgoyxRrivpFhXYpAQ8UuchoBm9DsIQalymqOG1Nv6irVvnwPC/uExs5p02WTwqz\
    AIMy2MClI4MlcsIWWZO1uljOvWmBqRo6T4vDpmlxcJidxP27mDs63Y2jVm+Wo7VbjskbgF9sGRBbVVcQp+KzVKdq5TTYUjcVFGWK7QOiKVmvaWw6\
    A2InT1Kev78rSdFbB698x3FxEdGAaOV3/FQwH3GYcoo8P/KLjm5KLyzKSeH+kOVtOhqoZAqJD2gjl81nti57qR6CqVyS2kz0auYK0yXq8tBhvf6e\
    D8kpaTK0uOKgsroSV/Lf1eI6cYO8ulHcIm6VV7eJO8Sd4i7luiPuFveI+/gc/RtTxPenusI1vMbdM0qe5+mBv1GDNLzr25oiVLvLpGp3sA9INJ2u\
    AzrdAGQPpOGzmBXb4+2ctYrpX0BcrJa3nVI5Oqyspnp1xZptdRtWR1PVRmqFnZTGtMlMJpp3QGLshQFM6i6NgxAFF89ot3AT4AmkDFuHBwypAG8l\
    ofbadjKhvqP5QHT8vFFcm7VrS/bsKenomFlXV8f8fg6NNWB9NSl+g03KhVGVq22HhsKL4LTChbCx+w4q0wmRIHrR9GTJNNnkCZTlpKnctvU1q7ZV\
    l1aVu5lsmmHAl8fG5KwAWDkBf5aEtQmsyTCZ9HM6gX43Ylbnnr2YNsVqfAyaY6OZdNM8WD3MH4RUhsFjeeQCWmhpSZbYVGPLEOD8FgONbLgTCtIM\
    Wbc9XR2dxXpyIMEy4PEMl2g4Zuj0cMIYKzPQnA6W0DXuYpavHeg5Zejbifi83KR0ysDVGpOXolPZCLi4n1mTeQ6xXCK5Dfy1vRGfRKuLpjt103pY\
    sJ5r9ZKcHZXQ4dVLq7A6GE4pkfOo/NAZFEizBHN1o6W2VBOLuyQ/JC2PPGvjvCy01RelUojG6htblfdshXmz9Qy0KYDnK8M/20zWQHnPWIHrJBYL\
    uLbuvbSMmZWWy5wAwYGQcDbt1KZVbg23VwrN4qLEZHr29d1tUgvtScT5po0uNvg0jGI+2Q4PvaD5ZCq2suadQIEMlTmsb2/b62vvbPZ1LImwSN1v\
    r1GWqsj0We1drbOUbafcI4N6SHscQKmDZDFrLWtXlBlcFCTOzVLpOEzm397WuNvXuedi6DMCekelnymy/zpawyKV1zfagngm6LJyq71KBa4Ok51Q\
    Uw6b5etsDNTeCaeZ1IJAN1nuMZ5W3/5Vze0+KdhQgyZdUWzaFX/viciI5Ub3UbdB91tYXtESmkxqPJCYYvUhesSgh6MoVh9lQXtMxWoa3UBPmPQJ\
    +Mak8S6LeVEtT9VAgeFtxge7scKe1sgyqS2+1p0YJIim8cKCi3F1dG3v0CtlZND2NnytHKEXDfipRLFZMFmJeAx2PlqQWxZbnh0yuWwmipIGcwv8\
    1G9Qn402e4COx4YdQ3e/rN1agspbWMhgZF83WTuYBVTYljZomd6ktyQuix3eikkn6W2ek7Cd7dq7F5phXwgWbHhibfb0WYBmdaLTPodD5/P2R6J9\
    fwxW450BzlEYxmJ+bNuwKOtU6wyA0nIT3ZxGX4Vj+NfiGdt8g74Z19jGCc3lJO2gqVomDaXUdpin9tkOmBZV0Xdx7nxv6D6Ygn5g0lqaaACDJMuu\
    o930Q5ps0E95KMNXTw0fcDXaffxS+jlwTH7JU5B3m4pWFrtbO81qe1TYymiZWdXFaRDMZwmq8WuTfkO/5fWPrghOrYiUGI7f0+sGlKGZNgkiPLkv\
    pT+b9BccG8ObfKwAYbl3+QGeUB2ghf5qMtvBO0lqZ5vauG2BykB5/sukD+gUE2KWRTwTIBaiYIjSPPmXbljpMZ0BPWZ2uL7QMs2APjM1zws7badI\
    YbbYKQw8kR64CpFFghtoHYugGYnu5httsNcGedRxw6X+E3tCqk/2xWD8suUi0xRZMonqNicUoMP1bFWP8pxiNNMvbpcYI3INKDwTAHgW48T4BAGe\
    Z4s8U0wUk5QSV6L+skQ4PwbSM4CEhdSgimmJQRc7RT70zapZsru5VQXMxap1N9kpinlCzuRZD+XXLAzM7GjH65aV8ad9+BeGmDto3ZW17T2ovnGx\
    sGmBIc7irS48SaBTA0lNFj9xd6aV1tdUVZRtq6rZWA6z4HifSY1eiSmWQEPrgFaIBSExJlvsRR6Sr21rBwnnyQbwx9TYzMOkkB2AP+qXORX565Hv\
    h/O/QbF8EKt5ZD+NfonGW4J2ZnR0ktUAg+HfEpbLTyrwTOmnab1UVOCZmfwKze6nub20qMBTErhZylLJ5Q2eFX20spdWQYK/2spzbSDPJRB5QEr8\
    IlWcoKqGF2l8P9X4YSjPMtvzWYS02k8XFHq2e5r8tIMv/XSRn1qtjPho5M+7tPxpn8yygfsDWS7xHNB1gQ3+Jd1kFPbQVM+VDn7YkIzCOPciVY7H\
    rbKu49T9dLWSP10vLemTTlG2QTd4+Y/v+fyKLFBka/yho/De66PbKkWVqPbcrgv33NFPd0ELMUCsjClJ7aFlEEI/CKnmDUr29DjEnE/xS6Mwx0jO\
    MfzUgwr1cJOfY4ETXd1PnxqgXsik+MsTkNG/luM4SXOR6WuCeii/CvdufV/0WjVrQZzFVSyDLSp+kpxFLOf6dNFrJ+iIbHOBn95hmeC7R7gpuczh\
    XCobejP/32r2SnJCIGpIKaTfgPkT/3cf9+xDRIshoEyJfMV3b/6LzFL+cbn+KWfTF+iLBAwczMv35Nis0l4Vkwu5Dl8eoP9L4sqPrirAaHi+xQPB\
    0rHvyCH+/lEFfs2TeJ+uFA9rlUH74LgJaKPIcb9POnsQVZ+gH/Iw/FgOQwGPwk/66WcljkLogX6FbpqJq9/10DTZaU55F63LCo9IhVUui0XRRwv4\
    /1YfTafU0/yYO+IGg35odcTvdUe4Qzvij/DWiKhuvvZGyeURWdRPf9rEv0v17yo/vY9La5oDzketl+ekmwrRMsA2LUK39dM/s+jfe/rpNHffWNbm\
    sD6hh1IzBTfrglx5nxq4567tE86jgTZsJcdpyBmBhCTkj2xN1Wmo4NRDR+ChQbNPcx8knJgLMQMLfaR2N3Wj4ksLdS1QkWH0qk4Tiiy1igWkz+sU\
    GYFdapHsQJ4/KoXnMI2VcydTZKvdYlXI/LEamUxiEos0mRzQuTRqZ9+VhfhWbwGZYpTqoBdFjl9M6BeTe2hytc59Oico5KwzBSt4LiiOmKTjuZUh\
    k5S3in0TmCDhA3TQqJdpGKiFyLdPYBlwpkWqZL1jVBUVylkrZm4qKnC8IuY0JL8o5tX1i8XWhAgX8NZ6Gr1jWJWKvwmDBbxBMJcIL9tPSUFvdPSb\
    M3fiSevnczQE8l2DNrmqSuv42baKVVFcdIZzfrM/Ymj1NBZnNre3tcLGngWUgyxnQ/mbs87IGDZEHPtR4fwI2vNR5JRgA8L8d3LhqTNOScG1yFkD\
    lk8MeO5M1p47oRBEESKr6XH9n52sN6Ox+xVBncfSyTxvnjJw1+ybm9XjxQZ8fuzwk2dC3hwLfjkE7MUSN9v46EpZcwQEjBQbSwApF/P7VvNUvJdw\
    8ZUTRoUmROt1tRu3la5aVZsW8OSNtOaVXrxKqp2gFat0rRkkPZc+NWKJ9paRMuahw4YJqjaphtbzt8yig0E6KwF/BDsPi1oYM9Ql4mGxgTYm6GHB\
    4uo0NQdYDeJlNnMzbTWYH4zhWVEGlKih+VQgW0sYncJcyx7Eq8i38TZvhKq3yUZ2tIN2Jiawa6bdBlCcbAV2UsQcS2DnBJaT7hA4f8gOuRhi5SXS\
    8pU5zg4foiI1E1eqC08tQZWSHdvaiWrQEoMuieW/xWJk95y5C2fO5v/PKXHTQbocG8QsJ13JU7y2vKqmvqJ6zbb1NbX1eCnhy6/9EN5ZB+l6kynt\
    GxMRutfSzSZLepeEWQ3j8W1wUlkSahWMveQOk7Xrd0UVUMyjQ4Abvzdhl/15dL9J3VK/FwL89EAC7lUPJehedZgeQWc/qt2rnNJoVFqPS98Us6xy\
    gzxQlW7vcMBN5aO1J0+jZ+l5g55LyKtLioH/u15dAR44NSEDNTNwPywK+G3QMA1nxigJQJut4W/HSBY4SdKLWSpIUS+NhylaHmzDJlkk+hSJxzpV\
    E3vT5HeztR/3mB7yMG2a58n3U0GWpPGY7lvUffp3ikhdqnBWk8Gl87EjgXqITvDXqPde/nSSZ9kAnQ0zgnLPGj9VNJQ4Xl2evKyHanIcuXMrYXlU\
    5adzPZv81MC0pASwBas5GQzjLrCam8Fqelr5vWeYTLS3m1Icz+N9BxjKb12bJHLHPXb6RW2NsFT6oTN3ME6yekzdM1UL25TxmissV08M3nRoAviC\
    0GT8vwP8pWpIo5YbrGRi+mCD59I+ukw26QqrSX66yk/XcRMQvCmP6eyb+O9WP31c9VXP6c9u6qe7/XSfIrdL+P/TdBXB6h80CIQ2n2a6wLM0lznj\
    BB1uSG/uo4c9j8kSn5Al+unJKr4dX1iUkdY/QM846IgdWf3QO3dX+UcS4W/sILJa41dE2E5slCS1PdRFNHI6vXx9TdnaYISkaEQ19y1l1KxeXVde\
    H5JYotNGB8AZIUPpWD7Wdp49EXRbVjTn1ZFDAL8ZHZf4C6e7p0fWK4qbuUG5dl5IMk4gdMDhYKhhvtAKlQZIOIJWRDW6Dnkuz+dIBMsQ2FUrNNHQ\
    aS8rLpENGo6MRDRENBw3z87ZGOY5sbzApKe6HbAri0ZlALKFyGJRdIsSy888HpyrcjpPHM4VZVsO6AnpfFfFQlYsAwBOGqLMnDGyopN49aXCZKZi\
    vZvpaxZlVNoazCg39CEazAQBcZQqqZVl7xX8T6nyFNWgqi4prFdK2YIY4SvDP5aZbzLpPGDiDOcs1rZ1WO+iEFGSqh4MI1kWBBowQFjb4EJuBfTv\
    VrrQJC9Om0G4kJuBfpoG64xNQ3BHjfBwjIMbSQGbjzMKELYbsVxbEggQ1goCfCQXUYf4YF0t4THCNlpOO2cUJCyQZWS0MCf844cXFwOtolgjJ6QF\
    HNrDXRK1+3oCeMcHY6C24MC41KSPAVA1LoqwoCtMuhIWIgEd7Vw75Mp4IXgOwJ4kDTzDRwBwAijR62GSdYO0G4iLoxlse/RYLRLd9RamISWCLRT2\
    y/KjSl6igx8HHlpxb9wu+jjdacC+OV6Qt7vobi4/4QBvaczG3GeAkyke0pRDKI1uHu8O/b60c3XzAV9TrRfygfNtUcHWJRjZLGoVdPQnJ/imVBnq\
    t8MVsG+JaiEibVzSMNvbcchFQTB4gp6UEZYG8e1PIZpSONqJAWjWaEGdcUY9J6E7EzHectKnuDod3K8+6Oxq29o6VzWzNOsovWTQi1FsCADMWqPs\
    cfRDVmNbRiv2ZpLKcuVDm0m66WnYt6TRK9FjMiNG2GtYV68L2jEo1o/VTUuGEAQo5ISJFlvuHoWvyjNypDUjAbwg5+QqX4v3IKKBvYVanQwRvUQu\
    4DIAsabTZz8EDnAkbFyajAAtm80Tr+6j74+NGJMvIuJMjxVvGkGpvoyGfMUGITiR/kRPfBVhar4eN3CjAcubCYOQamRfhVD5344lN/ou72raJEDW\
    X5rlyPWdh4kF04Bv0UL88wOTfijD+5wpSPq36Ccm/RQ0T0Bk5KZvwNwmjX5hTz9FMbhycbf/yqRf028i47AjVNfv0P2/l5LSmN2/zrb/ES7rj8jh\
    T0FnzvAU0Q/PaEGy5kqEjSGdchuh/P8rTu6/SVPgeOdh1HN7Lv3DpH/Svz5M6Dwcr/826XMwawsJ/GVdsmR+Uty+5rVSJpJMkQwqVOFab5bwBjAI\
    GtbWWod9uEkPZEr+unWhNVgUMT1ijsXGNJEmhhnCtI3LiaE13WIE/cQQ6fb2f9xpwmOKTLBZEqNfZMeE1zfEqDhIUDZevZYdUUJevdKQ6H/bqzdn\
    KDHJIEQoEZNNMUXkhQQcE5PScR8laJiYPiJFZKTTIkwAltIUA0jkL/xVET/Qz+bC9u3z/GxO8NlCoH+Y/GyB9WyzWGqKZZDXZLa1Bo4RmKFhDnMp\
    S4JfrzSBHMJflwafrTGFU7j42Wo8E9OZuhaVPDFFVWx8Pc75HJkowtG4NnFH4/ohhytTDr+x5bcu/jcYviwUwHO4FVsMRk3JUpgLy4hMFtyOYrGt\
    ypw/4u5ESHoSjhM0tsEzrqCfJnjG+RErfkYfzao8QXMbPPP7aEFVPy2uLpJR4U9QWUNxUR+Vl6R41vbTun44ym4sST1BmxtyHDmphSdoa0MfVPbb\
    clL6qLHESDnOuiDqp4tKnIWevQPUDrdJ1vEf4HxY1nrJpuN0ORxcry5xFRXluI7TdUh9Y0lajjMnzZ1Ft75Itw/QIYM2FXoOy88PU4X015XWQYdp\
    6Ql6uoFr96znk346kvwKQor19tEJzi/HlZOio10hSzdn6Xa5ZYZvGHBjw8vPAC38bSVuflcarySdZjLYZdATBrHYb670UnzIoDKD8gxicvgeBKdf\
    z2PAu7Puf5/GfV/F0usvdNOsQqtt7yH3/+uhcdUn6BsNJ+hbDZ7v9NH3iv30fT/9uLiPfvYaC1x/ubKwaOJx+q1MrES5I3moMnWVWHTaYFBmDhfJ\
    /JYuMktHw3IWFhynP5CS1Ka7ZagrlSJXG5akFxTq2ryPAv5uIZ5/EKh+pvYaNAoKi/rplJXgP4H5NUxzZsJ6xQtMv8rW/nyugn4hJviFw3I35PWm\
    kyzVbuuZBQPCDaMsswreicP9IuOorGEquUSW/h0ZbHSFIUY4WWw8WtrjuMQEShYTpfUlrvLFDFEgrwrFTDFLXs0W88R8eXWWWCQWy6sSsVycLa9W\
    iDKxSl6Vi7UsScbVOlEtasR6BQQrzhV1YkMkEOx3bvt2N59bgEm1AYINCl4ijEiG2wHBBlNHdRr8cJGeY2v+I+MqR1H5RVrsKuF5qgjAB6c4hLKx\
    dAhpY4lfl/4FbjB+TTVrwvvyaMozSYf5Gn+T7fpS1atMcpIRHXq97NBxMT+J1qtmZc2m8rr6bavLq8vKo6gRkn/JG7FMwLqDEStXsFR4T3NrRSuI\
    vloFRsRbtUtpmyv2zo3ioulmFnVPc0eHlOUHtA9T8hMKuBpQT2TCuCTLAotNc2PvluqD+NYEY4iJHOdezSsPQf46DpHTx4chrUNDsRM+B3nQHjgl\
    YFhFa2eU+VWhTWDSKFW6V1p9tX4uXkyHN+QwadySrl6sD/RU0KLFRkMhDVqCbnXZdlhS0qdxjknDaZiOzbzIjkBm8sfOGSZ0CnFHnIVgGAsGqat0\
    BiYtosWhKnQlJ3HxZ0tM3uyWSRQcK9buxAQsRQSdLW2JpHVMCHtZLfHDlKNr1NBSUsK8fzW0NPZcQRgnD6+k1Yi7scZuKYUmRTC1dSrzeu6d1lBX\
    BLk6nM0dstSmmCQU94vlrRlVaCUdNmNCblqA94MEVg0AlQ2BA0Npk3lz2qH6Y3J+RVwtvgx0FtcywZuQZYIBH8zovD/XyDNoT1nmpu0Q14+gXdGV\
    TNuBJ7sbMvmANCAmphq+aDWBcZ6IvcgF1I7yO2LgbKV27W2S4s41tifTUCykNBgf5PLCjYoeRNMuGbpJTCF9zKTL6PIEsJwL6UpsJFcNAeP0Gt7L\
    AxvYMiccOz3uyI1rWYBmT4lLs6dLUCCSfgjD5O9w+ZsqIYHSZRQhWPIqsq2IaXlPQaEn208j+ym3lybxzRS+6aVpfJWvHvdTQS/Ntkj+uTRP51Im\
    wx4zwVJwkkYzVTq/mzJOkICVe0kfLe/hc/LIJnFEWWGwnnQFX61UUXlyVhgk+G8FZ1hGq3SGaJwMXZuR/EvOrzyLzrn4xgu1ITJVsc5PpZuv6dIJ\
    sCsoZNHtANR2n2AqVN1veQTWFdqWYqUyQh7HJW2VkEHIYZrsNC4RYYbSc07Q9gZPUx/tGOOnZj/t6aOLtVUCdVKX/qZdY+qcF0g9llN79vnpANPa\
    B/izEkcR12Cany49DPOH7cyv9NMVnNBzNSdgBuKA51r+h9PMtj5Q5ec4dImquhJ3o5LV1JGkjce/809vMX+Fv0nRSRsZlyzCOOI2SdnEjFknCZvY\
    G3a4ZXEMIieztnx9ZUVZ6bbBhsgZa8tLK+vXbgsaMvOLzBv5G9aw1NfWVFaW125bU1taVi6LSKuoq6ksrS9fJe/MXd6Ocgs8lcvfLOWpsHcaNfh4\
    WM8vlgQ36tGDU8jDBbZq+5s7W30qYPigoyHcXKJokLXEoFw3qcyUdTJ3TWcXwOYGp1vrrZMvl0gxHo5q1nCVdkLkqRzpmWpWD5z7vdJl/CCQxH3e\
    DvvWVOINyMMgYAICJgwe0cDrUPPpM40gGEJRToepR769sF9lFTMnA+GIsm2H0U0zEOh2MuIOxSdApO30LGkxLUEwRtoPPJyni5B0vjSplvSYvUf7\
    WbQIhS8OWmYzGZZNI1N+qLcJlyKwxlIurkoRUVhelUmiKzzGX8DQeQ1cW5lVSG1rrW9u3I30AaNibYwxOlpHung3XG9AaxWV5DkXZkOhero0poI2\
    GCCEBtE4G0H5hCvlUJ0GxITdAixta8WNiT6Aaby9bpMA+lE5Uhj8Lo5k/VDQdjirTJKGvmNjzFe0eodJO0HGMBfbwjR4TlS/cyeMftOaO/JYgrd3\
    r1RMNCJM62SY/FbF1UdFy9aeeBLUBlT9xahXJ8zZwylozF9uPZ8mwMb07pY+nTOicA9o5X6TlfMHrcABtnwgxG6WxYDSRE7It1UcwN+9pVmSMzMC\
    hgNaCDDPDgg6ZiaY/9fQdQasBqJxLzKE6xA5lJuAs3VzItznrZisIVbHmEC3m6zQz7WUEBb4fU7UPVeDT0g2bv4Q2LjAno1C7zNhpOri4roBIJEu\
    GRblsoDXD2INPjTYjUaqUaxVuQmh0Lj5j9BjBoyN8+KlxTR7PBDdrRGRVvfSJpT3lMnCo3TMRYkVsThC9KJDnj6PF3y6MNMlDww8/iRQ0vnx8E5v\
    y+76NottQKZHZQA6bB0yfuliibbg87Zj8/Sj6D77oyPQUdHOqc3Y8Afs9q9AtU6Y9DI04ykdzfIElyDX2oQj80akeMOkT2M2cL8rjifgx47d6CS6\
    4e2glfkjQHR4F1jwTsROU+HcQrzfjfcwll8C+DsvvRHKIWatV1txuekr2D7/z0aA4OKsv2bS1wH0jvjZYGLGRdm65S7D0+db9B2pxh0bI5lJ3wVq\
    QmqzbNtgDyoX/YB+ZNAPo8dqMOnHaIvb27QPtg4dvqY0Vtf+3KCfDXaSkQAJaZYZ0zm+g9F4HVRegh0cDIQEcvOexTra3wPVIJXFFnJvtg/SgApI\
    vPe/RLDVdyo8A17Fw5vD2Fd0r1R4HpTwJ14J0HQnfWDSKcmxM1HIi6RVk4XYPv/DChocfxbHj/n7J9ZWs7KSda/JUvMYO4BRqGigLqDTZHJOYTSM\
    Ddtq1dNZGuHBEwKBoIGQ7eId2cRRjgp/LIaJEYYYbjH+gwu18OBZvy8dphbHQ0aOWvsgiPwgIacpRkIrGtc8LUnkmKwLHRtinjYrP0pE+CiqarQY\
    wPNiAg+iRhdPQL/tZjVMEf8jJgEifbK91TVPEDHVFNMkfQRIO5hg8STxQOSPis+wMTNLZMCCtecpM87D/FQRsiuOejIHPuCdFuAMszH5U1t4gEo7\
    EdZ7rinm4dGIRjW9V3tZJdmEd7PFWaZYgHfZQWpfyz2QwgCcwuQYpJROi7UlERSQlatxFw8jPncKFjGum9qRF4B38QL7Pg+LDx6DQaqyJM/bsRuP\
    mjs7LED9Du1R2BFCuP1AnG2KFVjBcBhVSlSpLNHahPw4VlQBlS8+XW2KNXIbtySHHkoRFejrdZgk62bEiRIXApuemx+V0gtFAZ8XTW5miPV2BK/m\
    Ad2s+allkpOVPrZkRjQTqED2mEkbTLERW7MCSgqx1Rifvy4698k9xYVvNsUW8BgZGlalLoQ1tDFguEBcaADrPSEDBq/Y/r9uwHB+FK/AdNHkFjtF\
    syF22VGZ1uIyxUViNw/ZLk0MgXmNK7XkYneki93p9EtM9b0yxAJv/m3piLQQzQyiY4QLZgCxZjOn2scJkeklJvAZONOD6aIaz0QNtY1IESzmHJcf\
    a0qliyt1FteaYpM4D/Dr/GyQ8cJNiRsv3HIG0UVHnBE6evj74WHf2zunkQQch754lEw3OuCWlgReX/6O07/j5fdJoJbl70QpogOROpmm8L9wTztH\
    w8acXVA4EdYL0wpO0IwGlsIW9tJMvp6N67m9NI+vz2roo4W9VFKQRUt7abn6WVHAUtqVShYrWHBarjPepKENSgsm+Gk1SxgrjlHVADwdugng1ecN\
    ADeyR2I3eN+mXM6/saFApfN5mvtody95CzS4C6KVSqe4PCAaMFOrChEXadeuD/i7mX5qh8fYTJXHPhbZHqdLoPy/vPAkjWMpLMs8b+xmhTwnuA31\
    L+ynO3rpXr699yRl4OcY3d+tUXiXoV4naTr/PJDe5KeHce+nJ7ppQYFA1YJNmKpyGI+kuYfJzb9PHiYXV6CHUjOM9/BxH/WoVJ7wrnAcze2mbH62\
    spuGc6pn+e+FHq4Nl3EEcusB2AjzxTx8zn9HVH+pSgYitKN7zqfhp+CVc00WUKgLBXMGj5TznwXIYUC4n8QPRFIOZQ87DRAO6zFfzAYsNfUjgmzg\
    sSPwGLFkn7H6nW7W/b4TfbncT8ez6NVDD+lKLR3bLQXh90IIrzoVndJHrwf6FignTz7KfcG/K+Tnbx56gMZiKj2ph2cFOnhs7gC9pcCcVRszyMhE\
    63JFMn5GiVFcL+a3dL2u0b6FTaGdfFiO7QN+eieLPs/FjFSV+qKfvmyF0n0eCY7RVyt5pszgmfJNPQ+P0fcH6Cew3snEE37zKz/99nCIMP9iaSiS\
    Mi6ddYOnaI7BfEgSGFo9QU0tov9mSAHZIVkFe6Sb5qNgiS7veFTOO67k+65DADWRH//9bRqGp376lwUVvXzcYVWzY/TvAVgqpD5OLjl1MK2GF+KV\
    X4gecuvVq5CH5MwrDHzHQvaC48IJpGuTdxNHg194Nh2HBcqAyE3C5DvyNq/ZE9TPm4HIUxPzSI7DLyYGR2YSpZ1C0PhvYVzmqOHJEinDVxtUd4rm\
    8b8eGSLAmkI/1MDib6hJLqske+aYmMK1mY7CC2ThJcdFYfBOjSOmSz7PFDEzMHtyCmQ3iTnyyefDpuMFeDfvmJgfSF2pH6hvFh96kHs5Uyx1vCIy\
    G5Kt0RfL6/yiVC++23o5tV+U474k77hYq+t0NHQejP+AVqDlK8T49CQck7q1hVpBlKXH/vtq7NXkC2SQQkmeFYI/5KNQfzhBI2JhlEtOiJqGgsI+\
    ce6AqE8KQJzzoacTe7RJU2rReL9osGDdt/K/yylVNDIz4ZPBcHDVKi4W7fKqU3SJ/fLqgLhUfExeXSauEFfJK8CNXy9u0LZCN4qbxa2RtkL13yk7\
    xTIIyCFsXGO16CrCrmW8nWusThrNniUVsAYh2ohGX/M+rY0YimAvRMMgBd8h6oLhJrdyRFCmnmEBbDd3rGpr9QXF0NkAVXMNtkoIhRhASAec2vDI\
    HCd9VeMLEkfxIW/pVpP5+FaHMwzDUrW20yXfkLQ4EjJS+Ug96thihxVM6KV0ywvdI63pTOmzrmwl03gaZZ0M2b9GKmWkS3q6W6kLdOpsPn9Hq+M6\
    y09jugd/lxmpEJzcte7+o8OJ8DfNdi6Eyw4jpsVX5LSIK3GMNkM8deWltaHe01FVguL9gOAmiklTkPVUEy6S401UrgaRj6WrnBCH30J4Qm5lRzxk\
    opL4wD72uscweKIE1FYha2OMyYM+Vq0NAzAXsRWzYYqoidLvXBtKDSPTgKGUXcDQKRBeM+stF45LxflOp4yADkPKmF1M38ro3aaSruN+jgk7gITU\
    VJahU1Q1lbR0iutOtoSWGbTURnO1HOjxicDAlMK8dmUUGJhV4JFjB8RdYyP3BadQYdI6RM1O8bKChFng0vz44n5b+cRqfcF1raIaCU8fKaFdDxsn\
    Xhp79nYBCLZ0e4cE1iqLGjkrSgm2DayLrnytpQ1aRxhXeeUOVRu2cQXbAcpZlJ/IolFKF3kWnG/yVHbDkCwAWR/P/iYcKUi+rfJ27tJIQcl7gD6Q\
    AlzsCjjQNpt0EWJnK83ZGQ9aiG6tlvZob+UPoVvDPJXoQh2RgNeD0dv3RTvSseoOmHQQ4BQyZkcQlj62tkHC00ud2NpoOrH4ZliRio4uusqkq8Hg\
    DFEjeB3ADK9P5CC/Ed2V3mxpAXBo8M6NeXQz7DVHuLj9t5p0G/awtPaglFRi7O7gWu3CmrMwilKlHWhHpJdpCKQDiGsLsCgg4o4n402j++mwAZfK\
    LLtMEU37wSEJu7Hn7JDSfinyjH0sRmi83LyLP27SE3DRDVOvhYW7LMxPaLjlYYcF8DROrVFh8tUEBF5uZuE+acC/N4YkDfHOgHHPaqE6RQiUxFDh\
    xCnRTvZJL1GvDK2diOyT5Rx9/+OyT0hCEsTKS6cBbPsvm/QkPTXCoBPp9FQ6lWsF7TP0LD97PR3BC6KIL+kzmD1vm/QOaJ6UXV3t7QdHpMC1eEx+\
    lOmGr96NlDsikHeCckd67wycpgZHZQTF5ZaUV5ok5sGXql/ediKAn0HwZ8nvsuWXvFT4CVxPZmmDzMnMVOSwpG88EK7kzyQWBExhWcK0XhZSsJRw\
    hsVtqOiF+PgXzNmjOt0AcOKPWIYxHBz4jGNUjHzk1exjNH+ASgRV91Bz8QCzzPQ6rQYU0/SiguME9poqEaOrVgVtrAdk1UnmcoogpzyP0209ydny\
    D/BSu6UUbiuLSMZmiPf7aTtz1mMXpOY4irJTObddkAO2cCl7gW51SPHsndJNxxh5mnsCULXow1KAWs2REQ5ZBMbCi1IDhtxdLHpiEY8VvVGn5B5i\
    qkI3+mUNI3ttUaB9+/vpkuqiY3Sln67tDu2CScVv00QIYLbKqo+EyGZrSA/10Irik7SUH9zEEsPiY3QLLvmHJRfTCnRDdfIeMtDN6NdC5MLf3xRs\
    3zRKPUVTDLp0Ys65XPHTPKwKlZeb1sWPIRAUDsyP25lNVS3J00BlEFZMH0DclON0N4bjPi104P89RA/r1Ba8Vq4akZG6phO4qpCE3iStbgP1Yf5u\
    zApDYkw/Qo/qLGZqu91RqmUQ181Am/z0GH/teiHwNctCslc40pOwqvW3o/VENU9QLQx9Z7CkVbmFQWD5rE41KoT/xdj003NWaMmjKrYaq2mTCYEn\
    X5VXr7FU8U159RZ9Vjq9Kcn5F+hL9OVIAcjT/2z5yXbmdvE3yZ7pDfgohzO8SblRrGDDIHcSsIL11NWX1m+oS5DzzagqPW+b/qJ0TXnQFDa9YlVl\
    eYSJLOB7s1aVr6ktXVW+KuIdLGudpZXltSFWsxmlq4FCuLq0orJmI1/IFyX3cx2ra+q3aTNcCRMp30xP59W0doO+ddz9Q2mry5WrrY8orGu25I+b\
    KvZGYdmdTc0dIESbwvlnQAeF88+Tw98utcfxdUlLt/VxjHndytxEJbOM42yMEutYbKBse507OG3bfpBJNja4q/VLVKANLt72hjbMIZyBEIAnTYtP\
    2YPJJjr4Yg+idfCPJehw7mBiVelj7aqnX/LHnkF6fj6gplYmoOJH/DXVbbVQ42PMUPowra0HZYT7IZkNp7S2dWLk40ljUlm5vxMJDe6KdilPdFst\
    ljdebcSHGxdnurZL1SZNexGqN2kdoUgCw0Lu8DYgY/lvoV0J2n3GOdtO90Qtqssg4Fj1ISyqV0dn6stpLXKvSNii+hxpCoirKpjr5knz49HRlh4s\
    ws5FAbVBCW+9yTv2ZANYxHbyqA10rrY6nkbTnZAgkJYFzKAxYSIurwyZiKtGk6kzecV84Bx1tRPQ0lK0xVz+QvVsNyRN8oq59MXqqg1I0/KKWe4l\
    6qpD23QK6pL23BLENyfqvuFiLvtSCeMbVcAlDXTjWiu7aR9sc5cD2nfJGRsnq26+2mTR3tRoCBxIcT28CGV7bwRqYOFg2bodCIITMd/WNcMcqLEN\
    cFx53rz97W2tO/PkUs1TQGnS+AfWQBJxZkkE+ExeM8yEVH5uy3D3jtCgodH8iqVQElW+22TatxhX90g5pFuZ4kr8LHtTUYn6mxN1d0UGj2hgqxEQ\
    Ccsojpb/sra03ReI22Z4m/Z5ZSmWgqLHpKeBYRUuxkzA7tdFz9ELBsIzJ2D3+0ngRSoxuIuOUIMM5BZLoJMW4GkjBYl+2Q5t748W9EsfWDfTZC8b\
    iHKSiOkY4rI9qUCwWd4lDeyfA1LVnfRYwDb3TZjY8VFRJsX7HVKqEevEQE+/RW8b4P1ieQKglCdDzHYFQrR9HhNZyairFYTTewl64LjoK/RVadsb\
    y2T8a8g/VH6Ez75h0jfpWyGm33BLQoW+o613ExCSH1FATGNCzGkP0o9N+gnimjl2NEcH847u/PBzrpJPy5YwHL806Vf0azlc5a2abrM30EXhvzXp\
    d0itbXlRxT+Y9EeEFtDWyC76M8Ji/yWW7fFf0aQw2+OX6O8m/YP+mZihMeotrXz/zen3YxVYXRzT0AmfnTaFjIoySn5WZ0M7LY6eRdwp+pxINlmT\
    nzIEERwUuobEiJHWeHu9ze21FgEGl+uSM6zOZmUSmWYKE6vN0wRhly+E9JTmWsNNMQKv3UH4tDSRITIN4RmEZymyMD4BPEumFMRIU4xCsLQEfFcO\
    ijE45cewbkTkapSjRN1TygMR0z6Me4qYIqYZYmpU9xQxHUHThiaMFgWiyBCFCQijRTE2xVD3FK6PtO0tDCjVXZwdbHvFfChJujpZo4MwefGqMaVG\
    JV3iEgvEIkMsFDQ9wU9MsVgWVlu+ekNd+SrYGy8xxVJZJ2Vv7BbLxQpDnD1YgSJKxUooULwHNAmhD1bmHp2CCczxTBGwqiJPGQprP0ZJBcybPTsP\
    fhNircnc8boP42/D5KSolGaLoXql8bE8T0DqfEWsN8W52J/TEHUXRgzSX+Mros4U9dieBrl5iI18aIpNdrGzxUbRYIrNWB5aHYWO3GqyLv0sN8un\
    LzDFNnEhWGNfR2N783al+YrtaBCBMCG2m6JRNCXqcyd2iF2G2BnL5040g75SmGe7Y4S85sbtMUWraDuTANPiInExqNc7nKJD4oHzgy5T7BP7zzge\
    BZ854qApLpGHrhokuW8h648h68twDKyL4b3PCa8wxZXiqvgABXwyiWtMcS24FeXgBC+B601xA4o3dvEDPu81wZHyXTeram7h9gomiDecuSthVLEF\
    9vQHxe2m+LjeTFaxpgE4nHh8JxM/4i5F4zKl8aA4ZIp7NGkS4O91VZPOY8pVdJvisHhAEY8gsSfGJsIkvXtEPGSKh8Ujg7xxhuY8Ix4TTxji8cGa\
    ez4ZPjEIaUXPMNChV+Cft/kf8bQpnsG4BCJ5PscDH+aYABYjhPRmElK8gNH55Eft6OkUrIQygArN97qLS+5nUkgcM1mqPEYyB5a3mOgzRT+IqIww\
    B6XV7W179KfT053iZT5TQjZQbffCG2hnmxWSCfm/aorXkD+8J5ziDR5LucNijr+JxfCZOGgdTsEUdVJeByb6O6b4rGDlSepu38E6nMwZYSczxCEg\
    Dj5vii8I1qi42n0gBGRI96gg95vxxXum+LL4SkL2GOKr4uuG+Jq9PYb4hvhmnLA84tvS1EcSOHC4+q4pvie+HzTD2BgHvDI6+RjHNuMl8UNT/Ej8\
    +L9miCF+aieiDiHo3OIn4udggN5EL/7SFL+S3Jy2FnCK34SgOR+hrzrF73mKRSyRPBaLs4SWp5lizZ3ijzy4RXnbfSzWkNy7YtH1az1fu2Y7IdC2\
    ZHNw+3GKv8losziJ/mGKf+KsiUQAC4FMPSd/KOsttkiV+wH2CjZuLKeThAGtSiKq3KSkpOT/dTeW/6SLb7qTjCSXkeSMqWVPcielDd1fJSk1HZ8l\
    qi1OGs4cSVKGKf4lPhhhJKVL8PqhDn56UmaE9peXgCZ2jaTRCeuBk8acgf9J3of0PxnO9yNC7tP5PiPk3sP3mSH3WXyfHXI/ku9HhdyP5i+UX4pH\
    +qWwXF77pHi0P4oHAlv5O0mi4nkgIZS/LGoNpM/nvxnav6UA+DP8y6I2+cviIfk7Wz+fo38BCIRfJoHl7wL9/UL9fpH+Xax/S/TvEv27VP8uk7/D\
    uS7L6WzpV4OnK6Tm93HubbT03oLCkY6c1D4ZzqgczjJremldyHUlX1ezunx9L9Xx5Qa+3NTL6mvPZihrs+iCXrpQ/WxXP03y1Q51s0v9XKR+WtRP\
    q/rZi7BT7dD3dnLG+xoKCo/RgT66vJeustxxrqFrAf6B4EfaESFrImtArzvUzerjib10HcyFb1Da4pssi15BN1Ot/myM1swOt4r03NJHt1lK4Dut\
    dEm3qqDH4jjnftfbNI5/Dr3NumD+3eWne7PoMKuDlbn7Ujy86yS5Mugd+MeI9/ukc81Vfnoc0W6fOkbPVhWdpCmsOP+U9H7pln4kfSelyrvPTwOH\
    dVbLkRxBbmVW6eO6A043af1+ejWQ2dvkOFpQ1Eevo1rKBeeQnz7TTU4o3g+hQi2ylu8cephy8OwuPHsXY6J+m47yb90x+sJJfq+ujtGX8d0hyxdj\
    gSPb0S115urt1y3fjgUp/OzbRdLo/0clqQWen/XRL7ppa07qSToL38zOTjks3TF0ot8cpnF89Xs84SE9Rn8aoL/BCUXnZxRkG1z3nFSo1vvoX6G3\
    3Mr/IGNk9xTqzo3y+UUS6p2TWpSd0idSuSuEG/8M62GFuNXAwCR4ncZMhKnDcGkbIGAsIOBDpO7kv9Kh40iySuVQthJHZMrnKvgPqYNPkxAsbsSY\
    KROUx84K8W/mYwz6M742yWmlw79/tkqjQc+TpNXCn6tiv/4XJRchCBjLFfUMLtCeF3Cg6CwcEOmyI0McL25SdgUZK+DixAJ3/d0/NLrtl/i7dX6R\
    DcOUdXJERM7Y42IskV9MkDOr6JiY7Bczurkv+XImL1P95DCl4+qYmPOiOOspZf/BXd3aQ3m4bC04Jkr6xTLMPFEmzSUyRTkvLz2Fqov6xRrYvpyU\
    3ip1cLg5p/gkLSzmyQU04K8/SoXFx0QNl8y3+M3l21q/2HCYxuAKT/n2vMOBYd4VHOZR5DxFEw0xJWOkO/ffwPv9Cv832pAOVW/qXuiFvQj/HuL5\
    JLY8hXVU2Cu2yMnqF+dXwdZlhyzBg91oB6fyFg0IXxJL7C9qgKNLv2jpE3szRbtfdBYeEwf84lK/uLy6WBq/4MMl2MG26vpdaNVTLUL+p0862omr\
    mceLXJKBpoygZNcpmm6IjafIy/9yE1hAq5twUjsa9RS+HeiG7bKLxXX8s12PAv9XWpAnx+LGQw8qL6q7jqrtLIv31wd5f8VXfeJm1Iyf+8Vt3YEc\
    L8KTPL+44zCtkBvcMXG3Kgd/7/IuMSWwIsW9akViH7pKb1LJfnG/KjLQKj6eTW6VY1TGB7TSATMRLEbZpmt1m3YWqYF4sLrwJE1Um+4YPCpOHhCP\
    Ipren3n3kDuKbFAfGtT3NqVzg45LV6InVQ/3+cVT3fJTvurht2/x20zxbJ94njfIYJ3SyHGKCg3xWEpmHtdIwR1zjZjbT4VrigjdxrAj2m9lh4Nb\
    Y6b4FG+Hh9VZcZHs/6OBs2JBanZqN80Zd5iKsUc6sVvCYfSqIqS+UJ8sDwbOkuRfohuPUSUv2BKDP/Nkp+CoswoxQ7fzSp6OL8FLVC/mHAOrOcfA\
    qnPmOE/SqByn3MZH5CAEOU9gf3dgETf18InPl02hi3iAK15UgJmfKU7wrOcCXuFpnyle53/T3X7x6UzxFl/yAtCnqOrV8+C5WSSwP44XynHuNFNP\
    KrLin9UuJ7e4fXyNzTXiTbJ6I5JO0Vhe0M7RpwBq+xX3ch4iM7CWP6lJgOvVinpbUCFOWFwMiM8l0aaQ2y9Js7wNxQOCFVCvi41Vclhxfjm4M78l\
    D7CF2Jnm6hc8w6YXScc2rGnYgp1XVJDjOC6+Aze5HyRzJj8p9IufcY6/gAne08HWjwT4eIE2SztChvgqsMbP5bqPCNR9j3bs3Mil/1qWXo2ClSfd\
    b7ppBXf1b/nJDXyAz8c2I6mcBylfj8bv1Ghg98kUf+AhwHu1FYWNRAqJD1jpnwQNsC56qy66HMO9V47zn3icF+mJsBdbnirkL1yINdH1wP8Vu54a\
    8QHxd8tZMFDSqvQksBy6pJHaks59QvxELs5T2kaNT0zZTUn8PiklyUwaJq9GJHmSspKyJc2cxPL3gqSRK3KSRiXlJI2NtFD75ISbX3NMZAH5RLug\
    8CGK5wiQxm/aBYUPSR7NEctYX1MZwwaN3uGv6jbUrS8vq9+mzMWkhVfKd1nND9u08o0VqwBKHbROSzqPxRuryutLy9aGfjHiUWYOa8vraxuCBmnD\
    6upLq1dtW1WzqTrExGwITlha5RnLOAKWaO1tEKfHsAzr6OrY29yoROZxQBxnxgdxrLNyk5Zb0R3FPpRzmLM9IFNddib2ZVpajKyGyQ4KustB2+KS\
    +l91HyJDVriZocLiEBOq/440O8SkqchkNrPY8mybFQ1ycaaCZpwrzXFkAHk7i6F5KtVCAC6Od6ng8Xlwd10yJI+5s6VdkoZunKKuyhBjVF6VS3hI\
    l0JszKaRBmymollVrYWZVD4wHBO0qqqGH+poF/PF64EXV5uQwUA9cd9tiGF0tAngRtLoyEUNtMUAhnV0Pf1WxJkM0dPbWnym0Tam9+jCwdYk2wFJ\
    ncyiUAmJHkUCGkcqFDSm2WGyZGJaiBPiOmUIINGpuWppcqZrUaiy52rF82xvx26E++nauas6COqEFFzFizHlTKziIKhYvYJkHBMKE7aPDkiLr0F+\
    hgdh45WIn+HH6HIDFl+2foZXwLwrllwbnWzFcVda8wSlatJTKqoxnouug6XXTQBYTNAg5jrlMTU5qP1yB2ImDnKxk0ESQzXErkAYxFgGNfcj+1CD\
    GozWYXhC7ZLmSavhmoWsHjLpYcyJUCUuButRk1nIxy1oJHsjEgzJJ+Ca0hQUkuNby2grBIMuAJHISc3mjg2t3kBg+xIFknjE3sRsxKP49JjJLJxf\
    Kqo6pQtX1iD0MWl/Vw9zqwG4urNmaC13bud2n7ezqrmlpblDWl9FwUTEl6+Y9Cq+9HS0ePf5EOqxrUt/iiq8btIbqEKK3PojzfpClIJrgY74NkiD\
    BGw63qXPG8Dbiob3+QU43gzRu+89cMBfTsS77/8wHGF4nyUKbXGyZe31Hn3TpG8BTfGMrCnou/R9A6ZaCVtT0A9QWNqG6tpyJpFKV1aWo5N+BLTF\
    yWFoCXj8U5N+hsfa+EMPgngf60lGvLtbuadip5Z2V+cH1YjwMP4D9oM/JmI/s5b+bNJf6P2A/cx8O/uZ+D6o++hvJv1dLhhtI4gF8E+T/kUfDIrX\
    gFn5b4TTGhMOp2eAfx5kQ2EIJnHHRCe33MxiOfgEhW1V9dAR06JSJ8BchvgK6MHFLqEQGrGluLCl7GA1HqtVTUHrWtvyLAP1EksBO7UDZqtdrQGS\
    iRVlXaHGLp3q3Mnz5qED8qR1SjuPp7K7Ot8CvSsRrPXwiMwhg94F9MU8NmKUKUYjtFrCYJRjTZHL6nYLjNLOvDjgaBAXiXKCYDFWXiwkykkAXnR6\
    Ww9WwfROWhvExqLcjGhPEpHx8YBhjZvqAcaIAEzxAEXBjxWZoljMDKp/S4bcxhAV7zYx2xRzxNz/lorXTfeI+aY4i7nID2ERBbjKRWj24qhbQ6AS\
    brpO2nsB1jFh6ymEeP0DbypiBW8qovTMrPGCkzyE27LziIBxxSpBNdGXHGvjpJkEBgK2Erugf+5sQ1KYQkydOWdHXkdJnjp85btdvj2YR4CLFGt5\
    HvEi7IBVU9i6k9RZZFBCXa/UFR9foQJGi0pRbSBMX8iOtqqtC8EnEd0rPHrQqtCsVCrWVteKegNAkLHwAjcI7rF0NHtnM/rBsneti+5/Et2QIa7f\
    dYk4D0PbIKgy/0xigUXFgKgXW0yxFfCJZ2S9jAy2meJC4eX9WZ+E6Nni/HhmG2HxVQSzJYR+5zHaASO5gMuTD0Y4glbnfyRxZpggEc0a63HILgBu\
    sUe0GaI1ERcAsVdcPAST4wAYdspp/T+X2C8OGuJAHCAIcQmCdGlDb+yHHzPFZUCHdHLa9ug2Q1cy9wRru3CDYkNcE8blMzU6pRz5pAHvyhTXgylK\
    ZWbnHN9BnG83muImnAQBC2TmAMQtprgVRJSLmQwVKRdfSwu5KxUksRR3GeLOMPaksg1mm3eIu01xCLSLq4UfyJROwcxJdfCoV7byvGvwdpLf3JoH\
    pIEiy6VlatOMPNnrepfh53kdirXK47TKSGZqE0q6H/sBIrmHmyaiIkvQ/Q+Y4kHJ9oSYNLp4DjxsikdAKVgA1zxtH2NiHqZzS6J7fyUAdRACxjAh\
    P5agi9lvpoueMkUP6md2tYb65oXY8AwFFSIMQXdmgmYeWmwEBJAiW/ueT4mjBizxEoKpfVG89L9u3/PJdLoSE6aPZUmiP1GUWX+66E+nx+Ee8Iop\
    nhCfGGGIl9PFJ9LpWjz7tCmeFs/wszfSxTP62dumeFY8x9+eTBfP6UKlmWB/iNUQv/5cOp5EM8+BmiNReNivJW6ewzuj3FYCcA3pNDrCTGd0hJnO\
    6A9pphMOE4vfUdIDXpnjCAnQl0S5fM/yycD9BL7PC7mfyH/KLCcJ0kf5O1UCuiFY7GQdHTWfZgCiS4eigkJyB5BjWX04s6GPZvfSHL6cx5dn9dKC\
    4OWiCABZ+bMS6AWroERezSnXNhT20bpegt5pEQJqSZX4ecUDdEEybbLsT6ZSky4/GAv4GPms+Fw7aZd6LdZz5aCdBERec7dEyms5TCnJz/NFm65t\
    9YSFDv56lSysfQBxUUqMHvLmGAN0KbApGkpSUZucVIn8ehW0q9cpReEyKApvOElnjXTg6pZ+up3zkg9ZJdtH3axa1XcPHqYRxTqLR1jnhtyfgELs\
    AW7bUzxfHqNsCaoqv0JFn5Vwo6jZSIefXliISvgOU+bI1Cw6Kq0Gikem9tFLuu4l0FX6uilvZCqK7MtwHLkQFy9feF0w8Wva9uHTEnTPOZzVjZMk\
    5gUr4fYBu+NjUMGdf5p72BF4ihhgE1n9W2Qwe50EiZju/Hytt4KJxaoJXEdAbD4UAhb4aWValMFf7Q4M2WXAguBf6Mer/PQWoFHH8FB/1k9f6mYN\
    tWrPV3lmJD/Prybj1TH6xov0nadYWcx3P+S/n2TRz7399EvMpmNytqw+Rr9hbXCGeP84/R6oH38KaauLWEU62aB3J3PRrYGq/I3XISiTAf5+zgD9\
    FSZHmzEIPDMPdVMNquKnf6wITI9TanqwDnsG8FTl9DgNjeScE0KGm1sF+4bVE/pEsh5mhx7m/1NF8NdVPVRapL4VopKVhKmsoHR2E1T6qzJFmuMV\
    SpZQpKuPiWF1fhHokSyR5ZW9UqTzfDmkhYWUcpp1EHLU1DhOPQ2FgoHlAXsbYPuqF8skUq3VBxM16Ee2rKAYKTFhx0B5Ox7JFFYGy6x18u/xmAOS\
    8lDEkuFWXVJkLRjWsNN50tSDR+U8v5hymM7X6Yv9Yvph2bMLigs0wOssoL2sVWgvb/WLeQrwBUYJi4qPi4WBJNflpPhFSY6jUA31cbEc+vuzre64\
    5migNxZS8mkEeg60+TT55Dw34Kv6MYNOGwgLeg9epIck46ay2FRCakP9ulJuIpNUtF/6coGjl3zWcnOo4SpLDRuuBm4ED2l5XUNK3s1ZoqKtX5yD\
    MSyUixzGO+3yytH0KC3HrZ5RqT00NSfVmlEl2M5W5aTkoJDV/eJcntV+sWkTUsimfqMw8Nm80M9yuHh00ma/uKDEkJkYmWI7/9cvmiIz+Wywv87G\
    7Nmme2ifAwtd9sdEzCFHyFPuL/fgZLO4x94Y1G9/4G8Rev0i2WVilzWN6U2fX7QoAyfMulUKDPqFLNHOmnvHUVGSkiU6F6bCimnfgLgUdglXcGNd\
    PfTxHJdeOVdjBx4Q16qGu3PcwcnWTdwtvsIc94C4ASYnjqNy+3Zbezf2Y3HzwjRMsgUj00am8p41U/4eppnI9DYUcIdf3CVrkJOiPpRPuIJpOe6S\
    lJFpXD+X7sg9ek6g56d308eCW9gKNUnuMaxJskofaXKqjEztF/eFzZQG2ejDeIyFr/oGfXdMPGQVMqhO/eJRaQCzaVNwQDtg5DXTEPt5wMZKozk5\
    YGK/Qacd1pKYgcDvoS8McbVaHQRQ5yrHacS7tv/2zuAs0C8oPQmUm94nsjU8j4t3bPEkH2rPK2weEHI6SQiCz1q5d/LJrwO7g7TTqbL0/uQ8Qdc1\
    9InnLdOIF+QRliKOseypVwyI4/LqhHhVvCavXhdvis/Iq7fEO+Kz8upd8UXxJfGetm/9Lr0nvrwiR3wFDiCUI65m7vIbqa5wA4ruPX/2nZ9JhL9c\
    WwMKMAgR1hPTpfVElFh/0UwnBkHwRLGhgFGDR0bujgTloX+xmLBubU1t/baaDfUBCwrg+LjqyuvrK1UcS1f5eesrLLsJ4PPYx21RivuhmE/Ej3+5\
    v7250950QkprOIUUXUkFha9VMntt+1s3qmfDulpl/Mwm657lEdqbX1Y3lQV0CrxlvzfEAd5AMO9YDvxnjIw7Dbr66Zb9wIwh6fmLJb6t9UjogN65\
    lIGreTAikFdnSUBcgxZGV/MvgKWBthlYYvJ6yXYxZbZM49EmoMG34GijavBXSf3goFDOKHA1kElSAxryMw2/5qJ1CDN7TmwdbRVNiIhrV4M4cxPQ\
    3nNNqgVesIq6twD4LhswNgrBD2k3SURId8AGIZoGUVogRAB/W+YGUbShsDuYID+qbOvoRGFNJm9vqU5iSeFSTFolzSlhWTELaYoh0LEiFEk58nae\
    7XkB+XKIDBmjw0rtZgSQjAvc4qIWajUQUzK6fYWMkQ0VkK1hBVrKiTrQky4p82rshCo8HxA0+2CNEKZyDsqkA6iug2XSCso1rkyay7DAWYcchsmC\
    Zx0XM9Y9wFlvGmoAeQzmLeDGU3F1G2yAMjAoHzfpDnSlAv5CFe4y6W46NLRo7Gj1vSbdR/cH9KQfsfh7gTJieDAB5ToUvA+bgOdLHCZhAaBb7wMZ\
    dCYaGXTbkyY9RT1a+7RoCNqn0KFdAoX1MyY9i4lrIRvwo+dNegGPQtTgKPNTJh0BYg3vJXImINZrdEfizbBAKQu1qjB5qXa0tda3VTbv6ESQ+DPY\
    9WyjsPdLjUvohjG1A6v6uEknMNscu3h/cSIQJaEdr5lMz77xXwhXPxjh+TO2sSbXKdONjHDTGSd9lgmR5k6ozbzWPodNWgLjfOFMNBNAX5RAqQmA\
    E30F4DkJayZc9DX6hkFfjwdI/U30fwATp5S+bdJ36LtxNcIBd1WU80OTfkQ/jhFFM05EzLAYlV+jkwEQACf9jukH1eNwr1XVVHpKPnKso6axraul\
    Sd55oS3oxHYvsXTUEtnJGg61RCw8nUHWVX+lv9nhb0jP8230L5OlR5yX2dbVyZ2obIF0irR+J6vWKTcwIRT8lnXkeVG4i74khCmS1PFjUXYB3ZFT\
    MKVRHOk+3IgdoH0Pt9vL7Y/oAuToNJm82hsSr3OdgqjhYz6DN4CulpaDFvwNLC+Gs5iXt5zIcxqa3RblkWyrCLAQbBJSBGSJ7P91RUB61Hh1o9xi\
    jMg1EJQzlv5ZwvWkytHdmageIScdH0VEgJucuIh/6hkgMad/SA9cMyIC3AiZZxCpGb9M1GtvWyv6W6r8zZHpkkCe6EhwqVrMn6EjwmVo79sJOnwM\
    hPuCRftEK7V/wwKWNU9lWXxBL4sgs2hmL81Wd3MhmZ/PQvkFEMovQgA4lrwtZWFNL5Vbovg1tFbll7RTickEJJ3zOV0J5HQVfFP9CI3DlxW9VF2g\
    Xq5HIceoxE91/LNR4Tlv9NN5kNYUnaQDRceAj3wxP208LH2s5nt8KVKIAqHZzmO0m+UneMwJL/ZT581ZdKCtny6p89OVsox+uraXbsblzb3UGCz2\
    VnmJTG5H5v10J2QndE8vbTyqatQtpW8lgSSHpZAK/i6zWZDuypieDo8j+tdxeghi5sdyUvrpEyWpcL6cnpNyjJ7WKceolmVZzzYeo+ekfKtAPuH+\
    FSVGTiqEnp88TFkFyagnNAQvcvf2cGfLa9TgUQmofGuP/LGaoVM2jusms6CwiBUBcAPlHI2TVCs7rG9Qh+UYsn/06CZbHSObmgP9QrlOPOB52U+v\
    BnsmIFe6Gh5LMw0qzfiADsB7R0mB1hksO5GY2Q1wV1pg0JtwVxr8Mlm9ZI3CQoMJmFM0je/qpG9nqhY1hSQ3ENz9TQVVPXoFvvuA6rSMVk468RZ/\
    BhnjTsyvwzSSf95CX3H/Oz3vSAhqnk6mmk4p4ojqwHeRxE9frC5WoeowXYtZYOenb3WHefUuxEv+K+IplkXfO/QwTeV0Pxign8hgbfLbYhnRjV//\
    muWIqZ7fooxGzLtHA85uRW9bI4h5fisc4/rpTwtT4aQWXsTfUQTXeCKn+WcWneIJM1L70d3qU/epnv8cgQ7olBef63yBb30rf+5Fvk7dymO8BYtk\
    70I3mjIS9RzpHOnmFPCzyxQpRwLpjLdpOIut3YHWm9lmN2WiN0c6Mesz4TNs4XljIlRSphwRgquiQV+D91qJGI4fU6xjbVGJ41wpPzQCg8qpBCsn\
    khyOf1ORwzEKaUcKmQlcvlgQyGrdkSymGy0miDwxUYcemwQQtUi/plfv29LzMGv28Gfv16RRUSPiTN0bza9JJ48qnNtQvaEOxrXbSletqi2vq4uC\
    RB0urZOhwtLmzF04czb/f07J7CG6I23XqCWx3JGc7QEYwYwQavLcLl+XL8LXaF7k+6XxjlQJFc38bUssmZ0rBB0ZIsOANO3DgMfGCkCVFeGmswq1\
    RRgRCZabJ+OsGDRpSPK4aVpyJmNQuSlNx6AyadhQsKpcrE6TEapmJyR5m0vzDQSvis15nCUj0Vmcx0JabNCiGNK6EngcnaGtmwjIDcORZd3crlKT\
    SYayCAkQGlxu0mrKtgzgFwLLuYIwD1iyVdrYAhmsm/eLaoOqYsdVqaH1YCSDUl1BZ8fBaI03gdNYKlgvA0qNiJj7kA9ujO2u4aLziMXHDbHkaVsw\
    OCH+Sm46HzvdBTbsMqJHbQxYFTtpu0BYhKboOHgofwesxFM154/MrWhRQwfGo0Y4KI2k1mjAxk5wSaIECaUQsPNDAOYtpH0m7Zczd5d3fVt7J3I9\
    aNIlUN/Fg8DDdLlMCw7/S4aSkRIODVYtwzZeS9cz5RFdQnwDFoiWEGOC3WTSzXRLQP8RJWobaxXHx64UFreUK975YWxNsVbvNukQ3fPfkSkGGJ/U\
    QYyPR0anBMNiSjshjww9I3Q46gxpp5SpYYSyNUMSDD1TrONZTpShZ05QbkMf4s5MYHp1ci+zKIUIPFNkF3hGTNFWCW8jcskxKmbCZY6fFoC+G1vg\
    p6UKnwWxdaf6aUXudYoOV4lX9coQMvjsGK3pllFIJhT20zkDdG4SbeKHm1TwkE1+2qrIQqfH20PTELia3/r6aVcftXja/JJfUfl0+cGWHJCsxATU\
    Rn3m7KEUD9NoH1N5Wy/BQliPuLZaj3ulDNNtAHeBN4Kpp1hFud2AcU6mJqzn8t95/Hc+KORa+UoMepWsXuGSJJ6R6uybdHzZ9UBVOClDfV7lp2uU\
    cRRXa4BuhGr91sqCwrfJED3StX+6bh/6w0+3F0oG4a5eCWZx1dshhj9XSnMxR+ZpHmaF0HKrBngZHbhXv9emRUYS3br2xp9vHU6EP1uNq9z/I+i6\
    b0bRuMq0UZ3VG1u6lJbQlpaT8eoSULsEnTbjensXxvf21pmC8gp1YWJ2JxHfhUjZqhWXRG/Cdmo8pWa2ceKz8wkMO9XDSb1YwSfWt7ftxQHp61gS\
    2UEg9Tae6dex+i+MhhwPxc2EYPiHiZLIc6vApDJCQaoawwi3mpiVmRFDEydougwV7IReOEMR8mVqulXLMIiFVGzApjjLLmsJgc9jyVoY/fBgxDkf\
    9QheolXJKVA/Mm3pVmWjUK1QNvBmoZ5eHe37gDbsVg7rkna0jh4Iu0ryY42DTU2CA+tS1ORwSnPivBwenJcoUHu4p1OaAaIyGgnkRDRUd5CDcjMN\
    ugZjuTYaERNUJUcn2qqYL8ZpDapkJZTIMpppgNaJiV6KL+pMqofPezw6RqudM9DhTEWau7zoGV8rliLebQHBwe8y0f0XmCxBZx1zamuXmohFCfd9\
    hdJTbpfoAE7pMhy6nLUrezbe7eJ+2eWt43YGVnZFK09KpiZdyrN9JJK1wIm9i+XorZ0aFl4j9buplXhDbbNAEGQ1WBrOsvVW+La3w7fd297h08+i\
    6UVQWKfEG3AieqhLzdKK9XOcdCDkdq4Tzu7ulkC3sfSePoYJcFlwcsYmBe26i0ndK6QOrRBK55l0dQRcQAy60obesuhFG4r/BkwTB9/scfORe4sB\
    r/eQjkPX78SMvBXkoVN2XEVrtMgjFQZisk0IvqiWM2V1W/seb2f5AcT+lPj9kQFUqs94EdueMQa8hO2hMu6i8U542gvZK/eb1E2HwTHyScONmm7X\
    qC32PfqgiVBzQa9fxYem0aP0uIHgKINQEWT80FjcnAG7y8wttif9mXDLqMuzJj2HkCmJoDF8ko4Y9KkoaAxHgXcYC40B25pUP0eym9dSn0n9aLxm\
    LFGS1Bc/HBq3N6Cm/DCMhXTqf5naUZlPA2AqNegerkK01exAKlYK99DTSPWOSZ9FKmVxMnSvR0FL7ZLazktbLPUv0rMG6wB1r4dlgpp+2aTP0Cwn\
    NMZJRXnoTenO/w0ejIvaEKZ5RWjxLJZorwN/BJ+gBFsQQGrFOZAiuZQMHMHy1wnvBP4F2yRktM4kZpwycGgG7kfwfXrEfYb8Ph2nh/xVrh/p2OLl\
    70j9q1xAsNfCCSRJ5zBW0tUPadeNO5ndGlcg43MWFvXTpF6aVlDkyfdDSTCbr+bKq/l8taAfWqClfLVcXq1gJm1lg2dVH61mBmAaS+D9VO2nWtYY\
    cJrz5Heb+Wqro5/O7yUvXzZmpPXLGx/f7MzIvFHeNPPNbk7eT3t6qeOoFsoBFlbIqhZwR4FZGX+C1jUUFHqYu+J/98t/D2YUPMKZ9NGlyjLUiVNU\
    fzdHc5QZnO5yP8JxXtNPNz6/Kfd5aVI6jPv5dr66QzKzggVUtxPQBZYEeupOmU0HZwIWd80Juot50kNVOjvPPX66r6Ek9dUFKawv6KGJOanZjrnV\
    xVyMnx44TMOLcKkcAa51iGxHdspjp79fpITodygr1NOUBxE5s3jXGoiLySzRk/wCreUlpNsBYDIM1SwExxwAUkh1D40pHkCg4tdpXRVrCF4q9JOf\
    VRxFR/jxAKySfyKCBWUBam2YtuS+lhvzSZJOQryWdRGjNVymqUZSZmf50yA2pko1W6caBX3eS356TSkgNvaQwQ/eCBbI7JinDEUR1ldgOJK0vwjn\
    /hbgWY1C/pJr/3bwSxOuGsNZY6A/f5c+FxiOzyuGkDOBTcASazgKB2BUAq+MMfC3kJ1ybXVRAff+e0E3DNkpP/Z8hef4V4PFjULPZFKK7JkvYgis\
    zgnnSse+/Pddw1iZir+JUblSKZWMMAYmyZrGEvFG40/D44NL0boFUGYfBlO9rWgKd+lkiiMQq7rO16mfRbVBia4ziAIGFuFZujwigGWARxyXHxkh\
    8KKOttZZ6zrg8BnKrGVjqxwZZNZGa25mDB/7ql3K9quiCUL/8VInMCpKzjJQoGXPlsgBH6xTwFUZpUzRUFAB6lyLv6W+wIXaFQhMFubohqk6WkFc\
    +GNLJeDolGfxEBi5uWDXnE5ya97NjZKkcmKRCasCJwIpR0TFwLm2FLH0uM8NRUjbRcoI6fyIGYDsV0jdhxN2wRmtbZ2DLX9XgXkblsai/7UGrRls\
    sKRUADHCOgRUAhExn5QawAWB5D5fnEgPg+3U6mzIcG1cuDaacWFCVF+Yydgm6KbPiy4h3oyIkUNEIbL0BvFRiC4kL+iTDtD6Y/OjT2AnwNAyLPul\
    itYdbfWK7slFhModtFNFzONqSjwRZeq8SWkYUgN2lJhOLViRHhsYnKiTKKGNIoSPlN/Vt/t8EkyvlbJRS0sLkcLk9R6ew578wVFd/n/HSXOCexym\
    1ple805gpjm3Bzap6+lGg24YhAagUdCCmhw7R32sMAl/dvuHBrZDS+9AtI6doZzBEELoCCpPOHEs0ZwB3YQ9B3kIStj76bCBEJpRdZzSoDmG1NUA\
    8xNN/uNi0leitTkjIgKuDsTVTCwiYK0CbnsyhPXap1jCJxUrCovqFxAt81MyVM8e5u95Mzgrnk4zdLPDN3qa7qOjJr1IL0EkLWW5EftiICkO0zON\
    +2VQX4zAXNzkAZOOywmkGXMnvSzDJWuDSye9GoiGw/yUHxxjBmyU7aV1bh7rN8GDzQ7yj/4AHtwZah+RxbsmgrcnomqsRXzOm8AjJqhIdQIrzlmk\
    oTZQ2P+hvl+NEwPMCRvjtCV5GtCjJA8TbsCJgHCOVtYkoiusQJ1DZ5Sd9AMm5ZbkMeElEUFkCUHIi9n20y4qXqolBahAJX8CIuqnCeM/Yr/7ubZY\
    DoKcKIQ2vPs1VsRvtAFxhZ0xLf2e/mjQHxIzpqU/IQ7A/7QxLay7pye261ek0/s4sf+OKK4/GmHQ39LpR5EmsXQqYZNY+s8ZmMQaTBqmaNGEITmo\
    dGkSi1+3/k3Tv9AU88moRRvpICpD7lOl3tjDT6A3/jTnCj74JhZZZCGEyaiCYk+On8Zm0UQ/lMTTpU7Xxepdp2dGDw0v9jCnOdbDyspigFIUe+aF\
    JJ7P9wtC7hfy/WK+76clvXQ235RaN2Wca9kAVBF8cba8GKBzkkgras+V2k7mI/OlKzlz2bla2+kOPlDqzlruDVYd6PZUcnvQXzOV9etWz3YuETWu\
    KpI18VNTN3lOkIQW2FXUR7uDRnjnWrxyEee+Ah7sbpD8EisEfbdHlnCx7rFzTlAr88p7K1m/fLH0HWcJwsxi7TmeW1VY5LnK6qkizzWBXumn6wbo\
    lmRWgw9A9nz49JcKg8VLqUI2pAq5Bm8T0jMYLrslLAe2qnG3rMaNfAWWfdsJOsTVuLeKpQX3BbAU5gewFB4ClsLZrD9/ZIAeR8COHFwXSG3+U4cp\
    rYir8Yzm52V13ikqOA6UggE6kkRFwapJtn6kZuvvN/jslLWbza+OsRBVdr8QWgd+7wnyN6hC+qGlP8GCBDzyvNJHrxWqF59miYWfPttPX+Bnnvf8\
    0sx0vp++4vmauuZp8Q3gRzg93+yh9MLARPHTt1WCskACnpkTZP7f1/mXhaT0AwgD/wYb00CpkFGoGXQ/JTmlVALtsx4lq0c8v3Ya5AfcQyAx3/Pj\
    Ovl4bOTj9CTsEno2LtBwHlhDZxfJMfgxHOav99PP8Kgw/FE//cqCh/itMt6kv/D3f0VMZfqXMt6kD+jfXNEI483zPvWn01e5ifBna7xpOU9FKPmf\
    j2K8aSVPXI4S4g8WES57cBTWKMKWIPpXOBYw33GlO2vhi7zTZxOyMq0xEH+xY7BZQZChCpGczIvKuSYkTxkJNeMoS56SQ2MNiFKi8a65IbwfGP3x\
    UvqC7/Kk7ljaWDoliqxlkzgVJsDTYglh8qEGPxMhDDIvNBH6S+ow6tu7QoLdz9Iq9jk8gXd5y1qa+dvaLlZZ7vGB21X676A0xomo9YQcF5q0iBaf\
    iUBmiTQccNIyFkupnJnw3tPcWdm2s8qaEE4yQ2RHU2mlSWW0yk52tBpSFhbisDZ7FBNArR07fO3tvqaVBzu5AXU+nilNSLYOh6QLQ1AJ5XX1EGUL\
    LtZv1xpQcceXLdRh9F37eSaUtbQ17nZCf5lhTWjokzs6vXv2asX2cK3YHqHmeB10zqyT7NC67RF4fT4vSR6bwJzHwOD9NukAP1hZ+WHiMq+H37UP\
    TtcJSEcwMtK1ujhUDIJNa7e0A+SlGxYstQMftGoP6pgSiXbqNKjDRiLRhbKCGs3BwVijacuRZ8B4MgGJxmV0hUGXR5FoXElXxZNoXMMJvHLFsFpb\
    bHGzHvsmAxZhNipuafpoaKdClgsmojALe27LzbA6XJwv9d3RmdEb6E6N934GxrC30z0Y5nujG8Per4xhbw94UJ8xO3p7wK86Pjt6Azyqn4BAyy3N\
    zjs2NXfuwohKR+niUMmNjfcidENasu+k54Az1LxjR4Aud4XR5epXqSDTteUm6HH1fJh+Plzfj5C/Hu2alqJtOQUUjYJ0WKrHmS7PhmpodK9y+WIS\
    fSLr9ib5aYrUBs4s8szm62omrlmtOMXDBNQC+JUxeTGzm8wiz1J+2kOuYs9yvsiis/1U2kvlnHxN4N51yPJS6aUKFHIOYKU89ZzAxa99Ae1j4Hup\
    g+T7XrpAEewXStrbcZrWapVYjkFTDagbJdWeEvFUEU1TL9Ah6Aa/5HElL21XvUFrtGNdfsHb2uXoHD81VhbqbtjZTSMkSV/YRxcF6fkLpUIyOVWG\
    cJoqCXqiFom7hUyLNNAdfNEu8NOeAbpYRAS0u1CNS+YKpNtH+/WX1+nwT+cHvjwgqf9ypqU/BqJ7KnMbV1uj4bkWP9d7bpU/AGk6Qbc3FPbTHaxp\
    89znp24/PeSnx7ph7ck5fAJUeH9ysAYyqlO67qQbeJpdBki5UqnPtBrzvFY9X5C8NKJSxaGVelpNm24aVeR5lq/dcvQfhonqtUJYhb+nJk/m2Idp\
    xFhEdtt86IEQU1TUaSnG2qNCE6oanaZpVqTCqfpBUvj7CXpkKVIT+J/PHpz+DOsj8Wdrnyr9+yNI11ej2KfKtNHo1iBQTxQoIMcR5uzXlpfW1q8s\
    L61XgD4CQTHW19asLA8Nl4QoShqeRFG5QXSPAEVsuX9H+G8PzWfJtcsyK4sFBJQqA6fEt5dNQKgsyQLpp7TXJyM8y6y5GQaAg2N7AJ0x8s9kSMSm\
    KIo6zI0oH9LOdAPKQHv59gwF1FOsQ+1IGjaX0rXRZiZlSYegaFg/c6EDZIWmjjSUTSNdNE4ZbqZbDjhS+TcC9xqUJzPfzuZ2Zv6QbGlRtuUBlECY\
    jnJawyKB6EzGWgQuGqKC7ByqMhDNKD4RW001YWE6LI6hXMEEpYfptuq1J1BKu6/Vt18R51LtfJ7ENkpjZd5WA/q8QeTc+VDXhWAyIOmFJk4Ci9fJ\
    DrckDfiCNMXSTjQqp59dobZVNiwolAsXobTdiQC1zFXBidoCPiFngteCBl5sMi3akRgZ2kX7DVh32pKhB+hgbDLUzeN1qclim5qAt42LJ8HlWid3\
    ZvFVroadzTVDia9yHQpLq67ZVltet76muq4c7boBYEI1oVF8NtPNJt0in2kCXwMGDaPheCsde3jLSGls4R3Szcs2ABhkE8Un6TwrNssdbjpMDxr0\
    QGzfOWksaYWmSwAsARV4FDPisY/YPQhttdRoscwx7RywngZFnm6rEXiOXjBgaZmQRkAq3P63NQLPptNBzIyXTBZoPhwGeU0vpuNJNMhrOp648P/l\
    MxD+m4OgruPhYShLPBm8SrqKkbR4JM1uUBRoa9g0KuyLUNyLdO1WhljzQlpqlWlyfCEzJ5MKsmgq1AQnaAbLoQsV5AU/mQnvstn8eC6wLuYDtpo5\
    i0W9tMRyNlOydVXk2cg4qZwL5SaIdoDZ+mkFgpePLpKQwesQMJYv1/dRXQ8/PMnqCk61yXFh4QAEJnt7pfPXAgh/N+lHA7QNotXGY+TLEHccZ8EE\
    S4RbHMuTFwDoomgAYgcAvp4DANdO0MjlAMr10yWHyZm8vIfmAldCFT5CYkyo0sdmO+SLY3TZi3TVU5p3unKBA/lcDwr6qMr/Jr6mWeO6qbCg4Rjd\
    ihi+QHZeAvqaNSr6O2BPyOS3S22I+q6b2oB6gdR+ujOL7mES/Hz9ZKZ8ch8/OQd9MFt268zCQHsKA+1plO5ywEGejRr7+qkbmLVaGbApUN8vKy7u\
    Kf73DeBRTDSoPOs0S/QU1sBmvpV0fBfo+NFhT/kf+XxknWTlbF4lCRGMtBue1TytT9BPJX+AXMKeQuEjhHmaD6/BeUwHnm5YckwnJj/0XK3UIvgF\
    E9CVhx5S2LW3dvPETdbYJar/pKLL6u9e6oEybEmwW3jGu5k1pWe0YP4I53pUwmb0qaixfA6eQ/0rclhxcoJeiRTQz2gs2P99XjP4G2fH4ihSJYLH\
    mS95nGh0TTQmJyoWYUQYSOkAHUoSSf8dxRgFqPgP4RESQt2nQyqbEbQ/zJQScAM+7tGFUaMgERhtKyEbA/SCMxBRZdE41GR8dBFVnhJRZdEkkyaD\
    ujhjEVUWEBAmAzEzjvdTFs0wWctXmJj3U3FAZSBl9amaz3Gpq3lSmB6wkE+xtZBXvy79q8RUQlrDW4riBi3hqOIdfgQ2cg9v5FkNRf00so9yPRP8\
    NDHb4Yfrbz42/GJs90hQbJtgdkG2o5fm6n0/fGH0FyatTeGi8DfWbmGATYtYFmfLZWHP0UX1TB0K6m48fA7N60SAcwyN4R0Ba9N0C4PDMyRojZEY\
    b3fQkDchBpLnoTR9ddN4yjPguhmNlZwIpI8wvNbBSoUPwfOECyQ2DDWHBCBWwFwLrKopEBucUZxEexfaio+iZhlYw9IbNYxPwaqdBz9zGhujDJPn\
    /1kWMxwFF2FhArgIGZBxTIGt80fKq7g4Y2kp7VbCEwsuOEDLJvNZmaJpS2XIkoS5LPcq4hWBsxVAB+M0lHkG70DDmaLM7IUcvJdGWdSjisGCpGdp\
    Fwqc8GNP0jD8+GncYS0qHltZIHpprLaymKzO8gzQCXCHSZKhWJJousxqlDbuSCsozM1I/mUxb19WeTyVAokLZeL1nFh6TaCQt5m+PUaj+C/bT0W5\
    iBAyFRTFqEJYVswGMbZgnB+Exlj5+BisYLKPBuqUzMeOhBNI163KwiN43+jG2+6er37pyBc38faNP1u9v8XORuygD0TR+1vJo+2ibkSaryirYKY9\
    cbgmQwbT6oTtXGXFxvLq8ro61ufCk755H9gdd92mivqytTUby2udNILZzCB4el7I9oqNMmT/zNLaziFw6JKaiLMypCJ/Uuw0qgqjsJ+mw1PCkS+p\
    nQDDGAKy6Ar4idiHrbSsRuMGoZsMqfqUGAa80+Qx0Co94fOpQKKnZ9sZ+bNooxBOFS7efHa2+Dqh1Z0cnYAKuBcgbPtsGdQ9ulHCHGxfFiZ9wlTZ\
    KJqPnjwLcq8KO7IsGPL4w0RLc8I+Ia0xCBmAXl1isi4jNYhcgdosN5kfZZ2Pg+fhrrj4OIGWxS1+ZRh2gBMGDCEm7ZbbxyCTdun3Eduk3Qkp7vAm\
    X4c8V33l6Cw3C23XGxCf2fmVV8B4YWT+5tCs9MslHzVklDR5MEM9poL+HrGBuqTXRwxsX8vDI9JVRvpzpMou49U4On+GvbsLVkqjSU3kQ/2s5cA5\
    SNvexF0CAjVywo473FspzP/DsuhuGeR3hWSWKUSI15lY5wQAQFg8QU7ZCZHxXunnP9gTDQkOAFx+738N68kJleJgs67/R7FNnZAfu4P+IUEZdHSA\
    iusGuXlbBhh24AEV8CIZGc626ZdLLKeR84bKGSe6UYB2vd2kj9Md2PcQ9O6jgyF30l3BkCCKiExt4r0V+7UDmBD25HIC+d4PnwXAn+z1NvLedpiz\
    3+0LpfsGh+tzh9yn8X14eL7hMigfwtF5wsLS9VHmUe2XDOGlep0tC2Hu6ASNakjqo7GW6/L4QJJROkkakmQk3xKSaEIg0UidyI1E6WNC0uQxW6TS\
    TGQSURoOqIyAJDqpn6b3U3EfzbOSL6CFOvkSLYGapZL/mvP0LFLAuMs8pfgYF2UT+qkcF+c4+hHEbZmVUS3V6Yw2abHrOZ56WDcP0FZB/bSdy61U\
    Wf+RBa3zPDtg2YycdvPFHp0rcLQ69HUXX+9X11YhB+kSXchkTXePUlnejNruKMBnlxaGfHAZXa4/KNEfzJQ9tsu+dVcUSjAsbmZyP0xdA/ncAhgr\
    mc8Y7Vk+PL2poLCfbvPcWRSS7u5ABbN0ec50n0xnpThkk2JHWIp76F6dYpymrTNkI+k7qPR9BYHi3Fh7gcFW1ZKDPUYmRD94uoO1i6DJHyp+6fIf\
    cfn4G29Hk+sQqBEk+UJJko+OljoaRZ5RVrMBIYu2baqoXlWzKbplg/GeDCqv6NOxMYz+oIJjfdpg8NEIAjxDKuIMmPUNQXQxCmIPcwiByvHRWC3v\
    GAdLnvGxQ9rkIfcQa2St9TPew+eWz3GYgTJe5Js0Ay9C7Y7xXBrKmuEWyEFCeBCYv6R/k/cA5kKB+SPtfACOzrVA/sMFKSH7YyT0H2m+WHHFJKc0\
    tDpC4pmP1lPY5P0wnVnErF4aabGqo5k5Vqmu5NzQAUBPHqOCQgJ1bgz/+LJoIovDlQ5iGb+YDA0LEnBOPaxOOEbTD5ORe5gmuzgp3xbwTtNP81aC\
    fwUsdO5E1ifM60UIyV4ao1jZBbK6KeOBROwR7gmRi+MrP3vXy9QQKCKaZLs4Or0tPjU2EQtkQC6Q3FhfRDVXjx8DLPmX/wUk4fjhu7iJzXvirkcd\
    viSmSPIjhggeBdOZ0UGJ/ZiAyDFXrmC5DqMZ1YyDYXsmooQlIBN1Kcg4ntoB+5q8OAzHRhQxXdvAxxV9BpHhYu0bUiB35qbSroD0LjoNKiV3cS1Q\
    LEv6RAMGjVM87LIPJZN1cR+dbdIKKh20OQoqk9ZPQROk2Nu9NkU6g4g0ljlSAhFpqjE3jXbfDu7KXajjeulP7wqAE8fmK6V5UqQTC/rgPJN1HxvD\
    DhA8roflzFZtn2RnXZL8SzdtpyYD+ADRxOrSjD5MrI5vpMH8DmkwX9fV2Ch93XcLKu3AtqZdgGXcIiuGUXNnUd52X6O3q8OHcPZhwVlC49VjRkoL\
    pbOUShDjt1cDyiWApF1L0rz+rBCnlP100IBVaVQZlLSmV07HQ3ABqVXIxBvD2Vw3H15XGzCsHyQQuQZgALEFIhiv6wEWd+MZBD+7mW41YIIfL/iZ\
    RBAYWvAzZC4BA+4aalizcjqEZX7PRy6w307nuXhoJbRcqi1sqROmUqsHTcgmXUjYjGzu7Mjb722Wz7EddeTt4uzy4EDUBFdqNz1Ej0gwgVi2V4/C\
    iOqjFUINVmHZ2EQ9ST0S1C4hm6in4Rrwv20T9YloIYfoOQzkJ036FB0Jk3wnFFWIXkjHZxEu1L2JW1H1nYEVlR24tqKwPZrC9mirqSRtNaUcpRXl\
    DXspISG2p2t+fixT3pL0zQGE9ljWf4+DpdOEXpoU1BlNVR+JyxUhLmoVRzytnwoQYn0SVEfHaDbrmo6DdvZTSdFJyi06Rsu7Wd/F+a7kFDnKCKmH\
    Moqg3hJ4yv8g5PfKk+RhUvxcXB6jTQqFm79Q95v9tCWLtgXI/OXy23EKu7tGxQiq8ZNXR3SuUcozfrLzMG1BNp6LAsG4uZotKkIQV6eNy+zw0766\
    hhS++lg/XVHnJ3gK5PTTTQscBboKaFo2yzM+LmGt7+Yq98hIOnhXc4zu9atSOL9jdN91hx6ms2Shhx1hheqcdX7M0T+ostskO0HxHY9LCULaKVpu\
    UOGwbBoNBoQ1Oekf0KYPmFpIoie04c6zPHjPAx2SXtIetce42/sjDXbcT8wdNdPFYg0XSf1czI09glO5XnIqsamkqHYK9RVl50RnU2DnnFJdzqoy\
    UCwBzpq37dryczeU19Vvq6+oKq/ZoF0XwNWkK9eFsOfifS6psrRexzNO+j3oUsuBdszgjbZUvVtyBmRdAsSGpSpObeH+Uf7Dratbmnfu6oyHpbYk\
    OkSSJa6N4d+QCqYeUnYXLup5D2mVQU4iCI4Q5mpBdPVT9E4L46umwyYo3zL7KEiA2IWHQxG+Kk6YnZqlHRmkZVAOuaUHRAgq1Fpvxy6JCjWXpiPV\
    Atjl52oMNO1FUSJ9J7TzQx70+altrfXNjbu1Pb9lVv17JFkJkyy3W4GYlaN9mpOLPHPdba21AReFafnrKuJ6KYAgs/Cn7UT10nk3SAxGEdqnBRx2\
    I1VFdVQvA10DGy1hQBYD1Ko9ne9i5kJyEZuH7FO8QbEY7ojoqtKzV2LPDW9rlbMtQBTFiLG68b8V/3YDoM4m03KM+074zqSic60gKh8aUGsPtRkI\
    qDI62npCaGgZGLviTJq1MYJ/UwS8XPsKT2fI/IKLDtAlBlwv0kPcWRAkgPvpUijKHLU1NfUBfj/kPffm5XSlAeRsGyPHqwCDlrpDYlELOid/8OeJ\
    1dAOxHcPXQvu7rpohpCOiZpqGsb7R6TexiWPzWh6m9HSsdW6RyzHjJB7Txi27ki5hyhMXZj0KHnnGE2VAVVXSHNZxFtMwlST13nyvUtqK6Zwiqny\
    xFYWi2cxVTZNGqMXSGv0mSwbTbMM0aUd+lmg2RYW5Dh6aXFBXsplAYv0DGmRrrKbo4m8XBgVzWZZ6dlMnThhE1yKf2azsqBMUR6rlfGOhz9XkRun\
    aphc1BVhUM4a108VA1QDU/QNsC9HyZtyUjibLQUT/MqDFqWz0lp/7tEWTamyqvK9g7Cvym7bTo063WptgVRygjYAbmV2HzWVgEQ7C/bmOxwXbu6l\
    HVw6TJB2JUsD+cX8t6OwaNwAtaRQjkNpMNIhFdB5ZuqWG8hvgu8FnaCDOnUC6PGU5JnLWOL2ns8dqFLdwTNqn041XmfjQZkv0n4AIV82QNckka0h\
    U+3T33/63GFE+MuzJbe6OvY2N/L6j6C1vipprTHR00eNP2c5H0nKKDrFlfJdKZup9e3o6sSWC1dPs6vVqx3hLC3JUGTH7mAUkihWVAFU2ljS5ZRO\
    tWvFlTJz9Te1N3d2IrFrv7pCvQNkTXVcmXG8nTZYr3Vh5E4ufFfGWeTOhCGpiiZLQTOupkrxsA4BMkL5ds7QAj8BHU0mBNLF0QXSRSCJRsMML0EK\
    aq4MXqfJGBfP5rNMqHQTkpwtJqYPSmKIyZbC3FcGwXHxhrPCQDCP6FLjUlgJh1kuFEEiuwoARwmZ/a5BBAomziroHAOmRNHkk5WAjg2KIS0XzwoV\
    zsOMEIoKqgWtaCKB5fA5RHrHigUX3/1UxoRzNPKkwlfnm3QBbcPZ2OxraYoJ+eOEIZCyd0C4NJ+do2iI/ZpEcD0TUB0nNUsgnEZAnbTQnqEC4Tjh\
    RyqK3LwRsySk3ZYe6AS611AjP2Cg9kvdjZu1/JcaQHBNj/Cj7oBL6GVwdeiolCYgU/O3xLZ10pCgV8Ry37gYgUCuhlXOGThqXE7XYcFeH91R40bl\
    qHG5chK99UM4alwOa5tbAIwSE20SCS10lHiOGml0D91nAAplkIvz/YBhdVpoqNEDJVbQAyY9iGWnvQ0CoekNwJ7YBFz1NrfAZhYSq8cxlZ8QVGW3\
    21knY5xoJXa6piKFmdLzIe3/I7nCEEzNM7I+kn6s0eXJTvqkZW0Mt9cj6JyjH6Et3EtBG2c39VKfQX4brcXV1B9NV/GcCi/y8n/dtMwAlmwcC2hb\
    wfgb9KZBn05QMP4Zeut/XTD+elTB+Nvgjd416Rl6doRBn01IIp4OXN0Iafh7iUvDv3IG0nB3XHsTSxru0dJwj5aGw3dYvVchJ5NAXcjfUfJ5csAC\
    ZQxfLdZxJIuZHRvLvFgei8fB1UyBcHsaPMfyC0YyQ1TADFoR5Ocze2mOJT+fx8yfyuZ7Gg/pZWYnpsgY24uO0bJKhSS5En7C4/h69WGWyBf5aW0v\
    rYazcHUvndtDXfz2Yjw9TCP4YR3LydNHPkoXqOutngv9tN2zy08XeVr9tLcabM2+4n46cIIuB0zPlX10recGP93EBTDbd5uf7higQ0l0ZS/t4ywO\
    8+NzmUF86NADlIZCD/dKsf4chP3IoHcKCo/TY5Dsf0Lxi09Lp+zkf8O582KDKkZ+QJvT4Vf6rG7qudrMD1Z0q7vJ43mBL/K5tf30qR6aglp5XuQ6\
    6adcMa4R3J4L+ulYPw0cCRTDrNHICw16hbN7TUu/T/LwvEOfoy/QF7X0+0v0Zfq/SOn3tZ8vu30R9zf+ptuyYwEXjSnrdw0G51ksubKJcT+TzFnI\
    Tlne2sWkk7G+tnx9aS3Tt5Mr42YBRmh1eXUZp05ZVVtawdLAlPLK8jJI9VbXVFbWbOK9qLx6Q9WUjaWVLCEXNGVLQrk6lza2DLZ8c1IKes0jpaMh\
    LNTIfFsfWO2tJ4NtGDJqkI4W6NSmNE7cuHAzQUe9kEY2k2RgClxNkVwQeClPiEn7tPwZibQCsuNCKWYOpScPMlOzRyNAurygABvb9h6UuPWDNrQK\
    m0dSihYk6hYmFuTLpnLJkE/PhNFMmLm93APjhIrDTIlQBpwV8XppAnWAGiBi411oZzwS/JCnl/x0RUCvuEJJyIh/Df3r1L8u/SshmtPH6J3Vwe+D\
    lnwdcmMj2gkIM096ch9lvARzU74Z5ZA3o+XNmBR5M1bejEuVN+PlTZ4hbyY6X+G75Bcpm/V0L9JoVs69SGPrGlJfpPF1DcaLNLHuJZp8VCPMKoXm\
    CCnxSdYSn8LcPppqBYuaxitfJZikQZVHvkiTG85JLni1YSlKqkoe20/5RUd0+pkyKtEIBVgmJURuj+A9afbrJI7oQufJf+fTWXrzgcHgohVjwjef\
    i/KuSr50EhH+JsbefMK3nSRXlMBAwQ+iSYM8csuoqKmOa0c7nblxj96gwpVqmUBzlFtRyHPukdryNRV19bWlMnulfoP7Ven69eXVq9QDcKWZVaXn\
    bSvfWLFK5lC6RuvmIH9y1pbXS9QyrbrzqI1tW5hZozusMt6nh2jPmIjEKabtmtSieCVIqEviLAaFY5alC8sHvE0rvdAhxbCJbGr3woA2tXGXr3H3\
    R4to5trBZbTtl7rL4vjfrdap5bcpe7HsEz6TfCoolLuRKbDmJu7rjqEGK3bKXpOd6JJ9oa7TvCy/27NXd6+pElm4yQHHQ5sRDzVewmjxGO3UWMul\
    ra1tXchHyTcTMTh1+rQXVcghWHXGtqf2Xn8BMeLZJi2BR54SI66MBgVXSmfjyCyXAYi16CsfV5boKz5FAjFYYZAEQSbVEp3BQAylIUgvWSY2mybg\
    aiPswicE8IvxaLPJqlf5cmtA4XoBVLVjcHWhyXQvq2NrEH+2Uar840kd3czS7jIgvYoqdWymiz5MrEqXClo0VlVMuqpNCALkXWyyjHSCmw+zLgPQ\
    M/FM5/YBjnVopnMo5iBU0akGzAyjiXovgTXhEkD1JijqvVICHuDqaug1J6F518Jh7PozMmK9kW42AOCTgBHrLZjSlhFrQGWuDENvVPBmd/LYe3fI\
    jTkvf13sIFo4UO826RBsBI297T4VGyeeLbUUNd0HuVRhgGJ2BQDSYpvRPoQpEO6bKOgRUJYTUJnHTHoclUlVuy5efgLAiotx9ZQ0c3Yxo/KsAUO6\
    aFLp51BGAFywJhD9x84Kd3q6vvA+7YQ52fjWtjztAJm339uRJ7csXxOsZGGQiDrKUK8D6OXtEvwmWmzlCjqBQK2FFrfh5oq/ajJfdVvApheP3jDp\
    03gUFKMb9JlYwbhP8oA3Q270JiK7LoHAIFoU7qfpcyZ9HoEZhwjzyCyelCfEl7N/BWFbDXjUt/j2RAVUfjMQ0vWMZa5v0rdM+jZKC4hSMRrfNZnT\
    v02aoMuNQWK1/wCx/iZgCH5k0o/lEEhGDx/81KSf6f5e1S7RVpHuFyb9UqaTVB3S/dqk32AqWn7kkUh5h+n32H55b/sj/dmgP8VSyPyFciMUMn+l\
    vxv0N1uh/T/on4FgVtGEvXrSZt7opH/zBs6TNrjt5KmhbmIh5mlejvyuubUYLr+BiW0lcNNhIUyRJJJtQiQMISRZmkgRhiFSB8uuhQQRD4SpEm5u\
    UMgKa+6wIjFxjwvTFMNkj0vSxSlGMKUWBHYogen61I4lIVbteZ1taoHycx4GkWGyUj3Xsl0XIgtuVGN4CxAjTTFKjD4Dw+4dYowpxmK56+DNTsG6\
    SY8Xda70eduZDVzW2c6qIqfgTQfHuJhoMtMyH/WZbIopqI+EzeKTTkwzxXSRz3l17W2SAA8flZMu2lhgikKwCf8NGx60a6ZJxTSV5XlitinmiLlY\
    y42Idy7jQ8cgk+x1BOCSuvbA0Ipnz3xTnCUWgIxsay/3ggrOy4/50YyN+GyRKRaLEumlyHzCHhVrIPiZeorG888SD7dhqSmWieVS1QaxdZ69q8x6\
    1tJLD3iu2wqx0hCl1n48OFtTlAmgMnAvVeGM5v01P3aegdWb8l20Ya3JTOO62GC1mDuVpqgS1drhaNEQHI7CiHiUuN4U54raMNRct6gXGw2xIabD\
    E5e/6Ux9nTj/BlNsxskcDNrCm6jYaorzxQWxIBvEhWK7IbyD7PBEIzbK0CiBaJzPFDtAJCmIVwvA9X23uEi0GGJ3bCeCeWJPQtJ3FNRmir2oAPBV\
    cd9uig7RmRAmr9gnDhhivz0mrzgoLomDyctt+ZgpLkNlA3b0yPQKU1wp91sNiMukrbjaFNeIaxPS+3eI601xA/TmGXuaW8OjzVodWeRhecktmLK3\
    JuJpdom4HbvSx89M7acLpSZMn7tNcQiStoCvGebsvaa4Dy0eHIXBxVt3tykOR3FQ8VCyuAXz7yFTPCxp0hDXLqdgdWk2/FIkqywJwUZlQOliLfLj\
    pngC23oqzzCmTTBBn0SPPJW4Mah4epC6zy16xLOmeE48bxOxj0f8k0yPiE99SDwbwUrMpaFnKhzBmKeynHR44uTZEAySn8ib2pTX4RYviV5DHLO1\
    rBV+0ZeAZa0hBmy10Vp04hb94oQpXpYzmWkmLw8BE0zCQEevx0n0urSscYtPi88Y4s3BTtXiLXEy6FTNwucKDwvx3sGp9Vn7wypK6M/B507qio+v\
    UOAAgqnqKSG4UztYotGxi1kF3Vkz5+zI6wDR4hZfEl82xHthxN6qti6mItFjX8Gmvyq0n9S7JaDOvmqKr4mvn3kkUaf4JusMeEQH0VFFedu7QDeF\
    qdJzY/D3GzEuTG0vEd/7sC7DVonzY8xmNRgxBGyqQj8yxY/FT8DbQX4oD99Y+Uk9xGBltfi5+KUhfpGYslr8Svz6f1xZLX4WhfHYmC5+C1L9D6b4\
    lvj2CEP8Pl18O53+OSKFXmFdZFTSYHO6eD9dXMI5N6eLPerqUnkls/uPKb4vfsDP/m0P7hAy6OlQFETAaiv1ipGUkrACPMk4AwX4hCGCauPeDLkf\
    xvfDQ+5H8H16yH0G33tC7jP5Pivi++yQ+5EahBuK9RypCFYG0Pgdp3/HS5A/D2Rg8neixFDwQGolf5W/mQVo6IHsM3A/g/9YjCmvi2Q+SeAAAu9n\
    8t8s/Xy2/p2jf+fqX+aE5O9Zsn5JEuQGvyzIkb8l8jdNgt4s5ZyX8dVtOjLNVQV9tJyV/KUNfVTWS6uCl6sLXoTGvqogi87tpTr1s4F/NvVSA2wF\
    tsBW4HzYCmwDQIWXdfm+XtqN6z29tBcgL+29dIBzvAQWBB/rpStCrq/iZNf46QbLqOBWrpKsmlisNO1iJCvPt3Ai/tnrp9thVVDFVXqKXIgodNfz\
    6v7eJ2lM4UmJfNHNTx4+1E1urvm9qLlKoD94FB888TaNRrb89+Qx6vHT81l05NBDMtrQFlUQP3nx0MOciedYH/l1Kcefkk5wT/rpFcCGy6vXD9NE\
    btCbDZ63+uhtleO7fvqin77qp2+GfZvLvfwduA6qJnH3fJ/r+MNAHX/4lETU/Imq+88Dz3/Ozwvh/sf1/1V3SLCf3yqMYBlD6XDeiLEZqUsmjRrF\
    3cZiRt2Ns3kGY0X9U/fO7zjL84/RH/z0/mHkFNbif3GLMwsK3yan51QPpXj+g+rzh+MLVY29fsH8uQMA6GkFmcKlX6dxxUTaYQQqQrpMMTzgmHj+\
    MZGuHBO3scaz4JjIxAO/yNYZWrUROd3kyhS5PZSaKcZXFehq7eYv8vj3gPpyUpFfTM3IvNEvZvTSk5hi3b30ML8rLjguZhHXbR6vIz1Tucu5B0N6\
    aiq5Rm2RQa2EjnF1WP/+NXl8mviAVq7kSya6hwV67yVlwy+2ch1WyZYfps+oa6aPj4slKPPsJFJt15WuQ1+Kcp5PmLurkgfEGrgXPN0vzkH8q15u\
    Ef+TiWoPiBoELVvWA39RUZyrk/4RcWFX5TouDH5ah9hUJ2lqjuOYOI/fNhx6gEYXHhNbirn7BsQ2RI918ioUmdcmnc598PRLqpZNQK0XeSfJRA+e\
    VHMnrJ47OaPLgzOyriBkrHu5YzkbazD6RTOcO8WMAdGaBIcFNOBiGchqHl91AUf1j1X6c+wD0t1Bfp7j6BeXhn7M6S8HuP27IQNUTmlTfDrqWPgA\
    dZyikTxAa5P+xdzAaarT8bYOkyH2Ec06zQeE9QG2uu9Zuwi1aHud9VyJK/ziKh6DysC69fDcTec+hAfrgUdDVoO1KYgbuXMwiFeg+Rni/ePiZiK/\
    uC2k0qwBO0VTEABxOpf0s0DJl+ut1avz/L7M8A7figKgbaEmddXFJ6mw+Ji4q5umFPvFPYcpc4LuvWPifqDUDivg1+fxTut4foKL77FsrkJd0puO\
    iwciq5IGy6VlDkPUu7AJ/MaaxjwsqbIXerD3nZQ71xO8hwVnrRz6DXDZfUJvt7wnJz/PffMg32/gksfJNd6ttkg815P8YbXqRZ7uxkfkzvCI3Pd0\
    y5HdMfGYbhnmrFzNmLaf4NktevzimX7xgpodXIOQFhmUkjl2qsjm2j8eWJQrNVr6Xwbt1mPV9nNEuSin5/SLF7HXOJ53LIO9lpysiMCcneNQ01X0\
    V+dyzx+/fBmeyAn5C+y02Cj9gjf5FNkJWwbEq6wgljWX+5VecMpxu2k5t+e1bsoal6JK4TXdL954nHIKHL3iNTwrPC7e1ttT8vO53dLRx6r6zVni\
    3bbFDlX1z6fIqo/m5fJF3jeDa/H/0JDcYM8s4zPiNNM1KrrCYaFWQsZpIOlZj0hsk2sp8CBJiFOUI7IXc3+yYkXPjjl6dkxVVfhGlM27UHWl9DhK\
    Ak2qP5+kw0pjnaw+Ifob5AzpE9+RC10e7OluEJ06fbZGgHMVFmQI3tB/qI1exE+ldVqK+A0LDH4n/ij+JK/+LP4i/iqv/ib+Lv4hr/4p/iU+kFen\
    xOkkkZSk3bIqSCQlrxiT5EhKTXJGms39OvvqiScziPA3I7blShRg5n9LC5bJCXz4IbGu3LA2WVO6XlmLuFhHlVVWU11fy/q/8tptG9YHnKI+ciOS\
    FLgrdcTz7C6J7tkd1QNJGpBIywnYmXCajjPLJ2AuMmxHc3tHp/K2tWxZTPiKBx+5ZRIt3bG3ivmIkbkmQAmfZ9lCTLJ37J6orAumSpBs7TiVRRkS\
    FXoIRgzFcMIYpV3KTRqmXcqHA6Y7RF3tYk7jo3WQWsYTOeglZ2cElEZnU6kB4fAgFwsZUi+RaGoWoJVtNDWJYhVLcitd0gep/GAiXaUD5qWwerTl\
    oIzgm8CKthdWrdYXXN1zqc6g2sEu7PXAVx7R2LZnb1enr2JH6XZoywWVRXXCjlKCbRs3RTe12EgNGqI5AQw2C6o5mp7/QmAUBNXmLv7Asn4ZoluZ\
    ZQkTX93dHHArQ+danlsf0oUd6uY2k/YinGwQ5XJOggHng0IW1nBRh/b6UuqkDzONQsT4G+EQpmIFfpjAhTqU4LzQ+MnhanX0xBU6OraFOVwYXeFk\
    Y3J0Pl1j0rU0KsQCJD+A62VnAeL6DNAibgU217ygqhrPLHOaOLp4bGXSiGZU0LjpXjhQyl3wfm2jlR+IYH0GFkIP06MGPZKQhdBj9PgQDIBcnPUn\
    THoSdXdpFYe0HmzuWM8DLQ36NNozhuYZk55FROsgbPMQ5dEueoE+ZcC5KrqxxBGg8IQZS7xIxwy4TMVS3fXAeucj8s/ClOnDhO//iNXoMu5fdMue\
    l8MjWbiZGH4VR/dr0S18Fiv7oTGBQA4D9BmT3oKR0Blb2gzAruiz9G4i0aV20OdNuIYk6Fp7pRu+I9L/KLpLbSd9dejOtF+XzrRfpm+a9C369lCd\
    acO0IIWJeSdI2hF74/cxRj9IMJqTVc6cBCOEvkg/QY/02vrY/Zx+aVCCagv6Ff2vqy3oZwlrYNMJigf6g0nfoe+OMOj36fTddKrAs/dN+iH9iJ/9\
    JZ1+NMjX45+JO9l9cEZOdkPVMXhkEDawmsOlK4UnBAIfOgQ43QXvs6XeYJS8Hq1/le4A4ChB+JRF2sOjiEW/41mSPJEF75Phgxe4nMYizQKEcpOQ\
    KSxun22Jy+ey1F/l8mUduOkGGWN+pvLCGwAuEUvnLioeQDyT12kdpHNTigqOUyWLI2h9Mj/bCMmin84D+slJhKL009bDlI6QlN5j5IM33lgZFmla\
    UU7KAF2Eb87PSemj1iuX5jiKWGzD2bXDiW4fF3MJZCh3j1WCistk8xynuS+sYPPliCx5NsyEEYJynYxCyZzS+USjTnO3hiTj7mIyTTfvJS1NO1TU\
    T5dXs4hmOlrJYpqr/XRdFt0E4X2xn245TMOLWeNwOWsKurU8eiaCbOpUEG+r7rmrl+6B0uK+4H0RhJ338ZeH5TczlSrhHj89pBwYrYdSeCazeyBE\
    Fn+ZxONxnAKa8Tox8QOC8vqpwPgU6rgEIyNq9FBEFskkgL/TI+O54sOLNFbLmohhreqh4iJrWCtlb+gU/fS0Cpz5fD8dlWh8/k1FemTeOxooKYOS\
    TsO9yCDd4TN4CTDNocvN0xjmWSdooMFzoo9e4Uxf99ObfnrbQuJn4lGnHq+9ioAow7Pmc54v+ek9z9f89I0jSmCExa/TjtYCIPMEbYSwaGYffc9K\
    xduBTjVR55ht06ofWy5LP9UOTSwKot/RH+lP8urPLMX/G/1duzH9g/5FpyKFQY4P3vulI50If7ZxADY1d7YypxMhAfpnlDgAOvX/Q4jz+DA1cZFn\
    Mjoi2RNl8K6gdKxAUQmgms8fOkLN/+9w5loAMyIAbO4KBOaKh6AtA3QlIEmxAhFElaTIgAQSaiaWUM7F826BAazn6IT8QokAE0rIj0MIwRJakgD7\
    j+NqmUnLgXSjeNk5+UNHnxhHpVq486GQzi2pTzRJhBT8DNHE3oIujy9zkIIhN1yuFICUkqBJaMKRIQHXZGPWtfFsYFaiTmHDrKcNmIcbJe5fiLvs\
    Lm97HVYXc8PSzPmcAACh4yLpjzc2PxaxvRVQUopfv4AuNICsE52cXw5AnaGR88jWirJl7JHTiWmljPwZg8J57aRmg3YNFnBJZEGnDIVUh8kT/i2C\
    0wVxA4eFvdBymESEgZbrkq0wUPorxRYGHgzzSuN6TylHhaWzUjQuMY3ZUgl+DvRTXhfn+Dj9lTZSRTddAfekCOTzhOF0LoHQJJNuiA6nc5OC07mE\
    bjFhIXHGDCdaJEUt8O/iFukwkHdJhu4CYJjfA1icoTF0qJfEJz8cn4vFMnkQrkkPK2teQXOjL5ZK+xUnZ8OjEL/UhNrfrqf7tQ9TOjzyr4APUw89\
    HVemhKTPwpOpJiiSQkYvSAgzQLt/CoKSmvAgAC+y0F2bbHbkNXpbW9s681ivAWz/jhLL6wOuE527eK/fuUu6TcynYyb1YquG24QWfUgHpyE6Sxh0\
    IjakzitBSJ3j9JrJJOIb/w8io+XTmzgCPvMRi3IGQxJlaAviUMd/iXsLsexnsQ++a2+4H7DejXUMfXjIIyekNEHUoeP0nskM2ucDUdxCJBMfxsbY\
    TV+jbxiQxySikzTpm/StDyFQdDMJ/z2Dvmsb8+H79uhJtqKUH9FPDPpxgqKUn0LS8L8tSvlhOu0Ho/Irkz5Hn+cHv0wQl+g3+sM/SN9A/pBFK78Z\
    JEZ5P3Exyt8SF6PAfw8naECcYiSM4A/MouEaf9YMQfJPCUPyn6f53unRkfxDrqdYEpFpzF4qVP8ruDIsERGFCsV++jEqPkbzKhXG/6IAwD8zyIXH\
    WanJ8osVQPAvUnj+QN0/QesbPLV9VF+tHm7ybPHT+X7aPoCYMAMIFFqS0kMrIRZpBx9+oMRRDNtGQLp+DA+u6Ker+ug6z41+uhkPb8fDCzx3+ulu\
    fuKHtOGBTfj8ETDnx1mC8TikMco+58luMpJ7yOFYkAIBzTOHaWt2ymEZBeB5P33yMFVlp3RLYcITSh6S4zmaYtluBFr8krLgGFvHYoAA9L/n5cIc\
    Rz+9KqUDn+6l5yXi7hNKOPAW/7uSXP+mRQZdAcnAaZouBTbq1uCj1uAjmJafpgna/kQ/5wsigPuPFrNyOJeT9LYezdkaImqKrhoM3KbwMAD1Fs/G\
    JhdPOE7vyFHQJiNYDPrrEFnEJQ2eL3CPFqju66cvHdGpeQXo1BP0zMks6KevFqhhn9BP3+b2WnKDH2i5wc854S/o1/RbeaUkCH/WxiR/gecoS+wO\
    MOX7j1RXuPxg6ndLzsvmSYy/cYPkBwHyOkJ8cFKKD6LR79GkB5Z2zjP4UA5hwu2NyEO47DSAG5lBLnu4RD6CyYe3HZzUuPwtK6PzCQYQjnJs3q7H\
    1+2IWZ+FArLhB8IZbcSTUbBQyIFPRVtj1x6p97Z3s1JhBA1yDpV9AfprnsSunSi/am1um8XKNa5SJ7j21iZve1OZuu+QUAJcvQ31q7ctQiSFQV/o\
    lFyfKTTNoKm2TsPTgaAP6nnlQYkbMj4/ekYztqxE2wokMC5MVpTPpWLbEbFgy8poh1Q4cbKyOcQfM9wYp/EMMolvaRPs4uVL1GDO1gIL977mjuZO\
    TYnNzz+j+g85CrkMgzAPsGyLIjlQZa0SjTtfCu7cCYGpuNQJgxRxmZtVeSsx28qCwO2D2Y+hPofWfSHQTVYjTngcftiCPInkhyXKbyL8cA2dKzFP\
    bPnhWqw5yQ8biJ9gz/hujMX41ikhRU6A8cUGssWkrXR+IkyeDIogw3ynXNzVNmigY/GSU5Q0Yn6Qk0ZQgx0Yrp3RGeRmxSBvCJiJnDGDXKfMQ3JC\
    GGTkuwWTJmDwceaca03AvCNol6EwRRbTFgNEgyfEiw8jysvMCcAUsUVG1hbnp9GlsG0K54mckD2ISeg/ywIjrbMNtZIIPGCPZmwpQ0tuRg/dAge0\
    suj9ILEEUrd2TZ09/wAC7t5pIN61XYSPJkgPongfojaWTCEQKmFx/pkGRjAQxjppS5mymWAeWx4okFhixllihdhCrIWQHBxGALMEtZeClkdmM7TN\
    002foKcMepInr12Ye2lP8TA2DAgeZHT7FF7/ewDjlT9jMLhWcX48SK3QwiX2boQJnrQJsYdoeoHSAtKf1NYudUhJCx6Djg12o2WtnN+kPthuRLrR\
    ShCH+vYun4tO0CsG7C1CZg/zhC0+LwssX4XBhaO+dkM5V6lyUALuvBPK6uLNuHKcwa5qij+Zo/kTqGWVinS45Fac/MSlyUBoo9zMZ7jBZwyzMPaA\
    rKrSTNBRFTKB6HeCMhC+ItNPI/tozJFA4lydeJRWXKUVvEjj/DS5n2ZYiVhzIB27lEuXKzSwtpVrISsGZ1k1gEuXzFTkcw1AP3+94A0SiAX8Oolj\
    NKyfzjrCTxZ200UnaHGDZ4lnmefsPiqt5PcLpXJwgNZKFfBS1s1Wg/uoqypEQApWCG4STG1v7qcL+ml7H/kkyio/bkXg8rP42k8X+6l9E3+4D9zJ\
    G4V+ugSlXdpNS3Vpl3mu0KVdOgBDMi4oUxVUhZgSZ4V+/2vr+yndzMO8TlO45B4ymEjfrlBRr+Z/V5DLc5qZONYDs2JyMY9TDauQTzPnKKQf02kE\
    eA99NyL4Lr3M4A3HrUN1oHdfUywgtaHFnmu4kZXMOFzXUJLy6gJH8vIeqshJGTd/WW76pEfIlZu+9VHKKEzf6qebcvlvUw9Nz03Pe5zGFnpuVR4F\
    uf10e10/eLeL+K2rUCa7NlmMy3Y8drqvMH2SxHu9ONic5ZR6mlkIZp6mGLz3QuV9HxqRbj0S+tGwcacxO8PTYR5100HdmDwJyYh5xQN/MkRtfLVS\
    G4OmPxyYhcv0xJrADX6gkBlM+BGJqqK3MdVEg+Cpy6xlUbCqJiWdonHMza0wZEG8mQbm6uMyyzm6AnCdGyYnHVjRYTzTeii1n54I5sVsTtZKgzdb\
    QN0+E8jmWZnNWXp95Kpsngtk81wPuU/QCw199KnwrFYbUit9JDCuRfDgkhwef/g2GYX8JS55Ood9mbbakDFoEFBOfTmbv0O35KjCX+qmdFX4S37q\
    5Q6Z8ELg+xRKGrUCSvuBwBAElvaLdFyV9/rzOsQbU0Y6UZbuJmeBXqA6xWe0PrqO++WtSH5yYua0P5eNIMLfBHt+UjFathxldL4sGk/pgofBqvL1\
    9WujxbJbETgJkras5PNpbxtT/eGIgorRC2Ex02GHnhFkMTOlIjcx/s/iFS1uNxo8i+QUcxG2xLHX59utQVUURG8e1MCuPd4WEBvQ3k0LK62CD92d\
    3pbS9p2yMuUHAKkD22qbUGgfAZMTyqR58//7LBorEEyaATxhR9tenwRkKCsDaSkQoq6YZnJf7fYdHNS1Adp7Ns01aI4t0zsPFHmcE9igBdGFG25e\
    94swPRZHE1Wk0RJaZoBhGxezY7SmOoCIND0xW3DZQQEVtVIWOpgG5mqXh8mio80SA3xddItSXkTpgPhYV1dTbYF7uJkZPAeNrozGuiBFtckH2foP\
    YUW6GtFeZKi8+KzZKnCem8JAliqbW3f7mgLeKRspPY0201YDvgORyl4ZY/tD2uAbdGE0AnQbyrYiwQxyHdmBSQjmC0MpQ3PXK0AqDVAnmT8WQBkt\
    koNuwTOJhbkXc/fAXrnzYcw3YjbyROqASnnIsojVKsbRftimpLoV8OUlckOCZxMefMyky8CzpXSwgtAn+aOKKIzylVYoOV9Ho3evop7LUMa1mBXX\
    xeXTWGssZrvpJrrFoJvtWTSpMXZKKV8FtmB7NPQKJ4KsOCdtnbV9R2t7J3YDK6CK0dza5DsAnbYjXya8RyV0mu5hLiS8T0dOSYX8q7RTpSuTkamd\
    RSXnX5bnGuZ20kNYd10tLU5Iux2AcnOCEUvZwXsKHx9P0JMGYhrb8QkyqklQtT49zgIJsg/P0HMGPWujsnoKnNGUOPnoCCAiEEvZaPI1NvP5EgHH\
    Hv4ps7m7eL/auUql5fnO2uIJwdTVkrFaLfnhkN2FGawsu+/BZp3jRFRlB/rRxfTICWndnojE82WpCk5E4jkbemITsTMm8rFeURFDqMkCl0/zDhI4\
    Z9We5+3M284SUbnpfQaT9y1M3orokzegOkqOqjpKkha4JENcwGxLSOYtlGUbAZbNY2l/EPRCpZmp02QVJLP+qJJTjnmASbI+Gv9aoaIRgcrBTOAp\
    8iiEBIQrTJLh8ZKYAUEefq4V6LM7CtIvTb+sj6Yzx7Ab+RUyKzNrgQOZpl/6CJkFDi6DOYI1VsIFrBaahaeFJakn6KyGgpQ+cIsLS4xsB9O7RTmp\
    OcYAlSRTAZKvWJDCip3TX8E7x1H1aPm4w6fvO0GrmN1c3eBZ20fruMwqP53bRxteC9Q/i4xTLNM/RbkCv5ONf5I7Vdob5+h++K2KbU2fHJu+4hO6\
    A1Dv5/jZYR0QBDndw39b+G8r/10K80sYZ/bReVUhbZ9SVDCWmyQbNNZxoWrSADUgeGGg0t8vOnKCtvGn3uqC9C3p56M3HD2UVxz52XZACOD9igWO\
    bMfh0z8qPsIV24l/LgqOUBG50qb8mzIN2izy/kkpp7nNKdpIuJHJ7NzT8F6WD6SrP5M5uuVnaw5ooi6UW1LSR3uK3qDZ3eQuep1mM/fJTOrFwcIk\
    D5TL04E5SXAKfMDozDo1/12P4eijrkoZiETGcNy3jGt8YPk4MJHmuPStj1Bqz+k/FBaAv9nnaOqjS3ngNvHrR8nJY3jukUJOf4WfroHua9+yntNv\
    BsofDgf+LNi/naJMMYZrwGeDrsElWqt1AUpbOja961E6GxkYF/K/nlefoDmySsaFXCM5Z67nOVMgUzThX1UPLj89vZ9uvOt5z+1j/XTHstwH9aTw\
    HGJu9t7nA3Vxoy/WcEVGgNdqCSyse3S37kSmS3uYeVM9wcXiiazM45TlQegVWAPvm8fFPHD6uwVjdS2qijwP8vLpphRxpMjzMF8eJrPI86h85uQB\
    efwI//P0kU0FRX30whEudgvTBRcyExcy553ClXsKXTU7w7HK4HdJ2KB1FWdpA+MRJ+gl6Id7OS80UbFlvLVYWfGWU6E+ZrJZfzxbt28s5voeLJXc\
    RyQ0RKCZycFOYrZ7BH/NNKX+eoPmLyfIvaHoUQ0RsKwgl9uWXsTXyDU3mMMUcgxbIU4DRgKTWECWEXDaF0JP7SQQMbqIYt260Shi7CPWmg5U72ho\
    7YZx0lwZqAefbtd61LXRh80fOmwP8rAFX2YGXmXQ6cu5KUnPh2ykKcmu3LErUNVLAuUt1HKzSYFcHrOqi6xQg82yCvPCujSDM2H6SWeCwLLJSvg2\
    G+binrG5Y5tepP6+oDqX+T6deLoucWxg63wDy4ALkpbr2D2P2IU4XfrMklvOns6bxnS7iPIB24uylma+D+fBxSm7iPIRn9jz4Qb0r3lRPqxv97Z2\
    7JW410ZpWVnNhmqmdrOCx/KO5hYfc/mdiOIuw1NUrKos37a+vHZbXXmtikFvy9gnc0WQfG1p9aq6taXn6PCqlpNmdR6E0Qd8jV1SAzUthEttbGtt\
    7GpvRy3LdQJYoDOJKwOeNu+BuHiu/Qd1jbt8TV0tvqb6XaCS1zOFZuWhMAE62lqkHVcsg16ZBCbNzU3gy2ODFDTEl9oHE5zb5evyLY1WNPdhqxLX\
    M6sN7IHhHS1t+2ES07HLu9sXgZcAFR8iUYQ9sSkeGSV3gp/OjVZwfUsHdPwd3Cr0zYRo6epkghhxkaYxAzqrvat1Vntb425fJ3JobGzrwsTMt7Vo\
    LaAiAyjdmYPnW4clTJC24kvi6HPCaePwiQs2arbW+wekSpPzN8dpJtrlDlDOHdI2fprMvoNnFHNzB2et8bWCA6zT94HEkFIthCJ7MiyOLBN5F6KM\
    y3kZIjKKnMEqwWplhcYE8zI624BeeXzMBcKdtYJKuR+5iDIvFkFwAQTtJGOXNSOxNYjeLJNWq1KkMXuo6xDCgTXom7UwRa1IqGZSzLdOxtuKZ2Iv\
    F69HheyQ8g7HjmZIOwpimbqpryyDPljP16KGvGGty0/0q9i9p9uwwUTEcykamWabvixwGSIpWajjhYyi0bjdqgUkmE+sNJfq/7OizadBGU5Rn2xs\
    9u1foiONjAU1un1QCO3Q/cHNUnFZDZ+M8oGrnVISiuFs1ub5o5hvq+WP9vlqWsuA8tqyvo1FE1IvvHlw0E9pqz8u5iJUGt31bU3gF6MOoDr8lsig\
    uWon4fVfUROyHDuZPoVOPWKfWc3/8NLZTwekP0Ytzzklix2Vb7eRQMrZSZeYzLqwCt3EFC1taWHBlgrHZvvJYMySy+lKGTZ3kOCpGLqtaALpPYBB\
    mAP9+/TEfOJZ+nQ93WhAdGMT+O0miHFgdeFr3Wenw3YinG5yfWWdE9aEzB/fQXcZwE6IFNXdTYe4KzijmvZVvh3erpYPh5sxHUgL90EFb1nJW5YL\
    AngL0jQotcnLI98aYcle29XaisELy1ftIzwzHg7rBfXYiSC6Lp5PxXI+uVkZ9TiKeELQDNuc7Xv5IRUQdzdiXvk6V+m6ORq98Ivb+FGYqNt5G12v\
    3AmeRwgdb2sbsLCVTtxFn6QjBsKjjLPfWjnlBj4DTeireOiqKiorK+rKy2qYTsPZH/MjLviTyr3AzyPU2VbNRXdo5b2LFbrHDfgZxIkuizi3bg26\
    YkByNCl2eqX3EQEPA8deeapNjeM+JoktXm9v0lsyAMuIiFcmDEcDDoxRPHo+OyhglA25hsoF4rL4DijYDRbYDmHsQ2i/eNNj3YyPON7L/WHOaGjM\
    V036GkbYxem9TDApwfc3tG3/8EZV2dLWpjI5yTedwSRfl9Asf4i+Y9J36Xu87+ipaBFQ4eOl1zk++AG8/SfDeocl0+3tXXs7XfRj+qlBP+GtM06J\
    U2q6Ohvb9vgQUebngtKqa7bVltetr6muK0eQuQS/lt3/S43PIKM7VOYn/G38XjHot2EG9BVWO31NISeeQDSbP9AfpbOtpFTsHS4tb4pWFr1W8D91\
    knIvVSHClqDr/oxwN9wb7g3V3Bk1lRvLWRTyV2s94Tv1jYv+Ds/lf1gnG96sb287wHqLfwE6wcm9ub625ryGAJJXIAX32Pv0b+y9/4GHR+Rb7LLv\
    8FbFWkOBka+MKFmp3USyKRwihRus5yfTTIOTxmptAnMyME7cM8JAOBzuGWdpdd2m8tryVaim2xRpmH8pjS1tUDgIMcwUwxH7xoI0X3xm+8I6ViIK\
    VnuPid4CPj9FpimyBKun0gBSVxGmUsHrUaYYLXJwVnVt79BKvCiaWjFWjDNErn1kgPEIjxOi7rFVPMoSJ6LESTHUU+eIKTxVxVR7oJbICWoNlluk\
    i+mYEvkSp9w2TcWMjYYoSEzvikg7k0Mbip7r6qzZsZIZ2KaOkIQzLRVKRHGGmG2NjkU3QFoRsijfF3NNMQ+kwjAmFeob91a3rfK1eA+6xVlioYF4\
    OYMiHywSixH5wHsAivZ1fMwilyWY6UslvH/E/A5puRVsIwlTdYUpSuWWhkVcWra2dGVluVuUiXIDwW5GR+QSqLIpVgvWR7uZvqvibL041qKofKeL\
    ClOsE+ecgXOqU1RxzbpapWuj8kKeLmpMsV6cy3PMigcT0+WZlwZTLzmBduh1E2gI+mCDKTaiD4za8tUb6ngXE+dZGrNg03VQkZDh3hyaqLqtlt/6\
    6tvWtnUEEyGGCnNlPeJ8GMrHYVMSWOrReDk+bSUhmia2Ca8hWME9JRGe3RTbRSMEPF3b9zR3wtY0Tv5Ryl/dBZkXVJUyKo/YCWCy/d7mzogYSYM/\
    4b0rTTSL3Ya4aJA5umhB3Btl7Wxv8oHYLm3oXtaw3xW3e2PV44w23nijYQjmO8fGKDaoArZ/v7Rgueqhi0UXs4FiH4yB1sWhxG2j0PAuMT3GjODW\
    hEzsSyyXPbsywtfAxyzWWUXWDq6qfnG5Ka4QV4bAhWWHiiTbEAMYDCVzsIHQRaaUNDat1h8szI9HLM6IkqWQAY7EjZLIYV08HIwWndnpChIiWdxs\
    ilsQCAlW+dLEF+TIjEFxyRF95nZTfFzcwROX5Z3yTE94IoUzlcyvibtMcTeYsbTq0uoazYuxYEXcY4p7xX1cnQ4tTxO01ZYzTXCyRBXTBVb2O6Kb\
    GRlxWFBt3FGJEBnEp1wxwR80xUPiYRhxSAGREg3x7v1omLFOYJCZfZPhmbBFpLTt2AGR0LpEGL/EpOweVg8+ZYoehG+ykFqjBMEKAWG9IxDXacR/\
    BXGVmWzxSVN8CiyYs7NNBbgK+nPPi7Vkoky3QM7viJdAjh5DO2PpAyLC+uzM/6/tq2G2NDgl+k0xgPFObZeyRLc4IV4xhL1tP1Mcr4K03GyXWbAF\
    CwzxRrStURqGrWzh05/rJ+eOW7wu3gRp+RlFONuHGHpbfNYQ7yQYYuhd8bn/9RBDJ9PpQWzJX5KwqPzgi+lAR41hwhRJrqeLr7hFsfiaKb6OKFou\
    6f1Y7d3j48y+yi/T6W0U8B1THBFHRxgIVPS2fvZDU/QKPz/7AYgIu8mQLn6cTpOxAH5uil9IDk3G+x2RIn6WjttEgQbFr1Hg70zxGr3BFfttOmRS\
    4d7w4s+cXWJ6gxBXd0Pzlob4W8LO9OIfcZ3pDfEvZv2HrBxgqj94o/1buM8kYKEhFdpjpPmUkMF+kpg7HyM97637EeTRHvce6W+PX9Z9yN9R0n0+\
    R6Ybo4McWffjwoIcTZQQck7W2U/mFFNgUy/NEoiGeaYmv0LT+2nGS5Yri4B8WMYoIomDN19+8BhXGhrpXQV9tKDgOC0iFlQu7aWVBdDeO+SDPlrd\
    SxX84JyG41RFxKr8lX0I8FJfoC2UEIeon7Yg/tDYbhp2grz8tFFGWqEmYAbs4G8qHH7apSwjWqSZQNJp1tckKxTCPeFGF3igool4uR9heKEqDsOq\
    i3XVb9VBD84V57xIs/qpo5umyYuDlSdoT0Nh8gBdBo+L6YUO66qPrj4Hrhf9dJ3nFs9tA/RxIClO99M9lp8/d0P3kUAdZyCwyEyuzGmMgayUk2by\
    f6iovE9W93A74HWtR2G8jnjiOUEPNRR4HumjxyoLufWfKLQcEXroaZ32GLcJ82VnPz3zIr0w7jo/veRd6Cg6Rn1Jj5IheigdMYdeHYC93+v0Tklq\
    TupJmlJQmJNaNNLRR++WGDmGn754mIaNdPTT/7kOPUSpOcaRgkJ+Pa6Pvn5kUz9920/ff5F+1E+/OMIVG07V1EC/YQ3gefJXtbWQUk7RGEelQe/8\
    Gy4w7xj0pX9hjFwaYGC6wQStA1e/4UxY2BkymX4j2/IItwUmgx0FhRP76Heo6tvkfpH+hIJP0PsNL9Lf+uhUiXGC3mnIMfrodIkzx8hJncj1zk7p\
    F0klrhzXiyL1KUrT7R+e4/QLfogMuMnOiX3C7IbBYY6ziIt4t4dcVrusMRuDdmQZIv0/dJZB78uG/Ng9spybwxVmod+gal/D17B6LC1ML/ELzwJH\
    YbbDcaFfjOwXYxYgnkh9YXK2wy/y8riefjFZtQtDM/yESG/ISc1O6RPTjmwSR6Th5DLWSM/Qv4W6UnmU/B/WzghDFK/jqmH6qPA50x0wNxKzWObP\
    4jk9J17XPlMXFHCpcwoK3Xn9Yv6NflHCfXNkU16WWNac7UBsGu6ss3solbvgyCa+PAL8UL9Y2S/WZopKv6jmWY3HOSlviNpupK4PpOZ/pDUd7z5i\
    k/wtFA3yd7Yok78NEvmzRdpjueoNscmzkntyhSEaWDhQdoo1taJsGB7p1rzPDZOt4e+SINQb1NFN2vuvAjtIQdFxsQUBWS5IItQbk6BfNHXrGEDb\
    CgfELkR1chXxDJAooisLclIK+atW/dUmbQXWIh31kk5RniEu9nBPMvPNm1qwbLl3ig5Zh0Xahi+9YAIvtwHR6aBNjueRVZIM3zNM7Ne/B3XWqSSq\
    DHEpv2cdhhohMUnPdKCT7uA5XnxMXNYj3cJ2FPvFVSWpgbXIq7eoT1ynZym2waIGv7hp03FxGxFSPeN7UdzpF4dKjKLinFS/uJ8XgZE8IB5AdBuX\
    +jrHdWST9XBTUYmrh0bluLhbwncGXidvn/51cJ1X0i5q5sGQvzwlVXN2kjF8jSEeOUWjDbrjNC0gl7W8eaX080Dewd1IWC50mnMx7N7ylL0UoW+i\
    fPoO5k8SmE89o/O1TV6mrHHRgHgMQ2tgaIMnAh+hAP1gNZaE6cWYfUJ+PUGb28H6raHwuHgSE+AZbN1vWjCorJHRRY3Wx4LJ3Toe3esXL7ygI+Yw\
    ZRSclDykU0ItmQFS0+QXLwoNhAqaaVDqJVwVLJuphVk0Qk5Xs6ComIeoh4xijAjPXG5eXxLvlceDmxKfB5nJ6W5QRbqa2doO0HVCvN6Q2ic+rQ3p\
    xFvKZ1F8njnuL4j3xJfl1f+Jb4hvyqtvie+K78mr74sfiZ/Iq5+KX4pfyavfiN+LP4g/Sotih/gTi4//kupkPcWXxPsrcsRfxd/FXyhH/JM2ig8o\
    wv/t7N7kO1mhBKUSH87R7e8CPEqEH9x70gYvvkIwmj/cCFjEra4trSrftrKhvtwepVXILh1mKZ62ra4sXSNdi2HH1ch0YsYgpQa8uVulu0xOpWX/\
    sMrb6a3AQx0tnQlNlunIRCMDiWrkk5AUe70Xwy0uYCZlq2wJ8cUbaYKcC/ri5Ugo1aCuIz6TGWZiNT6aAUceTTLgdhfDRMWEbT1TKbssg7mg2C20\
    9oOeGDBbGxWl26Th2ljr5couSCB8TSEJgjZskfowbb82nLmYkPSwLZkR6P/QAYLxw2x05xwWyOfbJoGQairNRkfPl/iyKH0BgFkXcfkwwggZT+Qy\
    w36kkUGJqdFiInwSQxTY/wURULjx5IEhFrA0EcuX5QnpUEtjOaetoJFOuLVLEwUXraa10i0vrl3DKnhqraNKGRbIzkmqCk7rceNpp9F6qpVwsJHW\
    NtL97kM6xjkByuLY0eLd6aTzpIikdWcXt8gJtNiUmvq15bVOFTDqfJj58d66DXX2tXfwSnQCbsXlO9CphLfugBtddLjYHYBUGaL7m4tP9d0GXZSY\
    +5HEYknI/aiNLjbgp2fje9pOHUMBXMKs6LJAYbe3NR20xcd200G61AAoetDyDPmrjQSxcy7jQlmI0oYY91ixFSEmrMGUMiMrjo6z0bvX29isTaMq\
    8EqGyOGsUnlqVMCU6SAAWupg/JUjAbei5XmTSTcDpyXFGwRwWemm2+jjBgy/suy2DwzpHUEALtbJWGZgMMKoDYAmT85PxMRjqrL4ukrK8L28tXY6\
    4eQ3jEUZ3pbmprwd7TIMyjh6AHvjg9FdXAU9bDJ/9qj2kJSR4mVjGmHW9QSc/hIDIcMXFqyrsj4eKthxY8A4KxzfJOW0/p8BN794tjkS/xVCUG/7\
    bicc9wg5W1goQ4XPPU4vS0BXG2PAV4hlqBmWgQ3rDCyJM+zJ3PQpeh1d/wbAiCqG4C++ZeU6gMi+KX37MdBvweTqDmlW5GWVQwuk7UoIh3Pssya9\
    S5CSdsCqgXfknei3lPzNFWp0v2DSF0FqWIYVBcyqWL59qYN8+yKjbFjwkEkaHjJJAq8oWMhUieOgBFVCiqpCff+y4fs32vL9G8PCqiQZi9shQwgg\
    daX2HZlX+LZEiBjNfBJI7dF+mlDFAqSpDSdoekORn2b00aw+mttL8wr47qxeWqxYgyUaSGKNwa0ixL7j/IJlLJf1PFuW9Rq3E3V96QStYAnUyupi\
    T1nhMSrvp4oBqkmmTcWeDckhN5s8DdblFrjCbJXeZFtDUlwQmvzCIn3VT9tfpF1+ai1xcPad+jol3ZnjePXCnJRXL+ynA5ASMD9HlxtNfrqaX8h/\
    /XQdontcB8ezxXh9o59u5X680/Kj4b1iUBe+zUOGYUD81nksrFqqf5eNNR6jrLEe5xM0PPcBcueONZo+AfHbuAbP/X10+LWC3D56qJ8eqy7gN7lN\
    fFPi4C7w05MuPz3jvsJ1yAqgCvfH7tOPFwNe88kseoFfcyFbrzt0+PRtJ+hTDdyRgRc3FnuO8o0HeB3cKXwJIMuBPnrtSGDAsngk/k1ThXD9m/IN\
    ajTo09IxibegQc0bo5nD4WNfdgITdB4P/2eKtI8QN36UnnfzNMsEB6jRjmQ/vcM131Tgp88fVawUz+FxwQnDhAZgIbEudAbFGhbEVNPvS/hcfWqQ\
    O/TTderTcP7o6NLXV/2B5z3+pkTnjzS9E8EcFUvmKA6NFI0zkpSWYofiKJLDKcgldmkSJBNjHdwhLJDWAGkXlwyh8FUyQX9nSRLO/jiSvNEwizcy\
    ADoSEqWzvt3nk6TmaBqpQ1CwUB1X4yVgJq7yNC/l2N/cuStuLLTEAbSTaYrJu/G0+EAOaYFoFXa6WR2j4kOSowHorGTeiZXwLCMEOAt7d4beu7E2\
    lIphhFx/SmTiLBjrSe+zvLORIkunmKadLMfIXfwEjeYNcwzQfcf20jjI7CdY30xkWYL6Zpz+JgNwsYDJmjxA0+F6bOvQJ75Q9bmnUojwlx93wWAG\
    RSyaVXLRJGAAHW3hZJ+7oby2YVsZiwo2VJXXbqtZvbquvD6aV95wnrAb1q8qrS+P/AJvRzAZr9+WVq/aVlZbjsv6mvUVZbJLeJasKa/fVlpZqR4i\
    j9UVUjiRze/0pytra87hbIPvMPPx3aAXY7i8kBe1G6plyOGK6tU1eJ3LzDNeQ2gSrOR462lFdcjTCTor1M2mZcyeD1u/oX7bORtDimcScRi+CXvI\
    e0r6qvLKcm5I2HPm1jJgO7emoq6es1ZVlmol7lLkUluzob4cVWfRTrDPmsObWFa5QX5uNZEZnMmDe7xuw8q6stqK9fUVNdVrON/1SMqa5jyrhYMS\
    hFT0s0zyb6pYX75tU21FvfTUrOKOCKnwF3i+hQ9jJbeJxVI1VduqWTSl/DqR8ou68udslCm4XfL9+tKycrz+DvMr4eOKbt9WV19aj4DSYhl/Xn5e\
    2drS6jWBWbG21Gp78s16OgXf4MsN+DSZOZJRIbGoeTzKMA/Qd3j9a94mQ14jl7qG6jKZQfk27s5SpPo9M4PVNfUVqxsCM6ymkie+rNAqpPgj7zH1\
    ZethlryyPBmEeci+H+LZiD2zzGQKbEVgt8pl8W04xZkTQXHmhMV1Q9TQYSH3w/l+RMh9Ot9nhNx7+D4z5D6L77ND7kfy/aiQe2Ax5ITcj+G7sSH3\
    qO+4kPvxfD8h5D6P7yeG3E/i+8kh91P4fmrI/TS+nx5yn8/3M0LuC/i+MOS+iO+LQ+5n8v2skPvZfD8n5H4u388LuZ/P92eF3C/g+4Uh94v4fnHI\
    fQnfLwm5X8r3y0Lul0twN4yo4H2cZEQ9kEkpfFasPGq319+56MBD4zgJ/opi7fVh+v2I/X643O8TtA2ISixZLo0JW1ZEiFldlnMQ0m1o3d3atr81\
    zKB1ELy/Gd/pMmDJADh8uUb41yFCVgnoYZzrbo1RB1OBYanO8G5u//pPf8QyHcDgSpiUOKVG9O+dsn/jVTWqfL62fDXL3ddu21RaUa8d1iOPUcus\
    GgIG2XHxPMQXJyjDjBwzEKhGi+xRJobPH4qfeZiJx569LT4Z20kbm4Z8ubGtuUn7mqe2aCuUhB1ewxz4J8Rxfw3ZVz9Cl9qQ7Xk0gtvnWMT22CH4\
    146h0ZrudlOapruHq6tJCPMjRaFTIAHJDHWmGYqvQsTymxHXfwdmM4UmbzPFQbvElXH7zT562srmENPFWTTHYPX3IMHyXBkrW1szCipP0IoxJG9b\
    97mzoo9DxLRE1RaavI0v1gG1YfJ/jsIRtA+oZOH4RbpM6BBze5pbLZcJF28rZQatjO8SuQou7UN2iZwPh3YZMk6JC8/IeBsdcA6yqUzYFM2ANsHe\
    FQWe7wlbglNtopbgg124N9gI06V/u529eFAvuDSODW+sqcLLqfpDfG6zAQIvwPKqV/bcFfEXW2y5a8A0G9PjQpO8cLB3ct6lHQdbG3k/j+FhHH3H\
    S7yHQoJLNeWf8WGReIlo5g6TdoIfSm3uWNXW6gt6bl9kwg4rLCKVvRQ/jVqJyZ62hEkkky6G1//QKSIsN17wXUCN/tBIkwfi01M2EaoupcskFn9C\
    Ear+v+6+BD6q6uz7OZNJ7k1yA8mEBIZ12MNkEnaEAEKAsCZhCYthEYZkgEhIMJOIVMRa11qtG9ZCq9VWTVVURJgk4trFpa3dV+2+vd23t29XLd/z\
    P/fcO0vuTCYR39/3e9HJ3Dn33Oee/Tzn2f5HETLg/zZC1fvy6QqMFlZmNVDjYI0+kE+NfC5C2s0G7admTrspH7t8QhD2LItf/nD6KFR39Gk4a2sX\
    Mh0iBzKvQMLWKACrO/p7sMLshkYBOgUTdMqMGlgsQ1ybMqaJfNYYynKp4SyXGgmRlH05BjqHsRBRjbcUDyywY9KTFRtdIgl9WJn1AW5qTKn/WWgP\
    eqgcZkOzKoDHNKq0h+bAyipvCOm+bqpgebDvokyvuzjzNC2O0PItUr5sZlwNw6QamFVN5ePTQlqrvtfLcNKw8HO/DVuHWYvdMIwyTSY3ujlBmkxu\
    RtVhbulSzbBVlnGEUqUM9pc+i9h//LLx3bTTgmLmnlatMlXJyIsCr1AOC95CxykXtlRN0QjidTIGWEautphfyg/zkFAPz1f2qMNlXfjPWK7QARe3\
    RpiFd1EpeBEflA8pSnxUuETjX/zgYaXzeT+X4FpWpd4gr25EmAz6kEJqauHHbmVtOOtG6dZEpOd7/jD+8x1uInzKUp5a4tyIE04v8+TpJV0vdXmK\
    ieF+qljXGOOM3B+P9URfd8tFMt5hNM4HnG9V1W6qmbC5snoTLJn82/rxtmQBpDIx1z0y0E/MicE5lKy0NyqW0nKdNGV8pOGHriTqOn5kZ5tRu7Px\
    I0dx9TmmhH2ClLDj+ODh10mzjDDwCqds64ev/xQq1RAO20GxKvn3bKlab2g9eDhhg1LbxyqHJKlxiNqJLOwfPGSvImbQdIMlLjMQJ6iXM1tqPgaD\
    ylnnYt9ekHZJcNBMECxc1LcePOoZsdiSvmUtNqVvxN+a+tbVd7b6zsF3/nClO3Dz/ajuICwtHIn2wlTek5/RRQXPUJH8MdQtfwyTP4Znyh8j5I9R\
    WfLHaPnDp8kfY/Xn+VfGaSqqq3efpmF19bywjqirzzpNo+vqtdM0tu4Zaw13KdzBwdL22NwCNH8pKzAnWlAck3iBNzOMU14LxadpfP2aDP8L9Qvw\
    ppqMEd1UErCgPsp51TTzFyvQgByP8HfTtJdIWOrWmUp+NtuWusyhuYsT1q8Tb/q+X53LO0luX1IX2SUJ69ZjfUld5EPJpC5a3aalS6vqkmHWY+Ef\
    bGo5WJq7c/naTbXLZMvwHI8VhO80JeHIU3UJy6uVhkFrNcdO/5ZDpY9U1hfJVISWptKb1AbC1jFKeIPsQ8zuLIWrmSlZsle4ARhWqDUzmyW7ozUI\
    JdMPbjIGeqCYoBWs/wIswjhB29IPVNLvAivF4zAA3lnmopOlFSOupsAcUS7KpbbQpUwKXXA1FdKdIlzxQlYMpeqFj6uiQ1rB84FXJNdVEr5tvgR9\
    S27ZtoAWRm2K+mcj5ID/3tsUMwoFzfOmKazsi5cHm5p5HUbHLzOoCn1pbddIk6KIQYkbt7IWctTyypB6vQ7x2VQLqM216ZngrYcMIS0TvDW0EYNg\
    E2yDLUhB5/jfiC/S1now1AZLt7TtnATVG7SKVusAFhA5eOEOgy6FEWNm+GBzU3uSwO7bnBommByLAYRtSPv+w7HvQvy8YTgtJ0ObY92gWIiMzQYd\
    QKi8ASM37CJ5Tl4do/BH6S2guRwpkwlvkVYGjqXZiuwWpFxWc6hlL7Kaxodr6Cplx5hGSBnOLa0YV8vQ/E0HNIASFG5zWlzdmCyI+ZHK0E7AzLGS\
    FmG23owJ+cG+jPt0WDtKgAANgAVpRIbh7uVhyBPyAN53h5QvSjT7EW0h9G+o0QdEDgUW7ivBzuFDox9Dv93TR3h6ne7llpxS4UPbHMdAPeEM0b7K\
    aYQqSLolKNH9zA23hfZ0hFWBGmx3BBnoblBT2BcTYgVLhTSLHBTH1euAkMtvbA0BWQRg81LaogMYYXBjU6OVCNz5Xqdwi0uzdaTZ/daRFijrvAKp\
    G8W3eY4uUOfoAnmKxjdvAoqfMaPQD5dHTV1SGuxnHmxEoAzH3C7yWdzXMGnkgYwzuHhgfCbxAXw8jtqT/HzoLvGXnSW/xCgO+L2ZZ6ncX5x1lqZZ\
    zBnLyNXzYynbPE2CFfS7PLM8c7ppbsZzeja/znKA5GGiso9XvNkgPpdO4qI9EgOrtdi0azGkGtJ6IBaEq+RE79x4+xI7d5kiP8wkv/RhbgB5tfxh\
    ysw46Y57tJgveXW0W8wtHx0Mz1d+qPw01XRRnVWFzbRFZezgjFlS0hChSzxbI7Q9Cm8205s5akZN4Bztqi+VIG97PE0R2h+h1gi1HaeCQGkEMcAj\
    9L4IHT1lAZm9IU7Z5RpKGYi4b6I/r5HOsdeykhXVuo5P42YRlqpGGQ1wNRPOq7ybbuok3XMLt/6pLeaXzIPRcasinksZBcs0mscyAyR92K78+1Tl\
    tzLB248DcWBXvefOLunJWxKhuz0f4Vrwtd+zNTNCH82YYVbqFLDOjlORau1H+P33dVKm5xOnzJQHkfIQUh6J1nAQZU0tqkTlBsm/gCwzhy88nx9N\
    ZMffefi1PZ/joYxPikDhZpDUBGb86pSBws1HkgJ2VVavWLth1caVNUlY3njuXIcmWV95INhQt7JyOo66kluRapsMTrWIXDm1oe3wwfZWVtA0xKoC\
    0w1lmqA/K0g7EHOMgnAIWM2iKOs5VEoBsASN0HBOyE8sqML/ypX+O6hzQ0qE2bg6KpkDHz2l19KYuAzhg6GGqVzUNol5W8e/srmTJ2rwXkqH1+JD\
    Ypq8lpNoQrk7SNFEf/ClfWDC86A7HOoIBQ0G30szFIiXGz0cldzYHcUVlv15gUIAxQsmdgyMSprmovIw0NuEM5u5jos1nAT6dA9aBLi7PuMkSdjo\
    POCHDStxzALmsApz1ZpsubSCVmkIqO1sprka7kjvWslRkwqXbK0MEryC1gMXui5GmDYsLppOFJFWjs5NBrYY8Hqt0NYuTgcm24Irdmarp4D73wrW\
    fwA8eTVOCnlQAjrz5OhqqcrLUsd6PGKdAQbMnVfjJAD35TRw1bw29LTW2Lq8qQUYUVngd7ct4YNrDh0kXtovtya8bPIlwXBoziyFQoZAflUt4FDb\
    wJfGdo2Zb4K6y++6gq7U4N00LFkeg8Xm72PGMiR/brTLXhz1OIrfPBL5RUUnxgLYSc+SJeXvlveGaQHskjIvbN/5MsTIHCUt8wPcFgxdsd+jd9Ow\
    s8wtnIHEzlcfOE3jIlTi0buoPELTTabOx1KxOUztImVDBlr7mC70NduBPlt6huZ3UWVNwLOMCRX30HJWJ5yj6npPbaAHSvZu2thNl3TRds65M0K7\
    I7SnFq8sM18Xocsq3AFPSze1wjOiwyQQsBisqxQTcAX33JFEb+XFn/n7vaO49vj4kjMBG5vDCRzABskBpHCVTYETMtrcqqDIDIebp14ye9q8jW0d\
    4faaYEtQOuRotv7RVx2ft66u2vR8teL29zKmjNvF8wayi+dLrE8d8npEJ89hrrFYw7Y+rFdZmFOB0EOGzU/cxstTbOO9ScyXDMLw+NuxrYJijIRn\
    xmh759tSsi2BHi/UKvv8xFuxtOYn7JiyNUIbmAloNR2Ah8BAaSykdfl7rfivy60+GVcypa9eUYoPCYcxAGfpkmQu2mn5QdsK+JidoVdkVxsi1NG2\
    RXEYoAcdu00vyZIZdZDW+Il1EunGlFxU0AINuByjUzeYIcOckMH8WrA9ZN6KbqS9QgvHndm3OrXgYrWROrwyh3kE3v2XIj76ICmWWRntIE/DvlDD\
    fjPMpRwxkBxWqHEWHTANLDCT83YpXzTtaYJnqSNXLX2aJ0dvbGoJdxw8KNmGtSx1C8YZCUno0VGQK8jlxNdkCgiCPp6FvnCo7QrMAolDmp0ch9Sq\
    Q53Mb9fBwx1TKXFWQ42rwuGOUFsYZ4MpadVM+kmP6zuj0uYLCd3kUSGsMuXBPkciAJr7iaHQr7KkOnkssP88Bd1UWF0q3M+Ttz7DXyciNMLPZ9ox\
    vbTzFpHJkkhAobn5OO+UCE2F49f4UpyGZ/NWMO8lWlRbFqHKMmszWMbCXAt60NQO5diwfC+qPDV2njwFqycsH5ZaVtgLJT1RtswZz9M6R7+Vi361\
    /Y3n+Oo56SWTfGuxwKESNhhNbjB9Qkold/Z6L7ERskQv8+Ne9T9fcdueG1iAhM/YXvVvb21tDjOz07C/uXVvAgzXGln1ESkeSFbrQXVLV1Yt21St\
    PGrSP2AXxj+48xL+x3vpysrq5WaKDvPsYRtq1u+sq6/buXEDa3Z2Ru9yEzSbECX5iWAk8cenCQm3k4BJ5e4LhlUwaKaJ8MgIuG7qF0ZVOzWMtY1y\
    zqC1WseovlI+47yM2PzAcKiDRlhmv6OSIf6OpOHKslepm8ZJGwO1FRaZALuTDJ64TGsQF9KCga4O7pX2uslPPrzjFTeo3L7m4F4Wskr7L0h0S6DC\
    Ksbul8xp3drpHAeU0vSoDS+dINwl9mY34ONICSKDzMcL7eNIro1C1QuzRqJOpYrdnGPCRUnDWq0Rwc6VvosVNFL1uFJqaxAFAa3eYUIHr3ZWiVRL\
    rlbS8B1QQzC2vRXqE78qrx2LUFAeNYPNfD7VoaDyxaU6kHC0bx2RYnxKU1cHYLPNDufQopLVTsHPaQfPIp+MspFvFcmHvuO7MtxGQbSgKhnjtkFh\
    cIXS8LndmybGSiOgnIqheZJOrzo1SxyetW1S32WZZjpBJ2/FqTNJGFbQtXRNF9aXVZ5Pnbxqr6DhObTRhmrK3BNqb+DXbhrAjpNODAsL0qlvtBWJ\
    wp2GaksH0lO+Wld4SLaHzYVMKrxuopt5gh8ImZEllpckpdK/qBW30K0atGPJFd63wcAys6k9dIBXcE+JA7jVQijI7oR2TJfo6NI5pDgu5yqVzrmP\
    0Uc0aMg8ve8qFCh3i4Pe2g5mfAswoT6GoCCa2RphJyyrXLqfHtAAB57o9fAgfRJeLC3tbSaKWvyzQFjMpYfoDg1Ksfio9Ro0YoVx5FgswnRy6RF6\
    1KDHUHiIV+U2jsSTBj2BRIBu8VFQB0JTbuuePQCCMDEPBD1t0Gl6RkbqP8A7j7PhVx+9HQ3GtBkNfNagCFC9Nd61a2VbmkbZm6kHs/bZ9EEa6Dku\
    WIXc4rBLvICN5sWE/SXp49b+Iig48CqlFtRKGPWLLdxwY3db6/5Q21rZwGjbzxn0eXpFwszLKEtSCNCPicP71Wsm9pHc6qOEv2DQF+lLEg7rYFND\
    L4FjclsFHQ62usW2oUu+atDX6OtpaeR1+ib8CQ5cvjN8OLxTp29z58gC8E7yXR7JAZ/NlOxta+04yH32Jn1fg9NuL5T6rQBYKozfnWRrYuZIPKWf\
    XEiMtzfpZwb9XIqwm/ktaobcT7806L/wJkiqMbd/bdBv6LcDtbDR6feAi0WT6PRHGbXhFvqzQX9BX0lzGHBffzXof+hvXBIbZt4ZJmlKdQoGbb5E\
    PUrDlECnf6FMmO46vc2iEolmy6wE7+3ttR0HUMT/GHQetYYrkS6hmqfxViYyePjiOJOmymx1jsgSuiY0B0iZbJETDymjCz4/FCgmQwLSVIeuCDXj\
    tYMMMVjk8+Dmwd4upbtz0yuAE3e6WXgMUSiG9N8SRxfFvI1YKAiKCzanIE+cEjGMFyOgGqU0tUDY7hGGGClGIdKhfBjKrFVOthbcJmO46QMo9FgU\
    elz/rDLEBENMFJOkw6DkIwTNcX5TX/yHDoCjPGsyr8Bc1oFpVLB01bKdcWc+9FfAEGXgeLRgO+/SwD47KqYaYpqYHhNjBRlnGmKWmI2lxrQw29PR\
    7xO5Yn/6ZpBQiIsUlFEaNpO6GIkSLjDEQlRFSgt0sYgrdTmi869qzBGVYqkmljjH2NsKRKMkkfVAd7khVoiVEg368o4maX63vD97UiqjvgQNR6Zk\
    CVJGqcqJ+Z3L2oyojbJLxqfqHUI9S9o0mDYOsH4h+hGLmSBouoelVV7/ORpZ30Wj45xI+MbEThoLzcSYc1RS7+GEAAufprIsikVRPbTARVugPFni\
    Wd5FK+KyrkmStcazLjHreoesT3PVEXrAx81wMa2kNfzdxNqoK2SzmH4lWecRPtr0J4EjCX9PG1Vt/+GmME1WUNmruQFQ2YVjso/dT/Osd4+RWpiA\
    Zzu/m4swe0zOsROkey6FHcauuKK7z9Lup213knKYnkyRL3fj1S4NbqUl59FlVlqGmcaX+dIFZ4RZFHGSezObv73nqLG+QCzson2e/RnddCBCbdXn\
    6Aruhitr/HBGkZK/CB2O0NWe67rohgh9sIduZ+mtu5Ou8rp76G7EN74F8sDjPXSfoB6gkFZkdVKdN0vdfQQhpHsQlI5z2gT0Tprk1S0CFZofeR7H\
    j81+r+Z5kl8W6KJTyHJG0Inz3wY9efUo3iuvrg3EvJNLVGmX6BG7b8ssqt3UjXY+h3aWpYnQ8/GNa9M9F23ma0k/z91v+gw1arzba8yc8k43SkVf\
    RppGtyBV3RmnQi9H72j0iH1/HKK2J3s0u9eLvAu555i3VppDeDqhB4eoINfdgfiGz+yk+9CQquHdftTJbHnPy1302djfr/Lv0EVZxVkyLn0nNcqb\
    ZmN10esVulf3vBGhr5yg1Xz1DXm1WE6Xb3FDenVuSM93+E+pOUorssu8+D+7m77XQz+EL9ebEfppcVZQJvyC1YcomWzgndEGXo1xXKhMqDbL5rDb\
    eK5qKJVsNqMbd3Y5PcCtwwytmm7zVJQlr7+0m37l+R2PJ88fIvSnU1tMR67/ftE0IOPF6u+qKLygrdP4l0tJtEHm19zMCOf0rD0dMGfyR3Yhrpyc\
    Fv9kytXZcqJ4/h2hdwoxsv7ULVzdIrPSeqhQ5EZEHk9yUQDjszncT7tL0ZaFoogbsygTQe2HcisyARbT/8mMY5/vzx/j0RHCfnintNsa780qFKMz\
    I8KXMYPfcJHmy/bnj1ZZsos1fmWIP8HK6zNFUSas1e7zPWE39Shyn6cNaojd4mYWjd6mqdyI693/YkmjCxIoVe1ruDEyZZh7Jp+bwdQXj8Ewycx+\
    In8QJ3SL8bVW3coKxeRCwYqCtogorXB73WdEeX7xAzR4DIovHw49McYvi+/uFjPOiDmFogKDL1q0wYgR73G/A1wAHvxHWVbN7I4qTIlaOUfafTAi\
    MIpLEBHzbVpPmMHGwbuopyYqXYRc5IZjifsdj9S2QnHxyG6xmK8sPxM+XalHRqtHPKbCg/tCDhlu6SdUXpZgqLxelTfPztstqpRGRKxS6vFH6H6x\
    OitBPX5yYdvk2ZOJ8JmUTIYvD4GSaUpQkouvOOkwej+V1GllVe3Kqg2rkkba4lGRKSMwZciQ5+TeUFUp3VaYXJGMFbXTCjaiIg3g5nhmIdatRYSn\
    aFomk1+2oXJVbdWynbgnE1nJYTDjt7GqxhLye2POym3M7FwJAHIWpoAtSV9AnwVLHLBEF0ZXkCHjo+S2BFmIJXV+iLEbDjVLs+n4wCl1Mo75+PiU\
    JGSZddvLL4XCe7RjhTao+ylcDZk3f7Jk4oaqjRvqJx6ZuKx6/cQjFjd9xDpWH1HH3ZUhPo4vYfVv3eEW1i1uxKFySrn/SLmfO3FdtYr3dWRJqKVh\
    H/yFNjLjfsRBa3PEjEi2s2btZu7Mqs1VtRuPmOoazrt0jYx0JkOgmfTqqqDDqarbaP7OsaPxDU3S1Soin4zj0dQcSin8dxgoECuXJzpf+lLrZ0y/\
    nhkGTaXxGrQGCeLYOghJZtIM0L5Imkjgah6ULsU6tO9Zq9diaOfYOoZU4nalcMhWaiTw2BP6qKIcvNmmFmIoDZOmc4aMY7Zh887KZcs24N4Kg5m6\
    YbnMZrJ+b7WDnqMa5m/xkPR4bi2MRIf19twxg0gUliSWY8qq6Jk39dyZskrqHpzVWRtpCxr8EkR3draugxRsq7TJW2VHtlB4ar2cM2wLv10Oqgwd\
    cSt8R3hxa+8IH0H8gcZge/CIjMF7pJX1EUcAAJpDO6nRoBDC5GkHgixsR9c4S66yuaf3GXwGYDVDRqitzbaEbGqduo7zWEHqpfZh4yac9Ct8u4Ph\
    fT5TpFcm5Vlh3zazTL4jPqtUfCnLxd8oGX+hbDt828zwb2Xo9fLy8h1RVUahw4tVSAntIJKaW5Lp7jTY03mdxupG/NURWMJttc2VylYui4+cweZw\
    KmXZEYOPOEchA5bLZBSCITqKtqJ3389Lm1VxPPcBg67D/pEny12j7uh0QwwUNd1k0A1QHsAARqdbuIRoKNy5VUn3AUy8LtR2oCkcNi2vTOBoYcr1\
    mX4+6rSphQuzrC2IvUIDl5zcS+oumoHHP6IE+npjKNzQ1rQ7FEUvdhDVmKNECvcxSlohEGyh+wxmUT8BgSCqmKQRN0cFNaln2FYzrLQVG1wGwNp0\
    UNC03rM29R6DheARA2BlOs4EHtjGmBsUnPt8wXYfWuExzFjWF58U5Ar4MCieNOgpxAG/cNavd9Fpg884Zwas/tUBOSnKQanb4LPQs30bpWbTc/SC\
    Rs9zf6ZqJYNepJeg/ZCTt3fMtFz6DLwdPttbSSOl9ln7Q8lVNK/RFzTEvUwAFjbF8lm8V1TC3CTpUrkVFL5s0FeQPbsthNBT/ASWzq8Z9HX6RnrK\
    rG/RdzSI4R2VWd+l76VWZqEMbxn0fawSNuS1Tj/kF9a2qpVPSfLBTTX68ABvVj9JbTuQw8L7xzDYfm7QLyT4db/BuelX3Fu+VdLkK7y/icdVYzlq\
    +xuDfit3RaVZQoG+lsOj4Q/Ypf+I+P+pd2ar8yyhvB32Szb+a5DN76D36RDPD05oAx0C90JObG1ujLuhQcI+xKmfBS1Lb+NNPdlRwXcwlf8jV4q+\
    TVdilpHN2dChGXw0YJZB32P2UFgXGeBIuFOVHZ0P2TINFuBrkudYY0YZFFt1Ft3TrKXBFljeNTNJ6ecXW/2wD/p1Xi59QTlMFMVyliGKXIPF/HmY\
    ENLUDpjdSeLFWcYvEJdi9X5O5BuiAF3KeztWtTBza6LQYEl+ERed9SZVwYZ9kitOiDDRO9qU02umbFvCk00MNcQwDH+Yk+AFww0xAi8Yol6wNFYG\
    rkGK79q2RMrpM8rKyniDgKR+nBgfRRvRSrYtWSXhA1rEROzr4zUxOS4KnENxIL2fwrsVhOyL01J2pNjGdMH8uBdTp6nFF2yxLE184F1CMFn5sSg3\
    xFQstDH2PTrE9SJHFzN5vzX7N7ono2lmG2KOuOgCqWUWinmGqBDzY3Wj6aqZNET5TWUNlyMWiEU8X8TiAZl6oTOWGGIpZPqZstGcy+ZkWZPNr4aw\
    H7PNNIHTcVYfwv3Q6ONFy9fCi4oqpRXV04WHagxRi7kXa+mmi3W8FNuPBq0nK3J8Pl1s4EaQ9w4ED/P9K0KJGQDbIy+YPckzGYRgY1lrS/NhXTAb\
    byAJg9a0BNgpthpim9huKn7aoUJUfOOIpEwCuMcWcSlYpDb06S5DBMVutFpzKHRQWfSgORsNEQIjV6z0H3Lehquaw6FD+0IIxLiKt1Oxr2+zInFZ\
    emZFYq9oxgjYrQtexnLM8Yz1DncOGuJy0Xbhg9wvFO2G6BBX2Nam743tjy6uhGVnq1xqWxrDvvZW7mRexIbKoYA1viJ2JeabrNJasIV5aKbjmznb\
    F/bx8uY72Nba2MGiBUkgzG3RsA9XrbzAt8Wv8OXow6OGuAbrcU5HWIkjeIBeKyhQy0+A8CEeo5Lrbyz3JW4YUicergAHIa4zxPWK7cHZsBKatht5\
    v83ZaGf0te7hUvOhYZAv2BaK2srpgs8Pu51eyM+G7acR4UKaiu9p7eAJIpfBww4VC/jCraoND7V28LYu247njPQO7IuRcNzKPdxSt2HX+3ACV18X\
    ap/f196nizuY20xcfBcyayzuYiZb3N2XtpkH9z0Y9h9JChKhCz4QDVLd03GQz2shbtUTvK+hdT/ObEK5b0NHi/LmP3AAC0xwL3NI5XHxHcv7pb3c\
    HBeGcWFis/SLlC4+yfPrILdOjnhIPKKJh1NYj4lOMVBAJSb+mCEeF70AlaD7f9IQT4lTttyBb81Mvkj2kn3VmA/xO06LM5p4xkG4prJAvFGDOTPU\
    EQ6+WzyriZ404eDPAc7+/zYcfFfCRp3cRmhzvngBi9rLhrhP3M+PvpQv7ldprxjiE+IBTvs8p/WCWf9i+jjpb/QZ7tEOI2nr6/P6RJUanhC/YnhC\
    jP/hCTH+hyfE+B+eBjR6/O+RCb9ZoGr/HiPj+MOfIT8OMr1IquiIsj0Tu2nyM1Rmea1MlVVFlquUmm8ZK/an+8/RTNZdzz5Lc2BCMNdf6qmImJDp\
    pZ5l8mo5dEhLeuBzfFxiXi3vJA1JZ6nWVEquk7oj13laoGDOFyr88wz7t/kNJc961qcpQFzWYwF+2K28MD99jjbWl3bR5pqAepvuqe+kvEBGD22D\
    GndnbZknGKGGExKyZe4Z2uvZH6EDmSf9gTJPR4QOWbjnXXRVmecamQBYr2s7qabMc738rfPvG0+WeT6o7uZnddGHTlqPI/ftnVCD38Wtckxqg7vo\
    ni3m647Dr/PjKj7HOqmJzXmbhnK9WIK7U17tPM9DwQTDXiX/32lVPYqSbd0wrSBWCU/e4MEInXk1lHiqZR5Ay7jCJgKYuMmPPqjtogfP0sMom6ez\
    ix71PI7EbqBYPe05y38i1AUV45xS1XxQyj18hs71ANCN24XTX4XmnrPE3umhNziVb37VVIc3Q+n8TSi1d8rIonOg5H4TEMcb5Lt/wO9GSzxdZr6z\
    ImvkcRmHZE4P/QjvzTtHP673csP+9EXVT3jOm9VNP0Ox/8t8jHsOL/o1tNt3WEXea4+1E7QNlV7OlZYaUruwvzOtJWbCukGVMtPrBg7Z71EredFD\
    f0IoVFkovOS/uYLIL1/2ekxRp6KoKF3MGNc9/wNTkr+bxVWVRGWio/1NMs7Tcqs/BXqT/7wW08dCdf1rGv3zPCsts2KSNRapsEZ+sdLVy0T5/7dw\
    l7JhKuGQf0F8/ufM9KmwgYh9KeecEJfg1iFP4P8v5f9h7RJ7MzP2JifA7IWFpPZA/LdcMz6qpujOc/QcmmouT9O3awJn6Lw5atydNAWjxOyP2phe\
    LxSuaCOiy92qF74ROCPcJ2gQOqBQ6GhfFfoVDTwZNg4jlOJ9lV3ZiUjMiCaihNdZi58YrmLkvvysyCGqxnLSJQbVmN39O7OYl8QX8+GyiBhsj6np\
    sWMqgFp4M0sjwtMjigFVbid4zQR7RH3RrtVDAbtBZlpvEiNVgxwvFKO5CdSPsoyyFyLCp35FxASbyOvRgbYCBlMjzXYQk7CCqsEw0hwMMs0cO+ad\
    MtskJib7EATcZZm82gH+oYAFb3YvjGub1lRtMzy2bUb6y7ghukTJ0YV2I/y0k8orMkvR6WXm1CkUpdzvPCEF+r9QTLNGwdNbMhbatb1t5Eku1wiq\
    5a3hx6ramynzPO9sZvffJRIqzSmxVS4+z9txZvwN/v7xefInUEArCL9qhR41Wo7Ifg0UihkRMatbzL3IfU4skIM80CUursgqKy12d4tKlNqbdUZU\
    qVVieFmhWInEYvcQsfqa7GMqeFMZMlUfp+xCsbaTsgrFemTizHXyaXO5NttiS8xWUkrud6jarbFMopYLDKx6cwkwV4a7cAfryV2YtDmQkqhq1Kp4\
    CBPlKmY2/BirRFyITbIQW8ymj06woSxRU+9hqjvdNm0XdD+K9rXKrXWrp746Y2En1ap9sdZfxrsi13GkexfwFheW8lCpP0GF3M9d1WpE8zzZgUs9\
    Inb6rXXD3Mbe5m1sZH7Wg+dPR0d6EWW+QzqXQLxNRVyWxWLYvySY4g3SgATze5Uaty/7u0QDZjcWbeYXqhEFenmP2KM2NzlmazvpUJk1Ymuiu9sl\
    CbvbXC/39976AnqjS+wvFAcCEdEaEeEtGM1ZcQvZIW7ZgOy8wxjWWeawTtjJHipTFzfac/4qNefzx6MlNPAbMjJXI+21B3wLBnyJtTJb492KkxU3\
    w2HDGJecMOQdH8mOJ00uCIZUs96qHGf/qnjB6tg29Ma0oZ8nxNUmD2HV8ued5Kux9tBC8X7ZRCJmz/TU18TzGmqtqYtfa+aUKRZjfimPLX6L+IAL\
    wbwDFZmgHLAWlBsU21EobopZWvhdNfZ68mip3NtP0KRouT4oH64rNWdfIHZLB68/iy7inriSR/4xu0eugBljkWq218xmKzrPhwCXSkF7jzzPPLq5\
    xrwWs1NPikmL650Sh8yz1YYm09AzLO6xtl/xITkPm3iGY/tdrHpINmmpvTpzc45K2H3LAs9yv7KKz7PFbpgfBeKm/3kceawlRlXQyy9m3bAaGDuV\
    yeQXMEHyvWZT3s5NOSIi7kQDimM1GRdHtxCeXR+JnV3uOVmSI3NLjux3pgnrRtinqhyanH9awJxvFRXZcfPtXovPLBTH0dnZ1j7yMXvaZczJcl8M\
    grKCny7KOk5DbF59xA1y2Y7OzT2jMPHq4ybeVZh4pXLS8Ja5195qxkqTVJlk9qB9x9vrTlwXz0n64JjEt+Tn4BSs1to8uT1ZTv58iw/D6tZCXoSx\
    xJfwJvVgRHyKG0LC3Z6gYaepjMfBExHx9AmE0O8RZ6UdttXNGSQm8yiKmFGjxfOUIV4UnxGflVefE6+K18TrpuGd+IL4kvhyYqz7wTcUTT7AGiV8\
    kjnPK5l+QtyAHyV3nrf9aZ3N7XJgFrV2kwLlcrK4K2QJ5eAlm6rX7Ixm5eSOaab9QDIrE8sGJbvdilrAIpzqviIbwA0+1HJFU1trCxx8+oIAm90f\
    P7ZYO7eWYEsrMHhYWeckroSTVl3HwYPNTdK1LvtgsG1/LT8STpHfFnDG2Hg9UNJ3jRMq6NiYKRJTFLzPkkJm+Uq/i5hmK/9vV8QOXTAK8X9HRwMS\
    Stixwb1gx3LJyDaDE+SZVyV2LGy/ioWtXxFsazINz9J2PSyXxmFW+IFEmwsZcOBCefxpNMfBsGwAVnzOWs4p6Wj1ZaAfZ2M6FoJLu0kdsGFZ27aH\
    5+8ozeENuBJxdZf231cth6pohUbL46KwyfeFFUpYVlB6c7PwsmRb0haMVhuRitZgsFSnsvfLteN19zJelMG5Y6z/nEzPpC6ZlY1wzUJ0hmw+bl0i\
    oxv0hZlWD0PD3NrK2rVpQ6bl0nZiucIOFRkzxZwymP1h3Wk2IgSFcQNuskGDdlMD1uzWOqvMUh2QoO1EHWRsPdROFQ7PXwYwoQbpsStXy1w6QK0a\
    QmyP6WMGG3QQgQ5sEwq8dXNv80/L++690jrm2sH5+ozBowwP39uQO8puMUxyOh016BqYJ/5vuBZasR1yWOJzg4agCX3HYLiRboqPrQ9rXg2hw1NZ\
    UpmhEZKaOc6m2wzmkW8fUODJW+hOzO+7kgeDP4YYIcho2VEOOL7LddGYCSqsedJoMrfQ/QZ9Allj4sbfTHdeELsTDUaXfUYueSTNyCWfok+jBaWR\
    62MY8+2oqYy5EIjBEUDxnzLoFD39bl2+L5DdE2vQ+/3cgn7oaC+eL0ODRngzkvp4prGnaa8dcMIy8tRUXQStdHJyHljNHO22dFiKFgMpoKGtSTrF\
    y2S1cHZciLf3u33QEi8hNkt7Ng+azxj0WfpcLHBLDr2Cg/irqUKjvE5f4H1A1bhGhWaZ4xgpua+226zBIiONcAIaAkikNmbTUJML7+mMFvmGQd9U\
    K+k6ZuPkMaj/BmQ59F16U4N1bK+wFG/R980zTTiEhCSL42oNRrJjojdqpYHAcp7ZwWhT2TpdvU+dbr6KNQtfbEPqZAdJn1ET009If2xAOXkUFoFH\
    YREgzzApLPEo7ewICTXgkpQBNTAS2tQxcMgeC6iB8RJqYKKEGpjs92adpSmWYpbZUSn+Bs68qZjNl5h2HpaITYVL6GwV1g/Bvuw3zpNPBJRgwHeO\
    KuoRp3CB5+IILe6mZV20uiYAEjUuOwYtsb51Y8y7oCnOP02b+HWTexC/KkK7nrAgrymkcq5X0sHZdrbTtGcEy+GagpWdEudgSjFLmJozyGfnCG2/\
    yJ197L7zvzAlEW1SxOB6h4rd7n9JiRKzD4r8CFWFwRLXMFBQeHMPkPWsEh+2Mw5VGXNL/fAdvKqbrrYyXWtnGqOE4YWlilzHNEnOzqyDX1GZF3Nm\
    tHcpN9wHTkCAfjOLC2+BEP3WLrrDc3eE7uFbLHu6J0L3ddEDL5aesuvDzTeFvx6kTypqc5WsfLSfVSCfqs8f3kWdESkwfry27FXSWfb45ItlUQI6\
    saB7pCaxukxvZbNnz6jamhVhmU5+kedsoMuU3ePfuV6Zh6nMhr+0gF73PBfNDVTEZ+3cL8jcO1SHTjILOlKW88Uz9DKczsu87m76fCdlb5Hl9Wae\
    ktNgOGskv6gKPgqiQ0tBORsfjd7Q6Cv4+cVMrtdX6WuqTSBhRgsP4mb8+gnWvYNmfCMCuu9b9G31QKlCkMzlt3/niS0yvxynUD/+QD3FM7hK418J\
    gR5/u+UJfxM/jE8yWZXa0hNkVROTy6psjtCtogLbKL6I5xIL+hoO8cG8eXOoDbZjm1YtSwUoL2IEMsnCp9rCg0ESrfzdx63xpOJprdjKDvABMqby\
    ADjdAhqkI8bicJj6wUrdLr+ClYGfUgFkI6NpzLvgcgsAaTYOZq59B1VH0FRrexC9tgeXXKcscFePGotZQCbNe1otH/B+N+9PluFlyUQMPEcFWDcK\
    u8jrGR6hkRHyddEEx4Cs/37pjc8VDCLCZ3SScbq6taklYZC+LAfpsGS5k0lTE8Jy26MqW6JpWu6Ls9Ix1wZexJ6m5hCcSPfNh1cZXAz85Xws35PD\
    DVOgUb4lebHzLuc/YQnuxutIS+jQMmZOpBmcKWkTtKLEiXpycGcrWwKh+XL4Jo/dCdnZurXLdsIxMIoEktoBVYKC9F/ilsPb0FiNfI6zSQ7UAcym\
    ITQRPTYp+bmxhA/Iqi+GQF4o/YMHPKuGwD14KjBA+ppVucz4zNJopuUOFdeRBqLuy9BIEl3KObLSFKcRgMk612BGp4JHbXNrsBForY4DMYbJXmce\
    /ppCYZZ7LoizQNfhcMzTezEt0eBYPMTpKcTjXmZGkF9n49G9i3Pv8j5c5XTYEthu0V5abdAayP76LS+FJLIWA2TtgHyVqmw0D9tXySEuQC5toi0a\
    bXaQO5qY72m4zm2jHRptT+I6J6H7UrnOAWbMEgmmdijmoTajDi5ssFiP+k5J3ysZmNzX2sL/h2It9uGks5eaNED1ObsLX4YJaLkLozIWYF9izMUq\
    4PCtgQAxPde4MBq23caWT7LISU/jbLMmq9ZNx2C+EkN2lA7Bn6jQEUQrB9b/oRaEv8+1w5Um+kvK4KR9yIlRquvhRZwV9Su+iT6owau4MJp/4762\
    1kNYIA0gaPOreOxCpivHb2MU2iY+szz73paa69IhY5ukjObhRRPrBNcgxRsdZux69NwQSNZKIVnrX5zKHLqVJqKl7jHoI7Ivle+/BuFbKrfvEwnh\
    BUDk4wbdB3y+qJdFKndUjOcHEJy0wVRd6ghJdD8cMhqaETG/DS7FE8O+YDOqf9jyRzJbwHQOnRiu4E+5z4xkYnoFynYKY2DL0c3laJNucj5AApoO\
    GZPDPhbGtIfCAenMZHpjYO6X+zaF4dPU2LRnTwiyfG755lAwbNIqn9gicQOlX/MY6jTo0/TohfRr3kuPG3SSnuDRKacZ75ELHGZQcmVKr5XgKdb6\
    LJVuJhhG5tw/tC8kvVLa93H7qubcHUKISumV075Pum3Jalf4NIgQnYAwemsDYlBPMDmzNYjjhsXP6bW8Ia9VQBqDbbHcIOaNVrUc7Gi3+KLljpvd\
    tupkxGLqH0NnPorxHLbR56MzMSELfMVepOs1OG0XOmSwOWaSAoooz2yDD7DAQ7cYZJOB5tuuh/hXLvPZ3xAVblGRWeoxumlQRRafOofU+z3FERrW\
    TaOZS/ZMlqAJLKyY7uKT+kWe+Z6FEVpUc46q6v1+z4oIreqimgrNq52hdT3QEVVkd9Jkb3YPtD0v0ZgKnU/7u0DW08j0EGcL9CK0B3n2w/TjW7Ay\
    odZaWCu2mQQW2wRmIHAXv7gipwxEvDnSGlwV7jAT45SrOMUq5tWw/bQoP+fNeoUuAd3rYGRdW+FGQo5K8LpfhHXyq5yQCTudAlgqP8y/pMHyjbjt\
    Pke31svCfxiFd0foDn5LF939Ir/qGEwNMzNOqrY4rtrCzed01KeHPmYaY1n5uCE+4flk1vOUUZ/hechsvG56pK7eHairz/Q8VIYfEXpsCyyqVWNm\
    oTGz7MbMBA1ZnidRnsxoY2ZZjek+iXMp/ZB+L4/j/+H/cKAaJUYR5AWn+UcnDT7P+rccjbwaNM9jeEjcJP8Pa7w7arx30nhYdEZzaHS0d54FsLDS\
    zDwUpQFhw03/ojzm5W7Ky1NWjDIP3zj1Dg036eW8TZOZ1HmWnWnx77GKQEBhq+Dnn1GAHqfk0L5XDnSCxePi+i46Uy1qRK0/43k6201dFe5SdNM5\
    r/sVKsfVC500qQa/dPkr8GJtgCU+ZTVwXih7mHRESrwxAMmHiyWIIwmSI4Pm8H+kmmsy7HynwB6LS7jYquaLqpo5lfyVnf1PzLb4w+Qb91a5F/JB\
    Ep9xSQ6TFrOZcKB8Qx4oU7KnSbEjayrrNlZt2AkpR7rQFmJaipAQ8TY0y9O07kjpESiNalIws2kHtop1y4+6xQ88opV9Iu83ny7jGvTjEeegB7FS\
    gBEwKxlpYWqMdo6wP4pGZJvA8by2azi/OltXjDPzTZLGLRI9KobaymB4nwwQNdnMVSqDT+VSGcLplTucKKbBWCWdE8VMCCBnJTlRzAHGe6oThUbz\
    HM7pJlhUXxrLhWlqLCtoEdp5se2ZvYSWabA3SS1+qMLx8T11ac6hlbQaniBpqNLluTQtOINanhsmTwXALqWAXAeouvWp1Gp12IwG5DPK7bnZoC0I\
    kvVe6L8EbTV4r9huoZ/00wk3h4+1u2DX3gfySxDht/pGfsGUaUR5UpzbZto4k/HnUjxroUq6w03vC5nhoTAfWyXGSCJHi35rU4CSqXEXLCuVRPMy\
    aZLSB+7CEawBV/fGXbgmGe7CUbrWoA9gaiuIBXSSPKreGC87Se/wfRSA8h8EORvGQWLH50ZHcRg1tMw++kY8zaU7Uae7kgSokUYehMa1bDzcZszG\
    NCWMaLJGlOhjBn0coWzfJeLrwP3uUQh5gA3FBPXhDtFwkO0dHxDZH8ZUf6Rv0acNIvBJGHwU45iZ3CQOuUagWaQdyJOxwZ1Sh4M6QqcMelpOFfvY\
    /0wqTcncKM5G/6W4pwHFUYzzXjIp7nOIIaMilsREFjO5DhB4wQqvNVDJ7mnT7GF3jGRXp8/zkX6+D7V71aDXEGHrwh3pL6WevsKlZ/bSxeTHaGJc\
    rJ7Pl6p563e+VNBHw6Vb6UVSBQslvUulQE1PYqTSeX6UT6rD/edoFPP0Y86yxvocjePLCdDNn6PJfDnlLPkDPRCd47hWBeeJGTgXza0tLYOWPf+y\
    LmIde2WEVvBJqazMm+mpidDabtrURfWdNEQenybi1LSjhxpwUGQKe3Bq6oI768QeRLkLyL+fJM0N76mz1PI012A+N1SQP4IOckkvg1/CNOWgwaec\
    Mm6ZmfAiiE3TaC5S+delUXe52MxWqHWZZvpkU2wSfFmgouXdzXQtZ31shoze/BQfLy/vAY5TD11lNsYxuzGO1vr5zPl+2S4Ruo7P9vzzJvxc57nF\
    bA2EY5YUbgWFO0zfj9Fw1ZAU1vFxPtOrSR17Dx1HO+mqnX7IzeT3Znn4FL9W2Lc50We/Ex4dJzJi2nafaWiAhluDkM2Fqi24edZZbVGpgowjTR4B\
    Z2p0xL4//Dz/TXyI//GWYo+l+6VTThWPMegF4TboK+2hT8DTePg5+mS9SngIvup3slq9E6iOn+RB9dgpu3h86JqwXOO+Jy5kIukPK0X+athyXFeD\
    N/h76HGYcPRAjnWcpp+jS/GeluOI0ny6nvXkZ7qoGzHan4/Qy51keD6HYdZNr3TRFyyP2oPSOiXjPI+xDKuKR8il03AdFddjUzPMVP4FC5EvqrDM\
    R3nh/lJiWObvX/7aob+yhAefMUkOn1JUmnDyfFSePJNLVpMGYq7btHRpVV0ytxDUVFteuap604YqKy7zprrKFVZc5mSq0AIJFWipQiemNtKzY7vG\
    Hljn9f1MksivObxUsViCNeyjknDgJggs4k2MAKRGa9u61kYzoFvKB1hVMgqijtHxp5vDvI0ckAEsUytQ5DEvuTZ1IrNWSi5vYuVKifMGCWxbs56F\
    1ygChPLjaDJatyQ5LOK4PnSVacjvx6Wtq8yxdZXO+p3ZKKml39HAEaY6ouFoPM/g4918kxENtVzhxByjJxYadLFsc5a5Y9tabPD8WRJr7Q5mdUqf\
    ficegMeqo6Ftmp7iwZj4fnOAv5iHw97/9z5AWHHWwGiAj5xL0piPqcNWr9JwJHUS4GuAdU8bmTwRL7IuTg0Wk3HzAJeDPqqRY/tpONgVSNcMnRnH\
    fUsl9I8Z9ne7BRUWxsOXwsViV5+hiWUcaMn+6cSzMS8uFrOGDXe489JtvieEkM954KjTiCcewnnUg/DPThG0dajj8qaG2humtsm15cDlObyZtWlQ\
    rBb2Vo+E1VHVlCLM70NvlNr6wDrQJrW4QbkPD9B0RgNP1ScgQQ69j/bhz/5snr1jZCDogk0qrKSKEmYush/AEnpd/88CN0DKfGNfkombsbTGSCY0\
    hJNOENg5Bcqi2+h2DZGm0wmURXfA2+D/dKAs8MJwuMqnu7F1yLP/3TGun5zjnnykSF+jfDqRw7rkT2hQJ09y9LJq5kkR5sWzYX+dCedu0APQSke9\
    Q5nkx/OlojounBZUuGmG0wL6ZdrhtKar81yGtEmNPc8NSzC9HpYQTitDnvIsQKxYzWK+qVnMlkc9l4yhhYMesrUyIRz4KrupmJUtI2tP00ic6DwT\
    umhSmaW4mu4+CVPXOYgiMPc0LeBMz9IiomdpKVEXreim1SclR494IDXqGwDr66WaxrVCow1v0zCNWTUde5JdiI2yEH9QkFwf89fXRmjT4yTDOXAb\
    fGnJ9+C9PY6m/8AP+KkpI/62kr8ryjzb+HR4gkZ30lIZ0Iqvx3TSRWWeBnk9tpO4uKH6QBft5XPAZScDngOsedrcTa3d1MGqwPfh1hG+dfXJwBk6\
    Kmt8DdfYH6FrzRpnnqzFHb68XtZfFvASno838EaxR37v5aUS3+30IfltVncs6W9L+Kvc3Fwjz4DyLUNiBn1Q4yWIzwg3cL0/ZLqT013ca8foo3ws\
    wdXHpDH0p9SB4SF6hD6d6E5+zVuP3XWelV/4+JIeGLCNxJ8YXJPkiSHFtpPsyJC/rKpyWfWq2qqdtsei49nBxbLjPIkQEovHwu8cXLexsrq6alls\
    MvPUOcB42SlRXxxVYDpMIQUs39ZuWFa1oWqZDgPIIoXtZ6EaAmy5+XC/QFvM3fy98kIfFAc+CASXQ8G2Fr777jRoDfuCLRJCPnd3aF9TS2NdEwuQ\
    BM0cAOYrN4FJY+AKuCgyvRLwyspK75YNIeZRG4Kmqm/YgY5w+4aQtJyJc2zqD2RKzDmzzGANb7mlbJsWF36yuqllf6gRSjKpcptKZRDKz5Re37ia\
    jQPgUHkicVa+zTGfqAC6yUhcLTD4TD5Uwqw4vkcq4xaaT1UaPPHHKeSUITCkvRCoJrm2dqmXck8qk9JR7lmOzo7KPensnFq5t9ER54R7ZY6JoLu9\
    rtS3vfGq6YF5V5fgR4lv24xZc3ZMWTRl0REzBL9MbMVMDTVOWZTDsutLFLfdN/qJ5fqcWs8nefLUh/HdqQ7jPBVWVF15UAIt+XaZ9YJZmm/9pqpN\
    VXW+bRvr11Xt4IodmXVkzo5dXBnfLrNuMtc2Vbkdu8BLBmkPhune5Af2IJDjL4MlyIBF0EHis3YLUFn6PrBfDmOQtmQH9naUNHpgvyK1wd6VFkww\
    ulEixm+NQ2DWoYWC820dXWPQ++na/ocEyLW9kxM1YdIX+V0qajAhPqjsLBNNTrdH3ZLj3Pt18NWkXE9cl2CW3wOfiyyd7lVSf5YsGnSCPsZsYhse\
    beCjitScOAC/o3EsdJYLpyOoowcN5h4+FFXDIO0hgx6GqqiPAysmGquIHpXzSFpRPs6ruQq8XSHr94RBT2LtNeRQAbMtgWa2m9qf0wnRBHTgqgyt\
    bfWpjUtFtg6FGkON5dLFdjY3jxX2GvaT8QjcYV/oSoTgbm3xha4ItR1WJobliTIEnTUjohgiy6plFT54FDX6JKLDHph+Tp/mO9DUAhvNct/S1gMH\
    m0OY4FaREKB7P0sc+J40aYyaxoYrJrb4fPs7dnPrNPvKWnwTp08I+/j45jvIpzJfWbOP52057re1hECdJxVgxFpbeMIsNGlMbFlj32c9FHcTf0uz\
    yNWtu33hpitlablglbKosKMM8HkWRfQ1tcsm4Zc0H5bF4nNq055QuD1shrR2LJ569jKmPnHGhDDMTM9xc1kuG3XrKpdWob+eN+gFYNEPJBDKy3E+\
    III+a9DnQEvj8zRg3rHYvGLQq0B/v1DWp1/AJCrbdmlZ+Q7/lEUl28vL+WsCBveXDHoDXr085Q42BxtCy5vawu3vwtsADZFWgBTsyxLtplzadYeC\
    bVi0vmnAD68P+B3LgTfRnNz0301T5fpd+pqOCG2aidVVh279iUE/pZ8NyPFB0C8M+iX2gWx78ULqrwz6Nf2GmTxYRLPQHKb/0nMulZuco7J9Jf3O\
    oN9jIYIBCH4/qNOfEoy/8cq/GPTfKEieskLZIC2sNfqfvpB7/kp/N+gf2BBjoUEAcGNcWrLt0nIfD57tdX6JJO+aMF0DJE2fmA2UpnnSO8KFLf80\
    94NwGyJTZFmhNt4zuyOhixwNEDd92h2JXCDWp2F3BByIQVwPMTglVJ4okMFkeOGWfLMoFEUaYOqTx7IvRhT4gdklbRdeQwwXI94TuyQu+ihDjMau\
    ncmc9IEwUnyGGIslTdqT8FQT4w0xQW6hpj8CZt+DvPqIyYYoEVMGAhIlSvloZJsoYIRLWAuT7wT91brglcXtO4wTxl9pD3McYrpBE2gQrvhMM5EG\
    6RKQ3txrNrRiwm6XuPFYEK2II7qo4KrVVVdursKDfKCZRJMRqu5iQyzC4lXcFmwKh5TLbXjVHt5buasbdVGJY0FHczNaZKkhlqEHM2V0AaAjWajw\
    tv6k2nlNMCUL8/sJJoGarDbEGlF9geKGoMa1hlgLVJpB9gqnSPbTFg0wGctRwjpDbEQJHQN34I2bDbFF4uDYb4zPIurFNg2n5MRYDjystuPkGAfT\
    Iw/vvMuISw2xE3xwXMAxEAsaYjd412w4YcQ5SwNFVPChpIQmg8I+HtCiKW3zIV3wQWVqhS/oazPP9hLbzBwo8zFwG+AgFowCS4YPtzTo4oATIIgu\
    Wh1Bmt4Rl2PhaUuK/oEWlxg1WcqgExU5hKWlCXU/bIj3iavSCYChCxxQynRxDTe8FEys7wh1hGo7zNl/rSE+IK5LRM7QxQ0814LtTGQ39iNdoAMO\
    mJtMeTvLrXXxQQvcg9v6Q4a4VdzGWeSUVqu6oNr+DLXVaeD2vCNuN8Qd4s4LjQikA7BFvxwNE5ZHWoCzXAZwlpElq1OhuBSKjxriOA4h0UAnuuD1\
    NctXAtAbXdzHrT9FF3z0yapdu6GmsloXD3JPlMY2Jg+TT0FQx5fAdnkYAqfm5tZD+NEJxrJjd13Hbl08yrRm6OJxeSjk30/wRRgXT1liPn7gaeVq\
    JcQzhjgjzvI6JvlqQbtK+mqHpJ2TFoO5GbtEF6ZzN0bjaset4Fme6T6zpX1NLFGFj57EEHqON8sKn9xzML9UFhPtBzqiFunL19TmUy0XRhVfMMSL\
    4iWJpdrWknZcGd7TP4NzPbc3v/hzEmErtiivCPJXmMcmFIVPJ2YxdjOHvt88qCHdtFkIa4KZ/8JtTpVlVt5oNFcsufrqApiTG5dsmT6N+/HLku0L\
    NsZMyK+Kr2via3FLZA18osU3xDe5sw8EIY8oWS2nKHPemVIQg2H4XUN8D8Mwqym8sa0jlCPeEj/QxPcti0pJibVtzLq3oIOAHFmyNbaD1E0u9I9Z\
    TioH0/KmZj6pbZSz/ae8HtStql0BxOrKFbr4uTXZ6w6HlzcHeef9JVhAPnKHUJxfGeLX4jepLYBZZil+h1Xw9zjwJNxEH/0Rxg7YOqQztvgzD+yr\
    rsY6+N+G+Cu2BE2dg/DGvxni7+BOTHQ/XfyTaxF/xOaO/TdTDFiiOTAevwO5/xjiPMjlsqRl1Z7K3XISuwTA4Eyepd3aCXCa1l0Z3BYVCpIJvzPl\
    b9OqBb+Zj9YrFHeju5hl1fjYHeIjfhww07sDV4rDaeqtR3UNdhVorvz09Kguj6vw/7ge1TWoH4BDriJeWlzDDFeOK3ew5hqaL9aptFGGy5BpI/PB\
    6cRrSF3j0taQuiYMAHAof0CAQ4Ps34MlwNCgGICh+CBVzKPLdK+M3hP/mzUE9u9R/BktbWM90BfY6T7+zToB+/d4/jAHL68nqm9mx+V3ifzO588U\
    ArpCKV/VqGBWlazBDfjP0dT6Lpp+lmZEL2f5oZPtorlnaV40dT5fLuTLRWdpMWJoLbHiZC2jKmnOixcuxyvEW6zVZMWiqCrtoRUyWP0mBLyChWhd\
    TcCzKUJbWLEKjIAztO0cBes9DV0UCkRoX4SaI3QwkxWrhyJ02EQ1mmGiGs0KeI5E6Kh7RqCHPpAhfStvlrHFQSdCt1Z67pCwAbj2hYbQXcfuV2a8\
    c2D5e2xOlucjXOWPdtPH4bEaoQdMGJpjRVkPUFYnrZZpJ6jEq8FX8FOsBjZL2ClL+BiXEDlUEb1ahbso8zhlM8mTbnh3LsmM0FOd59/Pl/NkteG+\
    OQKumWbFpf0xyMEE+SDSZfF/giKckCXBTc8zfNO6PsvXComii/9eD8/NHBX4fiUPr1pYz5ZbCRrVyaTBSzW6Lop2ZGccYiXwVx1R4WLxH5okOKEu\
    MOgflHMesFkxGeRTQ+EIGvcYdzLLa9VYmse5YA1QZpW4O1M6uOKn59kIPVdXL7vE8xJfd9Nn6iL0+S3muMmBhE+RKVIxz7L9ntc9d0Toi1aMLJZ8\
    20PrK3JorVfun6fUEK02m/urzEqcofk9wInmi8U99B3TNJmvfiCTlnh+GKEfW+NxfHQ8+lll//NOKpC+o930Xz30W1d0dL3JQ/gPwCzILD0lqfwx\
    OZU/p6ACB9NVEknlr3Q76+bv5W+zV68h7TwtSuysgoRe5cu/oocSshUq0IOVcc/0iwj3BEvjVE8MUz1h+CP0N88/Pf+O6QwWoKlcP1JG+w+gRUrP\
    0Tv1BfTlLiEiIiMitBqsE5i3sje6RF5taaBQ5EeEp1sMi4iR5uTIBDRCptl+olD6TXPXizE9YhxszjNVy/2orEdMRPvPOUd/rcdMLO0Wk3guFgou\
    4j6+G4AZu9kLnFAIJALM0S4xVcFCoZHLYGO9SI3vOk0UasyVyOp7z8NuPC4dlf2lVVmRo9BoPsuLnpjmL+VhfFbMkNBrpYViVkTMKRTzeL04K+b7\
    u8TCQrG4Wyzp3QYyv7/sWVEF8IdVW8ySoxmKrWbgNQKwZoEuUWPX/5eK0CyLkLnGlXK+Z3kyMKkNMLaXtLJAK3a98WYyrU32UvPLaHvMhi1+vVN7\
    eM7TXAXmo9Kjt8gF8Y4aBJ/lIYCZ+LBacxf7z4j5J2gy1vX5fD1jTLe4pEfsyOD+rY+IXaEhouHYx9SSfLF/1FkRGnWcmqzcPWKvOWOtFReJVldf\
    Zq+7uFMomjkVWTnPtELRwn1gZjAbB6kYlPler7tLHASGRbTmBmW8TTPdi8XbEOq6IL0xK5SxnmvJ26cL0RJnlPaIK+AtUCc3ndqyTC7LlRe5y17I\
    eoiKyrJmFIojco/I5mtgkt1RkcWD/CgP8uyIeP9FGv+4nn8Uihv5rxzYFdmcdjN+DcavnLIXtIf4cQ2Pe3MqcksDQDO6hfN4cyPiwxWGWuEq8oq1\
    Yvexj9Myb55Z+7u49sXuiDgWiIh7j9NoM/UEUjVOLRQfN1tDlsu8NJcjb7bc9TbAAYR3utXm84O8WYXiflmbuV6Dy23SewAbXpZqePHhLdbbPxmT\
    rsjmenPk44usPA8hTy5XlD4l8ZYe6aSh3txC8Wkr4TGJfXQyjkqeWmln+r1GwKTzJNMpNTOZCafkcDjlzeNd3Jrnp2X73E8lsCUL1hdr3SIis/Vw\
    DtlOheKclfl52QYnaKFqg9nebFxx4UvNxwvFyyh8tlxLPst/ZV0LxedtCvZYEmMo/x2aqYlX3ZU8W4ADlx2dOJzKV2659PK+aebYTEaSHPL/d7Aq\
    u+SCHQQeXN+ZM8zMnJA7dtZ5ZgD7QT+/P5ld/SvMvMC/qZJyIK9S68XtPL1g7HadnJoFvF14Dvl5YBWK1wvFF+XFGz5eUd9Qc6hbfIUXEJl+FOlH\
    e6d/i5O/xckR8Z1u8aZM+hEn/UhOvJ/wLJNJP+Okn9kP40m1o0GOqhb5ebyYYZF/FUtt/Nx/IfMha9Hi9WpEwOOxZnSh+IUcz4rLdJvTKb/IDcSX\
    MyJ0gtxP+zN4nQMPzTf/q0v8FqE8C8UfSk0eFtfXF4o/8Y7RI/7CCfyGAm+mx8MrwZtmFnN3fc2b2S3+hxeziiy/N0vNjn9EZ8coOav+JWc8z4jo\
    creL9BFY60YK/C3iz2LJHU6NWePBA17HXai2wXfksl+H8eeQJzM2D0a2C9Iv1cd/5x1B7QliPi80YMDMxf1tc3GXS73aMOT28I6sormzY91WK76L\
    sLkn7ufW4l6KJd1fz4yze9dZOua4aZidkV3ocmGpcbkVPbD2aiuJNtJiyvg3bcbG17t2Gl2uxn+vexnmPbMRWD6mGqFaxcO9yNwQUd15CRuaC2sK\
    uq7QpfPfQOw6GC0Ws2Jz8l04HivKkzgJU6igNCDZJBw/AmXMLsQ9k8/PGH0+syn+GXK58kzjUdcQynAVu7yu4fJqhGu0a4zLZxqPusa6xrsmwnhU\
    8M2o+ejfFv+47n7mCPEZRYn/4sUrVQdbG/Yh+KRpSZpIavVb5YeG8k984kl9L6sXqSv4Lx/fDzqTmjrjzwdd2NEHJZIqHZFIajVLCSpx5UzqhjHf\
    fmoPLxD4DIsjtW9KIqmaoBUiNJHK+orfXPoIlwSf0XFU3NMTqazds4e1bXWs83Cmpd09peIkSxXwGRpH65e1ibRYx+5MZIOnITg8l2i48hOM/nu1\
    sReRttYrD68MBZvb9zkTu++1u2sixcySFpMMGRz9N/pgIrG6psZQQ7DNmdBbt715nGVqMNRNaKa8mxIJ7QtOrZS6ubAzraczH3Wd4Gt8xsfRqr/Z\
    gZbp5GEG6Hcm6Ins/fPnvUT4jIsjOOvOpARXdATbknTBxreWvs2cPbj7hFab97gDPQjbnAmN71j90ad5pOMzKY5Q1RNOhFpb2tuggG/bAmNJZ5qf\
    /mfzz3YzMXziK1vxnCNNlvk2tcAG1Jnek2NuedE9lof72MTx9v2fOtCDFQZC5DkTO37gL6EdhUT4jIwjNsotHIjB7s2Z0gv3buu8P5uXr+zEYp0Z\
    6kSpFVqjZMXavvLmX27nPsAnvli3j3UgJpW2zpRGPPf3fXkFPOoLzLjZ0X8TpyWjxJr29iS1vOSpP5+/NocIn/haXl7pQG5lELQ6ksyr/7x+ePKj\
    BhE+8bWcWu1ArBoB+5wpTWnwH/ohCyTxiV+lPfUOlExYB2dS3aWulZnMf+ATP5dKtzuQWteabC698JVTX97Ca+KWXutiU9CBkNLrJWmq+8qeOfoT\
    rhw+8cvZO80OxOp4a0w6Ur/+iy8Em7jJ8YmfkMMPOtFidXqoRkaocKaX86kZQ8t51OMTvzx+9ogzvXam17CvqSVJATd8+oefXs+cBD6+OIIzbnQi\
    2BFm9Q0v387Urv/S0g/PZe4Fn8lx1F6+24kaa6sb9mHFmLBuX9IBd5nv2oyruPHwiZ9WF380JVFncr8p+sDYV3iG4jMljtw/nk1JLvWocf/7q79y\
    s+Qen/hRk/mGA9ktTe0trLB1pjXx+xWXFPFyVNSLEar6QSItW/vlTGps4aS/LB1MhE/8zLjnt46k1sFyIknTLXh0/ocWcb/iEz/6iv6dSCzBi96Z\
    4KKzGXe+xVMDn/jxcg+zvskItrJ6SfIQSViIBS8t+yPPXXwmxBE9OzUpUdW5zhTFGzVffITXKHxK4nm3GX1RhGWgM9U751553yjmIvAJxFH9+twU\
    VGX47zalMnOm3Pbtn/8kzE2Kz8R4HqWiT8rOJO/5w/jPd/CsxqcsjuQfl6ciKW0PJ6ztaG9oPZCkHU686ft+NS/c+MSX9qk1fZJ2JvnOw6/t+Ryz\
    /vjED9SLtyQlCa+vZNVf/Jm/3zsKh6WsxGVy6c6kBDc2J5nfF/1q+xvMj9FzlMj63R9KTs2KKOBM83zFbXtu4IMFPvGr5P17XI7+gUuCDfubW5Ow\
    zScXtk2ezVMSn/gi7j6ahFyMv7UzzUQM3Oi/tx529Y2Im0guEaYk+u+mblffoCWJ5BLRJGI4pHOuPrAlEmklBhON/jvyuiuN0KKJ9BLjw0T//fM7\
    rr6ixSQSS/Qdjf7z/9zVpyfpujWZUCWxRmI2reG9bu8gyE7+H1BLAQIUABQAAAgIAAAAQQCPer1VRgAAAF8AAAAUAAAAAAAAAAAAAAAAAAAAAABN\
    RVRBLUlORi9NQU5JRkVTVC5NRlBLAQIUABQAAAgIAAAAQQA5txwfTwUAADAKAAAcAAAAAAAAAAAAAAAAAHgAAABkZXYvcm1xL2FnZW50L0xhdW5j\
    aGVyLmNsYXNzUEsBAhQAFAAACAgAAABBAFjIKFoFGgEAyB4DABkAAAAAAAAAAAAAAAAAAQYAAGRldi9ybXEvYWdlbnQvY2xhc3Nlcy5qYXJQSwUG\
    AAAAAAMAAwDTAAAAPSABAAAA"
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-broker-config-controller-v2
  namespace: upgraded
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
    brokerIP1=rocketmq-broker-0.rocketmq-broker-headless.upgraded.svc.cluster.local
    brokerIP2=rocketmq-broker-0.rocketmq-broker-headless.upgraded.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.upgraded.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.upgraded.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.upgraded.svc.cluster.local:9878
    haListenPort=10912
    allAckInSyncStateSet=true
    minInSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    authenticationEnabled=true
    authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
    authorizationEnabled=true
    authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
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
    brokerIP1=rocketmq-broker-1.rocketmq-broker-headless.upgraded.svc.cluster.local
    brokerIP2=rocketmq-broker-1.rocketmq-broker-headless.upgraded.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.upgraded.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.upgraded.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.upgraded.svc.cluster.local:9878
    haListenPort=10912
    allAckInSyncStateSet=true
    minInSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    authenticationEnabled=true
    authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
    authorizationEnabled=true
    authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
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
    brokerIP1=rocketmq-broker-2.rocketmq-broker-headless.upgraded.svc.cluster.local
    brokerIP2=rocketmq-broker-2.rocketmq-broker-headless.upgraded.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.upgraded.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.upgraded.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.upgraded.svc.cluster.local:9878
    haListenPort=10912
    allAckInSyncStateSet=true
    minInSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    authenticationEnabled=true
    authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
    authorizationEnabled=true
    authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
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
  namespace: upgraded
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
  namespace: upgraded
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
        rmq.dev/config-checksum: "19c47ac56cc3e4720b028e814075ed59"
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
            memory: 128Mi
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
      - name: coordinator
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /opt/rmq-agent/run.sh
        args:
        - watch
        - ""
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
          name: rocketmq-agent-aeabb88a8c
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
  namespace: upgraded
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
  namespace: upgraded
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
      "authorizationWhitelist": "29,30,31",
      "enableAclRpcHookForClusterMode": "true",
      "grpcServerPort": 8081,
      "grpcShutdownTimeSeconds": 3,
      "metricsExporterType": "PROM",
      "metricsPromExporterHost": "0.0.0.0",
      "metricsPromExporterPort": 5557,
      "namesrvAddr": "rocketmq-namesrv-0.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876",
      "proxyMode": "CLUSTER",
      "remotingAccessAddr": "rocketmq-proxy.upgraded.svc.cluster.local",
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
  namespace: upgraded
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
  namespace: upgraded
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
        rmq.dev/config-checksum: "75353b35f5dfee63ea8b56efd99cf287"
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
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876"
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
          name: rocketmq-agent-aeabb88a8c
---
# Source: rmq/templates/disruption-budget.yaml.j2
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rocketmq-proxy
  namespace: upgraded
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
  namespace: upgraded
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
# Source: rmq/templates/toolbox-deployment.yaml.j2
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-toolbox
  namespace: upgraded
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
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876"
        - name: RMQ_TOOLBOX_BROKER_GROUPS
          value: "rocketmq-broker=3"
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
---
# Source: rmq/templates/topics-job.yaml.j2
apiVersion: batch/v1
kind: Job
metadata:
  name: rocketmq-topics-14cbb1
  namespace: upgraded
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
          value: "rocketmq-broker-0.rocketmq-broker-headless.upgraded.svc.cluster.local:10911 rocketmq-broker-1.rocketmq-broker-headless.upgraded.svc.cluster.local:10911 rocketmq-broker-2.rocketmq-broker-headless.upgraded.svc.cluster.local:10911"
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.upgraded.svc.cluster.local:9876"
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
          name: rocketmq-agent-aeabb88a8c
