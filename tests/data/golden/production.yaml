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
      topologySpreadConstraints:
      - maxSkew: 1
        minDomains: 3
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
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
        - "-Dtls.server.mode=enforcing"
        - "-Dtls.test.mode.enable=false"
        - "-Dtls.server.certPath=/run/tls/tls.crt"
        - "-Dtls.server.keyPath=/run/tls/tls.key"
        - "-Dtls.enable=true"
        - "-Dtls.client.authServer=true"
        - "-Dtls.client.trustCertPath=/run/tls-ca/ca.crt"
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
          limits:
            memory: 768Mi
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
        - name: certificate
          mountPath: /run/tls
          readOnly: true
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
        - name: ca-for-tls-verify
          mountPath: /run/tls-ca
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
      - name: certificate
        secret:
          secretName: rocketmq-tls
      - name: rmq-agent
        projected:
          sources:
          - configMap:
              name: rocketmq-agent-0000000000
          - configMap:
              name: rocketmq-agent-0000000000-2
      - name: ca-for-tls-verify
        secret:
          secretName: rocketmq-tls
          items:
          - key: ca.crt
            path: ca.crt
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
# Source: rmq/templates/config.yaml.j2
apiVersion: v1
kind: ConfigMap
metadata:
  name: rocketmq-controller-config
  namespace: default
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
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.default.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.default.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.default.svc.cluster.local:9878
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
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.default.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.default.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.default.svc.cluster.local:9878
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
    controllerDLegerPeers=n0-rocketmq-controller-0.rocketmq-controller-headless.default.svc.cluster.local:9878;n1-rocketmq-controller-1.rocketmq-controller-headless.default.svc.cluster.local:9878;n2-rocketmq-controller-2.rocketmq-controller-headless.default.svc.cluster.local:9878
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
  namespace: default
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
  namespace: default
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
        istio.io/dataplane-mode: none
        rmq.dev/acl: enforced
        sidecar.istio.io/inject: "false"
      annotations:
        linkerd.io/inject: disabled
        rmq.dev/config-checksum: e22b0878ba302fe35432f818cd03f3f5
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
      topologySpreadConstraints:
      - maxSkew: 1
        minDomains: 3
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app.kubernetes.io/component: controller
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
      - name: controller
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
        - "-Dtls.server.mode=enforcing"
        - "-Dtls.test.mode.enable=false"
        - "-Dtls.server.certPath=/run/tls/tls.crt"
        - "-Dtls.server.keyPath=/run/tls/tls.key"
        - "-Dtls.enable=true"
        - "-Dtls.client.authServer=true"
        - "-Dtls.client.trustCertPath=/run/tls-ca/ca.crt"
        - "-Drmq.logback.configurationFile=/etc/rocketmq/rmq.controller.logback.xml"
        - "-Drmq.members=rocketmq-members.default.svc.cluster.local"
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
            memory: 384Mi
          limits:
            memory: 768Mi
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
        - name: certificate
          mountPath: /run/tls
          readOnly: true
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
        - name: ca-for-tls-verify
          mountPath: /run/tls-ca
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
      - name: certificate
        secret:
          secretName: rocketmq-tls
      - name: rmq-agent
        projected:
          sources:
          - configMap:
              name: rocketmq-agent-0000000000
          - configMap:
              name: rocketmq-agent-0000000000-2
      - name: ca-for-tls-verify
        secret:
          secretName: rocketmq-tls
          items:
          - key: ca.crt
            path: ca.crt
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
      volumeMode: Filesystem
      resources:
        requests:
          storage: 20Gi
