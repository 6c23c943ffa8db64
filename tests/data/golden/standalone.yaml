---
# Source: rmq/templates/service-account.yaml.j2
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rocketmq
  namespace: default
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
  namespace: default
  labels:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
data:
  namesrv.conf: |
    listenPort=9876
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
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %replace(%m%n%ex){'(Signature\x22? ?[=:] ?\x22?)[\w+/=]+','$1***'}%nopex</pattern>
        </encoder>
      </appender>
      <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %replace(%m%n%ex){'(Signature\x22? ?[=:] ?\x22?)[\w+/=]+','$1***'}%nopex</pattern>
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
  namespace: default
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
  namespace: default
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
        rmq.dev/config-checksum: f31be0e18b8c0d5ecf1817a1fd5811a1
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
        - "-Xms256m"
        - "-Xmx256m"
        - "-XX:+UseG1GC"
        - "-XX:+ExitOnOutOfMemoryError"
        - "-XX:-UsePerfData"
        - "-Dsun.net.inetaddr.ttl=5"
        - "-Duser.home=/home/rocketmq"
        - "-Duser.timezone=UTC"
        - "-Dtls.server.mode=disabled"
        - "-Drmq.logback.configurationFile=/etc/rocketmq/rmq.namesrv.logback.xml"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=classes"
        - "-cp"
        - "/home/rocketmq/rocketmq-5.5.0/conf:/home/rocketmq/rocketmq-5.5.0/lib/*"
        - dev.rmq.agent.Launcher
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
            memory: 384Mi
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
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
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
      - name: rmq-agent
        configMap:
          name: rocketmq-agent-0000000000
---
# Source: rmq/templates/disruption-budget.yaml.j2
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rocketmq-namesrv
  namespace: default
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
# Source: rmq/templates/agent.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-agent-0000000000
  namespace: default
  labels:
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-options: "PruneLast=true"
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
    rmq.dev/agent-build: "cargo xtask agent"
    rmq.dev/agent-sha256: "0000000000000000000000000000000000000000000000000000000000000000"
    rmq.dev/agent-source: agent/
immutable: true
data:
  probe.sh: ""
  run.sh: ""
binaryData:
  # The rmq agent: failover, readiness and topic creation. It also runs inside the JVMs of the servers.
  # SHA-256: "0000000000000000000000000000000000000000000000000000000000000000"
  # To rebuild it byte for byte, run `cargo xtask agent` in the rmq repository.
  rmq-agent.jar: ""
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-broker-config-standalone
  namespace: default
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
    brokerIP1=rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local
    brokerIP2=rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=0
    brokerRole=ASYNC_MASTER
    storePathRootDir=/home/rocketmq/store
    autoCreateTopicEnable=false
    cleanFileForciblyEnable=false
    commitLogRecoverMaxNum=1000000
    deleteWhen=04
    enableRetryTopicV2=true
    endTransactionThreadPoolNums=24
    fileReservedTime=876000
    flushCommitLogLeastPages=0
    flushDiskType=SYNC_FLUSH
    heartbeatThreadPoolNums=32
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    retrieveMessageFromPopRetryTopicV1=false
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=5000
    transactionCheckMax=2147483647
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
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %replace(%m%n%ex){'(Signature\x22? ?[=:] ?\x22?)[\w+/=]+','$1***'}%nopex</pattern>
        </encoder>
      </appender>
      <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %replace(%m%n%ex){'(Signature\x22? ?[=:] ?\x22?)[\w+/=]+','$1***'}%nopex</pattern>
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
  name: rocketmq-broker-headless
  namespace: default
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
---
# Source: rmq/templates/broker-statefulset.yaml.j2
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rocketmq-broker
  namespace: default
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
  replicas: 1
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
      rmq.dev/mode: standalone
  template:
    metadata:
      labels:
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
        rmq.dev/group: "0"
        rmq.dev/mode: standalone
      annotations:
        rmq.dev/config-checksum: e38d5c19a73c6b3bb5685d43c88a0a0f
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
        - "-Xms1024m"
        - "-Xmx1024m"
        - "-XX:MaxDirectMemorySize=768m"
        - "-XX:+UseG1GC"
        - "-XX:+ExitOnOutOfMemoryError"
        - "-XX:-UsePerfData"
        - "-Dsun.net.inetaddr.ttl=5"
        - "-Duser.home=/home/rocketmq"
        - "-Duser.timezone=UTC"
        - "-Dtls.server.mode=disabled"
        - "-Drmq.logback.configurationFile=/etc/rocketmq/rmq.broker.logback.xml"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=classes"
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
        - name: metrics
          containerPort: 5557
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: 10911
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 360
        livenessProbe:
          tcpSocket:
            port: 10911
          periodSeconds: 30
          timeoutSeconds: 10
          failureThreshold: 10
        readinessProbe:
          tcpSocket:
            port: 10911
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        resources:
          requests:
            cpu: 500m
            memory: 2151Mi
          limits:
            memory: 3Gi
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
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
      volumes:
      - name: config
        configMap:
          name: rocketmq-broker-config-standalone
      - name: logs
        emptyDir:
          sizeLimit: 2Gi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: rmq-agent
        configMap:
          name: rocketmq-agent-0000000000
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: store
      annotations:
        argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
        kustomize.toolkit.fluxcd.io/prune: disabled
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
  namespace: default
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
  unhealthyPodEvictionPolicy: AlwaysAllow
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
  name: rocketmq-broker-g1-config-standalone
  namespace: default
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    rmq.dev/group: "1"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
data:
  rocketmq-broker-g1-0.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker-g1
    brokerIP1=rocketmq-broker-g1-0.rocketmq-broker-g1-headless.default.svc.cluster.local
    brokerIP2=rocketmq-broker-g1-0.rocketmq-broker-g1-headless.default.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=0
    brokerRole=ASYNC_MASTER
    storePathRootDir=/home/rocketmq/store
    autoCreateTopicEnable=false
    cleanFileForciblyEnable=false
    commitLogRecoverMaxNum=1000000
    deleteWhen=04
    enableRetryTopicV2=true
    endTransactionThreadPoolNums=24
    fileReservedTime=876000
    flushCommitLogLeastPages=0
    flushDiskType=SYNC_FLUSH
    heartbeatThreadPoolNums=32
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    retrieveMessageFromPopRetryTopicV1=false
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=5000
    transactionCheckMax=2147483647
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
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %replace(%m%n%ex){'(Signature\x22? ?[=:] ?\x22?)[\w+/=]+','$1***'}%nopex</pattern>
        </encoder>
      </appender>
      <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %replace(%m%n%ex){'(Signature\x22? ?[=:] ?\x22?)[\w+/=]+','$1***'}%nopex</pattern>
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
  name: rocketmq-broker-g1-headless
  namespace: default
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    rmq.dev/group: "1"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  clusterIP: None
  # Pods must resolve each other's names before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
    rmq.dev/group: "1"
  ports:
  - name: broker
    port: 10911
    targetPort: 10911
    protocol: TCP
    appProtocol: tcp
