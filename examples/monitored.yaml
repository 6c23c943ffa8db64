# Monitoring: a PodMonitor, Prometheus alerts that fire when messages are at risk, and a Grafana dashboard.
# Requires the Prometheus Operator, as installed by kube-prometheus-stack.
mode: controller
version: 5.5.0

proxy:
  enabled: true

metrics:
  podMonitor:
    enabled: true
    # Prometheus selects PodMonitors by this label, unless it is configured to select all of them.
    labels: {release: kube-prometheus-stack}
  alerts:
    enabled: true
    labels: {release: kube-prometheus-stack}
  dashboard:
    enabled: true