---
# Source: rmq/templates/disruption-budget.yaml.j2
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rocketmq-controller
  namespace: default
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
        - "user orders rocketmq-user-orders"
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
        - name: TLS
          value: required
        - name: RMQ_TLS_CA
          value: /run/tls-ca/ca.crt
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
          limits:
            memory: 384Mi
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
        - name: ca-for-tls-verify
          mountPath: /run/tls-ca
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
      - name: ca-for-tls-verify
        secret:
          secretName: rocketmq-tls
          items:
          - key: ca.crt
            path: ca.crt
      - name: rmq-administrator
        secret:
          secretName: rocketmq-admin
          optional: true
      - name: rmq-secrets
        projected:
          sources:
          - secret:
              name: rocketmq-user-orders
              optional: true
              items:
              - key: username
                path: rocketmq-user-orders/username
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
  name: rocketmq-broker-config-controller-v2-acl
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
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.default.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.default.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.default.svc.cluster.local:9878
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
    autoCreateSubscriptionGroup=false
    autoCreateTopicEnable=false
    channelExpiredTimeout=70000
    checkSyncStateSetPeriod=1000
    cleanFileForciblyEnable=false
    commitLogRecoverMaxNum=1000000
    deleteWhen=04
    enableRetryTopicV2=true
    endTransactionThreadPoolNums=24
    fileReservedTime=876000
    flushCommitLogLeastPages=0
    flushDiskType=SYNC_FLUSH
    haHousekeepingInterval=5000
    haMaxTimeSlaveNotCatchup=5000
    haSendHeartbeatInterval=500
    heartbeatThreadPoolNums=32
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
    rmqConsumerGroups=/etc/rocketmq/consumer-groups
    rmqReplicationGuard=expected
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    syncControllerMetadataPeriod=2000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=5000
    transactionCheckMax=2147483647
    transactionMetricFlushInterval=3000
    waitTimeMillsInAckQueue=1000
    waitTimeMillsInSendQueue=1000
  rocketmq-broker-1.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker
    brokerIP1=rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local
    brokerIP2=rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.default.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.default.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.default.svc.cluster.local:9878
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
    autoCreateSubscriptionGroup=false
    autoCreateTopicEnable=false
    channelExpiredTimeout=70000
    checkSyncStateSetPeriod=1000
    cleanFileForciblyEnable=false
    commitLogRecoverMaxNum=1000000
    deleteWhen=04
    enableRetryTopicV2=true
    endTransactionThreadPoolNums=24
    fileReservedTime=876000
    flushCommitLogLeastPages=0
    flushDiskType=SYNC_FLUSH
    haHousekeepingInterval=5000
    haMaxTimeSlaveNotCatchup=5000
    haSendHeartbeatInterval=500
    heartbeatThreadPoolNums=32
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
    rmqConsumerGroups=/etc/rocketmq/consumer-groups
    rmqReplicationGuard=expected
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    syncControllerMetadataPeriod=2000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=5000
    transactionCheckMax=2147483647
    transactionMetricFlushInterval=3000
    waitTimeMillsInAckQueue=1000
    waitTimeMillsInSendQueue=1000
  rocketmq-broker-2.conf: |
    brokerClusterName=DefaultCluster
    brokerName=rocketmq-broker
    brokerIP1=rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local
    brokerIP2=rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local
    listenPort=10911
    namesrvAddr=rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876
    brokerId=-1
    brokerRole=SLAVE
    enableControllerMode=true
    controllerAddr=rocketmq-controller-0.rocketmq-controller-headless.default.svc.cluster.local:9878;rocketmq-controller-1.rocketmq-controller-headless.default.svc.cluster.local:9878;rocketmq-controller-2.rocketmq-controller-headless.default.svc.cluster.local:9878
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
    autoCreateSubscriptionGroup=false
    autoCreateTopicEnable=false
    channelExpiredTimeout=70000
    checkSyncStateSetPeriod=1000
    cleanFileForciblyEnable=false
    commitLogRecoverMaxNum=1000000
    deleteWhen=04
    enableRetryTopicV2=true
    endTransactionThreadPoolNums=24
    fileReservedTime=876000
    flushCommitLogLeastPages=0
    flushDiskType=SYNC_FLUSH
    haHousekeepingInterval=5000
    haMaxTimeSlaveNotCatchup=5000
    haSendHeartbeatInterval=500
    heartbeatThreadPoolNums=32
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
    rmqConsumerGroups=/etc/rocketmq/consumer-groups
    rmqReplicationGuard=expected
    rmqReservedHours=72
    sendMessageThreadPoolNums=4
    syncControllerMetadataPeriod=2000
    timerEnableRetryUntilSuccess=true
    timerFlushIntervalMs=5000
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
      rmq.dev/mode: controller
  template:
    metadata:
      labels:
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: rocketmq
        app.kubernetes.io/name: rocketmq
        istio.io/dataplane-mode: none
        rmq.dev/acl: enforced
        rmq.dev/group: "0"
        rmq.dev/mode: controller
        sidecar.istio.io/inject: "false"
      annotations:
        kubectl.kubernetes.io/default-container: broker
        linkerd.io/inject: disabled
        rmq.dev/config-checksum: c0af68adaa611ce7099d57d3145d2e38
    spec:
      serviceAccountName: rocketmq
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 210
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
        minDomains: 3
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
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
        - "-Dtls.server.mode=enforcing"
        - "-Dtls.test.mode.enable=false"
        - "-Dtls.server.certPath=/run/tls/tls.crt"
        - "-Dtls.server.keyPath=/run/tls/tls.key"
        - "-Dtls.enable=true"
        - "-Dtls.client.authServer=true"
        - "-Dtls.client.trustCertPath=/run/tls-ca/ca.crt"
        - "-Drmq.logback.configurationFile=/etc/rocketmq/rmq.broker.logback.xml"
        - "-Drocketmq.acl.plain.file=../../../run/rocketmq/users.yml"
        - "-Drmq.acl.firstGroup=rocketmq-broker"
        - "-Drmq.members=rocketmq-broker-headless.default.svc.cluster.local"
        - "-Drmq.firstBrokers=rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:10911,rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:10911"
        - "-javaagent:/opt/rmq-agent/rmq-agent.jar=broker,election,forward"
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
        - name: TLS
          value: required
        - name: RMQ_TLS_CA
          value: /run/tls-ca/ca.crt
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
        - name: certificate
          mountPath: /run/tls
          readOnly: true
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
        - name: rmq-acl
          mountPath: /home/rocketmq/rocketmq-5.5.0/lib/rmq-acl.jar
          subPath: rmq-acl.jar
          readOnly: true
        - name: ca-for-tls-verify
          mountPath: /run/tls-ca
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
        - name: TLS
          value: required
        - name: RMQ_TLS_CA
          value: /run/tls-ca/ca.crt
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
        - name: ca-for-tls-verify
          mountPath: /run/tls-ca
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
      - name: certificate
        secret:
          secretName: rocketmq-tls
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
      - name: ca-for-tls-verify
        secret:
          secretName: rocketmq-tls
          items:
          - key: ca.crt
            path: ca.crt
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
  namespace: default
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-options: "PruneLast=true"
    argocd.argoproj.io/sync-wave: "3"
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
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
      "namesrvAddr": "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876",
      "proxyMode": "CLUSTER",
      "remotingAccessAddr": "rocketmq-proxy.default.svc.cluster.local",
      "remotingListenPort": 8080,
      "rocketMQClusterName": "DefaultCluster",
      "tlsCertPath": "/run/tls/tls.crt",
      "tlsCertWatchIntervalMs": 10000,
      "tlsKeyPath": "/run/tls/tls.key",
      "tlsTestModeEnable": false,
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
  namespace: default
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
  namespace: default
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
        rmq.dev/acl: enforced
      annotations:
        rmq.dev/config-checksum: ad061e9c85f76a142b743331fb3dc00a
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
      topologySpreadConstraints:
      - maxSkew: 1
        minDomains: 2
        topologyKey: topology.kubernetes.io/zone
        whenUnsatisfiable: DoNotSchedule
        labelSelector:
          matchLabels:
            app.kubernetes.io/component: proxy
            app.kubernetes.io/instance: rocketmq
            app.kubernetes.io/name: rocketmq
        matchLabelKeys:
        - pod-template-hash
        nodeTaintsPolicy: Honor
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
      - name: proxy
        image: apache/rocketmq:5.5.0
        imagePullPolicy: IfNotPresent
        command:
        - java
        args:
        - "-Xms512m"
        - "-Xmx512m"
        - "-XX:+UseG1GC"
        - "-XX:+ExitOnOutOfMemoryError"
        - "-XX:-UsePerfData"
        - "-Dsun.net.inetaddr.ttl=5"
        - "-Duser.home=/home/rocketmq"
        - "-Duser.timezone=UTC"
        - "-Dtls.server.mode=enforcing"
        - "-Dtls.test.mode.enable=false"
        - "-Dtls.server.certPath=/run/tls/tls.crt"
        - "-Dtls.server.keyPath=/run/tls/tls.key"
        - "-Dtls.enable=true"
        - "-Dtls.client.authServer=true"
        - "-Dtls.client.trustCertPath=/run/tls-ca/ca.crt"
        - "-Drmq.logback.configurationFile=/etc/rocketmq/rmq.proxy.logback.xml"
        - "-Drocketmq.client.localOffsetStoreDir=/tmp/offsets"
        - "-XX:ActiveProcessorCount=4"
        - "-Drmq.firstBrokers=rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:10911,rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:10911"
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
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
        - name: CLUSTER_NAME
          value: DefaultCluster
        - name: REMOTING_PORT
          value: "8080"
        - name: TLS
          value: required
        - name: RMQ_TLS_CA
          value: /run/tls-ca/ca.crt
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
          limits:
            memory: 2Gi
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
        - name: certificate
          mountPath: /run/tls
          readOnly: true
        - name: rmq-agent
          mountPath: /opt/rmq-agent
          readOnly: true
        - name: rmq-acl
          mountPath: /home/rocketmq/rocketmq-5.5.0/lib/rmq-acl.jar
          subPath: rmq-acl.jar
          readOnly: true
        - name: ca-for-tls-verify
          mountPath: /run/tls-ca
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
      - name: certificate
        secret:
          secretName: rocketmq-tls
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
      - name: ca-for-tls-verify
        secret:
          secretName: rocketmq-tls
          items:
          - key: ca.crt
            path: ca.crt
