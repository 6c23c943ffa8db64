# The Prometheus alerts. Each has a runbook section in docs/metrics.md.
#
# src/render/monitoring/variables.rs defines each ${variable}. An alert is omitted if it uses an undefined one.
# `critical` means that producing or consuming fails now, or would fail after one more fault.
# An alert that infers a fault from missing samples waits for `enoughScrapes`. Until then, the answer is unknown.

- name: RocketMQNotScraped
  severity: critical
  for: 5m
  query: absent(up{${job}} == 1)
  summary: "Prometheus has no metrics from this RocketMQ cluster: it is down or is not being scraped."
  summaryZh: Prometheus 取不到该集群的任何指标：集群已停止，或处于无监控状态。
  command: ${podsCommand}

- forEachGroup:
  - name: RocketMQNoMaster
    severity: critical
    for: 1m
    query: |-
      absent(rate(${masterCounter}{${job}, node_id="${group}"}[${window}]) > 0)
      and on () ${enoughScrapes}
    summary: "Broker group ${group} has no master: producers cannot send to it."
    summaryZh: Broker 组 ${group} 没有主 Broker：生产者无法向它发送消息。
    command: ${diagnosisCommand}

  # A broker Pod is ready while it is the master or in sync.
  - name: RocketMQCopyMissing
    severity: critical
    for: 2m
    query: |-
      (count(up{${job}, container="broker", pod=~"${statefulSet}-[0-9]+", ready="true"} == 1) or vector(0)) < ${minReplicas}
      and on () ${enoughScrapes}
    summary: "Broker group ${group} has at most one in-sync replica: messages are lost if that replica fails."
    summaryZh: Broker 组 ${group} 最多只剩一个同步副本：该副本再故障就会丢失消息。
    command: ${diagnosisCommand}

  - name: RocketMQCopyMissing
    severity: warning
    for: 10m
    query: |-
      (count(up{${job}, container="broker", pod=~"${statefulSet}-[0-9]+", ready="true"} == 1) or vector(0)) < ${allReplicas}
      and on () ${enoughScrapes}
    summary: Only {{ $value }} of ${allReplicas} replicas in broker group ${group} are in sync.
    summaryZh: Broker 组 ${group} 的 ${allReplicas} 个副本中只有 {{ $value }} 个处于同步状态。
    command: ${diagnosisCommand}

# The gauge is absent if the agent was never loaded. The ten minutes let a rollout replace brokers that lack the gauge.
- name: RocketMQGuardMissing
  severity: warning
  for: 10m
  query: |-
    max by (pod) (up{${job}, container="broker"} == 1)
    unless on (pod) ${repairsGauge}{${job}} == 0
  summary: "Broker {{ $labels.pod }} does not report all repairs of the agent: one is missing, or the agent did not load."
  summaryZh: Broker {{ $labels.pod }} 未报告 agent 的全部修复项：有修复项缺失，或 agent 没有加载。
  command: ${diagnosisCommand}

# Client errors do not count. `flush_…` and `slave_…` mean that a message was stored, but not as durably as configured.
- name: RocketMQSendsRefused
  severity: critical
  for: 2m
  query: |-
    sum by (node_id) (rate(rocketmq_rpc_latency_milliseconds_count{${job}, request_code=~"send_.*", response_code=~"system_error|system_busy|service_not_available|flush_slave_timeout|slave_not_available|flush_disk_timeout"}[${window}]))
    / sum by (node_id) (rate(rocketmq_rpc_latency_milliseconds_count{${job}, request_code=~"send_.*"}[${window}]))
    > 0.05
  summary: Broker group {{ $labels.node_id }} rejects or fails to acknowledge {{ $value | humanizePercentage }} of send requests.
  summaryZh: Broker 组 {{ $labels.node_id }} 拒绝或未能确认 {{ $value | humanizePercentage }} 的发送请求。
  command: ${brokerCommand}

- name: RocketMQDiskAlmostFull
  severity: critical
  for: 5m
  query: |-
    ${diskUsage}
    > 0.${almostFullPercent}
  summary: "PVC {{ $labels.persistentvolumeclaim }} is {{ $value | humanizePercentage }} full: the broker rejects messages at ${fullPercent}%."
  summaryZh: "{{ $labels.persistentvolumeclaim }} 已用 {{ $value | humanizePercentage }}：达到 ${fullPercent}% 时 Broker 不再接收消息。"
  command: kubectl -n ${namespace} describe pvc {{ $labels.persistentvolumeclaim }}

