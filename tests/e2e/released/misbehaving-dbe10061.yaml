# Rendered by rmq dbe10061. Do not edit: it represents a live cluster.
# rmq render rocketmq -n mq -f tests/e2e/values/misbehaving.yaml -f tests/e2e/values/monitored.yaml \
#   -f tests/e2e/values/small.yaml --set broker.jvm.direct=null,broker.jvm.heap=384Mi,broker.resources.limits.memory=8Gi \
#   --set namesrv.replicas=1,console.enabled=false,broker.persistence.size=512Mi \
#   --set broker.config.mappedFileSizeCommitLog=4194304 \
#   --set-string 'broker.config.deleteWhen=00;01;02;03;04;05;06;07;08;09;10;11;12;13;14;15;16;17;18;19;20;21;22;23'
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
# Source: rmq/templates/headless-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-members
  namespace: mq
  labels:
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
spec:
  clusterIP: None
  # Pods must resolve each other's names before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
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
        rmq.dev/acl: enforced
      annotations:
        rmq.dev/config-checksum: fc7ce1e1cb3fd593e19dd689f8f077b8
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
        - "-Drmq.members=rocketmq-members.mq.svc.cluster.local"
        - "-Drmq.nameServers=rocketmq-namesrv-headless.mq.svc.cluster.local"
        - "-Drmq.cluster=DefaultCluster"
        - "-XX:+UseSerialGC"
        - "-Xss512k"
        - "-XX:TieredStopAtLevel=1"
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
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
        - name: rmq-administrator
          mountPath: /run/rmq-administrator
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
          name: rocketmq-agent-e3bf883b7b
      - name: rmq-administrator
        secret:
          secretName: rocketmq-admin
          optional: true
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
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.mq.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.mq.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.mq.svc.cluster.local:9878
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
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.mq.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.mq.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.mq.svc.cluster.local:9878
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
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.mq.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.mq.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.mq.svc.cluster.local:9878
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
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %replace(%m%n%ex){'(Signature\x22? ?[=:] ?\x22?)[\w+/=]+','$1***'}%nopex</pattern>
        </encoder>
      </appender>
      <appender name="stdout" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5p [%t] %c{0} - %replace(%m%n%ex){'(Signature\x22? ?[=:] ?\x22?)[\w+/=]+','$1***'}%nopex</pattern>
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
# Source: rmq/templates/local-volume.yaml.j2
apiVersion: v1
kind: PersistentVolume
metadata:
  name: mq-rocketmq-controller-0-store
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    argocd.argoproj.io/sync-wave: "1"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  capacity:
    storage: 1Gi
  accessModes:
  - ReadWriteOnce
  persistentVolumeReclaimPolicy: Retain
  volumeMode: Filesystem
  # Reserved for one Pod's PVC, so the scheduler places that Pod on this node.
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    namespace: mq
    name: store-rocketmq-controller-0
  local:
    path: /var/lib/rocketmq/mq/rocketmq-controller-0
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node1
---
# Source: rmq/templates/local-volume.yaml.j2
apiVersion: v1
kind: PersistentVolume
metadata:
  name: mq-rocketmq-controller-1-store
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    argocd.argoproj.io/sync-wave: "1"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  capacity:
    storage: 1Gi
  accessModes:
  - ReadWriteOnce
  persistentVolumeReclaimPolicy: Retain
  volumeMode: Filesystem
  # Reserved for one Pod's PVC, so the scheduler places that Pod on this node.
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    namespace: mq
    name: store-rocketmq-controller-1
  local:
    path: /var/lib/rocketmq/mq/rocketmq-controller-1
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node2
---
# Source: rmq/templates/local-volume.yaml.j2
apiVersion: v1
kind: PersistentVolume
metadata:
  name: mq-rocketmq-controller-2-store
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    argocd.argoproj.io/sync-wave: "1"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  capacity:
    storage: 1Gi
  accessModes:
  - ReadWriteOnce
  persistentVolumeReclaimPolicy: Retain
  volumeMode: Filesystem
  # Reserved for one Pod's PVC, so the scheduler places that Pod on this node.
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    namespace: mq
    name: store-rocketmq-controller-2
  local:
    path: /var/lib/rocketmq/mq/rocketmq-controller-2
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node3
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
        rmq.dev/acl: enforced
      annotations:
        rmq.dev/config-checksum: "0fe5d6ffd368bf404da113ad9c841719"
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
        - "-Drmq.members=rocketmq-members.mq.svc.cluster.local"
        - "-XX:+UseSerialGC"
        - "-Xss512k"
        - "-XX:TieredStopAtLevel=1"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=controller"
        - "-cp"
        - "/home/rocketmq/rocketmq-5.5.0/conf:/home/rocketmq/rocketmq-5.5.0/lib/*"
        - dev.rmq.agent.Launcher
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
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
        - name: rmq-administrator
          mountPath: /run/rmq-administrator
          readOnly: true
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
      - name: rmq-agent
        configMap:
          name: rocketmq-agent-e3bf883b7b
      - name: rmq-administrator
        secret:
          secretName: rocketmq-admin
          optional: true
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
      storageClassName: ""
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
  name: rocketmq-agent-e3bf883b7b
  namespace: mq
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
    rmq.dev/agent-sha256: b3a9f728d1fdfa9e3a53466c03e31452ffc2533775f4ce4f62b84d58cb1778e8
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
    in-sync | ready)
      # A broker that would lock out the clients of an open cluster only replicates.
      [ ! -e "$state/rmq-open" ] || { cat "$state/rmq-open" && exit 1; }
      reports ready
      ;;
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
    [[ ${1:-} != topic* ]] || sizes=(-Xmn12m)
    # The code cache keeps its default size: in a small one, Java 8 keeps evicting and recompiling methods.
    java=(java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:CICompilerCount=1
      "${sizes[@]}" "-Xmx${RMQ_AGENT_HEAP:-48m}" -Xss256k -XX:MaxDirectMemorySize=8m -XX:-UsePerfData
      -Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=1 -jar "${BASH_SOURCE[0]%/*}/rmq-agent.jar" "$@")
    [[ ${1:-} == topic-sync ]] || exec "${java[@]}"
    # The sync's Pod stays, without a JVM, until the next change replaces it. Its readiness probe waits for this file.
    "${java[@]}"
    : > /tmp/rmq-topic-sync
    exec sleep infinity
binaryData:
  # The rmq agent: failover, readiness and topic creation. It also runs inside the JVMs of the servers.
  # SHA-256: b3a9f728d1fdfa9e3a53466c03e31452ffc2533775f4ce4f62b84d58cb1778e8
  # To rebuild it byte for byte, run `cargo xtask agent` in the rmq repository.
  rmq-agent.jar: "\
    UEsDBBQAAAgIAAAAQQCPer1VQQAAAF8AAAAUAAAATUVUQS1JTkYvTUFOSUZFU1QuTUbzTczLTEstLtENSy0qzszPs1Iw1DPg8k3MzNN1zkksLrZS\
    SEkt0yvKLdRLTE/NK9HzSSzNS85ILeIKKErNJawKAFBLAwQUAAAICAAAAEEAtTL1eVUJAAA2EgAAHAAAAGRldi9ybXEvYWdlbnQvTGF1bmNoZXIu\
    Y2xhc3ONV3l8XFUV/s5sbzK5NMkkk1JCZS1MJkMCCrWQUmgSWqYmKXa6mEatr5nXZNrpTPrmTWhxt7XuC+5Ualurxt0W20lCaEFRQVDcUFyL+4q4\
    1AWwMp7z3pBMJhN//SNz77n3nHPv+c53zrt56Nm7TwK4mho0uAiNCWOkzdy+o00fNNJWW7eeSw8MGaYGDyG0VR/R21J6erCtM6Vns90ZPWGYhEB8\
    7ZpY78pNa5evJFCMcE5nJp219LS1Xk/lDDcAIszrvWnDpmlNXpXztAHxZGQJNd22+5yVTLX16MPthKp4cjCtWznTICyaubu0e/oucctMpgfb+zuW\
    sY2WtSX2V1ti0Z3MWrzZULa01LHxWMZOi7DA2U1m2rp0S4+lh3MWuzb07aziTaYTxk5WHc5kUjyYRpYtfEuT6aS1jOAON69nHG7aOWAMW0kOXkMT\
    of45f7HVUzts25lJGAEQnqdwAS7kWw0aVnxX1jK2z0B1Qbi5uyLg7QG4cbHCJWJcxca36CbnSlwuUpiPywjnhecwbV4vxos0NBPqpsG4Wc8OMaoB\
    hNEiLs6tAuEKhWooDW0cybTqctPUdwl4AbSiRfSer1CDWj+CcoNrFBbjhRxlZthIs4/w7EQ1z4mzeLtWIYh6PxpEWKrQIEJIhBsUQiI0itCh0Ij6\
    ALqwQsNNhPlz+FRYiZs5Vp4n1qWzTCgjER/KmJadtJiGVcyU8iuK226FHvQS/GLZscsybIMOifEWhRdjDSEgW44FwRuONfd3VGEt1mtYR7jIdprm\
    Gw0M6WbWsNi3nk7oZqLTkbMKG/ASNly3dsWmJZyz7lkWRU1OeAwbJS/9hAvC/R1za0p+CS9TeDk2Eapz6WF9YJtNAIInzBesho4BDZu5SGcUlEIC\
    EiIDR1hSmrXVm7caA1b77JXm2UvVGERSwxBX+8xKU9iKcznWgZShmwGkkNawnZEv4xVjksEwwadnxYoJHe6veHCpc+dYUyELtvAnLcPUrYxJaAyX\
    asaK66w9gp0abiUEZ+8q7MJtjFXabgkN4QpBCjtepfDqYkCZrCEeX6vwOryeoA3p2V4xFrpsZJjjFqeAEV6rb04ZGvYQFj7HVaGVHffqnDXF2AB2\
    o0XDmwjnlnJ6pspevEX48FZpE1PlVKpiM6ELb1d4B95ZZHF3hokq11olDt6tcDveQ6i61WTIZE8ossqxe5/C+/EB3mS7knqJi+GHFO7APkLANrQ3\
    xTLGlrx7p8J+2XXcSoSyekDhIA4xXvYqj8xih6uHFT6Gj7MDOYmbYnjO7iD1JeCMKnzSZreVmQJQGPBphc/gswS3nmBHoXAF4mwUvc8rfEF6gieb\
    vM2QhaMKd+GLbMi9VAxjFZKu4TjB1d+hYYzQNJXA3JYthmkkSq6pYYIwv7yjdOSSKe6/fkwS/MVPXmsA4zghaTzJp1ZqlOtF4z6FL+HLUhPD3FIT\
    c/bUyie2i4uvKHwVX+OTrYyzKcyebcK6D+IhDV8n1JR9PhQexjcI9YzQGiObyZkDxvKsEzCh+f82+dIUBpDHIxLxt5jd4YoqDv8ekZ/vKnwPh4ok\
    XJFLpXYRPNv1ZFpKu78SXhoeI1w2vbHG2JLi7CVHjNXDXN/yAZ76Egv5Wvz4MSHIb55WfvO02m+e1h4+QTZ/qvAznOLjU/ztLPbQRRVDLQOr3Y9H\
    NfyC4eqvjPGvFH6N3zgf7x7DGsokCDdW8Nxf7nnGWaYTXJvjgRn6O0JtOXED+AP+pOGPjPdclgpP4M8EXzI9ktlmEK6tUDn9Z9X+CdqwaUiG/Pgr\
    V8FMXFex+nKZ+fEkISSobkhaQ3HDHDHMTqcmNPyDcGFZ1L0Za0Uml06UPKLCZ5OHpRF53VVtSaad9Mln9CmFp/EMQTON4ZQ+YAiVOjsr1kIMZxT+\
    i2dZeUTesau3MLcqYFPB2E9gQFvtQq+GTi7uMOQW87PBkc29fK+Z6A3prWuMlL6L70WaIr90Op+xI6enskwpCiiqlhLXmFK9+nZD1s5RNE8IrG3J\
    mM7aaZwIgKhOUZDqCdUJg8ExbHAql3F/Ryw2m9+4CgQ3AD/Ogxc+ljQALluuKpEDCKIaiuVzbHkegvJWnJLrWA6iHuDfhuIYKo6N9hiAS96j/LsA\
    gAfEJ5wP8JoLBKA6Mo6FeVw0hkuPAoCtftks9ad47gFwf6RlDJdHJhHuG0PkOKI8beXplcdxVST4gnFcfRxLIsHr7El7JHi9PVkWCd5oT5ZHjmF5\
    Hp3Xj6JlErG+CMvL8njRGFbfhfgY+np5IXpFZAwvncAr3Niwx1U4f3/hMV69agLMH+0EuvrcLC6J93l4aI/3ecVHvM8nruPj2DaBHYTeUdRdMYEc\
    4T509UTzeCVLryHsKzwhYRLeAOASeApYBbcG0uAm4PIClsDjiNAwAobZJU/BcjzoFM/9PDZMYjeH/8buSeztY2je3BN1QnxbHu9ygnvvsigD/EHP\
    Ys8oHi7Gu9gbDXm9B6HxmjfkzePDLB5GUyTkZSiu80UX+E6yDQ95fGQUt4e8/gMIhLy1voNoiIoT54Q9HhpFNuT1HcD8kFc7gDrWqXFUgwex0FaV\
    JT7KN8qhjeOjtscbeLHqEObxoA5D8/KeZzFrXFy882ItGtLuRHXIE9ISckeNr7PHVwj59hce51NDnoWHCtew+6mUOp5b8vjEkSmAxxEsoA1eG9Hd\
    GvYSAQXUw1eyQiAeC6CyVZeMF6raBQXUVNjS0FUAyjbczgb5626kM/BQAY3wl2iUnFa+7pz3DLxPw+OCS/5DmVUFKbh5Dehq4tw1CSmFifLnADCB\
    T7mwQdZFoc5h7ecIHoYwIGxltQkccTEpj02j1Aj3wvUaBgvwySXkKiwRAvKfIMg++Ur4QQAunWT+TyLfF6RJjPcF7x7DPZE87s3j/jweGMM3x/Bt\
    8QwE5FlYsezdUvZN9/h7IlwX34k66lV4FN931OUarP4D2+BqlghAeBLERP9h8Ed5/CT4uOcEHuxzB38ez+OXxMJvuSh5/vsNR4vensTJs/H2F/H2\
    t6K32Jze/o5TcJd4O13sf/+0vTbBbXutEa/czriXRdivE5gH/3KMHRzKTHPw2Xj0Sd8RRFtqW2vb8vj3OP7D0AYLDrYTRHbSelrqyZMn3z7UtAQp\
    T1U8vwP+lnFSR6IPQE3iNHcBqrk30hJ1R0/mqXY6zQG4z+B6Dcc8CvgfUEsDBBQAAAgIAAAAQQCUf3EAlQEAALcCAAAcAAAAZGV2L3JtcS9hZ2Vu\
    dC9oYS9SZWxheS5jbGFzc5WQzUojQRSFz3Uy6Y6JM078G+fHfzAi2ht3CYLEKEJjhyQIcSNldyW2tNXaXVF8LHEhKPgAPpR4LUVF3bgoiu9ezrmH\
    c3d/fQtgBXMW+gijgTx1kqMTR3Sl0s6BcBoyEucWMoTBQ3EqnEioruPtH0pfE+x6w6vXGq02oei+rps6CVW3TBioxirVQukdEfWkjRwhz+7LnTg5\
    E0nA5G1sNGutvapXb9sosILXXqeTSl2Nj88Jua3tZmvNdWvrhKWnEz0dRo4fK7+XJI8hhY6PQt9ZM19DdiRPfVlmbTPsKqF7iSRsfkVbcT+vobzK\
    rnbFj0IV6lXCt9LCDiFTjQNpYYSw+IUb/RjGWAG/USRkK8YwB8KfAgbwg2CxgTIdD5XeRHfDVJf5KObfTysf+ue0Jt5BHAUm6y4h99x8KyaMlD5I\
    jCAbpltBJAlWIiMpUpklsB7gN47vyIJXTH2wmfvfcJ6Z0zP/NDzIOxu/UARhCMAYzwAgf4Ph9hVGLzF+wYgM4S/+vcj+M09g0synMG3+mWeeZTMA\
    D1BLAwQUAAAICAAAAEEAIUy47XQDAABZBgAAHwAAAGRldi9ybXEvc3RvcmUvR3VhcmRMb2FkZXIuY2xhc3OVVNtyE0cQPYMEI6+XgGUuJlflYrLy\
    RQvBudgihFg4lBMJO8jIcUhCxqtBWrTaFbOzSviXvPNMHmRXUskjVPFJFEXRK4mSsARVPEiz6j7dc/r00T5+9s//AJYgOA4xnKnKtq2ad+1QB0ra\
    VyOhqsVAVKXiSDLcCFTNFi3h1KWtAqchNUF3VdCQytZK+KFwtBv49t1IRtK+Im+LyNNbg4TwSjIMRU0W6tJpFN1QS18qhiMXXd/VlxgSVrbCkCwE\
    VWkggQkTh3GEYTqUerV7TSHwtQo8L646ZxVfw+cgPp+txC2PmjAwmcKx3rA5GjbXHTbXK9gUSocGpjDNkWY49UIQIu1ruyginy5TJk7gJMNJj7TZ\
    dnW9LFWbLvNEGMqQYdYq3hFtYXvCr9llrVy/ls8OhbrAfAqnGbjrh1p4HscZhmMHIBzvMMy/wZAGZvCeiffxAcNETeqS1PWgynB5DKGbI4SGKSp5\
    25OOtnsd8hwfMhwfpDd271DWwMeY5fiEYeZVlSbO4lPasOu3iSrDslU82IWYjISyoyEDWcxzzJEdBrmtugr+ELueNLGARYYUDV0QUSgZTlvUZBSY\
    n4CN8xznXpqnfI+82DTxGS4wJIJI03J71W5gb5JemlSToklCfE6tD4q5GrleVaoUvmS4QHZZ7NplJeMI3w90pr/jjKvDTCs2GEUyui4zvTWuZAws\
    YTk2+wrdO848lRhx0cTXuERiilZL+lWGRWuscuPJ5eMWl018i1XSSQe9JMMJa7SEsFfwHccaiT1GBRNXY6a8FYc8n2N9+J/iODIMaf3NXanCFH5g\
    mKR4rtkLGLBRMnENGxSnbW2qoCWVvsdwdszgY6n9iDLHdYapQe565Gu3KU1s4QaDQX37EdKT5hsBdrtsm/gJOwzJuvA0HdZ6tsJxc2jm9Y21Px3Z\
    it9dHL8SxaFGPZu7bblB/EUMGcLeIkEG2KLrN8gRa0oFiuFoWQunURKtrdiPOA+GBADgEFj8vgMDBzBFJwNweG4PqQddAIOByX76LwImAdyam9+D\
    mX5rH8fTp5L/YWYnkX673MG7jH5kdhLz9PzR9n0slxY6sB6BL9wHjx+v/Y3cv1jaSX+xh68WO8h38E0HhfT3+yg+hLGPzWQHlQdIEKdZWPi5f/7S\
    P38Dw+8Apkk/juxTTNJ3gT5PMAs8B1BLAwQUAAAICAAAAEEAhFofvxwAAAAaAAAAYQAAAE1FVEEtSU5GL3NlcnZpY2Uvb3JnLmFwYWNoZS5yb2Nr\
    ZXRtcS5icm9rZXIudHJhbnNhY3Rpb24uQWJzdHJhY3RUcmFuc2FjdGlvbmFsTWVzc2FnZUNoZWNrTGlzdGVuZXJLSS3TK8ot1CsuyS9K1XMvTSxK\
    8clPTEkt4gIAUEsDBBQAAAgIAAAAQQA+A50Lcp4AAEZxAgAaAAAAZGV2L3JtcS9hZ2VudC9jbGFzc2VzLnRleHSsOvtzE8nRTZAl2zwPw/E6OAGG\
    W98B4pHLEURdlSzLILOy9EnC+YBUuda7I2nPqx1lZmTj76v8lD8m/0z+qHTPrqzXrKQjKarMaqanp9/d0zPwnceOcqL7t5zjukzK3BYLfSeQT93A\
    kRK+Nc/C5d+cIycXOGE7Vz34jbkKLpZ3m6X6XsHe3y3sVhtwZgeWEYWy/ZDB8hs38ENf/QpnrY09SBW5x+COxtFXfpBzeej2hWChyjX9LvuAoJBp\
    lIrV3a0GfG/PBMxDRvFdJ+QSUtbOxg6k3+itRmlsnEjFurAcIhitQzIQ8GzA2/CTZY/AKeGH7Xw0EjKVK+OfgucJ5D2PhJ/lfQXXommf52oIrXAN\
    c7p5uD6JZrPvBx4TcAXl98RpI82vsx7Kj3lZuGbYFfGnnV6PhR48MU3bCRvkIZ1tCd7NwlUT3XCxzdQ7Lk9/X7WmUeVhWfHoE9YM7EGmRz+CEC40\
    lOMeVpxe0zkIGDyYMJAK6x4wIddtzg/7vdiK7swEglTLDz2jIjY+m1UBq6UvLuspn4eI/RTkQ3gY8uOQmD2dh/PlMGSiSIQwNGgzKZCOafnOPB8z\
    slyrV2ulevMjXDGI8EIRyVFOqPacoM/gHKJ52o3xX6iXtuulxrvYO86X/rdWrn+Mfy2FTpehU40Yuu1LlYeVht8OHdUXDNYnJt9ME/ArWkKg2UCf\
    mSlyxOyQKLVILo1grjg49358wLCTgRaDln4lilbxkwdHzCsoeLkgYj1i84ilTKW8+6FZasALa1I+s5kkh9q2FhHbfDyPjCGoePr5zpEd5AjFKhht\
    wzwKMZ/gHPpeTfAeE+oEHi3k1XlYOnaU24HHRnAzqXk48xguT4LDkuwFvoIfjK5l2PnykM2CEM6JhLQjiR94aCH8RMxHaiYN9p61Mc/yzop+CE+t\
    BLAxgdT7YUhRJj8SQdokeMG6XPkIUQx8/A1pz8GRECzLsHoMZbMjmOMhp5NDKCvlCAUZwVqCyY5OJntwcZxDWPYVE47iAr61Rtkvx8N5uDI9CKmQ\
    fVEUeKdlCBfGfALO9voKXlnTgNMjJmwXxx0IMkcUi6otWEN2Jr0LMh1H7hJpF9CqleOHMgpd1wz7ozWnD9lJgyn4Zox1HMlDSjGp4M+Jat0ZXdHq\
    hy7FZswwzPNdR7ExMdAWy6TiI1ZuoUnNXEl0LQ+oh5uWMRQR0MrzF788fYb/nkOa/a1PVcylZ69H/+GElpaEG2MMFnkQML1tHq6ahiEtoyx5e2xd\
    NJgbFAh/SqBtnmSuJ2CEZSc8qVCooEqre+A568/hdpIGkqNYwN1DmbPxb6Pf63GhYKXniENdUp1ifoH2vmOIIp/gbJspDG2LmedKgHanbewU80vY\
    MAtmMsvQZpc3OVdSCadXYarDPQn3h5v44RE/ZDlb48V5p+W4iosTONcd+fEvy55aEiF754RewE4j1TS3SQubJz02dzJ5yzlrN6Zni04QNHwyjvNt\
    lFcQbJ7sOl3yW6OK1iyDKB8uJAW4OxsM1ifMjehoMHHExNu+I7y4cLo7GwrWuWjnnJ7jdlhOoCUyhbCnUb5eK75DaiBdtKuN0hasIKZiwCXzYLVZ\
    rpSqH5r7FTxylGGpXipsNeDhjKxfDhVrM0GlxTdTo/B8JiE9wRV3eZCrYwRhUtE5Bh2jvGHADxmfqsEggE3Lns1e/BEJZNruhq4rGTqtr05yb1nI\
    hBM04t/DaneVis420Ybhjb7DU0lLOM+++KrcanQcwTxTVWDc2+jcxiME2qKus9HgRuf1WB5eTlqhMfKR/EaC3+0Jw4kFH1mN+58Kdt7+xP1Pv2ML\
    FDlrU/knYpOl2LaIadNGqwqP3UyXLKOWiREvYA5qFqU7+H5gfbITKiI6MTBB+O6aIQYihJRVRqgzryHlkpXumcxhNop8eSMZQvZ4KFGD38+BgBVf\
    Nvpau5Bu+SzwMI1PoP1NomJ28A9mw4QZ85k5GU9KUd2TohFK28mAl92gTxqlrBSdeTPxoY7qoMmzkz70xSvgmqlYkLAikbaAKY6KNLjWVG11blDe\
    YKCnCseElSL6jZFGg+qwbEyGzMIT0zbJ/YTX2b5khAL/UvzIyiiAPM3+xVedbKFoPx4bzwpGKGkFvMkeCH5Ig7yV5TgiYjpoOXk9QXWzfqgxSHEU\
    R6vXiIzB5azHXZlzdVkvn3Y9SFHMgutJjYBLHt9kLS7YwKptkxkvGNTjkSLvdjG7oQ8R+kILaT811n/899B/PVU/f9VKyFB85p7ufpUhpQQ1KRzP\
    K31R2+R3OiJ8gsdTIbcXYDQkK6txodZLZHJskNkfLQYNeRPNUnHBch0n5/QVl8e+cju5An429Oe7AkVV32VwAaks8jDUtq5PjzOxvSsMgXUknE0j\
    LEfj689+J+ZPkBmw9+McMWz7X05Ftr4ILDyZScgWazn9QA1FtKRXzcMdU5CplCqbpXoDbiT2EzJbpd1ywSYQcw8Y870v4ypsyfG6voKNhWUHl9EW\
    Gxqk2HFwNIAHg2Aa+jznRoMyNwaDyWQOBKSl/jmsQEKmYhAMFhMjujU6DCf63JcQZ86JoSBhySW24V5ybRKrep6n+j0W+CEbrKzFvyGNve96qQlX\
    hxJp+QHL1RzV0XKv9Q+QGrg3v4BKS+YKpiDjRWqDb3OiHxLZT0hpoS9V1KNYm95KQt4Q7j4b8qyRzlriWXQu2QZ85MjPflfBhyvIqubL6IpkalIF\
    ry37q3RHm2bYF+b2FYMDy/Y5GZM6GRhsLrbU6Pwk0CWoEPkPksGjxXaATDwN31kbiVTl4UbSFFzQ5LCBr9ya8rCht9wac6KxSaxjh99pHTck1Mwd\
    gK+VCrWERKSWLLJbnlHqPDPt4CIeNJLCARfUvSXTHZ6wXixIU1wx6IT7z2bHl9kBSSFjntQV2pgH/iCzctDuf5zlIoYgSUTFVMjov2FlRytq3MO6\
    qsmzAVNZJxwruBKquMfZgMowX00XYXSWNR4Bv5/jQxST9MnDQ8f5eq1RN2NQjUi4Nua7cYsdT+1TY8MK+T07gTszT0awjFIRxDakdN93uedIecxF\
    VB9tcu8EUtbG501YRmH5LZ/RjdlEmf95E4k9vScrV4fWMdKOKgcBaztBQbT7XSRkCLM2hBkOXpmOeJCJ707AshaMuZNRfBv/SDhPjOoukdLNTdNK\
    4vjeaHYVkvxaoWYc4RWj3xKWPjS391/BLXsKNAbBHG193kyeplvU1Z/WAWCVUqrjMiQMXi3Wi5geOm0jPoPsuN63+oJOa1oCcTa+lQwB98Zlssvx\
    TNqhqaGKlo6FrxjcNMmPTGIPlp7qRv+N8flqj4XVCMXbhLWf7aQlCXpeanHhMrhumTPlJAlF3juJSciOzQw1PIQ4V2hWK+XifqW6V4L79jz4PKSo\
    VQ8fjbQY+bWN1CVze1HxwoHkQV8xGsAwZYZboes2h7raKCAMgp1JOdh+eBhzmcaDJYW8F5aZxKSFFKfuTJehZCqDTJniqD6oGRHP03QyWpSz9QlV\
    uzZ2dcWPyYb1CYna9/pO1yMfN0ChYUxGx1KPR2Yeu8j1hGlYtQuN5n5pt1n/CDdHwqFgbfaFWFNMhKgBxKL0KkgRf5A+cFzqI99ctf7q/f/zx89f\
    /X3jyfBz9a//B9cTsEEGE3EPkZh7O8lErDEiIBIdcw973A8VrB6wth+GuFTCkkvjkOk6Cr8EvBzFT5GqQak6dJlhl0q0BjtRCTOw1BYcOb5mKjzy\
    +nJFMrp/M7frdyCDAVRnmD983pzS1xH+tTnvDfVlnIYbYxN0/irE7acr9ZJdLWztDx7sUOs8zWihhHXzW5tNuiNC6v6nz/oM+0MLQL0x3cTSdT6m\
    WmoPwSMzkpIunbmIz7UoLyWcUOp7qftJ3cbmACQPZ3vcg7UJwBr38qRtt0Ol/ff2pGwoqilW0fN0qdJhTqA6daZ3vWMmdLuv+gKBs7Om3/yILL+y\
    5tNtIBid1TKipljEvDFpw0rIjuOL7EfWhpmkaH47ugfLw92Z8pewhiiLVMR50cIa5wHY1iK4NxbU7dmQH8M5egQzeOy1rHjFDwJfQqrHpYLr5hv9\
    Pbg/3wThLAZFvHado+6EDe6OX+kI0e8p5o28K6qUbbsc003UBgH80dqZ+VjNfCl6ZZoAuDOTZkjzsOljBMtZdkIASHhIsb6IYiAlWejBL1b5a64E\
    9sBLpqq88xU4zax8M+UydETVrzg2dQsaLooIQT0apTqYnO2d9m5Ysj5ROr09w30h7cstHjJ4nswRIjGSl5b9A2qKvTRb8OygcqFF58JOTbCG4j1I\
    Oy6ZHbxKJsPY5qAHaf0uE7p/FXDHe6szU9aaCYxCGVTVf8Qtv05le/DDnIuf9WpfYYJnGACq+/VSo1bdbZRgw15wWR7+wFtgWwvDL3BXlZ0Xp6E+\
    w7Q/z93AbCn35y88Vcif4LYhnmm1kszfJpOXsMpI03C/nzGdzGdMX1/ycPAT1+yUF1lzkYeaCKpw28wzvTsisMzAUu6N49z2W3xgtYMz3u0ZIPBg\
    iF2wVsBcajcd8aitG/fLYKlZrZWLsEItUnQ+34XzH3bf71b/srvf/FgrwbkPu41aqVjeLpe24Ipdrb7/UBsWU7sNrPCinhEXcMUQ7pfpNYrnKAfO\
    S6ZIJnLzpOzB2sTryB+pdlhSJz0m4ee5LyeNz0FX6TgaP+RYjoIf8+DS5AXjg/EB89NSy6Abc9XyaMSgIin7R6zaY0KLeZhBqWZ5H70o+xlrlsWe\
    WK5HK/Z8doyZs8ukdNpIYe1U5N9N0CT4lxOdwEMnkKaXdQbRGbN0m6lKrLlBnny/ELbPi72NWivaZTxf7TdKzWZ5921jv1KowRru2iQjrGhOGb0I\
    gguU13zBopc48MtCVJSnX2vebIueGz2hbMSWWHFC3EXgFryvWIFU56sTWNIX8/CrNfmswyi8aS/THb08pI6F04OGmV7zGnu+y1LGmuztvEXO4lwk\
    yfRdhjYoIB29YYI/mwLNIluRHyxK0ppB8ZDRIaXaguWBZnXfkR5ELSqYSO2LmlWa+pvVEG4kIYJbdBfXP5Cu8Mkx45DMw5bfhuu+jMNnbIBV4TER\
    nMD5g+gtSvSYL625krBuLfJKeFV3wDUmoyYWiW70uJoTBqZbUfBq/s4JgW1t4tEzQUIaZYKs6QfckYeUt+DShKDg6sSA1GtTFLNNBC3Y0kxtl7er\
    cOYn3Q6viviqF87sQ+ZhvYQNmIdwLg6KOhxccuMEl9WNhyysZmODl1l4lkVHpnsDLazH2QPmOn3JqP3f+Xdzb9bcRpY1iB1VcV9FSqJ2KSVRpaQk\
    klpKqipCqmoQAEVQ4NIASFVRVR87CSRFtEAkGglIxe7q8TgcE3aEHxwev4xjxo6ZiQk/eXnyEv4B/g9+8W/xOefeXADcXACpeqb6+0Rk5r3n7uee\
    /Ri2ZmDRZuNU4/UTNhjTwgaD37AJxjmVqfh0ByJgXSo7QDRaxAQi3cvV/GWUR8xXJwHXQ7/DON4YWfaxKJlwT495AmawZ2mzVCWrN6FaIB3Y22A0\
    dTHgCy/IplUmrUDDhivdxZyPpA8hhg1P96SN+ixWf1aIsfsSH+FeHPtuFuNiafX5m9OR7+iyEkPVW8i4TFWznx/jTMndJ3sM04iGG6dJm7RbpAnh\
    cyQ/CkZ9GO09jum4Pe6ZCIAx328t+BKQ5OG4Uff0+JeDp0qjq3Hpw5MlgrHpUBlJX+VhWxABKrcOte0zuTkxeHioK45GcF+6dUqldp2kJ6uQiguu\
    6X1f7moPBVNhTV545x+2Swacc157L7v0bRsIM0m/XAml+jOMMC4j6ePYznZO+g2So5l5gqq8rnq2VSNfQlxCn5lbx7XPVuxWS5qHzulq+nSMtIUN\
    q0rE/oKqjJolGubxmDbWx6PWYHkMDKEeBquw40uojwqS8nUiReGygj4VEgm+dMzaB3jVn8CwnUegkY4bH41Kc9MgbTDJMAKbDhjykLDlg7ku3jFv\
    Vo1TYe2IM/CRpnvY+XFB31dda+O2zxfqR9W8R8xgJx2h7vPjklFDPbjGIp+Hmm1pTVK+I3ztI0oWNfp2aBI7qZHI8pQ2URucJsrqfGI+1iPljSPk\
    o5AcSufMMtLHa/Qy7XECcqaFFDQSI4hiCWZVlmgK2UZqiYGaZdlW56TnjFaN1QsXSJBDhpjUtufZeDeiUS4nVGSS7vuDoka8O1veByriLe4l8Yzs\
    GLyDqPE0mzbSJbaGfrm4RLidmEwxSuTVWaV5t4WNORIwpPpcUOq44DtDq1sfzQaCsW0NdwP9MLX29u5hKwb5LOGVUarYRLvhRphzAbKQHSc+02gQ\
    3WEwD5uycHfAqFkjYgtrI4Z5272sC1k4p3iNpCRhJSmafN7H/t8nwRwabwnsdlfIOqkAj43raAZZq2o4ZpM6jkMatKumWYdJeYHKHXpeV+3H0Yoj\
    6IZrXSdedJzbJtufIHGS34cwj7yQRW7XLIWovUNONaja/kYuSGGFiIxsxFm0b5Zh1Ko5P18pJzGk50GoPfMZsBEtjuk4hH3dR8/24GzFlhLfN0aF\
    2oLR7FahmMzlMmlYVAtIjKZ1UiktJ/kPilvMBust4UEPpWlOZcNwDVUYamzPDupCiAR3Ay7n+UytZCGBKu/+mxHF4LxjQ4MSvnrLcTYfwn1NXmVD\
    iAhIGDFYNT+QWr0qtHdOHTJnYY7NX1mqoPGixHG90JW++jH9Xq6HNgQDduWvJow0jfcmDQoG2UUecaIafHSDrPjNZkkuyqDcS8idJln2TYO8UDsc\
    9Z2X3pDFGzZjZ3jsuS8m5lLHxHhFBzP5/HYeLuBWROSyfZQz/M70Z8bgapCunFnypuVOFgw2TGJ2PD251Fw6VlsDdNO6xtePPcUlvV9G9H9ioJEO\
    4tkiPq/xI3USLnmFto+OsAmnDJs2BnwkOXs0cBjiL7yKXummeYK73qguF/mHQ39bDSX7PtQUOHb4RPI/o6Yzf3x9CSusG3qIjRTq/YedI3I94AzJ\
    IzaWLaBVRnKVUMSZfRggfziYjzWP45k9ljcWk/kiDJuyvVu5iEOLDF5+848Hue1XB2vb+c1kEa6d4n+Lm5uL5fK94r319ZWTkxXbXioUCj/++CMi\
    lyNpmaE084q35qN/u00lbq/chnln5+4iX1wXMm3uGkLzduq8HjmOhT02Z1v8lvgxFSJK7KujdNjNMgUCGchurW3jk9nESnBJiWvY3g3vVK5Efwfe\
    JPNbXAlJC79QLmkjQ0ldFyTHJUR5KJfZ2NvU5ChtTXT2vmISg6x9tGD2SO6fs0zCVxq2VJraMIQ+lIXtLZhyxsNGSAmYKBS38xmUSudfZ/IwQlwY\
    2TnhHBbIlWCixBLDZTKvZA+DQiH5KnPmRZtTUsV2jFNZ+oTEjEasP/aJvIqYWjdrZNqGgyLaDwk/7aPVqpY1uvI1KifmRXgIkeUrEfqnGvUEq5tN\
    7U9GqSrd6Mor2pFRtc0/cTnxjtohw1fsQ9321+BmTaeGxlPCAjHtdsaradVIZNZiOyJnKLcRHsvMXP9MlJotabs1RHk4ZurYe6TBmEqzqmW22V2h\
    p0pDkzaQJBaxhYEujtkZ3RhM+JcAJpebJ/Vld+LP2q3aEhVYKkkPn0mxhgWiC1t1GBJL0uHOLnmwimkn4LzqdaDLXrJUFVzvsHW0RvMDP0Zzqmp/\
    gfAWmPVkv3RY1yPLqsfWtns5AEDFlt4wcFlX1qFS55epOVxVtMxmQc8iRQkaQTaC7kiWdLMJ4mAhl9zLwJjgkPMWLs8FscPSOfL/JavmCvNxE2zw\
    5bhuDqPLzgHuJLgVPQcDGGxmCybwpJCVYIGYRJgqI5HZNLNHGTZfDLIA3YdJ1xaS985ZfaHjPI+eoJe/ADqnQCn7RJAyY0oQ85bVTFcacMNo0Y5u\
    SimYoxDDOfxQYYJuCXEMXpBtpWCs5NrhdaMkss8omShAd810g0tQlA7cFjCJehyjWpFe6DDI3A7cjBIv3w4vwNZak46BuhBrz2W3UK2bTaOFQiqT\
    3SkerCe30rkM3+RCmLeo96QDu+VIFoWXAQsYWRLj3V0DxOHDxRJrxVG1VGHRMZkru75TckLE+APD05zUca/QnpTmLFcJBTVEVe2Y62qIkpGqaZ7C\
    hZIo7wk/jGr1NMiUlBwFFesklfv2vOfr5TgKxisNI60argCaLcCM75BKy8PvOl+9yIWBTZvVCl0XCVpX7IXj5ZNswv0ISbMgVbkNCk0Vr/MJsicK\
    KQpjvoHOx+k5jLi/7scpLyd7lEzVUZaIAx01pAOCTcLOODBoFLcCC3qUZyGby2ylkCIocGCs7TX6Ne43K53Aw5MtZJE45U8ld/B2WJApKSKKOees\
    wus4KswMXAkRXD1WaQvDGkzAXLtWw5OJy3PMZ1g6W8kj6neXukjS/5Sim0uqroR0/ZyIjNOOAP5zhWI+bDTB8PvWi9f1QKChfem/xZudWg/Rmi8Y\
    hivrtOE6avxCZnVG3JaohcerX8j5roaUJ4mJxCUwp1jADeItSNV0CjfVHohr8kcCpgnvtuhKRx8HUoykFADDQKi1TVbtjcABsBBLSst9nu5ArzBo\
    fyTx4S19I8pk8Hl4kReKFr8XQjOUybIR0Lk2jDCfofd8z7KNAfYhKogUK1DIBWyIzwjJf8J7HfqVFRoZNLiFqyHFYDsUqSr0NJHNNkykFG0T1+1t\
    XJOrq2wpUEFlnVFtwwxIj7TvbbIY4BiQ3ZJ+GCqbxBmz0VE3FNmtsiblGhpcJLsCQwR8qGkedoeLUgcjq3g1LgfUWNHgf/mcKOz3V3KPVWzXEuHf\
    9In6/jE9PWuUy/7VpGOhqBn3uoX7+kZMMmIf1sIPYFxyRKGmVY+fi8bu3ZyuBjHIqKfThWbTqDi07Gz3FxggrTWBVIt2JU9O6K5sk/YOLnRs95xl\
    MAeFh0/Eq/W/vYy3iLI8ybvxB7+BS+0KRaEg5N6Nl8jH7ihP9AfcV40bBc+Kt/BftOjkrmiuGAclDg2NI1Rqv2nCSMj5sWif1kr48Gdk9PCPYI0X\
    2SiJyqCYxSkhghLQywpKCbAh/NUwD8krm35JtPE2mX+1tLT0CwyjLT2bVp3Xswo7xpku/S1f/fI3+xF3lSBDPoXuTqkemibnuuNWs8zBZa33cEFV\
    dQ8utG+LQgXxqdFQhV/b6zQDaFoWevsV8V+1JrcLQhaGK3aS9jIMHKMKvyPckxR+F3C65Z69FPQdRvLbu1tpotDP5beRVE+tZ1KvXYtmOFf4qVDM\
    bB68wmI7BzsYyDb7I0ykkCUmMTB+PIDr4Tfa47DPaqO8cewzWQvg/J/AagwpUxR5shcbRvxusjD4RFhXPAxSbapN/Og4wvdBdWIaCo55dlTwHUsX\
    eVE1Zvm1smXabO1wxK7+TUuqwK0GSsplwIFj06jTRsqwBOCWY0goAdma0aAadYpZbbwjPHJPWYRbaaG0QBZut6nYbqEeaROnu3EqZNtz6lHDYJVk\
    R3A73LckxSTKscF6WOeQZ1F8C2NiLYjlgoudbcjgI+TSU2y06NSQf9kY69AFQh42JK82jkZ8UjVqQ6L3RfLCgRn9Vo5v4/9Ib6+nJi9XK95x/FqB\
    X0Lr8AH6obOdHpsNilzGt6N93DpC2qYztgNyBf5XxYZp0qszf1BGRMgqYxoPsvgVrhkaznutrJG+1tZwM5JJiFHTnj7SbBgUjh4DpIyANQVsBZ0Q\
    5QIFk85ZEbt7GF+3zGwZJrGSQL9suTxRYlGxeANDtRZtU6IvkzX7I9k3wxkNhusSFw4whT6O1ydyPBKwptNLDc4swHk64zJWkQzLZmswhooO5I81\
    A38bsVc/BPUFhstjnLjbeyjBON5ZA4cUnGNcIJ6icHuXLJo8289Rgd7P3h5lGoVt8Cfc4Hykon4Wx2K2+9i/VJyVmDNI3ckpqvcP7Yu//R3WOyAG\
    V4hisV/GhaS22V/Se+v8xS6yX5Izk+h3u5Z9dVDYXSN6ZHCJdF0wwIFdhoT/NnHSMqh3XVi3EK38DgdzVPkVJv16ag0lmNtpNEHdzMC0q2WTYGb4\
    xQnq+hYdgOfcMiJqnfWBTC88RTYrQUi8x2ZqivdItv9c/1sK+Yzq32GcQ3IdSqdVevDi5hAiyCN9ydv9oVLZE6Tcm1w2myUXEgzdF3M0i0b0qMox\
    2VVbaKkD4pJEB53pgJOA66HfyZ2C1VFbvExVs/YO53cUqXub4VP8oazSpuJEHPCUavuoVXm5AAIgAYnYQBR0+4oeSiUGXfeMF2+7YhFi2ZgcE4uu\
    CUUtmSBOsYuDZ2W01mcUEfziA5OAS7rqPbspKd7DjFSD0F6VDvkX9A3l0mgGcyFDwpwWFuJtJaadhS4TpuS8iEcNBpZwEmBSvuWoOxp8gZNzM9CA\
    2dF7bCYLyLYcZNNw5hGMmyhpb1jC6eCkP6Pqfogylsh9FCZ8Gt5QmqEJylQuN4yiSldaZU8Qzink9w6S6XQeziRggj3vHOHybT2azhgXUMkc2YZB\
    nKwTG2b1LjZZlmPyGGeKbQ1Z3jzmRsZfoTwlm9vkfniws50vwgj2nmcZpmQ0a1ShGxWsf811cl3a7HLC7FwonmGDjwpHZLE7udUCgjZTPvXQH8OM\
    1XPhlQO4eK3p9UJjhbRgXuqGTVJNqwYPFSVOjFNNnFkDCSgcdLlVMht4UjuHIJPPeM7G999hcGdN0oD+eLjkB1AxuXFh8lGGpfay3CpPt2PQy5Xo\
    nVWnth/vnKIIsBZa48jA01cW/l1YZStkRsOllOrpXJHed1pk16sIrV3Wm7BqyCs6ANrd12zHeQ351iPLkTBVaqJ497zjhiRSuPzGaJBRTtTWCa0c\
    NNaHUWOsaUQBEFZf0Tjh0wHDP3BU6sjaGodmFb5ybwDCN3QDEJymG9jPcWuZSOV2GZExRXJHj9zxe6CF6yE4FmbE6PmOCnOfdmgv1Pb++NPBTjL1\
    Gk284ArG+1sS8f6WHGpjiffrEoxiDLE8hRsqQDMQlXouSX1lHlJLx7/n/8EEj8CRvl7inguTx4MkCr0K67vFNLr2w3km7JI1V9BH4EHr6OOW1Vwj\
    LtLTMc7QsvFg2aKtZmlseVOonNQlmXP1BE8guVJyTzb5wfWzHs0lVzM5cvVmN2DSzrAnpU/Cq3JHZFBwFq9J/uVqIg51tZRY4dcRR8eq1Cc8CKtY\
    ZMttb3qSKs+z3pzGeTpbSJKJzXdmCYZFOBQbHum9aUf2oRDbVz7+PoMzyzDr8zF1VM5XQ7J6oKzK+/1I5Q4YUpliLEYUGEO032rUGPxs9+KrI0qq\
    lgrOdZxsMl1i1Shv7pcqyzH1HlR5I90OHLnHTM+HIy1HJZPLbmUKB5idzZNcj7/O4hFHI5VXxXWYzCWLGS/OjLSx5ENborNTpcuSpSeS9BpGC+dX\
    SAnBNRV+I9cEbB4xnMjZh9eCIkebQuVNVpktssZ5HonslFlLWCOeY4cIvXS89BfLpr5QlD0xE5XSkl2vLGVzooMcAAYu0hDs6tHXf17C9whIRupi\
    dzDxBgbQhKcI550EV2h8nXRHttypwohSYp+Vgpk8O3MSa3ets7OkoXJa4Dj0zgPZODaxrvv8RO9diz6OVfne+mBQXK5+RPsjFSeV32C1ghI6Vbw+\
    9vYifzXyTbE1C4s1Wf49SFf6bThz23M/p/JCTzdStsTgYLxibyPlkGP4Ux70TbIx/RJtUGGQWOIs3NIDBKyeIckgjuWdCW9iyazCgSkR/5c4W5DQ\
    FbtS8UqZEueqUkHmWKJndrZT614knQLMbK+tFTJF/6t7nRsxaPEmyxWbbcCLho38xq2Oeoo0G0MkAcru8JEQ+ZSUpvYBEeIVHnMpT9UCb3pQBHR0\
    LNwzbg5pgAIF6WtV2wL17enZT4jU50LsCtk3tbhIuqtFqf6BlNLTLUjXGORaza6RZhleqqCpqqjhLPY0GDhnyy/JJmdPyJNt+y+6CvRGdGC/8Lad\
    yG5DHJvUhnHPF9WGIz0XEHc1ERXPS73fAuZnzhkw6bt4yGn2457T1eWz8U5bnPBRg2+1lw9Rk0+bB1/BsJCIIC5cXGzSEX0J48xyZ8T8FD7/lOzh\
    PdDPrN3sir/A9vkekXtdcnXcf6YheJE1En+taPAsotUNdbMvlRsxdriCRz0ezD34Tg/8HH7beuHivoHbUYMl3GwJZ4YyrykM6hv41oWBHk4xR87S\
    S6vm7gzkdhkszIezy46wcC2ZQpembKYAQ6wyt7sTxylisuFmHpXxmbeP4LIbgkzoo5M7WYe2umw5Mc+6Pl2VkiblxykZWcThEYdlOiSYYtmf2xRM\
    ym4URedvVKwlTt2wJN8vpcRfgXuYkcp7bMEEZzHJHvHsKLPBKTmoB1ytrBk+kY7WtPCZvPfMhj9lATz3ythYqKOI6VgPaJQWEt8TaKaezlYNT3hB\
    OJbG6h/LCElQLRSd9ZLAe1+YlWSRqPx1+4jTHWWRyDJ+hbsR8konb47MbQWPenHGZjbqvCt8ZcYJNxN+Z2Mv5uDZw9q5l2Z9u8N5dwPnzNctEvau\
    nq66MGGqYiPFblbeiR4rbds4xYJR/kDaDZznpA0vVJOn1tJ3F2RKSZAiMEBuLPBDXHA4JUqI8+EyVSekTD7zx90MhiN3kj86UXinkWVrC8U4bXfE\
    tXsW6Xag5Nkm5O4TkRpHxIEkVT67zhRkIzBRb9nHTm/xHLMQyH0eF3EQ3vF+1mPsIJGk96t4BWFK9Mp1TJjl6H6i387wZ52eu+/rMOJ0n4UYMtqY\
    K1EaE7hGxB3c2cUM5jjVhd3NTB6mC9nNnVzGe3GdfbLwauS4dihLS7UZQJx1kiO6M3KBORY3gprc13BTRpJxYh5aaaRYc2YTq0qrdKNs1Zugx+F0\
    2JFtDFm0NZSHM+rAUYoOjTgdUgZy7OsNxw2oWVKhx8qfjuhsxN02ULztzvpGf20rWbRx1OC5fgSjTUvmuRFpYpH0zZusWcNT4VvWS+/c9Ee0NVH9\
    5FQbo+vfxAGUbZjriHXnlBmxnem8iCjKX8L2F+EtwS1nfuUsBZwJRaiDcQV8LwfZDBRG+WjRJcwXl38bklQdLw4S1ppNQT7swwtBhEknWqNdLaG1\
    yBmXPIpZ51UWcWYkcmBlThCPJVHOnYDYHSJMoix0PbQQTOS23xDWWiOvKRjiP8jkIpOfrRGRJb1TbRgVd0W2/gTG6uSJKiZmXo8TU3ek7sRYGmHL\
    J2S+XYA7T+Cs+Lnjgf1WRbGhbgM3WOh4EnBBWQ+PlewO3IrqcLsTD1s+Cad/j7gewR27xlFKbkdFcl/Icuki9hHrVWyuVg6LmLwPg0cM+46ejVa0\
    znYt1UsYatUJ48ErPRtHNxzdyJi7Vi9hdqxztV7C7YBF8Tv1n8tndnLZVLItx8PMeiaZK647lybb+yLqLqLNby6TR/PeZCojPPgK2yQrTXOJ1dx2\
    6jX+9kFij+SMm870Yvfs7lhVSiXW/YFXBAkHNJqpMQEIDzsp7u5Kb0RhJrzx8FYscrGHa4rN4HxENpvUai0brnaXWjcK/A2xpdioZSSFmjAmdHL8\
    e+SjwUY3pzDIluiqoeToAy6XzwDouqJL7lfsfNnEE0nkq6rzaecj+5aQtVKd+OQJDz527HnQVo6QEl1QLlHkiWIBk3oR4Urw9MOloF7CsCF3zZXg\
    /sLVkGmEyaZF1i7yBML3kUMIX5QrwQsBe1GwgyIlhWxNmtIB26wi5xhooURSYc12dsBmdC/UcNRGNwMU+QIGyAyWvUrUuD/IbbHQohCY1MenKgvc\
    sCrs9RB4GuHriGtIfYRHKo4hzW1FdVfE9ob8VRKgRRWBQVbHw/WADSwDMwxbh0xmwLeB5zEMAKcX0QOHxZzq2EmLOWBk6BA1EdnGCAemkFt/X7Rc\
    WmGQg1HCdMUWuxqXgRQK8E0Y/CBstk/nXf0NZ6aCx54mXFyBpMT4KBxspoUsb91wnJ2vhgwehiqi/pjHieI7u0BnYqrSTgkN4eBYI4Q3jt886H7Q\
    vCuiTX+vhwdei3QqPWIKFcVj4QX9cGy2olt2jO/G/Vn4X4b2J1KxdVOPKDBEgQ2TTZiWshfie/hWu+BdJZLa4Nd3QvCjLGcLidc7Lr9xlzWmnlGU\
    odEqcUAc9zStaCjTxVdMZzfkckpbOK8bSjW02idP0zcixn1ND0KEnBw9iKyAryPwqxqN3tA3AikV+j4j1cjeXCqQnxeh/lgezZBRMGuphzZ6VYlB\
    JVE4REwhEzpsX8Vr+VUUQnS064VMMp9ab6MCB+tYzIaVSDW2mj4kci6pRyPtCO/5h4odFHSR7PXfoHfvretq8KptEn6LnK04OM0RTYw3fOdykG3L\
    aOOHw1FKQBeCiPJR8sDkirASiESjuZTBY5RDncIVXd0OW5KF6QHcfVVMFncL7XzKZvLHA/kezcvo1dlsOpdpK3Q+nUGGJd3BmIwkkZMpMpDkGpnP\
    rSWzObJAo1ezW9vFA8kYkYUrvRte3+UfxDGxUVjnDi9n6zDiqJJhlB3UaICOrxn9VtGyhUpVsDojR1iCwtGqWJE1+Y3CNZCTHN+LyT4OFMvwBSFE\
    52oA/57AEP1L3AxZglofArogvyHXwUpYlh4r6R/3KzLCXTcJqU5i3CMJmBHzlqebgyYV+zcp7wfaYbTvaxYeABn8swzDOLIG4y1nGPTbkL5R+HsU\
    y6+3uOq49M/g9+O2T8c06XvAb+/7VMertZsRzNeloN0BlwN3BCT6pfqpxQ0WdJXwtLGi5mPDwpuYZ0a6bdJNzFczKyoTHTpLjZNVixlT9dHZTtN0\
    A7BLi6BfyIPyA0mN2brcrBFNAOO0nCLwjQ2aHkEXq6NpBY6VGsqIWH8co02wpldDNi+Ms++6ZBou8oOC3vku+BqOGsFMg0zkEZSXK2ClP2hMj8+W\
    OY6Q74TbMOZpymHYksmxhtEzG0MxpoVAdANuyBQfRKi5gg5e+KeP0OcxggPZIyY0z5QCreJI2SS57qEJ4+IAc+MULTgkufrwMbImdBR3+97MwZiV\
    pPoVO82WYrj6A9iTfUIAHl65Fb7ZsiQX0bMqMfo1P33bETnchpk2ZmStYZ3ATd9cS7KbrAktx+8DBnni4QvNhtGGSbnKKe31XriyPHBaooiia2EX\
    BNzsGJBm2DbnbpcoAC5TmhhEQ4whCA14n8Z9Ucfhtd6L6CH81oIneu91tGDhjWNUhrc6hR/LZZJpSQZQKreCq7QqsMiTSI43ySyTDtP0kMllUsXs\
    9ha9mJJORa+2tzLiObtFoW8xkmtafv/R/zxJzyhhdYiXVDK32U5XNNjq5lKQ+AhGfbeYQyTiI2E7JzL4MG63dQo/OERIGL9NSKWZuETHyGtKnoMx\
    +5hCqFJNoQiynWCUq3qIHFK9yWRVjx7+L/s+2+G6Ytbx8CmI7gZfehOC0hJ7g+QUW6aJGE/o/Emam3yHSFKeThiwKY75ZV3ZJOtRKIoJLUEoS7YB\
    S102UoGl2TBxDdlnn3hvRXMcxVp1Qhh3y5rgk21avo5zWiu7vDTFL8DV17xVdyyaJQ9hMzREN7JE0YJi6HIHdTuKIVquWb5erCAOlH5O0rdRGus7\
    QaBsEvZkKQzRVV/fTb6cmOPhKYCHndMaSvAkgpcompe5GUjhOGYflJ+Gj3Jhl1I/Fg+Yu2C+gZHFXjZNyjyHXZlOZ4rJ1LpXarJQJGcTcjTh80/O\
    /Caey5aNSlEWaC1Fb6KCU5qNwN198LIPdkHeoQRokvviyohGKYWBxDz8RR6nCyjOoeCfrXfHWz5Z1gQhH1daN4wqN7wfjmGiYu/WHBIdhoQ5N5zv\
    XFIyBqPbdN3ELXhoGk3paTprV40PptRFy3eD3DFKvpnP4NwSUlcGsshGyqCvBM8sbPUsCwrcljw4jjl81CLcvUHHRO6rFYcuELigVXPJFrx5W35y\
    rclzTjI2EiGycpuZg2BGLlKeuRJYOZqw0OMYhPLItwNHSGiMiSWSRxHFRDJrRlYC8d1denykoU5e7BqZ3uSE7rmyvX3ULjLMYhMEVGlMdNZ7lbZa\
    WArJvTQW7HiLBVs1xxJEbvdCMH/YP57J6X2k0w5U0IwKIzqaksUQ7NfdpMdvm0y7rumfR3E9ioZ0MojJlrfR6dhSOVpdvVLTSPz0UHKhiOkXGOfL\
    RWebQVvgJg3LMs2JhUJi8GzEQO96CC5lk7hWzSdOWFLRoSECnmtq/agj4CIrjw4p1XRhHX2rfRTiKKV8zYmfmR93siIr2sWglR/8IHJu2iYH+B2x\
    PsosnJOtGlszlOUj0g1mypXbD+ERZBT/0XE+p5uYvEThBVUTi8T3d6UmArXJjcKn9RBb09xT7DupMEo0ilEiGc0EFrCtWtHKVY6a8KoPHZT6JLdq\
    vh4SVTNdaRJeMZwuwmN+QahC4laBZ2qWO4gSEcH8ZND2YkH4O0PSeBN402BH5GVzzYWLML1ByxhYi538Ext7NU6wcaOpdfYDZvBWpNhYeefUleEG\
    rmPnJNuaoF+pZzcD5UIOW7O7tVugO5DDBmQKyMJ4TvyPYMShAeGpImB2+HkhW9WOjKhp+gRDuAuSpSqM+7YV/BDKY8fBGseu1vCaGpJDhMlsC/Cg\
    B3ob9vqK9RFNxc8I4jYl+kQkkTDckb9Z4Wc3PtDQYEVXt9jVM4XycsrbZwxrgNMvPYwNkSycJ/zkFFxEVRNS2y7N5TrJXWgP7e+I1aaFKeMqnpr3\
    Ir0tQj6Bc4kuY6iEZ2f2GMaqdJ/WdrC7ZC+U854SfSZI4sxIW/3OpZpSYRE/3qAvVESFqoYSPc1214UvHmowQCwk/CEwYVJcQuZWyBGTp2NEIJts\
    GWZcBQ9Kq4WU7rq+ERZjaUrUJRkuQ5gUz86xvK8HVe721Z1Bcq7TmFHEYiZx14yD6ihanwjgtRUKPL5/bM7i1emMFof1YJI2pTeckUNnnJlg/Vcv\
    KGZYmqPCswhcqBY1kP7CuSqGHXHhyENX4JbQJNW0ghuqZtVMmE7InM7yNTes7l8IuZoVcuJszGTE5IIaIlZ3DA93t0i8ttWu0Ot6RZzia7LsJwbp\
    lfT9O4egfUJzfg3PcHIQU1VPlbyTjLjQ8Gpp77jazUC6Q3b0aZAWN+ygXOKWvdQumy7Be5E9No7MBtKQlN8rWxNm00hsIdAUpbKBGUcOhZiYhKgn\
    dZgW5i4Fws9o/Yr3+rHhSZbplMAAkflw5i0MS8oF0oH4RP1ejVPO/AIDFOYSrqnpMDlPE+sZ1IquZpJFlnRi+IzVjCfXGD12bhEYYmmBDdFHh+eZ\
    tZR1kwR1XJEV3mzmBNcDtqzs0VWlwll+3O3VKC2aHOLgsSqwnwHu1RAIij3ckct6jKRR2RRKqfFAMdvURMyRy2JWN6IIByksF5V6ky2m1kkLDuOe\
    3lYj84MkQSaCxa7Tzhov+ciZqTIbn5GjI0teJvz3Cox5SBV+VMzO54mgOci5AWCAaAmU9vTFldbc4X353jwFLdg0U07reRWahjHHQGCzQFZpR03i\
    pCTmL1qQUuBQFZzQm+RGEJcpezaTwkDNdPTeZLdQlkhduR2mIJHVBvEPUmyrNn1xsSdJWORsIctBGp8S5dXFD+38SxsjfidUOuZQ6sVs6jXLObcy\
    tOtmO9y1WJLKmMT/ZphszvEHhV1Yq1beHTchMByQF1IgGLsMsatfWaQDZZcAf2pa1lqbMJvrfJWA13r3yzhWako0qwWLHhxWToYkEZPB6dA9a0EY\
    bGLP+Zp0snlshokzFB2NkN7fC7HamN859m6CW5EF/fErMhjGFuXmaG6TzGfgTi6yMl4H69u5NAwK75jBdD6Z3YJB1sPB0Np2Dp1nYDyztbs5jzQE\
    bieYfxsH6pwyUPAeJRuNVX/UIA6Yw3XfVxBKWcUrAv+NGllFt/dMkQZDAal9prFax5sX0W0x+8O/QtfWEWS5GlEP+czK9fUf42laxbaTTgvaXiSf\
    eZUtFPNJR8E6mtzBRHdpBilWuo1YHBJCJRirN9yMxXMBxPTj3rHufCw15whJz1aRB4bBcoOkQEMiQCCMOgZeNiyqaB+1HEfwnjz5g4xdYayE8ir2\
    nrQpgG2V/VBYnMdCO25N6GWMZpN84/hhQpSQZOjNKI+tcYoqXbNaVAemHdt5J5/2MAGT1h4nFs0DpY5UzzQdoFgT9+8/u344/uLGVR2fZb2K7aXe\
    5IjBdLVHWiztwyQvwRsUnQh9vNgPcMMnekSJqyYVa3SdstH8oHFI0pAvUV5I6D3dYFEkzGE1T+bjaIKQ7FWIZd2PF3xtVWyHYYQFj9wjoSn+X0Jz\
    5KjYbNMSncL3cDt6omDWIKg5JPlrZuNls9Eyx+CFHoZoomzZNT1KWTWCt/mmgeAoL6CwUoELZJbCk84TKy3T4YVvtEy/IDMhaRhmFBUT6NM3vwhd\
    56iBzPsIa0z0VrHRJMmv2RBC62vYha4lYY0ffU2E9yAYl7BSM9B7Zh9u6OF1F0JWsJPlIHX3q+QOm+D6nAd3dyTxIvAkbrC4huFq4m1KLqqjZ57k\
    dLwpfklYr2p4T8QQxxjB5zQk34/ZZhTx9SBg1ZSk5I0gy3+HO7A724fhhlQ+P9Z7Jgzn3K+ywgbZwzTC8r/vwSAbrcCT4DI5NdgELMtD2e5cwnyK\
    xHNYWOrD6XWI79VGxNCuB8h4HDduzCKwECgHgsuKLztGwyZqnWrukWdUiVNuQglf/O7pFsYonaRMiHDmb3Dm7/C6ZxFR2Jr+pWU1TUrtT19Eav8B\
    pJ5TcE1PhVh/Dv3cuvvo61/hO71v7ukLbOR7XSEIjj8/MMJxBLAeLOoK4VRwxYFifjcD57zWnAsRVcqBW8AJLUR4Mp3ZKa7DSN2yK7TELO96T2ry\
    KofBKTMJ1RVbKinStXoe8AncVqkU4pzrodsG14QKnaWbbwPzt7vhaIdkbP3hKod2rMKQ+Sul3KIKtLw2njoTX9olo45CEn0hpWaayLv+9s/Lh0c1\
    yqhQEUF0+NXIxNjkKBLEtD0IbBZBjDxc+eXv2ujkGAzUUPsJg5RXXR1maEE1xfMRBUVslOGyWarghIZF6jsxmsc4T+/SoiiqN1WvYYA7ewsPbDbr\
    RbCnMdkmJgYWfzklhbuAYp6NpnZ4ShHq70Yk9JZ7Y5z9UHa3tii26LAUmMMoZ9E/eJ35CYalzz1sFSlhvjSj45DZruWG7QlsiBpiiwBb5s73MtXX\
    OC++5mhOJ7e2KUDqZrZQQM4Lbr+NTkH+JkbU/P7yuzdMyj8OY2TQhQEH9nC88/pCjC490/tq8KmCQw6tQjhgIaDMaqVmNCimeNk98ndiFIVz7sYi\
    LcFqi9JMwWW+bxRfRKzXwjHzCfoCElfU+xY2QI+rMEy0EWGWIatusIoei1O8j4GjqvEOz4QSqDLBxpWgsm9XOdyDF8f1LBL+NTZj0I7FoEbNX0Uq\
    dBtueUAYwG4NCxwhpeliM9IHSlCBUyZivTjSxGSKxZ7C1JIcwTjIL54Wki2exZeckr2wnnwtCFBTRnmEQeKzGvBEHWlJETQzI2syt29bVZze0BAm\
    XAIvigpZs/4UeUvFNsXwJ7dmatjGGaSQ3PYxJa+CL5tVZCYCD2aVUrkSr0RKhKBSBf6egAvt6WaMEkcnhke9zhnoMQOO7sHNiBnFjbsQNevzOct6\
    TwElNvS4RdW9k/0XTFTwjML0EdrKZXz5RG7oC6ErcNEWKcA/mNu1FAeY3rEQd5/CsDPHI7RGpC9EE4GIZcKmQo4KxeYt5gpIT8QzephgSzB03aKY\
    xVgrIqmQNEUZdVOAwoIqQKPaT3oUpyFtmCdM/+B+gbsRrIjM9H8r8mzQSRdsIpwqYEYfrkjjy40YScmmSgyPMgdw8KM3fRh5bmSjG1KycBsdwYgL\
    dIy9kMRT8qOTL2AE739OgABnc+2fEnBO73hFi3fe91LAprf73W9DuhFndPPbwocNEW9yq/Amk8+k4bv+1nSDQlRGT5U3SVd05QdWEtzxwHDQSM5k\
    uUoJIGz3QuOYZsVSfcsSsXSvdc2OH+Kljm8emHGfjTRcdovJoXnlbnZAEHZdygJbVh6/mEVr3bJ9BUp6BDaJnuagcMd0BBgXINsWXiIIghMnedAg\
    vxikx8OK8Wr/y6jhhEII22T9j34+rNsUEJR7fi/4RqJmvBW7qyzYtfIT4kKRtNg3egTeaRfGcOwrNuK6oH79bV8HUgYWji6njmI84kSshp+Vd87n\
    Csudj5qsrnSn0Rh7SOSVgAF9Hxf7ih+9Nq2SVXUXTs3SRDdwTrFOMGgxU7GhAtkfBUo7Kbqcyo/2ph5CItHOeKd/9sOpFieojxoLs1j7hTB4RuCC\
    rqz/VTwiE+5F9k+yNdPsNJpPotR89adipgCTrh3AWi75CiZXs1vJ/E/kV7qZLCLJX6rDTNe9C4MVStoHl93kfhRAtS3x3xCiCCoy5xbBW8z3ffTY\
    YSxgXnHddzd5MaApac3k8n5m2feRkxr5ny/qAYkKp7Ggv4esglR3/deoQ9tn9r7okze4XVzP5Fk7ZREvjJ3MBrHwJUodQ1Hxhuot5s4H2aRAUOEO\
    SLijx2h2mKoQiMlKjWPtakcNstXiJFQNWYwFf3CBhVK2CO3A6UtIMwiDOrP0T/RsD1LUt6vsy0aNsycDjNtE5OWwEgu994mymQ9fCrntE4q7Je66\
    UG5Ms2wTS2QQegA9OlG4bPYCGiDlf3Kdvg9EYhGY291Jo9VR1/uL8j05babyGfpZ3EZTOzj/KoPOn7mceDwQOWjhvCy+mt9+jUDk2xks2/HqoveK\
    JICsM8turW3DFH1AjCA7IJ+zW87z7F42gyYXaNaXfEUIgxJcXpR96ew9hWkuHrzecxqdpHLe49k0WnIUM743M7tbwiIDQYjOwRzVyaO9Roa6hw3K\
    8fsHIFPUiQHc6Z6xwu5qIZXP7pCVxyuEtQOa7HH3J6crl99kdzIHb/JZrE+SShyS06Xb7VOfw/4i/tze5BR5Uhp0icambJoXQ04UBxcqwJwszPBw\
    FE5DFzvfywydcFFMJLVMM8KvMQce6gjadtcBPu1m4GLmxxQKpl6522I9yVPFe8h7JyMdwUWfNpVNbQ5E1AG45vvAuwJ9i3GqJbAbHV8LP22lCCT2\
    nwrBFRQ2Z9d+ctrDkpkD0a00XPHVRQucnFOKNtfZ5G5x3VlJEk3LN7jMHW94tuSbKX7DE8TP0/46KJSGabeKfDHp1uDH0Tx+2KJlg9FiaueArQTh\
    YbzLV571uxGlnQsYw6Xglbvuxn0Y5Fjz8F3knaHkF9kToMr9sOGXaBhqBoLTRbIOVVBA/pp7VkVkNYTYIi+4GSH0gtVIWInIvFPsAIF8JmT0z5Jn\
    6oWKdI05YQnYUtXuf7ohGz1DigbVzAyKWpNsmaNOMhSxWPHnoKz3veN6aGUxplRHHrj7b+OLgR7qCz2Ufqla8vjVE2rNUHRV2h53I8o6WozCbipF\
    VvnT4q4gHeAaqjXScM1/WR3wbcVfMz8iUoS3euzO9E7RnXkJVxsmHbr21IeaXkLSSYMvF1Y0mCMbElsW8NK5wFS7Wz+cLVumDDYlzgVMozmjP/oU\
    3AkRcnuq82Tu1TYSAOubMLJ+YpRQsfMYRimIiG2/Nk/hS3wn7bZ/XS41TutNC3FsKQFnO19RtnkvkcVXqk2iAHOz7ZWNmnL0ECg1zCY2XsAnuIjq\
    OnVk5QpKHFzduY2nlrwKlrEeff0ljjimf9r4kq6qzRL4pDt3AxxO+IGyKO4JlWJwRe+HhyJg+zDbUZddXtonR6b4SFfesb1Sxc78pWVU4Y96/3Oh\
    Hojf+H/VsM3nX8MYZaqt0VZvwDVkvzoLzMuPZGZgrVVqZDqBa0/806WgsjBl8o+iJdrF7aDujhYsGJEH4QZvRKYzbLu6/OOzR98VG6jId9NCkVMd\
    5iyEISRbdqwyaLn2GoVCTvDsju4NxjgwD0mDbZh0Tr54vNJet72lIwEAfsCkQsHlEguRHRhpYnkap9KbJ7r+jfACMNn09cdWm72FDgHG8pt/PEBl\
    2kEqCZe6WqNYseavQUEigoqTGUVHq4QVnDZDO9SBTAr0w8yjyMY6Yctl3MPtU3Bbj57GLzdeI//ThaY4KRs8VI5NXdgnDaIEbH4BzxVdKd95yzZH\
    Py7hboa77UBLZgPpDHLoPmIbF2dECWWHYtVNUIYtvFvwje+jDYvqzi2oc1/BjfDG4IuSAedss+l7lyHPNaVgN6LntKr3wou0Zx93Q3ayoRss4+bV\
    kCrlslRIY6mJZmg7mU0tldRKHiCyFIeBndfZH+FW8B6Ucxng0xJZLwFX9aDtI3ewv5YNN/WIM/pcpYBU98xfhjOsi4AEeJ/j8MV7+DYOuOy+UhSq\
    PmgwxQH8XJMNuNNV0P3mLeY9V8G+ovnJMv+KcVa9WXYGYe0WTx2WgxX9rWJj8a3h31xKwuWe93K3ZrfqIg/KtpO90JfoknrDPdQqgtYzNNxuMiyV\
    7FeBH5x+zXKOOASAD1nbbtEC39MXYnUWbkcXgq+i7NPU/mtNy6raZOuVRzWQ41ocUgSG05m15G6uCMMyRRoMpVAAtr2Jf3Go1gmMpDOpXJJ019dz\
    IZASMOMUPNhJFgpvtvN4h9fZOEQYHrUaZJBJwU1rpzAqnrN17B8n0VqhG6rwU+HAhcKylgEyp1PfeOG9uamE6vVNyVHHTRu435V2eQ8+9A9Pac+y\
    HzMl9HAZ55PiUHxJ/wxQIgt4ondWDpssgrOP7GZomSiXlgfxQl7wbMFGVOH4PYcR3mMV04Zh/N6gH2Ni23FatUEiVWwYIZNakYgtyY5MP/TQBSVr\
    MtS0qDQ8V6x71/boLqJ06u9t7Eqww01LXNLDdoslT/BNtKm5Oj3kAJ1UCjlaQG1M0gYtYofsK8JbhgWeuKaHfA3EbBRaIhyzcRGYQClvWubQlLFw\
    i+v0rgDDJUnwqjGaS9+OtmxE7EQC4mwyt2zD0zhrxP6JMvMC79EyZ8o3UVigLJ6Wn3epPUrGENovhWGb8h35bDiZPGFYSMELcDUEtMo+XXF8b0YM\
    GdIRA4hGlIzZ6laZgzYMvF1a+QUuqi36sjDBF/WmiRVLNoWDDdkWicjlUgs5xynysCmzmdxT9kRxJ0ygWiOfTRWQoc0XYeSD0agQOLiFoq1lu1Vj\
    0um42awLUmN5HX9KF/khQczBqh5mhYbq2UhQuP2WT+TkDJFavEpio9CK61SKak6KXjjb42fF9ogDJ7Qx97hdT/lzXcouk8U/0TsaTFKKywzt5x1c\
    O9D1MKAZaURJq3AnRjmm6BzhozBrt+F28CzJIgmY4O7Xmot821ymkSzXq0alltCkHftLil/3NdwIhwTnaHgdPSDF9gZpofXIbcvO/9HIhfFu8Vg4\
    U0ivUabqbenYCdM+sXGjYTXgViRQvPxj4qT43dwXIXSq5gnuWqNMhr1q1CWzzEgyPVk+IUfVJvtQi6QbNixkcKJPHZeTY0MEAmHkjrwiPUhXkyV4\
    GYo9Iqmgrz0OfAdPh+TAo/xsx499Dr+DyTSqyGEMK5aFiBZ01fQqb/8xZGAopyY+wFVaZsM/H/dsTUDUIPVQsy3NYG9ilLJpHyvVKrM+H63G+yVN\
    5pzXKsi02aapla2SvfyuVSmb9jLHM1o6KS9BQtmvmHTrnJ5VpsSakoL2QuWwSsP4SdWIMsjc246ClFBxuy4UcioYMCkRDuN2Tb3RKTgC5mwJozhk\
    EZgqpNYz6d2cY1Zxrv354Ef8D8bWk7k1WeCSw50U82ggfOD7MlglI3beGEKWTA9lN1+0zanj0v5nmRO4zGyPDU96vIF55o2ym9s6Z6CQ180zjH43\
    WktkLV/RkOMgk2DKTcIVWjVSD2woQV6RRd0w6T4wk7588EYVtLZHRQXun3/MczQhWpWf/OXOOpW1uszWMuOCc1891hVEepgnIgrd0A0tg4qhtvzf\
    SmFYBCSUtVOGXqKU1gJpYNUaBZaFIYSMa6ZUGgbW6tZjDK3wWoPRD5j4EQ2ZNhLoWMb4GK6I0Eew1NOEbDgb3wU04pwpGEEYB/apfYCsGh0KDWYe\
    dqUtjy9ZkPdMgkIVhWCBjtmI3lUTclfxwYUhS4beU5myZXG854R6sqz5Nj+cV7y0YZY9xfJIMNrpVRH4FL7T3ptm3db4k3Mq+BaU5USAYVfryT49\
    IlT5DNWR07xqHqOrLEzzKxwL6bkw1J/KEVa9bDOyafYuyJkfzCoMy8TlMOdYR0vUJ5o8gGGpyIXnysmJjpo2k8qmD9pwLgzLsDOUtoAViketqjIw\
    XnSS8sgSIoBxhdjAtR7OV9ix/74Li8WHy17wd9O5P96FSdo8bCnM8Rq/CiY2Gec5ujwtqhwMZ7fWM6j2hkG2foMBYsDhAtvgHUhTJZdHn6CEFO7T\
    JMfKQokdvcWPuGbFzKa8H4dEGhP4kmybRmwZhQZGOOA9ST9uKM9oXn5OwP+q380jb/bT3d94Bn5zdsVvDtL4TcpDOaLwKjJBRP+ZDT6lC0v3f1u6\
    z1n3pAnhb6uoID0mWWURd9pviov/N2HGeLC5vYdjyuyhPdhv4trHsqnXbCZJlpMSXiFDtACHl+MBa6H3OaPujW2aLjjXtSU4GmosqiwL2m8ixfhv\
    yH4ZZaNp/FaqWrb5G3lc/8a+K8MnxG+YNhR36XCuaIeGfSxp60XGqrb2VgDRftMcMPiTAeFfAoV/CNgv2lshllgks8OlpSUM38mNDIklVSTXoORh\
    k3WirTclaHZV8mX+P0sQdmtYw4k+dE0PjOewsB8v+wO3O0SWcLt1eNQ9xRHbbZYjrvMjmZCTdz1cC6sCQ2IqYW7LchgXfkMZMxAATGtZVldgPtp6\
    3URi/E6E6KZAqp3pDmhwDl9Y1XL7y3ScGYkc86PQLasSl4wciTvWhoktLy+IBl9LOr2K5Zhb8/fWRt6leWy1mu3ZRJbglh559365uLgIf4h1Z4Xt\
    oMsyPJVRc6hQjQ4Ang3lhbih4tzOuwlEarhEgpYYgzn3reG8XBnTNLjK70+MU/z2wez4+CX9Mylj/JcXKcQCTNCjkz0LJktCaMFmKbjH5L0keIdM\
    1TY/HuM2RYbG4vmslTntElzkFmmRVvxTrcELmb9Le/pM5nlC3r3cQnxJFWV0KPrFlhrty7cEY8SJi7bh4ZbInMIxsBhjlJe0zuVvclmc3emxovvI\
    OsQpzWiYPlbgUAUO69huLUqQwZTOETlAilU8VfST+GU5FR8p5QJPA0+3WoEcnV6T0Yi/VDStKOPze8juJUzJyWnVy6RIhUvIvLdq0qzt5IS2Ced3\
    YNGGv7leSYWBOrYKd4OvfNZ9S8rgZkQxGF/L5vFyy+xsp9Zh5PHYo7FHi4/GYCyXdN8ONCwL6flKGSGQo8m0ZN2yzoshvG8RIHyJ7+G2Etm4Qa0z\
    tXICpsb0n8sPFhbxn5/t+/NwOSDsPuWnZPkHiQk42DzrAAbq+Ag76kpxUEaAGOKi25aYIXeAU4ftz4OLRKvCOGnUG+YhISCYpvwVHAKqvGZhUQo3\
    EmMqtKgiMEip5j5yED/jBEuVYbTE3xHNkHIJ9xZeU3fkWXMDt/DOwyKEb8qiIiVL9fKkPaUoZ07sXfshl62atXdNfiSBlInfZXF8Rf+DYdkMjPJc\
    kSOkDIpPHMiyMIekfCdHvFyc8ATmKI1nV6EEjD3U5OzhJfxQk5Eu8Q481Qynz2x+Audopg/NI2zSmfBFuNu+hkYT1xaD3ZlsK5R0nmBGiM7TiFdL\
    TYv1knmlKOttLhbAgM0zsHRovIcR4upSVv2U8wZnfq2Q8dt9VXNqMGHnmgWy0eeai8EAG4Kf07PdWqOlDrvJqNB1gw1kAW24GlIIBk6ssgkxBMrz\
    m1gQMYDQf+zWOI9HGd70wofFbIVJxRGaB3oHRoze9YCKVXTTP/8dm4hWQ7M1bh13B4qOy8g8xpslGN5MbiXRYYdk1tuNMscTClUJ78MgVdcgKWUY\
    hua0KnIUUeB/ojgopglKrh1h95K202pyCbc8rGrIQFiEq2ShhxoSLQ28OP908heWmSOCRDmKSS3+iSgXA3Hsqa/CEozTEidF1JOYRGTI4NRHC2fY\
    zTJ9p5MqV20FToRPtWy1YUJEIwRiSc/2FFFuhMg31n4NbVkNCjq2JJJY2a06Lhd9fah9PK7InMPUQcTyRDeW5MgGd9BtMAODLV7eETn1ZXgWZVyu\
    mGIKlCHNuNp1OyzYEjuHN4ewvcfWBJ4uQ7q717ZFRd1twxAYK7WDlkQn1ikLYlbqiYdlin04azKhnX1Xw5skReGRF5gild/56iHMxH0k3uHU+wYT\
    TvNM4Y64iiI+DSsw8N6sNyEfpiEMQABRaqlhQVPaMEoLQh9tVZwbJSdHs8T9HSAFLqQV1frAMjz3chpE58qg37X9doUVR5PGbKHGLh93yxyo9mnn\
    BRTH1mFYbhm4wCiEl802m86KRZlNRVnMDDAuvBuh3XX8fWW2BiEy8iRlLMlyH2dT25sYvzyLUfw88xfvXQG0gOgR5olRP2bz5xGRAoJovhry6iLF\
    /BT/5A8VMny6EQ4FzjnHUAb51k7NJkySahI3k1Wj6WWzGo71fN4pbEiui1d5zigxY7pbI/VAo9GqN1EreApfRVGvTv6ozeQrlL/tPXZ/PYGZ1e38\
    1sH6NvIZ2cJBdmfvOcyiwWM+0/5ukCvACLu9ku/oBP9yvJGnd9Z/KmRTyZx84cgnOcxBAcYYIgv0YHx1O/0TpureelVch4l1TtktoyMMyVhzI0QT\
    M4/xLBbN5hCVp07MgJFHj34u/+3xt3+Hs5TSXjBKr022/LnSJgfZMj5U3hFiYXnQnPoDDNglowaXlJ3h9LaIflvCGlyiYhjk2JlsjUxKHg6YuQGD\
    4nqcxP4iBnPKXnKU5MLkX7jy0PhJVcN/zzTovvNb4at1liOHlSapIKnLHIeU5GEUqMCGGZJ+7Mrw2iLc4Fn/KyoVZFS0AZfVtvRZih/lfMhsr3lW\
    xOdkPskSy0yoOYqzFyIBczx2V3dzr/2JBG6psDJNqRvqN7iIh7z/bdwQlx46VJkuqF9G9jCqf7R0/09kD/uLdPEPHocqglBcE9K3P9uJXx7AzYhu\
    wCjnt6dXMNq0ChJn3ozoHBzqv2uUZtZjn2U5msjEIII1rytazfalI59DE1a71KjwAWONkmihpWrh9x/qgvIwu1kN/NFw78QoCuMCKQr0NSQeoBQh\
    NVcHB+9RljfKjXHi6Z/7a28hF2OECRi9K8UmdpilQ0/sxhgJgmzuBYwTG28XzOpR0oZBfoDvAtMGRlpvTRtCkObmjJxxVDZMAVHkleishGru7mE8\
    rlhunyERXAIW3saWbDzQ4xdWxyKIXXtF6VkeXZNW715kUYd0cx018upLoH9OgjGvtvjPEPNOSOk5G0/AJeL4SP/CjKjDSZBybUkPju3O7dp8oSw7\
    9FgqhkQmcjsOHyFJlaydwpzuLypM2ijk91MV8RKVAWG2GxKMWw3S+mBMW+sjPNbDAChjWwzQhKm7E2VNM1anEORSYhHPrrrjhYz8uiO55LiZeNXG\
    qc9p2d1Q6EH7QcsjhU2vmo5ypdKvKWTvDi/DwrPpPgwzEsQfX+D/D1BduKIhpUCMlCuzWHFNPh+5LpN+gQKr0jkNeLKQymZpiA2j1KSDCPc9OyCT\
    RMosJJMqSsw6qP3JAfQnVOIhb3nw7bfPvjt4DANjD37+K0zI1J5rlOQEHsQV0rKgj4VElJwhR+lcWGLylSKBnUqRekFXpnm9qUdsxDvq7knBh5NE\
    I7QQDBMnns0UYCJNzie5TLFILheTUqDFC8c5v02D7BIu+le+hizyumEfE/s1gpPMi8u/uBp88fMDGLaO+IF+iO8TIg+xNH4bZ8jyYVp8yplHTYtM\
    0VWxZ2Ma65LSK2zkfQiXnvUeUZgpFzZW3+GQGiSY4VCwMC4mWDzcCllmsYycGatiVPeEgf5uNo0Hx8bCmuGdfTfynFo6w9O/SzIoV+cZUQwGhWxg\
    gvXJhVN7jcLZT+AVR5GBRXzECbmBxNOzvvy2yD63icO14XJwGpNBiqVvw5irbLJxTzXwE2WiEkaSrvkdva6eQi4WXt2I59xDEgEUHmCuYc4bDF88\
    fg43VBNIiXTkBF8K+g5f9+wwRShh3E2iinTwak/WKuoxPSmQMQ4+sGzYS5wvJGAkCLVqpt9yYkWDr/wUiFdNE/npW8JXGcv9j0X8JlNeaAal1tKM\
    KlU6FeYhsp40D7rLqbmWNEHJsomMlL7jZ9EDwgnC8J0zEln4lRwEGnSGpLCczR3Y0GFJQwStGVLFYtaov4hqbAFr6W4NhvgiOYIXMfPiKPlxeJki\
    2wpPaoh6A5M6xrJXZ4iHZhW5XLYsYXmv7MqKhjhyCb60P5TUZObrFlLpNROHl6xXHP/pyILqcy0uVXueCiwuo2MXJxywxdvl9y6AJRwhrXWlZDoB\
    8sektU26ZsNFX8myMDhcwv4vwZQThzC9vYlmkMrcNRR/d8J1DtvN52CQ/IoQ6uvd1Ux+K4MiRs4okU0J4abyA7umnVs26pXlD4+X3SNhL+NLOZ4f\
    yijma9Vekg/OiPMSVmLhg6za1YCMAH1B7+93x2nP+UfmFU2A1h51YJ2G3FaEQhQvlRpNDl7RFUzljh4VSITkm1hTApTxqGHKNjnPufN8xfbCMIm8\
    c3mzzHJZGyaTrSZKACt/Nbg/w6um0SDV1izD4MtMWI6QFYuIIwBnjbqb7515R45HmrZEcFiY9vmnESPKoWfZQUucHRhcLxZ3NFhQyi2VlNJcZ2Tb\
    vJBGX1YAkJ+eqKGHZhY659URUDhgUhfrJN3hrYYNw2Tdi13kbBTBBTlGH/+GR3pwOTXLcjXkVMOXeKzVBOEOUbQn+OwQhKGFYIwz/AlSbVLYu62e\
    ChJuLfpyj7Yh+55NwEP7EEWIXVHVdihVNLkhk/+4dv37MEo2Wa/ZVGdY4mk1js0LuVCYX5UsAoOvkELLwONClyNaiVP5npTvOMY5xqLfEBkGWV0G\
    g2w0hFLzCKu0BHxRKcMA2Q/A0Aer2iIrI7xd+YoyywVp8/RTfyKzqNYZL5Idej6zupvNpTlgqe+Z48KKSE572zkMyQoTfOc63RqVRpgrGqTU6VY1\
    6flYFRmetKRjB8WcIX+rNDRMjNdonSzBtEwWW2jh9fXBaiD/EEfop0Q1M7YE8soybcEQnuML/o2w3XWWeiVeE/uKNiRdnbXF7ptkz3e37/8VUwq8\
    D5heIgUn82TuFMicpTxB3tzZuOOYHCGpI5NUqWPLkmZuzqCEEEDQTO8qHxwabkmClm6WlfISAoCNmuWRgL7FkdYGWsV1ZXOJH781Kg2CfDWR3FiC\
    CfyXEOWOiR9gWQ+1yO62Bv8O4dpmF2A5Et4N5ByKAhEkO5HscgwzyBfPA7VL/NNYgzV5/HuWsbb/cwIuOvsOe+vfmvBKLj2TrMzcUQm5URl7ymy3\
    bLerMW/WwA9VaXZRqWFNIkBT0aOPNsk1vd5IQQeN+12rw77RG4CcNW97FOQQXJJbbrpWTQqPsK9qknKPEY7QtY9YhzgXyM3D63gnoms0ymP4DQ3L\
    qhImkN1iulqq3uvYcxIJeSdiSf4/fINz7886bFSrZBnjWnXy5pXyHkGUS/Q5+xqZdP8b3Dt6wJLLcyKzAdI8XXF2Hh5Xt33eFEtwoXMheAlgjk8x\
    j8c78ksa/MldUWa1WOIle8+dv+tmaD1sP9xLGrNwRo1OIZ8H3HMdJ5zn6HbY9hP3XERgjLjSmGm6AyhOomQSYO+TwaoZ2mkxTIo2URQZfOQc+nxZ\
    5LLAFwkt6KZn9iz8puciMMEeUUnOyF9AHmh75ydXM16AtfBRqs2yFc5Q+33DifafutJipyiXPebIt5rw4brsOt+0ewMtcar0vECOUEm1u6jedREz\
    FrCF2wK9tGoC3+ALPoolWc0m5E3eVSzNqtSQnRfGjSbS41xSuJjaSzBpULG8zFAMM263y7Jt+G5H+nGIFx5a9HtrSyRCDWt4mTfIoWgJ/kmMQ1FV\
    tE+niAfDw/gTroYmvMb+xI4efAGIqjY3wIjLRThLMCQah7OEmiTOELZhi+wUwyiATz9fZc7QHPeIii1F9xTgKIX9MMtBJxgTEXsZTq6FlYFBXm+Y\
    8zua8uJzCHuUAGYzuTRcY2tIQfpRhn05UwXkIaunbMhSg4mKXSBLRFwM7NkwxgtefPLseYC/ckj0WVL2hXyPZA+GylwMvmqHsWUVWqXjZPWdhY/H\
    J64ZTKgF7wYy3xvRbrqTcisLl2WV6IPzTH1pHNrwJHRwaqx2N8II1gnZjHnlBCqCcUK26cxWNpkrwHLPCptd6bxg6L1V7d1EUuGaGFYHa5DlcsR8\
    RG2R7R6HFdmlaUOj0GNsasvmo1cQsxgi5BHhMVxJ7gN/m0QqMIMCNTTFRWA9T8D+5+7+PtyNEBjK/bUQVkwKbl1zkuii5PgTbVAFw07xWyEwZbNf\
    olAQueaI4STgbi5G/xCVCB4BroVF/xVW4DYvKykFJTt3FH5nR/YxTg85YElw17BLbcGFcnoY0A7pTaSyf8is2dgUMtn7MUQt6tB/KKZdRPZNmSWt\
    X6DjRdflQYMRoQcmn03Dfu/spGeaF3VIUN+SLXU5S4dvarNkvxc3zNAPPvgua8qwffy5bZz6lAWmdIwVHgXnPdKerf0FCzt499HTJ7925E3PyjAk\
    c215f73I1OdSXJ+64E3Loi/LAKtLzLKMpmVoXlgJDZeHZgb+u7/dxoMllY+3V25/eHz74W3M1VbG3wIkPjuO87dX/nabxAX47a6N76sGitVseosb\
    b4k2oBMKuryIzLEo9ve/P7xt8wKmJQiaCD8YZyWc8qS6zmWShQzMR7qJEo477wib/BOh5muL9K+TMGItmc3t5jMwuEs5n/pXSWfhjlCcyQXlbuRZ\
    jL/5R9STVTjeMOUfi7TxpELR9rSrMRwfwlAUdXmvv9FGwWUjgWNWCoygzGCRXfDGmLYWvyfbojPAsORaKegOZYKgfKShTezTxl82m6VlB/yyQNJT\
    rPXyfL9mlpsndQKz6BSkqMjxbodhqRaDGUkuSf9lOqoPxVpLnx3f8b/nyPQsR2OKpbVgibaj/yfzjByGy3AdJKZRUpzLZdLuiyEk2IvJH6EueJSf\
    Cw80srB/+N3fde1tcnF/8ZcH+OPJ189/Wfhh4QddQ7VvzSwv/PAbTzKV1zWpUKfPDZND076UMLCcccgWBzrDF7UWqBoM7WS3KJDHsIQJYxzJVARQ\
    OfMchpKrBYweQqGUOdDpzQjTDBitu/qImxG6AhhpSFYmKIKK/IxQK47fsReDSUZ9GfloNAj/41ZzXLzGDzliUKFSoyDQ4gFferFi4BKJevImq6Tb\
    I2w92mK/EI6hKvThdH8YknvklfdzmrgDhsTkknUMfishQibV5SPiletm2ZPlVQ1C0p4TF35gUZQY15IQsLsawIvIv8vxcNgAlppTsWcIXfSGme+O\
    /tji0iRi1fTFIVw6M0fIMJNe4WBMZQ2bkLfG40eScSdxsyuo5qZlP8nnC7+RrNB/Ga7crWkaqZRLzaq2iAKCx/M2WYRpdZLiLlZpZEvtymkShFs1\
    nKyXAsbdmqf9dnatYJc3rEPNrvxKvaWOJamrzJk/FHJhusZ5+J6rJB7fyhFeipLXVnZP1v0zQr/7ZN5Gqd8kpv/w5aGb1Rff/tPi0i/38Rz9vLSE\
    f+Zh1F1YGCdB646MFPtYDzPyUhI4kxLvsPGQDRP/pL/9pyUNW/u5gJZ1849hlFeWzesuueIvLMzCaLkJYYC9m+YaRsU25c1uZ49QNltFYoBIxWCc\
    1HPEsJdh0KKr/xxaXXn5xw+SR9KUHYG2ptw1YtAw5zx3HO/belSbe3CfBVocWoQ3luuQiJjACwmi8Y2zKMu2aghBHDkpo2QZlU2uaP6VIzMyuEJA\
    HNwngUrE4O6QTQZC1HW0JiF28Hbp6vpTH66uMS2tllc0wxGQccQgsSkTNAklRndelCaewCSVwlmwae6Manu4Fhk3VEbqoZlC7EH0NTbB9x2JGOG6\
    K6jzEfYCQyJJDyPyapuHM4swxSjfiz42IasuNcmneIJryUmArV789WOImkbwL/6iK0PTybUTBjezP2bSMLRFGYpzMPXA35uXMER/sPiwQRYfVK/e\
    Oiy0DuHME/gSf8KXNv4zgBN3CIuBojAlIjqnUWfYtxj3mVEWsswVjc04sYT8LMPPIHnvKuncyYYBunlhkDqpwUQbpPsr4gYhSJWmhHKIxPN7cT/h\
    e0k34xJIWyQZk7C4+ubxoycwyOsL07wi6JLXlG7fY4Xs1isKdpZ8JZfLMW4cdpx0hx0n67P+08v9Ou8o2uQeZe4KRlac87mpQg/9R7y7G6F6c9wP\
    Hjp6jXNSg2VKBRZ3+tqSFmyNAFPF9tIzfD4OTakhI5JhPo6GHqZFShS3HJxlBTEXkd2brFnyJzc16oKCSa68/bFWENYPWJVnml3vRfw8T8bOlR9J\
    HTR1t13czvc8kwFOYziO9zZcE/1RK3dh1vudw6/sUvNA1KiZFWbVDf8s1KxGu//vPAG2uKBXzHbE+9JSAZYR43SEnOGB+BWU/rhQMMoniVhjYuui\
    fImjRTclq366fQTDmBSN81BPaRWf1fwtuO1pIvkKOpZn0ltGDTQZI0FMLPW9IxQOLPjH45dosEu2n6yF76NHFeqtNFE/PrUrJWFI7tnlipVxA1ra\
    nl2u+jtMVjjigc12ajZnLszhOW3RcJ4jY2g13i1THvFjc7nBvDsCcZF0vWE1rZJVXXaqpNj76EnvleCLV9vwdT+tMZdD5ARFMarY27gkxml+JwX/\
    vZ6rWGRCiEJCQqs1ExO6iL8y6L3DPMdsNi/fpATT22c1NpGnVPN1A/c4jNruz7NkmOWsDKPtSb53k7XyWrVlH8PXKr+JwEHKbKmexAeJCbx7ystr\
    4q+b+PJyYAGYopiX69s5Iva3tgswis/SMX4sm85l5OsJUvR9MN9Qb214oA5eYDStk0ppOcl/WIjHVu6cLR6u5zo7wf4jQvRA55evPVgMnXNvqrk0\
    An9nEHC19sDf2CujyXqgQUY78MhXgame7hrrZtXxlaeK462aSFFK2/BuZ3W1JctYuWLXKXYE4WFfieIx6ZETlJSSJ4F2OG8As0x75HQdcStJvnYQ\
    19owXbHFcNmsxSyTfd+v6O5IhrSbeui09jKZtG0XYq8rcXmBuyogf8ckCaWOnELw8bP1XcGuhHQO/qffr+EX8SrLpCDfh/fziiEM8JlTqqJzEgVj\
    MwUavxqyXWmvYq8qVVbdvlZpq/vEbFDX+6vZf4vnVScZhlgSV4Av3mZhM2wn9rQe2X2yig7ZG/Cgh70BYxwwhZTyNsyKO4y+SlsPzpUlsNGeHoZ9\
    +p47sqI1Tbjs14xQg0wAoTKkCkOtWh2vJIre3BSYaNpBWTiFRKTCHS91oNh7RCJVTU12VNi6jji1QIsYyj4McIvL+kJvmP684F4kIDlEqOrZcDCy\
    oMijJzK69D+fTcVR6hPWRvxk6BNmrezdBlc9XoN4ZeF9VKmxRBCGJeMBK3r/tMuq3tPKqH1LsAFSE/Cmqp62ywzYxZlG2P9KfBtaz3QsYdyKnm3M\
    BBs7ihsYKSNdSSnQELQApILQJFl1JbiEio7xiHOBTDyWMgHqKWduxbGmkdbxz0JKCu1LW4UUv0IauuruoAmK8Y/CJ47SCRMSK7U/CR3BI72XUdCk\
    PeihPFympKmIhuSZXkdmtyDctCCpL4Q1TYOpIxBabDWEBJytex/YcLKtc6TXQiqcN+RT3DlH5KaCMY4QV+02yW9zlDYIP8N3Cqpc5QnWXYo9hvzL\
    Aff1hdhLfQErd68l5RLsbw9MMlvrmRoi+PYLMDZWluVFF9cMuxPO8zAgkpnZon87bszzCI7fi2c54G+xV3EB+ismcOX6qsgZsuKtEsxhl9n8exOL\
    VmqO4gGe9rFEMInAxDHJW1UTluOstFc+AQ96KA2LvcGewL6tG+J4Rexj8rdZT7on8at4BZFGqpEy1dmgLIgeQGPFLO+LzUot2/YdbuDboj9hkZxR\
    B95aOBJpelWXQ8AkIC4Qpq3CQGXxbodpd43loj9Qd1OiqGV/2QTci1kSrrdPznZ9leizLFGkqFKB63bo59lDeiwg5bFdl2OA5zER8qZRO/UhZZgp\
    4VeTuKMkEmJV02jAk95xO1yUt4Xszo4gMKwGvAxf5rpTcFlVO8FZwsXhl2IVRowddOZ3et+kynd99w0umb+apZZL9JKZ8hvjvdmqQzFY9PUJUqsr\
    KlpIEjvfxkfp3FlvFCu5fquyhIRlTjDqyQ2uhvHMQzJh+GIv9xhvAq/ZHaPSgHk9G3osqVCCN6VIUtNR/Y4eo/bNiBIwhuAFKfHY9/sJ3FPyDoKo\
    3bGsaob3Dc79XF2mlkTriBQiXEn3ekG1vGUq69n+F0rNzDjdkOhPhpygIUgALp/gPP+r31uk2/cxnkaKGIuZNcJir8wmOQcI2TyHfJ8um+2f/20A\
    Z/E7jy+GZJZ4SU7uHMKoy0M/hYmS8hQtVYqEz7LYxR8oczqPX/0vBkgiC3PqwUPs5YVv+pwAMrpD5TqHHyX0sdYwzXIsifWqZVHkngQsxC4Lo4KG\
    JonGqFEuy7W/5CqVvIhVQlByQUoxpA5AdhpyevbzCekYUzhk6Jjt/R63faqfb/Q+dDF8SRDBy6F7Kn9lJUZKTBBqZBBo3E63QUBRpx0M9Fu9L5gc\
    qMhZHWZ6M782maGzYc6vMKCATyL1Iqe/W7XKp3i4ax/whha6Jtj8nHKfPfg+XEYWna3wIxICjk0aZPWI8vElTfdYRypoEy/smMGxMTSfFBGeho9A\
    Lf5finG7uPy6/R6OdRWY34PuedlbTbSsaIsCklYed89MnqwKS5awQ6AZdoWxFV/GVEYliD8o9Nh2v9I7lZCNUX2ITLszj2ADN1WN91CSdH7ogeGI\
    u4JLwHBDJsu+musulXfydF8O/AajVi0tzbDGcAMa5RLOJ7J4CnCr7ucEjDPPJXXk18LKwpBVIyIbFuKFzMGDqpoTmWHUduYkuARMi/RKGPV9M8tX\
    41nSra5lcxRSCF2GdwpwRT081ogOlqq48DAhnS6k1S7ZeZtlRCHBNSON7XFkj5Vh+L3Hje4Aj/+3HhksJbiA1Bp2Z6HF/0WCVcD5vruHLxQzQgJB\
    LEt0APpPk+I2OGqxZ/u5D3NqUHApaNJhkj3idyy7Qm/hoq7cUhswQbHRhd0WducrZbHO/mzArHskksIDz8T9zOlmSdS/0bdZYlbVfj+phPdhnCeA\
    hFmkxBY8R3MVuQz2QgI93qnDPm0o56SfTm3EP+sbcC8MecwT5nCilUUWJCsV9xWtcWQNzu3GVW+HlZU9mMiTf8RWJsVYZZDk3HaMUEbR3aCj8ofw\
    7iY2AsgTN2cUZySn02LDoh73jPIWmiRnCrxFT4RN8nfBOC4qbdWkP2i5DaPu8YG3qtMSZ4FilIF9/feDfUNVxru/SUjeHyKFYRmLAH5CEL8PiofR\
    k4oTEnVOVyfVHsFLky1cYKgqst/d7B5yirguz64psACMpzO5pEwMDBN08WJQgK00HZgJn8zWBk0x+UVfAbyIj3kz3+/hvjlbdlPkc2R5Gy4qSqMR\
    IJ4WGRPBhmsq0kl+xHIyuyiVCyY6UKak+Oom7GcPYM4XbitpjyJ+4jKHrTKSo0ryi8Qdq/w5AXMeqSYdxjjnL/yz3hSHwec8YNZCZood5a6FdRsu\
    KIHCfjC+CWswFr11I3yTwUZI273qYK+HbgC4HtgU174UtCvgqmoO5C+4EjxBMHFs+O7DwQYleYVvOu8G5TxKOYt/Kn+MvlR4PecL5jv2p/s+LuTr\
    oXBgiN0NbNBCcijyM4wgg/aOyDSOOm2c7jiPI3bNqNvHFgITSniYdLIOCdQ3iQgEOcM01TLL8DTEeyEI/cALPYQHCyb7C6ZIYS56AFf0oBY4cLFl\
    NVRZzjfgmr6xH1hTxVHtWHU2+q9blRpxfCHbk3iyaSJ6fRWIpI8CSuNKhMxKpHX5t3p4geABj7Mjnsgbg11VNlS06KuPemFrcroYuVZCj1HJDzjF\
    1Q2OznlJNei6RYFZKZG6VDmtnsrL+Ym+Eaq3OOHyrgo8Q5LaxZ7Ks3atIBPIkm7ipA4jIkRQsglreuhhjokk9nujPDeInQ4kJRLRjum4sBtxshTd\
    jhgd9XxY38D/yNmb50kmJc5bVjNdacBZwidysZYIGcB5z0iEsUYOrfaq8IX2AK7qAWPGZkI+Eilm1UQ0JjJMppe4FdUx/Tdg2EGPt8PuXC+hyG4h\
    Q0TYUEk0MEwCDSL2xusG5W4U9MOd0CtMAvtXkXju8xOy0V6HvM6RItk9+EEPJdSicdJUuWKXSOtZXjXxXoJxnlH58Exf6INjhu3wTvXuJjtOhPBi\
    lWuzlekeuXPGyQLZXoApk45K85z6jjbz1wpwEYPlmMhdL/dhXo/Tlbt6rBaetLegKtT5QkW6piu24xI3p/4KE2u7udzBTiafoqgEE5TB3X0aoHMF\
    wyemwcFtVjtS+oUx2erWEmynVCQ1W4HClLNpEOnZ+ImDYu9S3lT5fFW6SckOCN9hBMPeZcN1s1Fi6oqMNnGEgzqJYzjx/AnMVOxNy25WT7exUoOc\
    xVQUhIj87XKFV4JLwKgUwWYKML2TLGYzW6mM4AwLMC5E+IIQGxUPhJmGkK2hvxNMuNqrIm7Cn6Mz5/XBvajFdHnFdgtam/2YxO6w9PSEL9HTHwZs\
    dDmBWZpltg6XRsbs55ENRUSqVEAVmxKeiImicHORt56KP3pltN557m1B32HgdXYrDfdJLWTV8RNO5AllteBg+pIKcfO3YzbOBHwfu6zaq2fU7QNc\
    z4XwREgnI3Scwnl1g/Srgr6rm1QogT7wNFt63L7BqM09op/fq1w84s+IFzvkQITsTuuh44ocDu8wOtFMaGqh0KjkRdckblMAQRMyg5yMEqGmXW6T\
    qrpoQdBnTZjydwefv9IXYq3g7ehCcAmn4aAkKMuDSrlqHsjsu4hEaUPL5DCQUS5paANpq4U495UPCjIuRGRrNumOGO8St0lBXESIBeMQNZPC5VVG\
    c25aMhYILPfYFudmSJuu1FUtvqUa0cEMZw4JJoUlTyHPTYIvKOhhVaKmZvuQzMLoSvJ1PAHnaTFQbHZwjMrrA+cm2iocGw3T8Q2me4icXTrcsA1N\
    yuNEauqEzNOCFb1E2Fjs8aNHkAiZiOhQHtaRDHmxFkuXEU14nqVBE1l2UJUSoUdE4WnySQ6vYbru4cRws1u4S3DCNYJB033gk6W6O/nb5Dt3+oQ0\
    oTtSrXRtc+MOmDWC+z98hjG+CGHletslm4JgEUIkFj0Fr2REp6J2/Eu9765Rx8Y5wp1ZZh76234hwYCe5lH+HjPINEfVaHAg28WQJhQExQCRi3Ap\
    kBx9GsjMBlQhxvWrWPejDf+fHv8m7eaQ/yPVjXv92wl4qKdjlqUlfNv/Ro1GdqMEVxg6/BzKQn/yRpQ3MFwN2Ydw0P9Y43GgR/o/ZomvqU+HEw9y\
    a7u4jtFjYGh3i6w5YWp3K5l6vbX9JpdJv8rgc6tmlEi7UzXL70gotJrfTqZTyGPCQJoqDLOyDUsOkiFoHiZ9IeSTORipi1z4Gox6UXKuuT/xquiI\
    1qbBmBeZHO6Ecg9Ott4Tg8LKqYaaZ+cu+snBL1jYjkaCcFUJ15FUrW3nUyypGmeWEYP8r1NOyUKmWMxRwq5crgCjHL0hR2Y690O8YXZaUkLHRXGb\
    46XH7nbkZWYcCSkfDDIFBkMiwhCsfwYJ1n3WvU4yRDfAwOOedHOsTpur2CIOuPeesoQy3+/GM4E7wTPgFZqqt01GuwVKiqY+EcfZTuVrp8ddAZgW\
    m4V2AkdvgIvOANM5mji3u+wXUM7Rtm9I17Zp3xuCzS9IMkHQ6Lpi9mHTbcBmYQk3w+VZYCuxGL8Vvon7sT1AexfQXy11pDeUhYhApfCMVcsoOw5o\
    DRN9xu1j+TgqkqlZlNmIEiGLrEFf4vThnRtqgqFOlvw8QAAelS95VORGJtvqaZ7dX3eOHZXFFW+65cn2ls+OEF5Eqw4XelY2elE/CB2Ftc67i2e6\
    cSIHc86pK4Qn0oq9aSUbDeMULmB+ccXGHz+io02biQoTvd2wTmGOI+mZYquyIVYWaexf4WKz0apR84yCaM6wQ0eVX+Ests3ZEdMo8GJ38ivSDdDB\
    zn69wwSxkogFKkckxp/G9zn/izFn02fLkNF73LFqw7AJqRAR2HvMQyQwhLffsVWGPyiQiQKU9851/N1kAMgvd0NQzLgK+4zZ3oCHsaci9potfvB0\
    yIBsXFL+5h2wajVqni7srN35ZlyWWbcotIfte7jqy9jI6RMd88CEf7q46ITte5IebnJZuSWYsZWvKMQ019u0322/ZlzmJWSBx/HXNY2wyyQAke89\
    KE/EwsCdDim+OkCf7e+ArHk/DubPmzZ6abFazXtZ4GwnsBTqzdpZPBGvQQl7aAcdY3DqHvbUwmWJsymsmWY4GJtF5rdVirh2mT7c7cJSRK1aVXyi\
    1XTTJUcUg0EOAQv/WjcOUZT326Fjz2n/JuiFbJmqNU9/K7na9t9MB6+kvHcURET/4ZYlgS8sLN3/rcRoGkUo9KsuhAO/CYzzm87+pws/yP3IFMxv\
    FcJfv7H5kk7V0A3CrC7gme3HHZ6PCHXL6RMMNUxqC4alnAOyzfaEWzJOqLDhl+LzezbKz7C+hh1KaAjBn3qMxOjcDbjgV+Z699NMuy6GfVYo8Y4g\
    HGYQ3Xes63Tni9uKFSRHDI4Z7KTLCSsDg6vJYmpdpVeRodz/QjShVN/R0GzI9BgXQp3NCWZNprmoIyIf594TOI+UWPfb+YotuvvBlCu51rBO0MjD\
    V+oxjNNyynDJpF8NG3aQVwwJHNlrgrZD3TSayiTpG+GVeR1l5s2iBXt93X/ReT6X40PF1aDLgzKbu0aR2/nsq+zWgciWNKv7se2eVSkn4BKTJ/6r\
    P6Zc3uLCy4q6LJfvsyYT1uKNoJm/0oMW0f3J5li3owvB88iMC2rVXPxAxNGwzorlKWR2kvlkcTtfYLTBu1vgLGcivgmffuabl7vroaCsj1pEBhCN\
    5PuiTDAexpb4wSbgq3gF1U4URAnOiJC2/rIP9LjNs41bo4IXGSQUDcRzGFBbC+6YnnXKxYDP8CKSsQ+y+SPmIhupdo67dTnPq7qP0ZK6pY5tHyXf\
    /pIc+h50VAqNEfxVlFGfnOdoS59gyy/lDnu7iq2facKZEpz5C3xhW/BFvQlfoNjgC8PCgVhVKMQwOewCHDVFZ8pwpga5cEtDtcVR0AhVvirMo7wy\
    6s78XQ0pAosxRDppN8YlsxXeIwtDlsKIM6es9PrkCJSxS4cyH/apfVQ1PLpPslvn2oOiCGOkCx0CGcmKnyWBh/893Aw0N5NzOcgIHKZ3twq7q4VU\
    PruaYY+D0d2t3YL8aVZt8yOZWcDwsbSse96DqZY05WBcMNSyWeEzxUJTOS34PEyZDyl55181+iXjU6ybSJmuIkVDMXTMBqNETXgjFvJ7BymssIvC\
    W62QWs+kd3MZ35tMbu2gmCFfxgMnl+Z2ruAVODjY3N7K4o3lvYL/Ru/PHeV3c0HZiG8uGG17Jy4g18K9Eh92+GM05h2r2A6LBvfUFnHd/owNZcFY\
    NoF9ruI+mY6mJSO1/zu5jhLCyIVN/UaPs0ud3q2/a2BtmMKfNelHdqh2He2Gvw8nqmK/1/D3KdUH4VmzHGW5yJf0Pmj6RqjvHPvKFpqt0vsogHK8\
    3ypKRZPEVLOqqPn7TdQ0cvA5y3bkLDZk9c8BnWHP6t0uu9/ofQHb6DrUiSCr1z+GF0z0YWJ75i6c1zcUZrFf49vewd1VOFsqTF5HUXaCiLW63YBB\
    fX8fm0voihtP8WpB8Q5uh6kA5U2d6pLzvrj/fa/C4mknE5EQP2uQf1Fc6ZbNfR8nfKRSzFws4uTIZIYrGiRUnY4rn56WVA5K/0mhY8NtlC4pBucr\
    k4CcqsV+FXQs7E5zAjFTRtbUAi1hXZKKDFPLru13DQVfpCddJjka6SZd/8ky2dAEg4tG/cMtgfhVnuBOyMF54TvjeIJHFmTtGrdPQWbIFTyyCofY\
    CS4FQxKyFlzGVWHnM4V1Ijon85nNzOZqJi9o0OEGg4jjMx7dX0Ra5C8ie/WHHiyVu0sSWz1Yxm82otSNLre677vevYjdGnXzsd4zPTDBUQ02RQgO\
    cmT84BF96zFwYrz1/lbvq6bar9S/RYW9e7aYwVX/8nXmJ5Z4e06bcwGC2efhFrvKWmxWU0czmApu9FcR9l3xA3fIHFcwylaV9E3p/0yRKkWEsSvB\
    H+GsZ4YozYzGf/5Zby3hf78tLaiWIR5mUx9GZsfcQDHBJXxRXzl/3oIvCpNMYuPlCLrnJP+hXHfhKjPZOQqtI/dsuJ9bDFDZaEJeQewpQV0L2eAJ\
    KMfvaP99UDP0HEAyOMCALBAmGjlGx0qfSm8dH2FkL5nLMvadOjHJCHL1VEoux1vsK8OOb56lDUqTVltHR2hoQ6VZRtEOkaUr1/T9AHzHZvW22VRC\
    G6Ee8l4bw5rOiC7KaKOr5hGOwmsNfulVf7GQi62QlZRJXiSrJiGNHRFb2F8UZcnxCsK4DCTKioOzItTWpvHepLlC5eytEHznoNL17d184YCw6Flv\
    1srrVquB4LcyexjViYvAWbSn4xBP2/kMlS/ABKfSKaSSW2xRlidZyloyhQVghjB0KpfBT47D1tRu/hX+dZ/H8WtaeikR/y/j+T3DMxTs6pSAwTrL\
    my8HSnmJEOBBqKN2iW8Uz0VG+VK2l5QfkbyTMcAyroRr1CYtNsuoRkk1Kvb4JCcE2jEbeQ4EcK7ihCQneDvsBQqjQjWYO/kLXKlbdedCfr0nQ4mK\
    bQ2zjNBJT2mnV+W7V70pJ9WX2b6jHXboNzbbkpWrLbvJuNpnwfOu1eD+EzLnYKv80oZz5B5QaGIvGHuxSgueht+v6vB5F2TIVmmIhpERGbFcxBCF\
    BdzmVRnb1Q39ytpQx871+9AWo5WhDEyuL4zQA5tk/xhBKARRJ9ENPvYy6rKHhZd1TeYU5fzyyEk4pqNlWKEqcsCa8D1i7kyY63I2Tb5ZcfJkglE3\
    WTmck4ahzqkmAxi4XLF50ejDGuXpPKyeyk129qiz8MVSQNFztgI0xbsMgv1t7wpn5MoI4a/rEdOqAKzcbGy4JIiRgMQd3ZBgBHU8jFhIUcu17cYH\
    MkiCQZ4bmOQ/SVs6tEzJR3n6hcN7FSlsElBjSzUy83oWruq0qfxyRy3aPj3X4YMresZ9TkWemGg3S7itHVNeSuFi5e7g9m1LW7SGk6XR9pCWJjKN\
    i1kmKo9yB3EIljdk7yI3ydBHo8a5wEr11malilQ3fOUtyQmrbk9o7Tfdn2sGW3LyfStwxeaPq9hdDkuhrOsvhcqkyDLsyCcjt4r3qXqLuo4Yr3dD\
    SrY/oPsZzT138VJgb+I8YVleKxEukmKiw+0Q8oSyeSA+JqfULGcRL1ppCwbFTb0dvsid/F12I0oxMPqRNFTUaXioR6E/v63F9/EZZ+XhO8vhE3wX\
    KegN70Hjr7abndLzwUZ8CEN3RTaoAQo4SXEF+e+rE/a8ZkMmmf+T0hNjVaPmbuUljfy+NZuW5qFmMd41amVfqtYluEYvahZ7GMokrMKUioVaY/SV\
    I2xp8IDbkrA9TzTpp9i03JqcF77o9yMf4JGMiJE81GBeQ2Sm/QlnT7PZpO5Pbt7qGsaXxpdmfQmWgtdIyTA86x3BsqlAaCWYpL7LxDsrmkLWmo3h\
    Qf1VlP2WJGPPtZuUCEuaCeelS9SQBsVNB82KXSafvVdXCVv7ouxxzD7HZCQdgbV99ZaDgCTgKmlguz6LfnPk14a0AY8dXXID/vCp3YLLqoGLaZz1\
    GUzJ4lEXmEh7udxRCy+wnuswhdqW1T1bO7KUao7YPfJDSsDTPmrBrDddh8Jix/ZnRSI/EkTOrkcR+SFJElrGdY5INivRfF4+r5vVukl5D4yGbUoI\
    /M3kW30pOAC9Eq2e79yCHIPizH2YEMMS5dos5URw15iWckdceFlZNwHfRdfM/EoZHoielRMqQMA3fTYKP8c6Sr0PiiYuAfcinVxk//9ZzMit2VxM\
    iKFCiVdmp1DifvzCHLk72pCcayoMyeMWhsE1kgDAw54amOWMWr+KSLwSW85ubR9sktEvqQMyhULyVYavhU2nRLbGeF68NH5tf3nZ7/TV/mlaAPF8\
    c9ajA/NEW3CyKvE7ve+qt4MlwvOPHRPpsDIwRHzj/CMYxdRI8zYx8/CTHiaF7j+RCkW4y9RKVcvGkqxoJI+93rKYIgwtuHOOYi21nc4UYNjmSjb8\
    8ImZbEnVRZuQ6U1kRjrBKdhMqjV71J097hLL+ukFpV936cEVDa5xLoKuL5rxzqjU4D/0Nk+/e7obNWs9RrHI8fQQ93bmEK6GmGfBf/uf2ojYLlMd\
    H3R+r2JXmpabTyCqHAx+oB8w7DzfCKohIY5RMpr0LjvlPg1Bgk2qJKq251McJ4+4D4IIkZq9HeGZjHmEN2Ca33g2nKRaNoS4ZkRm6i3DsIBRZmqr\
    qw2i9vrp2f2wRFBWPVl6z2p5gyMJc3AUKYTMeyNiIp2fXSodLpH9X37zjweFnwoH+cxedi8j7f0f99xLOOci/rycl00Wi8qXftvJcxQfxD61D9hF\
    54AhwqoeHHF44+0G8tZRW4YSOr5VmJREVuTMUyhY8RZXxBnbZ1e9IikI/hTSu+jgjnH6fhDSQowQppF9gNGGZNrUMsRsrBiVGf2zDHbcOR7k5vQw\
    7qngiNh63KJM3Gx2uHIvhrbVUToBC7HLwoSfRHJoozcNZC3ctA/THUgBvtE3wrpTYM8K0ZBQ0Dn05/VOn20eOnmZsdf2k95hMltFDsXiJVzUFzyb\
    Gu99go8Eu9iO6nQsN+iY3IsR4JQLfhVtGs8ikbF8JpkTnkhYJx7s+fAg2k4kCISczuRhaDvH+tahQnJzJ5eBEVL4UJx0MlIJh5SIFPNVBCoxy/Ck\
    Z+XoPgztCCS8+unZSeG8EIhh55DlNeVHuOiLwHGAhH7qNedoK0hFp7tZiBKpVWxszLu5r4YUgT8qR2u0msf8D06mFDlSkqIPlTKOJNn2Hmlag+SI\
    O/JzAlZ7UtgpfVl4b1M7QjhEbFhwP6VLqFc8AZm4gzoSMvSOMUnJOuOEzvHBf6b30pWFzz+/06Sus1soFlls2UTqFz9xwtVLME3yZqNk7hCFZLVs\
    eB53JGYNBYrLu9g3StwGg4Vd1HzDt7n+6ifgSdyKJyR84orwL2PJG/rt0kKu1y5x8L7eW3N8zjNbyVXEeSu5fkFQDhWz6QP5Uu8bFu2O7c+8rWFM\
    uGDw4v2T3s/8xs+LN0Y4Vra1RKeJ/dVWfA7hplaX214z/PhSg5Eq/qaaTBK5m3xFX+h3M7mASGsIU/oPFRvd6fmAL92Ha45/+G6tJK6o7HYGQ+uy\
    9JLtaOV332taoPl2rE8X5TsOeMtyf+dyvRFeyvEw3kpubRdgFu0Od7bzSXyxlszmdtHsBV52+gbED4rAQoYmqxVlxJJRclWwOO7T9XCnhn8R9vlF\
    bze4QJDZGpuixTd0wu57djayjE9fx0QFzSKxoxf9SnceMSfsS8BD9YcXagexq9kt5Py2Usj67eSyKF4/wFBfB5mt7d1X63ChkMnvZVMZfpfcwwVi\
    lDG7XTjYQYngQSqJdMPB6m7hJ7icQpqqiIx3cmcnk+b4ybyimTTMcmSsg3S28NrJAguTu1sUPWzrIJPPk4WTN/UZ3Mm46vDch235ZeJt54uFXFe1\
    BPxFiaWjFfGhmyNwTfhc/L99N/kff8NFDO2Cci/BOGlhszXcifjwXA+NzLQQtFG/xFbh236HCcd631PUo/Xh5cApwokw7GS9LkKTLuvxwTKRf9Yg\
    la4f3jlbEXomJlzvJk2zERMjXQ275lfqeyZTWL1ua5a0H9YoEgW+9eKZwBwRzDy2to7D41D2WVEjAYs9lYcBdGB8D8MlEfcKHugbsS/iTu5ltUrN\
    ldv021dDisDNjo/8dsdouGbalwMLwHSFJHDVqmt9uUDTSWxXpUEmCIaGhqaU91U7kiaYaKstg/lNsseF60dw32ep9lCzLVoiuadpwUyU5Tq0BcyH\
    nIPNP8rOwHRqN58nm1EUkRaQ52MTLPmRgjLDF3tfdw6OpXp57j9McQix5BFujddoTQQ3DI3fuFGQzZKFvTLLIk40TMjJeNUi/85HPcaD2YdL7V0R\
    4fFMs2zDHWeT8vzJ1HTUDQqWLeezcx1TVcs2y/6jdrG9wC6lsObIxbqg1aymcCYgwDJijIZPBpuPsFVJ50baxuGXW6bMhfVe70PM22+Yolue/Mcf\
    M9PgY81HnYflDMQNnWmz7Y4ThpmMzIhCo3TY0jQazstlxnXlAE+8up2LkzEa1dMdTjKZIFhIeZEtjRuz02+oc4w3APXNv4hi0brOlpRYlEmQ9yBu\
    9EOajqkjBix73kWTsnyOtSiZRoMc3R5wp1kJzP02tGOjcVJFqJpJJXgPOO5VVzp2Fps1SOLWb1FFlTjktxy8/Z7skyi5q1ZpdnYpi1u3Ld3bA/88\
    0m+7LuJqtQfK5guVUTVK0OQ0uCobeBFuWlB3Ci4rKiNz2W9VNnbwOxR4sqjv4/ZIWR2Fnt3T5s/09YPeP3TeOQ87p51xil0yeDl3tne0kq+5MYnj\
    kqUqaD6uT+bQxtViZM1qvTKMea9hrm0czLlRKiSYxXdLRqm6xJomkeV01GhyxhH8eYO6lEzlNBbTYJek2Z0YIGI9fOpgL+VRK5glPPywZDCibvAR\
    RNUL164g+mTrHPxL/msaZVz6iIVsuOYbVVvgMjK3gxsKNJC3qmxVQw7Uz/2ziS3jJwcTNFAJZSNdgl88soRxQTbNcNUUl7hNNnoUTwVdJbTi970R\
    cj/8J5ivBFpC9m8w4bGvrJS+yx2grrqikZwxXOXa5hvQRWzyeAVlRz6UOcsom3ybxofJngr39JgpOV52D1FQJgIJYU8oxGDgcLVg5Cjpp/FCBpOs\
    Ftc5jvRswSP+BHNwAHOcijXDxUSK1hx6zuRgBrVzHMzNxTMst/Q3AbfCSKHKr2zlK692BgXpTw68xmxSplb2YW9nJFdkT2n/nnaM8lr7RHUMbMIX\
    p24RpgsUKbZVNSUM1uNyKjeiIEQ6txm769XdCBJILshS94qXqGjXGtMuwCW+Rzs6OuhPIkwDVa5yzNnldI7/upXgiZdIRUw+zjDXMd511ZImDbDU\
    WwUSrMW2gugwn4BnYQaOLsZxMJaTL4biectLhjWSnZ+/wx71BTgBZ30sHRlwa2HMljQkadPZP+jYJYKId/KRzssG5V65G6swyanoNqOL7npoDRh2\
    qtwJLSebn+Gg6uT1hrKnnSKKC+GclBvyW5JibeeLoAVINcyyk774Xi7WSBIwikeiXCE5MhmH/KVVwVJ42mHSfV80kUedqeP62Oy9ljLqxIrClIjK\
    IB9t+NjvpaUeQswBOF5qbr7ZsyXRoZTTf1ZJy9Dvb0TYKVnEYUrXHA9r5BTZULZMPzNVzmFDUTA/Ul6qOV8cCCSfC2Q/RA7UN8IHAkNYyioLq8E2\
    RBebarRlrWV19QSs9F+ZrB3UA0u8VX9Quz5d7sayQj2hwciiIIMWKb39GwoVK5wJYIFIj7JxgtXKLARAQqPdRYgDkNIifKmhYP8L7RFMsFxBcDg2\
    586zyQ34G695lytzWWeuQgweMfcS7bMJ0YrWKfRPtxpIzHqBwR2hf3ipsDikLNSxlz0qnisMlintAQwJh0J4nOsRQALMXqtEmDMS2WCVrOoyj4pD\
    7HCENU7w0KAU+SmqCW8V0uBeuzLvPeI2RCFr5a+COnse4lJukFLIspE4Lx0vu1MvOjW0JObzlTJIykLvs/s3NaB/0JwLkRojLtIvESRqH260HRhE\
    cDL8DmfiatUpPE5/E0hzv6ZwUOuj97QGnw6GxbyfY1fBeeXbO8oD7cTylqf+emghGJZJXeC8D/mwCTAhGzirHTWsE2Y+5fLcCJIqyfZehDL31RbS\
    fstUvk2avI7bgO5TeBdbgvQJzfC6xBJBSFosCBD8+39Mdz9pSq/aZvAAftA/cR5X+q8OmXhH6pivFz8Yafa8zh/gwvbaWiFTPCC74rXc9puD1WQ6\
    9xOc29p23CIOUIH6x93Mbobl6X4L11m9K44ZpedQBHlThzHeX9iAc53tb29lYBShe6qh+K4eNKezdrezx3y4FMc57OH5V5bDPr9QJJLW9FCAnBu5\
    N5hUJ9ejniF8UJeKHnMlb5Jsmh2uf+itHcVOwN3SWSxb7kSpTGMTUnVDRqs/w6hUlplluNVuP6Ga+1HTrfg4OFQOl1bUPtcZpDnLgfyimuViTzvr\
    Btl1+jdCJhJ2LDDn9c56ZDJ6R1+InrBJivTpTfFQxS4YRyZC3OicCjZw3YiCyOWGhCc03OoYHnar40WcGdiIMYwRRHx1yzaq8KizzcguDNnHiJfe\
    w1F0Vz5LX2eNQ5wcq7aBlIkt7JBgtqNtlt/636XoHPHqK52z5yP7LmNkBByzjpFFGgGPkxxEbhpF5/fjdIg8EE6MUxKUqk7efryTtw9jVm3LQqdZ\
    kmPf6YKjONGvYsCNdeZvd7amiB7aITdmUne9Qg8OsXkluAQ535S3j0h++Fxxk8bBDeMG2yEwdQ3P9J4pchqDdErGZ04vUtA3egYTuaMe9QoRRrBX\
    /Ehhe1l9D+/6GF8/M9LPRLLAiqOSlSV5ch6VWU3iwjiji5xdprZYKyZKsesFA2C/hGN94x80xNvt21LK0fLIbHuZIq+FlYFvo8TXshqz2ZsnRt1J\
    I0jhffutm1Cy73vwh14ASrG6hCu4EZHb0Dw5FKa9JjyKI9H3VUjAw16Kw6RMtSjt+h/FVh84lv1LvVXgAUrmjYUOI2SN1CQh8ETZl+SRlO/9Lw+M\
    6G9Xs8QDdHLFrBP2pxG5FPS9c2/ukJgvZ9nCMWVeWcZh3kWR7Y81KjPMKmOyvFFg164YrBvxjtGhVT6VhLKj1KBoEPP+B1Z0ZWtkqeG8hs3PAt4Z\
    p0idJxOVwVn3QWbJgxk35JNTiNEo8Y2wEr8nPqQhBHIrKo7v7WpnLGUlFTPh97mHgQ8V8yM8V65M2NruYbUEaFFFyHL+8y2oInP3lDvD4pYaQ0ZL\
    qhZEpjO7YFaP6BqTxMsYmzzw1oQpoywyjuZ5h8KMu4DbLYSY3MnC44hEVK3mcnuNBCz2VB4mjTrqd9398X8pliI6jULckBrxpRp+taETGHA56e9q\
    nmOI2aYQdogwm7wIziX7v/2ua/8i91mPMlKb7Gu8ZXWijP9CsSLRYaI/49Cxa3GxhatwlrJYZtLnVPkc367Cy0/qIs+W/0WRG1tTh6iPh7BeFIvE\
    s+C/nQS7457DZk5/13s8kxHLEz2fZGKA/GQiS/N2T4+Jaq+GoEcYktfjAOPJa2GXLQyK23a68/qZaFuQm4HGP/Kunyy1RRJ92IMZEIeVkAbTJgwJ\
    5TQni3Vf3o8PDc57DlcUMmRNgLtBXv0+m5EDtgs6KDktPHusVY5YjVkni+lASyJSbkrTKgRLyjVCkjYh83A7Jir2ymi9M1dRf8lIbbGn8khTh+bg\
    Woib798FjJsIJ6XThM2d8ymBml3qMq0HxE7vaakTei/93DQNu4WgsDQrGfurCl8pdq9ZXpeWL14kHS2qHDyPYV80z4SueHTyfWm5cNB4Big+j9B7\
    i1g9JhMd4/SzIaF8m+uv+QT8SY/qwMZGdmOjT/icl1BHCGTh/NF4b+L3FlbDfQk3wtuF+eieUb6YyFILuZ6sixKUhNtdnoT+CSOfVaz3fHhvHY+N\
    QHEeZXDiWI6suCEXnl6Hd60Dth8nJuBmuJEOCeJdEwktF25DQa6Bgd4ZOM8MSTAX063aERmilDdRdHLSOoFpERTJdimi097UF73NSqi9bXueY3d0\
    8ETvrREClYzartFBpGedcBy+uC9P48Yi8eokINXbjKoDP/07vf/wTBEj7XlEig5y4png/Q639IXwIFGMIYMBzBNtmIgAEX4970G+540UKR+GO7hL\
    VBE2eLocFPsaRx8zWkcUrAS8+kyQOinYHakA4jLwQ9QBilKQrkSqStQV+QorsX65aMlg39dwyDxWu3y4LAP2u/7nLPTIGbYUZU+bv1aaa1Zjy/wo\
    XjzqMDGRngrsd8CB4EypF1rRGFFqMMUa3UPTrGmcT2DS6Q6H/YavVPyOQnFB8qP1pDBChwV9IdzAyCmJF0fXupzU0XpBAqrGN1RK4s8C/1xPOqvW\
    2c+QM8dXa7OBK4QP2RrSQZXypv0OptkYsCg+sP+gdJliqSt5aE+/63jBgUzjM6T+ugn4ps+acL6jG7wf+C37GbeXJUYEWUqplJMStClEMzWxO1hw\
    Oyq9aZKkcOxShLJzUxuAdKWBtauncJMsOjugU/Rx3lFJPG/nOjXQnNPb6aorQZqt4aiPTvlsH6GcGyk8HBCRP+4rebqfhm+TV4o6CXjccx24jBrI\
    QzPD+upszT+nSq36HlwWQ/CXFOYkZbjjcDyKjzn6QIK9VCgb9iJS78iK3J+j0FvEZRL6FS7ynBRYK942I6NyP+FYz9IO/mCm3A0G88eG98RVtmim\
    JG/ozHcqCo1Ew0hA8pNhwHX2dusomKyVuewpSRQKx61m2fpYg0kZRlYeqmknVQPRFSjQgTF8gWeAI4P/Ib5HtzpuBcdRemNUmqIj0l76cRT67ayR\
    gMWeysOoYLvIj2joiPsH9/X4zul/iNyQUalXRynsCwtx4ZUeWjR+rya89DqcJDaGdQYL2h20Jlf8+35uLN/JGHNAEga08UDhde+PI8luDCfy6oLl\
    cDlNt53Iqr7RQxgFdd7QpP7JIG5GkL8wwP/q0Wo5yd1+FaXBkeVuhZSTRYZFEJc0DFncAsznoruRUAdejq7Imn4Kno4SpaZRqppwTwFoX+VMoTt+\
    atYJOYiLpD3cEvumsk0x35cw76MLqYa8ewiMFxUDnrBvYwuP4AdLRmqQHhDaCUpYqCDewU5aPXbNhZdeozIFH8s0pUhTNM/Orvzo6WJs7X3N+gi3\
    ver33FR+2TQ2VSVJJ7mKw51QZ2e5aCv9OzzD0CG/g0cKGzhFMvDi60Rxjy9X2H/xWqEk2FMpDqJicFPeU2zDhQ7z4a7xTpYKDyyzrkV0sIfhQ0qu\
    YtowpzYKg5+V71/EZdwoToFrfS2MfevE1eO9Rz0/0H9H8Ewrullt5GuY7pgGzjy36ANqwxU9p5grFEUSVvz0nvFVL3/zF3gYdCXmkFQyyxxwBQ+g\
    jK96wWbOTrjwUvcQG5zUQQtWH7mJfzkcyJVgcRPcjcONyRGIPjKFQ26oPVJgCVjqrQKMcADOtUweHvXc1ixxnQYxzp6pwohYtmQTNvWYXGg3alVh\
    2y0FWu6F08P2UIJEUiaRJOTbfqvCVddWwJUWu4YQSiN61vadrzQlhvaHN5oR1nq+RDdw9KkD9QHj5JH1uk+Ta75p4AviHHY+N0i4LgYTlAnnp08d\
    WBdgdyypzwAFpqRnreMMPGm3JVobJmqQaO5z9MMTVO6wuHZSVk7hTJlleBqZtF+Rhn68hGjFcZpMf7JymkBepQve7zwgg5+WKfrLL4pORhok3P8+\
    ThkeDu33ExFKije6qwXnc09xSz5gv4hrReOIz6Zb31josyLMyhT2gnwjd2AN7kZQyo42MbiYLDFSKCZzlBOAQkq7Gc/Hd7d28tvFTIoI3u95saQa\
    2slAZgorJCdISaXJyyjjJmG3Hf/ZFQ1uRUq1YZiU2WYSJx871ZSRzpq/qzhcsT9oe7DjQYVMNa1aumJLaYVwa9hGvS9cUtHhHF87HdZfxTlQqzmu\
    hw4Jbpb4JCtmWngMwhByDZRDfE7fVx69eZc9qJ8GQ5kPDwolNo/amQ9jrLM1JzKzf7FseiQPxmWuUSktI1t9aC0X6V+Zq+hpGBT6ZlePvv7zcg7f\
    mA0ZK1oYP7a/+hbpknig2iui6KGPcQgQkrRjWzv/mLJ67nPMDW/IslmqlM0zmh5zdJsYoYy4/D4H1WdVDqui2OVvu7kedUrUnhqlTWmj4YWYJo4h\
    kwCNNqhzvsWW1VwlyUPtb3+HyY3C9pb7Cn74xCZhIJ3Z+gmSn9714a3MLpK8ObgVEjZPnrrHkbrUHUMGRHfyuc20aXLpM8xIst4nRPqmPTZzBdsm\
    PVF0+LzlHvWnHJCnXYLlZmktIMAMp4sRuX+7Xv7zfmIHbvQVPHBfjaJP/pE92OsUYsmcO93CDi2qHAkzhaBjjfKVrurB8W3jxOhlgwWsrWjoglqk\
    8qBpWRoSNaedweI4facTCE3SuXq0gT4PPMKUX5aZ3MlnUhk8rqkMEzibyfzrTJ5jMYvs3IeW1VyslGFsdwv9ibNr2Uwaxlo1OgNHRDoPc6RmfDni\
    xHyEKeejwLgw9tGw1+S3+Vx09xOcjd5pYJwSq/LXZBMsZQgJBeURo5lYPl6bPZpohLaLklwWry3bp/YyVqQ0kQ1yWDxZpmk+wGmertiErSkhL08Z\
    /EBboE3y6OcRUJ0kou9VLbuptWpyCfzJzZ62ixKxuGBryUxeBpmv1BaJSZJAqdIsFzvBIbigYEYrWybXdRJJwwOCW6m1uH9GlSL8vTt2a3DvDkXf\
    EObNwECdjnRuM5neO8AjsJujsOBv8tliBgYKxcwODOQo8ttAtXJYgrshGEPaiR+mEvCgl3w9BT0W0Pggae9c8ou0pBxL+C/cidEYjGS3kAnBgwnn\
    VVBgtjtjIsxIiwevN/AoTCxF1y+fI7cC+VL1UpybxB/saCd6wRLH9gxG59yUSr5UQdf9qYI6vyJ/V8JzYbdqy3+uGctbBgdTnHvnqM5FKebmEZTu\
    wwuy/kLOX18WRCWg4i0M2se4FXHBNgJqzXX3hTAFedmWMd+cCY91ZcWcqh7LmLJwO8yawxHU96UfYwgwWnUEpDBiE1/K2fDUd5swaKTEnnhprTLv\
    SlExcFrem4SN0WZGeOpNc/hxm/1nOGntf/g0q5P+Yuv0aq3C+0Zhx4XL1rNx6v/5yQOO39xnmx+22Kl2C8yvhe0G4tzD9mhiIQ41BHs9GtfFpbFG\
    jmU/IOsj0D9RKDMpJBtSkkjGbv2fQM4gxefF2Y4wzlEyJfAxvB+l3Q9cZuH8uoUX/HvTJHltlhAImlaR2Tbbrcno2oxd26X4s8IMrU0b8VTvUUFA\
    vR3GWWC8NlJY3y2mMdkGXHHxqkxsbS8XHGQyJCwb4AaeouBiCbgVYk8oEd0fgk3/4pnuwC8RZoX9w2bLw4bep5yyf/s2KQ524m9o+NtCwxn8qoia\
    60URchmfK8ElYHgnmU5TVvSkwsEu0tweydM6K005Re9XYTVY6iBTPOvZbEBywEHUTLyrwUulOiYXCz5ruNjJFRNFo+RF0iIP9LjVUVT5MHbhDUJA\
    jgkkDJBWUa1MIgnog9B0jVJPmvrLbq3SxNmMVxCGOF66DTlVq9HN+UfDqObIIPuvZ33Vg2HO37B9BLvxp7sX+nzG5iSZuPXchX2sb/RK2F52ZLwN\
    k4JoGhqVYPYapu2OeKaThj/JCAyi9x+u5I0gtbETtSEXfOYS8FQRNZnFzcdmQEqKFY1JFwqvVTFteU3y/Q3PFOse6bIa22aW48GTItGd7znJWuyy\
    vapHQizHj4XNs9EeO5ql9uET8O/6GeiLXI/dSuT6nBjCgK978bGmGGtUnxE9+3C2x49L9NwRBiQccRfCCLr5PLcg9+qdGEXhUSgRgVg8eUhJA0po\
    zy5rjHMme/nwJNdrfeLFw3mU3kFyon8VhcK1U+IxobyZ8Mw/D++Puh6FMIqox1cIOVnZ9vyTyNL7vtJP4VlE6YBrdkYad9G8SG3iJT1o3ENyDW+H\
    tST3kh61JutJ5jwaME2R+jlEv0znN2IdiU/0SzZ5PxcXXgJGyiZ2GAVJcEE96GlRgI4Hx9omxkFUpl+yxa+CAk47EZ4dYXJUObgZ5T72dWiBIOPl\
    sYbbFGz3JpQMb4+2arlPgPEHQK1crFoG3a7sC8B5B1xnCpbquyF554MmuV3f07N7GmXDyIvA4+eVGoz/o29fur4m5bM52K3rvUIKwhDPiM7pGRgK\
    AbsUV5ddNpVL+6OcXrYDP91BrV57uHKikry9z4E019U4q/d+d8qkuxNdzIdnlZGl5ip2kjL6vO/wc7nfbI8FWmLX67bQBTho2lo2TLDs3snuMGer\
    I8tz3H1/wfuhEiyvKKN/MpjhcG4Ukp+ah5/1uLVjev15Cm1FFkRkX83Xpkmq150eUE5065yGSZLUVUvmtpfpC9yIEWVCOVqVFPI2/Nj/UY/KfykS\
    WaXeIysqdiaHlyt9UpqpbDxZ29nDztS5+73Ps3poijBMV/xu2QKUG6RkroxiC1/8Uyc80DlKFMcn3t511FVwRc8GBOTch//6Mw4gvqjj2LLe+7wz\
    1vGRbuELndA/VEhENyf8lPrPpaaonICXet+VaR/O4E7iDjqb6IAgKgcQU5L7KnZ48QiPJC3SBbkWpoTvZUPEHJoV6WUVF0/68WDDPKKdvIw+spbo\
    uxsG/at44OAPn4g29vluFp/Mcuo146LXn2929+Fff7ap675BFHO5aaKauaywn1LeQNNOGKGy8FzDI6moGNvt7XZYBi7HpELkKTvYQcPR7I8wLB4L\
    MMYh3w8K2f0MPAyWTsiEx9IIL4tdgGeq7slyO7iTHSvIebLMNBr4DhfzFP4Nyls3lENjQojFjerPbd4W6jLt3Qwokzdpfs0yd9C3/VkzQhfBNrrZ\
    G6f5nRT87xR9SN66kkFflpw5V3JtCvs0NO6zWpRD7xj7VnKkFESPoWXj77LHHtko5YTSZww75NHCZBNE+08j17D/+T/R6VOwPaSO1dXvJ9s38FXl\
    ZeWoxj/hZn0eaRPfUeD+fdYxPYvVZOe9C5cqtSPUbxw3xWtJTyJc+LbfMXCwgs6GbEpT9zbXVydFUE35sGWcmPBt35Au2919k8knLlfszi+OXvNm\
    ILMgV3yKREdvktmilBydr9h56ZpplpO21KpOsca10CrJibpItNkHo0JsOA+s0PjA9jNjFVkl2YSnQm3M0EQ8tHZtm3cg6b30Bnrdg2LvlRNjVIQh\
    Zk8WJ5TmKhbA9VSUgD/0Fh6jC0ACXnxKdZhqC25rw2Tbc6c6hBYU6xuVmhdmWP0d7uldsRTfKu3y73cVfIFnUV12ipbXbnxwMt9O2/SDXoqW4aLQ\
    /Hj0i6Q8ZEnvPVyvGw3blFisWqlRAIOUK6VyAMn2fPXGKPC48LOCifcfRBUWag1QYbinID+UY7ksMgB7oLM12Rovgr9J329dAV5trDtAaUrggiZm\
    Rju06JIRh2YJRmyM0JBGh27xq0y/Top4RDjbt2ZjHS+7yQerivebyDXnxNHRPlqtalkzG4Ztsmf16z1NCPmWsMUmguGhLMlUcxR4bIkHzIet0TLh\
    ZmDcMicnLOalz/90sPpTMVOA55FGxAygywB8gpADpSinVSVfFv57p93GNMmzkjZrqKryjORvtReiioVTHMqJV2SaeGDJ+JJ5HJzlCfG/mZMp8FmP\
    w+SW0OPMevpI14hukGvDE70ntSdbL4xy1SJiwV6rs5riS6TeYFnvQWO74Q8RhBZ7zVP6ZuNBqyLK9xkBftH4CIMk1ErDFceMpGLxdKZN4flnkQGe\
    +gNlDS20GnWcKXiox9Wxo06eKu4YZTLQ7nVg+7g4XXYGbHvAVnFeBXihyP4WUzv+fVfa8t3aO8FXOapmdTZw53SsZfOF4sGr/PbuDkyiHWm+uLsj\
    781tVSfIlOmY/7Ealb/yFUi3w4cKaSyT3msvhOuO/JqAVEx4R4JZaAcnOAgO7xsERp5hricdABY+8xhIFWTTHNpgxpcMCjsv2aX43Re+niLwk3c7\
    SWsupk2Gyd0sWTuFtV79Sv3Y3sVECR95kcKzgmXZN3qlN/LCVxVp6P4qwmwbCSGw3bBttRpEv2p6h71CVyStf65/riDcDSIw5fSRKWvi+87WlL6Q\
    8Lw/8J/FRXgfnvYw7bu2nHPz05vOdpJhCnnwkx76lixVuWvPgzvmHh48HNgvqpJyHmBMvseXcKznem85Pgo5sVBzQNUSsPlZsQ6MCjKSxvCz3nt3\
    4ksUhvHQ0W6Ab+JPN5X35ntcfmAo7/Vcz9swesZJc1DyjRErsohFTBI3fKvbdiiZymkt/Oa46H6l/3Cy8E8uPOXEv/y5AP9CHbL+s58UGd++67iI\
    t3CFPAQMdGwxDg28IO3mn22r9mSZHDJhjJmQZKNhnKrNvaKP5Jxm4zRoBvKs1SOLFDHs+PP/A1BLAwQUAAAICAAAAEEAS3KeQv49AAAKbQAAGwAA\
    AGRldi9ybXEvYWdlbnQvY2xhc3Nlcy5pbmRleH19eXwUVdb2uffW0tVdVd3VDRhRg7bjsDjGZQiSQFCJCLi8BhQIIItgECKLAiogChJQwBABBQwG\
    HHBBFkcWQVxwGF900FEQwuK44IKog6CMoKNR8DunTleqA37vH/P7zTjQdZbnPOc5594qQUIrkKCBASZEwIIoxMAGB1yIQxrOgz/AH6EFnAlnQS4k\
    wIOWcD5IyIMLoTXkZ/7WYLgWroP/ARea469dBHG4EjpBE+gKOdAFToem0AxyoRzS+DsP4e91h0r8vWKYAgNgKAyD4dAIGsPZcA4+6UGYDjNgJvSG\
    UXArPq0KHsYnuv5z0tAy898+hI/gY9gHn/j/7GOQbAk+vSMU11twFXQGAS6k4RP8tdshCSm0YB+0hH/Bp/A5fAHLQMLf4Cv4d+bvd0WbXBBQE/qB\
    dj/r/9JyOIY+5cBOqIVd6BX5RL9IXu31fz8fLV4Ki6F54EW9/ZLtFmlxETQXLUSeuBDS0AR/ZWsmOl0FwBQhxPnwo5+PuoxFrigW54s/iQug2P+b\
    7fzf6CouFpeIP4vWmKFBMBpuFUWiA2YhDRLmY27ywYUImOCBBTH0IwEO2laClpUKE9KQRD+KYSKsh3XwAnq9WvSAyTCt3u4bMUc3sPX1+dagEPLF\
    BHEPFNWjpQOjxc/8FSIN6zCjNfAUPA39IS1q4Em0tAfkkoXwHBRjVvtAX7gJ+kEFlKG/VdAE0ZPDGPHt9NCfW+BmmIqoSMJAjPRecaMoODmi4gBI\
    sVV8RnHFuNRibPfSc8WX0F82wixWiP3i3+ILtPjz+qhoGfTkoLWLxWzRAmrQ98FoZRe4Gq5hFIsaUZZBXwlFAWPRA3qibZv932/LWePso4+tpC2O\
    iK9ED4GoEIfR0/tgEkb5dnG/GAYeFIuHRQHFVkxHq/qfgozGkMe5Em1EEaxBf3MhLS+FfeI8OFtcJ3ph/JrhM9nOHP/ZlRitUQECxHSM+UCMWA85\
    TJajBS9BS3kp/t2RmSy9CnFZjDjuSlmQf+G/J5+Ry8CVD0JzOQlq/PpLwzlik+ghq0QvepacB5VkhayRi/AXn5UFIOECQkKATMgRZbKQUAmLuVYw\
    Xqswz3+FSnge/WmLzxwlF4gaji9XuXxI3oFRuSa0Q1wu8hC/V8A76H/aR/P1sBSR3gGk+LvYSmgWmzjLYIq9spe0OcfQVTrShRpxgPJOGcdMfCt6\
    YEYOM+pEG1gnPpBxmZCe+M5HQn49DlqqONWaOFj/vx2VUA6jJYP3f+Dz+f+9AmrIBrEXK/B9Hwt7xGfic7ZEnvCtKpW9xcdiX8aerxiDbA3HH/Ob\
    g1YMUIaKqrhqpJIqJQ4qU0VEFTFhfX2UwwgYKZaJFVAGxXCVLMT8DiVcYb49yrS8Tcz2fesjDsEgzNgtIZ9gxJPyetFKFGAsvhPfYqVPVjZicKXY\
    iDleH6JQuSrRkKM4n1gdtWhxJXrVQ/aEEvQtRt7BtYR22QcRVoO4ei3D2zmUO6oerJyrfD8ZjZWQRvQX/w4fzvNjnCfGifGQDPgKs1UiNohW9dEq\
    hiYBO6jLMRqbkAFbQhpWwxqx1ueu9YjvTYj5KfAyvAKdkM1bZ7FMf79q1iIey9CvXJHm+Im6TOd5XY1CZFbAZtUWhqsC1V52gd2qEByfhTaIKsRh\
    IzkDdsmYGIkYzUFvqNYmSqWKOEeEcJgceCibBj6qXpgFKVfJ5/yaqZNbuW7kX+Q6+QJVD9dlwPxyO+bsUrlCrsTKmS6XyKV+vTQhDygCaoW4VLQl\
    3vEjnpa1chf3EvlvkUb7hskRoi70HLvGNbBLzYDe6MWtPop+RDT0REZZjqjK53jCVrlbXI7o7SC/lp+IJ8RfwEM/F8u7xfXiGTk/q0qvEFeKTuIq\
    0Vl0EV1lxyCHKoezSJ3Br5h3wZVXUjZlJ7RvNmERchi9UEzY58olRjgphy83yFwZIu5e9D/QD6vVcthAFjL6kQdaylZQgz4EPN0TtlLlyUJ5VDkq\
    V2wWO2GwvAZzWCsHYD30UA/BGrVELVVPYh6voqo4pa/s5W5HnoCRqXuXnkS1T1Ue1jzxQLbF0lb/40eaUZvLlqPHXbUmsJRZGhnhC3kBPK0GytNl\
    U6pNzAlX1E2yHzwl82RSpqiPyBxxo8/DZ1GVE6uo5sgUeepCdZG6WDQSdaqlaoU9p0pNU+erTuoq+bPqrwaom0/tllqSmDTIlq/cCtVZqiKre9bB\
    FSGHQVe2SeylZ8NNxHbERVorNVA7X/uTdgH7zXmirGrtQ44K2ClQd6oI810Nu7iWRSPOJ+Jvk+/9Yap0jMRBuVk+Sh6rD9VH6mN4HH2dA5XaH7Qi\
    9ivwSlT5mLq5vtJGMmNn+KtEjQo4DNFYg5ySA93lZfJyqhDqy1x3rGnlSDkKPFEhpopp3PXVneytVqruZT2MHsyA1moaFIveVHXyW7kbrqxXbNjh\
    Ia0eD3EQagl5J3kgqgjLokw8JCoD9SC3iJtAg8lUiz4rTxePih7E2mp6lgq7AWO0oT6LJkiV42exiYxRFtVZwoEfA+0adElRxz0K+9oArn7ySNqU\
    PYzkzYjhqN+pjkCashZajiw4jHnQz1AhZwy2Urwpz9n5xXqajUwdV1/5mm2qj5e4SMAx7RZtCGWQ1T5HAiPbArtNL80gJMpjYqsc37Cvs81yAutH\
    xiGjMKw4qh7CDMZ4QNhTCWXU2wk7PhvfVe9RM221tibLliaY8xxRTpVJ/qBN72oxsgg0uJCsIhbTnsSu/7bPZf9UZ52qdcVO32ZWq6VsN2qBT8SH\
    2NfP9jniV7Zf/sweyF/kr+yBrw7+AzWyMNQsXAWIxWbsj/xNyyM2QKb+jngL0uKgaCbP8XngkDaLssIowhp4ThyFYu7/2M1OiOPihDxTFVHGxB0g\
    RbVYSPwrFhFzimfA5FoJVCesx0qo1vqRvhTlYjVsoGoW88BTM7iXUvdD7n0oqF5ChsiR86Ep2Yr8NFzMY1Ri55qr2z67aKjxXHm7zyumHC3vkRPF\
    fIzVMDVDux96+7V0B1qTVjMhD6uoWle6puuwXi3HSqDu/gQ41IvQrkJVhdluhpU5CSrJGrTrbhgH5TABZKZWb1CXiRVqlJgASd1CXp+GHleJjUEl\
    IbJ/EZuCOtIVqT7/eS6U+thbSl6j7+v1zhwfvR/k6eWg6bfqXfSuYqK4l/AArn6h/+fniVy9A6xBW4fpl5BPJ6mOrioPBhBP63n6Zfrl+tUUK6yL\
    Mm2I721HZk1dqS16qVjNvkMvGAt3imV6GdxF/ug9wdNvBAf5fKL6RR9T701F6It2pwiU1HuI1x16U4xoIdrdXG+hIyNod0FEv0DPQ7tN1D9t1Ay9\
    UG+nzdPmI2dXqzchR+9Az4A1UKzdr1+ld0Z/S9H2afowPV9M18/Wz9GL9Qq9E2aXfJ0E58k7oVLvq/dWVXofyos+Ur9Tn6pPg+EwiryFKfoV5GOY\
    U32ceF48pw/BCKxFb6/Ur9Z7EdbVZP3PemvEaZJ1jloRdHu9BHrqN+nIX+qQXqQ9qOZiZTby+8mbYZy16SqPogxl2mR1RCwK+7k+Rh+rfoEKaCle\
    y2S9LWeWcqnn6s1AQ7Q2lSv9SLWT92NuCzK5nU7x0rtRhjA613JcYA3FSc/njGMUUSuqjnox4cPPVKneGwopJpDHeNU76f3ZB+zQozAqe/SL9XKK\
    gf4WxQvzVRdgF5FbjRF4HPE7nGJIUdLq/BjNhZwgkvoUir/+qt4XKinCvkqdiAw/mf0NvBeb9Duhfz3eN7DnsjX5ribp7fSmVKX6RCjU70Ws7MQo\
    7EL/d/j+1yFO5lEEMp4GPvGUWYwRqYW/ZaOdeE1f6yPlPfbOR8w7rDupYv3I3QBp8iy70vV/+LgYr4/TytRcQg3izsJYDoaufi0Pr6/0e2AkjCa/\
    OeMUH3Uh4uifGIXB+hiKimjDmaLYUjayutkoVUg9Cm7Rt+n9SPfpD4TbDqytsSFOVC/9IpB6lc8CQ0GjmBFSRBFGKWQAjFCm9uswIt3R407ozwxd\
    EZfoN1CVqSr0IY98Ny6GwcYl5I/2X93UI2qmbuuOqDbyg3rRO6JHUh+HsYjqMTVbtNHjeoK0o16R7ZWaRDEgpMEAimwm3uV6v5Dr9DGyFrEQZH8d\
    K1ryQ3ZGqyKQD+uMTvoR0NCbF9gbrLbd5A89Qc3wMbYRisl29CrANaO6BuMwRrUWVYRO0cZoaxRAmvwWcxELq402xqXkmZpBz1VbKBJ+J8nHrGKG\
    1EzE9XzjXCNt3Iy/9Bq46lOyQe1Tn/i6qhMUQBNNQI6qCvqNehaek/sx9z9ntgpN/T6fht46YPf6TeunG6KOdBd1FsKdjJEPIUbR+tFQpvcl64hL\
    jAuNi5DnpF4BGtZUHuKit8/wRXoNd0aeKfHJjmhDk6V+k/ZCoGjhTcoMZux+RjNPMBpgxMap4+pEdnVwb6bawecPEHXcVwPuxAhW6b8ZoL+rJkMT\
    hX3LuCfgQHhS3052Iv9XIHa9k1W9/reQ0ZjLAnTqeYjJkVxtfkffzVZqJ4I9EGNTzCNMqrkBY0P6/4uiYo6VPp46AbJ3nlGov6Mf129STWEjR0xX\
    6P2kTNwehmJVqWZx7CiKbAGkqXI5Wnp/jhXW/PtQmd09uRtADqwNYoE6uszorfdGFpHGleS1cZ1caVwPmtHD6EkRYE5Dj4IKrdPzELsd1ChDNeQd\
    yhKUsrIhVlZVGIE8jkBohVjK7CT+CmVoYYnPYWOMRuoXI58QFsaqAXtUgfSrvo+areYaIxHpt4BrjCeLeIsX+sXY1vNAkv1Uk2iXFjIMW83axLct\
    3/gjWQFT/DrL9/lmDFc3zz4Yxa4YqdFkHVlKug371lhZqz+oT1cz1BZ4Hf4XtsBLogieFDnGH4z2xhCah41yo4qRipV2pjHIGKyXMsuQJlEvqZeN\
    B9QkY5oxBTGwzaigqtd7GX82fCRDNXaugXrCuAqmYL++mHFpCK4otk3kIltfw+jPrg9VRU8Ku6aYQDhjW7T9cLM/PU4h/LNmMqRUxmzjMaMa5+p+\
    xkJ9LT+N+0+w28PoUW8oZrwSUkl96W9pa5Gr9vEcFXIiVY9+TsCG1Puwfl7x419MeGWEBFXia6F5zMrQC63nuiCunMAaSc3AKu6kb2Mv/J4+hmJq\
    5DeosLFhfYl5wdaRFBH9Nv0SZniIH8NBaNsFvm2dsS/nkpZG/ZkWL4tXMrphAMWJMa6PF6+KDcTBxDqosxeSbdRX/Q7UDbrKJcgzzTNZaol11IH7\
    HPL1JI6GSiJqWzAOOR7ZaiBkFvSbq2oVvAgbjau4+rnqoQt0DWfhhjWtbyfs88SNXW8Ds48oMN7FSL1uFBibfW0z0HgbVocRC+MV7KARnXEYjBFq\
    qefr+RmPPNka5gVahzKHlaNTv9NtYgljvfG9causlfej551Qzbp6EUSM2fpPeh3xhvGd8R8xj/31u9l07toUh/qst9Ev1QsxB8XUl42jxn8RB9uI\
    Af0KrTSOYd1uoJkpE5+VwT5Ijxo/GD8af4A0RZLZOFCJooxVj94XlfpsUgCURbGMFGK9EhpJnEVqgfgLEX6lUciVKprpJX4vGYPTTlVW7xuLMSyj\
    nKFWuYLwa/Q2zkWFRqcwpIo8oz2jSF+nbzRuJqTyrGJcbFxCnQnz8hipJtT5L4j1pBWCnBgLaRYxRaZLDAsri6NPGhM7/73iPbEjS2/kqsfFPIpe\
    BlWD/6/5ibEW4Ey/un6CShO+jas45moaRVJMh+F6iajK0kzl+kvqkLFNTWYdi/gqwMpoYmyBHLUl6C+EXngpQK4o0B/QL6SpK5y56jvhqGwfjYOQ\
    x+rQ6ITe3R7yR4AgVoJcM2x5dieCLsHuE3lxMwxgzZrFjqiFVPuGfUMVspVkN+2WyG/0fgNjh+qH6oa4Rh8NpVRTxmbjHZhotNeHURyoskLtG+6r\
    0QppXCW20laG/FBPYCZe5g0wdKUdsNqgXoR8tYC6Bwwwr4cuDe1la8kutG5wlr1VZndib+NeY6XxV0hrA6ljyCUawBTf7wp4nbWAqINXSC0wLlFF\
    PEfe0ebI7JVhyFfESHBNf243e0N/zP8e2AVps69agLatFd2N7aKc6wr73CaxTDaFfqIl1WKQbbkws42to/0YeSPS6mNzkDrqq8k1sBueQ/sH6QZ7\
    LxrJPcYR+aU8IL+gbiu/Q0vmGT8FLGTUyb3yfbEa0mKtjEFX7rtmG/UL77eJKUl74Ry4iuzKzD1bib2MX43jOB38BvmkIoJTGNXZ7Olv9/fLhWoV\
    VyfbjBHbZc4H7E5QLDOdHDP1MqQxLuG5cHeQYi3UcU8Rd1MVUg2yxcHuElx4ns5Cef8pHhAPwnlwhdgldosbIS3O9remLVijQTHGeam/O92M+Bsg\
    FcYvT9XKf8Pr2hE+JyVv/a2YJebwtgwjsUo9pFrTbECIN5/j7SHpKozBarFGzBZ/MhfA9/oJ+BF6ijhv7EQ563r1MWbuTHk9zznGeaoCcoM9n75V\
    PCaeguGkxsQS8YhoJUgDv6g6+ifQJWKG/LF+Xz6TTr9UEakbZLA1Af61sdoYs5Vf3eezhpPnyj+Yuxhr5lOItH2ENOgZ0Sgf5hb4Xh1AtO02f4F8\
    Pzers7NjPmMuMZ80V3JeGtTOC5BnLsLcLRbnycmI3xzzBDQJ9+EibdZQ1tUTwdwB6835XOm8ZRUj0dIf8XlSrULrXjR/hHz6Vd9rF32K4HSUA6ZR\
    iejbqyn1i9mGtB39egTIOvVQ9qY8ciHshXQkAhLO08ZCc9rQmn+H8/E/ErTMGcil5lqMwf/6MbgCM/U5nen47CxIrbGq4nwjoh7BSJ5pfm8e9eej\
    VtATs1DgK9iJkBOJ0HPIjvCeB8Wdoi6eM46YnyIi/qpvNc4zF2TX1slVAusxU+vZE6oktQrrIY8YXL0gRhrPUJ+JtMRoPGd+CqaPsTYKOZaqRP5o\
    /qaW87ZPn0LPwvjmhnVDVSrnk2phvRJwBu3x1Yewi5BpjJUxYm2zp1khWqqVopFabC6g6hVn16vxpVRXFLVsDJjHzB9Qi1TCasoe5wRt/qNoTurN\
    f94Uv4uNoGoWbUh7G5OMyXrcLKUzeEQf//4dvO2jU8TgOVy30JUqFfH5hvlmw1o1/xl5IDJTnoC7svpsE9IQwZQNZerL4IwQWfuIaKUqRItIKtII\
    voejcIxOTMg62k1T1QWnv2h7S6oa5BtJDMA26n9mGxGbraFNkE1Vo6p5BtGOIK/Mgt7ZGx71hKjLzI/HQyv9jtyGGV1U8RQQ7M1gc8DlahpVnIwZ\
    2yGXb5XUbxOHw8QAb+HmlPEDddoL/m5iuc+OLk+OaOEwKGioSCLj4Gq1mLgmY8H5WJcl5t8ogqyWYA2fF2kV2iTopU7IoWhTnHkMelK0uAdRbGFr\
    cJJLJ9pygOgBzeXpiJof9Q58/iEOq6FqmCpXt6sx8nrzHUvBm6pCjVI1UL8V02/WB0Ej1ofaKHGOONe/KdTd3AqjZUxVB6cz6mv1gbhGfcs3LbLP\
    cf27KZUw6pT4ZN/yaiNXUnSsmGWruUGM1OPkjdXBZ2SOM581eZC2GpNiwaeuEMuMrMme+6J6ilhJreOtiVqv9vkRHRDu67CjFWKEXiJtIL6BTlR9\
    pFoIxzAVBlIlqyXEjeYo0ZJ7gzqibze7wTqsYNoVTVFHRVuqY8R2F7VYxpgzkSOeJu3h79RfCf2WTdXmUAkxNkRf8pgjoA8Ou6cYKG4WgwjL6GeB\
    1UT9xP0R0lCCcalGtinS99DtifB+hLrdR+9byN+7RHdUGE30d6GRfEhsMu6jCqcIahf7mCgMtkxWEbypf5QVvVFWB58jyuANuMtYLFdiFUy37rHK\
    RZU1jO4nyFnmaFUh5+vCekC0tUZbU61uVl+9i9XTKrV6Wb3lAjkU1lAWjHLKAaxT64wZopHIwWovwAhMzNp6DRG3iqFhfLJxQbHBypncMB58Lhre\
    aBCDs2+48S020dYY6+uatNXZqKrv9cXifxCZ14sSSKOdE0FT09C7YrJBLaIsoiXniWE8T9OJrlxi3iIOymrRTlwnbuEJs8FWocgqhLLw9gLdj4v8\
    G/lhvvxa/ltcK64RF4qL1AcwWozQ6DR9JGomaV3O2bbaM9bRU9fqy3i32lBfNd7Jfgp2+XMoXlZjq8p6mHs1sxEhWuRaEPlIPRE5qvKysN3VKoBC\
    6p2RzyKfQ0XkCMxCtA/FTrxfnAujs3Uq1tNdqppuu1i3Ub1Qf4PXiTlRJxy3OpijrPGiJWGCsimKaE8jcqAye2KMfM/cqscj/418ETmgpkV+jRy3\
    HoINdL/EilinqyM+iy+nCqHaoNiqFdjXCqRCRCyFycb2AAdWE7HJ0sJKsU7jWjk1cka55YEW8D56kMOWYw6b0FMJJ2R5lrc/6B2sNlhTHiHUeog8\
    pl5NthiziWmozhAhBYRuqqdo1OobjamOoof1PdtB2DFHiJHWL9Yx7Dx1gLgUxYQ4yiKhLGqKEszkXvWv7LsyxI98D9NahvG7TQwPt7bhzRmaSfzb\
    K2n1i7lI7DcXw+rwTol62nwaK5si+A2URv4AuyKtzNJAWcgZkbMiuZHGkSbicrVffaEORM4R59VXSA5rHPQ+uBuF2ZGv0c0adSxzryYBk5h9rXOg\
    U9DXoStxkKgLNy2qGuNUhNG5wVfiMyAGjl/3UbDFMiiFNMWW795YldYs6zaeUKwOrHmCzunvLJpRrMlL7QShjdhGXWYN85H4Es2DoqU5mtCvAfEN\
    DKLY6QZIwoF/otAFNoKm9wvvOfp7SOaZydoLkaPZFWVUEfcYs6iSKPLcS0SaPaMOT7aIHDpxJS+4hxgzNSDbQyzR2Zp+E82UqtqYTkxqIq70bbjD\
    fAAq1deEnvrJfGS2BjF/gzXGm8FWlLpOeJ8mekaA/GiOcSTqRU+Ptvy/lKpVEL0Kq12KvtEE/mmX8hg9TbxrtSdNZPVsyJ9WoVEp6kSe+a65zc9F\
    Tsie0RwYG30So3B3fd+fwhtsNUTd2mBzsoKQQNHS95CX5qgsRmpBuiXyUeTbyEFje2Sc6geVkX2RT6EL12bkENypqmUseqbP1edaV1mduQ9YywgZ\
    yEfNiTfFxYRoOouxlNUOO8cW44DWzfjSvA8mhso+elV2x5C6NcfHxDHWhdZ6KNSujV5qDEHPlwZbIbpxp5aw1oPhkKa+SvpEzQnUN6kwVHnvcuX5\
    dbeRpnV5ZrQd5ZnqjytD6ytnGMOsxoTgDCMOFNUBr1CET8a6XmK8CetEwe/pRauDvJ6mIl9zR6gWgn1+gLngnrSspUmE7wuozbz5Vyt4FyoXsqqJ\
    zEWrWbduIjVjrIIphHzf792RcTTfmvdxdzSnojJMyxidL3GP4T5o3MdaUv+VYuPX6nTe+fN2H2RwI8p6kpUK6xT1k9oj8pAB30e73rbOCZlY/S/7\
    EnRreULtMspFG+rroq0O1gvWJmgdoq1e35RZG9W/jLtgrXE3DCfuCRgTo7xV3W69in41YqVDGPQjEYPmARPi3CHN56GOmY9QctKeghBCHE6KszFZ\
    XB/zM7Ux2ljrXFhsbGObrQJCLatu8wPzQ/Mjc0vk2chyWCNuNL6BpdZFkdMjTUNlICeLIrM0sBc5+7RIjvoSZ7oV8ilIC6rScTCBp0d4BbttS8qz\
    Vccoxiy7apQ2irKM6M1Ffu1NSMM4U66mkA5Ea9OiijYRvNNEXN9KlYvxLjIWQyVqgQqMzyjCnbXx/6fErWrAbUDAqsZ2uZL5lOMRni2pRfWxKfGV\
    lr8fDN6w8PtAOjpHpKPzg92kmBCthuLoI6SyrY+tL6wjVi/MFN0r3EJawHqB9rPGkOhPaO1wzOJk2Gr+Rj1DrUQFdkHk39Ffo8chX9VAAdofcvk9\
    NK3RXQE1N+joqDImWUeJi6MLxUF1xPrRwnlRfU8eqqPECZAf+7OPsjakcLXppLuJIxBDEfY1+hPtOGgCaTihMSOQps2+FUy9CaO/mScVnt786Kep\
    DsOpA70txNoardqTF+o3mr3hLtGGatTaLZqhdxWqGvX4mw03A4Rp2k9mstQD5gdVB/nM0Fbj7DmAMWHcxlpZ/Rz2besFY1j0J4oB3b/hfhy7nWJB\
    zwiyyrNB9h0YayPVvRiG/hMbLsmOAJ3EUg6NxahjG/l2nwGMiLTPnx1JJcihbH3sCtD4zE6uDHEtciOPRB4IkC3OY+UTHQmeNgsrJi3SWVNDkVwY\
    MBuzMnVQygwxkn61dgtMxUwViwKqZTk/8CqsR9p1nFoD0XNAZiqudbQwWhC9NNgp8DYh8lH0Vepq0U2kqiP7gzeSomlRZ1Rm44T2A2EtBvM87V+M\
    VXz/im9fQZoyFflSriSFTtZGDkAe2xv5Sk3T/4xq+hB1nPouPBwxMloQz05UvzNRxxRI69xY5oZ9TAcTWsYuiOWB1E/wP/P/9wUgo119BTiPql17\
    IdijGDdzxceWZf70b/WT1rnMffVTFN93PYe5UJwNS823zLdpPrWesp6mGRVrpxx60/11QhoydGNiBsTV8ZgiG4kvsicRQi+d1cFW0VK0IkRpF8ee\
    0U9YjYD8DTsCnkyZ88wqeQC35V9Q3llnElswIkmTBecsxA8x3TpHFGRUy2hCqIwFsYNKjEhe7FmOH9aOjIxtcNP3DshnXyEe7lfC3Qp6hRswaBSd\
    LpZFKyhm9MYO4m+XP40fMyapjpYby7eeUrs5ktEfoj9aj1pLcUJJWmdgNjA3sTV0i5hu/sZGx+5Ehvw61o7uEsc6xQZwR7V+VCuwQjtBU2KZeus9\
    SEApvQ8UWxZbh54o9OWZwJtY5rQSc50HGynTcmW0UGS0PrEeFKm58kNGuVmR6UBu7H25MLoz+q61NHaR1Yj7uhrFmc3GOU8yYVTCPKrb66N9K+ut\
    UCHGphIfiDax29UJYp3YTGikpvEtS6sYhlNlxK7mLiJjxMbq7Vgb4v/oG6Kt+Q6q7hJiKOLJ6D71E8XD5/7bAk5S1TCFOFkdh1dUUfRTP+OfWQ/I\
    T61hVnnsAalEOjabmCj6iDZfvzr2iHVPrG2sIHap2mwsVoeQhftFPxHNRFFsDqyL1kb3Gu9KU+VF91h3Rz+ItvP5Zqq1Vxc4JQBNI8RL0W+tD4kd\
    9e3qeeM+9bU1l7dGdMKEyvGA/itxaPQbdUTbHy2GyeoVOi+I7gqrONyAxAaE003sstjlmJNOfif+EXJZpYSdFfLq+/IRyoH1sZqpd4JKxH8zSMc+\
    hk7ci2MDYzcz55/yBgtNKn3UJCjT++Gmoq2aq7ZYX0QfMaqiC41Lo4/rI9Uc7nza/VZjVre052JO1sDvQAes/1jf00RM83F0uPqFMkGVmD35RO+I\
    DhYjUbleK0aY81U/2ECTt8L31yiC5ohwCjrlvcYzMm9FLoQ0cns1ai1LREVM2CBlF9BkvvaO7OzfWI/IlXTfSkUZ1+FJEW87wcucKETB1d5FpopB\
    Dygx3/NvW9eo+xtEZrnP3gsIt3RrlrBp7hD0HkjaPK6PR0XdGu5TI/QT1MmIqQ3dMCHHiKqO5nnMcNlsoYrUNHMkvb0nr6eNrJgLXdGjneIr2CWu\
    k1ej5psd4kHbF0bBXiA7xy6TtXxnHDR6H1L69zXofUh7Idp3nb0ClnNXkl3kODnevsOulBPk6dgfPPkp+WePhrTogVFcw9oj9NQ/GY1Bmf0ISPtR\
    ex4skMfMteJuuZJ2NhxJtNS15+Mz+ovHII2/vhZ2oY3FdgVispV9p32XPcOuNo+LM+yH7bu1d+zH7RphwU7080xxluyinhG5tJWyH2ZewvhpiPLp\
    mLkZ4Dox3xu+875T/MHfXOQG2KZf4EjSJKK9Cw5a8Iiw7Nn2HNEEmqr77blQay+zn4U19mD7FrNUXm3/lU6S7DX2zfZQtOkxe5H9g1wpvrKX46wm\
    7OflMfuYfdTR0YNV9nNQQv4SpujMTzxt1dmreU+u/VFU2+XoVwHGbqJjOKZoderW0l4AkvMAJmZCwlxGLmyD7fAe7GD8+n6wfuF3lHKwlpeQj6yq\
    1VOEFfUneVg9zRMG7zsgnTkxmy87R+8Pbj2xdoqWi7pTz/V5E+i0w1/vJIZZc0h7q8LIXD5LpDzAIN4/kSVaX9hFuyepc3UQ4lGjTvM37unog9Hp\
    0CTU/nyaI5W+nXUp1bzRWa4M3nJ0LncuZ3tlZ6ez04Utxhxfw+dIzhVOR54nTv5NOveLDIncCrP8Z3oi93f9onuYhc5Apx1UUo5IZzl415P4zelm\
    bSQdYXQmxcUxtCY63Z0bnBKn1PenjDqLKHAGBVmEm52eaPXgYOfodAOJfXIz5Dt9nZuitVDpjEANvNvp6dzo9DcKzREO9jCnD0SY4+ksEp9QklHo\
    N4DmFDiFZmN+DwqKZDt7A0UCklZp/QmQ57SLTo9tc650rtGugc1iulyJUUvbrzndiOO57wc3CK0Deq04Fi2HTc61TpHTwRkGs5wSqwf5ZQ2yBhJP\
    8Vaf80dRgXKzNekvYwfd2dGGNNzj2G/Yb5oj7B3I+nF1yLwYXhI9sC7uF9fpP0FPZ5zTPjrT/oe91a6lKpS1AoTgd8PVE7gbXo9qfBMqtZHGWMoG\
    vdtBHG7153dAodT+CNZkqyyOrVPFuLBPz2BlkLNIr4W0sxXWOO2dvzvIPz5mtjHGnV6ImkcZ50ZltNx5Bm2cj2i/TC/xkVEOw8nH0C/CPKNdDINO\
    TrdorRjOWeKdBp/wUPYwhwN5AxhsfigPxIwYt7ucZc6zGOGBhDfEWnfsTppTqu53/hadCaVQgT1rCW2CVJ52qzZUGwaTjULnLvI+ixtu1cpOPvMB\
    Tc5w7nbGoV9/J7/kdppysnUl5j9df5ewONjW8nuszhSnwplqlCPONEaSU829OTZJ3kv6w5nvfOnsz/g6AzN5t3UAs7mAshjbCbvIZniy4XuRtPch\
    G7J2Vc2ot5sX6z+JtGVQZtkiKFftnIedZdld0qlRh5zNVFXhHpNu1Dj/rO/h+bFp4nXuIhg115lPFWG/pu2jc1ZrMzIr1jrpMeTXDQ1+u8Q5DHgP\
    XqymTDkTYLKDXEL5d2rFSude5z5nDp1Bio3maIz3NLrVE3ZQ59N63JUw7iDP6eWMdP5l9TfXWYPMES5qLLXEeYW2+E4pxRNrqQ1lgc+5A2VLTIUo\
    rfG/CdBPboWeoFkH6B4T51B9QO9OEZ/7b40xZ1f7rNoS4/VP5+F6/s6XK2OX2S/KWnuj2EoMoV0NhZxL+zX7M/tzez8UU3VS9bnd6XfFZ3YtRmUA\
    TcL2DudFZ2OAGL7l6LxE+w57p5omv/H11oTo8zSBRtfAlOg6ud15EnY5y1wQddlZE5usA4iQcj7z5hpxlma+LnAdcZA2hHyVn4hrsPKLxUHKs9uN\
    sUXvhaki+337X6wlCFfO67CUsoFIqcWO/JE4JI7Qe6PWudohWEM93WlhlgoXFdTmzBk1ng/Lg1k73YoQN8ymFCfrC6jLRKjWeT38lgXZGJ7rOfP9\
    99Da0Ukcfw9AbjfGqkPi/OgY+Y08KA77Jy/XiWJWgmoMrJEx8o5O7KjS1F2co5CvnSng2n6OnYfdgVDDGUL87qYOSpnymXYdPv0lPpmE0U412aV3\
    Uo+7/cKz1qzIt5O6z0/XO924L1H8VVufaaYRHrUPAtxJzd/N16pCRhPfWhNdsH/myxiMwr3kUupRoq2UxD9mY6cPV6o5QqSdjep+9yFnqbjO3K6W\
    MZvbu+zd9h75qb03iHnIUNlcYwyhEzangDs3MzD1QPUz75mZdbJ5JDYymAigmL3291/DaVITy6hi1eOMFbGCOrDarH5TR3lO5xuGsUnEYLCB34Dn\
    +3owWS0SVSGnImqN+qpexd1Cuwk09yq21HmObRVV8BJ1KrIofEfgVNWhb2fWJQv4jjM9N3vLqu/J5KkPKQiyje7OYH9YYw08WUebI9QS4iv3XiiH\
    MjrxDizPthtk7DKxlSwndHHlU8W7r0ENVzzpFOta+0n3UVS7a8QhyHVnOt0ow+CR+nDuZh3nVkCaOl5wAhLdbs1x9yAyNNWEdAJvduhJ1DdIiRn9\
    SZEE22+pSYkxmw2vWynM1xUiF7XbNc5tUKnGqzl0qhBO9vxGDOlJPjdQHyMvl7ufirbUP0mz8j6OOiIMoJ6I/Xoxxm4MomAoqRHu1c4C1TYy1zkR\
    YEJVh/GjqjJvrT9NakO62HlLKnFU9OBOzBVAkYjWkkY0h5nllDXM3y2ENMqIagd3yZWk2UgZIsdNIXbiWmOe0/pinZTHxuPM31Ecc9pbRaLK2S3o\
    Hg9hm76mslGs1x7R9msLggw6H8mmzifOPvOBsGLc7sGE6la5D2NN2lob1TL7exz0Bj29aa9dBE8ja4f3FXIwluf7uX6K3uAlVIpauvkkt1jnurMz\
    XxTBrwG4ZcG7vdjFJUaTldFjcmU8R/SDOjr3DM6fDZz7A0ZktcZVYBnOCcgVLf1bRQP0EqoKqk7OgTOS3qYJN6p0usPWZ91v6IBo+I5VijpCHhDf\
    EsKprmiW+L2bHG6+2wby5OPhF1HiV4Z3/4LvnsSviBfTn4x3pD/LuyK2DDtSyck15ux3xhHHsXaLPZKxtCD7+fFOGYbYELyN7EZcy/1bRjMddi+l\
    XwHNKTFHZDrfEfDcP7vYj50JzqTgvWStjHWzUWmeTp3NmS+muxdyB8zYOcE5bmyzIfMFnCedhBl1O7iXZfdaVhnkofNKsA9m7eK2p3uc/OUNuVv6\
    31eyj5Kt4LopspXmU5o5YSfNjs58+m1WTxmtkGuU82kkx8G5xDnDOTM2ifBCeg9VYcf4NegTTiROu3hEvMc3R8PMUk9GXFiQjzH5krWLnMFRgZ7W\
    AVTlFcZpzq+k0eJXxq8VucQnWNd38w0GZxwyywKs53LaH/p6ao7Vw1hMHkIlbb+ozmJT4t0xV5mpEPvryoD7YNBJumeHOsH8p8fRosPgUdTpvjAq\
    nfnMdM5x7NIx6tfOsaBb+8r4tPhwJxEfQFGieLsXxvuRgnD/Fu8tV1I/1xfq5zMrZvTo2/y1Bu4L1uRMLS2OX0n+ijZOW7SOlNhr9ibSAM4C1iCs\
    QKg/xNvHB8ZH8ZaY/YgPcY46de5+94CLygN9+Mr5GtJyN7L7ZmI496/uGncd9GSudx9gPUJ7KFGphqsRsNJ+2/6neihe5qYyN6cfhOWOcjRnQ7yP\
    +6b7D8hxNTcpB8AuUS6vjQ82p9Lpo3sH3ZLW39VmIVtWQDPeQMm2xOD+fp3vaiTETHD0TqEScN916FxtuLweMfKt853+k1Pt/OIKt4/7AlzJb0Y6\
    E1BbzKLMIIpMZyGrDKdb/Lr4/3AlaEOcu+PdjLGMIPUVlJPmxFpdG+fvPmTP8IXOf1R7mj3NaPwu53C8r77dLXV7u0Oo9vQ9yNMXY597EraKApwn\
    W4mNMFrMAZvVKTLzAqfGOsDM4GvU7e70ep7eHGpIZOjXQDrdCHGkuhv228yMP1rkunvd991/uTvd2pPZxv0IcvktWG1I9j1sZh9njDPW3eZud99z\
    d9BkSpxFeowzS6rL/Yz2B5R13iFkOu1wp6d6nPgCRvtot0UV7RZgCnE/VkCF6oi4v9O5yyjkfo+xHueOFwWRuafyLHFGfIB9jNmN2II2cvGBZhTy\
    MnPMPnGGaAI7iRvQal3sR44cCNKeRxMI/blwx+cOFHWiDUYIMcg3Lu132B9YTt0I0noccoL5KFAH1A2CHalektXR9yfOhDK7jmNn/4YbNxCPQUni\
    tERTQnSw2VVLiN9ELjFZoJAtetNwX/ZdCfGoqAy91o5ipuc588Jdk2zHeTbXQZ6zB1xnLmebeSVTnYvo7RFnCezizMUPx78FD9Ko6Fay0iOmh0GJ\
    C6LltAFw+rjfk5Z2XmKGpR2A81fneTzxmelr7hFQiswwyrmbOTN7NjMX0Y2t6MjoqNjOxJ+0o3STTBRoZfSuk/s2XCkO+VPRKlHlHoJpoSJP5LGP\
    ON1K8Tqf+1ozQYP5bvvAz3gRKwHfS96rPQGe/VroFWKokn0J+1XsET2evTlBj3ETQn5wRbOn7nxIk33B27z2PvsT3hiRp6LA+YjUGFZyIUz93Tli\
    bux50iZqS3Ari1n0pPmtxufanPhSWClWK2FMgv6sWurvtM0PT68z7/LtIdxFhkKc2Y3xR+yG24N0gDtzEJQFtzIbbmBhIUWcJkGQ8dtBo14AeaYb\
    uwx+OPnEwH3WXSFWg0vvZcbHQW54zhWfEL+n/nt4XQmr0J+/lEL6iXbuooh27e4T4kb/LkJc5UGF+7T7jLsMhvt+1LrLmc1oy2K1Je/1Tljf5snx\
    zNol19ibKGKygL5wZ79GcQujSrey+U0aeUgeprmAPGfdgD7yu6+NRRO5x5wrcvyIyPB34w9BcZAjd6hbJ7eg1hjof9WKTzXx3oEoZ1/9p+VwNbk3\
    y3vDThJ+zzBRkCh0X+W6i9+JE9WN3NNlF9mVvuBnr+cMUuZELSENrZ9Gu87EyMTdiZdFK2gS3mSPL3YbuY3dJu5pbo6bTHzk5y6PZnXSEeJGQhhl\
    KDsvzkvikDWHLZa6+wSk6eQj8U621/AxHKTbl2TLqae74Z6Av+/lR6F5wCbuIHcw7T/cYfbbsEwo+Je/C/ggcYy/J0Tf34L98Lk2y/4Ac/kpfAES\
    tdx/wSN2hpZeLkjxqMznnQN1KGe68ytVjb74/6yaEsaNmAtp70zvrEA1ueODsy3nhFHn/Bdnh1ZquugR3ElFnfmNaIH5vJH2HXK+8wQzhbzGmBT6\
    H+p7igA0D3UifS9RfaVvF9f7N/RaJ2YlquiuHEa3LelXtUnrpzqLRjJm9lP9zJtEG2OV8RzNhu4O6qwn70HUIqiAAbz3oO1GIoEctJa6RHgTP+Gp\
    wtge6qJQhhFrpnpRfCBfNqdbcvxlJ/kfjnh9fJpk35mTx+QF4nzZCJ9l0q1wrpCs++BbMS6jdAPSUEMZI9/UIVFM3kJLqj16oujPz+Mpq+GTrG+D\
    Z0X1INYU4YZMRnEgJPqMxNHeShGmXQLXKdTCQtpOiQvhWro1TvGlKk3spu9H+TvDTIcn5CIyDtrf+Cpmv/2dtMMvp9EXKqE5ffVNuxmeTkQSViKa\
    iCUcnpx5l8DbJHtHwoNS2Ye/BgXpxPfkr1EF+eFzYArzDNvIDGpsQp5u7FwicIYlC0WBd5qX4zX2yk/lLuJXZMD59K4+1x3dYku8qKppDjUmZSMC\
    BhEz8skPv50f6Cx9I80zMFVUaS8giobSWauzTzTz0VOI+HmDpjX9I2MG6qlpqgheRyTxFy4LTu1P3nXR+30Pc9QJflp4VyU8cyHlgxaVqlGQPvVX\
    sEbrglNYo07a9FU9rPnGsEs2kafBXpr5yWbCFE3d8iyoUSNELX9RKpHDmOWqFsK9DXogt5wu2hECKPOiBW/jeFqiPhpq12DKgNxwnxVdwCjUe1tN\
    fH7Jj06z1vM5I9+9pRyJuuztuleOORsPg7Lfe6K7A7DQ/Rq8gFUw4lOjj0Sr5UqMy3O0b4mYsBRV1C1uHzWNMsH92cuHzbCTzmD9LW9adUYd8zPI\
    4FwwUZf4xfgL7I73haX+NNcVmfxX93T3DPdMN9dtRurRPYe+pyh300wjCrCj/85NrUQOn30k1mB/Xu6ugH1oc7Gs8ZraO8FL1CCO8f6AOziZhH8l\
    Vnn3OU1Y/fsb97ecJ7xusrkz3TuXe0fwdTjvHue0gLvxl3hX+jHs8q6kXpd4w2udUcTL7V/t4/YJ+zfobx+FdVDiHUz84OV6rYRJHkRmihbeEs5y\
    dLr3JNR4N3qfYfT/qkZxTxC9EDNp6Cla0V0C7yPvY5ji7YMVWGM9vPPN92AvrPEuZo4I39/M7kfeReAh25dqs7y5kO89ytWXeNGbDMO8afS+mfeg\
    Nx37bQ/vAWcfVuUgfaM3Vd5rTPKmOK3N42IFTPUe9qr8r1wfwu73Cd2opSgmGyebJC17ZzKSjCeeF7O9pXJoYqOnJRMqT4mwz9tv2R/aH5mN3UFe\
    wh2cKEl0S3RP3KjX8ntqONkMD78PQJWM2NqXTMmaZCOYaG8ibZC4DCaLSpgm22qPeDO9h7z53gL6YqO2gLNKe4Mg94i3Cv8r3J9iv2vGKEie5r0B\
    0tvp1RLavQ9hqdsHirFHHPa+9XZ533m7QCJ+8gi33l7vfe8DRqFoQ38G///DxHWkIdQiOl8Q28Flbre+Y3bPZjzvDfp1bZbcQrXSoFs2ta8K9AJW\
    XRqak03eLnpu9BHcaZfGesf6wFay0NuLm9N+DfuCMdZ7n/oCVbGcH2hWtJb0WUv05bvEAbgi+jmphEC3JL4k1GbrDF/R5xN7+fNlGlm1pSrA7tor\
    sY/YXFWHfcPX8p/CZv7yCnOJ/UUw48rD5s+0hYKS7ClYTPF/m9/2K4Uy7yDI5D3emSFDgZv4gZ5BeiRQSKSO7A+SHZKXnXL2kK7XQbnJy+3TYCHx\
    hXdI70TzgBgZ60h14e2Lf+nujB+Jv2pvUkt4RhfD4gfj38S/S7yd+CZxCOKZGWWA+14QUV/V7Pg9vUFqhfgw1BywizfKrDC8K2QM8kknN/xaHLOa\
    9439jP0Y1IqUaEQzBCk4r1nyT8mJqlfyHpCxjpDDyo7+WfJPwTfRIE/db66N3AJJNQFzdA9oZlPvLOKeZB7vv0QbrPdS1m5QIkxRSW/QQE7ynljH\
    cMJO/Oz9QtpMDmBdx5MZf2U3uz8lJ2Z48oMAL/wnQQb3WSAXOXI7SJnfAFXvkb5hrRm+Y8dohUHhndzEZaFyRxtbJFtCafIuKBY3Zn/PnHSNKCCl\
    eoomIO0+13/2D4nHTPfkqQvck5U828+qlyYfSGfXJs1PrEZ8tbQKN1tveVtAZndC6mreNszYEe8/3hGqfP0r0Dg7VP24S59FpyP6kdjA7O9xiplk\
    D2Uo7LQN32Bg/UBvG1KFhPceAyVItY1quBWe9p2AtLdFrA41PUeYa8X7X3tTbFu2X8mpmIWkNou8Il/Qh63Z3Rv9KROtsvU5MYf6Th0RLVihG2M5\
    U7It5QqzkQhz4f0ng5K9IN1fCKnuTdYB0ALll3jf3pGKQXEwEYZM7/7KX6fC06nj7gnEQ3dDD74T596glUEpbTmSlxtx+lXuuskzY5clz/C6Jc+W\
    zeNdQct03hYSK6Bh1028kfyj/hPUJK9InsOnHt51xHC/P6H5NWFmTWfFtLXF+tsOpYkUDEou46qibVXsEXd8Yl5ym43R5S+3J59NLk++l9yRXBJ8\
    xZUyLMoxv4nkU8mnk88ki9UF2izq2KLVyThO/plw5N2XPD3ZzxsN+fTVOazpfIpfdh5V52TnZCcYluzi3eNVewsb3vbIKOgmxib/q1vDvRpvEbGL\
    d8A7RJkRI+sjdyz8N2KYi+hdPxgUOZve8cOn/hGVaF7iDVHnNXV/TZ2uqlNn6iWUJ8pS8lL3BJ0kur/FQVuDntBzc7KxxO9ukS4Rh3A6OC8uMK9e\
    6qxEAtX0mzAlkYrLRHd3uDrhVqTOVh+wahV5NOdAaSqXWSp1Dgw0F5vLxXWwN/E2TbfcHxJzQKMeQZ44Y0jHkrXZmzlGl9c01QM9KRFtuNbjL8df\
    ib8a3wS5mEuP+JVsZzYI9VEwR3HHSD6fXJ1cQ33j1JN3kSbmP7kXiRbJTarQ28EIVu3R/12pgSk+gWyEeT0ECzMd4KD3DXUpdwfgjhl7a07qEq4X\
    kU61g318e1HWiCL/HaTvkDN7RPAGSKqdzzXNyf/UlaYrj8XGUwWkioI4pC7kGoCa1BWiBeOeUJ+amLo3NZkVoyhK3Y/7xOdQkzalyuSnEftBNW0Y\
    xXV6bSaOF8C+1BRZk6pITU1NSz2QehBtmOm1TTwP+bxZsDd5+fIaVOg5PJvrJWBCcXjjMqozyzFDNZhK0vHPYR1vu5if5W2ov1rTDppuVCaeTz0G\
    +alq+Z/UQsTl+b4muDh52Ms3FxFW8Zlp0q/eJRpuICA3YFb1dXD7iPamxKXEpHyWIK5LfguliKaSYLcd2hBstanWsG56UJdy9MQqkKRn7bdo+5Z4\
    MbER8pO3Jo6Fu5/ED8Q/ovZkBJJm4T0O44RUH3a5bvy95eRNXhOfqxonk8k/pBbAumTz1OPyRPZk4ADdkPUsWGjX2b/QxjvxaeKzxOeJ/YkvWG3B\
    ruQx/afkj94RsTpleX0gl1jPfufkt8xpSqEdubZPKH8+KGOMe4ed16lfJCtos2YV0V4tWUnTBKtBmgfkbpq1aI6KL0785NUlVVKDNFZlfvz2xGyV\
    l8BT53BnIPO0C+MF8leZAxPFSuqhyYuSFycvScwT6/1NwjIl3GcTi9wVsk/Ag4nnSZe7sxIrxbfYT97wvmVe9CzCAmtrLwrzCRXU6el+LWJ+IyHC\
    EfwlCzEF1sjDvn/LfQ8Xkr/EnnhrdxCdDTA/8iko5z6xinKKE8hs+1u6mUuZpwwLtJFPP0WBjwzr1Nkx9TpI8Q/jMz59Tr0RTH8iN5jHufZ4V47x\
    mke6JtAheklqPXE+aNzbjH3EarJlMmqPtyfIlaf+O45SeE6b4aXN9jMNunuS8MnecSXbj530Xc+u/DV0qIQyrjNCopgNzYmLjDezTjP2wFKjPD4k\
    +ffk69w7iKVgs6cFm3/yyd/jr6F/awf5EL5DxoqQWVXGsr6KvknLEz38Gwlz0cJ3aAsKi7nTQvPEq7Qxdv8id+P2c514H5aLZn4GW0FH425flc+B\
    GlgEPfn8kDak4mhw0snnnGFHDyZcqjzqt2Gk1EO0vza2iVzyQR9jvEERO3Ufk3iD9TZxrHuTbJ4q5a7I/OreyvlN1GIEW4TqljVT4k2JW026u+2+\
    CGl3o/sS3d+I74leApX+7bfLRTfRXdwgOoobg/c4RXv35dRr8gLst/eB5/ZrmLsUddTS1N9St6aGJrqnclPNUmfjVH9B6hzWI6nhyWJ3fJamugF2\
    GbrqmBqQ6JNKw6Dw3Cg6Grvt0ujdOJnNisbEyISXSKQGYRe+KTU40Td1C1TTbpPeRndHZp1fDkgNoe6feBdkYhWhtP60vYYwz7sM4ihYTiwV7DNS\
    G6kW7XfCvX3iWOqV1KvQ2ypKbSbEnjrJNeTYzB0gkdqR2pn4hk/rE4d8HcAa4PnEqKh7aqXQZJq4IzE6MSYxNnFn4rCv3Iu9ffY2ezv0zGB9A+kW\
    rhaujUYJUn10yyy7bmIdk69CGer+nfEhhMSAV/kMhHCU+pnOGilWtL9K1aki42ZYaLxDpzCJhxIVkaGJaSefLwUaQKS9b4JZk9+s5zfY4bzE9MTE\
    xIzEzMT4xITEPbx1w5qlyf56MfL/AVBLAwQUAAAICAAAAEEA61WZKmduAAAusgEAGgAAAGRldi9ybXEvYWdlbnQvY2xhc3Nlcy5wb29spX0HoJ1F\
    sfDMXpJ7zz1J7pce0kN6QhKSQCABktA7ARNCCCVA6B2k995BuoBIU+kgiCigSBER4aGI5YkVns8noE9QUZ/6fP7z7c43s+075+J/4H6ZnW2zfXZ2\
    dtbA1p3//Kcp/9yv8c9//vMfpbMfAf9nTDcQwHADkGDoA30J3VGCw6HRLRGCQJ0UiOBRErkM0kV/3TDNxmSQva1XlJT4w6LAC2YTnTCA6Ubj0uYy\
    oMVZvEuUMN4PEasSos0FsRtGMxWITHw3NBuMhfGmD7hfH/btB000VQ3MhnU7bVHmwzz2HwxDGBomUH8YwNBAGGSkOMglxWwFJO5BALDKwkg5ost/\
    ziBA2C+JkbphXWNMMwyQuoUy2Iu+zTYUNeEkV01LCDxXWpNhJtrAJ2tyIxDj2kB03WRnl/C1hpxh4kmtdMBX+8HNhPG94A5DScMW0rhcY0fB0UGt\
    HG1CervhYgvDy9bjWHLA3XBtUvSevvDzAs7uhs+54GeXmP8iTAHrclZfhxcJ91tCFHAt416H7/Z0wu9NAR8q8k34MQX8CyH/higDEv7BIFqnqxhj\
    OgAGX0ougxq2G4ZV5dTqDDt1DxTInXYKDDGmilumikkTyGhFHcFBOBhtvZfa9DgVcmptK8zZah/ey+G9KoXpLjOYFrduQloJpoOFwrmmmiI1ciY7\
    CTzCNdFyG9EGzPdnbMAVqZ+MuBtdMhsTqMEoSfaS7pn25rpRJpPmfKmsLq3XXbkV+C9oWdgBuzkWnKudxIR0K4E/4XGaVmjZbU0B/92M8Q14n9DI\
    aSMaGF71N7SNyqtBmiX58TyKaOqiYUJJFG1Pbyq3UdOazSTRX2pS1yvbdWG89YFulDWqq8wSJhqTTnRt3JKPtNh4cTdhFudUFlomnhkwE62bK/P3\
    XDxuOORiuvRKfNwBPbKrGh4HA13ZJsJ67D0AehhqQDdDTegnC1EX1o76cmxuGq0vNvUN4kl0HIyP+nD7tYWH5d6clsFocuF6PNimn6HOegl1ApeF\
    Z1jnQ5fU2ZyUIby/lsFmuVJJyx6tYztpBUoqmhphITs/I4RrCg7NMBMnRLbtdCkzNpTzkCnBotg7O7R/UcDV3Gg/g6sJ8WtC+GP6sIqsaHBafz9B\
    aKKlmlcCWBca9AlGgXPDWPJXryglxVHwQnjBsC9kil5kZlh2w3bWD3YyRpKtHbd7kh9sQhgCXbS+GIcycIjHXmL5X34i1ylGKm9d6E8hk2VAx2Tp\
    K+Oy29RWT4ZTXWAzsLU7KFtEWJ+8tk28MGbOu2xaku5cgTUGrOKBYwwOjhiRDoCpRcxam6oGRnJAmhNhrM5A5ewypaZZlEdRNlnZaRNVRdjRYQF2\
    lw3KXsm8g+iKwekNhWE8HjaCBczbTy0anAJsZpqwg98Vyb2/XYxhHLlkN3BQNxwkeZYs+NEUJGZBt0N0DPCpzhNRCw6nwxlURWfZRAiUShgOI+IS\
    lCzuJzh9OE6o4+hwI4yjIOvArYwntIYxflcy6bQkJVqnAjoke1kX+sDTLnuuum1hu0HQF57WJYxHC1N0IVyEVPBOeM1FM8arLoOVA17Nzlk/xgLe\
    9vHwdon+JWELGMck3AzjiJH+DSEUdxfcTbgPAtw34SLC/YkQpoC/MvIVeJWQfy/gVQ34HXi9pxPBRWZIfX9QxsAuQqDR2ROPyLHouu9EdOs65vee\
    VY337YbJlEnMr3PH5WE1D9ZzE+9C2ITDjIShDI2GoeQRb9XHwjiGRsC66fyFRkeb9YWdyBX4DCYfLiFjhsBQDqvt6RDoqJzvXB1SID+owMIPnAab\
    0McbSgDncQCHh1MonPQyl1lFU/mR9OEGr3xwrXAU1/lrFMe4N+JC8ry774ZzgqAejE140sLwEHKhXoZNKjKbsI/z/DqF+4IDPxttsOBKuMpPXOhk\
    2uEqAt+21Sulelvrl2G4PRlM6oZf0Zdp4XL/1cX6S7Lbg5+XNQHfo4jip2EudWHekdQQdB+KY+uX3no/TNw4h8IKDK97CCaDWpAKxfmiiejMzSu4\
    RwE3uDLijrgTIfYlhPBCzIfD0gqhe2xe3GX5lrQTNiDs94RNVl6XT0xdGXpIGYKKiVoiRnJDEBKXy1Rrl+HO1w3PIjffdC4KnSRvMiglizcTMCC/\
    l4IJQnvtrhvmufQHx1MJMz3JhmI79q/tmpYgTdw6dZ7Q0aApSA/e39JCXgRKTG0Buy5/vB9sLzOG9g9XWJhkwbXe9GPgIhdDi3wJbEwfSdWHheTB\
    2FlNUzKWWgk3u2CcG+EP1XBrGERDvy6Ev9pd6PZgwcP10qSwTZYBNzrkf2a6hLuhXiVpvGmySQ/g+el9bgEmaJ6sH879NxhIH4/KD7XFFgZoTpU4\
    Hezn6p8TJ1C2nbfB5n7twk/hZyi5YidHIRCwAafUSXIkP/LLzhNzCxjA88RA2JwQCwlhcdLLevrgYsJowCE4lAJuHeBG4ijC7UAIf8P1ZRHwoUHl\
    nMOKHAwDVRjdRWgRPnfpZKOTiuwuuhApcgmvBxMJCpe5FDatBialMb8bNnVlHlRGg8mGCdwaBjpgOyY86aoUxsWcJetukhXsybEZFDQsNzYWhzjI\
    hljt7f8HV5vvdJe0WtPkUIO4O54HA12iG9X1DXXXifOgYZNIcr1TCgudMsn4VbmfpUwl/nCRL98iDG8yMZd+7NZOIKGz+zzyTWuIj2XCbalKkynA\
    khK5CDblcbZIJs2Oyqn7OmywDCISHMOWvnCiCgS7J7ILWO3JbA6uMkBEoSUlPMAzWUfDMWh/Bl6T8eZI4sMg/RBe8xyROQDiNMfCMBe0dpeel0LO\
    tZGVfyLU+ry8t21f5Y2Xw0QXd3uhMO6fAZNh80gThHE1rCuiXwFwsoAULCN+UCryg1lzd8XmMsyWmJLhAjnYk7yxAftqSRiGB4VaOIHAqySER6lx\
    Lq5wJQuuoa9PyFaVw8DJ3r7NTcMJrzeAYG8gweCY/8iNvJpx2nAjserAMM6w2DbT89B5LYah9NH2FOmuj823hMxx6kbJPpC/rYWh2d6oHJHSvDOi\
    gbFVvfGEJbVFEwHL3qAnOChG6EHvgBaGeLWO6HPWNnD/amd9O4djRvfSJ41jd+nb8Q4zvRbkPTZ6EriRrgrHwhjd4KJBh0UYky9zh19hQXfOV7D6\
    635tB8EF4ibG+jKeKA0mbl8YQx+PgQU42MHGx7PA6RBJA44Q1kGlVwnZMDxGeVtvgk+w1Sd7ISu6ui4vdWWRwKeYIRKp8N1VEg0C2Y9BprwDrqN4\
    gggEZheiPXS9SWhquSNfi04+94rLaK0phWCvu5CE/qJFq5yF+pCGlVxgqSnlW29pNM0cXgrGC2K7ZbkUiv1vP3hbWdQn4alu+ECSqWAYySu/dIO0\
    QWShdDg4RFeb/N4MJ8Hl9Am6pXPjTApTecFZQRJwhUySsmoGvRkurArzCbjGpzXgxe+Eu5DgT0kXQt1NlNX6G/IoKwaRY2ADu3Pc9+EF7sohtsSt\
    CHE8IRS3DHcj3MklDpYybg9cSbgzClypuNUWd67FXci4vXEfwl1kCry0wLWMXIP7E/KKAu5R3EF4MEn7rqGA1yOiVouBe7PHJcZwIPnLrQ6ZxVtE\
    Ikl4mEIoTi46rmq36ATJ9E0W8vzst6MmDwsFbqb7T/QZpjTrVGXlVMv2UGGPsrVlUzghZcA5VOhEtNF0hmKOMSs3vrGAviJQO5cQnyaE13p4hzYe\
    n2HQ96QNyi+8bJAZQ8OLGzfvCB52MnUPyJ1RYJ10MOkE+epfpB0hkD1sU5HgQA7OMCyIGiiQ+fCxh25aLZ65bE5Vo9evdFkcnCHUcA5Jf0ndzHTD\
    zCo6bEn03aSim0XREqy14gVrwrUcGY2ppqrHYUzZ177cD/YMpC9oyrXya4zOyt+pB3Cv+Tw82pmrFHiF6ytuTK7On8AYB/yceQstCFH7GsHlWTRK\
    qc8xDoRLCUsBHPa7ZcZwlUwguidKVoQm/NnFudEPipEXDTX309byxw3cZWn6OFcmZ8bOBQTuBTuqNzYqsK9pVgKbxX6v93vsrkLNh7CUgZhdEiWD\
    48jNqWs6SjIT9kNxSz3ejV5XxhIPu1N1RgtUhcGDta7fLSV9eLwLFxBHQWCp3xMxKyM6Fwu8JFhBLjMFXqnIQ/BQQn6ixMFixp2FZxPuhgLu01kJ\
    DW6hDtHysl0b8wMwc+o8HobkQqrUqE4EowqKFELPYQfoDLTYpT+B/QqRTA2CrnRtyeit+KoADZgqcLKswRrYij6hMCENlN/jTkBE5YWyq69OCsLt\
    VFTcCBNdaS9O9QzrpzJswgNV+BKGjyupBj1Yaak7aXJqhAzfYWEYkrQWD5gz4axueNq2Cy9Z7HE93JDTP3OVBocRlgNuDxNcwd+DiQ7QghPSVyaE\
    VyiAkRBwOVY7UPg8EknSot6mzBUd1gYCd6191CRe9mHDxMJEjhX3L78rMEU4iAePBFXvRCxlcJsyhLIAzSfdKYos/mg/KpIdTkFbaydgDbuHKPxv\
    5BFMmpg7OAnW/zSS+WjLNmxlW3j/2ujZPsPhYdNSC5ZBS5hH3TmOI5rDLqGV4XSU7kbBVnFiUiIYE2JneunM92EO3VKCZgIBx5ccgU+UvMFX4pOo\
    fMJeyS4T5vvbMJo+LtjHvbzgi7kJh9CRkMEGtNv2d/vBV+Pwmoyj+kMYXW69/0eDpp3hwYRhlD+h+hruwSIBIpQkgVw9VKIfWcd/4ngsM8fxuQVv\
    egFjeBkbg2NpdzSXEIpbDycSbkGAm4xTCLcpIXwmfALDstYhqrB3oCOoJ5TEwhAOEE0kiVvpTv11zl4g7nbjqAmba9yAL9/VCncszVtJSxCaYRQY\
    VhG4Myy3eetM5Cg5IpLkad83knB+4zgzitl6OKh4C05xda+pI+fKpB7owO2icbgVxzYEwl0ULGqDW2C5K6BWd7wlugLudWV8wYW1m8NvcVCvLvwa\
    3ttVE8xyMX8IQ4JqoTTvoo/EpLZl8hXciWtWQ6W1+T6zoRbkglKA6HQMzmDSCFc6J/ptZPJ8Yk8Bc3g49MP+hBheYH9/OIi6gco6YYjuTmG88ZWK\
    RO4ayqrHV8v5NJgql0+GO9QsQY2EUckAgjGsVBQLLsfA2C5RHxpHDu249bvCzDIWnscDHCA8t5yGyaBgMvJDMXJzfMnbd/NYE+2+VEyHcEM/ONCr\
    DDiUwKs1d4Zhgk0rt2LCaW4MfzZiaB9tqeCsfBsSKFE9r6/7IePCW6KrnHZxJK4xAn6HY26fDEH4JaH3cOAPqoaB13hhQC+KwPBEOlI0GJcU/mjX\
    NYN9uV25QjS4Vk7ECxyL3TiUr1RgbuzQUvL9JpzC9GNPAycThv4PknkO6TB+ZkH/Fjivqn74h6EENjQFbuIPthOjgYam/HYHxxjcfTRWphkp+Dgb\
    PJ152Sve4kCzlyd//vFOp54rQA99vLrfjtO0k+iKmrTqWMtYR+YoVbHnZAltStWZgodIrCza3agZnibMGg5MWXODVqVW6fGrLJFww2Y1p403Kakd\
    8HlHahPOd81/sT0LeMJhuQUKT7L9VegRImoZ4M+04CuU64vDNuFyC8NBBL7oi2mMIaoZYZVq31f68lzGX2ASfcSzgmFbAv/E5WfRmBxAYNOlSuq3\
    OMCBSI4uHExH5OTwKls2lO/Ce2iEDljGHSy+2YGUHPSjygibDSbLaMkN442xwMXVNhEXl6ilhCHsNjRy5xQwmRJ1hBBuIHnvSAjFrQvvEW5ZgBsN\
    /Qi3gnFMLPQzlOBejBRelQKuCXBTcCrhDiIEkUB9vuocFPnwAo/0lXX+V2BWt+OVmc8cE5lDV6ga4Q83WA+GOdd0mKZil7q11E81I5TkRD+S1BY9\
    BV/UrWx4rczQSben/AtDRO93EHaWRWrCFvXiXljs+8FxVfVVNyzh1IBwRdcsltfYiiOnv3MhGC4OqL6JUjqR/ev33ZzmfZoQwzAsqyuJyfEuD+fn\
    lbVwSR4QTWffrWGBR9QJhNoeqqhbWwC2qaSG8JhPP+ZUV/sH6gx13JrqA3G8uAZmttlrjaovhXR5PxTq3byyVOycJ/4RoakkBJbl6loogR0qylax\
    X+K2nNBqf5I7BfZpwpnZXg676lZqBYapKJxnhG/QaLdwk3Asq61OWEmAYLisCRcKQhmXXaMNg1zbIJgFWE54XH/jXS8bqIA4nKs2oMsG2Zrf2Ppq\
    T6GbgDqXqaCshTB6IM15Gn9Q4BrsXOF1g2heHUGYaC7jOIQ7RnDRnodDw5HYgrTRlD1n5idVE3pMIDMf61whWXosg0zgvbCAPlGXpeqe62M57Nk1\
    TJHisne04YnciECpgi96Ku/uUgBcI7cUXtCFIuZ14Kk4K52nP6y6hQUjPVt4msA/wF/96JRhvP1z1GNPIrWtWyLjv3xYo+0g6eM4AqXM11X9+lpY\
    TJDQGKcFf0MDA6qCy8/AxaFSPikldUDPlkuNQU+5t6ekAJoxcbFbuIe+Xuei0dWi2w6A/ih+Rvw8JVcZl06ooQn5gntHcsLYJ3nuBhO1+bULHFgV\
    0hMORfB+VRCqWwkIR8YLC8F89Vjl9s9ItWsV0wrP1hCMYbYMDVZXqf37ieiph60vYtZ5lVOF+c5jIWyk6lusjsdhUTW4XNhtYAtGjYLRfd4C90tm\
    xwkCzSRItdIYnEFgBU+GKQxNFUZxOgzyxTYNhYMGgxFpe9UcG8CWye6elaS1Vg6LjmDPZC+VmmxpvNXacBQV9tzGNEoYpTevrXK80Avjk4NElUw1\
    qptUgyrkkdlLw9sIZVyuay3xzzGIXKRr4Xgp0fFViuvBIC0mKmgUrIJOhElNOFr9z+OkrECLc+0Mp2rlIB1AvdgjQQ7SnPgDfmRpfU4iC4crFXGr\
    Pao7NnPZU9zowiUdBBucBHZri2MTh0hTSi7jqcTPSYaElSqjiNz/4Gic0G3TxClEBLl9WQMudHCiT5jK6AzuwHATRQxvjyw3ok/VhJq1vTyyiu52\
    uVxxFxIB4D7k5hGuJVBwIYO2edTH8RvYIxWj402bv5Q89MHTXAZo+MgJz+FBIiXHEYiMLwUiWTHxVVjgDdF4LPE3FfipAke4PPEMPLOnE+8o8EwK\
    /pmeBl5oCryHQNUvIP/7CzybcJQjXENb2kcozKMa5hK8lNJ9nHD+PndsoJWrkyWRFKgbMNwFDeFdBvma0TAcBht4IxSz4Ye6VqI/FQ/jYDptpvYq\
    +rn5dxKMbEh+qoqAKJaa+jHIXVZI6rVikp2xuMvViM0+luGs0OimSS/fI+aEzodzDE0p2E/bbGTlhm5NQ3I6KZs+fNz45j/O4Box2GTJMI8ouKGm\
    +MaElrAsiXyMEBclb2jiC1hUDCJ8Du7p6YSvlCqVsA3j7ocHCPdcAQ9QwBerCoBRJLKBl0wBr/hqltPjDqSrffNJpwLOKz99F91squOSda5/i1X6\
    bDeTG1Y+M4AYwtwXl8oeYrvKmVvE3TS+WxRkPatF4S4uMWoKTO3SANNhpHZysQfD0DyB5gu0ifT3hYJbJNCmAm0m0OYCkQK8siSd2RtAp3IBDAec\
    BJNlcC+WhJbAzOQMVYKtD7MY2hA28gPIghYteZytsLnZsQobl07YOxZ5wb3Y0L1S4EF5POyUXz6T17skn3t1xeQgMLNkZTM0sNf3c8yWroQj0VOB\
    ZG5WSypD8CeqrPZbjTxVs3NpNeEJzUIsu+l6ANeHGfgwFz8jAmEYvuGDQaX+nyfoRaaaOvPIQQA4jbF+iKQjRS2EG0jd4oLsTSJcarQFkvnNtRKN\
    YtfptA26takMtQ1XroLUHPT9sttB8hH2/1VVuQA2Zl4l6XpBbVyHHF+zxZPtQIHriCB2RR1hpnFopJMHC2pcAztWDQsrpLdRDO6MfX7aDbdXA9GB\
    3J8JtG1uGozVSGaVDiNkHiwuCzpzal+F88rPt+jDRPBg/iZnWjp5uNIs2oC/aN/mev2tCSSdGsSmpCW3Tr8XN3EMw0bh/EmLZQvfdW4/DeanPnBj\
    +xtNfJsryEaiBoAfVvtDUeRlBGV5QrW3xzINOC+zZplmgb/KoAcXZgQWZpQbNabTdPV0mjGmMOPRP0w8J1ykeu409P2D1Sb//Mvld9fxvEjJ/aV/\
    vMNLFXNFxqAsVM7B3BFvgHVLOCnHJ60P43NTvr9PWsAcrbeY8SoXZTEB1kPUtQvJ4SnKyN51htYXLLcJLYgmfiq8TDcr+JrQgvw8O4ObH+AUmbMO\
    Z7oqcDks48ynwSRJeL4RcFk4pc1nHmofHYgMK4nUMvFM1l7scaXLbhJ2V+AyxY433jbulrS3u+Ch0ZCnK9gonPBanC71KyoS54V5RUPqgX5R0dud\
    uib/FcyzGmgcgHNl+FJ41o1wVj79TJKLNrWmPQvGU1SCEGCZt1JIJWndwZfL3noc65ArYzTDzwfux4gKSr7+Sqq4uTVuEdrFTBIyLDww7UDhZcrD\
    pzaY5OS2mANo0BINVV/TAMSDav7wN/qiNCQVI9UzzO37DijKakNch/ZthxOMBR7FG7XluIICHEOY4+nv44xdhXtR0JMKXONPRT+K9Bpo+imXl/Jr\
    Vhk7OYnUjEqJMuUgyt1XnXimCSs8G9bXCcah5hNK5heGyM5XMD0pV8zQJIGmEiTStljItj3n7gnZGrAoP3cMazdkfXmaMkZwkMmBs0wDVvDSFieU\
    ulUHnSebi8RNsCiH1U8x5K0UHWYabD+UCG2CcBAEn8mEBuiAfq0dnQR0ltFS9eWZWJySypcMeqzF9u15PUcRNQwXlMDX8230Y8r/FQmlIOeHH3bD\
    J9hUCXnv5cB97YJAqhEXhHpJxtaBy9wvt9dwcsEJ3YKh4KG0WUHkSraDWPPj1KKZgHMTudWoGsGAaAPeTeCKYKJZXwjX/sKmYjlMB27SD2fZcl7k\
    odeB93kw/FHsyUjaxvRd+omllspYQJrqEi3iRIxPm8Ish8ePiVvHWzpfybwnF4uC1h7LA0OP/0+V439kvZxzpSdTfUm3n2g0APPg1zjn3+1y4Jy4\
    jHwaeIp0KDyaW5BLAM9bQZw09ES+GnERrJ+bex8p4FyOOJw8CPOlAp8s4G6eaj+Dn6Wp9qsFflZvkN6H9xPu+QLvV9wD+CDFfanAByVBSu5JJOSr\
    lCAG5/JT1eEpef6NJRtOnIHuZ/jHwUWNJBaaqTSsQul55kCZqweq+KyT+TaeouWgtQHTsuNYV+tRBIZe41BtzVXxYaBNnre6qo/ackIcp+e7fPK1\
    RYYYdsMazsh0ezTruIjC+4HELz4n7isr3cAqbziOB2aSDBdQTzpuD/DwyXBM6+w20AOjEBfBVrHVqAYcVRHSFaXIK8+OVVo2eKtyipvLpdUru6cG\
    /KB2o0Z+8JJsXF1u2gpRYN1TahjGNZ90cb/DeJ1VFM8Uctn2rTXoVmCBwzP4dQsc60u3r4yuHHiSaEyk0YbkoDBSxanBWNPBohcU9Iy2rKUJNUMo\
    rw8jsBeNYRhK4Lya1OLmkaCwI4FyhI2t7p3BHtZbnbyv3llZhP20u+n0EURagk04KNJ+2jhbLgO/1GZQVRX9GTHgQUG0etNzT2AjTK2NIulLFPH1\
    M2nbpheugKYq924pZPhlHWzIR2hRWFVbKK/goNZorXlZDQlcQ8mVKYxOm56yqXc2HrUdk1bKmJIL2jKxDk9uC7ugO3JxEyI8G5t3wVg/TR9uwhVB\
    D1BMfiLhcd1XEoHPU4ynHPgg0k9stx7jhTaM/QI87mHRsmTwhAqb4TswJ75CbBB8vQ2DJupzA4ODrlyDCNOTeTGkQVG4RkNfNR/ULT2a+kgz0PLw\
    p4JQ40M7Z//WmxLWL6rj2tWdkqhWsLkTi7m0Y2CoBm1/hFanqtOEbdMtzaGiin0DzaVZTcRPu5BdQQJycPQ54SQJLFfgh7mpfcZdz+04U+3zX+JW\
    J9+bne8GSFiJyrBkytcBvcjfZCeRB0+VAKcklYGll1iF1+uoDMMj+WUN/rt8HYRb4y14u6cT/lzA2/6CdnLmfIzWb+3a3KsHaa9uViepI3lCUrU9\
    ZGxtj/GvbX8U83QDoQhVAhvt4okpd9ukKxntk4e5GluDBRySwR9WwNF+vT0kcPAzXn2lnK+aW1yXFxTCwfi84bfJ+bUK+S8OoRYeTRf0kykmp6IZ\
    rGr9oUHk1DAHxgs4IIjWwy49P+ejlYh+mOWd7jM2HfQUihBwQivhfisrppEl1attflJPV6uXwhIFTqGcz2JiVUnRwNfCDdY6jxr64jVOFIb8Y3l7\
    ZMhnnM/paReulPYnqlRK9leFCrNYc5mF7CraasAYR2bhm/bGQMu5/bjYhtMIZMi6K6u7Haez6dpgu3JEPzhA6E2jpEKObVTkvVOGbN7an8ShJDEC\
    dZ4hpMrQ5UhIpU8M4DVR8Tl0qZHLCcc8aZGbFB4o4LRuuJVtY1sdhYL+9eeDjZP5INGX1xdkUqqGckDuseQMvSZFaGVJGeoSqEFQuqPoa2AJk5gQ\
    2IzlAKqGonT7PEhMP4rhCEep4evXmftcej2bwzY4KHQjGrg3vtItHyWXJptwsYNhwaUH38wmTJT7WthuHxW7g9i8K56jLM7EWK+5ne2EPTQdQdYN\
    kg01cR5znK84E284G870XOfDmeQrWSZFV7Liq4kcS20EGTgjeGGosndBv7BZOl0vhSGJ9lUP9PvXNKk0DitmbVA3tYgfLEL/GayUidyM/fIw7BFY\
    XxRhQzO4Kd/nHF5gJdruutugjaxLAo5IuoWRUEfAkUYmDjXDHk0eMKBGr803uRvWkq/UqZNjBcMUBftl+vxs5zUP0cBtsa607rb97Y4SErOIoySI\
    8oiMbidc0iVmo6y54emZdy6S1a/VOY8mAh8rQdiNL+GHIupg4M/HhoYheFdGa06x18cSLy+XnB+bLc6zp5egfYWJ2BXFXVPA9f5SdHF0hHeQ0e7D\
    Gm/C6ZvfIf9ybMxEmUanV07lRkTI2c38CkxVxQFlcJIzuvHQrSv170Ro2i3HSNMsBb2ZG2APqQeCRdWx0mJbbBOyHjARFoveQt8m7FZ7IV4Wivrj\
    EGSF3JJJQQPfD+qbRJo6SEw4Vkb0Qkt1QEsbQTys1q9SUykigWPz7NSg0Flw/Eg41J324B2qSUJasx8j84L9VW1vGak54HwYnUjy996O9/iisz2T\
    iuwMvK6I0M368okwutLdvVss4gZchWT2YN6KKpwvvkJ1dhg/hwV8M1Bn/RZh/s0fxZuHz+kaZ9Qd+gQSHhUzQacnpYQu4QrJ0VDGsF54pMIi6qsw\
    OD0BRHk9yOmos7n5vcLOP7VQRSWaYew/6xs7C/HYMOW/B9wnB1MoCrbGue3/FqiQ6JaB7T0zjDsHKvTl+wBCH8HcW1bCCtE2Wp+h2QT5/Xaupwya\
    G5obwxTRo50iu2pRqJ2iylCqI6MvJenVQYasIemD2h0hjdZQMMVTPqgJPpV3FXB9VX7Rc5rO0AyCNN9YWl+mdA5rUauWLiUF24j+7mIsRbf5J2lY\
    ug9zBQ2P+Vip8aBA82CKBH/KMHJLuQS1lKAwXreWIL70Qj0qusGIAVVvMFU+qBfO/lvr7Y3atrHBIhj+4ZVYlUSntK0RLThStBddJxkTlHeMUhCr\
    Q6vs8cW8OOUxLphk4m6hjKysk4nK9yi/Thm7EUzRPRvsAo+pkkXVS34pon9RKN9Ukw9UtjIZkOLPIDB4YLWY4hwJwbAoNRyTv+OjM7YXIcg2wEtk\
    JPqxgRfr0MpXIE6UBGCPfFqWSRMvjZDf0OHtLthdmoB1UuEf4O7B4zdSEuwrKi5UZ+vgi3R1R4Y67kugPCNIxRJTqhX4mA7svvaO0YtUYi4872jv\
    qhqtidcRSMnz9IlvkdMnH4fmDc9w8N9LOXAczuWm3gq2EAoW23S0ga7D8xvCqmXsn5vufkjsgiqphHnj+/TVEaDnsZYWHtBorKNeb87MwMLMZf3c\
    UWY0YeYXZnQBjzFuDDxGuE0IQQE3Y+RYM44UeRcXZlyBE3v6wK9NYbYu8BE6Mf50gXc56PMEaZSJZhKlswsF3C3Q/e3OXUdtvGhQdTciUfxoWeDW\
    g/GJLdUh1TZ8OnnKyV9uaRsFI3XV11NqxAbM/v++/bS85e2nffIr0UIVbaT8ZWyJ+SSG/dSaLFKklAjes+aO1VpVTp8dLShU8yTF5jQ8gbZWCkVT\
    RcZmaDe2WenYf1KC51f5B6qkmLS2wlt4nL6OXDidQGVFX6q6RIPfsYFnLFaLrjApgeho8Q2fwMmS3s8lhNV35tSt49nScTK8kONo/4D6JuY78K57\
    E/PdApYx7r/hd+4lzN/5TO5fa+QLwc3BwS0lDGMkSLqDGhDXaEs39OPkVPKwuYON4ttL2DvlgH03Ji0x5aBRYLENuV+6cvTSrWZxTvWtMoYmVE9n\
    QriJTxcvjcVe+0Wx0jszzcp497ISDTfLBNQvNtvKoXQXq7J/Xns2FCmUqhtp11alcvaHLQmN7v7jt2zVGQyC0g6qlc0buKBmO/ZWAadwP30V/o0Q\
    72ABv1HkG/A9Qv6OcL4GHrykDu2tneE9V0NuFocDg6pSIwL1tp2q2z/vCRIRv/mwoWdGIbCEyHk3YeNe9TNYV7tVeTXDoWoepCSYHwPZsJK1SAuq\
    fCZMaA/Y2zfQGFreWQh7e2UgzzNgJ05ukmw5OKejUvu3BwUhXf2Hs6yrhvI4JzLKebtBNHp08DA0ERl+XGJrUwkpXxFP7RUqflsaSMn7BZNZQFj9\
    y3r0iy+OtzEQtBHnlZy+eFEjwyvbVlG8q8cRvDXsVO2si/zCvsbz4D6hN3gEHGr84llqNT8oVCqhdp1rK4cJX5Y/g+EhoKbUI7dae8nztp4b7smY\
    yHFD+nHYKf883gZcp0yGUGpArnwxi2eJt8GM7TUFn7GkUh/8yFIfFcZSJ4SxYSfAvMHnzaxUg8HYKG5+htpZ/SqN/t1UCXCwgk3/toGgk+X4YPI6\
    lLxKMPO6pAh8TnaMNBo4NvukDg/iWMWdD6ucUkX40n977SQOL10sxBlkXN2ojcOSu7+lNu6F6QKsr8PmTdXvx+lIkWBj+wBHw7lhNgwxZt3Q8hfP\
    VB1Gb7WJ0S/7ZyFs8/JDZ2z6ay5MLJmohe1UewbxQ6A2TmxEx/L6u0q17SSBohs/K2Fj7efklPrSQwnpAbm3zdn4sSNDFeGkRFj/kpi77OwuXxzH\
    9Pkx8ianspYYp8JZFNFV3rxMN7gjmyacFlg1/7yNLyD5H2MwsFuddpvnsn7QHZc+t6ELZ/P8S+fwsp8KU8aZMwwTM3S9rf0+UW9km2D/Y70Skz3Y\
    V6vhxwJmE7AhmIR4gdRXKTCEhVTfD2eIzTPEMj9cj7OW5ULmWCKQGydKi71wmN4QBI/a1CJ7rFMXPo0S1ZRxg8qQbA2eSs36mnxjq0juPBfNGbPG\
    C7jrS8qO/30lc2fSGMEns2GHf2cJP+tgNaPzInrjklur3KkyAZ7RKbwK9/R6jUU2+TICnmNMKQT7ugzcG5XMKquXETkDHO80L/EMju0LEvehL7oc\
    f8YtnL2W+csCHuER/TA8QojfEAILfL8bl7hk30fC/p4wBbzpQuJr+G3aLP+FEIp7A79HuP81Bf6zgIleh+3pYwxhsDCdHPSn5XbFNAr4nqUwtkIN\
    v/U5VORTYUDjftHOW0VE2fcBDDd67tXmaZwGJTcF5qqEyXubIFQgrEbcFjA8fLIFtoG+bZdlf+MjR6YkR6xTz+mtCmnetvbpyo0yDGczGlZQwCCE\
    FuTQeGmAKS7y+dQIhHLjd2xVcyGLfhd8mj7BWHfu0vpsdDxzB4WVfGLuScXy8IyAgo7V1L3tWBAgTfNVppvbkYt2rUG/yWVJGFGi4V0Di7iY4V0O\
    5Z+gh5kKBln9GEYo56FMsQqIokbzdVCkk9dZMYKDo23cAFN+e+x3oP0Otd917Xek/Y6237H2O85+J9jvTHcCar8H2+8h9nuY/R5uv0cYuW4N37Lf\
    1+z32/b7Hft93X7/3X5/ZL8/Kb+4RfntuNx+r7Df9+z3v+33d/b7gf3+qfw2n7Lfp+33K/b7jP0+a7/P2e8L5ff4HUxH2QN0StgX9kMMjVeqAVDC\
    X5vak6WCy0mvJjQk046qsDhAoMK/b4gqYJ6ZPxni51Dm1Atf63XtOB5sH+2GFDCWG92Hs9aoxrArFNesgr3SrqXE1esHnF7AyZzGWjiIhKnnF3BQ\
    Aesy7kg4inCXEEJpM7Aw1O/Mbx3/dYWBYGRBBwxqsSWbbSur6hOPhEOJ15thbuCg/BINzQFVPY7QF+NH5CW9fXO9RZVj9CCkXlsTJbeyWtGzBzfA\
    B7Fm37WMqdN0doFdKR/24vYWt063qsVicjMx7BrFqIc5eKdPxDawFUsAN+Nyk7f4bglbab5wPJPBhTlQ599t9cVzryoqFKKB62PFXZMzG659KbcX\
    08e/24tDx3OS3puANkeTb52FHDz7kEVXuXXczL+8pAkaL27TZwg8/cMKD/sG6KiIrjZKArAuISlLGjsop/gpmTgiUtEt8+FWiBpicKbzq9JZvJ9T\
    /q+V8XTPfnCcAGKvt7+y7889/ih7eoFVgqdhYS+xkHoEfKwbDpE4aTgKc2L7l+yyz2lcHqSNhKiBD9EM4IJK+6NTJEZ3UzpeRjAqW1kuSbgxM3PB\
    rZgt2PN2sRZQ18akOeLkuBW+bePO8oryXbaDxUPCt/T7LisPKR2ZWoS3sQFbRtzr+/DVIP8h2LTvkdjgxkhNlTfnjHXLstLpn8X8vfSJLw7Yn3dL\
    M7FyXvdmKZpqvZkhuqwF9NXLuWzBxoYgUNccXWlUCyx7lzG4ACx2HA1m9twAe9acpstj+Wthdj6Tw6u73E3Yve3tKheccTCQUOjdQoYD6m2ow4gq\
    fbg+MDHjzurvYJdPhDF+U8iZy+yYOEn4UxjSqBOqcaDYgPladS4+g0dM7kAcvoEVBfAifIOydcwr5QfXYvY65X8UcD3H+Hf4Eel9vFfAj5DOtBn5\
    C3iLQn1gCvijr+Lx/dCoOxh+js0YMZsUX1rnR3FgjPI16W5Ge1q9FrHt2fGwbD/ZSb1tq5Wtb+mtaxfDTesNz/IjqLrVG2vLL3GyS/qhnDSbcbOP\
    qjVyobJmD9LzJDjJUiHONaYqDqyuewkKTozX1i4WQd8nqd/JOSkMYz0j+b4k9ktVkQjUkSVueFbAzFT81eRYxhjMkRe0cHrH/CdKL8FMLxrljrlV\
    /yizQEeeoG/FNRbKMU8Kn4vvxqFcegZZpscwDPS6kFcuziieGXB2ORZ2xXH0kfjksR73K7jBcna4AFbQJzCetEW+00uTwRNWrrlrFQzlcVRlVfRN\
    dFU24lKlUu+LpaPDSplbvafKx3G91JtFUg94WcYN7OH6FIxhKqQ3VW48IHc+k2eJ8ZPhSoxT4Ctc7fBH+BCRqpHLkBVsfrGAsS44PggfluaNCEHT\
    oc6PFOh5QhSwksM9gp+ncC8V+Hks8BWaPl8pvE6OBm/PLuKsHR7bWRgl0+QEGKcTn77/Ur1jOU6PijKa2XrGPN7j7zbkHJKSW68IhqU5VlbP92C3\
    2BqP5Lm76YK9BaMW46VWeMJL3orTw7NytjzZhQhe+Hexz4JxTbmzUa8+xBzmKJdDyMNqmklt5I44ld+9qJW2CZynOiZPuqJfxqWFI7mg6sN1bd+f\
    zh6nZWpYc4cvuQP6qDJTdsZl3YRHJZjwtrsLGj4g7CtxqwgOfuyfmRsnr0Js9CsfYJAWgjPzp2YpdX7R9QU158Fp8R4AbhMCArabfTeDhVWyQuvf\
    UBOC74mvtnhcZUpM6WRv3IGbMm4FpdA0mLqoSwX4LixsokFzBKGrmaHJiybsgnUmnS7EAq/gmedUPI2fRrhGkafjGTQdXU+4wK7aDyJuDY3ybOvY\
    70T77WO/fQ1GhnezB/h6pC0ysjkwkXcRME/tYOpclUtGT7jJV0+2RzTr7pGM0C3CCpupaFXtkGFX1niXJzbPayzWxsG48cUNEz0nXORi+qG9kEzr\
    dTDPn1YqauCI4GGuYATpEb6j6zpXxye4vJRK66Ml893xGXIvzHe+zHqHXKFtgp3OffflSo/qLXjAo419f1D17DLgd8nkdmXY28vOgbAvnB7xFl/l\
    VjYNAvk1ky5xajaDALAps/YKqu8q/PvYrY0v5YLTBY1Dpfn91nAwHE/dWlv7kzKlvMUPeOl8qbkIrDzlZlyO8Mif0K5MqGBJIrxCKYo3dqKCOpV6\
    p+mMCPs8F+B2OMEjJ+qbTN3Rljo8vEtcSTmCfCWR961TGzIIRY2CeH0/JB/jdeLHvSwjo1uImBcu8K2SepOFcDDsQmTg8NzU+QwW+KLarnQ2KT+r\
    uM/hPYR7lXA+97Z1zL3xneLaSVFPfWRSnMBP8iXTTYpTwSTXSFYgKb4q3enPZsthEn2C5nJu2Nn6q5eazspJj4UT609sOKzgY++Z7sV05qAT7RVE\
    la2FsMkWVt/ISV6nUtMbp8MZkuUZMt/CGQ3h5ownqfIEixMoI+mFgQWnqmwru7g8+UWBM+Q1+bR8azMVcLXJbGL9+p8gzlnhSVmXyHbPye+87lLF\
    u4+oRx/yi//LlShoXCcSRcQN+OugZeX19UgV39u4CR4uMLkgOIVBWGNL/EG4amlPJZI4fzgWZ1Hm0qL4vWpEZqzSDJCoQ0RZok8bIzL9jey4BkmH\
    /qgipXodUvGvX0jnih8zNcwJZ2Sm+1eEwU5+gjBL9x1HWA/YCPNPi2u8RsaikWHDR+rlp9gQY1aBmFOogUM4A9gMLvADoKmiwsmmyhfOVt6Eh1DC\
    bB3L67S3OH+hamgCk3XJxzVhZhXbT5j7h3QXG+u77AxI4KA/0QyX9PbCDLc47OsaX5iQ3E4V3lXqjw1K1IDPyexCZCSF1Z7K7t9EBnhxGPbVAkjE\
    ND+T+DWqo5G+dgXflPPxDcZ4QRTkECqp2qX95GQbW7pFf1Qn7q9rnaQMy4MOqqVZwhd5yftXVcgGYxPB3w7psdOTXkRuAHImkbEPfaO24pis1vcX\
    +DLqqFiGSiQaIp0DZkVQXyiqoYN34d2EeBoLy7s8y9h78F5rYxueLOB0xj2ED5f8DIX6lt2cJw9fqzZ0+e22382MQfmxIgsPBzVLqzKoao6dDONa\
    HrRin3PB/dInVxiK1BfUAGuOS8ifMcFk7s+xzdmU/TC6US3Qu+cYJuxLp44uuajD2szobGh9H+/BAQ3pfJoBL6FPUbvZDEb4mSTX6eAi2N2Rc0dV\
    3qphYJwhrGQqWGzAHTC//Bzo2nwDv/l//Jnx95ry+6Bt/oIPbFQE0M9+h3haX5PsdxP7XWG/O7NkgFm66BR+ZvLmW/4mz+Jya7bwoyyz/imbwinP\
    puoHWXixl8bOHrxtxuSRRtHTdNie/Exdmvourb+MqDWNzAGcdrrbuAJ9FcHPwmryiOaZT+Z2PofzcFDvyswcjAuf59PKMxzjBc5ZdpIr5O3SR503\
    B1cYGQ6CwJsxWK+av5/uJ16AEzthot8f1DhIRdHOWq5Q89eLhh2AAN0InDRR8H+ai0YnNPxn+Tmx/PykU57WHgHz6BP0LOfGMey/qhuHRf18EoyP\
    29TAL3QORjEdc9IG0XRrfBNKqkmsp6O59z5r9b9yo0a0j8VijBwe1s6ui5iiJL36e/OGr8KpAksZmF2wGisPWKtRJNE6jZmPw4nB3rJ+5GhpeOs3\
    Iivxv0BhxsNtBF4K1/qJfcYmAAczFacRFRwT1i9DK0GYMGFYIhgD58GJDcmznvxOeNE7vr+kpqAG/ulte1Q6K3YKucR6Qq67H9Un1sU8UkmsN1kV\
    SzR7b+2adaXZrV1ZfFJzhVorOd1ujaKtdRAXPnhZIHjMJU+XmLEDVDOPXj8l8FyvXg05JUmFeXhJohriBi+yf8OQxUjuY/RA2+UMFzIRHDooVdRk\
    hpPVveHLNaupX01dWlWUSKD4nlwWJXIYlVcc+W0BX+b6exfeI8SHWMBfvCaEucp+/Ouqu35f7ICihYLuFF9BF/eUzOPXFFo/jiDMzHg2WszPczER\
    Moa6nedM8hT2N05VLfCGdx4W2fTJ6d0Z9b22Cr0I3gSWtGGMTdkH9qnjqGB/Tsxpex/h8InQSueKKAXRfxK4rUjkMo/8lWFcPQ0Ng+UPXeMsAj+4\
    MBSndbqqg4ly1p7nEF+Qo7aEkkRDAnPRuQWbcG8JLnedocJ2BuoVX444OKxTjtUB/jjG9Ig9/0/z6aDKjRIxD8VlSqQompxB2wrwKSIdPlWtYrtx\
    faS8mkY0XsOb7O51cVHd0MGpOI32qdsWOK2ASxm3GdxFgXYyBe4aGJr+RyhltzQJqxS9QzNShDbjYWxiV3KwQEPUNPnY+F7tbEGNgMK/QdNaygob\
    wWJbeUvZkJyxMBuCkgvgsIM/ePNjPOR1tocdXOl1ZTvYlZVBDl5zo1+OJiw1mjRsp+HgtKxyMtvUWqEFWZGrBN029y2nmbssVvKTB9zvql42gU/Y\
    afmWfOfeRsrJ891pFnyqKnIXOyWymqoQPLxC4JfhWaEBxqGRSwo7uD7PBMBjUtPHwUEMPQQPo15HyS1wv8ICfstBfgoLejpLaynPKe5ti/sj4fy+\
    PDlzWUi6rzsYqlHUG8h6jZ6d8RBGGGDg4fhEinNBAOMgAyAvpCXjBnncRKZsB+ZlznlC51TpNXzl9rwGbmJGn4V0WwkadmIw6mlNVxkzUqUUxdXB\
    WVsFIoPrjIiKiFS2LM89jg8i+gh1wG3MzUZ5EXx3VXsGfpC37dD6sCeujdoFuKfFLm+SZ5mBnZ5XW5FtffZ+pcNM3n2u4txMg0DtCkNb2LHtqT+V\
    25CiHiKGd1zig1z/gwOl+E7/c3eYyZTGeegDGX3r6tBwPS206d0E88t3gIeHRcISdyBJG2G4nFNeKfTDMdITg6M1PUgRPYfkdFA8qCjQYOVp8eXy\
    beeaAK52M0JTL+Oz3UB9MrG9pQvphGP9VdFEF3an2RA1CxF5tz6kTzZOzd6ZHqtl5QI/2JOJS082xXKeXsAgGSBslpbgVAnowYKHy320r78Y4pUs\
    jXqtBMlLxYa0GLFflCdO6glmOMTDtwxFgaf9FuROnao6ToFZFisX4OFtrlECf+GBCaUm5dbzWoDl7f+/OT3V/yPI0bhAuHdjDFwoa5xIy3KHvENh\
    sHZehxpJKBE1lKzK+Nod0SR/pAXu1LKOCTaIdgu1RSthtXszbjGDwr6JC3ZFLB0wownbVBhDsFpamc/oIE7egP5RWAC/gA2HwQpiSk4qYEUBBzDu\
    cDjC3b89wldtWRMyEnKPg3lvMViNxjfS2fpOaqun+oLHlYYHrhF1T8gsqrKlwClTnfCmqpLCFZZVeppA2c6sX162ppDqnRAVGcXKW/U8LqtAqIQZ\
    feo9pTEdOBRDmdmLAlCTFPCyEHuLXxkczdX9qSEJ2n/JS9xBsK9INyAwsa2txySPei8pcupwXzqqDLfwDmxmiEEpuRJrlUG0Ipg4gWFrDiXXF0Xy\
    Tdrnlm4Z999VuGYmhTkSDPbGJja52rQunitx2Onq6myuHxlcbCBnNBzt9yQpwkVc1rRZ01f54XpVEMLFbEedoJytN2ElYpxabOddkcw48HOmmRkE\
    jH4mv8jzGGYD9Qzz2JsB01TLxqHmEEqONxxqQ0LJ5kFniF5ZBpWsduCcCRxbt3LmChCGB2zzrE55SkvgllmRte6fKKV9W14OWKyUb8fKMCgb5m2x\
    C4ZVKcB6GuYEL0zCgfP92yAL9rgMjvd9JSgl2CkxYX9LzhNakU/ANIor0QiGq4VmqbKvcwRbu+RUL4bhWPbyYx0Jr/BDt6G0B62FkeB9IDSZu03t\
    W5aLRpSJu9U2ZQMlrv6yoN7zJ7B1v+Qy7+UKMb0rjBVmSKHy8J6wXxM+1tuTFqYw7cv1pR7Ty7ECs8UAj9z68ooQa7zrC0wTtKTKoOt+a2Xqrbvy\
    q7i6K3zuLTwYqxw3Z/kdft/w2dxtK3m3RrvYUG4wec1aX+HMydVn5LlI33xrhnvZJKNG4zLdSmhw5KVxd00Wsr1gZJ2UpYV54CN0xuRUYU8LHs8k\
    RLnDSqMTM6nC8GWw8DT5EvfU1ynucQJgG/r+WwUKpwOXE4hrMM/bPoQFPM4LzuVwBWGeKOA6X+D2DsNyJtqbUx5CxqPBurOPi81ocUCqx08LqkPE\
    TWGRaJd650WyBPLJ0dawqM3YTkx3r6rVId3em7F3rVHN1X0e40Vue3LtVXxOWesjpUwmPh68C6JqJHQCw0qt3W4hHw6z6YhPXw30SZsjp87hE47Z\
    xzMcv9P9dVgkuR1EgZ6Dx8rPN+u2Vq8XcFRgRftH5ZNGBfyUka8BWbWDnxfwbb9LDhIYUcHKtxCpn1Ffvgp9kCBYYc/pjyC/ICQXs7KnIcqLtH6D\
    ywQLVlbIm5tpeqOdVytEhtV6oLGLjnisvA8NZdRHwVidhsquf4J00fpzyTqFs/D2ZP7a9PmZ7vwpIdmCOt/67lBXX7de44zsS0c04ZJkvVMRvBIH\
    N8J+XtafjYzluYb+DlMlxrkkVSF8NtzplxDW57nu/N4c4aaTHRsv8WH4hw/qxmcdSxxc3CpNOJsCDqwXdeFIfi7QUk1OpZTrEZ4i8H3WIifwOq5y\
    qdyqqDiVD82CuoKZ5KwS4pq/DC6P67PGkBkuK+ApFws3wYU9nbgnFrg60F7BwdE4BuNduww5XcR0naqVR69XsUcWZG+G04qe5lolt6ZNsAvKUu/t\
    ka1FCLhAMtH7Of5EFRNsmLiVue4obeLB8vKdy8cwKK9b17MzgyTyxUrkxXBKZyCGvbLyEyfHVG1LuGwQGLhTynyrJnerJEeOe2EqfcizBSlPcFx2\
    eqHhafaqwEEVB/gNeL4BC2DzeKCQD7+3zwSs5Gf52IdZbYo6zusRM/1ak9hZtZ13sYAPhG/+wL5zQhjC/iVI4S+lz18JiwVC9VA0AmHREMaWNbEk\
    +G+hvrlZ5dmGGWui1495MfMsGlkXuv/ya4nOmjKGtoCNXJVuA1uLUuZkeS1usvPcWTynwwyGZkmwOYQTxXDVW2fG2+ZCoN5o7qxVDNlfAqvaby9e\
    PInedWzAwZn16FJO29dDFDgZ/FdzzCBlTuns7N4zf0p2mlLi+jEcKRrF67F2gkSX18o5yPrQN94mhrk/zfOwFBkuERrZRx4hHB3aVAb4lVZn/SHk\
    RoaJTLab4uAASVzsQ+DNtXXHa94w2LoJ73Jm2ITHJACjpaI5CCcfXXniV2jgIbifIPipJURDurwWOOdNQrouvUvcYPgzF6b+QQMKpZpolfaKH0vQ\
    3xaQakLKeL+W5eESCz+NO1iJPKkEiGC4Sh6jHMDQXKvoIFniEF93dR6M1qazd48u6Af/lTaSVDQ8ETyr02CY65w5de1vweWkO8Ok8dJyBHONWwM6\
    91cBUO817p/bfGjECwSNT5ic/oEjHFfyyORIRir1ai3a/ZwsPISPyUODo8tEgj6khZKSbM8JMkUM5lUjNCi+U3pz8LgLoX34G//uEn1BpTFcoLX4\
    kq7z2iPl5EYebeQugnNKgBJMBmekMpUh2RhKXsPo9HhtdJu83Z+fpMyVrqhxEHi4LpWsIE0LHddhLK/vNufamsInCJI4RtWMBX1TEDcaBT7aDmK4\
    gWsMX4Gr/f6QfTTwQSzMF3r6wCcLuJrAL7mo5g5zZ0+nebLAJxR3Nz5BuGcC3OfMPYR7gXA+H7w3w8lV3Sbh8jrqKllJXwTp9e3L0ZwHd2dyxkGd\
    9hNrVMD0WHZq/IgwIiMe8GP4R4bRyrIPzA3PYsb1XrQbXLacrJQuUzMRJ1bHVI0KOz0RzNp8Nb6QIU7tqyP8dBSreW7lp8zoePDOrIIGCxQ8qe3O\
    mR+V8ne9kW7K2RwvNsek+pUtkmvAf2mzBfC3onT0pNDmoYwHrpOVI2h68CH62TQ4aRwcFdjwDaPytRUOJW2i9cikSYm9P/UagV1wvlc1aIOoKpuW\
    RkiDD7L72+0LOJPnjUW4KSF2wwKX+/KtpVm9NVMj+emvV+FiG79GfSl2YDqDuedmFQIGBoEF3bfN9UFjDN7ov1FiWJbGCpLssqCFMe02vNJ1X+mP\
    SJ2zrPc6AJD0VDUGKKtlV60suavBqcMcCd0hZ6ldFaqPCPe6RPa8F0xzwqF9YR+1bOCq/0BByenroYQSnQ0WuAlKDcmNAvumkmeMjQf4x22ewY5I\
    tzt++WArfem7K6c6ouZK94LVNvFEQ+DGj3RPtJHEf5iJNU24QxuP0Kwa3ITPBcLw5xn2g1OREximUXADz+srMfCYUcWBZ40xDSYeusp20NHM2GmV\
    5W74UuYREsRwA4G665Id0XjhTV416F1JRDTiM43wF6S7SRxg6wWRIPYN4IAcRI/9V/BZDxtpuvyWM2cwPb7XmIwKxE3xNMmdv/lkE74n/cEdl8N/\
    UDCp9mkMSvVybSediTP7Ify7tkcQwFKlgtopMJ7yhtdyM+ZJRXXlF/tCee3hLEJggedR76uS7umDF5gCLwmwSNjLCelPrh94k5XcFEWetizSP8SU\
    CT4R/g+GQTnDqjGuM3h8QCe1bpgs9aZMmY/VQwbslgsWOQO2sKMRcAwqyI2uKVYw7GVyaqBh0LU2x5aG9WHrForUJrbSml2kotPR8z1zhY1qIhiE\
    3KPP1r18Mg1dWPkFJU6K5cWD+8nrCS/aI9WrOk2Y12sm0uXwuv/SG3yTkJkafVPzUjjpME14lVsVDdzqDenqlp+cVKH16YCO/h8vP/9efk7SHlY6\
    T9DVT7r1RBjeWstQlzMprNC2QR3dnmUuFXvY3q8Lpiqh6suPBtFP1bDeEcVeRR597IE6rCK8S2qHvDBud8PRErkBp7EfrLHmIFzgJC04zdaMpYzR\
    iTrUpW21XgxuFApo1wFD36lF+b30Scf/2I8Jb1xpSqlCg1Mp9u+U8GS9DohM1Tt8zMxTQxo6feQ5LzByW6hW22ILplWCCVph1aPavu4ZLK1VXSw5\
    8ZUhDQbFBft5Hj7aeOGjIJpOOxiW1QVBVHJrtPROgVO5EqcWiW42oJoOOcTb7XwxELN+w8HJohxGqjVgC0fAkQ5SJus/OEk/BWudIjCJ8i43acL5\
    UeCWhr25kXMGA43alvsf91Y7NuH77V4vwjFY4CQXD3uwoDV+SoFFAeMYNxTGEW4mIfy1vDt8BAwO89d2uZ0l8o4kY385HuzT2OaAXmc9O8nKFHwS\
    R43uacx3JMxxPvPFR9w5gQTDzFf0Tu8y2f/Bj0pneF3uvf2dRuBBaExs6GBYRm9Lp5KhDEX6DmIudgaM/BfeotdLa4tzA01UI+VJ7611UGhMopgL\
    kFEznd1aA9zay5NgaZR9gjHU5xzZ8x+hEVJWMJuX0qRzleqRGoI3ZI0cHuGnc6mCMUpth/o4zCWh33nYKdUEa/gpcq6aruhlcvZ6ltFx8eF4nzhj\
    NDjj4Up+y2moJ7Iw4X1MY29W8pCEH5f/xh2SYxmNp6e/I2CYMiQ5A4NY02smemfe7Ay85glap+LNarbCJkWxxh8Mk1u6ve7uB7jK3T801KHo3G41\
    PJtDOL1fqfZv/MwbcLSX2soaogz7hXGgL3pJae65YJdlzk7v4coOMoNrRUUOLsHK8ggczWGzGmFfwwK+wQvIk/BUTyd80xSl1f+bq4zhKqR+8FpB\
    /6JvjG3j6Hl0+RnRXGyKpn6zliVin+HUsCKwccmye4wT28g0YPCPicY19+zO1x3PxzR41374H7HsJd19LswJ37ImfRFBTYPpetlADHaPyT1KLWuB\
    q2rh85uVyGkXGQ07MgVGx5nLeA/xiOy47JO1RmY3jRxDNQUsMlEvcMGPg1Wy/Z8a7M22SwxrE6gTBseaAU2U+cQGScYpqy8lMMse2Mxb07MhalB6\
    2tG2djiGqxBLnH+spXdJNjDV2gQ3CUiBub4etvW1Y9bQjXevIOIOXuEaDWhvbb5jLedmCJRgLRYjLgG8Jzpwf62a0X+JOZqBsNPBVfD3+InoAf2w\
    S8jVJ6CH1txf9MO5zH9PbvgwTCKE6/Wd5RlpaGKcU9i/jIY0TdyAmw2ljTdIXvWu/pQBKN+d3o9DcF0zfBweKB1gA2ziCknfYvFjQefTDrcd90PJ\
    NShcxqRizq7Qp3PLIQbaY+y2QdWJN+PtqvDgeideaLrxIgbLsOzkZAVOsuAplwu8NjDTm7du8moB29EKcBL9U8CPdeSZUoz3wwLfJCxvB57Br1GE\
    nxX4NVPg24x8Fp+zr2fjcwW+wLjn8QXaN7xDCPSEfjAj4UIaU58zsmWQWTA1t9kf+iL9vGcpBW5CX+FK+lY763UqoMOgbFeS49p+Mv8PgiK+dDsc\
    Cj2TiC7KAqyXHxWmybwFDEQGhXeYX6vsu3FvruDEd2KycWAZSwGi5xr2MW10nJna9O2uJg9NPwwcGzwkFlGmsK0rA1c6GU9YHx1wfT/YkA0cLFTJ\
    hAxzx+Hc6rdTEz7j8t/GA4VCOAUbFF4I0bh+HcFESUg2zlxjsDy+Y0JTDbyaqSA0frVgjS2xn2EB/8lM1XPwPGH+yxRWVfE3jH0D6Kl4+O8Cvqch\
    fwRvEu4PFPJPGvDH8BOK/j8F/KSAY7srnvVgJOQ/TIEhS7ZP9C7KHqb87s+8kG9dr4UtxgEC9UC/ePEyap91svHA8MbY7CobAqWyQnh9mK9NQ3lO\
    pr2ly3OyWrFDI+9T51bRXVi+KBKQHWEnozI2A5ZRVLXl5pPeI9/deilUWMPIEEz/doI+9NQBZnDkrF2XLhgcX7SGISZ6QH/LlDm2IdzOknY+6qLo\
    wzB2pu8P1g/90jwvsy4EtjVbUWtShJWXtezs5GBiV/gARjN4PlzWDWflJ7LzgpunfjA50R2md+Qbsn3ISV11p/lkUpDeH8LyuyvhQzHn6YSF1iL8\
    a052Piw3IfwCC/ivYES/U8AbgYr9OBm78igHsvph3qpdn8DmQMO6vGVSDtMnQZG7P2PavOBs0rNr2WPI6lKo5LIp078xMdWwi106V8pSubsfVN5v\
    PJDqj8WsqbeBo603KqoDjjblRH2yi4cUc452FoGNPtoXViWaRAjcm/7gJ+1uiYn09/bq8WYCLRoeYBAmwANR7vz8Glxqa++WUGbbgGe8NbMPfMOW\
    MSYvDNcIhlFQNDgL0Xh0a0KuUjEKzYp48MUatfs/YAF/5Q5xKpxG69bfCziNOznfbexEKOAKxT1LuL7YJ8C9ZnHdhNP0fgo/o7g9QXq/hnco3BAs\
    cLgvkF6tfKUnIBCje8YwlHzsL1T5marDZ7zMKxNE8rWeQBOh6SY6sY+NLUwubclp++bcfa9FsGnuSSI0sEQLl7KvucufYfeqng6RCMLmtrLMo2fj\
    Or3PT+3ednMLmI6Es8fvP2c86/wHObT52wfnVlIiEYN7y+6ktrfxDOqRqS+5V8PRAVaESTX36k10od+UOD2ejWPBRln7E6r1quIhH6sCIkTT+pr9\
    uVINKqiI4LPhIk+x5GQ4xeajtxrg5hI+nGC4jQhmOCuVtIviQ/mKtpPxl2Rz/aj/zKufGfntLX58DsU+jszXYFodCdpBf1yVu0GgCD1dLHgpNrGt\
    Xu+hvMO2kU+UgkmzY4xwNHCSPJ//D8Hwd6ZH6/6ZnAr5OsJ8y9ygj5VON5yCmJXJlR83kDJIyWxo76oKu4/3axK+a7sOruORM5u+0ihwNXesZ6Rj\
    EZjWDDnRlZrA/+VA3Kba1c7qhmuqZAV8iZscD6aMFBsNrZR1Vz/UaBcjgZK1whjBmjeDeIVpg71ZsR0mn4vRIPcr+HCblDWNvPKNGrt5pVZr1Bv9\
    l/FMrk6eZqXl7kQkGC7KyXPewwJ/zw3yH/hLwvyxIPEMvMm4XwOpvuP/FJSIv4ZelRjOQkL75sn0FKhumat/+M20PtAnGAabbBpp+OE8mFSZXcgQ\
    N3mzGjcMgCUtLkmrDvgaC2o3WKbpjE41L9Rk6Co4PqXxpFibRRKUmJq/TcXW/CHeTlWUAw12lEyrv/ozf5korIziHanuV/kVMI2ghn3a8P3tG8PI\
    OyGwJfdfhLHxdbZdZYSrvhGqucJ2J+ywmby0B8iZsfN4GO7bkv9XDsHlxlbcG6/NBVfmsgkEOeqIfWeyZK+fVTATt2WsCRKNFLgMJb0t9R2HA0IQ\
    IwH1S9ymDHLtRe4m3MTlCXM7Db7gUvlpNHr+IytiROO/TKiFDwJ1wu9bVQCTokcO2OVKQCD8U6NpRrY0XjQVOv1a0HCrbuvirqRhJKYWDFbCnoRN\
    095SwRFcn6Jx41vubXvLIzc5Ly/gMs9+YSfuTYhAePdyLKzyBFRtjumVac/J9WrMWEhSs+Qs+aNbw2DjPzrO2vvpBLGv7IN3iTrjQTCMkSJEP4qU\
    CoMNMBwo9/fRu5yvuab2W0WvBZo2NAwIzdhuWgXwM0fDKTIpBo4iIuD4MmfuqHuyzbtcy8P9WMCjyrLTVvkLBZxCyC8x8ma4hYI9SZivKPJui/wa\
    4bSTeNoc/PNtL0h7DoaB2iFyl9LqnmcfF8wmkdtkwpgWZi7758xcqn1EBTnzyEfziHfHzVratWcdm675Gt+7/OBgmJa9KX4+86X8vlmDJiguGHmu\
    DWjiNtGjynzYNJO6B1i7GIzQXw5iwBpK/CHnc1aNxZ+XsIDXuE99HV6k3vcdwrzhd6oDfSvLybXGJNH4uGxdnnC0z9VvdgBhdNMbkyjBTF6nzjc2\
    LjAs0GpQL2+V2oZhFBh2wSzPoVPI30WQYdH8QeNJNRy04HfnqmKEb4tNLlzpQXHAqUmtbgyzYkKSxwXHwejKDMQi1dlwqB0FNR2mMjSTIJE1qJqI\
    6oW4qHva/AlU+xDVaJ/D3LAMdmWTDnexGGSSGU74WgydCrMHPzAfR8oJ7W+tGSaYO0tlgetSu1o8WjfAxA0PwNQgkqGrUvBYKH9Wiw6n2JNLPhI0\
    HNHr2G/YKuKTw0d9leMMpTFHchac3c1GOOFBPwDBPxNYmwk+KU2D3GpaAb8j7A0O/ANr6gS1BW970UyzrBKLZXHEYC/ve2NCL4GzCavbJmRdf4au\
    gCuDrHAENpiWqORK469snlwmrjcNrRJw3Mq2Dlb3ywjXF3foB/9mJXJPey02BzcyxsTUs79xWcDp8KtB0EnqJKVtKm7PNLAR3vkabXT03lVksjmv\
    ZLfQCQMy0g88ntOUiHgqImWG28KbiIKFB5kYvBKvkrrBzQWkyovHkeEYfbAvm7tFI8jdcHeGzsZDvQ6DJvvEfAG/o2aSyiDUN0yBrxTwK07lLlhD\
    yNcKWMM4edD1DSzwB/T374x9AB8k7JuE+akGfchG/0UQ/fP4KOH+kwL+WmM/hl+g2O+VkXE+457Gr1DA9yngHwI2+ix2hJd5c2ap2rr5RYcU7sm8\
    3TYbGt4Jt38QPt/56xMP61ePLTCdouoFM71bw2GWoxSmrBZnFrMgYTRKpel9SKSQ1VJxiuRIM2OiSWMwur1XSE2sC8O9I8rkMUi9zCtkJacL7ZsG\
    WaU4+7ifWnIK+aURGD8YybCapJQJfge/KTmcuMU/S5yGTYuYhD05Fit9PND8uZTrlkGlSAyEqBdsGZtM8h5/yVMFx9boBT+CBTzB1Xwn3EV845cL\
    uMtnG4fpftWETCP0swKhnur9gwtSHfRFNys3FWqiD6zerR8GQ/3TajH9RkESy6YpDH2ThdcYewq9sTSxjlYTTtvi1ZZlT43l+84l2FThX26WzasP\
    HYMFnMR1fyQcRZhTTAGnB1Lbt6KnsIfwZB+ICwbW6LLI+j/MSAHyBZqc0CcaOb4MxQqK4orKTjrsB1tG/NMyGJo8YL4gcuqj6pN7856QBu/2hAN7\
    5EbBwc7buBhwLnSziwNr6YxLT7ykANfBUG6yjWETKV8tZVPdJr/bc90TuB4gF4z18+kWtXMv2BMwOcjMf18ZlthSMGfZpm3hbM9OzBl1E5hBA3/y\
    9ovBwG8Ep8zZC2CxWyXs7cTSvX1dh6f4YZFxrQ3FnbHGVPtWY1tLPbX+aV4+TTyK682553Fq9hQa7PRq0LQwDrSnrM4PQX+Ok6pe3eOrP0ulwSbK\
    cN7DGcJtiYlGLiw8bbM5InnlL9oV76dkwg8JhhV+ipyM/6ArvEdOGxB+40p6n+YBa30hhqwzztZwsLxQkJyecQFdypy064rK0HTD+Pp7P8lkXzeX\
    7p+82DJFODLm4o3ckk9062fwjQcLmo6zQ0GGsQ8S9N/3LXKqxNw4iO9Kwwj73c1+l9vvEDl7Sn7GfuRKja+r1panVv202I6q1qnaka4a7VDYybmO\
    g2Mzr9JrunNgoMdwbsDv8MA5Em0JLE3sjsyHDRnaCBbUEDwX5vE0b+nRPCbCJOdxi3jIKtDZu3ukLrLAd0pC8m68y+EpuE1tfjrU1+BGRm0Oi9Nk\
    r8jfJb5XZBZhTgthkfP4NrnKcGxEwQ+zKWwm5Na37yyYXW0OULdAH0RL5t84bQb57US0WDiMIEbWvhGqQQwRxWBCE9/AwvHVBI9jJGNrriquLsNw\
    tMXDDTkapYa4KD835JVccIcqKisz4u79sH9oxZu9OnB3B6yD+7owWlLYOOpRuImK4VWzXWB4nM0Yw15RA8joS2MqrFVqSgHM1f1wgiXlRa0zdNw2\
    rjUEYh+0pESdrRs/zf0JG7BbatUB77OVg2sJEl+C8e6gqGvT1ZVTg1MpuL6vKoXIcxzoDIsuMElHD4NsCVtRPJGdfIPfbeBqjUG8GW8pg4s4dv2G\
    PSxFSpe7Uzx1c8bveBvQvqhcyBuCJ5gzw0bVJgu8QSMtCyvy8w3eig8n+ucDuYHNBDjV7zBmrAx5Mxbf5wJtCwN9uShjt4OBTYr1WHBKf2qYz1ZY\
    Ctr+6dI16+i1QrGssev4ZMiyaa+6o3SXjVyXS1df7QR4HBVpOwLNjrZ5qLq59BzZ7IR2kHBnTZNhr6DlzHDj9b4G9z58hgZKl7lM2lAnSmM066r2\
    toeBVVV0E41Cja+0YvbXEuLP2qjSrYTHmuYRl87D5OYMH0fFEng/Y93jwzy0CJRn0b5GoHmW8JLCqcqqVNThpYamNe6BVYl2gAW2w9mBjI/K0n5L\
    SriNR+X7BSdhqhz2oG6nwY2ddB8R9lGnrYZ5X5vylorOTPbxH6LR/mquMdei17Gwv3lYusNfbXxtXZlm8MWMKmE8vIK2o3Q+Z+eHjtnOrtZAgvLL\
    86k5gUzHNgXs5EjuoCsbPZ0duxCiwOtJCHoN/VMQ2dYXf4HfI989CKG4NyxutY/r6N8xgHBrCKEpD+4YQlkdRAh5pqZjBjxO4Q4nRFFC+JaF/sq+\
    MzvWJ9/jseg4MbiLhJsTIIj0VFH3ifUayPqcxjjoqVdaNv+KApBoMFH8LAzbpXxau2xgoS8RqaMYZlpR4zESS1QQNFK9IhYc7vuzW2L7E+RMo0kr\
    QXklnZa2TeABQ1BVbY9DT0gY7CG77qf0eZuHAhNdYqgpVQ56tIoTP36rxFL4iGAMLJd3pmoBGp6fmYU/1Wpgen7YgP+zMBqD8ioHNk0Aq2OI59GX\
    zWzBMnJ4aETWT4BmjTWe6VjgBjxUJ+IkwswzBW7ky/s2j2x+Eg5zZoZ1iPHoqZdZZM4WmtCH71Dl9i7ivxFMNioP+kVIltpK81+ZFYs3UFRP266r\
    9Ot92/DIvDdSvnoZkMp8EFsE29HRtRVBEsGDXaiYowHYv6JJ5JoKQ8Fg+5fHm3Csi7IDdkLfOskPU8t7GYSrAo3Aa9jeTDADmTQhKfJt7V8KVCUK\
    jcc42EA2drfArXkZ9otYwKtabrgaitKKCGHfKKDg2M/DCxT0B4Twu3pTFJLlHan90xOEqYWnc8F/0suoR2NiYG8YQ5E9m5j4enN8apYjrw2Y12DR\
    OyXBOiO3SIbGD/23S1BfGe6GNa5B1hq9EcnzaMsni9aG5x1ldz6Xe1SdKNR2jLLlrqgquBOGVncS4CQVo+by2zIplFPqo/cIziNanVrdI2mu9pLf\
    l2wgS0BwB0Lzbjpj3J8PJYi3SARbYqqstqufsUEzi+6/cyqeGW0TXXp+r6oXAoVIglW59B14v92y2/Hq9+fe0I0gCciDlcuEBd/QG1bn+dKT8Qou\
    s8Sh9z51pfELbxEayTucC2B7JFBprZ8h8soCiwsczCvYaBxDbOK2hFAcrWqE26nEwdcZNxmnEG43Qmi4TXEzSmwPQgSnXa8KjKgX+dA7Quwg4GVM\
    LT2MEUniRJigSk96WVht5LTXCAgxMEudbSd6I2/4yVnznrUXE/itmVnNGnnxy6JTmD8bb/8A9yydHgd4ffisFqnOyRpfgzNM4MWEwaH+SDyZM0gq\
    SPUXH5X7kURbbkF5soBruWbuhwd6OuG5Ah4IND9+57NI8ta+qse2veCcvyHZ+zsvqRK2XGAQhsbrEH4mEUuacLuJPyyrN877kQ+pZnoKu+zs7Y7n\
    YhXvarSmTrVJbuHEQ3WylT/ZEJw8Uhq+0wCDNH240TgKUurg8OhWz238BKGgYQZFZu2+a8NSw5EC17GO3fCjYNGW+GJX6V2uVGMQUuZdvo5vadSf\
    so/JmOgPgxtUU/vmI4BpL9OttzE8cLaDkb75snjM6O3b1kYzlBvzu8CBNgdyOpCzYBgOwNw89HH2zHjtbg1lcD2rjWqM4N2jllKGhyOmtq9MS0nC\
    g+04fbWfkDQYR0+GbtqjL/Mq7rtwaC6eseFME+7MJgkXIHtRqBqF8d8VcAHPV7+B3xLizwX81l+L95TOLEp2cuJfd9EPmily3XYcdL4WhlHUQdFB\
    em/few2sKvHGr5JXrck+ApJfTqHZcpKFHnXazUb0MlPgq4ZUfAqzrz8ED3DkhUMjldYorshUsgRnOyqsH6TYyJpiP8HVVLNlhfStyIUJnT5QR5Sx\
    FWMkknR8HruwB/v1Ph1Byelz3rT8V215Mv0nl2H7DYUSoJ0n1fvgYxxOve2zQbCH9Bkl5n0tPdCmiD4s0Wd/tsTzFWzCCw7sYZBjhZ0yrvtwt4OT\
    XbPv4SAddc6NsxjkrYtfb0ndpO2XVGe+47IbdwzepDOwvPSNtCDcDmEdg6EqiC5VLlgmedbwgJHq5Zyd9a+lBcNJCzjdf2AhxMsIV9jAjXld5vqr\
    1M0W7NYo7tihMrHCYfEmZDLZQILGM1VbTtF2pW3dFn7HaPldmTa7uLVLqkaIRufXfxp1V4rVdrUx9fcfL4aG1tJlMF4WguB1czFOz1qteEtQCcyy\
    bXrrK+C6Wrcpvx2euZPQBC31Kuzl4wEfcSOiO9r6jjIZ9bGj/rIt7h/PeYn127HQX9MwcnsyuzXgB1APryNwNHRlF9eNTRNWcFx9d7a/v4AGA7yG\
    50g6q8GA9E8E81Z0xEBUoJQuPXFiP+lZ8ISND5tIV64fh9/i1g9faBM3vCGgpSIYld/J7d42yVAJN7lUYJLL9EWuzyATrgK4XkBNEMbrI+jsZJ9U\
    shE/TumH03vUcCd8x4ul1ki+o+Bkji80crVJ1lhwbgE1Efw4TKIPTqFP720E5DhItBziUkcHOwnYlZ0HO+dqrqcjnHNL2/WVmmMsDCdwiLil8FSb\
    1v7qhWdwY0lCeIKXW2JUvol8XL2qRON0O2/dzPOWQU86HlzY6OEAXa3fQ6n37VOp103y76bwcir3X9Qn3cf29fdejO2ChsjmG5WFadi8uvW+kRID\
    M0rfeFXQQb4k5fDSwijJezK0SEbqKspNCdTLOh8TlN0lw6m+umsAK62n6coBnwh3UEnLNNmr9c3bgCeCsSxxIsrZ5fkkT/MFpgK78tWysLeXWJgS\
    aIZERfBWLV+x5ALMyCxp0C+3y4MVFqnpKsmwXY3E5lI9GTVwdbR8GzR+/eefcE1raUTEzEywCQQPh2lp0uNsTUlkhrFPvKtOzMsoP5WKhZZbP9jT\
    fwEqyZv9Yti04+k0eY8K48N8jAhLkgKIvVqM3obLN4KTmA/njFtUVraelPCyvSK7a3OlV7jRPaZu0c+KS3YsYINuUcElxMcK2N4rE3xXGUj5X+dg\
    KHgow+DEUkOzml9Hkac+v8G7IYoc3H4LhCQFUrDePY4xt4XsajP1431JbLYa0aiXRoHtJGXYwg8EBwZZGkmYghnjBWPqTnbOTT1QUz4iTCuQsEWu\
    IE4KbqHgcg8bN7i7QHY/O4LM+cclgDthNZrsexsFbMH95Svw1Z5OeKmAo4JjjMO1w+iUFGpTBGXLmlYZXWfelnezdbBOZFwH6/tZMRrKEFEMPUym\
    MEKaTyZKmiNFuLw7rJ+vpj0LWMrVtAL2IMSaSEngPOVvmAfIV1W7TVRWLtkGFjpkZm6vlBJZxGt93mPSvZ2ujYHxPJkgtWoyWfM1U1BWCY6BYzny\
    iTDR9bZJwpZw1aohouStoHoVnditEpY8mzHNezYob69nsu6TC5H4trLsll9fR0Vyg71hmBwFrTS9e3fy6FSEy7x9kt3RutM8Ec6h4yE4o1kdbJyF\
    /sNw9BNCThCtgkgR43rJmUuSUAm3IbMWcF/Ef5TcpwvRgPscWDDI5OpRmQZ50vhgpoBK0YtwhqZsfCPxHrmGCYHZGT1ApGqq2kLq6TJkWKnkIG2U\
    ZNB0htbFMI2A5KiJbNUoGGam3X2NgRP1ARyD0Yt34bV3/jM1B/LKwpmcxk6KgznYhPlSmfJ+VnpM5Z1kOwImRH1/F+hPn+CFLrXQFyWWZXsOwKK6\
    oQOrYC/CHFHAXv4EvXU1i4iCFuZsUemeRHWz1MqxoUhtGjp5aSzPvOrF8Ali6R9GIXKpqxb9Y8iRmmrq4yIwGC85E/QVAJgW79LmCIr6iNOiWjcl\
    ThVTUlPt9VNq7KMPmJdIj+cneHlFqUoYXaD92MMEz0W1k+jWXbOCM6VhDvP6KsKFgj84ynBUZevoyrAyrxWK9YUutgX/KZeY1Q+7Q1r/ZklYBKuc\
    1HJXsOncYPfCgZkiWts9XxYyH+HUOHoqWLRBavmI+zi6xyn4VRL1Y/Uj2JWyD7wrtPwXJ5Z0ay7QD2C6isr+YgM7EH5Rfv5sgiUFdgsYSH3snqqQ\
    bRdz9WMPvE0NhgNcPghYf8KAo2A1fQK1COfG9ShM5QWrwsVz77Tu0N10JcDY7qIk4eY5lSZj30g0TOMi3NSI6B93RkbvhDu7vq4cVjeuhNcNhpVf\
    ryXEFafampzyXrgascLjCWhMQ4msAp1K2Ss2SEZpFalQFCBN7mr8hA3Hzttwj0auYsgHppsq1L14X5wsV22U3Zy4iF/A1QZNeUHtedrcaF3Tw1Au\
    NLwGb1fIb+IJlDTXRnn7TFtCM5Gkv48/kKmFickXhXc7eLlfgLQS34826lSrXmeQeZFbE/+s4D9k3DjK/ogfcnisout9LfiLw+3B14koJY1ORcj2\
    U1s+m6nOjJ1mZo2ciOnMCc2Csmvh0/4b10W63dKr8K4cZj+Y1vTj/EbqPGE5TyWvN72+a7rNCezkdudI5khuHKHcLDcrsMXQg+nMFpUfjDqowkqP\
    7ZeJHRLJbivcWZM3p+VvYpgnCjiVI3Tj+z19zDNYmOcKmM7IC81FFOrrhCjMNYz7hLmGcC8TojCfZdz1sDfhXitg7wJ37umDu9A/lHRPJ75S4Aka\
    7ibzyZ5O86MCV1M+P2Xk58w9hPy5KYwzyiYf40uNYag4OIQAzIKtW//+GfTvCrbJVZTn0qNzp2IfGpWRtabW7rdq0Wc5hZaKUiqbW1hlqFYa2Ax4\
    dlBoxJ05YiDb7FJ32t0+hpQd7F469Yn8/A3io9hGp5ok3xCzMlV7NYoTiyIfx5F1qWwvZR/OhdJ892mVYOT2/Qm+OqWpy7P/Dovjo236hQ8Nc2+r\
    P3zHmHV1SdfeEphSJT6ZwBJp/A3FUQwb1p1Mrc7klSP4upGKy2rNvKVx698NWVBl3S28PSFDRULsjVBBmcv2mrteWGzCrtVb/QaP9Iet2pCeWrix\
    284eVJ36Rnu3qb1SN7aXx0c6bek4MQkTlhyn6MtSnYn9Hj1LrWAY7c0Nx/uzGGYpreXRz82v6ZejmtRigj7JuTBIPqcYAYf5YHJkR9hLw1KZbKDr\
    OJAkL+TD6XBK3RzdDS/ArfSxVjBDzUPy+z4MTSee17Us3y/Bo+AUjxbG2mr4F47ZOX32h/cSGH7H5+1dzvk35t37S8jEaxgb/bWkaXrM641WiodJ\
    v0DThDfgt/TRbVhEXDduACdT2BIIZ1p2w4o6S4XE4/i9J30sF905Jg5CzQA3ZdrYV4XPwgMM4JaLl/77Q/NwJ21gOqwxJPrih4YLrOZ8ggl1XGwi\
    KZFOjIKRHvswFga0VmTynuYyvJYQRXFNGaNPKIn1Jgbww0H0XeZCpgKqiCtd7Q32/W2JYHU0K7S/ITMZOfJhot0STrG9kJFI8+8Fq3NStJsKee3y\
    Oljd0wm3EyK4+LSIYRNoACbSU97cQ6MbBkpxai6Qtzfyn8zmjerkZiOjJ+fKGfT509uQ4Qza3YysDdNeZWNunoFYaNpozqqd/zxJ4gdNjy8wAVz2\
    xLXpji2lpomZExlYmZWnnllAU85jTiLEhYTwO8LRneFUzUO39dURteXs3+yoFBDz70LW68HOYWFBL1/rwXa3rzugo/8JwcDdPjqaX11pniFG4Zpw\
    CPlZ0MDgZCMkkMGdw0rzJiB9aIdNrMmn2vHQX8sq7uPf+lG5r1TxJjAtN5FODhRwpsDAfCff1iaRvP+ssMyXA1WCp9bN6nU5a3wmRvqYsQlcdQdw\
    nvg0LFzpiae7vAs6cCmKmfqxws5Mcym3GWOrMG8X7O68vOJkZs6e4aq1g/nrZGXVYtFiYWG+u8amulSYyt4/hmWUHXyaQykMV9oI3KLEwtezRZmY\
    8r7qHxzqZJTHBetrPX/3P3szageuCwZtpTbaHGnDbhQT+U3wo3g89Gy5NHczeGEBR7m6wnlwFCG2IESwyN3EsG/PdrjpgHUA6FsAuB2fcihDKVzu\
    klmuIter2WumXmm01PJrYboT/WxTN81Vc00BoGyRBMnZtJqiVxuXG/8WZd5yJFUQBVLV3iPlkfY2d91T3uFSrleKukSiSuIjuWmWCDvCVof9N4qM\
    /fib9risap0hy5poQ3bBYKmxQfUHYbqqqS4gjAo6hy5xJdkeF2mFREyMXk6Munr81I2cV7HFzTZSqOMregiU4AynXfIUddZdszD+LFQnc9rTf6N0\
    XVHJusV7EzVQ2JGJ7JxqfN0AN7acdW8MTyQ0B70NKolebgS8EQn+FKNrxgrAEAl/BwV/OlqDUNycVDrJnxNEaw3Dn6R14HQLHsVl0UlNjk9ISppO\
    uVsxrahdwmADmxbGHje8cCQ54R240UEq5uzG9biP+DZP4ce5iXRWATfKs8k3kih5I0L48+jBQX/RvZ1qfOf1WnWAtV350tWYOSCYmI2qY2FTpsBn\
    vyN4ISytREE5KgIbzuNyStbT7BDpCG9bo1ZF6ZEv4HAtoMKB/qlvj3YaDIqnnrkOP13nmzxftLENV6tBBYN8yzuca295bdjVpF7LOMPWPIfaftoF\
    dm2qWUXtTpXaOxys4MqgaxA60f2GqyQ0gYo1CoZpKKw6iHcZU3M7kJNaJEkxqBpAc9PdfUziIJY+vsTli+oc7k+bQCcrpcuw5UTOXTr+f8ChFAjO\
    C55YJOxaMrMOh0q2V0l0+FnQCSsYTmca0yuRBk1O+MtkfuH1/cAfAphno3qh7wETOQtvqeYnwiU9YXRqhI8TemVipPaMYGd1tl1+D7FEwQoLsS/B\
    sCq8SKA5w26mFYG5Guq9O9JZZJOw8AlLsFf23haQ4jwBRzYr+6Sf4tOEZ6QkAiYpJpG+LZnbppRgnxTYq9FjKKFqeP0SRtOHhZ9tJiu4XTQb/yzp\
    +nCgNmYMhjbu8sc90bBO3Pr6vGd/3wisTCn12ADLMAwR7kv+eOmGJdBDMFynenyaG4tXyd/EA08vIdQywWI1QA5Um9lzm2yN69j0pkOPvdiGSeDV\
    SKihX4120cdgee+vparJKZ0LmpHxsfAljoitW5Mf+YdXTx+cQSD/AsmY24JEV0i0qxAyIw6TzLMjVjUFTcQJmUxdzbCZwig3OFN1BZjTO3En7MLU\
    C7/htLtq2KJ9WS6XoWgta+G6bgv3hauEdlDvhdl6HjHtfunYq5/wpFcOCPRNBYaFwcGwmj1ME93GUxlnZ+C1gtFizGx7DaFwnLBSMoLBCH2ciR6T\
    4lHNjNNpcHq+fS7m9/LSId/qfftZHHt6REh5SGqqPD8Ha/wzIOV136x7Ba3C92a1HyKB9a5HcgFf/VLxhy7FCywFgQxqSatXWCSqbr2Xq/2CsYmp\
    EhVk7M/BTKWPepgQfjB7lSCfZzB5g+pmgJZb8iacKvEqc7RwPhfvIs6MU8+nVu9nxNTnQ7Jm3a/0Y0u7BuEVnK/Cpg75dYlPINsGUVAIhZN7z+m4\
    EjdUQTaqlIsCvMI/5/qPawDep1SDMsDzzomo1P+vgP4VJrXIZTxYy9K+DTinydCgbqHmTNo2lj7ow+0tjYNL/O7Y6T0AsawfPMwPPnysamHcUYYJ\
    PwGxdxWqD+4X7GuWtLRPh0EAHG1hHIlo5Gz8Pk/THzNtEXplHnaYjjwu8bxEKoI3elVg9YjX1Jg+vqeA8ymNqjuQqtwjWOAXiurqNZ6Cp1KwJwhR\
    4nAJXk5hniaYgj3T9O7f9jTw2QJf0Jhn4lkU8yUX9BV9SZOQ/0aIkK9DA48yHOu/OXsexvCeKtSkW5fDNrLDcKoEsY22fuicC2NIkME4T/s+d4Ze\
    d31zqZS/dU+HsQb1YKxu87837CMWHPeJ2LJdGZbA+8J+3bDCw64V2DcoK1Qk2n0aNwxFWXfmuwt8Cgu429EF18J1hPmsKeBerxkNrFQH0l/d5XoY\
    AoOU01E+sU6fLZGj68WmvIaj9+Aiy8xdFFgMS/wXnioYlmiekRlqmF0mB/OqNGGwPAEofZVF8vP44ab2B8R9iZycqEu5zhG5Q5Z286n23t6d5msf\
    FznWCIPtdtumN8p1UtR5ec6UE4LDRV1I34YXGEZ4fMzFtmJUJrZFJJ6eWzMtp2FFEn6HvsrVZF5ewre80Ph43RFP7xg8mKtS9mMkq7BPNett/RnM\
    PslUK5vs77FyA9sYr60vRaVjCV2tOLM6q4CxJbZ5rNRTz37K7mqMM2PIFlkS2mE5JyENmM3dyyI7x4Q4OLdigmE1PyFEGdVevLrHXZmjF2v0ru/t\
    2ufg4gYsyRTwixqaQJ8QdsPQsKhPB3sAr1lf55R6ZzK19XL1CSbhdXgKEeXYY15uUfhrAV0c4k8wj5Z3JIRvV+KI+LFUXgYzJnGylKlQXzfENua/\
    pNLElbG5zREmWyinNaMeCsPWRtAykcwOg9XPtXkzq8PzQ0lHfq5YreUmzZbT7TVcFB8t2pEw3Hj49ssAbYtcvAsp5c8zGMfSUHeg5nShgPVTEXwG\
    hnO6cUmM5Ld1Hj08DC5nBkqM0aSNkv/Dmvr+q1DRAQhAfhpnBSuKSj8mUE8mv1JivyZYWMRgVpl5eOkFR7le2p+rKgVhw2gn6sMSeng2jTtCfu+H\
    lOPmHEib6mFjtcTKY2oJbXOVG1e7wzBpwXwvhCtls44H4N4WAL3MZOAk9m/7mG1nqOufHzHtxQf6inVDwNCWEIwWsL1AIvWXhHqte4/YfpOsc6je\
    CrIaxaJEXM9nbubbzlA5otT0FBhWfwpVL9zWPgsL6OuxnbGolt2zYqWnKRRNlJ6GBSHqFdpMK57FCCsXB9J8mDx2Z9i3IMHecLkaHnV23V6eObuz\
    vL22mi+LBG/qdtcNmCRXZQ3kmKk2ER1fUqWwn6DhSZ/erLWL0BZjeyP3cAMl+SZnlCwQSUrwZ+/m80EpR4QN1ysPJEh8Ca4yCLI+ED+6uf0bbfp1\
    wmCcr5nGSq9/Dq85bF2rg5QkG9cfgUyJf41hXxRh8v8DUEsDBBQAAAgIAAAAQQA7l/+gtGABAF3CAgAaAAAAZGV2L3JtcS9hZ2VudC9jbGFzc2Vz\
    LnJlc3TMvQd4nMW1N/6b7VpZsvSq2GtJlnvZYtyQzWJs2cbYgCQMxghRbWJjIPQAIXSITS8JGIhEb1GKk9hGenfXIsY0G0iBFEIIISHh5qaXm0II\
    mOj/O/Mev7uyws39vvs8/+d7pN3p7cyZM+ecOTOLXS//c8dOAHPxEmbCIAgggDEII2J9UXEZG+NfGQziAEbZXED5dpTHXVQ/ibptEpYkP1MjwvQB\
    VckcRifzGLMddev7Mc7LOQ4TMFFzdiBkKzyImZJ9GLeeOTffh7QUYoHtmDSAaV0O60mnXBzgzOFX2sWBdFwc7GKhVGmw1PbTzAf8Ic2MQIdEN2Ts\
    oAyiAEJ0Y9p+nK5BOSoisX0lg+sxS0tGkSgpF0CMwIkzN+iOsK6DClTCYKRNr2K4Go6Nr0GtH1/HcH0xbCEVw2gkYFgTMFH7OWo7GgjU8U9i8nZM\
    rUXS+tMKYMzAAQhoFTNtwVkI2qKTCaBZyQHM6crhwH60FL3zk6l+ZJPpfizwqinDQizSdsfD2LgRTiyP1t0Ih7YEt1iAHuYBNI4YlmOFZp+tkzVl\
    AKYr6Rzu4sg8jt6BTiCHE9tSO3Ay0J7OY62LDamt2uuzcY6W/zbLhwFczJnOFnCuQTbUi4MSoQIuMtiFtg4mtGT4tSBTwGUBsPYCrg6ik1HzM815\
    bPKCvQh1SqlbDHoGn5NEL+32ALqRkEoKuNMg2bwD9wAF9ATQuQ0GCbRiKR7W8S1CaBCVCEVhQojiYmAQc22QnzaJMFE8PAgMzcI5sEEAeBSP6dja\
    EeAfMJ9o+rjzJRdbepCx/q9Z/3ivV9sMCug3IKwGQO/OAHoQDm4JDQF7S1Ucz+F5rXoygrqa8njBxUvbMTmPb/QO/qW0CKoCeBXf0SItCPEPaG62\
    kCvguwHC93oXP+ACS29+ENEQYVgy12EEmloNm30DP9I6anVEsVSygDcDkMxgzFsAkgjhPxDEL/Br/Mb6fos/4I/W9yf8BX+zvnfxD3yAvQAclrsc\
    Bh9GYvinAT5Ewl9uJ+pykyUaZMtRuzjLbFtxu9Aq/HAlwyNRxXC1DTuIIKZLrQ7AlfDm5YKq8q+jvitYtZ50ZFVXqBpvWk+46kzrRqrOsm60OrjJ\
    emLV+Lb1VEWq8bbni1abmZ4vVm3meb6yajPf88WrzUHiy2Psk5i0TYEzxe9KNV0jkOXSnKpLD9ORZKaUEqG03+cwgBMdtja73ZnP747MHi7KLH2p\
    PBYwEE33YswAWru4upbksNw5wkVbhh8XK7OhZCJEStnl4tjOHTgeyOOkpKzRHNYWcFoAHpE8Q3AIQcI+iqXyfxy/EBd6sH+nDOmypW/fJ86d2d6L\
    cOe2AZzX5VyQxydMDp/qSHdloztbIsGWcC++lIjWhWdnQwO4oqvqrByuysYy0tdEyMW12t+N7GvK628iVl1zo4vrs2WJMhc3d2NDoqwPn3HiLjYb\
    Fz27EenFKkl7wHmEcS4eK6DXIBt3vkKI5PG1RJyLSFZOZjsGpCXnabaRYAXPOM+zEWe3fL3oNefi5VAer2wMm7pwXeSRwdXbvHlBDN9VqKxBZEUU\
    390rC/77gxiDmAchhqI4D0aigUGsQrw0IYqzjLHeK6K4RTIc9a9LBmDwA7yumFEBWDJqPKww+CHe0KQUghaD69MuflR11sMYmdmN8owTd9528fPi\
    NAZh6hDAL4R2w+B3jPgDF927+Lvuae/hfewtLjKcY2l9ULHU3w33w9OY9kg2OU2eoFSggog4ohuxZCoHx+tIrdcR6UCdv5VWoB5lJc3O+v+vWX+0\
    ZjFmDWNnLGHReS+TUha/D0LA40lsM5WOk0ctVzWJo3kSYwcwjmtoArdjr+mpAKIIVLdGUcGCk7SaoaOZVlzs1ZrcrPtsfDvG6i6r9dmhxBBHEinN\
    fCSCtlMzSXbTBi5mu5jfZktW8DtFpqdb6uA24Cxh6FDmW2FQUmUZAnvRFMWRpiqGdqSGdTKPji0K8pVKnY+mfxVLHkv3uCIoA4+UUOewD0RHQGjd\
    coywboXGV2IkYNmbKtugAyChQK5waoJfR10eo55Ek4WShc04zabIj2YCcTzp10TCfnI/pggHM004mGQy04+0gle4IS3YoBvkyKRD6jB3B7JA3mMN\
    gRgztmrGCYhYrKi31JGotTi9HU05LCtgeQCKhWhHh+Y/WbfRpakCjjIoYLWwKSe6OLkjmUm7WNvDPvUJP7S+y9mQw5mMO9vFhS4uybi4bABXdVVV\
    OdflsPFpD4FusB0ye7EkihsBfAzrtKkFCNiuTWV9SammgJuFwo1meBpn+Y4eVCTTOdyl7IJfHYc+mWXvxj1a09kIMwwczFL37sZscZz7SEy7paOP\
    kXF7IofepPMlfuewRZL5IZfyZLeHmp1EJenKPMxHTt2CugPaKldBy+Iovo4AvmgX0dO6feR0KkO2D80DqOviCNIE4C7h53Zvxzdz+K7zmvO6izcs\
    i0im4y3crp2vVBwNBJXdwE+Uxv0CQfynZTd+q6v+d6R5fypZ9c8UiY2A4L8nNmWW2AQwQvtdYTMmNWOcS2Tk1s7gU7GtMDZH2G7s9YBUuizKUBlG\
    YfSwGo5RFDtsAAnib0PSRaMzzsUEF5OJ/NPzSKXozspjjnDKLelk6OvIdgW3Y8EqbpWdXMyHCaa1GTBV+4qjcNCwluZYigqMTbK+lXkc0426JMsM\
    q0H7HYRpQhzzMbyqTQgwBCwybaY96XXvuI5MyMVJ3H9SxOVTezGpjf6o+FNPt6f2IJZu6yV9Tj+BWIoIe1qKOB5ghQ6abOXTMM1vexIig4wORbE8\
    io/Z/04Yuu8jtphOWdk/YAB/Kk/z5dGQT8AxnPbQtfKp8oiVAOpgPJg5I/MinY5SOoMExmiW6Upgm5IyPymnqYDmAPoxmf6p6p+uxZBCmpkzCq4Z\
    toJnLS0ENhOzyYrPbKM7nW77dowaQEtXajvm57DQxeIOjUn7MdkQIbjMLuKkAPgI0uJ+HJsIMbYbcxIhibMJLo7rxoREKOxlyqi7+X5USLtEnhNC\
    W1J0TulBufQgxRjdBT5mhfDgIBYiHBVAr7P/h/Ef+ABLRxZhHVqNmT6Fj+7PfyuFJ6Io/+1Y/htDBV0VcuvFlVXh508wN1hnAwwaAcxWeXVKMkfw\
    6/baj4nJHZgM5DG9HwcIuZ8l5H6OEnAciBYtX8/SupGSIT/ExZKv2DA4ruWaZ7SyDiMIk4kp7o0i/GmuDhzFtJU6m0fb/LdalgA4RxrmGly9ZHwt\
    OtfOC0v58QxTZOoq4KQQdmFNNpqIch9ORMlXG/QO/oTptTh97RJmlrIuzkjbpPH14c33DT5drOoAjvFsoIDzAiz3eQAGFwHCSHyIqlBoLyZFsQYG\
    F+MSHUkaMUQ95mR1XWjTvnoa6sN1oXRmBz6p1enGhctwuZasUxiUscCclIsrNAuu8bM0aZbqfVnUvVazYiM2adZFVjIDpjPL9bsxUpwCbjTo5vbk\
    dalxB26X3nxWFs/12/zRhRCoEcJ5N5q1slolsTFpz8U9kleE18/5OcYoYauUHIRaN8DdS/PhETyq+TYjavmaU0hBHxMK+kQeX16VjQq41s+L1cdq\
    8bUzCbdabDtTdEqJaJA1zkqEE5H62I0FPBnCql7UZePJZEMiugMFaeepRPxpDe+04W1Wa7OQfzomth2QhRWNwpiQieLpKJ6J4jnQ+0I1e7jHB1y9\
    ontcRtLQ6OJFHQVexjd8dA0quiapFPim16bmegWvaq4G3VZGKp41pINkC7+jGfEaqxs+86tSFPhVMsUbdnOK4W0E8XP8Cr+2vt/g9/iD9f0Rf8Zf\
    rO+v+Dves7738SH+aX2DJmCC4uOIwyZifVETN+VmhDKQn8djpqI1YSpNlXGKu3L0hhLyEv+X4n0xXMHwMPKibq2Qdp/EOKI9s/FjSuIbGG4sCTcx\
    PBbNfngcyhHDeEyAwUQACSUnFZSerbYt/SRmKsAw2+6wc5VWHGgLnK4asBNIv+aRfh1E+nUwVWtF78JkHq39OFQI2GHcUFbkcUQ/VsoyWekcw601\
    mMex/TieSScwaRdO6scpTDzeWRPO4zSlVDG2NLz1BxG2gDo/6Wxg2XZhYtMpsp0dYdbbFUxT05F0Ps6kVSXS+XiVzmWLOUf6c0E2lgglYpk8LvaF\
    4p8M4FMcwOVetiuyYeYI78A1gIuNyrtCUX+GCLlBMrD221gh92ZAmItbcduwXk9U7nxU0rldx+98Rj27cOdWJTfXYXNJ0btt0S/TH1WF4co0O3yv\
    9G83JqZd9DgPuXikG6MSIecJv7peF1/sRiQR2prMBGfn8BWrcstGejE1ESkgZ8Ams2FJzIRm058I5/BUN8oSoTx2bZU8z4tS8TXW4I96EkidZ3K0\
    HHyVXfd25Pdx2PQgiryMMoCvYSuD/ugV6fYwTTbdiJ27ewfwIgH9cnvK+UbIzpoTX8Wud6Scb+koZIzU+JheSwFPEUXnKwFkw2S/qtMZ9lnUeaIE\
    bUuEd1PtEXZe05LO6+rJRhKRXdjuDT7Wi9GJmB18NkoqmMcbXg2M9Eb7H2kdrMfA/hOZKLbbMQaP4Gcvavg9iOko88auqfqvEKgdRBkiwzNYIOzE\
    0/sjhvkEIpYPfT+ZyuTwpvNTzqdljAbwM9FzvZPDfzq/dvHbDD8u/pjlFP15XrhedsGFiVA918t7BXwYxC78wzVmfRlZIwowXAt3Eqq/5mKoMSGu\
    hPjOlrJgC6FwSSJeF5udjUr9NSbC6tOsOREtaaI8mUqU50zMqbCdWcymDk2UF0y5aJZnMXSYV7hSC9eYKiltfY79rvVqck19cMvGmKmL1ZU9MnjT\
    vi5vx8y10m2TCKKzRIrbgEjVhzgkijtDon+Ke2Bk0PsPySIzjcAgzkH5/on82GS6ksN8dPGA1d/+ZNgaXa6idyaZSnP0HRk7/m44ootPZyyUZa1q\
    0PY+s3WoSNsszQdMHMOrn6y7V0IJncX7FCcoLajPmfaIQBzP4rlhhW9GhH/A2iTpV/DrZqxrxgmau2ZSm0S5JtmVDe9sCQUXUkhJhJtmt6ddMyNv\
    5vbASYdck02n0knXLHTNoo1B01QXemTwx6kas9RbfqG8WSa96EwVxzOK2C6dVgQW4K0AmgJVcXOEOXIYmbpUe3iCkKUa00bQtYTqQj2o8iI6LCzn\
    14W6UUOqU2NW6jLtRYRhruwgI48JKzkgXBJhLlLbq6Qle8WujRBaNNbULmHHSI3NsTbOmBMRNCeZU80as9bbkM1pZp05HQmzAQeZM4s6OVNZctbn\
    qGzlqGwVUsk4gHId4Qgr8UxTlqwxmRMtS3UeNf1IyKaWcNGQRzN5eOWxCbcpJeWnolJ5cgPlyb1S07dq/gMwc1j+hDJFFZLX8vF5zPIaiNv9O+gX\
    mIsWO5R5tuAB2hA7ST16dmtn0jlEXBsZQZTZDRZZv1nOUIkcNKVUaTjs2I9Q8cPlDAX8g7+h6oUqFdkt5xJALcDiQdRhlCcMmVoVHp/PU/jMY5wz\
    xcW0PNJtA5jd5czNoUX0AvNTzsICWkl1iEQ7RGrLi0S4clvKWa3xoW3Erk7KfNw6TtG4AwawpivD8qflcIa3l39cakuEulycy8OBC6EV9WJZyrlY\
    i2WdT6WcyyXA1CvzuKYznSEzurGYeXRHegA3dDk35XBLxsWtLj7jYvM2BLEEX8ZXkVC3Tt17YVgvMAXhD9ESBYX82eV7sZBKyUGkZVmN9yKFUPXU\
    Io77cYiC806lFqudB/J4qM15LI8nnC9ztW7h6jh6lYuvmpBSEBfbOcN5dqUX0+R8YQc3zlQvP/S2J22Xd7HL6SFdBtJElIS6z6r7vHa5BiFq9gf2\
    opzfS/l5H+yfyB3av2NUVTc3TH3WGV/H0W3EzpdD6w7pxahUI9nybyfJmncjysDWjYHBxvsHf1uL8jy+3zv4CqDNcCHjQzhR/MhUCSf8Y7yl9a9T\
    rSMl4cY8ftI7+H6HN5KfDQF+Ld7J4xe9gz8mDvzKxe/syCyXkVD3XgBT+TdKmyxnjhUE98lRRsXxNt5SDI3QTTBOWj8BUYufhwzgj10pYvR/dQzg\
    r10c0ruNA3ifvMteFx9mcsZwPzYkaTFimYllEnIKtcOUA66p3Ab4bZoPMSOKP0bxV5LPap3lIdpo40h+MLnW1GlyA0Iq8KTSNabew00zWjOaMaZB\
    M2ZU1TiaJL6RBDaVN83bzQTXTNmFT7omXexKEGYUAmamd35p5iFo5puDzQLrO8QsNkusb6k5zCy3vhXmSFGIeepG02FWmmNKzi1TPh0ND6OjDso8\
    V80FAlbMAVNRQjdm6a47WegGp7iGwK3rR33SGd2PMaKOaBQxYmwy49tOCO2bqMVbdeTJhqr4Q5ZXrG9wMakXDeJ1MeVBCvf0jmP1rDKHGR4sZgNS\
    snqUrW2O1vYoQnYIn2qiCn3n4wRkY9Oa0Lo5VfGH9bS4JWTlicZUY114zRzmqgvPKaaJKEFsGFEXlvLcYiVUx+aZv8lFVnxiryF1cLReJS4WWxGk\
    6ZHBP/mdE+Qc3Uq0iRrjtJrQ+6io34uwlTSXYKn2dxPCFngrBnAo4XZYe2oAy7vSORzuoi3Z1fGsaNGPETg6qwfQ2SVAyIM5T01RWenidHZoDGGS\
    eU524ees8nI0FuNQgJ/DxNXuNFDoYTBkmar2KA6lx3rftyLlBpyhXZquE9IkVUubzplecx93zuQX2yQRVr020shosalarGEAJ3R5U3fhdlxMaazN\
    C10lrIlafczSQvfpdN0xgGs5qE8LsXc25nF9HjeTPhRwD1k0Rt2f8r1CTV084Ye/wNrH+qEvpn3vlzOeV4YgctFXPLjtGwT75mJbNiwzmggHE+Gd\
    JdOr0ly/fzJ3IFyM8ZmPb5codkcPPZmjO/RQibEliyWDgLcCnCp7Ssdan+TuOSGPSU8SvalhneFi7pOYr3wIsjiYRRYom3CIUpUIQ0JVBrCoK5XO\
    5LA4h6Uq8rPIsmFFxujsVCZTQeewHFbIujxSxXS0+/3rUpun+dsxrhtzRTbfjg7nGOfYHI7Lo9OLONE5xVljI07rxcgjvYOjJEV44p9BBNOQshTy\
    bO+M5eNRHFLO4Dk4V5tZpPqd6alncF631d4dmdqF81xc0It6G8rL/Hyqxzs0vZI91fo4jjqnKoarcY1WVkUXkkL1tEUxpl6L64anJlVKx6d1Xhfx\
    s7E4r8ElPvMUxpiPtpnSeF/XUxKuYtgpCdewZMwqlQ1GlepqBjC6y+HKbeT068RhrGYbyotN0FnCJEwW2wzd6aZius36oi6hu8T6KdWW2kOWagCz\
    uhzStgMNtTntzkKnNY8lzjIXyxc2dSOedNHei/gAVnFBrM6G0innOBfH094iEeK8c1Z7WMl2nO7UuDiLa0fmqIw2Ez04wPb7k+w3lSthThCVp+Je\
    4dRsxzUurqdMcHMet3ay0J3epN1jtSdRy4ms+BCTo5hlqMJftRej+F23F1OjGP2+PQC5ABcqAOaoumWsc2/S6XZxn4v7BU+ch+nP49EePX/WBiR3\
    I8pE66wV1Oi0RzkgkostCsN1WC8w9Nl0yXqubmBHJ7fjC0+gkc6WJ1CdZrEexFO01OjW/WFhUw8q0xxtnhwbdVL0uhYGo+gbBoKmYvfKEW4Mtpq9\
    GGmaUAaaTQ3rxUplFQ4UCCedCip02hu6S5tr8lKqmMKudaNCkni4l8fTCmnoqfkYQjSBOLb58Dxd1/+RSed5QrAt6ex2WqnJdV4iUnR7jVKXo1Vj\
    sg0Xm6rxwhUaVuAPaXM5Z7f08KutRGMa/AiWwmCErqIgAnLoLitIoVKNGgBLlYuex4VQKzRrlJPIY0x7Mm2PIw2ljn7MSFqjI0qeEz31oXMgeep5\
    /ThYlw4OQf2wqidZPzB6AAu5DlqPTFqDQFdoqSwV3QRwJNpKyrbbsucggjCA4zgFRzmrXXR2Y6lzIsVg52RPKj5V4mS5fIx1r5d9jVTtYE84pm+G\
    9PJ09vKMXWgXoYaaOkaPEjn5Qk9OvhgQYvwB2opQheqhldYMpVCtuvOQtJYcdzUi6FuxVnKIVeyP048ajwcFc9ZJTiU6ASU69TZZkcdhtMFojOFf\
    A92mIsnE2SUdQukZp3ak7F9al4zQ1plcqcmlrY/U1iWHlNc581uNFE9WielDwcBwGTSsyvnykvAIhrkd++GRqqQ3qLHh2v3OAIGR/rFrw37gbCQ4\
    xxKc4/oxXjENEzGJJScrtkyxZW5WjfdVnjXbNK4+OUGnggeznAPzmNeRoffgbMhZnMdSIazOcmKRWKZmI6lEqB9H8ZtmpP1YTcamM0ZOhjvxycLO\
    yFGeizVUhkcT4VQikojtwDpATvAyCSlsz+tIwZX7imMVji3p4YW2h+sRtPi8KMkuubioKxvauTBIUZAnt42zRSS91LnKxdWkR/Rvqoo8jHCKUqFp\
    JM/70wFc2OVclcNNTwMwuBVAreieqhFWxRNuAxoCwujhMwrIiUp1RxHtx1NM/yxQwN2ioLuP8HxA+R88jEe0QCsLRABhSh7tMjk8LoAa34/eRJji\
    xZe0mq8Wq+mjiV2YB2QlJ6d5JgZ0pnfYWr+IkJ2ba6R8AQOGOZ42yJK9Xy+lXzCs6mVZvwV803jVPjAvUhr8GoEfq4/swCvS9vfYXHN9ZH0tXudx\
    3XipVjK/IRX/2KqrMzvwUzD0TgDSwi9Fd33vNh90o4RRr0HYs+D9LaLYDXyAtYA95VJgqHlMcy1G5vHHZB5/48Ebs8HFP3sHf9eZN3BNaBuMrXGU\
    iWrtURY7LmromDIT92oz4/WI9t1UlCq8ckvBTIXYMR9FbPO0FMHZJFmpEL/DqTC/I6kIv6OZVczpnWfsYP7VrqkW3WBdiPhLRcc1q4jEquhIUJM9\
    Sute5ZpENiwxjRqTjUhxabIqUtJiIswGbVMR22w0EVnVFZNRm7FSSWd6wEyiKntKzkxjNtdMrzEZ1xzgGvoP7MXkDs2QLcmwgBky9HmZRGYCXsX3\
    MMVzzUIFFje2v+N7UdM6nsL6ErO0uG7MoXYaFuvRTjoR2c25TkSCrPCwbtSn0uL3FLwJTo5rDs/IkW3eHLnVn+kgzERWfJRZOaziZQjbimeK8uvS\
    GnO0LD4SnETYrzUbkeUetpWvSstJ1/6VT2Xlq81xijJ1SrnKBnAf14/pVLslc8K/z3KiOUmzJJVNqRmb7kPv+lpzMrFc7bD9tsNiXWhYjppcLTdK\
    OX4eTfThSwWzNgA99qWCd71mqtGT5miSB4LmdOWLzRkAViBqzkPQnG8+YS6yvovNpeZT1neZudJcZX1Xm+vMp61vo7nB3GR9N5vbzO3Wd4e502w2\
    dwOYgBDugzH3YAwepXsvxpjPmR5zPxJ4GfeYByJFTfOFJQZZwf8Dgyz6QqjASNm6bPadiNlqHkrufJACWHC2U+diVDeo2m1iyMXENmdqHtOdGWQT\
    ZnLxzBQmYfYql50oHjYkQ8md1IUydmHntjyPaHf2YOR2HO4c5eJoYkMnacGJzFPAqUG0SSvrXWzoxvg8Pt7OY9MBnN2VtlYXOVzm4spUHtf2ooIZ\
    6bue5T1KdAuACoQ+wBE1e3FgFGvKquRg9Bod+kGqoa5hjUkXt5FDDhIHiKyf9cvLXtoRxYWDEhHF2QgwYFhwsxrD3Ycg7sdDQuN1n38Uj+PzJcfu\
    3yju88MFsv+rfR5wSiztA5YvHMV8YGnY4/iApgivA4xXNWmd3e+dZm71woZOFJXWZN1WMBXTFIPzagZ/gkit09vTIo3JaRQyHb1wPF32LHqjnQ53\
    fdkcXBzUg2n0Tc64WNSNmLO0V/jtZV3OcqqB1Dq+gFUBJDPCaNhTAwd16FL3ROuOw8kwOFXApsJW9nBqpnnyefJeBBk6IYpjBzFSNUBrGMN/BBhL\
    N2Rt59M6im3KyG2yhxZ9OE0k/OrgLZTwq6dWFXB2CNTutKedS11c5lwjX80urutIWZOam73tc5Fsbp+RPfIeipjO55jLRXcPpmZkcIlQH+6nKodD\
    dB7zxmglizJJ+OJWKbtFNsavm62ADmyM7IyHIKIDwOUygKhwDgf759bblK/p0lncjgYwXaeF/PiT5Jr6O5IyKm7ELpBDQWOzIZ5TCcf0dRubCKnC\
    Sg93/KqlyiCZGzhMDOaxqxa71y6x0/xiNjyAl7vYfWEPaCMqZ9h5vDaAN9nCW3Jq+xN63s7Ggi1liYgHrPJe88lEuQIrm40n4s7Pwi7eyY7glhEn\
    hxCQ+Dx+4+L3BfzJoIC/sFhlr2lJVGqxd7MVdWUby0w1Xjy/B7Vpi38Wt2KCZVvZy/G8MRNx3tsqk1k1knPpvJ8YIXRnb41BYkTI8wUSFQUTMrCB\
    MnID1lMhsSOloctrjeOaWmqxmZAduQ9DEiMVM5CtSlS5hpIyueOuLplrSfemusaM41xL+gRvznNm8tMSnNJDRUNVn5leNcZXxlbXVdPYVzrmjLS4\
    MSYRlVDBpAOgjjaZllDOHJCIWYyKaxtmDuu2lXFzrzHzvZZsqU5SOoLMotY/dyfK1beJNgQmayCrr7kXs6W6GnMwK5OEQwxsRYul2piF/b658qou\
    YuhejBjEYSj3lxgX27eiuIXHBvw3HrIOogWVH5GDEcwTNUuhWaf9+6xRvGszxz/EHVGsj+ITdaJqmG4GkfmfN1T2b3tNweqjcuBcS0swgKeGr0Gz\
    zK7ByQjr8XnKYqCY/OTMYX2GM8bDQnOUbvdmlpm9/2rDdFV5NtWYVcy7Om+6Orx6iPCZnDmJNXVqBTjfrBhWwWpVtB9sETatyIqOjMW9KT6qluJp\
    ZgiaZnSaoZYCBxHQQ1ic0cq9jCAlcM3agjmNoFAG6nSzQXOdq2IMz8RrzBkFc1ZQF7dQn4I5h0ia4TrPhpWGJMJyIHU+UDAXMY2x5HvQg0Ta+Zlr\
    qHuqIq8ZJjykPe7e2knVHRzHtskcadsLENaLlmmlKrqa2WFc5nk395Syc1pTYGKrQcBcDWAcguZ6fm40t5jbrO9281lzp/XdZe4x95rP6dF9t7nP\
    PIAE3sW3zINFhipyKmbtt6ljuMGuHDX5N1PFHaluFaqt69j0iuLFuSFm0/V5jObVF9UjsNPjNcthqgjLimY16UzKY0o/0klnBrlqUSLJXVMn6wcW\
    JEU75LTmsETM4VI0h9NNHyv8OlcrWBeQDRMSclQvRvCOCwV2F53tVJcP4NQuuVBKTZAY37g4PeWc5ZxNvQ+93k0Lb94u9yS08hVRy/hcgSsRwFWK\
    yFfbxp7Vk80eZRKvJU8o9Tuf9mpPe1Wu8kX4w60IL1lSXhecuJdFB5nHJnKH/136Lfsk/bxzR8i2KrmlraEFVmlufyj1nr1VWO3rhIx8gCUBhu7C\
    5v1HZurUhJnq67u5R97LQ0vT4dyh3XA+l0ePJ4c/6NnCHSL75+NCh7+UDSvDUMBWJkZTtJIVvcg2J86vdS76E2H2LI8CpXuuIin5grAXT4vgOlsq\
    fcmAp+/tEo5rOP10Bxm4WKadu0Y68wRi6YyLb6afHsAOO/qki++Sin1/KwJoxNl2yCNwM/+gAFiCGEm4GtvtIs20/w8hiieAg4SkhvdPMnTfx4jF\
    dPQ+AV7HD9X0NYAfWSQ4VKWwiSn24c0C3gqgF6PbkxYR3uGUEAt+YRHrV54KII4KXF1EsPYorq5l5G24fRiC3WtlHKBjAL/hNPzOToNcp/h9XqzX\
    UsLC/kXANEN8f+/FFAu0mA19FMhSAqN6NGK6hVELWnwYTUVEkeRLUfxGAYH3FBDxUkDQhmFYd6epENYod4Tz+KCT7gJ1D6UyRLy6ZI0xAV2yX1RZ\
    7OCkFBOw5U2w1kTPyZsygo+Kd7I+I3oRFrHq9EYbrNSgoHrOVBVX7EkIDQpdjEoL1rFjOXUQBhoZ8iO5sgcx4n+eGTC1PqWpV4uieFJGmdJewC6e\
    FzWPb5puAWDqt2iOhE8m56vme6KXY0wPGizm1Jgmjl0ifewpDjIIMwEB45gareUe3ZI/IUVzpjnFQtw3h9COjkwJ6asxE7zE7WaSazyMMjM6M6nQ\
    180sWr6bOdQlHUQWbWKHducQlvKqXcSSmf1w+igcozitmppjori6uagsD9/kS4+R/5H0OMIPV/g3RD5KaiwDvJtTGiMaYmCcXkGq9S7l0OpB5MRx\
    IrjpMR4wCU2lGmJbbqaK02N64YitgzPNRbLWgjDpYn734O/tROihbiBYqSfDxRcJYqrDnOAcUsAi2dqXOctdHO5vA6fabUAOy8Ucpr26PF/A0SF4\
    x3idzsmuHFmsK+AMoZ+cg0RU3jaQ2yIiwjgXMd2psJkusec/kv4pIaFv6ObwKDkG7SM/XBFNRcJ/BaAW1wwsszFRHA+5XIxmLochOQFchSYd2/1q\
    RnR6cMEAru5yrqWVgB3mpn3DdHGDi1vaZWRpGZmLO3Rwwt1hczcqGnpQFlrAxHsFuBLJT4+LBzwQ9w72dubxiIsnPMQ6hX9TdCSNYjgcMB9iKTvO\
    Pg9iFIyaTkyByCHa08ChXk9NR2iB84U8vkSeFpS1XLHmyHckKWzuAPLY6eJ5O8V7OMW9aGqXgB3aSxxa2sU3OBomBReY9gF8mxT4Vdph2Vy0vbIl\
    3/BKdvgl32TJTEnJPN4akv6z/dLFLNn26FfQHg3J/tv9s3uN/35Ipj/vl0nMq3J411b7939Z7fv7lXD2NuRJn02gF41+Llo0D8m2DXVWNTHDxNSN\
    qzsCR2A90TWmblzdEbgOm3CjiakbV3cEHkUfciamblzdEfgO3sCPTUzduLoj8K4pN5Umpm5c3RFmGkWUuSamblzdET7uVxLX7fMagiWmMjGIZo+0\
    RxH0YpbJ17HydYR8dcrXkfwSenIUViruT1M63TiAz3RVUVhyqFgX5Kce3WK/axJbVYnaZMZqKf/uTEpg6prmbZplgpn4EVkmaRYz2Uz5iCxTVbgy\
    01QGOICfmWYOBy6+A818c5D1ZSkvLzSL1NyslWrzQ5HwSfIHmPnR5qn7nQlXIsbPSD0GHKWWM+UDqCai1TyJeu0S6jTTUI3saD2Ss6Q5gAYluI02\
    4w1qv3qKQzZ9nBUDDLGtLclQe8oeJ+9CSwHzvddd6oQjXGDQIezMEtK/zFaJWSH075cDaKPs2NHlrMzhmLSL1S66XJycwxrvPGwt9FBnqpC506w5\
    tojdhwDVapKwf/emqSjZ6Jwu3TtDu9ee3oWzkilKrkH4d2zOxwUl5S+05aertNtEdn0p9cYuLlrVkZL7Ii4uFcvaK6iu0wpwPW4oqeBGW0FGT+cq\
    UmKAdvNWoaSfedq3P/6sDEvtjyUUw1wcOGwUCQTU/tnFPSmOgW5yq7Y6jZ0M+gW6ddbvswUf19OP05LkI7PswP1d2cjOlnCwhXMxNhGpC82WDj3M\
    cT3WjbhcNP18ZuvGEI+d6sKPDP6MJUh+9wy+OIBuOzVsmOZfX+X8ONs5OymdIfQVZ2gmwnsR5syIjjRKl1PFb7tq+4FRnL9yBIvxIKRI2IcN+kbF\
    rFOpBaCivuDj0ATFoV24pUOm4OvdGCk9fyZjQVxEqB8N4FntNe75iI4/PxS19KjVdu0FD7XGIqbqGO0fnlUY75F+mjZ7kw3403bUS0M78CJAjUMQ\
    xLGOjLSf0pZfZauNlHXYcgGvBcCVYU/87A2lAfyAy/GH2ZBUInrfI4WheKMrW7azhUpOshLpRFlddLZwES7e8qasXvw/aXwYFYmQyGI/p0y2MWrq\
    onWxRwa/xwo8kW7PoCtQ+YXgx7T/EVQ+qt+sxi4adtgH3BGIfohFUZwVRcteVNupr0Lcg6Px4hUDZKOcTDBXIDIsGe9jDuJ4GruUCB2ua0fkw9+0\
    y32OpnQTBeM/uPgrRaRU02zSEHtFSC5ypGll+k5oi98rItmH0on3Tb0Qxb2YWDKFbTqFvGtbasHCbVTGXWOCHHbSg4ZrwrrUMOG/rSPo1WEpWKxY\
    PmT35pieAHLXq9Dh1SqvGlNCrEpyU6l3OOoQNPUmIcbNugk0mrFmXHETCPWUmAaVYfSwy5TlGi6e48SGv52k4WqGa0rCtXBQLzwaRitf7jBHgx9u\
    ZLgJYwG6zeJ6d5PtOc8EhdBETIZ9NYx/wI+SOVIuecAth2Q/UvRm6D2gHzPtQx1tyZQzn8LMQa7cnFzE0GI/tMQ5lDmcw0KMoK5mxSrGtqeNXpk7\
    gsG2jox/oXIXTuBmmyL0T+rcgTVAAesC0LJnsKJVvGTjnOWVlpNgF2cnaHmO8+0lGylbwCUe/94o/PkV9EcyzjVaImKzScJ1Qmfe9mSK6wGMFRri\
    Kn9OxWa7dx/uBn5OgIXcTbgZRuCCxSqDjqsVhcptSe0v7gK4MnsHf0teuluuOnt4xb+HtZUouMyjDAKfwwYEdEoetdXeoUc0GziMmQU8ZlDAFw06\
    esnF25Hswop2SUtT0RNgaKuL7SSj7jq5pfQgpqVELeM8lcPOOqGqzgsu9qT5cV7mF5UQBbwaQEbH/rXi2Otl7I4K3d/xRsxjTxisxGslWPED282b\
    LGCA41n1D53g5xFPJ+WMbivDbzo/cfE2ybp3a/M/yCeYrSYbKk5MRFiJiB2O0Dex9vpllhRQe/VLkie/X80IVY0aclWz3epHgl4XqxHAf+Kd/dEW\
    tykcz2Kri1KCWVaF/Tue1v2evRMDRueP9FgCxDxL9uXJ845EJsix/K2KzP57VJ1Iz8UCIUQefYcJAwVTFlLIiz2S+7gaAmqXpU/2AYAVFJf4zX/E\
    kUdBMWcqAmo75VS7psI7Mw5X1RYrCCNQsdiwUAvmIQgdman2MMXU2GomKtkblTe1ds5rOedJb5KVI5bMjcqoTuRnEnn06daXJNM6y/rmmHlkWbNK\
    ow4m27qohEZ9rMio/lvdQbxocLcfD1qpPJbVWgfhiJ9ujXeTSitnIZNGzJLlv3A1N1BZ29zljM9hYjuZpg5iVlqeJZvJO1E5zM6GaTOmD0cszUbk\
    voBsokT/w0mWjuRMym3gldloeAdWAXl0ZmNJhzv3qSKtzuOZCevhmt3ANftxIIfzsmVp7tF6reribHkiliiP1+JT23F5AddG0ZlybijgpgB6RJnc\
    h1vlXUIGKPPd08Xefc6538WDRCO545TDl7NlrI7nFlGaY3lVxlllvCxuK9zGCr3EPsBFzluJOzz8GMTdcsq0xl5Kbo6KbfBtUbm1/Jh9dOU6WZor\
    EbMkPKAQHLBg/4Eacl1HpqeLCNGWpKrX0o8zuOifE/rxGNfAS5Qs83iFB1j2uQXnNbGxeJ02Rs4bNDFybqDePLazJRpsiVAbnIjVRWZ7t8gt+NLO\
    m2RhHsKIlET8TJiWiKmL1EUfGXydjfyHrOG7U1v9AS1BWEmLDAhRPA8MYn5xhI8xin7LYvwSGM/xR4ZmR1xeC1LUWq+85aHE9t/SujSl84g/AC7+\
    S6TtAfyNXNLfu5x/5PBBxsVe1yCTM8Gnk30msiSVHr/DxG1mjzzXI4Ea7S3Jc1cUNQnE8Ulcqk2WvJ+4wzBC+QFTZapLDEwDdlWnvN4YB3BN3TbN\
    mdDul5r3pNJ5M0YzmEZ/6cgHAIwmiVSrSXV6xlKWzJvmZtdM0CxmipmqWfTxKdQkC1zu4CFMuxzE8f8Az8QrgjIzW925xUEfHjWZGAKmBcBJTDoE\
    QbPILDWHis9eo1phfYfLNSrr6zBHm2Osb5U5znRa3/HmJHOy9Z1i1prTrO9jcu5nfWeYs8055lwlNueZC8wnSi5h/fX/0MxlxH//Zqu6tdYNF+8f\
    KO2E0E7a2I0m+o8R9G8U9B+7yr+JAMsxBjBJN5bJUtQ06GOKT8lTkGSCpnOVpfqRTjkzvFeDxpUIaUd5Qlo6wySnhV+7ML/kDvsUvcMupyiJqJOV\
    XAtsLu++aKd/5/wNX6rjDitHZ0dQw+SsdMneH0+KQ3J3gjw9IU8MuFjjrPfjTvfjzvDjzrS0Rqge2kVDOdnfW9VM9WxgEGNRrrHyP9rG29T5BIwc\
    lA8vBOjlFgFUk97IeERGV8B5lgitJ334hAEH2J62itMCrvTsZBYnwpp0jX0D0/ICLjaJ7yaDHG6ljjElKiDnzhw2+xnu9W5FSOlHhPAMZNTzuVp5\
    Q6a3d/C6dq/YV1gs7RfoRbwzb19K8+5aXsu/yeq61u1GXqCkT61QPavM0QOI4iIwIoGIFxHFQkZ50YcQNPtnJEOgEfzaQd4vH0EAt+OO/bEL1yjb\
    sjaPp9LOsxYXnnexm3a0L22+X3mVU9LON5jiMSzf6mDM6RkNiED6jNxXdXhAtQvfcfG9PF7v0YJn7stmXyvQwVUgmOC1Xm8mDWL6aqz05mj/raBg\
    MFmVJWuXx095/CA63V/zGCxVwN8C2Gf0Zt+aM6iyl8bf09orEbS8EO8AtkZt7Pve6udQF+KD4nl4IF8iDgVKb0pIbv/iZVh1YgGMVMBxzasddcDa\
    UVMWkyOHekoglAjH7KJdeunloeFFW/UEZ27SxWRnOkGUcpFpSyU9YM1qT0s8OY2DuJDFdj3DCJ7JLM1jmZ6s40AcXlLvEbbeU3QulxLyYkCxC0dl\
    Qyx6tN6UmESqcLJljkWJUJ8J2UdMjhfMXmuQx/pVLFgvtOPMrXrvSy+ZjI/iKLn0eyrWDBvNSgVEC00Zpd/n6HgY1PHIDefznE+4uFiuEoVnJyPM\
    +Cm9SqQNqXHHXKIEfXIrMqBTcJm0YojiiIscIO8JXy44EE5uJTpcbVf5x7kGP20ggLtRMFJQ55aWcCIUrAu7uCOPu0r0InNUL5IULZUoRO5j93J4\
    MBFiZjmOeNzFFwRgVs/iq0e+Ke9GZygcyVq/MykHq2mchyvxFZyPy8TVgZyC6Ahdk8fLwUoUG4FBZo57ERwio+j3Tl6+BqQDkj8yPDmKrwwCQ2sC\
    fIuOn5ZgcOXw15GG2XL4R2sadtStUXfYK0kaLhXoQbdR8zepO1ZdeY0TiBVfSRr65PukuIvkk7xIXLyPyu/Zik1zbPY/KAX4OZfVgZyheV1cBjks\
    6gcN/T7yZSQbONYLHGcDx0vg+NJXkmziGoad0zQS65Ki5z3DOZuIeq6L8/txUdK5JI9Lncs1xngofGU/T7+cTZJyg8vdwcVt/bhLY+72Y+61bXSH\
    87iv03ofiqn3WOcRjWWnHhOvr0d+Ap8fBoXJes0gMYBebvdfbEvZJ0epniNYvupiq5IBXIu+ksL9tvCrahwvIkLO3uwdcPH1lnBduAejGHqOoR5U\
    0PcCfd1I6ntGdeEc9vSigSsjEXkG3+hGuayOb/WCBvQ5fEcOqIU4vCb2ntMwF/MwR90fqit0/McA2uXhhmlR7DQdUfQPwinu3VdF8ZYkMF5izCDM\
    v0zUHaz/fcsIv4SX9weSmaMvAP2DHbsopROVDemrR/ipvHrURAU39ZlQ08YIE9dJ4ttCQcrqInLhknmq0s47njLoF8yXdn6tgWw07fx2nz+ms+sp\
    daJySSK2igm8WuL8fl8mW+fIJDdDEcVy+MM2b/Z9Q3LGSyGxNt0jJ0x/7pITPOfdHN6TR6s/cDGYM4Gnk+TPEnEKENlyrayclXljkyeFot5JhMJ7\
    GqKEtwWhve5YZ6pa6f0n2vyHlMSaXCi1PMA2DJTLVOf2n2zg03ITRUcTStWYCg3sMiNdUy1EVa6ZyHBIXLsRZ5G7ehGlc6+FRvG6iRgQJLyctYjn\
    TYOfPl7TRTldYyZ6eVI+qG0+SZnsz0MiWmOmevnSNlkipmvBGpMqLamLzL/8ktFEAj8jGbYCPp6S8maL707pv1Gt/k6iI/+Jo0EMzxMZkscCF3/C\
    fw1bzK8i4knIAqJsOG8O4LC5AU+Xvh24b4QWrvN8uB3kQ0hQNm0xtiWqRMXHpQwlCLmpQzDyik4wbw62AKBNUjZWF6XOyStsFtoLUPaW+BKcibPx\
    DQXAXIR8VmwQByLmj3LoWBn5Derq+e2tx+/h+0rfu/SHPlpJpxeLXss1i+eFxtWH1pfJs4kSUx8ax/v1a12ztBsNYognGF9jlhPlUx7G85pOEZnZ\
    BZ4PhELFjQ4tEVN8nFd/jgN0o4hZt0zdOMrFtS+6oljeFI8/w/9W0KtCOcOAo7U4qLQuV03JrwfMV65HTB8c7kd1LurzaCTnx8AkBuzT0840LzqP\
    JNXWSvHlbUCtZSn0unVytzxBgrlkkITSE0jZHBaSFpmtnWYrjL6D2ioT6B1WJLjADT+tiLGaQ7VCDs5mrqwO/or1LavFkRfcuEZNkdCODs03V9UL\
    zcIqpnj5y75O/TiqNHziQz53Ji3q+78xnISTtYYpiHjdGsApXVXcqE7rctblcPoYF2e6OCeHC7ZqqxfhYi1zoTKox/u5G5jbuUQOR/lhsWxIMGaK\
    i8t7MF1yib7zamZ0rmOGND/ORn6JfnRfAa/9REha1O4qM0nilyoiQezjvv1r3f/VpZah6ZWl5fd/jWDYA7eOXm519IFb1UEy3IBG8evhSEB5qADG\
    qzsBjrhywVVckXXElbsv1p2u6Ul1U7bcCBh9I2QGgJNltPamfWq8bEoHJOW5KGLu3H59iDKpL1Hqnex+LKV3Gb3L+7EiWSscVZvndNCxnBdx/Rhl\
    Q3AslmhTjuqaI8lQP1ZrOjpxvKbfqbKPTGHXHsTpnLibm7BkPznZ7OJUxnysDxt4bmhAnT6DF1olfi8Oo391N4laMo/L+9HVi7mZ3RTA5BGTZIaJ\
    K2jC0o8Te9HIuCu6kl5V1zs3U5hn/iRFAY/M3GlRJFKJSdWjRgP4LLT/5m9qTXQly85zcVebuF4993JN7cB9gIuHUrvRxGXymH0wskYa+qpAKJXH\
    tn7kGMztRrU4fSh0K/dxCMNP9eHp3aiTvkqlGuPiBQ8OE8SRYi5e6sb1ScPRlADgYgEaDUClWNU6qt0l7OKVbuYyHCCDlO+OKimxtLFbXqoWAb1e\
    e7myCL7JXkfHSn2NPXYyvt+DMo6zF5Hq6KvSQg4/8HI5QyaGU8aqZSDHyIzk8AY/P+5FtXTkp4xeSkWtgTfLo73RVYjj4j96VH5fyPACqZyfnzYV\
    r7L9sjhJp6N2LxZE8XitsDWNZvKsptVR7FrGzyACasb5uEGAESaQQF3FKDJAg6hFSJOMZDrIPin5m0GgJD7kxxu7o12gKNqi5xzjPXRrEKj2oNYK\
    EDzQqcWfuLEpddRuBmGaEcAP/WVwsxoKb5BSbbbUnzc/oIiwoKEbzR5QRyuOCPBz+KuPKo0yFQ/DkeIdtvjf2WiDLLrv6zx2yDQ3NBbwjyCKAKtG\
    tMYDVVCcUUbsd971x/ZpNcNfVzqZPagWDHCxt9aAzdTbTpmAa8K+qkUxtS1FviXVZ2K6tPpMZcHUBMBFIDFMSbiGqDQUPBUIN1W1GuzFrKgpQwBv\
    +utthG4JPyxpoK6kKh8i9M2VhgtmnEHoYUz1OjmpbHMPGmxhM3UPKiTWNcme4sshXs/6TKZgZhpEHkWZRVFB38qUJLlmVi/iSvlEXlIMT/nl5hpQ\
    Cz8fKJgFAchzeGYJ9e0rJKItAEHfPaRUYridzJmVrF2i5GWzo4szMwHlezGW45d5meVNT60JVx4WxTl7MYffQjt/4qPQ20opn5HFpF2q87p0LHvT\
    KY2fEICk7jAnakjn0UOXacQUc4qPPYmkB6a1EmNQio6eeLygz6zzc7dphFfmzM33E8o15mzaDNOwyZ/9c1e55gLJaXGSuV1z8WLp0rgd5lLt07ZS\
    PBj7AVpl5K1mLO3eLjdX6GhTypDU6txXcu595PMrCCPgtBoW5N0aLdisonKNtDpgru7iDTxzbcFsDPiXgG4wN2pmR09CIumxrrlJ9RDmVgALETF3\
    IWjuNvebB6zvQfOIedT6HjdPmF7r+4L5stlifV8xXzPbrG+76TeuyekRQ97sME8Vjxiw1ec8g6gqvtOhbgxlNgW+CV7ps985onNzP9TW3DITmmec\
    nnWWc9C1+pswpT/VYK2k/dxJzV2XdDHabqn2Aazu4eVqAP9w5JqPPhzRC9cA9FAEqFCXhoOl14W0z/rGv5QssRI5QHnoiRxpgmzFWJpse84ErqVJ\
    XI5T+rnOU0N/UEEL/1K1HN1iJ8lCm0XaoX96HzKsx/PN7MPcArKiI6QuuoBWUfcf1s7EqenkDsgCRluQccd4V4SPFeuA3QR9Wtik45nvpN2oFCft\
    4pRuTBYvqUxDtfmrfYQr1NBCWS5dF2FtZwAuzmYr54uGcHPxGfsFiNbreaQRGC4GBjELEQlGcRgjomJDfzFQXSWb18jSnAjgBJyog35KrbI3pv3x\
    fTKPyzrSfbjGxcbuUhBMyOzB+JR02Ha9XqjeSSUQ6kVrZrdduDdxc8/04Rbx0uHin5LUgWp2T74fJ3BNSS0sf5OOzxMFrMr98vGJo61GJygD8IZ2\
    MaO9n7wT/LjdswhSi32j631qAXcYWEuWAu7VdQvgATyouQ/U7bTRm5F67WkzuxoXvxWU/P5EERjTKu1CLrlrFTP8h8TtyKplZDImanxZuuwrWtrS\
    mLrWUFVAFHNa1n9lfwDHdEnBHHrVABhfxJc01yjootS5yePLNhM4Is8mAnl+5JrzTut7Wl4str4X8BK+gW/qQcW38Aq+U6QhI07xBZfx/0vBpRLD\
    n02rLgk7DNeUhGsZrisJ1zM8qiQ8Go53A0MFGYMmfVFNlcF0x6vLs01x5Tk1607BVD//NCvIjFFBJuU/cSjuDBzga4vFna3pc9SlBay4Yrpi3fla\
    z0GanlX3YHUXqHuIugvVXWTdShi0YjEC2jN5MhJ4VA1j70mm6kNUhlIPLfYfpFuHk+0v8XfQv5KE6xgKP/R20tvVT/Myx6qga7GmH6d5zjrPOd0m\
    neEFzvKcsz3nXM8533MuFM33RbLyLmHFl3Kb68NlOVxDzbRKWdiE62Fsf6crV1UrPOwNchUjOb4fNySb/XV7ixJ8em/FsVpsjK6Ryn1NOrflPJEJ\
    AO6C5gs8ZQ0IYX7G2jfvQROde/Z4AsZZLngOej8Xprd3L0hKnt0UKvAihQrSzRweFi2ji8c76X6hD1va07sxiSRsWwF9Bt2WKS5QXBDHxYAvLkj2\
    hm6tqqqp25dUyvMudmll+vZDOodnpVskbeK42N2NGEkgp5Dhc20vX+bF/ITEbZa4b3JO1D19G93VfXhlNxLq68P3pJx/S1eM37pR66f+sBuaEGbc\
    jzmat+UlgUjS+WUOv+7GpyW2D7/vxqfkzZoDpfRM0cinitn/1IMm+v7iZb2sD+8W8EEAfs1RlrR8ziD18sb48bFkXZRTXBfjEBMRRpmciTDOD6Zz\
    Ji5lUwIjGSLHvt41lTK8RCRNxb9xksxUL1+JXpT7cPBx5SU0jpe9qdK/YAGGAhqy35aJ3R60ubwdjEHvEOtwfpi7JDbAGDNyzKRmT0qRB1uPZ8rf\
    JVhvpI5qlGluYyTFbxTDE1ib+Nr/Tfo/EExHEcBv8TvF+CQCPvd4SapgGktOl6Fj12d1rMXkY1ruPbUIesWKd2Z8u7h23szkhh1mKuCalMXEdJ88\
    inRgN4FKb5bLWmN6UCW+PnPIdrP486hUmJ/fi3HiPZ+8+2F5c7hgqjnKbnR8jojLUVGuI503qzxz8DaJEmmjkxv6vAyRMRHi18NIZfrMiWyZQXEb\
    MyIOmLU9GCM+xkpwXY8/32cV53sUYnLsa2ZW18cbP0Q2iu/zf7RA73m8oFB4RtmRh4lYZsPnOVqyB2aDRWnXnNmepucM2wLRi1SOuc6hNvqCAAbM\
    JV0pIn3eXJozV9SYq1xzDbn+ja65wTU32xdavK4tF4p3ivbvNHXP8hbtgAmIvHV7PwYlosDEEwqGrMSw5ewPaySCZfLypTltL87hNwImZsp0OLtV\
    4upN7UG5X4eA29xJZ53OCP8XJ8fZebmbYlGZ7cw2jxTWkjY/SNospXLmXiZIvGt6uv0az5aYca55oAetSfH3mYdtO/wwAynMJH+Zmse8ZeoIxVQC\
    F3TNE7bJ0geDIiM4qtCoal7zDiEgVuM6po06pg1pb1K+2EEBe7xHsMdIVCZYMF8Ru96/k94IDfIGVJABFfbYl6WfsjLVdkZKnGue7GZR6+tj6h6m\
    1phczhRIXIt9KkdoL1JR89VwDXk9fZubPTJ3e8chppTwCTX918Svp0hWa8xTJKU93j5ztoX/Tn+faYnURboxi+J+RqhqTOjrRIFaWnKfprvS/dB9\
    iBsHwWiVK2Z8NspijhxmVfiNjCjdCjqImrtYZN/CTkRlZSeiXIHyBh11kImY3QJGJmJyGOma54QV1xp6sUS8p5cu6N32bERWQY15kSuADbzMJVBj\
    vsXvqrhrXqkx36WXi4FLvgjV41G5F2kjVHKs8TQIYhYU9eibJXkeubuUflLc/VOCXooJ7EUDF3ds9F40c13HFyJgRvvr+qvKPlzvrajvG6S4O1tP\
    wfwwgM6S4I+tcLWaWpK3DXaZ09rttMreFyIw/9NufvPsbX9NIIZNTcvat+u7UZpI28fffwVW97sgK/lTyjV/Zo1/FUHqCzp6qMl4UoWL7YianwEf\
    4Gj2vcHv+zmq4TqOrf/dtt4hDac8ROtGK0H9D5EZuPnPFZJjOaT7MU1n433OhlKiGrOXUyDpDAydCX3mYzUC+Czu1KZP0qaXJUU1Z+f5n5zn+YoI\
    Fwr5s40EwEYU0XXiAwGhgN6MFwKhAPZr6dCqQCAaiGlL9SoPxQfMn2RxBspU0gjEJZVuNYIBJ5AIjLG+xkBzYHxggj4QssS08GGRRGBSYEpgWlHO\
    iPzcl/jr/x+XM+DfJimVMyYMPShRl3KGdadpeDqS1k2pm9aDlox144D+NuxM75F8tdTKYRaPKOipxfx+ZEUMXiB72kLZn1qFGV/Sj2VWEkh5UkHJ\
    rwZqbaVam5WlWptjfK2NvBKqud9BzGKT/dkc74nGuZ6OvovsNBnpXoTlEOBESejG4aqFW+ZiTS3W2R96ZE9O77ameEHp+gDO7NJcrPDjfTjPuYj+\
    VuouLrHP0vFwwOuaI46LK5VnltiryRcRCtdKCsVnL2YEYzbaFhheWMANBqHikMajjMr6k5bxMwhlwnArAgybydPr4rWMwxn+gPciYqf7ezrgPtze\
    rl3toISwnBvXUk1ycWct7qEGcza3jM9lOJI+PFjA48K9NctDhyTlKRdfofK3F5WM2FqLJ7ng2dF0xpUXx7xMi0XZWzDowTySoBx2JkICkAKeDUA8\
    NCArYLfsjg+5eNlrfEktXl3Pujh9Am6/s9+lZUwt3uTvLGpUfdjFW3v2m+ZRYhmzMoruKM6Pk34fGcUO2bohjTzDb5I0fstSBDboK8wC/3d6cKRg\
    4DsD+AWlyl/SxnoHhGTidwEI9NMF/Mn6Fjj/pe8d+/PMfZXWAlWZPN5d5WLvNu2O0pajEDDwsXSKCoFjpLWrkzrofmPsFJug8X/L/9OY45UxNyCC\
    MN1KbbLNY4vD8r5UWQe50jsyFt43ku+siK8lfR25iZTxUx4yjxLHbv3GoeOaWk+lv8A3H9EU6XtS/P3oKu0YvVmuS7JOFRrrKayyXKnSa1u/aSiY\
    sQH0YlKG+EuEaiT7PcE107rh6OmZjq8zVcRA6v9dM9Pjs2fTEId45hquwykyQgZNg3fEFaua7Ym3diubD7jm4CKYNyD+TxzBKY+aiVwCo84YoibT\
    WE9NVlddKVcVwqUpUTwkictpisg9fXha0EuzV/Sv9yfyLpRZ7LnEW/PGCGUwiwj3Gg+4iz2bqb1cvT4Ao2W9sLMoUSzQ2lxrlrLIKLrLSFSqPSgt\
    N7CHPF5FR3izxCxt5+RNh0xTCcqXIzyh8ghyg40heZt0ldEFX/o2qZ2d1cW3SY83XZrJvxAvooWTNyfoTmfW6D2jDdbM/yzzces7x5xvLrS+i8wn\
    5aVS1ctfZq4wVxX3urI+f6+r+rcvWY/+3+11H2EEIK6+b116Q9IPNzM8rhjWm5ITrX8S3aIxADDVhisAe73bIGmNLfQFj2TOXp6cQaoxsx+z6J1D\
    74H9aCl653NfW8DdzHNaxRlqcTmAFdzY5ORfaPJ8MRnpwyoaWmUKOMW/FQ/2aJ2279/HYv71WzSZhr1eslnp3RsycsxxZjfEOduajdNznva2o3le\
    SKwO2Zg90r7Yu2O5Vq5SXi6qfN58kN4kIuxIAdcKDd3kceSHCEd+AxUt9SH65Mbk7azLRlLkyqGbMoyG7qfBXkareIjMrdT+mHCe93FsnzcIP4K6\
    pKA9S3kd/ZLiPg6tD3GXmReRIXKvqY/UYpsV1TP1kRye1L5nY5LejXH1EWkyVx3aukY8T63ZVMz8tG6czwp6IlZpBjEBEe8x6ktCEPNffICT5fJE\
    yI+FoZDOlZWO2sfF71PoChroc8HShWb2sRbPcbvUvUibCcJUs9TH/Sm7ElGGgdNYqt3FC3IYO4ZT/ZK1MahKeuP5PjEjuIVJEyWpD69vx5ufp1Qm\
    LDY/79TiP9fm8Stik1TDz2F9+C3FLhLHfTem/LGqfTkJ2cty8+VcvyvvIoYwYEXOWbT6N+jGCTIJxMzNno3DoS7ea/XRY6+HHqFesatT9BjskNID\
    xnRJtox0pTlngjrNIZ3m70kmW7q9F4vTXllj2siNR+TEuRtpKU6zSN2MZET2KW0fIrWmdq2FSlrrfKpkhCmEBzHHzprO42Qx9zYMA/omlfESDkEA\
    W3wYcMXruZ100NTbU+gxgOxj/iZ8ATKa/S29/7K5ZMnoqC7TUaGrLUU877CgoMc1k3pwsubnRje1x0K2JcOGUtLQAUEWWuEdjr2QN3O887Exsugy\
    O8w8P8umRNg12UQo5U31DrMQcM2ifeAQFbVCY54YGtaUjHkQ69W4sovhKAbtDda7JaGqJBsC6Ierzz5QhrFEZIL+rMV3hFdZr+PIhrzpWhoZMl1d\
    HASndBlNJsfdXGsOP4/PdsscpuwiT4QILusLrXsYCyWoGBWhnUwisg+jsmGpXB6HpEtx/mhiNRVvtFbVob6e8ovNKS2WYPMCpBNcc0o2KpWIBetp\
    /M+bdftX8lIRXosEe05VCF0S4kL34DFerxj4sRhEfHi2AxDAM8Pg9keWraB7lgWZOUPRmESC+qazPW6nTiL5aRXqYS7k3h/aZrLhWnPRvIgwPpcU\
    DMdWMFdzsGQa7kiU6cq5TigwD+DtwMXOuYhs3SBY1qcS8YK5IQAxvhZMYlBpt9Bjc/O8ckGylvry+ghp1gzr9mCGVHqbNPAZ19xpe5AIS0GNYQfL\
    E/FsuL6c/StTQJ6jOCGQn9qNK4okrNVDkrujiiS6ZFZ5qFIfyZt7h2BKlx10D6MFaSS/wq7PPKClh/cpbx6m2kimtjihnxDN6oyo+SQG0YCYThjD\
    RH2lD/pjuSUJdK7zVgfEjKQ9NIjoR5X9LCJDEyxH9Zh5XOlEHYJQjqrPPMFNbYsyXV8wX9QsJQeeKyzt5M6vN1DNl8yXNVfJixSbunJmi3Jm5it2\
    CwubPgRNvymYHdY3YHaap61vl3nOPG99L5gXzUvW97L5tnnFvKqHUD/Gq+Y7rQnzXeqYfoCEuQ6nmteLV7fC5xe5t/+NpkLDlSXhkcAQ2wW9FqNa\
    iVGqjYhYN4Fq647RcIO6jRrfpO5YNAMI6v1OY/UQSxDSW1M5TE7Win1wms4Mmgl7odnJlCezt5DvUp2DSCVinKm3wIDlWOHVF9jgUUIjm9lc5hMJ\
    1+oEOh5CE0t6h5Ne4ko24rH3q+gc51k4yC9RyYKkYHRpuk8sBi4QU5wenCWFnPX7zOlpNEYBj0tEopnxAhcX3VyLS8+jHQIZ/2tsG3ls7MfN4r25\
    Hx8rNnur9Uolt0vleXxWlgfu7sdx27wedWfD4vGz9AgdsrrDmeSVyvh+sIhZeH8HHgBcPCLviz4u1wh2Y2oiTA255hzjjazWxom/D1+2JCxpYwhf\
    k+V5muxrXxXjvqD0U5jA7QRvL7KeX3rwMOJ0bu2lUxyG5vyY3C+xD5A/2YuQ1BjdjWMswHLDAJaICnx0dm2DRWgkIvQu08wF5ykXO33IFEnHdagU\
    0oHF1PNfOoikLnQKlqcaxnIHRcC+jvOciInDE4NeotmLeVFswl5MYWiVlUUjiO2fnVmY7Emlo1ul3AdYpduwRTrzAiJ2G9kg+EXFPJ0XBFaEf8x5\
    0RplEJ1GCDrZa4ceAF+WLC6+LXqB0YquGdJkF290DzldnSeJ/KSJYrV4izqXycz30wLeEQtArywjfm2Tf8OtIuL8bqua1d7sP2ceTu+BzmClOOzN\
    H/jmxrxIXXj/Jv4uTbDH45nnH7XYS4Spl+xSbL0Ns4l/bq2P0L9Wimu95eKw+FqpN6aj7DOoNcG18+IylHrpZ32sPs4chA53/vBWP190DyrJmcT9\
    0Y+oG9GNGoFmfUywnpdwLDB9RGhDjZ0RyLFPFK/JSUDWVIozgtI4A6Gj7RYR9SeVuYwhzQmFPkQ6FBqlB612hs1IfUOoHkEz2jSbcWa8ys0TzCQz\
    pSg3B8756Lc99cfFSm9O6DNy+mJQQClqQClqcIg1WEbt3sZba7ABNHblxBSsmQtmYj9pZEpswdL/yhbMLFJbsB+JMVEfMoTcLBctgmANSRcLuj0z\
    I34mu2ht3OQRAi/zoayb+Zd7RjtHFrCSjImVeo4bGqXnTCFtg1ofTivn1qpEmlN5eaTrY/KKOItoSRdnyLU7eZv6nF5ERU+ZjUhu6aAXH5PHbc/J\
    40Kv8L7ERMSPkgEo+3CJVRCXybka2jBXpnA8Pwl5i/5MctU63bMNk41hnCzedTbNDE8LemniBRZikc7DTQgjoErHT+7GSHHkuq5qeZsLuEo4u+to\
    7b4HUdOLRoGIQkUG7mJjyhKvG/vxSSmtOlB/CFMRqhlEnSqEr9Nj/dHQsLqXlZf8vHaTbwI1AtUW7UA3qm4MZeIOfceQ4cqS8EiGq/YLV9vyVYKW\
    1q1Vt05dIqcqiMQtg9E3DW0NehDxnj75lyPaNtnf2pVXNjBB7v+k7Xuy3G3pm219c+lryct2voC+hdbXSmRf0uWQx5ILDlNISl10uDiGpJ95jg/l\
    xYToZHpPpaGLDaxl4GPVNTfawHoGNrDyPM7sx3leXRewrrTzCediV+buMhdXOxfwi5U614mdoCJzP270EOtmWElhENtVpLg8Kjh2i04Nhsaq0UeZ\
    NeUyFgpzGArI1A7gCB5IObe54Pcd9vuz1cmH2NOUc1d18mF6crhbX0jDiThJK5ilq7+aBbTXeXxuS2fjFhj92eMHtaMRmI4oQ3F5itefjYdtNZ/Q\
    Z6KWD+ARNvRYu1Ynw3+85J2M8fqYoQXOF+RxJvHaF646/ZcvfpLeqtCxXKm8NR21ELjcgoYA2cqEAECwPanjWK0vER8gtoUF9NnT0TGZAvKyaI5o\
    53ayM+XiGe6H6a2Mfl6klHdMsaFa2PfuFOCIogDUA9iDc7UJLhSPORds0epUv4YX8ZLmmqm5RiVTzOPiZW+3Oo50iBHfLDYYRcBZKk0ZvEIk0Onw\
    33Rh7a+2p/WH0dn77xZLjhDVTSW3F1sceA0/8KfjdVvNOv19u4P3TUeqgB96WpoxiZAC5fIO+5TXmx70Ge0B5efOW1xHP9Xmhv5AWxRvcAoUOCVk\
    YkzRZtm3tq6iP2bdMg3H1S1XV3Yrg0pAb/hVDQlHECj5pcJndbnfZH8Ys7mf8M04CRcNtRjvykY11e4rZdxiYs50shwZJ8VUh1QxQ+UrM88pyTyX\
    4ZaS8DyGD2I4b5+0Y2CxBrDUuwWwzICeRdZTwJEB6M5wNPQZp2kIetrBRl27cT9C6aq8LXIsVut42vS+/QxPBDjJOY0tSo/b07YnLtZ1w9E7iWek\
    c/i45US0UcWBNGtvZeWI4xAsREBhd45t4QKF2JEDOJc4cH5b0sUF1JHYlTEjoxqSxvZU2rl2H6TSzqd9qOSxqYBbguhk1jsEMV5JafPQ1VIHGR7N\
    jT0JOAkgizv9btxlu3GjPq9/6gA2sxv3tHMV3OvrDOf6OsMHOgTA3KofKuBROU9MiD9pOYrP96A8LU9AWDzV7rwoluRbgAK2BpDWrkHRtV7R9XMU\
    x73ezQTQh34P/MboZnuPPFjtNZIXtmCAC0SinK9TM5zyEp6lCs7FS3l8i3HOqwwJB+niu85r9Hto8bqBFP9hL6pSPqK4+JGXYalmsJjZbOv/ida/\
    1M9pG/G+i4PpQkTWXsAbDAIxgP8cnx8V9KKIXxuicKnWLGZmmNGrbHTD/tFVAbyNnyk2tqjaOil9T9s5+Lkohq538QuJSg2NyuPXqgbF7/TS419Y\
    /m94D//wn335AB9isMjBmg3/B6/TO6WPPik9UG5WXZTccJigMn09aUOd8KujuRuPEfG9sV9/E8V781LzF/R4VwTtsS4miB3s0rSLKd3kDpw0xz+D\
    bINMcdbTVy3pwVg6rT0YRWe0c6jef6d+TZ60FCXoEqmLEcdIdrGQvXimdy65A6sBF11S3mPFTvYAbn9CeCqlhVq9TidBmZ0xURxMObI0NujFGsae\
    ogBfjyA24Fych/MV4BfgE7i4CPBgqw/wslKirG6MsXRVdCAx1vgKja/UMAlx8WKJrJoi4A3UyO1RD/AETT+axLU/G5d2JriYZNmvGWlnJv3ylNVs\
    ug5B2yKalSRBTUk+7SxgbC/KMs5CemqxyMVi6gOYfbkfLtu8T07rx+HSyJGiO3eOZYYyJq9Xtq2k/AkMn8QwDRk9ar3GEl6CfIXu84koJvNfSXZ4\
    aKyumMmnKC82PNEghrU4TdFquaLhtOQeFbopiHysLaVg2EAzNUvPiZdnKTHXPlUgGLEGYZMtNQfORkYrTft3iMQyE+cUcIEpNZXVGjgvNa2S7xJ8\
    UktuUmOyk/2Sl1rSv0yfF8Xk9jS5Up0NZ6M41zu3Wkc00QO4XV4W/kwOm517XfvEKfU+9vISa3hcSHA+qD2A2ohVKZDkIdUrgQ+wGECvP5gtejR6\
    SnDBfp3KlHbqCx7ayM+MO1+iPy6z71mRbDRmX+OveshT0/AgRjZsYuCEIddD1/x/vb0HfJRVFjd87jM1lcmTAkMSktCZQq+hhV5MgogSAxZQsbt2\
    17L23stiIauCFQsqRDIzIQqoa1931123ud3tvTdbvv8598wzkwTcfd/v+31K5pbn9nLuueeeomYZPPkfaVEvjZYgz6tGOH2/1+nMUp5I1l5vJxXT\
    kP9DsicpCCMFYWRBmO6p/y6pnk/ejOjlvU5YmhrgW6RrboaYd6qgUV19dNVJDHAM+CeK7HlcZM+n8/aZ6dkLJ4s9aJXzuWBniWUKMufwsxQu7wwj\
    hyTk8W8l81jCC/Xva7Yj8jUro9vm3wAss92wOp82zhXnSI0SdZL7WXhxU5m5Yw+dIjJb/nm4FFitcWfZp5tD+CnmPIOkS6yljos7KMwqpSdHA1o5\
    bsbwa+3VlX75sJsu7aQrH1cAccV0P5dzHS+TXbb8G+GnCbUsXdoOolGl38qnzuZFBJxR84HEaJPfZsjLt4XOhH8ip4a5zwq6G+vsaI0ZLzH3IuaQ\
    GEfJsI6Pe/2Je/05XgisCU7ELd6UoS38+qToTpvX3nctqHpc2LxLRQXYkgpwpigdYR2CsljPFxN1fWLxI/FVaxheHeiTY/DFOWBRUyiQH+sgIKXk\
    x6rBnuJeWnKAMsbgZaxPcllOR9BaXavNimRMr+OhBNlQXqFu2YKF68PAe+OHFZw33jB4zej+bG9YeMUXAv7Sk3oSihlMoY6mVRHCVXQIZZqi1E09\
    9GKeUOhLHjUjeCBqhroF6vY9GQ2ZPA2U5+ub7ynYdxHeXuXYXpVs+WcwyBFiqx9amVmhxrguSjJ5YoIkSB4wwaRYJVCIKQNTBLIppulO9bCpFXny\
    ra52xfHs0IuUKGIpT09vrb4tlYlhfJBcuiyyNFiLZhqLJp2Wp6WkWgSC+EJS26HHWnUz821V63VghJ2SMkMkhAnHU5RRYvnuyG95jWpAnEqmaGzO\
    MFDMSxyXxIeqdMdsruR1mg6HEa7KFCVqmGVjVIxj4nwFmGhYLX9titdLtURjuaBHu7w2+cg0CoEtor2qUAa7sHa+35D6xnirw3cA1qTCvHARwn1Z\
    kQaRIxiSIbefSuRyNZSsSkldVQJjZHjdcIoGM1bpFqWohiVp3VKJwVGnp3u9KoHxlLu5+pRI1nD1iHYnTWOyhJ2YJsnT/4YkYss2lyjuJarSRIWc\
    KDI0L02CkpqmQdUyVNqC/shQL0NTrHo4Tc7iepp8tu7yCTb5b1Gmu9haAVzhtnBm9qyqy9Bq9rQxmQ0eLQjo7bFaUJsebYe4G1iSQCw1ZehzqLfZ\
    Fv3nOBrg8gF1HpfEJM+LtNRL4b9c/VfCf7X1ayUqsNdHm6Qt8ia0FiVytuvjuQysDV4zNGqG8TJiJx+4dzfjeL1VuunL0F155dxL92k5Q5XuVho5\
    gbWXbHEfSOSl2+o1sELrC0c2Sbpsim0HSHFinxQP0cOaolYXfpl0kr7PjX4k5lVXSF+i+73J5mbpZA+VhHHuyGPauvwN4wzLU4PoG2jS0oM9skUQ\
    HpQfRh7K2zJjtI3VsbTC0jQNtjc59Q7Nwo0aqtVMf1QU936M97BuGmlpCtcxfIgxfJjIAtqTk9Ak002zQVMQyeMhCC9gTCZDy7up1SfIylCO7KbD\
    xGTuEo4YkIoDuZRrgc4wwbgd71NsEr5MS9ZCuAnH8nGuhi6Px28TkzJL9YQEsj+FRE9SLz7k4kI0UWMXDEgp4PwE7fto3R5DueI4Kq6gTdLWk3za\
    smdUPPVUOk3zzFH8G7qygH3FEvjBjprHKmBqhV9burwAdKIdXqvD5PCD1UoTWYCSPq8lRXWdgNcdw5zYL2qhOBN5M3yxd+zm5Bt8/02jgXQpd8wO\
    0VVRLMdsBVV0qRUk+RbVVFeoidDjeXos51wNe+Fgdho8hRtz8WEEI6+cACWBDAYfeK9CAL0jCpAUwViGkgBvIjpUxQkbNiEoamZ1DRqabrlrh/FD\
    kGsK6/LO5bs+Q+OZq309OHWD8iieYxiQ6o6okIMar3DyQlfNaHxtVx/11ZrpTxSSGX7bitiPzMDEJ3vxFwVwEk1KU4lwbFpGbH6jq+Rym+wRujBF\
    y7dTMT6GY8bGNkEsAePQwl7w6cgbHifmsNAu2ypovTfG8yQbVtQhnMY9WnnBpPpj8RhvqzkOBZ4IFWTg9IHvzAxsqWL98DdtKADZF+Qt6yoltF4r\
    4xX6mBUwjwtX0hAe+9WGGa8VDbyVfHQ7baa76R4liNyLHf+lvDfU4/wNOjclFD0A73HhwQ94hD+b1zii17iIXuPEWqK4UV3fQ+EOlNd3qE5xt3r5\
    XkAkkjRqe0QB3DS1yTKuHZ443+gqqCh7p+MrHVIgmoUpumhWrD5wqXe5K+PLnRY3KavOoY4RbOyN+bhVhxm9XoAfFJeiRXa4l1qsw6Uy4XXR7GrK\
    eRRyT6vN0IpuWsVg8Ai+qqFmtnOAYtazOrFjsrVvoI2a3VWsMihNle9+oiU0VobtODpe0y1VLLCxh45o54am6YRGP9fJV7cT/RtY2zlqZxh7soBv\
    dBkf4olaqOsJkNqxR5ln0zlaZrn2PMTl1W16RhOcS+dpAiB8CmlQx+zCjUdjAG2qO4DsX6CphmkxLtfZSZ/nF8dLu+lqh/ohk07UgwOF/xXmKRw4\
    oA3O4n6cUIXiDpZ4nwcFh8I3S68kSbHFWSHasHmkR/L2Hs1XkLGxKkxSDIsmwRBkPC4e2mya4hmg/KHS9F5AF0cKp8TM3TS32ZLCFzIZoJbxHRYH\
    TQBYMI86wEhrF62GnjR8PZtjwdmdEDb1tkjVNjrG+o9yN6ToOPfkFJ3qso7fVh7qCwBsL+yhy5jUdAWEmkTPLyqIpRiDuqObNjusa+ECFNGB6NVY\
    tA/guC2KcQR6yO3C3+gyeiMW3wOkh/DgaNfwE1bu+BNWbn12iFZUfUTrrOIQ7epqPUJncoe2kOs+A89Y9DZDz0FchVvldqJNGouGoUXxmJwRuzPU\
    vdOrJkRO1YYQvYji9ik4eo189Aa9Te/QVxUcsXKRb+YRxE9u8h7Nmiw4IrghdcPqFqhbqG4Ru5Ghyurh72Mz8Hq1dnAJ0xndMl+aXJgNlMAQvwSi\
    EqgOSKBGAsOCEqiTQENIAsMlMDIsgVERAHEDg7VUBQDeSVFA7U6qAWdmJ9VB/WknDV/THu6kUbCokDWbqCqtI32tYNSklYsEvYpRXBMM16ewqk4a\
    036IL7a3fQ7X1+KrzlAisVPTQ3mnpq/S61OhazARU/eTsWkcTxHJLB1xQ400p2mop9DlIm9TjqIh/59qohyEcCQvXIawmxcuR7iiX3mV/fJXaTin\
    BTxK1Ef7d624w6zrUQFVW6UKYLoqnOKyoWlxIZoibkzdOCW8fEmEx+eFJ+QrfNG7+ZTcd7m6TtP46erOUHemurPUBZeAuHNUkAbnkLjz1W1SNUsL\
    1V0kbkTMfS/RM2iYQiMXzB3JPbSMaA8dQpSmVQq5kHY1Odq6wyTPFgWEt8ZAIgSwW4sT8kjImXlenFCddLTVCHMi1CNY51Q4p0NNhJyhZ4HGyJLD\
    cdb9kgD8Yfh5oeh+AXy7rIuuYf91UOvCd66bu+hOlP5FQFXmHLwvz9+BZLAWtC1P67h2LU/XuIFUncjeb3efStOO5jha8Gxcr1u0k3bZLGaFBVhm\
    FN95US4cgKTOZrjHoUePM2txmlI7bHjP4xTGELyowf2PATN+TXDaVxDzxmZmTEA0xkETaP63OMM7oj0SnWctK2xe4tsV9D6wvEqNvFFifrD5QRTC\
    j5k/0Vp+/jhN4zzQJglaq/X9toMaMCR/aHf/lKa/2BL/nhKTWynj9MlbE0ubAKOkXA0PsAnHOk2hthG+x6kMSUqk7SbixUcQj86x6K0pz1OwZqos\
    vi2vK18urR9UXRacPXzwYHLUTtdS1fgnEr92eAwjoReIGsRhKnCU67IZiS5XggWLuQNH44mv3IzlHiDrsLht9MUpE+s24w2x7olyM0U/F3Hbpglp\
    h9OVm5mKG0tljRY3vhCwNQbVJBwBOY4YT1YXvZEbjkUxTCy6LRPr9XAYhQYflacZBn21rqnzDSsycizpIqLnKSQg8IuirtQsMQQClO2iWSRdXGEN\
    kGhvvME4BFcnBJ7tyOkv5EFolUE4tCVmy+Dj0hwG907bj8MTYMMHz1TKrO+iryHuWMi4bGQBlk0OZTcg5h59yk0ZX5Pr5XpVaBaiE+SYGdnpMp8y\
    5FZVse0y0B30Zes/xdAecwaR6DqxQ62tOll69nms4CpO6us2FwF1hfCwuRR9MV1oMn7mcvu6zZUsjTIXVn04WGOTmqGtnLHGvyGX9VorsTGKBRBu\
    EjVFX+K7uLk1iQHrNnc6xILcSZR7jdNbc3/v87aV9xjiMQKHLg+RCqT3aecKFLTVm3QMUN7S6sII7uY/vKqYLQ5xmdmhz5gHRO5hfbfhRwXbm8fk\
    hW1Zsts8abgfLZxaAZng1c/iCTZjnkuZTkwlPI2BbJksOpNfIMpIM1UjlTdVZ1LJyE36RNpn7dEtTDj4iJY7H1INPm8gv34OmafsU1zARoTMUETx\
    PBNm+/leivZPGvaKRiVws4v5dPJ7TJP3pcweTGezB3Rc7LoIpmMvr8ZtPMz9IJp5SbWu3seDx4/15hWilHktr3uFatfmFjOGGXa9mi9TWspG3Tph\
    KfDNTU0Id0hLrgUfrKgCeptNwKTMV/HkVKdjv9u8C4I24BU+34RDx7+jrgDhSs7MbYmcsMe817cpaip1rj9krisAADOVHgDbrwBsOwNu1MkOALDd\
    ALqKVHvPOxKUI8m3A2PzLYRPRc21Ap22WPjO8bpf5NWVV6sO41aBad8VoM1Jtbjd5n3tGS9/XtayA37IG+cnKfNBxvzSriO0INcjptuUV49CTxz6\
    ire/H7I4sJk/4KiptoDzN5b9IhLNmN8xlPTv8GPj0npZ6mq+Whf7X1prMPJ/u2wuYuzS/RUfEwzkU+afW7Rz/3qdJngT8x88SPFe5vmIekAtnjEf\
    aw/Mv2o4DxRNs8PjrM/xl83lznczdsoeCzgVDijMPAGymY4BX3RtgFssoCbj+B5GTf4ux3BcfI9ToODRtwO6WGflDcNNFU7xmbP8MgxOqZV0GOLP\
    OBGcHh6IcCp5UGpyo3wo1hlrt9TdZuymKuvlNwKNQtLJR8gW9mIcYzb2jxGm58pZoijhZ7r4JuniG2VbFT3IqRa3M2WFmZxqp0azl5KR7I4v+62W\
    duV9I/6m+RxnmFOn34Yr+lTFY9Zj/iLwKp526gVS7dKyRjgjNb0nfRWPlZlEyhmlNxWHkeLlFHImks+Z7ExzpotvhtPozBbfXKfJWSC+hc4iZ4n4\
    ljrLnOXiW+GsdA4RX7OzylntHKaEjmPIOGuahjqHO2udI/PsbI7N0QX+D68ghX35+8VV+rm9YsCtyAtXqmVgDQv7alR1NFaLW+AR04epTQSfshLU\
    AV0b3p5m1plRnrc/Z8FET1gqAZYCxcf59qUFvqJ4+EW+OVbkolF0lSyW4+ioZDetZBo9EAeIBzAvH4YOdHUf4o6ygq/HWKnX4cwHcFwHRaIBK9PD\
    NIWSaqsr9qwr5kAPLHYmCjiPCFRE4STBRn+o2hKxL5dG+YVdURk9DuEjZX5WEeyhiAgR0KfjMSSg0OcnI4fOoXO1Qz/SDmWY0zSe6KYruLHHtyYg\
    dtXoB7Afp5IxN8AKVgXdDmRjMPfjTpBDov4kUqVos8AclX6ZrOkepMEqq3VfF33JMh48YCgXN5nj4pYxUoGNFXAYb5M8Bge27p60xJmpGrmbntMK\
    lDHGGw9cRcUU+PHoPRTnWc3YiO/0Ji+ur35V/Zr6QL+SfGQqBKls0IynKolsWb85hzR0MpGd82b+GNcUIKbAN303ZTIqffVKW0In8eu7vJrKyFEB\
    Zp2bcRTmN3+tt16fCip66LV29w1cY+wpCH7N9/Sdiy3/a+phSkNwY7Kkvuv+ADpj3A+gJD+rX/bX9BtNmyeUeVQ7tzlNv82m+gP9UVPlhMYH9upP\
    WQLFX5R88W8U+SF9Qp+Kr9c4xmf8KvkTMCFTkEe1/k2Ot/p/e1FQSmKpUqqLxS1T45gkdGoj9MQpOlVjYmn7vBHlnVyNXV7Lt9c6kNfy/COzO3w0\
    DbEFmMvRmKCqlItmxXOmNFszeDNb2MVfNeYUpLk5vDubEjh9lY2IpR5Za6t7WJoOb7WRbe56tuXOz70nGgI519qMXMjSvefw0rkQG62HLoZ9EmUY\
    wzPvlWm61sWeu4kjb+PIY9w7U/RFxFgrkG2cfSuvpz3JFD3M0CUmRiQey+0m3qhPdtBRlQGrzWaHCCi2yCbjxJBz5F66u+ypm9/j5+0pV403jFSM\
    P3DAfQF8CtkF/XIX7RC6wiN2Pb8qkqgFn9DMEF0OXhnqpTECjmwQu5JCADs0j/nRAvnx8BDxfh1iJkRFd+LrOpsTlVQyUpvWCnckpqGNXW6RL1m3\
    h96QWdDjkXUfa25v+/Dguu9gRGN2+GA8eKem/gZ9U1PXeWouMrCLYKe9LkPvo7/Zpf5jXeq/RMJf0W/p9+L7g1hq+qsekn+jf9C/KEoX0kn075yY\
    sX+Lx4lhPOYWXs76wKwlO6qsvZCXbonSFfOM5dcpSb+cCSxsvB9py1NUlaahO73ENZoYCLXqCOukWuF+H6eJhF7meEqRC/If77Olwu4uTdAWYFtN\
    tYWascr88u3YS2T49ryfzG4qydC0nYiZsYVOZRsw7mx3rjs/TQua8X2GAMtuWi6n5BwcZq28oNe0xPk1BGCxzVCK1mXoGOhBT9MmIacj+nOGUCz8\
    KZYMPqcNGS/gBf9SHDx0XNslYG7W2i51L9fa2N61VFRuK2qJJ1BKfv7fZvNDh0AJcoxEzazkCbVb8vdV8rJd4CpnJRv9oBCtIprJ4jQGMXzYNvT9\
    Nij3LQIhlpFUyO9EOhX7LFShM7nH7tXoJEQXIOneGNg73c+8gCuigdqpc2siw7dSQU3kqG0g/USOAnW+Bn94vh9TE6l/mKrj7i32nlADHTRrMgwO\
    TsXXgrgku8Znaiv9D/Wm45HhCGPUtDvWJoHafMW97wjBEe61ajE0ymhUSW0vBfqlk3UEbcPamXzdcyV61deKVPccRtlbhXN1YdXFALXioi8FS4bF\
    gEp5ERssXbaTp03NioHUikUqqQiq2721+rAUOUkbMIQbIIuuhH1YaXzZp0dyZYXIqVgYohnypvGkV8xTUsw03R81tpinvWKeFhsezwAtfK5vUUtD\
    9DSCO715TSimX84ZrWBTIXuxnPvkLEJOxtp3UafmnKhSUVFbOfSgRmzlz6eoCwNS94yXP0DO4CY/AjA63H9rg3Jm69uvnApsVksTVZBR5jDdoJpC\
    TJLDXYNxeTUHooKXHZynwTuVHU/SiTxZp76gaxCDLlcPVn4z0TTjPascPhzNzUg5FKLdcIbtU6674VljWy52kb4ZOzRKNS9yGSkxhU10RyxySeRS\
    sPJg55zG5cXjAFbT/Vxo5JKtIEL5UQd2xrJswuk4cSdwbJzN7U9rjwWQIE0zGkMsdluSiAZZVVOjj2KcvEksXPZ+A99woNsomH/pvbeHFgPsLm13\
    l6dpJepsSdHqNB2xz2t/Bb/nF4vRHHZHhP5DhUG5qUR1HH6vnB3PVkeaHtUB4HY/jbgOT7cD0d34Wy+aQEkk4hqU1N+S1/eRiVg1uiQdqvZvsF3q\
    BimQ2rxGs+hhDx2LrBtbY5H1kaORlcUW65P9sx3nIBt/bxIdur0/Te5Ew07in1NzM5SggqKRn1B5iNaZ+v9QgIU9Anq7ON4Q1bACAOU398uOG689\
    n5+VytZK0ZPGNJ2ReIkmgvbNDDcsFpgB2NLKFBbUYDksCsmOOYUO18LO03PocJ6ONJ3fLC+v8pB+wVy0+MJ5tQxMi2sjR22l4PbeP8VjNTFOAVNx\
    l2Di2vB5G4XjmMCdcaSHQOvVQCuQeXvvK179pUyeqoA4GGaz3DDn+pV0lbbgYkUYjuHa5lRHzt9G87mA0Ab8unsfoUloEgfRIlkz12HNxCTFCfxr\
    24H6I5EM3XDXDve2arzFzq25XxeFuxlQ/Z4dXlsKeSyWoSGDGOac7m2su3VYT+JC52ynEh0JVMsx0piHqcLtYB/HTEE1X+r9QaxaWwHxhPuxfUSt\
    QsJ9EN4Oll/ZJnFhTMjDO/HzxM421oT/DFsQXC/Wm3flr/mwKaj5mIdqYpl/cQjfHHqOdmoT1ToLC4s8z6h3F8riLpJRwzVaFIOcFchsVatq5ona\
    v2pe62fwVqkRi4K5bvp0kOzxM8iaWtDcRyicrRPYkNjmGVCrQd8iCfi51JpcCSPJX9LkCTvmaYrXoGqpZyElrSKpvRvCVVRv1enLNW9XfutKROqh\
    VrMepyjq8oNPWyp/2u7HtOU+lnufyqj3MnTFyXUjTAFfQQ2uwcy25tU3Q/HH4V4pD2lzOSAtWCdNmKIl5VS7XUqXaSF1KmsGJHRiO+errqk+oZMy\
    aQ9TZsE0TTxGa6z2QOdL2AZcPe7EFnr258H8ZlMWVS74b0wEFO0rqI/wIA0rT5Nn6cjTDZwXrooMVZ6mIIXzNChuUKaDw4VnoAYHTC2oARIY4ZfA\
    SAmMDkhgjATGBSUQCylnQYNwFowUzoIxwlkQAzdBQml0+tRdPYCbQE1a34hNM1ETQEpeDuKZ8RzCOAoI4+SWGDbmJFZZg+oeoyJ2Rz5OCO/MIoPf\
    R7UWnk6zzFcsThkU5S0zyRj+FeVRIRsVokaJVIVyTv+kjr0MaMN6ssq9e2iO8Fo3gdsKcvIJaBfopmV+Yqn4Q0B8TrolmGv7tFSEaykbwytAm7cT\
    t3hnEiq9IhHsTQ2sdyNiaAjhBoT5IfXEx6jM+k57TC+4fEpJMWNQTJ9ujmAdqdNCbO2vGT0KAAU0HxIVDxps1ZpwmApY0lA7ksevkejPr3FWll9D\
    BdGqB/BrXJjHr3GJ/H6BLlUk6yRqpsuachwy73hIlj0eFc3qx2Ef1rd1Xt0qcuUXLlQkNEOVZvd1VD2oWZmJW9RtTbhDcKgNzQj3MPP4ujGEE3nh\
    if2+T0Z4al54Zr9wY9xGzLERGmpC5fwwMZy10UmBcxoDyWiAg/nJObS4o5ftObKB1RLgTlE/QMC+hNuS1CoytCoDOCA38WdoJ7XzGSOgH8v1OgoI\
    KTNipRThIRrG8NmfHy1K/0oQC+0jOqA1+pAWYbOusWo0uZOAd5yopDM+JDTldD0k6qvBhsVqXk55lIUM2jGgp++rfiGMfQbBvjZeCNoylFwcysGs\
    glNpksc3Xqh84wTXcmAW5THclHrhQf9npl29cC25qgfMFUBLyB3O0wcWlV4Tlbhs83oMrv3PZ2/yBs2czPwvuqCmSoYHdPWfgJU3PbaH93nGKm1l\
    oO2XiDQthYwqIg5p30MtRCwTnKbVMJWfz46SIbyGHRvjV/QMbZRXaDqJKXCnIP0KrITT7GF4ZlbHwGFyrLIK4tw5qxH6PHocFTC9WhsdhHueNrtV\
    j5aJGbrgkFg3XSxSpGY7Deuhs9pjPhCz+a45JubP+tIsNXHdTm2Copdl0DixDvWhnhvoxgGDc6TWMoKBfIZucu9w7wILn4/LS1FHltqGoftSruAR\
    3Ldakm54Au5kwz4JCwC6kC4in1ffeTq/D0i9E6RWAUkTMvQg3rPF86hccZ/QqlTnxkJ0AcU9Q8/qEhimS9/toefaY+4uKBVrjmP4U8qBw3fJPZp2\
    txx+wB8z1NNJ+2qvhcD+xhn+BBSyOttkPCPMQvP1bnrPoNPvWw1pI2OQA0xU+WGplVWVpegnoDFW+WEyvIC1Z0VDO2NxfK5N0693tmXo9zCY0El/\
    y9B/dgrvcSu10ye0io5kV3sSp8DHNNQPiP3+JzQSvyH66Yfk5ETwxkC1q/HDhywO6G+/y5ss5IAPqL5cU8+FdeI09XJTobGr0/i44h4TbO804bQp\
    bQz10Pvt0VDalEHBJHS3NaDdlYGMqWgsiBZ0miGPU5H2vzQaTpnqaAEXgC6HG9JmGOQ12ZtoEDO1Bdovb0Zwd2ZM2AznM8gEpSN/L6xagu6QY4xx\
    BjT7alU6tSAeaYRqy+n+eKXfvwH6xDMmIUagDo/7IFpnJtejnbD3I/2SqSntMcPbo0E2uzRTzHs7FGauNDNb3bnaqHo24T8ZG8vMX4mm5YS/x/gN\
    HLOACk2VGaxrYr/Sq46JodZFsXhhfcYsBb9LM8ZmZ1t9hVl1SqWfX/sxWKvl9P3bzjZ4d4qEqzkcurXL2SDQBmwPjo4GXjInbOHUJ3qp8UN+S7w3\
    p4gbN6eJO9EcIW47naetn0gFh4fMKbzQ/94UMqctDpkjwImB3xKOsr0xQXRMeoN8DiseGzDQJyjldQWDr1hCGWvOcojbzYsgYy7YolwVx8a7zcXM\
    clOQwArw7ZAs0UAcua7QXG2+HTrrqny4PmSudqlQlIX7cnXbjW2ulTbM1HtjJFaH7dZtrvNTm38HirIKzKnE3KjuzVp0kExLyNwqJl1/rPry1lJQ\
    0ALmYDgFahfBdHG7p/RNDNiU8pdkynxR1IWZextD3vaMsJ5B8yVduAyaE+0psxV2aB8h4lQ9mzrN9pR5qjGcSGJzm2cbC6NhMBjtcgizaHNHC3fm\
    YtsSjUXb8TRYhKHqCy2KokWv9/42WviS6QIMixamTDpjMjtzwOBYugT40nnWNbO1zxcAt2JkrQwKycwLeBuAHt9emk6FCgl4U73lN4jFkBO2lkVX\
    wwf8bDB6TOssOuBXfEQMUfmHrEjMPGAe1F0w1tNcxD1KdJu9oryNl4MeY1mRAkceEhyd55ckdx35PNpge3yPeZkXzWt8bnwri4H8it7Qqobo038x\
    xn0Yj3/KvPWM6lJ9x3w1t5CxDEbmU9zi/NoHGz9mp6b+hvnmgNSzySdbbVS8ggbJEi+OJZKYQ14a6A2vdnTvPYcy5jsKyCySU+6LFJof0De1mZXc\
    XRHSND9sD6bNjxXtNR+o3dvfkM/81vzB/FF8f4bZnX+I75/mP+ZD8X1kPnWIfY5xAk5QfGGnyCl2SqzeE6eUDnEiwTD9nX4KY2lRx3UqnAhFnSpa\
    6wwhj17pezb/FfH/ju9ABV1JRV3ZdSkoJXqvivmj7b0qKn1T8DJgZLrRh0nqZr0fT4lbbZFsBS/OborqW4AtjcY9eGw7MEqUBkGQKcJuYLWH2GU1\
    R4nGy0IUV00Gvrw65iurMde1T61JPt9DC4CELWpNuovjrE2aVkLXIGs6ctf68gJHuuuy3qP4un+0UMyOzktxbH7yjQn1Zej4TjolRWeKMtjz1R+I\
    hKP+vRuigb0bMnQRTiX8n8Kz3gkgpuGD/KYgvBjAT5voYg3yw4SwMd+lS4fFm/oPoRmhulx+Y9US3TNHXbyQDPnCvBp3y2XT/dWhhyhS63+Eiirh\
    P+FRKumhYe1uR5ru31fthh+lUT20tZ21hbmPpOmxauhcYtUbO9wwfCl6DjjRPgipp2l3Y6DWv42KWP9rZjuF2d0L5YootNJ/An8HhuCuhWq0AqBG\
    hZfntLZMD8NQYu8x+HoUvlaIriM28X7t5o7e5T30dju+LPa+3IDQOwi5YOV7F/6N8EdDMPWSpu/v9CZ+LLreSwlBefg/ooIxQlj7EchqJ3xCI/CL\
    gBB2UpQesPqGKtAq5XuLKNYFbqZXWLYENMR7Kfd57AKwTQM2AfSINUT+epfd4lSMEr3F2BxCiIh+6xWQ1PtqsV3av+PsyCrJC/OzrrRZvSuw8Z5C\
    /TmVBf0kbcvyrEGXWuMy+gxali8fHKt23TRVyG6UFFWaYrzSVIbHcCcW1UmiOak2Vt1FdXwhaeAL4QhPBajhJ1HNW06O7UbMj++xLMacPEACX34C\
    2HrSBLVaO0vQ1vJD6sRumspE+X6kLt8sbyjiA8T3ov1AWLSf9Ea0nzhftJ84X7SfOF+0n5msaD8zWdG+ZrIQjuaFhyJUnReuQbg2LzwM4bq8cD3C\
    DXnh4QiPyAuPRHhUXng0wmPywmMRHpcXjiEczwsnEE7mhccjPCEvPBHhSXnhyQhPyQtPRXhaXng6wjPywjMRnpUXbkR4dl54DsJz88LzEJ6fF25C\
    eEFeeCHCi/LCixFekhdeivCyvPByhFfkhVcifEheuBnhlrxwK8Kr8sKHIrw6L3wYwmvywocjfEReeC3CbXnhIxFuzwuvQ3h9XvgoORKPZqZAOrYf\
    9WqDUq9YAFI/t+rnmfLORTRNOXc2CSQiOkXdU9X9qrrfZ9dTHHGCRUqmmtwWoolB0i0E12+8TSQwUWBKoSc6BaQ6GM7J+n+WXHM/urLbVwFsP6v0\
    KMF766zK00A6qj/08bx1jEU0MCAakTN3M5pVjGjDx0pBt+nFsFmU+YI0EyPqpvGMRE5t9At06abpjJSXVFAYt8NGQOH6GYGovyrQydTYpW0MljXh\
    Sgf5WnaKTFQjVu8qdVfzY7DcEa39l6lN/hxv7eF+RPjZt9aui3ZPMec6aWO1IkeDWFhxPVOGmNXkWMVHsQJO0FGZoCdTZQJm8RMpmLERARI6Rd//\
    tRVh8hWFmlApMp9Gp2vm2Z5uAO4LfhrQoTMcjMa5AKy5swdi1PR5LSlEzpEhhJDxIsXirkALrqRr6FrxXSdaMG5W1h1WinoL8M5b6Xa6JU+osdl7\
    jwj+r0KNEeCbSrUN58n+n6vvCifJg0HEl6ay56lSAoP9EhgigaEBCVRLoDYogWESqA9JoCGsjwyV8sgwRB4ZquWRYZiILzbgqUFXlqOI7KABTw3K\
    L1yg9tMH9SWEj+hPCB+bJYTrSTdoACF8Yh4hfErOorruvuk0M0cI9x1H3ivP//HRV6ZYQZkceXB1N5bpbiyTvQhX1S5j5+ZJFVejhpAsWIxZdSLJ\
    myUtmgf05BuuCSeTTyhjo7GNR2DDwoOtO5bl5mLC+pYQkbrxsapgF03clZPq1PwNCBkiO8Mxx50q+pp9L4QLUJ3qNGF6tSavQ8hj7vLH8hI3KYrB\
    JGtNPEIHvpQlhdGPx/P4cBbba2kxvEs0Q1+unbEdA1NzU5d6qZNa/BBb/LLHaJD1rXxMFfnkZa2Ct4VaveH1k7GPvavakWl8J7/ytWkXADTWa0JV\
    OAXgxspioTpvQ+55a4o8byV66ASWoj4RHAjuGbhxpOjcFOH6WpZgHi6QyOgy6FPwHrveMTu1XaIsCKwJyoG4SkjK1xIluFvX0w3ahEU6KMPQhBsB\
    RK0ioJtxCXBvyxAoatYho+rl79DCi8hXBnR8VlNIou7yOn+xdn4dCvwipAW5A+7daD6POlgP3Q70Av6Ye0wgRff7JttO7UTyrZBU0dF+HPU/xNrc\
    H9lpYx7jmCc45imvhyysO6FyAXeuVH4N7dC9VoO/Z/IencCLcHDOHgux4CrEUqVgOOU0FCEXvukKGWKizSbO2kPccAbqMUWPKKBTfXuik5lkx7ph\
    vGKmcoL405DXE2SWsuZnb8jMvReHcgLw7rUkROtQVTctlVen5lgCX1pskWk6VON1GbHaYa/QtVLo8aogeqkUihWHu3BzN61zCPx9thg5MqtwRRZm\
    FzmBorFkAqXb78zdeoqKWioVRIDHJ4TJXsbE++FApNZ4FZ9Drr1JKc8xxsE91xptwn3YlgnTp2Dn5U848q4Hy3m2B3fqZN1CV2EB5ThFF+Q9Jflz\
    KogGCkyom7sWOTyZSrhwqFKnr0oeuE9WAtMkMYmQoRrmhAYz4Ujw/YKTcDRAmrwTWtXeMVbtnaHJKgRhaKYgKA6sCemzTJKMGp7UsLqzqICB/oD6\
    c8xoGZqN+hT8YSk0DUg7QuYRW9g+uSxwl7kroKGasZ4k3pxs1ptYCHxAVu/hw0WnjmiOm5hJQf4opfiIapXul8usVSrKN93jM2DNNC2mtYdObWc7\
    gqB3GBRxhnt2hs5lasaFYNK2ihDHsoLDqwxadUNjADv9pnb3ljTdhspuF07te5nu8SUksnza7/GHDqZSPNzuPpqmx/fxa/gaLnM7tES2cCgsocS+\
    VrBHhpMt4ApJJB8jEGFBt0jsa+GsUk8n6gHI2O2m8YN11Q0HFXKh7t4M7W9h+PgqPrzBNPYKoDaXSOdvwP9EQXoQ/39F3Yd1eldTYS+NpxDmMkQn\
    hugZ+fcEhehqopG9DDj6f6JmeD6kwgVwCgrUMC8n4ZWwZ6Tg8V/LjTaqHKKKlhyraCkuwgzfTlkCCEmGHw7IsFeJBJck3MIU/Si3ROHAMkecO/sB\
    Bu4X++k3zGMgxIhFVtnmH1+ih7fQFObbBy3r70CVGZ7+R0bxE4xiIjuKnLjXDmPKUDSwz2YxAVF9tVO0pcQoSX/S4RpHAebznQWNlYopvyt9nxWi\
    33DoTx/THPx+yAepCfPxKn0ZrMCiqMcUwkR4MV6j9lmAYAZ5iUqUD9Ds0k8RU6afvHuW70Xj7tTPFSpnUUm1ZnAOlFBV0PS/G+WTHwL/zKlT/p/U\
    A5YSwR0kbgT/B8UtU9dToiwTmG/yIurFs5KPcJ6+oFq4xN1yQfWuB1+NO5pdT6Oi6NRwNHOCalXEI6giHkk+iCbEEllbpEm1QMq6JxsFOZuzy8Oz\
    Rmid9RRSuQDGqMMxdz5gDCD/sjQdkoUSww+SuugAqYmRH6+RqyTXML0UuXEQUNnYIt+e5DDaoe0Bc7iX5zjOYzYpT9NTPXR8u7CIuyemWHr6c9CQ\
    LCztNyTlbNlPp+C0vMT7ZgVKNkYD2a8AWtzahHsp0rAexsujfvdq9l9j/dfBn6Hr4bspG+vCjtJt2ddsfNhsk6CX3XS3QyJvcp81Zaqe85Vv9378\
    PklBhhB+MQKzmlhFPfViloM2Ar8cpdEr+kbrxyAiwrQY/0J0O/4h2Et0wKShgUlNL7kHrq0gv1UyuTfmDf0DMl2jdLqi3tBjZON7AB1JJNTi2ePq\
    cdruZX1CZi1Gfjl039SsLRCmub3d5xbhZuaG1+QZCrnKGgrRdI2huJ26Aj5JCnTqDBs83E0TkjIZEbxNA5l6UmegQAf+PWVO57TupZiOncCM4L0k\
    GlI/3JQhZuOMhpE53xLJpZoZ2FF3zCZPuicm1JehntykrqIAW44N2RHGP8Gi9/Gg4p7rxcIj8TrEcljMGZhLhvhp2uGN30sy9NfqabBc2wXl4leL\
    kVJpUNy9DoGZ2cBmBOZkAzch0MgWCF5mxPgWjc41P874yjzFS3axuwttklNKo3w2Cv+I6Mv0qm75mJLGh7HcHSoB2wWE7952v4rTipuWL4FH9B36\
    ruY7TFfR3Bjsj8XxJ5M4UY0coxPf5+Onnpsdx982quTuxKVLP3JIEU+v/WjE7Egh/Zh+ouXnHZyyZWVms9fWn+pt/NdI9Bv6Pf1BfH+iv9Lf6R+K\
    av6T/k0f5igbwR4P/of/T+0XqDzeQIndhX1sHGq82L2mPA7LbXoHPw9AvAaguw5T38AoaYZGCirKl+sE362TuFrHxXYB+PMtpJvBsKiJt8tSPu7d\
    5QGI3ok1LCh5am0HY4pvMj9F7fWfMFluDmsUfrXx7nl1l8fFNZRXyDS9I04TdrKj0KwFRFNUb6uy++mCgF6YDVyXb7JOPlM4NU2H8vVvRI9O6KGT\
    2rk53XSKoQjocmek6dwWG9NoBfrron7tRCsbrdnDG6egsJMuwsQC4dDG/jAeE6al65E3EUjhatr7Z6/5Y/iKO1axD7T9JNv2aoZ5Pi9Sxv9Ez/r3\
    ncp+sI5LdG8DU3FznO+qIrl4D9+270vTg74MbcUZ89gewDtK0dNtiRQrEBvTwrlgr1AMfmTStAd5X3Rfwk9C+Hlfg3WgXaK/eTIG9mvqvqvuN7Xh\
    JeQTKY+lx8GUHJg1ZQ859D3F+r4mDR3NfqH4wZSI+xORZI1BJxrs86Xo94j8c3bp/43+rp07XjvHpvr/wYrdpvDry7+2U7xPwz9EwxH/ccoQWm5b\
    nTEBf8qUAE7I1brMRNR1tdEhclajuWPIEWW7jl3ZpoIrNpOUE/bbupSbe0ylED9E2Z8Z3JLgFqXM0A4K87r+Rzyx2wzrNg2inbWiJWYkLmVG2dXK\
    qitiPQamy83EvutmZN66YU0ck2whCXgnd5tp8HqL57uJuI2BM9MQy7mUm1ndZjan7zZzxAh0E7MlLHZIxsesbMewgA+khWNXO8RtjcV3CiV9Ck03\
    o3UwFrC09dgQzQ6ZSgi+KUSdjR8zOqJ3BSOfp9tFWd9LI8nnRcrQJUzSG8YjZP7eFYIp0fXlZm2LDmUrDtSl7b5ycyRO1HKzDkdqaO/0oI9FemLR\
    UGVgMuRneZjLzVHd5hiHon5xMuY4O5bXBExloDL4UO+3khlzYrc5TZhYdrWVm8+xCGIKaPhZdkG8WG7OsQtCcgpJ2S97/Gv5HKl4otWO0FLpNHp9\
    HhasynLrF3a/5hd04yavmxdIN59UudaLuIuY6c+3JHwZc3GFueKMjLkKBo19FOOGpaGCp9vcbAh7q9zcrk1j5RsJoP+bM+ae1iQu8eZ+kILNg2sy\
    5lEsptGtPWZ0u+3XE+hXDJllhybtDk2bp/Zxx4bivDrCdkxtXSDoE5gxG/+k+cMjjnlad1cfbZcw0btLGU6eNc/p9xg5HsdLDGtup5Nv1kMrCpBT\
    xo/X5nnJ4Td7PIO+8KlBX/jUoC/73jZfYSYYveR8zbxr8nQOFlyYu8QMPMT6XWIiSoxXlg8lGRN85f3iKxCvDLkSP1CDnUrw5i4zZozqz/k6S1Rg\
    Ahva0/zEPDLnHQ3vWHhjXRTnMy7J+2sCkk+CHTmRbu6hqe3u9DTNxGzNTrHi4iWQnGWIgFStLFe+pk/StoMkbXeP6p/06AMlTdOxmmi0JDruAIl2\
    oVcTePvTHDocx+JGuJdjWd8C9yl6lnbBtY9zoygMJi3dBJtw+LA7p7bZ+1nKP9aEgiI1l+pemFvH9lBmZVtbB0ocmsJU3wVJ/NUVbgbodM9kVO/s\
    Pj3AVe/cXfo8KA//TKRSQ2UnMWBagbekXjK5OJ+NgzciDxX12pS/K9fjmzpf/OqWZPwPN4HziWC5sq2HLsWXy9n43BUWHs9hcCsGyk9qZapCGX0d\
    ZAX3ziQOVWidSsayhUQDVnLffQjW6xJp2s4Zn2Y4vR/Y93PMkttli1zgFZnxZi8Jhl2pJEMv8rjsxxgg7mVDIPT0HQyv3J7csEQZbiUVKqPzO0nI\
    4TOjc8mqD3V0jb8hK3mE8tF+GUDxTa9xgnw9GQ1kGwdyKtf1Mgfecr+Wpnfzw99CeNOMIEdp09P0nUYWRgXvrODCbVVBYRbeTodHw6yu4kcdtBK+\
    D8TXJOvx52k0MozOur/ET9zOfGNBMsr/CjL06276AwiDbLn3L1XBjRLxdx+jezoIa3KD0MJro1zRvZPAAuiNQy/WdTg/OkQZfJDVgo+HHiiPICzv\
    69KZpah5lHUn/sv9CFPsfgKC0s42uT8YR2TdmFZrgtoauIeGEHJoY3YFmomKFv9Q15m3AvG2asJEKVPUFvfmg0kCO5LZ2WgpmMGsn9th7d4fiwxL\
    ZEe9MggaExi6q/wFsUhd3+iMcTfN8F8TNJXBaxM6cxhJ2BXufRHpsSGbq/zYeawUb4goxRsqePZob2688jAz5aYGv1VAo4ZFg/32qGlI6oSs1gmx\
    WEQvxZQRWYdV7/EmNwmGaPKHNHohxh9GY/JTK6fDah29K6iQCuHm9hxvyEgN9qPdeuVmBCamuc/XofzVwEYTtB6mTCxjkpBXYnkm7iKnshuu3Ey2\
    PUqbqfsKFgInOYlxkmmCk8wAThLeOz0kwz8mGq4MTm4MNBQI6GB+6FnlZg4WQ8bMw4BvXCjjXRl6qPe72ZaUmwXgswawM8tALZBijotzA8rNIai8\
    Msjc4C2oHWUZlMQs969TBPPphmUioSBMYEwIagtR4WG+yahsRhhtiAzTJAVVYZ7uXAuYGvBAwzN5sxH6hDbIEr8f0gu6ITjkFxTnCKIRTA8I5uKN\
    IfqYJmBmVvs/FFbI9TobrE0uqMa60IQiH1rQVMfbPVDwTKQUERnT1prtf9K9s9ysZ6q5OZqvdLvNBtaINKgOPbR5Nz1TF5Me+jPmhN3m5HJzOsOX\
    XOsHMf+16xfVyDehbeQw1VTbMlYPmRpvZVQnatEATLxX1jOW9GfazTrNNUpptVFeKLxO3I/4qlRuzqjJmDPh07du3Gve0yzDNIsrc5/AdAEMyMzb\
    4h3Vllqbb3DAS5sx50mREeEg12QVyjYRjsVlN2XxrovNJZqiSWWh41jDXxAC+QiGskDxL3OIbanjfllurkQfPfCY24M+JmE55mqLA5qbyGduMbeb\
    O8V3l7nb3GPutbifuc90mPvR7AztNA/kFAcMusPDwEpo6P8rHcSlCH+2Uvqh/11Uql+4pl+4loZ54TqVVSWK9BGhqlSydIE7KkNjnqekkqNZKFOT\
    XKIQf3EsrcRn0J7FDhkToONuY0pEqOBbLL6lvPQWihYU+4Cx1D5gLOyiVjsbh2bf2ObodWqu98amYXVXyGvNYZ55szXcIOPXK+gTPXQ4v3+ubUlo\
    bWG3nV+SfN20njmAjm1NMu/p8R3CnzgT/OPuaXjhCuwAT7hYOM4i7ZANT7qXc4RwPl+5nVqS7jUSDiN83Y6ke6N+jQTTdPMOya6pbxezoHdhVDYL\
    ngDVwW22ui1RPz997/A6vZIKP6bB6BcQk2Phw6/VWabICkdnu95L1O+Dz4aMWzJoULUVVPZGZhuNhHOufd4z18d4DlrT9FAXPcZtc7eDuOo+zZEZ\
    eiZFu9wu/KQo3SrG3nT43JgoHuvpppcMYVwQ/7pj7cHlf+mmdxCLj1+3iNLp0YAKQRyLAUBiRoTe5w15mNT9Q9TNI7EraetsDNZAsIgTdtOP5bbe\
    Qz9pj2JgP9in84R8iMjQz7jZv7LZMHNc0W/4aL0j2+STvLXWQetjvNjQaQGsXmN/bx8xp0SDXishu8lI6h+4V+Lppj87pI3iSv4mVt20sjfzmjqB\
    m8qts/XqqvsHI+v/ss3VTnJncqv9fSrupaXZ+TSYTfa8oXPsxTmIC9F/WB1PMC8axBhraiaUi8Q/RONX9N7VHij9nL7pX7DxE/ShwEuNlCP7RPjD\
    Zp38Owb/esn0+RjI/4gIvlg8Qo96C/EjgRn3kT9rOPiFdiELp+ljtuPdi1Vjcf9xWCU6H615s15uHB1EnXK/zsI3QbTxd1ApJgCJwjy+iZ06wEoh\
    rM6h/drZURzp8yKlhVcr8BP5YgG3L+0xhUTNDE5wALfY6f69beaRfZv5WDJlBnlralL+mkpwLyA2lTJut6nCAspFRBGRv6Le9nr1aMIbkCnZmkxN\
    q8KPcjMMQ6CBpC+5N2XqNQTpOa+QN3MLbRkjmjV2HMxo9FoXA+JCXpxdO/ZLEsthQPKKCeSovauRaq4/BPcG/9w+Y3PmZ43N0PyxqYklMRBpM/ay\
    ud4gfAATPmAn4ElP2q1TbuKYd8Yjk3DLzUS7CvDb5pvr9fZWMW9fTa20mn6i3V7LDzgRnf67TF6nNSa/y1WsGSDQ9wPcnwBD71cCj4KJ6WqZQX5h\
    TnlH5jXBeLKZmjEzZ/h7zJx2iUubeY3BZByCZWYBt5pXVDS42yzBIcWYLPuXd5tDeC2EFHqUAmNp5sTbqYm/t0LhJLurO7LS/+FkZVi0dR8uF5O1\
    nBiZjoyGBJbrQLXlQaQSLR2HoVQvAZHhoEiVv8Ksg2iHxxmnQ3gkFXxK6/whMwfLoJwVg5RYxFhhzV36ycgA9ZJzkK8OAoj6kKoqV4gyGSo0i8xi\
    Mp4oszAMCwy1016nDeIuHiVdPMZOvG5vqwZqvdbqoHB/thaE7/RwmSsVO1zntjf7oAG8VU9lWC7GmYwRhP5va0oKC3VDB5UnUUez7ifs0hPYG06Z\
    E2NZqGUP0Y9xiNZEQFbtzO2zSgp8QmG0AF2sRFuazJAPaahQzG/Q9bJCd81LsbQ5lVeClSRf2xznY8quAt1OcsH9fDK7X1pyZ+uR+WerwBOstjNA\
    e3knbc4uN+cCmT4/ZS5q470U7ANGL8XIJmR1XM6bKohNNfAcfTSpnus8iHOlQpzICB6JEGM7ZGgFUOiTvO32Od5uY/VcUJjh8SB68EWjx/WN7rvh\
    DpyloG/R5JjTPaB9izJ3/F0x0eb8MYzmjWEM2/Fqi8FkewnJn/oWPcExRNfJEJm8E9ttb+mL6SikW9MX0k1PKoIzOx5Lci3mBnneSDQGuOREFpzd\
    jJItKLtVAZvW1eJBsyfjgll00Ohcu26XzEfG7fZO5CEUctOYSjMwExdi5W/2ZuQCCquSXMYr7LBV9rJODY3h8a5RFh6OyMMTRufF9ZmdsQdIPI18\
    XpzK+v7Jkwe9U/bhKcqf2KQzJEMal7NBh7O239mfhKjxXUQ4Odu8gflxos/2zz21HKsdtPofbqXbdGEcq6S8t3iDRKJ2KO/GUFanzL08gKajxTdP\
    V4vdXffk7S4A2qDgg37ggzZFWOh1XoqQ7L9Qwu63xsaCPvvtAcVyMdlbebILsqfYQ962A7nDPy8a1g4+wbLLFd5NofpaHBr5e/PEWt547X023iW8\
    8eKq/Nic4R10YMDWKD3QvC/RAV/6TPH0g2as618L7uqPmEftYKtIqTJu8afHzOP6aa4+TY5NlLNo9ZMYiOcKBb4P6aQk1sHzKZPuoCJ+OOnBtvGA\
    KnKJnv4X9Ib+ivc2wr63+GXEfE3fRr4O8d/38h74r/usB361BnwAjlJ1I+qWsatW8glfw56oS/5NeXCGorC5pDdltuyqSU5X1tMNlo3eHZWiMVBM\
    AuxmAht5Q8wMd1aaTd3O58ACd5EEluC8WdaeFln9JXh0d1tTdGiK1nhZ22L4Ms1tl2ttF23kmtUoj9Yc1weZuniCkyYlZTerqUsRZFRP0qL0MR/9\
    XIvsp+or9GlSxOA8tvmNeMdHrmzysw+QfKSnCwyNtsmb43EcGnQOc6tfkM17MV0ibcxpoaznHGjQFzJ0mTXk3aahfNO519j1MEwYZy4ZUP0o9otu\
    AUjcQr8+KLiKz+RlLoVz+wEyz9OujkPmOzqEhjRfunDXFqpC3N1AwWy593YMLHWMLJUbBpSar3LsS69TNMbENJm4B2Q60rTVKghX9SlaXC2chwcO\
    sDlaTb08aBtUqQ3i6+YjfN18DJoF6ryWb2/G96ddnBfP+Sa3uM+HRXsq0OkuyB6xQpQ9nOdFEHF1wDK0D7I0NvAq2H4gUpPAAHDxX4VKWV6RLt53\
    vpGwa3FNeyivAd/iwr4KxuPv5LryDBVULWD26F6aqGdEioN+YRb9Pv6ZXjL5XwK5L/DhuDlotkGfla3s/6Y2MZa3YcAc/liRi+d53mQMfoQxiNsx\
    kFnEUv1Jhj5owRn/S9DGj2r35TbvfN68v+uzeTHgsgT+IJkxYn9qxeb8hz1+KhnWf2SySvMTGWMQYwJi6oLLQ0yYXTfcaYpSpixjKnm7cELeROpu\
    5GQJnYkss8+Jilkl5Z37nxSij3nfk4nSewO6PR5+R5fuRu5PPGOGouPlptb2xqt+l9KOfcY/oJQ4OWrVIc7tzpg6Vr/QbUYYwmDtyl/0lSii8ABF\
    3KSowykxAQlmDHProKRYS9yaZeo2kxxqDTCX4YxEMmPwbSqniess2FSYB5hoQtNZl0xjdupawRqYzIKa3i8nE7Y/2qpB5C/+FCQ5MxcjZorGUCFr\
    Puzfwnyhn2Q7ap+PoUmbBf3knQtO0POIs0b6nkcIF/QJu33PJ/lTu4D9RCzLAFMq0M0qGJTNeaNMia3mB/ZaPZNU5x6yG+bAKIC7Qp96W2JlRXjm\
    Gd1NMYuLjc1ZZG/lw6M26WLkGjM0j+m5S9nUg8+y2hyqLJmgktDaVpTzsldOgF+DAtlywKYCZrU2lCJFRNlMuBYT0GK+ldwD/BENSMgpBcvHQjUA\
    oh3UUk5tDHDq09l/JnhId9PZfKv9PKPdyU66JOrn4OUOPmN/XjM9DBYZznCDNAHJb64MgzgbDWqNT3IJ3fTFvMqSWhlXEIjhASvBBdzjcAFMIcwW\
    n6b7vGK+tstjW2xlnDuqWOk5bNYghNmikfp0pJFe/AhG00JevPy7wn76iFbVjCPu2ZfI0XXxgMz+b1Rn1ZfR+gcT2ji0tpMeivrRbdaA00Ft3N1O\
    evRxamGjG8thzmIxoM+TW2hu0n3Gm4cATocOEi33PdTZ7u5OU4plKtwX+WefSFe81E2vAikzGBCMRjJNb2yhFbzUePiyDfhKmr7K9AxMg03OjQhz\
    1aUc+ZCNjCV66F0on2KS+DfT9G0dOWvR9RMehDPNx8yNGC/8kF+1rJyLdv996f7RSi5gsYZqXpw99P326jT9EKoedtPPWxJ7O1gB22+hjRoA+c8p\
    1rfEyTL0T36HHizaVT/WWiPMjDc8RJ8uRZVNDBALmU1X91mdoiflMbcXI1ZuDIZMfp8TTnYhNdyliR/Tc+LWBEa5Q1T0D8aQMtz0YVDLTSh/MLfT\
    SclOUwDRwqRM0mxW5zidu1JW1IPOsCJCU4wRjwa4kHITQRlxlFBuXFtO2lSglIYB1QzJryY3vkHyj3UnM/vJW/S2AoIKbfKf3GcSgO4ZMwzb9HWa\
    b5vRjUky9SBiwgIVmmFb1L8xI7zGKAdvUno/YkCzRuU3C8nKzRhdhBjRcSkT33KAvkzIz4R2LMtbuglZudNsW/doW/u1c5LXzim5QRNsUhcdk2xW\
    YNEBBfiQzOjJH9Eycui79D0doSsoIKCy0JY3TctDSTBwYWYwZ0IjcwvOc0hhb6M/6wkgxUILC0O4G0ZDCljWNQYTTIAzyw1Fg3tMMxdwqKPEuHAU\
    AJjtLwdtr5HNQpmXGRqlzVrO65V6fH6pdij28+ppS2IMys06JvUdJd5j2buR1xSgYth253hveDbhVxL0X2Fe9VtQvR/V51bUCUxXXqgkP4zgu/Ib\
    xz+BYKLIpWDgxxCtw2dDtACBXgodvIBhHzE1zxxp2rMgwJxEEZXnC8BdjVfek9E4Wjlweuxg7OMT/TQsDXmGs8Ni057p9f3sXG9znQuQ+YgOJUf1\
    wnGtL+g7+rYs4ME6O7cVJV5gTYpU7zYXcdkCbMyl2TV8FYpP2CpS5prtdCxyQNx2MoPccnOLNa+leYAagpX1toy5C4h4AjyN92ahxbge+le7V7oW\
    /SUUi9IeyHZg2z5ujS5vtXXHZoF+MW0UruMPmYe1JzHF7YbFBowbAGe3ecTHR1xWqdbjZrvmm5q9xg/YqE9oJ8vNU3lbNksI2GGe0RKGKD5YjLF7\
    Noa/HCg1u6ymPpPBX7d5wexln/JEZvTe/5Z5W+11PEbnmK80DTHvME8kRYGSHWK+kXuX9/k8bKv4/+pdvhT+pr7ypQiX9wmrIW81zMXuEHHzDXPV\
    iFsrrp/CorzUUL3aISJuH6NhIeBhnrllvsuO01SH6TV+aSyNYzpDCbYeVcEKs2Zap5FRvTkxxM9jeYEmzOlCJjcuztBKCAC4a6BwOEXtGTraIxOQ\
    KqZA+aZe99KrTILe9HhWRXjNFrmGz0nJc+rMzfcDoeYw/ub10BntTlrskmD50wVAvpiFe5PUzAm05i+gZny/rE8DULCbK7hx85fQ7Li8r5dhjwoC\
    Y1OiWygyl3RjN90oT6uROQCQkcJrN3Lf9XsF3YbgTGbtvZgup6voWvjuEL6ewmJWpVeBv8XQh+EuA+tUCV5HlS56p0GkUET9vWT6RPo40vjleVBH\
    i57W94SLs2PhQtZ1MzxNKbqvg8b2wK5Jv1G4H92XBDIKEC/Yx6q5svnxNA0xbxyFjybiIgtb3CrBp5L7rMuG0Z/BnLP7rMygwZpYh/9Juwipyjnc\
    IZ9te4i2svtcOHf1COVkXdz/X5hUNOxpHc+FqxDuq2ppaD9VS0P7qVoa2lfVkt5khMomboRZVyQ8UuPFYLaokxmr2mnU5I/e2sZjNMhcpW93/xAe\
    lkjzC2HooovjLsiqJ6xEyDxMVxPkoQ1kCiH4aG8fS+zJO51PxkP45F3Nut/AM29IRA9YME2sXmGhQwItQxCrPolZAk+Tw/RMPkxfA15suQrO5Re5\
    RCuHCzWc3CdYWEHUj9eLQbg2PUYF+MVGS+4DjP2C5b4NiJ4IbcI4aJuDSs8G1AQ5ezSpi27mrXFzQ5puhXsnaGHoEac/U1+HHYrTeXS1DNdd+J/I\
    0BfxexoV4UlA3whWE/ViyMM2EKJ52BfybymFqJloMicNHuCrgfshFS+AU1T0H5KXw1w6srknELECvP4zQy16PC1gDW4Zugev8Pe3l5kFadrmPoLZ\
    egwbxX06HilO0TMZ2sWhVDxSkaIM+s+hF/w2Oktw3DuwEs8gXh0XHmnoUzaznOyXsrQIhx6ldQNW0FGi75roq9l2xiMj0aTIxMvmyprpoZfbeRK6\
    2dimmLBrDHDJEuetFywQcApHA1XBCnpnY6S4Bha6Tr4WiNg3olhvIiD+fls8hILdwm35uveoiD//UJT24e7zQrixADkKUvQz1vkNVb70qzT9ASvL\
    Jvjzztac/7PWGPkoDvRhu4CWx2k3Efy72dUlcgILy5+l99Z7TXbWX/ZbS2alZjHmu54KBnyH9y8cd4zItvb/rIum0C4acuh2uqP/mDt/ojDgD5lb\
    67Ej/7pxhp8VOf6zyl+PBe7CqaB/b8RhZYfpii76Z6Q5Qx82Bk1jyDQC7f20vcdQO7a5cTLGz0wjpiANpLigfkbhdvprtIBfRQelTDnk6DDk04uj\
    wRC7JZUlbngrFcLBLIyIBiM1WG9VzB5cVVkcaX6IBlUVVhZfu7HKj5YkbasK6/G5rLIYF+HKki15jYoWYCIwVaYCj0Kc/YSUqRR3KxakqUIjh4Dv\
    ZCiwpOpyU5cyDeDtSJtR+1CvLLHIZZ4axtIYRGtL+VxczOfiTDSry4yVbvh4YfowAiYWqyrswsqzbYR5ewYKMwqrCjFe0uTeMLdplrQJTCyNoVwT\
    o6F9rCj6dQCoMEO+MhbMfQwhOFgw+MwyEofSi+YYInrDrBZ3Gr1uzpDwGXB16ZiJzGkxQo/Z1X6/wBmsFspFyTnGcZOoIBuHdZJdJp/6iT6hMcbU\
    8eNm0QFTGJMt1/dfU9BBU2hDSigZaULCUio+cEItC5G9ZD4jkU8X/L8pzmAzfKCEugeKFsIpKfkPOXn6En/7fyCwGrECq3BL4B7UxOwADBZpRMrH\
    0RR8GAPM6/1rtAisxj0tkkA3R4guqFGibmAMVmJWqaQeukby1+jDUERUl7mgH07ADUONcskzyUyvxlmSI6E3jfoeamxn3Sxz3HkpagJWm6aVLQku\
    ooVJAtkS1tDheXUZrqtT0K4xIPMy8XfDM5ryBNqkKVcr9WOalwyWNqqvhQGEjQu2i26pcVV+UBt9VO+l2HTUDD/4uHt/YW+K51jTRJ9Qld//oVW+\
    Tudp8dXahUGivi4Bk/kQc/dTtsUXeQkH24SsJ5cFNi/J0KXZRFd6ieqU6lUe1+LOnyjFeYnDQHuv0MRN+ujIKkau6mDGmhva5eUpQ7ek6Q7GWe/G\
    py1wUvQAjj6xQqb9wfCNg/MQPaylzVScd1gMFPVHRGhge0oYSZ5uxRkSBiB+dl8yV0CYjNitmiYGaJ/3Zna39lY6wm+9kUq3K5GmdLa3PQMSD9HE\
    xbF4Gb3pvpBL7bASfy/1Xkl9tE7oaNvQGmnnvt30EiNuSSY5vwqN9W3S3mhgJ28DwS7ftg2Hz8mxTU6zUtHvQBCQg28H0K+v07s6JiPgiqxsHOc0\
    i7WizH6DWIwM36JvawZ9CMEk44XsmTZJj08kTJE/1FxBMktCCHl73k/eng96ljNdNbCRM0une11vraTC6ThC83b7bmVsvFZUWLl4IxjCO3ko7+Qa\
    7GRMb5TtHtSnaFQXxeHPUBL+DGsjmGaJ4wsYz53NCOdoHlJ3Ab4D31iEJbkMp97wWF5cFy3j4AoE3SoYwkF9nHtVnmzWGh1zjyv18BA1hGhtiEZT\
    CJE0l8Ksc1F78CAFpQfn4I1tLR4y0VY2k45mrsmwBc0NLaxwrMz3R6ySk1vx+TTb8AAj6wFt+Fq5ZCat5jH3IrSOsfcUm9MsE0116DmzHV8Gtf3a\
    2teM6mfUdzRWpZrX1hNsWydToTLIu7w+FAqBSnIF44D1Gboqa9UWihFU04pYE3IE+Xboi5JxguK+sLixGcYr7kEDUyyUfj9YxNytNtRNDzmq7IGE\
    8HyY1ppv9DCOPu3QFFDcoSmGartKOYX7hM5VFjY+RXdqumqlfA+SdE9nJ1GrZGMbmvAy1a5+JCfUtcJcV03J7EppSciaqKDnUBPwcjRsNxRBJHJL\
    A1lrdlNmN72AT0JGTurQv+jb4Q19BQ99RPGEtTLo/I9eope1LSN1jw3x2vKKIYgvvk7UTW87lB2OW+hdzXGo6mJbbFfOP/C+6X7LNuc7LHj/I/Zj\
    gYkQPq/ywo146OXQr+L4bUHUUNVudqYKr9Bv6Ldaep22pzye31fppdK86HdCnzL0VzTjb6Ki4j+qruJD+pg+zVPEWdXkvR4eTBFnREzuKJ2pSMot\
    0esU8XVKlPiU+tI06Hkql0ClXwJVEhgSkEA0qOo1y0W9ZpWo14xCpabo/Vfb01z0AJWa+tRYoDSukr4qNav7q9SsT+zso4KzZIBKzbF5KjXjqgUp\
    qeMjF4KmIZ46p//kIKViR0QRhZSRvqaIBFLmwqUUUTpfkdc9Nz+M3GFPIX4+109VhoZAOakiPCJMI0nMTWpIG1bxxOb2yHY8iwJBynnHwRuHN8lq\
    PuIZNr4/Ha85YA+e2c44jzsnTfNY4tMF+8+yFJOSWvfFrK2omKia7aZjHfxskiV+ChH4xGCJHSKwzM7m5x9Wq4MUl/jwc7l92b2cH22v5n15IwRh\
    wIt4a4buZFguaYMPUVU04BPVKkjh3peijg454B/ElZifc/3Zb3iLCEourQGGErvpcVbznZcoGghkvYDJO7junbytL90lGsWSmLLd8KWE1TiYYxJJ\
    4x+7u2v5gSGQiwvxs7wCYI0L0Y2IFdU7/oGpZbFso4d06sbopb86O8xp6o7xIO/xBjkLmh8FXHV0Bbwgk3qbrqYf6CSysqMb233CQePuy1d2NMwq\
    OwIzAmj+9Do7Mjg5RUQ/jXtTcmGfKXkLU8LzsTfAthR54DEhk92vpOiroMhibCe73+BZ8aydMJGBuQbD7nvMgfNtTi7Jvmsn1wcz3mn6SWMoEQ2h\
    LdGQbYk3F9fwOkx0088MpemX6L1OyDYqUP1HadE9hRPEsHY3GsrsNYFctM7JMAp6cTonnLq6SXh1QgO/GXKgbhj/eskc+LvPfkcMGFIHVEkODqHn\
    dGK/qnrRbpe98zu7d5a5f8BPwk4t6B3o5Z8ccv8mTob+wU/mw5gc8p8UfWLp3eOwru0AbaclCI/n8ljs0kGR5SZoy+o2YYdTjGgbmKQoP8kuwf5O\
    o89563wUG1VtRpekVw26XDlk17Ise1aG+y+cBY4pUeLHbunlSPETK0q+kRlNSjuNmzZDyk01c+WYOj2ezQgzUsdlrh5BY+Ov0SiR62K4YEaxZFOl\
    9Bd/3WZ0XwVMKYvBjo44ZowZq0UtUswkwcVwn/FsK+Ns4p1mPOQesh2f6ZAuz7ziAuTEmgzeguboZszXmo5lrmDezFVGz8XkM0vMcrNCfCtNi1ll\
    DlU1HIeSMavx9HOYOdyszR2R/nf/d2UY+Zqc+j7pDHziyQ+r6KWGVSlG/neHop5yDL48G6qxwvdK0UyLIvT6dpwLuDznvKM8r5wS4+BlNVDwjod3\
    Iuv4Q3hKnlpZLXqxSsiOBydpimZtEYveI7DU51tZgjHqtTfaURqyCPgiq1J+eKGUs0RLVAvjtiBonjUE3Jjzql/Xieb3kRkKZzmt0OyDszcdziKK\
    1z3Eq8VLdJ0iDifG2SJJK1gfxLMajyRuO3bk+pZYgvUDH9tBQxN7/Y+SK73yT5bylCmUo+IaMSzuFklB5TH4bEnIrim91pbCPBkb+NxoPiQzylCY\
    X8K0TbWKG+MesAnSFN+BcnZ3Bk6H07MX7LO8pBM06Qib9Guc9GxO6p7rz9D57LlEPbonrWSmLpPLpZDb9d5/kc7SFTxheP6y3BOJuJOha7vpJqaU\
    XAemVE4lvErb+CkOoSlxvh7c10UP8kiDFQFfqJsedYiTcvgJDUtxXn4p9klfv0UwmYgn6hntYate+qdKRYChz/JTX6cQE9I4OrtZWVZPmvaydp1X\
    8Ol1OCl6G1xA+7TcLClgSoieh/9rVKdlV+kCK2R9ciLWkl3W36T9mmacZzEdgPw9a9BrUrz/4sUslMP5trcbjuRm69PBg6/xs6jknsq5E7pUxthJ\
    +67MbwJT1Cp9TLrf4UwIQ3mdV4dyAjRFHPqBV0uVrt5CEGwyBFnWH6tcOv30IGk+0DQ8yD9XPPd3+P4H+jP9RXx/pX8A//+XYrf/FvzfA210rgfa\
    zADQ5sBVgw399BRRiSoAVSBX3NcmscE8ljFRqDxNUXdoikDSrk/TyP6GWuKfZWtKq869FpZq+EBWPo2nHU9E18UfFSQr0Ade/sRebOjp/vAyAUgZ\
    d/EuOq4V0RPYkBR4fGZ0idKzRndOkiHEPKxtCS52l2ZoeTc1c0SCAcwqXHcP66K1yb2BR6k8GZjsHpmidYw9HYPzit/5XHCqH7eFXDCuz03RiX4E\
    T5VPgZj7OffICioGHwlUZp0Tcy9wL4BJMRA5LkTQLpiLGSgwIvo5vajGQjSZDVRSE/yYUfyyTyx5nm97a5rQ2wIieRha25BvYgnciyCwVYYEqvPd\
    /1IAOPZJXxDsACyQNNGgcA01IjFeeTT/NtBcwgKGkdq9Eo+E6GwHrYtxlojUVkHXX305qGISuBIjIwoao2EZN28gw/w5Qzd6USNcKOS6M4E/9278\
    RMP4afOGAL0vGcRPQUUGNssWoL8sXhnODkjMbx0OKQ3+wN8cYwYfJloAAgdLgVg/4wz3CvGzJs800xBvxAZxgwEpH9DDQFvJ0MNKOdyvWT36ic3w\
    gG4EvkBoimGKgbmsjRr6+Hh0MvR4mp7qt2kCZf/nto7ls+99/A4ichbE3OIUlXZThSFrsd0dijmWyFb7nBV3QZwY1lgQ5xtJzB2dorEZSqRpsjst\
    RcAGZgu8zEBnUGG00F3hHpKilkY/vGvEi6skC6cd2R5LutC0so7NFcKAVzdOR2osYfbdErlf7qdkIxu6Oo2rcc9E+dFiW36KzuY0Fwj7bpSNW4sl\
    tAKoCbdFLPCKaGosjhZzU0qjQS4nWsraFa7U9l6N8hBzLWKyLb8ekN4rvIefo47kgm81BDFO+z5VqBGf/UJ1B38OsX5Haf99qI+vQh2oJU0P7GOq\
    5IPAa3hxyGDEGBSWgjEDlYSkSzhEra7aaVyhjkgYU1KNjcJ4xmMdFBEv3yYeZ2HbYDSsXSjQLryeXxFG80l3h+X9cp9NZmgnLpFRP2gt7rPRIAdB\
    JAK/gE6HVD4mv3IuQLqT4e6EvenwqvsWFrqPYqbE8LodbpImCbfGNJtmsX77ApE5kyp6+aDCggtRkyEDTy+ZXIQDjwhUnEKlGheiSsTgH4HXRP5d\
    GqLWEB2J8InC0TxsYNoQ3XDA1HP5Iawwl5ooVyoZuB9SyUI4JSUs5uvPJRQd65/SUK/4In5xLjxgvVpXL405WAJ4NEnBfyujksIHSYCPUz87Nyv7\
    bKO4goH5elA3xJjXel9zfG/wUaqIBye7r8gaKogHJvN+Z6KrzJeabB4WoldFqKaQltFyFPG63hH3SLH3CqwhamVtsGDVFoX+LDrxZobexvnGC/pr\
    rG5/PPu+AZWJqnyfQwdUvn9HAi8bcmjX0DhpxXSa7rVpDAg3iA6g1zyzOnvf1NkrXACnoAAcIHn4xL8UNBomDh7MXrh3Qwt46EtZH/veLvpUkaGq\
    56lG0UelO5b1M1pZzzen4ZJGxBEj+DJKx2y0pB6n6HwtKyh0kSXBWkfdCUAu7MbK0Py2bAFLaKkWEBTTbcu4COdLQnIl091JNWKwgeHuakxCW7vb\
    LqWtR2niORoe2IiSujahriTqEPB+Ek/3KbbGNJ3G8j+d9LkUnbefLmSaEBd9sRQt8BVPf2xkMlDWCDrd9ereDPoPHhg46V3ZVgAiB9zNUt89qC8a\
    zEKL+xB/v/ug9WxTD9bBw/Z4YWD2GBuFjnfSkymm3z+fZRKg7hyTgAQ/GwS/gM9c2svTuVzTWFAZKjN3PGw5WF5TDpa3GgsRTW9upSL+vGUbVUs4\
    y/QSLeTKClP0zg61IyriaInKUIrJ9nyCFOJxLTt+30eDclmi4X3oSZjbV9AY5vah3WgfO2gfPlOQvkE/Eor82/Qh/icz16wzN8PdZG4Wd7Q5wXRI\
    uAMuPPQDwQ4ARecrvlfBfxQMUyn+wWtjxgKq9kkQ6p8gxIU8SYWaRj60hehC8bwo/3aTgcvMAXCEOeBTwHP7FayNX4W9YPwWNYFmQpvyU1IhK+vT\
    nXGyLFui2bHXKej+cGcP/RhD+dP2GOY4zTLqv2SVyL/J0B9E5c1+3mP/gfiDIfeHKePsbEMeuYRMpxkmoENQTk6ol22coQEhNtMc4k8mpLeZgAmb\
    wjzjc+s83MiXe9UcYOtFXjA0XEIhlYBybIwavboUJTjKHeviRlAJkDcYT415dufYclwdX4RHOMRaxMZZ/TzJ7RSJ+8CJwH2ckmH1VbMtAjs3q4pq\
    mvJ1jFRVVMXZsLpTiNSCFTdlkb6EjRPW8D3UxHUu5tv7ylYmPTYDGbDvWv5H82goc/WazJaZV3qcDGX5vNIocAgafgQKUEjHr6KaarKmquVUMLLA\
    7PCu2rxb75FKtCrBeavhHOM1ey050uxZmudYx7b4dRrulcicjAjM5puRbMZSH6RruFObHMqVXcTs5kl0w7fURBw62evJUG1jqfQEYy2jodzhwC1O\
    1XQV+voT1olUoiCdphD9HDT/PPo8XSi+i+gLTFXRNXY5XUlX527MoTO8NVb02ZfWgSyu/Q0c5nPJ6FodrO4QdaPiKr+MHGE1Yt5jmHCc+PWJNE11\
    chbxNXYk3tyZU8Edm2KNuBPhmyy+qfBNF9/MGJNZWbtzhvActFCeghCcCkf88qy+KrsmVlMD27rUk22N1H2K0phWuqXNqP4IHOwzmdH4SBCZED6K\
    DyTYvxaq+fGoImFLTdGmRDN/C+D2K/kSbilybckqkP+cVWT+CTNPzcW/McWE1UmtAxqwW3fFzVwa/kZm6MzmOIOe83dycDd9fjddajt15FzLr1JR\
    o8YRrwOpH7XftDO+W9hYV4lsdqE8Nm4W62A4sfgb8s6r3UIRG/XAFhRfuhMRro3YZnW2PbKTC318p9eDwRSCNhqYtvqYRppF6AZVfEx1YtL8Brqx\
    f1/MLMuAYEq11A4p9clsQ7SBMHpgI3aIgNIIt9MT8ZgIJN92ejdj+mHwLaQBgHsEQbAfXrTOS2n6MuvGer0DXXlrJ/SW0Fdak0Ir66CoTNc3eUV8\
    K4kTz87ZTl0sq+xiwbMPmEIRrzjfz6xJoF9C5UL2jWSh6DnT3LoaRnMzwSBqNZ1yxr/rGnH/FcjvRzS4Bg8nbW5pbjijFBg092M20tyDAYU8zyey\
    NkL0K3LUGNInsks+5eFEjJU8eKiHetvTxrTEdWxwzHSbYE4tiCnkS8/c1gR/T6ZMpNuUW1XvpkrUgkg+1qhVYzMt9TJd1pq0y0sXmqz8MdwjyNmA\
    03I4BBnM6BRrP02AyJjg1P1KTyVyPaxm0k6tPtr0oIcUMkXo+NCPaCE5dA/dO2AD3K5SQ+diUdfEU2YCVoUszIFLyEzGEkaSaeDWVpxnXi2rsMyu\
    JzOrQxeyzglUqwYOsLgGzEwh+WurmCAz2IjtloFrO6YWHN7hIqSZJuLtSjSpEMpLK6yng0I1WUVU3L6wbFHtQQd0n5h53oLm2LRpiufNgFnYCL7b\
    paFsu2ei3bb5AV5uz4laq+WQhLdvTCt5nfrtIoVCAt00XK7d+H/3hqLZ7w3FgAE4hHf6OOPjMSgwvbRa5/AsI6ol/bxMTSv+4VtZ328B7xsHP6QC\
    cugWalXgPlKvDrKpeMDs7oMmWt1XnuZTzZF7O7D9OwypddqQAwq98OuG+2Z+2sscU+rtMOj8CvYbwak5mKL5jhl4IuAXfrjQemOwF2axeuIj846B\
    3Exle7IOjbGze5R3OninAHdmbh7D2sJ8Noz+Qu797ApHBKHTMEKRvrRija/0jt0Ag2xBi4o9ISuBOqpJFrbQ3OoU1abV+qskH+UlH83JzVRVwfVQ\
    LC0vbTEgGjiOk/BOgHcSRG3gnQovZKtm8CE9KwFWJstHtoJfhxcwYFkmYLWHVrRHTk1Ti6hEOLyRFX7j/6CLMTsqQ9AnfyIMXAgshVEWnKXddJaa\
    YzmXYcvzMf4CCXZDCfl9WPd9F13Cb8cL6CQgR6fBd6mwjAZyFluGhdjE2jL0ZaGQHvpGy7+FHHFaL0UOnKWe/PnRiuRSv1hhkybG5k4hIyPYSj7B\
    wb+fgGyXGAGEhL0FvPujfh2fm/lRZRZYEPBixD6cXXdw/NHMfHqU/bY5xcpUQLi+MYbPHTKsOL2hADCX+iE7kMykJ7U9wrVtt4qYhkXDWtvRuIoG\
    oiH3KRTaTTt4iMM6xMzCNQMzEkZBxvuMyKRXJ0/HM8IToXnYbpqO+UYe83KFCBjTo7OjNz0vLkQ3e7EF/WLxpq+5hHViyoCiiGgrbfNW6S5Z1Evy\
    HtuTwMo7+YF+aA91tWtEmtF0tnABRJyj0/TiTq/RIXJGQqC9C97yAUXfpvtlZSyOwRbbLDO6aS8GRZSgo55JPXQa6gFPJKMar/BL36tpelOYUIRk\
    VCxMcpOBevA1O5GreDKr3JxNPu0inzPAtsPc8XB+rM/GIuTTG2Qh3JuBwP8wT4TzTQ+WOP8NhZfhUvMW/UjsESWxC1hxPBN9g+B8GdlLmV0LPa8y\
    FNgqN5Qad3iKRgZ2sM7gBA/zxNaEP+tt9Ft7TKLiOENNTEBf2o4Hlbi7HNHgTuelCtut3bSax3IkU4B6qL3dXZ/GcoYUtqhS2gQu8xQbRjp7H155\
    NMM5hkC8tcTe/UpE5yrDTE0GZmw/Fm2nLdEi7yNIHte5NyVTdIt7V9QPB6T6aGG0WLbXfY0l0RKm62wDJQeq3YUc9YQ9OJJZinOUz4ynuClI+2w2\
    7TSUkiE+aHdz85m6neYe9KDlSfy5L+IHFUo/MF5+dAOt2sf75/hogfrmVIY6KMHVRv28BV/mq/drTOd6I5DfCm2A3onfws9YyNqwyppQiGqFE3tw\
    iCbin3iWEjHhuvCA3wyBemxVfRYfOAF8nESTraXSz0qmv8yH9BAnn/e/lVrw31rXQOGDJHDC5lj86yVz0CQ+mwQx5VQolxUsfFXBTvZ96tb2srNX\
    pOkd9+vMMXaL8rUxR76mPVnfyltjeCOvoO+y1MN49rMsVb23bt/HrMd5wn+QW7MxzPuPYnEsPbvM3J/qsul9eVd2BinM5IBi/yh/Dj1wcjpwAjTk\
    f7FXM5BFR226E9KSMOM49os+KJ+p4G2h2PrtoRqAxmGQWHEbMtB0E0/sYRp2NyUdYt6AKRmmFs6NFF9aiMdPDEAJmMgXtSfStETsBA0SzYrL4Vtp\
    yVy9CFrqz3j+Wc6soYdQc87AqSpMYx6UFlAW1zyj0KeNjtREy/VOPoeHN03rcbc+ysVxdYyYfj7BB5Pf2UDRsAydbgM9dDY/OCbAVZKmC2U2Rfnf\
    F7TU25U7vrUedOEZfpESqfJrdkCKMxqDEEpjO4yv0YgqPx+n1+CheUgVJ10AXynbvMgTUrsqhtTYj9r3Cdz3xXp6Xc9SS2d4IlR9YlVsSobrxv6G\
    W6VMpfvcRDfr53x9BLfwcXNbVkoFQiqdBP0Gj0AUc1cWG1ae6U7y0W5KU4a69QDZQy/Q3jyGsPG51XZAianCPqutuF+4pF+4NBcWEehwnnTFbOWx\
    nuCWZ6gSvNK43tTiaa8uQw3MHjpK3ABEunGH6aQ4AN7452mqoqlMS1URK7USDvDnk/AbWMazMCyzsVLmQsQ/523KeRf20GL4lrbiHFtmMdUYIzUt\
    fETUiuolrMQ91EYEoiCvhuWM62xUVHQTQ+pvxL28swfmhS0/h7Px4fa63F6bsiVsx2qPBlmhzxleYS8lxbxnTEwHddNFQuwTIp1wFsGSiaKky/FP\
    7A4imkZXMA05lP9BwF8r/AwxQwfKRI7VyaWjd4WMHin/yPtM4b3S4Z60JtCX3XQtyDPJTr7X3tghxI6FDCldqFe9E18ZlkE9v+1YkjHa9YjdCjOo\
    6BWt8pI/doDkCbxHJ6SCAjC7g3KFwHagB1gHSPoUJ8fbDBeXpmf4bed14aqbh3HfKcM4Ic4iSrvRLIn240OGMYIXfGST5I96bjwr2HLJQhmo2imB\
    RSGgDm6cCilFaW9UXpZF+qw+Da5npC5Nr7bEZMrRTdHPr1PeyqMUx982KufWxmUAXlNScgJR27vpTaGQ6Gy/lohL5FtCDNZmLSC/Is7LpW377XT1\
    0qi8OPxKLIBI4YCkABFv01d0g3mkYV30qpyE3qGvcgqVRXCsLILBWsxCi68p7fjb+Pwdep++L74f0k/op/SBwo2f0S/oVzm4QYuD5PFuOH6TBzmC\
    AjsKEVdMJRrnhxvGX6mWxqdGWe61gybnlWYOVBqhNC9vCQ3K5Q3m+L4K/q+MlEbY1Wu1048Fy8mxYIkb7sOCFVfCbV1/Fqw4M6smmE016Ql7hrMa\
    FrRTALxSyNEqiLjInex7kWkj0w+JuXPAReQQwosztBSEpAw174y5h0lshg6HtP+69jgn04g0boDWhL2h47OvJfUhmq/SnI726ETLAajtbmQzpHHw\
    +OFAPx1t/1wr6yg5U6yNnk0EyQV747kkx5ExKpiCHpLe972ailm0s0yYzq+vJYeNGSrLVo3SLrciGwYi4d6cpluxH+70kVX9NQpqMXvoS+0uxCu3\
    JvGk6j6OnxQ9ATqeYWLrruotYvwGAk/jtgvl+ky0JsX3vKhk3IOMCc74gs3IqPheEMfl437+qPGoPo2L285Gv3z6Mj4xzH6Nv1GxLMGbMSPT6VRx\
    T6OrxL0a3YGr3yfKd7jyHa58h6vf35TvcOU7XPkOV4eqiILTy4orBy8LYdM6dDcdc4DlcAeFZW6Odt+xtLoe+hqQmiuY3QoGenAovtdqeVcTSYyn\
    T8YTADt/PL+L7sV5WN73xhPvUW3MJ+3+IE0/YrRNLQGM17ZFGXVZrXSNqfafYHCF5BC09g5sqfk72lkMt4Dn5TWr+2acaOVu1uUEvdE+iNmAUrNb\
    GPJ+Dtp6N/3WCko+xrw+f2RwOhXUjGggQ39vDFX6WRHeh49lUazp/lqO+PTxbMQ8BI15HNpu/Ci1x/jbWS+jCTeGUUQ0zBLEptCP62Ety+VHkB5O\
    ZcpEUa+9GI6IFtl6YaqsMBEtdA+DVEC5GQ7tAd1mLBY8vps4w+zvRYPqa6v0d1AxD7voyYzVIlTpVzM4aMhe3uxn7vI2xfeoONxL49V2RBG2hmEY\
    9Ce90+RiebARH6J/KJZ44G+OMas+8zM+LqLiA30MGX/IlNnK63DlOmCbIHCcH0stSubKj1Uql6icUPg3Uen2I6FFztKq45bMOoqVyZlpoqCrPZjk\
    RauHkZlpZmnu6xU+nJIoN40pMwf2BnyTy01TyiwAiyr4TtNmMeMAr9GCOC/rRMYs1X3Li1omawuNyi18SwnfipxIwcl07QON0MfkPkBrQ8g0Y5iw\
    pE2rxBkD+6ZmrWk3681RKgh6F2KPDobpJ3CPCeI6aTaa4/PQ5xaa5D3T97+sDel3+AzppzXI99/oMQUD6TFA5Aot93aGqvBSWdMKNpYeGt7ujoS4\
    VTLFam7wOwmc/xi06Rg0mtlJc5BoDx8Ge7BMKE3LMrSS7ayTCDy3qLuKDK22owMQddjHNARXaSEKNXuNOJwb4Rukr3x/jbW3QojgaYKffwpuWXvj\
    p3APe/vawy+Ce8xXFn5vJNxTadIPY3AvGFf9z+Vwr2q6ZFs13NsWmLEhuB3n7TiOy3/8/M9d/wrczqRoB+qgzdvNoTBGJf51283ipHu8+Fu3m5lJ\
    d5P4j9huEkn3JPYDRTT1SfcU8T+93VQk3dPEf+t2E066Z4j/i9vp46R7pvjXb6c/860xEZNKYIQbcPOCHQn3Ih8EqDOsaOBKcNJcx7fdG/Dp5h18\
    +4JZbP3s3qGeNN3l3q1+kGyRrKM9AbU5nPHBPbSVR/0RFPD4DsRub3fBR/I0lmYc5KMdXgSfTl2gAuFDmtLgppaebGEJ6T3tCY5/AeoNaT/ECHzI\
    9Wpe3OusMJHeiAPtNMRqb4JgYQPQB1X3G3FsvxQ/gU7y7UCi72O5yDkwOgYKhV0ugR2t/AXen8riafXS/bLfshI06dvmLfoAqOLPxf0F/UXcv5oh\
    7JqomSzuFLNY3CXmInEvMc+Ju8u8wa6U811qkXLgSjlwpRy4Ug5cKQeulANXyoEr5cDVVXsJVX3MbIpri7L/uSXFo6Nln9A0EZnrYrQ6hO9imnA6\
    PDYarIJ80E0Gen2wzw4+I+Lf5GdeTJ+XiPN90IINJGb1RTMf/Ql/f2E5BfH9mz6lXvYZYwImiPQCVkyYOpjbxxTBLYFbaiLGzYGVinM8nHbw/6Vm\
    Pu8WjnBZXthFuCIvXImwxXFdfSxyrUY+tYQHV5WJOayyX9wR+n0kRtR4isRcGtsvPI5iXjiOv4RygiTz0o1HeEK/dBOpVPyT1J2sGgKniDtEbHlM\
    Q47pfSSNZ2Ro1vM0P0svWEALJUmO3HU8IOsioOlL2gEBu2h5zrsS3mZ4W8EqkotdnYtdwyj9EbEaNirAJKk4aFJddAz8G9rj7nGwFpCmU7uyNyqy\
    123t0dncCGeMtVxunouDiC3i/xeDAHChPMCDujUoRVd0iGL6I3bTNayMxL0pTbcAf72drV7SvaC1C5GaT0QIuz4KUGLFE4+J+v2To34+9J7aTqPk\
    67P8VWSHllsjgis5UQJXZJ8wWKUYqbk6BrDCPXmhi17kisFhu8B9RezltHXQYI2q31RBr3qP7dMDiH59etB9E4P5NtRwiXkP0Lm/CQE42/pvu99D\
    e307mIH8+1toPmeoDG6j6VzuFroADixQBmEAj3E4fntapRnbwY3RtoeFf7rp1w5t771QyoDOQMtk/jhk2DSpjNAfMUKcQocoGmqE4DBoC2jan/07\
    OGUAqo239046eB3cODZboC3/F4rJ+v8Dv+IMH7EYHkUAIhRDPpdChAOOcTyNCNFlEvUxjYKKZBc0hl0HSF6fjfAjPUBBk/mUYsYg0NCQKP03FfIN\
    8a/e4p5NSA13QrZNnyorA4LlBtPoAN+ygSACGRNewxaA9cJpCk1AC6oin4qTlZtBYJ42Zfr+LcQBXammktOadiWBZFjJFkRnm3n0ugGNCZ7VYCAR\
    z5puUw9kWXz67Rig0NwY2Q/ZVT4it8rZstAY0WHJVBzDOued3HJ8P95tJsJDgfhO26VJBy9mymcUs1PEX4+gI810upfup61w7RReTiGYE+w/J2V9\
    pxBeM72XSvonAyKmEQi4/1eFUKFJmKROSU7NSMrAevDscjM3Ny1mGt2m6T5W5k/ZovEeMx+3wa+mzaKUgbHfFS0Monify7ykzapWNvKKK83hYr12\
    vYyfKkLUEWwUgiUvgmO6DdPJ7L50eQbj+gFWvZDejuibyW5zEjw0l3duBwSbzfR23n/xjDkZOxDWcbEFkehzhrKThAioD7Y7Exa3WNxR5yDJz5/z\
    lUqJoWqEGDuPjlhYbCZ/fryMxLjsSPgmUICKEDUfwNicI9YSusx5MRmXcnNBylxYbi4BlOgyl8bS5nKF4y3yPQZTSVcROnRtG8bnRndGt7nZxy3F\
    oZExty1sYCi229y1uSMf0P1IQKyBfFSpXd/3iGEFGa9xsYbKADjtbLISzQ9Kr/rOT5t7Yc6Ps3dQOUfCe15DynwpV0Ysr4Rhtp17zFZu5sM8K2dw\
    jpR5bFf/SW4M6t5sDEkuJi6H9pgnNKdUWZpXgOH3UZmgRmjwWxwtzM4TjDFFC9LmaRGZA3G6wGZ4lgXCWDvi/LTp3J79ljIpjA7zhqMAuzYyfLZI\
    q7zSR/UrPREt6DPaadPtZf9OduklpIxoKG1eAPel7cAkHpyEjnsHDc8uO3w9J7vy9ueWWDT8Go05UJqXkSYaPtBa/BFVfELHA1L7medpqGFbbAFd\
    gIg0WZ23BQeMDfWN9XGsP1DlDv2E5mPxYtf38ntIXhobi1AWaow88GeFIaxldNBnFVDTwPamwgdMQFPHkmOeoasVjHiKdngdAdR+2eH5cN2UeT2r\
    XPotD+YsUzrxZIEJKfO2nZFRmveruHizaixZOBFeHHG7bt5t8waXodskFLrFdGihTWrcNFbXsFlWvQHOUAfqkPkmTqVvpQ2vhiN45hoy5v2U+VGu\
    MOR0SqpR2l6zzzutfiql7lMr4pvjdgWyhZOoP7sCW7kDyZT5gDXnJzPmF+XmN7w+ys3vsDaSdlG4r6TNH5DHrslXE4CZtqBEfkHI/Rcv998Plvvr\
    XCH3IZEy/8y1P8pXhyJdML/xDoQpFTxJV3rn/SvamccU92qy4z6mjk9eHuK6jPnQ7iXzUcr0bqpwHGiHVj7IWC2GEhy9p2RTdzt+Ae8exsSRui2c\
    oIc3SZecMGKzE1DuFAKa2gTABzWWz55IFK9YTnHf2SnmV+wpsonONOjQbtMlHcoJaj6QSDmDttBy258FunRm5S8dQENGNHLjG+dDxHHlt8K2pdth\
    e7B9VnC5M1jwGUGOW0H7yTjRGf4kC4pVJoOTy51awRsL4GeWildwTy536nA+FqSchhkhBEYhUO6Mwa8cfY0FiBvHoUoOFSb3hh5F9hBnjxY2FsUT\
    eDJ24kgTLUo5ExqLs6C4pCoELaH3A7yW2BGdgk5U+VPONNv5YTZ2JseGEFvuNNpeSbus1+Iy0WC5M0dQ+DJRtooOeJpMK0uxD6MFglofhm+MHq+0\
    FZRyvnmSema0GB2zFTYxlqyzjQa3ZZu3UOPz6i2KFkr2+dk0izlNkVtppe3KHdgkHxwtKneWZyNWbidU2tynlBJF5KbHosWJjNOaP6WSzpZ9GCLw\
    Gy3BLcLGYyPJGD5IY2NxTlQVyjiHS7I2pJCxLHfaNbGznsdiiYwFkBMdi2neiMVRhlR0DHeiQNbRBvziM3uP84rxFrKJU/lH1PwJIx8f+xcAjLLe\
    vQKFrzYWPv4TEGtTrKXiA6XQf2Y+73ZHoPINvWT+h8Q+mxgRRUN4T401U5l2UfLfMppcNZH/o9TO/5A6v1VzEh/RUip0ks54BVy3U0ioklcLjCgD\
    euo+G8NiK3dOKHdOFM/J9XH86MbLOKcCkkl8HcfXDYw/K44/RKecczLO+RJ1cRx/slu/gK0pUZfF8aeZbc4sBt2TBUJ0opKpD+lxRNHgSg94JNLO\
    VdDZ4VzjnUfj7HmEuOtzS/d3uaWLDzdjmeZgXwE5zMjvXDEKA3Kos1rrjCk1tyyGrSk75TbZKXfs9HKGyGHB3cvQ1j+ZP2u+h/WQ/FwsgcNGdtlg\
    u4rvyh05gATJvOMyztCYGVde92/ootcPAu83I28Cf+6D+OGCon7vBMh1Zzg5x/Yh/s/3FoLgPeKa73mYwuf09VKQTkAkvg9yrQqp9SDS44wPL+ce\
    kCAOgKY5W9Ca+MHuDapiZC05ztH0jNbdrExCM+RUEWRlVf9efylbqvOA9t87RvqgKtMjjrPV2aYlL0GUX+/dKxOC8EAmhC8OAlnkMpAQrGJQPIEl\
    8ZBQVvriK8OLUOTDdhGqzhGf6hxxHlFdKM5jzuP6fZ6acBsbT8qtjK8UuKYJ/l1lsRhnOwi7iSRD2X51VaB05ynLJeTsIp/zvLPb6RJf2tnj9Ijv\
    BWefs198Lzlfdl51XrPv6c7rzpvO23k2QUMHlTz09KmKP6c9sV7l4ypiaSplSlkZv4eV8+O3tXznMaVHlRdgqOQ7Sa/A85kFDX0sh5pIEX9CORPd\
    KSlRO4yzZxb77Pe5aWpi/sjFfGguRXyKltstdYhlYsA7dA3ArHBqk4NAiOKyVloGVP85pQsezmWXcfkZao2DR70lITIw43pgp5Cb5h6D9sRRmbQp\
    wZ4Ntuo0HbdPUhyfTbGpb5v0KX6ebcVaauvfCvOiZbY3I0Ti66SdohbfdvaUbjrDPpY2RoPCd72fRrGMEgYJrbiILSEFGBi0ctSlqP+KXGwg6m/0\
    c7arxTJS8nUWrNtN13FzEzrEN2Z7cfNOKHx9HPXfDs9rfPnzQ/k5xho0SenfZiS3jbqHe7lFe5nIzZrU3Ggn7Etsdk0iKuM2Bjzqj27xrtaVAZ5D\
    IBMFqCgNCwJxAKSnNa5GKnwOFXIjRnJ1u/oP6g3kgpRTqYxQq8Qi0ij8oxCdJ2yt/b7oP3xrgqdiAX6wSA6aHbL6/b9QOFI9xeprWYLYD4mKj4Tr\
    mVLmqawjn+yMR1gZ1PMsYZfaKU/gPZSB6tQ/gNTaGLAjtk+mlqXAZ0VDOrVx5hyzOcP+eduFGlwWDYpQON52XDCWfx22DlAudCQil53ZV2qh/0uG\
    7Hu5OdLxqvR7tX3fUOD0R+0IB9wf54byVAoVea/SYlnKwM1khyLa/wNc/VR9sDwjKdjvAw1eYAfrSXpqwD78l55579il8lMW6vsFj97vdsL3B5hA\
    hn/pTh6N+G7RqPMXjAjObfqH+x8Zk4+6qdcQSDw+om4TYuiZyCU3JUjOtsgiEGirYHdvxgzOmNotUi4i69lImxk13Z+EmFsHhfltv57HtNzEeWPb\
    ZVhuknZct9NI+3FC/sdJ+EX+Kf3XKuRfP8ZypV8Wfczi6m+yhFnNBjscC2mRwtCk6sJqsGvlZqyVFulCAo1HT8vNdO6qmaGsoabRzNask5U1tDoO\
    WTckqjDzUoavjos9atYOrzUBcqKstcQs0zfvVvKZVaIn8Ag1Er3WHGnW5bF6/Ykm/e9qegryhA4SypA2OJai4sjIbWIeuKKThjye9x4/TE2bImed\
    l3OMFuwiQz2bQ83QSBXTzs8UsYpxNdMSPWInxDM0dovwLhfjFSQueWtYpBelJRE7KdZNU0WcqNE7SYfZzlUOyTMJ1JZTwiFyzHIGwi1QPrBCdYvE\
    jVg7pCqyRQeRkDZUlacWMeqFhyJcnReu8d7fFvL7m7h4fxN3hIZHqjuKwiq9xeEIQmzWx4gmksVyfhNzAcQqWGx18vM0vYJmZgi3z6YKWnwGOMye\
    p+ZOaq2g1fJ5jSQ9gv0yOlJ2O63TEs/XY/MUTPr6WA8dDSrrsV20Ad7j4D3BWrk6Cd5TuiAZrbxA4I/Jec+G99x2y/rqXpSmS7roMn4MugLzfFUn\
    rdnURdczHnEj4xE363OGAFpHh+d2boqZQiFBR75m1ZKDI7rVvStDmzPUwXxrD1rS96VMyn6UIexTjf5O2tHeWLB3ehgyJdjHUajZGD89CI7NU3vo\
    mXZgXJVBnEid3dTlQBdtyFSGKsMP9X6/k7r/WzbfAbJxzS8wlL6ck+5BE6ibcPdA6DKg32+wm6Kv2I9f049qJ+DrYtksqGpj34XCmBBtDclaf4yo\
    l9dffnSInuIPxojV+frK+l4KDsyoZm736VzmM51fIZBFVAV+Rz9j31vIwp9xmFeLojDWcfZdQ7ofta2yewYbuN+nH2j2FQqYpjLi8UPMKfJuwvtb\
    JzXjjl8Sh8S1+8uMFVM/My7vcW3wgkr8O6NjYPd5Pbx/ob96s/83GtePpHk2sv89lz2riObfXk8nKiyqZhbH/9j+lDBr2kcxTNwniPhoR36VVWQM\
    /mnuYVqVG4sjN8uDOn1rMn6vpqlZq0naWz6/KrCuEbx+ExY3CHYK/XK11aKEgLdnB2tbi2xb/WifbkNM+9uaKGqbhE5UY+P0aY1jgl5ZD+scnBdL\
    G6zcsc2dMNRpSsVAqXFxdaxIwRyqqdlOJTwL3abBUJv1jeQ5rorZwBjeP3enTQxPbN5nXE55JO0bxke45mbM+O2993VSW8ZM2t57e5bFyExTd4Z2\
    uZggohMys4YWQLkw2lvgtbdTocvlPKndhvXjm3nN0OyFM3Eu+rAwXmMyZkmFOaTbtASorU+y+Ou937cNSnKDLJv4hpRZDfgv6xanHOGJppmBzUfx\
    feLgoHT48dqHSbWJ2gwxh+ShdBQd5c1SlI/xSMjMGwEtWfZ6YdCDkL+CHH7W0/Y/q5os+PD+TwumnZc+pn06VnwkDklhrHdICW/HQQQ8O849Aoay\
    AVL8MT9e3YTPFrNyIlu5i4PmfAoSY5OFKUCzaKE5g2bTfHY1fKaE4Wp4moThaniGDXsDP4iVuzagF4MKePzD5JBrFmvbJ+i640erszuojNf52WKJ\
    ywBBZU+fXVmJjp+nBikvwd8XzOXmCvFdZa4zN4jvRnOruc3crpjFHeYuszmHWfgOp0neARvqf8nsx6xtaJDKQC/MMWurWyFukBwVdhqs+OWQPoKi\
    s2JpbP8KFnWqt85wlu8c6cb8GUrsp8miWARK5jl2JgxGsjuvixZmMZvFByh8rc73SjmC0rSkGZmWteEsOqQNvlb8rcaj/eF4tE/RWjzXw1m3BuYb\
    8XJ7fDsCm3BOgonv9DjMsNI5Kfq8QhRAz5VkpI4HtI6NbBGxmy411MTApX6zfX1ZCBVXnXTj47x0wJD3Mn8bvplBdR13MUO3d9HmGBq0haoQwNfN\
    WJD3sAmw5Cv+HZyqPgmOsuQrbNdsNK0hNk51BB3FLv42iIvdLnOB9VPvN8IcaKIQRuggh1q8pk7OqgmzTb3fEMQct/nINvPxh/NA3xZVtSM7rVbz\
    n6XMB3OQAQjvU83xlwivkRNscCffzHfPS/hS1B3fT2BzefFIAC6YQ69FTNS/T1zeuw2UoIRXzVB+dE7o47IvRF2GPR0F/7FC/17tL5OP0SWxpTm1\
    GyCFxC4d+CxZbOgtQ82oFfeNb7DunyBeKpPd9G2LZIyIBiTFfvpeo9+29vtMYfuxKBZJ0a/4+x+ErTihnud2eQ1cwQI/LvnsKf221aKnzUU4RN9B\
    FMv+9YmCo0y9XsZ8nbTD89DXcH/0VTUN/K9oK0luGMBScbTTVZhrQyT8QmG7L1K4qt1fZqavag+UmaZV7TDBtqo9FBm1qj3sVq9qjwTdGvyG3NpV\
    sAURCUmWIslyCrK49ZyjlHMMQo7IOM4RiSFtQ5Z8NIJGas0Xq8ROC1b0KN6uYxhJHIfHL4rHKgHQk4laUVnFhJLXqTgh5las5tdgjIn/s/ZToIvm\
    i3/BflrcRUvtTCy3Vl1gZEEHekWIJhq4jUQL5JcO8UYgrqgTE+eWvkTNeH9h335qxq5v0wIVUDIm52WsU/xAdOnjLx7jfDB26Cfd+nmCkBPgKkhm\
    U6ftlstqfjcd1VfNuNY0BN5j2CI0bVAotVGK+Z6qLrkJmZO2pWN2E3hpT2pjL8dCqTPIi6xF5yxLx5kfx9Cd56NGf/9MF0CuaWfrwNjkvoFx7O2h\
    i4CdJySWWWUvh6C2NS01jVZmmw9/yK0Etqu0l+vw2ED8R718r/Pi2L0JF2r8fkimTFRenaujNV5xoigPa2TQNlyfRegbErgHGKzBeTo5NnhEz8L/\
    U4bLfkK41E+fM6k+fMrX56yCUPnCRG/KGU90hQgTZaieVV+xAr80xXhpV7AdlAm84Cfxgp8SQ3CaWJabwbT/CUks7NdFIiHM3r1swnCCfKlgAuuC\
    9qTYFlqWppakVcUBImeK1l97CieM8iRPgDb4I+3K3SQm55yctZATQ3SyPA9tyPI/+Ad8UXPAFFaFHKJVVVd7VaSUG+F+DvXj1DsLlWfoXFUbz/rK\
    NP0yncLZSHSRydAXYNRJ6JpXs3s9WLDhChWf3UV4vIDL3emAy5TiBz2jTw/TI2yVVDGDx2i7VLBZEUxma5smhvij8YT1P1dBu7rp+QDF+BTxYuFM\
    gkkioLdlYyKiXvhanA1ItYe+TIRbXFtuzKaTr16ZhNlKBUtl+qyLIeolk//B730wrOrJ0/1+lLQXQ8HNsJV/rZu+aeRNwP1ehr4Pk6a7UPtP0Qv7\
    /Rc99Jv2OPxTunF3Im54mv7UTX91yGucXjTCbEBJa/Jsvfhlbj62c/Npyjj9Zojox/QTzRRT5pBKbl4cSCxXyzXGMybUp7IKOD1et8ZzVHZzAtct\
    6hDsZQYvvPPzVp5CsohjBpmI5p2vpB08LGCNx1lyNGPKMAxeHiRzVsjLlU/HuDFkysmxXhRW6TVkqeKDo2I6uNkOQJuVj8RcbHFzLK4VWNVFVG2G\
    akUhctaHzNAwOaZGLXGMIJ8ZZcaaceKLmaQZbyYozjvRTDZT86hpo/NEHX0q6khwcb6yq6ezB5nM+XmnuKEmm07yqy7YfnS4Yj1E+DjXzyWawegn\
    OeHlE0YlKHDoAyBWrphEGtIYgH9oY1As4bIos39XpR8GHLZRJUSsgm59Nw3n11NWyocvkaKtNKiST/KtKg81PcQaLUor/e5ELwrGeLHRkHrQVnLx\
    ZRI0mMKZvFWMSE9pR7nTsuVmaEaaZrtzUzQf0Yuy0QimaIk14FsZTtEK1vme4JePFqhfRcrVuQLWINieC0KYZKNdKSeJTewCaAW19OkRFHWZql9m\
    +LcGf5tCNDZPR/mSPGVNQz5bwUp/qVLPDFi5+CvkepIf9hPloVSTlAI8qp9Whpy3AdBfFfwrXiSEPkcLHMfFOF8TPI1MmtUbyHNDQ2PwwMWpZqfG\
    EIgnScZ1p4hiFXMO6yaZxbjs/Mawp0BoMWtIB7GwsYidZugqL3JX4XbDvNxGnvA46RGcdHyajmwsAbcK852WVJZiBkQkuwNdiBZWlrLEyqYtVKHf\
    CjL81PU5Nv5UaipLEyyhdw5P3VHAIB7q3V9BX5hRGi3Ja2TZdqgsL/MaCTjCcn3RCDdV8yFgG3OqVcEUoBlulduAW08LGn4DGt5Bi9Cag2diG4c3\
    zag4QNlVFdkCS6tcqGJA69CYzYzUn15ViuYC3UhKvuJuus8huQhBOVE01EMXt1eVulujGD2oTwddUvWfc+ZPb4qG7A37SfwE2brUbGU/GY9/fusw\
    FU+Q0V6aTMUH+AqxXzmPF9t/bAt4CL6YhNOL1RL57zn4W7aKq6nsf8tgo/ycJ/x/Wsmcz+glOdi0J3uL/CnZK/soQAVwt8axIFkkQiZUcDwZdn8N\
    hvRppAHVRQWXu+lZQzMCSVhQbUeurjRlWFHPizUpNkD25aqALMI3fDr5M0K8fw6WOOSt2KpAVQgSEmFQ9cq5aqRuRvUwpugn0G10MqmUfIKzLi7/\
    hC7w+0U/3q1ep74mnXqDQgKq75BOBQ9Ut3ga5M3ry40h6WqwhtV6NfRtvXR+BojVYMgdl20WklaFgUgEaUZRVVFVePMDfIctqyqaEb6m0FQWRk54\
    qPfbDC+ioapwroPhZ7xejGY2xlU6WYuNTJVMpt8QQe06DPwG8Q+pv63C+vNpPH0np6+KzstjLmiyZx/ckLhEYVVc7Hha8PqcbWqrJcJFD8r77PQV\
    mzRUprUbub0O9W7En/dq9w8A5q7eh129D7v2APUAuV8xeiM4/WgF1kNRbSVAKkyR09AuqmYIXcsQuk4hND/aaJ752l/gGmxaZgTP7qg0xd3xKZqY\
    wJ94QMGYmgJWVOXfg91PME+BSdDCrGJ1bdIyLtSpoAJurlnMy7WblhtaYLXaH9qoTOzVomYLcE3em00ZvxyvZ0i2kd+bu+l49o/muk8UNnE6lSPO\
    YFXge0PbYA4x7J8MjbQddH7Uz34UWdueovMhRXMRsZp1n9iMhdLwdpBembf7GkNZ2egrLG26ljNCBZ5DODagUDyAwG0OUjVEiyU9qI0AiWFfNh4a\
    1XEBuitaIIT6snr23CX77EGhOVdry8V2Yhv0sfilr7VcRDQcRIO3IIuoJcFGKIz30OPtVYXuE9wOTgNrJFBoh6w8Gp0Me39XGbDbtQu/eykMLgDl\
    D3jWL4YeoE6FYdVpVJiLhbtRVLCkoNUnxPxJcJl76jMT+TgRUs2k4s9IhT/Ux4DuIImIKstZ19LAVkYc1vijy26xErXiLAeNS9gZ7SZNe4RBhEkk\
    oP5tjQa81cODHtipAyHIbmQB1+XQi6ol5Mso7zV6k94W31fE4vM3LJEN6Qx9E773AAC+S1HaSE30vdz2N9flIb+lftN3CyLc56KNsBCA4QKvEhd4\
    lfe9DGG3X1gu3HBx4RZ3sLp4aRUX121xa9hFzlqK6tvvVWhLiWig7qY6PiiAbAGKN7DZzhEzQhIY56MZBVWhGUUAqoioApoSD1BVALC/sKpoRgH4\
    WaqKCjfOCIGLtWCj/1KAWXg2f6n3W1UhC0STcpfw8wtC2J54xs//EUoJ4/tErz3r9IRr1Jq5RajpfhqEiIZuiOwSprAqwJVJfIRbFEKL+EOwgqbl\
    aiwl/8dU61+A3yr/wjxdYwU5OdPIf1UfqARCVULKrisAs6mfzpQmJnN44Si5dtTh1lCtuLBBIW49NYg7nEZ48qRw+Ulf3LE0TtyY1FOg9vKlT2aC\
    NR9LzwAAjwcAngSQNwUEfHinwwvy/SyGxbMZFs9lWsl8oZUsiDEZxAp/rmT56T3UTARoCRlPRB3Rnoinqa2L1sWY+SuhX4/poo2IOJ6lufE2fTJf\
    HE9OQeITfJrMyzSoh86SnOcA5hm2L5thaLmbLgYkq6CrEFsAKss19g5yndC5sQjuVDLj9dD3KOfoJcbTMDrwiyMxZ0FI5SAf/QfOJ0QZ0S8OnMNH\
    typh8DadoDsoiYhL2XwvgnfEoVBEwDdW8+A4Qvca8kMM70uMj2/dTQ8tZMWkYrfvUQG5c7vpCUOivxW3LrBxCV6yDlqKZ7DW487GQgTPfY3ESVEK\
    WeG7BitWucGKGhhLq6os6rC0TVAVPE6xYkRshPBnUD6wWeh9jSVc0256OVoCBS7TSxFa0N446GV2mSG8GAV5ijkujg56BcQC/O5jlva32rnB7ld8\
    jAd9NUDuN9L0Xjd9R7jWcReAqk4b4vnlarhqUWmSol+wOJKLZDL1v9Z00rXTK8FnchIzsv8+7ssbKsCF1Q0SnaE/L5Ss50JoLEX/tLl76D/SoIY0\
    fdQ4iL9GB4H8Ei2JcmBNe8o4bXtMkChlCrOt3GNKmMcpooEKoowZ0m2GYaeV+CK4UcmMZViZyRgfif6SxghbZYp0mwl8sL8lNc2Geo7ooN1mVreZ\
    48N9KjooWva6THo4Wgb9011mGedYKVaZYtES7CyZVdOC+aug4o0zBsVt4e52Wh51tfCtjWU8FguiZei+9BxI5pRYtCyRNoeKHtvRyF81CLG1uXUk\
    H0qirta3O2977SK+PX2DWRrw911xZQeZt6myZA2W/Hw9H+8KmcP9cH+Cf/6QWUtUaqW62LruXCo9YCLDcQbbhPinl+i/pnPwY5aHzJEfku8jOvwj\
    OrOXZtGgz8hFITPRMhVGPrPst5AuZBYRe0Fd/R9TO/BiFJz/qQmxzyzUn00W/+xk4CbRhEP+t/IKPnNU/YKs/5H+lNVSZdbJqbVG2QInVJj1TTG7\
    2Pwsf+LPruTWuiRWMPZWE+Ls2vlF3TMejHXJYQE6PyrRppSj8MPMGnJyUFCqug9N5GZcAvHLo4laef3FsYKTKbPRbnHZnRq1SaGUMMCI35wIJvFT\
    GGzW2m+L4CzfDCIYB+Mpc3o27az4bnMmlyOQ05xjiLeAOd+/w2t2EZ/Wo0PmoqJxhhzaTV0D2rtJadjT7U6+JGUub44HXjTXtvvKzfV4ZAan+pqM\
    uTlj7mgBofSectORMvfvbCs3WzPmIX56GYFyxptHtMpKPnPGW7qpuTZkHmOXiec/pB8pDnG+Eh6P9Krc3oKJYeaFp8rNMynzHCx7b6d4vDKQMc+j\
    NoiLpmcEGwTghisD/hOqggJzGRReE+itDDzQ+22GyA3lpgdQeGeu/2y0pw7t8Jsx4HN80ezVJowlv8pUYNZRdz53o+YNkDNITCjvM/s1V5kyNQQ4\
    1zOqhegl87J+rlEhgghPDs8WRFFeSZnXdnlCkXxtDZh3yWe+Yb5p3hPft8z75vvi+4H5sfmJ+D4wvzC/FN+vzG/N78zvlet/Ky02f6Ah5o/mz+av\
    OUKwmXRwPa9yAQ6Kv0jdYnVLxPUT5V1PhyhlvTiWxuDgubaLBuuNkXV6aKrh2tMS5g8Y3IcLqdrS3NUmi1dqQG3rtIPDuxrvSX3M+GuqU9QwJ0t+\
    DC+QJV8ViCED8KSRnHN4Q92mjV1wEDkStcb5IyeuoNFnVNDYU5gVLFYVwt0OyQbHClANfsQamTYNi71ickEeUXbw/2YcKT+MEKlCwlL4EvqIUY8h\
    GwTUzgXOWNElV/nB8Ea7aCjQx75m0xwtq15K+IN2/AXN3OgXbLKBr8SjRLHEUCDjhj2V3TReNH1O5o/TrbaCOZaz/3xGMJoYnC3l25i7MsVPycci\
    Vw3rRDu0mw7n+3BrXEIpYj3a0DacoQ2M+eNGHigQZbin8y38JDzbyBeuPRqwhfj4VnBegCTZhSAmcI2XMLC83tOQyb3DUeopFgX8oRn4RR8XEH1E\
    Z5NDx9JROngN+oBSyX2L96v/GVWifBit0eRV5KjyCfSOn/Ku0Ucla0FGR/UmSTtD5yWu89DMPWE7zTfruMZBIGAttneR3v295777aItW+IQSlK5g\
    LUwVBPNtadomJclEYOxFp0R7Ukf+kRYeqUQ3PSbz4EswSqvdsZQ0f5UfQPtZIK0jucwqv/uglxzT4vmB7zYndXQf5Zbp8Fbx8NYpR0dHdlSZ4bqL\
    UtrqX1JAIOw9+Q21zCWXRAPZpvIRuCjJsDTtI7akkNfWwo0yFS9YxLQS37RZuVR2BXB3c1998Pbr8FEzgnW4t3ZEA9qZK3NLZZ6ntZRRgYztDIu6\
    BzUmRI8gzk/0Ic0HxblfykghKnpJ+9xEQdnG8bgu/JGsMfvlhA/q9PPX1R4CHMbx4fe0ulqIFYs4QA6/mS1NIda4eF5/uK9xr6vd9J6PPG02nipW\
    zjgGB4cDFPN7WlpMxQaHxROYYlkhNnsSpW7S3eRZ6ILWVM03Wo+pQTGkKwCme4C6SjCZsJZtzxb6GbryC/o1/VZ8vwcm9Gfx/YX+Tv8U378wlh+J\
    72NDxjE+e7YYvwmaMEXpERptCvLoLG/lXq3+q1q6iKWywC1Rt1TdQeIGifK0OI9RyxbVAJzlzDpWFWuAMTkAfYBMgHEPZoYZZmqmjXqcLWd2fvyN\
    3rSAnXEbeWNhiJgcmmgX/ZQT0xDkExGKWWmau4+56uqx+aDo1BB+FxpK02K7sZYKfcp8QpPkeruMRml1Q3UGGPuqqqDlp8AdcoYFTEQr6RBNN0Vp\
    CGMK6nl6MyQwAlN72Aw/Z63yb+KcKOGM6mtP2aQFYNtqRXDDUlG0kPNL5ljkCHbB68flPJOzRadZxlPQZvFy2EauOwPAJXciLx3IohLMWWv7P2ZR\
    cT+bRUUwb5VLUHeIulHFN/JZVUYjPqDE71o+JuuZyjKcqSwjhcoyWo9NoeBIHidDAa7Z4LiMWa37491JIk/nMto1mj2N0FTI7oLEbmFVYX8L/KvU\
    vxr+NepfC/+R6l/PqEWKX+aOy9DJiJFnz/p4htVtlxVlYFHGT9Y8ygVssDhFX+igCT10VTtk7sLuNTCTwjr+OD3U/Lk3wyQLp70Tboog+XbvvmiI\
    FRLeh4xb+HVJ3/OiXK/36SFtRRtiViOmAMr+Z4S5mWyIGJjRUHaZ1lHGnqpwjgRSGKss3CIKRp/2b7C2bZ6Occ4uelILeAaok6YuguBSuCoM80+V\
    RZYh/zl+r9nFVKYZXMjwyAlVxXsoTZSinm56yVDjIPQxOqibXmcw+E5jKaeKlkJHoN698embYgoGRfI+DneB7wUdWYuOVNC30ZUuekZALyAkAVKV\
    9dI9SsM8HpQmOA+IzfHPs+kGJ0w34h9kFA6axGeT4JMv8TFN8OOWziyJB07t9+hiB02h+kmH8p2/0ESa/CyfVnqwxHw3pTfE2kwBFX9GKqoW7rkr\
    s9xMisqU8FRFCh/K27HfVRxazwLdKYpzD8Is/mCYdxZojvyz4Eeqsf8XSP8rjO/vKHt/eIdeINwf6I84FfLuD747Pltz/2fYjQgP0INdlG9AWMCb\
    3B1cN0MVz9NQt0bcYW69uGoo2GGCrWapRkg6CpAwmkHCWAYJsexRkKCkJpyuuCPDvvHy1NXYzExEWQmepjT4rdWIsArPVofk1Wuxts+zzyUmt2Iu\
    jPCvdMht7aZDHUayj2BMoZ1xIBfGZBCxkQhiSTH3ZBdCNqdr4Ez37D10rgSyvTmRTvK0wZ9HZcrqJCgAVxSXehK2miTLLmk9KsxNF9JF2sARiogM\
    Bki5GHnHQjpjE+jAZ9yExy4faQa27qAZPk8F1iI1MtzSTXdZUsdMhjT38Y59sDWRtOVsy9CjN3XSUIgMPdFJw+A83UnD4TyboZ3dlPITZ+rmvfxl\
    HUcrUQIMTTAxMYZ7Lbq5BYsIi3WfNkI4qMjRq/D+uDC3AWDkjJC+46Vcp2ZRRiDlV3fTNxbE63H1E/JhMSwe1ef3Vdug9mLLyWcbgBnEby+FcxEO\
    /0YYLfohmT7jX2n7/qPW5GtUFGejqh94JSurGdr3K/q15qtT+kg5ywD+BsM1DOP6Rxmd7GT/RTDZIP0bCT+kT+hT8fUKbgWfAZ3KhMVXYIpNifhK\
    TZlxxVduqswQE1UWr6GmxgzLu9lf5+3MkoHYV99XFYRL88KDEC7LC7sIV+SFKxEenAsjBCmEvHA1wrV54WEUoXrF4BqU3Xu4uiPEJZbWVf4wlRpU\
    LC+oWF6MsbxkjLlP5XCfhBso+E9zHEjTNNNgRZiLYnVJd7o7Ha8wNhFWM83WRCcrrWIV896laI7oxVnY7i5O01LLgrrCbcFPilZtpwR/4tgMrcZ3\
    9wh8kHxI1Gb9U2xaixG22xfLUeBHzTO4Rw/nPftHlFwQUXpWRIVNgAWLa/qQCdYqK+ZKIRPEu8SAcgVUflb5oIgxQ0P207A01TNXFnNZpGhUhsbx\
    QHGj4+4kLxUjOkxBmZUdkdkei8IcrMMh3ovcKq+txf+TTd5cuBThQZpejQUqC38kzzbvYHHlPbTvy5y+OzpUJ2umwQvzmTeCx0zK8nS+GlBWJfZN\
    sRJYg1d6K2E7Mft6cwBJGpYKcRfbUVnaGnObk24rLlf76fAuWsuhIxFq9FtpkXUsxZ10j9Xk7kb1dNHxSHC8u0nDDCrDMcPRYAQ6SWP3s/jpaWhW\
    uVR6hkbjNYjDwBBBbDnTS3s2Hu0sQDlflkwQStGVjzSeQz40QnGNT+j0EEf5/KMW4ZfCdAF93g4ONSmEHB2rk2siBEb4knMZLjlXtLtXpemaOsvN\
    nKbb9yV3as164I0M0R1EKO1SLa1SuU0KuOl1GborS/PYTOM0yVTdV3U8NK/R0D4j7d6tnjavj5yc5/deuk9KUGltBbbTgVdaCZ4thhivfEbzCcZS\
    3sRdu5+mac4qZdHhW9Bp3fSAERsnarVP0uRky0bYNA8Zkjv5HjZVhLdCHNNd7OneTy9mO7fPa9oIJRMMtm3azwJQdXaRvHLt2d7F7HWgdI6u2jcl\
    43fIz7dVMdD8FuzSvNOehsragG3D160ChsXMAvKeIea4er+dmf5+wFyPu+nHzCw4kUkgHxiq3kqjEszg+AuHBGceHA1w8HfKQ/JHUYcYDeSmcj35\
    s4ooDKT//SGhlX7LmkAM58Vi7SA+RO/LW8nADBIbyIuVDn7FG53lqjVuvB2dv/DoFDCngI6WzGDdwoYCG/67oQz9C4OWW3MOWF/9MqmfeJO6VIXO\
    4rkx90EpRUVt5IRt/JhRQZEMfXqNz/DQMrHoN/4dXpEFbPd6EM7QMGL8WKSOCdgXDBOU0lcpYjxFpsKEDTX74nuDJ2RM8dztFOWZiNdMxlTsNoNS\
    phz6Gq5xTE1870O9v8ot4UJW418VwulbSVjNpk6b3iEGaElkL2H42NQzwSeWNsPx+ALTBGOtYQ0QnDMmtoa3v5koZnnRK24Op+o20zCxdi9VslNu\
    Zmb30HaK2S0yQobGNBoqN/NsoVxj4SYtty03Inw0RhpG4+ZsRnp79p+IDcO9koewiV+Yuk0TNoZZbPG/o6J+WZkAT63JvE9B1nEYtIs24GeB9CBE\
    zqOBcrPMtsKXMcvzOwZp9eBDvT9CHrtOX4361bcNh7upzw3p8Qz5hgih0p9dfEOzlL2zOUIjSymUi7Qr2BBjeA0HSl2QXyKRafHG4FY9h0/uoRfb\
    ZUub1nKzOm2gyXhtU8a0L9TNavs9y+u3bNaAXSGNoTq+V9fU8Y6tiobAwYjcDRvrMBPH4A2vzev5K9rVrKW6MZY6qS2bhm+bzInatJG6A4bE8CZ0\
    EjRAJlPmFPydnjJnwjlHgRxynK1HYqFO6Pfci8rxppcxn2feVLyW+SbL4jFX7qc7mMyfgCLaaKA2ZW6AVcyUuSVl7hAPRIPvFQ/e6x4Qz7aUeUQ8\
    j+OhTTzPpswu8cAIeBrk/ZTZgwBUmrzcGOQ18IZdA9GgLEFeomiLxgXsqnhLqCDmK53m64/R+OyxVG6+jXMpGkAvU+a75eb7+JVkKfNDPalyo1fH\
    J+J39Xp/RwhvYCHzBesLmbdEQ8kH5mc6ktV6OA3iSYtld/XPszZBfkXbBib0VkPa/Dqr0+03Km/xZ/KZv5p/mH+K71/mQ/OR+Vivy+/LyTzEfOqQ\
    4+SQcsTl3oyGfhbv54DntZgigcPkeQ1IYAWjM1UY0hqYrxuGIa3vQ/IqF158gXbIG5E4xxP5G42VkMjQeGBJMdx/7YjOsAeyKxfkgflfUeVgt7is\
    t0MKeSGcIQYZFSkc78CAD2lv9O+d52PgCfbjyc09tKodrQTafHiG1jLwrH2o99ectZvWGUpBLJ6O9/JUSx6kP4ktkJ6KtsVzuX7JuTL0Oeuck6Hz\
    /Cm62Gs4WytTk2WGRJc5UaU1Aa8RVxBVOFTIVNABXTsBMUF5ykZ7IMBPxfBcBauZbbvi7Y2BvdP9fOoMwmaZ3JLgNvlMbaX/od6/INlNbblG1CiD\
    9RW9VMQQaBW8Wjkick+HuL8cnGoiy+C/U00L+tgJm6CX/RFYHlVYHiK8Uc2K9WutuEVDe9yfphG6Rjj7WC/z4bq2Gpkc3hzL0AQXpO8ZWyiOyZiL\
    9xA4izqo1l2K40pFzJe3484D7tsWItyL7BAckcUdZ4VoHnzQNKY1rFJi7YSYWNwG0n0cHGtYpzjqR/kn4FRPggSTTMCf5Z3a4RVbymd5bYg24d8g\
    oVWdQqfi9zSdx9O5GrNdTcLMRQM/h6PU7GS7KjCo0szLZjedJ5p0u+kyfnoTW9fX8MG2CbYPbknRbVtoNIue3mU1/NclfAV43QtgmB6AKEURS6Ju\
    tc+mDwtlA2mioEmm6Mluei5XbCZb7O4W5EhJBVATb+kh5MbEeuAL/LMP5sDYNvlr7e4taXpD4lP0tvs1/KToXWnRqdwS+dJN3+JH2HYU+l0u9CLo\
    05Jac4ex1gvcMldHNKCN+AEMrSBgM3+Qop+n6dfIYzvzalI9S8xOb9CPpHABsEd9MbycmGRD0+pZij1goyA8iEjMCZ+vKyjUP1ZyTNGjN1eGMPC+\
    it/fi/8PskY266PO8Z30x/bG0N7pQR8zc6yKhioDkxtzw5TA6ET9+EnaYWKrW2GRMmRNzknMHzSCyPzpiBXGgDOn6R/XBExloBI4yM7ccq0jH7Pn\
    hLXhsr5kx/6H30aXO+SgXXfqKh7jKWCRmf8wDj651yz1VQtUhVAO/Yv+rZmSem1oEEuveL3jg14L6DHh9oTfnzaFKVOiRCEmuw5Y2A0UEprSX+Ms\
    ctgY9AYjjjEoN5U8JEEdjpD0vbbbDPYRuB+jQVnR/l2gpLMPwxFn3z/kwcNUzyi06av8YODDK3PxdrquKlxVXGEaNmbMiBmlMDrJSTVVcbcZF6CU\
    STRGohEIvGXMRHtNGx2NREM+YHpVxeA+Lq4qrioFPv6GrWU6poT35BaKaLVVhZtVBT1Cs3QrQXVYnOtImXnIH0b+C3NTVcsSc7PtFPkHfUJD/f6P\
    gd4nAh/SKNHreBYt1DEfp0ddhZRrcIAv7TTNjw2cKpd5sVQHWTv5zDpztDnGHKsPmxvMceYEitJuushsyj1sOtcdnOh9IL0hcAdKcgRykhz5RhwP\
    KskB0peniABFjfAkMEZKAS+TX6q9N+6OStGY3KF1pRxaPZRsj5yapknCIlubiAblRWqqn0D6dptStNA+SS3fQi1WWqPZEEccJr5uWgvAJ2HckY8i\
    RGxwqIdOQDNPbCywOU5CjoI9vHAhs+PAvzN7TF6uMOVc/EZ5w5Uph/BY2Wrn8Va72CFHSRfcnw6l61yQcC9E69yL+ecLKehAj7NwEE7nDqoDALgO\
    KlFlZbo3ZlPwNxHoTNonvknuTQzdbxWKTi20ZGnXRTcDHtgscaY6zoFGyMBZSRdtrssn+kxu6Se89pIhmh0pVC6PinxyNTZiB8bmQe791hy5+mFN\
    KR1XVUlx9xGRjnpMkyH6CTXc9Bz+djG3nfjSbChZfC8Ku8LLSq57BbDz9bxHmNn/VVmqoSLP/j5lNdmoBJFfH1EjWHflmNDKLsEgMK7AKIdKC5Ul\
    S/KYN1FiBO6JwISGtSbdkXhKZxV5bLfXnegFAkl3MgIFQC9vgJIyd6YGZoR6qLGdj6Y5aczYkhQtiwbwI77KIJBI8VVhsbWKL+muRtYUrZFQClI+\
    Be66ONCHDlHQUiXFFdjiku4GmxbJuuk4Pq3dkzkG5ygvzs8RiVTnriSWlUQ3FuItczvdVBVioaGLDYv9VBZdi3fNaGFlEU5X5qOuQwyaDrDGT/Gs\
    Zw1wkK4EtCytKkXUUNz4luR/uj5AVcV4jJjYv4GAbdSKxvXQTSyCeUs0wLpHb+2mO1jwtMigoqS7WYcK8O80uxTvwe9qvhW/oIzGc0N0b4jqxDPX\
    +PHDZJMIK8le7ecNVnSQZFbptt//ER3rEKG3HeTo4viSLInNahHxNDRR+JZwzDzYwv3wCGZCF1jI1/enGZe4iS0R70rgD8MQj3N3EbE7b4IRzMCR\
    SenhIzmQbOHs+xnj2JPYqX3UJ6J6xS5egHYNCjEZb17EwaL/si7asUq2qckObtxWlfDmPbexXtUXza8gx1fpXfomvaeb6Fugy30v72rWmKcGyum3\
    fUj2bk7X8Ch9P4xaXcMpKmOmwR6KMsJdDZCdxbHrvCxxCihpFKndekvGGQ7BcJ8i1LFuivs85SsTaKJm3EYhOVwuRzWTIJU+tya0lQpqIsXbAOQY\
    P2/Fz4LpFrhVYlAXs5hOVYBpES1VAXxciWlZpJ+rAoWbuqk1QBzupsMM4SOf7YPdI6xZpyQ4dyuxO9vWoH3u0dpQBYl8Mg5ikFhu6FMmGm4weZI8\
    ZSs9QDTogG9OuXARwnKvgdtHngrh8lyYBSepKi88mCJqIa5JLMQZqpX4YQjX5Yc/W7LHSzcW4XF54RjC8T7hGu/leDxfv1XlkIvBmoCL9ySMljtl\
    zfM0LQsoZ9BMTXuUkt8PFdPwGZoNyR9x+huAWwlvcxe15LyrGACv5oN/DR/8R+BLW3scuG17Fx2l79msY0drWq5v0VNiDP+OY7MD7ib2YAZP6qFT\
    2t3TYGmbWcHc00SpxnkpujBfdeIX1FYKSr2ULtNSh2ipxTFfLNKUYo05V+/Uuq/XVHKuKTeCTeRHC27QZCzto8mOUzpWE9/tb43hb4N/w9y4NC4s\
    jdN2Hcf6zPG55tGsSZFavnzVoFSE4ju99kaYRX2iqEwoNk0hbBkCpn6X1tegQKJSDHXUZOiLewB3CA8D/pwk6yP0KDk606BBwSmmAO93c5aYGaPH\
    DfElbge/ETzHuZ9Xc2PQcGYlgLq76UVDzBy63/ueSNMr/DVFr7clIfoThFIzndpWdcGoyxfBZJankLGpb7QnpSowojNqsoe+45WIx07ZwgtwfbMP\
    BlOZ3v8DBr8TYE2E73EfOIQ7OqPk9EsJYSCTCLGY0O989oHgTwxw34hLNV5Rl+QXFQ26YZmEiPXdKuMecP/WGOa54vL+gely/435iobtpImJJVxn\
    ttBEkc7FYHfTJz4UuDklKgeSYoEJLdHoB/u16MrkTnnjW8nkBPytYlen+WKWgm3R++OD8m8PvMb3IZ8Vh1JYP+T+7aYQ/ZDQll4afqDPWCqSYAE8\
    vXTYwUsgh+1lZleICcnC2qC7ekkcLwYyaBhvcEbokE/IRZsSvCsjGEHQlKdMJa+pJC6AUXB/PpC/+9SEg7TIIPCxt7Nv1tqOjGdMbUtu5a2GrEcd\
    1zcbF8LhHTRVVyPPUSKOFkH4Km+mEnai7CLRfZV8hZXtCVJ4ON+H8NfGrjaojCkuq2Ws9jSZhRhwOU5f84ZjNDfQDFGG4T+xeQXR0LmAd1zeCgsA\
    u4oGvBXm7zQJTsHSMhMdSpmp04OysvzoIX76N13ibfPlatsSDdVnzAy7ghAGfQAJclGVQSw4jivpIFdHJRqSutqiAV1w53BB0kbdC6bRsaV1m3mG\
    6veYhYTIJYiMx+rje8xy3aVcoK/LHLLLjpOiLEpnxNrx25XzEV1HhWaQTmOejqMY+icwr4hhntezlFmVNYB1qFntDfFhknm/qse5j9eAvBuuRkfM\
    GoeY1s5X8DbWdsOqTIJx3vxmPa+MEVCrIOMT0Gl3udPx3EjV27BIG3WbDT5dpZtmhKWwqnAFlSmXcp0P5FmOqEBEGUOutDkhu5Byi7iKQp/SZFkz\
    u01J6ccU9/uqmgyGot2s83p1svRqtVIs43GRWhpwEtheaBWPytU9V1EF+Y6Xx3DHVoZSjR8/J5qTvGpOl2q+rBIS93TStPbGIOSDoAqfr8XBSv/k\
    Vq/SuJ2KJP54CLPrLSErM5S3HCWhNvAMh2EZv9O+RkmZlpAPcv0Zc1aBDPIn2SHtNueDjGgusQrgoDi/EjZCH+q9LK9HNUKIUgoauvQgX43Npdmr\
    sbksr2eXS8+utTYb6KgEjiDdbMKYH/XbzWYKWguSeeAnY66YIauHe5i0YMqcnTLXVWE13Sgy5A9y+5Df7pJubZ+3zCMU8NpnF/p8zO0t5lavabdJ\
    047Q2/vEgqaYbKhuc7uFBJUWEmiLFtY1bGzyNuWv6p7R6vRdzKWAbClbVRm+3WHu1B31nlbRwTMUT/SFGXE7Q63SWdkpaqezDWciTt3sJtkhALUx\
    wBB1eVK3yULeNHEF55N4jyQ1MNKDcRIrC0D3TAULMynVOhp4ZQf+GLQuobv5XoO/Lexq5wAzP6G5duV+TKsAYH1NZhFDWDJ3ZXtoFur8vvbZPVQ0\
    JektR39SYN+wRG5xe0AmS1ifHpCM5ovImEMXSlg5Q2FlgDFDHZqgDo2AT4WmSZY2L5NDyB5m4Hzhwb0nB5YV+YkGWfAZv/tw0jl0mdAxCH+vsKuj\
    sY7Cn9BhdlExMldvsLOT3k7Qfw8aPvcdeOTU9h/4u89+968V/IDH8z46U8fzaUXthnhdb2GcC6FFwLhak95Q6omwhakHfcZQR153//3e96KDfreD\
    6H85id1pyfRXRIPeUQgkD9AkjnnZQicnEPBmYl3BjJBvegED3RC3S75VFshoQ7XDNQWmskAzYNp1Gz/U+y05WAN9ZisK3UDexESDute+4E2Rn6cI\
    v/tYyvlcQItyImEthKszdDZTHi7zRlyRqD2yLcX8cEG/LxbD8huAjV6adtCMgynQ/4vxJm6r2aZb/VxF5efIaLZkEe+DDn0/4Jt45ZmEbMYQzaRZ\
    RPibLS46p2KnCPq0JdoGvBw/5J3ekz217ajGPLw3AJ2efHYD88q9VGl5atsi4pjHzXbNX66cU6EY1DOYJ3boi/NT5mlNcBmvZ7gnAEjlFkEErziC\
    VSvLfVA+eitSESNvZ49LSExlMP+uY/Gh0iTL6NklkMNcwuSrbjKwoobO7vA6W6GdDcdYopaOy5r6eM7s1BQxnY/yYQkFff1kmXQYymQYdplOzfcl\
    RRUvjfrljtFBRdziEn4H4J1wz4xgds36q4J9J7EqCDqF633WFR711yXT5nnQgOWLgXLp4THuatp04cWhX2km3af7uOq59DEIwXUfUjk6uMf0aEPL\
    lI88MAzZss/+LxDxXcHgGdx82bxp3hbfV8zXzNfF9y6kcr8tvu9CKveH4vuR+an5QHw/g1Tur8X3G/N78wfx/dH8xfzN/F0fG/4BFoL/UNQUAJR9\
    mHtsQJzSVLhB/83wSVgej4HSq5guJ9tpjb7D0jkeJ5cBwynNe12L6+sar7QK7J+hMLDA/vqabfwwC99IqNn1Xs7eQ/axYCPs7cnKSrG5HxCm5ME4\
    jj/Q0FlkSka5SfZO4GPe5oPkmQ1uiKoNHDJGJPFGOvxW7s99EInMRbTY68US6cXhehGaitqWxhN7M7SC+aoP2dmqLWEq4Ko0qMSHoxVo5lq0Co1J\
    pumofTxMQmZq01ZhCA8NIXQDlv0Gr6aNUtM08inlAGvUNxmdOnFnC1eSSNPpUhQPcn5Rh3BRYWtvX4s6W4qareT1am7qOa1JDOcFSRR4kW11UgsU\
    0bb8AldzgeS9N52S994U6UdWIyVQkrAO57hHHFWU49fSHXIlZKhcnsi6tJfrmWFASJdCuayJuaKZPs6iVDUd5MZBAATiMbrD46fl21uigw15gYEk\
    I8ITuGm0gfnW03gyF0M3H1vN0CxM5DKxL7TESlp6Iv60tD9L61JlaW0L0aIVB/zCYs+TaY6+8i3WF5WZLMUmeqPizLW9KgWi2R4ewG4CjofnlmMl\
    ciPahcCmbCCxS6XIF3jvhs/ofF2q49GMAm3hJwF0oCAE5mbotGx4Ew9FLpyhs1t4dOqhmKxDBPmHJzoJ1sCvzNC1TMyrh4p2Mefo3mQN3Q5nW4gw\
    fni3Nap4X4a+lNgpg3Ukrady8ang7nodC4zMBeyW10Uc2kYPadMbKODRu2riiQp6GDpNMvQEN82jhj+j1PDdSJrC8OyhHqWGv0B7aT9FD6gij/RJ\
    iSxN3FtyTo4m3g8alaqKPHyO5H129HNZlsrt2tp1UQ71Fvyd/dikDi5FVNTfMIO0NKfxtEapkxFUW4FlXoVpHdJFUaUAKg25XIW+Q1bou5aVk9WJ\
    ITRsg2gwCa6ZaLDK3yU8l9E4Y1HJPIV4UzBgjjZgmhQ2WqmdQ7XGVs5XB2rfdF6VjWpeh0T8Y742oAs5iuCeWkEL5Z4WBS3fkCzsxjAruAmDcs+Y\
    Yy0/1mLx7KbDRbS3DtZEshEzChrYG8OxXIQjs7yqAGyxVAwNkaC/tc8QduFjRMFNVcBet44TlMgPjkvLNCl8iKusATuNCFGtRC1Dqrq+qYRd8wTt\
    wuf0UrasX+vloAl4rffXR/22iSx+WMaB0YCKm+TegXS2ge/6d3jtq7RiO6rrW6uGYg46jU7XuiepppaaYfmFRxJJDg7XCdMC1eaDQ2fohjgPERfQ\
    RXSJYAauXGcNXUpDgZpdQVflNoaz7jO0Nw6VjeEtzQGsW/4+S7NOsYxyWZpxfkFKMN9Wiqr7Ci+XK/O5CHMVxAFfmGsCkr3xCpp0CgZuiooVh+Xx\
    waFZUn+jikr4OaNgSLOb49DOFBcdspBa7aZDfKTrEP2tslWZC1BOCO5M5t5L02oAwcMyzMDXzs9EMAK6CVVvzILAMzrpzKz/HPe8DF0AabNsxOU2\
    x5XZ8NU2fC0M3NgoG76tBWZoUj10F6rb3AqAejf0R9llcxEvhy/xshnT6NcGCZH6IZ7WR2wpCD7Gwe1e8EkOPu0Fn4n6uSaRT+uUxuuH3Zwu5cUk\
    eWdngFl6JrOujrv7k9nmv4Q3zldg4dZLz8vcLQLc/4r7rvvNFH0rRd/TRfZjq9+jl66V/SLq6eeEaCGF6H4m6pzfy4/v3pc+NjMuz9e27T1FBvpo\
    265SxoNC1rbNq2dQTu+oq2lKFSQ7gpeTzG+F/WaGKlb4AjCTSgZPg8AD0ehnj/BXgIsk3hgAfx6TbJLuJB6RKXxqzAIHkd9dkKFFO5Mu1tAKpjo0\
    AqVMUcvTJP81c51vNB8xFW7NAjM2BHccCyRL7nLo30JgjQQiYBVlnq0jGoPsi/rhb2d/Cc/M0eB5bwz6DCpjkMePD6dgveF4BQ6VVVN8qdQY/pSm\
    hvjfMSHcs5lFLZw1J13lxRP/UXFxQZHIOAxMEJId6YjtC4euEP+VGC81fAL3GyKx7V6T7TiYRAvj7i15Qahijrub8yLi7j15oTTd1xJ3v5SN0aF/\
    IO4+lI1KJDMEDpHtPbQDy/1Z0Sy82SZ7Du9BvHczWJ5Yf/hwj/dhX94HiWSTja+CD4PZK1oy9JYMuIs8X2LKwTvZInKjWM0419d0vWJErsKIsEc1\
    IK+no7xBeVcG5T3Lb0md2tTWhPuNbC/wwuW+5wUC7ne5GbO2UHXSfT8OQWS+ZfwkQz+zzRB+gteoIY5Jj/o56a/Bl5N0f+/PS1LHSYba/JrqD/jc\
    v8u2t43gOfmTDm40KCP6Fy9xMtfpCPk+pcW2m/g3vDq3Ec3teRvRT0MHKPfJV9JLtBBlhQeA+ZmKpSYEzFdQ1GPrAuSuw0brEjZbAJlJqCrWTTOy\
    +BrRXJqnpdyXfXWC9Ts3Aey6gpZ4ovvzYrUg3gGiV1DhRjw3aiV44UcNcOK4aVdnKRUparYQ6lD8LqBgeZNRBWV8I2vKIuWOF6N6HWFodnQvUd/o\
    0UhOq+kwbeUgBTg+dw0GWBnt1urHJiUbjOaGSYfbDLEtpfWACRnBGarRpTBiNrSZndrGnDTaUbmJiez0GKiHH5jRQE1iFnvxJQjLNMHFfciLdxGu\
    yAtXIjw4l09EW6O5MEIQV8wL1yBcmxcehnBdXrhehF6Hq7DrSHFH0WhxIeoq7jiKyfjEKSFuksaLO4HKxJ2oHF2TaLK4wDfFnaZGvXHqizuLGsWd\
    TXPExfIRdz41yfJcgPRw1eDrYr1dO7SUysS/DC5/X67hFZI+SmFVV9IsuK7fSty6LRnWiXHE87Q+9CKtBS/E0cwLcewamFLauKY96B4ProhNspI9\
    7emnqBmUU+l0LszEKCxd+x3zhsZYfym0l6rm0i66KObCJueliL8c8Vd20VW8b65hLOk6trR0A++gm7rojhijDnHgDl10L/xb2uO1afpSFz2IwDbG\
    Wu5I0cN+28gnwNbyVEwsQ+9M0+4uSiNRt+To6aIXsJNYPfFeLm6/1aP6UoZeafSjqjdT9A6e35hoHPVzEfhLs/TPe130HUR/D9E22fc59kdd9NOY\
    relncO7N0K+6SI32/wm/ScZpt+jD9s0h+rN3H+4T54h/LxXQX+mBgWNIi/XiF8Og/a0lwZS1f4o884ftLJ2Qpo9T1Cs8RonqtHHSxq9NyG6tcagG\
    vin0D53iUZ6NlHITsiJDBeVmkPr205+zJLGgtype1ce8+2JpUyZ9NhUQl+sxtTCwauqI0mzbmHf+Nfi7KmVi7E2Z8eDQ7DFT25Ft+h4ziyhjoJBw\
    kZ96zIp2pMFxaQ5pLjetFeSioEM5wZpy0wZRYgTbNbiOv+KR9igNH5sxG0GfhUhBIbQNnoIQkyJupFvpDnOadF0fmO6wo2tW8M9pGFVT7nXpGh2F\
    M2T9mDPckm1UYv1ngwvfi91Kg7mdblhjMgbk2M+3cVy5ucQt6RO+tNxcrqE73JKUuZI9Pshh2TG70ZsantSqumkUNkeYteTYzWpukZaN01tWbTJW\
    t8fcSsQYQsaITFcM4lssPHWv3XiF5j6zRTuUIKPyPy+ZDuaKh35EkP7hPLTTqzZETinkiNfyXcIcrzlH6uv1kE7zaI95AjJaT6XNjphIgXWmzPO7\
    cgaUNEcV+Wz9nSaTMXtT5qVndM28Ss9rGqx/W6oduNc6zVuPsfoZ8/UO+9qrjVJLqA5rPtSsMxT5rUXWn8pKwq4z76XMd1iNRxhgAiRY7VROgYf5\
    IQr5MQqRTSR9OlWK26RH9GQsw5/gJIXzAZgIsHzggxHwSB94ZHaKXZ5fwxvfZ42l0BiUJK75rbq6zljyoSxYvCBkHiCWMXu+b+X6QO0TtZ+my/ye\
    dwfcP/IwiBnOvgCk2W6bv6TMP1rg/U4iHo+sKUiZDws8Ejz2xadEKcfh7yknCJI4l7HbKdhCQ7iDHVQmwAGjzsDBKfbrSMvA+qt6aYJeTH6teuK/\
    ARehXqL8D37vg5mEvv18YN/ML+3VxazrpE2emNc0EfPi/RBPOYMyjguxjR7T0c4rK44DBUur3BliF1faGbpPBcC+giH5PnTHc9Jyp5q/IOb3uJ+w\
    s9uplZFy2OZkc48zrF1hzb1ZQI2/G/BsKYvNGZl9VEk7Y9AUFtJ1Yjzsoli4clOXE4/FeTrSTrJZlEU7k0BGqY53O1MMgTnCxsU3ITFwFsxTxpm+\
    wDYkxg3tcmZxKB7b48zj2Zi/nd/7uHgUXeEsRPL6TadUOIszzlI8e3BZVcGNgGOoGnetff9jSkydoV+agAl4U3gOFfdSiSf35mAexju9fLvnGBoC\
    ZXjWGwTFGv/4nHFaQrQlRNsww/ZbaOA3M+xjGhNyphpwVckygB8zjYUdp0Jnprf1q3XrD+Kt76zqdo4wlNv/zgRnYhacOeskQ5oK5DJx68Clfi7r\
    pXXWt4CKuh5Dfywwdzt/myKHZpyT53ESzNxpkuxzM/wWEGNVpZyzM855GC5JfXHGuZSNPwF1zjhXdTrXVgXRok2iqqqAay3z/RqmLiB5UrDHuYGn\
    65Yc8BjCB8W5FNKF74Dj1W+ImvzowB3OnbbXhjtRAHekHoB/2O3ctWDg6W8BzCBNUG+b4EfdmNa7+a/CufeMTZDddrZ0IQLd5qRp5/7GYG44up1t\
    hrqdRy1ZcAEoeg4rGnSexR05mHJ2bqEkGJ6cXYijX6ec3R2AkxyR5oi1uU9SLOfew5SOHlTwgrSPDW4xy98lKedFRL70GtWzw993O/u5Ar1KcNtS\
    ziuxHAB/nGosAK+0316rcN7Evsnutbex47+aA8x8tf6YJkHo31P7aVb4/WJ3wnmSaG4vRSmQFw0fdfeS6RvpIBLuMcCSeokGfNtrgici6kCfjMEk\
    vmNu0KV7hp4DbbhkYfs673bQZDnvnG8CKGmPUs63yp3vWvAEzMLC1ve7nR+xhoOhuGZVcU6ZZP3yM0Mwj+28mzvcsXYaq1D1g85WXT8+PdO/lZBB\
    +yWAStC9ZCfDkFYRi9zt/FphT8hspwiHfd3O7x3M+59w1cY0g0u23PkLiGaimeRSzFMHDbfN/xuaz3FodbnzD9t2TtjIF+qJoLQ4/7LQ80PUW2/z\
    fII8uKM7vX1yhMt9TmNAUvj8SBHnIn1B/CZ0bHxhBKIBiS+0Gb0JZ2ZqcIVVhJxhvuaQ8yfYssbv2EkfE89IxPEVe+hXuaJfoZh/XZf5umqr8pX4\
    SnOnjG+QJHUVGwhCdZevzMpzF/rKfRVa1M2qR+hw9xIQuLp9lYba4GXdVkzhigZwmKd8UYxW/hHkq0Hj5Zs31xICA6NvWH3K15Dxjdzey2eenwaR\
    i7aI6x38leS33WoBiPyYkviFVSJ0IeZhQCMVIyuRbZfPSaAooFPUZJAj7kvoMplKfiE53AUavy9Z5+lys9AtHKlAIHwtA5JTZoD3yzcZgMI3HYAC\
    Un1N0WIACtn5jUXRIslQidyByBoubRZjEShwcLQockQ2AhZECpQprFjhxAucsZwTzE755rPVj37Y2h1UKErvi0Tp/WBRlucXuBnywdKI3doH+ADo\
    yp+MYBrmIF8duKYe3w9W7DAK9/0g9M/Fwo5f4DuEfL5m3yrfoeJb7TvMt0Z8h/vafEeKr913lO9o8R3j2+g7TnzH+070nSS+k32n+U4X3xm+z/nO\
    FN9ZvnN95/suYMoCQuNpCyw8DfFd6LvY9wWKOs86G3yX5p7z/Xto4meImZQSeU9q+Qb/Rcyki8r4xlvuPV8Zeb5yPJEHznOevjzhmbEOt+YGPkbL\
    UnhoZJn7BJYDTRYp5dGgv8zkxTCvJZ5IURP+FuNveYYOyTAfVJtPJJ2P5in/jnLdb8RvhUjo6A31SDR/FoltqePyWnK8lXjR1tf1bckJKTo5vgew\
    Fk052yEuWvU5XKDdbqGQdGGmzfB59xJVa4Kr+6VtWkqcrWxfXcBPXBrjXo+4ghTxJUob6yOxOX8r3aZF12qbyrRovLrGIfLnkBLIWbLP60aHZJml\
    zzTVNsuXMANbW2AAtCBDj7EJUBgbyY1OMbi4mZy8A3eonYjrHFBctz4znsSW1dLU1ZJXLBgrBLqXJN2Ulbu5VK52lHFfTNG+LTQlmaKXu+k1YSVj\
    81M6h282BoQb7O1uetfhhw2duJ8mck1rYqbDGjQLrcMbsk/VAvGJaiMRZ6dzsKj66fdJynmPvqUD+UsKC9LWpc13vx3QOWr3J3ie+JHmNaoC2Tfo\
    vq+dkT7gHfUZyQQNRyH3J0HVE4J80VACo/ABCEjR0JoMoFRYXltZNBlSBfvp91CfEqZGWOV6XUphmYO/889/OumTx6kIXuMr3PSMjTKhxz3NplBs\
    qp8B7pDTG5Q6Cn9Mk9E951NaEqKfwReifwwW+FVqFvjJmEJTpH0eoiwTxdKsmm5T7COL1hoz6OCpIrlU5aZCU0VVyq7EpmroBoONl2yICWoyT4lw\
    AacD+5+hjKnJpqvTdPnazSVZvaFnlG1rhBmpaWoooEYG4rwjE2kzSra5kujMWJWDxu3PTDJTzXQzQ1ULzjSNZk4ec8BvqD4HwyKqxC7iicrlYFi+\
    Tk6GX6Wg3clTvJsFYJXS9MF6axwiWVaSz1P6VArhylas+nq8OiXAhmJvcBHWxRBjxtOCSGkSbCh2mU/lASWf7MCGEsznBEROo1HalHwNYRGowDe6\
    6x2aKfVXY/HP4e+aLv9J7uK8Z9+h/5Oy/2Jq0uffUB+9piOVgDokeACb9c9ThYyMtcmqOe5UwvmRGLghoDMOBdyowQNCzlsXcxu6RBMUuEkJ0xoH\
    FOAQa57zNABO2U+ztlOpOzruzs7QXIRsQgsvF1gFB720VC/5ow3/JvDwlYtwECEwQmnIaJ4JqN6GL1nlg4vnioHYmji8LKKIJkRZ6MltTlOrJBG7\
    39iIrGdvHWLq9rBcISzpOcQhkSRHrhbugBgCbPQL1QBi5YbQ6tZOqmhvDO+dDhZZgMGKaLgyOB4czeBLTtN51wRNZbAy9FDv7zjHhWI7SHtoVVpg\
    eZgoJG2W9FJcwdwSptafScT3jQKNQTc5zojBHYr0UnBA4gLyZWPISq/rjG1Snd54KPyCPbtqMnTZGkwB5KWv8WbjOpaYvsEL3iSyHXXxGsZJ99At\
    RHZ+4jU9dEd7DDIXbBYPKkn8pNQ9Ft/VKjco2JkXAzSOFG6jsPsQj/EjzYh4LO42QE3JfloCAvGuFD3fQYMTblo8pQm3O0U9+dKAC+yzWCkP0icU\
    xy/+RcK0V2vLZ/bJ0D7lEGUBdf1cpUhIYaw6kcxrMKR4FVi9JVb7II8rvvfoO6zzXnH5O3QHvE8/oB8dxGi1Ubt9HBPy9myYCoOF2fShI/K1WP5P\
    hjbhql05V7VWujmtlewKrAqKO0TdqLpD+buUlZNLbVbg14SdOyzmf6GoixqsM4I3ySgGh2PAG5hT1ymvgGxNPyF25Odm2E7ciixMOITqteSTlR9k\
    FecaI2mbudxDfXO2C1n00Gr74TB3LTwrqmFI/dBrjKnmT1Bg9xPONyPFRuVOUO+JXXSK3SinCdACJlMp2mVPpzO01rSC+M3oQ7sP2Ua5n4PDVlrP\
    CrDOTPsOeUEFhTfJO+SlMwJceoOBav6oHxv9ci7kah+ri2vk/Ny2yhA3qjI0oXCjlDMjXAV5At8Ewe0qQ3Vpuh5C+YipCh8KFXNIbvvwcg/d3M4J\
    3VvTdNtOr+llFGDbRXTnQv8nVO03Uxjnu5Fu0k6cotbNW7L1V8twSe13oXYAmyr37lhVEDrXsZdStE1N+mrqKv9RUHDiR1PFREU9pPS/qdef01Qf\
    IGqFFVoXocdpu1Y7TLFaVweEucGekNHIzu7TtEPTnqhpV7Jc6TNoKjR5APRz9TK3tWhsIk27WMGGDsYvRPcrp0hAi6WUG9PJ4ZS7+ravJEQZw5ze\
    z9NurXO9Spkt4I4Cb6E9kCMP2kCDHZkwllY0IFFixHdvgKDY3UdVYQwIJq0qiLH4aa6qMFc1DMgbOQqpavvpEZ1Ql6Ev63MSXUvX2SQO00IqiMwS\
    azP5TYNZifsm2HX6FbE8/O0MfV+a58X8dEbYD1PDplAjQeSjn/NN93UCAP01eIR/2+7+Pk1/5A9/SbEszb/3RYuAKzYW+6aXbKft0eLKkkgx5Jd7\
    yw14/HG2PCRRkQ0pExTfEP547cYZpRKq4fgZEVEBcQLIXCOrIlV+uDVgZ6pIpEyhpBrLebZlcVG3srDSzd71L7OoaXncVxWsLLl2Y4Up2XgoEHtO\
    UZWsQsndZlCAVUminaZi1zUlU1Hg1A0cGvxo72FVQfGhQcwx01guqaLl+8StCrIGnU//vos5m02BSRIBTU2yq/PzAB9r05RR5s4QPRQyEb9fzCgz\
    1P/wEyoOGTLuJ7TS7/fxbb6YSvsnRjpOxNkMUtBnpnCMGfxvGux8aInUBQdIihgztOBD8kdA9ze1umgW6+ocX4U5N8MwyJVV4TpAiNKkL+mbwAz+\
    9Yeix34E4M0nSqgqJadmEEoEOqwlblTbpktQogWFKDSPmoLZ9GtVQ6v8XFV5ssov6x302sKNXWYYogdUVEj+Mr49jDFhVDfKjM5uLyVCzY7VA67w\
    ta7cjEuZuJz5K1g/43hAmg4aJMEA/KzLGPH0Jf44CaYScxurlDdWApxkGLn/UAnQ/NlmTt72Csj2qpPG+hXJNXOt6IYB27RZYpabFeJbaVpMq/hW\
    sVU68R1u2syRpl0FEyJkzLpgoVlvjjbH5mmdGeEdr+C5+GwmXYSBCnvhQQiXkeuFy6mJKiynpJoAccV8K1w1HVatvBZhucMPQ0xdP/vX9TE2Zp0G\
    O81A1f+kChzq1NSaUf3ywIzGu0Vu2Jeiqaq+l5WEa8qYIjHDMjSnggZtYsA4GuKzLIS/jF8i4pjJlh2abzUNl3w5MZfPc3pRsQFu9LWMzK0DMlfQ\
    hOixqBOVb4CqkgAtbKigkzdqLPBdH0HN4QzQWhOxhjQLobL86YXAoqFeFMerWA7hdVcgvqaGwo0LYZSXTyHWka42kq6WwfN/SguwrWAUPUSXfkgB\
    Jm+vokO1obdagTg6GxKx/Rs1I5DfoBkhiJXiCOfmFMSjBe51KYKt+1u20JhoARrB+602WiDNrJSBZavZ3XQPOuyfDqUjOB8CbKQereyp5BWpTSxk\
    5qvRAA2zAh4CXafq4H36NswIrTYGK3or2xB7eKfivxfTJZojZxTD3Y7GqVo2rUiNYjj0JD2l6WcpX+zwWFzV2NwKzy54WKHzbsysAum81qKN9aJ7\
    MK1sw3tR7j56WXTTyGYRxUxvUpR20HJ6K09l2L48sp9vANlPlYUJTpfjZp/Jg6CcYxGh/GWYsasOXuHQxM0iDo6WJO4VE7poGi/4GfoUL6xADs3W\
    e/UcKa9BF3Rl1szFvNYkcIMmtka8WBF0vtcNyLhTM36RAWW8k4mErfwmB0mbdapo7xiHQIJr60GLEDMtQ6d20llpusC9KEWXZOhyEa+EQNe1TAdb\
    kcSyupkZA9GT26ykRF0uDsiGLa2T7umh+9vFclp+Fog2PI7rDIblWbva+beIjTDdJjo3r6PhaLM7oB83KGHhOC6V26MW2epMN3VKlbiTdVOXEEhH\
    JVljIypcxTxqe9HrxwGQI4WgwCH8KlrB9NE3+H75Xe5yHI1Cn6GEL0Nf02Zl6aWjlF4Khj3awxNhWBGRTnOJ0kyMTIFoJvq2frpe5QKbUeN3pvsr\
    obqseysNYnfPVk+Ul8VxEzzySPVjHfafwVYwcAgeIiguZYWBvxGt4r+DmKehmRiQ+fhDE+26yJqoHaHMnzj9v4t/xnBgTlEeISSWt5BDyhJJcJUz\
    +bOUlnrfy/tcqwZ78UNQVjgL8ZW1iXgjdFJNBZOwRz5PYzspFpaF30kTQTTspCkgGHbSdLCcddKsNe0h2G/Cjpj/PC3JQv9ltNxTcrWCqlWiMyC8\
    iGkg2WJgO8Pmt9fy0XEk76R1rHfnKLE1cUx2YjbQRm1Zvb5OVfTQce3uCdCChyVwZIpOSdEZOzX1WXS2pj6XHFl3q6G4Fop3bNJLrN65tZAO2s8M\
    LNdtYX2lHOPP0E3YF7H4frqLGeI5zmfjkjtb8kKJfWI/dDotUtq1yHTWmw0hITvfQ/dqA25WnOC0OOMT28WQ3DGApVZZx1FsmY631tONGM4ljHM8\
    A1AoKubBHswE6DTWEiMuPeCOiyLRPuwCfOqksRl6jW0yd9NXDG3pfaqH3m13v5mmb+3TJonh9zCoCNgBTw/9jxw5uFtow2JwjcrafRvPnOyk6P0t\
    Cr21CB7scjH+v1fzbVSS2Irt1MB9qYN9bB/hqV2HkvP3axxewW2vf20IqJU3AnWbt/Tuy6srCARwcGBUpJCtH2l1ZUoPDPDAZ68rf9BD4O9oyT/o\
    3/Qf+lAJER/RJ9Sbp1qsOrdnlD1YCYf9xKYKFXoLTcKhUgVegyThmYrsTM1Q2ZxqzEOMwXiaBqdoCIZtGN54WhJ4fnYzNFYMN6rEHtOWchqKx1nl\
    Xb1UzbSrqGGZaP7pJcpFOPgx1mCKtnKOngANADFz+EG6NOkuhIAPr5FBTN2LlLqHpumwfVpTVqFNBQhHRZYLWEtSzdYK7fJ0IitLr47Af5FzLchT\
    knwdEuvAFPPAhGIZimBEylMUxUQjNAycXC3u8ESGRsaqMTwSTHJwFyopFg7eCepOIlaNn6Ap6k5Td4K6k7R7ESYyFLMU6czgMv6hsGr4DOnbFzF8\
    6GSe/yZ3MYRW++ITMyw+4TYZpRxLRud+S6Q3s20HmgGV0Npmd20crfXNQSxAx1GWJW3jHO4NCC2TbeKTO+n0x2mUdr2DTX2cw5rlWCgHSJr0+kru\
    NfJeXd0hQ3OdxN4osVCvznkzdLtEbtak90hoC4e8Rn1J4h7UFNsk9IimeCxDT0rEsxyRoZ0S2J39KtqIfT30Qnt1mvbKFUUSvK6FvSmhr2jyr6bo\
    Gxn6rsT9UFP82P055OCBEMP/OygLdv8OlldJ8ZGd0wbZhyU0Rd0J6k6ixXQY1uIn6k6wLuI30Ml0GuLFRby4iD+HLqUraIq6E6yL+OsBUm9DWFyE\
    76at9DBNUXeCdRH/JD1DOxEWF2H0mF5CWFyE36C36asIi4vwt9jwJsLiIvxPMQs1Qd1Jxs/mn+gTdSdYF/E1ZqKZgnhxES+ut1aXUXULL9GPaYg5\
    iT2t/CNRS/mn2fOt4J8l/NPe9+s6/sEg/tTbdi8rAn1suTEZ43uNqfy9zMgbSpkwBBLBtVvEixYC/s1WCVYH38x83aacz5plcX/WB0Zhm74mLhNs\
    htlgQ1xmMyxY1GAzwroYjToRKp6irobR21W0htYi3roT1NVRYKWzbehF6CT+Wco/VMi6ALU/47MXAqyoHjMKTK5j0mZcDFf0cjMBv3G5hE/FUlPi\
    O8s9at5bNW8TGj/DNr5R+uLtQDMHxZabBcju39HsVbEIVeQK9u1QO5d4uVJ3EkDKSLRyirqfqDvBul7nisi3jLu0Fj9o2kmU0Ka16Uk5Hj1ZUp0x\
    K+CuShkYZm/fjmXhteRotCSR10VHb+MT1NWKUKZzBOrIswlqVubfbfpLySCM08wLlx5EGDJfnK0iVu3ZDjeMDg6QLqlWHItpAfrxTMWxVmVEqKYl\
    LooK3AkpmtRBxUl3BjxbyGUxQNZrn8jwW9iIhFsoCSoT7lybMuHOl5RhRpUWKK/aYovGfML36Mn4VzrUT4UsZqGVL7WtZ2tby2wxcXcFPKLhmsuJ\
    ox4E5Vw6JPQohWMhiKHv8goPoFM0NG9Mr83T+uD7n7Q+6OejdSmig8VbaCxApAscCSuuku0BuLVpqotbdpAU4eMEtA6EJZ9CyFnqzlZ3Lhmab2cd\
    4KKpFpEVomBioeIms6TSF1U66R50bxFkvgw1x9E/IX60xF+iteh5HLyH9vTK0HEgkBYmXqKTeIASQJvdMx6n2h46CfjMma3uWS7bd0BZFyehKBnn\
    myS55nGWzLgOSW5oFWOpN7ZLl25GlziB7VWabt3n3iYFcBO4AAySdqOSgp8QxBFxat9RSMPLce2BDx/v0uv7SejzF6mAroO7OYfBMezzpsPJPj3B\
    1aWug8G4X7H3GFVCg4Jh7zHqC3mbpOSzN4kaUcuFI/1M5Q6kky2kqGp9GJqjlYlbq/HD1K0Tt8Qznz9cuL6D+uCelocpNoPAFLQkC7xjFDG6k0Fs\
    mAliQ+MaUMO6xDqmLt5RWohHgIEQWoaW8ELf3vtPSdRKpPclavHSP6gLFSIQYodv9Tahfca6aY0h5qLkuC58Ml3UHvN10fpdiGmHBTM26L/ef8I6\
    RD0Aek+kEB60/GhrwXdDMyd7jfXK0QmG4vKCnBExjnNBy62I8WeuM03nS9m7vDYWkX+wCzbn6SHaxLbmvbYep4yhs2Ko5yJuj23pFwxBWokbdzlW\
    ZLMUh9axEtR1iAue1cHCCJBdEngq+OW16l6vdWJnHR2iG4diOm726lur9SW5sNX+DdAFy3Zo8FJ8S4aNQgzmEDclQ5vBA9Hs1VFII2g03aduR64O\
    cMBeG0Ad99MDWsdSvU+MzNUhyDO0PXPpGXqoDUW3xBJStCFXmn2fFhkGwFoZovuYbHcJzdAy56hd6YnuY+Dr2S5PhGNBqcE93U7Os74UdeK+bkMZ\
    AJ8XsKD2WXA+nAVItKTZCs6H1tilUcFtitvutsaS2iZGw8ulTdrNNdqkq+kaLWiCLrMRnfRKD73Z7r6dpne4MLwZue/huhmHB2LbYEfSc13uzQ79\
    VDf1fVLMEJ0RiFp3svGMX2fo91mS2bbsvJm4bqR/8Nw0c3Vp+ku2sr/KoxVw1X+hOh+2E3YS98ibWVb1NLwH28yO/yeoKG1MM152WnqMnxl2gvvi\
    GNmUKWhJ7A0+hMMqMFl0vS3TzpWbslzvyk05arRdC6I6bzZgL6LcDE6ZKKal3NRiOvi3hb8mfJNTpi6W8E9Om4Z5OkuJACJHaSBlxnqVxVFZbcok\
    dfgEtjXTKp0QobX3IuiESO+ZsEfNzDlm4ke0iPVjmojOUpNS5eMQOUNlUzEQ8M0oN2BCnZ0y8znaC2xT6kAeaBlH8rSj0/BPCsnz4VjhsTOLWhLA\
    sRbrCmxVMNGId55AEkhRt1nB6t5WWWW4v2RdoUcw3W8ms7CVm/UBjDfrePRNbixIID2468zRrHNtQ2NhMj+8stscpyWB3xYU8GJbktnEr5Dd5iT2\
    n5oyp08vwWt2tKCypNuc6aOMORfviYUwAl5VCg7yaGElZMYuqCrNmIu7zeU+5LkkZa7GM2Mkm+k6HwO0GS4XeqPRBFUuGHWHRcOsnWxwstzcAkW8\
    kzl9lZsyt0GDEzfnLiZXnhoNqa8K7b+7MpAbyhdYQc9UfREEgvy8/NtkKGTWWhMvJf0/IYCPmFPxbMimnEaD/kvKkNmEoPED3GGZLPifSy44WPPI\
    mHv0HD8c/nuDYbPJbDD35ZHhc2hVIN9SgrphKuBT3NPeUdw3rDTNoOqScqhMQYQrZ/IGhTSHx+KGrXi4Q9yhGaphRUpZJUqsPElVVU1M01R3eopm\
    gqDifW2K8cECiLuwi5aKv0n8y7OgZjEtIZ9X70ptWzNV9NP0MZxNiODoazGUZnar1fvJp5o+2CqTtj0I90haKbmv1NxM0F8Kuj7AzuC2WAzPoto6\
    NISjUehGw3qOuaH4dBJUMmyhhh46UtWBnckfUnS2e57tHKjR+xiJ+LwAbGEbvURF70vIdwi4q0CQCtFxU0UP3uW5YdWGVSnkLeRuxdGgK7K4x1F0\
    dN5gHKmDcQ3nwp+x1Wl3bOcb6CK6+AB5rpU8rUpImmX7qOZplqPt1/FMZOj6FuvezF1MgE6SNzwcRMO0Zz4yheR4S2ezIoV348O9ueVoXj3Yq5C6\
    hXBzDJUOlWi7S+UG9Rslyu2zJuHQkIoMVbEOrx4axmsMBNuRLmAdgH7C+zqxz9fJfb+KHukahKZnaOYW4WEFWW1e2y42OMyfMrQQLyFpvP/wJ4Ra\
    k3sTWF+P0mxOkrQfEXPEFhrHGZIZau+ko7lO93jUyHEp2uSebCuGBQ47amdmRa2O1/Oigg1arIMborPw/Rw611rPgeuz1HRkPq/M9w8rljsxQ5ds\
    p/k27nfbaBpXJA9P2tCMmIyxsZdwHLcMZ6vo4wJCcdM+u0AX0VIq1QYBy6k4OwTuW4+JPPIZJExz82fy9mN/HZAv1uPtB85drhc6Ru814Qg1HDE4\
    lpK/Wrblxoh6hnW0jNMMrEtAM8T12bDOncAvV5OAuU9u9yXWZF/9ZuDqC+2jeoUW5QAOLdCVtVCK2K96Pe5iqQB3wuO4iPkm76eV4FcMwG1msZkU\
    gQ/zsMfIVe+Rj2UfpIKscnI58zCsT9GxLD8yOxtgxm/2b8KPPJb4uulcP2tDH8LPCheBTBn1ZxNjqyeQoRz4xTU7rYrC6/nF4wph5rqB50R2Ou7l\
    U0IEbLS5yfyHDlkRwrfcpNQMUKaTf/EKeHtLYhTEe9QIz+K2DrM8WxlJM0xRFjcmA7sHmShNQ1NUo/CJ7U5o2hlKhBmO8RxZ5vvzNjGN7IpABou0\
    0iQoTZiGqVH6eaMFIQ1klMhQOmDZRQpVO0hpPrRjvXu4gmefKFboE8WhKG21aHlfq5Cojdppfe6CG3hKqe+yTPsyc8jYKCTLj1feSQ0r8TvH5zyZ\
    e2Cf2NRgeZoBzGDPqyYKxULhMDtmDXIpdbTE4VLOFB27MZIxjoXPhdTgkpoXEcVwDuumsYa0INGhoQWpHo3TVEHYQoD3iZapeELUL3zg+/GowZSh\
    ZDfNcwjMsVwcW/hfaCjDyuybfdTGaQ9lrOkdO0mHZ7ViFylj8KQQLUKNM3gLNvBY60gs14qTXCoqb3O4Qmv8sKSel/V6K0MssgDylg6jvVqHPqSA\
    8DTHoNSNdJzXreOl9Jiej8MURA/GgDTHuSq5/4KbGsXF9fxTfWlltumSr0hbdYZDOzQRXi69Ss6RxNv0IfoUW+65XO5EK4UyJRrUMbygMVDH/MkX\
    yoByrx6kyiTHXGJIRxa9RHo7jm8mubliYgn0IYz9lYZgLkyxe+0+a6Ng1W9qz3eSsSM8gd+q/V4cWs3sg16rr5dWD7NkKV1+PLoYG+bauSE7HLfQ\
    zV6eWyXPRMUKRzKovC1vTFm7grAmiDmORINXikM3DSjli8rtdWEsgVLiCZsv2wotDbF389zYUbiPR2GeqjuDQYd4g6y8BzmFxIG1Js5CPg9hcO0i\
    ATN/PI4Im0ozHKPTnb96NmCQCoWz+k6voduloSN09Qz2FkwsLnypUIKNgrK7aSft8jJ2Dlg+g+PSfF0+zFPqJe6SxOP1sIvW8OVrG7my0nXm86db\
    wN5glJGitFdGRsro0PAZWkZ9pd//iMDRwbJyECiJiy+wlS0jeQt0qrdA54gyLF2JtdxjDnU7hJdnbhFCMpLeCn0jt9OryT9KlICF7F43ubU4MeIQ\
    3rN0X03VvtbGE1qTWCHUgL7Jev1lTKFaeIpeVFj9ZeR+ld6gN+ktvcy8Te/Q1yhKF9A4+noe9vhT7zJjvMtMIPe4rJMk2CMv5kJGMEp0RhlQa6L9\
    qgnuDrZMxWhdSTdVAhNINGAlVPNKqHNoOq/WUVnx44oEQuMw5id0U5Kh2SQr7lXDRiinxPG3lYrFGMX07KuntVBRmeCzDo1p7Ka5soKLosEKWpSi\
    JZUhEMuYlSUM3ndmCrdj1CL7uOBTZkmp9/N7K6SFq/ELflR+zwoVgBTPir21NxP1HlMd05Y8QmXwtsbx18foSotdbFFRYJXQ3OP1UB/sDUPBZlGc\
    JYSxwzSnPt0uMpFCOVRzef2cN4mqwDbKtmxlAHTK8/NWypSv1Snna8wxAtqP1+P5BDqRTs7jIHiOJvWfaoQcmWonR38W6vM5CquXxowvTSUicuX6\
    UuTmmb8YZc1foKVD8DzeQW6SNT0nY8m4Rcs9ExXv2x0wkUlx+TKDvhC3CJ4pmB60QHRR5VoyQ1pyn4rBHIEJmOXOB+ckDiZUgDe/Fp5jthvXkqI1\
    wFDbQVteD1Lg0UAx2SCDu8w9DukTjFuxRWAWfsGVAVKOoq4+YNXVT6YW4DaEvzXsakMbxDAQnxinhigaIjyMtaK5+OWWn/6hICafozOVWr9a7Syw\
    rb5Ihs5ifqlAD10ght0vxN21prYStV8ClkhfCgKo9pe1pxrZbIV0OVcsfgdY6OX5lp5/pnvUkUr8/wujlLiFfcyDztZFPUHMg4ptxniKcc16iwaN\
    bbdmsfF5ojsFLzoY7y6ao4io6Jj1UZPOzQJapLQEFG2iqkX6TgYRS7gY1dm3ioVcQ5AF3onIISlqw0VpfTvI7EI4S6SYfWajpZk1sSEnpm7RGQwH\
    UgTL9HRuirlBC/ysZbyOIy9D5JVinBOELInopqsdawXqOpEsl90fxfIMcrXS9JuIAPeC8lCzqpcalPYTRwiGQ0E2YBh8MhFkkgd8QuAM/Vh98HxA\
    LQZ8ooVwyIj5Mic3cDIXLUqZnjhwwHSg0PdWPHBFkgkxn3WhHnHaH+VUHC/VXYSoOwZWgt+AIr3xMt+fjPvFNN29n77Iu2aLreUBscYIDCu/bFV1\
    NCoEBMSw7En/gs3j8BfC9UvrW3roCUzpU61QQpJgI/3ZrmToaW92Jw6Y3RQ9V+VH1VXZ0Ax/Uia0izq92fxKIn9sGoNI8ZqnQ7xLQoM4U/eDXuyL\
    OoCsx8RrAYxgtEYLvBaAEIs6o6HsApuc5IjLECGLq4v2A6js76ChoFLjiyhtAyHDpuqir6Io275nk7kVdgfbGIsraIvLXfIJv10gCVZ3E+zzATNH\
    Bp5eogN8ceAxh3/2516GA/0/YfHZKj+ilWToXfrGgGUxXt8XhvNACQD4Zqv1fjvJ01eYofdZhvqHirgZ+hndqDBkAlxVt6Wr9Ofd9CtDfdmSbrLn\
    kxhtomfoWXIUWvxWCpmnWN9IhQXNMfB9xGMCDH6HvczeP6l3Z99FOZy3lCO8mANh0V+l9GkUktLH8ar/Y0C4PHkRyfORcHX+LUP/cXtlM/SmjMki\
    4PfSfQMLNQHbb9WsMqLGZEwQeDcT/Yt11IBQwxpwxkRYgVqVkkTMUPzGGGCbalMbDNMTcIexjIOpMw0In0G9ZjgV0Cq4I2ggOU9JC1LtSqUCcc8U\
    9Pd7xC+2czWWb9D6eaEOczT2PEVctxpg0a1gac6qDA2pzlgSg6F6i+Jh5TT0kgjnjpDfBvxDeaO86uqVf7GokyLYhL68EpRWGVZOmCLVeGDkCvQa\
    VpoLbsKYQ+5EaI5wCOpJ2RbibIJvPma5TzEjqJBVVmsxQ7WY0qFgxXWXgRa+Aq3XRzZ8rdZ0I/UhckgPtbSn+dzhw+3QNrQ1AUHhtiy540hq9xro\
    U012nbQki19dC/kKH2l7LOM1iMvrezkCLjn4YaRrgyJdJ6GQU0S28XOKdJ1JZ9O5eUhXHcpRmkgkYqcz4uaE3dUt1LOclBpSqjbfi+E2iGLmWFWI\
    yXtVBV1ocbSoC0d4fRUMBac9JhceDc16nZI7VsbB9Pw425+Su0lZhobDpBuHgECB9419GUqkBG0p35y9WMxFqJItMcRxioIrGoiAHZLZVqJlmkhx\
    qdxyrcEvY3VOLsJBBDyImiPbaQTNlY3l6mwST7VsMW/dF8/K5204qHDDQFTns3kaXDX0GmGBWgmD20c2R51M8CgeYGE7GKEbnxmiiN7W9xyQxYVo\
    FMOiAg6chHcCvJO6wC/p4u0lQzO6SITV5zOOvADXDhG2FTFLcC/gQRxZ1rTb4BHW9ipijmFDIHguPx7+Te1YqieBeGIIB9J+qAjcw9LiiLw8vodl\
    RiC72kU39dAtYr31NlEfemc7X/lvYvTyi110D2Lua2eB7w4iMSCepoe76LHs0thOx+V18Qnp4rmKHhzK3NspeooP8x099Gy2rXAWtKdoZ9seSnF5\
    e1o4Ifr3YgIA+iWILyA8Fx1mbssSwQLQp68pBXwhLaFvwPeeJR/8i8W/v1Egggnj8prybWnKYUptXooSQXr8rh8vwdb7QQ/9khuUxJj8mgi+1Wn6\
    Pc4HzMs/euhf/O0e9z9p+qglgVyfojW92mmDf7majCM1bVCgOBNXO+OHQCW42aAdqsswCeKxlCnh8vhTdi+kTITHOWXcWHXalO9QFSbypFS8DnKH\
    akCQ60KIzRQWGAACqW2S3gRHdZrKHlPdjifytKkbmjL15WYkVJmmWHovkTGT/CkzI9vsRjNbsy/Xy+CUmA8NtM2Yww3kx+yUaXqdKmq4rXjEjyW5\
    /RmzGDeNZNqs0HZakBpHqYeY5gGDsU4JTKN5qlOmBRLm5tCFCBxflzKH2SuMWctXGHPkvoZnhLJdiW31DXWf0CpccnoR9IlJBwYB3y4iY601mvVy\
    ih4l9Y1ROlE1T2hcJtgcnTIbU+YkPGhj/ZmzsoOwyZzjZT4Xmfs+xuHwPS97zn7+f055oWnWgT1NUaDxsd3movbml9HvSxdw6nrIJ5jLMRtXA/rV\
    gx3Yjsz18Veeiav5rxjFifCXZFcHoJrNnDaEzE3+pX4AQlkPCPHPLaj4NnO7VryIfPq8KkOQMndYHaqbsdTQ/ft2eUVGhQ8FcJa0tA7PNeZ+c4QW\
    GNVzryRWlzYPoDtbU+aR7CBuN09oskSWrMDyhuZJqbw+ZZ4WXh3znFarWlKRs3PA3I3Q2+NgydsXNqj2Vk68i8Z5VToeFWQyRjTdQaUxnZG06RlQ\
    5Ytmr1flPimhXgerIsZ6efcTpc0rXBj25KvZLr7ef/b1qUsbis69gb+3eIhT5p2U+Xp2MbxnvqUNbVP61iheDGIZzhRtEWqX+TYYheLdsMVFCbbA\
    nLAEgxANowY5N0awK91QS9JVmPXAYsz6h9x780OvkvO0Elbo+SPM+wdtWhs7qOLXQIOydaCxv4fMgV16f+7QKRIWvlqql4EZzq63Uny9CMrha76n\
    y44bgH3ApsG0BTOpVDZ7ArX/Y4Et/EOojewxn7TH6gXmm95r4ynHAV4RTzuBtKOcoeQUmj/lgIdTpD0KWoV4WhSAh1OyUOyBTeWhb4g1eFtpqHZJ\
    k9ZtVuW8FU4k47hiGCxywsNUyMk6er/sy0GvUgp8SuV+vxllwh8yamQ+51RmZ9ypkpbMUUUHE3vMP9u5FdnOOGknCj6vlAMo6dSmnAZ4R0PdsRMj\
    Sjnjs0vhj+idHaPRumbLpARnaqcz8zFpaR9wCgTbmeflGevhkQXQ0KrH/sMDc5Uh1yKFQHkG8nRIsppNB2mKPMxXUjiLU87ylNOaTbfGOVzTxRSW\
    DeOzUavPOEfM4zmoY6hweS3mICu//ZUDQEuftqTCWY/UOzXlleYqb5yPlpR7su83Pc4x7WlnQ2uSt1W3s9EhWc1so5LdbudESzRnSyjOqcxb9D2+\
    MnU7ZxqCISF5z9nvnJNyzss4n7f5OeUlfKP+Ws6WpNjzrqYNTNDE34ns6nhOIMDZcfqe4xzHiz7knEY0TqwQaGxuK/giYecy53IdMVdhZhCj41wh\
    I4PvVzlX63fvXsUjr5ognWuca/Vz3jupc13KuWmXprjduUNTVOuxP0gQlHLnTqAnjJdowi/Sek2Y04mt+IGzGfhBzMMMbA7Huce51ztA/HpyKSBU\
    KOdBOOe+Vo7CSr+/gwrjSeh5dagPsE2iwMecx7XAiVpgNNnpbH+cIujUM3XeTSDjPLfTyxsASGGSs7PbWjF0esjnvODsc14S38vOq85r4nvdect5\
    W3xfcb7mfF187zrfcL4pvvecbznfFt93nPed74vvh85PnA+cn8mLbxDhnzu/pALnV3Sn85tg2HyiYOi3eCD6fTDs/MH5k/MXipp/Oiucv+auEHRY\
    HoO1z29yL9AyzGHE4J7VN0Y19xi9VDjy+lwWDJMLt4KGeGWflmP6OpAtM3UL1S2S76bPfW6wbugi4QdwyzxGDUOVHr93FQ3JVep0/h+ZDnEOaDpk\
    jOLW1dZCFMjkg0Emj67JsKW+Br60jNBmsEkJzfRrpXfcBHx6TJnv79uyRkJqcYrbuN/xA1ksXmslUEd004SctGCapjXCU8Yk8FntLjg32JwjDAMj\
    i1g9aErRwg4aJZKxTZ20tIea291WcJnxQ/Yatw0/KQKCcTTnZ7L9cftE5H42zaPj4dskgr0FomJvkOmlSpWNHhzi53vH+nuJ+kT7rN+AlH/8x1QC\
    byBJjpq7OlHXxPHcf+PX1/YfcNfi8vzdigvxTJAFT+ugSXDOBo8QNBckpeWFaHmGFUFemuIL3tmSixN10xU+QsYoAtd0kMtxLMVx/YMUdG/e2YO5\
    QNqGDN3aSSDPbknR/fykz8lkhJpqOiTvVqgC5kgenoc7kPfxnZyPK+domOhDC9wddthQVEqMVOFTyiqDrJJmdiMRx9lkdmNvshbXP2brNadHP6aZ\
    GBZneOFhcMjoi2T5QH4lQy/qhuEVujcYFpaAfXkb5p3cw+IAxVmI1a1Y3I+OpU+L4f7MkZKwTsFluVshRCwVXoXUal3+EnZojNQzVjLFtXQ3Bkan\
    LaxxM2kf4iarvj9LVytZFKJpmlXWhG5JtvM7N++9dHD+e+nAbgm5wtEYkCz68QGVMKUgon3UtxlOcxQFLVsJGlnRDGGXoR38/LxfWIG6qd5QS6Qw\
    ZuVtgqeD8fPahT00vd2dia3RKM9b2GANDWDcsaB+kZRvZJUvRngpDdKajtDDb7LVX7gMJUPqICFcnvtpDYvcHIHFgWtJPMPcU5vw6RQ+mH+cK7mM\
    73slsp+IH8TyhY4Ci/o8Vvn+62NVYQ5a9eVo8+zZ9VVVqwkP1VGdzm/3KartZrKlvCc3x9kElMAjmOt/nCptitkYHFD6Hs/DzA7RUYJkjTS6Wd5l\
    WnXNrZJ6JmuDRh+gHlSy2hBUPbOAg3CbKXpGR9MxA0papCyHo5kwfTOk/aFGbwN0XOwnYFIp+lwHlfTQ2e3uuZApAe6jLdSXnpEhujBEGxB1MX1+\
    QNEpvcjfGIujHW22qZe0JJiElKJrW9lzM9TUNvoxrJt76F7lR9ki/CgAOswtt5V/HnYfS9rs26GTNkPPup1Rv43YnaIMIriKHsREkW+v+2VIx79G\
    5T30shb5Fa5LmZsOyZoDu0HfML4eoitABpJ/98pAvTiwN2YxheSMe7WH3sP2/nZLooe+Dq7DSByD1knfSdMPYfXLNuoDsImyrevf8KT8yZr7u5JZ\
    MP7By/nrtsNRv/sR+vYJvzztDTxMQE2P5mxsAto4SPfbbhPQAlgb/vRo2BZgwo2hJCx1ggc+6JvMHO+FHFuSMoM4UM6BqpSBnYlqZDF1vE9eiwbU\
    dwmuusNzI3EGBXppZm4k3sM/9PSfRMyGFMqPhgcfQmaUNaBZcOBvkncyeNkPVKaobqjKG9uzrYFLxfZr+myKx6gUS0+kVbH2tMlZA5eFwrjjyxVk\
    xnHxJiYFXq46aNfiEhvXMeSzfx4GVyehFeobTYL5VsZxLT1mYnssYyAcMh3SGSkzK4m/cjMXv6BrcQOQ1Y7gXm2KMsmxvDy6aVeQdFMU1JxMpwzY\
    EcMVra3iB5uFrboj4smyMZGMWb5TAfDJZuWAnBu1Q8uAUR8CvcHXdptVARLOUQN+5KR2AYN1JHqQQGTKrIPoK5qPJBLSbnDw2J19IQ1suCwiY463\
    rBAUMieYE3F4BiDXcQow3TB9w5yaO21oYr62yoEYLf4KPdSxiEpyooK+uHdOFR3AuFlBXrgQ4aK8cDHCfRRtHYTIbmiwKlxxLJEdbrW6NZ468VLp\
    OQm53bE51JTZVIWHY0VgsILGdlHMOomYOx485gz+JzP4n8pChNOzlpZnqqRUn6srzULubIrZXopqTTGob/nZhHNoriasVQM6ZSKUV1dB8zZmqCmv\
    zKW0TJPeQUHp0TlVAU4LrstirV/0Oy7voAicRENOE1wIWFwlsyaVVgUaYO1lJT4FsokTUkyigpo3InoYaNG0HFqyrInsqaB88fqEEKxDemodKbeK\
    YHk5I7+VrGrZoXZap637olL1j+ELYtwar/b30IZ297g0ncB2yMEtD0Np2KEt0CSj3wbhW4JVmeu34S0xn3y4WDO5X8BPLoUV9q1DjZeJO4+uUPcq\
    bWER+Y4L0WXrQ3TNMCQDN2g/kcEJMR96Wg1EQ0evGuPDfZ4IUQmchfBNB+5xi0O8BCbu8vqO/kVKCyIO3aWd7mu8gb6otEi6Wx/p7kd9D4iV64c1\
    7VGIfQTb7lF6nJ7Ik9BN9xGYpv8qMO19rtVMZRkq2k9lFi8tT6kiZlFKHdWkq5VXZrI7FABCLgfRgH+yCB6PdcdLjK4b4XYrwCXQPsNZUDJLkHF/\
    Pc9+sVkInqQ8PvXDPhPpdv5vkO4HVcHbxXF0J0NDW1jOox4viRmWjd8bCT9MoQJQypMZnrnpoChCb2WVnzn2S6D8MEWNWNb+XeyZgV7Md5ekGLZS\
    SxV6vxqeNhS8brqIyh8DhanxyvAeOo5ERXuGV+vpdurPlrkDm35diOpDdM5SJrf6+U33PDpfOzVBr21R0G0rKAyVJVwtSE69f09WcvleUUjo+ETu\
    VBfJVeSjq+k6up5uUIh6I91Mt+a95F45ALEd+DQ5UFN3VFdGSSe5FcJv8bwyqnvS02X98N7hDPhG8qofnV0+Y2mcJszpL4gp/VL1EpblTJrx9GAh\
    TXVniLHUcoxGJ2sgnI/Cl3T0/lMVEqywm6ksECTDxhm1kLn6eDwW273ZPXwbNVgenCOEe5iLEOuG6yBtcAzeMBVdWGHRhTFkVKVF2cBLozBu6KdJ\
    ZDxEZGQ3bVJ9Suw/1fRh6NWS8+4YdNQBCD1O3rGoggZK3ulL8CntG8MEH+8IjZCbO0KDD+eoL0gzRIk9ODwll9Yhh2UuXKqWQTWslkE17FkG9cLI\
    7Vppe7g1iNcXanFxZIrboDBuhErjj8R3dkdpeLTkK/Tkd8b1XXaxCt6Yk5/PnqCkjK5IZi4kv6Da38a0NiLhPBYfdCEsuBh366XtiYxIYtUy68gQ\
    Zh1ZiC2LCyIk1IV0sx5M7F2QmY+7bjcdy4zamxAjbFZdIiy/KUNnNgYTeNZmZeHRoIvz4yIfgN2lOSDHyQBSroQ+oQ4a4lbmpbrRY/wNxxCN3XMr\
    W+pkxarD+DytjLt3ScU2v0e2ZBOeuN3YlXm/nNkFMJWteDIY2VfAeQB8UkoqWtpL5gAfffYjYj6mVfhlkDtSVNyNo4L+qdlnOM4s0ne7AyeRKnnh\
    baVtOlmLETI8LyIElKKHcPtCj8DpssPtVA8GEl92d1OGqTIvsvDWvj30MlGaXs0CgtfpDS3xURVauIZf50WUrZDth6k04tEyQ/A0ATQv5jPz3dak\
    zFFDErGLMT0dVMULwP1WmvBJJj1D3wEehvReCRVUuhELhrNIbtC732/nUJp+sC/mHzALpRQoo49pNsbhQyBEiP0h/UhbPABUQLehLtKH9d3h3yga\
    Ftzox46o3cbTaYXG/CzHFD8PIqeNfmn7L9F2PmJ/jcbvxBquzu/6GcDDitD9oLtwp7sQxq/AcGZfLQ5jzv2/8M1lRWOAK+AV/S+HQP7jYqMBuync\
    D+2w7GyT7bEQ9fb5/LH93Ojn4j7l28xTUb8M08S+7cDJzlYBOXO5MdpmHXA0jm1rO8KpMtb46FxgNffAtQN6A5s+GxGi3/Oa9OliFjukeI8uR7yp\
    7sWoh2w8wvI5RH/le+X4fvH4hy+SuWANAtgTB8k5jwJ94mW+vuTBnscVw9sgS05WHmQk62VOKtE/nrv+EKWZoUC80wRSpihjBoG5vMUOiGbYhGmE\
    vgEkTsBnB2eXnH2NNNdE7XggFCw9XLcz70Ry7PZdIt0pyx+gaAMVAhE4R9s8XUmLWPUr+HZajaakDdgghu9swySQsVQqr6YgmcNQCMr4Hh2qZeS9\
    5oyyjY9z420HUyap7z9mMp2uOSrUjEc4Y6ZUmOlnKPnIzFQrKuC4BrhZZBabJYq5PoDYpbgoLjMrzCF5yMnP8s6q4ICXgiH9jIromaXh0gHcVI5e\
    9HgW9arXD0cZwjhKNeMotYo88nGlCVeqId9psW5q4MN8PDxjDKXYiPhw+Ceyf2ozfI2GGOh10rx4WiQ42vpQH6ZaqpyW+zEFpcnvshxGBR2+kdVY\
    4v4lQK0WeoFawDFdzIpksd1s7FqEjjdCxTzRkFt8ult88rUgui2soLMQd46haxtwSJ3PmoUZZT0nIaJnGfpCAxiBG/lwqo6GWLqXFRffBJrGrX5q\
    6xcbGXzAaJ/G2iY0bKwKAFquhbxVYxhRdxqKhvdZD6/kMbSP9nl9LwOoFM2Hx9K/6N4QbS7MoT/+X+fu9v2x/P8Thjl1K9QmRZV3n4+KO1TcAvhy\
    BsKCcqevF4TkNCWUHBtj0/MjEsk0eG5dn5sA8ok7O3uni3dGjL930Sw+OWaB6MR8cj20qJ2DQCdxDRRsYiUimyUyJpdeyMp00RHZ5dVGR+pt7wsI\
    +eEucke67agBO2x9K/wb2S9HaHI/HR9PpBlqnARzAxAsPs0jrSbB8Q0JYcgFZ+jaXeS3oJVuVneYureqy5w7d9onApzfd0UR3Ex363D4ERombXpF\
    X+HZWuzKDDi0qAM+llnZxqpxHrE9f6zAM7d/RRci8eWJGL4i8EQF7WjCpTwm2kXStEvEHOtQVIaeb0rCfCYa3t1B0ViyLk17Ieuoo/lyF73q34Fs\
    r+PvrS29LzHarI1OsiaOMVlQqKr1JeTjENCZwX55I9gz9kO52bxDd+sgb9M9vCmGNuL1KdcBJV08Am2uXuSDAuVXQtVizIeOcSegT4jZuqXRbiyO\
    jnCzFZ9Df6VcDeZaPI5C5SbaSyMVVu/xzJlrWFxTIqJP++klbe2dipyfimqEX4LeDZwOiwYY6gVAa78D5TLcpsYgiLngLeygMvcn6vPQUIwe4hmt\
    LEYpLJug4rQrufUfcHvreWahNbL32bwmV7ISz3K/HMR7GEWsMv+Rm8XP6RfavFn6BpsExPutoRZejHFfPNIIRsYU86P/CwszkdDwR+BjxApV9eRs\
    TU6LyTsuTIXx63FhTNCENMXFenc7lLmXwjhPCx8X6cbl+HvVsjJOBZ+KKYfYMr4OfpzGImoG76D9Blf7lKnBHQ/OsDarMWg4awwaKWxPAebpNGOs\
    S8O092HyjdgYMuMKUPP3aaunx0vZ0uyohpkPJb5Lh0wgezE5JqHH3BTymalmhplprOo4w6bCzLy8463lMzSfD3xa8nvKVeSLQrx6lbmpwO4qx/GF\
    5ZtgIShIjg/Ve7bQLY2kXqUYdCPwjWFlvt9so8lsOoxxkSrsxBj+cKuaIgpSZ7X30Ox2d26a5iMaGM3SNK3sS0afZQ8yLfwIBZ1NXuEzscOnJjkU\
    +vY2inFVjX6ui5HBGH4EaxwCkVKxvwv/UJx3faqYT4VKJ3At/yAZnYGjXCzgDfvVTGLeQTJjAH/BwXmuTR6PQTjvxW6Y3jTdCCv/iIT9Vo3w81ni\
    BUmjHIopvIxLrgXkVxQhTUmejAkxFeqcAi308M9gpuhZGFHoiWNfihazg96s8ASKW6hVC86R7+9SLdWHIfXqDLXNxYIuqImEtzHKAmGT7RSBDNqq\
    doz1Bjwn7WM9V3jhtI8WlfxocSaPcKA1iXvF+Q5xzOcZe/8V9oCwlQ+lS9S9lAxdLkMACOAyX8FGz2x2iNUWstYRRjvpWK+lQaE5XSptvVDJVe18\
    QF6Bv6vTdF0L3JsWApEZwnqSb9sM2IuYO+HfLKgOx94L2FTEb44drF6FxcgfROMlvZCjoUk+0YDHPAyUNhGNEiNcFX6KhMuonh6jxw/QorV61ZoO\
    NmK0hZ8HX6Oh0QAKbkDJEdzupVIFmqKkoxCR3ILK4A6vulLy4aqM6hgelhhyVGcc1zFHKdTD43EUW4gzenuLtXVDT7M1H7CV4j4kMrZanr6dgOq3\
    AyXdQDdqSTP1BWEoZ4vXwBJZa/IlqkCTgACwFVuzU0tQo5pDQpRuQqvIYXLwwP6bkUrs/JYq4+9u9PNS5P33ItZiYwBxr/B98BQr1tYQDemCeY0f\
    F0WVv+9F1t7/Toa+AalEXTzfr4cIMCavvoK+e8qMYJytB70f9VcFEcYA/Igl0l5n7QuXAJR80O7+PE2/RFW/krsOzA39AY9J/Cj5R0MwO1QVVP+m\
    G7DlWLitOFrQycwBf29jUxr/7uj9azTMvuHd9BGLUflS1NuWWw1zGS8Yq7e7Cn+I9kLM1a7WWn1ly/9An9As+F8TDRKDw3mK/E/OAyCBgQopGYB4\
    4ZKDCm34iQbYcBzK8wu/o7YrqhlIDOONUt9No3kYEvvZYsUkwIopjDROStO0LpqZheSNDMmllNv1KfBwd3ZzBVsWg3gLQBTfNpZh4fX+kTODHl0A\
    MvEHMdZDtItJHkcwWRr4Vidt6KET292T03Qqok9PsXmGszlB8/beTpGLG0cx0dNxgUAlrHyfyAyNZtfAi3/srv2YGvBLRGvo8FxnEYNmmicpSKVw\
    yWvOA1gwNvD5BRC4llYLGf4y6LIRhkq6iV9c77Br8RFebffwWlzfiIcQNtRwfzdt0xS8Sj4fLdAUjzSGbcmPQZVfJz33GPMedLW76TR17+PFtYdT\
    sb3YGYX5wZdnFFcVM7qXqCqsB3n+VQAFJg/PjMqSfBvJWNv216uKU/TeFgpCBJzr/C7vgWujIfW1V/ofpKHZgf0BBpaJ8z+yI4sJ1KG8l0IlOYnK\
    9X783EzCOMAyvAV5sXA5Xr+NOsC3ED2iX1s+I2dB/7q0vEBerKzlB2kr+fIm8KcS+4Gst4XKOze9h37WnqZftCaZ16CM3kpC03ijN41RP79F0194\
    It1/Zujf++mfKfo4y5RMSpR+hG42Jo//6JA88UAV4s8aT5VYxYj6G00tjqWt4dQy3SC89TThl20xdDGaVmwyVMluhqorcGfN0AgO+TM0Bm5ZHF2J\
    z+MYH2JqIUxm0wJ7kVxxDYqeYj0kAtnk0BHYlvX7dmAk1B/170NDh1EbHUdTxT2DCP7jxTU0XZA3HLGHGl++5NmMEM1id+rKkAi3Q5WR9qhC30HC\
    PTQfU7Bgn/Z5YR6f5SJyPTAW9ga14LOMPMIdeKF2+tFMHAFlnpFHfTOIIjxUl0s11SonhogdiFlHt8FlXVxdFGdvUrwTeOIm8aRNUVRKFCTkCpoh\
    BZ2lT9dME40LjvQYLYplA/vJB9k0CQF3WiAnZQ8taY+JTxIsS9MKfLJCXDOYlaxZhbjmY8RWwbdahbhYpH1VASIOozUD2nGrYsznscBlpHirPOHO\
    jyO0bgd8sDfQYGHOMVtocIZOQODUTbhPWp0ip+NSaeAgdorYaN1CUCEaStH50IIqPKZaVnZdzYuhjAoKg6Zyau0OIm1miPzlIxNNRg71L6g5s3tV\
    O8M624BLW0V/xQTWJcCEnzpGmhC4rs4+zFf6+QvMYT2o99MNDH216QWV/uBDva9nw5oi14A4FXzC5uuu4td5v1nFl1cBIH6O85NjDGQzPqRBuMNG\
    worN1PZ9xMY4WGJhWNQC6fcc2zq6nP1+C906IH81ZAyz32+j2/V7Plv76Qpm6A7dEUvkZubtCLNpAJjJ7YiFni46VXtmv+i+qNdmVjC6PQhTy8Yq\
    /WmqwF1roKTqSE8gKsvoyNlGD8iBO4Tm2Kg5mlgoE7kSogZzujszRbg+zwP2NSlDCzK0jL/lQljdzSwbjNJX7bNqWIwIw0+iwwWEC4kHevoOLxDw\
    MFirW6dQNCEtarEa19r4nDsa/H5byJVLJN6/26CRHOYz+JbG5OKgyOqcpkWrwXuhuoRQJX5OC+bwKGdPPh518PvtQNAj4QLFpRxNCYqeCrME1LBd\
    Fa+pKDe1mt9waoXeVrfLe4Qeokzo4/XWGGWCKnDyGLsZYU0QUt7kXR7PLBo7BHmneXmnquBVHXOevIZq2QVHgHUa08C7TP8ShslVcKGWsEIJ6BO5\
    VqiydRdtp9ECrBBGSRkGVS3uoTBIyzEy4WuVk9lj5C0G28lygV2rtNiFeuFI2k6NjeNGjKeuOBe0oSUGdcWAJAk//6KRtuRT+zQzQY6oODQ6sD4d\
    WCStg/5BdhuAuljD0+cZ0lUrikIBhxRMfkFyX6+5D7V26aG/yicvHNXgFedlxVbxOqgItnBuhTbQnTGRqpERrQRUupul6OBusdPRT1gmTstoJRH+\
    WtjVDlSSX0zZ3vEx1YbILIEJMab2FWLNTdIu5WRaMvSgZxrP0GN0rKbIt3se7abH1e55bg3T9LxHeX++ent1w1QgrvKgKMjw8gc8U5Dcjv/NWoGT\
    Z/BuECd1XsFvFG6S9VB102BDrO6kdj/Vtyatbn839jiVwI/oiWAzsmzUaWrc58bcuYAX83EUtsG/xPPXu8syeAv0uy3WE3CHuavYE3RddzV7QiLi\
    nQRsOQK0fRBmouEMHdVYwCxUsWgY4guNhZDzZn87mgCpyZOI0nQaq3Rmzl9txtncDDT83MaSaIncHHFW7aerG8FucW17tCQC5ogbHUTeup/u4GLv\
    ahyE5HdjOTRG4Nmaokemg/noyXbc/iKVZXvoaa7muUY3xg3qbCzH9KYaK9hujh2BvWl6ubGyh15h5aWvNlZFq1L0Bv+8DcUZF7b7oiWsNgNkXYiL\
    vNtN3zHUOIQ1HoIQ9UNerBc2Do4OjsyJhnfTB9HSbvqln6KDonim+210cNTFHdUhTvtX0XiIcv4RLYSpXPFUqqeHPtbGfNpjDNt+8aVNMJuqAp5k\
    yhT4ouXdpsRHbRJA0abMR9GIP2UqoyHoQ2AO3EAsZRqiYfb6k9YNJqIFcNk6SdqM4caWm7HlBgkTbfiZiKaaqfZibBqZfE8Bse2Ae249OAauo+IQ\
    uSEz28aETE3uH60B2iXP+5uIeoGnR/+npMLHfTUU6YdMlQnRk2IjLx2iF0LEa/dHjECEaTd1kY+Ks7a7xOyqY+ZRSE1P++EeLarWesz8dvRkQdos\
    aQ28aJa3+3rMSjw9NiftSjOtRAn1rkbhaXMEptSmOTIe22PWDfyOuc4Sn4+hY3UTjlMoWsuZjiZqKWfB7eP92CXtPvjXJDLmpCxj7SHUnGu/OUPb\
    fyaFLGVSacPxlDmLxfbNeQkVs4M094Va3yhFZ0rRu4uqH8opQNOpCgDUNxlk+YK5VLMAfqjGk25zmTAUoYarIb7doVhan9yDJfct5lZyvJbeJuXM\
    VhA9PAkB7XJz9+NUjkbci4eBTnNfxjzI3G5sVdcATmqByOcMXYppRjcfEx03QbODfOYZs8s8L77dJm0y4us2PeYF8e01r5gvi+9V84Z5U3xvm6+a\
    r5mvq93cd+lj881gGOLK3zbfzRHEnc19mNGCNKQfqjCUZcK8cAThsrywe1B9GWGiPNuJy1jKQ+wNp0UhdF17IFDQyXJHY9pxe02DoRuLxy0GajSe\
    ybeg3qZpqrz44bmP0Y3ZenPhy5kW2qBUncp4TNS/xCMjY9au5zK/d3JiAXnJ1fx+IiPmVAEo1igzqJpkJaP8r9UHklNaT0fpp1I9RhysIvmmYhrH\
    6jbbIKmu0uv78WjT7G5W5LUQvlnddLJhO3UcqyxqJXE06YwMnW12cgo+y8/3Ed/nQbEBYTYORXPZr7MboMDURxwl9utB620zO71uYJih3MhfICf0\
    4ZjJM+ksbXW5WoEL+d2bISemGwXI+l2a4GilggLhBhz9Ig8R+EVty3IDNcPK7PhhPgE1yL/N5NhQLzn9Pvi8ED51KIvkQ6joEeGYfVKvG0/RDnqW\
    ojSJ6ui5PB1GNQOJFAOUJjsHUUh+mZKg14hC8pzKX8Fg3WoX6Ggd08hH5WkiHC6aCK323RQGGT8T9tM06BnCieGpIfxhTolNlEcjodSe0SL9A88c\
    omGyd+erku7DFB2ew0gPqmSetCboBuCgDy897LJRPn0oHAxcwFosckiqX2OIYY5W6gfMKcpD+t/4X6ygIlySFy49KBF1oe7kIIVlLxuK9uUDHFpB\
    9QMeZjQZ7gqeEewYj3SCN+94QGhh6u2rBlDzrMzqsEtgUObVRk7aSoW1kZO3CtWS+U+X80j5u2AHV4TYW61hmEPtLKyxb4f8blKG7qkKzOjAHTyc\
    DvN6874+mFyWobVNVtXcUYawSe3zzZyoX7bpfvpcq3AAnwUOd1tzgzYJbIjIW7cJ1HJc+ovYCMyFsL3LGb/ASMp+e5O7HPvT60QJG4xyb2Dt7jEf\
    usO0ET+tw8a7VTuykEK9NNgKnlMIJzTpXjP4+5xEBPCm3TcBlr4ETYhuDWKXix1qh27X3XCr9Phh3T2nlfmuNRm6AzJjm8U2grAYgLsg4T7qhR9H\
    mEclnqigJ2GQOkBQqwf7Zc9nqGs/PW+1n/eAqAvK7evd9I7DI9UYsPm/yWDr2zvafDtEdPIkOpneV/cH2s1KMr3KFindWsDuj/KeA/6tGkaNqkR3\
    PttGaUGejVJHLZR+kYJKzUpRxAUmOkR0cYj9zdmgjQHfKIP88og12I4GAV+7Lw7/uAxN2M7M6S/RFLz/oD/TcODDme1kaJ5l85hM02ixukvVXa7u\
    Sn6flYtQoAJ42vSPqRS/Tfj7kNhkYb2chC1621iM/PmN/pOKb76Z4bU2LeYefrBmtsXctT5842i4PkRB/rIOsQfL0ZLIwJiwu75fLtAfWhPusRna\
    uJ82Qd+pexJ04YN/Ieq3wgenizJuHAFsbBefLwDbC7iaEu5VGbom6d4gwZu20BCMab+iMZSYn9yAzBRdueAoBG57NHDYyGgMyCSRjGzRxbpYhmFW\
    VrFfDE2Wqqti7h1oYnM829IM3RVz70UTtAZ7hNeiwHUHKDBGjlr2dbdI/pux6DsoHPkEk9qnhAoqZOb9ASUsVGQDtIMHeugRVrEP9CxNT/Bjo/sc\
    Cm3rJMhh7253U2nKxLE/3H34EQVXX84z0jig5AbGvtTq8JtxHcKYDmEWfX6HJuvyn+4ld7/KtVp61NeZHvUNpbaGkGGx7ZJqgV1c4FnyLlC8VGRR\
    2ZJ35IRtYrLux2Kmez9F8bqAiySX6f45TX/d12d8RsH7N/q7FjTACsA/aPKAbZrJGql06N+KAfSSD199xm8CyqgRNGFTmMNLw1u8k9/3X1nTyg5i\
    Ayc3smIBp8QdArGTLqrnc2m4Xv8BTEflZRwtGYfpcnHR9rGYifEgDfpeCGdoejbXnIG5PBsDtT00t51zpuXej30jEQhlaEkfIYcaKmRJhv4lGUZm\
    gsIElqKVLIY8PA41xHunC1fyoGigdjJv5iXX+EwtVNT3/gVCMQwv2uCsdiF13dZBh5gW04owb3feMgyzfeBiYzX/Exh8n7adxrRwKCyhxL7WBChl\
    yRasp0TyMQonWJQ4sa+NQV4zHSbI7Xw6Hf/z+rkK/5+n7gXaobVUyAoUgiGai8spGcO/VNTLkE7jqBfrN2ADITpT/h1HBu6HVLgATgEuy8ZLjg8X\
    kzDqDc4zEjSaLpXxPkMP8SVsiwcCyk11BZaHM03Xgr5hj/IKPpFv56O8pFU43u7miC18RP86huD9NvO23LxUMTIxyO8dvMRGGQVTekSaoVOljThT\
    OXCavVoxgjMT2TqbGfN5lElGT1gTC7WYhm561qEk4nZzW9KGMrQnRfsT2q5XtS0DBOTRjKnCIrj1AKNxvB7wy2yHvrzQuq+DBIPKLQNGQV2DfQwG\
    W1uUzSNI7ZvY/aaha9GMG5g5vwHD4rWBMexPaDiG4jl5sDxg5U+TT3Zne5+xX9Rn7DEOXkPGcZXfl7cZtCNDP2IdcUGO/MBQNLhPfd5UdTNgm4z1\
    Nttr1kzCFJXmTxEj4vo+UoIINFhWFi/A/GRE9Au67wCdGKG39cEyZzxd9RmW7UarC9DELAz/Nf2GDGdAxpAiu5Dz/O0pYLCIsWiFBOyUZvP8hH46\
    AFycrPfDFTGRdW6F8zdD0/2VoqQ6eE2gojIQk4l5mIYmodgqvAEcGQ9SKfygcdVtvr/3R5WBSv+jVBCrDGDevCnjlfspVYXoP8Y4DcXCW/7+gPr/\
    RQG5J9xVbpwXwi22+nmm0W9YW5+vPSay7OUmnDaFzJNSe23KlFTXnjAdLAJDQBDzVYYSezMmAiZA9iG+MvRA72/ADcmi7ENZpfIsDtRtp0kYTATD\
    EsQrLVvseZ0KowFR7sI2dh5DCA5ADj7vEpmktXS83FrPoXO8ji2isFqEe86ETL1RGGJ8hqiil6IUGvBFoUvRQjglJf8hRzX09t/IV+rT3jEg9Qxn\
    fs+CKn/hphn+Kj8iRuEFz41zBCwO1mdMvKP35/JhOCDOcFkvPEScIGMmQCYBn6bs4gisoDgC0+t5QZhZ+VsbD9EF/sAQYeZ4UrBDkzTjdW2NVwbM\
    ITF+EYe6RtAB4CzAy2I/kTY/ORUGeSeZyZp3va6sJmRY3CrLMSk7XbpTgBLGVPmTds+j/UOTsgCr/DfYJVZuVmzrV0cBq46Yh7H1E7Em7wGjN0Qx\
    NmYZq0d/V+6nJ1UBmEhCOmYV+82hknqPnm+n95jV7WmzpllglTm82xzJJguPMXzVW5a0wMNsbEl0m+P1A+tlGBEN6KcTeJe+RCXM2xb1A850mxNZ\
    CVhA4cb3kupJxXOiinMYctSqRp+bsrAjSkEbETIbEWWj68DK0TdhnozsgoG2nBSi6MW7n86WYtG/m8UgyoR04eoolkvqw5XDaDmj3oy0NLOZLTym\
    17YnmGbfwDT7MfuJHwgmCDvI5CRSTIcLB6SluWgP7jhi9thHnt7tVXSotmecYjYVortXBEo6aX2+brqNFjVx4T1Osw2geKlspn7TIp2CZ/TbJjpR\
    rBeT6FQQPgrF5cLYDwCNZ/bjHw3c6mF7wQFKBoZ6yraUjvHZmntFqlJlTfrSLYZUMMNM/fM0UukWrGVakyWyAq8Y9bGYJzU1nKHJYAVTbyP4H7I5\
    F1BVnt3pRVLGU7rtzhLRVhyzIgK0m9j4sHUSeDNuRmGHxSUsCnJSjJ4dv4Bfq09hcFiHUD3ICiMBcoIAhhV0BgZMP0f9r/d+AC494R88PxrYx84u\
    4ZU+Dv8TfBdyLygY/pSmQUIJa3dRKXhJQ3kiS3RRmBy2vaR9/4ke3qu5n5cAkcIZDiQm2JrcaVoTOM3trhuW3XV0N1humGxN926nMMO91qyhoN4f\
    Sd9FVZQ/uVMVUQ/CAMXldrxIG3gGhVahZR9zq25iCkbQtg4hRGe3ZGXf6BDdzR8MvL3kP3CWCvL3iaYm/lUYRA/KEtoqvX5MZ+uiHtrWDiXHLd6U\
    PIL3D7q73ZfE+4YLpP9xvGM81U077TBMzh+GOGMoz7NIX3VC/N2OsruBvbOb3hRYpEPzVsLW8E43fR3xiZ3edA1lLG+idmi3tPxu26HxRCi7o/9S\
    M4VK23xJBLGpiAnI3xRNT4myohfd72Xo+63sfdn9Mby8bmz7g8xpGtT2/1goNvOZtvxTKN9n2PIH6E/U5n4/6WWZ5mX5nmSZyQf1X6GVRbK8TpU2\
    LkMfdRvTr5jX7YIY2mmAVBTgragobUoS0HsDtAGIwi5vEGZQaBCxeQMVFZTZ3oV/diRqKyaxBEqg/0eiQr7YDtiM01SOZlxkqIEUXksPZjSGISm/\
    IWMaOqGfxiRby81EqI9JpsxMnK878iXLpYijlZbZyN0z3WaBdG0/7ZKBwQ6JKppvFmNTm6WdZqUA0oR2/ecKUS/MIvLRPES+kgpFaNWX1+4H9Yjk\
    yi9SdL65hptvN5xtPGPQr1NBxqzeTuXcrWjA9ieZMW0723rM0e080vGMORZDXW6Ot4OdNpv2yUEzniaYE7VZ5UyNGSaviyevwnA2hcyJRP8PUEsB\
    AhQAFAAACAgAAABBAI96vVVBAAAAXwAAABQAAAAAAAAAAAAAAAAAAAAAAE1FVEEtSU5GL01BTklGRVNULk1GUEsBAhQAFAAACAgAAABBALUy9XlV\
    CQAANhIAABwAAAAAAAAAAAAAAAAAcwAAAGRldi9ybXEvYWdlbnQvTGF1bmNoZXIuY2xhc3NQSwECFAAUAAAICAAAAEEAlH9xAJUBAAC3AgAAHAAA\
    AAAAAAAAAAAAAAACCgAAZGV2L3JtcS9hZ2VudC9oYS9SZWxheS5jbGFzc1BLAQIUABQAAAgIAAAAQQAhTLjtdAMAAFkGAAAfAAAAAAAAAAAAAAAA\
    ANELAABkZXYvcm1xL3N0b3JlL0d1YXJkTG9hZGVyLmNsYXNzUEsBAhQAFAAACAgAAABBAIRaH78cAAAAGgAAAGEAAAAAAAAAAAAAAAAAgg8AAE1F\
    VEEtSU5GL3NlcnZpY2Uvb3JnLmFwYWNoZS5yb2NrZXRtcS5icm9rZXIudHJhbnNhY3Rpb24uQWJzdHJhY3RUcmFuc2FjdGlvbmFsTWVzc2FnZUNo\
    ZWNrTGlzdGVuZXJQSwECFAAUAAAICAAAAEEAPgOdC3KeAABGcQIAGgAAAAAAAAAAAAAAAAAdEAAAZGV2L3JtcS9hZ2VudC9jbGFzc2VzLnRleHRQ\
    SwECFAAUAAAICAAAAEEAS3KeQv49AAAKbQAAGwAAAAAAAAAAAAAAAADHrgAAZGV2L3JtcS9hZ2VudC9jbGFzc2VzLmluZGV4UEsBAhQAFAAACAgA\
    AABBAOtVmSpnbgAALrIBABoAAAAAAAAAAAAAAAAA/uwAAGRldi9ybXEvYWdlbnQvY2xhc3Nlcy5wb29sUEsBAhQAFAAACAgAAABBADuX/6C0YAEA\
    XcICABoAAAAAAAAAAAAAAAAAnVsBAGRldi9ybXEvYWdlbnQvY2xhc3Nlcy5yZXN0UEsFBgAAAAAJAAkA0wIAAIm8AgAAAA=="
---
# Source: rmq/templates/acl-provider.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-acl-78a175fbbf
  namespace: mq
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
    rmq.dev/agent-sha256: "78a175fbbf18ff4ef58182b42defadff83aad9580836917dd904b30ac49f3886"
    rmq.dev/agent-source: agent/
immutable: true
binaryData:
  # The rmq ACL provider: it makes brokers and proxies deny the requests that RocketMQ leaves unchecked.
  # SHA-256: "78a175fbbf18ff4ef58182b42defadff83aad9580836917dd904b30ac49f3886"
  # To rebuild it byte for byte, run `cargo xtask agent` in the rmq repository.
  rmq-acl.jar: "\
    UEsDBBQAAAgIAAAAQQB7Rff4AAkAAKwWAAAdAAAAZGV2L3JtcS9hY2wvQ2hlY2tSb3V0ZXIuY2xhc3OdmHdgG/UVxz9PknW2dLEdZ4qUhGGC7Dgo\
    gdCWOFBiE5KAEydxCCRpKWfpbAtLOnF3SuJOumgppXtBB6UtpYO2hJHEoewWWkpLW1q69957UUafRuwY27LNH77f+r73vm/8hvzQU4fvAlbJHIOA\
    sCBl70m42csSVjKT6Bywk4PbnIJvuwYh4ZS0k8jZvj+USA5YuZytiHLbXfB7nUIutcHKpTK2uzZl5VVGiHZ2b968rnP7xu7NPUJD16XWHitR8NOZ\
    RI/ttwt1Pen+nOUXXFtoHbu6pmsSJu1nqWC433UKeU848RlS5WHGyvUnenw3nesvwSNZa2hLoTeT9gaExUeJ9BVyST/t5BJbXDuVTlq+rehTqwIm\
    MRHK2ft8Id41WYwqsel0cr4iVaJ2TTKTzqX9s4RgvGWHEOp0UnaEucw3mCcsHWWRdHLJguvaOT/ROdLdYHkDm6y8yQIWCnU5e+/59pDGQDg93tI1\
    PeHmssiOtL23vQ7hGJMawkJ4TYlZhCDHmixidoQlHG9wnDBvRLOqy2TsUng8kxM4Uai1s3m/TGL2GBI6VTJwkkkd4SbgZJM4LULItz2FH6fwqnlR\
    aZaZRDGFqJPbYFuu32tbvnDRtIP+DELVDWpKuHxmqqvX4YzLSilEWcGpBiuFpdMjYnIaq4TafDpva3nZQrNGdjLZLRVUe5Tn8nyD52kipsKanMFq\
    IdivWWZV/CjenRnL89pbpgpZewThWPWMM03O4gXK1t5nJwu+4wqtR7EdV7/r9uh3XQXbbrBWWDKFMXWMTpNzWCcYVirVZXm+4MWnaWR98Zxp3z2l\
    S9MM8XqTDWwUjGQ5W8L58Znorl6Ddag+k3oaomyi22CzMGtMXZpsYasQ1EAI847OXXfvpbqV21t2aV7oMdnOBYJRsSc8p0oRqWcXstPgImHhZBiT\
    XewWosmM49nnFspH/glVlJYx7U0ILzK5mBcLs5287VrFbdPpZPMZ27eL4Zv0nqhSR+vtnO2mk2UbXWnPL47VDYukQa+wuDorkxS2ENUoHhEWtsVn\
    am9K54VZPb6VHNSDervVm7ENBjQT1U4Rg0uFOaNZ3T7gOnuLokLNXjfta3vxtI+08dUxeZG7TjbtFc9Mg5xwuuP2J6y8lRywE66THLR9zY9rZx0/\
    rcryruM7SSeT2FaZ0XRm1XSELHmTy3CF+rS3zfbyerPY24fydumK3KUAfJMCewRDjx+9L8srGw32CSuna/Wygu2VhLXWeYnJIC8VLojP3N+pU6iU\
    ebnJK3hlmXKHkxoSQvGW3R0RXsVrDF59JGE5VdUx5Nsdhb4+2zV5La9T5F7Xygux+O6Olq4JYGrg9Vxp8IZJ3E9qaLVAsrbnWf12YlO5PcdOqvdq\
    441cJYRTpaGwPj6hiV0tXdNXvU4LJ8LVvMXgzcLyGQmavJW3CbUap+1OPp0U5sZbxt+LUfp5h0mcrVHexXsM3i0smSJTJu/FFSK+O9RTSCbVpMG1\
    QmL6/HRXeH4t7xfCW9Zv675gi3rJB02u40NCVCmrJT2f/CFhaXw86Qn8MPiwMGd0O691XWuoeDpEuJ6PmiziBiGmuiZ4cOlOayLAjSZxPl71GBxv\
    d4qHVpRPcpPBp4T6UVyRlsmn+YxQW9xSe+yNfcLx8eqqdMuyhJtN9nOLYHgDWlAZW51WuTGq1R01y20mt3NACHu+a1tZYdGYV2F5Vt0oNu1NBDmk\
    /jMsdMdnVqJTx+AO7jT4nLBgEvMmd3G3EO5LZzTKwhlThGJyP9QW95rcx/1CXV86lzo37Xq+MH+M7935okIro26H+ILJAzwohC0t5bxid6j/z+bI\
    nTgOxVIvZEuHy5f4ssFDQtN4JiYP8xWlnO5TLz07V3rEV1OnSRZqM1a2N2U1rxDmTbRNdo1CVgpnVqnrSW/bytGr1ois25e0S3w9g2+OuRpHVqJs\
    4jGTb7NVCJdre5TDqcIpE9CcjJXyV3V83+QHqLpaZeVb6Zw3qvA04fwZFms1a6OKVwk9z7IKqhgo/QD5mcnP+YUwq/SEWKsVmil4A8Kq8VfmdB41\
    jR2O43u+XmybbH/ASXkRfs1vDX4jnDCqL53b4wzaia6Sdwq0+qyk77hDJr/j90I0OzolPBzvGidZVl5+03jNXY4zWMhPcBpOJlh8dlRfrG6yumzL\
    +NVOK5Pp0fi2N4T5VSNbIwh/Nvkqj+jEnxp5RGiOT6PqG/mbivJPk6/xdRX9h05U1D1u8h2+22Dw3+KLvkpZNfJEWUQw+SE/UjVP69zEvxnUpASL\
    2LDJj/lJQ1hqqqtXfK1gbtSqcEu/GW3PEFM4aVo5NKReWFwdKoSPgGcLK2f8zxAhMjpgBUIQCHEMNYQRDCBALR3UMTqO6DiKOTKepeN6GoA6xTYy\
    G6EJmIMAYBxizq3E9gMAi0YAxxNAgHmtB3lO6yEW305z62GWwu20luG1tLGcQMXSKSWxRwkTBq5u3bn5vtZhEqpNhjk9wD3I6lAs9CCX3IHsPEj7\
    6pryun7XCKE7OXtnMFbTM0xHkAtjlcVYzTDnBtTmebcQ0wFdAS7UpW3CMDuK64d5Idq/JIAKFS20KcFYaJnyXX7/jYSX33/3fgKEuIIrQf+uKrVC\
    H9BM8En2GawwkKdpJFTqbjLo1w5ikH6cAMIgmUpcHiNILXBz271kryHSdg/ZGwmVfHuAebHQAZxrmaUtXuPJ1zFrWdvyYYbUpf06x8sOcXnwEFeo\
    87cpzZoDvGmYtwe4hvplsdARpLbvFNSfpvcd4AOrw3dw/U71/yAfWW3EjNZY+DAfg2E+UXRaU/jZmDHMreVoHIRhDgf0c49OhA7zeTjAF/eP+DyX\
    mvqzDbJPsFC/dU/QYnB1YwTd5RUf6xEECARvAtA13cYE+AYQQni0hJpPgAAQUWaakW8F2F9CB9ANXtGUIEAQWNjWegNz226jedkw31N3MYIatdBN\
    I6xqCMw/W9SUbvWK8DFlAxoZDVVrJVJUKKHbvIJbUMFFFXeeMvlphQkBfgmsooY/EOSP/IW/lnp/51/8u9T7D//jyVLvKREJoD0JiSF1EgGaCEhU\
    ZkkDMWlkrjRR939QSwMEFAAACAgAAABBAONmD0TKBgAAoBEAABgAAABkZXYvcm1xL2FjbC9DaGVja3MuY2xhc3O9l/l7VOUVxz9nltxk8gYxBGmK\
    Cxapk5nQAZFqCUVDVAwMaEnAAq31MnOTXJjMHe69g0A3it1X29oFu7e2dKGtppJFq7WbP/Tp39A/pfSezG0Sknl4SB71efLkuc/7nuV7vue855z5\
    139feR24l39aJITOsnO64I+fKtilSmFgzCmdDCxSwuoT9mm7ULGro4XHjp9wSqFglSr1IHT8SKk4fzsU+m51tE9I2pVKpNe4qodupVB0gzC6aBty\
    R6t2WPcd4clF1zuLnj9asGt2acwp+F7ppBMqlno4NvvP891zduh61ULJq4bOmbDwkDNi1yth/8LLgcZd364+IeOWnWrojrhOWZBBoWWnW3XDXcKm\
    7FLUi8H2HBaCJnJvL2r1mhrwyk6GJJ2GDtYIyWzPYYu1wpp53/2+b59VABm66GxDeJfBolW/3m1I09LOrdxucZuw6lrIhjvYILTY5XK/5qk7uyCm\
    Aa9ScUoKqq/nqJp4j2EjdwmpwD3nzGIZVB/vNbRjhI6h0C6d3G/Xhu3jFceiR1i9mDMhVYn8Cp3ZnqU18ZQevr2VkC5VHNvXaAqGzUqpGbOD/nLZ\
    VclgNqqjQjr0am5JeLBJ2o81xVTyxscjHHZpFk5/zNvhDNu5z+L9wvYbjGQ8SnmlcNAJvLpfcgz38wHB8kaGG4j2NUHUU1yR7b4MQp9hJx8UWqMa\
    OGCP6wN5uomLlXlYHldCetT36jXl7EFDfxz4Hj0TUr5jl4W1TcApzQ+zx+IRYVszh74z7oVupFDzvdAreZWChhpEUs6hqNQMjzIoGDc46IT+2Zjp\
    pp6OWuwTsjcaVRt72W84wGNCcujQbiF344xoej5k2MU2/Roy3MM2wQT140HJd2sqI9zdBGUzhgRLX54+c7ZnrwfCj5M3l8XhszUnstDGEY5ZHFWO\
    l6H9uB2Gjl81fISPCsn+A0ciAMUVWOjTuviY4SlsIeGNCBPLj6MJNyvBsuInpwVRMpS1IFLFwaFhTe2IYZQxHZblsuBk35nHtjm73EZ20lDRR9nm\
    jQzEU5/Vdqnk1EJt1o94/h4n1N7qGWqcElrdSMYOPV+45ZrePhif97UTULfQibD01nCap4VUNereQpdaWLR/9FmcFfa+dUMiwxk+bvgEeSEz6oSN\
    +ANN26cMn0bf8Z6HhzXIzxgu8IzQqmZttxpoy1iKsOeozuXPGTr4/HUm7GE1+UUthGcUw5cNX+GrQiaYwyCsyS5dTZTArxu+wVbBikbZAeWKDrs8\
    7lYjiVkeFf23DN9G0fcXixmE7xjSuBH6eDU623y0rOgkjuai4Xl+IFhRx1K0msLBwSVzP8OP+InFj4V7rptHhVlaWPiHAsfXdvBT4dGmU3H55vqU\
    +58bfsELDe6H6vGeuyO7THMNTU1RK78SZEeGX/Nbi98Id81bip9bMIt8WwxdZ1Jg+B2XhTXa7mdPdzsjnu8UbSXy/hvr+kuPNL4/GP7IgNCu8c22\
    jsGanr9kmNBzE50PjNnVqlMZLOvFy4YreqGEHKyVdCnVYKYM08wIlhvsjnycFNYvhBWZ8IecU3WnWnL0FSC8aniWNRle4y8WrwurF22xgeEN/qoL\
    aaCloev5saUvqkkFneHvWgn/EP6z0jytsOkuwtIsC2/lDssWhCSQpFNXe6BTl32ENiBBhgTtGOAmoINVJOKbm1gNHCKJ6m/NTXFz7lW6jkxxyxXW\
    5fJX6O59k1W5l1nXO8P6BE/k9HuGO4UrbHoJEO5GHcpVNpK0EIusxa0A5MjPuepFXd2MIEBazbwIALpzI+j1ehKI4mx4eZ+QS8Z+ALawNRbsiQW7\
    5uBEH5teIJ26nLw8hyqJdHJed6RYbR0pkkB7Lp+f5t7eKXY0bJ9nF82FHpgXgt0MxEIP0EJCgUQiD11kbS6feo29R5ITFIcmefwSndeeHJznKkWi\
    exUwzKHYWJ4WksAdi3RyvdcYjVFwmCdixY0NFJoqmeDD0zwZK3B8aAonViCNGytsiBW6NI/d05xoyOcXSo/PpaNKkhSwr8FyVdh/ift6Z/CFNzhT\
    zE9yboJPznA+wUVu18rRoyk+e2BzBGGGL0QVk988yZcina8Jz199c56Gm0lcpQMtGSwC2AY8O+e7K85wa26Cb07yXIyO7/K9WOI5kliAo+g0/XO1\
    MMP3kyhedrRcYkt3y/8R70h3p/PT/HCSn3Wnezt/Oc2lSX7fnY4gvtid7k5N8icVnoX67+alzm2KewNWXOrEf40Yermgv52I8xrztzbyOXmRTG6S\
    Vy7RluvdrHQvLIhVaS7owhcr3kmapCoqBMn3TvNnmeZvDUJjJv4HUEsDBBQAAAgIAAAAQQD6+nsL/gYAAPgRAAAnAAAAZGV2L3JtcS9hY2wvRGVu\
    eUJ5RGVmYXVsdFByb3ZpZGVyLmNsYXNzvZd5exPXFcZ/R5I9tjwYY6BgQoOhQOWFChrSFkScGJOAU4GpbSCGJs1YupYHj2bEaGRwaLqnS7qle5tu\
    6b7RlqSpzNKEdG/ztB+pTefKwja27Prxk+SfmdG957z3nPe+59yrV/9742VgP68aRITtWTWZ9PMXklbGSR5R7tThqSNqzCo5wUnfm7SzyjeICWnP\
    zyWtgpUZV0nfy0yoQLuUgvHKw/PtJ6zA9txkoeqUrIL0zp+9jSjUH7JdO+gRoomO00Ksz8uqOFEaTeqoF5pcdbHPcwN1KSgKFxJp20u6Kgimkplx\
    y3WVk+ybeR+z3Kyj/KptqmaYvsp7ge3mdHCBl/Gc5GB1pM/L50OAVEf6vDVpJUuB7STTdjFICY1Dds61gpKvhFtv9vqHVkp3ZmbdmmzfjqknZbBW\
    aJ3baB29ykwUGxHWmbSyXohr4NBlzM4J3Uuvn6mYJHtnrVNxNrLJ4C1C58q9TDbTJjTnVNDnlIqB8k9YeSVsSFS5cKyQsKHAt129QpS7TOI0xWnm\
    rVojdwu7EostF+5jx2mDdqFtLvc58gdLjirG2cYODfg2YfKN3ub04i0II4yzi7cb7BbuXRWsSYIOwQip1GVUqal+gy5h30rxLpRUseKs6dhj8g6S\
    QnNokC1llH/U90qForAuMV+nQypIxRH2mbyTe4TGQmnUsYvjyhdSifSSjN8h9rGSm6kI+aSvsnbGClSIeS/vNniXsGkRXYNeKVC+yXs4IDR57jFl\
    +cGosgLhkRVv3oIclo9Gb882UiaHuE+oswoFZ0poTSzqGAb3C5sWCvJwyXayym+gV2jLhNF4QfvtClbt/gzx7XF66NMiPCJsrKFqHUQPD5kc5ZhQ\
    Hwah3KywNdGvw6i5YqqBh4XIQY1NWnseF/bUwF4aIc4A7zM4KbTMmQyMnleZwGSQIaGhUr1WsSisv6NuK4MhwCnOGJwW1i6YMnmENmFN6D9k5wuO\
    0sWvIz1rck7PNATeTDCNCI+aPMYHhKjj5YTWSvEVnbH955NpL5fTuWIJd53rPTV8bGCw/2zvcP/AiUfbLz/Z3T7me/nwo4kMyiAr7F6ZSEzGyAlG\
    1Uhz3bGkvlJN2EwYnBc2L2Vj4pAX1lSqT/Vms77StG2p0qadkkOVEq3OhaAeFwwKQsvChE18ikLMdsc84UCtPrhwx2qM6N5YEo6u8KhRlzKqUPm6\
    45R58PZwnICLWsSXhM7lQxoe972L1qijdAw8IeyemxtUY04YnT2pBgrKv3MJgw8KW+bZltzAzqvZeWHNUGBlJo5bhWENb/BhYf2c/TzDgdV3qEOL\
    c+tJtQIfM/k4nxBigSoGwmOJ9P+9W6VW3yeFdKXl5fxCJnlcBVbWCqxUOuPlkznPyzlqpsGPlsaSR5WrqVTZ46GwrJw6fU+tG8+zq4d7oy8wcaJ8\
    2iTOU3Ge5nMGnxU2zmfuaBh1hTXdqD8vPL76XGqd0rXoanCs/GjW2rlX2LucmGq03LMGXxIStSgKY8x7bggzU2mVVyPP8BWTr/I1IXry1GGhM71S\
    31ScZr5h8k2+JdQFXsHOCA/UKM9zK4asnonfNvkO3xWaQx27gT021Wc5jvKFTYml7jnNfN/kOe4TYk5IYhM/5McGPxKa72TX5Cf8VIjmVCBs1Kfc\
    ouZl8HPh4ddPZHGEX5r8iitC421vpe+Er6OS58tI22dKvh9yl+zz9BkY6Jb1UEn/5UjF+Q1XDX4r7F6Zh8nzvCDEznu2q2/RNSl7UWhZuPFCy2HP\
    C4qBbxWOqzDmbDHONNcNrgk75qxtd9KbUMl0RfS6psZCUXj+lMkNbgpN+bkh4V+J9CLPGfCZY7a4M+15E6VCjeJYynF4qqBWNVldcnnfjsWzWs5D\
    dqBSa+spaxnWOEHPtvBSHOEVky/wxbUGt2pf4LThnwSz33WVX7kBqaLB34RdK6LJ4B/C3cubCvUzxuxDiAJQh1BHPYIBrEMQPdo5TcPzAAhxmohg\
    AhHWYAD/pp564OmbNI90vkhLmQ2dXd3TbJlm64mbbBvp6t4zzfaDse4yO1t2PEdrV1usTHdnW2yavdfYr38dvHowdpOekdYHpjmsDcs82Npf5r16\
    8kSZ4fCzzMjBunCF97c+3lbXdZ1R4Trj+uHGuEkw0lanISdvEWEjPdzPVPV9GeFJYDuR/3DAoNlg22vUETMQg4zBrnBMf36IiP53MpviRzCADUSI\
    AA2dXTf4KFydJeOpWctPYgAJ6okBWxeS8SlNRkjENT6jvWmJaAVUmS5UvXrmeYl22NMde4lnRqIv8OWhMl/v2lPm2c7w8b3odX4Q4RV+VuYXZX59\
    JnblTPQKwk4OkJpNdzPyGqlqltsMflfN8jIRfg+YCH8gysv8kT/zFyCO8Ff+zj9p+x9QSwMEFAAACAgAAABBAKXgmuhFBgAAZg4AABsAAABkZXYv\
    cm1xL2FjbC9HcnBjUnVsZXMuY2xhc3O1Vut3E0UU/02bdtowgBSoFkVEK6Zp6yq+W0RKmkJtGmqSVgG1bJNpurDZDbsbpPhWfAA+8dn4fiA+EJUP\
    4eHRA1/wHP8N/wE/ezjinW0OBZoDhYMnOTOzc+/c5+/emT//PfY7gDvxE0cVw8KM3KY5ua2anja1NU4+nSiY0uUIMFy1Wd+ma6ZuZbV1I5tl2mOo\
    XWFYhreSoTrUMsQQiNgZGUQ16gVqUMtQo+fz5jjDplDMsLUsidP6padndE/vjKXtnJa17awptbxje/ZIYVRbIy3p6J7M9EvX1bNy6I7O2NkWRcZk\
    eovb2RLzbSl4hqnFDNfrZKhPGllL9wqOZDj4P6tbEbOdrKbn9fSY1Bw7vUV66kDBG/MH2zF26J5hW1ratjy53dO65aheML2us4mRSVrnys46zKVQ\
    ZR27kA+CYZ5AA+YzCEe6dsFJy7iekwzx0IxdmEpU0nMMK0sOTNsKYiGu5mikvJ5PE7gGTQzccKO5vDfuZ3cDx7UMoUp+k1U526J4+S53+VM9FmGx\
    wPVYQqeTg6sZwrGZniXTluImjhsZGqYnQ2AumhlWhaa7tHHmKlqG6rCMgu7ZeSOt9IUElqFZrcICrWhjCJiUaTIhNA1ss3CrCp3GMOdcisre7QLL\
    cQdl0ZIy48btAenkDNclpQytM05hywZlyl0Cd6symq1ncoZFCojLdjjuZUheEIHS8oz0JARHCoaZkc4ZCE5RpzC4epIniHtQr4ZOgRW4n8LjH2bY\
    ffn1RNC7uKWViqWypYSNB9DFsYrhisoVWI0Iw6ys9AZd6Vh+xS0IVaibekSxhqOHMn0BtJFO19Mtz2+hkfKHK7AWvYSaRLR/XSo63NXdnYgmkwyN\
    08Lb3CfHydc+9HPEqETPpwvEsY6hmuxlCIcqnyfrz+vYvvUPCSSUGcHI2q54PBob7u0OIoUhjkGGZTNLq8DDeIQiRPq7pZt2jDwBs8d2UuN5yXAr\
    Ba6SnClWt3lqTX5uwKMcG8mTmZ8SeAzljPUUTFP1SFUywwKboDPUGRmV5NFxhr4KreLydlqGVOmnBTKQSoUn/YKkBJ7TJHrL+9QosjA4xhgaplMF\
    NmMLQ8Ai+CmsVcgWR47hwSt31wRhYytHnmH5TIsnZ2ekqamaEHDgMlTZowxrQ5XumEuXSak3URDYhicYgq70koXyy6IjdIniyif9HGUxLrDDv8PG\
    dDfuB3h20tPTW/r1fEofMaWC3NMCz+BZhrmjhpXpMaSZWT0+edVGK7h3cUT7Is6BdQrPC7yAFwkrBFOfroRfsqSK0HiJ4drzw7NtuZYoPxqC2IlX\
    BF5VRcJJu/KMYzeDdonaOV5juKmCprVSd7wRqXsJubUg1e23B28IvIm3KNqkMWIalKXJjrCU4F1BxBQLdaa9eJfjHYbFF2QUeA/vU0AHEuu6ByPR\
    BMOSGUj+UGBCHbs6EuuNxlPDqfUD0eHBeHIgGunt6Y12c3xU2cmUNGVOes54hBq7bmWCKOITgU8VuGYRuJLS8wgertr/XOALtT+f9lNjjtQzPuZS\
    jp6Wiv6VwNeK3kj0IelQcyr3U8oZVSzHNwy3V7AhbnvEW/ZIPScsH/jlsDOIXsuSTsTUXVe6HN9RSC6SY4bg1BdVwLSU/8iwoNKdwlBNI24DLQAA\
    AVSppz4YOIB5NDMANeHDqPvFZ6hDELOISQA0zvbZ/katPx9rbZhzBFfF20/i7vYSFhShtbUHfsOi9dWHcF2yhBtaG24mho5AU+Ak5rc1Bc4m3tJW\
    QstRtDNMYE7rEdxWBKetO3/FPesP475wawkdJazsCNC58CF0l/DgcSyk1cDkiugkZX0Jj08KGmHoqN2PpqbaoxhlOA6zo6appilwBFYJntrdzlA8\
    /Zfi/hkAw5MAmhE4hZUcCxtP4wFwjj6OFMdS2qE/OLKgKaie9OUgJVCFAIBwmAwgI57qb/sDnO1HXZhEPxdvP4GdE5jdfhw7S3h5PwJsSluj0jaP\
    YxchtppWNK7iSr56dJblb0UV/YC+8AnsmcDi8HHsKeH1WOshvL0PgqYP9qGm+kDgADEUJ7CUGIoxMuTjIubT9FkRgqYvi2eY9h04Y8ACZcASjr3/\
    gJ3CjRxFWoBhP4BFqMYGfIvv0YRdNP9A8wH04WCg/j9QSwMEFAAACAgAAABBANC1WFtqDgAAoyAAAB8AAABkZXYvcm1xL2FjbC9SZW1vdGluZ1J1\
    bGVzLmNsYXNzpVgJfBzldf+/3dXOavXJktenfGGDjVe7ktfGYIgljCVZtoVXByvZxjbEjHZH0lh7sTOrWOQAQg4SSEJ6YveibVq1xEnAjdcSiSk0\
    rUmApmlpG5r0SNv0bno3B4E47/tmpJUsyT8p6KfZN9/x3vfu9755+UfPPQ/gZnpCg4dQlzJGYoXM/TE9mY4ljEzONrODiWLasDT4CLWn9BE9ltaz\
    g7Hu/lNG0iYs2d+dONqS2Ne+7+Th3vYEIRQvb+q1C4zfRKhuy2UtW8/aR/R00QigkqDxMYctozCDRE97eyIA4az2GHJVSw7p2ayRJoTjZi6WNWx7\
    NObOxdoceFDPptJGgQ+xjdN2k0Q37i8alk24NZ4rDMb0vJ4cMmKFXHLYsFm8gitaLF/I2blkrixsWy6TYWpMw88YyWGLsDw+XSttalauN5tZ095D\
    GFkwYz8hL3OdX3+E4GvLpYwgvFglsAyrCd5w/ZFKENYIVGOJfFsnUINa+bZBYClChAo9n0+PEkLhesdSRdtMx+KmJfUWbD+dNPK2ydbScAPhxrIt\
    E8ZAmi1ujhjdeaOgyz1TmwmVveZgVreLBYNw3yzKzXMKrhftIfWTK5gPKIKxpKOo2D5jQC+m7Zbpi5NK3NMUBGGrQFiKXKOnUm1p08jajmKCiKBB\
    Q5QQmq01gUZsJPjSzFMVYtihYTthyUxmBW7CToJmWu2ZvD2qtHpcHnmLwC65sjRrGCmrK9djFDKmZTFrcvU2gXdIhlYyQy2pjJllUo6a1NlyS5NA\
    syRQY1r7c4Vem1ct20wqnvcI3CHRa/WkVKpkhPccMGy52CLQKhHFkG61pFKmMpCkuE+gHftZBDPFGjAHRtv0NPsbYVV4Pqep5nOTw516vk/vTxuM\
    ym6XKiaNwoFCrpi3WLwZ5us1pF9suXqueVaUs100xBm9vO+gbg31SgkOYZWGbsLtC/P/IUMv2P2GbscOTr7t021dCnyXQAK9BF9/LjUq+ZrGR1ta\
    t1jG+NVJiv2lC4cFjqCDEBo07B5XYkmU+QsBuFvgGI4T/I76CdvCVylhugIGitmk8leZ1ooZo9BUhXvwTg33EqpnoAmcxH0EbSBXaGexCRvD16LD\
    Fgqgn1DZwmxY1iFjVAqdEjAwQKgYMI10iqMyPFv79bOnJOqQgIlTBF9eJdPl4Xn2pQUyyBICk45EaJrThWahz55RQuSZXTuXN5MBFAjVSSWg62RB\
    2BjRUOSQ+okSosC7cJqgsSllBlQR2iGleEDg3XgPYYlK3QnDLoz2GtkUYUV4bi7fR6B+DQ8RwnNxkuTz2Dq6Y6QWBSrxIN4v8Ag+QPD2HG4lROIL\
    xW2SwfwhgTw+TNg7B08nFkyK2ZcSf0Tgo3iMUK0knnQjwtbwwgwVxMfwCQ0fJ+xcmCm69Ixh8S7jMDuwwBP4JEGYltJ1n7T3PMrmDPrT+FkNP0PY\
    dA0ZO83TLWmm+3MYYKHYwGXCQTyJsxrOEGqvJi/wC/hFgp+Lvp62JAezkoDiIIJfFvgVrGbSejlF5woafpXQvjAFyMQTa9Xt5FALp1EOUn3QSDjd\
    RisvBfEUfl3gU9joOChvsmSp+U2BMfyWDDDbUGcSVs5Iqh3uPKeSp3FOw6cJodmrAp/BZwm+LFdCFc6zBdXwjLTm4oUJ4nM4L/A7Ml8EmHWldTl5\
    QaAkJ2tlwM0M5AjGBSakBwqr2G8lC6ZqCKQMXxD4oiqkXLS6mF0Nzy9OyXcVjcJoi2VxZ5HhpDRDyZdwXv5c0PB7hJZFEFVpjBuGqwm+iN8X+ANc\
    JixjKXunySKrBGEfq3qx1etqKhz+X8Z5DV8h7H27tCTHrwi8Omks1x5fxdc0/NGMGHNDy1JOsjPGHbiZ0m1D4I/xJ4ybzdmtvDJMuGlGMR3SC71S\
    Qdmk0VQ/34J0gD8V+DOZdH0FQ08FQfi6wOsyxoLlLCynvyHwTdXhqOm+gp619KmM+lcCf60y6oH2Pkn0WwJ/i7+T3X+6aLHvExrDi8mNlfg2/lHD\
    PxC2XwOrYFi5YiFpxBLuS99o3hD4J/wzoaKvu6ejjbUSXywBpZV/Ffg3/DtBk70mpzTCLeFFU3IF+Q+B/1QsHUh0H+6RuvxvgYPokE3HjgD+j1A9\
    o4kL4rv4vobvETbP5wZu4pRJ3BL4Ad4gBE2ra8oX1s7vC8c1vEnYsTAHdmJMlWlp5h8JXFFm7j3cyloiEuSRtbBi0E0n5BNUgdU8k0yz7wdJo0qN\
    AoQ103uRXs6ERspNvpagIFUR/P3GkCmL/f4F38fq4/NTZSvaVC1oiUxuVdzUt5+298v+K0C1BH9uYMDi1pZCtFyjZYQlZXXFc1yRaAWtJFTm9YJl\
    yIl5yuKdUsLVgupoDcGj2zIK76y/lqNkHP5iLp/tLEaQ1nFaofWExkUhBug6gqdxR4A2EYIpI62Pxo0RIx2gGwi0PUBbCEsz+umE4bZvfSYTCdBW\
    QhVfywbNrFsiiOoFRShK8PPVppDLyHy5SCHm7hm+So2CtlFMUe4rFA2CL3y8/ohGOwixhZ8gyxbLu5M5T7T3JY6dVNHNiqNbBO3CAM87FwO+29qj\
    3GrQbYLeIZubADeQ1lHTHgqQJ0DNhBp5gmnHc4PdygcCtIcQTLS3xB2iVbSXWjVqIdy4MDcUqKY2wjquMPMhNFVROx3QaD9h9Xx7BB2kDoLHTBE2\
    XINWR4qpHaJOjeKENfPvEtQli0tQt6T/9jGjUi09gu6iBEEbkV9yugekX3fMeamIUJ9Ahg4TDi2oGV1gw0pH6ZhGd3OgXDMDuW6QcMcHjTRbVtBx\
    OkFYqaLSFVTtMPhWXZCXvvktMKeMNt0r6J10kiDYfSYzhOpAef+MizDfuDlQdUpq1E9YOmtRUIoMgpfpsOfM1cDOniLsaO7bPXt+z6xrcXNfH1/Q\
    6/lXMj0kyKRTqkFV7Y8MqvoTrUFKU1ajDGH34u5lvUbB5LbiAflFQVCO8gR/ykiqu9nW8InWhVzSCYG0nulP6Zu3E3quvn0vuveafsdXbmPTiEZF\
    QvPboSToXTImxGTDJW9DXIVpVNAD8gbi5TpBqG3N5Wx5tch3GvZQLmUF6b30oEbvI1xfltvMjuSGjVhcCc0b9QE9yRWIST1EDxOqMuUpwqvh+CxM\
    h7iTS6zN8VxuuJifN4pmI8oGY/GL5SOvjVs/e1V+m+o1baOpxk/vmeeSdqSWHgmC6EOC7qcCb/wgoSX8dq1fS48SRAfHcUH5n2Fp9Dhhy4JUqtHH\
    CRuuvZXgdzZjOwheABVYw48fBA2ABwEeB6eNqxCS32gBhjWoVXApP1DPMiwHawjARnjgA7A8chErI9ELqIs0XMDaSOMFrH8Wzt91vMuLTQB8YBfD\
    ZnXCFoV/L78RgP2Mf2Pk81hfQv0EthHOYAlP3XwWGoNb+dl9BkFnw+0O2HsGVRHntc3FfAYA4YCSz7uheikg+1B43CPvVEc28psHwKYv4NCxi+iM\
    R0JdF9HzArpK6Is+h6PABE54EJXUAMhPmK606+BTqLWRaCSkX0SS+Rq8iGFHUg/CWA1PWVKJ4zkIPyoAeiMSyjEGn3Y/g07meG0J1qcBgL4NYBWA\
    IIAvAagCSAOwhuE3AKxn+BkAG1x4nQs3ueubGb4KYAvD1wBsY/gYQLc467QLwCsM97pwH4DXGbYD+A5D0zmPngAoB1R9UeIxvKSgt7rAsJ6h5cKi\
    C7/O8KZI9CJGx2hdJBJ6L0umBjXSIFHfJTx4zHseD/eW8MExvCEnnU1XrXwrEm24iEej43j8DF6LNozjp0r4+bP4smPXXxrD886OMVyIhJ5S1nqq\
    hF+bwG8QdvvGsL7ON4HfJryAz3VJnMYSnuXn8yVclCvPEc5e+ZsxnI6ELinkS5O7fpefF3jXGO6JhF5Uay/u9vEiUyzhSyW8JOHLasdu5u8Pj850\
    UuWz0RJeG8NadoY/H1OR8BdjqJ5i3fvslFc2o/YtvK7hSfkvltdtClzBClRoIGcOGp4G6q5AwFuexNpNG/z+SnjkF3zXEx9y42Zwmh/drfwean2P\
    8lZgB4CoC78C4BDgfUyOJXvn8ZclsFo2O4O/L+FfxrDKGXxHDYKuFGURNFTcJoTww4Nm7HS5+RRIcfP4NG4eAVDjcvEwgI0ujLrwZRe+4sJXXfg1\
    B1KDC2MubHLh7S486MKjLjwpoZKOoe+c99wUy8zrD/EowYNdUxwnXf0ddDl+2tXR9QBucHW4NVLCf03gf6SdNe8YfL5zkdD/sveO4//PuXi1W55C\
    xYzTKuFfV7OXUFkNj/z46R54B/wq8UZm+s/6Sf+RsGEyLN7qLRHKOvfKaPPIb8cusV3wOynMiZh1iiZ5Fa35achc/frsDIXvokKx9lnGrxsnfzz6\
    EjZK+UIBJ8uVSKhhlUx3PHg2GllGNVIRtLREqzoV7y9BozFoDSVaK8UJBXj9MjYpeZ1RJFSl8sPwVGjsWUYbmNRGnuZ4P4Nty+h6Hm+eHG9ouMxV\
    pYGnbpSYFGZD+NgQ3nFqKIu2C9qbqNdIu4I1TtyQptE6hohcgXf6lIenOKTqd+0lDzzyTuhqNA8v/ADiUea/K7qMbirRzbt9jUq/K+p8l1HbyJmA\
    bj3rcrCrorFB8RhYUXEGKxuZx93M42TmqvCe85V9IgTfW9jqhPNeehNLKAQPvjmHLT7pusnRKVtcRqdUd1NZ3ayUNVLNTkFRTARdD5hmiWDDMrqd\
    hZiRastKC0uWdjlqOaQU5Z9DUW9AwIMMsq6atqNClfvN0YZGyeEE3UGYoH3y506CGxTj1F2i3smiaOKUi13nponqKdRxOvKMu83AwKR3uwV6vSJH\
    9zjyLHVHbKD7XsCT5VKvwbOkk3llnAR6J4s9DShaq11awsEejI7TsDqxNig7OPfEVe6uqghTtybotAcu9/RuiQyi98NLH6AP00foo6pQEz1GH6NP\
    oO7HUEsDBBQAAAgIAAAAQQDFaRSALAUAAHkKAAAgAAAAZGV2L3JtcS9hY2wvU3RvcmVkTWVzc2FnZXMuY2xhc3OdVWtTG1UYfg5JOEnYFqRcTCvS\
    m5pAcXuTWtJqQwg2MQRKKL2MisvmELZsdtPNBsF6v98vM/1Ux6/ytVKlRWcc/dQZ/e4P8HfU6rubUCggBTOTnN1znvd5n/dy3vx+96dfABzF1xw1\
    DDtzYlq2CpdlRdXlrG1aIjcgSiUlL0ocXoaGS8q0IuuKkZcHxy8J1WZoGoidH0tm+hLnx87FkiNjmVhmMMvAUsTmHA0nhtLJeGwkOZi5D+ArOfQM\
    4bRp5WWlqKiTQrZMdUrY5N89lKu+XSFRBv8JVdcMzX6GwROOjDJ442ZOBLAdDRz1DG2uurKt6bJqGmrZsoRhyyNaQZwlKwkPoZGBZxPxwUwfKWhP\
    b4iPBom4SUIzWsjKNjOKYZbIZzgVSQXA8LAEH2p9qHw8ztYjEjhqGWpPVGV2bjq6yGgQHuyW0IY6h2qvBD8CRDUuJjUjx9AfTmumbAjbnpXVScUw\
    hC7HK+tpxcjpwoqbhi1m7Ggk/d9VjDIEEzOqKNqaaZQ4nmDYvVzTpK6LvKLHVJXg92B1iKCTo4Ph8c0pkHAAXQx8srLLsC8ceZD4qB8yRWtPaqX9\
    B4M4hCMchymBK9KnmoUCiXalHpEtMaFTA8r9mtBzZ6mGJQlH8RRDwBJKzt1lOB5Or+7Y6IqdrG1pRj56MbIWxXGMvK9XPEsUTFsj5HD1ISusaWHV\
    oRvHJfQgytCaF3afmFDKuj1EdpRM0xpStGom1iGtxiY7IOq7k3iWg9qn/QFQCacQYwiSu4rsQwxN4XWjiVMy1mMbt8wpYcnFJZlyLFfQjF539552\
    PxIMDS7UrbFl6lQyjucoRRuQ9q4yCKIfSQkpPM9QT5pXXgCGDhK+ycsSBMOAc1UeZdiWtRV1akApjijjOtHUKDbD4XBqwzwXXLZ7rIkZmziHMcKR\
    vW/IZWdLtihIOItRBr9BE8CZDu74STlz57yEC2hkkAaS6XSyOlmWRoIviBcxxvESXZx1J41Oqkpymn6z5WLRtGwJL0NhCBQVa2rFuBmtgwrBkSOi\
    zWVIwgTyDM2rkkylmNBo/9iGqVZdlLzWkHKkYYrjEsOR/2EuQUeBCkaiKp0xbDoFkzcjZtkgGoCJyxxFhs4tmEmwUGLwZdOx0QRD15ZcOvkvS5h2\
    uqCB5LvxWIXBiYmSsJ3DGQmzGGLYoZvmVDXy3tnKeRBX8DrHa+R0Sx0p4Q28yeAnfyNmUVPdq712eDn0b0t4B+9WBsGZsiiLZM7t0aSj7X0JH+BD\
    0uY0gzJTEZU0XBxDS3gtZTKSclg/lvCJE/H2JdbleD+T8Dm+YAg5yaAANDtt5lcxt67HTP+dHF9RFlcf4SBIMkDfnfChFqCVu2sj/AgA8NIaRB0Y\
    JAD7XDTQOo9twQXsuOE+NSHkPu/63j2scWZE1aCF3moABDtuor2j80fsqWD8RLWfTh5zXdAVc9EFovcB6O9YRJih8UnvLRz8Fd3pzkU8zTBw4DY4\
    mwM/sIATma7f0HsNPna9q7Gvguvv8f4MdiHkXcDpm0hfB8CQAdAMz99o5+jmOBnn8NxBgLuRDGKoKvQv+BAEcOMWzvTOoX4e55pwkcK6hRc6fsCe\
    RYwzLGByHsZ3aKvs2AztV79FPZnsEfPYdfWbf/5wTtoX8YoHPb6Q77ajL+RbwKs9tc7yVjcn8DH/HLaRg+Ayfai2mS/iPQ8c1EdE2kC4Fj+xthLr\
    n0sQ93QRn/rI8TX4Q745eNlynG0I3AH31nXeQSPHlbto5viSeQN7d52iV+BfUEsBAhQAFAAACAgAAABBAHtF9/gACQAArBYAAB0AAAAAAAAAAAAA\
    AAAAAAAAAGRldi9ybXEvYWNsL0NoZWNrUm91dGVyLmNsYXNzUEsBAhQAFAAACAgAAABBAONmD0TKBgAAoBEAABgAAAAAAAAAAAAAAAAAOwkAAGRl\
    di9ybXEvYWNsL0NoZWNrcy5jbGFzc1BLAQIUABQAAAgIAAAAQQD6+nsL/gYAAPgRAAAnAAAAAAAAAAAAAAAAADsQAABkZXYvcm1xL2FjbC9EZW55\
    QnlEZWZhdWx0UHJvdmlkZXIuY2xhc3NQSwECFAAUAAAICAAAAEEApeCa6EUGAABmDgAAGwAAAAAAAAAAAAAAAAB+FwAAZGV2L3JtcS9hY2wvR3Jw\
    Y1J1bGVzLmNsYXNzUEsBAhQAFAAACAgAAABBANC1WFtqDgAAoyAAAB8AAAAAAAAAAAAAAAAA/B0AAGRldi9ybXEvYWNsL1JlbW90aW5nUnVsZXMu\
    Y2xhc3NQSwECFAAUAAAICAAAAEEAxWkUgCwFAAB5CgAAIAAAAAAAAAAAAAAAAACjLAAAZGV2L3JtcS9hY2wvU3RvcmVkTWVzc2FnZXMuY2xhc3NQ\
    SwUGAAAAAAYABgDKAQAADTIAAAAA"
---
# Source: rmq/templates/service-account.yaml.j2
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rocketmq-secrets
  namespace: mq
  labels:
    app.kubernetes.io/component: secrets
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
automountServiceAccountToken: false
---
# Source: rmq/templates/secrets-role.yaml.j2
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: rocketmq-secrets
  namespace: mq
  labels:
    app.kubernetes.io/component: secrets
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
rules:
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - create
---
# Source: rmq/templates/secrets-role-binding.yaml.j2
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: rocketmq-secrets
  namespace: mq
  labels:
    app.kubernetes.io/component: secrets
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: rocketmq-secrets
subjects:
- kind: ServiceAccount
  name: rocketmq-secrets
  namespace: mq
---
# Source: rmq/templates/secrets-job.yaml.j2
apiVersion: batch/v1
kind: Job
metadata:
  name: rocketmq-secrets-7bfa09
  namespace: mq
  labels:
    app.kubernetes.io/component: secrets
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
spec:
  backoffLimit: 6
  template:
    metadata:
      labels:
        app.kubernetes.io/component: secrets
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
      annotations:
        config.alpha.linkerd.io/proxy-enable-native-sidecar: "true"
        sidecar.istio.io/nativeSidecar: "true"
    spec:
      restartPolicy: Never
      serviceAccountName: rocketmq-secrets
      automountServiceAccountToken: true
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
      - name: secrets
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /opt/rmq-agent/run.sh
        args:
        - secrets
        - "user app rocketmq-user-app"
        - "administrator admin rocketmq-admin"
        env:
        - name: TZ
          value: UTC
        - name: RELEASE
          value: rocketmq
        - name: CLUSTER_DOMAIN
          value: cluster.local
        - name: BROKERS
          value: "rocketmq-broker-0.rocketmq-broker-headless.mq.svc.cluster.local:10911 rocketmq-broker-1.rocketmq-broker-headless.mq.svc.cluster.local:10911 rocketmq-broker-2.rocketmq-broker-headless.mq.svc.cluster.local:10911"
        - name: RMQ_AGENT_HEAP
          value: 256m
        startupProbe:
          exec:
            command:
            - "true"
          periodSeconds: 1
          timeoutSeconds: 60
          failureThreshold: 3600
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
        - name: rmq-administrator
          mountPath: /run/rmq-administrator
          readOnly: true
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 16Mi
      - name: rmq-agent
        configMap:
          name: rocketmq-agent-e3bf883b7b
      - name: rmq-administrator
        secret:
          secretName: rocketmq-admin
          optional: true
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-broker-config-controller-v2-acl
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
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.mq.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.mq.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.mq.svc.cluster.local:9878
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
    channelExpiredTimeout=70000
    checkSyncStateSetPeriod=1000
    cleanFileForciblyEnable=false
    commitLogRecoverMaxNum=1000000
    deleteWhen=00;01;02;03;04;05;06;07;08;09;10;11;12;13;14;15;16;17;18;19;20;21;22;23
    enableRetryTopicV2=true
    endTransactionThreadPoolNums=24
    fileReservedTime=876000
    flushCommitLogLeastPages=0
    flushDiskType=SYNC_FLUSH
    haHousekeepingInterval=5000
    haMaxTimeSlaveNotCatchup=5000
    haSendHeartbeatInterval=500
    heartbeatThreadPoolNums=32
    mappedFileSizeCommitLog=4194304
    maxHashSlotNum=10000
    maxIndexNum=20000
    messageDelayLevel=1s 5s 10s 30s 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
    migrateAuthFromV1Enabled=true
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    registerBrokerTimeoutMills=3000
    registerNameServerPeriod=10000
    retrieveMessageFromPopRetryTopicV1=false
    rmqReplicationGuard=expected
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    syncControllerMetadataPeriod=2000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=10000
    transactionCheckMax=2147483647
    transactionMetricFlushInterval=3000
    waitTimeMillsInAckQueue=1000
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
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.mq.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.mq.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.mq.svc.cluster.local:9878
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
    channelExpiredTimeout=70000
    checkSyncStateSetPeriod=1000
    cleanFileForciblyEnable=false
    commitLogRecoverMaxNum=1000000
    deleteWhen=00;01;02;03;04;05;06;07;08;09;10;11;12;13;14;15;16;17;18;19;20;21;22;23
    enableRetryTopicV2=true
    endTransactionThreadPoolNums=24
    fileReservedTime=876000
    flushCommitLogLeastPages=0
    flushDiskType=SYNC_FLUSH
    haHousekeepingInterval=5000
    haMaxTimeSlaveNotCatchup=5000
    haSendHeartbeatInterval=500
    heartbeatThreadPoolNums=32
    mappedFileSizeCommitLog=4194304
    maxHashSlotNum=10000
    maxIndexNum=20000
    messageDelayLevel=1s 5s 10s 30s 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
    migrateAuthFromV1Enabled=true
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    registerBrokerTimeoutMills=3000
    registerNameServerPeriod=10000
    retrieveMessageFromPopRetryTopicV1=false
    rmqReplicationGuard=expected
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    syncControllerMetadataPeriod=2000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=10000
    transactionCheckMax=2147483647
    transactionMetricFlushInterval=3000
    waitTimeMillsInAckQueue=1000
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
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.mq.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.mq.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.mq.svc.cluster.local:9878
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
    channelExpiredTimeout=70000
    checkSyncStateSetPeriod=1000
    cleanFileForciblyEnable=false
    commitLogRecoverMaxNum=1000000
    deleteWhen=00;01;02;03;04;05;06;07;08;09;10;11;12;13;14;15;16;17;18;19;20;21;22;23
    enableRetryTopicV2=true
    endTransactionThreadPoolNums=24
    fileReservedTime=876000
    flushCommitLogLeastPages=0
    flushDiskType=SYNC_FLUSH
    haHousekeepingInterval=5000
    haMaxTimeSlaveNotCatchup=5000
    haSendHeartbeatInterval=500
    heartbeatThreadPoolNums=32
    mappedFileSizeCommitLog=4194304
    maxHashSlotNum=10000
    maxIndexNum=20000
    messageDelayLevel=1s 5s 10s 30s 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m 1m
    metricsExporterType=PROM
    metricsPromExporterHost=0.0.0.0
    metricsPromExporterPort=5557
    migrateAuthFromV1Enabled=true
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    registerBrokerTimeoutMills=3000
    registerNameServerPeriod=10000
    retrieveMessageFromPopRetryTopicV1=false
    rmqReplicationGuard=expected
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    syncControllerMetadataPeriod=2000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=10000
    transactionCheckMax=2147483647
    transactionMetricFlushInterval=3000
    waitTimeMillsInAckQueue=1000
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
      <!-- Denied requests are logged at every level. -->
      <logger name="RocketmqAuthAudit" level="INFO"/>
      <root level="INFO">
        <appender-ref ref="file"/>
        <appender-ref ref="stdout"/>
      </root>
    </configuration>
  users.yml: |
    accounts:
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
# Source: rmq/templates/local-volume.yaml.j2
apiVersion: v1
kind: PersistentVolume
metadata:
  name: mq-rocketmq-broker-0-store
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    argocd.argoproj.io/sync-wave: "2"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  capacity:
    storage: 512Mi
  accessModes:
  - ReadWriteOnce
  persistentVolumeReclaimPolicy: Retain
  volumeMode: Filesystem
  # Reserved for one Pod's PVC, so the scheduler places that Pod on this node.
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    namespace: mq
    name: store-rocketmq-broker-0
  local:
    path: /var/lib/rocketmq/mq/rocketmq-broker-0
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node1
---
# Source: rmq/templates/local-volume.yaml.j2
apiVersion: v1
kind: PersistentVolume
metadata:
  name: mq-rocketmq-broker-1-store
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    argocd.argoproj.io/sync-wave: "2"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  capacity:
    storage: 512Mi
  accessModes:
  - ReadWriteOnce
  persistentVolumeReclaimPolicy: Retain
  volumeMode: Filesystem
  # Reserved for one Pod's PVC, so the scheduler places that Pod on this node.
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    namespace: mq
    name: store-rocketmq-broker-1
  local:
    path: /var/lib/rocketmq/mq/rocketmq-broker-1
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node2
---
# Source: rmq/templates/local-volume.yaml.j2
apiVersion: v1
kind: PersistentVolume
metadata:
  name: mq-rocketmq-broker-2-store
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    argocd.argoproj.io/sync-wave: "2"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  capacity:
    storage: 512Mi
  accessModes:
  - ReadWriteOnce
  persistentVolumeReclaimPolicy: Retain
  volumeMode: Filesystem
  # Reserved for one Pod's PVC, so the scheduler places that Pod on this node.
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    namespace: mq
    name: store-rocketmq-broker-2
  local:
    path: /var/lib/rocketmq/mq/rocketmq-broker-2
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: kubernetes.io/hostname
          operator: In
          values:
          - node3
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
        rmq.dev/acl: enforced
        rmq.dev/group: "0"
        rmq.dev/mode: controller
      annotations:
        kubectl.kubernetes.io/default-container: broker
        rmq.dev/config-checksum: a3663ba62c74588093865397b1c4ee88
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
        - "-Drocketmq.acl.plain.file=../../../run/rocketmq/users.yml"
        - "-Drmq.acl.firstGroup=rocketmq-broker"
        - "-Drmq.members=rocketmq-broker-headless.mq.svc.cluster.local"
        - "-Drmq.firstBrokers=rocketmq-broker-0.rocketmq-broker-headless.mq.svc.cluster.local:10911,rocketmq-broker-1.rocketmq-broker-headless.mq.svc.cluster.local:10911"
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
          name: rocketmq-broker-config-controller-v2-acl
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
          name: rocketmq-agent-e3bf883b7b
      - name: rmq-acl
        configMap:
          name: rocketmq-acl-78a175fbbf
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
      storageClassName: ""
      volumeMode: Filesystem
      resources:
        requests:
          storage: 512Mi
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
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-proxy-config-v2-acl
  namespace: mq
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
      "aclCacheExpiredSeconds": 60,
      "authenticationEnabled": "true",
      "authenticationMetadataProvider": "org.apache.rocketmq.proxy.auth.ProxyAuthenticationMetadataProvider",
      "authorizationEnabled": "true",
      "authorizationMetadataProvider": "org.apache.rocketmq.proxy.auth.ProxyAuthorizationMetadataProvider",
      "authorizationProvider": "dev.rmq.acl.DenyByDefaultProvider",
      "authorizationWhitelist": "29,30,31",
      "defaultInvisibleTimeMills": 30000,
      "enableAclRpcHookForClusterMode": "true",
      "grpcServerPort": 8081,
      "grpcShutdownTimeSeconds": 3,
      "maxDelayTimeMills": 259200000,
      "metricsExporterType": "PROM",
      "metricsPromExporterHost": "0.0.0.0",
      "metricsPromExporterPort": 5557,
      "namesrvAddr": "rocketmq-namesrv-0.rocketmq-namesrv-headless.mq.svc.cluster.local:9876",
      "proxyMode": "CLUSTER",
      "remotingAccessAddr": "rocketmq-proxy.mq.svc.cluster.local",
      "remotingListenPort": 8080,
      "rocketMQClusterName": "DefaultCluster",
      "topicRouteServiceCacheRefreshSeconds": 3,
      "useEndpointPortFromRequest": true,
      "userCacheExpiredSeconds": 60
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
      <logger name="RocketmqProxyWatermark" level="WARN"/>
      <!-- Denied requests are logged at every level. -->
      <logger name="RocketmqAuthAudit" level="INFO"/>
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
  namespace: mq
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
  namespace: mq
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
        rmq.dev/acl: enforced
      annotations:
        rmq.dev/config-checksum: "2913f7c5421b38d5139e79401180a357"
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
        - "-XX:ActiveProcessorCount=4"
        - "-Drmq.firstBrokers=rocketmq-broker-0.rocketmq-broker-headless.mq.svc.cluster.local:10911,rocketmq-broker-1.rocketmq-broker-headless.mq.svc.cluster.local:10911"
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
          value: rocketmq-namesrv-0.rocketmq-namesrv-headless.mq.svc.cluster.local:9876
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
          name: rocketmq-proxy-config-v2-acl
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
          name: rocketmq-agent-e3bf883b7b
      - name: rmq-acl
        configMap:
          name: rocketmq-acl-78a175fbbf
---
# Source: rmq/templates/disruption-budget.yaml.j2
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rocketmq-proxy
  namespace: mq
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
        - name: RMQ_TOOLBOX_PROXIES
          value: rocketmq-proxy:8080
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
  name: rocketmq-topics-543013
  namespace: mq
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
      containers:
      - name: topics
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /opt/rmq-agent/run.sh
        args:
        - topics
        - "topic failing 4 NORMAL"
        - "topic go-failing 4 NORMAL"
        - "topic java-grpc-failing 4 NORMAL"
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
          value: "rocketmq-broker-0.rocketmq-broker-headless.mq.svc.cluster.local:10911 rocketmq-broker-1.rocketmq-broker-headless.mq.svc.cluster.local:10911 rocketmq-broker-2.rocketmq-broker-headless.mq.svc.cluster.local:10911"
        - name: NAMESRV_ADDR
          value: rocketmq-namesrv-0.rocketmq-namesrv-headless.mq.svc.cluster.local:9876
        - name: RMQ_AGENT_HEAP
          value: 256m
        startupProbe:
          exec:
            command:
            - "true"
          periodSeconds: 1
          timeoutSeconds: 60
          failureThreshold: 3600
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
          name: rocketmq-agent-e3bf883b7b
---
# Source: rmq/templates/topic-sync-deployment.yaml.j2
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-topic-sync
  namespace: mq
  labels:
    app.kubernetes.io/component: topic-sync
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  replicas: 1
  revisionHistoryLimit: 0
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/component: topic-sync
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
  template:
    metadata:
      labels:
        app.kubernetes.io/component: topic-sync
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
      containers:
      - name: topics
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /opt/rmq-agent/run.sh
        args:
        - topic-sync
        - "topic failing 4 NORMAL"
        - "topic go-failing 4 NORMAL"
        - "topic java-grpc-failing 4 NORMAL"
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
          value: "rocketmq-broker-0.rocketmq-broker-headless.mq.svc.cluster.local:10911 rocketmq-broker-1.rocketmq-broker-headless.mq.svc.cluster.local:10911 rocketmq-broker-2.rocketmq-broker-headless.mq.svc.cluster.local:10911"
        - name: NAMESRV_ADDR
          value: rocketmq-namesrv-0.rocketmq-namesrv-headless.mq.svc.cluster.local:9876
        - name: RMQ_AGENT_HEAP
          value: 256m
        startupProbe:
          exec:
            command:
            - "true"
          periodSeconds: 1
          timeoutSeconds: 60
          failureThreshold: 3600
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
        readinessProbe:
          exec:
            command:
            - bash
            - "-c"
            - "test -e /tmp/rmq-topic-sync"
          periodSeconds: 5
          timeoutSeconds: 10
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
          name: rocketmq-agent-e3bf883b7b
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-acl-sync
  namespace: mq
  labels:
    app.kubernetes.io/component: acl-sync
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
data:
  users: |
    sync managed
    user app rocketmq-user-app Group:*=Pub,Sub Topic:*=Pub,Sub
---
# Source: rmq/templates/acl-sync-deployment.yaml.j2
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-acl-sync
  namespace: mq
  labels:
    app.kubernetes.io/component: acl-sync
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  replicas: 1
  # The old Pod must stop even if the new one is unready. Otherwise it would keep restoring the old users.
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: acl-sync
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
  template:
    metadata:
      labels:
        app.kubernetes.io/component: acl-sync
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
      annotations:
        rmq.dev/config-checksum: "766e0cfdab310ae1ed1cbc9413f90903"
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
      containers:
      - name: acl-sync
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /opt/rmq-agent/run.sh
        args:
        - acl-sync
        env:
        - name: TZ
          value: UTC
        - name: BROKERS
          value: "rocketmq-broker-0.rocketmq-broker-headless.mq.svc.cluster.local:10911=rocketmq-broker rocketmq-broker-1.rocketmq-broker-headless.mq.svc.cluster.local:10911=rocketmq-broker rocketmq-broker-2.rocketmq-broker-headless.mq.svc.cluster.local:10911=rocketmq-broker"
        - name: RMQ_AGENT_HEAP
          value: 256m
        startupProbe:
          exec:
            command:
            - "true"
          periodSeconds: 1
          timeoutSeconds: 60
          failureThreshold: 3600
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
        readinessProbe:
          exec:
            command:
            - bash
            - /opt/rmq-agent/probe.sh
            - acl-sync
          periodSeconds: 5
          timeoutSeconds: 10
          failureThreshold: 1
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        - name: users
          mountPath: /etc/acl-sync
          readOnly: true
        - name: passwords
          mountPath: /run/passwords
          readOnly: true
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
      - name: users
        configMap:
          name: rocketmq-acl-sync
      - name: passwords
        projected:
          sources:
          - secret:
              name: rocketmq-user-app
              optional: true
              items:
              - key: password
                path: rocketmq-user-app/password
          - secret:
              name: rocketmq-admin
              optional: true
              items:
              - key: username
                path: ADMIN/username
              - key: password
                path: ADMIN/password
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
          name: rocketmq-agent-e3bf883b7b
---
# Source: rmq/templates/network-policy.yaml.j2
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
  podSelector:
    matchLabels:
      app.kubernetes.io/component: namesrv
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
      rmq.dev/acl: enforced
  policyTypes:
  - Ingress
  ingress:
  - ports:
    - port: 9876
      protocol: TCP
---
# Source: rmq/templates/network-policy.yaml.j2
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
  podSelector:
    matchLabels:
      app.kubernetes.io/component: controller
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
      rmq.dev/acl: enforced
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: controller
          app.kubernetes.io/instance: rocketmq
          app.kubernetes.io/name: rocketmq
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: broker
          app.kubernetes.io/instance: rocketmq
          app.kubernetes.io/name: rocketmq
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: toolbox
          app.kubernetes.io/instance: rocketmq
          app.kubernetes.io/name: rocketmq
    ports:
    - port: 9878
      protocol: TCP
  - from:
    - namespaceSelector: {}
    ports:
    - port: 5557
      protocol: TCP
---
# Source: rmq/templates/network-policy.yaml.j2
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
  podSelector:
    matchLabels:
      app.kubernetes.io/component: broker
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
      rmq.dev/acl: enforced
      rmq.dev/group: "0"
  policyTypes:
  - Ingress
  ingress:
  - ports:
    - port: 10911
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: broker
          app.kubernetes.io/instance: rocketmq
          app.kubernetes.io/name: rocketmq
          rmq.dev/group: "0"
    ports:
    - port: 10909
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: broker
          app.kubernetes.io/instance: rocketmq
          app.kubernetes.io/name: rocketmq
          rmq.dev/group: "0"
    ports:
    - port: 10912
      protocol: TCP
  - from:
    - namespaceSelector: {}
    ports:
    - port: 5557
      protocol: TCP
---
# Source: rmq/templates/network-policy.yaml.j2
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rocketmq-proxy
  namespace: mq
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
      rmq.dev/acl: enforced
  policyTypes:
  - Ingress
  ingress:
  - ports:
    - port: 8081
      protocol: TCP
  - ports:
    - port: 8080
      protocol: TCP
  - from:
    - namespaceSelector: {}
    ports:
    - port: 5557
      protocol: TCP
