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
    app.kubernetes.io/version: "4.9.7"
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
    app.kubernetes.io/version: "4.9.7"
data:
  namesrv.conf: |
    listenPort=9876
  logback_namesrv.xml: |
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
    app.kubernetes.io/version: "4.9.7"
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
# Source: rmq/templates/pod-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-namesrv-0
  namespace: default
  labels:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
spec:
  type: NodePort
  # Clients need this specific Pod. If its node loses contact with the API server, the Pod is marked not ready
  # but can still serve them.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
    statefulset.kubernetes.io/pod-name: rocketmq-namesrv-0
  ports:
  - name: namesrv
    port: 9876
    targetPort: 9876
    nodePort: 29870
    protocol: TCP
    appProtocol: tcp
---
# Source: rmq/templates/pod-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-namesrv-1
  namespace: default
  labels:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
spec:
  type: NodePort
  # Clients need this specific Pod. If its node loses contact with the API server, the Pod is marked not ready
  # but can still serve them.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
    statefulset.kubernetes.io/pod-name: rocketmq-namesrv-1
  ports:
  - name: namesrv
    port: 9876
    targetPort: 9876
    nodePort: 29871
    protocol: TCP
    appProtocol: tcp
---
# Source: rmq/templates/pod-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-namesrv-2
  namespace: default
  labels:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
spec:
  type: NodePort
  # Clients need this specific Pod. If its node loses contact with the API server, the Pod is marked not ready
  # but can still serve them.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: namesrv
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
    statefulset.kubernetes.io/pod-name: rocketmq-namesrv-2
  ports:
  - name: namesrv
    port: 9876
    targetPort: 9876
    nodePort: 29872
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
    app.kubernetes.io/version: "4.9.7"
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
        rmq.dev/config-checksum: "1db27f0ef6b083acfb7b4ab5a8820712"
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
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/component: namesrv
            app.kubernetes.io/instance: rocketmq
            app.kubernetes.io/name: rocketmq
      initContainers:
      - name: rmq-namespace
        image: apache/rocketmq:4.9.7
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
      - name: namesrv
        image: apache/rocketmq:4.9.7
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
        - "-Duser.timezone=Asia/Shanghai"
        - "-Dtls.server.mode=disabled"
        - "-Drocketmq.client.logUseSlf4j=true"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=classes"
        - "-cp"
        - "/home/rocketmq/rocketmq-4.9.7/conf:/home/rocketmq/rocketmq-4.9.7/lib/*"
        - dev.rmq.agent.Launcher
        - org.apache.rocketmq.namesrv.NamesrvStartup
        - "-c"
        - /etc/rocketmq/namesrv.conf
        env:
        - name: TZ
          value: Asia/Shanghai
        - name: ROCKETMQ_HOME
          value: /home/rocketmq/rocketmq-4.9.7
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
        - name: config
          mountPath: /home/rocketmq/rocketmq-4.9.7/conf/logback_namesrv.xml
          subPath: logback_namesrv.xml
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
        projected:
          sources:
          - configMap:
              name: rocketmq-agent-0000000000
          - configMap:
              name: rocketmq-agent-0000000000-2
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
    app.kubernetes.io/version: "4.9.7"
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
    app.kubernetes.io/version: "4.9.7"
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
  # One half of the rmq agent: failover, readiness and topic creation. It also runs inside the JVMs of the servers.
  # SHA-256: "0000000000000000000000000000000000000000000000000000000000000000"
  # To rebuild it byte for byte, run `cargo xtask agent` in the rmq repository.
  rmq-agent.jar: ""
---
# Source: rmq/templates/agent.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-agent-0000000000-2
  namespace: default
  labels:
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
  annotations:
    argocd.argoproj.io/sync-options: "PruneLast=true"
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
    rmq.dev/agent-build: "cargo xtask agent"
    rmq.dev/agent-sha256: "0000000000000000000000000000000000000000000000000000000000000000"
    rmq.dev/agent-source: agent/