# The gauge also covers consumer groups without consumers. The labels omit `pod`, so that a failover keeps the alert.
- name: RocketMQBacklogFillsDisk
  severity: warning
  for: 2m
  query: max by (kind, consumer_group, topic) (max_over_time(${heldGauge}{${job}}[${window}])) >= 50
  summary: "The {{ $labels.kind }} messages of consumer group {{ $labels.consumer_group }} in topic {{ $labels.topic }} hold {{ $value }}% of a broker's room: it rejects new messages at 100%."
  summaryZh: 消费组 {{ $labels.consumer_group }} 在主题 {{ $labels.topic }} 中的 {{ $labels.kind }} 消息占用了某个 Broker {{ $value }}% 的可用空间：达到 100% 时它会拒绝新消息。
  command: ${diagnosisCommand}

- name: RocketMQBacklogFillsDisk
  severity: critical
  for: 1m
  query: max by (kind, consumer_group, topic) (max_over_time(${heldGauge}{${job}}[${window}])) >= 80
  summary: "The {{ $labels.kind }} messages of consumer group {{ $labels.consumer_group }} in topic {{ $labels.topic }} hold {{ $value }}% of a broker's room: it rejects new messages at 100%."
  summaryZh: 消费组 {{ $labels.consumer_group }} 在主题 {{ $labels.topic }} 中的 {{ $labels.kind }} 消息占用了某个 Broker {{ $value }}% 的可用空间：达到 100% 时它会拒绝新消息。
  command: ${diagnosisCommand}

# The gauge is absent if the cleaner was never loaded.
- name: RocketMQCleanerStalled
  severity: warning
  for: 10m
  query: |-
    max by (pod) (up{${job}, container="broker"} == 1)
    unless on (pod) ${cleanerGauge}{${job}} < 120
  summary: "The cleaner of broker {{ $labels.pod }} does not work: no message is deleted, so its disk will fill up."
  summaryZh: Broker {{ $labels.pod }} 的清理器没有工作：不会删除任何消息，磁盘将被写满。
  command: ${diagnosisCommand}

- name: RocketMQDeadLetters
  severity: warning
  for: 5m
  query: sum by (consumer_group) (max_over_time(${deadLetterGauge}{${job}}[${window}])) > 0
  summary: "Consumer group {{ $labels.consumer_group }} has unread dead letters: its application failed to process these messages."
  summaryZh: 消费组 {{ $labels.consumer_group }} 有未读的死信：应用未能处理这些消息。
  command: ${diagnosisCommand}

# Without the cleaner, only new dead letters are visible. A counter appears with its first one, which `increase` misses.
- name: RocketMQDeadLetters
  severity: warning
  for: 1m
  query: ${newDeadLetters} > 0
  summary: "Consumer group {{ $labels.consumer_group }} got dead letters in the last hour: process them before the retention deletes them."
  summaryZh: 消费组 {{ $labels.consumer_group }} 在最近一小时内产生了死信：请在保留期结束前处理。
  command: ${diagnosisCommand}

- name: RocketMQTransactionOpen
  severity: warning
  for: 5m
  query: max by (pod) (max_over_time(${transactionGauge}{${job}}[${window}])) > 3600
  summary: "A transaction on broker {{ $labels.pod }} has been open for {{ $value | humanizeDuration }}: no producer commits it or rolls it back."
  summaryZh: Broker {{ $labels.pod }} 上有事务已持续 {{ $value | humanizeDuration }} 未结束：没有生产者提交或回滚它。
  command: ${diagnosisCommand}

# The next two alerts are for `broker.deleteUnconsumed`. In a new store, every message is young, so they also require
# evidence of deletion: the oldest message became younger, or the disk is filling up.
- name: RocketMQUnconsumedNearDeletion
  severity: critical
  for: 1m
  query: |-
    max by (consumer_group, topic) (
      rocketmq_consumer_lag_latency_milliseconds{${job}, is_retry="false", is_system="false"}
      > on (pod) group_left () 0.${riskPercent} * max by (pod) (clamp_max(${oldest}, ${retentionMillis}))
      and on (pod) (${masters})
      and on (pod) (${oldest} > ${riskMillis}
      or resets(${oldest}[6h]) > 0${orFillingUp})
    ) / 1000
  summary: "Consumer group {{ $labels.consumer_group }} is about to lose messages of topic {{ $labels.topic }}: the broker will soon delete them unconsumed."
  summaryZh: 消费组 {{ $labels.consumer_group }} 即将丢失主题 {{ $labels.topic }} 的消息：它们尚未消费，很快会被 Broker 删除。
  command: ${diagnosisCommand}

# This alert also protects consumer groups that have no connected consumers.
- name: RocketMQRetentionShort
  severity: warning
  for: 1m
  query: |-
    min by (node_id) (
      ${oldest}
      and on (pod) (${masters})
      and on (pod) (resets(${oldest}[6h]) > 0${orFillingUp})
    ) / 1000
    < ${halfRetentionSeconds}
  summary: "The volumes of broker group {{ $labels.node_id }} are too small for the retention of ${retentionHours} hours: the oldest message is {{ $value | humanizeDuration }} old."
  summaryZh: Broker 组 {{ $labels.node_id }} 的卷容纳不下 ${retentionHours} 小时的保留期：最早的消息只保存了 {{ $value | humanizeDuration }}。
  command: kubectl -n ${namespace} get pvc

