broker:
  rebuild:
  - {from: rocketmq-broker-2, id: first}
