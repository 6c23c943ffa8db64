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
# Source: rmq/templates/headless-service.yaml.j2
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-members
  namespace: default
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
        istio.io/dataplane-mode: none
        rmq.dev/acl: enforced
        sidecar.istio.io/inject: "false"
      annotations:
        linkerd.io/inject: disabled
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
        image: apache/rocketmq:5.5.0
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
        - "-Drmq.members=rocketmq-members.default.svc.cluster.local"
        - "-Drmq.nameServers=rocketmq-namesrv-headless.default.svc.cluster.local"
        - "-Drmq.cluster=DefaultCluster"
        - "-Drmq.firstBrokers=rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:10911,rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:10911"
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
        projected:
          sources:
          - configMap:
              name: rocketmq-agent-0000000000
          - configMap:
              name: rocketmq-agent-0000000000-2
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
    app.kubernetes.io/version: "5.5.0"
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
# Source: rmq/templates/acl-provider.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-acl-0000000000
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
binaryData:
  # The rmq ACL provider: it makes brokers and proxies deny the requests that RocketMQ leaves unchecked.
  # SHA-256: "0000000000000000000000000000000000000000000000000000000000000000"
  # To rebuild it byte for byte, run `cargo xtask agent` in the rmq repository.
  rmq-acl.jar: ""
---
# Source: rmq/templates/service-account.yaml.j2
apiVersion: v1
kind: ServiceAccount
metadata:
  name: rocketmq-secrets
  namespace: default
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
  namespace: default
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
  namespace: default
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
  namespace: default