---
# Source: rmq/templates/broker-statefulset.yaml.j2
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rocketmq-broker-g1
  namespace: default
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    rmq.dev/group: "1"
  annotations:
    argocd.argoproj.io/sync-options: "Prune=confirm"
    argocd.argoproj.io/sync-wave: "3"
spec:
  serviceName: rocketmq-broker-g1-headless
  replicas: 1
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
      rmq.dev/group: "1"
      rmq.dev/mode: standalone
  template:
    metadata:
      labels:
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
        rmq.dev/group: "1"
        rmq.dev/mode: standalone
      annotations:
        rmq.dev/config-checksum: b69531873848396f4d005cb2292d2523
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
                rmq.dev/group: "1"
      containers:
      - name: broker
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - java
        args:
        - "-Xms1024m"
        - "-Xmx1024m"
        - "-XX:MaxDirectMemorySize=768m"
        - "-XX:+UseG1GC"
        - "-XX:+ExitOnOutOfMemoryError"
        - "-XX:-UsePerfData"
        - "-Dsun.net.inetaddr.ttl=5"
        - "-Duser.home=/home/rocketmq"
        - "-Duser.timezone=UTC"
        - "-Dtls.server.mode=disabled"
        - "-Drmq.logback.configurationFile=/etc/rocketmq/rmq.broker.logback.xml"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=classes"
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
        - name: metrics
          containerPort: 5557
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: 10911
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 360
        livenessProbe:
          tcpSocket:
            port: 10911
          periodSeconds: 30
          timeoutSeconds: 10
          failureThreshold: 10
        readinessProbe:
          tcpSocket:
            port: 10911
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        resources:
          requests:
            cpu: 500m
            memory: 2151Mi
          limits:
            memory: 3Gi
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
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
      volumes:
      - name: config
        configMap:
          name: rocketmq-broker-g1-config-standalone
      - name: logs
        emptyDir:
          sizeLimit: 2Gi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: rmq-agent
        configMap:
          name: rocketmq-agent-0000000000
  volumeClaimTemplates:
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: store
      annotations:
        argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
        kustomize.toolkit.fluxcd.io/prune: disabled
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
  name: rocketmq-broker-g1
  namespace: default
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    rmq.dev/group: "1"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/component: broker
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
      rmq.dev/group: "1"
