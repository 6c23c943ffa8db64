apiVersion: apps/v1
kind: Deployment
metadata: &m
  name: "rocket\x6dq"
  annotations: {a: 'b', "c": !!binary aGVsbG8=}
spec:
  replicas: 1
  selector: {matchLabels: &l {app: namesrv}}
  template:
    metadata:
      labels: *l
    spec:
      ? containers
      : - name: namesrv
          image: "apache/rocketm\
            q:5.3.3"
          command: [sh, mqnamesrv]
          env: [{name: A, value: "中"}, {name: B, value: "\u006d"}]
      initContainers:
      - {name: wait, image: busybox, args: ["a", 'b']}
      -   image: >-
            nginx
          name: second   # a comment
---
{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"}, "spec": {"containers": [
  {"name": "b", "image": "apache/rocketmq:4.9.7"}]}}
---
apiVersion: v1
kind: List
items:
- &p
  apiVersion: v1
  kind: Pod
  metadata: {name: a}
  spec: &s
    containers:
    - name: a
      image: nginx
- <<: *p
  metadata: {name: b}
- apiVersion: v1
  kind: Pod
  metadata: {name: c}
  spec:
    <<: *s
    imagePullSecrets:
