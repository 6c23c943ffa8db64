# The shortest way that blogs show: two Deployments, nothing else.
#! warning RMQ337 | name: rocketmq-broker
#! error RMQ601 | name: rocketmq-broker
#! warning RMQ201 | replicas: 1
#! warning RMQ322 | args: ["mqbroker", "-n", "rocketmq-namesrv:9876", "autoCreateTopicEnable=true"]
#! warning RMQ326 | image: apache/rocketmq:5.1.4
#! warning RMQ327 | command: ["sh"]
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-namesrv
spec:
  replicas: 1
  selector:
    matchLabels:
      app: rocketmq-namesrv
  template:
    metadata:
      labels:
        app: rocketmq-namesrv
    spec:
      containers:
        - name: namesrv
          image: apache/rocketmq:5.1.4  # a name server
          command: ["sh", "mqnamesrv"]
          env:
            - name: JAVA_OPT_EXT
              value: "-Xms256m -Xmx256m -Xmn128m"
          ports:
            - containerPort: 9876
---
apiVersion: v1
kind: Service
metadata:
  name: rocketmq-namesrv
spec:
  selector:
    app: rocketmq-namesrv
  ports:
    - port: 9876
      targetPort: 9876
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rocketmq-broker
spec:
  replicas: 1
  selector:
    matchLabels:
      app: rocketmq-broker
  template:
    metadata:
      labels:
        app: rocketmq-broker
    spec:
      containers:
        - name: broker
          image: apache/rocketmq:5.1.4
          command: ["sh"]
          args: ["mqbroker", "-n", "rocketmq-namesrv:9876", "autoCreateTopicEnable=true"]
          ports:
            - containerPort: 10911
            - containerPort: 10909