immutable: true
binaryData:
  # One half of the rmq agent: failover, readiness and topic creation. It also runs inside the JVMs of the servers.
  # SHA-256: "0000000000000000000000000000000000000000000000000000000000000000"
  # To rebuild it byte for byte, run `cargo xtask agent` in the rmq repository.
  rmq-agent-2.jar: ""
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-broker-config
  namespace: default
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/sync-options: "PruneLast=true"
    argocd.argoproj.io/sync-wave: "2"
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
data:
  rocketmq-broker-0.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker
    brokerIP1=rocketmq-broker-0
    brokerIP2=rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local
    listenPort=30011
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=1
    brokerRole=SLAVE
    enableDLegerCommitLog=true
    dLegerGroup=rocketmq-broker
    dLegerPeers=n0-rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:40911;n1-rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:40911;n2-rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local:40911
    dLegerSelfId=n0
    storePathRootDir=/home/rocketmq/store
    autoCreateSubscriptionGroup=false
    autoCreateTopicEnable=false
    cleanFileForciblyEnable=false
    deleteWhen=04
    fileReservedTime=876000
    heartbeatThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    rmqConsumerGroups=/etc/rocketmq/consumer-groups
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    transactionCheckMax=2147483647
    waitTimeMillsInSendQueue=1000
  rocketmq-broker-1.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker
    brokerIP1=rocketmq-broker-1
    brokerIP2=rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local
    listenPort=30015
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=1
    brokerRole=SLAVE
    enableDLegerCommitLog=true
    dLegerGroup=rocketmq-broker
    dLegerPeers=n0-rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:40911;n1-rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:40911;n2-rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local:40911
    dLegerSelfId=n1
    storePathRootDir=/home/rocketmq/store
    autoCreateSubscriptionGroup=false
    autoCreateTopicEnable=false
    cleanFileForciblyEnable=false
    deleteWhen=04
    fileReservedTime=876000
    heartbeatThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    rmqConsumerGroups=/etc/rocketmq/consumer-groups
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    transactionCheckMax=2147483647
    waitTimeMillsInSendQueue=1000
  rocketmq-broker-2.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker
    brokerIP1=rocketmq-broker-2
    brokerIP2=rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local
    listenPort=30019
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=1
    brokerRole=SLAVE
    enableDLegerCommitLog=true
    dLegerGroup=rocketmq-broker
    dLegerPeers=n0-rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:40911;n1-rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:40911;n2-rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local:40911
    dLegerSelfId=n2
    storePathRootDir=/home/rocketmq/store
    autoCreateSubscriptionGroup=false
    autoCreateTopicEnable=false
    cleanFileForciblyEnable=false
    deleteWhen=04
    fileReservedTime=876000
    heartbeatThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    rmqConsumerGroups=/etc/rocketmq/consumer-groups
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    transactionCheckMax=2147483647
    waitTimeMillsInSendQueue=1000
  logback_broker.xml: |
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
      <root level="INFO">
        <appender-ref ref="file"/>
        <appender-ref ref="stdout"/>
      </root>
    </configuration>
  consumer-groups: ""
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
    app.kubernetes.io/version: "4.9.7"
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
  - name: raft
    port: 40911
    targetPort: 40911
    protocol: TCP
    appProtocol: tcp
  - name: broker-0
    port: 30011
    targetPort: 30011
    protocol: TCP
    appProtocol: tcp
  - name: vip-0
    port: 30009
    targetPort: 30009
    protocol: TCP
    appProtocol: tcp
  - name: broker-1
    port: 30015
    targetPort: 30015
    protocol: TCP
    appProtocol: tcp
  - name: vip-1
    port: 30013
    targetPort: 30013
    protocol: TCP
    appProtocol: tcp
  - name: broker-2
    port: 30019
    targetPort: 30019
    protocol: TCP
    appProtocol: tcp
  - name: vip-2
    port: 30017
    targetPort: 30017
    protocol: TCP
    appProtocol: tcp
---
# Source: rmq/templates/pod-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-broker-0
  namespace: default
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/sync-wave: "2"
spec:
  type: NodePort
  # Clients need this specific Pod. If its node loses contact with the API server, the Pod is marked not ready
  # but can still serve them.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
    rmq.dev/group: "0"
    statefulset.kubernetes.io/pod-name: rocketmq-broker-0
  ports:
  # The port numbers must match: the broker advertises the port that it listens on.
  - name: broker
    port: 30011
    targetPort: 30011
    nodePort: 30011
    protocol: TCP
    appProtocol: tcp
  # The VIP channel (client port - 2). The other brokers in the group sync topics over it.
  - name: vip
    port: 30009
    targetPort: 30009
    nodePort: 30009
    protocol: TCP
    appProtocol: tcp
---
# Source: rmq/templates/pod-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-broker-1
  namespace: default
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/sync-wave: "2"
spec:
  type: NodePort
  # Clients need this specific Pod. If its node loses contact with the API server, the Pod is marked not ready
  # but can still serve them.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
    rmq.dev/group: "0"
    statefulset.kubernetes.io/pod-name: rocketmq-broker-1
  ports:
  # The port numbers must match: the broker advertises the port that it listens on.
  - name: broker
    port: 30015
    targetPort: 30015
    nodePort: 30015
    protocol: TCP
    appProtocol: tcp
  # The VIP channel (client port - 2). The other brokers in the group sync topics over it.
  - name: vip
    port: 30013
    targetPort: 30013
    nodePort: 30013
    protocol: TCP
    appProtocol: tcp