# The five minutes let a new consumer group catch up on old messages.
- name: RocketMQConsumersBehind
  severity: critical
  for: 5m
  query: |-
    max by (consumer_group, topic) (
      rocketmq_consumer_lag_latency_milliseconds{${job}, is_retry="false", is_system="false"}
      and on (pod) (${masters})
    ) / 1000
    > ${delaySeconds}
  summary: "Consumer group {{ $labels.consumer_group }} is lagging on topic {{ $labels.topic }}: the oldest unconsumed message is {{ $value | humanizeDuration }} old."
  summaryZh: 消费组 {{ $labels.consumer_group }} 在主题 {{ $labels.topic }} 上有消息堆积，最早的未消费消息已等待 {{ $value | humanizeDuration }}。
  command: ${diagnosisCommand}

# A group without consumers has no series, so the lag alert cannot fire. Groups that were connected for less than the
# delay, such as tests, do not count.
- name: RocketMQConsumersGone
  severity: critical
  for: ${delay}
  query: |-
    max by (consumer_group, topic) (count_over_time(rocketmq_consumer_lag_messages{${job}, is_system="false"}[${lookbackSeconds}s])) > ${delayScrapes}
    unless on (consumer_group, topic) rocketmq_consumer_lag_messages{${job}, is_system="false"}
  summary: "Consumer group {{ $labels.consumer_group }} has no connected consumers: it is not consuming topic {{ $labels.topic }}."
  summaryZh: 消费组 {{ $labels.consumer_group }} 没有在线的消费者：已停止消费主题 {{ $labels.topic }}。
  command: ${diagnosisCommand}

# A proxy is ready while it can return topic routes.
- name: RocketMQProxyFailing
  severity: critical
  for: 5m
  query: |-
    (count(up{${job}, container="proxy", ready="true"} == 1) or vector(0)) < ${proxies}
    and on () ${enoughScrapes}
  summary: Only {{ $value }} of ${proxies} proxies are ready; the others are down or cannot find a broker.
  summaryZh: ${proxies} 个 Proxy 中只有 {{ $value }} 个可用，其余已停止或找不到 Broker。
  command: ${podsCommand}

# The label is absent if the agent could not set it.
- name: RocketMQProxyAgentIncomplete
  severity: warning
  for: 10m
  query: |-
    max by (pod) (up{${job}, container="proxy", ready="true"} == 1)
    unless on (pod) rocketmq_proxy_up{${job}, ${proxyAgentLabel}="true"}
  summary: "Proxy {{ $labels.pod }} does not report a complete agent: gRPC consumers can stall or lose their order, and transactions can stay open."
  summaryZh: Proxy {{ $labels.pod }} 未报告完整的 Agent：gRPC 消费者可能停止消费或乱序，事务可能一直无法结束。
  command: kubectl -n ${namespace} logs {{ $labels.pod }}

# The sync is ready while every broker has the users in the values.
- name: RocketMQAclSyncUnready
  severity: warning
  for: 10m
  query: |-
    absent(up{${job}, container="${syncContainer}", ready="true"} == 1)
    and on () ${enoughScrapes}
  summary: "The ACL sync is not ready: new users can be rejected, and removed users can keep their access."
  summaryZh: ACL 同步未就绪：新增的用户可能被拒绝，已移除的用户可能仍有权限。
  command: kubectl -n ${namespace} logs --tail=50 deploy/${syncDeployment}

# Without a quorum, one failed replica blocks all sends to its group.
- name: RocketMQControllerMissing
  severity: critical
  for: 2m
  query: |-
    (count(up{${job}, container="${controllerContainer}"} == 1) or vector(0)) < ${controllerQuorum}
    and on () ${enoughScrapes}
  summary: "The controllers have no quorum, with {{ $value }} of ${controllers} up: sends stop if any broker fails."
  summaryZh: ${controllers} 个控制器中只有 {{ $value }} 个在线，已失去多数派：任一 Broker 故障都会导致发送中断。
  command: ${diagnosisCommand}

- name: RocketMQControllerMissing
  severity: warning
  for: 10m
  query: |-
    (count(up{${job}, container="${controllerContainer}"} == 1) or vector(0)) < ${allControllers}
    and on () ${enoughScrapes}
  summary: "Only {{ $value }} of ${controllers} controllers are up: without a quorum, no new master can be elected."
  summaryZh: ${controllers} 个控制器中只有 {{ $value }} 个在线：失去多数派后无法选出新的主 Broker。
  command: ${diagnosisCommand}
