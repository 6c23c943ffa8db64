# Everything that broker.conf can be made of, for the step `config-reader` of `cargo xtask test`.
# A key of `broker.config` that a version does not know is left out for that version.
# The other modes set more keys themselves.
mode: dledger
acl: {enabled: false}
clusterName: Raft_Cluster-1
# The official image lacks the classes that these keys name.
image: {repository: example/rocketmq}

dns:
  clusterDomain: k8s.example

nodes:
- name: node1
  address: 192.168.1.176
- name: node2
  address: 192.168.1.177
- name: node3
  address: 192.168.1.178

external:
  type: nodePort
  advertise: name
  domain: mq.example.com

namesrv:
  port: 19876

metrics:
  port: 15557

broker:
  groups: 3
  persistence:
    type: local
  groupOverrides:
    "1":
      brokerName: RaftNode00
      peers:
      - n0-old-broker-0.old-headless.old.svc.k8s.example:40911
      - n1-old-broker-1.old-headless.old.svc.k8s.example:40911
      - n2-old-broker-2.old-headless.old.svc.k8s.example:40911
      storePath: /home/rocketmq/broker-data/store_1
      uid: 1000
  config:
    # Text: everything that a properties file gives a meaning of its own.
    regionId: 华东 1 😀
    messageStorePlugIn: 'a\b\\c = d: e # f ! g "h" ''i'' %j $(K)'
    msgTraceTopicName: =:#!
    messageDelayLevel: 1s 5s 10s 30s 1m 2m 3m 4m 5m 6m 7m 8m 9m 10m 20m 30m 1h 2d
    readOnlyCommitLogStorePaths: /old disk/café:/old\u0041
    preferredLeaderId: "n1"
    haMasterAddress: ""
    deleteWhen: "03;04"
    rmqAddressServerDomain: jmenv.example
    configBlackList: configBlackList;brokerConfigPath
    metricsLabel: 'cluster:α,zone:"1"'
    metricsGrpcExporterHeader: 'a=b\,c:d'
    bindAddress: 0.0.0.0
    socksProxyConfig: '{"0.0.0.0/0":{"addr":"127.0.0.1:1080"}}'
    storeType: default
    rocksdbCompressionType: lz4
    # Words.
    flushDiskType: SYNC_FLUSH
    defaultMessageRequestMode: POP
    # Switches, as booleans and as text.
    autoCreateTopicEnable: true
    autoCreateSubscriptionGroup: "false"
    brokerTopicEnable: false
    aclEnable: "true"
    compressedRegister: true
    commercialEnable: false
    enablePropertyFilter: true
    isolateLogEnable: true
    slaveReadEnable: true
    messageIndexEnable: true
    transferMsgByHeap: false
    useEpollNativeSelector: true
    serverPooledByteBufAllocatorEnable: false
    clientCloseSocketIfTimeout: true
    enablePopLog: true
    timerWheelEnable: true
    coldCtrStrategyEnable: true
    appendAckAsync: true
    # Whole numbers, as numbers and as text, at their ends.
    fileReservedTime: 48
    waitTimeMillsInSendQueue: "2000"
    sendMessageThreadPoolNums: 16
    brokerPermission: 4
    defaultTopicQueueNums: 2147483647
    maxMessageSize: 4194304
    diskMaxUsedSpaceRatio: 75
    mappedFileSizeCommitLog: 16777216
    maxHashSlotNum: 10000
    maxIndexNum: 20000
    serverWorkerThreads: 12
    serverSocketSndBufSize: 0
    clientWorkerThreads: 6
    brokerElectionPriority: -2147483648
    maxStatsIdleTimeInMinutes: -1
    consumerFallbehindThreshold: 9223372036854775807
    startAcceptSendRequestTimeStamp: -9223372036854775808
    transactionCheckInterval: 30000
    osPageCacheBusyTimeOutMills: 1500
    popInflightMessageThreshold: "20000"
    # Numbers with a point.
    logicalDiskSpaceCleanForciblyThreshold: 0.75
    timerRocksDBRollMaxTps: "8000.5"
