apiVersion: v2
name: rocketmq
description: The chart that `cargo xtask bench` renders with Helm. For benchmarks only
type: application
version: 0.1.0
appVersion: 4.9.7