---
# Source: rmq/templates/secrets-job.yaml.j2
apiVersion: batch/v1
kind: Job
metadata:
  name: rocketmq-secrets-000000
  namespace: default
  labels:
    app.kubernetes.io/component: secrets
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
spec:
  backoffLimit: 6
  manualSelector: true
  selector:
    matchLabels:
      rmq.dev/job: rocketmq-secrets-000000
  template:
    metadata:
      labels:
        app.kubernetes.io/component: secrets
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
        rmq.dev/job: rocketmq-secrets-000000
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
      initContainers:
      - name: rmq-namespace
        image: apache/rocketmq:5.5.0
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
        - name: METADATA
          value: "{\"annotations\":{},\"labels\":{\"rmq.dev/generated-for\":\"rocketmq\"}}"
        - name: CLUSTER_DOMAIN
          value: cluster.local
        - name: BROKERS
          value: "rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:10911 rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:10911 rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local:10911"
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
        - name: rmq-secrets
          mountPath: /run/rmq-secrets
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
      - name: rmq-administrator
        secret:
          secretName: rocketmq-admin
          optional: true
      - name: rmq-secrets
        projected:
          sources:
          - secret:
              name: rocketmq-user-app
              optional: true
              items:
              - key: username
                path: rocketmq-user-app/username
          - secret:
              name: rocketmq-admin
              optional: true
              items:
              - key: username
                path: rocketmq-admin/username
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-broker-config-replicated-v2-acl
  namespace: default
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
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
    brokerIP1=rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local
    brokerIP2=rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=0
    brokerRole=SYNC_MASTER
    haListenPort=10912
    inSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    authenticationEnabled=true
    authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
    authorizationEnabled=true
    authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
    authorizationProvider=dev.rmq.acl.DenyByDefaultProvider
    authorizationWhitelist=29,30,31
    autoCreateSubscriptionGroup=false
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
    migrateAuthFromV1Enabled=true
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    retrieveMessageFromPopRetryTopicV1=false
    rmqConsumerGroups=/etc/rocketmq/consumer-groups
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    slaveReadEnable=true
    slaveTimeout=5000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=5000
    transactionCheckMax=2147483647
    transactionMetricFlushInterval=3000
    waitTimeMillsInSendQueue=1000
  rocketmq-broker-1.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker
    brokerIP1=rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local
    brokerIP2=rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=1
    brokerRole=SLAVE
    haListenPort=10912
    inSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    authenticationEnabled=true
    authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
    authorizationEnabled=true
    authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
    authorizationProvider=dev.rmq.acl.DenyByDefaultProvider
    authorizationWhitelist=29,30,31
    autoCreateSubscriptionGroup=false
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
    migrateAuthFromV1Enabled=true
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    retrieveMessageFromPopRetryTopicV1=false
    rmqConsumerGroups=/etc/rocketmq/consumer-groups
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    slaveReadEnable=true
    slaveTimeout=5000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=5000
    transactionCheckMax=2147483647
    transactionMetricFlushInterval=3000
    waitTimeMillsInSendQueue=1000
  rocketmq-broker-2.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker
    brokerIP1=rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local
    brokerIP2=rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=2
    brokerRole=SLAVE
    haListenPort=10912
    inSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    authenticationEnabled=true
    authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
    authorizationEnabled=true
    authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
    authorizationProvider=dev.rmq.acl.DenyByDefaultProvider
    authorizationWhitelist=29,30,31
    autoCreateSubscriptionGroup=false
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
    migrateAuthFromV1Enabled=true
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    retrieveMessageFromPopRetryTopicV1=false
    rmqConsumerGroups=/etc/rocketmq/consumer-groups
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    slaveReadEnable=true
    slaveTimeout=5000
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
      <!-- Denied requests are logged at every level. -->
      <logger name="RocketmqAuthAudit" level="INFO"/>
      <root level="INFO">
        <appender-ref ref="file"/>
        <appender-ref ref="stdout"/>
      </root>
    </configuration>
  users.yml: |
    accounts:
  consumer-groups: ""
  broker.sh: |
    exec bash /opt/rmq-agent/probe.sh "$@"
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
      rmq.dev/mode: replicated
  template:
    metadata:
      labels:
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
        istio.io/dataplane-mode: none
        rmq.dev/acl: enforced
        rmq.dev/group: "0"
        rmq.dev/mode: replicated
        sidecar.istio.io/inject: "false"
      annotations:
        kubectl.kubernetes.io/default-container: broker
        linkerd.io/inject: disabled
        rmq.dev/config-checksum: c3563dfdb6b9d5f4519a37b36d917580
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
      - name: rmq-namespace
        image: apache/rocketmq:5.5.0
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
        - "-Drocketmq.acl.plain.file=../../../run/rocketmq/users.yml"
        - "-Drmq.acl.firstGroup=rocketmq-broker"
        - "-Drmq.members=rocketmq-broker-headless.default.svc.cluster.local"
        - "-Drmq.firstBrokers=rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:10911,rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:10911"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=broker"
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
          name: rocketmq-broker-config-replicated-v2-acl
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
        projected:
          sources:
          - configMap:
              name: rocketmq-agent-0000000000
          - configMap:
              name: rocketmq-agent-0000000000-2
      - name: rmq-acl
        configMap:
          name: rocketmq-acl-0000000000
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
  name: rocketmq-broker-g1-config-replicated-v2-acl
  namespace: default
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    rmq.dev/group: "1"
  annotations:
    argocd.argoproj.io/sync-options: "PruneLast=true"
    argocd.argoproj.io/sync-wave: "3"
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
data:
  rocketmq-broker-g1-0.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker-g1
    brokerIP1=rocketmq-broker-g1-0.rocketmq-broker-g1-headless.default.svc.cluster.local
    brokerIP2=rocketmq-broker-g1-0.rocketmq-broker-g1-headless.default.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=0
    brokerRole=SYNC_MASTER
    haListenPort=10912
    inSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    authenticationEnabled=true
    authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
    authorizationEnabled=true
    authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
    authorizationProvider=dev.rmq.acl.DenyByDefaultProvider
    authorizationWhitelist=29,30,31
    autoCreateSubscriptionGroup=false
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
    migrateAuthFromV1Enabled=true
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    retrieveMessageFromPopRetryTopicV1=false
    rmqConsumerGroups=/etc/rocketmq/consumer-groups
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    slaveReadEnable=true
    slaveTimeout=5000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=5000
    transactionCheckMax=2147483647
    transactionMetricFlushInterval=3000
    waitTimeMillsInSendQueue=1000
  rocketmq-broker-g1-1.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker-g1
    brokerIP1=rocketmq-broker-g1-1.rocketmq-broker-g1-headless.default.svc.cluster.local
    brokerIP2=rocketmq-broker-g1-1.rocketmq-broker-g1-headless.default.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=1
    brokerRole=SLAVE
    haListenPort=10912
    inSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    authenticationEnabled=true
    authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
    authorizationEnabled=true
    authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
    authorizationProvider=dev.rmq.acl.DenyByDefaultProvider
    authorizationWhitelist=29,30,31
    autoCreateSubscriptionGroup=false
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
    migrateAuthFromV1Enabled=true
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    retrieveMessageFromPopRetryTopicV1=false
    rmqConsumerGroups=/etc/rocketmq/consumer-groups
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    slaveReadEnable=true
    slaveTimeout=5000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=5000
    transactionCheckMax=2147483647
    transactionMetricFlushInterval=3000
    waitTimeMillsInSendQueue=1000
  rocketmq-broker-g1-2.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker-g1
    brokerIP1=rocketmq-broker-g1-2.rocketmq-broker-g1-headless.default.svc.cluster.local
    brokerIP2=rocketmq-broker-g1-2.rocketmq-broker-g1-headless.default.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=2
    brokerRole=SLAVE
    haListenPort=10912
    inSyncReplicas=2
    storePathRootDir=/home/rocketmq/store
    authenticationEnabled=true
    authenticationMetadataProvider=org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider
    authorizationEnabled=true
    authorizationMetadataProvider=org.apache.rocketmq.auth.authorization.provider.LocalAuthorizationMetadataProvider
    authorizationProvider=dev.rmq.acl.DenyByDefaultProvider
    authorizationWhitelist=29,30,31
    autoCreateSubscriptionGroup=false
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
    migrateAuthFromV1Enabled=true
    processReplyMessageThreadPoolNums=24
    pullMessageThreadPoolNums=32
    putMessageFutureThreadPoolNums=4
    retrieveMessageFromPopRetryTopicV1=false
    rmqConsumerGroups=/etc/rocketmq/consumer-groups
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    slaveReadEnable=true
    slaveTimeout=5000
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
      <!-- Denied requests are logged at every level. -->
      <logger name="RocketmqAuthAudit" level="INFO"/>
      <root level="INFO">
        <appender-ref ref="file"/>
        <appender-ref ref="stdout"/>
      </root>
    </configuration>
  users.yml: |
    accounts:
  consumer-groups: ""
  broker.sh: |
    exec bash /opt/rmq-agent/probe.sh "$@"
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
      rmq.dev/group: "1"
      rmq.dev/mode: replicated
  template:
    metadata:
      labels:
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
        istio.io/dataplane-mode: none
        rmq.dev/acl: enforced
        rmq.dev/group: "1"
        rmq.dev/mode: replicated
        sidecar.istio.io/inject: "false"
      annotations:
        kubectl.kubernetes.io/default-container: broker
        linkerd.io/inject: disabled
        rmq.dev/config-checksum: "08fe915fed406e773e94444ccbe12ac1"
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
      topologySpreadConstraints:
      - maxSkew: 1
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: ScheduleAnyway
        labelSelector:
          matchLabels:
            app.kubernetes.io/component: broker
            app.kubernetes.io/instance: rocketmq
            app.kubernetes.io/name: rocketmq
            rmq.dev/group: "1"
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
      - name: rmq-namespace
        image: apache/rocketmq:5.5.0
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
        - "-Drocketmq.acl.plain.file=../../../run/rocketmq/users.yml"
        - "-Drmq.acl.firstGroup=rocketmq-broker"
        - "-Drmq.members=rocketmq-broker-g1-headless.default.svc.cluster.local"
        - "-Drmq.firstBrokers=rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:10911,rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:10911"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=broker"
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
          name: rocketmq-broker-g1-config-replicated-v2-acl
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
        projected:
          sources:
          - configMap:
              name: rocketmq-agent-0000000000
          - configMap:
              name: rocketmq-agent-0000000000-2
      - name: rmq-acl
        configMap:
          name: rocketmq-acl-0000000000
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
  role-permission.yml: |
    rolePerms:
      Normal: []
  users.properties: |
    # Only ACL users can log in.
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
        rmq.dev/config-checksum: "1eb0a487415332289e975e084fbde9b9"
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
        image: apache/rocketmq:5.5.0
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
        image: apacherocketmq/rocketmq-dashboard:2.1.0
        imagePullPolicy: IfNotPresent
        env:
        - name: TZ
          value: UTC
        - name: JAVA_TOOL_OPTIONS
          value: "-Duser.home=/tmp -Duser.timezone=UTC -Xmx1024m -XX:+ExitOnOutOfMemoryError -Drocketmq.client.logUseSlf4j=true -Drmq.logback.configurationFile=/etc/rmq-config/logback.xml -Dlogging.level.org.apache.rocketmq.dashboard.task.CollectTaskRunnble=ERROR"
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
          value: "true"
        - name: ROCKETMQ_CONFIG_AUTHMODE
          value: acl
        - name: ROCKETMQ_CONFIG_ACCESSKEY
          valueFrom:
            secretKeyRef:
              name: rocketmq-admin
              key: username
        - name: ROCKETMQ_CONFIG_SECRETKEY
          valueFrom:
            secretKeyRef:
              name: rocketmq-admin
              key: password
        - name: LOGGING_CONFIG
          value: /etc/rmq-config/logback.xml
        ports:
        - name: http
          containerPort: 8082
          protocol: TCP
        startupProbe:
          tcpSocket:
            port: 8082
          periodSeconds: 5
          timeoutSeconds: 5
          failureThreshold: 60
        livenessProbe:
          tcpSocket:
            port: 8082
          periodSeconds: 30
          timeoutSeconds: 10
          failureThreshold: 5
        readinessProbe:
          tcpSocket:
            port: 8082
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
        - name: rmq-config
          mountPath: /tmp/rocketmq-console/data/role-permission.yml
          subPath: role-permission.yml
          readOnly: true
        - name: rmq-config
          mountPath: /tmp/rocketmq-console/data/users.properties
          subPath: users.properties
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
          - key: role-permission.yml
            path: role-permission.yml
          - key: users.properties
            path: users.properties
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
      - name: rmq-namespace
        image: apache/rocketmq:5.5.0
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
          value: "rocketmq-broker=3,rocketmq-broker-g1=3"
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
          mountPath: /home/rocketmq/rocketmq-5.5.0/bin/broker-groups
          subPath: broker-groups
          readOnly: true
        - name: credentials
          mountPath: /run/rocketmq/account
          subPath: account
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
      - name: rmq-agent
        projected:
          sources:
          - configMap:
              name: rocketmq-agent-0000000000
          - configMap:
              name: rocketmq-agent-0000000000-2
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
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "4"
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
      - name: rmq-namespace
        image: apache/rocketmq:5.5.0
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
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /opt/rmq-agent/run.sh
        args:
        - topics
        - "topic rmq-sample-app 1 NORMAL"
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
          value: "rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:10911 rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:10911 rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local:10911 rocketmq-broker-g1-0.rocketmq-broker-g1-headless.default.svc.cluster.local:10911 rocketmq-broker-g1-1.rocketmq-broker-g1-headless.default.svc.cluster.local:10911 rocketmq-broker-g1-2.rocketmq-broker-g1-headless.default.svc.cluster.local:10911"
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
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "4"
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
      - name: rmq-namespace
        image: apache/rocketmq:5.5.0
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
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - bash
        - /opt/rmq-agent/run.sh
        args:
        - topic-sync
        - "topic rmq-sample-app 1 NORMAL"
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
          value: "rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:10911 rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:10911 rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local:10911 rocketmq-broker-g1-0.rocketmq-broker-g1-headless.default.svc.cluster.local:10911 rocketmq-broker-g1-1.rocketmq-broker-g1-headless.default.svc.cluster.local:10911 rocketmq-broker-g1-2.rocketmq-broker-g1-headless.default.svc.cluster.local:10911"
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
        projected:
          sources:
          - configMap:
              name: rocketmq-agent-0000000000
          - configMap:
              name: rocketmq-agent-0000000000-2