---
# Source: rmq/templates/disruption-budget.yaml.j2
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: rocketmq-proxy
  namespace: default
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
  namespace: default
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
# Source: rmq/templates/pod-monitor.yaml.j2
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: rocketmq
  namespace: default
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    release: kube-prometheus-stack
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  selector:
    matchLabels:
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
  podMetricsEndpoints:
  - port: metrics
    interval: 30s
    relabelings:
    # Adds Pod readiness to `up` as a label. In controller mode, a replica that is out of sync is not ready.
    - sourceLabels:
      - __meta_kubernetes_pod_ready
      targetLabel: ready
    metricRelabelings:
    # Drop the label from other metrics, where each readiness change would start a new series.
    - action: labeldrop
      regex: ready
---
# Source: rmq/templates/prometheus-rule.yaml.j2
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: rocketmq
  namespace: default
  labels:
    app.kubernetes.io/component: metrics
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
    release: kube-prometheus-stack
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  groups:
  - name: default/rocketmq
    rules:
    - alert: RocketMQNotScraped
      expr: |-
        absent(up{job="default/rocketmq"} == 1)
      for: 5m
      labels:
        severity: critical
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "Prometheus has no metrics from this RocketMQ cluster: it is down or is not being scraped."
        summary_zh: "Prometheus 取不到该集群的任何指标：集群已停止，或处于无监控状态。"
        command: "kubectl -n default get pods -o wide -l app.kubernetes.io/instance=rocketmq"
        runbook: "rmq explain RocketMQNotScraped"
    - alert: RocketMQNoMaster
      expr: |-
        absent(rate(rocketmq_pop_buffer_scan_time_consume_milliseconds_count{job="default/rocketmq", node_id="rocketmq-broker"}[120s]) > 0)
        and on () group(sum by (pod, container) (count_over_time(up{job="default/rocketmq"}[150s])) >= 4)
      for: 1m
      labels:
        severity: critical
        namespace: default
        rocketmq: rocketmq
        broker_group: rocketmq-broker
      annotations:
        summary: "Broker group rocketmq-broker has no master: producers cannot send to it."
        summary_zh: "Broker 组 rocketmq-broker 没有主 Broker：生产者无法向它发送消息。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQNoMaster"
    - alert: RocketMQCopyMissing
      expr: |-
        (count(up{job="default/rocketmq", container="broker", pod=~"rocketmq-broker-[0-9]+", ready="true"} == 1) or vector(0)) < 2
        and on () group(sum by (pod, container) (count_over_time(up{job="default/rocketmq"}[150s])) >= 4)
      for: 2m
      labels:
        severity: critical
        namespace: default
        rocketmq: rocketmq
        broker_group: rocketmq-broker
      annotations:
        summary: "Broker group rocketmq-broker has at most one in-sync replica: messages are lost if that replica fails."
        summary_zh: "Broker 组 rocketmq-broker 最多只剩一个同步副本：该副本再故障就会丢失消息。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQCopyMissing"
    - alert: RocketMQCopyMissing
      expr: |-
        (count(up{job="default/rocketmq", container="broker", pod=~"rocketmq-broker-[0-9]+", ready="true"} == 1) or vector(0)) < 3
        and on () group(sum by (pod, container) (count_over_time(up{job="default/rocketmq"}[150s])) >= 4)
      for: 10m
      labels:
        severity: warning
        namespace: default
        rocketmq: rocketmq
        broker_group: rocketmq-broker
      annotations:
        summary: "Only {{ $value }} of 3 replicas in broker group rocketmq-broker are in sync."
        summary_zh: "Broker 组 rocketmq-broker 的 3 个副本中只有 {{ $value }} 个处于同步状态。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQCopyMissing"
    - alert: RocketMQGuardMissing
      expr: |-
        max by (pod) (up{job="default/rocketmq", container="broker"} == 1)
        unless on (pod) rmq_missing_repairs{job="default/rocketmq"} == 0
      for: 10m
      labels:
        severity: warning
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "Broker {{ $labels.pod }} does not report all repairs of the agent: one is missing, or the agent did not load."
        summary_zh: "Broker {{ $labels.pod }} 未报告 agent 的全部修复项：有修复项缺失，或 agent 没有加载。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQGuardMissing"
    - alert: RocketMQSendsRefused
      expr: |-
        sum by (node_id) (rate(rocketmq_rpc_latency_milliseconds_count{job="default/rocketmq", request_code=~"send_.*", response_code=~"system_error|system_busy|service_not_available|flush_slave_timeout|slave_not_available|flush_disk_timeout"}[120s]))
        / sum by (node_id) (rate(rocketmq_rpc_latency_milliseconds_count{job="default/rocketmq", request_code=~"send_.*"}[120s]))
        > 0.05
      for: 2m
      labels:
        severity: critical
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "Broker group {{ $labels.node_id }} rejects or fails to acknowledge {{ $value | humanizePercentage }} of send requests."
        summary_zh: "Broker 组 {{ $labels.node_id }} 拒绝或未能确认 {{ $value | humanizePercentage }} 的发送请求。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQSendsRefused"
    - alert: RocketMQDiskAlmostFull
      expr: |-
        kubelet_volume_stats_used_bytes{namespace="default", persistentvolumeclaim=~"store-rocketmq-broker(-g[0-9]+)?-[0-9]+"}
        / (kubelet_volume_stats_used_bytes{namespace="default", persistentvolumeclaim=~"store-rocketmq-broker(-g[0-9]+)?-[0-9]+"} + kubelet_volume_stats_available_bytes{namespace="default", persistentvolumeclaim=~"store-rocketmq-broker(-g[0-9]+)?-[0-9]+"})
        > 0.80
      for: 5m
      labels:
        severity: critical
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "PVC {{ $labels.persistentvolumeclaim }} is {{ $value | humanizePercentage }} full: the broker rejects messages at 85%."
        summary_zh: "{{ $labels.persistentvolumeclaim }} 已用 {{ $value | humanizePercentage }}：达到 85% 时 Broker 不再接收消息。"
        command: "kubectl -n default describe pvc {{ $labels.persistentvolumeclaim }}"
        runbook: "rmq explain RocketMQDiskAlmostFull"
    - alert: RocketMQBacklogFillsDisk
      expr: |-
        max by (kind, consumer_group, topic) (max_over_time(rmq_log_held_percent{job="default/rocketmq"}[120s])) >= 50
      for: 2m
      labels:
        severity: warning
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "The {{ $labels.kind }} messages of consumer group {{ $labels.consumer_group }} in topic {{ $labels.topic }} hold {{ $value }}% of a broker's room: it rejects new messages at 100%."
        summary_zh: "消费组 {{ $labels.consumer_group }} 在主题 {{ $labels.topic }} 中的 {{ $labels.kind }} 消息占用了某个 Broker {{ $value }}% 的可用空间：达到 100% 时它会拒绝新消息。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQBacklogFillsDisk"
    - alert: RocketMQBacklogFillsDisk
      expr: |-
        max by (kind, consumer_group, topic) (max_over_time(rmq_log_held_percent{job="default/rocketmq"}[120s])) >= 80
      for: 1m
      labels:
        severity: critical
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "The {{ $labels.kind }} messages of consumer group {{ $labels.consumer_group }} in topic {{ $labels.topic }} hold {{ $value }}% of a broker's room: it rejects new messages at 100%."
        summary_zh: "消费组 {{ $labels.consumer_group }} 在主题 {{ $labels.topic }} 中的 {{ $labels.kind }} 消息占用了某个 Broker {{ $value }}% 的可用空间：达到 100% 时它会拒绝新消息。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQBacklogFillsDisk"
    - alert: RocketMQCleanerStalled
      expr: |-
        max by (pod) (up{job="default/rocketmq", container="broker"} == 1)
        unless on (pod) rmq_cleaner_idle_seconds{job="default/rocketmq"} < 120
      for: 10m
      labels:
        severity: warning
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "The cleaner of broker {{ $labels.pod }} does not work: no message is deleted, so its disk will fill up."
        summary_zh: "Broker {{ $labels.pod }} 的清理器没有工作：不会删除任何消息，磁盘将被写满。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQCleanerStalled"
    - alert: RocketMQDeadLetters
      expr: |-
        sum by (consumer_group) (max_over_time(rmq_dead_letters{job="default/rocketmq"}[120s])) > 0
      for: 5m
      labels:
        severity: warning
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "Consumer group {{ $labels.consumer_group }} has unread dead letters: its application failed to process these messages."
        summary_zh: "消费组 {{ $labels.consumer_group }} 有未读的死信：应用未能处理这些消息。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQDeadLetters"
    - alert: RocketMQTransactionOpen
      expr: |-
        max by (pod) (max_over_time(rmq_open_transaction_seconds{job="default/rocketmq"}[120s])) > 3600
      for: 5m
      labels:
        severity: warning
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "A transaction on broker {{ $labels.pod }} has been open for {{ $value | humanizeDuration }}: no producer commits it or rolls it back."
        summary_zh: "Broker {{ $labels.pod }} 上有事务已持续 {{ $value | humanizeDuration }} 未结束：没有生产者提交或回滚它。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQTransactionOpen"
    - alert: RocketMQConsumersBehind
      expr: |-
        max by (consumer_group, topic) (
          rocketmq_consumer_lag_latency_milliseconds{job="default/rocketmq", is_retry="false", is_system="false"}
          and on (pod) (rate(rocketmq_pop_buffer_scan_time_consume_milliseconds_count{job="default/rocketmq"}[120s]) > 0)
        ) / 1000
        > 600
      for: 5m
      labels:
        severity: critical
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "Consumer group {{ $labels.consumer_group }} is lagging on topic {{ $labels.topic }}: the oldest unconsumed message is {{ $value | humanizeDuration }} old."
        summary_zh: "消费组 {{ $labels.consumer_group }} 在主题 {{ $labels.topic }} 上有消息堆积，最早的未消费消息已等待 {{ $value | humanizeDuration }}。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQConsumersBehind"
    - alert: RocketMQConsumersGone
      expr: |-
        max by (consumer_group, topic) (count_over_time(rocketmq_consumer_lag_messages{job="default/rocketmq", is_system="false"}[4200s])) > 20
        unless on (consumer_group, topic) rocketmq_consumer_lag_messages{job="default/rocketmq", is_system="false"}
      for: 10m
      labels:
        severity: critical
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "Consumer group {{ $labels.consumer_group }} has no connected consumers: it is not consuming topic {{ $labels.topic }}."
        summary_zh: "消费组 {{ $labels.consumer_group }} 没有在线的消费者：已停止消费主题 {{ $labels.topic }}。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQConsumersGone"
    - alert: RocketMQProxyFailing
      expr: |-
        (count(up{job="default/rocketmq", container="proxy", ready="true"} == 1) or vector(0)) < 2
        and on () group(sum by (pod, container) (count_over_time(up{job="default/rocketmq"}[150s])) >= 4)
      for: 5m
      labels:
        severity: critical
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "Only {{ $value }} of 2 proxies are ready; the others are down or cannot find a broker."
        summary_zh: "2 个 Proxy 中只有 {{ $value }} 个可用，其余已停止或找不到 Broker。"
        command: "kubectl -n default get pods -o wide -l app.kubernetes.io/instance=rocketmq"
        runbook: "rmq explain RocketMQProxyFailing"
    - alert: RocketMQProxyAgentIncomplete
      expr: |-
        max by (pod) (up{job="default/rocketmq", container="proxy", ready="true"} == 1)
        unless on (pod) rocketmq_proxy_up{job="default/rocketmq", rmq_agent_complete="true"}
      for: 10m
      labels:
        severity: warning
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "Proxy {{ $labels.pod }} does not report a complete agent: gRPC consumers can stall or lose their order, and transactions can stay open."
        summary_zh: "Proxy {{ $labels.pod }} 未报告完整的 Agent：gRPC 消费者可能停止消费或乱序，事务可能一直无法结束。"
        command: "kubectl -n default logs {{ $labels.pod }}"
        runbook: "rmq explain RocketMQProxyAgentIncomplete"
    - alert: RocketMQAclSyncUnready
      expr: |-
        absent(up{job="default/rocketmq", container="acl-sync", ready="true"} == 1)
        and on () group(sum by (pod, container) (count_over_time(up{job="default/rocketmq"}[150s])) >= 4)
      for: 10m
      labels:
        severity: warning
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "The ACL sync is not ready: new users can be rejected, and removed users can keep their access."
        summary_zh: "ACL 同步未就绪：新增的用户可能被拒绝，已移除的用户可能仍有权限。"
        command: "kubectl -n default logs --tail=50 deploy/rocketmq-acl-sync"
        runbook: "rmq explain RocketMQAclSyncUnready"
    - alert: RocketMQControllerMissing
      expr: |-
        (count(up{job="default/rocketmq", container="controller"} == 1) or vector(0)) < 2
        and on () group(sum by (pod, container) (count_over_time(up{job="default/rocketmq"}[150s])) >= 4)
      for: 2m
      labels:
        severity: critical
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "The controllers have no quorum, with {{ $value }} of 3 up: sends stop if any broker fails."
        summary_zh: "3 个控制器中只有 {{ $value }} 个在线，已失去多数派：任一 Broker 故障都会导致发送中断。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQControllerMissing"
    - alert: RocketMQControllerMissing
      expr: |-
        (count(up{job="default/rocketmq", container="controller"} == 1) or vector(0)) < 3
        and on () group(sum by (pod, container) (count_over_time(up{job="default/rocketmq"}[150s])) >= 4)
      for: 10m
      labels:
        severity: warning
        namespace: default
        rocketmq: rocketmq
      annotations:
        summary: "Only {{ $value }} of 3 controllers are up: without a quorum, no new master can be elected."
        summary_zh: "3 个控制器中只有 {{ $value }} 个在线：失去多数派后无法选出新的主 Broker。"
        command: "rmq status --live -n default --name rocketmq"
        runbook: "rmq explain RocketMQControllerMissing"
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
          value: "rocketmq-broker=3"
        - name: RMQ_TOOLBOX_PROXIES
          value: rocketmq-proxy:8080
        - name: RMQ_TLS_CA
          value: /run/tls-ca/ca.crt
        - name: JAVA_TOOL_OPTIONS
          value: "-Dtls.enable=true -Dtls.client.authServer=true -Dtls.client.trustCertPath=/run/tls-ca/ca.crt -Dtls.test.mode.enable=false"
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
          limits:
            memory: 1536Mi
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
        - name: ca-for-tls-verify
          mountPath: /run/tls-ca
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
      - name: ca-for-tls-verify
        secret:
          secretName: rocketmq-tls
          items:
          - key: ca.crt
            path: ca.crt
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
    app.kubernetes.io/version: "5.5.0"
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
        - "topic orders 8 NORMAL"
        - "topic rmq-sample-orders 1 NORMAL"
        - "group orders-readers"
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
          value: "rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:10911 rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:10911 rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local:10911"
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
        - name: TLS
          value: required
        - name: RMQ_TLS_CA
          value: /run/tls-ca/ca.crt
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
          limits:
            memory: 384Mi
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
        - name: ca-for-tls-verify
          mountPath: /run/tls-ca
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
      - name: ca-for-tls-verify
        secret:
          secretName: rocketmq-tls
          items:
          - key: ca.crt
            path: ca.crt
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
        - "topic orders 8 NORMAL"
        - "topic rmq-sample-orders 1 NORMAL"
        - "group orders-readers"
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
          value: "rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:10911 rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:10911 rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local:10911"
        - name: NAMESRV_ADDR
          value: "rocketmq-namesrv-0.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-1.rocketmq-namesrv-headless.default.svc.cluster.local:9876;rocketmq-namesrv-2.rocketmq-namesrv-headless.default.svc.cluster.local:9876"
        - name: TLS
          value: required
        - name: RMQ_TLS_CA
          value: /run/tls-ca/ca.crt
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
          limits:
            memory: 384Mi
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
        - name: ca-for-tls-verify
          mountPath: /run/tls-ca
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
      - name: ca-for-tls-verify
        secret:
          secretName: rocketmq-tls
          items:
          - key: ca.crt
            path: ca.crt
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
    sync prune
    user orders rocketmq-user-orders Group:orders-readers=Sub Group:rmq-sample-orders=Sub Topic:orders=Pub,Sub Topic:rmq-sample-orders=Pub,Sub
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
        rmq.dev/config-checksum: "1c3af086d3e0417a0f1bac81295b972b"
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
          value: "rocketmq-broker-0.rocketmq-broker-headless.default.svc.cluster.local:10911=rocketmq-broker rocketmq-broker-1.rocketmq-broker-headless.default.svc.cluster.local:10911=rocketmq-broker rocketmq-broker-2.rocketmq-broker-headless.default.svc.cluster.local:10911=rocketmq-broker"
        - name: TLS
          value: required
        - name: RMQ_TLS_CA
          value: /run/tls-ca/ca.crt
        - name: METRICS_PORT
          value: "5557"
        - name: RMQ_AGENT_HEAP
          value: 256m
        ports:
        - name: metrics
          containerPort: 5557
          protocol: TCP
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
          limits:
            memory: 384Mi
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
        - name: ca-for-tls-verify
          mountPath: /run/tls-ca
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
              name: rocketmq-user-orders
              optional: true
              items:
              - key: password
                path: rocketmq-user-orders/password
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
      - name: ca-for-tls-verify
        secret:
          secretName: rocketmq-tls
          items:
          - key: ca.crt
            path: ca.crt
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
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: rocketmq
          app.kubernetes.io/name: rocketmq
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: shop
    ports:
    - port: 9876
      protocol: TCP
