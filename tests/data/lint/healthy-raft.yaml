# A Raft group whose start script completes one file for each Pod.
apiVersion: v1
kind: ConfigMap
metadata: {name: mq, namespace: shop}
data:
  broker.conf: |
    brokerClusterName=shop
    brokerName=shop-a
    namesrvAddr=mq-namesrv.infra.example:9876
    autoCreateTopicEnable=false
    enableDLegerCommitLog=true
    dLegerGroup=shop-a
    dLegerPeers=n0-mq-0.mq-raft.shop.svc:40911;n1-mq-1.mq-raft.shop.svc:40911;n2-mq-2.mq-raft.shop.svc:40911
  start.sh: |
    cp /etc/rocketmq/broker.conf /tmp/broker.conf
    echo "dLegerSelfId=n${HOSTNAME##*-}" >> /tmp/broker.conf
    trap 'sh mqshutdown broker' TERM
    sh mqbroker -c /tmp/broker.conf & wait
---
apiVersion: v1
kind: Service
metadata: {name: mq-raft, namespace: shop}
spec:
  clusterIP: None
  selector: {app: mq}
  ports: [{name: raft, port: 40911}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq, namespace: shop}
spec:
  serviceName: mq-raft
  replicas: 3
  selector: {matchLabels: {app: mq}}
  template:
    metadata: {labels: {app: mq}}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: mq}}}
      securityContext: {fsGroup: 3000}
      containers:
      - name: broker
        image: apache/rocketmq:4.9.7
        command: [sh, /etc/rocketmq/start.sh]
        env: [{name: JAVA_OPT_EXT, value: -Xms1g -Xmx1g}]
        volumeMounts:
        - {name: conf, mountPath: /etc/rocketmq}
        - {name: data, mountPath: /home/rocketmq/store}
      volumes: [{name: conf, configMap: {name: mq}}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