---
# Source: rmq/templates/pod-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-broker-2
  namespace: default
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/sync-wave: "2"
spec:
  type: NodePort
  # Clients need this specific Pod. If its node loses contact with the API server, the Pod is marked not ready
  # but can still serve them.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
    rmq.dev/group: "0"
    statefulset.kubernetes.io/pod-name: rocketmq-broker-2
  ports:
  # The port numbers must match: the broker advertises the port that it listens on.
  - name: broker
    port: 30019
    targetPort: 30019
    nodePort: 30019
    protocol: TCP
    appProtocol: tcp
  # The VIP channel (client port - 2). The other brokers in the group sync topics over it.
  - name: vip
    port: 30017
    targetPort: 30017
    nodePort: 30017
    protocol: TCP
    appProtocol: tcp
---
# Source: rmq/templates/local-volume.yaml.j2
apiVersion: v1
kind: PersistentVolume
metadata:
  name: default-rocketmq-broker-0-store
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    argocd.argoproj.io/sync-wave: "2"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  capacity:
    storage: 100Gi
  accessModes:
  - ReadWriteOnce
  persistentVolumeReclaimPolicy: Retain
  volumeMode: Filesystem
  # Reserved for one Pod's PVC, so the scheduler places that Pod on this node.
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    namespace: default
    name: store-rocketmq-broker-0
  local:
    path: /var/lib/rocketmq/default/rocketmq-broker-0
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
  name: default-rocketmq-broker-1-store
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    argocd.argoproj.io/sync-wave: "2"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  capacity:
    storage: 100Gi
  accessModes:
  - ReadWriteOnce
  persistentVolumeReclaimPolicy: Retain
  volumeMode: Filesystem
  # Reserved for one Pod's PVC, so the scheduler places that Pod on this node.
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    namespace: default
    name: store-rocketmq-broker-1
  local:
    path: /var/lib/rocketmq/default/rocketmq-broker-1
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
  name: default-rocketmq-broker-2-store
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/compare-options: IgnoreExtraneous
    argocd.argoproj.io/sync-options: "Prune=false,Delete=false"
    argocd.argoproj.io/sync-wave: "2"
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  capacity:
    storage: 100Gi
  accessModes:
  - ReadWriteOnce
  persistentVolumeReclaimPolicy: Retain
  volumeMode: Filesystem
  # Reserved for one Pod's PVC, so the scheduler places that Pod on this node.
  claimRef:
    apiVersion: v1
    kind: PersistentVolumeClaim
    namespace: default
    name: store-rocketmq-broker-2
  local:
    path: /var/lib/rocketmq/default/rocketmq-broker-2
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
  namespace: default
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
    rmq.dev/group: "0"
  annotations:
    argocd.argoproj.io/sync-options: "Prune=confirm"
    argocd.argoproj.io/sync-wave: "2"