---
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-acl-sync
  namespace: default
  labels:
    app.kubernetes.io/component: acl-sync
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
data:
  users: |
    sync managed
    user app rocketmq-user-app Group:*=Pub,Sub Group:rmq-sample-app=Sub Topic:*=Pub,Sub Topic:rmq-sample-app=Pub,Sub
---
# Source: rmq/templates/acl-sync-deployment.yaml.j2
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-acl-sync
  namespace: default
  labels:
    app.kubernetes.io/component: acl-sync
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "4"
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
        rmq.dev/config-checksum: "6a5bd256cf285784383c2950da0397a6"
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
      - name: rmq-namespace
        image: apache/rocketmq:5.5.0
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
          value: "rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:10911=rocketmq-broker rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:10911=rocketmq-broker rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local:10911=rocketmq-broker rocketmq-broker-g1-0.rocketmq-broker-g1-headless.default.svc.cluster.local:10911=rocketmq-broker-g1 rocketmq-broker-g1-1.rocketmq-broker-g1-headless.default.svc.cluster.local:10911=rocketmq-broker-g1 rocketmq-broker-g1-2.rocketmq-broker-g1-headless.default.svc.cluster.local:10911=rocketmq-broker-g1"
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
        projected:
          sources:
          - configMap:
              name: rocketmq-agent-0000000000
          - configMap:
              name: rocketmq-agent-0000000000-2
---
# Source: rmq/templates/network-policy.yaml.j2
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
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
  podSelector:
    matchLabels:
      app.kubernetes.io/component: broker
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
      rmq.dev/acl: enforced
      rmq.dev/group: "1"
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
          rmq.dev/group: "1"
    ports:
    - port: 10909
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/component: broker
          app.kubernetes.io/instance: rocketmq
          app.kubernetes.io/name: rocketmq
          rmq.dev/group: "1"
    ports:
    - port: 10912
      protocol: TCP
  - from:
    - namespaceSelector: {}
    ports:
    - port: 5557
      protocol: TCP