---
# Source: rmq/templates/console-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-console
  namespace: default
  labels:
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "4"
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
  ports:
  - name: http
    port: 8082
    targetPort: 8082
    protocol: TCP
    appProtocol: http
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-console-rmq-config
  namespace: default
  labels:
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "4"
data:
  logback.xml: |
    <?xml version="1.0" encoding="UTF-8"?>
    <configuration>
      <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %replace(%m%n%ex){'(Signature\x22? ?[=:] ?\x22?)[\w+/=]+','$1***'}%nopex</pattern>
        </encoder>
      </appender>
      <logger name="RocketmqClient" level="WARN"/>
      <logger name="RocketmqCommon" level="WARN"/>
      <logger name="RocketmqRemoting" level="WARN"/>
      <logger name="org.apache.rocketmq.client" level="WARN"/>
      <root level="INFO">
        <appender-ref ref="stdout"/>
      </root>
    </configuration>
---
# Source: rmq/templates/console-deployment.yaml.j2
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-console
  namespace: default
  labels:
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "4"
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: console
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
  template:
    metadata:
      labels:
        app.kubernetes.io/component: console
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
      annotations:
        rmq.dev/config-checksum: "6b8c6c17645a1c830aef0748f8503177"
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
                  app.kubernetes.io/component: console
                  app.kubernetes.io/instance: rocketmq
                  app.kubernetes.io/name: rocketmq
      containers:
      - name: console
        image: apacherocketmq/rocketmq-dashboard:2.1.0
        imagePullPolicy: IfNotPresent
        env:
        - name: TZ
          value: UTC
        - name: JAVA_TOOL_OPTIONS
          value: "-Duser.home=/tmp -Duser.timezone=UTC -Xmx1024m -XX:+ExitOnOutOfMemoryError -Drocketmq.client.logUseSlf4j=true -Drmq.logback.configurationFile=/etc/rmq-config/logback.xml"
        - name: SERVER_PORT
          value: "8082"
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
        - name: ROCKETMQ_CONFIG_NAMESRVADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
        - name: ROCKETMQ_CONFIG_NAMESRVADDRS_0
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
        - name: MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_EXCLUDE
          value: "*"
        - name: ROCKETMQ_CONFIG_ISVIPCHANNEL
          value: "false"
        - name: ROCKETMQ_CONFIG_DATAPATH
          value: /tmp/rocketmq-console/data
        - name: ROCKETMQ_CONFIG_LOGINREQUIRED
          value: "false"
        - name: LOGGING_CONFIG
          value: /etc/rmq-config/logback.xml
        - name: SERVER_ADDRESS
          value: "127.0.0.1"
        ports:
        - name: http
          containerPort: 8082
          protocol: TCP
        startupProbe:
          exec:
            command:
            - grep
            - "-qs"
            - ":1F92 0*:0000 0A"
            - /proc/net/tcp
            - /proc/net/tcp6
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 60
        livenessProbe:
          exec:
            command:
            - grep
            - "-qs"
            - ":1F92 0*:0000 0A"
            - /proc/net/tcp
            - /proc/net/tcp6
          periodSeconds: 30
          timeoutSeconds: 10
          failureThreshold: 5
        readinessProbe:
          exec:
            command:
            - grep
            - "-qs"
            - ":1F92 0*:0000 0A"
            - /proc/net/tcp
            - /proc/net/tcp6
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 3
        resources:
          requests:
            cpu: 100m
            memory: 1280Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: data
          mountPath: /tmp/rocketmq-console/data
        - name: rmq-config
          mountPath: /etc/rmq-config
          readOnly: true
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 1Gi
      - name: data
        emptyDir:
          sizeLimit: 1Gi
      - name: rmq-config
        configMap:
          name: rocketmq-console-rmq-config
          items:
          - key: logback.xml
            path: logback.xml
---
# Source: rmq/templates/metrics-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-broker-metrics
  namespace: default
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "4"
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
  namespace: default
  labels:
    app.kubernetes.io/component: toolbox
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "4"
data:
  broker-groups: |
    RMQ_AGENT_HEAP=${RMQ_AGENT_HEAP:-256m} exec bash /opt/rmq-agent/run.sh broker-groups "$@"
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
  namespace: default
  labels:
    app.kubernetes.io/component: toolbox
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "4"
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
        rmq.dev/config-checksum: ac4130a56996c51b0c5ae394a02918d7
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
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
        - name: RMQ_TOOLBOX_BROKER_GROUPS
          value: "rocketmq-broker=1,rocketmq-broker-g1=1"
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
          mountPath: /home/rocketmq/rocketmq-5.5.0/bin/broker-groups
          subPath: broker-groups
          readOnly: true
        - name: rmq-agent
          mountPath: /opt/rmq-agent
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
      - name: rmq-scripts
        configMap:
          name: rocketmq-toolbox
      - name: rmq-agent
        configMap:
          name: rocketmq-agent-0000000000
