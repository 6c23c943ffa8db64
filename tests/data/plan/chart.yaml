apiVersion: v1
kind: ConfigMap
metadata: {name: conf}
data:
  master.conf: |
    brokerName=a
    brokerId=0
    brokerRole=ASYNC_MASTER
    namesrvAddr=namesrv:9876
    fileReservedTime=72
  slave.conf: |
    brokerName=a
    brokerId=1
    brokerRole=SLAVE
    namesrvAddr=namesrv:9876
---
apiVersion: v1
kind: Service
metadata: {name: namesrv}
spec: {selector: {role: namesrv}, ports: [{port: 9876}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: namesrv}
spec:
  replicas: 2
  # namesrv spec
  selector: {matchLabels: {role: namesrv}}
  template:
    metadata: {labels: {role: namesrv, chart: ns-1}}
    spec:
      containers:
      - {name: namesrv, image: "apache/rocketmq:5.3.2", command: [sh, mqnamesrv]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: master-store}
spec: {accessModes: [ReadWriteOnce], storageClassName: slow, resources: {requests: {storage: 20Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: master}
spec:
  serviceName: master
  # master spec
  selector: {matchLabels: {role: master}}
  template:
    metadata: {labels: {role: master, chart: mq-1}}
    spec:
      containers:
      - name: broker
        image: apache/rocketmq:5.3.2
        command: [sh, mqbroker, -c, /conf/master.conf]
        env: [{name: JAVA_OPT_EXT, value: -Xms2g -Xmx2g -XX:MaxDirectMemorySize=512m}]
        resources: {limits: {memory: 4Gi}}
        volumeMounts: [{name: config, mountPath: /conf}, {name: store, mountPath: /home/rocketmq/store}]
      volumes:
      - {name: config, configMap: {name: conf}}
      - {name: store, persistentVolumeClaim: {claimName: master-store}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: slave}
spec:
  serviceName: slave
  selector: {matchLabels: {role: slave}}
  template:
    metadata: {labels: {role: slave, chart: slave-1}}
    spec:
      # slave pod
      containers:
      - name: broker
        image: apache/rocketmq:5.3.2
        command: [sh, mqbroker, -c, /conf/slave.conf]
        volumeMounts: [{name: config, mountPath: /conf}, {name: store, mountPath: /home/rocketmq/store}]
      volumes:
      - {name: config, configMap: {name: conf}}
  volumeClaimTemplates:
  - metadata: {name: store}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 20Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: web, image: "nginx:1", env: [{name: NAMESRV_ADDR, value: "namesrv:9876"}]}
# end
