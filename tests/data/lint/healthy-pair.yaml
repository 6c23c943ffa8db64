# A master and its slave, each on a node of its own, beside name servers elsewhere.
apiVersion: v1
kind: ConfigMap
metadata: {name: mq}
data:
  master.conf: |
    brokerName=a
    brokerRole=SYNC_MASTER
    namesrvAddr=mq.example:9876
  slave.conf: |
    brokerName=a
    brokerRole=SLAVE
    brokerId=1
    namesrvAddr=mq.example:9876
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: master}
spec:
  selector: {matchLabels: {app: master}}
  template:
    metadata: {labels: {app: master}}
    spec:
      nodeName: node-1
      containers:
      - name: broker
        image: apache/rocketmq:4.9.7
        command: [sh, mqbroker, -c, /conf/master.conf]
        env: [{name: JAVA_OPT_EXT, value: -Xms1g -Xmx1g}]
        lifecycle: {preStop: {exec: {command: [sh, mqshutdown, broker]}}}
        volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /home/rocketmq/store}]
      volumes:
      - {name: conf, configMap: {name: mq}}
      - {name: data, persistentVolumeClaim: {claimName: of-master}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: slave}
spec:
  selector: {matchLabels: {app: slave}}
  template:
    metadata: {labels: {app: slave}}
    spec:
      nodeName: node-2
      containers:
      - name: broker
        image: apache/rocketmq:4.9.7
        command: [sh, mqbroker, -c, /conf/slave.conf]
        env: [{name: JAVA_OPT_EXT, value: -Xms1g -Xmx1g}]
        lifecycle: {preStop: {exec: {command: [sh, mqshutdown, broker]}}}
        volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /home/rocketmq/store, subPath: slave}]
      volumes:
      - {name: conf, configMap: {name: mq}}
      - {name: data, persistentVolumeClaim: {claimName: of-slave}}