spec:
  serviceName: rocketmq-broker-headless
  replicas: 3
  # Start Pods in parallel: Raft peers need a quorum to become ready, so an ordered start would deadlock.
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
  template:
    metadata:
      labels:
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
        rmq.dev/group: "0"
      annotations:
        rmq.dev/config-checksum: ae435312912421719460a6f951a5e2e1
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
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/component: broker
            app.kubernetes.io/instance: rocketmq
            app.kubernetes.io/name: rocketmq
            rmq.dev/group: "0"
      initContainers:
      - name: rmq-namespace
        image: apache/rocketmq:4.9.7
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
      - name: broker
        image: apache/rocketmq:4.9.7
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
        - "-Duser.timezone=Asia/Shanghai"
        - "-Dtls.server.mode=disabled"
        - "-Drocketmq.client.logUseSlf4j=true"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=classes"
        - "-cp"
        - "/home/rocketmq/rocketmq-4.9.7/conf:/home/rocketmq/rocketmq-4.9.7/lib/*"
        - org.apache.rocketmq.broker.BrokerStartup
        - "-c"
        - "/etc/rocketmq/$(POD_NAME).conf"
        env:
        - name: TZ
          value: Asia/Shanghai
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: ROCKETMQ_HOME
          value: /home/rocketmq/rocketmq-4.9.7
        ports:
        - name: broker-0
          containerPort: 30011
          protocol: TCP
        - name: broker-1
          containerPort: 30015
          protocol: TCP
        - name: broker-2
          containerPort: 30019
          protocol: TCP
        - name: vip-0
          containerPort: 30009
          protocol: TCP
        - name: vip-1
          containerPort: 30013
          protocol: TCP
        - name: vip-2
          containerPort: 30017
          protocol: TCP
        - name: raft
          containerPort: 40911
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: 40911
          periodSeconds: 10
          timeoutSeconds: 5
          failureThreshold: 360
        livenessProbe:
          tcpSocket:
            port: 40911
          periodSeconds: 30
          timeoutSeconds: 10
          failureThreshold: 10
        readinessProbe:
          tcpSocket:
            port: 40911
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

        - name: config
          mountPath: /home/rocketmq/rocketmq-4.9.7/conf/logback_broker.xml
          subPath: logback_broker.xml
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
          name: rocketmq-broker-config
      - name: logs
        emptyDir:
          sizeLimit: 2Gi
      - name: tmp
        emptyDir:
          sizeLimit: 256Mi
      - name: rmq-agent
        projected:
          sources:
          - configMap:
              name: rocketmq-agent-0000000000
          - configMap:
              name: rocketmq-agent-0000000000-2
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
          storage: 100Gi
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
    app.kubernetes.io/version: "4.9.7"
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
    app.kubernetes.io/version: "4.9.7"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  type: NodePort
  sessionAffinity: ClientIP
  selector:
    app.kubernetes.io/component: console
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/name: rocketmq
  ports:
  - name: http
    port: 8080
    targetPort: 8080
    nodePort: 28080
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
    app.kubernetes.io/version: "4.9.7"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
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
    app.kubernetes.io/version: "4.9.7"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  replicas: 3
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
      initContainers:
      - name: rmq-namespace
        image: apache/rocketmq:4.9.7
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
      - name: console
        image: apacherocketmq/rocketmq-dashboard:1.0.0
        imagePullPolicy: IfNotPresent
        env:
        - name: TZ
          value: Asia/Shanghai
        - name: JAVA_TOOL_OPTIONS
          value: "-Duser.home=/tmp -Duser.timezone=Asia/Shanghai -Xmx1024m -XX:+ExitOnOutOfMemoryError -Drocketmq.client.logUseSlf4j=true -Drmq.logback.configurationFile=/etc/rmq-config/logback.xml"
        - name: SERVER_PORT
          value: "8080"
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
          value: "true"
        - name: LOGGING_CONFIG
          value: /etc/rmq-config/logback.xml
        ports:
        - name: http
          containerPort: 8080
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: 8080
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 60
        livenessProbe:
          tcpSocket:
            port: 8080
          periodSeconds: 30
          timeoutSeconds: 10
          failureThreshold: 5
        readinessProbe:
          tcpSocket:
            port: 8080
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
        - name: users
          mountPath: /tmp/rocketmq-console/data/users.properties
          subPath: users.properties
          readOnly: true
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
      - name: users
        secret:
          secretName: rocketmq-console-login
          items:
          - key: users.properties
            path: users.properties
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
    app.kubernetes.io/version: "4.9.7"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  selector:
    app.kubernetes.io/component: metrics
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
  name: rocketmq-exporter-rmq-config
  namespace: default
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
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
# Source: rmq/templates/exporter-deployment.yaml.j2
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-exporter
  namespace: default
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  # One replica is enough: each exporter reports metrics for the whole cluster.
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: metrics
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
  template:
    metadata:
      labels:
        app.kubernetes.io/component: metrics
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
      initContainers:
      - name: wait-for-broker
        image: apache/rocketmq:4.9.7
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - "-c"
        args:
        - |
          # Waits until a broker has registered. Without one, a proxy exits at startup.
          # The exporter would never learn the cluster name, and would report no offsets.

          list_brokers() {
            java -Xmx64m -XX:+UseSerialGC -XX:-UsePerfData -Duser.home=/tmp -Drocketmq.client.logUseSlf4j=true \
              -cp "$CLASS_PATH" org.apache.rocketmq.tools.command.MQAdminStartup clusterList -n "$1"
          }

          # A client can pick any name server, so every name server that responds must list a broker.
          is_registered() {
            local server table status=1
            for server in ${NAMESRV_ADDR//;/ }; do
              table=$(list_brokers "$server" | sed -n '/^#Cluster Name/,$p')
              [ -n "$table" ] || continue
              [[ $table == *:[0-9]* ]] || return 1
              status=0
            done
            return $status
          }

          until is_registered; do
            echo "Waiting for a broker to register with the name servers."
            sleep 5
          done
        env:
        - name: ROCKETMQ_HOME
          value: /home/rocketmq/rocketmq-4.9.7
        - name: CLASS_PATH
          value: "/home/rocketmq/rocketmq-4.9.7/conf:/home/rocketmq/rocketmq-4.9.7/lib/*"
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
        resources:
          requests:
            cpu: 10m
            memory: 128Mi
          limits:
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: tmp
          mountPath: /tmp
      - name: rmq-namespace
        image: apache/rocketmq:4.9.7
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
      - name: exporter
        image: sawyerlan/rocketmq-exporter:0.0.2
        imagePullPolicy: IfNotPresent
        env:
        - name: TZ
          value: Asia/Shanghai
        - name: JAVA_TOOL_OPTIONS
          value: "-Duser.home=/tmp -Duser.timezone=Asia/Shanghai -Xmx1024m -XX:+ExitOnOutOfMemoryError -Drocketmq.client.logUseSlf4j=true -Drmq.logback.configurationFile=/etc/rmq-config/logback.xml"
        - name: SERVER_PORT
          value: "5557"
        - name: ROCKETMQ_CONFIG_NAMESRVADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
        - name: LOGGING_CONFIG
          value: /etc/rmq-config/logback.xml
        ports:
        - name: metrics
          containerPort: 5557
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: 5557
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 60
        livenessProbe:
          tcpSocket:
            port: 5557
          periodSeconds: 30
          timeoutSeconds: 10
          failureThreshold: 5
        readinessProbe:
          tcpSocket:
            port: 5557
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
        - name: rmq-config
          mountPath: /etc/rmq-config
          readOnly: true
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 1Gi
      - name: rmq-config
        configMap:
          name: rocketmq-exporter-rmq-config
          items:
          - key: logback.xml
            path: logback.xml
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
    app.kubernetes.io/version: "4.9.7"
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
  namespace: default
  labels:
    app.kubernetes.io/component: toolbox
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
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
      - name: rmq-namespace
        image: apache/rocketmq:4.9.7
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
      # Run admin tools here with `kubectl exec`, to avoid starting a second JVM in a broker Pod.
      - name: toolbox
        image: apache/rocketmq:4.9.7
        imagePullPolicy: IfNotPresent
        workingDir: /home/rocketmq/rocketmq-4.9.7/bin
        command:
        - sleep
        - infinity
        env:
        - name: TZ
          value: Asia/Shanghai
        - name: ROCKETMQ_HOME
          value: /home/rocketmq/rocketmq-4.9.7
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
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
          mountPath: /home/rocketmq/rocketmq-4.9.7/bin/smoke-test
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
  name: rocketmq-topics-000000
  namespace: default
  labels:
    app.kubernetes.io/component: topics
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  backoffLimit: 6
  manualSelector: true
  selector:
    matchLabels:
      rmq.dev/job: rocketmq-topics-000000
  template:
    metadata:
      labels:
        app.kubernetes.io/component: topics
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
        rmq.dev/job: rocketmq-topics-000000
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
      - name: rmq-namespace
        image: apache/rocketmq:4.9.7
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
      - name: topics
        image: apache/rocketmq:4.9.7
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /opt/rmq-agent/run.sh
        args:
        - topics
        - "topic TopicTest 8"
        env:
        - name: TZ
          value: Asia/Shanghai
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: BROKERS
          value: "rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:30011 rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:30015 rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local:30019"
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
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
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 16Mi
      - name: rmq-agent
        projected:
          sources:
          - configMap:
              name: rocketmq-agent-0000000000
          - configMap:
              name: rocketmq-agent-0000000000-2
---
# Source: rmq/templates/topic-sync-deployment.yaml.j2
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-topic-sync
  namespace: default
  labels:
    app.kubernetes.io/component: topic-sync
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "4.9.7"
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
      - name: rmq-namespace
        image: apache/rocketmq:4.9.7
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
      - name: topics
        image: apache/rocketmq:4.9.7
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /opt/rmq-agent/run.sh
        args:
        - topic-sync
        - "topic TopicTest 8"
        env:
        - name: TZ
          value: Asia/Shanghai
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: POD_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: BROKERS
          value: "rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:30011 rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:30015 rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local:30019"
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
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
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
      volumes:
      - name: tmp
        emptyDir:
          sizeLimit: 16Mi
      - name: rmq-agent
        projected:
          sources:
          - configMap:
              name: rocketmq-agent-0000000000
          - configMap:
              name: rocketmq-agent-0000000000-2