---
# Source: rmq/templates/network-policy.yaml.j2
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rocketmq-controller
  namespace: default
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
      rmq.dev/group: "0"
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: rocketmq
          app.kubernetes.io/name: rocketmq
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: shop
    ports:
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
  namespace: default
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
  policyTypes:
  - Ingress
  ingress:
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: rocketmq
          app.kubernetes.io/name: rocketmq
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: shop
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: partners
    ports:
    - port: 8081
      protocol: TCP
  - from:
    - podSelector:
        matchLabels:
          app.kubernetes.io/instance: rocketmq
          app.kubernetes.io/name: rocketmq
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: shop
    - namespaceSelector:
        matchLabels:
          kubernetes.io/metadata.name: partners
    ports:
    - port: 8080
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
  name: rocketmq-toolbox
  namespace: default
  labels:
    app.kubernetes.io/component: toolbox
    app.kubernetes.io/instance: rocketmq
    app.kubernetes.io/managed-by: rmq
    app.kubernetes.io/name: rocketmq
    app.kubernetes.io/version: "5.5.0"
  annotations:
    argocd.argoproj.io/sync-wave: "3"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: toolbox
      app.kubernetes.io/instance: rocketmq
      app.kubernetes.io/name: rocketmq
  policyTypes:
  - Ingress
