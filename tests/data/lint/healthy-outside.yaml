# Clients come from outside: to the broker at its node, to the proxy at any node, to the dashboard with a password.
#! warning RMQ201 | replicas: 1  # name servers
#! info RMQ711 | type: NodePort
apiVersion: v1
kind: ConfigMap
metadata: {name: mq, namespace: shop}
data:
  broker.conf: |
    brokerClusterName=shop
    brokerName=shop-a
    brokerIP1=192.0.2.11
    listenPort=30911
    namesrvAddr=mq-namesrv:9876
    autoCreateTopicEnable=false
  proxy.json: |
    {
      "rocketMQClusterName": "shop",
      "namesrvAddr": "mq-namesrv:9876",
      "useEndpointPortFromRequest": true,
      "remotingAccessAddr": "192.0.2.11",
      "remotingListenPort": 30080
    }
---
apiVersion: v1
kind: Service
metadata: {name: mq-namesrv, namespace: shop}
spec:
  selector: {app: mq-namesrv}
  ports: [{name: clients, port: 9876}]
---
apiVersion: v1
kind: Service
metadata: {name: mq-broker, namespace: shop}
spec:
  type: NodePort
  selector: {app: mq-broker}
  ports: [{name: clients, port: 30911, nodePort: 30911}]
---
apiVersion: v1
kind: Service
metadata: {name: mq-proxy, namespace: shop}
spec:
  type: NodePort
  selector: {app: mq-proxy}
  ports:
  - {name: grpc, port: 8081, nodePort: 30081}
  - {name: remoting, port: 30080, nodePort: 30080}
---
apiVersion: v1
kind: Service
metadata: {name: mq-dashboard, namespace: shop}
spec:
  selector: {app: mq-dashboard}
  ports: [{name: http, port: 80, targetPort: 8082}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: mq-dashboard
  namespace: shop
  annotations:
    nginx.ingress.kubernetes.io/auth-url: https://login.example.com/oauth2/auth
spec:
  rules:
  - host: mq.example.com
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: mq-dashboard, port: {number: 80}}}}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mq-namesrv, namespace: shop}
spec:
  replicas: 1  # name servers
  selector: {matchLabels: {app: mq-namesrv}}
  template:
    metadata: {labels: {app: mq-namesrv}}
    spec:
      containers:
      - name: namesrv
        image: apache/rocketmq:5.3.0
        command: [sh, mqnamesrv]
        env: [{name: JAVA_OPT_EXT, value: -Xms512m -Xmx512m -Xmn256m}]
        ports: [{containerPort: 9876}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: mq-broker, namespace: shop}
spec:
  serviceName: mq-broker
  replicas: 1
  selector: {matchLabels: {app: mq-broker}}
  template:
    metadata: {labels: {app: mq-broker}}
    spec:
      terminationGracePeriodSeconds: 90
      nodeSelector: {kubernetes.io/hostname: node-1}
      securityContext: {fsGroup: 3000}
      containers:
      - name: broker
        image: apache/rocketmq:5.3.0
        command: [sh, mqbroker, -c, /etc/rocketmq/broker.conf]
        env: [{name: JAVA_OPT_EXT, value: "-Xms2g -Xmx2g -Xmn1g -XX:MaxDirectMemorySize=1g"}]
        lifecycle: {preStop: {exec: {command: [sh, mqshutdown, broker]}}}
        volumeMounts:
        - {name: conf, mountPath: /etc/rocketmq}
        - {name: data, mountPath: /home/rocketmq/store}
      volumes:
      - {name: conf, configMap: {name: mq}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 50Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mq-proxy, namespace: shop}
spec:
  replicas: 2
  selector: {matchLabels: {app: mq-proxy}}
  template:
    metadata: {labels: {app: mq-proxy}}
    spec:
      containers:
      - name: proxy
        image: apache/rocketmq:5.3.0
        command: [sh, mqproxy, -pm, cluster, -pc, /etc/rocketmq/proxy.json]
        env: [{name: JAVA_OPT_EXT, value: -Xms1g -Xmx1g}]
        volumeMounts: [{name: conf, mountPath: /etc/rocketmq}]
      volumes: [{name: conf, configMap: {name: mq}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mq-dashboard, namespace: shop}
spec:
  selector: {matchLabels: {app: mq-dashboard}}
  template:
    metadata: {labels: {app: mq-dashboard}}
    spec:
      containers:
      - name: dashboard
        image: apacherocketmq/rocketmq-dashboard:2.1.0
        env: [{name: JAVA_OPTS, value: "-Drocketmq.namesrv.addr=mq-namesrv:9876"}]
