# Manifests without RocketMQ, with the same words in them: nothing to say.
apiVersion: apps/v1
kind: Deployment
metadata: {name: message-broker}
spec:
  selector: {matchLabels: {app: message-broker}}
  template:
    metadata: {labels: {app: message-broker}}
    spec:
      containers:
      - name: broker
        image: eclipse-mosquitto:latest
        command: [sh, -c, "mosquitto -c /mosquitto/broker.conf"]
        env: [{name: JAVA_OPT, value: -Xmx1g}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: kafka}
data:
  server.properties: |
    broker.id=0
    listeners=PLAINTEXT://127.0.0.1:9092
---
apiVersion: extensions/v1beta1
kind: Ingress
metadata: {name: shop}
spec: {backend: {serviceName: shop, servicePort: 80}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: activemq-console}
spec:
  serviceName: nowhere
  selector: {matchLabels: {app: activemq}}
  template:
    metadata: {labels: {app: activemq}}
    spec:
      containers: [{name: console, image: apache/activemq-classic, ports: [{containerPort: 8080}]}]
