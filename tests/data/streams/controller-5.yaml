---
# Source: mq5/templates/configmap.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: mq5-config
  namespace: mq
  labels: &labels
    app.kubernetes.io/instance: mq5
    app.kubernetes.io/name: mq5
data:
    mq5-controller-0.conf: |
        controllerDLegerGroup=controllers
        controllerDLegerPeers=n0-mq5-controller-0.mq5-controller:9878;n1-mq5-controller-1.mq5-controller:9878;n2-mq5-controller-2.mq5-controller:9878
        controllerDLegerSelfId=n0
        controllerStorePath=/home/rocketmq/controller
    mq5-controller-1.conf: |
        controllerDLegerGroup=controllers
        controllerDLegerPeers=n0-mq5-controller-0.mq5-controller:9878;n1-mq5-controller-1.mq5-controller:9878;n2-mq5-controller-2.mq5-controller:9878
        controllerDLegerSelfId=n1
        controllerStorePath=/home/rocketmq/controller
    mq5-controller-2.conf: |
        controllerDLegerGroup=controllers
        controllerDLegerPeers=n0-mq5-controller-0.mq5-controller:9878;n1-mq5-controller-1.mq5-controller:9878;n2-mq5-controller-2.mq5-controller:9878
        controllerDLegerSelfId=n2
        controllerStorePath=/home/rocketmq/controller
    mq5-broker-0.conf: |
        # Every broker of the group.
        brokerClusterName=DefaultCluster
        brokerName=broker-a
        listenPort=30911
        enableControllerMode=true
        controllerAddr=mq5-controller-0.mq5-controller:9878;mq5-controller-1.mq5-controller:9878;mq5-controller-2.mq5-controller:9878
        namesrvAddr=mq5-namesrv-0.mq5-namesrv:9876;mq5-namesrv-1.mq5-namesrv:9876
        storePathRootDir=/home/rocketmq/store
        # A key of blogs.
        storePathConsumeQueue=/home/rocketmq/store/consumequeue
        autoCreateTopicEnable=flase
        fileReservedTime=168 
        enableDledgerCommitLog=true
        allAckInSyncStateSet=true
    mq5-broker-1.conf: |
        # Every broker of the group.
        brokerClusterName=DefaultCluster
        brokerName=broker-a
        listenPort=30915
        enableControllerMode=true
        controllerAddr=mq5-controller-0.mq5-controller:9878;mq5-controller-1.mq5-controller:9878;mq5-controller-2.mq5-controller:9878
        namesrvAddr=mq5-namesrv-0.mq5-namesrv:9876;mq5-namesrv-1.mq5-namesrv:9876
        storePathRootDir=/home/rocketmq/store
        autoCreateTopicEnable=True
        allAckInSyncStateSet=true
    rmq-proxy.json: |
        {"rocketMQClusterName": "DefaultCluster", "proxyMode": "CLUSTER", "namesrvAddr": "mq5-namesrv-0.mq5-namesrv:9876"}
---
# Source: mq5/templates/namesrv.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mq5-namesrv
  namespace: mq
spec:
  replicas: 2
  selector:
    matchLabels: {app: mq5-namesrv}
  template:
    metadata:
      labels: {app: mq5-namesrv}
    spec:
      containers:
      - name: namesrv
        image: apache/rocketmq:5.3.3
        command: ["sh", "-c", "./mqnamesrv"]
        env: [{name: JAVA_OPT_EXT, value: "-Xms512m -Xmx512m"}]
        ports: [{containerPort: 9876}, {containerPort: 9999}]
---
# Source: mq5/templates/controller.yaml
apiVersion: v1
kind: Service
metadata: {name: mq5-controller, namespace: mq}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: mq5-controller}
  ports: [{name: controller, port: 9878}]
---
# Source: mq5/templates/controller.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mq5-controller
  namespace: mq
spec:
  serviceName: mq5-controller
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: mq5-controller}
  template:
    metadata:
      labels: {app: mq5-controller}
    spec:
      containers:
      - name: controller
        image: apache/rocketmq:5.3.3
        command: ["sh", "mqcontroller", "-c", "/etc/mq/$(POD_NAME).conf"]
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        volumeMounts:
        - {name: config, mountPath: /etc/mq}
        - {name: data, mountPath: /home/rocketmq/controller}
      volumes:
      - name: config
        configMap: {name: mq5-config}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
# Source: mq5/templates/broker.yaml
apiVersion: v1
kind: Service
metadata: {name: mq5-broker, namespace: mq}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: mq5-broker}
  ports: [{name: broker, port: 30911}]
---
# Source: mq5/templates/broker.yaml
apiVersion: v1
kind: Service
metadata:
  name: mq5-broker-0
  namespace: mq
spec:
  type: NodePort
  selector:
    app: mq5-broker
    statefulset.kubernetes.io/pod-name: mq5-broker-0
  ports:
  - name: broker   # clients
    port: 30911
    targetPort: broker-0
    nodePort: 31000
  - name: ha
    port: 30912
    nodePort: 31001
---
# Source: mq5/templates/broker.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mq5-broker
  namespace: mq
spec:
  serviceName: mq5-broker
  replicas: 2
  selector:
    matchLabels: {app: mq5-broker}
  template:
    metadata:
      labels: {app: mq5-broker}
      annotations:
        checksum/config: 4b2f0d9c
    spec:
      terminationGracePeriodSeconds: 30
      initContainers:
      - name: sysctl
        image: busybox
        command: [sysctl, -w, vm.max_map_count=655360]
        securityContext: {privileged: true, runAsUser: 0}
      containers:
      - name: broker
        image: apache/rocketmq:5.3.3
        workingDir: /home/rocketmq/rocketmq-5.3.3/bin
        command: ["./mqbroker", "-c", "/etc/mq/$(POD_NAME).conf"]
        env:
        - name: POD_NAME
          valueFrom: {fieldRef: {fieldPath: metadata.name}}
        - name: JAVA_OPT_EXT
          value: >-
            -Xms1g -Xmx1g
            -XX:MaxDirectMemorySize=512m
        ports:
        - {name: broker-0, containerPort: 30911}
        - {name: broker-1, containerPort: 30915}
        - {name: old, containerPort: 10911}
        volumeMounts:
        - {name: config, mountPath: /etc/mq}
        - {name: store, mountPath: /home/rocketmq/store}
      volumes:
      - name: config
        configMap: {name: mq5-config}
  volumeClaimTemplates:
  - metadata: {name: store}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 20Gi}}
---
# Source: mq5/templates/proxy.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mq5-proxy
  namespace: mq
spec:
  replicas: 2
  selector:
    matchLabels: {app: mq5-proxy}
  template:
    metadata:
      labels: {app: mq5-proxy}
    spec:
      containers:
      - name: proxy
        image: apache/rocketmq:5.3.3
        command: ["sh", "-c"]
        args:
        - |
          cd /home/rocketmq/rocketmq-5.3.3/bin
          ./mqproxy -pc /etc/mq/rmq-proxy.json
        env: [{name: JAVA_OPT_EXT, value: "-Xms1g -Xmx1g"}]
        ports: [{name: grpc, containerPort: 8081}, {name: remoting, containerPort: 8080}]
        volumeMounts: [{name: config, mountPath: /etc/mq}]
      volumes:
      - {name: config, configMap: {name: mq5-config}}
---
# foreign
{"apiVersion": "v1", "kind": "ConfigMap",  "metadata": {"name": "foreign"}, "data": {"nginx.conf": "listen 80;\n"}}
